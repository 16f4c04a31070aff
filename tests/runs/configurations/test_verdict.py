"""The table of ordinary faults, its headline, and the next change."""

from __future__ import annotations

import json
import re
from dataclasses import dataclass
from functools import cache
from typing import Any
from urllib.parse import parse_qsl

import pytest

from server.runs.configurations import answers, changes, verdict
from server.runs.configurations.examples import EXAMPLES
from server.runs.configurations.procedures.postgresql import COMMIT
from server.runs.configurations.procedures.procedure import Edit
from server.runs.configurations.setup import read_setup
from server.runs.explore import losses
from server.runs.explore.ordinary_faults import FAULTS, FaultAttempt, Flow, attempts
from server.runs.run.run import Run
from server.runs.sharing import exchange, links
from server.simulator.cluster.commands import CommandRefused
from server.work import finish
from tests.support import tiers

ASYNC = "wal_level = replica\n"
ANY_1 = "synchronous_standby_names = 'ANY 1 (s1, s2)'\n"
ANY_2 = "synchronous_standby_names = 'ANY 2 (s1, s2)'\n"
PATRONI = "ttl: 30\n"
SYNCHRONOUS = "synchronous_mode: true\n"
STRICT = f"{SYNCHRONOUS}synchronous_mode_strict: true\n"
MYSQL = "[mysqld]\nserver_id=1\nplugin_load_add=semisync_source.so\nplugin_load_add=semisync_replica.so\n"
SEMI_SYNC = f"{MYSQL}rpl_semi_sync_source_enabled=ON\n"
TWO = "default.replication.factor=2\n"
THREE = "process.roles=broker,controller\ndefault.replication.factor=3\n"
TWO_OF_THREE = f"{THREE}min.insync.replicas=2\n"
UNCLEAN = f"{TWO_OF_THREE}unclean.leader.election.enable=true\n"
FLUSHED = f"{TWO_OF_THREE}log.flush.interval.messages=1\n"

SIGNS = {
    "Lost": "L", "No loss found": ".", "No verdict": "?", "Doesn't apply": "-",
    "Went on": ".", "Needed an operator": "o", "Sometimes stopped": "s", "Stopped": "S",
}  # fmt: skip
TABLES = {
    ASYNC: ("LLLL.", "oooo.", "bad"),
    ANY_1: ("..L..", "ooSo.", "doubt"),
    f"{ANY_1}synchronous_commit = off": ("LLLLL", "oooo.", "bad"),
    f"{ANY_1}fsync = off": ("..L.?", "ooSo?", "doubt"),
    ANY_2: (".....", "sSSS.", "doubt"),
    f"{ANY_2}fsync = off": ("....?", "sSSS?", "doubt"),
    PATRONI: ("LLLLL", ".....", "bad"),
    f"{PATRONI}postgresql: {{parameters: {{synchronous_standby_names: '*'}}}}": (".LL.L", ".sS.s", "bad"),
    SYNCHRONOUS: ("..L..", ".ss..", "doubt"),
    STRICT: (".....", "ssSss", "doubt"),
    f"{MYSQL}read_only=ON": ("LLLL.", "ooooo", "bad"),
    SEMI_SYNC: (".LL..", "oooo.", "bad"),
    f"{SEMI_SYNC}rpl_semi_sync_source_timeout=86400000": ("..L..", "ooSo.", "doubt"),
    "[mariadb]\nlog_bin\nrpl_semi_sync_master_enabled=ON": (".LL.?", "oooo?", "bad"),
    TWO: ("L.LLL", "s.Ss.", "bad"),
    THREE: ("..L.L", "..s..", "doubt"),
    TWO_OF_THREE: ("....L", ".sS..", "good"),
    UNCLEAN: ("..L.L", ".sS..", "doubt"),
    f"{TWO_OF_THREE}acks=1": ("LLLLL", ".....", "bad"),
    FLUSHED: (".....", ".sS..", "good"),
    f"{FLUSHED}unclean.leader.election.enable=true": ("..L.L", ".sS..", "doubt"),
}
"""A sign for each fault's acknowledged writes, one for its new writes, and the headline's mood."""
BY_DAY = [ASYNC, SEMI_SYNC, TWO_OF_THREE, UNCLEAN]


