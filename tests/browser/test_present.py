"""*Present* shows what was chosen, the clicker moves through it, and *Leave* keeps it."""

from __future__ import annotations

import math
import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.browser.learner import Learner
from tests.support.browser.pacing import new_context
from tests.support.browser.wall import FAULTS, LONG_MS, Projector
from tests.support.serving import Server

LABEL_PX_MIN = """() => Math.min(...[...document.querySelectorAll(".wall svg text")]
  .filter((each) => each.getBoundingClientRect().width > 0)
  .map((each) => parseFloat(getComputedStyle(each).fontSize) * each.getScreenCTM().a))"""
KILLED = "v=1&seed=7&do=1000:kill+A&end=1000"


def present(page: Page, query: str) -> None:
    page.goto(f"/play?{query}")
    expect(page).not_to_have_url(re.compile("look="), timeout=LONG_MS)  # The run has opened.
    page.get_by_role("button", name="Present").click()


@pytest.mark.parametrize(
    "query", ["scenario=partition-heal&look=100", "scenario=figure-7&look=30000", f"{KILLED}&look=0"]
)
def test_a_script_waits_at_its_beginning_every_time(page: Page, query: str) -> None:
    wall = page.locator(".wall")
    for _ in range(2):
        present(page, query)
        expect(wall).to_have_attribute("data-slide", "run/start", timeout=LONG_MS)
        page.keyboard.press("PageDown")
        expect(wall).to_have_attribute("data-slide", re.compile("run/1"))


@pytest.mark.parametrize("address", ["/lessons/one-many-none?step=repair", "/interview/acks-all?step=bet"])
def test_a_step_goes_to_the_wall_and_comes_back(page: Page, address: str) -> None:
    step = address.partition("=")[2]
    Learner(page).open(address)
    page.get_by_role("link", name="Present").click()
    expect(page.locator(".wall")).to_have_attribute("data-slide", re.compile(f"^{step}/"), timeout=LONG_MS)
    page.keyboard.press("Escape")
    expect(page).to_have_url(re.compile(re.escape(address)))


def test_a_live_run_follows_the_clicker_on_an_old_projector_and_is_kept(page: Page) -> None:
    page.set_viewport_size({"width": 1024, "height": 768})
    present(page, f"{KILLED}&look=1000")
    dead, candidate = page.locator(".node.dead"), page.locator(".wall .node.candidate")
    expect(page.locator(".wall .node.dead")).to_have_count(1, timeout=LONG_MS)
    assert page.locator(".wall").bounding_box() == pytest.approx(
        dict(x=0, y=0, width=1024, height=768), abs=1
    )
    assert 20 <= page.evaluate(LABEL_PX_MIN) < math.inf  # The minimum of no labels is infinite.
    assert page.evaluate(FAULTS) == []
    for key, part, count in (
        ("PageDown", candidate, 1), ("PageUp", candidate, 0), ("PageUp", dead, 0), ("PageDown", dead, 1),
        ("PageUp", dead, 0),
    ):  # fmt: skip
        page.keyboard.press(key)
        expect(part).to_have_count(count)
    page.locator(".wall .grip[data-id=C]").click()
    page.get_by_role("button", name=re.compile("^Kill")).click()
    expect(dead).to_have_attribute("data-id", "C")
    page.get_by_role("button", name="Write x=1").click()
    page.keyboard.press("PageDown")
    expect(page.locator(".wall .client.good")).to_be_visible(timeout=LONG_MS)
    with page.expect_request(re.compile(r"/play\?v=")) as leaving:
        page.keyboard.press("Escape")
    assert "kill+A" not in leaving.value.url
    expect(page.locator("#diagram .node.dead")).to_have_attribute("data-id", "C", timeout=LONG_MS)


def test_a_clicker_gets_past_a_live_run_that_never_rests(page: Page) -> None:
    page.request.get("/play")
    order = "order: [{playground: 'v=1&set=nodes:2&look=0'}, {show: end}]"
    projector = Projector(page, page.request.post("/halls", data={"order": order}).json()["wall"])
    page.evaluate("window.plays = true")
    page.get_by_role("button", name="Kill leader").click()
    expect(page.get_by_role("button", name="Pause")).to_be_visible()
    page.keyboard.press("PageDown")
    expect(page.locator(".wall-live .node.candidate")).to_be_visible()
    for _ in range(8):
        page.keyboard.press("PageDown")
    expect(projector.wall).to_have_attribute("data-kind", "end", timeout=LONG_MS)


