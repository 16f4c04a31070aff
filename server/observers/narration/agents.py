"""Captions for agents and their leader key."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from server.observers.narration.memory import Memory
from server.observers.narration.words import Telling, bad, good, info, vote
from server.simulator.cluster.events import (
    AgentDecided,
    Event,
    KeyDeclined,
    LeaderKeyChanged,
    SyncStandbyNoted,
)

DEMOTIONS = {"no store": "it can't reach the store", "no key": "it has lost the leader key"}
"""Why an agent demotes its node, by the reason in `leader.stepped_down`."""

_SENTENCES = {
    "renewed": "{node} renews the leader key.",
    "expired": "{node} hasn't renewed the leader key, so it expires.",
    "released": "{node} releases the leader key.",
    "taken": "{node} takes the leader key. The store gives it to only one node.",
    "lag": "{node} is too far behind to take the leader key.",
    "ahead": "{node} doesn't take the leader key: {rival} has more of the log.",
    "primary": "{node} doesn't take the leader key: {rival} still accepts writes.",
    "candidate": "{node} doesn't take the leader key: the operator chose {rival}.",
    "failsafe": "{node} doesn't take the leader key: it has agreed that {rival} goes on without the store.",
    "async": "{node} doesn't take the leader key: it isn't synchronous, so it may lack acknowledged writes.",
    "silent": "{node} keeps the leader key and calls off the failover: {rival} doesn't answer.",
    "behind": "{node} keeps the leader key and calls off the failover: {rival} is too far behind.",
    "barred": "{node} keeps the leader key and calls off the failover: {rival} is tagged never to lead.",
    "tagged": "{node} doesn't take the leader key: it's tagged never to lead.",
    "priority": "{node} doesn't take the leader key: {rival} has as much of the log, and a higher priority.",
    "unlisted": "{node} doesn't take the leader key: it was gone so long that failsafe mode forgot it.",
    "paused": "{node} doesn't take the leader key: automatic failover is paused.",
    "stays": "{node} can't reach the store, but its agent is paused, so it goes on leading.",
    "second": "{rival} has the leader key, but {node}'s agent is paused, so {node} accepts writes too.",
}
_DECISIONS = {
    "failover": (
        info,
        "You ask for a failover to {other}. It has to wait until {node}'s leader key is free.",
    ),
    "sync": (info, "{node}'s agent picks {other} as the synchronous follower."),
    "alone": (bad, "{node} has no synchronous follower, so its agent lets commits go on without one."),
    "strict": (bad, "{node} has no synchronous follower. In strict mode, commits hang until it gets one."),
    "failsafe": (good, "{node} can't reach the store, but every other agent answers, so it goes on leading."),
    "no failsafe": (bad, "{node} can only lead without the store if every agent agrees, and {other} hasn't."),
    "watchdog": (bad, "{node}'s agent hasn't renewed the leader key in time, so the watchdog stops {node}."),
}


def key_sentence(event: LeaderKeyChanged | KeyDeclined) -> str:
    """Return what happened to the leader key, or why an agent left it alone."""
    return _SENTENCES[event.reason].format_map(event.facts())


def decision(event: AgentDecided | SyncStandbyNoted) -> Telling:
    """Return what a primary's agent has decided, or has noted in the store."""
    if isinstance(event, AgentDecided):
        tell, sentence = _DECISIONS[event.reason]
        return tell(sentence.format_map(event.facts()))
    if event.standby is None:
        return info("The store no longer names a synchronous follower.")
    return good(f"The store now names {event.standby} as the follower that may succeed {event.node}.")


def _decision(memory: Memory, event: AgentDecided | SyncStandbyNoted) -> Telling | None:
    return decision(event) if event.at_us else None  # A run begins with these in place.


def _key(memory: Memory, event: LeaderKeyChanged | KeyDeclined) -> Telling | None:
    return None if event.reason == "renewed" else vote(key_sentence(event))


TELLERS: dict[type[Event], Callable[[Memory, Any], Telling | None]] = {
    LeaderKeyChanged: _key,
    KeyDeclined: _key,
    AgentDecided: _decision,
    SyncStandbyNoted: _decision,
}
