"""Browser tests for sharing a run: links, the Share dialog, files, recordings and embedded frames."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Browser, BrowserContext, Locator, Page, expect

from tests.browser.conftest import MakeContext
from tests.support.browser.pacing import new_context
from tests.support.browser.sharing import dialog, downloaded, unfold_tools
from tests.support.browser.visitor import QUICKLY, SLOWLY, Visitor, hurry, keep_messages, until
from tests.support.serving import Server

LINK = "v=1&seed=4711&set=fencing:off&do=500:write+x+1;2500:kill+A&end=4000"
HOSTILE = "</script><script>document.title='gone'</script><b>bold</b>"


def choose_file(shown: Locator, name: str, body: bytes) -> None:
    """Choose a scenario file in the dialog."""
    field = shown.get_by_label("Scenario file, up to 200 KiB")
    field.set_input_files({"name": name, "mimeType": "application/yaml", "buffer": body})


# --- links ---------------------------------------------------------------------------------------


def test_a_link_and_its_charts_open_on_what_happens(page: Page) -> None:
    """The card tells the story, nothing contradicts it meanwhile, and *Inspect* finds it afterwards."""
    visitor = Visitor(page).open("/play?v=1&set=send-delay:3s&do=60s:write+x+2;62s:kill+A&end=200s&look=59s")
    expect(page.locator("#preview-says")).to_have_text("Someone kills A, and x=2 is lost after its OK.")
    expect(page.locator("#verdicts")).to_be_hidden()
    expect(page.locator("#scrub")).to_have_attribute("max", "200000000")
    visitor.request("open", link="v=1&do=60s:write+x+2;62s:kill+A&end=100s&look=100s")
    expect(page.locator("#verdicts")).to_be_visible()
    visitor.dock("Charts")
    expect(page.locator(".charts .costs")).to_contain_text("A dead")


def test_a_link_is_opened_and_not_begun_again(page: Page) -> None:
    """Opening a link plays its commands and names any disabled rule; reloading keeps the run."""
    visitor = Visitor(page).open(f"/play?{LINK}")
    expect(visitor.page.locator("#seed")).to_have_text("seed 4711")
    expect(visitor.page.locator("#modified")).to_contain_text("Modified: fencing off")
    expect(visitor.page.locator("#script-lines li").first).to_contain_text("write x 1")
    expect(visitor.page).to_have_url(re.compile(r"/play$"))
    visitor.go_at("5")
    expect(visitor.node("A")).to_have_class(re.compile("dead"))
    visitor.hold()
    visitor.page.reload()
    visitor.wait()
    expect(visitor.node("A")).to_have_class(re.compile("dead"))
    expect(visitor.page.locator("#seed")).to_have_text("seed 4711")


@pytest.mark.parametrize("route", ["play", "embed"])
def test_a_link_that_ends_differently_says_so(page: Page, route: str) -> None:
    """The run still plays, below a notice."""
    visitor = Visitor(page)
    page.goto(f"/{route}?{LINK}&digest=000000&look=3000")
    expect(visitor.node("A")).to_have_class(re.compile("dead"))
    expect(visitor.page.locator("#banner")).to_contain_text("ends differently from the one that was shared")


@pytest.mark.parametrize(
    ("link", "words"),
    [
        ("v=1&sed=7", "there's no field 'sed'"),
        ("v=9&seed=7", "a newer version of this page"),
        ("v=1&do=0:write+x+<img+src=x+onerror=alert(1)>&end=0", "Can't open this link"),
        (LINK[:-10], "Was the link cut off?"),
    ],
)
def test_a_bad_link_is_explained_and_the_run_goes_on(quiet: Visitor, link: str, words: str) -> None:
    """A bad link shows an error, stays in the address bar and leaves the current run unchanged."""
    quiet.command("write x 1")
    seed = quiet.seed()
    quiet.page.goto(f"/play?{link}")
    expect(quiet.alert()).to_contain_text(words)
    quiet.wait()
    assert quiet.seed() == seed
    assert quiet.page.url.partition("?")[2]
    quiet.write("y", "2")
    quiet.play()
    expect(quiet.cell("A", "y=2")).to_have_count(1)
    expect(quiet.cell("A", "x=1")).to_have_count(1)


def test_a_moment_is_shown_to_somebody_else(quiet: Visitor, make_context: MakeContext) -> None:
    """A link to a past moment opens paused there, and its reader can step back or return to now."""
    page = quiet.page
    quiet.command("write x 1")
    quiet.play()
    expect(quiet.cell("C", "x=1")).to_be_visible()
    quiet.do("kill")
    expect(quiet.node("A")).to_have_class(re.compile("dead"))
    quiet.hold()
    quiet.jump_back("crash")
    quiet.tool("Step back")
    expect(quiet.node("A")).not_to_have_class(re.compile("dead"))
    moment = page.locator("#time").text_content() or ""
    shown = dialog(quiet)
    field = shown.get_by_label("Link to this run")
    choice = shown.get_by_role("checkbox", name=re.compile("^Show this moment, "))
    expect(choice).to_be_checked()
    expect(field).to_have_value(re.compile(r"end=[\d.]+&digest=\w{6}&look=[\d.]+$"))
    link = field.input_value()
    choice.uncheck()
    expect(field).not_to_have_value(re.compile("look="))
    other = Visitor(make_context().new_page()).open(link)
    expect(other.button("Play")).to_be_visible()
    expect(other.page.locator("#time")).to_have_text(moment)
    expect(other.node("A")).not_to_have_class(re.compile("dead"))
    other.tool("Step back")
    expect(other.button("Back to now")).to_be_visible()
    other.press("Back to now")
    other.go_at(QUICKLY)  # On a slow machine, a lot of virtual time has passed before the kill.
    other.play()
    expect(other.node("A")).to_have_class(re.compile("dead"))


# --- the dialog ----------------------------------------------------------------------------------


def test_the_link_is_copied_by_keyboard(make_context: MakeContext) -> None:
    """The link can be copied with the keyboard alone, and it opens the same run, but only on this computer."""
    context = make_context(permissions=["clipboard-read", "clipboard-write"])
    visitor = Visitor(context.new_page()).open()
    visitor.begin_quietly()
    visitor.command("write x 1", "set majority off")
    visitor.button("Share").focus()
    visitor.page.keyboard.press("Enter")
    shown = visitor.page.get_by_role("dialog", name="Share this run")
    expect(shown).to_contain_text("2 commands")
    expect(shown.get_by_text("This link only works on this computer.")).to_contain_text("--host 0.0.0.0")
    expect(shown).to_contain_text("the run is modified: majority off")
    field = shown.get_by_label("Link to this run")
    expect(field).to_be_visible()
    while not shown.get_by_role("button", name="Copy").first.evaluate("it => it === document.activeElement"):
        visitor.page.keyboard.press("Tab")
    keep_messages(visitor.page)
    visitor.page.keyboard.press("Enter")
    expect(shown.get_by_role("button", name="Copied")).to_be_visible()
    copied = visitor.page.evaluate("navigator.clipboard.readText()")
    assert copied == field.input_value()
    visitor.page.keyboard.press("Escape")
    expect(shown).to_have_count(0)
    expect(visitor.button("Share")).to_be_focused()
    other = Visitor(make_context().new_page()).open(copied)
    expect(other.page.locator("#seed")).to_have_text(f"seed {visitor.seed()}")
    expect(other.page.locator("#script-lines li")).to_contain_text(["write x 1", "set majority off"])
    expect(other.page.locator("#modified")).to_contain_text("majority")


@pytest.mark.parametrize("theme", ["light", "dark"])
def test_the_dialog_fits_a_phone(make_context: MakeContext, axe: str, theme: str) -> None:
    """The Share dialog fits a phone screen and passes the accessibility checks."""
    context = make_context(viewport={"width": 390, "height": 844}, color_scheme=theme, bypass_csp=True)
    visitor = Visitor(context.new_page()).open()
    visitor.hold()
    shown = dialog(visitor)
    box = shown.bounding_box()
    assert box is not None
    assert box["x"] >= 0
    assert box["x"] + box["width"] <= 390
    assert box["y"] + box["height"] <= 844
    assert shown.evaluate(
        "it => [...it.querySelectorAll('*')].every((e) => e.getBoundingClientRect().right <= innerWidth)"
    )
    unfold_tools(shown)
    choose = shown.get_by_label("Scenario file, up to 200 KiB")
    choose.scroll_into_view_if_needed()
    expect(choose).to_be_in_viewport()
    visitor.page.evaluate(axe)
    found = visitor.page.evaluate("axe.run(document.querySelector('dialog.share'))")
    assert [each["id"] for each in found["violations"]] == []


def test_a_run_that_fits_into_no_link_says_so(page: Page) -> None:
    """If a run is too long for a link, the dialog hides the link fields and suggests a scenario file."""
    long = ";".join(f"{number * 10}:write+some-key+a-rather-long-value-{number}" for number in range(80))
    quiet = Visitor(page).open(f"/play?v=1&do={long}&end=1000")
    expect(quiet.page.locator("#script-lines li.done")).to_have_count(81)
    quiet.hold()
    for number in range(3):
        quiet.command(*[f"write another-key a-rather-long-value-{number}{digit}" for digit in range(9)])
    quiet.press("Share")
    shown = quiet.page.get_by_role("dialog")
    expect(shown).to_contain_text("Use a scenario file instead: it holds everything.")
    for name in ("Link to this run", "Show this moment", "HTML to embed this run"):
        expect(shown.get_by_label(name)).to_be_hidden()
    expect(shown.get_by_role("button", name="Scenario (YAML)")).to_be_visible()


# --- pictures and files --------------------------------------------------------------------------


def test_the_dialog_keeps_the_keys_after_a_download(quiet: Visitor, tmp_path: Path) -> None:
    """After a download, keyboard shortcuts stay off until the Share dialog is closed."""
    quiet.button("Share").press("Enter")
    shown = quiet.page.get_by_role("dialog", name="Share this run")
    picture = shown.get_by_role("button", name="Picture (PNG)")
    with quiet.page.expect_download():
        picture.press("Enter")
    expect(picture).to_be_focused()
    quiet.page.evaluate("document.activeElement.blur()")
    quiet.page.keyboard.press("k")
    quiet.page.keyboard.press("Escape")
    expect(shown).to_have_count(0)
    expect(quiet.button("Share")).to_be_focused()
    quiet.write("k", "1")
    quiet.play()
    expect(quiet.cell("A", "k=1")).to_have_count(1)
    expect(quiet.page.locator(".node.dead")).to_have_count(0)


def test_files_are_saved_under_their_names(quiet: Visitor, tmp_path: Path) -> None:
    """Each exported file has the expected name and contents."""
    quiet.command("write x 1")
    dialog(quiet)
    holds: dict[str, tuple[str, Callable[[str], Any]]] = {
        "Scenario (YAML)": ("scenario.yaml", lambda text: "do: write x 1" in text),
        "Trace (JSON)": ("trace.json", lambda text: len(json.loads(text)["events"]) > 20),
        "ShiViz log": ("shiviz.log", lambda text: text.startswith(r"(?<host>\S*) (?<clock>{.*})\n")),
        "Sequence diagram (Mermaid)": ("sequence.mmd", lambda text: "\nsequenceDiagram\n" in text),
    }
    for label, (name, is_right) in holds.items():
        path = downloaded(quiet, label, tmp_path)
        assert path.name == f"follow-the-leader-{name}"
        assert is_right(path.read_text("utf-8")), label


@pytest.mark.parametrize("theme", ["dark", "light"])
def test_a_picture_stands_alone(make_context: MakeContext, tmp_path: Path, theme: str) -> None:
    """An exported SVG has the light theme's look on white, and the PNG has twice its width and height."""
    context = make_context(color_scheme=theme, viewport={"width": 1280, "height": 800})
    visitor = Visitor(context.new_page()).open()
    visitor.begin_quietly()
    visitor.command("kill A", "write x 1", "set fencing off")
    dialog(visitor)
    svg = downloaded(visitor, "Picture (SVG)", tmp_path).read_text("utf-8")
    png = downloaded(visitor, "Picture (PNG)", tmp_path).read_bytes()
    assert not re.search(r'var\(|class=|style=|aria-|data-|rgba\(|<script|onload|href="(?!#)', svg)
    assert 'fill="#fff' in svg
    assert "replication · Modified: fencing off · Follow the Leader" in svg
    assert "seed" not in svg
    visitor.page.emulate_media(color_scheme="light")
    width, height = (int(re.search(rf'<svg[^>]* {name}="(\d+)"', svg)[1]) for name in ("width", "height"))  # type: ignore[index]
    assert png.startswith(b"\x89PNG")
    assert int.from_bytes(png[16:20], "big") == 2 * width
    assert int.from_bytes(png[20:24], "big") == 2 * height
    letter = visitor.node("B").locator(".letter")
    shown = {
        name: letter.evaluate(f"it => getComputedStyle(it)['{name}']")
        for name in ("fill", "fontFamily", "fontWeight")
    }
    alone = make_context().new_page()
    alone.set_content(svg)
    for name, value in shown.items():
        assert alone.locator("svg text", has_text=re.compile("^B$")).last.evaluate(
            f"it => getComputedStyle(it)['{name}']"
        ) == value.replace("system-ui", "Arial")
    expect(alone.locator("svg text", has_text=re.compile("^dead$"))).to_have_count(1)


