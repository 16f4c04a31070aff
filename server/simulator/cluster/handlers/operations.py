"""Commands for clients: single reads and writes, and background load."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster import commands
from server.simulator.cluster.commands import refuse
from server.simulator.cluster.functions import INPUTS, FunctionCall
from server.simulator.cluster.handlers.targets import (
    find_client,
    find_holder,
    find_node,
)
from server.simulator.cluster.load import check_load
from server.simulator.cluster.quoting import invisible_character
from server.simulator.cluster.settings import LIMITS, NODE_LETTERS

if TYPE_CHECKING:
    from server.simulator.cluster.simulation import Simulation


def write(simulation: Simulation, command: commands.Write) -> None:
    """Start a write."""
    _change(simulation, "write", command, command.value, None)


def compute(simulation: Simulation, command: commands.Compute) -> None:
    """Start a write whose value is a function's result."""
    if command.value not in INPUTS:
        refuse(f"There is no function {command.value}. Functions: {', '.join(INPUTS)}.")
    if not simulation.settings.family.log_formats:
        refuse("These nodes only store the value that a client sends. Work it out first, and use write.")
    _change(simulation, "write", command, FunctionCall(command.value), None)


def cas(simulation: Simulation, command: commands.CompareAndSet) -> None:
    """Start a compare-and-set."""
    _change(simulation, "cas", command, command.value, command.expected)


def delete(simulation: Simulation, command: commands.Delete) -> None:
    """Start a delete."""
    _change(simulation, "delete", command, None, None)


def _change(
    simulation: Simulation,
    kind: str,
    command: commands.Write | commands.CompareAndSet | commands.Delete,
    value: str | None,
    expected: str | None,
) -> None:
    client = find_client(simulation, command.client)
    client.refuse_if_busy()
    target = find_holder(simulation, command.to, command.key) if command.to is not None else None
    _check_text(command.key, "key", LIMITS.key_characters_max)
    for text in (value, expected):
        if text is not None:
            _check_text(text, "value", LIMITS.value_characters_max)
    if command.replication is not None:
        simulation.settings.check_own_policy(command.replication)
    simulation.accept(command)
    client.write(kind, command.key, value, expected, target, command.replication)


def read(simulation: Simulation, command: commands.Read) -> None:
    """Start a read."""
    client = find_client(simulation, command.client)
    client.refuse_if_busy()
    named = command.source not in (None, "any")
    node = (
        find_holder(simulation, command.source, command.key) if named and command.source is not None else None
    )
    _check_text(command.key, "key", LIMITS.key_characters_max)
    simulation.accept(command)
    if node is not None:
        client.read_from(command.key, node, leader_only=command.source == "leader")
    else:
        client.read(command.key, command.source or simulation.settings.reads)


def cancel_operation(simulation: Simulation, command: commands.CancelOperation) -> None:
    """Make a client stop waiting for an operation."""
    number = command.operation
    if not 0 < number <= simulation.operation_count:
        refuse(f"There is no operation {number} yet.")
    client = next((each for each in simulation.clients.values() if number in each.pending), None)
    if client is None:
        refuse(f"Operation {number} has already ended.")
    simulation.accept(command)
    client.cancel(client.pending[number])


def start_load(simulation: Simulation, command: commands.StartLoad) -> None:
    """Start or change a client's background traffic."""
    client = find_client(simulation, command.client)
    check_load(command, simulation.clients.values())
    if command.route is not None and command.route in NODE_LETTERS:
        find_node(simulation, command.route)
    simulation.accept(command)
    client.load.start(command)


def stop_load(simulation: Simulation, command: commands.StopLoad) -> None:
    """Stop the background traffic of one client, or of all."""
    clients = simulation.clients.values()
    named = [find_client(simulation, command.client)] if command.client is not None else list(clients)
    simulation.accept(command)
    for client in named:
        for kind in (command.operation_kind,) if command.operation_kind else ("write", "read"):
            client.load.stop(kind)


def _check_text(text: str, what: str, characters_max: int) -> None:
    if not 1 <= len(text) <= characters_max:
        refuse(f"A {what} must have 1 to {characters_max} characters; this one has {len(text)}.")
    if (code := invisible_character(text)) is not None:
        refuse(f"A {what} can't hold an invisible control character, and this one has {code}.")
