"""A lesson's run takes one press for each key moment, and our lectures resume and print as they should."""

from __future__ import annotations

import html
import re
import subprocess
from functools import cache
from pathlib import Path

import pytest

from server.teaching.lectures.hall import Hall
from server.teaching.lectures.halls import _source
from server.teaching.lectures.handout import handout
from server.teaching.lectures.order import Entry, parse_order, read_order
from server.teaching.lectures.slides import Deck, Decks, Item, Slide
from server.teaching.lectures.slides.stepping import stepped_slide
from server.teaching.lectures.table import EARLIER_SOURCES
from server.teaching.lectures.votes import Round, Vote
from server.teaching.rooms.catalogue import ours
from server.work import finish
from tests.support.halls import ORDER, Lecture
from tests.support.slides import end_of, recording_of, walked

RELEASED = Path(__file__).parents[2] / "released"


@cache
def decks() -> Decks:
    return Decks(ours())


def pressed(lesson: str, step: str) -> tuple[Deck, list[Slide]]:
    deck = finish(decks().deck(Item("lesson", lesson, (step,))))
    return deck, walked(deck)


def state_of(slide: Slide) -> dict:
    recording, until_ms = recording_of(decks(), slide), slide["picture"].get("until_ms")
    if until_ms is None:
        return end_of(recording)
    at_us = next(beat["at_us"] for beat in recording["beats"] if beat["position_ms"] == until_ms)
    return end_of(recording | {"steps": [step for step in recording["steps"] if step["at_us"] <= at_us]})


def test_a_crash_and_its_failover_take_a_press_each() -> None:
    deck, slides = pressed("lost-after-ok", "bet")
    rests = [each for each in slides if each["kind"] != "run"]
    ask, crash, promotion, answer, _ = rests
    assert [state_of(each)["leaders"] for each in (crash, promotion)] == [[None], ["B"]]
    assert "A loses power" in crash["html"]
    assert (crash["question"], crash["answer"], crash["link"]) == (ask["question"], None, None)
    assert [each["speaker"]["back"] for each in rests[1:]] == [each["id"] for each in rests[:-1]]
    runs = [each["picture"] for each in slides if each["kind"] == "run"]
    assert [each["from_ms"] for each in runs] == [0, *(each["until_ms"] for each in runs[:-1])]
    assert all(each["until_ms"] - each["from_ms"] <= 3_000 for each in runs)
    assert state_of(slides[slides.index(answer) - 1]) == recording_of(decks(), answer)["state"]
    assert finish(deck.live(crash["id"])) == finish(deck.live(ask["id"]))
    assert finish(stepped_slide(deck, "bet/run/crash/moment/99"))["id"] == "bet/run/crash"


@pytest.mark.parametrize(
    ("step", "sentences"),
    [
        ("one", ["A has price=1, so it says OK."]),
        ("copy", ["Every node has the same writes, in the same order."]),
        (
            "sync",
            [
                "The leader has the write, but it holds the OK back until both followers confirm.",
                "Both have confirmed. This OK took 1.1 s. With async, it took 0.2 s.",
            ],
        ),
    ],
)
def test_each_rest_of_a_run_says_what_its_picture_shows(step: str, sentences: list[str]) -> None:
    _, slides = pressed("whole-pattern", step)
    said = [html.unescape(re.sub("<.*?>", "", each["html"])) for each in slides if each["kind"] == "result"]
    assert said == sentences


def test_the_first_failover_rests_on_the_crash_the_votes_and_the_outcome() -> None:
    rests = [each for each in pressed("whole-pattern", "failover")[1] if each["kind"] != "run"][-4:]
    states = [state_of(each) for each in rests]
    seen = [(each["leaders"], each["nodes"]["B"]["replicas"][0]["role"]) for each in states]
    assert seen == [(["A"], "follower"), ([None], "follower"), (["B"], "leader"), (["B"], "leader")]
    assert [each["answer"] is None for each in rests] == [True, True, True, False]


def test_a_lecture_saved_with_0_9_0_shows_sync_before_anything_has_failed() -> None:
    """It has `sync` as an item of its own, before `failover` and `back`, which are votes."""
    for slide in pressed("whole-pattern", "sync")[1]:
        state = state_of(slide)
        assert state["leaders"] == ["A"]
        assert not any(each.get("lost") for each in state["operations"].values())
    in_order = walked(finish(decks().deck(Item("lesson", "whole-pattern", ("sync", "kept")))))
    assert state_of(in_order[0])["leaders"] == ["B"]
    assert in_order[-1]["picture"]["has_earlier"]


def test_a_hall_of_0_9_0_keeps_its_counts_and_only_a_changed_question_starts_again() -> None:
    path = "lessons/lectures/01-replication-in-50-minutes.yaml"
    shown = subprocess.run(["git", "show", f"5ba9266b:{path}"], cwd=RELEASED, capture_output=True)
    if shown.returncode:
        pytest.skip("This copy has no history.")
    order = read_order(shown.stdout.decode(), decks().describe)
    stored = {
        "2/stale/3": ["It waits for the new price.", "It gives the old price.", "It refuses to answer."],
        "5/back/2": ["It takes over from B.", "It copies B's log."],
        "8/writes/2": ["An option that has since been reworded", "All 14 of them"],
    }
    hall = Hall("code", "speaker", _source(order), order, 0)
    for number, (key, options) in enumerate(stored.items()):
        hall.votes[key] = Vote(number, "", options, [], [Round(phones={"phone": 2})])
    for item in (2, 5, 8):
        for slide in walked(finish(decks().deck(order.entries[item].item))):
            hall.show(item, slide)
    counts = {key: vote.rounds[0].total for key, vote in hall.votes.items()}
    kept, new = ("2/stale/3", "5/back/2/1", "8/writes/2/2"), ("5/failover/2", "5/back/2", "8/writes/2")
    assert counts == dict.fromkeys(kept, 1) | dict.fromkeys(new, 0)


