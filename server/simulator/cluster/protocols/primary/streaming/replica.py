"""A replica that streams its log. As a primary, it may show a write out of turn, or before its flush."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster.actor_profiles import INDEX
from server.simulator.cluster.actors import ActorFactory
from server.simulator.cluster.commands import refuse
from server.simulator.cluster.events import EntryApplied, EntryRevealed
from server.simulator.cluster.log import ReplicatedLog
from server.simulator.cluster.messages import (
    Address,
    AppendEntriesReply,
    ClientRequest,
    InstallSnapshot,
    NodeId,
    NodeMessage,
    Signal,
)
from server.simulator.cluster.protocols.primary.replica import PrimaryReplica
from server.simulator.cluster.protocols.primary.streaming.primary import StreamingPrimary
from server.simulator.cluster.protocols.primary.streaming.retention import Retention
from server.simulator.cluster.protocols.primary.streaming.signals import (
    CloseConnection,
    LogRecycled,
    StartReplication,
)
from server.simulator.cluster.protocols.primary.streaming.standby import StreamingStandby
from server.simulator.cluster.search_index.actor import SearchIndex
from server.simulator.cluster.search_index.decoding import DecodingPrimary
from server.simulator.cluster.settings import Settings

if TYPE_CHECKING:
    from server.simulator.cluster.machine import Node
    from server.simulator.cluster.replica import Replica
    from server.simulator.cluster.simulation import Timer


class StreamingReplica(PrimaryReplica):
    """One server with streaming replication."""

    has_connections = True
    renews_base_backup = False
    """True if a standby gets a new base backup whenever it needs one, without anybody's help."""

    def __init__(self, machine: Node, shard: int) -> None:
        super().__init__(machine, shard)
        self.revealed: set[int] = set()
        """The entries after `applied_index` that are in the store already. Row locks keep each key's entries
        in order, so the store ends up the same as on a standby."""
        self.may_flush_later = False
        """True if the write that's being appended doesn't wait for a flush."""
        self._lazy_flush: tuple[Timer, int, int] | None = None
        """The timer of the planned flush, when it was set, and for how long."""
        self.retention = Retention(self)
        self.needs_base_backup = False
        """True if its next connection may begin with a snapshot."""
        self.is_copying = False
        """True until it has the whole of a base backup, which arrives here as the upstream's log."""
        self.lacks_log = False
        """True if its upstream has recycled the next entry that it needs."""

    @property
    def _sender(self) -> StreamingPrimary | None:
        role = self.role.relay if isinstance(self.role, StreamingStandby) else self.role
        return role if isinstance(role, StreamingPrimary) else None

    def on_message(self, source: NodeId, message: NodeMessage) -> None:
        """Reset a connection that belongs to an earlier life or timeline."""
        if not isinstance(message, AppendEntriesReply):
            super().on_message(source, message)
        elif message.term == self.term and (sender := self._sender) is not None:
            sender.on_append_entries_reply(source, message)
        else:
            self.send(source, CloseConnection())

    @staticmethod
    def actors(settings: Settings) -> tuple[ActorFactory, ...]:
        """Return the search index, if the run has one."""
        return () if settings.search_index == "off" else (SearchIndex,)

    def on_signal(self, source: Address, message: Signal) -> None:
        """Open or close a connection."""
        if isinstance(message, CloseConnection) and (sender := self._sender) is not None:
            sender.standbys.close(source)
        match self.role, message:
            case StreamingPrimary() as primary, StartReplication() as request:
                primary.on_connect(source, request.last_index, request.needs_base_backup)
            case StreamingStandby() as standby, StartReplication() as request:
                standby.on_connect(source, request)
            case StreamingStandby() as standby, LogRecycled() if source == self.upstream:
                standby.on_recycled()
            case StreamingStandby() as standby, CloseConnection():
                standby.on_closed(source)
            case DecodingPrimary() as primary, _ if source == INDEX:
                primary.on_index_signal(message)

    # --- roles --------------------------------------------------------------------------------------

    def make_leader(self) -> StreamingPrimary:
        """Return a primary."""
        return (StreamingPrimary if self.machine.settings.search_index == "off" else DecodingPrimary)(self)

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

    def join(self, leader: NodeId | None) -> None:
        """Begin with a base backup."""
        self.needs_base_backup = self.is_copying = True
        super().join(leader)

    def lead(self, term: int, how: str, votes: tuple[NodeId, ...]) -> None:
        """Become a primary, which needs nobody's log."""
        self.lacks_log = self.is_copying = False
        super().lead(term, how, votes)

    def reconnect(self) -> None:
        """Open a new connection, if this is a running standby."""
        if isinstance(self.role, StreamingStandby):
            self.role.connect()

    def on_settings_changed(self) -> None:
        """Apply new settings to the planned flush, and to the log that's kept."""
        super().on_settings_changed()
        if self._lazy_flush is not None and self._lazy_flush[2] != self.machine.settings.lazy_flush_us:
            self._lazy_flush[0].cancel()
            self._plan_flush(self._lazy_flush[1])
        if self.retention.slots or self.machine.settings.disk_size:
            self.recycle()

    def check_start(self) -> None:
        """Refuse to start a primary whose disk is full: recovery ends by writing to the log."""
        if self.upstream is None and self.led_term and self.retention.is_full:
            slots = [name for name, index in self.retention.slots.items() if index is not None]
            cure = f"Use drop slot {slots[0]}" if slots else "Keep less of its log"
            refuse(f"{self.machine.name} can't start: its disk is full. {cure}, or raise disk-size.")

    def rewind(self, log: ReplicatedLog) -> None:
        """Discard what a primary's log doesn't have. A stopped server then starts as a standby."""
        super().rewind(log)
        self.led_term = 0
        self.reconnect()

    def begin_stop(self) -> None:
        """Begin a fast shutdown."""
        if isinstance(self.role, StreamingPrimary):
            self.role.end_sessions()
        super().begin_stop()

    def has_rejoined(self, leader: Replica, index: int) -> bool:
        """Return whether it streams again, too."""
        is_connected = isinstance(self.role, StreamingStandby) and self.role.connected_to is not None
        return is_connected and super().has_rejoined(leader, index)

    def crash(self) -> None:
        """Lose everything that isn't flushed, whether or not it was acknowledged."""
        super().crash()
        self._lazy_flush = None

    # --- storage ------------------------------------------------------------------------------------

    def flush(self) -> None:
        """Flush now or, if nobody waits for that, within `lazy-flush` (PostgreSQL: the WAL writer)."""
        is_lazy, self.may_flush_later = self.may_flush_later, False
        if not is_lazy:
            self.flush_now()
        elif self._lazy_flush is None:
            self._plan_flush(self.machine.now_us)

    def _plan_flush(self, since_us: int) -> None:
        delay_us = self.machine.settings.lazy_flush_us
        left_us = max(0, delay_us - self.machine.elapsed_us(since_us))
        self._lazy_flush = self.machine.set_timer(left_us, self._on_flush_due), since_us, delay_us

    def _on_flush_due(self) -> None:
        self._lazy_flush = None
        self.flush_now()

    def flush_now(self) -> None:
        """Flush the whole log, including the entries that could have waited."""
        super().flush()

    def show_up_to(self, index: int) -> None:
        """Commit this primary's own entries and make them visible, which takes no time."""
        self.advance_commit(index)
        while self.applied_index < index:
            self._apply_next()
        if self.machine.settings.disk_size:
            self.recycle()

    def recycle(self) -> None:
        """Remove the entries that neither `keep-log` nor a slot keeps."""
        self._shorten_log(self.machine.settings.keep_log)

    def _shorten_log(self, kept: int) -> None:
        super()._shorten_log(self.retention.kept_count if self.retention.slots else kept)
        self.retention.review()

    def install(self, leader: NodeId, message: InstallSnapshot) -> None:
        """Replace the data by a base backup."""
        super().install(leader, message)
        self.retention.review()

    def start_over(self, reason: str) -> None:
        """Discard everything, and ask for a base backup."""
        super().start_over(reason)
        self.is_copying = True
        self._on_data_replaced()

    def end_copy(self, index: int) -> None:
        """Forget the entries that stood for a base backup: it holds rows, and its log begins after them."""
        self.is_copying = False
        self.compact(min(index, self.commit_index))
        self.retention.review()

    def _on_data_replaced(self) -> None:
        """Do what `pg_rewind` and `pg_basebackup` imply: they bring the source's data, but no slots."""
        self.needs_base_backup = True
        self.retention.slots.clear()
        self.retention.review()
        if isinstance(self.role, StreamingStandby):
            self.role.stop_relay()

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
        if reason == "rewind":
            self._on_data_replaced()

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
