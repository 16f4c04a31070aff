"""Test what ties a lesson to its run: still steps, proofs, replays and settings to try."""

from __future__ import annotations

from pathlib import Path

import pytest

from server.teaching.lessons.library import Library
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.requests import LessonRequest, plan, start_of
from tests.support.lesson_sessions import at_the_bet, document, opened, play_on, question, says
from tests.support.small_lesson import PREDICT, SMALL, library

REPLAY = 'replay: { from: "node(A).last_index == 2", until: "lag(B) == 0" }\n    show:'
PROVED = SMALL.replace("options:\n  - { id: none", "proof: log:B:2\noptions:\n  - { id: none", 1).replace(
    "show:", REPLAY, 1
)
STILL = SMALL.replace(PREDICT, "```scene\nstill: true\n```\n" + PREDICT)
TRY = """\
```try
ask: "Which one waits?"
repeat: [apart]
options:
  - id: no
    text: "This one"
    set: { replication: async }
    expect: "last_write.latency < 1s"
    measured: "{last_write.latency}"
    why: "It answers at once."
    mis: M-REPL-INSTANT
  - id: yes
    text: "That one"
    set: { replication: sync, latency: 3s }
    expect: "last_write.pending"
    measured: "{acknowledged}"
    why: "It waits."
    solves: true
```
"""


def test_a_verdict_has_its_proof_only_in_the_run_that_gave_it(tmp_path: Path) -> None:
    """The proof and the replay appear once the experiment has run, and not in another run."""
    play = at_the_bet(tmp_path, PROVED)
    play.command('lesson answer bet "both"')
    assert (question(play)["proof"], question(play)["replays"]) == (None, {})
    play.command("lesson run bet")
    play_on(play, 6)
    assert question(play)["proof"] == "log:B:2"
    replay = question(play)["replays"]["both"]
    assert 0 < replay["start_us"] < replay["end_us"] <= play.now_us
    session = play.session
    again = LessonPlay(
        start_of(session.lesson, session.step, play.memory), session.lesson, session.step, play.library
    )
    assert question(again)["result"] == question(play)["result"]
    assert (question(again)["proof"], question(again)["replays"]) == (None, {})


def test_a_replay_that_never_happens_is_reported(tmp_path: Path) -> None:
    """The lesson check reports a replay whose end doesn't follow its beginning."""
    assert says(tmp_path, PROVED.replace('until: "lag(B) == 0"', 'until: "leader == C"')) == [
        "bet.both: on every seed, its replay doesn't happen in this order: "
        "node(A).last_index == 2 · leader == C"
    ]


def test_an_experiment_in_a_still_step_always_begins_at_the_same_moment(tmp_path: Path) -> None:
    """If time has passed in a still step, its experiment gets a new run. Other steps go on in theirs."""
    for text, is_new in ((STILL, True), (SMALL, False)):
        found = library(tmp_path, text)
        play = opened(found, "bet")
        play.command('lesson answer bet "none"')
        run = LessonRequest(action="run", run="bet")
        assert plan(found, run, play, {}).start is None
        play_on(play, 1)
        assert (plan(found, run, play, {}).start is not None) == is_new


def tried(found: Library, name: str, memory: dict[str, object]) -> LessonPlay:
    """Try a setting to the end and return its run."""
    lesson = found.lessons["small"]
    step = lesson.step("more")
    assert step is not None
    play = LessonPlay(start_of(lesson, step, memory, f"item:{name}"), lesson, step, found)
    play.command(f"lesson sentence {name}")
    play_on(play, 6)
    return play


def test_settings_are_tried_until_one_does_what_is_asked(tmp_path: Path) -> None:
    """Each setting is tried in the same experiment, and the step is done once the right one was."""
    found = library(tmp_path, f"{SMALL}\n## more: More\n{TRY}")
    assert found.broken == []
    play = tried(found, "no", {})
    assert document(play)["items"]["no"]["why"] == "It answers at once."
    assert "more" not in document(play)["done"]
    play = tried(found, "yes", play.memory)
    assert document(play)["items"]["no"]["held"]
    told = {"held": True, "says": "`0`", "number": None, "why": "It waits.", "solves": True}
    assert document(play)["items"]["yes"] == told
    assert "more" in document(play)["done"]


def test_a_try_can_begin_with_commands_of_its_own(tmp_path: Path) -> None:
    """An option's own commands are played before the experiments."""
    text = TRY.replace("set: { replication: async }", 'do: [ "write z 9", "wait until last_write.ok" ]')
    play = tried(library(tmp_path, f"{SMALL}\n## more: More\n{text}"), "no", {})
    assert play.facts().operations()[0]["key"] == "z"
    assert len(play.facts().operations()) > 1


def test_a_setting_is_tried_in_the_scene_of_its_step(tmp_path: Path) -> None:
    """A try begins with its step's scene. It may play commands of its own, its option's first."""
    scene = "```scene\nuse: plain\nset: { latency: 1s }\ndo: [ write y 7, wait 5s ]\n```\n"
    own = TRY.replace("repeat: [apart]", "do: [ write x 1, wait 5s ]").replace(", latency: 3s", "")
    own = own.replace('"last_write.pending"', '"last_write.latency > 2s"')
    own = own.replace(
        "set: { replication: sync }", "set: { replication: sync }\n    do: [ write x 0, wait 5s ]"
    )
    found = library(tmp_path, f"{SMALL}\n## more: More\n{scene}{own}")
    assert found.broken == []
    play = tried(found, "yes", {})
    play_on(play, 6)
    assert (play.facts().stored("C", "y"), play.facts().stored("C", "x")) == ("7", "1")
    assert document(play)["items"]["yes"]["held"]
    assert [play.facts().op(number)["value"] for number in (1, 2, 3)] == ["7", "0", "1"]
    other = tried(found, "no", {}).facts()
    assert [other.op(number)["value"] for number in (1, 2)] == ["7", "1"]


@pytest.mark.parametrize(
    ("before", "after", "fault"),
    [
        ("    solves: true\n", "", "one option must do what's asked"),
        ("repeat: [apart]", "repeat: [part]", "there is no run block 'part'"),
        ("repeat: [apart]\n", "", "list the experiments that each try plays"),
    ],
)
def test_settings_without_a_solution_or_an_experiment_are_refused(
    tmp_path: Path, before: str, after: str, fault: str
) -> None:
    """The file must say which setting is right and what is played."""
    found = library(tmp_path, f"{SMALL}\n## more: More\n{TRY.replace(before, after)}")
    assert [fault in each.says for each in found.broken] == [True]


@pytest.mark.slow
def test_a_claim_about_a_setting_is_measured(tmp_path: Path) -> None:
    """The lesson check plays every setting and reports a claim that doesn't hold."""
    text = f"{SMALL}\n## more: More\n{TRY}"
    assert says(tmp_path, text) == []
    assert says(tmp_path, text.replace('"last_write.latency < 1s"', '"last_write.latency > 1s"')) == [
        "no: on every seed, this doesn't hold: last_write.latency > 1s"
    ]


def test_a_place_that_no_diagram_has_is_refused(tmp_path: Path) -> None:
    """A proof must name something that the diagram draws."""
    found = library(tmp_path, PROVED.replace("log:B:2", "log:B"))
    assert "isn't a place on the diagram" in found.broken[0].says
