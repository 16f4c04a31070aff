"""No picture of a students' handout answers a question on its page, and the lecturer's own runs are in it."""

import json

import pytest

from server.teaching.lectures.handout import handout, summary_of
from server.teaching.lectures.order import read_order
from server.teaching.lectures.slides import Decks
from server.teaching.rooms.catalogue import ours
from server.work import finish
from tests.support.demos import LOST, Demo

pytestmark = pytest.mark.smoke
SURVIVES, LEADS = "Does x=3 survive?", "Who is the leader afterwards?"


def chapters_of(*items, has_answers=False):
    decks = Decks(ours())
    order = read_order(json.dumps({"order": items}), decks.describe)
    return finish(handout(decks, order.entries, has_answers=has_answers))


def own(demo, **more):
    return {"scenario_file": demo.outline["file"], **more}


def breaks(parts):
    return [part.starts_page for part in parts if part.slide["kind"] == "ask"]


@pytest.mark.parametrize("has_answers", [False, True])
def test_a_second_question_about_one_run_starts_a_page_for_students(has_answers):
    demo = Demo("textbook", LOST).ask("kill A", SURVIVES).ask("restart A", LEADS)
    chapters = chapters_of(own(demo), has_answers=has_answers)
    assert breaks(chapters[0].parts) == breaks(summary_of(chapters)["questions"]) == [False, not has_answers]


def test_a_question_leaves_the_page_of_an_earlier_picture_that_answers_it():
    whole, asked = Demo("textbook", LOST), Demo("textbook", LOST).ask("kill A", SURVIVES)
    assert breaks(chapters_of(own(whole), own(asked))[1].parts) == [True]


def test_only_pictures_of_the_same_run_need_a_page_of_their_own():
    other = own(Demo("textbook", LOST, replication="quorum").ask("restart A", LEADS))
    chapters = chapters_of({"lesson": "whole-pattern/failover"}, other, {"lesson": "whole-pattern/back"})
    assert breaks(summary_of(chapters)["questions"]) == [False, False, True]


def test_a_short_handout_ends_each_own_run_that_asks_nothing():
    link = {"link": "v=1&do=0:write+x+1&end=3000", "title": "Linked"}
    asking = own(Demo("textbook", LOST).ask("kill A", SURVIVES))
    chapters = chapters_of(
        own(Demo("textbook", LOST), title="Mine"), asking, link, {"scenario": "power-failure"}
    )
    endings = dict(summary_of(chapters)["runs"])
    assert list(endings) == ["Mine", "Linked"]
    assert "A discards x=3" in endings["Mine"].slide["html"]
    assert all(each.picture for each in endings.values())
