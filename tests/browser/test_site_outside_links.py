"""On a built site, a link from another site asks before it replaces a run or moves a lecture."""

import re

import pytest
from playwright.sync_api import expect

from server.hosts.web.site.command import site_files
from tests.support.browser.outside_links import LONG_MS, keep_a_task
from tests.support.browser.site import hosted
from tests.support.browser.visitor import Visitor
from tests.support.serving import ROOT

WANTED = {"play", "lessons/sample", "lessons/one-writer", "wall"}


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    files = site_files([ROOT / "tests/support/lessons"], WANTED.__contains__)
    with hosted(files, tmp_path_factory.mktemp("site")) as host:
        yield host


@pytest.fixture
def follow(page, server):
    """Arrive without a referrer, and through a forwarder."""
    return lambda path: page.goto(
        server.url + re.sub(r"^[^?]+", r"\g<0>/index.html", path), wait_until="commit"
    )


def test_a_task_is_kept(page, follow):
    keep_a_task(page, follow)


def test_the_playground_is_kept(page, follow):
    visitor = Visitor(page).open("play.html")
    visitor.say("kill C")
    expect(visitor.node("C")).to_have_class(re.compile("dead"), timeout=LONG_MS)
    follow("play?v=1&seed=5&end=5")
    page.get_by_role("button", name="Keep my run").click(timeout=LONG_MS)
    expect(visitor.node("C")).to_have_class(re.compile("dead"))


def test_a_lecture_stays_at_its_slide(page, follow):
    follow("lessons/sample?present&step=fix")
    expect(wall := page.locator(".wall[data-kind]")).to_contain_text("Now lose nothing", timeout=LONG_MS)
    for button, title in (("Back to my lecture", "Now lose nothing"), ("Open the link", "Place your bet")):
        follow("lessons/sample?present&step=bet")
        page.get_by_role("button", name=button).click(timeout=LONG_MS)
        expect(wall).to_contain_text(title, timeout=LONG_MS)
