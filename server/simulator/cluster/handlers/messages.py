"""Commands that drop, delay, duplicate or deliver a single message."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster import commands
from server.simulator.cluster.commands import refuse
from server.simulator.cluster.handlers.targets import (
    find_links,
)
from server.simulator.cluster.messages import MESSAGE_KINDS
from server.simulator.cluster.settings import LIMITS

if TYPE_CHECKING:
    from server.simulator.cluster.machine import Node
    from server.simulator.cluster.network import Envelope
    from server.simulator.cluster.simulation import Simulation


def drop_next(simulation: Simulation, command: commands.DropNext) -> None:
    """Drop the next message of a kind on a link."""
    if command.message_kind not in (*MESSAGE_KINDS, "message"):
        refuse(f"There is no kind of message called {command.message_kind}.")
    pairs = find_links(simulation, command.source, command.target, one_way=True)
    rules = simulation.network.drop_rules
    if len(rules) >= 100:
        refuse("100 `drop next` commands are still waiting for their message: let some finish first.")
    simulation.accept(command)
    rules.extend((command.message_kind, source, target) for source, target in pairs)


def drop_message(simulation: Simulation, command: commands.DropMessage) -> None:
    """Drop one message in flight."""
    envelope = _envelope(simulation, command.message_id)
    simulation.accept(command)
    _forget_in_backlog(simulation, envelope)
    simulation.network.drop(envelope, "asked")


def delay_message(simulation: Simulation, command: commands.DelayMessage) -> None:
    """Make one message arrive later."""
    envelope = _envelope(simulation, command.message_id)
    if not 0 < command.delay_us <= LIMITS.time_us_max:
        refuse("A delay must be longer than 0 s and at most a day.")
    simulation.accept(command)
    _forget_in_backlog(simulation, envelope)
    due_us = max(envelope.arrives_at_us, simulation.now_us)
    simulation.network.move(envelope, due_us + command.delay_us)


def duplicate_message(simulation: Simulation, command: commands.DuplicateMessage) -> None:
    """Make one message arrive twice."""
    envelope = _envelope(simulation, command.message_id)
    if len(simulation.network.in_flight) >= LIMITS.messages_in_flight_max:
        refuse(f"{LIMITS.messages_in_flight_max:,} messages are on the wire: let some arrive first.")
    simulation.accept(command)
    simulation.network.duplicate(envelope)


def deliver_message(simulation: Simulation, command: commands.DeliverMessage) -> None:
    """Deliver one message now."""
    envelope = _envelope(simulation, command.message_id)
    if simulation.nodes.get(envelope.link.target) in _paused(simulation):
        refuse(f"{envelope.link.target} is paused: resume it to deliver its messages.")
    simulation.accept(command)
    simulation.network.release(envelope)


def _envelope(simulation: Simulation, message_id: int) -> Envelope:
    envelope = simulation.network.in_flight.get(message_id)
    if envelope is None:
        refuse(f"Message {message_id} is not in flight.")
    return envelope


def _paused(simulation: Simulation) -> list[Node]:
    return [node for node in simulation.nodes.values() if node.state == "paused"]


def _forget_in_backlog(simulation: Simulation, envelope: Envelope) -> None:
    for node in _paused(simulation):
        if envelope in node.backlog:
            node.backlog.remove(envelope)
