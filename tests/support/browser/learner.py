"""A learner who takes a lesson in the browser."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import FrameLocator, Locator, Page, expect

from tests.support.browser.visitor import Visitor, hurry, until
from tests.support.serving import ROOT

LESSONS = [re.sub(r"^\d+-", "", path.stem) for path in sorted((ROOT / "lessons").glob("[0-9]*.md"))]

CURRENT = ":is(.steps, .stage-bar) [aria-current]"
"""The current step of a lesson, or stage of an interview question."""
LONG_MS = 300_000
"""An experiment with heavy load takes many seconds of processor time, and the machine may be busy."""


def explain(page: Page, words: str = "") -> None:
    """Answer the step's open question by keyboard, once it's asked."""
    field = page.locator(".step:not([hidden]) .reflect textarea")
    expect(field).to_be_visible(timeout=LONG_MS)
    field.fill(words)
    field.press("Control+Enter")
    expect(field).to_be_hidden()


def slide_to_answer(block: Locator) -> None:
    """Move a slider through all its values, once their runs are there, and back to the first."""
    expect(slider := block.locator("input")).to_be_enabled()
    expect(slider).to_have_attribute("aria-valuetext", re.compile(r"\. "), timeout=LONG_MS)
    for key in ("Home", *["ArrowRight"] * int(slider.get_attribute("max") or 0), "Home"):
        slider.press(key)


def read_on(page: Page | FrameLocator) -> None:
    """Press the main button until it has shown the step's explanations, so that its next press leaves."""
    page.locator("#go-on").evaluate("""async (button) => {
      for (let presses = 0; presses < 1000; presses++) {
        for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
        if (button.textContent === (button.dataset.onward ?? button.textContent)) return;
        button.click();
      }
      throw new Error(`The main button still says ${button.textContent}`);
    }""")


def lesson_tool(page: Page, name: str) -> Locator:
    """Open the menu in the lesson's head by keyboard, and return one of its buttons."""
    if not page.locator("#lesson-tools").is_visible():
        expect(page.locator("#open-tools")).to_be_visible()
        page.locator("#open-tools").press("Enter")
    return page.locator("#lesson-tools").get_by_role("button", name=name)


class Learner:
    """A learner who uses only the keyboard."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.visitor = Visitor(page)

    def open(self, path: str) -> Learner:
        """Open a page and wait until its first step is shown."""
        self.page.goto(path)
        expect(self.page.locator("body[data-connection=open]")).to_be_attached()
        expect(self.page.locator(CURRENT)).to_have_count(1)
        self.hurry()
        return self

    def hurry(self) -> None:
        """Speed up playback, because a step can set its own speed."""
        hurry(self.page)

    def press(self, button: Locator) -> None:
        """Focus a button and press Enter."""
        expect(button).to_be_enabled()
        expect(button).to_be_visible()  # Or else Enter would go to the button that had the focus before.
        button.focus()
        self.page.keyboard.press("Enter")

    def start(self, button: Locator) -> None:
        """Press a button that plays something, and speed that up."""
        self.press(button)
        self.hurry()

    @property
    def step(self) -> Locator:
        """Return the step that's currently shown."""
        return self.page.locator(".step:not([hidden])")

    def number(self) -> int:
        """Return the number of the current step, starting from 0."""
        links = self.page.locator(".steps a")
        return [link.get_attribute("aria-current") for link in links.all()].index("step")

    def is_done(self, number: int) -> bool:
        """Return whether the list of steps marks this one as done."""
        return (self.page.locator(".steps a").nth(number).get_attribute("aria-label") or "").endswith(
            ", done"
        )

    def finish(self, number: int) -> None:
        """Wait until the step is done."""
        until(self.page, lambda: self.is_done(number))

    def go_on(self) -> None:
        """Go to the next step."""
        number = self.number()
        read_on(self.page)
        self.press(self.page.locator("#go-on"))
        link = self.page.locator(".steps a").nth(number + 1)
        expect(link).to_have_attribute("aria-current", "step", timeout=LONG_MS)  # Its scene is played first.
        self.hurry()

    # --- working through a step ---

    def work(self) -> None:
        """Work through everything in the step, from top to bottom."""
        for block in self.step.locator("[data-question], .experiment, .task, .tries, .drag").all():
            kind = block.get_attribute("class") or ""
            if "experiment" in kind:
                self.run(block)
            elif "task" in kind:
                self.watch_solution(block)
            elif "tries" in kind:
                self.try_settings(block)
            elif "drag" in kind:
                self.drag(block)
            elif "quiz" in kind:
                self.try_all(block)
            else:
                self.answer(block)
        # Some questions can't be answered until their experiment has run.
        for block in self.step.locator("[data-question].observe:visible").all():
            if not block.get_attribute("data-result"):
                self.answer(block)
        if self.step.locator(".reflect[data-asking]").count():
            explain(self.page)

    def run(self, block: Locator) -> None:
        """Run an experiment to the end."""
        self.start(block.get_by_role("button").first)
        expect(block).to_contain_text("Done. Run it again?", timeout=LONG_MS)

    def watch_solution(self, block: Locator) -> None:
        """Play the task's solution and wait until it's done."""
        self.start(self.page.locator("#show-me"))
        expect(block.locator(".tally")).to_have_text(re.compile(r"^(\d+) of \1 done$"), timeout=LONG_MS)
        expect(self.page.locator("#played")).to_be_hidden(timeout=LONG_MS)

    def drag(self, block: Locator) -> None:
        """Move a slider until its answer shows."""
        slide_to_answer(block)

    def try_settings(self, block: Locator) -> None:
        """Try every setting in the experiment."""
        for item in block.locator("[data-item]").all():
            self.start(item.get_by_role("button"))
            expect(item.locator(".measured")).to_be_visible(timeout=LONG_MS)

    def answer(self, block: Locator) -> None:
        """Answer with the first option, the number 1 or the items in their current order."""
        if not block.is_visible():
            return
        choice = block.get_attribute("data-choice")
        field = block.locator("input").first
        if choice == "number":
            field.focus()
            self.page.keyboard.type("1")
        elif choice != "order":
            field.focus()
            self.page.keyboard.press("Space")
            expect(field).to_be_checked()
        check = block.locator(".check")
        if check.is_visible():
            self.press(check)
        expect(block.locator(".pending:visible, .outcome:visible")).not_to_have_count(0)

    def try_all(self, block: Locator) -> None:
        """Try the options of a quiz until one is right."""
        for field in block.locator("input").all():
            field.focus()
            self.page.keyboard.press("Space")
            self.press(block.locator(".check"))
            expect(block.locator(".outcome")).to_be_visible()
            label = field.get_attribute("value")
            expect(block.locator(f'[data-option="{label}"]')).to_have_attribute(
                "data-mark", re.compile("right|wrong")
            )
            if block.get_attribute("data-result") == "right":
                return
        pytest.fail("no option of the quiz is right")
