"""Captions for elections, leaders and logs."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from server.observers.narration.agents import DEMOTIONS
from server.observers.narration.ballots import comparison
from server.observers.narration.memory import Memory
from server.observers.narration.operation_words import some, writes_of
from server.observers.narration.waiting import awaited, out_of_reach, trouble
from server.observers.narration.words import (
    Telling,
    bad,
    entry_text,
    good,
    info,
    labels,
    listed,
    opening,
    vote,
    with_more,
)
from server.simulator.cluster import commands, events
from server.simulator.cluster.events import Event
from server.simulator.cluster.functions import Computed
from server.simulator.cluster.given_logs import logs_of, stated_terms
from server.simulator.cluster.log_history import history_of
from server.simulator.cluster.messages import LogEntry, RequestVote, TimeoutNow
from server.simulator.cluster.phrases import conjugated, counted, duration, mention, them

Teller = Callable[[Memory, Any], Telling | None]

_SNAPSHOT_PAUSE_US = 100_000
"""A node that wakes up may find several snapshots waiting. Those this close together share a caption."""

# --- roles and terms -----------------------------------------------------------------------------


def _election(memory: Memory, event: events.ElectionStarted) -> Telling:
    node, term = event.node, event.term
    last_term, last_index = memory.replica(node, event.shard).last_id
    precise = f"{node} is candidate of term {term}; its log ends at {last_index} (term {last_term})."
    cause = memory.caused_by_delivery(event)
    if cause is not None and isinstance(cause.message, TimeoutNow):
        return vote(
            f"{cause.source} told {node} to take over, so {node} stands for election in term {term}.", precise
        )
    if memory.caused_by_command(event, commands.TimeOut):
        return vote(f"{node} times out, so it stands for election in term {term}.", precise)
    if memory.was_timed_out(event):
        return vote(f"Enough nodes would vote for {node}, so it stands for election in term {term}.", precise)
    if tie := memory.tie(event.shard):
        between = some(tie.candidates, f"{len(tie.candidates)} candidates")
        return vote(f"{node} tries again in term {term}: the vote was a tie between {between}.", precise)
    if (node, event.shard) in memory.candidates:
        return vote(f"{node} didn't get a majority in time, so it tries again in term {term}.", precise)
    if (node, event.shard) not in memory.heard_us:
        return vote(
            f"{node} hasn't heard from a leader since it started, so it stands for election in term {term}.",
            precise,
        )
    silence = duration(event.at_us - memory.heard_us[node, event.shard])
    return vote(
        f"{node} hasn't heard from a leader for {silence}, so it stands for election in term {term}.", precise
    )


def _trial(memory: Memory, event: events.PreVoteStarted) -> Telling:
    """Tell of a pre-vote."""
    why = "times out" if memory.caused_by_command(event, commands.TimeOut) else "hasn't heard from a leader"
    plain = (
        f"{event.node} {why}. "
        f"Before it stands for election, it asks who would vote for it in term {event.term}."
    )
    return vote(plain, f"{event.node} starts a pre-vote for term {event.term}; no term changes.")


def _request(memory: Memory, event: Event) -> RequestVote | None:
    """Return the request that a vote answers."""
    cause = memory.caused_by_delivery(event)
    return cause.message if cause is not None and isinstance(cause.message, RequestVote) else None


def _granted(memory: Memory, event: events.VoteGranted) -> Telling:
    node, candidate, term = event.node, event.candidate, event.term
    request = _request(memory, event)
    precise = f"{node} grants its vote for term {term} to {candidate}."
    judgement = f"{candidate}'s log is at least as complete as its own"
    if request is not None:
        own_term, own_index = memory.replica(node, event.shard).last_id
        if (request.last_term, request.last_index) < (own_term, own_index):
            judgement = f"logs aren't compared, and {candidate}'s is missing entries"
        elif memory.timed_out or memory.newest(events.LogsGiven):  # The election itself is the subject.
            judgement = comparison(
                candidate, (request.last_term, request.last_index), node, (own_term, own_index)
            )
        precise += (
            f" {candidate}'s log ends at {request.last_index} (term {request.last_term}),"
            f" {node}'s at {own_index} (term {own_term})."
        )
    return vote(f"{node} votes for {candidate} in term {term}: {judgement}.", precise)


def _grounds(memory: Memory, event: events.VoteRefused | events.PreVoteAnswered) -> str:
    node, candidate = event.node, event.candidate
    own_term, own_index = memory.replica(node, event.shard).last_id
    request = _request(memory, event)
    term, voted_for = memory.votes.get((node, event.shard), (1, None))
    why = event.reason
    if event.reason == "older term":
        why = f"{node} is already in term {term}"
    elif event.reason == "has a leader":
        why = "it still has a leader"
    elif event.reason == "too soon":
        why = "it hasn't waited long enough for a leader"
    elif event.reason == "rebuilding":
        why = "it's being rebuilt, and hasn't caught up yet"
    elif event.reason == "already voted":
        whom = "itself" if voted_for == node else voted_for
        why = f"it has already voted{f' for {whom}' if whom else ''} in this term"
    elif request is not None:
        why = comparison(candidate, (request.last_term, request.last_index), node, (own_term, own_index))
    return why


def _trial_answered(memory: Memory, event: events.PreVoteAnswered) -> Telling | None:
    asked = memory.newest(events.PreVoteStarted, event.candidate, event.shard)
    if asked is not memory.timed_out and memory.candidacy_counts[event.shard] > len(memory.voters):
        return None  # Without a majority, the same answers come every second or two.
    would = "wouldn't" if event.reason else "would"
    return vote(f"{event.node} {would} vote for {event.candidate}: {_grounds(memory, event)}.")


def _trial_ended(memory: Memory, event: events.PreVoteEnded) -> Telling:
    return vote(f"Too few nodes have said yes to {event.node}, so it doesn't stand for election.")


def _given(memory: Memory, event: events.LogsGiven) -> Telling:
    start = "The nodes start with the given logs. Nobody leads, and no node knows what's committed."
    history = history_of(logs_of(str(memory.settings["logs"])), stated_terms(str(memory.settings["terms"])))
    return info(f"{start} {history}".strip())


def _refused_vote(memory: Memory, event: events.VoteRefused) -> Telling:
    plain = f"{event.node} won't vote for {event.candidate}: {_grounds(memory, event)}."
    return vote(plain, f"{plain} (term {event.term}, {event.reason})")


def _counted(memory: Memory, event: events.VoteCounted) -> Telling | None:
    if len(event.votes) >= (needed := memory.votes_needed(event.shard)):
        return None  # The caption about the new leader follows.
    return vote(f"{event.node} has {len(event.votes)} of the {counted(needed, 'vote')} it needs.")


def _leader(memory: Memory, event: events.LeaderStarted) -> Telling | None:
    node, term = event.node, event.term
    index = memory.replica(node, event.shard).last_id[1]
    precise = f"{node} leads term {term} ({event.how}); its log ends at {index}."
    if event.how == "unseen":
        return good(f"{node} now says that it's the leader.", precise)
    if event.how == "initial":
        return None
    if event.how == "elected":
        count = f"{len(event.votes)} of {memory.voter_count}"
        if len(event.votes) < memory.majority:
            share = f"That's only {count}, but it still becomes"
        else:
            share = f"That's {count}, so it becomes"
        return good(
            f"{node} receives votes from {listed(event.votes)}. {share} leader of term {term}.",
            precise,
        )
    if event.how in ("promoted", "took key"):
        who = f"The operator makes {node}" if event.how == "promoted" else f"{node}'s agent makes it"
        lacks = missing_from(memory, node, event.shard)
        return Telling(f"{who} leader of term {term}.{lacks}", precise, "bad" if lacks else "good")
    if event.how == "handed over":
        return good(f"{node} takes over as planned and is now leader of term {term}.", precise)
    if (other := memory.leader(event.shard)) not in (None, node):
        return bad(f"{node} still thinks it leads, and so does {other}: there are two leaders now.", precise)
    return good(f"{node} is still leader of term {term}: as far as it knows, nobody replaced it.", precise)


def missing_from(memory: Memory, node: str, shard: int) -> str:
    """Say which node has the most entries that a promoted node is missing; empty if none has any."""
    own = memory.replica(node, shard).log
    worst, worst_count = "", 0
    for other in memory.voters:
        log = memory.replica(other, shard).log
        count = sum(own.get(index) is not record for index, record in log.items())
        if count > worst_count:
            worst, worst_count = other, count
    return f" It's missing {counted(worst_count, 'entry')} that {worst} has." if worst_count else ""


def _deferred(memory: Memory, event: events.PromotionDeferred) -> Telling:
    wait = duration(event.until_us - event.at_us)
    return info(
        f"{event.node} will lead in {wait}. Until then, the old leader may answer reads: it has a lease."
    )


def _stepped(memory: Memory, event: events.LeaderStepped) -> Telling:
    node, term = event.node, event.term
    precise = f"{node} was {event.was}, now follower in term {term} ({event.reason})."
    is_rejoin = memory.caused_by_command(event, commands.Rejoin)
    if is_rejoin or event.reason == "operator":
        return info(f"{node} steps down and becomes a follower, as the operator asked.", precise)
    if event.reason in DEMOTIONS:
        return info(f"{node}'s agent restarts it read-only: {DEMOTIONS[event.reason]}.", precise)
    if event.reason == "unseen":
        return info(f"{node} no longer says that it's the leader.", precise)
    if event.reason == "hand-over":
        return info(f"{node} steps down so that its successor can take over.", precise)
    if event.reason == "lease expired":
        plain = f"{node} steps down: its lease ran out before it heard from a majority."
        return info(plain, precise)
    if event.reason == "no majority":
        return info(f"{node} steps down: no majority has answered it for an election timeout.", precise)
    if event.reason == "removed":
        return info(f"{node} steps down: the others have agreed that it leaves the cluster.", precise)
    if event.was == "leader":
        return info(f"{node} sees a newer term, {term}, so it steps down and becomes a follower.", precise)
    if event.reason == "higher term":
        return vote(f"{node} sees a newer term, {term}, so it drops out of the election.", precise)
    return vote(f"{node} didn't win the election in term {term} and becomes a follower again.", precise)


def _recognised(memory: Memory, event: events.LeaderRecognised) -> Telling | None:
    if event.leader is None or memory.caused_by_delivery(event) is None:
        return None
    precise = f"{event.node} follows {event.leader} in term {event.term}."
    return info(f"{event.node} hears from {event.leader} and follows it.", precise)


def diverged(memory: Memory, event: events.StandbyDiverged, tool: str = "") -> Telling:
    """Tell that a standby can't follow. `tool` says with what to rewind it."""
    node, primary = event.node, event.primary
    record = memory.replica(node, event.shard).log.get(event.index)
    writes = memory.writes_from(node, event.index, event.shard)
    extra = "entries" if record is None else entry_text(record.entry)
    if writes:
        extra = writes_of([each.noun for each in writes])
    plain = f"{node} can't copy {primary}: it has {extra}, which {primary} doesn't have."
    advice = f"Rewind {node}{tool} first."
    if acknowledged := [each.noun for each in writes if each.is_acknowledged]:
        erased = opening(f"{writes_of(acknowledged)} got an OK, and a rewind erases {them(acknowledged)}.")
        advice = f"{erased} Save that data, then rewind {node}{tool}."
    if not memory.settings.get("auto-rewind"):
        plain = f"{plain} {advice}"
    return bad(plain, f"{node}'s log differs from {primary}'s at entry {event.index}: rewind {node}.")


