"""The key moments of our programs' runs, and the sentence that stays between them."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

from server.observers.analysis.account import Account
from server.observers.captions.base import Topic
from server.observers.captions.cues import chained, make_cue
from server.observers.captions.moments import Moments
from server.observers.captions.status import Status, of_operation
from server.observers.captions.summary import Summarizer
from server.observers.guarantees import Finding
from server.observers.guarantees.findings import value_text
from server.observers.mechanisms.context import Context
from server.observers.narration import Telling
from server.observers.narration.client_names import Naming, Sentence, spellings
from server.observers.narration.operation_words import ending, request_of
from server.observers.narration.words import listed
from server.observers.schema.cluster import ClusterState
from server.observers.schema.operations import Operation
from server.simulator.cluster import events
from server.simulator.cluster.events import Event
from server.simulator.cluster.limits import MILLISECOND
from server.simulator.cluster.messages import ClientReply, ClientRequest, NodeId
from server.simulator.cluster.phrases import mention
from server.teaching.lab.peers.narration import ok_words, read_words
from server.teaching.lab.peers.peer import NOTHING
from server.teaching.lab.peers.records import PeerMessage, VersionOffered

HOLD_US = 10 * MILLISECOND
"""The virtual time of a caption that no message ends. It's over before the next tick of a program."""
SENTENCES_MAX = 4
JOINED_CHARACTERS_MAX = 50
"""A longer caption may find no room on the diagram."""
_GENERAL = (
    events.CommandAccepted, events.NetworkPartitioned, events.NetworkHealed, events.RegionSwitched,
    events.LinkCut, events.LinkHealed, events.NodeResumed, events.NodeRestarted,
)  # fmt: skip
"""The events whose usual captions are true here, too."""


class _Caption(NamedTuple):
    text: str
    named: str | None
    place: list[str]
    tone: str

    def joined(self, other: _Caption) -> _Caption | None:
        """Return both as one, if that's short and has one tone."""
        text, place = f"{self.text} {other.text}", [*dict.fromkeys(self.place + other.place)]
        if self.named or other.named or self.tone != other.tone or len(text) > JOINED_CHARACTERS_MAX:
            return None
        return _Caption(text, None, place, self.tone)


def _offer(event: VersionOffered) -> str:
    """Say it in fewer words than the narration: the cards show the timestamps."""
    node, noun = event.node, value_text(event.version.key, event.version.value)
    if not event.is_stored:
        return f"{node} keeps its own value, which {'is later' if event.is_later_held else 'wins the tie'}."
    if event.is_new:
        return f"{node} gives {noun} a timestamp."
    if event.is_repair:
        return f"The read repairs {node}."
    return f"{node} stores {noun}." if event.held == NOTHING else f"{node} takes the later {noun}."


def _sent(source: NodeId, targets: Sequence[NodeId], message: PeerMessage) -> str:
    version, others = message.version, listed(targets)
    noun = "no value" if version == NOTHING else value_text(version.key, version.value)
    return {
        "copy": f"{source} sends {noun} to {others}.",
        "stored": f"{source} confirms.",
        "get": f"{source} asks {others} for {mention(message.fields.get('key', ''))}.",
        "found": f"{source} answers with {noun}.",
        "repair": f"{source} sends {noun} to {others}, whose answer was older.",
    }[message.word]


def _loss(write: Operation) -> Sentence:
    return lambda name: f"{name(write['client']).does('have')} an OK, but that write is gone."


def _lost_in(state: ClusterState, findings: Sequence[Finding]) -> Operation | None:
    lost = (each.operations[0] for each in findings if each.promise == "durable")
    write: Operation | None = state["operations"].get(str(next(lost, None)))
    return write


