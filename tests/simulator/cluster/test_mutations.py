"""Mutation tests: remove the protocol's rules from the code, one at a time, and play random faults until a
judge notices a broken guarantee. `test_explore` checks that no judge objects while the rules are in place.

Random faults seldom hit the cases that some rules are for. Each of these has a staged test, which must fail
without it: see `mutation_test` at the end of the other files.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

import pytest

from server.runs.explore import play_seed
from server.simulator.cluster.messages import AppendEntries, RequestVote, Seen
from server.simulator.cluster.protocols.follower import Follower
from server.simulator.cluster.protocols.leader import Leader
from server.simulator.cluster.protocols.votes.candidate import Candidate
from server.simulator.cluster.protocols.votes.leader import RaftLeader
from server.simulator.cluster.protocols.votes.replica import RaftReplica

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


def _takes_what_follows_nothing(original: Any) -> Any:
    def on_append_entries(self: Follower, source: str, message: AppendEntries) -> None:
        log, previous = self.replica.log, message.previous_index
        if previous <= log.last_index:
            message = message._replace(previous_term=log.term_at(previous))
        original(self, source, message)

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
