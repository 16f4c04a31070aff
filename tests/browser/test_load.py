"""Heavy traffic in the browser: the diagram, the load tab, the tables and the controls."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Browser, Page, expect

from server.simulator.systems import SYSTEMS
from tests.gallery.states import TRAFFIC
from tests.support.browser.looks import VIOLATIONS
from tests.support.browser.pacing import new_context
from tests.support.browser.visitor import Visitor, until
from tests.support.serving import Server

SLOW_MS = 60_000
"""Long enough for several seconds of heavy traffic on a busy machine."""
OVERLOADED = (
    "/play?v=1&set=capacity:20/s,queue:10,outstanding:none,apply:0ms,reads:B,client-latency:1ms"
    "&do=0:load+writes+5/s;0:load+reads+10/s+from+A;0:load+reads+40/s+by+2&end=4100&look=4100"
)
"""A spends a quarter of its time on writes and half on reads. B gets twice the reads that it can answer."""


def test_an_overload_is_seen_on_the_diagram_in_the_charts_and_in_the_tables(page: Page, axe: str) -> None:
    """The fill is as high as the work, only B refuses, and the chart and the table agree."""
    visitor = Visitor(page).open(OVERLOADED)
    expect(page.locator("#time")).to_have_text("4.10 s")
    spill = page.locator(".work[data-log=B] .refused")
    expect(spill).to_have_text(re.compile("more (are )?refused"))
    parts = page.locator(".work[data-log=A]").locator(".tank, .level")
    tank, writes, reads = parts.evaluate_all("all => all.map(each => each.getBBox().height)")
    assert (writes / tank, reads / tank) == pytest.approx((0.25, 0.5), abs=0.07)
    expect(visitor.dock("Requests").locator("[name=available]")).to_contain_text("refused")
    visitor.dock("Charts")
    page.get_by_label("More charts").check()
    charted = page.locator("[data-chart=load-reads] span.failing")
    expect(charted).to_have_text(re.compile(r"2\d/s refused"))
    refused = str(charted.text_content())
    expect(page.locator("[data-chart=load-reads] path.failing")).to_be_visible()
    expect(page.locator("[data-chart=load-writes] path.failing")).to_be_hidden()
    expect(page.locator("[data-chart=load-read-latency] path.reads").first).to_be_visible()
    visitor.settings()
    page.get_by_text("Rates, capacity and balancing").click()
    expect(page.get_by_label("room in its queue")).to_have_value("10")
    page.evaluate(axe)
    assert page.evaluate(VIOLATIONS) == []
    visitor.tool("Table")
    work = page.get_by_role("table", name="Work over the last 2.5 s")
    expect(work.get_by_role("row").nth(2)).to_contain_text(refused.replace(" refused", ": Queue is full"))


def test_the_controls_change_one_thing_and_keep_the_rest(quiet: Visitor) -> None:
    """A dial keeps the traffic's client and its keys. Every control shows what the run says."""
    page = quiet.page
    quiet.say("load writes 60/s hot x 90%")
    quiet.settings()
    page.get_by_text("Rates, capacity and balancing").click()
    panel = page.locator("#load-more")
    writes = page.get_by_role("slider", name="writes")
    expect(writes).to_have_attribute("aria-valuetext", "60 a second")
    writes.press("ArrowRight")
    expect(page.locator(".rate-meter.writes")).to_contain_text("70 writes")
    expect(panel.get_by_label("keys").first).to_have_value(" hot x 90%")
    expect(panel).to_contain_text("Followers fall behind")
    quiet.press("Apply writes at once")
    expect(quiet.button("Apply writes at once")).to_be_hidden()
    panel.get_by_label("capacity of a node").select_option("100/s")
    expect(page.locator(".work:not(.unlimited)")).to_have_count(3)
    quiet.press("Slow C down")
    expect(quiet.button("Speed C up")).to_be_visible()
    quiet.press("Burst")
    expect(page.locator(".rate-meter.writes")).to_contain_text("210 writes")
    writes.press("Home")
    expect(quiet.button("Burst")).to_be_disabled()


