"""Each kind of page draws what's on record in `tests/gallery/references/`."""

from __future__ import annotations

import shutil
from time import monotonic

import pytest
from playwright.sync_api import expect

from tests.gallery.comparing import differences
from tests.gallery.sheets import FOLDER, save_screenshot, save_sheets
from tests.gallery.states import REFERENCES, STATES, WINDOWS
from tests.support.browser.learner import LONG_MS
from tests.support.browser.visitor import PATIENCE_MS, Visitor, until

pytestmark = pytest.mark.smoke

REST_SECONDS = 1.5
"""How long a new picture must stay the same before it's put on record."""


@pytest.fixture(scope="session")
def changed(pytestconfig):
    """Collect the screenshots of the pictures that differ, and leave contact sheets of them."""
    worker = getattr(pytestconfig, "workerinput", {}).get("workerid")
    folder = FOLDER / (f"changed-{worker}" if worker else "changed")
    shutil.rmtree(folder, ignore_errors=True)
    yield folder
    sheets = save_sheets(sorted(folder.glob("*.png"), key=lambda path: ("phone" in path.name, path)), folder)
    with pytestconfig.pluginmanager.getplugin("capturemanager").global_and_fixture_disabled():
        for sheet in sheets:
            print(f"\nLook at the pictures that changed: {sheet}")


def await_drawing(visitor, state, expected, rest_seconds):
    """Return the picture once it's as expected, or has rested as something else."""
    drawn, changed_at = None, monotonic()

    def is_expected_or_at_rest():
        nonlocal drawn, changed_at
        before = drawn
        drawn = visitor.page.evaluate("(selector) => describeDiagrams(selector)", state.diagrams)
        if drawn != before or visitor.wire.unanswered:
            changed_at = monotonic()
        return (drawn and not differences(expected, drawn)) or monotonic() - changed_at > rest_seconds

    until(visitor.page, is_expected_or_at_rest, 3 * PATIENCE_MS)
    return drawn


def use_window(page, window):
    width, height, theme = WINDOWS[window]
    page.set_viewport_size({"width": width, "height": height})
    page.emulate_media(color_scheme=theme)


@pytest.mark.parametrize("name", STATES)
def test_the_picture_is_as_on_record(make_context, pytestconfig, changed, name):
    state, is_rewriting = STATES[name], pytestconfig.getoption("--rewrite")
    page = make_context(
        locale="en-US", reduced_motion="reduce" if state.is_calm else "no-preference"
    ).new_page()
    visitor = Visitor(page)
    page.add_init_script(path=REFERENCES.with_name("drawing.js"))
    use_window(page, state.windows[0])
    page.request.get("/stop-clock")
    page.goto(state.address)
    if state.act:
        state.act(visitor)
    expect(page.locator(state.diagrams).locator(f"{state.ready}:visible").first).to_be_visible(
        timeout=LONG_MS
    )
    visitor.settle()
    faults = []
    for window in state.windows:
        use_window(page, window)
        reference = REFERENCES / f"{name}-{window}.txt"
        expected = reference.read_text("utf-8").splitlines() if reference.exists() else []
        # Only the first failure needs the patience that rules out a slow machine.
        rest_seconds = REST_SECONDS if is_rewriting or changed.exists() else PATIENCE_MS / 1000
        drawn = await_drawing(visitor, state, expected, rest_seconds)
        assert drawn, f"There's no diagram on the {window}."
        if found := differences(expected, drawn):
            page.locator(f"{state.diagrams}:visible").first.scroll_into_view_if_needed()
            picture = save_screenshot(page, changed / f"{reference.stem}.png")
            if is_rewriting:
                reference.write_text("\n".join(drawn) + "\n", "utf-8")
            else:
                picture.with_suffix(".txt").write_text("\n".join(found) + "\n", "utf-8")
                faults += [f"{len(found)} lines differ. Look at {picture}", *found[:6], *found[6:][-6:]]
    if faults:
        pytest.fail("\n".join([*faults, "If you meant this, run this file with --rewrite."]), pytrace=False)
