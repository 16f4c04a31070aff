"""The Python API: a cluster to give commands to, and sweeps. `docs/python.md` shows how to use it.

Programs import its names from `server`.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from functools import wraps
from html import escape
from os import PathLike
from pathlib import Path
from typing import Any, ParamSpec, Self

from server.observers.guarantees import Verdict
from server.observers.language import Expect, WaitUntil, compile_condition, compile_expression
from server.observers.language.vocabulary import TIME
from server.observers.view.abridged import abridged
from server.runs.explore.sweeps.command import collect, play_one
from server.runs.explore.sweeps.metrics import Sample
from server.runs.explore.sweeps.results import list_runs
from server.runs.explore.sweeps.sweep import Sweep, read_sweep
from server.runs.run.outcome import outcome_of
from server.runs.run.run import END_US, Run
from server.runs.run.scenario import Scenario, ScriptLine
from server.runs.run.scenario_reader import building_scenario
from server.runs.run.scenario_writer import write_scenario
from server.runs.run.script_player import ScriptPlayer
from server.runs.run.streamed_run import OPERATIONS_KEPT, StreamedRun
from server.runs.sharing import replay
from server.runs.why.explanation import Explanation, WhyQuestion, explain
from server.simulator.cluster import Simulation
from server.simulator.cluster.candidacies import who_can_win
from server.simulator.cluster.commands import CommandRefused as CommandRefused
from server.simulator.cluster.phrases import counted, timestamp
from server.simulator.cluster.settings import SETTINGS
from server.simulator.files.text import UnreadableFile
from server.simulator.systems import PARAMETERS
from server.simulator.systems.versions import VERSION
from server.work import Result, finish

PAGE_EVENTS = 10_000
"""How many of the newest events a page plays."""
FRAME_HEIGHT_PX = 620
_DOTTED = {name.replace(".", "_"): name for name in PARAMETERS if "." in name}
"""Parameters such as `min.insync.replicas`, by their spelling as a keyword."""

Arguments = ParamSpec("Arguments")


class ExpectationFailed(CommandRefused):
    """An `expect` was false, or a `wait until` ran out of time."""


class SweepInterrupted(KeyboardInterrupt):
    """Ctrl-C during a sweep. `rows` has the runs that had finished."""

    def __init__(self, rows: list[dict[str, Any]]) -> None:
        super().__init__(f"This exception's .rows has the results of {counted(len(rows), 'run')}.")
        self.rows = rows


def _with_plain_errors(function: Callable[Arguments, Result]) -> Callable[Arguments, Result]:
    """Raise each refusal as a new one, so that its traceback doesn't lead through the simulator."""

    @wraps(function)
    def call(*arguments: Arguments.args, **keywords: Arguments.kwargs) -> Result:
        try:
            return function(*arguments, **keywords)
        except CommandRefused as problem:
            says = problem.reason if isinstance(problem, UnreadableFile) else str(problem)
            kind = ExpectationFailed if isinstance(problem, ExpectationFailed) else CommandRefused
        raise kind(says)

    return call