def test_one_client_gets_its_own_route(quiet: Visitor) -> None:
    """Only a client that reads in the background has the choice."""
    page = quiet.page
    quiet.say("load reads 2/s by 2")
    quiet.settings()
    page.get_by_text("Rates, capacity and balancing").click()
    answered = len(quiet.wire.answers_to("press"))
    page.get_by_label("client 2’s go to").select_option("nearest")
    page.get_by_label("Clients find the leader by").select_option("proxy")
    expect(page.get_by_label("client 1’s go to")).to_be_hidden()
    until(page, lambda: len(quiet.wire.answers_to("press")) >= answered + 2)
    state = quiet.state()
    assert state["clients"]["2"]["load_commands"]["read"] == "load reads 2/s from nearest by 2"
    assert state["settings"]["discovery"] == "proxy"


def test_an_overload_is_relieved_by_shards_and_comes_back_with_a_hot_key(page: Page) -> None:
    """Each press waits for the measurement before it, so the card ends up with a row for each."""
    visitor = Visitor(page).open()
    page.locator("#narration-text").evaluate(
        """(line) => {
          window.told = [];
          new MutationObserver(() => told.push(line.textContent)).observe(line, { childList: true });
        }"""
    )
    page.locator("#scenarios").click()
    page.get_by_role("menuitem", name="Overload the leader").click()
    expect(page.locator(".work[data-log=A]")).to_contain_text("refused", timeout=SLOW_MS)
    expect(page.locator("#verdicts")).to_have_text("✗ Writes are refused", timeout=SLOW_MS)
    assert "The setting" not in page.evaluate("told.join()")
    card = page.locator(".load-card")
    for label in ("Add a shard and 3 nodes", "Add a shard and 3 nodes", "Make one key hot"):
        card.get_by_role("button", name=label).click(timeout=SLOW_MS)
        expect(card.locator("li[aria-current]")).to_contain_text("measuring")
    expect(page.get_by_text("One key lives in one shard").first).to_be_visible(timeout=SLOW_MS)
    visitor.hold()
    served = [int(each.removesuffix("/s")) for each in card.locator("li b").all_inner_texts()]
    assert served == pytest.approx([50, 100, 120, 60], rel=0.1)
    expect(page.locator(".map-part.hot")).to_have_count(1)
    visitor.press("Stop the traffic")
    expect(page.locator("#tries")).to_be_visible()


@pytest.mark.parametrize("size", [(1280, 585), (390, 664)])
def test_the_timeline_is_the_chart_and_leads_to_an_old_loss(page: Page, axe: str, size: tuple) -> None:
    """The run is so long that the page starts without the steps of its loss."""
    page.set_viewport_size({"width": size[0], "height": size[1]})
    settings = "replication:async,send-delay:600ms,outstanding:none,arrivals:regular,client-latency:1ms"
    script = "0:load+writes+6/s;0:load+reads+30/s+by+2;20000:kill+A;30000:restart+A"
    Visitor(page).open(f"/play?v=1&set={settings}&do={script}&end=90000&look=90000")
    flag, time, bar = (
        page.locator("#costs text", has_text="lost"),
        page.locator("#time"),
        page.locator(".bar"),
    )
    expect(time).to_have_text("90.00 s", timeout=SLOW_MS)
    expect(page.locator("#every-mode")).to_be_in_viewport(ratio=1)
    page.evaluate(axe)
    assert page.evaluate(VIOLATIONS) == []
    box, place = bar.bounding_box(), flag.bounding_box()
    assert place
    x, y = place["x"] + place["width"] / 2, place["y"] + place["height"] / 2
    page.mouse.click(x, y)
    expect(time).to_have_text(re.compile(r"^19\."))
    expect(page.locator(".stage")).to_have_attribute("data-past", "The past", timeout=SLOW_MS)
    page.keyboard.press("Escape")
    page.keyboard.press("]")
    expect(page.locator(".node.dead")).to_be_visible()
    assert (bar.bounding_box(), flag.bounding_box()) == (box, place)
    page.mouse.move(x + 60, y)
    page.mouse.down()
    page.mouse.move(x, y, steps=3)
    page.mouse.up()  # A drag that ends on the flag doesn't press it.
    expect(time).to_have_text(re.compile(r"^1[0-8]\."))
    page.get_by_role("button", name="Back to now").click()
    expect(time).to_have_text("90.00 s")
    for key in ("PageDown", "Enter"):
        page.get_by_role("group", name="What clients got").press(key)
    expect(time).to_have_text(re.compile(r"^19\."))


