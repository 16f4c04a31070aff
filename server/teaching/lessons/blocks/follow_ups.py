"""The `follow_ups` block of an interview question."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Self

from server.teaching.lessons.blocks.block import Block, Translate, translated_fields
from server.teaching.lessons.blocks.declarations import ScreenPart, Wall
from server.teaching.lessons.fields import Fields


@dataclass(frozen=True, slots=True)
class FollowUps(Block):
    """Questions that an interviewer might ask next."""

    questions: tuple[dict[str, str], ...]
    """The texts `ask` and `answer` of each."""

    paper = "text"
    once_per = "file"

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read the questions with their answers."""
        pairs = fields.records(
            "questions", lambda each: {"ask": each.text("ask"), "answer": each.text("answer")}, at_least=1
        )
        return cls(pairs)

    def slides(self, wall: Wall) -> None:
        """Ask each question, then show its answer."""
        for number, pair in enumerate(self.questions, 1):
            name, title = f"follow-up/{number}", pair["ask"]
            kicker = f"Follow-up {number} of {len(self.questions)}"
            wall.poster(name, f"Ask follow-up {number}", kicker=kicker, title=title)
            wall.words(
                f"{name}/answer", "Show a strong answer", plain=pair["answer"], has_picture=False,
                paper="key", kicker=kicker, title=title,
            )  # fmt: skip

    def screen(self) -> list[ScreenPart]:
        """Give each question a screen."""
        numbers = range(1, len(self.questions) + 1)
        return [ScreenPart("follow-up", "Follow-ups", [f"follow-up-{number}"]) for number in numbers]

    def translated(self, translate: Translate, key: str) -> Block:
        """Replace the questions and answers."""
        pairs = (
            translated_fields(pair, translate, f"{key}.{number}")
            for number, pair in enumerate(self.questions, 1)
        )
        return replace(self, questions=tuple(pairs))
