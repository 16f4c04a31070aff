"""Test shutdowns, rolling restarts, lost disks and rebuilds, where the real systems' cases can't look."""

from dataclasses import replace

import pytest
import yaml

from server.observers.language import parse
from server.runs.explore import case
from server.runs.explore.families import PROFILES
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.simulator.cluster import CommandRefused, commands
from tests.support.runs import come_true

SETUPS = {
    "textbook": {},
    "primary": {"settings": {"protocol": "primary", "failover": "manual"}},
    "shards": {"settings": {"shards": 3}},
    "patroni": {"system": "postgresql", "settings": {"patroni": "on"}},
    "partitions": {"system": "kafka", "settings": {"shards": 3}},
    **{name: {"system": name} for name in ("postgresql", "mysql", "mariadb", "kafka", "raft")},
}
WRITTEN = "write x 1; wait until last_write.ok; wait 2s"
SEEDS = 15


def played(setup: str, script: str, **settings: object) -> Run:
    """Return a run after some lines, separated by semicolons, whose expectations hold."""
    file = {"title": "Test", **SETUPS[setup], "script": script.split("; ")}
    file["settings"] = {**file.get("settings", {}), **settings}
    return come_true(read_scenario(yaml.safe_dump(file), "test"))


@pytest.mark.parametrize("setup", SETUPS)
def test_a_write_is_lost_with_its_last_copy(setup: str) -> None:
    played(setup, f"{WRITTEN}; wipe A; wipe C; expect lost == 0 and node(A).wiped; wipe B; expect lost == 1")


@pytest.mark.parametrize("setup", SETUPS)
def test_a_rolling_restart_stops_each_node_once_and_loses_nothing(setup: str) -> None:
    run = played(
        setup,
        f"{WRITTEN}; rolling restart; wait until not rolling within 100s; write x 2; "
        "wait until last_write.ok; expect lost == 0 and violations == 0",
    )
    trace = [each for each in run.simulation.trace if each.name in ("node.killed", "node.restarted")]
    assert [each.name for each in trace] == ["node.killed", "node.restarted"] * 3
    stopped = [each.node for each in trace[::2] if each.reason == "shutdown"]
    assert sorted(stopped) == ["A", "B", "C"]
    assert stopped[-1] == "A" or len(run.state["leaders"]) > 1


def test_a_write_that_a_wiped_leader_had_inherited_is_safe_on_the_others() -> None:
    played("textbook", f"{WRITTEN}; switchover B; wait 3s; wipe B; wait 10s; expect always(lost == 0)")


def test_a_rolling_restart_takes_no_node_down_while_another_is() -> None:
    played(
        "postgresql",
        "rolling restart; kill C; wait until not rolling within 130s; expect always(leader == A); "
        "expect node(B).lag == 0 and not node(C).stopped",
    )


@pytest.mark.parametrize("setup", ["textbook", "primary", "postgresql", "mysql"])
def test_a_rebuilt_node_copies_a_snapshot_that_counts_as_a_copy(setup: str) -> None:
    played(
        setup,
        "load writes 10/s for 2s; wait 6s; wipe B; rebuild B; expect node(B).rebuilding; "
        "wait until not node(B).rebuilding; wait 1s; expect store(A) == store(B); wipe A,C; expect lost == 0",
        **{"keep-log": 2},
    )


def test_a_node_that_is_being_rebuilt_helps_elect_nobody() -> None:
    played(
        "textbook",
        f"cut A C; {WRITTEN}; cut A B; rebuild B; kill A; wait 30s; expect leaders == 0; heal; restart A; "
        "wait until not node(B).rebuilding; expect lost == 0",
        replication="quorum",
    )


def test_a_rebuild_erases_errant_transactions() -> None:
    run = played(
        "mysql",
        f"partition A | B C; {WRITTEN}; promote B; heal; rebuild A; write y 1 to B; wait 1s; "
        "expect store(A) == store(B) and leaders == 1 and lost == 1; switchover A; wait until leader == A; "
        "wait 1s; expect lost == 1 and store(B).x == none",
    )
    assert run.facts().replica("A")["gtids"]["executed"] == "B:1"


