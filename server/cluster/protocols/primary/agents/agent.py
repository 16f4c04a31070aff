"""The agent beside a node (Patroni: `ha.py`). It dies and freezes with its machine.

Each loop reads the leader key. The holder renews it, and the others follow the holder. If the key is free,
every agent that finds no healthier node tries to take it. Reading and renewing may each take `agent-timeout`,
so a primary that's cut off is demoted in time if one interval and two timeouts fit into the key's lifetime.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING

from server.cluster.events import KeyDeclined
from server.cluster.limits import SECOND, WRITE_BYTES
from server.cluster.messages import Address, NodeId, Signal
from server.cluster.protocols.primary.agents.signals import (
    KeyAnswer,
    KeyRequest,
    PositionAnswer,
    PositionRequest,
)
from server.cluster.protocols.primary.agents.store import CoordinationStore

if TYPE_CHECKING:
    from server.cluster.protocols.primary.agents.replica import ManagedReplica
    from server.cluster.simulation import Timer

RETRY_US = SECOND
"""The pause before an unanswered request to the store is repeated."""
POSITION_TIMEOUT_US = 2 * SECOND
"""How long an agent waits for another agent (`fetch_node_status`)."""


class Agent:
    """One node's agent. It does one thing at a time."""

    def __init__(self, replica: ManagedReplica) -> None:
        self._replica = replica
        self._machine = replica.machine
        self._step = 0
        """The number of what it's doing. Answers to earlier steps are ignored."""
        self._action = ""
        self._timer: Timer | None = None
        self._loop_began_us = 0
        self._positions: dict[NodeId, PositionAnswer] = {}
        self._candidate: NodeId | None = None
        self._declined: tuple[str, NodeId | None] | None = None

    @property
    def _is_primary(self) -> bool:
        return self._replica.role.name == "leader"

    @property
    def _position(self) -> int:
        return self._replica.log.flushed_index

    @property
    def _peers(self) -> list[NodeId]:
        return [
            name for name in self._replica.placement.present_members().voters if name != self._machine.name
        ]

    def receive(self, source: Address, message: Signal) -> None:
        """Handle a message from the store or from another agent."""
        match message:
            case KeyAnswer(number=0) if not self._is_primary:
                self.run_loop()
            case KeyAnswer(number=self._step):
                self._on_key(message)
            case PositionRequest(number=number):
                self._replica.send(source, PositionAnswer(number, self._position, self._is_primary))
            case PositionAnswer(number=self._step):
                self._positions[source] = message
                if len(self._positions) >= len(self._peers):
                    self._compare_positions()

    # --- the loop ---------------------------------------------------------------------------------

    def run_loop(self) -> None:
        """Begin a loop now."""
        self._loop_began_us = self._machine.now_us
        self.ask_store("read")

    def sleep(self) -> None:
        """End this loop, and wait for the next."""
        self._step += 1
        left_us = self._machine.settings.agent_interval_us - self._machine.elapsed_us(self._loop_began_us)
        self._after(max(0, left_us), self.run_loop)

    def _after(self, delay_us: int, action: Callable[[], None]) -> None:
        if self._timer is not None:
            self._timer.cancel()
        self._timer = self._machine.set_timer(delay_us, action)

    def ask_store(self, action: str) -> None:
        """Send the store a request, and repeat it for `agent-timeout`."""
        self._step += 1
        self._action = action
        request = KeyRequest(self._step, action, self._replica.term, self._position, self._is_primary)
        self._try(request, self._machine.settings.agent_timeout_us)

    def _try(self, request: KeyRequest, left_us: int) -> None:
        if left_us > 0:
            self._replica.send(CoordinationStore.address, request)
            self._after(min(RETRY_US, left_us), partial(self._try, request, left_us - RETRY_US))
            return
        self.sleep()
        if self._is_primary:
            self._replica.demote("no store")

    def _on_key(self, key: KeyAnswer) -> None:
        replica = self._replica
        self.sleep()
        if key.holder is None and self._action == "read":
            self._race(key)
            return
        self._declined = None
        if key.holder != self._machine.name:
            if self._is_primary or replica.upstream != key.holder:
                replica.follow(key.holder, "no key")
        elif self._action == "read":
            self.ask_store("renew")
        elif key.term > replica.term:
            replica.lead(key.term, "took key", ())

    # --- the race for a free key (`is_healthiest_node`) -------------------------------------------

    def _race(self, key: KeyAnswer) -> None:
        replica = self._replica
        if self._is_primary and key.term > replica.term:
            replica.demote("no key")
        elif self._is_primary or key.candidate == self._machine.name:
            self.ask_store("take")
        elif (key.position - self._position) * WRITE_BYTES > self._machine.settings.promotion_lag_bytes:
            self._decline("lag", None)
        elif replica.placement.nodes[self._machine.name]:
            self._positions, self._candidate = {}, key.candidate
            for peer in self._peers:
                replica.send(peer, PositionRequest(self._step))
            self._after(POSITION_TIMEOUT_US, self._compare_positions)

    def _compare_positions(self) -> None:
        """Try to take the key, unless a node that has answered has a better claim."""
        for peer, answer in self._positions.items():
            if answer.is_primary or peer == self._candidate:
                self._decline("primary" if answer.is_primary else "candidate", peer)
                return
            if (answer.position or 0) > self._position:
                self._decline("ahead", peer)
                return
        self.ask_store("take")

    def _decline(self, reason: str, rival: NodeId | None) -> None:
        if (reason, rival) != self._declined:
            self._declined = reason, rival
            self._replica.record(KeyDeclined, reason, rival)
        self.sleep()
