"""A lecturer's own PDF in the editor, on the wall, on the console and on the handout."""

from __future__ import annotations

import hashlib
import io
import json
import re
from pathlib import Path

import pytest
from PIL import Image
from playwright.sync_api import Page, expect

from tests.browser.conftest import MakeContext
from tests.support.browser import sight
from tests.support.browser.editor import add, press, rows, start
from tests.support.browser.pdfs import (
    LOCK,
    LONG_MS,
    choose,
    click_on,
    expect_page,
    numbered,
    open_pdf,
    written,
)
from tests.support.browser.visitor import agree
from tests.support.serving import Server

TALK = numbered(4)
DIGEST = hashlib.sha256(TALK).hexdigest()[:16]
VIOLATIONS = "axe.run().then((found) => found.violations.map((each) => [each.id, each.nodes[0].html]))"
JAPANESE = """/Subtype /Type0 /BaseFont /HeiseiMin-W3 /Encoding /90ms-RKSJ-H /DescendantFonts [<<
  /Type /Font /Subtype /CIDFontType0 /BaseFont /HeiseiMin-W3
  /CIDSystemInfo << /Registry (Adobe) /Ordering (Japan1) /Supplement 2 >>
  /FontDescriptor << /Type /FontDescriptor /FontName /HeiseiMin-W3 /Flags 6 >> >>]"""
DARK_SHARE = """(picture) => {
  const copy = new OffscreenCanvas(640, 360).getContext('2d');
  copy.drawImage(picture, 0, 0, 640, 360);
  const { data } = copy.getImageData(0, 0, 640, 360);
  return data.filter((value, at) => at % 4 === 0 && value < 100).length / (data.length / 4);
}"""


def open_order(page: Page) -> None:
    """Open a running order from another computer, without its PDF."""
    text = json.dumps({"order": [{"pdf": "talk.pdf", "digest": DIGEST, "pages": "3-4"}]}).encode()
    page.goto("/teach/new")
    page.locator("#open").set_input_files({"name": "a.json", "mimeType": "text/plain", "buffer": text})
    expect(page.get_by_role("region", name="Missing PDF")).to_contain_text("This lecture shows talk.pdf")


def test_teach_makes_a_lecture_of_a_pdf_and_a_figure_goes_between_its_pages(page: Page) -> None:
    page.goto("/teach")
    with page.expect_file_chooser() as choosing:
        press(page, "Open your PDF")
    choosing.value.set_files({"name": "talk.pdf", "mimeType": "application/pdf", "buffer": TALK})
    expect(page.locator("#entries > li")).to_have_count(1, timeout=LONG_MS)
    page.goto("/teach")
    page.locator("#standard-fencing summary").click()
    page.locator("#standard-fencing").get_by_role("link", name="Add to my lecture").click()
    page.get_by_role("radio", name="Page 1 Slide 1").check()
    press(page, "Add the figure here")
    expect(page.locator("#entries .entry-title")).to_contain_text(["talk", "Fencing", "talk"])


def test_an_item_goes_between_two_pages_and_the_file_is_never_sent(page: Page) -> None:
    sent: list[bytes] = []
    page.on("request", lambda request: sent.append(request.post_data_buffer or b""))
    page.goto("/teach/new")
    assert page.evaluate("performance.getEntries().filter(({ name }) => name.includes('vendor/pdf'))") == []
    open_pdf(page, TALK)
    page.get_by_role("radio", name="Page 1 Slide 1").check()
    add(page, "end")
    titles = ["talk.pdf, page 1", "The end", "talk.pdf, pages 2–4"]
    expect(page.locator("#entries .entry-title")).to_have_text(titles)
    start(page)
    expect_page(page.locator("#wall"), 1)
    expect(page.locator("#spoken")).to_have_text("Page 1 Slide 1")
    expect(page.locator("#spoken")).to_have_attribute("lang", "en-GB")
    click_on(page)
    expect(page.locator(".wall-pdf")).to_be_hidden()
    click_on(page)
    expect_page(page.locator("#wall"), 2)
    assert DIGEST.encode() in b"".join(sent)
    assert b"Slide" not in b"".join(sent)


