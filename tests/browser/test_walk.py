"""Random presses in every system and program show nothing internal, too small or too wide, and log no error."""

from __future__ import annotations

from typing import Any

import pytest
from playwright.sync_api import expect

from server.runs.run.start import CALM
from server.simulator.systems import SYSTEMS
from tests.browser.conftest import MakeContext
from tests.support.browser.walker import Walker

WINDOWS = {"laptop": {"width": 1366, "height": 700}, "phone": {"width": 390, "height": 664}}
STARTS: dict[str, dict[str, Any]] = {
    **{name: {"scenario": CALM, "settings": {"system": name}} for name in SYSTEMS},
    "patroni": {
        "scenario": CALM,
        "settings": {"system": "postgresql", "patroni": "on", "search-index": "log"},
    },
    "shards": {"scenario": CALM, "settings": {"nodes": 5, "shards": 6}},
    "multi-leader": {"scenario": "two-leaders"},
    "leaderless": {"scenario": "no-leader"},
}


def arrive(make_context: MakeContext, window: str, name: str, path: str = "/play") -> Walker:
    walker = Walker(make_context(viewport=WINDOWS[window]).new_page(), f"{window} {name}")
    walker.page.goto(path)
    expect(walker.page.locator("#scrub")).to_be_enabled()  # The timeline loads last.
    return walker


@pytest.mark.parametrize(("window", "half"), [("laptop", 0), ("phone", 1)])
def test_a_short_walk_through_the_systems(make_context: MakeContext, window: str, half: int) -> None:
    walker = arrive(make_context, window, "short")
    for name in list(STARTS)[half::2]:
        walker.walk(4, STARTS[name])
        walker.page.keyboard.press("Escape")
    assert walker.wire.answers_to("press")


@pytest.mark.night
@pytest.mark.parametrize("window", WINDOWS)
@pytest.mark.parametrize("name", STARTS)
def test_a_long_walk(make_context: MakeContext, window: str, name: str) -> None:
    arrive(make_context, window, name).walk(40, STARTS[name])


@pytest.mark.parametrize("window", WINDOWS)
def test_a_walk_in_a_comparison(make_context: MakeContext, window: str) -> None:
    arrive(make_context, window, "compare", "/compare/own").walk(40)


def test_a_walk_notices_each_kind_of_fault(make_context: MakeContext) -> None:
    walker = arrive(make_context, "phone", "faulty")
    walker.check()
    walker.page.evaluate("""() => {
      document.querySelector('#undo').textContent = 'Undo undefined';
      document.querySelector('.node .letter').style.fontSize = '8px';
      document.querySelector('#verbs').style.width = '400px';
    }""")
    internal, small, wide = walker.faults()
    assert internal == "Undo undefined"
    assert small.startswith('"A" is ')
    assert wide == "the page scrolls sideways by 10 px"


COVERED = """([ones, others]) => {
  const boxes = (kind) => [...document.querySelectorAll(kind)].map((each) => [each, each.getBoundingClientRect()]);
  return boxes(ones).filter(([one, a]) => boxes(others).some(([other, b]) =>
    one !== other && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)).length;
}"""


def test_crowded_pictures_on_a_phone(make_context: MakeContext) -> None:
    """A walk rarely gets to these."""
    walker = arrive(make_context, "phone", "crowded")
    page = walker.page
    walker.request("restart", scenario=CALM, settings={"system": "postgresql", "search-index": "log"})
    for line in ("kill A", "promote B", "restart A", "kill C"):
        walker.command(line)
        for _ in range(8):
            walker.request("playback", action="step")
    walker.check()
    expect(page.locator("#repairs button").last).to_have_text("More…")
    expect(page.locator(".node .role:visible")).to_have_text(["Old primary", "Primary", "dead"])
    walker.request("restart", scenario="no-leader", settings={"nodes": 9}, look_us=3_000_000)
    expect(page.locator(".value-card:visible")).to_have_count(9)
    assert page.evaluate(COVERED, [".value-card .time"] * 2) == 0
    walker.request("restart", **STARTS["shards"])
    expect(page.locator(".overview .pill:visible")).to_have_text("x=1 OK")
    assert page.evaluate(COVERED, [".overview .pill", ".overview .replica"]) == 0
