"""Moves keys from one shard to another while clients go on using them.

Each pair of shards goes through these steps, as in Vitess's resharding and MongoDB's range migration:

1. The source refuses writes to the keys that leave. Their clients wait and ask again.
2. Once its log is committed, their values are final. Its leader sends them to the target's leader.
3. Once the target has committed them, requests go there.
4. The source deletes them.

A step that's lost with a leader or a message is repeated. Two things are simpler than in those systems:
writes wait during the whole copy, not only at its end, and every node and client learns of a new route at
once.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial
from itertools import filterfalse, product
from typing import TYPE_CHECKING

from server.simulator.cluster.events import KeysMoved, ReshardingEnded, ReshardingStarted
from server.simulator.cluster.messages import ImportKeys, Seen
from server.simulator.cluster.protocols.leader import Leader
from server.simulator.cluster.role import Role
from server.simulator.cluster.shards.routing import Routing

if TYPE_CHECKING:
    from server.simulator.cluster.replica import Replica
    from server.simulator.cluster.simulation import Simulation

CHECKS_PER_HEARTBEAT = 4
"""How often the router looks at how far the moves have come."""
EVENTS_AT_ONCE = 100
"""After this many events, a check leaves its other moves to the next step, to keep steps short."""


@dataclass(slots=True)
class KeyMove:
    """The keys that go from one shard to another, and how far they've come."""

    source: int
    target: int
    message: ImportKeys | None = None
    """The keys with their values, once these are final."""
    send_at_us: int = 0
    has_arrived: bool = False
    awaited: Seen | None = None
    """The entry that completes the present step once it's committed."""
    leader: Role | None = None
    """The leadership in which that step began. The next one begins it again."""

    def wait_for(self, leader: Replica) -> None:
        """Wait until a leader has committed and applied everything that's in its log now."""
        self.leader, self.awaited = leader.role, Seen(leader.term, leader.log.last_index)

    def has_begun(self, leader: Replica) -> bool:
        """Return whether this leader has begun the present step."""
        return self.leader is leader.role and self.awaited is not None

    def is_done(self, leader: Replica) -> bool:
        """Return whether this leader has completed the present step."""
        done_index = min(leader.commit_index, leader.applied_index)
        return self.awaited is not None and self.leader is leader.role and self.awaited.index <= done_index


class Router:
    """Knows the shard of every key, also while keys move."""

    def __init__(self, simulation: Simulation) -> None:
        self.simulation = simulation
        self.routing = self._previous = simulation.settings.routing
        self.moves: dict[tuple[int, int], KeyMove] = {}
        """The moves that aren't complete, by source and target."""
        self._epoch = 0
        """How often the routing has changed."""
        self._moved_count = 0
        self._routes: dict[str, tuple[int, int]] = {}
        """Each key's shard before and after. Every move looks through all keys of its source."""

    def shard_of(self, key: str) -> int:
        """Return the shard that a key is in now."""
        shard = self.routing.shard_of(key)
        if self.moves:
            move = self.moves.get((self._previous.shard_of(key), shard))
            if move is not None and not move.has_arrived:
                return move.source
        return shard

    @property
    def shard_count(self) -> int:
        """How many shards are in use. Those beyond it are empty, and wait until they're needed again."""
        return max(self.routing.shards, self._previous.shards)

    def begin(self, routing: Routing) -> None:
        """Begin to move every key to the shard that another routing gives it."""
        self.routing = routing
        self._epoch += 1
        self._moved_count = 0
        pairs = product(range(self._previous.shards), range(routing.shards))
        self.moves = {
            (source, target): KeyMove(source, target) for source, target in pairs if source != target
        }
        self.simulation.record(ReshardingStarted(self._previous.shards, routing.shards))
        self._routes = {}
        self.simulation.may_split = False  # The next command may follow at once.
        self._check()

    def _check(self, rest: list[KeyMove] | None = None) -> None:
        simulation, moves = self.simulation, rest or list(self.moves.values())
        events_max = simulation.event_count + EVENTS_AT_ONCE
        for number, move in enumerate(moves):
            if simulation.may_split and simulation.event_count >= events_max:
                simulation.continue_with(partial(self._check, moves[number:]))
                return
            if move.message is None:
                self._settle(move)
            if move.message is not None and not move.has_arrived:
                self._copy(move, move.message)
            if move.message is not None and move.has_arrived:
                self._evict(move, move.message)
        if self.moves:
            simulation.set_timer(simulation.settings.heartbeat_us // CHECKS_PER_HEARTBEAT, self._check, None)
        else:
            self._previous, self._routes = self.routing, {}
            simulation.record(ReshardingEnded(self.routing.shards, self._moved_count))

    def _settle(self, move: KeyMove) -> None:
        """Wait until the source's leader has committed everything it had when it was first asked. That
        includes an entry of its own term, so no other write to these keys can appear later (Raft §5.4.2)."""
        leader = self.simulation.placements[move.source].leader()
        if leader is None:
            return
        if not move.has_begun(leader):
            move.wait_for(leader)
        if move.is_done(leader):
            routes, route = self._routes, (move.source, move.target)
            for key in filterfalse(routes.__contains__, leader.store):
                routes[key] = self._previous.shard_of(key), self.routing.shard_of(key)
            keys = sorted(key for key in leader.store if routes[key] == route)
            values = tuple((key, leader.store[key][0]) for key in keys)
            move.message, move.awaited = ImportKeys(self._epoch, move.source, values), None

    def _copy(self, move: KeyMove, message: ImportKeys) -> None:
        simulation = self.simulation
        target = simulation.placements[move.target]
        sender, receiver = simulation.placements[move.source].leader(), target.leader()
        if not message.values:
            move.has_arrived = True
        elif receiver is None:
            return
        elif move.is_done(receiver):
            assert move.awaited is not None
            target.arrival = max(target.arrival, move.awaited)
            move.has_arrived, move.awaited = True, None
            self._moved_count += len(message.values)
            simulation.record(KeysMoved(move.source, move.target, tuple(key for key, _ in message.values)))
        elif sender is not None and not move.has_begun(receiver) and simulation.now_us >= move.send_at_us:
            move.send_at_us = simulation.now_us + simulation.settings.heartbeat_us
            if sender.machine is receiver.machine:
                self.on_import(receiver, message)
            else:
                sender.machine.send(receiver.machine.name, move.target, message)

    def on_import(self, replica: Replica, message: ImportKeys) -> None:
        """Let the target's leader append keys that have reached it. A late copy is ignored: it would
        overwrite newer values."""
        move = self.moves.get((message.source_shard, replica.shard))
        if move is None or message.epoch != self._epoch or move.has_arrived:
            return
        if replica is replica.placement.leader():
            _append_once(move, replica, "import", message.values)

    def _evict(self, move: KeyMove, message: ImportKeys) -> None:
        leader = self.simulation.placements[move.source].leader()
        if not message.values or (leader is not None and move.is_done(leader)):
            del self.moves[move.source, move.target]
        elif leader is not None:
            _append_once(move, leader, "evict", tuple((key, None) for key, _ in message.values))


def _append_once(
    move: KeyMove, leader: Replica, kind: str, values: tuple[tuple[str, str | None], ...]
) -> None:
    role = leader.role
    if isinstance(role, Leader) and role.successor is None and not move.has_begun(leader):
        role.append_moved(kind, values)
        move.wait_for(leader)
