"""The base of all roles: the requests and notifications that a replica passes to its current role."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster.messages import (
    Address,
    AppendEntries,
    AppendEntriesReply,
    ClientRequest,
    InstallSnapshot,
    LogEntry,
    NodeId,
    RequestVoteReply,
)
from server.simulator.cluster.send_queue import SendQueue

if TYPE_CHECKING:
    from server.simulator.cluster.clock import SpeedChange
    from server.simulator.cluster.replica import Replica

ReadSources = tuple[NodeId, ...] | None
"""The nodes whose stores decide what a read finds. It's empty if the read can't count on an answer, and None
if that's only so until the replica has caught up."""


class Role:
    """A replica's behaviour in one role. Order in every subclass: state, messages, timers, helpers.

    The base class is the role of a machine without power: it reacts to nothing."""

    __slots__ = ("machine", "replica")

    name = ""

    def __init__(self, replica: Replica) -> None:
        self.replica = replica
        self.machine = replica.machine

    def on_append_entries(self, source: NodeId, message: AppendEntries) -> None:
        """Handle a message from this term's leader. A leader never gets one: a term has only one leader."""

    def on_install_snapshot(self, source: NodeId, message: InstallSnapshot) -> None:
        """Handle a snapshot from this term's leader."""

    def on_append_entries_reply(self, source: NodeId, message: AppendEntriesReply) -> None:
        """Handle a follower's reply. Only leaders expect these."""

    def on_vote(self, source: NodeId, message: RequestVoteReply) -> None:
        """Handle a vote. Only candidates expect these."""

    def on_trial_vote(self, source: NodeId, message: RequestVoteReply) -> None:
        """Handle an answer to a pre-vote. Only a follower that's about to start an election expects these."""

    def trusts_leader(self) -> bool:
        """Return whether this replica has heard from a leader too recently to elect another."""
        return False

    def has_lease(self) -> bool:
        """Return whether this replica leads and nobody else can be elected for now."""
        return False

    def on_recovered(self) -> None:
        """React to power returning after a crash."""

    def on_term_advanced(self) -> None:
        """Forget what was known about the last term's leader: a new term began, but this role continues."""

    def on_vote_granted(self) -> None:
        """React to this replica having granted its vote."""

    def serves(self, request: ClientRequest) -> bool:
        """Return whether this replica handles a request itself instead of naming the leader."""
        return request.operation_kind == "read" and not request.leader_only

    def on_client_request(self, source: Address, request: ClientRequest) -> None:
        """Answer a read from the store unless only the leader may; send writes to the leader."""
        if self.serves(request):
            self.replica.answer_read(source, request)
        else:
            self.replica.refuse(source, request, "not leader", self.replica.leader)

    def read_sources(self) -> ReadSources:
        """Return where a read without a session would get its answer, and change nothing."""
        return (self.machine.name,)

    def on_cancel(self, operation: int) -> None:
        """Handle a client's request to stop waiting. Only a primary can do that."""

    def on_members_wanted(self) -> None:
        """React to the operator adding or removing a node. Only a leader can do something about it."""

    def on_follower_erased(self, follower: NodeId) -> None:
        """Forget what a follower had. Only a leader knows that."""

    def time_out(self) -> None:
        """Act as if the election timer had run out. A leader has none."""

    def on_election_lost(self) -> None:
        """React to a lost candidacy when there's still no leader and elections are automatic."""

    def on_blocking_flush(self, index: int) -> None:
        """React to the start of a flush, up to `index`, that will take so long that it silences this node."""

    def on_flushed(self) -> None:
        """React to more of the log being on this disk."""

    def on_applied(self) -> None:
        """React to more of the log being readable here."""

    def on_settings_changed(self) -> None:
        """React to a changed setting, or to having got or lost the right to vote."""

    def on_clock_changed(self, change: SpeedChange) -> None:
        """Move the deadlines that this role has stored, because the clock has another speed."""

    def vouched_us(self) -> int | None:
        """Return the latest time for which this replica certainly shows everything acknowledged by then."""
        return None

    def readable_index(self) -> int:
        """Return the highest index that may be applied, which makes entries readable here."""
        return 0

    def sendable(self, index: int) -> int:
        """Return how much of the log up to `index` other nodes may get by now."""
        return index

    def stop(self) -> None:
        """End the role: cancel its timers."""


class LeaderRole(Role):
    """The base of every family's leader."""

    def __init__(self, replica: Replica) -> None:
        super().__init__(replica)
        self.send_queue = SendQueue(self)

    def start(self, how: str, votes: tuple[NodeId, ...]) -> None:
        """Begin to lead."""
        raise NotImplementedError

    def on_released(self, entries: tuple[LogEntry, ...]) -> None:
        """Send the followers the entries that have left the send queue."""
        raise NotImplementedError

    def sendable(self, index: int) -> int:
        """Return how much of the log up to `index` has left the send queue."""
        return min(index, self.send_queue.sendable_index)

    def stop(self) -> None:
        """Cancel the send queue's timer."""
        self.send_queue.stop()


class Retired(Role):
    """The role of a replica that has moved to another machine."""

    def on_client_request(self, source: Address, request: ClientRequest) -> None:
        """Ignore a request that the machine had already begun to work on."""
