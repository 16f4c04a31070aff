"""Single moves of a random run: an operation, a fault or a repair.

The target of a move is random too. A move that the cluster refuses has no effect.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from random import Random
from typing import Protocol

from server.runs.explore.promises import proves_reads
from server.runs.explore.random_settings import Choices, Item, pick
from server.simulator.cluster import Simulation, commands, events
from server.simulator.cluster.commands import Command
from server.simulator.cluster.settings import MILLISECOND, NODE_LETTERS
from server.simulator.cluster.shards.placement import Placement

GAPS = 48
"""Number of pauses between moves in one run."""
KEYS = ("x", "y")
DROPPED_KINDS = ("append", "heartbeat", "reply", "vote-request", "vote", "hand-over", "message")

SWITCHED: Choices = {
    "batch": (1, 2, 16),
    "window": (2, 128),
    "keep-log": (1, 10, 10_000),
    "level": ("flushed", "applied"),
    "semi-sync-order": ("any", "first", "in-sync"),
    "quorum-check": (False, True),
    "discovery": ("redirects", "names", "proxy"),
}
"""Settings that can change in mid-run without weakening a promise, and their values."""
AS_SAFE = {
    "async": ("async", "semi-sync", "quorum", "sync"),
    "semi-sync": ("semi-sync", "quorum", "sync"),
    "sync": ("sync", "quorum"),
    "quorum": ("quorum",),
}
"""For each policy: the ones that promise at least as much."""

MOMENTS: tuple[tuple[type[events.Event], int], ...] = (
    (events.WriteAcknowledged, 5),
    (events.EntryAppended, 2),
    (events.EntryReceived, 2),
    (events.LogFlushed, 2),
    (events.CommitAdvanced, 2),
    (events.ElectionStarted, 3),
    (events.VoteGranted, 2),
    (events.LeaderStarted, 3),
    (events.LogTruncated, 1),
    (events.HandOverStarted, 1),
)
"""Moments at which a fault is most likely to matter, each with its weight."""


class Target(Protocol):
    """The parts of a cluster that random faults need. `ClusterUnderTest` and a learner's run have them."""

    @property
    def simulation(self) -> Simulation: ...
    @property
    def now_us(self) -> int: ...
    def advance(self, until_us: int) -> None: ...
    def advance_to(self, kinds: tuple[type[events.Event], ...], until_us: int) -> events.Event | None: ...
    def execute(self, command: Command) -> bool: ...


