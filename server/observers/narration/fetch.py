"""Captions for a cluster whose followers fetch: the ISR, the high watermark and the controller."""

from __future__ import annotations

from server.observers.narration import environment, operations
from server.observers.narration.memory import Memory
from server.observers.narration.replication import Teller
from server.observers.narration.waiting import out_of_reach
from server.observers.narration.words import Telling, bad, entry_text, good, info, labels, listed, with_more
from server.simulator.cluster import commands, events
from server.simulator.cluster.events import AssignmentChanged, Event
from server.simulator.cluster.messages import Signal
from server.simulator.cluster.phrases import EXACT, assignment, duration, mention

ERRORS = {
    "too few": "too_few_replicas",
    "too few after append": "too_few_after_append",
    "not leader": "not_leader",
    "deposed": "not_leader",
}
"""The error for each outcome of a reply. A preset's `[phrases]` give them their real names. Each is one word,
because the number of words sets how long a caption stays."""

# --- the controller ------------------------------------------------------------------------------


def decision(before: AssignmentChanged | None, event: AssignmentChanged) -> Telling | None:
    """Return the caption for a decision of the controller, given its last one about that shard."""
    if before is None:
        return None
    if event.reason == "unseen":
        leader, in_sync = event.leader or "none", ",".join(event.in_sync) or "none"
        return info(f"The real cluster now reports leader {leader} and ISR {in_sync}.")
    telling = _election(before, event) if event.leader != before.leader else _members(before, event)
    precise = (
        f"Leader: {event.leader or 'none'}, leader epoch: {event.term}, "
        f"replicas: {','.join(event.replicas)}, "
        f"ISR: {','.join(event.in_sync) or 'empty'}, ELR: {','.join(event.eligible) or 'empty'}."
    )
    return telling and telling._replace(precise=precise)


def _election(before: AssignmentChanged, event: AssignmentChanged) -> Telling:
    leader = event.leader
    if leader is None:
        safe = listed(event.in_sync or event.eligible, "or")
        return bad(f"No replica in the ISR is left, so the controller names no leader. It waits for {safe}.")
    elects = f"The controller elects {leader}"
    if leader in before.in_sync:
        why = {"operator": "as the operator asked", "preferred": "the preferred replica"}
        return good(f"{elects}, {why.get(event.reason, 'the first node on its list that is still in sync')}.")
    if leader in before.eligible:
        return good(f"{elects}. It isn't in the ISR, but it's eligible: it has every committed record.")
    if not before.in_sync and not before.eligible:
        return bad(
            f"No safe replica is left, so the controller falls back on {leader}. Any record it lacks is lost."
        )
    return bad(f"{elects} in an unclean election. Any record that {leader} doesn't have is lost.")


def _members(before: AssignmentChanged, event: AssignmentChanged) -> Telling | None:
    if joined := [node for node in event.in_sync if node not in before.in_sync]:
        return good(f"{listed(joined)} has caught up, so the ISR grows to {listed(event.in_sync)}.")
    if left := [node for node in before.in_sync if node not in event.in_sync]:
        whys = {"lagging": "fell too far behind", "shutdown": "is shutting down"}
        why = whys.get(event.reason, "counts as down")
        alone = " alone" if len(event.in_sync) == 1 else ""
        return info(f"{listed(left)} {why}, so the ISR shrinks to {listed(event.in_sync)}{alone}.")
    if dropped := [node for node in before.eligible if node not in event.eligible]:
        why = "it may have lost records in its crash" if event.reason == "crashed" else "the minimum changed"
        return info(f"The controller no longer counts {listed(dropped)} as eligible: {why}.")
    return None


def _registration(memory: Memory, event: events.RegistrationChanged) -> Telling:
    if event.is_active:
        return good(f"The controller hears from {event.member} again and unfences it: it counts as up.")
    sent = memory.caused_by_delivery(event)
    if sent and isinstance(sent.message, Signal) and not sent.message.is_routine:  # It has asked to stop.
        return info(f"The controller lets {event.member} shut down, without waiting for its session to end.")
    timeout = duration(int(memory.settings["session-timeout"]), EXACT)
    return info(
        f"{event.member}'s session ends after {timeout} without a heartbeat. "
        "The controller fences it: it counts as down and can't lead."
    )


def _command(memory: Memory, event: events.CommandAccepted) -> Telling | None:
    if isinstance(event.command, commands.Rebalance):
        return info("Rebalancing: each shard goes back to its first leader, if that one is in sync.")
    return environment.TELLERS[type(event)](memory, event)


# --- leaders and logs ----------------------------------------------------------------------------


def _leader(memory: Memory, event: events.LeaderStarted) -> Telling | None:
    if event.how == "initial":
        return None
    return good(f"{event.node} learns from the controller that it leads, in leader epoch {event.term}.")


def _stepped(memory: Memory, event: events.LeaderStepped) -> Telling:
    return info(f"{event.node} learns from the controller that it's no longer the leader.")


def _recognised(memory: Memory, event: events.LeaderRecognised) -> Telling | None:
    if event.leader is None or event.cause is None:
        return None
    if (event.node, event.leader) in memory.cuts or (event.leader, event.node) in memory.cuts:
        return info(f"{event.node} learns that {event.leader} leads, but can't fetch: their link is cut.")
    return info(f"{event.node} now fetches from {event.leader}.")


