"""Tests of each rule of the replication protocol, on one replica with a fake clock and network."""

from __future__ import annotations

from typing import Any

import pytest

from server.simulator.cluster.events import (
    CommitAdvanced,
    ElectionStarted,
    ElectionTimerSet,
    LeaderStarted,
    LeaderStepped,
    LogFlushed,
    LogTruncated,
    VoteGranted,
    VoteRefused,
)
from server.simulator.cluster.messages import (
    AppendEntries,
    AppendEntriesReply,
    ClientReply,
    LogEntry,
    Members,
    RequestVote,
    RequestVoteReply,
    TimeoutNow,
)
from server.simulator.cluster.protocols.follower import Follower
from server.simulator.cluster.protocols.votes.replica import RaftReplica
from server.simulator.cluster.replica import Replica
from tests.support.driving import (
    MS,
    SECOND,
    HandMachine,
    agrees,
    answers,
    append,
    ask,
    changed,
    entries,
    entry,
    machine_of,
    rejects,
    replica_with,
    terms,
)
from tests.support.mutations import mutation_test, returns


def last_reply(replica: RaftReplica) -> AppendEntriesReply:
    reply = machine_of(replica).take_sent("A")[-1]
    assert isinstance(reply, AppendEntriesReply)
    return reply


# --- the follower's log --------------------------------------------------------------------------


def test_follower_refuses_a_gap_and_points_at_its_end() -> None:
    """A follower rejects entries that would leave a gap and hints at the end of its log (Raft §5.3)."""
    follower = replica_with(1, 1)
    follower.receive("A", append(1, entries(1, after=4), previous=(4, 1)))
    assert last_reply(follower) == rejects(1, previous_index=4, hint=2)
    assert terms(follower) == [1, 1]


def test_follower_refuses_a_conflict_and_points_before_the_whole_conflicting_term() -> None:
    """On a conflict, the follower's hint skips the whole conflicting term (Raft §5.3, last paragraphs)."""
    follower = replica_with(1, 1, 2, 2, 2)
    follower.receive("A", append(4, previous=(4, 3)))
    assert last_reply(follower) == rejects(4, previous_index=4, hint=2)
    assert terms(follower) == [1, 1, 2, 2, 2], "only an accepted message may truncate"


def test_follower_appends_what_follows_on_from_its_log() -> None:
    """A follower appends entries that follow a matching one, in order (Raft §5.3)."""
    follower = replica_with(1)
    follower.receive("A", append(2, entries(2, 2, after=1), previous=(1, 1)))
    assert terms(follower) == [1, 2, 2]


def test_follower_truncates_from_the_first_conflict_on() -> None:
    """A follower deletes a conflicting entry and everything after it (Raft figure 2, step 3)."""
    follower = replica_with(1, 2, 2, 2)
    follower.receive("A", append(3, entries(2, 3, after=1), previous=(1, 1)))
    assert terms(follower) == [1, 2, 3]
    (truncated,) = machine_of(follower).happened(LogTruncated)
    assert (truncated.from_index, truncated.reason) == (3, "conflict")
    assert truncated.entries == (entry(3, 2), entry(4, 2))


@pytest.mark.parametrize("older", [append(1), append(1, entries(1)), append(1, entries(1, 1))])
def test_older_duplicate_append_never_truncates(older: AppendEntries) -> None:
    """A delayed, shorter copy of an earlier message never truncates the log. Truncating would lose entries
    the follower has already acknowledged (Raft figure 2, step 3: only on conflict)."""
    follower = replica_with(1, 1, 1)
    follower.receive("A", older)
    assert terms(follower) == [1, 1, 1]
    assert machine_of(follower).happened(LogTruncated) == []
    assert follower.log.flushed_index == 3


def test_follower_refuses_an_older_term_and_shows_the_newer_one() -> None:
    """A follower rejects a deposed leader's message and replies with the newer term (Raft §5.1)."""
    follower = replica_with(2)
    follower.receive("A", append(1, entries(1, after=1), previous=(1, 2), commit=1))
    assert last_reply(follower) == rejects(2, previous_index=1, hint=0)
    assert (terms(follower), follower.commit_index, follower.leader) == ([2], 0, None)