class Moves:
    """The random moves that can be made on a cluster, one at a time."""

    def __init__(self, cluster: Target, random: Random, nodes_max: int, is_sharded: bool = False) -> None:
        self.cluster = cluster
        self.random = random
        self.nodes_max = nodes_max
        self.is_sharded = is_sharded
        self.shard = 0
        """The shard that the present move aims at."""
        self.keys: tuple[str, ...] = KEYS
        self.gaps_left = GAPS
        settings = cluster.simulation.settings
        self.settings = settings
        self.is_manual = settings.failover == "manual"
        self.has_operator = self._chance(10)
        """True if somebody promotes leaders by hand although the nodes elect them."""
        self.has_proven_reads = proves_reads(settings)
        self.clients = tuple(cluster.simulation.clients)
        self._lasting_cut: commands.Cut | None = None
        self._leaving: set[str] = set()
        """Nodes that were asked to leave. The leader may not know of that, and it may still take effect."""
        self._value = 100
        self._values_written: dict[str, str] = {}

    # --- chance and time ----------------------------------------------------------------------------

    def _chance(self, percent: int) -> bool:
        return self.random.random() * 100 < percent

    def _pick(self, items: Sequence[Item]) -> Item:
        return pick(self.random, items)

    def _up_to(self, time_us: int) -> int:
        return int(self.random.random() * (time_us + 1))

    def _wait(self, percent_at_once: int = 15) -> None:
        """Continue at once, or after a time in which messages, heartbeats or elections can happen."""
        self.gaps_left -= 1
        if self._chance(percent_at_once):
            return
        settings = self.settings
        scale_us = self._pick((
            settings.latency_us, settings.latency_us, 2 * settings.latency_us + settings.flush_us,
            settings.heartbeat_us, settings.election_timeout_max_us,
        ))  # fmt: skip
        self.cluster.advance(self.cluster.now_us + self._up_to(scale_us))

    def _await(self, *kinds: type[events.Event]) -> events.Event | None:
        return self.cluster.advance_to(kinds, self.cluster.now_us + 2 * self.settings.election_timeout_max_us)

    # --- choosing nodes -----------------------------------------------------------------------------

    def _names(self, *states: str) -> list[str]:
        nodes = self.cluster.simulation.nodes.items()
        return [name for name, node in nodes if node.state in states]

    def _any_node(self) -> str:
        return self._pick(tuple(self.cluster.simulation.nodes))

    def _placement(self) -> Placement:
        return self.cluster.simulation.placements[self.shard]

    def _leader(self) -> str | None:
        leader = self.cluster.simulation.leader(self.shard)
        return leader.name if leader is not None else None

    def _leader_or_any(self) -> str:
        leader = self._leader()
        return leader if leader is not None and self._chance(60) else self._any_node()

    def _lacks_majority(self) -> bool:
        """Return whether fewer than a majority of the nodes are running."""
        return len(self._names("up")) <= len(self.cluster.simulation.nodes) // 2

    def _do(self, command: Command) -> bool:
        is_done = self.cluster.execute(command)
        if is_done and isinstance(command, commands.RemoveNode):
            self._leaving.add(command.node)
        if self._lasting_cut is not None and isinstance(command, commands.Heal | commands.Partition):
            self.cluster.execute(self._lasting_cut)
        return is_done

    # --- traffic ------------------------------------------------------------------------------------

    def _start_load(self) -> None:
        if self._chance(60):
            self._do(commands.StartLoad("write", self._pick((300, 800, 2_000)) * MILLISECOND, "1"))
        if self._chance(30):
            self._do(commands.StartLoad("read", self._pick((500, 2_000)) * MILLISECOND, "2"))

    def _operate(self) -> None:
        """Run one client operation, or a short burst."""
        for _ in range(self._pick((1, 1, 2, 4))):
            self._do(self._operation(self._pick(self.clients)))

    def _operation(self, client: str) -> Command:
        key = self._pick(self.keys)
        to = self._any_node() if self._chance(15) else None
        kind = self._pick(("write", "write", "write", "read", "read", "cas", "delete"))
        if kind == "read":
            is_plain = self.has_proven_reads or self._chance(70)
            return commands.Read(key, client, None if is_plain else self._pick(("any", self._any_node())))
        if kind == "delete":
            return self._delete(key, client, to)
        before = self._values_written.get(key)
        write = self._next_write(key, client, to)
        own_policy = self._own_policy()
        if kind == "cas":
            return commands.CompareAndSet(key, before, write.value, client, to, own_policy)
        return replace(write, replication=own_policy)

    def _own_policy(self) -> str | None:
        return "sync" if self._chance(5) else None  # Strict enough for every promise.

    def _next_write(self, key: str, client: str, to: str | None) -> commands.Write:
        self._value += 1
        value = self._values_written[key] = str(self._value)
        return commands.Write(key, value, client, to)

    def _delete(self, key: str, client: str, to: str | None) -> commands.Delete:
        self._values_written.pop(key, None)
        return commands.Delete(key, client, to)

    def _cancel(self) -> None:
        self._do(commands.CancelOperation(self.cluster.simulation.operation_count))

    # --- faults -------------------------------------------------------------------------------------

    def _strike(self) -> None:
        """Wait for a critical moment, then hit the node involved or the leader, at once or a little later."""
        kinds = [kind for kind, weight in MOMENTS for _ in range(weight)]
        within_us = self.settings.election_timeout_max_us
        event = self.cluster.advance_to((self._pick(kinds),), self.cluster.now_us + within_us)
        if event is None:
            return
        if self._chance(50):
            self.cluster.advance(self.cluster.now_us + self._up_to(self.settings.latency_us * 2))
        victim: str = getattr(event, "node", None) or self._leader_or_any()
        if self._chance(30) or victim not in self.cluster.simulation.nodes:
            victim = self._leader_or_any()
        self._hit(victim)

    def _hit(self, victim: str) -> None:
        fault = self._pick(("kill", "kill", "kill", "pause", "isolate", "one way", "restart"))
        if fault == "kill":
            self._do(commands.Kill(victim))
            if self._chance(30):
                self._wait()
                self._do(commands.Restart(victim))
        elif fault == "pause":
            self._do(commands.Pause(victim))
        elif fault == "isolate":
            self._isolate(victim)
        elif fault == "one way":
            self._do(commands.Cut(victim, self._other_than(victim), True))
        else:
            self._restart()

    def _fault_in_pairs(self) -> None:
        self._do(commands.Kill(self._leader_or_any()))
        self._wait(percent_at_once=50)
        self._pick((self._kill, self._pause, self._partition, self._restart))()

    def _kill(self) -> None:
        self._do(commands.Kill(self._leader_or_any()))

    def _crash_briefly(self, name: str | None = None) -> None:
        """Crash a node and restart it immediately: it only forgets what was in memory."""
        victim = name or self._any_node()
        self._do(commands.Kill(victim))
        if victim in self._names("dead"):
            self._do(commands.Restart(victim))

    def _pause(self) -> None:
        self._do(commands.Pause(self._leader_or_any()))

    def _restart(self) -> None:
        if dead := self._names("dead"):
            self._do(commands.Restart(self._pick(dead)))

    def _resume(self) -> None:
        if paused := self._names("paused"):
            self._do(commands.Resume(self._pick(paused)))

    def _repair(self) -> None:
        """Bring one node back, or sometimes repair everything."""
        if self._chance(25):
            self._repair_all()
        elif self._chance(60):
            self._restart()
        else:
            self._resume()

    def _repair_all(self) -> None:
        self._do(commands.Heal())
        for name in self._names("dead"):
            self._do(commands.Restart(name))
        for name in self._names("paused"):
            self._do(commands.Resume(name))

    def _leader_after_repair(self) -> str | None:
        """Return the leader, usually after repairing everything: faults rarely do harm in a cluster that's
        already broken."""
        if self._chance(70):
            self._repair_all()
        if self._leader() is None:
            self._await(events.LeaderStarted)
        return self._leader()

    # --- the network --------------------------------------------------------------------------------

    def _other_than(self, name: str) -> str:
        return self._pick([each for each in self.cluster.simulation.nodes if each != name])

    def _isolate_leader(self) -> None:
        """Cut a leader off with a client that keeps writing to it, and sometimes with a follower."""
        self._isolate(self._leader_or_any())
        for client in self.clients:
            if self._chance(70):
                self._do(self._operation(client))

    def _isolate(self, name: str) -> None:
        group = [name]
        if len(self.cluster.simulation.nodes) > 3 and self._chance(50):
            group.append(self._other_than(name))
        rest = [each for each in self.cluster.simulation.nodes if each not in group]
        group += self.clients[:1]
        rest += self.clients[1:] if self._chance(50) else ()
        self._do(commands.Partition((tuple(group), tuple(rest))))

    def _partition(self) -> None:
        names = list(self.cluster.simulation.nodes)
        self.random.shuffle(names)
        size = 1 + int(self.random.random() * (len(names) - 1))
        self._do(commands.Partition((tuple(names[:size]), tuple(names[size:]))))

    def _cut_one_way(self) -> None:
        one = self._leader_or_any()
        other = self._other_than(one)
        pair = (one, other) if self._chance(60) else (other, one)
        self._do(commands.Cut(*pair, self._chance(80)))

    def _cut_for_good(self) -> None:
        """Cut one direction of a link, and keep it cut through all repairs until the last move."""
        if self._lasting_cut is None:
            one = self._any_node()
            self._lasting_cut = commands.Cut(one, self._other_than(one), True)
            self._do(self._lasting_cut)

    def _deafen_leader(self) -> None:
        """Let the leader's messages arrive, but none of the answers."""
        if self._do(commands.Cut("followers", "leader", True)):
            self._await(events.LeaderStepped)

    def _fence(self) -> None:
        """Fence a node for a while, and then restart it."""
        name = self._leader_or_any()
        if self._do(commands.Fence(name)):
            self._operate()
            self._await(events.LeaderStarted)
            self._do(commands.Restart(name))

    def _heal(self) -> None:
        if self._chance(60):
            self._do(commands.Heal())
            return
        cut = [pair for pair, link in self.cluster.simulation.network.links.items() if link.is_cut]
        if cut:
            self._do(commands.Heal(*self._pick(cut), True))

    def _disturb_links(self) -> None:
        if self._chance(50):
            self._do(commands.SetLoss("all", None, False, self._pick((0, 10, 40))))
        else:
            one = self._leader_or_any()
            latency_us = self._pick((1, 700, 2_500)) * MILLISECOND
            self._do(commands.SetLatency(one, self._other_than(one), self._chance(70), latency_us))

    def _touch_message(self) -> None:
        """Drop, delay, duplicate or deliver one message."""
        in_flight = tuple(self.cluster.simulation.network.in_flight)
        if not in_flight:
            return
        number = self._pick(in_flight)
        delay_us = self._pick((self.settings.latency_us, self.settings.election_timeout_max_us))
        self._do(
            self._pick(
                (
                    commands.DropMessage(number),
                    commands.DelayMessage(number, 1 + self._up_to(delay_us)),
                    commands.DuplicateMessage(number),
                    commands.DeliverMessage(number),
                )
            )
        )

    def _drop_next(self) -> None:
        one = self._leader_or_any()
        self._do(commands.DropNext(self._pick(DROPPED_KINDS), one, self._other_than(one)))

    # --- leadership and membership ------------------------------------------------------------------

    def _switch_over(self) -> None:
        """Switch over to another node, and sometimes hit one of the two meanwhile."""
        leader, successor = self._leader(), self._any_node()
        if not self._do(self._switchover_to(successor)) or leader is None or self._chance(50):
            return
        kinds = (events.ElectionStarted, events.VoteGranted, events.LeaderStarted)
        within_us = self.settings.election_timeout_max_us
        self.cluster.advance_to((self._pick(kinds),), self.cluster.now_us + within_us)
        self._hit(self._pick((leader, successor)))

    def _switchover_to(self, node: str) -> Command:
        return commands.MoveShard(self.shard, node) if self.shard else commands.Switchover(node)

    def _promote(self) -> None:
        self._do(commands.Promote(self._pick((self._any_node(), "freshest", "stalest")), self.shard))

    def _rejoin(self) -> None:
        """Let a node follow the newest leader."""
        self._do(commands.Rejoin(self._any_node()))

    def _change_node(self) -> None:
        """Give one node a disk or clock of a different speed. Leases and staleness bounds allow clocks to
        differ by a tenth."""
        if self._chance(50):
            relies = self.settings.leader_reads == "lease" or self.settings.session == "bounded-staleness"
            percent = self._pick((95, 105) if relies else (50, 80, 125, 200))
            self._do(commands.SetSetting("clock", percent, self._any_node()))
        else:
            flush_us = self._pick((0, 200, 900)) * MILLISECOND
            self._do(commands.SetSetting("flush", flush_us, self._any_node()))

    def _change_setting(self) -> None:
        """Switch the acknowledge policy, or one of `SWITCHED`."""
        if self._chance(40):
            self._do(commands.SetSetting("replication", self._pick(AS_SAFE[self.settings.replication])))
        else:
            self._switch(SWITCHED)

    def _switch(self, choices: Choices, is_per_node: bool = False) -> None:
        """Give one of these settings another of its values: everywhere or, sometimes, on one node."""
        name = self._pick(tuple(choices))
        node = self._pick((None, "leader", self._any_node())) if is_per_node else None
        self._do(commands.SetSetting(name, self._pick(choices[name]), node))

    def _change_timing(self) -> None:
        """Switch to other heartbeats or election timeouts, on all nodes or on one, or to another way to prove
        reads."""
        settings = self.cluster.simulation.settings
        names = ("election-timeout-min", "election-timeout-max", "heartbeat", "pre-vote", "leader-reads")
        name = self._pick(names)
        if name == "leader-reads":
            proofs = ("lease", "read-index") if self.has_proven_reads else ("lease", "read-index", "plain")
            self._do(commands.SetSetting(name, self._pick(proofs)))
            return
        if name == "pre-vote":
            self._do(commands.SetSetting(name, not settings.pre_vote))
            return
        time_us = int(settings.value(name)) * self._pick((50, 80, 150)) // 100
        one = self._any_node() if name != "heartbeat" and self._chance(50) else None
        self._do(commands.SetSetting(name, time_us, one))

    def _add_node(self) -> None:
        """Add a node, which sometimes reaches only the leader or one other node."""
        simulation, name = self.cluster.simulation, self._join()
        if name is None or self._chance(50):
            return
        one = self._leader_or_any()
        rest = tuple(each for each in simulation.nodes if each not in (name, one))
        if one != name and rest:
            self._do(commands.Partition(((one, name, *self.clients[:1]), rest)))

    def _join(self) -> str | None:
        """Add a node if the limit allows it. Return its name."""
        used = self.cluster.simulation.names_used
        if len(used) >= self.nodes_max:
            return None
        name = NODE_LETTERS[len(used)]
        return name if self._do(commands.AddNode(name)) else None

    def _remove_node(self, name: str | None = None) -> None:
        """Remove a node if enough followers remain for the policy to acknowledge writes at all."""
        voters = set(self._placement().present_members().voters) - self._leaving
        if self.nodes_max > 3 and len(voters) > max(3, self.settings.semi_sync_followers + 1):
            self._do(commands.RemoveNode(name or self._any_node()))
