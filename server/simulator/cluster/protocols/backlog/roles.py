"""The two roles of a Redis server."""

from __future__ import annotations

from bisect import bisect_left
from collections import deque
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING

from server.simulator.cluster.acknowledge import WaitCommand, wait_of
from server.simulator.cluster.events import (
    EntryAppended,
    EntryReceived,
    LeaderStarted,
    MasterLinkChanged,
    WriteAcknowledged,
)
from server.simulator.cluster.limits import LIMITS
from server.simulator.cluster.messages import Address, ClientReply, ClientRequest, LogEntry, Members, NodeId
from server.simulator.cluster.protocols.backlog.messages import (
    ConnectionReset,
    OffsetReport,
    Psync,
    Resync,
    StreamedWrites,
)
from server.simulator.cluster.role import LeaderRole, ReadSources, Role

if TYPE_CHECKING:
    from server.simulator.cluster.messages import InstallSnapshot
    from server.simulator.cluster.protocols.backlog.replica import BacklogReplica


@dataclass(slots=True, eq=False)
class OpenWrite:
    """A write whose client has no answer yet."""

    index: int
    source: Address
    request: ClientRequest
    wait: WaitCommand | None


class Master(LeaderRole):
    """Answers a write from memory. It never steps down by itself."""

    replica: BacklogReplica
    name = "leader"

    def __init__(self, replica: BacklogReplica) -> None:
        super().__init__(replica)
        self._unapplied: deque[OpenWrite] = deque()
        self._waiting: dict[OpenWrite, None] = {}
        """The writes whose clients are blocked in `WAIT` or `WAITAOF`, oldest first."""

    def start(self, how: str, votes: tuple[NodeId, ...]) -> None:
        """Open for writes at once."""
        self.replica.record(LeaderStarted, self.replica.term, how, votes)
        self.replica.feed.count()

    def serves(self, request: ClientRequest) -> bool:
        """Return True: every request takes a master's time."""
        return True

    def on_client_request(self, source: Address, request: ClientRequest) -> None:
        """Answer a read, or carry out a write and stream it."""
        replica, log = self.replica, self.replica.log
        if request.operation_kind == "read":
            replica.answer_read(source, request)
        elif replica.feed.is_refusing:
            replica.reject(source, request, "too few")
        else:
            entry = LogEntry(
                log.last_index + 1, replica.history, request.operation_kind,
                request.key, request.value, request.expected, request.operation,
            )  # fmt: skip
            log.append(entry)
            self.machine.record(EntryAppended(self.machine.name, replica.shard, entry))
            wait = self._wait_of(request)
            self._unapplied.append(OpenWrite(entry.index, source, request, wait))
            is_queued = self.send_queue.add(entry)
            replica.on_written()
            if not is_queued:
                replica.feed.send((entry,), wait is not None)

    def on_released(self, entries: tuple[LogEntry, ...]) -> None:
        """Stream the writes, and ask for the replicas' offsets if a client waits for them."""
        self.replica.feed.send(entries, any(each.wait for each in (*self._waiting, *self._unapplied)))

    def _wait_of(self, request: ClientRequest) -> WaitCommand | None:
        settings = self.machine.settings
        if request.replication is not None:
            return wait_of(request.replication)
        if settings.replication == "async":
            return None
        return WaitCommand(settings.semi_sync_followers, settings.semi_sync_timeout_us, None)

    def readable_index(self) -> int:
        """Return the end of the log: readers see a write while its client is still in `WAIT`."""
        return self.replica.executable_index

    def on_applied(self) -> None:
        """Answer the writes that are done, unless their clients go on to wait."""
        while self._unapplied and self._unapplied[0].index <= self.replica.applied_index:
            write = self._unapplied.popleft()
            if write.wait is None or write.index in self.replica.refused_cas or self._is_met(write):
                self._answer(write)
                continue
            self._waiting[write] = None
            if write.wait.timeout_us:
                self.machine.set_timer(write.wait.timeout_us, partial(self._end_wait, write))
            if len(self._waiting) > LIMITS.reads_waiting_max:
                del self._waiting[next(iter(self._waiting))]  # Its client gave up long ago.

    def on_flushed(self) -> None:
        """End the waits that needed this disk."""
        self.on_report()

    def on_report(self) -> None:
        """End the waits that have their count."""
        if self._waiting:
            for write in [each for each in self._waiting if self._is_met(each)]:
                self._end_wait(write)

    def _end_wait(self, write: OpenWrite) -> None:
        if write in self._waiting:
            del self._waiting[write]
            self._answer(write)

    def _holders(self, write: OpenWrite) -> list[NodeId]:
        needs_disk = write.wait is not None and write.wait.local is not None
        return [
            peer
            for peer, link in self.replica.feed.links.items()
            if (link.flushed_index if needs_disk else link.applied_index) >= write.index
        ]

    def _is_on_disk(self, write: OpenWrite) -> bool:
        return self.machine.settings.append_file and self.replica.log.flushed_index >= write.index

    def _is_error(self, wait: WaitCommand) -> bool:
        return bool(wait.local) and not self.machine.settings.append_file

    def _is_met(self, write: OpenWrite) -> bool:
        assert write.wait is not None
        has_copies = len(self._holders(write)) >= write.wait.replicas
        return self._is_error(write.wait) or (
            has_copies and self._is_on_disk(write) >= bool(write.wait.local)
        )

    def _answer(self, write: OpenWrite) -> None:
        """Say OK, with the count that `WAIT` returns. Too low a count is no error, and undoes nothing."""
        replica, request, index, wait = self.replica, write.request, write.index, write.wait
        if index in replica.refused_cas:
            found = replica.refused_cas[index]
            reply = ClientReply(request.operation, request.attempt, "failed", found, index, None)
            replica.send(write.source, reply)
            return
        name, term, count = self.machine.name, replica.history, None
        holders = [] if wait is None else sorted(self._holders(write))
        if wait is not None:
            on_disk = "" if wait.local is None else f"{self._is_on_disk(write):d} "
            count = "ERR" if self._is_error(wait) else f"{on_disk}{len(holders)}"
        self.machine.record(
            WriteAcknowledged(name, replica.shard, request.operation, index, term, (name, *holders))
        )
        replica.send(
            write.source, ClientReply(request.operation, request.attempt, "ok", count, index, None, term)
        )

    def on_members_wanted(self) -> None:
        """Count new replicas once they're online, and let go of those that leave. Nobody has to agree."""
        placement, name, links = self.replica.placement, self.machine.name, self.replica.feed.links
        wanted = placement.wanted_nodes(name)
        if wanted is None:
            return
        for peer in [each for each in links if each not in wanted]:
            self.replica.feed.close(peer, tells=False)
        online = (name, *(peer for peer, link in links.items() if link.is_online))
        counted = tuple(each for each in wanted if placement.nodes[each] or each in online)
        members = Members(counted, tuple(each for each in wanted if each not in counted))
        placement.show_members(name, members)
        placement.release(members)

    def stop(self) -> None:
        """Close the connections of the clients that still wait."""
        super().stop()
        for write in (*self._waiting, *self._unapplied):
            request = write.request
            self.replica.send(
                write.source, ClientReply(request.operation, request.attempt, "disconnected", None, 0, None)
            )
        self._waiting.clear()


