"""A lecture with its console, wall and phones, and a vote embedded in somebody's slides."""

from __future__ import annotations

import csv
import json
import re
import signal
from collections.abc import Callable, Iterator
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Browser, BrowserContext, Page, expect

from server.teaching.rooms.catalogue import ours
from tests.support.browser import editor
from tests.support.browser.hall import BET, CONSOLE, PHONE, Console, Phone
from tests.support.browser.pacing import new_context
from tests.support.browser.visitor import PATIENCE_MS, agree
from tests.support.serving import ROOT, Server

Devices = Callable[..., BrowserContext]
SCROLLING = """() => [document.documentElement, ...document.querySelectorAll(".desk > section")]
  .filter((part) => part.scrollHeight > part.clientHeight || part.scrollWidth > part.clientWidth)
  .map((part) => part.className)"""


@pytest.fixture
def device(chromium: Browser) -> Iterator[Devices]:
    """Return a function that makes a browser for a server's URL. Unlike `make_context`, it may lose its connection."""
    contexts: list[BrowserContext] = []
    faults: list[str] = []

    def make(url: str, **options: object) -> BrowserContext:
        context = new_context(chromium, base_url=url, **options)
        context.set_default_timeout(PATIENCE_MS)
        context.on("weberror", lambda error: faults.append(str(error.error)))
        contexts.append(context)
        return context

    yield make
    for context in contexts:
        context.close()
    assert faults == []


def present(laptop: BrowserContext) -> Console:
    """Open the console at the sample lesson's vote, and say that the hall can't see it."""
    console = Console(laptop, BET)
    console.page.get_by_label("The class can’t see this screen").check()
    return console


def on_campus(server: Server) -> str:
    """Return the server's URL under a name that isn't this machine's, so that pages are on plain http."""
    return server.url.replace("127.0.0.1", "campus.test")


def violations(page: Page, axe: str) -> list[str]:
    page.evaluate(axe)
    found = page.evaluate("axe.run()")["violations"]
    return [f"{each['id']}: {node['target']}" for each in found for node in each["nodes"]]


def test_a_vote_survives_a_crash_of_the_server(device: Devices, tmp_path: Path) -> None:
    """Three phones vote before, during and after a crash. Each is counted once, and gets its own explanation."""
    flags = ("--lessons", str(ROOT / "tests/support/lessons"))
    first = Server(tmp_path, flags=flags).__enter__()
    try:
        console = present(device(first.url, **CONSOLE))
        wall = console.open_wall()
        ada, bob, eve = (Phone(device(first.url, **PHONE), console.code.lower()) for _ in range(3))
        ada.vote(2)
        ada.vote(3)
        expect(console.counts).to_have_text(["0", "0", "1", "0"])
        expect(console.page.locator("#answered")).to_have_text("1 of 3 phones")
    finally:
        first.end(signal.SIGKILL)
    expect(bob.offline).to_contain_text("You can still answer")
    bob.option(1).tap()
    expect(bob.offline).to_contain_text("Your answer is kept")

    with Server(tmp_path, port=urlsplit(first.url).port or 0, flags=flags):
        expect(bob.receipt).to_contain_text("Got it: 1.")
        ada.page.reload()
        expect(ada.option(3)).to_be_checked()
        eve.vote(3)
        expect(console.counts).to_have_text(["1", "0", "2", "0"])
        expect(wall.locator(".wall-foot")).to_contain_text("3 of 3")
        expect(wall.locator(".wall-options")).not_to_contain_text("%")
        assert console.page.evaluate(SCROLLING) == []

        console.press()
        expect(wall.locator(".wall-options")).to_contain_text("67%")
        expect(bob.main).to_contain_text("33% said the same")
        while not console.page.get_by_text("On the projector now").is_visible():
            console.press()
        expect(ada.main).to_contain_text("You got it.")
        expect(bob.main).to_contain_text(re.compile("Not quite.*OK here meant only that A had it"))
        expect(bob.page.get_by_role("link")).to_have_attribute("href", re.compile(r"/play\?v=1"))
        for page in (wall, console.page, ada.page, bob.page, eve.page):
            page.close()


@pytest.mark.smoke
def test_the_phones_page_is_small(server: Server, device: Devices) -> None:
    """Everything that a phone fetches to join is at most 40 KB with its headers, and it gets no cookie."""
    started = device(server.url).request
    started.get("/play")
    code = started.post("/halls", data={"address": "/lessons/sample"}).json()["code"]
    context = device(on_campus(server), **PHONE)  # Browsers accept only gzip on plain http.
    fetched = []
    context.on("requestfinished", lambda request: fetched.append(request))
    expect(Phone(context, code).main).to_contain_text("You’re in")
    sizes = {
        each.url: each.sizes()["responseBodySize"] + each.sizes()["responseHeadersSize"] for each in fetched
    }
    assert 15_000 < sum(sizes.values()) <= 40_000, sizes
    assert context.pages[0].evaluate("document.fonts.size") == 0  # The scripts wait for any that's declared.
    assert context.cookies() == []


