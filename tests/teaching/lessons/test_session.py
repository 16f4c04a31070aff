"""Lesson sessions: goals checked after every event, and predictions measured in the learner's own run."""

from __future__ import annotations

from pathlib import Path

import pytest

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons import results
from server.teaching.lessons.blocks.questions import Tolerance
from server.teaching.lessons.carry_over import carried_over
from server.teaching.lessons.loader import read_lesson
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.requests import start_of
from tests.support.lesson_sessions import at_the_bet, document, opened, play_on, question
from tests.support.small_lesson import INTERVIEW, PREDICT, RUN, SMALL, library


@pytest.fixture
def play(tmp_path: Path) -> LessonPlay:
    """Return the run of the lesson's first step."""
    return opened(library(tmp_path))


def held(play: LessonPlay) -> list[bool]:
    return [clause["held"] for clause in document(play)["goal"]["clauses"]]


# --- goals ---------------------------------------------------------------------------------------


def test_each_clause_has_its_own_truth(play: LessonPlay) -> None:
    """Each clause of a goal is judged separately, and the goal is reached once they all hold together."""
    assert held(play) == [False, False, True]
    play.command("latency all 1s")
    play.command("write x 1")
    play_on(play, 0.8)
    assert held(play) == [True, False, True]
    # An `always` clause holds from the start but isn't counted until the goal is reached.
    assert [each["keeps"] for each in document(play)["goal"]["clauses"]] == [False, False, True]
    assert document(play)["goal"]["held"] == 1
    assert not document(play)["goal"]["reached"]
    play_on(play, 2)
    assert held(play) == [True, True, True]
    assert document(play)["goal"]["reached"]
    assert document(play)["done"] == ["look"]


def test_the_document_is_the_same_until_something_changes(play: LessonPlay) -> None:
    """The lesson document stays the same object until its content changes."""
    before = play.lesson
    play_on(play, 5)
    assert play.lesson is before
    play.command("write x 1")
    play_on(play, 3)
    assert play.lesson is not before


def test_a_broken_promise_stays_broken(tmp_path: Path) -> None:
    """An `always` clause stays broken even if its condition holds again later."""
    play = opened(library(tmp_path, SMALL.replace("forbid: [kill]\n", "")))
    play.command("kill A")
    play.command("restart A")
    play_on(play, 1)
    clause = document(play)["goal"]["clauses"][2]
    assert (clause["held"], clause["broken"]) == (False, True)


def test_a_goal_once_reached_stays_reached(play: LessonPlay) -> None:
    """A goal stays reached even if one of its clauses no longer holds."""
    play.command("write x 1")
    play_on(play, 3)
    play.command("cut A B")
    play.command("write x 2")
    play_on(play, 2)
    assert held(play)[1] is False
    assert document(play)["goal"]["reached"]


def test_a_forbidden_command_is_refused(play: LessonPlay) -> None:
    """A command that the step forbids is refused and changes nothing."""
    with pytest.raises(CommandRefused, match="You can't use kill in this step"):
        play.command("kill A")
    assert play.state["nodes"]["A"]["state"] == "up"


def test_exploring_judges_nothing_and_forbids_nothing(play: LessonPlay) -> None:
    """Exploring freely removes the step's goal and allows its forbidden commands."""
    play.command("lesson explore")
    assert document(play)["goal"] is None
    assert document(play)["place"] == "explore"
    play.command("kill A")
    assert play.state["nodes"]["A"]["state"] == "dead"


def test_a_wrong_path_is_recognised_after_a_moment(play: LessonPlay) -> None:
    """A wrong approach gets a nudge after a short delay; correcting it removes the nudge."""
    play.command("read x")
    assert document(play)["nudge"] is None
    play_on(play, 1.5)
    assert document(play)["nudge"] == {
        "id": "reading",
        "says": "A read changes nothing.",
        "misconception": "M-REPL-INSTANT",
    }
    play.command("write x 1")
    play_on(play, 1.5)
    assert document(play)["nudge"] is None


