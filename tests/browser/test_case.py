"""Take design cases as a candidate would. The tests read a case's words from the server, so that they can change."""

from __future__ import annotations

import json
import re
from typing import Any

import pytest
from playwright.sync_api import Locator, Page, WebSocketRoute, expect

from tests.browser.conftest import MakeContext
from tests.support.browser.looks import NOT_THERE, VIOLATIONS, sideways
from tests.support.browser.visitor import PATIENCE_MS, agree
from tests.support.cases import case_in

SHOP = "ticket-shop"
OBVIOUS = {"place": "two", "mode": "majority"}
"""Two nodes in West and one in East, and a majority confirms: it loses orders."""
WORDS = "<img src=x> my `own` words"
"""An answer that would change if it were read as markup, or as an author's text."""


class Candidate:
    """Someone who takes a case."""

    def __init__(self, page: Page, name: str = SHOP) -> None:
        self.page = page
        self.case: dict[str, Any] = case_in(page.request.get(f"/interview/cases/{name}").text())
        self.sent: list[str] = []
        self.says = page.locator("#talk h2").first
        self.ticks = page.locator(".holder:not([display])")
        page.on("websocket", lambda socket: socket.on("framesent", lambda text: self.sent.append(str(text))))
        page.goto(f"/interview/cases/{name}")

    def button(self, name: str) -> Locator:
        return self.page.get_by_role("button", name=name, exact=True)

    def press(self, name: str) -> None:
        self.button(name).press("Enter")

    def answer(self, text: str, button: str) -> None:
        self.page.get_by_role("textbox").fill(text)
        self.press(button)

    def skip(self, stages: int) -> None:
        for _ in range(stages):
            self.press("Skip ahead")

    def choose(self, picks: dict[str, str]) -> None:
        """Make every choice: these, and the case's own for the rest."""
        for choice in self.case["choices"]:
            expect(self.page.get_by_role("radio")).to_have_count(len(choice["options"]))
            expect(self.page.get_by_role("radio", checked=True)).to_have_count(0)
            self.page.locator(f"[type=radio][value='{picks.get(choice['id'], choice['default'])}']").check()
            self.answer(WORDS, "Go on")

    def page_through_crash(self) -> None:
        """Press Next at each caption, and wait for the results."""
        controls = self.page.locator(".crash-controls")
        expect(controls).to_contain_text("1 of", timeout=PATIENCE_MS)
        while self.page.locator(".result-figures").count() == 0:
            before = self.page.locator("#caption").text_content() or ""
            self.press("Next →")
            self.page.wait_for_function(
                "(before) => document.querySelector('#caption').textContent !== before"
                " || document.querySelector('.result-figures')",
                arg=before,
            )

    def saved(self) -> dict[str, Any]:
        """Return the case's record in the progress."""
        record: dict[str, Any] = json.loads(self.page.evaluate("localStorage.progress"))["cases"][SHOP]
        return record


def calm_page(make_context: MakeContext, **options: Any) -> Page:
    """Return a tab without animations, in which a run shows only its end."""
    return make_context(reduced_motion="reduce", **options).new_page()


