"""Key moments: time slows down, the diagram tells what happens, and it can be seen again."""

from __future__ import annotations

import re
from typing import Any

import pytest
from playwright.sync_api import Locator, expect

from tests.browser.conftest import MakeContext
from tests.support.browser.visitor import Visitor, until

WATCH = """() => {
  window.pictures = [];
  const look = () => {
    const bubble = document.querySelector('#diagram .bubble');
    const hasCaption = bubble !== null && bubble.getBoundingClientRect().width > 0;
    const messages = [...document.querySelectorAll('#diagram .message')]
      .filter((message) => message.getBoundingClientRect().width > 0)
      .map((message) => message.getAttribute('transform')).join();
    const sentence = document.getElementById('narration-text');
    if (hasCaption && getComputedStyle(sentence).clipPath === 'none') window.repeated = sentence.textContent;
    window.pictures.push([hasCaption ? bubble.textContent : '', messages,
      parseFloat(document.getElementById('time').textContent)]);
    requestAnimationFrame(look);
  };
  look();
}"""
"""JavaScript that records each frame: the caption, where the messages are, and the time shown."""
LISTEN = """() => {
  window.texts = {};
  for (const id of ['narration-text', 'spoken', 'pace']) {
    const element = document.getElementById(id);
    const seen = (window.texts[id] = []);
    new MutationObserver(() => seen.push(element.textContent))
      .observe(element, { childList: true, characterData: true, subtree: true });
  }
}"""
"""JavaScript that records passing texts by id, so that a test doesn't have to look at the right moment."""


@pytest.fixture
def quiet(visitor: Visitor) -> Visitor:
    """Return a visitor with the calm start, paused."""
    hold_after_a_gap(visitor)
    return visitor


def hold_after_a_gap(visitor: Visitor) -> None:
    """Pause a second after the calm start. A write that came sooner would be replayed together with x=1."""

    def shown_s() -> float:
        return float(visitor.page.locator("#time").inner_text().split()[0])

    visitor.see()
    began_s = shown_s()
    until(visitor.page, lambda: shown_s() > began_s + 1)
    visitor.hold()


def caption(visitor: Visitor) -> Locator:
    """Return the diagram's caption."""
    return visitor.page.locator("#diagram .bubble")


def write_slowly(visitor: Visitor) -> None:
    """Write a value at normal speed and watch until its captions are over."""
    visitor.go_at("1")
    visitor.write("x", "2")
    expect(caption(visitor)).to_have_text("You ask A to write x=2.")
    visitor.play()
    expect(visitor.page.locator("#narration-text")).to_have_text("x=2 is on all three nodes.")
    expect(caption(visitor)).to_be_hidden()


def replay(visitor: Visitor) -> None:
    """Press R in a paused run, and record every frame until the present is back."""
    visitor.page.evaluate(WATCH)
    visitor.page.keyboard.press("r")
    until(visitor.page, lambda: captions(visitor))
    expect(visitor.button("Back to now")).to_be_hidden()


def captions(visitor: Visitor) -> list[str]:
    """Return the captions in the order in which they were shown."""
    pictures: list[Any] = visitor.page.evaluate("window.pictures")
    told = [words for words, _, _ in pictures if words]
    return [words for position, words in enumerate(told) if position == 0 or told[position - 1] != words]


def test_a_write_is_told_hop_by_hop(quiet: Visitor) -> None:
    """Time slows down during a write, and each sentence stands in one place. The next write isn't slowed."""
    page = quiet.page
    page.evaluate(LISTEN)
    page.evaluate(WATCH)
    write_slowly(quiet)
    texts = page.evaluate("window.texts")
    assert "You ask A to write x=2." in " ".join(texts["spoken"])
    assert "A says OK without waiting for B and C." in texts["narration-text"]
    assert page.evaluate("window.repeated") is None
    assert any(pace.endswith("× slower") for pace in texts["pace"])
    assert "stopped" in texts["pace"]
    assert "x=2 has its OK, but only A has it." in " ".join(texts["spoken"])
    assert captions(quiet)[-2:] == [
        "A says OK without waiting for B and C.",
        "Now the copies of x=2 leave A.",
    ]
    expect(page.locator("#pace")).to_have_text("1×")
    expect(page.locator("#speed")).to_have_value("1")
    page.evaluate(WATCH)
    quiet.do("write")
    expect(page.locator("#narration-text")).to_have_text("x=3 is on all three nodes.")
    assert captions(quiet) == []


