"""Fits the run of an interview answer's sentence into about ten seconds, and picks its one caption.

A run is deterministic, so a rehearsal tells in advance when it ends and what happens on the way. Messages
with news get most of the time, and waits share the rest. If there's too much to follow, playback jumps to a
later command. The run itself isn't affected.
"""

from __future__ import annotations

from bisect import bisect_right
from dataclasses import dataclass
from itertools import groupby, pairwise
from math import log, log2
from typing import NamedTuple

from server.observers.captions.cues import Cue, cue_at, reading_ms, remaining
from server.observers.captions.pacing import WAITING_RATE, Pace, Pacer
from server.observers.schema.cluster import ClusterState
from server.runs.run.scenario import ScriptLine
from server.simulator.cluster import events
from server.simulator.cluster.settings import SECOND

SHOWN_SECONDS = 10.0
"""How long a sentence plays."""
SHOWN_SECONDS_MIN = 6.0
SLOWER_MAX = 2.5
"""A run with little in it is drawn out at most this much, and plays for at least `SHOWN_SECONDS_MIN`."""
NEEDED_SECONDS_MAX = 18.0
"""A run that needs longer can't be followed in `SHOWN_SECONDS`."""
WAIT_SECONDS_MAX = 2.5
"""The most that one wait needs, however long it is."""
PAUSE_SECONDS = 0.5
"""The least that a wait before or after a command needs."""
STRETCH_SECONDS_MIN = 0.15
"""A room changes its speed at most once a tick, so shorter stretches are merged."""
JUMP_SECONDS = 0.05
CAPTION_SECONDS_MIN = 3.0
CAPTION_WORDS_MAX = 16


class Stretch(NamedTuple):
    """A part of a run, and the real seconds that it needs or gets."""

    from_us: int
    until_us: int
    seconds: float


@dataclass(frozen=True, slots=True)
class Timing:
    """How to play a sentence's run."""

    pace: Pace
    end_us: int
    caption: Cue | None
    needed_seconds: float
    """How long it would take to follow all of the run."""

    def caption_at(self, event: events.Event) -> Cue | None:
        """Return the caption if it has begun by this event."""
        cue = self.caption
        return cue if cue and event.sequence >= cue["sequence"] and event.at_us >= cue["from_us"] else None


