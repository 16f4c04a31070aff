"""Builds the JSON that pages get: lessons, questions and tables, without the right answers."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from typing import Any, TypedDict, TypeVar

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.answers import terms_of
from server.teaching.lessons.checklist import answer_minutes, checklist_of
from server.teaching.lessons.learning_paths import LearningPath
from server.teaching.lessons.library import Library
from server.teaching.lessons.outline import Outline, question_entry
from server.teaching.lessons.overview import overview_picture
from server.teaching.lessons.plan import StepPlan
from server.teaching.lessons.practice.kinds import kinds_taught_by, set_of
from server.teaching.lessons.records import Lesson, Step
from server.teaching.lessons.schema import PagePlan, PlannedStep, QuestionScreen
from server.teaching.lessons.screens import screens_of
from server.teaching.lessons.topics import OTHER_TOPIC, grouped
from server.teaching.lessons.translation import BASE, name_of, plain_texts

FOLDERS = {
    "lesson": "lessons",
    "interview": "interview",
    "challenge": "challenges",
    "outage": "outages",
    "practice": "practice",
}
"""The address of each kind."""
NAMES = {"lesson": "lessons", "interview": "questions", "challenge": "challenges", "outage": "outages"}
"""The name that templates and JSON data use for the list of each kind."""
Entry = TypeVar("Entry", bound=Lesson | Outline)

OVERVIEW = "whole-pattern"
"""It comes before lesson 1, so that the numbers in people's course notes stay right."""
FIRST = "first"
"""The path through the interview questions to do first."""


class Onward(TypedDict):
    """Where the main button leads from the end of a lesson or a question."""

    page: str
    path: str
    title: str
    press: str


def summary(lesson: Lesson) -> dict[str, Any]:
    """Return a lesson's entry in the index."""
    return {
        "id": lesson.id,
        "kind": lesson.kind,
        "number": lesson.number,
        "rev": lesson.rev,
        "title": lesson.title,
        "minutes": lesson.minutes,
        "level": lesson.level,
        "status": lesson.status,
        "goal": lesson.goal,
        "path": lesson.learning_path,
        "keep": lesson.keep,
        "question": lesson.question,
        **_challenge_fields(lesson),
        **_interview_fields(lesson),
        **_outage_fields(lesson),
        "source": lesson.source,
        "needs": list(lesson.needs),
        "concepts": list(lesson.concepts),
        "steps": [{"id": step.id, "title": step.title} for step in lesson.steps],
        "optional": list(lesson.optional),
        "added": [
            {"id": step.id, "title": step.title, "rev": lesson.added[step.id]}
            for step in lesson.required_steps()
            if step.id in lesson.added
        ],
    }


def document(library: Library, lesson: Lesson, *, language: str | None = None) -> dict[str, Any]:
    """Return a whole lesson for its page, translated as far as there are translations."""
    lesson = library.translated(lesson, language)
    scene = library.scenes.find(lesson.scene)
    siblings = _as_listed(library, lesson.kind)
    place = next((number for number, each in enumerate(siblings) if each.id == lesson.id), 0)
    shown = {
        **summary(lesson),
        "formerly": library.former_steps(lesson),
        "clients": list(lesson.clients),
        "plain": lesson.is_plain,
        "misconceptions": [_misconception(library, name) for name in lesson.misconceptions],
        "scene": {"id": lesson.scene, "title": scene.title, "about": scene.about},
        "revision": lesson.revision,
        "previous": _neighbour(library, siblings, place - 1, language),
        "next": _neighbour(library, siblings, place + 1, language),
        "steps": [step_document(step) for step in lesson.steps],
        "language": lesson.language,
        "languages": languages(library, [lesson]),
    }
    if lesson.kind == "interview":
        shown["checklist"] = checklist_of(lesson)
        shown["terms"] = terms_of(lesson, library.glossary.values())
        shown["synonyms"] = [term.synonyms for term in library.glossary.values() if term.synonyms]
    return {**shown, "english": plain_texts(shown) if lesson.language is not None else []}


