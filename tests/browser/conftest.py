"""Fixtures for tests in a real Chromium. Console errors, warnings and outside requests fail the test."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from copy import deepcopy
from functools import cache
from urllib.parse import urlsplit
from urllib.request import urlopen

import pytest
from playwright.sync_api import Browser, BrowserContext, Page, Playwright, Request, sync_playwright

from server.hosts.web.site import engine_files
from tests.support.browser.hosting import other_site
from tests.support.browser.learner import Learner
from tests.support.browser.pacing import SEEN, new_context
from tests.support.browser.visitor import PATIENCE_MS, QUICKLY, Visitor
from tests.support.installing import CHROMIUM, installed_browser
from tests.support.serving import ROOT, Server

FLAGS = [
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-gpu",
    "--disable-sync",
    # Another name for the server under test: its pages are then on plain http, as on a lecturer's laptop.
    "--host-resolver-rules=MAP campus.test 127.0.0.1",
    "--no-first-run",
    "--no-sandbox",
    # Use a fake microphone, so that tests don't depend on the machine's devices.
    "--use-fake-device-for-media-stream",
]


@pytest.fixture(scope="session")
def server() -> Iterator[Server]:
    """Start the server under test on its own port, with rooms kept only in memory.

    It has a sample lesson with every kind of block, so that tests don't depend on what the course says."""
    with Server(
        env={"FIXED_LESSONS": "1"},
        program=("-m", "tests.support.browser.pausable"),
        flags=("--lessons", str(ROOT / "tests/support/lessons")),
    ) as server:
        yield server


@pytest.fixture(autouse=True)
def pause_rooms(request: pytest.FixtureRequest) -> Iterator[None]:
    """Pause the rooms that a test leaves behind, if it uses a server. A site of plain files has none."""
    server = request.getfixturevalue("server") if "server" in request.fixturenames else None
    yield
    if isinstance(server, Server):
        urlopen(f"{server.url.rstrip('/')}/pause-all").close()


@pytest.fixture(scope="session", autouse=True)
def pack_engine_once() -> Iterator[None]:
    """Let sites with the same lessons share their engine, which takes most of a small site's build."""
    make = engine_files.make
    make_once = cache(lambda *folders: make(list(folders)))
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(engine_files, "make", lambda folders: deepcopy(make_once(*folders)))
        yield


@pytest.fixture(scope="session")
def playwright() -> Iterator[Playwright]:
    """Start Playwright's driver."""
    with sync_playwright() as playwright:
        yield playwright


@pytest.fixture(scope="session")
def chromium(playwright: Playwright, pytestconfig: pytest.Config) -> Iterator[Browser]:
    """Start one browser for all tests; each test has its own context, and therefore its own room."""
    path = os.environ.get(CHROMIUM) or installed_browser()  # Without one, Playwright uses its own.
    browser = playwright.chromium.launch(
        executable_path=path, args=FLAGS, slow_mo=pytestconfig.getoption("--late")
    )
    yield browser
    browser.close()


class Watcher:
    """Records exceptions, console errors and warnings, and requests to other hosts."""

    def __init__(self, url: str) -> None:
        self.host = urlsplit(url).netloc
        self.faults: list[str] = []

    def watch(self, page: Page) -> None:
        page.on("pageerror", lambda error: self.faults.append(f"exception: {error}"))
        page.on("console", lambda line: self._hear(line.type, line.text))
        page.on("request", self._see)

    def _hear(self, kind: str, text: str) -> None:
        # On a busy machine, a page gives up on a WebSocket after three seconds, and polls instead.
        is_fallback = text.endswith("WebSocket is closed before the connection is established.")
        if kind in ("error", "warning") and not is_fallback:
            self.faults.append(f"console {kind}: {text}")

    def _see(self, request: Request) -> None:
        parts = urlsplit(request.url)
        if parts.scheme not in ("data", "blob", "about", "file") and parts.netloc != self.host:
            self.faults.append(f"outside request: {request.url}")


MakeContext = Callable[..., BrowserContext]


@pytest.fixture
def make_context(chromium: Browser, server: Server, request: pytest.FixtureRequest) -> Iterator[MakeContext]:
    """Return a function that creates a browser context with its own cookies.

    It takes Playwright's context options."""
    watcher = Watcher(server.url)
    contexts: list[BrowserContext] = []

    def make(**options: object) -> BrowserContext:
        context = new_context(chromium, base_url=server.url, **options)
        context.set_default_timeout(PATIENCE_MS)
        context.set_default_navigation_timeout(6 * PATIENCE_MS)  # A handout first plays all its runs.
        context.on("page", watcher.watch)
        if times := request.config.getoption("--slow-browser"):
            context.on("page", lambda page: slow_down(page, times))
        contexts.append(context)
        return context

    yield make
    for context in contexts:
        context.close()
    assert watcher.faults == []


def slow_down(page: Page, times: float) -> None:
    """Give a page only a part of the processor."""
    page.context.new_cdp_session(page).send("Emulation.setCPUThrottlingRate", {"rate": times})


@pytest.fixture
def page(make_context: MakeContext) -> Page:
    """Return a new visitor's first tab, still blank."""
    return make_context(viewport={"width": 1280, "height": 800}).new_page()


@pytest.fixture
def visitor(page: Page) -> Visitor:
    """Return a new visitor with the playground open."""
    return Visitor(page).open()


@pytest.fixture
def quiet(visitor: Visitor) -> Visitor:
    """Return a visitor with a new run that's paused at the start, without background load, at high speed."""
    visitor.begin_quietly()
    visitor.go_at(QUICKLY)
    return visitor


@pytest.fixture
def home(page: Page) -> Visitor:
    """Return a new visitor with the home page open."""
    return Visitor(page).open("/")


@pytest.fixture
def learner(page: Page) -> Learner:
    """Return a learner who hasn't opened a page yet."""
    return Learner(page)


@pytest.fixture
def course_of() -> Iterator[Callable[[str], str]]:
    """Return a function that publishes a page on another site and returns its URL."""
    with other_site() as publish:
        yield publish


@pytest.fixture(scope="session")
def axe() -> str:
    """Return the accessibility checker's script: `page.evaluate(axe)`, then `page.evaluate("axe.run()")`."""
    return SEEN + (ROOT / ".build/node_modules/axe-core/axe.min.js").read_text("utf-8")
