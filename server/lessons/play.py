"""The run behind a lesson's step: an ordinary run, watched by the learner's session.

Everything a learner does in a lesson arrives as a line that begins with `lesson`. These lines are stored and
replayed like commands, so a restored room is at the same point in the same lesson.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from copy import deepcopy
from itertools import islice
from typing import Any

from server.captions.cues import Cue
from server.cluster import Simulation
from server.cluster.commands import CommandRefused, SetSetting
from server.cluster.events import Event
from server.guarantees import Finding
from server.language import Wait, WaitUntil, parse_saved, print_command
from server.lessons.blocks.declarations import Act
from server.lessons.carry_over import carried_over, digests_of
from server.lessons.gauges import read_gauges
from server.lessons.library import Library
from server.lessons.limits import single_commands
from server.lessons.opening import Opening, open_place, refutation
from server.lessons.records import Lesson, Step
from server.lessons.session import Session
from server.lessons.subtitles import Subtitles
from server.lessons.timing import Rehearsal, Timing
from server.narration import Telling
from server.run.frames import ScriptFrame
from server.run.run import END_US, Run
from server.run.sampling import Sampler, Sampling, flows_of
from server.run.scenario import Expectation, ScriptLine, ScriptPlayer
from server.run.start import Start
from server.view.document import Patch

LESSON_LINE = "lesson "
"""The prefix of lines that are meant for the lesson, not the cluster."""
OWN_LINES = ("answer", "hint")
"""The lines that only change the learner's record, and leave the run alone."""
SETTLE_US = 30_000_000
"""How long a goal can take after the last command of its solution."""
BUSY_EVENTS = 5_000
"""A sentence under load that has more events than this plays at one speed."""


