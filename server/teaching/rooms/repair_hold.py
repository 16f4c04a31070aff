"""Holds playback while a person's write hangs, so that its repair doesn't race the client's timeout.

With Sync and a dead follower, the client gives up after 5 s, which is less than it takes to read the card.
So virtual time stands still until the person gives a command or presses *Play*.

A page has to ask for this hold: a program or the projector has no card to say why time stands still.
"""

from __future__ import annotations

from dataclasses import dataclass

from server.observers.schema.traffic import OfferState
from server.runs.playground.play import PlaygroundRun
from server.runs.playground.repairs import find_rescue
from server.runs.run.playable import Playable
from server.teaching.rooms.hold import Hold
from server.teaching.rooms.slices import Slice
from server.work import Work


@dataclass(slots=True)
class RepairHold(Hold):
    """The search for a repair that gets a hanging write its OK. Time also stands still during the search."""

    repair: OfferState | None = None
    _search: Work[OfferState | None] | None = None
    _commands_count: int = -1
    """How many commands the run had when the search began. Each new command calls for a new search."""
    _at_us: int = -1
    _released: int | None = None
    """The write that the person has chosen to let time out."""

    def stops(self, run: Playable) -> bool:
        """Return whether time has to stand still, for a repair or for the search."""
        if not isinstance(run, PlaygroundRun) or not run.is_own_write_stuck:
            return False
        if run.own_write == self._released:
            return False
        if self._commands_count != len(run.commands):
            return True
        return self._at_us == run.now_us and (self._search is not None or self.repair is not None)

    def awaits_visitor(self, run: Playable) -> bool:
        """Return whether the search has found a repair since the last command."""
        is_current = isinstance(run, PlaygroundRun) and self._commands_count == len(run.commands)
        return is_current and self.repair is not None

    def has_work(self, run: Playable) -> bool:
        """Return whether the search has yet to begin or end."""
        return not self.awaits_visitor(run)

    def work(self, run: Playable, time_slice: Slice) -> None:
        """Begin or continue the search, until it's done or the slice is over."""
        assert isinstance(run, PlaygroundRun)
        assert run.card.shown is not None
        if self._commands_count != len(run.commands):
            self._commands_count, self._at_us = len(run.commands), run.now_us
            self.repair, self._search = None, find_rescue(run, run.card.shown)
        try:
            while self._search is not None and not time_slice.is_over():
                next(self._search)
        except StopIteration as end:
            self.repair, self._search = end.value, None

    def release(self, run: Playable) -> None:
        """Let the write time out, unless the person hasn't been offered a repair yet."""
        assert isinstance(run, PlaygroundRun)
        if self.awaits_visitor(run):
            self._released = run.own_write

    def frame(self, run: Playable) -> dict[str, object]:
        """Return the repair to offer, once the search has found one."""
        return {"repair": self.repair} if self.awaits_visitor(run) else {}
