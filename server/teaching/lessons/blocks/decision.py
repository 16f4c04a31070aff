"""The `decide` block of an outage: take over, and compare the cost with what really happened."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Self

from server.teaching.lessons.blocks.declarations import Wall
from server.teaching.lessons.blocks.scene import Setup
from server.teaching.lessons.blocks.sentences import Sentence, read_measured
from server.teaching.lessons.blocks.tries import Tries
from server.teaching.lessons.fields import Fields


@dataclass(frozen=True, slots=True)
class Decision(Tries):
    """Choices that each continue the step's run. None is wrong, but one may be the best.

    The one that was really made counts as the one that `solves`."""

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read the question and the choices."""
        choices = fields.records("options", _read_choice, at_least=2)
        if sum(each.solves for each in choices) != 1:
            raise fields.error("options", "give `really: true` to exactly one option: what really happened.")
        if sum(each.is_best for each in choices) > 1:
            raise fields.error("options", "give `best: true` to only one option.")
        script = fields.commands("do")
        if not script and not all(each.script for each in choices):
            raise fields.error("do", "list the commands that each option plays.")
        is_brief, premise = fields.flag("brief", False), fields.optional_text("premise")
        return cls(choices, fields.text("ask"), (), script, is_brief, premise=premise)

    def slides(self, wall: Wall) -> None:
        """Let the hall decide."""
        wall.choices(self.ask, self.items, has_right_answer=False)

    def is_done(self, played: Mapping[str, bool]) -> bool:
        """Return whether the learner has made the best choice, or seen what really happened."""
        return any((item.solves or item.is_best) and played.get(item.id) for item in self.items)

    def page(self) -> dict[str, Any]:
        """Return the question, the choices, the one that was really made, and the best one."""
        really = next(each.id for each in self.items if each.solves)
        best = next((each.id for each in self.items if each.is_best), None)
        return {**Tries.page(self), "really": really, "best": best}


def _read_choice(fields: Fields) -> Sentence:
    return Sentence(
        id=fields.identifier(),
        say=fields.text("text"),
        setup=Setup(),
        script=fields.commands("do"),
        expect=fields.condition("expect"),
        line=fields.place.line,
        why=fields.text("why"),
        solves=fields.flag("really", False),
        is_from_step=True,
        is_best=fields.flag("best", False),
        **read_measured(fields),
    )
