"""Marks that a teacher can give credit for, and the records that they belong to."""

from __future__ import annotations

import csv
import shutil
from contextlib import closing
from pathlib import Path
from random import Random

import pytest

from server.__main__ import main
from server.hosts.web.app import create_app, open_rooms
from server.hosts.web.stores.opening import open_store
from server.teaching.lessons.library import Library
from server.teaching.rooms.catalogue import Catalogue
from server.teaching.rooms.transfer import DAY_SECONDS
from tests.released.corpus import CORPORA, Corpus
from tests.released.homework import LESSON, STUDENTS
from tests.support.homework import Person, School, Student, Teacher
from tests.support.serving import ROOT

SMALL, STEPS = "lessons/small", ["look", "bet", "again"]
WEEKS = [[SMALL, "lab/copy"], ["lab/wait"], ["lab/read"]]
WEEK_SECONDS = 7 * DAY_SECONDS


def marks(teacher: Person, **fields: object) -> list[tuple[str, int]]:
    """Return the id and the mark in each row of the file for a gradebook."""
    _, *rows = csv.reader(teacher.do("marks", **fields)["csv"].splitlines())
    return [(row[0], int(row[-1])) for row in rows]


def finish(student: Student, items: list[str]) -> None:
    for item in items:
        student.report(item, done=STEPS if item == SMALL else ["passed"])


def test_three_weeks_of_marks_for_a_student_who_is_always_on_time(stored: School) -> None:
    times = [stored.clock.now + week * WEEK_SECONDS for week in (1, 2, 3)]
    teacher = Teacher(stored.app, *WEEKS[0], asks_names=True, due=dict.fromkeys(WEEKS[0], times[0]))
    on_time, behind = stored.student(teacher, "s1"), stored.student(teacher, "s2")
    behind.report(done=STEPS[:1])
    assert "Nothing is due yet" in teacher.refusal("marks", mark="so_far")
    for week, (so_far, of_all) in enumerate([(16, 66), (11, 75), (8, 100)]):
        finish(on_time, WEEKS[week])
        stored.clock.now = times[week] + 1
        assert marks(teacher, mark="so_far") == [("s1", 100), ("s2", so_far)]
        if week < 2:
            teacher.change(*WEEKS[week + 1], due=dict.fromkeys(WEEKS[week + 1], times[week + 1]))
        assert marks(teacher, mark="so_far") == [("s1", 100), ("s2", so_far)]
        assert [marks(teacher, mark=at)[0] for at in times[: week + 1]] == [("s1", 100)] * (week + 1)
        assert marks(teacher)[0] == ("s1", of_all)  # As in 0.4.0, later weeks count here.

    finish(behind, WEEKS[1])  # Late work counts in full.
    results = teacher.results()
    assert results["due_times"] == times
    assert [each["percent_by_due"] for each in results["students"]] == [[100, 100, 100], [16, 100, 0]]
    last = list(teacher.table()[1].items())[-7:]
    assert [value for _, value in last] == ["1", "33", "33", "16", "100", "0", "1"]
    assert [name for name, _ in last[:3]] == ["items late", "percent done", "percent of work due so far"]
    assert list(teacher.table("marks")[0])[-1] == "Homework: percent done"
    assert "No item is due at that time" in teacher.refusal("marks", mark=times[0] + 1)
    assert teacher.refusal("marks", mark="best").startswith("invalid: ")


def test_an_item_without_a_due_time_is_never_due(school: School) -> None:
    teacher = Teacher(school.app, SMALL, "lab/copy", asks_names=True, due={SMALL: school.clock.now + 1})
    finish(school.student(teacher, "s1"), [SMALL])
    assert teacher.table()[0]["percent of work due so far"] == ""
    school.clock.now += 1
    assert (marks(teacher, mark="so_far"), marks(teacher)) == ([("s1", 100)], [("s1", 50)])


