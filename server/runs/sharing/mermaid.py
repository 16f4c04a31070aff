"""Exports a run as a Mermaid sequence diagram: messages are arrows, crashes and elections are notes.

A message is drawn when it arrives or is lost, so that its effects appear below it. Heartbeats and their
answers are left out, because they would drown out everything else.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from typing import Any

from server.runs.run.run import Run
from server.simulator.cluster import events
from server.simulator.cluster.events import Event
from server.simulator.cluster.messages import Address, Signal
from server.simulator.cluster.phrases import assignment, spelled, timestamp

LINES_MAX = 400
"""The most arrows and notes to draw. Mermaid can't render many more."""
_EVENTS_PER_PIECE = 2_000
_ANSWERS = ("reply", "vote", "ok", "refused")
_SPECIAL = re.compile(r"[#;<>&%$`\\ﬂ¶]|s(?=tyle)|c(?=lassDef)")
"""Characters that start a comment, a statement, HTML, a directive or a formula, or that stand for an entity.
Mermaid also drops a semicolon from any line with `style` or `classDef` and a `#`."""


def write_mermaid(run: Run) -> Iterator[str]:
    """Write the diagram in pieces."""
    trace = run.simulation.trace.copy()  # The run may go on, and let go of old events.
    count = len(trace)
    clients = list(run.state["clients"])
    nodes = list(dict.fromkeys(event.node for event in trace[:count] if isinstance(event, events.NodeAdded)))
    scenario = run.scenario
    yield (
        f"%% Follow the Leader: {scenario.system}, seed {scenario.seed}, up to {timestamp(run.now_us)}. "
        "Heartbeats and their answers are left out.\nsequenceDiagram\n"
    )
    yield "".join(f"  participant {_actor(client)} as Client {client}\n" for client in clients)
    yield "".join(f"  participant {node}\n" for node in (*run.state["others"], *nodes))
    everybody = f"{_actor(clients[0]) if clients else nodes[0]},{nodes[-1]}"
    drawing = _Drawing(everybody, len(run.state["leaders"]) > 1)
    drawn = left_out = left_at_us = 0
    for start in range(0, count, _EVENTS_PER_PIECE):
        lines: list[str] = []
        for event in trace[start : min(start + _EVENTS_PER_PIECE, count)]:
            line = drawing.line(event)
            if line is None:
                continue
            if drawn < LINES_MAX:
                drawn += 1
                lines.append(f"  {line}\n")
                left_at_us = event.at_us
            else:
                left_out += 1
        yield "".join(lines)
    if left_out:
        yield (
            f"  Note over {everybody}: Only the first {LINES_MAX} arrows and notes are shown, up to "
            f"{timestamp(left_at_us)}. The run has {left_out:,} more.\n"
        )


class _Drawing:
    """Turns events into lines of the diagram, and remembers the messages in flight."""

    def __init__(self, everybody: str, is_sharded: bool) -> None:
        self._is_sharded = is_sharded
        self.everybody = everybody
        self._carried: dict[int, events.MessageSent] = {}
        """Messages in flight that will be drawn."""
        self._heartbeats: dict[int, None] = {}
        self._beats_heard: dict[int, None] = {}
        """Events at which a heartbeat arrived. Replies caused by them are just its answers."""
        self._labels: dict[int, str] = {}
        """Descriptions of operations, by their numbers."""

    def line(self, event: Event) -> str | None:
        """Return an event's line of the diagram, or None if it isn't drawn."""
        draw = _LINES.get(type(event))
        return draw(self, event) if draw is not None else None

    def shard_of(self, event: Event) -> str:
        """Return the words that name an event's shard, if there are several."""
        return f" [shard {event.shard}]" if self._is_sharded and hasattr(event, "shard") else ""

    def started(self, event: events.OperationStarted) -> None:
        """Remember an operation's description. Its request is drawn as a message."""
        what = spelled(event.key) if event.value is None else assignment(event.key, event.value)
        self._labels[event.operation] = f"{event.operation_kind} {what}"

    def sent(self, event: events.MessageSent) -> None:
        """Remember a message, unless it's a heartbeat or the answer to one."""
        kind = event.message.kind
        if kind == "heartbeat" or (isinstance(event.message, Signal) and event.message.is_routine):
            self._heartbeats[event.message_id] = None
        elif kind != "reply" or event.cause not in self._beats_heard:
            self._carried[event.message_id] = event

    def delivered(self, event: events.MessageDelivered) -> str | None:
        """Draw an arrow."""
        if event.message_id in self._heartbeats:
            del self._heartbeats[event.message_id]
            self._beats_heard[event.sequence] = None
        return self._arrow(event, "->>", "-->>", "")

    def dropped(self, event: events.MessageDropped) -> str | None:
        """Draw an arrow that ends in a cross."""
        self._heartbeats.pop(event.message_id, None)
        return self._arrow(event, "-x", "--x", f" (lost: {event.reason})")

    def _arrow(
        self, event: events.MessageDelivered | events.MessageDropped, ask: str, answer: str, more: str
    ) -> str | None:
        sent = self._carried.pop(event.message_id, None)
        if sent is None:
            return None
        message = sent.message
        label = message.label
        text = label if label.split()[0].rstrip("?") in (message.kind, "vote", "would") else (
            f"{message.kind} {label}"
        )  # fmt: skip
        if message.kind in ("ok", "refused", "keys"):
            text = label
        is_answer = message.is_answer if isinstance(message, Signal) else message.kind in _ANSWERS
        head = answer if is_answer else ask
        return (
            f"{_actor(event.source)}{head}{_actor(event.target)}: {_safe(text + self.shard_of(sent) + more)}"
        )

    def ended(self, event: events.OperationEnded) -> str | None:
        """Draw a note if the operation failed. A success is already visible as an answer."""
        if event.outcome == "ok":
            return None
        said = {"failed": "failed", "unknown": "no answer, outcome unknown"}[event.outcome]
        what = self._labels.get(event.operation, "an operation")
        return _note(_actor(event.client), event, f"{what}: {said}")


