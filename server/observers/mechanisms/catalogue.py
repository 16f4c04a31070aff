"""The types of the catalogue: a mechanism, its story in one run, and a question that mechanisms answer."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from typing import Generic, NamedTuple, TypeVar

from server.observers.mechanisms.clauses import Clause, Kind, Role, declare
from server.observers.mechanisms.context import Context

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
    """A mechanism as it happened in one run."""

    clauses: tuple[Clause, ...]
    """In the order in which they're told. An `outlook` comes last."""
    repair: tuple[str, ...] = ()
    """The commands that end it, if waiting won't."""
    longer: tuple[Clause, ...] = ()
    """The same story with more of its background. *Why?* draws on it if the card has told the rest."""

    def of(self, *roles: Role) -> list[Clause]:
        """Return the clauses that have one of these roles."""
        return [each for each in self.clauses if each.role in roles]

    def without(self, *roles: Role) -> list[Clause]:
        """Return the other clauses."""
        return [each for each in self.clauses if each.role not in roles]


def story(
    *parts: Clause | str | None, outlook: str = "", repair: tuple[str, ...] = (), reason: str = ""
) -> Story:
    """Return a story of the parts that aren't empty. A plain text gets its question's role."""
    given = (*parts, Clause(outlook, "outlook"))
    clauses = (Clause(each) if isinstance(each, str) else each for each in given if each is not None)
    return Story(tuple(replace(each, reason=each.reason or reason) for each in clauses if each.text), repair)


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

    name: str
    role: Role
    """The role of an answer's clauses, unless they name their own."""
    about: Callable[[Context, Subject], Clause]
    """Returns a clause without a text, whose fields say what an answer is about."""
    entries: list[tuple[Mechanism, Kind, Teller[Subject]]] = field(default_factory=list)

    def answered_by(self, mechanism: Mechanism) -> Callable[[Teller[Subject]], Teller[Subject]]:
        """Register a function that returns the mechanism's story, or None if the run doesn't have it."""

        def register(teller: Teller[Subject]) -> Teller[Subject]:
            known = CATALOGUE.setdefault(mechanism.id, mechanism)
            assert known is mechanism, f"Two mechanisms are called {mechanism.id}."
            self.entries.append((mechanism, declare(f"{self.name}/{mechanism.id}", self.role), teller))
            return teller

        return register

    def ask(self, run: Context, subject: Subject) -> Diagnosis | None:
        """Return the first mechanism that recognises the subject."""
        run = replace(run, cited=[])
        for mechanism, kind, teller in self.entries:
            run.cited.clear()
            if (told := teller(run, subject)) is not None:
                about = replace(
                    self.about(run, subject), kind=kind.name, shard=run.shard, cited=(*run.cited,)
                )
                clauses = tuple(each if each.kind else self._filled(each, about) for each in told.clauses)
                return Diagnosis(mechanism, Story(clauses, told.repair))
        return None

    def _filled(self, clause: Clause, about: Clause) -> Clause:
        role, reason = clause.role or self.role, clause.reason or about.reason
        return replace(about, text=clause.text, role=role, reason=reason, short=clause.short)
