"""Planned work on machines: one node's clean shutdown, and a rolling restart of them all.

Both look at the cluster again and again, as an operator's script would. So the protocols need no hooks.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from server.simulator.cluster.events import RollingRestartEnded, RollingRestartStarted, ShutdownStarted
from server.simulator.cluster.limits import MILLISECOND, SECOND
from server.simulator.cluster.messages import NodeId
from server.simulator.cluster.role import LeaderRole

if TYPE_CHECKING:
    from server.simulator.cluster.machine import Node
    from server.simulator.cluster.simulation import Simulation

DOWNTIME_US = SECOND
"""How long a rolling restart leaves each node down."""
PATIENCE_US = 120 * SECOND
"""How long it waits for a node to stop or to catch up."""


def _pause_us(simulation: Simulation, since_us: int) -> int:
    """Return the time until the next look. It grows, so that a long wait is cheap."""
    return max(MILLISECOND, simulation.settings.latency_us // 4, (simulation.now_us - since_us) // 50)


class Shutdown:
    """A clean shutdown that's under way. It ends with the machine's timers if the machine dies first."""

    def __init__(self, node: Node) -> None:
        self._node = node
        self._since_us = node.now_us

    def begin(self) -> None:
        """Let every replica start to finish its work."""
        node = self._node
        node.shutdown = self
        node.record(ShutdownStarted(node.name))
        for replica in list(node.replicas.values()):
            if isinstance(replica.role, LeaderRole):
                replica.role.send_queue.release_all()
            replica.begin_stop()
        self._look()

    def _look(self) -> None:
        node, waited_us = self._node, self._node.elapsed_us(self._since_us)
        if all(replica.may_stop(waited_us) for replica in node.replicas.values()):
            for replica in list(node.replicas.values()):
                replica.finish_stop()
            node.kill("shutdown")
        else:
            node.set_timer(_pause_us(node.simulation, self._since_us), self._look)


class RollingRestart:
    """Restarts one node at a time, the leaders last. It goes on only while all others are running."""

    def __init__(self, simulation: Simulation) -> None:
        self._simulation = simulation
        self._waiting = list(simulation.nodes)
        self._node = self._waiting[0]
        self._since_us = 0
        self._goals: dict[int, int] = {}
        """By shard: how much of the leader's log the restarted node needs."""

    def begin(self) -> None:
        """Shut the first node down."""
        self._simulation.rolling_restart = self
        self._simulation.record(RollingRestartStarted())
        self._stop_next()

    def _stop_next(self) -> None:
        simulation = self._simulation
        leaders = [simulation.leadership.leader(each.shard) for each in simulation.placements]
        if not self._waiting:
            self._end(None)
            return
        self._node = min(self._waiting, key=leaders.count)
        self._waiting.remove(self._node)
        Shutdown(simulation.nodes[self._node]).begin()
        self._await(self._still_stopping, self._stay_down)

    def _still_stopping(self) -> NodeId | None:
        node = self._simulation.nodes.get(self._node)
        return self._node if node is not None and node.shutdown is not None else None

    def _stay_down(self) -> None:
        self._simulation.set_timer(DOWNTIME_US, self._start, None)

    def _start(self) -> None:
        node = self._simulation.nodes.get(self._node)
        if node is not None and node.state == "dead" and node.can_start:
            node.restart()
        self._goals = {}
        self._await(self._not_ready, self._stop_next)

    def _not_ready(self) -> NodeId | None:
        """Return a node that keeps the next one from being stopped."""
        nodes = self._simulation.nodes
        self._waiting = [name for name in self._waiting if name in nodes]
        for name, node in nodes.items():
            if node.state != "up" or node.shutdown is not None:
                return name
        for shard, replica in nodes[self._node].replicas.items() if self._node in nodes else ():
            leader = replica.placement.leader()
            if leader is None:
                return self._node
            self._goals[shard] = goal = min(
                leader.log.last_index, self._goals.get(shard, leader.log.last_index)
            )
            if leader is not replica and not replica.has_rejoined(leader, goal):
                return self._node
        return None

    def _await(self, obstacle: Callable[[], NodeId | None], then: Callable[[], None]) -> None:
        self._since_us, self._obstacle, self._then = self._simulation.now_us, obstacle, then
        self._look()

    def _look(self) -> None:
        simulation = self._simulation
        if (node := self._obstacle()) is None:
            self._then()
        elif simulation.now_us - self._since_us >= PATIENCE_US:
            self._end(node)
        else:
            simulation.set_timer(_pause_us(simulation, self._since_us), self._look, None)

    def _end(self, stuck: NodeId | None) -> None:
        self._simulation.rolling_restart = None
        self._simulation.record(RollingRestartEnded(stuck))
