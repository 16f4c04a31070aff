"""The playground in a browser: reads, writes, failures, and the settings that make writes safer."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser import journeys
from tests.support.browser.journeys import NODES
from tests.support.browser.visitor import Visitor

test_a_write_is_seen_on_every_log = journeys.test_a_write_is_seen_on_every_log


def test_a_read_answers_with_what_was_written(quiet: Visitor) -> None:
    """A client that reads from a follower gets the value that another client wrote."""
    quiet.play()
    quiet.write("k", "7")
    expect(quiet.cell("C", "k=7")).to_be_visible()
    options = quiet.options("read")
    options.get_by_label("Client", exact=True).select_option("2")
    options.get_by_label("Read from").select_option("C")
    expect(quiet.verb("read")).to_have_text("Read k from C as client 2")
    quiet.press("Read")
    expect(quiet.client("2")).to_contain_text("k is 7")
    told = quiet.events("Client 2 reads k = 7 from C")
    expect(told).to_have_count(1)


def test_a_nodes_menu_starts_with_a_read(visitor: Visitor) -> None:
    page = visitor.page
    grip = visitor.node("C").locator(".grip")
    grip.press("Enter")
    labels = page.get_by_role("menuitem").locator("span").filter(has_not_text="Why?")
    expect(labels).to_have_text(["Read x from C", "Kill", "Isolate", "Make it slow", "Promote", "More…"])
    page.keyboard.press("Enter")
    expect(visitor.client("1")).to_contain_text("x is 1")
    grip.press("Enter")
    page.get_by_role("menuitem", name="More…").press("Enter")
    expect(page.get_by_role("menuitem", name="Pause")).to_be_focused()
    page.keyboard.press("Escape")
    expect(grip).to_be_focused()
    expect(visitor.events("from C")).to_contain_text(["x = 1 from C"])


def test_swap_and_delete(quiet: Visitor) -> None:
    """A swap replaces a key's value, and a delete removes the key from every node."""
    quiet.show_every_mark()
    quiet.play()
    quiet.write("k", "1")
    expect(quiet.stored("A")).to_contain_text("k=1")
    quiet.options("write").get_by_text("Functions and conditions").click()
    quiet.page.get_by_label("Only if").fill("1")
    expect(quiet.verb("write")).to_have_text("Write k=2 if 1")
    quiet.press("Write")
    expect(quiet.stored("C")).to_contain_text("k=2")
    quiet.options("write")
    quiet.press("Delete k")
    for node in NODES:
        expect(quiet.stored(node)).to_have_text("no k")


test_killing_the_leader_makes_another = journeys.test_killing_the_leader_makes_another


def test_manual_failover_waits_for_a_person(quiet: Visitor) -> None:
    """With manual failover, the node that the user promotes becomes the leader."""
    quiet.settings()
    quiet.radio("Failover", "Manual").check()
    expect(quiet.page.locator("#failover-hint")).to_contain_text("until you promote")
    quiet.do("kill")
    quiet.page.keyboard.press("3")
    expect(quiet.page.locator("#inspector-title")).to_contain_text("Node C")
    expect(quiet.verb("promote")).to_have_text("Promote B")
    quiet.node("C").locator(".grip").press("Enter")
    quiet.pick("Promote")
    quiet.play()
    expect(quiet.node("C").locator(".crown")).to_be_visible()
    expect(quiet.node("C")).to_contain_text("Leader")


@pytest.mark.parametrize(
    ("group", "name", "setting", "value"),
    [
        ("Replication", "Semi-sync", "replication", "semi-sync"),
        ("Replication", "Quorum", "replication", "quorum"),
        ("Replication", "Sync", "replication", "sync"),
        ("Failover", "Manual", "failover", "manual"),
    ],
)
def test_choices_change_the_cluster(quiet: Visitor, group: str, name: str, setting: str, value: str) -> None:
    """A replication or failover mode chosen on the page survives a reload and can be changed back."""
    hint = quiet.settings().locator(f"#{setting}-hint")
    before = hint.text_content() or ""
    first = quiet.page.locator(f"input[name={setting}]:checked").input_value()
    quiet.radio(group, name).check()
    expect(hint).not_to_have_text(before)
    assert quiet.state()["settings"][setting] == value
    expect(quiet.radio(group, name)).to_be_checked()
    quiet.settings()
    quiet.page.locator(f"input[name={setting}][value={first}]").check()
    expect(hint).to_have_text(before)


def test_sync_blocks_when_a_follower_is_dead(quiet: Visitor) -> None:
    """Under sync replication, a write gets no OK while a follower is dead."""
    quiet.radio("Replication", "Sync").check()
    quiet.show_every_mark()
    quiet.command("set operation-timeout 600s", "kill C", "write k 1")
    quiet.go_at("5")
    quiet.play()
    expect(quiet.cell("B", "k=1")).to_have_class(re.compile(r"\bflushed\b"))
    quiet.hold()
    expect(quiet.page.locator("#diagram .answer:visible")).to_have_count(0)
    expect(quiet.client("1")).to_contain_text("k=1 …")