# --- recordings ----------------------------------------------------------------------------------


@pytest.fixture
def offline(chromium: Browser) -> Any:
    """Yield an offline browser context; fail on any error, warning or network request."""
    context = new_context(chromium, offline=True, viewport={"width": 1280, "height": 800})
    context.set_default_timeout(20_000)
    faults: list[str] = []

    def watch(page: Page) -> None:
        page.on(
            "console", lambda line: faults.append(line.text) if line.type in ("error", "warning") else None
        )
        page.on("pageerror", lambda error: faults.append(str(error)))
        page.on(
            "request", lambda request: faults.append(request.url) if request.url.startswith("http") else None
        )

    context.on("page", watch)
    yield context
    context.close()
    assert faults == []


@pytest.mark.smoke
def test_a_recording_plays_from_a_disk(page: Page, offline: BrowserContext, tmp_path: Path) -> None:
    """A downloaded recording plays offline, and its slider, buttons, tabs and keyboard shortcuts work."""
    visitor = Visitor(page).open(f"/play?{LINK}")
    visitor.go_at("5")
    expect(visitor.node("A")).to_have_class(re.compile("dead"))
    visitor.hold()
    dialog(visitor)
    path = downloaded(visitor, "Replay (HTML)", tmp_path)
    page = offline.new_page()
    page.goto(path.as_uri())
    replay = Visitor(page)
    expect(page.locator("#diagram .node")).to_have_count(3)
    expect(page.locator("#time")).to_have_text("0.00 s")
    expect(page.locator("#modified")).to_contain_text("fencing off")
    expect(replay.node("A")).to_have_class(re.compile("leader"))
    bar = page.get_by_role("slider", name="Moment shown")
    expect(bar).to_have_attribute("aria-valuetext", re.compile("of"))
    bar.focus()
    page.keyboard.press("End")
    expect(replay.node("A")).to_have_class(re.compile("dead"))
    page.keyboard.press("Home")
    expect(replay.node("A")).to_have_class(re.compile("leader"))
    expect(page.locator("#time")).to_have_text("0.00 s")
    page.keyboard.press("ArrowRight")
    expect(page.locator("#time")).to_have_text("0.50 s")
    expect(page.locator("#narration")).to_contain_text("x=1")
    bar.fill("2600000")
    expect(replay.node("A")).to_have_class(re.compile("dead"))
    expect(page.locator("#narration")).to_contain_text(re.compile("A loses power|A is dead|from A"))
    bar.fill("0")
    replay.go_at("20")
    replay.press("Play")
    expect(replay.node("A")).to_have_class(re.compile("dead"))
    expect(replay.button("Play")).to_be_visible()
    page.keyboard.press("s")
    expect(page.locator(".space-time")).to_contain_text("A crashes")
    page.keyboard.press("s")
    replay.dock("Logs")
    expect(page.get_by_role("tabpanel").first).to_be_visible()
    page.keyboard.press("?")
    expect(page.get_by_role("dialog")).to_contain_text("Play or pause the run")
    page.keyboard.press("Escape")
    page.keyboard.press("k")
    expect(replay.alert()).to_contain_text("This is a recording: you can watch it, but you can’t change it.")


