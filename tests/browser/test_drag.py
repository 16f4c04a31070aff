"""A lesson's slider, by keyboard, pointer and touch."""

from __future__ import annotations

import re

from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import MakeContext
from tests.support.browser.learner import LONG_MS, read_on, slide_to_answer
from tests.support.browser.looks import sideways
from tests.support.browser.visitor import hurry

ADDRESS = "/lessons/lost-after-ok?step=moment"
RUNS = "**/drags/**"


def slider_of(page: Page) -> Locator:
    """Open the step, and return its slider once the runs are there."""
    page.goto(ADDRESS)
    expect(page.locator(".drag-cells")).to_be_visible(timeout=LONG_MS)
    return page.locator(".step:not([hidden])").get_by_role("slider")


def test_the_words_the_track_and_the_picture_follow_the_keys(page: Page) -> None:
    slider, marks, loss = (
        slider_of(page),
        page.locator(".drag-cells b"),
        page.locator(".diagram .stack-row.lost >> nth=0"),
    )
    expect(marks).to_have_text(list("✗????????"))
    expect(loss).to_be_visible()
    expect(page.locator(".step:visible .drag-why")).to_be_empty()
    page.route(RUNS, lambda route: route.abort())  # Moving it asks for nothing.
    for _ in range(5):
        slider.press("ArrowRight")
    expect(slider).to_have_attribute("aria-valuetext", re.compile(r"after 0\.5\ss\. B had all 8 orders"))
    expect(loss).to_be_hidden()
    expect(page.locator(".step:visible .drag-why")).to_contain_text("half a second")
    slider.press("ArrowLeft")
    expect(marks).to_have_text(list("✗✗✗✗✗✓???"))
    expect(page.locator(".step:visible .drag-says")).to_contain_text("1 is lost")
    expect(loss).to_be_visible()
    read_on(page)
    page.locator("#go-on").click()
    expect(slider).to_be_hidden()
    expect(loss).to_be_hidden()  # The next step has the stage again.


def test_the_chosen_run_can_be_watched(page: Page) -> None:
    slider = slider_of(page)
    slider.press("End")
    page.get_by_role("button", name="Watch this run").click()
    expect(slider).to_be_disabled()
    expect(page.locator(".diagram .node.dead")).to_have_count(0)
    hurry(page)
    expect(slider).to_be_enabled(timeout=LONG_MS)
    slider.press("Home")
    expect(page.locator(".diagram .stack-row.lost >> nth=0")).to_be_visible()


def test_a_finger_moves_it_while_the_picture_is_in_view(make_context: MakeContext) -> None:
    page = make_context(viewport={"width": 390, "height": 844}, has_touch=True).new_page()
    box = slider_of(page).bounding_box()
    assert box is not None
    touch = page.context.new_cdp_session(page)
    for kind, share in (("touchStart", 0.04), ("touchMove", 0.2), ("touchMove", 0.5)):
        point = {"x": box["x"] + share * box["width"], "y": box["y"] + box["height"] / 2}
        touch.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": [point]})
    expect(page.locator(".step:visible .drag-says")).to_contain_text("1 is lost")  # The finger is still down.
    for part in (
        ".diagram .stack-row.lost >> nth=0",
        ".step:visible .drag-says",
        ".step:visible .drag input",
    ):
        expect(page.locator(part)).to_be_in_viewport(ratio=0.9)
    assert not sideways(page)


def test_runs_that_did_not_load_can_be_asked_for_again(page: Page) -> None:
    page.route(RUNS, lambda route: route.fulfill(body="not JSON"))
    page.goto(ADDRESS)
    expect(page.locator(".step:visible .drag-says")).to_contain_text("Couldn’t load", timeout=LONG_MS)
    page.unroute(RUNS)
    page.get_by_role("button", name="Try again").click()
    expect(page.locator(".step:visible .drag-says")).to_contain_text("3 are lost", timeout=LONG_MS)


def test_a_step_only_gets_its_tick_once_the_slider_has_shown_its_answer(page: Page) -> None:
    page.goto("/lessons/elections?step=limit")
    link = page.locator("[data-to=limit]")
    expect(page.locator(".drag-cells")).to_be_visible(timeout=LONG_MS)
    page.locator("[data-to=tie]").click()
    expect(page.locator("[data-to=tie]")).to_have_attribute("aria-current", "step")
    expect(link).not_to_have_class("done")
    link.click()
    slide_to_answer(page.locator(".step:not([hidden]) .drag"))
    expect(link).to_have_class("done")
    page.reload()
    expect(link).to_have_class("done")


def test_show_the_answer_lands_on_a_good_value_between_two_failures(page: Page) -> None:
    page.goto("/lessons/new-replica?step=limit")
    expect(page.locator(".drag-cells:visible")).to_be_visible(timeout=LONG_MS)
    page.get_by_role("button", name="Show the answer").click()
    expect(page.locator(".drag-cells:visible [data-current]")).to_have_attribute("data-tone", "good")
    expect(page.locator(".drag-why:visible")).not_to_be_empty()
