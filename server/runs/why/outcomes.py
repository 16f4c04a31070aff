"""Turns what somebody asks about into an outcome: its mechanism, and a test for another run."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, replace

from server.observers.analysis.answers import Vacancy
from server.observers.analysis.subject import orphan
from server.observers.guarantees import Life
from server.observers.language import compile_condition, parse
from server.observers.mechanisms import diagnoses
from server.observers.mechanisms.catalogue import Diagnosis, Mechanism
from server.observers.mechanisms.clauses import Clause
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.faults import ABOUT_FOLLOWERS, ABOUT_THE_LEADER
from server.observers.mechanisms.leaders import is_backed
from server.observers.mechanisms.situations import failover_wait, ranking
from server.observers.mechanisms.situations.situation import Bar, Situation
from server.observers.mechanisms.waits import wait_of
from server.observers.narration import reasons
from server.runs.run.rerun import Rerun
from server.runs.run.run import Run
from server.simulator.cluster import commands, events
from server.simulator.cluster.events import Event
from server.simulator.cluster.messages import entries_of
from server.simulator.cluster.phrases import capital

GRACE_US = 15_000_000
"""An event that comes this much later in another run still counts: a delay prevents nothing."""


@dataclass(frozen=True, slots=True)
class AskedOutcome:
    """Something that has happened in a run."""

    diagnosis: Diagnosis | None
    """The mechanism behind it, if the catalogue has one."""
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
    operation: int | None = None
    """The read or write that it's about."""
    reason: str = ""
    """The account's own sentence about it, for want of a mechanism."""
    shard: int | None = None
    """The shard to name, if the question was about the whole cluster."""
    presumes_traffic: bool = False
    """True if the traffic is no cause, although the write wouldn't exist without it."""
    bars: Sequence[Bar] = ()
    """The waits that its situation draws."""
    effect: str = "led to this"
    """Ends the sentence that names two causes, each of which is enough by itself."""

    @property
    def mechanism(self) -> Mechanism | None:
        """The mechanism behind it, unless that's too plain to have a name."""
        return self.diagnosis.mechanism if self.diagnosis and self.diagnosis.mechanism.name else None

    def clauses(self, on_card: Collection[str] = ()) -> list[Clause]:
        """Return the clauses to tell. If the card has any of them, return others from the longer story."""
        if self.diagnosis is None:
            return [Clause(self.reason)]
        clauses = list(self.diagnosis.story.clauses)
        longer = self.diagnosis.story.longer or clauses
        if any(each.text in on_card for each in longer):
            others = (replace(each, text=each.short or each.text) for each in longer)
            clauses = [each for each in others if each.text not in on_card] or clauses
        if any(each.role == "grounds" for each in clauses):  # These name the mode too.
            clauses = [each for each in clauses if each.role != "mode"]
        return clauses[: diagnoses.SENTENCES_MAX]

    def told(self, run: Run, on_card: Collection[str] = ()) -> list[str]:
        """Return the sentences of `clauses`, in the system's words."""
        texts = [each.text for each in self.clauses(on_card)]
        if self.diagnosis and self.shard is not None and run.account.cluster.shard_count > 1:
            texts[0] = f"Shard {self.shard}: {texts[0]}"
        return [run.system.wording.say(each) for each in texts]


def context(run: Run, shard: int = 0) -> Context:
    """Return what the mechanisms may read of a run."""
    return Context(run.account, run.system, run.now_us, shard)


def of_news(run: Run) -> AskedOutcome:
    """Return the outcome that the summary tells."""
    news, account = run.summarizer.news, run.account
    number = news.operation
    if news.lost:
        number = next(reversed(news.lost))
    if (operation := run.judges.life(number or 0)) is not None:
        # The summary of a loss ends with how long writes stopped, so the bars split that up.
        fate = of_operation(run, operation)
        stop = failover_wait.of_traffic(context(run)) if news.lost else None
        return replace(fate, bars=stop.bars) if stop else fate
    if news.subject == "event" and news.event is not None:
        found = ranking.after_event(context(run), news.event)
        is_later = found and found.card and not ranking.of_event(context(run), news.event)
        return _of_trouble(run, found) if found and is_later else of_event(run, news.event)
    if (outcome := _of_situation(run)) is not None:
        return outcome
    shards, newest = range(account.cluster.shard_count), account.leadership.newest
    troubled = [each for each in shards if account.vacancy(each) or account.rivals(each)]
    changed = [each for each in shards if _has_new_leader(run, each)]
    if troubled or changed or not news.action:
        shard = troubled[0] if troubled else max(changed or shards, key=lambda it: newest[it][1])
        outcome = of_leadership(run, shard)
        return replace(outcome, shard=shard) if len(shards) > 1 else _with_own_write(run, outcome)
    action = of_event(run, news.action[-1])
    told = {each: it for each in shards if (it := diagnoses.of_action(context(run, each), news.action))}
    # One shard's follower is another's leader, and what happened to a leader matters more.
    shard = min(told, key=lambda each: told[each].mechanism in ABOUT_FOLLOWERS, default=0)
    return _of_aftermath(run, replace(action, diagnosis=told.get(shard)), shard)


