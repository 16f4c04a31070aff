"""The wall and its clicker. `test_wall_fit.py` checks that every slide fits."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, WebSocketRoute, expect

from tests.browser.conftest import MakeContext
from tests.support.browser.visitor import agree, until
from tests.support.browser.wall import LONG_MS, Projector

QUESTION = "/lessons/lost-after-ok?present&step=bet"
PLACES = """() => [...document.querySelectorAll(".wall-picture, .wall-head, .wall-option-text")]
  .map((part) => Object.values(part.getBoundingClientRect().toJSON()))"""
ACT = """([action, fields, number]) => socket.send(`42/hall,${JSON.stringify(["act", { action, number, ...fields }])}`)"""


@pytest.mark.smoke
def test_a_clicker_alone_reaches_the_explained_result(page: Page) -> None:
    """Next skips a run to each key moment, and then to its result. A reload resumes, and Back skips runs."""
    projector = Projector(page, QUESTION)
    title, right = page.locator(".wall-title"), page.locator('.wall-options [data-mark="right"]')
    expect(page.locator(".wall-foot")).to_have_text("Hold up one to four fingers.")
    expect(right).to_have_count(0)
    asked = title.inner_text()
    for _ in range(3):
        projector.press()
        assert projector.data("kind") == "run"
        places = page.evaluate(PLACES)
        projector.press("Space")
        assert page.evaluate(PLACES) == places or projector.data("phase") == "told"
    expect(right).to_have_count(1)
    told = title.inner_text()
    assert told != asked
    expect(page.locator("#spoken")).to_contain_text(told)
    page.reload()
    expect(title).to_have_text(told)
    page.keyboard.press("b")
    expect(page.locator(".wall-blank")).to_be_visible()
    page.keyboard.press(".")
    expect(page.locator(".wall-blank")).to_be_hidden()
    projector.press("PageUp")
    assert projector.data("slide") == "bet/run/crash/moment/2"
    page.keyboard.press("r")
    for key in ("r", "r", "Enter", "r", "PageDown"):  # Neither a bouncing key nor the clicker agrees.
        page.keyboard.press(key)
    expect(page.get_by_role("dialog")).to_have_count(0)
    assert projector.data("slide") == "bet/run/crash/moment/2"
    page.keyboard.press("r")
    agree(page)
    until(page, lambda: projector.data("kind") == "poster")


def test_a_reload_resumes_a_run_where_it_was_paused(page: Page) -> None:
    """The wall comes back with the same caption, and so does the console's small copy of it."""
    projector = Projector(page, "/play?present&scenario=quorum-survives")
    projector.press()
    console = page.context.new_page()
    console.goto(f"/hall/{page.locator('body').get_attribute('data-hall')}/console")
    first = page.locator(".wall-caption").inner_text()
    page.evaluate("window.plays = true")
    expect(page.locator(".wall-caption")).not_to_have_text(first, timeout=2 * LONG_MS)
    page.keyboard.press("b")
    expect(page.locator(".wall-blank")).to_be_visible()
    caption = page.locator(".wall-caption").inner_text()
    assert caption not in ("", first)
    for is_reloaded in (False, True):
        for window, wall in ((console, "#preview-now"), (page, ".wall")):
            if is_reloaded:
                window.reload()
            expect(window.locator(f"{wall} .wall-caption")).to_have_text(caption)


def test_a_run_that_is_too_quick_for_captions_shows_none(page: Page) -> None:
    """A whole failover takes under three seconds here, and its result has the sentence."""
    projector = Projector(page, "/lessons/whole-pattern?present&step=kept")
    projector.press()
    said = page.evaluate(
        """async () => {
          const [wall, said] = [document.querySelector(".wall"), new Set()];
          for (window.plays = true; wall.dataset.kind === "run"; await new Promise(requestAnimationFrame))
            said.add(wall.querySelector(".wall-caption").textContent + wall.querySelector(".bubble").textContent);
          return [...said];
        }"""
    )
    assert said == [""]
    expect(page.locator(".wall-text")).to_contain_text("C takes over")


def test_a_reload_after_a_run_has_ended_shows_its_end(page: Page) -> None:
    """The wall's `ran` was lost. After the reload time doesn't pass, so a replay would never get there."""
    projector = Projector(page, QUESTION)
    projector.press()
    page.evaluate(
        """() => {
          const send = socket.send.bind(socket);
          socket.send = (text) => (text.includes('"ran"') ? (window.hasEnded = true) : send(text));
          window.plays = true;
        }"""
    )
    page.wait_for_function("() => window.hasEnded", timeout=4 * LONG_MS)
    page.reload()
    expect(projector.wall).to_have_attribute("data-slide", "bet/run/crash/moment/1", timeout=LONG_MS)


