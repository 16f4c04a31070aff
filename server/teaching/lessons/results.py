"""Builds what a page shows of a learner's progress: answers and what the run measured, goals, hints, runs."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import takewhile
from typing import TYPE_CHECKING, Any

from server.observers.language.vocabulary import NUMBER
from server.teaching.lessons.blocks.block import in_language_of
from server.teaching.lessons.blocks.declarations import Act
from server.teaching.lessons.blocks.questions import UNITS, Measure, Option, Question
from server.teaching.lessons.blocks.sentences import Sentence, Sentences
from server.teaching.lessons.blocks.texts import Explain
from server.teaching.lessons.legacy import with_both_forms
from server.teaching.lessons.measured import filled
from server.teaching.lessons.measures import format_value
from server.teaching.lessons.plan import StepPlan
from server.teaching.lessons.records import Step
from server.teaching.lessons.translation import plain_texts

if TYPE_CHECKING:
    from server.teaching.lessons.session import LearnerRecord, Session

Measured = Mapping[str, Mapping[str, Any]]
PASSED_OVER = "You skipped this question."
OTHER_WAY = "This run didn't match any of the answers. Restore the scene, under Tools, and run it again."


def is_measured(question: Question, measured: Measured) -> bool:
    """Return whether every stage that the question needs has been measured."""
    found = measured.get(question.id, {})
    return question.measure is not None and all(stage in found for stage in question.stages)


def matched(question: Question, measured: Measured) -> list[str]:
    """Return the ids of the options that the run proved right; for an order, all of them as they happened."""
    measure = question.measure
    assert measure is not None
    x, y = truth(question, measured)
    if question.choice == "order":
        return list(x) if isinstance(x, list) else []
    values = {"x": x} if measure.versus is None else {"x": x, "y": y}
    return [
        option.id for option in question.options if option.match is not None and option.match.holds(**values)
    ]


def truth(question: Question, measured: Measured) -> tuple[Any, Any]:
    """Return the measured x and y; y is `None` unless the question compares two runs."""
    measure = question.measure
    assert measure is not None
    found = measured.get(question.id, {})
    return found.get(measure.stage), found.get(measure.versus or "")


def happened(question: Question, measured: Measured) -> str | None:
    """Return what happened: the text of the right options, or a value if the question asks for a number.

    Returns `None` if the run fits no option."""
    assert question.measure is not None
    if question.choice == "number":
        text = format_value(truth(question, measured)[0], question.measure.kind)
        return f"{text} {question.unit}" if question.measure.kind is NUMBER and question.unit else text
    texts = {option.id: option.text for option in question.options}
    found = [texts[name] for name in matched(question, measured)]
    if not found:
        return "None of them" if question.choice == "many" else None
    text = (", then " if question.choice == "order" else "; ").join(found)
    return in_language_of(found[0], text)


def detail(question: Question, measured: Measured) -> str | None:
    """Return the author's sentence about the measured values, with the values filled in."""
    measure = question.measure
    if measure is None or measure.means is None:
        return None
    x, y = truth(question, measured)
    values = {"x": format_value(x, measure.kind), "y": format_value(y, measure.kind)}
    return in_language_of(measure.means, filled(measure.sentence, values, mark=""))


def said(measure: Measure, question: Question, measured: Measured) -> str:
    """Return the measured values for an author."""
    x, y = truth(question, measured)
    if question.choice == "order":
        texts = {option.id: option.text for option in question.options}
        return ", then ".join(texts[name] for name in x) if isinstance(x, list) else "none"
    mine = format_value(x, measure.kind)
    return mine if measure.versus is None else f"{mine} against {format_value(y, measure.kind)}"