class PeerMoments(Moments):
    """Tells every step."""

    def __init__(self, state: ClusterState, is_real_time: bool, account: Account) -> None:
        super().__init__(state, is_real_time, account)
        self._at_us = -1
        self._told: dict[object, _Caption] = {}
        """The captions of that moment, by their subjects."""

    def observe(self, event: Event, findings: Sequence[Finding] = ()) -> None:
        """Take in an event and what the judges found."""
        match event:
            case VersionOffered():
                self._tell(event, _offer(event), [event.node], "good" if event.is_repair else "info")
            case events.MessageSent(message=PeerMessage(is_routine=False) as message):
                subject = (event.source, message.word, message.version)
                targets = self._gather((*subject, event.at_us), event.target)
                says = _sent(event.source, targets, message)
                self._tell(event, says, [event.source], subject=subject)
            case events.MessageSent(message=ClientRequest() | ClientReply()):
                self._on_client_message(event)
            case events.OperationEnded() if asked := self._state["operations"].get(str(event.operation)):
                tone = "good" if event.outcome == "ok" and not asked["stale"] else "bad"
                self._tell(event, lambda name: ending(name(event.client), asked), [event.client], tone)
            case events.WriteAcknowledged():
                self._tell(event, ok_words(event), [event.node], "good")
            case events.ReadAnswered():
                is_alone = self._replica(event.node)["role"] == "leader"
                quorum = 1 if is_alone else self._state["settings"].get("read-quorum", 2)
                self._tell(event, read_words(event, quorum), [event.node])
            case events.NodeKilled() | events.NodePaused():
                does = "loses power" if isinstance(event, events.NodeKilled) else "freezes"
                self._tell(event, f"{event.node} {does}.", [event.node], "bad")
            case _ if isinstance(event, _GENERAL):
                super().observe(event)
        if (write := _lost_in(self._state, findings)) is not None:
            self._tell(event, _loss(write), [write["client"]], "bad", subject="loss")

    def _on_client_message(self, event: events.MessageSent) -> None:
        message: Any = event.message
        if (asked := self._state["operations"].get(str(message.operation))) is None:
            return

        def asking(name: Naming) -> str:
            return f"{name(event.source).does('ask')} {event.target} {request_of(asked)}."

        if isinstance(message, ClientRequest):
            self._tell(event, asking, [event.source, event.target])
        elif message.outcome == "failed":
            says = f"{mention(asked['key'])} has another value, so {event.source} changes nothing."
            self._tell(event, says, [event.source])
        elif self._at_us == event.at_us:
            self._show_told(event)  # It lasts while the OK travels.

    def _tell(
        self, event: Event, sentence: Sentence, place: list[str], tone: str = "info", subject: object = None
    ) -> None:
        if event.at_us != self._at_us:
            self._at_us, self._told = event.at_us, {}
        texts = spellings(sentence, self._state["run"].get("names", {}))
        self._told[subject or event.sequence] = _Caption(texts["text"], texts.get("named"), place, tone)
        self._show_told(event)

    def _show_told(self, event: Event) -> None:
        """Show this moment's captions one after another, until the next message arrives."""
        captions: list[_Caption] = []
        for each in list(self._told.values())[-SENTENCES_MAX:]:
            if captions and (both := captions[-1].joined(each)) is not None:
                captions[-1] = both
            else:
                captions.append(each)
        flying = (each for each in self._state["messages"].values() if each["dropped_us"] is None)
        arrivals = [each["arrives_us"] for each in flying if each["count"] or each["operation"]]
        until_us = min((each for each in arrivals if each > event.at_us), default=event.at_us + HOLD_US)
        share_us, cues = max(1, (until_us - event.at_us) // len(captions)), []
        for number, (text, named, place, tone) in enumerate(captions):
            from_us = event.at_us + number * share_us
            cue = make_cue(event.sequence, 0, text, place, from_us, from_us + share_us, tone, False)
            cues.append(cue | {"named": named} if named else cue)
        self.cue, self.topic, self._is_about_cluster = chained(cues), Topic("program", event.at_us), False


class PeerSummarizer(Summarizer):
    """Sums up the last operation, or else repeats the last sentence about a command."""

    def observe(self, event: Event, findings: Sequence[Finding], telling: Telling | None) -> bool:
        """Take in an event, what the judges found and its narration. Return whether `summary` changed."""
        self.news.awaits_effect = True  # Or the pipeline wouldn't pass on the events of this family.
        operations = self._state["operations"]
        if (write := _lost_in(self._state, findings)) is not None:
            self._told = Status(_loss(write), "bad", write["id"])
        elif isinstance(event, events.OperationStarted | events.OperationRetried | events.OperationEnded):
            if (asked := operations.get(str(event.operation))) is None:
                return False
            is_written = asked["outcome"] == "ok" and asked["kind"] != "read"
            written = Status(lambda name: ending(name(asked["client"]), asked), "good", asked["id"])
            self._told = (
                written
                if is_written
                else of_operation(
                    Context(self._account, self._system, event.at_us), self._state, event.operation
                )
                or written
            )
        elif telling is not None and not isinstance(event, events.WriteAcknowledged | events.ReadAnswered):
            if self._told.tone == "bad" and isinstance(event, VersionOffered) and not event.is_stored:
                return False
            self._told = Status(telling.plain, telling.tone)
        else:
            return False
        self.news.subject, self.news.event = "event", event
        has_changed = self._update(event)
        self._told = self._told._replace(sentence="")  # A run that holds a function can't be copied.
        return has_changed
