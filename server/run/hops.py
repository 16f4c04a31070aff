"""Hops: captions that each cover a stretch of virtual time, and set how fast it passes."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

Hop = dict[str, Any]
"""One caption, as `MomentState` in `document.py` describes it."""

PACE_MAX = 20.0
"""How fast quiet time may pass."""


def reading_ms(text: str) -> int:
    """Return how long it takes to find and read a caption."""
    return max(1200, 600 + 200 * len(text.split()))


def make_hop(
    sequence: int,
    shard: int | None,
    text: str,
    place: Iterable[str],
    from_us: int,
    until_us: int,
    tone: str,
    is_quiet: bool,
) -> Hop:
    """Return a hop that lasts as long as it takes to read. Only a quiet one may speed time up."""
    pace = (until_us - from_us) / 1000 / reading_ms(text)
    return {
        "sequence": sequence, "shard": shard, "text": text, "tone": tone, "place": list(place),
        "from_us": from_us, "until_us": until_us, "rate": min(PACE_MAX if is_quiet else 1.0, pace),
        "then": None,
    }  # fmt: skip


def copied(hop: Hop) -> Hop:
    """Return a copy of a hop and of those that follow it, since pages may hold the original."""
    return {**hop, "then": copied(hop["then"]) if hop["then"] is not None else None}


def end_us(hop: Hop) -> int:
    """Return when a hop and those that follow it are over."""
    while hop["then"] is not None:
        hop = hop["then"]
    return int(hop["until_us"])


def hop_at(hop: Hop | None, at_us: float) -> Hop | None:
    """Return the hop that covers a moment, out of one and those that follow it."""
    while hop is not None and at_us >= hop["until_us"]:
        hop = hop["then"]
    return hop


def pace(hop: Hop, speed: float) -> float:
    """Return how many virtual seconds pass in a second during a hop. Slow motion is slowed no further than
    reading needs."""
    rate: float = hop["rate"]
    return min(speed, rate) if rate < 1 else speed * rate
