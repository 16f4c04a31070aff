"""A server with a small lesson, and the presses of a homework's teacher and students."""

from __future__ import annotations

import re
from contextlib import ExitStack, closing
from pathlib import Path

from playwright.sync_api import Browser, Page, Request, expect

from tests.support import small_lesson
from tests.support.browser.learner import Learner
from tests.support.browser.pacing import new_context
from tests.support.browser.visitor import PATIENCE_MS
from tests.support.serving import Server

FRONT = small_lesson.FRONT.replace("INSTANT]", "INSTANT, M-TIMEOUT-MEANS-FAILED, M-SENT-IS-STORED]")
"""With those, the check has a question for it."""
LESSON = f"""{FRONT}
## quiz: Quiz
{small_lesson.QUIZ}
## bet: Bet
```scene
use: plain
do: [ "write x 1", "wait 3s" ]
```
{small_lesson.PREDICT}{small_lesson.RUN}
```reflect
answer: "It must travel."
```
"""


class Campus:
    """A server with a data folder, and browsers whose exceptions and requests are noted."""

    def __init__(self, chromium: Browser, folder: Path, cleanup: ExitStack) -> None:
        self._chromium, self._cleanup, self._folder = chromium, cleanup, folder
        (small_lesson.folder(folder / "lessons") / "01-small.md").write_text(LESSON, encoding="utf-8")
        self.exceptions: list[object] = []
        self.requests: list[Request] = []
        self.start(0)

    def start(self, port: int) -> None:
        flags = ("--lessons", str(self._folder / "lessons"))
        self.server = Server(self._folder / "data", port=port, flags=flags).__enter__()
        self._cleanup.callback(self.server.end)

    def visit(self, address: str, **options: str) -> Page:
        context = self._cleanup.enter_context(
            closing(new_context(self._chromium, base_url=self.server.url, **options))
        )
        context.set_default_timeout(PATIENCE_MS)
        page = context.new_page()
        page.on("pageerror", lambda error: self.exceptions.append(error))
        page.on("request", lambda request: self.requests.append(request))
        page.goto(address)
        return page

    def set_homework(self, *choices: str) -> tuple[Page, str]:
        """Return the teacher's page and the students' link."""
        page = self.visit("/teach/homework")  # On Teach, a new server would first play every figure.
        page.get_by_label("Title").fill("<i>Week 3</i>")
        tick(page, *choices)
        press(page, "Set this homework")
        expect(page.locator("h1")).to_have_text("<i>Week 3</i>")
        return page, page.locator("#student-link").inner_text()


def press(page: Page, name: str, role: str = "button") -> None:
    control = page.get_by_role(role, name=re.compile(f"^{name}")).first
    control.wait_for(state="attached")
    page.wait_for_load_state("domcontentloaded")  # After a link, the page is there before its script.
    control.press("Enter")


def tick(page: Page, *choices: str) -> None:
    for choice in choices:
        box = page.locator(f"input[value='{choice}'], input[name='{choice}']")
        box.evaluate("(box) => box.closest('details')?.setAttribute('open', '')")
        box.check()


def join(page: Page, name: str) -> str:
    """Begin a record, and return its personal code."""
    page.get_by_label("Your name").fill(name)
    press(page, "Begin")
    expect(page.locator("#label")).to_have_text(name)
    return page.locator("#key").inner_text()


def open_item(page: Page, words: str = "Start") -> Learner:
    press(page, words, "link")
    expect(page.locator("body[data-connection=open] .steps [aria-current]")).to_be_attached()
    return Learner(page)


def choose(page: Page, *options: str) -> None:
    for option in options:
        page.locator(f".step:not([hidden]) input[value={option}]").check()


def check(page: Page, option: str, verdict: str | None) -> None:
    choose(page, option)
    press(page, "Check")
    if verdict:
        expect(page.locator(".quiz")).to_have_attribute("data-result", verdict)
