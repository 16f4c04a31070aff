"""The counts of requests cover the whole run, although the state lists only the newest."""

from __future__ import annotations

from server.runs.run.run import Run
from server.simulator.cluster import events


def test_the_counts_agree_with_the_events_and_cost_one_patch_each() -> None:
    run = Run(operations_shown=5, settings={"reads": "round-robin", "keys": 2, "outstanding": 0})
    for line in ("load writes 5/s", "load reads 10/s"):
        run.command(line)
    run.advance(5_000_000)
    run.command("kill leader")
    run.advance(20_000_000)
    trace, state = run.simulation.trace, run.state
    failed = [each for each in trace if isinstance(each, events.OperationEnded) and each.outcome != "ok"]
    assert state["failed_count"] == len(failed) > 5
    assert state["stale_count"] == run.judges.stale_reads > 0
    assert max(each["last"] or 0 for each in state["clients"].values()) == run.simulation.operation_count
    paths = [patch[1] for step in run.take_steps() for patch in step["patches"]]
    assert paths.count(["failed_count"]) + paths.count(["stale_count"]) == len(failed) + state["stale_count"]
