"""Results of the judges: a finding for something that happened, a verdict for a promise's current state."""

from __future__ import annotations

import warnings
from dataclasses import dataclass, field
from typing import NamedTuple

from server.simulator.cluster.phrases import assignment, duration, mention, timestamp

__all__ = ["Finding", "Promise", "Verdict", "seconds", "value_text"]

PARTLY_CHECKED = (
    "No violation was found, but this run is so long that each operation was only compared with recent ones."
)
"""Stands in for a promise's claim once the judges have forgotten operations that could disprove it."""


class Finding(NamedTuple):
    """Something that a judge noticed at one event. It's a record, never an exception."""

    promise: str
    """Key of the promise, as in `Judges.verdicts()`; `fresh_reads` for a stale read."""
    held: bool
    """False if the promise was broken here. True if nothing broke but it's worth telling, such as a lost
    write that's back."""
    says: str
    """One sentence for a person."""
    operations: tuple[int, ...]
    """The client operations involved, the earlier one first."""


class Verdict(NamedTuple):
    """The state of one promise after all events so far."""

    title: str
    held: bool | None
    """`None` if it hasn't been judged yet or couldn't be decided within the search's limit."""
    says: str
    brief: str = ""
    """When broken: a few words that fit after the title."""

    def __bool__(self) -> bool:
        """Return True, as for any tuple, but warn: `assert verdict` passes after a broken promise."""
        warnings.warn("A verdict is always true, even if its promise broke. Use .held instead.", stacklevel=2)
        return True


@dataclass(slots=True)
class Promise:
    """A promise that, once broken, stays broken for the rest of the run."""

    key: str
    title: str
    claim: str
    """The sentence shown while it holds."""
    waits_for: str = ""
    """A condition that isn't met yet, without which there's nothing to judge: `no client has written twice`.
    Empty if the run is judged from the start."""
    is_judged: bool = False
    broken_count: int = 0
    first: Finding | None = None
    _verdict: Verdict | None = field(default=None, repr=False, compare=False)
    """The verdict, until something changes it."""

    def judge(self) -> None:
        """Note that there was an occasion to break it."""
        if not self.is_judged:
            self.is_judged, self._verdict = True, None

    def note_forgetting(self) -> None:
        """Claim less from now on, because a breach may be missed."""
        self.claim, self._verdict = PARTLY_CHECKED, None

    def break_with(self, says: str, *operations: int) -> Finding:
        """Record a breach and return its finding."""
        finding = Finding(self.key, False, says, operations)
        self.broken_count += 1
        self._verdict = None
        if self.first is None:
            self.first = finding
        return finding

    def verdict(self) -> Verdict:
        """Return the current verdict. The first breach explains the rest, so that's the one shown."""
        if self._verdict is None:
            self._verdict = self._new_verdict()
        return self._verdict

    def _new_verdict(self) -> Verdict:
        if self.first is None:
            if self.is_judged or not self.waits_for:
                return Verdict(self.title, True, self.claim)
            return Verdict(self.title, None, f"Nothing to judge yet: {self.waits_for}.")
        more = self.broken_count - 1
        after = f" ({more} more since.)" if more else ""
        brief = f"(broken {self.broken_count:,} times)" if more else "(broken once)"
        return Verdict(self.title, False, self.first.says + after, brief)


def promised(key: str, title: str, claim: str, waits_for: str = "") -> Promise:
    """Return a dataclass field that gives each judge a `Promise` of its own."""
    return field(default_factory=lambda: Promise(key, title, claim, waits_for))


def seconds(time_us: int) -> str:
    """Return a moment of the run: `4.21 s`, or `0.6 ms` if that would read as zero."""
    return duration(time_us) if 0 < time_us < 10_000 else timestamp(time_us)


def value_text(key: str, value: str | None) -> str:
    """Return `x=1`, or `no x` if the key has no value."""
    return f"no {mention(key)}" if value is None else assignment(key, value)
