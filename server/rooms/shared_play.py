"""A lesson's run that a room shares with others: a position in a segment, and the learner's own record."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager, nullcontext, suppress
from functools import partial
from typing import Any, cast

from server.captions.cues import Cue
from server.lessons.carry_over import carried_over
from server.lessons.play import LESSON_LINE, OWN_LINES, LessonPlay
from server.rooms.segments import NOTHING_DUE, Segment
from server.run.encoded import EncodedState, EncodedSteps
from server.run.frames import StepFrame
from server.run.start import Start
from server.work import Work, finish

Follow = Callable[[Segment, str | None], Segment]
"""Returns the segment that follows another one after a line."""


class NotShared(Exception):
    """A shared run was asked for more than its segments record. It hasn't changed."""


class SharedPlay(LessonPlay):
    """It has no cluster, so it can only do what its segments have recorded. For anything else, the room
    replaces it with `own_copy`."""

    def __init__(self, start: Start, scene: Segment, follow: Follow) -> None:
        vars(self).update(scene.fixed)
        self.lesson_start, self.is_touched, self.feed, self.pacer = start, False, None, None
        self.is_ready, self._follow = True, follow
        self._taken = self._now_us = 0
        self._mark = scene.marks[0]
        session = self._mark.session
        record = carried_over(self.library, session.lesson, start.memory, self._digests)
        self.session = session.for_learner(record)
        self._move(scene, 0)

    def _move(self, segment: Segment, position: int) -> None:
        self._segment, self._position = segment, position
        self._now_us = max(self._now_us, segment.now_us[position])
        self.told_count = segment.told[position]
        before, mark = self._mark, segment.mark_at(position)
        self._mark, self.notice, self.entered_us = mark, mark.notice, mark.entered_us
        state = EncodedState(partial(segment.state_text, segment.step_counts[position]), mark.paces)
        self.state = cast(dict[str, Any], state)
        if mark.session is not before.session:
            self.session = mark.session.in_place_of(self.session)

    # --- time ---

    @property
    def now_us(self) -> int:
        """Virtual time."""
        return self._now_us

    @property
    def event_count(self) -> int:
        """How many events the run has had."""
        return self._segment.events[self._position]

    @property
    def awaits_delivery(self) -> bool:
        """True if time should stand still until a person delivers a message."""
        return self._mark.awaits_delivery

    @property
    def is_at_stop(self) -> bool:
        """True at the end of a segment."""
        return self._segment.has_ended and self._position == len(self._segment.now_us) - 1

    def next_at_us(self) -> int | None:
        """Return when the next thing is due."""
        due_us = self._segment.due_us[self._position]
        return None if due_us == NOTHING_DUE else due_us

    def step(self) -> bool:
        """Let the next thing happen; return False if nothing is left. Raises `NotShared`."""
        if self.next_at_us() is None:
            return False
        self._record_next()
        self._move(self._segment, self._position + 1)
        return True

    def stride(self, until_us: int) -> None:
        """Take the next step, and others that are due by `until_us` and that the room needn't react to.

        Raises `NotShared`."""
        if self.is_at_stop and until_us > self._now_us:
            raise NotShared
        self._record_next()
        self._move(self._segment, self._segment.reach(self._position, until_us))

    def fast_forward(self) -> AbstractContextManager[None]:  # type: ignore[override]
        """Change nothing: the steps are recorded already."""
        return nullcontext()

    def _record_next(self) -> None:
        if self.is_at_stop and self.next_at_us() == self._now_us:
            self._go_on(None)
        while self._position == len(self._segment.now_us) - 1:
            if self._segment.has_ended:
                raise NotShared
            self._segment.work()  # This room is the furthest.

    def advance(self, until_us: int) -> None:
        """Move the clock to a moment by which nothing is due. Raises `NotShared`."""
        if until_us > self._now_us:
            if self.is_at_stop:
                raise NotShared
            self._now_us = until_us

    def keep_newest(self, count: int) -> None:
        """Do nothing: segments end before a run has to let go of events."""

    # --- commands ---

    def command(self, text: str) -> None:
        """Carry out a lesson's line. Raises `CommandRefused` or `NotShared`."""
        if not text.startswith(LESSON_LINE):
            self.session.check_allowed(text)
            raise NotShared
        action, _, name = text.removeprefix(LESSON_LINE).partition(" ")
        if action in OWN_LINES:
            super().command(text)
            return
        self._check_idle()
        if action == "explore":  # Its history has every event, which sampled steps lack.
            raise NotShared
        if action == "run":
            self.session.check_may_run(name)
        self._go_on(text)

    def _go_on(self, line: str | None) -> None:
        if not self.is_at_stop or self.session.task is not None:
            raise NotShared
        following = self._follow(self._segment, line)
        if not finish(following.begin()):
            raise NotShared
        self._move(following, 0)

    def stands_in_for(self, own: LessonPlay) -> bool:
        """Go on for the learner of a run that has had no commands. Return False if it's at another point."""
        is_same_file = own.session.lesson is self.session.lesson and own.scenario == self.scenario
        if not is_same_file or own.now_us != self._now_us:
            return False
        with suppress(NotShared):
            while self.event_count < own.event_count:
                self.step()
        if self.event_count != own.event_count:
            return False
        self._taken = self._segment.step_counts[self._position] - len(own.take_steps())
        self.session.keep_learner_of(own.session)
        return True

    def own_copy(self) -> Work[LessonPlay]:
        """Return a real run that's where this one is, even if this one moves on in the meantime."""
        segment = None
        while segment is not self._segment:
            segment = self._segment
            run, position = yield from segment.run_near(self._position)
            while segment is self._segment and position < self._position:
                run.step()
                run.take_steps()
                position += 1
                yield
        if self._now_us > run.now_us:
            run.simulation.run_until(self._now_us)
        return run

    # --- what pages show ---

    @property
    def moment(self) -> Cue | None:
        """The newest key moment."""
        return self._mark.moment

    @property
    def script_broken(self) -> list[int]:
        """The lines whose expectation failed."""
        return self._mark.script_broken

    @property
    def is_sampled(self) -> bool:
        """True if the steps are samples of heavy traffic."""
        return self._mark.is_sampled

    def page_state(self) -> tuple[int, Mapping[str, Any]]:
        """Return the sequence number of the last step, and the state that a page goes on from."""
        return self._segment.sequences[self._position], self.state

    def take_steps(self) -> list[StepFrame]:
        """Return the steps since the last call, as `EncodedSteps`."""
        first, self._taken = self._taken, self._segment.step_counts[self._position]
        return cast(list[StepFrame], self._segment.steps(first, self._taken))

    def history(self, events: int) -> tuple[EncodedState, EncodedSteps]:
        """Return the state after this many events, and the steps since then. The scene is never cut."""
        segment = self._segment
        first = segment.steps_before(events)
        state = EncodedState(partial(segment.state_text, first))
        return state, segment.steps(first, segment.step_counts[self._position])
