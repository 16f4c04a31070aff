"""A replica that streams its log. As a primary, it may show a write out of turn, or before its flush."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.cluster.events import EntryApplied, EntryRevealed
from server.cluster.log import ReplicatedLog
from server.cluster.messages import (
    Address,
    AppendEntriesReply,
    ClientRequest,
    NodeId,
    NodeMessage,
    Signal,
)
from server.cluster.protocols.primary.replica import PrimaryReplica
from server.cluster.protocols.primary.streaming.primary import StreamingPrimary
from server.cluster.protocols.primary.streaming.signals import CloseConnection, StartReplication
from server.cluster.protocols.primary.streaming.standby import StreamingStandby

if TYPE_CHECKING:
    from server.cluster.machine import Node


class StreamingReplica(PrimaryReplica):
    """One server with streaming replication."""

    has_connections = True

    def __init__(self, machine: Node, shard: int) -> None:
        super().__init__(machine, shard)
        self.revealed: set[int] = set()
        """The entries after `applied_index` that are in the store already. Row locks keep each key's entries
        in order, so the store ends up the same as on a standby."""
        self.may_flush_later = False
        """True if the write that's being appended doesn't wait for a flush."""
        self._is_flush_planned = False

    def on_message(self, source: NodeId, message: NodeMessage) -> None:
        """Reset a connection that belongs to an earlier life as a primary."""
        is_reply = isinstance(message, AppendEntriesReply)
        if is_reply and (self.role.name != "leader" or message.term != self.term):
            self.send(source, CloseConnection())
        else:
            super().on_message(source, message)

    def on_signal(self, source: Address, message: Signal) -> None:
        """Open or close a connection."""
        match self.role, message:
            case StreamingPrimary() as primary, StartReplication(last_index=last_index):
                primary.on_connect(source, last_index)
            case StreamingPrimary() as primary, CloseConnection():
                primary.standbys.close(source)
            case StreamingStandby() as standby, CloseConnection():
                standby.on_closed(source)

    # --- roles --------------------------------------------------------------------------------------

    def make_leader(self) -> StreamingPrimary:
        """Return a primary."""
        return StreamingPrimary(self)

    def make_follower(self) -> StreamingStandby:
        """Return a standby."""
        return StreamingStandby(self)

    def begin(self, leader: NodeId) -> None:
        """Open a run in which every standby is connected."""
        if leader != self.machine.name:
            super().follow(leader, "")
            assert isinstance(self.role, StreamingStandby)
            self.role.on_leader_heard()

    def follow(self, leader: NodeId | None, reason: str) -> None:
        """Become a standby, and connect to this primary if there is one."""
        super().follow(leader, reason)
        assert isinstance(self.role, StreamingStandby)
        self.role.connect()
        self.flush_now()

    def rewind(self, log: ReplicatedLog) -> None:
        """Discard what a primary's log doesn't have. A stopped server then starts as a standby."""
        super().rewind(log)
        self.led_term = 0
        if isinstance(self.role, StreamingStandby):
            self.role.connect()

    def crash(self) -> None:
        """Lose everything that isn't flushed, whether or not it was acknowledged."""
        super().crash()
        self._is_flush_planned = False

    # --- storage ------------------------------------------------------------------------------------

    def flush(self) -> None:
        """Flush now or, if nobody waits for that, within `lazy-flush` (PostgreSQL: the WAL writer)."""
        is_lazy, self.may_flush_later = self.may_flush_later, False
        if not is_lazy:
            self.flush_now()
        elif not self._is_flush_planned:
            self._is_flush_planned = True
            self.machine.set_timer(self.machine.settings.lazy_flush_us, self._on_flush_due)

    def _on_flush_due(self) -> None:
        self._is_flush_planned = False
        self.flush_now()

    def flush_now(self) -> None:
        """Flush the whole log, including the entries that could have waited."""
        super().flush()

    def show_up_to(self, index: int) -> None:
        """Commit this primary's own entries and make them visible, which takes no time."""
        self.advance_commit(index)
        while self.applied_index < index:
            self._apply_next()

    def reveal(self, index: int) -> None:
        """Make one entry visible out of turn."""
        entry = self.log.entry(index)
        changed = self._take_effect(entry)
        held = self.store.get(entry.key or "")
        self.revealed.add(index)
        self.record(EntryRevealed, index, entry.term, entry.key, held[0] if held else None, changed)

    def _apply_next(self) -> None:
        if self.applied_index + 1 not in self.revealed:
            super()._apply_next()
            return
        self.applied_index += 1
        self.revealed.remove(self.applied_index)
        self.record(EntryApplied, self.applied_index, self.log.term_at(self.applied_index), None, None, False)
        self.retry_reads()

    def truncate_from(self, index: int, reason: str) -> None:
        """Undo the entries that were shown out of turn, too."""
        super().truncate_from(index, reason)
        if max(self.revealed, default=0) >= index:
            self.rebuild_store(self.applied_index)

    def rebuild_store(self, applied_index: int) -> None:
        """Replay the log in order."""
        self.revealed.clear()
        super().rebuild_store(applied_index)

    def readable_index_of_follower(self) -> int:
        """Return the last index on disk: a standby never learns whether the primary still waits."""
        return self.log.flushed_index

    def _obstacle(self, request: ClientRequest) -> tuple[str, int] | None:
        term, index = request.token
        is_shown = index in self.revealed and self.log.term_at(index) == term
        return None if is_shown else super()._obstacle(request)
