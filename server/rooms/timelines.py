"""Moves a room through time: to a new branch, to another branch, or back before the last press."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from server.cluster.commands import CommandRefused
from server.rooms.broadcast import Delivery
from server.rooms.checkpoints import still_to_give
from server.rooms.persistence import RoomSaver
from server.rooms.replayer import Replayer
from server.rooms.requests import BranchRequest, EnterRequest
from server.rooms.room import Room, StillLoading
from server.rooms.table import RoomTable
from server.rooms.ticker import Ticker
from server.run.branches import BRANCHES_MAX, TimedCommand
from server.run.comparison import AnyRun, canonical_line
from server.work import Work


class Timelines:
    """The requests that replace a room's run with a replay. The lock is free while the replay is played."""

    def __init__(self, table: RoomTable, ticker: Ticker, saver: RoomSaver, replayer: Replayer) -> None:
        self._table = table
        self._ticker = ticker
        self._saver = saver
        self._replayer = replayer

    def branch(self, connection: str, request: BranchRequest) -> Work[list[Delivery]]:
        """Start a new branch from an earlier moment of the run. The current branch is kept.

        Raises `CommandRefused`, in which case nothing has changed."""
        with self._table.lock:
            room = self._ticker.caught_up(connection)
            room.check_ready()
            if not request.resumes:
                room.branches.check_room_for_one()
            if request.at_us > room.run.now_us:
                raise CommandRefused("A branch can only start at a moment that has already happened.")
            self._saver.space.check_command(room, request.text or "")
            commands = [each for each in room.commands() if each.at_us <= request.at_us]
            number = room.number
            checkpoint = room.checkpoints.find(room.branches, room.branches.shown, request.at_us)
        run = yield from self._replayer.played(room, checkpoint, commands, request.at_us)
        with self._table.lock:
            self._table.check_unchanged(room, number)
            text = None if request.text is None else canonical_line(request.text)
            if request.text is not None:
                run.command(request.text)
            point = room.undo_point("the new timeline" if text is None else f"“{text}”", request.press)
            room.undo.push(replace(point, was_playing=room.playing or request.resumes))
            self._saver.save_position(room)
            if len(room.branches.records) >= BRANCHES_MAX:
                room.branches = room.branches.without_oldest()
                room.checkpoints = room.checkpoints.before(room.branches)
                self._saver.save_whole(room)
            room.branches.add(text, request.at_us)
            room.take_run(run, room.branches, self._table.take_number())
            room.playing = request.resumes and not room.is_over
            self._saver.save_position(room)
            if text is not None:
                accepted = TimedCommand(request.at_us, text)
                room.branches.own[room.branches.shown].append(accepted)
                room.commands_count += 1
                self._saver.save_command(room, accepted)
            return self._ticker.flush(room)

    def enter(self, connection: str, request: EnterRequest) -> Work[list[Delivery]]:
        """Switch to another branch, at the point where it was left. Raises `CommandRefused`."""
        with self._table.lock:
            room = self._ticker.caught_up(connection)
            if room.replay is not None:
                room.check_ready()
            branch = room.branches.find(request.branch)
            number = room.number
            self._saver.save_position(room)
        run, rest = yield from self._replayed_branch(room, branch.number)
        with self._table.lock:
            self._table.check_unchanged(room, number)
            room.undo.push(room.undo_point("the switch to another timeline"))
            room.branches.shown = branch.number
            room.take_run(run, room.branches, self._table.take_number())
            if rest is not None:
                room.replay_branch(rest, playing=False)
            self._saver.save_position(room)
            return self._ticker.flush(room)

    def undo(self, connection: str) -> Work[list[Delivery]]:
        """Return to the moment before the visitor last did something. Raises `CommandRefused`."""
        with self._table.lock:
            old = self._ticker.caught_up(connection)
            if old.replay is not None:
                raise StillLoading
            self._saver.save_position(old)  # A goal may have been reached just now.
            point, number = old.undo.newest, old.number
            if point is None:
                raise CommandRefused(old.undo_frame()["why_not"])
            wall = self._table.clock()
            room = Room(
                old.key, point.start or old.start, old.run, self._table.limits, wall, wall, tabs=old.tabs
            )
            room.branches, room.undo = point.branches(), old.undo
            if point.start is None:
                room.checkpoints = old.checkpoints.before(room.branches)
        run, rest = yield from self._replayed_branch(room, room.branches.shown)
        with self._table.lock:
            self._table.check_unchanged(old, number)
            if old.undo.newest is not point:
                raise CommandRefused("Something else has happened in the meantime. Try again.")
            old.undo.points.pop()
            room.take_run(run, room.branches, number)
            room.wall, room.is_held = self._table.clock(), point.was_held
            room.playing = not point.was_held and (old.playing or point.was_playing)
            if rest is not None:
                room.replay_branch(rest, playing=room.playing)
            self._table.replace(old, room)
            return self._ticker.flush(room)

    def _replayed_branch(self, room: Room, number: int) -> Work[tuple[AnyRun, Sequence[TimedCommand] | None]]:
        """Return a new run where a branch was left, and None.

        If that's so far that the request would time out, return an earlier run, and the commands for the room
        to replay."""
        with self._table.lock:
            branch, commands = room.branches.records[number], room.branches.commands(number)
            checkpoint = room.checkpoints.find(room.branches, number, branch.now_us, branch.events or None)
        if branch.events - (checkpoint.events if checkpoint else 0) > self._table.limits.events_kept:
            return (yield from self._replayer.resumed(room, checkpoint)), still_to_give(commands, checkpoint)
        return (
            yield from self._replayer.played(room, checkpoint, commands, branch.now_us, branch.events or None)
        ), None
