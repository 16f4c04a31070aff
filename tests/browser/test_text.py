"""Tests that any key or value stays text in the page, and in the files that the page saves."""

from __future__ import annotations

import re
from pathlib import Path
from xml.etree import ElementTree

from playwright.sync_api import expect

from tests.support.browser.sharing import dialog, downloaded
from tests.support.browser.visitor import QUICKLY, Visitor

MARKUP = '</script><b>the "leader"</b>'
SHOWN = r'__proto__="</script><b>the \"leader\"</b>"'
LETTER_PLACES = """(text, letters) => letters.map(
  (letter) => text.getStartPositionOfChar(text.textContent.indexOf(letter)).x)"""


def test_keys_and_values_stay_text(visitor: Visitor, tmp_path: Path) -> None:
    """Markup, a property's name, a preset's word and Hebrew survive the forms, the diagram and the exports."""
    page = visitor.open("/play?v=1&system=postgresql").page
    visitor.go_at(QUICKLY)
    visitor.write("שם", "7")
    expect(visitor.cells("B")).to_have_count(1)
    key, equals, value = visitor.cells("B").locator(".label").first.evaluate(LETTER_PLACES, ["ש", "=", "7"])
    assert key <= equals < value

    visitor.write("__proto__", MARKUP)
    expect(visitor.cells("B").locator("title")).to_have_text(SHOWN)
    expect(visitor.cells("B").filter(has=page.locator("title")).locator(".label")).to_contain_text("…")
    visitor.say("write node leader")
    expect(visitor.client("1")).to_contain_text("node=leader OK")
    visitor.say("read node")
    expect(visitor.client("1")).to_contain_text("node is leader")
    expect(visitor.events().first).to_contain_text('Client 1 reads "node" = "leader" from A')
    visitor.hold()
    expect(visitor.dock("Logs")).to_contain_text(SHOWN)
    expect(page.locator("b", has_text=re.compile("^the .*leader"))).to_have_count(0)

    dialog(visitor)
    picture = ElementTree.parse(downloaded(visitor, "Picture (SVG)", tmp_path))
    assert SHOWN in picture.getroot().itertext()
    replay = page.context.new_page()
    replay.goto(downloaded(visitor, "Replay (HTML)", tmp_path).as_uri())
    expect(replay.get_by_role("slider", name="Moment shown")).to_have_attribute(
        "aria-valuetext", re.compile("of")
    )
    replay.get_by_role("slider", name="Moment shown").press("End")
    expect(Visitor(replay).cells("B").locator("title").first).to_have_text(SHOWN)
