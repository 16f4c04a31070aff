"""One room: a visitor's run, advanced by the wall clock and shown in all of the visitor's tabs.

A room turns wall time into virtual time, applies commands in order, and sends what happened as numbered
frames. It has no clock or socket of its own: it's told the wall time, and returns what to send to each tab.
`registry` holds all rooms.
"""

from __future__ import annotations

from collections import Counter, deque
from collections.abc import Callable, Generator, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from server.captions.cues import Cue, cue_at, pace
from server.captions.explained import Explained
from server.cluster.commands import CommandRefused
from server.cluster.settings import LIMITS as RUN_LIMITS
from server.playground.play import RecipeRun
from server.rooms.checkpoints import Checkpoints
from server.rooms.rate_limit import Bucket, Pace
from server.rooms.slices import Slice
from server.rooms.storage import StoredRoom
from server.rooms.undo import UndoPoint, UndoStack
from server.run.branches import Branches, TimedCommand
from server.run.calm import settle
from server.run.comparison import AnyRun, canonical_line
from server.run.frames import BranchFrame, Frame, Keyframe, Narrated, StepFrame, UndoFrame
from server.run.replay import play_again
from server.run.run import Run
from server.run.start import CALM, Start

MICROSECONDS = 1_000_000
"""In one second."""
UNSAVED = (
    "The server can't save this run right now; its disk may be full. You can keep going, but you'll lose the "
    "run if the server restarts."
)
ALIKE_CHARACTERS = 16
"""Two sentences that start with the same characters, this many of them, count as the same kind of event."""


class StillLoading(CommandRefused):
    """The refusal of whatever needs a run while that run is being restored."""

    def __init__(self) -> None:
        super().__init__("Your run is still loading. Try again in a moment.")


@dataclass(frozen=True, slots=True)
class RoomLimits:
    """Limits for one room and for all rooms together. If one is reached, the visitor is told."""

    rooms_max: int = 500
    """Rooms in memory. At this limit, an unused room is unloaded to make space for a new one."""
    fresh_place_seconds: float = 10.0
    """How long a room counts as in use if its visitor hasn't given a command yet."""
    place_seconds: float = 120.0
    """How long any other room counts as in use after the visitor's last action."""
    connections_max: int = 100
    """Open tabs per room. Each costs about a tenth as much as the room itself."""
    events_kept: int = 100_000
    """The newest events of a run, which it keeps. It lets older ones go, so it can run for hours."""
    replayed_events_max: int = 500_000
    """The furthest that a link's run is played at once. A stored room is replayed however long it is."""
    commands_max: int = 10_000
    """Accepted commands in one run."""
    requests_per_second: float = 50.0
    requests_burst: float = 100.0
    """Requests that one connection can send at once, refilled at `requests_per_second`."""
    catch_up_seconds: float = 0.5
    """The most wall time that one tick catches up on. After a busy moment, a run continues without a jump."""
    slice_seconds: float = 0.01
    """How long a room works before sockets are served again."""
    work_seconds_per_tick: float = 0.1
    """The work time of one tick, shared by all running rooms."""
    work_seconds_per_room_min: float = 0.005
    """The work time that every room gets in a tick, no matter how many rooms there are."""
    command_seconds: float = 0.1
    """The longest that a command or a manual step can keep others waiting."""
    steps_per_frame_max: int = 400
    """A frame with more steps than this is replaced by a keyframe."""
    steps_per_flush_max: int = 1_600
    """The same limit for all tabs' frames together, because they're sent without yielding to others."""
    keyframes_per_flush_max: int = 8
    """How many new tabs can get a keyframe in one flush. Of the tabs that can't keep up, only one can."""
    quiet_seconds: float = 0.1
    """How often tabs are sent the time while nothing else happens."""
    keyframe_seconds: float = 0.25
    """How often a tab that can't keep up is sent a keyframe."""
    backlog_max: int = 20
    """Packets that can wait for a slow connection before it's skipped."""
    recent_max: int = 50
    """Narrated events in a keyframe."""
    idle_pause_seconds: float = 300.0
    """How long a room keeps running after its last tab is closed."""
    untouched_pause_seconds: float = 900.0
    """How long a room keeps running in open tabs that nobody uses."""
    idle_unload_seconds: float = 1_800.0
    """How long a room stays in memory after its last tab is closed."""
    forgotten_seconds: float = 24 * 3600.0
    """How long a room is stored after its last tab is closed."""
    idle_us: int = 1_000_000
    """How long nothing must be narrated for the run to count as idle."""
    skipped_us_max: int = 60_000_000
    """The most idle time that's skipped at once."""
    step_us_max: int = 2_000_000
    """How far one step goes if nothing is narrated."""
    checkpoint_events: int = 25_000
    """Events from one checkpoint of a long run to the next."""
    history_steps: int = 10_000
    """Past events that a page gets, at least. It can get up to twice as many."""
    note_seconds: float = 5.0
    """How often a running room's position is stored."""


