"""The class's picture: who has finished what, and the first answers to each question."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field

from server.teaching.homework.checks import CheckTally
from server.teaching.homework.gradebook import Gradebook
from server.teaching.homework.items import KeptQuestion
from server.teaching.homework.loaded import FirstAnswer, LoadedHomework, checks_of
from server.teaching.homework.marks import Marking, percent
from server.teaching.homework.names import person_of
from server.teaching.homework.schema import HomeworkQuestion, HomeworkStudent
from server.teaching.homework.storage import StoredStudent
from server.teaching.lessons.library import Library
from server.work import Work


@dataclass(slots=True, eq=False)
class QuestionTally:
    """The first answers to a question, in all versions that have the same options and right answer."""

    item: str
    question: KeptQuestion
    """The newest wording."""
    is_earlier: bool
    counts: Counter[str] = field(default_factory=Counter)
    people: set[str | int] = field(default_factory=set)
    """The students who are counted, by name or else by number."""

    def document(self) -> HomeworkQuestion:
        """Return the counts, with the commonest misconception."""
        options, right, counts = self.question["options"], self.question["right"], self.counts
        wrong = [name for name in options if right and name not in right]
        beliefs = Counter[str]()
        for name in wrong:
            if options[name]["belief"] and counts[name]:
                beliefs[options[name]["belief"]] += counts[name]
        most = max(beliefs.values(), default=0)
        return {
            "item": self.item,
            "step": self.question["step"],
            "ask": self.question["ask"],
            "premise": self.question["premise"],
            "is_earlier": self.is_earlier,
            "options": [
                {"text": option["text"], "count": counts[name], "is_right": name in right}
                for name, option in options.items()
            ],
            "answered": counts.total(),
            "missed": sum(counts[name] for name in wrong),
            "beliefs": [{"belief": each, "count": most} for each, count in beliefs.items() if count == most],
        }


class ClassTally:
    """Adds up students' records, one at a time."""

    def __init__(self, library: Library, homework: LoadedHomework, wall: float) -> None:
        self.homework = homework
        self.marking = Marking(homework.stored, wall)
        self.students: list[HomeworkStudent] = []
        self.answers: list[dict[QuestionTally, FirstAnswer]] = []
        """Each student's first answers."""
        self.check = CheckTally(library, homework)
        self.gradebook = Gradebook(self.marking.due_times)
        self._checks: dict[str | int, tuple[int, list[FirstAnswer]]] = {}
        """For each student, the record with the most checks: their number, and its answers."""
        self._steps = [len(homework.newest(item)["steps"]) for item in homework.stored.items]
        self._tallies: dict[tuple[str, str], QuestionTally] = {}
        """By revision and question."""
        alike: dict[object, QuestionTally] = {}
        for item in homework.stored.items:
            for age, revision in enumerate(reversed(homework.revisions[item])):
                for name, question in homework.versions[revision]["questions"].items():
                    key = item, name, frozenset(question["options"]), frozenset(question["right"])
                    tally = alike.setdefault(key, QuestionTally(item, question, age > 0))
                    self._tallies[revision, name] = tally

    @property
    def questions(self) -> list[QuestionTally]:
        """Today's questions in order, and any earlier ones that were answered."""
        return [each for each in dict.fromkeys(self._tallies.values()) if each.counts or not each.is_earlier]

    def add(self, student: StoredStudent) -> None:
        """Count a record. Of one student's several, each question gets the earliest record's answer."""
        answers, checks = self.homework.answers_of(student), checks_of(student)
        person = person_of(student)
        if len(checks) > self._checks.get(person, (0, []))[0]:
            self._checks[person] = len(checks), answers
        own = {
            tally: each
            for each in answers
            if (tally := self._tallies.get((each.row.revision, each.row.question)))
        }
        for tally, answer in own.items():
            if person not in tally.people:
                tally.counts[answer.row.answer] += 1
                tally.people.add(person)
        homework, items = self.homework, self.homework.stored.items
        left = [homework.steps_left(student, item) for item in items]
        done = [count - len(steps) for count, steps in zip(self._steps, left, strict=True)]
        marked = [homework.marked_steps(student, item) for item in items]
        shares = [each["done"] / each["total"] for each in marked]
        self.answers.append(own)
        self.students.append(
            {
                "number": student.number,
                "name": student.name,
                "worked_at": student.worked_at,
                "expires_at": student.expires_at,
                "done": done,
                "marked_steps": marked,
                "finished": [not steps for steps in left],
                "late": [place for place, item in enumerate(items) if homework.is_late(student, item)],
                "percent_done": percent(shares),
                "percent_so_far": self.marking.so_far(shares),
                "percent_by_due": self.marking.by_due(shares),
                "is_in_gradebook": False,
                "is_chosen": False,
                "gives_a_mark": False,
                "answered": len(own),
                "right": sum(each.is_right is True for each in own.values()),
                "checks": checks,
            }
        )
        if student.name:
            self.gradebook.add(self.students[-1], person, student.choice)

    def finish(self) -> Work[None]:
        """Add up what depends on all of a student's records. Call this once they've all been added."""
        self.gradebook.label_records()
        for _, answers in self._checks.values():
            self.check.add(answers)
            yield
