"""The states that have a reference picture. Each is at rest, at a moment that no clock decides.

To hold a new state still, use a link with `look`, or `pause` the page. If it passes through other pictures
first, give `ready` a selector that only the last one matches."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from tests.support.browser.dragging import LOST
from tests.support.browser.lab import LabPage
from tests.support.browser.visitor import Visitor

REFERENCES = Path(__file__).with_name("references")
WINDOWS = {"laptop": (1366, 657, "light"), "phone": (390, 664, "dark"), "projector": (1280, 720, "light")}
BOTH = ("laptop", "phone")


class State(NamedTuple):
    address: str
    ready: str = ".node"
    """A selector for a part of the diagram that shows once the state is reached."""
    windows: tuple[str, ...] = ("laptop",)
    act: Callable[[Visitor], object] | None = None
    diagrams: str = ".diagram"
    is_calm: bool = False
    """True to turn on reduced motion, so that a page shows a still instead of playing."""


def link(settings: str, commands: str, at_ms: int, path: str = "/play") -> str:
    """Return the address of a run that's paused at a moment."""
    return f"{path}?v=1&{settings}&do={commands.replace(' ', '+')}&end={at_ms}&look={at_ms}"


def pause(visitor: Visitor) -> None:
    """Pause at the server's moment. The page's own clock runs a little ahead of it."""
    visitor.page.locator("body[data-connection=open] .diagram .node").first.wait_for()
    visitor.settle()
    visitor.request("playback", action="pause")


def step_ahead(visitor: Visitor) -> None:
    pause(visitor)
    for _ in range(6):
        visitor.request("playback", action="step")


def skip_to_the_crash(visitor: Visitor) -> None:
    for name in ["Skip ahead"] * 3 + ["Just show me"]:
        visitor.button(name).press("Enter")
    visitor.page.locator("[data-playing=false] .node.dead").first.wait_for()


def go_to_the_end(visitor: Visitor) -> None:
    visitor.page.locator(".diagram .node").first.wait_for()
    visitor.page.get_by_role("slider", name="Time").press("End")


def tab_state(name: str, ready: str) -> State:
    """Return a tab of Inspect after a failover under traffic."""

    def open_tab(visitor: Visitor) -> None:
        visitor.page.locator("#scrub[max='16000000']:not([data-lacks-past])").wait_for()
        visitor.page.locator("#diagram .node.dead").wait_for()
        visitor.dock(name)

    commands = "0:load writes 1/s by 2;0:load reads 1/s by 2;3000:write city Oslo;3700:kill A;13000:pause C"
    return State(
        link(f"{ASYNC},nodes:5,discovery:connections", commands, 16_000), ready, BOTH, open_tab, "#dock"
    )


ASYNC = "set=replication:async,send-delay:500ms"
WRITES = "0:write x 1;3000:write city Oslo"
STALE = "0:write x 1;3000:latency A C 4s;3000:write x 2;4500:read x from C"
SPLIT = "0:write x 1;3000:partition A B client 1;3100:write x 2"
REGIONS = "0:place A,B,client 1 in West;0:place C in East;0:latency region West region East 40ms"
LIMITED = (
    "set=capacity:20/s,queue:8,fair-queue:on,latency:50ms,client-latency:1ms,flush:0ms,apply:0ms,send-delay:300ms,"
    "reads:round-robin,healthy-reads:on,outstanding:none,keys:10,arrivals:regular,replication:async"
)
STEADY = "0:load writes 6/s by 2;0:load reads 18/s by 2"
TWO_SHARDS = ",nodes:6,shards:2,replication-factor:3,placement:even,key-order:by-shard"
TRAFFIC = {
    "healthy": link(LIMITED, STEADY, 6000),
    "overload": link(LIMITED, "0:load writes 30/s by 2", 7000),
    "dead-leader": link(LIMITED, f"{STEADY};4000:kill A", 5600),
    "stalled": link(LIMITED, f"{STEADY};3000:set replication sync;6000:kill C", 14_000),
    "shards": link(LIMITED + TWO_SHARDS, "0:load writes 12/s by 2;0:load reads 36/s by 2", 6000),
}

STATES = {
    "home": State("/", windows=BOTH, act=pause),
    "told-ok": State(link(ASYNC, WRITES, 3700), windows=BOTH),
    "lost-write": State(f"/play?{LOST}", ".node.dead", BOTH),
    "stale-read": State(link(ASYNC, STALE, 5500), windows=BOTH),
    **{f"traffic-{name}": State(address, windows=BOTH) for name, address in TRAFFIC.items()},
    **{
        f"traffic-{name}-wall": State(f"{address}&present=live", windows=("projector",))
        for name, address in TRAFFIC.items()
    },
    "split": State(link("set=nodes:5,replication:quorum", SPLIT, 12000), windows=BOTH),
    "postgresql": State(
        link("system=postgresql", f"{REGIONS};{WRITES};4000:kill A;5000:promote B", 7000), ".node.dead", BOTH
    ),
    "embedded-kafka": State(link("system=kafka", WRITES, 5000, "/embed")),
    "shards": State(
        link("set=nodes:4,shards:4,replication-factor:3", f"{WRITES};4000:kill A", 4500),
        ".map-part, .shard",
        BOTH,
    ),
    "topic": State(link("system=kafka&set=shards:3", f"{WRITES};4000:kill B", 30_000), ".map-part"),
    "groups": State(
        link("set=nodes:9,shards:3,replication-factor:3,placement:even", WRITES, 3500), ".map-part"
    ),
    "inspect-narration": tab_state("Narration", ".event"),
    "inspect-requests": tab_state("Requests", "[data-key]"),
    "inspect-logs": tab_state("Logs", "[data-key]"),
    "inspect-charts": tab_state("Charts", "svg path"),
    "compare": State("/compare/own", act=step_ahead),
    "mode-table": State("/compare?played=leader-dies", ".stack-row.lost", BOTH),
    "mode-table-kafka": State("/compare?table=kafka&played=read", ".slowness", BOTH),
    "lesson": State("/lessons/lost-after-ok?step=bet", windows=BOTH),
    "space-time": State("/lessons/lost-after-ok?step=timing", "[data-stroke=handle]", BOTH),
    "outage": State("/outages/github-2018?step=home"),
    "challenge": State("/challenges/two-leaders", act=pause),
    "practice": State("/practice/surviving-entries?n=8"),
    "question": State("/interview/handle-failover?step=bet"),
    "case": State("/interview/cases/ticket-shop", windows=BOTH, act=skip_to_the_crash, is_calm=True),
    "systems": State("/systems", act=go_to_the_end, is_calm=True),
    "wall": State("/lessons/lost-after-ok?present&step=bet", ".cell", windows=("projector",)),
    "live-wall": State(f"/play?present=live&{LOST}", ".node.dead", ("projector",)),
    "article": State(
        "/lessons/one-writer/read#step-roles", diagrams="#step-roles .article-answer .diagram", is_calm=True
    ),
    "handout": State("/practice/surviving-entries/print?n=8", ".cell"),
    "lab": State("/lab/wait", act=lambda visitor: LabPage(visitor.page).wait(), is_calm=True),
}
