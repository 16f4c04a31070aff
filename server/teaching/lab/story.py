"""A lab run for the diagram: the usual steps and captions, and the learner's line behind each of them."""

from __future__ import annotations

from bisect import bisect_right
from dataclasses import dataclass, field, replace

from server.observers.captions.cues import Cue, make_cue, reading_ms
from server.observers.guarantees import Finding
from server.observers.narration import Telling
from server.observers.view.document import Patch
from server.runs.run.run import Run
from server.runs.run.scenario import Scenario
from server.simulator.cluster import Settings, Simulation, events
from server.simulator.cluster.events import Event
from server.simulator.cluster.limits import SECOND
from server.simulator.systems.wording import Wording
from server.teaching.lab import limits
from server.teaching.lab.blame import CLIENT_NAMES
from server.teaching.lab.checking import StageResult
from server.teaching.lab.describing import shown_fields
from server.teaching.lab.harness import HandlerCall, Harness, settings_for
from server.teaching.lab.messages import LabRemark, LearnerMessage
from server.teaching.lab.program import LearnerProgram
from server.teaching.lab.schema import LabCall, LabEntry, LabFrame, LabMessage, LabStory
from server.teaching.lab.trial import LabTrial

WORDS = {"term": "epoch", "terms": "epochs"}
IDLE_RATE = 0.4
"""Virtual seconds per real second between captions."""
IDLE_MS_MAX = 3_000
"""A clip hurries through a longer wait."""
CAPTION_SENTENCES_MAX = 2
PRINTS_SHOWN = 20
_WORDING = Wording(
    WORDS | {f"client {number}": name for number, name in CLIENT_NAMES.items()} | {"its OK": "the OK"}
)


@dataclass(frozen=True, slots=True)
class _LabScenario(Scenario):
    lab_settings: Settings = field(kw_only=True)

    @property
    def first_settings(self) -> Settings:
        return self.lab_settings


