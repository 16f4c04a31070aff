"""Carries out a button's commands together or not at all, and only once.

A new run or a branch gets its commands before it takes the room's place, so a refusal just drops it. The
present run gets them directly, because a copy for each press would be slow. If it refuses a later command,
it's replaced by a replay of its branch, which doesn't have the earlier ones yet.
"""

from __future__ import annotations

from collections.abc import Sequence

from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms import advancing
from server.teaching.rooms.actions import Actions
from server.teaching.rooms.broadcast import Delivery
from server.teaching.rooms.checkpoints import still_to_give
from server.teaching.rooms.persistence import RoomSaver
from server.teaching.rooms.repair_hold import RepairHold
from server.teaching.rooms.replayer import Replayer
from server.teaching.rooms.requests import BranchRequest, PressRequest, RestartRequest
from server.teaching.rooms.restoring import replay_branch
from server.teaching.rooms.room import Room
from server.teaching.rooms.slices import Slices
from server.teaching.rooms.table import RoomTable
from server.teaching.rooms.ticker import Ticker
from server.teaching.rooms.timelines import Timelines
from server.teaching.rooms.undo import UndoPoint, first_command
from server.teaching.rooms.what_ifs import replay_under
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
        if (
            request.settings is None
            and (replayed := (yield from self._what_if(connection, texts))) is not None
        ):
            return replayed
        with self._table.lock:
            if request.awaits_repairs and (room := self._table.by_connection.get(connection)):
                room.playback.add_hold(RepairHold)
        if request.settings is not None:
            restart = RestartRequest(settings=request.settings, press=press)
            return self._actions.restart(connection, restart, texts)
        if request.at_us is None:
            return self.give(connection, texts, press, plays=request.plays)
        branch = BranchRequest(request.at_us, press=press, resumes=True)
        return (yield from self._give_in_past(connection, branch, texts))

    def branch(self, connection: str, request: BranchRequest) -> Work[list[Delivery]]:
        """Start a branch, with the request's command if it has one. Raises `CommandRefused`."""
        texts = [] if request.text is None else [request.text]
        if (replayed := (yield from self._what_if(connection, texts))) is not None:
            return replayed
        return (yield from self._give_in_past(connection, request, texts))

    def _what_if(self, connection: str, texts: Sequence[str]) -> Work[list[Delivery] | None]:
        """Replay a "what if" if `texts` is one command that changes a setting. Otherwise, return None."""
        room = self._table.by_connection.get(connection)
        if room is None or not room.start.what_if or len(texts) != 1 or not texts[0]:
            return None
        table, replayer, actions = self._table, self._replayer, self._actions
        return (
            yield from replay_under(connection, texts[0], table=table, replayer=replayer, actions=actions)
        )

    def _give_in_past(
        self, connection: str, request: BranchRequest, texts: Sequence[str]
    ) -> Work[list[Delivery]]:
        deliveries = yield from self._actions.drop_future(connection, request.at_us)
        return deliveries + (yield from self._timelines.branch(connection, request, texts))

    def give(
        self, connection: str, texts: Sequence[str], press: int | None = None, *, plays: bool = False
    ) -> list[Delivery]:
        """Carry out commands in the connection's room now. Raises `CommandRefused`, and changes nothing."""
        with self._table.lock:
            room = self._ticker.caught_up(connection)
            room.check_ready()
            self._saver.space.check_command(room, *texts)
            point, count = room.undo_point(f"“{first_command(texts) or 'try'}”", press), room.commands_count
            try:
                accepted = advancing.give(room, texts, self._slices.begin(self._table.limits.command_seconds))
            except CommandRefused:
                if room.commands_count > count:
                    self._roll_back(room, point)
                raise
            if accepted:
                room.undo.push(point)
                self._saver.save_commands(room, accepted)
            if plays or room.playback.resumes_on_command:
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
        replay_branch(room, still_to_give(room.commands(), checkpoint), playing=point.was_playing)
        room.playback.resumes_on_command = point.was_held
        self._ticker.work_safely(room)
