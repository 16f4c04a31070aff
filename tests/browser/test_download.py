"""Downloaded slides and animations show what the projector shows."""

from __future__ import annotations

import base64
import io
import json
import re
from itertools import pairwise
from pathlib import Path
from typing import Any

import pytest
from PIL import Image, ImageChops
from playwright.sync_api import Browser, Page, expect
from pptx import Presentation
from pptx.enum.text import PP_ALIGN
from pypdf import PdfReader

from server.hosts.web.site.command import site_files
from tests.browser.conftest import MakeContext, slow_down
from tests.support.browser.downloads import (
    alt_of,
    bookmarks_in,
    frames_in,
    image_of,
    pages_in,
    pdf_alts,
    saved,
    slides_in,
    squeezed,
)
from tests.support.browser.editor import drawn, open_file, press, rows, titles
from tests.support.browser.learner import LONG_MS
from tests.support.browser.pacing import SEEN, new_context
from tests.support.browser.pdfs import numbered, open_pdf
from tests.support.browser.sharing import dialog
from tests.support.browser.site import hosted
from tests.support.browser.visitor import Visitor
from tests.support.browser.wall import Projector
from tests.support.images import with_images
from tests.support.serving import Server

WHITE = (255, 255, 255)
AWKWARD = '<b>&"it\'s" ]]> 😀 漢字 čas'
SHOWN = """() => {
  const texts = (selector) => [...document.querySelectorAll(`.wall ${selector}`)]
    .filter((each) => each.checkVisibility()).map((each) => each.textContent);
  return { title: texts(".wall-title").join(""), hasPicture: texts(".wall-picture").length > 0,
    words: texts(":is(.wall-premise, .wall-kicker, .wall-text, .wall-option-text, .with-advice .advice)"),
    hasAdvice: texts(".with-advice").length > 0 };
}"""
NOTES = "() => [...document.querySelectorAll('#notes h2 ~ p')].map((each) => each.textContent)"


def offer_figure(page: Page, name: str, teach: str = "/teach") -> None:
    page.goto(teach)
    page.locator(f"#standard-{name}").get_by_role("button", name="Download").click()


def projected(page: Page, address: str) -> list[dict[str, Any]]:
    """Press through a lecture, and return the words and the console's notes wherever it rests."""
    projector, shown = Projector(page, address), []
    console = page.context.new_page()
    console.goto(f"/hall/{page.locator('body').get_attribute('data-hall')}/console")
    while projector.position != "ignored":
        is_title = projector.data("kind") == "join" and not shown
        if is_title or projector.data("kind") not in ("run", "join", "playground"):
            slide = page.evaluate(SHOWN)
            if is_title:
                slide = {
                    "title": page.locator(".join-slide-title").inner_text(),
                    "words": [],
                    "hasPicture": False,
                }
                expect(console.locator("#next-says")).not_to_be_empty()  # It draws no join slide.
            else:
                drawn = console.locator(".wall").first
                expect(drawn).to_have_attribute("data-slide", projector.data("slide"))
            if not shown:  # This uncovers all notes. It's out of sight until there's something to hide.
                console.locator("#private").dispatch_event("click")
            shown.append(slide | {"notes": console.evaluate(NOTES)})
        projector.press()
    return shown


