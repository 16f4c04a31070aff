"""The candidate: asks for votes, then leads or steps back."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster.events import ElectionStarted, ElectionTimerSet, VoteCounted
from server.simulator.cluster.messages import (
    AppendEntries,
    InstallSnapshot,
    NodeId,
    RequestVote,
    RequestVoteReply,
)
from server.simulator.cluster.role import Role

if TYPE_CHECKING:
    from server.simulator.cluster.clock import SpeedChange
    from server.simulator.cluster.protocols.votes.replica import RaftReplica
    from server.simulator.cluster.simulation import Timer


class Candidate(Role):
    """A candidate in one term; another attempt means a new term and a new candidate (Raft §5.2)."""

    name = "candidate"
    replica: RaftReplica

    def __init__(self, replica: RaftReplica, is_transfer: bool = False) -> None:
        super().__init__(replica)
        self.is_transfer = is_transfer
        """True if the leader itself asked this replica to take over."""
        self.votes: list[NodeId] = [self.machine.name]
        self._retry: Timer | None = None
        self._retry_cause: int | None = None
        self._retry_at_us = 0

    # --- messages ---------------------------------------------------------------------------------

    def on_vote(self, source: NodeId, message: RequestVoteReply) -> None:
        """Count a vote. Winning takes a majority of all voters, dead ones included."""
        replica = self.replica
        if message.granted and source not in self.votes:
            self.votes.append(source)
            replica.record(VoteCounted, replica.term, tuple(self.votes))
            self._lead_if_elected()
        if (
            replica.role is self
            and self.machine.settings.elections == "by-hand"
            and not replica.awaits_votes()
        ):
            replica.follow(None, "lost election")  # It won't try again, so there's nothing to wait for.

    def on_append_entries(self, source: NodeId, message: AppendEntries) -> None:
        """Follow the node that won this term, and take its entries."""
        self.replica.follow(source, "lost election")
        self.replica.role.on_append_entries(source, message)

    def on_install_snapshot(self, source: NodeId, message: InstallSnapshot) -> None:
        """Follow the node that won this term, and take its snapshot."""
        self.replica.follow(source, "lost election")
        self.replica.role.on_install_snapshot(source, message)

    # --- timers -----------------------------------------------------------------------------------

    def start(self) -> None:
        """Ask every voter for its vote, and set a deadline for winning."""
        replica, machine = self.replica, self.machine
        replica.record(ElectionStarted, replica.term)
        self._retry_at_us = machine.now_us + machine.draw_election_timeout_us()
        self._retry_cause = replica.record(ElectionTimerSet, self._retry_at_us)
        self._retry = machine.set_alarm(self._retry_at_us, self._on_no_majority)
        last_term, last_index = replica.log.last_id
        for peer in replica.voting_peers:
            replica.send(peer, RequestVote(replica.term, last_index, last_term, is_transfer=self.is_transfer))
        self._lead_if_elected()

    def on_clock_changed(self, change: SpeedChange) -> None:
        """Show the new deadline for winning."""
        self._retry_at_us = change.moved_us(self._retry_at_us)
        self._retry_cause = self.replica.record(ElectionTimerSet, self._retry_at_us)

    def time_out(self) -> None:
        """Give up this term, and try again."""
        if self.machine.settings.pre_vote:
            self.replica.follow(None, "lost election")
            self.replica.role.time_out()
        else:
            self.replica.start_election()

    def _on_no_majority(self) -> None:
        """Handle a split vote or unreachable voters: try again. Under pre-vote or without timers, step
        back."""
        if self.replica.awaits_votes():
            self._retry = self.machine.set_timer(self.machine.settings.heartbeat_us, self._on_no_majority)
            return
        self._retry = None
        self.machine.blame(self._retry_cause)
        settings = self.machine.settings
        # A node that's leaving only tries again if it's asked for its vote again.
        tries_again = settings.has_election_timers and not self.replica.leaves_one_voter
        if tries_again and not settings.pre_vote:
            self.replica.start_election()
            return
        self.replica.follow(None, "lost election")
        if tries_again:
            self.replica.role.on_election_lost()

    # --- helpers ----------------------------------------------------------------------------------

    def readable_index(self) -> int:
        """Return the same index as a follower would."""
        return self.replica.readable_index_of_follower()

    def stop(self) -> None:
        """Cancel the next attempt."""
        if self._retry is not None:
            self._retry.cancel()

    def _lead_if_elected(self) -> None:
        needed = self.replica.majority if self.machine.settings.majority else 1
        if sum(voter in self.replica.members.voters for voter in self.votes) >= needed:
            self.replica.lead(self.replica.term, "elected", tuple(self.votes))
