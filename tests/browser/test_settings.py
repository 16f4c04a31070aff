"""More settings: the plain controls, what differs from the defaults, the way back, and the search."""

from __future__ import annotations

import re
from typing import Any

import pytest
from playwright.sync_api import expect

from server.runs.playground.recipes import VARIANTS
from server.simulator.systems import SYSTEMS
from tests.support.browser.visitor import WHOLE, Visitor

PLAIN_CONTROLS = {
    "textbook": ["Nodes to", "Traffic", "Network delay", "Failover timeout", "find the leader", "Log kept"],
    "postgresql": ["Nodes to", "Traffic", "Network delay", "find the primary", "wal_keep_size"],
    "patroni": ["Nodes to", "Traffic", "Network delay", "ttl", "find the primary", "wal_keep_size"],
    "mysql": ["Nodes to", "Traffic", "Network delay", "find the source", "Log kept"],
    "mariadb": ["Nodes to", "Traffic", "Network delay", "find the primary", "Log kept"],
    "kafka": ["Brokers to", "Traffic", "Network delay", "broker.session.timeout.ms"],
    "raft": ["Members to", "Traffic", "Network delay", "election-timeout", "find the leader", "Log kept"],
    "redis": ["Nodes to", "Traffic", "Network delay", "down-after-milliseconds", "repl-backlog-size"],
}


@pytest.mark.parametrize("system", PLAIN_CONTROLS)
def test_it_opens_on_plain_controls_whose_values_all_work(visitor: Visitor, system: str) -> None:
    page = visitor.page
    page.set_viewport_size({"width": 1280, "height": 585})
    settings = {"system": "postgresql", "patroni": "on"} if system == "patroni" else {"system": system}
    visitor.request("restart", scenario="calm-start", settings=settings)
    visitor.press("More settings")
    rows = page.locator("#plain-controls > :visible")
    expect(rows).to_have_count(len(PLAIN_CONTROLS[system]))
    expect(rows).to_contain_text(PLAIN_CONTROLS[system])
    expect(rows.last).to_be_in_viewport(ratio=WHOLE)
    expect(page.locator("#advanced .group:visible")).to_have_count(0)
    for select in rows.locator("select").all():
        values = select.evaluate("select => [...select.options].map(({ value }) => value)")
        for value in (*values, values[0]):
            select.select_option(value)
            visitor.settle()
            expect(select).to_have_value(value)
    assert all(answer["ok"] for answer in visitor.wire.answers)


def test_five_nodes_keep_the_aids_and_survive_start_over(visitor: Visitor) -> None:
    page, before = visitor.page, visitor.state()["settings"]
    visitor.radio("Replication", "Sync").check()
    visitor.settings()
    changed = page.locator("#own-settings label")
    expect(changed).to_have_text(["replication"])
    page.get_by_label("Nodes to start with").select_option("5")
    expect(changed).to_have_text(["nodes", "replication"])
    visitor.press("Start over")
    expect(changed).to_have_text(["nodes"])
    assert visitor.state()["settings"] == before | {"nodes": 5}


def test_a_size_chosen_before_the_defaults_arrive_keeps_the_mode(visitor: Visitor) -> None:
    page, held = visitor.page, []
    visitor.radio("Replication", "Sync").check()
    page.route("**/language.json", lambda route: held.append(route))
    page.get_by_role("button", name="More settings").click()
    page.get_by_label("Nodes to start with").select_option("5")
    page.unroute("**/language.json")  # That lets the held request go on.
    expect(page.locator("#setting-nodes-")).to_have_value("5")
    assert held
    assert visitor.state()["settings"]["replication"] == "sync"


@pytest.mark.smoke
def test_a_second_size_replaces_the_first_and_keeps_the_mode(visitor: Visitor) -> None:
    page = visitor.page
    visitor.radio("Replication", "Sync").check()
    visitor.settings()
    for size in ("5", "4"):
        page.get_by_label("Nodes to start with").select_option(size)
        expect(page.locator("#setting-nodes-")).to_have_value(size)
    state = visitor.state()
    assert (len(state["nodes"]), state["settings"]["replication"]) == (4, "sync")


def test_the_search_reads_descriptions_and_puts_names_first(visitor: Visitor) -> None:
    visitor.press("More settings")
    search, found = visitor.page.locator("#find-setting"), visitor.page.locator("#own-settings label")
    search.fill("snapshot")
    expect(found).to_have_text(["keep-log"])
    search.fill("latency")
    expect(found).to_have_text(["latency", "client-latency", "jitter"])
    search.fill("seed")
    expect(visitor.page.get_by_role("heading", name="Marks and chance")).to_be_visible()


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


def node_parameters(system: str) -> list[dict[str, Any]]:
    """Return the parameters that one node of a running cluster can have its own value of."""
    preset = SYSTEMS[system].describe()
    return [
        each for each in preset["parameters"] if each["per_node"] and not (each["is_fixed"] or each["needs"])
    ]


def other_value(parameter: dict[str, Any], value: str) -> str:
    """Return another of a parameter's choices, or a larger amount."""
    larger = re.sub(r"-?\d+", lambda found: str(max(1, 2 * int(found[0]))), value)
    return next((each for each in parameter["examples"] if each != value), larger)


@pytest.mark.parametrize("system", [name for name in SYSTEMS if node_parameters(name)])
def test_a_found_parameter_changes_only_the_chosen_node(visitor: Visitor, system: str) -> None:
    page = visitor.page
    visitor.request("restart", scenario="calm-start", settings={"system": system}, look_us=0)
    before = visitor.state()["run"]["configuration"]
    visitor.settings()
    page.get_by_label("Nodes to configure").select_option("C")
    wanted = {}
    for each in node_parameters(system):
        name = each["name"]
        wanted[name] = other_value(each, before["all"]["values"][name])
        page.locator("#find-setting").fill(name)
        field = page.locator("#own-settings").get_by_label(f"{name} on C", exact=True)
        field.evaluate("(field, value) => (field.value = value)", wanted[name])
        field.dispatch_event("change")
        visitor.settle()
    page.locator("#find-setting").fill("jitter")
    expect(page.locator("#own-settings label")).to_have_text(["jitter (whole cluster)"])
    assert [answer for answer in visitor.wire.answers if not answer["ok"]] == []
    after = visitor.state()["run"]["configuration"]
    assert after.keys() == {"all", "C"}
    assert after["all"]["values"] == before["all"]["values"]
    assert all(after["C"]["values"][name] != before["all"]["values"][name] for name in wanted)


@pytest.mark.smoke
def test_a_found_parameter_follows_the_choice_of_another_node(visitor: Visitor) -> None:
    page, name = visitor.page, node_parameters("postgresql")[0]["name"]
    visitor.request("restart", scenario="calm-start", settings={"system": "postgresql"}, look_us=0)
    visitor.settings()
    page.locator("#find-setting").fill(name)
    for node in "CB":
        page.get_by_label("Nodes to configure").select_option(node)
        expect(page.locator("#own-settings label").first).to_have_text(f"{name} on {node}")