def test_a_second_vote_with_hands_and_the_end(server: Server, device: Devices, axe: str) -> None:
    """A phone votes twice, hands are added, and the ended lecture leaves its counts and its runs."""
    console = present(device(server.url, **CONSOLE))
    wall = console.open_wall()
    phone = Phone(device(on_campus(server), **PHONE), console.code)
    phone.option(1).dblclick()
    phone.page.get_by_text("Show the picture here").tap()
    expect(phone.page.get_by_role("table", name="Nodes")).to_contain_text("Leader")
    expect(console.counts).to_have_text(["1", "0", "0", "0"])
    assert violations(phone.page, axe) == []

    console.page.keyboard.press("v")
    expect(phone.receipt).to_contain_text("You said 1 before")
    phone.vote(3)
    console.page.keyboard.press("h")
    console.page.get_by_label("Hands for 2").press_sequentially("1x2")
    console.page.get_by_label("Hands for 3").fill("27")
    expect(console.counts).to_have_text(["0", "12", "28", "0"])
    assert console.page.evaluate(SCROLLING) == []
    assert violations(console.page, axe) == []
    while not console.page.get_by_text("On the projector now").is_visible():
        console.press()
    expect(wall.locator(".wall-options")).to_contain_text("70%")
    expect(phone.main).to_contain_text("You got it.")
    assert violations(phone.page, axe) == []

    console.tab("Results")
    console.page.locator("#end").click()
    agree(console.page)
    expect(phone.main).to_contain_text("This lecture has ended.")
    expect(wall.locator(".wall-foot")).to_contain_text("This lecture has ended.")
    link = console.page.get_by_role("link", name="Open the run").get_attribute("href") or ""
    assert urlsplit(phone.page.get_by_role("link").get_attribute("href")).query == urlsplit(link).query
    with console.page.expect_download() as download:
        console.page.get_by_role("link", name="Download the counts").click()
    assert any({"1", "27"} <= set(row) for row in csv.reader(download.value.path().read_text().splitlines()))
    console.page.keyboard.press("PageDown")
    expect(phone.main).to_contain_text("This lecture has ended.")  # A stray press doesn't reopen it.
    console.page.get_by_role("button", name="Reopen the lecture").click()
    expect(phone.main).to_contain_text("You got it.")


def test_a_late_answer_over_long_polling(server: Server, device: Devices) -> None:
    """A phone without WebSockets votes. What it taps without a signal outlives a reload, and is told it's late."""
    console = present(device(server.url, **CONSOLE))
    blocked = device(on_campus(server), **PHONE)
    blocked.route_web_socket("**", lambda socket: socket.close())
    prompt, late = Phone(blocked, console.code), Phone(device(server.url, **PHONE), console.code)
    prompt.vote(3)
    expect(late.option(1)).to_be_attached()
    late.page.context.set_offline(True)
    late.page.evaluate("socket.close()")
    expect(late.offline).to_contain_text("No connection")
    late.option(1).tap()
    expect(late.offline).to_contain_text("Your answer is kept")
    late.page.close()
    expect(console.next).to_have_text("Show the split")
    console.press()
    late.page.context.set_offline(False)
    late = Phone(late.page.context, console.code)
    expect(late.main).to_contain_text("arrived after the vote had closed")
    expect(prompt.main).to_contain_text("100% said the same")
    expect(console.counts).to_have_text(["0", "0", "1", "0"])


def test_a_wrong_code(server: Server, device: Devices, axe: str) -> None:
    """The form says what's wrong, and keeps what was typed."""
    page = device(server.url, **PHONE).new_page()
    page.goto("/join")
    page.get_by_role("textbox").fill("<b>0")
    page.keyboard.press("Enter")
    expect(page.get_by_role("alert")).to_contain_text("isn't a lecture's code")
    expect(page.get_by_role("textbox")).to_have_value("<b>0")
    assert violations(page, axe) == []