@pytest.mark.parametrize(
    ("clause", "moments"),
    [
        ('held: { for: 2s, that: "node(B).state == paused" }', [False, True, False]),
        ('order: [ "node(B).state == paused", "node(B).up" ]', [False, False, True]),
        ('ever: "node(B).state == paused"', [True, True, True]),
        ('now: "node(B).state == paused"', [True, True, False]),
        ('always: "node(B).state != paused"', [False, False, False]),
    ],
)
def test_every_kind_of_clause(tmp_path: Path, clause: str, moments: list[bool]) -> None:
    """Each kind of clause is judged right after B is paused, 3 s later and after B is resumed."""
    text = SMALL.replace('ever: "acknowledged >= 1"', clause)
    play = opened(library(tmp_path, text))
    found = []
    play.command("pause B")
    found.append(held(play)[0])
    play_on(play, 3)
    found.append(held(play)[0])
    play.command("resume B")
    found.append(held(play)[0])
    assert found == moments


def test_a_goal_can_come_too_late(tmp_path: Path) -> None:
    """A goal with a `within` limit isn't reached if its clauses only hold after that time."""
    play = opened(library(tmp_path, SMALL.replace("forbid: [kill]", "within: 1s")))
    play_on(play, 2)
    play.command("write x 1")
    play_on(play, 3)
    assert held(play) == [True, True, True]
    goal = document(play)["goal"]
    assert (goal["late"], goal["reached"]) == (True, False)


def test_any_clause_is_enough_where_the_step_says_so(tmp_path: Path) -> None:
    """A goal with `need: any` is reached as soon as one clause holds."""
    text = SMALL.replace("forbid: [kill]", "need: any").replace(
        '  - { id: alive, text: "A never died", always: "node(A).up" }\n', ""
    )
    play = opened(library(tmp_path, text))
    play.command("write x 1")
    play_on(play, 0.7)
    assert document(play)["goal"]["reached"]


# --- hints and show me -----------------------------------------------------------------------------


def test_hints_come_one_at_a_time(play: LessonPlay) -> None:
    """Hints are revealed one at a time until there are none left."""
    assert (document(play)["hints"], document(play)["hints_left"]) == ([], 2)
    play.command("lesson hint")
    assert (document(play)["hints"], document(play)["hints_left"]) == (["Write."], 1)
    play.command("lesson hint")
    with pytest.raises(CommandRefused, match="no more hints"):
        play.command("lesson hint")


def test_show_me_plays_the_solution(play: LessonPlay) -> None:
    """*Show me* plays the solution line by line and refuses other commands until it has finished."""
    play.command("lesson show")
    playing = document(play)["playing"]
    assert playing["kind"] == "show"
    assert [line["done"] for line in playing["lines"]] == [True, False]
    with pytest.raises(CommandRefused, match="still running"):
        play.command("write y 1")
    play_on(play, 3.1)
    assert document(play)["playing"] is None
    assert document(play)["goal"]["reached"]
    assert document(play)["goal"]["shown"]


# --- predictions -----------------------------------------------------------------------------------


def test_an_experiment_waits_for_the_prediction(tmp_path: Path) -> None:
    """An experiment stays locked until the learner has answered its question."""
    play = at_the_bet(tmp_path)
    assert document(play)["runs"] == {"bet": "locked", "apart": "ready"}
    with pytest.raises(CommandRefused, match="Answer this question first: How many followers"):
        play.command("lesson run bet")
    play.command('lesson answer bet "both"')
    assert document(play)["runs"]["bet"] == "ready"


FOLLOW_UP = """\
```run
id: after
text: "One more"
do: [ "write y 2", "wait 1s" ]
```
"""


def test_a_follow_up_can_run_in_a_step_that_rests_on_a_premise(tmp_path):
    first = RUN.replace("```run\n", '```run\nbefore: ["wait 1s"]\n')
    play = opened(library(tmp_path, SMALL.replace(RUN, first + FOLLOW_UP)), "bet")
    play.command('lesson answer bet "both"')
    play.command("lesson run bet")
    play_on(play, 6)
    assert play.may_measure("after")


def test_a_follow_up_waits_for_the_experiment_that_answers_the_question(tmp_path: Path) -> None:
    """A follow-up experiment only runs after the one it builds on, and repeating it needs both again."""
    text = SMALL.replace(RUN, RUN.replace("```run\n", '```run\nid: first\ntext: "One write"\n') + FOLLOW_UP)
    play = at_the_bet(tmp_path, text.replace("run: bet", "run: first"))
    play.command('lesson answer bet "both"')
    assert document(play)["runs"] == {"first": "ready", "after": "later", "apart": "ready"}
    with pytest.raises(CommandRefused, match="Run “One write” first: this one follows on from it"):
        play.command("lesson run after")
    for name in ("first", "after"):
        play.command(f"lesson run {name}")
        play_on(play, 6)
    assert document(play)["runs"]["after"] == "done"
    assert play.state["nodes"]["A"]["replicas"][0]["store"]["y"]["value"] == "2"
    with pytest.raises(CommandRefused, match="Run “One write” first"):
        play.command("lesson run after")


