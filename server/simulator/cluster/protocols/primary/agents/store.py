"""The coordination store (etcd, Consul or ZooKeeper). It knows nothing about databases: it keeps a key that
at most one agent holds, and that expires unless it's renewed."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from server.simulator.cluster.actors import Actor
from server.simulator.cluster.commands import (
    Command,
    CommandRefused,
    Promote,
    Rejoin,
    SetParameter,
    SetSetting,
    Switchover,
)
from server.simulator.cluster.events import LeaderKeyChanged, SyncStandbyNoted
from server.simulator.cluster.handlers.targets import find_node
from server.simulator.cluster.messages import NodeId, Signal
from server.simulator.cluster.protocols.primary.agents.signals import KeyAnswer, KeyRequest
from server.simulator.cluster.protocols.primary.agents.synchronous import MANAGED_SETTINGS

if TYPE_CHECKING:
    from server.simulator.cluster.simulation import Simulation, Timer


class CoordinationStore(Actor):
    """The leader key, and what its holders have noted beside it."""

    address = "store"

    def __init__(self, simulation: Simulation) -> None:
        super().__init__(simulation)
        self.holder: NodeId | None = None
        self.candidate: NodeId | None = None
        self._sync_nodes: tuple[NodeId, ...] = ()
        self._members: tuple[NodeId, ...] = ()
        self._heard_us: dict[NodeId, int] = {}
        self._term = 1
        self._position = 0
        self._expiry: Timer | None = None

    @property
    def sync_standby(self) -> NodeId | None:
        """The standby that may succeed the primary in synchronous mode."""
        return next(iter(self._sync_nodes[1:]), None)

    def begin(self) -> None:
        """Give the key to the first primary, and note the standby that its commits wait for."""
        self._change(self.simulation.leadership.leader(), "renewed")
        if self.holder is not None and self.simulation.settings.agent_sync:
            standby = self.simulation.nodes[self.holder].settings.semi_sync_nodes
            self._note(self.holder, None if standby == "all" else standby)

    def on_settings_changed(self) -> None:
        """Forget the synchronous standby once the agents no longer choose one."""
        if self._sync_nodes and not self.simulation.settings.agent_sync:
            self._note(self._sync_nodes[0], None)

    def check(self, command: Command) -> None:
        """Refuse what the agents would undo."""
        if isinstance(command, Rejoin):
            raise CommandRefused("Each node's agent makes it follow the node that has the leader key.")
        if isinstance(command, Promote | Switchover):
            node = find_node(self.simulation, command.node)
            if not node.settings.failover_priority and node.name != self.holder:
                raise CommandRefused(
                    f"{node.name} is tagged never to lead, so the agents won't promote it. Name another "
                    "node, or change its tags."
                )
        if not self.simulation.settings.agent_sync:
            return
        if isinstance(command, SetSetting):
            names = dict(command.changes) if isinstance(command, SetParameter) else (command.setting,)
            if any(name in MANAGED_SETTINGS for name in names):
                raise CommandRefused(
                    f"In synchronous mode, the agents set {command.setting}. Turn that mode off first."
                )
        elif isinstance(command, Switchover):
            name = find_node(self.simulation, command.node).name
            if name not in self._sync_nodes and name != self.holder:
                raise CommandRefused(
                    f"{name} isn't the synchronous follower, so the agents won't switch over to it. "
                    f"To force a failover, use promote {name}."
                )

    def receive(self, source: NodeId, shard: int, message: Signal) -> None:
        """Change the key if the request's condition is met, and say who has it."""
        assert isinstance(message, KeyRequest)
        # Another primary may have come and gone while a slow one was asking for its key back.
        is_replaced = message.is_primary and message.term < self._term
        may_lead = not self._sync_nodes or source in (*self._sync_nodes, self.candidate)
        may_lead = (may_lead and not is_replaced) or self.simulation.settings.agent_pause
        is_taken = message.action == "take" and self.holder is None and may_lead
        self._heard_us[source] = self.simulation.now_us
        is_holder = source == self.holder
        if is_taken or (is_holder and message.action in ("take", "renew")):
            # Numbering timelines here keeps them unique. A repeated request gets the same number.
            is_promoted = not message.is_primary and (is_taken or message.term == self._term)
            if is_promoted or (is_taken and is_replaced):
                self._term += 1
            if message.action == "renew":
                self._members = message.members
            self._position = message.position
            if is_taken or source == self.candidate:
                self.candidate = None
            self._change(source, "taken" if is_taken else "renewed")
            if not message.is_primary or self._sync_nodes[:1] != (source,):
                self._note(source, None)
        elif is_holder and message.term == self._term:
            if message.action == "release":
                self._change(None, "released")
            elif message.action == "note" and self._sync_nodes:
                self._note(source, message.standby)
            elif message.action == "dismiss":
                self.candidate = None
        self._answer(source, message.number)

    def _note(self, primary: NodeId, standby: NodeId | None) -> None:
        """Change which nodes may take the key (Patroni: the key `/sync`)."""
        nodes = (primary,) if standby is None else (primary, standby)
        if nodes[1:] != self._sync_nodes[1:]:
            self.simulation.record(SyncStandbyNoted(primary, standby))
        self._sync_nodes = nodes if self.simulation.settings.agent_sync else ()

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
        key = self.holder, self._term, self._position, self.candidate
        since_us = self.simulation.now_us - self.simulation.settings.key_lifetime_us
        absent = tuple(name for name in self.simulation.nodes if self._heard_us.get(name, 0) < since_us)
        self.send(agent, 0, KeyAnswer(number, *key, self._sync_nodes, absent, self._members))
