"""The commands: what each one does, and the message it's refused with."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial

import pytest

from server.observers.language import parse
from server.observers.language.grammar import ROWS
from server.simulator.cluster import LIMITS, CommandRefused, Settings, commands, handlers
from server.simulator.cluster.commands import Command
from server.simulator.cluster.events import (
    CommandAccepted,
    ElectionTimerSet,
    LeaderStarted,
    NodeRestarted,
    NodeResumed,
    OperationEnded,
    RequestRefused,
    SettingChanged,
)
from server.simulator.cluster.handlers.targets import find_nodes
from server.simulator.cluster.protocols import leader
from server.simulator.cluster.settings import SETTINGS
from tests.support.driving import MS, SECOND, after, copy_of, happened, run_to, start, write

# --- every command -------------------------------------------------------------------------------

EXAMPLES: dict[type[Command], tuple[Sequence[Command], Command, str]] = {
    commands.Write: ((), commands.Write("x", "1"), "operation.started"),
    commands.Compute: ((), commands.Compute("x", "uuid()"), "operation.started"),
    commands.Read: ((), commands.Read("x", source="any"), "operation.started"),
    commands.CompareAndSet: ((), commands.CompareAndSet("x", None, "1"), "operation.started"),
    commands.Delete: ((), commands.Delete("x", "2", "B"), "operation.started"),
    commands.CancelOperation: ((commands.Write("x", "1"),), commands.CancelOperation(1), "operation.ended"),
    commands.Fence: ((), commands.Fence("A"), "node.fenced"),
    commands.Kill: ((), commands.Kill("leader"), "node.killed"),
    commands.Restart: ((commands.Kill("B"),), commands.Restart("B"), "node.restarted"),
    commands.Pause: ((), commands.Pause("followers"), "node.paused"),
    commands.Resume: ((commands.Pause("B"),), commands.Resume("B"), "node.resumed"),
    commands.AddNode: ((), commands.AddNode("D"), "node.added"),
    commands.PlaceInRegion: ((), commands.PlaceInRegion(("A", "1"), "West"), "region.entered"),
    commands.AddRegion: ((), commands.AddRegion("West"), "region.added"),
    commands.RemoveRegion: ((commands.AddRegion("West"),), commands.RemoveRegion("west"), "region.removed"),
    commands.RemoveNode: ((), commands.RemoveNode("C"), "node.dismissed"),
    commands.Cut: ((), commands.Cut("A", "1", True), "link.cut"),
    commands.Partition: ((), commands.Partition((("A",),)), "network.partitioned"),
    commands.Heal: ((commands.Cut("A", "B", False),), commands.Heal(), "link.healed"),
    commands.SetLatency: ((), commands.SetLatency("A", "B", True, 5 * MS), "link.changed"),
    commands.SetLoss: ((), commands.SetLoss("clients", None, False, 5), "link.changed"),
    commands.DropNext: ((), commands.DropNext("append", "A", "B"), "command.accepted"),
    commands.DropMessage: ((), commands.DropMessage(1), "message.dropped"),
    commands.DelayMessage: ((), commands.DelayMessage(1, 5 * SECOND), "message.delayed"),
    commands.DuplicateMessage: ((), commands.DuplicateMessage(1), "message.sent"),
    commands.DeliverMessage: ((), commands.DeliverMessage(1), "message.delayed"),
    commands.Promote: ((), commands.Promote("freshest"), "leader.started"),
    commands.TimeOut: ((), commands.TimeOut("B"), "election.started"),
    commands.Switchover: ((), commands.Switchover("B"), "handover.started"),
    commands.MoveShard: ((), commands.MoveShard(0, "B"), "handover.started"),
    commands.AddShard: ((), commands.AddShard(), "replica.added"),
    commands.Rebalance: (
        (commands.SetSetting("shards", 2), commands.Promote("B")), commands.Rebalance(), "handover.started",
    ),
    commands.Rejoin: ((commands.Promote("B"),), commands.Rejoin("A"), "leader.stepped_down"),
    commands.Rewind: ((), commands.Rewind("B"), "command.accepted"),
    commands.Rebuild: ((), commands.Rebuild("B"), "disk.erased"),
    commands.ResetReplica: ((), commands.ResetReplica("B"), "leader.recognised"),
    commands.ForceFailover: ((), commands.ForceFailover("S2"), "sentinel.changed"),
    commands.Wipe: ((), commands.Wipe("B"), "disk.erased"),
    commands.ShutDown: ((), commands.ShutDown("B"), "node.killed"),
    commands.RestartAll: ((), commands.RestartAll(), "shutdown.started"),
    commands.SetUpstream: ((), commands.SetUpstream("B", "C"), "message.sent"),
    commands.CreateSlot: ((), commands.CreateSlot("B"), "message.sent"),
    commands.DropSlot: ((commands.CreateSlot("B"),), commands.DropSlot("B"), "message.sent"),
    commands.SetSetting: ((), commands.SetSetting("flush", 5 * MS, "B"), "setting.changed"),
    commands.SetParameter: ((), commands.SetParameter("sync", "0", "B", (("flush", 0),)), "setting.changed"),
    commands.StartLoad: ((), commands.StartLoad("read", 50 * MS), "load.changed"),
    commands.StopLoad: (
        (commands.StartLoad("write", 50 * MS),), commands.StopLoad(), "load.changed",
    ),
}  # fmt: skip
for row in ROWS:  # A command that needs no preparation can do with the example in its row.
    if issubclass(row.make, Command):
        EXAMPLES.setdefault(row.make, ((), parse(row.examples[0]), "command.accepted"))
FAMILY_OF = {
    **{kind: {"streaming": True} for kind in (commands.SetUpstream, commands.CreateSlot, commands.DropSlot)},
    commands.ResetReplica: {"transaction_ids": "sets"},
    commands.ForceFailover: {"protocol": "backlog", "watchers": True},
}


def test_every_command_has_an_action_and_an_example_here() -> None:
    """Every command has an implementation and an example in this file."""
    kinds = {
        kind
        for kind in vars(commands).values()
        if isinstance(kind, type) and issubclass(kind, Command) and kind is not Command
    }
    assert set(handlers.HANDLERS) == kinds
    assert set(EXAMPLES) == kinds


@pytest.mark.parametrize("kind", EXAMPLES, ids=lambda kind: kind.__name__)
def test_command_is_recorded_first_and_causes_what_follows(kind: type[Command]) -> None:
    """A command is recorded first, as the cause of the events it triggers directly."""
    before, command, name = EXAMPLES[kind]
    protocol = "primary" if kind in (commands.Rewind, *FAMILY_OF) else "votes"
    run = start(failover="manual", **{"protocol": protocol, **FAMILY_OF.get(kind, {})})
    for each in before:
        run.execute(each)
    since = len(run.trace)
    run.execute(command)
    accepted, *others = run.trace[since:]
    assert isinstance(accepted, CommandAccepted)
    assert (accepted.command, accepted.cause) == (command, None)
    assert name in [event.name for event in run.trace[since:]]
    direct = [event for event in others if event.name == name != accepted.name]
    assert all(event.cause == accepted.sequence for event in direct)


# --- refusals ------------------------------------------------------------------------------------

DEAD = (commands.Kill("A"), commands.Kill("B"), commands.Kill("C"))
NO_LEADER = (commands.Kill("A"),)

REFUSALS: list[tuple[Sequence[Command], Command, str]] = [
    ((), commands.Write("x", "1", "7"), "There is no client 7 here. Clients: 1, 2."),
    ((), commands.Write("x", "1", to="D"), "There is no node D here. Nodes: A, B, C; or leader, "),
    ((), commands.Write("x", "1", to="followers"), "followers means several nodes (B and C): name one."),
    (NO_LEADER, commands.Write("x", "1", to="leader"), "There's no leader right now."),
    ((), commands.Write("k" * 17, "1"), "A key must have 1 to 16"),
    ((), commands.Write("", "1"), "A key must have 1 to 16 characters; this one has 0."),
    ((), commands.Write("x", "v" * 33), "A value must have 1 to 32 characters"),
    ((), commands.CompareAndSet("x", "v" * 33, "1"), "A value must have 1 to 32 characters"),
    ((), commands.Read("k" * 17), "A key must have 1 to 16"),
    ((), commands.Read("x", source="Z"), "There is no node Z here."),
    ((), commands.Delete("x", "9"), "There is no client 9 here."),
    ((), commands.CancelOperation(3), "There is no operation 3 yet."),
    ((commands.Read("x"), commands.CancelOperation(1)), commands.CancelOperation(1), "Operation 1 has"),
    ((commands.Fence("B"),), commands.Fence("B"), "B is already fenced."),
    ((commands.Fence("B"),), commands.Promote("B"), "B is fenced, so nobody would follow it"),
    (NO_LEADER, commands.Kill("A"), "A is already dead."),
    (DEAD, commands.Kill("followers"), "A, B and C are already dead."),
    ((), commands.Restart("B"), "B is not dead: only a dead node can be restarted."),
    ((commands.Pause("B"),), commands.Restart("B"), "B is not dead"),
    ((), commands.Restart("followers"), "B and C are not dead: only a dead node can be restarted."),
    ((), commands.Resume("followers"), "B and C are not paused"),
    (NO_LEADER, commands.Pause("A"), "A is dead: only a running node can be paused."),
    ((commands.Pause("B"),), commands.Pause("B"), "B is paused: only a running node can be paused."),
    ((), commands.Resume("B"), "B is not paused: only a paused node can be resumed."),
    ((), commands.AddNode("B"), "B is already in the cluster."),
    ((), commands.AddNode("Z"), "A node's name is a letter from A to I."),
    ((), commands.AddNode("leader"), "A node's name is a letter from A to I."),
    ((commands.AddNode("D"),), commands.AddNode("E"), "D is still catching up: add and remove nodes one"),
    ((), commands.RemoveNode("A"), "A is the leader, and nobody would replace it: switch over first."),
    ((commands.RemoveNode("C"),), commands.RemoveNode("B"), "A cluster has at least 2 nodes."),
    ((), commands.Cut("A", "A", False), "There is no link from A to itself"),
    ((), commands.Cut("1", "2", False), "Clients don't talk to each other"),
    ((), commands.Cut("A", "3", False), "There is no client 3 here."),
    ((), commands.Heal("A", "Q"), "There is no node Q here."),
    ((), commands.Partition((("A", "B", "C"),)), "A partition needs nodes on both sides"),
    ((), commands.Partition((("A",), ("A", "B"))), "A is named twice: put it in one group."),
    ((), commands.Partition((("A", "1"), ("B", "1"))), "Client 1 is named twice"),
    ((), commands.SetLatency("A", "B", False, 61 * SECOND), "latency must be from 0 µs to 60,000,000 µs"),
    ((), commands.SetLatency("clients", None, False, -1), "client-latency must be from 0 µs"),
    ((), commands.SetLoss("A", "B", False, 101), "Loss must be from 0% to 100%, not 101%."),
    ((), commands.SetLoss("A", "B", False, -1), "Loss must be from 0% to 100%, not -1%."),
    ((), commands.DropNext("gossip", "A", "B"), "There is no kind of message called gossip."),
    ([commands.DropNext("vote", "A", "B")] * 100, commands.DropNext("vote", "A", "B"), "100 `drop"),
    ((), commands.DropMessage(99), "Message 99 is not in flight."),
    ((), commands.DelayMessage(99, 1), "Message 99 is not in flight."),
    ((), commands.DelayMessage(1, 0), "A delay must be longer than 0 s and at most a day."),
    ((), commands.DelayMessage(1, 25 * 3600 * SECOND), "at most a day."),
    ((), commands.DuplicateMessage(99), "Message 99 is not in flight."),
    ((), commands.DeliverMessage(99), "Message 99 is not in flight."),
    ((commands.Pause("B"),), commands.DeliverMessage(1), "B is paused: resume it"),
    ((), commands.Promote("A"), "A is already the leader."),
    ((commands.Kill("B"),), commands.Promote("B"), "B is dead: a leader must be running."),
    ((commands.Pause("B"),), commands.Promote("B"), "B is paused: a leader must be running."),
    ((commands.AddNode("D"),), commands.Promote("D"), "D hasn't caught up yet"),
    (DEAD, commands.Promote("freshest"), "No follower is running, so none is the freshest."),
    (NO_LEADER, commands.Switchover("B"), "There's no leader to hand over from. Promote a node"),
    ((), commands.Switchover("A"), "A is already the leader."),
    ((commands.Kill("B"),), commands.Switchover("B"), "B is dead: a leader must be running."),
    ((commands.AddNode("D"),), commands.Switchover("D"), "D hasn't caught up yet"),
    (NO_LEADER, commands.Rejoin("B"), "There's no leader to follow."),
    ((), commands.Rejoin("A"), "A is the leader: it has nobody to follow."),
    ((), commands.Rejoin("B"), "B already follows A."),
    ((commands.Kill("B"),), commands.Rejoin("B"), "B is dead: restart or resume it first."),
    ((), commands.SetSetting("flsh", 1), "There is no setting called flsh. Settings: nodes, "),
    ((), commands.SetSetting("nodes", 5), "nodes can't change during a run"),
    ((), commands.SetSetting("replication", "maybe"), "replication must be one of async, semi-sync, quorum,"),
    ((), commands.SetSetting("idempotent-retries", 1), "idempotent-retries must be on or off."),
    ((), commands.SetSetting("batch", "many"), "batch must be a number."),
    ((), commands.SetSetting("batch", True), "batch must be a number."),
    ((), commands.SetSetting("batch", 0), "batch must be from 1 to 256, not 0."),
    ((), commands.SetSetting("heartbeat", 0), "heartbeat must be from 1,000 µs to 60,000,000 µs, not 0 µs"),
    ((), commands.SetSetting("heartbeat", SECOND, "B"), "heartbeat applies to the whole cluster"),
    ((), commands.SetSetting("flush", SECOND, "Z"), "There is no node Z here."),
    ((), commands.SetSetting("reads", "D"), "There is no node D here."),
    ((), commands.SetSetting("election-timeout-min", 9 * SECOND), "The shortest election timeout can't"),
    ((), commands.StartLoad("cas", 1000), "Background traffic must be writes or reads."),
    ((), commands.StartLoad("write", 199), "All clients together can start at most 5,000 operations"),
    ((), commands.StartLoad("write", 25 * 3600 * SECOND), "Background traffic needs at least one"),
    ((), commands.StartLoad("write", 1000, "3"), "There is no client 3 here."),
    ((), commands.StopLoad("3"), "There is no client 3 here."),
]  # fmt: skip


@pytest.mark.parametrize(("before", "command", "says"), REFUSALS, ids=lambda part: str(part)[:60])
def test_refusal_is_a_sentence_and_changes_nothing(
    before: Sequence[Command], command: Command, says: str
) -> None:
    """A refused command explains the problem in a sentence and leaves the run unchanged."""
    run, untouched = start(failover="manual"), start(failover="manual")
    for each in before:
        run.execute(each)
        untouched.execute(each)
    with pytest.raises(CommandRefused) as refused:
        run.execute(command)
    assert says in str(refused.value)
    first = str(refused.value).split()[0]
    assert not first[0].islower() or first in (*SETTINGS, "followers")  # These are quoted as they're typed.
    assert str(refused.value).endswith(".")
    for each in (run, untouched):
        each.execute(commands.Write("y", "1"))
        after(each, 5 * SECOND)
    assert run.trace_sha256() == untouched.trace_sha256()


def test_cluster_has_at_most_nine_nodes() -> None:
    """A cluster has at most nine nodes."""
    run = start(nodes=9)
    with pytest.raises(CommandRefused, match=r"is already in the cluster|at most 9"):
        run.execute(commands.AddNode("I"))
    assert LIMITS.nodes_max == 9


def test_full_log_refuses_writes_and_goes_on_serving(monkeypatch: pytest.MonkeyPatch) -> None:
    """A leader with a full log refuses writes but still answers reads."""
    monkeypatch.setattr(leader, "LIMITS", replace(LIMITS, log_entries_max=2))
    run = start(operation_timeout=1 * SECOND)
    for value in "123":
        write(run, value)
    assert run_to(run, RequestRefused).reason == "log full"
    after(run, 10 * SECOND)
    assert copy_of(run, "A").log.last_index == 2
    run.execute(commands.Read("x"))
    assert run_to(run, OperationEnded).value == "2"


# --- selectors -----------------------------------------------------------------------------------


def test_role_words_name_nodes_by_what_they_are_now() -> None:
    """`freshest` and `stalest` compare the running followers' logs, newest term first (Raft §5.4.1)."""
    run = start(nodes=4)
    for cut_off, value in (("D", "1"), ("C", "2")):
        run.execute(commands.Cut("A", cut_off, False))
        write(run, value)
        after(run, 2 * SECOND)
    select = partial(find_nodes, run)
    assert [node.name for node in select("leader")] == ["A"]
    assert [node.name for node in select("followers")] == ["B", "C", "D"]
    assert [node.name for node in select("freshest")] == ["B"]
    assert [node.name for node in select("stalest")] == ["D"]
    run.execute(commands.Kill("D"))
    assert [node.name for node in select("stalest")] == ["C"], "a dead node cannot be chosen"


