"""Captions for agents and their leader key."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from server.cluster.events import Event, KeyDeclined, LeaderKeyChanged
from server.narration.memory import Memory
from server.narration.words import Telling, vote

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
}


def key_sentence(event: LeaderKeyChanged | KeyDeclined) -> str:
    """Return what happened to the leader key, or why an agent left it alone."""
    return _SENTENCES[event.reason].format_map(event.facts())


def _key(memory: Memory, event: LeaderKeyChanged | KeyDeclined) -> Telling | None:
    return None if event.reason == "renewed" else vote(key_sentence(event))


TELLERS: dict[type[Event], Callable[[Memory, Any], Telling | None]] = {
    LeaderKeyChanged: _key,
    KeyDeclined: _key,
}