def test_a_recording_obeys_a_clicker(page: Page, offline: BrowserContext, tmp_path: Path) -> None:
    """Each press rests on the next caption, and no verdict comes before the run has earned it."""
    visitor = Visitor(page).open("/play?v=1&set=send-delay:3s&do=20s:write+x+2;22s:kill+A&end=40s&look=40s")
    expect(page.locator("#time")).to_have_text("40.00 s")
    dialog(visitor)
    path = downloaded(visitor, "Replay (HTML)", tmp_path)
    assert "Mike Bostock" in path.read_text("utf-8")
    page = offline.new_page()
    page.goto(path.as_uri())
    time, verdict = page.locator("#time"), page.locator("#verdicts")
    expect(time).to_have_text("0.00 s")
    expect(verdict).to_be_hidden()
    page.keyboard.press("PageDown")
    expect(time).to_have_text("20.00 s")
    expect(Visitor(page).button("Play")).to_be_visible()
    page.keyboard.press("PageDown")
    expect(time).not_to_have_text("20.00 s")
    expect(Visitor(page).button("Play")).to_be_visible()
    page.keyboard.press("PageUp")
    expect(time).to_have_text("20.00 s")
    for _ in range(60):  # A press on the way skips to the next rest, and those at the end do nothing.
        page.keyboard.press("PageDown")
    expect(time).to_have_text("40.00 s")
    expect(verdict).to_contain_text("lost")
    expect(verdict).to_be_visible()


