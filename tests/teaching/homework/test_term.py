"""One homework through a term: changes, due times, lost codes, marks and a check that grows."""

from __future__ import annotations

import time
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest

from server.__main__ import main
from server.hosts.web.app import create_app, open_rooms
from server.hosts.web.stores.homework_store import HomeworkStore
from server.hosts.web.stores.opening import open_store
from server.teaching.homework import items, topics
from server.teaching.homework.opening import this_weeks
from server.teaching.lessons.library import Library
from server.teaching.lessons.practice.generation import OPTION_IDS
from server.teaching.lessons.practice.kinds import PRACTICE_KINDS
from server.teaching.rooms.catalogue import Catalogue
from server.teaching.rooms.transfer import DAY_SECONDS
from tests.released.corpus import Corpus
from tests.released.homework import STUDENTS
from tests.support.homework import Person, School, Student, Teacher
from tests.support.serving import ROOT

SMALL, WAIT, LOSS, LAB = "lessons/small", "practice/ok-wait-1-2", "practice/failover-loss-1", "lab/copy"
STEPS = ["look", "bet", "again"]
WEEK_SECONDS = 7 * DAY_SECONDS


def hand_in(teacher: Teacher, student: Student, right: int) -> tuple[str, list[str]]:
    """Answer the check that's due, some of it rightly by the preview. Return its phase and questions."""
    preview = teacher.do("preview", items=teacher.form()["choices"]["items"], check_seed=0)
    solved = (each for topic in preview["topics"] for form in topic["forms"] for each in form)
    key = {each["premise"] + each["ask"]: each["right"] for each in solved}
    due, answers = student.record()["due"], {}
    for place, each in enumerate(due["form"]["questions"]):
        text = key[each["premise"] + each["ask"]]
        answers[each["id"]] = next(o["id"] for o in each["options"] if (o["text"] == text) == (place < right))
    student.report(due["phase"], answers=answers)
    return due["phase"], list(answers)


def restart(school: School, *people: Person) -> None:
    school.app = school.worker()
    for each in people:
        each.browser = Person(school.app).browser


