"""The state of a room's playback: whether virtual time moves, how fast, and why not.

`advancing.py` moves the run accordingly.
"""

from __future__ import annotations

import math
from collections.abc import Iterator
from dataclasses import dataclass, field

from server.observers.captions.explained import Explained
from server.runs.run.playable import Playable
from server.teaching.rooms.hold import Hold
from server.teaching.rooms.limits import RoomLimits
from server.teaching.rooms.timed_hold import TimedHold

HOLDS: list[type[Hold]] = [TimedHold]
"""The holds that every room starts with. A request can add others with `Playback.add_hold`."""


@dataclass(slots=True)
class Replay:
    """Events still to replay before the room can be shown."""

    steps: Iterator[None]
    playing: bool
    """True if the run plays once the replay has ended."""
    events: int = 0
    """How many events the run had when it was left; 0 if it has never been that far."""
    is_shown: bool = False
    """True if the replay takes so long that the page gets a first picture, and can start another run."""
    told_at: float = math.inf
    """Wall time at which the visitor came back, or was last told the progress. Never, for a new run."""

    def is_news_due(self, wall: float, limits: RoomLimits) -> bool:
        """Return whether it's time to tell the visitor the progress."""
        return wall - self.told_at >= limits.progress_seconds


@dataclass(slots=True)
class Playback:
    """The visitor's playback controls, and everything else that can stop a room's virtual time."""

    speed: float = 1.0
    playing: bool = True
    """False if the run is paused or being replayed. A hold leaves this flag alone."""
    resumes_on_command: bool = False
    """True if the run is paused only until the visitor's next command."""
    holds: list[Hold] = field(default_factory=lambda: [kind() for kind in HOLDS])
    replay: Replay | None = None
    awaits_memory: bool = False
    """True while `MemoryBudget` lets the room do no work, not even a replay, because memory is full."""
    skips_idle: bool = False
    """True if idle time is skipped."""
    follows: bool = True
    """True if time slows down at key moments, and stops for holds."""
    explained: Explained | None = None
    """The events that slow motion has explained; None if it explains everything every time."""
    target_us: float = 0.0
    """Virtual time the run should have reached by now."""
    told_at_us: int = 0
    """Virtual time of the last narrated event."""

    def active_holds(self, run: Playable) -> list[Hold]:
        """Return the holds that stop virtual time now."""
        if not self.follows or self.replay is not None:
            return []
        return [hold for hold in self.holds if hold.stops(run)]

    def awaits_visitor(self, run: Playable) -> bool:
        """Return whether a hold waits for the visitor to give a command or press *Play*."""
        # Each frame asks several times, and `stops` costs more than `awaits_visitor`.
        return any(hold.awaits_visitor(run) and hold in self.active_holds(run) for hold in self.holds)

    def is_moving(self, run: Playable) -> bool:
        """Return whether pages should let their clocks run."""
        return self.playing and not self.awaits_memory and not self.awaits_visitor(run)

    def add_hold(self, kind: type[Hold]) -> None:
        """Add a kind of hold to this run and all later ones, unless the list already has it."""
        if kind not in map(type, self.holds):
            self.holds.append(kind())

    def pause(self, run: Playable) -> None:
        """Pause the run."""
        if self.replay is not None:
            self.replay.playing = False
        if self.playing:
            # The command that a hold waits for, such as a repair, must still play after this pause.
            self.playing, self.resumes_on_command = False, self.awaits_visitor(run)

    def pause_until_command(self) -> None:
        """Pause the run until the visitor gives a command or presses *Play*."""
        if self.replay is not None:
            self.replay.playing = False
        self.playing, self.resumes_on_command = False, True

    def begin_replay(self, replay: Replay) -> None:
        """Stop normal playback until the replay has ended."""
        self.replay, self.playing = replay, False

    def carry_over(self, old: Playback) -> None:
        """Take the visitor's choices from an earlier run's playback, and start its holds afresh."""
        self.speed, self.skips_idle, self.follows = old.speed, old.skips_idle, old.follows
        self.explained = old.explained and old.explained.for_another_run()
        self.holds = [type(hold)() for hold in old.holds]