test_a_lost_write_is_red_and_explained = journeys.test_a_lost_write_is_red_and_explained


def test_a_partition_has_two_sides(quiet: Visitor) -> None:
    """A partition shows which side has a majority, and disappears when it's healed."""
    quiet.command("set quorum-check off")
    quiet.node("A").locator(".grip").press("Enter")
    quiet.pick("Isolate")
    regions = quiet.page.locator(".network-side:visible")
    expect(regions).to_have_text(["no majority", "majority"])
    quiet.play()
    expect(quiet.page.locator(".node.leader")).to_have_count(2)
    expect(quiet.node("A")).to_contain_text("Old leader")
    quiet.do("heal")
    expect(regions).to_have_count(0)
    expect(quiet.page.locator(".node.leader")).to_have_count(1)


def test_a_link_can_be_cut_by_hand(quiet: Visitor) -> None:
    """A link can be cut from its menu in the diagram and healed again."""
    link = quiet.page.get_by_role("button", name="Link A and B")
    link.press("Enter")
    quiet.page.get_by_role("menuitem", name="Cut", exact=True).click()
    expect(link).to_have_attribute("aria-label", "Link A and B, cut")
    expect(link.locator(".slashes")).to_be_visible()
    expect(link).to_contain_text("cut")
    quiet.do("heal")
    expect(link).to_have_attribute("aria-label", "Link A and B")


def test_a_cut_stays_clear_of_another_leaders_lane(quiet: Visitor) -> None:
    """B's link to A crosses A's lane. A cut at that crossing would seem to part A from C."""
    quiet.page.set_viewport_size({"width": 390, "height": 664})
    quiet.open("/play?v=1&set=failover:manual,fencing:off&do=0:cut+A+B;0:promote+B&end=2000&look=2000")
    cut = quiet.page.locator('.link[data-id="B-A"] > .gap')
    expect(cut).to_be_visible()
    lanes = [line.bounding_box()["y"] for line in quiet.page.locator(".speaker > .line").all()]
    assert len(lanes) == 2
    assert cut.bounding_box()["y"] > max(lanes)


def test_a_leaders_own_box_opens_its_menu(quiet: Visitor) -> None:
    """The box over the leader belongs to the leader, not to a link."""
    quiet.open(
        "/play?v=1&set=nodes:6&do=0:write+k+1&end=2000&look=2000"
    )  # With more nodes, copies have boxes.
    box = quiet.page.locator('.link.counted[data-id="A"] .box')
    expect(box).to_be_visible()
    quiet.page.locator(".messages").evaluate("(layer) => layer.remove()")  # A heartbeat may be in the way.
    box.click()
    expect(quiet.page.get_by_role("menu")).to_contain_text("Kill")


def test_a_message_can_be_dropped_on_its_way(quiet: Visitor) -> None:
    """A message can be dropped from its menu, and the run is paused while the menu is open."""
    quiet.command("set client-latency 4s")  # At the slowest speed, that outlasts every wait.
    quiet.write("k", "1")
    quiet.go_at("0.05")
    message = quiet.page.get_by_role("button", name=re.compile("^write k=1, client 1 to A"))
    message.focus()
    quiet.play()
    message.press("Enter")
    menu = quiet.page.get_by_role("menu")
    expect(menu).to_be_visible()
    expect(quiet.button("Play")).to_be_visible()
    menu.get_by_role("menuitem", name="Drop").click()
    expect(quiet.page.locator(".message.write.dropped .cross")).to_be_visible()
    expect(quiet.button("Pause playback")).to_be_visible()


def test_nodes_come_and_go_one_at_a_time(quiet: Visitor) -> None:
    """Quick presses wait their turn, names aren't used twice, and the button says when none is left."""
    for _ in range(3):
        quiet.press("Add a node")
    quiet.press("Remove a node")
    expect(quiet.page.locator("#node-count")).to_have_text("5")
    quiet.play()
    expect(quiet.node("E")).to_contain_text("Follower")
    quiet.press("Remove a node")
    expect(quiet.node("E")).to_be_hidden()
    quiet.press("Add a node")
    expect(quiet.page.locator(".node:visible .letter")).to_have_text(list("ABCDF"))
    expect(quiet.node("F")).to_contain_text("Follower")
    quiet.command("add I")
    expect(quiet.button("Add a node")).to_be_disabled()
    quiet.button("Add a node").click(force=True)
    expect(quiet.page.locator("#reason")).to_contain_text("Start over")
    expect(quiet.page.locator("#node-count")).to_have_text("6")


