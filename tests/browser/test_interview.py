"""Test the page of an interview question: watch, say it, and go deeper."""

from __future__ import annotations

import json
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Page, WebSocketRoute, expect

from server.teaching.lessons.screens import screens_of
from server.teaching.rooms.catalogue import ours
from tests.browser.conftest import MakeContext
from tests.support.browser import journeys
from tests.support.browser.journeys import TYPED, button, result_of
from tests.support.browser.learner import LONG_MS, Learner, lesson_tool
from tests.support.browser.looks import VIOLATIONS, sideways
from tests.support.browser.student import WINDOWS, expect_in_sight, press
from tests.support.browser.visitor import agree, hurry, until
from tests.support.serving import ROOT, Server


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a copy of the sample questions."""
    return shutil.copytree(ROOT / "tests/support/questions", tmp_path_factory.mktemp("questions") / "own")


@pytest.fixture(scope="module")
def server(folder: Path) -> Iterator[Server]:
    """Start a server with the sample questions, which other tests' plans and lists shouldn't see."""
    with Server(program=("-m", "tests.support.browser.pausable"), flags=("--lessons", str(folder))) as server:
        yield server


test_a_question_is_watched_said_and_checked = journeys.test_a_question_is_watched_said_and_checked


def type_answer(page: Page, words: str) -> None:
    button(page, "Type, record or time it").click()
    page.get_by_role("textbox", name="Your answer").fill(words)


def test_the_checklist_quotes_a_sentence_and_a_new_tab_keeps_the_ticks(page: Page) -> None:
    """Nothing is ticked for the candidate, and the words stay with their tab."""
    words = "<b>Well</b>. Followers are lagging. Then nothing."
    Learner(page).open("/interview/usual?step=say&at=question")
    expect(page.locator("#diagram")).to_be_hidden()
    type_answer(page, words)
    button(page, "Check my answer").press("Enter")
    expect(page.locator(".own-answer p")).to_have_text(words)
    expect(page.get_by_role("checkbox", checked=True)).to_have_count(0)
    point = page.get_by_role("checkbox", name="Lag")
    expect(point).to_have_accessible_description("You wrote: “Followers are lagging.”")
    expect(page.locator(".model-sentence:visible")).to_have_text("A follower can lag.")
    point.check()

    other = page.context.new_page()
    Learner(other).open("/interview/usual?step=say&at=question")
    expect(button(other, "Say it, done")).to_be_visible()
    button(other, "Type, record or time it").click()
    expect(other.get_by_role("textbox", name="Your answer")).to_have_value("")


def test_a_second_answer_is_from_memory_and_unticked_leaves_the_first_score(page: Page) -> None:
    Learner(page).open("/interview/usual?step=answer&at=answer.say")
    type_answer(page, TYPED)
    button(page, "Check my answer").dblclick()
    page.get_by_role("checkbox", name="Lag").check()
    button(page, "← Back").click()
    field = page.get_by_role("textbox", name="Your answer")
    expect(field).to_have_value(TYPED)
    for name in ("← Back", "Now you say it"):
        button(page, name).click()
    expect(field).to_have_value("")
    button(page, "Check my answer").click()
    expect(page.locator("label:has(.missed-before)")).to_have_text("Failure Missed last time")
    expect(page.get_by_role("checkbox", checked=True)).to_have_count(0)
    for is_ticked, missed, times in ((True, "heading/lags", 2), (False, "heading/fails", 1)):
        page.get_by_role("checkbox", name="Failure").set_checked(is_ticked)
        saved = page.evaluate("JSON.parse(localStorage.progress).drills.usual")
        assert (saved["missed"], saved["times"]) == ([missed], times)


def test_a_phone_has_the_picture_and_all_five_points_in_sight(make_context: MakeContext) -> None:
    page = make_context(viewport=WINDOWS["phone"]).new_page()
    Learner(page).open("/interview/handle-failover?step=answer&at=answer.say")
    press(button(page, "Check my answer"))
    expect_in_sight(page.get_by_role("checkbox").nth(4))
    expect(page.locator("#diagram")).to_be_in_viewport(ratio=1)
    expect_in_sight(page.locator(".stage-bar .short-title"))


def test_a_table_stands_in_the_pictures_place_and_loses_its_words_for_say_it(page: Page) -> None:
    Learner(page).open("/interview/tables?step=answer")
    cells = page.locator(".small-table td span:visible")
    expect(cells).to_have_text(["99.99%", "53 min"])
    expect(page.locator("#diagram")).to_be_hidden()
    button(page, "Next sentence").click()
    result_of(page, "This failover is soon over.")
    expect(cells).to_have_count(0)
    closing = ["Budget", "53 min", "<b>Outage</b>", "10 s"]
    for name, words in (
        ("Sum it up", closing),
        ("Now you say it", closing[::2]),
        ("Check my answer", closing),
    ):
        button(page, name).click()
        expect(cells).to_have_text(words)
        expect(page.locator(".small-table .outline-point:visible")).to_have_count(2)
    page.goto("/interview/sheet?question=tables")
    expect(cells).to_have_text(closing)


def test_a_table_has_no_result_to_wait_for(page: Page) -> None:
    Learner(page).open("/interview/tables")
    page.locator("#go-on").evaluate(
        "go => { window.said = []; new MutationObserver(() => said.push(go.textContent)).observe(go, "
        "{ childList: true, characterData: true, subtree: true }) }"
    )
    button(page, "Walk me through it").click()
    expect(page.locator("body")).to_have_attribute("data-own-run", "")
    expect(page.locator("#go-on")).to_have_text("Next sentence")
    assert page.evaluate("[...new Set(said)]") == ["Next sentence"]


def test_nothing_covers_a_sentences_result_on_a_phone(make_context: MakeContext) -> None:
    page = make_context(viewport=WINDOWS["phone"]).new_page()
    Learner(page).open("/interview/upgrade-without-downtime?step=answer&at=switchover")
    hurry(page)
    expect(page.locator(".sentence-result")).not_to_be_empty(timeout=LONG_MS)
    expect(page.locator(".sentence-result")).to_be_in_viewport(ratio=1)
    expect(page.locator("#more-below")).to_be_hidden()


def test_a_score_from_an_earlier_checklist_stays(page: Page) -> None:
    """Since 0.4.0, this question has lost the point `number`, and gained three before the others."""
    old = {"score": 2, "of": 4, "at": 1, "times": 1, "missed": ["number", "system"]}
    progress = {"version": 1, "steps": {}, "quizzes": {}, "challenges": {}}
    saved = json.dumps({**progress, "drills": {"explain-leader-follower": old}})
    page.add_init_script(f"localStorage.progress ??= {json.dumps(saved)}")
    page.goto("/interview/drill")
    expect(page.get_by_text("Last time, you scored 2 of 4 points.")).to_be_visible()
    button(page, "Check my answer").click()
    expect(page.get_by_role("checkbox").first).not_to_be_checked()
    assert page.evaluate("JSON.parse(localStorage.progress).drills") == {"explain-leader-follower": old}


@pytest.mark.parametrize("last", ["Watch", "Say it"])
def test_the_stage_chosen_last_stays_even_if_another_was_on_its_way(page: Page, last: str) -> None:
    Learner(page).open("/interview/handle-failover?step=say&at=question")
    expect(button(page, "Check my answer")).to_be_visible()
    choose = """(buttons, names) => new Promise((arrived) => {
      document.addEventListener('lesson:step', () => arrived());
      for (const name of names) buttons.find((each) => each.textContent === name).click();
    })"""
    page.locator(".stage-bar nav button").evaluate_all(choose, ["Go deeper", last])
    expect(page.locator(".stage-bar [aria-current=step]")).to_have_text(last)


def test_a_strong_answer_comes_only_after_a_try(page: Page) -> None:
    Learner(page).open("/interview/usual?step=more")
    expect(page.locator(".strong-answer:visible, .senior:visible")).to_have_count(0)
    button(page, "Show a strong answer").press("Enter")
    expect(page.locator(".strong-answer:visible p")).to_have_text("I'd compare the logs.")
    button(page, "I had it").press("Enter")
    expect(page.get_by_role("heading", name="And then?")).to_be_focused()
    expect(page.locator(".strong-answer:visible")).to_have_count(0)
    type_answer(page, TYPED)
    expect(page.get_by_role("timer")).to_have_text(re.compile(r"^(1:00|0:\d\d)$"))
    page.reload()
    expect(page.get_by_role("heading", name="And then?")).to_be_visible()
    expect(page.get_by_role("textbox", name="Your answer")).to_have_value(TYPED)


def take_follow_up(page: Page, ask: str) -> None:
    """Check an answer, and expect this follow-up without its answer."""
    Learner(page).open("/interview/usual?step=answer&at=compare")
    button(page, "Take a follow-up").dblclick()
    expect(page.get_by_role("heading", name=ask)).to_be_visible()
    expect(page.locator(".strong-answer:visible")).to_have_count(0)


def leave_by(page: Page, name: str) -> None:
    button(page, name).click()
    page.wait_for_url(lambda url: "/usual" not in url)


def test_a_check_leads_to_a_missed_follow_up_then_a_new_one_then_the_oldest(page: Page) -> None:
    first, second = "How would you notice?", "And then?"
    take_follow_up(page, first)
    leave_by(page, "Skip")
    for ask, was_missed, rating in (
        (first, False, "I missed it"),
        (first, True, "I had it"),
        (second, False, "I had it"),
        (first, False, "I had it"),
    ):
        take_follow_up(page, ask)
        expect(page.locator(".missed-before:visible")).to_have_count(int(was_missed))
        button(page, "Show a strong answer").dblclick()
        page.reload()
        expect(page.locator(".strong-answer:visible")).to_have_count(1)
        leave_by(page, rating)
    take_follow_up(page, second)
    button(page, "← Back").click()
    expect(page.get_by_role("checkbox", name="Lag")).to_be_visible()
    page.go_back()
    expect(page.get_by_role("heading", name=second)).to_be_visible()
    page.goto("/interview")
    expect(page.locator('[data-task="question/usual"]')).not_to_have_attribute("data-done", "")


def test_a_follow_up_opens_in_sight_in_a_low_window(make_context: MakeContext) -> None:
    page = make_context(viewport={"width": 342, "height": 300}).new_page()
    take_follow_up(page, "How would you notice?")
    expect_in_sight(page.get_by_role("heading", name="How would you notice?"))


def test_the_check_survives_a_reload_even_if_a_sentence_has_its_name(page: Page) -> None:
    Learner(page).open("/interview/tables?step=answer&at=answer.say")
    button(page, "Check my answer").click()
    page.wait_for_url(re.compile("at=compare"))
    page.reload()
    expect(page.get_by_role("checkbox", name="Budget")).to_be_visible()


def test_a_plans_link_asks_every_follow_up_in_turn(page: Page) -> None:
    Learner(page).open("/interview/usual?step=answer&at=compare&follow-ups=all")
    for name in ("Take a follow-up", "Show a strong answer", "I missed it"):
        button(page, name).click()
    expect(page.get_by_role("heading", name="And then?")).to_be_focused()
    button(page, "Show a strong answer").click()
    leave_by(page, "I had it")
    rows = page.evaluate("JSON.parse(localStorage.progress).follow_ups")
    assert {key: row["had"] for key, row in rows.items()} == {"usual/1": False, "usual/2": True}


def test_the_six_basic_questions_take_at_most_ninety_presses(page: Page) -> None:
    """That's with a tick at each check. The start and each sentence take one press, unplayed here."""
    page.goto("/interview")
    page.locator("#start-first").click()
    presses = 1
    for question in (each for each in ours().library.interview.values() if each.is_first):
        page.wait_for_url(re.compile(f"/{question.id}"))
        presses += [each["kind"] for each in screens_of(question)].index("sketch")
        Learner(page).open(f"/interview/{question.id}?path=first&step=answer&at=answer.sketch")
        for target in (
            *(button(page, name) for name in ("Now you say it", "Check my answer")),
            page.get_by_role("checkbox").first,
            *(button(page, name) for name in ("Take a follow-up", "Show a strong answer", "I had it")),
        ):
            target.click(timeout=LONG_MS)
            presses += 1
    page.wait_for_url(re.compile("/sheet"))
    assert presses <= 90
    assert len(page.evaluate("JSON.parse(localStorage.progress).follow_ups")) == 6


