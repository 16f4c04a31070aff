"""Sweep files: a scenario, the values to `vary` and the number of `seeds`.

A varied name is a setting, or a variable that settings and script use as `${rate}` or `${100 - rate}`. Every
combination of values is checked before anything runs. `docs/scenarios.md` describes the fields.
"""

from __future__ import annotations

import math
import re
from collections.abc import Mapping
from copy import copy
from dataclasses import dataclass, replace
from itertools import product
from pathlib import Path
from typing import Any

from server.observers.language import LanguageError, compile_expression
from server.observers.language.vocabulary import NUMBER, TIME, TRUTH
from server.observers.language.words import check_number
from server.runs.explore.sweeps.formulas import NAME, Values, calculate, is_number
from server.runs.explore.sweeps.metrics import METRICS, USUAL_METRICS
from server.runs.run.scenario import Scenario
from server.runs.run.scenario_reader import (
    building_scenario,
    check_seed,
    read_text,
    read_word,
    reading_fields,
)
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.settings import SETTINGS
from server.simulator.files.text import load_text
from server.simulator.files.yaml_reader import Entries, as_written, at_line_of, in_file
from server.simulator.files.yaml_repairs import without_curly_quotes
from server.simulator.systems import PARAMETERS
from server.work import finish

POINTS_MAX = 200
"""The most combinations of values in one sweep."""
SEEDS_MAX = 1_000
TEXTS = ("ask", "axis", "label", "assumes", "explain")
"""The fields that hold the words of an experiment's page."""
_FIELDS = ("vary", "seeds", "measure", "theory", "top", *TEXTS)
_SETTING_NAMES = {"system", *SETTINGS, *PARAMETERS}
_PLACEHOLDER = re.compile(r"\$\{([^{}]*)\}")


@dataclass(frozen=True, slots=True)
class Point:
    """One combination of values, and the scenario that they make."""

    values: Values
    scenario: Scenario
    theory: dict[str, float]
    """The predicted value of each metric that has a formula."""


