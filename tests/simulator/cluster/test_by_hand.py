"""Tests of what a person does by hand: fence a node, cancel an operation, deliver each message."""

from __future__ import annotations

import pytest

from server.simulator.cluster.network import Network
from tests.support.mutations import mutation_test, returns
from tests.support.real_rooms import real_harness
from tests.support.runs import told
from tests.support.staged_cluster import Staged


@pytest.mark.parametrize("is_fenced", [False, True])
def test_a_fenced_primary_tells_no_client_ok(is_fenced: bool) -> None:
    """An old primary acknowledges a write that's lost, unless it's fenced. Healing lifts no fence."""
    stage = Staged(protocol="primary", failover="manual", replication="async")
    stage.do(*["fence A"] * is_fenced, "promote B", "heal", "write x 1")
    stage.wait(6)
    assert stage.holds("op(1).unknown and lost == 0 and log(C).last == 0" if is_fenced else "lost == 1")
    assert ("is ignored: A is fenced." in told(stage.run)) == is_fenced


def test_a_fence_stops_what_was_already_sent_and_ends_with_a_restart() -> None:
    """Messages on the wire or waiting at a paused node are ignored, too. After a restart, the node counts."""
    stage = Staged()
    stage.do("pause B", "latency A -> C 2s", "write x 1")
    stage.wait(1)
    stage.do("fence A", "resume B", "heal")
    stage.until("leader == B or leader == C")
    stage.wait(3)
    assert stage.holds("node(A).fenced and store(leader).x == none")
    stage.do("restart A", "write x 2 to leader as sync")
    stage.until("last_write.ok and not node(A).fenced", 5)


def test_a_cancelled_write_may_still_take_effect() -> None:
    """Cancelling ends the wait and the retries, but the entry stays in the log."""
    stage = Staged(replication="sync", retries=3)
    stage.do("kill C", "write x 1")
    stage.wait(2)
    stage.do("cancel operation 1")
    assert "That undoes nothing" in told(stage.run)
    stage.do("restart C")
    stage.wait(10)
    assert stage.holds("op(1).unknown and op(1).attempts == 1 and store(A).x == 1 and linearizable")


def test_by_hand_only_delivered_messages_arrive() -> None:
    """Messages wait until they're delivered, or until delivery is automatic again."""
    stage = Staged(delivery="by-hand")
    stage.do("write x 1")
    stage.wait(1)
    assert stage.holds("log(A).last == 0")
    stage.do(f"deliver message {stage.flying('write')[0]}")
    stage.wait(0.5)
    assert stage.holds("log(A).last == 1 and log(B).last == 0")
    stage.do("set delivery automatic")
    stage.wait(0)
    assert stage.holds("log(B).last == 1")


def test_by_hand_a_rooms_time_passes_only_while_nodes_work() -> None:
    """Nothing times out while a person thinks. A delivered write takes 50 ms to flush and 20 ms to apply."""
    harness = real_harness()
    harness.open()
    harness.command("set delivery by-hand")
    harness.command("write x 1")
    harness.pass_time(10)
    run = harness.rooms.table.by_key["key"].run
    assert run.now_us == 0
    harness.command(f"deliver message {list(run.state['messages'])[-1]}")
    harness.pass_time(10)
    assert run.now_us == 70_000
    harness.command("set delivery automatic")
    harness.pass_time(1)
    harness.rooms.ticker.caught_up("tab")  # While nothing is due, a room isn't advanced in every tick.
    assert run.now_us == pytest.approx(1_070_000, abs=10)


# --- without the rules -----------------------------------------------------------------------------


test_without_the_rule_its_test_fails = mutation_test({
    "a fence stops messages in flight": (
        Network, "_drop_unhandled", returns(None),
        test_a_fence_stops_what_was_already_sent_and_ends_with_a_restart),
})  # fmt: skip