@pytest.mark.parametrize(
    "address",
    [
        pytest.param("play?scenario=standard-sync-and-async", marks=pytest.mark.smoke),
        "play?scenario=standard-mode-table",
        "lessons/sample",
        pytest.param("teach/replication-in-50-minutes", marks=pytest.mark.night),
    ],
)
def test_slides_have_the_projectors_words_and_notes(page: Page, address: str) -> None:
    shown = projected(page, f"/{address}{'&' if '?' in address else '?'}present")
    if "standard-" in address:
        offer_figure(page, address.partition("standard-")[2])
    else:
        page.goto("/teach")
        page.locator(".folded-materials > summary").first.click()
        page.locator(f'[data-downloads="{address}"]').click()
    slides = slides_in(saved(page, "PowerPoint"))
    assert [each.is_numbered for each in slides] == [False] + [True] * (len(slides) - 1)
    assert slides[0].placeholders == {"title": slides[0].words}
    assert not [one.notes for one, other in pairwise(slides) if one.notes and one.notes == other.notes]
    notes = squeezed("".join(each.notes for each in slides))
    if not address.startswith("teach/"):  # Only a lecture has a title on the projector too.
        del slides[0]
    for slide, wall in zip(slides, shown, strict=True):
        assert squeezed(slide.placeholders.get("title", "")) == squeezed(wall["title"])
        assert [each for each in wall["words"] if squeezed(each) not in squeezed(slide.words)] == []
        assert [each for each in wall["notes"] if squeezed(each) not in notes] == []
        assert slide.links == []  # Nobody else can reach this server.
        if wall["hasPicture"] and not wall["hasAdvice"]:
            picture, image = slide.pictures[0], image_of(slide.pictures[0])
            assert len(alt_of(picture)) > len("In the picture: ")
            assert re.fullmatch(r".*[^.]\.", alt_of(picture))
            assert image.width >= 280 * picture.width.inches
            assert image.getpixel((0, 0)) == WHITE
            assert len(image.getcolors()) > 10
    if address.endswith("mode-table"):
        (table,) = slides[-1].tables
        head, advice, first, *others = (
            [cell.text.split("\n")[0] for cell in row.cells] for row in table.rows
        )
        assert head == ["", "Async", "Quorum", "Sync"]
        assert advice[1].startswith("Choose it")
        assert first[:2] == ["Nothing fails", "0.2 s until the OK"]
        assert len(others) == 4
    elif "standard-" in address:
        assert (
            len({(each.left, each.top, each.width, each.height) for (each,) in (s.pictures for s in slides)})
            == 1
        )


def test_a_pdf_has_the_same_slides_as_text(page: Page) -> None:
    offer_figure(page, "lost-write")
    slides, pdf = slides_in(saved(page, "PowerPoint")), saved(page, "PDF")
    assert pdf_alts(pdf) == list(enumerate((alt_of(each.pictures[0]) for each in slides[1:]), 1))
    assert "lost" not in slides[0].words  # That's the answer to its question.
    for number, (slide, each) in enumerate(zip(slides, pages_in(pdf), strict=True), 1):
        assert [round(float(length) * 25.4 / 72) for length in each.mediabox[2:]] == [160, 90]
        assert sorted(squeezed(each.extract_text())) == sorted(
            squeezed(slide.words) + (str(number) if slide.is_numbered else "")
        )
        assert (
            "".join(note.get_object().get("/Contents", "") for note in each.get("/Annots", [])) == slide.notes
        )
    asked, answered = (
        next(at for at, each in enumerate(slides) if mark in each.words) for mark in ("1\t", "✓")
    )
    assert asked < answered
    assert "✓" not in slides[asked].words


def test_a_file_is_the_same_on_a_slow_dark_phone(page: Page, make_context: MakeContext) -> None:
    options = {"color_scheme": "dark", "reduced_motion": "reduce", "device_scale_factor": 2}
    phone = make_context(viewport={"width": 390, "height": 664}, **options).new_page()
    slow_down(phone, 2)
    films = []
    for each in (page, phone):
        offer_figure(each, "leader-and-followers")
        films.append(saved(each, "Animation (GIF)"))
    assert films[0] == films[1]
    frames = frames_in(films[0])
    assert len(frames) > 20
    assert all(image.getpixel((0, 0)) == WHITE for image, _ in frames)
    assert sum(length_ms > 1_000 for _, length_ms in frames) >= 4  # It rests on each sentence.
    assert frames[-1][1] > 5_000  # The closing paragraph takes longer to read than a caption.
    assert len(films[0]) <= 200 * sum(length_ms for _, length_ms in frames)


