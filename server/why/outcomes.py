"""Turns what somebody asks about into an outcome: its words, and a test that another run can pass or fail."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass, replace

from server.account.answers import Grounds
from server.cluster import commands, events
from server.cluster.events import Event
from server.cluster.messages import entries_of
from server.cluster.phrases import capital, duration
from server.guarantees import Life
from server.guarantees.findings import value_text
from server.language import compile_condition
from server.narration import reasons
from server.narration.words import listed, opening
from server.run.rerun import Rerun
from server.run.run import Run

GRACE_US = 15_000_000
"""An event that comes this much later in another run still counts: a delay prevents nothing."""


@dataclass(frozen=True, slots=True)
class AskedOutcome:
    """Something that has happened in a run."""

    rule: str
    """One sentence about how the cluster got there; it may be empty."""
    result: str
    happens: Callable[[Rerun], bool]
    until_us: int
    """The moment at which another run is tested."""
    began_us: int = 0
    """When its story begins. Faults that were over by then are the last to be suspected."""
    grace_us: int = 0
    sequence: int | None = None
    """The event that it is, if it's one. Later commands can't have caused it."""
    fixed_us: int = 0
    """Everything before this moment had an outcome of its own, such as an earlier failover."""
    condition: str = ""
    """A condition that has to watch the other run from its start, in place of `happens`."""
    is_unremarkable: bool = False
    """True if no setting is worth naming for it."""
    operation: int | None = None
    """The read or write that it's about."""


def of_news(run: Rerun) -> AskedOutcome:
    """Return the outcome that the summary tells."""
    news, account = run.summarizer.news, run.account
    number = next(reversed(news.lost), news.operation if news.subject == "operation" else None)
    if (operation := run.judges.life(number or 0)) is not None:
        return of_operation(run, operation)
    if news.subject == "event" and news.event is not None:
        return of_event(run, news.event)
    shards = range(account.cluster.shard_count)
    changed = [each for each in shards if [account.leader(each)] != news.leaders[each : each + 1]]
    troubled = [each for each in shards if account.vacancy(each) or account.rivals(each)]
    if troubled or changed or not news.action:
        return of_leadership(run, [*troubled, *changed, 0][0])
    outcome = of_event(run, news.action[-1])
    if len(shards) > 1:
        return replace(outcome, rule="", result="Every shard still has a leader.")
    return replace(outcome, rule=reasons.tenure(account), result=f"So {account.leader()} is the leader.")


def of_condition(run: Rerun, text: str) -> AskedOutcome:
    """Return the outcome that a condition holds now, in the words of what it's mainly about."""
    condition, words = compile_condition(text), set(re.findall(r"[a-z_]+", text))
    newest = list(reversed(run.judges.ledger.lives.values()))
    subjects = []
    if number := re.search(r"\bop\((\d+)\)", text):
        subjects += [each for each in newest if each.operation == int(number[1])]
    if words & {"lost", "durable"}:
        subjects += [each for each in newest if each.operation in run.judges.lost]
    if "last_read" in words or "last_write" in words:
        subjects += [each for each in newest if each.is_mutation != ("last_read" in words)]
    if "stale" in words:
        subjects += [each for each in newest if is_stale(run, each)]
    told = of_operation(run, subjects[0]) if subjects else None
    if (
        told is None
        and run.account.family.has_log
        and re.search(r"(?<![.\w])(leaders?|term|available)\b(?![.()])", text)
    ):
        told = of_leadership(run, 0)
    rule, result = (told.rule, told.result) if told else ("", f"So “{condition.text}” holds.")
    watched = text if condition.watched else ""
    return AskedOutcome(rule, result, lambda other: other.holds(condition), run.now_us, condition=watched)


# --- leaders ---


