"""Carries out an operator's commands, or says why it can't.

Every command is checked completely before anything changes, so a refused command has no effect. An accepted
one is recorded first: it's the cause of everything that follows.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from itertools import combinations, permutations
from typing import TYPE_CHECKING, Any, NoReturn

from server.cluster import commands
from server.cluster.commands import Command, CommandRefused
from server.cluster.events import NetworkPartitioned, SettingChanged
from server.cluster.load import check_load
from server.cluster.messages import ACTORS, MESSAGE_KINDS, Address
from server.cluster.phrases import conjugated
from server.cluster.protocols.leader import Leader
from server.cluster.protocols.primary.replica import PrimaryReplica
from server.cluster.quoting import invisible_character
from server.cluster.settings import LIMITS, NODE_LETTERS, SETTINGS, Settings, check_value
from server.cluster.shards.routing import no_such_shard

if TYPE_CHECKING:
    from server.cluster.client import Client
    from server.cluster.machine import Node
    from server.cluster.network import Envelope
    from server.cluster.replica import Replica
    from server.cluster.shards.placement import Placement
    from server.cluster.simulation import Simulation

ROLE_WORDS = ("leader", "followers", "freshest", "stalest")
"""Selectors that name nodes by their current role or state."""


def refuse(says: str) -> NoReturn:
    """Refuse a command with a sentence."""
    raise CommandRefused(says)


def refuse_cut_rewind(node: str, leader: str) -> NoReturn:
    """Refuse to rewind a node that's cut off from the leader."""
    refuse(f"{node} can't reach {leader}, and a rewind has to read from it. Heal their link first.")