def test_a_recording_has_all_shards(page: Page, offline: BrowserContext, tmp_path: Path) -> None:
    """The picture of all shards and each shard's diagram work offline, too."""
    visitor = Visitor(page)
    page.goto("/play?v=1&set=nodes:4,shards:2,replication-factor:3&do=0:write+y+1&end=900&look=900")
    expect(page.locator(".map-part.writing")).to_contain_text("hash(y)")
    dialog(visitor)
    path = downloaded(visitor, "Replay (HTML)", tmp_path)
    page = offline.new_page()
    page.goto(path.as_uri())
    page.get_by_role("button", name="Shard 1:").click()
    expect(page.locator("#diagram .node:visible")).to_have_count(3)
    expect(Visitor(page).node("D")).to_be_visible()


def test_nothing_breaks_out_of_a_recording(visitor: Visitor, offline: BrowserContext, tmp_path: Path) -> None:
    """HTML in a run's title is shown as plain text in the page and in a recording."""
    shown = dialog(visitor)
    choose_file(shown, "mine.yaml", f"title: {json.dumps(HOSTILE)}\nscript: [write x 1, wait 1s]".encode())
    expect(shown).to_have_count(0)
    expect(visitor.page.locator("#script-title")).to_have_text(HOSTILE)
    dialog(visitor)
    path = downloaded(visitor, "Replay (HTML)", tmp_path)
    page = offline.new_page()
    page.goto(path.as_uri())
    expect(page.locator("#diagram .node")).to_have_count(3)
    expect(page.get_by_role("heading", level=1)).to_have_text(HOSTILE)
    assert page.title() == f"{HOSTILE} · Follow the Leader"
    assert page.locator("b", has_text="bold").count() == 0


