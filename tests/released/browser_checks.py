"""Observe what a program's pages make of a release's browser storage, and what its frames tell their host."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

from playwright.sync_api import Browser, FrameLocator, Page, expect

from tests.released.client import Client, Tab
from tests.released.comparing import at_least
from tests.released.corpus import read_json
from tests.released.program import Program
from tests.released.rooms import take_step
from tests.support.browser.editor import rows
from tests.support.browser.hosting import other_site
from tests.support.browser.pacing import new_context
from tests.support.browser.visitor import PATIENCE_MS, until

STORAGE_FILE = "browser/storage.json"
CASE = "/interview/cases/bank-transfers"
TWO_DAYS_SECONDS = 2 * 24 * 3600
ENTRIES = """(entries) => entries.map((entry) => ({
  ...entry.dataset,
  says: entry.querySelector('.entry-progress')?.textContent ?? '',
  bars: [...entry.querySelectorAll('.meter i')].map((bar) => bar.classList.contains('done')),
}))"""
QUESTIONS = """async (rows) => {
  const { load, summaryOf } = await import('/static/js/learner/progress.js');
  return rows.map((row) => {
    const question = JSON.parse(row.dataset.question);
    const says = row.querySelector('.entry-progress').textContent;
    const { done } = summaryOf(load(), question);
    return { entry: question.id, says, done, drill: load().drills[question.id] };
  });
}"""
"""The list of questions shows no single steps, so this asks the module that it uses."""
LISTEN = "window.heard = []; addEventListener('message', ({ data }) => heard.push(data));"


@contextmanager
def new_page(browser: Browser, url: str, **options: Any) -> Iterator[Page]:
    with new_context(browser, base_url=url, viewport={"width": 1280, "height": 800}, **options) as context:
        context.set_default_timeout(PATIENCE_MS)
        yield context.new_page()


def open_cluster(page: Page, address: str) -> None:
    page.goto(address)
    wait_for_cluster(page)


def wait_for_cluster(page: Page | FrameLocator) -> None:
    expect(page.locator("body[data-connection=open] #diagram .node").first).to_be_attached()


def open_events(page: Page) -> None:
    page.set_viewport_size(
        {"width": 900, "height": 800}
    )  # In a wider window, Inspect has no height to choose.
    # The tab may be behind Inspect. Since 0.9.0, Narration has the events.
    page.locator("#tab-events, #tab-narration").last.dispatch_event("click")


def open_help(page: Page) -> None:
    page.locator("#open-help").click()
    expect(page.get_by_role("dialog").get_by_role("checkbox")).to_be_visible()


# --- storage -------------------------------------------------------------------------------------


@contextmanager
def returning_learner(program: Program, browser: Browser, **changes: dict[str, str]) -> Iterator[Page]:
    """Return a page with the release's storage, two days after it was written.

    `changes` replaces parts of it: `local` or `cookies`."""
    stored = read_json(program.corpus.folder / STORAGE_FILE) | changes
    state = {
        "cookies": [],
        "origins": [
            {
                "origin": program.url,
                "localStorage": [{"name": name, "value": text} for name, text in stored["local"].items()],
            }
        ],
    }
    with new_page(browser, program.url, storage_state=state) as page:
        cookies = [
            {"name": name, "value": text, "url": program.url} for name, text in stored["cookies"].items()
        ]
        page.context.add_cookies(cookies)
        page.clock.set_fixed_time(stored["at_seconds"] + TWO_DAYS_SECONDS)
        yield page


def listed(page: Page, folder: str) -> list[dict[str, Any]]:
    """Open a list, and return what it shows of each entry."""
    page.goto(f"/{folder}?path=all")  # Otherwise, it has only the path that the learner last chose.
    expect(page.locator("[data-entry][data-state]").first).to_be_attached()
    return page.locator("[data-entry]").evaluate_all(ENTRIES)


def see_progress(program: Program, browser: Browser) -> dict[str, Any]:
    """Return the steps that count as done, the scores of drills, and the best scores in challenges."""
    with returning_learner(program, browser) as page:
        lessons, challenges = (listed(page, each) for each in ("lessons", "challenges"))
        page.goto("/interview")
        expect(page.locator("[data-question][data-done]").first).to_be_attached()
        questions = page.locator("[data-question]").evaluate_all(QUESTIONS)
    done = [
        f"{each['entry']}/{step}"
        for each in lessons
        for step, is_done in zip(each["steps"].split(), each["bars"], strict=False)
        if is_done
    ]
    # A step that was cut passes its mark on to its successor.
    done += [
        former
        for each in lessons
        for former, step in json.loads(each["formerly"]).items()
        if f"{each['entry']}/{step}" in done
    ]
    done += [f"{each['entry']}/{step}" for each in questions for step in each["done"]]
    begun = [each["entry"] for each in lessons + challenges if each["state"]]
    begun += [each["entry"] for each in questions if each["says"]]
    drills = {each["entry"]: each["drill"] for each in questions if each["drill"]}
    scores = {name: f"{each['score']} of {each['of']}" for name, each in drills.items()}
    assert numbers(questions, r"(\d+ of \d+) point") == scores
    return {
        "done": at_least(done),
        "begun": at_least(begun),
        "drills": scores,
        "best": numbers(challenges, r"best (\d+)"),
    }


def numbers(entries: list[dict[str, Any]], pattern: str) -> dict[str, str]:
    return {each["entry"]: found[1] for each in entries if (found := re.search(pattern, each["says"]))}


def see_reviews(program: Program, browser: Browser) -> dict[str, Any]:
    """Start the review. Return how many questions were due, and those that are stored once one is asked."""
    with returning_learner(program, browser) as page:
        page.goto("/lessons")
        says = page.locator("#review-says")
        expect(says).to_have_text(re.compile(r"^\d+ "))
        due = int(says.inner_text().split()[0])
        page.locator("#review-start").click()
        expect(page.locator("#review-item .card")).to_be_visible()
        return {"due": due, "stored": at_least(page.evaluate("JSON.parse(localStorage.progress).quizzes"))}


def see_choices(program: Program, browser: Browser) -> dict[str, Any]:
    with returning_learner(program, browser) as page:
        open_cluster(page, "/play")
        open_events(page)
        expect(page.locator(".dock-handle[aria-valuenow]")).to_be_visible()
        height = page.locator(".dock-handle").get_attribute("aria-valuenow")
        open_help(page)
        return {
            "theme": page.locator("html").get_attribute("data-theme"),
            "dock height": height,
            "shortcuts": page.get_by_role("dialog").get_by_role("checkbox").is_checked(),
        }


def see_debrief(program: Program, browser: Browser) -> dict[str, Any]:
    """Reload a tab at the debrief of a case. Return the candidate's words and levels that it shows."""
    session = json.dumps(read_json(program.corpus.folder / STORAGE_FILE)["session"])
    with returning_learner(program, browser) as page:
        page.goto("/interview")
        row = page.locator(f"[data-task='case/{CASE.rpartition('/')[2]}'] .entry-progress")
        expect(row).to_contain_text("done")
        page.evaluate(f"Object.assign(sessionStorage, {session})")
        page.goto(CASE)
        levels = page.get_by_role("radio", checked=True)
        # A new server first searches for the runs that break the design, which is slow on a busy machine.
        levels.first.wait_for(timeout=20 * PATIENCE_MS)
        return {
            "words": at_least(re.findall(r"Typed for [\w-]+", page.locator("body").text_content() or "")),
            "levels": dict(levels.evaluate_all("(all) => all.map((each) => [each.name, each.value])")),
        }