def test_a_question_leads_back_to_the_plan_if_there_is_one(page: Page) -> None:
    Learner(page).open("/interview/usual?step=more&at=senior")
    expect(page.locator("#go-on")).to_have_text("Next question")
    page.goto("/interview")
    page.get_by_label("My interview is in").fill("7")
    page.keyboard.press("Enter")
    expect(page.locator("#plan-body")).to_be_visible()
    Learner(page).open("/interview/usual?step=more&at=senior")
    button(page, "Back to your plan").click()
    expect(page.locator("#plan-body")).to_be_visible()


def test_an_answer_is_stepped_with_one_button(page: Page) -> None:
    Learner(page).open("/interview/write-heavy")
    page.request.get("/stop-clock")
    button(page, "Walk me through it").click()
    button(page, "Show the result").click()
    expect(page.locator(".sentence-result")).not_to_be_empty()
    first = page.locator(".sentences > a").first.inner_text()
    expect(page.locator(".sentences [aria-current]")).to_have_text(first)
    button(page, "Next sentence").click()
    expect(button(page, "Show the result")).to_be_visible()
    expect(page.locator(".sentences [aria-current]")).not_to_have_text(first)


def test_an_older_link_opens_the_check_and_a_seniors_notes_follow_the_quiz(page: Page) -> None:
    learner = Learner(page).open("/interview/handle-failover?step=say&at=compare")
    expect(page.get_by_role("checkbox")).to_have_count(6)
    button(page, "See the exceptions").click()
    expect(learner.step.locator(".predict")).to_be_visible()
    expect(page.locator(".model-answer:visible, .sentences:visible")).to_have_count(0)
    learner.open("/interview/handle-failover?step=more&at=forgotten")
    expect(learner.step.locator(".quiz")).to_be_visible()
    expect(page.locator(".senior")).to_be_hidden()
    button(page, "Skip").click()
    expect(page.locator(".senior")).to_be_visible()


