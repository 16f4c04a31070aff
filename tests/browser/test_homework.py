"""Homework in a real browser: a teacher and three students, across a crash of the server."""

from __future__ import annotations

import csv
import re
import signal
import sqlite3
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from datetime import date, datetime, timedelta
from pathlib import Path
from urllib.parse import urlsplit
from zoneinfo import ZoneInfo

import pytest
from playwright.sync_api import Browser, Locator, Page, WebSocketRoute, expect

from server.teaching.lab.stages import STAGES
from tests.support.browser import sight
from tests.support.browser.editor import open_file, titles
from tests.support.browser.homework import Campus, check, choose, join, open_item, press, tick
from tests.support.browser.lab import LabPage
from tests.support.browser.learner import LONG_MS, Learner, explain
from tests.support.browser.looks import VIOLATIONS, sideways
from tests.support.browser.visitor import agree, until

OWN_WORDS = "Because of carrier pigeons."


@pytest.fixture
def campus(chromium: Browser, tmp_path: Path) -> Iterator[Campus]:
    with ExitStack() as cleanup:
        yield (campus := Campus(chromium, tmp_path, cleanup))
        # A page may be loading one of its parts just as the server is killed.
        assert [each for each in campus.exceptions if "dynamically imported" not in str(each)] == []
        assert campus.server.errors == []


def predict(learner: Learner, *options: str) -> None:
    learner.go_on()
    choose(learner.page, *options)
    learner.run(learner.step.locator(".experiment"))
    explain(learner.page, OWN_WORDS)


def leave(page: Page, button: str) -> None:
    page.locator(button).press("Enter")
    agree(page)
    expect(page.locator("#join")).to_be_visible()


def texts(rows: Locator, cells: str) -> list[list[str]]:
    return [row.locator(cells).all_inner_texts() for row in rows.all()]


def test_a_teacher_and_three_students_across_a_crash(campus: Campus) -> None:
    teacher, link = campus.set_homework("lessons/small", "asks_names")
    lab = campus.visit("/lessons/small")  # Ada has done the quiz before, at a computer that Bo uses next.
    expect(lab.locator("body[data-connection=open] .steps [aria-current]")).to_be_attached()
    check(lab, "after", "right")
    lab.goto(link)
    join(lab, "Ada")
    ada = open_item(lab)
    check(lab, "at-once", "wrong")
    check(lab, "after", "right")
    predict(ada, "both", "none")
    press(lab, "Finish")
    expect(lab.locator("#so-far")).to_have_text("You’ve finished this homework.")
    assert lab.locator("dd").all_text_contents() == ["✗ Wrong: At the same moment", "✓ Right: None yet"]
    leave(lab, "#leave")
    assert OWN_WORDS not in lab.evaluate("JSON.stringify(localStorage)")
    key = join(lab, "=<b>Bo")
    open_item(lab)
    phone = campus.visit(link)
    join(phone, "Cy")
    open_item(phone)

    campus.server.end(signal.SIGKILL)
    for page, option in ((lab, "at-once"), (phone, "after")):
        expect(page.locator("body")).to_have_attribute("data-connection", "lost")
        check(page, option, None)
        expect(page.locator("#outbox")).to_contain_text("saved in this browser")
    phone.goto("about:blank")
    campus.start(urlsplit(link).port or 0)
    expect(lab.locator(".quiz")).to_have_attribute("data-result", "wrong")  # The lesson has heard of it too.
    expect(lab.locator("#outbox")).to_be_hidden()
    lab.close()
    phone.goto(link)
    expect(phone.locator("dd")).to_have_text("✓ Right: A message later")

    home = campus.visit(f"/homework?code={link[-6:].lower()}")
    home.get_by_label("Your personal code").fill(key.lower())
    press(home, "Go on")
    bo = open_item(home)
    expect(home.locator(".quiz")).to_have_attribute("data-result", "wrong")
    check(home, "after", "right")
    predict(bo, "both")
    press(home, "Finish")
    expect(home.locator("#so-far")).to_have_text("You’ve finished this homework.")
    assert_results(teacher)

    leave(phone, "#withdraw")
    teacher.reload()
    expect(teacher.locator("#sum")).to_have_text("2 students joined, and 2 finished every item.")
    secret = teacher.url.rpartition("-")[2]
    for request in campus.requests:
        seen = request.url.partition("#")[0] + request.headers.get("referer", "")
        assert secret not in seen
        assert key.replace("-", "") not in seen
        assert "pigeons" not in (request.post_data or "")
    phone.goto(teacher.url.replace(secret, key.replace("-", "")))
    expect(phone.locator("#news")).to_contain_text("This link doesn't open the results.")
    press(teacher, "Put the most missed on the projector")
    teacher.wait_for_url("**/hall/*")
    expect(teacher.locator("main")).to_contain_text("How to vote")
    teacher.keyboard.press("ArrowRight")
    expect(teacher.locator("main")).to_contain_text("When does a follower have it?")


