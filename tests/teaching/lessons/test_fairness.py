"""Test the rules for fair questions, and that guessing doesn't pay in the questions that we ship."""

from __future__ import annotations

import io
import json
from pathlib import Path

import pytest

from server.teaching.lessons.check import command
from server.teaching.lessons.check.fairness import unfair_questions
from server.teaching.lessons.check.guessing import shares_of
from server.teaching.lessons.check.rules import right_ids
from server.teaching.lessons.check.settings import hidden_settings
from server.teaching.lessons.premises import CHARACTERS_MAX, shown_premise
from server.teaching.rooms.catalogue import ours
from tests.released.corpus import CORPORA
from tests.support import small_lesson
from tests.support.small_lesson import FRONT, INTERVIEW, PREDICT, QUIZ, RUN, SMALL


def quiz(*texts: str, name: str = "q") -> str:
    """Return a quiz whose right option is the one that begins with `+`."""
    options = [
        {"id": "right" if text[0] == "+" else f"wrong-{place}", "text": text.removeprefix("+")}
        for place, text in enumerate(texts)
    ]
    return f"```quiz\nid: {name}\nask: Which?\nanswer: right\noptions: {json.dumps(options)}\n```\n"


def faults(body: str) -> list[str]:
    return [says for _, says in unfair_questions(small_lesson.lesson(f"{FRONT}\n## step: Step\n{body}"))]


TRY = """\
```scene
use: plain
```
```try
ask: Where?
options:
  - { id: east, text: East, do: [place C in East], expect: lost == 0, why: No. }
  - { id: here, text: Here, do: [wait 1s], expect: lost == 0, why: Yes., solves: true }
```
"""
LOST = PREDICT.replace("2 - lag(B) - lag(C)", "lost")
LONG = "A is far away. " * 25 + "\n"
CASES = {
    "badge": (quiz("It refuses", "+It says `OK`"), quiz("It sends no `OK`", "+It says `OK`"), "a badge"),
    "no reason": (quiz("B, because", "+It's node A"), quiz("B, because", "+A, because"), "only the wrong"),
    "long": (
        quiz("B", "+The node that leads"),
        quiz("The one that follows", "+The one that leads"),
        "longer",
    ),
    "short": (quiz("The node that leads", "+B"), quiz("Node A", "+B"), "shorter"),
    "numbers": (quiz("2 s", "20 s", "+6 s"), quiz("500 ms", "+6 s", "1 minute"), "in order of size"),
    "number words": (quiz("Two", "+None", "One"), quiz("Two", "One", "+None"), "in order of size"),
    "streak": (
        quiz("A", "+B", name="a") + quiz("A", "B", "+C", name="b") + quiz("A", "+B"),
        quiz("A", "+B", name="a") + quiz("+A", "B", name="b") + quiz("A", "+B"),
        "3 times in a row",
    ),
    "marked": (RUN + LOST.replace("```predict", "```observe"), LOST + RUN, "marked the lost writes"),
    "opens on it": (TRY, TRY.replace("ask:", "use: other\nask:"), "opens on the right option"),
    "premise": (LONG + QUIZ, LONG + QUIZ.replace("ask:", "premise: A is far.\nask:"), "a short `premise`"),
}


@pytest.mark.parametrize(("unfair", "fair", "says"), CASES.values(), ids=CASES)
def test_an_unfair_question_is_found_and_its_fair_twin_passes(unfair: str, fair: str, says: str) -> None:
    (fault,) = faults(unfair.replace("run: bet", "run: step"))
    assert says in fault
    assert faults(fair.replace("run: bet", "run: step")) == []


def test_a_question_after_the_model_answer_must_ask_something_new() -> None:
    def found(text: str) -> list[str]:
        return [says for _, says in unfair_questions(small_lesson.lesson(text, "01-ask.md", "interview"))]

    bet = f"## bet: Bet\n{PREDICT}{RUN}{QUIZ}"
    prediction, recall = found(INTERVIEW + bet)
    assert "after the model answer" in prediction
    assert "after a senior's notes" in recall
    assert found(INTERVIEW + bet.replace("ask:", "new: true\nask:")) == []
    assert found(INTERVIEW.replace("## short:", f"{bet}## short:")) == []


