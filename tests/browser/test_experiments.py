"""The experiments page: drawing a curve, running, cancelling and saving."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import MakeContext
from tests.support.browser.looks import NOT_THERE, VIOLATIONS, sideways


def open_sample(page: Page) -> list[dict[str, float]]:
    """Open the sample experiment. Return the two ends of a straight line from 0 to the top of its chart."""
    page.goto("/experiments/distance")
    expect(page.locator(".plot-dots")).to_be_attached()
    box = page.locator("#plot .grid").bounding_box()
    return [{"x": box["x"], "y": box["y"] + box["height"]}, {"x": box["x"] + box["width"], "y": box["y"]}]


def prediction(page: Page) -> list[float]:
    """Return the heights of the learner's points."""
    return [float(each.get_attribute("aria-valuenow")) for each in page.get_by_role("slider").all()]


def save(page: Page, kind: str) -> bytes:
    """Press a button that saves a file, and return the file."""
    with page.expect_download() as download:
        page.get_by_role("button", name=f"Save {kind}").click()
    return Path(download.value.path()).read_bytes()


@pytest.mark.smoke
def test_draw_run_cancel_continue_and_save(page: Page) -> None:
    """Nothing gives the answer away before the run, and a cancelled run keeps what it has measured."""
    start, end = open_sample(page)
    run, status = page.locator("#run"), page.locator("#status")
    given = page.locator("#plot text", has_text="ms").last.text_content() or ""
    run.click()
    expect(status).to_contain_text("Draw your prediction")
    page.mouse.move(**start)
    page.mouse.down()
    page.mouse.move(**end)
    page.mouse.up()
    assert prediction(page) == pytest.approx([500, 1000], abs=10)
    expect(page.locator(".plot-theory")).to_have_count(0)
    expect(page.get_by_text("Distance counts twice.")).to_be_hidden()
    held = []
    page.route(re.compile(r"json\?runs=3"), lambda route: route.continue_() if held else held.append(route))
    with page.expect_request(re.compile("runs=3")):
        run.click()
    page.get_by_role("button", name="Cancel").click()
    expect(status).to_have_text("Cancelled after 2 of 6 runs.")
    held[0].abort("aborted")
    assert len(save(page, "CSV").splitlines()) == 3
    page.get_by_role("button", name="Continue").click()
    expect(status).to_contain_text("Your biggest miss was at 300 ms away")
    expect(page.get_by_text("Distance counts twice.")).to_be_visible()
    expect(page.locator("#figures td").first).to_have_text(given.split()[0])
    expect(page.locator("#plot")).to_contain_text("Range over seedsTheory")
    expect(page.get_by_role("link", name="200")).to_have_attribute("href", re.compile("client-latency:200ms"))
    assert save(page, "PNG").startswith(b"\x89PNG")
    page.get_by_role("radio", name="Read throughput").check()
    expect(page.locator(".plot-theory, .plot-expected")).to_have_count(0)


def test_touch_and_keys_draw_too(make_context: MakeContext, axe: str) -> None:
    """On a phone, a finger draws instead of scrolling, keys move each point, and everything is accessible."""
    context = make_context(viewport={"width": 390, "height": 844}, has_touch=True, color_scheme="dark")
    page = context.new_page()
    start, end = open_sample(page)
    session = context.new_cdp_session(page)
    for kind, points in (("touchStart", [start]), ("touchMove", [end]), ("touchEnd", [])):
        session.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": points})
    expect(page.locator(".plot-unset")).to_have_count(0)
    assert prediction(page) == pytest.approx([500, 1000], abs=10)
    page.evaluate(axe)
    assert page.evaluate(VIOLATIONS) == []
    page.get_by_role("slider").first.focus()
    for key in ["PageDown", "Tab", *["PageDown"] * 4, "ArrowUp", "Tab", "Enter"]:
        page.keyboard.press(key)
    expect(page.locator("#status")).to_contain_text("Well predicted.")
    assert page.evaluate(VIOLATIONS) == page.evaluate(NOT_THERE) == []
    assert sideways(page) <= 0
