"""First visits: the home page's story, and a playground that says what it's waiting for."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, WebSocketRoute, expect

from tests.browser.conftest import MakeContext
from tests.support import tiers
from tests.support.browser import journeys
from tests.support.browser.journeys import AT_THE_OK, says
from tests.support.browser.visitor import QUICKLY, SLOWLY, WHOLE, Visitor, hurry, until

SPLIT = """() => [...document.querySelectorAll('#table td:not(.long), #table th')].filter((cell) => {
  const lines = new Range();
  lines.selectNodeContents(cell);
  return new Set([...lines.getClientRects()].map((box) => Math.round(box.top))).size > 1;
}).map((cell) => cell.textContent)"""


# --- the home page -------------------------------------------------------------------------------------


test_the_presses_tell_the_story = journeys.test_the_presses_tell_the_story


def test_time_stops_at_the_ok_although_the_server_answers_late(page: Page) -> None:
    """If the OK arrives before the server has answered the press, the run still goes back to that moment."""
    late: list[str] = []

    def connect(socket: WebSocketRoute) -> None:
        server = socket.connect_to_server()

        def send(text: str | bytes) -> None:
            if found := re.match(r'42(\d+)\["playback",{"action":"play"', str(text)):
                late.append(f"43{found[1]}[")
            server.send(text)

        def receive(text: str | bytes) -> None:
            if late and str(text).startswith(late[0]):
                late.append(str(text))
                return
            socket.send(text)
            if "entry.received" in str(text):  # By now, a copy has arrived.
                for answer in late[1:]:
                    socket.send(answer)
                late.clear()

        socket.on_message(send)
        server.on_message(receive)

    page.route_web_socket(re.compile("socket.io"), connect)
    home = Visitor(page).open("/")
    home.press("Write x=2")
    says(home, *AT_THE_OK)
    expect(home.button("Play")).to_be_visible()
    expect(home.cell("B", "x=2")).to_have_count(0)


def test_the_copies_may_arrive_first(home: Visitor) -> None:
    """A visitor who lets the copies arrive can go back to the OK and cut the power after all."""
    home.press("Write x=2")
    home.press("Let the copies arrive first")
    says(
        home,
        "Now it’s safe. All three have x=2, so any one of them can die.",
        "What if the power had failed before the copies left?",
    )
    home.press("Go back to the OK")
    says(home, *AT_THE_OK)
    expect(home.cell("B", "x=2")).to_have_count(0)
    home.press("Cut A’s power")
    hurry(home.page, "5")
    home.press("Ask B for x")
    expect(home.page.locator("#says")).to_contain_text("x=2 is lost")


test_the_story_goes_on_after_a_reload = journeys.test_the_story_goes_on_after_a_reload


@pytest.mark.smoke
def test_the_story_follows_what_the_visitor_does(home: Visitor) -> None:
    """A node that the visitor kills on the diagram has to come back before the story goes on."""
    home.node("C").locator(".grip").click()
    home.page.get_by_role("menuitem", name="Kill").click()
    says(home, "C has no power.", "Bring it back to go on.")
    home.press("Bring C back")
    expect(home.button("Write x=2")).to_be_visible()


def test_a_paused_story_can_go_on(home: Visitor) -> None:
    """While there's only something to watch, a paused run offers to go on."""
    home.press("Write x=2")
    expect(home.button("Cut A’s power")).to_be_visible()
    hurry(home.page, SLOWLY)
    home.press("Cut A’s power")
    expect(home.page.locator("#says")).to_have_text("A has no power.")
    home.hold()
    hurry(home.page, "5")
    home.press("Go on")
    says(home, "B takes over.", "Does B know x=2?")


@pytest.mark.parametrize("motion", tiers.cases(["reduce", "no-preference"], by_day=["reduce"]))
def test_on_a_phone_story_and_picture_share_the_screen(make_context: MakeContext, motion: str) -> None:
    """On a phone, each turn of the story fits on the screen together with the whole cluster."""
    size = {"width": 390, "height": 844}
    context = make_context(viewport=size, has_touch=True, is_mobile=True, reduced_motion=motion)
    visitor = Visitor(context.new_page()).open("/")
    page = visitor.page
    for name in ("Write x=2", "Cut A’s power", "Ask B for x", "Bring A back"):
        button = visitor.button(name)
        expect(button).to_be_in_viewport(ratio=WHOLE)
        story = page.locator("#turn").bounding_box()
        bottoms = "(cells) => cells.map((cell) => cell.getBoundingClientRect().bottom)"
        lowest = max(page.locator(".cell").evaluate_all(bottoms))
        assert story is not None
        assert lowest <= story["y"], name
        button.tap()
        if name == "Cut A’s power":
            hurry(page, "5")


