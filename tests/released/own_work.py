"""Do the work that only a browser keeps, and observe what a program's pages make of it.

That's a learner's code, words, logs and practice, a lecturer's drafts and PDF, and a homework's two sides."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from playwright.sync_api import Browser, FilePayload, Locator, Page, expect

from tests.released.browser_checks import QUESTIONS, STORAGE_FILE, numbers, open_cluster, returning_learner
from tests.released.comparing import at_least
from tests.released.corpus import read_json
from tests.released.program import Program
from tests.released.recipe import OWN_PDF, OWN_REPLICA, TYPED_LOGS
from tests.support.browser import practice
from tests.support.browser.editor import WAIT_MS, rows
from tests.support.browser.lab import LabPage
from tests.support.browser.learner import LONG_MS, Learner, explain
from tests.support.browser.pdfs import choose

READ_DATABASES = """async () => {
  const done = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
  const plain = (value) =>
    (value instanceof ArrayBuffer ? { buffer: [...new Uint8Array(value)] } : { value });
  const databases = await indexedDB.databases();
  for (const each of databases) {
    const database = await done(indexedDB.open(each.name));
    each.stores = {};
    for (const name of database.objectStoreNames) {
      const store = database.transaction(name).objectStore(name);
      const [keys, values] = await Promise.all([store.getAllKeys(), store.getAll()].map(done));
      each.stores[name] = keys.map((key, at) => ({ key, ...plain(values[at]) }));
    }
    database.close();
  }
  return databases;
}"""
WRITE_DATABASE = """({ name, version, stores }) => new Promise((resolve, reject) => {
  const opening = indexedDB.open(name, version);
  opening.onupgradeneeded = () => {
    for (const [storeName, rows] of Object.entries(stores)) {
      const store = opening.result.createObjectStore(storeName);
      for (const { key, value, buffer } of rows)
        store.put(buffer ? new Uint8Array(buffer).buffer : value, key);
    }
  };
  opening.onsuccess = () => resolve(opening.result.close());
  opening.onerror = reject;
})"""


def work(page: Page) -> dict[str, Any]:
    """Do each kind of work, once the editor has its draft. Return IndexedDB's contents, and the links."""
    page.goto("/teach/new")
    choose(page, "Choose the file", OWN_PDF)
    expect(page.locator("#stored-pdfs li")).to_have_count(1, timeout=LONG_MS)
    databases = page.evaluate(READ_DATABASES)

    learner = Learner(page).open("/lessons/mine?step=bet")
    learner.step.locator("input[value=none]").check()
    learner.run(learner.step.locator(".experiment"))
    explain(page, "It has to <travel> first.")
    pass_stage(page, "/lab/copy", "# My own – “first” try")
    add_version(page)
    for seed, is_right in ((1, False), (2, True)):
        page.goto(f"/practice/ok-wait?n={seed}")
        practice.answer(learner, "ok-wait", seed, is_right=is_right)
    type_logs(page)

    # The check has no question about the author's own lesson.
    checked = set_and_join(page, "Week 2", "lessons/mine", "lessons/lag", "has_check")
    page.locator("#check fieldset input").first.check()
    begun = set_and_join(page, "Week <3>", "lessons/mine", "lab/copy")
    pass_stage(page, f"{begun}/lab/copy", "# For the homework")
    # This comes last, because any page of a homework would send the answer.
    learner.open(f"{begun}/lessons/mine?step=recall")
    page.route("**/homework/report.json*", lambda route: route.abort())
    learner.step.locator("input[value=at-once]").check()
    page.get_by_role("button", name="Check").click()
    expect(page.locator("#outbox")).to_be_visible()
    return {"databases": databases, "homework": {"in its check": checked, "begun": begun}}


def open_logs(page: Page) -> list[Locator]:
    """Open the dialog of given logs, and return its two fields."""
    open_cluster(page, "/play")
    page.locator("#scenarios").dispatch_event("click")  # The button may be in a closed section.
    page.get_by_role("menuitem", name="Start from given logs").click()
    return [page.locator("#typed-logs"), page.locator("#typed-terms")]


def type_logs(page: Page) -> None:
    for field, text in zip(open_logs(page), TYPED_LOGS, strict=True):
        field.fill(text)
    page.get_by_role("button", name="Start", exact=True).click()
    expect(page.locator("#given")).to_be_visible()


