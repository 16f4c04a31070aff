"""The key moments of a cluster with a backlog and Sentinels."""

from __future__ import annotations

from collections.abc import Sequence

from server.observers.captions.base import CRASH_US
from server.observers.captions.moments import Moments
from server.observers.captions.operations import CONFIRMING, COPYING, SAVING
from server.observers.guarantees import Finding
from server.observers.narration import backlog
from server.observers.narration.client_names import Sentence
from server.observers.narration.operation_words import noun_of, some, verb_for
from server.observers.narration.words import Telling, info
from server.observers.schema.operations import Operation
from server.simulator.cluster import events
from server.simulator.cluster.events import Event
from server.simulator.cluster.messages import ClientReply
from server.simulator.cluster.phrases import duration
from server.simulator.cluster.protocols.backlog.messages import OffsetReport, StreamedWrites

_ONCE_PER_MASTER = ("sdown", "odown", "demotes")
"""Steps that every Sentinel takes. The first to do so stands for all."""
_UNTOLD = ("started", "silent", "answered", "learns", "votes", "up", "switches")


class BacklogMoments(Moments):
    """Tells a write as the stream and `WAIT`, and a failover as the Sentinels' steps."""

    _told: tuple[tuple[str, str], ...] = ()
    """The steps in `_ONCE_PER_MASTER` that already have a caption, each with the master that it was about."""

    def observe(self, event: Event, findings: Sequence[Finding] = ()) -> None:
        self._shard = getattr(event, "shard", None)
        match event:
            case events.MessageSent(message=StreamedWrites() | OffsetReport() as message):
                if (operation := self._followed(self._operation)) and self._needs_replicas(operation):
                    self._on_waited_for(event, message, operation)
            case events.EntryAppended() | events.EntryReceived():
                if self._followed(event.entry.operation) and type(event) is events.EntryAppended:
                    self._phase = SAVING  # Nobody waits for a disk, so that needs no cue.
            case events.SentinelChanged():
                self._on_sentinel(event)
            case events.ResyncStarted() | events.MasterLinkChanged(reason="timeout"):
                self._announce(event, [event.node], backlog.sentence(event))
            case events.NodeRestarted(reason=None):
                log = self._replica(event.node)["log"]
                count = log[-1]["index"] if log else 0
                self._announce(event, [event.node], info(backlog.restart_sentence(event.node, count)))
            case events.LeaderStarted(node=node):
                is_newest, is_empty = self._state["leaders"][0] == node, not self._replica(node)["log"]
                self._announce(event, [node], backlog.promotion(node, event.how, is_newest, is_empty))
                self._on_findings(event, findings)
            case events.LogTruncated(reason="conflict" | "crash"):
                self._announce(event, [event.node], backlog.truncation(event))
                self._on_findings(event, findings)
            case _:
                super().observe(event, findings)

    def _announce(self, event: Event, place: list[str], telling: Telling | None) -> None:
        """Show a caption, after one about the cluster that began at the same moment."""
        if telling is None:
            return
        length_us = self._scaled(CRASH_US)
        if self.cue is not None and self.cue["from_us"] == event.at_us and self._is_about_cluster:
            self._add(telling.plain, place, length_us, telling.tone)
        else:
            until_us = event.at_us + length_us
            self._show(event, telling.plain, place, until_us, tone=telling.tone, is_about_cluster=True)

    def _on_sentinel(self, event: events.SentinelChanged) -> None:
        step = event.step, event.master
        if event.step in ("up", "switches"):
            self._told = ()
        if event.step not in _UNTOLD and step not in self._told:
            self._told += (step,) if event.step in _ONCE_PER_MASTER else ()
            self._announce(event, [event.sentinel], backlog.sentence(event))

    def _needs_replicas(self, write: Operation) -> bool:
        """Return whether a write's OK waits for replicas, even if their reports are already on the way."""
        condition, _ = self._account.rules.condition(write["target"], write["replication"], 0)
        return write["index"] is not None and condition.needed > 0

    def _on_waited_for(
        self, event: events.MessageSent, message: StreamedWrites | OffsetReport, operation: Operation
    ) -> None:
        if isinstance(message, StreamedWrites):
            is_its_own = any(entry.operation == operation["id"] for entry in message.entries)
            if is_its_own and self._phase in (SAVING, COPYING):
                targets, self._phase = self._gather(("copies", operation["id"]), event.target), COPYING
                text = f"{event.source} streams {noun_of(operation)} to {some(targets, 'every follower')}."
                self._show(event, text, [event.source, *targets], event.arrives_at_us)
        elif (
            message.is_asked
            and message.applied_index >= (operation["index"] or 0)
            and self._phase <= CONFIRMING
            and self._can_confirm(event, operation)
        ):
            sources, self._phase = self._gather(("reports", operation["id"]), event.source), CONFIRMING
            text = f"{some(sources, 'The followers')} {verb_for('report', sources)} the new offset."
            self._show(event, text, [*sources, event.target], event.arrives_at_us)

    def _tell_silence(self, event: Event, node: str, text: str) -> None:
        super()._tell_silence(event, node, text)
        watching = [name for name, each in self._state.get("sentinels", {}).items() if each["master"] == node]
        if watching and self.cue is not None:
            after_us = self._state["settings"]["down-after"]
            text = f"The Sentinels wait {duration(after_us)} before they call {node} down."
            self._then(text, watching, event.at_us + after_us, is_quiet=True)

    def _answer(self, node: str, message: ClientReply, operation: Operation) -> Sentence:
        if message.outcome in backlog.ERRORS:
            error, why = backlog.ERRORS[message.outcome]
            return f"{node} answers {error}: {why}."
        if message.outcome == "ok" and operation["kind"] != "read":
            if message.value is None:
                return f"{node} says OK from memory, without waiting for a follower."
            return backlog.wait_result(self._state["settings"], operation["replication"], message.value).plain
        return super()._answer(node, message, operation)
