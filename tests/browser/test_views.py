"""No view is empty after the plain buttons, under traffic or with shards.

The presses are played here, and the page opens their link. Only a browser can tell what a style hides."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import product
from random import Random

import pytest
from playwright.sync_api import Locator, expect

from server.runs.playground.play import PlaygroundRun
from server.runs.sharing.links import shared_run, write_link
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.settings import SECOND
from tests.support.browser.visitor import Visitor
from tests.support.presses import PRESSES, SOON_US, commands_of
from tests.support.walks import new_run

TRAFFIC = [
    "set capacity 20/s",
    "set outstanding none",
    "set keys 100",
    "load writes 4/s by 2",
    "load reads 4/s by 2",
]
SYSTEMS = ("textbook", "postgresql", "patroni", "mysql", "mariadb", "kafka", "redis", "etcd")
SHARDED: dict[str, tuple[str, dict[str, str], list[str]]] = {
    "shards": ("textbook", {"shards": "2"}, []),
    "added-shard": ("textbook", {}, ["add shard"]),
    "many-shards": ("textbook", {"nodes": "6", "shards": "12", "replication-factor": "3"}, []),
    "partitions": ("kafka", {"num.partitions": "3"}, []),
}
SETUPS = {
    **SHARDED,
    **{f"{name}-traffic": (kind, given, lines + TRAFFIC) for name, (kind, given, lines) in SHARDED.items()},
    **{f"{name}-traffic": (name, {}, TRAFFIC) for name in SYSTEMS},
}
"""Each kind of cluster, with its settings and its first commands."""
BY_DEFAULT = ("partitions", "added-shard-traffic")


def play(setup: str, presses: Iterable[str], random: Random) -> PlaygroundRun | None:
    """Return the run after some presses, or None if one of them isn't possible."""
    cluster, settings, lines = SETUPS[setup]
    run = new_run(cluster, **settings)
    for line in lines:
        run.command(line)
    run.advance(run.now_us + 2 * SECOND)
    for press in presses:
        if not (lines := commands_of(run, press)):
            return None
        try:
            for line in lines:
                run.command(line)
        except CommandRefused:
            return None
        run.advance(run.now_us + random.choice([SOON_US, 6 * SECOND]))
    return run


def expect_drawn(within: Locator, selector: str) -> None:
    expect(within.locator(selector).locator("visible=true").first).to_be_in_viewport()


def check_views(visitor: Visitor, run: PlaygroundRun) -> None:
    """Open a run, and go through its pictures, its tables and every tab of Inspect."""
    page, link = visitor.page, write_link(shared_run(run, run.now_us))
    print(f"/play?{link}")  # A failure shows the last one.
    page.goto(f"/play?{link}")
    diagram, choice = page.locator("#diagram"), page.locator(".shard-bar select")
    shards = len(run.state["shards"])

    def check_cluster(selector: str) -> None:
        expect_drawn(diagram, selector)
        page.keyboard.press("t")
        expect_drawn(page.locator("#table"), "td")
        page.keyboard.press("t")

    def check_space_time(shard: int) -> None:
        figure = diagram.locator(".space-time")
        if shards > 1:
            expect(figure).to_contain_text(f"This is {choice.input_value().lower()}.")
        expect(figure).not_to_contain_text("loaded yet")
        nodes = run.state["nodes"]
        for name, node in nodes.items():
            if not any(node["replicas"][shard : shard + 1]):
                expect(figure.get_by_text(name, exact=True)).to_have_count(0)
        expect_drawn(figure, "text")
        if any(each["shard"] == shard for each in run.state["operations"].values()):
            expect_drawn(figure, "[data-us]")

    whole = ".map-part, .overview .shard" if shards > 1 else ".node"
    check_cluster(whole)
    page.locator("[data-half=space-time]").click()
    asked = [each for each in run.state["operations"].values() if not each["background"]]
    first = asked[-1]["shard"] if asked else 0
    if shards > 1:
        expect(choice).to_be_visible()
        expect(choice).to_have_js_property("selectedIndex", first)
    check_space_time(first)
    if shards > 1:
        choice.select_option(index=(first + 1) % shards)
        check_space_time((first + 1) % shards)
    page.locator("[data-half=cluster]").click()
    expect_drawn(diagram, whole)
    if shards > 1:
        diagram.locator(".grip[data-kind=shard]").last.press("Enter")
        expect(choice).to_be_visible()
        check_cluster(".node")
        page.locator(".shard-bar button").click()
    check_tabs(visitor)


def check_tabs(visitor: Visitor) -> None:
    """Press every tab."""
    page = visitor.page
    for name in ("Narration", "Requests", "Logs", "Charts"):
        visitor.dock(name)
        visitor.settle()
        expect_drawn(page.get_by_role("tabpanel"), r"canvas, svg, :text-matches('\\w')")
    visitor.press("Inspect")


@pytest.mark.parametrize(
    "setup", [pytest.param(each, marks=pytest.mark.smoke if each in BY_DEFAULT else ()) for each in SETUPS]
)
def test_no_view_is_empty_after_three_random_presses(page, setup):
    random, run = Random(setup), None
    while run is None:
        run = play(setup, random.choices(list(PRESSES), k=3), random)
    check_views(Visitor(page), run)


def test_copies_that_are_sent_again_and_again_do_not_crowd_out_their_write(page):
    run = play("etcd-traffic", [], Random())
    for line in ("partition A", "shutdown B"):
        run.command(line)
        run.advance(run.now_us + 6 * SECOND)
    check_views(Visitor(page), run)
    page.locator("[data-half=space-time]").click()
    page.set_viewport_size({"width": 390, "height": 664})
    figure = page.locator("#diagram .space-time")
    expect(figure).to_contain_text("Only the last events")
    expect(figure).not_to_contain_text("never acknowledged")  # A phone has no room for that write.


@pytest.mark.job("presses")
@pytest.mark.parametrize("setup", SETUPS)
def test_no_view_is_empty_after_any_two_presses(page, setup):
    visitor, random = Visitor(page), Random(setup)
    for presses in product(PRESSES, repeat=2):
        if run := play(setup, presses, random):
            check_views(visitor, run)
