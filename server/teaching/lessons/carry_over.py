"""Works out which parts of a learner's record still apply after a lesson was edited.

An answer applies as long as its question and options exist. A measured value applies as long as the same
thing is measured in the same run, so a record carries a digest of what each value was measured with.
A finished step stays finished.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Collection, Mapping
from typing import Any

from server.observers.language.vocabulary import NUMBER, TIME
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.blocks.questions import Question
from server.teaching.lessons.fields import Commands
from server.teaching.lessons.library import Library
from server.teaching.lessons.opening import Opening, Scenes, open_place, open_step
from server.teaching.lessons.records import Lesson
from server.teaching.lessons.results import has_nothing_left
from server.teaching.lessons.session import LearnerRecord, checked_answer


def digests_of(scenes: Scenes, lesson: Lesson) -> dict[str, str]:
    """Return a digest of how each `question:<id>` and `item:<id>` is measured. Wording doesn't affect it."""
    stages: dict[str, object] = {}
    found: dict[str, object] = {}
    for step in lesson.steps:
        opening = open_step(scenes, lesson, step)
        played: list[object] = [_scene(opening)]
        for each in (*opening.prelude, step):
            if each.setup is not None:
                played.append([each.setup.settings, _lines(each.setup.script)])
            played += [_lines(run.script) for run in each.experiments if run.setup is None]
        stages[f"do:{step.id}"] = played
        for run in step.experiments:
            stage = f"run:{run.id}"
            own = run.setup and [_scene(open_place(scenes, lesson, step, stage)), _lines(run.script)]
            stages[stage] = own or played
        for item in step.sentences:
            place = f"item:{item.id}"
            scene = _scene(open_place(scenes, lesson, step, place))
            found[place] = [scene, _lines((*item.before, *item.script)), item.expect, item.values]
    for question in lesson.questions():
        if (measure := question.measure) is not None:
            order = {option.id: option.when for option in question.options if option.when}
            runs = [stages.get(stage) for stage in question.stages]
            found[f"question:{question.id}"] = [measure.form, measure.text, measure.at, order, runs]
    return {
        name: hashlib.sha256(json.dumps(parts, sort_keys=True).encode()).hexdigest()[:8]
        for name, parts in found.items()
    }


def cached_digests(library: Library, lesson: Lesson) -> dict[str, str]:
    """Return `digests_of`. It takes milliseconds, and every learner needs it again for every run."""
    key = (lesson.id, lesson.language)
    known = library.known_digests.get(key)
    if known is None or known[0] is not lesson:
        known = library.known_digests.put(key, (lesson, digests_of(library.scenes, lesson)))
    return dict(known[1])


def carried_over(
    library: Library, lesson: Lesson, stored: Mapping[str, Any], digests: dict[str, str] | None = None
) -> LearnerRecord:
    """Return what still applies of a stored record. An experiment that lost its result can be run again.

    Pass the lesson's `digests` if they're at hand."""
    old, new = LearnerRecord(stored), LearnerRecord()
    unchanged = _unchanged(cached_digests(library, lesson) if digests is None else digests, lesson, stored)
    unmeasured = set()
    for question in lesson.questions():
        if question.id in old.answers and _is_valid(question, old.answers[question.id]):
            new.answers[question.id] = old.answers[question.id]
        values = old.measured.get(question.id, {}) if f"question:{question.id}" in unchanged else {}
        for stage in question.stages:
            if stage in values and _fits(question, values[stage]):
                new.measured.setdefault(question.id, {})[stage] = values[stage]
            else:
                unmeasured.add(stage)
    new.runs = [name for name in old.runs if lesson.experiment(name) and f"run:{name}" not in unmeasured]
    new.items = {name: held for name, held in old.items.items() if f"item:{name}" in unchanged}
    new.values = {name: values for name, values in old.values.items() if name in new.items}
    tasks = {step.id: step.task for step in lesson.steps if step.task is not None}
    new.hints = {
        name: min(count, len(tasks[name].hints)) for name, count in old.hints.items() if name in tasks
    }
    new.shown = [name for name in old.shown if name in tasks]
    new.reached = _present_steps(library, lesson, old.reached, tasks)
    finished = old.finished if "finished" in stored else _formerly_finished(lesson, stored)
    new.finished = _present_steps(library, lesson, finished, lesson.plan)
    return new


def finished_steps(lesson: Lesson, record: LearnerRecord) -> list[str]:
    """Return the steps that a learner has finished, without those that ask for nothing."""
    blank = LearnerRecord()
    return [
        name
        for name, plan in lesson.plan.items()
        if name in record.finished or (has_nothing_left(plan, record) and not has_nothing_left(plan, blank))
    ]


def _formerly_finished(lesson: Lesson, stored: Mapping[str, Any]) -> list[str]:
    """Work out the finished steps of a record up to 0.3.0, which doesn't list them."""
    record = LearnerRecord(stored)
    added = [each for each in lesson.said if "digests" in stored and each.act.stage not in stored["digests"]]
    for step in lesson.steps:
        if any(item.id in record.items for item in step.sentences):
            record.items |= {item.id: True for item in step.sentences if item in added}
    return finished_steps(lesson, record)


def _present_steps(library: Library, lesson: Lesson, steps: list[str], known: Collection[str]) -> list[str]:
    """Return the ids that steps have now, as far as they're among `known`."""
    successors = library.former_steps(lesson) if set(steps) - set(known) else {}
    renamed = (successors.get(f"{lesson.id}/{name}", name) for name in steps)
    return [name for name in dict.fromkeys(renamed) if name in known]


def _unchanged(now: dict[str, str], lesson: Lesson, stored: Mapping[str, Any]) -> set[str]:
    """Return the questions and items that are still measured the way they were for this record."""
    if "values" not in stored:  # Only the first release left this out, and it played runs differently.
        return set()
    # The second release stored no digests. Its sentences had no `number` or `heading`: those mean a rewrite.
    rewritten = {f"item:{item.id}" for step in lesson.steps for item in step.sentences if item.number}
    if any(item.heading for item in lesson.said):
        rewritten |= {f"item:{item.id}" for item in lesson.said}
    then = stored.get("digests", {name: digest for name, digest in now.items() if name not in rewritten})
    return {name for name, digest in now.items() if then.get(name) == digest}


def _is_valid(question: Question, answer: Any) -> bool:
    try:
        checked_answer(question, answer)
    except CommandRefused:
        return False
    return True


def _fits(question: Question, value: Any) -> bool:
    """Return whether a question can be judged by a value, which may come from a record without digests."""
    if value is None or question.measure is None:
        return True
    if question.choice == "order":
        return _is_valid(question, value)
    return isinstance(value, int | float) or (
        isinstance(value, str) and question.measure.kind not in (NUMBER, TIME)
    )


def _scene(opening: Opening) -> list[object]:
    return [opening.scenario.seed, opening.scenario.settings, _lines(opening.scenario.script)]


def _lines(script: Commands) -> list[tuple[int | None, str]]:
    return [(line.at_us, line.text) for line in script]
