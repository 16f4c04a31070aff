"""The network between real servers: a proxy on every link, which can fall silent, slow down and be watched.

A cut link holds what it's given and closes nothing. A server would notice a closed connection at once, but
it only notices silence after a timeout. Healing delivers what was held, as TCP's retransmissions would.
All proxies share one thread; the methods of `ProxyNetwork` are for the other threads.
"""

from __future__ import annotations

import asyncio
import os
import socket
import threading
import time
from collections.abc import Awaitable, Callable, Coroutine, Iterable, Iterator
from contextlib import ExitStack, suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Protocol

from server.simulator.cluster.messages import Address
from server.simulator.cluster.settings import SECOND
from server.work import Result

LOOPBACK = "127.0.0.1"
CHUNK_BYTES_MAX = 64 * 1024
CHUNKS_HELD_MAX = 4_096
"""How many chunks one direction holds. After that, the sender has to wait, as with a full socket buffer."""

Pair = tuple[Address, Address]
"""One direction of a link: source and target."""
Endpoint = Path | int
"""The path of a Unix socket, or a port on loopback."""
Streams = tuple[asyncio.StreamReader, asyncio.StreamWriter]
Route = Callable[[Streams], Awaitable[tuple[Address, Endpoint]]]
"""Finds out which node a new connection is for, and where that node listens."""
Caller = Address | Callable[[Streams], Awaitable[Address]]
"""The user of a proxy, or a function that finds the user of each connection."""


def free_ports(cleanup: ExitStack) -> Iterator[int]:
    """Yield ports for servers. They're below those of outgoing connections, so they're still free for a
    restart. Until `cleanup` closes, a UDP socket with the same number keeps other clusters off each one."""
    for port in range(10_000 + int.from_bytes(os.urandom(2)) % 20_000, 32_768):
        with ExitStack() as claim:
            try:
                claim.enter_context(socket.socket(type=socket.SOCK_DGRAM)).bind((LOOPBACK, port))
                socket.create_server((LOOPBACK, port)).close()
            except OSError:
                continue
            cleanup.push(claim.pop_all())
        yield port


class StreamWatcher(Protocol):
    """Reads one direction of one connection. It's called in the proxies' thread, so it must not block."""

    def sent(self, data: bytes) -> None:
        """Take note of bytes that have left the source."""

    def delivered(self, data: bytes) -> None:
        """Take note that the oldest chunk on its way has reached the target."""

    def closed(self) -> None:
        """Take note that the connection has ended. Undelivered chunks are lost."""


Tap = Callable[[Address, Address, bool], StreamWatcher | None]
"""Returns the watcher for a source and a target. The flag is True if the source opened the connection."""


@dataclass(eq=False)
class _Direction:
    pair: Pair
    watcher: StreamWatcher | None
    chunks: asyncio.Queue[tuple[float, bytes]] = field(default_factory=lambda: asyncio.Queue(CHUNKS_HELD_MAX))
    """Each chunk with the time it's due. An empty one ends the stream."""
    is_lost: bool = False


