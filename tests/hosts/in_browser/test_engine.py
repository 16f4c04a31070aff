"""Tests of the engine under this Python: its messages, what it keeps, and its library."""

from __future__ import annotations

import base64
import json
from pathlib import Path
from typing import Any

import pytest

from server.hosts.in_browser import Engine, store
from server.hosts.in_browser.library import indexed_library, write_index
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.requests import start_of
from server.teaching.rooms.catalogue import Catalogue, ours
from tests.support import small_lesson
from tests.support.engine_pages import EnginePage
from tests.support.halls import ORDER
from tests.support.rooms import FakeTimer

FIRST_FORMAT = {
    "v1/room/own": '{"start":{"seed":null,"settings":{},"scenario":"plain","lesson":null,"step":null,'
    '"place":null,"memory":{},"kept":{},"lanes":[],"file":null,"language":null,"version":1,"case":null,'
    '"client_names":null},"branches":{"1":[1,"main",null,0,0,2000000]},"commands":{"1":[[0,"write x 2"]]},'
    '"speed":2.0,"playing":false,"seen_at":1000000.0,"branch":1}'
}
"""A room as browsers have kept it. Never change this."""


@pytest.fixture(scope="module")
def catalogue(tmp_path_factory: pytest.TempPathFactory) -> Catalogue:
    """Two lessons, in a library that reads them on demand as the worker's does."""
    root = tmp_path_factory.mktemp("engine")
    small_lesson.folder(root, other=small_lesson.SMALL.replace("id: small", "id: other"))
    index = write_index(small_lesson.library(root), str)
    return Catalogue(indexed_library(json.loads(json.dumps(index)), Path))


def test_a_built_site_knows_our_own_lessons_without_an_installation(monkeypatch: pytest.MonkeyPatch) -> None:
    library = indexed_library(json.loads(json.dumps(write_index(ours().library, str))), Path)
    monkeypatch.delattr("server.paths.folder")
    lesson = library.find("one-writer")
    step = lesson.steps[0]
    assert LessonPlay(start_of(lesson, step, {}), lesson, step, library).state["run"]["is_shipped"]


def commands(page: EnginePage, key: str = "own") -> list[str]:
    return [each.text for each in page.engine.rooms.table.look(key).commands()]


def answer(page: EnginePage, lesson: str) -> None:
    assert page.send("lesson", action="open", lesson=lesson, step="bet")["ok"]
    assert page.send("lesson", action="answer", question="later", answer="after")["ok"]


def answers(page: EnginePage, lesson: str) -> Any:
    assert page.send("lesson", action="open", lesson=lesson, step="bet")["ok"]
    return page.engine.rooms.table.look("own-lesson").run.memory.get("answers")


def test_a_command_is_kept_with_its_answer_and_a_reload_shows_the_same_run(catalogue: Catalogue) -> None:
    page = EnginePage(catalogue).connect()
    page.pass_time(0.5)
    assert page.send("press", commands=["kill A"]) == {"ok": True}
    assert commands(page.reloaded()) == ["kill A"]
    page.pass_time(1)
    assert page.send("branch", at_us=page.last("frame")["now_us"] - 1, text="write x 3")["ok"]
    assert page.send("playback", action="pause", speed=2)["ok"]
    page.send("resync")
    again = page.reloaded()
    assert (page.last("connect"), again.last("connect")) == ({"is_new": True}, {"is_new": False})
    for name in ("state", "now_us", "playing", "speed", "branches"):
        assert again.last("keyframe")[name] == page.last("keyframe")[name]


def test_the_first_format_opens(catalogue: Catalogue) -> None:
    page = EnginePage(catalogue, dict(FIRST_FORMAT)).reloaded()
    assert (commands(page), page.last("keyframe")["now_us"]) == (["write x 2"], 2_000_000)


@pytest.mark.parametrize(
    "text", ["", "[]", '{"start": 1}', FIRST_FORMAT["v1/room/own"].replace('h":1', 'h":9')]
)
def test_a_damaged_room_gives_way_and_a_newer_one_is_left_alone(catalogue: Catalogue, text: str) -> None:
    page = EnginePage(catalogue, {"v1/room/own": text, "v2/room/own": "newer"}).connect()
    assert page.send("press", commands=["kill A"])["ok"]
    assert (commands(page.reloaded()), page.kept["v2/room/own"]) == (["kill A"], "newer")


