"""The search box. `tests/hosts/web/test_search.py` tests what it finds."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Locator, Page, Route, expect

from server.hosts.web.site.command import site_files
from tests.browser.conftest import MakeContext
from tests.support.browser.learner import LONG_MS
from tests.support.browser.looks import sideways
from tests.support.browser.pacing import new_context
from tests.support.browser.site import hosted
from tests.support.browser.visitor import Visitor
from tests.support.tiers import cases

PAGES = [
    "/", "/play", "/compare", "/lessons", "/lessons/lag", "/lessons/lag/print", "/interview", "/interview/drill",
    "/interview/sheet", "/interview/write-heavy", "/interview/cases/ticket-shop", "/challenges", "/outages",
    "/experiments", "/glossary", "/systems", "/systems/vocabulary", "/systems/mistakes",
    "/systems/configuration", "/real", "/teach", "/teach/new", "/manual",
]  # fmt: skip


def links(page: Page) -> Locator:
    return page.get_by_role("dialog").get_by_role("link")


@pytest.mark.smoke
def test_a_search_by_keyboard(page: Page) -> None:
    """Nothing loads before the box opens. Results are counted aloud, and arrows and Enter reach them."""
    asked: list[str] = []
    page.on("request", lambda request: asked.append(request.url))
    page.goto("/manual/systems")
    assert [each for each in asked if "search" in each] == []
    page.keyboard.press("Control+k")
    dialog = page.get_by_role("dialog", name="Search")
    field, status = dialog.get_by_role("searchbox"), dialog.get_by_role("status")
    field.fill("<i>fencing</i> xylophone")
    expect(status).to_contain_text("No good match for “<i>fencing</i> xylophone”.", timeout=LONG_MS)
    page.keyboard.press("Enter")
    expect(links(page).first).to_be_focused()
    field.fill("fenxxxing")
    expect(status).to_have_text("No results for “fenxxxing”.")
    dialog.get_by_role("button", name="fencing", exact=True).click()
    expect(status).to_contain_text(f"{links(page).count()} results")
    field.fill("synchronous_commi")
    for key in ("ArrowDown", "ArrowDown", "ArrowUp"):
        page.keyboard.press(key)
    expect(links(page).first).to_be_focused()
    page.keyboard.press("t")
    expect(field).to_have_value("synchronous_commit")
    page.keyboard.press("Enter")
    expect(dialog).to_have_count(0)
    expect(page.locator(":target")).to_contain_text("synchronous_commit")
    expect(page.locator(":target")).to_be_in_viewport()


def test_a_question_lands_on_its_answer_and_the_clock_waits_to_be_asked(page: Page) -> None:
    def ask(question: str) -> None:
        page.keyboard.press("Control+k")
        page.locator(".palette input").fill(question)
        start = links(page).first.locator("span").inner_text(timeout=LONG_MS)[:20]
        page.keyboard.press("Enter")
        expect(page.locator(":target").get_by_text(start)).to_be_in_viewport(timeout=LONG_MS)

    page.goto("/lessons")
    ask("The WAL keeps growing on my primary")
    expect(page.locator(".sheet-picture:not([data-drawn])")).to_have_count(0, timeout=LONG_MS)
    expect(page.locator(":target")).to_be_in_viewport(ratio=1)
    ask("Is replication push or pull?")
    page.get_by_label("Only the questions to do first").check()
    ask("what does WAITAOF do")
    expect(page.get_by_role("timer")).to_have_count(0)
    follow_up = page.locator(":target h4").inner_text()
    page.locator(":target").get_by_role("link", name="Practise").click()
    expect(page.get_by_role("heading", name=follow_up, level=3)).to_be_visible(timeout=LONG_MS)
    expect(page.get_by_role("timer")).to_have_count(0)
    page.get_by_role("button", name="Type, record or time it").click()
    expect(page.get_by_role("timer").first).to_be_visible()
    expect(page.get_by_role("alert").filter(has_text="didn’t answer")).to_have_count(0)


def test_one_box_takes_commands_and_searches(quiet: Visitor) -> None:
    """A valid command is sent and a mistyped one explained, although both have results. A name is opened."""
    page, field = quiet.page, quiet.palette()
    field.fill("kill leader")
    expect(links(page).first).to_be_visible(timeout=LONG_MS)
    field.press("Enter")
    expect(quiet.node("A")).to_contain_text("dead")
    quiet.palette()
    for word in ("folower", "Q"):
        field.fill(f"kill {word}")
        field.press("Enter")
        expect(page.get_by_role("dialog").get_by_role("alert").locator("u")).to_have_text(word)
    field.fill("split brain")
    field.press("Enter")
    expect(page).to_have_url(re.compile("split-brain"))


@pytest.mark.parametrize("path", cases(PAGES, in_full=PAGES[::6]))
def test_every_page_searches_on_a_phone(make_context: MakeContext, path: str) -> None:
    page = make_context(viewport={"width": 360, "height": 740}, has_touch=True, is_mobile=True).new_page()
    page.goto(path)
    page.get_by_role("button", name="Search", exact=True).tap()
    page.locator(".palette input").fill("rpl_semi_sync_source_enabled")
    expect(links(page).first).to_be_in_viewport(ratio=1, timeout=LONG_MS)
    assert sideways(page) <= 0
    page.get_by_role("dialog").get_by_role("button", name="Close").tap()
    expect(page.get_by_role("button", name="Search", exact=True)).to_be_focused()


def test_results_pass_the_accessibility_check(quiet: Visitor, axe: str) -> None:
    page, field = quiet.page, quiet.palette()
    page.evaluate(axe)
    for text, shown in (("re", ".found a"), ("fsync", ".found a"), ("blockchain", ".found button")):
        field.fill(text)
        expect(page.locator(shown).first).to_be_visible(timeout=LONG_MS)
        assert page.evaluate("axe.run('.palette')")["violations"] == []


def test_a_frame_only_takes_commands(page: Page) -> None:
    page.goto("/embed")
    expect(page.locator("body[data-connection=open]")).to_be_attached()
    page.keyboard.press("Control+k")
    page.get_by_role("combobox", name="Type a command", exact=True).fill("fsync")
    page.keyboard.press("Enter")
    expect(page.get_by_role("dialog").get_by_role("alert")).to_contain_text("no command")
    expect(links(page)).to_have_count(0)


def test_a_failed_load_is_tried_again(page: Page) -> None:
    page.route("**/search.json*", lambda route: route.fulfill(body="The proxy's own page"))
    page.goto("/lessons")
    page.keyboard.press("Control+k")
    expect(page.get_by_role("dialog").get_by_role("status")).to_contain_text("Couldn’t load")
    page.unroute("**/search.json*")
    page.locator(".palette input").fill("fsync")
    expect(links(page).first).to_be_visible(timeout=LONG_MS)


def test_plain_files_search_too(chromium: Browser, tmp_path: Path) -> None:
    files = site_files([], wanted={"manual/install", "manual", "glossary"}.__contains__)
    with hosted(files, tmp_path) as host, new_context(chromium) as context:
        page = context.new_page()
        page.goto(host.address("/manual/install"))
        page.get_by_role("button", name="Search", exact=True).click()
        page.locator(".palette input").fill("what is a quorum")
        page.keyboard.press("Enter")
        expect(page).to_have_url(re.compile(r"/glossary\.html#term-quorum$"), timeout=LONG_MS)
        expect(page.locator(":target")).to_contain_text("quorum")
        assert host.missed == []


def test_a_page_without_a_diagram_does_not_wait_for_its_fonts(page: Page) -> None:
    held: list[Route] = []
    page.route("**/*.woff2", lambda route: held.append(route))
    page.goto("/manual/systems", wait_until="domcontentloaded")
    page.keyboard.press("Control+k")
    expect(page.get_by_role("dialog", name="Search")).to_be_visible()
    assert held
    for route in held:
        route.continue_()