def test_a_shutdown_flushes_what_a_crash_loses() -> None:
    script = (
        "write x 1 as off; wait until last_write.ok; {} A; wait 1s; restart A; wait 1s; expect lost == {}"
    )
    played("postgresql", script.format("kill", 1), wal_writer_delay="10s")
    played("postgresql", script.format("shutdown", 0), wal_writer_delay="10s")


def test_a_leader_that_shuts_down_hands_over_every_shard() -> None:
    played("shards", "wait 2s; shutdown A; wait until node(A).stopped; wait 1s; expect leaderless == 0")


@pytest.mark.parametrize(
    ("setup", "script", "line", "says"),
    [
        ("textbook", "wipe B", "restart B", "Use rebuild B"),
        ("mysql", "wipe B", "wipe B", "already wiped"),
        ("postgresql", "wipe B", "rewind B", "no data"),
        ("textbook", "kill A", "rebuild B", "no running leader"),
        ("shards", "wait 1ms", "rebuild B", "leader in shard 1"),
        ("textbook", "shutdown A", "shutdown A", "shutting down"),
        ("textbook", "pause C", "rolling restart", "C is paused"),
        ("textbook", "rolling restart", "rolling restart", "already under way"),
    ],
)
def test_an_impossible_command_is_refused(setup: str, script: str, line: str, says: str) -> None:
    with pytest.raises(CommandRefused, match=says):
        played(setup, script).simulation.execute(parse(line))


def play_with(kinds: tuple, family: str, seed: int, monkeypatch: pytest.MonkeyPatch) -> case.Played:
    """Play a family's random faults, with these commands among them."""
    profile = PROFILES[family]

    class Faults(profile.faults):
        def _weighted(self):
            return (*super()._weighted(), (self._maintain, 14))

        def _maintain(self) -> None:
            kind = self._pick(kinds)
            self._do(kind() if kind is commands.RestartAll else kind(self._leader_or_any()))

        def play(self) -> None:
            super().play()
            simulation = self.cluster.simulation
            check_losses(self.cluster)
            for node in list(simulation.nodes.values()):
                if node.shutdown is not None:
                    self._do(commands.Kill(node.name))

    monkeypatch.setitem(PROFILES, family, replace(profile, faults=Faults))
    shards = 3 if seed % 3 == 0 and family in ("votes", "primary", "fetch") else 1
    return case.play_seed(profile.policies[seed % len(profile.policies)], seed, family=family, shards=shards)


def check_losses(cluster) -> None:
    """Check that every acknowledged write that's on no disk counts as lost."""
    held = set()
    for node in cluster.simulation.nodes.values():
        retired = [each for shard, each in node._retired.items() if shard not in node._erased]
        for replica in (*node.replicas.values(), *retired):
            held |= {*replica.log.index_of_operation, *getattr(replica, "errant", ())}
    acknowledged = {number for number, life in cluster.judges.ledger.lives.items() if life.is_acknowledged}
    assert acknowledged - held <= set(cluster.judges.lost)


@pytest.mark.night
@pytest.mark.parametrize("family", PROFILES)
@pytest.mark.parametrize(
    "kinds",
    [(commands.ShutDown,), (commands.Rebuild, commands.RestartAll), (commands.Wipe, commands.Rebuild)],
    ids=["shutdown", "rebuild", "wipe"],
)
def test_random_faults_with_maintenance(kinds: tuple, family: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """Shutdowns break no promise. Erased disks may cost data and availability, but nothing else."""
    broken = []
    for seed in range(SEEDS):
        with monkeypatch.context() as patch:
            result = play_with(kinds, family, seed, patch)
        may_break = set() if commands.ShutDown in kinds else {"available", "copies_agree", "moves_end"}
        # Kafka may elect an empty node, and a wipe may take a write's last copy.
        if commands.ShutDown not in kinds and family == "fetch":
            may_break = {each.promise for each in result.broken} - {"runs_on"}
        elif commands.Wipe in kinds and family != "votes":
            may_break.add("durable")
        broken += [(seed, each.promise, each.says) for each in result.broken if each.promise not in may_break]
    assert broken == []


def test_forgotten_writes_are_lost_with_their_last_copy() -> None:
    run = played("textbook", "load writes 10/s on x for 2s; wait 6s")
    assert run.judges.forget_before(run.simulation.event_count)
    for nodes, lost_count in (("A,B", 0), ("C", run.judges.acknowledged)):
        run.command(f"wipe {nodes}")
        assert run.judges.lost_count == lost_count
