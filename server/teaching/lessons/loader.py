"""Reads lesson files, and the tables of misconceptions and terms.

Blocks check their references to each other. References to scenes, misconceptions and other lessons are
checked in `library.py` and `check/rules.py`. Refuse only what can't be played: a rule
about how to write belongs in `server.teaching.lessons.check.advice`.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

from server.runs.run.scenario_reader import check_seed
from server.simulator.cluster.commands import CommandRefused
from server.simulator.files.text import UnreadableFile, load_text
from server.simulator.systems.versions import FIRST_VERSION, read_version
from server.teaching.lessons.blocks import BLOCKS
from server.teaching.lessons.blocks.block import Block
from server.teaching.lessons.blocks.texts import Prose
from server.teaching.lessons.fields import Fields, Place, load
from server.teaching.lessons.legacy import looks_legacy
from server.teaching.lessons.markdown import RawStep, front_matter, mistyped_steps, split
from server.teaching.lessons.records import Lesson, Misconception, Step, Term

SEEDS_MAX = 10
"""The most seeds a lesson can list."""


def load_lesson(path: Path, kind: str) -> Lesson:
    """Load a file of any kind. Raises `LessonError`."""
    return replace(read_lesson(read_text(path), path.name, kind), path=path)


def read_text(path: Path) -> str:
    """Return a file's text. Raises `LessonError` if it can't be read."""
    try:
        return load_text(path)
    except UnreadableFile as problem:
        raise Place(path.name, problem.line or 1).error(problem.reason) from None


def version_of(fields: Fields) -> int:
    """Return a file's `version`. Call this first, because a newer file may have things that we don't know."""
    try:
        return read_version(fields.take("version", FIRST_VERSION))
    except CommandRefused as problem:
        raise fields.at("version").error(str(problem)) from None


def read_lesson(text: str, file: str, kind: str) -> Lesson:
    """Read a lesson from its text; `file` is its name, which gives the lesson's number and id."""
    version_of(front_matter(text, file)[0])
    front, raw = split(text, file, BLOCKS[kind], {name for each in BLOCKS.values() for name in each})
    steps = tuple(_step(each, BLOCKS[kind]) for each in raw)
    named, rev = re.match(r"(\d+)-", file), front.whole("rev", 1, 10_000)
    lesson = Lesson(
        kind=kind,
        id=front.identifier(),
        number=int(named[1]) if named else 0,
        file=file,
        revision=hashlib.sha256(text.encode()).hexdigest()[:16],
        rev=rev,
        added=_added(front, steps, rev),
        optional=_optional(front, steps) if kind == "lesson" else (),
        title=front.text("title"),
        minutes=front.whole("minutes", 1, 180),
        level=front.whole("level", 1, 4),
        status=front.choice("status", ("wip", "ready"), "ready"),
        needs=front.words("needs"),
        concepts=front.words("concepts"),
        misconceptions=front.words("misconceptions"),
        scene=front.identifier("scene"),
        settings=front.settings("settings"),
        seeds=_seeds(front),
        goal=front.text("goal"),
        learning_path=front.optional_text("path"),
        keep=front.optional_text("keep"),
        clients=front.words("clients"),
        is_plain=front.flag("plain", kind == "outage"),
        question=front.text("question") if kind == "interview" else None,
        source=front.optional_text("source") if kind == "interview" else None,
        topic=front.optional_text("topic") if kind == "interview" else None,
        is_first=kind == "interview" and front.flag("first", False),
        course=front.optional_text("course") if kind == "lesson" else None,
        steps=steps,
        version=version_of(front),
        has_version="version" in front,
    )
    front.end()
    expected = re.sub(r"^\d+-", "", file.rsplit(".", 1)[0])
    if lesson.id != expected:
        raise front.error("id", f"{lesson.id!r} doesn't match the file's name: write {expected!r}.")
    _check_names(lesson)
    lesson = replace(lesson, steps=tuple(_linked(lesson, step) for step in steps))
    _check_kind(lesson)
    if kind == "assessment":
        _check_form(lesson)
    return replace(lesson, is_legacy=not lesson.has_version and looks_legacy(lesson))


def _added(front: Fields, steps: tuple[Step, ...], rev: int) -> dict[str, int]:
    added = front.mapping("added")
    if added is None:
        return {}
    if rev == 1:
        raise front.error("added", "raise `rev` when you add a step: the first one can't have added any.")
    found = {step.id: added.whole(step.id, 2, rev) for step in steps if step.id in added}
    for name in added.values:
        if name not in found:
            raise added.error(name, f"there's no such step. Steps: {', '.join(step.id for step in steps)}.")
    return found


def _optional(front: Fields, steps: tuple[Step, ...]) -> tuple[str, ...]:
    names, inner = tuple(front.words("optional")), [step.id for step in steps[1:-1]]
    for name in names:
        if name not in inner:
            raise front.error("optional", f"{name} isn't a step between the first and the last one.")
    return names