def test_the_truth_is_measured_from_the_learners_run(tmp_path: Path) -> None:
    """A prediction is judged by what happened in the learner's run, and can't be changed afterwards."""
    play = at_the_bet(tmp_path)
    play.command('lesson answer bet "both"')
    assert question(play)["result"] is None
    play.command('lesson answer bet "none"')
    play.command('lesson answer bet "both"')
    play.command("lesson run bet")
    assert document(play)["runs"]["bet"] == "playing"
    play_on(play, 6)
    result = question(play)["result"]
    assert (result["happened"], result["right"], result["correct"]) == ("None yet", False, ["none"])
    assert result["says"] == "It must travel."
    assert result["options"]["both"]["show"] is True
    assert document(play)["runs"]["bet"] == "done"
    assert document(play)["explains"] == [True]
    with pytest.raises(CommandRefused, match="already seen the right answer"):
        play.command('lesson answer bet "none"')


def test_a_question_can_be_passed_over(tmp_path: Path) -> None:
    """A prediction can be skipped, but then the step doesn't count as done. A quiz can't be skipped."""
    play = at_the_bet(tmp_path)
    play.command("lesson answer bet null")
    assert document(play)["runs"]["bet"] == "ready"
    assert question(play) == {"answer": None, "open": True, "result": None, "proof": None, "replays": {}}
    play.command("lesson run bet")
    play_on(play, 6)
    result = question(play)["result"]
    assert (result["happened"], result["right"], result["correct"]) == ("None yet", None, ["none"])
    assert result["says"] == "You skipped this question."
    assert (question(play)["answer"], question(play)["open"]) == (None, False)
    assert document(play)["explains"] == [True]
    with pytest.raises(CommandRefused, match="one of at-once, after"):
        play.command("lesson answer later null")
    play.command('lesson answer later "after"')
    assert "bet" not in document(play)["done"]


def test_a_run_that_went_another_way_is_not_called_wrong(tmp_path: Path) -> None:
    """If the learner's run matches none of the options, the feedback says so and judges no answer wrong."""
    play = at_the_bet(tmp_path, SMALL.replace('match: "x == 0"', 'match: "x == 9"'))
    play.command('lesson answer bet "none"')
    play.command("lesson run bet")
    play_on(play, 6)
    result = question(play)["result"]
    assert (result["happened"], result["right"]) == (None, None)
    assert "didn't match any of the answers" in result["says"]


def test_a_quiz_answers_at_once_until_it_is_right(tmp_path: Path) -> None:
    """A quiz gives feedback immediately and stays open until the answer is right."""
    play = at_the_bet(tmp_path)
    play.command('lesson answer later "at-once"')
    assert question(play, "later")["result"]["right"] is False
    play.command('lesson answer later "after"')
    assert question(play, "later")["result"]["says"] == "You saw it."
    assert question(play, "later")["open"] is False


@pytest.mark.parametrize(
    ("tolerance", "covered", "missed"),
    [
        (Tolerance(0, False), [50], [49, 51]),
        (Tolerance(2, False), [48, 52], [47, 53]),
        (Tolerance(20, True), [40, 60], [39, 61]),
    ],
)
def test_a_number_may_be_off_by_its_tolerance(
    tolerance: Tolerance, covered: list[float], missed: list[float]
) -> None:
    """A tolerance is a distance or a percentage of the measured number; its ends count."""
    assert [tolerance.covers(answer, 50) for answer in covered] == [True] * len(covered)
    assert [tolerance.covers(answer, 50) for answer in missed] == [False] * len(missed)


def test_a_number_with_a_known_mistake_is_explained(tmp_path: Path) -> None:
    """A numeric question opens after its experiment, explains a known mistake and keeps its result."""
    found = library(tmp_path)
    lesson = found.lessons["small"]
    step = lesson.step("again")
    assert step is not None
    play = LessonPlay(start_of(lesson, step, {}, "run:apart"), lesson, step, found)
    assert document(play)["goal"] is None
    assert play.state["settings"]["latency"] == 1_000_000
    with pytest.raises(CommandRefused, match="Try it first: this question asks what you saw"):
        play.command("lesson answer seen 3")
    play.command("lesson run apart")
    play_on(play, 5)
    play.command("lesson answer seen 3")
    result = question(play, "seen")["result"]
    assert (result["right"], result["says"]) == (False, "Copies send no OK to clients.")
    memory = play.session.memory.as_json()
    again = opened(found, "again", start_of(lesson, step, memory))
    assert question(again, "seen")["result"]["right"] is False


