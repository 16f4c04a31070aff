"""Short tours of each kind of page, for the checks of sight and for the gallery."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from playwright.sync_api import Page, expect

from tests.support.browser import sight
from tests.support.browser.hall import BET, Console
from tests.support.browser.lab import LabPage
from tests.support.browser.learner import LONG_MS, Learner
from tests.support.browser.visitor import SLOWLY, Visitor, hurry

Tour = Callable[[Page], Iterator[str]]
"""A function that takes a page through some states, and yields the name of each."""


def visit(path: str) -> Tour:
    def tour(page: Page) -> Iterator[str]:
        page.goto(path, wait_until="networkidle")
        yield path

    return tour


def home(page: Page) -> Iterator[str]:
    visitor = Visitor(page).open("/")
    yield "start"
    visitor.press("Write x=2")
    expect(page.locator("#asks")).to_contain_text("loses power")
    yield "written"


def playground(page: Page) -> Iterator[str]:
    visitor = Visitor(page).open()
    visitor.hold()
    yield "start"
    visitor.do("split")
    visitor.press("Choose the sides")
    expect(page.locator(".sides")).to_be_visible()
    yield "split"


def panels(page: Page) -> Iterator[str]:
    visitor = Visitor(page).open()
    visitor.begin_at_end_of("async-loss")
    visitor.options("write")
    yield "options"
    page.keyboard.press("Escape")
    visitor.settings()
    yield "settings"
    page.locator("#more-settings").click()
    for name in ("Logs", "Requests"):
        expect(visitor.dock(name).locator(".dock-body > *").first).to_be_visible()
        yield name
    for name in ("share", "help"):
        page.locator(f"#open-{name}").dispatch_event("click")
        expect(page.locator(f"dialog.{name}")).to_be_visible()
        yield name
        page.keyboard.press("Escape")


def prediction(page: Page) -> Iterator[str]:
    learner = Learner(page).open("/lessons/one-writer?step=bet")
    learner.answer(learner.step.locator(".predict"))
    yield "chosen"


def verdict(page: Page) -> Iterator[str]:
    learner = Learner(page).open("/lessons/one-writer?step=bet")
    learner.answer(learner.step.locator(".predict"))
    hurry(page, SLOWLY)
    learner.press(learner.step.locator(".run-it"))
    expect(page.locator("#skip-film")).to_be_visible()
    learner.visitor.hold()
    yield "playing"
    page.locator("#skip-film").click()
    expect(learner.step.locator(".outcome")).to_be_visible(timeout=LONG_MS)
    yield "verdict"


def steps_of(path: str) -> Tour:
    def tour(page: Page) -> Iterator[str]:
        Learner(page).open(path)
        for step in page.locator(".step").evaluate_all("(all) => all.map((each) => each.dataset.step)"):
            Learner(page).open(f"{path}?step={step}").visitor.settle()
            yield step

    return tour


def challenge(page: Page) -> Iterator[str]:
    Visitor(page).open("/challenges/two-leaders").hold()
    yield "start"


def question(page: Page) -> Iterator[str]:
    Learner(page).open("/interview/handle-failover")
    yield "opened"
    page.get_by_role("button", name="Let me try first").click()
    yield "asked"
    page.get_by_role("button", name="Type, record or time it").click()
    page.get_by_role("textbox", name="Your answer").fill("A follower takes over.")
    page.get_by_role("button", name="Check my answer").click()
    page.get_by_role("checkbox").first.check()
    yield "compared"
    page.get_by_role("button", name="Watch the answer").click()
    hurry(page)
    expect(page.locator(".sentence-result")).not_to_be_empty(timeout=LONG_MS)
    yield "played"


def case(page: Page) -> Iterator[str]:
    page.goto("/interview/cases/ticket-shop")
    stages = page.locator(".stage-bar nav button")
    for number in range(4):
        expect(stages.nth(number)).to_have_attribute("aria-current", "step")
        yield f"stage {number}"
        page.get_by_role("button", name="Skip ahead").click()


def configuration(page: Page) -> Iterator[str]:
    page.goto("/systems/configuration")
    expect(page.locator("#look")).to_be_enabled()
    yield "empty"
    page.get_by_text("PostgreSQL with two standbys").click()
    page.locator("#look").click()
    expect(page.locator("#verdict")).to_be_focused(timeout=LONG_MS)
    yield "judged"


def lab(page: Page) -> Iterator[str]:
    opened = LabPage(page).open("/lab/wait")
    opened.press("Step back")
    opened.press("Hint 1 of 3")
    yield "broken"
    opened.press("Reference")
    yield "reference"


def vote(page: Page) -> Iterator[str]:
    console = Console(page.context, BET)
    page.goto(f"join/{console.code}")
    page.get_by_role("radio").first.check()
    expect(page.locator("#receipt")).to_contain_text("Got it")
    yield "phone"
    page.goto(console.page.url)
    page.get_by_role("button", name="Show the split").click()
    expect(page.locator("#options output").first).to_have_text("1")
    yield "console"


def download(page: Page) -> Iterator[str]:
    page.goto("teach")
    page.locator("#standard-lost-write").get_by_role("button", name="Download").click()
    expect(page.locator("dialog.download")).to_be_visible()
    yield "offered"


JOURNEYS = (
    home, playground, panels, prediction, verdict, challenge, question, case, configuration, lab, vote,
    download,
)  # fmt: skip
WITH_STEPS = ("/lessons/what-ok-promises", "/lessons/sample", "/outages/cloudflare-2020")
TOURS: dict[str, Tour] = {
    **{tour.__name__: tour for tour in JOURNEYS},
    **{path: steps_of(path) for path in WITH_STEPS},
    **{path: visit(path) for path in sight.PLAIN_PAGES},
}
