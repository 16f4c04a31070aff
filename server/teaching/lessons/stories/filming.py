"""Plays a story: one run for each system, and one clock for all of them.

A film is a pure function of its story, so it's made once for all visitors and needs no room.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import groupby, pairwise

from server.observers.captions.pacing import FLIGHT_SHOWN_US, WAITING_RATE
from server.runs.run.run import Run
from server.runs.sharing.links import shared_run, write_link
from server.simulator.cluster import events
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import outside_data
from server.teaching.lessons.stories import findings
from server.teaching.lessons.stories.film import (
    Film,
    FilmBar,
    FilmBeat,
    FilmFlight,
    FilmFrame,
    FilmLabel,
    FilmMoment,
    FilmPanel,
)
from server.teaching.lessons.stories.findings import COLUMNS, NOTICEABLE_US, TOPICS, RunObserver, label
from server.teaching.lessons.stories.sketch import sketch
from server.teaching.lessons.stories.story import StoryPanel, SystemsStory
from server.work import Work

REST_MS = 1_500
"""How long playback rests at a moment."""
QUIET_SHOWN_US_MIN = 7_000_000
"""Even a short story takes this long to play, not counting its messages and rests."""


class FrameRecorder:
    """Plays one system's run, and keeps a frame whenever the page would look different."""

    def __init__(self, story: SystemsStory, panel: StoryPanel) -> None:
        self.story = story
        self.topic = TOPICS[story.topic]
        self.run = Run(scenario=panel.scenario)
        self.seen = RunObserver(self.run)
        self.moments: list[FilmMoment] = []
        self._frames: dict[int, FilmFrame] = {}
        self._flights: dict[int, FilmFlight] = {}
        self._phases: dict[int, FilmLabel] = {}
        self._notes = [(self.run.condition(note.when), note) for note in panel.notes]
        """The notes that haven't appeared yet."""
        self._note = ""
        self._event_count = 0
        self._looks_us = [story.begins_us, story.ends_us]
        """The times at which the page may change although nothing happens."""

    def play(self) -> Work[FilmPanel]:
        """Play the run, pausing after each step. Raises `CommandRefused` if it contradicts the story."""
        run, title = self.run, self.run.system.title
        while self.story.ends_us in self._looks_us:
            next_us, look_us = run.next_at_us(), min(self._looks_us)
            if next_us is not None and next_us <= look_us:
                run.step()
            else:
                run.pass_time(look_us)
                self._looks_us.remove(look_us)
            for event in run.simulation.trace[self._event_count :]:
                self._observe(event)
            self._event_count = run.event_count
            if run.now_us >= self.story.begins_us:
                self._record_frame(run.now_us - self.story.begins_us)
            yield
        unmet = [each.text for each in run.script.expectations if not each.held]
        unmet += [note.when for _, note in self._notes]
        if run.notice or unmet:
            raise CommandRefused(f"{title}: {run.notice or f'{unmet[0]} did not come true.'}")
        return {
            "system": run.system.name,
            "title": title,
            "link": write_link(shared_run(run)),
            "frames": list(self._frames.values()),
            "flights": list(self._flights.values()),
            "bars": [*self._operation_bars(), *self._phase_bars()],
        }

    def _observe(self, event: events.Event) -> None:
        self.seen.observe(event)
        match event:
            case events.OperationStarted():
                self._looks_us.append(event.at_us + NOTICEABLE_US)
            case events.MessageSent() if event.at_us >= self.story.begins_us:
                self._follow(event)
            case events.StandbyDiverged():  # The entries that reveal the fork never reach its log.
                arrival = (event.node, event.at_us - self.story.begins_us)
                for flight in self._flights.values():
                    flight["is_dropped"] |= (flight["target"], flight["until_us"]) == arrival
            case events.MessageDropped() if event.message_id in self._flights:
                self._flights[event.message_id]["is_dropped"] = True

    def _follow(self, event: events.MessageSent) -> None:
        """Keep a message if the playground would slow down for it, too."""
        if self.run.pacer is None or event.message_id not in self.run.pacer.news.values():
            return
        if event.target in self.seen.state["nodes"] and self.seen.is_dead(event.target):
            return
        message = self.seen.state["messages"][str(event.message_id)]
        entries = getattr(event.message, "entries", ())
        if entries and entries[0].operation is None:
            return  # A sketch shows only writes.
        self._flights[event.message_id] = {
            "source": event.source,
            "target": event.target,
            "label": outside_data(message["label"], lambda label: label.partition(" term ")[0]),
            "kind": message["kind"],
            "from_us": event.at_us - self.story.begins_us,
            "until_us": event.arrives_at_us - self.story.begins_us,
            "is_dropped": False,
        }

    def _record_frame(self, at_us: int) -> None:
        seen, operations = self.seen, self.seen.state["operations"]
        while self._notes and self.run.holds(self._notes[0][0]):
            _, note = self._notes.pop(0)
            self._note = note.says
            if note.moment:
                self.moments.append(_moment(note.moment, at_us, note.says))
        if self.topic.phase:
            self._phases[at_us] = self.topic.phase(seen)
        frame: FilmFrame = {
            "at_us": at_us,
            "sketch": sketch(seen, has_boxes=self.topic.phase is None),
            "verdict": self.topic.judge(seen),
            "answer": self.topic.answer(seen),
            "note": self._note,
            "row": [
                COLUMNS[column.shows](seen, each) if (each := operations.get(str(column.operation))) else None
                for column in self.story.columns
            ],
        }
        last = next(reversed(self._frames.values()), None)
        if last is None or frame != {**last, "at_us": at_us}:
            self._frames[at_us] = frame

    def _operation_bars(self) -> Iterator[FilmBar]:
        begins_us = self.story.begins_us
        for each in (each for each in self.seen.operations if each["called_us"] >= begins_us):
            told = findings.summary(self.seen, each)
            yield {
                "line": int(each["kind"] == "read" or each["client"] != "1"),
                "from_us": each["called_us"] - begins_us,
                "until_us": (each["returned_us"] or self.story.ends_us) - begins_us,
                "during": label(
                    findings.request(each) + (" waiting" if self.seen.waited_us(each) else ""), "waiting"
                ),
                "after": label(told["text"] + findings.delay(self.seen, each), told["mood"]),
            }

    def _phase_bars(self) -> Iterator[FilmBar]:
        starts = [next(times) for _, times in groupby(self._phases, self._phases.get)]
        for from_us, until_us in pairwise([*starts, self.story.ends_us - self.story.begins_us]):
            phase = self._phases[from_us]
            says = label(f"{findings.FIRST} {phase['text']}", phase["mood"])
            if until_us - from_us >= NOTICEABLE_US:
                yield {"line": 0, "from_us": from_us, "until_us": until_us, "during": says, "after": says}


