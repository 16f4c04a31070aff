"""A lecture over the wire: what each screen is told, presses, votes, roles, restarts and bad input."""

from __future__ import annotations

import csv
import io
import json
import queue
import re
import signal
import sqlite3
from collections.abc import Iterator
from contextlib import ExitStack, closing
from dataclasses import replace
from pathlib import Path
from typing import Any
from unittest.mock import ANY

import pytest
import requests
import socketio

from server.hosts.web import reach
from server.runs.sharing.exchange import check_link
from server.teaching.lectures.storage import restored, stored, stored_answers
from server.teaching.rooms.limits import HallLimits
from server.work import finish
from tests.support.halls import ORDER, RIGHT, WRONG, Lecture, Screen
from tests.support.serving import PATIENCE_SECONDS, Server
from tests.support.small_lesson import PREDICT, SMALL

IGNORED = {"ok": True, "ignored": True}


@pytest.fixture
def lecture(tmp_path: Path) -> Iterator[Lecture]:
    given = Lecture(tmp_path)
    yield given
    given.store.close()


def filled(value: Any) -> set[str]:
    """Return the names of all fields that hold something, at any depth."""
    if isinstance(value, dict):
        return {name for name, each in value.items() if each} | filled(list(value.values()))
    return set().union(*map(filled, value)) if isinstance(value, list | tuple) else set()


def shown(screens: list[Screen]) -> list[Any]:
    """Return all that screens have heard, without the slides that a wall keeps for a lost connection."""
    return [each and each | {"following": []} for screen in screens for _, each in screen.heard]


def state(lecture: Lecture) -> object:
    hall = lecture.halls.table.by_code[lecture.code]
    return stored(hall).state, stored_answers(hall)


def says(answer: Any) -> str:
    assert answer["ok"] is False
    return str(answer["error"]["says"])


def test_wall_and_phones_get_no_counts_before_the_split_and_no_answer_before_the_run_ends(
    lecture: Lecture,
) -> None:
    counts, answers = {"counts", "before"}, {"right", "why", "happened", "answer"}
    speakers = {"speaker", "notes", "advice", "phones", "hand_counts", "results", "match", "upcoming", "runs"}
    phones = lecture.voters(RIGHT, WRONG, WRONG, WRONG, WRONG)
    wall, screens = lecture.wall, [lecture.wall, *phones]
    wall.act("hands", counts=[1, 2])
    assert lecture.console.last()["vote"]["counts"] == [2, 6]
    wall.act("next")
    for phone in phones:
        phone.vote(RIGHT)
    screens += [lecture.phone(0), Screen(lecture, lecture.browser, role="wall")]  # Both are reloaded.
    assert (wall.last()["vote"]["round"], wall.last()["vote"]["answered"]) == (2, 5)
    assert wall.last()["following"]
    assert not filled(shown(screens)) & (counts | answers | speakers)
    assert not filled([each.heard for each in phones]) & {"following"}

    wall.act("next")
    for screen in screens:
        assert (screen.last()["vote"]["counts"], screen.last()["vote"]["before"]) == ([5, 0], [2, 6])
    wall.act("next")
    assert {each.last()["phase"] for each in screens} == {"run"}
    before_result = json.dumps(shown(screens))
    assert not filled(shown(screens)) & (answers | speakers)

    wall.act("ran")
    told = phones[0].last()
    assert (told["phase"], told["vote"]["right"]) == ("told", [RIGHT])
    assert wall.last()["slide"]["answer"]["right"] == [RIGHT]
    assert "It must travel." in told["vote"]["why"][WRONG - 1]
    for secret in (
        "It must travel.",
        "is late",
        told["vote"]["link"],
        "Only the speaker",
        lecture.token[:20],
    ):
        assert secret not in before_result
    assert not filled([each.heard for each in screens]) & speakers
    assert len(json.dumps(told)) < 1_000


def test_a_clicker_alone_gets_through_and_back(lecture: Lecture) -> None:
    wall, seen = lecture.wall, []
    while lecture.console.last()["next"] is not None:
        seen.append((wall.last()["slide"]["kind"], wall.last()["phase"]))
        assert wall.act("next") == {"ok": True}
        number = wall.last()["number"]
        assert Screen(lecture, lecture.browser, role="console").last()["number"] == number  # A reload.
    asked = seen.index(("ask", "open"))
    assert seen[asked + 1 : asked + 3] == [("run", "run"), ("result", "told")]
    assert wall.last()["slide"]["title"] == "That was all."
    assert wall.act("next") == IGNORED
    while wall.act("back") != IGNORED:
        assert wall.last()["phase"] != "run"
    assert wall.last()["slide"]["kind"] == "join"


