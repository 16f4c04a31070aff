"""Joins the mechanisms' answers into one diagnosis of an operation, a leadership or an event."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from server.observers.analysis.answers import Grounds, Obstacle
from server.observers.analysis.subject import Orphan, orphan, own_write
from server.observers.analysis.timeline import NOW
from server.observers.analysis.wait_parts import Wait
from server.observers.guarantees import Life
from server.observers.guarantees.findings import value_text
from server.observers.guarantees.losses import Loss
from server.observers.mechanisms.acknowledgements import ACKNOWLEDGED, SHRUNKEN_ISR, Acknowledged, mode_at_ok
from server.observers.mechanisms.catalogue import Diagnosis, Mechanism, Story, story
from server.observers.mechanisms.changes import EVENT
from server.observers.mechanisms.clauses import Clause, declare
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.faults import AFTERMATH, DISCARD, RIVALS, Aftermath
from server.observers.mechanisms.gaps import APPLY_LAG, GAP, LAG, SPLIT_BRAIN, UNSENT_COPY, Gap, added_wait
from server.observers.mechanisms.losses import (
    CONFLICT,
    FAILOVER_LOSS,
    WHOLE_LOSS,
    Lost,
    in_hindsight,
    keepers,
    prospect,
)
from server.observers.mechanisms.obstacles import (
    BLOCKED_WRITE,
    OVERLOAD,
    UNANSWERED,
    UNKNOWN_OUTCOME,
    Unanswered,
    outcome_in_doubt,
    resent,
)
from server.observers.mechanisms.peers import PEER_CHANGE
from server.observers.mechanisms.reads import READ, lost_write, missed_write
from server.observers.mechanisms.settings import SETTING
from server.observers.mechanisms.situations import failover_wait, full_disk, ranking
from server.observers.mechanisms.situations.situation import Situation, Subject
from server.observers.mechanisms.survivals import survival
from server.observers.mechanisms.takeovers import NEW_LEADER, USUAL_TAKEOVERS, NewLeader
from server.observers.mechanisms.upstreams import upstream
from server.observers.mechanisms.vacancies import FORMER_LEADER, TOTAL_OUTAGE, VACANCY
from server.observers.mechanisms.waits import SLOW, rule, wait_of
from server.observers.mechanisms.writes import WRITTEN
from server.observers.narration.operation_words import verb_for
from server.observers.narration.words import listed, opening
from server.simulator.cluster import events
from server.simulator.cluster.events import Event
from server.simulator.cluster.phrases import duration

SENTENCES_MAX = 3
"""With the sentence that names the commands, an answer has four."""

ADDED_WAIT, PATH = declare("added-wait", "effect"), declare("path", "effect")
UNAWARE, OWN_COPY = declare("unaware", "obstacle"), declare("own-copy", "answer")
UNAPPLIED, NO_LEADER = declare("unapplied", "gap"), declare("no-leader", "obstacle")
HOLDERS, REPLACEMENT = declare("holders", "fate"), declare("replacement", "takeover")
RULE = declare("wait-rule", "grounds")
LATE_OK, MISSING = declare("late-ok", "fate"), declare("missing", "answer")


def _joined(*parts: Diagnosis | Clause | None, named: Sequence[Diagnosis | None] = ()) -> Diagnosis | None:
    """Return the parts as one story. It's named after the first that isn't ordinary, or else the first.

    `named` has the parts in the order for that choice, if it isn't the order in which they're told."""
    found = [each for each in named or parts if isinstance(each, Diagnosis)]
    if not found:
        return None
    main = next((each for each in found if not each.mechanism.is_ordinary), found[0])
    clauses: list[Clause] = []
    for part in filter(None, parts):
        clauses += [part] if isinstance(part, Clause) else part.story.without("outlook")
    outlooks = [clause for each in (main, *found) for clause in each.story.of("outlook")]
    repair = next((each.story.repair for each in (main, *found) if each.story.repair), ())
    return Diagnosis(main.mechanism, story(*clauses[:SENTENCES_MAX], *outlooks[:1], repair=repair))


def _holding(run: Context, text: str, write: Life, nodes: Sequence[str]) -> Clause:
    """Return a clause which says that these nodes have a write."""
    return run.clause(HOLDERS, text, *nodes, operation=write.operation)


def _gaps(run: Context, gap: Gap) -> list[Diagnosis]:
    """Return why each node lacks a write, lasting reasons first. Nodes with the same one share a sentence."""
    situations = ranking.of_gap(run, gap.nodes, gap.source, gap.write, gap.sequence)
    told = {node for each in situations for node in each.subject.nodes}
    groups: dict[tuple[Mechanism, str], list[str]] = {}
    for node in gap.nodes:
        if node not in told and (found := GAP.ask(run, gap._replace(nodes=(node,)))):
            groups.setdefault((found.mechanism, found.story.clauses[0].reason), []).append(node)
    together = (GAP.ask(run, gap._replace(nodes=tuple(nodes))) for nodes in groups.values())
    lasting = (_as_gap(each, gap._replace(nodes=each.subject.nodes)) for each in situations)
    ranks = {SPLIT_BRAIN: -1, UNSENT_COPY: 1, LAG: 1}
    return sorted([*lasting, *filter(None, together)], key=lambda each: ranks.get(each.mechanism, 0))


def _as_gap(situation: Situation, gap: Gap) -> Diagnosis:
    """Return a situation in one sentence, as the reason why some nodes lack a write or don't show it."""
    at, (mechanism, told) = situation.subject, situation.long
    result = at.unseen if gap.copy else f"{gap.write.noun} never reached {at.either('it', 'them')}"
    clause = replace(told.clauses[0], text=f"{situation.card}, so {result}.", role="gap")
    return Diagnosis(mechanism, story(clause, *told.of("outlook"), repair=told.repair))


