"""Three real servers that obey the same commands as the simulator.

This class does what's the same for every system: it checks commands, signals processes and cuts links. A
driver is a subclass that knows how to start its servers and how to talk to them.
"""

from __future__ import annotations

import shutil
import signal
import time
from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping
from contextlib import ExitStack
from functools import partial
from itertools import permutations, product
from typing import Any, ClassVar, NoReturn, Self

from server.hosts.real_servers.clients import RealClients, RealOperation
from server.hosts.real_servers.links import Pair, ProxyNetwork, Tap
from server.hosts.real_servers.problems import NotHere, ServerProblem, Unanswered, wait_for
from server.hosts.real_servers.scratch import Scratch, ServerProcess
from server.observers.language import print_command
from server.simulator.cluster import commands
from server.simulator.cluster.commands import Command, refuse
from server.simulator.cluster.functions import FunctionCall
from server.simulator.cluster.handlers.failover import refuse_cut_rewind
from server.simulator.cluster.maintenance import DOWNTIME_US
from server.simulator.cluster.messages import Address, NodeId
from server.simulator.cluster.settings import LIMITS, SECOND, SETTINGS, Settings, check_value
from server.simulator.systems import SYSTEMS

CLIENTS = tuple(str(number + 1) for number in range(LIMITS.clients_max))
GENERAL_SETTINGS = ("operation-timeout", "latency", "client-latency")
"""The simulator's settings that real clusters have too, because they're about clients and links."""


