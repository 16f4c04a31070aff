"""The stops of one write: the moments worth looking at, until every node has applied it.

Most are the events that explain the write in *Why?*, with the same sentences. The others are on its way: to
the leader's disk, to the first follower's, and back to the leader.
"""

from __future__ import annotations

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Container, Iterator, Sequence
from itertools import chain
from typing import NamedTuple, TypedDict

from server.observers.guarantees import Life
from server.observers.language.facts import replicas_of
from server.observers.narration.client_names import naming
from server.observers.narration.operation_words import ending, request_of
from server.observers.narration.words import listed
from server.runs.run.frames import StepFrame
from server.runs.run.run import Run
from server.simulator.cluster import events
from server.simulator.cluster.events import Event
from server.simulator.cluster.messages import Address, NodeId

_NAMES: dict[type[Event], str] = {
    events.EntryAppended: "{node}'s log",
    events.EntryReceived: "{node}'s log",
    events.OperationStarted: "Client asks",
    events.OperationRetried: "Client asks {target}",
    events.OperationEnded: "Client {outcome}",
    events.RequestRefused: "{node} refuses",
    events.RequestDeduplicated: "{node} has it",
    events.MessageDropped: "Message lost",
    events.NetworkPartitioned: "Network splits",
    events.LinkCut: "Link cut",
    events.LinkChanged: "Link changes",
    events.NodeKilled: "{node} dies",
    events.NodePaused: "{node} freezes",
    events.NodeRemoved: "{node} leaves",
    events.LeaderStepped: "{node} steps down",
    events.ElectionStarted: "{node} stands",
    events.VoteGranted: "{node} votes",
    events.LeaderStarted: "{node} leads",
    events.LogTruncated: "{node} drops it",
    events.CommitAdvanced: "Committed",
    events.WriteAcknowledged: "{node} says OK",
}
"""The name of each event's stop, with fields of the event."""
_OUTCOMES = {"ok": "gets its OK", "failed": "is refused", "unknown": "gives up"}
_WAY, _COMMITTED, _ACKNOWLEDGED = 1, 2, 3
_RANKS: dict[type[Event], int] = {
    events.CommitAdvanced: _COMMITTED,
    events.WriteAcknowledged: _ACKNOWLEDGED,
}
"""Each of these follows from the one before. If several happen in one stop, the last says it all."""


class StopFrame(TypedDict):
    """One moment of a write, at which its track stops."""

    sequence: int
    """The last event that has happened by then."""
    at_us: int
    name: str
    """A few words for its label. The same step has the same name under each policy."""
    text: str
    is_ok: bool
    """True if the leader says OK here."""


class Deciding(NamedTuple):
    """The message after which a leader could say OK."""

    at_us: int
    """When it had arrived and the write was on the leader's own disk."""
    source: Address


class _Fact(NamedTuple):
    """One sentence of a stop."""

    at_us: int
    name: str
    text: str
    rank: int = 0


def deciding(run: Run, life: Life) -> Deciding | None:
    """Return what decided a write's OK, or None if the leader never said OK."""
    for event in run.simulation.trace[life.called_sequence - run.simulation.first_sequence :]:
        if isinstance(event, events.WriteAcknowledged) and event.operation == life.operation:
            cause = (None if event.cause is None else run.event(event.cause)) or event
            own = life.confirmed.copies.get(event.node) if life.confirmed is not None else None
            flushed_us = (own.flushed_us if own is not None else None) or 0
            source = cause.source if isinstance(cause, events.MessageDelivered) else event.node
            return Deciding(max(cause.at_us, flushed_us), source)
    return None


def stops(run: Run, life: Life, steps: Sequence[StepFrame], heeded: Container[Address]) -> list[StopFrame]:
    """Return the stops of a write so far, in order.

    `steps` is what has happened since the client asked. Of the answers that the leader gets from its
    followers, only those from `heeded` ones have a stop."""
    decided = deciding(run, life)
    together: dict[int, list[_Fact]] = defaultdict(list)
    for fact in chain(
        _told(run, life, steps), _disks(life), _answers(life, steps, heeded), _applied(run, life)
    ):
        # An OK belongs to the moment that decided it, even if the leader had to apply the write first.
        is_ok = decided is not None and fact.at_us == life.confirmed_us
        together[decided.at_us if decided and is_ok else fact.at_us].append(fact)
    trace = run.simulation.trace
    found: list[StopFrame] = []
    at_us = 0
    for _, facts in sorted(together.items()):
        facts.sort(key=lambda fact: fact.rank)
        on_way = [fact for fact in facts if fact.rank]
        at_us = max(at_us, *(fact.at_us for fact in facts))
        found.append(
            {
                "sequence": trace[bisect_right(trace, at_us, key=lambda event: event.at_us) - 1].sequence,
                "at_us": at_us,
                "name": (on_way or facts[-1:])[0].name,
                "text": " ".join(fact.text for fact in facts if not fact.rank or fact is on_way[-1]),
                "is_ok": facts[-1].rank == _ACKNOWLEDGED,
            }
        )
    return found


