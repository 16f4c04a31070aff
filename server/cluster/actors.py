"""Actors that are neither nodes nor clients, such as a controller or a coordination store.

Each stands for a service that is replicated itself, so it never dies. It can still be cut off.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, ClassVar

from server.cluster.commands import Command
from server.cluster.messages import Address, NodeId, Signal

if TYPE_CHECKING:
    from server.cluster.simulation import Simulation, Timer


class Actor:
    """A service with an address. A protocol names the ones it needs in `Replica.actors`."""

    address: ClassVar[Address]
    """One of `ACTORS`."""

    def __init__(self, simulation: Simulation) -> None:
        self.simulation = simulation

    def begin(self) -> None:
        """Start working, once every shard has its first leader."""

    def receive(self, source: NodeId, shard: int, message: Signal) -> None:
        """Handle a message from a node."""
        raise NotImplementedError

    def on_settings_changed(self) -> None:
        """React to a changed setting."""

    def check(self, command: Command) -> None:
        """Raise `CommandRefused` if a command makes no sense in a cluster with this actor."""

    def carry_out(self, command: Command) -> bool:
        """Carry out a command if it's this actor's job, and return whether it is. Raises `CommandRefused`."""
        return False

    def send(self, target: NodeId, shard: int, message: Signal) -> None:
        """Send a message to a node's replica of a shard."""
        self.simulation.network.send(self.address, target, shard, message)

    def set_timer(self, delay_us: int, action: Callable[[], None]) -> Timer:
        """Call `action` later, unless the timer is cancelled."""
        return self.simulation.set_timer(delay_us, action, None)
