"""Plays a shipped lesson up to the end of one of its acts."""

from __future__ import annotations

from server.teaching.lessons.check.player import Player
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.requests import LessonRequest, start_of
from server.teaching.rooms.catalogue import ours


def after_act(lesson_id: str, stage: str) -> LessonPlay:
    """Return a learner's run just after an act, such as `run:crash`. `step/do:task` also names the step."""
    library = ours().library
    lesson, (step_id, _, stage) = library.find(lesson_id), stage.rpartition("/")
    player, seed = Player(library, lesson), lesson.seeds[0]
    plan = next(each for each in lesson.plan.values() if each.act(stage) and step_id in ("", each.step.id))
    act = plan.act(stage)
    play = player.open(plan.step, seed, act.place)
    for each in (*plan.leading_to(act), act):
        assert player.perform(play, each, each.line, seed)
        if each.kind != "run":
            player.settle(play)
    return play


def opened(lesson, step):
    return ours().start_run(start_of(lesson, step, {}))


def send(run, action, /, **fields):
    """Do what a room does with a learner's message, and play what it starts."""
    plan = ours().plan_lesson(LessonRequest(action, **fields), run, {})
    run = ours().start_run(plan.start) if plan.start else run
    if plan.line:
        run.command(plan.line)
    while run.session.act is not None:
        run.step()
    assert run.session.stopped is None
    return run