@dataclass(frozen=True, slots=True)
class Sweep:
    """A checked sweep file."""

    points: tuple[Point, ...]
    seeds: int
    metrics: tuple[str, ...]
    formulas: dict[str, str]
    """Theory's formulas, by metric."""
    texts: dict[str, str]
    top: float | None
    """The top of the chart that the learner draws on, in the first metric's unit."""

    @property
    def title(self) -> str:
        """The scenario's title."""
        return self.points[0].scenario.title

    @property
    def varied(self) -> list[str]:
        """The varied names."""
        return list(self.points[0].values)

    @property
    def run_count(self) -> int:
        """How many runs the whole sweep has."""
        return len(self.points) * self.seeds

    def point(self, number: int) -> Point:
        """Return the point of a run, counted from 0. Each seed visits every point before the next begins."""
        return self.points[number % len(self.points)]

    def scenario(self, number: int) -> Scenario:
        """Return the scenario of a run, with its seed."""
        scenario = self.point(number).scenario
        return replace(scenario, seed=scenario.seed + number // len(self.points))

    def describe(self, number: int) -> str:
        """Return a run's name for a message: `nodes 3, seed 7`."""
        return _describe({**self.point(number).values, "seed": self.scenario(number).seed})


def load_sweep(path: Path) -> Sweep:
    """Read a sweep file. Raises `CommandRefused` with the file's name, the field and the reason."""
    return read_sweep(load_text(path), path.name)


def read_sweep(text: str, name: str) -> Sweep:
    """Read a sweep from YAML text. Errors refer to it as `name`."""
    document = finish(reading_fields(text, name))
    with in_file(name):
        seeds, top = document.get("seeds", 1), document.get("top")
        with at_line_of(document, "seeds"):
            if type(seeds) is not int or not 1 <= seeds <= SEEDS_MAX:
                raise CommandRefused(f"seeds: this must be a whole number from 1 to {SEEDS_MAX:,}.")
        with at_line_of(document, "seed"):
            check_seed(check_seed(document.get("seed", 1)) + seeds - 1)
        with at_line_of(document, "top"):
            if top is not None and not (is_number(top) and top > 0):
                raise CommandRefused("top: this must be a number above 0.")
        with at_line_of(document, "measure"):
            metrics = _read_metrics(document.get("measure", list(USUAL_METRICS)))
        with at_line_of(document, "theory"):
            formulas = _read_formulas(document.get("theory", {}), metrics)
        with at_line_of(document, "vary"):
            combinations = _combinations(document, metrics)
        points = tuple(_point(document, values, formulas) for values in combinations)
        texts = {field: read_text(document, field, "") for field in TEXTS}
        return Sweep(points, seeds, metrics, formulas, texts, top)


def _describe(values: Values) -> str:
    return ", ".join(f"{name} {value}" for name, value in values.items())


def _read_metrics(names: Any) -> tuple[str, ...]:
    known = f"Metrics: {', '.join(METRICS)}."
    if not isinstance(names, list) or not names:
        raise CommandRefused(f"measure: this must be a list of metrics. {known}")
    words = [
        without_curly_quotes(name) if isinstance(name, str) else read_word(name, "measure") for name in names
    ]
    for name in words:
        try:
            kind = NUMBER if name in METRICS else compile_expression(name).kind
        except LanguageError as problem:
            if name.isidentifier():
                hint = "An expression works too, such as lag(C)."
                raise CommandRefused(f"measure: there is no metric called {name}. {known} {hint}") from None
            raise CommandRefused(f"measure: {problem}") from None
        if kind not in (NUMBER, TIME, TRUTH):
            raise CommandRefused(f"measure: {name} is {kind.says}. Use a number, a time or a condition.")
    return tuple(dict.fromkeys(words))


def _read_formulas(theory: Any, metrics: tuple[str, ...]) -> dict[str, str]:
    if not isinstance(theory, dict) or any(name not in metrics for name in theory):
        raise CommandRefused(f"theory: this must map metrics to formulas. Measured: {', '.join(metrics)}.")
    return {name: read_word(formula, f"theory: {name}") for name, formula in theory.items()}


def _combinations(document: Mapping[Any, Any], metrics: tuple[str, ...]) -> list[Values]:
    vary = document.get("vary")
    if not vary and "seeds" in document:
        return [{}]
    if not isinstance(vary, dict) or not vary:
        raise CommandRefused("vary: say what to vary, for example vary: {nodes: [2, 3, 5, 9]}, or set seeds.")
    formulas = _PLACEHOLDER.findall(str([document.get("settings"), document.get("script")]))
    used = NAME.findall(" ".join(formulas))
    lists = []
    for name, values in vary.items():
        if read_word(name, "vary") not in _SETTING_NAMES and name not in used:
            raise CommandRefused(f"vary: {name} isn't a setting, and the script doesn't use ${{{name}}}.")
        if name in ("seed", *METRICS, *metrics):
            raise CommandRefused(f"vary: {name} is already a column of the results. Choose another name.")
        if not isinstance(values, list) or not values:
            raise CommandRefused(f"vary: {name} needs a list of values.")
        words = [_read_value(name, values, index) for index in range(len(values))]
        if len(set(words)) < len(words):
            raise CommandRefused(f"vary: {name} lists a value twice. To repeat runs, use seeds.")
        lists.append(words)
    if math.prod(map(len, lists)) > POINTS_MAX:
        raise CommandRefused(f"vary: there are too many combinations of values. The limit is {POINTS_MAX}.")
    return [dict(zip(vary, values, strict=True)) for values in product(*lists)]


def _read_value(name: str, values: list[Any], index: int) -> Any:
    """Return one of a name's values. To a setting, `no` means off; to a variable, it's just a word."""
    value = values[index]
    if is_number(value):
        check_number(str(as_written(values, index)), 0)
        return value
    return read_word(value if name in _SETTING_NAMES else as_written(values, index), f"vary: {name}")


def _point(document: dict[str, Any], values: Values, formulas: Mapping[str, str]) -> Point:
    with at_line_of(document, "vary", f"with {_describe(values)}: " if values else ""):
        filled = copy(document)
        filled["script"] = _fill(document.get("script", []), values)
        filled["settings"] = settings = _fill(document.get("settings", Entries()), values)
        if isinstance(settings, Entries):
            varied = {name: value for name, value in values.items() if name in _SETTING_NAMES}
            settings.update(varied)
            settings.lines = {name: line for name, line in settings.lines.items() if name not in varied}
            settings.written = {name: text for name, text in settings.written.items() if name not in varied}
        with at_line_of(document, "theory"):
            theory = {name: calculate(formula, values) for name, formula in formulas.items()}
        return Point(values, finish(building_scenario(filled, _FIELDS)), theory)


def _fill(part: Any, values: Values) -> Any:
    """Return a part of a file with every `${…}` replaced by its value."""

    def value(found: re.Match[str]) -> str:
        formula = found[1].strip()
        return str(values[formula]) if formula in values else f"{round(calculate(formula, values), 3):.15g}"

    if isinstance(part, dict | list):
        filled = copy(part)  # A copy keeps the line numbers.
        for key in part if isinstance(part, dict) else range(len(part)):
            with at_line_of(part, key):
                filled[key] = _fill(part[key], values)
        return filled
    return _PLACEHOLDER.sub(value, part) if isinstance(part, str) else part
