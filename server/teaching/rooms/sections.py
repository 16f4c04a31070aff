"""A section: a lesson's run from one stop to the next, played once and recorded for any number of rooms.

A run stops where it waits for the learner: when its scene is ready, and when an experiment has ended. Time
stands still there, so all learners give the next line at the same virtual time.
"""

from __future__ import annotations

import json
import logging
from array import array
from bisect import bisect_left, bisect_right
from collections.abc import Iterator
from functools import partial
from operator import itemgetter
from typing import Any, NamedTuple

from server.observers.captions.cues import Cue, cue_at
from server.observers.view.document import apply_patches
from server.runs.run.encoded import EncodedSteps, compact
from server.runs.run.frames import StartFrame, StepFrame
from server.runs.run.scenario import Scenario
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.library import Library
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.session import Session
from server.teaching.rooms.copies import RunCopy
from server.teaching.rooms.slices import Slices
from server.work import Work

log = logging.getLogger(__name__)

NOTHING_DUE = -1
STATE_STEPS = 1_000
"""Steps from one stored state to the next. Those in between are worked out from the steps."""
EVENT_BYTES = 500
"""The memory that an event takes besides any JSON: its record in the trace, and its positions."""
PACING_PARTS = ("pace", "timing", "lanes")
"""The parts of the state that a room asks for in every tick. Asking for another decodes the whole state."""


class Mark(NamedTuple):
    """The facts of a run that a room needs all the time, and that seldom change."""

    session: Session
    """A copy, without anybody's record."""
    moment: Cue | None
    paces: dict[str, Any]
    """The parts of the state that set the speed."""
    awaits_delivery: bool
    notice: str | None
    script_broken: list[int]
    entered_us: int
    is_sampled: bool


