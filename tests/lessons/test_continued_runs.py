"""A lesson that tells one story on one cluster."""

import re
from itertools import pairwise

import pytest

from server.lessons.requests import LessonRequest, start_of
from server.rooms.catalogue import ours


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


def work_through(run):
    for question in run.session.step.questions:
        run = send(run, "answer", question=question.id, answer=question.options[0].id)
    for experiment in run.session.step.experiments:
        run = send(run, "run", run=experiment.id)
    return run


def opened(lesson, step):
    return ours().start_run(start_of(lesson, step, {}))


@pytest.mark.smoke
def test_next_goes_on_in_the_same_run_and_a_link_finds_the_same_cluster():
    lesson = ours().library.lessons["whole-pattern"]
    run = opened(lesson, lesson.steps[1])
    for step, following in pairwise(lesson.steps[1:]):
        assert send(work_through(run), "next") is run, step.id
        assert run.lesson["played_us"] is None
        if following.id in ("failover", "names"):
            linked = opened(lesson, following)
            assert (linked.now_us, linked.state["costs"]) == (run.now_us, run.state["costs"])
    assert all(each.held for _, each in run.expectations)


def test_a_step_that_was_skipped_or_has_moved_on_is_replayed():
    lesson = ours().library.lessons["whole-pattern"]
    skipped, moved = opened(lesson, lesson.steps[1]), work_through(opened(lesson, lesson.steps[1]))
    end_us = moved.now_us
    moved.advance(end_us + 1_000_000)
    assert [send(each, "next").now_us for each in (skipped, moved)] == [end_us, end_us]


def test_an_experiment_that_continues_another_can_be_repeated():
    question = ours().library.interview["sync-or-async"]
    run = work_through(opened(question, question.step("bet")))
    again = send(run, "run", run="majority")
    assert again is not run
    assert again.evaluate("acknowledged") == run.evaluate("acknowledged") == 3


def test_the_whole_pattern_is_brief_and_opens_an_hour():
    library = ours().library
    lesson, hour = library.lessons["whole-pattern"], library.learning_paths["pattern"].lessons
    for step in lesson.steps:
        prose = " ".join(block.markdown for block in step.blocks if block.block == "prose")
        assert 0 < len(re.findall(r"\w[^\s|]*", re.sub(r"\(/.*?\)", "", prose))) <= 40, step.id
        assert len(lesson.plan[step.id].acts) <= 1
        assert lesson.plan[step.id].start is lesson.steps[0].setup
    assert len(lesson.questions()) <= 3
    assert hour[0] == lesson.id
    assert sum(library.lessons[each].minutes for each in hour) <= 60