def test_words_that_their_question_repeats_take_no_press_but_are_printed() -> None:
    deck, slides = pressed("whole-pattern", "stale")
    assert slides[0]["kind"] == "ask"
    assert finish(deck.slide("stale/prose/1"))["speaker"]["next"]["to"] == slides[0]["id"]
    (chapter,) = finish(
        handout(decks(), [Entry(Item("lesson", "whole-pattern", ("stale",)))], has_answers=False)
    )
    assert chapter.sections[0].parts[0].slide["id"] == "stale/prose/1"
    assert pressed("real-systems", "postgresql")[1][0]["kind"] == "ask"  # Its premise joins two paragraphs.
    assert pressed("split-brain", "off")[1][0]["kind"] == "words"  # It says more than its premise.


def test_a_failover_is_printed_in_its_order() -> None:
    entry = Entry(Item("lesson", "whole-pattern", ("failover",)))
    (chapter,) = finish(handout(decks(), [entry], has_answers=True))
    asking = chapter.sections[0].parts[-1]
    assert asking.result is not None
    assert [each.slide["id"] for each in asking.rests] == [
        "failover/run/crash/result",
        "failover/run/votes/result",
    ]


def test_a_table_gets_the_whole_slide() -> None:
    slide = pressed("whole-pattern", "names")[1][-1]
    assert (slide["picture"], slide["html"].count("<tr>")) == (None, 6)


def test_a_story_that_tells_of_a_fault_shows_it() -> None:
    _, slides = pressed("what-ok-promises", "all")
    assert (slides[1]["kind"], state_of(slides[1])["nodes"]["E"]["state"]) == ("words", "dead")


def test_a_hall_resumes_on_its_slide_after_its_lecture_has_changed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    lecture = Lecture(tmp_path)
    lecture.console.act("go", item=1, slide="bet/answer/bet")
    newer = ORDER.replace("- show: join", "- show: join\n  - slide: New")
    monkeypatch.setitem(EARLIER_SOURCES, _source(parse_order(newer)), (_source(parse_order(ORDER)),))
    assert lecture.start(order=newer)["code"] == lecture.code
    lecture.crash()
    assert lecture.wall.last()["slide"]["id"] == "bet/answer/bet"


def test_earlier_editions_lead_to_todays_lectures() -> None:
    """If you change a lecture's items, its new source becomes the key, and a released one joins the list."""
    files = ours().library.lecture_files.values()
    assert EARLIER_SOURCES.keys() <= {_source(parse_order(each.read_text("utf-8"))) for each in files}


def test_an_earlier_hall_that_never_began_becomes_todays(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A saved copy of the earlier lecture then gets a hall of its own, with its own slides."""
    lecture = Lecture(tmp_path)
    newer = ORDER.replace("- show: join", "- show: join\n  - slide: New")
    monkeypatch.setitem(EARLIER_SOURCES, _source(parse_order(newer)), (_source(parse_order(ORDER)),))
    assert lecture.start(order=newer)["code"] == lecture.code
    lecture.wall.act("next")
    assert lecture.wall.last()["slide"]["id"] == "slide/1"
    assert lecture.start(order=ORDER)["code"] != lecture.code


@pytest.mark.parametrize("name", sorted(ours().library.lecture_files))
def test_each_releases_edition_of_a_lecture_is_found(name: str) -> None:
    path = ours().library.lecture_files[name]
    today = _source(parse_order(path.read_text("utf-8")))
    for release in (each.name for each in RELEASED.iterdir() if (each / "lessons/lectures").is_dir()):
        shown = subprocess.run(
            ["git", "show", f"{release}:lessons/lectures/{path.name}"], cwd=RELEASED, capture_output=True
        )
        if shown.returncode:
            pytest.skip("This copy has no history.")
        order = read_order(shown.stdout.decode(), decks().describe)
        assert _source(order) in (today, *EARLIER_SOURCES.get(today, ()))


def test_a_students_handout_has_a_picture_once_and_no_result() -> None:
    entry = Entry(Item("lesson", "lost-after-ok", ("orders", "bet", "fix")))
    (chapter,) = finish(handout(decks(), [entry], has_answers=False))
    pictured = [part.slide["id"] for section in chapter.sections for part in section.parts if part.picture]
    assert pictured == ["bet/ask/bet"]


def test_every_system_that_loses_a_write_still_shows_it() -> None:
    deck = finish(decks().deck(Item("story", "leader-dies")))
    panels = recording_of(decks(), finish(deck.slide(deck.last)))["panels"]
    marks = [each["frames"][-1]["sketch"]["nodes"][0]["cells"][-1]["mark"] for each in panels]
    assert marks == ["lost", "lost", "lost", "", ""]
