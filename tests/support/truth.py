"""The simulator's own record of a run, as the check of one clause needs it. It never asks the account."""

from __future__ import annotations

import pickle
from collections import defaultdict

from server.observers.analysis.timeline import NOW
from server.observers.mechanisms.clauses import Clause
from server.simulator.cluster import Settings, Simulation, events
from server.simulator.cluster.acknowledge import policy_and_level
from server.simulator.cluster.commands import Write
from server.simulator.cluster.messages import entries_of

SECOND = 1_000_000
_STATES = {
    events.NodeKilled: "dead", events.NodePaused: "paused", events.NodeRestarted: "up",
    events.NodeResumed: "up", events.NodeAdded: "up", events.NodeRemoved: "removed",
}  # fmt: skip


def holders(simulation: Simulation, write: events.OperationStarted) -> set[str]:
    """Return the nodes whose logs, snapshots or errant rows have a write now."""
    logged = (each.entry for each in simulation.trace if type(each) is events.EntryAppended)
    appended = [each for each in logged if each.operation == write.operation]

    def has(replica) -> bool:
        log, errant = replica.log, getattr(replica, "errant", ())
        if write.operation in (*errant, *(each.operation for each in log.entries)):
            return True
        first = log.entries[0].index if log.entries else log.last_index + 1  # A snapshot has the rest.
        return any(each.index < first and log.term_at(each.index) == each.term for each in appended)

    return {each.machine.name for each in simulation.replicas(write.shard) if has(each)}


