"""The gallery's tours. A tour goes through a page, and yields at each screen to draw."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import partial

from playwright.sync_api import Page, expect

from server.teaching.rooms.catalogue import ours
from tests.support.browser import tours
from tests.support.browser.learner import LONG_MS, Learner
from tests.support.browser.visitor import Visitor
from tests.support.browser.wall import Projector

LOADING = re.compile("^(Loading|Running) .*…$")
OTHER_PAGES = (
    "/lessons/lost-after-ok/read",
    "/lessons/lost-after-ok/print",
    "/lessons/lost-after-ok?present&step=bet",
    "/outages/github-2018?step=decide",
    "/embed/async-loss?look=6s",
    "/embed/lost-after-ok/bet",
    "/embed/lost-after-ok/bet?vote",
    "/systems/vocabulary",
)
PAGES = {name: tour for name, tour in tours.TOURS.items() if name not in tours.WITH_STEPS} | {
    path: tours.visit(path) for path in OTHER_PAGES
}
"""A tour of each kind of page."""


def lesson(path: str, page: Page) -> Iterator[str]:
    """Show each step as it opens, and again once it's worked through."""
    learner = Learner(page).open(path)
    for name in [step.get_attribute("data-step") for step in page.locator(".step").all()]:
        link = page.locator(f'.steps [data-to="{name}"]')
        if link.count():
            link.dispatch_event("click")
        else:  # An optional step isn't in the list.
            learner.open(f"{path}?step={name}")
        expect(learner.step).to_have_attribute("data-step", name, timeout=LONG_MS)
        learner.visitor.settle()
        expect(page.get_by_text(LOADING).filter(visible=True)).to_have_count(0, timeout=LONG_MS)
        yield name
        if path.startswith("/challenges/") and page.locator("#show-me").is_hidden():
            return  # It's impossible, so it has no solution to play.
        words = learner.step.inner_text()
        learner.work()
        await_result(learner.visitor)
        if learner.step.inner_text() != words:
            yield f"{name} done"


def question(path: str, page: Page) -> Iterator[str]:
    """Show each screen, with each sentence at its result."""
    learner = Learner(page).open(path)
    while True:
        await_result(learner.visitor)
        address = page.url
        name = f"{page.get_attribute('body', 'data-screen')} {address.partition('?')[2].rpartition('=')[2]}"
        yield name
        if page.locator("body[data-last-screen]").count():
            return
        if runs := learner.step.locator(".experiment:not(.elsewhere)").all():
            for block in learner.step.locator(".predict:visible").all():
                learner.answer(block)
            for block in runs:
                learner.run(block)
            await_result(learner.visitor)
            yield f"{name} done"
        if name.startswith("follow-up"):
            page.get_by_role("button", name="Show a strong answer").click()
            yield f"{name} answered"
        way = {"start": "#walk-through", "compare": "#go-deeper"}.get(name.split()[0], "#go-on")
        page.locator(way).dispatch_event("click")
        expect(page).not_to_have_url(address)


def answer(path: str, page: Page) -> Iterator[str]:
    """Show only the sentences, each at its result, and the picture to redraw."""
    visitor = Learner(page).open(path).visitor
    page.get_by_role("button", name="Walk me through it").click()
    expect(page.locator("body")).to_have_attribute("data-screen", "sentence")
    onward = page.locator("#go-on")
    while page.get_attribute("body", "data-screen") in ("sentence", "sketch"):
        visitor.settle()
        onward.evaluate("(button) => 'film' in document.body.dataset && button.click()")
        expect(page.locator("body[data-film]")).to_have_count(0, timeout=LONG_MS)
        visitor.settle()
        address = page.url
        yield address.rpartition("=")[2]
        onward.click()
        expect(page).not_to_have_url(address)


def await_result(visitor: Visitor) -> None:
    """Skip the film, if one is playing."""
    visitor.settle()
    visitor.page.evaluate("document.querySelector('[data-film] #skip-film')?.click()")
    expect(visitor.page.locator("body[data-film]")).to_have_count(0, timeout=LONG_MS)
    visitor.settle()


def lecture(address: str, page: Page) -> Iterator[str]:
    """Show each slide. A run stays at its first frame, and the next slide has its result."""
    projector = Projector(page, address)
    while projector.position != "ignored":
        if projector.data("kind") == "playground":
            expect(page.locator(".wall-live .node").first).to_be_visible()
        yield projector.data("slide")
        projector.press()


def addresses() -> dict[str, str]:
    """Return the address of each lesson, question, challenge, outage, figure and lecture, by its id."""
    library = ours().library
    return {
        **{name: f"/teach/{name}?present" for name in library.lecture_files},
        **{name: f"/play?scenario={name}&present" for name in library.scenes_with("figure")},
        **{
            each.id: f"/{kind}/{each.id}"
            for kind in ("challenges", "outages", "interview", "lessons")
            for each in getattr(library, kind).values()
        },
    }


def tour_of(address: str) -> tours.Tour:
    """Return the tour of a kind of page, or of any address."""
    if address in PAGES:
        return PAGES[address]
    if address.endswith(("?present", "&present")):
        return partial(lecture, address)
    if address.endswith("?answer"):
        return partial(answer, address.removesuffix("?answer"))
    if address in addresses().values():
        return partial(question if address.startswith("/interview/") else lesson, address)
    return tours.visit(address)
