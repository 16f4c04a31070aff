"""The search index itself, and the commands that repair it."""

from __future__ import annotations

from typing import TYPE_CHECKING, cast

from server.simulator.cluster import commands
from server.simulator.cluster.actor_profiles import INDEX
from server.simulator.cluster.actors import Actor
from server.simulator.cluster.commands import Command, refuse
from server.simulator.cluster.events import IndexChanged, IndexConnected, IndexRebuilt
from server.simulator.cluster.messages import Address, LogEntry, NodeId, Signal
from server.simulator.cluster.search_index.decoding import DecodingPrimary
from server.simulator.cluster.search_index.signals import (
    ConfirmPosition,
    DataCopy,
    DecodedChanges,
    DualWrite,
    SlotMissing,
    StartDecoding,
)

if TYPE_CHECKING:
    from server.simulator.cluster.protocols.primary.streaming.replica import StreamingReplica
    from server.simulator.cluster.simulation import Simulation


class SearchIndex(Actor):
    """It takes what it's sent, in the order of arrival. Nothing reads it, so only its events hold its rows.

    Like a client that looks up a name, it connects to the newest leader.
    """

    address = INDEX

    def __init__(self, simulation: Simulation) -> None:
        super().__init__(simulation)
        self._reads_log = simulation.settings.search_index == "log"
        self._position: int | None = 0
        """The last entry that it has, or None while it waits for a copy."""
        self._source: NodeId | None = None
        self._has_heard = False
        """True if its source has sent something useful since the last check."""
        self._connection: tuple[NodeId, str | None] | None = None
        """The last leader that answered, and its problem."""

    def begin(self) -> None:
        """Start out connected to the first leader."""
        self._source = self.simulation.leadership.leader(0)
        if self._reads_log and self._source is not None:
            self._note_answer(self._source, None)
        self._check()

    def _check(self) -> None:
        """Connect again after a silence, a gap or a failover."""
        if not self._has_heard or self._source != self.simulation.leadership.leader(0):
            self._connect()
        self._has_heard = False
        self.set_timer(2 * self.simulation.settings.heartbeat_us, self._check)

    def _connect(self) -> None:
        leader = self.simulation.leadership.leader(0)
        if leader is not None and (self._reads_log or self._position is None):
            if leader != self._source:
                self._hang_up()
            self._source = leader
            self.send(leader, 0, StartDecoding(self._position))

    def _hang_up(self) -> None:
        """Leave a replaced leader. It's no message, because one would shift the positions in older links."""
        node = self.simulation.nodes.get(self._source or "")
        if node is None or node.state != "up" or self.simulation.network.link(INDEX, node.name).is_cut:
            return
        if isinstance(role := node.replicas[0].role, DecodingPrimary):
            role.on_index_gone()

    def receive(self, source: Address, shard: int, message: Signal) -> None:
        """Take a client's write, or what the newest leader sends."""
        match message:
            case DualWrite():
                self._change(source, (message.entry,))
            case _ if source != self._source:
                pass
            case DataCopy() if self._position is None:
                self._position = message.position
                if self._reads_log:
                    self._note_answer(source, None)
                self.simulation.record(IndexRebuilt(source, message.rows, message.position))
            case DecodedChanges() if message.previous_position == self._position:
                self._position = message.position
                self._note_answer(source, None)
                self._change(source, message.entries)
                self.send(source, 0, ConfirmPosition(message.position))
            case SlotMissing():
                self._note_answer(source, message.problem)

    def _change(self, source: Address, entries: tuple[LogEntry, ...]) -> None:
        if entries:
            self.simulation.record(IndexChanged(source, entries))

    def _note_answer(self, source: NodeId, problem: str | None) -> None:
        self._has_heard = problem is None
        if self._connection != (source, problem):
            self._connection = source, problem
            self.simulation.record(IndexConnected(source, problem))

    def check(self, command: Command) -> None:
        """Refuse a write that its client couldn't repeat."""
        if isinstance(command, commands.Compute) and not self._reads_log:
            refuse("The client wouldn't know which value to send to the index. Use write instead.")

    def talks_to(self, other: Address) -> bool:
        """Return whether the other end is a client that writes to it."""
        return not self._reads_log and other.isdigit()

    def carry_out(self, command: Command) -> bool:
        """Carry out `create slot index` and `rebuild index`."""
        if not isinstance(command, commands.CreateSlot | commands.Rebuild) or command.node != INDEX:
            return False
        leader = self.simulation.leader()
        if leader is None or leader.state != "up":
            refuse("The index needs a running leader for that.")
        replica = cast("StreamingReplica", leader.replicas[0])
        if isinstance(command, commands.Rebuild):
            self.simulation.accept(command)
            self._position = None
        elif not self._reads_log:
            refuse("The clients write to this index, so it needs no slot. Start a run with search-index log.")
        elif INDEX in replica.retention.slots:
            refuse(f"{leader.name} already has a slot for the index.")
        else:
            self.simulation.accept(command)
            replica.retention.slots[INDEX] = replica.log.flushed_index
            replica.recycle()
        self._connect()
        return True
