"""The lab's sentences. They say what a node does and never why, because only the learner knows that."""

from __future__ import annotations

from server.observers.narration import environment, operations
from server.observers.narration.memory import Memory
from server.observers.narration.replication import Teller
from server.observers.narration.words import Telling, bad, entry_text, good, info, labels, listed
from server.simulator.cluster import events
from server.simulator.cluster.events import Event
from server.teaching.lab.messages import LabRemark


def _stored(memory: Memory, event: events.EntryAppended | events.EntryReceived) -> Telling | None:
    if event.entry.operation in memory.quiet:
        return None
    what = "an empty entry" if event.entry.key is None else entry_text(event.entry)
    return info(f"{event.node} appends {what} as entry {event.entry.index}.")


def _truncated(memory: Memory, event: events.LogTruncated) -> Telling | None:
    return (
        bad(f"{event.node} cuts {labels(event.entries)} from its log.")
        if event.reason == "conflict"
        else None
    )


def _acknowledged(memory: Memory, event: events.WriteAcknowledged) -> Telling | None:
    if event.operation in memory.quiet or event.operation not in memory.operations:
        return None
    says = f"{event.node} says OK for {memory.operations[event.operation].noun}"
    if len(event.held_by) > 1:
        return good(f"{says}, which {listed(event.held_by)} have.")
    return info(f"{says}, which {f'only {event.held_by[0]}' if event.held_by else 'no node'} has.")


def _read(memory: Memory, event: events.ReadAnswered) -> Telling | None:
    found = "no value" if event.value is None else f"{event.key}={event.value}"
    return None if event.operation in memory.quiet else info(f"{event.node} answers the read with {found}.")


def _ended(memory: Memory, event: events.OperationEnded) -> Telling | None:
    """Leave out a refusal, which has been told."""
    return None if event.outcome == "failed" else operations.TELLERS[type(event)](memory, event)


def _refused(memory: Memory, event: events.RequestRefused) -> Telling | None:
    return None if event.operation in memory.quiet else info(f"{event.node} isn't the leader, so it refuses.")


def _leads(memory: Memory, event: events.LeaderStarted) -> Telling | None:
    return None if event.how == "initial" else good(f"{event.node} becomes the leader of epoch {event.term}.")


def _stepped(memory: Memory, event: events.LeaderStepped) -> Telling:
    if event.reason == "asked":
        return info(f"The controller's question takes the crown from {event.node}.")
    return info(f"{event.node} gives up its crown.")


def _killed(memory: Memory, event: events.NodeKilled) -> Telling | None:
    return None if event.reason else bad(f"{event.node} crashes. Only its log and its epoch are left.")


def _delayed(memory: Memory, event: events.MessageDelayed) -> Telling | None:
    """Tell only of a person's command: a scenario's faults have remarks of their own."""
    is_asked = event.cause == memory.command_sequence and hasattr(memory.command, "message_id")
    return environment.TELLERS[type(event)](memory, event) if is_asked else None


TELLERS: dict[type[Event], Teller] = {
    events.EntryAppended: _stored,
    events.EntryReceived: _stored,
    events.LogTruncated: _truncated,
    events.WriteAcknowledged: _acknowledged,
    events.ReadAnswered: _read,
    events.OperationEnded: _ended,
    events.RequestRefused: _refused,
    events.LeaderStarted: _leads,
    events.LeaderStepped: _stepped,
    events.LeaderRecognised: lambda memory, event: None,
    events.DiskErased: lambda memory, event: None,
    events.NodeKilled: _killed,
    events.MessageDelayed: _delayed,
    LabRemark: lambda memory, event: Telling(event.says, event.says, event.tone),
}
