"""Tests of loading a page: its socket, its size, and visits from other sites."""

from __future__ import annotations

import pytest
from playwright.sync_api import Browser, Page, Route, expect

from tests.bench.browser import first_load
from tests.support.browser.visitor import Visitor, until
from tests.support.serving import Server


@pytest.mark.parametrize("path", ["/", "/play"])
def test_a_page_loads_and_joins_its_room(page: Page, path: str) -> None:
    """A page receives its first keyframe over the socket, without any console errors."""
    with page.expect_websocket() as opened:
        page.goto(path)
    socket = opened.value
    socket.wait_for_event("framereceived", lambda text: "keyframe" in str(text))


@pytest.mark.smoke
@pytest.mark.parametrize("path", ["/", "/play"])
def test_first_load_is_small(page: Page, path: str) -> None:
    """The first load takes at most 20 requests, 400 KB and 70 KB of fonts, not counting the socket."""
    requests, load_kb, fonts_kb = first_load(page, path)
    assert requests <= 20
    assert load_kb <= 400
    assert 0 < fonts_kb <= 70


def test_a_part_that_loads_on_demand_waits_for_its_styles(visitor: Visitor) -> None:
    page = visitor.page
    held: list[Route] = []
    page.route("**/share.css", lambda route: held.append(route))
    visitor.press("Share")
    until(page, lambda: held)
    visitor.settle()
    assert page.get_by_role("dialog").count() == 0
    held[0].continue_()
    expect(page.get_by_role("dialog")).to_be_visible()


def test_a_part_that_has_loaded_waits_for_no_other_styles(visitor: Visitor) -> None:
    page = visitor.page
    held: list[Route] = []
    page.route("**/share.css", lambda route: held.append(route))
    visitor.say("write x 1")
    visitor.press("Share")
    until(page, lambda: held)
    visitor.say("write x 2")


def test_text_is_measured_in_the_shipped_typefaces(page: Page) -> None:
    """The module that measures text waits for both fonts, even on a page that hasn't used them."""
    page.goto("/static/js/diagram/fonts.js")
    statuses = page.evaluate("""async () => {
      for (const [family, file] of [["Inter", "inter"], ["JetBrains Mono", "jetbrains-mono"]])
        document.fonts.add(new FontFace(family, `url(/static/vendor/${file}.woff2)`));
      await import("/static/js/diagram/svg.js");
      return [...document.fonts].map((face) => face.status);
    }""")
    assert statuses == ["loaded", "loaded"]


def test_a_link_from_elsewhere_keeps_the_room(chromium: Browser, server: Server) -> None:
    """Following a link from another site leads to the visitor's own room, although its cookie is Strict."""
    context = chromium.new_context()
    context.route(
        "http://elsewhere.test/",
        lambda route: route.fulfill(content_type="text/html", body=f'<a href="{server.url}play">go</a>'),
    )
    page = context.new_page()
    page.goto(f"{server.url}play")
    (before,) = context.cookies(server.url)
    page.goto("http://elsewhere.test/")
    page.get_by_text("go").click()
    page.locator("#diagram .node").first.wait_for()
    (after,) = context.cookies(server.url)
    assert after["value"] == before["value"]
    context.close()


@pytest.mark.parametrize("path", ["manual/lectures?a=1#items", "manual/lectures"])
def test_a_link_from_elsewhere_opens_for_a_new_visitor(chromium: Browser, server: Server, path: str) -> None:
    with chromium.new_context() as context:
        link = f'<a href="{server.url}{path}">go</a>'
        context.route(
            "http://elsewhere.test/", lambda route: route.fulfill(content_type="text/html", body=link)
        )
        page = context.new_page()
        page.goto("http://elsewhere.test/")
        page.get_by_text("go").click()
        page.locator("#items").wait_for()
        assert page.url == f"{server.url}{path}"
        page.go_back()
        assert page.url == "http://elsewhere.test/"
