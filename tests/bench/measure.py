"""Timing helpers for a busy machine: the sides take turns, and the median counts."""

from __future__ import annotations

import gc
import math
import tracemalloc
from collections.abc import Callable, Sequence
from statistics import median
from time import perf_counter

ROUNDS = 5
"""The number of times each side is measured."""
CLOSE_ROUNDS = 21
"""The same for a ratio that's closer to its target than five rounds can tell."""


def seconds_of(action: Callable[[], object]) -> float:
    """Return an action's wall time in seconds. Earlier garbage is collected first."""
    gc.collect()
    start = perf_counter()
    action()
    return perf_counter() - start


def megabytes_kept(action: Callable[[], object]) -> float:
    """Return the memory that an action leaves in use, including what it returns."""
    gc.collect()
    tracemalloc.start()
    try:
        _result = action()
        gc.collect()
        kept_bytes, _ = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    return kept_bytes / 1e6


def take_turns(*sides: Callable[[], float], rounds: int = ROUNDS) -> list[float]:
    """Return the median measurement of each side. The sides take turns, so that a slow moment on the machine
    affects them all."""
    figures: list[list[float]] = [[] for _ in sides]
    for _ in range(rounds):
        for side, own in zip(sides, figures, strict=True):
            own.append(side())
    return [median(own) for own in figures]


def percentile(figures: Sequence[float], percent: float) -> float:
    """Return the smallest figure that is at least as large as `percent` % of all figures."""
    ranked = sorted(figures)
    return ranked[max(0, math.ceil(len(ranked) * percent / 100) - 1)]