def lesson_page(library: Library, lesson: Lesson, step: str, language: str | None) -> dict[str, Any]:
    """Return the values for a lesson's page. It opens at `step` if the lesson has that step."""
    course = library.course_of(lesson)
    ids = [each.id for each in _as_listed(library, lesson.kind) if library.course_of(each) == course]
    return {
        "lesson": document(library, lesson, language=language),
        "plan": page_plan(library.translated(lesson, language)),
        "step": step if lesson.step(step) is not None else None,
        "place": ids.index(lesson.id) + 1 - ids.count(OVERVIEW) if ids else 1,
        "count": len(ids) - ids.count(OVERVIEW),
        "course": course,
        "practice": set_of(lesson.id) if lesson.kind == "practice" else None,
        "practice_kinds": kinds_taught_by(lesson.id) if lesson.kind == "lesson" else [],
        "paths": _places_on_paths(library, lesson, language),
        "first_questions": _first_questions(library) if lesson.id == OVERVIEW else None,
    }


def _as_listed(library: Library, kind: str) -> list[Lesson | Outline]:
    """Return everything of one kind in the order of its page, which groups them by course or by topic."""
    if kind == "practice":
        return []
    if kind == "lesson":
        return _by_course(library, library.outlines(kind))
    groups = grouped(library.outlines(kind), lambda each: each.topic or OTHER_TOPIC)
    return [entry for members in groups.values() for entry in members]


def _by_course(library: Library, entries: Iterable[Entry]) -> list[Entry]:
    """Return our lessons, and then those of each author's course."""
    courses: dict[str | None, list[Entry]] = {None: []}
    for entry in entries:
        courses.setdefault(library.course_of(entry), []).append(entry)
    return [entry for members in courses.values() for entry in members]


def _translated(library: Library, entry: Lesson | Outline, language: str | None) -> Lesson | Outline:
    """Return an entry of a list in a language. Only a translated one needs its whole file."""
    is_translated = language is not None and language in library.overlays.get(entry.id, {})
    return library.find(entry.id, language) if is_translated else entry


def _places_on_paths(library: Library, lesson: Lesson, language: str | None) -> dict[str, dict[str, Any]]:
    """Return the lesson's place on each path that has it, and where it leads."""

    def place_on(
        name: str, title: str, entries: list[Lesson | Outline], end: Onward | None
    ) -> dict[str, Any]:
        place = [each.id for each in entries].index(lesson.id) + 1
        following = _onward(library, entries[place], name, language) if entries[place:] else end
        return {"title": title, "place": place, "count": len(entries), "next": following}

    if lesson.is_first:
        first = [each for each in _as_listed(library, "interview") if each.is_first]
        sheet = Onward(
            page="interview/sheet", path=FIRST, title="These answers on a sheet", press="To the sheet"
        )
        return {FIRST: place_on(FIRST, "Basic questions", first, sheet)}
    listed = {each.id: each for each in library.outlines("lesson")} if lesson.kind == "lesson" else {}
    return {
        name: place_on(
            name, path.title, [listed[each] for each in path.lessons], _after(library, path, language)
        )
        for name, path in library.all_paths.items()
        if lesson.id in path.lessons and all(each in listed for each in path.lessons)
    }


def _onward(library: Library, entry: Lesson | Outline, path: str, language: str | None) -> Onward:
    title, noun = (
        _translated(library, entry, language).title,
        "lesson" if entry.kind == "lesson" else "question",
    )
    return Onward(page=f"{FOLDERS[entry.kind]}/{entry.id}", path=path, title=title, press=f"Next {noun}")


def _after(library: Library, path: LearningPath, language: str | None) -> Onward | None:
    """Return where a path's end leads: to the first new lesson of another, or to the interview questions."""
    if path.then not in library.all_paths:
        return _first_questions(library) if path.then else None
    listed = {each.id: each for each in library.outlines("lesson") if each.id not in path.lessons}
    new = [listed[each] for each in library.all_paths[path.then].lessons if each in listed]
    return _onward(library, new[0], path.then, language) if new else None