def test_follower_commits_no_further_than_it_agrees_with_the_leader() -> None:
    """A follower commits only entries that are known to match the leader's log (Raft figure 2, step 5: the
    minimum of the leader's commit index and the last new entry)."""
    follower = replica_with(1, 1, 1)
    follower.receive("A", append(2, previous=(1, 1), commit=3))
    assert follower.commit_index == 1
    assert last_reply(follower).received_index == 1, "what was not compared is not vouched for"


def test_follower_forgets_in_a_new_term_how_far_it_matched() -> None:
    """A match with the old leader's log doesn't count for the new leader. Otherwise, an entry could be
    committed without being on a majority (Raft §5.3)."""
    follower = replica_with()
    follower.receive("A", append(1, entries(1, 1)))
    machine_of(follower).pass_time(SECOND)
    follower.receive("C", append(2, previous=(1, 1), commit=2))
    reply = machine_of(follower).take_sent("C")[-1]
    assert reply == agrees(2, received=1, applied=1)
    assert follower.commit_index == 1


# --- when the follower answers -------------------------------------------------------------------


def test_follower_answers_once_flushed() -> None:
    """At level `flushed`, a follower acknowledges entries once they're on disk (Raft figure 2)."""
    follower = replica_with(level="flushed")
    machine = machine_of(follower)
    follower.receive("A", append(1, entries(1)))
    machine.pass_time(50 * MS - 1)
    assert machine.take_sent() == []
    machine.pass_time(1)
    assert machine.take_sent() == [agrees(1, received=1, flushed=1)]


def test_follower_answers_at_once_at_level_received() -> None:
    """At level `received`, a follower acknowledges entries in memory and reports how much is on disk."""
    follower = replica_with(level="received")
    follower.receive("A", append(1, entries(1)))
    assert machine_of(follower).take_sent() == [agrees(1, received=1, flushed=0)]


def test_follower_answers_again_once_applied() -> None:
    """At level `applied`, a follower replies after flushing an entry and again after applying it."""
    follower = replica_with(level="applied", replication="sync")
    machine = machine_of(follower)
    follower.receive("A", append(1, entries(1)))
    machine.pass_time(70 * MS)
    assert machine.take_sent() == [agrees(1, 1, 1, applied=0), agrees(1, 1, 1, applied=1)]


def test_heartbeat_is_answered_at_once() -> None:
    """A follower replies to a heartbeat at once and says how far its log matches the leader's."""
    follower = replica_with(1)
    follower.receive("A", append(1, previous=(1, 1)))
    assert machine_of(follower).take_sent() == [agrees(1, received=1)]


def test_entries_that_come_during_a_flush_wait_for_the_next_one() -> None:
    """Entries that arrive during a flush are written together by the next one (group commit)."""
    follower = replica_with()
    machine = machine_of(follower)
    follower.receive("A", append(1, entries(1)))
    machine.pass_time(30 * MS)
    follower.receive("A", append(1, entries(1, 1, after=1), previous=(1, 1)))
    machine.pass_time(20 * MS)
    assert machine.take_sent() == [agrees(1, received=3, flushed=1)]
    machine.pass_time(50 * MS)
    assert machine.take_sent() == [agrees(1, received=3, applied=1)]
    assert [event.index for event in machine.happened(LogFlushed)] == [1, 3]


def test_flush_cancelled_by_a_truncation_never_vouches_for_new_entries() -> None:
    """When a truncation cancels a flush, the replacement entries need a flush of their own."""
    follower = replica_with(1)
    machine = machine_of(follower)
    follower.receive("A", append(1, entries(1, 1, after=1), previous=(1, 1)))
    machine.pass_time(30 * MS)
    follower.receive("C", append(2, entries(2, 2, after=1), previous=(1, 1)))
    machine.pass_time(49 * MS)
    assert follower.log.flushed_index == 1
    assert machine.take_sent() == []
    machine.pass_time(1 * MS)
    assert machine.take_sent("C") == [agrees(2, received=3)]


