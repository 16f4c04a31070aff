"""The three lectures that we ship: what they show, and what becomes of their earlier editions."""

from __future__ import annotations

import subprocess
from functools import cache
from pathlib import Path

import pytest

from server.teaching.lectures.order import read_order
from server.teaching.lectures.slides import Decks, Slide
from server.teaching.rooms.catalogue import ours
from server.work import finish
from tests.support import small_lesson
from tests.support.halls import Lecture
from tests.support.slides import recording_of, walked

LECTURES = ours().library.lecture_files
FIRST, FAILOVER, SYSTEMS = LECTURES


@cache
def decks() -> Decks:
    return Decks(ours())


@cache
def slides_of(name: str) -> list[Slide]:
    order = read_order(LECTURES[name].read_text("utf-8"), decks().describe)
    return [slide for entry in order.entries for slide in walked(finish(decks().deck(entry.item)))]


def systems_in(name: str) -> list[str]:
    """Return the system of each picture at which a lecture rests."""
    pictured = [each for each in slides_of(name) if each["picture"] and each["kind"] != "run"]
    states = [recording_of(decks(), each)["state"] for each in pictured]
    return [state.get("run", {}).get("system", "textbook") for state in states]


@pytest.fixture
def lecture(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Lecture:
    """Return a server with our lessons."""
    monkeypatch.setattr(small_lesson, "library", lambda folder: ours().library)
    monkeypatch.setattr("tests.support.halls.ORDER", "order: [end: Bye]")
    return Lecture(tmp_path)


@pytest.mark.smoke
def test_each_lecture_keeps_to_its_systems() -> None:
    assert systems_in(FIRST).count("kafka") <= 2
    assert set(systems_in(SYSTEMS)) == {"kafka", "postgresql"}
    assert not any("MySQL" in each["title"] + each["html"] for each in slides_of(SYSTEMS))


@pytest.mark.smoke
@pytest.mark.parametrize("name", LECTURES)
def test_a_phone_has_a_reason_for_every_wrong_answer(name: str) -> None:
    for slide in slides_of(name):
        if (answer := slide["answer"]) and answer["right"]:
            wrong = [why for number, why in enumerate(answer["why"], 1) if number not in answer["right"]]
            assert all(wrong) or answer["why"][answer["right"][0] - 1], slide["id"]


def test_a_phone_keeps_its_answer_through_every_rest_of_the_run(lecture: Lecture) -> None:
    lecture.code = lecture.start(order="order: [lesson: whole-pattern/failover]")["code"]
    lecture.crash()
    (phone,) = lecture.voters(2)
    phases = []
    while lecture.wall.last()["phase"] != "told":
        assert "right" not in phone.last()["vote"]
        lecture.wall.act("next")
        phases.append(phone.last()["phase"])
    assert phases == ["split", *["run"] * 5, "told"]


@pytest.mark.smoke
@pytest.mark.parametrize("name", LECTURES)
def test_a_lecture_begun_in_0_10_0_keeps_its_items_and_counts(lecture: Lecture, name: str) -> None:
    path = f"4d1a0e8:lessons/lectures/{LECTURES[name].name}"
    shown = subprocess.run(["git", "show", path], cwd=Path(__file__).parent, capture_output=True)
    if shown.returncode:
        pytest.skip("This copy has no history.")
    saved = shown.stdout.decode()
    entries = read_order(saved, decks().describe).entries
    lecture.code = lecture.start(order=saved)["code"]
    lecture.crash()
    lecture.console.act("go", item=2)
    while lecture.wall.last()["phase"] != "open":
        lecture.wall.act("next")
    lecture.voters(1, 2, 2)
    lecture.crash()

    assert lecture.start(lecture=name)["code"] == lecture.code
    document = lecture.console.last()
    assert [each["title"] for each in document["order"]] == [each.title for each in entries]
    assert (document["phase"], document["vote"]["counts"][:2]) == ("open", [1, 2])
    for entry in entries:
        steps = [each.id for each in finish(decks().deck(entry.item)).steps]
        assert not entry.item.steps or steps == list(entry.item.steps)