def _of_situation(run: Run) -> AskedOutcome | None:
    """Return the stop of the writes that the summary tells, or the trouble of a follower that's back."""
    account = run.account
    if account.is_sharded or account.rivals() or not (found := ranking.of_cluster(context(run))):
        return None
    if promotion := account.promotion(0):
        return of_event(run, promotion)
    if found[0].bars and (stop := account.measures.stop):
        diagnosis = diagnoses.with_takeover(context(run), found[0], stop.started)
        return replace(_of_takeover(run, stop.started), diagnosis=diagnosis, bars=found[0].bars)
    moved = {getattr(each, "node", "") for each in run.summarizer.news.action}
    trouble = next((each for each in found if each.card and moved.intersection(each.subject.nodes)), None)
    return _of_trouble(run, trouble) if trouble and account.leader() else None


def _of_trouble(run: Run, trouble: Situation) -> AskedOutcome:
    """Return the outcome that some followers are in a situation."""
    mechanism, nodes = trouble.long.mechanism, trouble.subject.nodes

    def happens(other: Rerun) -> bool:
        found = ranking.of_followers(
            context(other), {*nodes} & {*other.account.placed[0]}, other.account.leader() or ""
        )
        return other.account.leader() is not None and any(each.long.mechanism is mechanism for each in found)

    return AskedOutcome(trouble.long, happens, run.now_us)


def of_vacancy_after(run: Run, event: Event) -> AskedOutcome | None:
    """Return the lack of a leader, if an event is the last leader's failure and nobody has taken over."""
    account = run.account
    if not isinstance(event, events.NodeKilled | events.NodePaused) or not account.family.has_log:
        return None
    if account.cluster.shard_count > 1 or not account.vacancy():
        return None
    if account.leadership.newest.get(0, ("",))[0] != event.node:
        return None
    return _with_own_write(run, of_leadership(run, 0))


def _with_own_write(run: Run, outcome: AskedOutcome) -> AskedOutcome:
    """Return a vacancy or a takeover together with the fate of the person's write, if it decides that."""
    found = orphan(run.account)
    if found is None or outcome.diagnosis is None or (found.successor and run.account.rivals()):
        return outcome

    def happens(other: Rerun) -> bool:
        own = other.counterpart(found.write)
        return own is not None and own.operation not in other.judges.lost and outcome.happens(other)

    diagnosis = diagnoses.with_own_write(context(run), outcome.diagnosis)
    return replace(outcome, diagnosis=diagnosis, happens=happens, operation=found.write.operation)


def _of_aftermath(run: Run, action: AskedOutcome, shard: int) -> AskedOutcome:
    """Return the outcome that a fault or a repair has left a shard's leader in place, with its troubles."""
    diagnosis, troubles = action.diagnosis, _leader_troubles(run, shard)

    def has_troubles(other: Rerun) -> bool:
        shared = troubles & {*other.account.placed.get(shard, ())}  # A node may never have been added.
        return not troubles or (bool(shared) and shared <= _leader_troubles(other, shard))

    if troubles and diagnosis is not None and diagnosis.mechanism in ABOUT_THE_LEADER:
        # An earlier fault may be behind those troubles, and the last one may have changed nothing.
        return AskedOutcome(diagnosis, has_troubles, run.now_us, run.now_us, shard=shard)
    return replace(action, shard=shard, happens=lambda other: action.happens(other) and has_troubles(other))


def _leader_troubles(run: Run, shard: int) -> set[str]:
    """Return the leader if it may be replaced, or else the running nodes that it can't reach."""
    if (leader := run.account.leader(shard)) is None:
        return set()
    apart = {node for node in run.account.running(shard) if run.account.trouble(leader, node)}
    return apart if is_backed(context(run, shard), leader) else {leader}


