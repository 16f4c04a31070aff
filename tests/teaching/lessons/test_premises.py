"""Test that a step opens with its premise played, and that its run goes on from there unchanged."""

from pathlib import Path

import pytest

from server.runs.run.start import Start
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.slides.lesson_runs import LessonRuns
from server.teaching.lessons.carry_over import digests_of
from server.teaching.lessons.check.player import play_lesson
from server.teaching.lessons.check.rules import ADVICE
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.requests import LessonRequest, plan
from server.work import finish
from tests.support import small_lesson
from tests.support.small_lesson import FRONT

BEFORE = "write y 1, wait until last_write.ok, wait 1s, kill A"
REST = "promote B, wait 1s, write y 2 to B, wait 3s, expect ever(leader == A)"
PREDICT = """\
```predict
ask: "How many writes get their OK?"
measure: { run: bet, change: "acknowledged" }
options:
  - { id: two, text: "Two", match: "x == 2" }
  - { id: one, text: "One", match: "x == 1", mis: M-REPL-INSTANT, why: "No.",
      replay: { from: "leader == A", until: "leader != A" } }
```
"""
WHOLE = f"{PREDICT}```run\ndo: [{BEFORE}, {REST}]\n```\n"
SPLIT = f"{PREDICT}```run\nbefore: [{BEFORE}]\ndo: [{REST}]\n```\n"
TRY = f"""\
```try
ask: "And now?"
before: [{BEFORE}]
options:
  - {{ id: back, text: "Restart", do: [restart A],
      expect: "ever(leader == A) and node(A).up", why: "Yes.", solves: true }}
  - {{ id: idle, text: "Wait", do: [wait 1s], expect: "not node(A).up", why: "No." }}
```
"""


def library_with(folder: Path, blocks: str, later: str = ""):
    folder.mkdir(exist_ok=True)
    return small_lesson.library(folder, f"{FRONT}## bet: Bet\n```scene\nuse: plain\n```\n{blocks}{later}")


def opened(library, step="bet", place=None) -> LessonPlay:
    lesson = library.lessons["small"]
    return LessonPlay(Start(lesson="small", step=step, place=place), lesson, lesson.step(step), library)


def played(play: LessonPlay, *lines: str) -> LessonPlay:
    for line in lines:
        play.command(f"lesson {line}")
    while play.session.act is not None:
        play.step()
    return play


def test_a_step_rests_on_its_premise_with_its_question_open(tmp_path):
    play = opened(library_with(tmp_path, SPLIT))
    assert play.state["nodes"]["A"]["state"] == "dead"
    assert play.session.plan.is_paused
    assert play.lesson["playing"] is None
    assert not play.lesson["has_played"]
    assert play.lesson["questions"]["bet"]["open"]
    assert not play.session.memory.measured


def test_a_split_run_is_the_same_run_and_keeps_its_results(tmp_path):
    libraries = library_with(tmp_path / "whole", WHOLE), library_with(tmp_path / "split", SPLIT)
    whole, split = (played(opened(each), 'answer bet "one"', "run bet") for each in libraries)
    assert split.session.memory.measured == whole.session.memory.measured == {"bet": {"run:bet": 2}}
    assert (split.now_us, split.event_count) == (whole.now_us, whole.event_count)
    assert split.lesson["questions"]["bet"]["replays"] == whole.lesson["questions"]["bet"]["replays"] != {}
    assert [each.held for _, each in split.expectations] == [True]
    first, second = (digests_of(each.scenes, each.lessons["small"]) for each in libraries)
    assert first == second


def test_the_button_goes_on_in_the_same_run_and_then_starts_from_the_premise_again(tmp_path):
    library = library_with(tmp_path, SPLIT)
    play, request = played(opened(library), 'answer bet "two"'), LessonRequest("run", run="bet")
    assert plan(library, request, play, {}).start is None
    assert plan(library, request, played(play, "run bet"), {}).start is not None


def test_a_later_step_continues_the_whole_run(tmp_path):
    play = opened(library_with(tmp_path, SPLIT, "## after: After\nLook.\n"), "after")
    assert len(play.state["operations"]) == 2


def test_a_slide_asks_on_the_premise_and_its_run_begins_there(tmp_path):
    library = library_with(tmp_path, SPLIT)
    lesson = library.lessons["small"]
    (span,) = finish(LessonRuns(library, lesson).stage("run:bet").make()).spans
    assert span.first[0].run.end_us == opened(library).now_us > 0


def test_each_try_goes_on_from_the_premise_that_its_step_shows(tmp_path):
    library = library_with(tmp_path, TRY)
    for place in (None, "item:back"):
        assert opened(library, place=place).state["nodes"]["A"]["state"] == "dead"
    assert played(opened(library, place="item:back"), "sentence back").session.memory.items == {"back": True}


@pytest.mark.parametrize(
    ("blocks", "says"),
    [
        ("```run\nset: { nodes: 5 }\nbefore: [kill A]\ndo: [wait 1s]\n```\n", "step's own run"),
        (
            f"{SPLIT}```run\nid: other\ndo: [wait 1s]\n```\n".replace(
                "run: bet,", "run: bet, versus: other,"
            ),
            "other runs",
        ),
        (f"{small_lesson.DO}{SPLIT}", "task"),
    ],
)
def test_a_premise_that_would_change_another_run_is_refused(blocks, says):
    with pytest.raises(CommandRefused, match=says):
        small_lesson.lesson(f"{FRONT}## bet: Bet\n{blocks}")


@pytest.mark.parametrize(
    ("run", "is_warned"),
    [(WHOLE, True), (SPLIT, False), (WHOLE.replace("do: [", "before: []\ndo: ["), False)],
)
def test_the_check_warns_of_a_question_on_an_untouched_cluster(tmp_path, run, is_warned):
    library = library_with(tmp_path, run)
    _, findings = play_lesson(library, library.lessons["small"])
    assert [each.rule for each in findings if "untouched" in each.says] == [ADVICE] * is_warned
