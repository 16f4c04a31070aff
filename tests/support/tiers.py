"""Helpers for tests with many similar cases. The cases `by_day` run in every tier that has their test."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from itertools import cycle

import hypothesis
import pytest

from server.runs.run.scenario import Scenario
from server.simulator.cluster.commands import StartLoad
from server.teaching.rooms.catalogue import ours

BUSY_BELOW_US = 50_000
"""A scene is busy if a client's requests are closer together than this."""


def cases(
    every: Iterable[object], *, by_day: Collection[object] = (), in_full: Collection[object] = ()
) -> list[object]:
    """Return parameters for `parametrize`. `full` adds those `in_full`, and `night` adds the rest."""
    every = list(every)
    assert all(each in every for each in [*by_day, *in_full]), "one of the chosen cases no longer exists"
    slow, night = pytest.mark.slow, pytest.mark.night
    return [
        pytest.param(each, marks=() if each in by_day else slow if each in in_full else night)
        for each in every
    ]


def spread(many: Iterable[object], few: Iterable[object]) -> list[tuple[object, object]]:
    """Pair each of `many` with one of `few` in turn, to cover each value without each combination."""
    return list(zip(many, cycle(few)))


def seeds(*, by_day: int, at_night: int) -> pytest.MarkDecorator:
    """Give a test the argument `seeds`: the first few by day, and the rest at night."""
    parts = [range(by_day), range(by_day, at_night)]
    return pytest.mark.parametrize("seeds", cases(parts, by_day=parts[:1]), ids=["few", "many"])


def each_seed(every: range, *, by_day: int) -> pytest.MarkDecorator:
    """Give a test the argument `seed`, with a case for each: the first few by day, and the rest at night."""
    return pytest.mark.parametrize("seed", cases(every, by_day=every[:by_day]))


def examples(*, at_night: int) -> hypothesis.settings:
    """Let a property test try this many examples under the profile `night`, and a quarter of them by day."""
    is_night = hypothesis.settings.get_current_profile_name() == "night"
    return hypothesis.settings(max_examples=at_night if is_night else at_night // 4)


def is_busy(scenario: Scenario) -> bool:
    """Return whether a scene has so much traffic that playing it takes a while."""
    loads = [line.action for line in scenario.script if isinstance(line.action, StartLoad)]
    return any(load.interval_us < BUSY_BELOW_US for load in loads)


def scenes(*, share: int) -> list[object]:
    """Return the scenes' names, for a test of something other than the scenes themselves.

    Three run after every save. In `full`, each test gets its `share` of the others (0, 1 or 2: every third
    one). The rest run at night, together with the busy ones."""
    scripted = {name: each for name, each in ours().scenarios.items() if each.tape is None}
    by_day = [name for name, each in scripted.items() if not is_busy(each)][share::3]
    marks = {name: [pytest.mark.slow if name in by_day else pytest.mark.night] for name in scripted}
    marks |= {"living-cluster": [], "async-loss": [], "partition-heal": []}
    return [pytest.param(name, marks=marks[name]) for name in sorted(marks)]
