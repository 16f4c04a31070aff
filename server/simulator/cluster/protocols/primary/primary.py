"""The primary: a leader that nobody else can depose."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster.events import WaitCancelled
from server.simulator.cluster.messages import (
    Address,
    ClientReply,
    ClientRequest,
    LogEntry,
    Members,
    TimedEntry,
)
from server.simulator.cluster.protocols.leader import Leader, OwnPolicy, Progress

if TYPE_CHECKING:
    from server.simulator.cluster.replica import Replica


class Primary(Leader):
    """A leader that stays one until a person stops it."""

    def __init__(self, replica: Replica) -> None:
        super().__init__(replica)
        self.cancelled: set[int] = set()
        """The entries whose clients have cancelled the wait for standbys."""

    def _append(self, entry: LogEntry) -> None:
        timed = entry if isinstance(entry, TimedEntry) else TimedEntry(*entry)
        timed.written_us = self.machine.now_us
        super()._append(timed)

    def on_cancel(self, operation: int) -> None:
        """Stop waiting for standbys. The write is in the log already, so it can't be rolled back."""
        index = self.replica.log.index_of_operation.get(operation, 0)
        if index not in self.cancelled and self.stop_waiting(index):
            self.cancelled.add(index)
            self.replica.record(WaitCancelled, operation, index)
            self._advance()

    def stop_waiting(self, index: int) -> bool:
        """Let an entry wait for this disk only. Return False if it wasn't waiting for standbys."""
        own = self.own_policies.get(index)
        waiting = own.waiting if own else self.waiting.get(index)
        if not waiting or (own.replication if own else self.machine.settings.replication) == "async":
            return False
        self.waiting.pop(index, None)
        self.own_policies[index] = OwnPolicy("async", waiting)
        return True

    def _answer(self, index: int, source: Address, request: ClientRequest, outcome: str = "ok") -> None:
        if index not in self.cancelled:
            super()._answer(index, source, request, outcome)
        elif self.machine.settings.cancel == "disconnect":
            self.hang_up(source, request)
        else:
            super()._answer(index, source, request, "warning")

    def has_drained(self, waited_us: int) -> bool:
        """Return whether a clean shutdown may end: the standbys have the whole log, or the time for a
        hand-over is up."""
        running, last_index = self.replica.placement.running_voters(), self.replica.log.last_index
        return waited_us >= self.machine.settings.election_timeout_max_us or all(
            progress.flushed_index >= last_index
            for name, progress in self.progress.items()
            if name in running
        )

    def hang_up(self, client: Address, request: ClientRequest) -> None:
        """End a client's connection without an answer."""
        reply = ClientReply(request.operation, request.attempt, "disconnected", None, 0, None)
        self.replica.send(client, reply)

    def on_members_wanted(self) -> None:
        """Send new standbys a copy of the log, and forget those that leave. Nobody has to agree."""
        wanted = self.replica.placement.wanted_nodes(self.machine.name)
        if wanted is None:
            return
        replica = self.replica
        for name in wanted:
            if name != self.machine.name and name not in self.progress:
                self.progress[name] = Progress(replica.log.last_index + 1)
        for name in [each for each in self.progress if each not in wanted]:
            del self.progress[name]
            if name == self.successor:
                self._end_hand_over()
        self._count_standbys()
        self.replica.placement.release(replica.members)

    def on_progress(self) -> None:
        """Count a new standby as soon as it has caught up (PostgreSQL: as soon as it's `streaming`)."""
        if self.replica.members.learners:
            self._count_standbys()
        super().on_progress()

    def _count_standbys(self) -> None:
        replica = self.replica
        # A rebalancing can't wait for a first write to an empty shard, and a shard without keys gets none.
        cannot_wait = (
            self.machine.simulation.rebalancer.moves or replica.shard >= self.machine.settings.shards
        )
        has_data = replica.log.flushed_index > 0 or bool(cannot_wait)
        level = [
            name
            for name in self.progress
            if name in replica.members.voters or (has_data and self.has_caught_up(name))
        ]
        learners = tuple(name for name in self.progress if name not in level)
        replica.count_by(0, Members((self.machine.name, *level), learners))
        self.replica.placement.show_members(self.machine.name, replica.members)
        self.standbys.review()
        self._advance()
