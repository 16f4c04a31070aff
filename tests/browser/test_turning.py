"""A lecturer's pages turn as in any viewer, with the server and without it."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, WebSocketRoute, expect

from tests.support.browser.editor import add, press, rows
from tests.support.browser.pdfs import LONG_MS, click_on, expect_page, numbered, open_pdf


class Network:
    """The sockets of a browser. While it's down, they stay open and carry nothing."""

    def __init__(self, page: Page) -> None:
        self.is_up = True
        self._sockets: list[WebSocketRoute] = []
        page.context.route_web_socket(re.compile("socket.io"), self._connect)

    def _connect(self, socket: WebSocketRoute) -> None:
        self._sockets.append(socket)
        server = socket.connect_to_server()
        socket.on_message(lambda text: self.is_up and server.send(text))

    def close_sockets(self) -> None:
        sockets, self._sockets = self._sockets, []
        for socket in sockets:
            socket.close()


def start(page: Page, between: str) -> Page:
    """Give 30 pages with another item after the twentieth, and return the console."""
    page.goto("/teach/new")
    open_pdf(page, numbered(30))
    page.get_by_role("radio", name="Page 20").check()
    add(page, between)
    expect(rows(page)).to_have_count(3)
    rows(page).last.click()
    add(page, "slide")
    with page.expect_request_finished(lambda request: "outline.json" in request.url):
        press(page, "Start")
    expect_page(page.locator("#wall"), 1)
    with page.expect_popup() as popup:
        page.keyboard.press("n")
    expect_page(popup.value.locator("#preview-now"), 1)
    return popup.value


def strike(page: Page, *keys: str, is_held: bool = False) -> None:
    """Press keys faster than any server can answer."""
    page.evaluate(
        "([keys, repeat]) => keys.forEach((key) => dispatchEvent(new KeyboardEvent('keydown', { key, repeat })))",
        [keys, is_held],
    )


def test_every_press_counts_but_none_skips_a_vote(page: Page) -> None:
    console, wall = start(page, "poll"), page.locator("#wall")
    for window, keys, number in [
        (page, ["PageDown", "ArrowRight", "ArrowDown", " ", "Enter"] * 2, 11),
        (console, ["PageUp", "ArrowLeft", "ArrowUp", "Backspace", "p"], 6),
        (page, ["2", "9", "Backspace", "5", "Enter"], 25),
        (page, ["7", "Escape", "End"], 30),
        (console, ["Home"], 1),
        (console, ["1", "7", "Enter"], 17),
    ]:
        strike(window, *keys)
        expect_page(wall, number)
        expect_page(console.locator("#preview-now"), number)
    page.keyboard.type("99\n")
    expect(page.locator(".page-number")).to_have_text("This lecture has no page 99.")
    page.keyboard.press("Shift+Space")
    expect_page(wall, 16)
    strike(page, "PageDown", is_held=True)
    expect_page(wall, 17)
    strike(page, *["PageDown"] * 9)
    expect(wall.locator(".wall")).to_have_attribute("data-phase", "open")
    page.keyboard.press("2")
    expect(wall.locator(".wall-options li").nth(1)).to_have_attribute("data-picked", "")


@pytest.mark.parametrize("is_noticed", [True, False])
def test_pages_go_to_the_end_and_back_without_the_server(page: Page, is_noticed: bool) -> None:
    network = Network(page)
    console, wall = start(page, "a sample lesson"), page.locator("#wall")
    strike(page, "1", "2", "Enter")
    expect_page(console.locator("#preview-now"), 12)
    network.is_up = False
    if is_noticed:
        network.close_sockets()
        expect(page.locator("body")).to_have_attribute("data-connection", "lost")
    strike(page, *["PageDown"] * 9)
    expect(wall).to_contain_text("This part is waiting for the server.")
    click_on(page)
    strike(console if is_noticed else page, *["PageDown"] * 15)
    expect(wall).to_contain_text("A new slide")
    strike(page, *["PageUp"] * 40)
    expect_page(wall, 1)
    strike(console, "2", "4", "Enter")
    expect_page(wall, 24)
    network.is_up = True
    network.close_sockets()
    expect_page(console.locator("#preview-now"), 24)
    expect(page.locator("body")).to_have_attribute("data-connection", "open", timeout=LONG_MS)
    console.locator("#tab-order").click()
    console.locator("#go-0-").click()
    expect_page(wall, 1)
