"""The built site, below `/a/b/` on a plain file server: the server's own tests, and what only a site has."""

from __future__ import annotations

import html
import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from urllib.parse import unquote, urljoin, urlsplit

import pytest
from playwright.sync_api import BrowserContext, Page, expect

from server.hosts.web.site.command import site_files
from server.hosts.web.site.folder import Files
from tests.browser.conftest import MakeContext
from tests.support.browser import dragging, editor, journeys, practice
from tests.support.browser.exercise import solve_figure_7
from tests.support.browser.learner import CURRENT, LESSONS, LONG_MS, Learner
from tests.support.browser.sharing import downloaded
from tests.support.browser.site import (
    ANOTHER_BUILD,
    MIRROR_SOCKET,
    NO_SHARED_WORKER,
    FileHost,
    change_worker,
    hosted,
)
from tests.support.browser.visitor import Visitor, until
from tests.support.serving import ROOT

FOLDERS = [ROOT / "tests/support/lessons", ROOT / "tests/support/questions"]
TRANSLATED = "one-writer"
KEPT = "|".join(
    [LESSONS[0], TRANSLATED, "sample", "usual", "async-loss", "failover-in-20-minutes", "new", "slides"]
)
WANTED = re.compile(
    rf"[^/]*|(lessons|interview|embed|teach)/({KEPT})|(lessons/sample|teach/new)/print|experiments/.*"
    "|compare/own|interview/cases/comments|embed/lag|practice/.*"
)
"""Handouts and recordings take most of a build's time, so most lessons are left out."""
STARTS_ENGINE = re.compile(r"/(play|(lessons|interview)/[^/?]+)?(\?|$)|http.*play")


@pytest.fixture(scope="module")
def files() -> Files:
    return site_files(FOLDERS, lambda path: WANTED.fullmatch(path) is not None)


@pytest.fixture(scope="module")
def server(files: Files, tmp_path_factory: pytest.TempPathFactory) -> Iterator[FileHost]:
    with hosted(files, tmp_path_factory.mktemp("site")) as host:
        yield host