def _first_questions(library: Library) -> Onward | None:
    first = [each.id for each in _as_listed(library, "interview") if each.is_first]
    title = f"the {'six ' if len(first) == 6 else ''}basic interview questions"
    return (
        Onward(page=f"interview/{first[0]}", path=FIRST, title=title, press="To the questions")
        if first
        else None
    )


def _path_index(library: Library, language: str | None) -> list[dict[str, Any]]:
    """Return the paths, each with the minutes of its lessons."""
    return [
        {
            "id": name, "title": path.title, "about": path.about, "lessons": list(path.lessons),
            "minutes": sum(library.lessons[each].minutes for each in path.lessons),
            "then": _after(library, path, language),
        }
        for name, path in library.learning_paths.items()
    ]  # fmt: skip


def page_plan(lesson: Lesson) -> PagePlan:
    """Return a lesson's plan for its page."""
    screens = screens_of(lesson) if lesson.kind == "interview" else []
    steps = [_planned_step(plan, screens) for plan in lesson.plan.values()]
    first = steps[0]["open"].copy()
    if not screens:  # A learner goes on where they stopped, but a candidate starts with the bare question.
        del first["step"]
    return {"open": first, "steps": steps, "screens": screens, "hard_numbers": _hard_numbers(lesson)}


def _hard_numbers(lesson: Lesson) -> list[int]:
    questions = set_of(lesson.id) if lesson.kind == "practice" else None
    if questions is None:
        return []
    from server.teaching.lessons.practice.generation import hard_numbers  # Most visits don't need it.

    return list(hard_numbers(questions))


def _planned_step(plan: StepPlan, screens: list[QuestionScreen]) -> PlannedStep:
    lesson, step, task = plan.lesson, plan.step, plan.step.task
    fields = {"lesson": lesson.id, "step": step.id, "language": lesson.language, "still": plan.is_paused}
    own = (
        place
        for place, each in enumerate(screens)
        if each["step"] == step.id and each["kind"] not in ("start", "ask", "compare")
    )
    return {
        "id": step.id,
        "open": {"action": "open"} | {name: value for name, value in fields.items() if value},
        "has_task": task is not None,
        "afterwards": [run.id for run in step.experiments if task is not None and run.line > task.line],
        "screen": next(own, 0),
        "topics": lesson.topics[step.id],
    }


def index_page(library: Library, kind: str, language: str | None) -> dict[str, Any]:
    """Return the values for the page that lists one kind."""
    first = library.lessons.get(OVERVIEW) if kind == "lesson" else None
    entries = _question_index(library, language) if kind == "interview" else index(library, kind, language)
    return {
        "overview": first and overview_picture(library, library.translated(first, language)),
        NAMES[kind]: entries,
        "cases": case_index(library) if kind == "interview" else [],
        "paths": _path_index(library, language) if kind == "lesson" else [],
        "languages": languages(library, library.outlines(kind)),
        "language": language,
        "broken": broken(library),
    }


def _question_index(library: Library, language: str | None) -> list[dict[str, Any]]:
    """Return the questions' entries. A new server uses outlines, which are much quicker to read."""
    outlines = [each for each in library.outlines("interview") if isinstance(each, Outline)]
    if outlines and language is None:
        ends = {former: [*library.moves(former)][-1] for former in library.moved}
        with suppress(CommandRefused):  # The whole index says which file is broken.
            return [
                question_entry(each)
                | {"formerly": {former: now.step for former, now in ends.items() if now.lesson == each.id}}
                for each in outlines
            ]
    return index(library, "interview", language)


def outline_index(library: Library, kind: str, language: str | None) -> list[Lesson | Outline]:
    """Return one kind in the order of `index`, for a list that has only titles and minutes."""
    return [_translated(library, each, language) for each in _by_course(library, library.outlines(kind))]


def index(library: Library, kind: str, language: str | None = None) -> list[dict[str, Any]]:
    """Return the index entries of one kind, in order."""
    return [
        {
            **summary(library.translated(lesson, language)),
            "formerly": library.former_steps(lesson),
            "course": library.course_of(lesson),
        }
        for lesson in _by_course(library, library.of_kind(kind).values())
    ]


