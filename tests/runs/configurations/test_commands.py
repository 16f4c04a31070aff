"""A pasted command means what the same setting means in the server's file."""

from __future__ import annotations

import pytest

from server.runs.configurations.formats import FORMATS
from server.runs.configurations.procedures import procedures_for
from server.runs.configurations.spelling import spell
from tests.runs.configurations.reading import check, chosen, setup_of

WAITS = "synchronous_standby_names = 'ANY 1 (s1, s2)'\n"
APPLIES = f"{WAITS}synchronous_commit = remote_apply"
SET = "ALTER SYSTEM SET synchronous_commit"
SEMI_SYNC = "rpl_semi_sync_source_enabled = 1\nrpl_semi_sync_source_timeout = 500"
THREE = "default.replication.factor=3\n"
ALTER = "bin/kafka-configs.sh --bootstrap-server b:9092 \\\n  --alter --add-config"
WITHOUT_A_SETTING_COMMAND = ("acks", "three-replicas", "wait")


def result(text: str, kind: str = "") -> tuple[object, ...]:
    setup = setup_of(text, kind)
    return setup.format.server, chosen(setup), setup.no_verdict, [each.says for each in setup.problems]


@pytest.mark.parametrize(
    ("commands", "file"),
    [
        (
            f"-- It's ours.\nALTER SYSTEM SET {WAITS};\n{SET} TO 'remote_apply';\nSELECT pg_reload_conf();",
            APPLIES,
        ),
        (f"alter system\n set {WAITS}; {SET} -- why; not\n = remote_apply", APPLIES),
        (f"shop=# {SET} = remote_apply;\nALTER SYSTEM\n{WAITS}synchronous_commit = off", APPLIES),
        (f"{APPLIES}\n{SET} = off;\nALTER SYSTEM RESET synchronous_commit;", APPLIES),
        (f"{APPLIES}\n{SET} = off;\nALTER SYSTEM RESET ALL;", APPLIES),
        (f"{APPLIES}\n{SET} = off;\n{SET} TO DEFAULT;", APPLIES),
        (
            "SET PERSIST rpl_semi_sync_source_enabled = 1, @@global.rpl_semi_sync_source_timeout=500;",
            SEMI_SYNC,
        ),
        (
            f"[mysqld]\n{SEMI_SYNC}0\n[client]\nmysql> SET PERSIST rpl_semi_sync_source_timeout = 500;",
            SEMI_SYNC,
        ),
        (
            "$ redis-cli -a passw0rd config set appendonly yes appendfsync 'always'\nOK",
            "appendonly yes\nappendfsync always",
        ),
        ('save 1 1\nCONFIG SET save "60 5"\nCONFIG REWRITE', "save 60 5"),
        (
            f"{THREE}$ {ALTER} min.insync.replicas=2,a=[b,c] --topic t\n{ALTER}=min.insync.replicas=1",
            f"{THREE}min.insync.replicas=2\nprocess.roles=broker,controller",
        ),
        (f"CREATE ROLE r LOGIN PASSWORD 'pass;w0rd'; ALTER SYSTEM SET {WAITS};", WAITS),
        (
            "/* It's; ours. */\n\\c shop\nDO $BODY$ BEGIN\n  x := 1;\nEND $BODY$;\n"
            f"CREATE TABLE t (\n  id int\n);\nALTER SYSTEM SET {WAITS};\nGRANT ALL ON t TO r;",
            WAITS,
        ),
        (
            "SET sql_log_bin = 0;\n/*!40101 SET NAMES utf8 */;\nCREATE USER r IDENTIFIED BY 'passw0rd';\n"
            "DELIMITER //\nCREATE PROCEDURE p() BEGIN SELECT 1; END //\nDELIMITER ;\nFLUSH PRIVILEGES;\n"
            "SET PERSIST rpl_semi_sync_source_enabled = 1, rpl_semi_sync_source_timeout = 500;",
            SEMI_SYNC,
        ),
        (
            f'#!/bin/bash\nset -e\npsql -U "$USER" <<-EOSQL\n'
            f"  CREATE USER r;\n  ALTER SYSTEM SET {WAITS};\nEOSQL",
            WAITS,
        ),
        (f"#!/bin/sh\ncat >> $PGDATA/postgresql.conf <<'EOF'\n{APPLIES}\nEOF\n", APPLIES),
        ("ttl: 40\nloop_wait: 5\npatronictl -c p.yml edit-config -s ttl=60", "ttl: 60\nloop_wait: 5"),
    ],
)
def test_commands_give_the_result_of_their_file(commands: str, file: str) -> None:
    assert result(commands) == result(file)
    assert "w0rd" not in repr(setup_of(commands))


