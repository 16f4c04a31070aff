"""One run: virtual time, a queue of what is due, and the trace of what happened.

A run is a pure function of (settings, seed, commands). Nothing here reads a wall clock, global randomness or
the order of a set; only `step` and `run_until` advance time. Read `trace` to see what happened; call
`execute` to change something.
"""

from __future__ import annotations

import hashlib
import heapq
from collections.abc import Callable, Iterator
from random import Random
from typing import Any, Protocol

from server.cluster.client import Client
from server.cluster.commands import Command
from server.cluster.controller import Controller
from server.cluster.events import (
    CommandAccepted,
    Event,
    NodeAdded,
    NodeAdmitted,
    NodeDismissed,
    NodeRemoved,
    SettingChanged,
)
from server.cluster.leadership import DECISIVE, Leadership
from server.cluster.machine import Node
from server.cluster.messages import ClientId, Members, NodeId
from server.cluster.network import Network
from server.cluster.replica import Replica
from server.cluster.settings import NODE_LETTERS, SETTINGS, Settings

FINGERPRINT_EVENTS = 500
"""How many events a fingerprint takes in between two pauses."""


class Due(Protocol):
    """Something in the queue: a timer or a message."""

    def happen(self, due_us: int) -> None:
        """Handle this item now that its time, `due_us`, has come."""


class Timer:
    """An alarm that rings once, unless it's cancelled or its machine dies first."""

    __slots__ = ("action", "cause", "incarnation", "is_active", "is_operation", "node", "simulation")

    def __init__(self, simulation: Simulation, action: Callable[[], None], node: Node | None) -> None:
        self.simulation = simulation
        self.action = action
        self.node = node
        self.incarnation = node.incarnation if node is not None else 0
        self.cause = simulation.cause
        self.is_active = True
        self.is_operation = False
        """True if it takes a machine as long as a read or a write."""

    def cancel(self) -> None:
        """Keep the timer from ringing."""
        self.is_active = False

    def happen(self, due_us: int) -> None:
        """Ring, or wait until the machine has time for it."""
        if self.node is not None and self.node.is_deferring:
            self.node.defer(self)
        else:
            self.simulation.cause = self.cause
            self.ring()

    def ring(self) -> None:
        """Call the action, unless the timer was cancelled or its machine has died since."""
        if self.is_active and (self.node is None or self.node.incarnation == self.incarnation):
            self.is_active = False
            self.action()