def test_on_plain_http_a_file_ends_with_its_animation_and_a_link(
    chromium: Browser, server: Server, axe: str
) -> None:
    root = server.url.replace("127.0.0.1", "campus.test")
    with new_context(chromium) as context:
        page = context.new_page()
        offer_figure(page, "sync-and-async", f"{root}teach")
        assert not page.evaluate("isSecureContext")
        page.get_by_label("End it with the animation").check()
        *stills, last = slides_in(saved(page, "PowerPoint"))
        assert len(frames_in(last.pictures[0].image.blob)) > 10
        assert not any(each.links for each in stills)
        assert last.links[0].startswith(f"{root}play?v=1")
        assert pages_in(saved(page, "PDF"))[-1]["/Annots"][-1].get_object()["/A"]["/URI"] == last.links[0]
        page.evaluate(axe)
        assert page.evaluate("axe.run(document.querySelector('dialog.download'))")["violations"] == []


def test_libraries_load_on_the_press_and_a_cancelled_file_is_not_saved(page: Page) -> None:
    fetched, downloads = list[str](), list[str]()
    page.on("request", lambda request: fetched.append(request.url))
    page.on("download", lambda download: downloads.append(download.suggested_filename))
    page.goto("/teach", wait_until="networkidle")
    assert not [each for each in fetched if re.search("export|gifenc|vendor/slides", each)]
    page.locator("#standard-election").get_by_role("button", name="Download").press("Enter")
    shown = page.locator("dialog.download")
    shown.get_by_role("button", name="Animation (GIF)").press("Enter")
    expect(shown.get_by_role("progressbar")).to_have_attribute("value", re.compile("0"), timeout=LONG_MS)
    page.keyboard.press("Enter")
    expect(shown.get_by_role("status")).to_have_text("Cancelled. Nothing was saved.")
    expect(page.locator(".hidden-wall")).to_have_count(0)
    assert not [each for each in fetched if "vendor/slides" in each]
    assert len(slides_in(saved(page, "PowerPoint"))) > 3
    assert downloads == ["follow-the-leader-leader-election.pptx"]


def test_a_draft_keeps_its_text_images_and_pages(chromium: Browser, tmp_path: Path) -> None:
    order = [
        {"show": "join"},
        {"slide": f"# {AWKWARD}\n\n3. *one* `<i>`\n4. two\n   - inside", "notes": f"{AWKWARD}\x01"},
        {"slide": "# Pictures\n\n![A red <box>](pictures/red.svg) ![Black](<pictures/a b.png>)"},
        {"slide": "# Table\n\nBefore\n\n| a | b |\n|---|--:|\n| 1 | |\n\n[After](https://a.test/b)"},
        {
            "poll": "Why " + "so very " * 18 + "long?",
            "options": [AWKWARD, "No"],
            "answer": "No",
            "why": "A ` stays.",
        },
        {"show": "playground"},
        {"pdf": "gone.pdf", "pages": "1-2", "digest": "0" * 16},
    ]
    with (
        Server(flags=("--lessons", str(with_images(tmp_path)))) as server,
        new_context(chromium, base_url=server.url) as context,
    ):
        page = context.new_page()
        page.goto("/teach/new")
        open_file(page, json.dumps({"title": AWKWARD, "order": order}, ensure_ascii=False).encode())
        expect(titles(page)).to_have_count(len(order))
        rows(page).last.click()
        open_pdf(page, numbered(2))
        press(page, "Download")
        content, pdf = saved(page, "PowerPoint"), saved(page, "PDF")
        expect(page.locator("dialog.download li")).to_contain_text(
            [
                "code for phones",
                "live playground",
                "doesn’t have gone.pdf",
                "talk.pdf are pictures",
                "typefaces lack",
            ]
        )
    title, text, pictures, table, ask, answer, *own = slides_in(content)
    assert title.placeholders == {"title": AWKWARD}
    assert text.placeholders["title"] == AWKWARD
    assert text.placeholders["text"].split() == ["one", "<i>", "two", "inside"]
    assert text.notes.endswith(f"{AWKWARD}\ufffd")
    assert [alt_of(each) for each in pictures.pictures] == ["A red <box>", "Black"]
    assert [image_of(each).getpixel((1, 1)) for each in pictures.pictures] == [(255, 0, 0), (0, 0, 0)]
    assert table.words.endswith("TableBeforeab1After")
    assert [cell.text_frame.paragraphs[0].alignment for cell in table.tables[0].rows[0].cells] == [
        PP_ALIGN.LEFT,
        PP_ALIGN.RIGHT,
    ]
    assert table.notes == "Links\nAfter: https://a.test/b"
    assert AWKWARD in ask.words
    assert "A ` stays." in answer.words
    assert "✓\tNo" in answer.words
    assert [alt_of(each.pictures[0]) for each in own] == ["Slide 1", "Slide 2"]
    assert len(pages_in(pdf)) == 8
    assert pdf_alts(pdf) == [(2, "A red <box>"), (2, "Black"), (6, "Slide 1"), (7, "Slide 2")]
    assert bookmarks_in(pdf)[:4] == [(0, AWKWARD), (1, AWKWARD), (2, "Pictures"), (3, "Table")]
    assert (PdfReader(io.BytesIO(pdf)).metadata or {})["/Title"] == AWKWARD
    assert AWKWARD in pages_in(pdf)[1]["/Annots"][0].get_object()["/Contents"]
    # In a literal string, pypdf keeps the byte 0x0D of "č", but other readers don't.
    assert re.findall(rb"/(?:Title|Contents) \(", pdf) == []