class LessonPlay(Run):
    """A run in a lesson."""

    plays_batches = False
    _added_to = None
    sampling: Sampling | None = None
    """Set if the run's page shows only the diagram, so that heavy traffic can be sent as samples."""
    _sampler: Sampler | None = None

    def __init__(
        self, start: Start, lesson: Lesson, step: Step, library: Library, *, is_ready: bool = True
    ) -> None:
        """Open the run. With `is_ready` false, the caller must exhaust `before` first.

        Raises `CommandRefused` if the lesson doesn't have what `start` names."""
        self.is_ready = False
        """True once the scene has been played, and `session` exists."""
        self._subtitles: Subtitles | None = None
        self._rehearsal: Rehearsal | None = None
        self._timing: Timing | None = None
        self.expectations: list[tuple[Act, Expectation]] = []
        """Results of all `expect` lines played in this run."""
        self.is_touched = False
        """True if the learner has given a command since the step began."""
        self.entered_us = 0
        """When the step began."""
        self.lesson_start = start
        self.library = library
        self.opening: Opening = open_place(library.scenes, lesson, step, start.place, start.seed)
        self._digests = digests_of(library.scenes, lesson)
        self._has_gauges = any(each.focus and each.focus.gauge != "none" for each in lesson.steps)
        kind, _, name = (start.place or "").partition(":")
        self.sentence = next((each for each in lesson.said if (kind, name) == ("item", each.id)), None)
        """The sentence of an interview answer that this run is for, if any."""
        self.digest = self._digests.get(start.place or "")
        """Changes with that sentence's scene and commands."""
        self._has_gauges |= self.sentence is not None and self.sentence.picture is not None
        self._names = {str(number): name for number, name in enumerate(lesson.clients, 1)}
        super().__init__(scenario=self.opening.scenario, scenario_id=self.opening.scene)
        self.before = self._play_before(lesson, step)
        """Plays everything that leads up to the step, yielding after each event."""
        if is_ready:
            for _ in self.before:
                pass

    def __getstate__(self) -> dict[str, Any]:
        """Return what a copy of the run needs to go on, once the step has begun."""
        return {**super().__getstate__(), "before": iter(())}

    # --- sharing ---

    def fixed_attributes(self) -> dict[str, Any]:
        """Return the attributes that describe the run and never change."""
        names = ("scenario", "scenario_id", "library", "opening", "sentence", "digest", "_digests")
        return {name: getattr(self, name) for name in names}

    def past(self) -> tuple[list[Event], dict[int, Telling]]:
        """Return what a copy leaves out: all events and their captions. Copies can share them."""
        return self.simulation.trace, self._tellings

    def take_past(self, past: tuple[list[Event], dict[int, Telling]]) -> None:
        """Give a copy the past of its original."""
        self.simulation.trace.extend(past[0])
        self.simulation.first_sequence, self._seen, self._tellings = 0, len(past[0]), dict(past[1])

    def take_over(self, shared: LessonPlay) -> None:
        """Go on for the learner of a shared run that's at the same point."""
        self.lesson_start, self._steps = shared.lesson_start, list(shared.take_steps())
        self.session.keep_learner_of(shared.session)

    # --- sampling ---

    @property
    def is_sampled(self) -> bool:
        """True if the run's steps are samples. Once there's been heavy traffic, they stay that way."""
        return self._sampler is not None

    def page_state(self) -> tuple[int, Mapping[str, Any]]:
        """Return the sequence number of the last step, and the state that a page goes on from."""
        if self._sampler is None:
            return super().page_state()
        return self._sampler.sequence, self._sampler.state

    def stop_sampling(self) -> None:
        """Make a step of every event from now on. A page then needs a new picture."""
        self.sampling = self._sampler = None

    def _watch_new_events(self) -> None:
        events, sampler = self.simulation.trace[self._seen :], self._sampler
        if sampler is None:
            super()._watch_new_events()
            if self.sampling and events and self.state["traffic"] and flows_of(self.state):
                self._sampler = Sampler(self.state, events[-1], draws_logs=self.sampling == "with logs")
            return
        count = len(self._steps)
        with self.fast_forward():
            super()._watch_new_events()
        sampler.observe(events)
        is_due = self.is_ready and sampler.is_due(self.projection, self.simulation.next_at_us())
        if is_due or len(self._steps) > count:  # Nobody watches the scene being set up.
            self._steps[count:] = sampler.sample(self.state, self._steps[count:])

    # --- watching ---

    def _additions(self, event: Event, findings: list[Finding]) -> list[Patch]:
        if self._has_gauges and isinstance(self.simulation, Simulation):
            before = self.state.get("gauges")
            gauges = read_gauges(
                before, event, self.simulation, self.state, times_any_fault=self.sentence is not None
            )
            if gauges != before:
                return [self.projection.amend(["gauges"], gauges)]
        return []

    def _first_names(self) -> dict[str, str]:
        return self._names

    def _captions(self, event: Event) -> Cue | None:
        if self._rehearsal is not None and self.session.act is not None:
            self._rehearsal.observe(event, self.moments.cue, self._next_wait())
        if self.sentence is not None and self._timing is None:
            return None
        if self._timing is not None and event.at_us <= self._timing.end_us:
            return self._timing.caption_at(event)
        if self._subtitles is None or self.session.act is None:
            return self.moments.cue
        return self._subtitles.follow(event, self.moments.cue, self._next_wait())

    def _reworded(self, cue: Cue | None) -> Cue | None:
        """Put the run's own captions into the system's words, and leave the author's as they are."""
        if cue is not None and any(line.caption == cue["text"] for line in self.script.script):
            return {**cue, "then": self._reworded(cue["then"])}
        return super()._reworded(cue)

    def _next_wait(self) -> ScriptLine | None:
        for line in islice(self.script.script, self.script.next_line, None):
            if isinstance(line.action, (Wait, WaitUntil)):
                return line
        return None

    # --- the timing of a sentence ---

    @property
    def sentence_events(self) -> int:
        """How many events there have been since the sentence began, in a run that has no timing yet."""
        return 0 if self._rehearsal is None else self.event_count - self._rehearsal.start_events

    @property
    def is_busy(self) -> bool:
        """True if the sentence is about heavy traffic, in which no single message can be followed."""
        is_about_load = self.sentence is not None and self.sentence.picture == "load"
        return is_about_load or (self.sentence_events > BUSY_EVENTS and self.state["traffic"] is not None)

    def rehearsed(self, end_us: int) -> Timing:
        """Return the timing of the sentence that has been played here, and that ends at `end_us`."""
        assert self._rehearsal is not None
        return self._rehearsal.timing(end_us, is_steady=self.is_busy)

    def follow(self, timing: Timing) -> None:
        """Play the sentence with this timing. Call it before a page is sent the run's steps."""
        self._timing = timing
        self.state["timing"] = timing.pace
        if self._sampler is not None:
            self._sampler.state = {**self._sampler.state, "timing": timing.pace}
        if self._steps:
            self._steps[-1]["patches"].append(["=", ["timing"], timing.pace])

    # --- what the room asks ---

    @property
    def lesson(self) -> dict[str, Any] | None:
        """The learner's progress: the same object until something changes. None until the run is ready."""
        if not self.is_ready:
            return None
        lesson = self.session.lesson
        on_disk = self.library.of_kind(lesson.kind).get(lesson.id)
        if on_disk is not None:  # It's missing while its author has a mistake in the file.
            self.session.tell_revision(self.library.translated(on_disk, lesson.language).revision)
        return self.session.document()

    @property
    def results(self) -> int:
        """How many playbacks have ended here with nothing left for the learner to do."""
        return self.session.results if self.is_ready else 0

    @property
    def memory(self) -> dict[str, Any]:
        """The learner's record, with what `carried_over` needs to know; empty if there isn't any."""
        memory = deepcopy(self.session.memory.as_json())
        if not any(memory.values()):
            return {}
        return {**memory, "revision": self.session.lesson.revision, "digests": self._digests}

    def bookmark(self) -> dict[str, Any]:
        """Return the learner's record and step. They still make sense if the lesson is edited."""
        lesson, step = self.session.lesson, self.session.step
        position = [each.id for each in lesson.steps].index(step.id)
        return {**self.memory, "revision": lesson.revision, "step": step.id, "position": position}

    @property
    def script_frame(self) -> ScriptFrame | None:
        """Always `None`: the lesson panel shows the script instead."""
        return None

    @property
    def script_done(self) -> int:
        """Always 0; see `script_frame`."""
        return 0

    def command(self, text: str) -> None:
        """Carry out a command or a lesson line. Raises `CommandRefused`."""
        if text.startswith(LESSON_LINE):
            line = text.removeprefix(LESSON_LINE)
            if line.partition(" ")[0] not in OWN_LINES:
                self.pass_time(self.now_us)
            self._lesson_command(line)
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

    def finish_instant(self) -> Iterator[None]:
        """Play what's still due now of the current act, yielding after each step.

        A replay stops at the last event, but an act ends a little later: its checks cause no events."""
        while self.session.act is not None and self.next_at_us() == self.now_us:
            self.step()
            yield

    # --- steps ---

    def enter(self, step: Step) -> None:
        """Begin a step in this run, applying its scene's changes first."""
        setup = step.setup
        if setup is not None and not setup.is_fresh and self.session.is_home:
            self.perform(Act("setup", step.id, (*setting_lines(setup.settings), *setup.script)))
        self.is_touched = False
        self.entered_us = self.now_us
        self.session.enter(step, self.facts())

    def _play_before(self, lesson: Lesson, step: Step) -> Iterator[None]:
        while not self.script.is_done and self.now_us < END_US:
            self._play_script(END_US, 1)
            yield
        if self.notice is not None:
            raise CommandRefused(f"The scene {self.opening.scene} can't be opened. {self.notice}")
        start = self.lesson_start
        record = carried_over(self.library, lesson, start.memory, self._digests)
        self.session = Session(lesson, step, record, self.opening.is_home)
        self.session.place = start.place
        self.is_ready = True
        self.attach(self.session)
        self.session.counts = False
        for earlier in self.opening.prelude:
            self.enter(earlier)
            for act in self.session.plan.path:
                yield from self.performing(act, 1)
        self.session.counts = True
        self.enter(step)
        if self.sentence is not None and self.sentence.before:
            self.session.watch(self.sentence, self.facts())
            yield from self.performing(Act("setup", self.sentence.id, self.sentence.before), 1)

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
        self.script = ScriptPlayer(self, act.lines)
        if act.kind == "sentence" and self.sentence is not None and self._timing is None:
            self._rehearsal = Rehearsal(self.state, self.now_us, self.event_count)
        is_film = self.session.lesson.is_plain and act.kind != "setup"
        self._subtitles = Subtitles(self.pacer is not None, is_brief=act.is_brief) if is_film else None
        self._play_script(self.now_us)

    def _play_script(self, until_us: int, steps_max: int | None = None) -> None:
        super()._play_script(until_us, steps_max)
        if self._sampler is not None and self.script.is_done:  # The room stops here.
            self._steps += self._sampler.sample(self.state, [])
        if not self.is_ready or self.session.act is None:
            return
        self.session.progress(self.script.next_line)
        if self.script.is_done:
            stopped, self.notice = self.notice, None
            self.expectations += [(self.session.act, each) for each in self.script.expectations]
            self.session.end(self.facts(), stopped)

    # --- lines ---

    def _lesson_command(self, line: str) -> None:
        action, _, rest = line.partition(" ")
        match action:
            case "answer":
                question, _, answer = rest.partition(" ")
                self.session.answer(question, _read_json(answer))
            case "hint":
                self.session.hint()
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

    def act_of(self, kind: str, name: str) -> Act:
        """Return what a learner asks to have played. Raises `CommandRefused` if they can't have it."""
        session, lesson = self.session, self.session.lesson
        if kind == "run":
            session.check_may_run(name)
            return lesson.act(f"run:{name}")[1]
        if kind == "refute":
            question, _, option = name.partition(".")
            return refutation(self.library.scenes, lesson, question, option)
        if kind == "sentence":
            if lesson.sentence(name) is None:
                raise CommandRefused(f"This answer has no sentence called {name}.")
            return lesson.act(f"item:{name}")[1]
        solution = session.plan.act(f"do:{session.step.id}")
        if solution is None or not solution.lines:
            raise CommandRefused("This step has no solution to show.")
        return solution

    def _check_idle(self) -> None:
        if self.session.act is not None:
            raise CommandRefused(
                "An experiment is still running. Wait until it's finished, or restore the scene."
            )

    def _following(self, name: str) -> Step:
        """Return a later step if it can continue this run. Raises `CommandRefused`.

        It may pass over steps that leave the run alone: a stored room can be older than they are."""
        step = self.session.lesson.step(name)
        if step is None or not self.can_go_on(step, may_pass=True):
            raise CommandRefused(f"The step {name} doesn't continue this run. Open it instead.")
        return step

    def can_go_on(self, step: Step, *, may_pass: bool = False) -> bool:
        """Return whether a step can begin in this run: it's the next one, and needs no moment of its own."""
        steps = self.session.lesson.steps
        ahead = iter(steps[steps.index(self.session.step) + 1 :])
        if may_pass:
            ahead = (each for each in ahead if each is step or each.setup or each.task or each.experiments)
        is_next = next(ahead, None) is step
        return is_next and not self.session.lesson.plan[step.id].needs_new_run and self.session.is_home

    def has_happened(self) -> bool:
        """Return whether the goal and all experiments that the next step builds on have happened in this run.

        It doesn't if the learner skipped them, one stopped early, or the scene was restored."""
        session = self.session
        is_reached = session.step.task is None or (
            session.task is not None and session.task.reached_us is not None
        )
        due = [act.name for act in session.plan.path if act.kind == "run"]
        return is_reached and session.stopped is None and all(name in session.played for name in due)

    def may_measure(self, experiment: str) -> bool:
        """Return whether an experiment can run in this cluster as it is.

        It can't run twice, nor after the learner has changed something in a step without a task, nor later
        than a still step began."""
        has_moved = self.session.plan.scene.is_still and self.now_us > self.entered_us
        has_changed = self.is_touched and self.session.step.task is None
        return experiment not in self.session.played and not has_moved and not has_changed


def setting_lines(settings: dict[str, str | int | bool]) -> list[ScriptLine]:
    """Turn settings into `set` commands."""
    lines = []
    for number, (name, value) in enumerate(settings.items(), 1):
        text = print_command(SetSetting(name, value))
        lines.append(ScriptLine(text, parse_saved(text), number))
    return lines


def _read_json(text: str) -> Any:
    try:
        return json.loads(text)
    except (ValueError, RecursionError):
        raise CommandRefused("This answer isn't valid JSON.") from None