# --- operations ---


def of_operation(run: Context, operation: Life) -> Diagnosis | None:
    """Return the mechanism behind what has become of a read or a write."""
    run, judges = replace(run, shard=operation.shard), run.account.judges
    if (loss := in_hindsight(run.account, operation)) is not None:
        return of_loss(run, operation, loss)
    if operation.operation in judges.lost:
        return CONFLICT.ask(run, operation)
    if (slow := of_slowness(run, operation)) is not None:
        found: Diagnosis | None = slow
    elif operation.outcome != "ok":
        found = _of_obstacle(run, operation)
    else:
        found = _of_measured_write(run, operation) if operation.is_mutation else _of_read(run, operation)
    if found is None or found.mechanism in (UNSENT_COPY, UNKNOWN_OUTCOME):
        return found
    return _joined(found, wait) if (wait := _added_wait(run, operation)) else found


def of_slowness(run: Context, write: Life) -> Diagnosis | None:
    """Return where a slow write's time went, unless something graver has a story of its own for it."""
    wait = wait_of(run, write)
    if wait is None or all(stage in ("outage", "timeout", "lock") for stage, _ in wait.causes):
        return None
    if wait.leader != run.account.leader(run.shard) or run.account.rivals(run.shard):
        return _of_slow_old_leader(run, wait)
    if write.outcome != "ok":
        obstacle = run.account.obstacle(write)
        if obstacle is not None and obstacle.is_stuck:
            return None
        why = rule(run, wait)
        return _joined(SLOW.ask(run, wait), run.clause(RULE, why, operation=write.operation) if why else None)
    slow, ok = SLOW.ask(run, wait), of_ok(run, write)
    if _has_graver_story(run, write):
        return None
    is_about_followers = any(node != wait.leader for _, node in wait.causes)
    if overload := _overload(run, wait):
        return _joined(slow, overload, named=[overload])
    return _joined(slow, ok, named=[ok]) if ok and is_about_followers else slow


def _has_graver_story(run: Context, write: Life) -> bool:
    found = (of_ok(run, write), WRITTEN.ask(run, write) if write.records else None)
    mechanisms = (each.mechanism for each in found if each)
    return not all(each.is_ordinary or each in (SHRUNKEN_ISR, APPLY_LAG) for each in mechanisms)


def _of_slow_old_leader(run: Context, wait: Wait) -> Diagnosis | None:
    """Return the wait of a write that its own leader held up, and the takeover that happened meanwhile."""
    write = wait.write
    is_held_by_leader = all(node == wait.leader and stage != "client" for stage, node in wait.causes)
    if write.outcome != "ok" or not is_held_by_leader:
        return None
    until = write.returned_sequence or NOW
    started = run.timeline.last(events.LeaderStarted, write.called_sequence, until, shard=run.shard)
    takeover = of_takeover(run, started) if started else None
    return _joined(SLOW.ask(run, wait), *takeover.story.of("takeover")[:2]) if takeover else None


