"""A step's picture shows the thing that its text is about, and tells a screen reader the same."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.support.browser.learner import LONG_MS, Learner
from tests.support.browser.visitor import Visitor
from tests.support.browser.wall import Projector

OPENINGS = {
    "recycled": (
        "lessons/new-replica?step=gap",
        "A’s log: recycled up to price=22",
        "A firewall blocks .* A to D",
    ),
    "disk": ("lessons/new-replica?step=slot", "A’s disk: 5 of 12, 5 kept for D"),
    "lease": (
        "lessons/make-sure-its-dead?step=lease",
        "A’s leader key: (19|20) s left",
        "A’s agent, running",
    ),
    "quorum": ("lessons/one-many-none?step=overlap", "A and B confirmed the write, with W = 2"),
    "index": ("lessons/search-index?step=task", "Entry 2 in the index: hat=20 unlike B"),
    "bookmark": ("lessons/search-index?step=follow", "A has a slot for the index, after entry 1"),
    "inside": ("lessons/what-travels?step=clock", r"Entry 1 carries a statement: .*now\(\), with time"),
    "values": ("lessons/one-many-none?step=likes", "A has likes 11", "B has likes 10"),
    "slowness": ("lessons/new-replica?step=delete", "D: applies 10 s late"),
}
"""Steps, and the names of the figures that they open with."""
RESULTS = {
    "snapshot": ("lessons/new-replica?step=join", "", "D’s log: snapshot up to entry 16"),
    "gone": ("lessons/new-replica?step=gap", "", "D has stopped: it needs entry 21"),
    "full": ("lessons/new-replica?step=slot", "", "A’s disk: full, 12 of 12, 12 kept for D"),
    "watchdog": ("lessons/make-sure-its-dead?step=watchdog", "watchdog", "A’s watchdog, has reset it"),
    "conflict": ("outages/github-2018?step=decide", "merge", "A has stopped at i2=W"),
    "dropped": (
        "lessons/one-many-none?step=tickets",
        "many",
        "A has seat Bob, with the timestamp .* dropped Ann",
    ),
    "repaired": ("lessons/one-many-none?step=repair", "", "C has temp 21, with the timestamp .* repaired"),
    "data": ("outages/gitlab-2017?step=load", "", "B has p 1, unlike A"),
}
"""Steps, the option to try if they have no experiment, and the name of a figure that they end with."""


def figure(page: Page, name: str) -> Locator:
    """Return the figure whose name for screen readers matches a pattern."""
    return page.locator(".diagram").get_by_role("img", name=re.compile(name))


@pytest.mark.parametrize("name", OPENINGS)
def test_a_step_opens_on_its_subject(page: Page, name: str) -> None:
    address, *names = OPENINGS[name]
    Learner(page).open(f"/{address}")
    for each in names:
        expect(figure(page, each)).to_be_visible()
    expect(page.locator(".person:visible")).to_have_count(page.locator(".client:visible").count())
    if name == "recycled":  # The text says that A keeps four. So do B and C, and D shows its last one.
        expect(page.locator(".stacks .cell .label:visible")).to_have_count(3 * 4 + 1)


@pytest.mark.parametrize("name", RESULTS)
def test_a_step_ends_on_its_subject(page: Page, name: str) -> None:
    address, option, named = RESULTS[name]
    learner = Learner(page).open(f"/{address}")
    if option:
        learner.start(learner.step.locator(f"[data-item={option}]").get_by_role("button").first)
    else:
        learner.answer(learner.step.locator("[data-question]").first)
        learner.start(page.locator(".run-it:visible"))
    expect(figure(page, named)).to_be_visible(timeout=LONG_MS)


@pytest.mark.parametrize("size", [(390, 664), (1366, 657)], ids=str)
def test_the_step_about_keys_has_room_for_them(page: Page, size: tuple[int, int]) -> None:
    page.set_viewport_size({"width": size[0], "height": size[1]})
    learner = Learner(page).open("/lessons/safe-retries?step=key")
    learner.start(page.locator("#show-me"))
    expect(page.locator(".log-keys .key-tag:visible")).to_have_count(2 * 3, timeout=LONG_MS)
    expect(figure(page, r"pay=20 with key (\w+); A has pay=20 with key (?!\1)")).to_be_visible()


def test_a_standby_that_waits_for_its_copy_has_not_stopped(page: Page) -> None:
    Learner(page).open("/outages/gitlab-2017?step=decide")
    expect(figure(page, "B has no p")).to_be_visible()
    expect(figure(page, "stopped")).to_have_count(0)


def test_a_fenced_node_says_so_where_terms_are_hidden(visitor: Visitor) -> None:
    visitor.command("fence A")
    visitor.hold()
    visitor.page.locator("#diagram").evaluate("(diagram) => (diagram.dataset.flags = 'isGradual')")
    expect(visitor.page.locator(".node .term:visible")).to_have_text(["⊘ fenced"])


def test_the_complaint_in_one_writer_shows_two_that_come_to_disagree(page: Page) -> None:
    projector = Projector(page, "/lessons/one-writer?present&step=meet")
    projector.press()
    expect(page.locator(".wall .node .role")).to_have_text(["Writer"] * 2)
    expect(figure(page, "B has no gate")).to_be_visible()
    projector.press()
    projector.press()  # Skips to the first key moment.
    expect(figure(page, "B has gate 9, unlike A")).to_be_visible()


WRITES = ";".join(f"{200 * number}:write+x+{number}" for number in range(1, 6))
MISSED = f"do=50:kill+C;{WRITES};4000:restart+C&end=19000&look=19000"
STREAMING = "protocol:primary,failover:manual,streaming:on"
SETTINGS = {
    "snapshot": (f"set=keep-log:2&{MISSED}", "C’s log: snapshot up to entry 3"),
    "disk": (f"set={STREAMING},disk-size:12&do={WRITES}&end=4000&look=4000", "A’s disk: 5 of 12"),
    "stopped": (f"set={STREAMING},keep-log:2&{MISSED}", "C has stopped: it needs entry 1"),
    "lease": (f"set={STREAMING},agents:on", "A’s leader key: .* left"),
    "watchdog": (f"set={STREAMING},agents:on,agent-watchdog:on", "A’s watchdog: .* left"),
}
"""Links to the textbook's playground, and the name of a figure that their settings bring."""


