"""The operator's record of one shard: which machines hold it, which terms were issued, which keys it takes.

The operator only asks for a change of the members. The shard's leader puts it in the log.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster.events import LogsGiven, NodeAdmitted, NodeDismissed
from server.simulator.cluster.given_logs import Logs, logs_of, stated_terms, terms_of
from server.simulator.cluster.messages import Members, NodeId, Seen

if TYPE_CHECKING:
    from server.simulator.cluster.replica import Replica
    from server.simulator.cluster.simulation import Simulation


class Placement:
    """One shard, as the operator knows it."""

    def __init__(self, simulation: Simulation, shard: int, nodes: tuple[NodeId, ...]) -> None:
        self.simulation = simulation
        self.shard = shard
        self.first_order = nodes
        self.first_leader = nodes[0]
        self.first_members = Members(tuple(sorted(nodes)))
        """The members before any log entry about them."""
        self.nodes = dict.fromkeys(self.first_members.voters, True)
        """The machines that have a replica. True for those that the newest leader counts towards majorities:
        what people see and commands check. Replicas go by the members in their own log."""
        self.released: set[NodeId] = set()
        """The machines that this shard has let go. They stay until their other shards have, too."""
        self.leaving: NodeId | None = None
        """The machine that gives up its replica, but stays in the cluster."""
        self.replaced: set[NodeId] = set()
        """The rebuilt machines that have to leave the members before they're added again."""
        self.arrival = Seen()
        """The last entry that brought keys from another shard. A replica without it answers no reads."""
        self.asked_term = 0
        """The term of the leader that the operator last asked for other members."""
        self.records_pre_votes = False
        """See `PreVoteAnswered`."""
        self._issued_terms: dict[int, None] = {}

    def replicas(self) -> list[Replica]:
        """Return every replica, those on dead machines included."""
        return [self.simulation.nodes[name].replicas[self.shard] for name in self.nodes]

    def leader(self) -> Replica | None:
        """Return the replica that leads, if its machine is running."""
        node = self.simulation.leader(self.shard)
        return node.replicas[self.shard] if node is not None and node.state == "up" else None

    def running_voters(self) -> list[NodeId]:
        """Return the machines that could lead now."""
        machines, fenced = self.simulation.nodes, self.simulation.network.fenced
        voters = (name for name, is_voter in self.nodes.items() if is_voter)
        return [name for name in voters if machines[name].state == "up" and name not in fenced]

    def begin(self) -> None:
        """Open the shard as if everyone had voted for its first leader in term 1 and knew the result."""
        if logs := logs_of(self.simulation.settings.logs):
            self._begin_with(logs)
            return
        for replica in self.replicas():
            replica.begin(self.first_leader)
        self.simulation.nodes[self.first_leader].replicas[self.shard].lead(1, "initial", ())
        for client in self.simulation.clients.values():
            client.discovery.add_shard(self.first_leader)

    def _begin_with(self, logs: Logs) -> None:
        """Open the shard with given logs, and without a leader."""
        simulation, self.records_pre_votes = self.simulation, True
        for name, term in terms_of(logs, stated_terms(simulation.settings.terms)).items():
            had_leader = any(term in log for log in logs.values())
            simulation.nodes[name].replicas[self.shard].begin_with(logs[name], term, had_leader)
        simulation.record(LogsGiven(self.shard))
        for client in simulation.clients.values():
            client.discovery.add_shard(None)

    # --- keys -----------------------------------------------------------------------------------------

    def takes_reads(self, key: str) -> bool:
        """Return whether a key is in this shard."""
        return self.simulation.router.shard_of(key) == self.shard

    def takes_writes(self, key: str) -> bool:
        """Return whether a key is in this shard and isn't about to move."""
        router = self.simulation.router
        return router.routing.shard_of(key) == self.shard and (not router.moves or self.takes_reads(key))

    # --- terms ----------------------------------------------------------------------------------------

    def next_term(self, term: int) -> int:
        """Return the lowest term above `term` that the operator's register hasn't issued."""
        term += 1
        while term in self._issued_terms:
            term += 1
        return term

    def issue_term(self) -> int:
        """Issue a term above every term of this shard. Operators take terms from one register, as from a
        consensus store, and elections skip the issued ones, so no term ever has two leaders."""
        term = max([*(replica.term for replica in self.replicas()), *self._issued_terms]) + 1
        self._issued_terms[term] = None
        return term

    # --- members --------------------------------------------------------------------------------------

    def ask_leader(self) -> None:
        """Tell the leader that the operator wants other members."""
        leader = self.leader()
        if leader is not None:
            self.asked_term = leader.term
            leader.role.on_members_wanted()

    def has_new_leader(self) -> bool:
        """Return whether another leader has been elected since the operator last asked for other members."""
        leader = self.leader()
        return leader is not None and leader.needs_majority and leader.term > self.asked_term

    def wanted_nodes(self, leader: NodeId) -> tuple[NodeId, ...] | None:
        """Return the nodes that the operator wants, or None: only the newest leader is told. A change that's
        lost with its leader is asked of the next one."""
        if leader != self.simulation.leadership.leader(self.shard):
            return None
        return tuple(name for name in self.nodes if not self._is_leaving(name) and name not in self.replaced)

    def _is_leaving(self, name: NodeId) -> bool:
        return name == self.leaving or self.simulation.nodes[name].is_leaving

    def dismiss(self, name: NodeId) -> None:
        """Ask the leader to do without a machine's replica."""
        self.leaving = name
        self.ask_leader()

    def replace(self, name: NodeId) -> None:
        """Ask the leader to remove a machine's replica, and then to add it as a new one."""
        self.replaced.add(name)
        self.ask_leader()

    def present_members(self) -> Members:
        """Return all nodes of the shard. Those that are still catching up are learners."""
        return Members(
            tuple(name for name, is_voter in self.nodes.items() if is_voter),
            tuple(name for name, is_voter in self.nodes.items() if not is_voter),
        )

    def show_members(self, leader: NodeId, members: Members) -> None:
        """Show people which nodes this leader counts, if it's the newest one."""
        simulation = self.simulation
        if leader != simulation.leadership.leader(self.shard):
            return
        for name, was_voter in self.nodes.items():
            self.nodes[name] = is_voter = name in members.voters
            if is_voter and not was_voter:
                simulation.record(NodeAdmitted(name, self.shard))
            elif was_voter and not is_voter:
                simulation.record(
                    NodeDismissed(name, self.shard, self._is_leaving(name), name in self.replaced)
                )

    def release(self, members: Members) -> None:
        """Let the operator take away the machines that have left, now that it's certain who stays."""
        for name in list(self.nodes):
            node = self.simulation.nodes[name]
            if name in members.voters or name in members.learners:
                continue
            self.replaced.discard(name)
            if name == self.leaving:
                self.leaving = None
                del self.nodes[name]
                node.retire(self.shard)
            elif node.is_leaving:
                self.released.add(name)
                self.simulation.take_away_if_released(node)
