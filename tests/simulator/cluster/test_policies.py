"""Test when the leader acknowledges a write under each replication policy, to the millisecond."""

from __future__ import annotations

import pytest

from server.runs.run.run import Run
from server.simulator.cluster import Simulation, commands
from server.simulator.cluster.acknowledge import Condition, SemiSync, condition_of
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.events import (
    EntryAppended,
    EntryApplied,
    OperationEnded,
    OperationStarted,
    SemiSyncAdjusted,
    SettingChanged,
    WriteAcknowledged,
)
from server.simulator.cluster.protocols.standbys import Standbys
from tests.support.driving import MS, SECOND, after, copy_of, happened, run_to, start, write
from tests.support.mutations import mutation_test, returns

DISTANCES_MS = {"B": 100, "C": 200, "D": 300, "E": 400}
"""One-way latency from the leader A to each follower, so that copies arrive in a known order."""


def staggered(**values: object) -> Simulation:
    """Return a run with five nodes at known distances from A; the client is 300 ms away."""
    run = start(nodes=5, **values)
    for node, distance_ms in DISTANCES_MS.items():
        run.execute(commands.SetLatency("A", node, False, distance_ms * MS))
    return run


@pytest.mark.parametrize(
    ("replication", "followers", "level", "ok_ms"),
    [
        # The request reaches A at 300 ms, and is flushed at 350 and applied at 370.
        ("async", 1, "flushed", 370),
        ("async", 1, "applied", 370),
        # For a follower at distance d: sent at 350, received d later, flushed 50 later, confirmed d later.
        # Then A applies the entry (20 more), because it stays hidden until it's safe.
        ("semi-sync", 1, "received", 350 + 200 + 20),
        ("semi-sync", 1, "flushed", 350 + 200 + 50 + 20),
        ("semi-sync", 1, "applied", 350 + 200 + 50 + 20 + 20),
        ("semi-sync", 2, "flushed", 350 + 400 + 50 + 20),
        ("semi-sync", 3, "received", 350 + 600 + 20),
        ("semi-sync", 4, "flushed", 350 + 800 + 50 + 20),
        # A majority of five is A and two more.
        ("quorum", 1, "received", 350 + 400 + 20),
        ("quorum", 1, "flushed", 350 + 400 + 50 + 20),
        # Followers apply only committed entries, and the heartbeat at 1 s tells them what's committed.
        ("quorum", 1, "applied", 1000 + 400 + 20),
        ("sync", 1, "received", 350 + 800 + 20),
        ("sync", 1, "flushed", 350 + 800 + 50 + 20),
        ("sync", 1, "applied", 350 + 800 + 50 + 20 + 20),
    ],
)
def test_ok_leaves_with_the_last_copy_that_the_policy_asks_for(
    replication: str, followers: int, level: str, ok_ms: int
) -> None:
    """The leader acknowledges a write as soon as enough followers have it at the required level."""
    run = staggered(replication=replication, semi_sync_followers=followers, level=level)
    write(run)
    assert run_to(run, WriteAcknowledged).at_us == ok_ms * MS


def test_acknowledgement_names_the_nodes_that_hold_the_entry() -> None:
    """An acknowledgement lists the nodes that have the entry: the leader first, then the followers."""
    run = staggered(replication="quorum")
    write(run)
    assert run_to(run, WriteAcknowledged).held_by == ("A", "B", "C")


def test_asynchronous_leader_is_the_only_holder() -> None:
    """Under async, the leader acknowledges a write while it's still the only node that has it."""
    run = staggered()
    write(run)
    assert run_to(run, WriteAcknowledged).held_by == ("A",)
    assert copy_of(run, "A").commit_index == 0, "acknowledged before it is committed"


