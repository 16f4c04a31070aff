"""Comparisons: two or three runs side by side, with the same seed and commands but different settings.

`Lanes` behaves like a single run. Its document has each lane's document under `lanes`, so a page can replay,
scrub and branch it like any other. A command acts on all lanes at the same virtual time; with a number in
front (`2: kill B`), it acts on that lane only.
"""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from statistics import median
from typing import Any

from server.observers.captions.cues import Cue, reading_ms
from server.observers.captions.pacing import slowest
from server.observers.guarantees.schema import LifeLine
from server.observers.language import Wait, WaitUntil, parse_saved, print_command
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.leaders import next_write
from server.observers.narration import describe
from server.observers.view.abridged import abridged
from server.runs.run.frames import FindingFrame, Reason, StartFrame, StepFrame
from server.runs.run.run import Run
from server.runs.run.start import Start
from server.runs.run.verdict import Figures, LastWrite, verdict
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import capital
from server.simulator.systems import TEXTBOOK
from server.simulator.systems.modes import mode_name

LANES_MIN, LANES_MAX = 2, 3
"""The fewest and the most runs in a comparison."""
LATENCIES_MAX = 1_000
"""How many of the newest writes count towards the latency figures."""

_FOR_ONE = re.compile(r"\s*(\d)\s*:\s*(.*)", re.DOTALL)
_TELLTALE = {
    "write.acknowledged", "operation.ended", "read.answered", "leader.started", "node.killed",
    "log.truncated", "entry.received",
}  # fmt: skip
"""Events that count as a difference between lanes."""
_TALLIED = {
    "operation.ended", "leader.started", "leader.stepped_down", "node.killed", "node.restarted",
    "node.paused", "node.resumed", "node.removed", "setting.changed", "insync.learned",
}  # fmt: skip
"""Events after which all figures are updated. The message count is updated with every message."""


@dataclass(slots=True)
class Lane:
    """One of the runs, with its figures so far."""

    name: str
    run: Run
    sequences: list[int] = field(default_factory=list)
    """The sequence number in the comparison of each event that the run's trace still has."""
    signs: deque[tuple[int, str, str]] = field(default_factory=deque)
    """Its telltale events that haven't been compared yet: time, name and caption."""
    messages: int = 0
    stale_reads: int = 0
    answered: int = 0
    ended: int = 0
    unanswered_writes: int = 0
    unanswered_reads: int = 0
    latencies_us: list[int] = field(default_factory=list)
    has_only_opening_write: bool = False
    """That write makes way for the next: nobody watched it, and it also waited for the cluster to start."""
    leaderless_us: int = 0
    leaderless_since_us: int | None = None
    last_write: LastWrite | None = None
    shares_system: bool = False
    """True if another lane runs the same system."""

    def watch(self, step: StepFrame) -> None:
        """Add an event to the figures."""
        name, at_us = step["name"], step["at_us"]
        if name == "message.sent":
            self.messages += 1
        elif name == "operation.ended":
            self._count_ended(step)
        if name in _TALLIED:
            self._count_leaderless(at_us)
        if name in _TELLTALE:
            event = self.run.event(step["sequence"])
            assert event is not None
            self.signs.append((at_us, name, step["text"] or describe(event).plain))

    def sequence_of(self, own: int | None) -> int | None:
        """Return the sequence number in the comparison of one of its events, or None if it's too old."""
        position = -1 if own is None else own - self.run.simulation.first_sequence
        return self.sequences[position] if position >= 0 else None

    def keep_newest(self, count: int) -> None:
        """Let go of the events before the newest `count`."""
        first_sequence = self.run.simulation.first_sequence
        self.run.keep_newest(count)
        del self.sequences[: self.run.simulation.first_sequence - first_sequence]

    def _count_ended(self, step: StepFrame) -> None:
        number = next((path[1] for _, path, *_ in step["patches"] if path[:1] == ["operations"]), None)
        operation = self.run.state["operations"].get(str(number))
        if operation is None:
            return
        self.ended += 1
        is_read = operation["kind"] == "read"
        if not is_read:
            self._note_write(operation["id"])
        if operation["outcome"] != "ok":
            found_another_value = operation["kind"] == "cas" and operation["node"] is not None
            self.unanswered_reads += is_read
            self.unanswered_writes += not (is_read or found_another_value)
            return
        self.answered += 1
        if is_read:
            self.stale_reads += operation["stale"] is True
        else:
            if self.has_only_opening_write:
                self.latencies_us.clear()
            self.has_only_opening_write = operation["called_us"] == 0
            self.latencies_us.append((operation["returned_us"] or 0) - operation["called_us"])
            del self.latencies_us[:-LATENCIES_MAX]

    def _note_write(self, number: int) -> None:
        account = self.run.account
        if (write := account.operations.get(number)) is None:
            return
        is_ok = write.outcome == "ok"
        obstacle = None if is_ok else account.obstacle(write)
        silent = obstacle.wait.silent if obstacle and obstacle.wait and obstacle.is_stuck else []
        self.last_write = {"label": write.noun, "is_ok": is_ok, "waited_for": silent}

    def _count_leaderless(self, at_us: int) -> None:
        leader = self.run.state["leaders"][0]
        if (
            leader is None or self.run.state["nodes"][leader]["state"] != "up"
        ):  # A paused leader doesn't answer.
            if self.leaderless_since_us is None:
                self.leaderless_since_us = at_us
        elif self.leaderless_since_us is not None:
            self.leaderless_us += at_us - self.leaderless_since_us
            self.leaderless_since_us = None

    def _stopped_by(self) -> list[str]:
        account, leader = self.run.account, self.run.state["leaders"][0]
        dead = [name for name, node in self.run.state["nodes"].items() if node["state"] == "dead"]
        if not dead or leader is None or account.state(leader) != "up":
            return []
        outlook = next_write(Context(account, self.run.system, self.run.now_us), leader)
        return dead if outlook.reason in ("waits", "refused") else []

    @property
    def title(self) -> str:
        """Its system, or how it replicates if it's the textbook's. Lanes of one system add their modes."""
        title, settings = self.run.state["run"].get("title"), self.run.state["settings"]
        if not title:
            return capital(str(settings["replication"]))
        return f"{title} {mode_name(self.run.system, settings)}".strip() if self.shares_system else title

    def figures(self) -> Figures:
        """Return this lane's figures so far."""
        judges = self.run.judges
        since_us, delay_us = self.leaderless_since_us, self.run.state["settings"].get("send-delay", 0)
        is_made_up = self.run.system is TEXTBOOK and delay_us <= TEXTBOOK.send_delay_us  # Like all its times.
        return {
            "title": self.title,
            "acknowledged": judges.acknowledged,
            "lost": judges.lost_count,
            "stale_reads": self.stale_reads,
            "answered": self.answered,
            "ended": self.ended,
            "unanswered_writes": self.unanswered_writes,
            "unanswered_reads": self.unanswered_reads,
            "write_median_us": int(median(self.latencies_us)) if self.latencies_us else None,
            "added_wait_us": 0 if is_made_up else delay_us,
            "leaderless_us": self.leaderless_us,
            "leaderless_since_us": since_us,
            "messages": self.messages,
            "last_write": self.last_write,
            "stopped_by": self._stopped_by(),
        }