class Controller:
    """Carries out commands on the actors of one run."""

    def __init__(self, simulation: Simulation) -> None:
        self.simulation = simulation

    def execute(self, command: Command) -> None:
        """Carry out one command. Raises `CommandRefused`."""
        for actor in self.simulation.actors.values():
            actor.check(command)
            if actor.carry_out(command):
                return
        action: Callable[[Any], None] = getattr(self, _ACTIONS[type(command)])
        action(command)

    # --- operations ---------------------------------------------------------------------------------

    def write(self, command: commands.Write) -> None:
        """Start a write."""
        self._change("write", command, command.value, None)

    def cas(self, command: commands.CompareAndSet) -> None:
        """Start a compare-and-set."""
        self._change("cas", command, command.value, command.expected)

    def delete(self, command: commands.Delete) -> None:
        """Start a delete."""
        self._change("delete", command, None, None)

    def _change(
        self,
        kind: str,
        command: commands.Write | commands.CompareAndSet | commands.Delete,
        value: str | None,
        expected: str | None,
    ) -> None:
        client = self._client(command.client)
        client.refuse_if_busy()
        target = self._holder(command.to, command.key) if command.to is not None else None
        self._check_text(command.key, "key", LIMITS.key_characters_max)
        for text in (value, expected):
            if text is not None:
                self._check_text(text, "value", LIMITS.value_characters_max)
        if command.replication is not None:
            self.simulation.settings.check_own_policy(command.replication)
        self.simulation.accept(command)
        client.write(kind, command.key, value, expected, target, command.replication)

    def read(self, command: commands.Read) -> None:
        """Start a read."""
        client = self._client(command.client)
        client.refuse_if_busy()
        named = command.source not in (None, "any")
        node = self._holder(command.source, command.key) if named and command.source is not None else None
        self._check_text(command.key, "key", LIMITS.key_characters_max)
        self.simulation.accept(command)
        if node is not None:
            client.read_from(command.key, node, leader_only=command.source == "leader")
        else:
            client.read(command.key, command.source or self.simulation.settings.reads)

    def cancel_operation(self, command: commands.CancelOperation) -> None:
        """Make a client stop waiting for an operation."""
        number = command.operation
        if not 0 < number <= self.simulation.operation_count:
            refuse(f"There is no operation {number} yet.")
        client = next((each for each in self.simulation.clients.values() if number in each.pending), None)
        if client is None:
            refuse(f"Operation {number} has already ended.")
        self.simulation.accept(command)
        client.cancel(client.pending[number])

    # --- machines -----------------------------------------------------------------------------------

    def kill(self, command: commands.Kill) -> None:
        """Cut the power of the named nodes."""
        nodes = [node for node in self._nodes(command.node) if node.state != "dead"]
        if not nodes:
            refuse(f"{self._names(self._nodes(command.node))} already dead.")
        self.simulation.accept(command)
        for node in nodes:
            node.kill()

    def restart(self, command: commands.Restart) -> None:
        """Power on the named nodes that are dead, and reboot those that are fenced."""
        named = self._nodes(command.node)
        fenced = self.simulation.network.fenced
        nodes = [node for node in named if node.state == "dead" or node.name in fenced]
        if not nodes:
            refuse(f"{self._names(named)} not dead: only a dead node can be restarted.")
        self.simulation.accept(command)
        for node in nodes:
            if node.state != "dead":
                node.kill()
            fenced.discard(node.name)
            node.restart()

    def pause(self, command: commands.Pause) -> None:
        """Freeze nodes, as a long garbage collection would."""
        nodes = [node for node in self._nodes(command.node) if node.state == "up"]
        if not nodes:
            node = self._nodes(command.node)[0]
            refuse(f"{node.name} is {node.state}: only a running node can be paused.")
        self.simulation.accept(command)
        for node in nodes:
            node.pause()

    def resume(self, command: commands.Resume) -> None:
        """Resume paused nodes."""
        named = self._nodes(command.node)
        nodes = [node for node in named if node.state == "paused"]
        if not nodes:
            refuse(f"{self._names(named)} not paused: only a paused node can be resumed.")
        self.simulation.accept(command)
        for node in nodes:
            node.resume()

    def add_node(self, command: commands.AddNode) -> None:
        """Add a new, empty node."""
        nodes = self.simulation.nodes
        if command.node in nodes:
            refuse(f"{command.node} is already in the cluster.")
        if command.node not in NODE_LETTERS:
            refuse(f"A node's name is a letter from {NODE_LETTERS[0]} to {NODE_LETTERS[-1]}.")
        if command.node in self.simulation.names_used:
            refuse(f"{command.node} has been in this cluster before: choose a letter that hasn't been used.")
        if len(nodes) >= LIMITS.nodes_max:
            refuse(f"A cluster has at most {LIMITS.nodes_max} nodes.")
        self._refuse_if_changing(nodes.values())
        if not self.simulation.settings.replication_factor:
            for placement in self.simulation.placements:
                self._refuse_if_no_majority(placement, (*nodes, command.node))
        self.simulation.accept(command)
        self.simulation.add_node(command.node)

    def remove_node(self, command: commands.RemoveNode) -> None:
        """Remove a node for good. A leader can remove itself if another one will be elected."""
        node = self._one(command.node)
        others = [each for each in self.simulation.nodes.values() if each is not node]
        if sum(not each.is_leaving for each in others) < LIMITS.nodes_min:
            refuse(f"A cluster has at least {LIMITS.nodes_min} nodes.")
        is_leader = any(node is self.simulation.leader(shard) for shard in node.replicas)
        if is_leader and self.simulation.settings.failover == "manual":
            refuse(f"{node.name} is the leader, and nobody would replace it: switch over first.")
        if node.is_leaving:
            refuse(f"{node.name} is already leaving: a majority of the others must agree first.")
        self._refuse_if_changing(others)
        for shard, replica in node.replicas.items():
            staying = [name for name in replica.placement.nodes if name != node.name]
            if not staying:
                refuse(f"{node.name} has the last copy of shard {shard}: removing it would lose those keys.")
            if self.simulation.settings.replication_factor and self.simulation.spare_node(shard) is None:
                refuse(
                    f"No running node can take over {node.name}'s replica of shard {shard}: add one first."
                )
            self._refuse_if_no_majority(replica.placement, staying)
        self.simulation.accept(command)
        self.simulation.remove_node(node.name)

    def _refuse_if_changing(self, nodes: Iterable[Node]) -> None:
        """Refuse a second change while one isn't complete (Raft thesis §4.1)."""
        self._refuse_if_rebalancing()
        for node in nodes:
            if node.is_leaving or not all(each.placement.nodes[node.name] for each in node.replicas.values()):
                doing = "leaving" if node.is_leaving else "catching up"
                refuse(f"{node.name} is still {doing}: add and remove nodes one at a time.")

    def _refuse_if_no_majority(self, placement: Placement, wanted: Iterable[str]) -> None:
        """Refuse a change that the running nodes can't commit, whether they're counted before or after it.
        etcd does the same (`strict-reconfig-check`). If they're only cut off, the change waits for them."""
        replica = placement.leader()
        if replica is None:
            where = self._in(placement.shard)
            refuse(f"Only a running leader can add or remove nodes, and there's none{where} right now.")
        nodes = self.simulation.nodes
        if replica.needs_majority:
            change = replica.members.towards(tuple(wanted), ())
            for members in (replica.members, change[1] if change is not None else replica.members):
                running = [name for name in members.voters if name in nodes and nodes[name].state == "up"]
                if len(running) < members.majority:
                    refuse(
                        f"Adding or removing a node takes the OK of {members.majority} of "
                        f"{len(members.voters)} nodes, and only {len(running)} can answer: restart one first."
                    )

    # --- network ------------------------------------------------------------------------------------

    def cut(self, command: commands.Cut) -> None:
        """Cut a link, in one direction or both."""
        pairs = self._pairs(command.source, command.target, command.one_way)
        self.simulation.accept(command)
        for source, target in pairs:
            self.simulation.network.cut(source, target)

    def partition(self, command: commands.Partition) -> None:
        """Cut every link between the groups and heal all the others."""
        groups = self._groups(command.groups)
        self.simulation.accept(command)
        self.simulation.record(NetworkPartitioned(groups))
        group_of = {address: number for number, group in enumerate(groups) for address in group}
        addresses = (*self.simulation.nodes, *self.simulation.clients, *self.simulation.actors)
        for source, target in permutations(addresses, 2):
            if source not in self.simulation.nodes and target not in self.simulation.nodes:
                continue
            if source in group_of and target in group_of and group_of[source] != group_of[target]:
                self.simulation.network.cut(source, target)
            else:
                self.simulation.network.heal(source, target)

    def _groups(self, named: tuple[tuple[Address, ...], ...]) -> tuple[tuple[Address, ...], ...]:
        groups: list[tuple[Address, ...]] = []
        seen: dict[Address, None] = {}
        for group in named:
            addresses = tuple(address for end in group for address in self._ends(end))
            for address in addresses:
                if address in seen:
                    refuse(f"{_spoken(address)} is named twice: put it in one group.")
                seen[address] = None
            groups.append(addresses)
        rest = tuple(name for name in self.simulation.nodes if name not in seen)
        if rest:
            groups.append(rest)
        if len(groups) < 2:
            refuse("A partition needs nodes on both sides: partition A | B C.")
        # Another actor stands for a quorum, which keeps working on the larger side.
        largest = max(reversed(groups), key=lambda group: sum(end in self.simulation.nodes for end in group))
        groups[groups.index(largest)] += tuple(end for end in self.simulation.actors if end not in seen)
        return tuple(groups)

    def heal(self, command: commands.Heal) -> None:
        """Heal one link, or all of them."""
        network = self.simulation.network
        if command.source is None:
            self.simulation.accept(command)
            network.heal_all()
            return
        assert command.target is not None
        pairs = self._pairs(command.source, command.target, command.one_way)
        self.simulation.accept(command)
        for source, target in pairs:
            network.heal(source, target)
            network.change(source, target, None, 0)

    def set_latency(self, command: commands.SetLatency) -> None:
        """Change the latency of links; `all` and `clients` change the run's setting."""
        name = {"all": "latency", "clients": "client-latency"}.get(command.source)
        check_value(name or "latency", command.latency_us)
        pairs = self._named_pairs(command.source, command.target, command.one_way)
        self.simulation.accept(command)
        network = self.simulation.network
        if name is not None:
            self._use_settings(self.simulation.settings.changed(name, command.latency_us), [name])
        for source, target in pairs:
            own_us = None if name is not None else command.latency_us
            network.change(source, target, own_us, network.link(source, target).loss_percent)

    def set_loss(self, command: commands.SetLoss) -> None:
        """Make links lose some of their messages."""
        if not 0 <= command.percent <= 100:
            refuse(f"Loss must be from 0% to 100%, not {command.percent}%.")
        pairs = self._named_pairs(command.source, command.target, command.one_way)
        self.simulation.accept(command)
        network = self.simulation.network
        for source, target in pairs:
            network.change(source, target, network.link(source, target).latency_us, command.percent)

    # --- one message --------------------------------------------------------------------------------

    def drop_next(self, command: commands.DropNext) -> None:
        """Drop the next message of a kind on a link."""
        if command.message_kind not in (*MESSAGE_KINDS, "message"):
            refuse(f"There is no kind of message called {command.message_kind}.")
        pairs = self._pairs(command.source, command.target, one_way=True)
        rules = self.simulation.network.drop_rules
        if len(rules) >= 100:
            refuse("100 `drop next` commands are still waiting for their message: let some finish first.")
        self.simulation.accept(command)
        rules.extend((command.message_kind, source, target) for source, target in pairs)

    def drop_message(self, command: commands.DropMessage) -> None:
        """Drop one message in flight."""
        envelope = self._envelope(command.message_id)
        self.simulation.accept(command)
        self._forget_in_backlog(envelope)
        self.simulation.network.drop(envelope, "asked")

    def delay_message(self, command: commands.DelayMessage) -> None:
        """Make one message arrive later."""
        envelope = self._envelope(command.message_id)
        if not 0 < command.delay_us <= LIMITS.time_us_max:
            refuse("A delay must be longer than 0 s and at most a day.")
        self.simulation.accept(command)
        self._forget_in_backlog(envelope)
        due_us = max(envelope.arrives_at_us, self.simulation.now_us)
        self.simulation.network.move(envelope, due_us + command.delay_us)

    def duplicate_message(self, command: commands.DuplicateMessage) -> None:
        """Make one message arrive twice."""
        envelope = self._envelope(command.message_id)
        if len(self.simulation.network.in_flight) >= LIMITS.messages_in_flight_max:
            refuse(f"{LIMITS.messages_in_flight_max:,} messages are on the wire: let some arrive first.")
        self.simulation.accept(command)
        self.simulation.network.duplicate(envelope)

    def deliver_message(self, command: commands.DeliverMessage) -> None:
        """Deliver one message now."""
        envelope = self._envelope(command.message_id)
        if self.simulation.nodes.get(envelope.link.target) in self._paused():
            refuse(f"{envelope.link.target} is paused: resume it to deliver its messages.")
        self.simulation.accept(command)
        self.simulation.network.release(envelope)

    # --- failover -----------------------------------------------------------------------------------

    def promote(self, command: commands.Promote) -> None:
        """Make a node the leader without an election, in a new term. If the old leader's lease relies on it,
        it first waits for the end of that."""
        replica = self.successor(command.node, command.shard)
        self._refuse_if_members_are_news(replica.placement)
        self.simulation.accept(command)
        replica.promote(replica.placement.issue_term())

    def successor(self, selector: str, shard: int) -> Replica:
        """Return the named replica of a shard, if it can become the leader."""
        count = self.simulation.router.shard_count
        if not 0 <= shard < count:
            refuse(no_such_shard(shard, count))
        replica = self._replica(selector, shard)
        node = replica.machine
        if node.state != "up":
            refuse(f"{node.name} is {node.state}: a leader must be running.")
        if node.name in self.simulation.network.fenced:
            refuse(f"{node.name} is fenced, so nobody would follow it: restart it first.")
        if not replica.placement.nodes[node.name]:
            refuse(f"{node.name} hasn't caught up yet: wait until it has.")
        if node is self.simulation.leader(shard):
            refuse(f"{node.name} is already the leader{self._in(shard)}.")
        return replica

    @staticmethod
    def _refuse_if_members_are_news(placement: Placement) -> None:
        """Refuse to promote while two nodes know such different members that each could find a majority
        without the other. A promotion can undo committed entries, even those that admitted a voter, and then
        one term could have two leaders."""
        for one, other in combinations(placement.replicas(), 2):
            if one.needs_majority and not one.members.overlaps(other.members):
                behind = min(one, other, key=lambda replica: replica.log.last_id).machine
                advice = "let it catch up first" if placement.leader() else "let automatic failover choose"
                refuse(f"{behind.name} hasn't heard yet who joined or left: {advice}.")

    def switchover(self, command: commands.Switchover) -> None:
        """Hand leadership over to a chosen node without losing anything."""
        self._hand_over(command, {0: command.node})

    def move_shard(self, command: commands.MoveShard) -> None:
        """Hand the leadership of one shard over to a chosen node."""
        self._hand_over(command, {command.shard: command.node})

    def rebalance(self, command: commands.Rebalance) -> None:
        """Spread the leaderships evenly over the running nodes, and the replicas too if placement is even."""
        simulation, rebalancer = self.simulation, self.simulation.rebalancer
        self._refuse_if_rebalancing()
        if not (moves := rebalancer.plan()):
            return self._hand_over(command, rebalancer.successors())
        self._refuse_if_changing(simulation.nodes.values())
        self._refuse_if_resharding()
        simulation.accept(command)
        rebalancer.begin(moves)

    def _refuse_if_rebalancing(self) -> None:
        if self.simulation.rebalancer.moves:
            refuse("Replicas are still moving between nodes. Wait until they've all arrived.")

    def _refuse_if_resharding(self) -> None:
        if self.simulation.router.moves:
            refuse("Keys are still moving between shards. Wait until they've all arrived.")

    def _hand_over(self, command: Command, successors: Mapping[int, str]) -> None:
        pairs = [
            (self.successor(node, shard), self._free_leader(shard)) for shard, node in successors.items()
        ]
        self.simulation.accept(command)
        is_decreed = self.simulation.settings.failover == "manual"
        for successor, leader in pairs:
            leader.hand_over(successor.machine.name, successor.placement.issue_term() if is_decreed else 0)

    def _free_leader(self, shard: int) -> Leader:
        """Return the leader of a shard, if it can hand over."""
        leader = self.simulation.leader(shard)
        if leader is None:
            refuse(f"There's no leader to hand over from{self._in(shard)}. Promote a node instead.")
        if leader.state != "up":
            refuse(f"{leader.name} is {leader.state} and can't hand over: resume it, or promote a node.")
        role = leader.replicas[shard].role
        assert isinstance(role, Leader)
        if role.successor is not None:
            refuse(f"{leader.name} is already handing over to {role.successor}{self._in(shard)}.")
        return role

    def rejoin(self, command: commands.Rejoin) -> None:
        """Make a node that still believes it leads follow the leader of the highest term, in each shard."""
        node = self._one(command.node)
        leaders = [each.replicas[shard] for shard in node.replicas if (each := self.simulation.leader(shard))]
        if not leaders:
            refuse("There's no leader to follow.")
        if node.state != "up":
            refuse(f"{node.name} is {node.state}: restart or resume it first.")
        others = [leader for leader in leaders if leader.machine is not node]
        if not others:
            refuse(f"{node.name} is the leader: it has nobody to follow.")
        ignored = [each for each in others if not node.replicas[each.shard].follows(each.machine.name)]
        if not ignored:
            refuse(f"{node.name} already follows {others[0].machine.name}.")
        self.simulation.accept(command)
        for leader in ignored:
            node.replicas[leader.shard].rejoin(leader.machine.name, leader.term)

    def fence(self, command: commands.Fence) -> None:
        """Let nobody accept anything from a node until it's restarted."""
        node = self._one(command.node)
        if node.name in self.simulation.network.fenced:
            refuse(f"{node.name} is already fenced.")
        self.simulation.accept(command)
        self.simulation.network.fence(node.name)

    def rewind(self, command: commands.Rewind) -> None:
        """Make each log of a node a part of the newest leader's, so that it can follow."""
        node = self._one(command.node)
        leaders = [leader for each in node.replicas.values() if (leader := each.placement.leader())]
        if not leaders:
            refuse("There's no running leader whose log could be compared.")
        others = [leader for leader in leaders if leader.machine is not node]
        if not others:
            refuse(f"{node.name} is the leader: the others' logs are compared with its own.")
        if node.state == "paused" or (node.state == "dead" and not node.settings.family.rewinds_offline):
            refuse(f"{node.name} is {node.state}: restart or resume it first.")
        if not isinstance(others[0], PrimaryReplica):
            refuse(f"{node.name} does that by itself as soon as it follows {others[0].machine.name}.")
        if not others[0].can_rewind:
            refuse(f"This system has no tool to rewind {node.name}. Remove it, and add a fresh copy instead.")
        for source in (leader.machine for leader in others if node.settings.family.rewinds_offline):
            if any(link.is_cut for link in self.simulation.network.both_ways(node.name, source.name)):
                refuse_cut_rewind(node.name, source.name)
        self.simulation.accept(command)
        for leader in others:
            replica = node.replicas[leader.shard]
            assert isinstance(replica, PrimaryReplica)
            replica.rewind(leader.log)

    # --- settings and load --------------------------------------------------------------------------

    def set_setting(self, command: commands.SetSetting) -> None:
        """Change a setting for the whole cluster or for the named nodes."""
        self._change_settings(command, {command.setting: command.value})

    def set_parameter(self, command: commands.SetParameter) -> None:
        """Change all settings that a real system's parameter stands for."""
        self._change_settings(command, dict(command.changes))

    def _change_settings(self, command: commands.SetSetting, changes: dict[str, str | int | bool]) -> None:
        for name, value in changes.items():
            self._check_change(command, name, value)
        if command.node is None:
            after = self.simulation.settings.with_values(changes)
            self._refuse_if_keys_cannot_move(after)
            self.simulation.accept(command)
            self._use_settings(after, list(changes))
            return
        nodes = self._nodes(command.node)
        for node in nodes:
            node.settings.with_values(changes)
        self.simulation.accept(command)
        for node in nodes:
            for name, value in changes.items():
                node.overrides[SETTINGS[name].attribute] = value  # type: ignore[assignment]  # Checked above.
                self.simulation.record(SettingChanged(name, value, node.name))
            node.use_settings(self.simulation.settings)

    def _check_change(self, command: commands.SetSetting, name: str, value: str | int | bool) -> None:
        if name in SETTINGS and SETTINGS[name].is_fixed:
            refuse(f"{command.setting} can't change during a run: start a new run to choose it.")
        check_value(name, value)
        if name == "reads" and str(value) in NODE_LETTERS:
            self._one(str(value))
        if SETTINGS[name].kind == "nodes" and value != "all":
            for node in str(value).split(","):
                self._one(node)
        row, protocol = SETTINGS[name], self.simulation.settings.protocol
        if command.node is not None and not (row.per_node and row.per_node_in in ("", protocol)):
            refuse(f"{command.setting} applies to the whole cluster: set it without naming a node.")

    def add_shard(self, command: commands.AddShard) -> None:
        """Add a shard, and as many machines as it needs to have its own."""
        simulation = self.simulation
        changes, names = self.plan_shard()
        simulation.accept(command)
        after = simulation.settings.with_values(changes)
        # The replication factor comes first: without it, a new machine would copy every shard.
        first = {name: value for name, value in changes.items() if name != "shards"}
        self._use_settings(simulation.settings.with_values(first), list(first))
        for name in names:
            simulation.add_node(name)
        self._use_settings(after, ["shards"])

    def plan_shard(self) -> tuple[dict[str, str | int | bool], str]:
        """Return the settings that `add shard` would change, and the letters of the machines it would add.

        Raises `CommandRefused`."""
        simulation, settings = self.simulation, self.simulation.settings
        if settings.shards == LIMITS.shards_max:
            refuse(f"A cluster has at most {LIMITS.shards_max} shards.")
        factor = settings.replication_factor or min(len(simulation.nodes), settings.nodes)
        wanted: dict[str, str | int | bool] = {
            "replication-factor": factor, "placement": "even", "shards": settings.shards + 1,
        }  # fmt: skip
        after, names = settings.with_values(wanted), ""
        if after.shards > len(simulation.placements):  # Otherwise, a shard that was given up opens again.
            idle = sum(node.state == "up" and not node.replicas for node in simulation.nodes.values())
            unused = "".join(name for name in NODE_LETTERS if name not in simulation.names_used)
            names = unused[: max(0, factor - idle)]
            if not names and not idle:
                refuse(
                    f"There's no room for the new shard's nodes: a run can use at most {LIMITS.nodes_max}."
                )
        self._refuse_if_keys_cannot_move(after, len(names))
        return {name: value for name, value in wanted.items() if value != settings.value(name)}, names

    def _refuse_if_keys_cannot_move(self, settings: Settings, added_count: int = 0) -> None:
        simulation = self.simulation
        if settings.routing == simulation.router.routing:
            return
        self._refuse_if_resharding()
        self._refuse_if_rebalancing()
        if settings.shards > len(simulation.placements):
            self._refuse_if_changing(simulation.nodes.values())
            needed = settings.replication_factor or len(simulation.nodes)
            if sum(node.state == "up" for node in simulation.nodes.values()) + added_count < needed:
                refuse(f"A new shard needs {needed} of the nodes to be running: restart or resume one first.")

    def _use_settings(self, after: Settings, names: list[str]) -> None:
        if "splits" in names and after.shards != self.simulation.settings.shards:
            names.append("shards")
        for name in names:
            self.simulation.record(SettingChanged(name, after.value(name), None))
            for node in self.simulation.nodes.values():
                node.overrides.pop(SETTINGS[name].attribute, None)
        self.simulation.use_settings(after)

    def start_load(self, command: commands.StartLoad) -> None:
        """Start or change a client's background traffic."""
        client = self._client(command.client)
        check_load(command, self.simulation.clients.values())
        if command.route is not None and command.route in NODE_LETTERS:
            self._one(command.route)
        self.simulation.accept(command)
        client.load.start(command)

    def stop_load(self, command: commands.StopLoad) -> None:
        """Stop the background traffic of one client, or of all."""
        clients = self.simulation.clients.values()
        named = [self._client(command.client)] if command.client is not None else list(clients)
        self.simulation.accept(command)
        for client in named:
            for kind in (command.operation_kind,) if command.operation_kind else ("write", "read"):
                client.load.stop(kind)

    # --- finding what a command names -----------------------------------------------------------------

    def _nodes(self, selector: str, shard: int = 0) -> list[Node]:
        """Return the nodes that `selector` names; at least one. A role is one in this shard."""
        nodes = self.simulation.nodes
        if selector in nodes:
            return [nodes[selector]]
        if "," in selector:
            named = (node.name for each in selector.split(",") for node in self._nodes(each, shard))
            return [nodes[name] for name in dict.fromkeys(named)]
        leader, placement = self.simulation.leader(shard), self.simulation.placements[shard]
        if selector == "leader":
            if leader is None:
                refuse("There's no leader right now. Name a node instead.")
            return [leader]
        others = [nodes[name] for name in placement.nodes if nodes[name] is not leader]
        if selector == "followers":
            return others or refuse("With a replication factor of 1, there are no followers.")
        if selector in ("freshest", "stalest"):
            running = [node for node in others if node.name in placement.running_voters()]
            if not running:
                refuse(f"No follower is running, so none is the {selector}.")
            choose = max if selector == "freshest" else min
            return [choose(running, key=lambda node: node.replicas[shard].log.last_id)]
        refuse(self._no_such_node(selector))

    def _no_such_node(self, name: str) -> str:
        present = ", ".join(self.simulation.nodes)
        return f"There is no node {name} here. Nodes: {present}; or {', '.join(ROLE_WORDS)}."

    def _one(self, selector: str, shard: int = 0) -> Node:
        nodes = self._nodes(selector, shard)
        if len(nodes) > 1:
            refuse(f"{selector} means several nodes ({self._names(nodes, verb='')}): name one.")
        return nodes[0]

    def _replica(self, selector: str, shard: int) -> Replica:
        node = self._one(selector, shard)
        if shard not in node.replicas:
            holders = self._names((each.machine for each in self.simulation.replicas(shard)), verb="")
            refuse(f"{node.name} has no replica of shard {shard}, which is on {holders}.")
        return node.replicas[shard]

    def _holder(self, selector: str, key: str) -> str:
        """Return the letter of the named node, if it holds a key's shard."""
        return self._replica(selector, self.simulation.router.shard_of(key)).machine.name

    def _in(self, shard: int) -> str:
        """Return the words that name a shard, or none if there's only one."""
        return f" in shard {shard}" if len(self.simulation.placements) > 1 else ""

    @staticmethod
    def _names(nodes: Iterable[Node], verb: str | None = None) -> str:
        names = [node.name for node in nodes]
        listed = " and ".join(filter(None, [", ".join(names[:-1]), names[-1]]))
        return f"{listed} {verb or conjugated(len(names), 'are')}" if verb != "" else listed

    def _client(self, name: str) -> Client:
        clients = self.simulation.clients
        if name not in clients:
            refuse(f"There is no client {name} here. Clients: {', '.join(clients)}.")
        return clients[name]

    def _ends(self, end: Address) -> list[Address]:
        if end in ACTORS:
            return [end] if end in self.simulation.actors else refuse(f"This cluster has no {end}.")
        if end.isdigit():
            if end not in self.simulation.clients:
                refuse(f"There is no client {end} here. Clients: {', '.join(self.simulation.clients)}.")
            return [end]
        return [node.name for node in self._nodes(end)]

    def _pairs(self, source: Address, target: Address, one_way: bool) -> list[tuple[Address, Address]]:
        pairs: list[tuple[Address, Address]] = []
        for one in self._ends(source):
            others = [name for name in self.simulation.nodes if name != one]
            for other in others if target == "others" else self._ends(target):
                if one == other:
                    refuse(f"There is no link from {_spoken(one)} to itself: name two different ends.")
                if one.isdigit() and other.isdigit():
                    refuse("Clients don't talk to each other: one end must be a node.")
                if one not in self.simulation.nodes and other not in self.simulation.nodes:
                    refuse("There's no such link: one end must be a node.")
                pairs.append((one, other))
                if not one_way:
                    pairs.append((other, one))
        return pairs

    def _named_pairs(
        self, source: Address, target: Address | None, one_way: bool
    ) -> list[tuple[Address, Address]]:
        nodes, clients = self.simulation.nodes, self.simulation.clients
        if source == "all":
            return list(permutations((*nodes, *self.simulation.actors), 2))
        if source == "clients":
            return [pair for client in clients for node in nodes for pair in ((client, node), (node, client))]
        assert target is not None
        return self._pairs(source, target, one_way)

    def _envelope(self, message_id: int) -> Envelope:
        envelope = self.simulation.network.in_flight.get(message_id)
        if envelope is None:
            refuse(f"Message {message_id} is not in flight.")
        return envelope

    def _paused(self) -> list[Node]:
        return [node for node in self.simulation.nodes.values() if node.state == "paused"]

    def _forget_in_backlog(self, envelope: Envelope) -> None:
        for node in self._paused():
            if envelope in node.backlog:
                node.backlog.remove(envelope)

    @staticmethod
    def _check_text(text: str, what: str, characters_max: int) -> None:
        if not 1 <= len(text) <= characters_max:
            refuse(f"A {what} must have 1 to {characters_max} characters; this one has {len(text)}.")
        if (code := invisible_character(text)) is not None:
            refuse(f"A {what} can't hold an invisible control character, and this one has {code}.")


