"""The rooms that hold the speakers' playgrounds and "what ifs"."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager

from server.observers.language.imperatives import in_words
from server.observers.language.settings import print_value
from server.runs.playground.recipes import TRY_LINE
from server.runs.playground.what_if import MOVE_LINE, SKIP, WhatIfRun
from server.runs.run.run import Run
from server.runs.run.start import Start
from server.runs.sharing.links import SharedRun, shared_run
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.documents import LIVE_PAGE
from server.teaching.rooms.broadcast import Delivery
from server.teaching.rooms.registry import Rooms


class SpeakersRooms:
    """Uses a speaker's live room as a tab of theirs would."""

    def __init__(self, rooms: Rooms, deliver: Callable[[Iterable[Delivery]], None]) -> None:
        self._rooms, self._deliver = rooms, deliver

    def begin(self, speaker: str, start: Start, look_us: int | None) -> None:
        """Start a run, paused at a moment if one is given. Raises `CommandRefused`."""
        with self._tab(speaker) as (tab, deliveries):
            deliveries += self._rooms.actions.begin(tab, start, look_us)

    def start_of(self, speaker: str) -> Start:
        """Return how the run began. Raises `CommandRefused`."""
        with self._tab(speaker):
            return self._rooms.table.by_key[_key(speaker)].start

    def run_of(self, speaker: str) -> tuple[SharedRun, list[str]]:
        """Return the run, and in plain words what the speaker has done in it. Raises `CommandRefused`."""
        with self._tab(speaker):
            room = self._rooms.table.look(_key(speaker))
            if not isinstance(room.run, Run):
                raise CommandRefused("A comparison has no link.")
            changed = room.start.settings if room.start.what_if else {}
            done = [f"Set {name} to {print_value(name, value)}" for name, value in changed.items()]
            lines = (each.text for each in room.commands() if not each.text.startswith(TRY_LINE))
            return shared_run(room.run), done + [
                words for line in lines if (words := _in_words(room.run, line))
            ]

    @contextmanager
    def _tab(self, speaker: str) -> Iterator[tuple[str, list[Delivery]]]:
        tab = f"/hall {self._rooms.table.take_number()}"
        deliveries = self._rooms.open(_key(speaker), tab)
        try:
            yield tab, deliveries
        finally:
            self._rooms.table.disconnect(tab)
            self._deliver(each for each in deliveries if each.connection != tab)


def _in_words(run: Run, line: str) -> str:
    texts = run.commands_of(line) if isinstance(run, WhatIfRun) else [line]
    if not texts:
        return ""
    words = in_words(texts, run.scenario.system, run.state["run"].get("names", {}))
    return f"Skip “{words}”" if line.startswith(MOVE_LINE) and line.endswith(SKIP) else words


def _key(speaker: str) -> str:
    return f"{speaker}-{LIVE_PAGE}"
