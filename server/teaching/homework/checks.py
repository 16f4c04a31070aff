"""The check before and after a homework's items. The teacher gets only the class's counts.

A homework keeps each form as one part for each topic, so the check grows with its items. One that was set
without a `check_seed`, as in 0.3.0, has the two whole written forms instead.
"""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterable, Sequence
from contextlib import suppress
from functools import partial
from math import inf

from server.simulator.cluster.commands import CommandRefused
from server.teaching.homework.items import CurrentItem, ItemVersion, KeptQuestion, current, kept_option
from server.teaching.homework.loaded import FirstAnswer, LoadedHomework, checks_of
from server.teaching.homework.requests import WorkReport
from server.teaching.homework.schema import (
    HomeworkCheck,
    HomeworkCheckAnswer,
    HomeworkCheckQuestion,
    HomeworkDueCheck,
    HomeworkPreviewTopic,
)
from server.teaching.homework.storage import AnswerRow, StoredStudent, StoredVersion
from server.teaching.homework.topics import Topic, part_name, topics_of
from server.teaching.lessons.assessments import (
    FORMS,
    PHASES,
    AssessmentForm,
    AssessmentQuestion,
    answer_key,
    describe_form,
    form_for,
    form_name,
)
from server.teaching.lessons.library import Library
from server.teaching.lessons.records import Lesson
from server.work import Work

BEFORE, AFTER = PHASES
INTRODUCTION = (
    "A database keeps a copy of its data on several servers, or nodes, named A, B, C and so on. One of them, "
    "the leader, takes each write, answers OK, and passes the write on to the others, its followers. Unless "
    "a question says otherwise, A is the leader at first, and there are no other safeguards."
)
_EARLIER_ITEMS = part_name(FORMS[0], "#earlier")
"""A part without questions. Its steps are the items that were set before the check began."""


def note_earlier_items(homework: LoadedHomework) -> StoredVersion:
    """Return the part that keeps a homework's present items open, once it gets a check."""
    items = homework.stored.items
    part = ItemVersion(item=_EARLIER_ITEMS, title="", minutes=0, steps=items, questions={}, measured={})
    return StoredVersion(f"{_EARLIER_ITEMS} {homework.stored.edition}", json.dumps(part))


def current_form(library: Library, form: Lesson) -> CurrentItem:
    """Return a whole form as an item. Each question is known by its topic."""
    return CurrentItem(form.revision, partial(_version, library, form))


def _version(library: Library, form: Lesson) -> Work[ItemVersion]:
    yield
    key, questions = answer_key(form), {}
    for each in describe_form(form)["questions"]:
        options = {option["id"]: kept_option(library, option["text"]) for option in each["options"]}
        topic, right = key[each["id"]].topic, [key[each["id"]].right]
        questions[each["id"]] = KeptQuestion(step="", ask=topic, premise="", options=options, right=right)
    return ItemVersion(item=form.id, title=form.title, minutes=0, steps=[], questions=questions, measured={})


