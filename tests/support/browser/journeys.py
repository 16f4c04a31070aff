"""Tests that run twice: against the server, and against the built site. Their test modules name them."""

from __future__ import annotations

import re

from playwright.sync_api import Locator, Page, expect

from tests.support.browser.learner import LONG_MS, Learner
from tests.support.browser.looks import OVERLAPS
from tests.support.browser.student import expect_in_sight
from tests.support.browser.visitor import QUICKLY, Visitor, hurry

# --- the home page --------------------------------------------------------------------------------------

AT_THE_OK = ("You have your OK. The copies of x=2 haven’t left A yet.", "What if A loses power right now?")


def says(visitor: Visitor, answer: str, question: str = "") -> None:
    """Wait until the story answers the last question and asks the next."""
    expect(visitor.page.locator("#says")).to_have_text(answer)
    expect(visitor.page.locator("#asks")).to_have_text(question)


def press(visitor: Visitor, name: str) -> None:
    """Press the main button by keyboard. It keeps the focus through the whole story."""
    button = visitor.page.locator("#next")
    expect(button).to_have_text(name)
    expect(button).to_have_attribute("aria-disabled", "false")
    if name == "Write x=2":
        button.focus()
    expect(button).to_be_focused()
    expect_in_sight(button)
    visitor.page.keyboard.press("Enter")


def test_the_presses_tell_the_story(home: Visitor) -> None:
    """By keyboard alone, a newcomer loses a write with an OK, and sees the next one survive."""
    page = home.page
    lost = page.locator(".cell.lost:not(.empty)")
    press(home, "Write x=2")
    # Time stops by itself while only A has the write.
    says(home, *AT_THE_OK)
    expect(home.cell("A", "x=2")).to_have_count(1)
    expect(home.cell("B", "x=2")).to_have_count(0)
    expect(home.button("Play")).to_be_visible()
    press(home, "Cut A’s power")
    hurry(page, "5")
    says(home, "B takes over.", "Does B know x=2?")
    expect(lost).to_have_count(0)  # The diagram doesn't answer before the visitor has asked.
    press(home, "Ask B for x")
    says(
        home,
        "No. You were told OK, and x=2 is lost.",
        "A still has it on its disk. Will it come back with A?",
    )
    expect(lost).to_have_text("x=2")
    press(home, "Bring A back")
    expect(page.locator("#asks")).to_contain_text("That’s asynchronous replication.")
    press(home, "Make the OK wait, and write x=3")
    expect(page.locator("#says")).to_contain_text("That’s synchronous replication.")
    press(home, "Cut B’s power")
    expect(page.locator("#asks")).to_contain_text("Does C know")
    expect(page.locator(".stack-row.survived")).to_have_count(0)
    press(home, "Ask C for x")
    expect(page.locator("#says")).to_contain_text("x=3 survived")
    expect(home.cells("C")).to_have_text(["x=1", "x=3"])
    expect(page.locator("[data-loss-is-past] .stack-row.survived")).to_contain_text("x=3")
    for name in ("Try both in the playground", "Practise for interviews"):
        expect(page.get_by_role("link", name=name)).to_be_in_viewport()
    press(home, "See the whole pattern")
    expect(page.locator("#lesson-place")).to_have_text("One hour: 1 of 6")


def test_the_story_goes_on_after_a_reload(home: Visitor) -> None:
    """After a reload, the story says what's true of the same run, and can be started over."""
    home.press("Write x=2")
    says(home, *AT_THE_OK)
    home.page.reload()
    home.press("Cut A’s power")
    hurry(home.page, "5")
    says(home, "B takes over.", "Does B know x=2?")
    home.page.reload()
    home.press("Ask B for x")
    expect(home.page.locator("#says")).to_contain_text("x=2 is lost")
    home.press("Start over")
    expect(home.button("Write x=2")).to_be_visible()
    home.open()
    expect(home.page.locator(".node.dead")).to_have_count(0)  # The playground has its own run.


# --- the playground -------------------------------------------------------------------------------------


NODES = "ABC"


def test_a_write_is_seen_on_every_log(quiet: Visitor) -> None:
    """A write appears in every node's log and store, and the client gets its OK."""
    quiet.show_every_mark()
    quiet.write("k", "7")
    expect(quiet.client("1")).to_contain_text("k=7 …")
    expect(quiet.verb("write")).to_have_text("Write k=8")
    quiet.play()
    for node in NODES:
        cell = quiet.cell(node, "k=7")
        expect(cell).to_have_class(re.compile(r"\bflushed\b"))
        expect(cell.locator(".tick")).to_be_visible()
        expect(cell).not_to_have_class(re.compile(r"\bunreadable\b"))
        expect(quiet.stored(node)).to_contain_text("k=7")
    expect(quiet.page.locator("#diagram .answer:visible")).to_have_count(1)
    expect(quiet.client("1")).to_contain_text(re.compile(r"k=7 OK"))
    expect(quiet.events("Client 1 gets its OK for k=7")).to_have_count(1)


