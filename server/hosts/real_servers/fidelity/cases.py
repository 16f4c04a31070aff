"""Plays one case in the simulator, and then line by line on real servers.

Real servers are as slow as the machine is busy, so they get extra time wherever they're asked something.
Extra time can't make a wrong outcome right: a lost write stays lost, and an operation ends only once.
"""

from __future__ import annotations

import re
import time
from collections.abc import Callable, Collection, Iterator
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from server.hosts.real_servers.cluster import GENERAL_SETTINGS, RealCluster
from server.hosts.real_servers.fidelity.defaults import Defaults, Unread
from server.hosts.real_servers.fidelity.outcomes import (
    Invisible,
    Outcomes,
    Silent,
    real_outcomes,
    simulated_outcomes,
)
from server.hosts.real_servers.problems import NotInstalled, ServerProblem, comes_true
from server.observers.language import Expect, ExpectRefusal, Expression, Wait, WaitUntil, parse_saved
from server.runs.run.run import END_US, Run
from server.runs.run.scenario import ScriptLine
from server.runs.run.scenario_reader import read_scenario
from server.simulator.cluster.commands import Command, CommandRefused, SetSetting, refuse
from server.simulator.cluster.settings import SECOND
from server.simulator.files.text import load_text
from server.simulator.systems import System

EXTRA_SECONDS = 5.0
"""How much later than the simulator the servers may reach a state."""
WAITING_FACTOR = 6
"""A `wait until` and the end of a case get that many times more."""
SETTLING_US = 1 * SECOND
"""The time between the last line and the final comparison."""
LENGTH_US_MAX = 90 * SECOND
EXCUSE = re.compile(r"^# Not driven: (.+)$", re.MULTILINE)
"""A comment for a case that real servers can't play, although they know its commands: a power failure."""
SIMULATOR_ONLY = re.compile(r"^ *- (.+?) +# Simulator only\b", re.MULTILINE)
"""A comment behind an expectation that real servers can't show, such as `always(…)`."""


class ComparedRow(NamedTuple):
    """One thing that both clusters were asked."""

    subject: str
    real: str | None
    """The servers' answer, or None if they don't show it."""
    simulated: str
    remark: str = ""
    wanted: str | None = None
    """The answer that an expectation needs. Agreeing on another one isn't enough."""
    is_excused: bool = False
    """True if it's declared that the servers may not show it."""

    @property
    def differs(self) -> bool:
        """True if this fails its case."""
        if self.wanted not in (None, self.simulated):
            return True
        return not self.is_excused if self.real is None else self.real != self.simulated


def compare_defaults(system: System, real: Defaults, tools: Collection[str] = ()) -> list[ComparedRow]:
    """Return a row for each parameter's default, apart from those of tools that aren't among `tools`."""
    rows = []
    for name, parameter in system.parameters.items():
        if (switch := system.files[parameter.file].switch) == name or switch not in ("", *tools):
            continue
        found, default = real.get(name), parameter.default or "empty"
        if isinstance(found, Unread):
            rows.append(ComparedRow(name, None, default, found.reason, is_excused=True))
            continue
        if found not in (None, parameter.default):
            with suppress(CommandRefused):
                found = system.spelled(name, str(found))
        rows.append(ComparedRow(name, "empty" if found == "" else found, default))
    return rows


class _PlayedLine(NamedTuple):
    line: ScriptLine
    after: Outcomes
    held: bool


class DrivenCase:
    """A case that the simulator has played."""

    def __init__(self, path: Path, driver: type[RealCluster]) -> None:
        """Read and simulate a case. Raises `CommandRefused` if the file is bad."""
        self.name, text = path.stem, load_text(path)
        self.scenario, self.driver = read_scenario(text, path.name), driver
        if self.scenario.system != driver.preset():
            refuse(f"{path.name} isn't a case for {driver.title}: it needs system: {driver.preset()}.")
        run = Run(scenario=self.scenario)
        settings = run.simulation.settings
        # The servers get only what the case sets, so they run on their own defaults.
        values = run.system.values(settings)
        self._parameters = {name: str(values[name]) for name in values if name in self.scenario.settings}
        self.driver = driver.variant({**self.scenario.settings, **self._parameters})
        self._setup = [SetSetting(name, settings.value(name)) for name in GENERAL_SETTINGS]
        self._played = list(_simulate(run))
        self._simulator_only = SIMULATOR_ONLY.findall(text)
        self.unmet = [each.line.text for each in self._played if not each.held]
        """The expectations that are false in the simulator."""
        run.advance(run.now_us + SETTLING_US)
        self._end = simulated_outcomes(run)
        excuse = EXCUSE.search(text)
        self.obstacle = excuse[1] if excuse else self._find_obstacle(run.now_us)
        """The reason why real servers can't play it, or an empty text."""

    def _find_obstacle(self, length_us: int) -> str:
        if self.scenario.first_settings.nodes != len(self.driver.nodes):
            return f"A real cluster has exactly the nodes {', '.join(self.driver.nodes)}."
        try:
            self.driver()
            for name, value in self.scenario.settings.items():
                if name not in ("system", "nodes", "clients") and (name, value) != ("retries", 0):
                    self.driver.check(SetSetting(name, value))
            for line, after, _ in self._played:
                if line.at_us is not None:
                    return f"Real servers can't keep the exact time of {line.text}."
                if isinstance(line.action, Command):
                    self.driver.check(line.action)
                elif isinstance(line.action, ExpectRefusal) and line.text not in self._simulator_only:
                    self.driver.check(_command(line.action))  # A refusal here wouldn't be the servers'.
                elif isinstance(line.action, WaitUntil):
                    with suppress(Silent):  # A node that's starting will answer a moment later.
                        after.satisfy(line.action.expression)
        except (CommandRefused, NotInstalled) as problem:
            return str(problem)
        except Invisible:
            return f"The servers don't show what this line needs: {line.text}."
        return f"It would take {length_us // SECOND} s." if length_us > LENGTH_US_MAX else ""

    def drive(self) -> list[ComparedRow]:
        """Play the case on a new real cluster. Raises `ServerProblem` or `CommandRefused` if none starts."""
        with self.driver(self._parameters) as cluster:
            for command in self._setup:
                cluster.execute(command)
            player, rows = _RealPlayer(cluster, self._simulator_only), list[ComparedRow]()
            for played in self._played:
                try:
                    rows += player.play(played)
                except (CommandRefused, ServerProblem) as problem:
                    real = "refused" if isinstance(problem, CommandRefused) else "failed"
                    return [*rows, ComparedRow(played.line.text, real, "done", str(problem))]
                if rows and rows[-1].differs:  # The later lines rely on this one.
                    return [*rows, *player.beside(played.after)]
            time.sleep(SETTLING_US / SECOND)
            player.catch_up(self._end, EXTRA_SECONDS * WAITING_FACTOR)
            return [*rows, *player.beside(self._end)]