class StudentCheck:
    """One student's way through the check."""

    def __init__(self, library: Library, homework: LoadedHomework, student: StoredStudent) -> None:
        self._library, self._homework, self._student = library, homework, student
        self._answered = {(row.item, row.question) for row in student.rows}
        self._topics = kept_topics(library, homework)

    def _part(self, phase: str, topic: Topic) -> ItemVersion:
        return self._homework.newest(part_name(form_name(phase, self._student.number), topic.id))

    def _has_taken(self, phase: str, topic: Topic) -> bool:
        return any((phase, name) in self._answered for name in self._part(phase, topic)["questions"])

    def _has_finished(self, items: Iterable[str]) -> bool:
        """Return whether the items are done. One that can't be opened holds nobody up."""
        left = (item for item in items if self._homework.steps_left(self._student, item))
        return not any(current(self._library, item) for item in left)

    def _open_topics(self, phase: str) -> list[Topic]:
        """Return the topics that are still to be asked. It's too late for `before` once an item is begun."""
        topics = [each for each in self._topics if not self._has_taken(phase, each)]
        if phase == AFTER:
            return [each for each in topics if self._has_taken(BEFORE, each)]
        begun = {*self._student.done, *(item for item, _ in self._answered)}
        return [each for each in topics if begun.isdisjoint(each.items)]

    def _is_taught(self, topic: Topic) -> bool:
        """Return whether a topic's first item is finished, and the checked items that are due with it."""
        due = self._homework.stored.due
        first_at = min(due.get(item, inf) for item in topic.items)
        checked = (item for each in self._topics for item in each.items)
        return self._has_finished(item for item in checked if due.get(item, inf) == first_at)

    @property
    def is_to_come(self) -> bool:
        """True if there are questions to answer a second time."""
        if self._homework.has_whole_forms:
            return self._homework.stored.has_check and AFTER not in checks_of(self._student)
        return bool(self._open_topics(AFTER))

    def due(self) -> HomeworkDueCheck | None:
        """Return the questions to answer now."""
        if self._homework.has_whole_forms:
            return self._due_whole_form()
        phase, topics = BEFORE, self._open_topics(BEFORE)
        if not topics:
            phase, topics = AFTER, list(filter(self._is_taught, self._open_topics(AFTER)))
        questions = [
            _asked(*each) for topic in topics for each in self._part(phase, topic)["questions"].items()
        ]
        name = form_name(phase, self._student.number)
        form = AssessmentForm(id=name, introduction=INTRODUCTION, questions=questions)
        return {"phase": phase, "revision": "", "form": form} if questions else None

    def locked_items(self) -> list[str]:
        """Return the items that wait for first questions. Those that were set before the check never do."""
        homework, student = self._homework, self._student
        earlier = homework.newest(_EARLIER_ITEMS)["steps"] if _EARLIER_ITEMS in homework.revisions else []
        items = [item for item in homework.stored.items if item not in earlier]
        if homework.has_whole_forms:
            return items if self.is_to_come and not checks_of(student) else []
        topics = self._open_topics(BEFORE)
        if topics and not student.done and not student.rows:
            return items  # A newcomer begins with the check.
        return [item for item in items if any(item in each.items for each in topics)]

    def _due_whole_form(self) -> HomeworkDueCheck | None:
        phase = AFTER if checks_of(self._student) else BEFORE
        if not self.is_to_come or (phase == AFTER and not self._has_finished(self._homework.stored.items)):
            return None
        form = form_for(self._library, phase, self._student.number, self._homework.revisions)
        return {"phase": phase, "revision": form.revision, "form": describe_form(form)}

    def rows_of(self, report: WorkReport) -> list[AnswerRow]:
        """Return the rows of each part that's answered in full.

        It needn't be due, because the teacher may have changed the items while the student was answering."""
        homework, form, rows = self._homework, form_name(report.item, self._student.number), []
        for part in (each for each in homework.revisions if each.partition("/")[0] == form):
            revision = homework.seen(part, report.revision)
            questions = homework.versions[revision]["questions"]
            own = [
                AnswerRow(report.item, name, revision, str(report.answers.get(name))) for name in questions
            ]
            is_in_order = report.item == BEFORE or any((BEFORE, name) in self._answered for name in questions)
            if is_in_order and all(row.answer in questions[row.question]["options"] for row in own):
                rows += own
        return rows

    def answers(self) -> list[HomeworkCheckAnswer]:
        """Return the marked answers to the questions that were asked both times. Any sooner would teach."""
        return [
            HomeworkCheckAnswer(
                phase=each.row.item,
                question=_solved(self._as_asked(each)),
                chosen=each.text,
                is_right=bool(each.is_right),
            )
            for pair in _pairs(self._homework.answers_of(self._student))
            for each in pair
        ]

    def _as_asked(self, answer: FirstAnswer) -> KeptQuestion:
        """Return a question with its words. Only the topics of a whole form are stored, so ask its file."""
        row, question, _ = answer
        if self._homework.has_whole_forms:
            with suppress(CommandRefused):
                form = form_for(self._library, row.item, self._student.number, self._homework.revisions)
                for each in describe_form(form)["questions"]:
                    if (form.revision, each["id"]) == (row.revision, row.question):
                        return {**question, "premise": each["premise"], "ask": each["ask"]}
        return question


