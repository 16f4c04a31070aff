"""A link on another site brings the visitor's cookie along, so it must change nothing by itself."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.halls import Lecture, Screen

BROWSER = {"Accept": "text/html,*/*"}
OUTSIDE = BROWSER | {"Referer": "http://course.test/"}
ASKS = "Change your lecture?"


@pytest.fixture
def lecture(tmp_path: Path) -> Iterator[Lecture]:
    lecture = Lecture(tmp_path)
    yield lecture
    lecture.store.close()


def test_only_the_speaker_s_own_press_moves_a_lecture(lecture: Lecture) -> None:
    wall = Screen(lecture, lecture.browser, role="wall", code=lecture.start(address="/lessons/small")["code"])
    for headers, is_outside in [
        (OUTSIDE, True),
        (BROWSER, True),  # On plain http, with rel="noreferrer".
        (BROWSER | {"Referer": "http://localhost:81/"}, True),
        (BROWSER | {"Sec-Fetch-Site": "cross-site"}, True),
        (BROWSER | {"Sec-Fetch-Site": "same-site"}, True),
        (BROWSER | {"Sec-Fetch-Site": "none"}, False),
        (BROWSER | {"Referer": "http://localhost/teach"}, False),
        ({}, False),  # A program.
    ]:
        number = wall.last()["number"]
        page = lecture.browser.get("/lessons/small?present&step=bet", headers=headers).text
        assert (ASKS in page, wall.last()["number"] == number) == (is_outside, is_outside), headers


def test_a_link_resumes_a_lecture_unless_it_would_replace_its_notes(lecture: Lecture) -> None:
    (lecture.folder / "lessons/lectures").mkdir()
    (lecture.folder / "lessons/lectures/01-mine.yaml").write_text("order: [{lesson: small/bet}]")
    code = lecture.start(lecture="mine")["code"]
    lecture.crash()
    assert f'data-hall="{code}"' in lecture.browser.get("/teach/mine?present", headers=OUTSIDE).text
    assert lecture.start(order="order: [{lesson: small/bet, notes: My own.}]")["code"] == code
    assert ASKS in lecture.browser.get("/teach/mine?present", headers=OUTSIDE).text
    assert "My own." in str(lecture.halls.table.by_code[code].order)


@pytest.mark.slow
def test_no_address_changes_a_lecture_or_its_live_run_or_lets_another_site_read_it(lecture: Lecture) -> None:
    lecture.voters(1, 2)
    lecture.wall.act("leave")
    live = lecture.live_room()
    assert live.emit("press", {"commands": ["write mine 1"]}, callback=True) == {"ok": True}

    def state() -> object:
        run = lecture.browser.get("/export/scenario.yaml?page=wall").text
        assert "write mine 1" in run
        return run, lecture.wall.last(), lecture.browser.get(f"/hall/{lecture.code}/votes.csv").text

    before, parts = state(), {"code": lecture.code, "step": "bet"}
    rules = [each for each in lecture.app.url_map.iter_rules() if "GET" in each.methods]
    assert len(rules) > 80
    for rule in rules:
        path = re.sub(r"<(?:.*?:)?(\w+)>", lambda part: parts.get(part[1], "small"), rule.rule)
        for query in ("page=wall", "present&step=bet"):
            with lecture.browser.get(f"{path}?{query}", headers=OUTSIDE) as answer:
                assert lecture.token not in answer.text, path
                assert "Access-Control-Allow-Origin" not in answer.headers, path
                if rule.endpoint != "embed":  # A frame has a room of its own.
                    assert answer.headers["Cross-Origin-Resource-Policy"] == "same-origin", path
            assert (lecture.browser.get_cookie("room").value, state()) == (lecture.token, before), path
