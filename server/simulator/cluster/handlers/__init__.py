"""Carries out an operator's commands, or says why it can't.

Every command is checked completely before anything changes, so a refused command has no effect. An accepted
one is recorded first: it's the cause of everything that follows.

Each command has one function, its handler, in the module of its subject.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from server.simulator.cluster import commands
from server.simulator.cluster.commands import Command
from server.simulator.cluster.handlers import (
    failover,
    links,
    machines,
    membership,
    messages,
    operations,
    regions,
    settings,
    shards,
    streaming,
)
from server.simulator.cluster.protocols import replica_class

if TYPE_CHECKING:
    from server.simulator.cluster.replica import Replica
    from server.simulator.cluster.simulation import Simulation

HANDLERS: dict[type[Command], Callable[[Simulation, Any], None]] = {
    commands.Write: operations.write,
    commands.Compute: operations.compute,
    commands.Read: operations.read,
    commands.CompareAndSet: operations.cas,
    commands.Delete: operations.delete,
    commands.CancelOperation: operations.cancel_operation,
    commands.Kill: machines.kill,
    commands.Restart: machines.restart,
    commands.ShutDown: machines.shut_down,
    commands.RestartAll: machines.restart_all,
    commands.Wipe: machines.wipe,
    commands.Pause: machines.pause,
    commands.Resume: machines.resume,
    commands.AddNode: membership.add_node,
    commands.RemoveNode: membership.remove_node,
    commands.PlaceInRegion: regions.place,
    commands.AddRegion: regions.add_region,
    commands.RemoveRegion: regions.remove_region,
    commands.Cut: links.cut,
    commands.Partition: links.partition,
    commands.Heal: links.heal,
    commands.SetLatency: links.set_latency,
    commands.SetLoss: links.set_loss,
    commands.DropNext: messages.drop_next,
    commands.DropMessage: messages.drop_message,
    commands.DelayMessage: messages.delay_message,
    commands.DuplicateMessage: messages.duplicate_message,
    commands.DeliverMessage: messages.deliver_message,
    commands.Promote: failover.promote,
    commands.TimeOut: failover.time_out,
    commands.Switchover: failover.switchover,
    commands.ForceFailover: failover.force_failover,
    commands.MoveShard: shards.move_shard,
    commands.AddShard: shards.add_shard,
    commands.Rebalance: shards.rebalance,
    commands.Rejoin: failover.rejoin,
    commands.Fence: failover.fence,
    commands.Rewind: failover.rewind,
    commands.ResetReplica: failover.reset_replica,
    commands.Rebuild: machines.rebuild,
    commands.SetUpstream: streaming.set_upstream,
    commands.CreateSlot: streaming.create_slot,
    commands.DropSlot: streaming.drop_slot,
    commands.SetSetting: settings.set_setting,
    commands.SetParameter: settings.set_parameter,
    commands.StartLoad: operations.start_load,
    commands.StopLoad: operations.stop_load,
}
"""The function that carries out each command; a test checks that none is missing."""


class CommandExecutor:
    """Carries out commands on the actors of one run."""

    def __init__(self, simulation: Simulation) -> None:
        self.simulation = simulation

    def execute(self, command: Command) -> None:
        """Carry out one command. Raises `CommandRefused`."""
        replica_class(self.simulation.settings).check_command(self.simulation.settings, command)
        for actor in self.simulation.actors.values():
            actor.check(command)
            if actor.carry_out(command):
                return
        HANDLERS[type(command)](self.simulation, command)

    def successor(self, selector: str, shard: int) -> Replica:
        """Return the named replica of a shard, if it can become the leader. Raises `CommandRefused`."""
        return failover.find_successor(self.simulation, selector, shard)

    def plan_shard(self) -> tuple[dict[str, str | int | bool], str]:
        """Return the settings and machines that `add shard` would need. Raises `CommandRefused`."""
        return shards.plan_shard(self.simulation)
