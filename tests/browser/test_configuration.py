"""The page for pasting a configuration, and that it keeps no secret of the file."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.browser.conftest import MakeContext
from tests.runs.configurations.files import ALL, PATRONI, POSTGRESQL, SECRET
from tests.support.browser.looks import VIOLATIONS, sideways
from tests.support.serving import Server

PLAYED = "#steps li:last-child[data-reached]"
JUDGED = "#verdict[data-mood]:not([data-mood=waiting])"
SLOWLY_MS = 60_000


def open_page(page: Page, root: str = "") -> None:
    page.goto(f"{root}/systems/configuration")
    expect(page.locator("#look")).to_be_enabled()


def paste(page: Page, text: str) -> None:
    """Replace the file, and send it by keyboard."""
    if page.locator("#edit").is_visible():
        page.locator("#edit").press("Enter")
    page.locator("#text").fill(text)
    page.keyboard.press("Tab")
    page.keyboard.press("Enter")


def test_a_mistake_is_selected_and_the_mended_file_plays_its_loss(
    make_context: MakeContext, axe: str
) -> None:
    """On a phone, by keyboard: the refusal, the verdict, two cells' tries and the lists."""
    page = make_context(viewport={"width": 390, "height": 844}, color_scheme="dark").new_page()
    open_page(page)
    paste(page, "fsync = on\nsynchronous_commit = maybe\nport = 1")
    expect(page.locator("#refusal")).to_contain_text("Line 2")
    selected = "(field) => field.value.slice(field.selectionStart, field.selectionEnd)"
    assert page.locator("#text").evaluate(selected) == "synchronous_commit = maybe"
    page.evaluate(axe)
    assert page.evaluate(VIOLATIONS) == []
    content = "wal_level = replica\r\nport = 1\r\nsynchronous_commit = local\r\n".encode("utf-16")
    page.locator("#file").set_input_files({"name": "a.conf", "mimeType": "text/plain", "buffer": content})
    expect(page.locator("#verdict")).to_contain_text("when the primary crashes", timeout=SLOWLY_MS)
    expect(page.locator("#verdict")).to_be_focused()
    expect(page.locator("#used")).to_contain_text("synchronous_commit = local")
    expect(page.locator("#ignored")).to_contain_text("port")
    page.wait_for_selector(PLAYED)
    expect(page.get_by_role("button", name="Client 1, x=1 OK, then lost")).to_be_visible()
    expect(page.locator("#change")).to_contain_text("Remove the old setting on line 3", timeout=SLOWLY_MS)
    expect(page.locator("#change details h4")).to_have_text(
        ["Check first", "Make the change", "Test it, only on the copy", "To undo it"]
    )
    for words in ("Rehearse on a copy", "PostgreSQL 13 or later", "Stop if it shows remote_apply."):
        expect(page.locator("#change")).to_contain_text(words)
    cell = page.get_by_role("button", name=re.compile("^Went on by themselves"))
    cell.press("Enter")
    expect(page.locator("#run-title")).to_have_text(re.compile("^Every node loses power"))
    expect(page.locator("#run-title")).to_be_focused()
    page.wait_for_selector(PLAYED)
    expect(page.locator("#play")).to_have_accessible_name("Play", timeout=SLOWLY_MS)
    expect(page.get_by_role("button", name="Client 1, x=1 OK after")).to_be_visible()
    assert page.evaluate(VIOLATIONS) == []
    assert sideways(page) <= 0
    page.get_by_role("button", name="Back to the table").press("Enter")
    expect(cell).to_be_focused()


@pytest.mark.smoke
def test_an_example_shows_its_problem_first_and_its_change_gets_a_table(page: Page, axe: str) -> None:
    """The line that's silently off is read out before the verdict. The file's own table comes back."""
    open_page(page)
    page.get_by_role("button", name="set to yes").press("Enter")
    expect(page.locator("#text")).to_have_value(re.compile("enabled = yes"))
    page.keyboard.press("Enter")
    expect(page.locator("#problems")).to_be_focused()
    expect(page.locator("#problems")).to_contain_text("rpl_semi_sync_master_enabled")
    page.get_by_role("button", name="Show the table with this change").click(timeout=SLOWLY_MS)
    expect(page.locator("#trial")).to_contain_text("rpl_semi_sync_master_enabled = ON")
    expect(page.locator("#verdict")).to_contain_text("is cut off", timeout=SLOWLY_MS)
    page.evaluate(axe)
    assert page.evaluate(VIOLATIONS) == []
    page.get_by_role("button", name="Back to your file").click()
    expect(page.locator("#verdict")).to_contain_text("crashes", timeout=SLOWLY_MS)
    expect(page.locator("#trial")).to_be_hidden()


def test_the_table_fills_as_it_goes_and_survives_a_failed_request(page: Page) -> None:
    """Half a table has no verdict. A file that the simulator can't judge has no table."""
    open_page(page)
    page.route(re.compile(r"row.json.*done=\d{4}&"), lambda route: route.abort("aborted"), times=1)
    paste(page, "Topic: t ReplicationFactor: 3 Configs: min.insync.replicas=2")
    expect(page.locator("#verdict")).to_have_text("No verdict yet", timeout=SLOWLY_MS)
    expect(page.locator("#rows button")).to_have_count(4)
    page.get_by_role("button", name="Try again").click()
    expect(page.locator("#verdict")).to_contain_text("Only a power cut", timeout=SLOWLY_MS)
    expect(page.locator("#rows button")).to_have_count(10)
    assert "safe" not in page.locator("#main").inner_text()
    paste(page, "[mariadb]\nwsrep_on=ON\nwsrep_provider=/usr/lib/galera/libgalera_smm.so")
    expect(page.locator("#verdict")).to_have_text(re.compile("^No verdict.*Galera"))
    expect(page.locator("#findings")).to_be_hidden()


def test_no_ignored_value_is_stored_logged_or_linked(chromium: Browser, tmp_path: Path) -> None:
    """The data folder has the run, but nothing else of the file. Nor have addresses, sockets or the browser."""
    seen: list[str] = []
    with (
        Server(tmp_path) as server,
        chromium.new_context() as context,
    ):  # It fails if the server logs anything.
        page = context.new_page()
        page.on("request", lambda request: seen.append(request.url))
        page.on("websocket", lambda socket: socket.on("framesent", lambda frame: seen.append(str(frame))))
        open_page(page, server.url.rstrip("/"))
        for text in (f"{PATRONI}a: *{SECRET}", f"{POSTGRESQL}synchronous_commit = {SECRET}"):
            with page.expect_response(re.compile("read.json")):
                paste(page, text)
            expect(page.locator("#refusal")).to_contain_text("Line")
            seen.append(page.locator("#refusal").inner_text())
        for text in ALL:
            with page.expect_response(re.compile("read.json")):
                paste(page, text)
            expect(page.locator("#result")).to_be_visible()
            page.wait_for_selector(JUDGED, timeout=SLOWLY_MS)
            seen.append(page.locator("#result").inner_html())
        page.wait_for_selector("#steps li[data-reached]")
        expect(page.locator("#diagram")).to_contain_text("Sentinel")
        seen += [str(context.storage_state()), page.evaluate("JSON.stringify(sessionStorage)"), page.url]
    stored = b"".join(path.read_bytes() for path in tmp_path.rglob("*") if path.is_file())
    assert b"appendonly" in stored
    assert SECRET.encode() not in stored
    assert [each for each in seen if SECRET in each] == []
