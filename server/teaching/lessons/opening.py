"""Works out how a step's run starts: its scene, its settings, and the steps to play first."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace

from server.observers.language import Wait
from server.runs.run.scenario import Scenario, ScriptLine, overridden
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.settings import SETTINGS, Settings
from server.teaching.lessons.blocks.declarations import Act
from server.teaching.lessons.blocks.questions import Show
from server.teaching.lessons.blocks.scene import Setup
from server.teaching.lessons.legacy import LEGACY_SETTINGS
from server.teaching.lessons.records import Lesson, Step

END = "end:"
"""With an act's stage, the place of a run that opens where that act ends."""


@dataclass(frozen=True, slots=True)
class Opening:
    """The start of a run in a lesson."""

    scenario: Scenario
    """Its script is played to the end before the learner sees anything."""
    scene: str
    prelude: tuple[Step, ...] = ()
    """Earlier steps to play first: their solutions and experiments lead here."""
    is_home: bool = True
    """True if this is the step's own run, where its goal counts."""


class Scenes:
    """All scenes by id."""

    def __init__(self, scenarios: Mapping[str, Scenario]) -> None:
        self.scenarios = scenarios

    def find(self, name: str) -> Scenario:
        """Return a scene. Raises `CommandRefused` if there's none with this id."""
        scenario = self.scenarios.get(name)
        if scenario is None:
            raise CommandRefused(f"There's no scene called {name!r}.")
        return scenario


def open_step(scenes: Scenes, lesson: Lesson, step: Step, seed: int | None = None) -> Opening:
    """Return the opening of a step's run, which may have begun in an earlier step."""
    plan = lesson.plan[step.id]
    opening = _opening(scenes, lesson, (plan.start,), seed)
    return replace(opening, prelude=tuple(each.step for each in plan.earlier))


def open_place(
    scenes: Scenes, lesson: Lesson, step: Step, place: str | None, seed: int | None = None
) -> Opening:
    """Return the opening of any run in a lesson. Raises `CommandRefused`.

    `place` is `None` for the step's own run, `run:crash` for an experiment, `show:bet.none` for a run that
    refutes an option, or `item:order` for a sentence of an interview answer."""
    if place is None:
        return open_step(scenes, lesson, step, seed)
    kind, _, name = place.partition(":")
    if kind == "show":
        question, _, option = name.partition(".")
        return replace(_open_show(scenes, lesson, question, option, seed), is_home=False)
    if kind == "run" and (experiment := lesson.experiment(name)) and experiment.setup is not None:
        return replace(_open_apart(scenes, lesson, step, experiment.setup, seed), is_home=False)
    if kind == "item" and (item := lesson.sentence(name)):
        if item.is_from_step:
            return replace(open_step(scenes, lesson, lesson.act(place)[0].step, seed), is_home=False)
        return replace(_opening(scenes, lesson, (item.setup,), seed), is_home=False)
    raise CommandRefused(f"The lesson {lesson.id} has no place called {place!r}.")


def ended_act(lesson: Lesson, step: Step, place: str | None) -> Act | None:
    """Return the act at whose end a place is, or `None` if it's no such place of this step."""
    return lesson.plan[step.id].act(place.removeprefix(END)) if place and place.startswith(END) else None


def refutation(scenes: Scenes, lesson: Lesson, question: str, option: str) -> Act:
    """Return the act that refutes an option. Raises `CommandRefused` if there is none."""
    show, name = show_of(lesson, question, option), f"{question}.{option}"
    lines = scenes.find(show.setup.use or "").script if show.is_scene else show.setup.script
    if not lines:
        raise CommandRefused(f"The answer {name} has no run to show.")
    return Act("refute", name, lines, place=f"show:{name}")


def show_of(lesson: Lesson, question: str, option: str) -> Show:
    """Return the run that refutes an option. Raises `CommandRefused` if there is none."""
    found = lesson.question_named(question)
    chosen = found.option(option) if found is not None else None
    if chosen is None or chosen.show is None:
        raise CommandRefused(f"The answer {question}.{option} has no run to show.")
    return chosen.show


def _open_show(scenes: Scenes, lesson: Lesson, question: str, option: str, seed: int | None) -> Opening:
    show = show_of(lesson, question, option)
    if show.is_scene:
        return Opening(replace(scenes.find(show.setup.use or ""), script=()), show.setup.use or "")
    step = next(step for step in lesson.steps if any(each.id == question for each in step.questions))
    if show.is_from_step:
        return open_step(scenes, lesson, step, seed)
    return _open_apart(scenes, lesson, step, replace(show.setup, script=()), seed)


def _open_apart(scenes: Scenes, lesson: Lesson, step: Step, setup: Setup, seed: int | None) -> Opening:
    """Return the opening of a run beside the step's own. Without a scene, it starts from the step's."""
    return _opening(scenes, lesson, (setup,) if setup.use else (lesson.plan[step.id].start, setup), seed)


def _opening(scenes: Scenes, lesson: Lesson, setups: tuple[Setup, ...], seed: int | None) -> Opening:
    use = next((setup.use for setup in setups if setup.use), lesson.scene)
    scene = scenes.find(use)
    # A lesson's settings are made for its own system: a run of another one starts from that one's defaults.
    has_own_system = any("system" in setup.settings for setup in setups)
    settings = overridden(scene.settings, {} if has_own_system else lesson.settings)
    lines = list(scene.script)
    for setup in setups:
        settings = overridden(settings, setup.settings)
        if setup.at_us is not None:
            lines.append(ScriptLine("wait", Wait(0), len(lines) + 1, setup.at_us))
        lines += setup.script
    protocol = str(settings.get("protocol", Settings().protocol))
    has_legacy_settings = all(SETTINGS[name].applies_to(protocol) for name in LEGACY_SETTINGS)
    if lesson.is_legacy and "system" not in settings and has_legacy_settings:
        settings = LEGACY_SETTINGS | settings
    numbered = tuple(replace(line, entry=number) for number, line in enumerate(lines, 1))
    seed = lesson.seeds[0] if seed is None else seed
    scenario = replace(scene, seed=seed, settings=settings, script=numbered, version=lesson.version)
    return Opening(scenario, use)
