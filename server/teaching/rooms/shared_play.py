"""A lesson's run that a room shares with others: a position in a section, and the learner's own record."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import partial
from typing import Any

from server.observers.captions.cues import Cue
from server.runs.run.encoded import EncodedState, EncodedSteps
from server.runs.run.start import Start
from server.teaching.lessons.carry_over import carried_over
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.position import LESSON_LINE, LessonPosition
from server.teaching.rooms.sections import NOTHING_DUE, RunSection
from server.work import Work, finish

Follow = Callable[[RunSection, str | None], RunSection]
"""Returns the section that follows another one after a line."""


class NotShared(Exception):
    """A shared run was asked for more than its sections record. It hasn't changed."""


class SharedPlay(LessonPosition):
    """A `Playable` without a cluster, so it can only do what its sections have recorded. For anything else,
    the room replaces it with `own_copy`."""

    real_now_us = None

    def __init__(self, start: Start, scene: RunSection, follow: Follow) -> None:
        assert scene.opening is not None
        self.scenario, self.start, library = scene.opening
        self._mark = scene.marks[0]
        session = self._mark.session
        super().__init__(start, session.lesson, library)
        self.is_ready, self._follow = True, follow
        self._taken = self._now_us = 0
        self.session = session.for_learner(carried_over(library, session.lesson, start.memory, self._digests))
        self._move(scene, 0)

    def _move(self, section: RunSection, position: int) -> None:
        self._section, self._position = section, position
        self._now_us = max(self._now_us, section.now_us[position])
        self.told_count = section.told[position]
        before, mark = self._mark, section.mark_at(position)
        self._mark, self.notice, self.entered_us = mark, mark.notice, mark.entered_us
        self.state = EncodedState(partial(section.state_text, section.step_counts[position]), mark.paces)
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
        return self._section.events[self._position]

    @property
    def awaits_delivery(self) -> bool:
        """True if time should stand still until a person delivers a message."""
        return self._mark.awaits_delivery

    @property
    def is_at_stop(self) -> bool:
        """True at the end of a section."""
        return self._section.has_ended and self._position == len(self._section.now_us) - 1

    def next_at_us(self) -> int | None:
        """Return when the next thing is due."""
        due_us = self._section.due_us[self._position]
        return None if due_us == NOTHING_DUE else due_us

    def step(self) -> bool:
        """Let the next thing happen; return False if nothing is left. Raises `NotShared`."""
        if self.next_at_us() is None:
            return False
        self._record_next()
        self._move(self._section, self._position + 1)
        return True

    def stride(self, until_us: int) -> None:
        """Take the next step, and others that are due by `until_us` and that the room needn't react to.

        Raises `NotShared`."""
        if self.is_at_stop and until_us > self._now_us:
            raise NotShared
        self._record_next()
        self._move(self._section, self._section.reach(self._position, until_us))

    def _record_next(self) -> None:
        if self.is_at_stop and self.next_at_us() == self._now_us:
            self._go_on(None)
        while self._position == len(self._section.now_us) - 1:
            if self._section.has_ended:
                raise NotShared
            self._section.work()  # This room is the furthest.

    def advance(self, until_us: int) -> None:
        """Move the clock to a moment by which nothing is due. Raises `NotShared`."""
        if until_us > self._now_us:
            if self.is_at_stop:
                raise NotShared
            self._now_us = until_us

    def keep_newest(self, count: int) -> None:
        """Do nothing: sections end before a run has to let go of events."""

    # --- commands ---

    def command(self, text: str) -> None:
        """Carry out a lesson's line. Raises `CommandRefused` or `NotShared`."""
        if self._note_own_line(text):
            return
        if not text.startswith(LESSON_LINE):
            self.session.check_allowed(text)
            raise NotShared
        action, _, name = text.removeprefix(LESSON_LINE).partition(" ")
        self._check_idle()
        if action == "explore":  # Its history has every event, which sampled steps lack.
            raise NotShared
        if action == "run":
            self.session.check_may_run(name)
        self._go_on(text)

    def _go_on(self, line: str | None) -> None:
        if not self.is_at_stop or self.session.task is not None:
            raise NotShared
        following = self._follow(self._section, line)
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
        self._taken = self._section.step_counts[self._position] - len(own.take_steps())
        self.session.keep_learner_of(own.session)
        return True

    def own_copy(self) -> Work[LessonPlay]:
        """Return a real run that's where this one is, even if this one moves on in the meantime."""
        section = None
        while section is not self._section:
            section = self._section
            run, position = yield from section.run_near(self._position)
            while section is self._section and position < self._position:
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
        return self._section.sequences[self._position], self.state

    def take_steps(self) -> EncodedSteps:
        """Return the steps since the last call."""
        first, self._taken = self._taken, self._section.step_counts[self._position]
        return self._section.steps(first, self._taken)

    def history(self, first: int) -> tuple[EncodedState, EncodedSteps]:
        """Return the state after this many events, and the steps since then. The scene is never cut."""
        section = self._section
        start = section.steps_before(first)
        state = EncodedState(partial(section.state_text, start))
        return state, section.steps(start, section.step_counts[self._position])
