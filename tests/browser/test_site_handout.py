"""On a built site, the engine makes the handout of a lecture from the editor. An article needs no engine."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator

import pytest
from playwright.sync_api import Page, expect

from server.hosts.web.site.command import site_files
from tests.support.browser.editor import search
from tests.support.browser.learner import LONG_MS
from tests.support.browser.pdfs import click_on, expect_page, numbered, open_pdf
from tests.support.browser.site import FileHost, hosted
from tests.support.serving import ROOT

WANTED = {"teach/new", "teach/new/print", "lessons/sample", "lessons/sample/print", "wall", "console"}
WANTED |= {"teach", "lessons/one-writer", "lessons/one-writer/read", "interview/sheet"}
TITLE = """<b id="mine">Tom's</b> &amp; <img src=x>"""
STEPS = """() => [...document.querySelectorAll('.sheet-step > :not(h2, h3)')].map((part) => {
  const copy = part.cloneNode(true);
  for (const picture of copy.querySelectorAll('figure')) picture.replaceChildren(), picture.removeAttribute('style');
  for (const link of copy.querySelectorAll('a')) link.replaceWith(link.textContent);
  return copy.outerHTML.replace(/ start="1"| style=""/g, '');
})"""
"""JavaScript for what's printed, apart from headings, links and the pictures' own parts."""


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[FileHost]:
    files = site_files(
        [ROOT / "tests/support/lessons", ROOT / "tests/support/questions"], WANTED.__contains__
    )
    with hosted(files, tmp_path_factory.mktemp("site")) as host:
        yield host


def open_draft(page: Page, lesson: str) -> None:
    page.goto("teach/new.html")
    text = json.dumps({"title": TITLE, "order": [{"lesson": lesson, "notes": "Only for me."}]})
    page.locator("#open").set_input_files(
        {"name": "a.json", "mimeType": "text/plain", "buffer": text.encode()}
    )
    expect(page.locator("#entries > li")).to_have_count(1, timeout=LONG_MS)


def printed(page: Page, answers: str) -> list[str]:
    expect(page.locator("#main")).to_have_attribute("data-answers", answers, timeout=LONG_MS)
    expect(page.locator(".sheet-picture:not([data-drawn])")).to_have_count(0, timeout=LONG_MS)
    expect(page.locator(".sheet-picture .node").first).to_be_attached()
    return list(page.evaluate(STEPS))


def test_a_drafts_handout_is_like_a_written_one(page: Page, server: FileHost) -> None:
    open_draft(page, "sample")
    server.sent.clear()
    page.get_by_role("button", name="Handout").click()
    blank = printed(page, "no")
    expect(page.locator("h1")).to_have_text(TITLE)
    expect(page).to_have_title(f"{TITLE} · Handout · Follow the Leader")
    expect(page.get_by_text("Only for me")).to_have_count(0)
    page.get_by_role("button", name="Show the answers").click()
    key = printed(page, "yes")
    page.reload()
    assert printed(page, "yes") == key
    page.evaluate("window.print = () => { document.body.dataset.printed = 'yes' }; null")
    page.get_by_role("button", name="Print").click()
    expect(page.locator("body")).to_have_attribute("data-printed", "yes")
    page.get_by_role("button", name="Hide the answers").click()
    assert printed(page, "no") == blank
    assert not any("/recordings/" in path for path in server.sent)  # A draft's may be in no file.
    page.goto("lessons/sample/print.html")
    assert printed(page, "no") == blank
    page.goto("lessons/sample/print.html?answers")
    assert printed(page, "yes") == key


def test_a_pdf_is_printed_and_presented(page: Page) -> None:
    page.goto("teach/new.html")
    open_pdf(page, numbered(3))
    page.get_by_role("button", name="Handout").click()
    expect(page.locator(".sheet-pdf img")).to_have_count(3, timeout=LONG_MS)
    page.goto("teach/new.html")
    page.get_by_role("button", name="Start", exact=True).click()
    expect_page(page.locator("#wall"), 1)
    click_on(page)
    page.reload()
    expect_page(page.locator("#wall"), 2)
    with page.expect_popup() as popup:
        page.keyboard.press("n")
    expect_page(popup.value.locator("#preview-next"), 3)
    page.keyboard.type("3\n")
    expect_page(popup.value.locator("#preview-now"), 3)
    page.goto("teach.html")
    page.locator("#standard-lost-write").scroll_into_view_if_needed()
    expect(page.locator("#standard-lost-write .space-time")).to_contain_text("lost", timeout=LONG_MS)
    page.locator("#drafts").get_by_role("button", name="Start").click()
    expect(page.get_by_role("dialog")).to_contain_text("at page 3 of talk.pdf", timeout=LONG_MS)
    page.keyboard.press("Escape")
    page.get_by_role("link", name="Make your own lecture").click()
    search(page, "a sample lesson")
    expect(page.locator("#library .node").first).to_be_visible(timeout=LONG_MS)
    expect(page.locator("#entries > li")).to_have_count(0)


def test_a_handout_that_cannot_be_made_says_why(page: Page) -> None:
    page.goto("teach/new/print.html", wait_until="commit")
    expect(page).to_have_url(re.compile(r"/teach/new\.html$"))  # There's no draft.
    open_draft(page, "gone")
    page.goto("teach/new/print.html")
    expect(page.locator("#making")).to_contain_text(re.compile("^There.*gone"), timeout=LONG_MS)
    page.get_by_role("link", name="Back to the editor").click()
    expect(page.locator("#entries > li")).to_have_count(1)


def test_a_draft_that_cannot_be_stored_stays_in_the_editor(page: Page) -> None:
    page.add_init_script("Storage.prototype.setItem = () => { throw new Error('full') }")
    open_draft(page, "sample")
    page.get_by_role("button", name="Handout").click()
    expect(page.locator("#says")).to_contain_text("The handout needs")


def test_an_article_plays_without_the_engine(page: Page) -> None:
    asked: list[str] = []
    page.on("request", lambda request: asked.append(request.url))
    page.goto("lessons/one-writer/read.html")
    page.get_by_role("link", name="Unfold all options").click()
    # A picture that arrives above it could push the figure out of sight, which pauses it.
    page.wait_for_url(re.compile("answers"))
    expect(page.locator(".sheet-picture:not([data-drawn])")).to_have_count(0, timeout=LONG_MS)
    page.locator("#step-bet").get_by_role("button", name="Play").click()
    expect(page.get_by_role("button", name="Play again")).to_be_visible(timeout=LONG_MS)
    page.goto("interview/sheet.html")
    expect(page.locator(".sheet-picture:not([data-drawn])")).to_have_count(0, timeout=LONG_MS)
    assert page.locator(".sheet-picture[data-drawn]").count() >= 8
    expect(page.locator("#shards .mode-table tbody tr")).to_have_count(5)
    assert not [each for each in asked if "pyodide" in each]
