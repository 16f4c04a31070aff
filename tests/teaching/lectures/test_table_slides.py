"""The table of modes as slides, as its page's data, and in a running order."""

import gzip
import json
from functools import cache

import pytest

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures import halls
from server.teaching.lectures.addresses import presented
from server.teaching.lectures.handout import handout, summary_of
from server.teaching.lectures.order import Entry, parse_order, write_order
from server.teaching.lectures.slides import Decks, Item, public
from server.teaching.lectures.slides.schema import ModesPage, TablePage
from server.teaching.rooms.catalogue import ours
from server.work import finish
from tests.support.halls import Lecture
from tests.support.slides import recording_of, walked
from tests.support.web_client import browser_of
from tests.support.wire_types import misfits

ROWS = ("healthy", "leader-dies", "slow", "read", "follower-dies")
ORDER = "order:\n  - poll: Ready?\n    options: [Yes, No]\n  - try: sync-or-async\n"
SOURCE = "b9eacba7ba54d6cead9461cde9e78627cd127f533d488ecad9ac7e65bb4fc985"
"""The name under which 0.9.0 stored a hall for that order."""


@cache
def decks():
    return Decks(ours())


def slides_of(system="textbook", votes=()):
    return walked(finish(decks().deck(Item("try", "sync-or-async", text=system, votes=votes))))


def filled(slide):
    return [row["id"] for row in slide["picture"]["table"]["rows"] if row["cells"]]


def test_each_press_fills_one_row_and_back_empties_it():
    rests = [each for each in slides_of() if each["kind"] != "run"]
    assert [filled(each) for each in rests] == [list(ROWS[:count]) for count in (0, 1, 2, 3, 4, 5, 5)]
    assert [each["picture"]["table"]["row"] for each in rests] == [None, *ROWS, None]
    assert [each["speaker"]["back"] for each in rests] == [None, *(each["id"] for each in rests[:-1])]
    assert [each["picture"]["table"]["shows_advice"] for each in rests] == [False] * 6 + [True]
    assert all(each["html"] and not each["speaker"]["notes"] for each in rests)


@pytest.mark.parametrize(
    ("system", "answers"),
    [
        ("textbook", ["Only *Async*", "Only *Async*", "Only *Sync*", "*Async* and *Quorum*", "Only *Sync*"]),
        (
            "mysql",
            ["Only *Async*"] * 2 + ["Only *Both replicas*", "*Async* and *One replica*", "None of them"],
        ),
    ],
)
def test_a_vote_rests_on_its_fault_and_its_run_gives_the_answer(system, answers):
    slides = slides_of(system, ROWS)
    told = [each for each in slides if each["answer"]]
    assert [each["question"]["options"][each["answer"]["right"][0] - 1] for each in told] == answers
    asks = [each for each in slides if each["kind"] == "ask"]
    assert [filled(each) for each in asks] == [list(ROWS[:count]) for count in range(5)]
    assert not any("right" in json.dumps(public(each)) for each in asks)
    for lane in recording_of(decks(), asks[-1])["state"]["lanes"].values():
        assert (lane["nodes"]["C"]["state"], list(lane["operations"])) == ("dead", ["1"])


def test_a_vote_comes_before_the_row_whose_picture_would_answer_it():
    slides = slides_of(votes=("read",))
    assert [filled(each) for each in slides if each["kind"] == "ask"] == [["healthy", "leader-dies"]]
    assert sorted(filled(slides[-1])) == sorted(ROWS)
    (answer,) = (each["answer"] for each in slides if each["answer"])
    assert "Only Sync waited for C" in answer["why"][answer["right"][0] - 1]


def test_a_wait_that_ended_in_a_timeout_is_off_the_scale_of_the_bars():
    table = slides_of("mysql")[-1]["picture"]["table"]
    waits_us = {row["id"]: row["cells"][-1]["wait_us"] for row in table["rows"]}
    assert table["longest_us"] == waits_us["slow"] < waits_us["follower-dies"]


