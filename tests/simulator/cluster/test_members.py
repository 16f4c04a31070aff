"""Nodes that join and leave: the members are a value in the log, changed one at a time (Raft thesis §4.1)."""

from __future__ import annotations

import contextlib

import pytest

from server.simulator.cluster import CommandRefused, Simulation, commands
from server.simulator.cluster.events import (
    CommitAdvanced,
    ElectionTimerSet,
    LeaderStarted,
    LeaderStepped,
    NodeAdded,
    NodeAdmitted,
    NodeDismissed,
    NodeRemoved,
    OperationEnded,
    WriteAcknowledged,
)
from server.simulator.cluster.messages import Members
from tests.support.driving import SECOND, after, copy_of, happened, run_to, start, write


def try_to(run: Simulation, *given: commands.Command) -> None:
    """Carry out the commands that aren't refused."""
    for command in given:
        with contextlib.suppress(CommandRefused):
            run.execute(command)


# --- the value -----------------------------------------------------------------------------------


def test_members_change_one_at_a_time_towards_the_wanted_ones() -> None:
    """Nodes that leave go first, then learners that have caught up get a vote, then new ones join."""
    members, steps = Members(("A", "B", "C")), []
    while change := members.towards("ACDE", level="DE"):
        label, members = change
        steps.append(label)
    assert steps == ["−B", "+D", "✓D", "+E", "✓E"]
    assert members == Members(("A", "C", "D", "E"))
    assert Members(("A", "B"), ("D",)).towards("ABD", level=()) is None, "D hasn't caught up"


def test_majorities_overlap_after_one_change_but_perhaps_not_after_two() -> None:
    """Any majority shares a node with any majority after one change; after two, it may not (§4.1)."""
    three, four, five = (Members(tuple("ABCDE"[:count])) for count in (3, 4, 5))
    assert three.overlaps(four)
    assert four.overlaps(five)
    assert not three.overlaps(five)


# --- joining -------------------------------------------------------------------------------------


def test_joiner_copies_everything_and_then_counts() -> None:
    """A new node starts empty and gets a vote once it has caught up (Raft thesis §4.2.1)."""
    run = start(replication="quorum")
    for value in "123":
        write(run, value)
    after(run, 3 * SECOND)
    run.execute(commands.AddNode("D"))
    assert happened(run, NodeAdded, node="D")[0].is_voter is False
    assert (copy_of(run, "A").majority, copy_of(run, "D").log.last_index) == (2, 0)
    run_to(run, NodeAdmitted, node="D")
    assert copy_of(run, "D").log.flushed_index == 4, "three writes, and the entry that D joins"
    assert copy_of(run, "A").majority == 3, "a majority of four"
    after(run, 3 * SECOND)
    assert {name: copy_of(run, name).members.voters for name in "ABCD"} == dict.fromkeys(
        "ABCD", tuple("ABCD")
    )


