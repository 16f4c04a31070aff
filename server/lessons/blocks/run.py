"""The `run` block: an experiment."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Self

from server.lessons.blocks.block import Block, Translate
from server.lessons.blocks.declarations import Act, ScreenPart, Wall
from server.lessons.blocks.scene import Setup, opening
from server.lessons.fields import Commands, Fields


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

    paper = "answer"
    is_about_cluster = True

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read an experiment."""
        name, text = fields.identifier("id", step), fields.optional_text("text")
        setup = Setup(*opening(fields)) if any(name in fields for name in ("use", "set", "logs")) else None
        script = fields.commands("do")
        if not script:
            raise fields.error("do", "an experiment needs at least one command.")
        return cls(name, text, setup, script, fields.flag("brief", False))

    def slides(self, wall: Wall) -> None:
        """Play the experiment."""
        wall.play(f"run:{self.id}", f"Run it: {self.text}" if self.text else "Run it", self.text or "")

    def screen(self) -> list[ScreenPart]:
        """Share a screen with its prediction, and wait until it has run."""
        return [ScreenPart("activity", "Predict", [self.id], {"kind": "run", "ids": [self.id]})]

    def translated(self, translate: Translate, key: str) -> Block:
        """Replace the button's text."""
        return Block.translated(self, translate, f"run.{self.id}")

    def page(self) -> dict[str, Any]:
        """Return the experiment with its commands as text."""
        lines = [line.text for line in self.script]
        fresh = self.setup is not None
        return {"kind": self.block, "id": self.id, "text": self.text, "fresh": fresh, "lines": lines}

    @property
    def acts(self) -> list[Act]:
        """The experiment."""
        place = None if self.setup is None else f"run:{self.id}"
        return [Act("run", self.id, self.script, self.line, place, self.is_brief)]

    @property
    def setups(self) -> list[Setup]:
        """Its own run, if it has one."""
        return [] if self.setup is None else [self.setup]