def test_a_bad_file_gets_a_sentence_and_loses_nothing(page: Page, tmp_path: Path) -> None:
    page.goto("/teach/new")
    open_pdf(page, TALK)
    damaged = "is damaged, or isn’t a PDF."
    for number, (content, says) in enumerate(
        [
            (b"", damaged),
            (b"PK\x03\x04 a presentation", damaged),
            (TALK[: len(TALK) // 3], damaged),
            (written([]), damaged),
            (numbered(2, trailer=LOCK), "is locked with a password."),
            (written([""] * 1001), "has more than 1,000 pages."),
        ]
    ):
        choose(page, "Open a PDF", content, f"<b>{number}.pdf")
        expect(page.locator("#says")).to_contain_text(f"<b>{number}.pdf {says}", timeout=LONG_MS)
    with (tmp_path / "huge.pdf").open("wb") as huge:
        huge.truncate(200 * 2**20 + 1)
    with page.expect_file_chooser() as chooser:
        press(page, "Open a PDF")
    chooser.value.set_files(huge.name)
    expect(page.locator("#says")).to_contain_text("huge.pdf is larger than 200 MiB.")
    page.reload()
    expect(page.locator("#entries .entry-title")).to_have_text(["talk.pdf, pages 1–4"])
    expect(page.locator("#stored-pdfs li")).to_have_count(1)
    expect(page.get_by_role("img", name="Slide 2")).to_be_visible()


def test_another_browser_asks_for_the_file_and_notices_a_different_one(page: Page, axe: str) -> None:
    open_order(page)
    start(page)
    wall = page.locator("#wall")
    expect(wall.locator(".wall-pdf")).to_have_text("This browser doesn’t have talk.pdf.")
    page.evaluate(axe)
    assert page.evaluate(VIOLATIONS) == []
    with page.expect_popup() as popup:
        page.keyboard.press("n")
    console = popup.value
    asks = console.get_by_role("region", name="Missing PDF")
    choose(console, "Choose the file", numbered(3, "Draft"))
    expect(asks).to_contain_text("This talk.pdf is a different file from the one that the lecture was made")
    expect(wall.locator("canvas")).to_be_hidden()
    choose(console, "Choose the file", TALK, "renamed.pdf")
    expect(asks).to_be_hidden()
    expect(page.get_by_role("region", name="Missing PDF")).to_be_hidden()
    expect_page(wall, 3)
    expect_page(console.locator("#preview-now"), 3)
    expect_page(console.locator("#preview-next"), 4)
    console.keyboard.press("PageDown")
    expect(console.locator("#spoken")).to_contain_text("Slide 4")
    editor = page.context.new_page()
    editor.goto("/teach/new")
    press(editor, "Remove")
    press(editor, "Remove renamed.pdf from this browser")
    agree(editor)
    choose(page, "Choose the file", numbered(3, "Draft"), "draft.pdf")
    press(page, "Use it anyway")
    expect(wall.locator(".wall-pdf")).to_have_text("talk.pdf has no page 4.")
    click_on(page, "PageUp")
    page.reload()
    expect_page(wall, 3, "Draft")


def test_a_corrected_file_replaces_the_old_one_on_a_phone(page: Page, axe: str) -> None:
    page.set_viewport_size({"width": 390, "height": 800})
    open_order(page)
    choose(page, "Choose the file", TALK)
    page.get_by_role("radio", name="Page 3").focus()
    page.keyboard.press("ArrowRight")
    expect(page.locator("#add-place")).to_have_text("Add after page 4:")
    expect_page(page.locator("#slide"), 4)
    expect(page.get_by_role("button", name="Choose the file")).to_have_count(0)  # The stored file is read.
    page.evaluate(axe)
    assert page.evaluate(VIOLATIONS) == sight.lost_in_forced_colors(page) == []
    assert page.evaluate("document.documentElement.scrollWidth") <= 390
    page.get_by_label("From page").fill("2")
    page.keyboard.press("Tab")
    expect(page.locator("#entries .entry-title")).to_have_text(["talk.pdf, pages 2–4"])
    choose(page, "Replace the file", numbered(5, "Final"), "final.pdf")
    expect(page.locator("#entries .entry-title")).to_have_text(["final.pdf, pages 2–5"])
    press(page, "Undo")
    page.get_by_role("radio").first.focus()
    expect(page.get_by_role("img", name="Slide 2")).to_be_visible()
    page.get_by_role("radio", name="Page 2").check()
    press(page, "Split after this page")
    expect(rows(page)).to_contain_text(["talk.pdf, page 2", "talk.pdf, pages 3–4"])


def test_a_handout_has_the_pages_or_asks_for_them(page: Page) -> None:
    open_order(page)
    press(page, "Handout")
    expect(page.locator(".sheet-pdf")).to_have_text("This browser doesn’t have talk.pdf.")
    choose(page, "Choose the file", TALK)
    expect(page.locator(".sheet-pdf img")).to_have_count(2)
    assert [each.get_attribute("alt") for each in page.locator(".sheet-pdf img").all()] == [
        "Slide 3",
        "Slide 4",
    ]


def test_plain_http_gives_the_same_digest(make_context: MakeContext, server: Server) -> None:
    """It has no `crypto.subtle`. A context of its own, because the watcher takes this name for another host."""
    browser = make_context().browser
    assert browser is not None
    with browser.new_context() as context:
        page = context.new_page()
        page.goto(server.url.replace("127.0.0.1", "campus.test") + "teach/new")
        assert page.evaluate("crypto.subtle") is None
        open_pdf(page, TALK)
        assert DIGEST in page.evaluate("Object.values(localStorage).join()")


def test_without_storage_each_page_asks_for_the_file(page: Page) -> None:
    page.add_init_script(
        "IDBObjectStore.prototype.put = function () { this.transaction.abort(); return {}; }"
    )
    page.goto("/teach/new")
    open_pdf(page, TALK)
    expect(page.locator("#says")).to_contain_text("This browser can’t store it")
    start(page)
    page.wait_for_url("**/hall/*")
    choose(page, "Choose the file", TALK)
    expect_page(page.locator("#wall"), 1)


def scanned(mode: str) -> bytes:
    """Return a page whose left half is black. Pillow packs `RGBA` as JPEG 2000, and `1` as a fax."""
    picture, file = Image.new(mode, (320, 180), "white"), io.BytesIO()
    picture.paste("black", (0, 0, 160, 180))
    picture.save(file, "PDF")
    return file.getvalue()


def one_line(text: str, font: str) -> bytes:
    return written([f"BT /F 200 Tf 60 100 Td {text} Tj ET"], font)


@pytest.mark.parametrize(
    ("content", "words", "dark_share_min"),
    [
        pytest.param(one_line("(4)", "/Subtype /Type1 /BaseFont /ZapfDingbats"), "4", 0.01, id="dingbats"),
        pytest.param(one_line("(ab)", "/Subtype /Type1 /BaseFont /Symbol"), "αβ", 0.01, id="symbol"),
        pytest.param(one_line("(ab)", "/Subtype /TrueType /BaseFont /Unheard"), "ab", 0.01, id="unknown"),
        pytest.param(one_line("<93FA967B>", JAPANESE), "日本", 0, id="japanese"),
        pytest.param(scanned("RGBA"), "This page has no text.", 0.45, id="jpeg-2000"),
        pytest.param(scanned("1"), "This page has no text.", 0.45, id="fax"),
    ],
)
def test_missing_fonts_and_rare_pictures_are_drawn(
    page: Page, content: bytes, words: str, dark_share_min: float
) -> None:
    """The watcher fails it if the policy blocks anything, or a file is missing."""
    page.goto("/teach/new")
    open_pdf(page, content)
    start(page)
    expect(page.locator(".wall-pdf p")).to_have_text(words, timeout=LONG_MS)
    assert dark_share_min <= page.locator(".wall canvas").evaluate(DARK_SHARE) < 0.55


@pytest.mark.parametrize("mode", ["RGBA", "1"])
def test_rare_pictures_need_no_download_once_the_reader_is_there(page: Page, mode: str) -> None:
    page.goto("/teach/new")
    open_pdf(page, numbered(1))
    page.context.route("**/decoders/*", lambda route: route.fulfill(content_type="text/javascript"))
    open_pdf(page, scanned(mode), "scan.pdf")
    picture = page.locator(".pdf-thumbnail img")
    expect(picture).to_have_attribute("src", re.compile("^data:"), timeout=LONG_MS)
    picture.evaluate("(image) => image.decode()")
    assert 0.45 < picture.evaluate(DARK_SHARE) < 0.55


def test_a_page_is_drawn_again_when_its_missing_encoding_arrives(page: Page) -> None:
    page.context.route("**/cmaps/*", lambda route: route.fulfill(body="Blocked", content_type="text/html"))
    page.goto("/teach/new")
    open_pdf(page, one_line("<93FA967B>", JAPANESE))
    start(page)
    expect(page.locator(".wall-pdf p")).to_have_text("This page has no text.", timeout=LONG_MS)
    page.context.unroute("**/cmaps/*")
    expect(page.locator(".wall-pdf p")).to_have_text("日本", timeout=LONG_MS)


def test_a_zoomed_window_has_room_for_the_bar_and_the_pages(page: Page) -> None:
    page.set_viewport_size({"width": 320, "height": 256})
    open_order(page)
    assert sight.cramped(page) == sight.covered_stops(page) == []
    start(page)
    expect(page.locator(".wall-pdf")).to_be_visible()
    page.goto(f"{page.url}/console")
    expect(page.get_by_role("region", name="Missing PDF")).to_be_visible()
    assert sight.cramped(page) == sight.covered_stops(page) == []
    press(page, "Not now")
    expect(page.get_by_role("region", name="Missing PDF")).to_be_hidden()
