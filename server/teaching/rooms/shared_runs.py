"""The cache of sections, so that a class plays each scene and experiment once."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Hashable, Iterator
from dataclasses import replace

from server.runs.run.playable import Playable
from server.runs.run.start import Start
from server.teaching.lessons.opening import END
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.position import LESSON_LINE
from server.teaching.lessons.records import Lesson, Step
from server.teaching.lessons.requests import start_of
from server.teaching.lessons.session import LearnerRecord
from server.teaching.rooms.catalogue import Catalogue
from server.teaching.rooms.limits import RoomLimits
from server.teaching.rooms.sections import RunSection
from server.teaching.rooms.shared_play import SharedPlay
from server.teaching.rooms.slices import Slices
from server.work import Work

STEPS_AHEAD = 3
"""Steps that are recorded beyond the one that a room has opened. Heavy steps leave no time for that."""
JOBS_MAX = 50
"""Work that can wait to be done ahead. What's dropped is done when a room needs it."""


class SharedRuns:
    """Starts the runs of rooms. A lesson is shared from when a second room opens it.

    An interview question is shared at once: each sentence is a run of its own, which can then be recorded
    while the candidate reads the one before."""

    def __init__(self, catalogue: Catalogue, slices: Slices, limits: Callable[[], RoomLimits]) -> None:
        self.hits = self.misses = 0
        """How often a room's section was there already, and how often it wasn't."""
        self._catalogue = catalogue
        self._slices = slices
        self._limits = limits
        self._sections: dict[Hashable, RunSection] = {}
        """The least recently used first. A section comes before those that it follows."""
        self._key_of: dict[RunSection, Hashable] = {}
        self._only_room: dict[str, str | None] = {}
        """By lesson, the one room that has opened it; None if several have."""
        self._needed: deque[RunSection] = deque(maxlen=JOBS_MAX)
        """Unfinished sections that rooms have asked for."""
        self._jobs: deque[Iterator[None]] = deque(maxlen=JOBS_MAX)
        self._scenes: object = None
        """The library's scenes when the sections were recorded."""

    @property
    def size_bytes(self) -> int:
        """The cache's rough size in memory."""
        return sum(section.size_bytes for section in self._sections.values())

    def start(self, room_key: str, start: Start) -> Work[Playable]:
        """Return a room's new run, pausing regularly. Raises `CommandRefused` if there's no such run."""
        return (yield from self.join(room_key, start)) or (yield from self._catalogue.start_slowly(start))

    def join(self, room_key: str, start: Start) -> Work[SharedPlay | None]:
        """Return a shared run at its start, or None if this one isn't shared."""
        if start.lesson is None or start.lanes or not self._is_shared(start.lesson, room_key):
            return None
        scene = self._scene(start, is_needed=True)
        if not (yield from scene.begin()):
            return None
        run = SharedPlay(start, scene, self._follow)
        if start.place is None and not scene.is_opened:
            self._plan(run.session.lesson, run.session.step)
        scene.is_opened = True
        return run

    def _is_shared(self, lesson: str, room_key: str) -> bool:
        is_question = self._catalogue.library.named("interview", lesson) is not None
        if is_question or self._only_room.setdefault(lesson, room_key) != room_key:
            self._only_room[lesson] = None
        return self._only_room[lesson] is None and self._limits().shared_bytes_max > 0

    # --- sections ---

    def _scene(self, start: Start, *, is_needed: bool = False) -> RunSection:
        if self._scenes is not self._catalogue.library.scenes:  # A file has changed.
            self._scenes = self._catalogue.library.scenes
            for kept in (self._sections, self._key_of, self._jobs):
                kept.clear()
        key = (start.lesson, start.language, start.step, start.place, start.seed)
        return self._section(key, self._opened(replace(start, memory={}, kept={})), None, is_needed)

    def _opened(self, start: Start) -> Work[LessonPlay]:
        run = yield from self._catalogue.start_slowly(start)
        assert isinstance(run, LessonPlay)
        # Each room checks its own learner's record before it gives a line.
        run.session.memory = LearnerRecord.that_allows_all(run.session.lesson)
        return run

    def _follow(self, parent: RunSection, line: str | None, *, is_needed: bool = True) -> RunSection:
        return self._section((parent, line), parent, line, is_needed)

    def _section(
        self,
        key: Hashable,
        origin: RunSection | Work[LessonPlay],
        line: str | None,
        is_needed: bool,
    ) -> RunSection:
        found = self._sections.get(key)
        self.hits += is_needed and found is not None
        self.misses += is_needed and found is None
        section = found or RunSection(origin, line, self._slices, self._limits().shared_events_max)
        if is_needed and not section.is_done and section not in self._needed:
            self._needed.append(section)
        # A section keeps those before it in memory, so it's only cached while they are.
        if section.parent is None or section.parent in self._key_of:
            self._key_of[section] = key
            each: RunSection | None = section
            while each is not None:
                self._sections.pop(self._key_of[each], None)
                self._sections[self._key_of[each]], each = each, each.parent
        self._make_space()
        return section

    def _make_space(self) -> None:
        excess = self.size_bytes - self._limits().shared_bytes_max
        while excess > 0:
            oldest = self._sections.pop(next(iter(self._sections)))
            del self._key_of[oldest]
            excess -= oldest.size_bytes

    # --- working ahead ---

    def work(self) -> bool:
        """For a slice, record what rooms are playing, and then what they'll ask for next. Return whether more
        is left."""
        if not (self._needed or self._jobs):
            return False
        time_slice = self._slices.begin()
        while (self._needed or self._jobs) and not time_slice.is_over():
            if not self._needed:
                if next(job := self._jobs.popleft(), job) is not job:
                    self._jobs.appendleft(job)
            elif self._needed[0].is_done:
                self._needed.popleft()
            else:
                self._needed[0].work()
        self._make_space()
        return bool(self._needed or self._jobs)

    def _plan(self, lesson: Lesson, step: Step) -> None:
        position = lesson.steps.index(step)
        steps = lesson.steps[position : position + 1 + STEPS_AHEAD]
        watched_first = sorted(steps, key=lambda each: not each.sentences)
        self._jobs.extend(self._step_ahead(lesson, each) for each in watched_first)

    def _step_ahead(self, lesson: Lesson, step: Step) -> Iterator[None]:
        """Record a step's scene, and what its buttons play."""
        lines: dict[str | None, list[str]] = {None: []}
        plan = lesson.plan[step.id]
        for act in plan.acts if step.task is None else plan.sentences:
            lines.setdefault(act.place, []).append(act.command)
        if lesson.sketch and (sketched := f"item:{lesson.sketch.sentence}") in lines:
            lines[END + sketched] = []  # The closing picture.
        for place, played in lines.items():
            section = self._scene(start_of(lesson, step, {}, place))
            for line in played:
                if not (yield from section.finish()):
                    return
                if section.due_us[-1] == section.now_us[-1]:
                    section = self._follow(section, None, is_needed=False)
                section = self._follow(section, LESSON_LINE + line, is_needed=False)
            yield from section.finish()
