"""The list of interview questions, and the sheet of their paragraphs."""

from __future__ import annotations

import re
from pathlib import Path

from flask.testing import FlaskClient

from server.teaching.lessons.library import Library
from tests.support.small_lesson import INTERVIEW, folder
from tests.support.web_client import browser_of


def with_questions(path: Path, topics: dict[str, str]) -> FlaskClient:
    """Return a client for a course with a question for each id, in the topic given."""
    folder(path)
    (path / "interview").mkdir(exist_ok=True)
    for number, (name, topic) in enumerate(topics.items(), 1):
        text = INTERVIEW.replace("id: ask", f"id: {name}\ntopic: {topic}" if topic else f"id: {name}")
        (path / f"interview/0{number}-{name}.md").write_text(text, encoding="utf-8")
    return browser_of(Library([path]))


def test_questions_are_grouped_by_topic(tmp_path: Path) -> None:
    """Our topics come in their order, then an author's own, then the questions without one."""
    browser = with_questions(
        tmp_path, {"a": "", "b": "<Mine>", "c": "Failover", "d": "Basics", "e": "Failover"}
    )
    expected = ["Basics", "d", "Failover", "c", "e", "&lt;Mine&gt;", "b", "a"]
    for address in ("/interview", "/interview/sheet"):
        found = re.findall(
            r'<h[23]>(Basics|Failover|.*Mine.*)</h|(?:href="/interview/(?=\w" data)|"paragraph" id=")(\w)"',
            browser.get(address).text,
        )
        assert ["".join(each) for each in found] == expected, address
    assert browser.get("/interview/sheet").text.count("One node orders writes.") == 5


def test_a_question_called_drill_keeps_its_address(tmp_path: Path) -> None:
    """An author's question was at this address before the drill was."""
    assert "What is a leader?" in with_questions(tmp_path, {"drill": ""}).get("/interview/drill").text


def test_the_search_leads_to_the_handout_if_a_question_has_the_sheets_address(tmp_path: Path) -> None:
    browser = with_questions(tmp_path, {"sheet": ""})
    (entry,) = [
        each for each in browser.get("/search.json").get_json()["entries"] if each["kind"] == "interview"
    ]
    assert "One node orders writes." in browser.get(f"/{entry['address']}").text
    assert entry["address"] == "interview/sheet/print?answers"