def pass_stage(page: Page, address: str, comment: str) -> None:
    lab = LabPage(page).open(address)
    lab.press("Hint 1 of 3")
    expect(lab.break_it(f"{comment}\n{OWN_REPLICA}")).to_contain_text("none of them broke it")


def add_version(page: Page) -> None:
    """Open a file in the lab, and switch back to the code that was there."""
    lab = LabPage(page)
    file: FilePayload = {"name": "other.py", "mimeType": "text/plain", "buffer": b"# From my <other> laptop"}
    page.locator("#lab-file").set_input_files(file)
    expect(lab.editor).to_contain_text("laptop")
    lab.press("Switch versions")
    expect(lab.editor).to_contain_text("Replica")


def set_and_join(page: Page, title: str, *choices: str) -> str:
    """Set a homework, and join it in the same browser. Return the students' address."""
    page.goto("/teach/homework", wait_until="networkidle")
    page.get_by_label("Title").fill(title)
    for choice in (*choices, "asks_names"):
        box = page.locator(f"input[value='{choice}'], input[name='{choice}']")
        box.evaluate("(box) => box.closest('details')?.setAttribute('open', '')")
        box.check()
    page.get_by_role("button", name="Set this homework").click()
    expect(page.locator("h1")).to_have_text(title)
    address = "/homework/" + page.locator("#student-link").inner_text().rpartition("/")[2]
    page.goto(address)
    page.get_by_label("Your name").fill("Student")
    page.get_by_role("button", name="Begin").click()
    expect(page.locator("#label")).to_have_text("Student")
    return address


def stored(program: Program, part: str) -> Any:
    return read_json(program.corpus.folder / STORAGE_FILE)[part]


def see_pdf(program: Program, browser: Browser) -> dict[str, Any]:
    """Open the draft that shows a PDF, and wait for the words of its second page."""
    with returning_learner(program, browser) as page:
        page.goto("/join")
        for database in stored(program, "databases"):
            page.evaluate(WRITE_DATABASE, database)
        page.goto("/teach/new")
        rows(page).filter(has_text=".pdf").first.click()
        page.get_by_role("radio", name="Page 2").scroll_into_view_if_needed()
        expect(page.get_by_role("img", name="Slide 2")).to_be_visible(timeout=LONG_MS)
        return {"files": page.locator("#stored-pdfs li").count()}


def see_draft_list(program: Program, browser: Browser) -> dict[str, Any]:
    with returning_learner(program, browser) as page:
        page.goto("/teach")
        expect((titles := page.locator("#drafts h3")).first).to_be_visible()
        return {"titles": titles.all_text_contents()}


def see_logs(program: Program, browser: Browser) -> dict[str, Any]:
    with returning_learner(program, browser) as page:
        return {"typed": [field.input_value() for field in open_logs(page)]}


def see_practice(program: Program, browser: Browser) -> dict[str, Any]:
    """Return the streak, and the question that comes next."""
    with returning_learner(program, browser) as page:
        page.goto("/practice")
        expect(entry := page.locator("[data-practice=ok-wait]")).to_have_attribute("data-state", "begun")
        streak = entry.locator(".meter .done").count()
        page.goto("/practice/ok-wait")
        page.wait_for_url("**/ok-wait?n=*")  # The page first has question 1, and then goes on to the next.
        return {"streak": streak, "next": page.locator("[data-question]").get_attribute("data-question")}


def see_words(program: Program, browser: Browser) -> dict[str, Any]:
    with returning_learner(program, browser) as page:
        learner = Learner(page).open("/lessons/mine?step=bet")
        learner.step.locator("input[value=none]").check()
        learner.run(learner.step.locator(".experiment"))
        return {"words": learner.step.locator(".own-answer p").text_content()}


def see_code(program: Program, browser: Browser) -> dict[str, Any]:
    """Return a stage's code, in and out of a homework, and where the lab goes on."""
    seen: dict[str, Any] = {}
    with returning_learner(program, browser) as page:
        for name, start in (("own", ""), ("homework", stored(program, "homework")["begun"])):
            page.goto(f"{start}/lab/copy")
            expect(editor := LabPage(page).editor).to_contain_text("Replica", timeout=LONG_MS)
            expect(page.locator("#lab-hint")).to_contain_text("Hint 2")
            seen[name] = editor.locator(".cm-line").all_text_contents()
        page.goto("/lab")
        page.wait_for_url("**/lab/*")
        return {**seen, "next stage": page.url.rpartition("/")[2]}


