"""A later visit to a rebuilt site, by a browser that has what release 0.2.0 left in it."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Page, expect

from server.web.site.command import site_files
from tests.support.browser.learner import LONG_MS
from tests.support.browser.site import FileHost, hosted
from tests.support.browser.visitor import until

EARLIER_WORKER = b"""
oninstall = () => skipWaiting();
onactivate = (event) => event.waitUntil(clients.claim());
onfetch = (event) => {
  if (event.request.mode === "same-origin" && event.request.url.endsWith(".wasm"))
    event.respondWith(caches.match(event.request.url).then((copy) => copy ?? Response.error()));
};"""
LEAVE_BEHIND = """async () => {
  await (await caches.open("follow-the-leader /a/b/ engine")).put("engine/plain.wasm", new Response());
  await (await caches.open("another app")).put("theirs", new Response());
  for (const script of ["static/service-worker.js", "theirs.js"]) {
    const { installing } = await navigator.serviceWorker.register(script);
    while (installing.state !== "activated") await new Promise((go) => (installing.onstatechange = go));
  }
}"""
SCOPES = "async () => (await navigator.serviceWorker.getRegistrations()).map(({ scope }) => scope)"
KEPT_FILES = """async () => {
  const kept = await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).keys()));
  return kept.flat().map(({ url }) => url);
}"""


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[FileHost]:
    others = {"static/service-worker.js": EARLIER_WORKER, "theirs.js": b"", "blank.html": b"<!doctype html>"}
    with hosted(site_files([], {""}.__contains__) | others, tmp_path_factory.mktemp("site")) as host:
        yield host


def test_the_earlier_service_worker_and_its_files_are_removed(page: Page, server: FileHost) -> None:
    """The engine starts under that worker. Another app on the host keeps its own worker and files."""
    page.goto("blank.html")
    page.evaluate(LEAVE_BEHIND)
    assert len(page.evaluate(KEPT_FILES)) == len(page.evaluate(SCOPES)) == 2
    for _ in range(2):  # The second visit finds only the other app's worker, whose scope includes ours.
        page.goto("index.html")
        expect(page.locator("html")).to_have_attribute("data-engine", "ready", timeout=LONG_MS)
        until(page, lambda: page.evaluate(SCOPES) == [server.url])
        assert page.evaluate(KEPT_FILES) == [f"{server.url}theirs"]