def test_the_obvious_design_of_the_ticket_shop_is_run_broken_and_debriefed(make_context: MakeContext) -> None:
    """The whiteboard holds only what was earned, and the candidate's words stay text and stay in the tab."""
    page = calm_page(make_context)
    candidate = Candidate(page)
    facts = candidate.case["facts"]
    candidate.answer(WORDS, "Go on")
    expect(page.locator("#board-picture")).to_have_attribute("data-reveals", "cluster")
    expect(page.locator("#diagram .work")).to_have_count(1)
    places = next(fact for fact in facts if fact["id"] == candidate.case["choices"][0]["needs"])
    candidate.press(places["ask"])
    expect(candidate.says).to_have_text(places["say"])
    expect(page.locator(".known li")).to_have_text([f"{places['big']} {places['small']}"])
    expect(page.locator("#board-picture")).to_have_attribute("data-reveals", "regions")
    candidate.press("I know enough")
    expect(candidate.says).to_be_focused()

    candidate.choose(OBVIOUS)
    expect(candidate.ticks).to_have_count(2)
    candidate.answer("soon", "Run it")
    expect(page.get_by_role("alert").filter(has_text="milliseconds")).to_be_visible()
    candidate.answer("900", "Run it")
    expect(candidate.says).to_contain_text("You said 900 ms.", timeout=PATIENCE_MS)
    expect(page.locator(".log-chart text.measured")).to_have_count(1)
    expect(page.locator(".log-chart .limit")).to_have_count(0)
    candidate.press("Go on")

    candidate.answer(WORDS, "Show me")
    candidate.page_through_crash()
    expect(page.locator("#board-picture")).to_have_accessible_name(
        re.compile(r"West, dark: A, .*has .*East: C, leader\.")
    )
    lost = page.locator(".result-dots i").count()
    assert lost > 0
    expect(page.locator(".result-figures [data-ok=false]").last).to_have_text(f"✗ {lost}")
    candidate.press("Go on")

    expect(page.locator(".strong-answer")).to_have_count(0)
    candidate.answer(WORDS, "That’s my answer")
    expect(page.locator(".own-answer p")).to_have_text(WORDS)
    expect(page.locator(".strong-answer")).to_be_visible()
    candidate.skip(1)

    skill = candidate.case["skills"][0]["id"]
    expect(page.get_by_role("radio")).to_have_count(3 * len(candidate.case["skills"]))
    expect(page.get_by_role("radio", checked=True)).to_have_count(0)
    # The outage and the latency are within limits that this candidate never asked for.
    expect(page.locator(".debrief-results [data-ok=true]")).to_have_count(0)
    expect(page.locator(".debrief-results tbody th").first).to_contain_text("You didn’t ask.")
    broken = page.get_by_role("row").filter(has_text="No confirmed order is lost")
    measured = broken.get_by_text("Doesn’t hold").inner_text().rpartition(": ")[2]
    broken.get_by_role("button", name="Play it").press("Enter")
    candidate.page_through_crash()
    expect(page.locator(".result-figures b")).to_have_text(f"✗ {measured}")
    expect(page.locator("#caption")).to_contain_text(f"{measured} confirmed orders")
    candidate.press("Back to the debrief")
    page.locator(f"[name={skill}][value=senior]").check()
    page.reload()
    expect(page.get_by_role("rowheader").filter(has_text=WORDS)).to_have_count(4, timeout=PATIENCE_MS)
    expect(page.get_by_role("radio", checked=True)).to_have_value("senior")
    page.locator(f"[name={skill}][value=staff]").check()
    assert candidate.saved() | {"at": 0} == {"levels": {skill: "staff"}, "times": 1, "at": 0}
    assert candidate.sent
    assert not [text for text in candidate.sent if "own" in text or "900" in text]

    changes = page.locator(".debrief-designs b")
    expect(changes).to_have_text([re.compile("one in Central")])
    candidate.press("Run the design that holds")
    agree(candidate.page)
    expect(candidate.ticks).to_have_count(3, timeout=PATIENCE_MS)


def test_the_crash_plays_by_itself_and_can_be_paged_back(make_context: MakeContext) -> None:
    """Someone who skips the choices is told so, and gets the design that holds."""
    page = make_context().new_page()
    candidate = Candidate(page)
    candidate.skip(3)
    expect(page.locator(".filled-in")).to_be_visible()
    candidate.press("Just show me")
    candidate.button("Go on").wait_for(timeout=4 * PATIENCE_MS)
    expect(page.locator(".result-figures [data-ok=false]")).to_have_count(0)
    last = page.locator("#caption").inner_text()
    candidate.press("← Back")
    expect(page.locator("#caption")).not_to_have_text(last, timeout=PATIENCE_MS)
    expect(page.locator(".result-figures")).to_have_count(0)
    expect(candidate.button("← Back")).to_be_focused()
    step = page.locator(".crash-controls").inner_text()
    page.reload()
    expect(page.locator(".crash-controls")).to_have_text(step, use_inner_text=True, timeout=PATIENCE_MS)


def test_a_probe_shows_its_strong_answer_before_the_next_question(make_context: MakeContext) -> None:
    page = make_context().new_page()
    candidate = Candidate(page, "bank-transfers")
    candidate.skip(4)
    candidate.button("I don’t know").wait_for(timeout=4 * PATIENCE_MS)
    # One script presses both, so that the run can't end in between.
    label = candidate.button("I don’t know").evaluate("""async (pass) => {
      pass.click();
      await new Promise(requestAnimationFrame);
      const main = document.querySelector("#talk .talk-end .primary");
      main.click();
      return main.textContent;
    }""")
    assert label == "Show the result"
    expect(page.locator(".strong-answer")).to_be_visible(timeout=PATIENCE_MS)
    expect(candidate.button("Next question")).to_be_visible()


def test_the_interviewer_takes_only_so_many_questions(make_context: MakeContext) -> None:
    candidate = Candidate(calm_page(make_context))
    candidate.press("Show me ideas")
    offers = candidate.page.get_by_role("list", name="Questions").get_by_role("button")
    for _ in range(candidate.case["questions_max"]):
        offers.first.click()
    expect(offers).to_have_count(0)
    candidate.page.reload()
    expect(candidate.button("Start designing")).to_be_visible()


