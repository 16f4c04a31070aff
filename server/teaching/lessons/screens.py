"""Divides an interview question into screens, each with one thing to do.

An author may put any blocks in any step, in any order, so the screens follow from the blocks and never from a
step's id.
"""

from __future__ import annotations

from server.teaching.lessons.blocks.declarations import ScreenPart
from server.teaching.lessons.records import Lesson, Step
from server.teaching.lessons.schema import QuestionScreen, ScreenKind

WATCH, SAY_IT, GO_DEEPER = "Watch", "Say it", "Go deeper"
WRAP_UP = "Wrap-up"


def screens_of(lesson: Lesson) -> list[QuestionScreen]:
    """Return all screens in the order of the three stages, beginning with the choice of a way in."""
    first, parts = lesson.steps[0], _parts(lesson.steps[0])
    # A first step with nothing to do only says what the answer should cover.
    is_opening = all(part.kind == "text" for part in parts)
    own = []
    for step in lesson.steps[is_opening:]:
        own += _senior_last(_screens_of_step(step, step is lesson.steps[-1]))
    watch = [each for each in own if each["stage"] == WATCH]
    say = [_screen(first, "ask", "question", SAY_IT, list(range(len(parts))) if is_opening else [])]
    if lesson.sketch is None:
        say.append(_screen(first, "compare", "compare", SAY_IT, []))
    else:
        # No sentence's id can have a dot.
        ending = watch[-1].copy()
        ending["kind"], ending["id"] = "sketch", "answer.sketch"
        ending["request"] = {"action": "result", "item": lesson.sketch.sentence}
        watch.append(ending)
        say = [_beside(ending, "ask", "answer.say"), *say, _beside(ending, "compare", "compare")]
    deeper = [each for each in own if each["stage"] == GO_DEEPER]
    return [_screen(first, "start", "start", WATCH, []), *watch, *say, *deeper]


def _beside(ending: QuestionScreen, kind: ScreenKind, name: str) -> QuestionScreen:
    """Return a screen that keeps the closing picture on the stage."""
    return {**ending, "kind": kind, "id": name, "stage": SAY_IT, "topic": SAY_IT, "parts": [], "needs": []}


def _parts(step: Step) -> list[ScreenPart]:
    return [part for block in step.blocks if not block.is_for_presenter for part in block.screen()]


def _screen(step: Step, kind: ScreenKind, name: str, topic: str, positions: list[int]) -> QuestionScreen:
    parts = _parts(step)
    return {
        "kind": kind, "step": step.id, "id": name, "parts": positions,
        "stage": topic if topic in (WATCH, SAY_IT) else GO_DEEPER, "topic": topic,
        "needs": [need for position in positions if (need := parts[position].need) is not None],
        "request": {"action": "sentence", "item": name} if kind == "sentence" else None,
    }  # fmt: skip


def _screens_of_step(step: Step, is_last: bool) -> list[QuestionScreen]:
    parts = _parts(step)
    groups: list[tuple[ScreenPart, list[int]]] = []
    positions: list[int] = []
    for position, part in enumerate(parts):
        follows_activity = bool(groups) and groups[-1][0].kind == "activity"
        if part.kind != "text" and not (follows_activity and part.kind in ("activity", "quiz")):
            positions = [] if groups else positions  # Text above the first screen joins it.
            groups.append((part, positions))
        positions.append(position)
    has_senior = any(part.kind == "senior" for part in parts)
    screens = []
    for part, own in groups:
        if part.kind == "quiz" and has_senior:
            screens.append(_screen(step, "quiz", part.ids[0], WRAP_UP, own))
            continue
        kind: ScreenKind = part.kind if part.kind in ("sentence", "follow-up", "senior") else "cluster"
        topic = WRAP_UP if part.kind == "quiz" and is_last else part.stage
        screens += [_screen(step, kind, name, topic, own) for name in part.ids]
    return screens or [_screen(step, "cluster", "text", WRAP_UP if is_last else "Read", positions)]


def _senior_last(screens: list[QuestionScreen]) -> list[QuestionScreen]:
    """Move what a senior adds behind follow-ups and quizzes, because it would give their answers away."""
    asking = (place for place, each in enumerate(screens, 1) if each["kind"] in ("follow-up", "quiz"))
    end = max(asking, default=0)
    return sorted(screens[:end], key=lambda each: each["kind"] == "senior") + screens[end:]
