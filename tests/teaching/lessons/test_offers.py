"""Test which commands a lesson step allows, when its explanations appear and how fast it plays."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.requests import LessonRequest, plan
from tests.support.lesson_sessions import document, opened, play_on, says
from tests.support.small_lesson import SMALL, library

KEPT = SMALL.replace("## look: Look\n", "## look: Look\n```scene\nlock: [kill, set replication]\n```\n")
ONLY = SMALL.replace("## look: Look\n", "## look: Look\n```scene\nonly: [write, read]\n```\n")


def test_what_a_step_keeps_for_later_is_refused(tmp_path: Path) -> None:
    """A step refuses the commands and settings it locks, however they're typed, and allows all others."""
    play = opened(library(tmp_path, KEPT))
    assert document(play)["offers"] == {"lock": ["kill", "set replication"], "only": None}
    for text in ("kill A", "KILL leader", "crash A;", "set  replication quorum", "replication=sync"):
        with pytest.raises(CommandRefused, match="in this step yet"):
            play.command(text)
    play.command("set failover manual")
    play.command("pause B")


def test_a_list_of_nodes_is_checked_node_by_node(tmp_path: Path) -> None:
    """A node that a step protects can't be killed together with another one."""
    play = opened(library(tmp_path, KEPT.replace("lock: [kill,", "lock: [pause A,")))
    with pytest.raises(CommandRefused, match="You can't use pause A"):
        play.command("freeze B, A")
    play.command("freeze B, C")


def test_what_a_task_refuses_is_told_to_the_page(tmp_path: Path) -> None:
    """The page is told which commands a task locks, and that there are none when exploring freely."""
    play = opened(library(tmp_path))
    assert document(play)["rules"] == {"lock": ["kill"], "only": None}
    play.command("lesson explore")
    assert document(play)["rules"] is None


def test_another_lesson_goes_at_the_speed_of_time(tmp_path: Path) -> None:
    """Opening a lesson sets the playback speed to real time."""
    found = library(tmp_path)
    request = LessonRequest(action="open", lesson="small")
    assert plan(found, request, None, {}).speed == 1.0


def test_a_step_may_offer_a_few_commands_only(tmp_path: Path) -> None:
    """A step can allow only a few commands and refuse all others."""
    play = opened(library(tmp_path, ONLY))
    assert document(play)["offers"] == {"lock": [], "only": ["write", "read"]}
    play.command("read x")
    with pytest.raises(CommandRefused, match="You can't use pause in this step yet"):
        play.command("pause B")


def test_who_explores_has_everything(tmp_path: Path) -> None:
    """Exploring freely unlocks every command. A step without a task hides controls but refuses no command."""
    play = opened(library(tmp_path, ONLY))
    play.command("lesson explore")
    assert document(play)["offers"] is None
    play.command("pause B")
    play = opened(library(tmp_path, ONLY), "bet")
    assert document(play)["offers"] == {"lock": [], "only": []}
    play.command("pause B")


@pytest.mark.slow
def test_the_solution_must_be_among_the_controls(tmp_path: Path) -> None:
    """The lesson check reports a step that hides the controls its solution or a misfire needs."""
    found = says(tmp_path, ONLY.replace("only: [write, read]", "only: [read]"))
    assert "look: the solution uses write, whose controls the step hides." in found
    found = says(tmp_path, ONLY.replace("only: [write, read]", "lock: [read]"))
    assert "look: the misfire of reading uses read, whose controls the step hides." in found
    assert says(tmp_path, ONLY) == []


@pytest.mark.slow
def test_a_goal_that_waiting_makes_impossible_is_caught(tmp_path: Path) -> None:
    """The lesson check reports a goal that can't be reached any more after 60 s of waiting."""
    late = SMALL.replace(
        'now: "node(A).last_index >= 1 and', 'now: "time < 50s and node(A).last_index >= 1 and'
    )
    assert any("doesn't reach the goal after 60 s of waiting" in each for each in says(tmp_path, late))


def test_what_explains_waits_for_what_stands_before_it(tmp_path: Path) -> None:
    """An explanation stays hidden until the goal of its step is reached."""
    told = "```explain\ntext: So it is.\n```\n"
    text = SMALL.replace("## bet: Bet\n", f"{told}## bet: Bet\n")
    play = opened(library(tmp_path, text))
    assert document(play)["explains"] == [False]
    play.command("write x 1")
    play_on(play, 3)
    assert document(play)["explains"] == [True]


def test_an_explanation_of_two_experiments_waits_for_both(tmp_path: Path) -> None:
    """An explanation that follows two experiments stays hidden until both have run."""
    more = '```run\nid: more\ndo: [ "wait 1s" ]\n```\n```explain'
    play = opened(library(tmp_path, SMALL.replace("```explain", more, 1)), "bet")
    play.command("lesson answer bet " + json.dumps("none"))
    play.command("lesson run bet")
    play_on(play, 10)
    assert document(play)["questions"]["bet"]["result"] is not None
    assert document(play)["explains"] == [False]
    play.command("lesson run more")
    play_on(play, 10)
    assert document(play)["explains"] == [True]


def test_the_speed_of_a_step_ends_with_it(tmp_path: Path) -> None:
    """A speed set by a step ends with that step; otherwise, the learner's choice is kept."""
    found = library(tmp_path, SMALL + "\n## calm: Calm\nLook.\n\n```scene\nuse: plain\n```\n")
    on = LessonRequest(action="next")
    slow = opened(found, "again")
    assert plan(found, on, slow, {}).speed == 1.0
    assert plan(found, LessonRequest(action="open", lesson="small", step="look"), slow, {}).speed == 1.0
    assert (
        plan(found, LessonRequest(action="open", lesson="small", step="calm"), opened(found), {}).speed
        is None
    )
    assert (
        plan(found, LessonRequest(action="open", lesson="small", step="again"), opened(found), {}).speed
        == 0.5
    )


def test_a_verdict_gives_the_value_in_a_sentence(tmp_path: Path) -> None:
    """A question's result gives the measured value in the sentence that its author wrote."""
    means = 'probe: "2 - lag(B) - lag(C)", means: "Followers with a copy: {x}."'
    play = opened(library(tmp_path, SMALL.replace('probe: "2 - lag(B) - lag(C)"', means)), "bet")
    play.command("lesson answer bet " + json.dumps("none"))
    play.command("lesson run bet")
    play_on(play, 10)
    assert document(play)["questions"]["bet"]["result"]["detail"] == "Followers with a copy: 0."