# --- votes ---------------------------------------------------------------------------------------


def vote(follower: RaftReplica, term: int, last: tuple[int, int], candidate: str = "A") -> RequestVoteReply:
    """Request a vote for a candidate whose last entry is (index, term), and return the reply."""
    follower.receive(candidate, RequestVote(term, *last))
    reply = machine_of(follower).take_sent(candidate)[-1]
    assert isinstance(reply, RequestVoteReply)
    return reply


def test_one_vote_a_term() -> None:
    """A follower votes for one candidate per term (Raft §5.2). If that candidate asks again, it gets the same
    answer, because the first reply may have been lost."""
    follower = replica_with()
    assert vote(follower, 2, (0, 0), "A").granted
    assert not vote(follower, 2, (5, 1), "C").granted
    assert vote(follower, 2, (0, 0), "A").granted
    assert machine_of(follower).happened(VoteRefused)[0].reason == "already voted"


def test_a_vote_survives_a_crash() -> None:
    """A voter that restarts doesn't vote again in the same term (Raft figure 2)."""
    voter = replica_with()
    voter.receive("A", RequestVote(2, 0, 0))
    voter.crash()
    voter.recover()
    voter.receive("C", RequestVote(2, 0, 0))
    assert machine_of(voter).take_sent("C") == [RequestVoteReply(2, False)]


def test_a_promise_survives_a_crash() -> None:
    """A voter that restarts ignores candidates for as long as a lease may rely on it."""
    voter = replica_with(leader_reads="lease")
    voter.receive("A", append(1))
    voter.crash()
    voter.recover()
    voter.receive("C", RequestVote(2, 0, 0))
    assert machine_of(voter).take_sent("C") == []


def test_new_term_brings_a_new_vote() -> None:
    """A follower can vote for a different candidate in a new term (Raft §5.2)."""
    follower = replica_with()
    assert vote(follower, 2, (0, 0), "A").granted
    assert vote(follower, 3, (0, 0), "C") == RequestVoteReply(3, True)


@pytest.mark.parametrize(
    ("last", "is_granted"),
    [((3, 2), True), ((4, 2), True), ((1, 3), True), ((2, 2), False), ((9, 1), False)],
    ids=["same", "longer", "newer term though shorter", "shorter", "older term though longer"],
)
def test_vote_only_for_a_log_as_complete_as_ones_own(last: tuple[int, int], is_granted: bool) -> None:
    """A follower votes only for a candidate whose log is at least as up to date as its own: the later last
    term wins, then the longer log (Raft §5.4.1)."""
    follower = replica_with(1, 2, 2)
    assert vote(follower, 4, last).granted == is_granted
    if not is_granted:
        assert machine_of(follower).happened(VoteRefused)[0].reason == "log is behind"


def test_higher_term_is_adopted_even_when_the_vote_is_refused() -> None:
    """A follower that refuses a vote still adopts the higher term, and can vote in it (Raft §5.1)."""
    follower = replica_with(1, 1)
    assert vote(follower, 7, (1, 1), "A") == RequestVoteReply(7, False)
    assert follower.term == 7
    assert vote(follower, 7, (2, 1), "C").granted


def test_vote_for_an_older_term_is_refused_with_the_newer_one() -> None:
    """A follower refuses to vote in an older term and replies with its own term (Raft §5.1)."""
    follower = replica_with(3)
    assert vote(follower, 2, (9, 2)) == RequestVoteReply(3, False)
    assert machine_of(follower).happened(VoteRefused)[0].reason == "older term"