def _note(over: str, event: Event, text: str) -> str:
    return f"Note over {over}: {timestamp(event.at_us)} {_safe(text)}"


def _of_node(words: Callable[[Any], str]) -> Callable[[_Drawing, Any], str | None]:
    return lambda drawing, event: _note(event.node, event, words(event) + drawing.shard_of(event))


def _of_all(words: Callable[[Any], str]) -> Callable[[_Drawing, Any], str | None]:
    return lambda drawing, event: _note(drawing.everybody, event, words(event))


def _groups(event: events.NetworkPartitioned) -> str:
    return " | ".join(" ".join(_named(each) for each in group) for group in event.groups)


def _leads(event: events.LeaderStarted) -> str:
    return f"leads term {event.term} ({event.how})"


def _discards(event: events.LogTruncated) -> str:
    if event.reason in events.ERASED:
        return "has an empty disk"
    return f"discards {', '.join(entry.label for entry in event.entries[:4])}" + (
        f" and {len(event.entries) - 4} more" if len(event.entries) > 4 else ""
    )


_LINES: dict[type[Event], Callable[[_Drawing, Any], str | None]] = {
    events.OperationStarted: _Drawing.started,
    events.MessageSent: _Drawing.sent,
    events.MessageDelivered: _Drawing.delivered,
    events.MessageDropped: _Drawing.dropped,
    events.OperationEnded: _Drawing.ended,
    events.NodeKilled: _of_node(lambda event: "stops" if event.reason else "crashes"),
    events.NodeRestarted: _of_node(lambda event: "restarts"),
    events.NodeFenced: _of_node(lambda event: "is fenced"),
    events.NodePaused: _of_node(lambda event: "pauses"),
    events.NodeResumed: _of_node(lambda event: "resumes"),
    events.NodeAdmitted: _of_node(lambda event: "is admitted"),
    events.NodeDismissed: _of_node(lambda event: "loses its vote"),
    events.NodeRemoved: _of_node(lambda event: "leaves the cluster"),
    events.ElectionStarted: _of_node(lambda event: f"starts an election for term {event.term}"),
    events.LeaderStarted: _of_node(_leads),
    events.LeaderStepped: _of_node(lambda event: f"steps down ({event.reason})"),
    events.LogTruncated: _of_node(_discards),
    events.NetworkPartitioned: _of_all(lambda event: f"partition {_groups(event)}"),
    events.NetworkHealed: _of_all(lambda event: "every link works again"),
}


def _actor(address: Address) -> str:
    return f"client{address}" if address.isdigit() else address


def _named(address: Address) -> str:
    return f"client {address}" if address.isdigit() else address


def _safe(text: str) -> str:
    """Write whatever Mermaid would interpret as an entity code, such as `#59;` for a semicolon."""
    return _SPECIAL.sub(lambda found: f"#{ord(found[0])};", text)
