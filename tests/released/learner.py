"""Use a release's pages as a learner would, so that they write their own storage."""

from __future__ import annotations

import json
import re
import time
from itertools import cycle
from typing import Any

from playwright.sync_api import Page, expect

from tests.released.browser_checks import CASE, open_cluster, open_events, open_help
from tests.released.client import Client, Tab
from tests.released.demos import order_of
from tests.released.library import Document, Documents
from tests.released.mirror import records_of
from tests.released.own_work import work
from tests.released.recipe import OWN_ORDER
from tests.released.rooms import play, take_step
from tests.support.browser.editor import WAIT_MS, open_file, press, press_in_file_menu, titles
from tests.support.browser.learner import Learner, explain, slide_to_answer
from tests.support.browser.visitor import until

WHOLE_LESSONS = 3
"""The learner finishes this many lessons. One step of each other lesson is enough to store its revision."""


def study(page: Page, url: str, library: Documents, demo: str) -> dict[str, Any]:
    """Use every page that stores something, and make every choice. Return what was stored."""
    choose(page)
    cookies = {each["name"]: each["value"] for each in page.context.cookies()}
    client = Client(url, cookies.pop("room"))
    for place, name in enumerate(library.folders["lessons"]):
        take_lesson(page, client, library, f"/lessons/{name}", is_whole=place < WHOLE_LESSONS)
    take_lesson(page, client, library, "/interview/sync-or-async", is_whole=True)
    solve_challenge(page, client)
    drill(page)
    rate_follow_ups(page)
    take_case(page, library.cases[CASE.rpartition("/")[2]])
    link = draft_lectures(page, demo)
    own = work(page)
    await_copy(page, client)
    return {
        **own,
        "at_seconds": int(time.time()),
        "visitor": client.cookie,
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
        for label, wish in {"Time a day": "90", "Level": "senior", "Stack": "kafka"}.items():
            page.locator("#plan-form").get_by_label(label).select_option(wish)
        page.get_by_label("My interview is in").press("Enter")
        page.locator("#to-drill").click()
        page.get_by_role("button", name=re.compile("(That’s|Check) my answer")).click()
        page.get_by_role("checkbox").first.check()
        return
    page.locator("#drill-start").click()  # The first releases had the drill beside the list.
    page.get_by_role("button", name="Done", exact=True).click()
    page.locator("#drill-item").get_by_role("checkbox").first.check()
    page.locator("#drill-item .rubric").get_by_role("button").click()


def rate_follow_ups(page: Page) -> None:
    """Miss the follow-up of the author's own question, and have one of ours."""
    for question, rating in (("my-question", "I missed it"), ("sync-or-async", "I had it")):
        Learner(page).open(f"/interview/{question}?step=answer&at=compare")
        for name in ("Take a follow-up", "Show a strong answer", rating):
            press(page, name)
        page.wait_for_url(lambda url, question=question: f"/{question}?" not in url)


def take_case(page: Page, case: Document) -> None:
    """Give a reason for each choice of a design, skip to the debrief, and choose a level for each skill."""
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


def draft_lectures(page: Page, demo: str) -> str:
    """Begin a draft, and open a demo and a running order as two more. Return the link to the last."""
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    page.goto("/teach/new", wait_until="networkidle")
    page.get_by_placeholder("Untitled lecture").fill("Only a <title>")
    open_file(page, order_of({"scenario_file": demo}).encode())
    expect(page.locator(".run-panel .sentence").first).to_be_visible(timeout=WAIT_MS)
    open_file(page, OWN_ORDER.encode())
    expect(titles(page).nth(1)).to_be_visible()
    press_in_file_menu(page, "Copy a link")
    until(page, lambda: page.evaluate("navigator.clipboard.readText()"))
    return "/teach/" + page.evaluate("navigator.clipboard.readText()").partition("/teach/")[2]


def await_copy(page: Page, client: Client) -> None:
    """Wait until the server's copy has every row of the progress and every draft."""

    def is_copied() -> bool:
        local, records = page.evaluate("({ ...localStorage })"), records_of(client)
        tables = {name: rows for name, rows in json.loads(local["progress"]).items() if name != "version"}
        own = {f"progress/{name}/{key}": row for name, rows in tables.items() for key, row in rows.items()}
        own |= {name: json.loads(text) for name, text in local.items() if name.startswith("lecture-drafts")}
        is_confirmed = not json.loads(local["mirror"])["sent"]
        return is_confirmed and all(json.loads(records.get(name, "0")) == each for name, each in own.items())

    page.goto("/lessons")
    until(page, is_copied)


def save_progress(page: Page) -> str:
    """Return the progress file that the list of lessons offers."""
    page.goto("/lessons")
    expect(page.locator("[data-entry][data-state]").first).to_be_attached()
    with page.expect_download() as download:
        page.locator("#export").dispatch_event("click")  # The button may be in a closed section.
    return download.value.path().read_text("utf-8")
