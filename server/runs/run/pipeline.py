"""The pipeline of a run: it passes every event, in order, to the projection, the narrator, the judges and
the captions, and collects the changes as steps."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, Protocol, cast

from server.observers.analysis.account import CHANGES_WAITS, Account
from server.observers.analysis.wait_parts import Scale
from server.observers.analysis.waits import WHILE_FOLLOWING
from server.observers.captions.cues import Cue
from server.observers.captions.glossary import Glossary
from server.observers.captions.moments import Moments
from server.observers.captions.pacing import Pacer, slowest
from server.observers.captions.summary import Summarizer
from server.observers.guarantees import Finding, Judges, Verdict
from server.observers.language import (
    print_command,
)
from server.observers.language.facts import Facts
from server.observers.mechanisms.context import Context
from server.observers.narration import Narrator, Telling
from server.observers.narration.client_names import YOU, fits_roles, involves_other_client
from server.observers.narration.words import joined
from server.observers.view.costs import RECORDED, CostRecorder
from server.observers.view.demand import Demand
from server.observers.view.document import Patch
from server.observers.view.reads import ReadSurvey
from server.observers.view.state import StateProjection
from server.observers.view.traffic import Meter
from server.runs.run.calm import begins_calmly
from server.runs.run.frames import StepFrame
from server.runs.run.recorded_source import RecordedSource
from server.runs.run.scenario import Scenario
from server.runs.run.wording import broken_promises, configuration_of, shown_verdict
from server.simulator.cluster import Simulation, events
from server.simulator.cluster.commands import StartLoad
from server.simulator.cluster.events import Event
from server.simulator.cluster.families import load_part
from server.simulator.systems import TEXTBOOK, System, system_of

_LASTING = frozenset({
    events.CommandAccepted, events.SettingChanged, events.NodeAdded, events.NodeRemoved,
    events.NetworkPartitioned, events.LinkCut, events.LinkHealed, events.LinkChanged, events.ReplicaAdded,
    events.RegionAdded, events.RegionRemoved, events.RegionEntered, events.RegionDistanced,
})  # fmt: skip
"""Events that are kept for good: they're few, and they explain what happens much later."""

IN_TRANSIT = frozenset({events.MessageSent, events.MessageQueued, events.MessageDelivered})
"""More than half of all events. No judge looks at them, and they get no caption."""

_AMENDED = frozenset({events.CommandAccepted, events.SettingChanged, events.NodeAdded})
"""Events about which the projection needs more than they say themselves."""

_MAY_HANG = CHANGES_WAITS | {events.EntryAppended, events.LogFlushed, events.MessageDropped}
"""Events after which a write may be waiting for followers that can't answer."""

_OF_WAITS = CHANGES_WAITS | {events.CommandAccepted, events.OperationStarted}
"""Events that the account of waits sees even while it follows no write."""

JUDGED_EVENTS = 20_000
"""How far back the judges of a long run remember everything, in events."""
FORGOTTEN_SHARE = 100
"""A run lets go of old events once they're this fraction of those it keeps: a hundredth."""
EXAMINED_MAX = 1_000
"""How many keys the judges then go through, or one for each of those events if that's more."""


class Watcher(Protocol):
    """An observer that sees the facts after every event."""

    def observe(self, facts: Facts) -> None:
        """Take note of the current facts."""