def _told(run: Run, life: Life, steps: Sequence[StepFrame]) -> Iterator[_Fact]:
    """Tell what *Why?* tells. Of the followers that receive the write, only the first has a stop."""
    captions = {step["sequence"]: step["text"] for step in steps}
    has_received = False
    for link in run.why(None, life.operation):
        event = run.event(link["sequence"])
        assert event is not None
        is_copy = isinstance(event, events.EntryReceived)
        if event.sequence < life.called_sequence or (is_copy and has_received):
            continue
        has_received |= is_copy
        facts = event.facts()
        label = _NAMES[type(event)].format(**facts | {"outcome": _OUTCOMES.get(facts.get("outcome", ""))})
        if link["asked"] and life.operation in run.judges.lost:
            label = "Lost"
        text = _with_name(run, event) or captions.get(event.sequence) or link["plain"]
        yield _Fact(event.at_us, label, text, _RANKS.get(type(event), 0))


def _with_name(run: Run, event: Event) -> str | None:
    """Tell how a write begins or ends for a client that has a name; None for any other event."""
    names = run.state["run"].get("names", {})
    if not isinstance(event, events.OperationStarted | events.OperationEnded) or event.client not in names:
        return None
    who, write = naming(names)(event.client), run.state["operations"].get(str(event.operation))
    if write is None:
        return None
    if isinstance(event, events.OperationEnded):
        return ending(who, write)
    return f"{who.does('ask')} {event.target} {request_of(write)}."


def _disks(life: Life) -> Iterator[_Fact]:
    """Tell when the write is on its leader's disk, and on the first follower's."""
    for record in life.records:
        flushed = sorted(
            (node != record.created_by, copy.flushed_us, node)
            for node, copy in record.copies.items()
            if copy.flushed_us is not None
        )
        for _, at_us, node in flushed[:2]:
            yield _Fact(at_us, f"{node}'s disk", f"{life.noun} is on {node}'s disk.", _WAY)


def _answers(life: Life, steps: Sequence[StepFrame], heeded: Container[Address]) -> Iterator[_Fact]:
    """Tell when a leader learns that a follower has the write: it changes what it knows of its followers."""
    heard = set()
    for step in steps:
        for _, path, *value in step["patches"]:
            match path:
                case ["nodes", leader, "replicas", life.shard, "progress", follower, "held"]:
                    if (
                        follower not in heeded
                        or (leader, follower) in heard
                        or not _has(life, step, value[0])
                    ):
                        continue
                    heard.add((leader, follower))
                    text = f"{leader} hears that {follower} has {life.noun}."
                    yield _Fact(step["at_us"], f"{leader} hears from {follower}", text, _WAY)


def _has(life: Life, step: StepFrame, index: int) -> bool:
    """Return whether a log with this last index has the write at the time of a step."""
    return any(record.created_us <= step["at_us"] and record.index <= index for record in life.records)


def _applied(run: Run, life: Life) -> Iterator[_Fact]:
    """Tell when the last follower applies the write, if all that run have."""
    times = applied_us(life)
    is_done = times.keys() >= set(running_holders(run, life))
    others = [name for name in times if name != life.records[-1].created_by]
    if is_done and others:
        at_us = max(times[name] for name in others)
        yield _Fact(at_us, "Followers apply it", f"{life.noun} is applied on {listed(sorted(others))}.")


def running_holders(run: Run, life: Life) -> list[NodeId]:
    """Return the running nodes that have a replica of a write's shard."""
    return [name for name in replicas_of(run.state, life.shard) if run.state["nodes"][name]["state"] == "up"]


def applied_us(life: Life) -> dict[NodeId, int]:
    """Return when each node applied a write, without those that no longer have it."""
    return {
        name: copy.applied_us
        for record in life.records
        for name, copy in record.copies.items()
        if copy.applied_us is not None and copy.gone_us is None
    }
