"""A newcomer's tasks in the playground: each takes at most three clicks, and no scrolling."""

from __future__ import annotations

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Locator, expect

from tests.browser.conftest import MakeContext
from tests.support.browser.visitor import PATIENCE_MS, WHOLE, Visitor

LAPTOP = {"width": 1366, "height": 768}
PHONE = {"width": 390, "height": 844}
CLICKS_MAX = 3
CONTROLS_MAX = 46
"""The first screen has at most this many. Beyond that, a new one must replace another."""


class Newcomer(Visitor):
    """A visitor who only clicks what's in view, and counts the clicks."""

    clicks = 0

    def click(self, *controls: str | Locator) -> None:
        """Click controls, each given by a locator or by the start of its name."""
        for control in controls:
            if isinstance(control, str):
                name = re.compile(f"^{re.escape(control)}")
                roles = [self.page.get_by_role(role, name=name) for role in ("button", "radio", "menuitem")]
                found = roles[0].or_(roles[1]).or_(roles[2]).first
            else:
                found = control
            expect(found).to_be_in_viewport(ratio=WHOLE)
            found.click()
            self.clicks += 1

    def follow(self, item: str, *verbs: str) -> None:
        """Start an item under Try this, and press each verb once the card points at it."""
        self.click(item, *(self.page.locator(f"[data-verb={verb}][data-pointed]") for verb in verbs))

    def sees(self, selector: str, text: str | re.Pattern[str]) -> None:
        """Wait until something in view has a text."""
        found = self.page.locator(selector, has_text=text).locator("visible=true").first
        expect(found).to_be_in_viewport(timeout=4 * PATIENCE_MS)  # Heavy load takes long to simulate.


def write(person: Newcomer) -> None:
    person.click("Write x=2")
    person.sees('.cell[data-log="C"]', "x=2")


def stale_read(person: Newcomer) -> None:
    person.follow("Read the past", "write", "read")
    person.sees("#result-title", "past")


def failover(person: Newcomer) -> None:
    person.click("Kill leader")
    person.sees(".node.leader", re.compile("[BC]"))


def bring_it_back(person: Newcomer) -> None:
    failover(person)
    person.click("Restart A")
    expect(person.node("A")).to_have_class(re.compile(r"\bfollower up\b"))


def async_and_sync(person: Newcomer) -> None:
    person.click("Write x=2")
    person.sees(".client", "x=2 OK")
    person.click("Sync", "Write x=3")
    person.sees(".client", "x=3 OK")
    waits_us = {
        each["value"]: each["returned_us"] - each["called_us"]
        for each in person.state()["operations"].values()
    }
    assert waits_us["3"] > 1.5 * waits_us["2"]


def lose_a_write(person: Newcomer) -> None:
    person.follow("Lose a write", "write", "kill")
    person.sees(".cell.lost", "x=2")


def partition(person: Newcomer) -> None:
    person.click("Split network")
    person.sees("[data-verb=heal]", "Heal")
    assert [group[0] for group in person.state()["groups"]] == ["A", "B"]


def five_nodes(person: Newcomer) -> None:
    person.click("Add a node", "Add a node")
    person.sees('.cell[data-log="E"]', "x=1")


def undo_and_start_over(person: Newcomer) -> None:
    person.click("Kill leader")
    person.sees(".node.dead", "A")
    person.click("Undo")
    person.sees(".node.leader", "A")
    person.click("Start over")
    person.sees("#narration", "x=1")


def postgresql_failover(person: Newcomer) -> None:
    person.follow("Fail over PostgreSQL", "kill", "promote")
    person.sees(".node.leader", "B")
    expect(person.node("C")).to_contain_text("async")


def kafka_failover(person: Newcomer) -> None:
    person.click("Behaves like", "Kafka")
    person.sees("#system", "Kafka")
    failover(person)
    person.sees('.cell[data-log="B"]', "x=1")


def share_reads(person: Newcomer) -> None:
    if person.page.locator("#more-tries").is_visible():
        person.click("More things to try")
    person.click("Share the reads")
    person.sees(".load-card", "Read from all nodes")
    person.click("Read from all nodes")
    person.sees(".rate-meter.reads:not(.short)", "36 of 36 reads")


def overload(person: Newcomer) -> None:
    person.click("All scenarios")
    person.click("Overload the leader")
    person.sees(".rate-meter.writes.short", re.compile(r"\d+ of \d+"))


def add_shards(person: Newcomer) -> None:
    overload(person)
    for row in (r"2 shards.*\d+ of", r"3 shards\D*\d+ nodes\s*(\d+) of \1"):
        person.click("Add a shard")
        person.sees(".load-card li", re.compile(row))
    expect(person.verb("write")).to_have_text("Write x=2")  # The load's values aren't the person's.


ON_A_PHONE = [write, share_reads, failover, bring_it_back, async_and_sync, lose_a_write]
ON_A_LAPTOP = [*ON_A_PHONE, stale_read, partition, five_nodes, undo_and_start_over]
ON_A_LAPTOP += [postgresql_failover, kafka_failover, overload, add_shards]
BY_DAY = [(LAPTOP, stale_read), (LAPTOP, five_nodes), (LAPTOP, overload), (PHONE, lose_a_write)]
"""Other tests walk the paths of the rest, so those only run at night."""


@pytest.mark.parametrize(
    ("size", "task"),
    [
        pytest.param(size, task, id=f"{task.__name__}-{size['width']}", marks=[pytest.mark.night] * is_spare)
        for size, tasks in [(LAPTOP, ON_A_LAPTOP), (PHONE, ON_A_PHONE)]
        for task in tasks
        for is_spare in [(size, task) not in BY_DAY]
    ],
)
def test_a_task_takes_three_clicks_at_most(
    make_context: MakeContext, size: dict[str, int], task: Callable[[Newcomer], None]
) -> None:
    person = Newcomer(make_context(viewport=size, has_touch=size is PHONE).new_page())
    person.open().go_at("5")
    task(person)
    assert person.clicks <= CLICKS_MAX


def test_arrival_is_calm(make_context: MakeContext) -> None:
    """Few controls are in view, and the four verbs are the largest."""
    visitor = Visitor(make_context(viewport=LAPTOP).new_page()).open()
    expect(visitor.page.locator("#tries")).to_be_visible()
    controls = visitor.page.locator("a[href]:not(.skip), button, input, select, summary").locator(
        "visible=true"
    )
    assert controls.count() <= CONTROLS_MAX
    heights = visitor.page.locator("button:not(#card *), input, select").evaluate_all(
        "all => all.map(each => [each.offsetHeight, each.dataset.verb ?? ''])"
    )
    assert {verb for _, verb in sorted(heights)[-4:]} == {"write", "read", "kill", "split"}
