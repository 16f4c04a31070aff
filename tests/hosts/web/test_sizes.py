"""Each route that takes a file names its true limit, and takes everything below it."""

from __future__ import annotations

import json
from html import unescape

import pytest
from flask.testing import FlaskClient

from server.hosts.api.routes import MESSAGE_BYTES_MAX
from server.hosts.web.app import BYTES_MAX
from server.teaching.lectures.order import ORDER_BYTES_MAX
from server.teaching.lectures.slides import recorder
from tests.support.small_lesson import library
from tests.support.web_client import browser_of

LIMITS = {
    "/scenario": "200 KiB",
    "/configuration/read.json": "256 KiB",
    "/progress": "128 KiB",
    "/mirror": "4 MiB",
    "/halls": "48 KiB",
    "/teach/order.json": "48 KiB",
    "/teach/demo.json": "48 KiB",
    "/teach/slides.json": "48 KiB",
    "/teach/new/print": "48 KiB",
}


@pytest.fixture(scope="module")
def browser(tmp_path_factory: pytest.TempPathFactory) -> FlaskClient:
    browser = browser_of(library(tmp_path_factory.mktemp("lessons")))
    browser.get("/teach")
    return browser


@pytest.mark.parametrize("path", BYTES_MAX)
@pytest.mark.parametrize("more", [0, 1, 2_000_000])
def test_a_file_that_is_too_large_gets_its_own_limit(browser: FlaskClient, path: str, more: int) -> None:
    answer = browser.post(path, data="#" * (BYTES_MAX[path] + more))
    assert LIMITS[path] in answer.text
    assert answer.is_json is (path != "/teach/new/print")
    assert (answer.status_code == 413) is (more > 0)


def test_any_other_request_gets_the_general_limit(browser: FlaskClient) -> None:
    assert browser.post("/progress/fetch", data="#" * MESSAGE_BYTES_MAX).status_code == 200
    assert "65,536 bytes" in browser.post("/progress/fetch", data="#" * (MESSAGE_BYTES_MAX + 1)).text


@pytest.mark.parametrize("filler", ["\n", "# a note\n", '#"é\\\n'])
@pytest.mark.parametrize("form", ["multipart/form-data", "application/x-www-form-urlencoded"])
def test_start_and_handout_take_the_same_sizes(browser: FlaskClient, filler: str, form: str) -> None:
    """A browser sends a form's line ends as CR LF, and JSON escapes them."""
    text = "order: [end: Goodbye.]\n"
    text += filler * ((ORDER_BYTES_MAX - len(text)) // len(filler.encode()))
    text += "#" * (ORDER_BYTES_MAX - len(text.encode()))
    for order, is_taken in ((text, True), (text + "#", False)):
        started = browser.post("/halls", data=json.dumps({"order": order}))
        sheet = browser.post(
            "/teach/new/print", data={"order": order.replace("\n", "\r\n")}, content_type=form
        )
        assert started.get_json()["ok"] is (sheet.status_code == 200) is is_taken
        assert ("48 KiB" in started.text) is ("48 KiB" in sheet.text) is not is_taken


def test_a_handout_leaves_out_an_item_that_the_wall_leaves_out(
    browser: FlaskClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(recorder, "EVENTS_MAX", 1_000)
    order = "order:\n- lesson: small/bet\n- scenario_file: 'script: [write x 1, wait 1h]'\n- end: Goodbye.\n"
    assert browser.post("/halls", data=json.dumps({"order": order})).get_json()["ok"]
    page = unescape(browser.post("/teach/new/print", data={"order": order}).text)
    for words in (
        "How many followers",
        "This part can't be printed.",
        "too many for slides",
        "<p>Goodbye.</p>",
    ):
        assert words in page.partition("</header>")[2].rpartition("</form>")[2]


def test_the_editor_opens_a_draft_whose_yaml_is_over_the_limit(browser: FlaskClient) -> None:
    draft = json.dumps({"order": [{"end": "Goodbye.", "notes": "a\n" * 2_000}] * 8})
    file = browser.post("/teach/order.json", data=draft).get_json()["file"]
    assert len(draft) < ORDER_BYTES_MAX < len(file)
    assert browser.post("/teach/order.json", data=file).get_json()["file"] == file
