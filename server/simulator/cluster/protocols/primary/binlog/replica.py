"""One server with a binary log: a source or a replica, as a person decides."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from server.simulator.cluster.events import ErrantWritten, ReplicationStarted, SettingChanged, StoreRebuilt
from server.simulator.cluster.functions import FunctionCall
from server.simulator.cluster.limits import SECOND
from server.simulator.cluster.messages import (
    Address,
    ClientReply,
    ClientRequest,
    InstallSnapshot,
    LogEntry,
    NodeId,
    Signal,
)
from server.simulator.cluster.protocols.primary.binlog.applier import ApplierWait
from server.simulator.cluster.protocols.primary.binlog.messages import DumpRequest, RowChange
from server.simulator.cluster.protocols.primary.binlog.relay import RelayFollower
from server.simulator.cluster.protocols.primary.binlog.source import BinlogSource
from server.simulator.cluster.protocols.primary.replica import PrimaryReplica

if TYPE_CHECKING:
    from server.simulator.cluster.machine import Node

SHUTDOWN_WAIT_US = 8 * SECOND
"""How long a shutdown leaves the replicas connected for a waiting commit, as measured on MySQL 8.4."""


class ErrantTransaction(NamedTuple):
    """A transaction that a node has applied outside its log. Its row has index 0 and term 0."""

    change: RowChange
    after_index: int
    """The last entry of the log that was applied before it."""


class BinlogReplica(PrimaryReplica):
    """A server whose tables are the truth: they survive a crash, and nothing in them is ever undone."""

    can_rewind = False
    has_connections = True

    def __init__(self, machine: Node, shard: int) -> None:
        super().__init__(machine, shard)
        self.errant: dict[int | None, ErrantTransaction] = {}
        """By operation, which stands for the transaction's ID."""
        self.unasked_index = 0
        """The end of its log when it turned semi-sync on. The source hadn't asked it to acknowledge those."""
        self.applier_wait = ApplierWait(self)
        self._settings = machine.settings

    def on_settings_changed(self) -> None:
        """Restart the threads that a new setting needs restarted. With a single position, a new delay needs
        both stopped, which deletes the relay log (MariaDB documentation, CHANGE MASTER TO)."""
        before, after = self._settings, self.machine.settings
        self._settings = after
        if not self.applier_wait.is_enabled:
            self.applier_wait.reset()
        if after.follower_confirms and not before.follower_confirms:
            self.unasked_index = self.log.last_index
        is_fetched_again = after.transaction_ids == "sequence" and not after.keep_unapplied
        if (
            is_fetched_again
            and after.apply_delay_us != before.apply_delay_us
            and isinstance(self.role, RelayFollower)
            and self.role.is_receiving
            and self.applied_index < self.log.last_index
            and not self._is_taking_over()
        ):
            self._drop_unapplied("unapplied")
            self._connect()
        super().on_settings_changed()

    def on_signal(self, source: Address, message: Signal) -> None:
        """Let a replica connect."""
        match self.role, message:
            case BinlogSource() as role, DumpRequest(last_index):
                role.on_connect(source, last_index)
            case RelayFollower() as role, DumpRequest(last_index):
                role.forwarder.on_connect(source, last_index)

    # --- roles --------------------------------------------------------------------------------------

    def make_leader(self) -> BinlogSource:
        """Return a source."""
        return BinlogSource(self)

    def make_follower(self) -> RelayFollower:
        """Return a replica with both threads running."""
        return RelayFollower(self)

    def follow(self, leader: NodeId | None, reason: str) -> None:
        """Become a replica, and go on serving the servers that point at this one."""
        super().follow(leader, reason)
        assert isinstance(self.role, RelayFollower)
        self.role.forwarder.send_round()

    def reset(self) -> None:
        """Stop both threads, delete the relay log and forget the source (`RESET REPLICA ALL`)."""
        self.become(self.make_follower())
        self._drop_unapplied("unapplied")
        self.follow(None, "operator")

    def lead(self, term: int, how: str, votes: tuple[NodeId, ...]) -> None:
        """Become the source. A replica first applies its relay log, which may have acknowledged writes."""
        if isinstance(self.role, RelayFollower):
            self.role.lead_when_drained(term, how)
        else:
            self.open_for_writes(term, how)

    def open_for_writes(self, term: int, how: str) -> None:
        """Lead now (`RESET REPLICA ALL`). A promotion also turns `read_only` off."""
        machine = self.machine
        if isinstance(self.role, RelayFollower):
            self._drop_unapplied("unapplied")
        self.applier_wait.reset()
        super().lead(term, how, ())
        if how != "resumed" and "standby_writes" in machine.overrides:
            machine.overrides["standby_writes"] = "accept"  # type: ignore[assignment]  # It's a choice.
            machine.record(SettingChanged("standby-writes", "accept", machine.name))
            machine.use_settings(machine.simulation.settings)

    def follows(self, leader: NodeId) -> bool:
        """Return whether both threads work for that source."""
        role = self.role
        is_running = isinstance(role, RelayFollower) and role.is_receiving and role.is_applying
        return is_running and super().follows(leader)

    def rejoin(self, leader: NodeId, term: int) -> None:
        """Copy a source afresh. `CHANGE REPLICATION SOURCE TO` deletes the relay log. An old source first
        commits what's in its binary log."""
        if isinstance(self.role, RelayFollower):
            self.become(self.make_follower())
        else:
            self._stop_applying()
            while self.applied_index < self.log.flushed_index:
                self._apply_next()
        self._drop_unapplied("unapplied")
        super().rejoin(leader, term)
        self._connect()

    def crash(self) -> None:
        """Forget the applier's wait, too."""
        self.applier_wait.reset()
        super().crash()

    def resume(self) -> None:
        """Start up after a crash. A source that's told it's a replica now rolls back the transactions that
        were still waiting for their commit (MariaDB, MDEV-21117)."""
        settings = self.machine.settings
        if self.led_term and settings.recover_as == "follower":
            if settings.follower_confirms:
                self._drop_unapplied("rollback")
            while self.applied_index < self.log.flushed_index:
                self._apply_next()
            self.led_term = 0
        elif not self.led_term and not settings.keep_unapplied and not self._is_taking_over():
            self._drop_unapplied("unapplied")
        super().resume()
        self._connect()

    def begin_stop(self) -> None:
        """End the sessions that wait for a replica, if their wait can be cancelled. They commit anyway."""
        if isinstance(self.role, BinlogSource) and self.machine.settings.cancel == "disconnect":
            for waiting in self.role.waiting.values():
                while waiting:
                    self.role.hang_up(*waiting.pop())
        super().begin_stop()

    def may_stop(self, waited_us: int) -> bool:
        """Return whether a shutdown may end. Only a commit that still waits for a replica holds it up."""
        is_waiting = isinstance(self.role, BinlogSource) and any(self.role.waiting.values())
        is_alone = self.placement.running_voters() == [self.machine.name]
        return not is_waiting or is_alone or waited_us >= SHUTDOWN_WAIT_US

    def finish_stop(self) -> None:
        """Commit what's in a source's binary log, so that its next start has nothing to roll back. A commit
        that still waits for semi-sync gets its OK (MySQL's `ER_SEMISYNC_FORCED_SHUTDOWN`)."""
        super().finish_stop()
        if isinstance(self.role, BinlogSource):
            self._stop_applying()
            while self.applied_index < self.log.last_index:
                self._apply_next()
            for index in list(self.role.waiting) if self.machine.settings.replication == "semi-sync" else ():
                self.role.stop_waiting(index)
            self.role.on_applied()

    def erase(self, reason: str) -> None:
        """Lose the tables, too."""
        self.store, self.deleted, self.refused_cas, self.errant = {}, {}, {}, {}
        super().erase(reason)

    def _is_taking_over(self) -> bool:
        """Return whether the source has stepped down for this replica. A real one would fetch its relay log
        again before it's promoted. Here, the order to lead is already on its way, so the replica keeps it."""
        source = self.peer(self.upstream)
        return source is not None and source.upstream == self.machine.name

    def peer(self, name: NodeId | None) -> BinlogReplica | None:
        """Return another server, as an operator sees it; None if it has left."""
        if name is None or name not in self.placement.nodes:
            return None
        replica = self.machine.simulation.nodes[name].replicas[self.shard]
        return replica if isinstance(replica, BinlogReplica) else None

    @property
    def has_stopped(self) -> bool:
        """True if an error has stopped the applier."""
        return isinstance(self.role, RelayFollower) and not self.role.is_applying

    def _connect(self) -> None:
        self.unasked_index = 0
        if self.upstream is not None:
            self.record(ReplicationStarted, self.upstream)
            self.send(self.upstream, DumpRequest(self.log.last_index))

    # --- errant transactions ------------------------------------------------------------------------

    def write_errant(self, client: Address, request: ClientRequest) -> None:
        """Commit a client's write on this node alone."""
        operation, key, value = request.operation, request.key, request.value
        if operation not in self.errant and operation not in self.log.index_of_operation:
            value = self.compute(operation, value) if isinstance(value, FunctionCall) else value
            entry = LogEntry(0, 0, request.operation_kind, key, value, request.expected, operation)
            change = RowChange.of(entry, self.value_of(key), self.machine.settings.log_format)
            if change.is_refused:
                self.send(client, ClientReply(operation, request.attempt, "failed", change.before, 0, None))
                return
            self._take_effect(change)
            self.errant[operation] = ErrantTransaction(change, self.applied_index)
            self.record(ErrantWritten, entry)
            self.rebuild_store(self.applied_index)
        self.send(client, ClientReply(operation, request.attempt, "ok", None, 0, None))

    def set_aside_from(self, index: int) -> None:
        """Take entries out of the log because the source doesn't have them. Their rows stay."""
        self._drop_unapplied("unapplied")
        if index > self.log.last_index:
            return
        changes = map(self.change, range(index, self.log.last_index + 1))
        self.errant = {each.operation: ErrantTransaction(each, index - 1) for each in changes} | self.errant
        self.store = {key: row if row[1] < index else (row[0], 0, 0) for key, row in self.store.items()}
        self.deleted = {key: at for key, at in self.deleted.items() if at < index}
        self.refused_cas = {at: found for at, found in self.refused_cas.items() if at < index}
        self.truncate_from(index, "errant")

    def errant_to_send(self) -> list[RowChange]:
        """Return the errant transactions that a replica of this node would get. It asks for all that aren't
        in its set or, with a single position, only for those after it."""
        first_index = 0 if self.machine.settings.transaction_ids == "sets" else self.applied_index
        return [
            change
            for change, after_index in self.errant.values()
            if after_index >= first_index and change.operation not in self.log.index_of_operation
        ]

    # --- the tables ---------------------------------------------------------------------------------

    def change(self, index: int) -> RowChange:
        """Return an entry of the log."""
        entry = self.log.entry(index)
        assert isinstance(entry, RowChange)
        return entry

    def value_of(self, key: str | None) -> str | None:
        """Return the value that readers see, or None."""
        return self.store[key][0] if key in self.store else None

    def is_safe(self, call: str) -> bool:
        """Return False for `rand()` in MySQL too, which distrusts its seed. MariaDB doesn't (case 76)."""
        return super().is_safe(call) and (call, self.machine.settings.transaction_ids) != ("rand()", "sets")

    def _apply_next(self) -> None:
        if not isinstance(self.role, RelayFollower) or self.role.may_apply_next():
            super()._apply_next()

    def _take_effect(self, entry: LogEntry) -> bool:
        """Repeat what a transaction did to its row, unless this node has applied that transaction before."""
        assert isinstance(entry, RowChange)
        is_known = self.errant.pop(entry.operation, None) is not None
        if entry.is_statement and not is_known:
            return super()._take_effect(entry)
        if entry.is_refused:
            self.refused_cas[entry.index] = entry.before
            return False
        if (is_known or entry.before == entry.after) and self.value_of(entry.key) != entry.after:
            return False
        return super()._take_effect(entry._replace(kind="write") if entry.kind == "cas" else entry)

    def _stop_applying(self) -> None:
        if self._apply is not None:
            self._apply.cancel()
            self._apply = None

    def _drop_unapplied(self, reason: str) -> None:
        if self.applied_index < self.log.last_index:
            self.truncate_from(self.applied_index + 1, reason)

    def install(self, leader: NodeId, message: InstallSnapshot) -> None:
        """Begin with a copy of the source's tables."""
        self.store = {key: (value, index, term) for key, value, index, term in message.store}
        self.deleted = dict(message.deleted)
        super().install(leader, message)

    def rebuild_store(self, applied_index: int) -> None:
        """Keep the tables as they are: they hold more than the log could rebuild."""
        self.applied_index = applied_index
        rows = tuple((key, *self.store[key]) for key in sorted(self.store))
        self.record(StoreRebuilt, applied_index, self.commit_index, rows)