class Pipeline:
    """A cluster and everything that follows its events. It's the base of `Run`, which moves time."""

    _added_to: frozenset[type[Event]] | None = frozenset()
    """The kinds of event that `_additions` sees, besides any with a finding. None stands for all, and
    then `_captions` sees them all, too."""
    _meter_class, _demand_class = Meter, Demand
    _has_captions = True
    """False for a kind of run without key moments and a summary."""
    _surveys_reads = True
    """False if the nodes don't follow our rules, which say where reads and writes go."""
    _explains_jargon = False
    """True if captions and the summary explain a real system's jargon. In a lesson, the text does that."""
    keeps_summary = False
    """True if `summarizer` follows the run although it isn't drawn."""
    keeps_costs = False
    """The same for `costs`. Set it before the first request."""
    _is_fast_forwarding = False

    def __init__(
        self, scenario: Scenario, scenario_id: str | None, operations_shown: int, is_drawn: bool
    ) -> None:
        self.is_drawn = is_drawn
        """False if no page shows this run. That saves a lot of time: its steps are only those with a caption,
        and have no patches. Its state lacks what only pages read: clients' messages, the new entries that a
        message counts, `read_sources`, `is_stranded`, traffic, verdicts, key moments and the summary. Facts,
        judges and narration are the same."""
        self.scenario = scenario
        self.scenario_id = scenario_id
        """The scenario's name in the catalogue, if it has one."""
        self.feed = None if scenario.tape is None else RecordedSource(scenario.tape)
        """The events of real servers, if they take the simulation's place."""
        self.simulation = self.feed or Simulation(scenario.first_settings, scenario.seed)
        self.projection = StateProjection(scenario.seed, scenario.system, operations_shown, is_drawn=is_drawn)
        self.state = self.projection.state
        """The visible state."""
        self._wording = self.system.wording
        self.pacer = Pacer(self.state) if self.system is not TEXTBOOK else None
        """Sets the speed of playback if the run is in real time, as every real system's is."""
        family = self.simulation.settings.family
        self.judges: Judges = load_part(family.judges)()
        self.narrator = Narrator(self.judges)
        self.narrator.memory.is_real = self.feed is not None
        self.account: Account = self.narrator.memory
        self.account.waits.scale = Scale.of(self.system.defaults)
        self.moments: Moments = load_part(family.captions)(self.state, self.pacer is not None, self.account)
        self._moment: Cue | None = None
        plain_words = self.system.plain_words if self._explains_jargon else {}
        self._caption_glossary, self._summary_glossary = Glossary(plain_words), Glossary(plain_words)
        self.summarizer: Summarizer = load_part(family.summary)(self.state, self.system, self.account)
        simulated = self.simulation if isinstance(self.simulation, Simulation) else None
        self.demand = self._demand_class(self.state, simulated, self.system, self.account)
        self.meter = self._meter_class(self.projection, self.judges, self.demand)
        self.costs = CostRecorder(self.projection, self.judges, self.system, self.account)
        context = Context(self.account, self.system, 0)
        is_surveyed = is_drawn and self._surveys_reads
        self._reads = ReadSurvey(self.projection, simulated, context) if simulated and is_surveyed else None
        self._watched: list[Watcher] = []
        self._verdicts: dict[str, Verdict] = {}
        self._steps: list[StepFrame] = []
        self._tellings: dict[int, Telling] = {}
        """The captions, by event."""
        self.told_count = 0
        """How many events have had a caption."""
        self._lasting: dict[int, Event] = {}
        """Events that are kept even when the trace lets go of them, by sequence number: see `_LASTING`."""
        self._lost_us: dict[int, int] = {}
        self._lost_at: dict[int, int] = {}
        """The event at which each lost write was lost, by operation."""
        self._seen = 0
        """How many events of the trace have been shown to the projection, the narrator and the judges."""
        self._judged_from = 0
        """The first event since which the judges remember everything."""
        self._watch_new_events()

    @property
    def system(self) -> System:
        """The system that the cluster imitates."""
        return system_of(self.scenario.settings)

    @property
    def now_us(self) -> int:
        """Virtual time."""
        return self.simulation.now_us

    @property
    def event_count(self) -> int:
        """How many events the run has had."""
        return self.simulation.event_count

    @property
    def moment(self) -> Cue | None:
        """The newest key moment, with what follows it. It may already be over."""
        return self._moment

    def facts(self) -> Facts:
        """Return the facts that expressions can use, as of now."""
        return Facts(self.state, self.judges, self.now_us)

    def attach(self, watcher: Watcher) -> None:
        """Let a watcher see the current facts, and those after every event from now on."""
        self._watched.append(watcher)
        watcher.observe(self.facts())

    def event(self, sequence: int) -> Event | None:
        """Return an event that has happened, or None if the run has let go of it."""
        position = sequence - self.simulation.first_sequence
        return self.simulation.trace[position] if position >= 0 else self._lasting.get(sequence)

    def caption_of(self, sequence: int) -> str | None:
        """Return an event's narration, if it has one."""
        return self._tellings[sequence].plain if sequence in self._tellings else None

    def narration(self, from_us: int, until_us: int) -> list[str]:
        """Return what was narrated in a stretch of time, as far as the run still has its events."""
        told = ((self.event(sequence), telling) for sequence, telling in self._tellings.items())
        return [telling.plain for event, telling in told if event and from_us <= event.at_us <= until_us]

    def write_lost_at(self, sequence: int) -> int | None:
        """Return the newest write that was lost at an event, if any was."""
        return max((each for each, at in self._lost_at.items() if at == sequence), default=None)

    @contextmanager
    def fast_forward(self) -> Iterator[None]:
        """Play faster while no page follows: the only steps are those with a caption, without patches.

        The state is the same as ever, so a page can go on from a keyframe."""
        self._is_fast_forwarding = True
        self.projection.make_patches(False)
        try:
            yield
        finally:
            self._is_fast_forwarding = False
            self.projection.make_patches(self.is_drawn)

    # --- watching -----------------------------------------------------------------------------------

    def take_steps(self) -> list[StepFrame]:
        """Return the steps since the last call."""
        steps, self._steps = self._steps, []
        return steps

    def _watch_new_events(self) -> None:
        fresh = self.simulation.trace[self._seen :]
        self._seen += len(fresh)
        for event in fresh:
            self._watch_event(event)
        patches = self._reads.observe(fresh) if self._reads and fresh else None
        if patches and not self._is_fast_forwarding:
            self._steps[-1]["patches"] += patches
        if self._watched:
            self._watch_time()

    def keep_newest(self, count: int) -> None:
        """Let go of the events before the newest `count`, a few percent at a time."""
        simulation = self.simulation
        excess = len(simulation.trace) - count
        if excess * FORGOTTEN_SHARE < count:
            return
        self._forget_events(excess)
        # The judges remember less, but the first time they don't forget everything at once.
        wanted = self.event_count - min(count, JUDGED_EVENTS)
        self._judged_from = min(wanted, max(self._judged_from, simulation.first_sequence) + 2 * excess)
        self.narrator.forget(self.judges.forget_before(self._judged_from, max(EXAMINED_MAX, excess)))

    def _forget_events(self, count: int) -> None:
        first = self.simulation.first_sequence
        for sequence in range(first, first + count) if self._tellings else ():
            self._tellings.pop(sequence, None)
        self.simulation.forget(count)
        self._seen -= count

    def __getstate__(self) -> dict[str, Any]:
        """Return what a copy of the run needs to go on. It has let go of all events so far."""
        return {**self.__dict__, "_steps": [], "_tellings": {}, "_seen": 0}

    def past(self) -> tuple[list[Event], dict[int, Telling]]:
        """Return what a copy leaves out: all events and their captions. Copies can share them."""
        return self.simulation.trace, self._tellings

    def take_past(self, past: tuple[list[Event], dict[int, Telling]]) -> None:
        """Give a copy the past of its original."""
        self.simulation.trace.extend(past[0])
        self.simulation.first_sequence, self._seen, self._tellings = 0, len(past[0]), dict(past[1])

    def _watch_event(self, event: Event) -> None:
        """Show an event to every part of the run. This is the hot path, where each call counts."""
        kind, patches = type(event), self.projection.observe(event)
        findings: list[Finding]
        if kind in IN_TRANSIT and self.feed is None:
            self.account.observe(event)
            findings, telling, told = [], None, None
        else:
            findings, telling, told = self._judge_and_tell(event, patches)
        if kind in self.projection.waiting.kinds:
            patches += self.projection.amend_waits(event, self.account)
        if (self.is_drawn or self.keeps_costs) and (
            kind in RECORDED or findings or event.at_us >= self.costs.due_us
        ):
            patches += self.costs.observe(event, findings)
        is_due = event.at_us >= self.account.waits.due_us and kind in WHILE_FOLLOWING
        if (
            (is_due or kind in _OF_WAITS)
            and (self.is_drawn or self.keeps_summary)
            and self._follow_waits(event)
        ):
            patches += self._wait_changes(event)
        if self.is_drawn:
            self._draw(event, findings, telling, patches)
        elif self.keeps_summary and kind not in IN_TRANSIT:
            self.summarizer.observe(event, findings, telling)
        if findings or self._added_to is None or kind in self._added_to:
            patches += self._additions(event, findings)
        if self._is_fast_forwarding or not self.is_drawn:
            if told is None:
                return
            patches = []
        step: StepFrame = {
            "sequence": event.sequence, "at_us": event.at_us, "name": event.name, "cause": event.cause,
            "patches": patches, "text": told.plain if told else None, "tone": told.tone if told else None,
        }  # fmt: skip
        if self.state["shards"] and hasattr(event, "shard"):
            step["shard"] = event.shard
        self._steps.append(step)

    def _follow_waits(self, event: Event) -> bool:
        """Show an event to the account of waits, and return whether it may have something new to say."""
        account = self.account
        if self.feed is not None:
            return False  # The times of real servers' messages are only inferred.
        if type(event) in WHILE_FOLLOWING:
            return account.waits.observe(event, account)
        if type(event) is events.OperationStarted:
            return account.waits.start(event, account)
        account.waits.review(event, account)
        return True

    def _wait_changes(self, event: Event) -> list[Patch]:
        """Update what a kind of run says about slow writes, and return the changes."""
        return []

    def _additions(self, event: Event, findings: list[Finding]) -> list[Patch]:
        """Update what a kind of run adds to the visible state, and return the changes."""
        return []

    def _judge_and_tell(
        self, event: Event, patches: list[Patch]
    ) -> tuple[list[Finding], Telling | None, Telling | None]:
        """Return an event's findings, its own sentence, and its whole caption. Add to its patches."""
        kind, judges = type(event), self.judges
        if kind in _LASTING:
            self._lasting[event.sequence] = event
        if event.sequence == 0 and (names := self._first_names()):
            patches.append(self.projection.amend(["run", "names"], names))
        telling = self.narrator.tell(event)  # Reads the judges' model as it was before the event.
        if self.feed is not None:
            patches += self.feed.amend(self.projection, event)
            telling = self.feed.marked(event, telling)
        findings = judges.observe(event)
        if type(event) is events.WriteAcknowledged:
            if self.account.fallbacks or self.account.family.writes_choose_wait:
                self.account.fallbacks.count(event, self.account)
        elif kind in CHANGES_WAITS:
            self.account.fallbacks.review(event.at_us, self.account)
        if (hanging := judges.availability.hanging) is not None or kind in _MAY_HANG:
            judges.note_hanging(self.account.hanging(hanging))
        told = self._narrate(event, findings, telling) if telling or findings else None
        if kind is events.ReadAnswered:
            patches += self._staleness(event)
        if findings or kind in _AMENDED:
            patches += self._amendments(event, findings)
        if self.is_drawn and judges.verdicts() is not self._verdicts:
            patches += self._changed_verdicts()
        return findings, telling, told

    def _narrate(self, event: Event, findings: list[Finding], telling: Telling | None) -> Telling | None:
        """Return an event's caption with the promises that it broke, in the system's words, and keep it."""
        news = self.narrator.worth_telling(event, findings)
        said = broken_promises(news, self.judges.lost_count) if news else ""
        if telling is None and not said:
            return None
        plain, precise, tone = telling or Telling("", "", "bad")
        if said:
            plain, tone = joined(plain, said), "bad"
        say = self._wording.say
        told = self._tellings[event.sequence] = Telling(say(plain), say(joined(precise, said)), tone)
        self.told_count += 1
        return told

    def _draw(
        self, event: Event, findings: list[Finding], telling: Telling | None, patches: list[Patch]
    ) -> None:
        """Update what only a page shows: the traffic, the caption and the summary. Add to the patches."""
        kind, meter, summarizer = type(event), self.meter, self.summarizer
        if kind in meter.kinds or (meter.due_us is not None and event.at_us >= meter.due_us):
            patches += meter.observe(event)
        if not self._has_captions:
            return
        if kind is events.CommandAccepted:
            self._caption_glossary.forget()
            self._summary_glossary.forget()
        self.moments.observe(event, findings)
        if self.moments.cue is not self._moment or self.pacer is not None or self._added_to is None:
            patches += self._changed_caption(event)
        is_relevant = findings or kind in summarizer.news.kinds or summarizer.news.awaits_effect
        if is_relevant and summarizer.observe(event, findings, telling):
            summary = summarizer.summary and self._summary_glossary.explained(summarizer.summary)
            patches.append(self.projection.amend(["summary"], summary))

    def _changed_caption(self, event: Event) -> list[Patch]:
        """Update the caption and its pace, and return the changes."""
        patches = []
        before, self._moment = self._moment, self._captions(event)
        if has_caption := self._moment is not before:
            shown = self._caption_glossary.explained_cue(self._reworded(self._moment))
            patches.append(self.projection.amend(["moment"], shown))
        if self.pacer is not None and (self.pacer.observe(event) or has_caption):
            pace = slowest([self.pacer.pace, cast("Cue | None", self.state["moment"])], event.at_us)
            patches.append(self.projection.amend(["pace"], pace))
        return patches

    def _first_names(self) -> dict[str, str]:
        """Return the names that clients have when the run begins."""
        is_alone = self.simulation.settings.clients == 1 or begins_calmly(self.scenario, self.scenario_id)
        return {"1": YOU} if is_alone else {}

    def _captions(self, event: Event) -> Cue | None:
        """Return the captions to show after an event."""
        return self.moments.cue

    def _reworded(self, cue: Cue | None) -> Cue | None:
        """Return a key moment in the system's words."""
        return cue and {
            **cue,
            **{field: self.system.wording.say(cue[field]) for field in ("text", "named") if field in cue},
            "then": self._reworded(cue["then"]),
        }

    def _note_loss(self, finding: Finding, sequence: int, at_us: int) -> list[Patch]:
        """Note that writes are lost or have turned up again, and return the changes."""
        patches = self.meter.count_losses(finding)
        for operation in finding.operations:
            if finding.held:
                self._lost_at.pop(operation, None)
                self._lost_us.pop(operation, None)
            else:
                self._lost_at[operation] = sequence
                self._lost_us.setdefault(operation, at_us)
            if (name := str(operation)) in self.state["operations"]:
                because = self.judges.lost.get(operation)
                loss = {"lost": because is not None, "lost_because": because}
                patches += self.projection.amend_operation(name, loss)
        return patches

    def _watch_time(self) -> None:
        if self._watched:
            facts = self.facts()
            for watcher in self._watched:
                watcher.observe(facts)

    def _amendments(self, event: Event, findings: list[Finding]) -> list[Patch]:
        """Add the text of a command and the judges' findings to the projection, and return the changes."""
        patches = []
        if type(event) is events.CommandAccepted:
            patches.append(self.projection.amend(["command"], print_command(event.command)))
            roles = self.system.client_roles
            if roles and self.state["run"].get("names") == roles and not fits_roles(event.command):
                is_alone = self.state["clients"]["2"]["last"] is None
                patches.append(self.projection.amend(["run", "names"], {"1": YOU} if is_alone else {}))
            if self.state["run"].get("names") == {"1": YOU} and involves_other_client(event.command):
                patches.append(self.projection.amend(["run", "names"], {}))
            if isinstance(load := event.command, StartLoad) and load.burst_us is None:
                path = ["clients", load.client, "load_commands", load.operation_kind]
                patches.append(self.projection.amend(path, print_command(load)))
        is_configured = type(event) in (events.SettingChanged, events.NodeAdded)
        if is_configured and self.system.parameters and self.state["nodes"]:
            configuration = configuration_of(self.state, self.system)
            patches.append(self.projection.amend(["run", "configuration"], configuration))
        for finding in findings:
            if finding.promise == "durable":
                patches += self._note_loss(finding, event.sequence, event.at_us)
            elif finding.promise == "fresh_reads":
                patches.append(self.projection.amend(["stale_count"], self.judges.stale_reads))
        return patches

    def _staleness(self, event: Any) -> list[Patch]:
        """Add the judgement of a read that a node has answered to the projection, and return the changes."""
        name, judgement = str(event.operation), self.judges.read(event.operation)
        if judgement is None or name not in self.state["operations"]:
            return []
        says = judgement.says if self.is_drawn else None
        return self.projection.amend_operation(name, {"stale": judgement.stale, "staleness": says})

    def _changed_verdicts(self) -> list[Patch]:
        shown, self._verdicts = self._verdicts, self.judges.verdicts()
        patches = []
        for name, verdict in self._verdicts.items():
            if verdict is not (before := shown.get(name)) and verdict != before:
                patches.append(
                    self.projection.amend(["verdicts", name], shown_verdict(self.judges, name, self._wording))
                )
        return patches
