"""One replica of one shard on one machine: its log, store, term and current role.

The replica owns what all roles share: the durable state (term, vote, log), flushing, applying, and the rule
that a higher term is always adopted. Everything else is in the roles, in `protocols/votes/`. A role's state
is lost with the role, as in the Raft paper.

A replica knows the rest of the world only through its `Node` and `Placement`, so a test can drive it by hand.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from functools import partial
from itertools import takewhile
from typing import TYPE_CHECKING, TypeVarTuple

from server.simulator.cluster.acknowledge import ACKNOWLEDGE_POLICIES
from server.simulator.cluster.commands import Command
from server.simulator.cluster.events import (
    CommitAdvanced,
    EntryApplied,
    Event,
    LeaderRecognised,
    LeaderStepped,
    LogFlushed,
    LogTruncated,
    ReadAnswered,
    ReadDeferred,
    RebuildStarted,
    RequestRefused,
    SnapshotInstalled,
    StoreRebuilt,
    TermAdvanced,
)
from server.simulator.cluster.functions import REPEATABLE, Computed, Evaluator, FunctionCall
from server.simulator.cluster.log import ReplicatedLog, recyclable_index
from server.simulator.cluster.messages import (
    Address,
    AppendEntries,
    AppendEntriesReply,
    CancelRequest,
    ClientReply,
    ClientRequest,
    ImportKeys,
    InstallSnapshot,
    LogEntry,
    Members,
    Message,
    NodeId,
    NodeMessage,
    Seen,
    Signal,
    TimeoutNow,
)
from server.simulator.cluster.role import LeaderRole, ReadSources, Retired, Role
from server.simulator.cluster.settings import LIMITS, Settings

if TYPE_CHECKING:
    from server.simulator.cluster.actors import ActorFactory
    from server.simulator.cluster.clock import SpeedChange
    from server.simulator.cluster.machine import Node
    from server.simulator.cluster.simulation import Timer

Facts = TypeVarTuple("Facts")
Store = tuple[dict[str, tuple[str, int, int]], dict[str, int]]
"""The contents of a store, and of the record of deleted keys."""
_BULK = ("import", "evict")
"""Keys that move between shards are applied in bulk, without the time that a single entry takes."""


class Replica:
    """One replica of one shard."""

    __slots__ = (
        "_apply", "_applying_count", "_backup_index", "_catch_up_index", "_evaluator", "_snapshot", "_tries",
        "_waiting_reads", "applied_index", "commit_index", "deleted", "is_closed", "is_rebuilding",
        "is_voter", "leader", "led_term", "log", "machine", "majority", "members", "members_index",
        "placement", "refused_cas", "role", "round", "shard", "store", "term", "voting_peers",
    )  # fmt: skip

    needs_majority = True
    """True if a majority must agree on who belongs to the cluster."""
    has_connections = False
    """True if a dead node refuses connections. If not, it's silent, like a machine without power."""
    applies_unflushed = False
    """True if entries can be read before they're on disk."""
    empty_start_refusal = "its data is gone"
    """Why its server doesn't start after it has lost its disk; empty if it does."""

    def __init__(self, machine: Node, shard: int) -> None:
        self.machine = machine
        self.shard = shard
        self.placement = machine.placement(shard)
        # Survives a crash: written to disk before any message that depends on it is sent (Raft figure 2).
        self.term = 1
        """Each new leader begins a new term; PostgreSQL calls it a timeline."""
        self.led_term = 0
        """The last term this replica led. A leader that restarts uses it to tell whether it still leads."""
        self.log = ReplicatedLog()
        self.commit_index = 0
        """Entries up to here are known to be on a majority. Invariant: commit_index <= last_index. Raft may
        lose it in a crash; this replica keeps it, as etcd does, so it needn't learn it again."""
        self.round = 0
        """Number of the last heartbeat round this replica sent as a leader. It keeps counting across crashes:
        an answer proves that it led when that round was sent, which a reused number couldn't."""
        self.count_by(0, self.placement.first_members)
        self._snapshot: Store = {}, {}
        """The contents of `store` and `deleted` at the log's snapshot."""
        self._tries: dict[int, int] = {}
        """The latest attempt received for each operation that changes something."""
        self._evaluator = Evaluator(machine)
        self.is_rebuilding = False
        """True from the loss of its data until it has copied a leader's."""
        # Rebuilt from the log, or lost.
        self.is_closed = False
        """True while it refuses clients: it's rebuilding, or its server is shutting down."""
        self.leader: NodeId | None = None
        """The leader of this term, as far as this replica knows."""
        self.applied_index = 0
        """Invariant: applied_index <= flushed_index, unless `applies_unflushed`."""
        self.store: dict[str, tuple[str, int, int]] = {}
        """key → (value, index, term of the entry that wrote it)."""
        self.deleted: dict[str, int] = {}
        """key → index of the entry that deleted it, while nothing is stored there."""
        self.refused_cas: dict[int, str | None] = {}
        """The value found by each `cas` entry that changed nothing."""
        self.role = Role(self)
        self._apply: Timer | None = None
        self._applying_count = 0
        self._backup_index = 0
        """Entries up to here count as restored from a backup, so they take none of the capacity."""
        self._catch_up_index = 0
        """Where the log ended when this replica started; 0 once it has caught up."""
        self._waiting_reads: list[tuple[Address, ClientRequest]] = []
        """Reads waiting until this replica has applied enough, or can prove that it's fresh enough."""

    @staticmethod
    def actors(settings: Settings) -> tuple[ActorFactory, ...]:
        """Return the actors that this protocol needs besides nodes and clients."""
        return ()

    @staticmethod
    def check_command(settings: Settings, command: Command) -> None:
        """Raise `CommandRefused` if a command makes no sense in this protocol."""

    # --- messages ---------------------------------------------------------------------------------

    def receive(self, source: Address, message: Message) -> None:
        """Handle one message."""
        if type(message) is AppendEntries or type(message) is AppendEntriesReply:
            self.on_message(source, message)
        elif type(message) is ClientRequest:
            if not self._is_first_copy(message):
                return
            if self.is_closed:
                self.reject(source, message, "down")
            else:
                self.role.on_client_request(source, message)
        elif type(message) is ImportKeys:
            self.machine.simulation.router.on_import(self, message)
        elif isinstance(message, Signal):
            self.on_signal(source, message)
        elif type(message) is CancelRequest:
            self.role.on_cancel(message.operation)
        elif type(message) is not ClientReply:
            self.on_message(source, message)

    def on_message(self, source: NodeId, message: NodeMessage) -> None:
        """Handle a message from another node."""
        raise NotImplementedError

    def on_signal(self, source: Address, message: Signal) -> None:
        """Handle a message that only this protocol knows."""
        raise NotImplementedError

    def on_undelivered(self, source: Address, message: Message) -> None:
        """Refuse a client's connection, as the operating system does after the server has crashed."""
        if self.has_connections and isinstance(message, ClientRequest) and self._is_first_copy(message):
            self.reject(source, message, "down")

    def reject(self, client: Address, request: ClientRequest, error: str) -> None:
        """Answer a request with an error, such as `read only`: it certainly wasn't done here."""
        self.record(RequestRefused, request.operation, error, None)
        self.send(client, ClientReply(request.operation, request.attempt, error, None, 0, None))

    def _is_first_copy(self, request: ClientRequest) -> bool:
        """Return whether to handle this attempt. As over a TCP connection, duplicates of a change are
        ignored, and so are attempts that a later one has overtaken. Otherwise, a refused attempt could still
        succeed."""
        if request.operation_kind == "read":
            return True
        is_first = request.attempt > self._tries.get(request.operation, 0)
        if is_first:
            self._tries[request.operation] = request.attempt
        return is_first

    # --- members ------------------------------------------------------------------------------------

    def use_members(self) -> None:
        """Count majorities by the newest members in the log, committed or not (Raft thesis §4.1)."""
        could_vote = self.is_voter
        index, members = self.log.newest_members()
        self.count_by(index, members or self.placement.first_members)
        if self.is_voter != could_vote:
            self.role.on_settings_changed()

    def repeat_order(self, successor: NodeId, order: TimeoutNow) -> None:
        """Tell a successor to lead once more each time an election timeout passes without any leader: under
        manual failover, nobody else would notice that the order was lost."""
        action = partial(self._repeat_order, successor, order)
        self.machine.set_timer(self.machine.settings.election_timeout_min_us, action)

    def _repeat_order(self, successor: NodeId, order: TimeoutNow) -> None:
        if self.term == order.term and self.leader in (None, successor):
            self.send(successor, order)
            self.repeat_order(successor, order)

    def count_by(self, index: int, members: Members) -> None:
        """Count majorities by these members from now on."""
        self.members_index = index
        """The entry that made `members` the members; 0 for the first ones."""
        self.members = members
        self.majority = members.majority
        self.is_voter = self.machine.name in members.voters
        self.voting_peers = tuple(node for node in members.voters if node != self.machine.name)

    # --- roles and terms ----------------------------------------------------------------------------

    def make_leader(self) -> LeaderRole:
        """Return the role of a leader in this protocol."""
        raise NotImplementedError

    def make_follower(self) -> Role:
        """Return the role of a follower in this protocol."""
        raise NotImplementedError

    def begin(self, leader: NodeId) -> None:
        """Open a run in which this replica already knows its leader."""
        if leader != self.machine.name:
            self.follow(leader, "")

    def begin_with(self, terms: Sequence[int], term: int, had_leader: bool) -> None:
        """Open a run in `term`, with an entry on disk for each of `terms`."""
        raise NotImplementedError

    def join(self, leader: NodeId | None) -> None:
        """Begin to follow, as a new and empty replica."""
        raise NotImplementedError

    def promote(self, term: int) -> None:
        """Lead a term that an operator has issued."""
        raise NotImplementedError

    def rejoin(self, leader: NodeId, term: int) -> None:
        """Follow the leader that an operator names."""
        raise NotImplementedError

    def follows(self, leader: NodeId) -> bool:
        """Return whether this replica is ready to copy that leader."""
        return self.role.name == "follower"

    def make_way(self, successor: NodeId, order: TimeoutNow) -> None:
        """Step down for a successor that has been told to lead."""
        raise NotImplementedError

    def become(self, role: Role) -> None:
        """Change role; the old role's state is lost."""
        self.role.stop()
        self.role = role

    def follow(self, leader: NodeId | None, reason: str) -> None:
        """Become a follower in this term; `reason` is recorded if that ends a leadership or candidacy."""
        if self.role.name != "follower":
            was = self.role.name
            self.become(self.make_follower())
            if was:
                self.record(LeaderStepped, self.term, was, reason)
            self.role.on_settings_changed()
            self.apply()  # A follower may show entries that a leader still hides.
        self.recognise(leader)

    def recognise(self, leader: NodeId | None) -> None:
        """Record which node leads this term."""
        if leader != self.leader:
            self.leader = leader
            self.record(LeaderRecognised, self.term, leader)

    def lead(self, term: int, how: str, votes: tuple[NodeId, ...]) -> None:
        """Lead `term`, which was won in an election, issued by the operator's register, or kept over a
        restart."""
        if term > self.term:
            self.advance_term(term)
        self.led_term = term
        self.is_rebuilding = self.is_closed = False  # Whatever it has is the truth now.
        self.leader = self.machine.name
        leader = self.make_leader()
        self.become(leader)
        leader.start(how, votes)

    def advance_term(self, term: int) -> None:
        """Enter a higher term."""
        self.term = term
        self.record(TermAdvanced, term)
        self.role.on_term_advanced()

    # --- storage: received → flushed → applied ----------------------------------------------------

    @property
    def is_storing(self) -> bool:
        """True while an entry is being flushed or applied."""
        return self.log.flushed_index < self.log.last_index or self._apply is not None

    def flush(self) -> None:
        """Ask the disk to make received entries durable."""
        self.machine.disk.flush(self)

    def on_flushed(self, index: int) -> None:
        """Record that everything up to `index` is on disk."""
        self.log.flushed_index = index
        self.machine.record(LogFlushed(self.machine.name, self.shard, index))
        self.role.on_flushed()

    def advance_commit(self, index: int) -> None:
        """Record that everything up to `index` is committed."""
        if index > self.commit_index:
            self.commit_index = index
            self.machine.record(CommitAdvanced(self.machine.name, self.shard, index))
            self.apply()
            if self._waiting_reads:
                self.retry_reads()
            if len(self.log.entries) > self.machine.settings.keep_log:
                self._shorten_log(self.machine.settings.keep_log)

    def apply(self) -> None:
        """Apply entries in order, as far as the role allows them to be read."""
        log = self.log
        if self._apply is not None or self.applied_index == log.last_index:
            return
        stored_index = log.last_index if self.applies_unflushed else log.flushed_index
        while self.applied_index < stored_index and self.applied_index < self.role.readable_index():
            delay_us, capacity = self.machine.settings.apply_us, self.machine.settings.capacity
            work_count = self._count_work(stored_index) if capacity else 0
            # If the capacity is limited, the time for a write includes applying it. Were it to wait in the
            # queue once more for each entry, a busy leader would apply hardly any.
            if work_count or (
                delay_us and not capacity and log.entry(self.applied_index + 1).kind not in _BULK
            ):
                self._applying_count = work_count or 1
                self._apply = self.machine.set_timer(delay_us * self._applying_count, self._on_apply_done)
                self._apply.operation_count = work_count
                return
            self._apply_next()
            self.role.on_applied()

    def _count_work(self, stored_index: int) -> int:
        """Return how many entries to apply in one turn at a machine of limited capacity: one more than there
        are requests waiting. With one each turn, a full queue would spare a follower nearly all its
        writes."""
        assert self.machine.inbox is not None
        first = self.applied_index + 1
        last = min(first + self.machine.inbox.requests_waiting, stored_index, self.role.readable_index())
        return len(list(takewhile(self._is_new_work, range(first, last + 1))))

    def _is_new_work(self, index: int) -> bool:
        """Return whether applying an entry takes this machine as long as a write. It doesn't if a client's
        request has already taken it that long, or if no client asked for the entry."""
        entry = self.log.entry(index)
        return entry.operation is not None and entry.term != self.led_term and index > self._backup_index

    def restore_backup(self) -> None:
        """Spare an empty replica the work for all but the last `backup-lag` entries."""
        leader, backup_lag = self.placement.leader(), self.machine.settings.backup_lag
        if backup_lag and not self.applied_index:
            self._backup_index = 0 if leader is None else leader.applied_index - backup_lag

    def begin_catch_up(self) -> None:
        """Note what a new or restarted replica has to apply: the leader's log, or else the longest one."""
        leader = self.placement.leader()
        sources = self.placement.replicas() if leader is None else [leader]
        self._catch_up_index = max((each.log.last_index for each in sources), default=0)
        self._end_catch_up_if_done()

    def _end_catch_up_if_done(self) -> None:
        # While nobody leads, a node that has more may still come back.
        is_final = self.applied_index >= self._catch_up_index or self.placement.leader() is not None
        if is_final and self._has_caught_up():
            self._catch_up_index = 0

    def _has_caught_up(self) -> bool:
        if (source := self.placement.leader()) is not None:
            index = min(self._catch_up_index, source.log.last_index)
        else:
            running = (each for each in self.placement.replicas() if each.machine.state == "up")
            source = max(running, key=lambda it: (it.log.last_term, it.applied_index), default=self)
            index = min(self._catch_up_index, source.applied_index)
        if self.applied_index < index or self.log.term_at(index) != source.log.term_at(index):
            return False
        return self.applied_index + 1 >= min(self.log.last_index, self.role.readable_index())

    def check_health(self) -> bool:
        """Return whether a balancer may send reads here. Once it has caught up, lag no longer counts."""
        return not self.is_closed and (not self._catch_up_index or self._has_caught_up())

    def _on_apply_done(self) -> None:
        self._apply = None
        while self._applying_count:
            self._applying_count -= 1
            self._apply_next()
        self.role.on_applied()
        self.apply()

    def _apply_next(self) -> None:
        index = self.applied_index = self.applied_index + 1
        entry = self.log.entry(index)
        changed, key = self._take_effect(entry), entry.key
        value = self.store[key][0] if key in self.store else None
        is_work = entry.term != self.led_term and self._is_new_work(index)
        self.machine.record(
            EntryApplied(self.machine.name, self.shard, index, entry.term, key, value, changed, is_work)
        )
        if self._catch_up_index:
            self._end_catch_up_if_done()
        if self._waiting_reads:
            self.retry_reads()

    def compute(self, operation: int, call: FunctionCall) -> Computed:
        """Carry out a client's call, and return the value for its entry."""
        return self._evaluator.compute(operation, call, self.is_safe(call))

    def is_safe(self, call: str) -> bool:
        """Return whether a mixed log carries this function as a statement."""
        return call in REPEATABLE

    def _take_effect(self, entry: LogEntry) -> bool:
        """Change the store as the entry says. The same log gives the same store on every replica, unless it
        has a statement that isn't deterministic."""
        kind, key, value = entry.kind, entry.key, entry.value
        if key is None:
            return False
        if kind in ("delete", "evict"):
            if was_there := key in self.store:
                del self.store[key]
                self.deleted[key] = entry.index
            return was_there
        if kind == "cas" and (found := self.store[key][0] if key in self.store else None) != entry.expected:
            self.refused_cas[entry.index] = found
            return False
        assert value is not None
        if type(value) is Computed:
            value = self._evaluator.result_of(entry.operation, value)
        self.deleted.pop(key, None)
        self.store[key] = (value, entry.index, entry.term)
        return True

    def truncate_from(self, index: int, reason: str) -> None:
        """Discard the entries from `index` on, and undo their effect on the store."""
        self.machine.disk.forget(self, index)
        discarded = self.log.truncate_from(index)
        self.record(LogTruncated, index, discarded, reason)
        if index <= self.members_index:
            self.use_members()
        self.commit_index = min(self.commit_index, self.log.last_index)
        if self._apply is not None and self.applied_index + self._applying_count >= index:
            self._apply.cancel()
            self._apply = None
        if self.applied_index >= index:
            self.rebuild_store(index - 1)

    def rebuild_store(self, applied_index: int) -> None:
        """Replay the log from the snapshot up to `applied_index`, as a recovering machine does."""
        self.applied_index = applied_index
        store, deleted = self._snapshot
        self.store, self.deleted = dict(store), dict(deleted)
        self.refused_cas = dict(self._refused_cas_in_snapshot())
        for entry in self.log.entries[: applied_index - self.log.snapshot_index]:
            self._take_effect(entry)
        rows = tuple((key, *self.store[key]) for key in sorted(self.store))
        self.record(StoreRebuilt, applied_index, self.commit_index, rows)

    # --- the snapshot (Raft §7) -------------------------------------------------------------------

    def _shorten_log(self, kept: int) -> None:
        """If the log is too long, put its oldest entries behind the snapshot."""
        log = self.log
        settled_index = min(self.applied_index, self.commit_index, log.flushed_index)
        self.compact(recyclable_index(log.snapshot_index, settled_index, log.last_index, kept))

    def compact(self, index: int) -> None:
        """Put the entries up to `index` behind the snapshot. They must be flushed and applied."""
        log = self.log
        if index <= log.snapshot_index:
            return
        store, deleted = self.store, self.deleted
        self.store, self.deleted = self._snapshot
        for entry in log.take_snapshot(index):
            self._take_effect(entry)
        self.store, self.deleted = store, deleted
        for operation, at in log.operations_up_to(min(index, log.last_index - LIMITS.log_entries_kept_max)):
            del log.index_of_operation[operation]
            self._tries.pop(operation, None)
            self.refused_cas.pop(at, None)

    def _refused_cas_in_snapshot(self) -> tuple[tuple[int, str | None], ...]:
        return tuple(pair for pair in self.refused_cas.items() if pair[0] <= self.log.snapshot_index)

    def snapshot(self) -> InstallSnapshot:
        """Return the snapshot as a message to a follower that needs entries behind it."""
        (store, deleted), log = self._snapshot, self.log
        rows = tuple((key, *store[key]) for key in sorted(store))
        return InstallSnapshot(
            self.term, log.snapshot_index, tuple(log.snapshot_terms), rows, tuple(sorted(deleted.items())),
            *log.snapshot_members, self.round,
            log.operations_up_to(log.snapshot_index), self._refused_cas_in_snapshot(),
        )  # fmt: skip

    def install(self, leader: NodeId, message: InstallSnapshot) -> None:
        """Replace the log and the store by a leader's snapshot."""
        self._replace_log(message.last_index, message.terms, (message.members_index, message.members))
        store = {key: (value, index, term) for key, value, index, term in message.store}
        self._snapshot = store, dict(message.deleted)
        self.log.index_of_operation.update(message.operations)
        self.refused_cas = dict(message.refused_cas)
        self.commit_index = message.last_index
        self.record(SnapshotInstalled, leader, message.last_index, message.last_term)
        self.use_members()
        self.rebuild_store(message.last_index)
        self._end_catch_up_if_done()

    def start_over(self, reason: str) -> None:
        """Discard the whole log, because the leader's is different from before the snapshot on."""
        self.record(LogTruncated, 1, self._replace_log(0, (), (0, None)), reason)
        self._snapshot = {}, {}
        self.commit_index = 0
        self.use_members()
        self.rebuild_store(0)

    def _replace_log(
        self, index: int, terms: tuple[tuple[int, int], ...], members: tuple[int, Members | None]
    ) -> tuple[LogEntry, ...]:
        self.machine.disk.forget(self, 1)
        if self._apply is not None:
            self._apply.cancel()
            self._apply = None
        return self.log.begin_after(index, terms, members)

    # --- the machine's life -----------------------------------------------------------------------

    def crash(self) -> None:
        """Lose power: timers stop, and the role and everything not flushed are gone."""
        self.become(Role(self))
        self._waiting_reads = []
        self._apply = None  # The machine has stopped its timers.
        if self.log.last_index > self.log.flushed_index:
            self.truncate_from(self.log.flushed_index + 1, "crash")

    def begin_stop(self) -> None:
        """Begin a clean shutdown."""

    def may_stop(self, waited_us: int) -> bool:
        """Return whether a clean shutdown has nothing more to wait for."""
        return True

    def finish_stop(self) -> None:
        """End a clean shutdown with the whole log on disk."""
        self.flush_at_once()

    def flush_at_once(self) -> None:
        """Flush the whole log without waiting for the disk."""
        while self.log.flushed_index < self.log.last_index:
            self.machine.disk.forget(self, 1)
            self.on_flushed(self.log.last_index)

    def has_rejoined(self, leader: Replica, index: int) -> bool:
        """Return whether this replica follows again after a restart, and has a leader's log up to `index`."""
        has_log = self.log.flushed_index >= index and self.log.term_at(index) == leader.log.term_at(index)
        return has_log and self.leader is not None and not self.is_rebuilding

    def erase(self, reason: str) -> None:
        """Lose the data. The term and the vote stay: a real replacement gets a new identity instead, which
        also keeps it from voting twice."""
        self._evaluator.forget()
        self.start_over(reason)
        self.led_term = 0
        self.is_rebuilding = True

    def copy_from(self, leader: Replica) -> None:
        """Prepare an erased replica to follow a leader when it starts."""
        leader.role.on_follower_erased(self.machine.name)

    def retire(self) -> None:
        """Stop all work, and keep the log."""
        if self.role.name == "leader":
            self.follow(None, "removed")
        self.become(Retired(self))
        self._waiting_reads = []
        self.machine.disk.release(self)
        if self._apply is not None:
            self._apply.cancel()
            self._apply = None

    def on_settings_changed(self) -> None:
        """React to a changed setting."""
        self.role.on_settings_changed()
        self.apply()

    def on_clock_changed(self, change: SpeedChange) -> None:
        """Move the deadlines that this replica has stored. Its timers have moved already."""
        self.role.on_clock_changed(change)

    def check_start(self) -> None:
        """Raise `CommandRefused` if this replica's server can't start."""

    def recover(self) -> None:
        """Start up after a crash, with what's on disk."""
        self.rebuild_store(min(self.applied_index, self.log.flushed_index))
        self.is_closed = self.is_rebuilding
        if self.is_rebuilding:
            self.record(RebuildStarted)
        self.leader = None
        self.restore_backup()
        self.resume()
        self.apply()
        self.begin_catch_up()

    def resume(self) -> None:
        """Lead or follow again after a crash. Under manual failover, a leader that knows of no replacement
        continues to lead, as PostgreSQL and MySQL do."""
        if self.machine.settings.failover == "manual" and self.led_term == self.term:
            self.lead(self.term, "resumed", ())
        else:
            self.follow(None, "")
            self.role.on_recovered()

    # --- helpers ----------------------------------------------------------------------------------

    def send(self, target: Address, message: Message) -> None:
        """Send a message about this shard."""
        self.machine.send(target, self.shard, message)

    def record(
        self,
        kind: Callable[[NodeId, int, *Facts], Event],
        *facts: *Facts,
    ) -> int:
        """Record an event about this replica, given its kind and the fields after `node` and `shard`.

        The most frequent events are recorded without it, because this call is slow."""
        return self.machine.record(kind(self.machine.name, self.shard, *facts))

    def readable_index_of_follower(self) -> int:
        """Return the last index on disk or, if the policy shows only committed entries, known to be
        committed."""
        if ACKNOWLEDGE_POLICIES[self.machine.settings.replication].readable == "committed":
            return self.commit_index
        return self.log.flushed_index

    def read_sources(self) -> ReadSources:
        """Return where a read without a session would get its answer, and change nothing."""
        if self.is_closed or not self.machine.reaches(self.machine.name):
            return ()
        return None if self._unsettled() else self.role.read_sources()

    def reached(self, nodes: Iterable[NodeId]) -> list[Replica]:
        """Return the replicas on those nodes that can answer this one. Only an observer can know that."""
        machines = (self.machine.simulation.nodes[name] for name in nodes if self.machine.reaches(name))
        return [each.replicas[self.shard] for each in machines if self.shard in each.replicas]

    def answer_read(self, source: Address, request: ClientRequest, is_first_try: bool = True) -> None:
        """Answer from this replica's own store, however old, once it includes everything the session has seen
        and is as fresh as the session asks."""
        if not self.placement.takes_reads(request.key):
            self.refuse_moved(source, request)
            return
        if self._has_replaced(request.token):
            self.send(source, ClientReply(request.operation, request.attempt, "gone", None, 0, None))
            return
        if obstacle := self._obstacle(request):
            if is_first_try:
                self.defer_read(request, *obstacle)
            self._waiting_reads.append((source, request))
            del self._waiting_reads[: -LIMITS.reads_waiting_max]
            return
        value, version = None, self.deleted.get(request.key, 0)
        if request.key in self.store:
            value, version, _ = self.store[request.key]
        self.machine.record(
            ReadAnswered(
                self.machine.name,
                self.shard,
                request.operation,
                request.key,
                value,
                version,
                self.applied_index,
            )
        )
        term = self.log.term_at(version)
        self.send(source, ClientReply(request.operation, request.attempt, "ok", value, version, None, term))

    def _has_replaced(self, token: Seen) -> bool:
        """Return whether an entry can't be in this log any more, because a later term begins before it."""
        return token.index > 0 and self.log.term_at(min(token.index, self.applied_index)) > token.term

    def _obstacle(self, request: ClientRequest) -> tuple[str, int] | None:
        """Return why a read has to wait, and for which index; None if it can be answered."""
        index = request.token.index
        if index > self.applied_index or self.log.term_at(index) != request.token.term:
            return "session", index
        return self._unsettled() or (None if self._is_fresh_enough(request) else ("staleness", 0))

    def _unsettled(self) -> tuple[str, int] | None:
        """Return why the store can't be shown to anybody yet, and for which index that waits."""
        arrival = self.placement.arrival
        if arrival.index and (self.log.term_at(self.applied_index), self.applied_index) < arrival:
            return "apply", arrival.index
        policy = ACKNOWLEDGE_POLICIES[self.machine.settings.replication]
        if policy.readable == "committed" and self.applied_index > self.commit_index:
            return "commit", self.applied_index  # Applied under a policy that shows entries earlier.
        return None

    def _is_fresh_enough(self, request: ClientRequest) -> bool:
        """Return whether this replica can prove that its state is no older than the request's bound. A tenth
        of the bound is a safety margin for clocks that differ, as with leases."""
        if request.staleness_bound_us is None:
            return True
        vouched_us = self.role.vouched_us()
        if vouched_us is None:
            return False
        return self.machine.elapsed_us(vouched_us) <= request.staleness_bound_us * 9 // 10

    def retry_reads(self) -> None:
        """Try the waiting reads again, now that more can be shown or proved."""
        if self._waiting_reads:
            waiting, self._waiting_reads = self._waiting_reads, []
            for source, request in waiting:
                self.answer_read(source, request, is_first_try=False)

    def defer_read(self, request: ClientRequest, reason: str, awaited_index: int) -> None:
        """Record that a read has to wait, and for what."""
        self.record(ReadDeferred, request.operation, request.key, reason, awaited_index, self.applied_index)

    def refuse_for_overload(self, source: Address, request: ClientRequest) -> None:
        """Refuse a request because too many wait already."""
        if self._is_first_copy(request):
            self.record(RequestRefused, request.operation, "queue full", None)
            self.send(source, ClientReply(request.operation, request.attempt, "busy", None, 0, None))

    def refuse_moved(self, source: Address, request: ClientRequest) -> None:
        """Refuse a request because its key is in another shard, or on its way there."""
        self.record(RequestRefused, request.operation, "key moved", None)
        self.send(source, ClientReply(request.operation, request.attempt, "moved", None, 0, None))

    def refuse(self, source: Address, request: ClientRequest, reason: str, leader: NodeId | None) -> None:
        """Tell a client that this node certainly hasn't accepted the request, and which node to try."""
        self.record(RequestRefused, request.operation, reason, leader)
        self.send(source, ClientReply(request.operation, request.attempt, "refused", None, 0, leader))