def test_watching_earns_no_score_and_ends_on_a_moment_for_the_playground(page: Page) -> None:
    Learner(page).open("/interview/usual")
    page.request.get("/stop-clock")
    for name in ("Walk me through it", "Show the result", "← Back", "Walk me through it", "Show the result"):
        press(button(page, name))
    expect(page.locator("#main").get_by_text("A follower can lag.").locator("visible=true")).to_have_count(1)
    expect(page.get_by_text("A leader can die.")).to_be_hidden()
    for name in ("Next sentence", "Show the result", "Sum it up"):
        press(button(page, name))
    expect(page.locator(".callout")).to_have_count(2)
    assert not page.evaluate("JSON.parse(localStorage.progress).drills")
    press(button(page, "Open in the playground"))
    expect(page).to_have_url(re.compile("/play"))
    expect(page.locator(".stacks .cell").get_by_text("y=2")).to_have_count(2)
    page.go_back()
    expect(page.locator(".callout")).to_have_count(2)


@pytest.mark.parametrize("window", ["laptop", "phone"])
def test_each_of_our_sketches_has_all_its_numbers(make_context: MakeContext, window: str) -> None:
    page = make_context(viewport=WINDOWS[window]).new_page()
    for question in ours().library.interview.values():
        if question.sketch.callouts:
            page.goto(f"/interview/{question.id}?step=answer&at=answer.sketch")
            expect(page.locator(".callout:visible")).to_have_count(len(question.sketch.callouts))