def test_stale_and_double_presses_are_ignored(lecture: Lecture) -> None:
    wall, first = lecture.wall, lecture.wall.last()["number"]
    lecture.pause_seconds = 0.3
    lecture.go_to_question()
    asked = wall.last()["number"]
    assert wall.act("next") == IGNORED
    assert lecture.console.act("next", number=first) == IGNORED
    assert wall.act("ran") == IGNORED
    assert wall.last()["number"] == asked
    lecture.pause_seconds = 1
    wall.act("next")
    lecture.pause_seconds = 0.1
    wall.act("ran")
    assert wall.act("next") == IGNORED  # It was meant to skip the run, not its result.
    assert wall.last()["phase"] == "told"
    lecture.pass_time(0.1)
    assert wall.act("next") == {"ok": True}  # By now, the speaker can have seen the answer.


def test_a_press_right_after_a_run_counts_if_no_answer_has_come_up(lecture: Lecture) -> None:
    address = "/play?v=1&do=0:write+x+1;5000:write+x+2&end=9000"
    wall = Screen(lecture, lecture.browser, role="wall", code=lecture.start(address=address)["code"])
    wall.act("next")
    lecture.pause_seconds = 0.01
    assert wall.act("ran") == wall.act("next") == {"ok": True}


def test_quick_presses_all_count_until_one_would_skip_a_vote(lecture: Lecture) -> None:
    poll = {"poll": "Which?", "options": ["This", "That"], "answer": "That", "why": "A secret."}
    pages = {"pdf": "a.pdf", "digest": "a" * 16, "pages": "1-9"}
    order = json.dumps({"order": [pages, {"slide": "Mine", "notes": "A secret."}, poll, {"lesson": "small"}]})
    code = lecture.start(order=order)["code"]
    wall, lecture.pause_seconds = Screen(lecture, lecture.browser, role="wall", code=code), 0.01
    for action in ("next", "back"):
        assert [wall.act(action) for _ in range(11)] == [{"ok": True}] * 10 + [IGNORED]

    outline = lecture.browser.get(f"/hall/{code}/outline.json")
    assert [each["is_page"] for each in outline.json["slides"]] == [True] * 10 + [False] * 2
    assert not filled(outline.json) & {"answer", "speaker"}
    assert "secret" not in outline.text
    for each in outline.json["slides"]:
        assert wall.act("go", **each["go"], is_catching_up=True) == {"ok": True}
        assert wall.last()["item"] == each["go"]["item"]
    assert lecture.app.test_client().get(f"/hall/{code}/outline.json").status_code == 403


def test_beginning_anew_keeps_the_counts_of_the_last_group(lecture: Lecture) -> None:
    assert "stopped_at" not in lecture.start(order=ORDER, if_begun="ask")
    (phone,) = lecture.voters(RIGHT)
    edited = ORDER.replace("A small lecture", "Edited")
    asked = lecture.start(order=edited, if_begun="ask")
    assert (asked["title"], asked["stopped_at"]) == ("A small lecture", "item 2 of 4, “A small lesson”")
    assert "change" in lecture.start(order=edited, if_begun="anew", asks_first=True)
    assert phone.last()["phase"] == "open"
    code = lecture.start(order=ORDER, if_begun="anew")["code"]
    assert phone.last()["phase"] == "ended"
    lecture.crash()
    assert lecture.code != code == lecture.start(order=ORDER, if_begun="anew")["code"]
    assert lecture.console.last()["results"][0]["rounds"] == [[1, 0]]


def test_a_press_first_takes_away_what_hides_the_slide(lecture: Lecture) -> None:
    lecture.voters(RIGHT)
    wall, before = lecture.wall, lecture.wall.last()
    for cover, press in (("blank", "next"), ("join", "back")):
        wall.act(cover)
        assert wall.last()[cover]
        wall.act(press)
        assert wall.last() == before
    wall.act("next")
    wall.act("next")
    wall.act("blank")
    wall.act("ran")
    assert (wall.last()["phase"], wall.last()["blank"]) == ("told", True)


def test_each_phone_counts_once_and_can_change_its_mind_until_the_split(lecture: Lecture) -> None:
    first, second = lecture.voters(WRONG, WRONG)
    heard = len(second.heard)
    first.vote(WRONG)
    first.socket.disconnect("/hall")
    lecture.pass_time(1)
    assert lecture.wall.last()["here"] == 2
    again = lecture.phone(0)
    assert again.last("own")["option"] == WRONG
    again.vote(RIGHT)
    assert lecture.console.last()["vote"]["counts"] == [1, 1]
    assert len(second.heard) == heard
    lecture.wall.act("next")
    assert again.vote(RIGHT) == {"ok": True}  # It's sent again because the OK was lost.
    assert again.vote(WRONG)["error"]["kind"] == "late"
    for action in ("next", "ran", "back"):
        lecture.wall.act(action)
    assert (again.last()["phase"], again.last()["vote"]["counts"]) == ("split", [1, 1])
    assert again.vote(WRONG)["error"]["kind"] == "late"