def result(question: Question, answers: Mapping[str, Any], measured: Measured) -> dict[str, Any] | None:
    """Return the verdict on an answer, or `None` until there are both an answer and a measurement.

    A skipped question gets a result too, but neither right nor wrong."""
    if question.id not in answers:
        return None
    answer = answers[question.id]
    if question.measure is None:
        correct = [question.answer or ""]
        return _result(question, None, answer == question.answer, correct, [answer])
    if not is_measured(question, measured):
        return None
    if question.choice == "number":
        return _number_result(question, measured, answer)
    correct = matched(question, measured)
    if answer is None:
        return {**_result(question, measured, None, correct, []), "says": PASSED_OVER}
    if question.choice == "one":
        is_right = answer in correct
    elif question.choice == "many":
        is_right = sorted(answer) == sorted(correct)
    else:
        is_right = answer == correct
    chosen = [answer] if question.choice == "one" else list(answer)
    knows = bool(correct) or question.choice == "many"
    return _result(question, measured, is_right if knows else None, correct, chosen)


def _result(
    question: Question,
    measured: Measured | None,
    is_right: bool | None,
    correct: list[str],
    chosen: list[str],
) -> dict[str, Any]:
    """Return the verdict on chosen options; `measured` is `None` for a quiz."""
    wrong = [name for name in chosen if name not in correct]
    says: str | None = None
    if is_right is None:
        says = OTHER_WAY
    elif is_right and question.choice == "one":
        option = question.option(chosen[0])
        says = option.why if option else None
    elif not is_right and wrong:
        first = question.option(wrong[0])
        says = first.why if first else None
    return {
        "measured": measured is not None,
        "happened": happened(question, measured) if measured is not None else None,
        "detail": detail(question, measured) if measured is not None else None,
        "right": is_right,
        "correct": correct,
        "says": says,
        "options": {option.id: _option(option, correct) for option in question.options},
    }


def _option(option: Option, correct: list[str]) -> dict[str, Any]:
    return {
        "matched": option.id in correct,
        "why": option.why,
        "misconception": option.misconception,
        "show": option.show is not None,
    }


def _number_result(question: Question, measured: Measured, answer: float | None) -> dict[str, Any]:
    assert question.measure is not None
    x = truth(question, measured)[0]
    base: dict[str, Any] = {
        "measured": True, "happened": happened(question, measured), "detail": detail(question, measured),
        "correct": [], "options": {},
    }  # fmt: skip
    if not isinstance(x, int | float) or question.match is None or not question.match.holds(x=x):
        return {**base, "right": None, "says": OTHER_WAY}
    if answer is None:
        return {**base, "right": None, "says": PASSED_OVER}
    unit_us = 1 if question.measure.kind is NUMBER else UNITS.get(question.unit or "s", 1)
    if question.tolerance.covers(answer, x / unit_us):
        return {**base, "right": True, "says": None}
    slip = next((each for each in question.slips if each.match.holds(x=answer * unit_us)), None)
    says = slip.why if slip is not None else None
    return {**base, "right": False, "says": says, "misconception": slip.misconception if slip else None}


# --- the document --------------------------------------------------------------------------------


def document(session: Session) -> dict[str, Any]:
    """Return everything that a page shows of a session."""
    memory, step, act = session.memory, session.step, session.act
    task = step.task
    given = memory.hints.get(step.id, 0)
    hints = list(task.hints[:given]) if task is not None else []
    shown: dict[str, Any] = {
        "id": session.lesson.id,
        "kind": session.lesson.kind,
        "revision": session.revision,
        "step": step.id,
        "goal": _goal(session),
        "nudge": _nudge(session),
        "hints": hints,
        "hints_left": len(task.hints) - given if task is not None else 0,
        "playing": None
        if act is None
        else {
            "kind": act.kind,
            "id": act.name,
            "lines": [{"text": line.text, "done": place < act.done} for place, line in enumerate(act.lines)],
        },
        "stopped": session.stopped,
        "played_us": session.played_us,
        "place": session.place,
        "has_played": _has_played(session),
        "challenge": _challenge(session),
        "offers": _offers(session),
        "rules": _rules(session),
        "runs": {
            run.id: _run_state(session, run.id) for each in session.lesson.steps for run in each.experiments
        },
        "questions": {
            question.id: {
                "answer": memory.answers.get(question.id),
                "open": session.is_open(question),
                "result": result(question, memory.answers, memory.measured),
                "proof": question.proof if _is_here(session, question) else None,
                "replays": _replays(session, question),
            }
            for question in session.lesson.questions()
        },
        "explains": [_may_show(session, explain) for explain in step.explains],
        "items": {
            item.id: sentence_result(item, memory) for each in session.lesson.steps for item in each.sentences
        },
        "done": [each.id for each in session.lesson.steps if _is_done(session, each)],
        "language": session.lesson.language,
    }
    # Tell the page which texts of a translated lesson are still English, so it can set their `lang`.
    return {**shown, "english": plain_texts(shown) if session.lesson.language is not None else []}


