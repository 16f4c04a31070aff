"""One direction of a replication connection, as messages on the diagram."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections import deque
from functools import partial

from server.hosts.real_servers.live.watcher import PollWatcher
from server.simulator.cluster.events import MessageSent
from server.simulator.cluster.messages import AppendEntries, AppendEntriesReply, NodeId

BUSY_GAP_US = 25_000
"""Under heavy traffic, the messages of this much time are drawn as one."""
MERGED = "Single messages under heavy traffic: those within 25 ms are drawn as one."
Passing = AppendEntries | AppendEntriesReply


class Stream(ABC):
    """Takes the bytes that pass a proxy. A subclass knows the protocol."""

    def __init__(self, watcher: PollWatcher, source: NodeId, target: NodeId) -> None:
        self.watcher, self.journal, self.mirror = watcher, watcher.journal, watcher.mirror
        self.source, self.target = self.mirror.nodes[source], self.mirror.nodes[target]
        self.buffer = bytearray()
        self._chunks: deque[list[tuple[Passing, MessageSent | None]]] = deque()
        """The messages in each chunk that's still in the proxy."""
        self._drawn_us = -BUSY_GAP_US
        self._undrawn: AppendEntries | None = None

    @property
    def is_crowded(self) -> bool:
        """True if the next message comes too soon after the last one to be drawn."""
        return self.watcher.is_busy and self.journal.now_us - self._drawn_us < BUSY_GAP_US

    def sent(self, data: bytes) -> None:
        """Take a chunk that has left its sender."""
        self.journal.post(partial(self._on_sent, data))

    def delivered(self, data: bytes) -> None:
        """Note that the oldest chunk has reached its target."""
        self.journal.post(self._on_delivered)

    def closed(self) -> None:
        """Note that the other chunks never will."""
        self.journal.post(self._on_closed)

    @abstractmethod
    def take_packet(self) -> bytes | None:
        """Remove the first packet from `buffer` and return it, or None if it isn't complete."""

    @abstractmethod
    def read(self, packet: bytes) -> Passing | None:
        """Note what a packet says about its sender, and return it as a message if it's worth drawing."""

    def take(self, count: int) -> bytes | None:
        """Remove the first bytes from `buffer` and return them, or None if there aren't that many."""
        if len(self.buffer) < count:
            return None
        packet = bytes(self.buffer[:count])
        del self.buffer[:count]
        return packet

    def arrive(self, message: Passing) -> None:
        """Note what a message tells its target."""
        if isinstance(message, AppendEntriesReply):
            self.target.confirmed[self.source.name] = message.received_index
        elif message.entries and self.source.has(message.entries[-1]):
            self.mirror.offer(self.target, self.source.log, message.entries[-1].index)

    def carrying(self, after_index: int, last_index: int) -> AppendEntries:
        """Return the message with some of the sender's entries. It has flushed them, or it wouldn't send."""
        node = self.source
        entries = tuple(node.log[after_index:last_index])
        if entries:
            exchange = self.watcher.exchanges.open.get(entries[-1].operation or 0)
            self.journal.cause = exchange.arrival if exchange else None
            self.mirror.flush(node, last_index, is_inferred=True)
        previous_term = node.log[after_index - 1].term if 0 < after_index <= len(node.log) else 0
        return AppendEntries(node.term, after_index, previous_term, entries, node.commit_index)

    def _on_sent(self, data: bytes) -> None:
        self.buffer += data
        messages = filter(None, map(self.read, iter(self.take_packet, None)))
        self._chunks.append([(message, self._draw(message)) for message in messages])

    def _draw(self, message: Passing) -> MessageSent | None:
        if isinstance(message, AppendEntries):
            if self._undrawn is not None:
                message = self._undrawn._replace(entries=self._undrawn.entries + message.entries)
            self._undrawn = message
        if self.journal.now_us == 0 or self.is_crowded:
            return None
        self._drawn_us, self._undrawn = self.journal.now_us, None
        return self.mirror.send(self.source.name, self.target.name, message)

    def _on_delivered(self) -> None:
        for message, sent in self._chunks.popleft():
            if sent is not None:
                self.journal.deliver(sent)
            self.arrive(message)

    def _on_closed(self) -> None:
        for _, sent in (each for chunk in self._chunks for each in chunk):
            if sent is not None:
                self.journal.drop(sent, "dead" if self.target.state == "dead" else "loss")
