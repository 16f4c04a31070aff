"""An agent's choice of the standby that commits wait for (Patroni: `_process_multisync_replication`).

The store may only name a standby that has every acknowledged write. So an old standby leaves the store before
commits stop waiting for it, and a new one enters it after commits have begun to wait and it has caught up.
"""

from __future__ import annotations

from collections.abc import Container
from typing import TYPE_CHECKING, Any

from server.simulator.cluster.events import AgentDecided, SettingChanged
from server.simulator.cluster.messages import NodeId
from server.simulator.cluster.protocols.primary.streaming.primary import StreamingPrimary
from server.simulator.cluster.settings import SETTINGS

if TYPE_CHECKING:
    from server.simulator.cluster.machine import Node
    from server.simulator.cluster.protocols.primary.agents.replica import ManagedReplica

MANAGED_SETTINGS = ("replication", "semi-sync-nodes", "semi-sync-order", "semi-sync-followers")
"""The settings that stand for `synchronous_standby_names`."""


def is_willing(node: Node | None) -> bool:
    """Return whether a standby may become synchronous. An agent that shuts down sets `nosync` for itself."""
    return node is not None and not node.settings.agent_no_sync and node.shutdown is None


class SyncChoice:
    """The settings that one agent imposes on its primary."""

    def __init__(self, replica: ManagedReplica) -> None:
        self._replica = replica
        self._machine = replica.machine
        self._is_imposing = False
        self._goal_index = 0
        """The end of the log when commits began to wait for the present standby."""

    def pick(self, absent: Container[NodeId]) -> NodeId | None:
        """Return the standby that's synchronous already, or else the one with the most log. One that may
        never lead comes last."""
        primary = self._replica.role
        if not isinstance(primary, StreamingPrimary):
            return None
        standbys = primary.standbys
        needed, awaited = standbys.condition_of(self._machine.settings.replication)
        nodes = self._machine.simulation.nodes
        return max(
            (
                name
                for name in self._replica.voting_peers
                if standbys.state_of(name) == "streaming"
                and name not in absent
                and is_willing(nodes.get(name))
            ),
            key=lambda name: (
                nodes[name].settings.failover_priority > 0,
                needed > 0 and name in awaited,
                primary.progress[name].flushed_index,
            ),
            default=None,
        )

    def has_caught_up(self, standby: NodeId) -> bool:
        """Return whether a standby has the writes that didn't wait for it."""
        primary = self._replica.role
        return (
            isinstance(primary, StreamingPrimary)
            and primary.standbys.state_of(standby) == "streaming"
            and primary.progress[standby].flushed_index >= self._goal_index
        )

    def wait_for(self, standby: NodeId | None) -> bool:
        """Make commits wait for a standby, and return whether that's a change. Without one, they wait for
        nobody or, in strict mode, for the first that connects."""
        waits = standby is not None or self._machine.settings.agent_sync_strict
        values = ("semi-sync" if waits else "async", standby or "all", "first", 1)
        wanted = dict(zip(MANAGED_SETTINGS, values, strict=True))
        if self._is_imposing and all(self._machine.settings.value(name) == wanted[name] for name in wanted):
            return False
        self._is_imposing, self._goal_index = True, self._replica.log.last_index
        decision = "sync" if standby else "strict" if waits else "alone"
        self._machine.blame(self._replica.record(AgentDecided, decision, standby))
        self._change(wanted)
        return True

    def stop(self) -> None:
        """Go back to the cluster's own settings."""
        if self._is_imposing:
            self._is_imposing = False
            self._change({})

    def _change(self, own: dict[str, Any]) -> None:
        machine, usual = self._machine, self._machine.simulation.settings
        for name in MANAGED_SETTINGS:
            machine.overrides.pop(SETTINGS[name].attribute, None)
            if name in own:
                machine.overrides[SETTINGS[name].attribute] = own[name]
            if (value := own.get(name, usual.value(name))) != machine.settings.value(name):
                machine.record(SettingChanged(name, value, machine.name))
        machine.use_settings(usual)