def _has_new_leader(run: Run, shard: int) -> bool:
    """Return whether a node has taken over since the last fault or repair, even if it led before, too."""
    news = run.summarizer.news
    if [run.account.leader(shard)] != news.leaders[shard : shard + 1]:
        return True
    started = run.account.newest(events.LeaderStarted, run.account.leader(shard), shard)
    return bool(started and news.action and started.sequence > news.action[0].sequence)


def of_condition(run: Run, text: str) -> AskedOutcome:
    """Return the outcome that a condition holds now, in the words of what it's mainly about."""
    condition, told = compile_condition(text), None
    if (operation := _operation_named(run, text)) is not None:
        told = of_operation(run, operation)
    elif run.account.family.has_log and re.search(_ABOUT_LEADERS, text):
        told = of_leadership(run, 0)
    return AskedOutcome(
        told.diagnosis if told else None,
        lambda other: other.holds(condition),
        run.now_us,
        condition=text if condition.watched else "",
        reason=told.reason if told else "",
    )


_ABOUT_LEADERS = r"(?<![.\w])(leaders?|term|available)\b(?![.()])"


def _operation_named(run: Run, condition: str) -> Life | None:
    """Return the operation that a condition is mainly about."""
    words = set(re.findall(r"[a-z_]+", condition))
    newest = list(reversed(run.judges.ledger.lives.values()))
    subjects = []
    if number := re.search(r"\bop\((\d+)\)", condition):
        subjects += [each for each in newest if each.operation == int(number[1])]
    if words & {"lost", "durable"}:
        subjects += [each for each in newest if each.operation in run.judges.lost]
    if "last_read" in words:
        subjects += [each for each in newest if not each.is_mutation]
    elif "last_write" in words:
        subjects += [each for each in newest if each.is_mutation]
    if "stale" in words:
        subjects += [each for each in newest if is_stale(run, each)]
    return subjects[0] if subjects else None


# --- leaders ---


def of_leadership(run: Run, shard: int) -> AskedOutcome:
    """Return the outcome that a shard has no leader, two, or the one that it has."""
    account = run.account
    if account.vacancy(shard) is not None:
        return _of_vacancy(run, shard)
    leader, since_us = account.leadership.newest[shard]
    started = account.newest(events.LeaderStarted, leader, shard)
    assert started is not None
    if count := len(account.rivals(shard)):

        def happens(other: Rerun) -> bool:
            # Without C's promotion, an earlier one may leave two leaders too, but C isn't one of them.
            is_same = (
                started.how != "promoted" or other.account.leadership.newest.get(shard, ("",))[0] == leader
            )
            return is_same and len(other.account.rivals(shard)) >= count

        return AskedOutcome(diagnoses.of_rivals(context(run, shard)), happens, run.now_us, since_us)
    return _of_takeover(run, started)


def _of_vacancy(run: Run, shard: int) -> AskedOutcome:
    vacancy, diagnosis = run.account.vacancy(shard), diagnoses.of_vacancy(context(run, shard))
    assert vacancy is not None
    defeat = reasons.defeat(run.account) if vacancy.reason == "by hand" else ""
    kind, last = _kind_of(run, vacancy), run.account.leadership.newest.get(shard, ("",))[0]

    def happens(other: Rerun) -> bool:
        found = other.account.vacancy(shard)
        if found is None or (defeat and reasons.defeat(other.account) != defeat):
            return False
        if vacancy.is_stuck and vacancy.reason != "manual":
            return _kind_of(other, found) == kind
        is_alike = found.reason == "manual" or vacancy.reason != "manual"
        return is_alike and other.account.leadership.newest.get(shard, ("",))[0] == last

    reason = f"{capital(reasons.no_leader(vacancy))}."
    return AskedOutcome(diagnosis, happens, run.now_us, run.now_us, reason=reason)


def _kind_of(run: Run, vacancy: Vacancy) -> str:
    """Return what a lasting vacancy has in common with the same one in another run."""
    if vacancy.reason != "no majority":
        return vacancy.reason
    stopped = [node for node in vacancy.needs if run.account.state(node) != "up"]
    return f"no majority without {stopped}"


_PLANNED = ("handed over", "shutdown")


