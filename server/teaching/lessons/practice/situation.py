"""The record that a kind's generator yields, and the random numbers that it draws from."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from hashlib import sha256
from typing import Any, NamedTuple, TypeVar

from server.simulator.cluster.phrases import duration

T = TypeVar("T")
NODES = "ABCDE"


class Draws:
    """A seeded random stream. The methods of `random` may change with Python, and a question must not."""

    def __init__(self, seed: str) -> None:
        self._state = seed.encode()

    def choice(self, values: Sequence[T]) -> T:
        """Return one of the values."""
        self._state = sha256(self._state).digest()
        return values[int.from_bytes(self._state) % len(values)]

    def sample(self, values: Iterable[T], count: int) -> list[T]:
        """Return this many of the values, in random order."""
        left = list(values)
        return [left.pop(self.choice(range(len(left)))) for _ in range(count)]


class DrawnOption(NamedTuple):
    """An option of a generated question."""

    text: str
    match: str
    why_not: str
    """Shown only if the option is wrong, like its misconception."""
    misconception: str | None = None


@dataclass(frozen=True, slots=True)
class PracticeSituation:
    """One question, in the terms of a lesson file."""

    premise: str
    ask: str
    options: list[DrawnOption]
    expected: int
    """The position of the option that `reason` argues for. It marks nothing: the run does."""
    is_hard: bool
    """True if it's the case that its kind calls `hard_case`."""
    reason: str
    rule: str
    settings: dict[str, Any]
    setup: list[str]
    runs: dict[str, list[str]]
    """The commands by their button's text. The first run measures `x`, and a second one `y`."""
    probe: str
    focus: dict[str, Any]
    drawn: str = ""
    """The deciding facts that only the picture has, in words for voters' phones and a homework's results."""
    proof: str | None = None
    speed: float = 1
    clients: list[str] = field(default_factory=list)


def time_text(time_ms: int) -> str:
    """Return a time as the diagram writes it."""
    return duration(time_ms * 1000)
