"""A long log keeps its newest entries behind a snapshot, and a follower that needs older ones gets that."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

import pytest

from server.runs.explore import POLICIES, case, play_seed
from server.runs.run.run import Run
from server.simulator.cluster import replica
from server.simulator.cluster.events import LogTruncated, SnapshotInstalled
from server.simulator.cluster.log import ReplicatedLog
from server.simulator.cluster.messages import Members
from server.simulator.cluster.protocols.follower import Follower
from server.simulator.cluster.protocols.primary.standby import Standby
from server.simulator.cluster.replica import Replica
from server.simulator.cluster.settings import LIMITS
from tests.support import tiers
from tests.support.driving import append, entries, entry, replica_with
from tests.support.mutations import mutation_test
from tests.support.staged_cluster import Staged

KEPT = 40


@pytest.fixture
def short_logs(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let logs recognise retries of only a few entries."""
    monkeypatch.setattr(replica, "LIMITS", replace(LIMITS, log_entries_kept_max=KEPT))


def busy(seconds: int, **settings: str) -> Run:
    """Return a run that has had background writes for a while."""
    run = Run(settings={"keep-log": KEPT, **settings})
    run.command("load writes 10/s")
    pass_time(run, seconds)
    return run


def pass_time(run: Run, seconds: float) -> None:
    run.advance(run.now_us + int(seconds * 1_000_000))


def check_alike(run: Run) -> None:
    """Check that all stores are equal, and that the picture and the judges agree with the replicas."""
    replicas = {name: node.replicas[0] for name, node in run.simulation.nodes.items()}
    leader = run.simulation.leader()
    assert leader is not None
    for name, each in replicas.items():
        assert each.store == leader.replicas[0].store
        shown = run.state["nodes"][name]["replicas"][0]
        assert {key: row["value"] for key, row in shown["store"].items()} == {
            key: row[0] for key, row in each.store.items()
        }
        assert shown["log"][-1]["index"] == each.log.last_index
        assert (shown["commit_index"], shown["applied_index"]) == (each.commit_index, each.applied_index)
        assert run.judges.cluster.shard(0).replica(name).last_id == each.log.last_id


