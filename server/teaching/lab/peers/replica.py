"""A replica whose behaviour is one of our programs. Unlike a learner's, it can be copied."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from server.simulator.cluster import commands, events
from server.simulator.cluster.commands import Command, refuse
from server.simulator.cluster.limits import MILLISECOND
from server.simulator.cluster.messages import Address, ClientReply, ClientRequest, Message, NodeId, Signal
from server.simulator.cluster.replica import Replica
from server.simulator.cluster.role import ReadSources, Role
from server.simulator.cluster.settings import Settings
from server.teaching.lab.limits import TICK_US
from server.teaching.lab.node import Request
from server.teaching.lab.peers.narration import offer_words
from server.teaching.lab.peers.peer import NOTHING, Version
from server.teaching.lab.peers.programs import PROGRAMS
from server.teaching.lab.peers.records import AnswerCounted, PeerMessage, VersionOffered

if TYPE_CHECKING:
    from server.simulator.cluster.machine import Node

_ALLOWED = (
    commands.Write, commands.Read, commands.CompareAndSet, commands.CancelOperation, commands.Kill,
    commands.Restart, commands.Pause, commands.Resume, commands.Cut, commands.Partition, commands.Heal,
    commands.SetLatency, commands.SetLoss, commands.DropNext, commands.DropMessage, commands.DelayMessage,
    commands.DuplicateMessage, commands.DeliverMessage, commands.PlaceInRegion, commands.SetSetting,
    commands.StopLoad,
)  # fmt: skip


class PeerRole(Role):
    """The role of a running node without a crown."""

    name = "follower"
    replica: PeerReplica

    def on_client_request(self, source: Address, request: ClientRequest) -> None:
        """Pass a request to the program."""
        self.replica.take_request(source, request)

    def read_sources(self) -> ReadSources:
        """Return the nodes that may be among a read's quorum. One of several leaders answers by itself."""
        needed = 1 if self.name == "leader" else self.machine.settings.read_quorum
        reached = tuple(filter(self.machine.reaches, self.machine.simulation.nodes))
        return super().read_sources() if needed == 1 else reached if len(reached) >= needed else ()


class CrownedPeerRole(PeerRole):
    """The role of one leader among several."""

    name = "leader"


