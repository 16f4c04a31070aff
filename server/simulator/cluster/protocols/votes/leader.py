"""The Raft leader: proves its leadership, keeps a lease, and changes the members through the log."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from server.simulator.cluster.messages import AppendEntriesReply, LogEntry, Members, NodeId, TimeoutNow
from server.simulator.cluster.protocols.leader import Leader, Progress
from server.simulator.cluster.settings import LIMITS

if TYPE_CHECKING:
    from server.simulator.cluster.clock import SpeedChange
    from server.simulator.cluster.protocols.votes.replica import RaftReplica
    from server.simulator.cluster.role import ReadSources


class RaftLeader(Leader):
    """The leader of one term."""

    replica: RaftReplica

    def __init__(self, replica: RaftReplica) -> None:
        super().__init__(replica)
        self.rounds_sent: dict[int, tuple[int, int]] = {}
        """When each round was sent, and how far entries had been acknowledged by then. Only rounds that a
        majority may still confirm are kept."""
        self.started_us = self.machine.now_us
        self.confirmed_us: int | None = None
        """When the latest round confirmed by a majority was sent: this replica was certainly the leader then.
        `started_us` isn't proof, because the votes may have been in flight for a long time."""
        self.confirmed_index = self.inherited_index
        """Everything acknowledged by `confirmed_us`, by any leader, is at or before this index."""
        self.lease_end_us = 0
        """Until then, a majority has promised to help nobody replace this leader."""
        self.may_lease = True
        """False once this leader has told a successor to take over: the successor's election ignores
        leases."""
        self.is_changing = True
        """True while the operator may want other members than this leader has."""
        self._patience_us = 0
        """The longest election timeout at the last heartbeat."""
        self._unproved: list[tuple[int, int, Callable[[int], None]]] = []
        """For each read of a follower: the round that proves its index, that index, and how to answer."""

    def open_term(self, how: str) -> None:
        """Append an empty entry, unless it's optional and no commit or change of members needs it."""
        replica = self.replica
        is_optional = self.machine.settings.empty_entry == "when-needed"
        if not is_optional or replica.commit_index < replica.log.last_index or self._wants_change():
            super().open_term(how)
        elif not self.has_opened_run:
            self.own_index += 1  # The first write takes its place.

    # --- leadership, proved by rounds ---------------------------------------------------------------

    def begin_proof(self) -> int:
        """Send a round if the `leader-reads` setting asks for proof, and return its number (Raft thesis
        §6.4)."""
        if self._may_answer_unproven() or not self.replica.voting_peers:
            return 0
        self.send_round()
        return self.replica.round

    def read_sources(self) -> ReadSources:
        """Return nothing if a read may need a proof that can't come. A lease only postpones that need."""
        settings, replica = self.machine.settings, self.replica
        is_trusting = settings.leader_reads == "lease" and not settings.lease_step_down
        if settings.leader_reads != "plain" and not is_trusting:
            if settings.blocking_flush and self.machine.disk.is_stalled:
                return None
            terms = [each.term for each in replica.reached(replica.voting_peers)]
            if len(terms) + replica.is_voter < replica.majority or max(terms, default=0) > replica.term:
                return ()
        return super().read_sources()

    def prove_index(self, answer: Callable[[int], None]) -> None:
        """Answer with the index that a read must include, once a majority has confirmed this leader."""
        index = max(self._first_readable_index(), self.readable_index())
        self._unproved.append((self.replica.round + 1, index, answer))
        del self._unproved[: -LIMITS.reads_waiting_max]
        self.send_round()

    def _may_answer_unproven(self) -> bool:
        """Return whether a read needs no fresh proof that this replica still leads."""
        settings = self.machine.settings
        if settings.leader_reads == "lease":
            return self.has_lease() or not settings.lease_step_down
        return settings.leader_reads == "plain"

    def has_lease(self) -> bool:
        """Return whether the lease is still valid, so that no other leader can have been elected."""
        return self.may_lease and self.machine.now_us < self.lease_end_us

    def _extend_lease(self, progress: Progress, message: AppendEntriesReply) -> None:
        """Extend the lease as far as a majority has promised (Raft thesis §6.4.1). The end is stored: later
        settings don't change what was promised. A promise counts from when its round was sent, and a tenth
        less, because clocks differ. One change of the members leaves the lease valid: any new majority
        includes a node that has promised."""
        if message.round not in self.rounds_sent or not self.replica.voting_peers:
            return
        sent_us, _ = self.rounds_sent[message.round]
        until_us = self.machine.clock.due_us(sent_us, message.promise_us * 9 // 10)
        progress.promised_until_us = max(progress.promised_until_us, until_us)
        replica = self.replica
        ends = sorted((self.progress[peer].promised_until_us for peer in replica.voting_peers), reverse=True)
        self.lease_end_us = ends[replica.majority - replica.is_voter - 1]

    def on_clock_changed(self, change: SpeedChange) -> None:
        """Count the rest of the lease at the new speed. This leader can't tell that it's wrong."""
        self.lease_end_us = change.moved_us(self.lease_end_us)
        for progress in self.progress.values():
            progress.promised_until_us = change.moved_us(progress.promised_until_us)

    def trusts_leader(self) -> bool:
        """Return whether a majority has confirmed this leader within the shortest election timeout."""
        if self.confirmed_us is None:
            return False
        return self.machine.elapsed_us(self.confirmed_us) < self.machine.settings.election_timeout_min_us

    def send_round(self) -> None:
        """Send every follower a heartbeat, and note how far entries have been acknowledged by now."""
        self.rounds_sent[self.replica.round + 1] = (self.machine.now_us, self.safe_index())
        super().send_round()
        if not self.replica.voting_peers:
            self._count_answers()  # It's a majority by itself.

    def on_round_answered(self, progress: Progress, message: AppendEntriesReply) -> None:
        """Extend the lease, and learn what a majority has confirmed."""
        progress.heard_us = self.machine.now_us
        if message.promise_us:
            self._extend_lease(progress, message)
        self._confirm(progress, message.round)

    def _confirm(self, progress: Progress, answered_round: int) -> None:
        """Record which round a follower has answered, and what a majority has confirmed as a result."""
        if answered_round <= progress.round:
            return
        progress.round = answered_round
        self._count_answers()

    def _count_answers(self) -> None:
        replica = self.replica
        answered = [replica.round] if replica.is_voter else []
        answered += [self.progress[peer].round for peer in replica.voting_peers]
        answered.sort(reverse=True)
        proved = answered[replica.majority - 1]
        if proved in self.rounds_sent:
            self.confirmed_us, self.confirmed_index = self.rounds_sent[proved]
            for number in [each for each in self.rounds_sent if each < proved]:
                del self.rounds_sent[number]
        self._answer_reads(proved)
        while self._unproved and self._unproved[0][0] <= proved:
            _, index, answer = self._unproved.pop(0)
            answer(index)
        if replica.started_us is not None:
            replica.check_joined()
        replica.retry_reads()

    def proof(self) -> tuple[int | None, int]:
        """Return what a majority has confirmed."""
        return self.confirmed_us, self.confirmed_index

    def reason_to_step_down(self) -> str:
        """Return why a leader that no majority has answered for an election timeout must step down, or an
        empty text. Its heartbeats may still arrive and keep the others from electing one that hears them
        (Raft thesis §6.2)."""
        settings = self.machine.settings
        if settings.failover != "automatic" or self.replica.notice_stall():
            return ""
        if settings.leader_reads == "lease" and settings.lease_step_down:
            since_us = self.started_us if self.confirmed_us is None else self.confirmed_us
            if self.machine.elapsed_us(since_us) >= settings.election_timeout_min_us:
                return "lease expired"
        return "no majority" if settings.quorum_check and not self._hears_majority() else ""

    def _hears_majority(self) -> bool:
        """Return whether a majority has answered within the longest election timeout. As in etcd, an answer
        counts from when it arrives, so slow links depose nobody while answers keep coming."""
        replica = self.replica
        count = sum(self._hears(self.progress[peer]) for peer in replica.voting_peers)
        return count + replica.is_voter >= replica.majority

    def _hears(self, progress: Progress) -> bool:
        silence_us = self.machine.elapsed_us(max(self.started_us, progress.heard_us))
        if silence_us < self.machine.settings.election_timeout_max_us:
            return True
        # A timeout that was just shortened doesn't count against a follower that has answered everything.
        return progress.round == self.replica.round and silence_us < self._patience_us

    def on_blocking_flush(self, index: int) -> None:
        """Send the entries before the flush silences this leader. etcd's leader sends and flushes at the same
        time, so the others can commit a write that's stuck on its disk."""
        if self.machine.settings.failover == "automatic":
            self.sent_early_index = index
            for peer, progress in self.progress.items():
                self.replicate_to(peer, progress)

    # --- members ------------------------------------------------------------------------------------

    def on_progress(self) -> None:
        """Continue a change of the members, or a hand-over, that waited for a follower."""
        if self.is_changing:
            self._change_members()
        if self.successor is not None:
            self._maybe_hand_over()

    def on_flushed(self) -> None:
        """Go on with a change of members if no follower is left whose answer would."""
        super().on_flushed()
        if self.is_changing and not self.progress:
            self._change_members()

    def _on_heartbeat_timer(self) -> None:
        """Go on with a change of members that only waits for a silent node without a vote."""
        super()._on_heartbeat_timer()
        self._patience_us = self.machine.settings.election_timeout_max_us
        is_alone = self.replica.role is self and not self.replica.voting_peers
        if is_alone and self.is_changing and self.progress and self._hears_nobody():
            self._change_members()

    def _hears_nobody(self) -> bool:
        heard_us = max(self.started_us, *(each.heard_us for each in self.progress.values()))
        return self.machine.elapsed_us(heard_us) >= self.machine.settings.election_timeout_max_us

    def on_members_wanted(self) -> None:
        """Begin a change of the members, or remember it until the last one is certain."""
        self.is_changing = True
        self._change_members()

    def _change_members(self) -> None:
        """Do the next thing the operator has asked for, one node at a time. Each change waits until a
        majority of the members in force has them and an entry of this term on disk. Otherwise, a node that
        knows older members could elect a leader without anybody who knows the new ones (Raft thesis §4.1 and
        its correction, "bug in single-server membership changes", 2015)."""
        replica = self.replica
        if replica.log.last_index < self.own_index and self._wants_change():
            self._append(LogEntry(self.own_index, replica.term, "noop", None, None, None, None))
            replica.flush()
            self._advance()
        needed_index = max(replica.members_index, self.own_index)
        holders = [self.progress[peer].flushed_index for peer in replica.voting_peers]
        holders += [replica.log.flushed_index] if replica.is_voter else []
        is_certain = sum(index >= needed_index for index in holders) >= replica.majority
        if not is_certain or self.successor is not None:
            return
        members = replica.members
        if not replica.is_voter:
            replica.follow(None, "removed")  # It led until then, without counting itself (§4.2.2).
            self.replica.placement.release(members)
            return
        self.replica.placement.release(members)
        for peer in [peer for peer in self.progress if peer not in (*members.voters, *members.learners)]:
            del self.progress[peer]  # Until now it was told, so it knows that it needn't stand for election.
        wanted = self.replica.placement.wanted_nodes(self.machine.name)
        level = [peer for peer in self.progress if self.has_caught_up(peer)]
        as_learner = self.machine.settings.catch_up_first
        change = members.towards(wanted, level, as_learner) if wanted is not None else None
        if change is None:
            self.is_changing = wanted is not None and bool(members.learners)
        else:
            self._use_members(*change)

    def _wants_change(self) -> bool:
        """Return whether a node is still to be added, removed or given its vote."""
        placement, voters = self.replica.placement, self.replica.members.voters
        wanted = placement.wanted_nodes(self.machine.name)
        return wanted is not None and not set(wanted) == set(voters) == set(placement.nodes)

    def _use_members(self, label: str, members: Members) -> None:
        replica = self.replica
        index = replica.log.last_index + 1
        self._append(LogEntry(index, replica.term, "members", None, label, None, None, members))
        replica.use_members()
        for peer in (*replica.voting_peers, *members.learners):
            self.progress.setdefault(peer, Progress(index))
        self.replica.placement.show_members(self.machine.name, members)
        self.standbys.review()
        replica.flush()
        self._advance()

    def tell_successor(self, successor: NodeId, order: TimeoutNow) -> None:
        """Give up the lease, which the successor's election ignores."""
        self.may_lease = False
        super().tell_successor(successor, order)