@pytest.mark.slow
def test_three_weeks_of_a_course(stored: School, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    stored.clock.now = time.time()  # The command line goes by the real clock.
    stored.add_our_lessons()
    first, second, third = (stored.clock.now + week * WEEK_SECONDS for week in (1, 2, 3))

    # Week 1, without names.
    preview = Person(stored.app).do("preview", items=[SMALL, WAIT], check_seed=7)
    teacher = Teacher(stored.app, SMALL, WAIT, has_check=True, check_seed=7, due={SMALL: first, WAIT: first})
    assert teacher.do("preview", items=[SMALL, WAIT], check_seed=8) == preview
    ada, bo = stored.student(teacher), stored.student(teacher)
    waits, losses = ["ok-wait-1", "ok-wait-2"], ["failover-loss-1", "failover-loss-2"]
    assert hand_in(teacher, ada, 1) == hand_in(teacher, bo, 0) == ("before", waits)
    assert [(each["right"], each["answered"]) for each in teacher.results()["check"]["first"]] == [
        (1, 2),
        (0, 2),
    ]
    assert (ada.record()["check_answers"], ada.record()["due"]) == ([], None)
    ada.report(done=STEPS, answers={"later": "after"}).report(WAIT, done=["q1", "q2"])
    bo.report(done=STEPS[:1], answers={"later": "at-once"}).report(WAIT, done=["q1"])
    assert hand_in(teacher, ada, 2) == ("after", waits)
    assert [each["is_right"] for each in ada.record()["check_answers"]] == [True, True, False, True]
    counts = teacher.counts()

    # Week 2 brings names and an item. Bo catches up late.
    stored.clock.now = first + 1
    teacher.change(LOSS, title="Databases", asks_names=True, due={LOSS: second})
    ada.do("name", name="s1234567")
    assert [row["Student"] for row in teacher.table("marks")] == ["s1234567"]
    assert bo.refusal("name", name="S1234567", may_share_name=False).startswith("taken: ")
    bo.do("name", name="0042", may_share_name=False)
    assert hand_in(teacher, ada, 0) == hand_in(teacher, bo, 2) == ("before", losses)
    assert hand_in(teacher, ada.report(LOSS, done=["q1"]), 1) == ("after", losses)
    assert hand_in(teacher, bo.report(WAIT, done=["q2"]), 0) == ("after", waits)

    # Week 3: a restart, and both Bo and the teacher have lost their keys.
    stored.clock.now = second + 1
    restart(stored, teacher, ada, bo)
    record, key = bo.record(), teacher.do("reissue", student=2)["key"]
    for action in ("record", "join", "name", "withdraw"):
        assert bo.refusal(action, name="Bo").startswith("replaced: ")
    bo.own["key"] = key
    assert bo.record() == record
    url = getattr(stored.shared, "url", None)
    store = ["--database", url] if url else ["--data", str(tmp_path / "data")]
    assert [main(["reissue-link", code, *store]) for code in ("222222", "?", teacher.code.lower())] == [
        2,
        2,
        0,
    ]
    request = teacher.own | {"edition": 1, "choices": {"items": [LAB]}}
    assert "doesn't open" in teacher.refusal("results")
    assert "doesn't open" in teacher.refusal("change", **request)
    teacher.own["secret"] = capsys.readouterr().out.strip().rpartition("-")[2]
    teacher.change(LAB, due={LAB: third})
    ada.report(LAB, done=["passed"])

    assert teacher.counts() == counts
    assert [(row["name"], row["items late"], row["percent done"]) for row in teacher.table()] == [
        ("s1234567", "0", "100"),
        ("0042", "1", "33"),
    ]
    assert teacher.do("marks")["csv"].splitlines() == [
        '"Student","ID","SIS User ID","SIS Login ID","Section","Databases: percent done"',
        '"s1234567","","s1234567","s1234567","",100',
        '"0042","","0042","0042","",33',
    ]
    check = teacher.results()["check"]
    assert [(each["before"], each["after"]) for each in check["topics"]] == [(1, 1), (0, 1), (0, 1), (0, 0)]
    assert (check["higher"], check["same"], check["lower"]) == (1, 1, 0)


@pytest.mark.slow
def test_an_item_that_is_taken_out_leaves_the_check_until_it_comes_back(school: School) -> None:
    school.add_our_lessons()
    teacher = Teacher(school.app, WAIT, has_check=True, check_seed=7)
    ada, bo = school.student(teacher), school.student(teacher)
    for each in (ada, bo):
        hand_in(teacher, each, 0)
        hand_in(teacher, each.report(WAIT, done=["q1", "q2"]), 2)
    teacher.change(LOSS)
    for each in (ada, bo):
        hand_in(teacher, each, 1)
    hand_in(teacher, ada.report(LOSS, done=["q1"]), 0)
    check = teacher.results()["check"]
    assert (len(check["topics"]), check["both"], check["only_before"]) == (4, 2, 0)

    teacher.change(items=[LOSS])
    rest = teacher.results()["check"]
    assert (rest["topics"], rest["both"], rest["only_before"]) == (check["topics"][2:], 1, 1)
    teacher.change(items=[WAIT, LOSS])
    assert teacher.results()["check"] == check


@pytest.mark.slow
def test_a_new_weeks_check_holds_up_only_its_own_items(school: School) -> None:
    school.add_our_lessons()
    teacher = Teacher(school.app, WAIT, LAB, has_check=True, check_seed=7)
    ada = school.student(teacher)
    assert ada.record()["locked"] == [WAIT, LAB]
    hand_in(teacher, ada, 0)
    teacher.change(LOSS)
    assert ada.record()["locked"] == [LOSS]
    hand_in(teacher, ada, 0)
    assert ada.record()["locked"] == []


@pytest.mark.slow
def test_a_check_that_is_added_later_leaves_earlier_work_open(school: School) -> None:
    school.add_our_lessons()
    teacher = Teacher(school.app, WAIT, LAB)
    begun, idle = school.student(teacher).report(LAB, done=["passed"]), school.student(teacher)
    teacher.change(LOSS, has_check=True, check_seed=7)
    teacher.change(title="Week 2")
    assert begun.record()["locked"] == idle.record()["locked"] == [LOSS]
    hand_in(teacher, idle, 0)
    assert (idle.record()["locked"], teacher.do("outline")["homework"]["removed"]) == ([], [])


def test_an_item_that_is_taken_out_comes_back_with_its_answers_and_its_due_time(school: School) -> None:
    teacher = Teacher(school.app, SMALL, LAB, due={SMALL: school.clock.now + 10})
    ada = school.student(teacher).report(answers={"later": "after"})
    teacher.change(items=[LAB])
    school.clock.now += 11
    ada.report(answers={"bet": "both"}, done=STEPS)  # Her page was still open.
    assert teacher.counts() == {}
    teacher.change(SMALL)
    assert list(teacher.counts().values()) == [[0, 1], [0, 1]]
    assert teacher.table()[0]["A small lesson: late"] == "1"
    teacher.change(due={SMALL: school.clock.now + 10})  # An extension.
    school.clock.now += 11
    school.edit(("## look:", "## new: New\nHi.\n\n## look:"))
    assert not ada.report(done=["new"]).record()["work"][1]["is_late"]


def test_the_next_lecture_opens_with_this_weeks_questions() -> None:
    questions: Any = [{"item": item, "missed": 1} for item in ("old", "now", "next", "undated")]
    for wall in (13, 15):
        found = this_weeks(questions, {"old": 7, "now": 14, "next": 21}, wall)
        assert [each["item"] for each in found] == ["now", "undated"]


@pytest.mark.slow
def test_an_opener_names_the_subject_of_a_practice_question(school: School) -> None:
    school.add_our_lessons()
    teacher = Teacher(school.app, WAIT)
    for option in OPTION_IDS[:2]:
        school.student(teacher).report(WAIT, answers={"q1": option})
    assert teacher.results()["opening"]["order"][1]["title"] == "Question 1: How long does the OK wait?"


def test_a_bad_due_time_or_a_stale_form_changes_nothing(stored: School) -> None:
    teacher, now = Teacher(stored.app), stored.clock.now
    store = HomeworkStore(stored.shared.open().database)
    stale, (read, versions) = teacher.form(LAB), store.load(teacher.code)
    teacher.change(title="First")
    rows = stored.rows()
    assert teacher.refusal("change", **stale).startswith("changed: ")
    assert not store.change(read, versions)  # Another worker had read it already.
    assert "already passed" in teacher.refusal("change", **teacher.form(due={SMALL: now}))
    assert "within 200 days" in teacher.refusal("change", **teacher.form(due={SMALL: 1e12}))
    assert "already passed" in Person(stored.app).refusal("create", items=[SMALL], due={SMALL: 0})
    assert stored.rows() == rows


def test_a_name_that_is_taken_never_opens_that_record(school: School) -> None:
    teacher = Teacher(school.app, asks_names=True)
    first = school.student(teacher, "Zoë Li").report(done=STEPS)
    first.do("join", name="Zoë Li", may_share_name=False)  # The same request again.
    second = Student(school.app, teacher.code)
    assert "Was that you?" in second.refusal("join", name=" zoe\u0308  li", may_share_name=False)
    assert second.join("zoë li").record()["work"][0]["done"] == 0
    assert teacher.results()["name_clashes"] == [[1, 2]]


def test_no_name_is_a_formula_or_a_special_row_in_the_marks(school: School) -> None:
    teacher = Teacher(school.app, asks_names=True)
    for name in ("=A1", "x;=A1", "Points Possible"):
        school.student(teacher, name)
    cells = [(row["Student"], row["SIS User ID"]) for row in teacher.table("marks")]
    assert cells == [("'=A1", "'=A1"), ("x;=A1", ""), ("points possible", "points possible")]


@pytest.mark.slow
def test_the_check_asks_only_about_what_the_items_teach(school: School) -> None:
    school.edit(("[M-REPL-INSTANT]", "[M-TIMEOUT-MEANS-FAILED, M-SENT-IS-STORED]"))
    school.add_our_lessons()
    named = [item for each in topics.TAUGHT_BY.values() for item in each]
    assert all(items.current(school.library, item) for item in named)
    named += [f"lessons/{kind.lesson}" for kind in PRACTICE_KINDS.values()]
    everything = Person(school.app).do("preview", items=named, check_seed=1)["topics"]
    assert sorted(len(each["forms"][0]) for each in everything) == [1] * 6 + [2] * len(PRACTICE_KINDS)
    assert "\\nE's log: `1" in str(everything)
    assert not any(question in each["forms"][1] for each in everything for question in each["forms"][0])
    assert topics.topics_of(school.library, ["lessons/sharding", LAB, "lessons/failover", SMALL]) == [
        ("failover-loss", ["lessons/failover"]),
        ("retry", [SMALL]),
    ]
    teacher = Teacher(school.app, SMALL, LAB)
    early, late = school.student(teacher).report(done=STEPS[:1]), school.student(teacher)
    teacher.change(has_check=True)
    assert early.record()["due"] is None
    assert hand_in(teacher, late, 0) == ("before", ["retry"])
    assert hand_in(teacher, late.report(done=STEPS), 1) == ("after", ["retry"])  # The lab holds nobody up.


@pytest.mark.slow
@pytest.mark.parametrize("way", ["folder", "dump", "copy-data"])
def test_a_homework_of_0_3_0_can_change_and_keeps_its_forms(
    way: str, tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    corpus = Corpus(ROOT / "tests/released/2dfacc3")
    data, given = corpus.copy_data(tmp_path / "data"), corpus.given
    url = None if way == "folder" else request.getfixturevalue("postgresql").new_database()
    if way == "dump":
        corpus.load_dump(url)
        given = given["postgresql"]
    elif url:
        assert main(["copy-data", str(data), "--database", url]) == 0
    catalogue = Catalogue(Library([ROOT / "lessons", corpus.folder / "lessons"], is_lazy=True))
    with closing(open_store(str(data), url)) as store:
        app = create_app(open_rooms(store, catalogue), catalogue)
        teacher = Person(app, **given["homework"])
        before = teacher.do("results")["results"]
        chosen = ["lessons/mine", LAB, WAIT]
        choices = {"items": chosen, "has_check": True, "check_seed": 1, "due": dict.fromkeys(chosen, 9e9)}
        teacher.do("change", edition=0, choices=choices)
        after = teacher.do("results")["results"]
        assert (after["check"], after["questions"][:-2]) == (before["check"], before["questions"])
        assert [(each["percent_done"], each["late"]) for each in after["students"]] == [
            (66, []),
            (8, []),
            (0, []),
        ]
        student = Person(app, code=teacher.own["code"], key=teacher.do("reissue", student=3)["key"])
        assert len(student.do("record")["record"]["due"]["form"]["questions"]) == 10
        marked = student.do("record", key=STUDENTS["Finished"])["record"]["check_answers"]
        assert len({each["question"]["premise"] for each in marked}) == 20