def test_tabs_keep_each_others_progress_and_the_run_of_the_last_to_act(catalogue: Catalogue) -> None:
    first = EnginePage(catalogue).connect(page="lesson")
    second = EnginePage(catalogue, first.kept).connect(page="lesson")
    first.others, second.others = [second], [first]
    answer(first, "small")
    answer(second, "other")
    first.send("playback", action="play")
    first.pass_time(6)  # It notes its position.
    again = first.reloaded(page="lesson")
    assert again.engine.rooms.table.look("own-lesson").start.lesson == "other"
    assert answers(again, "small") == answers(again, "other") == {"later": "after"}
    again.send("lesson", action="again")
    assert not answers(again.reloaded(page="lesson"), "other")


def test_a_frame_has_a_room_of_its_own_that_is_not_kept(catalogue: Catalogue) -> None:
    page = EnginePage(catalogue).connect().connect("frame", room="token")
    assert page.send("press", "frame", commands=["kill A"])["ok"]
    assert (commands(page), list(page.kept)) == ([], ["v1/room/own"])
    assert "kill A" in page.request("export/scenario.yaml", room="token")["body"]


def test_without_space_a_command_is_refused_and_the_run_stays(
    catalogue: Catalogue, monkeypatch: pytest.MonkeyPatch
) -> None:
    page = EnginePage(catalogue).connect()
    page.send("press", commands=["kill A"])
    monkeypatch.setattr(store, "KEPT_CHARACTERS_MAX", 0)
    monkeypatch.setattr(store, "SMALL_CHARACTERS", 0)
    assert store.NO_SPACE in page.send("press", commands=["kill B"])["error"]["says"]
    page.pass_time(0.05)
    assert page.last("disconnect") == "io server disconnect"
    page.connect().pass_time(0.05)
    assert commands(page) == ["kill A"]
    assert page.send("restart")["ok"]


def test_a_new_room_goes_on_where_the_recording_stands(catalogue: Catalogue) -> None:
    page = EnginePage(catalogue)
    out = page.tell(type="connect", socket="tab", auth={}, at_us=5_000_000)
    assert [each["name"] for each in out] == ["connect", "keyframe"]
    assert page.last("keyframe")["now_us"] == 5_000_000
    page.tell(type="advance", socket="tab", at_us=6_000_000)
    assert page.last("keyframe")["now_us"] == 6_000_000


def test_a_request_waits_until_the_kept_room_is_restored(catalogue: Catalogue) -> None:
    """A page that has played a recording opens its lesson without waiting for a keyframe."""
    before = EnginePage(catalogue).connect(page="lesson")
    answer(before, "small")
    before.send("playback", action="play")
    before.pass_time(6)
    page = EnginePage(catalogue, before.kept)
    page.engine = Engine(catalogue, FakeTimer())
    page.tell(type="stored", records=before.kept)
    opening = {"action": "open", "lesson": "other"}
    page.connect(page="lesson").tell(type="event", socket="tab", id=1, name="lesson", payload=opening)
    while not (answers := [each["payload"] for each in page.heard if each["type"] == "ack"]):
        page.tell(type="tick")
    assert answers == [{"ok": True}]


def test_refusing_an_unknown_lesson_reads_no_file(tmp_path: Path) -> None:
    """A kept run's lesson may be gone after a new build, and reading them all takes seconds."""
    small_lesson.folder(tmp_path)
    library = indexed_library(
        write_index(small_lesson.library(tmp_path), str), lambda name: tmp_path / "gone"
    )
    with pytest.raises(CommandRefused, match="Lessons: small"):
        library.find("removed")