def test_slow_motion_can_be_skipped(visitor: Visitor) -> None:
    """After *Skip*, the election has no captions. The narrator has the result, also after a reload."""
    page, says = visitor.page, visitor.page.locator("#narration-text")
    expect(says).to_have_text("x=1 is on all three nodes.")
    expect(page.locator("#diagram .client:visible")).to_have_count(1)
    visitor.do("kill")
    visitor.press("Skip slow motion")
    expect(visitor.button("Skip slow motion")).to_be_hidden()
    page.evaluate(WATCH)
    result = re.compile(r"^[BC] is the new leader, and it has x=1\.$")
    expect(says).to_have_text(result)
    assert captions(visitor) == []
    page.reload()
    expect(says).to_have_text(result)


def test_time_keeps_its_pace_if_the_visitor_wants(make_context: MakeContext) -> None:
    """The switch works for the whole room, also on a phone: time doesn't slow down any more."""
    context = make_context(viewport={"width": 390, "height": 844})
    visitor = Visitor(context.new_page()).open()
    visitor.hold()
    other = Visitor(context.new_page()).open()
    switch = visitor.page.locator("#follow")
    expect(switch).to_have_attribute("aria-checked", "true")
    visitor.tool("Slow down at key moments")
    expect(switch).to_have_attribute("aria-checked", "false")
    expect(other.page.locator("#follow")).to_have_attribute("aria-checked", "false")
    visitor.page.bring_to_front()
    visitor.go_at("1")
    visitor.write("x", "2")
    expect(caption(visitor)).to_have_text("You ask A to write x=2.")
    visitor.page.evaluate(WATCH)
    visitor.play()
    expect(visitor.client("1")).to_contain_text("OK")
    assert captions(visitor) in ([], ["You ask A to write x=2."]), "others would be gone too soon"


def test_a_moment_is_replayed_and_scrubbed_through(quiet: Visitor) -> None:
    """R plays the moment again at the same slow pace, and returns to the present, which stays paused.

    Scrubbing pauses the run and shows the caption of that time."""
    page = quiet.page
    write_slowly(quiet)
    quiet.hold()
    end = page.locator("#time").text_content() or ""
    replay(quiet)
    expect(quiet.button("Play")).to_be_attached()
    expect(page.locator("#time")).to_have_text(end)
    told = captions(quiet)
    assert told[-1] == "Now the copies of x=2 leave A."
    assert told[0] == "You ask A to write x=2."
    times = [time for _, _, time in page.evaluate("window.pictures")]
    began = times.index(min(times))
    assert times[began:] == sorted(times[began:])
    page.keyboard.press("?")
    expect(page.get_by_role("dialog")).to_contain_text("Replay this moment")
    page.keyboard.press("Escape")
    quiet.play()
    operation = quiet.state()["operations"]["2"]
    expect(quiet.page.locator("#scrub")).to_have_attribute("aria-valuetext", re.compile("^now"))
    expect(quiet.page.locator("#scrub")).to_have_attribute("min", "0")
    for at_us, words in (
        (operation["called_us"] + 100_000, "You ask A to write x=2."),
        (operation["returned_us"] + 100_000, re.compile("^You get your OK")),
        (operation["returned_us"] - 100_000, "A says OK without waiting for B and C."),
    ):
        quiet.page.locator("#scrub").evaluate(
            "(knob, us) => { knob.value = us; knob.dispatchEvent(new Event('input', { bubbles: true })); }",
            str(at_us),
        )
        expect(caption(quiet)).to_have_text(words)
        expect(quiet.page.locator("#narration-text")).to_have_text(words)
        expect(quiet.button("Play")).to_be_attached()


def test_without_motion_each_hop_is_one_picture(make_context: MakeContext) -> None:
    """With animations turned off, nothing moves during a hop: the picture changes with the caption."""
    context = make_context(viewport={"width": 1280, "height": 800}, reduced_motion="reduce")
    visitor = Visitor(context.new_page()).open()
    hold_after_a_gap(visitor)
    write_slowly(visitor)
    visitor.hold()
    replay(visitor)
    pictures: dict[str, set[str]] = {}
    for words, messages, time in visitor.page.evaluate("window.pictures"):
        if words and not words.startswith("You get") and time:
            pictures.setdefault(words, set()).add(messages)
    assert len(pictures) > 2
    assert {len(seen) for seen in pictures.values()} == {1}
