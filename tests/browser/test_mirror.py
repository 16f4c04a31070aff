"""Work outlives the browser's storage. Two contexts with one cookie are like one browser on two ports."""

from __future__ import annotations

import json
from typing import Any

import pytest
from playwright.sync_api import Page, Route, expect

from tests.browser.conftest import MakeContext
from tests.support.browser.editor import add
from tests.support.browser.visitor import agree, until

STEP = {"done": True, "tries": 0, "hints": 0, "prediction": None, "seen": 1, "at": 1}
SCORE = {"score": 4, "of": 4, "at": 1, "times": 1, "missed": []}
FILL = """for (let size = 2 ** 22, count = 0; size >= 1; )
  try { localStorage[count++] = "x".repeat(size); } catch { size /= 2; }"""


def lab(code: str, at: int, *, passed: bool = False) -> dict[str, Any]:
    return {"code": code, "passed": passed, "hints": 0, "at": at}


def draft(title: str) -> str:
    return json.dumps([{"head": {"title": title}, "entries": [], "editedAtMs": 1}])


def progress(page: Page) -> dict[str, Any]:
    return json.loads(page.evaluate("localStorage.progress ?? '{}'"))


def change(page: Page, **tables: dict[str, Any]) -> None:
    """Set rows of the progress, or delete them with None."""
    whole = {"version": 1} | progress(page)
    for name, rows in tables.items():
        whole[name] = {key: row for key, row in (whole.get(name, {}) | rows).items() if row is not None}
    store(page, {"progress": json.dumps(whole)})


def store(page: Page, texts: dict[str, str]) -> None:
    page.evaluate("(texts) => Object.assign(localStorage, texts)", texts)


def copy_of(page: Page) -> dict[str, str] | None:
    """Return the server's copy, as a new writer gets it."""
    return page.request.post("/mirror", data={"revision": {"writer": "test", "count": 0}}).json()["records"]


def sync(*pages: Page) -> None:
    """Come back to each page's tab, and wait until its browser and the server agree."""
    for page in pages:
        page.evaluate("""() => new Promise((resolve) => {
          document.addEventListener("mirror:changed", resolve, { once: true });
          document.dispatchEvent(new Event("visibilitychange"));
        })""")


@pytest.fixture
def here(page: Page) -> Page:
    page.goto("/lessons")
    return page


def another_port(make_context: MakeContext, page: Page, address: str = "/lessons") -> Page:
    context = make_context()
    context.add_cookies(page.context.cookies())
    (other := context.new_page()).goto(address)
    return other


@pytest.mark.smoke
def test_an_emptied_browser_gets_its_work_back_unasked(here: Page) -> None:
    change(here, steps={"whole-pattern/x@1": STEP}, lab={"1": lab("mine", 1)})
    private = ("own-words/a/b", "homework/set/ABCDEF", "homework/lab/ABCDEF.1/1", "taken/ABCDEF.1/q")
    store(here, dict.fromkeys(private, '"pigeons"'))
    here.goto("/teach/new#new")
    add(here, "end")
    here.get_by_placeholder("Untitled lecture").fill("Week <1>")
    until(here, lambda: "Week <1>" in str(copy_of(here)))
    assert "pigeons" not in str(copy_of(here))
    before = progress(here)
    here.goto("/manual")
    here.evaluate("localStorage.clear()")
    here.goto("/teach")
    assert here.locator("#drafts h3").all_text_contents() == ["Week <1>"]  # It's there in the first picture.
    assert {name: progress(here)[name] for name in before} == before


@pytest.mark.parametrize("text", [None, "{damaged"])
def test_progress_that_is_gone_or_damaged_is_no_deletion(here: Page, text: str | None) -> None:
    change(here, lab={"1": lab("mine", 1)})
    sync(here)
    here.evaluate("(text) => text ? (localStorage.progress = text) : delete localStorage.progress", text)
    here.reload()
    until(here, lambda: "mine" in here.evaluate("localStorage.progress ?? ''"))
    assert here.evaluate("localStorage['progress-damaged']") == text
    assert "mine" in str(copy_of(here))


def test_a_later_revision_replaces_its_ancestor_and_a_deletion_stays(here: Page, make_context) -> None:
    change(here, drills={"q": SCORE}, lab={"1": lab("good", 1, passed=True)}, steps={"a/b@1": STEP})
    store(here, {"lecture-drafts/one": draft("One")})
    sync(here)
    there = another_port(make_context, here)
    change(there, lab={"1": lab("worse", 2)}, steps={"a/b@1": None})
    there.evaluate("delete localStorage['lecture-drafts/one']")
    change(here, drills={"q": SCORE | {"score": 1}})
    sync(there, here, there)
    for page in (here, there):
        assert (progress(page)["lab"], progress(page)["steps"]) == ({"1": lab("worse", 2)}, {})
        assert progress(page)["drills"]["q"]["score"] == 1
        assert page.evaluate("localStorage['lecture-drafts/one']") is None