def test_killing_the_leader_makes_another(quiet: Visitor) -> None:
    """Killing the leader triggers an election, and the old leader restarts as a follower."""
    page = quiet.page
    expect(quiet.node("A").locator(".crown")).to_be_visible()
    quiet.do("kill")
    expect(quiet.node("A")).to_have_class(re.compile(r"\bdead\b"))
    expect(quiet.node("A").locator(".cross")).to_be_visible()
    expect(quiet.node("A")).to_contain_text("dead")
    expect(quiet.node("A").locator(".crown")).not_to_be_visible()
    expect(page.locator(".node.leader")).to_have_count(0)
    quiet.step_until(page.locator(".node.candidate").count)
    expect(page.locator(".link.election")).not_to_have_count(0)
    quiet.play()
    expect(page.locator(".node.leader")).to_have_count(1)
    expect(page.locator(".node.leader .crown")).to_be_visible()
    told = quiet.events("becomes leader").filter(
        has_text=re.compile("receives votes from . and .. That's 2 of 3, so it becomes leader")
    )
    expect(told).to_have_count(1)
    quiet.press("Restart A")
    expect(quiet.node("A")).to_have_class(re.compile(r"\bfollower up\b"))
    expect(quiet.node("A").locator(".cross")).not_to_be_visible()


def test_a_lost_write_is_red_and_explained(visitor: Visitor) -> None:
    """A lost write is marked in the log, counted in the verdict and explained in the events."""
    page = visitor.page
    visitor.go_at(QUICKLY)
    visitor.scenario("The write that was acknowledged and then vanished")
    chip = page.locator("#verdicts")
    expect(chip).to_contain_text("✗ 1 write lost")
    lost = page.locator(".cell.lost:not(.empty)")
    expect(lost).to_have_count(1)
    expect(lost).to_contain_text("x=3")
    expect(page.locator(".stack-row.lost .label")).to_have_text(["x=3", "missing", "missing"])
    expect(page.locator("#script-lines li:not(.done)")).to_have_count(0)
    visitor.hold()
    chip.click()
    says = page.locator("[data-promise=durable]")
    expect(says).to_contain_text("1 of 3 acknowledged writes lost")
    expect(visitor.events("1 acknowledged write is lost")).to_have_count(1)


def test_write_counts_on_after_a_reload(quiet: Visitor) -> None:
    """The next value comes from the run, so no value is written twice by accident."""
    for value in (1, 2):
        quiet.press(f"Write x={value}")
    quiet.state()
    expect(quiet.verb("write")).to_have_text("Write x=3")


def test_step_by_step(quiet: Visitor) -> None:
    """*Step* advances the run and leaves it paused."""
    quiet.command("write k 1")
    count = quiet.page.locator("#count")
    before = count.text_content() or ""
    quiet.tool("Step")
    expect(count).not_to_have_text(before)
    expect(quiet.page.locator("#time")).not_to_have_text("0.00 s")
    expect(quiet.button("Play")).to_be_visible()


# --- lessons --------------------------------------------------------------------------------------------


def overlaps(page: Page) -> list[str]:
    """Return the texts that cover each other in the current run, on a phone, a projector and a laptop."""
    found = []
    for width, height in ((390, 844), (1920, 1080), (1440, 900)):
        page.set_viewport_size({"width": width, "height": height})
        found += [f"{width} px, {pair}" for pair in page.evaluate(OVERLAPS, 30)]
    return found


def complete_by_keyboard(learner: Learner, lesson: str) -> None:
    """Complete a lesson by keyboard alone, and check that the lesson list then marks it as done.

    In the last run of each step, no text on the diagram covers another."""
    learner.open(f"/lessons/{lesson}")
    steps = learner.page.locator(".steps a").count()
    covered = {}
    for number in range(steps):
        assert learner.number() == number
        learner.work()
        learner.finish(number)
        if learner.step.locator(".experiment, .task, .tries").count():
            covered[number] = overlaps(learner.page)
        if number + 1 < steps:
            learner.go_on()
    expect(learner.page.locator("#finish")).to_be_visible()
    assert all(learner.is_done(number) for number in range(steps))
    learner.page.goto("/lessons")
    entry = learner.page.locator(f'[data-entry="{lesson}"]')
    expect(entry).to_have_attribute("data-state", "done")
    assert covered
    assert {number: pairs for number, pairs in covered.items() if pairs} == {}


def place_bet(learner: Learner) -> None:
    """Open the worked lesson, make a wrong prediction and run the experiment."""
    learner.open("/lessons/sample?step=bet")
    learner.page.get_by_role("radio", name="None: an OK means it is stored for good").focus()
    learner.page.keyboard.press("Space")
    expect(learner.step.locator(".pending")).to_be_visible()
    learner.go_on()
    learner.run(learner.step.locator(".experiment"))