# --- scenario files ------------------------------------------------------------------------------


def test_a_scenario_file_is_opened_or_refused(visitor: Visitor, tmp_path: Path) -> None:
    """A bad scenario file shows an error and changes nothing; a good one starts, and *Reset* restarts it."""
    seed = visitor.seed()
    shown = dialog(visitor)
    fault = shown.get_by_role("alert")
    choose_file(shown, "bad.yaml", b"script: [kil A]")
    expect(fault).to_contain_text("There is no command 'kil'. Did you mean kill?")
    (tmp_path / "huge.yaml").write_bytes(b"x" * 5_000_000)  # Playwright takes seconds to pass on a buffer.
    shown.get_by_label("Scenario file, up to 200 KiB").set_input_files(tmp_path / "huge.yaml")
    expect(fault).to_have_text("huge.yaml is 4,883 KiB. A scenario file can be at most 200 KiB.")
    choose_file(shown, "picture.yaml", b"\x89PNG\xff\xfe")
    expect(fault).to_contain_text("isn't a text file in UTF-8")
    assert visitor.seed() == seed
    choose_file(shown, "mine.yaml", b"title: Mine\nseed: 4242\nscript: [wait 1s, write x 1, wait 2s, kill A]")
    expect(shown).to_have_count(0)
    expect(visitor.page.locator("#seed")).to_have_text("seed 4242")
    expect(visitor.page.locator("#script-title")).to_have_text("Mine")
    visitor.go_at(QUICKLY)
    expect(visitor.node("A")).to_have_class(re.compile("dead"))
    visitor.go_at(SLOWLY)  # A dies again after three seconds.
    visitor.settings()
    visitor.press("Run again")
    expect(visitor.node("A")).not_to_have_class(re.compile("dead"))
    expect(visitor.page.locator("#script-title")).to_have_text("Mine")