def test_an_answer_can_end_on_the_table_of_modes(page: Page) -> None:
    for address in (
        "/interview/shards?step=answer&at=answer.sketch",
        "/interview/sheet?question=shards",
    ):
        page.goto(address)
        expect(page.get_by_role("row", name="The leader dies")).to_contain_text("Lost", timeout=90_000)
        expect(page.get_by_text("as for page views or likes")).to_be_visible()


def test_a_question_starts_bare_and_can_be_started_over(page: Page) -> None:
    learner = Learner(page).open("/interview/usual?step=more&at=when")
    learner.try_all(page.locator(".quiz"))
    learner.open("/interview/usual?step=say&at=question")
    field = page.get_by_role("textbox", name="Your answer")
    type_answer(page, TYPED)
    lesson_tool(page, "Start over").click()
    with page.expect_navigation():
        agree(page)
    button(page, "Let me try first").click()
    expect(field).to_have_value("")


def test_the_clock_pauses_and_counts_on_after_zero(page: Page) -> None:
    page.clock.install()
    Learner(page).open("/interview/usual?step=say&at=question")
    type_answer(page, "")
    button(page, "Pause").click()
    before = page.get_by_role("timer").inner_text()
    page.clock.fast_forward(10_000)
    button(page, "Resume").click()
    button(page, "Pause").click()
    assert int(before[2:]) - int(page.get_by_role("timer").inner_text()[2:]) < 10
    page.evaluate("sessionStorage.setItem('interview:question:usual:answer:ms', 95000)")
    other = page.context.expect_page()
    with other as opened:
        page.evaluate("open(location.href)")  # A window that a page opens starts with a copy of its storage.
    expect(opened.value.get_by_role("timer")).to_have_text(re.compile(r"^\+0:\d\d$"))
    expect(opened.value.get_by_role("textbox", name="Your answer")).to_be_editable()


