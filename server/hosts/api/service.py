"""The rooms, halls and experiments that handlers work with, and the host that carries their messages."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import cached_property
from typing import TYPE_CHECKING, Protocol

from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.broadcast import Delivery
from server.teaching.rooms.catalogue import Catalogue
from server.teaching.rooms.registry import Rooms
from server.work import Result, Work

if TYPE_CHECKING:
    from server.teaching.lectures.halls import Halls, Message
    from server.teaching.lectures.order import RunningOrder
    from server.teaching.lectures.slides import Decks
    from server.teaching.lessons.experiments import Experiments


class Host(Protocol):
    """All that differs between the server and the engine in the browser.

    A handler waits with `yield from`. The server's methods block instead, so there it never yields."""

    def in_slices(self, work: Work[Result], *, is_prefetch: bool = False) -> Work[Result]:
        """Do long work in turn with others. A busy host refuses it."""

    def in_spare_time(self, work: Work[None]) -> Work[None]:
        """Do work that can wait. A busy host refuses it."""

    def retry_seconds(self, problem: CommandRefused) -> int | None:
        """Return how soon to ask again if a refusal only means that the host is busy, or else None."""

    def renderer(self) -> Work[Callable[..., str]]:
        """Return a function that fills in a template. Raises `CommandRefused`."""

    def deliver(self, deliveries: Iterable[Delivery]) -> None:
        """Send each payload to its tab."""

    def announce(self, messages: Iterable[Message]) -> None:
        """Send each message to its screens."""

    def choose(self, letters: str) -> str:
        """Pick a letter that nobody can predict."""

    def before_loading(self, code: str) -> None:
        """Send the request to the process that has this hall, if that's another."""

    def before_starting(self, speaker: str, order: RunningOrder | None) -> None:
        """Do the same for the hall that a speaker is about to start or resume."""


class Service:
    """Everything that's served. Most visits need only rooms, so the rest is imported when it's first used."""

    def __init__(self, rooms: Rooms, catalogue: Catalogue, host: Host) -> None:
        self.rooms, self.host = rooms, host
        self.library = catalogue.library
        self._catalogue = catalogue

    @cached_property
    def experiments(self) -> Experiments:
        """The experiments, and their runs so far."""
        from server.teaching.lessons.experiments import Experiments

        return Experiments(self.library.folders)

    @cached_property
    def decks(self) -> Decks:
        """The slides of everything that can be presented."""
        from server.teaching.lectures.slides import Decks

        return Decks(self._catalogue)

    @cached_property
    def halls(self) -> Halls:
        """The lectures being given."""
        from server.hosts.api.halls import open_halls

        return open_halls(self)
