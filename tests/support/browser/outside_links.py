"""Follows outside links into a lesson. The tests of the server and of plain files share it."""

import re

from playwright.sync_api import expect

from tests.support.browser.visitor import Visitor

LONG_MS = 60_000
"""A site's engine starts anew on each page."""


def keep_a_task(page, follow):
    """Begin a task, decline two links, and accept the third. `follow` takes a path."""
    visitor = Visitor(page)
    follow("lessons/sample?step=fix")
    expect(visitor.node("C")).to_be_visible(timeout=LONG_MS)
    expect(page.locator("body")).not_to_have_attribute("data-opening", "")
    page.wait_for_function("() => !window.site || document.documentElement.dataset.engine", timeout=LONG_MS)
    visitor.say("kill C")
    expect(visitor.node("C")).to_have_class(re.compile("dead"), timeout=LONG_MS)
    for path in ("lessons/one-writer", "lessons/sample?step=bet"):
        follow(path)
        page.get_by_role("button", name="Keep my run").click(timeout=LONG_MS)
        page.wait_for_url(re.compile(r"sample(\.html)?\?step=fix"))
        expect(visitor.node("C")).to_have_class(re.compile("dead"), timeout=LONG_MS)
    follow("lessons/sample?step=bet")
    page.get_by_role("button", name="Open the link").click(timeout=LONG_MS)
    expect(page.locator(".step[data-step=bet]")).to_be_visible()
    expect(visitor.node("C")).not_to_have_class(re.compile("dead"), timeout=LONG_MS)
