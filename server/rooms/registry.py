"""All rooms: finds the room of each connection, advances every run, and saves rooms to disk.

The web layer passes in connections and their requests, and sends each returned `Delivery` to its connection.
The wall clock is passed in too, so that tests can play days in milliseconds.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Generator, Iterator, Sequence
from contextlib import contextmanager, suppress
from copy import deepcopy
from dataclasses import replace
from threading import RLock
from typing import Any

from server.captions.explained import Explained
from server.cluster.commands import CommandRefused
from server.lessons.requests import LessonRequest, Plan
from server.playground.cures import CureFrame, find_cure, find_result
from server.rooms import resuming
from server.rooms.catalogue import Catalogue
from server.rooms.checkpoints import Asleep, Checkpoint, RunCopy, still_to_give
from server.rooms.persistence import GAVE_PLACE, RoomSaver, least_missed
from server.rooms.rate_limit import Bucket
from server.rooms.requests import BranchRequest, EnterRequest, PlaybackRequest, RestartRequest
from server.rooms.room import Check, Delivery, Replay, Room, RoomLimits, StillLoading, Tab
from server.rooms.slices import Result, Slice, Slices
from server.rooms.storage import Storage, StoredRoom
from server.rooms.undo import ANOTHER_RUN
from server.run.branches import BRANCHES_MAX, Branches, TimedCommand
from server.run.comparison import AnyRun, canonical_line
from server.run.frames import StepFrame
from server.run.replay import play_again
from server.run.start import OWN, Start
from server.run.track import Begin, TrackFrame, find_write, track

log = logging.getLogger(__name__)

LESSONS_KEPT_MAX = 30
"""Other lessons whose progress a room remembers, besides its current one."""
SWEEP_SECONDS = 60.0
"""How often to look for unused rooms."""
UNTOUCHED = "Paused, because nobody has used this page for a while. Press Play to continue."
SUPERSEDED = "Another run has started in the meantime. Try again."
ASLEEP_MAX = 100
"""How many runs that are slow to replay stay in memory without their rooms."""
TICK_SECONDS = 0.05
"""The time from the start of one tick to the start of the next, unless the server is too busy."""
REST_SECONDS = 0.005
"""The shortest pause between two ticks, in which requests are answered."""


def rest_seconds(began_at: float, wall: float, tick_seconds: float = TICK_SECONDS) -> float:
    """Return how long to rest after a tick that began at `began_at`. Allows for a clock that was set back."""
    return min(tick_seconds, max(REST_SECONDS, tick_seconds - (wall - began_at)))


def _kept(old: Room, start: Start) -> dict[str, dict[str, Any]]:
    """Return the progress in all lessons except the one that's starting, most recent last."""
    kept = dict(old.start.kept)
    if old.start.lesson is not None:
        kept.pop(old.start.lesson, None)
        if memory := old.run.memory:
            kept[old.start.lesson] = memory
    if start.lesson is not None:
        kept.pop(start.lesson, None)
    return dict(list(kept.items())[-LESSONS_KEPT_MAX:])


