"""Turns what our own clients ask and hear into events. The server's half of each exchange is inferred."""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING

from server.hosts.real_servers.clients import RealOperation
from server.hosts.real_servers.live.mirror import MirroredNode
from server.simulator.cluster import events
from server.simulator.cluster.messages import ClientReply, ClientRequest, LogEntry

if TYPE_CHECKING:
    from server.hosts.real_servers.live.watcher import PollWatcher


@dataclass(slots=True)
class Exchange:
    """The messages of an operation that hasn't ended."""

    request: events.MessageSent
    is_background: bool
    arrival: int | None = None
    """The event at which the request arrived."""
    reply: events.MessageSent | None = None
    version: int | None = None
    """The entry that it wrote or read, once it's answered."""


class Exchanges:
    """Follows every operation from its start to its end."""

    def __init__(self, watcher: PollWatcher) -> None:
        self.watcher, self.journal, self.mirror = watcher, watcher.journal, watcher.mirror
        self.open: dict[int, Exchange] = {}
        self.started_us: dict[int, int] = {}
        """The start of each operation that hasn't ended. It's known before its report is carried out."""
        self._known: dict[str, str] = {}
        """The node that last accepted a write of each client."""

    def report(self, operation: RealOperation, *, is_background: bool) -> None:
        """Report, from any thread, that an operation has just started or ended."""
        journal, now_us = self.journal, self.journal.clock_us()
        if operation.outcome == "pending":
            self.started_us[operation.number] = now_us
            journal.post(partial(self._start, operation, operation.node, is_background), now_us)
            return
        if operation.outcome == "ok":
            answered_us = now_us - journal.latency_us(operation.node, operation.client)
            journal.post(partial(self._answer, operation), answered_us)
        journal.post(partial(self._end, operation), now_us)

    def entry(self, node: MirroredNode, number: int, *, is_inferred: bool = True) -> LogEntry:
        """Return the entry of a write. If it has none yet, this node appends it."""
        if number not in self.mirror.entries:
            operation = self.watcher.cluster.clients.operations[number - 1]
            self._arrive(operation)
            self.mirror.append(node, operation, is_inferred=is_inferred)
        return self.mirror.entries[number][0]

    def _start(self, operation: RealOperation, node: str, is_background: bool) -> None:
        self.journal.cause = self.watcher.load_event if is_background else self.watcher.command_event
        asked = operation.kind, operation.key, operation.value, None
        started = events.OperationStarted(
            operation.number, operation.client, *asked, node, operation.replication
        )
        self.journal.record(started)
        request = self.mirror.send(operation.client, node, ClientRequest(operation.number, 1, *asked, False))
        self.open[operation.number] = Exchange(request, is_background)
        if self.mirror.nodes[node].state == "dead":
            self.journal.drop(request, "dead")

    def _arrive(self, operation: RealOperation) -> None:
        """Let a request arrive, now that it has had an effect, and make that the cause of what follows."""
        exchange, journal = self.open.get(operation.number), self.journal
        if exchange is None:
            return
        if exchange.arrival is None:
            request, node = exchange.request, operation.node
            if request.target != node:
                if request.message_id in journal.flights:
                    journal.deliver(request, is_inferred=True)
                retried = events.OperationRetried(
                    operation.number, operation.client, 2, node, "no leader known"
                )
                journal.record(retried, is_inferred=True)
                request = journal.send(operation.client, node, request.message, is_inferred=True)
            exchange.arrival = journal.deliver(request, is_inferred=True)
        journal.cause = exchange.arrival

    def _answer(self, operation: RealOperation) -> None:
        exchange, node = self.open.get(operation.number), self.mirror.nodes[operation.node]
        if exchange is None or exchange.version is not None:
            return
        self._arrive(operation)
        answer = self._answer_read if operation.kind == "read" else self._acknowledge
        exchange.version = answer(node, operation)
        if exchange.is_background and self.watcher.is_busy:
            return  # Heavy traffic is drawn as a flow, without its answers.
        outcome = "warning" if operation.says else "ok"
        reply = ClientReply(operation.number, 1, outcome, operation.result, exchange.version, None)
        exchange.reply = self.journal.send(node.name, operation.client, reply, is_inferred=True)

    def _acknowledge(self, node: MirroredNode, operation: RealOperation) -> int:
        node = self.watcher.writer(node)
        if not (node.is_leader or self.watcher.has_elections or operation.number in self.mirror.entries):
            self.mirror.write_errant(node, operation)
            return 0
        entry = self.entry(node, operation.number)
        self.watcher.on_acknowledged(node, entry, operation)
        if (holders := self.watcher.holders(node, entry)) is not None:
            facts = operation.number, entry.index, entry.term, (node.name, *holders)
            self.journal.record(events.WriteAcknowledged(node.name, 0, *facts), is_inferred=True)
        return entry.index

    def _answer_read(self, node: MirroredNode, operation: RealOperation) -> int:
        """Find the entry that a read saw. The node may be a little ahead of our picture, or behind it."""
        key, value = operation.key, operation.result
        entry, applied_index = node.store.get(key), node.applied_index
        if (entry and entry.value) != value:
            older = [each for each in node.log[:applied_index] if each.key == key]
            entry = self.watcher.catch_up(node, key, value)
            applied_index = node.applied_index
            if entry is None:
                while older and older[-1].value != value:
                    applied_index = older.pop().index - 1
                entry = older[-1] if older else None
        version = entry.index if entry else 0
        self._arrive(operation)
        answered = events.ReadAnswered(node.name, 0, operation.number, key, value, version, applied_index)
        self.journal.record(answered, is_inferred=True)
        return version

    def _end(self, operation: RealOperation) -> None:
        journal, is_ok = self.journal, operation.outcome == "ok"
        if is_ok:
            self._answer(operation)
        exchange = self.open.pop(operation.number)
        del self.started_us[operation.number]
        request = exchange.request
        journal.cause = request.sequence
        if exchange.reply is not None:
            journal.deliver(exchange.reply)
        elif request.message_id in journal.flights:
            journal.deliver(request, is_inferred=True)
        is_write = operation.kind != "read"
        if is_ok and is_write and self._known.get(operation.client, "A") != operation.node:
            self._known[operation.client] = operation.node
            journal.record(events.LeaderLearned(operation.client, 0, operation.node))
        result = operation.outcome, operation.result, exchange.version or 0, operation.node if is_ok else None
        journal.record(events.OperationEnded(operation.number, operation.client, *result))
        if operation.says and not exchange.is_background:
            journal.record(events.Remark(f"Client {operation.client} is told: “{operation.says}”"))
