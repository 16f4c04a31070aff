"""Shares the server fairly between requests, so that nobody's work keeps others waiting.

One thread does everything, so long work has to yield regularly. Requests that arrive together start one at a
time. Long work runs in slices, for only a few visitors at once. A visitor pays for both from their share.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext, suppress
from socket import SHUT_RDWR
from typing import Any
from weakref import WeakKeyDictionary

from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.rate_limit import Bucket, Pace, Queue
from server.teaching.rooms.shares import Shares
from server.work import Result, Work

SLICE_SECONDS = 0.005
"""How long work may go on before others get a turn."""
SERVED_KEPT_MAX = 1_000
"""Visitors of whom it's remembered when they were served."""
HEAVY_AT_ONCE = 2
"""How many pieces of long work run at the same time."""
TURN_SECONDS = 1.0
"""How long such work keeps its place while others are waiting for one."""
REQUEST_DEBT_SECONDS = 0.02
"""The debt with which a request is still answered at once. Rooms and long work stop at any debt, so a click
goes before both."""
MAKE_WAY_SECONDS = 0.02
"""The longest break after a visitor's costly request. Another's answer takes several turns to get out."""
HEAVY_WAITING_MAX = 4
"""Long work that one visitor can have waiting. Tabs that open together all ask at once."""
SPARE_SLICE_SECONDS = 0.002
"""How long work that can wait may go on before others get a turn."""
GIVE_WAY = 1
"""If others use that turn, such work rests this many times as long as they took. With more, one heavy
room would starve it."""
REST_SECONDS_MAX = 0.1
"""Its longest rest, so that it still ends on a busy server."""
PATIENCE_SECONDS = 20.0
"""How long a request waits in line before it's refused."""
RETRY_SECONDS = 5
"""How soon a refused request should be tried again (`Retry-After`)."""
MESSAGES = Pace(burst=1_000, per_second=100)
"""How many messages one connection can send before it's closed. A room accepts only half as many."""
PONG_SECONDS = 20.0
LATE_MESSAGES = Pace(burst=10, per_second=0)
"""How many more it can send once a ping has gone unanswered that long. On a busy server a flood is read too
slowly for `MESSAGES`, and the pong waits behind it until the library hangs up without a word."""
UNREAD_MAX = 30
"""Answers that can wait for a connection before the server stops reading its requests."""
UNREAD_SECONDS = 0.05
"""How often to check whether the waiting answers have been sent."""
GOODBYE_SECONDS = 0.5
"""How long a page has to receive the reason before its connection is closed."""
TOO_MANY = (
    "This tab sent the server far too many requests, so it was disconnected. Reload the page to continue."
)
PIECE_CHARACTERS = 64 * 1024
"""How much of a response is compressed and sent at a time."""


class Busy(CommandRefused):
    """The refusal of long work when too much is already waiting."""

    def __init__(self) -> None:
        super().__init__("The server is busy with other requests. Try again in a few seconds.")


