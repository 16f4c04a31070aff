"""Outages: a decision continues the story and has no wrong answer, and the report is always linked."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from server.teaching.lectures.slides import Decks, Item
from server.teaching.lessons.blocks.declarations import Act
from server.teaching.lessons.check.advice import check_advice
from server.teaching.lessons.check.player import Player
from server.teaching.lessons.check.templates import OUTAGE
from server.teaching.lessons.fields import LessonError
from server.teaching.lessons.library import Library
from server.teaching.lessons.loader import read_lesson
from server.teaching.rooms.catalogue import Catalogue, ours
from server.work import finish
from tests.support import small_lesson
from tests.support.halls import Lecture, Screen
from tests.support.lesson_sessions import document
from tests.support.slides import pressed_through

TEXT = OUTAGE.replace("@VERSION@", "1").replace("@ID@", "crash").replace("@TITLE@", "A crash")
REPORT = "https://example.com/report"


def with_outage(folder: Path, name: str = "crash", text: str = TEXT) -> Library:
    """Return a library with the small lesson and the starter outage."""
    small_lesson.library(folder)
    (folder / "outages").mkdir()
    (folder / f"outages/01-{name}.md").write_text(text.replace("id: crash", f"id: {name}", 1))
    (folder / "scenes/three-async.yaml").write_text("settings: { replication: async, failover: manual }")
    return Library([folder])


@pytest.mark.parametrize(
    ("choice", "has_best", "lost", "is_done"),
    [("repair", False, 0, False), ("repair", True, 0, True), ("promote", True, 1, True)],
)
def test_a_choice_continues_the_story(
    tmp_path: Path, choice: str, has_best: bool, lost: int, is_done: bool
) -> None:
    """The step is done once the learner has made the best choice, or seen what really happened."""
    library = with_outage(tmp_path, text=TEXT if has_best else TEXT.replace("    best: true\n", ""))
    outage = library.outages["crash"]
    step, item = outage.step("decide"), outage.sentence(choice)
    assert step is not None
    assert item is not None
    play = Player(library, outage).open(step, 1, f"item:{choice}")
    assert play is not None
    assert play.state["leaders"] == [None]
    play.perform(Act("sentence", choice, item.script))
    assert document(play)["items"][choice]["says"] == f"`{lost}` lost"
    assert ("decide" in document(play)["done"]) == is_done


def test_the_wall_plays_the_rooms_choice_and_then_compares(tmp_path: Path) -> None:
    deck = finish(Decks(Catalogue(with_outage(tmp_path))).deck(Item("lesson", "crash")))
    slides = {each["id"]: each for each in pressed_through(deck, {"decide.try": [1, 9]})}
    results = [
        name for name, each in slides.items() if name.startswith("decide") and each["kind"] == "result"
    ]
    assert results == ["decide/try/repair", "decide/try/promote", "decide/try/costs"]
    assert slides["decide/try"]["speaker"]["right"] == []
    first, second = slides["decide/try/costs"]["html"].split("</tr>")[:2]
    assert "<em>what really happened</em>" in first
    assert "<code>1</code> lost" in first
    assert "(<em>the best choice</em>)" in second
    assert "<code>0</code> lost" in second
    assert REPORT in slides["report/report"]["html"]


def test_an_outage_has_its_pages_and_no_phone_is_wrong(tmp_path: Path) -> None:
    with_outage(tmp_path / "lessons")
    lecture = Lecture(tmp_path)
    for address in ("/outages", "/outages/crash", "/outages/crash/print"):
        assert REPORT in lecture.browser.get(address).text, address
    assert lecture.browser.get("/lessons/crash").status_code == 404
    lecture.code = lecture.start(order="title: One\norder: [ { lesson: crash/decide } ]")["code"]
    lecture.wall = Screen(lecture, lecture.browser, role="wall")
    (phone,) = lecture.voters(2)
    for _ in range(30):  # Each run takes a press for each of its key moments.
        if phone.last()["phase"] != "told":
            lecture.wall.act("next")
    assert phone.last()["vote"]["right"] == []
    assert phone.last()["vote"]["why"][1].startswith("Nothing is lost")


@pytest.mark.parametrize(
    ("old", "new", "says"),
    [
        ("    really: true\n", "", "exactly one option"),
        ("  - id: repair\n", "  - id: repair\n    really: true\n", "exactly one option"),
        ('    do: [ "promote B", "wait 3s" ]\n', "", "list the commands"),
        ("    really: true\n", "    really: true\n    best: true\n", "only one option"),
        (REPORT, "javascript:alert(1)", "beginning with https://"),
    ],
)
def test_a_mistake_is_named(old: str, new: str, says: str) -> None:
    with pytest.raises(LessonError, match=says):
        read_lesson(TEXT.replace(old, new, 1), "01-crash.md", "outage")


def test_an_outage_without_its_report_gets_a_warning() -> None:
    outage = read_lesson(TEXT, "01-crash.md", "outage")
    assert list(check_advice(outage)) == []
    (warning,) = check_advice(replace(outage, steps=outage.steps[:-1]))
    assert warning.is_warning
    assert "report block" in warning.says


def test_our_outages_name_a_best_choice_and_end_each_run_with_a_result() -> None:
    for outage in ours().library.outages.values():
        assert sum(item.is_best for step in outage.steps for item in step.sentences) == 1, outage.id
        assert [
            step.id for step in outage.steps if step.experiments and not (step.questions or step.explains)
        ] == []


def test_an_outage_cannot_take_a_lessons_id(tmp_path: Path) -> None:
    library = with_outage(tmp_path, "small")
    assert library.outages == {}
    assert "already has the id small" in library.broken[0].says