def test_sync_blocks_when_one_follower_is_dead() -> None:
    """Under sync, a write is never acknowledged while a follower is dead, and its outcome is unknown."""
    run = start(replication="sync")
    run.execute(commands.Kill("C"))
    operation = write(run)
    assert run_to(run, OperationEnded, operation=operation).outcome == "unknown"
    after(run, 60 * SECOND)
    assert happened(run, WriteAcknowledged) == []
    assert copy_of(run, "A").commit_index == 1, "committed all the same: a majority has it"


def test_sync_goes_on_when_the_missing_follower_is_back() -> None:
    """Under sync, a waiting write is acknowledged once the missing follower is back and has a copy."""
    run = start(replication="sync", operation_timeout=60 * SECOND)
    run.execute(commands.Kill("C"))
    operation = write(run)
    after(run, 5 * SECOND)
    run.execute(commands.Restart("C"))
    assert run_to(run, WriteAcknowledged).held_by == ("A", "B", "C")
    assert run_to(run, OperationEnded).operation == operation


def test_sync_goes_on_when_the_missing_follower_is_removed() -> None:
    """Under sync, a waiting write is acknowledged once the missing follower is removed from the cluster."""
    run = start(replication="sync", operation_timeout=60 * SECOND)
    run.execute(commands.Kill("C"))
    write(run)
    after(run, 5 * SECOND)
    run.execute(commands.RemoveNode("C"))
    assert run_to(run, WriteAcknowledged, within_us=20 * MS).held_by == ("A", "B")


def test_late_joiner_is_not_waited_for_until_it_is_admitted() -> None:
    """Under sync, writes don't wait for a new node that's still catching up."""
    run = start(replication="sync")
    run.execute(commands.AddNode("D"))
    run.execute(commands.Cut("A", "D", False))
    write(run)
    assert run_to(run, WriteAcknowledged).held_by == ("A", "B", "C")


def test_semi_sync_with_more_followers_than_exist_never_acknowledges() -> None:
    """Semi-sync never acknowledges a write if it requires more followers than exist (MySQL
    rpl_semi_sync_source_wait_for_replica_count)."""
    run = start(replication="semi-sync", semi_sync_followers=3)
    operation = write(run)
    assert run_to(run, OperationEnded, operation=operation).outcome == "unknown"
    assert happened(run, WriteAcknowledged) == []


def test_semi_sync_does_not_wait_for_a_dead_follower_while_enough_others_live() -> None:
    """Semi-sync counts the first followers to answer, so a dead one doesn't block it (PostgreSQL ANY k)."""
    run = start(replication="semi-sync", semi_sync_followers=1)
    run.execute(commands.Kill("B"))
    write(run)
    assert run_to(run, WriteAcknowledged).held_by == ("A", "C")


def test_quorum_of_an_even_cluster_is_more_than_half() -> None:
    """Two out of four nodes aren't a majority, so a quorum write isn't acknowledged."""
    run = start(nodes=4, replication="quorum")
    for node in "CD":
        run.execute(commands.Kill(node))
    operation = write(run)
    assert run_to(run, OperationEnded, operation=operation).outcome == "unknown"
    assert happened(run, WriteAcknowledged) == []


def blocked_by_sync() -> Simulation:
    """Return a run in which three writes are waiting for a dead follower."""
    run = start(replication="sync", operation_timeout=60 * SECOND)
    run.execute(commands.Kill("C"))
    for value in "123":
        write(run, value)
    return after(run, 3 * SECOND)


def test_weaker_policy_releases_the_writes_that_wait() -> None:
    """Switching to a weaker policy acknowledges the waiting writes as soon as they're applied."""
    run = blocked_by_sync()
    run.execute(commands.SetSetting("replication", "semi-sync"))
    (changed,) = happened(run, SettingChanged, since=20, setting="replication")
    after(run, 60 * MS)
    acknowledged = happened(run, WriteAcknowledged)
    assert [event.index for event in acknowledged] == [1, 2, 3]
    # Entries stay hidden until they're safe, so each one is applied first (20 ms).
    assert [event.at_us - changed.at_us for event in acknowledged] == [20 * MS, 40 * MS, 60 * MS]


