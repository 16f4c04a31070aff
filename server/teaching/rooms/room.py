"""One room: a visitor's run, advanced by the wall clock and shown in all of the visitor's tabs.

A room applies commands in order, and has no clock or socket of its own. `playback.py` says whether its time
moves, `advancing.py` turns wall time into virtual time, and `broadcast.py` builds the frames for its tabs.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from typing import cast

from server.runs.playground.every_mode import EveryMode
from server.runs.run.branches import Branches, TimedCommand
from server.runs.run.comparison import AnyRun, canonical_line
from server.runs.run.frames import BranchFrame, Preview, UndoFrame
from server.runs.run.moves import KeptDrag
from server.runs.run.playable import Playable
from server.runs.run.start import Start
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.settings import LIMITS as RUN_LIMITS
from server.teaching.rooms.broadcast import Broadcaster, Tab
from server.teaching.rooms.checkpoints import Checkpoints
from server.teaching.rooms.copies import RunCopy
from server.teaching.rooms.leases import Lease
from server.teaching.rooms.limits import RoomLimits
from server.teaching.rooms.playback import Playback
from server.teaching.rooms.shared_play import NotShared, SharedPlay
from server.teaching.rooms.shares import Lag
from server.teaching.rooms.slices import Slice
from server.teaching.rooms.slow_motion import pacing_cue
from server.teaching.rooms.storage import StoredRoom
from server.teaching.rooms.undo import UndoPoint, UndoStack
from server.work import Result, Work, finish

MICROSECONDS = 1_000_000
"""In one second."""


class StillLoading(CommandRefused):
    """The refusal of whatever needs a run while that run is being restored."""

    def __init__(self) -> None:
        super().__init__("Your run is still loading. Try again in a moment.")


def within_time_limit_us(at_us: int) -> int:
    """Return a virtual time, or the time at which every run ends if that's earlier."""
    return min(at_us, RUN_LIMITS.time_us_max)


Check = Work[str | None]
"""Work that pauses regularly, and ends with a notice for the visitor or with None."""