class Rooms:
    """All rooms in memory, by the key that a visitor's cookie stands for."""

    def __init__(
        self,
        catalogue: Catalogue,
        store: Storage,
        clock: Callable[[], float],
        limits: RoomLimits | None = None,
        first_start: Start | None = None,
        timer: Callable[[], float] | None = None,
    ) -> None:
        self.first_start = first_start or Start()
        """The run that new visitors see."""
        self.limits = limits or RoomLimits()
        self.backlog: Callable[[str], int] = lambda connection: 0
        """Returns how many packets are waiting for a connection. The web layer sets this."""
        self.store = store
        self.keeper = RoomSaver(store, clock)
        self.slices = Slices(timer or clock, self.limits.slice_seconds)
        self.catalogue = catalogue
        self._clock = clock
        self._rooms: dict[str, Room] = {}
        self._watching: dict[str, Room] = {}
        self._asleep: dict[str, Asleep] = {}
        """The runs of unloaded rooms that are slow to replay, by the room's key."""
        self._closed: list[Delivery] = []
        """Messages for tabs whose rooms were unloaded to make space."""
        self._swept_at = float("-inf")
        self._number = int(clock() * 1000)
        """The newest run's number. It starts from the clock, so that numbers keep growing after a restart."""
        # Needed when requests and ticks run in separate threads. Each holds it only briefly.
        self._lock = RLock()

    # --- connections ---

    def open(self, key: str, connection: str, first_start: Start | None = None) -> list[Delivery]:
        """Connect a tab to its visitor's room, creating or restoring the room if needed.

        Raises `CommandRefused` if the server or the room is full."""
        with self._lock:
            wall = self._clock()
            room = self._rooms.get(key) or self._enter(key, wall, first_start)
            if len(room.tabs) >= self.limits.connections_max:
                raise CommandRefused(
                    f"You already have {self.limits.connections_max} tabs open, which is the limit. Close "
                    "one and reload this page."
                )
            room.tabs[connection] = Tab(connection, Bucket(self.limits.requests_burst, wall))
            room.seen_at = room.touched_at = wall
            self._watching[connection] = room
            if first_start is None:  # Pages with a run of their own tell a story, so they're always slow.
                room.explained = room.explained or Explained()
            self._work_safely(room)  # This is enough to restore a short run.
            closed, self._closed = self._closed, []
            return closed + self._flush(room, is_urgent=False)

    def close(self, connection: str) -> None:
        """Disconnect a tab. Its room keeps running for a while."""
        with self._lock:
            room = self._watching.pop(connection, None)
            if room is not None:
                del room.tabs[connection]
                room.seen_at = self._clock()
                self._note(room)

    def _enter(self, key: str, wall: float, first_start: Start | None) -> Room:
        if len(self._rooms) >= self.limits.rooms_max:
            self._make_space(wall)
        stored, problem = self.keeper.load(key)
        if stored is None:
            room = self._new_room(key, wall, first_start, problem)
        else:
            room = self._bring_back(stored, wall)
        self._rooms[key] = room
        return room

    def _make_space(self, wall: float) -> None:
        """Unload the least used room. Raises `CommandRefused` if all are in use."""
        room = least_missed(self._rooms.values(), wall)
        if room is None:
            raise CommandRefused(
                f"This server is full: all {self.limits.rooms_max:,} rooms are in use. Try again later."
            )
        for connection in room.tabs:
            del self._watching[connection]
            self._closed.append(Delivery(connection, "room.closed", {"says": GAVE_PLACE}))
        self._unload(room)

    def _new_room(self, key: str, wall: float, first_start: Start | None, problem: str | None) -> Room:
        """Return a new room. `problem` says why it stands in for a stored one, if it does."""
        start = first_start or self.first_start
        room = Room(key, start, self.catalogue.start_run(start), self.limits, wall=wall, seen_at=wall)
        room.number, room.notice, room.is_stand_in = self._take_number(), problem, problem is not None
        room.skip_opening()
        if problem is None:
            self.keeper.keep(room, lambda: self.store.begin(room.stored()))
        return room

    def _bring_back(self, stored: StoredRoom, wall: float) -> Room:
        """Return a stored room. Its run is replayed from the start, one slice per tick."""
        try:
            run = self.catalogue.start_run(stored.start)
        except CommandRefused as problem:  # Its scenario no longer exists, for example.
            return self._replacement(stored, wall, str(problem))
        room = Room(stored.key, stored.start, run, self.limits, wall=wall, seen_at=wall, speed=stored.speed)
        room.number = self._take_number()
        branches = Branches(stored.branches, stored.branch)
        for number, commands in stored.commands.items():
            branches.own[number] = list(commands)
        if stored.start.lesson is None:
            room.undo.rebuild(branches)
        if (asleep := self._asleep.pop(stored.key, None)) is not None:
            room.start, room.checkpoints = asleep.start, asleep.checkpoints
            room.take_run(asleep.run.restore(), branches, room.number)
            return room
        room.branches = branches
        room.replay_branch(room.commands(), playing=stored.playing)
        if room.replay is not None and stored.start.lesson is not None:
            room.replay.steps = resuming.resume(self.catalogue, room, stored, room.replay.steps)
        return room

    def _replacement(self, stored: StoredRoom, wall: float, problem: str) -> Room:
        """Return a room in place of one that can't be started: the step's successor, or else a stand-in."""
        if stored.start.lesson is not None:
            with suppress(CommandRefused):
                start, notice = resuming.start_again(self.catalogue, stored)
                room = self._new_room(stored.key, wall, start, None)
                room.notice = notice
                room.hold()
                return room
        start = replace(self.first_start, kept=resuming.kept_in(stored))
        return self._new_room(stored.key, wall, start, problem)

    # --- requests ---

    def room_for(self, connection: str, *, is_touch: bool = True) -> Room:
        """Return the connection's room. The call counts towards its rate limit.

        `is_touch` marks the room as in use. Raises `CommandRefused` if it's gone or the limit is reached."""
        with self._lock:
            room = self._watching.get(connection)
            if room is None:
                raise CommandRefused("This page is no longer connected to its run. Reload the page.")
            wall = self._clock()
            room.tabs[connection].spend(wall, self.limits)
            if is_touch:
                room.touched_at = wall
            return room

    def command(self, connection: str, text: str, press: int | None = None) -> list[Delivery]:
        """Carry out a command in the connection's room now. Raises `CommandRefused`."""
        with self._lock:
            room = self._caught_up(connection)
            point = room.undo_point(f"“{text}”", press)
            accepted = room.command(text, self._longer_slice())
            room.undo.push(point)
            self._keep_command(room, accepted)
            if room.is_held:
                room.play()
            return self._urgent(room)

    def _keep_command(self, room: Room, accepted: TimedCommand) -> None:
        if room.is_stand_in:
            room.is_stand_in = False
            self.keeper.keep(room, lambda: self.store.begin(room.stored()))
            return
        number = room.branches.shown
        position = len(room.branches.own[number])
        self.keeper.keep(room, lambda: self.store.add(room.key, number, position, accepted))

    def playback(self, connection: str, request: PlaybackRequest) -> list[Delivery]:
        """Play, pause, step, or change the speed. Raises `CommandRefused`."""
        with self._lock:
            if request.action == "speed" and request.speed is None:
                raise CommandRefused("The field speed is missing. It takes a number such as 0.5.")
            room = self._caught_up(connection)
            match request.action:
                case "play":
                    room.release()
                case "pause":
                    room.pause()
                case "step":
                    room.step(self._longer_slice())
                case "skip" | "dwell":
                    room.skips_idle = request.action == "skip"
                case "follow" | "steady":
                    room.follows = request.action == "follow"
                    room.explained = room.explained and Explained()
                case "hurry" if room.explained is not None:
                    room.explained.is_skipping = True
            room.speed = room.speed if request.speed is None else request.speed
            self._note(room)
            return self._urgent(room)

    def restart(self, connection: str, request: RestartRequest) -> list[Delivery]:
        """Start a new run in the same room, at the same speed. Raises `CommandRefused`."""
        with self._lock:
            old = self.room_for(connection)
            file = old.start.file if request.scenario == OWN else None
            start = Start(
                request.seed, dict(request.settings or {}), request.scenario, file=file,
                lanes=[dict(own) for own in request.lanes or ()],
            )  # fmt: skip
            if request.look_us is not None:
                return self.begin(connection, start, request.look_us)
            return self._urgent(self._begin(old, start, request.press))

    def begin(
        self,
        connection: str,
        start: Start,
        look_us: int | None = None,
        check: Check | None = None,
        *,
        plays: bool = False,
    ) -> list[Delivery]:
        """Start a run from `start`. If `look_us` is given, go to that moment, and pause there unless it
        `plays`. Raises `CommandRefused`."""
        with self._lock:
            room = self._begin(self.room_for(connection), start)
            room.check = check
            self._check_safely(room, self._longer_slice())  # This is enough for a short run.
            if look_us is not None:
                room.replay, room.playing = Replay(play_again(room.run, (), look_us), playing=plays), False
                room.branches.present.now_us = look_us  # If the room is restored, it returns to this moment.
                self.keeper.keep(room, lambda: self.store.note(room.stored()))
                self._work_safely(room)
            return self._urgent(room)

    def lesson(self, connection: str, request: LessonRequest, asked: int | None = None) -> list[Delivery]:
        """Carry out a learner's message: start a new run, send a command to the current one, or both.

        `asked` is what `prepare` returned. Raises `CommandRefused`."""
        with self._lock:
            room = self._caught_up(connection)
            if room.replay is not None:
                if request.action == "open" and request.lesson == room.start.lesson:
                    return []  # The room is already returning to the learner's place in this lesson.
                room.check_ready()
            if room.is_over and request.action in ("answer", "next", "run"):
                # The run reached its limit in the meantime. Restart the step and keep the learner's answers.
                restored = self._plan_lesson(room, LessonRequest(action="restore"))
                room = self._begin(room, restored.start or self.first_start)
            plan = self._plan_lesson(room, request)
            if asked is not None and asked < room.asked:
                if plan == Plan():
                    return []
                raise CommandRefused(SUPERSEDED)
            if plan.leaves or plan.start is not None:
                room = self._begin(room, plan.start or self.first_start)
                room.asked = room.asked if asked is None else asked
            if plan.speed is not None:
                room.speed = plan.speed
            results = room.run.results
            if plan.line is not None:
                room.undo.points.clear()  # Going back would take the learner's answer or experiment with it.
                self._keep_command(room, room.command(plan.line, self._longer_slice()))
            is_playing = room.run.lesson is not None and room.run.lesson["playing"] is not None
            if room.run.results != results or (request.still and not is_playing):
                room.hold()
            elif request.is_play:
                room.play()
            self._note(room)
            return self._urgent(room)

    def prepare(self, connection: str, request: LessonRequest) -> Generator[None, None, int]:
        """Prepare the run that `lesson` will start, if any. Replaying the earlier steps can take a while.

        Return a number that's higher than for any earlier request."""
        with self._lock:
            asked = self._take_number()
            room = self._watching.get(connection)
            start = None if room is None else self._lesson_start(room, room.tabs[connection], request)
        if room is not None and start is not None:
            with suppress(CommandRefused):  # `lesson` will raise it again, with the reason.
                room.prepared = start, (yield from self._started(start))
        return asked

    def _lesson_start(self, room: Room, tab: Tab, request: LessonRequest) -> Start | None:
        """Return the start of the run that a learner's message would begin, or None."""
        if room.replay is not None or tab.bucket.tokens < 1:
            return None
        with suppress(CommandRefused):
            start = self._plan_lesson(room, request).start
            return None if start is None else replace(start, kept=_kept(room, start))
        return None

    def _plan_lesson(self, room: Room, request: LessonRequest) -> Plan:
        return self.catalogue.plan_lesson(request, room.run, room.start.kept)

    def _started(self, start: Start) -> Generator[None, None, AnyRun]:
        return (yield from self.slices.cut(self.catalogue.start_slowly(start)))

    def _begin(self, old: Room, start: Start, press: int | None = None) -> Room:
        """Replace a room's run with a new one."""
        wall = self._clock()
        start = replace(start, kept=_kept(old, start))
        prepared_start, run = old.prepared or (None, old.run)
        old.prepared = None
        if prepared_start != start:
            run = self.catalogue.start_run(start)
        room = Room(old.key, start, run, self.limits, wall=wall, seen_at=wall)
        room.skip_opening()
        # A lesson has its own ways back, and real servers have none.
        if old.start.lesson is None and start.lesson is None and old.run.real_now_us is None:
            old.undo.push(old.undo_point(ANOTHER_RUN, press), old.start)
            room.undo = old.undo
        self._replace(old, room)
        return room

    def _replace(self, old: Room, room: Room) -> None:
        """Put a room in the place of another one, with the same tabs and speed."""
        room.number = room.asked = self._take_number()
        room.speed, room.skips_idle, room.follows = old.speed, old.skips_idle, old.follows
        room.explained = old.explained and old.explained.for_another_run()
        room.tabs = old.tabs
        for tab in room.tabs.values():
            tab.start_anew()
            self._watching[tab.connection] = room
        self._rooms[room.key] = room
        self.keeper.keep(room, lambda: self.store.begin(room.stored()))

    def look(self, key: str) -> Room:
        """Return a room. Raises `CommandRefused` if it isn't open in any tab or is still loading."""
        with self._lock:
            room = self._rooms.get(key)
            if room is None or not room.tabs:
                raise CommandRefused("This run isn't open in any tab. Open the playground first.")
            if room.replay is not None:
                raise StillLoading
            return room

    def resync(self, connection: str) -> list[Delivery]:
        """Send the connection a keyframe. Raises `CommandRefused`."""
        with self._lock:
            room = self._caught_up(connection, is_touch=False)  # Pages send this request by themselves.
            room.tabs[connection].start_anew()
            return self._urgent(room)

    # --- branches and the past ---

    def branch(self, connection: str, request: BranchRequest) -> Generator[None, None, list[Delivery]]:
        """Start a new branch from an earlier moment of the run. The current branch is kept.

        Raises `CommandRefused`, in which case nothing has changed."""
        with self._lock:
            room = self._caught_up(connection)
            room.check_ready()
            if not request.resumes:
                room.branches.check_room_for_one()
            if request.at_us > room.run.now_us:
                raise CommandRefused("A branch can only start at a moment that has already happened.")
            commands = [each for each in room.commands() if each.at_us <= request.at_us]
            number = room.number
            checkpoint = room.checkpoints.find(room.branches, room.branches.shown, request.at_us)
        run = yield from self._played(room, checkpoint, commands, request.at_us)
        with self._lock:
            self._check_unchanged(room, number)
            text = None if request.text is None else canonical_line(request.text)
            if request.text is not None:
                run.command(request.text)
            point = room.undo_point("the new timeline" if text is None else f"“{text}”", request.press)
            room.undo.push(replace(point, was_playing=room.playing or request.resumes))
            self._note(room)
            if len(room.branches.records) >= BRANCHES_MAX:
                room.branches = room.branches.without_oldest()
                room.checkpoints = room.checkpoints.before(room.branches)
                self.keeper.keep(room, lambda: self.store.begin(room.stored()))
            room.branches.add(text, request.at_us)
            room.take_run(run, room.branches, self._take_number())
            room.playing = request.resumes and not room.is_over
            self._note(room)
            if text is not None:
                accepted = TimedCommand(request.at_us, text)
                room.branches.own[room.branches.shown].append(accepted)
                room.commands_count += 1
                self._keep_command(room, accepted)
            return self._urgent(room)

    def enter(self, connection: str, request: EnterRequest) -> Generator[None, None, list[Delivery]]:
        """Switch to another branch, at the point where it was left. Raises `CommandRefused`."""
        with self._lock:
            room = self._caught_up(connection)
            if room.replay is not None:
                room.check_ready()
            branch = room.branches.find(request.branch)
            number = room.number
            self._note(room)
        run, rest = yield from self._approached(room, branch.number)
        with self._lock:
            self._check_unchanged(room, number)
            room.undo.push(room.undo_point("the switch to another timeline"))
            room.branches.shown = branch.number
            room.take_run(run, room.branches, self._take_number())
            if rest is not None:
                room.replay_branch(rest, playing=False)
            self._note(room)
            return self._urgent(room)

    def undo(self, connection: str) -> Generator[None, None, list[Delivery]]:
        """Return to the moment before the visitor last did something. Raises `CommandRefused`."""
        with self._lock:
            old = self._caught_up(connection)
            if old.replay is not None:
                raise StillLoading
            self._note(old)  # A goal may have been reached just now.
            point, number = old.undo.newest, old.number
            if point is None:
                raise CommandRefused(old.undo_frame()["why_not"])
            wall = self._clock()
            room = Room(old.key, point.start or old.start, old.run, self.limits, wall, wall, tabs=old.tabs)
            room.branches, room.undo = point.branches(), old.undo
            if point.start is None:
                room.checkpoints = old.checkpoints.before(room.branches)
        run, rest = yield from self._approached(room, room.branches.shown)
        with self._lock:
            self._check_unchanged(old, number)
            if old.undo.newest is not point:
                raise CommandRefused("Something else has happened in the meantime. Try again.")
            old.undo.points.pop()
            room.take_run(run, room.branches, number)
            room.wall, room.is_held = self._clock(), point.was_held
            room.playing = not point.was_held and (old.playing or point.was_playing)
            if rest is not None:
                room.replay_branch(rest, playing=room.playing)
            self._replace(old, room)
            return self._urgent(room)

    def _approached(
        self, room: Room, number: int
    ) -> Generator[None, None, tuple[AnyRun, Sequence[TimedCommand] | None]]:
        """Return a new run where a branch was left, and None.

        If that's so far that the request would time out, return an earlier run, and the commands for the room
        to replay."""
        with self._lock:
            branch, commands = room.branches.records[number], room.branches.commands(number)
            checkpoint = room.checkpoints.find(room.branches, number, branch.now_us, branch.events or None)
        if branch.events - (checkpoint.events if checkpoint else 0) > self.limits.events_kept:
            return (yield from self._resumed(room, checkpoint)), still_to_give(commands, checkpoint)
        return (
            yield from self._played(room, checkpoint, commands, branch.now_us, branch.events or None)
        ), None

    def history(self, key: str) -> Generator[None, None, dict[str, Any] | None]:
        """Return a room's past: the state before the first step, and the steps that its pages apply to it.

        Return None if there's no such room. Raises `StillLoading`."""
        with self._lock:
            room = self._rooms.get(key)
            if room is None:
                return None
            if room.replay is not None:
                raise StillLoading
        return (yield from self.slices.cut(self._history(room)))

    def _history(self, room: Room) -> Generator[None, None, dict[str, Any]]:
        with self._lock:
            number, commands = room.number, room.commands()
            events, now_us = room.run.event_count, room.run.now_us
            shown = room.branches.shown
            checkpoint = room.checkpoints.find(
                room.branches, shown, now_us, max(0, events - self.limits.history_steps)
            )
        run = yield from self._resumed(room, checkpoint)
        course = play_again(run, still_to_give(commands, checkpoint), now_us, events)
        older: list[StepFrame] = []
        steps: list[StepFrame] = []
        before_older = before_steps = run.blank_state() if checkpoint is None else deepcopy(dict(run.state))
        for _ in self._while_watched(room, course):
            steps += run.take_steps()
            if len(steps) >= self.limits.history_steps:
                before_older, before_steps = before_steps, deepcopy(dict(run.state))
                older, steps = steps, []  # Drops any steps before these.
            yield
        steps += run.take_steps()
        return {"run": number, "state": before_older, "steps": older + steps}

    def track(self, key: str, operation: int) -> Generator[None, None, TrackFrame | None]:
        """Return a write of a room's run step by step, under each replication policy.

        Return None if there's no such room. Raises `CommandRefused` if the write can't be replayed."""
        with self._lock:
            room = self._rooms.get(key)
            if room is None:
                return None
            if room.replay is not None:
                raise StillLoading
            write = find_write(room.run, operation)
            checkpoint = room.checkpoints.find(
                room.branches, room.branches.shown, write.called_us, write.called_sequence
            )
            commands = still_to_give(room.commands(), checkpoint)
        work = track(write, self._beginning(room, checkpoint), commands)
        return (yield from self.slices.cut(self._while_watched(room, work)))

    def cure(self, key: str, result_id: int) -> Generator[None, None, CureFrame | None]:
        """Return the setting that prevents a result of a room's run, as replays have measured it.

        Return None if there's no such room. Raises `CommandRefused` if there's no such result."""
        with self._lock:
            room = self._rooms.get(key)
            if room is None:
                return None
            if room.replay is not None:
                raise StillLoading
            run, result = find_result(room.run, result_id)
        if result_id not in run.cures:
            work = self._while_watched(room, find_cure(run, result))
            run.cures[result_id] = yield from self.slices.cut(work)
        return run.cures[result_id].frame()

    def retry(self, connection: str, result_id: int) -> list[Delivery]:
        """Play the run's commands again under the setting that `cure` has found. Raises `CommandRefused`."""
        with self._lock:
            run, result = find_result(self.room_for(connection).run, result_id)
            cure = run.cures.get(result_id)
            if cure is None or cure.start is None:
                raise CommandRefused("No setting has been found that prevents this.")
            return self.begin(connection, cure.start, max(0, result.from_us - 1), plays=True)

    def _played(
        self,
        room: Room,
        checkpoint: Checkpoint | None,
        commands: Sequence[TimedCommand],
        until_us: int,
        events: int | None = None,
    ) -> Generator[None, None, AnyRun]:
        """Return a new run that replays a room's commands up to a moment, from a checkpoint if there's
        one."""
        run = yield from self._resumed(room, checkpoint)
        course = play_again(run, still_to_give(commands, checkpoint), until_us, events)
        yield from self.slices.cut(self._while_watched(room, course))
        return run

    def _resumed(self, room: Room, checkpoint: Checkpoint | None) -> Generator[None, None, AnyRun]:
        """Return a new run as it was at a checkpoint, or at its start if that's None."""
        if checkpoint is not None and checkpoint.copy is not None:
            return checkpoint.copy.restore()
        return (yield from self._started(room.start))

    def _beginning(self, room: Room, checkpoint: Checkpoint | None) -> Begin:
        """Return a function that begins a run again at a checkpoint, or at its start if that's None."""
        start = room.start
        copied = None if checkpoint is None else checkpoint.copy
        return lambda: self.catalogue.open_run(start) if copied is None else (copied.restore(), iter(()))

    def _while_watched(
        self, room: Room, work: Generator[None, None, Result]
    ) -> Generator[None, None, Result]:
        """Continue as long as the room is open in a tab. Raises `CommandRefused` once it isn't."""
        while True:
            try:
                next(work)
            except StopIteration as end:
                result: Result = end.value
                return result
            if not room.tabs:
                raise CommandRefused("The page was closed before this finished.")
            yield

    def _check_unchanged(self, room: Room, number: int) -> None:
        if self._rooms.get(room.key) is not room or room.number != number:
            raise CommandRefused(SUPERSEDED)

    def _take_number(self) -> int:
        self._number += 1
        return self._number

    def _caught_up(self, connection: str, *, is_touch: bool = True) -> Room:
        """Return the connection's room, advanced to now, so that a click takes effect when it was made."""
        room = self.room_for(connection, is_touch=is_touch)
        room.owe(self._clock())
        self._work_safely(room)
        return room

    def _longer_slice(self) -> Slice:
        """Return a longer slice, for work that a person is waiting for."""
        return self.slices.begin(self.limits.command_seconds)

    def _urgent(self, room: Room) -> list[Delivery]:
        return self._flush(room, is_urgent=True)

    def _flush(self, room: Room, *, is_urgent: bool) -> list[Delivery]:
        """Return what to send to a room's tabs. A learner's progress is stored before it's shown."""
        if room.run.lesson is not room.shown_lesson:
            self._note(room)
        return room.flush(self._clock(), self.backlog, is_urgent=is_urgent)

    # --- time ---

    def tick(self) -> Iterator[list[Delivery]]:
        """Advance every room to now. Yields after each slice of work, so that others get their turn."""
        with self._lock:
            wall = self._clock()
            self._sweep(wall)
            rooms = list(self._rooms.values())
            busy = sum(1 for room in rooms if room.playing or room.replay is not None)
            seconds = self.limits.work_seconds_per_tick / max(1, busy)
            seconds = max(self.limits.work_seconds_per_room_min, seconds)
            self.keeper.catch_up(rooms)
        for room in rooms:
            yield from self._play(room, seconds)

    def _play(self, room: Room, seconds: float) -> Iterator[list[Delivery]]:
        """Do one room's part of a tick: work in slices, then yield the deliveries for its tabs."""
        with self._lock:
            if room.replay is not None and not room.tabs:
                return  # It continues when a tab is open again.
            room.owe(self._clock())
            if room.check is not None and room.tabs:
                self._check_safely(room, self.slices.begin(min(seconds, self.limits.slice_seconds)))
        while True:
            with self._lock:
                time_slice = self.slices.begin(min(seconds, self.limits.slice_seconds))
                self._work_safely(room, time_slice)
                seconds -= time_slice.spent()
                is_behind = room.is_behind()
            if not is_behind or seconds <= 0:
                break
            yield []
        with self._lock:
            if self._rooms.get(room.key) is not room:
                return  # The room was restarted or unloaded between two slices.
            room.drop_debt()
            self._keep_checkpoint(room)
            self._note_now_and_then(room)
            deliveries = self._flush(room, is_urgent=False)
        if deliveries:
            yield deliveries

    def _work_safely(self, room: Room, time_slice: Slice | None = None) -> None:
        """Let a room work. An error in its run stops only that run."""
        replay = room.replay
        try:
            room.work(time_slice or self.slices.begin())
            if replay is not None and room.replay is None:
                self._note(room)
                if replay.is_shown:  # Pages fetch the past of each new run, and now there is one.
                    room.number = self._take_number()
                    for tab in room.tabs.values():
                        tab.start_anew()
        except Exception:
            log.exception("A run failed and was stopped.")
            room.end("Something went wrong on the server, so this run was stopped. Start a new run.")

    def _check_safely(self, room: Room, time_slice: Slice) -> None:
        """Let a room check its link. If that fails, the run goes on unchecked."""
        try:
            room.work_on_check(time_slice)
        except Exception:
            log.exception("A link couldn't be checked.")
            room.check = None

    def _keep_checkpoint(self, room: Room) -> None:
        """Take a checkpoint if one is due. If that fails, the run goes on without it."""
        try:
            room.checkpoints.keep_up(room.run, room.branches)
        except Exception:
            log.exception("A run couldn't be copied.")

    def _sweep(self, wall: float) -> None:
        """Pause rooms that nobody is using, unload those without a tab, and delete the oldest."""
        if abs(wall - self._swept_at) < SWEEP_SECONDS:
            return
        self._swept_at = wall
        for room in list(self._rooms.values()):
            if room.tabs:
                room.seen_at = wall
                if room.playing and wall - room.touched_at >= self.limits.untouched_pause_seconds:
                    room.pause()
                    room.notice = UNTOUCHED
                    self._note(room)
                continue
            idle_seconds = wall - room.seen_at
            if idle_seconds >= self.limits.idle_unload_seconds and room.is_stored:
                self._unload(room)
            elif idle_seconds >= self.limits.idle_pause_seconds and room.playing:
                room.pause()
                self._note(room)
        since = wall - self.limits.forgotten_seconds
        self._asleep = {key: each for key, each in self._asleep.items() if each.seen_at >= since}
        self.keeper.forget_unseen_since(since)

    def _unload(self, room: Room) -> None:
        """Pause a room and remove it from memory. It's restored from the store when its visitor returns."""
        room.pause()
        self._note(room)
        del self._rooms[room.key]
        if (
            room.replay is None
            and not room.is_stand_in
            and room.run.event_count > self.limits.replayed_events_max
        ):
            self._asleep[room.key] = Asleep(room.start, RunCopy(room.run), room.checkpoints, room.seen_at)
            for key in list(self._asleep)[:-ASLEEP_MAX]:
                del self._asleep[key]

    # --- the store ---

    @contextmanager
    def turn(self) -> Iterator[float]:
        """Hold exclusive access to the rooms and the store. Yields the wall time."""
        with self._lock:
            yield self._clock()

    def wall(self) -> float:
        """Return the wall time in seconds."""
        return self._clock()

    def save(self) -> None:
        """Save every room. Call this before the server stops."""
        with self._lock:
            for room in self._rooms.values():
                self._note(room)
            self.keeper.catch_up(self._rooms.values(), is_last_chance=True)

    def count(self) -> int:
        """Return the number of rooms in memory."""
        return len(self._rooms)

    def health(self) -> dict[str, Any]:
        """Return the server's health for its administrator. `ok` is false while rooms can't be saved."""
        fault = self.keeper.fault
        if fault is None:
            return {"ok": True, "rooms": self.count()}
        says = f"Rooms can't be saved: {fault.rstrip('.')}."
        return {"ok": False, "rooms": self.count(), "error": {"says": says}}

    def _note(self, room: Room) -> None:
        room.noted_at = self._clock()
        if room.replay is None and not room.is_stand_in:  # Otherwise, the store already has the right place.
            save = self.store.note
            if resuming.update_bookmark(room):
                save = self.store.begin
                room.undo.points.clear()  # Undo never takes back progress in a lesson.
            self.keeper.keep(room, lambda: save(room.stored()))

    def _note_now_and_then(self, room: Room) -> None:
        if room.playing and abs(self._clock() - room.noted_at) >= self.limits.note_seconds:
            self._note(room)