def test_a_what_if_begins_before_the_crash_of_the_chosen_cluster():
    deck = finish(decks().deck(Item("try", "sync-or-async")))
    start, at_us = finish(deck.live("leader-dies/result", 2))
    assert "replication: sync" in start.file
    assert (start.what_if[0], round(at_us, -4)) == (2, 5_100_000)


def test_the_standard_figure_has_one_vote():
    slides = walked(finish(decks().deck(Item("scenario", "standard-mode-table"))))
    assert [each["id"] for each in slides if each["kind"] == "ask"] == ["leader-dies/ask"]


@pytest.mark.parametrize(
    ("item", "says"),
    [
        (Item("try", "sync-or-async", votes=("crash",)), "no row called crash. Rows: healthy, leader-dies"),
        (Item("try", "lose-a-write", votes=("slow",)), "Only sync-or-async has rows"),
        (Item("try", "sync-or-async", text="redis"), "doesn't work in redis"),
        (
            Item("scenario", text="system: redis\nscript: [kill A]\nfigure: { table: {} }"),
            "no table of modes for redis",
        ),
    ],
)
def test_a_mistake_is_named(item, says):
    with pytest.raises(CommandRefused, match=says):
        decks().describe(item)


@pytest.mark.parametrize("votes", ["[slow, read]", "slow, read"])
def test_a_running_order_keeps_its_votes(votes):
    order = parse_order(write_order(parse_order(f"{ORDER}    votes: {votes}\n")))
    assert order.entries[1].item.votes == ("slow", "read")


def test_the_pages_address_presents_its_system():
    found = presented("/compare?present&table=kafka", ours().library, decks().describe)
    assert found.order.entries[0].item == Item("try", "sync-or-async", text="kafka")


def test_a_lecture_that_began_with_the_old_slides_resumes_at_the_same_item(tmp_path):
    assert halls._source(parse_order(ORDER)) == SOURCE
    lecture = Lecture(tmp_path)
    lecture.code = lecture.start(order=ORDER)["code"]
    lecture.crash()
    lecture.voters(1, 2, 2)
    lecture.console.act("go", item=1)
    lecture.halls.table.by_code[lecture.code].position.slide = "run/3"
    lecture.console.act("blank")
    lecture.crash()
    document = lecture.console.last()
    assert lecture.start(order=ORDER)["code"] == lecture.code
    assert (document["item"], document["slide"]["id"]) == (1, "healthy/start")
    assert [each["rounds"] for each in document["results"]] == [[[1, 2]]]


@pytest.mark.smoke
def test_the_page_gets_a_whole_table_in_one_request():
    browser = browser_of(ours().library)
    response = browser.get("/compare/tables/textbook.json", headers={"Accept-Encoding": "gzip"})
    page = json.loads(gzip.decompress(response.data))
    assert misfits({**page, "rows": {}}, TablePage) == []
    assert page["table"]["longest_us"] == 2_700_000
    assert (
        20_000 < sum(each["recording"]["beats"][-1]["position_ms"] for each in page["rows"].values()) < 45_000
    )
    assert misfits(browser.get("/compare/traffic.json").json, ModesPage) == []
    refused = browser.get("/compare/tables/redis.json")
    assert (refused.status_code, "Systems: textbook" in refused.json["error"]["says"]) == (404, True)


@pytest.mark.parametrize(("has_answers", "filled"), [(False, ["healthy", "slow"]), (True, None)])
def test_a_students_handout_leaves_the_rows_of_votes_empty(has_answers, filled):
    votes = ("leader-dies", "read", "follower-dies")
    entries = [Entry(Item("try", "sync-or-async", votes=votes))]
    chapters = finish(handout(Decks(ours()), entries, has_answers=has_answers))
    (ending,) = summary_of(chapters)["modes"]
    last_asked = summary_of(chapters)["questions"][-1]
    for picture, count in ((ending.slide["picture"], 5), (last_asked.picture, 4)):
        rows = picture["table"]["rows"]
        assert [row["id"] for row in rows if row["cells"]] == (filled or [row["id"] for row in rows[:count]])
