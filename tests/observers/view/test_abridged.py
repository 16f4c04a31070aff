"""Tests for the state that's sent to pages when the stores are large."""

from __future__ import annotations

from copy import deepcopy
from typing import Any

from server.observers.view.abridged import abridged
from server.runs.run.run import Run


def replicas(state: Any) -> list[Any]:
    return [each for node in state["nodes"].values() for each in node["replicas"] if each]


def test_large_stores_are_cut_and_marked() -> None:
    """The limit holds for all lanes together, a small state is whole, and the run's own is never changed."""
    run = Run(1, {"nodes": 3, "shards": 2, "replication-factor": 2, "keys": 100})
    run.command("load writes 40/s")
    run.advance(6_000_000)
    whole = deepcopy(run.state)
    assert abridged(run.state) == whole
    assert [(len(each["store"]), each["has_more_keys"]) for each in replicas(abridged(run.state, 8))] == [
        (2, True)
    ] * 4
    lanes = abridged({"lanes": {"a": run.state, "b": run.state}}, 8)["lanes"]
    assert [len(each["store"]) for lane in lanes.values() for each in replicas(lane)] == [1] * 8
    assert run.state == whole
