"""The types that all situations share."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from server.observers.analysis.timeline import NOW
from server.observers.analysis.wait_parts import Part
from server.observers.guarantees import Life
from server.observers.mechanisms.catalogue import CATALOGUE, Diagnosis, Mechanism, Story
from server.observers.mechanisms.clauses import Clause, declare
from server.observers.mechanisms.context import Context
from server.observers.narration.client_names import Sentence
from server.observers.narration.operation_words import verb_for
from server.observers.narration.words import listed
from server.simulator.cluster.messages import NodeId


class Subject(NamedTuple):
    """The nodes that a situation is about, just before an event. They're all in it for the same reason."""

    nodes: tuple[NodeId, ...]
    leader: NodeId
    write: Life | None = None
    """The write that the person is watching."""
    sequence: int = NOW

    @property
    def node(self) -> NodeId:
        """The first of the nodes."""
        return self.nodes[0]

    @property
    def names(self) -> str:
        """All of the nodes, as `B and C`."""
        return listed(self.nodes)

    def either(self, singular: str, plural: str) -> str:
        """Return the words that fit the number of nodes."""
        return singular if len(self.nodes) == 1 else plural

    def it_does(self, verb: str) -> str:
        """Return `it stays` or `they stay`."""
        return f"{self.either('it', 'they')} {verb_for(verb, self.nodes)}"

    @property
    def unseen(self) -> str:
        """The clause `its readers can't see x=2`."""
        can = "can't" if self.sequence == NOW else "couldn't"
        what = self.write.noun if self.write else "newer writes"
        return f"{self.either('its', 'their')} readers {can} see {what}"


class Bar(NamedTuple):
    """A wait that *Why?* draws."""

    name: str
    says: str
    parts: Sequence[Part]


class Situation(NamedTuple):
    """One situation in one run, in the textbook's words."""

    subject: Subject
    short: Sentence
    """For the summary. It recommends no command, because the summary can't try one."""
    card: str
    """A clause that gives it as the reason for something else, and stays true; empty for a measure."""
    long: Diagnosis
    """For *Why?*, which only tells the `outlook` once the story's `repair` has worked on a copy."""
    reason: str = ""
    """Nodes share a situation only if this is the same for them."""
    bars: Sequence[Bar] = ()


class SituationKind:
    """Makes the situations of one mechanism."""

    def __init__(self, mechanism: Mechanism, name: str = "") -> None:
        self.mechanism = CATALOGUE.setdefault(mechanism.id, mechanism)
        self._kind = declare(f"situation/{name or mechanism.id}", "obstacle")

    def __call__(
        self,
        run: Context,
        subject: Subject,
        *,
        short: Sentence,
        long: Sequence[str],
        card: str = "",
        outlook: str = "",
        repair: Sequence[str] = (),
        reason: str = "",
        bars: Sequence[Bar] = (),
    ) -> Situation:
        """Return a situation. Empty sentences in `long` are left out."""
        nodes, leader, write, sequence = subject
        number = write.operation if write else None
        clauses = tuple(
            Clause(text, role, self._kind.name, nodes, leader, number, sequence, reason, run.shard)
            for text, role in (*((each, self._kind.role) for each in long), (outlook, "outlook"))
            if text
        )
        return Situation(
            subject, short, card, Diagnosis(self.mechanism, Story(clauses, (*repair,))), reason, bars
        )
