"""The table for an advised change is the table for the file with that change.

A table depends only on the simulator's settings and on the verdicts that are withheld, so this compares
those. `test_verdict.py` also plays some of the tables."""

from functools import reduce
from random import Random

import pytest
import yaml

from server.runs.configurations import answers, changes
from server.runs.configurations.procedures import missing_procedures
from server.runs.configurations.procedures.procedure import StepPlace
from tests.runs.configurations.operators import merged, with_lines
from tests.runs.configurations.reading import setup_of


def semi_sync(leader, follower):
    own = f"rpl_semi_sync_{leader}"
    return [
        f"{own}_enabled=ON", f"{own}_enabled=0", f"rpl_semi_sync_{follower}_enabled=ON",
        f"{own}_timeout=1000", f"rpl_semi_sync_{follower}_enabled=OFF", f"{own}_wait_no_{follower}=OFF",
        f"{own}_wait_point=AFTER_COMMIT", f"loose-{own}-wait-no-{follower}=0",
        f"skip-{own}_wait_no_{follower}", "sync_binlog=1", "sync_binlog=0",
    ]  # fmt: skip


POSTGRESQL = [
    "synchronous_commit = 'off'", "synchronous_commit = local", "synchronous_commit = remote_apply",
    "synchronous_standby_names = '*'", "synchronous_standby_names = 'ANY 2 (a, b, c)'",
    "wal_level = logical", "synchronous_standby_names = 'FIRST 1 (a, b, c, *)'", "fsync = 'off'",
]  # fmt: skip
PARAMETERS = [f"postgresql: {{parameters: {{{each.replace(' =', ':')}}}}}" for each in POSTGRESQL]
PATRONI = [
    "pause: true", "synchronous_mode: true", "synchronous_mode: false", "synchronous_mode_strict: true",
    "synchronous_node_count: 2", "postgresql: {use_pg_rewind: false}", *PARAMETERS,
]  # fmt: skip
REDIS = [
    "appendonly yes", "appendonly no", "appendfsync no", "appendfsync always",
    "no-appendfsync-on-rewrite yes", "min-replicas-max-lag 0", "min-slaves-to-write 0",
    "min-replicas-to-write 2", 'save ""', "WAIT 0 100", "sentinel monitor m 10.0.0.1 6379 2",
]  # fmt: skip
KAFKA = [
    "acks=0", "acks=1", "default.replication.factor=3", "default.replication.factor=5",
    "min.insync.replicas=1", "min.insync.replicas=2", "unclean.leader.election.enable=true",
    "log.flush.interval.messages=1",
]  # fmt: skip
FILES = {
    "mysql": ("[mysqld]\nserver_id=1", semi_sync("source", "replica")),
    "mysql old-plugins": ("[mysqld]\nserver_id=1", semi_sync("master", "slave")),
    "mariadb": ("[mariadb]\nserver_id=1", semi_sync("master", "slave")),
    "postgresql": ("wal_level = replica", POSTGRESQL),
    "patroni": (
        "bootstrap: {dcs: {ttl: 30}}",
        [*(f"bootstrap: {{dcs: {{{x}}}}}" for x in PATRONI), *PARAMETERS],
    ),
    "redis": ("replicaof 10.0.0.1 6379", REDIS),
    "kafka": ("process.roles=broker,controller\ndefault.replication.factor=2", KAFKA),
}
"""How each kind of file begins, and the lines that it may have."""


def edited_file(kind, text, code, replaces=()):
    if kind == "patroni":
        return yaml.safe_dump(merged(yaml.safe_load(text), yaml.safe_load(code)))
    return with_lines(text, code, replaces)


@pytest.mark.one_in(3)
@pytest.mark.parametrize("case", FILES)
def test_pasting_the_advised_file_gives_the_advised_table(case):
    kind, (start, lines), random, compared = case.split()[0], FILES[case], Random(1), 0
    for _ in range(60):
        chosen = random.sample(lines, random.randint(1, 4))
        text = reduce(lambda text, line: edited_file(kind, text, line), chosen, start)
        first = setup_of(text, kind)
        system, values = first.format.system, first.settings
        for procedure in () if first.no_verdict else missing_procedures(system, values):
            for place, step in enumerate(procedure.steps, len(procedure.checks)):
                if step.edits and step.place is not StepPlace.FOLLOWERS:
                    printed = answers.printed(procedure, setup_of(text, kind))["steps"][place]
                    text = edited_file(kind, text, printed["code"], printed["replaces"])
            values, pasted = changes.edited(system, values, procedure.edits), setup_of(text, kind)
            assert (pasted.no_verdict, pasted.no_power_verdict) == ("", first.no_power_verdict), text
            assert system.configure(pasted.settings) == system.configure(values), text
            compared += 1
    assert compared > 30
