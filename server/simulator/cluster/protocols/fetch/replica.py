"""A replica that leads or follows as the controller says."""

from __future__ import annotations

from bisect import bisect_right
from typing import TYPE_CHECKING

from server.simulator.cluster.actors import Actor
from server.simulator.cluster.messages import Address, NodeId, Signal
from server.simulator.cluster.protocols.fetch.controller import MetadataController
from server.simulator.cluster.protocols.fetch.follower import Fetcher
from server.simulator.cluster.protocols.fetch.leader import FetchLeader
from server.simulator.cluster.protocols.fetch.messages import (
    CONTROLLER,
    Assignment,
    Fetch,
    Metadata,
    NodeHeartbeat,
    Records,
    Registration,
    ShutdownRequest,
)
from server.simulator.cluster.replica import Replica
from server.simulator.cluster.settings import SECOND, Settings

if TYPE_CHECKING:
    from server.simulator.cluster.machine import Node

SHUTDOWN_TIMEOUT_US = 300 * SECOND
"""How long a controlled shutdown waits for the controller (`BrokerServer.shutdown`)."""


class FetchReplica(Replica):
    """One replica of a partition. The first replica on each machine also sends the machine's heartbeats."""

    needs_majority = False
    has_connections = True
    applies_unflushed = True
    empty_start_refusal = ""

    def __init__(self, machine: Node, shard: int) -> None:
        super().__init__(machine, shard)
        self.assignment = Assignment.first(self.placement.first_order, machine.settings.min_in_sync)
        """The controller's record of this shard, as this node last heard it."""
        self.registrations = {node: Registration(node) for node in self.assignment.replicas}
        self._version = 0
        self._request_count = 0
        self._stopped_incarnation: int | None = None

    @staticmethod
    def actors(settings: Settings) -> tuple[type[Actor], ...]:
        """Return the controller."""
        return (MetadataController,)

    @property
    def is_registered(self) -> bool:
        """False from a restart until this node hears that the controller has accepted it."""
        return self.registrations[self.machine.name].incarnation == self.machine.incarnation

    # --- messages ---------------------------------------------------------------------------------

    def on_signal(self, source: Address, message: Signal) -> None:
        """Pass a message to the role that expects it."""
        role = self.role
        if isinstance(message, Metadata):
            for replica in self.machine.replicas.values():
                assert isinstance(replica, FetchReplica)
                replica.learn(message)
            if message.refused and isinstance(self.role, FetchLeader):
                self.role.on_proposal_refused(message.refused)
        elif isinstance(message, Fetch):
            if isinstance(role, FetchLeader) and message.term == self.term:
                role.on_fetch(source, message)
            else:
                self.send(source, Records(message.number, self.term, is_refused=True))
        elif isinstance(message, Records) and isinstance(role, Fetcher):
            role.on_records(source, message)

    def learn(self, message: Metadata) -> None:
        """Take the role that newer metadata gives this replica."""
        if message.version <= self._version:
            return
        was_registered = self.is_registered
        self._version, self.assignment = message.version, message.assignments[self.shard]
        self.registrations = {each.node: each for each in message.registrations}
        if not self.is_registered:
            return  # It's about the process before the crash.
        if not was_registered and self._sends_heartbeats:
            self._send_heartbeat()
        leader, term = self.assignment.leader, self.assignment.term
        if term == self.term and was_registered:
            if isinstance(self.role, FetchLeader):
                self.role.on_metadata()
        elif leader == self.machine.name:
            self.lead(term, "appointed", ())
        else:
            if term > self.term:
                self.advance_term(term)
            self.follow(leader, "higher term")

    def next_request_number(self) -> int:
        """Return a number that orders this replica's requests, as a TCP connection would."""
        self._request_count += 1
        return self._request_count

    # --- heartbeats -------------------------------------------------------------------------------

    @property
    def _sends_heartbeats(self) -> bool:
        return self.shard == min(self.machine.replicas)

    def _keep_beating(self) -> None:
        if self._sends_heartbeats:
            self._send_heartbeat()
            self.machine.set_timer(self.machine.settings.heartbeat_us, self._keep_beating)

    def _send_heartbeat(self) -> None:
        kind = NodeHeartbeat if self.machine.shutdown is None else ShutdownRequest
        self.send(CONTROLLER, kind(self.machine.incarnation, self._version, self._stopped_incarnation))

    # --- the machine's life -----------------------------------------------------------------------

    def begin_stop(self) -> None:
        """Ask the controller to move this node's leaderships, and go on working meanwhile."""
        if self._sends_heartbeats:
            self._send_heartbeat()

    def may_stop(self, waited_us: int) -> bool:
        """Wait until the controller has fenced this node."""
        is_active = self.is_registered and self.registrations[self.machine.name].is_active
        return not is_active or waited_us >= SHUTDOWN_TIMEOUT_US

    def finish_stop(self) -> None:
        """Leave a note on disk that nothing was lost (`.kafka_cleanshutdown`)."""
        super().finish_stop()
        self._stopped_incarnation = self.machine.incarnation

    def has_rejoined(self, leader: Replica, index: int) -> bool:
        """Return whether it's back in the in-sync set."""
        return self.is_registered and self.machine.name in self.assignment.in_sync

    def erase(self, reason: str) -> None:
        """Lose the data. It then starts like any node: only the in-sync set keeps it from leading."""
        super().erase(reason)
        self.is_rebuilding, self._stopped_incarnation = False, None

    # --- roles ------------------------------------------------------------------------------------

    def make_leader(self) -> FetchLeader:
        """Return a leader that waits for fetches."""
        return FetchLeader(self)

    def make_follower(self) -> Fetcher:
        """Return a follower that fetches."""
        return Fetcher(self)

    def begin(self, leader: NodeId) -> None:
        """Open a run in which the controller already knows this node."""
        super().begin(leader)
        self._keep_beating()

    def follow(self, leader: NodeId | None, reason: str) -> None:
        """Fetch from this leader from now on, or wait for one."""
        if isinstance(self.role, FetchLeader):
            self.role.dismiss_clients()
        super().follow(leader, reason)
        has_no_epochs = leader is not None and not self.machine.settings.leader_epochs
        if has_no_epochs and self.commit_index < self.log.last_index:
            # Before KIP-101, nothing told a follower which of these entries its leader has.
            self.truncate_from(self.commit_index + 1, "watermark")
        assert isinstance(self.role, Fetcher)
        self.role.fetch()

    def resume(self) -> None:
        """Wait for the controller after a crash: even an old leader doesn't lead by itself."""
        self.follow(None, "")
        self._keep_beating()

    def end_of_term(self, term: int) -> int:
        """Return the last index of this term or an earlier one (`LeaderEpochFileCache.endOffsetFor`)."""
        if term >= self.log.last_term:
            return self.log.last_index
        return bisect_right(range(1, self.log.last_index + 1), term, key=self.log.term_at)
