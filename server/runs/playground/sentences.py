"""The card's sentences about a write or a read, in the textbook's words.

A result stays on the card while the run goes on, so what happened is in the past tense.
"""

from __future__ import annotations

from dataclasses import replace

from server.observers.analysis.account import Account
from server.observers.analysis.answers import AwaitedFollowers
from server.observers.guarantees import Judges, Life
from server.observers.guarantees.findings import value_text
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.situations import ranking
from server.observers.narration import reasons
from server.observers.narration.operation_words import some, verb_for
from server.observers.narration.waiting import missing
from server.observers.narration.words import listed, opening
from server.simulator.cluster.phrases import EXACT, counted, duration, to_two_digits


def lost_with_it(others: int) -> str:
    """Return the sentence to append if other writes were lost at the same time."""
    return f" {counted(others, 'other write')} went with it." if others else ""


def without_ok(run: Context, write: Life) -> str:
    """Say why a write has no OK, and which situation is behind that."""
    found = ranking.in_the_way(replace(run, shard=write.shard), write)
    return " ".join([_without_ok(run.account, write), *(f"{each.card}." for each in found[:1])])


def _without_ok(account: Account, write: Life) -> str:
    obstacle = account.obstacle(write)
    because = reasons.obstacle(obstacle, write)
    why = because and f", because {because}"
    if write.outcome == "failed":
        return f"{opening(write.noun)} was refused{why}. It wasn't saved."
    if write.outcome == "unknown":
        waited = duration((write.returned_us or 0) - write.called_us)
        return f"The client gave up on {write.noun} after {waited}{why}. {_fate(account, write)}"
    if obstacle is None or obstacle.reason != "waiting" or (wait := obstacle.wait) is None:
        return f"{opening(write.noun)} has no answer{why}."
    if wait.is_for_itself:
        return f"{wait.leader} has {write.noun}, but {reasons.stuck(wait)}."
    if wait.timeout_us:
        timeout = duration(wait.timeout_us, EXACT)
        return f"{wait.leader} has {write.noun}, but it waits up to {timeout} for {missing(wait)}."
    says = f"{wait.leader} has {write.noun}, but it can't say OK without {missing(wait)}."
    if _may_show_on_followers_first(account, wait, write.shard):
        return f"{says} Until then, {wait.leader} hides it from readers."
    return says


def _may_show_on_followers_first(account: Account, wait: AwaitedFollowers, shard: int) -> bool:
    """Return whether a majority commits a write, which followers then show, while its leader still waits."""
    if not account.family.has_elections or account.setting("replication", wait.leader) != "sync":
        return False
    has_majority = len(account.running(shard)) >= account.votes_needed(shard)
    return has_majority and wait.needed >= account.votes_needed(shard)


def is_saved(write: Life) -> bool:
    """Return whether a write is committed, and in the log that counts."""
    return write.present > 0 and any(record.committed_us is not None for record in write.records)


def _fate(account: Account, write: Life) -> str:
    """Say what has become of a write whose client gave up."""
    having = account.having(write)
    if not having:
        return "No node has it, but the client can't tell."
    if is_saved(write):
        who = some(having, f"{len(having)} nodes")
        return f"It was saved anyway: {who} {verb_for('have', having)} it."
    return "It may or may not have been saved."


def recovery(account: Account, write: Life) -> str:
    """Say that a waiting write gets its OK by itself, from the account of a run in which it has."""
    waited = duration(to_two_digits((write.returned_us or 0) - write.called_us))
    says = f"If you change nothing, {write.noun} gets its OK after about {waited}"
    if (grounds := account.confirmations.get(write.operation)) is None:
        return f"{says}."
    if not grounds.followers and grounds.reason == "policy":
        return f"{says}, from {grounds.node}."
    if not grounds.followers:
        return f"{says}, when {grounds.node} stops waiting for a copy."
    if account.setting("agent-sync"):
        return f"{says}, when {grounds.node}'s agent picks {listed(grounds.followers)} instead."
    return f"{says}, when {grounds.node} only needs {listed(grounds.followers)}."


def stale(read: Life, missed: Life, reason: str = "") -> str:
    """Say which write a read missed, and the `reason` if that's more than lag."""
    node, leader = read.answered_by, missed.confirmed_by or "the leader"
    return (
        f"{node} answered {value_text(read.key, read.result)}, although {leader} had already said OK to "
        f"{missed.noun}. "
    ) + (reason or f"{node} hadn't applied it yet.")


def fresh(read: Life, write: Life, ahead_us: int) -> str:
    """Say why a follower's answer was fresh: it had applied the write this long before."""
    return (
        f"{read.answered_by} answered {duration(ahead_us)} after it had applied {write.noun}. Until then, "
        "it would have given you the old value."
    )


def instead(judges: Judges, operation: Life, missed: Life | None) -> str:
    """Say what became of an operation in a replay, as a clause. `missed` is the write that a read missed."""
    noun = operation.noun if operation.is_mutation else "the read"
    waited = duration((operation.returned_us or 0) - operation.called_us)
    if operation.outcome == "failed":
        return f"{noun} is refused"
    if operation.outcome != "ok" and operation.is_mutation:
        how = "keeps waiting" if operation.outcome == "pending" else "gives up waiting"
        return f"the client never gets an OK for {noun}: it {how}"
    if operation.outcome != "ok":
        return "the read gets no answer at all, rather than an old one"
    if operation.is_mutation:
        copies = (each for record in operation.records for each in record.copies.items())
        holders = sorted({node for node, copy in copies if copy.gone_us is None})
        kept = f"but only {holders[0]} has it" if len(holders) == 1 else f"and {listed(holders)} have it"
        return f"{noun} gets its OK after {waited}" + (f", {kept}" if holders else "")
    answer = value_text(operation.key, operation.result)
    if missed is not None and not (
        missed.is_acknowledged and (missed.returned_us or 0) <= operation.called_us
    ):
        return f"the read is sent before {missed.noun} gets its OK, so {answer} is a fair answer"
    return f"{operation.answered_by} answers {answer} after {waited}"
