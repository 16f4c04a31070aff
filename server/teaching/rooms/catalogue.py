"""Everything a room can play, and the tables that pages need about it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache
from itertools import takewhile
from pathlib import Path
from typing import Any

from server import paths
from server.observers import language
from server.runs.playground import promises
from server.runs.playground.play import PlaygroundRun, playground_run
from server.runs.playground.recipes import VARIANTS, Variant
from server.runs.playground.scenario_topics import SCENARIO_TOPICS, UNLISTED
from server.runs.run.calm import calm_scenario
from server.runs.run.comparison import AnyRun, Lanes
from server.runs.run.run import Run
from server.runs.run.sampling import Sampling
from server.runs.run.scenario import Scenario, overridden
from server.runs.run.scenario_reader import check_seed
from server.runs.run.start import CALM, OWN, Start
from server.runs.run.twin import TWIN, Twin
from server.runs.sharing.exchange import own_scenario
from server.simulator.cluster.commands import CommandRefused, SetSetting
from server.simulator.cluster.families import PROTOCOLS
from server.simulator.cluster.settings import NODE_LETTERS, SETTINGS, Settings, has_effect
from server.simulator.systems import SYSTEMS, TEXTBOOK, system_named
from server.teaching.lessons.blocks.focus import Focus
from server.teaching.lessons.cases.play import CaseRun
from server.teaching.lessons.cases.requests import CaseRequest
from server.teaching.lessons.library import Library
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.records import Lesson, Step
from server.teaching.lessons.rehearsals import Rehearsals
from server.teaching.lessons.requests import LessonRequest, Plan, plan
from server.teaching.rooms.copies import RunCopy
from server.teaching.rooms.first_runs import new_playground, playground_defaults
from server.work import Work

LIVE = "live-"


class Catalogue:
    """Starts runs from scenarios, lessons, cases, links and settings."""

    def __init__(self, library: Library) -> None:
        self.library = library
        self.live: dict[str, Scenario] = {}
        """The runs of real servers on this machine. Each name is `LIVE` and a secret."""
        self._rehearsals = Rehearsals(_copy_play)

    @property
    def scenarios(self) -> Mapping[str, Scenario]:
        """Every scenario, by its file's name without the leading number."""
        return self.library.scenarios

    def card_lessons(self) -> list[Lesson]:
        """Return the lessons that the playground's card links to. This reads all lessons."""
        return [each for each in self.library.lessons.values() if each.id in promises.LESSONS.values()]

    def card_titles(self) -> list[dict[str, str]]:
        """Return the id and title of the lessons that the playground's card links to."""
        linked = (each for each in self.library.outlines("lesson") if each.id in promises.LESSONS.values())
        return [{"id": each.id, "title": each.title} for each in linked]

    def start_run(self, start: Start) -> AnyRun:
        """Return the run that a start describes. Raises `CommandRefused` if there's no such run."""
        return Lanes(start, self._start_one) if start.lanes else self._start_one(start)

    def _start_one(self, start: Start) -> Run:
        if start.lesson is not None:
            return self.start_lesson(start, start.lesson)
        if start.case is not None:
            request = CaseRequest(**start.case["request"])
            return CaseRun(self.library.find_case(request.case), request, start.case["carried"])
        name = start.scenario or ""
        real = self.live.get(name.removesuffix(TWIN)) or self.library.scene(name.removesuffix(TWIN))
        if real is not None and real.tape is not None:
            return Twin(real, real.tape, name) if name.endswith(TWIN) else PlaygroundRun(real, name)
        if name.startswith(LIVE) and name not in self.scenarios:
            raise CommandRefused("The real servers that you were watching have stopped.")
        scenario = self._scenario(start)
        seed = scenario.seed if start.seed is None else check_seed(start.seed)
        version = min(scenario.version, start.version)  # A stored room can be older than its scenario's file.
        scenario = replace(
            scenario, seed=seed, settings=overridden(scenario.settings, start.settings), version=version
        )
        run: Run
        if start.what_if is not None:
            from server.runs.playground.what_if import WhatIfRun, heading_for

            given, from_us, *_ = start.what_if
            scenario = replace(scenario, about=heading_for(start.settings))
            run = WhatIfRun(scenario, given, from_us, start.client_names)
            run.key = start.what_if_key
        else:
            run = playground_run(scenario, start)
        run.play_opening()
        return run

    def _scenario(self, start: Start) -> Scenario:
        if start.scenario is None:
            return Scenario(version=start.version)
        if start.scenario == CALM:
            return calm_scenario(start.version)
        if start.scenario in VARIANTS:
            return VARIANTS[start.scenario].scenario_for(start.settings)
        if start.scenario == OWN:
            if start.file is None:
                raise CommandRefused("This run wasn't started from your own scenario file.")
            return own_scenario(start.file)
        scenario = self.library.scene(start.scenario) or self.library.playable.get(start.scenario)
        if scenario is None:
            known = ", ".join(self.scenarios) or "none"
            raise CommandRefused(f"There's no scenario called {start.scenario}. Scenarios: {known}.")
        return scenario

    def open_run(self, start: Start) -> tuple[AnyRun, Iterator[None]]:
        """Return what `start_run` does, and what has to be played before the run is ready: a lesson's step
        replays all earlier ones."""
        if start.lesson is None or start.lanes:
            return self.start_run(start), iter(())
        play = self.start_lesson(start, start.lesson, is_ready=False)
        return play, play.before

    def start_slowly(self, start: Start) -> Work[AnyRun]:
        """Do what `start_run` does, but pause regularly."""
        run, opening = self.open_run(start)
        yield from opening
        return run

    def start_lesson(self, start: Start, name: str, *, is_ready: bool = True) -> LessonPlay:
        """Return the run of a lesson's step. Raises `CommandRefused` if there's no such lesson or step."""
        lesson = self.library.find(name, start.language)
        step = lesson.steps[0] if start.step is None else lesson.step(start.step)
        if step is None:
            raise CommandRefused(f"The lesson {name} no longer has a step called {start.step}.")
        play = LessonPlay(start, lesson, step, self.library, is_ready=False)
        play.sampling = _sampling(lesson, step) if play.pacer is None else None
        play.before = self._rehearsals.opening(play, play.before)
        for _ in play.before if is_ready else ():
            pass
        return play

    def plan_lesson(self, request: LessonRequest, run: object, kept: Mapping[str, dict[str, Any]]) -> Plan:
        """Return what a learner's message should do. Raises `CommandRefused` if it isn't valid now."""
        return plan(self.library, request, run, kept)

    def list_systems(self) -> list[dict[str, Any]]:
        """Return every system with its cases."""
        cases = self.library.cases.items()
        return [
            system.describe()
            | {
                "defaults": playground_defaults(system),
                "takes_logs": has_effect("logs", system.defaults.protocol),
                "recordings": [
                    {"id": name, "title": f"{each.title}, recorded"}
                    for name, each in self.scenarios.items()
                    if each.tape is not None and each.system == system.name
                ],
                "cases": [
                    {"id": name, "title": case.title, "about": case.about}
                    for name, case in cases
                    if case.system == system.name
                ],
            }
            for system in SYSTEMS.values()
        ]

    def list_scenarios(self) -> list[dict[str, Any]]:
        """Return the scenarios for the page's menu."""
        return [
            {
                "id": name,
                "title": scenario.title,
                "about": scenario.about,
                "topic": SCENARIO_TOPICS.get(name),
                "is_listed": name not in UNLISTED and not name.startswith("standard-"),  # Teach has those.
                "expects": sum(isinstance(line.action, language.Expect) for line in scenario.script),
                "off": [
                    row.name
                    for row in SETTINGS.values()
                    if row.defends and scenario.settings.get(row.name) is False
                ],
            }
            for name, scenario in self.scenarios.items()
            if scenario.tape is None
        ]