def _overload(run: Context, wait: Wait) -> Diagnosis | None:
    """Return why there's a queue, if a write mainly waited in one."""
    load = run.account.newest(events.LoadChanged)
    is_queued = wait.causes[0][0] == "queue" or wait.causes[0] == ("replay", wait.leader)
    found = of_event(run, load) if load and is_queued else None
    return found if found and found.mechanism is OVERLOAD else None


def _added_wait(run: Context, write: Life) -> Clause | None:
    """Say that we added a long `send-delay`, if a write has waited for its copies."""
    if not write.records or write.outcome == "pending":
        return None
    node, grounds = write.records[-1].created_by, run.account.confirmations.get(write.operation)
    has_waited = write.outcome != "ok" or (grounds and (grounds.followers or grounds.reason == "timeout"))
    wait = added_wait(run, node, write.called_sequence)
    if not (wait and has_waited):
        return None
    return run.clause(ADDED_WAIT, f"{wait}.", node, sequence=write.called_sequence)


def of_ok(run: Context, write: Life) -> Diagnosis | None:
    """Return the grounds for a write's OK."""
    grounds = run.account.confirmations.get(write.operation) or run.account.waits.grounds.get(write.operation)
    return ACKNOWLEDGED.ask(run, Acknowledged(write, grounds or _grounds_in_traffic(run, write)))


def _grounds_in_traffic(run: Context, write: Life) -> Grounds:
    """Work out the grounds for an OK. The account only keeps those of the writes that it follows."""
    node, rules = write.confirmed_by or write.answered_by or "", run.account.rules
    ok = Acknowledged(write, Grounds(node, ()))
    is_waiting = ok.policy(run) != "async" and ok.setting(run, "commit-level") not in ("memory", "local")
    followers = tuple(sorted({*write.held_by} - {node})) if is_waiting else ()
    timeout_us = rules.timeout_us(node, write.replication)
    if is_waiting and timeout_us and (not followers or ok.waited_us >= timeout_us):
        return Grounds(node, (), timeout_us, "timeout")
    if not followers and rules.is_alone(node, write.replication):
        return Grounds(node, (), reason="alone")
    return Grounds(node, followers)


def of_loss(run: Context, write: Life, loss: Loss) -> Diagnosis | None:
    """Return how an acknowledged write was lost: its OK, the new leader's gap, and the takeover."""
    if (found := _how_lost(run, write, loss)) is None:
        return None
    told, ok = found.story, of_ok(run, write)
    started = Lost(write, loss).takeover(run) or run.timeline.last(
        events.LeaderStarted, node=loss.leader, shard=run.shard
    )
    # If the leader once had the write, or it was never in the log, its takeover is beside the point.
    is_cause = loss.reason in ("failover", "already replaced") and not loss.dropped
    takeover = of_takeover(run, started) if started and (is_cause or started.how == "resumed") else None
    grounds = ok.story.clauses[-1:] if ok and not told.of("grounds") and loss.reason != "errant" else ()
    mode = [each for each in [mode_at_ok(run, write)] if each]
    how = takeover.story.of("takeover")[:1] if takeover else []
    longer = (*mode, *grounds, *told.without("outlook"), *how, *told.of("outlook"))
    return Diagnosis(found.mechanism, Story((*mode, *told.clauses), told.repair, longer))


def with_truncation(run: Context, loss: Diagnosis, cut: events.LogTruncated, write: Life) -> Diagnosis:
    """Return the story of a loss, ending with what a node did with the write in order to follow."""
    node, leader = cut.node, run.account.leader(cut.shard)
    is_outdated = run.timeline.last(events.LeaderStarted, cut.sequence, shard=cut.shard)
    if not leader or leader == node or is_outdated or cut.reason not in ("conflict", "rewind", "errant"):
        return loss
    last: Clause | None
    if cut.reason == "errant":
        last = prospect(run, write, leader)
    else:
        follows = "was rewound to follow" if cut.reason == "rewind" else "now follows"
        text = (
            f"{node} {follows} {leader}, and a follower's log has to match its leader's, "
            f"so {node} discarded {write.noun} instead of passing it on."
        )
        last = run.clause(DISCARD, text, node, other=leader, sequence=cut.sequence)
    first, *rest = loss.story.without("mode", "outlook")
    return Diagnosis(loss.mechanism, story(first, *rest[-1:], last))


