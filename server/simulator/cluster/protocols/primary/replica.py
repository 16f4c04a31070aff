"""A replica that is a primary or a standby, as a person decides. Nothing stops an old primary."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster.log import ReplicatedLog
from server.simulator.cluster.messages import (
    AppendEntries,
    AppendEntriesReply,
    InstallSnapshot,
    NodeId,
    NodeMessage,
    TimeoutNow,
)
from server.simulator.cluster.protocols.primary.primary import Primary
from server.simulator.cluster.protocols.primary.standby import Standby
from server.simulator.cluster.replica import Replica

if TYPE_CHECKING:
    from server.simulator.cluster.machine import Node


class PrimaryReplica(Replica):
    """One replica of a primary and its standbys. A term is what PostgreSQL calls a timeline."""

    needs_majority = False
    can_rewind = True

    def __init__(self, machine: Node, shard: int) -> None:
        super().__init__(machine, shard)
        self.upstream: NodeId | None = None
        """The node that this standby copies (PostgreSQL: `primary_conninfo`). It's on disk, and only a person
        changes it."""
        self._upstream_term = 0
        """The upstream's term when this standby was pointed at it. Older messages belong to no connection."""

    def on_message(self, source: NodeId, message: NodeMessage) -> None:
        """Copy the primary this replica was told to follow, and ignore every other one."""
        if source == self.upstream and message.term < self._upstream_term:
            return
        if isinstance(message, AppendEntries):
            if source == self.upstream and message.term >= self.term:
                self.role.on_append_entries(source, message)
        elif isinstance(message, InstallSnapshot):
            if source == self.upstream and message.term >= self.term:
                self.role.on_install_snapshot(source, message)
        elif isinstance(message, AppendEntriesReply):
            if message.term == self.term:
                self.role.on_append_entries_reply(source, message)
        elif isinstance(message, TimeoutNow) and source == self.upstream and message.term >= self.term:
            self.lead(message.successor_term, "handed over", ())

    # --- roles --------------------------------------------------------------------------------------

    def make_leader(self) -> Primary:
        """Return a primary."""
        return Primary(self)

    def make_follower(self) -> Standby:
        """Return a standby."""
        return Standby(self)

    def follow(self, leader: NodeId | None, reason: str) -> None:
        """Become a standby of this primary, or of none."""
        if leader != self.upstream:
            self.upstream, self._upstream_term = leader, 0
        self.led_term = 0
        super().follow(leader, reason)

    def lead(self, term: int, how: str, votes: tuple[NodeId, ...]) -> None:
        """Become a primary. All other nodes may connect to it as standbys."""
        self.upstream = None
        self.count_by(0, self.placement.present_members())
        super().lead(term, how, votes)

    def resume(self) -> None:
        """Start up as what this replica was: an old primary opens for writes again, whoever leads by now."""
        if self.upstream is not None:
            self.follow(self.upstream, "")
        else:
            super().resume()

    def rewind(self, log: ReplicatedLog) -> None:
        """Discard every entry from the first one on that isn't in this log of a primary (`pg_rewind`). An old
        primary stops leading for that."""
        if self.role.name == "leader":
            self.follow(None, "operator")
        shared = min(self.log.last_index, log.last_index)
        while self.log.term_at(shared) != log.term_at(shared):
            shared -= 1
        if shared < self.log.snapshot_index:
            self.start_over("rewind")  # Nothing behind a snapshot can be undone.
        elif shared < self.log.last_index:
            self.truncate_from(shared + 1, "rewind")

    def begin_stop(self) -> None:
        """Take no more clients. Nobody takes over by itself."""
        self.is_closed = True
        self.flush_at_once()

    def may_stop(self, waited_us: int) -> bool:
        """Return True unless a primary still waits for its standbys."""
        return not isinstance(self.role, Primary) or self.role.has_drained(waited_us)

    def erase(self, reason: str) -> None:
        """Forget the upstream, too."""
        super().erase(reason)
        self.upstream = None

    def copy_from(self, leader: Replica) -> None:
        """Start as that primary's standby (`pg_basebackup -R`)."""
        super().copy_from(leader)
        self.upstream, self._upstream_term = leader.machine.name, leader.term

    def join(self, leader: NodeId | None) -> None:
        """Begin as a standby of the present primary."""
        self.follow(leader, "")

    def promote(self, term: int) -> None:
        """Open for writes at once, on a new timeline. The old primary doesn't hear of it."""
        self.lead(term, "promoted", ())

    def rejoin(self, leader: NodeId, term: int) -> None:
        """Copy another primary from now on."""
        self.follow(leader, "operator")
        self._upstream_term = term

    def follows(self, leader: NodeId) -> bool:
        """Return whether this is the standby of that primary."""
        return self.upstream == leader

    def make_way(self, successor: NodeId, order: TimeoutNow) -> None:
        """Become the successor's standby, and make sure that it gets its order."""
        self.follow(successor, "hand-over")
        self.repeat_order(successor, order)
