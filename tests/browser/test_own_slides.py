"""A lecturer's own slides, polls and pictures, from the editor to the wall: on a server, and from plain files."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, expect

from server.hosts.web.site.command import site_files
from tests.browser.conftest import MakeContext
from tests.support import small_lesson
from tests.support.browser.editor import add, drawn, open_file, press, start, titles
from tests.support.browser.hall import PHONE, Phone
from tests.support.browser.learner import LONG_MS
from tests.support.browser.site import hosted
from tests.support.browser.wall import Projector
from tests.support.images import png, showing, with_images
from tests.support.serving import Server

WIDE, TALL = "![A wide box](pictures/red.svg)", "![A tall box](pictures/tall.png)"
FULL = [
    "# A title alone",
    f"# {'A long title ' * 12}\n" + "- A point that is long enough to fill most of a line on the wall\n" * 16,
    "## Head\n\nText.\n\n" * 12,
    "# Code\n```\n" + "SELECT 'it''s' FROM a_table WHERE a_column > 100 AND another < 200;\n" * 16 + "```",
    "# Table\n| a | b | c |\n|-|-:|-|\n" + "| some words | 1,000 | a few more words |\n" * 15,
    f"# Wide\n{WIDE}\n\nOne line.",
    f"# Tall\n{TALL} {WIDE}\n\n" + "- A point beside it, in two lines or so, which is a lot\n" * 7,
    "word " * 300,
    "w" * 400,
]


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a lessons folder with pictures, and a lesson that shows one."""
    path = with_images(tmp_path_factory.mktemp("lessons"))
    (path / "pictures/tall.png").write_bytes(png(30, 90))
    (path / "beside.png").write_bytes(png())
    (path / "private.png").write_bytes(png())
    small_lesson.library(path, showing("![A box](beside.png)"))
    return path


@pytest.fixture(scope="module")
def server(folder: Path) -> Iterator[Server]:
    with Server(program=("-m", "tests.support.browser.pausable"), flags=("--lessons", str(folder))) as own:
        yield own


def expect_loaded(image: Locator) -> None:
    """Wait until an image is in view, and check that the browser could read it."""
    expect(image).to_be_visible(timeout=LONG_MS)
    image.evaluate("(image) => image.decode()")


def write_lecture(page: Page) -> None:
    """Write a slide with a picture and a poll in the editor, and check their previews."""
    press(page, "Slide")
    expect(page.get_by_label("The slide, in Markdown")).to_be_focused(timeout=LONG_MS)
    page.keyboard.insert_text("# <i>Mine</i>\n\n![](pictures/gone.png)")
    problem = page.locator("#item-warnings")
    expect(problem).to_contain_text("Couldn't find the picture pictures/gone.png", timeout=LONG_MS)
    page.get_by_label("The slide, in Markdown").fill("# <i>Mine</i>")
    page.get_by_label("A picture").select_option("pictures/a b.png")
    press(page, "Insert it")
    page.keyboard.insert_text("A box")
    expect_loaded(page.locator("#slide img[alt='A box']"))
    expect(problem).to_be_empty()
    press(page, "Poll")
    expect(page.get_by_label("The question")).to_be_focused()
    page.keyboard.insert_text("How many?")
    page.get_by_label("The right answer").select_option("No")
    page.get_by_label("The options").fill("Yes\nTwo")
    page.get_by_label("Why it’s right").fill("Three are left.")
    page.reload()
    expect(titles(page)).to_have_text(["<i>Mine</i>", "How many?"], timeout=LONG_MS)
    drawn(page)
    press(page, "Next slide")
    expect(page.locator("#slide [data-mark=right]")).to_contain_text("Two")


def expect_no_script(page: Page, address: str) -> None:
    """Open an SVG in a tab of its own."""
    page.goto(address)
    assert page.evaluate("[document.documentElement.localName, window.ran]") == ["svg", None]


