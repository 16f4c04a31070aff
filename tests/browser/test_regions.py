"""Tests of regions in the playground: layouts, the buttons on a region, and moving things."""

from __future__ import annotations

from playwright.sync_api import Locator, expect

from tests.support.browser.visitor import Visitor


def region(visitor: Visitor, label: str) -> Locator:
    """Return the name of the region whose accessible name goes on like this."""
    return visitor.page.locator(f'[role=button][aria-label^="Region {label}"]')


def test_one_press_kills_cuts_off_or_brings_back_a_region(quiet: Visitor) -> None:
    page = quiet.page
    quiet.settings().get_by_label("regions").select_option("two regions")
    expect(region(quiet, "West: A (leads), B, client 1. Round trip to East: 1.2 s")).to_be_visible()
    west = page.locator(".region").first
    west.get_by_role("button", name="Kill West").focus()
    page.keyboard.press("Enter")
    expect(west.locator(".name")).to_have_text("West · dark")
    expect(west.get_by_role("button", name="Restart West")).to_be_focused()
    page.keyboard.press("Enter")
    expect(west.locator(".name")).to_have_text("West")
    west.get_by_role("button", name="Cut off West").click()
    expect(region(quiet, "West, cut off")).to_be_visible()
    expect(page.locator(".network-side:visible")).to_have_count(2)
    west.get_by_role("button", name="Reconnect West").click()
    expect(region(quiet, "West:")).to_be_visible()


def test_menus_move_things_and_undo_takes_a_whole_layout_back(quiet: Visitor) -> None:
    page = quiet.page
    quiet.settings().get_by_label("regions").select_option("three regions")
    expect(page.locator(".round-trip:visible")).to_have_count(3)
    for figure in (quiet.node("B"), quiet.client("1")):
        figure.click()
        quiet.pick("Move to")
        page.get_by_role("menuitem", name="East").click()
    expect(region(quiet, "East: B, C, client 1, client 2")).to_be_visible()
    expect(region(quiet, "Central: empty")).to_be_visible()
    for label in ("East: B, C, client 2", "Central: B"):
        quiet.press("Undo")
        expect(region(quiet, label)).to_be_visible()
    quiet.press("Undo")
    expect(page.locator(".region:visible")).to_have_count(0)


def test_the_recipe_points_at_each_press_and_loses_a_write(visitor: Visitor) -> None:
    visitor.scenarios()
    visitor.page.get_by_role("menuitem", name="Lose a region").click()
    for verb in ("write", "kill-region", "promote"):
        visitor.page.locator(f"[data-pointed][data-verb={verb}]").click()
    expect(region(visitor, "West, dark")).to_be_visible()
    expect(visitor.page.locator("#card")).to_contain_text("then lost")


def test_reconnecting_one_region_leaves_another_cut_off(quiet: Visitor) -> None:
    page = quiet.page
    quiet.command('place A in "<b>x</b>"', "place B in Central", "place C in East")
    for name, item, after in (
        ("<b>x", "Cut off", "<b>x</b>, cut off"),
        ("Central", "Cut off", "Central, cut off"),
        ("<b>x", "Reconnect", "<b>x</b>:"),
    ):
        region(quiet, name).press("Enter")
        page.get_by_role("menuitem", name=item).click()
        expect(region(quiet, after)).to_be_visible()
    expect(region(quiet, "Central, cut off")).to_be_visible()
