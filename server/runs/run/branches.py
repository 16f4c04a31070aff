"""The branches of a run: a small tree in which nothing is ever overwritten.

A branch has its parent's commands up to the moment where it leaves, then commands of its own. A run is a pure
function of its start and its commands, so a branch needs nothing else.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from server.simulator.cluster.commands import CommandRefused

BRANCHES_MAX = 30
"""The most branches a run can have."""
NAME_CHARACTERS_MAX = 40


@dataclass(frozen=True, slots=True)
class TimedCommand:
    """An accepted command and its virtual time."""

    at_us: int
    text: str
    after: int | None = None
    """The event that it directly follows, if more events were due at that time. Only a script's command can
    have one."""


@dataclass(slots=True)
class Branch:
    """One branch of a run."""

    number: int
    name: str
    parent: int | None
    """The branch it leaves."""
    at_us: int = 0
    """The virtual time at which it leaves its parent."""
    events: int = 0
    """The number of events when last recorded."""
    now_us: int = 0


class Branches:
    """All branches of a run, and the one that's shown."""

    def __init__(self, records: Sequence[Branch] = (), shown: int = 1) -> None:
        self.records = {record.number: record for record in records} or {1: Branch(1, "main", None)}
        self.shown = shown
        self.own: dict[int, list[TimedCommand]] = {number: [] for number in self.records}
        """The commands given on each branch itself, in order."""

    @property
    def present(self) -> Branch:
        """The branch that's shown."""
        return self.records[self.shown]

    def commands(self, number: int) -> list[TimedCommand]:
        """Return all commands of a branch in order, including its parents'."""
        branch = self.records[number]
        if branch.parent is None:
            return list(self.own[number])
        inherited = [command for command in self.commands(branch.parent) if command.at_us <= branch.at_us]
        return inherited + self.own[number]

    def check_room_for_one(self) -> None:
        """Raise `CommandRefused` if the run has no room for another branch."""
        if len(self.records) >= BRANCHES_MAX:
            raise CommandRefused(
                f"This run already has {BRANCHES_MAX} branches, the maximum. Start a new run to go on."
            )

    def without_oldest(self) -> Branches:
        """Return these branches without the oldest one besides the first and the one that's shown."""
        return self.without(next(b for b in self.records.values() if b.parent and b.number != self.shown))

    def without(self, gone: Branch) -> Branches:
        """Return these branches without one. Those that left it keep their commands, and leave its parent."""
        kept = Branches([replace(each) for each in self.records.values() if each is not gone], self.shown)
        for branch in kept.records.values():
            if branch.parent == gone.number:
                kept.own[branch.number] = [c for c in self.own[gone.number] if c.at_us <= branch.at_us]
                branch.parent, branch.at_us = gone.parent, min(branch.at_us, gone.at_us)
            kept.own[branch.number] += self.own[branch.number]
        return kept

    def add(self, name: str | None, at_us: int) -> Branch:
        """Add a branch to the one that's shown, and show the new one."""
        number = max(self.records) + 1
        said = name or f"branch {number}"
        if len(said) > NAME_CHARACTERS_MAX:
            said = f"{said[: NAME_CHARACTERS_MAX - 1]}…"
        branch = self.records[number] = Branch(number, said, self.shown, at_us, now_us=at_us)
        self.own[number] = []
        self.shown = number
        return branch

    def find(self, number: int) -> Branch:
        """Return a branch by its number. Raises `CommandRefused` if there is none."""
        if number not in self.records:
            raise CommandRefused(
                f"There is no branch {number}. Branches: {', '.join(map(str, self.records))}."
            )
        return self.records[number]