def test_a_clicker_takes_a_live_recipes_steps_and_takes_them_back(page: Page) -> None:
    page.goto("/play?present")
    for label in ("Try this…", "Lose a write"):
        page.get_by_role("button", name=label).click(timeout=LONG_MS)
    step, caption = (
        page.locator(".picture-verbs [data-kind=move]"),
        page.locator(".wall-live .picture-caption"),
    )
    for key, label in (
        ("PageDown", "Write x=2"),
        ("PageDown", "Kill leader"),
        ("PageUp", None),
        ("PageDown", "Kill leader"),
    ):
        expect(step).to_have_text([label] if label else [], timeout=LONG_MS)
        page.keyboard.press(key)
    expect(caption).to_contain_text("took over without it", timeout=LONG_MS)


def test_present_keeps_a_recipe_and_its_step(page: Page) -> None:
    page.goto("/play#spread-a-topic")
    page.get_by_role("button", name="Write ann=1").click(timeout=LONG_MS)
    expect(page.locator("#recipe-count")).to_contain_text("Step 2", timeout=LONG_MS)
    page.get_by_role("button", name="Present").click()
    expect(page.locator(".wall-text")).to_contain_text("hashes to partition 0", timeout=LONG_MS)
    page.keyboard.press("PageUp")
    expect(page.locator(".wall-text")).to_contain_text("three partitions")
    page.keyboard.press("Escape")
    expect(page.locator("#recipe-count")).to_contain_text("Step", timeout=LONG_MS)


def test_each_address_shows_its_own_run(page: Page) -> None:
    other = page.context.new_page()
    for tab, nodes in ((page, 2), (page, 5), (page, 2), (other, 5)):
        tab.goto(f"/play?present=live&v=1&set=nodes:{nodes}&look=0")
        expect(tab.locator(".wall .node:visible")).to_have_count(nodes, timeout=LONG_MS)
    page.evaluate("dispatchEvent(new Event('focus'))")
    expect(page.locator(".wall .node:visible")).to_have_count(2)


def test_leaving_a_figure_keeps_its_run_and_its_picture(page: Page) -> None:
    projector = Projector(page, "/play?present&scenario=standard-lost-write")
    page.evaluate("window.plays = true")
    for slide in ("run/ask/bet", "run/answer/bet"):
        page.keyboard.press("a")
        expect(projector.wall).to_have_attribute("data-slide", slide, timeout=LONG_MS)
    page.keyboard.press("Escape")
    expect(page.locator("#diagram .space-time")).to_contain_text("lost", timeout=LONG_MS)
    page.get_by_role("button", name="Present").click()
    expect(page.locator(".wall-live .space-time")).to_contain_text("lost", timeout=LONG_MS)


def test_leaving_a_link_without_a_version_keeps_its_moment(page: Page) -> None:
    Projector(page, "/play?present&do=1000:kill+A&end=2000")
    expect(page.locator(".wall .node").first).to_be_visible(timeout=LONG_MS)
    with page.expect_request(re.compile("from=projector")) as leaving:
        page.keyboard.press("Escape")
    assert "look=" in leaving.value.url


def test_leaving_keeps_the_playgrounds_branches(page: Page) -> None:
    page.goto("/play")
    expect(page.locator("#diagram .node.leader")).to_be_visible()
    page.get_by_role("button", name="Kill leader").click()
    expect(page.locator("#diagram .node.dead")).to_have_count(1)
    for acts in (False, True):
        page.get_by_role("button", name="Present").click()
        expect(page.locator(".wall .node.dead")).to_have_count(1, timeout=LONG_MS)
        if acts:
            page.get_by_role("button", name="Restart A").click()
            expect(page.locator(".wall .node.dead")).to_have_count(0)
        page.keyboard.press("Escape")
        expect(page).to_have_url(re.compile("/play$"), timeout=LONG_MS)
        expect(page.locator("#diagram .node.dead")).to_have_count(int(not acts))
    page.get_by_role("button", name="Undo").click()
    expect(page.locator("#diagram .node.dead")).to_have_count(1)
    Projector(page, "/play?present&scenario=standard-raft-8")
    page.keyboard.press("Escape")
    page.get_by_role("button", name="Keep my run").click()
    page.get_by_role("button", name="Undo").click()
    expect(page.locator("#diagram .node.dead")).to_have_count(0)