def _copy_play(play: LessonPlay) -> Work[LessonPlay]:
    copy = RunCopy(play)
    yield
    restored = copy.restore()
    assert isinstance(restored, LessonPlay)
    return restored


def _sampling(lesson: Lesson, step: Step) -> Sampling | None:
    """Return how to sample the run of a step, or None if its page has a timeline or charts single events."""
    later = lesson.steps[lesson.steps.index(step) + 1 :]
    steps = [step, *takewhile(lambda each: each.setup is None or not each.setup.is_fresh, later)]
    focuses = [block for each in steps for block in each.blocks if isinstance(block, Focus)]
    charts = [target for focus in focuses for target in focus.targets if target.startswith("chart:")]
    if not lesson.is_plain or not all(chart.startswith("chart:load") for chart in charts):
        return None
    return "without logs" if sum(focus.logs == "none" for focus in focuses) == len(steps) else "with logs"


@cache
def ours(*folders: Path) -> Catalogue:
    """Return the catalogue of the built-in lessons, followed by those in `folders`.

    An author's files are read at once, so that the first page lists those that are broken."""
    return Catalogue(Library([paths.folder("lessons"), *folders], is_lazy=not folders))


def describe_language() -> dict[str, Any]:
    """Return the tables that the page builds its help and control panel from."""
    plain = Settings()
    return {
        "commands": language.grammar(),
        "settings": [
            {
                "name": row.name,
                "kind": row.kind,
                "choices": list(row.choices),
                "minimum": row.minimum,
                "maximum": row.maximum,
                "zero": row.zero,
                "says": row.says,
                "defends": row.defends,
                "per_node": row.per_node,
                "is_fixed": row.is_fixed,
                "protocols": [each for each in PROTOCOLS if has_effect(row.name, each)],
                "default": plain.value(row.name),
            }
            for row in SETTINGS.values()
        ],
        "recipes": {name: _describe_variant(each) for name, each in VARIANTS.items()},
    }


def _describe_variant(variant: Variant) -> dict[str, Any]:
    """Return a recipe's title, and the value that it gives each setting at its start or in its setup."""
    actions = (line.action for line in variant.scenario.script)
    changes = {each.setting: each.value for each in actions if isinstance(each, SetSetting)}
    title = system_named(variant.system).wording.say(variant.title)
    # Most recipes with steps do without the playground's delay, which counts as a change too.
    delay_us = new_playground(Start(scenario=variant.name)).settings.get("send-delay", 0)
    return {"title": title, "settings": {"send-delay": delay_us, **variant.scenario.settings, **changes}}


def complete(
    text: str,
    nodes: Sequence[str],
    clients: Sequence[str],
    system: str = TEXTBOOK.name,
    regions: Sequence[str] = (),
) -> language.Completion:
    """Return the words that could come next in a command, given the run's nodes, clients and regions.

    `add` names a node that doesn't exist yet, so it's offered every letter."""
    is_adding = text.split()[:1] == ["add"]
    return language.complete(
        text, NODE_LETTERS if is_adding else nodes, clients, system_named(system), regions
    )
