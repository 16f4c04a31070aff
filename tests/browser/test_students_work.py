"""What a student made stays theirs, whatever the teacher removes, until they leave the computer."""

from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.browser.homework import Campus, check, join, open_item, press
from tests.support.browser.lab import VERDICT_MS, LabPage
from tests.support.browser.visitor import agree, until

CODE = "# Carrier pigeons – é\nclass Replica(Node):\n    pass\n"


@pytest.fixture
def campus(chromium: Browser, tmp_path: Path) -> Iterator[Campus]:
    with ExitStack() as cleanup:
        yield (campus := Campus(chromium, tmp_path, cleanup))
        assert campus.exceptions == campus.server.errors == []


def write_code(page: Page, link: str) -> None:
    page.goto(f"{link}/lab/copy")
    expect((lab := LabPage(page)).editor).to_contain_text("Replica", timeout=VERDICT_MS)
    lab.write(CODE)
    until(page, lambda: "pigeons" in storage(page))


def storage(page: Page) -> str:
    return page.evaluate("JSON.stringify(localStorage)")


def copy_of(page: Page) -> str:
    answer = page.request.post("/mirror", data={"revision": {"writer": "test", "count": 0}})
    return json.dumps(answer.json()["records"])


def remove_first_student(teacher: Page) -> None:
    teacher.reload()
    teacher.get_by_label("Their no.").fill("1")
    teacher.locator("#remove").click()
    agree(teacher)
    expect(teacher.locator("#sum")).to_contain_text("Nobody has joined")


@pytest.mark.smoke
def test_no_double_press_deletes_a_homework(campus: Campus) -> None:
    teacher, link = campus.set_homework("lessons/small")
    dialog, delete = teacher.get_by_role("dialog"), teacher.locator("#delete")
    teacher.clock.install()
    teacher.clock.pause_at(teacher.evaluate("Date.now() + 60_000") / 1000)
    delete.dblclick()
    expect(dialog).to_contain_text("Delete “<i>Week 3</i>”?This deletes the homework for good")
    act = dialog.locator(".kill").bounding_box()
    assert act is not None
    teacher.mouse.click(act["x"] + 5, act["y"] + 5)  # A second tap, wherever the first one was.
    teacher.clock.resume()
    expect(dialog.locator(".kill")).to_be_enabled()
    teacher.mouse.down(click_count=2)  # The second half of a very slow double click.
    teacher.mouse.up(click_count=2)
    expect(dialog).to_be_visible()
    teacher.keyboard.press("Escape")
    for _ in range(2):
        expect(teacher.locator("dialog.confirm")).to_have_count(0)  # Until then, the button is still busy.
        delete.press("Enter")
        teacher.keyboard.press("Enter")
    assert teacher.request.get(link).ok
    delete.click()
    agree(teacher)
    expect(teacher.locator("#news")).to_contain_text("has been deleted")


def test_leaving_saves_the_code_and_removes_only_that_students_progress(campus: Campus) -> None:
    _, link = campus.set_homework("lessons/small", "lab/copy", "asks_names")
    page = campus.visit("/lessons")
    page.evaluate("""localStorage.progress = JSON.stringify({ version: 1, steps: {
      "other/step@1": { done: true }, "small/bet@1": { done: true, prediction: "earlier" } } })""")
    page.goto(link)
    key = join(page, "Ada")
    student = open_item(page)
    check(page, "after", "right")
    student.go_on()
    page.goto("/lessons/small?step=quiz")  # Only looking at a step doesn't make it somebody else's.
    until(page, lambda: "small/quiz@1#" in copy_of(page) and '\\"seen\\":2' in copy_of(page))
    write_code(page, link)
    page.goto(link)
    with page.expect_download() as download:
        page.locator("#leave").dblclick()
    expect(page.get_by_role("dialog")).to_contain_text(key)
    assert "pigeons" in storage(page)
    agree(page)
    expect(page.locator("#join")).to_be_visible()
    assert "pigeons" not in storage(page)
    assert "Ada" not in storage(page)
    left = json.loads(page.evaluate("localStorage.progress"))
    assert {name for name, row in left["steps"].items() if row.get("done")} == {"other/step@1", "small/bet@1"}
    assert (left["steps"]["small/bet@1"]["prediction"], left["quizzes"]) == ("earlier", {})
    assert "small/quiz@1#" not in copy_of(page)
    assert "other/step@1" in copy_of(page)

    home = campus.visit(link)
    home.get_by_label("Your personal code").fill(key)
    press(home, "Go on")
    expect(home.locator("#label")).to_have_text("Ada")
    home.goto(f"{link}/lab/copy")
    expect(LabPage(home).editor).to_contain_text("Replica", timeout=VERDICT_MS)
    home.locator("#lab-file").set_input_files(download.value.path())
    expect(LabPage(home).editor).to_contain_text("pigeons")
    assert [
        json.loads(row)["code"] for name, row in json.loads(storage(home)).items() if "/lab/" in name
    ] == [CODE]


