"""A visitor who presses random controls, and checks the page after each press.

The server's clock is stopped and the page's moves once for each press, so a slow machine takes the same walk."""

from __future__ import annotations

import re
from random import Random
from typing import Any

from playwright.sync_api import Page, Request

from tests.support.browser.learner import LONG_MS
from tests.support.browser.looks import SMALL_TEXTS, sideways
from tests.support.browser.visitor import REQUEST, Visitor, until

INTERNAL = re.compile(
    r".*(?:\b(?:undefined|NaN|null|Infinity|Traceback|\w+Error|[a-z]+_us)\b|[\w=] ?None\b|\[object "
    r"|The field \w+|went wrong on the server|without giving a reason).*"
)
"""Matches a line that only a programmer should see."""

AREAS = {
    ".verbs": 8,
    ".diagram": 3,
    ".setup, .compare-head, .lane label": 3,
    "#settings": 6,
    ".narration, .shard-bar, .outcome": 2,
    "#result, #recipe": 1,
    ".bar": 2,
    ".inspect-pane": 4,
}
"""The parts of the page, and how often each is chosen. Otherwise the longest list would get most presses."""

OWN_CLOCK = """{
  window.nowMs = 0;
  performance.now = () => nowMs;
  const ask = requestAnimationFrame;
  window.requestAnimationFrame = (paint) => ask(() => paint(nowMs));
  const later = setTimeout;
  window.setTimeout = (act, ms) => later(act, ms === 500 ? 0 : ms);
}"""
"""JavaScript that stops the page's clock, and lets Inspect's reports refresh at once."""

CONTROLS = """(areas) => {
  const top = [...document.querySelectorAll('dialog[open], :popover-open:has(button)')].at(-1);
  // These leave the system, need the clipboard, let time pass by itself, or ask for internal names.
  const skipped = /^(Behaves like|Copy|Skip idle|Technical details)/;
  const kinds = 'button, select, summary, input:is([type=radio], [type=checkbox], [type=range]), [role=button]';
  window.controls = [];
  return (top ? [''] : areas).flatMap((area) =>
    [...(top?.querySelectorAll(kinds) ?? document.querySelectorAll(`:is(${area}) :is(${kinds})`))].flatMap((each) => {
      const name = (each.ariaLabel || each.labels?.[0]?.textContent || each.textContent).trim().split('\\n')[0];
      const isShown = each.checkVisibility({ visibilityProperty: true }) && !each.closest('[display=none]');
      if (!isShown || each.disabled || each.matches('.disaster') || skipped.test(name)) return [];
      return { area, name, place: controls.push(each) - 1 };
    }));
}"""
"""JavaScript that lists what can be pressed: in the open menu or dialog, or else in each area."""

PRESS = """([place, share]) => {
  const control = controls[place];
  control.focus({ preventScroll: true, focusVisible: false });
  if (!control.matches('select, [type=range]')) {
    const { x, y } = control.getBoundingClientRect();
    control.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true, clientX: x, clientY: y }));
    return '';
  }
  if (control.matches('select')) control.selectedIndex = Math.floor(share * control.length);
  else control.value = Number(control.min) + share * (control.max - control.min);
  const { value } = control;
  for (const kind of ['input', 'change']) control.dispatchEvent(new Event(kind, { bubbles: true }));
  return ` = ${value}`;
}"""


class Walker(Visitor):
    """Takes one seeded walk on a page."""

    def __init__(self, page: Page, seed: str) -> None:
        super().__init__(page)
        self.seed_text = seed
        self.presses: list[str] = []
        self._loading: set[Request] = set()
        self._errors: list[str] = []
        page.add_init_script(OWN_CLOCK)
        page.on("request", lambda request: self._loading.add(request))
        page.on("requestfinished", lambda request: self._loading.discard(request))
        page.on("requestfailed", lambda request: self._loading.discard(request))
        page.on("pageerror", lambda error: self._errors.append(str(error.stack)))
        assert page.request.get("/stop-clock").ok

    def walk(self, count: int, start: dict[str, Any] | None = None) -> None:
        """Press this many controls. After some of them, let the run go on for a few events.

        `start` is a request for a new run. It's sent again if a press, such as *Undo*, leaves its system."""
        title, system = self.page.locator("#system-title"), None
        self.check()
        for _ in range(count):
            if start is not None and title.text_content() != system:
                self.request("restart", seed=1, **start)
                self.presses.append(f"restart {start}")
                self.check()
                system = title.text_content()
            chance = Random(f"{self.seed_text} {len(self.presses)}")
            steps = chance.choice((0, 0, 3, 12))
            self._press_any(chance)
            self.check()
            if steps and not self.page.locator("body.past, .menu:popover-open").count():
                for _ in range(steps):
                    self.page.evaluate(REQUEST, ["playback", {"action": "step"}])
                self.presses[-1] += f", then {steps} steps"
                self.check()

    def _press_any(self, chance: Random) -> None:
        controls: list[dict[str, Any]] = self.page.evaluate(CONTROLS, list(AREAS))
        areas = list(dict.fromkeys(each["area"] for each in controls))
        if not areas or (areas == [""] and chance.random() < 0.2):
            self.page.keyboard.press("Escape")
            self.presses.append("Escape")
            return
        (area,) = chance.choices(areas, [AREAS.get(each, 1) for each in areas])
        # Drawing lots by name keeps most of a walk as it was when a control is added or moved.
        lot = chance.random()
        control = min(
            (each for each in controls if each["area"] == area),
            key=lambda each: Random(f"{lot} {each['name']}").random(),
        )
        self.presses.append(control["name"] + self.page.evaluate(PRESS, [control["place"], chance.random()]))

    def check(self) -> None:
        """Wait until the page is at rest, and fail if anything on it is wrong."""
        until(self.page, self._is_at_rest, LONG_MS)
        # The first frame leaves a replay between two microseconds. The second outlasts the narrator's pauses.
        self.page.evaluate("for (const ms of [33.33371, 1000]) { nowMs += ms; paintNow(); }")
        # A change of size takes a few frames to reach the picture.
        for _ in range(5):
            if not (faults := self.faults()):
                break
            until(self.page, self._is_at_rest, LONG_MS)
        assert not faults, "\n".join([*faults[:5], f"in the walk {self.seed_text}, after:", *self.presses])

    def _is_at_rest(self) -> bool:
        def is_waiting() -> bool:
            return bool(self._loading or self.wire.unanswered)

        if is_waiting():
            return False
        self.see()
        return self.page.locator("body[data-connection=open]").count() == 1 and not is_waiting()

    def faults(self) -> list[str]:
        """Return what's wrong with the page as it is."""
        page = self.page
        refusals = [answer["error"]["says"] for answer in self.wire.answers if not answer["ok"]]
        text = "\n".join([page.locator("body").inner_text(), *refusals])
        faults = [*self._errors, *filter(INTERNAL.match, text.splitlines()), *page.evaluate(SMALL_TEXTS)]
        if (pixels := sideways(page)) > 0:
            faults.append(f"the page scrolls sideways by {pixels} px")
        return faults
