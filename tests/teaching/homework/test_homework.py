"""Homework through its requests. Whatever depends on the store runs on SQLite and PostgreSQL alike."""

from __future__ import annotations

import csv
import io
import json
import re
import shutil
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from server.__main__ import main
from server.hosts.web import sweeping
from server.hosts.web.app import create_app, open_rooms
from server.hosts.web.site.pages import Pages
from server.hosts.web.stores.homework_store import HomeworkStore
from server.hosts.web.stores.store import Store
from server.teaching.homework import items
from server.teaching.homework.results import QuestionTally
from server.teaching.homework.storage import AnswerRow, StoredStudent
from server.teaching.lectures.slides.lessons import LessonLayout
from server.teaching.lessons.assessments import answer_key
from server.teaching.lessons.library import Library
from server.teaching.rooms.catalogue import Catalogue, ours
from server.teaching.rooms.transfer import DAY_SECONDS
from server.work import finish
from tests.support import small_lesson
from tests.support.homework import Person, School, Student, Teacher
from tests.support.serving import ROOT
from tests.support.stores import SharedPostgresql, SharedSqlite

BET, QUIZ, NUMBER = "How many followers have it at once?", "When does a follower have it?", "How many OKs?"
STEPS = ["look", "bet", "again"]
AWKWARD = "it's 100% ? %s \\ $$ ; -- <b>é 😀"


# --- the store ---


def test_a_first_answer_counts_once_whichever_worker_gets_it(stored: School) -> None:
    teacher, other = Teacher(stored.app, title=AWKWARD, asks_names=True), stored.worker()
    ada = stored.student(teacher, AWKWARD).join("Twice")
    elsewhere = Student(other, teacher.code)
    elsewhere.own["key"] = re.sub("(....)", r"\1-", ada.own["key"].lower())
    ada.report(answers={"later": "at-once"}, done=["look"]).report(answers={"later": "at-once"})
    elsewhere.report(answers={"later": "after"}, done=["bet", "look", "unknown"])
    for choice in ("none", "both"):  # A prediction can be changed until its run begins.
        ada.report(answers={"bet": choice}, is_final=False)
    assert ada.record()["work"][0]["answers"][0] == {"ask": BET, "chosen": "Both of them", "right": None}
    elsewhere.report(answers={"bet": "none"})
    ada.report(answers={"bet": "both"}, is_final=False).report(answers={"bet": "both"})
    Student(other, teacher.code).join("Bo").report(answers={"bet": "both", "later": "at-once"}, done=STEPS)

    assert teacher.counts() == {BET: [1, 1], QUIZ: [2, 0]}
    results = Person(other, **teacher.own).do("results")
    assert results["homework"]["title"] == AWKWARD
    fields = ("number", "name", "done", "finished", "answered", "right")
    assert [[each[name] for name in fields] for each in results["results"]["students"]] == [
        [1, AWKWARD, [2], [False], 2, 1],
        [2, "Bo", [3], [True], 2, 0],
    ]
    assert results["results"]["questions"][1]["beliefs"] == [{"belief": "Copies are instant.", "count": 2}]
    assert elsewhere.do("record") == ada.do("record")
    assert ada.record()["work"][0]["next_step"] == "again"


def test_the_store_itself_keeps_a_final_answer(stored: School) -> None:
    """Two workers may both have read the record before either one writes."""
    teacher = Teacher(stored.app)
    store, code = HomeworkStore(stored.shared.open().database), teacher.code
    store.join(code, "key", StoredStudent(0, "", 1.0, 3.0, {}, [], {}), 9, 9)
    for steps, answer, is_final in (
        (["a"], "x", False),
        (["b", "a"], "y", True),
        ([], "z", True),
        ([], "z", False),
    ):
        for key in ("key", "removed"):
            store.add_work(
                code, key, "item", steps, [AnswerRow("item", "bet", "1", answer, is_final)], 2.0, 3.0
            )
    (student,) = store.students(code, 0, 9)
    assert (set(student.done["item"]), student.rows) == ({"a", "b"}, [AnswerRow("item", "bet", "1", "y")])