class RealCluster(ABC):
    """A leader A and its followers B and C. They run inside a `with` statement."""

    title: ClassVar[str]
    """The system's name in a sentence."""
    refusals: ClassVar[Mapping[str, str]] = {}
    """The reason why this system can't do something, by a command's first word or a parameter's file."""
    policies: ClassVar[Mapping[str, str]] = {}
    """The system's own word for each policy that a single write can ask for (`write x 1 as async`)."""
    nodes: tuple[NodeId, ...] = ("A", "B", "C")
    can_add: ClassVar[bool] = False
    """True if the driver has `add`."""
    can_compute: ClassVar[bool] = False
    """True if its `attempt` takes a `FunctionCall` as a value."""
    others: ClassVar[tuple[Address, ...]] = ()
    """Servers that hold no data but can be cut off."""
    has_watermark: ClassVar[bool] = False
    """True if `in_sync` and `high_watermark` mean the same as in the simulator, so they can be compared."""

    stop_signal: ClassVar[signal.Signals] = signal.SIGTERM
    """The signal that asks a server for a clean shutdown."""

    scratch: Scratch
    links: ProxyNetwork

    def __init__(
        self,
        parameters: Mapping[str, str] | None = None,
        tap: Tap | None = None,
        on_operation: Callable[[RealOperation], None] | None = None,
    ) -> None:
        """Find the programs, or raise `NotInstalled`. `parameters` are settings by their real names."""
        self.parameters = dict(parameters or {})
        self.states = dict.fromkeys(self.nodes, "up")
        self.processes: dict[Address, ServerProcess] = {}
        self.clients = RealClients(self, on_operation)
        self.operation_timeout_us = Settings().operation_timeout_us
        self.cleanup = ExitStack()
        """Everything to close at the end. Drivers add their connections."""
        self._tap = tap
        self._usual_latencies_us: dict[Pair, int] = {}
        self._terms = dict.fromkeys(self.nodes, 1)
        self._leading: dict[NodeId, int] = {}
        """The term of each node that said it was the leader when it last answered."""
        self.silent: set[NodeId] = set()
        """The nodes that didn't answer when `leaders` last asked them."""
        self.version = self.find()

    def __enter__(self) -> Self:
        try:
            self.links = ProxyNetwork(self._tap)
            self.cleanup.callback(self.links.close)
            self.scratch = Scratch()
            self.cleanup.callback(self.scratch.close)
            self.start()
        except BaseException as problem:
            self.close()
            if isinstance(problem, OSError):
                raise ServerProblem(f"Couldn't start {self.title}: {problem}.") from problem
            raise
        return self

    def __exit__(self, *problem: object) -> None:
        self.close()

    def close(self) -> None:
        """End all servers and remove their files."""
        self.clients.close()
        self.cleanup.close()

    # --- every driver has these ---------------------------------------------------------------------

    @abstractmethod
    def find(self) -> str:
        """Find the system's programs and return their version. Raises `NotInstalled`."""

    @abstractmethod
    def start(self) -> None:
        """Start all nodes, and wait until the others follow A."""

    @abstractmethod
    def launch(self, node: NodeId) -> None:
        """Start a node's process and put it into `processes`, without waiting for it."""

    @abstractmethod
    def is_ready(self, node: NodeId) -> bool:
        """Return whether a node has finished starting."""

    @abstractmethod
    def attempt(self, node: NodeId, operation: RealOperation) -> str | None:
        """Send one request and return what it read. Raises `NotHere`, `Rejected` or `Unanswered`."""

    @abstractmethod
    def leads(self, node: NodeId) -> bool:
        """Return whether a running node believes that it's the leader."""

    @abstractmethod
    def store(self, node: NodeId) -> dict[str, str]:
        """Return the values that a running node shows its readers, by key."""

    @abstractmethod
    def written(self, node: NodeId) -> set[int]:
        """Return the numbers of the writes that a running node has, including overwritten ones."""

    # --- some drivers have these --------------------------------------------------------------------

    @classmethod
    def preset(cls) -> str:
        """Return the name of the preset that imitates this system."""
        return cls.title.lower()

    @classmethod
    def variant(cls, parameters: Mapping[str, object]) -> type[RealCluster]:
        """Return the driver for a cluster that starts with these parameters."""
        return cls

    def promote(self, node: NodeId) -> None:
        """Make a follower a leader, and tell nobody else."""
        self.cannot("promote")

    def switchover(self, node: NodeId) -> None:
        """Let the leader hand over to a follower."""
        self.cannot("switchover")

    def rejoin(self, node: NodeId) -> None:
        """Make a node follow the leader."""
        self.cannot("rejoin")

    def rewind(self, node: NodeId) -> None:
        """Discard what a node has and the leader doesn't."""
        self.cannot("rewind")

    def reset_replica(self, node: NodeId) -> None:
        """Make a follower delete its relay log and forget its leader."""
        self.cannot("reset")

    def rebuild(self, node: NodeId) -> None:
        """Start an erased node so that it copies the leader."""
        self.boot(node)

    def erase(self, node: NodeId) -> None:
        """Empty a dead node's data folder."""
        shutil.rmtree(self.scratch.root / node)
        self.scratch.folder(node)

    def has_rejoined(self, node: NodeId) -> bool:
        """Return whether there's a leader, and a restarted node has all its writes."""
        leader = self.leader()
        return leader is not None and self.written(leader) <= self.written(node)

    def add(self, node: NodeId) -> None:
        """Tell the cluster of a new node, put it into `nodes`, and start it."""
        self.cannot("add")

    @classmethod
    def check_slow_disks(cls) -> None:
        """Raise `CommandRefused` unless `slow_down_disk` works here."""
        refuse(f"{cls.title} has no setting called flush: only the simulator does.")

    def slow_down_disk(self, node: NodeId, flush_us: int) -> None:
        """Make each flush of a running node's log take this long."""
        self.check_slow_disks()

    def configure(self, nodes: list[NodeId], name: str, text: str) -> None:
        """Change one of the system's own settings. Some of the nodes may be dead or paused."""
        self.cannot("set")

    def configure_named(self, nodes: list[NodeId], name: str, text: str) -> None:
        """Change a setting on the nodes that a command names. It holds there in any role."""
        self.configure(nodes, name, text)

    def in_sync(self) -> list[NodeId]:
        """Return the nodes that the leader believes to be in sync, including itself."""
        self.cannot("in_sync")

    def high_watermark(self) -> int | None:
        """Return the offset below which the leader lets consumers read."""
        self.cannot("high_watermark")

    def sync_standby(self) -> NodeId | None:
        """Return the standby that a failover manager's store names as synchronous."""
        return None

    def details(self, node: NodeId) -> dict[str, Any]:
        """Return what else a running node shows, as fields of its replica in a run's state."""
        return {}

    def sentinels(self) -> dict[Address, dict[str, Any]]:
        """Return what each Sentinel believes, as a run's state has it."""
        return {}

    def search_index(self) -> tuple[dict[str, str], NodeId | None] | None:
        """Return the values in the search index and the node whose log it reads, if there's an index."""
        return None

    def cancel(self, operation: RealOperation) -> None:
        """Take back a waiting request. Unless the system has a way to do that, the client just leaves."""
        self.clients.give_up(operation)

    def term(self, node: NodeId) -> int:
        """Return a number that's higher for a newer leader. By default, it counts promotions."""
        return self._terms[node]

    # --- for drivers and their users ----------------------------------------------------------------

    @classmethod
    def cannot(cls, word: str) -> NoReturn:
        """Refuse something that this system can't do."""
        refuse(cls.refusals.get(word, f"You can use {word} in the simulator, but not on real {cls.title}."))

    def boot(self, *nodes: NodeId) -> None:
        """Start nodes side by side, and wait until they're ready."""

        def has_started(node: NodeId) -> bool:
            if not self.processes[node].is_running:
                self.states[node] = "dead"
                words = self.processes[node].last_words()
                raise ServerProblem(f"{self.title} didn't start on {node}: {words}")
            return self.is_ready(node)

        for node in nodes:
            self.launch(node)
        wait_for(lambda: all(map(has_started, nodes)), f"{self.title} to start")

    def are_linked(self, one: Address, other: Address) -> bool:
        """Return whether the link between two ends works in both directions."""
        return not (self.links.is_cut(one, other) or self.links.is_cut(other, one))

    def running(self) -> list[NodeId]:
        """Return the nodes that are neither dead nor paused."""
        return [node for node in self.nodes if self.states[node] == "up"]

    def leaders(self) -> list[NodeId]:
        """Return the nodes that believe they lead, the newest last. A silent one's last answer counts."""
        for node in self.running():
            try:
                if self.leads(node):
                    self._leading[node] = self.term(node)
                else:
                    self._leading.pop(node, None)
                self.silent.discard(node)
            except (NotHere, Unanswered):
                self.silent.add(node)
        terms = dict(self._leading)
        return sorted(terms, key=terms.__getitem__)

    def leader(self) -> NodeId | None:
        """Return the newest leader that's alive, or None."""
        return next(reversed(self.leaders()), None)

    def select(self, selector: str) -> list[NodeId]:
        """Return the nodes that a letter or a role names. Raises `CommandRefused`."""
        if selector in self.nodes:
            return [selector]
        if "," in selector:
            return list(dict.fromkeys(node for each in selector.split(",") for node in self.select(each)))
        leader = self.leader()
        if selector == "leader":
            return [leader or refuse("There's no leader right now. Name a node instead.")]
        if selector == "followers":
            return [node for node in self.nodes if node != leader]
        if commands.region_named(selector):
            self.cannot("regions")
        refuse(f"You can't name {selector} here. Nodes: {', '.join(self.nodes)}; or leader, followers.")

    def one(self, selector: str, *, must_run: bool = False) -> NodeId:
        """Return the one node that a selector names. Raises `CommandRefused`."""
        node, *more = self.select(selector)
        if more:
            refuse(f"{selector} means several nodes: name one.")
        if must_run and self.states[node] != "up":
            refuse(f"{node} is {self.states[node]}: restart or resume it first.")
        return node

    # --- commands -----------------------------------------------------------------------------------

    @classmethod
    def check(cls, command: Command) -> None:
        """Raise `CommandRefused` if this system can never carry out a command."""
        word = "set" if isinstance(command, commands.SetSetting) else print_command(command).split()[0]
        if isinstance(command, commands.PlaceInRegion | commands.AddRegion | commands.RemoveRegion):
            cls.cannot("regions")
        if type(command) not in _ACTIONS or word in cls.refusals or (word == "add" and not cls.can_add):
            cls.cannot(word)
        if word == "compute" and not cls.can_compute:
            cls.cannot(word)
        system = SYSTEMS[cls.preset()]
        system.check(command)
        if isinstance(command, commands.SetSetting) and command.setting == "flush" and command.node:
            cls.check_slow_disks()
        elif isinstance(command, commands.SetSetting) and command.setting not in GENERAL_SETTINGS:
            name = command.setting
            if name not in system.parameters:
                only_simulated = f"{cls.title} has no setting called {name}: only the simulator does."
                refuse(only_simulated if name in SETTINGS else system.unknown(name))
            if system.parameters[name].file in cls.refusals:
                cls.cannot(system.parameters[name].file)
        if (policy := getattr(command, "replication", None)) not in (None, *cls.policies):
            refuse(f"In {cls.title}, a single write can't ask for {policy}.")
        if getattr(command, "shard", 0):
            cls.cannot("shards")

    def execute(self, command: Command) -> None:
        """Carry out a command; an operation only starts. Raises `CommandRefused` or `ServerProblem`."""
        self.check(command)
        _ACTIONS[type(command)](self, command)

    def _change(self, command: commands.Write | commands.Delete) -> None:
        kind, value = ("write", command.value) if isinstance(command, commands.Write) else ("delete", None)
        if isinstance(command, commands.Compute):
            value = FunctionCall(command.value)
        node = command.to and self.one(command.to)
        self.clients.start(command.client, kind, command.key, value, node, command.replication)

    def _read(self, command: commands.Read) -> None:
        in_turn = self.nodes[len(self.clients.operations) % len(self.nodes)]
        node = in_turn if command.source == "any" else command.source and self.one(command.source)
        self.clients.start(command.client, "read", command.key, None, node)

    def _cancel(self, command: commands.CancelOperation) -> None:
        if not 0 < command.operation <= len(self.clients.operations):
            refuse(f"There is no operation {command.operation} yet.")
        operation = self.clients.operations[command.operation - 1]
        if operation.outcome != "pending":
            refuse(f"Operation {operation.number} has already ended.")
        self.cancel(operation)

    def _those(self, selector: str, states: tuple[str, ...], done: str) -> list[NodeId]:
        named = self.select(selector)
        fitting = [node for node in named if self.states[node] in states]
        return fitting or refuse(f"{named[0]} is {self.states[named[0]]}, so it can't be {done}.")

    def _kill(self, command: commands.Kill) -> None:
        for node in self._those(command.node, ("up", "paused"), "killed"):
            self.states[node] = "dead"
            self.processes[node].kill()
            self.links.lose_held(node)
            self._leading.pop(node, None)

    def _restart(self, command: commands.Restart) -> None:
        for node in self.select(command.node):
            if node in self.links.fenced and self.states[node] != "dead":
                self._kill(commands.Kill(node))
        nodes = self._those(command.node, ("dead",), "restarted")
        self.links.set_fenced(self.links.fenced.difference(nodes))
        self.boot(*nodes)
        self.states |= dict.fromkeys(nodes, "up")

    def _stop(self, command: commands.ShutDown) -> None:
        for node in self._those(command.node, ("up",), "shut down"):
            self.processes[node].stop(self.stop_signal)
            self.states[node] = "dead"
            self._leading.pop(node, None)

    def _restart_all(self, command: commands.RestartAll) -> None:
        waiting = [self.one(node, must_run=True) for node in self.nodes]
        while waiting:
            leader = self.leader()
            node = min(waiting, key=lambda each: each == leader)
            waiting.remove(node)
            self._stop(commands.ShutDown(node))
            time.sleep(DOWNTIME_US / SECOND)
            self._restart(commands.Restart(node))
            wait_for(partial(self.has_rejoined, node), f"{node} to catch up")

    def _wipe(self, command: commands.Wipe) -> None:
        for node in self.select(command.node):
            if self.states[node] != "dead":
                self._kill(commands.Kill(node))
            self.erase(node)

    def _rebuild(self, command: commands.Rebuild) -> None:
        node = self.one(command.node)
        if node == self.one("leader", must_run=True):
            refuse(f"{node} is the leader. Name another node.")
        self._wipe(commands.Wipe(node))
        self.links.set_fenced(self.links.fenced - {node})
        self.rebuild(node)
        self.states[node] = "up"

    def _pause(self, command: commands.Pause) -> None:
        self.leaders()  # It's the last chance to ask them.
        for node in self._those(command.node, ("up",), "paused"):
            self.states[node] = "paused"
            self.processes[node].pause()

    def _resume(self, command: commands.Resume) -> None:
        for node in self._those(command.node, ("paused",), "resumed"):
            self.processes[node].resume()
            self.states[node] = "up"

    def _fence(self, command: commands.Fence) -> None:
        node = self.one(command.node)
        if node in self.links.fenced:
            refuse(f"{node} is already fenced.")
        self.links.set_fenced({*self.links.fenced, node})

    def _follower(self, selector: str) -> NodeId:
        node = self.one(selector, must_run=True)
        return node if node != self.leader() else refuse(f"{node} is the leader. Name another node.")

    def _appoint(self, command: commands.Promote | commands.Switchover) -> None:
        node = self._follower(command.node)
        if node in self.links.fenced:
            refuse(f"{node} is fenced, so nobody would follow it: restart it first.")
        if isinstance(command, commands.Promote):
            self.promote(node)
        else:
            leader = self.one("leader", must_run=True)
            if not self.are_linked(leader, node):
                refuse(f"{leader} can't hand over to {node} while their link is cut: heal it first.")
            self.switchover(node)
        self._terms[node] = max(self._terms.values()) + 1

    def _bring_back(self, command: commands.Rejoin | commands.Rewind) -> None:
        if self.leader() is None:
            refuse("There's no leader to follow.")
        if isinstance(command, commands.Rejoin):
            self.rejoin(self._follower(command.node))
            return
        node, leader = self.one(command.node), self.one("leader", must_run=True)
        if self.links.cuts & {(node, leader), (leader, node)}:
            refuse_cut_rewind(node, leader)
        if self.states[node] == "dead":
            self._rewind_dead(node)
        else:
            self.rewind(self._follower(node))

    def _reset(self, command: commands.ResetReplica) -> None:
        self.reset_replica(self._follower(command.node))

    def _rewind_dead(self, node: NodeId) -> None:
        """Rewind a node and leave it dead. It has to recover from its crash first, so it runs fenced."""
        fenced = self.links.fenced
        self.links.set_fenced({*fenced, node})
        try:
            self.boot(node)
            self.rewind(node)
        finally:
            self.processes[node].kill()
            self.links.reset(node)
            self.links.set_fenced(fenced)

    def _ends(self, end: Address) -> list[Address]:
        if end == "others":  # A link to the node itself is left out later.
            return list(self.nodes)
        return [end] if end in (*CLIENTS, *self.others) else self.select(end)

    def _pairs(self, command: commands.Cut | commands.Heal | commands.SetLatency) -> list[Pair]:
        assert command.source is not None
        assert command.target is not None
        named = product(self._ends(command.source), self._ends(command.target))
        pairs = [(source, target) for source, target in named if source != target]
        if not pairs:
            refuse("A node can't have a link to itself.")
        return pairs if command.one_way else [*pairs, *((target, source) for source, target in pairs)]

    def _cut(self, command: commands.Cut) -> None:
        self.links.set_cuts(self.links.cuts.union(self._pairs(command)))

    def _partition(self, command: commands.Partition) -> None:
        sides: dict[Address, int] = {}
        for side, group in enumerate(command.groups):
            for address in (address for end in group for address in self._ends(end)):
                if sides.setdefault(address, side) != side:
                    refuse(f"{address} is named twice: put it in one group.")
        sides = dict.fromkeys(self.nodes, len(command.groups)) | sides
        # As in the simulator, an unnamed server stays with most nodes, or with the last side on a tie.
        of_nodes = [sides[node] for node in self.nodes]
        largest = max(of_nodes, key=lambda side: (of_nodes.count(side), side))
        sides = dict.fromkeys(self.others, largest) | sides
        cuts = [(one, other) for one, other in permutations(sides, 2) if sides[one] != sides[other]]
        self.links.set_cuts(cuts or refuse("A partition needs nodes on both sides: partition A | B C."))

    def _heal(self, command: commands.Heal) -> None:
        links = self.links
        pairs = [*links.cuts, *links.latencies_us] if command.source is None else self._pairs(command)
        links.latencies_us |= {pair: self._usual_latencies_us.get(pair, 0) for pair in pairs}
        links.set_cuts(links.cuts.difference(pairs))

    def _set_latency(self, command: commands.SetLatency) -> None:
        check_value("latency", command.latency_us)
        if command.target is not None:
            self.links.latencies_us |= dict.fromkeys(self._pairs(command), command.latency_us)
            return
        ends = CLIENTS if command.source == "clients" else (*self.nodes, *self.others)
        usual_us = dict.fromkeys([*product(ends, self.nodes), *product(self.nodes, ends)], command.latency_us)
        self._usual_latencies_us |= usual_us
        self.links.latencies_us |= usual_us

    def _add(self, command: commands.AddNode) -> None:
        if command.node in self.nodes:
            refuse(f"{command.node} is already in the cluster.")
        self.add(command.node)
        self.states[command.node], self._terms[command.node] = "up", 1

    def _set_setting(self, command: commands.SetSetting) -> None:
        if command.setting == "flush" and command.node:
            self.slow_down_disk(self.one(command.node, must_run=True), int(command.value))
            return
        if command.setting not in GENERAL_SETTINGS:
            text = SYSTEMS[self.preset()].spelled(command.setting, command.value)
            if command.node:
                self.configure_named(self.select(command.node), command.setting, text)
            else:
                self.configure(list(self.nodes), command.setting, text)
            return
        check_value(command.setting, command.value)
        if command.node is not None:
            refuse(f"{command.setting} applies to the whole cluster: set it without naming a node.")
        if command.setting == "operation-timeout":
            self.operation_timeout_us = int(command.value)
        else:
            links = "all" if command.setting == "latency" else "clients"
            self._set_latency(commands.SetLatency(links, None, False, int(command.value)))


_ACTIONS: dict[type[Command], Callable[..., None]] = {
    commands.Write: RealCluster._change,
    commands.Compute: RealCluster._change,
    commands.Delete: RealCluster._change,
    commands.Read: RealCluster._read,
    commands.CancelOperation: RealCluster._cancel,
    commands.Kill: RealCluster._kill,
    commands.Restart: RealCluster._restart,
    commands.Pause: RealCluster._pause,
    commands.Resume: RealCluster._resume,
    commands.Fence: RealCluster._fence,
    commands.Promote: RealCluster._appoint,
    commands.Switchover: RealCluster._appoint,
    commands.Rejoin: RealCluster._bring_back,
    commands.Rewind: RealCluster._bring_back,
    commands.ResetReplica: RealCluster._reset,
    commands.Rebuild: RealCluster._rebuild,
    commands.Wipe: RealCluster._wipe,
    commands.ShutDown: RealCluster._stop,
    commands.RestartAll: RealCluster._restart_all,
    commands.AddNode: RealCluster._add,
    commands.Cut: RealCluster._cut,
    commands.Partition: RealCluster._partition,
    commands.Heal: RealCluster._heal,
    commands.SetLatency: RealCluster._set_latency,
    commands.SetSetting: RealCluster._set_setting,
}
