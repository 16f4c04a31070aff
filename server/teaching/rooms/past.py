"""Answers questions about a room's past by replaying it: its history, a write's track, a cure, a cause."""

from __future__ import annotations

import pickle
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from server.runs.playground.cures import CureFrame, find_cure, find_result
from server.runs.playground.elections import Winners, find_winners
from server.runs.playground.every_mode import EveryMode, ModeFrame
from server.runs.playground.play import PlaygroundRun, RecipeRun
from server.runs.playground.repairs import find_repair
from server.runs.run.frames import StepFrame
from server.runs.run.replay import play_again
from server.runs.run.run import BATCH_STEPS, Run
from server.runs.run.track import TrackFrame, find_write, track
from server.runs.sharing import links
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.simulation import EVENTS_PER_STEP
from server.teaching.lessons.play import LessonPlay
from server.teaching.rooms.checkpoints import still_to_give
from server.teaching.rooms.replayer import Replayer, unseen, while_watched
from server.teaching.rooms.room import Room
from server.teaching.rooms.slices import Slices
from server.teaching.rooms.table import RoomTable
from server.work import Work

if TYPE_CHECKING:
    from server.runs.why.explanation import WhyFrame


def _link_to_end(run: Run) -> str:
    try:
        return links.write_link(links.shared_run(run, run.now_us))
    except CommandRefused:
        return ""


