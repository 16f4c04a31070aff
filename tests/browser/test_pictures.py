"""The wall's pictures: live, embedded, side by side, and with the evidence that a question is about."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from server.teaching.rooms.catalogue import ours
from tests.support.browser.visitor import Visitor
from tests.support.browser.wall import Projector

SIZES = """(texts) => texts.filter((text) => text.textContent && text.getBoundingClientRect().width)
  .map((text) => parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a)"""

OUT_OF_BOX = """() => [...document.querySelectorAll(".sketch .client text")]
  .filter((words) => words.getBBox().width > words.parentNode.querySelector(".box").getBBox().width)
  .map((words) => `wider than its box: ${words.textContent}`)"""

STILLS = """async () => {
  const wall = document.querySelector(".wall");
  const stills = [];
  window.plays = true;
  for (let before; wall.dataset.kind === "run" && !wall.ariaBusy; await new Promise(requestAnimationFrame)) {
    const caption = wall.querySelector(".wall-caption").textContent;
    if (caption !== before) stills.push(new Set());
    before = caption;
    stills.at(-1).add(wall.querySelector(".messages").innerHTML);
  }
  return stills.slice(0, -1).map((each) => [...each]); // The last sentence also gets the run's end.
}"""
"""JavaScript that plays a run, and returns the drawings of its messages for each caption."""


def press(page: Page, verb: str) -> None:
    """Press one of a live picture's verbs."""
    page.locator(".picture-verbs").get_by_role("button", name=verb, exact=True).click()


def press_until(projector: Projector, kind: str) -> None:
    """Press Next until a slide of this kind is shown."""
    while projector.data("kind") != kind:
        projector.press()


def test_an_embed_in_large_print_scales_with_its_frame(page: Page) -> None:
    """Its words are 28 px in a frame as large as the wall. A node can be killed, and the run started over."""
    page.set_viewport_size({"width": 1920, "height": 1080})
    page.goto("/embed/three-nodes?size=wall&look=0")
    node = page.locator(".node[data-id=B]")
    expect(node).to_be_visible()
    assert min(page.locator(".picture text").evaluate_all(SIZES)) >= 28

    page.set_viewport_size({"width": 960, "height": 540})
    expect(page.locator(".picture-verbs")).to_be_in_viewport(ratio=1)
    node.locator(".grip").click()
    press(page, "Kill")
    expect(node).to_have_class(re.compile("dead"))
    press(page, "Start over")
    expect(node).not_to_have_class(re.compile("dead"))


def test_an_embedded_step_takes_the_walls_look(page: Page) -> None:
    """Unlike an embedded vote, it starts with the step's words."""
    page.goto("/embed/sharding/keys?size=wall")
    expect(page.locator(".wall :is(.overview, .map-part):visible").first).to_be_visible()
    expect(page.locator(".wall")).to_have_attribute("data-kind", "words")


def test_the_playground_goes_to_the_wall_as_it_is(quiet: Visitor) -> None:
    """The run is still live there, and the verbs repair it. Escape closes a node's actions, not the wall."""
    page = quiet.page
    page.locator("[data-verb=kill]").click()
    page.locator("#play").click()
    expect(page.locator(".node.dead")).to_have_count(1)
    quiet.button("Present").click()

    dead = page.locator(".wall .node.dead")
    expect(dead).to_have_attribute("data-id", "A")
    page.locator(".wall .grip[data-id=B]").click()
    expect(page.get_by_role("button", name="Cancel")).to_be_visible()
    page.keyboard.press("Escape")
    press(page, "Restart A")
    expect(dead).to_have_count(0)
    page.get_by_role("button", name=re.compile("^Mode")).click()
    press(page, "quorum")
    expect(page.get_by_role("button", name="Mode: quorum")).to_be_visible()


@pytest.mark.parametrize(
    "address", ["/compare/own", *(f"/systems/{name}" for name in ours().library.stories)]
)
def test_runs_side_by_side_fit(page: Page, address: str) -> None:
    """*Present* leads to the wall, where nothing is cropped, overlapping or too small."""
    page.set_viewport_size({"width": 1280, "height": 720})
    page.goto(address)
    page.get_by_role("button", name="Menu", exact=True).click()
    link = page.get_by_role("link", name="Present", exact=True)
    if address == "/compare/own":
        expect(link).to_have_attribute("href", re.compile("runs=async"))
    projector = Projector(page, f"{address}{link.get_attribute('href')}")
    expect(page.locator(".side-by-side section").first).to_be_visible()
    faults = []
    while projector.position != "ignored":
        faults += projector.faults() + page.evaluate(OUT_OF_BOX)
        projector.press()
    assert not faults, "\n".join(faults)


def test_a_question_about_kafka_shows_who_is_in_sync(page: Page) -> None:
    """The question rests on B having left the list, and the picture keeps its place."""
    projector = Projector(page, "/lessons/real-systems?present&step=kafka")
    in_sync, leader = page.locator(".actor .member.marked:visible"), page.locator(".node[data-id=A] .body")
    press_until(projector, "ask")
    expect(in_sync).to_have_text(["A"])
    press_until(projector, "run")
    place = leader.bounding_box()
    press_until(projector, "result")
    expect(in_sync).to_have_text(["A"])
    assert leader.bounding_box() == place


def test_the_watermark_waits_for_its_prediction(page: Page) -> None:
    """It would give the answer away."""
    projector = Projector(page, "/lessons/real-systems?present&step=watermark")
    name = page.locator(".watermark-name", has_text="high watermark")
    while projector.data("kind") != "run":
        expect(name).to_be_hidden()
        projector.press()
    press_until(projector, "result")
    expect(name).to_be_visible()


def test_a_live_cluster_opens_its_shards(page: Page) -> None:
    """A write has a key of the shard in view, and each leader can be killed from the overview."""
    Projector(page, "/play?present=live&v=1&set=nodes:6,shards:6,replication-factor:3&look=0")
    press(page, "Show shard")
    press(page, "3")
    expect(page.locator(".node .letter:visible")).to_have_text(["D", "E", "F"])
    page.get_by_role("button", name=re.compile(r"^Write \w+=")).click()
    press(page, "Leave shard 3")
    press(page, "Kill leader")
    press(page, "Kill E")
    expect(page.locator(".node.dead .grip:visible")).to_have_accessible_name("Node E, dead")


def test_reduced_motion_shows_one_still_for_each_sentence(page: Page) -> None:
    """Between two captions, nothing moves. Messages have no numbers, which the hall would take for answers."""
    page.emulate_media(reduced_motion="reduce")
    projector = Projector(page, "/play?present&v=1&do=100:write+x+1&end=3000")
    press_until(projector, "run")
    stills = page.evaluate(STILLS)
    assert len(stills) > 1
    assert all(len(pictures) == 1 for pictures in stills)
    assert not re.search(r"[→←↓↑]", str(stills))