@dataclass(frozen=True, slots=True)
class Delivery:
    """A socket event for one connection."""

    connection: str
    event: str
    payload: Frame | Keyframe | dict[str, str]


@dataclass(slots=True)
class Tab:
    """One connection to a room."""

    connection: str
    bucket: Bucket
    """Its rate limit."""
    number: int = 0
    """The number of the last frame sent to it."""
    needs_keyframe: bool = True
    keyframe_at: float = float("-inf")

    def start_anew(self) -> None:
        """Send this tab a keyframe as soon as possible, because its state is outdated."""
        self.needs_keyframe, self.keyframe_at = True, float("-inf")

    def spend(self, wall: float, limits: RoomLimits) -> None:
        """Count one request. Raises `CommandRefused` if the rate limit is reached."""
        if not self.bucket.spend(wall, Pace(limits.requests_burst, limits.requests_per_second)):
            raise CommandRefused(
                f"That was too fast. The limit is {limits.requests_per_second:g} requests a second. Wait a "
                "moment and try again."
            )


@dataclass(slots=True)
class Replay:
    """Events still to replay before the room can be shown."""

    steps: Iterator[None]
    playing: bool
    events: int = 0
    """How many events the run had when it was left; 0 if it has never been that far."""
    is_shown: bool = False
    """True if it takes so long that the visitor watches it."""


Check = Generator[None, None, str | None]
"""Work that pauses regularly, and ends with a notice for the visitor or with None."""


