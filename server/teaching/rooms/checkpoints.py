"""Checkpoints of a long run: copies from which it can be replayed without starting at its beginning.

A short run has none, because replaying it from its start is quick.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace

from server.runs.run.branches import Branches, TimedCommand
from server.runs.run.playable import Playable
from server.runs.run.start import Start
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.copies import RunCopy, RunMoved
from server.work import Work

NEWEST_KEPT = 4
"""The newest checkpoints of a branch are all kept. Of the older ones, only one in this many is."""
OLDER_KEPT = 60
"""The most older checkpoints of a branch."""
STRETCH_BYTES = 1_000_000
STRETCH_MAX = 10
"""A large run is copied less often, or copying would take longer than playing: one spacing more for each
`STRETCH_BYTES`, up to this many."""
UNDO_SPACING = 0.1
"""*Undo* replays at most this part of a spacing, which takes about a tenth of a second."""
COPY_BYTES_MAX = 16_000_000
"""A larger run isn't copied again: `pickle` would grow and free its table in steps of over 0.1 s."""

Copying = Callable[[], Work[RunCopy | None]]
"""Returns the work of copying a run. That ends with None if there's no memory for it."""


@dataclass(slots=True)
class Checkpoint:
    """A moment of a run."""

    events: int
    now_us: int
    commands: int
    """How many of the branch's commands had been given."""
    copy: RunCopy | None
    """The run at that moment; `None` once the room has let go of it."""


@dataclass(slots=True)
class Checkpoints:
    """The checkpoints of all branches of one room."""

    spacing: int
    """Events from one checkpoint to the next."""
    first_at: int
    """Events before the first one. Up to there, a run is replayed from its start."""
    taken: dict[int, list[Checkpoint]] = field(default_factory=dict)
    """Those of each branch, in order."""
    taking: Iterator[None] | None = None
    """The rest of the work on a checkpoint. The run is paused until it's done."""
    _stretch: int = 1
    _given_up_at: int | None = None
    """The number of events at which the last attempt failed."""

    @property
    def packed_bytes(self) -> int:
        """The size of the copies in memory."""
        return sum(each.copy.packed_bytes for own in self.taken.values() for each in own if each.copy)

    def keep_up(
        self,
        run: Playable,
        branches: Branches,
        copying: Copying,
        events_ahead: int = 0,
    ) -> None:
        """Begin `taking` a checkpoint if one is due.

        A replay passes how many events are still to come, and makes no copy that it would let go of."""
        if run.event_count < self.first_at or self.taking is not None:
            return
        before = [each.events for each in self._newest(run, branches)]
        if self._given_up_at is not None and self._given_up_at <= run.event_count:
            before.append(self._given_up_at)  # Or the run would stay paused for somebody who keeps clicking.
        if before and run.event_count - max(before) < self.spacing * self._stretch:
            return
        if (checkpoint := self._now(run, branches)) is None:
            return
        own = self.taken.get(branches.shown, [])
        if len(own) % NEWEST_KEPT and events_ahead > (NEWEST_KEPT + 1) * self.spacing * self._stretch:
            own.append(checkpoint)
        else:
            self._begin(branches.shown, checkpoint, copying())

    def prepare_undo(self, run: Playable, branches: Branches, copying: Copying) -> None:
        """Begin `taking` a checkpoint unless there's a recent one, because the visitor is about to do
        something that *Undo* can take back."""
        events = max((each.events for each in self._newest(run, branches) if each.copy), default=0)
        is_due = self.taking is None and run.event_count - events >= self.spacing * UNDO_SPACING
        if is_due and (checkpoint := self._now(run, branches)) is not None:
            self._begin(branches.shown, checkpoint, copying())

    def _newest(self, run: Playable, branches: Branches) -> list[Checkpoint]:
        return list(self._until(branches, branches.shown, run.now_us))[-1:]

    def _now(self, run: Playable, branches: Branches) -> Checkpoint | None:
        """Return the present as a checkpoint without its copy, or None if it can't be one."""
        if any(each.copy and each.copy.size_bytes > COPY_BYTES_MAX for each in self._newest(run, branches)):
            return None
        commands = branches.commands(branches.shown)
        if any(each.at_us == run.now_us for each in commands):
            return None  # It isn't certain which of them have been given. The next moment will do.
        return Checkpoint(
            run.event_count, run.now_us, sum(each.at_us < run.now_us for each in commands), None
        )

    def _begin(self, branch: int, checkpoint: Checkpoint, work: Work[RunCopy | None]) -> None:
        self.taking = self._take(branch, checkpoint, work)
        next(self.taking, None)  # From here on, the copy notices if the run moves.

    def _take(self, branch: int, checkpoint: Checkpoint, work: Work[RunCopy | None]) -> Iterator[None]:
        self._given_up_at = checkpoint.events
        try:
            checkpoint.copy = yield from work
        except RunMoved:
            return
        finally:
            self.taking = None
        if checkpoint.copy is None:
            return
        self._given_up_at = None
        self._stretch = min(STRETCH_MAX, 1 + checkpoint.copy.size_bytes // STRETCH_BYTES)
        own = self.taken.setdefault(branch, [])
        own.append(checkpoint)
        for number, each in enumerate(own[:-NEWEST_KEPT]):
            if number % NEWEST_KEPT or number < len(own) - NEWEST_KEPT * OLDER_KEPT:
                each.copy = None

    def find(
        self, branches: Branches, number: int, at_us: int, events: int | None = None
    ) -> Checkpoint | None:
        """Return the checkpoint from which to replay a branch up to a moment, or None for the run's start.

        Raises `CommandRefused` if the room has let go of that part of the run."""
        before = [
            each
            for each in self._until(branches, number, at_us)
            if events is None or each.events <= events
        ]  # fmt: skip
        for distance, each in enumerate(reversed(before)):
            if distance >= NEWEST_KEPT:
                break
            if each.copy is not None:
                return replace(each)  # The room may let go of the original while this one is in use.
        if len(before) >= NEWEST_KEPT:
            raise CommandRefused(
                "That moment is too long ago: a long run keeps only the newest part of its past."
            )
        return None

    def before(self, branches: Branches) -> Checkpoints:
        """Return the checkpoints that still apply after the branches have gone back to an earlier state."""
        taken = {
            number: [each for each in self.taken.get(number, ()) if each.now_us <= branch.now_us]
            for number, branch in branches.records.items()
        }
        return replace(self, taken=taken, taking=None)

    def _until(self, branches: Branches, number: int, at_us: int) -> Iterator[Checkpoint]:
        """Yield the checkpoints up to a moment of a branch, including its parents'."""
        branch = branches.records[number]
        if branch.parent is not None:
            yield from self._until(branches, branch.parent, min(at_us, branch.at_us))
        for each in self.taken.get(number, ()):
            if each.now_us <= at_us:
                yield each


@dataclass(frozen=True, slots=True)
class CachedRun:
    """The checkpoints of an unloaded room that would be slow to replay. `run` is the newest one's copy."""

    start: Start
    run: RunCopy
    checkpoints: Checkpoints
    seen_at: float
    """Wall time at which a tab was last connected."""


def still_to_give(commands: Sequence[TimedCommand], checkpoint: Checkpoint | None) -> Sequence[TimedCommand]:
    """Return the commands that a replay from a checkpoint has to give."""
    return commands if checkpoint is None else commands[checkpoint.commands :]
