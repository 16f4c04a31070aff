"""Replays a "what if" when one of its settings is changed, so that the setting holds from the start."""

from __future__ import annotations

from dataclasses import replace

from server.observers.language import parse
from server.observers.language.settings import read_setting
from server.runs.playground.what_if import MOVE_LINE, WhatIfRun
from server.runs.run.rerun import Rerun, as_start
from server.runs.run.retiming import Retiming
from server.runs.run.scenario import overridden
from server.simulator.cluster.commands import SetSetting
from server.teaching.rooms.actions import Actions
from server.teaching.rooms.broadcast import Delivery
from server.teaching.rooms.replayer import Replayer
from server.teaching.rooms.table import RoomTable
from server.work import Work


def _setting_in(text: str, run: WhatIfRun) -> SetSetting | None:
    """Return a line as a command, if it changes a setting of the whole cluster."""
    match text.split():
        case ["set", "read-quorum" | "write-quorum" as name, value]:  # No running cluster can change these.
            return SetSetting(*read_setting(name, value))
    command = None if text.startswith(MOVE_LINE) else parse(text, run.system)
    return command if isinstance(command, SetSetting) and command.node is None else None


def replay_under(
    connection: str, text: str, *, table: RoomTable, replayer: Replayer, actions: Actions
) -> Work[list[Delivery] | None]:
    """Play a "what if" again under the setting in a line, up to where it is now. Raises `CommandRefused`.

    Return None if the line sets nothing for the whole cluster."""
    with table.lock:
        room = table.room_for(connection)
        room.check_ready()
        run, number = room.run, room.number
        if not isinstance(run, WhatIfRun) or (change := _setting_in(text, run)) is None:
            return None
        course, opening_us = run.course(), next(iter((room.start.what_if or [])[2:]), 0)
    settings = {**room.start.settings, change.setting: change.value}
    changed = replace(run.scenario, settings=overridden(run.scenario.settings, settings))
    retiming = Retiming(run.scenario, Rerun(changed))
    earlier = [
        each
        for each in (*course.given, *course.coming)
        if (other := _setting_in(each.text, run)) and other.setting == change.setting
    ]

    def retime() -> Work[tuple[list[int], int]]:
        yield from retiming.give([each for each in course.given if each.at_us < opening_us], earlier)
        new_opening_us = yield from retiming.reach(opening_us)
        yield from retiming.give([each for each in course.given if each.at_us >= opening_us], earlier)
        waits_us = yield from retiming.reach(course.waits_us)
        what_if = [len(retiming.new.commands), waits_us, new_opening_us]
        yield from retiming.give(course.coming, earlier)
        return what_if, (yield from retiming.reach(course.end_us))

    what_if, end_us = yield from replayer.sliced(room, retime())
    file = as_start(retiming.new, run.scenario.title, "", end_us).file
    with table.lock:
        table.check_unchanged(room, number)
        start = replace(room.start, file=file, settings=settings, what_if=what_if)
        _, waits_us, from_us = what_if
        deliveries = actions.begin(connection, start, from_us, plays=from_us < waits_us)
    return (yield from actions.when_ready(connection, deliveries, None))