class Lanes:
    """Two or three runs as one. `advance` and `step` move time in all of them."""

    def __init__(self, start: Start, start_run: Callable[[Start], Run]) -> None:
        """Start all lanes. Raises `CommandRefused` if a lane's settings are invalid."""
        if not LANES_MIN <= len(start.lanes) <= LANES_MAX:
            raise CommandRefused(f"You can compare {LANES_MIN} or {LANES_MAX} runs, not {len(start.lanes)}.")
        self.given = start
        self.notice: str | None = None
        self.moment: Cue | None = None
        """A comparison has no cues, because its runs have their key moments at different times."""
        # A comparison has no script, and it's part of no lesson.
        self.script_frame, self.script_done, self.script_broken = None, 0, list[int]()
        self.lesson, self.results, self.memory = None, 0, dict[str, Any]()
        self.real_now_us, self.is_sampled = None, False
        self.lanes: list[Lane] = []
        for number, own in enumerate(start.lanes, 1):
            settings = {**start.settings, **own}
            run = start_run(
                Start(start.seed, settings, start.scenario, file=start.file, version=start.version)
            )
            self.lanes.append(Lane(str(number), run))
        for lane in self.lanes:
            lane.shares_system = sum(each.run.system is lane.run.system for each in self.lanes) > 1
        self._has_story = any(line.caption for line in self.lanes[0].run.script.script)
        """False once a person has acted, because the script's captions may then be untrue."""
        self._steps: list[StepFrame] = []
        self._event_count = 0
        self._blank = self._document([lane.run.blank_state() for lane in self.lanes])
        self.state: dict[str, Any] = self._document([lane.run.state for lane in self.lanes])
        self._collect()

    def _document(self, states: list[Any]) -> dict[str, Any]:
        names = [lane.name for lane in self.lanes]
        figures = {lane.name: lane.figures() for lane in self.lanes}
        return {
            "lanes": dict(zip(names, states, strict=True)),
            "figures": figures,
            "verdict": verdict(figures),
            "difference": None,
            "story": "",
        }

    # --- the interface of a run ---------------------------------------------------------------------

    @property
    def start(self) -> StartFrame:
        """The seed, scenario and settings the runs began with."""
        first = self.lanes[0].run.start
        return {**first, "settings": self.given.settings, "lanes": [dict(own) for own in self.given.lanes]}

    @property
    def now_us(self) -> int:
        """Virtual time, the same in all lanes."""
        return max(lane.run.now_us for lane in self.lanes)

    @property
    def event_count(self) -> int:
        """How many events all lanes have had together."""
        return self._event_count

    @property
    def told_count(self) -> int:
        """How many of them have a caption."""
        return sum(lane.run.told_count for lane in self.lanes)

    def page_state(self) -> tuple[int, Mapping[str, Any]]:
        """Return the sequence number of the last step, and the document that a page goes on from."""
        return self._event_count - 1, abridged(self.state)

    def blank_state(self) -> dict[str, Any]:
        """Return the document before the first event."""
        return self._blank

    def ledger(self) -> list[LifeLine]:
        """Raise `CommandRefused`: each lane has its own ledger."""
        raise CommandRefused("The ledger shows one run. Open one of these in the playground.")

    def evidence(self, promise: str) -> list[FindingFrame]:
        """Raise `CommandRefused`: each lane is judged on its own."""
        raise CommandRefused(
            f"The evidence for {promise} shows one run. Open one of these in the playground."
        )

    def why(self, sequence: int | None, operation: int | None = None) -> list[Reason]:
        """Return what led to an event, in its own lane.

        Raises `CommandRefused` if there is no such event, or if you pass only an operation: each lane has
        its own.
        """
        run, own_sequence = self.find_event(sequence, operation)
        lane = next(each for each in self.lanes if each.run is run)
        found = [(lane.sequence_of(link["sequence"]), link) for link in run.why(own_sequence)]
        return [{**link, "sequence": own} for own, link in found if own is not None]

    def find_event(self, sequence: int | None, operation: int | None = None) -> tuple[Run, int]:
        """Return the run that has an event, and its number there. Raises `CommandRefused`."""
        if sequence is None:
            raise CommandRefused(f"Each run has its own operation {operation}. Select an event in one run.")
        for lane in self.lanes:
            if sequence in lane.sequences:
                return lane.run, lane.run.simulation.first_sequence + lane.sequences.index(sequence)
        if sequence < self._event_count:
            raise CommandRefused("That was too long ago: a long run keeps only its newest events.")
        raise CommandRefused(f"There is no event {sequence} yet.")

    def keep_newest(self, count: int) -> None:
        """Let go of old events in every lane."""
        for lane in self.lanes:
            lane.keep_newest(count // len(self.lanes))

    def __getstate__(self) -> dict[str, Any]:
        """Return what a copy of the comparison needs to go on. It has let go of all events so far."""
        return {**self.__dict__, "lanes": [replace(lane, sequences=[]) for lane in self.lanes], "_steps": []}

    def take_steps(self) -> list[StepFrame]:
        """Return the steps since the last call."""
        steps, self._steps = self._steps, []
        return steps

    @property
    def awaits_delivery(self) -> bool:
        """True if every run waits for a person to deliver a message."""
        return all(lane.run.awaits_delivery for lane in self.lanes)

    def next_at_us(self) -> int | None:
        """Return when the next thing is due in any lane."""
        due = [lane.run.next_at_us() for lane in self.lanes]
        return min((at_us for at_us in due if at_us is not None), default=None)

    def step(self) -> bool:
        """Let the next thing happen, in the lane where it is due first."""
        next_us = self.next_at_us()
        if next_us is None:
            return False
        next(lane for lane in self.lanes if lane.run.next_at_us() == next_us).run.step()
        self._collect()
        return True

    def stride(self, until_us: int) -> None:
        """Take the next step. Lanes take turns, so there are no batches."""
        self.step()

    def advance(self, until_us: int) -> None:
        """Let everything happen that is due up to `until_us`."""
        while (next_us := self.next_at_us()) is not None and next_us <= until_us:
            self.step()
        for lane in self.lanes:
            lane.run.advance(max(until_us, lane.run.now_us))
        self._collect()

    def command(self, text: str) -> None:
        """Carry out a command in every lane that accepts it. Raises `CommandRefused` if none does."""
        named = _FOR_ONE.fullmatch(text)
        wanted = [lane for lane in self.lanes if named is None or lane.name == named[1]]
        if not wanted:
            raise CommandRefused(f"There is no run {named[1] if named else ''} here. Runs: {self._names()}.")
        line = named[2] if named else text
        refused: dict[str, CommandRefused] = {}
        for lane in wanted:
            lane.run.advance(max(self.now_us, lane.run.now_us))
            try:
                lane.run.command(line)
            except CommandRefused as problem:
                refused[lane.name] = problem
        if len(refused) < len(wanted):
            self._has_story = False
        self._collect()
        if len(refused) == len(wanted):
            raise next(iter(refused.values()))
        said = " ".join(f"Run {name} refused {line}: {problem}" for name, problem in refused.items())
        self.notice = said or None

    def _names(self) -> str:
        return ", ".join(lane.name for lane in self.lanes)

    # --- merging the lanes --------------------------------------------------------------------------

    def _collect(self) -> None:
        """Merge the lanes' new steps into this run."""
        for lane in self.lanes:
            for step in lane.run.take_steps():
                lane.watch(step)
                self._steps.append(self._as_own(lane, step))
        self._compare()

    def _as_own(self, lane: Lane, step: StepFrame) -> StepFrame:
        sequence = self._event_count
        self._event_count += 1
        lane.sequences.append(sequence)
        cause = lane.sequence_of(step["cause"])
        patches = [[kind, ["lanes", lane.name, *path], *rest] for kind, path, *rest in step["patches"]]
        if step["name"] in _TALLIED or lane.run.judges.lost_count != self.state["figures"][lane.name]["lost"]:
            patches += self._tally(lane)
        elif step["name"] == "message.sent":
            self.state["figures"][lane.name]["messages"] = lane.messages
            patches.append(["=", ["figures", lane.name, "messages"], lane.messages])
        if lane.run.pacer is not None and any(patch[1] == ["pace"] for patch in step["patches"]):
            paces = [each.run.pacer.pace for each in self.lanes if each.run.pacer is not None]
            self.state["pace"] = slowest(paces, step["at_us"])
            patches.append(["=", ["pace"], self.state["pace"]])
        if (story := self._story()) != self.state["story"]:
            self.state["story"] = story
            patches.append(["=", ["story"], story])
            patches += self._time_story(story, step["at_us"])
        return {**step, "sequence": sequence, "cause": cause, "patches": patches, "lane": lane.name}

    def _story(self) -> str:
        """Return the caption of the wait that the slowest lane's script is in."""
        if not self._has_story:
            return ""
        players = [lane.run.script for lane in self.lanes if not lane.run.script.is_done]
        if not players:
            return ""
        line = players[0].script[min(each.next_line for each in players)]
        return line.caption if isinstance(line.action, Wait | WaitUntil) else str(self.state["story"])

    def _time_story(self, story: str, from_us: int) -> list[Any]:
        """Slow playback down if a new caption's wait is too short to read it. Return the patches."""
        script = self.lanes[0].run.script
        if not story or script.is_done or not isinstance(script.script[script.next_line].action, Wait):
            return []
        until_us = script.next_at_us() or from_us
        rate = (until_us - from_us) / 1000 / reading_ms(story)
        if not 0 < rate < 1 or "pace" in self.state:
            return []
        self.state["timing"] = {"from_us": from_us, "until_us": until_us, "rate": rate, "then": None}
        return [["=", ["timing"], self.state["timing"]]]

    def _tally(self, lane: Lane) -> list[Any]:
        """Update a lane's figures and the verdict. Return the patches."""
        figures = self.state["figures"]
        figures[lane.name] = lane.figures()
        patches: list[Any] = [["=", ["figures", lane.name], dict(figures[lane.name])]]
        if (newest := verdict(figures)) != self.state["verdict"]:
            self.state["verdict"] = newest
            patches.append(["=", ["verdict"], newest])
        return patches

    def _compare(self) -> None:
        """Find the first telltale event that differs between lanes."""
        while self.state["difference"] is None and self._steps:
            signs = [lane.signs for lane in self.lanes]
            first_us = min((sign[0][0] for sign in signs if sign), default=None)
            if first_us is None or (not all(signs) and first_us >= self.now_us):
                return
            if len({sign[0] if sign else None for sign in signs}) == 1:
                for sign in signs:
                    sign.popleft()
                continue
            says = {
                lane.name: sign[0][2] if sign and sign[0][0] == first_us else ""
                for lane, sign in zip(self.lanes, signs, strict=True)
            }
            difference = self.state["difference"] = {"at_us": first_us, "says": says}
            self._steps[-1]["patches"].append(["=", ["difference"], difference])
        if self.state["difference"] is not None:
            for lane in self.lanes:
                lane.signs.clear()


AnyRun = Run | Lanes
"""Anything that a room can play: one run, or a comparison."""


def canonical_line(text: str) -> str:
    """Return a line that a run has accepted, in this or an earlier release, in the spelling that's stored."""
    named = _FOR_ONE.fullmatch(text)
    try:
        line = print_command(parse_saved(named[2] if named else text))
    except CommandRefused:  # A lesson's own line, which nobody types.
        return text
    return f"{named[1]}: {line}" if named else line
