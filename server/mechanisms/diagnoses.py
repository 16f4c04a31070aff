"""Joins the mechanisms' answers into one diagnosis of an operation, a leadership or an event."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from server.account.answers import Grounds, Obstacle
from server.account.subject import Orphan, orphan, own_write
from server.account.timeline import NOW
from server.cluster import events
from server.cluster.events import Event
from server.cluster.phrases import duration
from server.guarantees import Life
from server.guarantees.findings import value_text
from server.guarantees.losses import Loss
from server.mechanisms.acknowledgements import ACKNOWLEDGED, Acknowledged
from server.mechanisms.catalogue import Diagnosis, Mechanism, Story, story
from server.mechanisms.changes import EVENT
from server.mechanisms.context import Context
from server.mechanisms.faults import AFTERMATH, RIVALS, Aftermath
from server.mechanisms.gaps import GAP, LAG, UNSENT_COPY, Gap, added_wait, upstream
from server.mechanisms.leaders import next_write
from server.mechanisms.losses import CONFLICT, FAILOVER_LOSS, WHOLE_LOSS, Lost, in_hindsight, keepers
from server.mechanisms.obstacles import (
    BLOCKED_WRITE,
    UNANSWERED,
    UNKNOWN_OUTCOME,
    Unanswered,
    outcome_in_doubt,
    resent,
)
from server.mechanisms.peers import PEER_CHANGE
from server.mechanisms.reads import READ, lost_write, missed_write
from server.mechanisms.settings import SETTING
from server.mechanisms.survivals import survival
from server.mechanisms.takeovers import ELECTION, NEW_LEADER, USUAL_TAKEOVERS, NewLeader
from server.mechanisms.vacancies import VACANCY
from server.mechanisms.writes import WRITTEN
from server.narration.operation_words import verb_for
from server.narration.words import listed, opening

SENTENCES_MAX = 3
"""With the sentence that names the commands, an answer has four."""

Part = Diagnosis | str | None
"""A piece of a longer story: a diagnosis, a sentence between two, or nothing."""


def _joined(*parts: Part, named: Sequence[Diagnosis | None] = ()) -> Diagnosis | None:
    """Return the parts as one story. It's named after the first that isn't ordinary, or else the first.

    `named` has the parts in the order for that choice, if it isn't the order in which they're told."""
    found = [each for each in named or parts if isinstance(each, Diagnosis)]
    if not found:
        return None
    main = next((each for each in found if not each.mechanism.is_ordinary), found[0])
    sentences: list[str] = []
    for part in filter(None, parts):
        sentences += [part] if isinstance(part, str) else part.story.sentences
    outlook = next((each.story.outlook for each in (main, *found) if each.story.outlook), "")
    repair = next((each.story.repair for each in (main, *found) if each.story.repair), ())
    return Diagnosis(main.mechanism, Story(tuple(sentences[:SENTENCES_MAX]), outlook, repair))


def _gaps(run: Context, gap: Gap) -> list[Diagnosis]:
    """Return why each node lacks a write, lasting reasons first. Nodes with the same one share a sentence."""
    groups: dict[Mechanism, list[str]] = {}
    for node in gap.nodes:
        if found := GAP.ask(run, gap._replace(nodes=(node,))):
            groups.setdefault(found.mechanism, []).append(node)
    together = (GAP.ask(run, gap._replace(nodes=tuple(nodes))) for nodes in groups.values())
    return sorted(filter(None, together), key=lambda each: each.mechanism in (UNSENT_COPY, LAG))


# --- operations ---


def of_operation(run: Context, operation: Life) -> Diagnosis | None:
    """Return the mechanism behind what has become of a read or a write."""
    run, judges = replace(run, shard=operation.shard), run.account.judges
    if (loss := in_hindsight(run.account, operation)) is not None:
        return of_loss(run, operation, loss)
    if operation.operation in judges.lost:
        return CONFLICT.ask(run, operation)
    if operation.outcome != "ok":
        found = _of_obstacle(run, operation)
    else:
        found = _of_write(run, operation) if operation.is_mutation else _of_read(run, operation)
    if found is None or found.mechanism in (UNSENT_COPY, UNKNOWN_OUTCOME):
        return found
    return _joined(found, wait) if (wait := _added_wait(run, operation)) else found


def _added_wait(run: Context, write: Life) -> str:
    """Say that we added a long `send-delay`, if a write has waited for its copies. Otherwise, say nothing."""
    if not write.records or write.outcome == "pending":
        return ""
    node, grounds = write.records[-1].created_by, run.account.confirmations.get(write.operation)
    has_waited = write.outcome != "ok" or (grounds and (grounds.followers or grounds.reason == "timeout"))
    wait = added_wait(run, node, write.called_sequence)
    return f"{wait}." if wait and has_waited else ""


def of_ok(run: Context, write: Life) -> Diagnosis | None:
    """Return the grounds for a write's OK."""
    node = write.confirmed_by or write.answered_by or ""
    grounds = run.account.confirmations.get(write.operation)
    if grounds is None:  # The account only keeps the grounds of writes that a command started.
        ok = Acknowledged(write, Grounds(node, ()))
        is_waiting = run.account.rules.condition(node, write.replication, write.shard)[0].needed
        grounds = Grounds(node, tuple(ok.holders()) if is_waiting else ())
    return ACKNOWLEDGED.ask(run, Acknowledged(write, grounds))


