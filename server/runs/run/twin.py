"""The simulated twin of a real run: it gets the same commands at the same moments, and lists what differs.

It compares outcomes, never durations: what clients were told, what each running node shows, and who leads.
Background traffic is random, so its operations and keys are left out.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import NamedTuple

from server.observers.guarantees import Finding
from server.observers.language import parse, print_command, print_time
from server.observers.schema.nodes import NodeState
from server.observers.schema.operations import Operation
from server.observers.view.document import Patch
from server.observers.view.state import StateProjection
from server.runs.run.recording import Recording
from server.runs.run.run import Run
from server.runs.run.scenario import Scenario, ScriptLine
from server.simulator.cluster import commands, events
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.events import Event, Remark
from server.simulator.cluster.leadership import DECISIVE
from server.simulator.cluster.load import FIRST_KEYS
from server.simulator.cluster.phrases import mention
from server.simulator.cluster.quoting import in_quotes

TWIN = "-twin"
"""Added to the name of a real run, it names the twin."""
COMPARE_US = 250_000
SETTLE_US = 1_500_000
"""How long a difference must last. A real promotion or restart takes a moment; a simulated one doesn't."""
LOAD_INTERVAL_US_MIN = 50_000
"""Simulating a write takes longer than watching one, so heavy traffic would hold up the real run."""
_COMPARED = DECISIVE | {
    events.SettingChanged, events.NodeAdded, events.NodeRestarted, events.NodePaused, events.NodeResumed,
    events.EntryApplied, events.EntryRevealed, events.StoreRebuilt, events.OperationEnded,
}  # fmt: skip
"""The real events that outcomes depend on."""


class Difference(NamedTuple):
    """One question that the real servers and the simulator answer differently."""

    about: str
    real: str
    simulated: str
    actor: str | None = None
    """The node or client to point at."""
    expectation: str | None = None
    """A condition that's true of the real servers, if an expression can say it."""


@dataclass(slots=True)
class TwinCompared(Remark):
    """The differences between a real run and its twin have changed."""

    name = "twin.compared"
    differences: tuple[Difference, ...]