class Scheduler:
    """Decides whose work runs next, and for how long before it yields."""

    def __init__(
        self, sleep: Callable[[float], object], clock: Callable[[], float], shares: Shares | None = None
    ) -> None:
        self.shares = shares or Shares(clock)
        self.sleep = sleep
        self.clock = clock
        self.memory_turn: Callable[[Hashable], AbstractContextManager[bool]] = lambda _: nullcontext(True)
        """Waits until a visitor's long work fits into memory, or yields False. `Sockets` sets this."""
        self._queue_of: dict[str, Queue] = {}
        self._served_at: dict[str, float] = {}
        """When the last message of each visitor was dealt with; not for long."""
        self._began_at: dict[str, float] = {}
        """Since when that visitor's messages have followed each other without a break."""
        self._line_of: dict[Hashable, Queue] = {}
        self._busy: dict[Hashable, tuple[float, float]] = {}
        """How long each visitor's requests have taken without a break, and when the last one ended."""
        self._heavy = Queue(HEAVY_AT_ONCE)
        self._heavy_of: dict[object, Queue] = {}
        self._spare = Queue(1)
        self._slices = Queue(1)

    def make_way(self) -> None:
        """Yield to others between two slices of work. Slices of different jobs begin one at a time, so a
        request waits for one of them and not for all."""
        with self._slices.place():
            self.sleep(0)

    def wait_for_turn(self, visitor: str = "") -> None:
        """Yield to others, then return. Requests that arrive together start one at a time."""
        queue = self._queue_of.setdefault(visitor, Queue(1))
        with queue.place():
            now, served_at = self.clock(), self._served_at.get(visitor)
            if served_at is None or abs(now - served_at) >= SLICE_SECONDS:
                self._began_at[visitor] = now
            if not visitor or abs(now - self._began_at.get(visitor, 0.0)) >= SLICE_SECONDS:
                self.make_way()
                self._began_at[visitor] = self.clock()
        if queue.is_idle:
            self._queue_of.pop(visitor, None)

    def note_served(self, visitor: str) -> None:
        """Note that a message was dealt with: once a visitor's messages have taken a slice, the next one
        lets others go first. One that comes later needn't wait."""
        now = self.clock()
        if len(self._served_at) >= SERVED_KEPT_MAX:
            self._served_at = {
                who: at for who, at in self._served_at.items() if abs(now - at) < SLICE_SECONDS
            }
            self._began_at = {who: at for who, at in self._began_at.items() if who in self._served_at}
        self._served_at[visitor] = now

    def wait_for_share(self, visitor: Hashable) -> None:
        """Wait until a visitor may have a request answered. They pay from then until `end_request`.

        Besides paying any debt, they make way once their requests have taken a slice without a break."""
        self.shares.end()
        queue = self._line_of.setdefault(visitor, Queue(1))
        with queue.place():
            busy_seconds, ended_at = self._busy.get(visitor, (0.0, 0.0))
            rest = ended_at + min(busy_seconds, MAKE_WAY_SECONDS) - self.shares.read_at
            debt = self.shares.wait_seconds(visitor, REQUEST_DEBT_SECONDS)
            if debt or (busy_seconds >= SLICE_SECONDS and rest > 0):
                self._busy.pop(visitor, None)
                self._wait(visitor, max(rest, debt))
        if queue.is_idle:
            self._line_of.pop(visitor, None)
        self.shares.begin(visitor)

    def end_request(self, visitor: Hashable) -> None:
        """Charge a visitor for the request that has been answered."""
        began_at = self.shares.read_at
        self.shares.end(visitor)
        now = self.shares.read_at
        self._busy = {
            who: each for who, each in list(self._busy.items()) if began_at - each[1] < SLICE_SECONDS
        }
        self._busy[visitor] = self._busy.get(visitor, (0.0, 0.0))[0] + now - began_at, now

    @contextmanager
    def paid_by(self, visitor: Hashable) -> Iterator[None]:
        """Do short work within a visitor's share."""
        self.wait_for_share(visitor)
        try:
            yield
        finally:
            self.end_request(visitor)

    def run_in_slices(self, visitor: Hashable, work: Work[Result], *, is_prefetch: bool = False) -> Result:
        """Do long work in slices, within a visitor's share and after their earlier work. Raises `Busy`.

        The work must yield every few milliseconds. What a page fetches ahead has a queue of its own, so that
        no press waits for it. That's only for work whose result is cached for everybody."""
        self.shares.end(visitor)
        key = (visitor, "prefetch") if is_prefetch else visitor
        own = self._heavy_of.setdefault(key, Queue(1))
        if len(own.waiting) >= HEAVY_WAITING_MAX:
            raise Busy
        try:
            with (
                own.place(PATIENCE_SECONDS) as is_own_next,
                self.memory_turn(key) if is_own_next else nullcontext(False) as is_next,
            ):
                patience: float | None = PATIENCE_SECONDS
                while is_next:
                    with self._heavy.place(patience) as is_next:
                        if is_next:
                            self._take_turn(visitor, work)
                    patience = None  # Work that has begun isn't refused.
            raise Busy
        except StopIteration as end:
            result: Result = end.value
            return result
        finally:
            if own.is_idle:
                self._heavy_of.pop(key, None)

    def _take_turn(self, visitor: Hashable, work: Iterator[None]) -> None:
        """Work until others have waited long enough for the place. Raises `StopIteration` at the end."""
        turn_began_at = self.clock()
        while not self._heavy.waiting or abs(self.clock() - turn_began_at) < TURN_SECONDS:
            self.shares.begin(visitor)
            began_at = self.clock()
            try:
                while abs(self.clock() - began_at) < SLICE_SECONDS:
                    next(work)
            finally:
                self.shares.end(visitor)
            # Twice as long as the debt needs, so that the visitor's rooms get half of their share.
            self._wait(visitor, 2 * self.shares.wait_seconds(visitor))

    def _wait(self, visitor: Hashable, seconds: float) -> None:
        """Yield to others while a visitor has work to do."""
        began_at = self.shares.read_at
        if seconds:
            self.sleep(seconds)
        self.make_way()
        self.shares.end()
        self.shares.note_demand(visitor, self.shares.read_at - began_at)

    def in_spare_time(self, work: Iterable[None]) -> None:
        """Do work that can wait: one job at a time on the whole server, and slowly while others are busy.

        Raises `Busy` if its turn doesn't come."""
        with self._spare.place(PATIENCE_SECONDS) as is_next:
            if not is_next:
                raise Busy
            began_at = self.clock()
            for _ in work:
                paused_at = self.clock()
                if abs(paused_at - began_at) >= SPARE_SLICE_SECONDS:
                    self.sleep(0)
                    rest = min(REST_SECONDS_MAX, GIVE_WAY * abs(self.clock() - paused_at))
                    if rest >= SPARE_SLICE_SECONDS:
                        self.sleep(rest)
                    began_at = self.clock()

    def _pause(self, began_at: float) -> float:
        """Yield to others if the slice is over. Return when the current slice began."""
        if abs(self.clock() - began_at) < SLICE_SECONDS:
            return began_at
        self.make_way()
        return self.clock()

    def spread(self, pieces: Iterable[str]) -> Iterator[str]:
        """Yield a long response in pieces, and let others have a turn between them."""
        began_at = self.clock()
        for piece in pieces:
            for start in range(0, len(piece), PIECE_CHARACTERS):
                yield piece[start : start + PIECE_CHARACTERS]
                began_at = self._pause(began_at)


