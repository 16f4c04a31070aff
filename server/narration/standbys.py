"""Captions for what only happens between a primary, its standbys and their clients."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from server.cluster import events
from server.cluster.events import Event
from server.narration.memory import Memory
from server.narration.words import Telling, bad

ANSWERS = {
    "read only": "{node} is read-only, so it refuses {noun}.",
    "cancelled": "{node} hasn't written {noun} yet, so it can cancel it.",
    "warning": "{node} can't undo {noun}, so it says OK with a warning.",
    "disconnected": "The connection to {node} ends without an answer.",
}
"""The caption for a node's answer, by outcome."""
ENDINGS = {
    "read only": "{who} gets an error for {noun}: that node is read-only.",
    "cancelled": "{who} learns that {noun} was cancelled and didn't happen.",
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


TELLERS: dict[type[Event], Callable[[Memory, Any], Telling | None]] = {
    events.WaitCancelled: _cancelled,
}