def case_index(library: Library) -> list[dict[str, Any]]:
    """Return the index entries of the design cases, in order."""
    return [
        {
            "id": case.id, "number": case.number, "rev": case.rev, "title": case.title,
            "minutes": case.minutes, "about": case.about,
            "skills": [{"id": skill.id, "name": skill.name} for skill in case.skills],
        }
        for case in library.design_cases.values()
    ]  # fmt: skip


def languages(library: Library, lessons: Iterable[Lesson | Outline]) -> list[dict[str, str]]:
    """Return the languages that these lessons are available in; empty if that's only English."""
    found = sorted({code for lesson in lessons for code in library.overlays.get(lesson.id, {})})
    return [{"code": code, "name": name_of(code)} for code in ([BASE, *found] if found else [])]


def broken(library: Library) -> list[dict[str, str]]:
    """Return the files that couldn't be loaded, and why."""
    return [{"file": each.file, "says": each.says} for each in library.known_broken]


def glossary(library: Library) -> list[dict[str, Any]]:
    """Return all technical terms."""
    return [
        {"term": term.term, "says": term.says, "aliases": term.aliases, "also": list(term.also)}
        for term in library.glossary.values()
    ]


def misconceptions(library: Library) -> list[dict[str, Any]]:
    """Return all misconceptions."""
    return [_misconception(library, name) for name in library.misconceptions]


def _misconception(library: Library, name: str) -> dict[str, Any]:
    row = library.misconceptions.get(name)
    if row is None:
        return {"id": name, "belief": "", "tempting": "", "kind": None, "lesson": None, "step": None}
    moved = library.successor(f"{row.lesson}/{row.step}")
    lesson, step = moved or (row.lesson, row.step)
    kinds = (kind for kind in ("lesson", "interview") if lesson and library.named(kind, lesson))
    return {
        "id": name,
        "belief": row.belief,
        "tempting": row.tempting,
        "kind": next(kinds, None),
        "lesson": lesson,
        "step": step,
    }


def _challenge_fields(lesson: Lesson) -> dict[str, Any]:
    """Return the fields that only a challenge has."""
    task = lesson.challenge
    return {} if task is None else {"par": task.par, "impossible": task.is_impossible}


def _interview_fields(lesson: Lesson) -> dict[str, Any]:
    """Return the fields that only an interview question has."""
    if lesson.kind != "interview":
        return {}
    follow_ups = list(lesson.follow_ups.questions) if lesson.follow_ups else []
    return {
        "topic": lesson.topic or OTHER_TOPIC,
        "first": lesson.is_first,
        "table_of_modes": lesson.sketch is not None and lesson.sketch.is_table,
        "table": [list(row) for row in lesson.sketch.table] if lesson.sketch else [],
        "system": lesson.settings.get("system"),
        "paragraph": lesson.paragraph,
        "answer_minutes": answer_minutes(len(lesson.short_answer), len(follow_ups)),
        "watched": [
            step.id for step in lesson.steps if any(each.block == "short_answer" for each in step.blocks)
        ],
        "sentences": [
            {"id": item.id, "say": item.say, "heading": item.heading, "covers": list(item.covers)}
            for item in lesson.short_answer
        ],
        "rubric": list(lesson.rubric.points) if lesson.rubric else [],
        "follow_ups": follow_ups,
    }


def _outage_fields(lesson: Lesson) -> dict[str, Any]:
    """Return the field that only an outage has."""
    report = lesson.report
    return {} if report is None else {"report": {"title": report.title, "url": report.url}}


def _neighbour(
    library: Library, siblings: list[Lesson | Outline], place: int, language: str | None
) -> dict[str, str] | None:
    if not 0 <= place < len(siblings):
        return None
    return {"id": siblings[place].id, "title": _translated(library, siblings[place], language).title}


def step_document(step: Step) -> dict[str, Any]:
    """Return a step for its page."""
    blocks = [block.page() for block in step.blocks if not block.is_for_presenter]
    return {"id": step.id, "title": step.title, "words": step.words, "blocks": blocks}