def share_sockets(socketio: Any, scheduler: Scheduler) -> None:
    """Let others have a turn after each slice of a visitor's messages, from whichever tabs they come.

    The server stops reading from a connection that isn't reading its answers, and closes one that sends far
    more than a person could."""
    server = socketio.server
    transports, handle = server.eio.sockets, server.eio.handlers["message"]
    buckets: WeakKeyDictionary[Any, Bucket] = WeakKeyDictionary()

    def receive(connection: str, message: object) -> None:
        transport = transports.get(connection)
        if transport is None or transport.closed:
            return
        bucket = buckets.setdefault(transport, Bucket(MESSAGES.burst, scheduler.clock()))
        is_late = transport.last_ping and scheduler.clock() - transport.last_ping > PONG_SECONDS
        if not bucket.spend(scheduler.clock(), LATE_MESSAGES if is_late else MESSAGES):
            hang_up(connection, transport)
            return
        visitor = server.environ.get(connection, {}).get("HTTP_COOKIE", connection)
        scheduler.wait_for_turn(visitor)
        if not transport.closed:
            handle(connection, message)
            scheduler.note_served(visitor)
        while transport.queue.qsize() > UNREAD_MAX and not transport.closed:
            scheduler.sleep(UNREAD_SECONDS)

    def hang_up(connection: str, transport: Any) -> None:
        environ = server.environ.get(connection, {})
        visitor = server.manager.sid_from_eio_sid(connection, "/")
        if visitor is not None:
            socketio.emit("room.closed", {"says": TOO_MANY}, to=visitor)
        transport.close(wait=False)
        scheduler.sleep(GOODBYE_SECONDS)
        # The library only stops sending. It would keep reading for as long as messages arrive.
        stream = getattr(environ.get("wsgi.input"), "get_socket", None)
        if transport.upgraded and stream is not None:
            with suppress(OSError):
                stream().shutdown(SHUT_RDWR)

    server.eio.on("message", receive)