def test_a_long_run_says_which_part_its_animation_has(page: Page) -> None:
    writes = ";".join(f"{seconds}s:write+x+{seconds}" for seconds in range(10, 200, 10))
    visitor = Visitor(page).open(f"/play?v=1&do={writes}&end=200s&look=200s")
    expect(page.locator("#time")).to_have_text("200.00 s", timeout=LONG_MS)
    dialog(visitor).get_by_role("button", name="Animation (GIF)").click()
    shown = page.locator("dialog.download")
    expect(shown).to_contain_text(re.compile(r"the part from 1\d\d\.\d\d s to 200\.00 s"), timeout=LONG_MS)
    page.keyboard.press("Escape")
    expect(page.locator(".hidden-wall")).to_have_count(0)


@pytest.mark.parametrize("settings", ["nodes:3", "nodes:4,shards:2,replication-factor:3"])
def test_an_own_run_becomes_an_animation(page: Page, settings: str) -> None:
    visitor = Visitor(page).open(f"/play?v=1&set={settings}&do=100s:write+x+1&end=100300&look=100300")
    expect(page.locator("#time")).to_have_text("100.30 s", timeout=LONG_MS)
    frames = frames_in(saved(page, "Animation (GIF)", dialog(visitor)))
    assert 2_000 < sum(length_ms for _, length_ms in frames) < 15_000  # The long wait is cut.
    moves = [ImageChops.difference(one, other).getbbox() for (one, _), (other, _) in pairwise(frames)]
    assert sum(box is not None for box in moves) >= 5
    expect(page.locator("dialog.download li")).to_have_count(0)


WATCH = """() => {
  window.frames_ = new Map();
  setInterval(() => {
    const wall = document.querySelector(".hidden-wall")?.shadowRoot;
    const bar = document.querySelector("dialog.download progress");
    if (!wall || !bar.value) return;
    const shown = (selector) => [...wall.querySelectorAll(selector)].filter((each) => each.checkVisibility());
    const caption = wall.querySelector(".wall-caption");
    const beside = getComputedStyle(caption).opacity === "0" ? "" : caption.textContent;
    const text = (selector) => shown(selector).map((each) => each.textContent).join(" ");
    frames_.set(bar.value, { says: text(".wall-words"), drawn: text(".wall-picture text"), beside });
  });
}"""


def watched(visitor: Visitor) -> tuple[list[dict[str, str]], int]:
    """Make an animation. Return the texts of the frames between which the page ran, and the file's frames."""
    visitor.page.evaluate(WATCH)
    count = len(frames_in(saved(visitor.page, "Animation (GIF)", dialog(visitor))))
    return visitor.page.evaluate("[...frames_.values()]"), count


