"""Mutation tests: remove the protocol's rules from the code, one at a time, and play random faults until a
judge notices a broken guarantee. `test_explore` checks that no judge objects while the rules are in place.

Random faults seldom hit the cases that some rules are for. Each of these has a staged test, which must fail
without it.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from typing import Any

import pytest

from server.cluster.messages import AppendEntries, AppendEntriesReply, LogEntry, RequestVote, Seen
from server.cluster.network import Network
from server.cluster.protocols.follower import Follower
from server.cluster.protocols.leader import Leader
from server.cluster.protocols.primary.standby import Standby
from server.cluster.protocols.standbys import Standbys
from server.cluster.protocols.votes.candidate import Candidate
from server.cluster.protocols.votes.leader import RaftLeader
from server.cluster.protocols.votes.replica import RaftReplica
from server.cluster.replica import Replica
from server.explore import play_seed
from tests.cluster import (
    test_by_hand,
    test_failover,
    test_leading,
    test_policies,
    test_primary,
    test_reads,
    test_roles,
    test_snapshots,
)
from tests.cluster import test_races as awkward

pytestmark = pytest.mark.slow

SEEDS_MAX = 400
"""Random runs to try before a missing rule counts as unnoticed."""


@dataclass(frozen=True, slots=True)
class Mutation:
    """A rule of the protocol, and how to remove it from the code."""

    rule: str
    owner: type
    name: str
    without: Callable[[Any], Any]
    """Takes the original method and returns one without the rule."""
    promises: tuple[str, ...]
    """The guarantees that the rule protects; at least one must break without it."""
    policy: str = "quorum"


def _votes_twice(_: Any) -> Any:
    def why_not(self: RaftReplica, candidate: str, message: RequestVote) -> str | None:
        if message.term < self.term:
            return "older term"
        return None if self._is_complete(message) else "log is behind"

    return why_not


def _forgets_its_vote(original: Any) -> Any:
    def crash(self: RaftReplica) -> None:
        original(self)
        self.voted_for = None

    return crash


def _takes_what_follows_nothing(original: Any) -> Any:
    def on_append_entries(self: Follower, source: str, message: AppendEntries) -> None:
        log, previous = self.replica.log, message.previous_index
        if previous <= log.last_index:
            message = message._replace(previous_term=log.term_at(previous))
        original(self, source, message)

    return on_append_entries


def _say_all_is_on_disk(follower: Follower) -> None:
    replica, matched = follower.replica, follower.matched_index
    if replica.leader is not None:
        reply = AppendEntriesReply(replica.term, True, matched, matched, matched, 0, follower.round)
        replica.send(replica.leader, reply)


def _replies_before_the_flush(original: Any) -> Any:
    def on_append_entries(self: Follower, source: str, message: AppendEntries) -> None:
        original(self, source, message)
        if self.matched_index > self.replica.log.flushed_index:
            _say_all_is_on_disk(self)

    return on_append_entries


def _believes_any_commit_index(original: Any) -> Any:
    def on_append_entries(self: Follower, source: str, message: AppendEntries) -> None:
        original(self, source, message)
        if self.replica.role is self:
            self.replica.advance_commit(min(message.commit_index, self.replica.log.last_index))

    return on_append_entries


def _half_is_enough(_: Any) -> Any:
    def lead_if_elected(self: Candidate) -> None:
        if len(self.votes) >= max(1, self.replica.majority - 1):
            self.replica.lead(self.replica.term, "elected", tuple(self.votes))

    return lead_if_elected


def _commits_on_half(original: Any) -> Any:
    def advance(self: Leader) -> None:
        held = sorted(
            [self.replica.log.flushed_index, *(each.flushed_index for each in self.progress.values())],
            reverse=True,
        )
        self.replica.advance_commit(held[max(0, self.replica.majority - 2)])
        original(self)

    return advance


def _acknowledges_at_once(_: Any) -> Any:
    return lambda self: self.replica.log.flushed_index


def _proves_nothing(_: Any) -> Any:
    return lambda self: True


def _believes_any_one(original: Any) -> Any:
    """Count one follower's reply as if all followers had confirmed the leader."""

    def confirm(self: RaftLeader, progress: Any, answered_round: int) -> None:
        for each in self.progress.values():
            if each is not progress:
                each.round = max(each.round, answered_round)
        original(self, progress, answered_round)

    return confirm