def _spoken(address: Address) -> str:
    return f"client {address}" if address.isdigit() else address


_ACTIONS: dict[type[Command], str] = {
    commands.Write: "write",
    commands.Read: "read",
    commands.CompareAndSet: "cas",
    commands.Delete: "delete",
    commands.CancelOperation: "cancel_operation",
    commands.Kill: "kill",
    commands.Restart: "restart",
    commands.Pause: "pause",
    commands.Resume: "resume",
    commands.AddNode: "add_node",
    commands.RemoveNode: "remove_node",
    commands.Cut: "cut",
    commands.Partition: "partition",
    commands.Heal: "heal",
    commands.SetLatency: "set_latency",
    commands.SetLoss: "set_loss",
    commands.DropNext: "drop_next",
    commands.DropMessage: "drop_message",
    commands.DelayMessage: "delay_message",
    commands.DuplicateMessage: "duplicate_message",
    commands.DeliverMessage: "deliver_message",
    commands.Promote: "promote",
    commands.Switchover: "switchover",
    commands.MoveShard: "move_shard",
    commands.AddShard: "add_shard",
    commands.Rebalance: "rebalance",
    commands.Rejoin: "rejoin",
    commands.Fence: "fence",
    commands.Rewind: "rewind",
    commands.SetSetting: "set_setting",
    commands.SetParameter: "set_parameter",
    commands.StartLoad: "start_load",
    commands.StopLoad: "stop_load",
}
"""The method that carries out each command; a test checks that none is missing."""