@dataclass(slots=True)
class Room:
    """One visitor's run and its playback."""

    key: str
    start: Start
    run: Playable
    limits: RoomLimits
    wall: float
    """Wall time up to which the run has been played."""
    seen_at: float
    """Wall time at which a tab was last connected."""
    playback: Playback = field(default_factory=Playback)
    notice: str | None = None
    """A message for the visitor, such as why the run is paused."""
    is_over: bool = False
    """True if this run can't continue. The notice says why."""
    tabs: dict[str, Tab] = field(default_factory=dict)
    check: Check | None = None
    """Finds out whether the link that started this run still shows the run that was shared."""
    preview: Preview | None = None
    """What the run is about to show, if it came from a link or from *Replay without the cause*."""
    number: int = 0
    """The run's number, unique on this server."""
    asked: int = 0
    """When somebody asked for this run, in the order of all requests. An earlier request that took longer
    mustn't replace it."""
    branches: Branches = field(default_factory=Branches)
    undo: UndoStack = field(default_factory=UndoStack)
    refusals: dict[str, str] = field(default_factory=dict)
    """By the id of each recent press, oldest first: why it was refused, or "" if it wasn't."""
    lease: Lease = field(default_factory=Lease)
    """The right to write the room in the store."""
    is_stand_in: bool = False
    """True if this run is shown in place of a stored one that couldn't be started. The stored one is kept
    until the visitor gives a command or starts another run."""
    prepared: tuple[object, Playable] | None = None
    """The run that's about to replace this one."""
    commands_count: int = 0
    broadcaster: Broadcaster = field(default_factory=Broadcaster)
    noted_at: float = 0.0
    touched_at: float = field(init=False)
    """Wall time of the visitor's last action."""
    checkpoints: Checkpoints = field(init=False)
    drag_start: tuple[tuple[int, list[TimedCommand]], RunCopy] | None = None
    """A moment with the commands up to it, and the run there. The tries of a drag all start from it."""
    kept_drag: KeptDrag | None = None
    every_mode: tuple[EveryMode, str] | None = None
    """The run that was last played in every mode, and its link."""
    lag: Lag = field(default_factory=Lag)
    rest_seconds: float = 0.0
    """How long after `wall` the room needs no turn, unless a request comes."""
    size_bytes: int = 0
    """Its memory, as last estimated."""
    reserved_bytes: int = 0
    """The size that its traffic has been allowed to grow to."""
    events_kept: int = field(init=False)
    """How many events its run keeps. That's less than the limit only while the server's memory is full."""

    def __post_init__(self) -> None:
        self.touched_at, self.events_kept = self.wall, self.limits.events_kept
        spacing = self.limits.checkpoint_events
        self.checkpoints = Checkpoints(spacing, self.limits.events_kept + spacing)

    @property
    def shared(self) -> SharedPlay | None:
        """The run, if it's one that several rooms share."""
        return self.run if isinstance(self.run, SharedPlay) else None

    @property
    def simulated(self) -> AnyRun:
        """The run with its cluster. Raises `StillLoading` if it's shared: call `own_run` first."""
        if self.shared is not None:
            raise StillLoading
        return cast(AnyRun, self.run)

    # --- time ---

    @property
    def is_loading(self) -> bool:
        """True while the run is being replayed to where the visitor left it or wants to look."""
        return self.playback.replay is not None

    def is_left(self, wall: float) -> bool:
        """Return whether it has had no tab for longer than a reload takes. Its clock is stopped meanwhile."""
        return not self.tabs and abs(wall - self.seen_at) >= self.limits.idle_pause_seconds

    def reset_target(self) -> None:
        """Give up the virtual time that the run has yet to cover."""
        self.playback.target_us = float(self.run.now_us)

    def has_event_due(self, until_us: float) -> bool:
        """Return whether the run's next event is due by a virtual time."""
        next_us = self.run.next_at_us()
        return next_us is not None and next_us <= until_us

    def work_on_check(self, time_slice: Slice) -> None:
        """Continue the check of the run's link, if there is one, until it's done or the slice is over."""
        try:
            while self.check is not None:
                next(self.check)
                if time_slice.is_over():
                    return
        except StopIteration as end:
            self.check, self.run.notice = None, end.value or self.run.notice

    def with_run(self, action: Callable[[Playable], Result]) -> Result:
        """Call `action` on the run. A shared run is replaced first if its sections don't cover the call."""
        try:
            return action(self.run)
        except NotShared:
            finish(self.own_run())
        return action(self.run)

    def own_run(self) -> Work[None]:
        """Replace a shared run with a real one, pausing regularly. The room can go on in the meantime."""
        if (shared := self.shared) is not None:
            run = yield from shared.own_copy()
            if self.run is shared:
                run.take_over(shared)
                self.run = run

    @property
    def is_slowed(self) -> bool:
        """True if the run has been playing well below its speed, and somebody is watching."""
        return self.playback.playing and bool(self.tabs) and self.lag.is_told

    def note_progress(self) -> None:
        """Let go of events that are too old, and end the run after a day of virtual time."""
        self.run.keep_newest(self.events_kept)
        if self.run.now_us >= RUN_LIMITS.time_us_max:
            hours = RUN_LIMITS.time_us_max // MICROSECONDS // 3600
            self.end(f"This run has reached the limit of {hours} hours. Start a new run to continue.")

    def end(self, says: str) -> None:
        """End this run and tell the visitor why. The room can start another."""
        if self.is_loading:
            self.resync_tabs()
        self.playback.playing, self.playback.replay = False, None
        self.is_over, self.notice = True, says

    def close(self) -> None:
        """Drop the unfinished work of a room that has left the table.

        The work refers to the room, and Python can't collect a paused copy."""
        self.checkpoints.taking = self.playback.replay = self.check = None
        self.playback.holds.clear()

    # --- requests ---

    def check_loaded(self) -> None:
        """Raise `StillLoading` if the room is still being restored."""
        if self.is_loading:
            raise StillLoading

    def check_ready(self) -> None:
        """Raise `CommandRefused` if the room is still being restored or its run is over."""
        self.check_loaded()
        if self.is_over:
            raise CommandRefused(self.notice or "This run is over. Start a new run to continue.")

    def command(self, text: str, time_slice: Slice) -> TimedCommand:
        """Carry out a command now. Raises `CommandRefused`, in which case nothing has changed."""
        self.check_ready()
        if self.commands_count >= self.limits.commands_max:
            raise CommandRefused(
                f"This run has reached the limit of {self.limits.commands_max:,} commands. Start a new run "
                "to continue."
            )
        self._finish_moment(time_slice)
        at_us, moment = self.run.now_us, pacing_cue(self)
        self.with_run(lambda run: run.command(text))
        self.preview = None
        if self.playback.explained is not None:
            self.playback.explained.is_skipping = False
        if pacing_cue(self) is not moment:
            self.reset_target()  # The rest of this tick could skip a whole cue.
        self.commands_count += 1
        accepted = TimedCommand(at_us, canonical_line(text))
        self.branches.own[self.branches.shown].append(accepted)
        return accepted

    def _finish_moment(self, time_slice: Slice) -> None:
        """Play everything that's due now, because a replay also does that before it carries out a command."""
        now_us = self.run.now_us
        while self.has_event_due(now_us):
            if time_slice.is_over():
                raise CommandRefused("This run is too busy for a command right now. Try again in a second.")
            self.with_run(lambda run: run.step())
        self.run.advance(now_us)

    def play(self) -> None:
        """Start or resume the run."""
        self.check_ready()
        self.playback.playing, self.playback.resumes_on_command, self.notice = True, False, None

    def undo_point(self, what: str, press: int | None = None) -> UndoPoint:
        """Return the point to which *Undo* returns if the visitor now does something."""
        self._note_present()
        point = UndoPoint.of(self.branches, what, press)
        return replace(point, was_playing=self.playback.playing, was_held=self.playback.resumes_on_command)

    def commands(self) -> list[TimedCommand]:
        """Return all commands that led to the run's current state, including those of earlier branches."""
        return self.branches.commands(self.branches.shown)

    @property
    def has_commands(self) -> bool:
        """True if the visitor has given a command in this run."""
        return any(self.branches.own.values())

    def take_run(self, run: Playable, branches: Branches, number: int) -> None:
        """Switch to another branch's run. Every tab gets a new keyframe."""
        self.run, self.branches, self.number, self.preview = run, branches, number, None
        self.is_over, self.notice, self.commands_count = False, None, len(self.commands())
        playback = self.playback
        playback.carry_over(playback)
        playback.playing = playback.resumes_on_command = False
        playback.target_us, playback.told_at_us = float(run.now_us), run.now_us
        self.broadcaster.reset(self)
        self.note_progress()

    # --- frames ---

    def resync_tabs(self) -> None:
        """Send every tab a keyframe as soon as possible."""
        for tab in self.tabs.values():
            tab.start_anew()

    def undo_frame(self) -> UndoFrame:
        """Return what *Undo* would take back, or why it can't."""
        return self.undo.frame(is_lesson=self.start.lesson is not None)

    def branch_frames(self) -> list[BranchFrame]:
        """Return the branches in the form that pages expect."""
        self._note_present()
        return [
            {
                "id": branch.number, "name": branch.name, "parent": branch.parent,
                "at_us": branch.at_us, "now_us": branch.now_us,
            }
            for branch in self.branches.records.values()
        ]  # fmt: skip

    def _note_present(self) -> None:
        """Record how far the current branch has come."""
        if not self.is_loading:
            present = self.branches.present
            present.events, present.now_us = self.run.event_count, self.run.now_us

    def stored(self) -> StoredRoom:
        """Return the room in its stored form."""
        self._note_present()
        playback = self.playback
        playing = playback.playing and not playback.awaits_visitor(self.run)
        return StoredRoom(
            self.key, self.start, playback.speed, playback.replay.playing if playback.replay else playing,
            self.seen_at, list(self.branches.records.values()), self.branches.shown, self.branches.own,
        )  # fmt: skip
