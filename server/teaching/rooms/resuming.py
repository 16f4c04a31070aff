"""Returns a stored room to the learner's place in a lesson, which may have changed in the meantime.

The stored commands are replayed first. If the lesson no longer accepts them, the step begins again from a
bookmark: the learner's step and record, which the room stores in `Start.kept` under its own lesson.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from typing import Any

from server.runs.run.branches import Branches, TimedCommand
from server.runs.run.comparison import AnyRun
from server.runs.run.replay import give, play_again
from server.runs.run.start import Start
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.carry_over import carried_over
from server.teaching.lessons.position import LESSON_LINE, OWN_LINES, LessonPosition
from server.teaching.lessons.session import LearnerRecord
from server.teaching.rooms.catalogue import Catalogue
from server.teaching.rooms.room import Room
from server.teaching.rooms.shared_play import NotShared
from server.teaching.rooms.shared_runs import SharedRuns
from server.teaching.rooms.storage import StoredRoom
from server.work import Work

LEFT_COMMANDS_MAX = 200
NOUNS = {
    "lesson": "lesson",
    "interview": "question",
    "challenge": "challenge",
    "outage": "outage",
    "practice": "question",
}
UPDATED = "This {} has been updated since you were here, and you're back where you left off."
BEGUN_AGAIN = (
    "This {} has changed since you were here, so the step starts again with the answers that still apply."
)
MOVED = "The step you were on has moved to this {}."


def update_bookmark(room: Room) -> bool:
    """Put the learner's place into a room's start. Return whether that changed it."""
    if not isinstance(room.run, LessonPosition) or room.start.lesson is None:
        return False
    bookmark = room.run.bookmark()
    if bookmark == room.start.kept.get(room.start.lesson):
        return False
    room.start = replace(room.start, kept={**room.start.kept, room.start.lesson: bookmark})
    return True


def left_run(room: Room) -> dict[str, Any] | None:
    """Return what it takes to play a room's run again, if its learner has acted in its step.

    Answers and hints are left out, because the learner's record has them."""
    run = _position(room)
    session = run.session
    has_tried = (session.place or "").startswith("item:") and session.lesson.kind != "interview"
    is_finished = session.step.id in run.memory.get("finished", ())
    if not (run.is_touched or (has_tried and not is_finished)):
        return None
    own_lines = tuple(LESSON_LINE + each for each in OWN_LINES)
    commands = [[each.at_us, each.text] for each in room.commands() if not each.text.startswith(own_lines)]
    if room.is_over or len(commands) > LEFT_COMMANDS_MAX or room.run.event_count > room.limits.events_kept:
        return None
    return {
        "revision": session.lesson.revision, "step": room.start.step, "place": room.start.place,
        "commands": commands, "now_us": room.run.now_us, "speed": room.playback.speed,
        "playing": room.playback.playing, "is_finished": is_finished,
    }  # fmt: skip


def left_commands(left: dict[str, Any]) -> list[TimedCommand]:
    """Return the commands of a `left_run`."""
    return [TimedCommand(*each) for each in left["commands"]]


def play_left(catalogue: Catalogue, start: Start, left: dict[str, Any]) -> Work[AnyRun]:
    """Return a `left_run` as it was. An edit of its scene mustn't keep the step from opening."""
    run = yield from catalogue.start_slowly(start)
    yield from give(run, left_commands(left), may_differ=True)
    yield from play_again(run, (), left["now_us"])
    return run


def kept_in(stored: StoredRoom) -> dict[str, dict[str, Any]]:
    """Return a stored room's records by lesson, including the bookmark of the lesson that it's in."""
    start = stored.start
    if start.lesson is None or start.lesson in start.kept:
        return start.kept
    # The first two releases stored no bookmark, but the commands tell the learner's answers and step.
    record, step = LearnerRecord(start.memory), start.step
    branches = Branches(stored.branches, stored.branch)
    branches.own |= {number: list(commands) for number, commands in stored.commands.items()}
    for command in branches.commands(stored.branch):
        match command.text.split(" ", 3):
            case ["lesson", "answer", question, answer]:
                record.answers[question] = json.loads(answer)
            case ["lesson", "hint"] if step is not None:
                record.hints[step] = record.hints.get(step, 0) + 1
            case ["lesson", "step", following] if step is not None:
                record.reached.append(step)  # A run only goes on to the next step once its goal is reached.
                step = following
    bookmark = {"answers": record.answers, "hints": record.hints, "reached": record.reached, "step": step}
    return {**start.kept, start.lesson: {**start.memory, **bookmark}}