def test_a_clickers_own_keys_and_another_alphabet(page: Page) -> None:
    page.add_init_script("window.locks = 0; navigator.wakeLock.request = async () => window.locks++")
    Projector(page, "/play?present&scenario=standard-election")
    is_taken = "(key) => !dispatchEvent(new KeyboardEvent('keydown', { ...key, cancelable: true }))"
    assert page.evaluate(is_taken, {"key": "F5", "shiftKey": True})
    assert not page.evaluate(is_taken, {"key": "F5", "ctrlKey": True})
    assert page.evaluate(is_taken, {"key": "и", "code": "KeyB"})
    expect(page.locator(".wall-blank")).to_be_visible()
    locks = page.evaluate("locks")
    assert locks > 0
    assert page.evaluate("document.dispatchEvent(new Event('visibilitychange')), locks") > locks


def test_play_goes_through_a_figures_moments_up_to_its_question(page: Page) -> None:
    projector = Projector(page, "/play?present&scenario=standard-raft-8")
    page.evaluate("window.plays = true")
    page.keyboard.press("a")
    expect(projector.wall).to_have_attribute("data-phase", "open", timeout=LONG_MS)
    page.keyboard.press("a")
    expect(projector.wall).to_have_attribute("data-slide", "run/answer/bet", timeout=LONG_MS)
    expect(projector.wall.locator(".cell .gone:visible")).to_have_text(["2", "2", "2", "4"])


def test_a_slide_of_given_logs_has_a_client_only_if_it_asks_for_something(page: Page) -> None:
    Projector(page, "/play?present&scenario=standard-raft-8")
    expect(page.locator(".wall .clients")).to_have_css("opacity", "0")
    Projector(page, "/play?present&v=1&set=logs:1,1,2/1,1/1,elections:by-hand&do=1s:write+x+1&end=2s").press()
    expect(page.locator(".wall .clients")).to_have_css("opacity", "1")


def test_a_frame_hands_the_arrow_keys_to_its_deck(
    chromium: Browser, server: Server, course_of: Callable[[str], str]
) -> None:
    context = new_context(chromium)
    page, address = context.new_page(), f"{server.url}embed/async-loss?keys=deck"
    page.goto(course_of(f'<iframe src="{address}" width="1000" height="600"></iframe>'))
    page.evaluate(
        "window.keys = []; addEventListener('message', ({ data }) => data.key && keys.push(data.key))"
    )
    page.frame_locator("iframe").locator("#diagram .node").first.click(force=True)
    page.keyboard.press("Escape")
    for key in ("ArrowRight", "ArrowLeft", "Space"):
        page.keyboard.press(key)
    page.wait_for_function("String(keys) === 'PageDown,PageUp,PageDown'")
    context.close()


def test_a_figure_is_saved_embedded_presented_and_added(page: Page) -> None:
    page.goto("/teach")
    card = page.locator("#standard-monotonic-reads")
    card.get_by_role("button", name="Download").click()
    with page.expect_download(timeout=LONG_MS) as saving:
        page.get_by_role("button", name="Picture (PNG)").click()
    assert saving.value.path().read_bytes().startswith(b"\x89PNG")
    page.keyboard.press("Escape")
    page.locator("#standard-every-mode summary").click()
    page.locator("#standard-every-mode").get_by_role("button", name="Embed").click()
    expect(page.get_by_role("dialog").locator("code")).to_have_text([re.compile(r"every-mode\?vote")])
    page.keyboard.press("Escape")
    card.locator("summary").press("Enter")
    card.get_by_role("button", name="Embed").click()
    expect(page.get_by_role("dialog")).to_contain_text(
        "/embed/standard-monotonic-reads?size=wall&amp;keys=deck&amp;picture="
    )
    page.keyboard.press("Escape")
    card.get_by_role("link", name="Present").click()
    expect(page.locator(".wall")).to_have_attribute("data-slide", "run/start", timeout=LONG_MS)
    page.go_back()
    page.reload()
    card.locator("summary").click()
    card.get_by_role("link", name="Add to my lecture").click()
    expect(page.locator("#entries .entry-title")).to_have_text(["Monotonic reads"])
