"""Rooms for tests: a predictable run, and clocks that the tests control."""

from __future__ import annotations

from collections.abc import Callable, Generator, Iterator
from dataclasses import dataclass, field
from typing import Any

from server.runs.run.frames import StepFrame
from server.runs.run.start import Start
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.broadcast import Delivery
from server.teaching.rooms.registry import Rooms

BEAT_US = 100_000


class FakeRun:
    """A fake run with a beat every 100 ms, in which every command except `nonsense` adds one event.

    `burst 5` turns the next beat into five at the same instant; `hush` makes it pass without an event, and
    `explode` makes it raise an error."""

    def __init__(self, start: Start) -> None:
        if start.scenario == "missing":
            raise CommandRefused("There is no scenario called missing.")
        self.start: Any = {
            "seed": start.seed or 1,
            "settings": start.settings,
            "scenario": start.scenario,
        }
        self.script_frame = None
        self.script_done = 0
        self.script_broken: list[int] = []
        self.notice: str | None = None
        self.lesson: dict[str, Any] | None = None
        self.results = 0
        self.awaits_delivery = False
        self.real_now_us = None
        self.moment: dict[str, Any] | None = None
        self.now_us, self.is_sampled = 0, False
        self.steps: list[StepFrame] = []
        self.state: dict[str, Any] = {"beats": 0, "commands": []}
        self._taken = 0
        self._due = [BEAT_US]
        self._explodes = False
        self._is_hushed = False

    @property
    def event_count(self) -> int:
        return len(self.steps)

    @property
    def told_count(self) -> int:
        return len(self.steps)

    def why(self, sequence: int | None, operation: int | None = None) -> list[dict[str, Any]]:
        return []

    def page_state(self) -> tuple[int, dict[str, Any]]:
        return len(self.steps) - 1, dict(self.state)

    def blank_state(self) -> dict[str, Any]:
        return {"beats": 0, "commands": []}

    def keep_newest(self, count: int) -> None:
        """Keep everything: a fake run is never long."""

    def take_steps(self) -> list[StepFrame]:
        fresh, self._taken = self.steps[self._taken :], len(self.steps)
        return fresh

    def ledger(self) -> list[dict[str, Any]]:
        return []

    def evidence(self, promise: str) -> list[dict[str, Any]]:
        return []

    def next_at_us(self) -> int | None:
        return self._due[0] if self._due else None

    def command(self, text: str) -> None:
        if text == "nonsense":
            raise CommandRefused("There is no command nonsense.")
        word, _, count = text.partition(" ")
        if word == "burst":
            self._due[:1] = [self._due[0]] * int(count)
        self._explodes = word == "explode"
        self._is_hushed = word == "hush"
        self.state["commands"].append((self.now_us, len(self.steps), text))
        self._happen("command.accepted", f"You said {text}.")

    def stride(self, until_us: int) -> None:
        self.step()

    def advance(self, until_us: int) -> None:
        assert until_us >= self.now_us, "time never goes back"
        while self._due and self._due[0] <= until_us:
            self.step()
        self.now_us = until_us

    def step(self) -> bool:
        if self._explodes:
            raise ZeroDivisionError
        self.now_us = self._due.pop(0)
        if not self._due:
            self._due = [self.now_us + BEAT_US]
        if self._is_hushed:
            self._is_hushed = False
        else:
            self.state["beats"] += 1
            self._happen("beat", None)
        return True

    def _happen(self, name: str, text: str | None) -> None:
        self.steps.append(
            {
                "sequence": len(self.steps), "at_us": self.now_us, "name": name, "cause": None,
                "patches": [], "text": text, "tone": None,
            }
        )  # fmt: skip


class FakeCatalogue:
    """A catalogue that starts fake runs and has no lessons."""

    def start_run(self, start: Start) -> FakeRun:
        return FakeRun(start)

    def open_run(self, start: Start) -> tuple[FakeRun, Iterator[None]]:
        return self.start_run(start), iter(())

    def start_slowly(self, start: Start) -> Generator[None, None, FakeRun]:
        yield
        return FakeRun(start)


class FakeClock:
    """A wall clock that moves only when a test moves it."""

    def __init__(self) -> None:
        self.now = 1_000_000.0

    def __call__(self) -> float:
        return self.now


class FakeTimer:
    """A timer that advances by 1 ms whenever it's read, so that each step of work seems to take 1 ms."""

    def __init__(self) -> None:
        self.now = 0.0

    def __call__(self) -> float:
        self.now += 0.001
        return self.now


@dataclass
class Harness:
    """Rooms on a fake clock, with a record of everything sent to each connection."""

    rooms: Rooms
    clock: FakeClock
    sent: dict[str, list[Delivery]] = field(default_factory=dict)

    def take(self, deliveries: list[Delivery]) -> None:
        for delivery in deliveries:
            self.sent.setdefault(delivery.connection, []).append(delivery)

    def open(self, key: str = "key", connection: str = "tab") -> None:
        """Open a tab. Time passes evenly in its room, so that tests can count seconds."""
        self.take(self.rooms.open(key, connection))
        self.rooms.table.by_key[key].playback.follows = False

    def command(self, text: str, connection: str = "tab") -> None:
        self.take(self.rooms.presses.give(connection, [text]))

    def tick(self, seconds: float = 0.05) -> None:
        self.clock.now += seconds
        for deliveries in self.rooms.tick():
            self.take(deliveries)

    def pass_time(self, seconds: float, tick_seconds: float = 0.05) -> None:
        for _ in range(round(seconds / tick_seconds)):
            self.tick(tick_seconds)

    def last(self, connection: str = "tab") -> Any:
        """Return the last payload sent to a connection."""
        return self.sent[connection][-1].payload

    def run(self, key: str = "key") -> FakeRun:
        run = self.rooms.table.by_key[key].run
        assert isinstance(run, FakeRun)
        return run


MakeHarness = Callable[..., Harness]