def test_a_class_that_arrives_at_once_gets_its_places_and_no_more(stored: School) -> None:
    teacher, workers = Teacher(stored.app), [stored.app]
    if isinstance(stored.shared, SharedPostgresql):
        workers.append(stored.worker())
    for each in workers:
        service = each.extensions["homework"]().service
        service.limits = replace(service.limits, students_max=12)

    def work(student: Student) -> bool:
        has_joined = bool(student.ask("join")["ok"])
        return has_joined and bool(student.report(answers={"later": "after"}))

    students = [Student(workers[number % len(workers)], teacher.code) for number in range(16)]
    with ThreadPoolExecutor(8) as pool:
        assert sum(pool.map(work, students)) == 12
    assert teacher.counts() == {QUIZ: [0, 12]}
    assert Student(stored.app, teacher.code).refusal("join").startswith("other: This homework is full.")


def test_records_are_gone_once_they_are_removed_or_deleted(stored: School) -> None:
    first = Teacher(stored.app, asks_names=True)
    ada, bo, cy = (
        stored.student(first, name).report(answers={"later": "after"}) for name in ("Ada", "Bo", "Cy")
    )
    ada.do("withdraw")
    first.do("remove", student=2)
    assert first.counts() == {QUIZ: [0, 1]}
    assert not re.search("'Ada'|'Bo'", str(stored.rows()))
    assert ada.refusal("report", item="lessons/small", done=STEPS).startswith("gone: ")
    assert bo.refusal("record").startswith("gone: ")
    assert ada.join("Ada").record()["work"][0]["answers"] == []
    first.do("delete")
    assert stored.rows() == []
    assert cy.refusal("record").startswith("gone: There's no homework with the code")


def test_a_homework_expires_from_its_last_use_and_a_record_from_its_last_work(stored: School) -> None:
    teacher = Teacher(stored.app)
    ada, bo = stored.student(teacher), stored.student(teacher)

    def records_after(days: float) -> list[int]:
        stored.clock.now += days * DAY_SECONDS
        sweeping.sweep(stored.app)
        return [number for (number,) in stored.shared.sql("SELECT number FROM student ORDER BY number")]

    told = bo.record()["expires_at"]
    assert records_after(199.9) == [1, 2]
    assert ada.report(done=STEPS).record()["expires_at"] == stored.clock.now + 200 * DAY_SECONDS
    assert bo.record()["expires_at"] == told, "looking isn't work"
    assert records_after(0.2) == records_after(199.7) == [1]
    teacher.change(due={"lessons/small": stored.clock.now + 199 * DAY_SECONDS})
    assert records_after(199.9) == []
    assert teacher.results()["students"] == []
    stored.clock.now += 200.1 * DAY_SECONDS
    assert teacher.refusal("results").startswith("gone: ")
    records_after(0)
    assert stored.rows() == []


def test_work_that_a_closed_homework_or_a_failing_store_refuses_can_be_sent_again(stored: School) -> None:
    teacher = Teacher(stored.app)
    ada, work = stored.student(teacher), {"item": "lessons/small", "answers": {"later": "after"}}
    teacher.do("close")
    assert ada.refusal("report", **work).startswith("closed: Your teacher has closed")
    assert Student(stored.app, teacher.code).refusal("join").startswith("closed: ")
    assert ada.do("record")["homework"]["is_closed"]
    teacher.do("reopen")
    with stored.shared.failing("read-only"):
        assert ada.refusal("report", **work).startswith("other: The server can't use its database")
    assert teacher.counts() == {}
    ada.do("report", **work)
    assert teacher.counts() == {QUIZ: [0, 1]}


def test_answers_keep_their_meaning_when_the_lesson_is_edited(stored: School) -> None:
    teacher, seen = Teacher(stored.app), stored.library.find("small").revision
    answers = {"bet": "both", "later": "at-once"}
    ada = stored.student(teacher).report(answers=answers, done=STEPS, revision=seen)
    late = stored.student(teacher)
    stored.edit(
        (BET, "Reworded?"), ("answer: after", "answer: at-once"), ("## look:", "## new: New\nHi.\n\n## look:")
    )
    stored.student(teacher).report(
        answers=answers, done=STEPS[:1], revision=stored.library.find("small").revision
    )
    late.report(answers=answers, revision=seen)  # It waited in an outbox.

    counts = {"Reworded?": [0, 3], QUIZ: [1, 0], f"{QUIZ}*": [2, 0]}
    assert teacher.counts() == counts
    rows = [(each["finished"], each["done"], each["right"]) for each in teacher.results()["students"]]
    assert rows == [([True], [4], 0), ([False], [0], 0), ([False], [1], 1)]
    assert [each["ask"] for each in ada.record()["work"][0]["answers"]] == [BET, QUIZ]
    (stored.folder / "01-small.md").unlink()
    stored.library.refresh()
    late.report(done=STEPS, revision=seen)
    assert teacher.counts() == counts
    assert late.record()["work"][0]["is_finished"]
    assert teacher.results()["opening"] is None


