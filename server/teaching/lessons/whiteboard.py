"""Notes the paths that writes, copies, reads and votes take in a run, for the picture to redraw."""

from __future__ import annotations

import re
from typing import NamedTuple

from server.observers.schema.cluster import ClusterState
from server.observers.schema.gauges import ArrowKind, WhiteboardArrow, WhiteboardNode, WhiteboardState
from server.observers.view.document import Patch
from server.runs.run.run import Run
from server.simulator.cluster import events
from server.simulator.cluster.event_log import ROUTINE

CLIENTS = "clients"
"""All clients are one end of a path."""


class _Path(NamedTuple):
    kind: ArrowKind
    source: str
    target: str


class PathRecorder:
    """Keeps `whiteboard` up to date in a run's state."""

    def __init__(self) -> None:
        self._paths: set[_Path] = set()
        self._copies: dict[int, _Path] = {}
        """The messages that are on a new path. It only counts once one arrives."""
        self._reads: set[int] = set()
        """The operations under way that are reads."""

    def patches(self, run: Run, event: events.Event) -> list[Patch]:
        """Amend the run's state after an event, and return what changed."""
        count = len(self._paths)
        self._observe(event, run.state)
        if count == len(self._paths) and type(event) in ROUTINE:
            return []
        picture = _picture(self._paths, run.state)
        return (
            [] if picture == run.state.get("whiteboard") else [run.projection.amend(["whiteboard"], picture)]
        )

    def _observe(self, event: events.Event, state: ClusterState) -> None:
        match event:
            case events.MessageSent(message=message):
                # Kafka also answers a fetch when it has nothing new.
                has_entries = message.kind in ("append", "records") and getattr(message, "entries", True)
                if has_entries and (path := _Path("copies", event.source, event.target)) not in self._paths:
                    self._copies[event.message_id] = path
            case events.MessageDelivered() if event.message_id in self._copies:
                self._paths.add(self._copies.pop(event.message_id))
            case events.MessageDropped():
                self._copies.pop(event.message_id, None)
                if event.source in state["nodes"] and event.target in state["clients"]:
                    self._paths.add(_Path("lost", event.source, CLIENTS))
            case events.OperationStarted(operation_kind="read"):
                self._reads.add(event.operation)
            case events.OperationEnded(node=node):
                is_read = event.operation in self._reads
                self._reads.discard(event.operation)
                if node is not None and event.outcome == "ok":
                    self._paths.add(
                        _Path("reads", node, CLIENTS) if is_read else _Path("writes", CLIENTS, node)
                    )
            case events.LeaderStarted(node=node):
                self._paths |= {_Path("votes", voter, node) for voter in event.votes if voter != node}
            case events.NodeRestarted(node=node) | events.LeaderStepped(node=node, was="leader"):
                self._paths = {path for path in self._paths if node not in (path.source, path.target)}


def has_place(state: ClusterState, place: str) -> bool:
    """Return whether a run's picture has the arrow or the shape that a callout names, such as `reads:B`."""
    picture = state["whiteboard"]
    kind, *names = re.split("[:-]", place)
    if kind == "proxy":
        return state["settings"].get("discovery") == "proxy"
    if kind == "manager":
        return any(actor["chooses_leaders"] for actor in state["actors"].values())
    if kind in state["actors"]:
        return True
    if kind in ("node", "log"):
        return names[0] in picture["nodes"]
    if kind == "shard":
        return any(node["shards"] == [int(names[0])] for node in picture["nodes"].values())
    arrows = (each for each in picture["arrows"] if kind in (each["kind"], "link"))
    return kind.startswith("client") or any({each["source"], each["target"]} >= set(names) for each in arrows)


def _picture(paths: set[_Path], state: ClusterState) -> WhiteboardState:
    """Return the nodes as they are now, with the paths that still work.

    Of the paths that have failed, only an old leader's to its successor is kept, as silence."""
    nodes = {name: _node(name, state) for name in state["nodes"]}
    working = {name for name, node in nodes.items() if node["state"] == "up" and not node["is_fenced"]}
    arrows: list[WhiteboardArrow] = []
    for kind, source, target in sorted(paths):
        ends = {source, target} - {CLIENTS}
        if not ends <= nodes.keys():
            continue
        if ends <= working and len({nodes[name]["side"] for name in ends}) == 1:
            arrows.append({"kind": kind, "source": source, "target": target})
        elif kind == "copies" and nodes[target]["is_leader"] and target in working:
            arrows.append({"kind": "silence", "source": source, "target": target})
    return {"nodes": nodes, "arrows": arrows}


def _node(name: str, state: ClusterState) -> WhiteboardNode:
    node = state["nodes"][name]
    replicas = {shard: replica for shard, replica in enumerate(node["replicas"]) if replica}
    return {
        "state": node["state"],
        "is_fenced": node["fenced"],
        "is_leader": any(replica["role"] == "leader" for replica in replicas.values()),
        "shards": list(replicas),
        "side": next((place for place, group in enumerate(state["groups"] or ()) if name in group), 0),
    }