def start_again(catalogue: Catalogue, stored: StoredRoom) -> tuple[Start, str]:
    """Return the start of the learner's step or its successor, and what to tell the learner.

    Raises `CommandRefused` if the lesson can't be opened."""
    library, language, kept = catalogue.library, stored.start.language, dict(kept_in(stored))
    left = library.find(stored.start.lesson or "", language)
    bookmark = kept[left.id]
    in_its_place = left.steps[min(bookmark.get("position", 0), len(left.steps) - 1)]
    lesson, step = library.locate(left, bookmark["step"] or "", language) or (left, in_its_place)
    memory = kept.pop(lesson.id, {})
    start = Start(lesson=lesson.id, step=step.id, memory=memory, kept=kept, language=lesson.language)
    return start, (BEGUN_AGAIN if lesson is left else MOVED).format(NOUNS[lesson.kind])


def replay_shared(shared: SharedRuns, room: Room, own_replay: Iterator[None]) -> Iterator[None]:
    """Replay a room in a shared run, because a class returns all at once. If its learner has done something
    of their own, do the replay of the room's own run."""
    commands, present = room.commands(), room.branches.present
    if all(each.text.startswith(LESSON_LINE) for each in commands):
        with suppress(NotShared, CommandRefused):
            if (run := (yield from shared.join(room.key, room.start))) is not None:
                yield from play_again(run, commands, present.now_us, present.events or None)
                room.run = run
                room.broadcaster.reset(room)
                return
    yield from own_replay


def resume(catalogue: Catalogue, room: Room, stored: StoredRoom, replay: Iterator[None]) -> Iterator[None]:
    """Do a room's replay, or else begin its step again. Raises `CommandRefused`."""
    is_same = can_go_on = False
    with suppress(CommandRefused):
        yield from replay
        is_same = _is_where_it_was(room)
        try:
            yield from _finish_instant(room)
        except NotShared:
            yield from room.own_run()
            yield from _finish_instant(room)
        # A different run will do too, unless it ends in the middle of what may have been finished.
        can_go_on = is_same or _position(room).session.act is None
    if can_go_on:
        run = _position(room)
        lesson, bookmark = run.session.lesson, kept_in(stored)[run.session.lesson.id]
        run.session.recall(carried_over(catalogue.library, lesson, bookmark))
        if not is_same or bookmark.get("revision", lesson.revision) != lesson.revision:
            room.notice = UPDATED.format(NOUNS[lesson.kind])
    else:
        start, notice = start_again(catalogue, stored)
        room.run = yield from catalogue.start_slowly(start)
        # This start has no bookmark yet, so the whole room is stored anew as soon as it gets one.
        room.start, room.branches, room.notice = start, Branches(), notice
    if not (can_go_on and stored.playing):
        room.playback.pause_until_command()


def _finish_instant(room: Room) -> Iterator[None]:
    """Play what's still due now of the current act, yielding after each step.

    A replay stops at the last event, but an act ends a little later: its checks cause no events."""
    while _position(room).session.act is not None and room.run.next_at_us() == room.run.now_us:
        room.run.step()
        yield


def _position(room: Room) -> LessonPosition:
    assert isinstance(room.run, LessonPosition)
    return room.run


def _is_where_it_was(room: Room) -> bool:
    """Return whether a replay ended with the stored number of events at the stored time."""
    present = room.branches.present
    given_us = [each.at_us for each in room.commands() if not each.text.startswith(LESSON_LINE)]
    # After a crash, the stored position may be from before the last command, and then it proves nothing.
    if not present.events or max(given_us, default=-1) >= present.now_us:
        return True
    return (room.run.event_count, room.run.now_us) == (present.events, present.now_us)
