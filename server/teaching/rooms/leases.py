"""The way to the store: who may write a room or hall, and how a request waits for its write.

Opening a room raises its epoch, and every write checks that epoch, so only the newest `Lease` can write.
Changes are queued under the rooms' lock and committed in the background, several at a time. A request waits
for its change with that lock released, so a slow database delays no other room and no tick.

If a change fails, the copy in memory has something that the store doesn't. Then the lease is lost: the copy
is dropped, its pages reconnect, and the next one is loaded from the store.
"""

from __future__ import annotations

import logging
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from threading import Condition, RLock
from weakref import WeakSet

from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.storage import DAMAGED, UNUSABLE, Change, Displaced, Storage, StoreUnusable
from server.work import Result

log = logging.getLogger(__name__)

WATCH_SECONDS = 1.0
"""How often to ask the store whether it's there, and whether another worker has taken anything over."""
CHECK_SECONDS = 60.0
"""How often to try a write while nothing is wrong."""
MOVED = "Another server has taken over from this one."
UNSAVED = "Nothing was changed. Try again in a moment."
UNCERTAIN = "This may or may not have happened. Check before you try again."


class Interrupted(CommandRefused):
    """The refusal of whatever needs the store while it fails, or a room that has moved. It will pass."""

    def __init__(self, cause: str, is_uncertain: bool = False) -> None:
        super().__init__(cause if cause == DAMAGED else f"{cause} {UNCERTAIN if is_uncertain else UNSAVED}")
        self.cause, self.is_uncertain = cause, is_uncertain

    @property
    def status(self) -> dict[str, str]:
        """The message for a page that has to reconnect."""
        return {"says": f"{self.cause} Trying again…"}


@dataclass(slots=True)
class _Transaction:
    change: Change = field(default_factory=list)
    is_needed: bool = False
    """False if the room is whole without it."""
    is_done: bool = False
    problem: Interrupted | None = None


class Lease:
    """The right to write one room or hall, until somebody else opens it. Callers hold the rooms' lock.

    Without arguments, it's the lease of a copy that was never stored or has been replaced."""

    def __init__(self, leases: Leases | None = None, name: str = "", epoch: int = 0) -> None:
        self.name, self.epoch = name, epoch
        self.problem = Interrupted(MOVED) if leases is None else None
        """The reason why it's lost, if it is."""
        self.waiters = 0
        self._leases = leases
        self._committed = Condition(None if leases is None else leases.lock)
        self._queued: _Transaction | None = None
        self._needed = _Transaction(is_done=True)
        """The newest transaction that the room isn't whole without."""
        self._is_committing = False

    @property
    def is_saved(self) -> bool:
        """True if the store has everything that the copy in memory needs."""
        return self.problem is None and self._needed.is_done

    def mark(self) -> Callable[[], bool]:
        """Return a function that tells whether the changes up to now are stored, whatever follows them."""
        transaction = self._needed
        return lambda: transaction.is_done and transaction.problem is None

    def check(self) -> None:
        """Raise `Interrupted` if the lease is lost."""
        if self.problem is not None:
            raise Interrupted(self.problem.cause)

    def add(self, change: Change, *, is_needed: bool = True) -> None:
        """Queue a change. All that are added before the lock is next released are stored together."""
        transaction = self._next()
        transaction.change += change
        if is_needed:
            transaction.is_needed, self._needed = True, transaction

    def send(self) -> None:
        """Begin to commit what's queued, without waiting for it."""
        if self._leases is not None and self._queued is not None and not self._is_committing:
            self._is_committing = True
            self._leases.store.in_background(self._commit_all)

    def wait(self) -> None:
        """Wait until the needed changes are stored, with the lock released. Raises `Interrupted`."""
        self._wait_for(self._needed)

    def confirm(self) -> bool:
        """Return whether the lease still holds, after all changes so far. Raises `Interrupted`."""
        try:
            self._wait_for(self._next())
        except Interrupted:
            if self.problem is None:
                raise
        return self.problem is None

    def _next(self) -> _Transaction:
        self._queued = self._queued or _Transaction()
        return self._queued

    def _wait_for(self, transaction: _Transaction) -> None:
        if self._leases is None:
            self.check()
        self.send()
        self.waiters += 1
        try:
            self._committed.wait_for(lambda: transaction.is_done)
        finally:
            self.waiters -= 1
        if (problem := transaction.problem) is not None:
            raise Interrupted(problem.cause, problem.is_uncertain)

    def _commit_all(self) -> None:
        while True:
            with self._committed:
                transaction, self._queued = self._queued, None
                if transaction is None:
                    self._is_committing = False
                    return
            problem = self._commit(transaction.change)
            with self._committed:
                transaction.is_done, transaction.problem, transaction.change = True, problem, []
                # An uncertain write might still arrive, after later ones.
                if problem and (transaction.is_needed or problem.is_uncertain or problem.cause == MOVED):
                    self.problem = self.problem or problem
                self._committed.notify_all()

    def _commit(self, change: Change) -> Interrupted | None:
        leases = self._leases
        assert leases is not None
        try:
            self.check()
            leases.attempt(lambda: leases.store.commit(self.name, self.epoch, change))
        except Interrupted as problem:
            return problem.with_traceback(None)
        except Exception:
            log.exception("A change couldn't be stored.")
            return Interrupted(UNUSABLE, is_uncertain=True)
        return None