def _how_lost(run: Context, write: Life, loss: Loss) -> Diagnosis | None:
    lost = Lost(write, loss)
    if (whole := WHOLE_LOSS.ask(run, lost)) is not None:
        grounds = run.account.confirmations.get(write.operation)
        has_given_up = loss.reason == "already replaced" and grounds and grounds.reason == "timeout"
        if not has_given_up:
            return whole
        dead = run.out_of_reach("", run.others(loss.node), write.returned_sequence or NOW)
        replaced = f"{loss.node} didn't know that {loss.leader} had taken over"
        replaced += f", or that {dead}." if dead else "."
        unaware = run.clause(UNAWARE, replaced, loss.node, other=loss.leader, operation=write.operation)
        return _joined(unaware, of_ok(run, write), *whole.story.of("fate"), named=[whole])
    if loss.reason != "failover" or loss.dropped is not None:
        return None
    stop = events.NodePaused if loss.fate == "paused" else events.NodeKilled
    ends = (run.timeline.first(stop, write.called_sequence, node=loss.node), lost.takeover(run))
    end = min(filter(None, ends), key=lambda each: each.sequence, default=None)
    heirs = (loss.leader,) if loss.leader else tuple(run.account.running(run.shard))
    gaps = _gaps(run, Gap(heirs, write, loss.node, end.sequence, end.at_us)) if end else []
    ok, takeover = of_ok(run, write), FAILOVER_LOSS.ask(run, lost)
    # A repair of that gap comes too late for this write.
    gap = Diagnosis(gaps[0].mechanism, story(*gaps[0].story.without("outlook"))) if gaps else None
    if ok is not None and len(ok.story.clauses) > 1:
        return _joined(ok, takeover)
    if takeover is not None and takeover.mechanism.cured_by:  # A setting chose the node that lacked it.
        return _joined(ok, gap, takeover, named=[takeover])
    return _joined(ok, gap, takeover)


def _of_measured_write(run: Context, write: Life) -> Diagnosis | None:
    """Return the story of a write that got its OK, beginning with its measured result if it has one."""
    found = _of_write(run, write)
    if (result := ranking.of_write(run, write)) is None:
        wait = wait_of(run, write) if run.account.lacking(write) else None
        # A node that still lacks the write isn't the one that it waited for, so that story needs this first.
        slow = SLOW.ask(run, wait) if wait and not wait.is_given_up else None
        return _joined(slow.story.clauses[0], found) if slow and found else found
    if started := failover_wait.takeover_during(run, write):
        return with_takeover(run, result, started)
    if result.bars:  # A comparison: the rule behind this OK comes first.
        return _joined(found if result.subject.nodes else of_ok(run, write), *result.long.story.clauses)
    return _joined(result.long, found if found and not found.mechanism.is_ordinary else None)


def with_takeover(run: Context, wait: Situation, started: events.LeaderStarted) -> Diagnosis:
    """Return the parts of a wait for a leader, and then how that leader took over."""
    takeover = of_takeover(run, started)
    how = takeover.story.without("departure", "outlook") if takeover else []
    parts, *aside = wait.long.story.clauses
    is_crash = run.account.takeovers[started.sequence].noticed_us
    named = takeover if takeover and not (is_crash and takeover.mechanism in USUAL_TAKEOVERS) else wait.long
    return Diagnosis(named.mechanism, story(*[parts, *how[:1], *aside, *how[1:]][:SENTENCES_MAX]))


def _of_write(run: Context, write: Life) -> Diagnosis | None:
    ok = of_ok(run, write)
    if not write.records or not run.account.family.has_log:
        return ok
    if (special := WRITTEN.ask(run, write)) is not None:
        return special
    record, lacking = write.records[-1], run.account.lacking(write)
    leader = run.account.leader(run.shard)
    if troubles := [each for each in ranking.around_write(run, write) if each.subject.node not in lacking]:
        return troubles[0].long
    source = record.created_by if leader is None or leader in lacking else leader
    if lacking:
        gaps = _gaps(run, Gap(tuple(lacking), write, source, NOW, run.now_us))
        if leader and leader in lacking and record.created_by in run.account.rivals(run.shard):
            return _joined(*gaps[:1], ok, prospect(run, write, leader))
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
    return _joined(run.clause(PATH, path, *arrivals, operation=write.operation), ok)


