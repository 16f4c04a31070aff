"""The main paths in Firefox and WebKit, with a real mouse and keyboard."""

from __future__ import annotations

import base64
from collections.abc import Iterator

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.downloads import frames_in, image_of, pages_in, slides_in
from tests.support.browser.engines import Window, firefox, wait_for, webkit
from tests.support.browser.hall import BET, Console
from tests.support.browser.pdfs import RED, numbered
from tests.support.serving import Server

pytestmark = pytest.mark.job("browsers")

STEP = ".step:not([hidden])"
HURRY = """const speed = document.getElementById('speed');
speed.value = '5';
speed.dispatchEvent(new Event('change', { bubbles: true }));"""
GIVE_FILE = """const chosen = new DataTransfer();
chosen.items.add(new File([arguments[0]], 'talk.pdf'));
HTMLInputElement.prototype.click = function () {
  this.files = chosen.files;
  queueMicrotask(() => this.dispatchEvent(new Event('change')));
};"""
"""JavaScript that answers the next dialog for choosing a file, which these drivers can't reach."""


@pytest.fixture(scope="module", params=[firefox, webkit])
def browser(request: pytest.FixtureRequest) -> Iterator[Window]:
    with request.param() as window:
        window.resize(1280, 900)
        yield window


@pytest.fixture
def window(browser: Window) -> Iterator[Window]:
    """Return the browser's window. The last page must have thrown nothing, and must fit its width."""
    yield browser
    assert browser.run("return [errors, document.scrollingElement.scrollWidth > innerWidth]") == [[], False]
    browser.open("about:blank")


def open_cluster(window: Window, server: Server, path: str) -> None:
    window.open(server.url + path)
    window.see("body[data-connection=open]")


def test_the_home_page_tells_its_story(window: Window, server: Server) -> None:
    open_cluster(window, server, "/")
    for words in ("Write x=2", "Cut A’s power", "Ask B for x"):
        window.click("#next", words)
    window.see(".cell.lost", "x=2")
    for words in ("Bring A back", "Make the OK wait, and write x=3", "Cut B’s power", "Ask C for x"):
        window.click("#next", words)
    window.see("#says", "x=3 survived")


def test_a_write_survives_a_failover(window: Window, server: Server) -> None:
    open_cluster(window, server, "/play")
    window.click("[data-verb=write]", "Write x=2")
    for node in "ABC":
        window.see(f".cell[data-log={node}]", "x=2")
    window.click("[data-verb=kill]")
    window.see(".node.dead .grip[data-id=A]")
    window.run(HURRY)
    window.see(".node.leader .grip:not([data-id=A])")
    window.click("[data-verb=restart]")
    window.see(".node.follower.up .grip[data-id=A]")
    window.see("#verdicts", "Nothing lost")


def test_the_playgrounds_panels_open_cleanly(window: Window, server: Server) -> None:
    """A click shows no focus ring, and the options have no scrollbar."""
    open_cluster(window, server, "/play")
    window.see("[data-verb=write]", "Write x=")
    window.click("#open-share")
    window.see("dialog.share")
    assert window.run("return getComputedStyle(document.activeElement).outlineStyle") == "none"
    window.press("Escape")
    window.click("#write-options")
    window.see("#operations")
    assert window.run("const box = find('#operations', ''); return box.scrollWidth - box.clientWidth") == 0
    window.press("Escape")
    window.click("#split-options")
    window.see(".sides")
    window.click(".sides [aria-pressed]")
    window.see(".sides [aria-pressed=true]")
    window.press("Escape")
    wait_for(lambda: window.run("return !find('.sides', '')"), "the chooser to close")


def test_a_prediction_gets_its_verdict(window: Window, server: Server) -> None:
    open_cluster(window, server, "/lessons/one-writer?step=bet")
    window.click(f"{STEP} .option label")
    window.click(f"{STEP} .run-it")
    window.click("#skip-film")
    window.see(f"{STEP} [data-result=wrong] .outcome", "Not quite")
    window.click("#go-on", "Show our answer")
    window.click("#go-on")
    window.see(f"{STEP}:not([data-step=bet]) .option")


def test_an_interview_answer_is_compared_and_played(window: Window, server: Server) -> None:
    open_cluster(window, server, "/interview/handle-failover")
    window.click("button", "Let me try first")
    window.click("button", "Type, record or time it")
    window.click("#lesson textarea")
    window.press(*"vote")
    window.click("button", "Check my answer")
    window.see(".own-answer", "vote")
    window.click("button", "Watch the answer")
    window.see(".sentences [aria-current]")
    window.run(HURRY)
    window.see(".sentence-result:not(:empty)")


def test_a_vote_is_counted(window: Window, server: Server, page: Page) -> None:
    console = Console(page.context, BET)
    window.open(f"{server.url}/join/{console.code}")
    window.click(".answers label:nth-of-type(3)")
    window.see("#receipt", "Got it: 3.")
    expect(console.page.locator("#answered")).to_have_text("1 of 1 phone")
    console.press()
    expect(console.counts).to_have_text(["0", "0", "1", "0"])
    window.see("main", "said the same")


def test_a_pdf_is_opened_and_presented(window: Window, server: Server) -> None:
    window.open(f"{server.url}teach/new")
    window.run(GIVE_FILE, numbered(3).decode())
    window.click("#open-pdf")
    window.see(".pdf-thumbnail img")
    window.click("#start")
    window.see("#spoken", "Slide 1")
    window.open(window.run("return location.href"))
    window.see("#spoken", "Slide 1")
    window.press("PageDown")
    window.see("#spoken", "Slide 2")
    assert window.run(f"return ({RED})(document.querySelector('.wall canvas'))") == 2


KEEP_FILE = """URL.createObjectURL = (file) => {
  const reader = new FileReader();
  reader.onload = () => (window.savedFile = reader.result.split(',')[1]);
  reader.readAsDataURL(file);
  return '';
};
HTMLAnchorElement.prototype.click = () => {};"""
"""JavaScript that keeps a download in the page, because these drivers can't reach the saved file."""


def test_a_figure_is_downloaded(window: Window, server: Server) -> None:
    window.open(f"{server.url}teach")
    window.run(KEEP_FILE)
    window.click("#standard-leader-and-followers [data-do=download]")
    files = []
    for kind in ("PowerPoint", "PDF", "Animation"):
        window.run("window.savedFile = null")
        window.click("dialog.download button", kind)
        files.append(base64.b64decode(wait_for(lambda: window.run("return window.savedFile"), kind)))
    slides = slides_in(files[0])
    assert len(pages_in(files[1])) == len(slides)
    assert len(image_of(slides[1].pictures[0]).getcolors()) > 10
    assert len(frames_in(files[2])) > 20
