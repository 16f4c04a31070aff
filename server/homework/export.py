"""A homework's results as CSV files, with a row for each student."""

from __future__ import annotations

import csv
import io
import unicodedata
from collections.abc import Callable

from server.homework.items import LAB_STAGES
from server.homework.results import ClassTally
from server.lessons.assessments import PHASES
from server.work import Work

VERDICTS = {True: 1, False: 0, None: ""}
GRADEBOOK_HEADINGS = ("Student", "ID", "SIS User ID", "SIS Login ID", "Section")
"""Canvas needs these first, and takes any other column for an assignment. Moodle asks which is which."""


def students_csv(tally: ClassTally, format_time: Callable[[float], str]) -> Work[str]:
    """Return the file. Each question has two columns: the first answer, and 1 if it was right."""
    homework, questions = tally.homework, tally.questions
    titles = {item: homework.newest(item)["title"] for item in homework.stored.items}
    phases = PHASES if homework.stored.has_check else ()
    headings = ["name", "student", "last worked (UTC)", "items finished", "answered", "right at first"]
    headings += [f"check {phase}" for phase in phases]
    for item, title in titles.items():
        columns = ["passed"] if item in LAB_STAGES else ["steps done", "finished"]
        headings += [f"{title}: {what}" for what in columns]
    for each in questions:
        ask = f"{titles[each.item]}: {each.question['ask']}{' (before an edit)' * each.is_earlier}"
        headings += [ask, f"right: {ask}"]
    # These come last, so that the columns of 0.3.0 keep their positions.
    dated = {place: titles[item] for place, item in enumerate(titles) if item in homework.stored.due}
    headings += [*(f"{title}: late" for title in dated.values()), "items late", "percent done"]
    file = io.StringIO()
    file.write("\ufeff")  # Without it, Excel doesn't read the file as UTF-8.
    # A name comes first and in quotes, so that it stays one cell even where semicolons separate cells.
    rows = csv.writer(file, quoting=csv.QUOTE_NONNUMERIC)
    rows.writerow(map(_authored, headings))
    for student, answers in zip(tally.students, tally.answers, strict=True):
        row = [_escaped(student["name"]), student["number"], format_time(student["worked_at"])]
        row += [sum(student["finished"]), student["answered"], student["right"]]
        row += [int(phase in student["checks"]) for phase in phases]
        for item, done, is_finished in zip(titles, student["done"], student["finished"], strict=True):
            row += [int(is_finished)] if item in LAB_STAGES else [done, int(is_finished)]
        for answer in map(answers.get, questions):
            row += ["", ""] if answer is None else [_authored(answer.text), VERDICTS[answer.is_right]]
        row += [int(place in student["late"]) for place in dated]
        rows.writerow([*row, len(student["late"]), student["percent_done"]])
        yield
    return file.getvalue()


def marks_csv(tally: ClassTally) -> str:
    """Return the percent done of each student who has a name, for a gradebook's import.

    There's no byte order mark, and no row of possible points: Moodle would take that for a student."""
    file = io.StringIO()
    rows = csv.writer(file, quoting=csv.QUOTE_NONNUMERIC)
    rows.writerow([*GRADEBOOK_HEADINGS, _escaped(f"{tally.homework.stored.title}: percent done")])
    for student in tally.students:
        # Canvas would take a row with those words for the assignment's maximum.
        if name := _escaped(student["name"]).replace("Points Possible", "points possible"):
            # Canvas tries both ids, and then the name. Where semicolons separate cells, one could begin a
            # formula in any column but the first.
            login = "" if ";" in name else name
            rows.writerow([name, "", login, login, "", student["percent_done"]])
    return file.getvalue()


def _authored(text: str) -> str:
    return _escaped(" ".join(text.replace("`", "").split()))


def _escaped(line: str) -> str:
    """Put an apostrophe before a line that begins like a formula, also in full-width characters."""
    return f"'{line}" if unicodedata.normalize("NFKC", line[:1]) in ("=", "+", "-", "@") else line
