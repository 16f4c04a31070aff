"""The run behind a lesson's step: an ordinary run, watched by the learner's session.

Everything a learner does in a lesson arrives as a line that begins with `lesson`. These lines are stored and
replayed like commands, so a restored room is at the same point in the same lesson.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from copy import deepcopy
from dataclasses import replace
from typing import Any

from server.observers.captions.cues import Cue
from server.observers.guarantees import Finding
from server.observers.language import parse_saved, print_command
from server.observers.schema.playground import PastResults
from server.observers.view.document import Patch
from server.runs.run.run import END_US
from server.runs.run.sampled_run import SampledRun
from server.runs.run.scenario import ScriptLine
from server.runs.run.script_player import Expectation, ScriptPlayer
from server.runs.run.start import Start
from server.simulator.cluster.commands import CommandRefused, SetSetting
from server.simulator.cluster.events import Event
from server.teaching.lessons.act_captions import ActCaptions
from server.teaching.lessons.blocks.declarations import Act
from server.teaching.lessons.blocks.sentences import Sentence
from server.teaching.lessons.carry_over import carried_over
from server.teaching.lessons.gauges import GaugeReader
from server.teaching.lessons.library import Library
from server.teaching.lessons.limits import single_commands
from server.teaching.lessons.opening import Opening, ended_act, open_place
from server.teaching.lessons.position import LESSON_LINE, LessonPosition
from server.teaching.lessons.records import Lesson, Step
from server.teaching.lessons.session import Session
from server.teaching.lessons.timing import Timing
from server.teaching.lessons.whiteboard import PathRecorder
from server.work import Work, finish

SETTLE_US = 30_000_000
"""How long a goal can take after the last command of its solution."""
BUSY_EVENTS = 5_000
"""A sentence under load that has more events than this plays at one speed."""


class LessonPlay(LessonPosition, SampledRun):
    """A run in a lesson."""

    plays_batches = False
    _added_to = None

    def __init__(
        self, start: Start, lesson: Lesson, step: Step, library: Library, *, is_ready: bool = True
    ) -> None:
        """Open the run. With `is_ready` false, the caller must exhaust `before` first.

        Raises `CommandRefused` if the lesson doesn't have what `start` names."""
        LessonPosition.__init__(self, start, lesson, library)
        self.expectations: list[tuple[Act, Expectation]] = []
        """Results of all `expect` lines played in this run."""
        self._resting: Act | None = None
        """The act whose premise has been played, and that can go on from there."""
        self.premise_start: tuple[int, int] | None = None
        """How many commands had been given when the step's premise began, and the time then."""
        self._ended = ended_act(lesson, step, start.place)
        self._place = self._ended.place if self._ended else start.place
        self.opening: Opening = open_place(library.scenes, lesson, step, self._place, start.seed)
        kind, _, name = (self._place or "").partition(":")
        self.sentence = next((each for each in lesson.said if (kind, name) == ("item", each.id)), None)
        """The sentence of an interview answer that this run is for, if any."""
        self.digest = self._digests.get(self._place or "")
        """Changes with that sentence's scene and commands."""
        self._gauges = GaugeReader(
            lesson, self.sentence.picture if self.sentence else None, is_sentence=self.sentence is not None
        )
        sketch = lesson.sketch
        is_sketched = sketch is not None and sketch.is_whiteboard and self._place == f"item:{sketch.sentence}"
        first = self.opening.prelude[0] if self.opening.prelude else step
        self._paths = PathRecorder() if is_sketched or first.id in lesson.whiteboard_steps else None
        self._compared = {each.focus.beside for each in lesson.steps if each.focus is not None}
        """The experiments whose results stand beside a later step's cluster."""
        self._earlier: dict[str, Any] | None = None
        """Such a result, until the next event puts it into the state."""
        self._act_captions = ActCaptions(lesson.is_plain, is_sentence=self.sentence is not None)
        self._is_shipped = library.is_shipped(lesson)
        self._names = {str(number): name for number, name in enumerate(lesson.clients, 1)}
        SampledRun.__init__(self, scenario=self.opening.scenario, scenario_id=self.opening.scene)
        self.before = self._play_before(lesson, step)
        """Plays everything that leads up to the step, yielding after each event."""
        if is_ready:
            for _ in self.before:
                pass

    def __getstate__(self) -> dict[str, Any]:
        """Return what a copy of the run needs to go on, once the step has begun."""
        return {**super().__getstate__(), "before": iter(())}

    def take_over(self, shared: LessonPosition) -> None:
        """Go on for the learner of a shared run that's at the same point."""
        self.lesson_start, self._steps = shared.lesson_start, list(shared.take_steps())
        self.session.keep_learner_of(shared.session)

    # --- watching ---

    def _additions(self, event: Event, findings: list[Finding]) -> list[Patch]:
        patches = self._gauges.patches(self, event)
        if event.sequence == 0 and self._is_shipped:
            patches.append(self.projection.amend(["run", "is_shipped"], True))
        if self._earlier is not None:
            patches, self._earlier = [*patches, self.projection.amend(["earlier"], self._earlier)], None
        return patches if self._paths is None else patches + self._paths.patches(self, event)

    def _first_names(self) -> dict[str, str]:
        return self._names

    def _captions(self, event: Event) -> Cue | None:
        return self._act_captions.caption(
            self,
            event,
            is_playing=self.is_ready and (self.session.act is not None or not self.script.is_done),
        )

    def _reworded(self, cue: Cue | None) -> Cue | None:
        """Put the run's own captions into the system's words, and leave the author's as they are."""
        if cue is not None and any(line.caption == cue["text"] for line in self.script.script):
            return {**cue, "then": self._reworded(cue["then"])}
        return super()._reworded(cue)

    # --- the timing of a sentence ---

    @property
    def sentence_events(self) -> int:
        """How many events there have been since the sentence began, in a run that has no timing yet."""
        rehearsal = self._act_captions.rehearsal
        return 0 if rehearsal is None else self.event_count - rehearsal.start_events

    @property
    def is_busy(self) -> bool:
        """True if the sentence is about heavy traffic, in which no single message can be followed."""
        is_about_load = self.sentence is not None and self.sentence.picture in ("load", "traffic", "costs")
        return is_about_load or (self.sentence_events > BUSY_EVENTS and self.state["traffic"] is not None)

    def rehearsed(self, end_us: int) -> Timing:
        """Return the timing of the sentence that has been played here, and that ends at `end_us`."""
        assert self._act_captions.rehearsal is not None
        return self._act_captions.rehearsal.timing(end_us, is_steady=self.is_busy)

    def follow(self, timing: Timing) -> None:
        """Play the sentence with this timing. Call it before a page is sent the run's steps."""
        self._act_captions.timing = timing
        self.amend_last_step("timing", timing.pace)

    # --- what the room asks ---

    def command(self, text: str) -> None:
        """Carry out a command or a lesson line. Raises `CommandRefused`."""
        if self._note_own_line(text):
            return
        if text.startswith(LESSON_LINE):
            self.pass_time(self.now_us)
            self._lesson_command(text.removeprefix(LESSON_LINE))
            return
        self.session.check_allowed(text)
        self.advance(self.now_us)  # Don't count this command if the goal has already been reached.
        # Count first: the command may reach the goal immediately.
        count = len(single_commands(text))  # `kill A, B` is two, or it would beat par.
        self.session.count(count)
        try:
            super().command(text)
        except CommandRefused:
            self.session.count(-count)
            raise
        self.is_touched = True

    def advance(self, until_us: int) -> None:
        """Play all events up to `until_us`, then update the goal: some conditions only need time to pass."""
        super().advance(until_us)
        self.session.observe_task(self.facts())

    # --- steps ---

    def enter(self, step: Step) -> None:
        """Begin a step in this run, applying its scene's changes first."""
        finish(self._enter_slowly(step))

    def _enter_slowly(self, step: Step) -> Work[None]:
        if self.sentence is None and step.id not in self.session.lesson.whiteboard_steps:
            self._paths = None
        setup = step.setup
        if setup is not None and not setup.is_fresh and self.session.is_home:
            # The first step's commands are already part of the opening.
            script = setup.script if self.session.lesson.plan[step.id].earlier else ()
            act = Act("setup", step.id, (*setting_lines(setup.settings), *script))
            self.begin(act)
            yield from self._finish_script()
            self._performed(act)
        self.is_touched = False
        self.entered_us = self.now_us
        self.session.enter(step, self.facts())

    def _finish_script(self) -> Work[None]:
        while not self.script.is_done and self.now_us < END_US:
            self._play_script(END_US, 1)
            yield

    def _play_before(self, lesson: Lesson, step: Step) -> Iterator[None]:
        yield from self._finish_script()
        if self.notice is not None:
            raise CommandRefused(f"The scene {self.opening.scene} can't be opened. {self.notice}")
        start = self.lesson_start
        record = carried_over(self.library, lesson, start.memory, self._digests)
        self.session = Session(lesson, step, record, self.opening.is_home)
        self.session.place = self._place
        self.is_ready = True
        self.attach(self.session)
        self.session.counts = False
        for earlier in self.opening.prelude:
            yield from self._enter_slowly(earlier)
            for act in self.session.plan.path:
                yield from self.performing(act, 1)
        self.session.counts = True
        yield from self._enter_slowly(step)
        if self.sentence is not None and self.sentence.before:
            self.session.watch(self.sentence, self.facts())
            yield from self._lead_up_to(self.sentence)
        plan = self.session.plan
        asked = plan.premise if self._place is None else plan.act(self._place)
        if asked is not None and asked.premise_lines:
            yield from self._play_premise(asked)
        if self._ended is not None:
            yield from self._play_again(self._ended)

    def _lead_up_to(self, sentence: Sentence) -> Iterator[None]:
        """Play a sentence's unseen commands, and note the results that belong to the sentences before it."""
        if inherited := sentence.before[: sentence.inherited]:
            yield from self.performing(Act("setup", sentence.id, inherited), 1)
            operations, traffic = self.state["operations"].values(), self.state["traffic"]
            past: PastResults = {
                "reads": [op["id"] for op in operations if op["kind"] == "read" and op["returned_us"]],
                "losses": [op["id"] for op in operations if op["lost"]],
                "lost_by_node": dict(traffic["lost"]) if traffic else {},
            }
            self.amend_last_step("past", past)
        if own := sentence.before[sentence.inherited :]:
            yield from self.performing(Act("setup", sentence.id, own), 1)

    def _play_premise(self, act: Act) -> Iterator[None]:
        """Play an act up to its question. It's measured from its first line, as if played in one go."""
        self.premise_start = (len(self.commands), self.now_us)
        self.session.measure(act, self.facts())
        self._load(act)
        self.script.end_line = act.premise_lines
        yield from self._finish_script()
        if self.notice is not None:
            raise CommandRefused(f"The step {self.session.step.id} can't be opened. {self.notice}")
        self._resting, self.entered_us = act, self.now_us

    def _play_again(self, last: Act) -> Iterator[None]:
        """Play a finished step up to the end of an act. Its solution doesn't count as asked for."""
        session = self.session
        for act in (*session.plan.leading_to(last), last):
            session.is_shown |= act.kind == "show"
            with suppress(CommandRefused):  # The page says where it stopped.
                yield from self.performing(replace(act, kind="setup") if act.kind == "show" else act, 1)
            until_us = self.now_us + SETTLE_US
            while session.is_solving and self.now_us < until_us and self.step():
                yield

    def perform(self, act: Act) -> None:
        """Play something to the end at once. Raises `CommandRefused` if it stops early."""
        self.begin(act)
        self._play_script(END_US)
        self._performed(act)

    def performing(self, act: Act, slice_events: int) -> Iterator[None]:
        """Do the same as `perform`, yielding after every `slice_events` events. Raises `CommandRefused`."""
        self.begin(act)
        rest_at = self.event_count + slice_events
        while self.session.act is not None and self.step():
            if self.event_count >= rest_at:
                rest_at = self.event_count + slice_events
                yield
        yield
        self._performed(act)

    def _performed(self, act: Act) -> None:
        if self.session.stopped is not None:
            raise CommandRefused(f"The step {act.name} can't be opened. {self.session.stopped}")

    # --- what is played ---

    def begin(self, act: Act) -> None:
        """Start playing something; it goes on as time passes."""
        self.session.begin(act, self.facts())
        if self._resting is not None and self._resting.stage == act.stage:
            self.script.end_line = len(act.lines)
        else:
            self._load(act)
        self._resting = None
        self._play_script(self.now_us)

    def _load(self, act: Act) -> None:
        self.projection.survival.has_begun = act.kind != "setup"
        self.script = ScriptPlayer(self, act.lines)
        self._act_captions.begin(self, act)

    def _play_script(self, until_us: int, steps_max: int | None = None) -> None:
        super()._play_script(until_us, steps_max)
        if self.script.is_done:  # The room stops here.
            self.sample_now()
        if not self.is_ready or self.session.act is None:
            return
        self.session.progress(self.script.next_line)
        if self.script.is_done:
            stopped, self.notice = self.notice, None
            self.expectations += [(self.session.act, each) for each in self.script.expectations]
            if self.session.act.kind == "run" and self.session.act.name in self._compared:
                left_out = ("earlier", "costs", "whiteboard")
                shown = {name: part for name, part in self.state.items() if name not in left_out}
                self._earlier = deepcopy({**shown, "messages": {}})
            self.session.end(self.facts(), stopped)

    # --- lines ---

    def _lesson_command(self, line: str) -> None:
        action, _, rest = line.partition(" ")
        match action:
            case "explore":
                self._check_idle()
                self.session.explore()
                self.stop_sampling()
            case "step":
                self._check_idle()
                self.enter(self._following(rest))
            case "run" | "show" | "refute" | "sentence":
                self._check_idle()
                self.begin(self.act_of(action, rest))
            case _:
                raise CommandRefused(f"Lessons have no action called {action[:40]}.")

    def _following(self, name: str) -> Step:
        """Return a later step if it can continue this run. Raises `CommandRefused`.

        A stored room can be older than the order of the steps. So it may pass over steps that leave the run
        alone, and over any step if nothing from this one on uses the run."""
        step = self.session.lesson.step(name)
        if step is None or not self.can_go_on(step, may_pass=True):
            raise CommandRefused(f"The step {name} doesn't continue this run. Open it instead.")
        return step


def setting_lines(settings: dict[str, str | int | bool]) -> list[ScriptLine]:
    """Turn settings into `set` commands."""
    lines = []
    for number, (name, value) in enumerate(settings.items(), 1):
        text = print_command(SetSetting(name, value))
        lines.append(ScriptLine(text, parse_saved(text), number))
    return lines
