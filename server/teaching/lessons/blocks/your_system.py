"""The `your_system` block: what real systems do where the lesson's answer isn't everybody's."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Self

from server.simulator.systems import SYSTEMS
from server.teaching.lessons.blocks.declarations import ScreenPart, Wall
from server.teaching.lessons.blocks.scene import Setup
from server.teaching.lessons.blocks.sentences import Answers, Sentence, read_sentence
from server.teaching.lessons.fields import Fields

SCENE = "three-nodes"
"""The scene that these runs begin with. The lesson's own has settings that a real system may not have."""


@dataclass(frozen=True, slots=True)
class YourSystem(Answers):
    """One question, and each system's answer with the run that proves it."""

    once_per = "file"

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read the question and the answers."""
        return cls(fields.records("answers", _read_answer, at_least=2), fields.text("ask"))

    def slides(self, wall: Wall) -> None:
        """Play each system's answer."""
        self._play(wall, self.ask, has_marks=False, heading=self.ask)

    def screen(self) -> list[ScreenPart]:
        """Join the screen before it."""
        return [ScreenPart("text")]

    def is_done(self, played: Mapping[str, bool]) -> bool:
        """Return True: nobody has to play a system that they don't use."""
        return True


def _read_answer(fields: Fields) -> Sentence:
    answer = read_sentence(fields)
    if answer.id not in SYSTEMS:
        raise fields.error("id", f"name a system: {', '.join(SYSTEMS)}.")
    settings = {"system": answer.id, "clients": 1, **answer.setup.settings}
    return replace(answer, setup=Setup(answer.setup.use or SCENE, settings, answer.before), before=())