class ProxyNetwork:
    """All links of one real cluster."""

    def __init__(self, tap: Tap | None = None) -> None:
        self.tap = tap
        self.cuts: frozenset[Pair] = frozenset()
        self.fenced: frozenset[Address] = frozenset()
        self.latencies_us: dict[Pair, int] = {}
        self._changed = asyncio.Event()
        self._listeners: list[asyncio.Server] = []
        self._connections: dict[asyncio.Task[None], list[_Direction]] = {}
        self._loop = asyncio.new_event_loop()
        self._thread = threading.Thread(target=self._loop.run_forever, name="links", daemon=True)
        self._thread.start()

    def proxy(self, caller: Caller, callee: Address, target: Endpoint, listen: Path | None = None) -> int:
        """Let `caller` reach `callee` at `target`. Return the proxy's port, or 0 if it listens on a path."""

        async def route(streams: Streams) -> tuple[Address, Endpoint]:
            return callee, target

        return self.gateway(caller, route, listen)

    def gateway(self, caller: Caller, route: Route, listen: Path | None = None) -> int:
        """Start a proxy that chooses the callee for each connection, and return its port."""

        def accept(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            directions: list[_Direction] = []
            task = asyncio.create_task(self._connect(caller, route, (reader, writer), directions))
            self._connections[task] = directions
            task.add_done_callback(self._connections.pop)
            task.add_done_callback(lambda task: writer.close())

        if listen is None:
            self._listeners.append(self._call(asyncio.start_server(accept, LOOPBACK, 0)))
            return int(self._listeners[-1].sockets[0].getsockname()[1])
        self._listeners.append(self._call(asyncio.start_unix_server(accept, listen)))
        listen.chmod(0o777)  # The servers may run as another user. The folder keeps everyone else out.
        return 0

    def is_cut(self, source: Address, target: Address) -> bool:
        """Return whether nothing gets from `source` to `target`."""
        return (source, target) in self.cuts or source in self.fenced

    def set_cuts(self, pairs: Iterable[Pair]) -> None:
        """Cut these directions and heal all others."""
        self.cuts = frozenset(pairs)
        self._loop.call_soon_threadsafe(self._changed.set)

    def set_fenced(self, nodes: Iterable[Address]) -> None:
        """Let nothing leave these nodes."""
        self.fenced = frozenset(nodes)
        self._loop.call_soon_threadsafe(self._changed.set)

    def lose_held(self, node: Address) -> None:
        """Lose what cut links hold from a node: a dead machine retransmits nothing."""

        async def lose() -> None:
            for directions in self._connections.values():
                for each in directions:
                    each.is_lost |= each.pair[0] == node and self.is_cut(*each.pair)

        self._call(lose())

    def reset(self, node: Address) -> None:
        """Close all connections of a node, so that it doesn't wait for a silent one."""
        self._call(self._hang_up(node))

    def carry(self, source: Address, target: Address) -> bool:
        """Wait as long as a client's message takes, and return False if it's lost."""
        if self.is_cut(source, target):
            return False
        if latency_us := self.latencies_us.get((source, target)):
            time.sleep(latency_us / SECOND)
        return not self.is_cut(source, target)

    def later(self, seconds: float, action: Callable[[], None]) -> None:
        """Do something in the proxies' thread after a while."""
        self._loop.call_soon_threadsafe(self._loop.call_later, seconds, action)

    def close(self) -> None:
        """Close every proxy and end the thread."""
        if self._loop.is_closed():
            return
        for listener in self._listeners:
            self._loop.call_soon_threadsafe(listener.close)
        self._call(self._hang_up(None))
        self._loop.call_soon_threadsafe(self._loop.stop)
        self._thread.join()
        self._loop.close()

    def _call(self, work: Coroutine[Any, Any, Result]) -> Result:
        return asyncio.run_coroutine_threadsafe(work, self._loop).result()

    # --- in the proxies' thread ---------------------------------------------------------------------

    async def _hang_up(self, node: Address | None) -> None:
        await _cancel(
            task
            for task, directions in self._connections.items()
            if node is None or any(node in each.pair for each in directions)
        )

    async def _connect(
        self, caller: Caller, route: Route, near: Streams, directions: list[_Direction]
    ) -> None:
        far: Streams | None = None
        tasks: list[asyncio.Task[None]] = []
        try:
            caller = caller if isinstance(caller, str) else await caller(near)
            callee, target = await route(near)
            for pair in ((caller, callee), (callee, caller)):
                directions.append(_Direction(pair, self.tap(*pair, pair[0] == caller) if self.tap else None))
            out, back = directions
            await self._until_open(out.pair, back.pair)  # A handshake needs both directions.
            if isinstance(target, Path):
                far = await asyncio.open_unix_connection(target)
            else:
                far = await asyncio.open_connection(LOOPBACK, target)
            taking = (self._take(out, near[0]), self._take(back, far[0]))
            giving = (self._give(out, far[1]), self._give(back, near[1]))
            tasks = [asyncio.create_task(each) for each in (*giving, *taking)]
            await asyncio.wait(tasks[:2], return_when=asyncio.FIRST_COMPLETED)
        except (OSError, EOFError):
            pass  # The callee is down, or the caller has given up.
        finally:
            if far is not None:
                far[1].close()
            await _cancel(tasks)
            for each in directions:
                if each.watcher is not None:
                    each.watcher.closed()

    async def _take(self, direction: _Direction, reader: asyncio.StreamReader) -> None:
        while True:
            try:
                data = await reader.read(CHUNK_BYTES_MAX)
            except OSError:
                data = b""
            if data and direction.watcher is not None:
                direction.watcher.sent(data)
            due = time.monotonic() + self.latencies_us.get(direction.pair, 0) / SECOND
            await direction.chunks.put((due, data))
            if not data:
                return

    async def _give(self, direction: _Direction, writer: asyncio.StreamWriter) -> None:
        while True:
            due, data = await direction.chunks.get()
            if (seconds := due - time.monotonic()) > 0:
                await asyncio.sleep(seconds)
            await self._until_open(direction.pair)
            if not data or direction.is_lost:
                return
            # If the target is gone, that news travels in the other direction, behind its last words.
            if not writer.is_closing():
                if direction.watcher is not None:
                    direction.watcher.delivered(data)
                with suppress(OSError):
                    writer.write(data)
                    await writer.drain()

    async def _until_open(self, *pairs: Pair) -> None:
        while any(self.is_cut(*pair) for pair in pairs):
            self._changed.clear()
            await self._changed.wait()


async def _cancel(tasks: Iterable[asyncio.Task[None]]) -> None:
    if running := [task for task in tasks if task.cancel()]:
        await asyncio.wait(running)
