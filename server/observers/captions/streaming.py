"""The key moments of a cluster with streaming replication."""

from __future__ import annotations

from collections.abc import Sequence

from server.observers.captions.base import CRASH_US, Topic
from server.observers.captions.cues import FIRST
from server.observers.captions.moments import Moments
from server.observers.captions.operations import ANSWERING
from server.observers.guarantees import Finding
from server.observers.narration.agents import DEMOTIONS, decision, key_sentence
from server.observers.narration.client_names import Sentence
from server.observers.narration.search_index import index_news
from server.observers.narration.words import labels
from server.observers.schema.operations import Operation
from server.observers.view.lookups import replica_of
from server.simulator.cluster import events
from server.simulator.cluster.actor_profiles import INDEX
from server.simulator.cluster.events import Event
from server.simulator.cluster.messages import AppendEntriesReply, CancelRequest, ClientReply
from server.simulator.cluster.phrases import mention


class StreamingMoments(Moments):
    """Adds what a commit waits for, and what agents decide."""

    _stop: tuple[int, str] = -1, ""
    """The last event that stops a node without a command, and the words for that."""

    def observe(self, event: Event, findings: Sequence[Finding] = ()) -> None:
        super().observe(event, findings)
        match event:
            case events.MessageSent(message=CancelRequest(operation=number)):
                self._operation, self._phase = number, ANSWERING
                client, node = event.source, event.target
                self._show(
                    event, lambda name: f"{name(client).does('ask')} {node} to cancel the write.",
                    [client, node], event.arrives_at_us,
                )  # fmt: skip
            case events.WriteBlocked(locked_by=int()) if operation := self._followed(event.operation):
                text = f"An earlier commit has locked {mention(operation['key'])}, so this write waits."
                self._wait(event, operation, text, [event.node])
            case events.LeaderKeyChanged(until_us=None) | events.KeyDeclined():
                self._announce(event, event.node, key_sentence(event), "vote")
            case events.AgentDecided(reason="watchdog"):
                self._stop = event.sequence, f"The watchdog stops {event.node} before its leader key expires."
            case events.AgentDecided() if event.at_us:
                telling = decision(event)
                self._announce(event, event.node, telling.plain, telling.tone)
            case events.LeaderStepped(node=node) if event.reason in DEMOTIONS:
                self._announce(event, node, f"{node}'s agent demotes it: {DEMOTIONS[event.reason]}.", "info")
            case events.StandbyDiverged(node=node):
                self._announce(event, node, f"{node} can't follow {event.primary}: their logs differ.", "bad")
            case events.ReplicationStopped(node=node):
                self._announce(event, node, f"{node} can't catch up: the log that it needs is gone.", "bad")
            case events.NodeKilled(node=node) if event.cause == self._stop[0]:
                self._announce(event, node, self._stop[1], "bad")
            case events.DiskFilled():
                self._stop = event.sequence, f"{event.node} stops: its disk is full."
            case events.IndexConnected() | events.IndexRebuilt() if event.at_us:
                telling = index_news(event)
                self._announce(event, event.source, telling.plain, telling.tone, INDEX)
            case events.IndexChanged():
                self._on_index_changed(event)

    def _on_index_changed(self, event: events.IndexChanged) -> None:
        """Tell of changes that a person or a script asked for."""
        operations = (self._state["operations"].get(str(entry.operation)) for entry in event.entries)
        if all(each is None or each["background"] for each in operations):
            return
        self._shard = 0  # Without one, a page takes the caption to be about a machine.
        source, gets = event.source, f"The index gets {labels(event.entries)} from"
        self._show(
            event, lambda name: f"{gets} {name(source).name if source.isdigit() else source}.",
            [INDEX], event.at_us + self._scaled(CRASH_US), topic=Topic(event.name, event.at_us),
        )  # fmt: skip

    def _announce(self, event: Event, node: str, text: str, tone: str, actor: str = FIRST) -> None:
        if node in self._state["nodes"]:
            until_us = event.at_us + self._scaled(CRASH_US)
            self._show(event, text, [node], until_us, tone=tone, is_about_cluster=True, actor=actor)

    def _wait(self, event: Event, operation: Operation, text: str, place: list[str]) -> None:
        until_us = operation["called_us"] + self._state["settings"]["operation-timeout"]
        self._show(event, text, place, until_us, tone="bad", is_quiet=True)

    def _on_confirmation_sent(self, event: events.MessageSent, message: AppendEntriesReply) -> None:
        """Tell only of reports that count: those of synchronous standbys."""
        operation, primary = self._followed(self._operation), self._state["nodes"].get(event.target)
        row = primary and replica_of(self._state, event.target).get("senders", {}).get(event.source)
        if operation is None or not row or row["sync_state"] not in ("sync", "quorum"):
            return
        super()._on_confirmation_sent(event, message)

    def _answer(self, node: str, message: ClientReply, operation: Operation) -> Sentence:
        is_written = message.outcome == "ok" and operation["kind"] != "read"
        if is_written and message.version > self._replica(node)["flushed_index"]:
            return f"{node} says OK before the write is even on its own disk."
        return super()._answer(node, message, operation)
