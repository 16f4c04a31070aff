"""A primary with streaming replication, as in PostgreSQL, with or without agents that fail it over."""

from __future__ import annotations

from random import Random

from server.runs.explore.families.primary import PrimaryFaults, PrimaryRecovery, draw_primary_settings
from server.runs.explore.profile import Profile
from server.runs.explore.random_faults import Weighted
from server.runs.explore.random_settings import Choices, Values, pick_each
from server.simulator.cluster import commands
from server.simulator.cluster.acknowledge import COMMIT_LEVELS
from server.simulator.cluster.settings import LIMITS, MILLISECOND, SECOND

STREAMING_SWITCHED: Choices = {
    "commit-level": COMMIT_LEVELS,
    "lazy-flush": (200 * MILLISECOND, SECOND),
    "apply-delay": (0, 0, SECOND),
    "sender-timeout": (0, 3 * SECOND, 60 * SECOND),
    "receiver-timeout": (0, 3 * SECOND, 60 * SECOND),
    "reconnect-interval": (500 * MILLISECOND, SECOND),
    "standby-writes": ("redirect", "error"),
    "cancel": ("warning", "disconnect"),
    "promotion-lag": (0, 2**20),
    "auto-rewind": (False, True),
    "agent-sync": (False, True),
    "agent-sync-strict": (False, True),
    "agent-failsafe": (False, True),
    "semi-sync-order": ("any", "first"),
}
"""The settings that can change in mid-run, and their values."""

STREAMING: Choices = {
    **STREAMING_SWITCHED,
    "streaming": (True,),
    "agents": (False, True),
    "key-lifetime": (5 * SECOND,),
    "agent-interval": (SECOND,),
    "agent-timeout": (2 * SECOND,),
    "level": ("flushed",),
    "semi-sync-timeout": (0,),
}
"""The values that a run can begin with."""

RETENTION: Choices = {"slot-limit": (0, 3, 20), "disk-size": (0, 0, 10, 40)}
"""Settings that only change in mid-run: a run that began with a small disk might never recover."""


def _draw_settings(policy: str, random: Random, general: Values) -> Values:
    return draw_primary_settings(policy, random, general) | pick_each(random, STREAMING)


class StreamingFaults(PrimaryFaults):
    """Plays one random run with commit levels, connections and agents."""

    def _weighted(self) -> Weighted:
        return (*super()._weighted(), (self._cascade, 3), (self._change_retention, 4))

    def _cascade(self) -> None:
        self._do(commands.SetUpstream(self._any_node(), self._any_node()))

    def _change_retention(self) -> None:
        if self._chance(40):
            self._switch(RETENTION, is_per_node=True)
        else:
            kinds = (commands.CreateSlot, commands.CreateSlot, commands.DropSlot, commands.Rebuild)
            self._do(self._pick(kinds)(self._any_node()))

    def _own_policy(self) -> str | None:
        general = super()._own_policy()
        return self._pick(COMMIT_LEVELS) if self._chance(30) else general

    def _change_setting(self) -> None:
        if self._chance(70):
            self._switch(STREAMING_SWITCHED, is_per_node=True)
        else:
            super()._change_setting()

    def _promote(self) -> None:
        """Often let the leader key expire first, if there is one."""
        if (
            self.settings.agents
            and self._chance(60)
            and self._do(commands.Cut(self._leader_or_any(), "store", self._chance(30)))
        ):
            self.cluster.advance(self.cluster.now_us + self.settings.key_lifetime_us)
        super()._promote()


class StreamingRecovery(PrimaryRecovery):
    """Leaves the agents time for their part, and rebuilds the standbys that need recycled entries."""

    def settle(self) -> None:
        """Make room on the disks first, or a full primary couldn't start."""
        self.cluster.execute(commands.SetSetting("disk-size", 0))
        super().settle()

    def _repair_by_hand(self) -> None:
        self.cluster.execute(commands.SetSetting("keep-log", LIMITS.log_entries_kept_max))
        super()._repair_by_hand()
        leader = self.simulation.placements[0].leader()
        for replica in self._replicas():
            if leader is not None and replica.log.last_index < leader.log.snapshot_index:
                self.cluster.execute(commands.Rebuild(replica.machine.name))

    def _failover_us(self) -> int:
        return super()._failover_us() + (self.settings.key_lifetime_us if self.settings.agents else 0)

    def _compare_replicas(self) -> None:
        if self.settings.agents:  # While nodes were still overloaded, they may have failed over once more.
            for name in self.simulation.nodes:
                self.cluster.execute(commands.Rewind(name))
        super()._compare_replicas()


PROFILE = Profile(_draw_settings, StreamingFaults, StreamingRecovery)