# --- the playground ------------------------------------------------------------------------------------


def test_a_write_says_whom_it_waits_for(quiet: Visitor) -> None:
    """A waiting write names the dead node it needs, in the client's box, its tooltip and the event list."""
    quiet.radio("Replication", "Sync").check()
    quiet.command("set operation-timeout 600s", "kill C", "write k 1")
    quiet.go_at("1")
    quiet.play()
    expect(quiet.client("1")).to_contain_text("k=1 … waits for C (dead)")
    quiet.hold()
    quiet.client("1").get_by_role("button").focus()
    expect(quiet.page.get_by_role("tooltip")).to_contain_text(
        "No answer yet: A is waiting to hear from C (dead)."
    )
    expect(quiet.events().filter(has_text="The OK has to wait for C (dead).")).to_have_count(1)


def test_a_mistaken_client_is_shown_as_one(quiet: Visitor) -> None:
    """A client that doesn't know its leader is dead is labelled as mistaken until its request times out."""
    quiet.play()
    quiet.write("k", "1")
    expect(quiet.client("1")).to_contain_text("k=1 OK")
    quiet.hold()
    quiet.command("kill A")
    expect(quiet.page.get_by_role("button", name="Link client 1 and A, still pointed at A")).to_be_attached()
    quiet.write("k", "2")
    expect(quiet.client("1")).to_contain_text("k=2 … A is dead")
    quiet.go_at(QUICKLY)
    quiet.play()
    expect(quiet.client("1")).to_contain_text("k=2: no answer")
    expect(
        quiet.page.locator(".link .tag", has_text="still pointed at A").locator("visible=true")
    ).to_have_count(0)


def test_the_words_under_a_node_can_be_chosen(quiet: Visitor) -> None:
    """Clicking the label beside a dead node opens the node's menu."""
    quiet.command("kill B")
    quiet.node("B").get_by_text("dead").click(force=True)  # Its upper half lies on the circle.
    expect(quiet.page.get_by_role("menu")).to_contain_text("Restart")


def test_background_load_is_somebody_elses(quiet: Visitor) -> None:
    """Background load has its own client and key, and the control that starts it also stops it."""
    quiet.go_at("5")
    quiet.play()
    quiet.settings()
    quiet.radio("Traffic", "Gentle").check()
    expect(quiet.page.locator("#load-hint")).to_contain_text("Client 2")
    expect(quiet.cells("C").filter(has_text=re.compile(r"y=\d")).first).to_be_visible()
    quiet.radio("Traffic", "Off").check()
    expect(quiet.page.locator("#load-hint")).to_contain_text("No background traffic")
    operations = quiet.state()["operations"].values()
    assert {(operation["client"], operation["key"]) for operation in operations} == {("2", "y")}


def test_every_followers_lag_is_told(quiet: Visitor) -> None:
    """The inspector shows the lag of every follower, including a dead one."""
    quiet.command("kill C", "write k 1")
    facts = quiet.settings().locator("#inspector-facts")
    expect(facts).to_contain_text("lag of B")
    expect(facts).to_contain_text("lag of C (dead)")


def test_a_scenario_says_what_it_is_about_and_how_it_ended(visitor: Visitor) -> None:
    """A scenario shows its description and its result, and marks expectations that failed."""
    page = visitor.page
    visitor.go_at(QUICKLY)
    visitor.scenario("The write that was acknowledged and then vanished")
    expect(page.locator("#script-about")).to_contain_text("one acknowledged write is lost")
    expect(page.locator("#script-result")).to_have_text("Finished: all 5 expectations held")
    visitor.go_at("0.25")
    visitor.scenario("The write that was acknowledged and then vanished")
    visitor.hold()
    visitor.radio("Replication", "Quorum").check()
    visitor.go_at(QUICKLY)
    visitor.play()
    expect(page.locator("#script-result")).to_have_text(re.compile(r"expectations? failed|not as expected"))
    expect(page.locator("#script-lines .broken").first).to_contain_text("✗")


@pytest.mark.parametrize("width", [1440, 390])
def test_the_table_breaks_no_word(make_context: MakeContext, width: int) -> None:
    """Numbers, names and headings in the table each stay on one line."""
    visitor = Visitor(make_context(viewport={"width": width, "height": 900}).new_page()).open()
    page = visitor.page
    visitor.go_at(QUICKLY)
    visitor.command("load writes 2/s on y by 2", "load reads 2/s on y by 2")
    expect(visitor.cells("A").filter(has_text=re.compile(r"y=\d\d")).first).to_be_visible()
    visitor.hold()
    page.keyboard.press("t")
    expect(page.locator("#table").get_by_role("table")).to_have_count(3)
    assert page.evaluate(SPLIT) == []


