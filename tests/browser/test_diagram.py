"""The diagram: no text covers another, at any size, in any scene, and other texts can point into it."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from server import paths
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from tests.browser.conftest import MakeContext
from tests.support import tiers
from tests.support.browser.looks import OVERLAPS
from tests.support.browser.visitor import QUICKLY, WHOLE, Visitor, hurry, keep_messages, until

SCENES = sorted((paths.folder("lessons") / "scenes").glob("[0-9]*.yaml"))[1:]
"""All stories; the first scene is the one that the playground opens with."""
CROWDED = ("07-split-vote", "20-name-cache")
"""Scenes that `full` always checks, whichever others it samples."""


@pytest.mark.parametrize(
    "size",
    tiers.cases([(1440, 900), (1920, 1080), (390, 844)], by_day=[(390, 844)]),
    ids=lambda size: f"{size[0]}",
)
@pytest.mark.parametrize(
    "scene",
    tiers.cases(SCENES, by_day=[each for each in SCENES if each.stem in CROWDED], in_full=SCENES[::5]),
    ids=lambda each: each.stem,
)
def test_no_text_covers_another(make_context: MakeContext, scene: Path, size: tuple[int, int]) -> None:
    """At every moment of a scene, each text on the diagram can be read."""
    visitor = Visitor(make_context(viewport={"width": size[0], "height": size[1]}).new_page()).open()
    visitor.begin_at_end_of(scene.stem.partition("-")[2])
    assert visitor.page.evaluate(OVERLAPS, 120) == []


@pytest.mark.parametrize(
    "size", [pytest.param((1440, 900), marks=pytest.mark.night), (390, 844)], ids=lambda size: f"{size[0]}"
)
def test_logs_as_rows(make_context: MakeContext, size: tuple[int, int]) -> None:
    """A lesson step shows the logs as rows: entry 2 differs between them, and no text covers another."""
    page = make_context(viewport={"width": size[0], "height": size[1]}).new_page()
    page.goto("/lessons/controls?step=rows")
    page.get_by_role("button", name="Send both orders").click()
    hurry(page, "10")
    column = page.locator("#diagram .column", has=page.locator(".index", has_text=re.compile("^2$")))
    expect(column).to_have_attribute("aria-label", re.compile("order=2 on A and B; an empty entry on C"))
    expect(page.locator("#diagram .log")).to_have_count(0)
    expect(page.locator("#played")).to_be_hidden()
    assert page.evaluate(OVERLAPS, 60) == []


ALONE = """async ([state, style, spot]) => {
  const { Stage } = await import('/static/js/diagram/stage.js');
  const host = document.querySelector('#diagram').cloneNode(false);
  document.querySelector('#diagram').replaceWith(host);
  const stage = new Stage(host, { logs: style, spot }, { choose() {} });
  stage.draw({ state, timeUs: 0 });
  const drawn = () => new Promise((done) => host.addEventListener('drawn', done, { once: true }));
  while (stage.anchor(spot) === null) await drawn();
  const box = ({ left, top, right, bottom }) => [left, top, right, bottom].map(Math.round);
  const at = stage.anchor(spot);
  return {
    anchor: box(at),
    ring: box(host.querySelector('.emphasis:last-child').getBoundingClientRect()),
    text: document.elementsFromPoint(at.x + at.width / 2, at.y + at.height / 2 + 3)
      .map((element) => element.closest('.cell, .node')?.querySelector('.label, .letter').textContent)
      .find(Boolean),
  };
}"""
"""JavaScript that draws a state on a diagram of its own, and finds a spot on it."""


@pytest.mark.parametrize("style", ["columns", "rows"])
def test_a_text_can_point_at_an_entry(page: Page, style: str) -> None:
    """The place that the diagram names for an entry is where that entry is drawn, with a ring around it."""
    visitor = Visitor(page).open()
    visitor.begin_quietly()
    visitor.command("write order a-rather-long-value", "write x 2")
    visitor.go_at(QUICKLY)
    visitor.play()
    expect(page.locator("#diagram .cell.flushed", has_text="x=2")).to_have_count(3)
    visitor.page.reload()
    visitor.wait()
    state = visitor.wire.keyframes[-1]["state"]
    for spot, text in (({"node": "B", "index": 2}, "x=2"), ({"node": "C"}, "C")):
        found = page.evaluate(ALONE, [state, style, spot])
        assert found["text"] == text
        (left, top, right, bottom), ring = found["anchor"], found["ring"]
        assert ring[0] < left < right < ring[2]
        assert ring[1] < top < bottom < ring[3]


TOGETHER = """async (pictures) => {
  const { Stage } = await import('/static/js/diagram/stage.js');
  const stages = pictures.map(([, look]) => {
    const host = document.body.appendChild(document.createElement('div'));
    host.className = 'diagram';
    const stage = new Stage(host, look);
    stage.resize({ width: 900, height: 600 });
    return stage;
  });
  stages.forEach((stage, place) => stage.draw({ state: pictures[place][0], timeUs: 0 }));
  return stages.map(({ host }) => ({
    roles: [...host.querySelectorAll('.node .role')].map((text) => text.textContent),
    says: host.querySelector('.client .last').textContent,
    size: host.querySelector('.client .last').getAttribute('font-size'),
    term: getComputedStyle(host.querySelector('.node .term')).display,
  }));
}"""
"""JavaScript that draws each state with its look on one page, and reads the labels."""


def test_stages_on_one_page_keep_their_own_looks_and_systems(visitor: Visitor) -> None:
    states = []
    for settings in ({"system": "postgresql"}, {}):
        visitor.request("restart", scenario="calm-start", settings=settings, look_us=3_000_000)
        system = settings.get("system", "textbook")
        until(
            visitor.page, lambda system=system: visitor.wire.keyframes[-1]["state"]["run"]["system"] == system
        )
        visitor.settle()
        states.append(visitor.wire.keyframes[-1]["state"])
    postgresql, textbook = states
    look = {"isPlain": True, "isGradual": True, "isLargePrint": True}
    real, plain, full = visitor.page.evaluate(TOGETHER, [[postgresql, {}], [textbook, look], [textbook, {}]])
    assert real["roles"][:2] == ["Primary", "Standby"]
    assert re.fullmatch(r"x=1 OK after 1(\.\d)? ms", real["says"])
    assert plain == {
        "roles": ["Leader", "Follower", "Follower"],
        "says": "x=1 OK",
        "size": "12",
        "term": "none",
    }
    assert (full["roles"][1], full["size"], full["term"]) == ("Follower 1", "11", "block")
    assert re.fullmatch(r"x=1 OK after 0\.\d\d? s", full["says"])


NOTE_TIP = """() => {
  const tip = document.querySelector('.legend');
  const isCovered = (each) => {
    const [own, other] = [tip, each].map((element) => element.getBoundingClientRect());
    return other.width > 0 && own.left < other.right && own.right > other.left
      && own.top < other.bottom && own.bottom > other.top;
  };
  new MutationObserver(() => {
    const parts = [...document.querySelectorAll('#diagram :is(.node, .cell:not(.blank *), .link .box, .still text)')];
    if (!tip.hidden) window.said ??= [tip.textContent, parts.filter(isCovered).length];
  }).observe(tip, { attributes: true });
}"""
"""JavaScript that notes the first tip, which leaves by itself, and how many parts of the picture it covers."""


def test_a_mark_is_explained_once_and_then_on_request(visitor: Visitor) -> None:
    """A tip comes when its mark decides something, and covers nothing on a phone. Hovering repeats it."""
    page, ring = visitor.page, "Ring: the election timer. Each heartbeat refills it."
    tip = page.locator(".legend")
    # A request reloads a page that's polling. That would lose the note, and the action that tips wait for.
    visitor.request("playback", action="play")
    expect(page.locator(".click-hint")).to_be_visible()
    expect(tip).to_be_hidden()
    page.evaluate(NOTE_TIP)
    visitor.say("set election-timeout-max 60s", "set election-timeout-min 59s")
    page.set_viewport_size({"width": 390, "height": 664})
    visitor.command("kill B", "kill C", "restart B", "restart C", "kill A")  # Their timers start anew.
    visitor.request("playback", action="hurry")
    until(page, lambda: page.evaluate("localStorage['marks-explained']"))
    assert page.evaluate("window.said") == [ring, 0]
    assert page.evaluate("localStorage['marks-explained']") == ".ring"
    page.set_viewport_size({"width": 1280, "height": 800})
    visitor.show_every_mark()
    # After its restart, B only learns what's committed from the next leader.
    # That has to be C, because a leader has no ring.
    visitor.command("kill B", "kill C", "restart C", "promote C", "restart B")
    expect(visitor.cell("B", "x=1").locator(".tick")).to_be_visible()
    visitor.hold()
    visitor.cell("B", "x=1").hover()
    expect(page.locator("#provenance")).to_contain_text("Tick: committed.")
    expect(page.locator("#provenance")).not_to_contain_text("Empty entry")
    expect(tip).to_be_hidden()
    visitor.node("B").hover()
    expect(tip).to_contain_text(ring)


def test_the_tip_for_a_fill_stands_beside_its_column(page: Page) -> None:
    page.set_viewport_size({"width": 1366, "height": 657})
    page.add_init_script("localStorage['marks-explained'] = '.flow'")
    Visitor(page).open("/play?v=1&set=capacity:20/s&do=0:load+writes+4/s&end=9000&look=9000")
    keep_messages(page)
    page.evaluate("document.dispatchEvent(new Event('page:act'))")
    expect(page.locator(".legend")).to_contain_text("Orange fill")
    tip, node = (page.locator(each).last.bounding_box() for each in (".legend", "#diagram .node"))
    assert tip["y"] > node["y"]


MEANT = """(id) => {
  const [from, to] = id.split('-').map((node) => document.querySelector(`.grip[data-id="${node}"]`));
  const centre = ({ left, width }) => left + width / 2;
  const { top } = document.querySelector(`.link[data-id="A-C"] .line`).getBoundingClientRect();
  const [left, right] = [from, to].map((grip) => centre(grip.getBoundingClientRect()));
  return [0.2, 0.5, 0.8].flatMap((part) => [-10, 10].map((off) => ({
    x: left + part * (right - left), y: top + off,
  })));
}"""
"""JavaScript that returns points on both edges of the lane between two nodes."""


def test_a_scenario_about_terms_shows_them(visitor: Visitor) -> None:
    terms = visitor.page.locator(".node .term:visible")
    expect(terms).to_have_count(0)
    visitor.begin_at_end_of("election")
    expect(terms.first).to_have_text("term 2")


@pytest.mark.smoke
def test_each_stretch_of_a_lane_means_one_link(visitor: Visitor) -> None:
    """A wire is 24 px wide all along. It names its link, and the first click ends the hint."""
    page = visitor.page
    expect(page.locator(".click-hint")).to_be_visible()
    visitor.hold()
    page.locator(".messages").evaluate("(layer) => layer.remove()")  # A heartbeat may be in the way.
    for stretch, link in (("A-B", "A – B"), ("B-C", "A – C")):
        for point in page.evaluate(MEANT, stretch):
            page.mouse.move(**point)
            expect(page.locator(".wire .ends:visible")).to_have_text(link)
    page.mouse.click(**point)
    page.get_by_role("menu", name="Link between A and C").get_by_role("menuitem", name="Cut").first.click()
    expect(page.locator(".slashes:visible")).to_have_count(1)
    expect(page.locator('.link[data-id="A-C"] .slashes')).to_be_visible()
    expect(page.locator(".click-hint")).to_have_count(0)


def test_a_person_chooses_the_sides(visitor: Visitor) -> None:
    """One press cuts the leader off. The options start from the sides that the network has."""
    page = visitor.page
    visitor.hold()
    sides = page.locator(".network-side:visible")
    visitor.do("split")
    expect(sides).to_have_text(["no majority", "majority"])
    expect(visitor.verb("heal")).to_be_focused()
    visitor.press("Choose the sides")
    visitor.press("A")
    expect(visitor.button("Split")).to_have_attribute("aria-description", "Put someone on each side.")
    for node in "BC":
        visitor.press(node)
    page.get_by_label("can reach").select_option(label="only B, C")
    visitor.press("Split")
    expect(sides.filter(has_text="you")).to_have_text("majority · you")
    assert visitor.state()["groups"] == [["B", "C", "1"], ["A"]]


def test_fast_traffic_flows_and_a_visitors_own_write_stays_a_message(visitor: Visitor) -> None:
    """Background reads are one flow instead of many messages, and the machine's level rises with them."""
    page = visitor.page
    visitor.begin_quietly()
    visitor.command("set capacity 60/s", "set outstanding none", "load reads 100/s by 2")
    visitor.play()
    expect(page.locator(".diagram .flow.read")).to_have_count(1)
    expect(page.locator(".rate-meter.reads")).to_contain_text("reads a second")
    expect(page.locator(".work[data-log=A] .spent.reads")).to_have_text("60 reads/s")
    expect(page.locator(".message.read:visible")).to_have_count(0)
    visitor.hold()
    visitor.write("x", "7")
    expect(page.locator(".message.write:visible")).to_contain_text("x=7")