def assert_results(teacher: Page) -> None:
    press(teacher, "Refresh")
    expect(teacher.locator("#sum")).to_have_text("3 students joined, and 2 finished every item.")
    assert texts(teacher.locator("#questions > li"), ".shares b:last-child") == [["2", "1"], ["1", "1"]]
    expect(teacher.locator(".belief").first).to_have_text(
        "Commonest misconception: “Copies are instant.” (2 students)"
    )
    assert [row[:4] for row in texts(teacher.locator("#students tbody tr"), "th, td")] == [
        ["Everybody", "66%", "", "2 finished"],
        ["=<b>Bo no. 2", "100%", "0 of 2", "✓ Finished"],
        ["Ada no. 1", "100%", "1 of 2", "✓ Finished"],
        ["Cy no. 3", "0%", "1 of 1", "Not begun"],
    ]
    with teacher.expect_download() as download:
        press(teacher, "Download a CSV")
    rows = csv.DictReader(Path(download.value.path()).read_text("utf-8-sig").splitlines())
    assert [row["name"] for row in rows] == ["Ada", "'=<b>Bo", "Cy"]


def hand_in(page: Page, count: int = 1) -> None:
    expect(page.locator("#check fieldset")).to_have_count(count)
    for group in page.locator("#check fieldset").all():
        group.locator("input").first.check()
    page.reload()  # The answers stay.
    expect(page.locator("#check :checked")).to_have_count(count)
    press(page, "Hand in")
    expect(page.locator("#check")).to_be_hidden()


def test_the_check_comes_first_and_last_and_every_page_can_be_used(campus: Campus, axe: str) -> None:
    def look(page: Page) -> None:
        page.evaluate(axe)
        checks: dict[tuple[int, int], list[Callable[[Page], list[str]]]] = {
            (320, 256): [sight.cramped, sight.covered_stops],
            (390, 740): [sight.covered_stops],
            (1280, 800): [sight.covered_stops, sight.lost_in_forced_colors],
        }
        for (width, height), own in checks.items():
            page.set_viewport_size({"width": width, "height": height})
            page.emulate_media(color_scheme="dark" if width == 390 else "light")
            assert (sideways(page), page.evaluate(VIOLATIONS)) == (0, []), width
            assert [fault for each in own for fault in each(page)] == [], width

    teacher, link = campus.set_homework("lessons/small", "asks_names", "has_check")
    page = campus.visit(f"{link}/lessons/small")
    page.wait_for_url(link)  # Nobody has joined in this browser.
    expect(page.locator("#join")).to_be_visible()
    look(page)
    join(page, "Ada")
    expect(page.locator("#work")).to_be_hidden()
    hand_in(page)
    learner = open_item(page)
    check(page, "at-once", "wrong")
    check(page, "after", "right")
    look(page)
    predict(learner, "none")
    press(page, "Finish")
    expect(page.locator("#check-title")).to_contain_text("The second check")
    look(page)
    hand_in(page)
    expect(page.locator("#so-far")).to_have_text("You’ve finished this homework.")
    teacher.reload()
    expect(teacher.locator("#check")).to_contain_text("1 student took both checks")
    look(teacher)
    page.locator("#own-check summary").press("Enter")
    look(page)
    press(teacher, "Change", "link")
    teacher.locator("#preview summary").press("Enter")
    look(teacher)
    press(teacher, "Cancel", "link")
    press(teacher, "Close")
    expect(teacher.locator("#sum")).to_contain_text("closed")
    page.reload()
    expect(page.locator("#closed")).to_be_visible()
    address = teacher.url
    teacher.goto("/teach/homework")
    look(teacher)
    press(teacher, "Results", "link")
    expect(teacher).to_have_url(address)
    teacher.locator("#delete").press("Enter")
    agree(teacher)
    expect(teacher.locator("#news")).to_contain_text("has been deleted")
    page.reload()
    expect(page.locator("#refusal")).to_contain_text("There's no homework with the code")