def test_a_node_votes_even_if_it_has_not_heard_that_it_can() -> None:
    """A voter doesn't check the members it knows: the candidate may know newer ones (Raft thesis §4.1)."""
    joiner = replica_with(machine=HandMachine("D"))
    assert not joiner.is_voter
    assert vote(joiner, 2, (0, 0)).granted
    machine_of(joiner).pass_time(600 * SECOND)
    assert joiner.role.name == "follower", "nor does it stand for election"


def test_granted_vote_puts_ones_own_election_off_and_a_refused_one_does_not() -> None:
    """Granting a vote restarts the follower's election timeout; refusing one doesn't (Raft §5.2)."""
    follower = replica_with(1)
    machine = machine_of(follower)
    follower.receive("A", append(1, previous=(1, 1)))
    machine.pass_time(1 * SECOND)
    vote(follower, 2, (0, 0), "C")
    assert machine.happened(ElectionTimerSet)[-1].fires_at_us == 3 * SECOND
    vote(follower, 2, (1, 1), "A")
    assert machine.happened(ElectionTimerSet)[-1].fires_at_us == 4 * SECOND


# --- election timeouts ---------------------------------------------------------------------------


def test_follower_stands_when_the_leader_is_silent() -> None:
    """A follower that hears no leader for an election timeout asks everyone for votes (Raft §5.2)."""
    follower = replica_with(1, 1)
    machine = machine_of(follower)
    machine.pass_time(3 * SECOND - 1)
    assert machine.happened(ElectionStarted) == []
    machine.pass_time(1)
    assert (follower.role.name, follower.term, follower.voted_for) == ("candidate", 2, "B")
    assert machine.sent == [("A", RequestVote(2, 2, 1)), ("C", RequestVote(2, 2, 1))]


def test_sign_of_the_leader_starts_the_silence_over() -> None:
    """A heartbeat restarts the follower's election timeout (Raft §5.2)."""
    follower = replica_with()
    machine = machine_of(follower)
    machine.pass_time(2 * SECOND)
    follower.receive("A", append(1))
    machine.pass_time(3 * SECOND - 1)
    assert follower.role.name == "follower"
    machine.pass_time(1)
    assert follower.role.name == "candidate"


def test_message_of_a_deposed_leader_does_not_start_the_silence_over() -> None:
    """A deposed leader's message doesn't restart the election timeout (Raft §5.2)."""
    follower = replica_with(2)
    machine = machine_of(follower)
    machine.pass_time(2 * SECOND)
    follower.receive("A", append(1))
    machine.pass_time(1 * SECOND)
    assert follower.role.name == "candidate"


def test_shorter_silence_than_the_one_before_is_kept_too() -> None:
    """A new election deadline applies even if it's earlier than the previous one, so that the countdown ring
    always shows when the election starts."""
    follower = replica_with()
    machine = machine_of(follower)
    machine.settings = changed(election_timeout_min=1 * SECOND)
    machine.pass_time(1 * SECOND)
    follower.receive("A", append(1))
    announced_us = machine.happened(ElectionTimerSet)[-1].fires_at_us
    assert announced_us == 2 * SECOND
    machine.pass_time(1 * SECOND)
    assert follower.role.name == "candidate"


def test_nobody_stands_under_manual_failover() -> None:
    """Under manual failover, a follower never starts an election, however long the leader is silent."""
    follower = replica_with(failover="manual")
    machine_of(follower).pass_time(600 * SECOND)
    assert (follower.role.name, follower.term) == ("follower", 1)


# --- the candidate -------------------------------------------------------------------------------


def candidate_of_five(*terms: int) -> RaftReplica:
    """Return B as a candidate in a cluster of five."""
    machine = HandMachine(first_members=Members(tuple("ABCDE")))
    replica = replica_with(*terms, machine=machine)
    replica.start_election()
    machine.take_sent()
    return replica


def test_candidate_needs_more_than_half_of_all_voters() -> None:
    """A candidate in a cluster of five needs three votes to win, including its own (Raft §5.2)."""
    candidate = candidate_of_five()
    candidate.receive("A", RequestVoteReply(2, True))
    assert candidate.role.name == "candidate"
    candidate.receive("C", RequestVoteReply(2, True))
    assert candidate.role.name == "leader"
    (started,) = machine_of(candidate).happened(LeaderStarted)
    assert (started.term, started.how, started.votes) == (2, "elected", ("B", "A", "C"))