@pytest.mark.parametrize(
    ("line", "says"),
    [
        ('answer nothing "none"', "There's no question called nothing. Questions here: bet, later, seen."),
        ('answer bet "nobody"', "The answer must be one of none, both."),
        ("answer bet 3", "one of none, both"),
        ("answer bet {", "isn't valid JSON"),
        ("run apart", "This step has no experiment called apart"),
        ("step look", "doesn't continue this run"),
        ("step nowhere", "doesn't continue this run"),
        ("sentence x", "has no sentence called x"),
        ("show", "has no solution to show"),
        ("dance", "Lessons have no action called dance"),
    ],
)
def test_what_does_not_fit_is_refused_in_a_sentence(tmp_path: Path, line: str, says: str) -> None:
    """An invalid lesson action is refused with an explanation and changes nothing."""
    play = at_the_bet(tmp_path)
    before = document(play)
    with pytest.raises(CommandRefused) as refusal:
        play.command(f"lesson {line}")
    assert says in str(refusal.value)
    assert document(play) == before


# --- every way of measuring ------------------------------------------------------------------------

WAYS = {
    "change": ('change: "node(A).last_index"', "x == 2", "2"),
    "most": ('most: "lag(B)"', "x == 1", "1"),
    "least": ('least: "node(A).last_index"', "x == 1", "1"),
    "lasted": ('lasted: "node(C).state == paused"', "x == 2s", "2 s"),
    "first": ('first: "node(C).state == paused"', "x == 3s", "3 s"),
    "values": ('values: "node(C).state"', 'x == "up, paused, up"', "up, paused, up"),
    "answers": ('answers: "key == x"', 'x == "1, 7, 8"', "1, 7, 8"),
    "probe at": ('probe: "time", at: "node(C).state == paused"', "x > 2s", None),
    "truth": ('probe: "ever(node(C).state == paused)"', "x", "yes"),
    "node": ('probe: "leader"', "x == A", "A"),
}
SCRIPT = (
    '[ "write x 7", "read x from A", "wait 2s", "read x", "wait 1s", "pause C", "write x 8", "wait 2s", '
    '"resume C", "read x", "wait 4s" ]'
)


@pytest.mark.parametrize("way", WAYS)
def test_every_way_of_measuring(tmp_path: Path, way: str) -> None:
    """Each kind of measurement covers only its own experiment and ignores what happened before it."""
    measure, match, said = WAYS[way]
    text = SMALL.replace('probe: "2 - lag(B) - lag(C)"', measure)
    text = text.replace('match: "x == 0"', f"match: '{match}'").replace(
        'match: "x > 0"', "match: 'x == none'"
    )
    text = text.replace(RUN, f"```run\ndo: {SCRIPT}\n```\n")
    play = at_the_bet(tmp_path, text)
    play.command("read x")
    play_on(play, 3)
    play.command('lesson answer bet "none"')
    play.command("lesson run bet")
    play_on(play, 20)
    result = question(play)["result"]
    (asked,) = (each for each in play.session.lesson.questions() if each.id == "bet")
    assert asked.measure is not None
    value = results.said(asked.measure, asked, play.session.memory.measured)
    if said is not None:
        assert value == said
    assert result["correct"] == ["none"], value


def test_an_order_is_measured_by_what_came_first(tmp_path: Path) -> None:
    """An order question is judged by the order in which its options' conditions came true."""
    text = SMALL.replace(
        PREDICT,
        """```predict
ask: "In which order?"
kind: order
measure: { run: bet }
options:
  - { id: ok, text: "OK", when: "last_write.ok and last_write.key == y" }
  - { id: stored, text: "Stored", when: "node(A).last_index == 2" }
```
""",
    ).replace(RUN, '```run\ndo: [ "write y 1", "wait 4s" ]\n```\n')
    play = at_the_bet(tmp_path, text)
    with pytest.raises(CommandRefused, match="in order: ok, stored"):
        play.command('lesson answer bet ["ok"]')
    play.command('lesson answer bet ["stored", "ok"]')
    play.command("lesson run bet")
    play_on(play, 5)
    result = question(play)["result"]
    assert (result["right"], result["happened"]) == (True, "Stored, then OK")


