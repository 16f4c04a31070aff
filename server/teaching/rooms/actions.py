"""Carries out what a visitor does in the present: playback, new runs, lesson steps and cases."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any

from server.observers.captions.explained import Explained
from server.runs.playground.cures import find_result
from server.runs.run.frames import Preview
from server.runs.run.playable import Playable
from server.runs.run.replay import play_again
from server.runs.run.run import Run
from server.runs.run.scenario_writer import write_scenario
from server.runs.run.start import OWN, Start
from server.runs.sharing import exchange, links
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.cases.play import CaseRun, stored_request
from server.teaching.lessons.cases.requests import CaseRequest
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.position import LESSON_LINE, OWN_LINES, LessonPosition
from server.teaching.lessons.practice.kinds import set_of
from server.teaching.lessons.requests import LessonRequest, Plan, left_name
from server.teaching.rooms import advancing, resuming
from server.teaching.rooms.broadcast import Delivery, Tab
from server.teaching.rooms.catalogue import Catalogue
from server.teaching.rooms.first_runs import new_playground
from server.teaching.rooms.persistence import RoomSaver
from server.teaching.rooms.playback import Replay
from server.teaching.rooms.requests import PlaybackRequest, RestartRequest
from server.teaching.rooms.room import Check, Room
from server.teaching.rooms.shared_runs import SharedRuns
from server.teaching.rooms.slices import Slice, Slices
from server.teaching.rooms.space import command_bytes
from server.teaching.rooms.table import SUPERSEDED, RoomTable
from server.teaching.rooms.ticker import Ticker
from server.teaching.rooms.undo import ANOTHER_RUN
from server.work import Result, Work, finish

LESSONS_KEPT_MAX = 30
"""Other lessons whose progress a room remembers, besides its current one."""
LEFT_RUNS_MAX = 10
"""Steps that a learner has left, whose runs a room remembers."""


class Actions:
    """The requests that change a room's run or start another. Each returns what to send to the tabs."""

    def __init__(
        self,
        table: RoomTable,
        ticker: Ticker,
        saver: RoomSaver,
        catalogue: Catalogue,
        slices: Slices,
        shared: SharedRuns,
    ) -> None:
        self._table = table
        self._ticker = ticker
        self._saver = saver
        self._catalogue = catalogue
        self._slices = slices
        self._shared = shared

    # --- the current run ---

    def playback(self, connection: str, request: PlaybackRequest) -> list[Delivery]:
        """Play, pause, step, or change the speed. Raises `CommandRefused`."""
        with self._table.lock:
            if request.action == "speed" and request.speed is None:
                raise CommandRefused("The field speed is missing. It takes a number such as 0.5.")
            room = self._ticker.caught_up(connection)
            playback = room.playback
            match request.action:
                case "play":
                    advancing.release(room)
                case "pause":
                    playback.pause(room.run)
                case "step":
                    advancing.step(room, self._slices.begin(self._table.limits.command_seconds / 2))
                case "ahead":
                    advancing.skip_wait(room, self._longer_slice())
                case "skip" | "dwell":
                    playback.skips_idle = request.action == "skip"
                case "follow" | "steady":
                    playback.follows = request.action == "follow"
                    playback.explained = playback.explained and Explained()
                case "hurry" if playback.explained is not None:
                    playback.explained.is_skipping = True
            playback.speed = playback.speed if request.speed is None else request.speed
            self._saver.save_position(room)
            return self._ticker.flush(room)

    def resync(self, connection: str) -> list[Delivery]:
        """Send the connection a keyframe. Raises `CommandRefused`."""
        with self._table.lock:
            # Pages send this request by themselves.
            room = self._ticker.caught_up(connection, is_touch=False)
            room.tabs[connection].start_anew()
            return self._ticker.flush(room)

    # --- new runs ---

    def restart(self, connection: str, request: RestartRequest, texts: Sequence[str] = ()) -> list[Delivery]:
        """Start a new run in the same room, with any first commands. Raises `CommandRefused`."""
        with self._table.lock:
            old = self._table.room_for(connection)
            file = old.start.file if request.scenario == OWN else None
            start = Start(
                request.seed, dict(request.settings or {}), request.scenario, file=file,
                lanes=[dict(own) for own in request.lanes or ()],
            )  # fmt: skip
            start = new_playground(start)
            if request.look_us is not None:
                return self.begin(connection, start, request.look_us)
            return self._ticker.flush(self._begin(old, start, request.press, texts))

    def retry(self, connection: str, result_id: int) -> list[Delivery]:
        """Play the run's commands again under the setting that `cure` has found. Raises `CommandRefused`."""
        with self._table.lock:
            run, result = find_result(self._table.room_for(connection).run, result_id)
            cure = run.cures.get(result_id)
            if cure is None or cure.start is None:
                raise CommandRefused("No setting has been found that prevents this.")
            return self.begin(connection, cure.start, max(0, result.from_us - 1), plays=True, is_rerun=True)

    def open_link(self, connection: str, link: str) -> Work[list[Delivery]]:
        """Start a link's run: paused where the link says, or else playing from just before its first fault.

        Raises `CommandRefused`."""
        from server.runs.why import previews  # Most visits open no link.

        start, look_us = exchange.open_link(link)
        check = exchange.check_link(link, self._table.limits.replayed_events_max)
        try:
            preview = yield from self._slices.cut(previews.of_link(links.read_link(link)))
        except previews.NoPreview:
            return self.begin(connection, start, look_us, check)
        if look_us is not None:  # A link that names a moment opens paused at that moment.
            preview["from_us"], preview["idle"] = min(preview["from_us"], look_us), []
            return self.begin(connection, start, look_us, check, preview=preview)
        deliveries = self.begin(connection, start, preview["from_us"], check, plays=True, preview=preview)
        return (yield from self.when_ready(connection, deliveries, preview))

    def drop_future(self, connection: str, at_us: int) -> Work[list[Delivery]]:
        """Before a speaker acts in the past, take out the later commands that their run came with.

        Those are a script, so every branch would have them. Raises `CommandRefused`."""
        with self._table.lock:
            room = self._table.by_connection.get(connection)
            if room is None or not room.start.presented_by or room.start.what_if:
                return []
            run = room.run
            if not isinstance(run, Run) or not any((line.at_us or 0) > at_us for line in run.scenario.script):
                return []
            earlier = tuple(each for each in run.commands if each.at_us <= at_us)
            shared = replace(links.shared_run(run, at_us), commands=earlier, end_us=at_us)
            file = write_scenario(links.scenario_of(shared, exchange.LINKED))
            deliveries = self.begin(connection, replace(room.start, file=file), at_us)
        return (yield from self.when_ready(connection, deliveries, None))

    def when_ready(
        self, connection: str, deliveries: list[Delivery], preview: Preview | None
    ) -> Work[list[Delivery]]:
        """Wait until a room that has just begun takes commands, and return all that's to be sent."""
        while True:
            with self._table.lock:
                room = self._table.by_connection.get(connection)
                if room is None or not room.is_loading or room.preview is not preview:
                    return deliveries
                self._ticker.work_safely(room)
                if not room.is_loading:
                    return deliveries + self._ticker.flush(room)
            yield

    def begin(
        self,
        connection: str,
        start: Start,
        look_us: int | None = None,
        check: Check | None = None,
        *,
        plays: bool = False,
        preview: Preview | None = None,
        is_rerun: bool = False,
    ) -> list[Delivery]:
        """Start a run from `start`. If `look_us` is given, go to that moment, and pause there unless it
        `plays`. Raises `CommandRefused`."""
        with self._table.lock:
            room = self._begin(self._table.room_for(connection), start)
            room.check, room.preview = check, preview
            if room.playback.explained is not None:
                room.playback.explained.is_rerun = is_rerun
            self._ticker.check_safely(room, self._slices.begin(self._table.limits.command_seconds / 2))
            if look_us is not None:
                room.playback.begin_replay(Replay(play_again(room.run, (), look_us), playing=plays))
                room.branches.present.now_us = look_us  # If the room is restored, it returns to this moment.
                self._saver.save_position(room)
                self._ticker.work_safely(room)
            return self._ticker.flush(room)

    def _begin(
        self,
        old: Room,
        start: Start,
        press: int | None = None,
        texts: Sequence[str] = (),
        left: dict[str, Any] | None = None,
    ) -> Room:
        """Replace a room's run with a new one, or with one in which a lesson's step was `left`."""
        wall = self._table.clock()
        prepared_for, run = old.prepared or (None, old.run)
        old.prepared, is_prepared = None, prepared_for == (start, left)
        start = replace(start, kept=_other_progress(old, start))
        growth_bytes = self._saver.space.check_start(old, start)
        if not is_prepared:
            run = finish(self._started(old, start, left))
        room = Room(old.key, start, run, self._table.limits, wall=wall, seen_at=wall)
        if left is not None:
            room.branches.own[room.branches.shown] = resuming.left_commands(left)
            room.take_run(run, room.branches, room.number)
        advancing.skip_opening(room)
        self._saver.space.check_command(room, *texts)
        given = advancing.give(room, texts, self._longer_slice())
        growth_bytes += sum(command_bytes(each.text) for each in given)
        # Lessons and cases have their own ways back, and real servers have none.
        if (
            old.start.lesson is None
            and start.lesson is None
            and start.case is None
            and old.run.real_now_us is None
        ):
            old.undo.push(old.undo_point(ANOTHER_RUN, press), old.start)
            old.undo.keep(old.checkpoints)
            room.undo = old.undo
        self._table.replace(old, room)
        self._saver.space.used_bytes += growth_bytes
        return room

    def _started(self, room: Room, start: Start, left: dict[str, Any] | None) -> Work[Playable]:
        if left is None:
            return self._shared.start(room.key, start)
        return resuming.play_left(self._catalogue, start, left)

    # --- lessons ---

    def lesson(self, connection: str, request: LessonRequest, asked: int | None = None) -> list[Delivery]:
        """Carry out a learner's message: start a new run, send a command to the current one, or both.

        `asked` is what `prepare` returned. Raises `CommandRefused`."""
        with self._table.lock:
            room = self._ticker.caught_up(connection)
            if room.is_loading and request.action == "open" and request.lesson == room.start.lesson:
                return []  # The room is already returning to the learner's place in this lesson.
            room.check_loaded()
            if room.is_over and request.action in ("answer", "next", "run"):
                # The run reached its limit in the meantime. Restart the step and keep the learner's answers.
                restored = self._plan_lesson(room, LessonRequest(action="restore"))
                room = self._begin(room, restored.start or self._table.loader.first_start)
            plan = self._plan_lesson(room, request)
            if asked is not None and asked < room.asked:
                if plan == Plan():
                    return []
                raise CommandRefused(SUPERSEDED)
            if plan.leaves or plan.start is not None:
                room = self._begin(room, plan.start or self._table.loader.first_start, left=plan.left)
                room.asked = room.asked if asked is None else asked
            if request.action == "again":
                own = left_name(room.start.lesson or "", "")
                kept = {name: each for name, each in room.start.kept.items() if not name.startswith(own)}
                room.start = replace(room.start, kept=kept)
                self._saver.save_whole(room)
            if plan.speed is not None:
                room.playback.speed = plan.speed
            results, was_sampled = room.run.results, room.run.is_sampled
            survivors = []  # *Undo* reaches past a hint, and leaves it on the page.
            if request.action == "hint" and plan.line is not None:
                self._saver.save_position(room)  # A goal may have been reached just now.
                survivors = [point.with_line(plan.line) for point in room.undo.points]
            if plan.line is not None:
                self._saver.space.check_command(room, plan.line)
                room.undo.points.clear()  # Going back would take the learner's answer or experiment with it.
                self._saver.save_commands(room, [room.command(plan.line, self._longer_slice())])
            if was_sampled and not room.run.is_sampled:  # Pages fetch the past of each new run.
                room.number = self._table.take_number()
                room.resync_tabs()
            is_playing = room.run.lesson is not None and room.run.lesson["playing"] is not None
            is_still = request.still and not is_playing and plan.left is None
            if plan.holds or room.run.results != results or is_still:
                room.playback.pause_until_command()
            elif request.is_play:
                room.play()
            self._saver.save_position(room)
            room.undo.points.extend(survivors)
            return self._ticker.flush(room)

    def prepare(self, connection: str, request: LessonRequest) -> Work[int]:
        """Prepare the run that `lesson` will start, if any. Replaying the earlier steps can take a while.

        Return a number that's higher than for any earlier request."""
        with self._table.lock:
            asked = self._table.take_number()
            room = self._table.by_connection.get(connection)
            plan = Plan() if room is None else self._plan_ahead(room, room.tabs[connection], request)
        if room is not None and plan.start is not None:
            with suppress(CommandRefused):  # `lesson` will raise it again, with the reason.
                run = yield from self._locked(self._started(room, plan.start, plan.left))
                room.prepared = (plan.start, plan.left), run
        elif room is not None and request.action == "run":
            yield from self._locked(self._rejoin(room))
        return asked

    def _plan_ahead(self, room: Room, tab: Tab, request: LessonRequest) -> Plan:
        """Return the plan that a learner's message would have, or an empty one if it would be refused."""
        if not room.is_loading and tab.bucket.tokens >= 1:
            with suppress(CommandRefused):
                return self._plan_lesson(room, request)
        return Plan()

    def _plan_lesson(self, room: Room, request: LessonRequest) -> Plan:
        return self._catalogue.plan_lesson(request, room.run, room.start.kept)

    # --- design cases ---

    def case(self, connection: str, request: CaseRequest) -> list[Delivery]:
        """Show a part of a design case, in the current run if it leads there. Raises `CommandRefused`."""
        with self._table.lock:
            room = self._table.room_for(connection)
            case = self._catalogue.library.find_case(request.case)
            run = room.run if isinstance(room.run, CaseRun) and not room.is_over else None
            if run is not None and run.leads_to(case, request):
                run.go_to(request)
                room.start = replace(room.start, case=stored_request(case, request, run.report))
                self._saver.save_whole(room)
            else:
                before = None if run is None else run.report
                room = self._begin(room, Start(case=stored_request(case, request, before)))
            assert isinstance(room.run, CaseRun)
            run, playback = room.run, room.playback
            room.wall, room.notice = self._table.clock(), None
            playback.speed, playback.target_us = run.speed, run.now_us
            playback.playing, playback.resumes_on_command = not run.awaits_delivery, False
            if room.is_loading or run.is_behind(finish=request.finish):
                playback.begin_replay(Replay(run.catch_up(finish=request.finish), playing=not request.finish))
                room.resync_tabs()
                self._ticker.work_safely(room)
            return self._ticker.flush(room)

    # --- shared runs ---

    def own(self, room: Room | None) -> Work[None]:
        """Give a room a run of its own if it shares one, for a request that looks into the cluster."""
        if room is not None:
            yield from self._locked(room.own_run())

    def _rejoin(self, room: Room) -> Work[None]:
        """Let a room share its run if that hasn't moved yet. The first learner of a class starts alone."""
        own = room.run

        def is_unmoved() -> bool:
            lines = tuple(LESSON_LINE + each for each in OWN_LINES)
            is_idle = room.run is own and not room.playback.playing and not room.is_loading
            return is_idle and all(each.text.startswith(lines) for each in room.commands())

        if type(own) is LessonPlay and is_unmoved() and own.lesson_start.place is None:
            shared = yield from self._shared.join(room.key, room.start)
            if shared is not None and is_unmoved() and shared.stands_in_for(own):
                room.run = shared

    def _locked(self, work: Work[Result]) -> Work[Result]:
        """Do work in slices, each under the lock, because the ticks work on the same sections."""
        sliced = self._slices.cut(work)
        while True:
            with self._table.lock:
                try:
                    next(sliced)
                except StopIteration as end:
                    result: Result = end.value
                    return result
            yield

    def _longer_slice(self) -> Slice:
        """Return a longer slice, for work that a person is waiting for."""
        return self._slices.begin(self._table.limits.command_seconds)


def _other_progress(old: Room, start: Start) -> dict[str, dict[str, Any]]:
    """Return the progress in all lessons except the one that's starting, and the runs left in steps."""
    kept = dict(old.start.kept)
    if old.start.lesson is not None:
        if isinstance(old.run, LessonPosition) and old.run.is_ready and not old.is_loading:
            name = left_name(old.start.lesson, old.run.session.step.id)
            kept.pop(name, None)
            if left := resuming.left_run(old):
                kept[name] = left
        kept.pop(old.start.lesson, None)
        if memory := old.run.memory:
            kept[old.start.lesson] = memory
    if start.lesson is not None:
        kept.pop(start.lesson, None)
    # Each practice question is a lesson, and an evening of them mustn't push out the real ones.
    runs = [name for name in kept if "/" in name]
    practice = [name for name in kept if set_of(name) and name not in runs]
    lessons = [name for name in kept if name not in (*practice, *runs)]
    names = *runs[-LEFT_RUNS_MAX:], *practice[-LESSONS_KEPT_MAX:], *lessons[-LESSONS_KEPT_MAX:]
    return {name: kept[name] for name in names}
