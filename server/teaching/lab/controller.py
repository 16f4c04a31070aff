"""The lab's controller: it notices a silent leader, hands out epochs, and lets the learner's code choose."""

from __future__ import annotations

from functools import partial
from typing import Any, NamedTuple

from server.simulator.cluster import Simulation, commands
from server.simulator.cluster.actors import Actor
from server.simulator.cluster.commands import Command, CommandRefused
from server.simulator.cluster.messages import NodeId, Signal
from server.teaching.lab import limits
from server.teaching.lab.describing import shown
from server.teaching.lab.harness import HandlerCall, MessageFault, harness_of
from server.teaching.lab.messages import CONTROLLER, Appointment, LabRemark, NodeReport, ReportRequest
from server.teaching.lab.replica import LabReplica
from server.teaching.lab.values import RuleBroken

_ALLOWED = (
    commands.Write, commands.Read, commands.CancelOperation, commands.Kill, commands.Restart, commands.Wipe,
    commands.Pause, commands.Resume, commands.Cut, commands.Partition, commands.Heal, commands.SetLatency,
    commands.SetLoss, commands.DropNext, commands.DropMessage, commands.DelayMessage,
    commands.DuplicateMessage, commands.DeliverMessage, commands.StartLoad, commands.StopLoad,
)  # fmt: skip


class LeaderChoice(NamedTuple):
    """One result of `choose`."""

    leader: NodeId
    epoch: int
    reports: dict[NodeId, Any]
    call: HandlerCall


class LabController(Actor):
    """It sees for itself whether the leader is running and in reach, so there are no heartbeats to draw."""

    address = CONTROLLER

    def __init__(self, simulation: Simulation) -> None:
        super().__init__(simulation)
        self.harness = harness_of(simulation)
        self.leader, self.epoch = "A", 1
        self.choices: list[LeaderChoice] = []
        self._heard_us = 0
        self._reports: dict[NodeId, Any] | None = None
        """The reports so far, while it looks for a leader."""

    def replica(self, name: NodeId) -> LabReplica:
        """Return a node's replica."""
        replica = self.simulation.nodes[name].replicas[0]
        assert isinstance(replica, LabReplica)
        return replica

    @property
    def has_leader(self) -> bool:
        """True if the node that it appointed last is running and in reach, and still has its crown."""
        replica = self.replica(self.leader)
        is_crowned = replica.role.name == "leader" and replica.led_term == self.epoch
        return (
            is_crowned
            and replica.is_running
            and not self.simulation.network.link(self.leader, CONTROLLER).is_cut
        )

    def begin(self) -> None:
        """Start watching the leader."""
        self.set_timer(limits.TICK_US, self._watch)

    def _watch(self) -> None:
        simulation = self.simulation
        self.set_timer(limits.TICK_US, self._watch)
        if self.has_leader:
            self._heard_us = simulation.now_us
        elif simulation.now_us - self._heard_us > limits.SILENCE_US:
            why = (
                f"hears nothing from its leader, {self.leader}"
                if self._reports is None
                else "has no majority"
            )
            self.epoch, self._reports, self._heard_us = (
                simulation.placements[0].issue_term(),
                {},
                simulation.now_us,
            )
            says = f"The controller {why}. It begins epoch {self.epoch} and asks for reports."
            simulation.cause = simulation.record(LabRemark(says, "vote", (CONTROLLER,)))
            for name in simulation.nodes:
                self.harness.send(simulation, CONTROLLER, name, ReportRequest(self.epoch))

    def receive(self, source: NodeId, shard: int, message: Signal) -> None:
        """Collect reports. With a majority, the code of a node that has reported chooses the leader."""
        assert isinstance(message, NodeReport)
        if (reports := self._reports) is None or message.epoch != self.epoch:
            return
        reports[source] = message.value
        judge = next((each for each in map(self.replica, reversed(reports)) if each.is_running), None)
        if len(reports) < 2 or judge is None:
            return
        if (leader := judge.call("choose", reports, check=partial(_checked_choice, list(reports)))) is None:
            return
        self.choices.append(LeaderChoice(leader, self.epoch, reports, self.harness.calls[-1]))
        self.leader, self._reports, self._heard_us = leader, None, self.simulation.now_us
        says = f"The reports are {shown(reports)}, and your code chooses {leader}."
        self.simulation.record(LabRemark(says, "vote", (CONTROLLER, leader)))
        self.harness.send(self.simulation, CONTROLLER, leader, Appointment(self.epoch))

    def check(self, command: Command) -> None:
        """Refuse the commands that need a protocol of ours."""
        if not isinstance(command, _ALLOWED):
            raise CommandRefused(
                "That doesn't work in the lab. You can write and read, stop and start nodes, and disturb the "
                "network."
            )

    def carry_out(self, command: Command) -> bool:
        """Let a fault wait for its messages."""
        if isinstance(command, MessageFault):
            self.harness.faults.append((command, self.simulation.now_us + command.span_us))
        return isinstance(command, MessageFault)


def _checked_choice(names: list[NodeId], result: object) -> NodeId:
    if type(result) is not str or result not in names:
        raise RuleBroken(
            f"Nobody takes over: choose(self, reports) must return {names[0]!r} or {names[1]!r}, but the "
            f"controller got {shown(result)}."
        )
    return result