def test_weaker_level_releases_the_writes_that_wait() -> None:
    """Lowering the required level acknowledges a waiting write that already meets it."""
    run = start(replication="sync", flush=0, operation_timeout=60 * SECOND)
    run.execute(commands.SetSetting("flush", 30 * SECOND, "C"))
    write(run)
    after(run, 3 * SECOND)
    assert happened(run, WriteAcknowledged) == []
    run.execute(commands.SetSetting("level", "received"))
    # C has the entry in memory, and says so in its next heartbeat reply.
    assert run_to(run, WriteAcknowledged, within_us=2 * SECOND).held_by == ("A", "B", "C")


def test_stricter_policy_takes_no_ok_back_and_holds_the_next_write() -> None:
    """Switching to a stricter policy affects new writes, not those already acknowledged."""
    run = start(replication="async")
    write(run)
    run_to(run, OperationEnded, outcome="ok")
    run.execute(commands.Kill("C"))
    run.execute(commands.SetSetting("replication", "sync"))
    write(run, "2")
    after(run, 5 * SECOND)
    assert [event.index for event in happened(run, WriteAcknowledged)] == [1]


@pytest.mark.parametrize(
    ("replication", "shown_ms"),
    [("async", 370), ("semi-sync", 620), ("quorum", 820), ("sync", 1220)],
)
def test_entry_can_be_read_on_the_leader_when_the_policy_lets_it(replication: str, shown_ms: int) -> None:
    """The leader applies an entry once it's flushed (async), enough followers have it (semi-sync and sync, as
    in MySQL AFTER_SYNC) or it's committed (quorum)."""
    run = staggered(replication=replication)
    write(run)
    assert run_to(run, EntryApplied, node="A").at_us == shown_ms * MS


@pytest.mark.parametrize(
    ("replication", "shown_ms"),
    [("async", 350 + 100 + 50 + 20), ("sync", 350 + 100 + 50 + 20), ("quorum", 1000 + 100 + 20)],
)
def test_entry_can_be_read_on_a_follower_when_the_policy_lets_it(replication: str, shown_ms: int) -> None:
    """A follower applies an entry once it's flushed. Under quorum, it waits for the next message from the
    leader to say that the entry is committed."""
    run = staggered(replication=replication)
    write(run)
    assert run_to(run, EntryApplied, node="B").at_us == shown_ms * MS


def test_quorum_at_level_applied_asks_for_a_majority_of_stores() -> None:
    """Under quorum at level `applied`, a write is acknowledged once a majority of nodes have applied it."""
    run = start(nodes=4, replication="quorum", level="applied")
    for node in "BCD":
        run.execute(commands.SetLatency("A", node, False, DISTANCES_MS[node] * MS))
    write(run)
    acknowledged = run_to(run, WriteAcknowledged)
    assert (acknowledged.held_by, acknowledged.at_us) == (("A", "B", "C"), (1000 + 400 + 20) * MS)


@pytest.mark.parametrize(
    ("replication", "semi_sync", "holders", "awaited"),
    [
        ("async", SemiSync(1, "all"), "", None),
        ("quorum", SemiSync(1, "all"), "B", (1, ("C", "D", "E"))),
        ("sync", SemiSync(1, "all"), "C", (3, ("B", "D", "E"))),
        ("semi-sync", SemiSync(2, "all"), "C", (1, ("B", "D", "E"))),
        ("semi-sync", SemiSync(1, "D,B"), "CE", (1, ("D", "B"))),
        ("semi-sync", SemiSync(1, "D,B"), "B", None),
        ("semi-sync", SemiSync(2, "D,F"), "D", (1, ())),
    ],
)
def test_each_policy_says_which_followers_a_write_waits_for(
    replication: str, semi_sync: SemiSync, holders: str, awaited: tuple[int, tuple[str, ...]] | None
) -> None:
    """A condition names the followers that may count and don't have the write yet."""
    condition = condition_of(replication, ("B", "C", "D", "E"), semi_sync, None)
    assert condition.awaited(holders) == awaited