def test_the_recipe_is_in_sight_on_a_phone_and_keeps_the_choice_of_readers(page: Page) -> None:
    page.set_viewport_size({"width": 390, "height": 664})
    visitor = Visitor(page).open("/play#share-the-reads")
    expect(page.locator(".client-bar")).to_be_visible()
    expect(page.locator("#diagram .client:not(.client-bar):visible")).to_have_count(0)
    # On a busy machine, a banner says that the run is slowed, and that moves the picture.
    page.locator("#banner").evaluate("(banner) => banner.style.display = 'none'")
    box = page.locator("#diagram").bounding_box()
    for label in ("Read from all nodes", "Add a follower", "Kill C", "Stop the traffic"):
        button = page.locator(".load-card").get_by_role("button", name=label)
        expect(button).to_be_in_viewport(ratio=0.99, timeout=SLOW_MS)
        assert page.locator("#diagram").bounding_box() == box
        button.click()
        visitor.settle()  # The card turns a press away until the last one has been answered.
    expect(page.locator("#tries")).to_be_visible()
    expect(page.locator(".dial")).to_have_count(0)
    expect(visitor.verb("read")).to_have_text("Read x from B")


@pytest.mark.parametrize("size", [(1280, 585), (390, 664)], ids=str)
def test_every_step_of_share_the_reads_fits_in_the_card(page: Page, size: tuple[int, int]) -> None:
    page.set_viewport_size({"width": size[0], "height": size[1]})
    visitor, card = Visitor(page).open("/play#share-the-reads"), page.locator("#card")
    for label in ("from all nodes", "Add a follower", "Kill C", "Swap reads", "Bring C back", "Add a shard"):
        button = card.get_by_role("button", name=label)
        expect(button).to_be_in_viewport(ratio=0.99, timeout=SLOW_MS)
        assert card.evaluate("card => card.scrollHeight <= card.clientHeight"), label
        button.click()
    expect(card).to_contain_text("shards share the writes", timeout=SLOW_MS)
    assert len(visitor.wire.answers_to("press")) == 7
    visitor.press("Stop the traffic")


def test_a_recipe_with_a_page_opens_it_and_back_returns_to_the_paused_run(page: Page) -> None:
    visitor = Visitor(page).open("/play?system=postgresql")
    expect(page.locator("#diagram")).to_contain_text("primary", ignore_case=True)
    page.get_by_role("button", name="Sync or async?").click()
    page.wait_for_url("**/compare?table=postgresql")
    page.go_back()
    expect(visitor.button("Play")).to_be_visible()


@pytest.mark.parametrize("way", ["pointer", "touch", "keys"])
def test_one_turn_of_a_dial_is_one_undo(chromium: Browser, server: Server, way: str) -> None:
    with new_context(chromium, base_url=server.url, has_touch=way == "touch") as context:
        page = context.new_page()
        visitor = Visitor(page).open("/play?v=1&set=capacity:20/s&do=0:load+reads+10/s+by+2&end=900&look=900")
        dial, shown = page.get_by_role("slider", name="Reads a second"), page.locator("#diagram")
        expect(dial).to_have_value("10")
        box, session = dial.bounding_box(), context.new_cdp_session(page)

        def point(phase: int, part: float) -> None:
            at = {"x": box["x"] + part * box["width"], "y": box["y"] + box["height"] / 2}
            if way == "touch":
                kind = ("touchStart", "touchMove", "touchEnd")[phase]
                session.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": [at][: 2 - phase]})
            else:
                page.mouse.move(**at)
                (page.mouse.down, lambda: None, page.mouse.up)[phase]()

        if way == "keys":
            dial.press("End")
        else:
            point(0, 0.14)
            for part in (0.4, 0.7, 1):
                before = dial.input_value()
                point(1, part)
                expect(dial).not_to_have_value(before)
                expect(shown).to_contain_text(f"Sending {dial.input_value()} reads")
            point(2, 1)
        expect(shown).to_contain_text("100 reads")
        page.locator("#undo").click()
        expect(dial).to_have_value("10")
        visitor.hold()