def test_every_kind_of_item_reports_and_the_teacher_can_edit_and_remove(campus: Campus) -> None:
    items = ("lessons/lag", "interview/explain-leader-follower", "challenges/exactly-one")
    teacher, link = campus.set_homework(*items, "asks_names")
    page = campus.visit(link)
    join(page, "W" * 60)
    learner = Learner(page).open(f"{link}/lessons/lag?step=flat")
    for width in (901, 1060, 1280):
        page.set_viewport_size({"width": width, "height": 800})
        assert sideways(page) == 0
        expect(page.locator("#open-site-menu")).to_be_in_viewport(ratio=1)
    learner.try_settings(learner.step.locator(".tries"))
    learner.open(f"{link}/{items[1]}")
    press(page, "Let me try first")
    press(page, "Type, record or time it")
    page.locator("#turn textarea").fill(OWN_WORDS)
    press(page, "Check my answer")
    expect(page.get_by_text("every stage counts, including Go deeper")).to_be_visible()
    expect(page.locator("#go-on")).to_have_text("Watch the answer")
    page.locator("#to-homework").press("Enter")
    expect(page.locator("dd")).to_have_text("✗ Wrong: C applies only 3 writes a second")
    press(page, "Start: Challenge: Exactly one", "link")
    expect(page.locator("body[data-connection=open] .task .tally")).to_contain_text("done")
    learner.start(page.locator("#show-me"))
    expect(page.locator("#lesson")).to_have_attribute("data-solved", "", timeout=LONG_MS)
    press(page, "Finish")
    expect(page.locator("#items .state").last).to_have_text("✓ Finished")
    assert not any("pigeons" in (request.post_data or "") for request in campus.requests)

    teacher.reload()
    press(teacher, "Edit that lecture first")
    expect(teacher.locator("#entries .entry-title")).to_have_text(["How to vote", "Find the cause"])
    open_file(teacher, b"title: Week 2\norder: [slide: Mine, show: join]")
    expect(titles(teacher)).to_have_text(["Mine", "How to vote"])
    for _ in range(2):
        teacher.go_back()
        press(teacher, "Put them in front of a lecture")
        teacher.get_by_label("Your lecture").select_option(label="Week 2")
        press(teacher, "Add them")
        expect(titles(teacher)).to_have_text(["How to vote", "Find the cause", "Mine"])
    teacher.go_back()
    teacher.get_by_label("Their no.").fill("1")
    teacher.locator("#remove").press("Enter")
    agree(teacher)
    expect(teacher.locator("#sum")).to_contain_text("Nobody has joined")
    page.reload()
    expect(page.locator("#news")).to_have_text("Your record has been removed from this homework.")


def test_a_pass_in_the_lab_is_reported_and_its_code_stays_with_its_student(campus: Campus) -> None:
    teacher, link = campus.set_homework("lab/copy", "lab/wait", "asks_names")
    page = campus.visit(f"{link}/lab/copy")
    page.wait_for_url(link)  # Nobody has joined in this browser.
    join(page, "Ada")
    press(page, "Start", "link")
    lab = LabPage(page)
    lab.wait()
    expect(lab.break_it(f"# {OWN_WORDS}\n{STAGES[0].solution}")).to_contain_text("none of them broke it")
    lab.press("Next: Wait")
    expect(page).to_have_url(f"{link}/lab/wait")
    expect(lab.wait()).to_contain_text("You told Ann OK")
    expect(lab.editor).to_contain_text(OWN_WORDS)
    for size in sight.SHORT[:2]:
        page.set_viewport_size({"width": size[0], "height": size[1]})
        assert sight.cramped(page) + sight.covered_stops(page) == []
    page.locator("#to-homework").press("Enter")
    expect(page.locator("#items .state")).to_have_text(["✓ Passed", f"{STAGES[1].minutes} min"])
    leave(page, "#leave")
    assert OWN_WORDS not in page.evaluate("JSON.stringify(localStorage)")
    assert not any("pigeons" in (request.post_data or "") for request in campus.requests)

    teacher.reload()
    expect(teacher.locator("#lab-note")).to_be_visible()
    assert [row[3:5] for row in texts(teacher.locator("#students tbody tr"), "th, td")] == [
        ["1 passed", "0 passed"],
        ["✓ Passed", "Not passed"],
    ]


FILL_STORAGE = """() => {
  for (let size = 1 << 22, n = 0; size >= 1; )
    try { localStorage.setItem(`f${n++}`, "x".repeat(size)); } catch { size >>= 1; }
}"""


