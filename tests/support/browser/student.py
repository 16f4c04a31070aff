"""A person who presses only what's in sight, and never scrolls for it. Playwright's own click would."""

from __future__ import annotations

from collections.abc import Callable

from playwright.sync_api import Locator, Page, ViewportSize, expect

from tests.support.browser.learner import LONG_MS
from tests.support.browser.visitor import Wire, hurry, until

WINDOWS: dict[str, ViewportSize] = {
    "small laptop": {"width": 1280, "height": 585},
    "laptop": {"width": 1366, "height": 657},
    "large laptop": {"width": 1536, "height": 730},
    "phone": {"width": 390, "height": 664},
}
"""What a browser leaves of a 1080p screen at 150%, a 1366×768 one, a 1080p one at 125%, and a phone."""
MOODLE_FRAME = "position: absolute; left: 576px; top: 260px; width: 714px; height: 680px; border: 0"
"""Where Moodle puts a package in the laptop's window. Its lower part is below the window."""
SETTLE_MS = 5_000
"""How long the page may take to bring something into sight."""
PRESSES_MAX = 150

IS_UNCOVERED = """(element, partPx) => {
  const { left, right, top, bottom } = element.getBoundingClientRect();
  const end = Math.min(bottom, top + partPx);
  return [top + 3, end - 3].every((y) =>
    [0.25, 0.75].every((x) => element.contains(document.elementFromPoint(left + x * (right - left), y))));
}"""
TEXT_OVER_TEXT = """(root) => {
  const lines = [];
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let text; (text = walker.nextNode()); ) {
    const owner = text.parentElement;
    if (!text.data.trim() || owner.closest('svg')) continue;
    if (!owner.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
    const range = new Range();
    range.selectNodeContents(text);
    for (const box of range.getClientRects()) lines.push({ owner, box, text: text.data.trim() });
  }
  // Text counts where it's painted: it isn't clipped, and no opaque box lies over it.
  const shows = (owner, x, y) => {
    for (const each of document.elementsFromPoint(x, y)) {
      if (each === owner) return true;
      if (!/, 0\\)$/.test(getComputedStyle(each).backgroundColor)) return false;
    }
    return false;
  };
  const pairs = () => lines.flatMap((one, place) => lines.slice(place + 1).flatMap((other) => {
    const [left, right] = [Math.max(one.box.left, other.box.left), Math.min(one.box.right, other.box.right)];
    const [top, bottom] = [Math.max(one.box.top, other.box.top), Math.min(one.box.bottom, other.box.bottom)];
    if (right - left < 4 || bottom - top < 0.4 * Math.min(one.box.height, other.box.height)) return [];
    const [x, y] = [(left + right) / 2, (top + bottom) / 2];
    if (!(right > 0 && left < innerWidth && bottom > 0 && top < innerHeight)) return [];
    return shows(one.owner, x, y) && shows(other.owner, x, y) ? [`${one.text} / ${other.text}`] : [];
  }));
  const sheet = new CSSStyleSheet();
  sheet.replaceSync('* { pointer-events: auto !important }');
  document.adoptedStyleSheets.push(sheet);
  const found = pairs();
  document.adoptedStyleSheets.pop();
  return found;
}"""
NEXT_MOVE = """() => {
  if (document.body.matches('[data-film], [data-opening]')) return null;
  const all = (selector) => [...document.querySelectorAll(selector)].filter((each) => each.checkVisibility());
  const ready = ':not(:disabled, [aria-disabled=true])';
  const open = '.question:not([data-result=right]):has(input:enabled)';
  const moves = {
    answer: '#lesson .answer-buttons .primary, #walk-through, #go-deeper',
    check: `.check${ready}`,
    choose: `${open}:not(:has(:checked)) .option, .quiz[data-result=wrong] .option:not([data-tried], :has(:checked))`,
    type: `${open} .number input:not([data-tried])`,
    run: `.run-it.primary${ready}`,
    on: '#go-on.primary',
    try: '.tries li:not(.held, .broken) .try-it',
    drag: '.drag input',
    show: '#show-me:not([data-tried])',
    skip: '#go-on, #finish',
  };
  document.querySelector('[data-move-target]')?.removeAttribute('data-move-target');
  for (const [move, selector] of Object.entries(moves)) {
    const [target] = all(selector);
    if (!target) continue;
    target.setAttribute('data-move-target', '');
    return move;
  }
  return null;
}"""
VERDICT = ".step:not([hidden]) :is(.outcome-title, .try-says):visible"


def is_in_sight(element: Locator, part_px: float = 1e6) -> bool:
    """Return whether an element, or this much of its top, is inside the window and under nothing else."""
    box, window = element.bounding_box(), element.page.viewport_size
    assert window is not None
    if box is None or box["y"] < 0 or box["y"] + min(box["height"], part_px) > window["height"] + 0.5:
        return False
    return bool(element.evaluate(IS_UNCOVERED, part_px))


