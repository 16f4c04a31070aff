"""All lessons: those that come with the program, and those in a teacher's own folder.

Files that can't be loaded are listed in `broken`; the others still work. `refresh` reads files that have
changed, so that authors see their edits immediately.
"""

from __future__ import annotations

import logging
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property, partial
from operator import attrgetter
from pathlib import Path
from typing import Any, TypeVar

from server.runs.run.run_files import load_scene
from server.runs.run.scenario import Scenario
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.cases.loader import load_case
from server.teaching.lessons.cases.records import DesignCase
from server.teaching.lessons.folders import (
    ASSESSMENTS,
    CASES,
    CORRECTIONS,
    DESIGN_CASES,
    DISPROOFS,
    GLOSSARY,
    KINDS,
    LECTURES,
    MISCONCEPTIONS,
    OWN_FOLDERS,
    RECORDINGS,
    SCENES,
    STORIES,
    files_in,
    is_case,
    is_shipped,
    overlay_files,
    scene_id,
)
from server.teaching.lessons.images import Images, html_in
from server.teaching.lessons.learning_paths import PATHS, LearningPath, load_paths
from server.teaching.lessons.loader import load_glossary, load_lesson, load_misconceptions, read_text
from server.teaching.lessons.markdown import render
from server.teaching.lessons.moved import MOVED, Successor, load_moved
from server.teaching.lessons.opening import Scenes
from server.teaching.lessons.outline import Outline, load_outline
from server.teaching.lessons.practice.kinds import check_numbers, set_of
from server.teaching.lessons.records import Lesson, Misconception, Step, Term
from server.teaching.lessons.stories.corrections import Correction, load_corrections
from server.teaching.lessons.stories.story import SystemsStory, load_story
from server.teaching.lessons.translation import BASE, Overlay, lay, load_overlay
from server.work import BoundedCache, Work

log = logging.getLogger(__name__)

OWN_COURSE = "Your own lessons"


@dataclass(frozen=True, slots=True)
class Broken:
    """A file that couldn't be loaded."""

    file: str
    says: str
    path: Path

    def is_of(self, kind: str, name: str) -> bool:
        """Return whether this file should have provided the lesson, question or challenge `name`."""
        own_kind = OWN_FOLDERS.get(self.path.parent.name, "lesson")
        return self.path.suffix == ".md" and own_kind == kind and scene_id(self.path) == name

    def is_scene(self, name: str) -> bool:
        """Return whether this file should have provided the scene `name`."""
        return self.path.parent.name == "scenes" and scene_id(self.path) == name


_READERS: dict[str, Callable[[Path], Any]] = {
    **dict.fromkeys((SCENES, RECORDINGS, CASES, DISPROOFS), load_scene),
    **{pattern: partial(load_lesson, kind=kind) for kind, pattern in KINDS.items()},
    ASSESSMENTS: partial(load_lesson, kind="assessment"),
    DESIGN_CASES: load_case,
    LECTURES: lambda path: path,
    STORIES: load_story,
    CORRECTIONS: load_corrections,
    MISCONCEPTIONS: load_misconceptions,
    GLOSSARY: load_glossary,
    MOVED: load_moved,
    PATHS: load_paths,
}
"""How to read a file, by its pattern within a lessons folder."""
KIND_TABLES = dict(zip(KINDS, ("lessons", "interview", "challenges", "outages"), strict=True))
TABLES = (
    "scenarios", "cases", "design_cases", "lecture_files", "playable", "stories", "corrections",
    *KIND_TABLES.values(), "overlays", "misconceptions", "glossary", "moved", "all_paths",
    "learning_paths", "assessments",
)  # fmt: skip
"""A library's tables, in the order in which their broken files are listed."""
DIGESTS_MAX = 200
"""Practice questions are lessons too, and there is no end of those."""
_IN_ORDER = attrgetter("number", "id")
T = TypeVar("T")
Stamp = tuple[int, int]