def set_due(page: Page, days: int) -> float:
    """Type a due time, and return the moment that it is in Berlin."""
    typed = f"{date.today() + timedelta(days)}T23:59"
    page.get_by_label("When are the items below due?").fill(typed)
    return datetime.fromisoformat(typed).replace(tzinfo=ZoneInfo("Europe/Berlin")).timestamp()


def save(page: Page, button: str = "Save the changes") -> None:
    press(page, button)
    expect(page.locator("#sum")).to_be_visible()


def first_week(campus: Campus) -> tuple[Page, Page]:
    teacher = campus.visit("/teach/homework", timezone_id="Europe/Berlin")
    tick(teacher, "lessons/small", "has_check")
    expect(teacher.locator("#total")).to_have_text("1 item, about 7 minutes")
    set_due(teacher, -2)
    press(teacher, "Set this homework")
    expect(teacher.locator("#set-says")).to_contain_text("already passed")
    due = datetime.fromtimestamp(set_due(teacher, 7), ZoneInfo("Asia/Tokyo"))
    save(teacher, "Set this homework")
    student = campus.visit(teacher.locator("#student-link").inner_text(), timezone_id="Asia/Tokyo")
    press(student, "Begin")
    hand_in(student)
    expect(student.locator(".due")).to_contain_text(f"{due:%H:%M} GMT+9")
    press(teacher, "Refresh")
    expect(teacher.locator("#check td").first).to_contain_text("of 1")
    return teacher, student


def second_week(teacher: Page, student: Page) -> None:
    press(teacher, "Change", "link")
    expect(teacher.locator("#listed li")).to_have_count(1)
    with teacher.context.new_page() as other:
        other.goto(teacher.url)
        other.get_by_label("Title").fill("Databases")
        save(other)
    tick(teacher, "practice/who-can-win-101-105", "asks_names")
    teacher.get_by_label("What should that field be called?").fill("Student number")
    set_due(teacher, 14)
    press(teacher, "Save the changes")
    expect(teacher.locator("#set-says")).to_contain_text("changed in another tab")
    expect(teacher.locator("#preview summary")).to_have_count(2)
    save(teacher)
    expect(teacher.locator("h1")).to_have_text("Databases")
    expect(teacher.locator("#name-notes")).to_contain_text("1 student without a name")
    student.reload()
    student.get_by_role("textbox", name="Student number").fill("s1234567")
    press(student, "Add it")
    expect(student.locator("#label")).to_have_text("s1234567")
    # Week 1 is unfinished. It stays open, and only the new item waits for its check.
    expect(student.locator("#items .button")).to_have_text(["Start", "Take the check first"])
    link = student.url
    student.goto(f"{link}/practice/who-can-win-101-105")
    student.wait_for_url(link)
    open_item(student)
    student.goto(link)
    press(student, "Take the check first")
    expect(student.locator("#check-title")).to_be_focused()
    hand_in(student, 2)


def give_marks(teacher: Page) -> None:
    """Two records share an id. The first has finished week 1, which is all that's due."""

    def marks() -> list[tuple[str, str]]:
        with teacher.expect_download() as download:
            press(teacher, "Marks for a gradebook")
        _, *rows = csv.reader(Path(download.value.path()).read_text("utf-8").splitlines())
        return [(row[0], row[-1]) for row in rows]

    expect(teacher.locator("#sum")).to_have_text("2 students joined, and 1 finished all that’s due so far.")
    press(teacher, "Marks for a gradebook")
    expect(teacher.locator("#news")).to_contain_text("no. 1 and 2 have the same name")
    press(teacher, "Rename no. 2")
    expect(teacher.get_by_label("Their name or id")).to_be_focused()
    expect(teacher.get_by_label("Their no.")).to_have_value("2")
    press(teacher, "They’re the same student")
    agree(teacher)
    expect(teacher.locator("#clashes-part")).to_be_hidden()
    expect(teacher.locator("#news")).to_be_empty()
    expect(teacher.locator("#sum")).to_have_text("1 student joined, and 1 finished all that’s due so far.")
    assert marks() == [("s1234567", "100")]
    teacher.get_by_label("Which work").select_option(index=2)
    assert marks() == [("s1234567", "0")]
    teacher.get_by_label("Which work").select_option("all")
    teacher.get_by_label("No. 1: 100%").press("ArrowDown")
    expect(teacher.locator("#students")).to_contain_text("no. 1, not counted")
    assert marks() == [("S1234567", "0")]
    teacher.get_by_label("The best record for each mark").check()
    expect(teacher.locator("#students")).to_contain_text("no. 2, not counted")
    teacher.get_by_label("Their no.").fill("2")
    teacher.get_by_label("Their name or id").fill("s7654321")
    teacher.keyboard.press("Enter")
    expect(teacher.locator("#namesakes-part")).to_be_hidden()
    expect(teacher.locator("#sum")).to_contain_text("2 students joined")
    assert marks() == [("s1234567", "33"), ("s7654321", "0")]


