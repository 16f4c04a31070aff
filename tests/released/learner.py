"""Use a release's pages as a learner would, so that they write their own storage."""

from __future__ import annotations

import time
from typing import Any

from playwright.sync_api import Page, expect

from tests.released.browser_checks import open_cluster, open_events, open_help
from tests.released.client import Client, Tab
from tests.released.rooms import play, take_step

WHOLE_LESSONS = 3
"""The learner finishes this many lessons. One step of each other lesson is enough to store its revision."""


def study(page: Page, url: str) -> dict[str, Any]:
    """Take lessons, a question, a drill and a challenge, and make every choice. Return what was stored."""
    choose(page)
    cookies = {each["name"]: each["value"] for each in page.context.cookies()}
    client = Client(url, cookies.pop("room"))
    for place, lesson in enumerate(client.shelf("lessons")):
        take_lesson(page, client, f"/lessons/{lesson['id']}", is_whole=place < WHOLE_LESSONS)
    take_lesson(page, client, "/interview/sync-or-async", is_whole=True)
    solve_challenge(page, client)
    drill(page)
    return {
        "at_seconds": int(time.time()),
        "cookies": cookies,
        "local": page.evaluate("({ ...localStorage })"),
    }


def choose(page: Page) -> None:
    """Switch to the dark theme, make the dock taller and turn the shortcuts off."""
    open_cluster(page, "/play")
    page.locator("#switch-theme").click()
    open_events(page)
    page.locator(".dock-handle").press("PageUp")
    open_help(page)
    page.get_by_role("dialog").get_by_role("checkbox").uncheck()


def open_lesson(page: Page, client: Client, address: str) -> Tab:
    """Open a lesson's page, and return a second tab on its room. The page stores what that tab achieves."""
    open_cluster(page, address)
    expect(page.locator("#lesson-body")).to_be_visible()
    tab = Tab(client, "lesson")
    tab.until(lambda keyframe: keyframe["lesson"] and address.endswith(f"/{keyframe['lesson']['id']}"))
    return tab


def take_lesson(page: Page, client: Client, address: str, *, is_whole: bool) -> None:
    """Take a lesson to its end, or until one step is done."""
    with open_lesson(page, client, address) as tab:
        for place, step in enumerate(client.json(f"{address}.json")["steps"]):
            if place:
                tab.call("lesson", action="next")
            take_step(tab, step)
            done = tab.look()["lesson"]["done"]
            if address.startswith("/lessons/"):
                expect(page.locator("[data-to].done")).to_have_count(len(done))
            else:  # A question's page has stages instead of a list of steps.
                shown = page.locator(".step:not([hidden])")
                expect(shown).to_have_attribute("data-step", step["id"])
                expect(shown.locator(".quiz:not([data-result=right])")).to_have_count(0)
            if done and not is_whole:
                return


def solve_challenge(page: Page, client: Client) -> None:
    with open_lesson(page, client, "/challenges/two-leaders") as tab:
        tab.call("playback", action="pause")
        play(tab, "cut A B", "cut A C")
        tab.call("playback", action="play", speed=5.0)
        expect(page.locator("#reached")).to_be_visible()


def drill(page: Page) -> None:
    page.goto("/interview")
    if page.locator("#to-drill").count():
        page.get_by_label("My interview is in").press("Enter")
        page.locator("#to-drill").click()
        page.get_by_role("button", name="That’s my answer").click()
        page.get_by_role("checkbox").first.check()
        return
    page.locator("#drill-start").click()  # The first releases had the drill beside the list.
    page.get_by_role("button", name="Done", exact=True).click()
    page.locator("#drill-item").get_by_role("checkbox").first.check()
    page.locator("#drill-item .rubric").get_by_role("button").click()


def save_progress(page: Page) -> str:
    """Return the progress file that the list of lessons offers."""
    page.goto("/lessons")
    expect(page.locator("[data-entry][data-state]").first).to_be_attached()
    with page.expect_download() as download:
        page.locator("#export").dispatch_event("click")  # The button may be in a closed section.
    return download.value.path().read_text("utf-8")
