"""A visitor who presses whatever a page offers, and fails if a press doesn't work."""

from __future__ import annotations

import re
from collections import Counter
from random import Random
from typing import NamedTuple

from playwright.sync_api import Page

from tests.support.browser.lockstep import Lockstep
from tests.support.serving import Server

AREAS = {
    "#card": 4,
    ".verbs": 8,
    ".diagram": 1.5,
    "#settings": 2,
    ".inspect-pane": 2,
    "#lesson-foot": 3,
    ".step": 5,
    "#next, [data-action=next]": 6,
    "#add, #item": 2,
    "header": 0.3,
    "body": 3,
}
"""The parts of a page, and how often each is chosen. Otherwise the longest list would get most presses."""
NEWS_FACTOR = 3
"""How much likelier a part is while it has a control that hasn't been pressed."""
PAUSES_SECONDS = (0.5, 0.5, 2, 6, 12)
ESCAPE_SHARE = 0.15

CONTROLS = r"""([areas, selector]) => {
  const top = [...document.querySelectorAll('dialog:modal, :popover-open:has(button)')].at(-1) ?? document;
  const kinds = `button, select, summary, input:is([type=radio], [type=checkbox], [type=range]), a[data-to],
    a[data-opens], [role=button], [role=menuitem], [role=option], [role=switch], [role=tab]`;
  // These show internal names on purpose, take up to a minute, or need a microphone.
  const skipped = /^(Technical details|Save an animation|Record)/;
  // The palette and the help's examples are ways to type any command. A download plays a whole lecture.
  const unwanted = '#open-palette, .example, dialog.download .primary';
  window.controls = [...top.querySelectorAll(kinds)].flatMap((control) => {
    if (!control.matches(selector)) return [];
    if (!control.checkVisibility({ visibilityProperty: true }) || control.closest('[display=none], [inert]')) return [];
    const { innerText, textContent } = control.labels?.[0] ?? control;
    const name = (control.ariaLabel || innerText || textContent).trim().split('\n')[0];
    if (control.matches(`:disabled, [aria-disabled=true], ${unwanted}`) || skipped.test(name)) return [];
    return { control, name, area: top === document ? areas.find((each) => control.closest(each)) : '' };
  });
  return controls.map(({ name, area }, place) => [name, area, place]);
}"""
"""JavaScript that lists what can be pressed: in the open menu or dialog, or else on the whole page."""

PRESS = """([place, share]) => {
  const { control } = controls[place];
  control.focus({ preventScroll: true, focusVisible: false });
  if (!control.matches('select, [type=range]')) {
    const { x, y } = control.getBoundingClientRect();
    control.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true, clientX: x, clientY: y }));
    return '';
  }
  if (control.matches('select')) {
    const others = [...control.options].filter((each) => !each.selected && !each.disabled && !each.hidden);
    if (others.length === 0) return '';
    others[Math.floor(share * others.length)].selected = true;
  } else control.value = Number(control.min) + share * (control.max - control.min);
  const { value } = control;
  for (const kind of ['input', 'change']) control.dispatchEvent(new Event(kind, { bubbles: true }));
  return ` = ${value}`;
}"""


class Control(NamedTuple):
    """Something that's visible and enabled."""

    name: str
    area: str
    """One of `AREAS`, or empty in a menu or dialog."""
    place: int

    @property
    def kind(self) -> str:
        """Its name without numbers and nodes."""
        return re.sub(r"[\d.,]+|\b[A-I]\b", "", self.name)


class Presser(Lockstep):
    """Presses controls, and checks the page after each one."""

    def __init__(self, page: Page, server: Server, title: str) -> None:
        super().__init__(page, server)
        self.title = title
        """Names the walk in a failure, and seeds its choices."""
        self.presses: list[str] = []
        self._counts: Counter[str] = Counter()

    def controls(self, selector: str = "*") -> list[Control]:
        """Return what the page offers now."""
        return [Control(*each) for each in self.page.evaluate(CONTROLS, [list(AREAS), selector])]

    def press(self, control: Control, seconds: float, share: float = 0) -> None:
        """Press one of the last `controls`, and let time pass. `share` chooses a list's or slider's value."""
        self._counts[control.kind] += 1
        value = self.page.evaluate(PRESS, [control.place, share])
        self.presses.append(f"{control.name}{value}, then {seconds} s")
        self.settle()
        is_drag = control.area in ("#card", ".diagram") and control.name.startswith("Drag the")
        if is_drag and not self.page.locator("[data-dragged]").count():
            self._errors.append(f"no drag has begun: {self.page.locator('#toasts').all_inner_texts()}")
        if seconds:
            self.pass_time(seconds)
        self.check()

    def check(self) -> None:
        """Fail if anything has gone wrong, and say how to get there."""
        faults = self.faults()
        assert not faults, "\n".join([*faults, f"in {self.title}, after:", *self.presses])

    def walk(self, count: int) -> None:
        """Press this many controls by chance, and prefer those that haven't been pressed."""
        for _ in range(count):
            chance, controls = Random(f"{self.title} {len(self.presses)}"), self.controls()
            is_covered = not any(each.area for each in controls)
            if not controls or (is_covered and chance.random() < ESCAPE_SHARE):
                self.escape()
            else:
                self.press(self._choose(controls, chance), chance.choice(PAUSES_SECONDS), chance.random())

    def escape(self) -> None:
        """Close the open menu or dialog."""
        self.presses.append("Escape")
        self.page.keyboard.press("Escape")
        self.settle()
        self.check()

    def _choose(self, controls: list[Control], chance: Random) -> Control:
        new = {each.area for each in controls if not self._counts[each.kind]}
        areas = sorted({each.area for each in controls})
        weights = [AREAS.get(each, 1) * (NEWS_FACTOR if each in new else 1) for each in areas]
        (area,), lot = chance.choices(areas, weights), chance.random()
        # Drawing lots by name keeps most of a walk as it was when a control is added or moved.
        return min(
            (each for each in controls if each.area == area),
            key=lambda each: self._counts[each.kind] + 2 * Random(f"{lot} {each.name}").random(),
        )