def test_thirty_items_keep_names_and_marks_in_sight_and_fit_on_paper(campus: Campus) -> None:
    teacher = campus.visit("/teach/homework")
    items = [f"practice/ok-wait-{number}" for number in range(1, 31)]
    due = {item: time.time() + 86_400 * (1 + place // 3) for place, item in enumerate(items)}
    choices = {"items": items, "due": due, "asks_names": True, "has_check": True, "check_seed": 1}
    made = teacher.request.post("/homework/create.json", data=choices, timeout=LONG_MS).json()
    join(campus.visit(f"/homework/{made['homework']['code']}"), "W" * 60)
    teacher.goto(f"/teach/homework/results#{made['homework']['code']}-{made['secret']}")
    table = teacher.locator("#students .counts")
    for width, pinned in ((1920, 3), (390, 2)):
        teacher.set_viewport_size({"width": width, "height": 664})
        cells = table.locator("tbody tr").last.locator("th, td")
        cells.last.scroll_into_view_if_needed()
        assert table.evaluate("(table) => table.clientWidth") >= width - 80
        for place in (*range(pinned), -1):
            expect(cells.nth(place)).to_be_in_viewport(ratio=0.95)
    teacher.set_viewport_size({"width": 673, "height": 1000})  # A4 without its margins.
    teacher.emulate_media(media="print")
    teacher.evaluate("dispatchEvent(new Event('beforeprint'))")
    expect(teacher.locator(".by-item thead th:not(:first-child)")).to_have_text([*map(str, range(1, 31))])
    edges = "(cells) => Math.max(...cells.map((each) => each.getBoundingClientRect().right))"
    assert 600 < teacher.locator("#printed-students td").evaluate_all(edges) <= 673


def test_three_weeks_with_a_restart_and_a_lost_code(campus: Campus, tmp_path: Path) -> None:
    teacher, student = first_week(campus)
    link = student.url
    campus.server.end(signal.SIGKILL)
    with closing(sqlite3.connect(tmp_path / "data/rooms.sqlite")) as store, store:  # The week goes by.
        store.execute("UPDATE homework SET due = json_object('lessons/small', unixepoch() - 60)")
    campus.start(urlsplit(link).port or 0)
    second_week(teacher, student)

    press(teacher, "Change", "link")
    expect(teacher.locator("#listed li")).to_have_count(2)
    tick(teacher, "lab/copy")
    set_due(teacher, 21)
    save(teacher)
    library = campus.visit(link)
    library.get_by_role("textbox", name="Student number").fill("S1234567")
    press(library, "Begin")
    expect(library.locator("#join-says")).to_contain_text("Was that you?")
    open_item(student, "Continue")
    teacher.get_by_label("Their no.").fill("1")
    teacher.locator("#reissue").press("Enter")
    agree(teacher)
    key = teacher.locator("#student-news code").inner_text()
    check(student, "at-once", None)  # This answer waits for the new code.
    expect(student.locator("#news")).to_contain_text("has replaced that personal code")
    for page in (student, library):
        page.get_by_label("Your personal code").fill(key)
        press(page, "Go on")
        expect(page.locator("dd")).to_have_text("✗ Wrong: At the same moment")
    learner = open_item(library)
    check(library, "after", "right")
    predict(learner, "none")
    press(library, "Finish")
    hand_in(library)
    expect(library.locator("#own-check")).to_contain_text("of 1 after")
    expect(library.locator(".due").first).to_contain_text("Marked late.")
    other = library.context.new_page()
    other.goto(link)
    expect(other.locator("#key")).to_have_text(key)
    leave(library, "#leave")
    expect(library.locator("#news")).to_contain_text("has forgotten you")
    for page in (library, other):
        expect(page.locator("#join")).to_be_visible()
        left = page.content() + page.evaluate("JSON.stringify([localStorage, sessionStorage])")
        assert not re.search(f"{key.replace('-', '-?')}|s1234567|same moment|pigeons", left)
    library.get_by_role("textbox", name="Student number").fill("S1234567")
    press(library, "Begin")
    press(library, "No, I’m somebody else")
    expect(library.locator("#check fieldset")).to_have_count(3)

    press(teacher, "Refresh")
    expect(teacher.locator("#students .verdict")).to_have_text("✓ Finished · late")
    teacher.emulate_media(media="print")
    expect(teacher.locator("#student-news code")).to_be_hidden()
    teacher.emulate_media(media="screen")
    give_marks(teacher)
    press(teacher, "Set again", "link")
    save(teacher, "Set this homework")
    expect(teacher.locator("#sum")).to_contain_text("Nobody has joined")
    student.goto(teacher.locator("#student-link").inner_text())
    expect(student.locator("#join li")).to_have_count(3)


@pytest.mark.smoke
def test_going_back_to_a_filled_form_ticks_no_other_item(campus: Campus) -> None:
    teacher, _ = campus.set_homework("lab/copy", "lab/wait")
    for link in ("Change", "Set again"):
        press(teacher, link, "link")
        expect(teacher.locator("#listed li")).to_have_count(2)
        press(teacher, "Cancel", "link")
        expect(teacher.locator("#sum")).to_be_visible()
        teacher.go_back()
        expect(teacher.locator("#listed li")).to_have_count(2)
        expect(teacher.locator("[name=item]:checked")).to_have_count(2)
        teacher.go_back()


def test_the_teachers_list_keeps_a_homework_whose_date_has_moved(campus: Campus) -> None:
    teacher, _ = campus.set_homework("lab/copy")
    teacher.clock.set_fixed_time(time.time() + 300 * 86_400)
    teacher.goto("/teach/homework")
    expect(teacher.locator("#own-list li")).to_have_count(1)


def test_a_full_storage_gets_a_sentence_and_loses_nothing(campus: Campus) -> None:
    page = campus.visit("/teach/homework")
    page.evaluate(FILL_STORAGE)
    tick(page, "lessons/small")
    save(page, "Set this homework")
    expect(page.locator("#unkept")).to_be_visible()
    page.goto(page.locator("#student-link").inner_text())
    press(page, "Begin")
    expect(page.locator("#join-says")).to_contain_text("storage is full")
    page.evaluate("localStorage.clear()")
    page.get_by_label("Your personal code").fill(page.locator("#join-says").inner_text().split()[-1])
    press(page, "Go on")
    open_item(page)
    page.evaluate(FILL_STORAGE)
    page.route("**/report.json*", lambda route: route.abort())
    check(page, "at-once", "wrong")
    expect(page.locator("#outbox")).to_contain_text("Keep this page open")
    page.unroute("**/report.json*")
    expect(page.locator("#outbox")).to_be_hidden()
    page.locator("#to-homework").press("Enter")
    expect(page.locator("dd")).to_have_text("✗ Wrong: At the same moment")


@pytest.mark.smoke
def test_an_answer_waits_until_a_new_connection_has_its_room(campus: Campus) -> None:
    """A server refuses requests while it loads the room, though the socket is connected."""
    page = campus.visit(campus.set_homework("lessons/small")[1])
    lines: list[WebSocketRoute] = []
    held: list[str | bytes] = []

    def relay(line: WebSocketRoute) -> None:
        def receive(text: str | bytes) -> None:
            is_held = len(lines) > 1 and str(text).startswith("42") and not is_loaded
            (held.append if is_held else line.send)(text)

        lines.append(line)
        line.connect_to_server().on_message(receive)

    is_loaded = False
    page.route_web_socket(re.compile("socket.io"), relay)
    press(page, "Begin")
    open_item(page)
    lines[0].close()
    until(page, lambda: held)
    check(page, "at-once", None)
    expect(page.locator("body")).to_have_attribute("data-connection", "lost")
    is_loaded = True
    for text in held:
        lines[-1].send(text)
    expect(page.locator(".quiz")).to_have_attribute("data-result", "wrong")


def test_a_recorded_step_keeps_its_tick(campus: Campus) -> None:
    """The room knows nothing of this step, as after it has expired, or for a slider's step from 0.7.0."""
    _, link = campus.set_homework("lessons/small", "asks_names")
    page = campus.visit(link)
    student = {"code": link.rpartition("/")[2], "key": join(page, "Ada")}
    page.request.post("/homework/report.json", data={**student, "item": "lessons/small", "done": ["bet"]})
    open_item(page)
    expect(page.locator("[data-to].done")).to_have_attribute("data-to", "bet")
    check(page, "after", "right")
    expect(page.locator("[data-to].done")).to_have_count(2)
