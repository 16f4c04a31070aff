"""Everything that the explorer needs to know about one family."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from random import Random

from server.runs.explore.promises import MANUAL, POLICIES, PromiseRow
from server.runs.explore.random_faults import RandomFaults
from server.runs.explore.random_settings import Values
from server.runs.explore.recovery import Recovery
from server.simulator.cluster import Settings
from server.simulator.cluster.settings import safety_switches


@dataclass(frozen=True, slots=True)
class Profile:
    """The `PROFILE` of a module in `families/`. Only `draw` is needed to explore a new family."""

    draw: Callable[[str, Random, Values], Values]
    """Returns a run's settings, given its policy, a random stream and the general random settings."""
    faults: type[RandomFaults] = RandomFaults
    recovery: type[Recovery] = Recovery
    policies: tuple[str, ...] = POLICIES
    switches: tuple[str, ...] = safety_switches("primary")
    """The safety switches that can be turned off."""
    rows: tuple[PromiseRow, ...] = (MANUAL,)
    """In the order of reports."""
    choose_row: Callable[[Settings, int, bool], PromiseRow] = lambda *_: MANUAL
    """Returns a run's row, given its settings, the most nodes it has, and whether anybody promotes one."""