def test_an_animation_follows_its_run_into_traffic_and_lets_the_page_run(page: Page) -> None:
    commands = "1s:write+x+1;4s:set+capacity+20/s;4s:load+writes+8/s"
    visitor = Visitor(page).open(f"/play?v=1&do={commands}&end=10s&look=10s")
    expect(page.locator("#time")).to_have_text("10.00 s", timeout=LONG_MS)
    frames, count = watched(visitor)
    assert len(frames) > count / 2  # Otherwise, neither the progress bar nor Cancel would work.
    assert any("not yet" in each["drawn"] for each in frames)  # Until the traffic, the nodes show their logs.
    busy = [each["says"] for each in frames if "writes a second" in each["drawn"]]
    assert [each for each in busy if "x=1" in each] == []
    assert sum("All the writes get through" in each for each in busy) > 1  # The last still has it too.


@pytest.mark.parametrize("view", ["Cluster", "Space-time"])
def test_an_animation_leaves_out_the_opening_write(page: Page, view: str) -> None:
    visitor = Visitor(page).open("/play")
    expect(page.locator("#narration-text")).to_contain_text("is on all three nodes", timeout=LONG_MS)
    page.get_by_role("button", name="Write x=2").click()
    expect(page.locator("#narration-text")).to_contain_text("only A has it", timeout=LONG_MS)
    page.locator(".bar").get_by_text(view).click()
    says = " ".join(each["says"] + each["drawn"] for each in watched(visitor)[0])
    assert "A starts saving x=2" in says
    assert "A starts saving x=1" not in says


@pytest.mark.parametrize("settings", ["nodes:3", "nodes:4,shards:2,replication-factor:3"])
def test_an_animation_tells_a_sentence_in_one_place(page: Page, settings: str) -> None:
    """It stands in a bubble, and is gone with it. With shards, there are no bubbles."""
    visitor = Visitor(page).open(f"/play?v=1&set={settings}&do=1s:write+x+1&end=4s&look=4s")
    expect(page.locator("#time")).to_have_text("4.00 s", timeout=LONG_MS)
    frames = watched(visitor)[0]
    assert any("OK" in each["says"] for each in frames)
    assert any(each["beside"] for each in frames) == ("shards" in settings)


def test_a_change_of_mode_repeats_nothing_in_an_animation(page: Page) -> None:
    lengths_ms = []
    for start in ("set=replication:sync&do=", "do=100:set+replication+sync;"):
        visitor = Visitor(page).open(f"/play?v=1&{start}1s:write+x+1&end=4s&look=4s")
        expect(page.locator("#time")).to_have_text("4.00 s", timeout=LONG_MS)
        frames = frames_in(saved(page, "Animation (GIF)", dialog(visitor)))
        lengths_ms.append(sum(length_ms for _, length_ms in frames[:-1]))
    assert lengths_ms[1] < 1.5 * lengths_ms[0]


def test_a_static_site_makes_the_same_slides(chromium: Browser, page: Page, tmp_path: Path) -> None:
    offer_figure(page, "sync-and-async")
    served = slides_in(saved(page, "PowerPoint"))
    with (
        hosted(site_files([], wanted={"teach"}.__contains__), tmp_path) as host,
        new_context(chromium) as context,
    ):
        site = context.new_page()
        offer_figure(site, "sync-and-async", host.address("/teach"))
        slides = slides_in(saved(site, "PowerPoint"))
        assert len(pages_in(saved(site, "PDF"))) == len(slides)
        assert host.missed == []
    assert [(each.words, each.pictures[0].image.sha1) for each in slides[1:]] == [
        (each.words, each.pictures[0].image.sha1) for each in served[1:]
    ]


OPEN_WALL = """async () => {
  const { HiddenWall } = await import("/static/js/export/hidden-wall.js");
  await (window.hidden = new HiddenWall()).open();
  Object.assign(document.querySelector(".hidden-wall").style, { position: "fixed", top: 0, left: 0, zIndex: 99 });
}"""
COPY = """async (slide) => {
  const { canvasOf } = await import("/static/js/panels/sharing/snapshot.js");
  await hidden.show(slide, "gif");
  return (await canvasOf(hidden.copy(hidden.view.root), 1)).toDataURL().split(",")[1];
}"""


