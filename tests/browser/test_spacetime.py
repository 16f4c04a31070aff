"""The space-time figure on the stage: dragged in a lesson, as a result, in links, files and slides."""

import re
from xml.etree import ElementTree

import pytest
from playwright.sync_api import expect

from tests.support.browser.dragging import centre_of
from tests.support.browser.learner import LONG_MS, read_on
from tests.support.browser.visitor import hurry

CRASH = "/lessons/lost-after-ok?step=timing"
LOST = "v=1&do=1000:cut+A+followers;1100:write+x+2;2000:kill+A&end=15000"


def figure_of(page, address, write="x=2"):
    page.goto(address)
    figure = page.locator(".space-time")
    expect(figure).to_contain_text(write, timeout=LONG_MS)
    return figure


def expect_outcomes(figure, *outcomes):
    headlines = figure.locator("text", has_text=re.compile("^x=2 (got|was)"))
    expect(headlines).to_have_text([re.compile(f"{each}$") for each in outcomes])


def test_a_crash_loses_the_write_exactly_where_it_is_shaded(page):
    figure = figure_of(page, CRASH)
    shade, handles = figure.locator("[data-stroke=shade]"), figure.locator("[data-stroke=handle]")
    expect_outcomes(figure, "survived", "survived")
    is_lost_at, widths = {}, []
    for place in range(12, -1, -1):
        figure.press("ArrowLeft")
        expect(figure).to_have_attribute("aria-valuenow", str(place))
        (x,) = {centre_of(each)["x"] for each in handles.all()}
        is_lost_at[x] = "is lost" in figure.text_content()
        widths.append(shade.bounding_box()["width"] if shade.count() else 0)
        if place == 10:
            expect_outcomes(figure, "an OK, and survived", "no OK, but survived")
    assert widths[:4] == [0] * 4
    assert widths[4:11] == sorted(set(widths[4:11])), "Each losing run adds to the band."
    box = shade.bounding_box()  # It fails if the synchronous figure has one too.
    assert all((box["x"] < x < box["x"] + box["width"]) == is_lost for x, is_lost in is_lost_at.items())
    expect_outcomes(figure, "never acknowledged", "never acknowledged")
    page.mouse.move(**centre_of(handles.first))
    page.mouse.down()
    page.mouse.move(**centre_of(shade), steps=3)
    expect_outcomes(figure, "is lost", "never acknowledged")
    page.mouse.up()
    read_on(page)
    page.locator("#go-on").click()
    expect(page.locator("#diagram .node").first).to_be_visible()


@pytest.mark.parametrize("address", [CRASH, "/interview/sync-or-async?step=moment"])
def test_a_finger_drags_the_crash(make_context, address):
    page = make_context(viewport={"width": 390, "height": 664}, has_touch=True).new_page()
    figure, touch = figure_of(page, address), page.context.new_cdp_session(page)
    start = centre_of(figure.locator("[data-stroke=handle]").first)
    for kind, point in (("touchStart", start), ("touchMove", {**start, "x": 125})):
        touch.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": [point]})
    expect_outcomes(figure, "is lost", "never acknowledged")
    says = page.locator(".drag-now:visible")
    expect(says).to_be_in_viewport(ratio=1)
    box = says.bounding_box()
    assert box["y"] + box["height"] < page.locator("#go-on").bounding_box()["y"]


def test_the_stale_stretch_begins_at_the_ok(page):
    figure = figure_of(page, "/lessons/my-own-write?step=moment", "posts=8")
    figure.press("Home")
    expect(figure).to_have_attribute("aria-valuetext", re.compile(r"reads 0\ss after"))
    # Both are measured in one call, because a new drawing replaces their elements.
    gap = figure.evaluate("""(figure) => {
      const boxOf = (selector) => figure.querySelector(selector).getBoundingClientRect();
      const ok = boxOf("[data-shape=arrow][data-ink=good] [data-stroke=head]");
      return boxOf("[data-stroke=shade]").left - ok.right;
    }""")
    assert abs(gap) < 4


def test_a_result_waits_for_the_prediction(page):
    page.goto("/lessons/my-own-write?step=sticky")
    expect(page.locator("#diagram .node").first).to_be_visible()
    expect(page.locator(".space-time")).to_have_count(0)
    page.locator("[data-item=own] button").click()
    hurry(page)
    events = page.get_by_role("list", name="Events, in order")
    expect(events).to_contain_text(re.compile("token 2.*the read waits.*C to Ann: posts=8"), timeout=LONG_MS)
    page.locator("[data-half=cluster]").click()
    expect(page.locator("#diagram .node").first).to_be_visible()


def test_links_frames_and_files_keep_the_figure(page):
    expect_outcomes(figure_of(page, f"/play?{LOST}&look=15000&picture=space-time"), "is lost")
    page.reload()
    expect_outcomes(page.locator(".space-time"), "is lost")
    page.get_by_role("button", name="Share").click()
    expect(page.get_by_label("Link to this run")).to_have_value(re.compile("&picture=space-time$"))
    with page.expect_download() as saved:
        page.get_by_text("Files for other tools").click()
        page.get_by_role("button", name="Picture (SVG)").click()
    assert "A crashes" in ElementTree.parse(saved.value.path()).getroot().itertext()
    for size in ("desk", "wall"):
        expect_outcomes(
            figure_of(page, f"/embed?{LOST}&look=15000&picture=space-time&size={size}"), "is lost"
        )


def test_a_failover_opens_by_pointer_and_by_keyboard(page):
    figure = figure_of(page, f"/play?{LOST}&look=15000&picture=space-time")
    toggle = page.get_by_role("button", name="Messages of the failover")
    expect(toggle).to_have_attribute("aria-expanded", "false")
    expect(figure).not_to_contain_text("RequestVote")
    page.mouse.click(**centre_of(figure.locator("[data-shape=failover]")))
    expect(figure).to_contain_text("RequestVote")
    expect(toggle).to_have_attribute("aria-expanded", "true")
    toggle.press("Space")
    expect(figure).not_to_contain_text("RequestVote")
    expect(toggle).to_be_focused()


def test_any_slide_of_a_run_has_a_figure(page):
    page.goto("/lessons/my-own-write?present&step=sticky")
    expect(page.locator(".wall .node").first).to_be_visible(timeout=LONG_MS)
    page.keyboard.press("s")
    expect(page.locator(".wall .space-time")).to_contain_text("write posts=8")
    page.keyboard.press("s")
    expect(page.locator(".wall .node").first).to_be_visible()