class Library:
    """The lessons, interview questions, challenges, outages, scenes and tables of one or more folders.

    If two folders have the same id, the later folder wins. Reading all files takes seconds, so a library
    that `is_lazy` reads a table or a file when it's first used, and all of them once one has changed."""

    def __init__(self, folders: list[Path], *, is_lazy: bool = False) -> None:
        self.folders = folders
        self.is_fixed = False
        """True if its files can't change, so that `refresh` needn't look."""
        self._translations: dict[tuple[str, str], tuple[Lesson, Overlay, Lesson]] = {}
        self._read: dict[Path, tuple[Stamp, object]] = {}
        self._reported: dict[Path, tuple[Stamp | None, str]] = {}
        """Broken files that `newly_broken` has already reported, with their state and message."""
        self._begin(self._present_stamps())
        if not is_lazy:
            self.read_all()

    def _begin(self, stamps: dict[Path, Stamp]) -> None:
        """Forget the tables, and all that was worked out from them."""
        self._stamps = stamps
        self.known_broken: list[Broken] = []
        """The broken files of the tables that have been read."""
        self.records: dict[Path, object] = {}
        """The content of each readable file of those tables."""
        self.known_successors: dict[str, Successor | None] = {}
        """The answers that `successor` has given."""
        self.known_shipped: list[str] | None = None
        """The ids of our own lessons, where no installation is at hand to compare their paths with."""
        self.known_digests = BoundedCache[tuple[str, str | None], tuple[Lesson, dict[str, str]]](DIGESTS_MAX)
        """The answers that `carry_over.cached_digests` has given, by a lesson's id and language."""
        self._outlines: dict[str, list[Outline]] = {}
        self._single_lessons: dict[tuple[str, str], Lesson] = {}
        self._files_by_id: dict[str, dict[str, Path]] = {}
        self._scenes = Scenes(_SceneLookup(self))
        self.images = Images(self.folders, self._html_with_images)
        for table in TABLES:
            vars(self).pop(table, None)

    # --- tables ---

    @cached_property
    def scenarios(self) -> dict[str, Scenario]:
        """The scenes and the recordings of real servers."""
        return self._all(SCENES) | self._all(RECORDINGS)

    @cached_property
    def cases(self) -> dict[str, Scenario]:
        """The scenarios that show how a real system behaves, as `postgresql-async-loss`."""
        return self._all(CASES)

    @cached_property
    def design_cases(self) -> dict[str, DesignCase]:
        """The interviews in which a candidate's own design is run."""
        return {each.id: each for each in sorted(self._all(DESIGN_CASES).values(), key=_IN_ORDER)}

    @cached_property
    def lecture_files(self) -> dict[str, Path]:
        """The running orders by id. `lectures/` reads them, because they depend on everything else."""
        return self._all(LECTURES)

    @cached_property
    def playable(self) -> dict[str, Scenario]:
        """Scenes, cases, and the scenarios that only corrections use."""
        return self._all(DISPROOFS) | self.cases | self.scenarios

    @cached_property
    def stories(self) -> dict[str, SystemsStory]:
        """The stories on the page about real systems."""
        return self._all(STORIES)

    @cached_property
    def corrections(self) -> dict[str, tuple[Correction, ...]]:
        """The corrections on that page, by heading."""
        return self._rows(CORRECTIONS)

    @cached_property
    def lessons(self) -> dict[str, Lesson]:
        """The lessons by id, in order."""
        return self._playable_of("lesson")

    @cached_property
    def interview(self) -> dict[str, Lesson]:
        """The interview questions by id, in order."""
        return self._playable_of("interview")

    @cached_property
    def challenges(self) -> dict[str, Lesson]:
        """The challenges by id, easiest first."""
        return {name: each for name, each in self._playable_of("challenge").items() if self._is_alone(each)}

    @cached_property
    def outages(self) -> dict[str, Lesson]:
        """The outages by id, in order."""
        return {name: each for name, each in self._playable_of("outage").items() if self._is_alone(each)}

    @cached_property
    def assessments(self) -> dict[str, Lesson]:
        """The forms of the ten-question check. They aren't among `everything`, so no room can open them."""
        return self._all(ASSESSMENTS)

    @cached_property
    def overlays(self) -> dict[str, dict[str, Overlay]]:
        """Overlays by lesson, then by language. A lesson stays English if its overlay is broken."""
        overlays: dict[str, dict[str, Overlay]] = {}
        for folder in self.folders:
            for language, path in overlay_files(folder):
                try:
                    overlay = self._once(path, partial(load_overlay, language=language))
                    if self._any(overlay.lesson) is None:
                        raise CommandRefused(f"{overlay.file}: there is no lesson called {overlay.lesson}.")
                except CommandRefused as problem:
                    self.known_broken.append(Broken(f"{language}/{path.name}", str(problem), path))
                    continue
                overlays.setdefault(overlay.lesson, {})[language] = self.records[path] = overlay
        return overlays

    @cached_property
    def misconceptions(self) -> dict[str, Misconception]:
        """The misconceptions by id."""
        return self._rows(MISCONCEPTIONS)

    @cached_property
    def glossary(self) -> dict[str, Term]:
        """The technical terms."""
        return self._rows(GLOSSARY)

    @cached_property
    def moved(self) -> dict[str, Successor]:
        """The rows of `moved.yaml`; `successor` follows them."""
        return self._rows(MOVED)

    @cached_property
    def all_paths(self) -> dict[str, LearningPath]:
        """The rows of `paths.yaml`, whether or not their lessons exist."""
        return self._rows(PATHS)

    @cached_property
    def learning_paths(self) -> dict[str, LearningPath]:
        """The paths whose lessons are all there, by id."""
        found = {}
        for name, path in self.all_paths.items():
            missing = [each for each in path.lessons if each not in self.lessons]
            if not missing:
                found[name] = path
            elif not any(each.is_of("lesson", missing[0]) for each in self.known_broken):
                says = f"{PATHS}, {name}: there is no lesson called {missing[0]}."
                self.known_broken.append(Broken(PATHS, says, path.file))
        return found

    @property
    def successors(self) -> dict[str, Successor]:
        """The step that each of them leads to in the end."""
        return {former: now for former in self.moved if (now := self.successor(former))}

    @property
    def broken(self) -> list[Broken]:
        """All files that can't be loaded."""
        self.read_all()
        return self.known_broken

    # --- questions ---

    @property
    def scenes(self) -> Scenes:
        """All scenes that a run can begin with. It's a new object after any file has changed."""
        return self._scenes

    def find(self, name: str, language: str | None = None) -> Lesson:
        """Return a lesson, interview question or challenge, translated if possible.

        Raises `CommandRefused` if there's none with this id."""
        lesson = self._any(name)
        if lesson is None:
            check_numbers(name)
            for fault in (each for kind in KINDS if (each := self.fault(kind, name)) is not None):
                raise CommandRefused(fault.says)
            known = ", ".join(each for kind in KINDS for each in self.of_kind(kind)) or "none"
            raise CommandRefused(f"There's no lesson called {name}. Lessons: {known}.")
        return self.translated(lesson, language)

    def find_case(self, name: str) -> DesignCase:
        """Return a design case. Raises `CommandRefused` if there's none with this id."""
        if name in self.design_cases:
            return self.design_cases[name]
        fault, known = self.case_fault(name), ", ".join(self.design_cases) or "none"
        raise CommandRefused(fault.says if fault else f"There's no case called {name}. Cases: {known}.")

    def case_fault(self, name: str) -> Broken | None:
        """Return the broken file that should have provided the design case `name`, or `None`."""
        return next(
            (each for each in self.broken if is_case(each.path) and scene_id(each.path) == name), None
        )

    def _any(self, name: str) -> Lesson | None:
        return next((found for kind in (*KINDS, "practice") if (found := self.named(kind, name))), None)

    def named(self, kind: str, name: str) -> Lesson | None:
        """Return the lesson of one kind with this id, if any. Practice questions are made from the id."""
        if kind != "practice":
            if kind not in KINDS or KIND_TABLES[kind] in vars(self):
                return self.of_kind(kind).get(name)
            return self._single_lesson(kind, name) if name in self._by_id(KINDS[kind]) else None
        if (questions := set_of(name)) is None:
            return None
        from server.teaching.lessons.practice.generation import practice_lesson  # Most visits don't need it.

        return practice_lesson(questions)

    def scene(self, name: str) -> Scenario | None:
        """Return one of `scenarios`, if possible without reading the others."""
        if "scenarios" not in vars(self) and name not in self._by_id(RECORDINGS):
            scene: Scenario | None = self._read_one(SCENES, name)
            if scene is not None or name not in self._by_id(SCENES):
                return scene
        return self.scenarios.get(name)

    def scenes_with(self, word: str) -> dict[str, Scenario]:
        """Return the scenes whose files contain a word, without parsing the others."""
        found = {}
        for name, path in self._by_id(SCENES).items():
            with suppress(CommandRefused):
                if word in read_text(path) and (scene := self.scene(name)):
                    found[name] = scene
        return found

    def outlines(self, kind: str) -> list[Lesson | Outline]:
        """Return one kind in order. Until its table has been read, this may include a broken file."""
        if KIND_TABLES[kind] in vars(self):
            return list(self.of_kind(kind).values())
        if kind not in self._outlines:
            found = []
            for path in self._by_id(KINDS[kind]).values():
                with suppress(CommandRefused):
                    found.append(load_outline(path, kind))
            self._outlines[kind] = _in_order(found, kind)
        return list(self._outlines[kind])

    def locate(self, lesson: Lesson, name: str, language: str | None = None) -> tuple[Lesson, Step] | None:
        """Return the lesson's step `name` or, if it has moved, its successor, which may be in another lesson.

        Use this for any step id that comes from outside. Returns `None` if there never was such a step."""
        step = lesson.step(name)
        if step is not None:
            return lesson, step
        found = self.successor(f"{lesson.id}/{name}")
        if found is None:
            return None
        lesson = self.find(found.lesson, language)
        return lesson, next(each for each in lesson.steps if each.id == found.step)

    def is_shipped(self, lesson: Lesson) -> bool:
        """Return whether a lesson is one of our own. An author's copy of it isn't."""
        if self.known_shipped is not None:
            return lesson.id in self.known_shipped
        return is_shipped(lesson.path)

    def successor(self, former: str) -> Successor | None:
        """Return the step that `lesson/step` or `lesson#quiz` leads to, even if it has moved several times.

        Returns `None` if it hasn't moved, or leads nowhere."""
        if former in self.moved and former not in self.known_successors:
            # A teacher's own copy of a lesson may still have it.
            places = () if self.has(former) else self.moves(former)
            self.known_successors[former] = next((each for each in places if self.has(str(each))), None)
        return self.known_successors.get(former)

    def moves(self, former: str) -> Iterator[Successor]:
        """Yield each place that a step has moved to, whether or not it's still there."""
        seen = set()
        while former in self.moved and former not in seen:
            seen.add(former)
            yield self.moved[former]
            former = str(self.moved[former])

    def has(self, address: str) -> bool:
        """Return whether `lesson/step` or `lesson#quiz` exists under this very name."""
        name, sign, part = re.split("([/#])", address, maxsplit=1)
        lesson = self._any(name)
        return (
            lesson is not None and (lesson.step if sign == "/" else lesson.question_named)(part) is not None
        )

    def former_steps(self, lesson: Lesson) -> dict[str, str]:
        """Return the former steps and quizzes that lead into this lesson, each with the id of its step."""
        # Following the others would read the lessons that they lead to.
        near = (each for each in self.moved if any(to.lesson == lesson.id for to in self.moves(each)))
        return {each: now.step for each in near if (now := self.successor(each)) and now.lesson == lesson.id}

    def fault(self, kind: str, name: str) -> Broken | None:
        """Return the broken file that should have provided `name`, or `None`."""
        return next((each for each in self.broken if each.is_of(kind, name)), None)

    def newly_broken(self) -> list[Broken]:
        """Return files that have broken since the last call; each is reported once until it changes."""
        now = {each.path: (self._stamps.get(each.path), each.says) for each in self.known_broken}
        new = [each for each in self.known_broken if self._reported.get(each.path) != now[each.path]]
        self._reported = now
        return new

    def translated(self, lesson: Lesson, language: str | None) -> Lesson:
        """Return the lesson in a language, as far as it's translated."""
        overlay = self.overlays.get(lesson.id, {}).get(language or BASE)
        if overlay is None:
            return lesson
        key = (lesson.id, overlay.language)
        kept = self._translations.get(key)
        if kept is None or kept[0] is not lesson or kept[1] is not overlay:
            # Cached, because a session compares steps by identity.
            kept = self._translations[key] = (lesson, overlay, lay(lesson, overlay))
        return kept[2]

    def languages(self) -> list[str]:
        """Return all languages that have translations."""
        return sorted({language for found in self.overlays.values() for language in found})

    def course_of(self, lesson: Lesson | Outline) -> str | None:
        """Return the author's course that a lesson is in, or `None` for ours and copies of ours."""
        return lesson.course or (OWN_COURSE if lesson.kind == "lesson" and self.is_own(lesson) else None)

    def is_own(self, lesson: Lesson | Outline) -> bool:
        """Return whether an author added a lesson of any kind. A copy of ours isn't their own."""
        if lesson.path is None or lesson.path.parent == (self.folders[0] / KINDS[lesson.kind]).parent:
            return False
        return all(scene_id(path) != lesson.id for path in files_in(self.folders[0], KINDS[lesson.kind]))

    def everything(self) -> list[Lesson]:
        """Return all lessons, interview questions, challenges and outages."""
        return [lesson for kind in KINDS for lesson in self.of_kind(kind).values()]

    def of_kind(self, kind: str) -> dict[str, Lesson]:
        """Return everything of one kind by id, in order."""
        table: dict[str, Lesson] = getattr(self, KIND_TABLES.get(kind, "lessons"))
        return table

    # --- reading ---

    def refresh(self) -> bool:
        """Read files that have changed; return whether there were any."""
        if self.is_fixed or (stamps := self._present_stamps()) == self._stamps:
            return False
        self._begin(stamps)
        self.read_all()
        return True

    def read_all(self) -> None:
        """Read the tables that haven't been used yet."""
        for table in TABLES:
            getattr(self, table)

    def reading(self) -> Work[None]:
        """Do what `read_all` does, but pause after each file."""
        for pattern, read in _READERS.items():
            for path in self._found(pattern):
                with suppress(CommandRefused):  # Its table lists it as broken.
                    self._once(path, read)
                yield
        self.read_all()

    def _html_with_images(self) -> Iterator[str]:
        texts = (block.markdown for lesson in self.everything() for block in lesson.blocks())
        yield from (render(text)[0] for text in texts if "![" in text)
        translations = (path for folder in self.folders for _, path in overlay_files(folder))
        for path in (*self._found(LECTURES), *translations):
            yield from html_in(path)

    def _found(self, pattern: str) -> list[Path]:
        return [path for folder in self.folders for path in files_in(folder, pattern)]

    def _by_id(self, pattern: str) -> dict[str, Path]:
        """Return the file that counts for each id."""
        if pattern not in self._files_by_id:
            self._files_by_id[pattern] = {scene_id(path): path for path in self._found(pattern)}
        return self._files_by_id[pattern]

    def _read_one(self, pattern: str, name: str) -> Any:
        """Return the content of the file with this id, or None if it's missing or broken."""
        path = self._by_id(pattern).get(name)
        try:
            return None if path is None else self._once(path, _READERS[pattern])
        except CommandRefused:
            return None

    def _single_lesson(self, kind: str, name: str) -> Lesson | None:
        """Return a sound lesson or question from its own file. In any other case, read its whole table."""
        if (kind, name) not in self._single_lessons:
            lesson = self._read_one(KINDS[kind], name) if kind in ("lesson", "interview") else None
            if lesson is None or not all(map(self.scene, scenes_of(lesson))):
                return self.of_kind(kind).get(name)
            self._single_lessons[kind, name] = lesson
        return self._single_lessons[kind, name]

    def _present_stamps(self) -> dict[Path, Stamp]:
        files = [path for pattern in _READERS for path in self._found(pattern)]
        files += [path for folder in self.folders for _, path in overlay_files(folder)]
        return {path: stamp for path in files if (stamp := _stamp(path)) is not None}

    def _all(self, pattern: str) -> dict[str, Any]:
        """Return the content of each readable file of one kind, by id."""
        found = {}
        for path in self._found(pattern):
            name = f"{path.parent.name}-{scene_id(path)}" if pattern == CASES else scene_id(path)
            if (record := self._record(path, pattern)) is not None:
                found[name] = record
            else:  # Don't fall back to the version in an earlier folder, which would look like this one.
                found.pop(name, None)
        return found

    def _rows(self, pattern: str) -> dict[str, Any]:
        """Return the rows of a table that each folder may add to."""
        tables = (self._record(path, pattern) or {} for path in self._found(pattern))
        return {name: row for table in tables for name, row in table.items()}

    def _record(self, path: Path, pattern: str) -> Any:
        """Return a file's content, or None if it's broken."""
        try:
            self.records[path] = self._once(path, _READERS[pattern])
        except CommandRefused as problem:
            self.known_broken.append(Broken(path.name, str(problem), path))
        return self.records.get(path)

    def _once(self, path: Path, read: Callable[[Path], T]) -> T:
        """Return a file's content, reading it only if it has changed."""
        stamp = self._stamps.get(path, (0, 0))
        kept = self._read.get(path)
        if kept is None or kept[0] != stamp:
            try:
                answer: object = read(path)
            except CommandRefused as problem:
                answer = problem
            kept = self._read[path] = (stamp, answer)
        if isinstance(kept[1], CommandRefused):
            raise kept[1]
        return kept[1]  # type: ignore[return-value]

    def _playable_of(self, kind: str) -> dict[str, Lesson]:
        """Return the files of one kind that have their scenes, in order."""
        in_order = _in_order(self._all(KINDS[kind]).values(), kind)
        return {lesson.id: lesson for lesson in in_order if self._has_its_scene(lesson)}

    def _has_its_scene(self, lesson: Lesson) -> bool:
        missing = [name for name in scenes_of(lesson) if self.scene(name) is None]
        if missing:
            fault = next((each for each in self.known_broken if each.is_scene(missing[0])), None)
            says = f"{lesson.file}: there is no scene called {missing[0]!r}."
            if fault is not None:
                says = f"{lesson.file}: its scene {missing[0]!r} can't be read. {fault.says}"
            self._leave_out(lesson, says)
        return not missing

    def _is_alone(self, lesson: Lesson) -> bool:
        """Return whether no earlier kind has this id; rooms open everything by id alone."""
        earlier = list(KINDS)[: list(KINDS).index(lesson.kind)]
        other = next((found for kind in earlier if (found := self.named(kind, lesson.id))), None)
        if other is not None:
            says = f"{lesson.file}: {other.file} already has the id {lesson.id}: choose another name."
            self._leave_out(lesson, says)
        return other is None

    def _leave_out(self, lesson: Lesson, says: str) -> None:
        self.known_broken.append(Broken(lesson.file, says, lesson.path or Path(lesson.file)))


