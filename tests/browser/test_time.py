"""The timeline: going back to any moment of a run, and branching from it."""

from __future__ import annotations

import re
from typing import Any

from playwright.sync_api import Locator, Page, Route, expect

from tests.support.browser.visitor import SLOWLY, Visitor, until


def crashed(quiet: Visitor) -> float:
    """Write a value, kill the leader, wait for a new one, pause, and return the time in seconds."""
    quiet.command("write x 1")
    quiet.play()
    expect(quiet.cell("C", "x=1")).to_be_visible()
    quiet.command("kill A")
    expect(quiet.page.locator(".node.dead")).to_have_count(1)
    expect(new_leader(quiet)).to_have_count(1)
    quiet.hold()
    return seconds(quiet)


def new_leader(visitor: Visitor) -> Locator:
    return visitor.page.locator(".node:not(.dead)", has_text="Leader")


def seconds(visitor: Visitor) -> float:
    return float((visitor.page.locator("#time").text_content() or "").removesuffix(" s"))


def test_jumping_back_shows_the_crash_and_playing_on_comes_back(quiet: Visitor) -> None:
    """Jumping back shows the crash, and playing from there continues into the present."""
    end = crashed(quiet)
    quiet.jump_back("crash")
    expect(quiet.page.locator("#narration")).to_contain_text("A loses power")
    until(quiet.page, lambda: seconds(quiet) < end)
    expect(quiet.button("Back to now")).to_be_visible()
    quiet.tool("Step back")
    expect(quiet.page.locator(".node.dead")).to_have_count(0)
    quiet.tool("Step")
    expect(quiet.page.locator(".node.dead")).to_have_count(1)
    quiet.play()
    expect(quiet.button("Back to now")).to_be_hidden()
    expect(new_leader(quiet)).to_have_count(1)
    quiet.hold()
    assert seconds(quiet) >= end


def test_another_branch_tells_its_own_story(quiet: Visitor) -> None:
    """Branching from before a crash clears the crash from the selection, captions and announcements."""
    page = quiet.page
    crashed(quiet)
    row = quiet.events("A is dead").first
    row.locator(".event-text").click()
    expect(row).to_have_class(re.compile(r"\blit\b"))
    says = page.get_by_role("region", name="Details")
    expect(says).to_contain_text("A is dead")
    expect(page.locator("#spoken")).not_to_be_empty()
    quiet.jump_back("crash")
    expect(page.locator("#spoken")).to_contain_text("A loses power")
    quiet.tool("Step back")
    expect(page.locator(".node.dead")).to_have_count(0)
    quiet.write("y", "2")
    expect(quiet.button("Back to now")).to_be_hidden()
    expect(page.get_by_label("Branch", exact=True).locator("option")).to_have_count(2)
    quiet.hold()
    expect(page.locator(".node.dead")).to_have_count(0)
    expect(says).to_be_hidden()
    for place in ("#narration", "#spoken > :last-child"):
        expect(page.locator(place)).to_contain_text("y=2")
        expect(page.locator(place)).not_to_contain_text("dead")
    quiet.events()
    expect(page.locator(".event").first).to_be_visible()
    expect(page.locator(".event.lit")).to_have_count(0)


def test_scrubbing_by_keyboard(quiet: Visitor) -> None:
    """The timeline is a slider that works by keyboard and announces its position."""
    crashed(quiet)
    slider = quiet.page.get_by_role("slider", name="Moment shown")
    slider.focus()
    before = seconds(quiet)
    for _ in range(3):
        slider.press("ArrowLeft")
    quiet.see()
    expect(slider).to_have_attribute("aria-valuetext", re.compile(r"^\d+\.\d\d s of \d+\.\d\d s$"))
    assert seconds(quiet) < before
    slider.press("Home")
    expect(quiet.page.locator("#time")).to_have_text("0.00 s")
    slider.press("End")
    expect(slider).to_have_attribute("aria-valuetext", re.compile("^now"))
    expect(quiet.page.locator("#time")).to_have_text(f"{before:.2f} s")


def test_acting_in_the_past_makes_a_branch(quiet: Visitor) -> None:
    """A command given in the past starts a new branch and leaves the original one unchanged."""
    crashed(quiet)
    quiet.jump_back("crash")
    quiet.tool("Step back")
    quiet.write("y", "7")
    branches = quiet.page.get_by_label("Branch", exact=True)
    expect(branches.locator("option")).to_have_count(2)
    expect(branches.locator("option").last).to_contain_text("write y 7")
    expect(quiet.page.locator(".node.dead")).to_have_count(0)
    expect(quiet.cell("C", "y=7")).to_be_visible()  # The run plays on by itself.
    quiet.hold()
    quiet.page.locator("#open-time-tools").click()
    branches.select_option("1")
    expect(quiet.page.locator(".node.dead")).to_have_count(1)
    expect(quiet.cell("C", "y=7")).to_have_count(0)
    branches.select_option("2")
    expect(quiet.cell("C", "y=7")).to_be_visible()


