"""Reading a pasted file: what's used, ignored and refused."""

from __future__ import annotations

import json
import textwrap
from typing import Any

import pytest

from server.runs.configurations import answers
from server.runs.sharing.links import read_link
from server.simulator.files.text import FILE_BYTES_MAX
from server.simulator.systems import SYSTEMS
from server.work import finish
from tests.runs.configurations.files import ALL, KAFKA, MARIADB, MYSQL, PATRONI, POSTGRESQL, SECRET
from tests.runs.configurations.reading import setup_of


def read(text: str | bytes, kind: str = "") -> dict[str, Any]:
    return finish(answers.read(text.encode() if isinstance(text, str) else text, kind))


@pytest.mark.parametrize(
    ("text", "title", "settings", "cautions"),
    [
        (
            POSTGRESQL,
            "postgresql.conf",
            "synchronous_commit:remote_write,wal_sender_timeout:60000,nodes:4,"
            "synchronous_standby_names:ANY 1 (b, c, d)",
            [10, 11],
        ),
        (
            PATRONI,
            "patroni.yml",
            "patroni:on,loop_wait:5,ttl:40,synchronous_mode:true,use_pg_rewind:true,"
            "synchronous_commit:remote_apply,watchdog:off",
            [13, 21],
        ),
        (
            MYSQL,
            "my.cnf for MySQL",
            "rpl_semi_sync_source_enabled:ON,rpl_semi_sync_source_timeout:86400000,"
            "rpl_semi_sync_source_wait_for_replica_count:1,relay_log_recovery:OFF",
            [3, 10, 14, 15],
        ),
        (
            MARIADB,
            "my.cnf for MariaDB",
            "rpl_semi_sync_master_enabled:ON,rpl_semi_sync_master_timeout:2048",
            [3, 4, 7],
        ),
        (
            KAFKA,
            "server.properties",
            "replication-factor:3,flush:30s,min.insync.replicas:2,unclean.leader.election.enable:true",
            [],
        ),
        ("broker.id=0", "server.properties", "replication-factor:1,flush:30s", []),
        (
            "default.replication.factor=5\nlog.flush.interval.messages=1",
            "server.properties",
            "replication-factor:5,nodes:5",
            [],
        ),
        ("ttl: 60\nsynchronous_mode: quorum", "patroni.yml", "patroni:on,ttl:60,synchronous_mode:true", [2]),
        (
            "synchronous_standby_names = '3 (*)'",
            "postgresql.conf",
            "nodes:4,synchronous_standby_names:FIRST 3 (*)",
            [],
        ),
        ("rpl_semi_sync_source_enabled=1", "my.cnf for MySQL", "rpl_semi_sync_source_enabled:ON", []),
    ],
    ids=lambda value: str(value)[:16],
)
def test_a_file_means_what_its_server_would_read(
    text: str, title: str, settings: str, cautions: list[int]
) -> None:
    """The kind is recognized, the right lines are used, and those that could matter get a warning."""
    answer = read(text)
    assert answer["title"] == title
    expected = read_link(f"v=1&system={answer['system']}&set={settings}")
    assert read_link(answer["link"]).settings == expected.settings
    setup = setup_of(text)
    assert sorted(each.line for each in (*setup.problems, *setup.cautions)) == cautions


def test_every_setting_is_listed_once_with_its_line() -> None:
    """A line is used or ignored, and an overridden one says so."""
    answer = read(POSTGRESQL)
    assert [(each["line"], each["value"]) for each in answer["used"]] == [
        (6, "remote_write"), (7, "ANY 1 (b, c, d)"), (8, "60000 ms"),
    ]  # fmt: skip
    ignored = {each["line"]: each["says"] for each in answer["ignored"]}
    assert list(ignored) == [3, 4, 5, 9, 10]
    assert "Another line" in ignored[5]


@pytest.mark.parametrize("text", ALL, ids=range(len(ALL)))
def test_the_way_a_file_was_saved_changes_nothing_and_no_ignored_value_comes_back(text: str) -> None:
    """Windows, an older encoding, a wiki's indentation and a chat's fence all give the same answer."""
    answer = read(text)
    assert SECRET not in json.dumps(answer)
    for variant in (
        text.replace("\n", "\r\n").encode("utf-16"),
        text.encode("utf-8-sig"),
        f"{text}# реплика\n".encode("cp1251"),
        f"{text}# réplica\n".encode("latin-1"),
        textwrap.indent(text, "\xa0\xa0") + "```\n",
    ):
        assert read(variant) == answer


@pytest.mark.parametrize("system", ["postgresql", "mysql", "mariadb", "kafka"])
def test_the_configuration_that_we_write_can_be_pasted(system: str) -> None:
    """Each preset's own main file is read as that preset."""
    preset = SYSTEMS[system]
    answer = read(preset.configuration(preset.values(preset.defaults)).split("\n\n")[0])
    assert (answer["system"], answer["cautions"]) == (system, [])
    assert len(answer["used"]) > 3


@pytest.mark.parametrize(
    ("text", "line", "cause"),
    [
        (" \n", None, "nothing here"),
        (f"# nginx\n\nuser {SECRET};", 3, "doesn't look like"),
        (b"\x89PNG\r\n\x1a\n\0\0", 3, "isn't a text file"),
        ("fsync = on".encode("utf-16-le"), 1, "Save the file as UTF-8"),
        ("fsync = on\n" * FILE_BYTES_MAX, FILE_BYTES_MAX // 11 + 1, "256 KiB"),
        (f"fsync = on\nprimary_conninfo = 'password={SECRET}", 2, "single quotes"),
        (f"fsync = on\n={SECRET}", 2, "isn't a setting"),
        (f"synchronous_commit = {SECRET}", 1, "remote_write"),
        ("\nwal_writer_delay = 11s", 2, "at most 10,000 ms"),
        (f"synchronous_standby_names = '{SECRET}-1'", 1, "double quotes"),
        ("synchronous_standby_names = 'a,b,c,d,e,f,g,h,i'", 1, "room for 8"),
        ("synchronous_standby_names = 'ANY 0 (a)'", 1, "at least one standby"),
        (f"scope: a\npassword: *{SECRET}", 2, "valid YAML"),
        (f"scope: a\npassword: !{SECRET} x", 2, "valid YAML"),
        ("kind: Cluster\nspec:\n  bootstrap:\n    a: 1", 1, "another tool's YAML"),
        ("replica.lag.time.max.ms=400\nbroker.id=1", 1, "replica.fetch.wait.max.ms should"),
        (f"[mysqld]\n{SECRET} is the password", 2, "isn't an option"),
        ("[mysqld]\nrpl_semi_sync_source_timeout = soon", 2, "whole number"),
        ("min.insync.replicas=0", 1, "at least 1"),
        (f"min.insync.replicas=2 # {SECRET}", 1, "line of its own"),
        ("\ndefault.replication.factor=12", 2, "1 to 9"),
    ],
    ids=lambda value: str(value)[:12],
)
def test_a_refusal_names_the_line_and_the_cause_without_quoting_the_file(
    text: str | bytes, line: int | None, cause: str
) -> None:
    """Each kind of mistake gets its own sentence."""
    error = read(text)["error"]
    assert error["line"] == line
    assert cause in error["says"]
    assert SECRET not in error["says"]


def test_a_chosen_kind_overrides_the_guess() -> None:
    """The same lines are MySQL's or MariaDB's, and a part without typical lines can still be read."""
    assert read("[mysqld]\ninit_rpl_role=SLAVE", "mariadb")["used"][0]["value"] == "SLAVE"
    assert read("port = 5432", "postgresql")["ignored_count"] == 1
