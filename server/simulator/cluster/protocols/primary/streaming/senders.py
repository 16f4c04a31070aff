"""A primary's connections to its standbys (PostgreSQL: walsenders, as `pg_stat_replication` lists them).

Only a standby that's connected and has caught up can be synchronous (`syncrep.c`).
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING

from server.simulator.cluster.acknowledge import Condition, SenderRow
from server.simulator.cluster.events import SendersChanged
from server.simulator.cluster.messages import AppendEntriesReply, NodeId
from server.simulator.cluster.protocols.primary.streaming.signals import CloseConnection
from server.simulator.cluster.protocols.standbys import Standbys

if TYPE_CHECKING:
    from server.simulator.cluster.protocols.leader import Leader, Progress
    from server.simulator.cluster.simulation import Timer


@dataclass(slots=True)
class Sender:
    """The primary's end of one connection."""

    state: str
    """`startup` until the standby answers, `catchup` until it was sent everything, then `streaming`."""
    last_reply: AppendEntriesReply | None = None
    heard_us: int = 0
    timeout: Timer | None = None
    needs_base_backup: bool = False
    """True until a standby that may get a snapshot has confirmed that its log agrees."""


class Senders(Standbys):
    """The standbys that are connected to one primary, and those that its commits wait for."""

    def __init__(self, leader: Leader) -> None:
        super().__init__(leader)
        self.connections: dict[NodeId, Sender] = {}
        self._listed: list[tuple[NodeId, str, str]] | None = None

    def state_of(self, standby: NodeId) -> str:
        """Return the state of a standby's connection, or `closed`."""
        return self.connections[standby].state if standby in self.connections else "closed"

    @property
    def progress(self) -> dict[NodeId, Progress]:
        """The positions of all that may connect."""
        return self._leader.progress

    def open(self, standby: NodeId, state: str, needs_base_backup: bool = False) -> None:
        """Accept a connection, in place of any earlier one."""
        self.connections[standby] = Sender(state, needs_base_backup=needs_base_backup)
        self.restart_timeout(standby)

    def close(self, standby: NodeId) -> None:
        """Forget a connection. The next standby in the list may have what commits are waiting for."""
        if self.connections.pop(standby, None) is not None:
            self._leader.on_settings_changed()

    def hear(self, standby: NodeId, reply: AppendEntriesReply) -> None:
        """Note a reply. A repeated one doesn't count: TCP can't go on if only one direction works."""
        sender = self.connections[standby]
        if reply != sender.last_reply:
            sender.last_reply, sender.heard_us = reply, self._machine.now_us
        if sender.state == "startup":
            sender.state = "catchup"
        if reply.success:
            sender.needs_base_backup = False

    def on_answer(self, follower: NodeId) -> None:
        """Do nothing: only the state of a connection decides whether a standby counts."""

    def restart_timeout(self, standby: NodeId, overdue_us: int | None = None) -> None:
        """Give a standby the whole `sender-timeout` from now, unless it's been silent for `overdue_us`."""
        sender = self.connections[standby]
        if overdue_us is None or self._machine.now_us - sender.heard_us < overdue_us:
            sender.heard_us = self._machine.now_us
        if sender.timeout is not None:
            sender.timeout.cancel()
        self._watch(standby, sender)

    def _watch(self, standby: NodeId, sender: Sender) -> None:
        timeout_us = self._machine.settings.sender_timeout_us
        if not timeout_us or self.connections.get(standby) is not sender:
            return
        due_us = self._machine.clock.due_us(sender.heard_us, timeout_us)
        if due_us > self._machine.now_us:
            sender.timeout = self._machine.set_alarm(due_us, partial(self._watch, standby, sender))
        else:
            self._hang_up(standby)
            self.close(standby)

    def _hang_up(self, standby: NodeId) -> None:
        self._leader.replica.send(standby, CloseConnection())

    def _is_silent(self, follower: NodeId) -> bool:
        return self.state_of(follower) != "streaming"

    def review(self) -> bool:
        """Choose the synchronous standbys again, and record the list if it has changed."""
        progress = self.progress
        self.connections = {name: each for name, each in self.connections.items() if name in progress}
        has_changed = super().review()
        listed = [
            (name, sender.state, self._sync_state(name))
            for name, sender in sorted(self.connections.items())
            if self._is_listed(name)
        ]
        if listed != self._listed:
            self._listed = listed
            self._leader.replica.record(SendersChanged, tuple(self._row(*each) for each in listed))
        return has_changed

    def _is_listed(self, standby: NodeId) -> bool:
        return self.state_of(standby) != "startup"

    def _named(self) -> tuple[NodeId, ...]:
        """Return those that `synchronous_standby_names` matches, in its order."""
        return self._rule().counted(self._leader.replica.voting_peers)

    def _row(self, standby: NodeId, state: str, sync_state: str) -> SenderRow:
        known = self.progress[standby]
        sent = max(known.next_index - 1, known.awaited_index)
        return SenderRow(
            standby, state, sync_state, sent, known.received_index, known.flushed_index, known.applied_index
        )

    def _sync_state(self, standby: NodeId) -> str:
        """Return a standby's `sync_state`, by the rules of `pg_stat_get_wal_senders`."""
        settings = self._machine.settings
        condition = self.condition_of(settings.replication)
        if not condition.needed or standby not in self._named():
            return "async"
        if self._is_silent(standby) or standby not in condition.nodes:
            return "potential"
        return "quorum" if settings.semi_sync_order == "any" else "sync"

    def stop(self) -> None:
        """Close every connection."""
        super().stop()
        for standby in self.connections:
            self._hang_up(standby)
        self.connections = {}


class CascadedSenders(Senders):
    """The standbys that are connected to another standby. They're asynchronous, whatever the settings say."""

    def __init__(self, leader: Leader) -> None:
        super().__init__(leader)
        self._listed = []

    def _condition(self) -> Condition | None:
        return None

    def _sync_state(self, standby: NodeId) -> str:
        return "async"

    def stop(self) -> None:
        """Close every connection, and record that: its server goes on running."""
        super().stop()
        self.review()
