"""One module for each family, named by `Family.faults`, and the promises that their profiles add up to."""

from __future__ import annotations

from importlib import import_module

from server.runs.explore.profile import Profile
from server.runs.explore.promises import COMMITTED, KEYS_IN_PLACE, MOVES_END, ORDERED, SESSION_PROMISES
from server.simulator.cluster import Settings
from server.simulator.cluster.families import FAMILIES

PROFILES: dict[str, Profile] = {
    name: import_module(f"{__name__}.{family.faults}").PROFILE for name, family in FAMILIES.items()
}
"""The profile of each family, by the family's name."""

PROMISES = {row.name: row.promises for profile in PROFILES.values() for row in profile.rows}
"""The promises of each row."""
ROWS = {row.name: row.about for profile in PROFILES.values() for row in profile.rows}
"""Each row of `PROMISES` in a few words."""
SENTENCES = {
    key: says
    for promises in (*PROMISES.values(), *SESSION_PROMISES.values(), MOVES_END, KEYS_IN_PLACE)
    for key, says in promises.items()
}
"""The sentence that states each promise."""


def profile_of(settings: Settings) -> Profile:
    """Return the profile of a run's family."""
    return PROFILES[settings.family.name]


def row_of(settings: Settings, nodes_max: int, has_promotion: bool = False) -> str:
    """Return the row of `PROMISES` for a run that never has more than `nodes_max` nodes."""
    return profile_of(settings).choose_row(settings, nodes_max, has_promotion).name


def promises_of(settings: Settings, nodes_max: int, has_promotion: bool = False) -> dict[str, str]:
    """Return all promises that apply to a run: those of its row, its session setting and its shards."""
    promises = dict(PROMISES[row_of(settings, nodes_max, has_promotion)])
    if promises.items() >= ORDERED.items():
        promises |= SESSION_PROMISES[settings.session]
    if settings.shards > 1:
        promises |= MOVES_END | (KEYS_IN_PLACE if promises.items() >= COMMITTED.items() else {})
    return promises