@pytest.mark.parametrize(
    ("hands", "advice", "press"),
    [
        ([1, 3], "", "Show the split"),
        ([29, 71], "29% are right. Explain a little, then vote again.", "Vote again"),
        ([7, 3], "70% are right. Let them talk for two minutes, then vote again.", "Vote again"),
        ([71, 29], "71% are right. Go on.", "Show the split"),
    ],
)
def test_the_next_press_offers_a_second_vote_when_few_are_right(
    lecture: Lecture, hands: list[int], advice: str, press: str
) -> None:
    lecture.go_to_question()
    console = lecture.console
    console.act("hands", counts=hands)
    assert (console.last()["vote"]["advice"], console.last()["next"]) == (advice, press)
    console.act("next")
    if press == "Vote again":
        assert (console.last()["phase"], console.last()["vote"]["round"]) == ("open", 2)
        console.act("next")  # A clicker declines by pressing again.
    vote = lecture.wall.last()["vote"]
    assert (lecture.wall.last()["phase"], vote["round"], vote["counts"]) == ("split", 1, hands)


def test_the_halls_wrong_answer_is_refuted_and_the_phones_keep_their_result(lecture: Lecture) -> None:
    lecture.go_to_question()
    wall, phone = lecture.wall, lecture.phone()
    wall.act("pick", option=WRONG)
    wall.act("next")
    wall.act("ran")
    told = phone.last()["vote"]
    wall.act("next")
    assert wall.last()["slide"]["chosen"] == WRONG
    assert (phone.last()["phase"], phone.last()["vote"]) == ("told", told)


def test_a_crash_in_mid_vote_loses_nothing(lecture: Lecture) -> None:
    phones = lecture.voters(RIGHT, WRONG, WRONG)
    lecture.console.act("hands", counts=[4, 0])
    lecture.console.act("again")
    phones[1].vote(RIGHT)
    lecture.console.act("blank")
    before, on_phones = lecture.console.last(), phones[0].last()
    lecture.crash(opens_screens=False)
    assert lecture.phone(1).last("own") == {"vote": before["vote"]["id"], "round": 2, "option": RIGHT}
    assert lecture.phone(0).last() == on_phones
    assert lecture.phone(0).vote(WRONG) == {"ok": True}
    lecture.crash()
    after = lecture.console.last()
    assert (after["vote"]["counts"], after["vote"]["before"]) == ([1, 1], [5, 2])
    for name in ("number", "code", "item", "phase", "blank"):
        assert after[name] == before[name]
    assert after["slide"]["id"] == before["slide"]["id"]
    assert after["clock"]["running"]
    assert lecture.start(order=ORDER)["code"] == lecture.code


@pytest.mark.parametrize("presses", [(), ("next", "next", "ran")], ids=["mid-vote", "result"])
def test_answers_stay_with_the_options_that_they_saw(lecture: Lecture, presses: tuple[str, ...]) -> None:
    """Answers are stored as numbers, so a lesson whose options have moved gets a new vote."""
    lecture.voters(RIGHT, WRONG, WRONG)
    for action in presses:
        lecture.wall.act(action)
    before = lecture.console.last()["results"]
    right = '  - { id: none, text: "None yet", match: "x == 0" }\n'
    moved = PREDICT.replace(right, "").removesuffix("```\n") + right + "```\n"
    (lecture.folder / "lessons/01-small.md").write_text(SMALL.replace(PREDICT, moved), encoding="utf-8")
    lecture.library.refresh()
    lecture.crash()
    shown = lecture.console.last()
    assert shown["slide"]["question"]["options"] == ["Both of them", "None yet"]
    assert shown["results"] == before
    assert not any((shown["vote"] or {}).get("counts", ()))
    if not presses:
        phone = lecture.phone(0)
        assert (phone.last()["vote"]["options"], phone.last("own")) == (["Both of them", "None yet"], None)
        phone.vote(2)
        lecture.crash()
        results = [(each["rounds"], each["right"]) for each in lecture.console.last()["results"]]
        assert results == [([[1, 2]], [1]), ([[0, 1]], [2])]