def test_the_keyboard_reaches_a_copy_that_another_stands_for(page: Page) -> None:
    """Above the table, copies of a write leave as one message. A hidden one appears while it has the focus."""
    Visitor(page).open("/play?v=1&set=nodes:6&do=1000:write+k+1&end=1360&look=1360")
    copies = page.locator('.message.append[aria-label*="k=1"]')
    expect(copies).to_have_count(5)
    expect(copies.locator("visible=true").first).to_contain_text("k=1 ×")
    hidden = page.locator(
        f'.message[data-id="{copies.locator("visible=false").first.get_attribute("data-id")}"]'
    )
    hidden.focus()
    expect(hidden).to_be_visible()
    hidden.blur()
    expect(hidden).to_be_hidden()


TWO_WRITES = "script: [write x 1, wait 3s, write x 2, wait 2s]"
BOX = (
    "(each) => { const { x, y, width, height } = each.getBoundingClientRect(); return [x, y, width, height] }"
)


def test_the_chip_that_travels_is_the_entry_that_is_stored(page: Page) -> None:
    """Just before it arrives, a copy rests above its node, and looks like its entry. Going back undoes it."""
    visitor = Visitor(page).open("/play?v=1&do=0:write+x+1;3000:write+x+2&end=5000&look=5000")
    chips = page.locator(".message.entry.subject:visible")
    expect(visitor.cell("C", "x=2")).to_be_visible()

    def look_at(us: int) -> None:
        script = (
            "(knob, us) => { knob.value = us; knob.dispatchEvent(new Event('input', { bubbles: true })); }"
        )
        page.locator("#scrub").evaluate(script, str(us))

    wire = Run(seed=visitor.state()["run"]["seed"], scenario=read_scenario(TWO_WRITES, "test.yaml"))
    wire.advance(3_400_000)
    copy = next(each for each in wire.state["messages"].values() if each["count"] and each["target"] == "C")
    due = page.locator('.cell.due[data-log="C"]')
    until(
        page, lambda: look_at(copy["arrives_us"] - 1000) or due.count()
    )  # The timeline loads a moment later.
    expect(due).to_have_text("not yet")
    chip = page.locator(f'.message[data-id="{copy["id"]}"] .pill')
    flying, fill = chip.evaluate(BOX), chip.evaluate("(each) => getComputedStyle(each).fill")
    look_at(copy["arrives_us"] + 1000)
    entry = visitor.cell("C", "x=2").locator(".box")
    expect(entry).to_have_css("fill", fill)
    x, y, *size = entry.evaluate(BOX)
    assert [x, *size] == pytest.approx([flying[0], *flying[2:]], abs=10)
    assert flying[1] + flying[3] < visitor.node("C").locator(".letter").evaluate(BOX)[1] < y
    expect(visitor.cell("C", "x=1").locator(".box")).not_to_have_css("fill", fill)
    look_at(3_400_000)
    expect(chips).to_have_text(["x=2"])  # The two copies are still in one place.
    expect(visitor.cell("C", "x=2")).to_have_count(0)


