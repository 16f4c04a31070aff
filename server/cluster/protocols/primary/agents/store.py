"""The coordination store (etcd, Consul or ZooKeeper). It knows nothing about databases: it keeps a key that
at most one agent holds, and that expires unless it's renewed."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from server.cluster.actors import Actor
from server.cluster.commands import Command, CommandRefused, Promote, Rejoin
from server.cluster.events import LeaderKeyChanged
from server.cluster.messages import NodeId, Signal
from server.cluster.protocols.primary.agents.signals import KeyAnswer, KeyRequest

if TYPE_CHECKING:
    from server.cluster.simulation import Simulation, Timer


class CoordinationStore(Actor):
    """The leader key, and what its holders have noted beside it."""

    address = "store"

    def __init__(self, simulation: Simulation) -> None:
        super().__init__(simulation)
        self.holder: NodeId | None = None
        self.candidate: NodeId | None = None
        self._term = 1
        self._position = 0
        self._expiry: Timer | None = None

    def begin(self) -> None:
        """Give the key to the first primary."""
        self._change(self.simulation.leadership.leader(), "renewed")

    def check(self, command: Command) -> None:
        """Refuse what the agents would undo."""
        if isinstance(command, Rejoin):
            raise CommandRefused("Each node's agent makes it follow the node that has the leader key.")
        if isinstance(command, Promote) and self.holder is not None:
            raise CommandRefused(
                f"{self.holder} still has the leader key. Use switchover, or wait until the key expires."
            )

    def receive(self, source: NodeId, shard: int, message: Signal) -> None:
        """Change the key if the request's condition is met, and say who has it."""
        assert isinstance(message, KeyRequest)
        # Another primary may have come and gone while a slow one was asking for its key back.
        is_replaced = message.is_primary and message.term < self._term
        is_taken = message.action == "take" and self.holder is None and not is_replaced
        is_holder = source == self.holder
        if is_taken or (is_holder and message.action in ("take", "renew")):
            # Numbering timelines here keeps them unique. A repeated request gets the same number.
            if not message.is_primary and (is_taken or message.term == self._term):
                self._term += 1
            self._position, self.candidate = message.position, None if is_taken else self.candidate
            self._change(source, "taken" if is_taken else "renewed")
        elif is_holder and message.action == "release" and message.term == self._term:
            self._change(None, "released")
        self._answer(source, message.number)

    def _change(self, holder: NodeId | None, reason: str) -> None:
        simulation, lasts_us = self.simulation, self.simulation.settings.key_lifetime_us
        node = holder or self.holder
        assert node is not None
        self.holder = holder
        until_us = None if holder is None else simulation.now_us + lasts_us
        simulation.cause = simulation.record(LeaderKeyChanged(node, reason, until_us))
        if self._expiry is not None:
            self._expiry.cancel()
        if holder is not None:
            self._expiry = self.set_timer(lasts_us, partial(self._change, None, "expired"))
        for watcher in simulation.nodes if reason != "renewed" else ():
            if watcher != node:
                self._answer(watcher, 0)

    def _answer(self, agent: NodeId, number: int) -> None:
        self.send(agent, 0, KeyAnswer(number, self.holder, self._term, self._position, self.candidate))