def _of_read(run: Context, read: Life) -> Diagnosis | None:
    node, missed = read.answered_by or "", missed_write(run, read)
    judgement = run.account.judges.read(read.operation)
    if missed is None and (lost := lost_write(run.account, read)) and (loss := of_operation(run, lost)):
        *earlier, last = loss.story.without("outlook")
        result = f"read found {value_text(read.key, read.result)}"
        missing = f"The {result}, because {node} doesn't have {lost.noun}."
        longer = (run.clause(MISSING, missing, node, operation=lost.operation), *loss.story.longer)
        clauses = (*earlier, last.continued(f": that's why the {result}"))
        return Diagnosis(loss.mechanism, Story(clauses, longer=longer))
    if (found := READ.ask(run, read)) is not None or missed is None or judgement is None:
        return _joined(resent(run, read, node), found)
    at = read.returned_sequence or NOW
    source = judgement.leader or missed.confirmed_by or ""
    gap = next(iter(_gaps(run, Gap((node,), missed, source, at, judgement.answered_us))), None)
    returned = f"the read returned {value_text(read.key, read.result)}, which is out of date."
    answered = f"{node} answered from its own copy without asking the leader, so {returned}"
    short = ""
    if node == judgement.leader:
        answered, short = (
            f"So {returned}",
            f"Until {node} can show {missed.noun}, reads return the older value.",
        )
    answer = run.clause(OWN_COPY, answered, node, operation=read.operation, sequence=at, short=short)
    if gap is None:
        text = opening(f"{missed.noun} hadn't been applied on {node} yet.")
        gap = Diagnosis(
            LAG, story(run.clause(UNAPPLIED, text, node, operation=missed.operation, sequence=at))
        )
    found = _joined(resent(run, read, node), gap, answer) or gap
    ok = of_ok(run, missed)
    longer = (*(ok.story.clauses[-1:] if ok else ()), *found.story.clauses)
    return Diagnosis(found.mechanism, replace(found.story, longer=longer))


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
    if stopped := full_disk.find(run, Subject((obstacle.node,), obstacle.node)):
        return stopped.long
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
    if operation.outcome != "unknown" or obstacle.node not in having:
        return _joined(found, *gaps)
    kept = f"Giving up undoes nothing: {operation.noun} is still on {listed(having)}."
    return _joined(found, *gaps, _holding(run, kept, operation, having))


def _without_leader(run: Context, operation: Life, node: str) -> Diagnosis | None:
    """Return why an operation found no leader. `node` is the last one that it was sent to."""
    needs = "needs a leader, and there's none" if operation.outcome == "pending" else "found no leader"
    if operation.outcome == "unknown":
        needs += f", and its last try, on {node}, got no answer, so the client can't tell what happened"
    if (found := of_vacancy(run)) is None:
        return None
    told = [each for each in found.story.without("outlook") if each.kind != FORMER_LEADER.name]
    last = run.newest_leader(NOW) or ""
    # After a failover, the person may not know whose absence matters. A total outage names every node.
    is_unnamed = len(told) == 1 and found.mechanism is not TOTAL_OUTAGE and last not in told[0].nodes
    if is_unnamed and len(run.account.takeovers) > 1 and (condition := run.condition(last)):
        told.insert(0, run.clause(FORMER_LEADER, f"{last} led last, and is {condition}.", last))
    first = run.clause(NO_LEADER, opening(f"{operation.noun} {needs}."), operation=operation.operation)
    return Diagnosis(found.mechanism, story(first, *told))


# --- leaders ---


def of_vacancy(run: Context) -> Diagnosis | None:
    """Return why a shard has no leader; None if it has one."""
    if (vacancy := run.account.vacancy(run.shard)) is None:
        return None
    return found.long if (found := ranking.of_vacancy(run)) else VACANCY.ask(run, vacancy)


def of_takeover(run: Context, started: events.LeaderStarted) -> Diagnosis | None:
    """Return how a node became a leader."""
    how = run.account.takeovers.get(started.sequence)
    return NEW_LEADER.ask(replace(run, shard=started.shard), NewLeader(started, how)) if how else None