def test_a_log_finds_everything_after_its_snapshot() -> None:
    """After a snapshot, indexes and terms stay the same, and the newest members are still known."""
    log, members = ReplicatedLog(), Members(("A", "B"))
    for index in range(1, 11):
        log.append(entry(index, 1 + index // 6)._replace(members=members if index == 3 else None))
    log.flushed_index = 10
    assert [each.index for each in log.take_snapshot(7)] == [1, 2, 3, 4, 5, 6, 7]
    assert (log.last_index, log.last_id, log.flushed_index) == (10, (2, 10), 10)
    assert [log.term_at(index) for index in (0, 1, 5, 6, 7, 8, 10, 11)] == [0, 1, 1, 2, 2, 2, 2, -1]
    assert [each.index for each in log.slice(8, 9)] == [8, 9]
    assert log.first_index_of_term_at(10) == 8
    assert log.newest_members() == (3, members)
    assert list(log.index_of_operation.values()) == list(range(1, 11)), "retries are still recognised"
    assert [each.index for each in log.truncate_from(9)] == [9, 10]
    assert (log.last_index, log.flushed_index) == (8, 8)


@pytest.mark.slow
@pytest.mark.usefixtures("short_logs")
def test_a_log_stays_short_and_survives_a_restart() -> None:
    """A log keeps only its newest entries, and a restarted node still has its whole store."""
    run = busy(5)
    run.command("write once 1")
    pass_time(run, 60)
    run.command("load stop")
    pass_time(run, 5)
    for node in run.simulation.nodes.values():
        log = node.replicas[0].log
        assert log.last_index > 400
        assert len(log.entries) < 2 * KEPT
        assert len(log.index_of_operation) < 2 * KEPT
    run.command("kill C")
    run.command("restart C")
    pass_time(run, 5)
    check_alike(run)
    assert run.simulation.nodes["C"].replicas[0].store["once"][0] == "1"


@pytest.mark.usefixtures("short_logs")
def test_a_follower_that_is_far_behind_gets_the_snapshot() -> None:
    """A follower that needs entries behind the leader's snapshot gets that, and nothing counts as lost."""
    run = busy(5, replication="quorum")
    run.command("kill C")
    pass_time(run, 60)
    run.command("load stop")
    run.command("restart C")
    pass_time(run, 10)
    installed = [each for each in run.simulation.trace if isinstance(each, SnapshotInstalled)]
    assert {(each.node, each.leader) for each in installed} == {("C", "A")}
    assert "takes over a snapshot" in run.why(installed[0].sequence)[-1]["plain"]
    check_alike(run)
    run.command("switchover C")
    pass_time(run, 10)
    assert run.evaluate("leader == C")
    check_alike(run)
    assert (run.judges.lost, run.judges.violations) == ({}, 0)


@pytest.mark.slow
@pytest.mark.usefixtures("short_logs")
def test_nodes_follow_a_leader_that_was_promoted_without_their_snapshot() -> None:
    """If an operator promotes a node that lacks what's behind the others' snapshots, they discard it all."""
    run = busy(10, failover="manual")
    run.command("partition A B | C")
    pass_time(run, 30)
    run.command("load stop")
    pass_time(run, 5)
    run.command("kill A")
    run.command("promote C")
    pass_time(run, 10)
    run.command("heal")
    run.command("restart A")
    pass_time(run, 30)
    discarded = [each for each in run.simulation.trace if isinstance(each, LogTruncated)]
    assert {(each.node, each.from_index) for each in discarded} == {("A", 1), ("B", 1)}
    assert len(run.judges.lost) > 200
    check_alike(run)


@pytest.mark.parametrize("is_installed", [False, True])
@pytest.mark.parametrize(("expected", "outcome"), [("none", "ok"), ("9", "failed")])
def test_a_retry_is_recognised_behind_the_snapshot(expected: str, outcome: str, is_installed: bool) -> None:
    """A retry gets the first attempt's result, even from a leader that only ever had the snapshot."""
    stage = Staged(keep_log=1, retries=3, operation_timeout=15_000_000)
    stage.do("kill C", "cut A -> client 1", f"cas x {expected} 1")
    for _ in range(4):
        stage.wait(1)
        stage.do("write x 9 by 2")
    stage.do("heal", "restart C")
    stage.wait(4)
    if is_installed:
        stage.do("switchover C")
    stage.until("not op(1).pending")
    assert stage.holds(f"op(1).{outcome} and op(1).attempts > 1 and store(leader).x == 9 and linearizable")


@pytest.mark.slow
@pytest.mark.parametrize("policy", POLICIES)
@tiers.seeds(by_day=3, at_night=12)
def test_no_fault_makes_a_snapshot_break_a_promise(
    seeds: range, policy: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Random faults break no promise even if logs keep almost nothing."""
    monkeypatch.setattr(case, "draw_capacity", lambda random: {"keep-log": 3})
    snapshots = 0
    for seed in seeds:
        played = play_seed(policy, seed)
        assert played.broken == []
        snapshots += sum(isinstance(each, SnapshotInstalled) for each in played.cluster.simulation.trace)
    assert snapshots


@pytest.mark.slow
@pytest.mark.usefixtures("short_logs")
def test_an_old_primary_that_is_rewound_begins_with_a_snapshot() -> None:
    """If two logs part behind a snapshot, `rewind` discards the whole log."""
    run = busy(20, protocol="primary", failover="manual")
    run.command("partition A | B C")
    run.command("promote B")
    pass_time(run, 20)
    run.command("load stop")
    run.command("heal")
    run.command("rejoin C")
    run.command("rewind C")
    run.command("rewind A")
    run.command("rejoin A")
    pass_time(run, 20)
    assert run.simulation.nodes["A"].replicas[0].log.snapshot_index > 0
    check_alike(run)


def test_a_snapshot_is_no_way_around_a_rewind() -> None:
    """An old primary keeps its extra entry until a person rewinds it, even if it's sent a snapshot."""
    stage = Staged(protocol="primary", failover="manual", replication="async", keep_log=1)
    stage.do("partition A | B C", "write w 1", "promote B", "rejoin C")
    for value in range(4):
        stage.do(f"write x {value} by 2 to B")
        stage.wait(1)
    stage.do("heal", "rejoin A")
    stage.wait(5)
    assert stage.holds("store(A).w == 1")
    stage.do("rewind A")
    stage.until("store(A).x == 3 and store(A).w == none")


def behind_a_snapshot() -> replica.Replica:
    """Return a restarted follower with four entries of term 1, three of them behind its snapshot."""
    follower = replica_with(keep_log=1, flush=0, apply=0)
    follower.receive("A", append(1, entries(1, 1, 1, 1)))
    follower.receive("A", append(1, previous=(4, 1), commit=4))
    follower.crash()
    follower.recover()
    assert follower.log.snapshot_index == 3
    return follower


def test_a_late_message_from_before_the_snapshot_discards_nothing() -> None:
    """A follower keeps its committed entries, even if it has forgotten how far it matched its leader."""
    follower = behind_a_snapshot()
    follower.receive("A", append(1, entries(1, after=1), previous=(1, 1))._replace(last_index=2))
    assert follower.log.last_id == (1, 4)


def test_a_follower_starts_over_if_its_snapshots_last_entry_conflicts() -> None:
    """A promoted leader may have another entry exactly where the snapshot ends."""
    follower = behind_a_snapshot()
    follower.receive("C", append(2, previous=(3, 2)))
    assert follower.log.last_index == 0


# --- without the rules -----------------------------------------------------------------------------


test_without_the_rule_its_test_fails = mutation_test({
    "a snapshot replaces no rewind": (
        Standby, "on_install_snapshot", lambda _: Follower.on_install_snapshot,
        test_a_snapshot_is_no_way_around_a_rewind),
    "a snapshot recognises retries": (
        Replica, "snapshot", lambda original: lambda self: original(self)._replace(operations=()),
        partial(test_a_retry_is_recognised_behind_the_snapshot, "none", "ok", True)),
})  # fmt: skip