def test_semi_sync_that_asks_for_too_many_followers_never_says_ok() -> None:
    """The leader, the page and the narrator agree that no OK can come."""
    run = Run(7, {"replication": "semi-sync", "semi-sync-followers": 3})
    run.command("write x 1")
    run.advance(4 * SECOND)
    operation = run.state["operations"]["1"]
    assert operation["outcome"] == "pending"
    assert operation["waits_for"] == {"more": 1, "nodes": [], "troubles": {}}
    told = " ".join(step["text"] or "" for step in run.take_steps())
    assert "The OK still waits for 3 followers (only 2 may count)." in told


# --- named followers -------------------------------------------------------------------------------


def answered_by(run: Simulation) -> tuple[str, ...]:
    """Write, and return the nodes that had the write when the leader answered OK, in alphabetical order."""
    write(run)
    return tuple(sorted(run_to(run, WriteAcknowledged).held_by))


def test_semi_sync_can_wait_for_named_followers() -> None:
    """`ANY 1 (D, E)`: the nearer followers don't count. The OK comes once the faster of the two has it."""
    run = staggered(replication="semi-sync", semi_sync_nodes="D,E")
    assert answered_by(run) == ("A", "B", "C", "D")


def test_the_first_follower_in_the_list_counts_while_it_answers() -> None:
    """`FIRST 1 (E, B)`: semi-sync waits for E although B is faster, and for B once E has fallen silent."""
    run = staggered(
        replication="semi-sync", semi_sync_nodes="E,B", semi_sync_order="first", failover="manual"
    )
    assert answered_by(run) == ("A", "B", "C", "D", "E")
    run.execute(commands.Kill("E"))
    write(run)
    assert run_to(run, SemiSyncAdjusted).condition == Condition(1, ("B",))
    assert "E" not in run_to(run, WriteAcknowledged).held_by
    run.execute(commands.Restart("E"))
    assert run_to(run, SemiSyncAdjusted).condition == Condition(1, ("E",))


def test_in_sync_waits_for_all_that_keep_up_and_refuses_below_its_minimum() -> None:
    """A follower that answers but falls behind is dropped. With none left, writes fail and leave no entry."""
    run = start(replication="semi-sync", semi_sync_order="in-sync", failover="manual")

    def holders() -> str:
        return "".join(run_to(run, WriteAcknowledged, operation=write(run)).held_by)

    run.execute(commands.SetLatency("A", "C", True, 1 * SECOND))
    assert holders() == "ABC"
    run.execute(commands.SetSetting("flush", 20 * SECOND, "C"))
    assert holders() == "AB"
    run.execute(commands.Kill("B"))
    after(run, 5 * SECOND)
    assert run_to(run, OperationEnded, operation=write(run)).outcome == "failed"
    assert run.nodes["A"].replicas[0].log.last_index == 2
    run.execute(commands.Restart("B"))
    after(run, 3 * SECOND)
    assert holders() == "AB"


def test_a_timeout_lets_the_leader_go_on_without_followers() -> None:
    """After `semi-sync-timeout`, the waiting write gets its OK, and so do later ones, at once. As soon as
    a follower has caught up, writes wait again."""
    run = start(replication="semi-sync", semi_sync_timeout=2 * SECOND, failover="manual")
    run.execute(commands.Kill("followers"))
    write(run)
    given_up = run_to(run, SemiSyncAdjusted)
    assert given_up.condition == Condition(0, ("B", "C"))
    assert given_up.at_us == happened(run, EntryAppended)[0].at_us + 2 * SECOND
    assert run_to(run, WriteAcknowledged).held_by == ("A",)
    asked_us = run.now_us
    write(run)
    assert run_to(run, WriteAcknowledged).at_us < asked_us + SECOND
    run.execute(commands.Restart("C"))
    assert run_to(run, SemiSyncAdjusted).condition is None
    assert answered_by(run) == ("A", "C")


