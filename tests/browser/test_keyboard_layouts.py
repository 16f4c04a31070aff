"""Shortcuts work under a keyboard layout that types another alphabet."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser import editor
from tests.support.browser.hall import BET, Console
from tests.support.browser.visitor import Visitor

RUSSIAN = {"KeyC": "с", "KeyK": "л", "KeyZ": "я"}


def press(page: Page, code: str, **modifiers: bool) -> None:
    """Press a key of the Russian layout. Playwright's own keyboard has only the American one."""
    page.evaluate(
        "(key) => document.body.dispatchEvent(new KeyboardEvent('keydown', { ...key, bubbles: true }))",
        {"key": RUSSIAN[code], "code": code, **modifiers},
    )


@pytest.mark.smoke
def test_the_playground_kills_undoes_and_searches(visitor: Visitor) -> None:
    page = visitor.page
    press(page, "KeyK")
    expect(visitor.button("Restart A")).to_be_visible()
    press(page, "KeyZ", ctrlKey=True)
    expect(visitor.button("Restart A")).to_have_count(0)
    press(page, "KeyK", ctrlKey=True)
    expect(page.get_by_role("combobox", name="type a command")).to_be_focused()


def test_a_comparison_kills_and_undoes(page: Page) -> None:
    page.goto("/compare/own")
    expect(page.locator("#scrub")).to_be_enabled()
    press(page, "KeyK")
    expect(page.locator(".node.dead").first).to_be_visible()
    press(page, "KeyZ", ctrlKey=True)
    expect(page.locator(".node.dead")).to_have_count(0)


def test_the_editor_undoes(page: Page) -> None:
    page.goto("/teach/new")
    for _ in range(2):
        editor.add(page, "slide")
    press(page, "KeyZ", ctrlKey=True)
    expect(editor.titles(page)).to_have_count(1)


def test_the_console_shows_what_is_hidden(page: Page) -> None:
    console = Console(page.context, BET).page
    before = console.locator("main").inner_text()
    press(console, "KeyC")
    expect(console.locator("main")).not_to_have_text(before, use_inner_text=True)