def _has_played(session: Session) -> bool:
    """Return whether the run has moved on from the step's opening scene."""
    has_reached = session.task is not None and not session.is_solving
    return (
        has_reached
        or not session.is_home
        or any(run.id in session.played for run in session.step.experiments)
    )


def _is_here(session: Session, question: Question) -> bool:
    """Return whether this run is the one that answered a question, so that the diagram shows it."""
    stage = question.measure.stage if question.measure is not None else ""
    is_over = session.act is None and stage.removeprefix("run:") in session.played
    has_reached = session.task is not None and session.task.reached_us is not None
    return is_over or (has_reached and stage == f"do:{session.step.id}")


def _replays(session: Session, question: Question) -> dict[str, Any]:
    """Return the parts of this run that refute the question's options, once they have all happened."""
    if not _is_here(session, question):
        return {}
    found = {option.id: session.replays.get(f"{question.id}.{option.id}") for option in question.options}
    return {
        name: {"start_us": replay.found_us[0], "end_us": replay.found_us[1]}
        for name, replay in found.items()
        if replay is not None and len(replay.found_us) == 2
    }


def sentence_result(item: Sentence, memory: LearnerRecord) -> dict[str, Any] | None:
    """Return whether a sentence held when it was played, with the measured values in `backticks`."""
    if item.id not in memory.items:
        return None
    values = dict(zip(item.values, memory.values.get(item.id, []), strict=False))
    count, rest = with_both_forms(item.number, item.measured)
    number = filled(count, values).replace("`", "")
    text = filled(rest, values, after=count).strip()
    if not (text or number) and memory.items[item.id]:
        text = "The run confirmed it."
    return {
        "held": memory.items[item.id],
        "says": in_language_of(item.measured, text),
        "number": in_language_of(item.number, number) or None,
        "why": item.why,
        "solves": item.solves,
    }


def _offers(session: Session) -> dict[str, Any] | None:
    """Return which controls the step shows, or `None` for all of them.

    A lesson's step without a task shows no controls unless its scene block says otherwise."""
    scene = session.plan.scene
    if session.is_home and (scene.lock or scene.only is not None):
        return _limits(scene.lock, scene.only)
    is_guided = session.lesson.kind in ("lesson", "outage", "practice")
    needs_none = session.is_home and is_guided and session.step.task is None
    return _limits((), ()) if needs_none else None


def _rules(session: Session) -> dict[str, Any] | None:
    """Return the commands that the task refuses, in the form of `_offers`, or `None` if it allows all."""
    task = session.step.task
    if task is None or not session.is_home or (not task.forbid and task.allow is None):
        return None
    return _limits(task.forbid, task.allow)


def _limits(lock: tuple[str, ...], only: tuple[str, ...] | None) -> dict[str, Any]:
    return {"lock": list(lock), "only": None if only is None else list(only)}


