"""A plain lesson in the browser: verdicts that point at the diagram, replays, settings to try, and the phone."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Locator, Page, WebSocketRoute, expect

from tests.browser.conftest import MakeContext
from tests.support.browser.course import as_shown, shipped
from tests.support.browser.learner import explain, lesson_tool, read_on
from tests.support.browser.looks import sideways
from tests.support.browser.visitor import QUICKLY, WHOLE, hurry, until

LONG_MS = 120_000
LESSON = shipped("lost-after-ok")
BET = LESSON.steps[1].questions[0]
WRONG, RIGHT = BET.options[1:3]


def place_bet(page: Page, number: int) -> None:
    """Answer the lesson's question with an option, counted from 1, and run the experiment."""
    page.goto("/lessons/lost-after-ok?step=bet")
    expect(page.locator("body[data-connection=open]")).to_be_attached()
    page.locator(".step:not([hidden]) .option label").nth(number - 1).click()
    page.locator(".run-it:visible").click()
    hurry(page)
    expect(page.locator(".outcome")).to_be_visible(timeout=LONG_MS)
    explain(page)


@pytest.mark.parametrize(
    ("address", "roles"),
    [("one-many-none?step=likes", ["Leader", "Leader"]), ("fresh-reads?step=bet", ["Old leader", "Leader"])],
)
def test_a_leader_is_old_unless_the_lesson_is_about_several(
    page: Page, address: str, roles: list[str]
) -> None:
    page.goto(f"/lessons/{address}")
    expect(page.locator(".node.leader .role")).to_have_text(roles)
    expect(page.locator(".node.old")).to_have_count(roles.count("Old leader"))


def test_a_poster_shows_its_table_on_the_page_and_on_paper(page: Page) -> None:
    for address, place in (("?step=table", ".poster"), ("/print", "blockquote")):
        page.goto(f"/lessons/afterwards{address}")
        expect(page.locator(f"{place} td:visible", has_text="✓")).to_have_count(2)


def top_of(element: Locator) -> float:
    """Return the position of an element's upper edge."""
    return (element.bounding_box() or pytest.fail("not shown"))["y"]


def bottom_of(element: Locator) -> float:
    """Return the position of an element's lower edge."""
    box = element.bounding_box() or pytest.fail("not shown")
    return box["y"] + box["height"]


@pytest.mark.parametrize(("number", "title"), [(3, "✓ Right"), (2, "✗ Not quite")])
def test_the_verdict_repeats_the_option_and_points_at_its_proof(page: Page, number: int, title: str) -> None:
    """Right or wrong, the verdict repeats the option that came true, and the lost writes are framed."""
    place_bet(page, number)
    expect(page.locator(".outcome-title")).to_have_text(title)
    expect(page.locator(".step:not([hidden]) .question > .ask")).to_be_visible()
    expect(page.locator("#diagram .client .name:visible")).to_have_text("Shop")
    expect(page.locator(".outcome .truth")).to_have_text(as_shown(RIGHT.text))
    expect(page.locator(".outcome .truth")).to_have_attribute("data-number", "3")
    assert BET.measure is not None
    expect(page.locator(".outcome .detail")).to_have_text(as_shown(BET.measure.means).format(x=3))
    expect(page.locator("#diagram .stack-row.lost").first).to_be_visible()


def test_a_wrong_answer_is_explained_and_can_be_replayed(page: Page) -> None:
    """*Watch it happen* replays the decisive part of the run."""
    place_bet(page, 2)
    expect(page.locator(".outcome .belief")).to_have_text(as_shown(WRONG.text))
    expect(page.locator(".outcome .says")).to_have_text(as_shown(WRONG.why))
    expect(page.locator(".outcome .label:has(+ .belief + .says)")).to_have_text("You said")
    end = page.locator("#time").text_content()
    hurry(page, "1")
    page.get_by_role("button", name="Watch it happen").click()
    expect(page.locator("#time")).not_to_have_text(str(end))
    hurry(page)
    expect(page.locator("body[data-film]")).to_have_count(0, timeout=LONG_MS)
    expect(page.locator("#diagram .node.leader .letter")).to_have_text("B")
    expect(page.locator("#time")).to_have_text(str(end))
    expect(page.get_by_role("button", name="Watch it happen")).to_be_visible()