def test_a_run_rests_with_a_sentence_and_play_goes_on_to_the_answer(page: Page) -> None:
    projector = Projector(page, QUESTION)
    projector.press()
    page.evaluate("window.plays = true")
    expect(page.locator(".wall-text")).not_to_be_empty(timeout=LONG_MS)
    page.keyboard.press("a")
    expect(projector.wall).to_have_attribute("data-phase", "told", timeout=4 * LONG_MS)
    expect(page.locator(".wall-caption")).to_be_hidden()


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_a_second_vote_is_compared_with_the_first(make_context: MakeContext, axe: str, scheme: str) -> None:
    page = make_context(color_scheme=scheme, viewport={"width": 1280, "height": 720}).new_page()
    numbers: list[str] = []
    page.on(
        "websocket",
        lambda socket: socket.on(
            "framereceived", lambda text: numbers.extend(re.findall(r'"document",{"number":(\d+)', str(text)))
        ),
    )
    projector = Projector(page, QUESTION)
    places = page.evaluate(PLACES)
    page.evaluate(ACT, ["hands", {"counts": [5, 1, 3, 1]}, int(numbers[-1])])
    page.keyboard.press("v")
    expect(page.locator(".wall-foot")).to_contain_text("vote again")
    expect(page.locator(".wall-options")).not_to_contain_text("%")
    page.evaluate(ACT, ["hands", {"counts": [1, 0, 3, 0]}, int(numbers[-1])])
    projector.press()
    expect(page.locator(".wall-share").nth(2)).to_have_text("75% was 30%")
    assert page.evaluate(PLACES) == places
    page.evaluate(axe)
    assert [each["id"] for each in page.evaluate("axe.run()")["violations"]] == []
    assert projector.faults() == []


def test_the_keys_open_the_console_and_leave(page: Page) -> None:
    Projector(page, "/interview/sync-or-async?present")
    page.keyboard.press("j")
    expect(page.locator(".join-slide")).to_be_visible()
    page.keyboard.press("PageDown")
    expect(page.locator(".join-slide")).to_be_hidden()
    with page.expect_popup() as opening:
        page.keyboard.press("n")
    expect(opening.value).to_have_url(re.compile(r"/hall/\w{5}/console$"))
    page.keyboard.press("Escape")
    expect(page.get_by_role("link", name="Present")).to_be_visible()


def test_the_clicker_goes_on_without_the_server(page: Page) -> None:
    """The run was fetched ahead, so it plays, and so was its answer. Later, the server catches up."""
    sockets: list[WebSocketRoute] = []
    is_reachable = True
    has_following = False

    def connect(socket: WebSocketRoute) -> None:
        def pass_on(text: str | bytes) -> None:
            nonlocal has_following
            has_following |= "bet/answer/bet" in str(text)
            socket.send(text)

        sockets.append(socket)
        if is_reachable:
            socket.connect_to_server().on_message(pass_on)

    page.route_web_socket(re.compile("socket.io"), connect)
    page.route(re.compile("transport=polling"), lambda route: None)  # Or the page would get through that way.
    projector = Projector(page, QUESTION)
    until(page, lambda: has_following)
    page.wait_for_function("() => performance.getEntries().filter(({ name }) => /recordings/.test(name))[2]")
    page.route("**/recordings/*", lambda route: route.abort())
    frame, is_reachable = projector.wall.bounding_box(), False
    sockets[0].close()
    expect(page.locator("body")).to_have_attribute("data-connection", "lost")
    assert projector.wall.bounding_box() == frame
    projector.press()
    assert (projector.data("kind"), projector.faults()) == ("run", [])
    for _ in range(5):
        projector.press()
    assert projector.data("slide") == "bet/answer/bet"
    expect(page.locator('[data-mark="right"]')).to_have_count(1)
    expect(page.locator(".wall-title")).not_to_be_empty()
    page.unroute("**/recordings/*")
    until(page, lambda: len(sockets) > 1)
    is_reachable = True
    sockets[-1].close()
    expect(projector.wall).to_have_attribute("data-phase", "told", timeout=LONG_MS)


def test_an_authors_prose_keeps_its_text_and_loads_nothing(page: Page) -> None:
    Projector(page, "/lessons/lost-after-ok?present")
    html = '<ol start="3"><li><a href="/">a &lt;b&gt; &amp;amp;</a><img src="//elsewhere/x" alt="" /><br />c</li></ol>'
    built = page.evaluate(
        """async (html) => {
          const root = document.createElement("div");
          (await import("/static/js/wall/prose.js")).writeProse(root, html);
          return root.innerHTML;
        }""",
        html,
    )
    assert built == '<ol start="3"><li>a &lt;b&gt; &amp;amp;<img alt=""><br>c</li></ol>'


