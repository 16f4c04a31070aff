"""Kills, pauses and cuts as events. We cause them ourselves, so we know of them before any server does."""

from __future__ import annotations

from functools import partial

from server.hosts.real_servers.links import Pair
from server.hosts.real_servers.live.mirror import MirroredNode
from server.hosts.real_servers.live.watcher import PollWatcher
from server.simulator.cluster import events
from server.simulator.cluster.commands import Command, Heal, Partition
from server.simulator.cluster.messages import Address
from server.simulator.cluster.settings import Settings


class Faults:
    """Compares the cluster after each command with what has been reported."""

    def __init__(self, watcher: PollWatcher) -> None:
        self.watcher, self.journal, self.mirror = watcher, watcher.journal, watcher.mirror
        self._states = dict.fromkeys(self.mirror.nodes, "up")
        self._cuts: set[Pair] = set()
        self._fenced: frozenset[Address] = frozenset()
        self._latencies_us: dict[Pair, int] = {}

    def report(self, began_us: int, settings: Settings) -> None:
        """Report what has changed. A node may have worked until the command ended, or since it began."""
        cluster = self.watcher.cluster
        for name, state in cluster.states.items():
            is_rebooted = name in self._fenced - cluster.links.fenced
            for each in ["dead", state] if is_rebooted else [state]:
                if each != self._states[name]:
                    self._states[name] = each
                    report = partial(self._on_state, self.mirror.nodes[name], each)
                    self.journal.post(
                        partial(self.watcher.as_effect, report), began_us if state == "up" else None
                    )
        self._report_links(began_us, settings)

    def summary(self, command: Command) -> list[events.Event]:
        """Return the event that stands for all the links of a partition or a full heal."""
        if not isinstance(command, Partition):
            return [events.NetworkHealed()] if command == Heal() else []
        ends = sorted({end for pair in self._cuts for end in pair})
        cuts = self.watcher.cluster.links.cuts
        groups = {tuple(other for other in ends if (end, other) not in cuts) for end in ends}
        return [events.NetworkPartitioned(tuple(sorted(groups)))]

    def _report_links(self, began_us: int, settings: Settings) -> None:
        links, nodes = self.watcher.cluster.links, self.mirror.nodes
        ends = (*nodes, *self.watcher.cluster.others, *map(str, range(1, settings.clients + 1)))
        pairs = [(one, other) for one in ends for other in ends if one != other and {one, other} & {*nodes}]
        cuts = set(pairs) & links.cuts
        changes: list[events.Event] = [events.NodeFenced(name) for name in links.fenced - self._fenced]
        changes += [events.LinkHealed(*pair) for pair in sorted(self._cuts - cuts)]
        changes += [events.LinkCut(*pair) for pair in sorted(cuts - self._cuts)]
        for pair in pairs:
            usual_us = settings.client_latency_us if min(pair).isdigit() else settings.latency_us
            own_us = 0 if links.latencies_us.get(pair) == usual_us else links.latencies_us.get(pair, 0)
            if own_us != self._latencies_us.get(pair, 0):
                self._latencies_us[pair] = own_us
                changes.append(events.LinkChanged(*pair, own_us or None, 0))
        self._cuts, self._fenced = cuts, links.fenced
        obstacles = {pair: "cut" if pair in cuts else "fenced" for pair in pairs if links.is_cut(*pair)}
        report = partial(self._on_links, changes, obstacles)
        self.journal.post(partial(self.watcher.as_effect, report), began_us)

    def _on_links(self, changes: list[events.Event], obstacles: dict[Pair, str]) -> None:
        for event in changes:
            self.journal.record(event)
        self.mirror.obstacles = obstacles
        for sent in list(self.journal.flights.values()):
            if (sent.source, sent.target) in obstacles:
                self.journal.drop(sent, obstacles[sent.source, sent.target])

    def _on_state(self, node: MirroredNode, state: str) -> None:
        before, node.state = node.state, state
        if state == "dead":
            self.journal.record(events.NodeKilled(node.name))
            self.watcher.on_killed(node)
        elif state == "paused":
            self.journal.record(events.NodePaused(node.name))
        elif before == "paused":
            self.journal.record(events.NodeResumed(node.name))
        else:
            node.leader, node.belief = None, ""
            self.journal.record(events.NodeRestarted(node.name))