@pytest.mark.parametrize(
    ("voter", "reply"),
    [("A", RequestVoteReply(2, True)), ("C", RequestVoteReply(2, False)), ("C", RequestVoteReply(1, True))],
    ids=["same voter twice", "refusal", "vote of an older term"],
)
def test_candidate_counts_each_voters_yes_of_this_term_once(voter: str, reply: RequestVoteReply) -> None:
    """Repeated votes, refusals and votes from an older term don't count towards a majority (Raft §5.2)."""
    candidate = candidate_of_five()
    candidate.receive("A", RequestVoteReply(2, True))
    candidate.receive(voter, reply)
    assert candidate.role.name == "candidate"


def test_votes_of_others_than_the_members_count_nothing() -> None:
    """Only the voters in the candidate's own log count towards a majority (Raft thesis §4.1)."""
    candidate = candidate_of_five()
    candidate.receive("A", RequestVoteReply(2, True))
    candidate.receive("F", RequestVoteReply(2, True))
    assert candidate.role.name == "candidate"
    candidate.receive("D", RequestVoteReply(2, True))
    assert candidate.role.name == "leader"


def test_members_are_in_force_from_their_append_until_they_are_truncated() -> None:
    """A follower goes by the newest members in its log, committed or not (Raft thesis §4.1)."""
    follower = replica_with(1)
    without = Members(("A", "C"))
    leaves = LogEntry(2, 1, "members", None, "−B", None, None, without)
    follower.receive("A", append(1, (leaves,), previous=(1, 1)))
    assert (follower.members, follower.is_voter, follower.commit_index) == (without, False, 0)
    machine_of(follower).pass_time(600 * SECOND)
    assert follower.role.name == "follower", "it has left, so it doesn't stand for election"
    follower.receive("C", append(2, entries(2, after=1), previous=(1, 1)))
    assert (follower.members, follower.is_voter) == (Members(("A", "B", "C")), True)
    machine_of(follower).pass_time(3 * SECOND)
    assert follower.role.name == "candidate"


def test_leaders_append_ends_the_candidacy_and_is_taken() -> None:
    """A candidate steps down and takes the entries when another node leads its term (Raft §5.2)."""
    candidate = candidate_of_five()
    candidate.receive("C", append(2, entries(2)))
    assert (candidate.role.name, candidate.leader, terms(candidate)) == ("follower", "C", [2])
    (stepped,) = machine_of(candidate).happened(LeaderStepped)
    assert (stepped.was, stepped.reason) == ("candidate", "lost election")


def test_deposed_leaders_append_does_not_end_the_candidacy() -> None:
    """A candidate rejects a deposed leader's entries and stays a candidate (Raft §5.2)."""
    candidate = candidate_of_five()
    candidate.receive("A", append(1, entries(1)))
    assert (candidate.role.name, terms(candidate)) == ("candidate", [])
    assert last_reply(candidate) == rejects(2, previous_index=0, hint=0)


def test_candidate_without_a_majority_tries_again_in_a_new_term() -> None:
    """A candidate without a majority tries again in a new term; old votes don't count (Raft §5.2)."""
    candidate = candidate_of_five()
    machine = machine_of(candidate)
    candidate.receive("A", RequestVoteReply(2, True))
    machine.pass_time(3 * SECOND)
    assert (candidate.role.name, candidate.term) == ("candidate", 3)
    assert [target for target, _ in machine.sent] == ["A", "C", "D", "E"]
    candidate.receive("C", RequestVoteReply(3, True))
    assert candidate.role.name == "candidate"