def test_a_replay_holds_its_last_caption(page: Page) -> None:
    """This replay ends with the event that its caption is about. The pause is the page's only long timer."""
    run_option(page, "split-brain?step=promote", 1)
    page.evaluate("""() => {
      const later = window.setTimeout;
      window.setTimeout = (act, ms) => (document.body.matches("[data-film]") && window.held.push(ms), later(act, ms));
      window.held = [];
    }""")
    page.get_by_role("button", name="Watch it happen").click()
    expect(page.locator("body[data-film]")).to_be_attached()
    expect(page.locator("body[data-film]")).to_have_count(0, timeout=LONG_MS)
    assert any(2_000 < ms < 3_000 for ms in page.evaluate("window.held"))


def test_a_track_fits_a_phone(page: Page) -> None:
    """The rules for the lesson's own diagram leave the one in the dialog alone."""
    page.set_viewport_size({"width": 390, "height": 844})
    page.goto("/lessons/what-ok-promises?step=four")
    page.locator("[data-item=quorum] button").click()
    expect(page.locator("body[data-film]")).to_be_attached()
    hurry(page)
    page.locator("[data-script=track] button").click(timeout=LONG_MS)
    dialog = page.get_by_role("dialog")
    expect(dialog.locator(".track-text")).not_to_be_empty(timeout=LONG_MS)
    assert bottom_of(dialog.locator(".diagram")) <= top_of(dialog.locator(".track-text")) + 1


def test_a_gauge_belongs_to_its_step(page: Page) -> None:
    """The bar names the parts of the outage that was played, and goes with its step."""
    page.goto("/lessons/outage?step=shorten")
    expect(page.locator(".steps [aria-current]")).to_be_attached()
    expect(page.locator(".outage")).to_be_attached()
    page.locator("[data-item=find] button").click()
    expect(page.locator(".outage")).to_be_visible()
    hurry(page)
    expect(page.locator(".try-says:visible")).to_contain_text("Right", timeout=LONG_MS)
    expect(page.locator(".outage span")).to_contain_text(["Noticing 2.", "Electing 6", "Reconnecting 9"])
    page.locator("[data-to=keep]").click()
    expect(page.locator(".outage")).to_have_count(0)


def run_option(page: Page, address: str, number: int = 0) -> None:
    """Open a step, choose an option, and wait for the verdict."""
    page.goto(f"/lessons/{address}")
    step = page.locator(".step:not([hidden])")
    expect(step).to_have_attribute("data-step", address.partition("step=")[2], timeout=LONG_MS)
    step.locator(".option label").nth(number).click()
    for block in step.locator(".experiment").all():
        block.locator(".run-it").click()
        hurry(page)
        expect(block).to_contain_text("Done. Run it again?", timeout=LONG_MS)
    expect(step.locator(".outcome")).to_be_visible(timeout=LONG_MS)
    if step.locator(".reflect").count():
        explain(page)


def test_the_ring_agrees_with_the_verdict(page: Page) -> None:
    """The ring stands in for the shards until the learner explores."""
    run_option(page, "sharding?step=ring")
    held = page.locator(".hash-ring [data-shard='3'] .held")
    expect(held).to_have_text("34 keys")
    expect(page.locator(".outcome:visible .detail")).to_contain_text(re.compile(r"\b34\b"))
    expect(held).to_be_visible()
    expect(page.locator(".overview")).to_be_hidden()
    lesson_tool(page, "Explore freely").click()
    expect(held).to_be_hidden()
    expect(page.locator(".map-part").first).to_be_visible()


def test_a_long_wait_has_a_stopwatch(page: Page) -> None:
    run_option(page, "real-systems?step=postgresql")
    expect(page.locator(".stopwatch")).to_have_text("waiting 15.0 s")


def test_a_failover_has_a_stopwatch(page: Page) -> None:
    page.goto("/lessons/dead-or-quiet?step=long")
    expect(page.locator(".stopwatch")).to_be_attached()
    page.get_by_role("button", name="Kill A").click()
    hurry(page)
    expect(page.locator(".run-says:visible")).to_contain_text("30 s", timeout=LONG_MS)
    expect(page.locator(".stopwatch")).to_have_text("new leader after 30 s")


def test_a_story_only_shows_the_messages_it_explains(page: Page) -> None:
    """Slow copies say where they're going. Heartbeats and unawaited replies only appear when exploring."""
    page.goto("/lessons/lag?step=instant")
    expect(page.locator("#diagram .message:visible", has_text="city=Oslo to C")).to_have_count(1)
    page.goto("/lessons/lost-after-ok?step=bet")
    expect(page.locator("#diagram .message.entry:visible")).to_have_count(5)
    others = page.locator("#diagram .message:is(.reply, .heartbeat):visible")
    expect(others).to_have_count(0)
    lesson_tool(page, "Explore freely").click()
    expect(others.first).to_be_visible()