def of_leadership(run: Rerun, shard: int) -> AskedOutcome:
    """Return the outcome that a shard has no leader, two, or the one that it has."""
    account = run.account
    if (vacancy := account.vacancy(shard)) is not None:
        lost = reasons.defeat(account) if vacancy.reason == "by hand" else ""

        def is_vacant(other: Rerun) -> bool:
            found = other.account.vacancy(shard)
            is_alike = not lost or reasons.defeat(other.account) == lost
            return found is not None and found.is_stuck >= vacancy.is_stuck and is_alike

        result = f"{capital(reasons.no_leader(vacancy))}."
        return AskedOutcome(reasons.departure(account, shard), result, is_vacant, run.now_us, run.now_us)
    leader, since_us = account.leadership.newest[shard]
    if rivals := account.rivals(shard):
        rule = f"{leader} has taken over, but nothing has told {listed(rivals)} to step down."
        result = f"So {listed(sorted([leader, *rivals]))} each act as the leader."
        return AskedOutcome(
            rule, result, lambda other: bool(other.account.rivals(shard)), run.now_us, since_us
        )
    started = account.newest(events.LeaderStarted, leader, shard)
    assert started is not None
    return _of_takeover(run, started)


def _of_takeover(run: Rerun, started: events.LeaderStarted) -> AskedOutcome:
    takeover, shard = run.account.takeovers[started.sequence], started.shard
    earlier = (run.event(each) for each in run.account.takeovers if each < started.sequence)
    before = [each for each in earlier if isinstance(each, events.LeaderStarted) and each.shard == shard]
    fixed_us = before[-1].at_us if before else 0

    def happens(other: Rerun) -> bool:
        account = other.account
        newest = account.newest(events.LeaderStarted, None, shard)
        if newest is None or newest.how != started.how or newest.at_us < fixed_us:
            return False
        found = account.takeovers[newest.sequence]
        # A promotion in place of a dead leader is another outcome than a second leader.
        is_alike = takeover.reason != "promoted" or found.was_vacant == takeover.was_vacant
        if takeover.reason == "timed out":
            return (found.node, found.reason) == (takeover.node, takeover.reason)
        return is_alike and found.old == takeover.old

    at_us, is_first = started.at_us, takeover.reason == "initial"
    return AskedOutcome(
        *reasons.takeover(takeover), happens, at_us, at_us, GRACE_US, started.sequence, fixed_us, "", is_first
    )


# --- operations ---


def of_operation(run: Rerun, operation: Life) -> AskedOutcome:
    """Return the outcome of a read or a write so far."""
    fate, is_written = _fate(run, operation), operation.is_acknowledged and bool(operation.records)
    lacking = set(run.account.lacking(operation)) if is_written and fate != "lost" else set()

    def happens(other: Rerun) -> bool:
        own = other.counterpart(operation)
        return own is not None and _fate(other, own) == fate and lacking <= set(other.account.lacking(own))

    grace_us = GRACE_US if fate.startswith(("lost", "no result")) else 0
    return AskedOutcome(
        *_words(run, operation),
        happens,
        run.now_us,
        operation.called_us,
        grace_us,
        is_unremarkable=fate in ("under way", "read"),
        operation=operation.operation,
    )


def is_stale(run: Run, read: Life) -> bool:
    """Return whether an operation is a read that missed an acknowledged write."""
    return (judgement := run.judges.read(read.operation)) is not None and judgement.stale


def _fate(run: Run, operation: Life) -> str:
    """Return what has become of an operation, without the details that chance decides."""
    if operation.operation in run.judges.lost:
        return "lost"
    if operation.outcome != "ok":
        obstacle = run.account.obstacle(operation)
        if operation.outcome == "pending" and not (obstacle and obstacle.is_stuck):
            return "under way"
        # Without the crash before it, a promotion leaves an old leader, where writes hang for another reason.
        rivals = run.account.rivals(operation.shard) if run.account.rules.chooser == "manual" else []
        return f"no result: {obstacle and (obstacle.reason, obstacle.detail, obstacle.node in rivals)}"
    if not operation.is_mutation:
        judgement = run.judges.read(operation.operation)
        return (
            "stale"
            if is_stale(run, operation)
            else "misses a loss"
            if judgement and judgement.lost_label
            else "read"
        )
    grounds = run.account.confirmations.get(operation.operation)
    return "written" if grounds is None else f"{grounds.reason} {bool(grounds.followers)}"


