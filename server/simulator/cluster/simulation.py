"""One run: virtual time, a queue of what is due, and the trace of what happened.

A run is a pure function of (settings, seed, commands). Nothing here reads a wall clock, global randomness or
the order of a set; only `step` and the `run_…` methods advance time. Read `trace` to see what happened; call
`execute` to change something.
"""

from __future__ import annotations

import pickle
from collections.abc import Callable
from dataclasses import dataclass
from heapq import heapify, heappop, heappush
from random import Random
from typing import Protocol

from server.simulator.cluster.actors import Actor
from server.simulator.cluster.client import Client
from server.simulator.cluster.commands import Command
from server.simulator.cluster.event_log import EventLog
from server.simulator.cluster.events import (
    ActorAdded,
    Event,
    NodeAdded,
    NodeRemoved,
    ReplicaAdded,
)
from server.simulator.cluster.handlers import CommandExecutor
from server.simulator.cluster.machine import Node
from server.simulator.cluster.maintenance import RollingRestart
from server.simulator.cluster.messages import Address, ClientId, NodeId
from server.simulator.cluster.network import Network
from server.simulator.cluster.protocols import replica_class
from server.simulator.cluster.replica import Replica
from server.simulator.cluster.search_index.dual_writer import DualWriter
from server.simulator.cluster.settings import NODE_LETTERS, Settings
from server.simulator.cluster.shards.placement import Placement
from server.simulator.cluster.shards.rebalancing import Rebalancer
from server.simulator.cluster.shards.resharding import Router
from server.simulator.cluster.shards.spreading import even_replicas, first_replicas, more_replicas

EVENTS_PER_STEP = 3
"""A little more than the average. One step that flushes a long log can have hundreds."""


class Due(Protocol):
    """Something in the queue: a timer or a message."""

    def happen(self, due_us: int) -> None:
        """Handle this item now that its time, `due_us`, has come."""


class Timer:
    """An alarm that rings once, unless it's cancelled or its machine dies first."""

    __slots__ = ("action", "cause", "incarnation", "is_active", "node", "operation_count", "simulation")

    def __init__(self, simulation: Simulation, action: Callable[[], None], node: Node | None) -> None:
        self.simulation = simulation
        self.action = action
        self.node = node
        self.incarnation = node.incarnation if node is not None else 0
        self.cause = simulation.cause
        self.is_active = True
        self.operation_count = 0
        """It takes a machine as long as this many reads or writes."""

    def cancel(self) -> None:
        """Keep the timer from ringing."""
        self.is_active = False

    def repeat(self, delay_us: int) -> None:
        """Ring once more, after `delay_us` of virtual time. Only for a timer that has just rung."""
        self.is_active = True
        self.simulation.schedule(self.simulation.now_us + delay_us, self)

    def happen(self, due_us: int) -> None:
        """Ring, or wait until the machine has time for it."""
        node = self.node
        if node is not None and node.is_deferring:
            node.defer(self)
        elif self.is_active and (node is None or node.incarnation == self.incarnation):  # As in `ring`.
            self.simulation.cause = self.cause
            self.is_active = False
            self.action()

    def ring(self) -> None:
        """Call the action, unless the timer was cancelled or its machine has died since."""
        if self.is_active and (self.node is None or self.node.incarnation == self.incarnation):
            self.is_active = False
            self.action()


@dataclass(frozen=True, slots=True)
class Snapshot:
    """Everything a simulation needs to continue from one moment. Only the same release can restore it."""

    state: bytes
    trace: list[Event]


