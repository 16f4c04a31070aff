"""Use a release's pages as a learner would, so that they write their own storage."""

from __future__ import annotations

import re
import time
from itertools import cycle
from typing import Any

from playwright.sync_api import FilePayload, Page, expect

from tests.released.browser_checks import CASE, open_cluster, open_events, open_help
from tests.released.client import Client, Tab
from tests.released.library import Documents
from tests.released.own_work import work
from tests.released.recipe import OWN_ORDER
from tests.released.rooms import play, take_step
from tests.support.browser.editor import press_in_file_menu
from tests.support.browser.learner import explain, slide_to_answer
from tests.support.browser.visitor import until

WHOLE_LESSONS = 3
"""The learner finishes this many lessons. One step of each other lesson is enough to store its revision."""


def study(page: Page, url: str, library: Documents) -> dict[str, Any]:
    """Use every page that stores something, and make every choice. Return what was stored."""
    choose(page)
    cookies = {each["name"]: each["value"] for each in page.context.cookies()}
    client = Client(url, cookies.pop("room"))
    for place, name in enumerate(library.folders["lessons"]):
        take_lesson(page, client, library, f"/lessons/{name}", is_whole=place < WHOLE_LESSONS)
    take_lesson(page, client, library, "/interview/sync-or-async", is_whole=True)
    solve_challenge(page, client)
    drill(page)
    take_case(page)
    link = draft_lecture(page)
    own = work(page)
    return {
        **own,
        "at_seconds": int(time.time()),
        "cookies": cookies,
        "local": page.evaluate("({ ...localStorage })"),
        "session": page.evaluate("({ ...sessionStorage })"),
        "link to a draft": link,
    }


def choose(page: Page) -> None:
    """Switch to the dark theme, make the dock taller and turn the shortcuts off."""
    open_cluster(page, "/play")
    page.locator("#switch-theme").dispatch_event("click")  # The button may be in the menu.
    open_events(page)
    page.locator(".dock-handle").press("PageUp")
    open_help(page)
    page.get_by_role("dialog").get_by_role("checkbox").uncheck()


def open_lesson(page: Page, client: Client, address: str) -> Tab:
    """Open a lesson's page, and return a second tab on its room. The page stores what that tab achieves."""
    page.goto(address)
    # A step with a poster draws no diagram until something is played.
    expect(page.locator("body[data-connection=open] #lesson-body")).to_be_visible()
    tab = Tab(client, "lesson")
    tab.until(lambda keyframe: keyframe["lesson"] and address.endswith(f"/{keyframe['lesson']['id']}"))
    return tab


def take_lesson(page: Page, client: Client, library: Documents, address: str, *, is_whole: bool) -> None:
    """Take a lesson to its end, or until one step is done."""
    with open_lesson(page, client, address) as tab:
        lesson = library.lessons[address.rpartition("/")[2]]
        for place, step in enumerate(lesson["steps"]):
            if place:
                tab.call("lesson", action="next")
            take_step(tab, step)
            done = tab.look()["lesson"]["done"]
            if address.startswith("/lessons/"):
                shown = page.locator(".step:not([hidden])")
                expect(shown).to_have_attribute("data-step", step["id"])
                for slider in shown.locator(".drag").all():  # Only the page knows that its answer was seen.
                    slide_to_answer(slider)
                    done = [*done, step["id"]]
                if step["id"] in done and shown.locator(".reflect[data-asking]").count():
                    explain(page)
                expect(page.locator("[data-to].done")).to_have_count(
                    len(set(done) - set(lesson.get("optional", ())))
                )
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
        page.get_by_role("button", name=re.compile("(That’s|Check) my answer")).click()
        page.get_by_role("checkbox").first.check()
        return
    page.locator("#drill-start").click()  # The first releases had the drill beside the list.
    page.get_by_role("button", name="Done", exact=True).click()
    page.locator("#drill-item").get_by_role("checkbox").first.check()
    page.locator("#drill-item .rubric").get_by_role("button").click()


def take_case(page: Page) -> None:
    """Give a reason for each choice of a design, skip to the debrief, and choose a level for each skill."""
    case = page.request.get(f"{CASE}.json").json()
    page.goto(CASE)

    def answer(name: str, button: str) -> None:
        page.get_by_role("textbox").fill(f"Typed for {name}.")
        page.get_by_role("button", name=button, exact=True).click()

    answer("questions", "Go on")
    page.get_by_role("button", name=case["facts"][0]["ask"]).click()
    page.get_by_role("button", name="I know enough").click()
    for choice in case["choices"]:
        page.locator(f"[type=radio][value='{choice['options'][-1]['id']}']").check()
        answer(choice["id"], "Go on")
    page.get_by_role("button", name="Skip ahead").click()
    answer("break", "Show me")
    for _ in ("break", "probes"):
        page.get_by_role("button", name="Skip ahead").click()
    for skill, level in zip(case["skills"], cycle(("junior", "senior", "staff"))):
        page.locator(f"[name={skill['id']}][value={level}]").check()


def draft_lecture(page: Page) -> str:
    """Begin a draft, and open a running order as a second one. Return the link to that."""
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    page.goto("/teach/new", wait_until="networkidle")
    page.get_by_placeholder("Untitled lecture").fill("Only a <title>")
    file: FilePayload = {"name": "mine.yaml", "mimeType": "text/plain", "buffer": OWN_ORDER.encode()}
    page.locator("#open").set_input_files(file)
    expect(page.locator("#entries .entry-title").first).to_be_visible()
    press_in_file_menu(page, "Copy a link")
    until(page, lambda: page.evaluate("navigator.clipboard.readText()"))
    return "/teach/" + page.evaluate("navigator.clipboard.readText()").partition("/teach/")[2]


def save_progress(page: Page) -> str:
    """Return the progress file that the list of lessons offers."""
    page.goto("/lessons")
    expect(page.locator("[data-entry][data-state]").first).to_be_attached()
    with page.expect_download() as download:
        page.locator("#export").dispatch_event("click")  # The button may be in a closed section.
    return download.value.path().read_text("utf-8")