OPTIONS = """async (slide) => {
  const { textsOf } = await import("/static/js/export/texts.js");
  await hidden.show(slide, "powerpoint");
  return textsOf(hidden).filter(({ role }) => role === "option")
    .map(({ paragraphs }) => paragraphs.flatMap(({ runs }) => runs.map(({ text }) => text)).join(""));
}"""
LINK = """async (parts) => {
  const [{ addLink }, pages] = [await import("/static/js/export/pages.js"), [{}]];
  addLink(pages, parts);
  return pages[0].link.url;
}"""


def test_steps_to_put_in_order_keep_their_places(page: Page) -> None:
    page.goto("/teach/failover-in-20-minutes")
    page.evaluate(OPEN_WALL)
    answer = page.request.post("/teach/slides.json", data={"address": "play?scenario=standard-lost-write"})
    slide = next(each for each in answer.json()["parts"][0]["slides"] if each["answer"])
    slide["question"] |= {"options": ["Promote", "Fence"], "is_vote": False}
    slide["answer"]["right"] = [2, 1]
    assert page.evaluate(OPTIONS, slide) == ["1\tPromote (2nd)", "2\tFence (1st)"]


TABS = """async (slide) => {
  await hidden.show(slide, "pdf");
  const lines = hidden.copy(hidden.all("pre")[0]).querySelectorAll("text");
  return Object.fromEntries([...lines].map((each) => [each.textContent.trim(), Number(each.getAttribute("x"))]));
}"""


def test_code_keeps_its_tab_stops(page: Page) -> None:
    page.goto("/teach/failover-in-20-minutes")
    page.evaluate(OPEN_WALL)
    order = {"title": "Mine", "order": [{"slide": "```\na\tb\nccc\td\n```"}]}
    answer = page.request.post("/teach/slides.json", data={"order": json.dumps(order)})
    lefts = page.evaluate(TABS, answer.json()["parts"][0]["slides"][0])
    assert lefts["a"] < lefts["b"] == pytest.approx(lefts["d"], abs=1)


def test_a_picture_asks_only_for_our_own_typefaces(page: Page) -> None:
    """The reader of PDFs adds a document's typefaces to the page."""
    offer_figure(page, "lost-write")
    page.evaluate("document.fonts.add(new FontFace('g_d0_f1', 'local(Arial)'))")
    asked: list[str] = []
    page.on("request", lambda request: asked.append(request.url.rpartition("/")[2]))
    saved(page, "PNG")
    assert {each.partition("?")[0] for each in asked if ".woff2" in each} == {
        "inter.woff2",
        "jetbrains-mono.woff2",
    }


def test_notes_give_the_right_answers_words(page: Page) -> None:
    page.goto("/teach/new")
    open_file(
        page,
        json.dumps({"order": [{"poll": "How many?", "options": ["3", "1", "2"], "answer": "2"}]}).encode(),
    )
    expect(titles(page)).to_have_count(1)
    press(page, "Download")
    assert slides_in(saved(page, "PowerPoint"))[1].notes == "Right answer\n3: 2"


ROWS = """async (slide) => {
  await hidden.show(slide, "pdf");
  const lines = hidden.copy(hidden.all(".wall-words")[0]).querySelectorAll("text");
  return Object.fromEntries([...lines].map((each) => [each.textContent, Number(each.getAttribute("x"))]));
}"""


@pytest.mark.smoke
def test_each_block_has_its_own_direction(page: Page) -> None:
    text = "# Kafka הוא יומן!\n\n- القائد يكتب.\n- Raft\n\nThis one stays English."
    order = json.dumps({"title": "Mine", "order": [{"slide": text}]}, ensure_ascii=False)
    page.goto("/teach/new")
    open_file(page, order.encode())
    blocks = drawn(page).locator(".wall-title, .wall-text :is(li, p)")
    directions = blocks.evaluate_all("all => all.map((each) => getComputedStyle(each).direction)")
    assert directions == ["rtl", "rtl", "rtl", "ltr"]
    press(page, "Download")
    slide = Presentation(io.BytesIO(saved(page, "PowerPoint"))).slides[-1]
    assert [each.get("rtl") for each in slide.element.xpath(".//a:p[a:r]/a:pPr[1]")] == ["1", "1", "1", None]
    page.evaluate(OPEN_WALL)
    answer = page.request.post("/teach/slides.json", data={"order": order})
    lefts = page.evaluate(ROWS, answer.json()["parts"][0]["slides"][0])
    assert (
        lefts["\u202b• \u200f\u202c"]
        > lefts["\u202bRaft\u200f\u202c"]
        > 1500
        > 200
        > lefts["This one stays English."]
    )


