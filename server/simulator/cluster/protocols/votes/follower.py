"""The Raft follower: votes for candidates, and notices when the leader falls silent."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster.events import ElectionTimerSet, PreVoteEnded, PreVoteStarted
from server.simulator.cluster.messages import NodeId, RequestVote, RequestVoteReply
from server.simulator.cluster.protocols.follower import Follower

if TYPE_CHECKING:
    from server.simulator.cluster.clock import SpeedChange
    from server.simulator.cluster.protocols.votes.replica import RaftReplica
    from server.simulator.cluster.simulation import Timer


class RaftFollower(Follower):
    """A follower of one term's leader; it votes for a candidate that may replace that leader."""

    replica: RaftReplica

    def __init__(self, replica: RaftReplica) -> None:
        super().__init__(replica)
        self.election_at_us: int | None = None
        """When it will start an election if it doesn't hear from a leader; `None` under manual failover."""
        self._election_cause: int | None = None
        self._election: Timer | None = None
        self._rings_at_us = 0
        self.heard_at_us: int | None = None
        """When it last heard from a leader."""
        self.trial_votes: list[NodeId] = []
        """During a pre-vote: the nodes that would vote for this follower, itself first."""
        self._trial_end: Timer | None = None

    # --- messages ---------------------------------------------------------------------------------

    def on_leader_heard(self) -> None:
        """Promise the leader to wait, if it needs that, and restart the election timer."""
        self.heard_at_us, self.trial_votes = self.machine.now_us, []
        self._promise()
        self.set_election_timer()
        if self.replica.started_us is not None:
            self.replica.check_joined()

    def _promise(self) -> None:
        """If leaders may answer reads on a lease, promise this one to help nobody replace it for as long as
        this replica itself would wait (Raft thesis §6.4.1)."""
        settings = self.machine.settings
        self.promise_us = settings.election_timeout_min_us if settings.leader_reads == "lease" else 0
        if self.promise_us:
            self.replica.promise(self.promise_us)

    def on_recovered(self) -> None:
        """Act as if a leader had just been heard, because the crash erased when that was."""
        self.heard_at_us = self.machine.now_us

    def on_term_advanced(self) -> None:
        """Forget the pre-vote, too."""
        super().on_term_advanced()
        self.trial_votes = []

    def on_election_lost(self) -> None:
        """Start another pre-vote before taking another term (Raft thesis §9.6)."""
        self.start_trial()

    def on_vote_granted(self) -> None:
        """Give the candidate time to win, having promised it a vote (Raft §5.2)."""
        self.set_election_timer()

    # --- timers -----------------------------------------------------------------------------------

    def set_election_timer(self) -> None:
        """Restart the election timer with a random or staggered length, so that two followers rarely time
        out together."""
        machine = self.machine
        if not machine.settings.has_election_timers or not self.replica.is_voter:
            return
        turn_us = self._staggered_timeout_us() if machine.settings.staggered_timeouts else None
        timeout_at_us = machine.now_us + (turn_us or machine.draw_election_timeout_us())
        promised_us = self.replica.promised_until_us
        self.election_at_us = timeout_at_us if timeout_at_us > promised_us else promised_us
        self._election_cause = machine.record(
            ElectionTimerSet(machine.name, self.replica.shard, self.election_at_us)
        )
        if self._election is not None and self.election_at_us < self._rings_at_us:
            self._election.cancel()
            self._election = None
        if self._election is None:
            self._wait_for_election()

    def _staggered_timeout_us(self) -> int | None:
        """Return this follower's turn between the shortest and the longest timeout, in virtual time.

        The line starts after the leader, so the nodes that led before it, and may be dead, come last. The
        first gets a head start of at least three trips: a pre-vote, its answer, and the real request. Without
        a leader there's no line, because only chance is sure to break a tie."""
        leader, own, settings = self.replica.leader, self.machine.name, self.machine.settings
        if leader is None:
            return None
        others = set(self.replica.voting_peers) - {leader}
        line = sorted({own, *others}, key=lambda name: (name < leader, name))
        timeout_us = settings.election_timeout_min_us
        if place := line.index(own):
            spread_us = max(0, settings.election_timeout_max_us - timeout_us)
            trips_us = 3 * settings.latency_us * (100 + settings.jitter_percent) // 100
            head_start_us = min(spread_us, max(spread_us // 3, trips_us))
            timeout_us += head_start_us + (spread_us - head_start_us) * (place - 1) // max(2, len(line) - 2)
        return timeout_us * 100 // settings.clock_percent

    def _wait_for_election(self) -> None:
        # One timer serves every reset to a later time: if it rings too early, it's set again.
        assert self.election_at_us is not None
        self._rings_at_us = self.election_at_us
        self._election = self.machine.set_alarm(self.election_at_us, self._on_election_timer)

    def _on_election_timer(self) -> None:
        self._election = None
        assert self.election_at_us is not None
        if self.machine.now_us < self.election_at_us:
            self._wait_for_election()
        elif self.replica.is_rebuilding:
            self.set_election_timer()
        else:
            self.machine.blame(self._election_cause)
            self.time_out()

    def time_out(self) -> None:
        """Stand for election, or first ask whether it could win."""
        if self.machine.settings.pre_vote:
            self.start_trial()
        else:
            self.replica.start_election()

    def on_clock_changed(self, change: SpeedChange) -> None:
        """Move the next election."""
        if self.election_at_us is not None:
            self.election_at_us = change.moved_us(self.election_at_us)
            self._rings_at_us = change.moved_us(self._rings_at_us)
            self._election_cause = self.replica.record(ElectionTimerSet, self.election_at_us)

    def on_settings_changed(self) -> None:
        """Start or stop the election timer, depending on the failover setting and the right to vote."""
        if self.machine.settings.has_election_timers and self.replica.is_voter:
            if self.election_at_us is None:
                self.set_election_timer()
        elif self.election_at_us is not None:
            self._stop_election_timer()
            self.replica.record(ElectionTimerSet, None)
            if self.trial_votes and self.machine.settings.elections == "by-hand":
                self._end_trial()

    # --- pre-vote (Raft thesis §9.6) ----------------------------------------------------------------

    def start_trial(self) -> None:
        """Ask the others whether it could win, before it disturbs them with a new term."""
        replica, machine = self.replica, self.machine
        self.trial_votes = [machine.name]
        term = replica.term + 1
        if machine.settings.staggered_timeouts:
            replica.recognise(None)  # It has had its turn. Like a candidate, it sends clients to nobody.
        replica.record(PreVoteStarted, term)
        self.set_election_timer()
        self._cancel_trial_end()
        if not machine.settings.has_election_timers:
            self._trial_end = machine.set_timer(
                machine.settings.election_timeout_min_us, self._on_trial_timer
            )
        last_term, last_index = replica.log.last_id
        for peer in replica.voting_peers:
            replica.send(peer, RequestVote(term, last_index, last_term, is_trial=True))
        self._start_election_if_it_would_win()

    def _on_trial_timer(self) -> None:
        if self.replica.awaits_votes():
            self._trial_end = self.machine.set_timer(self.machine.settings.heartbeat_us, self._on_trial_timer)
        else:
            self._end_trial()

    def _end_trial(self) -> None:
        self._cancel_trial_end()
        self.trial_votes = []
        self.replica.record(PreVoteEnded)

    def _cancel_trial_end(self) -> None:
        if self._trial_end is not None:
            self._trial_end.cancel()
            self._trial_end = None

    def on_trial_vote(self, source: NodeId, message: RequestVoteReply) -> None:
        """Count a node that would vote for this follower; start an election once a majority would."""
        if self.trial_votes and source not in self.trial_votes:
            self.trial_votes.append(source)
            self._start_election_if_it_would_win()

    def _start_election_if_it_would_win(self) -> None:
        needed = self.replica.majority if self.machine.settings.majority else 1
        if len(self.trial_votes) >= needed:
            self.replica.start_election()

    def trusts_leader(self) -> bool:
        """Return whether it heard from a leader within the shortest election timeout, by its own clock."""
        if self.heard_at_us is None:
            return False
        silence_us = self.machine.elapsed_us(self.heard_at_us)
        return silence_us < self.machine.settings.election_timeout_min_us

    def stop(self) -> None:
        """Cancel the timers."""
        self._cancel_trial_end()
        self._stop_election_timer()

    def _stop_election_timer(self) -> None:
        if self._election is not None:
            self._election.cancel()
            self._election = None
        self.election_at_us = None