def test_a_setting_that_went_back_to_its_default_has_to_be_named(tmp_path: Path) -> None:
    def found(prose: str, premise: str = "", commands: str = "cut A B") -> list[str]:
        first = (
            "## first: First\n```run\nset: { system: kafka, min.insync.replicas: 2 }\ndo: [cut A B]\n```\n"
        )
        asked = PREDICT.replace("ask:", f"{premise}\nask:")
        run = f"```run\nset: {{ system: kafka }}\ndo: [{commands}]\n```\n"
        library = small_lesson.library(tmp_path, f"{FRONT}{first}## bet: Bet\n{prose}\n{asked}{run}")
        return [says for _, says in hidden_settings(library, library.lessons["small"])]

    (says,) = found("The links fail.")
    assert "`min.insync.replicas`" in says
    assert found("min.insync.replicas is 1.") == []
    assert found("min.insync.replicas is 1.", "premise: The links fail.") == [says]
    assert found("Nothing fails.", commands="write x 1") == []


def test_a_long_premise_is_cut_to_its_last_sentences() -> None:
    text = SMALL.replace("Say what you expect, with `code`.", f"{LONG}\nSee **[this](/play)**.")
    step = small_lesson.lesson(text).steps[1]
    premise = shown_premise(step, step.questions[0])
    assert premise == "A is far away. " * 19 + "See *this*."
    assert len(premise) <= CHARACTERS_MAX


def test_a_habit_is_measured_against_chance() -> None:
    """A tie counts as a guess among the tied options, and a position only where it exists."""
    lesson = small_lesson.lesson(
        f"{FRONT}\n## step: Step\n{quiz('+AA', 'BB', name='a')}{quiz('A', 'B', 'C', '+DD')}"
    )
    assert {share.habit: share[1:] for share in shares_of([lesson])} == {
        "first": (2, 0.5, 0.375), "second": (2, 0, 0.375), "third": (1, 0, 0.25), "fourth": (1, 1, 0.25),
        "last": (2, 0.5, 0.375), "longest": (2, 0.75, 0.375), "shortest": (2, 0.25, 0.375),
    }  # fmt: skip
    assert [share.habit for share in shares_of([lesson] * 10) if share.pays] == ["first", "last", "longest"]


def test_the_check_prints_the_habits_of_a_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """In a teacher's own folder, a habit that pays is a warning."""
    wrong = {"mis": "M-REPL-INSTANT", "why": "No."}
    options = json.dumps([{"id": "a", "text": "A", **wrong}, {"id": "b", "text": "B", "why": "Yes."}])
    more = (
        f"```quiz\nid: q{number}\nask: Which?\nanswer: b\noptions: {options}\n```\n" for number in range(8)
    )
    steps = "".join(f"## more-{number}: More\n{each}" for number, each in enumerate(more))
    small_lesson.library(tmp_path, SMALL.replace("seed: [1, 2]", "seed: 1") + steps)
    monkeypatch.setattr(command, "folders", lambda extra: [tmp_path])
    monkeypatch.setattr("server.teaching.lessons.check.guessing.QUESTIONS_MIN", 10)
    out = io.StringIO()
    assert command.check([], tmp_path, out) == command.GREEN
    lines = [" ".join(line.split()) for line in out.getvalue().splitlines()]
    assert "the first option is right in 10% of 10 (chance: 50%)" in lines
    warning = "Warning: that's more than 10 points above chance."
    assert f"the last option is right in 90% of 10 (chance: 50%) {warning}" in lines


@pytest.mark.parametrize("kinds", ["lesson interview challenge outage", "lesson", "interview"])
def test_no_habit_pays_in_our_questions(kinds: str) -> None:
    shares = shares_of(each for each in ours().library.everything() if each.kind in kinds.split())
    assert shares[0].questions > 70
    assert [str(share) for share in shares if share.pays] == []


def test_the_predictions_that_a_release_stored_name_the_same_options() -> None:
    """They're ids, so the order doesn't matter. That learner always picked the first option of its day."""
    (corpus,) = (each for each in CORPORA if each.name == "4f31250")
    found = []
    for key, record in json.loads(corpus.text("files/progress.json"))["steps"].items():
        lesson, _, step = key.partition("@")[0].partition("/")
        if record["prediction"] and (question := ours().library.find(lesson).question_named(step)):
            option = question.option(json.loads(record["prediction"]))
            assert option is not None, key
            found.append((option.id in right_ids(question), option is question.options[0]))
    assert (False, False) in found