def kept_topics(library: Library, homework: LoadedHomework) -> list[Topic]:
    """Return the topics of a homework's items for which it has questions."""
    topics = topics_of(library, homework.stored.items) if homework.stored.has_check else []
    return [each for each in topics if part_name(FORMS[0], each.id) in homework.revisions]


def minutes_of(library: Library, homework: LoadedHomework) -> int:
    """Return how long both checks take, at a minute a question."""
    parts = [part_name(form, each.id) for each in kept_topics(library, homework) for form in FORMS]
    if homework.has_whole_forms and homework.stored.has_check:
        parts += FORMS
    return sum(len(homework.newest(each)["questions"]) for each in parts)


def previewed(topic: Topic, parts: Sequence[ItemVersion]) -> HomeworkPreviewTopic:
    """Return a topic's questions for the teacher."""
    forms = [list(map(_solved, each["questions"].values())) for each in parts]
    return {"title": parts[0]["title"], "items": topic.items, "forms": forms}


def _asked(name: str, question: KeptQuestion) -> AssessmentQuestion:
    return {
        "id": name,
        "premise": question["premise"],
        "ask": question["ask"],
        "options": [{"id": key, "text": each["text"]} for key, each in question["options"].items()],
    }


def _solved(question: KeptQuestion) -> HomeworkCheckQuestion:
    texts = {name: each["text"] for name, each in question["options"].items()}
    options, right = list(texts.values()), texts[question["right"][0]]
    return {"premise": question["premise"], "ask": question["ask"], "options": options, "right": right}


def _pairs(answers: Sequence[FirstAnswer]) -> list[tuple[FirstAnswer, FirstAnswer]]:
    """Return the answers before and after, for each question that has both."""
    before, after = ({each.row.question: each for each in answers if each.row.item == at} for at in PHASES)
    return [(before[name], after[name]) for name in sorted(before) if name in after]


class CheckTally:
    """Counts all answers to the first check, and compares those that were given both times."""

    def __init__(self, library: Library, homework: LoadedHomework) -> None:
        self._topics: dict[str, str] = {}
        removed = {each.id for each in topics_of(library, homework.removed)}
        removed -= {each.id for each in topics_of(library, homework.stored.items)}
        for part in homework.versions.values():
            form, _, topic = part["item"].partition("/")
            if form not in FORMS or topic in removed:
                continue
            for place, (name, each) in enumerate(part["questions"].items(), 1):
                number = f" ({place})" if len(part["questions"]) > 1 else ""
                self._topics[name] = part["title"] + number if topic else each["ask"]
        self._counts = Counter[tuple[str, str]]()
        self._students = Counter[str]()

    def add(self, answers: Sequence[FirstAnswer]) -> None:
        """Count a student who has handed in a check."""
        answers = [each for each in answers if each.row.item in PHASES and each.row.question in self._topics]
        if not answers:
            return
        counts, pairs, gain = self._counts, _pairs(answers), 0
        for each in answers:
            if each.row.item == BEFORE:
                counts["answered", each.row.question] += 1
                counts["right", each.row.question] += bool(each.is_right)
        for before, after in pairs:
            name, was_right, is_right = before.row.question, bool(before.is_right), bool(after.is_right)
            counts["both", name] += 1
            counts[BEFORE, name] += was_right
            counts[AFTER, name] += is_right
            gain += is_right - was_right
        change = "higher" if gain > 0 else "lower" if gain < 0 else "same"
        self._students.update(["both", change] if pairs else ["only_before"])

    def document(self) -> HomeworkCheck:
        """Return the counts."""
        students, counts = self._students, self._counts
        return {
            "both": students["both"],
            "only_before": students["only_before"],
            "higher": students["higher"],
            "same": students["same"],
            "lower": students["lower"],
            "topics": [
                {"topic": topic, "before": counts[BEFORE, name], "after": counts[AFTER, name]}
                for name, topic in self._topics.items()
            ],
            "first": [
                {
                    "answered": counts["answered", name],
                    "right": counts["right", name],
                    "both": counts["both", name],
                }
                for name in self._topics
            ],
        }
