"""A crowd of messages is drawn as a few paths while it moves, and each message can still be reached."""

from __future__ import annotations

from playwright.sync_api import Page, expect

from tests.support.browser.visitor import Visitor

CROWDED = "/play?v=1&set=nodes:9,clients:5,outstanding:40&end=0&do=" + ";".join(
    f"0:load+writes+4/s+by+{client}" for client in range(1, 6)
)
FLYING = ".messages > .message:not([display], .dropped)"
COUNTS = f"""() => [
  [...document.querySelectorAll('.crowd > :not([display]) > path')]
    .reduce((sum, path) => sum + path.getAttribute('d').split('M').length - 1, 0),
  document.querySelectorAll('{FLYING}').length,
]"""
"""JavaScript that counts the crowd's dots, and the messages in flight."""
CLICK_A_DOT = """() => {
  const path = document.querySelector('.crowd > .reply:not([display]) > path');
  const newest = path.getAttribute('d').match(/.*M([^m]+)/)[1].split(',').map(Number);
  const { x, y } = new DOMPoint(...newest).matrixTransform(path.getScreenCTM());
  const click = new MouseEvent('click', { bubbles: true, cancelable: true, clientX: x, clientY: y });
  document.elementFromPoint(x, y).dispatchEvent(click);
}"""
"""JavaScript that clicks the newest reply."""


def test_a_moving_crowd_shows_every_message_and_takes_clicks(page: Page) -> None:
    """Each message has a dot and can get the focus. A click opens its menu, and a pause shows them singly."""
    visitor = Visitor(page).open(CROWDED)
    page.locator(".crowded .crowd > .reply").first.wait_for()
    visitor.go_at("0.05")  # Or the message may have arrived by the time it's clicked.
    visitor.settle()
    dots, messages = page.evaluate(COUNTS)
    assert dots == messages > 40
    focus = f"document.querySelector('{FLYING}').focus(), document.activeElement.getBBox().width"
    assert page.evaluate(focus) > 0
    page.evaluate(CLICK_A_DOT)
    expect(page.get_by_role("menu")).to_be_visible()
    expect(page.locator(".crowded")).to_have_count(0)
    dots, messages = page.evaluate(COUNTS)
    assert dots == 0
    expect(page.locator(f"{FLYING} .dot:visible")).to_have_count(messages)
