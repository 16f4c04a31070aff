"""The `try` block: earlier experiments under other settings, until one setting does what's asked."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Self

from server.observers.language import Expect
from server.runs.run.scenario import ScriptLine
from server.teaching.lessons.blocks.block import Block, Translate
from server.teaching.lessons.blocks.declarations import Act, ScreenPart, Wall
from server.teaching.lessons.blocks.scene import Setup
from server.teaching.lessons.blocks.sentences import Answers, Sentence, read_measured
from server.teaching.lessons.fields import Commands, Fields, Place, joined

if TYPE_CHECKING:
    from server.teaching.lessons.records import Lesson, Step


@dataclass(frozen=True, slots=True)
class Tries(Answers):
    """Settings to choose from. Each is tried in the same experiments, and its results stay on the page."""

    repeats: tuple[str, ...]
    """The experiments that each try plays first, one after another in a new run of the step's scene."""
    script: Commands
    """Commands that each try plays after them."""
    is_brief: bool = False
    """True if the captions leave out the steps that every operation takes."""
    premise: str | None = field(default=None, kw_only=True)
    """The facts that stay with it on the wall and on phones; `None` for the text above it."""
    before: Commands = field(default=(), kw_only=True)
    """Commands that each try plays first, and that have happened when the question is asked."""

    paper = "question"
    is_about_cluster = True

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read the question and the settings."""
        tries = fields.records("options", read_try, at_least=2)
        if not any(each.solves for each in tries):
            raise fields.error("options", "one option must do what's asked: give it `solves: true`.")
        repeats, script = fields.words("repeat"), fields.commands("do")
        if not repeats and not script and not all(each.script for each in tries):
            raise fields.error("repeat", "list the experiments that each try plays, or its commands in `do`.")
        is_brief, premise = fields.flag("brief", False), fields.optional_text("premise")
        use = fields.identifier("use") if "use" in fields else None
        tries = tuple(replace(each, setup=replace(each.setup, use=use)) for each in tries)
        return cls(
            tries,
            fields.text("ask"),
            repeats,
            script,
            is_brief,
            premise=premise,
            before=fields.commands("before"),
        )

    def linked(self, lesson: Lesson, step: Step) -> Block:
        """Fill in where each try begins, and what it plays: the experiments without what they claim."""
        script: list[ScriptLine] = []
        for name in self.repeats:
            experiment = lesson.experiment(name)
            if experiment is None:
                says = f"there is no run block {name!r}."
                raise Place(lesson.file, self.line).error(says, "try.repeat")
            script += [line for line in experiment.script if not isinstance(line.action, Expect)]
        script += self.script

        def begun(item: Sentence) -> Sentence:
            scene = Setup(item.setup.use) if item.setup.use else lesson.plan[step.id].start
            settings = {**scene.settings, **item.setup.settings}
            played = joined(self.before, item.script, script)
            return replace(item, setup=replace(scene, settings=settings), script=played)

        return replace(self, items=tuple(map(begun, self.items)))

    def translated(self, translate: Translate, key: str) -> Self:
        """Replace the premise, too."""
        premise = self.premise and translate(f"{key}.premise", self.premise)
        return replace(Answers.translated(self, translate, key), premise=premise)

    def slides(self, wall: Wall) -> None:
        """Let the hall choose a setting."""
        wall.choices(self.ask, self.items, has_right_answer=True)

    def screen(self) -> list[ScreenPart]:
        """Wait until a setting that does what's asked has been tried."""
        solving = [item.id for item in self.items if item.solves]
        return [ScreenPart("activity", "Try it", ["try"], {"kind": "sentence", "ids": solving})]

    def is_done(self, played: Mapping[str, bool]) -> bool:
        """Return whether the learner has found a setting that does what's asked."""
        return any(item.solves and played.get(item.id) for item in self.items)

    @property
    def acts(self) -> list[Act]:
        """The tries."""
        return [
            replace(item.act, is_brief=self.is_brief, premise_lines=len(self.before)) for item in self.items
        ]

    @property
    def misconceptions(self) -> list[tuple[str, int]]:
        """The misconceptions behind the other settings."""
        return [(item.misconception, item.line) for item in self.items if item.misconception]


def read_try(fields: Fields) -> Sentence:
    """Read one setting, or commands to give first, with what must come of it."""
    return Sentence(
        id=fields.identifier(),
        say=fields.text("text"),
        setup=Setup(settings=fields.settings()),
        script=fields.commands("do"),
        expect=fields.condition("expect"),
        line=fields.place.line,
        why=fields.text("why"),
        solves=fields.flag("solves", False),
        misconception=fields.misconception(),
        **read_measured(fields),
    )
