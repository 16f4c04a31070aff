"""The texts that a run adds to its narration and its visible state, in the words of its system."""

from __future__ import annotations

from typing import Any

from server.observers.guarantees import Finding, Judges, labels
from server.observers.schema.cluster import ClusterState
from server.observers.schema.run import ConfigurationState
from server.simulator.systems import System
from server.simulator.systems.wording import Wording


def configuration_of(state: ClusterState, system: System) -> dict[str, ConfigurationState]:
    """Return the system's parameters for `all` nodes, and for each node that has settings of its own."""
    own = {name: node["settings"] for name, node in state["nodes"].items() if node["settings"]}
    configuration: dict[str, ConfigurationState] = {}
    replicas = state["settings"]["replication-factor"] or state["settings"]["nodes"]
    for name, settings in {"all": {}, **own}.items():
        values = system.values(state["settings"] | settings)
        configuration[name] = {"values": values, "text": system.configuration(values, replicas)}
    return configuration


def shown_verdict(judges: Judges, promise: str, wording: Wording) -> dict[str, Any]:
    """Return the verdict on a promise as the visible state has it."""
    verdict = judges.verdicts()[promise]
    fields = {
        "title": verdict.title, "held": verdict.held, "says": verdict.says, "brief": verdict.brief,
        "label": labels.label(promise), "headline": labels.headline(judges, promise),
    }  # fmt: skip
    if wording.is_textbook:
        return fields
    return {name: wording.say(each) if isinstance(each, str) else each for name, each in fields.items()}


def broken_promises(findings: list[Finding], lost_count: int) -> str:
    """Return a sentence for each promise that broke at one event.

    Only the first of several breaches is described, with a count of the others.
    """
    by_promise: dict[str, list[str]] = {}
    for finding in findings:
        if not finding.held:
            by_promise.setdefault(finding.promise, []).append(finding.says)
    lost = by_promise.pop("durable", [])
    others = [
        says[0] if len(says) == 1 else f"{says[0]} (and {len(says) - 1} more)" for says in by_promise.values()
    ]
    if lost and lost_count > len(lost):
        count = f"{lost_count} acknowledged writes are lost so far"
        others.insert(0, f"{count}, including this one: {lost[0]}")
    elif len(lost) > 1:
        others.insert(0, f"{len(lost)} acknowledged writes are lost, including this one: {lost[0]}")
    elif lost:
        others.insert(0, f"1 acknowledged write is lost: {lost[0]}")
    return " ".join(others)