# --- embedded frames -----------------------------------------------------------------------------


@pytest.mark.smoke
def test_a_frame_plays_in_a_page_of_another_site(
    chromium: Browser, server: Server, course_of: Callable[[str], str]
) -> None:
    """Embedded runs play on another site without cookies and leave the visitor's own run alone."""
    context = new_context(chromium, viewport={"width": 900, "height": 760})
    faults: list[str] = []
    link = LINK.replace("&", "&amp;")
    frames = f'<iframe src="{server.url}embed?{link}" width="760" height="620"></iframe>' * 2
    visitor = Visitor(context.new_page()).open(f"{server.url}play")
    visitor.hold()
    seed, cookies = visitor.seed(), context.cookies()
    course = context.new_page()
    course.on("console", lambda line: faults.append(line.text) if line.type in ("error", "warning") else None)
    course.on("pageerror", lambda error: faults.append(str(error)))
    course.goto(course_of(f"<h1>Course</h1>{frames}"))
    first, second = (course.frame_locator("iframe").nth(number) for number in range(2))
    for number, frame in enumerate((first, second)):
        course.locator("iframe").nth(number).scroll_into_view_if_needed()  # Frames play once visible.
        expect(frame.get_by_role("button", name="Pause playback")).to_be_visible()
        hurry(frame, "2")  # That's too fast for slow motion.
        expect(frame.locator("#diagram .node.dead")).to_have_count(1)
        hurry(frame, SLOWLY)  # Or there would be many events to step back through.
        expect(frame.locator("#modified")).to_contain_text("fencing off")
        expect(frame.get_by_role("link", name="Open in Follow the Leader")).to_have_attribute(
            "href", f"/play?{LINK}"
        )
        expect(
            frame.locator(".legend, .verdicts, .side, .top, [role=tab]").locator("visible=true")
        ).to_have_count(0)
        foot = frame.locator(".credit").bounding_box()
        assert foot is not None
    course.evaluate("scrollTo(0, 0)")  # The menu opens above its bar, so the whole frame has to be in view.
    first.get_by_role("button", name="Pause playback").click()
    expect(first.get_by_role("button", name="Play", exact=True)).to_be_visible()
    expect(second.get_by_role("button", name="Pause playback")).to_be_visible()
    first.get_by_role("button", name="Speed and stepping").click()
    step_back, dead = first.get_by_role("button", name="Step back"), first.locator("#diagram .node.dead")
    until(course, lambda: step_back.click() or dead.count() == 0)
    expect(first.locator("#diagram .node.leader")).to_have_count(1)
    assert context.cookies() == cookies
    assert faults == []
    visitor.page.reload()
    visitor.wait()
    assert visitor.seed() == seed
    context.close()