def of_loss(run: Context, write: Life, loss: Loss) -> Diagnosis | None:
    """Return how an acknowledged write was lost: its OK, the new leader's gap, and the takeover."""
    lost = Lost(write, loss)
    if (whole := WHOLE_LOSS.ask(run, lost)) is not None:
        grounds = run.account.confirmations.get(write.operation)
        has_given_up = loss.reason == "already replaced" and grounds and grounds.reason == "timeout"
        if not has_given_up:
            return whole
        dead = run.out_of_reach("", run.others(loss.node), write.returned_sequence or NOW)
        replaced = f"{loss.node} didn't know that {loss.leader} had taken over"
        replaced += f", or that {dead}." if dead else "."
        return _joined(replaced, of_ok(run, write), whole.story.sentences[-1], named=[whole])
    if loss.reason != "failover" or loss.dropped is not None:
        return None
    stop = events.NodePaused if loss.fate == "paused" else events.NodeKilled
    ends = (run.timeline.first(stop, write.called_sequence, node=loss.node), lost.takeover(run))
    end = min(filter(None, ends), key=lambda each: each.sequence, default=None)
    heirs = (loss.leader,) if loss.leader else tuple(run.account.running(run.shard))
    gaps = _gaps(run, Gap(heirs, write, loss.node, end.sequence, end.at_us)) if end else []
    ok, takeover = of_ok(run, write), FAILOVER_LOSS.ask(run, lost)
    # A repair of that gap comes too late for this write.
    gap = Diagnosis(gaps[0].mechanism, story(*gaps[0].story.sentences)) if gaps else None
    if ok is not None and len(ok.story.sentences) > 1:
        return _joined(ok, takeover)
    if takeover is not None and takeover.mechanism.cured_by:  # A setting chose the node that lacked it.
        return _joined(ok, gap, takeover, named=[takeover])
    return _joined(ok, gap, takeover)


def _of_write(run: Context, write: Life) -> Diagnosis | None:
    ok = of_ok(run, write)
    if not write.records or not run.account.family.has_log:
        return ok
    if (special := WRITTEN.ask(run, write)) is not None:
        return special
    record, lacking = write.records[-1], run.account.lacking(write)
    leader = run.account.leader(run.shard)
    source = record.created_by if leader is None or leader in lacking else leader
    if lacking:
        gaps = _gaps(run, Gap(tuple(lacking), write, source, NOW, run.now_us))
        return _joined(*gaps, ok) if ok and ok.mechanism.is_ordinary else _joined(ok, *gaps)
    arrivals = {node: copy.received_us for node, copy in record.copies.items() if node != record.created_by}
    if not arrivals or write.confirmed_us is None:
        return ok
    took = duration(max(arrivals.values()) - record.created_us)
    logged = f"{record.created_by} logged {write.noun}"
    path = f"{logged} and sent it to {listed(sorted(arrivals))}, which had it within {took}."
    if away := run.out_of_reach(record.created_by, sorted(arrivals), record.created_sequence):
        path = f"{logged} while {away}, and it took {took} to reach every follower."
    for node in sorted(arrivals):
        relay = upstream(run, node)
        if relay in arrivals and relay != source and arrivals[relay] < arrivals[node]:
            path = f"{logged}, and every follower had it within {took}: {node} copies by way of {relay}."
    return _joined(path, ok)


