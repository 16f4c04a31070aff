"""Holds the value that the diagram shows on each node against a real read, in a copy of the run."""

from __future__ import annotations

import pickle

from server.runs.run.run import Run
from server.simulator.cluster import events
from server.simulator.cluster.messages import ClientReply, ClientRequest

KEY = "x"
PATIENCE_US = 30_000_000
_READER, _NUMBER = "1", 10**9
_UPSETS = (events.TermAdvanced, events.NodeKilled, events.NodeRemoved, events.HandOverStarted)
"""These can overtake a read that had to ask other nodes."""


def shown_values(run: Run) -> dict[str, str | None]:
    """Return the value of `KEY` on each node that shows one, as `servesOwnValue` finds it in the state."""
    shard = run.simulation.router.shard_of(KEY)
    replicas = {name: each for name, node in run.state["nodes"].items() if (each := node["replicas"][shard])}
    values = {name: each["store"].get(KEY, {}).get("value") for name, each in replicas.items()}
    return {
        name: values[name]
        for name, each in replicas.items()
        if {values[source] for source in each.get("read_sources", [name])} == {values[name]}
    }


def misread(run: Run) -> list[str]:
    """Send a read to each node that shows a value, and describe those that don't answer with it."""
    saved = pickle.dumps(run.simulation)
    found = {node: _fault(run, saved, node, value) for node, value in shown_values(run).items()}
    return [f"{node} {fault}" for node, fault in found.items() if fault]


def _fault(run: Run, saved: bytes, node: str, value: str | None) -> str:
    simulation = pickle.loads(saved)
    shard, trace = simulation.router.shard_of(KEY), simulation.trace
    sources = {node, *run.state["nodes"][node]["replicas"][shard].get("read_sources", ())}
    for link in simulation.network.both_ways(_READER, node):  # The reader stands right beside the node.
        link.is_cut, link.latency_us, link.last_arrival_us = False, 0, 0
    seen, until_us, allowed = len(trace), simulation.now_us + PATIENCE_US, {value}
    simulation.network.send(_READER, node, shard, ClientRequest(_NUMBER, 1, "read", KEY, None, None, False))
    while simulation.now_us < until_us and simulation.step():
        fresh, seen = trace[seen:], len(trace)
        for name in sources & set(simulation.nodes):  # A write may arrive while the node asks others.
            now, before = (
                _stored(each.nodes[name].replicas.get(shard)) for each in (simulation, run.simulation)
            )
            allowed |= {now} - {before}
        for event in fresh:
            if isinstance(event, _UPSETS) and event.node in sources:
                return ""
            reply = event.message if isinstance(event, events.MessageSent) else None
            if isinstance(reply, ClientReply) and reply.operation == _NUMBER:
                if simulation.network.in_flight[event.message_id].fate:
                    return f"shows {value}, but its answer is dropped"
                is_right = reply.outcome == "ok" and reply.value in allowed
                return "" if is_right else f"shows {value}, but answers {reply.label}"
    return f"shows {value}, but doesn't answer"


def _stored(replica) -> str | None:
    if hasattr(replica, "versions"):
        return replica.versions[KEY].value if KEY in replica.versions else None
    return replica.store[KEY][0] if replica and KEY in replica.store else None