def test_wall_and_console_follow_a_lecture_that_survives_a_reload(catalogue: Catalogue) -> None:
    def start(page: EnginePage) -> str:
        return str(
            json.loads(page.request("halls", "POST", body=json.dumps({"order": ORDER}))["body"])["code"]
        )

    page = EnginePage(catalogue)
    code = start(page)
    for role in ("wall", "console", "phone"):
        page.connect(role, "/hall", code=code, role=role)
    assert "needs a server" in page.last("closed", "phone")["says"]
    first = page.last("document", "wall")
    assert page.send("act", "console", action="next", number=first["number"]) == {"ok": True}
    page.pass_time(0.5)
    shown = page.last("document", "wall")["slide"]
    assert shown != first["slide"]
    again = EnginePage(catalogue, page.kept)
    assert start(again) == code
    assert again.connect("wall", "/hall", code=code, role="wall").last("document", "wall")["slide"] == shown
    assert again.request(f"hall/{code}/votes.csv")["status"] == 200
    assert again.request(f"hall/{code}/votes.csv", room="a frame")["status"] == 409


def test_the_links_in_a_lectures_counts_name_files(catalogue: Catalogue) -> None:
    page, order = EnginePage(catalogue), "order: [{lesson: small/bet}]"
    code = json.loads(page.request("halls", "POST", body=json.dumps({"order": order}))["body"])["code"]
    page.connect("wall", "/hall", code=code, role="wall")
    for _ in range(6):
        page.send("act", "wall", action="next", number=page.last("document", "wall")["number"])
        page.pass_time(0.5)
    counts = page.request(f"hall/{code}/votes.csv", root="https://school.example/a/")["body"]
    assert "https://school.example/a/play.html?v=" in counts


def test_a_lectures_counts_outlast_starting_over_and_a_month(catalogue: Catalogue) -> None:
    page, order = EnginePage(catalogue), "order: [{lesson: small/bet}]"
    code = json.loads(page.request("halls", "POST", body=json.dumps({"order": order}))["body"])["code"]
    page.connect("wall", "/hall", code=code, role="wall")
    while (shown := page.last("document", "wall"))["phase"] != "open":
        page.send("act", "wall", action="next", number=shown["number"])
        page.pass_time(0.5)
    assert page.send("act", "wall", action="hands", number=shown["number"], counts=[17, 4])["ok"]
    assert page.send("act", "wall", action="restart", number=shown["number"])["ok"]
    again = EnginePage(catalogue, page.kept)
    again.engine.store.halls.forget(float("inf"), 0.0, 1)
    assert ",0,17,17," in again.request(f"hall/{code}/votes.csv")["body"]


def test_a_recording_waits_for_its_files_and_can_be_tried_again(catalogue: Catalogue) -> None:
    unpacked: list[str] = []
    page = EnginePage(catalogue, unpack=unpacked.append).connect()
    for has_failed, status in ((True, 409), (False, 200)):
        out = page.tell(type="request", id=1, path="export/replay.html")
        assert out == [{"type": "need", "file": "exports.zip"}]
        assert page.send("press", commands=["write x 2"])["ok"]
        assert page.tell(type="loaded", failed=has_failed)[-1]["status"] == status
    assert unpacked == ["exports.zip"]


def test_a_file_arrives_in_its_own_encoding(catalogue: Catalogue) -> None:
    page, file = EnginePage(catalogue).connect(), "title: Größe\nscript: [write x 1]".encode("utf-16")
    page.request("scenario", "POST", body64=base64.b64encode(file).decode())
    assert "Größe" in page.request("export/scenario.yaml")["body"]


def test_a_click_is_answered_during_long_work(catalogue: Catalogue) -> None:
    page = EnginePage(catalogue)
    page.engine = Engine(catalogue, FakeTimer())
    page.connect().tell(type="advance", socket="tab", at_us=20_000_000)
    while not any(each.get("payload", {}).get("now_us", 0) >= 20_000_000 for each in page.heard):
        page.tell(type="tick")
    page.tell(type="request", id="long", path="history.json")
    assert page.send("complete", text="ki")["completions"] == ["kill"]
    assert page.wake_ms == 0
    assert not any(each.get("id") == "long" for each in page.heard)
    while not any(each.get("id") == "long" for each in page.heard):
        page.tell(type="tick")


def test_a_bad_message_gets_a_refusal_and_an_idle_engine_sleeps(catalogue: Catalogue) -> None:
    page = EnginePage(catalogue).connect()
    assert "The field commands is missing" in page.send("press")["error"]["says"]
    assert "no longer connected" in page.send("undo", "unknown")["error"]["says"]
    assert page.wake_ms is not None
    page.tell(type="disconnect", socket="tab")
    assert page.wake_ms is None