@pytest.mark.smoke
def test_what_both_sides_changed_is_kept_twice(here: Page, make_context) -> None:
    change(here, lab={"1": lab("start", 1)})
    store(here, {"lecture-drafts/one": draft("One"), "lecture-drafts/two": draft("Two")})
    sync(here)
    there = another_port(make_context, here)
    for page in (here, there):
        page.route("**/mirror", lambda route: route.fulfill(json={"ok": False, "error": {"says": "Wait."}}))
    change(here, lab={"1": lab("passed", 2, passed=True)})
    change(there, lab={"1": lab("later", 3)})
    store(here, {"lecture-drafts/one": draft("Here"), "lecture-drafts/two": draft("Edited")})
    store(there, {"lecture-drafts/one": draft("There")})
    there.evaluate("delete localStorage['lecture-drafts/two']")
    for page in (here, there):
        page.unroute("**/mirror")
    sync(here, there, here)
    for page in (here, there):
        assert progress(page)["lab"]["1"] == lab("passed", 2, passed=True) | {"others": ["later"]}
        page.goto("/teach")
        assert sorted(page.locator("#drafts h3").all_text_contents()) == ["Edited", "Here", "There"]


def test_a_lost_answer_does_not_bring_back_what_was_deleted_since(here: Page, make_context) -> None:
    def lose_answer(route: Route) -> None:
        route.fetch()
        route.fulfill(body="")

    here.route("**/mirror", lose_answer)
    change(here, steps={"a/b@1": STEP}, lab={"1": lab("first", 1)})
    sync(here)
    there = another_port(make_context, here)
    change(there, steps={"a/b@1": None}, lab={"1": lab("second", 2)})
    sync(there)
    here.unroute("**/mirror")
    sync(here)
    assert (progress(here)["steps"], progress(here)["lab"]) == ({}, {"1": lab("second", 2)})


def test_a_copy_that_is_gone_deletes_nothing_and_is_made_again(here: Page) -> None:
    change(here, lab={"1": lab("mine", 1)})
    sync(here)
    here.context.clear_cookies()
    here.reload()
    until(here, lambda: "mine" in str(copy_of(here)))
    assert progress(here)["lab"] == {"1": lab("mine", 1)}


def test_a_record_that_does_not_fit_is_not_taken_for_deleted(here: Page, make_context) -> None:
    there = another_port(make_context, here)
    store(there, {"room": "x" * 1000})
    there.evaluate(FILL)
    there.evaluate("delete localStorage.room")
    store(here, {"lecture-drafts/one": draft("One" * 1000)})
    sync(here, there, there, here)
    assert "OneOne" in str(copy_of(here))
    assert here.evaluate("localStorage['lecture-drafts/one']") == draft("One" * 1000)


def test_one_switch_removes_the_copy_and_stops_the_copying(here: Page, make_context) -> None:
    change(here, lab={"1": lab("mine", 1)})
    sync(here)
    here.locator("#keep-title").click()
    (switch := here.get_by_label("Keep a copy")).dblclick()
    assert "mine" in str(copy_of(here))
    agree(here)
    expect(switch).not_to_be_checked()
    assert copy_of(here) is None
    there = another_port(make_context, here)
    expect(there.get_by_label("Keep a copy")).not_to_be_checked()
    change(there, lab={"2": lab("private", 1)})
    with there.expect_request("**/mirror") as asked:
        sync(there)
    assert "private" not in str(asked.value.post_data)
    assert progress(here)["lab"] == {"1": lab("mine", 1)}
    there.context.clear_cookies()  # A new cookie doesn't turn it on again.
    there.reload()
    sync(there, there)
    assert copy_of(there) is None
    expect(there.get_by_label("Keep a copy")).not_to_be_checked()
    switch.click()
    expect(switch).to_be_checked()
    until(here, lambda: "mine" in str(copy_of(here)))


def test_a_frame_keeps_no_copy(here: Page) -> None:
    here.goto("/embed/whole-pattern")
    asked: list[str] = []
    here.on("request", lambda request: asked.append(request.url))
    until(here, lambda: progress(here))
    here.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
    here.reload(wait_until="networkidle")
    assert not any("mirror" in url.rpartition("/")[2] for url in asked if not url.endswith(".js"))