class Copier(Role):
    """A replica: it copies one master, whatever that has, until it's given another."""

    replica: BacklogReplica
    name = "follower"

    def __init__(self, replica: BacklogReplica) -> None:
        super().__init__(replica)
        self.is_linked = False
        self.unlinked_since_us: int | None = None
        self._heard_us = 0
        self._asked_connection = 0
        self._owes_report = False

    def on_client_request(self, source: Address, request: ClientRequest) -> None:
        """Refuse writes, and answer reads unless the link is down and stale data isn't wanted."""
        if request.operation_kind != "read":
            self.replica.reject(source, request, "read only")
        elif request.leader_only:
            self.replica.reject(source, request, "follower")
        elif not self.read_sources():
            self.replica.reject(source, request, "no link")
        else:
            self.replica.answer_read(source, request)

    def read_sources(self) -> ReadSources:
        """Return this node, unless the link is down and stale data isn't wanted."""
        return super().read_sources() if self.is_linked or self.machine.settings.stale_reads else ()

    def readable_index(self) -> int:
        """Return the end of the log."""
        return self.replica.executable_index

    # --- the link -----------------------------------------------------------------------------------

    def set_link(self, is_linked: bool, reason: str) -> None:
        """Note that the link is up, or else begin a new connection."""
        replica = self.replica
        assert replica.upstream is not None
        self.unlinked_since_us = self.machine.now_us if self.is_linked and not is_linked else None
        self.is_linked, self._heard_us = is_linked, self.machine.now_us
        replica.record(MasterLinkChanged, replica.upstream, "up" if is_linked else "down", reason)
        if not is_linked:
            replica.connection += 1
            self._ask()

    def _ask(self) -> None:
        replica = self.replica
        is_repeated, self._asked_connection = self._asked_connection > 0, replica.connection
        self._tell(Psync(replica.connection, replica.history, replica.log.last_index, is_repeated))

    def _tell(self, message: Psync | OffsetReport | ConnectionReset) -> None:
        if (upstream := self.replica.upstream) in self.machine.simulation.nodes and upstream is not None:
            self.replica.send(upstream, message)

    def tick(self) -> None:
        """Report the offset, give up on a silent master, or try again to connect."""
        if not self.is_linked:
            self._ask()
        elif self.machine.elapsed_us(self._heard_us) > self.machine.settings.link_timeout_us:
            self.stop()
            self.set_link(False, "timeout")
        else:
            self._report(False)

    def on_reset(self) -> None:
        """Connect again: at once if the link was up, or else with the next tick."""
        if self.is_linked:
            self.set_link(False, "closed")
        else:
            self.replica.connection += 1

    def stop(self) -> None:
        """Hang up."""
        self._tell(ConnectionReset(self.replica.connection, True))

    def _report(self, is_asked: bool) -> None:
        replica = self.replica
        flushed_index = replica.log.flushed_index if self.machine.settings.append_file else 0
        self._tell(OffsetReport(replica.connection, replica.applied_index, flushed_index, is_asked))

    def on_applied(self) -> None:
        """Report the offset if the master has asked for it."""
        if self._owes_report and self.is_linked and self.replica.applied_index == self.replica.log.last_index:
            self._owes_report = False
            self._report(True)

    def on_flushed(self) -> None:
        """Report a flush of the append-only file, for `WAITAOF`."""
        if self.is_linked and self.machine.settings.append_file:
            self._report(False)

    # --- data ---------------------------------------------------------------------------------------

    def on_resync(self, source: NodeId, message: Resync) -> None:
        """Take the missing writes, or replace all data by the master's."""
        replica, snapshot = self.replica, message.snapshot
        if self.is_linked:
            return
        if snapshot and replica.peer(source).log.term_at(snapshot.last_index) != _last_term(snapshot):
            return  # The master has died since. A large transfer would have broken off.
        if message.term > replica.term:
            replica.advance_term(message.term)
        if snapshot is not None:
            self._discard(source, snapshot, message.rest)
        if snapshot is not None or message.history != replica.history:
            replica.begin_history(message.history, is_continued=snapshot is None)
        self._receive(message.rest)
        if snapshot is not None:
            replica.backlog_index = replica.log.last_index
            replica.save()  # The copy arrives as a file.
        self._asked_connection = 0
        self.set_link(True, "opened")
        self._report(False)

    def _discard(self, source: NodeId, snapshot: InstallSnapshot, rest: tuple[LogEntry, ...]) -> None:
        """Drop what the master's copy lacks. Redis drops everything and loads the rest again."""
        replica, log, base = self.replica, self.replica.log, snapshot.last_index

        def differs(index: int) -> bool:
            if index > base:
                return rest[index - base - 1].term != log.term_at(index)
            return max(term for first, term in snapshot.terms if first <= index) != log.term_at(index)

        shared = bisect_left(range(1, min(log.last_index, base + len(rest)) + 1), True, key=differs)
        if shared < log.snapshot_index:
            replica.start_over("conflict")
        elif shared < log.last_index:
            replica.truncate_from(shared + 1, "conflict")
        if log.last_index < base:
            replica.install(source, snapshot)

    def on_stream(self, message: StreamedWrites) -> None:
        """Carry out the master's writes."""
        if self.is_linked:
            self._heard_us = self.machine.now_us
            self._owes_report |= message.wants_ack
            self._receive(message.entries)
            if self._owes_report:
                self.on_applied()

    def _receive(self, entries: tuple[LogEntry, ...]) -> None:
        replica, log = self.replica, self.replica.log
        first_index = log.last_index + 1
        for entry in entries:
            if entry.index == log.last_index + 1:  # After a gap, it will be sent again.
                log.append(entry)
                self.machine.record(EntryReceived(self.machine.name, replica.shard, entry))
        if replica.feed.links:
            replica.feed.send(log.slice(first_index, log.last_index))
        replica.on_written()


def _last_term(snapshot: InstallSnapshot) -> int:
    return snapshot.last_term if snapshot.terms else 0