def _seeds(front: Fields) -> tuple[int, ...]:
    value = front.take("seed")
    seeds = list(value) if isinstance(value, list) else [value]
    if value is None or not 1 <= len(seeds) <= SEEDS_MAX:
        raise front.error("seed", f"list 1 to {SEEDS_MAX} seeds, such as [11, 12, 13].")
    try:
        return tuple(check_seed(seed) for seed in seeds)
    except CommandRefused as problem:
        raise front.error("seed", str(problem).removeprefix("seed: ")) from None


def _step(raw: RawStep, kinds: Mapping[str, type[Block]]) -> Step:
    blocks: list[Block] = []
    for part in raw.parts:
        if not isinstance(part, Fields):
            blocks.append(Prose(part.text, part.html, part.words, block="prose", line=part.line))
            continue
        name, kind = part.called, kinds[part.called]
        if kind.once_per is not None and any(each.block == name for each in blocks):
            for prose in (each for each in blocks if isinstance(each, Prose)):
                for line, says in mistyped_steps(prose.text, prose.line):
                    raise Place(part.place.file, line).error(says)
            raise part.error(None, "a step can have only one of these blocks.")
        block = kind.read(part, raw.id, 1 + sum(isinstance(each, kind) for each in blocks))
        part.end()
        blocks.append(replace(block, block=name, line=part.place.line))
    return Step(raw.id, raw.title, tuple(blocks), raw.line)


def _linked(lesson: Lesson, step: Step) -> Step:
    return replace(step, blocks=tuple(block.linked(lesson, step) for block in step.blocks))


def _check_names(lesson: Lesson) -> None:
    """Refuse duplicate ids, and a second block where a file can have only one."""
    runs = [run for step in lesson.steps for run in step.experiments]
    items = [item for step in lesson.steps for item in step.sentences]
    for what, records in (("question", lesson.questions()), ("run", runs), ("sentence", items)):
        seen: dict[str, int] = {}
        for record in records:
            if record.id in seen:
                says = f"the id {record.id} is already used in line {seen[record.id]}: choose another."
                raise Place(lesson.file, record.line).error(says, what)
            seen[record.id] = record.line
    once = [(block.block, step) for step in lesson.steps for block in step.blocks if block.once_per == "file"]
    for place, (name, step) in enumerate(once):
        if name in [earlier for earlier, _ in once[:place]]:
            raise Place(lesson.file, step.line).error(f"a file can have only one {name} block.", step.id)


def _check_kind(lesson: Lesson) -> None:
    """Refuse a challenge without exactly one step and a task, and an impossible goal that isn't explained."""
    place = Place(lesson.file, lesson.steps[-1].line)
    tasks = [step.task for step in lesson.steps if step.task is not None]
    is_challenge = lesson.kind == "challenge"
    if is_challenge and (len(lesson.steps) != 1 or not tasks):
        raise place.error("a challenge has exactly one step, with a do block in it.")
    for task in tasks:
        here = Place(lesson.file, task.line)
        if task.is_impossible and not is_challenge:
            raise here.error("only a challenge can have an impossible goal.", "do.impossible")
        if task.is_impossible and not lesson.questions():
            raise here.error("an impossible goal needs a quiz that asks why.", "do.impossible")


def _check_form(form: Lesson) -> None:
    """Refuse a step of the ten-question check that doesn't have one question with one right option."""
    for step in form.steps:
        right = [each for question in step.questions for each in question.options if not each.misconception]
        if [each.choice for each in step.questions] != ["one"] or len(right) != 1:
            says = "a step of a form has one predict block, in which exactly one option has no `mis`."
            raise Place(form.file, step.line).error(says, step.id)


# --- tables ----------------------------------------------------------------------------------------


def load_misconceptions(path: Path) -> dict[str, Misconception]:
    """Load the table of misconceptions. Raises `LessonError`."""
    found = {}
    table = load(read_text(path), path.name, 1, "")
    for name in table.values:
        row = table.mapping(name)
        assert row is not None
        if not re.fullmatch(r"M(-[A-Z0-9]+)+", name):
            raise table.error(name, "a misconception's id looks like M-OK-IS-FOREVER.")
        found[name] = Misconception(
            name,
            row.text("belief"),
            row.text("tempting"),
            row.optional_text("lesson"),
            row.optional_text("step"),
        )
        row.end()
    return found


def load_glossary(path: Path) -> dict[str, Term]:
    """Load the table of technical terms. Raises `LessonError`."""
    found = {}
    table = load(read_text(path), path.name, 1, "")
    for name in table.values:
        row = table.mapping(name)
        assert row is not None
        aliases = row.mapping("aliases")
        words = {} if aliases is None else {system: aliases.text(system) for system in aliases.values}
        found[name] = Term(name, row.text("says"), words, row.words("also"), row.words("near"))
        row.end()
    return found


__all__ = ["load_glossary", "load_lesson", "load_misconceptions", "read_lesson"]
