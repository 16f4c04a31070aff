"""One room: a visitor's run, advanced by the wall clock and shown in all of the visitor's tabs.

A room turns wall time into virtual time and applies commands in order. It has no clock or socket of its own:
it's told the wall time, and returns what to send to each tab.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import cast

from server.captions.cues import cue_at
from server.captions.explained import Explained
from server.cluster.commands import CommandRefused
from server.cluster.phrases import timestamp
from server.cluster.settings import LIMITS as RUN_LIMITS
from server.playground.every_mode import EveryMode
from server.playground.play import PlaygroundRun, RecipeRun
from server.rooms.broadcast import Broadcaster, Delivery, Tab
from server.rooms.checkpoints import Checkpoints
from server.rooms.copies import RunCopy
from server.rooms.leases import Lease
from server.rooms.limits import RoomLimits
from server.rooms.repair_hold import RepairHold
from server.rooms.shared_play import NotShared, SharedPlay
from server.rooms.shares import Lag
from server.rooms.slices import Slice
from server.rooms.slow_motion import pacing_cue, rate, timing
from server.rooms.storage import StoredRoom
from server.rooms.timed_hold import HOLD_SECONDS, TimedHold
from server.rooms.undo import UndoPoint, UndoStack
from server.run.branches import Branches, TimedCommand
from server.run.calm import settle
from server.run.comparison import AnyRun, canonical_line
from server.run.frames import BranchFrame, Preview, UndoFrame
from server.run.moves import KeptDrag
from server.run.playable import Playable
from server.run.replay import fast_forward, play_again
from server.run.run import Run
from server.run.start import CALM, Start
from server.schema import OfferState
from server.work import Result, Work, finish

MICROSECONDS = 1_000_000
"""In one second."""
WAIT_US_MAX = 45 * MICROSECONDS
"""The longest wait that one press skips. Sentinel and Patroni take 30 s to notice a crash."""


class StillLoading(CommandRefused):
    """The refusal of whatever needs a run while that run is being restored."""

    def __init__(self) -> None:
        super().__init__("Your run is still loading. Try again in a moment.")


@dataclass(slots=True)
class Replay:
    """Events still to replay before the room can be shown."""

    steps: Iterator[None]
    playing: bool
    events: int = 0
    """How many events the run had when it was left; 0 if it has never been that far."""
    is_shown: bool = False
    """True if it takes so long that the page gets a first picture, and can start another run."""
    told_at: float = math.inf
    """Wall time at which the visitor came back, or was last told the progress. Never, for a new run."""

    def is_news_due(self, wall: float, limits: RoomLimits) -> bool:
        """Return whether it's time to tell the visitor the progress."""
        return wall - self.told_at >= limits.progress_seconds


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
    speed: float = 1.0
    playing: bool = True
    is_held: bool = False
    """True if the run is paused only until the visitor's next command."""
    timed_hold: TimedHold = field(default_factory=TimedHold)
    repair_hold: RepairHold | None = None
    """None until a page asks for it: a program or the projector has no card to say why time stands still."""
    told_at_us: int = 0
    """Virtual time of the last narrated event."""
    notice: str | None = None
    """A message for the visitor, such as why the run is paused."""
    is_over: bool = False
    """True if this run can't continue. The notice says why."""
    tabs: dict[str, Tab] = field(default_factory=dict)
    replay: Replay | None = None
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
    skips_idle: bool = False
    """True if idle time is skipped."""
    follows: bool = True
    """True if time slows down at key moments."""
    explained: Explained | None = None
    """The events that slow motion has explained; None if it explains everything every time."""
    lease: Lease = field(default_factory=Lease)
    """The right to write the room in the store."""
    is_stand_in: bool = False
    """True if this run is shown in place of a stored one that couldn't be started. The stored one is kept
    until the visitor gives a command or starts another run."""
    prepared: tuple[object, Playable] | None = None
    """The run that's about to replace this one."""
    commands_count: int = 0
    target_us: float = 0.0
    """Virtual time the run should have reached by now."""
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
    is_waiting: bool = False
    """True while its clock is stopped because there's no memory for its traffic."""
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
    def is_in_timed_hold(self) -> bool:
        """True if virtual time stands still at a person's OK. The run counts as playing meanwhile."""
        return self.follows and self.replay is None and self.timed_hold.left_seconds(self.run) > 0

    @property
    def is_in_repair_hold(self) -> bool:
        """True if virtual time stands still because a person's write hangs."""
        hold = self.repair_hold
        return hold is not None and self.follows and self.replay is None and hold.stops(self.run)

    @property
    def awaited_repair(self) -> OfferState | None:
        """The repair that this hold waits for. Pages show the run as paused meanwhile."""
        return self.repair_hold.offer(self.run) if self.repair_hold and self.is_in_repair_hold else None

    @property
    def _is_in_hold(self) -> bool:
        return self.is_in_timed_hold or self.is_in_repair_hold

    @property
    def is_moving(self) -> bool:
        """True if pages should let their clocks run."""
        return self.playing and not self.is_waiting and self.awaited_repair is None

    def is_left(self, wall: float) -> bool:
        """Return whether it has had no tab for longer than a reload takes. Its clock is stopped meanwhile."""
        return not self.tabs and abs(wall - self.seen_at) >= self.limits.idle_pause_seconds

    def skip_opening(self) -> None:
        """Take a new run to where it's first shown. A calm start has already done its write by then."""
        if self.start.scenario == CALM and isinstance(self.run, Run):
            settle(self.run)
            self.told_at_us = self.run.now_us
        elif isinstance(self.run, RecipeRun) and self.start.recipe is None:  # A link shows its setup.
            self.run.set_up()
            self.told_at_us = self.run.now_us
            if self.run.awaits_delivery:
                self.hold()

    def set_target(self, wall: float) -> None:
        """Set how far the run should get by `wall`. A limit keeps the run from jumping after a server
        pause."""
        elapsed = min(max(0.0, wall - self.wall), self.limits.catch_up_seconds)
        self.wall = wall
        if self.playing and self.run.real_now_us is not None:
            self.target_us = self.run.real_now_us
        elif self.playing and self.is_in_timed_hold:
            self.timed_hold.spend(self.run, elapsed)
            self.target_us = float(self.run.now_us)
        elif self.playing and self.is_in_repair_hold:
            self.target_us = float(self.run.now_us)
        elif self.playing:
            start_us = max(self.target_us, self.run.now_us)
            cue = cue_at(pacing_cue(self), start_us)
            self.target_us = start_us + elapsed * rate(self, start_us) * MICROSECONDS
            if cue is not None:
                self.target_us = min(self.target_us, cue["until_us"])
            for from_us, until_us in self.preview["idle"] if self.preview else ():
                if from_us <= start_us < until_us:
                    self.target_us = max(self.target_us, until_us)

    def work(self, time_slice: Slice) -> None:
        """Advance the run towards its target time until it gets there or the slice is over.

        A run that can't keep up slows down instead of falling further and further behind."""
        if self.is_waiting:
            self.target_us = float(self.run.now_us)
            if self.replay is not None:  # Its visitor must learn why, and be able to start another run.
                self.replay.is_shown = self.start.lesson is None
                self.replay.told_at = min(self.replay.told_at, self.wall)
        elif self.replay is not None:
            with fast_forward(self.run):
                self._replay_some(self.replay, time_slice)
        elif self.playing:
            until_us = min(int(self.target_us), RUN_LIMITS.time_us_max)
            told_count = self.run.told_count
            self._advance(until_us, time_slice)
            if self.run.told_count > told_count:
                self.told_at_us = self.run.now_us
            elif self._may_skip():
                self._advance_to_telling(time_slice, self.limits.skipped_us_max)
                self.target_us = float(self.run.now_us)
            if self.repair_hold and self.is_in_repair_hold and not time_slice.is_over():
                self.repair_hold.work(self.run, time_slice)
            self._note_progress()

    def work_on_check(self, time_slice: Slice) -> None:
        """Continue the check of the run's link, if there is one, until it's done or the slice is over."""
        try:
            while self.check is not None:
                next(self.check)
                if time_slice.is_over():
                    return
        except StopIteration as end:
            self.check, self.run.notice = None, end.value or self.run.notice

    def _may_skip(self) -> bool:
        """Return whether the run is idle but likely to resume. Skipping an idle cluster would never end."""
        silence_us = self.run.now_us - self.told_at_us
        return (
            self.playing
            and self.skips_idle
            and not self._is_in_hold
            and timing(self) is None
            and 0 <= silence_us - self.limits.idle_us < self.limits.skipped_us_max
        )

    def _advance_to_telling(self, time_slice: Slice, within_us: int, events_max: float = math.inf) -> bool:
        """Advance until an event is narrated, by `within_us` at most. Return whether any event happened."""
        told_count, results = self.run.told_count, self.run.results
        until_events = self.run.event_count + events_max
        until_us = min(self.run.now_us + within_us, RUN_LIMITS.time_us_max)
        has_stepped, was_in_hold = False, self._is_in_hold
        while (next_us := self.run.next_at_us()) is not None and next_us <= until_us:
            has_stepped = self._play_on(lambda run: run.step())
            if self.run.told_count > told_count or (not was_in_hold and self._is_in_hold):
                self.told_at_us = self.run.now_us
                break
            if self._has_stopped(results) or time_slice.is_over() or self.run.event_count >= until_events:
                break
        return has_stepped

    def _play_on(self, action: Callable[[Playable], Result]) -> Result:
        """Do something to the run. A shared one is replaced first if its sections don't cover that."""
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

    def _has_stopped(self, results: int) -> bool:
        """Stop if the run has come to another result since it had this many, or waits for a person to deliver
        a message. Return whether it has stopped."""
        if self.run.results == results and not (self.playing and self.run.awaits_delivery):
            return False
        self.hold()
        self.target_us = float(self.run.now_us)
        return True

    def is_behind(self) -> bool:
        """Return whether there's work left in this tick."""
        if self.replay is not None:
            return not self.is_waiting
        if self.is_moving and self.is_in_repair_hold:
            return True  # The search for a repair goes on.
        next_us = self.run.next_at_us()
        return self.playing and not self.is_waiting and next_us is not None and next_us <= self.target_us

    def idle_seconds(self) -> float:
        """Return for how long nothing will happen, and the page's own clock will do."""
        run = self.run
        if not self.playing or self.awaited_repair:
            return self.limits.paused_seconds
        is_plain = type(run) is PlaygroundRun and run.pacer is None and run.real_now_us is None
        if not is_plain or self.skips_idle or self._is_in_hold or cue_at(run.moment, run.now_us):
            return 0.0
        next_us = run.next_at_us()
        until_next = math.inf if next_us is None else (next_us - self.target_us) / self.speed / MICROSECONDS
        return min(self.limits.steady_seconds, until_next)

    @property
    def is_slowed(self) -> bool:
        """True if the run has been playing well below its speed, and somebody is watching."""
        return self.playing and bool(self.tabs) and self.lag.is_told

    def drop_lag(self) -> None:
        """Give up the time that the run couldn't catch up on."""
        if self.is_behind():
            self.target_us = float(self.run.now_us)

    def _advance(self, until_us: int, time_slice: Slice) -> None:
        """Play everything due by `until_us`, as far as the slice allows. Stop where a key moment or a
        hold begins, and at a lesson's results."""
        moment, results = pacing_cue(self), self.run.results
        if self._has_stopped(results):
            return
        while (next_us := self.run.next_at_us()) is not None and next_us <= until_us:
            try:
                self.run.stride(until_us)
            except NotShared:
                finish(self.own_run())
                moment = pacing_cue(self)  # The same cue, but a copy of it.
            if pacing_cue(self) is not moment or self._is_in_hold:
                moment, until_us = pacing_cue(self), self.run.now_us
                self.target_us = float(until_us)
            if self._has_stopped(results) or time_slice.is_over():
                return
        self._play_on(lambda run: run.advance(until_us))  # Nothing else is due, so this only moves the clock.
        self._has_stopped(results)

    def _note_progress(self) -> None:
        """Let go of events that are too old, and end the run after a day of virtual time."""
        self.run.keep_newest(self.events_kept)
        if self.run.now_us >= RUN_LIMITS.time_us_max:
            hours = RUN_LIMITS.time_us_max // MICROSECONDS // 3600
            self.end(f"This run has reached the limit of {hours} hours. Start a new run to continue.")

    def end(self, says: str) -> None:
        """End this run and tell the visitor why. The room can start another."""
        if self.replay is not None:
            self.resync_tabs()
        self.playing = False
        self.replay = None
        self.is_over = True
        self.notice = says

    def close(self) -> None:
        """Drop the unfinished work of a room that has left the table. It refers to the room, and Python can't
        collect a paused copy."""
        self.checkpoints.taking = self.replay = self.check = self.repair_hold = None

    def _replay_some(self, replay: Replay, time_slice: Slice) -> None:
        """Continue the replay, up to the limit of events if the run has never been that far."""
        try:
            while replay.events or self.run.event_count < self.limits.replayed_events_max:
                next(replay.steps)
                if time_slice.is_over():
                    self.run.keep_newest(self.events_kept)
                    return
            self.notice = (
                f"That moment is more than {self.limits.replayed_events_max:,} events into the run, too far "
                f"to replay. This is the run at {timestamp(self.run.now_us, 1)}."
            )
        except StopIteration:
            pass
        except CommandRefused as problem:
            says = f"Your run could only be restored up to {timestamp(self.run.now_us, 1)}: {problem}"
            self._end_replay(replay)
            # A command added to the stored ones could never be replayed. They stay until a new run begins.
            self.end(f"{says} Start a new run to continue.")
            self.is_stand_in = True
            return
        self._end_replay(replay)

    def _end_replay(self, replay: Replay) -> None:
        """Return to normal playback, now that the run is where it was."""
        self.commands_count = len(self.commands())
        self.target_us, self.told_at_us = float(self.run.now_us), self.run.now_us
        self.playing = replay.playing
        if isinstance(self.run, RecipeRun) and self.run.awaits_delivery:
            self.hold()  # The store only knows that it was paused.
        self.replay = None
        self.resync_tabs()
        self._note_progress()

    def replay_branch(self, commands: Sequence[TimedCommand], *, playing: bool) -> None:
        """Begin to play the run up to where its branch was left, with the commands that it hasn't had yet."""
        present = self.branches.present
        steps = play_again(self.run, commands, present.now_us, present.events or None)
        is_long = present.events - self.run.event_count > self.limits.events_kept
        # A lesson's page would follow the replay through the learner's earlier steps.
        is_shown = is_long and self.start.lesson is None
        self.replay, self.playing = Replay(steps, playing, present.events, is_shown, self.wall), False

    # --- requests ---

    def check_ready(self) -> None:
        """Raise `CommandRefused` if the room is still being restored or its run is over."""
        if self.replay is not None:
            raise StillLoading
        if self.is_over:
            raise CommandRefused(self.notice or "This run is over. Start a new run to continue.")

    def give(self, texts: Sequence[str], time_slice: Slice) -> list[TimedCommand]:
        """Carry out commands at one instant. Raises `CommandRefused`, after those before the refused one."""
        return [self.command(text, time_slice, may_skip=place == 0) for place, text in enumerate(texts)]

    def command(self, text: str, time_slice: Slice, *, may_skip: bool = True) -> TimedCommand:
        """Carry out a command now. Raises `CommandRefused`, in which case nothing has changed."""
        self.check_ready()
        if self.commands_count >= self.limits.commands_max:
            raise CommandRefused(
                f"This run has reached the limit of {self.limits.commands_max:,} commands. Start a new run "
                "to continue."
            )
        if may_skip and isinstance(self.run, RecipeRun):
            self.run.catch_up(text, time_slice.is_over)
        self._finish_moment(time_slice)
        at_us, moment = self.run.now_us, pacing_cue(self)
        self._play_on(lambda run: run.command(text))
        self.preview = None
        if self.explained is not None:
            self.explained.is_skipping = False
        if pacing_cue(self) is not moment:
            self.target_us = float(self.run.now_us)  # The rest of this tick could skip a whole cue.
        self.commands_count += 1
        accepted = TimedCommand(at_us, canonical_line(text))
        self.branches.own[self.branches.shown].append(accepted)
        return accepted

    def _finish_moment(self, time_slice: Slice) -> None:
        """Play everything that's due now, because a replay also does that before it carries out a command."""
        now_us = self.run.now_us
        while (next_us := self.run.next_at_us()) is not None and next_us <= now_us:
            if time_slice.is_over():
                raise CommandRefused("This run is too busy for a command right now. Try again in a second.")
            self._play_on(lambda run: run.step())
        self.run.advance(now_us)

    def step(self, time_slice: Slice) -> None:
        """Pause, and advance to the next narrated event."""
        self.check_ready()
        self.playing = self.is_held = False
        if self.run.next_at_us() is None:
            raise CommandRefused("Nothing more will happen in this run by itself. Give a command.")
        # A longer step wouldn't fit into a frame. The page would get a keyframe, and ask for its past again.
        events_max = self.limits.steps_per_frame_max * 3 // 4
        if not self._advance_to_telling(time_slice, self.limits.step_us_max, events_max):
            self._play_on(lambda run: run.step())
        self.target_us = float(self.run.now_us)
        self._note_progress()

    def skip_wait(self, time_slice: Slice) -> None:
        """Advance to the next key moment. A run that was playing plays on from there."""
        self.check_ready()
        said, results = self.run.moment and self.run.moment["text"], self.run.results
        until_us = min(self.run.now_us + WAIT_US_MAX, RUN_LIMITS.time_us_max)
        while (next_us := self.run.next_at_us()) is not None and next_us <= until_us:
            self._play_on(lambda run: run.step())
            if self.run.moment and self.run.moment["text"] != said:
                until_us = self.run.now_us  # The rest of this instant belongs to it.
            if self._has_stopped(results) or time_slice.is_over():
                break
        self.target_us = float(self.run.now_us)
        self._note_progress()

    def play(self) -> None:
        """Start or resume the run."""
        self.check_ready()
        self.playing, self.is_held, self.notice = True, False, None

    def release(self) -> None:
        """Resume the run, even if a recipe or a hold has made it wait for a press."""
        if self.repair_hold and self.awaited_repair:
            self.repair_hold.release(self.run)
        if self.is_in_timed_hold:
            self.timed_hold.spend(self.run, HOLD_SECONDS)
        if self.is_held and isinstance(self.run, RecipeRun):
            self.run.release()
        self.play()

    def pause(self) -> None:
        """Pause the run."""
        if self.replay is not None:
            self.replay.playing = False
        if self.playing:
            # A pause during a hold for a repair mustn't keep that repair from playing.
            self.playing, self.is_held = False, self.awaited_repair is not None

    def hold(self) -> None:
        """Pause the run until the visitor's next command, or until it's played again."""
        self.pause()
        self.is_held = True

    def undo_point(self, what: str, press: int | None = None) -> UndoPoint:
        """Return the point to which *Undo* returns if the visitor now does something."""
        self._note_present()
        point = UndoPoint.of(self.branches, what, press)
        return replace(point, was_playing=self.playing, was_held=self.is_held)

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
        self.playing, self.is_held, self.is_over, self.notice = False, False, False, None
        self.commands_count = len(self.commands())
        self.target_us, self.told_at_us = float(run.now_us), run.now_us
        self.explained = self.explained and self.explained.for_another_run()
        self.timed_hold, self.repair_hold = TimedHold(), self.repair_hold and RepairHold()
        self.broadcaster.reset(self)
        self._note_progress()

    # --- frames ---

    def flush(self, wall: float, backlog: Callable[[str], int], *, is_urgent: bool) -> list[Delivery]:
        """Return what to send to each tab now. If urgent, that's a frame even if nothing has happened."""
        return self.broadcaster.flush(self, wall, backlog, is_urgent=is_urgent)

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
        if self.replay is None:
            present = self.branches.present
            present.events, present.now_us = self.run.event_count, self.run.now_us

    def stored(self) -> StoredRoom:
        """Return the room in its stored form."""
        self._note_present()
        return StoredRoom(
            self.key, self.start, self.speed,
            self.replay.playing if self.replay is not None else self.playing and not self.awaited_repair,
            self.seen_at, list(self.branches.records.values()), self.branches.shown, self.branches.own,
        )  # fmt: skip