def test_an_explanation_does_not_wait_for_a_skipped_step(page: Page) -> None:
    run_option(page, "real-systems?step=kafka")
    expect(page.locator(".step:not([hidden]) .explain")).to_be_visible()


def test_a_split_vote_is_labelled_on_a_phone(page: Page) -> None:
    page.set_viewport_size({"width": 390, "height": 844})
    run_option(page, "elections?step=tie")
    for count in ("2 for C", "1 for B"):
        expect(page.locator(".hub .sum", has_text=count)).to_be_visible()
    expect(page.locator(".node .term:visible")).to_have_text(["term 2"] * 3)


def test_a_second_press_on_next_does_not_skip_a_step(page: Page) -> None:
    run_option(page, "one-writer?step=bet")
    read_on(page)
    page.locator("#go-on").evaluate("button => { button.click(); button.click(); }")
    expect(page.locator("#title-read")).to_be_focused()
    # Requests are answered in order, so a second step would have opened before this one is.
    lesson_tool(page, "Explore freely").click()
    expect(page.locator("#verdicts")).to_be_visible()
    expect(page.locator(".step:not([hidden])")).to_have_attribute("data-step", "read")


def test_settings_to_try_keep_their_results(page: Page) -> None:
    """Each setting shows what it cost and lost, next to the others, and the right one finishes the step."""
    page.goto("/lessons/lost-after-ok?step=fix")
    following = page.locator("#go-on")
    wrong, _, right, _ = LESSON.steps[2].sentences
    for option, lost, verdict in ((wrong, 3, "✗ Not quite"), (right, 0, "✓ Right")):
        button = page.locator(f"[data-item={option.id}] button")
        expect(following).to_be_hidden()
        button.click()
        hurry(page)
        expect(button.locator(".measured")).to_have_text(re.compile(rf"^{lost}\b"), timeout=LONG_MS)
        expect(page.locator(".try-says")).to_have_text(f"{verdict}. {as_shown(option.why)}")
    expect(page.locator(f"[data-item={wrong.id}] .measured")).to_have_text(re.compile(r"^3\b"))
    expect(following).to_be_visible()


def test_a_task_brings_only_the_verbs_that_it_offers(page: Page) -> None:
    """The page stays plain, and the next step puts them away."""
    page.goto("/lessons/lost-after-ok?step=task")
    expect(page.locator(".verbs [data-verb]:visible")).to_have_text(["Write x=1", "Kill leader"])
    expect(
        page.locator(".setup:visible, .legend:visible, .step:not([hidden]) .explain:visible")
    ).to_have_count(0)
    expect(page.locator("#go-on:visible")).to_have_text("Skip →")
    page.locator("[data-verb=write]").click()
    expect(page.locator(".tally")).to_have_text("1 of 2 done", timeout=LONG_MS)
    page.locator("#diagram .node[data-id=C]").get_by_role("button").press("Enter")
    page.get_by_role("menuitem", name="Promote").press("Enter")
    expect(page.locator(".step:not([hidden]) .explain")).to_be_visible(timeout=LONG_MS)
    page.locator("#go-on").click()
    expect(page.locator(".verbs")).to_be_hidden()


def test_a_guess_can_be_skipped_to_its_result(page: Page) -> None:
    """The result is measured as usual, and the next guess plays at the step's own speed."""
    page.goto("/lessons/lost-after-ok?step=fix")
    skip, speed = page.get_by_role("button", name="Skip to the result"), page.locator("#speed")
    page.locator(".step[data-step=fix] [data-item=alone] button").click()
    expect(skip).to_be_visible()
    usual = speed.input_value()
    skip.click()
    expect(page.locator("[data-item=alone] .measured")).to_have_text(re.compile(r"^3\b"))
    expect(skip).to_be_hidden()
    expect(speed).to_have_value(usual)
    assert usual != QUICKLY


def test_no_loss_is_not_marked_as_a_loss(page: Page) -> None:
    page.goto("/lessons/failover?step=right")
    for option, marks in (("c", 1), ("b", 0)):
        page.locator(f"[data-item={option}] button").click()
        measured = page.locator(f"[data-item={option}] .measured")
        hurry(page)
        expect(measured).to_contain_text("lost", timeout=LONG_MS)
        expect(measured.locator("[data-means=lost]")).to_have_count(marks)


