"""The ten-question check: its two forms are measured, fair and matched, and nothing shows their answers."""

from __future__ import annotations

import io
import re
from dataclasses import replace
from pathlib import Path

import pytest

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.assessments import FORMS, PHASES, answer_key, describe_form, form_for
from server.teaching.lessons.check.advice import check_advice, check_settings
from server.teaching.lessons.check.command import check
from server.teaching.lessons.check.guessing import shares_of
from server.teaching.lessons.check.matching import check_matching
from server.teaching.lessons.check.player import play_lesson
from server.teaching.lessons.check.rules import check_text
from server.teaching.lessons.library import Library
from server.teaching.lessons.loader import read_lesson
from server.teaching.lessons.records import Lesson
from server.teaching.rooms.catalogue import ours
from tests.support import tiers
from tests.support.serving import ROOT

LIBRARY = ours().library
TEXT = (ROOT / "lessons/assessments/form-a.md").read_text("utf-8")


def edited(old: str, new: str) -> Lesson:
    assert old in TEXT
    return read_lesson(TEXT.replace(old, new), "form-a.md", "assessment")


def with_own_file(folder: Path, name: str, text: str) -> Library:
    (folder / "assessments").mkdir()
    (folder / "assessments" / name).write_text(text, "utf-8")
    return Library([ROOT / "lessons", folder], is_lazy=True)


@pytest.mark.parametrize("name", FORMS)
def test_a_form_has_ten_fair_questions_that_match_the_other_forms(name: str) -> None:
    form = LIBRARY.assessments[name]
    found = [*check_text(LIBRARY, form), *check_advice(form), *check_settings(LIBRARY, form)]
    assert [str(each) for each in (*found, *check_matching(LIBRARY, form))] == []
    assert [len(each.options) for each in form.questions()] == [4] * 10
    assert [str(each) for each in shares_of([form]) if each.right > each.chance + 0.1] == []


@pytest.mark.slow
@pytest.mark.parametrize("name", FORMS)
@pytest.mark.parametrize("seeds", tiers.cases(["first", "many"], by_day=["first"]))
def test_runs_measure_every_answer(name: str, seeds: str) -> None:
    """Students see no run, so an answer has to hold on any seed."""
    chosen = (1,) if seeds == "first" else tuple(range(1, 11))
    assertions, found = play_lesson(LIBRARY, replace(LIBRARY.assessments[name], seeds=chosen))
    assert [str(each) for each in found] == []
    assert assertions >= 50 * len(chosen)


@pytest.mark.parametrize(
    ("step", "old", "new", "becomes"),
    [
        ("wait", '"kill C", "write x 1"', '"write x 1"', "no option fits"),
        ("stale", "nodes: 5, replication: quorum }", "nodes: 5, replication: sync }", "'new'"),
        ("election", "failover: automatic", "failover: automatic, vote-check: off", "'d-gone'"),
        ("fencing", "timeout: 30s", "timeout: 30s, fencing: off", "'loses'"),
        ("groups", "A B client 1 | C D", "A B C D client 1 |", "'with-a'"),
        ("mistake", '"restart C"', '"cut A C", "restart C"', "'one'"),
    ],
)
def test_the_fact_that_a_question_names_decides_it(step: str, old: str, new: str, becomes: str) -> None:
    form = edited(old, new)
    one = replace(form, steps=tuple(each for each in form.steps if each.id == step), seeds=(1,))
    assert becomes in " ".join(each.says for each in play_lesson(LIBRARY, one)[1])


@pytest.mark.parametrize("name", FORMS)
def test_a_student_gets_plain_words_and_no_answers(name: str) -> None:
    form = LIBRARY.assessments[name]
    shown = str(describe_form(form))
    assert not re.search(r"M-[A-Z]|[`*]|(?i:sync|quorum|\blag\b|\bnodes?\b|replica|\bterm\b)", shown)
    assert [each.topic for each in answer_key(form).values() if each.topic in shown] == []
    with pytest.raises(CommandRefused, match="no lesson called"):
        LIBRARY.find(name)


def test_remembering_an_answer_from_one_form_is_no_help_in_the_other() -> None:
    def right(name: str, step: str) -> str:
        (question,) = next(each for each in LIBRARY.assessments[name].steps if each.id == step).questions
        return next(each.text for each in question.options if not each.misconception).split()[0]

    for step in ("behind", "loss", "election", "groups", "retry", "mistake"):
        assert right("form-a", step) != right("form-b", step)


def test_every_other_student_takes_the_forms_in_the_other_order() -> None:
    taken = [[form_for(LIBRARY, phase, student).id for phase in PHASES] for student in range(3)]
    assert taken == [["form-a", "form-b"], ["form-b", "form-a"], ["form-a", "form-b"]]


def test_the_key_names_the_misconception_behind_each_wrong_option() -> None:
    entry = answer_key(LIBRARY.assessments["form-a"])["retry"]
    assert (entry.topic, entry.right) == ("Retrying without an answer", "n-2")
    assert entry.misconceptions == {
        "n-0": "M-TIMEOUT-MEANS-FAILED",
        "n-1": "M-RETRY-IS-RECOGNISED",
        "n-3": "M-SENT-IS-STORED",
    }


@pytest.mark.parametrize(
    ("old", "new", "says"),
    [
        ("## retry:", "## again:", "use those of form-b.md"),
        ("## leaders: Split brain", "## leaders: Three", "Use the same title"),
        ("M-QUORUM-AVERAGE", "M-REPL-INSTANT", "wait: in form-b.md, the wrong options are"),
    ],
)
def test_forms_that_differ_are_reported(old: str, new: str, says: str) -> None:
    (found,) = check_matching(LIBRARY, edited(old, new))
    assert says in found.says


def test_a_teachers_broken_form_names_its_line(tmp_path: Path) -> None:
    library = with_own_file(tmp_path, "form-a.md", TEXT.replace(" mis: M-QUORUM-AVERAGE,", ""))
    with pytest.raises(CommandRefused, match=r"can't be opened. form-a.md, line \d+.*exactly one option"):
        form_for(library, "before", 0)


def test_a_teachers_other_files_in_that_folder_are_left_alone(tmp_path: Path) -> None:
    library = with_own_file(tmp_path, "midterm.md", "# Notes")
    assert (list(library.assessments), library.known_broken) == (list(FORMS), [])


@pytest.mark.slow
def test_the_command_checks_a_form() -> None:
    assert check([ROOT / "lessons/assessments/form-b.md"], None, out := io.StringIO()) == 0
    assert re.match(r"✓ form-b.md: \d{3} checks, 0 failures", out.getvalue())