def test_a_phone_shows_the_waiting_copy_and_keeps_its_rows_through_the_loss(
    make_context: MakeContext,
) -> None:
    """The card and the repair that follow take no row, and push no button out of the window."""
    page = make_context(viewport={"width": 390, "height": 664}).new_page()
    link = "v=1&set=send-delay:3s&do=0:write+x+1;5000:write+x+2&end=6000&look=6000"
    visitor = Visitor(page).open(f"/play?{link}")
    expect(page.get_by_role("img", name="x=2, still at A, waiting to be sent")).to_contain_text(
        "we added this"
    )
    expect(page.locator('.cell.due[data-log="B"]')).to_have_text("not yet")
    visitor.hold()
    visitor.command("kill A")
    expect(page.get_by_role("img", name="x=2, never sent: A died first")).to_be_in_viewport()
    visitor.go_at(QUICKLY)
    visitor.play()
    expect(page.locator("#result-title")).to_be_visible()
    expect(page.locator(".unsent:visible")).to_have_count(0)
    expect(page.locator(".stack-row.lost .label")).to_have_text(["x=2", "missing", "missing"])
    for name in ("Restart A", "Start over"):
        expect(visitor.button(name)).to_be_in_viewport(ratio=WHOLE)
    assert page.evaluate("document.scrollingElement.scrollHeight") <= 664