class PeerReplica(Replica):
    """Calls a program's handlers, and turns what they do into events."""

    def __init__(self, machine: Node, shard: int) -> None:
        super().__init__(machine, shard)
        self.versions: dict[str, Version] = {}
        """The store on its disk."""
        self._kind = PROGRAMS[machine.settings.program]
        self._peer: Any = None
        self._clients: dict[int, tuple[Address, ClientRequest]] = {}
        """The requests that this process hasn't answered."""
        self._heard: dict[int, tuple[NodeId, ...]] = {}
        """The replicas that have answered about each of those."""
        self._sent: dict[tuple[NodeId, str], Version] = {}
        """The last version of each key that it has sent each node."""
        self._stamped: Version | None = None
        self._outbox: list[tuple[NodeId, str, dict[str, Any]]] = []
        self._answers: list[tuple[int, str, str | None]] = []

    @staticmethod
    def check_command(settings: Settings, command: Command) -> None:
        """Refuse the commands that the program has no handler for."""
        takes_cas = hasattr(PROGRAMS[settings.program], "on_cas")
        if type(command) not in _ALLOWED or (type(command) is commands.CompareAndSet and not takes_cas):
            refuse(
                f"That doesn't work with the program {settings.program}. You can make single writes and "
                "reads, stop and start nodes, and disturb the network."
            )

    # --- the machine's life -----------------------------------------------------------------------

    def begin(self, leader: NodeId) -> None:
        """Start the program for the first time."""
        self._start("initial" if leader == self.machine.name else "promoted")

    def lead(self, term: int, how: str, votes: tuple[NodeId, ...]) -> None:
        """Do nothing: no node comes first."""

    def recover(self) -> None:
        """Start the program again, with only its store."""
        self._start("resumed")

    def crash(self) -> None:
        """Forget the program's object."""
        super().crash()
        self._peer, self._clients, self._heard, self._sent = None, {}, {}, {}

    def _start(self, how: str) -> None:
        name, settings = self.machine.name, self.machine.settings
        self._peer = self._kind()
        vars(self._peer).update(
            name=name, others=[each for each in self.placement.nodes if each != name],
            store=dict(self.versions), write_quorum=settings.write_quorum, read_quorum=settings.read_quorum,
            send=self._send, ok=self._ok, fail=self._fail, stamp=self._stamp,
        )  # fmt: skip
        self.become(CrownedPeerRole(self) if self._kind.is_leader else PeerRole(self))
        if self._kind.is_leader:
            self.record(events.LeaderStarted, self.term, how, ())
        self._peer.on_start()
        self.machine.set_timer(TICK_US, self._tick)

    def _tick(self) -> None:
        self.machine.set_timer(TICK_US, self._tick)
        self._peer.on_tick()
        self._transmit(None)

    # --- the program's methods --------------------------------------------------------------------

    def _send(self, to: NodeId, kind: str, **fields: Any) -> None:
        self._outbox.append((to, kind, fields))

    def _ok(self, request: Request, value: str | None = None) -> None:
        self._answers.append((request.number, "ok", value))

    def _fail(self, request: Request) -> None:
        self._answers.append((request.number, "failed", self._peer.version(request.key).value))

    def _stamp(self, request: Request) -> Version:
        time_ms = self.machine.elapsed_us(0) // MILLISECOND
        self._stamped = Version(time_ms, self.machine.name, request.number, request.key, request.value)
        return self._stamped

    # --- what arrives -----------------------------------------------------------------------------

    def take_request(self, source: Address, asked: ClientRequest) -> None:
        """Call `on_write`, `on_read` or `on_cas`."""
        number, kind = asked.operation, asked.operation_kind
        self._clients[number], self._heard[number], self._stamped = (source, asked), (), None
        expected = (asked.expected,) if kind == "cas" else ()
        getattr(self._peer, f"on_{kind}")(Request(asked.key, asked.value, number), *expected)
        delay_us = self._save(self._stamped, number, is_new=True) if self._stamped else 0
        self._count(number, self.machine.name)
        self._transmit(number, delay_us)

    def on_signal(self, source: Address, message: Signal) -> None:
        """Call the handler of another node's message."""
        assert isinstance(message, PeerMessage)
        getattr(self._peer, f"on_{message.word}")(source, **message.fields)
        if message.is_reply:
            self._count(message.operation, source)
        # An older version in a reply is only news, and no attempt to replace this node's own.
        is_taken = self._peer.version(message.version.key) == message.version
        is_offered = message.version != NOTHING and (is_taken or not message.is_reply)
        delay_us = self._save(message.version, message.operation) if is_offered else 0
        self._transmit(message.operation, delay_us, None if message.is_reply else source)

    # --- what a handler has done ------------------------------------------------------------------

    def _save(self, version: Version, operation: int | None, is_new: bool = False) -> int:
        """Record whether the program has stored a version, and return how long that takes."""
        key, name, settings = version.key, self.machine.name, self.machine.settings
        held, is_stored = self.versions.get(key, NOTHING), self._peer.version(key) == version
        if held == version:
            return 0
        if is_stored:
            self.versions[key], self.store[key] = version, (version.value or "", 0, self.term)
        is_repair = operation not in (None, version.number)
        event = VersionOffered("", name, self.shard, version, held, is_stored, is_new, is_repair)
        event.says = offer_words(event)
        self.machine.record(event)
        return settings.flush_us + settings.apply_us if is_stored else 0

    def _count(self, operation: int | None, node: NodeId) -> None:
        if self._kind.is_leader or operation not in self._clients or node in self._heard[operation]:
            return
        heard = self._heard[operation] = (*self._heard[operation], node)
        is_read, name = self._clients[operation][1].operation_kind == "read", self.machine.name
        needed = self.machine.settings.read_quorum if is_read else self.machine.settings.write_quorum
        says = f"{name} has {len(heard)} of the {needed} answers that it needs."
        self.machine.record(AnswerCounted(says, name, self.shard, operation, heard, needed))

    def _transmit(self, operation: int | None, delay_us: int = 0, asker: NodeId | None = None) -> None:
        """Send a handler's answers and messages, once its store is on the disk."""
        due: list[partial[None]] = [
            partial(self._answer, *self._clients.pop(number), self._heard.pop(number), outcome, value)
            for number, outcome, value in self._answers
            if number in self._clients
        ]
        for target, word, fields in self._outbox:
            is_reply = target == asker
            is_futile = not is_reply and operation is None and self._is_futile(target, fields["version"])
            message: Message = PeerMessage(word, fields, operation, is_reply, is_futile)
            due.append(partial(self.send, target, message))
        self._outbox, self._answers = [], []
        for action in due:
            if delay_us:
                self.machine.set_timer(delay_us, action)
            else:
                action()

    def _is_futile(self, target: NodeId, version: Version) -> bool:
        simulation, before = self.machine.simulation, self._sent.get((target, version.key))
        self._sent[target, version.key] = version
        is_cut = simulation.network.link(self.machine.name, target).is_cut
        return before == version and (is_cut or simulation.nodes[target].state != "up")

    def _answer(
        self,
        client: Address,
        asked: ClientRequest,
        heard: tuple[NodeId, ...],
        outcome: str,
        value: str | None,
    ) -> None:
        if asked.operation_kind == "read":
            self.record(events.ReadAnswered, asked.operation, asked.key, value, 0, 0)
        elif outcome == "ok":
            self.record(
                events.WriteAcknowledged, asked.operation, 0, self.term, heard or (self.machine.name,)
            )
        self.send(client, ClientReply(asked.operation, asked.attempt, outcome, value, 0, None))