def test_a_demo_in_a_deck_on_disk_waits_for_its_slide(
    make_context: MakeContext, server: Server, tmp_path: Path
) -> None:
    """An embedded run in a slide deck opened from disk doesn't start until its slide is shown."""
    frame = f'<iframe src="{server.url}embed/async-loss" width="760" height="620"></iframe>'
    deck = tmp_path / "deck.html"
    deck.write_text(
        f'<!doctype html><link rel="icon" href="data:,"><section id="demo" hidden>{frame}</section>'
    )
    page = make_context(viewport={"width": 1280, "height": 800}).new_page()
    page.goto(deck.as_uri())
    demo = page.frame_locator("iframe")
    expect(demo.locator("#seed")).to_have_text("seed 11")
    expect(demo.locator("#play")).to_have_attribute("aria-label", "Play")
    page.evaluate("document.getElementById('demo').hidden = false")
    expect(demo.locator("#play")).to_have_attribute("aria-label", "Pause playback")
    hurry(demo)
    expect(demo.locator("#diagram .node.dead")).to_have_count(1)


def test_a_clicker_still_turns_the_slides(
    chromium: Browser, server: Server, course_of: Callable[[str], str]
) -> None:
    """After a click in an embedded run, Page Up and Page Down are passed on to the slide deck."""
    deck = new_context(chromium).new_page()
    deck.goto(course_of(f'<iframe src="{server.url}embed/async-loss" width="760" height="620"></iframe>'))
    deck.evaluate("keys = []; addEventListener('message', ({ data }) => keys.push(data.key))")
    deck.frame_locator("iframe").locator("#narration").click()
    deck.keyboard.press("PageDown")
    deck.keyboard.press("PageUp")
    until(deck, lambda: deck.evaluate("keys") == ["PageDown", "PageUp"])
    deck.context.close()


def test_a_frame_can_wait_for_its_reader(page: Page) -> None:
    """`start=paused` keeps a frame paused until *Play* is pressed; `look` opens it paused at that moment."""
    page.goto("/embed/async-loss?start=paused")
    expect(page.locator("#narration-text")).not_to_contain_text("Connecting")
    expect(page.locator("#time")).to_have_text("0.00 s")
    hurry(page)
    page.get_by_role("button", name="Play", exact=True).click()
    expect(page.locator("#diagram .node.dead")).to_have_count(1)
    page.goto("/embed/async-loss?look=1500")
    expect(page.locator("#time")).to_have_text("1.50 s")
    expect(page.get_by_role("button", name="Play", exact=True)).to_be_visible()


def test_only_the_frame_can_be_framed(
    chromium: Browser, server: Server, course_of: Callable[[str], str]
) -> None:
    """The browser refuses to show the playground in another site's frame."""
    context = new_context(chromium)
    page = context.new_page()
    refused: list[str] = []
    page.on("console", lambda line: refused.append(line.text) if "frame-ancestors" in line.text else None)
    page.goto(course_of(f'<iframe src="{server.url}play"></iframe>'))
    until(page, lambda: refused)
    context.close()


def test_a_bad_link_in_a_frame_is_explained(page: Page) -> None:
    """A frame with a bad link shows the error and a cluster; `theme=dark` selects the dark theme."""
    page.goto("/embed?v=1&sed=7")
    expect(page.get_by_role("alert").locator("p")).to_contain_text("there's no field 'sed'")
    expect(page.locator("#diagram .node")).to_have_count(3)
    page.goto("/embed/async-loss?theme=dark")
    expect(page.locator("html")).to_have_attribute("data-theme", "dark")
    expect(page.locator("#seed")).to_have_text("seed 11")
    hurry(page)
    expect(page.locator("#diagram .node.dead")).to_have_count(1)
