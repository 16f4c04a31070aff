"""Functions and methods that walked, listed or translated a lesson in earlier releases."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, Any, TypedDict

from server.lessons.blocks.block import Block, Translate, translated_fields
from server.lessons.documents import NAMES, index
from server.lessons.opening import Scenes, show_of
from server.lessons.translation import translated

if TYPE_CHECKING:
    from server.lectures.slides.clips import ClipRecipe
    from server.lectures.slides.lesson_runs import LessonRuns
    from server.lessons.blocks.run import Experiment
    from server.lessons.blocks.sentences import Sentence
    from server.lessons.check.rules import BrokenRule
    from server.lessons.library import Library
    from server.lessons.play import LessonPlay
    from server.lessons.records import Lesson, Step
    from server.lessons.session import Session
    from server.run.scenario import ScriptLine

SENTENCES = ("short_answer", "hides")
SCREENS = (*SENTENCES, "decide", "do", "follow_ups", "observe", "predict", "quiz", "run", "senior", "try")


class Measured(TypedDict):
    """The last two fields that any `Sentence` needs."""

    measured: str
    values: tuple[str, ...]


def spoken(lesson: Lesson, say: Translate) -> Lesson:
    """Return a translated lesson."""
    return translated(lesson, say)


def spoken_block(block: Block, say: Translate, key: str) -> Block:
    """Return a translated block."""
    return block.translated(say, key)


def spoken_fields(record: Mapping[str, Any], say: Translate, key: str) -> dict[str, Any]:
    """Return a record's translated fields."""
    return translated_fields(record, say, key)


def all_findings(findings: Iterator[BrokenRule]) -> list[BrokenRule]:
    """Return the findings without duplicates, in the order of the file."""
    return sorted(dict.fromkeys(findings), key=lambda each: (each.file, each.line, each.rule))


def show_lines(scenes: Scenes, lesson: Lesson, question: str, option: str) -> tuple[ScriptLine, ...]:
    """Return the commands that refute an option."""
    show = show_of(lesson, question, option)
    return scenes.find(show.setup.use or "").script if show.is_scene else show.setup.script


def step_of_question(lesson: Lesson, question: str) -> Step:
    """Return the step that contains a question."""
    return next(step for step in lesson.steps if any(each.id == question for each in step.questions))


def step_of_run(lesson: Lesson, run: str) -> Step:
    """Return the step that contains an experiment."""
    return next(step for step in lesson.steps if any(each.id == run for each in step.experiments))


def base(lesson: Lesson, step: Step) -> Step:
    """Return the step in which this step's run began."""
    return next((each.step for each in lesson.plan[step.id].earlier), step)


def cluster_left_by(session: Session, name: str) -> Experiment | None:
    """Return the experiment whose cluster `name` continues, or `None` if it starts its own."""
    return session.plan.cluster_left_by(name)


def sentence(runs: LessonRuns, step: Step, item: Sentence) -> ClipRecipe:
    """Return the recipe of a sentence of an answer, or of a setting to try."""
    return runs.stage(item.act.stage)


def fixed_attributes(play: LessonPlay) -> dict[str, Any]:
    """Return the attributes that describe the run and never change."""
    names = ("scenario", "scenario_id", "library", "opening", "sentence", "digest", "_digests")
    return {name: getattr(play, name) for name in names}


def finish_instant(play: LessonPlay) -> Iterator[None]:
    """Play what's still due now of the current act, yielding after each step."""
    while play.session.act is not None and play.next_at_us() == play.now_us:
        play.step()
        yield


def indexes(library: Library, language: str | None) -> dict[str, Any]:
    """Return the index of every kind, under its name in `NAMES`."""
    return {name: index(library, kind, language) for kind, name in NAMES.items()}
