"""The run of one design: it's set up, put under load and broken, one step at a time.

It takes no commands, and its time stands still between steps. So its file, its design and the step that was
asked for are all that a room has to store.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import asdict, replace
from functools import partial
from typing import Any

from server.observers.language import Directive, Expect, Wait, WaitUntil, parse
from server.runs.run.frames import ScriptFrame
from server.runs.run.run import BATCH_STEPS, END_US, Run
from server.runs.run.scenario import Scenario, ScriptLine
from server.runs.run.script_player import ScriptPlayer
from server.simulator.cluster import Simulation
from server.simulator.cluster.commands import CommandRefused, StartLoad
from server.simulator.cluster.events import Event
from server.simulator.cluster.settings import SECOND
from server.teaching.lessons.cases.meter import EarlyMeter
from server.teaching.lessons.cases.records import CaseStep, Design, DesignCase, Probe
from server.teaching.lessons.cases.reports import Fault, Reporter, scale
from server.teaching.lessons.cases.requests import CaseRequest
from server.teaching.lessons.cases.schema import CaseReport, CaseResult
from server.teaching.lessons.cases.search import CaseTrial, DesignSearch, trials_of
from server.teaching.lessons.cases.tally import CaseFacts, StepTally
from server.teaching.lessons.fields import Place

ONE_WRITE = ("write x 1", "wait until not last_write.pending")
"""The commands that are played while the candidate chooses, to show who has a write when it's confirmed."""
FIRST_BREAK = 2
"""The position of the break's first step: it follows the setup and the estimate, or a trial's idle time."""
CARRIED = {
    "design": ("estimate", "steps", "outcome"),
    "today": ("estimate", "steps", "outcome"),
    "probe": ("estimate", "steps", "outcome"),
    "trial": ("estimate", "outcome"),
}
"""The fields that each part with a run of its own keeps of the last report."""


def stored_request(case: DesignCase, request: CaseRequest, before: CaseReport | None) -> dict[str, Any]:
    """Return what `Start.case` holds: a request, and what earlier runs of the same design have shown.

    Raises `CommandRefused` if the case doesn't allow the design."""
    is_same = before and (before["revision"], before["design"]) == (
        case.revision,
        case.completed(request.design),
    )
    names = CARRIED.get(request.part, ()) if is_same else ()
    carried = {name: value for name, value in (before or {}).items() if name in names}
    return {"request": asdict(request), "carried": carried}


def search_of(case: DesignCase, design: Design) -> DesignSearch:
    """Return the search of a complete design, as far as anybody has taken it."""
    key = tuple(design.values())
    if key not in case.searches:
        case.searches[key] = DesignSearch(case, design, partial(CaseRun, case, is_drawn=False))
    search: DesignSearch = case.searches[key]
    return search