def _semi_sync_adjusted(memory: Memory, event: events.SemiSyncAdjusted) -> Telling | None:
    node, condition = event.node, event.condition
    if condition is None:
        return good(f"Enough followers have caught up, so {node} waits for them again before it says OK.")
    if event.is_refusing:
        return bad(f"Too few followers are in sync, so {node} refuses semi-sync writes until more catch up.")
    if condition.needed == 0:
        return bad(f"{node} has waited long enough: it says OK without its followers until they catch up.")
    if not condition.nodes:
        return bad(f"{node} has no follower that counts for semi-sync, so no semi-sync write can get its OK.")
    return info(f"{node} now waits for {listed(condition.nodes)} before it says OK.")


def _hand_over(memory: Memory, event: events.HandOverStarted) -> Telling:
    return info(
        f"{event.node} is handing over to {event.successor}. "
        f"It takes no new writes while {event.successor} catches up."
    )


def _hand_over_ended(memory: Memory, event: events.HandOverEnded) -> Telling:
    return bad(f"{event.successor} didn't take over, so {event.node} accepts writes again.")


# --- the log and the store -----------------------------------------------------------------------


def _appended(memory: Memory, event: events.EntryAppended) -> Telling | None:
    entry = event.entry
    where = f"{event.node} appended entry {entry.index} (term {entry.term}): {entry.label}"
    if entry.kind == "noop":
        return info(
            f"{event.node} begins its term with an empty entry. Once that's committed, so is all before it.",
            where,
        )
    if entry.members is not None:
        return _members_changed(memory, event.node, entry, where)
    if _is_routine(memory, entry):
        return None
    plain = f"{event.node} adds {entry_text(entry)} to its log as entry {entry.index}."
    if isinstance(entry.value, Computed):
        plain = _computed(event.node, entry, entry.value)
    away = out_of_reach(memory, event.node, entry)
    return info(with_more(plain, f"The OK has to wait for {away}." if away else ""), where)


