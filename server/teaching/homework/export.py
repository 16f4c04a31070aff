"""A homework's results as CSV files, with a row for each student."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence

from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import listed
from server.simulator.files.spreadsheets import BYTE_ORDER_MARK, CsvFile, plain
from server.teaching.homework.items import LAB_STAGES
from server.teaching.homework.names import visible
from server.teaching.homework.requests import MarkChoice
from server.teaching.homework.results import ClassTally, QuestionTally
from server.teaching.lessons.assessments import PHASES
from server.work import Work

FormatTime = Callable[[float], str]
"""Writes a moment in UTC."""
VERDICTS = {True: 1, False: 0, None: ""}
GRADEBOOK_HEADINGS = ("Student", "ID", "SIS User ID", "SIS Login ID", "Section")
"""Canvas needs these first, and takes any other column for an assignment. Moodle asks which is which."""
_RESERVED = re.compile("Points Possible|(Current|Final|Override) (Score|Points|Grade)")
"""Canvas drops a row or a column that has such words, unless they're in lower case."""


def students_csv(tally: ClassTally, format_time: FormatTime) -> Work[str]:
    """Return the file. Each question has two columns: the first answer, and 1 if it was right."""
    homework, questions = tally.homework, tally.questions
    titles = {item: homework.newest(item)["title"] for item in homework.stored.items}
    phases = PHASES if homework.stored.has_check else ()
    headings = ["name", "student", "last worked (UTC)", "items finished", "answered", "right at first"]
    headings += [f"check {phase}" for phase in phases]
    for item, title in titles.items():
        columns = ["passed"] if item in LAB_STAGES else ["steps done", "finished"]
        headings += [f"{title}: {what}" for what in columns]
    for ask in _question_headings(questions, titles):
        headings += [ask, f"right: {ask}"]
    dated = {place: titles[item] for place, item in enumerate(titles) if item in homework.stored.due}
    marks = tally.gradebook.marks
    headings += [*(f"{title}: late" for title in dated.values()), "items late"]
    headings += [*(_mark_heading(each, format_time) for each in marks), "in the gradebook"]
    # A name comes first and in quotes, so that it stays one cell even where semicolons separate cells.
    file = CsvFile(map(plain, headings), quotes_texts=True)
    for student, answers in zip(tally.students, tally.answers, strict=True):
        row: list[object] = [student["name"], student["number"], format_time(student["worked_at"])]
        row += [sum(student["finished"]), student["answered"], student["right"]]
        row += [int(phase in student["checks"]) for phase in phases]
        for item, done, is_finished in zip(titles, student["done"], student["finished"], strict=True):
            row += [int(is_finished)] if item in LAB_STAGES else [done, int(is_finished)]
        for answer in map(answers.get, questions):
            row += ["", ""] if answer is None else [plain(answer.text), VERDICTS[answer.is_right]]
        row += [*(int(place in student["late"]) for place in dated), len(student["late"])]
        row += [*(tally.gradebook.mark_of(student, each) for each in marks), int(student["is_in_gradebook"])]
        file.add(row)
        yield
    return BYTE_ORDER_MARK + file.text


def _question_headings(questions: Sequence[QuestionTally], titles: Mapping[str, str]) -> Iterator[str]:
    """Yield each question's words. Those that several share get a practice question's number, or the step."""
    asks = [
        f"{titles[each.item]}: {each.question['ask']}{' (before an edit)' * each.is_earlier}"
        for each in questions
    ]
    counts = Counter(asks)
    for each, ask in zip(questions, asks, strict=True):
        step = each.question["step"]
        if counts[ask] == 1:
            yield ask
        elif each.item.startswith("practice/"):
            yield f"{ask} (question {step.removeprefix('q')})"
        else:
            yield f"{ask} (step {step})"


def marks_csv(tally: ClassTally, choice: MarkChoice, format_time: FormatTime) -> str:
    """Return one mark for each student, for a gradebook's import. Raises `CommandRefused`.

    There's no byte order mark, and no row of possible points: Moodle would take that for a student."""
    if choice == "so_far" and not tally.marking.has_come_due:
        raise CommandRefused("Nothing is due yet. Choose another mark.")
    if choice not in tally.gradebook.marks:
        raise CommandRefused("No item is due at that time. Refresh the results, and choose again.")
    if clashes := tally.gradebook.name_clashes():  # A gradebook would give both rows to one of them.
        raise CommandRefused(
            f"Students no. {listed([str(each) for each in clashes[0]])} have the same name, so a gradebook "
            "couldn't tell whose mark is whose. Rename one, or say that they're the same student."
        )
    heading = f"{_unreserved(tally.homework.stored.title)}: {_mark_heading(choice, format_time)}"
    file = CsvFile([*GRADEBOOK_HEADINGS, heading], quotes_texts=True)
    for student in tally.gradebook.records_for(choice):
        name = _unreserved(visible(student["name"]))
        # Canvas tries both ids, and then the name. Where semicolons separate cells, one could begin a
        # formula in any column but the first.
        login = "" if ";" in name else name
        file.add([name, "", login, login, "", tally.gradebook.mark_of(student, choice)])
    return file.text


def _unreserved(text: str) -> str:
    return _RESERVED.sub(lambda found: found[0].lower(), text)


def _mark_heading(choice: MarkChoice, format_time: FormatTime) -> str:
    if choice == "all":
        return "percent done"
    if choice == "so_far":
        return "percent of work due so far"
    return f"percent of work due {format_time(choice)} UTC"
