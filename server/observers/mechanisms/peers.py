"""What does a fault or a repair do to a cluster with several leaders, or none?"""

from __future__ import annotations

from server.observers.mechanisms.acknowledgements import LEADERLESS, MULTI_LEADER
from server.observers.mechanisms.catalogue import Question, Story, story
from server.observers.mechanisms.clauses import Clause
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.vacancies import TOTAL_OUTAGE
from server.observers.narration.words import listed
from server.simulator.cluster import commands, events
from server.simulator.cluster.events import Event
from server.simulator.cluster.phrases import counted

PEER_CHANGE = Question[Event]("peers", "effect", lambda run, event: Clause(sequence=event.sequence))

_CHANGES = (
    events.NodeKilled, events.NodeRestarted, events.NodePaused, events.NodeResumed, events.DiskErased,
    events.LinkCut, events.LinkHealed, events.LinkChanged, events.NetworkPartitioned, events.LeaderStarted,
    events.NetworkHealed, commands.Cut, commands.Heal, commands.Partition,
)  # fmt: skip


def _is_change(event: Event) -> bool:
    return isinstance(getattr(event, "command", event), _CHANGES)


def _reached(run: Context, node: str) -> int:
    """Return how many nodes can answer a node, counting itself."""
    return sum(not run.account.trouble(node, each) for each in run.account.placed[run.shard])


@PEER_CHANGE.answered_by(TOTAL_OUTAGE)
def _nobody_runs(run: Context, event: Event) -> Story | None:
    if not _is_change(event) or run.account.running(run.shard):
        return None
    return story(f"{run.out_of_reach('', run.account.placed[run.shard])}, so no node can take a request.")


@PEER_CHANGE.answered_by(MULTI_LEADER)
def _among_leaders(run: Context, event: Event) -> Story | None:
    running = run.account.running(run.shard)
    if not _is_change(event) or not run.account.takeovers:
        return None
    first = f"Every node is a leader here, so {listed(running)} can say OK without waiting for another node."
    node = min(running, key=lambda each: _reached(run, each))
    if away := run.out_of_reach(node, run.others(node)):
        return story(first, f"The copies can drift apart while {away}.")
    return story(first, "They all reach each other, so each one passes its writes on after the OK.")


@PEER_CHANGE.answered_by(LEADERLESS)
def _among_replicas(run: Context, event: Event) -> Story | None:
    running = run.account.running(run.shard)
    if not _is_change(event):
        return None
    writes, reads = run.account.setting("write-quorum"), run.account.setting("read-quorum")
    first = f"No node leads here: a write needs {counted(writes, 'replica')} (W), and a read {reads} (R)."
    short = [node for node in running if _reached(run, node) < max(writes, reads)]
    if not short:
        return story(first, "Every running node reaches that many, counting itself.")
    away = run.out_of_reach(short[0], run.others(short[0])) or "the cluster has no more"
    return story(
        first, f"{short[0]} only reaches {_reached(run, short[0])}, counting itself, because {away}."
    )
