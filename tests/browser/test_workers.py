"""Pages behind nginx, below a path prefix and with TLS, while their worker dies and returns."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

import pytest
from playwright.sync_api import Browser, BrowserContext, Page, expect

from tests.bench.school import School
from tests.support.browser.hall import CONSOLE, PHONE, Console, Phone
from tests.support.browser.pacing import new_context
from tests.support.browser.visitor import PATIENCE_MS, Visitor
from tests.support.schools import bring_back, open_school

pytestmark = pytest.mark.job("servers")

Devices = Callable[..., BrowserContext]
NO_WEBSOCKET = """window.WebSocket = class extends WebSocket {
  constructor(url) { super(url.replace("transport=websocket", "transport=blocked")); }
}"""
"""JavaScript that has every WebSocket refused, as on some networks."""


@pytest.fixture
def school(postgresql: Any) -> Iterator[School]:
    """Return two workers behind nginx."""
    with open_school(postgresql) as school:
        yield school
        assert school.errors() == ""


@pytest.fixture
def device(chromium: Browser, school: School) -> Iterator[Devices]:
    """Return a function that makes a browser, which accepts the certificate that the school made itself."""
    faults: list[str] = []
    contexts: list[BrowserContext] = []

    def make(**options: object) -> BrowserContext:
        contexts.append(
            new_context(chromium, base_url=on_campus(school), ignore_https_errors=True, **options)
        )
        contexts[-1].set_default_timeout(PATIENCE_MS)
        contexts[-1].on("weberror", lambda error: faults.append(str(error.error)))
        return contexts[-1]

    yield make
    for context in contexts:
        context.close()
    assert faults == []


def on_campus(school: School) -> str:
    """Return the URL under a name that isn't this machine's, so that a wall shows it to phones."""
    return school.url.replace("127.0.0.1", "campus.test")


def route_of(page: Page) -> str:
    return page.locator("body").get_attribute("data-route") or ""


def downloaded(page: Page) -> str:
    page.get_by_role("button", name="Share").click()
    with page.expect_download() as download:
        page.get_by_text("Files for other tools").click()
        page.get_by_role("dialog").get_by_role("button", name="Scenario (YAML)").click()
    return download.value.path().read_text()


@pytest.mark.parametrize("transport", ["websocket", "polling"])
def test_a_page_goes_on_when_its_worker_is_killed_and_when_it_returns(
    school: School, device: Devices, transport: str
) -> None:
    laptop = device()
    if transport == "polling":
        laptop.add_init_script(NO_WEBSOCKET)
    visitor = Visitor(page := laptop.new_page()).open("play")
    visitor.say("write k 1")
    port = school.worker_of(route_of(page))
    school.workers[port].pause()
    visitor.palette().fill("write k 2")
    page.keyboard.press("Enter")
    school.workers[port].kill()
    expect(page.get_by_text("may or may not have happened").first).to_be_visible()
    page.keyboard.press("Escape")
    visitor.wait().say("write k 3")

    bring_back(school, port, route_of(page))  # It gets the download's request, but not the open socket.
    text = downloaded(page)
    assert [text.count(f"write k {value}") for value in (1, 2, 3)] == [1, 0, 1]


def test_a_tab_that_outlives_its_cookie_follows_the_new_one(device: Devices) -> None:
    laptop = device()
    old = Visitor(laptop.new_page()).open("play")
    laptop.clear_cookies()
    new = Visitor(laptop.new_page()).open("play")
    old.page.evaluate("socket.close()")
    expect(old.page.locator("body")).to_have_attribute("data-route", route_of(new.page))
    old.wait().say("kill B")
    expect(new.node("B")).to_contain_text("dead")


def test_a_lecture_goes_on_when_its_worker_is_killed_and_when_it_returns(
    school: School, device: Devices
) -> None:
    laptop = device(**CONSOLE)
    console = Console(laptop, "lessons/lost-after-ok?notes&step=bet")
    console.page.get_by_label("The class can’t see this screen").check()
    wall = console.open_wall()
    ada = Phone(device(**PHONE), console.code)
    ada.vote(1)
    assert ada.page.url == f"{on_campus(school)}join/{console.code}"
    port = school.worker_of(console.code)
    school.workers[port].kill()
    ada.vote(2)
    expect(console.counts.nth(1)).to_have_text("1")

    bring_back(school, port, console.code)
    Phone(device(**PHONE), console.code).vote(2)  # It takes the hall back, and all other screens follow.
    expect(console.counts.nth(1)).to_have_text("2")
    expect(wall.locator(".wall-foot")).to_contain_text("2 of 2")
    expect(wall.locator(".wall-foot")).to_contain_text(f"campus.test:{school.port}/replication/join")
    console.page.keyboard.press("w")
    expect(console.page.locator("#live-verbs button").first).to_be_visible()
    console.page.get_by_label("Command").fill("kill B")
    console.page.get_by_label("Command").press("Enter")
    expect(wall.locator(".wall-live")).to_contain_text("dead")


def test_frames_and_handouts_find_their_worker(
    school: School, device: Devices, course_of: Callable[[str], str]
) -> None:
    page = device().new_page()
    refused: list[str] = []
    page.on("response", lambda response: refused.append(response.url) if response.status >= 400 else None)
    frame = f'<iframe id="{{}}" src="{on_campus(school)}embed{{}}" width="960" height="340"></iframe>'
    page.goto(course_of(frame.format("vote", "/lost-after-ok/bet?vote") + frame.format("run", "")))
    expect(page.frame_locator("#run").locator("#diagram .node").first).to_be_attached()
    vote = page.frame_locator("#vote")
    code = vote.locator(".wall-foot code").last.inner_text()
    Phone(device(**PHONE), code).vote(1)
    page.reload()
    expect(vote.locator(".wall-foot")).to_contain_text("1 of 1")
    expect(vote.locator(".node").first).to_be_attached()

    page.goto("lessons/lost-after-ok/print")
    expect(page.locator(".sheet-picture .node").first).to_be_attached()
    expect(page.locator(".sheet-picture:not([data-drawn])")).to_have_count(0)
    assert refused == []


def test_a_student_works_on_when_their_worker_is_killed(school: School, device: Devices) -> None:
    teacher, student = device().new_page(), device().new_page()
    teacher.goto("teach/homework")
    teacher.locator("[value='lessons/lag']").check()
    teacher.get_by_role("button", name="Set this homework").click()
    link = teacher.locator("#student-link[href]").inner_text()
    student.goto(link)
    student.get_by_role("button", name="Begin").click()
    expect(student.locator("#items a")).to_be_visible()
    student.goto(f"{link}/lessons/lag?step=recall")
    student.locator(".step:not([hidden]) input[value=network]").check()
    school.workers[school.worker_of(route_of(student))].kill()
    expect(student.locator("body")).to_have_attribute("data-connection", "lost")
    student.get_by_role("button", name="Check").click()
    expect(student.locator(".quiz")).to_have_attribute("data-result", "wrong")
    student.goto(link)
    expect(student.locator("dd")).to_contain_text("Wrong")
    teacher.reload()
    expect(teacher.locator("#questions")).to_contain_text("1 of 1 missed it")
