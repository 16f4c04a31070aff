"""Commands that change settings during a run."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster import commands
from server.simulator.cluster.commands import refuse
from server.simulator.cluster.events import SettingChanged
from server.simulator.cluster.handlers.membership import (
    refuse_if_changing,
    refuse_if_rebalancing,
    refuse_if_resharding,
)
from server.simulator.cluster.handlers.targets import (
    find_node,
    find_nodes,
)
from server.simulator.cluster.settings import NODE_LETTERS, SETTINGS, Settings, check_value

if TYPE_CHECKING:
    from server.simulator.cluster.simulation import Simulation


def set_setting(simulation: Simulation, command: commands.SetSetting) -> None:
    """Change a setting for the whole cluster or for the named nodes."""
    _change_settings(simulation, command, {command.setting: command.value})


def set_parameter(simulation: Simulation, command: commands.SetParameter) -> None:
    """Change all settings that a real system's parameter stands for."""
    _change_settings(simulation, command, dict(command.changes))


def _change_settings(
    simulation: Simulation, command: commands.SetSetting, changes: dict[str, str | int | bool]
) -> None:
    for name, value in changes.items():
        _check_change(simulation, command, name, value)
    if command.node is None:
        after = simulation.settings.with_values(changes)
        refuse_if_keys_cannot_move(simulation, after)
        simulation.accept(command)
        use_settings(simulation, after, list(changes))
        return
    nodes = find_nodes(simulation, command.node)
    for node in nodes:
        node.settings.with_values(changes)
    simulation.accept(command)
    for node in nodes:
        for name, value in changes.items():
            node.overrides[SETTINGS[name].attribute] = value  # type: ignore[assignment]  # Checked above.
            simulation.record(SettingChanged(name, value, node.name))
        node.use_settings(simulation.settings)


def _check_change(
    simulation: Simulation, command: commands.SetSetting, name: str, value: str | int | bool
) -> None:
    if name in SETTINGS and SETTINGS[name].is_fixed:
        refuse(f"{command.setting} can't change during a run: start a new run to choose it.")
    check_value(name, value)
    if name == "reads" and str(value) in NODE_LETTERS:
        find_node(simulation, str(value))
    if SETTINGS[name].kind == "nodes" and value != "all":
        for node in str(value).split(","):
            find_node(simulation, node)
    if command.node is not None and not SETTINGS[name].is_per_node(simulation.settings.protocol):
        refuse(f"{command.setting} applies to the whole cluster: set it without naming a node.")


def refuse_if_keys_cannot_move(simulation: Simulation, settings: Settings, added_count: int = 0) -> None:
    """Refuse settings that would move keys, if the cluster can't do that now."""
    if settings.routing == simulation.router.routing:
        return
    refuse_if_resharding(simulation)
    refuse_if_rebalancing(simulation)
    if settings.shards > len(simulation.placements):
        refuse_if_changing(simulation, simulation.nodes.values())
        needed = settings.replication_factor or len(simulation.nodes)
        if sum(node.state == "up" for node in simulation.nodes.values()) + added_count < needed:
            refuse(f"A new shard needs {needed} of the nodes to be running: restart or resume one first.")


def use_settings(simulation: Simulation, after: Settings, names: list[str]) -> None:
    """Record the named settings' new values and apply them, also to nodes that had their own."""
    if "splits" in names and after.shards != simulation.settings.shards:
        names.append("shards")
    for name in names:
        simulation.record(SettingChanged(name, after.value(name), None))
        for node in simulation.nodes.values():
            node.overrides.pop(SETTINGS[name].attribute, None)
    simulation.use_settings(after)