class _SceneLookup(Mapping[str, Scenario]):
    """A library's `scenarios`, of which a lookup reads only one file."""

    def __init__(self, library: Library) -> None:
        self._library = library

    def __getitem__(self, name: str) -> Scenario:
        if (scene := self._library.scene(name)) is None:
            raise KeyError(name)
        return scene

    def __iter__(self) -> Iterator[str]:
        return iter(self._library.scenarios)

    def __len__(self) -> int:
        return len(self._library.scenarios)


def watch(library: Library) -> None:
    """Load changed files. If one can't be read, log it once each time it's saved; the index lists it too."""
    try:
        library.refresh()
    except (CommandRefused, OSError):  # The folder might be moving right now. The next call tries again.
        return
    for fault in library.newly_broken():
        log.warning("%s It won't be listed until you fix it: %s", fault.says, fault.path)


def scenes_of(lesson: Lesson) -> list[str]:
    """Return the ids of all scenes that a lesson uses."""
    used = [setup.use for block in lesson.blocks() for setup in block.setups]
    return list(dict.fromkeys([lesson.scene, *(name for name in used if name is not None)]))


def _in_order(entries: Iterable[T], kind: str) -> list[T]:
    return sorted(entries, key=attrgetter("level", "number", "id") if kind == "challenge" else _IN_ORDER)


def _stamp(path: Path) -> Stamp | None:
    try:
        found = path.stat()
    except OSError:
        return None
    return found.st_mtime_ns, found.st_size
