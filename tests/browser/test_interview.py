"""Tests of interview questions in the browser: each sentence of an answer plays on the cluster."""

from __future__ import annotations

import re

from playwright.sync_api import Page, expect

from tests.browser.conftest import MakeContext
from tests.support.browser.learner import LONG_MS, Learner


def play_sentence(page: Page, number: int) -> None:
    """Play one sentence of the short answer to the end at high speed."""
    page.locator(".step:not([hidden]) .play-it").nth(number).click()
    expect(page.locator(".caption")).to_be_visible()
    Learner(page).hurry()
    expect(page.locator(".caption .measured")).to_be_visible(timeout=LONG_MS)


def test_on_a_phone_the_sentence_stays_over_the_cluster(make_context: MakeContext) -> None:
    """On a phone, the cluster stays visible while each sentence plays and shows its result."""
    page = make_context(viewport={"width": 390, "height": 844}).new_page()
    Learner(page).open("/interview/handle-failover?step=answer")
    first, second, *_ = page.locator(".step:not([hidden]) .sentences li > p:first-child").all_text_contents()
    play_sentence(page, 0)
    caption, diagram = page.locator(".caption"), page.locator("#diagram")
    expect(diagram).to_be_visible()
    expect(caption).to_contain_text(first)
    expect(caption.locator(".measured")).to_have_text(re.compile(r"^✓ .*\d\.\d+\ss"))
    measured = caption.locator(".measured").inner_text()
    caption.get_by_role("button", name="Next sentence").click()
    expect(caption).to_contain_text(second)
    expect(diagram).to_be_visible()
    page.get_by_role("tab", name="Question").click()
    expect(page.locator('[data-item="detect"]')).to_contain_text(measured)


def test_a_question_about_lag_shows_both_lags(page: Page) -> None:
    """Replication lag and apply lag each have their own chart, and the diagram counts unapplied entries."""
    Learner(page).open("/interview/diagnose-lag?step=answer")
    for name in ("Replication lag", "Apply lag"):
        expect(page.get_by_role("slider", name=name)).to_be_visible()
    expect(page.get_by_role("slider", name="Throughput")).to_be_hidden()
    play_sentence(page, 2)
    expect(page.locator('.log[data-log="C"]')).to_contain_text(re.compile(r"\d+ not applied"))


def test_a_restored_scene_keeps_no_arrows(page: Page) -> None:
    """Restoring the scene hides the clients' arrows, because no client has sent a request yet."""
    Learner(page).open("/interview/explain-leader-follower?step=answer")
    play_sentence(page, 2)
    ways = page.locator('.diagram .link[data-id^="1-"], .diagram .link[data-id^="2-"]')
    expect(ways.first).to_be_visible()
    page.locator("#restore").click()
    expect(page.locator(".client").first).to_contain_text("no requests yet")
    for way in ways.all():
        expect(way).to_be_hidden()


def test_the_short_answer_can_be_read_as_one_paragraph(page: Page) -> None:
    Learner(page).open("/interview/handle-failover?step=answer")
    sentences = page.locator(".step:not([hidden]) .sentences li > p:first-child").all_inner_texts()
    page.get_by_text("Read it as one paragraph").click()
    expect(page.locator(".one-breath p:visible")).to_have_text(" ".join(sentences))
