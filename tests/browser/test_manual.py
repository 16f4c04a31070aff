"""The manual in a browser: Help leads there, it fits a phone, and the tutorials can be followed."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import MakeContext
from tests.picture import STILLS
from tests.support.browser.looks import VIOLATIONS, sideways
from tests.support.browser.visitor import Visitor
from tests.support.serving import ROOT


@pytest.mark.smoke
def test_help_leads_to_the_manual(visitor: Visitor, axe: str) -> None:
    visitor.press("Help: keys and commands")
    with visitor.page.expect_popup() as opened:
        visitor.page.get_by_role("link", name="Manual").click()
    page = opened.value
    page.get_by_role("link", name="Lose your first write").click()
    expect(page.get_by_role("navigation", name="Manual").locator("[aria-current]")).to_be_visible()
    page.get_by_role("link", name="Prevent it").click()
    expect(page.get_by_role("heading", name="Prevent it")).to_be_in_viewport()
    expect(page.locator("main img").last).not_to_have_js_property("naturalWidth", 0)
    page.evaluate(axe)
    assert page.evaluate(VIOLATIONS) == []


def test_former_addresses_lead_to_their_headings(make_context: MakeContext) -> None:
    page = make_context().new_page()
    for former, heading in {
        "phones#a-vote": "Votes by phone",
        "presenting#the-presses": "Keys",
        "pdfs": "A PDF of your slides",
        "hosting#sizing": "Sizing",
    }.items():
        page.goto(f"/manual/{former}", wait_until="commit")
        expect(page.locator(":target")).to_have_text(heading)
        expect(page.locator(":target")).to_be_in_viewport()


@pytest.mark.parametrize(
    "names",
    [
        pytest.param(
            ["source/server/simulator/cluster/protocols/follower", "first-lesson", "corrections"], id="three"
        ),
        pytest.param(
            [each.stem for each in ROOT.glob("docs/*.md") if each.stem != "README"],
            id="all",
            marks=pytest.mark.night,
        ),
    ],
)
def test_pages_fit_a_phone(make_context: MakeContext, axe: str, names: list[str]) -> None:
    page = make_context(viewport={"width": 320, "height": 700}, color_scheme="dark").new_page()
    for name in names:
        page.goto(f"/manual/{name}")
        assert sideways(page) <= 0, name
        page.evaluate(axe)
        assert page.evaluate(VIOLATIONS) == [], name
    page.get_by_role("link", name="All pages of the manual").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("The manual")


def test_the_tutorials_can_be_followed(tmp_path: Path) -> None:
    """The recorder has a browser and a server of its own, so it runs in another process."""
    program = "import pathlib, sys, tests.picture.tutorials as t; t.record(pathlib.Path(sys.argv[1]))"
    subprocess.run([sys.executable, "-c", program, tmp_path], cwd=ROOT, check=True, timeout=600)
    assert {each.name for each in tmp_path.iterdir()} == {each.name for each in STILLS.iterdir()}
