"""Captions for a cluster with a backlog and Sentinels."""

from __future__ import annotations

from server.observers.narration import environment, operations
from server.observers.narration.memory import Memory
from server.observers.narration.replication import Teller
from server.observers.narration.waiting import out_of_reach
from server.observers.narration.words import (
    Telling,
    bad,
    entry_text,
    good,
    info,
    labels,
    listed,
    vote,
    with_more,
)
from server.simulator.cluster import events
from server.simulator.cluster.acknowledge import wait_of
from server.simulator.cluster.actor_profiles import SENTINELS
from server.simulator.cluster.events import Event, SentinelChanged
from server.simulator.cluster.phrases import EXACT, counted, duration

EVENTS = (events.MasterLinkChanged, events.ResyncStarted, events.ReplicasCounted, SentinelChanged)
"""The kinds of event that `sentence` knows."""
ERRORS = {
    "read only": ("read_only_error", "it's a follower"),
    "too few": ("too_few_followers", "too few followers have reported lately"),
    "no link": ("link_down_error", "its link to the leader is down"),
}
"""The error and its cause, for each outcome of a reply. A preset's `[phrases]` give the real names."""

_STEPS = {
    "started": (info, "{sentinel} watches {master}."),
    "killed": (bad, "{sentinel} is dead. It still counts towards the majority of three."),
    "restarted": (info, "{sentinel} is back, and takes {master} for the leader."),
    "silent": (info, "{sentinel} gets no answer from {master}."),
    "answered": (info, "{sentinel} gets an answer from {master} in time."),
    "sdown": (vote, "{sentinel} thinks that {master} is down. So far, that's only its own opinion (+sdown)."),
    "odown": (vote, "{count} of {all} Sentinels find {master} down, enough for {sentinel} to act (+odown)."),
    "up": (info, "{sentinel} hears from {master} again, so it no longer thinks it's down (-sdown)."),
    "asks": (vote, "{sentinel} asks for votes to run the failover. It needs {needed} of {all}."),
    "votes": (vote, "{sentinel} votes for {subject}."),
    "elected": (good, "{sentinel} has {count} of {all} votes, a majority, so it runs the failover."),
    "forced": (vote, "{sentinel} starts a failover on command, without asking the other Sentinels."),
    "not elected": (bad, "{sentinel} gives up: it has {count} of {all} votes, and needs {needed}."),
    "no replica": (bad, "{sentinel} gives up: no follower is fit to be promoted."),
    "selects": (info, "{sentinel} picks {subject}, and sends it the order to lead."),
    "times out": (bad, "{sentinel} gives up: {subject} never confirmed its promotion."),
    "switches": (good, "{sentinel} announces {master} (+switch-master). It doesn't tell {subject} yet."),
    "learns": (info, "{sentinel} learns that {master} has replaced {subject}."),
    "demotes": (info, "{sentinel} sees {subject} still leading, and makes it follow {master} (REPLICAOF)."),
    "repoints": (info, "{sentinel} finds that {subject} copies the wrong node, and points it at {master}."),
}  # fmt: skip
_RESYNCS = {
    "backlog": "{node}'s backlog has all that {replica} missed, so a partial resync is enough.",
    "behind": "{node}'s backlog no longer reaches back to {replica}'s offset, so it takes a full resync.",
    "history": "{replica} doesn't share {node}'s history (replication ID), so it takes a full resync.",
}
_LINKS = {
    "opened": (good, "{node}'s link to {master} is up."),
    "closed": (bad, "{node} sees its link to {master} close, and keeps trying to connect."),
    "timeout": (
        bad,
        "{node} hasn't heard from {master} within its link timeout, so it hangs up.",
    ),
    "new": (info, "{node} is a follower of {master}."),
}


def sentence(event: Event) -> Telling:
    """Return the sentence for one of `EVENTS`."""
    facts = event.facts()
    if isinstance(event, SentinelChanged):
        tone, says = _STEPS[event.step]
        if event.step == "selects" and event.count:
            tone, says = (
                bad,
                "{sentinel} picks {subject} for its priority, although another follower has more.",
            )
        return tone(says.format(**facts, all=len(SENTINELS)))
    if isinstance(event, events.ResyncStarted):
        when = f"It starts in {duration(event.delay_us, EXACT)}." if event.delay_us else ""
        return info(with_more(_RESYNCS[event.reason].format(**facts), when))
    if isinstance(event, events.MasterLinkChanged):
        tone, says = _LINKS[event.reason]
        return tone(says.format(**facts))
    assert isinstance(event, events.ReplicasCounted)
    has = f"{event.node} has {counted(len(event.good), 'good follower')}"
    if len(event.good) < event.needed:
        return bad(f"{has} and needs {event.needed}, so it refuses writes from now on.")
    return good(f"{has}, so it takes writes.")


def wait_result(settings: dict[str, str | int | bool], own: str | None, count: str) -> Telling:
    """Return the sentence for the reply to a `WAIT` or `WAITAOF`, given the write's own policy."""
    if count == "ERR":
        return bad("WAITAOF fails, because there's no append-only file. The write stays.")
    wait = wait_of(own or "")
    asked = (wait.local or 0, wait.replicas) if wait else (0, int(settings["semi-sync-followers"]))
    *local, replicas = map(int, count.split())
    returns = f"WAITAOF returns {local[0]} for the leader and {replicas} for followers" if local else ""
    returns = returns or f"WAIT returns {replicas}"
    if replicas < asked[1] or sum(local) < asked[0]:
        return bad(f"{returns}: a count, not an error. The write stays.")
    return good(f"{returns}.")