def test_candidate_gives_way_once_a_person_decides() -> None:
    """A candidate becomes a follower again if failover is switched to manual during the election."""
    candidate = candidate_of_five()
    machine_of(candidate).settings = changed(failover="manual")
    machine_of(candidate).pass_time(10 * SECOND)
    assert (candidate.role.name, candidate.term) == ("follower", 2)


def test_hand_over_makes_the_successor_stand_at_once_or_lead_its_given_term() -> None:
    """A handover makes the successor a candidate at once (Raft thesis §3.10). If the handover assigns a term,
    as under manual failover, the successor leads in it without an election."""
    standing, leading = replica_with(1), replica_with(1)
    standing.receive("A", TimeoutNow(1, 0))
    assert (standing.role.name, standing.term) == ("candidate", 2)
    leading.receive("A", TimeoutNow(1, 9))
    assert (leading.role.name, leading.term) == ("leader", 9)
    assert machine_of(leading).happened(LeaderStarted)[0].how == "handed over"


def test_hand_over_of_an_older_term_is_ignored() -> None:
    """A follower ignores a handover from an older term, so a late one can't depose a leader (Raft §5.1)."""
    follower = replica_with(3)
    follower.receive("A", TimeoutNow(2, 9))
    assert (follower.role.name, follower.term) == ("follower", 3)


# --- the follower: commits, votes and clients -------------------------------------------------------


def test_commit_is_recorded_once_per_advance() -> None:
    """A follower records a commit once, even if the leader repeats the same commit index."""
    follower = replica_with(1, 1)
    for _ in range(3):
        follower.receive("A", append(1, previous=(2, 1), commit=2))
    assert [event.index for event in machine_of(follower).happened(CommitAdvanced)] == [2]


def test_votes_are_granted_after_the_promise_is_on_record() -> None:
    """A follower that grants a vote records whom it voted for (Raft figure 2, persistent state)."""
    follower = replica_with()
    vote(follower, 2, (0, 0))
    (granted,) = machine_of(follower).happened(VoteGranted)
    assert (granted.term, granted.candidate, follower.voted_for) == (2, "A", "A")


def test_follower_refuses_writes_and_points_to_the_leader() -> None:
    """A follower redirects writes and leader-only reads to the leader (Raft §8) and answers other reads."""
    follower = replica_with()
    follower.receive("A", append(1))
    for request in (ask(1), ask(2, "read", None)):
        follower.receive("1", request)
    assert answers(follower) == [ClientReply(n, 1, "refused", None, 0, "A") for n in (1, 2)]
    follower.receive("1", ask(3, "read", None, leader_only=False))
    assert answers(follower) == [ClientReply(3, 1, "ok", None, 0, None)]


# --- without the rules -----------------------------------------------------------------------------


def _say_all_is_on_disk(follower: Follower) -> None:
    replica, matched = follower.replica, follower.matched_index
    if replica.leader is not None:
        reply = AppendEntriesReply(replica.term, True, matched, matched, matched, 0, follower.round)
        replica.send(replica.leader, reply)


def _forgets_its_vote(original: Any) -> Any:
    def crash(self: RaftReplica) -> None:
        original(self)
        self.voted_for = None

    return crash


def _replies_before_the_flush(original: Any) -> Any:
    def on_append_entries(self: Follower, source: str, message: AppendEntries) -> None:
        original(self, source, message)
        if self.matched_index > self.replica.log.flushed_index:
            _say_all_is_on_disk(self)

    return on_append_entries


test_without_the_rule_its_test_fails = mutation_test({
    "a vote survives a crash": (
        RaftReplica, "crash", _forgets_its_vote,
        test_a_vote_survives_a_crash),
    "a copy counts once it's on disk": (
        Follower, "on_append_entries", _replies_before_the_flush,
        test_follower_answers_once_flushed),
    "members count from their append": (
        Replica, "use_members", returns(None),
        test_members_are_in_force_from_their_append_until_they_are_truncated),
    "a promise outlasts a crash": (
        RaftReplica, "recover", lambda _: Replica.recover,
        test_a_promise_survives_a_crash),
})  # fmt: skip
