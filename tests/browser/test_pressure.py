"""Browser tests for a server that crashes."""

from __future__ import annotations

import re
import signal
from pathlib import Path
from urllib.parse import urlsplit

from playwright.sync_api import Browser, expect

from tests.browser.conftest import Watcher
from tests.support.browser.pacing import new_context
from tests.support.browser.visitor import QUICKLY, Visitor
from tests.support.serving import Server


def test_the_server_goes_and_comes_back(chromium: Browser, tmp_path: Path) -> None:
    """The page reports a server crash; after a restart, the same run is back, paused where it was."""
    first = Server(tmp_path).__enter__()
    port = urlsplit(first.url).port
    assert port is not None
    watcher = Watcher(first.url)
    context = new_context(chromium, base_url=first.url)
    context.on("page", watcher.watch)
    try:
        visitor = Visitor(context.new_page()).open()
        visitor.begin_quietly()
        visitor.go_at(QUICKLY)
        visitor.write("k", "7")
        visitor.play()
        expect(visitor.cell("C", "k=7")).to_be_visible()
        visitor.hold()
        # The page pauses at once; the answer to a step shows that the server has paused too.
        count = visitor.page.locator("#count").text_content() or ""
        visitor.tool("Step")
        expect(visitor.page.locator("#count")).not_to_have_text(count)
        visitor.see()
        seed, time = visitor.seed(), visitor.page.locator("#time").text_content() or ""
        first.end(signal.SIGKILL)
        banner = visitor.page.locator("#banner")
        expect(banner).to_contain_text("The server isn’t responding")
        visitor.do("kill")
        expect(visitor.alert()).to_contain_text(["not connected to the server"])
        expect(visitor.events("k=7").first).to_be_visible()
        visitor.page.keyboard.press("?")
        expect(visitor.page.get_by_role("dialog")).to_contain_text("Keys")
        visitor.page.keyboard.press("Escape")
        with Server(tmp_path, port=port):
            expect(banner).not_to_be_visible()
            expect(visitor.cell("C", "k=7")).to_be_visible()
            expect(visitor.page.locator("#time")).to_have_text(time)
            expect(visitor.button("Play")).to_be_visible()
            assert visitor.seed() == seed
            visitor.do("kill")
            expect(visitor.node("A")).to_have_class(re.compile(r"\bdead\b"))
            visitor.hold()
            context.close()
    finally:
        first.end(signal.SIGKILL)
    others = [fault for fault in watcher.faults if "WebSocket" not in fault and "ERR_CONNECTION" not in fault]
    assert others == []