def test_a_slide_and_a_poll_go_from_the_editor_to_the_hall(page: Page, make_context: MakeContext) -> None:
    page.goto("/teach/new")
    write_lecture(page)
    start(page)
    expect(page.locator(".wall-title")).to_have_text("<i>Mine</i>")
    wall = Projector(page, page.url)
    expect_loaded(page.get_by_role("img", name="A box"))
    expect(page.locator("#spoken")).to_contain_text("A box")
    wall.press()
    phone = Phone(make_context(**PHONE), page.locator("body").get_attribute("data-hall") or "")
    phone.vote(1)
    wall.press()
    wall.press()
    expect(phone.main).to_contain_text("Not quite.")
    expect(phone.main).to_contain_text("Three are left.")


def test_full_slides_fit_the_wall(page: Page) -> None:
    page.goto("/teach/new")
    poll = {"poll": "Which one? " * 36, "options": [f"{each} " + "word " * 18 for each in range(6)]}
    open_file(page, json.dumps({"order": [*({"slide": each} for each in FULL), poll]}).encode())
    expect(titles(page)).to_have_count(len(FULL) + 1)
    start(page)
    expect(page.locator(".wall-title")).to_have_text("A title alone")
    wall, faults = Projector(page, page.url), []
    while wall.position != "ignored":
        faults += [f"{wall.position} {each}" for each in wall.faults()]
        wall.press()
    assert faults == []


def test_the_next_picture_is_shown_without_the_server(page: Page) -> None:
    page.goto("/teach/new")
    open_file(page, json.dumps({"order": [{"slide": "# First"}, {"slide": TALL}]}).encode())
    expect(titles(page)).to_have_count(2)
    start(page)
    page.wait_for_function("() => performance.getEntries().some(({ name }) => name.endsWith('tall.png'))")
    page.route("**/images/**", lambda route: route.fulfill(body="Not an image"))
    page.keyboard.press("PageDown")
    expect(page.get_by_role("img", name="A tall box")).to_have_js_property("naturalHeight", 90)


def test_an_svg_keeps_its_styles_and_runs_no_script(page: Page) -> None:
    page.goto("/lessons")
    pixel = page.evaluate("""async () => {
      const image = Object.assign(new Image(), { src: "/images/pictures/red.svg" });
      await image.decode();
      const paper = new OffscreenCanvas(30, 10).getContext("2d");
      paper.drawImage(image, 0, 0, 30, 10);
      return [...paper.getImageData(1, 1, 1, 1).data];
    }""")
    assert pixel == [255, 0, 0, 255]
    expect_no_script(page, "/images/pictures/red.svg")


def test_the_open_editor_is_accessible_on_a_phone(page: Page, axe: str) -> None:
    page.set_viewport_size({"width": 390, "height": 800})
    page.goto("/teach/new")
    for kind in ("slide", "poll"):
        add(page, kind)
    expect(page.locator("#slide .wall-title")).to_have_text("What do you think?")
    assert page.evaluate("document.documentElement.scrollWidth") <= 390
    page.evaluate(axe)
    assert page.evaluate("axe.run().then((found) => found.violations.map((each) => each.id))") == []


def test_plain_files_have_them_too(page: Page, folder: Path, tmp_path: Path) -> None:
    wanted = {"teach/new", "teach/new/print", "wall", "lessons/small", "lessons/small/print"}
    files = site_files([folder], wanted.__contains__)
    assert "images/private.png" not in files
    browser = page.context.browser
    assert browser is not None
    with hosted(files, tmp_path) as host, browser.new_context(base_url=host.url) as context:
        page = context.new_page()
        for address in ("lessons/small.html?step=bet", "lessons/small/print.html"):
            page.goto(address)
            expect_loaded(page.get_by_role("img", name="A box"))
        page.goto("teach/new.html")
        write_lecture(page)
        press(page, "Handout")
        expect_loaded(page.locator(".handout img"))
        page.goto("teach/new.html")
        start(page)
        expect_loaded(page.locator(".projector img[alt='A box']"))
        page.keyboard.press("PageDown")
        expect(page.locator(".wall-foot")).to_contain_text("Hold up one or two fingers.")
        expect_no_script(page, "images/pictures/red.svg")