ANSWERS = """async (slide) => {
  await hidden.show(slide, "pdf");
  const boxes = (selector) => hidden.all(selector).map((each) => each.getBoundingClientRect());
  const middles = boxes(".node circle").map(({ x, width }) => x + width / 2);
  const sides = boxes(".network-side rect");
  return sides.length === 0 ? [] : boxes(".answer").filter(({ width }) => width > 0).map(({ left, right }) => {
    const side = sides.find((each) => each.left <= (left + right) / 2 && right <= each.right);
    const own = middles.filter((x) => side && side.left < x && x < side.right);
    return left < Math.min(...own) && own.length > 0;
  });
}"""


def test_during_a_split_each_ok_is_left_of_its_leader_and_on_its_side(page: Page) -> None:
    page.goto("/teach/failover-in-20-minutes")
    page.evaluate(OPEN_WALL)
    parts = page.request.post(
        "/teach/slides.json", data={"address": "teach/replication-in-50-minutes"}, timeout=LONG_MS
    ).json()["parts"]
    slides = [each for part in parts if "split" in part["title"].lower() for each in part["slides"]]
    found = [page.evaluate(ANSWERS, each) for each in slides if each["kind"] == "result"]
    assert max(map(len, found)) >= 2
    assert all(map(all, found))


def test_an_animation_keeps_the_question_above_its_answer(page: Page) -> None:
    page.goto("/teach/failover-in-20-minutes")
    answer = page.request.post("/teach/slides.json", data={"address": "play?scenario=standard-lost-write"})
    scenes_of = "async (parts) => (await import('/static/js/export/animation.js')).scenesOf(parts)"
    (told,) = [each for each in page.evaluate(scenes_of, answer.json()["parts"]) if "/answer/" in each["id"]]
    (asked,) = [each for each in answer.json()["parts"][0]["slides"] if each["kind"] == "ask"]
    assert told["kicker"].endswith("?")
    assert told["kicker"].rpartition(". ")[2] in json.dumps(asked, ensure_ascii=False)


def test_the_link_leads_to_the_last_run(chromium: Browser, server: Server) -> None:
    root = server.url.replace("127.0.0.1", "campus.test")
    parts = [{"slides": [{"link": link} for link in links]} for links in (["/play?1"], ["/play?2", None])]
    with new_context(chromium) as context:
        page = context.new_page()
        page.goto(f"{root}teach/failover-in-20-minutes")
        assert page.evaluate(LINK, parts) == f"{root}play?2"


@pytest.mark.parametrize(
    "name", ["lost-write", "read-repair", "read-replicas", "partitioned-topic", "every-mode", "mode-table"]
)
def test_a_copy_looks_like_the_wall(make_context: MakeContext, name: str) -> None:
    """This fails if the stage begins to use a style that `snapshot.js` or `copy.js` leaves out."""
    page = make_context(viewport={"width": 1920, "height": 1080}).new_page()
    page.goto("/teach/failover-in-20-minutes")
    page.evaluate(SEEN)
    page.evaluate(OPEN_WALL)
    answer = page.request.post("/teach/slides.json", data={"address": f"play?scenario=standard-{name}"})
    copy = Image.open(
        io.BytesIO(base64.b64decode(page.evaluate(COPY, answer.json()["parts"][0]["slides"][-1])))
    )
    # In blocks of 12 px, a letter that's half a pixel off makes no difference.
    one, other = (
        each.convert("RGB").reduce(12) for each in (copy, Image.open(io.BytesIO(page.screenshot())))
    )
    assert sum(ImageChops.difference(one, other).convert("L").histogram()[40:]) <= 8
