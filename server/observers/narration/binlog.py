"""Captions for a source and its replicas. They replace the general ones in a run with transaction IDs.

There are no terms and no majorities here, and *commit* means that readers on that node can see a write.
"""

from __future__ import annotations

from server.observers.narration import replication
from server.observers.narration.memory import Memory
from server.observers.narration.replication import Teller
from server.observers.narration.waiting import awaited
from server.observers.narration.words import Telling, bad, entry_text, good, info, labels, listed
from server.simulator.cluster import events
from server.simulator.cluster.events import Event
from server.simulator.cluster.phrases import counted, duration, mention

# A preset's `[phrases]` give these errors their numbers.
_STOPS = {
    "duplicate key":
        "{node} can't insert {key}: it already has that row. It stops applying with a duplicate-key error.",
    "missing row":
        "{node} can't change {key}: it doesn't have that row. It stops applying with a missing-row error.",
    "out of order":
        "{node} has used this GTID number for its own write. It stops applying with an out-of-order error.",
    "purged": "The leader has purged writes that {node} needs. {node} stops receiving with a position error.",
}  # fmt: skip
_TRUNCATIONS = {
    "errant": "{node} keeps {writes}, which its new leader doesn't have. Neither of them reports an error.",
    "unapplied": "{node} discards {writes}, which it had received but not applied.",
    "rollback": "{node} restarts as a follower and rolls back {writes}, which it hadn't committed.",
}


def trouble(event: Event) -> str:
    """Return the sentence for an event that holds a replica up or makes it differ, or an empty text."""
    match event:
        case events.ErrantWritten(node=node):
            return f"{node} isn't read-only, so it commits {entry_text(event.entry)}: an errant transaction."
        case events.ReplicationStopped():
            key = event.entry.key if event.entry else None
            return _STOPS[event.reason].format(node=event.node, key=mention(key or ""))
        case events.StandbyDiverged(node=node):
            return f"{event.primary} doesn't have {node}'s last write, so {node} stops with a position error."
        case events.RelayLogAwaited(node=node):
            return f"{node} has to apply {counted(event.count, 'more write')} before it can take over."
        case events.ApplierBlocked(node=node):
            length = f" for {duration(event.timeout_us)}" if event.timeout_us else ""
            return f"{node} stops applying{length}: with semi-sync on, it waits for followers of its own."
        case events.LogTruncated():
            return _TRUNCATIONS.get(event.reason, "").format(node=event.node, writes=labels(event.entries))
    return ""


def _trouble(memory: Memory, event: Event) -> Telling | None:
    says = trouble(event)
    return bad(says) if says else replication.TELLERS[type(event)](memory, event)


def _leader(memory: Memory, event: events.LeaderStarted) -> Telling | None:
    node = event.node
    if event.how == "promoted":
        lacks = replication.missing_from(memory, node, event.shard)
        return (bad if lacks else good)(f"The operator makes {node} the leader.{lacks}")
    if event.how == "handed over":
        return good(f"{node} takes over as planned and is now the leader.")
    if event.how == "resumed":
        return info(f"{node} commits everything in its log. As far as it knows, it's still the leader.")
    return None


def _appended(memory: Memory, event: events.EntryAppended) -> Telling | None:
    if event.entry.operation in memory.replica(event.node).errant:
        return bad(f"{event.node} now offers its followers {entry_text(event.entry)}, an errant transaction.")
    return replication.TELLERS[type(event)](memory, event)


def _applied(memory: Memory, event: events.EntryApplied) -> Telling | None:
    replica = memory.replica(event.node)
    record = replica.log.get(event.index)
    if not event.changed or not replica.is_leader or record is None:
        return replication.TELLERS[type(event)](memory, event)
    life = memory.operations.get(record.entry.operation or 0)
    if life is None or life.operation in memory.quiet or replica.has_errant(record):
        return None
    plain = f"{event.node} commits {entry_text(record.entry)}, so its readers can see it."
    is_early = memory.cluster.settings_of(event.node).get("wait-point") == "after-visible"
    if is_early and life.outcome == "pending" and awaited(memory, event.node, record.entry, event.shard):
        plain += " The OK still waits for a follower."
    return info(plain)


def _adjusted(memory: Memory, event: events.SemiSyncAdjusted) -> Telling | None:
    node, condition, settings = event.node, event.condition, memory.cluster.settings_of(event.node)
    before = memory.semi_sync.get((node, event.shard))
    was_off = before is not None and before.needed == 0
    if settings.get("replication") != "semi-sync":
        return None
    if condition is not None and condition.needed == 0:
        waited = duration(event.waited_us or int(settings["semi-sync-timeout"]))
        return None if was_off else bad(f"After {waited}, {node} falls back to async. Clients get no error.")
    if was_off:
        return good(f"Enough followers have caught up, so {node} switches semi-sync back on.")
    if condition is None:
        return info(f"All followers take part in semi-sync, so {node} counts them all.")
    if not condition.nodes:
        return bad(f"No follower takes part in semi-sync, so {node}'s next write will wait for the timeout.")
    return info(f"{node} only counts {listed(condition.nodes)} for semi-sync.")


TELLERS: dict[type[Event], Teller] = {
    events.ErrantWritten: _trouble,
    events.ReplicationStopped: _trouble,
    events.StandbyDiverged: _trouble,
    events.LogTruncated: _trouble,
    events.RelayLogAwaited: lambda memory, event: info(trouble(event)),
    events.ApplierBlocked: _trouble,
    events.ApplierFellBack: lambda memory, event: info(
        f"After {duration(event.waited_us)}, {event.node} falls back to async and goes on applying."
    ),
    events.ReplicationStarted: lambda memory, event: info(
        f"{event.node} asks {event.leader} for the writes that it doesn't have yet."
    ),
    events.LeaderStarted: _leader,
    events.EntryAppended: _appended,
    events.EntryApplied: _applied,
    events.CommitAdvanced: lambda memory, event: None,
    events.SemiSyncAdjusted: _adjusted,
}
