"""The lab's page. Python takes seconds to start, so each test walks a long way, and all are for the night."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, expect

from server.__main__ import main
from server.teaching.lab import worker
from server.teaching.lab.stages import STAGES, STARTER
from server.teaching.rooms.progress import CODE_CHARACTERS_MAX
from tests.browser.conftest import MakeContext
from tests.support.browser.hearing import Hearing
from tests.support.browser.lab import VERDICT_MS, LabPage
from tests.support.browser.visitor import agree
from tests.support.lab_solutions import CASES, ORDINARY_PYTHON

APPENDS_WHATEVER_COMES = """\
class Replica(Node):
    def on_write(self, request):
        self.log.append(Entry(self.epoch, request.key, request.value))
        for name in self.others:
            self.send(name, "copy", entry=self.log[-1])
        print("<b>wrote</b>", request.value)
        self.ok(request)

    def on_copy(self, sender, entry):
        self.log.append(entry)
"""
HANDLER = "class Replica(Node):\n    def on_write(self, request):\n        {}\n"
HANGS = HANDLER.format("sum(__import__('itertools').count())")
"""Its loop is inside C, where no counter can stop it."""
FILL_STORAGE = "void (Storage.prototype.setItem = () => { throw new DOMException('', 'QuotaExceededError') })"


def violations(page: Page, axe: str) -> list[str]:
    page.evaluate(axe)
    found = page.evaluate("axe.run({ iframes: false })")["violations"]
    return [f"{each['id']}: {each['nodes'][0]['html']}" for each in found]


def point_at(page: Page, selector: str) -> None:
    box = page.locator(selector).first.bounding_box()
    assert box is not None
    page.mouse.move(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)


def test_a_mistake_plays_and_leads_to_its_lines(page: Page, axe: str) -> None:
    lab = LabPage(page).open()
    expect(page).to_have_url("/lab/copy")
    expect(lab.break_it(APPENDS_WHATEVER_COMES)).to_contain_text("x=2")
    expect(page.locator("#spoken")).to_contain_text("x=2")
    expect(lab.marked("fault")).to_have_text("self.log.append(entry)")
    expect(page.locator("#diagram .cell[data-log=A]").first).to_be_visible()

    page.get_by_role("slider").press("Home")
    call = page.locator("#lab-call")
    lab.press("Step")
    expect(call).to_contain_text("A ran on_write")
    for words in ("self.log is now [x=1", "Told Ann OK line 7", "to B line 5", "<b>wrote</b> 1"):
        expect(call).to_contain_text(words)
    expect(lab.marked("pointed")).to_contain_text("def on_write")
    point_at(page, ".cell[data-log=A]:has-text('x=1')")
    expect(lab.marked("pointed")).to_contain_text("self.log.append(Entry")

    lab.editor.press("ControlOrMeta+Home")
    page.keyboard.insert_text("# The marks move with their lines.\n")
    lab.press("Step")
    expect(lab.marked("fault")).to_have_text("self.log.append(entry)")
    point_at(page, ".message.append .pill >> visible=true")
    expect(lab.marked("pointed")).to_contain_text("self.send(name")
    assert violations(page, axe) == []
    page.emulate_media(color_scheme="dark")
    lab.press("Reference")
    assert violations(page, axe) == []


def test_a_pass_leads_on_and_everything_is_kept(page: Page) -> None:
    lab, own = LabPage(page).open(), f"# Mine\n{STAGES[0].solution}"
    for number in (1, 2, 3):
        lab.press(f"Hint {number} of 3")
    expect(page.locator("#lab-hints-1 [open]")).to_contain_text("self.early")
    expect(lab.break_it(own)).to_contain_text("runs")
    expect(lab.verdict.get_by_role("row", name="Time to OK")).to_contain_text("ms")

    lab.press("Play with it")
    lab.press("Write")
    expect(page.locator(".cell[data-log=C]").first).to_contain_text("x=1")
    lab.press("Kill leader")
    lab.press("Restart A")
    page.get_by_role("textbox", name="Command").fill("kill Z")
    lab.press("Run")
    expect(page.locator("#lab-refusal")).to_contain_text("Z")

    lab.break_it(own)
    lab.press("Next: Wait")
    expect(page.get_by_role("heading", name="Stage 2: Wait")).to_be_focused()
    expect(lab.wait()).to_contain_text("OK")
    expect(lab.editor).to_contain_text("# Mine")
    lab.press("Use our code")
    agree(lab.page)
    expect(lab.editor).not_to_contain_text("# Mine")
    lab.editor.press("ControlOrMeta+z")
    expect(lab.editor).to_contain_text("# Mine")
    page.go_back()
    expect(page.get_by_role("heading", name="Stage 1: Copy")).to_be_visible()

    page.goto("/lab")
    expect(page).to_have_url("/lab/wait")
    expect(lab.editor).to_contain_text("# Mine")
    expect(page.get_by_role("link", name="1 Copy passed")).to_be_visible()
    assert lab.kept(1) | {"at": 0} == {"code": own, "passed": True, "hints": 3, "at": 0}


def test_the_lab_offers_the_other_version_and_an_opened_file_replaces_nothing(page: Page) -> None:
    row = {"code": "# one", "passed": False, "hints": 0, "at": 1, "others": ["# two"]}
    page.goto("/lessons")
    page.evaluate("(row) => (localStorage.progress = JSON.stringify({ version: 1, lab: { 1: row } }))", row)
    lab = LabPage(page).open()
    lab.press("Switch versions")
    expect(lab.editor).to_have_text("# two")
    page.locator("#lab-file").set_input_files(
        {"name": "a.py", "mimeType": "text/plain", "buffer": b"# three"}
    )
    expect(page.locator("#lab-others")).to_contain_text("2 other versions")
    assert (lab.kept(1)["code"], lab.kept(1)["others"]) == ("# three", ["# one", "# two"])
    lab.press("Keep only this one")
    agree(page)
    expect(page.locator("#lab-others")).to_be_hidden()
    assert (lab.kept(1)["code"], lab.kept(1)["others"]) == ("# three", [])


def test_bad_code_gets_a_sentence_and_is_never_lost(page: Page) -> None:
    page.clock.install()
    lab = LabPage(page).open()
    for line in ("1 +", "1 / 0", "while True: pass", "while True: print('x' * 999)", "input()"):
        lab.break_it(HANDLER.format(line))
        expect(lab.marked("fault")).to_have_text(line)
    lab.write(HANGS)
    lab.press("Break it")
    expect(page.locator("#lab-doing")).to_contain_text("this computer is busy", timeout=VERDICT_MS)
    page.clock.fast_forward("02:00")
    expect(lab.wait()).to_contain_text("We couldn’t judge your code")
    expect(lab.break_it(HANDLER.format("1 / 0"))).to_contain_text("ZeroDivisionError")

    lab.write(HANGS)
    lab.press("Break it")
    lab.press("Stop")
    expect(page.get_by_role("button", name="Break it")).to_be_focused()
    page.reload()
    expect(lab.editor).to_contain_text("itertools")
    expect(lab.break_it(STARTER)).to_contain_text("x=1")


def test_the_browser_and_this_python_agree_and_a_pass_stays(page: Page) -> None:
    lab = LabPage(page).open()
    for source in (ORDINARY_PYTHON, *CASES.values(), STARTER):
        *_, verdict = map(json.loads, worker.checking(source, 1))
        expect(lab.break_it(source).get_by_role("heading")).to_have_text(verdict["says"])
    expect(lab.verdict).to_contain_text("Your earlier pass of this stage still counts.")
    assert lab.kept(1)["passed"]


def test_a_stall_and_a_crash_show_their_evidence_in_a_short_window(page: Page, axe: str) -> None:
    page.set_viewport_size({"width": 1366, "height": 660})
    page.emulate_media(reduced_motion="reduce")
    lab = LabPage(page).open("/lab/fence")
    lab.press("Hide task")
    assert page.locator("#lab-editor").evaluate("(each) => each.clientHeight") > 400
    expect(lab.break_it(CASES["5c-acklen"])).to_contain_text("p = Peer(next=1, match=1)")
    expect(lab.break_it(CASES["5e-noback"])).to_contain_text("A to C: reply(term=3, good=False, n=1)")
    lab.press("Step back")
    expect(page.locator("#lab-state")).to_contain_text("Peer(next=1, match=0)")
    expect(page.locator("#lab-state")).to_be_in_viewport(ratio=0.9)
    assert violations(page, axe) == []

    lab.press("Play with it")
    lab.press("Write")
    expect(page.locator(".cell[data-log=B]", has_text="x=3")).to_be_visible()
    expect(page.locator(".cell[data-log=A]", has_text="x=1")).to_be_visible()
    lab.press("Start with an empty cluster")
    expect(page.locator("#diagram .cell:has-text('x=1') >> visible=true")).to_have_count(0)
    lab.press("Hint 1 of 3")
    expect(page.locator("#lab-hints-5 [open]")).to_be_visible()


def test_files_and_the_keyboard(page: Page, tmp_path: Path) -> None:
    lab, path = LabPage(page), tmp_path / "mine.py"
    page.goto("/lab/1")
    expect(lab.editor).to_contain_text("class Replica")
    page.locator(".lab-task:visible").focus()
    for stop in (lab.editor, page.get_by_role("button", name="Break it")):
        page.keyboard.press("Tab")
        expect(stop).to_be_focused()
    lab.write("a")
    for key in ("Tab", "Escape", "Tab"):
        page.keyboard.press(key)
    expect(page.get_by_role("button", name="Break it")).to_be_focused()
    assert lab.kept(1)["code"] == "    a"

    for content, says in {
        "# größer\r\nb = 1\r\n".encode("utf-16"): "Opened mine.py",
        "# größer".encode("cp1252"): "mine.py isn’t a text file in UTF-8",
        b" \n": "no Python",
        b"\x89PNG\0\0": "Save the file as UTF-8",
        b"#" * (CODE_CHARACTERS_MAX + 1): "20,000 characters",
    }.items():
        path.write_bytes(content)
        page.locator("#lab-file").set_input_files(path)
        expect(lab.notice).to_contain_text(says)
    with page.expect_download() as saved:
        lab.press("Save file")
    assert saved.value.path().read_text("utf-8") == "# größer\nb = 1\n"
    page.evaluate(FILL_STORAGE)
    lab.write("unsaved")
    expect(lab.notice).to_contain_text("isn’t keeping your code")
    for name in ("2 Wait", "1 Copy"):
        page.get_by_role("link", name=name).click()
    expect(lab.editor).to_have_text("unsaved")


def test_a_phone_watches_our_code_break(make_context: MakeContext, axe: str) -> None:
    page = make_context(viewport={"width": 390, "height": 740}, is_mobile=True, has_touch=True).new_page()
    asked: list[str] = []
    page.on("request", lambda request: asked.append(request.url))
    page.goto("/lab/fail-over", wait_until="networkidle")
    expect(page.get_by_text("Writing code needs a keyboard")).to_be_visible()
    assert [url for url in asked if ".bin" in url] == []
    page.get_by_role("button", name="Break it").tap()
    expect(page.locator("#diagram")).to_be_in_viewport(ratio=0.9, timeout=VERDICT_MS)
    assert page.evaluate("[document.scrollingElement.scrollWidth, localStorage.progress]") == [390, None]
    assert violations(page, axe) == []


def tab_to(target: Locator, key: str = "Tab") -> None:
    for _ in range(30):
        target.page.keyboard.press(key)
        if target.evaluate("(each) => each.matches(':focus')"):
            return
    pytest.fail(f"{key} never reaches {target}")


def test_a_stage_by_keyboard_alone_is_spoken(page: Page) -> None:
    hearing, keys = Hearing(page), page.keyboard
    page.emulate_media(reduced_motion="reduce")  # The run waits at its end.
    lab = LabPage(page).open()

    def choose(name: str, key: str = "Tab") -> None:
        tab_to(page.get_by_role("button", name=name, exact=True), key)
        hearing.forget()
        keys.press("Enter")

    hearing.wait_for("B never gets x=1")
    choose("Hint 1 of 3")
    hearing.once(page.locator("#lab-hints-1 [open] p"))
    choose("Reference")
    expect(page.locator("#lab-reference")).to_be_focused()
    keys.press("Escape")
    expect(page.get_by_role("button", name="Reference")).to_be_focused()
    choose("Step back")
    hearing.wait_for("A ran on_write")
    tab_to(page.get_by_text("The run in words"))
    keys.press("Enter")
    expect(page.locator("#lab-story-lines")).to_contain_text("x=1")
    choose("Go to line 4", "Shift+Tab")
    hearing.wait_for("Line 4.")
    keys.press("ControlOrMeta+a")
    keys.insert_text(STAGES[0].solution)
    keys.press("Control+Enter")
    expect(lab.wait()).to_contain_text("passed stage 1")
    hearing.once(lab.verdict.get_by_role("heading"))
    keys.press("Escape")
    choose("Play with it")
    expect(page.get_by_role("button", name="Write", exact=True)).to_be_focused()
    choose("Next: Wait", "Shift+Tab")
    expect(page.get_by_role("heading", name="Stage 2: Wait")).to_be_focused()


def test_the_file_of_a_failure_is_drawn_as_on_the_page(page: Page, tmp_path: Path) -> None:
    def look() -> list[object]:
        expect(page.locator("#diagram .node")).to_have_count(3)
        found = page.locator("#diagram").evaluate("(each) => ({ ...each.dataset })")
        return [set(found["flags"].split()), {"commit", "told"} - set(found["hides"].split())]

    source, file = tmp_path / "replica.py", tmp_path / "failure.html"
    source.write_text(STAGES[0].solution, "utf-8")
    assert main(["lab", "check", str(source), "--out", str(file)]) == 1
    LabPage(page).open("/lab/wait")
    on_the_page = look()
    page.goto(file.as_uri())
    assert look() == on_the_page
