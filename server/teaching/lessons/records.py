"""The records that a lesson consists of once its file has been read and checked, apart from its blocks."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cached_property
from itertools import dropwhile, islice, takewhile
from pathlib import Path

from server.simulator.systems.versions import FIRST_VERSION
from server.teaching.lessons.blocks.block import Block
from server.teaching.lessons.blocks.declarations import Act
from server.teaching.lessons.blocks.focus import Focus
from server.teaching.lessons.blocks.follow_ups import FollowUps
from server.teaching.lessons.blocks.questions import Question
from server.teaching.lessons.blocks.reflection import Reflection
from server.teaching.lessons.blocks.report import Report
from server.teaching.lessons.blocks.rubric import Rubric
from server.teaching.lessons.blocks.run import Experiment
from server.teaching.lessons.blocks.scene import Setup
from server.teaching.lessons.blocks.sentences import Sentence, Sentences
from server.teaching.lessons.blocks.sketch import Sketch
from server.teaching.lessons.blocks.task import Task
from server.teaching.lessons.blocks.texts import Explain, Prose
from server.teaching.lessons.blocks.whiteboard import Whiteboard
from server.teaching.lessons.marks import topics_by_step
from server.teaching.lessons.plan import StepPlan, plan_of


@dataclass(frozen=True, slots=True)
class Step:
    """One step of a lesson: a heading and the blocks under it."""

    id: str
    title: str
    blocks: tuple[Block, ...]
    line: int

    @property
    def setup(self) -> Setup | None:
        """Its scene block."""
        return next((each for each in self.blocks if isinstance(each, Setup)), None)

    @property
    def focus(self) -> Focus | None:
        """Its focus block."""
        return next((each for each in self.blocks if isinstance(each, Focus)), None)

    @property
    def task(self) -> Task | None:
        """Its do block."""
        return next((each for each in self.blocks if isinstance(each, Task)), None)

    @property
    def reflection(self) -> Reflection | None:
        """Its reflect block."""
        return next((each for each in self.blocks if isinstance(each, Reflection)), None)

    @property
    def experiments(self) -> list[Experiment]:
        """Its run blocks."""
        return [each for each in self.blocks if isinstance(each, Experiment)]

    @property
    def questions(self) -> list[Question]:
        """Its predict, observe and quiz blocks."""
        return [each for each in self.blocks if isinstance(each, Question)]

    @property
    def explains(self) -> list[Explain]:
        """Its explain blocks."""
        return [each for each in self.blocks if isinstance(each, Explain)]

    @property
    def sentences(self) -> list[Sentence]:
        """The sentences of its interview answer that can be played, or the settings to try."""
        return [item for each in self.blocks if isinstance(each, Sentences) for item in each.items]

    @property
    def begins_with_prose(self) -> bool:
        """True if text comes right under its heading."""
        return any(isinstance(each, Prose) for each in self.blocks[:1])

    @property
    def words(self) -> int:
        """The number of words in its prose."""
        return sum(each.words for each in self.blocks if isinstance(each, Prose))


@dataclass(frozen=True)
class Lesson:
    """A lesson, an interview question, a challenge or an outage."""

    kind: str
    """lesson, interview, challenge, outage, practice, or assessment for a form of the ten-question check."""
    id: str
    number: int
    """Its position in the course, from the file's name."""
    file: str
    revision: str
    """A digest of the file."""
    rev: int
    title: str
    minutes: int
    level: int
    status: str
    needs: tuple[str, ...]
    concepts: tuple[str, ...]
    misconceptions: tuple[str, ...]
    scene: str
    settings: dict[str, str | int | bool]
    seeds: tuple[int, ...]
    goal: str
    learning_path: str | None
    """The name of the learning path that begins with this lesson."""
    keep: str | None
    """The one sentence to remember, shown at the end of a lecture."""
    is_plain: bool
    """True if its page has only words, the diagram and playback until the learner explores freely."""
    clients: tuple[str, ...]
    """The names that the diagram gives client 1, 2 and so on in a plain lesson."""
    question: str | None
    source: str | None
    steps: tuple[Step, ...]
    language: str | None = None
    """The language it's translated into; `None` for the original."""
    path: Path | None = None
    """The path of its file; `None` if it was read from a string."""
    version: int = FIRST_VERSION
    """The version whose defaults its runs have."""
    has_version: bool = False
    """True if its file names the version."""
    is_legacy: bool = False
    """True if it was written for the first release, and is played with its behaviour."""
    topic: str | None = None
    """The heading under which an interview question is listed."""
    is_first: bool = False
    """True for the interview questions to practise first."""
    course: str | None = None
    """The name of an author's own course, under which a lesson is listed apart from ours."""
    added: dict[str, int] = field(default_factory=dict)
    """The `rev` that added a step, by the step's id. Somebody who finished an earlier one stays finished."""
    optional: tuple[str, ...] = ()
    """The steps that a learner only reaches by a link."""

    @cached_property
    def plan(self) -> dict[str, StepPlan]:
        """The plan of each step, by the step's id."""
        return plan_of(self)

    @cached_property
    def topics(self) -> dict[str, list[str]]:
        """The topics whose marks each step's picture may draw, by the step's id."""
        return topics_by_step(self)

    @cached_property
    def _questions(self) -> list[Question]:
        return [each for step in self.steps for each in step.questions]

    def act(self, stage: str) -> tuple[StepPlan, Act]:
        """Return the act of a stage that the lesson has, with the plan of its step."""
        return next((plan, act) for plan in self.plan.values() if (act := plan.act(stage)) is not None)

    def predictions(self, run: str) -> list[Question]:
        """Return the predictions that an experiment answers, by itself or with those that continue it."""
        runs = (each for step in self.steps for each in step.experiments)
        later = islice(dropwhile(lambda each: each.id != run, runs), 1, None)
        stages = {f"run:{run}", *(f"run:{each.id}" for each in takewhile(lambda each: each.continues, later))}
        return [each for each in self._questions if each.is_prediction and not stages.isdisjoint(each.stages)]

    def required_steps(self) -> list[Step]:
        """Return the steps that it takes to finish the lesson."""
        return [step for step in self.steps if step.id not in self.optional]

    def step(self, name: str) -> Step | None:
        """Return the step with this id, or `None`."""
        return next((each for each in self.steps if each.id == name), None)

    @property
    def challenge(self) -> Task | None:
        """The task of a challenge; `None` for lessons and interview questions."""
        return self.steps[0].task if self.kind == "challenge" else None

    def blocks(self) -> Iterator[Block]:
        """Yield the blocks of all steps."""
        for step in self.steps:
            yield from step.blocks

    def questions(self) -> list[Question]:
        """Return the questions of all steps."""
        return list(self._questions)

    def question_named(self, name: str) -> Question | None:
        """Return the question with this id, or `None`."""
        return next((each for each in self.questions() if each.id == name), None)

    def experiment(self, name: str) -> Experiment | None:
        """Return the experiment with this id, or `None`."""
        return next((run for step in self.steps for run in step.experiments if run.id == name), None)

    def sentence(self, name: str) -> Sentence | None:
        """Return the sentence of an interview answer with this id, or `None`."""
        return next((item for step in self.steps for item in step.sentences if item.id == name), None)

    @property
    def short_answer(self) -> list[Sentence]:
        """The sentences of an interview question's paragraph."""
        blocks = (each for each in self.blocks() if isinstance(each, Sentences))
        return [item for each in blocks if each.block == "short_answer" for item in each.items]

    @property
    def outline(self) -> list[list[Sentence]]:
        """The short answer's sentences by heading; empty unless it begins with one."""
        points: list[list[Sentence]] = []
        for item in self.short_answer:
            if item.heading:
                points.append([])
            if not points:
                return []
            points[-1].append(item)
        return points

    @property
    def sketch(self) -> Sketch | None:
        """The picture that the short answer ends on."""
        sketches = [each.sketch for each in self.blocks() if isinstance(each, Sentences) and each.sketch]
        return sketches[-1] if sketches else None

    @cached_property
    def whiteboard_steps(self) -> list[str]:
        """The steps whose paths its whiteboard block draws; empty if it has none."""
        until = next((each.until for each in self.blocks() if isinstance(each, Whiteboard)), None)
        return [] if until is None else [*(each.step.id for each in self.plan[until].earlier), until]

    @property
    def said(self) -> list[Sentence]:
        """The sentences of an interview question's paragraph, and of what it hides."""
        return [item for each in self.blocks() if type(each) is Sentences for item in each.items]

    @property
    def paragraph(self) -> str:
        """An interview question's answer, to be said aloud."""
        return " ".join(item.say for item in self.short_answer)

    @property
    def rubric(self) -> Rubric | None:
        """Its rubric block."""
        return next((each for each in self.blocks() if isinstance(each, Rubric)), None)

    @property
    def follow_ups(self) -> FollowUps | None:
        """Its follow_ups block."""
        return next((each for each in self.blocks() if isinstance(each, FollowUps)), None)

    @property
    def report(self) -> Report | None:
        """The report block of an outage."""
        return next((each for each in self.blocks() if isinstance(each, Report)), None)


@dataclass(frozen=True, slots=True)
class Misconception:
    """A common wrong belief that lessons confront."""

    id: str
    belief: str
    tempting: str
    lesson: str | None
    step: str | None


@dataclass(frozen=True, slots=True)
class Term:
    """A technical term, with its name in other systems."""

    term: str
    says: str
    aliases: dict[str, str]
    also: tuple[str, ...] = ()
    """Its other names."""
    near: tuple[str, ...] = ()
    """Words that people use for it, although they don't mean quite the same."""

    @property
    def synonyms(self) -> list[str]:
        """All the words that stand for it in a search or a candidate's answer; empty if it has no others."""
        return [self.term, *self.also, *self.near] if self.also or self.near else []