def with_own_write(run: Context, leadership: Diagnosis) -> Diagnosis:
    """Return the story of a vacancy or a takeover, retold as that of the write whose fate it decides."""
    if (found := orphan(run.account)) is None or (not found.successor and ranking.of_vacancy(run)):
        return leadership
    write, told = found.write, leadership.story.without("outlook")
    first = of_ok(run, write) if write.is_acknowledged else _of_obstacle(run, write)
    opener = first.story.without("detour", "outlook")[:1] if first else []
    if found.successor is None:
        # The answer's first sentence, "You killed A", has already told of that departure.
        told = [each for each in told if (each.role, each.reason) != ("departure", "stopped")]
        clauses = [*opener, *_holders(run, found), *told][-SENTENCES_MAX:]
        return Diagnosis(leadership.mechanism, story(*clauses))
    kept = survival(run, found)
    fate = kept.story.clauses if kept else _holders(run, found)
    if leadership.mechanism not in USUAL_TAKEOVERS:
        return Diagnosis(leadership.mechanism, story(*told[: SENTENCES_MAX - 1], *fate))
    mechanism = (kept or first or leadership).mechanism
    if delays := leadership.story.of("obstacle"):  # The election had to wait for a repair.
        return Diagnosis(mechanism, story(told[0], *delays, *fate))
    how = None if found.successor.how == "promoted" else told[0]
    outlook = leadership.story.of("outlook")
    longer = (*opener, *leadership.story.of("takeover"), *fate, *outlook)
    return Diagnosis(mechanism, replace(story(*opener, how, *fate, *outlook), longer=longer))


def _holders(run: Context, found: Orphan) -> list[Clause]:
    """Say in at most one clause which running nodes have a write whose leader has gone, or why none does."""
    write, running = found.write, [each for each in run.account.running(run.shard) if each != found.old]
    if not write.is_acknowledged:
        return [_holding(run, outcome_in_doubt(run, write), write, run.account.having(write))]
    if having := [each for each in keepers(run, write) if each != found.old]:
        have = f"{listed(having)} {verb_for('have', having)} {write.noun} by now"
        return [_holding(run, f"{have}, so it no longer depends on {found.old}.", write, having)]
    gaps = _gaps(run, Gap(tuple(running), write, found.old, NOW, run.now_us))
    if gaps and gaps[-1].mechanism is UNSENT_COPY and run.account.state(found.old) == "dead":
        return [gaps[-1].story.clauses[0].continued(", so no follower has it")]
    return [each.story.clauses[0] for each in gaps[:1]]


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
    write, stray = own_write(run.account), None
    lost = run.account.judges.lost
    if write and (write.confirmed_by, write.shard) == (old, run.shard) and write.operation in lost:
        said = f"{old} has already said OK to {write.noun}, which {new} doesn't have."
        stray = run.clause(UNAWARE, said, old, other=new, operation=write.operation)
    replacement = run.clause(REPLACEMENT, how, new, other=old, reason=started.how if started else "")
    return _joined(replacement, RIVALS.ask(run, old), stray)


def of_action(run: Context, action: Sequence[Event]) -> Diagnosis | None:
    """Return what came of a fault or a repair, in a shard that has kept its leader."""
    leader = run.account.leader(run.shard)
    if leader is None or (found := AFTERMATH.ask(run, Aftermath(leader, action))) is None:
        return None
    write = own_write(run.account)
    if write is None or write.shard != run.shard:
        return found
    if write.is_acknowledged and run.account.having(write) == [leader] and run.others(leader):
        alone = opening(f"{write.noun} has its OK, but only {leader} has it, so a failover would lose it.")
        told = found.story.without("next write", "outlook")
        if (ok := of_ok(run, write)) and not ok.mechanism.is_ordinary:
            told[1:] = ok.story.clauses
        risk = _holding(run, alone, write, [leader])
        return Diagnosis(found.mechanism, story(*told[: SENTENCES_MAX - 1], risk))
    if write.outcome == "unknown" and (write.confirmed_us or 0) > action[0].at_us:
        text = f"Only then could {write.confirmed_by} say OK to {write.noun}, but the client had given up."
        late = run.clause(LATE_OK, text, operation=write.operation, sequence=action[0].sequence)
        return Diagnosis(found.mechanism, story(*found.story.without("outlook")[: SENTENCES_MAX - 1], late))
    return found


def of_event(run: Context, event: Event) -> Diagnosis | None:
    """Return the mechanism behind any other event."""
    run = replace(run, shard=getattr(event, "shard", 0))
    if found := ranking.of_event(run, event):
        return found.long
    question = EVENT if run.account.family.has_log else PEER_CHANGE
    return SETTING.ask(run, event) or question.ask(run, event)