@pytest.mark.parametrize("kind", FORMATS)
def test_our_own_advice_can_be_pasted(kind: str) -> None:
    for procedure in procedures_for(FORMATS[kind].system, FORMATS[kind].settings):
        if procedure.name not in WITHOUT_A_SETTING_COMMAND:
            commands = "\n".join(step.commands for step in procedure.steps)
            file = spell(kind, "dynamic" if kind == "patroni" else "", procedure.edits)
            pasted = setup_of(commands, kind if kind == "mariadb" else "")
            assert pasted.format is FORMATS[kind]
            assert pasted.used, procedure.name
            assert pasted.settings.items() >= setup_of(file, kind).settings.items(), procedure.name


@pytest.mark.parametrize(
    ("text", "refusal"),
    [
        (f"{SET} = 'passw0rd", "1: we can't read this command"),
        (f"{SET} = on\n{SET} = off;", "1: we can't read this command"),
        (f"SELECT 1\n{SET} = off;", "1: this statement runs into the next"),
        (f"\n{SET} = maybe;", "2: PostgreSQL wouldn't accept this"),
        (f"{SET} = on;\nCONFIG SET appendonly yes", "2: this command is for another program"),
        (f"appendonly yes\n{SET} = on;", "2: we can't apply this command"),
        ("scope: a\nrestapi:\n  listen: b\npatronictl pause", "4: we can't apply this command"),
        ("SET GLOBAL rpl_semi_sync_source_timeout = 5 * 1000;", "1: we can't read this command"),
        (f"{ALTER} a=1 --topic t\n{ALTER} a=2 --topic u", "1: these commands change several topics"),
        pytest.param(f"{SET} = on;\n" * 501, "501: these commands change over 500", id="too many"),
        ("CREATE ROLE r;\nSELECT pg_create_physical_replication_slot('b');", "1: this is an SQL script"),
        (f"{SET} = on;\nREINDEX TABLE t;", "2: this is an SQL script"),
        (f"#!/bin/sh\nif [ -n $A ]; then\npsql <<EOF\n{SET} = on;\nEOF\nfi", "2: this is a shell script"),
        (f"{THREE}echo min.insync.replicas=2 >> server.properties", "1: this is a shell script"),
        (f'psql -c "{SET} = on"', "Paste the output of psql -c 'SHOW ALL'."),
        ("CONFIG SET appendonly", "1: we can't read this command"),
        ("kafka-configs --alter --delete-config min.insync.replicas", "1: we can't read this command"),
        ("patronictl edit-config --set 'ttl", "1: we can't read this command"),
    ],
)
def test_a_command_that_we_cannot_follow_is_refused(text: str, refusal: str) -> None:
    check(text, {"refused": refusal})


@pytest.mark.parametrize(
    "text",
    [
        f"{SET} = on;\nALTER ROLE app SET synchronous_commit = off;",
        "SET GLOBAL sync_binlog = 1;\nCHANGE MASTER TO\n  MASTER_DELAY = 60;",
        "SET GLOBAL sync_binlog = 1;\nDELIMITER $$\n"
        "CREATE PROCEDURE p()\nSET GLOBAL sync_binlog = 0$$\nDELIMITER ;",
    ],
)
def test_a_statement_that_could_change_the_verdict_is_not_skipped(text: str) -> None:
    check(text, {"no_verdict": "we can't tell what line 2 does"})


def test_a_default_for_the_brokers_is_not_taken_for_a_topics_setting() -> None:
    text = f"Topic: t ReplicationFactor: 3 Configs: min.insync.replicas=1\n{ALTER} min.insync.replicas=2"
    check(f"{text} --entity-type topics --entity-name t", {"chosen": "min.insync.replicas=2"})
    check(f"{text} --entity-type brokers --entity-default", {"no_verdict": "this topic may override"})