@dataclass(slots=True)
class Room:
    """One visitor's run and its playback."""

    key: str
    start: Start
    run: AnyRun
    limits: RoomLimits
    wall: float
    """Wall time up to which the run has been played."""
    seen_at: float
    """Wall time at which a tab was last connected."""
    speed: float = 1.0
    playing: bool = True
    is_held: bool = False
    """True if the run is paused only until the visitor's next command."""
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
    number: int = 0
    """The run's number, unique on this server."""
    asked: int = 0
    """When somebody asked for this run, in the order of all requests. An earlier request that took longer
    mustn't replace it."""
    branches: Branches = field(default_factory=Branches)
    undo: UndoStack = field(default_factory=UndoStack)
    skips_idle: bool = False
    """True if idle time is skipped."""
    follows: bool = True
    """True if time slows down at key moments."""
    explained: Explained | None = None
    """The events that slow motion has explained; None if it explains everything every time."""
    is_stored: bool = True
    """True if all of the room's commands are in the store."""
    can_be_stored: bool = True
    """False if the room couldn't be restored from the store."""
    is_stand_in: bool = False
    """True if this run is shown in place of a stored one that couldn't be started. The stored one is kept
    until the visitor gives a command or starts another run."""
    prepared: tuple[Start, AnyRun] | None = None
    """The run that's about to replace this one."""
    commands_count: int = 0
    target_us: float = 0.0
    """Virtual time the run should have reached by now."""
    flushed_at: float = 0.0
    shown: tuple[bool, float, str | None, int] = (True, 1.0, None, 0)
    """The playing state, speed, notice and number of finished script lines last sent to the tabs."""
    shown_lesson: dict[str, Any] | None = None
    """The lesson progress last sent to the tabs."""
    shown_undo: UndoFrame | None = None
    noted_at: float = 0.0
    recent: deque[Narrated] = field(default_factory=deque)
    touched_at: float = field(init=False)
    """Wall time of the visitor's last action."""
    checkpoints: Checkpoints = field(init=False)

    def __post_init__(self) -> None:
        self.touched_at = self.wall
        spacing = self.limits.checkpoint_events
        self.checkpoints = Checkpoints(spacing, self.limits.events_kept + spacing)

    # --- time ---

    def skip_opening(self) -> None:
        """Take a new run to where it's first shown. A calm start has already done its write by then."""
        if self.start.scenario == CALM and isinstance(self.run, Run):
            settle(self.run)
            self.told_at_us = self.run.now_us
        elif isinstance(self.run, RecipeRun):
            self.run.set_up()
            self.told_at_us = self.run.now_us

    def owe(self, wall: float) -> None:
        """Set how far the run should get by `wall`. A limit keeps the run from jumping after a server
        pause."""
        elapsed = min(max(0.0, wall - self.wall), self.limits.catch_up_seconds)
        self.wall = wall
        if self.playing and self.run.real_now_us is not None:
            self.target_us = self.run.real_now_us
        elif self.playing:
            start_us = max(self.target_us, self.run.now_us)
            hop = self._hop(start_us)
            self.target_us = start_us + elapsed * self._rate(start_us) * MICROSECONDS
            if hop is not None:
                self.target_us = min(self.target_us, hop["until_us"])

    @property
    def _pace(self) -> Cue | None:
        """The newest hop that may set the pace. A run in real time slows down at any speed."""
        if not self.follows or self.run.real_now_us is not None:
            return None
        if isinstance(self.run, Run) and self.run.pacer is not None and self._hurries():
            return self.run.pacer.pace  # Its messages would be too fast to see.
        return self.run.state.get("pace") or (self.run.moment if self.speed <= 1 else None)

    def _hurries(self) -> bool:
        """Return whether the current caption gets no time to be read. In a lesson or a script, all do."""
        run = self.run
        if self.explained is None or not isinstance(run, Run) or cue_at(run.moment, run.now_us) is None:
            return False
        if self.start.lesson is not None or run.feed is not None or self.replay is not None:
            return False
        if (run.state["traffic"] or {}).get("demand") and run.state["summary"]["is_aside"]:
            return True  # The person is waiting to see what a change does to heavy load.
        return self.explained.is_skipping or (
            run.script.is_done and self.explained.hurries(run.moments.topic)
        )

    def _hop(self, at_us: float) -> Cue | None:
        """Return the key moment that sets the pace, if there is one."""
        return cue_at(self._pace, at_us)

    def _rate(self, at_us: float) -> float:
        """Return how many virtual seconds pass in a second."""
        if self.run.real_now_us is not None:
            return 1.0
        hop = self._hop(at_us)
        if hop is None:
            return self.speed
        if "pace" in self.run.state:
            return self.speed * float(hop["rate"])
        return max(pace(hop, self.speed), self.speed if self._hurries() else 0)

    def work(self, time_slice: Slice) -> None:
        """Advance the run towards its target time until it gets there or the slice is over.

        A run that can't keep up slows down instead of falling further and further behind."""
        if self.replay is not None:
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
            and 0 <= silence_us - self.limits.idle_us < self.limits.skipped_us_max
        )

    def _advance_to_telling(self, time_slice: Slice, within_us: int) -> bool:
        """Advance until an event is narrated, by `within_us` at most. Return whether any event happened."""
        told_count, results = self.run.told_count, self.run.results
        until_us = min(self.run.now_us + within_us, RUN_LIMITS.time_us_max)
        has_stepped = False
        while (next_us := self.run.next_at_us()) is not None and next_us <= until_us:
            has_stepped = self.run.step()
            if self.run.told_count > told_count:
                self.told_at_us = self.run.now_us
                break
            if self._has_stopped(results) or time_slice.is_over():
                break
        return has_stepped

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
            return True
        next_us = self.run.next_at_us()
        return self.playing and next_us is not None and next_us <= self.target_us

    def drop_debt(self) -> None:
        """Give up the time that the run couldn't catch up on."""
        if self.is_behind():
            self.target_us = float(self.run.now_us)

    def _advance(self, until_us: int, time_slice: Slice) -> None:
        """Play everything due by `until_us`, as far as the slice allows. Stop where a key moment begins
        and at a lesson's results."""
        moment, results = self._pace, self.run.results
        if self._has_stopped(results):
            return
        while (next_us := self.run.next_at_us()) is not None and next_us <= until_us:
            self.run.step()
            if self._pace is not moment:
                moment, until_us = self._pace, self.run.now_us
                self.target_us = float(until_us)
            if self._has_stopped(results) or time_slice.is_over():
                return
        self.run.advance(until_us)  # Nothing else is due, so this only moves the clock.
        self._has_stopped(results)

    def _note_progress(self) -> None:
        """Let go of events that are too old, and end the run after a day of virtual time."""
        self.run.keep_newest(self.limits.events_kept)
        if self.run.now_us >= RUN_LIMITS.time_us_max:
            hours = RUN_LIMITS.time_us_max // MICROSECONDS // 3600
            self.end(f"This run has reached the limit of {hours} hours. Start a new run to continue.")

    def end(self, says: str) -> None:
        """End this run and tell the visitor why. The room can start another."""
        self.playing = False
        self.replay = None
        self.is_over = True
        self.notice = says

    def _replay_some(self, replay: Replay, time_slice: Slice) -> None:
        """Continue the replay, up to the limit of events if the run has never been that far."""
        try:
            while replay.events or self.run.event_count < self.limits.replayed_events_max:
                next(replay.steps)
                if time_slice.is_over():
                    self.run.keep_newest(self.limits.events_kept)
                    return
            self.notice = (
                f"That moment is more than {self.limits.replayed_events_max:,} events into the run, too far "
                f"to replay. This is the run at {self.run.now_us / MICROSECONDS:.1f} s."
            )
        except StopIteration:
            pass
        except CommandRefused as problem:
            seconds = self.run.now_us / MICROSECONDS
            self.notice = f"Your run could only be restored up to {seconds:.1f} s: {problem}"
            # The stored commands can't be replayed, so adding new ones would be useless.
            self.is_stored = self.can_be_stored = False
        self._end_replay(replay)

    def _end_replay(self, replay: Replay) -> None:
        """Return to normal playback, now that the run is where it was."""
        self.commands_count = len(self.commands())
        self.target_us, self.told_at_us = float(self.run.now_us), self.run.now_us
        self.playing = replay.playing
        if isinstance(self.run, RecipeRun) and self.run.awaits_delivery:
            self.hold()  # The store only knows that it was paused.
        self.replay = None
        self._note_progress()

    def replay_branch(self, commands: Sequence[TimedCommand], *, playing: bool) -> None:
        """Begin to play the run up to where its branch was left, with the commands that it hasn't had yet."""
        present = self.branches.present
        steps = play_again(self.run, commands, present.now_us, present.events or None)
        is_long = present.events - self.run.event_count > self.limits.events_kept
        # A lesson's page would follow the replay through the learner's earlier steps.
        is_shown = is_long and self.start.lesson is None
        self.replay, self.playing = Replay(steps, playing, present.events, is_shown), False

    # --- requests ---

    def check_ready(self) -> None:
        """Raise `CommandRefused` if the room is still being restored or its run is over."""
        if self.replay is not None:
            raise StillLoading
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
        if isinstance(self.run, RecipeRun):
            self.run.catch_up(text, time_slice.is_over)
        self._finish_moment(time_slice)
        at_us, moment = self.run.now_us, self._pace
        self.run.command(text)
        if self.explained is not None:
            self.explained.is_skipping = False
        if self._pace is not moment:
            self.target_us = float(self.run.now_us)  # The rest of this tick could skip a whole hop.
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
            self.run.step()
        self.run.advance(now_us)

    def step(self, time_slice: Slice) -> None:
        """Pause, and advance to the next narrated event."""
        self.check_ready()
        self.playing = self.is_held = False
        if self.run.next_at_us() is None:
            raise CommandRefused("Nothing more will happen in this run by itself. Give a command.")
        if not self._advance_to_telling(time_slice, self.limits.step_us_max):
            self.run.step()
        self.target_us = float(self.run.now_us)
        self._note_progress()

    def play(self) -> None:
        """Start or resume the run."""
        self.check_ready()
        self.playing, self.is_held, self.notice = True, False, None

    def release(self) -> None:
        """Resume the run, even if a recipe has made it wait for a press."""
        if self.is_held and isinstance(self.run, RecipeRun):
            self.run.release()
        self.play()

    def pause(self) -> None:
        """Pause the run."""
        if self.replay is not None:
            self.replay.playing = False
        if self.playing:
            self.playing = self.is_held = False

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

    def take_run(self, run: AnyRun, branches: Branches, number: int) -> None:
        """Switch to another branch's run. Every tab gets a new keyframe."""
        self.run, self.branches, self.number = run, branches, number
        self.playing, self.is_held, self.is_over, self.notice = False, False, False, None
        self.commands_count = len(self.commands())
        self.target_us, self.told_at_us = float(run.now_us), run.now_us
        self.explained = self.explained and self.explained.for_another_run()
        self.recent.clear()
        self._fresh_steps()
        for tab in self.tabs.values():
            tab.start_anew()
        self._note_progress()

    # --- frames ---

    def flush(self, wall: float, backlog: Callable[[str], int], *, is_urgent: bool) -> list[Delivery]:
        """Return what to send to each tab now. If urgent, that's a frame even if nothing has happened."""
        steps = self._fresh_steps()
        is_quiet = self.playing and abs(wall - self.flushed_at) >= self.limits.quiet_seconds
        shown = (self.playing, self.speed, self._says(), self.run.script_done)
        lesson, shown_lesson = self.run.lesson, self.shown_lesson
        is_due = bool(steps) or is_urgent or is_quiet or shown != self.shown or lesson is not shown_lesson
        is_hidden = self.replay is not None and not self.replay.is_shown
        if is_hidden or not (is_due or any(tab.needs_keyframe for tab in self.tabs.values())):
            return []
        self.flushed_at, self.shown, self.shown_lesson = wall, shown, lesson
        shown_undo, self.shown_undo = self.shown_undo, self.undo_frame()
        deliveries = []
        keyframes = 0
        steps_max = min(
            self.limits.steps_per_frame_max, self.limits.steps_per_flush_max // max(1, len(self.tabs))
        )
        if self.run.real_now_us is not None and "real" in self.run.state:
            steps_max = self.limits.steps_per_flush_max  # Nobody else uses a server that has real clusters.
        for tab in sorted(self.tabs.values(), key=lambda tab: tab.keyframe_at):
            if backlog(tab.connection) > self.limits.backlog_max:
                tab.needs_keyframe = True  # It reads too slowly. Skip it now and send a keyframe later.
            elif tab.needs_keyframe or len(steps) > steps_max:
                tab.needs_keyframe = True
                is_new = tab.keyframe_at == float("-inf")
                is_due_again = abs(wall - tab.keyframe_at) >= self.limits.keyframe_seconds
                if is_due_again and keyframes < (self.limits.keyframes_per_flush_max if is_new else 1):
                    keyframes += 1
                    deliveries.append(self._keyframe(tab, wall))
            elif is_due:
                frame = self._frame(tab, steps)
                if lesson is not shown_lesson:
                    frame["lesson"] = lesson
                if self.shown_undo != shown_undo:
                    frame["undo"] = self.shown_undo
                deliveries.append(Delivery(tab.connection, "frame", frame))
        return deliveries

    def undo_frame(self) -> UndoFrame:
        """Return what *Undo* would take back, or why it can't."""
        return self.undo.frame(is_lesson=self.start.lesson is not None)

    def _says(self) -> str | None:
        """Return the current message for the visitor, if any."""
        if self.replay is not None and self.replay.is_shown:
            percent = min(99, 100 * self.run.event_count // self.replay.events)
            return f"Restoring your run: {percent}%. It's a long one, and none of it is lost."
        is_unsaved = not self.is_stored and self.can_be_stored
        return self.notice or (UNSAVED if is_unsaved else self.run.notice)

    def _fresh_steps(self) -> list[StepFrame]:
        fresh = self.run.take_steps()
        for step in fresh:
            if step["text"] is not None:
                self.recent.append(
                    {
                        "sequence": step["sequence"],
                        "at_us": step["at_us"],
                        "name": step["name"],
                        "text": step["text"],
                        "tone": step["tone"],
                    }
                )
        while len(self.recent) > self.limits.recent_max:
            # Drop the oldest sentence of the most common kind, so that rare ones, such as lost writes, stay.
            kinds = [each["text"].lstrip("0123456789 ")[:ALIKE_CHARACTERS] for each in self.recent]
            del self.recent[kinds.index(Counter(kinds).most_common(1)[0][0])]
        return fresh

    def _hurried_until_us(self) -> int | None:
        """Return when the pace may change next, if the current caption is hurried."""
        hop = self._hurries() and (self._hop(self.run.now_us) or cue_at(self.run.moment, self.run.now_us))
        return hop["until_us"] if hop else None

    def _frame(self, tab: Tab, steps: list[StepFrame]) -> Frame:
        tab.number += 1
        frame: Frame = {
            "number": tab.number,
            "now_us": self.run.now_us,
            "playing": self.playing,
            "speed": self.speed,
            "rate": self._rate(self.run.now_us),
            "follows": self.follows,
            "steps": steps,
        }
        if (notice := self._says()) is not None:
            frame["notice"] = notice
        if (until_us := self._hurried_until_us()) is not None:
            frame["hurried_until_us"] = until_us
        if self.run.script_done:
            frame["script_done"] = self.run.script_done
        if self.run.script_broken:
            frame["script_broken"] = self.run.script_broken
        return frame

    def _keyframe(self, tab: Tab, wall: float) -> Delivery:
        tab.number += 1
        tab.needs_keyframe = False
        tab.keyframe_at = wall
        keyframe: Keyframe = {
            "number": tab.number,
            "now_us": self.run.now_us,
            "playing": self.playing,
            "speed": self.speed,
            "rate": self._rate(self.run.now_us),
            "follows": self.follows,
            "sequence": self.run.event_count - 1,
            "state": dict(self.run.state),
            "recent": list(self.recent),
            "start": self.run.start,
            "script": self.run.script_frame,
            "run": self.number,
            "branches": self.branch_frames(),
            "branch": self.branches.shown,
            "lesson": self.run.lesson,
            "undo": self.undo_frame(),
        }
        if (notice := self._says()) is not None:
            keyframe["notice"] = notice
        if (until_us := self._hurried_until_us()) is not None:
            keyframe["hurried_until_us"] = until_us
        return Delivery(tab.connection, "keyframe", keyframe)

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
            self.replay.playing if self.replay is not None else self.playing,
            self.seen_at, list(self.branches.records.values()), self.branches.shown, self.branches.own,
        )  # fmt: skip
