"""Captions for what only happens between a primary, its standbys and their clients."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from server.observers.narration.memory import Memory
from server.observers.narration.words import (
    Telling,
    all_named,
    bad,
    entry_text,
    good,
    info,
    listed,
    named,
    opening,
    with_more,
)
from server.simulator.cluster import commands, events
from server.simulator.cluster.acknowledge import SenderRow
from server.simulator.cluster.events import Event
from server.simulator.cluster.phrases import EXACT, counted, duration

ANSWERS = {
    "read only": "{node} is read-only, so it refuses {noun}.",
    "cancelled": "{node} hasn't written {noun} yet, so it can cancel it.",
    "no connection": "Waiting writes use all of {node}'s connections, so it refuses {noun}.",
    "follower": "{node} is a follower, and the client wants the leader.",
    "down": "{node} is down, so the connection is refused.",
    "warning": "{node} can't undo {noun}, so it says OK with a warning.",
    "disconnected": "The connection to {node} ends without an answer.",
}
"""The caption for a node's answer, by outcome."""
ENDINGS = {
    "read only": "{who} gets an error for {noun}: that node is read-only.",
    "cancelled": "{who} learns that {noun} was cancelled and didn't happen.",
    "no connection": "{who} gets an error for {noun}: there are too many clients already.",
    "follower": "{who} only reaches a follower, so {noun} fails.",
    "down": "{who} can't connect, so {noun} fails.",
    "warning": "{who} gets OK for {noun}, with a warning: it's committed locally, but may not be replicated.",
    "disconnected": "{who} loses its connection: {noun} may or may not have happened.",
}
"""The caption for the client that gets such an answer."""


def _noun(memory: Memory, operation: int) -> str:
    life = memory.operations.get(operation)
    return "the write" if life is None else life.noun


def _cancelled(memory: Memory, event: events.WaitCancelled) -> Telling:
    noun = _noun(memory, event.operation)
    return bad(
        f"{event.node} stops waiting for followers. It can't undo {noun}, which is already in its log."
    )


def _blocked(memory: Memory, event: events.WriteBlocked) -> Telling | None:
    if event.operation in memory.quiet:
        return None
    waits = f"{event.node} makes {_noun(memory, event.operation)} wait"
    if event.locked_by is None:
        return info(f"{waits}: it has to replay the rest of its log first.")
    return info(f"{waits}: an earlier write has locked that row and hasn't finished committing.")


def _revealed(memory: Memory, event: events.EntryRevealed) -> Telling | None:
    replica = memory.replica(event.node, event.shard)
    record = replica.log.get(event.index)
    if record is None or record.entry.operation in memory.quiet or not event.changed:
        return None
    why = "it isn't on disk yet" if event.index > replica.flushed_index else "an earlier commit still waits"
    return info(f"Readers on {event.node} can see {entry_text(record.entry)}, although {why}.")


def _senders(memory: Memory, event: events.SendersChanged) -> Telling | None:
    """Tell which standby has come or gone, and what that means for commits."""
    node, now = event.node, {row.standby: row for row in event.senders}
    before = memory.senders.get(node)
    if not memory.replica(node).is_leader:
        is_passing = memory.settings.get("agents")  # Agents soon point every standby at the new primary.
        return None if is_passing or memory.state(node) == "dead" else _cascaded(node, before or {}, now)
    effect = _effect(memory, node, now)
    if before is None:
        return _opened(memory, node, effect) if not now else None
    is_same = _synchronous(now) == _synchronous(before)
    more = "" if is_same else effect
    if missing := [name for name in before if name not in now]:
        gone = all_named(missing)
        if memory.failed_standby in missing:
            return bad(
                with_more(f"{node} has recycled entries that {gone} still needs, so it hangs up.", more)
            )
        if memory.is_real:
            return bad(with_more(f"{node} no longer lists {gone} as connected.", more))
        if memory.caused_by_delivery(event) or memory.caused_by_command(event, commands.RemoveNode):
            return bad(with_more(f"{node} sees the connection to {gone} close.", more))
        timeout = duration(int(memory.cluster.settings_of(node)["sender-timeout"]), EXACT)
        return bad(with_more(f"{node} hasn't heard from {gone} for {timeout}, so it hangs up.", more))
    for name, row in now.items():
        if name not in before or before[name].state != row.state:
            doing = "streaming from" if row.state == "streaming" else "catching up with"
            return good(with_more(f"{opening(named(name))} is now {doing} {node}.", more))
    return info(more) if more else None


def _cascaded(node: str, before: dict[str, SenderRow], now: dict[str, SenderRow]) -> Telling | None:
    """Tell which standbys get their log through another one."""
    if missing := [name for name in before if name not in now]:
        return info(f"{node} no longer passes its log on to {listed(missing)}.")
    for name, row in now.items():
        if row.state == "streaming" and (name not in before or before[name].state != row.state):
            says = f"{name} is now streaming from {node}, which is a follower itself."
            return info(f"{says} No commit can wait for {name} that way.")
    return None


def _opened(memory: Memory, node: str, effect: str) -> Telling | None:
    """Tell what a primary that has just started must wait for."""
    replica = memory.replica(node)
    rest = (replica.log.get(index) for index in range(replica.applied_index + 1, replica.last_index + 1))
    if count := sum(record is not None and record.entry.key is not None for record in rest):
        return info(with_more(f"{node} first replays {counted(count, 'write')} from its log.", effect))
    return info(f"No follower is connected to {node} yet. {effect}") if effect else None


def _synchronous(rows: dict[str, SenderRow]) -> dict[str, str]:
    return {name: row.sync_state for name, row in rows.items() if row.sync_state in ("sync", "quorum")}


def _effect(memory: Memory, node: str, rows: dict[str, SenderRow]) -> str:
    settings, names = memory.cluster.settings_of(node), list(_synchronous(rows))
    needed = int(settings["semi-sync-followers"])
    if settings["replication"] != "semi-sync":
        return ""
    if len(names) < needed:
        return "Synchronous commits hang until enough followers connect."
    some = f"any {needed} of " if len(names) > needed else ""
    return f"Synchronous commits now wait for {some}{all_named(names)}."


TELLERS: dict[type[Event], Callable[[Memory, Any], Telling | None]] = {
    events.WaitCancelled: _cancelled,
    events.WriteBlocked: _blocked,
    events.EntryRevealed: _revealed,
    events.SendersChanged: _senders,
}