def test_on_a_phone_what_is_done_and_what_happens_share_the_screen(make_context: MakeContext) -> None:
    """On a phone, the cluster, what happens there, and the form to write fit on the first screen."""
    context = make_context(viewport={"width": 390, "height": 844}, has_touch=True, is_mobile=True)
    visitor = Visitor(context.new_page()).open()
    page = visitor.page
    fits = "parts => parts.map(part => part.getBoundingClientRect().bottom <= document.querySelector('.dock').getBoundingClientRect().top)"
    parts = page.locator("#diagram, #narration, #setup, #verbs")
    until(page, lambda: parts.evaluate_all(fits) == [True] * 4)


def test_a_write_can_be_handed_to_a_named_node(quiet: Visitor) -> None:
    """A write can be sent to a chosen node, and a follower redirects the client to the leader."""
    page = quiet.page
    quiet.options("write").get_by_label("Send to").select_option("B")
    quiet.press("Write x=1 to B")
    quiet.play()
    expect(page.locator(".node.leader")).to_have_count(1)
    expect(quiet.cell("B", "x=1")).to_be_visible()
    quiet.options("write").get_by_label("Send to").select_option("")
    expect(quiet.verb("write")).to_have_text("Write x=2")
    assert quiet.state()["operations"]["1"]["attempts"] == 2


def test_a_client_can_be_isolated_with_its_leader(quiet: Visitor) -> None:
    """A client can be isolated together with its leader, which is how a split brain starts."""
    page = quiet.page
    page.locator(".client").first.click()
    page.get_by_role("menuitem", name="Isolate with A").click()
    expect(page.locator(".side-name, .network-side")).not_to_have_count(0)
    assert quiet.state()["groups"] == [["A", "1"], ["B", "C", "2"]]


def test_a_switch_leads_to_a_run_without_it(visitor: Visitor) -> None:
    """The fencing switch links to a scenario that runs without fencing."""
    page = visitor.page
    visitor.settings().get_by_role("heading", name="Safety switches").click()
    fencing = page.locator(".switch", has_text="Fencing")
    fencing.get_by_role("button", name="Watch a run without it").click()
    expect(page.locator("#script-title")).to_have_text("Without fencing, two leaders overwrite each other")
    expect(page.locator("#modified")).to_contain_text("fencing")


def test_the_palette_knows_the_run(quiet: Visitor) -> None:
    """The command palette offers the run's own nodes, suggests corrections and shows each error once."""
    field = quiet.palette()
    options = quiet.page.get_by_role("listbox").get_by_role("option")
    field.fill("latency A -> ")
    expect(options.filter(has_text=re.compile("^[A-I]$"))).to_have_text(["A", "B", "C"])
    field.fill("set replication asinc")
    expect(options).to_have_text(["async"])
    completed = len(quiet.wire.answers_to("complete"))
    field.fill("kill leedr")
    field.press("Enter")
    fault = quiet.page.get_by_role("dialog").get_by_role("alert")
    expect(fault.get_by_role("button").first).to_have_text("leader")
    # The reply to the typed text can arrive after the command's.
    until(quiet.page, lambda: len(quiet.wire.answers_to("complete")) > completed)
    quiet.settle()
    expect(quiet.page.locator(".palette p").get_by_text("Did you mean leader?")).to_have_count(1)


def test_another_run_begins_with_nothing_of_the_last(visitor: Visitor) -> None:
    """A new run clears the previous run's client arrows and resets the caption's colour."""
    page = visitor.page
    visitor.begin_quietly()
    visitor.go_at(QUICKLY)
    visitor.write("k", "1")
    visitor.play()
    expect(visitor.client("1")).to_contain_text("OK")
    visitor.hold()
    visitor.do("kill")
    expect(page.locator("#narration")).to_have_attribute("data-tone", "bad")
    expect(page.locator('.link[data-id="1-A"]:not([display="none"])')).to_have_count(1)
    visitor.begin_quietly()
    expect(page.locator("#narration")).to_contain_text(re.compile(r"\bA is the leader\."))
    expect(page.locator("#narration")).to_have_attribute("data-tone", "info")
    expect(page.locator('.link[data-id="1-A"]:not([display="none"])')).to_have_count(0)
