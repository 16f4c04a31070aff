"""The key moments of a cluster whose followers fetch."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cached_property

from server.observers.captions.base import CRASH_US
from server.observers.captions.moments import Moments
from server.observers.captions.operations import CONFIRMING, COPYING, SAVING
from server.observers.guarantees import Finding
from server.observers.narration.client_names import Sentence
from server.observers.narration.fetch import ERRORS, decision, watermark_truncation
from server.observers.narration.operation_words import noun_of
from server.observers.narration.words import entry_text, listed
from server.observers.schema.operations import Operation
from server.simulator.cluster import events
from server.simulator.cluster.events import Event
from server.simulator.cluster.messages import ClientReply
from server.simulator.cluster.phrases import assignment, conjugated, mention
from server.simulator.cluster.protocols.fetch.messages import CONTROLLER, Fetch, Records


class FetchMoments(Moments):
    """Tells a write as a fetch's answer and the next fetch, and a failover as the controller's decision."""

    @cached_property
    def _assignments(self) -> dict[int, events.AssignmentChanged]:
        return {}

    def observe(self, event: Event, findings: Sequence[Finding] = ()) -> None:
        before = self.cue
        self._shard = getattr(event, "shard", None)
        match event:
            case events.MessageSent(message=Records() as records):
                self._on_records_sent(event, records)
            case events.MessageSent(message=Fetch() as fetch):
                self._on_fetch_sent(event, fetch)
            case events.AssignmentChanged():
                self._on_assignment(event)
            case events.LogTruncated(reason="watermark"):
                self._tell_loss(event, watermark_truncation(event), [event.node])
                self._on_findings(event, findings)
            case events.NodeKilled(reason=None):
                self._tell_death(event, [event.node], "crashes")
                self._on_findings(event, findings)
            case events.EntryAppended() if self._followed(event.entry.operation):
                self._phase = SAVING  # Nobody waits for a disk, so that needs no cue.
            case events.EntryReceived():
                if self._followed(event.entry.operation) and self._phase == COPYING:
                    self._phase = CONFIRMING
            case events.OperationEnded() if (followed := self._followed(event.operation)) and followed.get(
                "replication"
            ) == "nobody":
                super().observe(event, findings)
                self.cue = before  # The request is still on its way.
            case _:
                super().observe(event, findings)

    def _on_records_sent(self, event: events.MessageSent, records: Records) -> None:
        operation = self._followed(self._operation)
        if not self._reaches(event.source, event.target):
            return
        entry = next((each for each in records.entries if each.operation == self._operation), None)
        if operation and entry and operation["waits_for"] and self._phase in (SAVING, COPYING):
            targets = self._gather(("copies", self._operation, event.source), event.target)
            self._phase = COPYING
            fetch = conjugated(len(targets), "fetch")
            text = f"{listed(targets)} {fetch} {entry_text(entry)} from {event.source}."
            self._show(event, text, [event.source, *targets], event.arrives_at_us, actor=targets[0])

    def _on_fetch_sent(self, event: events.MessageSent, fetch: Fetch) -> None:
        operation = self._followed(self._operation)
        if operation is None or self._phase != CONFIRMING or event.shard != operation["shard"]:
            return
        is_new = fetch.last_index - fetch.new_count < (operation["index"] or 0) <= fetch.last_index
        if is_new and self._can_confirm(event, operation) and self._reaches(event.source, event.target):
            sources = self._gather(("confirmations", self._operation), event.source)
            news = f"{noun_of(operation)} has reached {listed(sources)}"
            text = f"The next fetch tells {event.target} that {news}."
            self._show(event, text, [*sources, event.target], event.arrives_at_us)

    def _on_assignment(self, event: events.AssignmentChanged) -> None:
        telling = decision(self._assignments.get(event.shard), event)
        self._assignments[event.shard] = event
        if telling is not None:
            place, until_us = [event.leader or CONTROLLER], event.at_us + self._scaled(CRASH_US)
            text, tone = telling.plain, telling.tone
            self._show(event, text, place, until_us, tone=tone, is_about_cluster=True, actor=CONTROLLER)

    def _answer(self, node: str, message: ClientReply, operation: Operation) -> Sentence:
        if message.outcome in ERRORS:
            return f"{node} answers {ERRORS[message.outcome]}."
        if message.outcome == "ok" and operation["kind"] == "read":
            key = operation["key"]
            found = f"nothing for {mention(key)}" if message.value is None else assignment(key, message.value)
            return f"{node} only looks as far as its high watermark, and finds {found}."
        return super()._answer(node, message, operation)