def test_the_premise_stays_with_a_question_on_the_wall_and_on_phones(lecture: Lecture) -> None:
    (phone,) = lecture.voters(RIGHT)
    premise = "Say what you expect, with `code`."
    assert lecture.wall.last()["slide"]["question"]["premise"] == premise
    assert phone.last()["vote"]["premise"] == premise
    lecture.crash(opens_screens=False)
    assert lecture.phone(1).last()["vote"]["premise"] == premise


def test_starting_over_keeps_the_earlier_counts_apart(lecture: Lecture) -> None:
    (phone,) = lecture.voters(RIGHT)
    old = phone.last()["vote"]["id"]
    lecture.wall.act("restart")
    assert lecture.console.last()["clock"]["seconds"] == 0
    lecture.crash()
    assert lecture.wall.last()["item"] == 0
    lecture.go_to_question()
    assert lecture.phone().vote(WRONG, vote=old)["error"]["kind"] == "late"
    assert lecture.wall.last()["vote"]["answered"] == 0
    assert lecture.phone().vote(WRONG) == {"ok": True}
    lecture.crash()
    results = [(each["earlier_session"], each["rounds"]) for each in lecture.console.last()["results"]]
    assert results == [(None, [[0, 1]]), (1, [[1, 0]])]
    rows = csv.DictReader(io.StringIO(lecture.browser.get(f"/hall/{lecture.code}/votes.csv").text))
    counts = [(row["session"], row["total"]) for row in rows if row["total"]]
    assert counts == [("1", "1"), ("1", "0"), ("2", "0"), ("2", "1")]


def test_only_sessions_with_answers_count_towards_their_limit(lecture: Lecture) -> None:
    lecture.halls.table.by_code[lecture.code].position.session = HallLimits().sessions_max
    lecture.go_to_question()
    assert lecture.wall.act("restart")["ok"]
    lecture.voters(RIGHT)
    assert "start a new one" in says(lecture.wall.act("restart"))
    assert lecture.console.last()["results"][0]["rounds"] == [[1, 0]]


def test_a_what_if_runs_in_the_speakers_own_room_and_comes_back(lecture: Lecture) -> None:
    wall = lecture.wall
    assert wall.last()["slide"]["picture"] is None
    wall.act("leave")
    assert wall.last()["live"] == {"page": "wall", "what_if": True, "side": "", "ending": None}
    assert "already live" in says(wall.act("leave"))
    wall.act("return")
    lecture.go_to_question()
    question = wall.last()["slide"]
    wall.act("next")
    wall.act("ran")
    result = wall.last()["slide"]
    wall.act("leave")
    assert wall.last()["live"] == {"page": "wall", "what_if": True, "side": "", "ending": ANY}
    lecture.crash()
    live = lecture.live_room()
    keyframe = live.get_received()[-1]["args"][0]
    first, last = (
        lecture.browser.get(f"/recordings/{each['picture']['recording']}.json").json["beats"][-1]["at_us"]
        for each in (question, result)
    )
    assert first <= keyframe["now_us"] < last
    move = next(line for line in keyframe["script"]["lines"] if not line["done"])
    assert live.emit("press", {"commands": [move["move"]["command"]]}, callback=True)["ok"]
    lecture.crash()
    lecture.rooms.slices.seconds = 60  # The live room is restored at once, however busy this machine is.
    restored = lecture.live_room().get_received()[-1]["args"][0]["script"]["lines"]
    assert {**move, "done": True} in restored
    lecture.wall.act("next")
    assert (lecture.wall.last()["live"], lecture.wall.last()["slide"]["id"]) == (None, result["id"])


def test_the_clock_counts_the_lecture_but_not_a_pause_or_a_night(lecture: Lecture) -> None:
    console = lecture.console
    lecture.pass_time(100)
    console.act("next")
    lecture.pass_time(59)
    console.act("clock", state="pause")
    console.act("next")
    clock = console.last()["clock"]
    assert (clock["seconds"], clock["running"], clock["planned_seconds"]) == (60, False, 9 * 60)
    console.act("clock", state="run")
    lecture.clock.now += 12 * 3600
    lecture.crash()
    assert lecture.console.last()["clock"]["seconds"] < 120


def test_only_the_speakers_secret_opens_the_console_and_it_is_stored_hashed(lecture: Lecture) -> None:
    stranger = lecture.app.test_client()
    stranger.set_cookie("room", lecture.app.extensions["sockets"].visitors.new_token())
    for browser in (stranger, None):
        for role in ("wall", "console"):
            heard = Screen(lecture, browser, role=role).heard
            assert [name for name, _ in heard] == ["closed"]
            assert "Only the speaker" in heard[0][1]["says"]
    for path in ("", "/console", "/votes.csv"):
        assert stranger.get(f"/hall/{lecture.code}{path}").status_code == 403
    assert stranger.post("/halls", json={"order": ORDER}).json["code"] != lecture.code
    assert Screen(lecture, role="wall", room=lecture.token).act("next") == {"ok": True}
    with closing(sqlite3.connect(lecture.folder / "data/rooms.sqlite")) as database:
        assert lecture.token.partition(".")[0] not in "".join(database.iterdump())


