"""The navigation: every page marks its section, and /teach leads to what exists."""

from __future__ import annotations

import re

import pytest
from flask.testing import FlaskClient

from server.hosts.web.app import create_app
from server.teaching.lessons.library import Library
from server.teaching.rooms.catalogue import Catalogue, ours
from tests.support.rooms import Harness

pytestmark = pytest.mark.smoke


@pytest.fixture(scope="module")
def library() -> Library:
    return ours().library


@pytest.fixture
def browser(harness: Harness, library: Library) -> FlaskClient:
    return create_app(harness.rooms, Catalogue(library)).test_client()


@pytest.mark.parametrize(
    ("path", "section", "tab"),
    [
        ("/", None, None),
        ("/nowhere", None, None),
        ("/play", "Playground", None),
        ("/lessons", "Learn", "Lessons"),
        ("/lessons/lag", "Learn", None),
        ("/lessons/lag/print", "Learn", None),
        ("/practice", "Learn", "Practice"),
        ("/challenges", "Learn", "Practice"),
        ("/challenges/nowhere", "Learn", None),
        ("/experiments", "Learn", "Practice"),
        ("/lab/fence", "Learn", "Practice"),
        ("/glossary", "Learn", "Glossary"),
        ("/interview/write-heavy", "Interview", None),
        ("/systems", None, None),
        ("/systems/vocabulary", "Learn", "Glossary"),
        ("/systems/configuration", None, None),
        ("/systems/mistakes", "Interview", None),
        ("/compare", "Playground", None),
        ("/compare/own", "Playground", None),
        ("/outages", "Learn", "Outages"),
        ("/interview/sheet", "Interview", None),
        ("/real", None, None),
        ("/teach", "Teach", None),
    ],
)
def test_a_page_marks_its_place(
    browser: FlaskClient, path: str, section: str | None, tab: str | None
) -> None:
    """A page marks its section, and itself among the section's pages in the header's second row."""
    header = browser.get(path).text.partition("</header>")[0]
    menu, row = header.partition("</nav>")[0], header.partition('<nav class="pages"')[2]
    marked = re.compile(r'aria-current="\w+">([^<]+)')
    assert marked.findall(menu)[:1] == ([section] if section else [])
    assert marked.findall(row) == ([tab] if tab else [])


def test_the_menu_is_short_and_the_same_on_every_page(browser: FlaskClient) -> None:
    def menu(path: str) -> list[str]:
        found = re.search(r'<nav class="all-pages".*?</nav>', browser.get(path).text, re.DOTALL)
        assert found, path
        return re.findall(r'href="([^"]+)"', found[0])

    links = menu("/")
    assert len(links) <= 14
    assert "/manual" in links
    for path in [*links, "/lessons/lag", "/lessons/lag/print", "/interview/cases/comments", "/nowhere"]:
        assert menu(path) == links, path
        assert path == "/nowhere" or browser.get(path).status_code == 200, path


def test_the_home_page_links_only_to_the_three_uses_and_the_playground(browser: FlaskClient) -> None:
    below_header = browser.get("/").text.partition("</header>")[2]
    assert set(re.findall(r'<a [^>]*href="/(\w*)', below_header)) == {"lessons", "interview", "teach", "play"}


def test_the_headers_words_are_addresses_too(browser: FlaskClient) -> None:
    assert browser.get("/learn").location == "/lessons"
    assert browser.get("/playground?v=1&do=1000:kill+A").location == "/play?v=1&do=1000:kill+A"


def test_every_lesson_can_be_taught(browser: FlaskClient, library: Library) -> None:
    """/teach links to the wall, the handout and the frame of every lesson and question."""
    links = re.findall(r'href="([^"]+)" aria-describedby="(?:lesson|interview)-', browser.get("/teach").text)
    assert len(links) == 3 * (len(library.of_kind("lesson")) + len(library.of_kind("interview")))
    assert [link for link in links if re.search(r"/lag\b(?!-)", link)] == [
        "/lessons/lag?present=", "/lessons/lag/print", "/embed/lag",
    ]  # fmt: skip
    assert {browser.get(link).status_code for link in links[:3] + links[-3:]} == {200}
