"""The network between actors: every message travels in an envelope with an arrival time.

Each direction between two actors is its own link, with its own latency, loss, cuts and random streams, so a
change to one link never affects another. Links keep messages in order unless a person moves one by hand.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from math import floor
from random import Random
from typing import TYPE_CHECKING

from server.simulator.cluster.events import (
    LimitReached,
    LinkChanged,
    LinkCut,
    LinkHealed,
    MessageDelayed,
    MessageDelivered,
    MessageDropped,
    MessageQueued,
    MessageSent,
    NetworkHealed,
    NodeFenced,
)
from server.simulator.cluster.messages import Address, Message, Signal
from server.simulator.cluster.regions import Regions
from server.simulator.cluster.settings import LIMITS

if TYPE_CHECKING:
    from server.simulator.cluster.simulation import Simulation


class Link:
    """One direction between two actors."""

    __slots__ = (
        "is_cut", "is_to_client", "last_arrival_us", "latency_stream", "latency_us", "loss_percent",
        "loss_stream", "source", "target",
    )  # fmt: skip

    def __init__(self, source: Address, target: Address, seed: int) -> None:
        self.source = source
        self.target = target
        self.is_to_client = source.isdigit() or target.isdigit()
        self.latency_us: int | None = None
        """This link's own latency; `None` follows the regions of its ends, or else the settings."""
        self.loss_percent = 0
        self.is_cut = False
        self.last_arrival_us = 0
        self.reseed(seed)

    def reseed(self, seed: int) -> None:
        """Draw the delays and losses of another seed from now on."""
        self.latency_stream = Random(f"{seed}/latency/{self.source}>{self.target}")
        self.loss_stream = Random(f"{seed}/loss/{self.source}>{self.target}")


class Envelope:
    """A message in flight."""

    __slots__ = (
        "arrives_at_us",
        "fate",
        "has_arrived",
        "link",
        "message",
        "message_id",
        "network",
        "sent",
        "shard",
    )

    def __init__(self, network: Network, message_id: int, link: Link, shard: int, message: Message) -> None:
        self.network = network
        self.message_id = message_id
        self.link = link
        self.shard = shard
        self.message = message
        self.arrives_at_us = 0
        self.sent: int | None = None
        """Sequence number of the event that caused its arrival: `message.sent`, or a person's command."""
        self.fate: str | None = None
        """The reason it will be dropped; `None` if it will be delivered."""
        self.has_arrived = False
        """True if it's waiting at a paused machine, where no cut can reach it."""

    def happen(self, due_us: int) -> None:
        """Arrive, unless this message was rescheduled, is already at its target, is gone, or has to be
        delivered by hand."""
        network = self.network
        if due_us == self.arrives_at_us and not self.has_arrived and self.message_id in network.in_flight:
            if network.is_by_hand and self.message_id not in network.released and self.fate is None:
                return
            network.finish(self)