def _queued(memory: Memory, event: events.CopiesQueued) -> Telling | None:
    record = memory.replica(event.node, event.shard).log.get(event.index)
    if record is None or _is_routine(memory, record.entry):
        return None
    wait = duration(event.leaves_at_us - event.at_us)
    copies = f"The copies of {entry_text(record.entry)}"
    return info(f"{copies} leave {event.node} in {wait}. We added that wait, to stand for a sender's lag.")


def _released(memory: Memory, event: events.CopiesReleased) -> Telling | None:
    log = memory.replica(event.node, event.shard).log
    first_index = memory.queued[event.node, event.shard].start
    records = (log.get(index) for index in range(first_index, event.index + 1))
    entries = [
        each.entry for each in records if each and each.entry.key and not _is_routine(memory, each.entry)
    ]
    return info(f"The wait is over, so {event.node} can send {labels(entries)}.") if entries else None


def _computed(node: str, entry: LogEntry, value: Computed) -> str:
    """Say what the entry for a function carries."""
    if not value.is_statement:
        return f"{node} works out {value.call}, and adds the result, {entry.label}, to its log."
    carried = f", with its {value.carried}" if value.carried else ""
    return f"{node} adds the statement {entry.label} to its log{carried}. Every node will run it."


def _is_routine(memory: Memory, entry: LogEntry) -> bool:
    """Return whether an entry is one of many: background traffic, or a key that moves between shards."""
    return entry.operation in memory.quiet or entry.kind in ("import", "evict")