def test_a_gradebook_gets_one_record_for_each_id(stored: School) -> None:
    teacher = Teacher(stored.app, asks_names=True)
    _, second, _ = (stored.student(teacher, name) for name in ("s1", "S1", "s1"))
    teacher.do("merge", student=1)
    assert marks(teacher) == [("s1", 0)]
    second.report(done=STEPS[:2])
    assert marks(teacher) == [("S1", 66)]
    for number in (2, 3, 1):
        teacher.do("choose", student=number)
        assert [row["student"] for row in teacher.table() if row["in the gradebook"] == "1"] == [str(number)]
    assert marks(teacher) == [("s1", 0)]
    teacher.do("remove", student=1)
    teacher.do("rename", student=3, name=" 0042\n")
    assert (marks(teacher), teacher.results()["namesakes"]) == ([("S1", 66), ("0042", 0)], [])
    teacher.do("choose", student=3)
    teacher.do("rename", student=3, name="s1")  # That choice was made for another id.
    assert marks(teacher) == [("S1", 66)]
    for number, name in ((2, "=A1"), (3, "'=A1")):
        teacher.do("rename", student=number, name=name)
    assert (marks(teacher), second.record()["name"]) == ([("'=A1", 66)], "=A1")

    rows = stored.rows()
    assert "no student with the number 9" in teacher.refusal("choose", student=9)
    assert "no student with the number 9" in teacher.refusal("rename", student=9, name="s9")
    assert "Type their new name" in teacher.refusal("rename", student=2, name=" - ")
    assert "Shorten it to 60" in teacher.refusal("rename", student=2, name="x" * 61)
    assert stored.rows() == rows


def test_each_mark_comes_from_the_best_record_for_it(stored: School) -> None:
    due = {"lab/copy": stored.clock.now + 10, "lab/wait": stored.clock.now + 20}
    teacher = Teacher(stored.app, *due, asks_names=True, due=due)
    for item in due:
        finish(stored.student(teacher, "s1"), [item])
    teacher.do("merge", student=2)

    def weeks() -> list[int]:
        return [mark for at in due.values() for _, mark in marks(teacher, mark=at)]

    assert weeks() == [100, 100]
    teacher.do("choose", student=2)
    assert weeks() == [0, 100]
    assert [each["gives_a_mark"] for each in teacher.results()["students"]] == [False, True]
    teacher.do("choose", student=2, is_chosen=False)
    assert weeks() == [100, 100]


def test_invisible_characters_make_no_second_student(school: School) -> None:
    teacher, persian = Teacher(school.app, asks_names=True), "\u0647\u200c\u0632"
    for name in (
        "s77\u200b",
        "\ufeffs7\u00ad7",
        "s77\u200d",
        "\u200es77 \u3164",
        "s77",
        persian,
        persian[::2],
    ):
        school.student(teacher, name)
    for number in (1, 6):
        teacher.do("merge", student=number)
    assert marks(teacher) == [("s77", 0), (persian, 0)]