def test_what_explains_comes_after_the_answers_and_a_reload_keeps_them(learner: Learner) -> None:
    """The explanation waits for the answer about the run. A reload returns to the same step and answers."""
    place_bet(learner)
    expect(learner.step.locator(".explain")).to_be_hidden()
    learner.answer(learner.step.locator("[data-question].observe"))
    expect(learner.step.locator(".explain")).to_be_visible()
    expect(learner.step.locator(".waiting")).to_be_hidden()
    learner.page.reload()
    expect(learner.page.locator(".steps a").nth(2)).to_have_attribute("aria-current", "step")
    expect(learner.step.locator("h2")).to_have_text("Pull the plug")
    learner.press(learner.page.locator("#go-back"))
    expect(learner.step.locator("[data-question]")).to_have_attribute("data-result", "wrong")


RECORDS = """() => Object.entries(JSON.parse(localStorage.progress).steps)
  .map(([key, { done, tries, hints, prediction }]) => [key, done, tries, hints, prediction])"""


def test_back_goes_a_step_back_and_changes_no_answer(learner: Learner) -> None:
    page = learner.page
    place_bet(learner)
    learner.answer(learner.step.locator("[data-question].observe"))
    learner.finish(2)
    before = page.evaluate(RECORDS)
    for move, step in ((page.go_back, "bet"), (page.go_forward, "crash"), (page.go_back, "bet")):
        move()
        expect(learner.step).to_have_attribute("data-step", step)
        expect(page).to_have_url(re.compile(f"step={step}$"))
    expect(learner.step.locator("[data-question]")).to_have_attribute("data-result", "wrong")
    assert page.evaluate(RECORDS) == before
    page.go_back()
    expect(page).to_have_url("about:blank")


# --- interview questions --------------------------------------------------------------------------------


TYPED = "It's <b>copied</b>."


DONE_STEPS = """() => Object.entries(JSON.parse(localStorage.progress).steps)
  .filter(([, record]) => record.done).map(([key]) => key)"""


def button(page: Page, name: str) -> Locator:
    return page.get_by_role("button", name=name, exact=True)


def result_of(page: Page, sentence: str) -> Locator:
    """Wait until a sentence is the current one and has been played to its end. Return what it measured."""
    expect(page.locator(".sentences [aria-current]")).to_have_text(sentence)
    hurry(page)
    expect(page.locator(".sentence-result")).not_to_be_empty(timeout=LONG_MS)
    return page.locator(".sentence-result")


def test_a_question_is_watched_said_and_checked(page: Page) -> None:
    Learner(page).open("/interview/usual")
    expect(page.locator("#diagram .node").first).to_be_visible()
    button(page, "Walk me through it").press("Enter")
    expect(result_of(page, "A follower can lag.").locator("b")).to_have_text("2 writes")
    expect(page.locator(".stacks .cell").get_by_text("y=2")).to_have_count(2)
    expect(page.locator(".client:visible")).to_have_count(1)
    button(page, "Next sentence").press("Enter")
    result_of(page, "A leader can die.")
    expect(page.locator(".outage")).to_contain_text("Electing")
    expect(page.locator(".log, .rows")).to_have_count(0)
    expect(button(page, "Watch, done")).to_be_visible()
    button(page, "Sum it up").press("Enter")
    expect(page.locator(".callout .number")).to_have_text(["1", "2"])
    expect(page.locator(".outline > :visible")).to_have_text(["Lag", "Failure"])

    button(page, "Now you say it").press("Enter")
    expect(page.locator(".callout text:visible")).to_have_text(["1", "2"])
    expect(page.get_by_text("Failure").locator("visible=true")).to_have_count(0)
    expect(page.get_by_role("timer")).to_have_count(0)
    assert page.evaluate(DONE_STEPS) == ["usual/answer@1"]
    button(page, "Type, record or time it").press("Enter")
    expect(page.get_by_role("timer")).to_have_text(re.compile(r"^1:[0-3]\d$"))
    page.get_by_role("textbox", name="Your answer").fill(TYPED)
    button(page, "Check my answer").press("Enter")

    expect(page.locator(".callout").get_by_text("can die")).to_be_visible()
    expect(page.get_by_role("checkbox", checked=False)).to_have_count(3)
    assert not page.evaluate("JSON.parse(localStorage.progress).drills")
    page.get_by_role("checkbox", name="Lag").check()
    expect(page.locator(".score")).to_have_text("1 of 2 points. Question done.")
    assert page.evaluate("JSON.parse(localStorage.progress).drills.usual.missed") == ["heading/fails"]
    assert sorted(page.evaluate(DONE_STEPS)) == ["usual/answer@1", "usual/say@1"]
    page.reload()
    expect(page.locator(".own-answer p")).to_have_text(TYPED)
    expect(page.get_by_role("checkbox", checked=True)).to_have_count(1)
    assert "kill A" not in page.locator("#main").inner_text()

    button(page, "Take a follow-up").press("Enter")
    expect(page.get_by_role("heading", name="How would you notice?")).to_be_focused()
    button(page, "Show a strong answer").press("Enter")
    expect(page.locator(".strong-answer:visible p")).to_have_text("I'd compare the logs.")
    expect(page.locator(".callout").get_by_text("can die")).to_be_visible()
    expect(page.locator("#go-on")).to_have_text("I had it")
