"""A stored homework with the versions of its items: reads a report into rows, and rows into a record."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from server.teaching.homework.items import ItemVersion, KeptQuestion, outcome_of
from server.teaching.homework.requests import WorkReport
from server.teaching.homework.schema import (
    HomeworkAnswer,
    HomeworkItem,
    HomeworkOutline,
    HomeworkWork,
    MarkedSteps,
)
from server.teaching.homework.storage import AnswerRow, StoredHomework, StoredStudent, StoredVersion
from server.teaching.lessons.assessments import FORMS, PHASES
from server.teaching.lessons.records import Lesson

SKIPPED = ""
"""The answer of a prediction that was skipped. It keeps a later one from counting as the first."""


class FirstAnswer(NamedTuple):
    """A row that answers a question, with that question as the student saw it."""

    row: AnswerRow
    question: KeptQuestion
    is_right: bool | None
    """`None` if the run fits no option."""

    @property
    def text(self) -> str:
        """The chosen option's words."""
        return self.question["options"][self.row.answer]["text"]


class LoadedHomework:
    """One homework, as it was when it was loaded."""

    def __init__(self, stored: StoredHomework, versions: Sequence[StoredVersion]) -> None:
        self.stored, self.code = stored, stored.code
        self.versions: dict[str, ItemVersion] = {}
        """By revision."""
        self.revisions: dict[str, list[str]] = {}
        """By item, with the newest last."""
        self._judged: dict[AnswerRow, FirstAnswer] = {}
        """A class gives few different answers, so each is judged once."""
        for version in versions:
            self.add(version)

    def add(self, version: StoredVersion) -> None:
        """Add a version as its item's newest."""
        document = self.versions[version.revision] = json.loads(version.document)
        self.revisions.setdefault(document["item"], []).append(version.revision)

    def newest(self, item: str) -> ItemVersion:
        """Return an item's newest version."""
        return self.versions[self.revisions[item][-1]]

    @property
    def removed(self) -> list[str]:
        """The items that were taken out."""
        others = (each for each in self.revisions if each not in self.stored.items)
        return [each for each in others if each.partition("/")[0] not in FORMS]

    @property
    def has_whole_forms(self) -> bool:
        """True if its check has all ten written questions, as in 0.3.0."""
        return FORMS[0] in self.revisions

    def seen(self, item: str, revision: str) -> str:
        """Return the revision that a student saw, or the newest if it isn't kept, as for a translation."""
        return revision if revision in self.revisions[item] else self.revisions[item][-1]

    def outline(self) -> HomeworkOutline:
        """Return what anybody with the code may see."""
        stored = self.stored
        return {
            "code": stored.code,
            "title": stored.title,
            "asks_names": stored.asks_names,
            "name_label": stored.name_label,
            "has_check": stored.has_check,
            "is_closed": stored.is_closed,
            "expires_at": stored.expires_at,
            "items": list(map(self._item, stored.items)),
            "removed": list(map(self._item, self.removed)),
            "edition": stored.edition,
        }

    def _item(self, item: str) -> HomeworkItem:
        version = self.newest(item)
        title, minutes, steps = version["title"], version["minutes"], len(version["steps"])
        return HomeworkItem(
            id=item, title=title, minutes=minutes, steps=steps, due_at=self.stored.due.get(item)
        )

    # --- reports ---

    def steps_of(self, report: WorkReport) -> list[str]:
        """Return a report's steps, leaving out any that its item doesn't have."""
        steps = self.versions[self.seen(report.item, report.revision)]["steps"]
        return [step for step in steps if step in report.done]

    def rows_of(self, report: WorkReport, lesson: Lesson | None) -> Iterator[AnswerRow]:
        """Yield a report's answers, leaving out whatever its item doesn't have.

        `lesson` is the item's newest version, if it's on disk."""
        item, revision = report.item, self.seen(report.item, report.revision)
        version = self.versions[revision]
        for name, question in version["questions"].items():
            if "." in name and report.tried in question["options"]:
                yield AnswerRow(item, name, revision, report.tried)
            if name not in report.answers:
                continue
            answer, now = report.answers[name], lesson.question_named(name) if lesson else None
            if answer is None or (isinstance(answer, str) and answer in question["options"]):
                yield AnswerRow(item, name, revision, answer or SKIPPED, report.is_final)
            elif now is not None and (outcome := outcome_of(now, answer, self.newest(item))):
                yield AnswerRow(item, name, self.revisions[item][-1], outcome, report.is_final)

    # --- records ---

    def answers_of(self, student: StoredStudent) -> list[FirstAnswer]:
        """Return a student's first answers, also those to the check."""
        return [
            self._judged.get(row) or self._judge(row)
            for row in student.rows
            if row.answer and row.revision in self.versions  # It may be newer than this object.
        ]

    def _judge(self, row: AnswerRow) -> FirstAnswer:
        question = self.versions[row.revision]["questions"][row.question]
        is_right = row.answer in question["right"] if question["right"] else None
        return self._judged.setdefault(row, FirstAnswer(row, question, is_right))

    def steps_left(self, student: StoredStudent, item: str) -> list[str]:
        """Return the steps that a student still has to do in an item. An edit doesn't undo a finish."""
        done = student.done.get(item, ())
        for revision in self.revisions[item]:
            if not (left := [step for step in self.versions[revision]["steps"] if step not in done]):
                break
        return left

    def marked_steps(self, student: StoredStudent, item: str) -> MarkedSteps:
        """Return the fraction that an item adds to a student's marks, by the version that's best for them.

        Every step that they did counts, even if it has since been removed. Neither a record's steps nor an
        item's versions are ever dropped, so no edit can lower it: 5 of 10 stays when two steps are added."""
        done = set(student.done.get(item, ()))
        total = min(len(done.union(self.versions[each]["steps"])) for each in self.revisions[item])
        return {"done": len(done), "total": total}

    def is_late(self, student: StoredStudent, item: str) -> bool:
        """Return whether a step arrived after the time at which an item is due now."""
        return item in self.stored.due and student.done_at.get(item, 0) > self.stored.due[item]

    def work_of(self, student: StoredStudent) -> list[HomeworkWork]:
        """Return a student's work on each item."""
        answers = self.answers_of(student)

        def work(item: str) -> HomeworkWork:
            version, left = self.newest(item), self.steps_left(student, item)
            places = {name: place for place, name in enumerate(version["questions"])}
            own = [each for each in answers if each.row.item == item]
            own.sort(key=lambda each: places.get(each.row.question, len(places)))
            return {
                "done": len(version["steps"]) - len(left),
                "done_steps": [step for step in version["steps"] if step in student.done.get(item, ())],
                "is_finished": not left,
                "is_late": self.is_late(student, item),
                "next_step": left[0] if left else None,
                "answers": [_shown(each) for each in own],
            }

        return list(map(work, self.stored.items))


def _shown(answer: FirstAnswer) -> HomeworkAnswer:
    right = answer.is_right if answer.row.is_final else None
    return {"ask": answer.question["ask"], "chosen": answer.text, "right": right}


def checks_of(student: StoredStudent) -> list[str]:
    """Return the phases of the check that a student has handed in."""
    items = {row.item for row in student.rows}
    return [phase for phase in PHASES if phase in items]
