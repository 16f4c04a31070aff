"""The follower: copies the leader's log, and tells the leader how much of it has arrived."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster.events import EntryReceived, ReplicaRebuilt
from server.simulator.cluster.messages import (
    AppendEntries,
    AppendEntriesReply,
    InstallSnapshot,
    NodeId,
)
from server.simulator.cluster.role import Role

if TYPE_CHECKING:
    from server.simulator.cluster.replica import Replica

PROOFS_MAX = 32
"""Proofs of leadership that a follower keeps until it has caught up with them."""


class Follower(Role):
    """A follower of one term's leader. `votes/follower.py` adds the election timer."""

    __slots__ = ("_rebuilt_index", "matched_index", "owes_reply", "promise_us", "proofs", "round")

    name = "follower"

    def __init__(self, replica: Replica) -> None:
        super().__init__(replica)
        self.matched_index = 0
        """This log is known to equal the leader's up to here; entries beyond it may conflict."""
        self.owes_reply = False
        """True if entries have arrived whose flush hasn't been reported to the leader yet."""
        self.round = 0
        """The latest of the leader's rounds it has heard."""
        self.proofs: list[tuple[int, int]] = []
        """Times at which the leader was certainly in charge, each with the last index acknowledged by then:
        the latest that this replica fully shows, and those it has yet to catch up with."""
        self.promise_us = 0
        """The length of the promise it gave the leader when it heard that round; 0 for none."""
        self._rebuilt_index: int | None = None
        """While it's rebuilding: the end of the leader's log when it first heard that leader."""

    # --- messages ---------------------------------------------------------------------------------

    def on_append_entries(self, source: NodeId, message: AppendEntries) -> None:
        """Append the entries that fit this log; refuse them after a gap or a conflict (Raft §5.3)."""
        self._hear(source, message)
        replica, log = self.replica, self.replica.log
        if replica.is_rebuilding and self._rebuilt_index is None:
            self._rebuilt_index = message.last_index
        previous = message.previous_index
        if previous <= log.snapshot_index and self.machine.settings.truncate_on_rejoin:
            index = self._first_difference(message)
            if index is not None and index <= log.snapshot_index:
                self._start_over()
        if log.term_at(previous) != message.previous_term and (
            self.machine.settings.truncate_on_rejoin or previous > log.last_index
        ):
            self._refuse(source, previous)
            return
        last_new = previous + len(message.entries)
        received = self._receive(message)
        if last_new > self.matched_index:
            self.matched_index = last_new
        if (commit_index := message.commit_index) > replica.commit_index:
            replica.advance_commit(commit_index if commit_index < self.matched_index else self.matched_index)
        self._take_proof(message)
        if received and self.machine.settings.level != "received":
            self.owes_reply = True
            replica.flush()
        else:
            replica.flush()
            self.reply()

    def on_install_snapshot(self, source: NodeId, message: InstallSnapshot) -> None:
        """Take over the leader's snapshot, unless this log has everything behind it (Raft §7)."""
        self._hear(source, message)
        log = self.replica.log
        if log.term_at(message.last_index) != message.last_term:
            if message.last_index <= log.snapshot_index:
                self._start_over()
            self.replica.install(source, message)
        self.matched_index = max(self.matched_index, message.last_index)
        self.reply()

    def _hear(self, leader: NodeId, message: AppendEntries | InstallSnapshot) -> None:
        self.replica.recognise(leader)
        self.round = message.round
        self.on_leader_heard()

    def on_leader_heard(self) -> None:
        """React to a message from the leader."""

    def on_term_advanced(self) -> None:
        """Forget how far this log matched the old leader's: with the next leader, matching starts over."""
        self.matched_index = 0
        self.proofs = []
        self._rebuilt_index = None
        self.owes_reply = False

    # --- helpers ----------------------------------------------------------------------------------

    def on_flushed(self) -> None:
        """Tell the leader how much is on disk now."""
        if self.owes_reply:
            self.reply()

    def on_applied(self) -> None:
        """Tell the leader, if followers count only once they've applied an entry."""
        if self.machine.settings.level == "applied":
            self.reply()

    def vouched_us(self) -> int | None:
        """Return the latest time for which this replica provably shows everything acknowledged by then."""
        shown_index = min(self.replica.applied_index, self.matched_index)
        reached = [at_us for at_us, index in self.proofs if index <= shown_index]
        return reached[-1] if reached else None

    def _take_proof(self, message: AppendEntries) -> None:
        """Record when the leader was certainly in charge. Of the proofs already caught up with, keep the
        latest."""
        if message.proved_us is None or (self.proofs and message.proved_us <= self.proofs[-1][0]):
            return
        shown_index = min(self.replica.applied_index, self.matched_index)
        while len(self.proofs) > 1 and self.proofs[1][1] <= shown_index:
            del self.proofs[0]
        if len(self.proofs) == PROOFS_MAX:
            del self.proofs[-1]  # Far behind: the older ones will be reached first.
        self.proofs.append((message.proved_us, message.proved_index))
        self.replica.retry_reads()

    def readable_index(self) -> int:
        """Return the last index on disk or known to be committed, depending on the policy."""
        return self.replica.readable_index_of_follower()

    def reply(self) -> None:
        """Report how far this log equals the leader's in memory, on disk and applied."""
        replica, matched = self.replica, self.matched_index
        if replica.leader is None:
            return
        flushed, applied = replica.log.flushed_index, replica.applied_index
        if self._rebuilt_index is not None and min(matched, flushed) >= self._rebuilt_index:
            self._rebuilt_index, replica.is_rebuilding, replica.is_closed = None, False, False
            replica.record(ReplicaRebuilt)
        waits_for_flush = self.machine.settings.level != "received"
        self.owes_reply = waits_for_flush and flushed < matched
        replica.send(
            replica.leader,
            AppendEntriesReply(
                replica.term, True, matched,
                flushed if flushed < matched else matched, applied if applied < matched else matched, 0,
                self.round, self.promise_us,
            ),
        )  # fmt: skip

    def _first_difference(self, message: AppendEntries) -> int | None:
        """Return the index of an entry that this log has and the leader's doesn't, as far as the message
        tells. A log knows the terms behind its snapshot, too."""
        log, previous = self.replica.log, message.previous_index
        if log.term_at(previous) not in (-1, message.previous_term):
            return previous
        for entry in message.entries:
            if log.term_at(entry.index) not in (-1, entry.term):
                return entry.index
        beyond = max(message.last_index or 0, previous + len(message.entries)) + 1
        return beyond if beyond <= log.last_index and log.term_at(beyond) < message.term else None

    def _start_over(self) -> None:
        """Discard everything: an operator has promoted a leader that lacks what's behind the snapshot."""
        self.matched_index = 0
        self.replica.start_over("conflict")

    def _receive(self, message: AppendEntries) -> bool:
        """Append the new entries. If one conflicts, first remove it and everything after it."""
        replica = self.replica
        log = replica.log
        received = False
        for entry in message.entries:
            if entry.index <= log.last_index:
                is_known = entry.index <= log.snapshot_index or log.term_at(entry.index) == entry.term
                if is_known or not self.machine.settings.truncate_on_rejoin:
                    continue
                replica.truncate_from(entry.index, "conflict")
                self.matched_index = min(self.matched_index, entry.index - 1)
            log.append(entry)
            self.machine.record(EntryReceived(self.machine.name, replica.shard, entry))
            received = True
            if entry.members is not None:
                replica.use_members()
        self._discard_beyond(message)
        return received

    def _discard_beyond(self, message: AppendEntries) -> None:
        """Discard an old leader's entries beyond the end of this leader's log. The leader will only ever put
        entries of its own, later term there, but until it does, the old ones would stay readable."""
        log = self.replica.log
        if message.last_index is None or log.last_index <= message.last_index:
            return
        if not self.machine.settings.truncate_on_rejoin:
            return
        last_index = message.previous_index + len(message.entries)
        index = max(message.last_index, last_index, log.snapshot_index) + 1
        if index <= log.last_index and log.term_at(index) < message.term:
            self.replica.truncate_from(index, "conflict")

    def _refuse(self, source: NodeId, previous_index: int) -> None:
        """Refuse entries, and hint where the logs may agree: at the end of this log, or before all entries of
        the conflicting term (Raft §5.3, last paragraphs)."""
        log = self.replica.log
        if previous_index > log.last_index:
            hint = log.last_index
        else:
            hint = log.first_index_of_term_at(previous_index) - 1
        self.replica.send(
            source,
            AppendEntriesReply(
                self.replica.term, False, hint, 0, 0, previous_index, self.round, self.promise_us
            ),
        )  # fmt: skip