@pytest.mark.parametrize("protocol", ["votes", "primary"])
def test_a_joiner_gets_a_vote_while_clients_keep_writing(protocol: str) -> None:
    """It never has the whole log, because there's always a new entry. Keeping up is enough (§4.2.1)."""
    run = start(protocol=protocol, failover="manual")
    run.execute(commands.StartLoad("write", SECOND // 10))
    after(run, 5 * SECOND)
    run.execute(commands.AddNode("D"))
    after(run, 10 * SECOND)
    assert run.placements[0].nodes["D"]
    assert copy_of(run, "D").log.last_index < copy_of(run, "A").log.last_index


def test_joiner_that_cannot_catch_up_never_counts() -> None:
    """A new node that can't catch up never gets a vote, so it can't block a majority (Raft thesis §4.2.1)."""
    run = start(replication="quorum")
    run.execute(commands.AddNode("D"))
    run.execute(commands.Cut("A", "D", False))
    run.execute(commands.Kill("C"))
    write(run)
    assert run_to(run, WriteAcknowledged).held_by == ("A", "B")
    after(run, 20 * SECOND)
    assert run.placements[0].nodes["D"] is False
    assert happened(run, ElectionTimerSet, node="D") == [], "nor does it stand for election"
    with pytest.raises(CommandRefused, match="D is still catching up: add and remove nodes one at a time"):
        run.execute(commands.AddNode("E"))
    run.execute(commands.RemoveNode("D"))
    run_to(run, NodeRemoved, node="D")


def test_a_name_is_never_given_twice() -> None:
    """The name of a removed node can't be reused.

    Otherwise a late vote or reply from the old node could be taken for the new one's, and a node that voted,
    left and came back empty could vote twice in the same term."""
    run = start(nodes=4)
    run.execute(commands.RemoveNode("D"))
    run_to(run, NodeRemoved, node="D")
    with pytest.raises(CommandRefused, match="D has been in this cluster before"):
        run.execute(commands.AddNode("D"))
    run.execute(commands.AddNode("E"))
    assert list(run.nodes) == ["A", "B", "C", "E"]


# --- a change takes a majority ---------------------------------------------------------------------


def test_a_minority_cannot_shrink_its_way_to_a_majority() -> None:
    """With two of five nodes left, removing the dead ones commits nothing: it's refused."""
    run = start(nodes=5, replication="quorum")
    for node in "CDE":
        run.execute(commands.Kill(node))
    write(run)
    try_to(run, commands.RemoveNode("E"), commands.RemoveNode("D"))
    after(run, 60 * SECOND)
    assert happened(run, WriteAcknowledged) + happened(run, CommitAdvanced) == []
    assert list(run.nodes) == list("ABCDE")


def test_a_minority_cannot_grow_its_way_to_a_majority() -> None:
    """With one of three nodes left, two empty new ones don't make a majority."""
    run = start(replication="quorum")
    for node in "BC":
        run.execute(commands.Kill(node))
    write(run)
    for node in "DE":
        try_to(run, commands.AddNode(node))
        after(run, 10 * SECOND)
    assert happened(run, WriteAcknowledged) + happened(run, CommitAdvanced) == []


def test_a_node_that_only_a_cut_off_leader_reaches_takes_nobodys_majority_away() -> None:
    """A is cut off with a new node. B and C are two of the three members, so they elect a leader."""
    run = after(start(replication="quorum"), 1 * SECOND)
    run.execute(commands.Partition((("A",), ("B", "C"))))
    run.execute(commands.AddNode("D"))
    run.execute(commands.Partition((("A", "D"), ("B", "C"))))
    assert run_to(run, LeaderStarted, within_us=20 * SECOND).node in "BC"
    after(run, 10 * SECOND)
    assert not run.placements[0].nodes["D"], "the leader can't reach it"
    run.execute(commands.Heal())
    run_to(run, NodeAdmitted, node="D")


def test_a_refusal_says_what_a_change_takes() -> None:
    """Changing the members takes a majority of the nodes before and after, as with etcd's strict check."""
    run = start(nodes=4)
    for node in "CD":
        run.execute(commands.Kill(node))
    says = "takes the OK of 3 of 4 nodes, and only 2 can answer: restart one first."
    for command in (commands.RemoveNode("D"), commands.AddNode("E")):
        with pytest.raises(CommandRefused, match=says):
            run.execute(command)
    run.execute(commands.Restart("C"))
    run.execute(commands.RemoveNode("D"))
    run_to(run, NodeRemoved, node="D")
    run.execute(commands.Kill("A"))
    with pytest.raises(CommandRefused, match="Only a running leader can add or remove nodes"):
        run.execute(commands.AddNode("E"))


def test_a_removal_waits_until_a_majority_can_be_reached() -> None:
    """A node leaves once the entry that removes it is committed; until then, its machine runs."""
    run = after(start(nodes=4, failover="manual"), 1 * SECOND)
    run.execute(commands.Partition((("A", "D"), ("B", "C"))))
    run.execute(commands.RemoveNode("D"))
    assert happened(run, NodeDismissed) != []
    after(run, 30 * SECOND)
    assert "D" in run.nodes
    with pytest.raises(CommandRefused, match="D is already leaving"):
        run.execute(commands.RemoveNode("D"))
    run.execute(commands.Heal())
    run_to(run, NodeRemoved, node="D")


# --- what happens to a change with its leader ------------------------------------------------------


def test_a_truncated_entry_takes_its_members_back() -> None:
    """A cut-off leader removes D. Its successor never hears of it, so D counts again until the operator's
    request reaches the successor."""
    run = after(start(nodes=4, replication="quorum"), 1 * SECOND)
    run.execute(commands.Partition((("A",), ("B", "C", "D"))))
    run.execute(commands.RemoveNode("D"))
    assert copy_of(run, "A").members == Members(("A", "B", "C"))
    elected = run_to(run, LeaderStarted)
    assert copy_of(run, elected.node).members == Members(("A", "B", "C", "D"))
    assert run.placements[0].nodes["D"]
    run_to(run, NodeRemoved, node="D")
    run.execute(commands.Heal())
    after(run, 10 * SECOND)
    logs = [copy_of(run, name).log.entries for name in run.nodes]
    assert logs == [logs[0]] * 3


def test_a_leader_can_remove_itself() -> None:
    """A leader that leaves manages the cluster until that's committed, and then steps down (§4.2.2)."""
    run = start(replication="quorum")
    run.execute(commands.AddNode("D"))
    run_to(run, NodeAdmitted)
    run.execute(commands.RemoveNode("leader"))
    assert copy_of(run, "A").role.name == "leader"
    assert run_to(run, LeaderStepped, node="A").reason == "removed"
    assert "A" not in run.nodes
    run_to(run, LeaderStarted)
    assert run_to(run, OperationEnded, operation=write(run, to="leader")).outcome == "ok"


def test_under_manual_failover_a_leader_cannot_remove_itself() -> None:
    """Nobody would take over."""
    run = start(failover="manual")
    with pytest.raises(CommandRefused, match="A is the leader, and nobody would replace it"):
        run.execute(commands.RemoveNode("A"))


def test_a_node_that_leaves_does_not_depose_the_leader() -> None:
    """The leader tells a node that it's leaving, so that the node doesn't stand for election while the others
    take long to agree (§4.2.3)."""
    run = after(start(nodes=5), 1 * SECOND)
    run.execute(commands.Cut("A", "C", True))
    run.execute(commands.Cut("C", "A", True))
    for node in "BD":
        run.execute(commands.SetSetting("flush", 30 * SECOND, node))
    run.execute(commands.RemoveNode("E"))
    after(run, 20 * SECOND)
    assert "E" in run.nodes
    assert not copy_of(run, "E").is_voter
    assert copy_of(run, "E").role.name == "follower"


# --- one leader per term -----------------------------------------------------------------------------


@pytest.mark.parametrize("seed", [2, 3, 4])
def test_removals_never_let_two_nodes_lead_one_term(seed: int) -> None:
    """B leads term 2 with the votes of A, B and C, and D and E haven't heard of it. Whoever leaves meanwhile,
    nobody else leads term 2 (Raft §5.2; thesis §4.1: majorities must overlap)."""
    run = after(start(seed, nodes=5), 1 * SECOND)
    run.execute(commands.Partition((("A", "B", "C"), ("D", "E"))))
    run.execute(commands.Switchover("B"))
    second = run_to(run, LeaderStarted)
    assert (second.node, second.term) == ("B", 2)
    for node in "AC":
        try_to(run, commands.RemoveNode(node))
        after(run, 5 * SECOND)
    after(run, 30 * SECOND)
    led = [event.term for event in happened(run, LeaderStarted)]
    assert len(led) == len(set(led))


@pytest.mark.parametrize("replication", ["quorum", "sync"])
def test_a_deposed_leader_commits_nothing_when_others_leave(replication: str) -> None:
    """A and B have a write that the others never saw, and one of the others leads a later term. Whoever
    leaves there, A doesn't hear of it, and commits nothing with a majority of its own."""
    run = after(start(nodes=5, replication=replication, failover="manual"), 1 * SECOND)
    run.execute(commands.Partition((("A", "B", "1"), ("C", "D", "E"))))
    write(run, to="A")
    run.execute(commands.Promote("C"))
    after(run, 2 * SECOND)
    run.execute(commands.RemoveNode("B"))
    run_to(run, NodeRemoved, node="B")
    after(run, 30 * SECOND)
    assert (copy_of(run, "A").role.name, copy_of(run, "A").commit_index) == ("leader", 0)
    assert happened(run, WriteAcknowledged) == []


def test_a_promotion_waits_until_everybody_knows_enough_of_the_members() -> None:
    """A promotion can undo the committed entries that admitted D, E and F. Then B and C could elect a leader
    for the same term as the others."""
    run = start()
    run.execute(commands.Partition((("A",), ("B", "C"))))
    run.execute(commands.SetSetting("failover", "manual"))
    run.execute(commands.Heal("A", "B"))
    for node in "DEF":
        run.execute(commands.AddNode(node))
        run_to(run, NodeAdmitted, node=node)
    with pytest.raises(
        CommandRefused, match=r"C hasn't heard yet who joined or left: let it catch up first\."
    ):
        run.execute(commands.Promote("C"))
    run.execute(commands.Heal())
    after(run, 3 * SECOND)
    run.execute(commands.Promote("C"))
