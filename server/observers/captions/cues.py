"""Cues: captions that each cover a stretch of virtual time, and set how fast it passes."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any

Cue = dict[str, Any]
"""One caption, as `MomentState` in `schema/run.py` describes it."""

PACE_MAX = 20.0
"""How fast quiet time may pass."""
FIRST = ""
"""As a cue's `actor`: whoever comes first in its `place`."""


def reading_ms(text: str) -> int:
    """Return how long it takes to find and read a caption."""
    return max(1200, 600 + 200 * len(text.split()))


def make_cue(
    sequence: int,
    shard: int | None,
    text: str,
    place: Iterable[str],
    from_us: int,
    until_us: int,
    tone: str,
    is_quiet: bool,
    actor: str | None = FIRST,
) -> Cue:
    """Return a cue that lasts as long as it takes to read. Only a quiet one may speed time up."""
    pace = (until_us - from_us) / 1000 / reading_ms(text)
    place = list(place)
    return {
        "sequence": sequence, "shard": shard, "text": text, "tone": tone, "place": place,
        "from_us": from_us, "until_us": until_us, "rate": min(PACE_MAX if is_quiet else 1.0, pace),
        "actor": next(iter(place), None) if actor == FIRST else actor, "then": None,
    }  # fmt: skip


def chained(cues: Sequence[Cue]) -> Cue | None:
    """Return the first cue, with the others under `then`. All are copies: pages may hold the originals."""
    return {**cues[0], "then": chained(cues[1:])} if cues else None


def remaining(cue: Cue | None, at_us: int) -> list[Cue]:
    """Return a cue and those that follow it, except those that are over at a moment."""
    cue = cue_at(cue, at_us)
    return [] if cue is None else [cue, *remaining(cue["then"], at_us)]


def end_us(cue: Cue) -> int:
    """Return when a cue and those that follow it are over."""
    while cue["then"] is not None:
        cue = cue["then"]
    return int(cue["until_us"])


def cue_at(cue: Cue | None, at_us: float) -> Cue | None:
    """Return the cue that covers a moment, out of one and those that follow it."""
    while cue is not None and at_us >= cue["until_us"]:
        cue = cue["then"]
    return cue


def pace(cue: Cue, speed: float) -> float:
    """Return how many virtual seconds pass in a second during a cue. Slow motion is slowed no further than
    reading needs."""
    rate: float = cue["rate"]
    return min(speed, rate) if rate < 1 else speed * rate
