"""The end of a run: all faults end, an operator repairs what's left, and the cluster must recover."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from itertools import count, cycle
from string import ascii_lowercase
from typing import TYPE_CHECKING

from server.runs.explore.promises import Breach
from server.simulator.cluster import SETTINGS, Settings, commands
from server.simulator.cluster.events import OperationEnded
from server.simulator.cluster.settings import SECOND
from server.simulator.cluster.shards.routing import ROUTING_SETTINGS

if TYPE_CHECKING:
    from server.runs.explore.cluster_under_test import ClusterUnderTest
    from server.simulator.cluster.replica import Replica
    from server.simulator.cluster.shards.placement import Placement

PROBES = 3
"""Number of writes in which a settled shard must answer at least one."""
PATIENCE_US = 15_000_000
"""Timeout of those writes: longer than the slowest disks and links need."""
ROUNDS_WITHOUT_PROGRESS = 12
"""Number of heartbeats without progress after which the cluster counts as stuck."""
ELECTIONS_TO_SETTLE = 12
"""Time to find a leader after all faults have ended, as a multiple of the longest election timeout."""
LASTING = (*ROUTING_SETTINGS, "placement")
"""Settings whose change isn't a fault, so it isn't taken back."""


class Recovery:
    """Settles one cluster, and records the promises that break. A family's subclass adds its own repairs."""

    promises: tuple[str, ...] = ("available", "copies_agree", "moves_end", "keys_in_place")
    """The promises that it checks."""

    def __init__(self, cluster: ClusterUnderTest) -> None:
        self.cluster = cluster
        self.simulation = cluster.simulation

    @property
    def settings(self) -> Settings:
        """The run's present settings."""
        return self.simulation.settings

    def settle(self) -> None:
        """End all faults. Then every shard must answer a write, and its replicas must become equal."""
        self._end_faults(self.simulation.nodes)
        self._take_back_settings()
        self._let_old_messages_arrive()
        if self.settings.failover == "manual":
            self._repair_by_hand()
        deadline_us = self.cluster.now_us + ELECTIONS_TO_SETTLE * self.settings.election_timeout_max_us
        while self._lacks_leader() and self.cluster.now_us < deadline_us:
            self._wait(self.settings.heartbeat_us)
        self._let_nodes_catch_up()
        self._lift_crippling_capacity()
        is_sharded = len(self.simulation.placements) > 1
        if is_sharded and not self._let_keys_arrive():
            return
        if all(self._probe(shard) for shard in range(self.settings.shards)):
            if is_sharded:
                self._let_replicas_arrive()
            self._compare_replicas()
            if is_sharded:
                self._check_keys()

    # --- helpers ------------------------------------------------------------------------------------

    def _wait(self, time_us: int) -> None:
        self.cluster.advance(self.cluster.now_us + time_us)

    def _wait_while(self, is_unfinished: Callable[[], object]) -> None:
        """Wait as long as the replicas are still converging: a slow one may have the whole log to apply."""
        settings = self.settings
        idle, furthest = 0, -1
        while is_unfinished() and idle < ROUNDS_WITHOUT_PROGRESS:
            self._wait(settings.heartbeat_us + settings.latency_us + settings.apply_us)
            reached = sum(each.log.last_index + each.applied_index for each in self._replicas())
            idle = 0 if reached > furthest else idle + 1
            furthest = max(furthest, reached)

    def _replicas(self) -> list[Replica]:
        return [replica for placement in self.simulation.placements for replica in placement.replicas()]

    def _lacks_leader(self) -> bool:
        return any(
            self.simulation.leader(shard) is None for shard in range(self.simulation.router.shard_count)
        )

    def _break(self, promise: str, says: str, *shown_by: str, nodes: tuple[str, ...] = ()) -> None:
        self.cluster.break_with(Breach(promise, self.cluster.now_us, says, (), nodes, shown_by))

    def _in(self, shard: int) -> str:
        return f" in shard {shard}" if len(self.simulation.placements) > 1 else ""

    # --- ending the faults --------------------------------------------------------------------------

    def _end_faults(self, names: Iterable[str]) -> None:
        """Stop the traffic, heal the network, and bring these nodes back."""
        self.cluster.execute(commands.StopLoad())
        self.cluster.execute(commands.Heal())
        for name, node in [(name, self.simulation.nodes[name]) for name in names]:
            if node.state == "dead" or name in self.simulation.network.fenced:
                self.cluster.execute(commands.Restart(name))
            elif node.state == "paused":
                self.cluster.execute(commands.Resume(name))

    def _take_back_settings(self) -> None:
        """Reset what was changed, on all nodes or on one: bad timing, slow disks and wrong clocks are
        faults too."""
        first = self.cluster.first_settings
        for name in (*SETTINGS, *SETTINGS):  # Twice, because the election timeouts limit each other.
            if name not in LASTING and self.settings.value(name) != first.value(name):
                self.cluster.execute(commands.SetSetting(name, first.value(name)))
        nodes = self.simulation.nodes.values()
        slowest_us = max(max(node.settings.flush_us, node.settings.apply_us) for node in nodes)
        for name, row in SETTINGS.items():
            if any(row.attribute in node.overrides for node in nodes):
                self.cluster.execute(commands.SetSetting(name, self.settings.value(name)))
        self._wait(slowest_us)  # A disk that was slow still takes that long for what it had begun.

    def _let_old_messages_arrive(self) -> None:
        """Wait until every delayed message has arrived: until then, the delay is still a fault."""
        in_flight = self.simulation.network.in_flight.values()
        self.cluster.advance(max((each.arrives_at_us for each in in_flight), default=self.cluster.now_us))

    def _let_nodes_catch_up(self) -> None:
        """Give nodes of limited capacity time for what waits at them, and for their logs: a new leader first
        applies all that it took over. Until then, clients that keep asking can overload one new leader after
        another, although every fault is over."""
        capacity, simulation = self.settings.capacity, self.simulation
        if capacity:
            work = sum(
                max(each.log.last_index for each in shard.replicas()) for shard in simulation.placements
            )
            inboxes = [node.inbox for node in simulation.nodes.values() if node.inbox is not None]
            work += max(len(inbox.waiting) for inbox in inboxes)
            self._wait(2 * work * SECOND // capacity)
            while any(client.pending for client in simulation.clients.values()):
                self.cluster.advance_to((OperationEnded,), self.cluster.now_us + 60 * SECOND)
            # Their last retries may still wait in a queue.
            self._wait(max(len(inbox.waiting) for inbox in inboxes) * SECOND // capacity)

    def _lift_crippling_capacity(self) -> None:
        """Speed up machines so slow that a single write costs the leader its lease: that's a fault, too."""
        settings = self.settings
        if settings.capacity and settings.leader_reads == "lease":
            renewal_us = SECOND // settings.capacity + settings.heartbeat_us + 2 * settings.latency_us
            if renewal_us >= settings.election_timeout_min_us:
                self.cluster.execute(commands.SetSetting("capacity", 0))

    # --- the operator's part ------------------------------------------------------------------------

    def _failover_us(self) -> int:
        """Return how long hand-overs and leases can last."""
        return 2 * self.settings.election_timeout_max_us

    def _repair_by_hand(self) -> None:
        """Promote a node in each shard once hand-overs and leases are over, and let all others follow it."""
        self._wait(self._failover_us())
        for shard in range(self.simulation.router.shard_count):
            self._promote(shard)
        self._wait(self._failover_us())
        if self._lacks_leader():  # A promotion is refused while nodes disagree on the members.
            self.cluster.execute(commands.SetSetting("failover", "automatic"))
        for name in list(self.simulation.nodes):
            self._rejoin(name)

    def _promote(self, shard: int) -> None:
        self.cluster.execute(commands.Promote("freshest", shard))

    def _rejoin(self, name: str) -> None:
        self.cluster.execute(commands.Rejoin(name))

    # --- the checks ---------------------------------------------------------------------------------

    def _ask(self, command: commands.Command) -> int:
        """Start an operation of the first client, and wait for its end. Return its number."""
        self.cluster.execute(command)
        pending = self.simulation.clients["1"].pending
        operation = next(reversed(pending), 0)
        while operation in pending:
            self.cluster.advance_to((OperationEnded,), self.cluster.now_us + 60 * SECOND)
        return operation

    def _probe(self, shard: int) -> bool:
        self.cluster.execute(commands.SetSetting("operation-timeout", PATIENCE_US))
        # No write is answered before the entries ahead of it are applied, and that can take minutes.
        backlog = max(each.log.last_index - each.applied_index for each in self.simulation.replicas(shard))
        tries = PROBES + backlog * self.settings.apply_us // PATIENCE_US
        key = self._key_in(shard)
        for number in range(1, tries + 1):
            end_us = self.cluster.now_us + PATIENCE_US
            operation = self._ask(commands.Write(key, f"probe{number}"))
            if self.cluster.judges.ledger.lives[operation].outcome == "ok":
                return True
            # A refusal comes at once, but followers need time to get back in sync.
            self.cluster.advance(end_us)
        says = f"All faults are over, but {tries} writes in a row weren't answered OK{self._in(shard)}."
        self._break("available", says, "last_write.outcome != ok")
        return False

    def _key_in(self, shard: int) -> str:
        """Return a key of this shard. With only one shard, it's one that the run has used."""
        if len(self.simulation.placements) == 1:
            return "x"
        keys = (f"{letter}_{number}" for letter, number in zip(cycle(ascii_lowercase), count()))
        return next(key for key in keys if self.simulation.router.routing.shard_of(key) == shard)

    def _compare_replicas(self) -> None:
        self._wait_while(self._different_replicas)
        if found := self._different_replicas():
            shard, one, other = found
            says = f"All faults are over, but the replicas on {one} and {other} differ{self._in(shard)}."
            where = f", {shard}" if shard else ""
            shown_by = (f"{part}({one}{where}) != {part}({other}{where})" for part in ("log", "store"))
            self._break("copies_agree", says, *shown_by, nodes=(one, other))

    def _different_replicas(self) -> tuple[int, str, str] | None:
        """Return a shard and two of its nodes that differ, or None."""
        for placement in self.simulation.placements[: self.settings.shards]:
            one, replicas = placement.leader(), self._compared(placement)
            if one is None:
                return placement.shard, replicas[0].machine.name, replicas[-1].machine.name
            for other in replicas:
                first = 1 + max(one.log.snapshot_index, other.log.snapshot_index)
                logs = [each.log.slice(first, each.log.last_index) for each in (one, other)]
                if logs[0] != logs[1] or one.store != other.store:
                    return placement.shard, one.machine.name, other.machine.name
        return None

    def _compared(self, placement: Placement) -> list[Replica]:
        """Return the replicas that must equal their leader's."""
        return placement.replicas()

    # --- shards -------------------------------------------------------------------------------------

    def _let_keys_arrive(self) -> bool:
        """Wait for the end of a resharding, and return whether it came."""
        self._wait_while(lambda: self.simulation.router.moves)
        for source, target in self.simulation.router.moves:
            says = f"All faults are over, but keys are still moving from shard {source} to shard {target}."
            self._break("moves_end", says, "resharding")
        return not self.simulation.router.moves

    def _let_replicas_arrive(self) -> None:
        self._wait_while(self._moving_replicas)
        for name, shard in self._moving_replicas():
            says = f"All faults are over, but {name} is still joining or leaving shard {shard}."
            self._break("moves_end", says, f"lag({name}, {shard}) > 0", f"{name} in nodes")

    def _moving_replicas(self) -> list[tuple[str, int]]:
        simulation = self.simulation
        return [(move.source, move.shard) for move in simulation.rebalancer.moves] + [
            (name, placement.shard)
            for placement in simulation.placements
            for name, is_voter in placement.nodes.items()
            if not is_voter or simulation.nodes[name].is_leaving
        ]

    def _check_keys(self) -> None:
        """Check that no key was left behind. Then end each key's history with a `cas` of its value: if a move
        has lost a write, no order of the writes explains that."""
        router = self.simulation.router
        for placement in self.simulation.placements[: self.settings.shards]:
            leader, shard = placement.leader(), placement.shard
            for key in leader.store if leader is not None else ():
                if router.shard_of(key) != shard:
                    says = f"Shard {shard} still has {key}, which belongs to shard {router.shard_of(key)}."
                    self._break("keys_in_place", says, f"store(leader({shard}), {shard}).{key} != none")
        for key in dict.fromkeys(life.key for life in self.cluster.judges.ledger.lives.values()):
            if leader := self.simulation.placements[router.shard_of(key)].leader():
                stored = leader.store.get(key)
                self._ask(commands.CompareAndSet(key, stored[0] if stored else None, "last"))
