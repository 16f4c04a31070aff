"""Early lesson steps hide most controls, and show them when the learner explores freely."""

from __future__ import annotations

from playwright.sync_api import Page, expect

from tests.browser.conftest import MakeContext
from tests.support.browser.learner import LONG_MS, lesson_tool
from tests.support.browser.visitor import Visitor

OTHERS = (
    "#replication-choice",
    "#failover-choice",
    "#add-node",
    "#more-settings",
    "[data-verb=kill]",
    "#split",
)


def test_a_step_hides_what_it_keeps_for_later(page: Page) -> None:
    """A step hides the controls it doesn't need until the learner explores freely."""
    visitor = Visitor(page).open("/lessons/controls")
    others = [page.locator(each) for each in OTHERS]
    expect(page.locator(".steps [aria-current]")).to_have_count(1)
    expect(visitor.verb("write")).to_be_visible()
    expect(visitor.verb("read")).to_be_visible()
    for control in others:
        expect(control).to_be_hidden()
    visitor.palette().fill("kill A")
    page.keyboard.press("Enter")
    expect(page.get_by_text("You can't use kill in this step yet.").first).to_be_visible()
    page.keyboard.press("Escape")
    expect(page.get_by_role("dialog")).to_have_count(0)
    lesson_tool(page, "Explore freely").click()
    for control in others:
        expect(control).to_be_visible()
    expect(visitor.settings().locator("#switches")).to_be_visible()
    page.get_by_role("button", name="Back to the lesson").click()
    expect(page.locator("#settings")).to_be_hidden()
    expect(visitor.verb("kill")).to_be_hidden()


def test_a_menu_leaves_out_what_is_kept(page: Page) -> None:
    """A node's menu and the drawer offer only what the step allows."""
    visitor = Visitor(page).open("/lessons/controls?step=move")
    expect(page.locator(".step[data-step=move]")).to_be_visible()
    page.locator('#diagram .grip[data-id="C"]').press("Enter")
    expect(page.get_by_role("menu").get_by_role("menuitem")).to_have_text(
        ["Read x from C", "Switch overplanned handover: it catches up first"]
    )
    page.keyboard.press("Escape")
    drawer = visitor.settings()
    drawer.locator("#load-more summary").click()
    expect(drawer.locator("select:visible")).to_have_count(1)
    expect(drawer.get_by_label("reads go to").first).to_be_enabled()


def test_what_must_not_be_broken_is_no_merit_at_the_start(page: Page) -> None:
    """A condition that must stay true isn't counted as done until the goal is reached."""
    visitor = Visitor(page).open("/lessons/controls?step=stale")
    step = page.locator('.step[data-step="stale"]')
    expect(step.locator(".tally")).to_have_text("0 of 2 done")
    expect(step.locator('[data-clause="healthy"]')).to_have_class("kept")
    visitor.say("cut A -> C", "write x 2")
    expect(page.locator("#diagram")).to_contain_text("x=2 OK")
    visitor.say("read x from C")
    expect(step.locator(".tally")).to_have_text("2 of 2 done")
    expect(step.locator('[data-clause="healthy"]')).to_have_class("held")


def test_a_step_without_a_task_shows_no_controls(page: Page) -> None:
    """A step without a task hides the controls until the learner explores freely."""
    Visitor(page).open("/lessons/controls?step=watch")
    expect(page.locator("body[data-bare]")).to_be_attached()
    expect(page.locator("#verbs")).to_be_hidden()
    lesson_tool(page, "Explore freely").click()
    expect(page.locator("#verbs")).to_be_visible()


def test_on_a_phone_the_end_of_a_run_leads_to_the_verdict(make_context: MakeContext) -> None:
    """On a phone, a button leads from the finished run back to the question's result."""
    page = make_context(viewport={"width": 390, "height": 844}, has_touch=True).new_page()
    page.goto("/lessons/controls?step=bet")
    step = page.locator('.step[data-step="bet"]')
    step.locator("[data-option=stored] input").tap()
    step.locator(".run-it").tap()
    expect(page.locator("#diagram")).to_be_visible()
    page.get_by_role("button", name="See what happened").tap(timeout=LONG_MS)
    expect(step.locator(".outcome").first).to_be_in_viewport()
    expect(page.locator("#to-verdict")).to_be_hidden()
