"""Moves a room through time: to a new branch, to another branch, or back before the last press."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import zip_longest

from server.runs.playground.play import PlaygroundRun, RecipeRun
from server.runs.playground.recipes import TRY_LINE
from server.runs.run.branches import BRANCHES_MAX, TimedCommand
from server.runs.run.comparison import AnyRun, canonical_line
from server.runs.run.frames import Preview
from server.runs.run.moves import KeptDrag
from server.runs.run.rerun import Rerun, as_start
from server.runs.run.run import Run
from server.runs.run.scenario_reader import LINES_MAX
from server.runs.sharing import links
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.actions import Actions
from server.teaching.rooms.broadcast import Delivery
from server.teaching.rooms.checkpoints import still_to_give
from server.teaching.rooms.drags import Drags, shown_drag
from server.teaching.rooms.persistence import RoomSaver
from server.teaching.rooms.replayer import Replayer
from server.teaching.rooms.requests import BranchRequest, EnterRequest, MoveRequest, WithoutRequest
from server.teaching.rooms.restoring import replay_branch
from server.teaching.rooms.room import Room
from server.teaching.rooms.table import RoomTable
from server.teaching.rooms.ticker import Ticker
from server.teaching.rooms.undo import first_command
from server.work import Work

PRESENTED = "On the projector"
NO_BRANCH = "That run can't be a branch of this one."
LOSES_BRANCHES = (
    "This run came from a link or a scenario, so keeping that move would start a new run without your "
    "branches. Nothing has changed."
)


class Timelines:
    """The requests that replace a room's run with a replay. The lock is free while the replay is played."""

    def __init__(
        self, table: RoomTable, ticker: Ticker, saver: RoomSaver, replayer: Replayer, actions: Actions,
        drags: Drags,
    ) -> None:  # fmt: skip
        self._table, self._ticker, self._saver = table, ticker, saver
        self._replayer, self._actions, self._drags = replayer, actions, drags

    def branch(self, connection: str, request: BranchRequest, texts: Sequence[str]) -> Work[list[Delivery]]:
        """Start a new branch from an earlier moment of the run. The current branch is kept.

        `texts` are the branch's first commands. Raises `CommandRefused`, and changes nothing."""
        with self._table.lock:
            room = self._ticker.caught_up(connection)
            room.check_ready()
            if not request.resumes:
                room.branches.check_room_for_one()
            if request.at_us > room.run.now_us:
                raise CommandRefused("A branch can only start at a moment that has already happened.")
            self._saver.space.check_command(room, *(texts or [""]))
            commands = [each for each in room.commands() if each.at_us <= request.at_us]
            number = room.number
            checkpoint = room.checkpoints.find(room.branches, room.branches.shown, request.at_us)
        run = yield from self._replayer.played(room, checkpoint, commands, request.at_us)
        with self._table.lock:
            self._table.check_unchanged(room, number)
            for text in texts:
                run.advance(request.at_us)  # A replay also plays what's due before each command.
                run.command(text)
            own = [TimedCommand(request.at_us, canonical_line(text)) for text in texts]
            name = first_command([each.text for each in own])
            point = room.undo_point(f"“{name}”" if name else "the new timeline", request.press)
            room.undo.push(replace(point, was_playing=room.playback.playing or request.resumes))
            return self._add_branch(room, run, name, request.at_us, own, plays=request.resumes)

    def _add_branch(
        self,
        room: Room,
        run: AnyRun,
        name: str | None,
        at_us: int,
        own: Sequence[TimedCommand],
        *,
        plays: bool,
        preview: Preview | None = None,
        replaces: bool = False,
    ) -> list[Delivery]:
        """Show a run as a new branch, which `replaces` the present one or leaves it.

        The run has had its own commands already."""
        self._saver.save_position(room)
        present, is_full = room.branches.present, len(room.branches.records) >= BRANCHES_MAX
        if is_full and not replaces:
            room.branches = room.branches.without_oldest()
        room.branches.add(name, at_us)
        if replaces:
            room.branches = room.branches.without(present)
        room.take_run(run, room.branches, self._table.take_number())
        room.playback.playing, room.preview = plays and not room.is_over, preview
        if is_full or replaces:
            room.checkpoints = room.checkpoints.before(room.branches)
            self._saver.save_whole(room)
        self._saver.save_position(room)
        room.branches.own[room.branches.shown] += own
        room.commands_count += len(own)
        self._saver.save_commands(room, own)
        return self._ticker.flush(room)

    def without(self, connection: str, request: WithoutRequest) -> Work[list[Delivery]]:
        """Show the run up to a moment without some of its commands. Raises `CommandRefused`.

        It's a branch, unless a script gave commands from there on: every branch has those."""
        from server.runs.why import previews  # Most visits never ask.

        with self._table.lock:
            room = self._ticker.caught_up(connection)
            room.check_ready()
            run, number, until_us = room.run, room.number, min(request.until_us, room.run.now_us)
            if not isinstance(run, PlaygroundRun) or type(run) not in (PlaygroundRun, RecipeRun) or run.feed:
                raise CommandRefused("Only a run of the playground can be played without a command.")
            given = [each for each in run.commands if each.at_us <= until_us]
            if max(request.omitted) >= len(given) or len(given) >= LINES_MAX - 1:
                raise CommandRefused("That answer doesn't fit this run any more. Ask “Why?” again.")
            omission = previews.Omission(sorted(set(request.omitted)), until_us, request.operation)
            omitted = [given[at] for at in omission.positions]
            name, at_us = f"Without {', '.join(each.text for each in omitted)}", omitted[0].at_us - 1
            own = [each for each in room.commands() if each.at_us <= until_us]
            earlier = [each for each in own if each.at_us <= at_us]
            is_branch = (
                _count_after(own, at_us) == _count_after(given, at_us) and at_us >= 0 and run.script.is_done
            )
            self._saver.space.check_command(room, name)
        other = Rerun(run.scenario)
        work = other.play_without(given, set(request.omitted), self._table.limits.events_kept)
        yield from self._replayer.sliced(room, work)
        try:
            telling = previews.of_omission(other, given, omission, self._table.limits.events_kept)
            preview = yield from self._replayer.sliced(room, telling)
        except previews.NoPreview:
            raise CommandRefused("This run is too long to play again without a command.") from None
        if not is_branch:
            with self._table.lock:
                self._table.check_unchanged(room, number)
                start = as_start(other, "Without that", f"{name}.", until_us)
                return self._actions.begin(
                    connection, start, preview["from_us"], plays=True, preview=preview, is_rerun=True
                )
        later = [each for each in other.commands if each.at_us > at_us]
        played = yield from self._replayer.played(room, None, earlier + later, until_us)
        with self._table.lock:
            self._table.check_unchanged(room, number)
            room.undo.push(room.undo_point("the new timeline"))
            return self._add_branch(room, played, name, at_us, later, plays=False, preview=preview)

    def move(self, connection: str, request: MoveRequest) -> Work[list[Delivery]]:
        """Show the run with a command at another time, held at its end. Raises `CommandRefused`.

        As in `without`, it's a branch unless a script gave commands from there on. Moving the same command
        again replaces that branch, and one *Undo* takes back all those moves."""
        from_us, name = request.from_us, f"With the {request.handle} moved"
        with self._table.lock:
            room = self._ticker.caught_up(connection)
            run, number, own = room.run, room.number, room.commands()
            earlier = [each for each in own if each.at_us <= from_us]
            is_branch = False
            if isinstance(run, Run) and run.script.is_done:
                is_branch = _count_after(own, from_us) == _count_after(run.commands, from_us)
            self._saver.space.check_command(room, name)
            checkpoint = room.checkpoints.find(room.branches, room.branches.shown, from_us)
        other, _, selection = yield from self._drags.tried(room, request)
        later = [each for each in other.commands if each.at_us > from_us]
        if is_branch:
            played = yield from self._replayer.played(room, checkpoint, earlier + later, other.now_us)
        elif len(other.commands) >= LINES_MAX - 1:
            raise CommandRefused("This run has too many commands to move one of them.")
        with self._table.lock:
            self._table.check_unchanged(room, number)
            if room.commands() != own:
                raise CommandRefused("Something else has happened in the meantime. Try again.")
            kept = shown_drag(room)
            is_again = kept is not None and kept.selection is selection
            has_undo_point = kept is not None and is_again and kept.run_number == number
            if is_branch:
                replaces = is_again and room.branches.present.parent is not None
                if not replaces:
                    room.branches.check_room_for_one()
                if not has_undo_point:
                    room.undo.push(room.undo_point("the drag"))
                deliveries = self._add_branch(
                    room, played, name, from_us, later, plays=False, replaces=replaces
                )
            elif room.branches.records.keys() - {1, kept and kept.branch}:
                raise CommandRefused(LOSES_BRANCHES)
            else:
                start = as_start(other, name, "", other.now_us)
                start = replace(
                    start, client_names=room.start.client_names, presented_by=room.start.presented_by
                )
                deliveries = self._actions.begin(connection, start, other.now_us)
                if has_undo_point and room.undo.points and len(room.branches.records) == 1:
                    room.undo.points.pop()
            room, ring = self._table.by_key[room.key], (request.handle, request.lane, request.to_us)
            room.kept_drag = KeptDrag(selection, ring, room.branches.shown, room.commands(), room.number)
            room.playback.pause_until_command()
        return (yield from self._actions.when_ready(connection, deliveries, None))

    def adopt(self, connection: str, link: str) -> Work[list[Delivery]]:
        """Take back a run that went to the projector, and pause at its link's end. No branch is lost.

        If the link has other commands, they become a branch. Raises `CommandRefused` if they can't."""
        theirs = links.read_link(link)
        with self._table.lock:
            room = self._ticker.caught_up(connection)
            room.check_ready()
            run, number, end_us = room.run, room.number, theirs.end_us
            if not isinstance(run, Run) or not links.begins_alike(links.shared_run(run), theirs):
                raise CommandRefused(NO_BRANCH)
            room.playback.pause(room.run)
            at_us = _fork_us([each for each in run.commands if each.at_us <= end_us], theirs.commands)
            if at_us is None and end_us <= run.now_us:
                self._saver.save_position(room)
                return self._ticker.flush(room)
            is_branch, at_us = at_us is not None, run.now_us if at_us is None else min(at_us, run.now_us)
            earlier = [each for each in room.commands() if each.at_us <= at_us]
            later = list(theirs.commands[sum(each.at_us <= at_us for each in run.commands) :])
            self._saver.space.check_command(room, link)
            checkpoint = room.checkpoints.find(room.branches, room.branches.shown, at_us)
        played = yield from self._replayer.played(room, checkpoint, earlier + later, end_us)
        # A script's commands are in every branch, even if the projector did without them.
        if not isinstance(played, Run) or at_us < 0 or _fork_us(played.commands, theirs.commands) is not None:
            raise CommandRefused(NO_BRANCH)
        with self._table.lock:
            self._table.check_unchanged(room, number)
            if is_branch:
                room.undo.push(room.undo_point("what you did on the projector"))
                return self._add_branch(room, played, PRESENTED, at_us, later, plays=False)
            room.take_run(played, room.branches, self._table.take_number())
            self._saver.save_position(room)
            return self._ticker.flush(room)

    def enter(self, connection: str, request: EnterRequest) -> Work[list[Delivery]]:
        """Switch to another branch, at the point where it was left. Raises `CommandRefused`."""
        with self._table.lock:
            room = self._ticker.caught_up(connection)
            room.check_loaded()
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
                replay_branch(room, rest, playing=False)
            self._saver.save_position(room)
            return self._ticker.flush(room)

    def undo(self, connection: str) -> Work[list[Delivery]]:
        """Return to the moment before the visitor last did something. Raises `CommandRefused`."""
        with self._table.lock:
            old = self._ticker.caught_up(connection)
            old.check_loaded()
            self._saver.save_position(old)  # A goal may have been reached just now.
            point, number = old.undo.newest, old.number
            if point is None:
                raise CommandRefused(old.undo_frame()["why_not"])
            wall = self._table.clock()
            room = Room(
                old.key, point.start or old.start, old.run, self._table.limits, wall, wall, tabs=old.tabs
            )
            room.branches, room.undo, room.events_kept = point.branches(), old.undo, old.events_kept
            room.kept_drag = old.kept_drag if point.start is None else None
            if (checkpoints := old.checkpoints if point.start is None else point.checkpoints) is not None:
                room.checkpoints = checkpoints.before(room.branches)
        run, rest = yield from self._replayed_branch(room, room.branches.shown)
        with self._table.lock:
            self._table.check_unchanged(old, number)
            if old.undo.newest is not point:
                raise CommandRefused("Something else has happened in the meantime. Try again.")
            old.undo.points.pop()
            room.take_run(run, room.branches, number)
            room.wall, room.playback.resumes_on_command = self._table.clock(), point.was_held
            room.playback.playing = not point.was_held and (old.playback.playing or point.was_playing)
            if rest is not None:
                replay_branch(room, rest, playing=room.playback.playing)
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


def _count_after(commands: Sequence[TimedCommand], at_us: int) -> int:
    """Return how many commands the cluster got after a moment."""
    return sum(each.at_us > at_us and not each.text.startswith(TRY_LINE) for each in commands)


def _fork_us(own: Sequence[TimedCommand], other: Sequence[TimedCommand]) -> int | None:
    """Return the last moment up to which `other` has all of `own`, or None if they're the same commands."""
    for mine, theirs in zip_longest(own, other):
        if mine is None:
            return theirs.at_us
        if theirs is None or (mine.at_us, mine.text) != (theirs.at_us, theirs.text):
            return min(mine.at_us, (theirs or mine).at_us) - 1
    return None