def expect_in_sight(element: Locator, part_px: float = 1e6) -> None:
    try:
        until(element.page, lambda: is_in_sight(element, part_px), SETTLE_MS)
    except AssertionError:
        where = element.evaluate("() => location.pathname + location.search")
        raise AssertionError(f"“{element.text_content()}” is out of sight or covered at {where}") from None


def press(element: Locator, part_px: float = 1e6) -> None:
    """Click an element where it is. Fails if it's out of sight or covered."""
    expect(element).to_be_visible()
    expect_in_sight(element, part_px)
    box = element.bounding_box()
    assert box is not None
    element.page.mouse.click(box["x"] + box["width"] / 4, box["y"] + min(box["height"], part_px) / 2)


def text_over_text(root: Locator) -> list[str]:
    """Return the pairs of texts that are printed over each other, outside diagrams."""
    return root.evaluate(TEXT_OVER_TEXT)


class Student:
    """Takes a lesson, a question or a practice question with the mouse, always choosing the first option."""

    def __init__(self, page: Page, address: str, *, is_framed: bool = False) -> None:
        self.page = page
        self.wire = Wire(page)
        page.goto(address)
        self.frame = page.frames[-1] if is_framed else page.main_frame
        self.pressed: list[str] = []
        self.other_windows: list[ViewportSize] = []
        """Sizes in which the end of each step is checked too."""
        self._checked_url = ""

    def work(self, until_done: Callable[[], object] | None = None) -> None:
        """Make one move after another, until the last step is done or a condition holds."""
        is_done = until_done or self.frame.locator("#finish").is_visible
        expect(self.frame.locator("body[data-connection=open]:not([data-opening]) #go-on")).to_be_enabled()
        for _ in range(PRESSES_MAX):
            if is_done():
                return
            self.move()
        raise AssertionError(f"this doesn't end: {self.pressed[-10:]}")

    def move(self) -> None:
        """Make the next move, wait for what it does, and check that its verdict is in sight."""
        frame = self.frame
        move, target = self._next_move(), frame.locator("[data-move-target]")
        before, verdicts = self._words(), frame.locator(VERDICT).all_text_contents()
        self.pressed.append(move)
        if move in ("answer", "choose", "type", "try", "drag"):
            self._reach(target)
        elif move == "on" and self.other_windows and self._checked_url != frame.url:
            self._checked_url = frame.url  # Only once, because it undoes the scrolling of *Read on*.
            self._check_other_windows(target)
            before = self._words()  # A taller window scrolls back, so the button may now say *Read on*.
        press(target, 40)
        if move == "type":
            self.page.keyboard.type("1")
        elif move == "drag":
            self.page.keyboard.press("End")
        if move in ("choose", "type"):
            target.evaluate("(each) => each.setAttribute('data-tried', '')")
            self._expect_all_options(target)
            return
        until(self.page, lambda: self._words() != before, LONG_MS)
        hurry(frame)
        self._next_move()
        if move in ("run", "check", "try") and (verdict := frame.locator(VERDICT)).count():
            if move == "run" and verdict.all_text_contents() == verdicts:
                # A run without a prediction has no verdict of its own, so its news is the explanation.
                verdict = verdict.or_(frame.locator(".step:not([hidden]) .explain:visible"))
            until(self.page, lambda: any(is_in_sight(each, 18) for each in verdict.all()), SETTLE_MS)
        assert text_over_text(frame.locator("#lesson")) == []

    def _check_other_windows(self, target: Locator) -> None:
        for window in [*self.other_windows, self.page.viewport_size]:
            self.page.set_viewport_size(window)
            self._let_page_settle()
            expect_in_sight(target, 40)
            assert text_over_text(self.frame.locator("#lesson")) == []

    def _next_move(self) -> str:
        """Wait until the server has answered and nothing plays, and return the move that the page offers."""
        moves: list[str | None] = [None]

        def is_steady() -> bool:
            self._let_page_settle()
            moves.append(None if self.wire.unanswered else self.frame.evaluate(NEXT_MOVE))
            return moves[-1] is not None and moves[-1] == moves[-2]

        until(self.page, is_steady, LONG_MS)
        return str(moves[-1])

    def _reach(self, target: Locator) -> None:
        """Follow the page's own sign that more is below. A person scrolls back up without one."""
        more = self.frame.locator("#more-below")
        for _ in range(5):
            self._let_page_settle()
            if is_in_sight(target, 40):
                return
            if more.is_visible():
                press(more)
            elif self.frame.locator(VERDICT).count():
                target.evaluate("(each) => each.scrollIntoView({ block: 'center' })")

    def _expect_all_options(self, chosen: Locator) -> None:
        last = chosen.locator("xpath=../*[contains(@class, 'option')][last()]")
        if last.count():
            expect_in_sight(last)

    def _words(self) -> str:
        return self.frame.evaluate(
            """() => location.search + document.body.hasAttribute('data-film') + lesson.innerText
              + (lesson.innerText.includes('Read on ↓') ? lesson.querySelector('.step:not([hidden])').getBoundingClientRect().top : '')"""
        )

    def _let_page_settle(self) -> None:
        self.frame.evaluate(
            "() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))"
        )