def test_a_mark_does_not_fall_when_a_finished_step_is_removed(stored: School) -> None:
    stored.edit(("## look:", "## extra: Extra\nHi.\n\n## look:"))
    teacher = Teacher(stored.app)
    stored.student(teacher).report(done=["extra", STEPS[0]])
    stored.edit()
    stored.student(teacher).report(done=STEPS[:1], revision=stored.library.find("small").revision)
    assert [each["percent_done"] for each in teacher.results()["students"]] == [50, 33]


def test_a_homework_that_was_set_with_a_step_can_be_finished_without_it(stored: School) -> None:
    stored.edit(("## look:", "## extra: Extra\nHi.\n\n## look:"))
    teacher = Teacher(stored.app)
    earlier = stored.student(teacher).report(done=STEPS[:1])
    stored.edit()
    for student in (earlier, stored.student(teacher)):
        student.report(done=STEPS, revision=stored.library.find("small").revision)
    assert [each["percent_done"] for each in teacher.results()["students"]] == [100, 100]


def test_the_store_takes_only_so_much(stored: School) -> None:
    stored.limit(stored_max=2, records_max=1)
    first, second = Teacher(stored.app), Teacher(stored.app)
    before = stored.rows()
    assert "already has 2 homeworks" in Person(stored.app).refusal("create", items=["lessons/small"])
    assert stored.rows() == before
    stored.student(first)
    assert "full" in Student(stored.app, second.code).refusal("join")


@pytest.mark.slow
def test_homework_is_copied_into_postgresql(database_url: str, tmp_path: Path) -> None:
    with ExitStack() as cleanup:
        school = School(SharedSqlite(tmp_path / "data", cleanup), tmp_path / "lessons")
        teacher = Teacher(school.app)
        school.student(teacher).report(answers={"later": "after"}, done=STEPS)
        results = teacher.results()
    with ExitStack() as cleanup:
        school.shared = SharedPostgresql(database_url, cleanup)
        assert main(["copy-data", str(tmp_path / "data"), "--database", database_url]) == 0
        assert Person(school.worker(), **teacher.own).do("results")["results"] == results


# --- who may see what ---


def test_only_the_secret_opens_the_results_and_the_store_has_only_digests(school: School) -> None:
    teacher, other = Teacher(school.app), Teacher(school.app)
    ada = school.student(teacher, "Not asked for")
    for secret in ("", teacher.code, ada.own["key"], other.own["secret"], school.rows()[0][1]):
        for action in (
            "outline",
            "results",
            "csv",
            "marks",
            "reissue",
            "rename",
            "choose",
            "close",
            "reopen",
            "delete",
            "remove",
        ):
            assert "doesn't open the results" in teacher.refusal(action, secret=secret, student=1)
    assert ada.refusal("record", code=other.code).startswith("gone: ")
    room = ada.do("record")["room"]
    for text in (teacher.own["secret"], ada.own["key"], room, "Not asked for"):
        assert text not in str(school.rows()) + json.dumps(teacher.do("results"))
    assert school.app.extensions["sockets"].visitors.key(room) is not None
    assert school.student(teacher).do("record")["room"] != room


def test_a_report_has_no_place_for_words_or_a_verdict(school: School) -> None:
    teacher = Teacher(school.app)
    ada = school.student(teacher)
    before = school.rows()
    for fields in ({"right": True}, {"answers": {"bet": "My own words."}}, {"done": "look"}):
        assert ada.refusal("report", item="lessons/small", **fields).startswith("invalid: ")
    ada.report(
        answers={"bet": "my-words", "mine": "none", "seen": "one", "later": 3}, tried="none", done=["mine"]
    )
    ada.report("lessons/other", done=STEPS).report("before", answers={"bet": "none"})
    assert school.rows() == before


