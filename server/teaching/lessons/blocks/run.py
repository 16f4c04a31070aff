"""The `run` block: an experiment."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, Self

from server.teaching.lessons.blocks.block import Block, Translate
from server.teaching.lessons.blocks.declarations import Act, ScreenPart, Wall
from server.teaching.lessons.blocks.scene import Setup, opening
from server.teaching.lessons.fields import Commands, Fields, Place, joined

if TYPE_CHECKING:
    from server.teaching.lessons.records import Lesson, Step


@dataclass(frozen=True, slots=True)
class Experiment(Block):
    """Commands played for the learner while the answers to questions are measured."""

    id: str
    text: str | None
    setup: Setup | None
    """How its own run begins; `None` if it continues the learner's."""
    script: Commands
    is_brief: bool = False
    """True if the captions leave out the steps that every operation takes."""
    premise_lines: int | None = None
    """How many lines of `script` come from `before`; `None` if the file doesn't say."""
    continues: bool = False
    """True if it goes on from where the experiment above it rests."""
    says: str | None = None
    """The sentence for its resting picture. With one, it takes a single press on the projector."""

    paper = "answer"
    is_about_cluster = True

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read an experiment."""
        name, text = fields.identifier("id", step), fields.optional_text("text")
        setup = Setup(*opening(fields)) if any(name in fields for name in ("use", "set", "logs")) else None
        before, script = fields.commands("before"), fields.commands("do")
        if not script:
            raise fields.error("do", "an experiment needs at least one command.")
        if before and setup is not None:
            says = "a question rests on the step's own run, so move `use`, `set` and `logs` to its `scene`."
            raise fields.error("before", says)
        premise_lines = len(before) if "before" in fields else None
        continues = fields.flag("continues", False)
        if continues and (number == 1 or setup is not None):
            raise fields.error("continues", "this needs a `run` above it, and no `use`, `set` or `logs`.")
        is_brief, sentence = fields.flag("brief", False), fields.optional_text("says")
        return cls(name, text, setup, joined(before, script), is_brief, premise_lines, continues, sentence)

    def linked(self, lesson: Lesson, step: Step) -> Self:
        """Refuse a premise that anything else in the step's own run would have to start from, or precede."""
        plan = lesson.plan[step.id]
        others = [act for act in plan.path if act.stage != f"run:{self.id}"]
        if self.premise_lines and not all(
            plan.cluster_left_by(act.name) and act.line > self.line for act in others
        ):
            says = "the step's task or other runs would start after these too. Move them to its `scene`."
            raise Place(lesson.file, self.line).error(says, "run.before")
        return self

    def slides(self, wall: Wall) -> None:
        """Play the experiment."""
        wall.play(f"run:{self.id}", f"Run it: {self.text}" if self.text else "Run it", self.text or "")

    def screen(self) -> list[ScreenPart]:
        """Share a screen with its prediction, and wait until it has run."""
        return [ScreenPart("activity", "Predict", [self.id], {"kind": "run", "ids": [self.id]})]

    def translated(self, translate: Translate, key: str) -> Block:
        """Replace the button's text, and the sentence."""
        return Block.translated(self, translate, f"run.{self.id}")

    def page(self) -> dict[str, Any]:
        """Return the experiment with its commands as text."""
        lines = [line.text for line in self.script]
        return {
            "kind": self.block, "id": self.id, "text": self.text, "fresh": self.setup is not None,
            "lines": lines, "says": self.says, "continues": self.continues,
        }  # fmt: skip

    @property
    def acts(self) -> list[Act]:
        """The experiment."""
        place = None if self.setup is None else f"run:{self.id}"
        return [
            Act(
                "run",
                self.id,
                self.script,
                self.line,
                place,
                self.is_brief,
                premise_lines=self.premise_lines or 0,
            )
        ]

    @property
    def setups(self) -> list[Setup]:
        """Its own run, if it has one."""
        return [] if self.setup is None else [self.setup]