def _ignores_the_session(original: Any) -> Any:
    def answer_read(self: RaftReplica, source: str, request: Any) -> None:
        original(self, source, request._replace(token=Seen(), staleness_bound_us=None))

    return answer_read


def _follows_an_older_term(original: Any) -> Any:
    def receive(self: RaftReplica, source: str, message: Any) -> None:
        if isinstance(message, AppendEntries) and message.term < self.term:
            message = message._replace(term=self.term)
        original(self, source, message)

    return receive


def _appends_every_retry(original: Any) -> Any:
    def on_client_request(self: Leader, source: str, request: Any) -> None:
        self.replica.log.index_of_operation.pop(request.operation, None)
        original(self, source, request)

    return on_client_request


# --- rules that matter only in rare cases ------------------------------------------------------------


def _keeps_its_lease(original: Any) -> Any:
    def maybe_hand_over(self: RaftLeader) -> None:
        original(self)
        self.may_lease = True

    return maybe_hand_over


def _counts_copies_of_an_older_term(original: Any) -> Any:
    def reached_index(self: Leader, replication: str) -> int:
        settings = self.machine.settings
        self.machine.settings = settings.changed("commit-only-own-term", False)
        try:
            return int(original(self, replication))
        finally:
            self.machine.settings = settings

    return reached_index


def _forgets_what_was_deleted(original: Any) -> Any:
    def take_effect(self: RaftReplica, entry: LogEntry) -> bool:
        changed = bool(original(self, entry))
        self.deleted.clear()
        return changed

    return take_effect


def _vouches_at_once(_: Any) -> Any:
    return lambda self: self.started_us if self.confirmed_us is None else self.confirmed_us


MUTATIONS = (
    Mutation("a voter votes once a term (Raft §5.2)", RaftReplica, "_why_not_vote_for", _votes_twice,
             ("one_leader_per_term",)),
    Mutation("more than half elect (Raft §5.2)", Candidate, "_lead_if_elected", _half_is_enough,
             ("one_leader_per_term", "committed_never_lost")),
    Mutation("a voter refuses a log behind its own (Raft §5.4.1)", RaftReplica, "_is_complete",
             lambda _: lambda self, message: True, ("committed_never_lost", "durable")),
    Mutation("entries follow on from the one before (Raft §5.3)", Follower, "on_append_entries",
             _takes_what_follows_nothing,
             ("log_matching", "committed_never_lost", "state_machine_agreement")),
    Mutation("a follower believes a commit index as far as its log is the leader's (Raft §5.3)", Follower,
             "on_append_entries", _believes_any_commit_index, ("state_machine_agreement",)),
    Mutation("more than half commit (Raft §5.3)", Leader, "_advance", _commits_on_half,
             ("committed_never_lost", "durable")),
    Mutation("OK waits for the policy", Leader, "_policy_index", _acknowledges_at_once,
             ("acknowledged_is_committed", "durable"), "sync"),
    Mutation("a leader's old term is refused (Raft §5.1)", RaftReplica, "receive", _follows_an_older_term,
             ("committed_never_lost", "log_matching", "state_machine_agreement")),
    Mutation("a read proves the leadership first (Raft thesis §6.4)", RaftLeader, "_may_answer_unproven",
             _proves_nothing, ("linearizable",)),
    Mutation("a session's read waits for what the session knows", RaftReplica, "answer_read",
             _ignores_the_session, ("read_your_writes", "monotonic_reads", "bounded_staleness")),
)  # fmt: skip