def _of_takeover(run: Run, started: events.LeaderStarted) -> AskedOutcome:
    shard, takeover = started.shard, run.account.takeovers[started.sequence]
    before = run.account.timeline.last(events.LeaderStarted, before=started.sequence, shard=shard)
    fixed_us = before.at_us if before else 0
    diagnosis = diagnoses.of_takeover(context(run), started)
    # If somebody chose this node, it's another outcome when another node wins.
    request = run.account.timeline.last(
        events.AgentDecided, before.sequence if before else -1, reason="failover", other=started.node
    )
    is_moved = started.how == "appointed" and takeover.reason in ("promoted", "rebalanced")
    is_chosen = takeover.reason == "timed out" or request is not None or is_moved

    def happens(other: Rerun) -> bool:
        newest = other.account.newest(events.LeaderStarted, None, shard)
        if newest is None or newest.how != started.how or (before and newest.at_us <= fixed_us):
            return False
        found = other.account.takeovers[newest.sequence]
        if is_chosen:
            return (found.node, found.reason) == (takeover.node, takeover.reason)
        # A promotion in place of a dead leader is another outcome than a second leader.
        is_other = (found.node, found.was_vacant) != (takeover.node, takeover.was_vacant)
        if takeover.reason == "promoted" and is_other:
            return False
        is_as_planned = (found.reason in _PLANNED) == (takeover.reason in _PLANNED)
        return is_as_planned and found.old == takeover.old

    return AskedOutcome(
        diagnosis, happens, started.at_us, started.at_us, GRACE_US, started.sequence, fixed_us
    )


# --- operations ---


def of_operation(run: Run, operation: Life) -> AskedOutcome:
    """Return the outcome of a read or a write so far."""
    diagnosis = diagnoses.of_operation(context(run), operation)
    fate, lacking = _fate(run, operation), {}
    if fate != "lost" and diagnoses.of_slowness(context(run, operation.shard), operation):
        return _of_slow_write(run, operation, diagnosis)
    result = ranking.of_write(context(run, operation.shard), operation)
    if result and result.long.mechanism.name:
        return _of_delayed_write(run, operation, diagnosis, result)
    is_kept = operation.is_acknowledged and fate != "lost"
    is_traffic = run.account.timeline.last(events.OperationStarted, operation=operation.operation) is None
    if is_kept and operation.records:
        lacking = _lacking(run, operation)

    def is_alike(node: str, theirs: dict[str, bool]) -> bool:
        return node in theirs and (theirs[node] or not lacking[node])

    def happens(other: Rerun) -> bool:
        own = other.counterpart(operation)
        if own is None or _fate(other, own) != fate:
            return False
        theirs = _lacking(other, own) if lacking else {}
        shared = lacking.keys() & other.account.placed[own.shard].keys()  # A node may never have been added.
        return not lacking or (bool(shared) and all(is_alike(node, theirs) for node in shared))

    return AskedOutcome(
        diagnosis,
        happens,
        run.now_us,
        operation.called_us,
        GRACE_US if fate == "lost" or (operation.outcome != "ok" and fate != "under way") else 0,
        operation=operation.operation,
        reason=_reason(run, operation),
        presumes_traffic=is_traffic and (is_kept or bool(run.account.awaited(operation))),
        bars=result.bars if result else (),
    )


def _of_delayed_write(run: Run, write: Life, diagnosis: Diagnosis | None, result: Situation) -> AskedOutcome:
    """Return the outcome that a write had to wait for a leader, or to look for it."""

    def happens(other: Rerun) -> bool:
        own = other.counterpart(write)
        found = own and ranking.of_write(context(other, own.shard), own)
        return own is not None and (
            own.outcome != "ok" or bool(found and found.long.mechanism is result.long.mechanism)
        )

    outcome = AskedOutcome(diagnosis, happens, run.now_us, write.called_us, operation=write.operation)
    return replace(outcome, bars=result.bars, presumes_traffic=True)


def _of_slow_write(run: Run, write: Life, diagnosis: Diagnosis | None) -> AskedOutcome:
    """Return the outcome that a write is slow. It still is if a third of the extra time remains."""
    wait = wait_of(context(run), write)
    assert wait is not None
    least_us = wait.total_us - wait.excess_us * 2 // 3

    def happens(other: Rerun) -> bool:
        own = other.counterpart(write)
        return own is not None and (own.returned_us or other.now_us) - own.called_us >= least_us

    outcome = AskedOutcome(diagnosis, happens, run.now_us, write.called_us, operation=write.operation)
    presumes_traffic = all(stage != "queue" for stage, _ in wait.causes)
    return replace(outcome, presumes_traffic=presumes_traffic, effect="held the write up")


def _lacking(run: Run, write: Life) -> dict[str, bool]:
    """Return the nodes that lack a write, each with whether it's out of the leader's reach."""
    account = run.account
    leader = account.leader(write.shard) or write.confirmed_by or ""
    apart = {node: bool(account.rules.trouble(leader, node, write.shard)) for node in account.lacking(write)}
    # No fault is to blame while the copies only have yet to leave.
    return {} if account.unsent_at(write) and not all(apart.values()) else apart