class Rehearsal:
    """Takes notes while a sentence is played. It must see every event after `StateProjection` has."""

    def __init__(self, state: ClusterState, start_us: int, start_events: int) -> None:
        self.start_us = start_us
        self.start_events = start_events
        self._pacer = Pacer(state)
        self._paces = [self._pacer.pace]
        self._changes_us = [start_us]
        """When each of `_paces` began to apply."""
        self._commands_us = {start_us}
        self._told: Cue | None = None
        self._caption: Cue | None = None
        self._is_authored = False
        self._is_latest = True
        """False once the run has told something newer than the caption, which may then be out of date."""

    def observe(self, event: events.Event, told: Cue | None, wait: ScriptLine | None) -> None:
        """Take in an event, the run's own captions, and the line that the script waits on next."""
        if self._pacer.observe(event):
            self._paces.append(self._pacer.pace)
            self._changes_us.append(event.at_us)
        if isinstance(event, events.CommandAccepted):
            self._commands_us.add(event.at_us)
        if self._is_authored:
            return
        now = {"sequence": event.sequence, "from_us": event.at_us, "then": None}
        if wait is not None and wait.caption:
            self._is_authored = self._is_latest = True
            self._caption = {
                "shard": 0,
                "text": wait.caption,
                "tone": "info",
                "place": [],
                "actor": None,
                **now,
            }
        elif told is not self._told:
            self._told, self._is_latest = told, False
            for cue in remaining(told, event.at_us):
                is_key = cue["tone"] == "bad" or isinstance(event, events.LeaderStarted)
                is_short = len(cue["text"].split()) <= CAPTION_WORDS_MAX
                if is_key and is_short and cue["sequence"] == event.sequence:
                    self._caption, self._is_latest = {**cue, **now}, True

    def timing(self, end_us: int, *, is_steady: bool) -> Timing:
        """Return the timing of the run, which ends at `end_us`. A steady one has the same speed all along."""
        end_us = max(end_us, self.start_us + 1)
        needed = [Stretch(self.start_us, end_us, SHOWN_SECONDS)] if is_steady else self._needed(end_us)
        from_us = self._first_shown_us(needed)
        shown = _fitted([each for each in needed if each.from_us >= from_us])
        jump = [Stretch(self.start_us, from_us, JUMP_SECONDS)] if from_us > self.start_us else []
        caption = None
        if self._caption is not None and self._caption["from_us"] >= from_us:
            caption = _timed(self._caption, shown, end_us + self._is_latest)
        return Timing(_pace([*jump, *shown]), end_us, caption, _seconds(needed))

    def _needed(self, end_us: int) -> list[Stretch]:
        """Cut the run at its commands, and wherever messages begin or stop to need slow motion."""
        ends_us = (cue["until_us"] for pace in self._paces for cue in remaining(pace, self.start_us))
        borders_us = {*self._commands_us, *self._changes_us, *ends_us}
        parts = pairwise([*sorted(each for each in borders_us if each < end_us), end_us])
        commands_us = sorted(self._commands_us)
        needed = []
        for (rate, _), group in groupby(
            parts, lambda part: (self._slow_rate(part[0]), bisect_right(commands_us, part[0]))
        ):
            same = list(group)
            from_us, until_us = same[0][0], same[-1][1]
            length = (until_us - from_us) / SECOND
            least = PAUSE_SECONDS if {from_us, until_us} & self._commands_us else length / WAITING_RATE
            seconds = length / rate if rate else min(WAIT_SECONDS_MAX, max(least, 0.7 * log2(1 + length)))
            needed.append(Stretch(from_us, until_us, seconds))
        return needed

    def _slow_rate(self, at_us: int) -> float | None:
        """Return the speed at which the messages of a moment can be followed, or None if there are none."""
        pace = cue_at(self._paces[bisect_right(self._changes_us, at_us) - 1], at_us)
        return pace["rate"] if pace is not None and pace["rate"] < WAITING_RATE else None

    def _first_shown_us(self, needed: list[Stretch]) -> int:
        """Return the start or, if the run needs too long, the command from which the rest fits best."""
        if _seconds(needed) <= NEEDED_SECONDS_MAX:
            return self.start_us
        rests = {
            each.from_us: _seconds(needed[place:])
            for place, each in enumerate(needed)
            if each.from_us in self._commands_us
        }
        return min(rests, key=lambda at_us: abs(log(rests[at_us] / SHOWN_SECONDS)))


def _seconds(stretches: list[Stretch]) -> float:
    return sum(each.seconds for each in stretches)


def _fitted(needed: list[Stretch]) -> list[Stretch]:
    """Scale stretches to the time that a sentence gets, and merge those that end up too short."""
    total = _seconds(needed)
    scale = min(SHOWN_SECONDS, max(SHOWN_SECONDS_MIN, SLOWER_MAX * total)) / total
    shown: list[Stretch] = []
    for from_us, until_us, seconds in needed:
        stretch = Stretch(from_us, until_us, seconds * scale)
        if shown and shown[-1].seconds < STRETCH_SECONDS_MIN:
            short = shown.pop()
            stretch = Stretch(short.from_us, until_us, short.seconds + stretch.seconds)
        shown.append(stretch)
    return shown


def _rate(stretch: Stretch) -> float:
    return (stretch.until_us - stretch.from_us) / SECOND / stretch.seconds


def _pace(stretches: list[Stretch]) -> Pace:
    first, *rest = stretches
    then = _pace(rest) if rest else None
    return {"from_us": first.from_us, "until_us": first.until_us, "rate": _rate(first), "then": then}


def _timed(caption: Cue, shown: list[Stretch], until_us: int) -> Cue:
    """Return a caption that lasts until it's read, or until `until_us` if that comes first."""
    from_us = caption["from_us"]
    seconds = left = max(CAPTION_SECONDS_MIN, reading_ms(caption["text"]) / 1000)
    for stretch in (each for each in shown if each.until_us > from_us):
        start_us = max(from_us, stretch.from_us)
        read_us = start_us + round(left * _rate(stretch) * SECOND)
        if read_us < stretch.until_us:
            until_us = read_us + 1
            break
        left -= (stretch.until_us - start_us) / SECOND / _rate(stretch)
    return {**caption, "until_us": until_us, "rate": _rate(Stretch(from_us, until_us, seconds))}