def test_a_paused_leader_still_leads() -> None:
    """A paused leader is still the leader, but it can't hand over."""
    run = start(failover="manual")
    run.execute(commands.Pause("leader"))
    assert run.leader() is run.nodes["A"]
    with pytest.raises(CommandRefused, match="A is paused and can't hand over: resume it, or promote a node"):
        run.execute(commands.Switchover("B"))
    run.execute(commands.Kill("leader"))
    assert run.nodes["A"].state == "dead"


def test_an_old_leader_does_not_lead_again_when_the_new_one_dies() -> None:
    """A replaced leader doesn't count as the leader again when its successor dies."""
    run = start(failover="manual")
    run.execute(commands.Partition((("A",),)))
    run.execute(commands.Promote("B"))
    assert run.leader() is run.nodes["B"]
    run.execute(commands.Kill("leader"))
    assert run.nodes["A"].replicas[0].role.name == "leader"
    assert run.leader() is None
    with pytest.raises(CommandRefused, match="There's no leader right now"):
        run.execute(commands.Kill("leader"))
    assert run.nodes["A"].state == "up"
    run.execute(commands.Promote("A"))
    assert run.leader() is run.nodes["A"]


# --- settings ------------------------------------------------------------------------------------


def test_setting_of_one_node_is_its_own_until_the_cluster_gets_a_new_one() -> None:
    """A node keeps its own value for a setting until that setting is changed for the whole cluster."""
    run = start()
    run.execute(commands.SetSetting("flush", 200 * MS, "B"))
    flushes = [run.nodes[node].settings.flush_us for node in "ABC"]
    assert flushes == [50 * MS, 200 * MS, 50 * MS]
    run.execute(commands.SetSetting("apply", 0))
    assert run.nodes["B"].settings.flush_us == 200 * MS, "another setting leaves it alone"
    run.execute(commands.SetSetting("flush", 10 * MS))
    assert [run.nodes[node].settings.flush_us for node in "ABC"] == [10 * MS] * 3
    changed = [(e.setting, e.value, e.node) for e in happened(run, SettingChanged) if e.cause]
    assert changed == [("flush", 200 * MS, "B"), ("apply", 0, None), ("flush", 10 * MS, None)]


