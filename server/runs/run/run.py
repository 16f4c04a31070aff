"""A run: the cluster together with its script, its visible state, its judges and its narrator.

Rooms, lessons and the command line all use `Run`. It moves time and carries out commands. Its base class,
`Pipeline`, turns the cluster's events into steps.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Mapping
from dataclasses import replace
from typing import Any, ClassVar

from server.observers.guarantees.schema import LifeLine
from server.observers.language import (
    Directive,
    Expression,
    compile_condition,
    compile_expression,
    parse,
    print_command,
)
from server.observers.schema.cluster import ClusterState
from server.observers.view.abridged import abridged
from server.observers.view.state import blank_state
from server.runs.run.branches import TimedCommand
from server.runs.run.causes import Causes
from server.runs.run.frames import FindingFrame, Reason, ScriptFrame, StartFrame
from server.runs.run.pipeline import Pipeline
from server.runs.run.scenario import Scenario
from server.runs.run.script_player import ScriptPlayer
from server.simulator.cluster import Simulation
from server.simulator.cluster.commands import CHANGES, Command, CommandRefused, SetSetting
from server.simulator.systems.versions import VERSION

LEDGER_LINES = 100
"""How many of the newest writes a ledger has."""
LOST_LINES = 500
"""How many lost writes it has besides, however old they are."""
END_US = 24 * 3600 * 1_000_000
"""A run ends after a day of virtual time."""
OPENING_STEPS_MAX = 50
"""How many steps of a script are played before the run is first shown. The room plays the rest, taking turns
with other rooms."""
BATCH_STEPS = 100
"""The most steps in a batch. They take a few milliseconds."""
STRIDE_US = 20_000
"""The longest stride, in virtual time. A caption that begins within it is noticed that much later."""


class Run(Pipeline):
    """One run. Time moves only through `advance`, `step` and `play_script`."""

    ended: ClassVar[deque[dict[str, Any]] | None] = None
    """If a server sets this, it gets the attributes of each run that has ended, to drop them in slices."""

    plays_batches = True
    """False for a kind of run that looks at the cluster or its clock after every event."""

    def __init__(
        self,
        seed: int = 1,
        settings: Mapping[str, str | int | bool] | None = None,
        scenario: Scenario | None = None,
        operations_shown: int = 200,
        scenario_id: str | None = None,
        *,
        is_drawn: bool = True,
    ) -> None:
        scenario = scenario or Scenario(seed=seed, settings=dict(settings or {}), version=VERSION)
        self.notice = scenario.warning
        """A message for the visitor: why the script stopped, or skips a line."""
        self.fixed: tuple[str, ...] = ()
        """Settings that commands no longer change, because this run measures what they do."""
        self.plain_operation: int | None = None
        """The operation that loses its own acknowledge policy, because this run measures another one."""
        self.commands: list[TimedCommand] = []
        """All commands, including the script's. With seed and settings, they reproduce the run."""
        self.leaders_at_commands: list[str | None] = []
        """For each of them, the leader of the first shard at that moment."""
        super().__init__(scenario, scenario_id, operations_shown, is_drawn)
        self.script = ScriptPlayer(self, self.scenario.script)

    def __del__(self) -> None:
        """Pass the run's parts on to a server that asks for them."""
        if self.ended is not None:
            self.ended.append(vars(self))

    # --- time ---------------------------------------------------------------------------------------

    @property
    def real_now_us(self) -> int | None:
        """The time that the run has to keep up with, if servers that are running set its pace."""
        return self.feed.tape.now_us if self.feed is not None and self.feed.tape.is_live else None

    @property
    def awaits_delivery(self) -> bool:
        """True if time should stand still until a person delivers a message."""
        return self.simulation.awaits_delivery and self.script.is_done

    def next_at_us(self) -> int | None:
        """Return when the next thing is due, in the cluster or in the script."""
        cluster_us, script_us = self.simulation.next_at_us(), self.script.next_at_us()
        if cluster_us is None or script_us is None:
            return script_us if cluster_us is None else cluster_us
        return min(cluster_us, script_us)

    def step(self) -> bool:
        """Let the next thing happen; return False if nothing is left."""
        next_us = self.next_at_us()
        if next_us is None:
            return False
        if self.script.is_done:
            self.step_cluster()
        else:
            self._play_script(next_us, 1)
        return True

    def step_cluster(self) -> None:
        """Let the next thing in the cluster happen, whatever is due in the script."""
        self.simulation.may_split = self._is_unobserved
        self.simulation.step()
        self._watch_new_events()

    @property
    def _is_unobserved(self) -> bool:
        return self.plays_batches and not self._watched and self.script.is_done

    def play_batch(self, until_us: int, steps_max: int = BATCH_STEPS) -> int:
        """Take some of the steps that are due up to `until_us`, if that's possible, and return how many.

        The cluster takes them all before the rest of the run sees their events. That's faster than taking
        turns, and the outcome is the same: a batch ends wherever anybody would look at the cluster."""
        if self._watched or not self.plays_batches or not isinstance(self.simulation, Simulation):
            return 0
        until_us = min(until_us, self.script.idle_until_us)
        if self.meter.due_us is not None:
            until_us = min(until_us, self.meter.due_us - 1)
        self.simulation.may_split = self._is_unobserved
        steps = self.simulation.run_routine(until_us, min(steps_max, BATCH_STEPS))
        self._watch_new_events()
        return steps

    def stride(self, until_us: int) -> None:
        """Take the next step or, if there's nothing to see but heavy background traffic, a batch of those
        that are due up to `until_us`."""
        if self._is_fast_forwarding:
            steps = self.play_batch(until_us)
        else:
            steps = self._is_all_traffic and self.play_batch(
                min(until_us, self.now_us + STRIDE_US), BATCH_STEPS // 2
            )
        if not steps:
            self.step()

    @property
    def _is_all_traffic(self) -> bool:
        if not self.plays_batches or self.meter.due_us is None or self.projection.has_asked_operations:
            return False
        return bool(self.state["settings"]["delivery"] != "by-hand")

    def advance(self, until_us: int) -> None:
        """Let everything happen that is due up to `until_us`.

        Watchers don't see the end of this stretch: if they did, a room's ticks would change what they find.
        """
        while (next_us := self.next_at_us()) is not None and next_us <= until_us:
            if not self.play_batch(until_us):
                self.step()
        self.simulation.run_until(until_us)

    def pass_time(self, until_us: int) -> None:
        """Move the clock to a moment before which nothing is due, and let watchers see it."""
        self.simulation.run_until(until_us)
        self._watch_time()

    # --- commands -----------------------------------------------------------------------------------

    def command(self, text: str) -> None:
        """Parse a command and carry it out. Raises `CommandRefused` (`LanguageError` for a syntax error)."""
        action = parse(text, self.system)
        if not isinstance(action, Command):
            raise CommandRefused("wait and expect only work in a scenario. Here, just let the run play.")
        self._watch_time()
        self.execute(action)

    def execute(self, command: Command | Directive) -> None:
        """Carry out a command now."""
        assert isinstance(command, Command)
        self.system.check(command)
        if isinstance(command, SetSetting):
            if command.setting in self.fixed:
                return
            command = self.system.translate(command, self.simulation.settings)
        if isinstance(command, CHANGES) and self.simulation.operation_count + 1 == self.plain_operation:
            command = replace(command, replication=None)
        next_us = self.simulation.next_at_us()
        is_between = next_us is not None and next_us <= self.now_us
        after = self.event_count - 1 if is_between else None
        self.simulation.execute(command)
        self.leaders_at_commands.append(self.state["leaders"][0])
        self.commands.append(TimedCommand(self.now_us, print_command(command), after))
        self._watch_new_events()

    def play_script(self, until_us: int = END_US) -> None:
        """Play the scenario's script to its end or to `until_us`. Raises `CommandRefused`."""
        self.script.advance(until_us)

    def play_opening(self) -> None:
        """Play what the script begins with, so that it's done when the run is first shown."""
        self._play_script(0, OPENING_STEPS_MAX)

    def _play_script(self, until_us: int, steps_max: int | None = None) -> None:
        """Play the script; if the cluster refuses a command, stop it and say so."""
        try:
            self.script.advance(until_us, steps_max)
        except CommandRefused as problem:
            self.notice = f"The scenario stopped: {problem}"

    # --- what pages show ----------------------------------------------------------------------------

    @property
    def start(self) -> StartFrame:
        """The seed, settings and scenario the run began with."""
        scenario = self.scenario
        return {"seed": scenario.seed, "settings": scenario.settings, "scenario": self.scenario_id}

    @property
    def recipe_id(self) -> str | None:
        """The item of *Try this* that the run follows, as only a playground's can."""
        return None

    @property
    def is_sampled(self) -> bool:
        """True if the steps are samples of heavy traffic (`sampling.py`), as only a lesson's can be."""
        return False

    def page_state(self) -> tuple[int, Mapping[str, Any]]:
        """Return the sequence number of the last step, and the state that a page goes on from."""
        return self.event_count - 1, abridged(self.state)

    def blank_state(self) -> ClusterState:
        """Return the visible state before the first event."""
        return blank_state(self.scenario.seed, self.scenario.system)

    @property
    def script_frame(self) -> ScriptFrame | None:
        """The script's lines and which of them are done.

        `None` if there is nothing to follow: no script, or one that only prepares the cluster.
        """
        if not any(isinstance(line.action, Directive) for line in self.scenario.script):
            return None
        return {
            "title": self.scenario.title,
            "about": self.scenario.about,
            "broken": self.script_broken,
            "lines": [
                {"text": line.text, "done": number < self.script_done}
                for number, line in enumerate(self.scenario.script)
            ],
        }

    @property
    def script_done(self) -> int:
        """How many lines of the script are done."""
        return self.script.next_line

    @property
    def script_broken(self) -> list[int]:
        """The lines whose expectation failed, counted from 0."""
        return [each.line for each in self.script.expectations if not each.held]

    @property
    def memory(self) -> dict[str, Any]:
        """The learner's actions so far, if the run is part of a lesson; else empty."""
        return {}

    @property
    def lesson(self) -> dict[str, Any] | None:
        """The learner's progress, if the run is part of a lesson."""
        return None

    @property
    def results(self) -> int:
        """How many results this run has had for a learner to look at. The room stops at each one."""
        return 0

    # --- questions ----------------------------------------------------------------------------------

    def evaluate(self, text: str) -> Any:
        """Return the value of an expression now. Raises `CommandRefused`.

        `ever(…)` and `always(…)` start from now. To cover the whole run, call `watch` before it.
        """
        return compile_expression(text).evaluate(self.facts())

    def holds(self, expression: Expression) -> bool:
        """Return whether a compiled condition is true now."""
        return expression.holds(self.facts())

    def condition(self, text: str) -> Expression:
        """Compile a condition and watch it from now on."""
        expression = compile_condition(text)
        self.watch(expression)
        return expression

    def watch(self, expression: Expression) -> None:
        """Let an expression see every event from now on, for `ever`, `always` and `held`."""
        if expression.watched:
            self.attach(expression)

    def ledger(self) -> list[LifeLine]:
        """Return the newest writes and the lost ones, newest first: where each went, and its fate."""
        writes = [each["id"] for each in self.state["operations"].values() if each["kind"] != "read"]
        numbers = sorted({*writes[-LEDGER_LINES:], *list(self._lost_us)[-LOST_LINES:]}, reverse=True)
        lines = [line for number in numbers if (line := self.judges.ledger.line(number))]
        for line in lines:
            if line["operation"] in self._lost_us:
                line["lost_us"] = self._lost_us[line["operation"]]
        return lines

    def lost_count_at(self, at_us: int) -> int:
        """Return how many of the writes that are lost now had been found lost by a moment."""
        return sum(lost_us <= at_us for lost_us in self._lost_us.values())

    def evidence(self, promise: str) -> list[FindingFrame]:
        """Return each breach of a promise: a sentence, and the operations involved, earliest first.

        Raises `CommandRefused` for an unknown promise.
        """
        verdicts = self.judges.verdicts()
        if promise not in verdicts:
            raise CommandRefused(f"There is no promise called {promise}. Promises: {', '.join(verdicts)}.")
        return [
            {"says": self.system.wording.say(finding.says), "operations": list(finding.operations)}
            for finding in self.judges.evidence(promise)
        ]

    def why(self, sequence: int | None, operation: int | None = None) -> list[Reason]:
        """Return the chain of causes of an event, from the command or timer that started it.

        If you pass an operation, or if a write was lost at this event, return the story of that write.
        Raises `CommandRefused` if there is no such event or write.
        """
        return Causes(self, self._tellings, self._lasting, self._lost_at).why(sequence, operation)