def test_a_timeout_that_is_set_later_frees_the_writes_that_wait() -> None:
    """A write that waits for dead followers gets its OK once a timeout has been set and has passed."""
    run = start(replication="semi-sync", failover="manual", operation_timeout=60 * SECOND)
    run.execute(commands.Kill("followers"))
    write(run)
    after(run, 10 * SECOND)
    run.execute(commands.SetSetting("semi-sync-timeout", 2 * SECOND))
    assert run_to(run, WriteAcknowledged).at_us == 12 * SECOND + 20 * MS


def test_a_timeout_passes_on_a_clock_that_runs_fast() -> None:
    """The leader's clock decides, and its rounding doesn't keep the timeout from ever ending."""
    run = start(replication="semi-sync", semi_sync_timeout=2 * SECOND + 1, failover="manual", clock=130)
    run.execute(commands.Kill("followers"))
    write(run)
    assert run_to(run, WriteAcknowledged).at_us < 2 * SECOND


def test_only_nodes_of_the_cluster_can_be_named() -> None:
    """A letter without a node is refused, and so is one that's named twice."""
    run = start(replication="semi-sync")
    for nodes, says in (("B,F", "There is no node F here"), ("B,B", "must be all, or the letters")):
        with pytest.raises(CommandRefused, match=says):
            run.execute(commands.SetSetting("semi-sync-nodes", nodes))
    assert run.settings.semi_sync_nodes == "all"


# --- policies of single writes -----------------------------------------------------------------------


@pytest.mark.parametrize(
    ("cluster", "own", "holders"),
    [
        ("sync", "async", "A"),
        ("quorum", "async", "A"),
        ("async", "sync", "ABCDE"),
        ("async", "quorum", "ABC"),
    ],
)
def test_a_write_can_have_a_policy_of_its_own(cluster: str, own: str, holders: str) -> None:
    """`write x 1 as async`: only this write follows another policy."""
    run = staggered(replication=cluster)
    run.execute(commands.Write("x", "1", replication=own))
    assert "".join(run_to(run, WriteAcknowledged).held_by) == holders
    run.execute(commands.Write("x", "2"))
    assert len(run_to(run, WriteAcknowledged).held_by) >= {"async": 1, "quorum": 3, "sync": 5}[cluster]


def test_a_strict_write_holds_up_only_itself() -> None:
    """While a write with policy `sync` waits for a dead follower, later ones get their OK."""
    run = start(replication="async")
    run.execute(commands.Kill("C"))
    run.execute(commands.Write("x", "1", replication="sync"))
    run.execute(commands.Write("x", "2"))
    assert run_to(run, WriteAcknowledged).operation == 2
    after(run, 4 * SECOND)
    assert [event.operation for event in happened(run, WriteAcknowledged)] == [2]
    run.execute(commands.Restart("C"))
    assert run_to(run, WriteAcknowledged).operation == 1


def test_an_unknown_policy_is_refused() -> None:
    """A write with an unknown policy isn't sent."""
    run = start()
    with pytest.raises(CommandRefused, match="replication must be one of"):
        run.execute(commands.Write("x", "1", replication="eventual"))
    assert happened(run, OperationStarted) == []


# --- without the rules -----------------------------------------------------------------------------


test_without_the_rule_its_test_fails = mutation_test({
    "a silent first follower is replaced": (
        Standbys, "_is_silent", returns(False),
        test_the_first_follower_in_the_list_counts_while_it_answers),
    "too few in sync refuse a write": (
        Standbys, "may_append", returns(True),
        test_in_sync_waits_for_all_that_keep_up_and_refuses_below_its_minimum),
    "semi-sync falls back": (
        Standbys, "_on_timeout", returns(None),
        test_a_timeout_lets_the_leader_go_on_without_followers),
})  # fmt: skip
