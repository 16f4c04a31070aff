"""Failover by an operator."""

from __future__ import annotations

from functools import partial

import pytest

from server.simulator.cluster import CommandRefused, commands
from server.simulator.cluster.events import (
    HandOverEnded,
    HandOverStarted,
    LeaderStarted,
    LeaderStepped,
    LogTruncated,
    NodeRemoved,
    OperationEnded,
    RequestRefused,
)
from server.simulator.cluster.replica import Replica
from tests.support.driving import SECOND, after, copy_of, happened, run_to, start, write
from tests.support.mutations import mutation_test, returns

# --- failover by hand ----------------------------------------------------------------------------


def test_promotion_gives_a_term_that_nobody_has_and_never_will() -> None:
    """A promotion gets a new term, and later elections skip it even if the voters never heard of it."""
    run = start(nodes=5)
    for command in (
        commands.SetSetting("election-timeout-max", 60 * SECOND),
        commands.SetSetting("election-timeout-min", 60 * SECOND),
        commands.SetSetting("election-timeout-min", 3 * SECOND, "C"),
        commands.Partition((("B",),)),
        commands.Promote("B"),
        commands.Kill("A"),
    ):
        run.execute(command)
    assert [(each.term, each.how) for each in happened(run, LeaderStarted)[1:]] == [(2, "promoted")]
    elected = run_to(run, LeaderStarted)
    assert (elected.node, elected.term) == ("C", 3)
    run.execute(commands.Promote("E"))
    assert happened(run, LeaderStarted)[-1].term == 4


def test_promotion_of_a_stale_node_discards_what_it_does_not_have() -> None:
    """Promoting a stale node makes the other nodes discard the entries it's missing."""
    run = start(failover="manual")
    run.execute(commands.Cut("A", "C", False))
    write(run, "1")
    after(run, 2 * SECOND)
    run.execute(commands.Kill("A"))
    run.execute(commands.Promote("stalest"))
    run.execute(commands.Write("x", "2", "2", "C"))
    truncated = run_to(run, LogTruncated, node="B")
    assert [entry.value for entry in truncated.entries] == ["1"]


@pytest.mark.parametrize("failover", ["automatic", "manual"])
def test_switchover_loses_nothing_and_refuses_writes_meanwhile(failover: str) -> None:
    """A switchover loses no writes, and refuses new ones until the successor leads (Raft thesis §3.10)."""
    run = start(failover=failover, replication="async", operation_timeout=30 * SECOND)
    run.execute(commands.SetLatency("A", "B", False, 1 * SECOND))
    before = write(run, "1")
    run_to(run, OperationEnded, operation=before)
    run.execute(commands.Switchover("B"))
    assert happened(run, HandOverStarted)[0].successor == "B"
    with pytest.raises(CommandRefused, match=r"A is already handing over to B\."):
        run.execute(commands.Switchover("C"))
    meanwhile = write(run, "2")
    assert run_to(run, RequestRefused, operation=meanwhile).reason == "handing over"
    started = run_to(run, LeaderStarted)
    assert started.node == "B"
    assert started.how == ("handed over" if failover == "manual" else "elected")
    assert run_to(run, OperationEnded, operation=meanwhile).outcome == "ok"
    after(run, 10 * SECOND)
    assert copy_of(run, "A").role.name == "follower"
    assert happened(run, LogTruncated) == []
    values = [entry.value for entry in copy_of(run, "A").log.entries if entry.kind == "write"]
    assert values == ["1", "2"]


@pytest.mark.parametrize("failover", ["automatic", "manual"])
def test_switchover_to_a_node_that_cannot_catch_up_is_given_up(failover: str) -> None:
    """If the successor can't catch up within an election timeout, the old leader accepts writes again."""
    run = start(failover=failover)
    run.execute(commands.Cut("A", "B", True))
    run_to(run, OperationEnded, operation=write(run))
    run.execute(commands.Switchover("B"))
    run.execute(commands.Kill("B"))
    assert run_to(run, HandOverEnded).at_us - happened(run, HandOverStarted)[0].at_us == 6 * SECOND
    assert run_to(run, OperationEnded, operation=write(run, "2")).outcome == "ok"


def test_lost_order_to_take_over_costs_an_election_timeout_where_nodes_elect() -> None:
    """With automatic failover, the old leader accepts writes again if the handover message is lost."""
    run = after(start(), 1 * SECOND)
    run.execute(commands.DropNext("hand-over", "A", "B"))
    run.execute(commands.Switchover("B"))
    run_to(run, HandOverEnded)
    assert run_to(run, OperationEnded, operation=write(run)).outcome == "ok"


@pytest.mark.parametrize("protocol", ["votes", "primary"])
def test_lost_order_to_take_over_is_repeated_where_people_decide(protocol: str) -> None:
    """With manual failover, the old leader has stepped down so that there are never two. It repeats a lost
    order, because nobody else would notice."""
    run = after(start(failover="manual", protocol=protocol), 1 * SECOND)
    for _ in range(2):
        run.execute(commands.DropNext("hand-over", "A", "B"))
    run.execute(commands.Switchover("B"))
    started = run_to(run, LeaderStarted)
    assert (started.node, started.how, started.at_us // SECOND) == ("B", "handed over", 7)
    assert run_to(run, OperationEnded, operation=write(run, to="B")).outcome == "ok"
    after(run, 30 * SECOND)
    assert len(happened(run, LeaderStarted)) == 2, "the order is repeated only as long as there's no leader"


def test_a_switchover_is_over_before_its_successor_is_removed() -> None:
    """The members change only once a switchover has ended, even if its successor is to leave."""
    run = start(failover="manual")
    run.execute(commands.Cut("A", "B", False))
    write(run)
    after(run, 2 * SECOND)
    run.execute(commands.Switchover("B"))
    run.execute(commands.RemoveNode("B"))
    run_to(run, HandOverEnded)
    assert run_to(run, NodeRemoved).node == "B"


def test_rejoin_makes_an_old_leader_follow_without_hearing_from_the_new_one() -> None:
    """Rejoin makes an old leader a follower in the new leader's term, even if the two can't communicate."""
    run = start(failover="manual")
    run.execute(commands.Partition((("A",),)))
    run.execute(commands.Promote("B"))
    run.execute(commands.Rejoin("A"))
    assert (copy_of(run, "A").role.name, copy_of(run, "A").term) == ("follower", 2)
    assert happened(run, LeaderStepped)[0].node == "A"


# --- without the rules -----------------------------------------------------------------------------


test_without_the_rule_its_test_fails = mutation_test({
    "a lost hand-over is repeated": (
        Replica, "repeat_order", returns(None),
        partial(test_lost_order_to_take_over_is_repeated_where_people_decide, "primary")),
})  # fmt: skip