def test_bad_input_gets_a_sentence_and_changes_nothing(lecture: Lecture) -> None:
    (phone,) = lecture.voters(RIGHT)
    wall, before = lecture.wall, state(lecture)
    speakers_phone = Screen(lecture, lecture.browser, role="phone", phone="x" * 16)
    for answer, sentence in (
        (phone.act("next"), "Only the speaker can do that"),
        (speakers_phone.act("restart"), "Only the speaker can do that"),
        (wall.vote(RIGHT), "Only a phone"),
        (phone.vote(3), "There's no answer 3. Choose one from 1 to 2."),
        (phone.vote(0), "There's no answer 0."),
        (phone.vote(True), "The field option isn't valid"),
        (phone.vote(WRONG, round=2), "This vote has closed"),
        (phone.vote(WRONG, vote=999), "This vote has closed"),
        (phone.send("answer"), "takes a single JSON object"),
        (phone.send("shout", {}), "Unknown message."),
        (wall.act("pick", option=7), "There's no answer 7."),
        (wall.act("pick"), "The field option is missing"),
        (wall.act("hands", counts=[1]), "This question has 2 answers."),
        (wall.act("hands", counts=[1, -1]), "The field counts.1 isn't valid"),
        (wall.act("go", item=4), "doesn't have that many parts"),
        (wall.act("go", slide="nowhere"), "There's no step called nowhere"),
        (wall.act("address", index=3), "doesn't have that address"),
        (lecture.start(order="order:\n  - lesson: nope\n"), "line 2"),
        (lecture.start(order="order: ["), "This running order"),
        (lecture.start(lecture="nope"), "There's no lecture called nope"),
        (lecture.start(address="/glossary"), "There's nothing to present at /glossary."),
        (lecture.start(address="/play?v=1&do=5:kill+A"), "its end is missing"),
        (lecture.start(), "Say what to present"),
    ):
        assert sentence in says(answer)
    unused = next(code for code in ("AAAAA", "BBBBB") if code != lecture.code)
    assert "There's no lecture with the code" in lecture.phone(code=unused).last("closed")["says"]
    assert "never 0, O, 1, I or L" in lecture.phone(code="HELLO").last("closed")["says"]
    assert "phone" in lecture.phone(phone="short").last("closed")["says"]
    assert "phone" in Screen(lecture, role="phone").last("closed")["says"]
    assert state(lecture) == before
    assert list(lecture.halls.table.by_code) == [lecture.code]


def test_an_ended_lecture_takes_nothing_but_keeps_its_counts(lecture: Lecture) -> None:
    (phone,) = lecture.voters(RIGHT)
    vote = phone.last()["vote"]["id"]
    lecture.wall.act("end")
    before = state(lecture)
    assert phone.last()["phase"] == lecture.phone(1).last()["phase"] == "ended"
    assert (
        says(phone.send("answer", {"vote": vote, "round": 1, "option": WRONG})) == "This lecture has ended."
    )
    assert says(lecture.wall.act("next")) == "This lecture has ended."
    assert state(lecture) == before
    assert lecture.start(order=ORDER)["code"] != lecture.code
    lecture.wall.act("resume")
    assert (phone.last()["phase"], lecture.wall.last()["vote"]["answered"]) == ("open", 1)


def test_the_closing_slide_gives_phones_the_runs(lecture: Lecture) -> None:
    """A clicker can't press *End the lecture*. Going back takes the phones back too."""
    (phone,) = lecture.voters(RIGHT)
    while lecture.console.last()["next"] is not None:
        assert phone.last()["phase"] != "ended"
        lecture.wall.act("next")
    assert phone.last()["phase"] == "ended"
    assert phone.last()["runs"][0]["link"].startswith("/play?")
    assert lecture.wall.act("back") == {"ok": True}
    assert phone.last()["phase"] == "waiting"