class Cluster:
    """A simulated cluster. Its time moves only when you tell it to wait.

    Write a setting's dashes and dots as underscores: `Cluster("kafka", min_insync_replicas=2)`. Anything
    invalid raises `CommandRefused`."""

    @_with_plain_errors
    def __init__(self, system: str = "textbook", *, seed: int = 1, title: str = "Untitled", **settings: Any):
        self._scenario = _scenario(system=system, seed=seed, title=title, settings=_settings(settings))
        self._run: _ToldRun | None = _ToldRun(self._scenario).play()

    @_with_plain_errors
    def do(self, *commands: str | Iterable[str]) -> Self:
        """Give commands, one a line, such as `write x 1`, `kill leader` or `wait 5s`. Return the cluster.

        If one is refused or its condition fails, the cluster stays as it was before the call."""
        script = _scenario(system=self._scenario.system, script=_lines(commands)).script
        if skipped := next((line.refusal for line in script if line.refusal), None):
            raise CommandRefused(skipped)
        run = None if any(map(_looks_back, script)) else self._played()
        after = replace(self._scenario, script=self._scenario.script + script)
        self._run = None  # After a refusal or Ctrl-C, the earlier commands are played again.
        self._run = _ToldRun(after).play() if run is None else run.play(script)
        self._scenario = after
        return self

    @_with_plain_errors
    def ask(self, expression: str) -> Any:
        """Return the value of an expression now, such as `leader` or `store(B).x`. Times are in ms."""
        compiled = compile_expression(expression)
        if compiled.watched:  # `ever`, `always` and `held` have to see the run from its start.
            run = _ToldRun(self._scenario)
            run.watch(compiled)
        value = compiled.evaluate((run.play() if compiled.watched else self._played()).facts())
        return value / 1000 if compiled.kind is TIME and value is not None else value

    @_with_plain_errors
    def who_can_win(self) -> list[str]:
        """Return the nodes that lead, or would if only their timer ran out now. This changes nothing."""
        simulation = self._played().simulation
        assert isinstance(simulation, Simulation)
        return [node for node, each in finish(who_can_win(simulation)).items() if each.wins]

    def verdicts(self) -> dict[str, Verdict]:
        """Return the judges' verdict on each promise, such as `durable` or `linearizable`."""
        run = self._played()
        judges, say = run.judges, run.system.wording.say
        judges.check_linearizability()
        return {
            name: Verdict(say(each.title), each.held, say(each.says), say(each.brief))
            for name, each in judges.verdicts().items()
        }

    def story(self) -> str:
        """Return the narration so far, one line for each thing that happened."""
        return "\n".join(f"{timestamp(at_us):>10}  {text}" for at_us, text in self._played().story)

    def summary(self) -> str:
        """Return the sentence under the picture: what came of the last command."""
        summary = self._played().summarizer.summary or {"text": "Nothing has happened yet."}
        return str(summary.get("named", summary["text"]))

    @_with_plain_errors
    def why(self, condition: str | None = None) -> Explanation:
        """Explain the summary, or a condition that holds now, such as `lost > 0`.

        The answer's `causes` are the commands without which it doesn't happen, and `says` tells how."""
        if condition is not None and not isinstance(condition, str):
            raise CommandRefused('Give the condition as a text, for example why("lost > 0").')
        if condition is not None and self.ask(compile_condition(condition).text) is not True:
            raise CommandRefused(f"{condition} doesn't hold now, so there's nothing to explain.")
        return finish(explain(self._played(), WhyQuestion(condition=condition)))

    def outcome(self) -> dict[str, Any]:
        """Return the nodes, logs, operations and guarantees, as `run --json` prints them."""
        run = _ToldRun(self._scenario, has_fingerprint=True).play()
        return outcome_of(run, run.trace_sha256)

    def save(self, path: str | PathLike[str]) -> None:
        """Write the run as a page that plays offline (`.html`), or as a scenario file (`.yaml`)."""
        target = Path(path)
        if target.suffix.lower() not in (".html", ".htm", ".yaml", ".yml"):
            raise CommandRefused(f"Can't tell what {target.name} should be. End its name in .html or .yaml.")
        text = self._page() if target.suffix.lower() in (".html", ".htm") else write_scenario(self._scenario)
        target.write_text(text, "utf-8")

    def __repr__(self) -> str:
        leader, lost = self.ask("leader"), self.ask("lost")
        leads = f"{leader} leads" if leader else "no leader"
        return (
            f"<Cluster {self._scenario.system} at {timestamp(self._played().now_us)}: {leads}, "
            f"{counted(lost, 'write')} lost>"
        )

    def _repr_html_(self) -> str:
        """Return the diagram for a notebook. Its frame keeps it apart from the notebook and from others."""
        return (
            f'<iframe sandbox="allow-scripts" title="Diagram of the cluster" width="100%" '
            f'height="{FRAME_HEIGHT_PX}" style="border: 0" srcdoc="{escape(self._page(opens_at_end=True))}">'
            "</iframe>"
        )

    def _played(self) -> _ToldRun:
        """Return the run, with every command so far."""
        if self._run is None:
            self._run = _ToldRun(self._scenario).play()
        return self._run

    def _page(self, *, opens_at_end: bool = False) -> str:
        """Play the run again, this time with all that the diagram shows."""
        run = Run(scenario=self._scenario)
        state, first = run.blank_state(), self._played().event_count - PAGE_EVENTS
        if first > 0:
            with run.fast_forward():
                while run.event_count < first and not run.script.is_done:
                    run.script.advance(END_US, 100)
                    run.take_steps()
            state = json.loads(json.dumps(abridged(run.state)))
        run.play_script()
        history = {"state": state, "steps": run.take_steps()}
        return "".join(finish(replay.write_page(run, history, replay.renderer(), opens_at_end=opens_at_end)))