def _words(run: Rerun, operation: Life) -> tuple[str, str]:
    account, judges, noun = run.account, run.judges, operation.noun
    if (loss := judges.ledger.losses.get(operation.operation)) is not None:
        return reasons.loss(loss, noun)
    if operation.operation in judges.lost:
        return judges.lost[operation.operation], opening(f"{noun} is lost.")
    if operation.outcome != "ok":
        because = reasons.obstacle(account.obstacle(operation), operation)
        results = {"pending": "has no answer yet", "failed": "was refused", "unknown": "got no answer"}
        rule = reasons.sentence(because) if because else "Messages and disks take time."
        return rule, f"So {noun} {results[operation.outcome]}."
    if not operation.is_mutation:
        return _read_words(run, operation)
    grounds: Grounds | None = account.confirmations.get(operation.operation)
    rule = reasons.confirmed(grounds, noun) if grounds else ""
    if not operation.records:
        return rule, f"The OK took {duration((operation.returned_us or 0) - operation.called_us)}."
    having, lacking = account.having(operation), account.lacking(operation)
    but = f", but not on {listed(lacking, 'or')}" if lacking and having else ""
    return rule, opening(f"{noun} is on {listed(having or ['no node'])}{but}.")


def _read_words(run: Rerun, read: Life) -> tuple[str, str]:
    judgement, node = run.judges.read(read.operation), read.answered_by
    got = f"So the read returned {value_text(read.key, read.result)}"
    is_alone = run.account.family.has_log or bool(run.account.takeovers)
    source = f"{node} answered from {'its own copy' if is_alone else 'the copies that it heard from'}"
    if judgement is not None and judgement.stale:
        return f"{source}, which didn't show {judgement.missed_label} yet.", f"{got}, which is out of date."
    if judgement is not None and judgement.lost_label:
        return f"{source}, and {judgement.lost_label} had been lost.", f"{got}."
    return f"{source}, which had every acknowledged write to that key.", f"{got}."


# --- single events ---

_ANY_NODE = (events.PreVoteStarted, events.ElectionStarted, events.VoteGranted, events.VoteCounted)
"""Events whose node a random timer picks."""


def of_event(run: Rerun, event: Event) -> AskedOutcome:
    """Return the outcome that an event is, or is a step of."""
    if (operation := run.judges.life(operation_in(run, event) or 0)) is not None:
        return of_operation(run, operation)
    if isinstance(event, events.LeaderStarted) and run.account.family.has_log:
        return _of_takeover(run, event)
    chain = run.why(event.sequence)
    told = [
        link["plain"]
        for link in chain[:-1]
        if run.caption_of(link["sequence"]) and link["at_us"] == event.at_us
    ]
    given_us = max((each.at_us for each in run.commands if each.at_us <= event.at_us), default=0)
    likeness = _likeness(event)

    def happens(other: Rerun) -> bool:
        trace = other.simulation.trace
        return any(
            type(each) is type(event) and each.at_us >= given_us and _likeness(each) == likeness
            for each in trace
        )

    own = run.caption_of(event.sequence) or chain[-1]["plain"]
    rule, result = [_sentences(told[-1])[0] if told else "", *_sentences(own)[:2]][-2:]
    grace_us = GRACE_US if given_us < event.at_us else 0
    return AskedOutcome(
        rule, result, happens, event.at_us, event.at_us, grace_us, event.sequence, is_unremarkable=True
    )


def _sentences(text: str) -> list[str]:
    return re.split(r'(?<=\.) (?=(?:[^"]*"[^"]*")*[^"]*$)', text)


def operation_in(run: Run, event: Event) -> int | None:
    """Return the operation that an event has lost, or is about."""
    if (lost := run.write_lost_at(event.sequence)) is not None:
        return lost
    if isinstance(event, events.ReplicationStopped):
        return None
    if isinstance(event, events.MessageDelivered | events.MessageDropped):
        # The caption about a request that's stuck begins with any message.
        asked = (run.judges.ledger.lives[each] for each in reversed(run.account.asked))
        return next((each.operation for each in asked if _fate(run, each) != "under way"), None)
    parts = [event, getattr(event, "entry", None)]
    if isinstance(event, events.MessageSent):
        parts += [event.message, *entries_of(event.message)]
    return next(filter(None, (getattr(part, "operation", None) for part in parts)), None)


def _likeness(event: Event) -> object:
    """Return what an event has in common with the same event of another run."""
    if isinstance(event, events.CommandAccepted):
        return (
            replace(event.command, changes=())
            if isinstance(event.command, commands.SetParameter)
            else event.command
        )
    if isinstance(event, events.MessageSent):
        return event.message.kind
    fields = ("node", "source", "target", "reason", "step", "setting", "region")
    return () if isinstance(event, _ANY_NODE) else tuple(getattr(event, name, None) for name in fields)