def is_stale(run: Run, read: Life) -> bool:
    """Return whether an operation is a read that missed an acknowledged write."""
    return (judgement := run.judges.read(read.operation)) is not None and judgement.stale


def _fate(run: Run, operation: Life) -> str:
    """Return what has become of an operation, without the details that chance decides."""
    if operation.operation in run.judges.lost:
        return "lost"
    if operation.outcome != "ok":
        return _without_result(run, operation)
    if operation.is_mutation:
        grounds = diagnoses.of_ok(context(run, operation.shard), operation)
        return f"written: {grounds.mechanism.id if grounds else ''}"
    if is_stale(run, operation):
        return "stale"
    judgement = run.judges.read(operation.operation)
    return "misses a loss" if judgement and judgement.lost_label else "read"


def _without_result(run: Run, operation: Life) -> str:
    obstacle = run.account.obstacle(operation)
    if operation.outcome == "pending" and not (obstacle and obstacle.is_stuck):
        return "under way"
    if obstacle is None:
        return "no result"
    if obstacle.vacancy is not None and obstacle.vacancy.is_stuck:
        return f"no result: {_kind_of(run, obstacle.vacancy)}"
    if obstacle.wait is not None and "cut off" in obstacle.wait.missing.values():
        return f"no result: waiting behind a cut at {obstacle.node}"  # Another leader has other links.
    # Without the crash before it, a promotion leaves an old leader, where writes hang for another reason.
    is_at_rival = run.account.rules.chooser == "manual" and obstacle.node in run.account.rivals(
        operation.shard
    )
    return f"no result: {obstacle.reason}, {obstacle.detail}, {is_at_rival}"


def _reason(run: Run, operation: Life) -> str:
    """Return what the account or a judge says about an operation that went wrong."""
    if operation.operation in run.judges.lost:
        return run.judges.lost[operation.operation]
    if operation.outcome == "ok":
        return ""
    return reasons.obstacle_sentence(run.account.obstacle(operation), operation)


# --- single events ---

_ANY_NODE = (events.PreVoteStarted, events.ElectionStarted, events.VoteGranted, events.VoteCounted)
"""Events whose node a random timer picks."""


def of_event(run: Run, event: Event) -> AskedOutcome:
    """Return the outcome that an event is, or is a step of."""
    if (operation := run.judges.life(operation_in(run, event) or 0)) is not None:
        outcome = of_operation(run, operation)
        if isinstance(event, events.LogTruncated) and outcome.diagnosis:
            told = diagnoses.with_truncation(context(run, event.shard), outcome.diagnosis, event, operation)
            return replace(outcome, diagnosis=told)
        return outcome
    if isinstance(event, events.LeaderStarted) and run.account.family.has_log:
        return _of_takeover(run, event)
    earlier = (each for each in reversed(run.commands) if each.at_us <= event.at_us)
    changes = (each for each in earlier if not isinstance(parse(each.text, run.system), commands.OPERATIONS))
    given_us = next((each.at_us for each in changes), 0)
    likeness, is_timed_out = _likeness(event), event is run.account.timed_out

    def happens(other: Rerun) -> bool:
        if is_timed_out:  # An election that a timer starts is another outcome.
            return other.account.timed_out is not None and other.account.timed_out.at_us == event.at_us
        alike = (each for each in other.simulation.trace if type(each) is type(event))
        return any(each.at_us >= given_us and _likeness(each) == likeness for each in alike)

    diagnosis = diagnoses.of_event(context(run), event)
    return AskedOutcome(diagnosis, happens, event.at_us, event.at_us, GRACE_US, event.sequence)


def operation_in(run: Run, event: Event) -> int | None:
    """Return the operation that an event has lost, or is about."""
    if (lost := run.write_lost_at(event.sequence)) is not None:
        return lost
    if isinstance(event, events.ReplicationStopped):
        return None
    if isinstance(event, events.LogTruncated):
        dropped = (each.operation for each in reversed(event.entries))
        return next((each for each in dropped if each in run.judges.lost), None)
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
        if isinstance(event.command, commands.SetParameter):
            return replace(event.command, changes=())
        return event.command
    if isinstance(event, events.MessageSent):
        return event.message.kind
    fields = ("node", "source", "target", "reason", "step", "setting", "region", "operation_kind")
    return () if isinstance(event, _ANY_NODE) else tuple(getattr(event, name, None) for name in fields)