def _members_changed(memory: Memory, leader: str, entry: LogEntry, where: str) -> Telling | None:
    """Tell that a node is leaving, and why any change of members has to wait. Nodes that join or get a vote
    have captions of their own."""
    assert entry.members is not None
    voters = entry.members.voters
    silent = [f"{node}{trouble(memory, leader, node)}" for node in voters if trouble(memory, leader, node)]
    is_stuck = len(voters) - len(silent) < entry.members.majority
    node = (entry.value or "")[1:]
    if entry.value == f"−{node}":
        plain = f"{leader} stops counting {node}, which leaves once a majority of {listed(voters)} agrees."
    elif is_stuck:
        plain = f"{leader} adds the change of members to its log, but a majority must agree."
    else:
        return None
    return info(with_more(plain, f"That has to wait for {listed(silent)}." if is_stuck else ""), where)


def _committed(memory: Memory, event: events.CommitAdvanced) -> Telling | None:
    """Tell of a commit on the leader only: followers learn of it later."""
    replica = memory.replica(event.node, event.shard)
    if not replica.is_leader:
        return None
    records = [replica.log.get(index) for index in range(replica.commit_index + 1, event.index + 1)]
    entries = [record.entry for record in records if record is not None]
    if not entries or all(_is_routine(memory, entry) for entry in entries):
        return None
    holders = memory.holders(event.index, entries[-1].term, event.shard)
    are = conjugated(len(entries), "are")
    plain = f"{opening(labels(entries))} {are} committed: {_held(memory, holders, them(entries))}."
    missing = awaited(memory, event.node, entries[-1], event.shard) if entries[-1].operation else ""
    plain = with_more(plain, f"The OK still waits for {missing}." if missing else "")
    return good(plain, f"{event.node} commits up to entry {event.index} (term {entries[-1].term}).")


