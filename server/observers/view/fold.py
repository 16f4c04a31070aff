"""The base of the folds. Each keeps one part of the visible state up to date."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache
from typing import Any, TypeVar, cast

from server.observers.language.facts import replicas_of
from server.observers.schema.cluster import ClusterState
from server.observers.schema.replicas import ReplicaState
from server.observers.view.document import StateDocument
from server.simulator.cluster.events import Event

Method = TypeVar("Method", bound=Callable[..., None])
Handler = Callable[[Any], None]


def on(*kinds: type[Event]) -> Callable[[Method], Method]:
    """Mark a fold's method as a handler of these kinds of event."""

    def mark(method: Method) -> Method:
        vars(method)["kinds"] = kinds
        return method

    return mark


class Fold:
    """One part of the projection. Handlers of the same event run in the order in which they're written."""

    __slots__ = ("document", "state")

    def __init__(self, document: StateDocument) -> None:
        self.document = document
        self.state = document.state

    def replicas(self, shard: int) -> dict[str, ReplicaState]:
        """Return a shard's replicas, by node."""
        return replicas_of(cast(ClusterState, self.state), shard)

    def handlers(self) -> list[tuple[type[Event], Handler]]:
        """Return each marked method with each kind of event that it handles."""
        return [(kind, getattr(self, name)) for kind, name in self._marked()]

    @classmethod
    @cache
    def _marked(cls) -> list[tuple[type[Event], str]]:
        members = [member for base in reversed(cls.__mro__) for member in vars(base).items()]
        return [(kind, name) for name, method in members for kind in getattr(method, "kinds", ())]