def test_a_what_if_needs_no_console(page: Page) -> None:
    """In the middle of a run, it starts before A dies. W then returns to the run."""
    projector = Projector(page, QUESTION)
    projector.press()
    live = page.locator(".wall-live")
    page.keyboard.press("w")
    expect(live.locator("button").first).to_have_text("Cut A off and kill A")
    expect(live.get_by_role("button", name="Kill leader")).to_have_count(0)
    expect(live.locator(".node.dead")).to_have_count(0)
    for label in ("Cut A off and kill A", "Promote…", "Promote C"):
        live.get_by_role("button", name=label).click()
    page.evaluate("window.plays = true")
    expect(live.locator(".answer.lost:visible")).to_have_count(5)
    page.keyboard.press("w")
    expect(live).to_be_hidden()
    assert projector.data("kind") == "run"


def test_a_what_if_offers_and_lists_no_resume_of_a_dead_node(page: Page) -> None:
    Projector(page, "/play?v=1&do=500:pause+A;1500:resume+A&end=3000&present")
    page.evaluate("window.plays = true")
    page.keyboard.press("w")
    live = page.locator(".wall-live")
    for label in ("Pause A", "Kill leader", "Go on"):
        live.get_by_role("button", name=label).click()
        if label == "Pause A":
            expect(live.get_by_role("button", name="Skip that")).to_be_enabled(timeout=LONG_MS)
    expect(live.get_by_role("button", name="Resume A")).to_have_count(0)
    page.keyboard.press("w")
    expect(live).to_be_hidden()
    listed = page.request.get(f"/hall/{page.locator('body').get_attribute('data-hall')}/votes.csv").text()
    assert "What if: pause A, kill A" in listed
    assert "resume A" not in listed


def test_a_what_if_writes_and_reads_the_slides_own_key(page: Page) -> None:
    Projector(page, "/lessons/whole-pattern?present&step=back")
    live = page.locator(".wall-live")
    page.keyboard.press("w")
    expect(live.get_by_role("button", name="Write price=5")).to_be_visible()
    live.locator(".node[data-id=C]").click()
    expect(live.get_by_role("button", name="Read price from C")).to_be_visible()


def test_a_what_if_with_the_mouse_leaves_no_focus_ring(page: Page) -> None:
    projector = Projector(page, QUESTION)
    page.keyboard.press("w")
    page.get_by_role("button", name="Mode: async").click()
    expect(page.get_by_role("button", name="async", exact=True)).to_be_focused()
    page.keyboard.press("w")
    expect(page.locator(".wall-live")).to_be_hidden()
    projector.press()
    assert page.evaluate("getComputedStyle(document.activeElement).outlineStyle") == "none"


def test_space_after_a_click_leads_a_what_if_to_both_outcomes(page: Page) -> None:
    projector = Projector(page, "/play?present&scenario=standard-retried-write")
    page.evaluate("window.plays = true")
    page.keyboard.press("w")
    live, original = page.locator(".wall-live"), page.locator(".original")
    figure = live.locator(".space-time:visible")
    for count in (1, 0):
        expect(figure).to_have_count(count)
        page.keyboard.press("s")
    for label in ("idempotent-retries: off", "on"):
        live.get_by_role("button", name=label, exact=True).click()
    expect(live.get_by_role("heading")).to_have_text("What if idempotent-retries is on?")
    page.keyboard.press("Space")
    expect(figure).to_contain_text("duplicate", timeout=LONG_MS)
    expect(live.get_by_role("button", name="Play")).to_be_visible(timeout=LONG_MS)
    for key, count in (("Space", 2), ("PageUp", 1), ("Enter", 2)):
        page.keyboard.press(key)
        expect(figure).to_have_count(count)
    expect(original).to_contain_text("logged again")
    assert projector.faults() == []
    page.keyboard.press("Space")
    expect(live).to_be_hidden()


def test_lost_messages_dont_pile_up_without_motion(make_context: MakeContext) -> None:
    """They all rest at one point of their path, where their crosses would cover the words."""
    page = make_context(reduced_motion="reduce").new_page()
    Projector(page, QUESTION).press()
    lost = page.locator('.wall .message.dropped:not([transform="scale(0)"])')
    page.evaluate("window.plays = true")
    expect(page.locator(".wall .message.dropped").nth(1)).to_be_attached(timeout=LONG_MS)
    places = lost.evaluate_all("(all) => all.map((each) => each.getAttribute('transform'))")
    assert 0 < len(places) == len(set(places))


def test_a_zoomed_window_is_mostly_slide(page: Page) -> None:
    """At 400% on a laptop, the buttons would otherwise take all the room."""
    page.set_viewport_size({"width": 342, "height": 164})
    Projector(page, QUESTION)
    assert page.locator(".wall-frame").bounding_box()["height"] > 164 / 2
    expect(page.get_by_role("button", name="Next")).to_be_in_viewport(ratio=1)
