"""A device that resets a primary's machine unless its agent keeps it from doing so (Patroni: `watchdog`)."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster.events import AgentDecided
from server.simulator.cluster.limits import SECOND

if TYPE_CHECKING:
    from server.simulator.cluster.protocols.primary.agents.replica import ManagedReplica
    from server.simulator.cluster.simulation import Timer

SAFETY_MARGIN_US = 5 * SECOND
"""How long before the leader key expires the machine is reset (`safety_margin`)."""


def watchdog_timeout_us(key_lifetime_us: int, agent_interval_us: int) -> int | None:
    """Return how long the countdown lasts. Like Patroni, don't use one that would end between two loops."""
    timeout_us = key_lifetime_us - SAFETY_MARGIN_US
    return timeout_us if timeout_us > agent_interval_us else None


class Watchdog:
    """One machine's watchdog. Its timer isn't the machine's, so it runs on during a pause."""

    def __init__(self, replica: ManagedReplica) -> None:
        self._replica = replica
        self._machine = replica.machine
        self._timer: Timer | None = None

    def keep_alive(self) -> None:
        """Start the countdown again."""
        settings = self._machine.settings
        if self._timer is not None:
            self._timer.cancel()
        timeout_us = watchdog_timeout_us(settings.key_lifetime_us, settings.agent_interval_us)
        if settings.agent_watchdog and timeout_us is not None:
            self._timer = self._machine.simulation.set_timer(timeout_us, self._reset, None)

    def _reset(self) -> None:
        machine = self._machine
        if (
            machine.settings.agent_watchdog
            and not self._replica.agent.is_paused
            and machine.state != "dead"
            and self._replica.role.name == "leader"
        ):
            machine.blame(self._replica.record(AgentDecided, "watchdog", None))
            machine.kill()
