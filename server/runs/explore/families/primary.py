"""A primary and its standbys. People promote whichever node they like, so any write can be lost."""

from __future__ import annotations

from random import Random

from server.runs.explore.profile import Profile
from server.runs.explore.random_faults import RandomFaults, Weighted
from server.runs.explore.random_settings import Values
from server.runs.explore.recovery import Recovery
from server.simulator.cluster import commands


def draw_primary_settings(policy: str, random: Random, general: Values) -> Values:
    """Return the general settings, for a cluster in which nobody votes."""
    return general | {"protocol": "primary", "failover": "manual", "leader-reads": "plain"}


class PrimaryFaults(RandomFaults):
    """Plays one random run in which standbys follow a new primary only when they're told to."""

    def _weighted(self) -> Weighted:
        return (*super()._weighted(), (self._rejoin, 10))

    def _rejoin(self) -> None:
        """Let a node follow the newest leader. It may have to be rewound for that."""
        name = self._any_node()
        self._do(commands.Rejoin(name))
        if self._chance(70):
            self._do(commands.Rewind(name))


class PrimaryRecovery(Recovery):
    """Rewinds the nodes whose logs have diverged."""

    def _rejoin(self, name: str) -> None:
        super()._rejoin(name)
        self.cluster.execute(commands.Rewind(name))


PROFILE = Profile(draw_primary_settings, PrimaryFaults, PrimaryRecovery)
