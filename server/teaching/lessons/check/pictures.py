"""Checks that the picture beside a prediction shows the cluster that its run begins with.

Another cluster, other settings, and slow or lossy links are never events of the story, so they must be in the
picture. Only the words can tell whether a write or a crash has already happened. So if a run has several of
those, and the picture has none, the author has to say which come `before` the question.
"""

from __future__ import annotations

import re
from itertools import takewhile

from server.observers.schema.cluster import ClusterState
from server.teaching.lessons.blocks.declarations import Act
from server.teaching.lessons.blocks.run import Experiment
from server.teaching.lessons.records import Lesson, Step

_CONDITION = re.compile(r"(latency|loss|place|set(?! shards)) ")
_FAULT_OR_WRITE = re.compile(r"(write|cas|compute|delete|kill|wipe|shutdown|pause|cut|partition|isolate) ")
_REQUEST = re.compile(r"(read|promote|restart|resume|heal)\b")


def first_run(lesson: Lesson, step: Step) -> Act | None:
    """Return the first thing that a step plays, if that answers a prediction which has a picture."""
    first = next(iter(lesson.plan[step.id].acts), None)
    if first is None or first.kind != "run" or lesson.kind == "assessment":
        return None
    return first if any(each in step.questions for each in lesson.predictions(first.name)) else None


def conditions(run: Act) -> Act:
    """Return the commands with which a run arranges its cluster, before anything happens."""
    lines = () if run.premise_lines else takewhile(lambda line: _CONDITION.match(line.text), run.lines)
    return Act("setup", run.name, tuple(lines))


def unplayed_premise(run: Experiment) -> str | None:
    """Return the first fault or write that leads up to a later command, unless the run has `before`."""
    texts = [
        line.text for line in run.script if _FAULT_OR_WRITE.match(line.text) or _REQUEST.match(line.text)
    ]
    earlier = texts[:-1] if run.premise_lines is None else []
    return next((text for text in earlier if _FAULT_OR_WRITE.match(text)), None)


def is_untouched(picture: ClusterState) -> bool:
    """Return whether a cluster shows no request, no entry and no fault."""
    is_cut = bool(picture["groups"]) or any(link["cut"] for link in picture["links"].values())
    is_down = any(node["state"] != "up" for node in picture["nodes"].values())
    return not (picture["operations"] or picture["traffic"] or "given" in picture or is_cut or is_down)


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
