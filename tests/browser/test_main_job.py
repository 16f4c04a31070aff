"""The product's main job, from end to end. These are the browser tests of the README's command."""

import re

import pytest
from playwright.sync_api import expect

from tests.gallery.tours import await_result
from tests.support.browser.hall import BET, CONSOLE, PHONE, Console, Phone
from tests.support.browser.learner import LONG_MS, Learner
from tests.support.browser.visitor import QUICKLY, Visitor, hurry

pytestmark = pytest.mark.smoke


def test_traffic_shows_a_loss_and_the_price_of_sync(page):
    """It comes first because it takes longest: the other workers do the rest meanwhile."""
    visitor = Visitor(page).open("/play?scenario=try-sync-or-async-textbook")
    card, costs = page.locator("#card"), page.locator("#costs")
    expect(card).to_contain_text("keeps up", timeout=LONG_MS)
    visitor.do("kill")
    card.get_by_role("button", name="Back to the traffic").click(timeout=LONG_MS)
    card.get_by_role("button", name="Bring A back").wait_for(timeout=LONG_MS)
    lost = re.search(r"(\d+) lost", costs.locator("svg").text_content())[1]
    page.locator("#every-mode").click()
    rows = page.get_by_role("dialog")
    says = rf"Async answered sooner but lost {lost} writes?; Quorum .*lost nothing"
    expect(rows.locator(".says")).to_contain_text(re.compile(says), timeout=LONG_MS)
    expect(rows.locator("path.waits")).to_have_count(3)
    expect(rows.locator("path.lost")).to_have_count(1)


def test_a_full_node_shows_what_it_refuses(page):
    settings = "capacity:20/s,queue:5,outstanding:none,arrivals:regular,client-latency:1ms"
    Visitor(page).open(f"/play?v=1&set={settings}&do=0:load+reads+30/s+by+2&end=6100&look=6100")
    expect(page.locator(".work[data-log=A] .refused")).to_have_text(re.compile("more (are )?refused"))
    expect(page.locator(".work[data-log=A] .spill")).to_be_visible()
    expect(page.locator(".rate-meter.reads.short")).to_contain_text("20 of 30 reads")


@pytest.mark.parametrize(
    ("mode", "value", "verdict"), [("Async", 1, "1 write lost"), ("Sync", 2, "Nothing lost")]
)
def test_a_write_and_a_failover(visitor, mode, value, verdict):
    page = visitor.page
    visitor.radio("Replication", mode).check()
    visitor.hold()
    visitor.do("write")
    visitor.step_until(visitor.client("1").get_by_text("x=2 OK").count)
    visitor.do("kill")
    visitor.go_at(QUICKLY)
    visitor.play()
    expect(visitor.node("A")).to_have_class(re.compile(r"\bdead\b"))
    expect(visitor.node("B").locator(".crown")).to_be_visible()
    visitor.do("read")
    expect(visitor.client("1")).to_contain_text(re.compile(rf"read.*x={value}"))
    expect(page.locator("#verdicts")).to_contain_text(verdict)
    expect(page.locator(".stack-row.lost")).to_have_count(2 - value)


def test_inspects_tables_agree_with_the_state(page):
    """x=2 is read stale and then lost, and x=3 gets no answer."""
    commands = "0:write+x+1;3000:cut+A+followers;3000:write+x+2;3900:read+x+from+B;4800:kill+A;4800:write+x+3"
    visitor = Visitor(page).open(f"/play?v=1&do={commands}&end=20000&look=20000")
    state = visitor.state()
    visitor.dock("Requests")
    rows = page.locator(".request-rows [data-key]")
    expect(rows).to_have_count(len(state["operations"]))
    for operation in state["operations"].values():
        row = page.locator(f'.request-rows [data-key="{operation["id"]}"]')
        expect(row.get_by_role("gridcell").first).to_have_text(f"{operation['called_us'] / 1e6:.2f} s")
        assert ("Lost" in row.inner_text()) == operation["lost"]
    filters = page.get_by_role("group", name="Filter").get_by_role("button")
    expect(filters).to_have_text(["All 4", "Lost 1", "Stale 1", "Failed 1"])
    page.get_by_label("Kind or client").select_option("read")
    expect(rows).to_have_count(sum(each["kind"] == "read" for each in state["operations"].values()))
    visitor.dock("Logs")
    for column, node in enumerate(state["nodes"].values(), 2):
        replica = node["replicas"][0]
        for entry in replica["log"]:
            cell = page.locator(f'.log-rows [data-key="{entry["index"]}"] > :nth-child({column}) > *').last
            expect(cell).to_have_text(entry["label"])
            expect(cell).to_have_attribute("data-mark", f"t{entry['term']}")
            classes = (cell.get_attribute("class") or "").split()
            assert ("committed" in classes) == (entry["index"] <= replica["commit_index"])
            for mark in ("flushed", "applied"):
                assert (f"un{mark}" in classes) == (entry["index"] > replica[f"{mark}_index"])
    expect(page.locator(".log-rows .lost")).to_have_text("x=2")


def test_a_lessons_main_button_explains_before_it_leaves(page):
    learner = Learner(page).open("/lessons/lag?step=instant")
    learner.answer(learner.step.locator(".predict"))
    learner.run(learner.step.locator(".experiment"))
    await_result(learner.visitor)
    main = page.locator("#go-on")
    expect(main).to_have_text("Show our answer")
    main.click()
    learner.visitor.settle()
    expect(learner.step).to_have_attribute("data-step", "instant")
    expect(learner.step.locator(".strong-answer p")).to_be_in_viewport()
    learner.go_on()


def test_a_walkthrough_plays_its_first_sentence(page):
    Learner(page).open("/interview/explain-leader-follower")
    page.get_by_role("button", name="Walk me through it").click()
    expect(page.locator(".stage-bar [aria-current]")).to_contain_text("Watch")
    hurry(page)
    expect(page.locator(".sentence-result")).not_to_be_empty(timeout=LONG_MS)
    expect(page.locator("#diagram .node").first).to_be_visible()


def test_the_wall_opens_another_mode_and_comes_back(page):
    page.goto("/play?present=live&v=1&set=replication:async&do=0:load+writes+2/s&end=3000&look=3000")
    page.get_by_role("button", name="Play every mode").click(timeout=LONG_MS)
    page.get_by_role("button", name="Open this run: Sync").click(timeout=LONG_MS)
    expect(page.get_by_role("button", name="Mode: sync")).to_be_visible()
    page.locator(".wall").get_by_role("button", name="Back to my run").click()
    expect(page.get_by_role("button", name="Mode: async")).to_be_visible()


def test_a_phones_vote_is_counted_once(make_context):
    console = Console(make_context(**CONSOLE), BET)
    console.page.get_by_label("The class can’t see this screen").check()
    phone = Phone(make_context(**PHONE), console.code)
    phone.vote(2)
    phone.vote(3)
    expect(console.counts).to_have_text(["0", "0", "1", "0"])
