"""The printable lesson handout, with blanks to fill in or with the results of its experiments."""

from __future__ import annotations

from playwright.sync_api import Page, expect


def test_what_the_experiments_show_takes_the_place_of_the_blanks(page: Page) -> None:
    """The printed handout shows results instead of blanks while *Include answers and results* is ticked."""
    page.goto("/lessons/sample/print")
    blanks = page.locator(".blank-line").locator("visible=true")
    shown = page.locator(".answer").locator("visible=true")
    expect(blanks).to_have_count(page.locator(".blank-line").count())
    expect(page.locator(".answer")).to_have_count(0)
    tick = page.get_by_role("checkbox", name="Include answers and results")
    tick.check()
    expect(shown.first).to_be_visible()
    page.emulate_media(media="print")
    expect(blanks).to_have_count(0)
    for run in page.locator(".sheet-run").all():
        expect(run.locator(".answer p")).not_to_have_count(0)
    page.emulate_media(media="screen")
    tick.uncheck()
    expect(shown).to_have_count(0)
    expect(blanks.first).to_be_visible()


def test_a_handout_that_could_not_be_fetched_says_so(page: Page) -> None:
    """If the results can't be loaded, the handout says so and keeps its explanations and blanks."""
    page.add_init_script("window.fetch = () => Promise.reject(new TypeError('away'))")
    page.goto("/lessons/sample/print")
    page.get_by_role("checkbox", name="Include answers and results").check()
    expect(page.get_by_text("Couldn’t load the results")).to_be_visible()
    expect(page.locator(".explain").first).to_be_visible()
    expect(page.locator(".blank-line").first).to_be_visible()


def test_paper_has_dark_ink_and_the_answer_to_a_choice_of_settings(page: Page) -> None:
    """A dark screen prints like a light one, and the key marks the setting that does what's asked."""
    page.goto("/lessons/partitions/print?answers")
    ink = page.locator(".lead").evaluate("(lead) => getComputedStyle(lead).color")
    page.emulate_media(media="print", color_scheme="dark")
    expect(page.locator(".lead")).to_have_css("color", ink)
    choice = page.locator(".sheet-question", has=page.locator(".ask"))
    expect(choice.locator("li.right")).to_have_count(1)
    expect(choice.locator(".answer p")).to_have_count(choice.locator("li").count())
