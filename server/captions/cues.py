"""Hops: captions that each cover a stretch of virtual time, and set how fast it passes."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any

Cue = dict[str, Any]
"""One caption, as `MomentState` in `document.py` describes it."""

PACE_MAX = 20.0
"""How fast quiet time may pass."""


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
) -> Cue:
    """Return a hop that lasts as long as it takes to read. Only a quiet one may speed time up."""
    pace = (until_us - from_us) / 1000 / reading_ms(text)
    return {
        "sequence": sequence, "shard": shard, "text": text, "tone": tone, "place": list(place),
        "from_us": from_us, "until_us": until_us, "rate": min(PACE_MAX if is_quiet else 1.0, pace),
        "then": None,
    }  # fmt: skip


def chained(hops: Sequence[Cue]) -> Cue | None:
    """Return the first hop, with the others under `then`. All are copies: pages may hold the originals."""
    return {**hops[0], "then": chained(hops[1:])} if hops else None


def remaining(hop: Cue | None, at_us: int) -> list[Cue]:
    """Return a hop and those that follow it, except those that are over at a moment."""
    hop = cue_at(hop, at_us)
    return [] if hop is None else [hop, *remaining(hop["then"], at_us)]


def end_us(hop: Cue) -> int:
    """Return when a hop and those that follow it are over."""
    while hop["then"] is not None:
        hop = hop["then"]
    return int(hop["until_us"])


def cue_at(hop: Cue | None, at_us: float) -> Cue | None:
    """Return the hop that covers a moment, out of one and those that follow it."""
    while hop is not None and at_us >= hop["until_us"]:
        hop = hop["then"]
    return hop


def pace(hop: Cue, speed: float) -> float:
    """Return how many virtual seconds pass in a second during a hop. Slow motion is slowed no further than
    reading needs."""
    rate: float = hop["rate"]
    return min(speed, rate) if rate < 1 else speed * rate
