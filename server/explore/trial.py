"""One cluster under test: its commands, its events, and the first breach of each promise.

The caller plays a trial by advancing time and giving commands. Everything due at a moment happens before a
command at that moment, just as in a scenario file, so the list of entries replays the trial exactly.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from server.cluster import SETTINGS, CommandRefused, Settings, Simulation, commands
from server.cluster.commands import Command
from server.cluster.events import ElectionStarted, Event, OperationEnded
from server.cluster.settings import SECOND
from server.guarantees import Judges, as_history, check_history

EXPLORED_MAX = 200_000
"""Possibilities tried for one key's history of writes before it's left undecided."""
PROBES = 3
"""Number of writes in which a settled cluster must answer at least one."""
STILL_MAX = 100_000
"""Number of things that can happen at one instant before time counts as stuck."""
PATIENCE_US = 15_000_000
"""Timeout of those writes: longer than the slowest disks and links need."""
ROUNDS_WITHOUT_PROGRESS = 12
"""Number of heartbeats without progress after which replicas count as permanently different."""
ELECTIONS_TO_SETTLE = 12
"""Time to find a leader after all faults have ended, as a multiple of the longest election timeout."""


class Move(NamedTuple):
    """One command and the virtual time at which it was given."""

    at_us: int
    command: Command


class Breach(NamedTuple):
    """A broken promise."""

    promise: str
    """Its key in `PROMISES`."""
    at_us: int
    says: str
    operations: tuple[int, ...] = ()
    """The client operations involved."""
    nodes: tuple[str, ...] = ()
    """For replicas that differ: two of them."""


class Trial:
    """A cluster, its judges, and the record of what was done to it."""

    def __init__(self, settings: Settings, seed: int) -> None:
        self.simulation = Simulation(settings, seed)
        self._first_settings = settings
        self.judges = Judges()
        self.entries: list[Move] = []
        self.breaches: dict[str, Breach] = {}
        """The first breach of each promise, whether or not the promise applies to this run."""
        self._seen = 0
        self._watch()

    @property
    def now_us(self) -> int:
        """Virtual time."""
        return self.simulation.now_us

    def advance(self, until_us: int) -> None:
        """Let everything happen that's due up to `until_us`."""
        simulation = self.simulation
        still_count, now_us = 0, simulation.now_us
        while (next_us := simulation.next_at_us()) is not None and next_us <= until_us:
            simulation.step()
            still_count = still_count + 1 if next_us == now_us else 0
            now_us = next_us
            if still_count > STILL_MAX:
                raise RuntimeError(f"time is stuck at {now_us} µs: the queue never gets past this moment")
        simulation.run_until(until_us)
        self._watch()

    def advance_to(self, kinds: tuple[type[Event], ...], until_us: int) -> Event | None:
        """Advance to the next event of one of these kinds, or to `until_us`. Everything else due at the time
        of the event happens too."""
        simulation = self.simulation
        trace, seen = simulation.trace, len(simulation.trace)
        while (next_us := simulation.next_at_us()) is not None and next_us <= until_us:
            simulation.step()
            for event in trace[seen:]:
                if isinstance(event, kinds):
                    self.advance(self.now_us)
                    return event
            seen = len(trace)
        self.advance(until_us)
        return None

    def execute(self, command: Command) -> bool:
        """Carry out a command now. Return `False`, with nothing changed, if the cluster refuses it."""
        self.advance(self.now_us)
        self.entries.append(Move(self.now_us, command))
        try:
            self.simulation.execute(command)
        except CommandRefused:
            self.entries.pop()
            return False
        self._watch()
        return True

    def _watch(self) -> None:
        trace, observe = self.simulation.trace, self.judges.observe
        for event in trace[self._seen :]:
            for finding in observe(event):
                if not finding.held and finding.promise not in self.breaches:
                    self.break_with(Breach(finding.promise, event.at_us, finding.says, finding.operations))
        self._seen = len(trace)

    def break_with(self, breach: Breach) -> None:
        """Record a breach; only the first one of each promise counts."""
        self.breaches.setdefault(breach.promise, breach)

    # --- the end ------------------------------------------------------------------------------------

    def settle(self) -> None:
        """End all faults and check that the cluster recovers: it must answer a write, and all replicas must
        become equal."""
        self.execute(commands.StopLoad())
        self.execute(commands.Heal())
        for name, node in list(self.simulation.nodes.items()):
            if node.state == "dead" or name in self.simulation.network.fenced:
                self.execute(commands.Restart(name))
            elif node.state == "paused":
                self.execute(commands.Resume(name))
        self._take_back_settings()
        self._let_old_messages_arrive()
        settings = self.simulation.settings
        if settings.failover == "manual":
            self._repair_by_hand()
        deadline_us = self.now_us + ELECTIONS_TO_SETTLE * settings.election_timeout_max_us
        while self.simulation.leader() is None and self.now_us < deadline_us:
            self.advance(self.now_us + settings.heartbeat_us)
        self._let_nodes_catch_up()
        if settings.protocol == "fetch":  # A follower gets only one batch per round trip.
            longest = max(replica.log.last_index for replica in self.simulation.replicas())
            self.advance(self.now_us + longest // settings.batch * 2 * settings.latency_us)
        if settings.capacity and settings.leader_reads == "lease":
            # A machine so slow that a single write costs the leader its lease is a fault, too.
            renewal_us = SECOND // settings.capacity + settings.heartbeat_us + 2 * settings.latency_us
            if renewal_us >= settings.election_timeout_min_us:
                self.execute(commands.SetSetting("capacity", 0))
        if self._probe():
            if settings.agents:  # While nodes were still overloaded, they may have failed over once more.
                for name in self.simulation.nodes:
                    self.execute(commands.Rewind(name))
            self._compare_replicas()

    def _repair_by_hand(self) -> None:
        """Do the operator's part once hand-overs and leases are over: promote a node, and let all others
        follow it."""
        patience_us = 2 * self.simulation.settings.election_timeout_max_us
        if self.simulation.settings.agents:
            patience_us += self.simulation.settings.key_lifetime_us
        self.advance(self.now_us + patience_us)
        self.execute(commands.Promote("freshest"))
        self.advance(self.now_us + patience_us)
        if self.simulation.leader() is None:  # A promotion is refused while nodes disagree on the members.
            self.execute(commands.SetSetting("failover", "automatic"))
        for name in list(self.simulation.nodes):
            self.execute(commands.Rejoin(name))
            self.execute(commands.Rewind(name))

    def _take_back_settings(self) -> None:
        """Reset what was changed, on all nodes or on one: bad timing, slow disks and wrong clocks are
        faults too."""
        for name in (*SETTINGS, *SETTINGS):  # Twice, because the election timeouts limit each other.
            if self.simulation.settings.value(name) != self._first_settings.value(name):
                self.execute(commands.SetSetting(name, self._first_settings.value(name)))
        settings, nodes = self.simulation.settings, self.simulation.nodes.values()
        slowest_us = max(max(node.settings.flush_us, node.settings.apply_us) for node in nodes)
        for name, row in SETTINGS.items():
            if any(row.attribute in node.overrides for node in nodes):
                self.execute(commands.SetSetting(name, settings.value(name)))
        # A disk that was slow still takes that long for what it had begun.
        self.advance(self.now_us + slowest_us)

    def _let_old_messages_arrive(self) -> None:
        """Wait until every delayed message has arrived: until then, the delay is still a fault."""
        in_flight = self.simulation.network.in_flight.values()
        self.advance(max((each.arrives_at_us for each in in_flight), default=self.now_us))

    def _let_nodes_catch_up(self) -> None:
        """Give nodes of limited capacity time for what waits at them, and for their logs: a new leader first
        applies all that it took over. Until then, clients that keep asking can overload one new leader after
        another, although every fault is over."""
        capacity = self.simulation.settings.capacity
        if capacity:
            longest = max(replica.log.last_index for replica in self.simulation.replicas())
            inboxes = [node.inbox for node in self.simulation.nodes.values() if node.inbox is not None]
            longest += max(len(inbox.waiting) for inbox in inboxes)
            self.advance(self.now_us + 2 * longest * SECOND // capacity)
            while any(client.pending for client in self.simulation.clients.values()):
                self.advance_to((OperationEnded,), self.now_us + 60 * SECOND)
            # Their last retries may still wait in a queue.
            self.advance(self.now_us + max(len(inbox.waiting) for inbox in inboxes) * SECOND // capacity)

    def _probe(self) -> bool:
        self.execute(commands.SetSetting("operation-timeout", PATIENCE_US))
        # No write is answered before the entries ahead of it are applied, and that can take minutes.
        backlog = max(each.log.last_index - each.applied_index for each in self.simulation.replicas())
        count = PROBES + backlog * self.simulation.settings.apply_us // PATIENCE_US
        for number in range(1, count + 1):
            end_us = self.now_us + PATIENCE_US
            self.execute(commands.Write("x", f"probe{number}"))
            operation = next(reversed(self.simulation.clients["1"].pending), 0)
            while operation in self.simulation.clients["1"].pending:
                self.advance_to((OperationEnded,), self.now_us + 60_000_000)
            if self.judges.ledger.lives[operation].outcome == "ok":
                return True
            self.advance(end_us)  # A refusal comes at once, but followers need time to get back in sync.
        says = f"All faults are over, but {count} writes in a row weren't answered OK."
        self.break_with(Breach("available", self.now_us, says))
        return False

    def _compare_replicas(self) -> None:
        """Wait as long as the replicas are still converging: a slow one may have the whole log to apply."""
        settings = self.simulation.settings
        idle, furthest = 0, -1
        while (pair := self._different_replicas()) and idle < ROUNDS_WITHOUT_PROGRESS:
            self.advance(self.now_us + settings.heartbeat_us + settings.latency_us + settings.apply_us)
            reached = sum(copy.log.last_index + copy.applied_index for copy in self.simulation.replicas())
            idle = 0 if reached > furthest else idle + 1
            furthest = max(furthest, reached)
        if pair:
            says = f"All faults are over, but the replicas on {pair[0]} and {pair[1]} differ."
            self.break_with(Breach("copies_agree", self.now_us, says, nodes=pair))

    def _different_replicas(self) -> tuple[str, str] | None:
        leader = self.simulation.leader()
        if leader is None:
            names = tuple(self.simulation.nodes)
            return names[0], names[1]
        one = leader.replicas[0]
        for name, node in self.simulation.nodes.items():
            other = node.replicas[0]
            first = 1 + max(one.log.snapshot_index, other.log.snapshot_index)
            logs = [each.log.slice(first, each.log.last_index) for each in (one, other)]
            if logs[0] != logs[1] or one.store != other.store:
                return leader.name, name
        return None

    def judge_histories(self, promises: Iterable[str]) -> None:
        """Check the clients' histories if any of these promises is about them."""
        wanted = tuple(promises)
        if "linearizable" not in wanted and "writes_linearizable" not in wanted:
            return
        verdicts = self.judges.check_linearizability()
        broken = next((verdict for verdict in verdicts if verdict.held is False), None)
        if broken is None:
            return
        named = tuple(operation.identity for operation in broken.counterexample)
        self.break_with(Breach("linearizable", self.now_us, broken.says, named))
        if "writes_linearizable" not in wanted:
            return
        history = [as_history(life) for life in self.judges.ledger.lives.values() if life.is_mutation]
        for verdict in check_history(history, EXPLORED_MAX):
            if verdict.held is False:
                named = tuple(operation.identity for operation in verdict.counterexample)
                self.break_with(Breach("writes_linearizable", self.now_us, verdict.says, named))

    # --- counts -------------------------------------------------------------------------------------

    def committed_count(self) -> int:
        """Return the number of entries that leaders announced as committed."""
        return sum(part.last_index for part in self.judges.invariants.committed.values())

    def election_count(self) -> int:
        """Return the number of elections that nodes started."""
        return sum(isinstance(event, ElectionStarted) for event in self.simulation.trace)
