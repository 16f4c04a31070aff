"""A lesson that tells one story on one cluster."""

import re
from itertools import pairwise

import pytest

from server.simulator.cluster import CommandRefused
from server.teaching.lessons.carry_over import carried_over
from server.teaching.lessons.library import Library
from server.teaching.lessons.requests import start_of
from server.teaching.rooms.catalogue import ours
from tests.support.lesson_moments import opened, send
from tests.support.serving import ROOT


def work_through(run):
    for question in run.session.step.questions:
        run = send(run, "answer", question=question.id, answer=question.options[0].id)
    for experiment in run.session.step.experiments:
        run = send(run, "run", run=experiment.id)
    return run


@pytest.mark.smoke
def test_next_goes_on_in_the_same_run_and_a_link_finds_the_same_cluster():
    lesson = ours().library.lessons["whole-pattern"]
    run = opened(lesson, lesson.steps[1])
    for step, following in pairwise(lesson.steps[1:-3]):
        assert send(work_through(run), "next") is run, step.id
        assert run.lesson["played_us"] is None
        if following.id in ("failover", "kept", "shards"):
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


def test_a_failover_rests_three_times_and_its_answer_stands_from_the_first():
    lesson = ours().library.lessons["whole-pattern"]
    run = opened(lesson, lesson.step("failover"))
    assert [run.lesson["runs"][name] for name in ("crash", "votes", "after")] == ["locked"] * 3
    run = send(run, "answer", question="failover", answer="new")
    with pytest.raises(CommandRefused):
        send(run, "run", run="votes")
    rests = []
    for name in ("crash", "votes", "after"):
        run = send(run, "run", run=name)
        rests.append((list(run.state["leaders"]), run.evaluate("node(B).term"), run.evaluate("lost")))
        with pytest.raises(CommandRefused):
            send(run, "answer", question="failover", answer="old")
    assert [each[:2] for each in rests] == [([None], 1), (["B"], 2), (["B"], 2)]
    assert (rests[0][2], rests[-1][2]) == (0, 1)
    again = send(run, "run", run="crash").lesson
    assert [again["runs"][name] for name in ("crash", "votes")] == ["done", "ready"]
    assert "failover" in again["done"]


def test_a_learner_who_left_between_two_rests_begins_with_the_first_again():
    lesson = ours().library.lessons["whole-pattern"]
    record = {"runs": ["sync"], "digests": {}}
    run = ours().start_run(start_of(lesson, lesson.step("sync"), record))
    assert run.lesson["runs"]["sync"] != "done"


def test_a_run_that_rests_is_done_and_the_one_that_continues_it_is_ready():
    lesson = ours().library.lessons["whole-pattern"]
    run = send(opened(lesson, lesson.step("sync")), "run", run="sync")
    assert [run.lesson["runs"][name] for name in ("sync", "confirmed")] == ["done", "ready"]


def test_an_answer_stands_if_the_learner_comes_back_between_two_rests():
    lesson = ours().library.lessons["whole-pattern"]
    record = {"answers": {"failover": "new"}, "runs": ["crash"], "digests": {}}
    run = ours().start_run(start_of(lesson, lesson.step("failover"), record))
    with pytest.raises(CommandRefused):
        send(run, "answer", question="failover", answer="old")
    assert send(run, "run", run="crash").lesson["runs"]["votes"] == "ready"


def test_the_kept_write_stands_beside_the_lost_one():
    lesson = ours().library.lessons["whole-pattern"]
    assert "earlier" not in opened(lesson, lesson.step("failover")).state
    kept = work_through(opened(lesson, lesson.step("kept"))).state
    seen = [(each["settings"]["replication"], each["leaders"]) for each in (kept["earlier"], kept)]
    assert seen == [("async", ["B"]), ("sync", ["C"])]
    assert kept["earlier"]["nodes"]["C"]["replicas"][0]["store"]["price"]["value"] == "3"


@pytest.mark.parametrize(
    ("old", "new", "says"),
    [
        ("beside: after", "beside: quorum", "focus.beside"),
        ("alone_after: consistent", "alone_after: kept", "scene.alone_after"),
        ('text: "Kill A"', 'text: "Kill A"\ncontinues: true', "needs a `run` above it"),
    ],
)
def test_a_step_can_only_go_on_from_what_comes_before_it(tmp_path, old, new, says):
    text = ours().library.lessons["whole-pattern"].path.read_text("utf-8")
    (tmp_path / "00-whole-pattern.md").write_text(text.replace(old, new), "utf-8")
    (broken,) = Library([ROOT / "lessons", tmp_path]).broken
    assert says in str(broken)


def test_a_learner_who_finished_the_shorter_lesson_keeps_every_step_and_answer():
    library = ours().library
    steps = ["one", "followers", "copy", "reads", "stale", "sync", "failover", "back", "writes", "shards"]
    answers = {"stale": "old", "back": "follows", "writes": "ten"}
    stored = {"finished": steps, "answers": answers, "digests": {}}
    record = carried_over(library, library.lessons["whole-pattern"], stored)
    assert (record.finished, record.answers) == (steps, answers)


def test_the_whole_pattern_is_brief_and_opens_an_hour():
    library = ours().library
    lesson, hour = library.lessons["whole-pattern"], library.learning_paths["pattern"].lessons
    for step in lesson.steps:
        prose = " ".join(block.markdown for block in step.blocks if block.block == "prose")
        assert 0 < len(re.findall(r"\w[^\s|]*", re.sub(r"\(/.*?\)", "", prose))) <= 40, step.id
    assert all(lesson.plan[step.id].start is lesson.steps[0].setup for step in lesson.steps[:-3])
    assert len(lesson.questions()) == 4
    assert hour[0] == lesson.id
    assert sum(library.lessons[each].minutes for each in hour) <= 60