@pytest.mark.smoke
def test_a_mirrored_console_hides_the_vote(server: Server, device: Devices) -> None:
    """Counts and the right answer show only while C is held, unless the wall fills another screen."""
    console = present(device(server.url, **CONSOLE))
    Phone(device(server.url, **PHONE), console.code).vote(2)
    right = console.page.locator("#options em")
    console.page.get_by_label("The class can’t see this screen").uncheck()
    expect(console.counts).to_have_text([""] * 4)
    console.page.keyboard.down("c")
    expect(console.counts).to_have_text(["0", "1", "0", "0"])
    expect(right).to_have_text(["", "", "right", ""])
    expect(console.page.locator("#notes h2")).to_contain_text(["Result"])
    console.page.keyboard.up("c")
    expect(right).to_have_text([""] * 4)
    expect(console.page.locator("#notes h2")).to_have_text(["Hidden"])
    move = """(value) => {
      Object.defineProperties(screen, { isExtended: { value: true }, availLeft: { value, configurable: true } });
      screen.dispatchEvent(new Event("change"));
    }"""
    wall = console.open_wall()
    expect(wall.locator(".wall-title")).to_be_visible()
    wall.evaluate(move, 1920)
    wall.keyboard.press("f")
    for left, mark in ((0, "right"), (1920, ""), (0, "right")):
        console.page.evaluate(move, left)
        expect(right).to_have_text(["", "", mark, ""])
    wall.keyboard.press("f")
    expect(right).to_have_text([""] * 4)


def test_what_if_and_the_running_order(server: Server, device: Devices) -> None:
    """The speaker kills a node on the live cluster, comes back to the same vote, and goes to another step."""
    console = present(device(server.url, **CONSOLE))
    wall = console.open_wall()
    Phone(device(server.url, **PHONE), console.code).vote(2)
    console.page.keyboard.press("w")
    command = console.page.get_by_label("Command")
    expect(console.page.locator("#live-verbs button").first).to_be_visible()
    command.fill("kill Z")
    command.press("Enter")
    expect(console.page.locator("#live-says")).to_contain_text("Z")
    command.fill("kill B")
    command.press("Enter")
    expect(wall.locator(".wall-live")).to_contain_text("dead")
    console.page.get_by_role("button", name="Back to the lecture").click()
    expect(console.counts).to_have_text(["0", "1", "0", "0"])
    console.tab("Running order")
    console.page.get_by_role("button", name="Make room between OK and copied").click()
    expect(wall.locator(".wall-title")).to_have_text("Make room between OK and copied")


def test_each_line_of_the_notes_is_a_paragraph(server: Server, device: Devices) -> None:
    laptop = device(server.url, **CONSOLE)
    laptop.request.get("/play")
    order = 'title: Notes\norder:\n  - { show: join, notes: "Ask.\\nWait.\\n\\nGo on.\\n" }\n'
    page = laptop.new_page()
    page.goto(f"/hall/{laptop.request.post('/halls', data={'order': order}).json()['code']}/console")
    expect(page.locator("#notes p")).to_have_text(["Ask.", "Wait.", "Go on."])


def test_the_small_slide_is_laid_out_like_the_wall_after_a_jump(server: Server, device: Devices) -> None:
    """The jump is made in another tab, where the small slide has no size to measure."""
    laptop = device(server.url, **CONSOLE)
    page, wall = laptop.new_page(), laptop.new_page()
    page.goto("/interview/acks-all?notes")
    wall.goto("/interview/acks-all?present")
    page.locator("#tab-order").click()
    title = ours().library.find("acks-all").step("bet").title
    page.get_by_role("button", name=title, exact=True).click()
    drawn = wall.locator('.wall[data-slide^="bet/"]:not([aria-busy])')
    layout = drawn.get_attribute("data-layout") or ""
    page.locator("#tab-now").click()
    small = page.locator("#preview-now .wall:not([aria-busy])")
    expect(small).to_contain_text(title)
    expect(small).to_have_attribute("data-layout", layout)


def test_the_self_test(server: Server, device: Devices) -> None:
    """On 127.0.0.1 there's no QR code. Elsewhere it says what to try after a while, and notices the phone."""
    console = present(device(server.url, **CONSOLE))
    console.tab("Phones")
    expect(console.page.locator("#reach-problem")).to_contain_text("--host 0.0.0.0")
    expect(console.page.get_by_role("img")).to_have_count(0)

    console = present(device(on_campus(server), **CONSOLE))
    console.tab("Phones")
    console.page.clock.install()
    console.page.get_by_role("button", name="Try it").click()
    expect(console.page.get_by_role("img", name="QR code")).to_have_js_property("complete", True)
    console.page.clock.fast_forward(20_000)
    expect(console.page.get_by_text("firewall")).to_be_visible()
    phone = device(server.url, **PHONE).new_page()
    phone.goto(console.page.locator("#test-url").inner_text())
    expect(phone.get_by_role("heading")).to_have_text("Your phone got through")
    expect(console.page.locator("#verdict")).to_have_text("✓ Your phone got through")


DECK = """<iframe id="one" src="{url}embed/sample/bet?vote" width="960" height="540"></iframe>
<iframe id="two" src="{url}embed/sample/crash?vote" width="960" height="540" hidden></iframe>
<script>keys = []; onmessage = ({{ data }}) => keys.push(data.key);</script>"""