def test_every_run_is_listed_with_a_link_that_replays_it(lecture: Lecture) -> None:
    """Nobody votes. A "what if" and the playground count once something has been tried in them."""
    wall = lecture.wall
    lecture.go_to_question()
    assert lecture.console.last()["runs"] == []
    for action in ("leave", "return", "next", "ran", "leave"):
        wall.act(action)
    assert lecture.live_room().emit("press", {"commands": ["kill B"]}, callback=True)["ok"]
    lecture.crash()
    lecture.rooms.slices.seconds = 60  # The live room is restored at once, however busy this machine is.
    while lecture.wall.last()["slide"]["kind"] != "playground":
        lecture.wall.act("next")
    assert lecture.live_room().emit("press", {"commands": ["write y 7"]}, callback=True)["ok"]
    lecture.wall.act("blank")
    lecture.wall.act("go", item=3)
    lecture.crash()
    runs = lecture.phone().last()["runs"]
    assert runs == lecture.console.last()["runs"]
    assert [run["title"] for run in runs[1:]] == ["What if: kill B", "Live: write y=7"]
    assert ["kill+B" in run["link"] for run in runs] == [False, True, False]
    for run in runs:
        assert "digest=" in run["link"]
        assert finish(check_link(run["link"].partition("?")[2], 10_000)) is None
    rows = csv.DictReader(io.StringIO(lecture.browser.get(f"/hall/{lecture.code}/votes.csv").text))
    assert [row["run"] for row in rows] == [f"http://localhost{run['link']}" for run in runs]
    lecture.wall.act("restart")
    assert lecture.console.last()["runs"] == []


def test_runs_that_the_wall_played_without_the_server_are_listed(lecture: Lecture) -> None:
    lecture.go_to_question()
    hall = lecture.halls.table.by_code[lecture.code]
    item, slide = next(each for each in hall.following if not each[1]["speaker"]["runs"])
    lecture.wall.act("go", item=item, slide=slide["id"], is_catching_up=True)
    assert len(lecture.console.last()["runs"]) == 1


def test_a_vote_that_the_wall_revealed_without_the_server_is_closed_and_told(lecture: Lecture) -> None:
    (phone,) = lecture.voters(WRONG)
    following = lecture.wall.last()["following"]
    place = next(place for place, each in enumerate(following) if each["slide"]["answer"])
    assert following[place]["slide"]["answer"]["right"] == [RIGHT]
    lecture.wall.act("go", **following[place + 1]["go"], is_catching_up=True)
    (vote,) = lecture.halls.table.by_code[lecture.code].votes.values()
    assert (vote.is_open, bool(vote.why[WRONG - 1]), vote.rounds[0].total) == (False, True, 1)
    assert phone.last()["phase"] != "open"


def test_a_hall_stored_without_a_list_of_runs_has_those_of_its_votes(lecture: Lecture) -> None:
    lecture.go_to_question()
    lecture.wall.act("next")
    lecture.wall.act("ran")
    hall = lecture.halls.table.by_code[lecture.code]
    old = json.loads(stored(hall).state)
    for name in ("played_ms", "live_number", "what_if_us", "what_if_side", "runs"):
        del old["position"][name]
    assert restored(replace(stored(hall), state=json.dumps(old)), ()).runs == hall.runs != []


def test_a_step_with_a_slash_is_like_any_unknown_step(lecture: Lecture) -> None:
    assert lecture.browser.get("/lessons/lost-after-ok?present&step=a/b").status_code == 404


def test_a_what_if_can_copy_any_run_of_a_comparison(lecture: Lecture) -> None:
    address = "/compare?v=1&do=0:write+x+1&end=500&runs=async,sync"
    wall = Screen(lecture, lecture.browser, role="wall", code=lecture.start(address=address)["code"])
    wall.act("leave")
    assert wall.last()["live"]["side"] == "Async"
    assert "There's no run 3" in says(wall.act("pick", option=3))
    wall.act("pick", option=2)
    assert wall.last()["live"]["side"] == "Sync"
    ending = lecture.browser.get(f"/recordings/{wall.last()['live']['ending']['recording']}.json").json
    assert (ending["state"]["settings"]["replication"], ending["steps"]) == ("sync", [])
    assert lecture.live_room().get_received()[-1]["args"][0]["state"]["settings"]["replication"] == "sync"


def test_the_position_in_a_run_survives_a_crash_and_ends_with_its_slide(lecture: Lecture) -> None:
    (phone,) = lecture.voters(RIGHT)
    lecture.wall.act("next")
    lecture.wall.act("next")
    wall, run, heard = lecture.wall, lecture.wall.last()["slide"]["id"], len(phone.heard)
    assert wall.act("played", slide=run, played_ms=1_500) == {"ok": True}
    assert wall.act("played", slide=run, played_ms=900) == IGNORED
    assert wall.act("played", slide="another", played_ms=2_000) == IGNORED
    assert len(phone.heard) == heard
    assert "Only the speaker" in says(phone.act("played", slide=run, played_ms=2_000))
    lecture.crash()
    assert lecture.wall.last()["played_ms"] == lecture.console.last()["played_ms"] == 1_500
    for action in ("back", "next", "next"):
        lecture.wall.act(action)
    assert (lecture.wall.last()["slide"]["id"], lecture.wall.last()["played_ms"]) == (run, 0)