@pytest.mark.parametrize("mutation", MUTATIONS, ids=lambda mutation: mutation.rule)
def test_without_the_rule_a_promise_is_seen_to_break(
    mutation: Mutation, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Removing a rule of the protocol breaks at least one of the guarantees it protects."""
    original = getattr(mutation.owner, mutation.name)
    monkeypatch.setattr(mutation.owner, mutation.name, mutation.without(original))
    for seed in range(SEEDS_MAX):
        broken = {breach.promise for breach in play_seed(mutation.policy, seed).broken}
        if broken & set(mutation.promises):
            return
    pytest.fail(f"{SEEDS_MAX} runs, and no judge noticed.")


def _returns(value: Any) -> Callable[[Any], Any]:
    return lambda _: lambda *arguments: value


def _after(change: Callable[[Any], Any]) -> Callable[[Any], Any]:
    """Return a mutation that changes the object before the method runs."""

    def without(original: Any) -> Any:
        def method(self: Any, *arguments: Any) -> Any:
            change(self)
            return original(self, *arguments)

        return method

    return without


def _trusts_todays_timeout(_: Any) -> Any:
    return lambda self: self.may_lease and self.trusts_leader()


def _has_no_barrier(original: Any) -> Any:
    def obstacle(self: Replica, request: Any) -> Any:
        found = original(self, request)
        return None if found and found[0] == "commit" else found

    return obstacle


def _proves_no_named_read(original: Any) -> Any:
    return lambda self, source, request: (
        original(self, source, request) if request.leader_only else self.replica.answer_read(source, request)
    )


STAGED: dict[str, tuple[type, str, Callable[[Any], Any], Callable[[], None]]] = {
    "a vote survives a crash": (
        RaftReplica, "crash", _forgets_its_vote,
        test_roles.test_a_vote_survives_a_crash),
    "a copy counts once it's on disk": (
        Follower, "on_append_entries", _replies_before_the_flush,
        test_roles.test_follower_answers_once_flushed),
    "only a majority proves a leader": (
        RaftLeader, "_confirm", _believes_any_one,
        awkward.test_a_minority_proves_no_leader),
    "a retry is the same operation": (
        Leader, "on_client_request", _appends_every_retry,
        test_leading.test_retry_is_recognised_and_not_appended_twice),
    "a hand-over ends the lease": (
        RaftLeader, "_maybe_hand_over", _keeps_its_lease,
        awkward.test_a_leader_that_hands_over_gives_up_its_lease),
    "an older term's copies don't count": (
        Leader, "reached_index", _counts_copies_of_an_older_term,
        awkward.test_semi_sync_counts_no_copies_of_an_older_terms_entry),
    "a deleted key has a version": (
        RaftReplica, "_take_effect", _forgets_what_was_deleted,
        awkward.test_who_has_seen_that_nothing_is_there_does_not_see_it_come_back),
    "a new leader first applies its log": (
        RaftLeader, "vouched_us", _vouches_at_once,
        awkward.test_a_new_leader_vouches_for_nothing_before_it_shows_what_it_took_over),
    "a refused attempt stays refused": (
        RaftReplica, "_is_first_copy", _returns(True),
        awkward.test_a_try_that_was_refused_is_not_carried_out_later),
    "members count from their append": (
        Replica, "use_members", _returns(None),
        test_roles.test_members_are_in_force_from_their_append_until_they_are_truncated),
    "one change at a time": (
        RaftLeader, "_change_members", _after(lambda self: setattr(self.replica, "members_index", 0)),
        test_leading.test_one_change_of_members_waits_for_the_other),
    "a change waits for the term's entry": (
        RaftLeader, "_change_members", _after(lambda self: setattr(self, "own_index", 0)),
        test_leading.test_a_new_leader_changes_no_members_before_an_entry_of_its_term_is_committed),
    "a learner catches up first": (
        Leader, "has_caught_up", _returns(True),
        test_leading.test_joiner_is_admitted_once_its_disk_is_level),
    "a lease is made of promises": (
        RaftLeader, "has_lease", _trusts_todays_timeout,
        awkward.test_a_lease_is_as_long_as_the_followers_promise),
    "a lease's end is stored": (
        RaftLeader, "has_lease", _trusts_todays_timeout,
        awkward.test_a_lease_that_has_run_out_does_not_come_back),
    "a promise outlasts the settings": (
        RaftReplica, "promise", _returns(None),
        awkward.test_a_promise_is_kept_when_settings_change),
    "a promise outlasts a crash": (
        RaftReplica, "recover", lambda _: Replica.recover,
        test_roles.test_a_promise_survives_a_crash),
    "a promotion waits for the lease": (
        RaftReplica, "promote", _after(lambda self: setattr(self, "promised_until_us", 0)),
        awkward.test_a_promoted_node_waits_for_the_old_leaders_lease_to_end),
    "a voter keeps its promise": (
        RaftReplica, "_ignores", _returns(False),
        awkward.test_a_voter_ignores_a_promoted_leader_while_it_has_promised_another),
    "an unanswered leader steps down": (
        RaftLeader, "_hears_majority", _returns(True),
        awkward.test_a_leader_that_hears_nobody_steps_down),
    "an answer counts from its arrival": (
        RaftLeader, "_hears_majority",
        lambda _: lambda self: self.confirmed_us is None or self.trusts_leader(),
        awkward.test_slow_answers_depose_no_leader),
    "a leader's trust isn't its lease": (
        RaftLeader, "trusts_leader", lambda original: lambda self: self.may_lease and original(self),
        awkward.test_pre_vote_protects_a_leader_after_a_failed_hand_over),
    "a term begins with its own entry": (
        Leader, "_append", lambda original: lambda self, entry: entry.kind == "noop" or original(self, entry),
        awkward.test_an_old_leaders_unacknowledged_write_does_not_come_back),
    "a stricter policy is a barrier": (
        Replica, "_obstacle", _has_no_barrier,
        awkward.test_a_read_waits_for_the_commit_when_the_policy_becomes_stricter),
    "a named leader proves itself": (
        Leader, "_on_read", _proves_no_named_read,
        awkward.test_a_read_that_names_the_leader_is_proved_too),
    "a lost hand-over is repeated": (
        Replica, "repeat_order", _returns(None),
        partial(test_failover.test_lost_order_to_take_over_is_repeated_where_people_decide, "primary")),
    "a lost hand-over is taken back": (
        Leader, "_end_hand_over", _returns(None),
        test_leading.test_leader_takes_writes_again_when_its_successor_never_took_over),
    "a session's token has a term": (
        Replica, "_has_replaced", _returns(False),
        partial(test_reads.test_a_session_learns_that_its_write_is_gone, True)),
    "a silent first follower is replaced": (
        Standbys, "_is_silent", _returns(False),
        test_policies.test_the_first_follower_in_the_list_counts_while_it_answers),
    "too few in sync refuse a write": (
        Standbys, "may_append", _returns(True),
        test_policies.test_in_sync_waits_for_all_that_keep_up_and_refuses_below_its_minimum),
    "semi-sync falls back": (
        Standbys, "_on_timeout", _returns(None),
        test_policies.test_a_timeout_lets_the_leader_go_on_without_followers),
    "a standby discards nothing": (
        Standby, "_first_difference", _returns(None),
        test_primary.test_an_old_primary_with_more_in_its_log_must_be_rewound),
    "a snapshot replaces no rewind": (
        Standby, "on_install_snapshot", lambda _: Follower.on_install_snapshot,
        test_snapshots.test_a_snapshot_is_no_way_around_a_rewind),
    "a snapshot recognises retries": (
        Replica, "snapshot", lambda original: lambda self: original(self)._replace(operations=()),
        partial(test_snapshots.test_a_retry_is_recognised_behind_the_snapshot, "none", "ok", True)),
    "a fence stops messages in flight": (
        Network, "_drop_unhandled", _returns(None),
        test_by_hand.test_a_fence_stops_what_was_already_sent_and_ends_with_a_restart),
}  # fmt: skip
"""For each rule: the method that has it, how to remove it, and the test that notices."""


@pytest.mark.parametrize("rule", STAGED)
def test_without_the_rule_its_staged_test_fails(rule: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """Each rule for a rare case has a test that fails without it."""
    owner, name, without, test = STAGED[rule]
    monkeypatch.setattr(owner, name, without(getattr(owner, name)))
    with pytest.raises(AssertionError):
        test()