def test_an_older_file_opens_whatever_the_order_of_its_steps(page: Page) -> None:
    """The bare question comes first even so, and a task has the controls that it needs."""
    learner = Learner(page).open("/interview/older")
    expect(page.locator(".stage-bar nav button")).to_have_text(["Watch", "Say it", "Go deeper"])
    button(page, "Walk me through it").click()
    expect(result_of(page, "The others vote.").locator("b")).to_have_count(0)
    for name in ("Sum it up", "Now you say it", "Check my answer"):
        button(page, name).click()
    page.get_by_role("checkbox", name="I gave a complete answer.").check()
    expect(button(page, "Say it, done")).to_be_visible()
    learner.open("/interview/older?step=first")
    button(page, "Kill leader").click()
    expect(page.locator(".tally")).to_have_text("1 of 1 done")
    button(page, "Next: Follow-ups").click()
    button(page, "Show a strong answer").click()
    expect(page.get_by_text("It's dead.")).to_be_visible()


def test_a_sentence_is_played_again_after_exploring(page: Page) -> None:
    Learner(page).open("/interview/usual?step=answer")
    result_of(page, "A follower can lag.")
    lesson_tool(page, "Explore freely").click()
    expect(button(page, "Kill leader")).to_be_visible()
    button(page, "Back to the question").click()
    result_of(page, "A follower can lag.")
    expect(button(page, "Kill leader")).to_be_hidden()


def test_on_a_phone_the_sentence_its_evidence_and_the_way_on_share_the_screen(
    make_context: MakeContext,
) -> None:
    page = make_context(viewport={"width": 390, "height": 844}).new_page()
    Learner(page).open("/interview/usual?step=hidden")
    result_of(page, "A leader has a limit.")
    expect(page.locator(".sentence-result")).to_contain_text("22 writes")  # In four seconds.
    expect(page.locator(".load-gauge")).to_contain_text(re.compile(r"served: 5\.5/s over 4 s"))
    for part in (".sentences [aria-current]", "#diagram", ".sentence-result", ".load-gauge", "#go-on"):
        expect(page.locator(part)).to_be_in_viewport(ratio=0.99)
    button(page, "Next: Follow-ups").click()
    expect(page.get_by_role("heading", name="How would you notice?")).to_be_visible()
    button(page, "← Back").click()
    expect(page.locator(".sentences [aria-current]")).to_be_visible()


@pytest.mark.parametrize(("width", "theme"), [(360, "dark"), (1280, "light")])
def test_the_checker_finds_nothing_on_any_screen(
    make_context: MakeContext, axe: str, width: int, theme: str
) -> None:
    page = make_context(viewport={"width": width, "height": 800}, color_scheme=theme).new_page()
    for query in (
        "say",
        "say&at=question",
        "answer&at=answer.say",
        "answer&at=compare",
        "answer&at=answer.follow-up-1",
        "answer&at=fails",
        "answer&at=answer.sketch",
        "hidden",
        "more",
        "more&at=senior",
        "more&at=when",
    ):
        Learner(page).open(f"/interview/usual?step={query}")
        if page.locator("body[data-screen=sentence]").count():
            result_of(page, page.locator(".sentences [aria-current]").inner_text())
        page.evaluate(axe)
        assert (page.evaluate(VIOLATIONS), sideways(page)) == ([], 0), query


def test_a_translated_question_can_be_embedded_and_printed(page: Page, folder: Path) -> None:
    question = folder / "interview/90-usual.md"
    subprocess.run([sys.executable, "-m", "server", "lessons", "translate", "de", question], check=True)
    (texts,) = folder.rglob("90-usual.yaml")
    german = "Ein Follower kann zurückliegen."
    written = re.sub(r'(sentence\.lags:\n.*\n *text: )""', rf'\1"{german}"', texts.read_text("utf-8"))
    texts.write_text(written, "utf-8")

    def is_translated() -> bool:
        return "Ein Follower" in page.request.get("/interview/usual?language=de").text()

    until(page, is_translated)
    Learner(page).open("/embed/usual?language=de")
    button(page, "Let me try first").click()
    button(page, "Check my answer").click()
    button(page, "Read the whole answer").click()
    expect(page.locator(".whole-answer[lang=de]")).to_contain_text(german)
    page.locator("#go-on", has_text="Watch the answer").click()
    result_of(page, german)
    expect(page.locator(".sentences [aria-current]")).to_have_attribute("lang", "de")
    page.goto("/interview/usual/print?answers&language=de")
    expect(page.locator("[lang=de] .together", has_text=german)).to_contain_text("2 writes never reached C.")