def filming(story: SystemsStory, *, is_tour: bool = False) -> Work[Film]:
    """Play a story, pausing regularly. Raises `CommandRefused` if a run contradicts it.

    A tour explains each message, so it rests exactly at its moments, and twice as long."""
    moments = [] if is_tour else [_moment("Start", 0)]
    moments += [
        _moment(cue.moment, cue.at_us - story.begins_us, is_turn=cue.is_turn)
        for cue in story.cues
        if cue.moment
    ]
    panels = []
    for panel in story.panels:
        recorder = FrameRecorder(story, panel)
        panels.append((yield from recorder.play()))
        moments += recorder.moments
    moments.sort(key=lambda moment: moment["at_us"])
    beats = _beats(panels, moments, story.ends_us - story.begins_us, is_tour)
    return {"panels": panels, "moments": moments, "beats": beats}


def _moment(name: str, at_us: int, note: str = "", *, is_turn: bool = False) -> FilmMoment:
    return {"name": name, "note": note, "at_us": at_us, "from_ms": 0, "rest_ms": 0, "is_turn": is_turn}


def _beats(
    panels: Sequence[FilmPanel], moments: Sequence[FilmMoment], end_us: int, is_tour: bool
) -> list[FilmBeat]:
    """Return the pace of playback, and give each moment its positions."""
    flights = [(each["from_us"], each["until_us"]) for panel in panels for each in panel["flights"]]
    changes = {frame["at_us"] for panel in panels for frame in panel["frames"]}
    changes |= {moment["at_us"] for moment in moments} | {at_us for flight in flights for at_us in flight}
    times = [*sorted(at_us for at_us in changes if at_us < end_us), end_us]
    quiet_rate = WAITING_RATE if is_tour else min(WAITING_RATE, end_us / QUIET_SHOWN_US_MIN)
    beats: list[FilmBeat] = []
    position_ms = 0
    unsettled: list[FilmMoment] = []
    for at_us, next_us in pairwise(times):
        beats.append({"at_us": at_us, "position_ms": position_ms})
        for moment in (each for each in moments if each["at_us"] == at_us):
            moment["from_ms"] = position_ms
            unsettled.append(moment)
        while unsettled and (is_tour or next_us - at_us > NOTICEABLE_US or next_us == end_us):
            unsettled.pop(0)["rest_ms"] = position_ms
            position_ms += 2 * REST_MS if is_tour else REST_MS
            beats.append({"at_us": at_us, "position_ms": position_ms})
            for later in unsettled:
                later["from_ms"] = position_ms
        rates = [(until - since) / FLIGHT_SHOWN_US for since, until in flights if since <= at_us < until]
        position_ms += max(1, round((next_us - at_us) / min([quiet_rate, *rates]) / 1000))
    return [*beats, {"at_us": end_us, "position_ms": position_ms}]