class LabRun(Run):
    """A drawn run of a learner's code. Every sentence is a caption, and lasts as long as a message flies."""

    _has_captions = False
    _surveys_reads = False
    _added_to = None
    is_over = False
    """True once its verdict has been recorded."""

    def __init__(self, program: LearnerProgram, title: str = "Your cluster") -> None:
        self.harness = Harness(program, is_traced=True)
        self.cues: list[Cue] = []
        self._sentences: list[Telling] = []
        """The sentences of the newest caption."""
        self._sent: dict[int, LearnerMessage] = {}
        self._placed: list[events.EntryAppended | events.EntryReceived] = []
        self._last_effects: dict[object, object] = {}
        """The last effect of each node's handlers, by sender."""
        self._evidence: set[HandlerCall | None] = set()
        """The calls that a verdict speaks of."""
        super().__init__(scenario=_LabScenario(title, lab_settings=settings_for(self.harness)))

    def _first_names(self) -> dict[str, str]:
        return dict(CLIENT_NAMES)

    def _narrate(self, event: Event, findings: list[Finding], telling: Telling | None) -> Telling | None:
        """Tell what happens, and leave the verdict to the lab: our own protocols' invariants needn't hold."""
        if telling is None:
            return None
        says = telling.plain if isinstance(event, LabRemark) else _WORDING.say(telling.plain)
        told = self._tellings[event.sequence] = Telling(says, says, telling.tone)
        self.told_count += 1
        return told

    def _additions(self, event: Event, findings: list[Finding]) -> list[Patch]:
        if isinstance(event, events.MessageSent) and isinstance(event.message, LearnerMessage):
            self._sent[event.message_id] = event.message
        elif isinstance(event, events.EntryAppended | events.EntryReceived):
            self._placed.append(event)
        if event.sequence == 0:
            return [self.projection.amend(["run", "words"], WORDS)]
        if (told := self._tellings.get(event.sequence)) is None:
            return []
        self._moment = self._caption(event, told)
        return [self.projection.amend(["moment"], self._moment)]

    def _caption(self, event: Event, told: Telling) -> Cue:
        """Begin a caption, or add to the one that began at this moment. Trouble is never pushed out."""
        place = getattr(event, "place", None) or [
            getattr(event, "node", None) or getattr(event, "client", "A")
        ]
        is_verdict = event is self.simulation.trace[-1] and isinstance(event, LabRemark) and self.is_over
        if self.cues and self.cues[-1]["from_us"] == event.at_us:
            place = [*self.cues.pop()["place"], *place]
        else:
            self._sentences = []
        self._sentences = [told] if is_verdict else [*self._sentences, told]
        if len(self._sentences) > CAPTION_SENTENCES_MAX:
            self._sentences.remove(
                next((each for each in self._sentences if each.tone == "info"), self._sentences[0])
            )
        text = " ".join(each.plain for each in self._sentences)
        tone = "bad" if any(each.tone == "bad" for each in self._sentences) else told.tone
        is_short = isinstance(event, events.OperationStarted | events.WriteAcknowledged | events.ReadAnswered)
        until_us = event.at_us + (limits.CLIENT_LATENCY_US if is_short else limits.LATENCY_US)
        self.cues.append(
            make_cue(event.sequence, 0, text, dict.fromkeys(place), event.at_us, until_us, tone, False)
        )
        return self.cues[-1]

    def replay(self, result: StageResult) -> LabTrial:
        """Play the moves of a failure until the moment at which it showed."""
        assert result.failure is not None
        assert result.script is not None
        assert isinstance(self.simulation, Simulation)
        trial = LabTrial(result.stage, self.simulation, result.failure.at_us)
        trial.play(result.script)
        sent = (self.harness.sent.get(each.message.number) for each in result.failure.exchange)
        self._evidence = {call for each in sent if each for call in (each.call, each.handled)}
        return trial

    def go_live(self) -> None:
        """Hand the run to a person: no fault of a script waits any more, and clients give up sooner."""
        self.harness.faults.clear()
        self.simulation.settings = replace(self.simulation.settings, operation_timeout_us=SECOND)

    def end_with(self, verdict: LabRemark) -> None:
        """End a run that has been played but not watched yet."""
        simulation = self.simulation
        simulation.cause = None
        if getattr(simulation.trace[-1], "says", None) != verdict.says:  # A mistake has told it already.
            simulation.record(verdict)
        self.is_over = True
        self._watch_new_events()

    def take_story(self) -> LabStory:
        """Return the run so far. Call it before any `take_news`."""
        return {
            **self.take_news(), "title": self.scenario.title, "start": self.start,
            "state": self.blank_state(), "ledger": self.ledger(),
            "beats": self.beats() if self.is_over else None,
        }  # fmt: skip

    def take_news(self) -> LabFrame:
        """Return the steps since the last call, with the handlers and lines behind them."""
        self._watch_new_events()
        calls, self.harness.calls = self.harness.calls, []
        messages = {
            str(number): message_document(self._sent.pop(number, None), line)
            for call in calls
            for number, line in call.message_lines.items()
        }
        entries: list[LabEntry] = []
        for event in self._placed:
            call = calls[bisect_right(calls, event.sequence - 1, key=lambda each: each.sequence)]
            line = call.entry_lines.get(event.entry.index)
            entries.append(
                {"sequence": event.sequence, "node": event.node, "index": event.entry.index, "line": line}
            )
        self._placed = []
        written = [
            _call_document(call, self._is_routine(call, messages))
            for call in calls
            if call.line is not None or call.mistake
        ]
        return {
            "now_us": self.now_us, "steps": self.take_steps(), "calls": written, "messages": messages,
            "entries": entries,
        }  # fmt: skip

    def _is_routine(self, call: HandlerCall, messages: dict[str, LabMessage]) -> bool:
        """Return whether a call only repeats the last of its kind. A tick may still count."""
        kind, sent = (
            (call.node, call.handler, call.sender),
            [messages[str(each)] for each in call.message_lines],
        )
        changes = call.changes if call.message else [each["name"] for each in call.changes]
        effect = (call.arguments, sent, changes)
        is_same = effect in (self._last_effects.get(kind), ("", [], []))
        self._last_effects[kind] = effect
        return is_same and call.is_idle and not call.prints and call not in self._evidence

    def beats(self) -> list[dict[str, int]]:
        """Return the pace of a clip: a caption stays until it has been read, and idle time is quick."""
        beats, ends_us = (
            [{"at_us": 0, "position_ms": 0}],
            [*(cue["from_us"] for cue in self.cues[1:]), self.now_us],
        )

        def add(at_us: int, length_ms: float) -> None:
            beats.append({"at_us": at_us, "position_ms": beats[-1]["position_ms"] + max(1, round(length_ms))})

        for cue, end_us in zip(self.cues, ends_us, strict=True):
            if (idle_us := cue["from_us"] - beats[-1]["at_us"]) > 0:
                add(cue["from_us"], min(idle_us / 1000 / IDLE_RATE, IDLE_MS_MAX))
            add(min(cue["until_us"], end_us), reading_ms(cue["text"]))
        return beats


def message_document(message: LearnerMessage | None, line: int | None) -> LabMessage:
    """Return one of the learner's messages as the page gets it. None stands for an OK."""
    if message is None:
        return {"line": line, "kind": "ok", "fields": ""}
    return {"line": line, "kind": message.word, "fields": shown_fields(message.fields)}


def _call_document(call: HandlerCall, is_routine: bool) -> LabCall:
    more = len(call.prints) - PRINTS_SHOWN
    return {
        "sequence": call.sequence, "at_us": call.at_us, "node": call.node, "handler": call.handler,
        "arguments": call.arguments, "line": call.line, "routine": is_routine, "changes": call.changes,
        "state": {} if is_routine else call.state, "returned": call.returned,
        "prints": call.prints[:PRINTS_SHOWN] + [f"… and {more} more"] * (more > 0),
        "problem": call.mistake.document(call.node) if call.mistake else None,
    }  # fmt: skip