def _goal(session: Session) -> dict[str, Any] | None:
    watch = session.task
    if watch is None:
        return None
    clauses = [
        {
            "id": each.clause.id,
            "text": each.clause.text,
            "held": each.is_held,
            "broken": each.is_broken,
            "keeps": each.clause.kind == "always",
        }
        for each in watch.clauses
    ]
    return {
        "clauses": clauses,
        # An `always` clause is true from the start, so count it only once the goal is reached.
        "held": sum(
            each.is_held and (watch.reached_us is not None or each.clause.kind != "always")
            for each in watch.clauses
        ),
        "of": len(clauses),
        "reached": watch.reached_us is not None,
        "reached_us": watch.reached_us,
        "late": watch.is_late,
        "shown": session.is_shown,
    }


def _challenge(session: Session) -> dict[str, Any] | None:
    """Return how many commands the learner has used, and the score if the goal is reached."""
    task = session.lesson.challenge
    if task is None:
        return None
    return {
        "commands": session.commands,
        "score": session.score,
        "par": task.par,
        "shown": session.is_shown,
    }


def _nudge(session: Session) -> dict[str, Any] | None:
    nudge = session.task.nudge if session.task is not None and session.act is None else None
    if nudge is None:
        return None
    return {"id": nudge.id, "says": nudge.say, "misconception": nudge.misconception}


def _run_state(session: Session, run: str) -> str:
    act = session.act
    if act is not None and act.kind == "run" and act.name == run:
        return "playing"
    if session.is_done(run):
        return "done"
    if session.waiting_for(run):
        return "locked"
    is_here = any(each.id == run for each in session.step.experiments)
    return "later" if is_here and session.run_before(run) is not None else "ready"


def _may_show(session: Session, explain: Explain) -> bool:
    memory = session.memory
    is_challenge = session.lesson.challenge is not None
    if is_challenge and not _is_done(session, session.step):
        return False
    for name in explain.after:
        question = session.lesson.question_named(name)
        if question is None or result(question, memory.answers, memory.measured) is None:
            return False
    above = takewhile(lambda block: block is not explain, session.step.blocks)
    acts = [] if explain.has_own_after or is_challenge else [act for block in above for act in block.acts]
    if any(_is_due(act, memory) for act in acts):
        return False
    return not explain.reveal_if or any(
        option == chosen or (isinstance(chosen, list) and option in chosen)
        for name, option in explain.reveal_if
        for chosen in (memory.answers.get(name),)
    )


def _is_due(act: Act, memory: LearnerRecord) -> bool:
    """Return whether an act is an experiment that hasn't run, or solves a task that isn't solved."""
    return act.kind != "sentence" and act.name not in (memory.runs if act.kind == "run" else memory.reached)


def _is_done(session: Session, step: Step) -> bool:
    """Return whether the learner has finished a step: its goal, experiments and questions."""
    memory = session.memory
    challenge = session.lesson.challenge
    if challenge is not None:
        knows_why = all(_is_settled(each, memory, []) for each in step.questions if each.measure is None)
        return knows_why if challenge.is_impossible else step.id in memory.reached
    if session.lesson.steps.index(step) > session.lesson.steps.index(session.step):
        return False
    return step.id in memory.finished or has_nothing_left(session.lesson.plan[step.id], memory)


def has_nothing_left(plan: StepPlan, memory: LearnerRecord) -> bool:
    """Return whether a record has all that a step asks for: its goal, experiments and answers."""
    step, own = plan.step, [act.stage for act in plan.acts]
    return (
        not any(_is_due(act, memory) for act in plan.acts)
        and all(block.is_done(memory.items) for block in step.blocks if isinstance(block, Sentences))
        and all(_is_settled(question, memory, own) for question in step.questions)
    )


def _is_settled(question: Question, memory: LearnerRecord, stages: list[str]) -> bool:
    """Return whether a quiz is answered right, or another question is answered and, in `stages`, measured."""
    answer = memory.answers.get(question.id)
    if question.measure is None:
        return bool(answer == question.answer)
    return answer is not None and (
        question.measure.stage not in stages or is_measured(question, memory.measured)
    )