class Simulation(EventLog):
    """One cluster, its network and its clients."""

    def __init__(self, settings: Settings | None = None, seed: int = 1) -> None:
        super().__init__(settings or Settings())
        self.seed = seed
        self.placements: list[Placement] = []
        """By shard."""
        self.nodes: dict[NodeId, Node] = {}
        """Nodes in the order they joined: A, B, C, …"""
        self.names_used: dict[NodeId, None] = {}
        """Every name a node has ever had. Names aren't reused: a vote or confirmation from the old node could
        still be in flight and would count for the new one."""
        self.clients: dict[ClientId, Client] = {}
        self.actors: dict[Address, Actor] = {}
        """The actors that are neither nodes nor clients."""
        self.router = Router(self)
        self.rebalancer = Rebalancer(self)
        self.rolling_restart: RollingRestart | None = None
        self.network = Network(self)
        self.executor = CommandExecutor(self)
        self._times_us: list[int] = []
        """A heap of the times at which something is due. Plain numbers compare much faster than tuples."""
        self._due: dict[int, list[Due]] = {}
        """The items that are due at each of those times, in the order they were scheduled."""
        self._streams: dict[str, Random] = {}
        self._load_value = 0
        self._begin()

    def _begin(self) -> None:
        self.record_settings()
        settings = self.settings
        names = NODE_LETTERS[: settings.nodes]
        place = even_replicas if settings.placement == "even" else first_replicas
        placed = place(settings.shards, names, settings.replication_factor or settings.nodes)
        self.placements = [Placement(self, shard, nodes) for shard, nodes in enumerate(placed)]
        for name in names:
            self._power_on(name, is_voter=True)
        client = DualWriter if settings.search_index == "dual-writes" else Client
        for number in range(1, settings.clients + 1):
            self.clients[str(number)] = client(self, str(number))
        for make in replica_class(settings).actors(settings):
            actor = make(self)
            self.actors[actor.address] = actor
            self.record(ActorAdded(actor.address))
        for placement in self.placements:
            placement.begin()
        for actor in self.actors.values():
            actor.begin()

    def _power_on(self, name: NodeId, is_voter: bool) -> Node:
        node = self.nodes[name] = Node(self, name)
        self.names_used[name] = None
        for placement in self.placements:
            if name in placement.nodes:
                node.host(placement.shard)
        self.record(NodeAdded(name, is_voter, tuple(node.replicas)))
        return node

    # --- time ---------------------------------------------------------------------------------------

    def next_at_us(self) -> int | None:
        """Return when the next item is due, or `None` if the queue is empty."""
        return self._times_us[0] if self._times_us else None

    @property
    def awaits_delivery(self) -> bool:
        """True if messages are delivered by hand, and the nodes have finished what the last one began."""
        if not self.network.is_by_hand or self.next_at_us() == self.now_us:
            return False
        return not any(node.is_working for node in self.nodes.values())

    def step(self) -> bool:
        """Handle the next item in the queue. Return `False` if there is none."""
        if not self._times_us:
            return False
        at_us = self.now_us = self._times_us[0]
        items = self._due[at_us]
        due = items.pop(0)
        if not items:
            del self._due[heappop(self._times_us)]
        self.cause = None
        due.happen(at_us)
        return True

    def run_until(self, at_us: int) -> None:
        """Handle everything due up to and including `at_us`, then stop the clock there."""
        times_us, self.may_split = self._times_us, False
        while times_us and times_us[0] <= at_us:
            now_us = self.now_us = heappop(times_us)
            for due in self._due.pop(now_us):
                self.cause = None
                due.happen(now_us)
        self.now_us = max(self.now_us, at_us)

    def run_routine(self, until_us: int, steps_max: int) -> int:
        """Take at most `steps_max` steps that are due up to `until_us`, and return how many. A step with an
        event that isn't `ROUTINE` is the last, and so is one that brings the events to `EVENTS_PER_STEP` for
        each step allowed."""
        times_us, steps, trace = self._times_us, 0, self.trace
        length_max = len(trace) + EVENTS_PER_STEP * steps_max
        self.is_routine = True
        while self.is_routine and steps < steps_max and times_us and times_us[0] <= until_us:
            self.step()
            steps += 1
            if len(trace) >= length_max:
                break
        return steps

    def execute(self, command: Command) -> None:
        """Carry out a command now. Raises `CommandRefused` and changes nothing if it isn't possible."""
        self.cause = None
        self.executor.execute(command)

    def schedule(self, at_us: int, due: Due) -> None:
        """Put an item in the queue; items due at the same time happen in the order they were scheduled."""
        if at_us in self._due:
            self._due[at_us].append(due)
        else:
            self._due[at_us] = [due]
            heappush(self._times_us, at_us)

    def continue_with(self, action: Callable[[], None]) -> None:
        """Make `action` the next step, ahead of everything else that's due now. See `may_split`."""
        self.schedule(self.now_us, Timer(self, action, None))
        items = self._due[self.now_us]
        items.insert(0, items.pop())

    def set_timer(self, delay_us: int, action: Callable[[], None], node: Node | None) -> Timer:
        """Call `action` after `delay_us`, unless `node` dies first."""
        timer = Timer(self, action, node)
        self.schedule(self.now_us + delay_us, timer)
        return timer

    def move_timers(self, node: Node, moved_us: Callable[[int], int]) -> None:
        """Give every timer of a node the time that `moved_us` returns for its present one."""
        moving = [
            (at_us, due)
            for at_us in sorted(self._due)
            for due in self._due[at_us]
            if isinstance(due, Timer) and due.node is node and moved_us(at_us) != at_us
        ]
        for at_us, timer in moving:
            self._due[at_us].remove(timer)
            if not self._due[at_us]:
                del self._due[at_us]
        self._times_us[:] = self._due
        heapify(self._times_us)
        for at_us, timer in moving:
            self.schedule(moved_us(at_us), timer)

    def snapshot(self) -> Snapshot:
        """Return a copy of this moment. Past events never change, so it shares them with the run."""
        return Snapshot(pickle.dumps(self, pickle.HIGHEST_PROTOCOL), list(self.trace))

    @staticmethod
    def restored(snapshot: Snapshot) -> Simulation:
        """Return a run that continues exactly where a snapshot was taken. Never pass it untrusted bytes."""
        simulation: Simulation = pickle.loads(snapshot.state)
        simulation.trace = list(snapshot.trace)
        simulation.first_sequence -= len(snapshot.trace)
        return simulation

    # --- randomness ---------------------------------------------------------------------------------

    def stream(self, purpose: str) -> Random:
        """Return the random stream for one purpose; drawing from one never shifts another."""
        stream = self._streams.get(purpose)
        if stream is None:
            stream = self._streams[purpose] = Random(f"{self.seed}/{purpose}")
        return stream

    def reseed(self, seed: int, purposes: tuple[str, ...] = ("",)) -> None:
        """Draw other random numbers from now on, to tell what a run owes to chance.

        `purposes` has the beginnings of the streams' names. The links have streams of their own."""
        self.seed = seed
        for purpose, stream in self._streams.items():
            if purpose.startswith(purposes):
                stream.seed(f"{seed}/{purpose}")

    # --- the cluster as a whole ---------------------------------------------------------------------

    def replicas(self, shard: int = 0) -> list[Replica]:
        """Return every replica of one shard, dead machines included."""
        return self.placements[shard].replicas()

    def leader(self, shard: int = 0) -> Node | None:
        """Return the node that leads a shard, or None; what `leader` means in a command."""
        name = self.leadership.leader(shard)
        return None if name is None else self.nodes[name]

    @property
    def is_managed(self) -> bool:
        """True if one of the `actors` chooses the leaders."""
        return any(actor.profile.chooses_leaders for actor in self.actors.values())

    def use_settings(self, settings: Settings) -> None:
        """Apply changed settings everywhere."""
        self.settings = settings
        self.network.on_settings_changed()
        for client in self.clients.values():
            client.discovery.on_settings_changed()
        for node in self.nodes.values():
            node.use_settings(settings)
        for actor in self.actors.values():
            actor.on_settings_changed()
        if settings.routing != self.router.routing:
            self._add_shards()
            self.router.begin(settings.routing)

    def _add_shards(self) -> None:
        """Open the shards that the settings ask for and that don't exist yet, on running machines."""
        running = [name for name, node in self.nodes.items() if node.state == "up"]
        placed = [each.nodes for each in self.placements]
        leaders = [self.leadership.leader(each.shard) for each in self.placements]
        factor = self.settings.replication_factor or len(running)
        place = even_replicas if self.settings.placement == "even" else more_replicas
        for nodes in place(self.settings.shards, running, factor, placed, leaders):
            placement = Placement(self, len(self.placements), nodes)
            self.placements.append(placement)
            for name in placement.nodes:
                self.nodes[name].host(placement.shard)
                self.record(ReplicaAdded(name, placement.shard, is_voter=True))
            placement.begin()

    def issue_term(self) -> int:
        """Take a term above all others in the first shard."""
        return self.placements[0].issue_term()

    # --- members: the operator asks, the leader puts it in the log ------------------------------------

    def add_node(self, name: NodeId) -> None:
        """Power on a new, empty machine. If every node holds every shard, ask their leaders to add it; it can
        vote once it has caught up. It stands in the region of the first shard's leader."""
        if not self.settings.replication_factor:
            for placement in self.placements:
                placement.nodes[name] = False
        node, regions = self._power_on(name, is_voter=False), self.network.regions
        if (region := regions.of(self.leadership.leader(0) or next(iter(self.nodes)))) is not None:
            regions.place((name,), region)
        for shard, replica in node.replicas.items():
            replica.restore_backup()
            replica.join(self.leadership.leader(shard))
            replica.begin_catch_up()
            replica.placement.ask_leader()

    def remove_node(self, name: NodeId) -> None:
        """Ask the leaders of a node's shards to remove it, and to add another machine if the replication
        factor needs one. It runs until that's certain."""
        node = self.nodes[name]
        node.is_leaving = True
        self.take_away_if_released(node)
        for shard, replica in node.replicas.items():
            if (spare := self.spare_node(shard)) is not None:
                self.add_replica(spare, shard)
            replica.placement.ask_leader()

    def add_replica(self, node: Node, shard: int) -> None:
        """Give a running machine a replica. It has no vote until the shard's leader has been asked."""
        self.placements[shard].nodes[node.name] = False
        self.record(ReplicaAdded(node.name, shard, is_voter=False))
        replica = node.host(shard)
        replica.join(self.leadership.leader(shard))
        replica.begin_catch_up()
        if replica.log.last_index:
            replica.flush()

    def spare_node(self, shard: int) -> Node | None:
        """Return the running machine with the fewest replicas among those that don't hold a shard."""
        spare = [node for node in self.nodes.values() if node.state == "up" and shard not in node.replicas]
        return min(spare, key=lambda node: len(node.replicas), default=None)

    def take_away_if_released(self, node: Node) -> None:
        """Take away a machine with everything on it, if all its shards have let it go."""
        if not all(node.name in replica.placement.released for replica in node.replicas.values()):
            return
        if node.state != "dead":
            node.kill()
        del self.nodes[node.name]
        for replica in node.replicas.values():
            del replica.placement.nodes[node.name]
        self.record(NodeRemoved(node.name))
        cause = self.cause
        self.network.forget(node.name)
        self.cause = cause

    # --- numbers --------------------------------------------------------------------------------------

    def take_operation_number(self) -> int:
        """Return the next operation's number, from 1."""
        self.operation_count += 1
        return self.operation_count

    def take_load_value(self) -> int:
        """Return the next value for background traffic to write. Values are unique, so every read shows which
        write it saw."""
        self._load_value += 1
        return self._load_value
