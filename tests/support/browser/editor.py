"""Use the editor of running orders."""

from __future__ import annotations

from playwright.sync_api import Locator, Page, expect

WAIT_MS = 60_000
SEARCHES = {"join": "slide for phones", "end": "closing sentence", "playground": "live playground"}


def titles(page: Page) -> Locator:
    """Return the titles of the running order."""
    return page.locator("#entries .entry-title")


def rows(page: Page) -> Locator:
    """Return the buttons that choose an item."""
    return page.locator("#entries .order-row")


def drawn(page: Page, host: str = "#slide") -> Locator:
    """Wait for the chosen item's slide, or for that of another host, and return it."""
    expect(page.locator(f"{host} .item-view:not([aria-busy])")).to_be_visible(timeout=WAIT_MS)
    return page.locator(f"{host} .wall")


def press(page: Page, name: str) -> None:
    """Press the button with this name."""
    page.get_by_role("button", name=name, exact=True).click()


def press_in_file_menu(page: Page, name: str) -> None:
    """Press a button under *File*."""
    if not page.locator("#file-menu").is_visible():
        press(page, "File")
    press(page, name)


def search(page: Page, words: str) -> None:
    """Open the library, and choose its first result for some words."""
    press(page, "From the library")
    page.get_by_label("Search the library").fill(words)


def add(page: Page, what: str) -> None:
    """Add a `slide`, a `poll`, a kind in `SEARCHES`, or the library's first result for other words."""
    count = titles(page).count()
    if what in ("slide", "poll"):
        press(page, what.title())
    else:
        search(page, SEARCHES.get(what, what))
        press(page, "Add to the lecture")
    expect(titles(page)).not_to_have_count(count)


def start(page: Page) -> None:
    """Press *Start*, and wait for the wall. The editor's own slides would match its selectors."""
    press(page, "Start")
    expect(page.locator("#wall")).to_be_attached(timeout=WAIT_MS)


def open_file(page: Page, content: bytes) -> None:
    """Open a file in the editor."""
    page.locator("#open").set_input_files({"name": "mine.yaml", "mimeType": "text/plain", "buffer": content})
