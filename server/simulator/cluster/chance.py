"""Random times that come out the same on every machine."""

from __future__ import annotations

from bisect import bisect_right
from functools import lru_cache
from itertools import accumulate
from random import Random

_ZIPF_SCALE = 10**9


def draw_zipf(stream: Random, count: int) -> int:
    """Return a number below `count`: 0 comes twice as often as 1, three times as often as 2, and so on."""
    sums = _zipf_sums(count)
    return bisect_right(sums, int(stream.random() * sums[-1]))


@lru_cache(maxsize=16)
def _zipf_sums(count: int) -> list[int]:
    return list(accumulate(_ZIPF_SCALE // place for place in range(1, count + 1)))


def draw_exponential(stream: Random) -> float:
    """Return an exponentially distributed number with mean 1.

    It only compares uniform numbers (von Neumann 1951). A logarithm could differ in its last digit from one
    machine to the next, and so could the run."""
    whole = 0
    while True:
        first = lowest = stream.random()
        count = 1
        while (drawn := stream.random()) < lowest:
            lowest = drawn
            count += 1
        if count % 2:
            return whole + first
        whole += 1
