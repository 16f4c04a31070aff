"""The main button teaches: a learner who never scrolls, writes or drags still meets every explanation."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import MakeContext
from tests.gallery.tours import await_result
from tests.support import tiers
from tests.support.browser.learner import LESSONS, LONG_MS, Learner
from tests.support.browser.student import PRESSES_MAX, WINDOWS, expect_in_sight, press

LOOK_AND_PRESS = """async () => {
  for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
  if (document.querySelector('[data-film], [data-opening], #lesson [aria-busy]')) return {};
  const step = document.querySelector('.step:not([hidden])');
  const unread = [...step.querySelectorAll('.explain, .strong-answer p, .drag-why')].filter((part) => {
    const range = new Range();
    range.selectNodeContents(part);
    const lines = [...range.getClientRects()].filter(({ width, height }) => width > 9 && height < 30);
    part.seen ??= new Set();
    lines.forEach(({ x, y, width, height }, line) => {
      if (part.contains(document.elementFromPoint(x + width / 2, y + height / 2))) part.seen.add(line);
    });
    return lines.length === 0 || part.seen.size < lines.length;
  });
  const first = (selector) => [...lesson.querySelectorAll(selector)].find((each) => each.checkVisibility());
  const { right, bottom } = document.getElementById('lesson-foot').getBoundingClientRect();
  const main = document.elementFromPoint(right - 50, bottom - 30).closest('button:enabled:not([aria-disabled=true])');
  // Without a main button, the step is waiting for a choice.
  const target = main ?? first('.tries li:not(.held, .broken) .try-it') ??
    first('.question:is([data-result=wrong], :not(:has(:checked))) input:enabled:not([data-tried])');
  const leaves = main?.textContent === (main?.dataset.onward ?? null);
  const ends = leaves && !step.nextElementSibling.matches('.step');
  target?.setAttribute('data-tried', '');
  if (!ends) target?.click();
  return { ends, leaves, step: step.dataset.step, missed: leaves ? unread.map((each) => each.outerHTML) : [] };
}"""
"""Notes which lines of the explanations are in sight, and presses whatever is at the footer's right end."""


@pytest.mark.parametrize("lesson", tiers.cases(LESSONS, in_full=["what-ok-promises", "failover"]))
def test_it_meets_every_explanation(make_context: MakeContext, lesson: str) -> None:
    """A phone has the least room. A task's goals are in sight there too, with its buttons."""
    page = make_context(viewport=WINDOWS["phone"]).new_page()
    learner = Learner(page).open(f"/lessons/{lesson}")
    for _ in range(PRESSES_MAX):
        await_result(learner.visitor)
        expect(learner.step.locator(".drag-says", has_text="…")).to_have_count(0, timeout=LONG_MS)
        if page.locator("body[data-hands-on]:not([data-acting])").count():
            for part in page.locator(":is(.todo li, #verbs [data-verb]):visible").all():
                expect_in_sight(part)
        found = page.evaluate(LOOK_AND_PRESS)
        assert not found.get("missed"), found["step"]
        if found.get("ends"):
            expect(page.locator("#finish")).to_be_visible()
            return
    pytest.fail(f"the main button doesn't get past {page.url}")


def test_it_keeps_what_the_learner_wrote(page: Page) -> None:
    learner = predicted(page)
    learner.step.locator("textarea").fill("<b>Late</b>")
    learner.press(page.locator("#go-on"))
    expect(learner.step.locator(".own-answer p")).to_have_text("<b>Late</b>")
    expect_in_sight(learner.step.locator(".strong-answer p"))
    expect(page.locator("#go-on")).to_be_focused()


def test_a_film_steps_back_and_replays(page: Page) -> None:
    """Afterwards, the run is where it ended."""
    learner, clock = predicted(page), page.locator("#time")
    times = [clock.text_content()]
    for _ in range(2):
        press(page.locator("#film-back"))
        expect(clock).not_to_have_text(times[-1])
        times.append(clock.text_content())
    assert times == sorted(times, key=lambda text: -float(text.split()[0]))
    press(page.locator("#film-replay"))
    await_result(learner.visitor)
    expect(clock).to_have_text(times[0])
    expect(learner.step.locator(".outcome")).to_be_visible()


def test_a_press_is_pending_until_its_step_is_there(page: Page) -> None:
    Learner(page).open("/lessons/lost-after-ok?step=bet").visitor.settle()
    seen = page.locator("#go-back").evaluate("""async (button) => {
      button.click();
      await new Promise((changed) => new MutationObserver(changed).observe(button, { attributeFilter: ['aria-busy'] }));
      const wasBusy = button.ariaBusy;
      while (button.ariaBusy) await new Promise(requestAnimationFrame);
      await new Promise(requestAnimationFrame);
      return [wasBusy, location.search];
    }""")
    assert seen == ["true", "?step=orders"]


def predicted(page: Page) -> Learner:
    learner = Learner(page).open("/lessons/lag?step=instant")
    learner.answer(learner.step.locator(".predict"))
    learner.run(learner.step.locator(".experiment"))
    await_result(learner.visitor)
    return learner
