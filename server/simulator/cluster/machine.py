"""A node: one machine with a disk, a clock and power, hosting the replicas that are placed on it.

Killing the machine kills its replicas, but entries they had flushed stay on disk. Pausing it loses nothing:
timers and messages that come due wait until it resumes.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from math import floor
from typing import TYPE_CHECKING

from server.simulator.cluster.clock import MachineClock
from server.simulator.cluster.commands import CommandRefused, refuse
from server.simulator.cluster.disk import Disk
from server.simulator.cluster.events import (
    DiskErased,
    NodeKilled,
    NodePaused,
    NodeRestarted,
    NodeResumed,
    ReplicaRemoved,
)
from server.simulator.cluster.inbox import Inbox
from server.simulator.cluster.messages import Address, Message, NodeId
from server.simulator.cluster.network import Envelope
from server.simulator.cluster.protocols import replica_class
from server.simulator.cluster.settings import Settings

if TYPE_CHECKING:
    from server.simulator.cluster.maintenance import Shutdown
    from server.simulator.cluster.replica import Replica
    from server.simulator.cluster.shards.placement import Placement
    from server.simulator.cluster.simulation import Simulation, Timer


class Node:
    """One machine of the cluster, with everything that its replicas need from it."""

    __slots__ = (
        "__dict__", "__weakref__", "_election_stream", "_erased", "_retired", "backlog", "clock", "disk",
        "inbox", "incarnation", "is_deferring", "is_leaving", "is_wiped", "name", "overrides", "record",
        "replicas", "settings", "shutdown", "simulation", "state",
    )  # fmt: skip

    def __init__(self, simulation: Simulation, name: NodeId) -> None:
        self.simulation = simulation
        self.record = simulation.record
        """Record an event in the trace and return its sequence number."""
        self.name = name
        self.is_leaving = False
        """True once the operator has asked to remove this node."""
        self.state = "up"
        """`up`, `paused` or `dead`."""
        self.shutdown: Shutdown | None = None
        """Its clean shutdown, while that's under way."""
        self.is_wiped = False
        """True from the loss of its disk until it starts again."""
        self.is_deferring = False
        """True if messages and timers may have to wait: this node is paused, or its capacity is limited."""
        self.incarnation = 0
        """Number of crashes so far; timers from before the last one never ring."""
        self.overrides: dict[str, int] = {}
        """Settings of this node's own, by attribute of `Settings`."""
        self.settings: Settings = simulation.settings
        """The run's settings with this node's overrides applied."""
        self.clock = MachineClock(self.settings.clock_percent)
        self.backlog: list[Timer | Envelope] = []
        """Timers and messages that came due while the node was paused, in order."""
        self.inbox: Inbox | None = None
        """Timers and messages that wait because the node is busy; None if its capacity never had a limit."""
        self._election_stream = simulation.stream(f"election/{name}")
        self.disk = Disk(self)
        self.replicas: dict[int, Replica] = {}
        """By shard."""
        self._retired: dict[int, Replica] = {}
        """Replicas that have moved away. If one comes back, it still has its log and its votes: without them,
        it could help elect a node that still counts by the old members."""
        self._erased: set[int] = set()
        """The shards of those that were on a disk that's gone."""
        self._limit_capacity()

    def host(self, shard: int) -> Replica:
        """Add a replica of a shard, and return it. It's empty, unless this machine has had it before."""
        retired = self._retired.pop(shard, None)
        self.replicas[shard] = retired or replica_class(self.settings)(self, shard)
        if shard in self._erased:
            self._erased.remove(shard)
            self.replicas[shard].erase("rebuild")
        return self.replicas[shard]

    def retire(self, shard: int) -> None:
        """Stop a replica that has moved to another machine."""
        replica = self._retired[shard] = self.replicas.pop(shard)
        replica.retire()
        self.record(ReplicaRemoved(self.name, shard))
        cause = self.simulation.cause
        self.simulation.network.forget_replica(self.name, shard)
        self.simulation.cause = cause

    # --- services for replicas ------------------------------------------------------------------------

    @property
    def now_us(self) -> int:
        """Virtual time."""
        return self.simulation.now_us

    def send(self, target: Address, shard: int, message: Message) -> None:
        """Send a message; a paused machine sends it once it resumes."""
        if self.state == "paused":
            self.when_running(partial(self.send, target, shard, message))
        else:
            self.simulation.network.send(self.name, target, shard, message)

    def reaches(self, name: NodeId) -> bool:
        """Return whether a node, which may be this one, is running and can answer this one."""
        network, other = self.simulation.network, self.simulation.nodes.get(name)
        links = network.links.get((self.name, name)), network.links.get((name, self.name))
        is_cut = any(link and (link.is_cut or link.loss_percent == 100) for link in links)
        return other is not None and other.state == "up" and name not in network.fenced and not is_cut

    def set_timer(self, delay_us: int, action: Callable[[], None]) -> Timer:
        """Call `action` later, unless the timer is cancelled or this machine dies first."""
        if self.settings.clock_percent != 100:  # A clock that runs at 80% takes 1.25 s to count one second.
            delay_us = delay_us * 100 // self.settings.clock_percent
        return self.simulation.set_timer(delay_us, action, self)

    def set_alarm(self, at_us: int, action: Callable[[], None]) -> Timer:
        """Call `action` at a moment of virtual time that was worked out by this machine's clock."""
        return self.simulation.set_timer(at_us - self.simulation.now_us, action, self)

    def elapsed_us(self, since_us: int) -> int:
        """Return how much time this machine's own clock has counted since a moment of virtual time."""
        return self.clock.counted_us(since_us, self.simulation.now_us)

    def blame(self, sequence: int | None) -> None:
        """Make a recorded event the cause of what follows."""
        self.simulation.cause = sequence

    def draw_election_timeout_us(self) -> int:
        """Return a random time between this node's two election timeouts. They're measured by its own clock;
        the result is in virtual time."""
        shortest_us = self.settings.election_timeout_min_us
        longest_us = self.settings.election_timeout_max_us
        spread_us = longest_us - shortest_us if longest_us > shortest_us else 0
        counted_us = shortest_us + floor(self._election_stream.random() * (spread_us + 1))
        return counted_us * 100 // self.settings.clock_percent

    def placement(self, shard: int) -> Placement:
        """Return the operator's record of a shard."""
        return self.simulation.placements[shard]

    # --- lifecycle ------------------------------------------------------------------------------------

    def use_settings(self, settings: Settings) -> None:
        """Apply the run's settings, keep this node's overrides, and let every role react."""
        self.settings = replace(settings, **self.overrides)  # type: ignore[arg-type]
        self._limit_capacity()
        if self.settings.clock_percent != self.clock.percent:
            change = self.clock.change(self.now_us, self.settings.clock_percent)
            self.simulation.move_timers(self, change.moved_us)
            for replica in self.replicas.values():
                replica.on_clock_changed(change)
        self.when_running(self.on_settings_changed)

    def _limit_capacity(self) -> None:
        if self.settings.capacity and self.inbox is None:
            self.inbox = Inbox(self)
            self._enter(self.state)

    def _enter(self, state: str) -> None:
        self.state = state
        self.is_deferring = state == "paused" or (state == "up" and self.inbox is not None)

    @property
    def is_working(self) -> bool:
        """True while this machine is serving a request, flushing or applying."""
        is_serving = self.inbox is not None and self.inbox.is_serving
        return self.state == "up" and (is_serving or any(each.is_storing for each in self.replicas.values()))

    def defer(self, item: Timer | Envelope) -> None:
        """Handle something that has come due as soon as this node can."""
        if self.state == "paused" or self.inbox is None:
            self.backlog.append(item)
        else:
            self.inbox.take(item)

    def when_running(self, action: Callable[[], None]) -> None:
        """Call `action` now or, if this machine is paused, when it resumes."""
        if self.state == "paused":
            self.set_timer(0, action)
        else:
            action()

    def on_settings_changed(self) -> None:
        """Let every role react to changed settings."""
        for replica in self.replicas.values():
            replica.on_settings_changed()

    def kill(self, reason: str | None = None) -> None:
        """Cut the power: everything not flushed is lost."""
        self.shutdown = None
        lost = [] if self.inbox is None else self.inbox.clear()
        lost += [each for each in self.backlog if isinstance(each, Envelope)]
        self._enter("dead")
        self.incarnation += 1
        self.backlog = []
        self.disk = Disk(self)  # What it had begun to flush is lost.
        self.record(NodeKilled(self.name, reason))
        for replica in self.replicas.values():
            replica.crash()
        cause = self.simulation.cause
        for envelope in lost:
            self.simulation.network.drop(envelope, "dead")
        self.simulation.cause = cause

    def erase(self, reason: str) -> None:
        """Go down, and lose all data. `reason` is one of `ERASED`."""
        if self.state != "dead":
            self.kill(reason)
        self.is_wiped = True
        self.record(DiskErased(self.name, is_rebuild=reason == "rebuild"))
        self._erased.update(self._retired)
        for replica in self.replicas.values():
            replica.erase(reason)

    def check_start(self) -> None:
        """Raise `CommandRefused` if this node's server can't start."""
        for replica in self.replicas.values():
            if self.is_wiped and replica.empty_start_refusal:
                refuse(f"{self.name} can't start: {replica.empty_start_refusal}. Use rebuild {self.name}.")
            replica.check_start()

    @property
    def can_start(self) -> bool:
        """True if `check_start` has no objection."""
        try:
            self.check_start()
        except CommandRefused:
            return False
        return True

    def restart(self, reason: str | None = None) -> None:
        """Power on with the data on disk, which also ends a fence."""
        self.simulation.network.fenced.discard(self.name)
        self.is_wiped = False
        self._enter("up")
        self.record(NodeRestarted(self.name, reason))
        for replica in self.replicas.values():
            replica.recover()

    def pause(self) -> None:
        """Freeze the machine."""
        if self.inbox is not None:
            self.inbox.pause()
        self._enter("paused")
        self.record(NodePaused(self.name))

    def resume(self) -> None:
        """Resume, starting with everything that came due during the pause, in order."""
        self._enter("up")
        resumed = self.record(NodeResumed(self.name))
        if self.inbox is not None:
            self.simulation.cause = resumed
            self.inbox.resume()
        backlog, self.backlog = self.backlog, []
        for each in backlog:
            self.simulation.cause = resumed
            if isinstance(each, Envelope):
                if (
                    each.message_id in self.simulation.network.in_flight
                ):  # Unless this node has left meanwhile.
                    self.simulation.network.finish(each)
            elif self.inbox is None:
                each.ring()
            else:
                self.inbox.take(each)
