"""The handler for the runs behind a lesson's slider."""

from __future__ import annotations

from server.hosts.api.calls import Call, Reply, refusal
from server.hosts.api.service import Service
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.slides.drags import drag_recipe
from server.teaching.lectures.slides.lesson_runs import LessonRuns
from server.teaching.lessons.blocks.drag import Drag
from server.work import Work


def runs(service: Service, call: Call, name: str, language: str, step: str) -> Work[Reply]:
    """Return how the run of every value ends. They're played for the first visitor who asks."""
    try:
        lesson = service.library.find(name[:60], language)
    except CommandRefused as problem:
        return refusal(str(problem), 404)
    own = lesson.step(step)
    drag = next((each for each in (own.blocks if own else ()) if isinstance(each, Drag)), None)
    if own is None or drag is None:
        return refusal(f"The lesson {lesson.id} has nothing to drag in a step called {step[:60]}.", 404)
    clips, recipe = service.decks.clips, drag_recipe(LessonRuns(service.library, lesson), own, drag)
    clip = clips.ready(recipe) or (yield from service.host.in_slices(clips.clip(recipe), is_prefetch=True))
    return refusal(clip.problem, 422) if clip.problem else Reply(clip.facts["data"], kept="until changed")