def test_only_what_the_lesson_needs_is_there(page: Page) -> None:
    """A plain lesson has no controls or guarantees until the learner explores freely."""
    page.goto("/lessons/lost-after-ok?step=bet")
    expect(page.locator("#diagram .node")).to_have_count(3)
    others = page.locator(".side, .legend, .verdicts, #dock-tabs")
    expect(others.locator("visible=true")).to_have_count(0)
    lesson_tool(page, "Explore freely").click()
    expect(page.get_by_role("radiogroup", name="Replication")).to_be_visible()
    expect(page.locator("#verdicts")).to_be_visible()


def test_a_lesson_about_lag_shows_its_curve(page: Page) -> None:
    """A step can show a single curve of how far each follower is behind. The next step puts it away."""
    page.goto("/lessons/lag?step=bet")
    curve = page.get_by_role("group", name="Writes behind: at most")
    expect(curve).to_be_visible()
    expect(page.locator("#dock").get_by_role("figure")).to_have_count(1)
    page.goto("/lessons/lag?step=instant")
    expect(page.locator("#diagram .stacks")).to_contain_text("city=Oslo")
    expect(curve).to_be_hidden()


def test_a_quiz_can_be_tried_again(page: Page) -> None:
    """After a wrong answer to a quiz, its options stay, and the right one leads on."""
    page.goto("/lessons/one-writer?step=check")
    quiz, following = page.locator(".step[data-step=check] .question"), page.locator("#go-on")
    asked = shipped("one-writer").question_named(quiz.get_attribute("data-question") or "")
    assert asked is not None
    wrong = next(option.id for option in asked.options if option.id != asked.answer)
    for option, title in ((wrong, "✗ Not quite"), (asked.answer, "✓ Right")):
        expect(following).to_be_hidden()
        quiz.locator(f"[data-option={option}] label").click()
        quiz.get_by_role("button", name="Check").click()
        expect(quiz.locator(".outcome-title")).to_have_text(title)
    expect(following).to_be_visible()


def test_pointing_at_a_word_picks_out_what_it_means(page: Page) -> None:
    """Pointing at `leader` or at an entry in the text highlights it on the diagram."""
    page.goto("/lessons/lost-after-ok?step=bet")
    question = page.locator(".step:not([hidden]) .question")
    expect(page.locator("#diagram .stacks")).to_contain_text("x=7")
    question.locator("code", has_text="leader").hover()
    expect(page.locator("#diagram .node.follower").first).to_have_css("opacity", "0.25")
    expect(page.locator("#diagram .node.leader")).to_have_css("opacity", "1")
    question.locator("code", has_text="x=8").first.hover()
    expect(page.locator("#diagram .stacks [data-pointed]").first).to_contain_text("x=8")


def test_a_phone_keeps_the_logs_in_view(make_context: MakeContext) -> None:
    """On a phone, the logs stay above the question, the run has the whole screen, and the verdict follows."""
    page = make_context(viewport={"width": 390, "height": 844}, has_touch=True).new_page()
    page.goto("/lessons/lost-after-ok?step=bet")
    logs, option = page.locator("#diagram .stacks"), page.locator(".step:not([hidden]) .option").last
    option.tap()
    expect(logs).to_be_in_viewport(ratio=0.9)
    expect(option).to_be_in_viewport()
    page.locator(".run-it:visible").tap()
    expect(page.locator("#lesson")).to_be_hidden()
    expect(page.locator("#subtitle")).to_be_in_viewport(ratio=WHOLE)
    hurry(page)
    expect(page.locator(".outcome")).to_be_in_viewport(timeout=LONG_MS)
    expect(logs).to_be_in_viewport(ratio=0.9)
    assert sideways(page) <= 0


def test_a_question_about_nodes_keeps_the_votes_in_view(make_context: MakeContext) -> None:
    """A step without rows of logs shows nodes and votes, even if there's no room for the whole picture."""
    page = make_context(viewport={"width": 390, "height": 844}).new_page()
    page.goto("/lessons/elections?step=again")
    votes = page.locator("#diagram .hub", has_text=re.compile("2 of 4|2 for C"))
    expect(votes).to_be_in_viewport(ratio=WHOLE)
    for letter in page.locator("#diagram .node .letter").all():
        expect(letter).to_be_in_viewport(ratio=WHOLE)
    head = page.locator("header").first
    until(page, lambda: bottom_of(head) <= top_of(votes))