def test_after_the_debrief_comes_another_design_or_the_playground(make_context: MakeContext) -> None:
    """The link shows the candidate's own cluster. On paper, long answers are whole."""
    page = calm_page(make_context)
    candidate = Candidate(page)
    candidate.answer("Is it long? " * 60, "Go on")
    candidate.skip(5)
    is_cut = "(words) => words.scrollHeight > words.clientHeight"
    assert page.locator(".folded").first.evaluate(is_cut)
    page.emulate_media(media="print")
    assert not page.locator(".folded").first.evaluate(is_cut)
    expect(page.get_by_role("button")).to_have_count(0)
    page.emulate_media(media="screen")

    candidate.press("Try another design")
    agree(candidate.page)
    candidate.choose(OBVIOUS)
    candidate.skip(3)
    expect(page.get_by_role("rowheader").filter(has_text="Is it long?")).to_be_visible(timeout=PATIENCE_MS)
    expect(page.locator(".debrief-results [data-ok=false]").first).to_be_visible()
    assert candidate.saved()["times"] == 2

    candidate.press("Open in the playground")
    page.wait_for_url("**/play")
    expect(page.locator("#diagram .node:not([display])")).to_have_count(3)
    expect(page.locator("#diagram")).to_contain_text("West", timeout=PATIENCE_MS)


def test_the_debrief_leads_back_to_a_plan(make_context: MakeContext) -> None:
    page = calm_page(make_context)
    page.goto("/interview")
    page.get_by_label("My interview is in").fill("1")
    page.keyboard.press("Enter")
    expect(page.locator("#plan-body")).to_be_visible()
    candidate = Candidate(page)
    candidate.answer(WORDS, "Go on")
    candidate.skip(5)
    expect(page.locator(".debrief-ways .primary")).to_have_text("Back to your plan", timeout=PATIENCE_MS)
    page.get_by_role("link", name="Back to your plan").click()
    expect(page.locator("#plan-body")).to_be_visible()


def test_a_tab_says_when_another_one_has_taken_its_cluster(make_context: MakeContext) -> None:
    page = calm_page(make_context)
    first = Candidate(page)
    first.skip(1)
    first.choose(OBVIOUS)
    expect(first.ticks).to_have_count(2)
    Candidate(page.context.new_page())
    expect(page.locator("#banner")).to_contain_text("Another tab", timeout=PATIENCE_MS)
    first.press("Try again")
    expect(page.locator("#banner")).to_be_hidden()
    expect(first.ticks).to_have_count(2)


def test_a_choice_made_without_the_server_is_shown_once_it_is_back(make_context: MakeContext) -> None:
    page = calm_page(make_context)
    lines: list[WebSocketRoute] = []
    is_reachable = True

    def relay(line: WebSocketRoute) -> None:
        lines.append(line)
        if is_reachable:
            line.connect_to_server()

    page.route_web_socket(re.compile("socket.io"), relay)
    page.route(re.compile("transport=polling"), lambda route: None)  # Or the page would get through that way.
    candidate = Candidate(page)
    candidate.skip(1)
    expect(page.locator("#board-picture")).to_have_attribute("data-reveals", "regions")
    is_reachable = False
    lines[0].close()
    expect(page.locator("#banner")).to_be_visible()
    candidate.choose(OBVIOUS)
    is_reachable = True
    lines[-1].close()
    expect(candidate.ticks).to_have_count(2, timeout=PATIENCE_MS)
    expect(page.locator("#banner")).to_be_hidden()


@pytest.mark.night
@pytest.mark.parametrize(("width", "scheme"), [(1440, "light"), (390, "dark")])
@pytest.mark.parametrize("name", [SHOP, "comments", "bank-transfers"])
def test_every_stage_of_every_case_fits_and_is_accessible(
    make_context: MakeContext, axe: str, name: str, width: int, scheme: str
) -> None:
    page = calm_page(make_context, viewport={"width": width, "height": 850}, color_scheme=scheme)
    candidate = Candidate(page, name)
    page.evaluate(axe)

    def look(button: str) -> None:
        """Check the page once a button is there, and press that."""
        candidate.button(button).wait_for()
        assert (sideways(page), page.evaluate(VIOLATIONS), page.evaluate(NOT_THERE)) == (0, [], [])
        candidate.press(button)

    look("Show me ideas")
    look("I know enough")
    page.get_by_role("radio").first.check()
    look("Skip ahead")
    look("Run it without a guess")
    look("Go on")
    look("Just show me")
    candidate.page_through_crash()
    look("Go on")
    look("I don’t know")
    look("I missed it")
    candidate.skip(1)
    look("Try another design")