class CaseRun(Run):
    """One design of one case."""

    _meter_class = EarlyMeter
    _has_captions = False  # A case has its own, and nothing else may slow it down.

    def __init__(
        self,
        case: DesignCase,
        request: CaseRequest,
        carried: Mapping[str, Any] | None = None,
        *,
        is_drawn: bool = True,
    ) -> None:
        """Open the run. Raises `CommandRefused` if the case doesn't have what the request names."""
        self.case = case
        self.design = case.completed(request.design)
        self.request = request
        self.faults: list[Fault] = []
        self.checks_count = 0
        """How many of the file's `expect` and `wait until` lines have been played, and its texts filled."""
        self._named: dict[str, Any] = dict(self.design)
        self._tally: StepTally | None = None
        self._position = 0
        self._has_ended = False
        self._broken_us = 0
        self._estimated: CaseResult | None = None
        self._trial = self._find_trial()
        self._today = case.today if request.part == "today" else None
        if request.part == "today" and case.today is None:
            raise CommandRefused("This case has no part called today.")
        super().__init__(scenario=self._scenario(), is_drawn=is_drawn)
        assert isinstance(self.simulation, Simulation)
        self.pacer = None  # Each step has its own speed.
        self._tally = StepTally(self.simulation, self.judges, case.write_rate)
        breaking = [step for step in case.steps if self.reporter().holds(step.when)]
        if self._trial is not None and case.search is not None:
            breaking = [*self._trial.faults, *case.search.steps]
        self._plan = self._steps_to_play(breaking)
        self._report: CaseReport = {
            "case": case.id, "revision": case.revision, "design": self.design, "part": request.part,
            "step": 0, "probe": None, "trial": None, "is_playing": True, "scale": "", "caption": "",
            "holders": [], "holders_label": "", "steps_count": len(breaking), "estimate": None, "steps": [],
            "outcome": None, "experiment": None, "problem": None,
        }  # fmt: skip
        self._update(**(carried or {}))
        if case.search and (outcome := self._report["outcome"]) and "tried" not in outcome["debrief"]:
            self._update(outcome=None)  # It's from before the case had a search, so it's judged again.
        self._target = 0
        self.go_to(request)
        self._begin()

    def _scenario(self) -> Scenario:
        case, probe = self.case, self._probe()
        settings = dict(case.settings)
        for option in case.options(self.design):
            settings |= option.settings
        if probe is not None and probe.experiment is not None:
            settings |= probe.experiment.settings
        if self._today is not None:
            settings = dict(self._today.settings)
        seed = case.seed if self._trial is None else self._trial.seed
        return Scenario(title=case.title, seed=seed, settings=settings, version=case.version)

    def _find_trial(self) -> CaseTrial | None:
        if self.request.part != "trial":
            return None
        trials, number = trials_of(self.case, self.design), self.request.trial
        if number is None or number >= len(trials):
            raise CommandRefused(f"The field trial takes one of this design's {len(trials)} trials, from 0.")
        return trials[number]

    def _probe(self) -> Probe | None:
        if self.request.part != "probe":
            return None
        probes = {each.id: each for each in self.case.probes if each.experiment is not None}
        if self.request.probe not in probes:
            raise CommandRefused(f"The field probe takes a probe with a run: {', '.join(probes) or 'none'}.")
        return probes[self.request.probe]

    def _steps_to_play(self, breaking: list[CaseStep]) -> list[CaseStep]:
        case, probe = self.case, self._probe()
        if self._today is not None:
            return [CaseStep((), case.setup.place), self._today.step]
        chosen = tuple(line for option in case.options(self.design) for line in option.script)
        setup = replace(case.setup, script=case.setup.script + chosen)
        if probe is not None and probe.experiment is not None:
            return [setup, probe.experiment.step]
        if self._trial is not None:
            idle = ScriptLine("wait", Wait(self._trial.idle_us), setup.place.line)
            return [setup, CaseStep((idle,), setup.place), *breaking]
        if self.request.part == "design":
            lines = tuple(ScriptLine(text, parse(text), setup.place.line) for text in ONE_WRITE)
            return [setup, CaseStep(lines, setup.place, case.estimate.step.speed)]
        return [setup, case.estimate.step, *breaking]

    # --- what the room asks ---

    def leads_to(self, case: DesignCase, request: CaseRequest) -> bool:
        """Return whether playing on shows what a request asks for. Raises `CommandRefused`."""
        parts = {request.part, self.request.part}
        is_same_run = parts <= {"estimate", "break"} or (
            len(parts) == 1 and (request.probe, request.trial) == (self.request.probe, self.request.trial)
        )
        is_same_design = case is self.case and request.design == self.request.design
        return is_same_design and is_same_run and self._position_of(request) >= self._target

    def go_to(self, request: CaseRequest) -> None:
        """Let the run go on to the end of the step that a request names. Raises `CommandRefused`."""
        self._target, self.request = self._position_of(request), request
        reporter = self.reporter()
        captions = (reporter.text(option.caption) for option in self.case.options(request.design))
        self._update(
            part=request.part,
            step=max(0, self._target - FIRST_BREAK),
            probe=request.probe if request.part == "probe" else None,
            trial=request.trial if request.part == "trial" else None,
            caption=self._report["caption"] if self._today else " ".join(filter(None, captions)),
        )
        if self._has_ended and self._position < self._target and self._report["problem"] is None:
            self._position += 1
            self._begin()

    def _position_of(self, request: CaseRequest) -> int:
        if request.part not in ("break", "trial"):
            return 1
        count = self._report["steps_count"]
        step = request.step if request.step is not None else max(0, count - 1) if request.finish else 0
        if count == 0:
            raise CommandRefused("No step of the break fits this design. Add one without a `when`.")
        if step >= count:
            raise CommandRefused(f"This design has no step {step}: its break has {count}, counted from 0.")
        return FIRST_BREAK + step

    def is_behind(self, *, finish: bool) -> bool:
        """Return whether the step that was asked for hasn't begun or, with `finish`, hasn't ended."""
        return not self._has_ended and (finish or self._position < self._target)

    def catch_up(self, *, finish: bool) -> Iterator[None]:
        """Play until the run is no longer behind, yielding after each step or batch."""
        while self.is_behind(finish=finish) and (self.play_batch(END_US) or self.step()):
            yield

    @property
    def speed(self) -> float:
        """Virtual seconds per real second for the step that was asked for."""
        return self._plan[self._target].speed

    @property
    def current_step(self) -> CaseStep:
        """The step that's playing, or has just ended."""
        return self._plan[self._position]

    @property
    def report(self) -> CaseReport:
        """The run's results so far: the same object until something changes."""
        return self._report

    @property
    def awaits_delivery(self) -> bool:
        """True between steps, so that the room pauses."""
        return self._has_ended

    @property
    def script_frame(self) -> ScriptFrame | None:
        """Always `None`: a candidate sees no script."""
        return None

    @property
    def script_done(self) -> int:
        """Always 0; see `script_frame`."""
        return 0

    def next_at_us(self) -> int | None:
        """Return when the next thing is due, or None between steps."""
        if self._has_ended:
            return None
        return self.now_us if self.script.is_done else super().next_at_us()

    def step(self) -> bool:
        """Let the next thing happen; return False between steps."""
        next_us = self.next_at_us()
        if next_us is None:
            return False
        self._play_script(next_us, 1)
        if self.script.is_done and not (self._needs_search and search_of(self.case, self.design).step()):
            self._end()
        return True

    @property
    def _needs_search(self) -> bool:
        """True in the break's last step, which ends only once the search is over."""
        is_last = self.request.part == "break" and self._position == len(self._plan) - 1
        return is_last and self.case.search is not None and not self.script.is_refused

    def play_batch(self, until_us: int, steps_max: int = BATCH_STEPS) -> int:
        """Take no batch between steps, when time stands still."""
        return 0 if self._has_ended or self.script.is_done else super().play_batch(until_us, steps_max)

    def advance(self, until_us: int) -> None:
        """Let everything happen that's due up to `until_us`, or up to the end of the step."""
        while (next_us := self.next_at_us()) is not None and next_us <= until_us:
            if not self.play_batch(until_us):
                self.step()
        if not self._has_ended:
            self.simulation.run_until(until_us)

    def command(self, text: str) -> None:
        """Refuse every command, because it would change what the case measures."""
        raise CommandRefused("A design case plays by itself. To give commands, open the playground.")

    def facts(self) -> CaseFacts:
        """Return the facts that the case's expressions can use, as of now."""
        assert self._tally is not None
        return CaseFacts(self.state, self.judges, self.now_us, self._tally, self._named)

    def reporter(self) -> Reporter:
        """Return what fills the case's texts, as of now."""
        return Reporter(self.facts(), self.faults)

    # --- steps ---

    def _begin(self) -> None:
        step = self.current_step
        self._has_ended = False
        self.facts().tally.begin(step.client)
        self.script = ScriptPlayer(self, step.script)
        self._update(is_playing=True, scale=scale(step.speed, self._rates(step)))

    def _rates(self, step: CaseStep) -> Mapping[str, float]:
        """Return the operations a second during a step's first wait, by kind."""
        assert isinstance(self.simulation, Simulation)
        loads = {
            (name, kind): load
            for name, client in self.simulation.clients.items()
            for kind, load in client.load.current.items()
        }
        for line in step.script:
            if isinstance(line.action, Directive):
                break
            if isinstance(line.action, StartLoad):
                loads[line.action.client, line.action.operation_kind] = line.action
        rates: dict[str, float] = {}
        for (_, kind), load in loads.items():
            rates[kind] = rates.get(kind, 0) + SECOND / load.interval_us
        return rates

    def _end(self) -> None:
        step = self.current_step
        self._note_faults(step)
        self._has_ended = True
        if not self.script.is_refused:
            reporter = self.reporter()
            for name, expression in step.measures:
                self._named[name] = reporter.value(expression)
            if self._position:
                self._tell(step, reporter)
            self.checks_count += reporter.filled_count
            if self._trial is not None:
                self._drop_unfitting_steps(reporter)
        if self._position < self._target and not self.script.is_refused:
            self._position += 1
            self._begin()
        else:
            self._update(is_playing=False)

    def _drop_unfitting_steps(self, reporter: Reporter) -> None:
        """Take the steps whose `when` doesn't hold now out of a trial, up to the next one that's played."""
        following = self._position + 1
        while following < len(self._plan) and not reporter.holds(self._plan[following].when):
            del self._plan[following]
        self._target = min(self._target, len(self._plan) - 1)
        self._update(step=self._target - FIRST_BREAK, steps_count=len(self._plan) - FIRST_BREAK)

    def _tell(self, step: CaseStep, reporter: Reporter) -> None:
        """Add what a step has shown to the report."""
        case, probe = self.case, self._probe()
        if self._today is not None:
            self._update(caption=reporter.text(step.say))
            return
        if probe is not None:
            self._update(experiment=reporter.experiment(probe))
            return
        if self._trial is None:
            self._tell_holders(reporter)
        if step is case.estimate.step:
            self._estimated = reporter.result(case.estimate.result)
            self._update(estimate=reporter.estimate(case.estimate, self._estimated))
        elif self._position >= FIRST_BREAK:
            if self._position == FIRST_BREAK:
                self._broken_us = self.now_us
            self._update(
                steps=[*self._report["steps"], reporter.caption(step, self.now_us - self._broken_us)]
            )
            if self._position == len(self._plan) - 1 and self._estimated is not None:
                search = None if case.search is None else search_of(case, self.design)
                self._named |= search.worst if search else {}
                self._update(outcome=reporter.outcome(case, self._estimated, search))

    def _tell_holders(self, reporter: Reporter) -> None:
        chosen = self.request.design if self.request.part == "design" else self.design
        for choice in self.case.choices:
            if choice.holders and choice.id in chosen:
                self._update(holders=sorted(reporter.facts.tally.holders), holders_label=choice.holders)

    def _note_faults(self, step: CaseStep) -> None:
        file, script = step.place.file, self.script
        self.checks_count += sum(isinstance(line.action, WaitUntil | Expect) for line in step.script)
        for failed in (step.script[each.line] for each in script.expectations if not each.held):
            what = "never came true" if isinstance(failed.action, WaitUntil) else "doesn't hold"
            self.faults.append((Place(file, failed.entry), f"{failed.text!r} {what}."))
        if script.is_refused:
            line = step.script[script.next_line]
            place, reason = Place(file, line.entry), (self.notice or "").partition(f"{line.text!r}): ")[2]
            self.faults.append((place, f"{line.text!r} is refused: {reason}"))
            self.notice = None
            self._update(problem=str(place.error(self.faults[-1][1])))

    def _update(self, **fields: Any) -> None:
        self._report = self._report | fields  # type: ignore[assignment]

    # --- watching ---

    def _watch_event(self, event: Event) -> None:
        super()._watch_event(event)
        if self._tally is not None:
            self._tally.observe(event)

    def _first_names(self) -> dict[str, str]:
        probe = self._probe()
        own_run = self._today or (probe and probe.experiment)
        names = (own_run and own_run.clients) or self.case.clients
        return {str(number): name for number, name in enumerate(names, 1)}
