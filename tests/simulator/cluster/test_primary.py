"""Test the protocol in which people decide who leads, as in PostgreSQL without any tools."""

from __future__ import annotations

import pytest

from server.simulator.cluster import Simulation, commands
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.events import (
    EntryAppended,
    EntryApplied,
    LeaderStarted,
    LogTruncated,
    NodeAdmitted,
    NodeRemoved,
    OperationEnded,
    StandbyDiverged,
    WriteAcknowledged,
)
from server.simulator.cluster.protocols.primary.standby import Standby
from tests.support.driving import SECOND, after, copy_of, happened, run_to, start, terms, write
from tests.support.mutations import mutation_test, returns


def standbys(**values: object) -> Simulation:
    """Return a run with the primary A and the standbys B and C."""
    return start(protocol="primary", failover="manual", **values)


def replaced(run: Simulation) -> Simulation:
    """Let A acknowledge a write that nobody else gets, kill it, and promote B."""
    write(run)
    after(run, 2 * SECOND)
    run.execute(commands.Partition((("A", "1"), ("B", "C"))))
    write(run, "2")
    after(run, 2 * SECOND)
    run.execute(commands.Kill("A"))
    run.execute(commands.Promote("B"))
    run.execute(commands.Heal())
    return after(run, 2 * SECOND)


def test_an_old_primary_that_restarts_accepts_writes_again() -> None:
    """Nothing tells it about the new one, so two nodes accept writes at the same time."""
    run = replaced(standbys())
    run.execute(commands.Restart("A"))
    after(run, 5 * SECOND)
    write(run, "3", to="A")
    write(run, "4", to="B")
    after(run, 2 * SECOND)
    ended = happened(run, OperationEnded)[-2:]
    assert [(event.outcome, event.node) for event in ended] == [("ok", "A"), ("ok", "B")]
    assert terms(copy_of(run, "A")) == [1, 1, 1]
    assert terms(copy_of(run, "B")) == [1, 2, 2]


def test_standbys_copy_the_old_primary_until_they_are_told_otherwise() -> None:
    """A promotion changes nothing for the other standbys (PostgreSQL: `primary_conninfo`)."""
    run = replaced(standbys())
    assert terms(copy_of(run, "C")) == [1]
    run.execute(commands.Rejoin("C"))
    after(run, 3 * SECOND)
    assert terms(copy_of(run, "C")) == [1, 2]
    assert copy_of(run, "C").leader == "B"


def test_an_old_primary_with_more_in_its_log_must_be_rewound() -> None:
    """It can't copy the new primary until its extra entries have been discarded, and never does that by
    itself."""
    run = replaced(standbys())
    run.execute(commands.Restart("A"))
    run.execute(commands.Rejoin("A"))
    diverged = run_to(run, StandbyDiverged)
    assert (diverged.node, diverged.primary, diverged.index) == ("A", "B", 2)
    after(run, 10 * SECOND)
    assert terms(copy_of(run, "A")) == [1, 1]
    assert len(happened(run, StandbyDiverged)) == 1
    run.execute(commands.Rewind("A"))
    assert [event.reason for event in happened(run, LogTruncated)] == ["rewind"]
    after(run, 3 * SECOND)
    assert terms(copy_of(run, "A")) == [1, 2]


def test_a_rewound_primary_follows_nobody_until_it_rejoins() -> None:
    """`rewind A` before `rejoin A` works, too: the old primary stops for it, and isn't one any more."""
    run = replaced(standbys())
    run.execute(commands.Restart("A"))
    run.execute(commands.Rewind("A"))
    after(run, 5 * SECOND)
    assert (copy_of(run, "A").role.name, terms(copy_of(run, "A"))) == ("follower", [1])
    run.execute(commands.Rejoin("A"))
    after(run, 3 * SECOND)
    assert terms(copy_of(run, "A")) == [1, 2]
    assert happened(run, StandbyDiverged) == []


def test_a_standby_that_is_ahead_of_the_promoted_one_cannot_follow_it() -> None:
    """B is promoted although C has more: C keeps what B lacks."""
    run = standbys()
    run.execute(commands.Cut("A", "B", one_way=False))
    write(run)
    after(run, 2 * SECOND)
    run.execute(commands.Kill("A"))
    run.execute(commands.Promote("B"))
    run.execute(commands.Rejoin("C"))
    assert run_to(run, StandbyDiverged).node == "C"


