"""Finds the lesson, step or story that an address names, or says why there's none."""

from __future__ import annotations

from typing import Any

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons import documents
from server.teaching.lessons.cases.records import DesignCase
from server.teaching.lessons.folders import scene_id
from server.teaching.lessons.library import Broken, Library
from server.teaching.lessons.practice.kinds import PracticeSet, read_set
from server.teaching.lessons.records import Lesson
from server.teaching.lessons.stories.story import SystemsStory


class NoSuchPage(Exception):
    """An address names something that doesn't exist. The message is a sentence for the visitor."""


class BrokenFile(Exception):
    """A page can't be shown because its file has an error. `fault` tells its author what to fix."""

    def __init__(self, says: str, fault: str) -> None:
        super().__init__(says)
        self.fault = fault


def left_out(called: str, fault: Broken) -> BrokenFile:
    """Return the error for a lesson whose file can't be read at the moment."""
    return BrokenFile(f"This {called} can't be shown right now.", fault.says)


def find_lesson(library: Library, kind: str, name: str) -> Lesson:
    """Return a lesson, question or challenge as it's on disk now. Raises `NoSuchPage` or `BrokenFile`."""
    library.refresh()
    lesson = library.named(kind, name)
    if lesson is None:
        _raise_if_broken(library, kind, name)
        raise NoSuchPage(f"There is no {_noun(kind)} called {name[:60]} here.")
    return lesson


def find_practice(kind: str, numbers: str | None) -> PracticeSet:
    """Return the practice questions that an address names. Raises `NoSuchPage`."""
    try:
        return read_set(kind, numbers)
    except CommandRefused as problem:
        raise NoSuchPage(str(problem)) from None


def find_case(library: Library, name: str) -> DesignCase:
    """Return a design case as it's on disk now. Raises `NoSuchPage` or `BrokenFile`."""
    library.refresh()
    if name in library.design_cases:
        return library.design_cases[name]
    fault = library.case_fault(name)
    raise left_out("case", fault) if fault else NoSuchPage(f"There is no case called {name[:60]} here.")


def find_story(library: Library, name: str) -> SystemsStory:
    """Return a story about real systems. Raises `NoSuchPage` or `BrokenFile`."""
    story = library.stories.get(name)
    if story is None:
        for each in library.broken:
            if each.path.parent.name == "stories" and scene_id(each.path) == name:
                raise BrokenFile("This story's file has an error.", each.says)
        raise NoSuchPage(f"There's no story called {name[:60]} here.")
    return story


def embedded(
    library: Library, name: str, step: str | None, asked: str, language: str | None
) -> dict[str, Any] | None:
    """Return the values for an embedded lesson's page, or None if there's no lesson called `name`.

    `step` is the one that the embedding page names, and `asked` the learner's when the frame was reloaded.
    Raises `NoSuchPage` if the lesson has no such step, and `BrokenFile` if its file can't be read."""
    library.refresh()
    try:
        lesson = library.find(name)
    except CommandRefused:
        for kind in documents.NAMES:
            _raise_if_broken(library, kind, name)
        return None
    alias = None
    if step is not None:
        found = library.locate(lesson, step)
        if found is None:
            raise NoSuchPage(f"The lesson {lesson.id} has no step called {step[:60]}.")
        if lesson.step(step) is None:
            alias = {"lesson": name, "step": step, "successor": found[1].id}
        lesson, step = found[0], found[1].id
    values = documents.lesson_page(library, lesson, asked, language)
    values["lesson"]["optional"] = []  # A host page or a course platform waits for every step.
    return {**values, "step": values["step"] or step, "alias": alias}


def check_scenario(library: Library, name: str, step: str | None) -> None:
    """Raise `NoSuchPage` unless an embed that names no lesson names a scenario, and no step."""
    if name not in library.scenarios:
        raise NoSuchPage(f"There's no lesson or scenario called {name[:60]} here.")
    if step is not None:
        raise NoSuchPage(f"There's no lesson called {name} here, and a scenario has no steps.")


def _raise_if_broken(library: Library, kind: str, name: str) -> None:
    if (fault := library.fault(kind, name)) is not None:
        raise left_out(_noun(kind), fault) from None


def _noun(kind: str) -> str:
    return documents.NAMES[kind].removesuffix("s")
