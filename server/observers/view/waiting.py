"""Copies what the account says a write waits for into the visible state."""

from __future__ import annotations

from typing import Any

from server.observers.analysis.account import CHANGES_WAITS, Account
from server.observers.schema.operations import AwaitedState
from server.observers.view.document import Document, StateDocument
from server.observers.view.fold import Fold
from server.observers.view.lookups import awaited_state
from server.simulator.cluster import events
from server.simulator.cluster.messages import Address

WATCHED_MAX = 12
"""The most writes that show a `waits_for` at once. The oldest makes room."""

_ALWAYS = frozenset({events.EntryAppended, events.RequestDeduplicated})
"""The events that bring a write to a leader."""
_OF_OPERATION = frozenset({
    events.OperationRetried, events.OperationEnded, events.WriteAcknowledged, events.RequestRefused,
    events.WaitCancelled,
})  # fmt: skip
_OF_PROGRESS = frozenset({events.LogFlushed, events.EntryApplied})
_OF_REPORTS = frozenset({events.MessageSent, events.MessageDelivered, events.MessageDropped})
_WHILE_WATCHING = frozenset({
    *_ALWAYS, *CHANGES_WAITS, *_OF_OPERATION, *_OF_PROGRESS, events.EntryReceived, events.MessageDropped,
})  # fmt: skip
_WHILE_IN_DOUBT = _WHILE_WATCHING | _OF_REPORTS


class WaitingFold(Fold):
    """Keeps `waits_for` up to date. Unlike other folds, it sees an event after the account and the judges.

    It asks the account only about the few writes that it watches, and only when the answer may change."""

    def __init__(self, document: StateDocument) -> None:
        super().__init__(document)
        self.kinds: frozenset[type[events.Event]] = _ALWAYS
        """The kinds of event that `observe` needs to see next."""
        self._watched: dict[int, Document] = {}
        """The pending writes that a command started, and one background write for each client."""
        self._in_doubt: set[Address] = set()
        """The awaited followers for which a single message decides whether they've confirmed."""

    def observe(self, event: Any, account: Account) -> None:
        """Take in one of `kinds`."""
        if type(event) is events.EntryAppended:
            changed = self._watch(event.entry.operation)
        elif type(event) is events.RequestDeduplicated:
            changed = self._watch(event.operation)
        else:
            changed = [each for each in self._watched.values() if self._concerns(event, each)]
        for operation in changed:
            self._refresh(operation, account)
        if changed:
            self._choose_kinds()

    def _watch(self, number: int | None) -> list[Document]:
        """Start to watch a write that has reached a leader. Return it in a list, or nothing."""
        operation = self.state["operations"].get(str(number))
        if operation is None or operation["index"] is None:
            return []
        if operation["background"] and operation["id"] not in self._watched:
            if self.state["clients"][operation["client"]]["last"] != number:
                return []
            for other in list(self._watched.values()):
                if other["background"] and other["client"] == operation["client"]:
                    self._drop(other)
        self._watched[operation["id"]] = operation
        if len(self._watched) > WATCHED_MAX:
            self._drop(next(iter(self._watched.values())))
        return [operation]

    def _concerns(self, event: Any, write: Document) -> bool:
        """Return whether an event may change what a write waits for."""
        kind = type(event)
        if kind in _OF_PROGRESS:
            if event.shard != write["shard"] or event.index < write["index"]:
                return False
            return event.node == write["target"] or _is_awaited(event.node, write)
        if kind is events.EntryReceived:
            return bool(event.entry.operation == write["id"])
        if kind in _OF_OPERATION:
            return bool(event.operation == write["id"])
        if kind is events.MessageDropped:
            return bool(event.source != write["target"])
        if kind in _OF_REPORTS:
            return event.source in self._in_doubt
        return True

    def _refresh(self, operation: Document, account: Account) -> None:
        write = account.operations.get(operation["id"])
        if write is None or operation["outcome"] != "pending":
            self._drop(operation)
        elif (wait := account.awaited(write)) is None:
            self._show(operation, None)
        else:
            self._show(operation, awaited_state(wait))

    def _drop(self, operation: Document) -> None:
        del self._watched[operation["id"]]
        self._show(operation, None)

    def _show(self, operation: Document, waits_for: AwaitedState | None) -> None:
        name = str(operation["id"])
        if waits_for != operation["waits_for"] and name in self.state["operations"]:
            self.document.set(["operations", name, "waits_for"], waits_for)

    def _choose_kinds(self) -> None:
        self._in_doubt.clear()
        for operation in self._watched.values():
            if waits_for := operation["waits_for"]:
                self._in_doubt.update(waits_for["troubles"])
                self._in_doubt.update(self.state["actors"].keys() & waits_for["nodes"])
        if self._in_doubt:
            self.kinds = _WHILE_IN_DOUBT
        else:
            self.kinds = _WHILE_WATCHING if self._watched else _ALWAYS


def _is_awaited(node: Address, write: Document) -> bool:
    return write["waits_for"] is not None and node in write["waits_for"]["nodes"]


FOLDS: tuple[type[Fold], ...] = ()
"""The folds of a family that adds none of its own."""
