"""Dragging your own crash, which has to work on the server and on a static site."""

import re

from playwright.sync_api import expect

from tests.support.browser.learner import LONG_MS
from tests.support.browser.visitor import until

LOST = "v=1&set=replication:async,send-delay:500ms&do=1000:write+x+2;1700:kill+A&end=15000&look=15000"
SHADE_WIDTHS = """(figure) =>
  [...figure.querySelectorAll("[data-stroke=shade]")].map((each) => each.getBoundingClientRect().width)"""


def centre_of(part):
    box = part.bounding_box()
    return {"x": box["x"] + box["width"] / 2, "y": box["y"] + box["height"] / 2}


def expect_outcome(page, outcome):
    expect(page.locator("[data-dragged]")).to_have_attribute(
        "aria-valuetext", re.compile(outcome), timeout=LONG_MS
    )


def test_the_card_leads_to_a_drag_that_paints_the_band_and_can_be_undone(page):
    page.goto(f"/play?{LOST}")
    page.locator("#result").get_by_role("button", name="Drag the crash").click(timeout=LONG_MS)
    expect_outcome(page, "is lost")
    figure, title = page.locator(".space-time"), page.locator("#result-title")
    start, (first_width,) = centre_of(page.locator("[data-stroke=handle]")), figure.evaluate(SHADE_WIDTHS)
    page.mouse.move(**start)
    page.mouse.down()
    page.mouse.move(start["x"] + 400, start["y"], steps=4)
    expect_outcome(page, "survived")
    expect(title).to_contain_text("lost")  # The room keeps its run until the handle is let go.
    page.mouse.up()
    expect(title).to_contain_text("survived", timeout=LONG_MS)
    page.keyboard.press("Home")
    expect_outcome(page, "never acknowledged")
    expect(page.locator("#result-title:visible", has_text="survived")).to_have_count(0, timeout=LONG_MS)
    until(page, lambda: [each > 2 * first_width for each in figure.evaluate(SHADE_WIDTHS)] == [True], LONG_MS)
    page.locator("#undo").click()
    expect(title).to_contain_text("lost", timeout=LONG_MS)
    expect(page.locator("[data-dragged]")).to_have_count(0)
