"""Checks that the picture beside a prediction shows the cluster that its run begins with.

It finds what is never an event of the story: another cluster, other settings, and slow or lossy links. Only
the words can tell whether a crash or a cut has already happened.
"""

from __future__ import annotations

import re
from itertools import takewhile

from server.lessons.blocks.declarations import Act
from server.lessons.records import Lesson, Step
from server.schema import ClusterState

_CONDITION = re.compile(r"(latency|loss|place|set(?! shards)) ")


def first_run(lesson: Lesson, step: Step) -> Act | None:
    """Return the first thing that a step plays, if that answers a prediction which has a picture."""
    first = next(iter(lesson.plan[step.id].acts), None)
    if first is None or first.kind != "run" or lesson.kind == "assessment":
        return None
    return first if any(each in step.questions for each in lesson.predictions(first.name)) else None


def conditions(run: Act) -> Act:
    """Return the commands with which a run arranges its cluster, before anything happens."""
    return Act("setup", run.name, tuple(takewhile(lambda line: _CONDITION.match(line.text), run.lines)))


def unpictured(picture: ClusterState, run: ClusterState) -> list[str]:
    """Name what a run begins with that the picture doesn't show."""
    if len(picture["nodes"]) != len(run["nodes"]):
        return [f"{len(run['nodes'])} nodes instead of {len(picture['nodes'])}"]
    shown, real = _arrangement(picture), _arrangement(run)
    return [f"another value of {name}" for name in shown | real if shown.get(name) != real.get(name)]


def _arrangement(state: ClusterState) -> dict[str, object]:
    found: dict[str, object] = {f"`{name}`": value for name, value in state["settings"].items()}
    for node, each in state["nodes"].items():
        found |= {f"`{name}` on {node}": value for name, value in each["settings"].items()}
    for ends, link in state["links"].items():
        way = ends.replace(">", " -> ")
        found |= {f"`latency {way}`": link["latency_us"], f"`loss {way}`": link["loss_percent"] or None}
    for region in state.get("regions", ()):
        found[f"the region {region['name']}"] = region["members"], region["latencies"]
    return found
