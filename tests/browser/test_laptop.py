"""A class on a teacher's laptop: plain http, links on the course's own site, and storage that may be cleared."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Iterator

import pytest
from playwright.sync_api import Browser, BrowserContext, Page, expect

from tests.support.browser.hall import BET, PHONE, Console, Phone
from tests.support.browser.outside_links import keep_a_task
from tests.support.browser.pacing import new_context
from tests.support.browser.visitor import PATIENCE_MS, Visitor, agree
from tests.support.serving import Server


class Campus:
    """The server under a name other than localhost, and a course page on another site."""

    def __init__(self, chromium: Browser, server: Server, publish: Callable[[str], str]) -> None:
        self.url = server.url.replace("127.0.0.1", "campus.test")
        self.devices: list[BrowserContext] = []
        self._chromium, self._publish = chromium, publish

    def device(self, **options: object) -> BrowserContext:
        self.devices.append(context := new_context(self._chromium, base_url=self.url, **options))
        context.set_default_timeout(PATIENCE_MS)
        return context

    def follow(self, page: Page, path: str, rel: str = "") -> None:
        """Follow a link on the course page, which also tries to show our home page in a frame."""
        page.goto(
            self._publish(f'<a rel="{rel}" href="{self.url}{path}">Go</a><iframe src="{self.url}"></iframe>')
        )
        page.get_by_role("link").click()
        page.wait_for_url(f"{self.url}**")
        assert page.evaluate("isSecureContext") is False


@pytest.fixture
def campus(chromium: Browser, server: Server, course_of: Callable[[str], str]) -> Iterator[Campus]:
    campus = Campus(chromium, server, course_of)
    yield campus
    for device in campus.devices:
        device.close()


def fetched(page: Page, path: str) -> str:
    return str(page.evaluate("async (path) => (await fetch(path)).text()", path))


def test_a_lecture_goes_on_after_a_link_from_the_course_page(campus: Campus) -> None:
    console = Console(laptop := campus.device(), BET)
    phone = Phone(campus.device(**PHONE), console.code)
    phone.vote(2)
    campus.follow(tab := laptop.new_page(), "lessons")
    campus.follow(tab, "lessons/sample?present&step=bet", rel="noreferrer")
    tab.get_by_role("link", name="Back to my lecture").click()
    expect(tab.locator(".wall-foot")).to_contain_text("1 of 1")
    phone.vote(3)
    console.page.reload()
    expect(console.next).to_contain_text("Show the split")
    console.press()
    expect(phone.page.get_by_role("radio")).to_have_count(0)
    assert tab.evaluate("async () => (await fetch(`${location.pathname}/votes.csv`)).status") == 200
    campus.follow(tab, "lessons/sample?present&step=bet")
    tab.get_by_role("link", name="Open the link").click()
    expect(tab.locator("body")).to_have_attribute("data-hall", console.code)


def test_a_link_asks_before_it_replaces_a_run_with_the_visitor_s_commands(campus: Campus) -> None:
    page = campus.device().new_page()
    visitor = Visitor(page)

    def opens(seed: int, answer: str = "") -> str:
        campus.follow(page, f"play?v=1&seed={seed}&end=5", rel="noreferrer")
        if answer:
            page.get_by_role("dialog").get_by_role("button", name=answer).click()
        page.wait_for_url(f"{campus.url}play")
        return fetched(page, "/export/scenario.yaml")

    assert "seed: 41" in opens(41)
    assert "seed: 42" in opens(42)
    visitor.say("write mine 1")
    assert "write mine 1" in opens(43, "Keep my run")
    assert "seed: 43" in opens(43, "Open the link")


def test_a_link_asks_before_it_replaces_a_task_in_progress(campus: Campus) -> None:
    page = campus.device().new_page()
    keep_a_task(page, lambda path: campus.follow(page, path, rel="noreferrer"))


def test_a_link_opens_beside_a_draft(campus: Campus) -> None:
    page = campus.device().new_page()
    title, link = page.get_by_placeholder("Untitled lecture"), "teach/new?from=replication-in-50-minutes"
    campus.follow(page, link)
    page.wait_for_url("**/teach/new#draft=*")
    ours = title.input_value()
    title.fill("My own")
    for _ in range(2):
        campus.follow(page, link)
        expect(title).to_have_value(ours)
    page.goto(f"{campus.url}teach")
    expect(page.locator("#drafts h3")).to_have_text([ours, "My own"])


def test_a_link_to_a_vote_s_frame_waits_for_a_press_if_the_speaker_has_a_hall(campus: Campus) -> None:
    page = campus.device().new_page()
    campus.follow(page, "embed/sample/bet?vote")
    expect(page.locator("#wall.entered")).to_be_visible()
    campus.follow(page, "embed/sample/bet?vote", rel="noreferrer")
    page.get_by_role("button", name="Show this one").click()
    expect(page.locator("#wall.entered")).to_be_visible()


def test_a_distant_review_gets_the_progress_file_and_the_browser_is_asked_once(page: Page) -> None:
    page.add_init_script(
        "navigator.storage.persist = async () => { localStorage.asked = (localStorage.asked ?? '') + '!' }"
    )
    page.goto("/lessons")
    assert page.evaluate("localStorage.asked") is None
    offer = page.get_by_role("button", name="Save your progress")
    for days, is_copied in ((8, True), (3, False), (8, False)):  # With the server's copy, it needs no file.
        if days == 3:
            page.locator("#keep-title").click()
            page.get_by_label("Keep a copy").click()
            agree(page)
            expect(page.get_by_label("Keep a copy")).not_to_be_checked()
        quiz = {"stage": 2, "due": round(time.time() + days * 86_400) * 1000, "correct": "a", "whys": {}}
        progress = {"version": 1, "steps": {}, "quizzes": {"sample/quiz@1#one": quiz}}
        page.evaluate("(text) => { localStorage.progress = text }", json.dumps(progress))
        page.reload()
        expect(page.locator("#review")).to_be_visible()
        expect(offer).to_be_visible(visible=days > 7 and not is_copied)
    with page.expect_download() as download:
        offer.click()
    assert json.loads(download.value.path().read_text("utf-8"))["quizzes"] == progress["quizzes"]
    assert page.evaluate("localStorage.asked") == "!"
