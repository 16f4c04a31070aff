"""The types of the catalogue: a mechanism, its story in one run, and a question that mechanisms answer."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Generic, NamedTuple, TypeVar

from server.mechanisms.context import Context

Subject = TypeVar("Subject")


class Mechanism(NamedTuple):
    """A known way in which a cluster comes to an outcome."""

    id: str
    name: str
    """The field's term for it; empty if it's too plain to have a name."""
    lesson: str
    """The path of the lesson, outage or interview question that teaches it."""
    cured_by: tuple[str, ...] = ()
    """The simulator's settings that govern it. The card tries the advice that changes these first."""
    is_ordinary: bool = False
    """True if it's how replication normally works. In a longer story, another mechanism gets named."""


@dataclass(frozen=True, slots=True)
class Story:
    """A mechanism as it happened in one run, in the textbook's words."""

    sentences: tuple[str, ...]
    outlook: str = ""
    """A sentence about what comes next. It can stop being true, so a card that stays leaves it out."""
    repair: tuple[str, ...] = ()
    """The commands that end it, if no setting can."""


def story(*sentences: str, outlook: str = "", repair: tuple[str, ...] = ()) -> Story:
    """Return a story of those sentences that aren't empty."""
    return Story(tuple(each for each in sentences if each), outlook, repair)


class Diagnosis(NamedTuple):
    """A mechanism that a run has, and its story there."""

    mechanism: Mechanism
    story: Story


CATALOGUE: dict[str, Mechanism] = {}
"""Every mechanism by its id, once `diagnoses.py` has been imported."""

Teller = Callable[[Context, Subject], Story | None]


@dataclass
class Question(Generic[Subject]):
    """One thing to ask about a run, and the mechanisms that may be its answer."""

    entries: list[tuple[Mechanism, Teller[Subject]]] = field(default_factory=list)

    def answered_by(self, mechanism: Mechanism) -> Callable[[Teller[Subject]], Teller[Subject]]:
        """Register a function that returns the mechanism's story, or None if the run doesn't have it."""

        def register(teller: Teller[Subject]) -> Teller[Subject]:
            known = CATALOGUE.setdefault(mechanism.id, mechanism)
            assert known is mechanism, f"Two mechanisms are called {mechanism.id}."
            self.entries.append((mechanism, teller))
            return teller

        return register

    def ask(self, run: Context, subject: Subject) -> Diagnosis | None:
        """Return the first mechanism that recognises the subject."""
        for mechanism, teller in self.entries:
            if (told := teller(run, subject)) is not None:
                return Diagnosis(mechanism, told)
        return None