class Past:
    """The requests that replay a room's run and change nothing."""

    def __init__(
        self,
        table: RoomTable,
        replayer: Replayer,
        slices: Slices,
        own: Callable[[Room | None], Work[None]],
    ) -> None:
        self._table = table
        self._replayer = replayer
        self._slices = slices
        self._own = own

    def history(self, key: str, *, has_every_event: bool = False) -> Work[dict[str, Any] | None]:
        """Return a room's past: the state before the first step, and the steps that its pages apply to it.

        A sampled run's steps are samples too, unless it's the room's own run and `has_every_event` is set.
        Return None if there's no such room. Raises `StillLoading`."""
        with self._table.lock:
            if (room := self._table.find(key)) is None:
                return None
            if room.shared is not None:
                state, steps = room.shared.history(self._first_step(room.run.event_count))
                return {"run": room.number, "state": state, "steps": steps}
        return (yield from self._slices.cut(self._history(room, not has_every_event)))

    def _first_step(self, events: int) -> int:
        """Return where the history of a run with this many events begins."""
        steps_min = self._table.limits.history_steps
        return 0 if events < 2 * steps_min else events - steps_min * 5 // 4  # A step has several events.

    def _history(self, room: Room, may_sample: bool) -> Work[dict[str, Any]]:
        with self._table.lock:
            number, commands = room.number, room.commands()
            events, now_us = room.run.event_count, room.run.now_us
            is_sent = room.run.is_sampled and room.run.page_state()[0] == events - 1
            shown = room.branches.shown
            checkpoint = room.checkpoints.find(
                room.branches, shown, now_us, max(0, events - self._table.limits.history_steps)
            )
        run = yield from self._replayer.resumed(room, checkpoint, may_sample=may_sample)
        course = play_again(run, still_to_give(commands, checkpoint), now_us, events)
        course = while_watched(room, course)
        first = self._first_step(events)
        # A lesson's scene is played in one piece, so it's sent whole or not at all.
        is_whole = checkpoint is None and (first == 0 or run.event_count > first)
        skipped = unseen(run, course)
        while run.event_count < first:
            is_near = run.event_count + BATCH_STEPS * EVENTS_PER_STEP > first  # A batch could go too far.
            if next(course if is_near else skipped, False) is not None:
                break
            run.take_steps()
            yield
        if not is_whole:
            run.take_steps()
        # This is several times faster than `deepcopy`.
        state = run.blank_state() if is_whole else pickle.loads(pickle.dumps(run.page_state()[1]))
        steps: list[StepFrame] = []
        for _ in course:
            steps += run.take_steps()
            yield
        if isinstance(run, LessonPlay) and is_sent:
            run.sample_now()  # An experiment's last sample is taken after its last event.
        steps += run.take_steps()
        return {"run": number, "state": state, "steps": steps}

    def track(self, key: str, operation: int) -> Work[TrackFrame | None]:
        """Return a write of a room's run step by step, under each replication policy.

        Return None if there's no such room. Raises `CommandRefused` if the write can't be replayed."""
        yield from self._own(self._table.find(key))
        with self._table.lock:
            if (room := self._table.find(key)) is None:
                return None
            write = find_write(room.simulated, operation)
            checkpoint = room.checkpoints.find(
                room.branches, room.branches.shown, write.called_us, write.called_sequence
            )
            commands = still_to_give(room.commands(), checkpoint)
        work = track(write, self._replayer.beginning(room, checkpoint), commands)
        return (yield from self._replayer.sliced(room, work))

    def cure(self, key: str, result_id: int) -> Work[CureFrame | None]:
        """Return the setting that prevents a result of a room's run, as replays have measured it.

        Return None if there's no such room. Raises `CommandRefused` if there's no such result."""
        with self._table.lock:
            if (room := self._table.find(key)) is None:
                return None
            run, result = find_result(room.run, result_id)
        # Each new command may change what becomes of a write that still waits.
        if result_id not in run.cures or result.kind == "waiting":
            run.cures[result_id] = yield from self._replayer.sliced(room, find_cure(run, result))
        cure = run.cures[result_id]
        return cure.frame((yield from self._replayer.sliced(room, find_repair(run, result))))

    def mode(self, key: str, position: int) -> Work[ModeFrame | None]:
        """Return a room's run in one of its modes, or None if there's no such room. Raises `CommandRefused`.

        Position 0 takes the run as it is now, and the following ones play that same run."""
        yield from self._own(self._table.find(key))
        with self._table.lock:
            if (room := self._table.find(key)) is None:
                return None
            if not isinstance(run := room.run, PlaygroundRun):
                raise CommandRefused("Only a run of the playground can be played in every mode.")
            if position == 0:
                room.every_mode = EveryMode(run), _link_to_end(run)
            modes, own_link = room.every_mode or (None, "")
        if modes is None or position != len(modes.totals) or position >= len(modes.modes):
            raise CommandRefused("The modes are played in order, from the first.")
        row, played = yield from self._replayer.sliced(room, modes.play(modes.modes[position]))
        return {
            "row": row, "link": own_link if row["is_own"] else _link_to_end(played), "own_link": own_link,
            "count": len(modes.modes), "from_us": modes.from_us, "until_us": modes.until_us,
            "note": modes.note, "says": modes.says if position == len(modes.modes) - 1 else "",
        }  # fmt: skip

    def winners(self, key: str, at_us: int | None) -> Work[Winners | None]:
        """Return who can win at a moment of a room's run, or None if there's no such room.

        Raises `CommandRefused` if its nodes don't vote."""
        yield from self._own(self._table.find(key))
        with self._table.lock:
            if (room := self._table.find(key)) is None:
                return None
            run = room.simulated
        if at_us is not None and at_us < run.now_us:
            checkpoint = room.checkpoints.find(room.branches, room.branches.shown, at_us)
            commands = [each for each in still_to_give(room.commands(), checkpoint) if each.at_us <= at_us]
            run = yield from self._replayer.resumed(room, checkpoint)
            yield from self._replayer.sliced(room, play_again(run, commands, at_us))
        return (yield from self._replayer.sliced(room, find_winners(run)))

    def why(
        self, key: str, sequence: int | None, operation: int | None, at_us: int | None
    ) -> Work[WhyFrame | None]:
        """Return the cause of something in a room's run, or None if there's no such room.

        Raises `CommandRefused` if the run has no such thing."""
        from server.runs.why.explanation import WhyQuestion, explain  # Most visits never ask.

        yield from self._own(self._table.find(key))
        with self._table.lock:
            if (room := self._table.find(key)) is None:
                return None
            run = room.simulated
            if not isinstance(run, Run):
                run, sequence = run.find_event(sequence, operation)
            own = {(each.at_us, each.text.split()[0]) for each in room.commands()}
        answer = yield from self._replayer.sliced(
            room, explain(run, WhyQuestion(sequence, operation, at_us), own)
        )
        return answer.frame(can_branch=type(room.run) in (PlaygroundRun, RecipeRun))
