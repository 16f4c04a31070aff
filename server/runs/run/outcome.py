"""The outcome of a run as JSON, and the command `run`, which plays a file and prints it."""

from __future__ import annotations

import json
import sys
from collections.abc import Mapping
from itertools import islice
from pathlib import Path
from typing import Any, TextIO

from server.observers.language.facts import replicas_of
from server.observers.schema.cluster import ClusterState, by_name
from server.observers.schema.operations import Operation
from server.observers.view.lookups import replica_of
from server.runs.run.frames import StepFrame
from server.runs.run.recorded_source import RecordedSource
from server.runs.run.run import Run
from server.runs.run.run_files import load_scenario
from server.runs.run.streamed_run import OPERATIONS_KEPT, StreamedRun
from server.simulator.cluster import Simulation
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import timestamp
from server.simulator.cluster.replica import Replica
from server.simulator.cluster.settings import SECOND
from server.simulator.files import console


def outcome_of(run: Run, trace_sha256: str | None = None) -> dict[str, Any]:
    """Return the outcome of the run, as `run --json` prints it.

    Computing the trace's hash is slow for a long run, so you can pass it in.
    """
    simulation = run.simulation
    if isinstance(simulation, RecordedSource):
        shards = [_watched_document(run.state)]
    else:
        shards = [_shard_document(run, simulation, each) for each in range(simulation.router.shard_count)]
    return {
        "title": run.scenario.title,
        "system": run.scenario.system,
        "seed": run.scenario.seed,
        "settings": run.scenario.printed_settings,
        "modified": list(run.state["run"]["modified"]),
        "end_ms": _milliseconds(simulation.now_us),
        "trace_sha256": trace_sha256 or simulation.trace_sha256(),
        **shards[0],
        "nodes": {name: {"state": node["state"]} for name, node in run.state["nodes"].items()}
        | shards[0]["nodes"],
        **({"shards": shards} if len(shards) > 1 else {}),
        "operations": [_operation_document(each) for each in run.state["operations"].values()],
        "guarantees": run.judges.summary(),
        "expectations": [{"text": each.text, "held": each.held} for each in run.script.expectations],
    }


def _shard_document(run: Run, simulation: Simulation, shard: int) -> dict[str, Any]:
    replicas = simulation.replicas(shard)
    return {
        "leader": run.simulation.leadership.leader(shard),
        "term": max(replica.term for replica in replicas),
        "nodes": {
            replica.machine.name: {
                "state": replica.machine.state,
                **_replica_document(replica),
                "discarded": _discarded(run, replica.machine.name, shard),
            }
            for replica in replicas
        },
    }


def _discarded(run: Run, name: str, shard: int) -> list[dict[str, Any]]:
    entries = replica_of(run.state, name, shard)["discarded"]
    return [_entry_document(entry) for entry in entries]


def _milliseconds(time_us: int | None) -> int | None:
    return None if time_us is None else round(time_us / 1000)


def _entry_document(entry: Mapping[str, Any]) -> dict[str, Any]:
    return {name: entry[name] for name in ("index", "term", "kind", "key", "value")}


def _replica_document(replica: Replica) -> dict[str, Any]:
    return {
        "role": replica.role.name or "follower",
        "term": replica.term,
        "log": [_entry_document(entry._asdict()) for entry in replica.log.entries],
        "commit_index": replica.commit_index,
        "applied_index": replica.applied_index,
        "store": {key: replica.store[key][0] for key in sorted(replica.store)},
    }


def _watched_document(state: ClusterState) -> dict[str, Any]:
    """Return the shard of real servers. With no actors to ask, logs have only their newest entries."""
    nodes = {
        name: {
            "state": state["nodes"][name]["state"],
            **{field: replica[field] for field in ("role", "term", "commit_index", "applied_index")},
            **{field: [_entry_document(each) for each in replica[field]] for field in ("log", "discarded")},
            "store": {key: each["value"] for key, each in sorted(replica["store"].items())},
        }
        for name, replica in replicas_of(state, 0).items()
    }
    return {
        "leader": state["leaders"][0],
        "term": max(replica_of(state, name)["term"] for name in nodes),
        "nodes": nodes,
    }


def _operation_document(operation: Operation) -> dict[str, Any]:
    names = ("id", "client", "kind", "key", "value")
    return {
        **{name: by_name(operation, name) for name in names},
        "client": int(operation["client"]),
        "node": operation["node"] or operation["target"],
        "called_ms": _milliseconds(operation["called_us"]),
        "returned_ms": _milliseconds(operation["returned_us"]),
        "outcome": operation["outcome"],
        "result": operation["result"],
    }


def run_file(path: Path, as_json: bool, out: TextIO = sys.stdout) -> int:
    """Play a scenario file without a browser. Print the story as it goes, or the outcome as JSON at the end.

    Return the exit status: 0 if all expectations held, 1 if one failed, 2 if the file or a command in it
    is invalid, 130 after Ctrl-C.
    """
    try:
        run = StreamedRun(load_scenario(path), has_fingerprint=as_json, operations_kept=OPERATIONS_KEPT)
    except CommandRefused as problem:
        print(str(problem), file=sys.stderr)
        return console.BAD_USE
    if run.notice:
        print(f"{path.name}: {run.notice}", file=sys.stderr)
    try:
        _play(run, None if as_json else out)
    except CommandRefused as problem:
        print(f"{path.name}: {problem}", file=sys.stderr)
        return console.BAD_USE
    except KeyboardInterrupt:
        print(f"Stopped at {timestamp(run.now_us)} of the run.", file=sys.stderr)
        return console.INTERRUPTED
    if as_json:
        _print_json(outcome_of(run, run.trace_sha256), out)
    else:
        for each in run.script.expectations:
            print(f"  {'✓' if each.held else '✗'} {each.text}", file=out)
            if each.remark:
                print(f"    {each.remark}", file=out)
    return 0 if all(each.held for each in run.script.expectations) else 1


def _play(run: StreamedRun, out: TextIO | None) -> None:
    """Play a run to its end and show its progress. With `out`, tell its story there."""
    title, planned_us = [run.scenario.title], run.planned_us
    try:
        for steps in run.stretches():
            _tell(title, steps, out)
            title = []
            if not run.script.is_done:
                total = f" of {planned_us // SECOND:,}" if planned_us > run.now_us else ""
                console.show_progress(f"Played {run.now_us // SECOND:,}{total} s")
    except CommandRefused:
        if not title:  # A story that has begun goes on up to the refused command.
            _tell(title, run.take_steps(), out)
        raise
    finally:
        console.show_progress("")


def _tell(title: list[str], steps: list[StepFrame], out: TextIO | None) -> None:
    lines = title + [f"{timestamp(step['at_us']):>10}  {step['text']}" for step in steps if step["text"]]
    if lines and out is not None:
        console.show_progress("")
        print(*lines, sep="\n", file=out, flush=True)


def _print_json(document: dict[str, Any], out: TextIO) -> None:
    """Print a document in pieces: all at once, its text would take more memory than the run."""
    pieces = json.JSONEncoder(indent=1).iterencode(document)
    while text := "".join(islice(pieces, 10_000)):
        out.write(text)
    out.write("\n")
