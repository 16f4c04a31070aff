"""Sends heavy traffic as the diagram draws it: a sample of the state ten times a second, not every event.

The diagram shows fast traffic as flows, and only the ends of logs and stores. So a sampled run leaves out
the rest, and each of its steps has the net change since the one before. Its sequence numbers have gaps.

Only a plain lesson is sampled, from its first heavy load or large resharding until *Explore freely*. The
server's own state stays complete, so judges, expressions and exports are unaffected.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import islice
from typing import Any, Literal, cast

from server.observers.schema.cluster import ClusterState
from server.observers.view.document import Document, Patch
from server.observers.view.state import StateProjection
from server.runs.run.frames import StepFrame
from server.simulator.cluster.event_log import ROUTINE
from server.simulator.cluster.events import Event, NodeMeasured

FLOW_SAMPLE_US = 100_000
"""The time between two samples while there's a flow. Without one, each instant has a sample."""
ASKED_SAMPLE_US = 10_000
"""The same while somebody's own operation is on its way through the flow."""
ENTRIES_DRAWN = 20
"""The most cells in the picture of a log."""
ENTRIES_COMPARED = 3
"""The end of a log that isn't drawn. The page still works out from it how far a follower is behind."""
KEYS_DRAWN = 12
"""More keys than fit into the line below a log."""

_BACKGROUND = ROUTINE | {NodeMeasured}
_COPIES = frozenset({"append", "reply", "fetch", "records"})
_CUES = frozenset({"moment", "pace", "timing"})
"""The page looks for these in the patches, so they're always sent whole."""

Sampling = Literal["with logs", "without logs"]
Flows = set[tuple[str, str]]


def flows_of(state: ClusterState) -> Flows:
    """Return the client and kind of each load that's drawn as a flow."""
    return {(name, kind) for name, client in state["clients"].items() for kind in client.get("flows", [])}


def is_heavy(state: ClusterState) -> bool:
    """Return whether a run has a flow, or moves more keys than are drawn."""
    if state["traffic"] and flows_of(state):
        return True
    return bool(state["resharding"]) and any(
        replica and len(replica["store"]) > KEYS_DRAWN
        for node in state["nodes"].values()
        for replica in node["replicas"]
    )


class Sampler:
    """Turns a run's state into steps. They only depend on the run, so a replay has the same ones."""

    def __init__(self, state: ClusterState, newest: Event, *, draws_logs: bool) -> None:
        """Begin with the state that the steps up to an event have led to."""
        self.state: Document = _copied(state)
        """The state that the steps lead to. It's replaced, never changed."""
        self.sequence = newest.sequence
        """The sequence number of the last step."""
        self._newest, self._draws_logs = newest, draws_logs
        self._flows = flows_of(state)
        self._is_due = False

    def observe(self, events: Sequence[Event]) -> None:
        """Take note of new events. Any that isn't background traffic makes a sample due."""
        for self._newest in events:
            self._is_due = self._is_due or type(self._newest) not in _BACKGROUND

    def is_due(self, projection: StateProjection, next_us: int | None) -> bool:
        """Return whether a sample is due before the cluster's next step, which is at `next_us`."""
        if self._is_due or next_us is None or projection.state["moment"] != self.state["moment"]:
            return True
        interval_us = ASKED_SAMPLE_US if projection.has_asked_operations else FLOW_SAMPLE_US
        if not self._flows:
            interval_us = 1
        return next_us // interval_us != self._newest.at_us // interval_us

    def sample(self, state: ClusterState, told: list[StepFrame]) -> list[StepFrame]:
        """Return the new steps: those that have a caption, and the change of the state at the last event."""
        event = self._newest
        if event.sequence == self.sequence:
            return []
        self._is_due, self._flows = False, flows_of(state)
        patches: list[Patch] = []
        self.state = _changed(
            self.state, _drawn(cast(Document, state), self._flows, self._draws_logs), [], patches
        )
        if told and told[-1]["sequence"] == event.sequence:
            told[-1]["patches"] = patches
        elif patches:
            step: StepFrame = {
                "sequence": event.sequence, "at_us": event.at_us, "name": event.name, "cause": event.cause,
                "patches": patches, "text": None, "tone": None,
            }  # fmt: skip
            told = [*told, step]
        if told:
            self.sequence = told[-1]["sequence"]
        return told


# --- what is drawn ---


