"""The followers that a write still waits for, in the visible state."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, cast

from server.cluster import events
from server.cluster.acknowledge import Awaited, Condition, SemiSync, condition_of, policy_and_level
from server.cluster.events import Event
from server.language.facts import replicas_of
from server.schema import ClusterState
from server.view.document import Document
from server.view.fold import Fold, on

_CHANGE_WAITING = frozenset(
    {
        events.EntryAppended,
        events.EntryReceived,
        events.LogFlushed,
        events.EntryApplied,
        events.SettingChanged,
        events.SendersChanged,
        events.LogRetained,  # A report of the index moves its slot.
        events.NodeAdmitted,
        events.NodeDismissed,
        events.NodeRemoved,
        events.LeaderStarted,
        events.OperationEnded,
    }
)
"""Events after which a write may wait for other followers than before."""


class WaitingFold(Fold):
    """Keeps the operations' `waits_for` up to date, by the leader's acknowledge policy."""

    @on(*_CHANGE_WAITING)
    def _note_waiting(self, event: Event) -> None:
        """Note which followers the newest write of each client still waits for."""
        operations = self.state["operations"]
        for client in self.state["clients"].values():
            operation = operations.get(str(client["last"]))
            if operation is None or operation["index"] is None:
                continue
            found = self._awaited(operation) if operation["outcome"] == "pending" else None
            waits_for = None if found is None else {"more": found.more, "nodes": list(found.nodes)}
            if waits_for != operation["waits_for"]:
                self.document.set(["operations", str(operation["id"]), "waits_for"], waits_for)

    def _awaited(self, operation: Document) -> Awaited | None:
        return awaited_by(self.state, operation)


def awaited_by(
    state: Mapping[str, Any], operation: Mapping[str, Any], counts: Callable[[str], bool] | None = None
) -> Awaited | None:
    """Return what an appended write waits for; None if its entry has no leader any more.

    `counts` says which followers count towards the OK. By default, those that have the write do."""
    settings, nodes, shard = state["settings"], state["nodes"], operation["shard"]
    leader = state["leaders"][shard]
    if leader is None:
        return None
    settings = {**settings, **own} if (own := nodes[leader]["settings"]) else settings
    replication, level = policy_and_level(settings, operation["replication"])
    mark = {"flushed": "flushed_index", "applied": "applied_index"}.get(level)

    def holds(node: str, mark: str | None = mark) -> bool:
        if node in state["actors"]:  # It has no log, so its reports have to tell.
            row = nodes[leader]["replicas"][shard].get("senders", {}).get(node)
            return row is not None and row["flush"] >= operation["index"]
        replica = nodes[node]["replicas"][shard]
        log, index = replica["log"], operation["index"]
        position = index - log[0]["index"] if log else 0
        has_entry = 0 <= position < len(log) and log[position]["term"] == operation["term"]
        return has_entry and (mark is None or index <= replica[mark])

    if replication == "async" or not holds(leader, mark and "flushed_index"):
        return None
    followers = tuple(
        name
        for name, each in replicas_of(cast(ClusterState, state), shard).items()
        if each["voter"] and name != leader
    )
    rule = SemiSync(settings["semi-sync-followers"], settings["semi-sync-nodes"])
    shown = nodes[leader]["replicas"][shard]["semi_sync"]
    adjusted = None if shown is None else Condition(shown["needed"], tuple(shown["nodes"]))
    condition = condition_of(replication, followers, rule, adjusted)
    known = (name for name in condition.nodes if name in followers or name in state["actors"])
    return condition.awaited([name for name in known if (counts or holds)(name)])


FOLDS = (WaitingFold,)