class RunSection:
    """The steps and states between two stops. It grows as `work` is called. Position 0 is its beginning, and
    each step of the run adds one."""

    def __init__(
        self,
        origin: RunSection | Work[LessonPlay],
        line: str | None,
        slices: Slices,
        events_max: int,
    ):
        """Record a scene, which `origin` opens, or else what follows an earlier section: a line and what it
        plays, or with None, whatever is still due at that instant."""
        self.parent = origin if isinstance(origin, RunSection) else None
        self.line = line
        self.opening: tuple[Scenario, StartFrame, Library] | None = None
        """The facts of the run that never change."""
        self.now_us, self.due_us, self.events, self.told = array("q"), array("q"), array("q"), array("q")
        """By position: the time, when the next thing is due, and the counts of events and captions."""
        self.step_counts, self.sequences = array("q"), array("q")
        """By position: how many steps the run has made for its pages, and the last one's sequence number."""
        self.marks: list[Mark] = []
        self.marked: list[int] = []
        """The position from which each mark applies."""
        self.has_ended = False
        """True if no more positions will be added."""
        self.is_done = False
        """True if no work is left."""
        self.is_opened = False
        """True once a room has started from it."""
        self.size_bytes = 0
        self._slices = slices
        self._events_max = events_max
        self._first = 0
        """How many steps came before it."""
        self._sequence = -1
        self._texts: list[str] = []
        self._told: list[tuple[int, StepFrame]] = []
        """The steps that have a caption, each with its number."""
        self._states: dict[int, str] = {}
        """The page's state as JSON, by number of steps."""
        self._seen: tuple[object, ...] = ()
        self._end: tuple[RunCopy, Any] | None = None
        self._work = self._record(self._begun() if isinstance(origin, RunSection) else origin)

    # --- recording ---

    def work(self) -> None:
        """Do a little more. After a failure, the section ends where it is: rooms go on by themselves."""
        try:
            next(self._work)
            return
        except (StopIteration, CommandRefused):
            pass
        except Exception:
            log.exception("A run couldn't be shared.")
        self.has_ended = self.is_done = True

    def begin(self) -> Work[bool]:
        """Work until the section has its first position. Return False if it can't be shared."""
        while not (self.now_us or self.has_ended):
            self.work()
            yield
        return bool(self.now_us) and (self.parent is not None or (yield from self.finish()))

    def finish(self) -> Work[bool]:
        """Work until nothing is left. Return whether a run can go on from the section's end."""
        while not self.is_done:
            self.work()
            yield
        return self._end is not None

    def _record(self, beginning: Work[LessonPlay]) -> Iterator[None]:
        run = yield from beginning
        if run.feed is not None or run.event_count >= self._events_max:
            return
        self.opening = run.scenario, run.start, run.library
        if self.parent is None:
            self._states[0] = compact(run.blank_state())
        else:
            self._first, self._sequence = self.parent.step_counts[-1], self.parent.sequences[-1]
        for step in run.take_steps():
            self._add(step)
            yield
        stored_at = self._keep_state(run)
        while self._note(run):
            yield
            run.step()
            for step in run.take_steps():
                self._add(step)
            if self._step_count >= stored_at + STATE_STEPS:
                stored_at = self._keep_state(run)
        self._keep_state(run)
        self.has_ended = True
        yield
        copy = yield from self._slices.paused(partial(RunCopy, run))
        self._end = copy, run.past()
        self.size_bytes += copy.size_bytes

    def _note(self, run: LessonPlay) -> bool:
        """Add the run's position. Return whether the section goes on from there."""
        session, due_us, now_us = run.session, run.next_at_us(), run.now_us
        paces: dict[str, Any] = {name: run.state.get(name) for name in PACING_PARTS}
        # A room tells cues apart by identity. The newest mark keeps them alive, so their ids are unique.
        cues = id(run.moment), id(paces["pace"]), id(paces["timing"]), cue_at(paces["timing"], now_us) is None
        rest = run.awaits_delivery, run.notice, run.script_broken, run.entered_us, run.is_sampled
        if (seen := (session.version, cues, rest)) != self._seen:
            is_same = self._seen and self._seen[0] == session.version
            copied = self.marks[-1].session if is_same else session.snapshot()
            self.marks.append(Mark(copied, run.moment, paces, *rest))
            self.marked.append(len(self.now_us))
            self._seen = seen
        self.now_us.append(now_us)
        self.due_us.append(NOTHING_DUE if due_us is None else due_us)
        before = self.events or (self.parent.events if self.parent else [0])
        self.size_bytes += (run.event_count - before[-1]) * EVENT_BYTES
        self.events.append(run.event_count)
        self.step_counts.append(self._step_count)
        self.sequences.append(self._sequence)
        self.told.append(run.told_count)
        # A goal is also checked at each tick, so it depends on the room.
        if self.parent is None or due_us is None or session.task is not None:
            return False
        is_playing = due_us <= now_us if self.line is None else session.act is not None
        return is_playing and run.event_count < self._events_max

    @property
    def _step_count(self) -> int:
        return self._first + len(self._texts)

    def _add(self, step: StepFrame) -> None:
        if step["text"] is not None:
            self._told.append((self._step_count, {**step, "patches": []}))
        self._texts.append(text := compact(step))
        self._sequence = step["sequence"]
        self.size_bytes += len(text)

    def _keep_state(self, run: LessonPlay) -> int:
        self._states[self._step_count] = text = compact(run.page_state()[1])
        self.size_bytes += len(text)
        return self._step_count

    # --- runs ---

    def _begun(self) -> Work[LessonPlay]:
        """Return a new run at position 0. Raises `CommandRefused`."""
        assert self.parent is not None
        if not (yield from self.parent.finish()):
            raise CommandRefused("The run before this couldn't be copied.")
        run, _ = yield from self.parent.run_near(len(self.parent.now_us) - 1)
        if self.line is not None:
            run.advance(run.now_us)
            run.command(self.line)
        return run

    def run_near(self, position: int) -> Work[tuple[LessonPlay, int]]:
        """Return a new run that's at a position or before it, and the position that it's at."""
        if self.has_ended and position == len(self.now_us) - 1 and (yield from self.finish()):
            assert self._end is not None
            copy, past = self._end
            run = yield from self._slices.paused(copy.restore)
            assert isinstance(run, LessonPlay)
            run.take_past(past)
            return run, position
        return (yield from self._begun()), 0

    # --- reading ---

    def reach(self, position: int, until_us: int) -> int:
        """Return how far a room gets from a position: one step, or all that are due by `until_us`. It stops
        at the next mark, and at the newest position."""
        following = bisect_right(self.marked, position)
        last = self.marked[following] if following < len(self.marked) else len(self.now_us) - 1
        return bisect_right(self.due_us, until_us, position + 1, last)

    def mark_at(self, position: int) -> Mark:
        """Return the mark that applies at a position."""
        return self.marks[bisect_right(self.marked, position) - 1]

    def steps(self, first: int, end: int) -> EncodedSteps:
        """Return the steps from one number up to another, also those of earlier sections."""
        texts: list[str] = []
        told: list[StepFrame] = []
        section: RunSection | None = self
        while section is not None and first < end:
            texts[:0] = section._texts[max(0, first - section._first) : max(0, end - section._first)]
            low, high = (bisect_left(section._told, each, key=itemgetter(0)) for each in (first, end))
            told[:0] = (step for _, step in section._told[low:high])
            end, section = min(end, section._first), section.parent
        return EncodedSteps(texts, told)

    def steps_before(self, events: int) -> int:
        """Return the number of steps at the first position with this many events; 0 within the scene."""
        if self.parent is None:
            return self.step_counts[0] if events >= self.events[0] else 0
        if events <= self.parent.events[-1]:
            return self.parent.steps_before(events)
        return self.step_counts[bisect_left(self.events, events)]

    def state_text(self, events: int) -> str:
        """Return the page's state after this many events, or samples, as JSON."""
        stored = max((each for each in self._states if each <= events), default=None)
        if stored is None:
            assert self.parent is not None
            return self.parent.state_text(events)
        if stored == events:
            return self._states[stored]
        state = json.loads(self._states[stored])
        for step in json.loads(self.steps(stored, events).text):
            state = apply_patches(state, step["patches"])
        return compact(state)
