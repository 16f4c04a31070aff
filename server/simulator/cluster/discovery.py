"""How a client finds the leader of each shard: the `discovery` setting.

- `redirects`: the client knows all nodes. It believes what they answer, and forgets a leader that's silent.
  Where followers fetch, it also asks for metadata when it can't connect to its leader. That takes no time.
- `connections`: the same, but the client keeps a connection to each node, so it knows which have crashed.
- `names`: the client knows one name per shard, as in DNS. The name moves to a new leader at once, but the
  client keeps using its last lookup until `name-cache` is over. A lookup takes no time.
- `proxy`: a proxy on the client's machine checks the nodes once per heartbeat, as HAProxy does with Patroni.
  A check takes a round trip and can't cross a cut link. It isn't a message, so it's never lost or queued.
"""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from server.simulator.cluster.events import LeaderLearned
from server.simulator.cluster.messages import NodeId
from server.simulator.cluster.settings import ONE_ADDRESS

if TYPE_CHECKING:
    from server.simulator.cluster.client import Client
    from server.simulator.cluster.simulation import Timer


class Discovery:
    """One client's belief about who leads."""

    def __init__(self, client: Client) -> None:
        self.client = client
        self.simulation = client.simulation
        self.leaders: list[NodeId | None] = []
        """By shard: the node that the client believes to be the leader."""
        self._cached_until_us: dict[int, int] = {}
        """By shard: when the last lookup of its name expires."""
        self._next_check: Timer | None = None
        self._looks_up_leader = self.simulation.settings.family.clients_look_up_leader

    def add_shard(self, leader: NodeId | None) -> None:
        """Begin with the first leader of a new shard, if it has one."""
        self.leaders.append(leader)
        self.on_settings_changed()

    def on_settings_changed(self) -> None:
        """Start or stop the proxy and the name cache. A cached lookup keeps the expiry that it came with."""
        discovery = self.simulation.settings.discovery
        if discovery != "names":
            self._cached_until_us.clear()
        for shard in range(len(self.leaders)):
            if discovery == "names" and shard not in self._cached_until_us:
                self._look_up(shard)
        if discovery == "proxy" and self._next_check is None:
            self._check_nodes()

    def leader(self, shard: int) -> NodeId:
        """Return the believed leader of a shard or, without one, the next node to ask."""
        if self._cached_until_us and self._cached_until_us[shard] <= self.simulation.now_us:
            self._look_up(shard)
        if self._looks_up_leader and self.follows_redirects:
            self._refresh_metadata(shard)
        node = self.leaders[shard] or self.client.balancer.next_in_turn(shard)
        if self.skips(node):
            nodes = self.simulation.placements[shard].nodes
            return min((each for each in nodes if not self.has_crashed(each)), default=node)
        return node

    def skips(self, node: NodeId) -> bool:
        """Return whether the client knows from its connection that a node has crashed."""
        return self.simulation.settings.discovery == "connections" and self.has_crashed(node)

    def has_crashed(self, node: NodeId) -> bool:
        """Return whether an attempt to connect to a node would be refused."""
        machine = self.simulation.nodes.get(node)
        return machine is None or machine.state == "dead"

    def _believe(self, shard: int, node: NodeId | None) -> None:
        simulation = self.simulation
        newest, since_us = simulation.leadership.newest.get(shard, ("", 0))  # A run may have no leaders.
        after_us = simulation.now_us - since_us if node == newest != self.leaders[shard] else None
        self.leaders[shard] = node
        until_us = self._cached_until_us.get(shard)
        simulation.record(LeaderLearned(self.client.name, shard, node, after_us, until_us))

    # --- redirects ----------------------------------------------------------------------------------

    @property
    def follows_redirects(self) -> bool:
        """False if the client has only one address: a name, or its proxy."""
        return self.simulation.settings.discovery not in ONE_ADDRESS

    @property
    def uses_metadata(self) -> bool:
        """True if the client looks up the leader instead of trying one node after another."""
        return self._looks_up_leader and self.follows_redirects

    def on_answer(self, shard: int, leader: NodeId | None) -> None:
        """Believe what an answer says about the leader."""
        if leader != self.leaders[shard] and self.follows_redirects:
            self._believe(shard, leader)

    def on_silence(self, shard: int, node: NodeId) -> None:
        """Stop believing in a leader that didn't answer in time."""
        if node == self.leaders[shard] and self.follows_redirects:
            self._believe(shard, None)

    def _refresh_metadata(self, shard: int) -> None:
        """Switch to the newest leader in reach, unless the known one still claims to lead."""
        claims = self._claims(shard)
        if claims and all(node != self.leaders[shard] for _, node in claims):
            self._believe(shard, max(claims)[1])

    # --- names --------------------------------------------------------------------------------------

    def _look_up(self, shard: int) -> None:
        simulation = self.simulation
        leader = simulation.leadership.newest.get(shard, (None,))[0]
        self._cached_until_us[shard] = simulation.now_us + (
            simulation.settings.name_cache_us if leader else 0
        )
        self._believe(shard, leader)

    # --- the proxy ----------------------------------------------------------------------------------

    def _check_nodes(self) -> None:
        simulation, network, name = self.simulation, self.simulation.network, self.client.name
        self._next_check = None
        if simulation.settings.discovery != "proxy":
            return
        self._next_check = simulation.set_timer(simulation.settings.heartbeat_us, self._check_nodes, None)
        for shard, believed in enumerate(self.leaders):
            node = self._healthy_leader(shard)
            if node is not None and node != believed:
                round_trip_us = sum(map(network.latency_us, network.both_ways(name, node)))
                simulation.set_timer(round_trip_us, partial(self._switch, shard, node), None)

    def _healthy_leader(self, shard: int) -> NodeId | None:
        """Return the node that answers a check as the leader. If several do, the highest term wins."""
        claims = self._claims(shard)
        return max(claims)[1] if claims else None

    def _claims(self, shard: int) -> list[tuple[int, NodeId]]:
        """Return the term and name of each node in reach that says it leads."""
        network = self.simulation.network
        return [
            (replica.term, replica.machine.name)
            for replica in self.simulation.replicas(shard)
            if replica.role.name == "leader"
            and replica.machine.state == "up"
            and replica.machine.name not in network.fenced
            and not any(link.is_cut for link in network.both_ways(self.client.name, replica.machine.name))
        ]

    def _switch(self, shard: int, node: NodeId) -> None:
        """Send requests to another node, and close the connections to the last one (HAProxy:
        `on-marked-down shutdown-sessions`)."""
        old = self.leaders[shard]
        if self.simulation.settings.discovery == "proxy" and old != node == self._healthy_leader(shard):
            self._believe(shard, node)
            self.client.on_disconnected(shard, old)
