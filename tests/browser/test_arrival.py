"""Tests of loading a page: its socket, its size, and visits from other sites."""

from __future__ import annotations

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.bench.arriving import LOAD_KB_MAX, PAGES, REQUESTS_MAX, fetched_kb
from tests.support.browser.visitor import Visitor
from tests.support.serving import Server


@pytest.mark.parametrize("path", ["/", "/play"])
def test_a_page_loads_and_joins_its_room(page: Page, path: str) -> None:
    """A page receives its first keyframe over the socket, without any console errors."""
    with page.expect_websocket() as opened:
        page.goto(path)
    socket = opened.value
    socket.wait_for_event("framereceived", lambda text: "keyframe" in str(text))


@pytest.mark.smoke
@pytest.mark.parametrize("path", ["/", "/play", PAGES["a lesson"]])
def test_an_untouched_page_fetches_little(page: Page, path: str) -> None:
    sizes_kb = fetched_kb(page, path)
    assert len(sizes_kb) <= REQUESTS_MAX
    assert sum(sizes_kb) <= LOAD_KB_MAX


HOLD_OPENING = """{
  const send = WebSocket.prototype.send;
  WebSocket.prototype.send = function (text) {
    if (window.release || !/^\\d+\\["(open|restart|lesson)"/.test(text)) send.call(this, text);
    else window.release = () => send.call(this, text);
  };
  window.pictures = [];
  addEventListener("drawn", ({ target }) => pictures.push(target.querySelectorAll(".node").length), true);
}"""
"""JavaScript that holds back the request for a page's own run, and counts the nodes of every picture."""
FIVE_NODES = "set=nodes:5&do=100:kill+A&end=2000"


@pytest.mark.parametrize(
    ("path", "nodes"),
    [
        pytest.param(f"/play?{FIVE_NODES}", 5, marks=pytest.mark.smoke),
        (f"/play?{FIVE_NODES}&from=projector", 5),
        ("/play?scenario=ok-before-copies", 3),
        (f"/embed?{FIVE_NODES}", 5),
        (f"/embed?{FIVE_NODES}&size=wall", 5),
        ("/embed/ok-before-copies", 3),
        ("/embed/sample", 3),
        ("/lessons/sample?step=fix", 3),
    ],
)
def test_a_page_draws_no_run_but_its_own(page: Page, path: str, nodes: int) -> None:
    page.add_init_script(HOLD_OPENING)
    page.goto(path)
    page.wait_for_function("() => 'release' in window")
    page.evaluate("() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))")
    assert page.evaluate("pictures") == []
    page.evaluate("release()")
    page.wait_for_function("() => pictures.length > 0")
    assert set(page.evaluate("pictures")) == {nodes}


@pytest.mark.parametrize(
    "path",
    [
        pytest.param("/lessons/sample?step=fix", marks=pytest.mark.smoke),
        "/lessons/sample",
        "/outages/cloudflare-2020",
        "/challenges/two-leaders",
        "/interview/handle-failover",
    ],
)
def test_a_page_shows_no_step_or_ticks_before_it_knows_the_learners(page: Page, path: str) -> None:
    page.add_init_script(HOLD_OPENING)
    page.goto(path)
    page.wait_for_function("() => 'release' in window")
    expect(page.locator(":is(.step, .steps a):visible")).to_have_count(0)
    page.evaluate("release()")
    expect(page.locator(":is(.step, #ways-in):visible")).to_have_count(1)


def test_the_lab_shows_no_stage_before_it_knows_the_learners(page: Page) -> None:
    page.route("**/*.js", lambda route: route.fulfill(content_type="text/javascript", body=""))
    page.goto("/lab")
    expect(page.locator(":is(.lab-task, #lab-stages):visible")).to_have_count(0)


@pytest.mark.parametrize("query", ["system=nothing", "scenario=nothing", "v=99"])
def test_a_refused_address_leaves_the_playground_working(page: Page, query: str) -> None:
    visitor = Visitor(page).open(f"/play?{query}")
    expect(visitor.alert()).to_contain_text([query.partition("=")[2]])
    page.evaluate("toastTimers.forEach((expire) => expire())")
    expect(visitor.alert()).to_have_count(0)
    expect(visitor.cell("A", "x=1")).to_be_visible()


@pytest.mark.parametrize(("query", "writes"), [("system=postgresql", 1), ("v=1&system=postgresql", 0)])
def test_a_system_alone_opens_a_new_playground(page: Page, query: str, writes: int) -> None:
    visitor = Visitor(page).open(f"/play?{query}")
    expect(page.locator("#system")).to_contain_text("PostgreSQL")
    expect(visitor.cell("A", "x=1")).to_have_count(writes)


def test_text_is_measured_in_the_shipped_typefaces(page: Page) -> None:
    """The module that measures text waits for both fonts, even on a page that hasn't used them."""
    empty = '<!doctype html><link rel="icon" href="data:,">'  # Without an icon, the browser asks for one.
    page.route("**/empty", lambda route: route.fulfill(content_type="text/html", body=empty))
    page.goto("/empty")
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
