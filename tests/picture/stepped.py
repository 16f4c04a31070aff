"""The real app in a real Chromium, with time that only moves when you step it.

The server's clock and the page's advance together, so a slow machine gets the same frames as a fast one."""

from __future__ import annotations

import logging
import os
from collections.abc import Iterator
from contextlib import closing, contextmanager
from threading import Thread

from playwright.sync_api import Locator, Page, ViewportSize, sync_playwright
from werkzeug.serving import make_server

from server.hosts.web.app import create_app
from server.hosts.web.stores.store import Store
from server.runs.run.start import Start
from server.teaching.rooms.catalogue import Catalogue, ours
from server.teaching.rooms.first_runs import FIRST_SCENARIO
from server.teaching.rooms.registry import Rooms
from tests.support.installing import CHROMIUM, installed_browser

STEP_MS_MAX = 120
"""The page jumps if its clock and the server's are much further apart."""
WAIT_MS_MAX = 60_000
PING_TIMEOUT_S = 3_600
MARK = "recorder.mark"
WATCH_SOCKET = """{
  let unanswered = 0, mark = 0;
  const turn = () => new Promise((resolve) => {
    const channel = new MessageChannel();  // Timers stand still.
    channel.port1.onmessage = resolve;
    channel.port2.postMessage(null);
  });
  const Socket = WebSocket;
  let heard = () => {};
  window.WebSocket = class extends Socket {
    constructor(...options) {
      super(...options);
      this.addEventListener("message", ({ data }) => {
        if (data.startsWith("43")) unanswered--;
        if (data.startsWith('42["recorder.mark"')) mark = JSON.parse(data.slice(2))[1];
        heard();
      });
    }
    send(data) {
      if (/^42\\d/.test(data)) unanswered++;
      super.send(data);
    }
  };
  window.caughtUp = async (wanted) => {
    for (await turn(); mark < wanted || unanswered > 0; await turn())
      await new Promise((resolve) => (heard = resolve));
  };
}"""
"""JavaScript that defines `caughtUp(n)`, which waits for mark `n` and for an answer to every request.

In Socket.IO's packets, 42 begins an event and 43 an acknowledgement."""


class SteppedApp:
    """The app's server and one of its pages, on a shared clock."""

    def __init__(self, page: Page, catalogue: Catalogue) -> None:
        self.page = page
        self._now_ms = self._marks = 0
        rooms = Rooms(
            catalogue, Store(None), lambda: self._now_ms / 1000, first_start=Start(scenario=FIRST_SCENARIO)
        )
        self.app = create_app(rooms, catalogue)
        # Pings follow the real clock. On a fast machine, the page's clock outruns them, and it would hang up.
        self.app.extensions["socketio"].server.eio.ping_timeout = PING_TIMEOUT_S

    def open(self, url: str) -> None:
        """Open a page with its clock stopped, and wait until it shows the cluster."""
        self.page.add_init_script(WATCH_SOCKET)
        self.page.clock.install(time=0)
        self.page.clock.pause_at(1)
        self.page.goto(url, wait_until="networkidle")
        self.page.locator("body[data-connection=open]").wait_for()

    def advance(self, milliseconds: int) -> None:
        """Let time pass, and wait until the page has heard everything that happened."""
        self._catch_up()
        for passed_ms in range(0, milliseconds, STEP_MS_MAX):
            step_ms = min(STEP_MS_MAX, milliseconds - passed_ms)
            self._now_ms += step_ms
            self.app.extensions["sockets"].tick()
            self._catch_up()
            self.page.clock.run_for(step_ms)
            self._catch_up()

    def advance_until(self, wanted: Locator) -> None:
        """Let time pass until something is visible. Raises `TimeoutError` if the page never shows it."""
        for _ in range(0, WAIT_MS_MAX, STEP_MS_MAX):
            self.advance(STEP_MS_MAX)
            if wanted.first.is_visible():
                return
        raise TimeoutError(f"The page never showed {wanted}.")

    def _catch_up(self) -> None:
        self._marks += 1
        self.app.extensions["socketio"].emit(MARK, self._marks)
        self.page.evaluate("caughtUp", self._marks)


@contextmanager
def stepped_app(
    path: str, viewport: ViewportSize, scale: float, catalogue: Catalogue | None = None
) -> Iterator[SteppedApp]:
    """Start Chromium, and open `path` of the app in it."""
    with sync_playwright() as playwright:
        program = os.environ.get(CHROMIUM) or installed_browser()
        flags = ["--disable-background-networking", "--disable-gpu", "--disable-lcd-text", "--no-sandbox"]
        with closing(playwright.chromium.launch(executable_path=program, args=flags)) as browser:
            page = browser.new_page(viewport=viewport, device_scale_factor=scale)
            with serving(page, path, catalogue) as stepped:
                yield stepped


@contextmanager
def serving(page: Page, path: str, catalogue: Catalogue | None = None) -> Iterator[SteppedApp]:
    """Serve the app on a free port, and open `path` in a page."""
    logging.getLogger("werkzeug").setLevel(logging.CRITICAL)
    stepped = SteppedApp(page, catalogue or ours())
    server = make_server("127.0.0.1", 0, stepped.app, threaded=True)
    Thread(target=server.serve_forever, daemon=True).start()
    try:
        stepped.open(f"http://127.0.0.1:{server.port}{path}")
        yield stepped
    finally:
        server.shutdown()
