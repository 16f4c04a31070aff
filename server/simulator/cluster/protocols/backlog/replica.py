"""A Redis server: its replication ID, its files, and the role that its configuration gives it."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from server.simulator.cluster.actor_profiles import SENTINELS
from server.simulator.cluster.actors import ActorFactory
from server.simulator.cluster.events import LeaderStarted, LogTruncated
from server.simulator.cluster.limits import BACKLOG_ENTRY_BYTES, LIMITS, MILLISECOND, NODE_LETTERS, SECOND
from server.simulator.cluster.log import recyclable_index
from server.simulator.cluster.messages import Address, InstallSnapshot, Message, NodeId, Signal
from server.simulator.cluster.protocols.backlog.feed import Downstream, Feed
from server.simulator.cluster.protocols.backlog.messages import (
    NO_OFFSET,
    ConnectionReset,
    Hello,
    OffsetReport,
    Pong,
    Psync,
    ReplicaOf,
    Resync,
    StreamedWrites,
)
from server.simulator.cluster.protocols.backlog.roles import Copier, Master
from server.simulator.cluster.protocols.backlog.sentinel import Sentinel
from server.simulator.cluster.replica import Replica
from server.simulator.cluster.role import Role
from server.simulator.cluster.settings import Settings

if TYPE_CHECKING:
    from server.simulator.cluster.machine import Node

SAVE_POINTS: dict[str, tuple[tuple[int, int], ...]] = {
    "none": (),
    "hourly": ((3600, 1), (300, 100), (60, 10_000)),
    "quarter-hourly": ((900, 1), (300, 10), (60, 10_000)),
    "every-minute": ((60, 1),),
    "every-second": ((1, 1),),
}
"""For each value of `snapshots`: the seconds and the changes after which a node saves its data."""
SHUTDOWN_TIMEOUT_US = 10 * SECOND
"""How long a master that shuts down waits for its replicas (`shutdown-timeout`)."""


class BacklogReplica(Replica):
    """One server. Its log stands for its data, and the flushed part for its dump or append-only file.

    An entry's term is the replication ID under which it was written. A replica's term only tells observers
    which master was promoted last: no server ever compares terms."""

    needs_majority = False
    has_connections = True
    applies_unflushed = True
    empty_start_refusal = ""

    def __init__(self, machine: Node, shard: int) -> None:
        super().__init__(machine, shard)
        self.upstream: NodeId | None = None
        """`replicaof` in its configuration file."""
        self.connection = 0
        """The number of its newest connection to a master."""
        self.history = 0
        """`master_replid`; 0 if no other node could know it."""
        self.earlier_history = self.earlier_index = 0
        """`master_replid2`, and the index up to which it's valid."""
        self.backlog_index = 0
        """The backlog has only entries after this one: it isn't saved or copied."""
        self.feed = Feed(self)
        self._hello = Hello(0, self.placement.first_leader)
        self.has_offset = True
        """False from a start without a replication ID until it has one. Its data doesn't tell the offset."""
        self._saved_history = self._saved_index = self._saved_us = 0
        self._dump: InstallSnapshot | None = None
        """The saved data, once the log no longer reaches back to it."""
        self._has_append_file = machine.settings.append_file
        """The setting when it last ran."""

    @staticmethod
    def actors(settings: Settings) -> tuple[ActorFactory, ...]:
        """Return the Sentinels."""
        return tuple(partial(Sentinel, address=each) for each in SENTINELS) if settings.watchers else ()

    def peer(self, name: NodeId) -> BacklogReplica:
        """Return another server, for what TCP would know about it."""
        peer = self.machine.simulation.nodes[name].replicas[self.shard]
        assert isinstance(peer, BacklogReplica)
        return peer

    def received_over(self, connection: int) -> int | None:
        """Return the end of this log, if that connection is open and its resync has arrived."""
        is_open = isinstance(self.role, Copier) and self.role.is_linked and connection == self.connection
        return self.log.last_index if is_open else None

    @property
    def has_stream(self) -> bool:
        """True if a replica can copy this node: it's a master, or linked to one."""
        return self.role.name == "leader" or self.received_over(self.connection) is not None

    # --- messages -----------------------------------------------------------------------------------

    def on_signal(self, source: Address, message: Signal) -> None:
        """Pass a message to the end of the connection that it's for, or obey a Sentinel."""
        role = self.role
        if type(message) is StreamedWrites or type(message) is Resync:
            if not isinstance(role, Copier) or message.connection != self.connection:
                self.send(source, ConnectionReset(message.connection, True))
            elif isinstance(message, StreamedWrites):
                role.on_stream(message)
            else:
                role.on_resync(source, message)
        elif type(message) is OffsetReport:
            self.feed.on_report(source, message)
            if isinstance(role, Master):
                role.on_report()
        elif type(message) is Hello:
            self._answer_sentinel(source, message)
        elif type(message) is Psync:
            self.feed.on_psync(source, message)
        elif type(message) is ConnectionReset:
            if message.is_from_replica:
                self.feed.on_reset(source, message)
            elif isinstance(role, Copier) and message.connection == self.connection:
                role.on_reset()
        elif type(message) is ReplicaOf and message.master != self.upstream:
            if message.master is None:
                self.promote(self.placement.issue_term(), "chosen")
            else:
                if isinstance(role, Master):
                    self.history = 0  # Sentinels' hellos have moved its offset past the new master's.
                self.follow(message.master, "sentinel")
                if message.master in self.machine.simulation.nodes:
                    self.peer(message.master).reclaim()

    def _answer_sentinel(self, sentinel: Address, hello: Hello) -> None:
        if hello.epoch > self._hello.epoch:
            self._hello = hello
        since_us = self.role.unlinked_since_us if isinstance(self.role, Copier) else None
        unlinked_us = 0 if since_us is None else self.machine.elapsed_us(since_us)
        priority = self.machine.settings.promotion_rank
        offset = self.log.last_index if self.has_offset else NO_OFFSET
        self.send(sentinel, Pong(self.upstream, offset, priority, unlinked_us, self._hello))

    def on_undelivered(self, source: Address, message: Message) -> None:
        """Reset the connections of a process that has died."""
        super().on_undelivered(source, message)
        if isinstance(message, StreamedWrites | Resync | OffsetReport):
            self.send(source, ConnectionReset(message.connection, not isinstance(message, OffsetReport)))

    def _obstacle(self, request: object) -> None:
        """Never make a read wait: Redis has no sessions."""

    # --- roles --------------------------------------------------------------------------------------

    def make_leader(self) -> Master:
        """Return a master."""
        return Master(self)

    def make_follower(self) -> Copier:
        """Return a replica."""
        return Copier(self)

    def begin(self, leader: NodeId) -> None:
        """Open a run in which the first full resync is over."""
        name, self.history = self.machine.name, 1
        if name == leader:
            for peer in self.voting_peers:
                self.feed.links[peer] = Downstream(1, 0, is_streaming=True, is_online=True)
        else:
            self.upstream, self.connection, self._saved_history = leader, 1, 1
            super().follow(leader, "")
            assert isinstance(self.role, Copier)
            self.role.set_link(True, "new")
        # Servers don't count their seconds in step.
        self.machine.set_timer((900 + 10 * NODE_LETTERS.index(name)) * MILLISECOND, self._tick)

    def join(self, leader: NodeId | None) -> None:
        """Start empty, as a replica of the present master."""
        self.upstream = leader
        self.resume()

    def follow(self, leader: NodeId | None, reason: str) -> None:
        """Carry out `REPLICAOF`."""
        if isinstance(self.role, Copier):
            self.role.stop()
        super().follow(leader, reason)
        self.upstream, self.led_term = leader, 0
        self.feed.count()
        assert isinstance(self.role, Copier)
        self.role.set_link(False, "new")

    def rejoin(self, leader: NodeId, term: int) -> None:
        """Copy the master that an operator names."""
        self.follow(leader, "operator")

    def follows(self, leader: NodeId) -> bool:
        """Return whether this is a replica of that master."""
        return self.upstream == leader

    def promote(self, term: int, how: str = "promoted") -> None:
        """Carry out `REPLICAOF NO ONE`. The old master doesn't hear of it."""
        self.begin_history(term, is_continued=True)
        self.lead(term, how, ())
        self.upstream = None

    def reclaim(self) -> None:
        """Count as the leader again if the Sentinels have stayed with this master, and no other counts."""
        if self.role.name == "leader" and self.machine.simulation.leadership.leader() is None:
            self.advance_term(self.placement.issue_term())
            self.record(LeaderStarted, self.term, "kept", ())

    def begin_history(self, history: int, is_continued: bool) -> None:
        """Take a new replication ID. Replicas have to connect again to learn it (`shiftReplicationId`)."""
        self.earlier_history, self.earlier_index = self.history if is_continued else 0, self.log.last_index
        self.history, self.has_offset = history, True
        self.feed.close_all()

    def resume(self) -> None:
        """Start as the configuration file says. Only a dump remembers the replication ID and the offset."""
        self._load_file()
        self.history = 0 if self._has_append_file else self._saved_history
        self.has_offset = self.history > 0
        self.earlier_history, self.backlog_index = 0, self.log.last_index
        self._saved_us = self.machine.now_us
        if self.upstream is not None:
            self.follow(self.upstream, "")
        else:
            self.begin_history(self.placement.issue_term(), is_continued=True)
            is_newest = self.machine.simulation.leadership.newest[self.shard][0] == self.machine.name
            self.lead(self.history if is_newest else self.term, "resumed", ())
            self.led_term = self.history
        self.machine.set_timer(SECOND, self._tick)

    def _tick(self) -> None:
        """Do what's due once a second (`serverCron`)."""
        settings, role = self.machine.settings, self.role
        self.machine.set_timer(SECOND, self._tick)
        self.feed.tick(pings=isinstance(role, Master))
        if isinstance(role, Copier):
            role.tick()
        elif not all(self.placement.nodes.values()):
            role.on_members_wanted()
        age_us, changes = self.machine.elapsed_us(self._saved_us), self.log.last_index - self._saved_index
        if any(age_us > seconds * SECOND and changes >= n for seconds, n in SAVE_POINTS[settings.snapshots]):
            self.save(flushes=not settings.append_file)
        if settings.append_file and settings.append_flush == "every-second":
            self.flush()

    def on_settings_changed(self) -> None:
        """Count the good replicas again, and write or close the append-only file. Neither saves a dump."""
        if not self.role.name:
            return
        if self._has_append_file != self.machine.settings.append_file:
            self._has_append_file = self.machine.settings.append_file
            self.flush_at_once()
        self.feed.count()
        self.on_written()

    # --- memory and files ---------------------------------------------------------------------------

    @property
    def _flushes_each(self) -> bool:
        return self.machine.settings.append_file and self.machine.settings.append_flush == "always"

    @property
    def executable_index(self) -> int:
        """The last entry that may take effect: with `appendfsync always`, only what's on disk."""
        return self.log.flushed_index if self._flushes_each else self.log.last_index

    @property
    def is_storing(self) -> bool:
        """True while an entry has yet to take effect. Most never reach the disk."""
        return self.applied_index < self.log.last_index

    def on_written(self) -> None:
        """Carry out new entries."""
        if self._flushes_each:
            self.flush()
        self.apply()
        if len(self.log.entries) > LIMITS.log_entries_kept_max:
            self._forget_oldest()

    def _forget_oldest(self) -> None:
        log, backlog_count = self.log, self.machine.settings.backlog_bytes // BACKLOG_ENTRY_BYTES
        kept = min(max(LIMITS.log_entries_kept_max, backlog_count), LIMITS.log_entries_max)
        index = recyclable_index(log.snapshot_index, self.applied_index, log.last_index, kept)
        if index > log.flushed_index and self.machine.settings.append_file:
            self.flush_at_once()
        if index > self._saved_index >= log.snapshot_index:
            self.compact(self._saved_index)
            self._dump = self.snapshot()
        self.compact(index)

    def save(self, flushes: bool = True) -> None:
        """Write a dump, with the replication ID. `flushes` is false if the next start wouldn't read it."""
        if flushes:
            self.flush_at_once()
        self._saved_history, self._saved_index = self.history, self.log.last_index
        self._saved_us, self._dump = self.machine.now_us, None

    def _load_file(self) -> None:
        """Read only the file that `appendonly` names now, even if there's none (`loadDataFromDisk`)."""
        had_append_file, self._has_append_file = self._has_append_file, self.machine.settings.append_file
        if had_append_file and not self._has_append_file:
            self._fall_back()
        elif self._has_append_file and not had_append_file and self.log.last_index:
            self.start_over("crash")

    def start_over(self, reason: str) -> None:
        """Forget the dump, too."""
        super().start_over(reason)
        self._saved_history, self._saved_index, self._dump = 0, 0, None

    def crash(self) -> None:
        """Lose all that isn't in a file. The operating system still writes out the append-only file."""
        self.become(Role(self))
        self.feed.close_all()
        self.feed.count()
        if self.machine.settings.append_file:
            self.flush_at_once()
        else:
            self._fall_back()
        super().crash()

    def _fall_back(self) -> None:
        """Go back to the dump, which may be older than the oldest entry in the log."""
        if self._saved_index >= self.log.snapshot_index:
            if self._saved_index < self.log.last_index:
                self.truncate_from(self._saved_index + 1, "crash")
            return
        dump = self._dump
        assert dump is not None
        lost = self._replace_log(dump.last_index, dump.terms, (0, None))
        self._snapshot = (
            {key: (value, index, term) for key, value, index, term in dump.store},
            dict(dump.deleted),
        )
        self.commit_index = min(self.commit_index, dump.last_index)
        self.record(LogTruncated, dump.last_index + 1, lost, "crash")
        self.rebuild_store(dump.last_index)

    def begin_stop(self) -> None:
        """Take no more clients, and ask the replicas how far they are."""
        self.is_closed = True
        self.feed.send((), wants_ack=True)

    def may_stop(self, waited_us: int) -> bool:
        """Wait a while for replicas that lag."""
        last_index, links = self.log.last_index, self.feed.links.values()
        return waited_us >= SHUTDOWN_TIMEOUT_US or all(link.applied_index >= last_index for link in links)

    def finish_stop(self) -> None:
        """Save the data, unless persistence is off altogether."""
        if self.machine.settings.snapshots != "none":
            self.save()

    def has_rejoined(self, leader: Replica, index: int) -> bool:
        """Return whether its link is up, and it has the master's data up to `index`."""
        return self.has_stream and self.log.term_at(index) == leader.log.term_at(index)

    def erase(self, reason: str) -> None:
        """Lose the data files. It starts all the same, even as a master."""
        super().erase(reason)
        self.is_rebuilding = False

    def copy_from(self, leader: Replica) -> None:
        """Start as that master's replica."""
        self.upstream = leader.machine.name