@_with_plain_errors
def sweep(
    script: str | Iterable[str],
    *,
    vary: Mapping[str, Iterable[Any]] | None = None,
    seeds: int = 1,
    measure: Iterable[str] | None = None,
    system: str = "textbook",
    seed: int = 1,
    progress: bool = True,
    **settings: Any,
) -> list[dict[str, Any]]:
    """Play a script for each combination of values and each seed, and return one row for each run.

    A name in `vary` is a setting, or a variable that the script uses as `${rate}`. `measure` names
    metrics or expressions. Anything invalid raises `CommandRefused`, and Ctrl-C raises `SweepInterrupted`."""
    vary = {} if vary is None else vary
    if not isinstance(vary, Mapping):
        raise CommandRefused('vary: say what to vary, for example vary={"nodes": [2, 3, 5]}.')
    document = {
        "version": VERSION, "system": system, "seed": _plain(seed), "seeds": _plain(seeds),
        "vary": _settings(vary),
        "settings": _settings(settings), "script": _lines([script]),
    }  # fmt: skip
    if measure is not None:
        document["measure"] = [measure] if isinstance(measure, str) else _plain(measure)
    checked = read_sweep(json.dumps(document, default=str, ensure_ascii=False), "sweep")
    runs = (play_one(checked.scenario(number), checked.metrics) for number in range(checked.run_count))
    samples: list[Sample] = []
    try:
        collect(checked, runs, samples, progress=progress)
    except KeyboardInterrupt:
        raise SweepInterrupted(_rows(checked, samples, vary)) from None
    return _rows(checked, samples, vary)


def _rows(checked: Sweep, samples: list[Sample], vary: Iterable[str]) -> list[dict[str, Any]]:
    """Return a row for each run, with the varied names as the caller spelled them."""
    rows = list_runs(checked, samples)
    if any(isinstance(line.action, Expect | WaitUntil) for line in checked.scenario(0).script):
        by_point = sorted(range(len(samples)), key=lambda number: number % len(checked.points))
        for row, number in zip(rows, by_point, strict=True):
            row["held"] = not samples[number].failed
    given = {_setting_name(name): name for name in vary}
    return [{given.get(name, name): value for name, value in row.items()} for row in rows]


class _ToldRun(StreamedRun):
    """A run that keeps its narration, and can go on with a further script."""

    keeps_summary = True

    def __init__(self, scenario: Scenario, *, has_fingerprint: bool = False) -> None:
        super().__init__(scenario, has_fingerprint=has_fingerprint, operations_kept=OPERATIONS_KEPT)
        self.story: list[tuple[int, str]] = []

    def narration(self, from_us: int, until_us: int) -> list[str]:
        """Return what was narrated in a stretch of time."""
        return [text for at_us, text in self.story if from_us <= at_us <= until_us]

    def play(self, script: tuple[ScriptLine, ...] | None = None) -> Self:
        """Play a script, or else the scenario's, to its end. Raises `CommandRefused` if any of it fails."""
        if script is not None:
            self.script = ScriptPlayer(self, script)
        try:
            for steps in self.stretches():
                self.story += ((each["at_us"], each["text"] or "") for each in steps)
        except CommandRefused:
            self._refuse_failed_condition()  # It came first, and is the likely cause.
            raise
        self._refuse_failed_condition()
        if not self.script.is_done:
            raise CommandRefused("A run lasts a day at most. Wait for less.")
        return self

    def _refuse_failed_condition(self) -> None:
        if failed := next((each for each in self.script.expectations if not each.held), None):
            raise ExpectationFailed(f"This condition failed: {failed.text}. {failed.remark}".rstrip())


def _scenario(**fields: Any) -> Scenario:
    return finish(building_scenario({"version": VERSION, **{name: _plain(fields[name]) for name in fields}}))


def _lines(commands: Iterable[Any]) -> list[Any]:
    """Return the commands in some texts or lists of texts, without empty lines and comments."""
    lines: list[Any] = []
    for each in commands:
        if isinstance(each, str):
            lines += (line for line in map(str.strip, each.split("\n")) if line and line[0] != "#")
        else:
            lines += _lines(each) if isinstance(each, Iterable) else [each]
    return lines


def _looks_back(line: ScriptLine) -> bool:
    return isinstance(line.action, Expect | WaitUntil) and bool(line.action.expression.watched)


def _settings(keywords: Mapping[str, Any]) -> dict[str, Any]:
    return {_setting_name(name): _plain(value) for name, value in keywords.items()}


def _setting_name(keyword: str) -> str:
    dashed = keyword.replace("_", "-")
    return (
        keyword if keyword in PARAMETERS else dashed if dashed in SETTINGS else _DOTTED.get(keyword, keyword)
    )


def _plain(value: Any) -> Any:
    """Return a value as a file would have it. It may be NumPy's, a range, or None for `none`."""
    if hasattr(value, "tolist"):
        return value.tolist()
    if isinstance(value, Mapping):
        return {name: _plain(each) for name, each in value.items()}
    if isinstance(value, Iterable) and not isinstance(value, str):
        return [_plain(each) for each in value]
    return "none" if value is None else value
