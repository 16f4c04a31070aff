"""The open question of a lesson: its warning, its place on the wall, and its lines on paper."""

from __future__ import annotations

from pathlib import Path

from server.teaching.lectures.slides import Decks, Item, Slide
from server.teaching.lessons.blocks.reflection import ASK
from server.teaching.lessons.check.advice import check_advice
from server.teaching.rooms.catalogue import Catalogue, ours
from server.work import finish
from tests.support import small_lesson
from tests.support.slides import pressed_through
from tests.support.small_lesson import FRONT, PREDICT
from tests.support.web_client import browser_of

RUN = '```run\nid: bet\ndo: [ "write x 1", "wait until node(A).last_index == 1" ]\n```\n'
REFLECT = "```reflect\nanswer: Messages are slow.\n```\n"


def lesson_with(*blocks: str) -> str:
    """Return a lesson with one step."""
    return f"{FRONT}\n## bet: Bet\n{''.join(blocks)}"


def slides_of(folder: Path, text: str, votes: list[int]) -> list[Slide]:
    """Return the slides that a hall sees from the run on, without the closing one."""
    deck = finish(Decks(Catalogue(small_lesson.library(folder, text))).deck(Item("lesson", "small")))
    slides = pressed_through(deck, {"bet": votes})
    return slides[[each["kind"] for each in slides].index("run") + 1 : -1]


def test_the_check_warns_unless_it_follows_a_run() -> None:
    def warnings(*blocks: str) -> list[str]:
        found = list(check_advice(small_lesson.lesson(lesson_with(*blocks))))
        assert all(each.is_warning for each in found)
        return [each.says for each in found if "reflect" in each.says]

    assert warnings(PREDICT, RUN, REFLECT) == []
    assert [each.split(",")[0] for each in warnings(PREDICT, RUN)] == [
        "add a reflect block after the key run"
    ]
    assert ["put it below a run" in each for each in warnings(PREDICT, REFLECT, RUN)] == [True]


def test_a_hall_is_asked_before_anything_is_explained(tmp_path: Path) -> None:
    """That includes the detour for its wrong answer."""
    asked, *detour, ours = slides_of(tmp_path, lesson_with(PREDICT, RUN, REFLECT), [1, 9])
    assert (asked["id"], ASK in asked["html"]) == ("bet/answer/bet", True)
    assert "It must travel." in detour[-1]["html"]
    assert (ours["title"], ours["html"]) == (ASK, "<p>Messages are slow.</p>")


def test_without_a_vote_it_has_a_slide_of_its_own(tmp_path: Path) -> None:
    _, asked, ours = slides_of(tmp_path, lesson_with(RUN, REFLECT), [])
    assert (asked["title"], "slow" in asked["html"], "slow" in ours["html"]) == (ASK, False, True)


def test_the_sheet_has_lines_and_only_the_key_has_our_answer(tmp_path: Path) -> None:
    browser = browser_of(small_lesson.library(tmp_path, lesson_with(RUN, REFLECT)))
    sheet, key = (browser.get(f"/lessons/small/print{query}").text for query in ("", "?answers"))
    assert [(page.count(ASK), "blank-lines" in page, "are slow" in page) for page in (sheet, key)] == [
        (1, True, False), (1, False, True),
    ]  # fmt: skip


def test_our_lessons_ask_once_and_no_right_option_answers_first() -> None:
    """Phones get an option's reason with the result."""
    for lesson in ours().library.lessons.values():
        (step,) = (each for each in lesson.steps if each.reflection)
        right = [option for each in step.questions for option in each.options if not option.misconception]
        assert [option.why for option in right] == [None], lesson.id


def test_a_new_term_in_our_answer_is_in_italics(tmp_path: Path) -> None:
    block = REFLECT.replace("Messages are slow.", "That's *lag*, <i>.")
    page = browser_of(small_lesson.library(tmp_path, lesson_with(RUN, block))).get("/lessons/small").text
    assert "<em>lag</em>, &lt;i&gt;." in page
