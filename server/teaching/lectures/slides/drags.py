"""The runs behind a slider, and its slides. Each value is run once, and a lesson's page gets them as data."""

from __future__ import annotations

import gzip
import json
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import Any

from server.observers.language import compile_expression
from server.runs.sharing.links import SharedRun, shared_run
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.slides.clips import Clip, ClipRecipe, Clips
from server.teaching.lectures.slides.deck import Draft, Shot
from server.teaching.lectures.slides.histories import history_of
from server.teaching.lectures.slides.lesson_runs import LessonRuns
from server.teaching.lectures.slides.prose import paragraph
from server.teaching.lectures.slides.recorder import Recorder, packed
from server.teaching.lectures.slides.schema import DragResult, DragTrack, SlideQuestion
from server.teaching.lessons.blocks.drag import Drag, X
from server.teaching.lessons.premises import shown_premise
from server.teaching.lessons.records import Step
from server.teaching.lessons.results import sentence_result
from server.work import Work

NOT_AS_EXPECTED = "This run didn't go as the lesson expects."


def drag_recipe(runs: LessonRuns, step: Step, drag: Drag) -> ClipRecipe:
    """Return a clip with one still for each value. Its facts are `found`, and the page's `data`, gzipped."""
    return runs.recipe(f"drag:{step.id}", partial(_recorded, runs, step, drag))


def _recorded(runs: LessonRuns, step: Step, drag: Drag) -> Work[Clip]:
    spans, stills, found = [], [], list[DragResult]()
    for item, act, value in zip(drag.items, drag.acts, drag.values, strict=False):
        play = yield from runs.played(step, act)
        spans.append(span := (yield from Recorder(play).record(())))
        stills.append(json.loads(gzip.decompress(span.parts["after"].data)))
        result, bar = sentence_result(item, play.session.memory), 0
        with suppress(CommandRefused):  # The check tells the author of a bar without a value.
            bar = compile_expression(drag.bars).evaluate(play.facts()) if drag.bars else 0
        says, outcome = (
            (result["says"], value.outcome) if result and result["held"] else (NOT_AS_EXPECTED, None)
        )
        found.append({"label": item.say, "says": says, "outcome": outcome, "bar": bar or 0})
    if drag.handle:
        shared = [span.last[0].run for span in spans]
        for act in drag.acts[len(spans) :]:
            shared.append(shared_run((yield from runs.played(step, act))))
        # One recording has the figures of all values, because they share their time axis.
        stills = [{**stills[-1], "figure": (yield from _figure(drag, shared))}]
        file = yield from packed(stills[0])
        spans = [replace(span, parts={"after": file}) for span in spans]
    data = yield from packed(
        {
            "track": {**_track(drag, found, len(found)), "answer": drag.answer},
            "why": drag.why,
            "stills": stills,
        }
    )
    return Clip(tuple(spans), {"found": found, "data": data.data})


def _figure(drag: Drag, shared: Sequence[SharedRun]) -> Work[dict[str, Any]]:
    """Return a `DragFigure` of the runs of a slider's items."""
    sides: list[dict[str, Any]] = [{"title": title, "runs": []} for title in drag.titles]
    for place, run in enumerate(shared):
        sides[place // len(drag.values)]["runs"].append((yield from history_of(run)))
    return {"handle": drag.handle, "sides": sides}


def _track(drag: Drag, found: Sequence[DragResult] = (), count: int = 0) -> DragTrack:
    """Return the track with its first `count` values revealed."""
    return {
        "label": drag.label.replace(X, "…"),
        "ticks": [value.tick for value in drag.values],
        "outcomes": [{"text": each.text, "is_good": each.is_good} for each in drag.outcomes if count],
        "bars": drag.bars_text,
        "bar_max": max((each["bar"] for each in found), default=0),
        "found": list(found[:count]),
    }


def drag_drafts(runs: LessonRuns, step: Step, drag: Drag, look: Mapping[str, Any]) -> list[Draft]:
    """Return the question, a slide for each end of each outcome, and the conclusion.

    Only the question and the conclusion are printed: the latter's track has every value."""
    recipe, last = drag_recipe(runs, step, drag), len(drag.values) - 1
    name = f"{step.id}/drag"
    look = {key: value for key, value in look.items() if not key.endswith("space_time")}
    premise = shown_premise(step, drag)
    question = SlideQuestion(id=f"{step.id}.drag", ask=drag.ask, premise=premise, options=[], is_vote=False)
    opening = Shot(runs.opening(step), "after", {**look, "track": _track(drag)})
    drafts = [Draft(name, "ask", "Ask the question", {"title": drag.ask, "question": question}, opening)]

    def add(own: str, press: str, place: int, fields: dict[str, Any], **more: Any) -> None:
        shot = Shot(recipe, "after", look, place)
        measured = partial(_measured, drag, shot, fields)
        drafts.append(Draft(f"{name}/{own}", "result", press, {"kicker": drag.ask}, shot, measured, **more))

    outcomes = [value.outcome for value in drag.values]
    for place, item in enumerate(drag.items[: last + 1]):
        if place in (0, last) or outcomes[place - 1] != outcomes[place + 1]:
            add(item.id, f"Drag to: {item.say}", place, {}, paper="nothing")
    answer = {"title": drag.why, "question": question, "answer": {"right": [], "why": []}}
    harmful = [place for place, each in enumerate(outcomes) if not drag.outcomes[each].is_good]
    # A figure's shading has every value, so it can rest on one that goes wrong.
    add("why", "Show the conclusion", harmful[-1] if drag.handle and harmful else drag.answer, answer)
    return drafts


def _measured(drag: Drag, shot: Shot, fields: dict[str, Any], clips: Clips) -> Work[dict[str, Any]]:
    clip = yield from clips.clip(shot.recipe)
    if clip.problem is not None:
        return {"title": NOT_AS_EXPECTED}
    found, key = clip.facts["found"], clip.spans[shot.span].parts["after"].key
    track = _track(drag, found, shot.span + 1)
    if "answer" in fields and not drag.handle:
        track = {**_track(drag, found, len(found)), "answer": drag.answer}
    picture = {"kind": "cluster", "recording": key, **shot.look, "track": track}
    result = found[shot.span]
    return {"picture": picture, **(fields or {"title": result["label"], "html": paragraph(result["says"])})}