def test_votes_in_a_deck(server: Server, device: Devices, course_of: Callable[[str], str]) -> None:
    """Two frames share one code, survive a reload, and hand the clicker back at their ends."""
    deck = device(server.url).new_page()
    deck.goto(course_of(DECK.format(url=on_campus(server).rstrip("/") + "/")))
    frame = deck.frame_locator("#one")
    code = frame.locator(".wall-foot code").last.inner_text()
    phone = Phone(device(server.url, **PHONE), code)
    phone.vote(3)
    deck.reload()
    expect(frame.locator(".wall-foot")).to_contain_text(code)
    frame.locator(".wall-title").click()
    deck.keyboard.press("PageUp")
    deck.wait_for_function("keys.join() === 'PageUp'")
    deck.keyboard.press("h")
    hands = frame.get_by_label("Hands for 1 to 4")
    hands.fill("1 2")
    hands.press("Enter")
    expect(frame.locator("#hands-says")).to_contain_text("4 answers")
    hands.fill("0 1 2 0")
    expect(frame.locator(".wall-options")).not_to_contain_text("%")
    deck.keyboard.press("PageDown")  # The clicker counts them too.
    expect(frame.locator(".wall-options")).to_contain_text("75%")
    expect(hands).to_be_hidden()
    while deck.evaluate("keys.length") == 1:
        deck.keyboard.press("PageDown", delay=200)
    assert deck.evaluate("keys[1]") == "PageDown"
    expect(phone.main).to_contain_text("You got it.")

    deck.evaluate("one.hidden = true; two.hidden = false")
    expect(phone.main).to_contain_text("What did the new leader do")
    with deck.expect_download() as download:
        deck.frame_locator("#two").get_by_role("button", name="Save the counts").click()
    assert "How many writes" in download.value.path().read_text()


def test_a_right_answer_without_a_reason_gets_those_against_the_others(
    server: Server, device: Devices
) -> None:
    console = Console(device(server.url, **CONSOLE), "lessons/whole-pattern?notes&step=writes")
    phone = Phone(device(server.url, **PHONE), console.code)
    phone.vote(1)
    for _ in range(3):
        console.press()
    expect(phone.main).to_contain_text(re.compile(r"You got it.*Why not “All 14 of them”\? \w"))


def test_a_small_phone_shows_all_four_options(device: Devices) -> None:
    """These votes have the longest premises and options of our lectures."""
    with Server() as server:
        laptop = device(server.url, **CONSOLE)
        small = device(server.url, **PHONE | {"viewport": {"width": 390, "height": 664}})
        for lesson, step in (
            ("failover", "emergency"),
            ("what-ok-promises", "race"),
            ("lost-after-ok", "fix"),
        ):
            phone = Phone(small, Console(laptop, f"lessons/{lesson}?notes&step={step}").code)
            expect(phone.option(4)).to_be_in_viewport(ratio=1)
            phone.vote(1)
            last = phone.option(4).bounding_box()
            assert last["y"] + last["height"] <= phone.receipt.bounding_box()["y"]
            for page in (*laptop.pages, *small.pages):
                page.close()


@pytest.mark.smoke
def test_an_edited_draft_goes_on_with_its_screens_phones_and_votes(device: Devices, server: Server) -> None:
    laptop, poll = device(server.url), {"poll": "Tea?", "options": ["Yes", "No"], "answer": "No"}
    desk = laptop.new_page()
    desk.goto("teach/new")
    order = {"title": "Mine", "order": [poll, {"slide": "Old\n\n---\n\nOlder"}]}
    editor.open_file(desk, json.dumps(order).encode())
    expect(editor.titles(desk)).to_have_count(2)
    draft = desk.url
    editor.start(desk)
    console = Console(laptop, f"{desk.url}/console")
    first, second = (Phone(device(server.url, **PHONE), console.code) for _ in range(2))
    first.vote(1)
    console.press()
    expect(second.option(2)).to_have_count(0)
    console.press("PageUp")  # That was one press too many.
    expect(first.option(1)).to_be_checked()

    other = laptop.new_page()
    other.goto(draft)
    editor.add(other, "end")
    other.get_by_role("button", name="Start", exact=True).dblclick()
    expect(other.locator("dialog.confirm")).to_have_count(1)
    editor.press(other, "Resume")
    expect(other.locator("body")).to_have_attribute("data-hall", console.code)
    second.vote(2)
    expect(desk.locator(".wall-foot")).to_contain_text("2 of 2 answered")
    # The first wall has the pages of the earlier order, and turns them by itself.
    console.tab("Running order")
    console.page.locator("#go-2-").click()
    expect(desk.locator(".wall")).to_contain_text("Old")
    desk.keyboard.press("PageDown")
    expect(other.locator(".wall")).to_contain_text("Older")
    other.goto("teach")
    expect(other.locator("a[href$='votes.csv']")).to_have_count(1)
