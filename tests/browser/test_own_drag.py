"""A visitor drags their own crash: by pointer, keys and finger, and on the projector."""

import pytest
from playwright.sync_api import expect

from tests.support.browser import dragging
from tests.support.browser.dragging import LOST, centre_of, expect_outcome
from tests.support.browser.learner import LONG_MS
from tests.support.browser.visitor import Visitor, until


@pytest.mark.smoke
def test_the_card_leads_to_a_drag(page):
    dragging.test_the_card_leads_to_a_drag_that_paints_the_band_and_can_be_undone(page)


@pytest.mark.parametrize(
    ("handle", "link"),
    [
        ("split", "do=1000:partition+A+client+1+|+B+C;1100:write+x+2"),
        ("split", "do=1000:isolate+A;1100:write+x+2"),
        ("split", "do=1000:cut+A+B;1000:cut+A+C;1100:write+x+2"),
        ("split", "set=quorum-check:off&do=1000:partition+A+client+1+|+B+C;1100:write+x+2;20000:write+x+3"),
        ("split", "system=redis&do=1000:isolate+A;1100:write+x+2"),
        ("crash", "set=send-delay:500ms&do=1000:write+x+2;1700:kill+A"),
        ("crash", "set=send-delay:500ms&do=1000:write+x+2;1700:kill+A;1700:partition+A+|+B+C"),
        ("read", "set=send-delay:2s&do=1000:write+x+2;1700:read+x+from+C"),
    ],
)
def test_each_kind_of_command_is_moved(page, handle, link):
    visitor = Visitor(page).open(f"/play?v=1&{link}&end=60000&look=60000")
    title = page.locator("#result-title")
    expect(title).to_be_visible(timeout=LONG_MS)
    before = title.inner_text()
    page.locator("#result").get_by_role("button", name=f"Drag the {handle}").click()
    expect(page.locator("[data-dragged]")).to_be_focused()
    page.keyboard.press("End")
    until(page, lambda: visitor.wire.answers_to("move"))
    assert visitor.wire.answers_to("move")[0]["ok"]
    expect(title.filter(has_text=before, visible=True)).to_have_count(0)


def test_a_phones_card_makes_room_for_the_ring(make_context):
    page = make_context(viewport={"width": 390, "height": 664}, has_touch=True).new_page()
    visitor = Visitor(page).open(f"/play?{LOST}")
    visitor.press("Details")
    page.locator("#drag-result").tap()
    expect(page.locator("[data-dragged]")).to_be_focused()
    ring = page.locator("[data-stroke=handle]").bounding_box()
    assert ring["y"] + ring["height"] <= page.locator("#card").bounding_box()["y"]


def test_the_branch_menu_follows_a_second_drag(quiet):
    page = quiet.page
    quiet.play()
    for command, selector in (
        ("write x 1", ".answer"),
        ("write x 2", ".cell:has-text('x=2')"),
        ("kill A", ".dead"),
    ):
        quiet.command(command)
        expect(page.locator(f"#diagram {selector}").first).to_be_attached()
    quiet.hold()
    quiet.inspect()
    page.keyboard.press("s")
    page.locator("#diagram").get_by_role("button", name="Drag the crash").press("Enter")
    expect(page.locator("[data-dragged]")).to_be_focused(timeout=LONG_MS)
    for key, branch in (("Home", "2"), ("ArrowRight", "3")):
        page.keyboard.press(key)
        expect(page.locator("#branches")).to_have_value(branch)


def test_a_command_ends_the_drag(page):
    page.goto(f"/play?{LOST}&picture=space-time")
    page.locator("#diagram").get_by_role("button", name="Drag the crash").press("ArrowRight", timeout=LONG_MS)
    expect(page.locator("[data-dragged]")).to_be_focused(timeout=LONG_MS)
    page.locator("[data-verb=restart]").click()
    expect(page.locator(".space-time:not([data-dragged])")).to_contain_text("restarts")


@pytest.mark.parametrize(("first", "outcome"), [("0:write+x+1;", "x=1 was never"), ("", "before your crash")])
def test_a_crash_without_a_write_of_ones_own_is_taken_where_it_is(page, first, outcome):
    page.goto(f"/play?v=1&do={first}3000:kill+A&end=15000&look=15000&picture=space-time")
    ring = page.locator(".drag-grips button")
    ring.click(trial=True, timeout=LONG_MS)
    start = centre_of(ring)
    page.mouse.move(start["x"] + 10, start["y"])
    page.mouse.down()
    expect(page.locator("[data-dragged]")).to_be_focused(timeout=LONG_MS)
    assert centre_of(page.locator("[data-stroke=handle]")) == pytest.approx(start, abs=2)
    page.keyboard.press("Home")
    expect_outcome(page, outcome)


def test_the_projector_leaves_its_keys_to_the_drag(page):
    page.goto(f"/play?present=live&{LOST}&picture=space-time")
    page.get_by_role("button", name="Drag the crash").press("Enter", timeout=LONG_MS)
    expect(page.locator("[data-dragged]")).to_be_focused(timeout=LONG_MS)
    for _ in range(10):
        page.keyboard.press("ArrowRight")
    expect(page.locator(".picture-caption").last).to_contain_text("it has x=2", timeout=LONG_MS)
    page.keyboard.press("Escape")
    expect(page.locator(".wall .space-time:not([data-dragged])")).to_contain_text("survived")


@pytest.mark.parametrize("query", ["", "present=live&"])
def test_a_finger_takes_the_ring_and_the_outcome_stays_in_sight(make_context, query):
    size = {"width": 1024, "height": 768} if query else {"width": 390, "height": 664}
    page = make_context(viewport=size, has_touch=True).new_page()
    page.goto(f"/play?{query}{LOST}&picture=space-time")
    ring, touch = page.locator(".drag-grips button"), page.context.new_cdp_session(page)
    ring.click(trial=True, timeout=LONG_MS)
    start = centre_of(ring)
    touch.send("Input.dispatchTouchEvent", {"type": "touchStart", "touchPoints": [start]})
    expect_outcome(page, "is lost")
    for x in (start["x"] + 30, size["width"] - 40):
        touch.send("Input.dispatchTouchEvent", {"type": "touchMove", "touchPoints": [{**start, "x": x}]})
    expect(page.locator(".space-time text", has_text="survived")).to_be_in_viewport(timeout=LONG_MS)
    touch.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})
    expect(page.locator("#narration, .picture-caption").last).to_contain_text("it has x=2", timeout=LONG_MS)
