"""Tries a room's run with a dragged command. All tries start from one copy of the run."""

from __future__ import annotations

from functools import partial

from server.runs.playground.play import PlaygroundRun
from server.runs.run.frames import StepFrame
from server.runs.run.moves import KeptDrag, MovedRun, Selection, play_out, select, side_effects, takeover_us
from server.runs.run.rerun import figure_steps
from server.runs.run.run import Run
from server.runs.run.script_player import ScriptPlayer
from server.runs.run.trial import Budget, Trial
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.copies import RunCopy
from server.teaching.rooms.replayer import Replayer
from server.teaching.rooms.requests import MoveRequest
from server.teaching.rooms.room import Room
from server.teaching.rooms.slices import Slices
from server.teaching.rooms.table import RoomTable
from server.work import Work

TOO_HEAVY = "This run is too busy to play again while you drag. Try it in a shorter run without traffic."


def shown_drag(room: Room) -> KeptDrag | None:
    """Return the drag that made the room's run, unless the visitor has given a command there since."""
    kept = room.kept_drag
    return kept if kept and (kept.branch, kept.commands) == (room.branches.shown, room.commands()) else None


class Drags:
    """Plays the tries. The room's run doesn't change."""

    def __init__(self, table: RoomTable, replayer: Replayer, slices: Slices) -> None:
        self._table = table
        self._replayer = replayer
        self._slices = slices

    def preview(self, key: str, request: MoveRequest) -> Work[MovedRun | None]:
        """Return what a page draws of a try, or None if there's no such room. Raises `CommandRefused`."""
        with self._table.lock:
            room = self._table.find(key)
        return None if room is None else (yield from self.tried(room, request))[1]

    def tried(self, room: Room, request: MoveRequest) -> Work[tuple[Run, MovedRun, Selection]]:
        """Return the run with the command moved, once it has settled. Raises `CommandRefused`."""
        from_us, at_us, to_us = request.from_us, request.at_us, request.to_us
        with self._table.lock:
            room.check_ready()
            own = room.run
            if not isinstance(own, PlaygroundRun) or own.feed is not None:
                raise CommandRefused("You can only drag a command in a run of the playground.")
            if from_us >= min(at_us, at_us if to_us is None else to_us):
                raise CommandRefused("A command can't move to before the start of its diagram.")
            if (kept := shown_drag(room)) and kept.ring == (request.handle, request.lane, at_us):
                selection = kept.selection
            else:
                selection = select(own, request.handle, request.lane, at_us)
            commands, pushed = selection.moved(to_us)
            commands = [each for each in commands if each.at_us > from_us]
            # Nothing shows that a leader who's cut off will be replaced, but the room's run may know.
            until_us = request.until_us or takeover_us(own) + (to_us or 0) - at_us
        run = yield from self._fork(room, from_us)
        trial = Trial(run, Budget(self._table.limits.dragged_events_max, TOO_HEAVY), keeps_steps=True)
        count = len(run.commands)
        steps: list[StepFrame] = []

        def play() -> Work[None]:
            for _ in play_out(trial, commands, until_us, settles=not request.until_us):
                steps.extend(figure_steps(run))
                yield

        yield from self._replayer.sliced(room, play())
        says = side_effects(commands, pushed, run.commands[count:])
        return run, {"steps": steps + figure_steps(run), "until_us": run.now_us, "says": says}, selection

    def _fork(self, room: Room, from_us: int) -> Work[Run]:
        """Return the room's run at a moment, without the rest of its script."""
        with self._table.lock:
            earlier = [each for each in room.commands() if each.at_us <= from_us]
            checkpoint = room.checkpoints.find(room.branches, room.branches.shown, from_us)
            place, copy = room.drag_start or (None, None)
        if copy is None or place != (from_us, earlier):
            played = yield from self._replayer.played(room, checkpoint, earlier, from_us)
            copy = yield from self._slices.cut(self._slices.paused(partial(RunCopy, played)))
            room.drag_start = (from_us, earlier), copy
        run = yield from self._slices.cut(self._slices.paused(copy.restore))
        assert isinstance(run, Run)
        run.script = ScriptPlayer(run, ())
        return run
