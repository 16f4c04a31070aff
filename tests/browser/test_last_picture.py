"""A step's last picture supports the words beside it, and those are in view."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.bench.slow_phone import COUNT_DRAWING
from tests.support.browser.learner import LONG_MS, Learner
from tests.support.browser.visitor import until

ALL_LINES = 0.98
"""The share of a paragraph that's in view when all its lines are."""


def open_on_laptop(page: Page, address: str) -> Learner:
    page.set_viewport_size({"width": 1366, "height": 768})
    return Learner(page).open(address)


def choose(learner: Learner, option: str) -> None:
    item = learner.step.locator(f"[data-item={option}]")
    learner.start(item.get_by_role("button"))
    expect(item.locator(".measured")).to_be_visible(timeout=LONG_MS)


@pytest.mark.parametrize(
    ("address", "part", "words"),
    [
        ("lessons/what-ok-promises?step=race", ".space-time text", "OK after 1.1 s"),
        ("lessons/what-ok-promises?step=all", ".confirmation:not(.counted)", "E"),
        ("lessons/my-own-write?step=sticky", ".space-time text", "stale"),
        ("lessons/failover?step=night", ".stacks .cell", "order=5"),
        ("lessons/make-sure-its-dead?step=lease", ".network-side text", "with Patroni’s store"),
        ("lessons/new-replica?step=slot", ".log .title", "20 earlier"),
        ("lessons/sharding?step=hot", ".map-part", "hot key likes"),
        ("outages/github-2018?step=home", ".stacks .note", "i3=E is lost"),
        ("outages/kafka-truncation?step=crash", ".watermark-name", "high watermark"),
    ],
)
def test_the_picture_shows_what_the_text_speaks_of(page: Page, address: str, part: str, words: str) -> None:
    open_on_laptop(page, f"/{address}").work()
    expect(page.locator(f"#diagram {part}:visible", has_text=words)).not_to_have_count(0)
    expect(page.locator("#diagram .client:visible", has_text="Client 2")).to_have_count(0)


def test_ann_keeps_her_face_behind_a_shop(page: Page) -> None:
    open_on_laptop(page, "/lessons/fresh-reads?step=bet")
    expect(page.locator(".person.hair-1[data-icon=face]")).to_be_visible()


def test_the_option_in_the_picture_is_marked(page: Page) -> None:
    learner = open_on_laptop(page, "/outages/cloudflare-2020?step=decide")
    for option in ("stop", "move"):
        choose(learner, option)
        marked = learner.step.locator(".try-it[aria-current=true]")
        expect(marked.locator("..")).to_have_attribute("data-item", option)
        wait = marked.locator(".measured code").first.inner_text()
        expect(page.locator(".stopwatch")).to_have_text(f"waited {wait}")


def test_a_decision_says_when_another_choice_is_better(page: Page) -> None:
    learner = open_on_laptop(page, "/outages/stale-standby?step=decide")
    for option, verdict in (("start", "There’s a better choice."), ("wait", "✓ That’s the best choice.")):
        choose(learner, option)
        expect(learner.step.locator(".try-says > b")).to_have_text(verdict)


def test_no_stream_is_drawn_across_a_split_network(page: Page) -> None:
    learner = open_on_laptop(page, "/lessons/make-sure-its-dead?step=lease")
    learner.start(page.get_by_role("button", name="Cut A off"))
    expect(learner.step.locator(".run-says:visible")).to_contain_text("nobody leads", timeout=LONG_MS)
    expect(page.locator(".cascade:visible")).to_have_count(0)


def test_a_region_that_is_cut_off_has_one_box(page: Page) -> None:
    open_on_laptop(page, "/outages/github-2018?step=cure")
    expect(page.locator(".region.cut-off .name")).to_have_text("East · cut off")
    expect(page.locator(".network-side:visible")).to_have_count(0)


@pytest.mark.parametrize(
    ("step", "reason"), [("failover", ".strong-answer"), ("follow", ".explain"), ("recall", ".says")]
)
def test_the_reason_is_in_view_on_return(page: Page, step: str, reason: str) -> None:
    learner = open_on_laptop(page, f"/lessons/search-index?step={step}")
    learner.work()
    learner.go_on()
    for come_back in (page.go_back, page.reload):
        come_back()
        expect(learner.step).to_have_attribute("data-step", step)
        expect(learner.step.locator(reason)).to_be_in_viewport(ratio=ALL_LINES)


def test_each_step_gets_its_own_chart_while_paused(page: Page) -> None:
    open_on_laptop(page, "/lessons/scaling-reads?step=writes")
    chart = page.locator(".chart-grid figure:visible")
    expect(chart).to_have_count(0)
    page.locator(".steps [data-to=slow]").click()
    expect(chart).to_have_attribute("data-chart", "load-read-latency")
    # The step's look may come after the run's only frame.
    until(page, lambda: page.evaluate(COUNT_DRAWING, 0.5) == 0)
    page.evaluate("document.body.dataset.charts = 'load-writes'")
    expect(chart).to_have_attribute("data-chart", "load-writes")


def test_a_sliders_conclusion_comes_into_view(page: Page) -> None:
    step = open_on_laptop(page, "/lessons/dead-or-quiet?step=tune").step
    expect(step.locator(".drag-track")).to_be_visible(timeout=LONG_MS)
    step.get_by_role("slider").press("End")
    expect(step.locator(".drag-why")).to_be_in_viewport(ratio=ALL_LINES)
    expect(step.locator(".drag-says")).to_contain_text("will carry on")
    expect(page.locator("#diagram .node.leader")).to_have_count(1)


def test_a_tasks_new_hint_comes_into_view(page: Page) -> None:
    learner = open_on_laptop(page, "/lessons/split-brain?step=task")
    for place in range(2):
        learner.press(learner.step.locator(".take-hint"))
        expect(learner.step.locator(".hints li").nth(place)).to_be_in_viewport(ratio=ALL_LINES)


def test_a_solved_challenge_keeps_its_premise(page: Page) -> None:
    page.set_viewport_size({"width": 1366, "height": 768})
    learner = Learner(page)
    learner.visitor.open("/challenges/backwards")
    learner.start(page.locator("#show-me"))
    expect(learner.step.locator(".explain")).to_be_in_viewport(ratio=ALL_LINES, timeout=LONG_MS)
    expect(learner.step.locator(".prose").first).to_be_visible()
    expect(learner.visitor.client("1")).to_contain_text("1, then nothing")
