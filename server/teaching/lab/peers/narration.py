"""The sentences about our programs' runs. They replace those that speak of one leader or of a log."""

from __future__ import annotations

from server.observers.guarantees.findings import value_text
from server.observers.narration.memory import Memory
from server.observers.narration.replication import Teller
from server.observers.narration.words import Telling, bad, good, info, listed
from server.simulator.cluster import events
from server.simulator.cluster.events import Event
from server.teaching.lab.peers.peer import NOTHING
from server.teaching.lab.peers.records import VersionOffered, stamped, time_of


def offer_words(event: VersionOffered) -> str:
    """Say what a node does with a version."""
    node, version, held = event.node, event.version, event.held
    if not event.is_stored:
        why = "is later" if event.is_later_held else "wins the tie"
        return f"{node} ignores {stamped(version)}: its own timestamp, {time_of(held)}, {why}."
    if event.is_new:
        return (
            f"{node} stores {value_text(version.key, version.value)} with the timestamp {time_of(version)}."
        )
    if event.is_repair:
        return f"The read repairs {node}: it now has {stamped(version)}."
    if held == NOTHING:
        return f"{node} stores {stamped(version)}."
    return f"{node} replaces {stamped(held)} with {stamped(version)}."


def ok_words(event: events.WriteAcknowledged) -> str:
    """Say on whose word a node says OK."""
    if len(event.held_by) == 1:
        return f"{event.node} says OK by itself."
    return f"{event.node} says OK: {listed(sorted(event.held_by))} have confirmed."


def read_words(event: events.ReadAnswered, quorum: int) -> str:
    """Say where the answer to a read comes from."""
    found = value_text(event.key, event.value)
    if quorum == 1:
        return f"{event.node} finds {found} in its own copy."
    return f"{event.node} returns the newest of {quorum} answers: {found}."


def _read(memory: Memory, event: events.ReadAnswered) -> Telling:
    is_alone = memory.replica(event.node).is_leader
    return info(read_words(event, 1 if is_alone else int(memory.settings.get("read-quorum", 2))))


TELLERS: dict[type[Event], Teller] = {
    VersionOffered: lambda memory, event: (good if event.is_repair and event.is_stored else info)(event.says),
    events.WriteAcknowledged: lambda memory, event: good(ok_words(event)),
    events.ReadAnswered: _read,
    events.LeaderStarted: lambda memory, event: info(f"{event.node} is a leader, like every other node."),
    events.NodeKilled: lambda memory, event: bad(f"{event.node} is dead."),
    events.NodePaused: lambda memory, event: bad(f"{event.node} is frozen. It hasn't lost any data."),
    events.NodeResumed: lambda memory, event: info(
        f"{event.node} wakes up and reads the messages it missed."
    ),
    events.NodeRestarted: lambda memory, event: info(f"{event.node} is back, with what was on its disk."),
}
