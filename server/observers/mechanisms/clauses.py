"""The record from which every explanation is built.

Code chooses and joins clauses by their roles, and tests check them by their fields. Neither reads the text,
so a sentence can be reworded without changing anything else. Only a preset's vocabulary reads the words,
and the page, which hides a note that the sentence in view already contains.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Literal, NamedTuple

from server.observers.analysis.timeline import NOW
from server.simulator.cluster.messages import Address

Role = Literal[
    "departure", "detour", "mode", "grounds", "ok", "gap", "obstacle", "takeover", "fate", "answer", "effect",
    "next write", "outlook", "reason",
]  # fmt: skip
"""A clause's job in a story. `grounds` give the rule behind an OK, while `ok` only says that it came. An
`outlook` can stop being true, so the card leaves it out. A `reason` is a part of another clause."""


class Kind(NamedTuple):
    """One claim that clauses can make, such as `gap/partition`."""

    name: str
    role: Role


KINDS: dict[str, Kind] = {}
"""Every kind by its name, once `diagnoses.py` has been imported. The tests have a check for each."""


def declare(name: str, role: Role) -> Kind:
    """Add a kind of clause to `KINDS`, and return it."""
    return KINDS.setdefault(name, Kind(name, role))


@dataclass(frozen=True, slots=True)
class Clause:
    """A sentence, or a reason within one, in the textbook's words.

    "B and C don't have x=2, because the links from A to them are cut." has the kind `gap/partition`, the
    `nodes` B and C, the `other` node A, and the number of x=2 as its `operation`."""

    text: str = ""
    role: Role | None = None
    kind: str = ""
    """The name of its `Kind`. A mechanism leaves this and the fields below to its `Question`."""
    nodes: tuple[Address, ...] = ()
    """The nodes that it's about. They all share its reason."""
    other: Address = ""
    """The other party, such as the leader whose write the nodes lack."""
    operation: int | None = None
    sequence: int = NOW
    """The clause is about the cluster just before this event."""
    reason: str = ""
    """The simulator's word for the cause, if the kind has several: `lagging`, `tagged`. Nodes that lack a
    write share a clause only if this is the same for them, so it can also be a value, such as a delay."""
    shard: int = 0
    cited: tuple[Clause, ...] = ()
    """The reasons that were looked up for it, such as "C is dead"."""
    short: str = ""
    """Other words for the same claim, for a reader who has just read the card."""

    def continued(self, more: str) -> Clause:
        """Return the sentence with `more`, such as `, so no follower has it`, before its full stop."""
        return replace(self, text=f"{self.text[:-1]}{more}.")
