"""Works out whether the chart that a step shows has anything to plot."""

from __future__ import annotations

from server.observers.language.facts import Facts, replicas_of
from server.observers.schema.cluster import by_name
from server.teaching.lessons.records import Step

_LAG_CHARTS = ("chart:behind", "chart:lag")
_LOAD_CHARTS = {
    "chart:load-writes": "write",
    "chart:load-write-latency": "write",
    "chart:load-reads": "read",
    "chart:load-read-latency": "read",
    "chart:load-staleness": "read",
}
"""The kind of request that each one plots."""


def chart_of(step: Step) -> str | None:
    """Return the chart that a page shows for a step: the first among its targets."""
    targets = step.focus.targets if step.focus else ()
    return next((each for each in targets if each.startswith("chart:")), None)


def has_curve(chart: str, facts: Facts) -> bool:
    """Return whether a chart has something to plot at this point of a run."""
    if chart in _LAG_CHARTS:
        nodes = replicas_of(facts.state, 0)
        return len(nodes) > 1 and any(facts.writes_in(node) for node in nodes)
    kind, traffic = _LOAD_CHARTS.get(chart), facts.state["traffic"]
    return bool(
        kind and traffic and any(by_name(each, kind)["started"] for each in traffic["samples"].values())
    )


def remedy(chart: str) -> str:
    """Tell an author how to fill an empty chart."""
    if chart in _LAG_CHARTS:
        return "Write something in the step's scene or run, and let time pass."
    if chart in _LOAD_CHARTS:
        return f"It needs heavy traffic, such as `load {_LOAD_CHARTS[chart]}s 50/s`, and some time."
    return f"Choose one of {', '.join((*_LAG_CHARTS, *_LOAD_CHARTS))}."