class Simulation:
    """One cluster, its network and its clients."""

    def __init__(self, settings: Settings | None = None, seed: int = 1) -> None:
        self.settings = settings or Settings()
        self.seed = seed
        self.shard_count = 1
        self.now_us = 0
        self.trace: list[Event] = []
        """All events so far, or the newest of them: see `forget`."""
        self.first_sequence = 0
        """The sequence number of the first event in `trace`."""
        self.cause: int | None = None
        """The event that caused what is happening now; stamped on everything recorded."""
        self.first_members = Members(tuple(NODE_LETTERS[: self.settings.nodes]))
        self.nodes: dict[NodeId, Node] = {}
        """Nodes in the order they joined: A, B, C, …"""
        self.names_used: dict[NodeId, None] = {}
        """Every name a node has ever had. Names aren't reused: a vote or confirmation from the old node could
        still be in flight and would count for the new one."""
        self.clients: dict[ClientId, Client] = {}
        self.leadership = Leadership(self.shard_count)
        self.network = Network(self)
        self.controller = Controller(self)
        self._queue: list[tuple[int, int, Due]] = []
        self._queued_count = 0
        self._streams: dict[str, Random] = {}
        self._issued_terms: dict[int, None] = {}
        self.operation_count = 0
        self._load_value = 0
        self._begin()

    def _begin(self) -> None:
        for name in SETTINGS:
            self.record(SettingChanged(name, self.settings.value(name), None))
        for letter in self.first_members.voters:
            self.nodes[letter] = Node(self, letter, is_voter=True)
            self.names_used[letter] = None
            self.record(NodeAdded(letter, is_voter=True))
        first = next(iter(self.nodes.values()))
        for number in range(1, self.settings.clients + 1):
            self.clients[str(number)] = Client(self, str(number), first.name)
        # The run opens on a settled cluster: everyone has voted for A in term 1 and knows that it's the
        # leader.
        for shard in range(self.shard_count):
            for node in self.nodes.values():
                node.replicas[shard].begin(first.name)
            first.replicas[shard].lead(1, "initial", ())

    # --- time ---------------------------------------------------------------------------------------

    def next_at_us(self) -> int | None:
        """Return when the next item is due, or `None` if the queue is empty."""
        return self._queue[0][0] if self._queue else None

    def step(self) -> bool:
        """Handle the next item in the queue. Return `False` if there is none."""
        if not self._queue:
            return False
        at_us, _, due = heapq.heappop(self._queue)
        self.now_us = at_us
        self.cause = None
        due.happen(at_us)
        return True

    def run_until(self, at_us: int) -> None:
        """Handle everything due up to and including `at_us`, then stop the clock there."""
        queue, pop = self._queue, heapq.heappop
        while queue and queue[0][0] <= at_us:
            self.now_us, _, due = pop(queue)
            self.cause = None
            due.happen(self.now_us)
        self.now_us = max(self.now_us, at_us)

    def execute(self, command: Command) -> None:
        """Carry out a command now. Raises `CommandRefused` and changes nothing if it isn't possible."""
        self.cause = None
        self.controller.execute(command)

    def schedule(self, at_us: int, due: Due) -> None:
        """Put an item in the queue; items due at the same time happen in the order they were scheduled."""
        self._queued_count += 1
        heapq.heappush(self._queue, (at_us, self._queued_count, due))

    def set_timer(self, delay_us: int, action: Callable[[], None], node: Node | None) -> Timer:
        """Call `action` after `delay_us`, unless `node` dies first."""
        timer = Timer(self, action, node)
        self.schedule(self.now_us + delay_us, timer)
        return timer

    # --- the record ---------------------------------------------------------------------------------

    def record(self, event: Event) -> int:
        """Stamp an event, add it to the trace and return its sequence number."""
        trace = self.trace
        event.sequence = sequence = self.first_sequence + len(trace)
        event.at_us = self.now_us
        event.cause = self.cause
        trace.append(event)
        if type(event) in DECISIVE:
            self.leadership.observe(event)
        return sequence

    def accept(self, command: Command) -> None:
        """Record an accepted command; it becomes the cause of what follows."""
        self.cause = self.record(CommandAccepted(command))

    @property
    def event_count(self) -> int:
        """How many events there have been."""
        return self.first_sequence + len(self.trace)

    def forget(self, count: int) -> None:
        """Let go of the oldest events in `trace`. Nothing in the cluster depends on them."""
        del self.trace[:count]
        self.first_sequence += count

    def __getstate__(self) -> dict[str, Any]:
        """Return what a copy of the run needs to go on: everything except past events."""
        return {**self.__dict__, "trace": [], "first_sequence": self.event_count}

    def trace_sha256(self) -> str:
        """Return a fingerprint of the whole trace: equal inputs give equal fingerprints on any machine."""
        *_, fingerprint = self.fingerprints()
        return fingerprint

    def fingerprints(self) -> Iterator[str]:
        """Work out `trace_sha256` with pauses, in which the run may go on. The last one yielded counts."""
        digest = hashlib.sha256()
        for event in self.trace:
            if event.sequence % FINGERPRINT_EVENTS == 0:
                yield ""
            digest.update(event.line().encode())
            digest.update(b"\n")
        yield digest.hexdigest()

    # --- randomness ---------------------------------------------------------------------------------

    def stream(self, purpose: str) -> Random:
        """Return the random stream for one purpose; drawing from one never shifts another."""
        stream = self._streams.get(purpose)
        if stream is None:
            stream = self._streams[purpose] = Random(f"{self.seed}/{purpose}")
        return stream

    # --- the cluster as a whole ---------------------------------------------------------------------

    def shard_of(self, key: str) -> int:
        """Return the shard that holds a key."""
        return 0

    def replicas(self, shard: int = 0) -> list[Replica]:
        """Return every replica of one shard, dead machines included."""
        return [node.replicas[shard] for node in self.nodes.values()]

    def leader(self, shard: int = 0) -> Node | None:
        """Return the node that leads a shard, or None; what `leader` means in a command."""
        name = self.leadership.leader(shard)
        return None if name is None else self.nodes[name]

    def next_term(self, term: int) -> int:
        """Return the lowest term above `term` that the operator's register hasn't issued."""
        term += 1
        while term in self._issued_terms:
            term += 1
        return term

    def issue_term(self) -> int:
        """Issue a term above every term in the cluster. Operators take terms from one register, as from a
        consensus store, and elections skip the issued ones, so no term ever has two leaders."""
        highest = max(replica.term for node in self.nodes.values() for replica in node.replicas)
        term = self.next_term(max(highest, *self._issued_terms) if self._issued_terms else highest)
        self._issued_terms[term] = None
        return term

    def use_settings(self, settings: Settings) -> None:
        """Apply changed settings everywhere."""
        self.settings = settings
        for node in self.nodes.values():
            node.use_settings(settings)

    # --- members: the operator asks, the leader puts it in the log ------------------------------------

    def add_node(self, name: NodeId) -> None:
        """Power on a new, empty machine and ask the leader to add it; it can vote once it has caught up."""
        node = self.nodes[name] = Node(self, name, is_voter=False)
        self.names_used[name] = None
        self.record(NodeAdded(name, is_voter=False))
        for replica in node.replicas:
            replica.join(self.leadership.leader(replica.shard))
        self._ask_leader()

    def remove_node(self, name: NodeId) -> None:
        """Ask the leader to remove a node. Its machine runs until that's certain."""
        self.nodes[name].is_leaving = True
        self._ask_leader()

    def _ask_leader(self) -> None:
        for shard in range(self.shard_count):
            leader = self.leader(shard)
            if leader is not None:
                leader.replicas[shard].role.on_members_wanted()

    def wanted_nodes(self) -> tuple[NodeId, ...]:
        """Return the nodes that the operator wants in the cluster. A change that's lost with its leader is
        asked of the next one."""
        return tuple(name for name, node in self.nodes.items() if not node.is_leaving)

    def show_members(self, members: Members) -> None:
        """Show who counts towards majorities now, according to the newest leader."""
        for name, node in self.nodes.items():
            is_voter = name in members.voters
            if is_voter != node.is_voter:
                node.is_voter = is_voter
                self.record(NodeAdmitted(name) if is_voter else NodeDismissed(name, node.is_leaving))

    def release(self, members: Members) -> None:
        """Take away the machines that were asked to leave and are no longer members, with everything on
        them."""
        for name, node in list(self.nodes.items()):
            if node.is_leaving and name not in members.voters and name not in members.learners:
                if node.state != "dead":
                    node.kill()
                del self.nodes[name]
                self.record(NodeRemoved(name))
                cause = self.cause
                self.network.forget(name)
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