@pytest.fixture(autouse=True)
def pause_rooms(server: FileHost, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """There are no rooms to pause. Lead the server's addresses to files, and check that none is missing."""
    go = Page.goto

    def go_to_file(page: Page, path: str) -> None:
        go(page, server.address(path))
        if server.gives_engine.is_set() and STARTS_ENGINE.match(path):
            wait_for_engine(page)  # On a busy machine, that can take longer than a test's own waits.

    monkeypatch.setattr(Page, "goto", go_to_file)
    server.sent.clear()
    server.missed.clear()
    yield
    server.gives_engine.set()
    assert server.missed == []


@pytest.fixture
def make_context(make_context: MakeContext) -> MakeContext:
    def make(**options: Any) -> BrowserContext:
        context = make_context(**options)
        context.add_init_script(MIRROR_SOCKET)
        return context

    return make


def wait_for_engine(page: Page) -> None:
    expect(page.locator("html")).to_have_attribute("data-engine", re.compile("."), timeout=LONG_MS)


def seconds(page: Any) -> float:
    return float((page.locator("#time").text_content() or "").split()[0])


# --- the server's own tests ----------------------------------------------------------------------------

test_the_presses_tell_the_story = journeys.test_the_presses_tell_the_story
test_the_story_goes_on_after_a_reload = journeys.test_the_story_goes_on_after_a_reload
test_a_write_is_seen_on_every_log = journeys.test_a_write_is_seen_on_every_log
test_back_goes_a_step_back = journeys.test_back_goes_a_step_back_and_changes_no_answer
test_killing_the_leader_makes_another = journeys.test_killing_the_leader_makes_another
test_a_lost_write_is_red_and_explained = journeys.test_a_lost_write_is_red_and_explained
test_write_counts_on_after_a_reload = journeys.test_write_counts_on_after_a_reload
test_own_drag = dragging.test_the_card_leads_to_a_drag_that_paints_the_band_and_can_be_undone
test_practice = practice.test_three_right_in_a_row_master_a_kind
test_practice_sheet = practice.test_a_practice_sheet_keeps_its_questions_for_the_key
test_practice_wall = practice.test_a_practice_question_is_presented
test_step_by_step = journeys.test_step_by_step
test_a_reload_keeps_answers = journeys.test_what_explains_comes_after_the_answers_and_a_reload_keeps_them
test_a_question_is_watched_said_and_checked = journeys.test_a_question_is_watched_said_and_checked


def test_a_lesson_can_be_completed_by_keyboard(learner: Learner) -> None:
    journeys.complete_by_keyboard(learner, LESSONS[0])


# --- the files -----------------------------------------------------------------------------------------


def test_every_page_has_the_policy_and_its_links_stay_below_the_root(files: Files) -> None:
    for name in (each for each in files if each.endswith(".html") and not each.endswith("/index.html")):
        page = files[name].decode()
        scripts = "'sha256-" if name == "lab/sandbox.html" else "'self';"  # A learner's code loads nothing.
        assert f"default-src 'none'; script-src {scripts}" in html.unescape(page.partition("<script")[0]), (
            name
        )
        assert "site.invalid" not in page
        for link in re.findall(r' (?:href|src|action)="([^"]*)"', page):
            found = urlsplit(urljoin(f"file:///a/b/{name}", html.unescape(link)))
            path = unquote(found.path).removeprefix("/a/b/")
            is_left_out = path.endswith(".html") and not WANTED.fullmatch(path.removesuffix(".html"))
            assert not path.startswith("hall/"), (name, link)  # Only the engine knows a hall's code.
            if found.scheme == "file":
                assert found.path.startswith("/a/b/"), (name, link)
                assert path in files or is_left_out, (name, link)
    notices = files["engine/LICENSES.txt"].decode()
    inside = ["expat", "libmpdec", "libffi", "zstd", "HACL*", "mimalloc", "Emscripten", "ErrorStackParser"]
    for words in [
        "Mozilla Public License Version 2.0",
        "changes to Python",
        "Redistributions in binary",
        *inside,
    ]:
        assert words in notices
    assert "<year>" not in notices


# --- the first seconds ---------------------------------------------------------------------------------


@pytest.mark.parametrize(
    "path", ["/play", "/lessons/sample", "/interview/usual", f"/lessons/{TRANSLATED}?language=de"]
)
def test_the_engine_goes_on_where_the_recording_stands(page: Page, server: FileHost, path: str) -> None:
    server.gives_engine.clear()
    visitor = Visitor(page)
    page.goto(path)
    expect(page.locator("#engine")).to_contain_text("watching a recording")
    if path == "/play":
        until(page, lambda: seconds(page) > 2)
    else:
        expect(page).to_have_url(re.compile("step="))  # The lesson has opened.
    shown = seconds(page)
    server.gives_engine.set()
    wait_for_engine(page)
    until(page, lambda: visitor.wire.keyframes)
    first = visitor.wire.keyframes[0]
    assert first["now_us"] >= (shown - 0.3) * 1e6  # The page's clock runs a little ahead of its frames.
    assert (first["lesson"] is None) == (path == "/play")
    expect(page.locator("#away")).to_be_hidden()


def test_a_reload_at_the_first_step_keeps_the_recording(page: Page) -> None:
    page.add_init_script("delete globalThis.WebAssembly")
    page.goto("/lessons/sample")
    expect(page).to_have_url(re.compile("step="))
    page.reload()
    expect(page.locator("#engine-failure")).to_contain_text("recording")
    expect(page.locator(".steps [aria-current]")).to_be_attached()


def test_an_early_click_waits_for_the_step_that_the_address_names(page: Page, server: FileHost) -> None:
    server.gives_engine.clear()
    page.goto("/lessons/sample?step=bet")
    expect(page.locator("#node-count")).to_be_attached()
    until(page, lambda: page.locator("#go-on").click() or "click" in page.locator("#engine").inner_text())
    server.gives_engine.set()
    wait_for_engine(page)
    expect(page.locator('.steps [data-to="bet"] ~ [aria-current]')).to_be_attached()


def test_a_later_step_plays_its_own_recording_and_the_engine_goes_on(page: Page, server: FileHost) -> None:
    server.gives_engine.clear()
    visitor = Visitor(page)
    page.goto("/lessons/sample?step=bet")
    expect(page.locator('.steps [aria-current][data-to="bet"]')).to_be_attached()
    expect(page.get_by_role("button", name="Link A and B, A → B 400 ms")).to_be_attached()  # From step 1.
    until(page, lambda: seconds(page) > 3.8)  # The step begins at 3 s.
    server.gives_engine.set()
    until(page, lambda: wait_for_engine(page) or visitor.wire.keyframes)
    first = visitor.wire.keyframes[0]
    assert first["lesson"]["step"] == "bet"
    assert first["now_us"] >= 3.5e6


def test_every_step_opens_without_an_engine(page: Page, files: Files) -> None:
    """The page's first requests match the recording, even for a paused step or a question's sentence."""
    page.add_init_script("delete globalThis.WebAssembly")
    for path in (f"lessons/{LESSONS[0]}", "interview/usual"):
        for step in re.findall(r'class="step" data-step="([^"]+)"', files[f"{path}.html"].decode()):
            page.goto(f"/{path}?step={step}")
            expect(page.locator(CURRENT)).to_have_count(1)
            expect(page.locator(".step:not([hidden])")).to_have_attribute("data-step", step)
            if page.locator('body[data-screen="sentence"]').count():
                expect(page.locator("body[data-own-run]")).to_be_attached()
            assert page.locator("#toasts").inner_text() == ""


def test_a_returning_learner_never_sees_a_newcomers_run(page: Page, server: FileHost) -> None:
    page.add_init_script(NO_SHARED_WORKER)
    Learner(page).open("/lessons/sample")
    # An engine is ready before it has opened the run. Until that's kept, there's nothing to return to.
    until(page, lambda: " record v1/room/" in page.evaluate("Object.keys(localStorage).join()"))
    server.gives_engine.clear()
    server.sent.clear()
    page.goto("/lessons/sample?step=bet")
    expect(page.locator("#diagram")).to_contain_text("Loading the cluster")
    assert not any("/preludes/" in path for path in server.sent)
    server.gives_engine.set()
    expect(page.locator('.steps [aria-current][data-to="bet"]')).to_be_attached(timeout=LONG_MS)
    expect(page.locator(".engine-wait")).to_have_count(0)


def test_the_next_day_another_lesson_opens_in_place_of_the_kept_run(page: Page, server: FileHost) -> None:
    page.add_init_script(NO_SHARED_WORKER)  # So that the next page has to restore the run.
    learner = Learner(page)
    journeys.place_bet(learner)
    server.gives_engine.clear()
    learner.open(f"/lessons/{LESSONS[0]}")
    server.gives_engine.set()
    wait_for_engine(page)
    learner.work()
    expect(page.locator(".steps a").first).to_have_attribute(
        "aria-label", re.compile("done$"), timeout=60_000
    )


def test_an_early_click_in_a_lesson_survives_a_reload(page: Page, server: FileHost) -> None:
    server.gives_engine.clear()
    page.goto("/lessons/sample?step=bet")
    here = page.locator('.steps [aria-current][data-to="bet"]')
    expect(here).to_be_attached()
    page.locator("#go-on").click()
    expect(page.locator("#engine")).to_contain_text("Your click is next")
    page.reload()
    expect(here).to_be_attached()
    server.gives_engine.set()
    expect(page.locator('.steps [data-to="bet"] + [aria-current]')).to_be_attached(timeout=LONG_MS)


def test_a_design_case_opens_on_its_recording(page: Page, server: FileHost) -> None:
    server.gives_engine.clear()
    visitor = Visitor(page)
    page.goto("/interview/cases/comments")
    page.get_by_role("button", name="Skip ahead").click()
    expect(page.locator("#board-picture")).not_to_have_attribute("data-reveals", "nothing")
    page.get_by_role("radio").last.check()
    expect(page.locator("#engine")).to_contain_text("Your click is next")
    server.gives_engine.set()
    wait_for_engine(page)
    until(page, lambda: len(visitor.wire.answers_to("case")) == 2)
    assert all(answer["ok"] for answer in visitor.wire.answers_to("case"))
    expect(page.locator("#banner")).to_be_hidden()


def test_without_an_engine_a_design_case_shows_no_other_design(page: Page) -> None:
    page.add_init_script("delete globalThis.WebAssembly")
    page.goto("/interview/cases/comments")
    page.get_by_role("button", name="Skip ahead").click()
    expect(page.locator("#board-picture")).not_to_have_attribute("data-reveals", "nothing")
    default = json.loads(page.locator("#main").get_attribute("data-case") or "")["choices"][0]["default"]
    page.locator(f'[type="radio"]:not([value="{default}"])').first.check()
    expect(page.locator("#board-picture")).to_have_attribute("data-reveals", "nothing")
    expect(page.locator(".banner:visible")).to_have_count(1)


@pytest.mark.parametrize("path", ["/play", "/embed"])
def test_a_link_says_what_it_waits_for(page: Page, server: FileHost, path: str) -> None:
    server.gives_engine.clear()
    page.goto(f"{path}?v=1&seed=3")
    if path == "/embed":
        page.get_by_role("button", name="Start", exact=True).click()
    note = page.get_by_text("Loading the shared run")
    expect(note).to_be_visible()
    expect(page.locator("#narration")).to_be_hidden()
    server.gives_engine.set()
    expect(Visitor(page).node("A")).to_be_visible(timeout=LONG_MS)
    expect(note).to_have_count(0)


@pytest.mark.parametrize("path", ["/play", "/embed"])
def test_without_an_engine_a_link_says_why_it_stays_empty(page: Page, path: str) -> None:
    page.add_init_script("delete globalThis.WebAssembly")
    page.goto(f"{path}?v=1&seed=3")
    expect(page.get_by_text("Can’t show the shared run")).to_be_visible()
    expect(page.locator(".banner:visible")).to_contain_text(["needs WebAssembly"])
    page.get_by_role("button", name="Play", exact=True).click()
    expect(page.locator("#toasts")).to_contain_text("needs WebAssembly")


def test_a_phone_shows_real_servers_and_their_twin_at_a_readable_size(make_context: MakeContext) -> None:
    page = make_context(viewport={"width": 390, "height": 760}).new_page()
    page.goto("/real")
    expect(page.locator("#diagram .node").first).to_be_visible()
    for name in ("#diagram", "#twin"):
        assert page.locator(name).evaluate("(diagram) => diagram.clientHeight") >= 300
    expect(page.locator(".dock")).to_be_in_viewport()


def test_an_early_click_survives_a_reload_and_is_carried_out_once(page: Page, server: FileHost) -> None:
    server.gives_engine.clear()
    visitor = Visitor(page).open()
    visitor.do("kill")
    expect(page.locator("#engine")).to_contain_text("Your click is next")
    page.reload()
    server.gives_engine.set()
    wait_for_engine(page)
    expect(visitor.node("A")).to_have_class(re.compile("dead"))
    visitor.wire.unanswered.clear()  # The page that asked is gone.
    visitor.settle()
    expect(page.locator("#toasts > *")).to_have_count(0)  # A second kill would be refused.
    assert visitor.state()["nodes"]["A"]["state"] != "up"


def test_without_a_shared_worker_a_reload_shows_the_last_picture_and_keeps_the_run(
    page: Page, server: FileHost
) -> None:
    page.add_init_script(NO_SHARED_WORKER)
    visitor = Visitor(page).open()
    visitor.command("kill C")
    visitor.settle()
    server.gives_engine.clear()
    page.reload()
    expect(visitor.node("C")).to_have_class(re.compile("dead"))
    expect(page.get_by_role("progressbar")).to_be_visible()
    server.gives_engine.set()
    known = len(visitor.wire.keyframes)
    wait_for_engine(page)
    until(page, lambda: visitor.wire.keyframes[known:])
    assert visitor.wire.keyframes[known]["state"]["nodes"]["C"]["state"] != "up"


def test_a_hidden_tab_keeps_its_picture_without_being_closed(page: Page, server: FileHost) -> None:
    """A phone may discard it with no further event."""
    page.context.add_init_script(NO_SHARED_WORKER)
    visitor = Visitor(page).open()
    visitor.command("kill C")
    visitor.settle()
    page.evaluate("""() => {
      Object.defineProperty(document, "hidden", { value: true });
      document.dispatchEvent(new Event("visibilitychange"));
    }""")
    server.gives_engine.clear()
    later = Visitor(page.context.new_page())
    later.page.goto("/play")
    expect(later.node("C")).to_have_class(re.compile("dead"))


@pytest.mark.parametrize("script", [ANOTHER_BUILD, NO_SHARED_WORKER], ids=["another build", "own worker"])
def test_a_tab_with_another_engine_erases_no_answers(page: Page, script: str) -> None:
    page.context.add_init_script(script)
    old = Learner(page).open(f"/lessons/{LESSONS[0]}")
    new = Learner(page.context.new_page())
    journeys.place_bet(new)
    new.page.close()
    old.press(page.locator(".steps a").nth(1))
    expect(page.locator(".steps a").nth(1)).to_have_attribute("aria-current", "step")
    old.open("/lessons/sample?step=bet")
    expect(page.get_by_role("radio", name="None: an OK means it is stored for good")).to_be_checked()


def test_the_list_of_lessons_continues_with_the_latest_lesson(learner: Learner) -> None:
    page = learner.open("/lessons/sample?step=bet").page
    until(page, lambda: "sample" in page.evaluate("localStorage.progress ?? ''"))
    page.goto("/lessons")
    page.get_by_role("link", name="Continue with").click()
    expect(page).to_have_url(re.compile(r"\d/a/b/lessons/sample\.html\?step=\w+$"))


def test_a_lesson_opens_where_the_learner_stopped(page: Page) -> None:
    """The progress comes from another device, so the page begins with a newcomer's recording."""
    steps = {"sample/bet@1": {"seen": 1, "at": 2}, "sample/timeout@1": {"done": True, "seen": 1, "at": 1}}
    page.goto("/lessons")
    page.evaluate("steps => localStorage.progress = JSON.stringify({ version: 1, steps })", steps)
    page.goto("/lessons/sample")
    expect(page.locator(CURRENT)).to_have_attribute("data-to", "bet", timeout=LONG_MS)
    expect(page.locator("[data-to=timeout]")).to_have_class("done")


def test_the_next_page_finds_the_engine_running(page: Page, server: FileHost) -> None:
    Visitor(page).open("/")
    server.gives_engine.clear()
    page.goto("/lessons")
    Learner(page).open("/lessons/sample?step=bet")


@pytest.mark.parametrize(
    ("breaks", "says"),
    [
        ("delete globalThis.WebAssembly", "needs WebAssembly"),
        (
            "WebAssembly.instantiate = async () => { throw new RangeError('Out of memory') }",
            "enough memory",
        ),
        ("globalThis.fetch = async () => new Response('', { status: 503 })", "Couldn’t download"),
    ],
    ids=["WebAssembly", "memory", "download"],
)
def test_without_an_engine_the_page_says_why_and_the_recording_plays(
    page: Page, breaks: str, says: str, files: Files
) -> None:
    change_worker(page, files, f"console.warn = console.error = () => {{}}; {breaks}")
    visitor = Visitor(page).open()
    expect(page.locator("#engine-failure")).to_contain_text(says)
    shown = seconds(page)
    until(page, lambda: seconds(page) > shown)
    visitor.do("kill")
    expect(page.locator("#toasts")).to_contain_text(says)


# --- the other ways in ---------------------------------------------------------------------------------


def test_an_embed_starts_its_engine_only_when_someone_acts(page: Page, server: FileHost) -> None:
    page.goto("/embed/async-loss?theme=dark")
    until(page, lambda: seconds(page) > 1)
    expect(page.locator("html")).to_have_attribute("data-theme", "dark")
    page.goto("/embed/lag/flat")  # It opens its chart with a click of its own.
    expect(page.locator(".dock figure.curves:visible").first).to_be_visible()
    expect(page.locator("#engine, html[data-engine]")).to_have_count(0)
    for step in ("gap", "bet"):
        page.goto(f"/embed/sample/{step}")
        expect(page.locator(f'.steps [aria-current][data-to="{step}"]')).to_be_attached()
        expect(Visitor(page).node("A")).to_be_visible()
    assert not server.has_sent_engine()
    page.locator("#go-on").click()
    wait_for_engine(page)
    expect(page.locator('.steps [data-to="bet"] + [aria-current]')).to_be_attached()


def test_a_link_and_the_exports_carry_the_run(
    quiet: Visitor, make_context: MakeContext, tmp_path: Path
) -> None:
    quiet.command("write linked 7")
    quiet.play()
    expect(quiet.cell("C", "linked=7")).to_have_count(1)
    quiet.press("Share")
    field = quiet.page.get_by_label("Link to this run")
    expect(field).to_be_visible()
    expect(quiet.page.get_by_text("Embed this lesson")).to_have_count(0)
    expect(field).to_have_value(re.compile(r"/a/b/play\.html\?v="))
    replay = downloaded(quiet, "Replay (HTML)", tmp_path)
    for address in (field.input_value(), replay.as_uri()):
        other = Visitor(make_context().new_page())
        other.page.goto(address)
        if address.startswith("file:"):
            other.play()
        expect(other.cell("A", "linked=7")).to_have_count(1)


def test_the_code_to_embed_a_step_names_a_file(learner: Learner) -> None:
    page = learner.open("/lessons/sample?step=bet").page
    learner.visitor.press("Share")
    frame = page.get_by_label("HTML to embed this lesson")
    expect(frame).to_have_value(re.compile(r'/a/b/embed/sample\.html\?step=bet"'))


def test_the_file_of_a_translation_opens_without_its_query(page: Page, server: FileHost) -> None:
    page.goto(f"{server.url}lessons/{TRANSLATED}.de.html")
    expect(page).to_have_url(re.compile(r"\.de\.html\?.*language=de"))
    expect(page.locator("#lesson")).to_have_attribute("data-language", "de")


@pytest.mark.parametrize(
    "address",
    ["lessons/{}.de.html?present", "embed/{}.de.html?size=wall", "embed/{}.html?size=wall&language=de"],
)
def test_the_slides_of_a_translation_keep_its_language(page: Page, server: FileHost, address: str) -> None:
    title = "Einer schreibt, viele haben Kopien"
    page.goto(server.url + address.format(TRANSLATED))
    if address.startswith("embed"):
        expect(page.locator(".engine-cover")).to_contain_text(title)
        page.get_by_role("button", name="Start", exact=True).click()
    expect(page.locator(".wall[data-kind]")).to_be_visible(timeout=LONG_MS)
    expect(page).to_have_title(f"{title} · Follow the Leader")


def test_the_code_to_embed_a_translation_keeps_its_language(learner: Learner) -> None:
    page = learner.open(f"/lessons/{TRANSLATED}?language=de").page
    learner.visitor.press("Share")
    page.get_by_text("Embed this lesson in a web page").click()
    source = page.get_by_label("HTML to embed this lesson").input_value().split('"')[1]
    page.goto(html.unescape(source))
    expect(page.locator("#lesson")).to_have_attribute("data-language", "de")


def test_the_table_of_modes_needs_no_engine(page: Page, server: FileHost) -> None:
    page.goto("/compare?table=mysql&played=follower-dies,advice")
    expect(page.locator("tbody tr").last).to_contain_text("fell back to async")
    page.get_by_role("button", name="Textbook under traffic").click()
    expect(page.locator("dialog [data-figure=lost]")).to_have_text(["2", "0", "0"])
    assert not server.has_sent_engine()
    page.keyboard.press("Escape")
    page.get_by_role("link", name="Break them yourself").click()
    expect(page.locator(".lane option:checked").last).to_have_text("MySQL Semi-sync 2")


def test_a_handout_needs_no_engine(page: Page, server: FileHost) -> None:
    page.goto("/lessons/sample/print")
    page.get_by_role("button", name="Show the answers").click()
    expect(page.locator("#main")).to_have_attribute("data-answers", "yes")
    expect(page.locator(".sheet-picture:not([data-drawn])")).to_have_count(0)
    expect(page.locator(".sheet-picture .node").first).to_be_attached()
    page.get_by_role("button", name="Hide the answers").click()
    expect(page.locator("#main")).to_have_attribute("data-answers", "no")
    assert not server.has_sent_engine()


def test_a_lecture_has_a_wall_and_a_console_but_no_phones(page: Page) -> None:
    page.goto("/teach/failover-in-20-minutes")
    expect(page.get_by_text("Voting by phone needs a server")).to_be_visible()
    page.get_by_role("link", name="Start").click()
    wall = page.locator(".wall")
    expect(wall).to_have_attribute("data-slide", re.compile("."), timeout=LONG_MS)
    first = wall.get_attribute("data-slide") or ""
    with page.expect_popup() as opening:
        page.keyboard.press("n")
    console = opening.value
    expect(console.locator("#next-says")).not_to_be_empty()
    console.keyboard.press("PageDown")
    expect(wall).not_to_have_attribute("data-slide", first)
    second = wall.get_attribute("data-slide") or ""
    page.reload()
    expect(wall).to_have_attribute("data-slide", second)
    link = console.get_by_role("link", name="Open the projector view")
    expect(link).to_have_attribute("href", re.compile(r"/a/b/wall\.html\?code=\w+$"))
    console.locator("#tab-phones").click()
    expect(console.locator("#reach-problem")).to_contain_text("needs a server")
    console.locator("#tab-results").click()
    with console.expect_download() as saving:
        console.locator("#csv").click()
    assert Path(saving.value.path()).read_text("utf-8-sig").startswith('"question",')
    page.keyboard.press("Escape")
    expect(page).to_have_url(re.compile(r"/teach/failover-in-20-minutes\.html$"))
    page.get_by_role("link", name="Start").click()
    page.get_by_role("button", name="Begin anew").click(timeout=LONG_MS)
    expect(wall).to_have_attribute("data-slide", first, timeout=LONG_MS)


def test_a_lecture_from_the_editor_starts(page: Page) -> None:
    page.goto("/teach/new")
    editor.add(page, "figure")
    expect(page.locator("#entries .node").first).to_be_visible(timeout=LONG_MS)
    expect(editor.drawn(page).locator(".node").first).to_be_visible()
    editor.start(page)
    expect(page.locator(".wall")).to_have_attribute("data-slide", re.compile("."), timeout=LONG_MS)


def test_the_editor_says_if_the_lecture_to_start_from_is_missing(page: Page) -> None:
    says = page.get_by_text("There’s no lecture called")
    page.goto("/teach/new?from=<b>gone")
    expect(says).to_have_text("There’s no lecture called <b>gone here.")
    page.goto("/teach/new?from=failover-in-20-minutes")
    expect(page).to_have_url(re.compile(r"/teach/new\.html#draft="), timeout=LONG_MS)
    expect(page.locator("html[data-site]")).to_be_attached()
    expect(says).to_have_count(0)


@pytest.mark.parametrize(
    ("query", "slide"), [("vote", ".wall-options li"), ("size=wall", ".wall[data-kind=words]")]
)
def test_a_frame_of_slides_names_its_lesson_and_waits(page: Page, server: FileHost, query, slide) -> None:
    asked: list[str] = []
    page.on("request", lambda request: asked.append(request.url))
    page.goto(f"/embed/sample/bet?{query}")
    start = page.get_by_role("button", name="Start", exact=True)
    expect(start).to_be_visible()
    expect(page.locator(".engine-cover")).to_contain_text("A sample lesson")
    assert not server.has_sent_engine()
    assert not [url for url in asked if "/preludes/" in url]
    start.click()
    expect(page.locator(slide).first).to_be_visible(timeout=LONG_MS)


def test_what_needs_a_server_says_so(page: Page) -> None:
    page.goto("/lessons")
    expect(page.locator("#no-code")).to_contain_text(re.compile("needs a server.* serve$"))
    expect(page.locator("#take-code")).to_have_count(0)
    page.goto("/real")
    expect(page.locator("#servers")).to_contain_text("serve --real")


def test_the_chosen_theme_stays_on_the_next_page(page: Page) -> None:
    page.goto("/glossary")
    page.get_by_role("button", name="Menu").click()
    until(
        page, lambda: page.locator("#switch-theme").click() or page.locator("html[data-theme=dark]").count()
    )
    page.goto("/lessons")
    expect(page.locator("html")).to_have_attribute("data-theme", "dark")


def test_an_exercise_with_given_logs(visitor: Visitor) -> None:
    solve_figure_7(visitor)
