"""How a client chooses the node that answers a read.

A client knows only what it has seen itself: which of its own requests are still unanswered, and which nodes
didn't answer in time. With `healthy-reads`, it also has a balancer's health checks, which take no time here.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from server.simulator.cluster.messages import ClientId, NodeId

if TYPE_CHECKING:
    from server.simulator.cluster.simulation import Simulation


class Balancer:
    """Chooses nodes for one client."""

    def __init__(self, simulation: Simulation, client: ClientId) -> None:
        self.simulation = simulation
        self.client = client
        self.unanswered: dict[NodeId, int] = {}
        """How many of the client's requests each node hasn't answered yet."""
        self._silent_until_us: dict[NodeId, int] = {}
        """When the client trusts a node again that didn't answer in time."""
        self._own_nodes: dict[int, NodeId] = {}
        """The node that the client stays with under `sticky`, by shard."""
        self._last_in_turn: dict[int, int] = {}
        self._read_counts: dict[int, int] = {}
        """By shard. Healthy reads take turns of their own, so a search for the leader can't skew them."""
        self._stream = simulation.stream(f"route/{client}")

    # --- choosing -----------------------------------------------------------------------------------

    def choose(self, route: str, shard: int) -> NodeId:
        """Return the node for a read. `route` is one of `READ_ROUTES` except `leader`, or a node's letter."""
        if route in self._nodes(shard):
            return route
        choose = _ROUTES.get(route)
        return self._round_robin(shard) if choose is None else choose(self, shard)

    def next_in_turn(self, shard: int) -> NodeId:
        """Return the next node to ask, for a client that knows no leader."""
        names = self._nodes(shard)
        turn = self._last_in_turn[shard] = (self._last_in_turn.get(shard, -1) + 1) % len(names)
        return names[turn]

    def _round_robin(self, shard: int) -> NodeId:
        if not self.simulation.settings.healthy_reads:
            return self.next_in_turn(shard)
        names = self._candidates(shard)
        count = self._read_counts[shard] = self._read_counts.get(shard, 0) + 1
        return names[count % len(names)]

    def _nodes(self, shard: int) -> list[NodeId]:
        return list(self.simulation.placements[shard].nodes)

    def _candidates(self, shard: int) -> list[NodeId]:
        """Return the nodes that a read may go to. If none is healthy, all are tried."""
        names = self._nodes(shard)
        if not self.simulation.settings.healthy_reads:
            return names
        return [name for name in names if self._is_healthy(name, shard)] or names

    def _is_healthy(self, name: NodeId, shard: int) -> bool:
        node, network = self.simulation.nodes[name], self.simulation.network
        is_cut = name in network.fenced or any(link.is_cut for link in network.both_ways(self.client, name))
        return node.state == "up" and not is_cut and node.replicas[shard].check_health()

    def _pick(self, names: list[NodeId]) -> NodeId:
        return names[int(self._stream.random() * len(names))]

    def _random(self, shard: int) -> NodeId:
        return self._pick(self._candidates(shard))

    def _least_busy(self, shard: int) -> NodeId:
        """Return the node with the fewest unanswered requests of this client."""
        names = self._candidates(shard)
        unanswered = [self.unanswered.get(name, 0) for name in names]
        fewest = min(unanswered)
        return self._pick([name for name, count in zip(names, unanswered, strict=True) if count == fewest])

    def _best_of_two(self, shard: int) -> NodeId:
        """Return the less busy of two random nodes (Mitzenmacher 2001)."""
        names = self._candidates(shard)
        first = names.pop(int(self._stream.random() * len(names)))
        second = self._pick(names or [first])
        return first if self.unanswered.get(first, 0) <= self.unanswered.get(second, 0) else second

    def _nearest(self, shard: int) -> NodeId:
        """Return the node with the lowest latency, among those that answer."""
        network = self.simulation.network
        latency_us = {
            name: network.latency_us(network.link(self.client, name)) for name in self._answering(shard)
        }
        shortest_us = min(latency_us.values())
        return self._pick([name for name in latency_us if latency_us[name] == shortest_us])

    def _sticky(self, shard: int) -> NodeId:
        """Return the same node each time, until it doesn't answer."""
        names = self._answering(shard)
        if self._own_nodes.get(shard) not in names:
            self._own_nodes[shard] = self._pick(names)
        return self._own_nodes[shard]

    def _answering(self, shard: int) -> list[NodeId]:
        """Return the nodes that haven't been silent lately, or all if there are none."""
        names, now_us = self._candidates(shard), self.simulation.now_us
        return [name for name in names if self._silent_until_us.get(name, 0) <= now_us] or names

    # --- what the client sees -----------------------------------------------------------------------

    def sent(self, node: NodeId) -> None:
        """Count a request."""
        self.unanswered[node] = self.unanswered.get(node, 0) + 1

    def done(self, node: NodeId) -> None:
        """Stop counting a request: it was answered, or its client has given up."""
        self.unanswered[node] -= 1

    def timed_out(self, node: NodeId, shard: int) -> None:
        """Note that a node didn't answer in time, and go on with the one after it."""
        settings = self.simulation.settings
        self._silent_until_us[node] = self.simulation.now_us + settings.operation_timeout_us
        names = self._nodes(shard)
        if node in names:
            self._last_in_turn[shard] = names.index(node)


_ROUTES: dict[str, Callable[[Balancer, int], NodeId]] = {
    "any": Balancer._random,
    "round-robin": Balancer._round_robin,
    "least-busy": Balancer._least_busy,
    "best-of-two": Balancer._best_of_two,
    "nearest": Balancer._nearest,
    "sticky": Balancer._sticky,
}