class Twin(Run):
    """A simulated run that follows a recording and never gets ahead of it."""

    plays_batches = False
    _added_to = frozenset({TwinCompared})

    def __init__(self, real: Scenario, tape: Recording, scenario_id: str | None = None) -> None:
        self.tape = tape
        self.differences: tuple[Difference, ...] = ()
        self._real = StateProjection(real.seed)
        self._read_count = self._given_count = 0
        """How many of the recording's events and commands it has taken in."""
        self._compare_at_us = COMPARE_US
        self._asked: dict[int | None, tuple[str, Operation]] = {}
        """Each operation that a person asked the twin for, by the recording's event of that command."""
        self._pairs: list[tuple[str, Operation, Operation]] = []
        """Its command, and the real and the simulated operation."""
        self._loaded_keys: set[str] = set()
        self._refused: list[Difference] = []
        self._since_us: dict[Difference, int] = {}
        super().__init__(scenario=replace(real, tape=None, script=()), scenario_id=scenario_id)

    # --- time ---------------------------------------------------------------------------------------

    @property
    def real_now_us(self) -> int:
        """The end of the recording. The page shows the twin's past beside that of the real run."""
        return self.tape.now_us

    @property
    def awaits_delivery(self) -> bool:
        """True at the end of a recording."""
        return not self.tape.is_live and self.now_us >= self.tape.now_us and self.next_at_us() is None

    def next_at_us(self) -> int | None:
        """Return when the next event, command or comparison is due, if the recording has come that far."""
        next_us, own_us = self._compare_at_us, self.simulation.next_at_us()
        if own_us is not None:
            next_us = min(next_us, own_us)
        if self._given_count < len(self.tape.commands):
            next_us = min(next_us, self.tape.commands[self._given_count].at_us)
        return next_us if next_us <= self.tape.now_us else None

    def step(self) -> bool:
        """Let the next thing happen; return False if the twin has to wait for the recording."""
        next_us = self.next_at_us()
        if next_us is None:
            return False
        if next_us == self.simulation.next_at_us():
            self.step_cluster()
            return True
        self.pass_time(next_us)
        self._read_tape()
        if next_us == self._compare_at_us:
            self._compare_at_us += COMPARE_US
            self._compare()
        else:
            self._given_count += 1
            self._give(self.tape.commands[self._given_count - 1])
        return True

    def advance(self, until_us: int) -> None:
        """Let everything happen that is due up to `until_us`, or up to the end of the recording."""
        super().advance(min(until_us, self.tape.now_us))

    # --- commands -----------------------------------------------------------------------------------

    def command(self, text: str) -> None:
        """Raise `CommandRefused`: all commands come from the recording."""
        raise CommandRefused("The twin only repeats what the real servers were told.")

    def _give(self, event: events.CommandAccepted) -> None:
        command, text = event.command, print_command(event.command)
        if isinstance(command, commands.CancelOperation):
            numbers = {real["id"]: own["id"] for _, real, own in self._pairs}
            if command.operation not in numbers:
                return
            command = commands.CancelOperation(numbers[command.operation])
        if isinstance(command, commands.StartLoad):
            command = replace(command, interval_us=max(command.interval_us, LOAD_INTERVAL_US_MIN))
            if command.operation_kind == "write":
                self._loaded_keys.update([command.key] if command.key else FIRST_KEYS)
        try:
            self.execute(command)
        except CommandRefused as problem:
            self._refused.append(Difference(text, "accepted", f"refused: {problem}"))
            return
        if isinstance(command, commands.OPERATIONS):
            self._asked[event.sequence] = text, self.state["operations"][str(self.simulation.operation_count)]

    def _read_tape(self) -> None:
        trace = self.tape.trace
        while self._read_count < len(trace) and (event := trace[self._read_count]).at_us < self.now_us:
            self._read_count += 1
            if type(event) in _COMPARED:
                self._real.observe(event)
            elif isinstance(event, events.OperationStarted) and event.cause in self._asked:
                self._real.observe(event)
                text, own = self._asked.pop(event.cause)
                self._pairs.append((text, self._real.state["operations"][str(event.operation)], own))

    # --- comparing ----------------------------------------------------------------------------------

    def _compare(self) -> None:
        found = [each for each in self._answers() if each.real != each.simulated]
        self._since_us = {each: self._since_us.get(each, self.now_us) for each in found}
        lasting = (each for each, since_us in self._since_us.items() if self.now_us - since_us >= SETTLE_US)
        differences = (*self._refused, *lasting)
        if differences != self.differences:
            self.differences = differences
            self.simulation.cause = None
            self.simulation.record(TwinCompared("The twin is compared with the real run.", differences))
            self._watch_new_events()

    def _answers(self) -> Iterator[Difference]:
        """Yield both answers to every question, whether or not they differ."""
        for number, (text, real, own) in enumerate(self._pairs, 1):
            outcome, value = real["outcome"], real["result"] or "none"
            yield Difference(
                text, outcome, own["outcome"], real["client"], f"op({number}).outcome == {outcome}"
            )
            is_read = real["kind"] == "read" and outcome == own["outcome"] == "ok"
            if is_read and real["key"] not in self._loaded_keys:
                expectation = f"op({number}).value == {_literal(real['result'])}"
                yield Difference(text, value, own["result"] or "none", real["client"], expectation)
        leader, own_leader = self._real.state["leaders"][0], self.state["leaders"][0]
        if self.state["settings"]["failover"] == "manual" or None in (leader, own_leader):  # Or it's chance.
            about = self.system.wording.say("the leader")
            yield Difference(
                about, leader or "none", own_leader or "none", leader, f"leader == {leader or 'none'}"
            )
        for name, node in self._real.state["nodes"].items():
            if node["state"] == self.state["nodes"][name]["state"] == "up":
                shown, own_shown = _values(node), _values(self.state["nodes"][name])
                for key in sorted({*shown, *own_shown} - self._loaded_keys):
                    expectation = f"store({name}).{key} == {_literal(shown.get(key))}"
                    values = shown.get(key, "none"), own_shown.get(key, "none")
                    yield Difference(
                        f"{mention(key)} on {name}",
                        *values,
                        name,
                        expectation if key.isidentifier() else None,
                    )

    def _additions(self, event: Event, findings: list[Finding]) -> list[Patch]:
        if not isinstance(event, TwinCompared):
            return []
        return [self.projection.amend(["differences"], [each._asdict() for each in event.differences])]

    def case(self) -> Scenario:
        """Return the run so far, without background traffic, as a case that expects what the servers did."""
        numbers = {real["id"]: number for number, (_, real, _) in enumerate(self._pairs, 1)}
        texts, at_us = [], 0
        for event in self.tape.commands[: self._given_count]:
            command = event.command
            if isinstance(command, commands.CancelOperation):
                if command.operation not in numbers:
                    continue
                command = commands.CancelOperation(numbers[command.operation])
            if not isinstance(command, commands.StartLoad | commands.StopLoad):
                texts += [_wait(event.at_us - at_us), print_command(command)]
                at_us = event.at_us
        texts.append(_wait(self.now_us - at_us))
        texts += [f"expect {each.expectation}" for each in self._answers() if each.expectation]
        script = [ScriptLine(text, parse(text, self.system), number) for number, text in enumerate(texts, 1)]
        about = "The expectations are what the real servers did."
        return replace(self.scenario, about=about, script=tuple(script))


def _values(node: NodeState) -> dict[str, str]:
    replica = node["replicas"][0]
    return {key: each["value"] for key, each in replica["store"].items()} if replica else {}


def _literal(text: str | None) -> str:
    return "none" if text is None else in_quotes(text)


def _wait(time_us: int) -> str:
    return f"wait {print_time(max(1_000, round(time_us, -3)))}"