def test_the_run_decides_and_not_the_authors_marks(school: School) -> None:
    school.edit(('match: "x == 0"', 'match: "x == 9"'), ('match: "x > 0"', 'match: "x < 9"'))
    teacher = Teacher(school.app)
    for number in (1, 3, 3, 7):
        school.student(teacher).report(answers={"bet": "both", "seen": number})
    school.student(teacher).report(answers={"bet": None}).report(answers={"bet": "both"})  # Skipped at first.
    assert teacher.counts() == {BET: [0, 4], NUMBER: [1, 2, 1]}
    bet, _, number = teacher.results()["questions"]
    assert (bet["missed"], bet["beliefs"]) == (0, [])
    assert (number["missed"], number["beliefs"]) == (3, [{"belief": "Copies are instant.", "count": 2}])


def test_bad_input_gets_a_sentence(school: School) -> None:
    teacher, anybody = Teacher(school.app, asks_names=True), Person(school.app)
    ada = Student(school.app, teacher.code)
    assert "Choose between 1 and 100" in anybody.refusal("create", items=[])
    assert "lessons/gone isn't available" in anybody.refusal("create", items=["lessons/gone"])
    assert "Shorten it to 100" in anybody.refusal("create", items=["lessons/small"], title="x" * 101)
    assert "check can't be opened" in anybody.refusal("create", items=["lessons/small"], has_check=True)
    assert "Type your name" in ada.refusal("join", name=" \0\u200b")
    assert "Shorten it to 60" in ada.refusal("join", name="x" * 61)
    assert "isn't a personal code" in ada.refusal("join", name="Ada", key="1234")
    assert "isn't a homework's code" in ada.refusal("join", code="\0")
    assert ada.join(" A\0da\n\u202eL ").record()["name"] == "A da L"
    assert "too fast" in [ada.ask("join", name="Ada") for _ in range(20)][-1]["error"]["says"]
    get = anybody.browser.get
    for path in (f"/homework?code={teacher.code.lower()}+", f"/HOMEWORK/{teacher.code}"):
        assert get(path).location == f"/homework/{teacher.code}"
    for path in ("/homework/222222", "/homework?code=<b>", f"/homework/{teacher.code}/lessons/other"):
        assert (get(path).status_code, "<b>" in get(path).text) == (404, False)
    assert not anybody.browser.post("/homework/create.json", data="[").json["ok"]


def test_names_stay_text_in_the_csv(school: School) -> None:
    teacher = Teacher(school.app, asks_names=True)
    names = [
        "=SUM(A1)",
        "+A1",
        "-1+2",
        "@x",
        "\uff1dA1",
        "-1",
        "007",
        "s1234567",
        "jo42@uni.example",
        "May 5",
        "True",
        'Zoë "Z", Jr;=A',
    ]
    for name in names:
        school.student(teacher, name).report(answers={"bet": "both"}, done=STEPS)
    text = teacher.do("csv")["csv"]
    rows = list(csv.DictReader(io.StringIO(text.removeprefix("\ufeff"))))
    assert [row["name"] for row in rows] == [*(f"'{name}" for name in names[:5]), *names[5:]]
    assert text.splitlines()[-1].startswith('"Zoë')
    bet = f"A small lesson: {BET}"
    assert [rows[0][each] for each in (bet, f"right: {bet}", "items finished")] == ["Both of them", "0", "1"]


