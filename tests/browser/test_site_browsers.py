"""The built site where Firefox and Safari differ, as far as Chromium can imitate them."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Page, expect

from server.hosts.web.site.command import site_files
from server.hosts.web.site.folder import Files
from tests.support.browser.learner import LONG_MS
from tests.support.browser.site import FileHost, change_worker, hosted

WANTED = {"", "teach"}
THROUGH_HISTORY = """() => {
  for (const kind of ["pagehide", "pageshow"]) dispatchEvent(new PageTransitionEvent(kind, { persisted: true }));
}"""
"""JavaScript for what a page hears when it's left, and then restored from the back-forward cache."""
LATE_LEAVE = """const post = MessagePort.prototype.postMessage;
MessagePort.prototype.postMessage = function (data) {
  if (data.leaves) window.leave = () => post.call(this, data);
  else post.call(this, data);
}"""
"""JavaScript that holds back a page's last message on its old port. Two ports' messages have no order."""


@pytest.fixture(scope="module")
def files() -> Files:
    return site_files([], WANTED.__contains__)


@pytest.fixture(scope="module")
def server(files: Files, tmp_path_factory: pytest.TempPathFactory) -> Iterator[FileHost]:
    with hosted(files, tmp_path_factory.mktemp("site")) as host:
        yield host


@pytest.fixture(autouse=True)
def pause_rooms(server: FileHost) -> None:
    """There are no rooms to pause. Undo what an earlier test may have left."""
    server.gives_engine.set()


@pytest.mark.parametrize(
    "missing", ["Element.prototype.checkVisibility", "HTMLElement.prototype.showPopover"]
)
def test_an_old_browser_is_told_which_it_needs(page: Page, missing: str) -> None:
    warning = page.get_by_text("This browser is too old")
    page.goto("teach.html")
    expect(page.locator("html[data-site]")).to_be_attached()
    expect(warning).to_have_count(0)
    page.add_init_script(f"delete {missing}")
    page.reload()
    expect(warning).to_be_in_viewport()


def test_a_page_that_comes_back_from_the_history_can_start_the_engine(page: Page, server: FileHost) -> None:
    server.gives_engine.clear()
    page.add_init_script(LATE_LEAVE)
    page.goto("teach.html")
    expect(page.locator("html[data-site]")).to_be_attached()
    page.evaluate(THROUGH_HISTORY)
    page.evaluate("void site.request('teach/order.json', { method: 'POST', body: '{}' })")
    expect(page.locator("#engine")).to_contain_text("Loading")
    page.evaluate("leave()")
    server.gives_engine.set()
    expect(page.locator("html")).to_have_attribute("data-engine", "ready", timeout=LONG_MS)


def test_the_engine_starts_where_a_worker_cannot_read_its_blobs(page: Page, files: Files) -> None:
    """That's so in WebKit, in a frame on another site."""
    change_worker(page, files, "URL.createObjectURL = () => `blob:${origin}/gone`")
    page.goto("index.html")
    expect(page.locator("html[data-engine]")).to_be_attached(timeout=LONG_MS)
    assert page.locator("html").get_attribute("data-engine") == "ready"


def test_a_page_starts_its_own_worker_if_the_shared_one_never_answers(page: Page) -> None:
    page.add_init_script("window.SharedWorker = class { port = new MessageChannel().port1 }")
    page.clock.install()
    page.goto("index.html")
    expect(page.locator("#engine")).to_contain_text("Loading")
    page.clock.fast_forward("01:00")
    expect(page.locator("html")).to_have_attribute("data-engine", "ready", timeout=LONG_MS)