def test_a_phone_shows_every_option_and_no_empty_logs(make_context: MakeContext) -> None:
    page = make_context(viewport={"width": 390, "height": 844}, has_touch=True).new_page()
    page.goto("/lessons/dead-or-quiet?step=freeze")
    step = page.locator(".step[data-step=freeze]")
    expect(step.locator(".run-it")).to_be_visible()
    until(page, lambda: bottom_of(step.locator(".option").last) <= top_of(step.locator(".run-it")))
    page.goto("/lessons/split-brain?step=promote")
    expect(page.locator("#diagram .stacks")).to_be_attached()
    expect(page.locator("#diagram .node.old .letter")).to_be_in_viewport(ratio=WHOLE)


def test_a_phone_has_room_for_five_logs(make_context: MakeContext) -> None:
    """On a phone, a question about five nodes shows all their logs. Its run has the whole screen."""
    page = make_context(viewport={"width": 390, "height": 844}, has_touch=True).new_page()
    page.goto("/lessons/partitions?step=split")
    stage, rows = page.locator(".stage"), page.locator("#diagram .stacks")
    expect(rows.locator(".log")).to_have_count(5)
    until(page, lambda: top_of(stage) <= top_of(rows.locator(".cell:visible").first))
    assert bottom_of(rows.locator(".cell:visible").last) <= bottom_of(stage)
    page.locator(".step:not([hidden]) .option").last.tap()
    page.locator(".run-it:visible").tap()
    expect(page.locator("#lesson")).to_be_hidden()
    assert 0 <= top_of(page.locator("#skip-film")) - bottom_of(stage) < 16


def test_no_other_run_is_shown_before_a_lesson_opens(page: Page) -> None:
    """A new room starts with the playground's run."""
    held = []

    def hold(socket: WebSocketRoute) -> None:
        server = socket.connect_to_server()
        socket.on_message(
            lambda sent: held.append((server, sent)) if '["lesson"' in sent else server.send(sent)
        )

    page.route_web_socket(re.compile("socket.io"), hold)
    page.goto("/lessons/one-writer")
    leader = page.locator("#diagram .node.leader").first
    until(page, lambda: held)
    expect(leader).to_be_hidden()
    expect(page.locator("#go-on")).to_be_disabled()
    server, request = held[0]
    server.send(request)
    expect(leader).to_be_visible()
    expect(page.locator("#go-on")).to_be_enabled()


def test_a_prediction_made_before_the_page_has_connected_counts(page: Page) -> None:
    held, is_open = [], False

    def hold(socket: WebSocketRoute) -> None:
        socket.connect_to_server().on_message(
            lambda sent: socket.send(sent) if is_open else held.append((socket, sent))
        )

    page.route_web_socket(re.compile("socket.io"), hold)
    page.route(re.compile("transport=polling"), lambda route: None)
    page.goto("/lessons/new-replica?step=join")
    until(page, lambda: held)
    step = page.locator(".step:not([hidden])")
    step.locator(".option label").first.click()
    is_open = True
    for socket, sent in held:
        socket.send(sent)
    expect(step.locator(".run-it")).to_have_attribute("aria-disabled", "false", timeout=LONG_MS)


@pytest.mark.parametrize("is_right", [False, True])
def test_an_answer_gets_the_right_options_reason_once(page: Page, is_right: bool) -> None:
    """This question also puts its measured value into words."""
    question = shipped("new-replica").step("join").questions[0]
    wrong = next(place for place, each in enumerate(question.options) if each.misconception)
    (right,) = (each for each in question.options if not each.misconception)
    assert question.measure.means
    run_option(page, "new-replica?step=join", question.options.index(right) if is_right else wrong)
    assert page.locator(".step:not([hidden])").inner_text().count(as_shown(right.why)) == 1


@pytest.mark.parametrize(("cut", "broken", "reverse"), [("A+->+B", 1, 0), ("B+->+A", 0, 1), ("A+B", 1, 0)])
def test_a_cut_is_drawn_on_its_own_direction(page: Page, cut: str, broken: int, reverse: int) -> None:
    page.goto(f"/play?v=1&do=0:cut+{cut}&end=100&look=100")
    expect(page.locator(".wire .tag", has_text="cut")).to_be_visible()
    expect(page.locator('.link.broken[data-id="A-B"]')).to_have_count(broken)
    expect(page.locator(".wire > .broken[aria-hidden=true]:visible")).to_have_count(reverse)