def test_stages_of_the_lab_are_passed_as_the_browser_reports(school: School) -> None:
    assert [each["id"] for each in items.offered(school.library)["The lab"]][:2] == ["lab/copy", "lab/wait"]
    teacher, without = Teacher(school.app, "lab/copy", "lessons/small", "lab/wait"), Teacher(school.app)
    ada = school.student(teacher).report("lab/wait", done=["passed"]).report("lab/read", done=["passed"])
    ada.report("lab/copy", done=["look"], answers={"later": "after"}).report(done=STEPS[:1])
    assert [each["is_finished"] for each in ada.record()["work"]] == [False, False, True]
    assert teacher.results()["students"][0]["finished"] == [False, False, True]
    (row,) = csv.DictReader(io.StringIO(teacher.do("csv")["csv"]))
    assert list(row.items())[6:10] == [
        ("Lab, stage 1: Copy: passed", "0"),
        ("A small lesson: steps done", "1"),
        ("A small lesson: finished", "0"),
        ("Lab, stage 2: Wait: passed", "1"),
    ]
    page = ada.browser.get(f"/homework/{teacher.code}/lab/read")
    assert "frame-src 'self'" in page.headers["Content-Security-Policy"]  # For the sandbox.
    assert page.text.count("isn’t part of your homework") == 4
    for path in (f"{without.code}/lab/copy", f"{teacher.code}/lab/other"):
        assert ada.browser.get(f"/homework/{path}").status_code == 404


def test_an_authors_own_files_are_offered_first_and_apart_from_ours(tmp_path: Path) -> None:
    folder = small_lesson.folder(tmp_path)
    shutil.copy(next((ROOT / "lessons").glob("*-lag.md")), folder)  # A copy of ours stays in its place.
    assert main(["lessons", "new", "--lessons", str(folder), "interview/40-mine"]) == 0
    offered = items.offered(Library([ROOT / "lessons", folder], is_lazy=True))
    assert [(heading, [each["id"] for each in found]) for heading, found in offered.items()][:2] == [
        ("Your own lessons", ["lessons/small"]),
        ("Your own interview questions", ["interview/mine"]),
    ]
    assert "lessons/lag" in [each["id"] for each in offered["Lessons"]]


def test_a_site_of_plain_files_points_to_scorm(school: School) -> None:
    files = Pages(Catalogue(school.library), {}, lambda path: path in ("join", "teach/homework")).files()
    page = files["teach/homework.html"].decode()
    assert "needs a server" in page
    assert 'href="../manual/plain-files.html#a-scorm-package"' in page
    assert "new-homework" not in page


def test_a_lecture_called_homework_keeps_its_address(school: School) -> None:
    (school.folder / "lectures").mkdir()
    (school.folder / "lectures/homework.yaml").write_text("title: Mine\norder: [lesson: small]", "utf-8")
    browser = school.app.test_client()
    assert "<title>Mine" in browser.get("/teach/homework").text
    (link,) = set(re.findall(r'href="([^"]+)">Set homework', browser.get("/teach").text))
    assert "A new homework" in browser.get(link).text


# --- the check, and the next lecture ---


def test_a_homework_keeps_the_form_that_an_upgrade_replaced(stored: School) -> None:
    def start() -> Teacher:
        stored.add_our_lessons()
        return Teacher(stored.app, has_check=True)

    form = stored.folder / "assessments/form-b.md"
    form.parent.mkdir()
    form.write_bytes((ROOT / "lessons/assessments/earlier/form-b.md").read_bytes())
    old = start()
    form.unlink()
    new = start()
    student = stored.student(old)
    due = student.record()["due"]
    assert due["revision"] == "7c5d5666b1806648" != stored.student(new).record()["due"]["revision"]
    answers = {each["id"]: each["options"][1]["id"] for each in due["form"]["questions"]}
    assert answers["retry"] == "n-2"
    assert student.report("before", answers=answers, revision=due["revision"]).record()["due"] is None


def test_the_check_compares_the_same_students_before_and_after(stored: School) -> None:
    stored.add_our_lessons()
    teacher = Teacher(stored.app, has_check=True)

    def hand_in(student: Student, right: int, phase: str | None = None) -> str:
        due = student.record()["due"]
        key = answer_key(stored.library.assessments[due["form"]["id"]])
        answers = {
            name: each.right if place < right else next(iter(each.misconceptions))
            for place, (name, each) in enumerate(key.items())
        }
        student.report(phase or due["phase"], answers=dict(list(answers.items())[1:]))  # One is missing.
        student.report(phase or due["phase"], answers=answers, revision=due["revision"])
        return str(due["form"]["id"])

    ada, bo, cy = (stored.student(teacher) for _ in range(3))
    hand_in(ada, 10, "after")  # It isn't due.
    assert [hand_in(ada, 3), hand_in(bo, 6), hand_in(cy, 0)] == ["form-b", "form-a", "form-b"]
    assert ada.record()["due"] is None
    assert [hand_in(each.report(done=STEPS), right) for each, right in ((ada, 8), (bo, 5))] == [
        "form-a",
        "form-b",
    ]
    check = teacher.results()["check"]
    topics = check.pop("topics")
    assert check.pop("first")[0] == {"answered": 3, "right": 2, "both": 2}
    assert check == {"both": 2, "only_before": 1, "higher": 1, "same": 0, "lower": 1}
    assert [each["before"] for each in topics] == [2, 2, 2, 1, 1, 1, 0, 0, 0, 0]
    assert [each["after"] for each in topics] == [2, 2, 2, 2, 2, 1, 1, 1, 0, 0]
    record = ada.record()
    assert (record["checks"], record["due"], record["work"][0]["answers"]) == (["before", "after"], None, [])
    assert [each["answered"] for each in teacher.results()["students"]] == [0, 0, 0]


