"""Finds where a read at each node would get its answer, and whether writes still reach that node.

No event says where a read goes, so this asks the replicas, which know their own rules.
Asking changes nothing in them.
"""

from __future__ import annotations

from collections.abc import Sequence

from server.observers.mechanisms.context import Context
from server.observers.view.copying import is_stranded
from server.observers.view.document import Patch
from server.observers.view.state import StateProjection
from server.simulator.cluster import Simulation, events
from server.simulator.cluster.event_log import ROUTINE

_FREQUENT = ROUTINE | {events.CopiesQueued, events.CopiesReleased, events.NodeMeasured}
"""These change nothing here, except for a replica that's catching up."""


class ReadSurvey:
    """Keeps each replica's `read_sources`, `is_stranded` and `is_promoted` up to date."""

    def __init__(self, projection: StateProjection, simulation: Simulation, run: Context) -> None:
        self._run = run
        self._projection, self._simulation = projection, simulation
        self._is_catching_up = False

    def observe(self, fresh: Sequence[events.Event]) -> list[Patch]:
        """Take in the newest events, after the projection has. Return the changes."""
        if not self._is_catching_up and _FREQUENT.issuperset(map(type, fresh)):
            return []
        patches, self._is_catching_up = [], False
        for name, node in self._projection.state["nodes"].items():
            for shard, replica in self._simulation.nodes[name].replicas.items():
                sources = replica.read_sources()
                self._is_catching_up |= sources is None
                shown, new = node["replicas"][shard], list(sources or ())
                if shown is not None and new != shown.get("read_sources", [name]):
                    path = ["nodes", name, "replicas", shard, "read_sources"]
                    patches.append(self._projection.amend(path, new))
                marks = {
                    "is_stranded": is_stranded(self._projection.state, name, shard, self._run),
                    "is_promoted": getattr(self._run.account.promotion(shard), "node", None) == name,
                }
                for mark, is_on in marks.items():
                    if shown is not None and is_on != shown.get(mark, False):
                        patches.append(
                            self._projection.amend(["nodes", name, "replicas", shard, mark], is_on)
                        )
        return patches
