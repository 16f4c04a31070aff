"""The watcher that works with every driver: it polls each node and infers the rest.

A subclass can see more, for example by reading the replication stream in `tap`.
"""

from __future__ import annotations

import threading
import time
from contextlib import suppress
from functools import partial
from typing import ClassVar

from server.hosts.real_servers.clients import RealOperation
from server.hosts.real_servers.cluster import RealCluster
from server.hosts.real_servers.links import StreamWatcher
from server.hosts.real_servers.live.journal import Journal, Report
from server.hosts.real_servers.live.mirror import Mirror, MirroredNode
from server.hosts.real_servers.live.operations import Exchanges
from server.hosts.real_servers.problems import ServerProblem
from server.simulator.cluster import commands
from server.simulator.cluster.commands import Command, CommandRefused
from server.simulator.cluster.messages import Address, LogEntry, NodeId

POLL_SECONDS = 0.05
TAKEOVER_US = 2_000_000
"""How long an elected leader may take to show the entries that it has inherited."""


class PollWatcher:
    """Watches one cluster. `poll`, `tap` and `report_…` run in other threads, so they only post reports."""

    seen: ClassVar[tuple[str, ...]] = (
        "Every request and answer: the clients are ours.",
        "Which writes each node shows, and whether it leads: we ask up to 20 times a second.",
    )
    inferred: ClassVar[tuple[str, ...]] = (
        "The logs. An entry appears once a node shows or confirms its write, which is later than it arrived.",
        "The order of writes that overlap, and the terms, which count the leaders we've seen.",
    )
    unseen: ClassVar[tuple[str, ...]] = (
        "Messages between nodes, including votes.",
        "Entries that a node stores but doesn't show yet.",
    )
    load_per_second_max: ClassVar[int] = 50
    sees_order: ClassVar[bool] = False
    """True if it can tell the order of writes that overlap."""
    shows_all_written: ClassVar[bool] = True
    """True if readers see every write that the driver's `written` lists."""

    cluster: RealCluster

    def __init__(self, journal: Journal, *, has_elections: bool) -> None:
        self.journal = journal
        self.has_elections = has_elections
        self.mirror = Mirror(journal, RealCluster.nodes)
        self.exchanges = Exchanges(self)
        self.last_command: Command | None = None
        self.command_event: int | None = None
        self.load_event: int | None = None
        """The last command that started background traffic."""
        self.change_count = 0
        """Goes up before and after each command that changes the cluster, so it's odd during one."""
        self.is_busy = False
        """True under heavy background traffic."""
        self._claimed_us: dict[NodeId, int] = {}

    def begin(self, cluster: RealCluster) -> None:
        """Start polling. Each node has its own thread, because a paused one answers nobody."""
        self.cluster = cluster
        for name in cluster.nodes:
            threading.Thread(target=self._keep_polling, args=(name,), daemon=True).start()

    def _keep_polling(self, name: NodeId) -> None:
        while not self.cluster.clients.is_closed:
            change_count = self.change_count
            # An answer that overlaps a command could describe the time before it.
            if change_count % 2 == 0 and (report := self._ask(name)) and change_count == self.change_count:
                self.journal.post(report)
            time.sleep(POLL_SECONDS)

    def _ask(self, name: NodeId) -> Report | None:
        with suppress(ServerProblem, CommandRefused, OSError):
            if self.cluster.states[name] == "up":
                return self.poll(self.mirror.nodes[name])
        return None

    # --- in any thread ------------------------------------------------------------------------------

    def tap(self, source: Address, target: Address, is_from_caller: bool) -> StreamWatcher | None:
        """Return a reader for one direction of a new connection between nodes, if there is one."""
        return None

    def poll(self, node: MirroredNode) -> Report:
        """Ask a node, and return the report of its answers. Raises `ServerProblem`."""
        return partial(self._on_polled, node, self.cluster.leads(node.name), self.cluster.written(node.name))

    def report_files(self) -> None:
        """Report what's new in the servers' files. No command runs at the same time."""

    def report_command(self, command: Command, began_us: int) -> None:
        """Report what a command that has just finished did to roles and logs."""
        if not self.has_elections:
            for report in filter(None, map(self._ask, self.cluster.nodes)):
                self.journal.post(partial(self.as_effect, report))

    def report_operation(self, operation: RealOperation, *, is_background: bool) -> None:
        """Report that an operation has started or ended. An OK may be the first sign of a new leader."""
        is_written = operation.outcome == "ok" and operation.kind != "read"
        if is_written and self.has_elections and operation.node != self.mirror.newest.name:
            for report in filter(None, map(self._ask, self.cluster.nodes)):
                self.journal.post(report)
            time.sleep(0.001)  # The answer is dated a little earlier than now.
        self.exchanges.report(operation, is_background=is_background)

    # --- inside a report ----------------------------------------------------------------------------

    def as_effect(self, report: Report) -> None:
        """Carry out a report as the effect of the last command."""
        self.journal.cause = self.command_event
        report()

    def writer(self, asked: MirroredNode) -> MirroredNode:
        """Return the node that appended a write that `asked` has accepted: a follower may pass it on."""
        return self.mirror.newest if self.has_elections and not asked.is_leader else asked

    def holders(self, leader: MirroredNode, entry: LogEntry) -> list[NodeId] | None:
        """Return the followers that have confirmed an entry, or None if we can't see that."""
        return None

    def on_acknowledged(self, node: MirroredNode, entry: LogEntry, operation: RealOperation) -> None:
        """Infer what must have happened before a node said OK."""
        self.mirror.flush(node, entry.index, is_inferred=True)

    def on_killed(self, node: MirroredNode) -> None:
        """Infer what a node has lost with its memory."""

    def catch_up(self, node: MirroredNode, key: str, value: str | None) -> LogEntry | None:
        """Advance a node to the entry that a read has seen before any poll did, and return that entry."""
        leader = self.mirror.nodes[node.leader or self.mirror.newest.name]
        for number in list(self.exchanges.open):
            operation = self.cluster.clients.operations[number - 1]
            if (operation.kind, operation.key, operation.value) == ("write", key, value):
                self.exchanges.entry(leader, number)
        log = leader.log if node.shared_index(leader.log) == len(node.log) else node.log
        entry = next(
            (each for each in log[node.applied_index :] if (each.key, each.value) == (key, value)), None
        )
        if entry is not None:
            self.reach(node, log, entry.index, is_inferred=True)
        return entry

    def reach(
        self,
        node: MirroredNode,
        log: list[LogEntry],
        index: int,
        *,
        is_shown: bool = True,
        is_inferred: bool = False,
    ) -> None:
        """Note that a node has a log up to `index`."""
        mirror, cause = self.mirror, self.journal.cause
        if index > len(node.log):
            mirror.offer(node, log, index)
            mirror.receive(node, index, is_inferred=True)
        index = min(index, node.shared_index(log))
        mirror.flush(node, index, is_inferred=True)
        if is_shown:
            mirror.apply(node, index, is_inferred=is_inferred)
        self.journal.cause = cause

    def _on_polled(self, node: MirroredNode, leads: bool, written: set[int]) -> None:
        newest = self.mirror.newest
        if leads:
            self.note_leader(node, written)
        else:
            self._claimed_us.pop(node.name, None)
            self.note_written(node, written)
            # We know whom it follows once it shows that leader's entries.
            is_following = node is not newest and node.term == newest.term
            self.mirror.follow(node, newest.name if is_following else None, "unseen")
        self.mirror.believe(node, node.name if leads else None)

    def note_leader(self, node: MirroredNode, written: set[int]) -> None:
        """Note that a node leads and has these writes. It has appended those that we haven't seen yet."""
        fresh = sorted(written.difference(self.mirror.entries))
        if not node.is_leader:
            self.note_written(node, written)
            self._take_over(node, has_written=bool(fresh))
        for number in fresh:
            self.exchanges.entry(node, number)
        self.note_written(node, written)

    def note_written(self, node: MirroredNode, written: set[int]) -> None:
        """Bring a node's log in line with the writes that it has."""
        entries = self.mirror.entries
        last, log = next((entries[each] for each in reversed(entries) if each in written), (None, node.log))
        shared_index = node.shared_index(self.mirror.newest.log)
        if not node.is_leader and (extra := node.log[shared_index:]):
            kept = [each.index for each in extra if each.operation in written]
            if not kept and (self.has_elections or extra[0].index <= node.applied_index):
                self.mirror.truncate(node, shared_index, "conflict")
            elif kept and last is not None and last.term > extra[-1].term:
                self.mirror.truncate(node, shared_index, "errant")
        if last is not None:
            self.reach(node, log, last.index, is_shown=self.shows_all_written)

    def _take_over(self, node: MirroredNode, *, has_written: bool) -> None:
        if not self.has_elections:
            is_named = isinstance(self.last_command, commands.Promote | commands.Switchover)
            self.mirror.lead(node, appointment(self.last_command) if is_named else "resumed")
            return
        # If it hid an acknowledged write for just a moment, the judges would call that write lost.
        before = self.mirror.newest.log
        waited_us = self.journal.now_us - self._claimed_us.setdefault(node.name, self.journal.now_us)
        is_complete = not self.shows_all_written or node.shared_index(before) == len(before)
        if has_written or is_complete or waited_us >= TAKEOVER_US:
            del self._claimed_us[node.name]
            self.mirror.lead(node, "unseen")


def appointment(command: Command | None) -> str:
    """Return how a command has made a node the leader."""
    return "handed over" if isinstance(command, commands.Switchover) else "promoted"