@pytest.mark.slow
def test_the_most_missed_questions_become_ten_minutes_on_the_wall() -> None:
    with closing(Store(None)) as store:
        app = create_app(open_rooms(store, ours()), ours())
        teacher = Teacher(app, "lessons/lag", asks_names=True)
        assert teacher.results()["opening"] is None
        answers = {"instant": "waits", "bet": "level", "rising": "network"}
        Student(app, teacher.code).join("Ada").report("lessons/lag", answers=answers, tried="narrow")
        bo = Student(app, teacher.code).join("Bo")
        bo.report("lessons/lag", answers=answers | {"instant": "error", "bet": "grows"}, tried="applies")
        bo.report("lessons/lag", tried="far")
        results = teacher.results()
        counts = [(each["missed"], len(each["beliefs"])) for each in results["questions"]]
        assert counts == [(2, 1), (1, 1), (2, 2)]  # The quiz is in an optional step.
        order = results["opening"]["order"]
        assert [each.get("steps") for each in order] == [None, ["instant"], ["bet"], ["flat"]]
        assert sum(each["minutes"] for each in order) == 10
        assert "2 of 2 missed" in order[1]["notes"]
        assert teacher.browser.post("/halls", json={"order": json.dumps(results["opening"])}).json["ok"]


@pytest.mark.slow
def test_a_question_may_record_and_a_challenge_is_told_from_a_lesson() -> None:
    with closing(Store(None)) as store:
        chosen = ("interview/sync-or-async", "challenges/two-leaders")
        teacher = Teacher(create_app(open_rooms(store, ours()), ours()), *chosen)
        assert teacher.do("results")["homework"]["items"][1]["title"].startswith("Challenge: ")
        for item, may_record in zip(chosen, (True, False), strict=True):
            headers = teacher.browser.get(f"/homework/{teacher.code}/{item}").headers
            assert ("microphone=(self)" in headers["Permissions-Policy"]) == may_record
            assert ("media-src blob:" in headers["Content-Security-Policy"]) == may_record


@pytest.mark.slow
@pytest.mark.parametrize("heading", items.HEADINGS.values())
def test_every_shipped_question_has_its_authors_answer_and_a_place_on_the_wall(heading: str) -> None:
    library = ours().library
    for entry in items.offered(library)[heading]:
        version = finish(items.current(library, entry["id"]).make_version())
        for name, question in version["questions"].items():
            lesson = items.lesson_of(library, entry["id"])
            drafts = LessonLayout(library, lesson, [lesson.step(question["step"])]).drafts
            assert question["ask"] in [each.fields["title"] for each in drafts if each.kind == "ask"], name
            assert question["right"], (entry["id"], name)
            assert not any(question["options"][each]["belief"] for each in question["right"]), (
                entry["id"],
                name,
            )


def test_the_commonest_misconception_adds_up_its_options() -> None:
    beliefs = {"right": "", "a": "Common", "b": "Common", "c": "Rare", "d": ""}
    options = {name: {"text": name, "belief": belief} for name, belief in beliefs.items()}
    question: Any = {"step": "", "ask": "", "premise": "", "options": options, "right": ["right"]}
    tally = QuestionTally("lessons/small", question, False, Counter(right=9, a=2, b=2, c=3, d=5))
    assert tally.document()["beliefs"] == [{"belief": "Common", "count": 4}]