def test_the_first_students_can_be_asked_for_alone(school: School, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("server.teaching.homework.service.STUDENTS_PER_READ", 2)
    teacher, seen = Teacher(school.app), []
    for _ in range(3):
        school.student(teacher)
        first = teacher.do("results", is_partial=True)["results"]
        seen.append((len(first["students"]), first["is_partial"]))
    assert seen == [(1, False), (2, True), (2, True)]
    assert (len(teacher.results()["students"]), teacher.results()["is_partial"]) == (3, False)


def test_the_teacher_labels_the_students_field(stored: School) -> None:
    teacher = Teacher(stored.app, asks_names=True, name_label="<b>Student number")
    student = Student(stored.app, teacher.code)
    assert student.browser.get(f"/homework/{teacher.code}").text.count("&lt;b&gt;Student number") == 2
    teacher.change(name_label="Login")
    assert 'Fill in "Login" first' in student.refusal("join")
    assert "Shorten it to 60" in teacher.refusal("change", **teacher.form(name_label="x" * 61))


@pytest.mark.slow
def test_each_practice_question_has_columns_of_its_own(school: School) -> None:
    school.add_our_lessons()
    teacher = Teacher(school.app, "practice/ok-wait-1-3", "practice/ok-wait-9")
    headings = next(csv.reader(teacher.do("csv")["csv"].splitlines()))
    assert len(set(headings)) == len(headings)
    assert [sum(each.endswith(f"(question {number})") for each in headings) for number in (1, 9)] == [2, 0]
    alone = Teacher(school.app, "practice/ok-wait-9")
    assert "about 1 minute<" in alone.browser.get(f"/homework/{alone.code}").text


@pytest.mark.slow
@pytest.mark.parametrize("way", ["folder", "dump", "copy-data"])
def test_a_homework_of_0_4_0_gets_a_label_and_a_new_name(
    way: str, tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    corpus = Corpus(ROOT / "tests/released/67d3f2a")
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
        assert marks(teacher) == [("Finished", 100), ("Begun", 12), ("Only joined", 0)]
        teacher.do("rename", student=2, name="finished")
        assert marks(teacher) == [("Finished", 100), ("Only joined", 0)]
        teacher.do("choose", student=2)
        assert marks(teacher) == [("finished", 12), ("Only joined", 0)]
        assert teacher.do("outline")["homework"]["name_label"] == ""
        teacher.do("change", edition=0, choices={"items": ["lessons/mine"], "name_label": "Login"})
        assert teacher.do("outline")["homework"]["name_label"] == "Login"


def test_a_question_counts_a_student_once(stored: School) -> None:
    teacher = Teacher(stored.app, SMALL, asks_names=True)
    for name, choice in (("ada", "none"), ("Ada", "both"), ("Bo", "both")):
        stored.student(teacher, name).report(answers={"bet": choice})
    assert [sorted(each) for each in teacher.counts().values()] == [[1, 2]]
    teacher.do("merge", student=1)
    assert [sorted(each) for each in teacher.counts().values()] == [[1, 1]]


def test_students_who_said_that_they_differ_never_share_a_mark(stored: School) -> None:
    teacher = Teacher(stored.app)
    unnamed = stored.student(teacher)
    teacher.change(asks_names=True)
    stored.student(teacher, "Wei Zhang")
    stored.student(teacher, "wei zhang").report(done=STEPS)
    unnamed.report(done=STEPS[:1]).do("name", name="Wei Zhang", may_share_name=True)
    results = teacher.results()
    assert (results["name_clashes"], results["namesakes"]) == ([[1, 2, 3]], [])
    rows = [(row["percent done"], row["in the gradebook"]) for row in teacher.table()]
    assert rows == [("33", "1"), ("0", "1"), ("100", "1")]
    assert "no. 1, 2 and 3 have the same name" in teacher.refusal("marks")
    teacher.do("rename", student=1, name="Wei Z")
    teacher.do("rename", student=3, name="Wei Z")
    assert "no. 1 and 3 have the same name" in teacher.refusal("marks")
    teacher.do("rename", student=3, name="Wei Zhang 2")
    assert marks(teacher) == [("Wei Z", 33), ("Wei Zhang", 0), ("Wei Zhang 2", 100)]


def test_canvas_drops_no_column_for_its_title(school: School) -> None:
    teacher = Teacher(school.app, title="Final Grade, not Current Points", asks_names=True)
    assert '"final grade, not current points: percent done"' in teacher.do("marks")["csv"]


# --- edited lessons ---


def every_mark(teacher: Person) -> list[int]:
    """Return the marks in the results, in the full CSV file and in the one for a gradebook."""
    students = teacher.do("results")["results"]["students"]
    found = [mark for each in students for mark in (each["percent_done"], *each["percent_by_due"])]
    for row in csv.DictReader(teacher.do("csv")["csv"].splitlines()):
        found += [int(cell) for heading, cell in row.items() if heading.startswith("percent") and cell]
    return found + [mark for _, mark in marks(teacher)]


def more_steps(names: str) -> tuple[str, str]:
    """Return the edit that adds a step for each letter."""
    return "## look:", "".join(f"## {name}: More\nHi.\n\n" for name in names) + "## look:"


def test_added_steps_lower_no_mark_and_still_earn_their_share(stored: School) -> None:
    stored.edit(more_steps("abcdefg"))
    teacher = Teacher(stored.app, asks_names=True)
    ada = stored.student(teacher, "Ada").report(done=list("abcde"))
    stored.edit(more_steps("abcdefgxy"))
    ada.report()  # Any report makes the homework notice the edit.
    assert every_mark(teacher) == [50, 50, 50]
    ada.report(done=["x"])
    assert teacher.results()["students"][0]["marked_steps"] == [{"done": 6, "total": 11}]
    assert every_mark(teacher) == [54, 54, 54]
    assert ada.record()["work"][0]["done_steps"] == list("abcdex")


@pytest.mark.parametrize("seed", range(3))
def test_no_series_of_edits_lowers_a_mark(school: School, seed: int) -> None:
    """Steps come, go, move and become optional, a quiz is replaced, and edits are taken back."""
    random, versions = Random(seed), []
    for _ in range(5):
        names = "".join(random.sample("abcdefgh", random.randint(1, 8)))
        optional = "level: 1", f"level: 1\noptional: [{', '.join(names[1 : random.randint(1, 3)])}]"
        versions.append([more_steps(names), optional, ("id: later", f"id: quiz-{names}")])
    school.edit(*versions[0])
    teacher = Teacher(school.app, asks_names=True, due={SMALL: school.clock.now + 1})
    students = [school.student(teacher, name) for name in ("Ada", "Bo", "Cy")]
    school.clock.now += 2
    for version in random.choices(versions, k=12):
        before = every_mark(teacher)
        school.edit(*version)
        steps = [step.id for step in school.library.find("small").steps]
        random.choice(students).report(done=random.sample(steps, 2))
        assert all(new >= old for old, new in zip(before, every_mark(teacher), strict=True))
        for each in teacher.results()["students"]:
            assert each["finished"] == [each["percent_done"] == 100]
    assert any(every_mark(teacher))


@pytest.mark.parametrize("way", ["folder", pytest.param("dump", marks=pytest.mark.slow)])
@pytest.mark.parametrize(
    "corpus", [each for each in CORPORA if "homework" in each.given], ids=lambda each: each.name
)
def test_the_marks_of_each_release_outlast_an_edit(
    request: pytest.FixtureRequest, tmp_path: Path, corpus: Corpus, way: str
) -> None:
    data, given, url = corpus.copy_data(tmp_path / "data"), corpus.given, None
    if way == "dump":
        url, given = request.getfixturevalue("postgresql").new_database(), given["postgresql"]
        corpus.load_dump(url)
    lessons = shutil.copytree(corpus.folder / "lessons", tmp_path / "lessons")
    (file,) = lessons.glob("*mine.md")
    file.write_text(file.read_text("utf-8") + "\n## added: Added\nHi.\n", "utf-8")
    catalogue = Catalogue(Library([ROOT / "lessons", lessons], is_lazy=True))
    with closing(open_store(str(data), url)) as store:
        app = create_app(open_rooms(store, catalogue), catalogue)
        teacher = Person(app, **given["homework"])
        count = teacher.do("outline")["homework"]["items"][0]["steps"]
        earned = [100, 50 // count, 0] * 3  # The second student did one step, in one of two items.
        assert every_mark(teacher) == earned
        Person(app, code=teacher.own["code"], key=STUDENTS["Only joined"]).do("report", item=LESSON)
        assert teacher.do("outline")["homework"]["items"][0]["steps"] == count + 1
        assert every_mark(teacher) == earned
