"""A later visit to a site whose host doesn't compress: Pyodide comes from Cache Storage, unzipped."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Page, expect

from server.web.site.command import site_files
from server.web.site.folder import Files
from tests.support.browser.learner import LONG_MS
from tests.support.browser.site import (
    ANOTHER_BUILD,
    KEPT_FILES,
    NO_SHARED_WORKER,
    FileHost,
    change_worker,
    hosted,
)
from tests.support.browser.visitor import until

pytestmark = pytest.mark.night

IS_SERVING = "async () => (await navigator.serviceWorker.getRegistrations())[0]?.active?.state == 'activated'"


@pytest.fixture(scope="module")
def files() -> Files:
    return site_files([], {""}.__contains__)


@pytest.fixture(scope="module")
def server(files: Files, tmp_path_factory: pytest.TempPathFactory) -> Iterator[FileHost]:
    with hosted(files, tmp_path_factory.mktemp("site")) as host:
        yield host


@pytest.fixture(autouse=True)
def pause_rooms() -> None:
    """There are no rooms to pause."""


def visit(page: Page, server: FileHost) -> list[str]:
    """Start an engine, and return which of Pyodide's two files the host has sent for it."""
    server.sent.clear()
    page.goto("index.html")
    expect(page.locator("html[data-engine]")).to_be_attached(timeout=LONG_MS)
    assert page.locator("html").get_attribute("data-engine") == "ready"
    return [name for name in ("plain", "pyodide.wasm") if any(f"/{name}-" in path for path in server.sent)]


@pytest.mark.parametrize("script", [ANOTHER_BUILD, NO_SHARED_WORKER], ids=["shared worker", "own worker"])
def test_the_service_worker_serves_pyodide_and_no_page(page: Page, server: FileHost, script: str) -> None:
    page.add_init_script(script)
    assert visit(page, server) == ["pyodide.wasm"]
    until(page, lambda: page.evaluate(IS_SERVING))
    assert visit(page, server) == []
    assert page.evaluate("navigator.serviceWorker.controller") is None


def test_the_engine_starts_while_developer_tools_disable_the_cache(page: Page, server: FileHost) -> None:
    page.add_init_script(NO_SHARED_WORKER)
    page.context.route("**/nothing", lambda route: route.abort())  # Any route makes Playwright disable it.
    visit(page, server)
    until(page, lambda: page.evaluate(IS_SERVING))
    visit(page, server)


def test_a_damaged_copy_is_replaced(page: Page, server: FileHost) -> None:
    page.add_init_script(ANOTHER_BUILD)
    visit(page, server)
    until(page, lambda: page.evaluate(IS_SERVING))
    page.evaluate("""async () => {
      const cache = await caches.open((await caches.keys())[0]);
      const [kept] = await cache.keys();
      await cache.put(kept, new Response("damaged", await cache.match(kept)));
    }""")
    assert visit(page, server) == ["pyodide.wasm"]
    assert visit(page, server) == []


def test_a_new_pyodide_replaces_the_kept_one(page: Page, server: FileHost, files: Files) -> None:
    page.add_init_script(ANOTHER_BUILD)
    visit(page, server)
    until(page, lambda: page.evaluate(IS_SERVING))
    page.evaluate("""async () => {
      const cache = await caches.open((await caches.keys())[0]);
      await cache.delete((await cache.keys())[0]);
      await cache.put("engine/plain-earlier.wasm", new Response());
      await (await caches.open("another app")).put("theirs", new Response());
    }""")
    assert visit(page, server) == ["pyodide.wasm"]
    current = next(name for name in files if name.startswith("engine/plain-"))
    assert sorted(page.evaluate(KEPT_FILES)) == [f"{server.url}{current}", f"{server.url}theirs"]


@pytest.mark.parametrize(
    "refusal",
    [
        "delete Navigator.prototype.serviceWorker",
        "ServiceWorkerContainer.prototype.register = () => new Promise(() => {})",
        "Cache.prototype.put = async (_, file) => { await file.blob(); throw new Error('Quota exceeded') }",
    ],
    ids=["no service worker", "a late one", "no space"],
)
def test_the_engine_starts_from_one_download_if_nothing_can_be_kept(
    page: Page, server: FileHost, files: Files, refusal: str
) -> None:
    page.add_init_script(refusal)
    change_worker(page, files, f"try {{ {refusal} }} catch {{}}")
    assert visit(page, server) == ["pyodide.wasm"]
    assert sum("/pyodide.wasm-" in path for path in server.sent) == 1