def _drawn(state: Document, flows: Flows, draws_logs: bool) -> Document:
    """Return a shallow copy of a state, without what the diagram doesn't draw."""
    entries = ENTRIES_DRAWN if draws_logs else ENTRIES_COMPARED
    has_write_flow = any(kind == "write" for _, kind in flows)
    if has_write_flow and not draws_logs:
        entries = 1  # Every sample would replace them all, and the last one gives the log's length.
    nodes = {
        name: {**node, "replicas": [each and _drawn_replica(each, entries) for each in node["replicas"]]}
        for name, node in state["nodes"].items()
    }
    operations = _drawn_operations(state, flows, _logged(state) if draws_logs else set())

    def is_drawn(message: Document) -> bool:
        if message["dropped_us"] is not None:
            return True
        if message["operation"] is None:
            return not (has_write_flow and message["kind"] in _COPIES)
        operation = operations.get(str(message["operation"]))
        return not flows or (operation is not None and not _is_in_flow(operation, flows))

    messages = {name: message for name, message in state["messages"].items() if is_drawn(message)}
    return {**state, "nodes": nodes, "operations": operations, "messages": messages}


def _drawn_replica(replica: Document, entries: int) -> Document:
    log, store = replica["log"], replica["store"]
    extra = log[-1]["index"] % entries if log else 0  # The beginning moves in strides, which saves patches.
    drawn = {**replica, "log": log[-entries - extra :]}
    if len(store) > KEYS_DRAWN:
        drawn |= {"store": dict(islice(store.items(), KEYS_DRAWN)), "has_more_keys": True}
    return drawn


def _logged(state: Document) -> set[int]:
    """Return the writes at the end of the leaders' logs. Their cells show whether they got an OK."""
    replicas = (replica for node in state["nodes"].values() for replica in node["replicas"] if replica)
    logs = (replica["log"] for replica in replicas if replica["role"] == "leader")
    return {entry["operation"] for log in logs for entry in log[-ENTRIES_DRAWN:]}


def _drawn_operations(state: Document, flows: Flows, logged: set[int]) -> Document:
    newest = {client["last"] for client in state["clients"].values()}

    def is_drawn(operation: Document) -> bool:
        if not operation["background"] or operation["lost"]:
            return True
        if operation["outcome"] != "pending" and operation["id"] in logged:
            return True
        is_current = operation["outcome"] == "pending" or operation["id"] in newest
        return is_current and not _is_in_flow(operation, flows)

    return {name: operation for name, operation in state["operations"].items() if is_drawn(operation)}


def _is_in_flow(operation: Document, flows: Flows) -> bool:
    kind = "read" if operation["kind"] == "read" else "write"
    return operation["background"] and (operation["client"], kind) in flows


# --- the difference between two states ---


def _changed(before: Any, after: Any, path: list[Any], patches: list[Patch]) -> Any:
    """Return a copy of `after` that shares its unchanged parts with `before`, and add the patches to it."""
    if type(before) is type(after) is dict and not (len(path) == 1 and path[0] in _CUES):
        if not _is_small(after):
            return _changed_dict(before, after, path, patches)
    elif type(before) is type(after) is list:
        if path[-1] == "log":
            return _changed_log(before, after, path, patches)
        if path[-1] == "replicas" and len(before) == len(after):
            return [
                old if old == new else _changed(old, new, [*path, place], patches)
                for place, (old, new) in enumerate(zip(before, after, strict=True))
            ]
    patches.append(["=", path, copy := _copied(after)])
    return copy


def _is_small(record: Document) -> bool:
    """Return whether a record takes fewer bytes than two patches of its fields would."""
    return len(record) <= 3 and not any(type(each) in (dict, list) for each in record.values())


def _changed_dict(before: Document, after: Document, path: list[Any], patches: list[Patch]) -> Document:
    patches += (["-", [*path, name]] for name in before if name not in after)
    return {
        name: old if (old := before.get(name, ...)) == new else _changed(old, new, [*path, name], patches)
        for name, new in after.items()
    }


def _changed_log(before: list[Any], after: list[Any], path: list[Any], patches: list[Patch]) -> list[Any]:
    """Do the same for a log, which usually loses its first entries and gains some. Entries never change."""
    dropped = after[0]["index"] - before[0]["index"] if before and after else -1
    kept = len(before) - dropped
    if dropped < 0 or kept <= 0 or before[dropped:] != after[:kept]:
        patches.append(["=", path, after])
        return after
    if dropped:
        patches.append([">", path, dropped])
    patches += (["+", path, entry] for entry in after[kept:])
    return after


def _copied(value: Any) -> Any:
    if type(value) is dict:
        return {name: _copied(each) for name, each in value.items()}
    return [_copied(each) for each in value] if type(value) is list else value