def _learned(memory: Memory, event: events.InSyncLearned) -> Telling | None:
    before = memory.in_sync.get((event.node, event.shard))
    was_frozen = before is not None and before.is_frozen
    if before and was_frozen and not event.is_frozen and before.in_sync == event.in_sync:
        return info(
            f"The ISR is large enough now, but {event.node}'s high watermark waits for the next record."
        )
    if not event.is_frozen or was_frozen:
        return None
    refuses = f"{event.node} refuses fully acknowledged writes"
    return bad(f"Too few replicas are in sync: {refuses}, and its high watermark stops.")


def _appended(memory: Memory, event: events.EntryAppended) -> Telling | None:
    if event.entry.operation in memory.quiet:
        return None
    plain = f"{event.node} appends {entry_text(event.entry)} at offset {event.entry.index - 1}."
    away = out_of_reach(memory, event.node, event.entry)
    return info(with_more(plain, f"The OK has to wait for {away}." if away else ""))


def _committed(memory: Memory, event: events.CommitAdvanced) -> Telling | None:
    replica = memory.replica(event.node, event.shard)
    records = [replica.log.get(index) for index in range(replica.commit_index + 1, event.index + 1)]
    entries = [each.entry for each in records if each and each.entry.operation not in memory.quiet]
    if not replica.is_leader or not entries:
        return None
    return good(
        f"{event.node}'s high watermark moves to {event.index}: consumers can read {labels(entries)}."
    )


def watermark_truncation(event: events.LogTruncated) -> str:
    """Return the sentence for a follower that truncates without asking its leader."""
    return f"{event.node} truncates its log to its own high watermark. That drops {labels(event.entries)}."


def _truncated(memory: Memory, event: events.LogTruncated) -> Telling:
    node, gone = event.node, labels(event.entries) if event.entries else "everything"
    if event.reason == "crash":
        return bad(f"{node} loses its page cache, and with it {gone}.")
    if event.reason == "watermark":
        return bad(watermark_truncation(event))
    return bad(
        f"{node} truncates its log to offset {event.from_index - 1} to match the leader's. That drops {gone}."
    )


# --- clients -------------------------------------------------------------------------------------


def _acknowledged(memory: Memory, event: events.WriteAcknowledged) -> Telling | None:
    telling = operations.TELLERS[type(event)](memory, event)
    precise = f"{event.node} acknowledges offset {event.index - 1}, which is on {listed(event.held_by)}."
    return telling and telling._replace(precise=precise)


def _refused(memory: Memory, event: events.RequestRefused) -> Telling | None:
    telling = operations.TELLERS[type(event)](memory, event)
    if telling is None or event.reason != "not leader":
        return telling
    noun = memory.operations[event.operation].noun
    return info(f"{event.node} isn't the leader, so it refuses {noun}.", telling.precise)


def _deduplicated(memory: Memory, event: events.RequestDeduplicated) -> Telling:
    return good(f"{event.node} already has this record at offset {event.index - 1}, so it isn't added again.")


def _read(memory: Memory, event: events.ReadAnswered) -> Telling | None:
    if event.operation in memory.quiet:
        return None
    found = f"nothing for {mention(event.key)}" if event.value is None else assignment(event.key, event.value)
    return info(f"{event.node} finds {found} below its high watermark, {event.applied_index}.")


def _deferred(memory: Memory, event: events.ReadDeferred) -> Telling | None:
    if event.operation in memory.quiet:
        return None
    key = mention(event.key)
    return info(f"The read of {key} waits until {event.node}'s high watermark reaches {event.awaited_index}.")


def _ended(memory: Memory, event: events.OperationEnded) -> Telling | None:
    operation, who = memory.operations.get(event.operation), f"Client {event.client}"
    if operation is not None and operation.replication == "nobody":
        is_quiet = event.operation in memory.quiet
        return None if is_quiet else info(f"{who} expects no answer, so it can't know if the write arrives.")
    telling = operations.TELLERS[type(event)](memory, event)
    answer = memory.caused_by_delivery(event)
    error = answer and ERRORS.get(getattr(answer.message, "outcome", ""))
    if telling is None or operation is None or not error:
        return telling
    fate = "Nothing was appended" if event.outcome == "failed" else "The record may still be in the log"
    return bad(f"{who} gets {error} for {operation.noun}. {fate}.", telling.precise)


TELLERS: dict[type[Event], Teller] = {
    AssignmentChanged: lambda memory, event: decision(memory.assignments.get(event.shard), event),
    events.RegistrationChanged: _registration,
    events.CommandAccepted: _command,
    events.LeaderStarted: _leader,
    events.LeaderStepped: _stepped,
    events.LeaderRecognised: _recognised,
    events.InSyncLearned: _learned,
    events.EntryAppended: _appended,
    events.CommitAdvanced: _committed,
    events.LogTruncated: _truncated,
    events.WriteAcknowledged: _acknowledged,
    events.RequestDeduplicated: _deduplicated,
    events.ReadAnswered: _read,
    events.RequestRefused: _refused,
    events.ReadDeferred: _deferred,
    events.OperationEnded: _ended,
}
"""These take the place of the usual captions."""
