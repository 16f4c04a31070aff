"""Holds playback for a few seconds between a person's OK and the departure of its copies.

A crash in that gap loses an acknowledged write, but the gap lasts about a millisecond in a real system, and
no hand can hit it. A longer gap would falsify every latency and timeout. So virtual time stands still at the
instant of the OK instead, and a command given meanwhile happens at that instant.
"""

from __future__ import annotations

from dataclasses import dataclass

from server.observers.narration.words import opening
from server.runs.playground.play import PlaygroundRun, UnsentOk
from server.runs.run.comparison import Lanes
from server.runs.run.frames import HoldFrame
from server.runs.run.playable import Playable
from server.teaching.rooms.hold import Hold

HOLD_SECONDS = 3.0


def unsent_oks(run: Playable) -> dict[str, UnsentOk]:
    """Return a person's writes that are in the gap right now, by lane. A single run's lane has no name."""
    runs = {lane.name: lane.run for lane in run.lanes} if isinstance(run, Lanes) else {"": run}
    return {
        name: ok
        for name, each in runs.items()
        if isinstance(each, PlaygroundRun) and (ok := each.unsent_ok_at(run.now_us))
    }


@dataclass(slots=True)
class TimedHold(Hold):
    """The wall time that a room has spent in its newest hold."""

    at_us: int | None = None
    """The virtual time of that hold."""
    spent_seconds: float = 0.0

    def stops(self, run: Playable) -> bool:
        """Return whether a person's write is in the gap, and the hold has time left."""
        return self._left_seconds(run) > 0

    def release(self, run: Playable) -> None:
        """Skip the rest of the hold."""
        self.spend(run, HOLD_SECONDS)

    def spend(self, run: Playable, seconds: float) -> None:
        """Count wall time towards the hold that the run is in."""
        self.spent_seconds = HOLD_SECONDS - self._left_seconds(run) + seconds
        self.at_us = run.now_us

    def frame(self, run: Playable) -> dict[str, object]:
        """Return what a page shows of the hold that the run is in."""
        oks = unsent_oks(run)
        ok = next(iter(oks.values()))
        hold: HoldFrame = {
            "says": opening(f"{ok.noun} has its OK, but only {ok.node} has it."),
            "lanes": list(oks),
            "left_ms": round(1000 * self._left_seconds(run)),
            "length_ms": round(1000 * HOLD_SECONDS),
        }
        return {"hold": hold}

    def _left_seconds(self, run: Playable) -> float:
        """Return how much longer the run stands still, or 0 if it isn't in a hold."""
        if not unsent_oks(run):
            return 0.0
        if self.at_us != run.now_us:
            return HOLD_SECONDS
        return max(0.0, HOLD_SECONDS - self.spent_seconds)
