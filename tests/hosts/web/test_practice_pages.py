"""Practice questions as a page, a homework, a vote and a sheet."""

from __future__ import annotations

import pytest
from flask.testing import FlaskClient

from server.teaching.lectures.addresses import presented
from server.teaching.lectures.slides import Decks
from server.teaching.lessons.practice.answers import measured_question
from server.teaching.lessons.practice.generation import OPTION_IDS, situation_of
from server.teaching.lessons.practice.kinds import PRACTICE_KINDS
from server.teaching.rooms.catalogue import ours
from server.work import finish
from tests.support.homework import Person, Student, Teacher
from tests.support.slides import pressed_through
from tests.support.web_client import browser_of


@pytest.fixture(scope="module")
def client() -> FlaskClient:
    return browser_of(ours().library)


def test_the_lists_and_each_lesson_lead_to_its_kind(client: FlaskClient) -> None:
    lists = [client.get(path).text for path in ("/practice", "/lessons")]
    for kind in PRACTICE_KINDS.values():
        for page in (*lists, client.get(f"/lessons/{kind.lesson}").text):
            assert f'href="/practice/{kind.id}"' in page


@pytest.mark.parametrize("numbers", ["0", "501", "5-3", "1-11", "x", "-1", "1-2-3", "²", "9" * 5000], ids=len)
def test_bad_numbers_get_the_rule(client: FlaskClient, numbers: str) -> None:
    for path in ("ok-wait?", "ok-wait?present&", "ok-wait/print?", "ok-wait/steps.json?"):
        response = client.get(f"/practice/{path}n={numbers}")
        assert (response.status_code, "numbered from 1 to 500" in response.text) == (404, True)


def test_a_frame_links_to_its_question(client: FlaskClient) -> None:
    assert 'href="/practice/ok-wait?n=17"' in client.get("/embed/ok-wait-17").text
    assert client.get("/embed/ok-wait-17?vote").status_code == 200


@pytest.mark.parametrize("kind", PRACTICE_KINDS)
def test_a_hall_votes_once_and_gets_the_measured_answer(kind: str) -> None:
    decks, found = Decks(ours()), finish(measured_question(ours().library, kind, 7))
    asked = presented(f"/practice/{kind}?n=7&present", decks.library, decks.describe)
    slides = pressed_through(finish(decks.deck(asked.order.entries[0].item)))
    [vote] = [each["question"] for each in slides if each["kind"] == "ask"]
    assert (vote["is_vote"], vote["ask"]) == (True, found.question.ask)
    assert next(each["answer"]["right"] for each in slides if each["answer"]) == [
        OPTION_IDS.index(found.right) + 1
    ]


def test_only_a_sheets_key_has_answers(client: FlaskClient) -> None:
    sheet, key = (client.get(f"/practice/who-can-win/print?n=3-4{more}").text for more in ("", "&answers"))
    assert (
        sheet.count('class="sheet-question"') == sheet.count("<figure") == key.count('<li class="right"') == 2
    )
    for answer in ('class="right"', "3 votes", "up to date"):
        assert (answer in sheet, answer in key) == (False, True)


def test_a_homework_counts_first_answers(client: FlaskClient) -> None:
    app, item = client.application, "practice/who-can-win-3-4"
    teacher = Teacher(app, item)
    assert client.get(f"/homework/{teacher.code}/{item}").text.count("data-question=") == 2
    third, fourth = (finish(measured_question(ours().library, "who-can-win", seed)).right for seed in (3, 4))
    answers = {"q3": third, "q4": OPTION_IDS.replace(fourth, "")[0]}
    Student(app, teacher.code).join().report(item, answers=answers).report(item, answers={"q4": fourth})
    counts = {each["step"]: (each["answered"], each["missed"]) for each in teacher.results()["questions"]}
    assert counts == {"q3": (1, 0), "q4": (1, 1)}
    assert "numbered from 1" in Person(app).refusal("create", items=["practice/ok-wait-1-99"])


@pytest.mark.parametrize("kind", PRACTICE_KINDS)
def test_the_editors_preview_has_the_question_and_its_answer(client: FlaskClient, kind: str) -> None:
    order = {"order": [{"lesson": f"{kind}-101-102", "steps": ["q101"]}]}
    slides = client.post("/teach/preview.json", json=order).get_json()["slides"]
    asked = next(each for each in slides if each["kind"] == "ask")
    answered = next(each for each in slides if each["answer"])
    assert (asked["question"]["id"], asked["answer"]) == ("q101", None)
    assert answered["answer"]["right"] == [situation_of(PRACTICE_KINDS[kind], 101).expected + 1]
