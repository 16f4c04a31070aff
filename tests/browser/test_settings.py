"""More settings: what differs from the defaults, the way back, and the search."""

from __future__ import annotations

from playwright.sync_api import expect

from server.runs.playground.recipes import VARIANTS
from server.simulator.systems import SYSTEMS
from tests.support.browser.visitor import Visitor


def test_each_changed_setting_is_listed_with_its_way_back(visitor: Visitor) -> None:
    page = visitor.page
    visitor.hold()
    changes = "replication sync", "latency 20ms", "capacity 9/s", "fencing off", "clock 80 on B"
    visitor.command(*(f"set {each}" for each in changes), "loss all 5%")
    page.locator("#more-settings").click()
    expect(page.locator("#settings details[open]")).to_have_count(0)
    rows = page.locator("#setting-list li")
    for left in range(len(changes) + 1, 0, -1):
        expect(rows).to_have_count(left)
        rows.first.locator("button").dispatch_event("click")
    expect(rows).to_have_count(0)
    expect(visitor.radio("Replication", "Async")).to_be_checked()


def test_a_new_cluster_of_any_system_has_no_changes(visitor: Visitor) -> None:
    page = visitor.page
    visitor.settings()
    for name in [*SYSTEMS, "postgresql"]:
        visitor.request("restart", scenario="calm-start", settings={"system": name})
        visitor.command("set jitter 37")
        expect(page.locator("#system-title")).to_have_text(SYSTEMS[name].title)
        expect(page.locator("#setting-list label")).to_have_text(["jitter"])
    page.get_by_label("synchronous_standby_names").select_option("FIRST 1 (b)")
    expect(page.locator("#setting-list label")).to_have_text(["synchronous_standby_names", "jitter"])
    visitor.press("Back to empty: synchronous_standby_names")
    expect(page.locator("#setting-list label")).to_have_text(["jitter"])


def test_the_settings_of_a_recipe_are_not_counted_as_the_visitors(visitor: Visitor) -> None:
    page = visitor.page
    visitor.settings()
    for number, name in enumerate([*VARIANTS, "try-sync-or-async-textbook"], 31):
        visitor.request("restart", scenario=name)
        visitor.command(f"set jitter {number}")
        expect(page.locator("#setting-jitter-")).to_have_value(str(number))
        expect(page.locator("#own-settings label"), name).to_have_text(["jitter"])
    expect(page.locator("#traffic-count")).to_have_text("13 settings changed by “Sync or async?”")
    visitor.command("set queue 9")
    expect(page.locator("#setting-count")).to_have_text("2 settings changed by hand")
    expect(page.locator("#traffic-count")).to_have_text("12 settings changed by “Sync or async?”")


def test_a_setting_is_found_by_name_and_survives_a_bad_value(visitor: Visitor) -> None:
    drawer = visitor.settings()
    drawer.get_by_role("searchbox").fill("Election max")
    expect(drawer.locator("#network-settings")).to_be_hidden()
    field = drawer.get_by_role("textbox", name="election-timeout-max")
    for typed, shown in (("soon", "6s"), ("9000ms", "9s")):
        field.fill(typed)
        field.press("Enter")
        expect(field).to_have_value(shown)
        expect(field).to_be_focused()