def test_undo_takes_back_one_press_at_a_time(visitor: Visitor) -> None:
    """Undo works by button and by key, also after a reload, and takes back *Start over* too."""
    page, undo = visitor.page, visitor.button("Undo")
    dead = page.locator(".node.dead")
    expect(undo).to_have_accessible_description(re.compile("nothing to undo"))
    visitor.do("kill")
    visitor.say("kill B")
    expect(dead).to_have_count(2)
    visitor.press("Start over")
    expect(dead).to_have_count(0)
    page.reload()
    visitor.wait()
    undo.click()
    expect(dead).to_have_count(2)
    field = visitor.palette()
    field.press("Control+z")  # A text field has its own.
    field.press("Escape")
    visitor.settle()
    expect(dead).to_have_count(2)
    page.keyboard.press("Control+z")
    expect(dead).to_have_count(1)
    undo.click()
    expect(dead).to_have_count(0)
    expect(undo).to_be_disabled()
    expect(visitor.button("Pause playback")).to_be_visible()


def test_a_page_that_came_late_goes_back_to_the_beginning(quiet: Visitor) -> None:
    """After a reload, the timeline still goes back to the start of the run."""
    crashed(quiet)
    quiet.page.reload()
    quiet.wait()
    expect(quiet.page.locator("body")).not_to_have_class("past")
    slider = quiet.page.get_by_role("slider", name="Moment shown")
    expect(slider).to_have_attribute("aria-valuetext", re.compile("^now"))
    quiet.tool("Step back")
    slider.focus()
    expect(slider).to_have_attribute("min", "0")
    slider.press("Home")
    expect(quiet.page.locator("#time")).to_have_text("0.00 s")
    expect(quiet.page.locator(".node.dead")).to_have_count(0)
    expect(quiet.cells("A")).to_have_count(0)


LEFT_END = """() => {
  const canvas = document.getElementById('scrub-picture');
  const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext('2d', { willReadFrequently: true });
  copy.drawImage(canvas, 0, 0);
  const pixel = copy.getImageData(12 * devicePixelRatio, canvas.height / 2, 1, 1).data;
  return '#' + [...pixel].slice(0, 3).map((part) => part.toString(16).padStart(2, '0')).join('');
}"""
TERM_1 = "getComputedStyle(document.documentElement).getPropertyValue('--t1').trim()"


COUNT_TO = """async (more) => {
  const count = () => parseInt(document.getElementById('count').textContent.replaceAll(',', ''), 10);
  const end = count() + more;
  while (count() < end) await new Promise(requestAnimationFrame);
}"""


def test_after_a_reload_the_line_of_time_has_its_past(quiet: Visitor) -> None:
    """After a reload during playback, the timeline shows the full history and its markers."""
    crashed(quiet)
    quiet.play()
    page = quiet.page
    held: list[Route] = []
    page.route("**/history.json*", lambda route: held.append(route))
    page.reload()
    quiet.wait()
    until(page, lambda: held)
    # Let the run continue for a while before the history arrives.
    page.evaluate(COUNT_TO, 100)
    for route in held:
        route.continue_()
    # The timeline is drawn a moment after the page loads. Its left end shows term 1.
    until(page, lambda: page.evaluate(LEFT_END) == page.evaluate(TERM_1))
    quiet.jump_back("crash")
    expect(page.locator("#narration")).to_contain_text("A loses power")


BUSY_AT_FIRST = """
const ask = fetch, refusal = { status: 429, headers: { 'Retry-After': '0' } };
window.asked = 0;
window.fetch = (address, ...options) => String(address).includes('history.json') && window.asked++ === 0
  ? Promise.resolve(new Response('{"ok":false}', refusal)) : ask(address, ...options);
"""


def test_a_busy_server_is_asked_again_for_the_past(quiet: Visitor) -> None:
    """The page requests the history again if the server is busy."""
    crashed(quiet)
    page = quiet.page
    page.add_init_script(BUSY_AT_FIRST)
    page.reload()
    quiet.wait()
    until(page, lambda: page.evaluate(LEFT_END) == page.evaluate(TERM_1))
    quiet.jump_back("crash")
    expect(page.locator("#narration")).to_contain_text("A loses power")
    assert page.evaluate("asked") == 2


