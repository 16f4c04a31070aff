"""Everything that we ship fits on the wall, and so do the largest clusters."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from server.simulator.cluster import LIMITS
from server.teaching.rooms.catalogue import ours
from tests.support.browser.wall import CIRCLES, Projector
from tests.support.serving import ROOT
from tests.support.tiers import cases

LIBRARY = ours().library
ADDRESSES = [
    *(f"/lessons/{name}" for name in LIBRARY.lessons),
    *(f"/interview/{name}" for name in LIBRARY.interview),
    *(f"/outages/{name}" for name in LIBRARY.outages),
    *(f"/teach/{path.stem.partition('-')[2]}" for path in sorted(ROOT.glob("lessons/lectures/*.yaml"))),
]
CROWDED = [
    "/lessons/lost-after-ok",
    "/lessons/sharding",
    "/lessons/scaling-reads",
    "/lessons/fresh-reads",
    "/lessons/real-systems",
    "/lessons/make-sure-its-dead",
]
"""Decks with pictures that once didn't fit."""
LARGEST = f"v=1&set=nodes:{LIMITS.nodes_max},clients:{LIMITS.clients_max},replication:quorum"
SHARDED = f"{LARGEST},shards:{LIMITS.shards_max}"
BUSY = "capacity:24/s&do=0:load+writes+30/s+hot+x+90%25"
REGIONS = ";".join(
    f"0:place+{members}+in+{name}"
    for name, members in {
        "West": "A,B,client+1",
        "Central": "C,D",
        "East": "E,F",
        "North": "G,H",
        "South": "I",
    }.items()
)
TRIPS = "0:latency+region+West+region+East+40ms;0:latency+region+West+region+Central+20ms"
WRITES = ";".join(f"0:write+y+{client}+by+{client}" for client in range(1, LIMITS.clients_max + 1))
FAILURES = "100:write+x+1;3000:kill+A;3000:pause+D;9000:partition+A+B+C!D+E+F+G+H+I;9100:write+x+2&end=15000"
LARGE = {
    "nodes": f"{LARGEST}&do={WRITES};{FAILURES}",
    "busy-nodes-in-regions": f"{LARGEST},{BUSY};{REGIONS};{TRIPS};{FAILURES}",
    "shards": f"{SHARDED},replication-factor:3&do={FAILURES}",
    "busy-shards-in-regions": f"{SHARDED},sharding:range,{BUSY};{REGIONS};{TRIPS};{FAILURES}",
}
"""Links to runs at the limits."""
LARGE_ADDRESSES = {
    f"{name}-{view}": address.format(link)
    for name, link in LARGE.items()
    for view, address in {
        "alone": "/play?present&{}",
        "twice": "/compare?present&{}&runs=async,quorum",
        "three-times": "/compare?present&{}&runs=async,quorum,sync",
    }.items()
} | {
    system: f"/play?present&v=1&system={system}&set=nodes:{LIMITS.nodes_max}&do={FAILURES}"
    for system in ("kafka", "postgresql")
}
PRESSES_MAX = 600
"""More than any lecture needs."""


@pytest.mark.parametrize("address", cases(ADDRESSES, in_full=[*ADDRESSES[2::12], *CROWDED]))
def test_next_leads_to_the_end_and_everything_fits(page: Page, address: str) -> None:
    """Nothing is cropped, overlapping, too small or moved. The hall always says 1, which brings detours."""
    page.set_viewport_size({"width": 1280, "height": 720})
    projector = Projector(page, f"{address}?present")
    faults = []
    for _ in range(PRESSES_MAX):
        if projector.data("phase") == "open":
            projector.pick(1)
        if projector.data("kind") == "playground":
            expect(page.locator(".wall-live .node").first).to_be_visible()
        faults += projector.faults() + projector.moves()
        if (
            page.locator(".overview .shard:only-child:visible").count()
            and "shard" not in page.inner_text(".wall").lower()
        ):
            faults.append(f"{projector.data('slide')}: no room for the diagram")
        projector.press()
        if projector.position == "ignored":
            break
    assert re.fullmatch(r"0 (.+/)?end(\.\d)?", f"{projector.data('items-left')} {projector.data('slide')}")
    assert not faults, "\n".join(faults)


@pytest.mark.smoke
@pytest.mark.parametrize("size", [(1280, 720), pytest.param((1024, 768), marks=pytest.mark.slow)])
def test_the_nodes_hold_still(page: Page, size: tuple[int, int]) -> None:
    """From a premise through its vote, its run and its answer, to the explanation."""
    page.set_viewport_size({"width": size[0], "height": size[1]})
    projector, moves = Projector(page, "/lessons/lost-after-ok?present&step=bet"), []
    while projector.data("slide") != "fix/prose/1":
        assert len(page.evaluate(CIRCLES)) == 3, projector.data("slide")
        moves += projector.moves()
        projector.press()
    assert not moves, "\n".join(moves)


@pytest.mark.parametrize("name", cases(LARGE_ADDRESSES, in_full=["shards-alone", "nodes-twice", "kafka"]))
def test_the_largest_clusters_fit(page: Page, name: str) -> None:
    """They lose words, but no node, and their words don't shrink."""
    page.set_viewport_size({"width": 1280, "height": 720})
    projector = Projector(page, LARGE_ADDRESSES[name])
    faults = []
    while projector.position != "ignored":
        faults += projector.faults()
        if projector.data("kind") == "run":
            expect(page.locator(".stage").first.locator(".letter:visible")).to_have_count(LIMITS.nodes_max)
        projector.press()
    assert not faults, "\n".join(faults)


@pytest.mark.night
@pytest.mark.parametrize("name", LARGE)
def test_the_largest_clusters_fit_live(page: Page, name: str) -> None:
    """So do a node's actions, and one shard by itself."""
    projector = Projector(page, f"/play?present=live&{LARGE[name]}&look=15000")
    verbs = page.locator(".picture-verbs")
    expect(page.locator(".letter:visible")).to_have_count(LIMITS.nodes_max)
    faults = projector.faults()
    page.locator(".grip[data-id=B]:visible").click()
    expect(verbs.get_by_role("button", name="Cancel")).to_be_visible()
    faults += projector.faults()
    page.keyboard.press("Escape")
    if "shards" in name:
        page.locator(".grip[data-kind=shard]:visible").first.click()
        expect(verbs.get_by_role("button", name="Leave shard")).to_be_visible()
        faults += projector.faults()
    assert not faults, "\n".join(faults)
