"""Lesson and interview pages: browser permissions and errors in lesson files."""

from __future__ import annotations

import logging
import re
from html import unescape
from pathlib import Path

import pytest
from flask.testing import FlaskClient

from server.lessons.library import Library, watch
from server.rooms.catalogue import ours
from server.web import app as web
from server.web.app import open_rooms
from server.web.store import Store
from tests.support.small_lesson import SCENE, SMALL, folder, library
from tests.support.web_client import browser_of


@pytest.fixture
def browser() -> FlaskClient:
    """Return a client for the real pages."""
    app = web.create_app(open_rooms(Store(None), ours()), ours())
    app.testing = True
    return app.test_client()


def test_only_interview_pages_may_listen(browser: FlaskClient) -> None:
    """Only the pages of interview practice may use the microphone and play recordings."""
    drill = browser.get("/interview/explain-leader-follower").headers
    assert drill["Permissions-Policy"] == "camera=(), geolocation=(), microphone=(self)"
    assert "; media-src blob:; " in drill["Content-Security-Policy"]
    for path in ("/", "/interviews", "/lessons", "/embed", "/nowhere"):
        headers = browser.get(path).headers
        assert headers["Permissions-Policy"] == "camera=(), geolocation=(), microphone=()", path
        assert "media-src" not in headers["Content-Security-Policy"], path


@pytest.mark.slow
def test_every_belief_leads_to_what_refutes_it(browser: FlaskClient) -> None:
    """Every lesson and interview link in the glossary leads to an existing page."""
    links = set(re.findall(r'href="(/(?:lessons|interview)/[^"]+)"', browser.get("/glossary").text))
    assert any(link.startswith("/interview/") for link in links)
    assert [link for link in links if browser.get(unescape(link)).status_code != 200] == []


# --- a file that cannot be read ------------------------------------------------------------------

FAULT = SMALL.replace("## look: Look", "## <b>look</b>")
LINE = FAULT.splitlines().index("## <b>look</b>") + 1


@pytest.mark.parametrize("kind", ["lessons", "interview", "challenges"])
def test_a_lesson_with_a_fault_says_what_to_mend(tmp_path: Path, kind: str) -> None:
    """A broken lesson file is reported, with its line number, on its own page, in the lists and in embeds."""
    found = library(tmp_path)
    browser = browser_of(found)
    path = tmp_path / ("" if kind == "lessons" else kind) / "24-mine.md"
    path.parent.mkdir(exist_ok=True)
    path.write_text(FAULT)
    for address in (f"/{kind}/mine", f"/{kind}/mine/print", "/embed/mine"):
        page = browser.get(address)
        assert page.status_code == 503, address
        assert f"24-mine.md, line {LINE}: &#39;&lt;b&gt;look&lt;/b&gt;&#39; isn&#39;t a step" in page.text, (
            address
        )
        assert "<b>look" not in page.text
    answer = browser.get(f"/{kind}/mine.json")
    assert answer.status_code == 503
    assert answer.get_json()["error"]["says"].startswith(f"24-mine.md, line {LINE}: ")
    for address in ("/lessons", "/interview", "/challenges"):
        assert f"24-mine.md, line {LINE}: " in browser.get(address).text, address
    assert "This file has errors. Fix and save it, then" in browser.get("/lessons").text
    assert browser.get(f"/{kind}/yours").status_code == 404
    path.unlink()
    assert browser.get(f"/{kind}/mine").status_code == 404
    assert "24-mine.md" not in browser.get(f"/{kind}").text


def test_a_fault_of_a_scene_is_named_with_the_lesson(tmp_path: Path) -> None:
    """A broken scene file is reported on the page of the lesson that uses it."""
    browser = browser_of(library(tmp_path))
    assert browser.get("/lessons/small").status_code == 200
    (tmp_path / "scenes/plain.yaml").write_text("title: [")
    page = unescape(browser.get("/lessons/small").text)
    assert (
        "01-small.md: its scene 'plain' can't be read. plain.yaml, line 1: this isn't valid YAML: a comma"
        in page
    )
    (tmp_path / "scenes/plain.yaml").write_text("title: Plain\nsettings: { nodes: 99 }\n")
    page = unescape(browser.get("/lessons/small").text)
    assert "can't be read. plain.yaml, line 2: '99' is out of range" in page
    (tmp_path / "scenes/plain.yaml").write_text(SCENE)
    assert browser.get("/lessons/small").status_code == 200


def test_a_fault_in_what_replaces_ours_is_not_hidden_by_ours(tmp_path: Path) -> None:
    """A broken file that replaces a built-in lesson shows an error, not the built-in lesson."""
    ours, theirs = folder(tmp_path / "ours"), folder(tmp_path / "theirs")
    (theirs / "01-small.md").write_text("nothing")
    browser = browser_of(Library([ours, theirs]))
    assert browser.get("/lessons/small").status_code == 503


def test_the_terminal_says_once_what_is_wrong_with_a_file(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    """The server logs a broken lesson file once, and again only if the file is saved and still broken."""
    found = library(tmp_path)
    browser = browser_of(found)
    path = tmp_path / "24-mine.md"

    def said() -> list[str]:
        watch(found)
        watch(found)
        told = [record.getMessage() for record in caplog.records if record.levelno == logging.WARNING]
        caplog.clear()
        return told

    assert said() == []
    path.write_text(FAULT)
    browser.get("/lessons/mine")
    (told,) = said()
    assert told.startswith(f"24-mine.md, line {LINE}: ")
    assert told.endswith(f"It won't be listed until you fix it: {path}")
    path.write_text(FAULT + "\n")
    assert len(said()) == 1
    path.write_text(SMALL.replace("id: small", "id: mine"))
    assert said() == []
    assert browser.get("/lessons/mine").status_code == 200


def test_the_list_names_each_path_above_its_first_lesson(browser: FlaskClient) -> None:
    """A lesson with `path` gets a heading, and the others don't."""
    found = re.findall(r'<h2>([^<]+)</h2></li>\s*<li data-entry="([\w-]+)"', browser.get("/lessons").text)
    assert found[:2] == [("The first hour", "one-writer"), ("When things break", "my-own-write")]