def test_limits_count_by_phone_and_by_hall(lecture: Lecture) -> None:
    lecture.halls.limits = HallLimits(phones_max=2, answers_max=2, phone_connections_max=2)
    first, second = lecture.voters(RIGHT, RIGHT)
    assert "This lecture is full" in lecture.phone(2).last("closed")["says"]
    tabs = [lecture.phone(0), lecture.phone(0)]
    assert "another tab" in first.last("closed")["says"]
    lecture.pause_seconds = 0
    assert "too fast" in says([tabs[number % 2].vote(WRONG) for number in range(16)][-1])
    assert second.vote(WRONG) == {"ok": True}
    second.socket.disconnect("/hall")
    assert "This vote is full" in says(lecture.phone(2).vote(RIGHT))


def test_halls_expire_and_those_without_answers_go_first(lecture: Lecture) -> None:
    lecture.voters(RIGHT)
    rehearsal = lecture.start(address="/play")["code"]
    lecture.crash(opens_screens=False)
    lecture.halls.limits = HallLimits(stored_max=1)
    lecture.pass_time(29 * 24 * 3600)
    assert lecture.store.halls.load(rehearsal) is None
    assert lecture.store.halls.load(lecture.code) is not None
    assert "counts kept for 171 more days" in lecture.browser.get("/teach").text
    lecture.pass_time(172 * 24 * 3600)
    assert "There's no lecture" in lecture.phone().last("closed")["says"]


def test_hands_keep_a_lecture_as_long_as_phones_do(lecture: Lecture) -> None:
    lecture.go_to_question()
    assert lecture.console.act("hands", counts=[3, 4])["ok"]
    rehearsal = lecture.start(address="/play")["code"]
    lecture.crash(opens_screens=False)
    lecture.pass_time(199 * 24 * 3600)
    assert (lecture.store.halls.has(lecture.code), lecture.store.halls.has(rehearsal)) == (True, False)


def test_the_clicker_gets_past_a_lesson_that_has_broken(lecture: Lecture) -> None:
    (lecture.folder / "lessons/01-small.md").unlink()
    lecture.library.refresh()
    lecture.crash()
    lecture.wall.act("next")
    assert "small" in lecture.console.last()["slide"]["speaker"]["notes"][0]["lines"][0]
    lecture.wall.act("next")
    assert lecture.wall.last()["live"] == {"page": "wall", "what_if": False, "side": "", "ending": None}


def test_the_csv_has_counts_and_a_link_and_its_text_stays_text(lecture: Lecture) -> None:
    lecture.voters(RIGHT, WRONG, WRONG)
    lecture.wall.act("hands", counts=[10, 0])
    for action in ("next", "next", "ran"):
        lecture.wall.act(action)
    lecture.halls.table.by_code[lecture.code].vote.options = ["=1+1", "`1/2` or a ` b"]
    text = lecture.browser.get(f"/{lecture.console.last()['csv']}").data.decode("utf-8-sig")
    rows = list(csv.DictReader(io.StringIO(text)))
    assert [[row[name] for name in ("answer", "phones", "hands", "total", "right")] for row in rows] == [
        ["'=1+1", "1", "10", "11", "yes"],
        ["1/2 or a ` b", "2", "0", "2", "no"],
    ]
    assert rows[0]["run"].startswith("http://localhost/play?v=1")


def test_the_speaker_finds_the_counts_again_at_teach(lecture: Lecture) -> None:
    link = f"/hall/{lecture.code}/votes.csv"
    assert link not in lecture.browser.get("/teach").text
    lecture.voters(RIGHT)
    lecture.wall.act("end")
    assert link in lecture.browser.get("/teach").text
    assert lecture.code not in lecture.app.test_client().get("/teach").text


def test_a_pages_address_starts_a_hall_and_then_resumes_it(lecture: Lecture) -> None:
    lecture.browser = browser = lecture.app.test_client()  # It has no cookie yet.

    def code_at(address: str) -> str:
        return re.findall(r'data-hall="(\w+)"', browser.get(address).text)[0]

    code = code_at("/lessons/small?present&step=bet")
    wall = Screen(lecture, browser, role="wall", code=code)
    assert wall.last()["slide"]["id"].startswith("bet/")
    wall.act("next")
    shown = wall.last()["slide"]
    assert code_at("/lessons/small?present") == code_at("/lessons/small?step=gone&present=") == code
    assert wall.last()["slide"] == shown
    assert len({code, code_at("/play?present"), code_at("/play?v=1&do=5:kill+A&end=9&present")}) == 3
    assert browser.get("/play?v=1&do=5:kill+A&present").status_code == 400
    assert browser.get("/lessons/nope?present").status_code == 404
    # A link from another site comes without the cookie, and mustn't replace it.
    held_back = lecture.app.test_client().get(f"/hall/{code}", headers={"Sec-Fetch-Site": "cross-site"})
    assert (held_back.status_code, held_back.headers.get("Set-Cookie")) == (200, None)