def _of_read(run: Context, read: Life) -> Diagnosis | None:
    node, missed = read.answered_by or "", missed_write(run, read)
    judgement = run.account.judges.read(read.operation)
    if missed is None and (lost := lost_write(run.account, read)) and (loss := of_operation(run, lost)):
        *earlier, last = loss.story.sentences
        result = f"{last.removesuffix('.')}: that's why the read found {value_text(read.key, read.result)}."
        return Diagnosis(loss.mechanism, story(*earlier, result))
    if (found := READ.ask(run, read)) is not None or missed is None or judgement is None:
        return _joined(resent(run, read, node), found)
    at = read.returned_sequence or NOW
    gap = GAP.ask(
        run, Gap((node,), missed, judgement.leader or missed.confirmed_by or "", at, judgement.answered_us)
    )
    returned = f"the read returned {value_text(read.key, read.result)}, which is out of date."
    answered = f"{node} answered from its own copy without asking the leader, so {returned}"
    if node == judgement.leader:
        answered = f"So {returned}"
    return _joined(resent(run, read, node), gap, answered) or Diagnosis(
        LAG, story(opening(f"{missed.noun} hadn't been applied on {node} yet."), answered)
    )


def _of_obstacle(run: Context, operation: Life) -> Diagnosis | None:
    obstacle = run.account.obstacle(operation)
    if obstacle is None:
        sent = run.timeline.last(events.OperationStarted, operation=operation.operation)
        if sent is None or operation.outcome != "pending" or operation.records:
            return None
        retry = run.timeline.last(events.OperationRetried, operation=operation.operation)
        obstacle = Obstacle("late", (retry or sent).target)
    if obstacle.vacancy is not None:
        return _without_leader(run, operation, obstacle.node)
    if obstacle.reason == "disk" and run.account.unsent_at(operation):
        wait = run.account.wait(obstacle.node, operation.records[-1].entry, run.shard)
        obstacle = Obstacle("waiting", obstacle.node, wait=wait) if wait else obstacle
    asked = Unanswered(operation, obstacle)
    found = UNANSWERED.ask(run, asked)
    if found is None or found.mechanism is not BLOCKED_WRITE or obstacle.wait is None:
        return _joined(resent(run, operation, obstacle.node), found)
    having = run.account.having(operation)
    blamed = obstacle.wait.silent if obstacle.is_stuck else obstacle.wait.missing
    awaited = [node for node in blamed if node in run.account.placed[run.shard]]
    lacking = [node for node in awaited or run.others(obstacle.node) if node not in having]
    at_us = operation.returned_us or run.now_us
    gaps = _gaps(run, Gap(tuple(lacking), operation, obstacle.node, asked.sequence, at_us))
    kept = ""
    if operation.outcome == "unknown" and obstacle.node in having:
        kept = f"Giving up undoes nothing: {operation.noun} is still on {listed(having)}."
    return _joined(found, *gaps, kept)


def _without_leader(run: Context, operation: Life, node: str) -> Diagnosis | None:
    """Return why an operation found no leader. `node` is the last one that it was sent to."""
    needs = "needs a leader, and there's none" if operation.outcome == "pending" else "found no leader"
    if operation.outcome == "unknown":
        needs += f", and its last try, on {node}, got no answer, so the client can't tell what happened"
    if (found := of_vacancy(run)) is None:
        return None
    reasons = [each for each in found.story.sentences if not each.endswith(" was the leader.")]
    last = run.newest_leader(NOW) or ""
    if (
        len(reasons) == 1
        and last not in reasons[0]
        and len(run.account.takeovers) > 1
        and run.condition(last)
    ):
        reasons.insert(0, f"{last} led last, and is {run.condition(last)}.")
    return Diagnosis(found.mechanism, story(opening(f"{operation.noun} {needs}."), *reasons))


# --- leaders ---


def of_vacancy(run: Context) -> Diagnosis | None:
    """Return why a shard has no leader; None if it has one."""
    vacancy = run.account.vacancy(run.shard)
    return VACANCY.ask(run, vacancy) if vacancy else None


def of_takeover(run: Context, started: events.LeaderStarted) -> Diagnosis | None:
    """Return how a node became a leader."""
    how = run.account.takeovers.get(started.sequence)
    return NEW_LEADER.ask(replace(run, shard=started.shard), NewLeader(started, how)) if how else None


