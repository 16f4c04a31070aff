"""Actors that are neither nodes nor clients, such as a controller or a coordination store.

This is their behaviour. `actor_profiles.py` describes them.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING

from server.simulator.cluster.actor_profiles import ActorProfile, members_of, profile_of
from server.simulator.cluster.commands import Command
from server.simulator.cluster.events import ActorChanged
from server.simulator.cluster.messages import Address, NodeId, Signal

if TYPE_CHECKING:
    from server.simulator.cluster.simulation import Simulation, Timer


class Actor:
    """A service with an address. A protocol names the ones it needs in `Replica.actors`."""

    address: Address
    is_up = True
    _incarnation = 0

    def __init__(self, simulation: Simulation) -> None:
        self.simulation = simulation

    @property
    def profile(self) -> ActorProfile:
        """Its row in the table of actors."""
        return profile_of(self.address)

    def talks_to(self, other: Address) -> bool:
        """Return whether it has a link to a client or to another actor. It has one to every node."""
        return other in members_of(self.profile.group)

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

    def kill(self) -> None:
        """Stop its timers, and take no more messages."""
        self.is_up = False
        self._incarnation += 1
        self._record_step("killed")

    def restart(self) -> None:
        """Take messages again."""
        self.is_up = True
        self._record_step("restarted")

    def _record_step(self, step: str) -> None:
        self.simulation.cause = self.simulation.record(ActorChanged(self.address, step))

    def set_timer(self, delay_us: int, action: Callable[[], None]) -> Timer:
        """Call `action` later, unless the timer is cancelled or this actor dies first."""
        return self.simulation.set_timer(delay_us, partial(self._ring, self._incarnation, action), None)

    def _ring(self, incarnation: int, action: Callable[[], None]) -> None:
        if incarnation == self._incarnation:
            action()


ActorFactory = Callable[["Simulation"], Actor]