def _held(memory: Memory, holders: list[str], pronoun: str) -> str:
    if len(holders) < memory.majority:
        return f"a majority has confirmed {pronoun}"  # Some of that majority have crashed since.
    if memory.is_sharded and len(holders) == memory.voter_count:
        return f"every replica has {pronoun}"
    if len(holders) == memory.voter_count:
        return f"every node has {pronoun}"
    return f"{listed(holders)} have {pronoun}, and {len(holders)} of {memory.voter_count} is a majority"


def _applied(memory: Memory, event: events.EntryApplied) -> Telling | None:
    if event.changed or event.key is None:
        return None
    replica = memory.replica(event.node, event.shard)
    record = replica.log.get(event.index)
    if not replica.is_leader or record is None or record.entry.kind != "cas":
        return None
    entry, key = record.entry, mention(event.key)
    found = "empty" if event.value is None else mention(event.value)
    expected = "empty" if entry.expected is None else mention(entry.expected)
    precise = f"Entry {event.index} (term {event.term}) on {event.node}: {key} is {found}."
    return info(f"{entry.label} changes nothing: {key} is {found}, not {expected}.", precise)


def truncated(memory: Memory, event: events.LogTruncated, tool: str = "") -> Telling:
    """Tell that a node loses entries. `tool` says with what it discards them."""
    gone = labels(event.entries)
    last = event.entries[-1].index if event.entries else event.from_index
    span = f"entry {last}" if last == event.from_index else f"entries {event.from_index} to {last}"
    precise = f"{event.node} loses {span} ({event.reason}): {gone}."
    if event.reason == "crash":
        return bad(
            f"{event.node} loses {gone}: {_they(event.entries)} hadn't been written to its disk yet.", precise
        )
    if old := memory.overwriter(event):
        return bad(f"{event.node} discards {gone}, because it obeys {old}, the old leader.", precise)
    missing = "it isn't" if len(event.entries) == 1 else "they aren't"
    return bad(f"{event.node} discards {gone}{tool}: {missing} in the leader's log.", precise)


def _snapshot(memory: Memory, event: events.SnapshotInstalled) -> Telling | None:
    last_us = memory.snapshots_us.get((event.node, event.shard))
    if last_us is not None and event.at_us - last_us < _SNAPSHOT_PAUSE_US:
        return None
    return info(
        f"{event.node} is so far behind that {event.leader} no longer has the entries it needs. It takes "
        f"over a snapshot of {event.leader}'s store instead.",
        f"{event.node} installs {event.leader}'s snapshot up to entry {event.index} (term {event.term}).",
    )


def _they(entries: Sequence[Any]) -> str:
    return "it" if len(entries) == 1 else "they"


TELLERS: dict[type[Event], Teller] = {
    events.PreVoteStarted: _trial,
    events.PreVoteAnswered: _trial_answered,
    events.PreVoteEnded: _trial_ended,
    events.LogsGiven: _given,
    events.CopiesQueued: _queued,
    events.CopiesReleased: _released,
    events.ElectionStarted: _election,
    events.VoteGranted: _granted,
    events.VoteRefused: _refused_vote,
    events.VoteCounted: _counted,
    events.LeaderStarted: _leader,
    events.PromotionDeferred: _deferred,
    events.LeaderStepped: _stepped,
    events.LeaderRecognised: _recognised,
    events.HandOverStarted: _hand_over,
    events.HandOverEnded: _hand_over_ended,
    events.StandbyDiverged: diverged,
    events.SemiSyncAdjusted: _semi_sync_adjusted,
    events.EntryAppended: _appended,
    events.EntryApplied: _applied,
    events.CommitAdvanced: _committed,
    events.LogTruncated: truncated,
    events.SnapshotInstalled: _snapshot,
}