@pytest.mark.parametrize("name", SETTINGS)
def test_a_setting_brings_its_figure_to_the_playground(page: Page, name: str) -> None:
    link, named = SETTINGS[name]
    Visitor(page).open(f"/play?v=1&{link}")
    expect(figure(page, named)).to_be_visible(timeout=LONG_MS)


def test_write_takes_a_function_and_its_entry_opens(visitor: Visitor) -> None:
    page = visitor.page
    visitor.command("set log-format statements")
    page.locator("#write-options").click()
    page.get_by_text("Functions and conditions").click()
    page.locator("#function").select_option("uuid()")
    page.locator("#send-operation").click()
    expect(figure(page, r"carries a statement: SET x = uuid\(\)")).to_be_visible(timeout=LONG_MS)
    expect(figure(page, "B has x [0-9a-f]{5}, unlike A")).to_be_visible(timeout=LONG_MS)


def test_the_playground_has_keys_once_clients_retry(visitor: Visitor) -> None:
    visitor.command("write x 1")
    expect(visitor.page.locator(".cell.write").first).to_be_visible()
    expect(visitor.page.locator(".key-tag")).to_have_count(0)
    visitor.command("set retries 1")
    expect(figure(visitor.page, "A has x=1 with key")).to_be_visible()


INDEX_FAILOVER = "do=100:cut+A+followers;200:write+x+1;2000:kill+A;2100:promote+B"


def test_the_playground_repairs_a_search_index(page: Page) -> None:
    link = f"/play?v=1&end=9000&look=9000&set={STREAMING},search-index:log&{INDEX_FAILOVER}"
    Visitor(page).open(link)
    index = page.locator(".diagram").get_by_role("button", name="Search index")
    expect(index).to_have_accessible_name("Search index, x=1 unlike B; no slot on B", timeout=LONG_MS)
    expect(figure(page, "A has a slot for the index")).to_be_visible()
    expect(figure(page, "B has no slot for the index")).to_be_visible()
    page.locator("#repairs").get_by_role("button", name="More…").click()
    expect(page.get_by_role("menuitem", name="Rebuild the index")).to_be_visible()
    Visitor(page).open(f"{link};7000:rebuild+index")
    expect(index).to_have_accessible_name("Search index, empty; reads B’s log", timeout=LONG_MS)
