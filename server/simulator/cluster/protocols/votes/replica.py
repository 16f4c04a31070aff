"""A replica that follows the Raft protocol: terms, votes, promises to leaders, and members in the log."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import TYPE_CHECKING

from server.simulator.cluster.events import (
    EntryReceived,
    PreVoteAnswered,
    PromotionDeferred,
    VoteGranted,
    VoteRefused,
)
from server.simulator.cluster.messages import (
    Address,
    AppendEntries,
    AppendEntriesReply,
    ClientRequest,
    InstallSnapshot,
    LogEntry,
    Message,
    NodeId,
    NodeMessage,
    RequestVote,
    RequestVoteReply,
    Signal,
    TimeoutNow,
)
from server.simulator.cluster.protocols.votes.candidate import Candidate
from server.simulator.cluster.protocols.votes.follower import RaftFollower
from server.simulator.cluster.protocols.votes.leader import RaftLeader
from server.simulator.cluster.protocols.votes.read_index import FollowerReads
from server.simulator.cluster.replica import Replica

if TYPE_CHECKING:
    from server.simulator.cluster.clock import SpeedChange
    from server.simulator.cluster.machine import Node
    from server.simulator.cluster.role import ReadSources

VoteMessage = RequestVote | RequestVoteReply
SOMEBODY = "?"
"""The vote of a term from before the run."""


class RaftReplica(Replica):
    """One replica that elects its leader."""

    empty_start_refusal = "it has forgotten its log and its votes, so it could elect the wrong node"

    def __init__(self, machine: Node, shard: int) -> None:
        super().__init__(machine, shard)
        # On disk.
        self.voted_for: NodeId | None = None
        self.longest_promise_us = 0
        """The longest promise it has given a leader. After a crash, it keeps that one again, because it has
        forgotten when it gave the last one."""
        # In memory.
        self.promised_until_us = 0
        """Until then, it helps nobody replace the leader it has promised that, whatever the settings say by
        now: the leader's lease relies on it (Raft thesis §6.4.1)."""
        self.follower_reads = FollowerReads(self)
        self.started_us: int | None = None
        """With `startup-wait`: when it started, for as long as it answers no reads."""

    # --- messages ---------------------------------------------------------------------------------

    def on_message(self, source: NodeId, message: NodeMessage) -> None:
        """Compare terms first, which fences old leaders (Raft §5.1), then ask the role."""
        if type(message) is AppendEntries and message.term == self.term:
            self.role.on_append_entries(source, message)
        elif type(message) is AppendEntriesReply and message.term == self.term:
            self.role.on_append_entries_reply(source, message)
        else:
            self._on_unusual(source, message)

    def on_signal(self, source: Address, message: Signal) -> None:
        """Handle a message about a follower's read."""
        self.follower_reads.receive(source, message)

    def read_sources(self) -> ReadSources:
        """Return the leader's sources if a follower has to ask it first."""
        if not (own := super().read_sources()):
            return own
        if self.is_starting:
            return None
        if self.role.name == "leader" or self.machine.settings.leader_reads != "read-index-everywhere":
            return own
        leaders = [each for each in self.reached([self.leader or ""]) if each.role.name == "leader"]
        return leaders[0].read_sources() if leaders else ()

    def _obstacle(self, request: ClientRequest) -> tuple[str, int] | None:
        if self.is_starting:
            return "startup", 0
        reads, operation = self.follower_reads, request.operation
        must_ask = self.machine.settings.leader_reads == "read-index-everywhere" or reads.has_asked(operation)
        return (must_ask and reads.obstacle(operation)) or super()._obstacle(request)

    def send(self, target: Address, message: Message) -> None:
        """Send a message. etcd flushes and talks to its peers in one loop, so a stalled disk silences it."""
        machine = self.machine
        is_to_node = machine.settings.blocking_flush and target in machine.simulation.names_used
        if not (is_to_node and machine.disk.notice_stall()):
            machine.send(target, self.shard, message)

    def notice_stall(self) -> bool:
        """Return whether a flush has blocked this replica's loop, and record that once."""
        return self.machine.settings.blocking_flush and self.machine.disk.notice_stall()

    def _on_unusual(self, source: NodeId, message: NodeMessage) -> None:
        """Handle a message from another term, or one that isn't about new entries."""
        if self.role.name == "leader" and self.notice_stall():
            return  # It only learns of a successor once its flush has ended.
        if isinstance(message, VoteMessage) and message.is_trial:
            self._on_trial(source, message)
            return
        if (message.term > self.term or isinstance(message, RequestVote)) and self._ignores(message):
            return
        if isinstance(message, RequestVote) and self._sticks_to_leader(message):
            self.record(VoteRefused, message.term, source, "has a leader")
            return
        fencing = self.machine.settings.fencing
        if message.term > self.term and (fencing or self.role.name != "leader"):
            self.adopt_term(message.term)
        if isinstance(message, AppendEntries):
            if message.term < self.term and fencing:
                self.send(source, AppendEntriesReply(self.term, False, 0, 0, 0, message.previous_index))
            else:
                self.role.on_append_entries(source, message)
        elif isinstance(message, AppendEntriesReply):
            if message.term == self.term or not fencing:
                self.role.on_append_entries_reply(source, message)
        elif isinstance(message, RequestVote):
            self._on_request_vote(source, message)
        elif isinstance(message, RequestVoteReply):
            if message.term == self.term:
                self.role.on_vote(source, message)
        elif isinstance(message, InstallSnapshot):
            if message.term < self.term and fencing:
                self.send(source, AppendEntriesReply(self.term, False, 0, 0, 0, message.last_index))
            else:
                self.role.on_install_snapshot(source, message)
        elif message.term == self.term:
            self._on_timeout_now(message)

    def _on_trial(self, source: NodeId, message: RequestVote | RequestVoteReply) -> None:
        """Handle a pre-vote: tell how this replica would vote, without changing anything (Raft thesis
        §9.6)."""
        if isinstance(message, RequestVoteReply):
            if message.granted and message.term == self.term + 1:
                self.role.on_trial_vote(source, message)
            elif not message.granted and message.term > self.term:
                self.adopt_term(message.term)
            return
        reason = self._why_not_in_trial(message)
        if self.placement.records_pre_votes or self.machine.settings.staggered_timeouts:
            self.record(PreVoteAnswered, message.term, source, reason)
        would = not reason
        self.send(source, RequestVoteReply(message.term if would else self.term, would, is_trial=True))
        self._campaign_if_needed(message)

    def _why_not_in_trial(self, message: RequestVote) -> str:
        if message.term <= self.term:
            return "older term"
        if self.is_rebuilding:
            return "rebuilding"
        if self.role.trusts_leader():
            return "has a leader" if self.leader else "too soon"
        return "log is behind" if self.machine.settings.vote_check and not self._is_complete(message) else ""

    def _ignores(self, message: NodeMessage) -> bool:
        """Return whether to ignore a candidate, or a leader that an operator has promoted, because another
        leader's lease relies on this replica (Raft thesis §6.4.1)."""
        if isinstance(message, RequestVote):
            if message.is_transfer and message.term > self.term:
                self.promised_until_us = 0  # The leader itself asked for it, and has given up its lease.
                return False
            return self.machine.now_us < self.promised_until_us or self.role.has_lease()
        is_leading = isinstance(message, AppendEntries | InstallSnapshot)
        return is_leading and self.machine.now_us < self.promised_until_us

    def _sticks_to_leader(self, request: RequestVote) -> bool:
        """Return whether to ignore a candidate and its term, because the leader is alive (Raft thesis §4.2.3,
        and `inLease` in etcd)."""
        if not self.machine.settings.sticky_leader or request.is_transfer or request.term <= self.term:
            return False
        return self.role.name == "leader" or (self.leader is not None and self.role.trusts_leader())

    def promise(self, length_us: int) -> None:
        """Help nobody replace the leader for this long, by this machine's clock."""
        self.longest_promise_us = max(self.longest_promise_us, length_us)
        until_us = self.machine.now_us + length_us * 100 // self.machine.settings.clock_percent
        self.promised_until_us = max(self.promised_until_us, until_us)

    def _is_complete(self, message: RequestVote) -> bool:
        """Return whether the candidate's log is at least as complete as this one (Raft §5.4.1)."""
        return (message.last_term, message.last_index) >= self.log.last_id

    def _on_request_vote(self, source: NodeId, message: RequestVote) -> None:
        """Grant one vote per term, and only if the candidate's log is at least as complete (Raft §5.2,
        §5.4.1)."""
        reason = self._why_not_vote_for(source, message)
        if reason is None:
            self.voted_for = source
            self.record(VoteGranted, self.term, source)
            self.role.on_vote_granted()
        else:
            self.record(VoteRefused, message.term, source, reason)
        self.send(source, RequestVoteReply(self.term, reason is None))
        self._campaign_if_needed(message)

    @property
    def leaves_one_voter(self) -> bool:
        """True if this log has removed the replica itself from a pair, and that may not be committed."""
        return not self.is_voter and self.majority == 1 and self.commit_index < self.members_index

    def _campaign_if_needed(self, request: RequestVote) -> None:
        """Start an election without a vote of its own, if the other node of a pair can never win: it lacks
        the entry that removed this one, so it needs a vote that it can't get (Raft thesis §4.2.2)."""
        is_stuck = self.leaves_one_voter and request.term >= self.term and not self._is_complete(request)
        if is_stuck and self.role.name == "follower" and self.machine.settings.vote_check:
            self.start_election()

    def _why_not_vote_for(self, candidate: NodeId, message: RequestVote) -> str | None:
        if message.term < self.term:
            return "older term"
        if self.is_rebuilding:
            return "rebuilding"
        if self.voted_for not in (None, candidate):
            return "already voted"
        if self.machine.settings.vote_check and not self._is_complete(message):
            return "log is behind"
        return None

    def _on_timeout_now(self, message: TimeoutNow) -> None:
        self.promised_until_us = 0
        if message.successor_term:
            self.lead(message.successor_term, "handed over", ())
        else:
            self.start_election(is_transfer=True)

    # --- roles and terms --------------------------------------------------------------------------

    def make_leader(self) -> RaftLeader:
        """Return a leader of this term."""
        return RaftLeader(self)

    def make_follower(self) -> RaftFollower:
        """Return a follower."""
        return RaftFollower(self)

    def begin(self, leader: NodeId) -> None:
        """Open a run in which everybody has already voted for this leader."""
        self.voted_for = leader
        super().begin(leader)

    def begin_with(self, terms: Sequence[int], term: int, had_leader: bool) -> None:
        """Open a run with a given log. If `term` had a leader, this replica's vote in it is spent."""
        if term > self.term:
            self.advance_term(term)
        self.term = term  # Term 0 is below a new replica's. It gets no event, because links count them.
        self.voted_for = SOMEBODY if had_leader else None
        for index, entry_term in enumerate(terms, 1):
            entry = LogEntry(index, entry_term, "given", None, None, None, None)
            self.log.append(entry)
            self.record(EntryReceived, entry)
        self.flush_at_once()
        self.follow(None, "")

    def join(self, leader: NodeId | None) -> None:
        """Follow whoever is heard first."""
        self._start_up()
        self.follow(None, "")

    def rejoin(self, leader: NodeId, term: int) -> None:
        """Adopt the term of the leader that an operator names, or just stop leading an equal one."""
        if term > self.term:
            self.adopt_term(term)
        else:
            self.follow(None, "operator")

    def make_way(self, successor: NodeId, order: TimeoutNow) -> None:
        """Step down for a successor, and make sure that it gets its order."""
        self.led_term = 0
        self.follow(None, "hand-over")
        self.repeat_order(successor, order)

    def adopt_term(self, term: int) -> None:
        """Adopt a higher term and become a follower, which ends any leadership or candidacy (Raft §5.1)."""
        self.advance_term(term)
        self.follow(None, "higher term")

    def start_election(self, is_transfer: bool = False) -> None:
        """Start an election in a new term; `is_transfer` means that the leader asked for it."""
        if self.is_rebuilding:
            return
        self.advance_term(self.placement.next_term(self.term))
        self.voted_for = self.machine.name
        self.recognise(None)
        candidate = Candidate(self, is_transfer)
        self.become(candidate)
        candidate.start()

    def awaits_votes(self) -> bool:
        """Return whether elections are by hand, and a request or a vote is on its way to a running node.

        A real node can't tell. This stands for the person who holds its timer."""
        if self.machine.settings.elections != "by-hand":
            return False
        simulation = self.machine.simulation
        return any(
            isinstance(each.message, VoteMessage)
            and self.machine.name in (each.link.source, each.link.target)
            and getattr(simulation.nodes.get(each.link.target), "state", "") == "up"
            for each in simulation.network.in_flight.values()
        )

    def promote(self, term: int) -> None:
        """Lead a term that an operator has issued, once a promise to the old leader has ended."""
        if self.promised_until_us <= self.machine.now_us:
            self.lead(term, "promoted", ())
            return
        self.adopt_term(term)
        self.voted_for = self.machine.name
        self.role.on_vote_granted()
        self.record(PromotionDeferred, term, self.promised_until_us)
        self.machine.set_alarm(self.promised_until_us, partial(self._lead_as_promoted, term))

    def _lead_as_promoted(self, term: int) -> None:
        if self.term == term:
            self.lead(term, "promoted", ())

    def lead(self, term: int, how: str, votes: tuple[NodeId, ...]) -> None:
        """Lead `term`, and vote for itself if it hasn't yet."""
        if term > self.term:
            self.advance_term(term)
            self.voted_for = self.machine.name
        super().lead(term, how, votes)

    def advance_term(self, term: int) -> None:
        """Enter a higher term, in which this replica hasn't voted yet."""
        self.voted_for = None
        super().advance_term(term)

    # --- the machine's life -----------------------------------------------------------------------

    def begin_stop(self) -> None:
        """Hand over to the follower that has the most, of those that answer (etcd: `TransferLeadership`)."""
        leader, settings = self.role, self.machine.settings
        if not isinstance(leader, RaftLeader) or leader.successor or settings.failover != "automatic":
            return
        progress, machines = leader.progress, self.machine.simulation.nodes
        connected = [
            peer
            for peer in self.placement.running_voters()
            if peer in self.voting_peers
            and machines[peer].shutdown is None
            and self.machine.elapsed_us(progress[peer].heard_us) < settings.election_timeout_max_us
        ]
        if connected:
            leader.hand_over(max(connected, key=lambda peer: progress[peer].flushed_index), 0)

    def may_stop(self, waited_us: int) -> bool:
        """Wait until a hand-over has worked or timed out."""
        return not isinstance(self.role, RaftLeader) or self.role.successor is None

    def crash(self) -> None:
        """Lose power, and with it the memory of the last promise."""
        self.promised_until_us = 0
        if isinstance(self.role, RaftLeader) and self.role.sent_early_index > self.log.flushed_index:
            self.led_term = 0  # It loses entries that others have, so it must never resume this term.
        super().crash()

    def recover(self) -> None:
        """Start up after a crash, and keep the longest promise once more."""
        self.promise(self.longest_promise_us)
        self._start_up()
        super().recover()

    def _start_up(self) -> None:
        self.started_us = self.machine.now_us if self.machine.settings.startup_wait else None

    @property
    def is_starting(self) -> bool:
        """True until this replica has caught up with a leader that a majority has confirmed since it started.
        etcd proves that with an entry of its own, before it opens its port to clients."""
        if self.started_us is None:
            return False
        vouched_us = self.role.vouched_us()
        return vouched_us is None or vouched_us < self.started_us

    def check_joined(self) -> None:
        """Answer reads from now on if this replica has joined, even if it loses the majority again."""
        if not self.is_starting:
            self.started_us = None

    def on_clock_changed(self, change: SpeedChange) -> None:
        """Count the rest of the promise at the new speed."""
        self.promised_until_us = change.moved_us(self.promised_until_us)
        super().on_clock_changed(change)