def test_the_picture_of_all_shards_shows_a_sentences_lag_or_load(page: Page) -> None:
    Learner(page).open("/interview/shards?step=answer")
    lags = page.locator(":is(.overview .lag, .row-replica .remark):visible").filter(has_text="behind")
    result_of(page, "One shard can lag.")
    expect(lags).to_have_text(["1 behind"])
    button(page, "Next sentence").click()
    result_of(page, "Both take writes.")
    expect(page.locator(".load-gauge figcaption").first).to_contain_text("/s over")
    expect(lags).to_have_count(0)


@pytest.mark.parametrize("first_held", ["40{", '"lesson":{'])
def test_a_stage_can_be_chosen_while_the_question_opens(page: Page, first_held: str) -> None:
    held, is_free = [], False

    def connect(socket: WebSocketRoute) -> None:
        def pass_on(message: str) -> None:
            if not is_free and (held or first_held in message):
                held.append(lambda: socket.send(message))
            else:
                socket.send(message)

        socket.connect_to_server().on_message(pass_on)

    page.route_web_socket(re.compile("socket.io"), connect)
    page.goto("/interview/acks-all")
    until(page, lambda: held)
    page.locator(".stage-bar [data-stage]").last.click()
    is_free = True
    for send in held:
        send()
    expect(page.locator("body")).to_have_attribute("data-screen", "cluster")


def test_on_a_slow_connection_each_screen_takes_one_press_onward(page: Page) -> None:
    held, is_slow = [], False

    def connect(socket: WebSocketRoute) -> None:
        socket.connect_to_server().on_message(
            lambda sent: held.append((socket, sent)) if is_slow else socket.send(sent)
        )

    def press_twice_before_any_answer() -> None:
        nonlocal is_slow
        is_slow = True
        for _ in range(2):
            page.locator("#go-on").click()
        is_slow = False
        while held:
            socket, sent = held.pop(0)
            socket.send(sent)
        learner.visitor.settle()

    page.route_web_socket(re.compile("socket.io"), connect)
    learner = Learner(page).open("/interview/older")
    button(page, "Walk me through it").click()
    result_of(page, "The others vote.")
    # The page shows the next screen of a step by itself, so a press on that screen counts.
    expect(button(page, "Sum it up")).to_be_visible()
    press_twice_before_any_answer()
    expect(button(page, "Check my answer")).to_be_visible()
    # Another step comes from the server. Until then, a second press would skip it.
    learner.open("/lessons/lag").run(learner.step.locator(".experiment"))
    expect(button(page, "Next →")).to_be_visible(timeout=LONG_MS)
    press_twice_before_any_answer()
    expect(learner.step).to_have_attribute("data-step", "instant")


def test_a_wrong_quiz_answer_leaves_the_way_on_free_on_a_phone(make_context: MakeContext) -> None:
    """*Check* shares the bottom of the screen with *Back* and the onward button."""
    page = make_context(viewport={"width": 390, "height": 740}, has_touch=True).new_page()
    quiz = ours().library.interview["acks-all"].steps[-1].questions[0]
    page.goto(f"/interview/acks-all?step=more&at={quiz.id}")
    expect(page.locator("body")).to_have_attribute("data-screen", "quiz")
    page.locator('.quiz [data-option="longest"]').tap()
    page.locator(".quiz .check").tap()
    expect(page.locator(".quiz")).to_have_attribute("data-result", "wrong")
    for selector in ("#go-back", "#go-on"):
        page.locator(selector).tap(trial=True)


def test_the_load_charts_follow_the_clock_after_the_last_sample_has_arrived(page: Page) -> None:
    Learner(page).open("/interview/usual")
    rises = page.evaluate("""async () => {
      const { loadCharts } = await import("/static/js/diagram/gauges/load.js");
      const { root, draw } = loadCharts(document.getElementById("diagram"));
      const load = [5, 8].map((offered, second) => ({ at_us: second * 1e6, offered, served: 0, queued: 0 }));
      return [0.9e6, 1.5e6].map((timeUs) => {
        draw({ gauges: { load } }, timeUs);
        return new Set(root.querySelector("path.sent").getAttribute("d").match(/(?<=V)[\\d.]+/g)).size;
      });
    }""")
    assert rises == [0, 1]