def restart_sentence(node: str, count: int) -> str:
    """Return the sentence for a node that has started with this many writes."""
    return (
        f"{node} is back with {counted(count, 'write')} from its disk."
        if count
        else f"{node} is back, empty."
    )


def promotion(node: str, how: str, is_newest: bool, is_empty: bool) -> Telling | None:
    """Return the sentence for a node that begins to act as a master."""
    if how == "resumed":
        what = "an empty leader" if is_empty else "a leader"
        return (info if is_newest and not is_empty else bad)(
            f"{node} starts as {what}, as its configuration says."
        )
    if how == "kept":
        return info(f"The Sentinels have stayed with {node}, so it's the leader.")
    return None if how == "initial" else good(f"{node} gets the order to lead. It's the leader now.")


def _sentinel(memory: Memory, event: SentinelChanged) -> Telling | None:
    return None if event.step in ("started", "silent", "answered", "learns") else sentence(event)


def _counted(memory: Memory, event: events.ReplicasCounted) -> Telling | None:
    """Tell when a master begins or ceases to refuse writes."""
    key, is_refusing = ("refusing", event.node), len(event.good) < event.needed
    was_refusing = key in memory.said
    memory.said.pop(key, None)
    if not memory.replica(event.node).is_leader:
        return None
    if is_refusing:
        memory.said[key] = None
    return sentence(event) if is_refusing != was_refusing else None


def _leader(memory: Memory, event: events.LeaderStarted) -> Telling | None:
    is_newest = event.term >= memory.cluster.shard(0).authority_term
    return promotion(event.node, event.how, is_newest, not memory.replica(event.node).last_index)


def _appended(memory: Memory, event: events.EntryAppended) -> Telling | None:
    if event.entry.operation in memory.quiet:
        return None
    is_delayed = memory.setting("send-delay") or (event.node, event.shard) in memory.queued
    streams = "" if is_delayed else ", and streams it to its followers"
    plain = f"{event.node} carries out {entry_text(event.entry)} in memory{streams}."
    away = out_of_reach(memory, event.node, event.entry)
    return info(with_more(plain, f"The client waits for {away}." if away else ""))


def truncation(event: events.LogTruncated) -> Telling:
    """Return the sentence for writes that a crash or a full resync takes from a node."""
    gone = labels(event.entries) if event.entries else "everything"
    if event.reason == "crash":
        return bad(f"{event.node} had {gone} only in memory.")
    return bad(f"The full resync replaces {event.node}'s data by its leader's. That drops {gone}.")


def _truncated(memory: Memory, event: events.LogTruncated) -> Telling | None:
    """Leave out what each node forgets when a whole region goes dark: that has one sentence."""
    if event.reason == "crash" and memory.state(event.node) == "up":
        return bad(f"But appendonly has changed, so {event.node} ignores the file with its newest writes.")
    if event.reason == "crash" and event.from_index <= memory.replica(event.node).flushed_index:
        return bad(f"{event.node} has its newest writes only in a file that its next start won't read.")
    return None if memory.switched and memory.switched.at_us == event.at_us else truncation(event)


def _acknowledged(memory: Memory, event: events.WriteAcknowledged) -> Telling | None:
    telling = operations.TELLERS[type(event)](memory, event)
    precise = (
        f"{event.node} acknowledges write {event.index}, which it knows to be on {listed(event.held_by)}."
    )
    return telling and telling._replace(precise=precise)


def _refused(memory: Memory, event: events.RequestRefused) -> Telling | None:
    telling = operations.TELLERS[type(event)](memory, event)
    if telling is None or event.reason not in ERRORS:
        return telling
    error, why = ERRORS[event.reason]
    return info(f"{event.node} answers {error} to {memory.operations[event.operation].noun}: {why}.")


def _ended(memory: Memory, event: events.OperationEnded) -> Telling | None:
    telling = operations.TELLERS[type(event)](memory, event)
    if telling is None:
        return None
    operation, answer = memory.operations[event.operation], memory.caused_by_delivery(event)
    if error := answer and ERRORS.get(getattr(answer.message, "outcome", "")):
        return bad(f"Client {event.client} gets {error[0]} for {operation.noun}.", telling.precise)
    if operation.is_mutation and event.outcome == "ok" and event.value is not None:
        result = wait_result(memory.settings, operation.replication, event.value)
        return Telling(f"{telling.plain} {result.plain}", telling.precise, result.tone)
    return telling


def _killed(memory: Memory, event: events.NodeKilled) -> Telling | None:
    if memory.leader() == event.node and memory.settings["watchers"] and not memory.unsent(event.node):
        after = duration(int(memory.settings["down-after"]), EXACT)
        return bad(
            f"{event.node} is dead. It was the leader, and the Sentinels wait {after} before they act."
        )
    return environment.TELLERS[type(event)](memory, event)


TELLERS: dict[type[Event], Teller] = {
    SentinelChanged: _sentinel,
    events.MasterLinkChanged: lambda memory, event: sentence(event) if event.at_us else None,
    events.ResyncStarted: lambda memory, event: sentence(event),
    events.ReplicasCounted: _counted,
    events.LeaderStarted: _leader,
    events.LeaderStepped: lambda memory, event: info(f"{event.node} is no longer a leader."),
    events.LeaderRecognised: lambda memory, event: None,
    events.NodeKilled: _killed,
    events.NodeRestarted: lambda memory, event: info(
        restart_sentence(event.node, memory.replica(event.node).last_index)
    ),
    events.EntryAppended: _appended,
    events.LogTruncated: _truncated,
    events.SnapshotInstalled: lambda memory, event: None,
    events.WriteAcknowledged: _acknowledged,
    events.RequestRefused: _refused,
    events.OperationEnded: _ended,
}
"""These take the place of the usual captions."""