def test_a_verb_that_cannot_work_says_why(quiet: Visitor) -> None:
    """Kill needs a leader and Write needs a value. Several dead nodes share one Restart."""
    quiet.do("kill")
    expect(quiet.verb("kill")).to_be_disabled()
    quiet.verb("kill").click(force=True)
    expect(quiet.page.locator("#reason")).to_contain_text("no leader")
    quiet.options("write").get_by_label("Value", exact=True).fill("")
    expect(quiet.verb("write")).to_have_accessible_description("Type a value first.")
    quiet.page.keyboard.press("Escape")
    quiet.command("kill B")
    quiet.do("restart")
    quiet.page.get_by_role("menuitem", name="Restart all").click()
    expect(quiet.page.locator(".node.dead")).to_have_count(0)
    expect(quiet.verb("restart")).to_have_count(0)


test_write_counts_on_after_a_reload = journeys.test_write_counts_on_after_a_reload


def test_k_kills_a_paused_leader(quiet: Visitor) -> None:
    """The `k` key kills a paused leader, which is still the leader."""
    quiet.command("set failover manual", "pause leader")
    expect(quiet.node("A").locator(".role")).to_have_text("Leader")
    quiet.page.keyboard.press("Escape")
    quiet.page.keyboard.press("k")
    expect(quiet.node("A")).to_contain_text("dead")


def test_k_spares_an_old_leader(quiet: Visitor) -> None:
    """The `k` key doesn't kill an old leader after the new leader has died."""
    quiet.command("set failover manual", "partition A | B C", "promote B", "kill B")
    expect(quiet.node("A").locator(".role")).to_have_text("Old leader")
    quiet.page.keyboard.press("Escape")
    quiet.page.keyboard.press("k")
    expect(quiet.alert().first).to_contain_text("There's no leader right now")
    expect(quiet.node("A").locator(".role")).to_have_text("Old leader")


test_step_by_step = journeys.test_step_by_step


DIFFERENCES = """async () => {
  const { difference } = await import('/static/js/core/state.js');
  const log = (first, ...terms) => terms.map((term, position) => ({ index: first + position, term }));
  const pairs = [
    [log(1, 1, 1, 2, 2), log(1, 1, 1, 1, 1, 1)],
    [log(1, 1, 1, 1), log(1, 1, 1)],
    [log(1, 1), log(1, 1, 1)],
    [log(1, 1, 2), log(1)],
    [log(1), log(1, 1)],
    [log(1, 2), log(1, 1)],
    [log(101, 1, 1), log(50, ...Array(51).fill(1))],
    [log(101, 3, 3), log(101, 2, 2, 2)],
    [log(101, 3, 3), log(1, 1, 1)],
  ];
  return pairs.map(([ours, theirs]) => Object.values(difference(ours, theirs)));
}"""


def test_what_a_log_lacks_is_told_by_index_and_term(page: Page) -> None:
    """Logs are compared by index and term to count their extra and missing entries."""
    page.goto("/static/js/core/state.js")
    assert page.evaluate(DIFFERENCES) == [
        [2, 3],
        [1, 0],
        [0, 1],
        [2, 0],
        [0, 1],
        [1, 1],
        [2, 0],
        [2, 3],
        [100, 0],
    ]


def test_who_was_superseded_leads_no_more(quiet: Visitor) -> None:
    """A replaced leader is still shown as an old leader after its successor dies."""
    quiet.command("set quorum-check off", "write x 1")
    quiet.play()
    expect(quiet.cell("C", "x=1")).to_be_visible()
    quiet.command("partition A client 1 | B C client 2", "write x 2")
    expect(quiet.node("A")).to_contain_text("Old leader")
    expect(quiet.log("A")).to_have_attribute("aria-label", re.compile("1 extra"))
    quiet.command("kill leader")
    expect(quiet.page.locator(".node.dead")).to_have_count(1)
    quiet.hold()
    expect(quiet.page.locator(".node", has_text="Old leader")).to_have_count(1)
    expect(quiet.page.locator(".node:not(.dead)", has_text=re.compile(r"\bLeader"))).to_have_count(0)


def test_a_client_shows_its_cached_name_and_a_node_its_fence(quiet: Visitor) -> None:
    """The diagram says why a client still asks a fenced leader, and how long its proxy took to move on."""
    quiet.command("set discovery names", "fence A", "promote B", "write x 1")
    expect(quiet.node("A")).to_contain_text("fenced")
    expect(quiet.page.locator('.link[data-id="1-A"]')).to_contain_text("A cached until")
    quiet.command("set discovery proxy")
    quiet.play()
    expect(quiet.page.locator('.link[data-id="1-B"]')).to_contain_text("proxy found B after")
