"""Check that every lesson, interview question and challenge does what it claims.

These are the checks of `python -m server lessons check`, plus a minimum number of assertions.
"""

from __future__ import annotations

from dataclasses import replace

import pytest

from server.runs.run.start import Start
from server.teaching.lessons.check.advice import check_advice, check_settings
from server.teaching.lessons.check.player import play_lesson
from server.teaching.lessons.check.rules import check_course, check_text
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.records import Lesson
from server.teaching.lessons.requests import start_of
from server.teaching.rooms.catalogue import ours
from tests.support import tiers

LIBRARY = ours().library
READY = [lesson for lesson in LIBRARY.everything() if lesson.status == "ready"]
ASSERTIONS_MIN = {"lesson": 40, "interview": 50, "challenge": 35, "outage": 20}
"""The fewest assertions that each kind must have; with fewer, it claims next to nothing."""


def test_every_file_can_be_read() -> None:
    """Every lesson file loads without an error."""
    assert [each.says for each in LIBRARY.broken] == []
    assert READY


def test_half_of_the_lessons_end_with_a_task_that_has_a_hint() -> None:
    """Only the summary comes after it."""
    tasks = [lesson.steps[-2].task for lesson in LIBRARY.lessons.values()]
    assert 2 * sum(task is not None and bool(task.hints) for task in tasks) >= len(tasks)


@pytest.mark.parametrize("lesson", LIBRARY.lessons.values(), ids=lambda lesson: lesson.id)
def test_a_lesson_opens_on_its_cluster_and_has_a_step_for_the_learners_own_hand(lesson: Lesson) -> None:
    assert all(block.is_above for block in lesson.steps[0].blocks if block.block == "poster")
    assert any(block.block in ("do", "drag") for step in lesson.required_steps() for block in step.blocks)


def test_split_brain_asks_what_is_kept_before_the_diagram_marks_a_write_as_lost() -> None:
    """The run that writes on both sides waits until the learner has said whose write is kept."""
    lesson = LIBRARY.lessons["split-brain"]
    step = lesson.step("promote")
    assert step is not None
    play = LessonPlay(start_of(lesson, step, {}), lesson, step, LIBRARY)
    assert [question.id for question in play.session.waiting_for("sale")] == ["promote"]


@pytest.mark.smoke
@pytest.mark.parametrize("lesson", READY, ids=lambda lesson: f"{lesson.kind}-{lesson.id}")
@pytest.mark.parametrize("seeds", tiers.cases(["first", "all"], by_day=["first"]))
def test_what_it_claims_is_measured(lesson: Lesson, seeds: str) -> None:
    """A lesson's goals, nudges, predictions and claims pass their checks. Learners get the first seed."""
    chosen = lesson.seeds if seeds == "all" else lesson.seeds[:1]
    assertions, played = play_lesson(LIBRARY, replace(lesson, seeds=chosen))
    written = [*check_text(LIBRARY, lesson), *check_advice(lesson), *check_settings(LIBRARY, lesson)]
    assert [str(each) for each in [*written, *played]] == []
    assert assertions >= ASSERTIONS_MIN[lesson.kind] * len(chosen) // len(lesson.seeds)


def test_the_course_holds_together() -> None:
    """Lessons build on earlier ones, address every misconception and vary where the right answer is."""
    assert [str(each) for each in check_course(LIBRARY)] == []


@pytest.mark.slow
@pytest.mark.parametrize("node", ["B", "C"])
@pytest.mark.parametrize("seeds", tiers.cases(["first", "others"], by_day=["first"]))
def test_a_stale_read_without_a_crash_takes_no_luck(node: str, seeds: str) -> None:
    """Reading from a follower up to 4 s after the OK always solves the no-crash challenge."""
    lesson = LIBRARY.find("no-crash")
    step = lesson.steps[0]
    missed = []
    for seed in lesson.seeds[:1] if seeds == "first" else lesson.seeds[1:]:
        for begins_us in range(0, 1_100_000, 100_000):
            for waits_us in (0, 1_000_000, 4_000_000):
                play = LessonPlay(Start(seed=seed, lesson=lesson.id, step=step.id), lesson, step, LIBRARY)
                play.advance(begins_us)
                play.command("write x 1")
                while play.facts().operations()[-1]["outcome"] == "pending":
                    play.advance(play.now_us + 10_000)
                play.advance(play.now_us + waits_us)
                play.command(f"read x by 1 from {node}")
                play.advance(play.now_us + 2_000_000)
                assert play.session.task is not None
                if play.session.task.reached_us is None:
                    missed.append((seed, begins_us, waits_us))
    assert missed == []