def see_drafts(program: Program, browser: Browser) -> dict[str, Any]:
    """Return the items and notes of a lecture's draft: as it was stored, and as its link has it."""

    def shown(page: Page, address: str) -> dict[str, Any]:
        page.goto(address)
        expect(page.locator("#entries .entry-title").first).to_be_visible()
        notes = []
        for row in rows(page).all():
            row.click()
            notes.append(page.get_by_label("Your notes").input_value())
        return {"items": page.locator("#entries .entry-title").count(), "notes": list(filter(None, notes))}

    link = read_json(program.corpus.folder / STORAGE_FILE)["link to a draft"]
    with returning_learner(program, browser) as own, new_page(browser, program.url) as other:
        return {"stored": shown(own, "/teach/new"), "linked": shown(other, link)}


# --- frames --------------------------------------------------------------------------------------


@contextmanager
def host_page(program: Program, browser: Browser, address: str) -> Iterator[tuple[Page, FrameLocator]]:
    """Embed an address in a page of another site, which keeps the messages that it gets in `heard`."""
    html = (
        f'<script>{LISTEN}</script><iframe src="{program.url}{address}" width="1100" height="700"></iframe>'
    )
    with other_site() as publish, new_page(browser, program.url) as page:
        page.goto(publish(html))
        frame = page.frame_locator("iframe")
        wait_for_cluster(frame)
        yield page, frame


def heard(page: Page, event: str, count: int = 1) -> list[dict[str, Any]]:
    """Wait for the first messages of one kind, and return them."""
    script = f"heard.filter(({{ event }}) => event === {json.dumps(event)})"
    until(page, lambda: len(page.evaluate(script)) >= count)
    return page.evaluate(script)[:count]


def see_lesson_frame(program: Program, browser: Browser) -> dict[str, Any]:
    """Complete a step in a frame, and return the messages about its height and that step."""
    with host_page(program, browser, "/embed/one-writer/meet") as (page, frame):
        [height] = heard(page, "height")
        expect(frame.locator("[data-to=meet][aria-current]")).to_be_attached()
        with Tab(Client(program.url, frame.locator("body").get_attribute("data-room")), "lesson") as tab:
            steps = program.library.lessons["one-writer"]["steps"]
            take_step(tab, next(step for step in steps if step["id"] == "meet"))
        [completed] = heard(page, "completed")
    return {
        "height": {**height, "height": type(height["height"]).__name__},
        "completed": {**completed, "steps": at_least(completed["steps"])},
    }


def see_cluster_frame(program: Program, browser: Browser) -> dict[str, Any]:
    """Return what a frame makes of its host's wishes, and the keys that it hands back to a slide deck.

    A host sends no messages: it speaks through the frame's address."""
    with host_page(program, browser, "/embed/async-loss?theme=dark&start=paused&look=2.5s") as (page, frame):
        expect(frame.locator("#play")).to_have_attribute("aria-label", "Play")
        with Tab(Client(program.url, frame.locator("body").get_attribute("data-room"))) as tab:
            shown = tab.until(lambda keyframe: keyframe["start"]["scenario"] == "async-loss")
        for key in ("PageDown", "PageUp"):
            frame.locator("#play").press(key)
        return {
            "theme": frame.locator("html").get_attribute("data-theme"),
            "now_us": shown["now_us"],
            "playing": shown["playing"],
            "keys": dict(zip(("PageDown", "PageUp"), heard(page, "key", 2), strict=True)),
        }


BROWSER_CHECKS: dict[str, Callable[[Program, Browser], Any]] = {
    "stored progress": see_progress,
    "due reviews": see_reviews,
    "stored choices": see_choices,
    "stored debrief": see_debrief,
    "stored drafts": see_drafts,
    "embedded lesson": see_lesson_frame,
    "embedded cluster": see_cluster_frame,
}