def test_a_planned_switchover_loses_nothing_and_needs_no_rewind() -> None:
    """The old primary becomes the standby of the new one."""
    run = standbys()
    write(run)
    after(run, 2 * SECOND)
    run.execute(commands.Switchover("B"))
    assert run_to(run, LeaderStarted).node == "B"
    after(run, 3 * SECOND)
    assert terms(copy_of(run, "A")) == terms(copy_of(run, "B")) == [1, 2]
    assert happened(run, StandbyDiverged) == []


def test_a_standby_restarts_as_a_standby() -> None:
    """Its disk says whom it copies."""
    run = standbys()
    run.execute(commands.Kill("B"))
    run.execute(commands.Restart("B"))
    write(run)
    after(run, 3 * SECOND)
    assert (copy_of(run, "B").leader, terms(copy_of(run, "B"))) == ("A", [1])


def test_a_new_standby_counts_once_it_has_caught_up() -> None:
    """Nobody has to agree to a new standby, even if all others are dead."""
    run = standbys(replication="sync")
    write(run)
    after(run, 3 * SECOND)
    run.execute(commands.Kill("followers"))
    run.execute(commands.AddNode("D"))
    assert run_to(run, NodeAdmitted).node == "D"
    assert terms(copy_of(run, "D")) == [1]
    for name in "BC":
        run.execute(commands.RemoveNode(name))
    assert [event.node for event in happened(run, NodeRemoved)] == ["B", "C"]
    write(run, "2")
    assert sorted(run_to(run, WriteAcknowledged).held_by) == ["A", "D"]


@pytest.mark.parametrize(
    ("command", "says"),
    [
        (commands.Rewind("A"), "A is the leader"),
        (commands.Rejoin("B"), "B already follows A"),
        (commands.SetSetting("failover", "automatic"), "nobody votes"),
        (commands.SetSetting("protocol", "votes"), "can't change during a run"),
    ],
)
def test_what_makes_no_sense_is_refused(command: commands.Command, says: str) -> None:
    """The refusal says why, and nothing changes."""
    run = standbys()
    before = len(run.trace)
    with pytest.raises(CommandRefused, match=says):
        run.execute(command)
    assert len(run.trace) == before


def test_nodes_that_vote_rewind_by_themselves() -> None:
    """With the protocol `votes`, `rewind` is refused, because following the leader includes it."""
    run = start()
    with pytest.raises(CommandRefused, match="B does that by itself"):
        run.execute(commands.Rewind("B"))
    assert happened(run, EntryAppended) == []


@pytest.mark.parametrize(
    ("cancel", "outcome", "is_visible"),
    [("local", "unknown", False), ("warning", "ok", True), ("disconnect", "unknown", True)],
)
def test_cancelling_a_waiting_write_undoes_nothing(cancel: str, outcome: str, is_visible: bool) -> None:
    """If the primary hears of it, the write becomes readable although no standby has it."""
    run = standbys(cancel=cancel)
    run.execute(commands.SetSetting("replication", "semi-sync", "A"))
    run.execute(commands.Kill("followers"))
    write(run)
    after(run, SECOND).execute(commands.CancelOperation(1))
    assert [each.outcome for each in happened(after(run, SECOND), OperationEnded)] == [outcome]
    assert ("x" in copy_of(run, "A").store) == is_visible


def test_a_read_only_standby_fails_only_the_writes_that_name_it() -> None:
    """A client that's looking for the primary tries the next node."""
    run = standbys(standby_writes="error")
    write(run, to="B")
    assert run_to(run, OperationEnded).outcome == "failed"
    run.execute(commands.Switchover("B"))
    write(after(run, 2 * SECOND))
    assert run_to(run, OperationEnded).outcome == "ok"


def test_the_apply_delay_counts_from_the_write() -> None:
    """A standby that gets the write late doesn't wait the whole delay again."""
    run = standbys(apply_delay=5 * SECOND, apply=0)
    run.execute(commands.SetLatency("A", "B", True, 2 * SECOND))
    write(run)
    written_us = run_to(run, EntryAppended).at_us
    assert run_to(run, EntryApplied, node="B").at_us == written_us + 5 * SECOND


# --- without the rules -----------------------------------------------------------------------------


test_without_the_rule_its_test_fails = mutation_test({
    "a standby discards nothing": (
        Standby, "_first_difference", returns(None),
        test_an_old_primary_with_more_in_its_log_must_be_rewound),
})  # fmt: skip