def test_setting_of_one_node_is_checked_against_what_that_node_has() -> None:
    """A node's election timeout is validated against that node's own settings."""
    run = start()
    run.execute(commands.SetSetting("election-timeout-max", 20 * SECOND, "B"))
    run.execute(commands.SetSetting("election-timeout-min", 15 * SECOND, "B"))
    assert run.nodes["B"].settings.election_timeout_min_us == 15 * SECOND
    with pytest.raises(CommandRefused, match="shortest election timeout"):
        run.execute(commands.SetSetting("election-timeout-max", 14 * SECOND, "B"))


def test_only_settings_marked_so_can_differ_between_nodes() -> None:
    """Only settings marked `per_node` can be changed on a single node."""
    for name, row in SETTINGS.items():
        if row.is_fixed or not row.applies_to("votes"):
            continue
        run, value = start(), Settings().value(name)
        command = commands.SetSetting(name, value, "B")
        if row.per_node and not row.per_node_in:
            run.execute(command)
        else:
            with pytest.raises(CommandRefused, match="whole cluster"):
                run.execute(command)


def test_failover_can_be_switched_both_ways_while_running() -> None:
    """Switching failover to automatic during a run starts elections, and manual stops them again."""
    run = start(failover="manual")
    run.execute(commands.Kill("A"))
    after(run, 30 * SECOND)
    assert len(happened(run, LeaderStarted)) == 1
    run.execute(commands.SetSetting("failover", "automatic"))
    run_to(run, LeaderStarted)
    run.execute(commands.SetSetting("failover", "manual"))
    run.execute(commands.Kill("leader"))
    after(run, 60 * SECOND)
    assert run.leader() is None
    assert happened(run, ElectionTimerSet)[-1].fires_at_us is None


def test_a_role_word_that_names_several_brings_all_of_them_back() -> None:
    """`restart followers` and `resume followers` skip followers that are already running."""
    run = start()
    for command in (
        commands.Kill("followers"),
        commands.Restart("B"),
        commands.Restart("followers"),
        commands.Pause("followers"),
        commands.Resume("C"),
        commands.Resume("followers"),
    ):
        run.execute(command)
    assert [node.state for node in run.nodes.values()] == ["up", "up", "up"]
    assert [event.node for event in happened(run, NodeRestarted)] == ["B", "C"]
    assert [event.node for event in happened(run, NodeResumed)] == ["C", "B"]