def test_two_runs_can_be_compared(tmp_path: Path) -> None:
    """A question with `versus` also takes its measurement in the run it's compared with."""
    text = SMALL.replace(
        'measure: { run: apart, probe: "acknowledged" }\nmatch: "x == 1"',
        'measure: { run: apart, probe: "acknowledged", versus: bet }\nmatch: "x == 1"',
    )
    play = at_the_bet(tmp_path, text)
    play.command('lesson answer bet "none"')
    play.command("lesson run bet")
    play_on(play, 6)
    measured = play.session.memory.measured
    assert measured["seen"] == {"run:bet": 1}


# --- opening ---------------------------------------------------------------------------------------


def test_a_jump_into_the_middle_plays_what_leads_there(tmp_path: Path) -> None:
    """Jumping to a later step plays the earlier solutions without marking those steps as done."""
    play = opened(library(tmp_path), "bet")
    assert play.state["nodes"]["B"]["replicas"][0]["log"]
    assert document(play)["done"] == []
    assert document(play)["step"] == "bet"
    play.command('lesson answer bet "none"')
    play.command("lesson run bet")
    play_on(play, 6)
    assert question(play)["result"]["right"] is True


def test_a_prediction_that_was_jumped_over_waits_for_its_run(tmp_path: Path) -> None:
    """A later step plays the experiment to set its scene, but the learner hasn't seen it."""
    found = library(tmp_path, SMALL.replace("use: plain\nspeed: 0.5", "speed: 0.5"))
    memory = opened(found, "again").session.memory
    assert "bet" in memory.measured
    lesson = found.lessons["small"]
    play = opened(found, "bet", start_of(lesson, lesson.step("bet"), memory.as_json()))
    play.command('lesson answer bet "both"')
    assert question(play)["result"] is None
    play.command('lesson answer bet "none"')
    play.command("lesson run bet")
    play_on(play, 6)
    assert question(play)["result"]["right"] is True


def test_a_refutation_is_played(tmp_path: Path) -> None:
    """The run that refutes a wrong option plays to its end, and all its expectations hold."""
    found = library(tmp_path)
    lesson = found.lessons["small"]
    step = lesson.step("bet")
    assert step is not None
    play = LessonPlay(start_of(lesson, step, {}, "show:bet.both"), lesson, step, found)
    play.command("lesson refute bet.both")
    assert document(play)["playing"]["kind"] == "refute"
    play_on(play, 6)
    assert document(play)["playing"] is None
    assert all(each.held for _, each in play.expectations)


def test_what_breaks_off_says_why(tmp_path: Path) -> None:
    """An experiment stops without a result if a command fails, and names that command."""
    play = at_the_bet(tmp_path, SMALL.replace('do: [ "write y 1"', 'do: [ "kill B", "write y 1"'))
    play.command("kill B")
    play.command('lesson answer bet "none"')
    play.command("lesson run bet")
    assert document(play)["playing"] is None
    assert "kill B" in document(play)["stopped"]
    assert question(play)["result"] is None


# --- sentences of an interview answer ------------------------------------------------------------


def test_a_sentence_tells_what_its_run_measured(tmp_path: Path) -> None:
    """A sentence in an interview answer reports what its run measured, and keeps that when reopened."""
    question = read_lesson(INTERVIEW, "ask.md", "interview")
    step = question.steps[0]
    play = LessonPlay(start_of(question, step, {}, "item:one"), question, step, library(tmp_path))
    assert document(play)["items"] == {"one": None}
    play.command("lesson sentence one")
    play_on(play, 3)
    says = "`A` took `1` write."
    told = {"held": True, "says": says, "number": None, "why": None, "solves": False}
    assert document(play)["items"] == {"one": told}
    kept = start_of(question, step, play.memory)
    again = LessonPlay(kept, question, step, library(tmp_path))
    assert document(again)["items"] == document(play)["items"]


def test_values_without_digests_dont_fill_a_rewritten_sentence(tmp_path: Path) -> None:
    """The second release's values were measured for other words than a sentence with a `number` has."""
    stored = {"items": {"one": True}, "values": {"one": ["A", "1"]}}
    rewritten = INTERVIEW.replace("measured:", 'number: "{lost} writes"\n    measured:')
    kept = [
        carried_over(library(tmp_path), read_lesson(text, "ask.md", "interview"), stored).items
        for text in (INTERVIEW, rewritten)
    ]
    assert kept == [{"one": True}, {}]
