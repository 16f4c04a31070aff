"""Events of the network: its links, and the messages on them."""

from __future__ import annotations

from dataclasses import dataclass

from server.simulator.cluster.events.base import Event
from server.simulator.cluster.messages import Address, Message


@dataclass(slots=True)
class LinkCut(Event):
    """One direction between two actors was cut; messages on it are dropped."""

    name = "link.cut"
    source: Address
    target: Address


@dataclass(slots=True)
class LinkHealed(Event):
    """One direction works again."""

    name = "link.healed"
    source: Address
    target: Address


@dataclass(slots=True)
class LinkChanged(Event):
    """One direction got another latency or loss; a latency of `None` follows the settings."""

    name = "link.changed"
    source: Address
    target: Address
    latency_us: int | None
    loss_percent: int
    """0 to 100."""


@dataclass(slots=True)
class NetworkPartitioned(Event):
    """The network was split into groups that can't reach each other. `link.cut` events follow."""

    name = "network.partitioned"
    groups: tuple[tuple[Address, ...], ...]


@dataclass(slots=True)
class NetworkHealed(Event):
    """Every link works again, with latency and loss from the settings. `link.healed` events follow."""

    name = "network.healed"


@dataclass(slots=True)
class MessageSent(Event):
    """A message was sent. It will arrive at `arrives_at_us` if nothing stops it."""

    name = "message.sent"
    message_id: int
    source: Address
    target: Address
    shard: int
    arrives_at_us: int
    message: Message


@dataclass(slots=True)
class MessageQueued(Event):
    """A message has arrived at a busy node and waits for its turn. Its cause is `message.sent`."""

    name = "message.queued"
    message_id: int
    source: Address
    target: Address


@dataclass(slots=True)
class MessageDelivered(Event):
    """A message reached a running target, which now handles it. Its cause is `message.sent`."""

    name = "message.delivered"
    message_id: int
    source: Address
    target: Address


@dataclass(slots=True)
class MessageDropped(Event):
    """A message will never arrive. `reason`: `loss`, `cut`, `dead`, `fenced`, `asked` (by a person),
    `dark` (its sender's region lost power)."""

    name = "message.dropped"
    message_id: int
    source: Address
    target: Address
    reason: str


@dataclass(slots=True)
class MessageDelayed(Event):
    """A message in flight was given a new arrival time (later, or now)."""

    name = "message.delayed"
    message_id: int
    arrives_at_us: int
