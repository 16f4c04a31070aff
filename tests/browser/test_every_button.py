"""Whatever a page offers works: seeded walks that press its controls, and let the run go on in between."""

from __future__ import annotations

import random
from collections.abc import Iterator

import pytest
from playwright.sync_api import BrowserContext

from server.runs.run.start import CALM
from server.simulator.systems import SYSTEMS
from tests.browser.conftest import MakeContext, slow_down
from tests.support.browser.lockstep import manual_server
from tests.support.browser.presser import Presser
from tests.support.serving import Server

PAGES = {
    **dict.fromkeys(SYSTEMS, "/play"),
    "lesson": "/lessons/lost-after-ok",
    "question": "/interview/handle-failover",
    "editor": "/teach/new",
    "wall": "/lessons/lost-after-ok?present",
    "console": "/lessons/lost-after-ok?notes",
}
PRESSES = 25
"""The length of a walk by day. A longer one goes back to its system after this many."""
FRESH_PRESSES = 75


@pytest.fixture(scope="session")
def server() -> Iterator[Server]:
    with manual_server() as server:
        yield server


def arrive(make_context: MakeContext, server: Server, name: str, seed: int) -> Presser:
    """Open one of `PAGES`: on a phone for every fourth seed, and otherwise on a laptop."""
    window = {"width": 390, "height": 664} if seed % 4 == 0 else {"width": 1366, "height": 657}
    page = make_context(viewport=window, permissions=["clipboard-write"]).new_page()
    presser = Presser(page, server, f"{name} {seed}")
    presser.open(PAGES[name])
    return presser


def walk(make_context: MakeContext, server: Server, name: str, seed: int, count: int) -> Presser:
    """Take a walk on one of `PAGES`."""
    presser = arrive(make_context, server, name, seed)
    for done in range(0, count, PRESSES):
        if name in SYSTEMS:
            presser.request("restart", scenario=CALM, settings={"system": name})
            presser.presses.append(f"(a new run in {name})")
            presser.settle()
        presser.walk(min(PRESSES, count - done))
    return presser


@pytest.mark.smoke
@pytest.mark.parametrize("name", PAGES)
def test_a_walk(make_context: MakeContext, server: Server, name: str) -> None:
    walk(make_context, server, name, 1, PRESSES)


@pytest.mark.parametrize("name", ["textbook", "editor", "wall"])
def test_a_slow_browser_takes_the_same_walk(make_context: MakeContext, server: Server, name: str) -> None:
    def make_slow_context(**options: object) -> BrowserContext:
        context = make_context(**options)
        context.on("page", lambda page: slow_down(page, 3))
        return context

    usual, slow = (walk(make, server, name, 1, PRESSES) for make in (make_context, make_slow_context))
    assert slow.presses == usual.presses


def test_a_walk_notices_each_kind_of_fault(make_context: MakeContext, server: Server) -> None:
    presser = Presser(make_context().new_page(), server, "faults")
    presser.open("/play")
    presser.request("press", id="1", commands=["restart A"])
    presser.request("share", look_us="soon")
    presser.page.evaluate("document.querySelector('#undo').textContent = 'Undo undefined'")
    starts = ["press was refused", "share was refused: The field", "the page shows: Undo undefined"]
    assert all(fault.startswith(start) for fault, start in zip(presser.faults(), starts, strict=True))


def test_nodes_come_and_go_only_under_a_leader(make_context: MakeContext, server: Server) -> None:
    presser = arrive(make_context, server, "textbook", 1)
    assert len(presser.controls("#node-stepper button")) == 2
    presser.press(*presser.controls("[data-verb=kill]"), 0)
    assert presser.controls("#node-stepper button") == []
    presser.press(*presser.controls(".grip[data-id=A]"), 0)
    offered = [each.name for each in presser.controls()]
    assert "Restart" in offered
    assert "Remove" not in offered
    presser.escape()
    presser.pass_time(30)
    assert len(presser.controls("#node-stepper button")) == 2


def test_a_lesson_offers_no_command_during_an_experiment(make_context: MakeContext, server: Server) -> None:
    presser = arrive(make_context, server, "lesson", 1)
    presser.open("/lessons/split-brain?step=task")
    assert presser.controls("[data-verb]")
    presser.press(*presser.controls("#show-me"), 0)
    assert presser.controls("[data-verb]") == []
    presser.pass_time(120)
    assert presser.controls("[data-verb]")


@pytest.mark.job("seeds")
@pytest.mark.parametrize("name", PAGES)
def test_a_fresh_seed(make_context: MakeContext, server: Server, name: str) -> None:
    seed = random.randrange(10**9)
    print(f"walk({name!r}, {seed}, {FRESH_PRESSES})")  # A failure shows this, even if it's a timeout.
    walk(make_context, server, name, seed, FRESH_PRESSES)
