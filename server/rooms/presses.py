"""Carries out a button's commands together or not at all, and only once.

A new run or a branch gets its commands before it takes the room's place, so a refusal just drops it. The
present run gets them directly, because a copy for each press would be slow. If it refuses a later command,
it's replaced by a replay of its branch, which doesn't have the earlier ones yet.
"""

from __future__ import annotations

from collections.abc import Sequence

from server.cluster.commands import CommandRefused
from server.rooms.actions import Actions
from server.rooms.broadcast import Delivery
from server.rooms.checkpoints import still_to_give
from server.rooms.persistence import RoomSaver
from server.rooms.repair_hold import RepairHold
from server.rooms.replayer import Replayer
from server.rooms.requests import BranchRequest, PressRequest, RestartRequest
from server.rooms.room import Room
from server.rooms.slices import Slices
from server.rooms.table import RoomTable
from server.rooms.ticker import Ticker
from server.rooms.timelines import Timelines
from server.rooms.undo import UndoPoint, first_command
from server.work import Result, Work, finish

ANSWERS_KEPT = 50
"""How many of its newest presses a room recognises. They aren't stored, so a restored room knows none."""
UNDER_WAY = "Still working on your last request."


class Presses:
    """The requests that give commands."""

    def __init__(
        self, table: RoomTable, ticker: Ticker, saver: RoomSaver, slices: Slices, replayer: Replayer,
        actions: Actions, timelines: Timelines,
    ) -> None:  # fmt: skip
        self._table, self._ticker, self._saver, self._slices = table, ticker, saver, slices
        self._replayer, self._actions, self._timelines = replayer, actions, timelines

    def once(self, connection: str, request_id: str, work: Work[Result]) -> Work[Result | None]:
        """Do a request's work. If its id has come before, return None, or raise the same `CommandRefused`."""
        with self._table.lock:
            room = self._table.by_connection.get(connection)
            refusals = room.refusals if room else {}
            if request_id in refusals:
                self._table.room_for(connection).lease.wait()
                if says := refusals.get(request_id):
                    raise CommandRefused(says)
                return None
            refusals[request_id] = UNDER_WAY
            while len(refusals) > ANSWERS_KEPT:
                del refusals[next(iter(refusals))]
        try:
            result = yield from work
        except CommandRefused as problem:
            refusals[request_id] = str(problem)
            raise
        refusals[request_id] = ""
        return result

    def press(self, connection: str, request: PressRequest) -> Work[list[Delivery]]:
        """Give commands in a new run, in the past or now. Raises `CommandRefused`, and changes nothing."""
        texts, press = request.commands, request.press
        with self._table.lock:
            if request.awaits_repairs and (room := self._table.by_connection.get(connection)):
                room.repair_hold = room.repair_hold or RepairHold()
        if request.settings is not None:
            restart = RestartRequest(settings=request.settings, press=press)
            return self._actions.restart(connection, restart, texts)
        if request.at_us is None:
            return self._give(connection, texts, press, plays=request.plays)
        deliveries = yield from self._actions.drop_future(connection, request.at_us)
        branch = BranchRequest(request.at_us, press=press, resumes=True)
        return deliveries + (yield from self._timelines.branch(connection, branch, texts))

    def command(self, connection: str, text: str, press: int | None = None) -> list[Delivery]:
        """Carry out a command in the connection's room now. Raises `CommandRefused`."""
        return self._give(connection, [text], press, plays=False)

    def _give(self, connection: str, texts: Sequence[str], press: int | None, plays: bool) -> list[Delivery]:
        with self._table.lock:
            room = self._ticker.caught_up(connection)
            room.check_ready()
            self._saver.space.check_command(room, *texts)
            point, count = room.undo_point(f"“{first_command(texts) or 'try'}”", press), room.commands_count
            try:
                accepted = room.give(texts, self._slices.begin(self._table.limits.command_seconds))
            except CommandRefused:
                if room.commands_count > count:
                    self._roll_back(room, point)
                raise
            if accepted:
                room.undo.push(point)
                self._saver.save_commands(room, accepted)
            if plays or room.is_held:
                room.play()
            if plays:
                self._saver.save_position(room)
            return self._ticker.flush(room)

    def _roll_back(self, room: Room, point: UndoPoint) -> None:
        branches = point.branches()
        present = branches.present
        checkpoint = room.checkpoints.find(branches, branches.shown, present.now_us, present.events)
        run = finish(self._replayer.resumed(room, checkpoint))
        room.take_run(run, branches, self._table.take_number())
        room.replay_branch(still_to_give(room.commands(), checkpoint), playing=point.was_playing)
        room.is_held = point.was_held
        self._ticker.work_safely(room)