def with_own_write(run: Context, leadership: Diagnosis) -> Diagnosis:
    """Return the story of a vacancy or a takeover, retold as that of the write whose fate it decides."""
    if (found := orphan(run.account)) is None:
        return leadership
    write, told = found.write, leadership.story.sentences
    first = of_ok(run, write) if write.is_acknowledged else _of_obstacle(run, write)
    detour = resent(run, write, found.old)
    opener = [each for each in first.story.sentences if each != detour][:1] if first else []
    if found.successor is None:
        # The answer's first sentence already says who was killed.
        departures = f"{found.old} was the leader.", f"{found.old}, the leader, "
        told = tuple(each for each in told if not each.startswith(departures))
        sentences = [*opener, _holders(run, found), *told][-SENTENCES_MAX:]
        return Diagnosis(leadership.mechanism, story(*sentences))
    kept = survival(run, found)
    fate = kept.story.sentences[0] if kept else _holders(run, found)
    if leadership.mechanism not in USUAL_TAKEOVERS:
        return Diagnosis(leadership.mechanism, story(*told[: SENTENCES_MAX - 1], fate))
    mechanism, outlook = (kept or first or leadership).mechanism, leadership.story.outlook
    how = "" if found.successor.how == "promoted" else told[0]
    if leadership.mechanism is ELECTION and len(told) == SENTENCES_MAX:  # It had to wait for a repair.
        return Diagnosis(mechanism, story(*told[:-1], fate))
    return Diagnosis(mechanism, story(*opener, how, fate, outlook=outlook))


def _holders(run: Context, found: Orphan) -> str:
    """Say which running nodes have a write whose leader has gone, or why none does."""
    write, running = found.write, [each for each in run.account.running(run.shard) if each != found.old]
    if not write.is_acknowledged:
        return outcome_in_doubt(run, write)
    if having := [each for each in keepers(run, write) if each != found.old]:
        have = f"{listed(having)} {verb_for('have', having)}"
        return f"{have} {write.noun} by now, so it no longer depends on {found.old}."
    gaps = _gaps(run, Gap(tuple(running), write, found.old, NOW, run.now_us))
    if gaps and gaps[-1].mechanism is UNSENT_COPY and run.account.state(found.old) == "dead":
        return f"{gaps[-1].story.sentences[0].removesuffix('.')}, so no follower has it."
    return gaps[0].story.sentences[0] if gaps else ""


def of_rivals(run: Context) -> Diagnosis | None:
    """Return why a shard has two leaders: how the new one came, and why the old one doesn't know."""
    new, old = run.account.leadership.newest[run.shard][0], run.account.rivals(run.shard)[0]
    started = run.account.newest(events.LeaderStarted, new, run.shard)
    takeover = run.account.takeovers.get(started.sequence) if started else None
    how = f"{new} leads in place of {old}."
    if started is not None and started.how == "promoted":
        how = f"A promotion takes no vote, so {new} simply began to lead."
    elif takeover is not None and takeover.old not in (None, old, new):
        how = f"The lead has moved again since {old} was replaced, last from {takeover.old} to {new}."
    elif started is not None:
        how = {
            "elected": f"{new} stopped hearing from {old}, and won an election in a newer term.",
            "appointed": f"The controller has elected {new} in place of {old}.",
            "took key": f"{old} no longer held the leader key, so {new}'s agent took it and promoted {new}.",
            "chosen": (
                f"The Sentinels had no answer from {old} for {run.time('down-after')}, and promoted {new}."
            ),
        }.get(started.how, how)
    write, stray = own_write(run.account), ""
    if write and write.confirmed_by == old and write.operation in run.account.judges.lost:
        stray = f"{old} has already said OK to {write.noun}, which {new} doesn't have."
    return _joined(how, RIVALS.ask(run, old), stray)


def of_action(run: Context, action: Sequence[Event]) -> Diagnosis | None:
    """Return what came of a fault or a repair, in a shard that has kept its leader."""
    leader = run.account.leader(run.shard)
    if leader is None or (found := AFTERMATH.ask(run, Aftermath(leader, action))) is None:
        return None
    write = own_write(run.account)
    if write and write.is_acknowledged and run.account.having(write) == [leader] and run.others(leader):
        alone = opening(f"{write.noun} has its OK, but only {leader} has it, so a failover would lose it.")
        told = [each for each in found.story.sentences if each != next_write(run, leader)]
        if (ok := of_ok(run, write)) and not ok.mechanism.is_ordinary:
            told[1:] = ok.story.sentences
        return Diagnosis(found.mechanism, story(*told[: SENTENCES_MAX - 1], alone))
    if write and write.outcome == "unknown" and (write.confirmed_us or 0) > action[0].at_us:
        late = f"Only then could {write.confirmed_by} say OK to {write.noun}, but the client had given up."
        return Diagnosis(found.mechanism, story(*found.story.sentences[: SENTENCES_MAX - 1], late))
    return found


def of_event(run: Context, event: Event) -> Diagnosis | None:
    """Return the mechanism behind any other event."""
    run = replace(run, shard=getattr(event, "shard", 0))
    question = EVENT if run.account.family.has_log else PEER_CHANGE
    return SETTING.ask(run, event) or question.ask(run, event)