def ask(address: str) -> dict[str, Any]:
    """Answer the request that an earlier answer has named."""
    route, _, query = address.removeprefix("configuration/").partition(".json?")
    given = dict(parse_qsl(query, keep_blank_values=True))
    return finish(getattr(answers, route)(given["link"], given["done"], given["power"] == "skip"))


@dataclass
class Judged:
    """A full table, as the page has it."""

    rows: list[list[dict[str, Any]]]
    headline: dict[str, str]
    next: str

    @property
    def signs(self) -> tuple[str, str, str]:
        """The table in the form of `TABLES`."""
        kept, flow = (
            "".join(SIGNS[cell["says"]] for cell in column) for column in zip(*self.rows, strict=True)
        )
        return kept, flow, self.headline["mood"]


def follow(answer: dict[str, Any]) -> Judged:
    """Ask for rows as the page does."""
    rows = []
    while answer["headline"] is None:
        answer = ask(answer["next"])
        rows.append(answer["cells"])
    return Judged(rows, answer["headline"], answer["next"])


@cache
def judged(text: str) -> Judged:
    """Return a file's table."""
    return follow(finish(answers.read(text.encode())))


@pytest.mark.slow
@pytest.mark.parametrize("text", tiers.cases(list(TABLES), by_day=BY_DAY, in_full=list(TABLES)))
def test_a_table_tells_a_good_file_from_a_risky_one(text: str) -> None:
    """Each cell is what the system's rules imply, and nothing is called safe."""
    assert judged(text).signs == TABLES[text]
    assert "safe" not in json.dumps([judged(text).rows, judged(text).headline]).replace("failsafe", "")


@pytest.mark.slow
@pytest.mark.parametrize("text", tiers.cases(list(TABLES), by_day=[SEMI_SYNC]))
def test_a_cell_plays_what_it_says(text: str) -> None:
    """A real run of its link loses a write, or answers the last one, just as the cell and its steps say."""
    for kept, flow in judged(text).rows:
        for cell in (kept, flow):
            if cell["run"] is None:
                assert cell["mood"] == "none"
                continue
            link, told = cell["run"]["link"], " ".join(step["says"] for step in cell["run"]["steps"])
            run = Run(scenario=links.scenario_of(links.read_link(link), ""), is_drawn=False)
            run.play_script()
            assert finish(exchange.check_link(link, 100_000)) is None
            went_on = any(
                life.key == "y" and life.outcome == "ok" for life in run.judges.ledger.lives.values()
            )
            assert went_on == ("Writes go on" in told) != ("Writes have stopped" in told)
            assert (run.judges.lost_count > 0) == ("The write is lost" in told)
            if cell is kept:
                assert (run.judges.lost_count > 0) == (cell["says"] == "Lost")
                assert "Client 1 is told OK" in told
            else:
                assert went_on == ("topped" not in cell["says"])
                assert not went_on or ("operator" in told) == (cell["says"] == "Needed an operator")


@pytest.mark.night
@pytest.mark.parametrize("text", [ANY_1, SYNCHRONOUS, STRICT, SEMI_SYNC, THREE, TWO_OF_THREE])
def test_no_cell_rests_on_a_lucky_seed(text: str) -> None:
    """Five more seeds for each variant find no loss in a row that had none."""
    setup = finish(read_setup(text.encode()))
    settings = setup.format.system.configure(setup.settings)
    patience_us = verdict.patience_us(setup.format.system, settings)
    for fault in (each for each, sign in zip(FAULTS, TABLES[text][0], strict=True) if sign == "."):
        for _, plan in attempts(fault, settings, patience_us):
            for seed in range(100, 105):
                attempt = FaultAttempt(settings, patience_us, seed)
                finish(attempt.play(plan))
                assert not attempt.is_lost, (plan, seed)


def test_the_headline_names_the_first_single_fault_in_the_systems_words() -> None:
    """Three files that all lose writes somewhere read differently."""
    assert judged(ASYNC).headline["says"].endswith("when the primary crashes")
    assert judged(SEMI_SYNC).headline["says"].endswith("when the source is cut off")
    assert judged(TWO_OF_THREE).headline["says"] == "Only a power cut of every broker lost a write"