class Network:
    """All links and the messages on them."""

    __slots__ = (
        "__dict__", "__weakref__", "_is_full", "_next_message_id", "drop_rules", "fenced", "in_flight",
        "is_by_hand", "links", "regions", "released", "simulation",
    )  # fmt: skip

    def __init__(self, simulation: Simulation) -> None:
        self.simulation = simulation
        self.links: dict[tuple[Address, Address], Link] = {}
        self.regions = Regions(simulation)
        self.in_flight: dict[int, Envelope] = {}
        """Messages by number, in the order they were sent."""
        self.drop_rules: list[tuple[str, Address, Address]] = []
        """(kind or `message`, source, target) of messages that people asked to drop, oldest first."""
        self.fenced: set[Address] = set()
        """The nodes whose messages nobody accepts."""
        self.is_by_hand = simulation.settings.delivery == "by-hand"
        self.released: set[int] = set()
        """The messages that a person has delivered by hand."""
        self._next_message_id = 1
        self._is_full = False

    def link(self, source: Address, target: Address) -> Link:
        """Return the link from `source` to `target`."""
        pair = (source, target)
        link = self.links.get(pair)
        if link is None:
            link = self.links[pair] = Link(source, target, self.simulation.seed)
        return link

    def both_ways(self, one: Address, other: Address) -> tuple[Link, Link]:
        """Return the link from one actor to another, and the one back."""
        return self.link(one, other), self.link(other, one)

    # --- the life of a message --------------------------------------------------------------------

    def send(self, source: Address, target: Address, shard: int, message: Message) -> None:
        """Send a message; decide now whether it will arrive, and when."""
        if len(self.in_flight) >= LIMITS.messages_in_flight_max:
            self._report_full()
            return
        self._is_full = False
        simulation = self.simulation
        link = self.links.get((source, target)) or self.link(source, target)
        envelope = Envelope(self, self._next_message_id, link, shard, message)
        self._next_message_id += 1
        flight_us = self.latency_us(link)
        if jitter_percent := simulation.settings.jitter_percent:
            spread_us = flight_us * jitter_percent // 100
            flight_us += floor(link.latency_stream.random() * (2 * spread_us + 1)) - spread_us
        arrives_at_us = simulation.now_us + flight_us
        if arrives_at_us < link.last_arrival_us:
            arrives_at_us = link.last_arrival_us  # Messages don't overtake each other.
        envelope.sent = simulation.record(
            MessageSent(envelope.message_id, source, target, shard, arrives_at_us, message)
        )
        if self.drop_rules or link.is_cut or link.loss_percent or self.fenced:
            envelope.fate = self._fate(link, message)
        if envelope.fate is not None:
            # It disappears halfway, where people can see it.
            arrives_at_us = simulation.now_us + flight_us // 2
        else:
            link.last_arrival_us = arrives_at_us
        envelope.arrives_at_us = arrives_at_us
        self.in_flight[envelope.message_id] = envelope
        simulation.schedule(arrives_at_us, envelope)

    def latency_us(self, link: Link) -> int:
        """Return how long a message takes on a link, on average."""
        if link.latency_us is not None:
            return link.latency_us
        regions = self.regions
        if regions.latencies_us and (between_us := regions.latency_us(link.source, link.target)) is not None:
            return between_us
        settings = self.simulation.settings
        return settings.client_latency_us if link.is_to_client else settings.latency_us

    def _fate(self, link: Link, message: Message) -> str | None:
        if self.drop_rules:
            for kind in (message.kind, "message"):
                rule = (kind, link.source, link.target)
                if rule in self.drop_rules:
                    self.drop_rules.remove(rule)
                    return "asked"
        if link.source in self.fenced:
            return "fenced"
        if link.is_cut:
            return "cut"
        if link.loss_percent and link.loss_stream.random() * 100 < link.loss_percent:
            return "loss"
        return None

    def _report_full(self) -> None:
        if not self._is_full:
            self._is_full = True
            limit = LIMITS.messages_in_flight_max
            says = f"{limit:,} messages are on the wire: more are lost until some arrive."
            self.simulation.record(LimitReached("messages in flight", limit, says))

    def finish(self, envelope: Envelope) -> None:
        """Deliver a message to a running target, drop it at a dead one, or let it wait for one that's paused
        or busy."""
        simulation, link = self.simulation, envelope.link
        if envelope.fate is not None:
            simulation.cause = envelope.sent
            self.drop(envelope, envelope.fate)
            return
        node = simulation.nodes.get(link.target)
        if node is None:
            client, message = simulation.clients.get(link.target), envelope.message
            if client is not None:
                self.deliver(envelope)
                client.receive(link.source, message)
            elif (
                (actor := simulation.actors.get(link.target)) and actor.is_up and isinstance(message, Signal)
            ):
                self.deliver(envelope)
                actor.receive(link.source, envelope.shard, message)
            else:
                self.drop(envelope, "dead")
        elif envelope.shard not in node.replicas:
            self.drop(envelope, "dead")
        elif node.is_deferring:
            envelope.has_arrived = True
            node.defer(envelope)
        elif node.state == "up":
            self.deliver(envelope)
            node.replicas[envelope.shard].receive(link.source, envelope.message)
        else:
            self.drop(envelope, "dead")
            node.replicas[envelope.shard].on_undelivered(link.source, envelope.message)

    def enqueue(self, envelope: Envelope) -> None:
        """Record that a message has arrived and waits for a busy machine."""
        del self.in_flight[envelope.message_id]
        self.simulation.cause = envelope.sent
        self.simulation.record(MessageQueued(envelope.message_id, envelope.link.source, envelope.link.target))

    def deliver(self, envelope: Envelope) -> None:
        """Record that a message is being handled now. It's the cause of what follows."""
        self.in_flight.pop(envelope.message_id, None)  # It may have waited in the target's inbox.
        simulation, link = self.simulation, envelope.link
        simulation.cause = envelope.sent
        simulation.cause = simulation.record(MessageDelivered(envelope.message_id, link.source, link.target))

    def drop(self, envelope: Envelope, reason: str) -> None:
        """Drop a message: it will never be handled."""
        self.in_flight.pop(envelope.message_id, None)
        simulation, link = self.simulation, envelope.link
        if reason in ("loss", "dead"):
            simulation.cause = envelope.sent
        simulation.record(MessageDropped(envelope.message_id, link.source, link.target, reason))

    # --- one message, by hand ---------------------------------------------------------------------

    def move(self, envelope: Envelope, arrives_at_us: int) -> None:
        """Change when a message arrives."""
        envelope.arrives_at_us = arrives_at_us
        envelope.has_arrived = False
        envelope.sent = self.simulation.record(MessageDelayed(envelope.message_id, arrives_at_us))
        self.simulation.schedule(arrives_at_us, envelope)

    def release(self, envelope: Envelope) -> None:
        """Make a message arrive now."""
        self.released.add(envelope.message_id)
        self.move(envelope, self.simulation.now_us)

    def on_settings_changed(self) -> None:
        """Follow the `delivery` setting. When it becomes automatic, overdue messages arrive, in order."""
        simulation = self.simulation
        was_by_hand, self.is_by_hand = self.is_by_hand, simulation.settings.delivery == "by-hand"
        if was_by_hand and not self.is_by_hand:
            for envelope in self.in_flight.values():
                if envelope.arrives_at_us <= simulation.now_us:
                    envelope.arrives_at_us = simulation.now_us
                    simulation.schedule(simulation.now_us, envelope)

    def duplicate(self, original: Envelope) -> None:
        """Send a duplicate of a message, to arrive right after the original."""
        link = original.link
        copy = Envelope(self, self._next_message_id, link, original.shard, original.message)
        self._next_message_id += 1
        copy.fate = original.fate
        copy.arrives_at_us = max(original.arrives_at_us, self.simulation.now_us)
        copy.sent = self.simulation.record(
            MessageSent(
                copy.message_id, link.source, link.target, copy.shard,
                copy.arrives_at_us, copy.message,
            )
        )  # fmt: skip
        self.in_flight[copy.message_id] = copy
        self.simulation.schedule(copy.arrives_at_us, copy)

    # --- links ------------------------------------------------------------------------------------

    def cut(self, source: Address, target: Address) -> None:
        """Cut one direction; messages on it are lost."""
        link = self.link(source, target)
        if link.is_cut:
            return
        link.is_cut = True
        link.last_arrival_us = 0  # The link is empty, so a later message can't overtake anything.
        self.simulation.record(LinkCut(source, target))
        on_link = [each for each in self.in_flight.values() if each.link is link]
        for envelope in on_link:
            if not envelope.has_arrived:
                self.drop(envelope, "cut")

    def heal(self, source: Address, target: Address) -> None:
        """Make one direction work again."""
        link = self.link(source, target)
        if link.is_cut:
            link.is_cut = False
            self.simulation.record(LinkHealed(source, target))

    def change(self, source: Address, target: Address, latency_us: int | None, loss_percent: int) -> None:
        """Set the latency and loss of one direction."""
        link = self.link(source, target)
        if (link.latency_us, link.loss_percent) != (latency_us, loss_percent):
            link.latency_us, link.loss_percent = latency_us, loss_percent
            self.simulation.record(LinkChanged(source, target, latency_us, loss_percent))

    def fence(self, name: Address) -> None:
        """Let nobody accept a node's messages, including those that it has already sent."""
        self.fenced.add(name)
        self.simulation.record(NodeFenced(name))
        self._drop_unhandled(lambda link: link.source == name, "fenced")

    def lose_outgoing(self, region: str) -> None:
        """Drop the messages in flight that a region's nodes have sent out of it."""
        region_of, nodes = self.regions.of, self.simulation.nodes
        for envelope in list(self.in_flight.values()):
            link = envelope.link
            is_leaving = link.source in nodes and region_of(link.source) == region != region_of(link.target)
            if is_leaving and not envelope.has_arrived:
                self.drop(envelope, "dark")

    def _drop_unhandled(self, is_on: Callable[[Link], bool], reason: str, shard: int | None = None) -> None:
        """Drop the messages of some links, in flight or waiting at their target; all, or one shard's."""
        inboxes = [node.inbox for node in self.simulation.nodes.values() if node.inbox is not None]
        queued = [each for inbox in inboxes for each in inbox.waiting if isinstance(each, Envelope)]
        lost = [each for each in (*self.in_flight.values(), *queued) if is_on(each.link)]
        lost = [each for each in lost if shard in (None, each.shard)]
        for node in self.simulation.nodes.values():
            node.backlog = [each for each in node.backlog if each not in lost]
        for inbox in inboxes:
            inbox.waiting = deque(each for each in inbox.waiting if each not in lost)
        for envelope in lost:
            self.drop(envelope, reason)

    def disconnect(self, name: Address) -> None:
        """Drop a node's messages to and from other nodes."""
        self._drop_unhandled(
            lambda link: name in (link.source, link.target) and not link.is_to_client, "dead"
        )

    def forget(self, name: Address) -> None:
        """Drop a removed node's messages to and from other nodes, and reset its links."""
        self.disconnect(name)
        for link in self.links.values():
            if name in (link.source, link.target):
                self.heal(link.source, link.target)
                self.change(link.source, link.target, None, 0)

    def forget_replica(self, name: Address, shard: int) -> None:
        """Drop the messages to other nodes from a replica that has moved away."""
        self._drop_unhandled(lambda link: link.source == name and not link.is_to_client, "dead", shard)

    def heal_all(self) -> None:
        """Reset every link: no cuts, no loss, and the latency from the regions or the settings."""
        self.simulation.record(NetworkHealed())
        self.drop_rules.clear()
        for link in self.links.values():
            self.heal(link.source, link.target)
            self.change(link.source, link.target, None, 0)