class Truth:
    """A clause's fields, and the simulator's answers about them.

    A method's `at` is an event: the answer is for just before it. By default, that's the clause's own."""

    def __init__(self, simulation: Simulation) -> None:
        assert simulation.first_sequence == 0, "The checks need the whole trace."
        self.simulation, self.settings = simulation, simulation.settings
        self._events: defaultdict[type, list] = defaultdict(list)
        for event in simulation.trace:
            self._events[type(event)].append(event)

    def about(self, clause: Clause) -> Truth:
        self.nodes, self.other, self.reason = clause.nodes, clause.other, clause.reason
        self.node, self.role = next(iter(clause.nodes), ""), clause.role
        self.operation, self.at, self.shard = clause.operation, clause.sequence, clause.shard
        return self

    def each(self, test) -> bool:
        """Return whether the clause has nodes, and a test holds for every one."""
        return bool(self.nodes) and all(map(test, self.nodes))

    # --- events ---

    def all(self, *kinds: type, after: int = -1, at: int | None = None, **fields) -> list:
        before = self.at if at is None else at
        found = (
            event
            for kind in kinds
            for event in self._events[kind]
            if after < event.sequence < before
            and getattr(event, "shard", self.shard) == self.shard
            and all(getattr(event, name) == value for name, value in fields.items())
        )
        return sorted(found, key=lambda event: event.sequence)

    def last(self, *kinds: type, **more):
        return next(reversed(self.all(*kinds, **more)), None)

    def field(self, name: str, *kinds: type, **more):
        """Return a field of the last such event, or None."""
        return getattr(self.last(*kinds, **more), name, None)

    def own(self, kind: type, **more):
        """Return the last event of a kind that's about the clause's operation, whenever it came."""
        return self.last(kind, at=NOW, operation=self.operation, **more)

    @property
    def event(self):
        """The clause's own event."""
        return self.simulation.trace[self.at]

    def is_event(self, *kinds: type, **fields) -> bool:
        event = self.event
        return isinstance(event, kinds) and all(getattr(event, name) == it for name, it in fields.items())

    # --- the cluster ---

    @property
    def members(self) -> list[str]:
        return [each.machine.name for each in self.simulation.replicas(self.shard)]

    @property
    def running(self) -> list[str]:
        return [node for node in self.members if self.state(node, NOW) == "up"]

    def state(self, node: str, at: int | None = None) -> str:
        if node in self.simulation.actors:
            steps = (each for each in self.all(*events.ACTOR_STEPS, at=at) if each.actor == node)
            return ["up", *filter(None, (each.new_state for each in steps))][-1]
        return _STATES.get(type(self.last(*_STATES, at=at, node=node)), "up")

    def is_cut(self, source: str, target: str, at: int | None = None) -> bool:
        last = self.last(events.LinkCut, events.LinkHealed, at=at, source=source, target=target)
        return isinstance(last, events.LinkCut)

    def is_apart(self, one: str, other: str, at: int | None = None) -> bool:
        return self.is_cut(one, other, at) or self.is_cut(other, one, at)

    def reaches(self, asker: str, node: str, at: int | None = None) -> bool:
        return self.state(node, at) == "up" and not self.is_apart(asker, node, at)

    def leads(self, node: str, at: int | None = None) -> bool:
        """Return whether a node took itself for a leader."""
        last = self.last(events.LeaderStarted, events.LeaderStepped, events.NodeKilled, at=at, node=node)
        return isinstance(last, events.LeaderStarted)

    def began(self, node: str, at: int | None = None) -> int:
        """Return the event at which a node last took over, or -1. A restart in its old role doesn't count."""
        starts = self.all(events.LeaderStarted, at=at, node=node)
        return max((each.sequence for each in starts if each.how != "resumed"), default=-1)

    @property
    def leader(self) -> str:
        """The node that leads now, or an empty text."""
        return getattr(self.simulation.leader(self.shard), "name", "")

    def setting(self, name: str, node: str = "", at: int | None = None):
        value = Settings().value(name)
        for change in self.all(events.SettingChanged, at=at):
            if change.node in (None, node):
                value = change.values.get(name, value)
        return value

    def last_index(self, node: str) -> int:
        return self.simulation.nodes[node].replicas[self.shard].log.last_index

    # --- the clause's write ---

    @property
    def holders(self) -> set[str]:
        return holders(self.simulation, self.own(events.OperationStarted))

    def arrival(self, node: str, at: int | None = None):
        """Return the event at which a node logged or received the write, or None."""
        found = self.all(events.EntryAppended, events.EntryReceived, events.ErrantWritten, at=at, node=node)
        return next((each for each in reversed(found) if each.entry.operation == self.operation), None)

    def dropping(self, node: str, at: int | None = NOW):
        """Return the event at which a node last dropped the write, or None."""
        cuts = reversed(self.all(events.LogTruncated, at=at, node=node))
        return next((cut for cut in cuts if self.operation in [each.operation for each in cut.entries]), None)

    def has(self, node: str) -> bool:
        if self.at == NOW:
            return node in self.holders
        at = self.at
        if self.is_event(events.OperationEnded):  # A copy may have arrived while the answer was on its way.
            at = self.field("sequence", events.ReadAnswered, operation=self.event.operation) or at
        arrival, dropping = self.arrival(node, at), self.dropping(node, at)
        return arrival is not None and (dropping is None or dropping.sequence < arrival.sequence)

    def has_applied(self, node: str) -> bool:
        """Return whether a node had applied the write when it last answered a read."""
        arrival, read = self.arrival(node), self.last(events.ReadAnswered, node=node)
        return bool(arrival and read and 0 < arrival.entry.index <= read.applied_index)

    def was_sent(self, node: str, at: int | None = None) -> bool:
        sent = self.all(events.MessageSent, at=at, target=node)
        return any(entry.operation == self.operation for each in sent for entry in entries_of(each.message))

    def was_queued(self, node: str, at: int | None = None) -> bool:
        """Return whether the write's copies were waiting at a node."""
        if (logged := self.arrival(node, at)) is None:
            return False
        released = self.all(events.CopiesReleased, after=logged.sequence, at=at, node=node)
        is_queued = self.last(events.CopiesQueued, at=at, node=node, index=logged.entry.index)
        return bool(is_queued) and all(each.index < logged.entry.index for each in released)

    def policy(self, node: str) -> str:
        """Return the acknowledge policy that applied to the write on a node."""
        settings = {name: self.setting(name, node) for name in _OF_POLICY}
        return policy_and_level(settings, self.own(events.OperationStarted).replication)[0]

    @property
    def confirmers(self) -> set[str]:
        """The followers that the leader knew to have the write at its first OK."""
        oks = self.all(events.WriteAcknowledged, at=NOW, operation=self.operation)
        return {*oks[0].held_by[1:]} if oks else set()

    # --- the future ---

    def future(self, time_us: int, *commands) -> list:
        """Return the events of a copy of the run, after some commands."""
        copy: Simulation = pickle.loads(pickle.dumps(self.simulation))
        for command in commands:
            copy.execute(command)
        copy.run_until(copy.now_us + time_us)
        return [each for each in copy.trace if each.at_us >= self.simulation.now_us]

    def probe(self, leader: str) -> list | None:
        """Return the events after a new write, or None if no client could send it to a node."""
        clients = [each for each in self.simulation.clients if not self.is_apart(each, leader, NOW)]
        if not clients or self.settings.shards > 1:
            return None
        return self.future(9 * SECOND, Write("probe", "0", clients[0], leader))


_OF_POLICY = ("replication", "commit-level", "level", "protocol", "streaming", "transaction-ids")
