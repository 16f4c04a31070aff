"""Build a site of plain files and a SCORM package, and observe what they make of a release's storage.

Building takes a while, so these checks run at night. By day, the same records go straight to the engine."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any
from zipfile import ZipFile

from playwright.sync_api import Browser, FrameLocator, Page, expect

from tests.released.browser_checks import new_page
from tests.released.corpus import read_json
from tests.released.program import Program
from tests.support.browser.learner import LONG_MS
from tests.support.browser.site import hosted
from tests.support.browser.visitor import Visitor, until

STORAGE_FILE = "browser/site.json"
BUILD_HOME = """\
import sys, zipfile
from server.hosts.web.site.command import site_files
with zipfile.ZipFile(sys.argv[1], "w") as archive:
    for name, content in site_files([], wanted={""}.__contains__, report=print).items():
        archive.writestr(name, content)
"""
"""A whole site would take minutes."""
PLATFORM = """window.API = {
  LMSInitialize: () => 'true', LMSCommit: () => 'true', LMSFinish: () => 'true', LMSGetLastError: () => '0',
  LMSGetValue: (name) => cmi[name] ?? '', LMSSetValue: (name, value) => ((cmi[name] = value), 'true'),
}"""
QUIRKS = {
    "platform": "",
    "Open edX": "API.LMSGetValue = (name) => (/status|score/.test(name) ? '' : (cmi[name] ?? ''))",
    "failing": "API.LMSCommit = () => 'false'",
}


@contextmanager
def hosting(program: Program, browser: Browser, name: str, stored: dict[str, str]) -> Iterator[Page]:
    """Build the `site` or the `package`, and return a blank page whose origin has this storage."""
    path = program.scratch / f"{name}.zip"
    if name == "site":
        program.python("-c", BUILD_HOME, str(path))
    else:
        program.call("build SCRATCH/package.zip --lessons CORPUS/lessons --scorm mine")
    with ZipFile(path) as archive:
        files = {each: archive.read(each) for each in archive.namelist()}
    with TemporaryDirectory() as root, hosted(files, Path(root)) as host:
        items = [{"name": key, "value": text} for key, text in stored.items()]
        state = {"cookies": [], "origins": [{"origin": host.url, "localStorage": items}]}
        with new_page(browser, host.url, storage_state=state) as page:
            yield page


def kept(page: Page, kind: str) -> dict[str, str]:
    """Return the part of the storage that's of one kind. Some other parts are only a cache."""
    return {key: text for key, text in page.evaluate("({ ...localStorage })").items() if f" {kind} " in key}


def open_home(page: Page) -> Visitor:
    page.goto("index.html")
    expect(page.locator("html")).to_have_attribute("data-engine", "ready", timeout=LONG_MS)
    return Visitor(page)


def launch(page: Page) -> FrameLocator:
    page.goto("course/mine.html")
    frame = page.frame_locator("iframe")
    expect(frame.locator("html")).to_have_attribute("data-engine", "ready", timeout=LONG_MS)
    return frame


def current_step(frame: FrameLocator) -> str | None:
    return frame.locator("[data-to][aria-current]").get_attribute("data-to")


def resume(page: Page, text: str, step: str = "", platform: str = "platform") -> dict[str, Any]:
    """Launch the lesson on a platform that has kept this `suspend_data`. Return its step and its result."""
    cmi = {"cmi.core.lesson_location": step, "cmi.suspend_data": text, "cmi.core.student_id": "7"}
    cmi["cmi.core.lesson_status"] = "not attempted"
    page.add_init_script(f"window.cmi = {json.dumps(cmi)}; {PLATFORM}; {QUIRKS[platform]}")
    shown = current_step(launch(page))
    until(page, lambda: page.evaluate("cmi['cmi.core.score.raw']"))
    cmi = page.evaluate("cmi")
    return {"step": shown, "score": cmi["cmi.core.score.raw"], "status": cmi["cmi.core.lesson_status"]}


def visit(program: Program, browser: Browser, attempt: dict[str, str]) -> dict[str, dict[str, str]]:
    """Write on a site's home page, and take a packed lesson on each platform and on none.

    Return what the browser and the platforms have stored."""
    with hosting(program, browser, "site", {}) as page:
        open_home(page).press("Write x=2")
        until(page, lambda: any("write x 2" in each for each in kept(page, "record").values()))
        stored = {"site": kept(page, "record")}
    with hosting(program, browser, "package", {}) as page:
        launch(page).locator("[data-to=bet]").dispatch_event("click")
        until(page, lambda: any('"bet"' in each for each in kept(page, "course").values()))
        stored |= {"package": kept(page, "course"), "suspend_data": {}}
    for platform in QUIRKS:
        with hosting(program, browser, "package", {}) as page:
            resume(page, attempt["saved"], attempt["step"], platform)
            if platform == "failing":
                page.wait_for_function("() => Object.values(localStorage).join().includes('Failed\":true')")
                stored["unsaved"] = kept(page, "unsaved")
            else:
                stored["suspend_data"][platform] = page.evaluate("cmi['cmi.suspend_data']")
    return stored


def see_site(program: Program, browser: Browser) -> dict[str, Any]:
    """Come back to the home page, and wait for the write."""
    stored = read_json(program.corpus.folder / STORAGE_FILE)["site"]
    with hosting(program, browser, "site", stored) as page:
        expect(open_home(page).cell("A", "x=2")).to_have_count(1, timeout=LONG_MS)
        return {"opens": True}


def see_package(program: Program, browser: Browser) -> dict[str, Any]:
    """Launch a lesson again: without a platform, and then on one that has kept a learner's attempt."""
    stored = read_json(program.corpus.folder / STORAGE_FILE)["package"]
    with hosting(program, browser, "package", stored) as page:
        seen: dict[str, Any] = {"step without a platform": current_step(launch(page))}
        attempt = program.corpus.given["attempts"]["mine"]
        return seen | resume(page, attempt["saved"], attempt["step"])


def see_records(program: Program, browser: Browser) -> dict[str, Any]:
    """Launch a lesson with the text that each platform has kept, and with a record that never reached one."""
    stored, seen = read_json(program.corpus.folder / STORAGE_FILE), {}
    for platform, text in stored["suspend_data"].items():
        with hosting(program, browser, "package", {}) as page:
            seen[platform] = resume(page, text, platform=platform)
    with hosting(program, browser, "package", stored["unsaved"]) as page:
        return {**seen, "unsaved": resume(page, "")}


CHECKS: dict[str, Callable[[Program, Browser], Any]] = {
    "built site": see_site,
    "built package": see_package,
    "course records": see_records,
}