@pytest.mark.parametrize(
    ("text", "edits"), [("synchronous_standby_names = '3 (s1, s2)'", None), (f"{THREE}acks=0", ["acks=all"])]
)
def test_a_file_that_never_says_ok_is_not_praised(text: str, edits: list[str] | None) -> None:
    """It gets no table. It gets a change with which writes work, unless that would wait for less."""
    result = judged(text)
    assert (result.rows, result.headline) == ([], verdict.NEVER_OK._asdict())
    change = ask(result.next)["change"]
    assert (change and [each["key"] for each in change["edits"]]) == edits


def test_a_file_beyond_the_simulator_gets_a_headline_and_no_table() -> None:
    """Nothing follows its answer."""
    setup = finish(answers.read(b"[mariadb]\nwsrep_on=ON\nwsrep_provider=/usr/lib/galera/libgalera_smm.so"))
    assert "Galera" in setup["headline"]["says"]
    assert (setup["headline"]["mood"], setup["next"], setup["faults"]) == ("none", None, [])


@pytest.mark.parametrize("events_max", [50, 400])
def test_a_search_that_is_cut_short_gives_no_verdict(
    events_max: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    """It says neither that no write got an OK, nor that none was lost."""
    monkeypatch.setattr(losses, "EVENTS_MAX", events_max)
    result = follow(finish(answers.read(FLUSHED.encode())))
    assert (result.headline, result.next) == (verdict.UNFINISHED._asdict(), None)


# --- the next change -------------------------------------------------------------------------------

REDIS = 'save ""\nappendonly no\nsentinel monitor m 10.0.0.1 6379 2\nappendfsync everysec\n'
AOF = f"{REDIS}appendonly yes\nappendfsync always\n"
CHANGES = {
    ASYNC: "named-standbys",
    f"{ASYNC}synchronous_commit = local": "synchronous-commit",
    PATRONI: "synchronous-mode",
    SYNCHRONOUS: "strict-mode",
    STRICT: "rewind",
    SEMI_SYNC: "long-timeout",
    TWO: "three-replicas",
    THREE: "min-insync",
    UNCLEAN: "clean-elections",
    REDIS: "append-only",
    AOF: "min-replicas",
    f"{AOF}min-replicas-to-write 1": "wait",
    TWO_OF_THREE: None,
    ANY_1: None,
    ANY_2: None,
}
"""The procedure that's offered for each file."""


@pytest.mark.slow
@pytest.mark.parametrize("text", tiers.cases(list(CHANGES), by_day=[SEMI_SYNC, TWO_OF_THREE]))
def test_a_change_does_in_the_file_what_was_measured(text: str) -> None:
    """With its lines added, the file gets the promised table, with no new loss."""
    answer = ask(judged(text).next)
    if CHANGES[text] is None:
        assert (answer["change"], "no further change" in answer["says"]) == (None, True)
        return
    setup, change = finish(answers.read(text.encode())), answer["change"]
    assert change["procedure"] == setup["procedures"][0]["name"] == CHANGES[text]
    lines = [setup["spellings"][each["key"]] for each in change["edits"]]
    before, after = judged(text).signs, judged("\n".join([text, *lines])).signs
    assert after == follow({"headline": None, "next": change["table"]}).signs
    assert all(old != "." for old, new in zip(before[0], after[0], strict=True) if new == "L")


def first_steps(text: str) -> list[dict[str, Any]]:
    procedure = finish(answers.read(text.encode()))["procedures"][0]
    return procedure["steps"][procedure["check_count"] :]


@pytest.mark.parametrize("text", [REDIS, f"{REDIS}WAIT 1 0"])
def test_redis_gets_its_aof_first_and_while_it_runs(text: str) -> None:
    first, *_, last = first_steps(text)
    assert first["code"].startswith("CONFIG SET appendonly yes")
    assert (last["code"], last["replaces"]) == (
        "appendonly yes\nappendfsync always\nno-appendfsync-on-rewrite no",
        [2, 4],
    )


@pytest.mark.parametrize("line", ["", "synchronous_standby_names = '*'"])
def test_standbys_are_named(line: str) -> None:
    code = " ".join(step["code"] for step in first_steps(f"wal_level = logical\n{line}"))
    assert ("ANY 1 (standby1, standby2)" in code, "*" in code) == (True, False)


@pytest.mark.parametrize(
    ("text", "unfit"),
    [
        ("POSTGRESQL_REPLICATION_MODE=master\nPOSTGRESQL_NUM_SYNCHRONOUS_REPLICAS=1", "application_name"),
        ("synchronous_standby_names = 'ANY 2 (*)'", "ANY 1"),
        ("synchronous_standby_names = 'ANY 2 (shared)'", "ANY 1"),
        (
            "bootstrap:\n  dcs:\n    postgresql:\n      parameters:\n"
            "        synchronous_standby_names: ANY 2 (*)",
            "synchronous_mode",
        ),
        ("[mysqld]\nrpl_semi_sync_master_enabled=0", "sync_source"),
        ("[mysqld]\nrpl_semi_sync_master_enabled=0", "for_replica"),
        (f"{REDIS}min-replicas-max-lag 0", "min-replicas-to-write"),
    ],
)
def test_no_procedure_is_offered_that_would_not_work_on_this_server(text: str, unfit: str) -> None:
    assert unfit not in json.dumps(finish(answers.read(text.encode()))["procedures"])


def test_fewer_losses_count_as_a_gain() -> None:
    """The counts are those of the two tables."""
    change = ask(judged(SEMI_SYNC).next)["change"]
    after = judged(f"{SEMI_SYNC}\nrpl_semi_sync_source_timeout = 86400000")
    old, new = (each.rows[2][0]["detail"].removeprefix("in ") for each in (judged(SEMI_SYNC), after))
    says = f"After two nodes going down, {new} lost a write, instead of {old.removesuffix(' tries')}."
    assert says in change["gains"]


@pytest.mark.parametrize(("losses", "tries", "place"), [(6, 20, 0), (3, 3, 1), (6, 8, None)])
def test_losses_are_compared_by_their_share_of_the_tries(losses: int, tries: int, place: int | None) -> None:
    before, after = (
        {each.name: verdict.RowOutcome(verdict.Kept.LOST, Flow.WENT_ON, *counts) for each in FAULTS}
        for counts in ((3, 4), (losses, tries))
    )
    effects = changes.effects(before, changes.Change(COMMIT, {}, after, 1), 1)
    says = f"{losses} of {tries} tries lost a write, instead of 3 of 4."
    assert [says in " ".join(each) for each in effects] == [place == 0, place == 1]


def test_a_new_mysql_server_accepts_the_added_lines() -> None:
    code = "\n".join(step["code"] for step in first_steps("[mysqld]\ngtid_mode = ON"))
    assert "plugin_load_add = semisync_replica.so\n" in code
    assert re.findall(r"(?m)^(\S*)rpl_semi_sync_\w+ = ", code) == ["loose-"] * 3


def test_a_change_says_what_it_costs() -> None:
    """The time of a write is measured, and every row in which writes now stop is named."""
    system, values = (setup := finish(read_setup(ASYNC.encode()))).format.system, setup.settings
    edit = Edit("synchronous_standby_names", "ANY 1 (east, west)")
    times_us = [
        finish(verdict.write_time_us(system, system.configure(each)))
        for each in (values, changes.edited(system, values, (edit,)))
    ]
    assert times_us[0] is not None
    assert times_us[1] is not None
    assert times_us[1] - times_us[0] > 2 * system.defaults.latency_us
    assert ask(judged(SEMI_SYNC).next)["change"]["costs"][1] == "Writes now stop after two nodes going down."


@pytest.mark.night
@pytest.mark.parametrize("text", EXAMPLES.values(), ids=list(EXAMPLES))
def test_every_example_gets_a_table(text: str) -> None:
    """One that loses a write to a single fault also gets a change."""
    assert len(judged(text).rows) == len(FAULTS)
    assert ask(judged(text).next)["change"] or judged(text).headline["mood"] != "bad"


def test_a_fault_that_needs_a_follower_does_not_apply_without_one() -> None:
    """It doesn't count as a row without a loss."""
    cells = finish(answers.row("v=1&system=kafka&set=replication-factor:1", "13"))["cells"]
    assert [(each["says"], each["run"]) for each in cells] == [("Doesn't apply", None)] * 2


@pytest.mark.parametrize("done", ["1", "99", "x0", "00" * 5, "00" * 6, "٠٠"])
def test_a_row_follows_only_the_rows_before_it(done: str) -> None:
    """Anything else in the query gets a sentence."""
    with pytest.raises(CommandRefused, match="Paste yours again"):
        finish(answers.row("v=1&system=postgresql", done))


def test_a_row_pauses_often() -> None:
    """Others on the server get their turns."""
    assert sum(1 for _ in answers.row("v=1&system=postgresql")) > 100
