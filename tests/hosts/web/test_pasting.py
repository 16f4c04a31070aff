"""The routes for a pasted configuration."""

from __future__ import annotations

import pytest

from server.simulator.files.text import FILE_BYTES_MAX
from server.teaching.lessons.library import Library
from tests.runs.configurations.files import MYSQL, SECRET
from tests.support.web_client import browser_of


def test_a_file_is_read_and_searched_without_a_trace(caplog: pytest.LogCaptureFixture) -> None:
    """No answer is cached or has an ignored value, nothing is logged, and a large file gets a reason."""
    browser = browser_of(Library([]))
    caplog.set_level("DEBUG")
    assert "<textarea" in browser.get("/systems/configuration").text
    setup = browser.post("/configuration/read.json", data=MYSQL.replace("1000000000000000000", "900"))
    part = browser.get("/configuration/search.json", query_string={"link": setup.get_json()["link"]})
    assert "rpl_semi_sync_source_timeout:900" in part.get_json()["loss"]["link"]
    replies = [setup, part]
    answer = setup.get_json()
    while answer.get("next"):
        replies.append(browser.get(f"/{answer['next']}"))
        answer = replies[-1].get_json()
    assert len(replies) == 8
    assert answer["change"]["edits"]
    assert all(each.cache_control.no_store for each in replies)
    assert SECRET not in "".join(each.text for each in replies) + caplog.text
    large = browser.post("/configuration/read.json", data="#" * (FILE_BYTES_MAX + 1))
    assert "256 KiB" in large.get_json()["error"]["says"]
    for route in ("search", "row", "change"):
        assert browser.get(f"/configuration/{route}.json?from=x").get_json()["ok"] is False
