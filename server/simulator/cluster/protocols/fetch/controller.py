"""The controller: it notices silent nodes, elects leaders and approves changes to the in-sync sets."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from server.simulator.cluster import commands
from server.simulator.cluster.actors import Actor
from server.simulator.cluster.commands import Command, CommandRefused
from server.simulator.cluster.events import AssignmentChanged, RegistrationChanged
from server.simulator.cluster.messages import NodeId, Signal, without
from server.simulator.cluster.protocols.fetch import elections
from server.simulator.cluster.protocols.fetch.messages import (
    CONTROLLER,
    AlterInSync,
    Assignment,
    Metadata,
    NodeHeartbeat,
    Registration,
    ShutdownRequest,
)
from server.simulator.cluster.settings import CLIENT_CHOOSES, SECOND
from server.simulator.cluster.shards.routing import ROUTING_SETTINGS

if TYPE_CHECKING:
    from server.simulator.cluster.simulation import Simulation, Timer

REVIEW_US = 300 * SECOND
"""How often it looks for preferred and unclean elections (`leader.imbalance.check.interval.seconds`,
`unclean.leader.election.interval.ms`)."""

_REASSIGNMENT = "Reassigning replicas isn't modelled here. Start a new run with another number of nodes."
_REFUSALS: dict[type[Command], str] = {
    commands.CompareAndSet: "This log has no compare-and-set: a client can only append to it.",
    commands.AddNode: _REASSIGNMENT,
    commands.AddShard: "Adding shards to a running cluster isn't modelled here. Start a new run with more.",
    commands.RemoveNode: _REASSIGNMENT,
    commands.Rejoin: "A node rejoins by itself as soon as it hears from the controller.",
    commands.Rewind: "A follower truncates its log by itself as soon as it fetches from the leader.",
}


class MetadataController(Actor):
    """The active controller of a KRaft quorum (`ReplicationControlManager`, `ClusterControlManager`)."""

    address = CONTROLLER

    def __init__(self, simulation: Simulation) -> None:
        super().__init__(simulation)
        self.assignments = [
            Assignment.first(each.first_order, simulation.settings.min_in_sync)
            for each in simulation.placements
        ]
        self.registrations = {
            name: Registration(name) for name, node in simulation.nodes.items() if node.replicas
        }
        self.version = 0
        """Grows with every decision, like the offset in the metadata log."""
        self._published_version = 0
        self._sessions: dict[NodeId, Timer] = {}
        """The timer that ends each unexpired session."""
        self._handled: dict[tuple[NodeId, int], int] = {}
        """The number of the last `AlterInSync`, by node and shard."""
        self._settings = simulation.settings

    def begin(self) -> None:
        """Open the run with every node registered and in sync."""
        for shard in range(len(self.assignments)):
            self._record(shard, "created")
        for node in self.registrations:
            self._renew_session(node)
        self.set_timer(REVIEW_US, self._review)

    # --- messages ---------------------------------------------------------------------------------

    def receive(self, source: NodeId, shard: int, message: Signal) -> None:
        """Handle a heartbeat, or a request to change an in-sync set."""
        if isinstance(message, NodeHeartbeat):
            self._on_heartbeat(source, shard, message)
        elif isinstance(message, AlterInSync):
            self._on_alter(source, shard, message)
        self._publish()

    def _on_heartbeat(self, node: NodeId, shard: int, message: NodeHeartbeat) -> None:
        known = self.registrations[node]
        if message.incarnation != known.incarnation:
            # A new process has to wait for the end of the old one's session (DUPLICATE_BROKER_REGISTRATION).
            if message.incarnation > known.incarnation and node not in self._sessions:
                self._register(node, message.incarnation, message.stopped_incarnation == known.incarnation)
            elif message.incarnation > known.incarnation and self._settings.quick_restart:
                self._continue_session(node, message.incarnation)
            return
        if isinstance(message, ShutdownRequest):
            if node in self._sessions:
                self._sessions[node].cancel()
                self._expire(node, "shutdown")
            if message.version < self.version == self._published_version:
                self.send(node, shard, self._metadata())
            return
        self._renew_session(node)
        if not known.is_active and message.version >= known.version:
            self._set_active(node, is_active=True)
            for each, assignment in enumerate(self.assignments):
                self._elect(each, assignment, "returned")
        elif message.version < self.version:
            self.send(node, shard, self._metadata())

    def _register(self, node: NodeId, incarnation: int, was_clean: bool) -> None:
        """Register a new process. After a crash, it may have lost entries, so it's no longer eligible."""
        self.version += 1
        self.registrations[node] = Registration(node, incarnation, self.version, is_active=False)
        for shard, assignment in enumerate(self.assignments):
            if node in assignment.eligible and not was_clean:
                self._elect(
                    shard, assignment._replace(eligible=without(assignment.eligible, node)), "crashed"
                )

    def _continue_session(self, node: NodeId, incarnation: int) -> None:
        """Let a follower's new process take the old one's place in the in-sync sets."""
        if all(each.leader != node for each in self.assignments):
            self.version += 1
            known = self.registrations[node]
            self.registrations[node] = known._replace(incarnation=incarnation, version=self.version)
            self._renew_session(node)

    def _on_alter(self, leader: NodeId, shard: int, message: AlterInSync) -> None:
        """Approve a change, unless it's out of date or its new member has been fenced since (KIP-841,
        KIP-903). A refusal is final: the leader stops waiting for that member."""
        assignment, joining = self.assignments[shard], message.joining
        handled = self._handled.get((leader, shard), 0)
        self._handled[leader, shard] = max(handled, message.number)
        is_current = message.number > handled and message.version == assignment.version
        if is_current and (joining is None or joining == self.registrations[joining.node]):
            after = elections.with_in_sync(assignment, message.in_sync, self._settings)
            self._change(shard, after, "lagging" if joining is None else "caught up")
        else:
            self.send(leader, shard, self._metadata(refused=message.number))

    # --- timers -----------------------------------------------------------------------------------

    def _renew_session(self, node: NodeId) -> None:
        if node in self._sessions:
            self._sessions[node].cancel()
        self._sessions[node] = self.set_timer(self._settings.session_timeout_us, partial(self._expire, node))

    def _expire(self, node: NodeId, reason: str = "silent") -> None:
        """Fence a silent or stopping node: take it out of the in-sync sets, and replace it as leader."""
        del self._sessions[node]
        if not self.registrations[node].is_active:
            return
        self._set_active(node, is_active=False)
        for shard, before in enumerate(self.assignments):
            if node in before.in_sync:
                after = elections.with_in_sync(before, without(before.in_sync, node), self._settings)
                self._elect(shard, after, reason)
        self._publish()

    def _review(self) -> None:
        self.set_timer(REVIEW_US, self._review)
        for shard, assignment in enumerate(self.assignments):
            self._elect(shard, assignment, "review")
            if self._settings.preferred_leader:
                self._prefer(shard, assignment.replicas)
        self._publish()

    def on_settings_changed(self) -> None:
        """Forget who is eligible if the minimum changes: the high watermark may move without them now."""
        self._settings = self.simulation.settings
        minimum = self._settings.min_in_sync
        for shard, assignment in enumerate(self.assignments):
            if assignment.minimum != minimum:
                self._elect(shard, assignment._replace(minimum=minimum, eligible=()), "minimum")
        self._publish()

    # --- commands ---------------------------------------------------------------------------------

    def check(self, command: Command) -> None:
        """Refuse what Kafka can't do, or does by itself."""
        if type(command) in _REFUSALS:
            raise CommandRefused(_REFUSALS[type(command)])
        changed = [command.setting] if isinstance(command, commands.SetSetting) else []
        if isinstance(command, commands.SetParameter):
            changed = [name for name, _ in command.changes]
        if "replication" in changed:
            raise CommandRefused(CLIENT_CHOOSES)
        if any(name in ROUTING_SETTINGS for name in changed):
            raise CommandRefused("Entries never move between shards here. Start a new run to change that.")

    def carry_out(self, command: Command) -> bool:
        """Hold the elections that an operator asks for (`kafka-leader-election.sh`)."""
        match command:
            case commands.Promote(node=node, shard=shard) | commands.MoveShard(node=node, shard=shard):
                self._appoint(command, node, shard)
            case commands.Switchover(node=node):
                self._appoint(command, node, 0)
            case commands.Rebalance():
                self.simulation.accept(command)
                for placement in self.simulation.placements:
                    self._prefer(placement.shard, placement.first_order)
            case _:
                return False
        self._publish()
        return True

    def _appoint(self, command: Command, selector: str, shard: int) -> None:
        """Put a replica first in the assignment, and elect it. Only a shard without a leader can have an
        unclean election."""
        node = self.simulation.executor.successor(selector, shard).machine.name
        before = self.assignments[shard]
        if not self.registrations[node].is_active:
            raise CommandRefused(f"The controller has fenced {node}. Wait until its heartbeats arrive again.")
        if node not in before.in_sync and before.leader is not None:
            raise CommandRefused(
                f"{node} isn't in sync. Wait until it has caught up, or until the controller has fenced "
                f"{before.leader}."
            )
        if node not in before.in_sync and not isinstance(command, commands.Promote):
            raise CommandRefused(
                f"{node} isn't in sync. To elect it anyway and risk losing data, promote it."
            )
        self.simulation.accept(command)
        reordered = before._replace(replicas=(node, *without(before.replicas, node)))
        self._change(shard, elections.with_leader(reordered, node), "operator")

    # --- decisions --------------------------------------------------------------------------------

    def _set_active(self, node: NodeId, is_active: bool) -> None:
        self.version += 1
        self.registrations[node] = self.registrations[node]._replace(is_active=is_active)
        self.simulation.cause = self.simulation.record(RegistrationChanged(node, is_active))

    def _elect(self, shard: int, assignment: Assignment, reason: str) -> None:
        active = [each.node for each in self.registrations.values() if each.is_active]
        leader = elections.choose_leader(assignment, active, self._settings.unclean_election)
        self._change(shard, elections.with_leader(assignment, leader), reason)

    def _prefer(self, shard: int, replicas: tuple[NodeId, ...]) -> None:
        """Put the replicas in this order, and elect the first one if it's in sync."""
        after = self.assignments[shard]._replace(replicas=replicas)
        if replicas[0] in after.in_sync and self.registrations[replicas[0]].is_active:
            after = elections.with_leader(after, replicas[0])
        self._change(shard, after, "preferred")

    def _change(self, shard: int, after: Assignment, reason: str) -> None:
        if after != self.assignments[shard]:
            self.version += 1
            self.assignments[shard] = after._replace(version=after.version + 1)
            self._record(shard, reason)

    def _record(self, shard: int, reason: str) -> None:
        now = self.assignments[shard]
        event = AssignmentChanged(
            shard, now.leader, now.term, now.replicas, now.in_sync, now.eligible, reason
        )
        self.simulation.record(event)

    def _metadata(self, refused: int = 0) -> Metadata:
        return Metadata(self.version, tuple(self.assignments), tuple(self.registrations.values()), refused)

    def _publish(self) -> None:
        """Tell every node what's new. A node that misses it gets it after its next heartbeat."""
        if self._published_version < self.version:
            self._published_version = self.version
            for node in self.registrations:
                self.send(node, min(self.simulation.nodes[node].replicas), self._metadata())
