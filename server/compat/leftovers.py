"""Small names that have lost their last use."""

from __future__ import annotations

from server.cluster import actor_profiles
from server.cluster.commands import CommandRefused
from server.cluster.families import FAMILIES
from server.language import compile_condition
from server.language.facts import Facts

FAILED_SHARE, DEVIATIONS, SMOOTHED_SAMPLES, SMOOTHED_SHARE = 0.02, 4, 6, 0.15
SAVE_SECONDS = 10.0
REMOVED_SHOWN_US = 1_400_000
NOT_IN_FETCH = FAMILIES["fetch"].unused_settings
"""Settings that every run records, but that the protocol `fetch` has no use for."""


def holds_now(text: str, facts: Facts) -> bool:
    """Return whether a condition holds now; false if it names something that doesn't exist yet."""
    try:
        return compile_condition(text).holds(facts)
    except CommandRefused:
        return False


class Skipped(Exception):
    """The real server doesn't read a line of its file. The readers now list such lines instead."""


ACTORS = tuple(actor_profiles.ACTORS)