def test_embedded_votes_share_one_hall(lecture: Lecture) -> None:
    codes = [
        lecture.start(address=f"/lessons/small?step={step}", framed=True)["code"]
        for step in ("bet", "again", "bet")
    ]
    assert len(set(codes)) == 1
    console = Screen(lecture, lecture.browser, role="console", code=codes[0]).last()
    assert (console["item"], console["items"]) == (0, 2)


@pytest.mark.parametrize(
    ("listens_on", "headers", "url"),
    [
        ("127.0.0.1", {"Host": "localhost:5000"}, None),
        ("0.0.0.0", {"Host": "127.0.0.1:5000"}, "http://192.168.1.5:5000/"),
        ("127.0.0.1", {"Host": "localhost", "X-Forwarded-Host": "hall.test"}, "http://hall.test/"),
    ],
)
def test_phones_are_never_given_an_address_of_this_computer_alone(
    lecture: Lecture,
    monkeypatch: pytest.MonkeyPatch,
    listens_on: str,
    headers: dict[str, str],
    url: str | None,
) -> None:
    monkeypatch.setattr(reach, "own_addresses", lambda: ["192.168.1.5"])
    lecture.app.config["LISTENS_ON"] = listens_on
    with lecture.app.test_request_context(headers=headers):
        found, problem = reach.addresses()
    assert found == ([url] if url else [])
    assert (problem is None) == (url is not None)


def test_the_qr_code_of_a_laptop_has_25_modules_and_a_margin() -> None:
    assert b'viewBox="0 0 33 33"' in reach.qr_svg("http://192.168.100.105:5000/join/ABCDE")


@pytest.mark.slow
def test_a_phone_that_polls_passes_the_self_test_and_its_vote_survives_a_killed_server(
    tmp_path: Path,
) -> None:
    def follow(url: str, **auth: Any) -> tuple[Any, Any]:
        """Return a client, and a function that waits for a document that fits a condition."""
        client, heard = socketio.Client(reconnection=False), queue.Queue[Any]()
        client.on("document", heard.put, "/hall")
        client.connect(
            url, auth=auth, transports=["polling"], namespaces="/hall", wait_timeout=PATIENCE_SECONDS
        )
        return client, lambda fits: next(
            filter(fits, iter(lambda: heard.get(timeout=PATIENCE_SECONDS), None))
        )

    with requests.Session() as browser, ExitStack() as stack:
        first = Server(tmp_path).__enter__()
        stack.callback(first.end, signal.SIGKILL)
        token = browser.get(f"{first.url}play").cookies["room"]
        order = "order: [{lesson: lost-after-ok/bet}]"
        code = browser.post(f"{first.url}halls", json={"order": order}).json()["code"]
        console, on_console = follow(first.url, code=code, role="console", room=token)
        phone, on_phone = follow(first.url, code=code, role="phone", phone="p" * 16, test=True)
        on_console(lambda document: document["reach"]["test"] == "polling")
        console.call("act", {"action": "go", "number": 0, "slide": "bet/ask/bet"}, "/hall")
        vote = on_phone(lambda document: document["phase"] == "open")["vote"]
        answer = phone.call("answer", {"vote": vote["id"], "round": 1, "option": 2}, "/hall")
    assert answer == {"ok": True}
    with Server(tmp_path) as second:
        console, on_console = follow(second.url, code=code, role="console", room=token)
        assert on_console(bool)["vote"]["counts"][:2] == [0, 1]
        console.disconnect()


def test_a_phone_joins_by_a_code_however_it_is_typed(lecture: Lecture) -> None:
    phone, code = lecture.app.test_client(), lecture.code
    assert phone.get(f"/join?code=+{code.lower()}").location == f"/join/{code}"
    page = phone.get(f"/JOIN/{code}")
    assert f'data-hall="{code}"' in page.text
    assert "Set-Cookie" not in page.headers
    wrong = phone.get("/join?code=<b>")
    assert (wrong.status_code, "never 0, O, 1, I or L" in wrong.text, '"<b>' in wrong.text) == (
        404,
        True,
        False,
    )
    lecture.wall.act("end")
    assert "This lecture has ended." in phone.get(f"/join?code={code}").text