class Leases:
    """A store, and all leases on it in this process. Callers hold `lock`."""

    def __init__(self, store: Storage, clock: Callable[[], float]) -> None:
        self.store = store
        self.lock = RLock()
        self.fault: str | None = None
        """The reason why the store can't be used at the moment, for the server's administrator."""
        self.is_closing = False
        """True once the store may be closed. A call that fails from then on is no fault of the store's."""
        self._clock = clock
        self._held: WeakSet[Lease] = WeakSet()
        self._opening: dict[str, _Transaction] = {}
        self._opened = Condition(self.lock)
        self._is_watching = False
        self._watched_at = self._checked_at = float("-inf")

    def claim(self, name: str) -> Lease:
        """Take a room or hall over from whoever had it. Releases the lock. Raises `Interrupted`."""
        wall = self._clock()
        lease = Lease(self, name, self.call(lambda: self.store.claim(name, wall)))
        self._held.add(lease)
        return lease

    def open_once(self, name: str, load: Callable[[], None]) -> None:
        """Call `load`, or wait for the same name's call that's under way. Raises `CommandRefused`."""
        if (other := self._opening.get(name)) is not None:
            self._opened.wait_for(lambda: other.is_done)
            if other.problem is not None:
                raise Interrupted(other.problem.cause)
            return
        own = self._opening[name] = _Transaction()
        try:
            load()
        except Interrupted as problem:
            own.problem = problem
            raise
        finally:
            own.is_done = True
            del self._opening[name]
            self._opened.notify_all()

    def call(self, use: Callable[[], Result]) -> Result:
        """Return the result of using the store, with the lock released meanwhile. Raises `Interrupted`."""
        answered = Condition(self.lock)
        outcome: list[tuple[Result] | Exception] = []

        def work() -> None:
            try:
                outcome.append((self.attempt(use),))
            except Exception as problem:
                outcome.append(problem)
            with answered:
                answered.notify()

        self.store.in_background(work)
        answered.wait_for(lambda: outcome)
        if isinstance(found := outcome.pop(), Exception):
            raise found
        return found[0]

    def call_in_background(self, use: Callable[[], object]) -> None:
        """Use the store without waiting for it. A failure is only noted."""

        def work() -> None:
            with suppress(Interrupted):
                self.attempt(use)

        self.store.in_background(work)

    def attempt(self, work: Callable[[], Result]) -> Result:
        """Use the store in this thread, which needn't hold the lock. Raises `Interrupted`."""
        try:
            return work()
        except Displaced:
            raise Interrupted(MOVED) from None
        except StoreUnusable as problem:
            if self.fault is None and not self.is_closing:  # Log it once, not for every click.
                effect = "" if problem.cause == DAMAGED else " Requests are refused until that's fixed."
                log.error("%s%s", problem, effect)
            self.fault = problem.reason
            raise Interrupted(problem.cause, problem.is_uncertain) from None

    def watch(self) -> None:
        """Every second, find out in the background which leases are lost and whether the store works."""
        wall = self._clock()
        if not self._is_watching and abs(wall - self._watched_at) >= WATCH_SECONDS:
            self._is_watching, self._watched_at = True, wall
            held = [lease for lease in self._held if lease.problem is None]
            self.call_in_background(lambda: self._look(held, wall))

    def _look(self, held: list[Lease], wall: float) -> None:
        try:
            epochs = self.store.epochs([lease.name for lease in held])
            with self.lock:
                for lease in held:
                    if epochs.get(lease.name) != lease.epoch:
                        lease.problem = lease.problem or Interrupted(MOVED)
            if self.fault is not None or abs(wall - self._checked_at) >= CHECK_SECONDS:
                self._checked_at = wall
                self.store.check()
                if self.fault is not None:
                    log.warning("Rooms can be saved again.")
                self.fault = None
        finally:
            self._is_watching = False
