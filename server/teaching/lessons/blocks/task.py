"""The `do` block: something for the learner to achieve."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any, Self

from server.observers.language import Directive
from server.simulator.cluster.commands import Write
from server.teaching.lessons.blocks.block import Block, Translate
from server.teaching.lessons.blocks.declarations import Act, ScreenPart, Wall
from server.teaching.lessons.fields import Commands, Fields

CLAUSE_KINDS = ("now", "ever", "always", "held", "order")
HINTS_MAX = 3


@dataclass(frozen=True, slots=True)
class Clause:
    """One part of a goal, judged on its own."""

    id: str
    text: str
    kind: str
    """now, ever, always, held or order."""
    conditions: tuple[str, ...]
    for_us: int


@dataclass(frozen=True, slots=True)
class Nudge:
    """A hint for a typical wrong turn, shown while `when` holds."""

    id: str
    when: str
    after_us: int
    say: str
    misconception: str | None
    misfire: Commands
    line: int


@dataclass(frozen=True, slots=True)
class Task(Block):
    """A goal, with a solution and help on the way."""

    id: str
    goal: tuple[Clause, ...]
    need: str
    within_us: int | None
    fade: int
    allow: tuple[str, ...] | None
    forbid: tuple[str, ...]
    """First words of commands, such as `kill` or `set replication`."""
    solution: Commands
    hints: tuple[str, ...]
    nudges: tuple[Nudge, ...]
    is_impossible: bool
    """True if no commands can reach the goal and the learner should find out why. Challenges only."""
    controls: str | None = None
    """How to use the page's controls. The wall, paper and the article have none, and leave it out."""

    paper = "question"
    once_per = "step"
    is_about_cluster = True

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read a task."""
        goal = fields.records("goal", read_clause)
        if not goal:
            raise fields.error("goal", "a goal needs at least one clause.")
        hints = fields.words("hints")
        if len(hints) > HINTS_MAX:
            raise fields.error("hints", f"a step can have at most {HINTS_MAX} hints.")
        solution = fields.commands("solution")
        is_impossible = fields.flag("impossible", False)
        if not solution and not is_impossible:
            raise fields.error("solution", "list the commands that reach the goal.")
        if solution and is_impossible:
            raise fields.error("solution", "an impossible goal can't have a solution.")
        task = cls(
            id=fields.identifier("id", step),
            goal=goal,
            need=fields.choice("need", ("all", "any"), "all"),
            within_us=fields.duration("within"),
            fade=fields.whole("fade", 0, 3, 1),
            allow=fields.words("allow") if "allow" in fields else None,
            forbid=fields.words("forbid"),
            solution=solution,
            hints=hints,
            nudges=fields.records("nudges", read_nudge),
            is_impossible=is_impossible,
            controls=fields.optional_text("controls"),
        )
        if task.id != step:
            raise fields.error("id", "a do block always has its step's id: leave `id` out.")
        fields.unique("goal", [clause.id for clause in task.goal])
        fields.unique("nudges", [nudge.id for nudge in task.nudges])
        return task

    def slides(self, wall: Wall) -> None:
        """List the goal, then play the solution. A single command is no puzzle, so it's simply run."""
        commands = [each for each in self.solution if not isinstance(each.action, Directive)]
        if len(self.goal) == len(commands) == 1:
            wall.play(f"do:{self.id}", f"Run it: {self.goal[0].text}", self.goal[0].text)
            return
        kicker = "The goal: any one of these" if self.need == "any" and len(self.goal) > 1 else "The goal"
        wall.goal(kicker, [clause.text for clause in self.goal])
        if self.solution:
            wall.play(f"do:{self.id}", "Play the solution", "One solution" if len(self.goal) > 1 else "")

    def screen(self) -> list[ScreenPart]:
        """Wait until its step is done."""
        return [ScreenPart("activity", "Try it", [self.id], {"kind": "step", "ids": [self.id]})]

    def translated(self, translate: Translate, key: str) -> Block:
        """Replace the texts of the goal, the nudges, the hints and the controls."""
        own = f"do.{self.id}"
        goal = (replace(each, text=translate(f"{own}.goal.{each.id}", each.text)) for each in self.goal)
        nudges = (replace(each, say=translate(f"{own}.nudge.{each.id}", each.say)) for each in self.nudges)
        hints = (translate(f"{own}.hint.{number}", hint) for number, hint in enumerate(self.hints, 1))
        controls = self.controls and translate(f"{own}.controls", self.controls)
        return replace(self, goal=tuple(goal), nudges=tuple(nudges), hints=tuple(hints), controls=controls)

    def page(self) -> dict[str, Any]:
        """Return the task without its solution, but with what *Write* sends and the number of hints."""
        writes = [each.action for each in self.solution if isinstance(each.action, Write)]
        is_repeated = len(writes) > 1 and all(each == writes[0] for each in writes)
        return {
            "kind": self.block,
            "id": self.id,
            "goal": [{"id": clause.id, "text": clause.text} for clause in self.goal],
            "need": self.need,
            "fade": self.fade,
            "controls": self.controls,
            "key": writes[0].key if writes else None,
            "client": writes[0].client if writes else None,
            "value": writes[0].value if is_repeated else None,
            "hints": len(self.hints),
            "within_ms": None if self.within_us is None else self.within_us // 1_000,
            "allow": None if self.allow is None else list(self.allow),
            "forbid": list(self.forbid),
            "impossible": self.is_impossible,
        }

    @property
    def acts(self) -> list[Act]:
        """The solution, which has no lines if the goal is impossible."""
        return [Act("show", self.id, self.solution, self.line)]

    @property
    def misconceptions(self) -> list[tuple[str, int]]:
        """The misconceptions behind its nudges."""
        return [(each.misconception, each.line) for each in self.nudges if each.misconception]

    @property
    def par(self) -> int | None:
        """The number of commands in the solution; waiting is free."""
        if self.is_impossible:
            return None
        return sum(not isinstance(line.action, Directive) for line in self.solution)


def read_clause(fields: Fields) -> Clause:
    """Read one clause of a goal."""
    name, text = fields.identifier(), fields.text("text")
    kinds = [kind for kind in CLAUSE_KINDS if kind in fields]
    if len(kinds) != 1:
        raise fields.error(None, f"use exactly one of {', '.join(CLAUSE_KINDS)}.")
    kind, for_us = kinds[0], 0
    if kind == "held":
        own = fields.mapping("held")
        assert own is not None
        conditions: tuple[str, ...] = (own.condition("that"),)
        for_us = own.duration("for") or 0
        own.end()
    elif kind == "order":
        conditions = fields.conditions("order")
        if len(conditions) < 2:
            raise fields.error("order", "an order needs at least two conditions.")
    else:
        conditions = (fields.condition(kind),)
    return Clause(name, text, kind, conditions, for_us)


def read_nudge(fields: Fields) -> Nudge:
    """Read one nudge."""
    after_us = fields.duration("after")
    nudge = Nudge(
        fields.identifier(), fields.condition("when"), 1_000_000 if after_us is None else after_us,
        fields.text("say"), fields.misconception(), fields.commands("misfire"), fields.place.line,
    )  # fmt: skip
    if not nudge.misfire:
        raise fields.error("misfire", "list the commands that should bring up this nudge.")
    return nudge