def test_reads_from_all_nodes_begin_with_a_follower_and_skip_a_dead_one(page: Page) -> None:
    visitor = Visitor(page).open()
    page.get_by_role("radio", name="All nodes").check()
    expect(visitor.verb("read")).to_have_text("Read x from B")
    visitor.verb("read").click()
    expect(visitor.verb("read")).to_have_text("Read x from C")
    visitor.say("kill C")
    expect(visitor.verb("read")).to_have_text("Read x from A")


def test_the_top_row_is_one_line_in_every_system(page: Page) -> None:
    for system in SYSTEMS:
        page.goto(f"/play?v=1&system={system}&end=100&look=100")
        page.wait_for_url("**/play")
        expect(page.locator("#setup .parameter")).to_have_count(0 if system == "textbook" else 2)
        expect(page.locator("#reads-choice [value=leader]")).to_be_checked()
        for width in (1280, 1366):
            page.set_viewport_size({"width": width, "height": 657})
            assert page.locator("#setup").bounding_box()["height"] < 70, (system, width)


FIGURES = """() => {
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const found = [];
  while (texts.nextNode()) {
    const { width, top } = texts.currentNode.parentElement.getBoundingClientRect();
    if (width > 1 && top < innerHeight && texts.currentNode.parentElement.checkVisibility({ visibilityProperty: true }))
      found.push(...(texts.currentNode.data.match(/\\d[\\d.,]*/g) ?? []));
  }
  return found;
}"""
DARK_BUTTONS = """() => [...document.querySelectorAll(".button")]
  .filter((each) => each.checkVisibility() && getComputedStyle(each).backgroundColor.match(/\\d+/)[0] < 80)
  .filter((each) => !getComputedStyle(each).backgroundColor.startsWith("rgba"))
  .map((each) => each.textContent.trim())"""


@pytest.mark.smoke
@pytest.mark.parametrize("size", [(1366, 657), (390, 664)], ids=str)
def test_a_stalled_cluster_shows_its_pile_and_one_way_out(page: Page, size: tuple[int, int]) -> None:
    page.set_viewport_size({"width": size[0], "height": size[1]})
    Visitor(page).open(TRAFFIC["stalled"])
    expect(page.locator(".write-mark.short[data-node=A]")).to_contain_text("OKs wait for C")
    expect(page.locator(".rate-meter.short")).to_contain_text("0 of 6 writes")
    expect(page.get_by_role("button", name="Bring C back")).to_be_in_viewport(ratio=0.99)
    assert page.evaluate(DARK_BUTTONS) == ["Bring C back"]
    figures = page.evaluate(FIGURES)
    assert len(figures) <= 24, figures


def test_you_appear_with_your_first_request_and_only_your_stale_read_is_news(page: Page) -> None:
    visitor = Visitor(page).open(TRAFFIC["healthy"])
    boxes = page.locator("#diagram .client:not(.client-bar):visible")
    expect(page.locator(".rate-meter.reads")).to_contain_text("% stale")
    expect(page.locator("#verdicts")).to_have_text("✓ Nothing lost")
    expect(boxes).to_have_count(0)
    visitor.say("cut A C", "write x 77", "read x from C")
    expect(boxes).to_have_count(1)