@pytest.mark.parametrize("loss", ["cleared", "released"])
def test_leaving_removes_progress_from_before_an_emptied_storage_or_an_upgrade(
    campus: Campus, loss: str
) -> None:
    _, link = campus.set_homework("lessons/small", "asks_names")
    page = campus.visit(link)
    key = join(page, "Ada")
    open_item(page)
    check(page, "after", "right")
    until(page, lambda: "small/quiz@1#" in copy_of(page) and "homework/outbox" not in storage(page))
    page.goto("/manual")
    if loss == "cleared":
        page.evaluate("localStorage.clear()")
        page.goto(link)
        page.get_by_label("Your personal code").fill(key)
        press(page, "Go on")
    else:  # Up to 0.11.0, nothing said whose progress it was.
        page.evaluate("""() => {
          for (const name of Object.keys(localStorage))
            if (name.startsWith("changes/")) delete localStorage[name];
            else localStorage[name] = localStorage[name].replace(',"isNoted":true', "");
        }""")
        page.goto(link)
    expect(page.locator("#label")).to_have_text("Ada")
    assert "small/quiz@1#" in storage(page)
    page.locator("#leave").click()
    agree(page)
    expect(page.locator("#join")).to_be_visible()
    assert "small/" not in storage(page)
    until(page, lambda: "small/" not in copy_of(page))


def test_continue_opens_the_step_that_a_student_left(campus: Campus) -> None:
    _, link = campus.set_homework("lessons/small", "asks_names")
    page = campus.visit(link)
    join(page, "Ada")
    open_item(page).go_on()  # Without an answer.
    page.goto(link)
    expect(open_item(page, "Continue").step).to_have_attribute("data-step", "bet")


def test_a_removed_student_keeps_their_code_and_their_unsent_answer(campus: Campus) -> None:
    teacher, link = campus.set_homework("lessons/small", "lab/copy", "asks_names")
    page = campus.visit(link)
    join(page, "Ada")
    write_code(page, link)
    page.goto(link)
    open_item(page)
    remove_first_student(teacher)
    check(page, "at-once", None)
    expect(page.locator("#news")).to_contain_text("has been removed")
    expect(former := page.locator("#former")).to_contain_text("Earlier work of Ada")
    join(page, "Ada L")
    press(page, "It’s mine")
    expect(page.locator("dd")).to_have_text("✗ Wrong: At the same moment")
    expect(former).to_be_empty()
    page.goto(f"{link}/lab/copy")
    expect(LabPage(page).editor).to_contain_text("pigeons", timeout=VERDICT_MS)


def test_the_page_of_a_deleted_homework_offers_the_code_and_a_way_to_leave(campus: Campus) -> None:
    teacher, link = campus.set_homework("lab/copy", "asks_names")
    page = campus.visit(link)
    join(page, "Ada")
    write_code(page, link)
    teacher.locator("#delete").click()
    agree(teacher)
    expect(teacher.locator("#news")).to_contain_text("has been deleted")
    page.reload()
    with page.expect_download() as download:
        press(page, "Save the lab code")
    assert CODE in download.value.path().read_text("utf-8")
    press(page, "Leave this computer")
    with page.expect_navigation():
        agree(page)
    assert "Ada" not in storage(page)
    assert "pigeons" not in storage(page)
