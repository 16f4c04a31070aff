"""Only the window decides where the playground's nodes stand."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.visitor import QUICKLY, Visitor

PHONE = (390, 664)
SIZES = [
    PHONE, (390, 844), (620, 700), (700, 800), (800, 600), (901, 700), (1024, 768), (1160, 640), (1280, 585),
    (1366, 657), (1536, 730), (1920, 1080),
]  # fmt: skip
CIRCLES = """async () => {
  // A picture notices its new box in one frame, and is drawn in the next.
  for (let frame = 0; frame < 4; frame++)
    await new Promise((done) => setTimeout(() => requestAnimationFrame(done)));
  for (const animation of document.getAnimations()) animation.cancel();
  return [...document.querySelectorAll("#diagram .node circle.body")].flatMap((circle) => {
    const { a: scale, e: x, f: y } = circle.getScreenCTM();
    return [x + scrollX, y + scrollY, scale * circle.r.baseVal.value].map(Math.round);
  });
}"""
"""JavaScript that returns each node's centre and radius on the page."""


def fail_over(visitor):
    """Press the buttons of a failover, and yield after each."""
    card = visitor.page.locator("#result")
    entry = visitor.verb("write").inner_text().split()[-1]
    visitor.do("write")
    expect(visitor.cell("C", entry)).to_be_visible()
    yield "write"
    visitor.do("kill")
    expect(visitor.page.locator("#diagram .node.dead")).to_be_visible()
    yield "kill"
    visitor.do("promote")
    expect(visitor.node("B").locator(".crown")).to_be_visible()
    expect(card).to_be_visible()
    yield "promotion, and its card"
    visitor.page.locator("#dismiss-result").click()
    expect(card).to_be_hidden()
    yield "card dismissed"


def circles_at(page, sizes):
    circles = {}
    for width, height in sizes:
        page.set_viewport_size({"width": width, "height": height})
        circles[width, height] = page.evaluate(CIRCLES)
        assert len(circles[width, height]) == 3 * 3
    return circles


@pytest.mark.parametrize(
    ("system", "sizes"),
    [
        pytest.param("", [PHONE], marks=pytest.mark.smoke, id="phone"),
        pytest.param("", SIZES, id="textbook"),
        pytest.param("postgresql", SIZES, id="postgresql"),
    ],
)
def test_a_failover_moves_no_node(page, system, sizes):
    visitor = Visitor(page).open(f"/play?system={system}" if system else "/play")
    if not system:
        visitor.radio("Failover", "Manual").check()
    visitor.go_at(QUICKLY)
    visitor.hold()
    before, moves = circles_at(page, sizes), []
    visitor.play()
    for press in fail_over(visitor):
        visitor.hold()
        for size, after in circles_at(page, sizes).items():
            if after != pytest.approx(before[size], abs=1):
                moves.append(f"{size}, {press}: from {before[size]} to {after}")
        visitor.play()
    assert not moves, "\n".join(moves)