def see_other_version(program: Program, browser: Browser) -> dict[str, Any]:
    with returning_learner(program, browser) as page:
        page.goto("/lab/copy")
        expect((lab := LabPage(page)).editor).to_contain_text("Replica", timeout=LONG_MS)
        lab.press("Switch versions")
        expect(lab.editor).not_to_contain_text("Replica")
        return {"code": lab.editor.locator(".cm-line").all_text_contents()}


def see_demo_draft(program: Program, browser: Browser) -> dict[str, Any]:
    """Open the draft that has a demo, and return its sentences and its questions."""
    with returning_learner(program, browser) as page:
        page.goto("/teach")
        page.locator("#drafts h3 a", has_text="My own demo").click()
        expect((sentences := page.locator(".run-panel .sentence")).first).to_be_visible(timeout=WAIT_MS)
        questions = page.locator(".run-panel select option:checked")
        return {"sentences": sentences.all_text_contents(), "questions": questions.all_text_contents()}


def see_interview(program: Program, browser: Browser) -> dict[str, Any]:
    """Return the follow-ups that the list of questions counts as missed, and the plan's date and wishes."""
    with returning_learner(program, browser) as page:
        page.goto("/interview")
        expect(page.locator("#plan-body a").first).to_be_visible()
        questions = page.locator("[data-question]").evaluate_all(QUESTIONS)
        page.locator("#plan-change").click()
        wishes = [each.input_value() for each in page.locator("#plan-form select").all()]
        date = page.evaluate("JSON.parse(localStorage.progress).plans.interview.date")
        return {"missed": numbers(questions, r"(\d+) follow-ups? missed"), "date": date, "wishes": wishes}


def see_copied_work(program: Program, browser: Browser) -> dict[str, Any]:
    """Come back to the server's copy with an emptied storage, and then with the one that it was made from."""
    cookies, seen = {"room": stored(program, "visitor")}, {}
    for name, local in (("emptied", {}), ("whole", stored(program, "local"))):
        with returning_learner(program, browser, local=local, cookies=cookies) as page:
            with page.expect_response("**/mirror*"):
                page.goto("/teach")
            expect((titles := page.locator("#drafts h3")).first).to_be_visible()
            progress = page.evaluate("JSON.parse(localStorage.progress)")
            seen[name] = {"drafts": titles.all_text_contents(), "steps": at_least(progress["steps"])}
            seen[name] |= {table: progress[table] for table in ("lab", "follow_ups", "drills")}
    return seen


def see_homework(program: Program, browser: Browser) -> dict[str, Any]:
    """Come back as the student, whose unsent answer must arrive, and then as the teacher."""
    addresses = stored(program, "homework")
    with returning_learner(program, browser) as page:
        page.goto(addresses["begun"])
        expect(page.locator("dd")).to_contain_text("At the same moment as the leader")
        seen: dict[str, Any] = {name: page.locator(f"#{name}").text_content() for name in ("label", "key")}
        seen["finished"] = page.locator("#items [data-finished]").count()
        page.goto(addresses["in its check"])
        expect(page.locator("#check fieldset").first).to_be_visible()
        seen["ticked"] = page.locator("#check :checked").count()
        page.goto("/teach/homework")
        page.locator(f"a[href*='#{addresses['begun'].rpartition('/')[2]}-']").click()
        expect(page.locator("#students")).to_contain_text(seen["label"])
        return {**seen, "results of": page.locator("h1").text_content()}


CHECKS: dict[str, Callable[[Program, Browser], Any]] = {
    "stored PDF": see_pdf,
    "listed drafts": see_draft_list,
    "stored logs": see_logs,
    "stored practice": see_practice,
    "stored words": see_words,
    "stored code": see_code,
    "stored homework": see_homework,
    "stored versions": see_other_version,
    "stored demo": see_demo_draft,
    "stored interview": see_interview,
    "copied work": see_copied_work,
}