def _command(action: ExpectRefusal) -> Command:
    command = parse_saved(action.line)
    assert isinstance(command, Command)
    return command


def _simulate(run: Run) -> Iterator[_PlayedLine]:
    for number, line in enumerate(run.script.script):
        while run.script.next_line == number:
            run.script.advance(END_US, 1)
        held = all(each.held for each in run.script.expectations if each.line == number)
        yield _PlayedLine(line, simulated_outcomes(run), held)


class _RealPlayer:
    def __init__(self, cluster: RealCluster, simulator_only: Collection[str]) -> None:
        self.cluster, self.simulator_only = cluster, simulator_only
        self.seen = Outcomes([], {}, {}, [], None, [], None, None)

    def play(self, played: _PlayedLine) -> Iterator[ComparedRow]:
        action = played.line.action
        if isinstance(action, Command):
            self.cluster.execute(action)
        elif isinstance(action, Wait):
            time.sleep(action.time_us / SECOND)
            self.catch_up(played.after, EXTRA_SECONDS)
        elif isinstance(action, Expect):
            yield self._ask(played, action.expression, EXTRA_SECONDS)
        elif isinstance(action, ExpectRefusal):
            yield self._try(played, _command(action))
        elif isinstance(action, WaitUntil):
            seconds = max(action.within_us / SECOND, EXTRA_SECONDS * WAITING_FACTOR)
            yield self._ask(played, action.expression, seconds)

    def _try(self, played: _PlayedLine, command: Command) -> ComparedRow:
        """Give a command that should be refused. Real servers have words of their own, so any will do."""
        row = ComparedRow(played.line.text, "no", "yes" if played.held else "no", wanted="yes")
        if played.line.text in self.simulator_only:
            return row._replace(real=None, remark="simulator only", is_excused=True)
        try:
            self.cluster.execute(command)
        except CommandRefused as problem:
            return row._replace(real="yes", remark=str(problem))
        return row

    def _ask(self, played: _PlayedLine, condition: Expression, seconds: float) -> ComparedRow:
        def holds() -> bool:
            with suppress(Silent):
                return self.seen.satisfy(condition)
            return False

        text, simulated = played.line.text, "yes" if played.held else "no"
        row = ComparedRow(text, None, simulated, wanted="yes", is_excused=text in self.simulator_only)
        try:
            self._reaches(holds, seconds)
            row = row._replace(real="yes" if self.seen.satisfy(condition) else "no")
        except Silent as who:
            return row._replace(real="silent", remark=f"no answer from {who}")
        except Invisible:
            advice = "Ask for something that the servers show, or add the comment # Simulator only"
            return row._replace(remark="simulator only" if row.is_excused else advice)
        return row._replace(remark="false on both sides") if row.real == simulated == "no" else row

    def catch_up(self, simulated: Outcomes, seconds: float) -> None:
        """Give the servers time to get where the simulator is, unless an operation has ended differently."""

        def is_decided() -> bool:
            pairs = zip(self.seen.operations, simulated.operations, strict=False)
            has_strayed = any(real != other and real.outcome != "pending" for real, other in pairs)
            return has_strayed or self.seen.table() == simulated.table()

        self._reaches(is_decided, seconds)

    def _reaches(self, condition: Callable[[], bool], seconds: float) -> bool:
        def look() -> bool:
            self.seen = real_outcomes(self.cluster, self.seen.lost)
            return condition()

        return comes_true(look, seconds)

    def beside(self, outcomes: Outcomes) -> Iterator[ComparedRow]:
        """Yield the servers' last answers beside the simulator's."""
        real, simulated = self.seen.table(), outcomes.table()
        remarks = dict(zip(real, (each.says for each in self.cluster.clients.operations), strict=False))
        for subject in real | simulated:
            answers = real.get(subject, "absent"), simulated.get(subject, "absent")
            yield ComparedRow(subject, *answers, remarks.get(subject, ""))