def test_a_refused_act_in_the_past_changes_nothing(quiet: Visitor) -> None:
    """A refused command in the past creates no branch and doesn't change the moment shown."""
    crashed(quiet)
    quiet.tool("Step back")
    moment = seconds(quiet)
    field = quiet.palette()
    field.fill("kill Q")
    field.press("Enter")
    until(quiet.page, lambda: len(quiet.wire.answers_to("press")) == 1)
    assert not quiet.wire.answers_to("press")[0]["ok"]
    field.press("Escape")
    assert seconds(quiet) == moment
    with quiet.time_tools():
        expect(quiet.page.get_by_label("Branch", exact=True)).to_be_hidden()


def test_phone_has_the_line_of_time(make_context: Any) -> None:
    """The timeline is available on a phone, with a step button that's large enough to tap."""
    page: Page = make_context(viewport={"width": 390, "height": 844}, has_touch=True).new_page()
    visitor = Visitor(page).open()
    expect(page.get_by_role("slider", name="Moment shown")).to_be_visible()
    visitor.tool("Step back")
    expect(visitor.button("Back to now")).to_be_visible()
    with visitor.time_tools():
        box = page.locator("#step-back").bounding_box()
    assert box is not None
    assert min(box["width"], box["height"]) >= 36


def test_why_leads_from_a_node_to_the_command(quiet: Visitor) -> None:
    """*Why?* traces a dead node back to the kill command and links to that moment."""
    crashed(quiet)
    quiet.page.locator('.grip[data-kind="node"][data-id="A"]').click()
    quiet.page.get_by_role("menuitem", name="Why?").click()
    expect(quiet.page.locator(".why-answer")).to_contain_text("You killed A.")
    quiet.page.get_by_text("Technical details").click()
    chain = quiet.page.locator(".chain li")
    expect(chain.first).to_contain_text("Command: kill A.")
    expect(chain.last).to_have_class("asked")
    quiet.press("Show indexes and terms")
    expect(chain.last).to_contain_text("running: B and C")
    end = seconds(quiet)
    chain.first.get_by_role("button").click()
    expect(quiet.button("Back to now")).to_be_visible()
    assert seconds(quiet) < end


def test_a_message_of_the_past_is_dropped_on_a_branch(quiet: Visitor) -> None:
    """Dropping a past message by keyboard starts a new branch."""
    quiet.command("write x 1")
    quiet.play()
    expect(quiet.cell("C", "x=1")).to_be_visible()
    quiet.hold()
    message = quiet.page.get_by_label(re.compile("append x=1, A to C$"))
    message = message.and_(quiet.page.locator(":not([display=none])"))  # Its copy to B may stand for it.
    quiet.step_until(message.count, "Step back")
    message.first.focus()
    message.first.press("Enter")
    expect(quiet.page.get_by_role("menu")).to_contain_text("1 entry, term 1, sent")
    quiet.page.get_by_role("menuitem", name="Drop").press("Enter")
    expect(quiet.page.get_by_label("Branch", exact=True).locator("option")).to_have_count(2)


def test_the_tools_work_as_soon_as_they_are_shown(visitor: Visitor) -> None:
    """The timeline and Inspect arrive with the page, and wait for no timer."""
    page = visitor.page
    page.add_init_script("""{
      const later = setTimeout;
      window.setTimeout = (act, ms) => (ms >= 1000 ? 0 : later(act, ms));
    }""")
    visitor.open()
    expect(page.locator("#scrub")).to_be_enabled()
    page.locator("#open-time-tools").click()
    page.get_by_label("Go to", exact=True).select_option("stale")
    visitor.press("Go to the next one")
    expect(page.locator("#toasts")).to_contain_text("There is no stale read after this moment.")


def test_acting_during_a_replay_branches(visitor: Visitor) -> None:
    """A replay shows fractions of a microsecond, which the server doesn't take."""
    page = visitor.page
    visitor.begin_at_end_of("async-loss")
    visitor.go_at(SLOWLY)
    page.locator(".narration").get_by_role("button", name="Replay").click()
    expect(page.locator("#live")).to_be_visible()
    visitor.see()
    visitor.do("write")
    visitor.settle()
    assert [answer["ok"] for answer in visitor.wire.answers_to("press")] == [True]
    expect(page.locator("#branches option")).to_have_count(2)
