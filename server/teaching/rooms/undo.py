"""The presses that *Undo* can take back in a room.

A run is a pure function of its start and its commands, so a point to return to is only a note of how many
commands each branch had. Points stay in memory. A room that's restored from the store gets one for each
moment at which commands were given.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from server.runs.playground.recipes import TRY_LINE
from server.runs.run.branches import Branch, Branches, TimedCommand
from server.runs.run.frames import UndoFrame
from server.runs.run.start import Start
from server.teaching.rooms.checkpoints import Checkpoints

POINTS_MAX = 50
"""How many presses can be taken back."""
ANOTHER_RUN = "the new start"
NOTHING = "There's nothing to undo yet."
IN_LESSON = "There's nothing to undo. Answers, experiments and reached goals stay as they are."


def first_command(texts: Sequence[str]) -> str | None:
    """Return the command that a press is named after."""
    return next((text for text in texts if not text.startswith(TRY_LINE)), None)


@dataclass(frozen=True, slots=True)
class UndoPoint:
    """A room just before the visitor did something."""

    what: str
    """The visitor's command, or a few words for another action."""
    press: int | None
    """The click or key press that it came from."""
    start: Start | None
    """The start of the run, if the visitor left it for another."""
    records: tuple[Branch, ...]
    shown: int
    own: dict[int, tuple[list[TimedCommand], int]]
    """Each branch's list of commands, which only ever grows, and how long it was."""
    was_playing: bool = True
    was_held: bool = False
    checkpoints: Checkpoints | None = None
    """Those of the run that was left. Only the last such run keeps them."""

    @classmethod
    def of(cls, branches: Branches, what: str, press: int | None) -> UndoPoint:
        """Return the point at which these branches are now."""
        own = {number: (commands, len(commands)) for number, commands in branches.own.items()}
        records = tuple(replace(record) for record in branches.records.values())
        return cls(what, press, None, records, branches.shown, own)

    def with_line(self, text: str) -> UndoPoint:
        """Return this point as if a line that leaves the run alone had been given just before it."""
        commands, count = self.own[self.shown]
        at_us = next(record.now_us for record in self.records if record.number == self.shown)
        kept = [*commands[:count], TimedCommand(at_us, text)]
        return replace(self, own={**self.own, self.shown: (kept, len(kept))})

    def branches(self) -> Branches:
        """Return new branches as they were at this point."""
        branches = Branches([replace(record) for record in self.records], self.shown)
        branches.own |= {number: commands[:count] for number, (commands, count) in self.own.items()}
        return branches


@dataclass(slots=True)
class UndoStack:
    """The points that a room can return to, the newest last."""

    points: deque[UndoPoint] = field(default_factory=lambda: deque(maxlen=POINTS_MAX))

    @property
    def newest(self) -> UndoPoint | None:
        """The point that *Undo* returns to."""
        return self.points[-1] if self.points else None

    def push(self, point: UndoPoint, start: Start | None = None) -> None:
        """Add a point, unless its press already has one. `start` is that of the run being left, if one is."""
        newest = self.newest
        if newest is not None and point.press is not None and point.press == newest.press:
            point = self.points.pop()
        self.points.append(replace(point, start=point.start or start))

    def keep(self, checkpoints: Checkpoints) -> None:
        """Give the newest point the checkpoints of the run that it left, and let go of any earlier run's."""
        *earlier, newest = self.points
        self.points.clear()
        self.points.extend(replace(each, checkpoints=None) for each in earlier)
        self.points.append(replace(newest, checkpoints=newest.checkpoints or checkpoints))

    def rebuild(self, branches: Branches) -> None:
        """Add a point before each moment at which the branch that's shown got commands."""
        own = branches.own[branches.shown]
        firsts = [at for at, each in enumerate(own) if at == 0 or own[at - 1].at_us < each.at_us]
        for position in firsts[-POINTS_MAX:]:
            command = own[position]
            point = UndoPoint.of(branches, f"“{command.text}”", None)
            for record in point.records:
                if record.number == point.shown:
                    record.now_us, record.events = command.at_us, 0
            point.own[point.shown] = (own, position)
            self.points.append(point)

    def frame(self, *, is_lesson: bool) -> UndoFrame:
        """Return what a page shows on its button."""
        if (newest := self.newest) is None:
            return {"what": "", "why_not": IN_LESSON if is_lesson else NOTHING, "is_touched": False}
        return {"what": newest.what, "why_not": "", "is_touched": newest.start is None}
