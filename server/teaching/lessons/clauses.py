"""Watches a goal in a live run: its clauses, and the nudges for typical wrong turns.

Every `observe` here is called with the run's facts after each event of the cluster. Nothing reads a clock.
"""

from __future__ import annotations

from server.observers.language import Expression, compile_condition, print_time
from server.observers.language.facts import Facts
from server.teaching.lessons.blocks.task import Clause, Nudge, Task


class WatchedCondition:
    """A condition that observes every event, as `ever(…)` and `held(…)` need."""

    def __init__(self, text: str) -> None:
        self.expression: Expression = compile_condition(text)

    def observe(self, facts: Facts) -> bool:
        """Take in the current facts; return whether the condition holds."""
        # Observe first: `and` skips its second part, which must not miss an event.
        self.expression.observe(facts)
        return self.expression.holds(facts)


class ClauseWatch:
    """The state of one clause of a goal."""

    def __init__(self, clause: Clause) -> None:
        self.clause = clause
        self.is_held = False
        self._conditions = [WatchedCondition(_text(clause, condition)) for condition in clause.conditions]
        self._passed = 0
        """How many conditions of an `order` clause have come true."""

    @property
    def is_broken(self) -> bool:
        """True if it can no longer come true in this run."""
        return self.clause.kind == "always" and not self.is_held

    def observe(self, facts: Facts) -> None:
        """Take in the current facts."""
        if self.clause.kind != "order":
            self.is_held = self._conditions[0].observe(facts)
            return
        for place, condition in enumerate(self._conditions):
            holds = condition.observe(facts)
            if place == self._passed and holds:
                self._passed += 1
        self.is_held = self._passed == len(self._conditions)


def _text(clause: Clause, condition: str) -> str:
    if clause.kind == "held":
        return f"held({condition}, {print_time(clause.for_us)})"
    return f"{clause.kind}({condition})" if clause.kind in ("ever", "always") else condition


class NudgeWatch:
    """The state of one nudge, which shows once its condition has held for long enough."""

    def __init__(self, nudge: Nudge) -> None:
        self.nudge = nudge
        self.is_on = False
        self._condition = WatchedCondition(nudge.when)
        self._since_us: int | None = None

    def observe(self, facts: Facts) -> None:
        """Take in the current facts."""
        if not self._condition.observe(facts):
            self._since_us, self.is_on = None, False
            return
        if self._since_us is None:
            self._since_us = facts.now_us
        self.is_on = facts.now_us - self._since_us >= self.nudge.after_us


class TaskWatch:
    """The state of a do block, counted from when its step began."""

    def __init__(self, task: Task, start_us: int) -> None:
        self.task = task
        self.start_us = start_us
        self.clauses = [ClauseWatch(clause) for clause in task.goal]
        self.nudges = [NudgeWatch(nudge) for nudge in task.nudges]
        self.reached_us: int | None = None
        self.is_late = False

    @property
    def nudge(self) -> Nudge | None:
        """The first nudge that applies; `None` once the goal is reached."""
        if self.reached_us is not None:
            return None
        return next((watch.nudge for watch in self.nudges if watch.is_on), None)

    def observe(self, facts: Facts) -> bool:
        """Take in the current facts; return whether the goal was reached just now."""
        for clause in self.clauses:
            clause.observe(facts)
        for nudge in self.nudges:
            nudge.observe(facts)
        if self.reached_us is not None:
            return False
        within_us = self.task.within_us
        self.is_late = within_us is not None and facts.now_us - self.start_us > within_us
        held = [clause.is_held for clause in self.clauses]
        if self.is_late or not (all(held) if self.task.need == "all" else any(held)):
            return False
        self.reached_us = facts.now_us
        return True

    def status(self) -> tuple[object, ...]:
        """Return everything a learner can see of the task, to detect changes."""
        clauses = tuple((clause.is_held, clause.is_broken) for clause in self.clauses)
        return clauses, self.reached_us, self.is_late, self.nudge
