"""Carries out the requests of teachers and students. Every method may raise `CommandRefused`.

A homework's code lets anybody join. A student's personal code opens their own record, and the teacher's
secret opens the results. The store has only digests of those two.
"""

from __future__ import annotations

import hashlib
import hmac
import json
import re
import unicodedata
from collections.abc import Callable, Hashable
from typing import Protocol

from server.cluster.commands import CommandRefused
from server.homework import checks, items
from server.homework.loaded import LoadedHomework, checks_of
from server.homework.opening import opening_order
from server.homework.requests import NewHomework, StudentRequest, TeacherRequest, WorkReport
from server.homework.results import ClassTally
from server.homework.schema import HomeworkRecord, HomeworkResults
from server.homework.storage import HomeworkStorage, StoredHomework, StoredStudent, StoredVersion
from server.lectures.hall import LETTERS
from server.lectures.order import fields_of
from server.lessons.assessments import PHASES, describe_form, form_for
from server.lessons.library import Library
from server.lessons.practice.kinds import check_numbers
from server.rooms.limits import HomeworkLimits
from server.rooms.rate_limit import Bucket, Pace
from server.rooms.registry import Rooms
from server.rooms.transfer import VISITORS_MAX
from server.work import BoundedCache, Result, SharedWork, Work

CODE_LENGTH = 6
KEY_LENGTH = 12
"""A personal code has 59 random bits."""
SECRET_LENGTH = 26
"""The teacher's secret has 128."""
STUDENTS_PER_READ = 50
VERSIONS_KEPT = 500
CLOSED = "Your teacher has closed this homework."


class HomeworkGone(CommandRefused):
    """The refusal of a request whose homework or record doesn't exist."""


class HomeworkClosed(CommandRefused):
    """The refusal of a request that may succeed once the homework is reopened."""


class InSlices(Protocol):
    """Does long work in turn with others."""

    def __call__(self, work: Work[Result], /) -> Result:
        """Return the work's result."""


class HomeworkService:
    """All homework of a server.

    `choose` picks a letter that nobody can predict."""

    def __init__(
        self, rooms: Rooms, store: HomeworkStorage, library: Library, choose: Callable[[str], str],
        in_slices: InSlices,
    ) -> None:  # fmt: skip
        self.limits = HomeworkLimits()
        self._rooms, self._store, self._library = rooms, store, library
        self._choose, self._in_slices = choose, in_slices
        self._versions = BoundedCache[str, SharedWork[items.ItemVersion]](VERSIONS_KEPT)
        self._buckets = BoundedCache[Hashable, Bucket](VISITORS_MAX)

    def _ask(self, use: Callable[[], Result]) -> Result:
        with self._rooms.locked():
            return self._rooms.leases.call(use)

    def find(self, typed: str) -> LoadedHomework:
        """Return the homework with a code, however it was typed."""
        code = _read(typed, CODE_LENGTH, "a homework's code")
        found = self._ask(lambda: self._store.load(code))
        if found is None or found[0].expires_at <= self._rooms.wall():
            raise HomeworkGone(
                f"There's no homework with the code {code}. Check it for typing mistakes. If it's right, the "
                "homework has been deleted."
            )
        return LoadedHomework(*found)

    def forget_expired(self) -> None:
        """Delete every homework whose time is up."""
        self._ask(lambda: self._store.forget_expired(self._rooms.wall()))

    def _spend(self, visitor: Hashable) -> None:
        wall, pace = self._rooms.wall(), Pace(self.limits.visitor_burst, self.limits.visitor_per_second)
        bucket = self._buckets.put(visitor, self._buckets.get(visitor) or Bucket(pace.burst, wall))
        if not bucket.spend(wall, pace):
            raise CommandRefused("That was too fast. Wait a few seconds and try again. Nothing was changed.")

    def _version(self, item: items.CurrentItem) -> StoredVersion:
        """Return an item's version. Its runs are played once, however many ask for it."""
        work = self._versions.get(item.revision)
        if work is None or work.problem is not None:
            work = self._versions.put(item.revision, SharedWork(item.make_version()))
        return StoredVersion(item.revision, json.dumps(self._in_slices(work.result())))

    # --- teachers ---

    def create(self, visitor: Hashable, request: NewHomework) -> tuple[LoadedHomework, str]:
        """Store a new homework, and return it with its secret."""
        limits, library, names = self.limits, self._library, list(dict.fromkeys(request.items))
        title = _one_line(request.title, "The title", limits.title_characters_max) or "Homework"
        if not 0 < len(names) <= limits.items_max:
            raise CommandRefused(f"Choose between 1 and {limits.items_max} items.")
        library.refresh()
        chosen = [
            checks.current_form(library, form_for(library, each, 0)) for each in PHASES * request.has_check
        ]
        for name in names:
            if (item := items.current(library, name)) is None:
                check_numbers(name.removeprefix("practice/"))
                raise CommandRefused(f"{name[:80]} isn't available. Reload the page, and choose again.")
            chosen.append(item)
        self._spend(visitor)
        versions = list(map(self._version, chosen))
        secret, expires_at = self._letters(SECRET_LENGTH), self._rooms.wall() + limits.forgotten_seconds

        def add() -> StoredHomework | None:
            code, choices = self._letters(CODE_LENGTH), (request.asks_names, request.has_check)
            new = StoredHomework(code, _digest(code, secret), title, names, *choices, False, expires_at)
            return new if self._store.add(new, versions, limits.stored_max) else None

        stored = self._ask(lambda: add() or add())  # The first code may be taken.
        if stored is None:
            raise CommandRefused(
                f"This server already has {limits.stored_max:,} homeworks, which is its limit. Delete an old "
                "one, or ask its administrator."
            )
        return LoadedHomework(stored, versions), secret

    def _letters(self, count: int) -> str:
        return "".join(self._choose(LETTERS) for _ in range(count))

    def own(self, request: TeacherRequest) -> LoadedHomework:
        """Return the homework that a teacher's secret opens."""
        homework = self.find(request.code)
        if not hmac.compare_digest(homework.stored.secret, _digest(homework.code, request.secret)):
            raise CommandRefused(
                "This link doesn't open the results. Use the whole secret link that you got when you set the "
                "homework."
            )
        return homework

    def tally(self, homework: LoadedHomework) -> ClassTally:
        """Return the sum of all records. They're read a few at a time, so that nobody else waits long."""

        def adding() -> Work[ClassTally]:
            tally = ClassTally(homework)

            def read() -> list[StoredStudent]:
                last = tally.students[-1]["number"] if tally.students else 0
                return self._store.students(homework.code, last, STUDENTS_PER_READ)

            while students := self._ask(read):
                for student in students:
                    tally.add(student)
                    yield
            return tally

        return self._in_slices(adding())

    def results(self, homework: LoadedHomework) -> HomeworkResults:
        """Return the class's picture."""
        tally = self.tally(homework)
        questions = [each.document() for each in tally.questions]
        order = opening_order(self._library, homework.stored.title, questions)
        return {
            "students": tally.students,
            "questions": questions,
            "check": tally.check.document() if homework.stored.has_check else None,
            "opening": order and fields_of(order),
        }

    def set_closed(self, homework: LoadedHomework, is_closed: bool) -> None:
        """Stop taking students and answers, or take them again."""
        self._ask(lambda: self._store.set_closed(homework.code, is_closed))

    def delete(self, homework: LoadedHomework) -> None:
        """Delete a homework with all records."""
        self._ask(lambda: self._store.delete(homework.code))

    def remove_student(self, homework: LoadedHomework, number: int) -> None:
        """Delete a student's record."""
        self._ask(lambda: self._store.remove_student(homework.code, number))

    # --- students ---

    def join(self, visitor: Hashable, homework: LoadedHomework, request: StudentRequest) -> None:
        """Begin a student's record, unless their personal code has one."""
        limits, stored, wall = self.limits, homework.stored, self._rooms.wall()
        if stored.is_closed:
            raise HomeworkClosed(f"{CLOSED} Ask them to reopen it.")
        name = _one_line(request.name, "Your name", limits.name_characters_max) if stored.asks_names else ""
        if stored.asks_names and not any(map(str.isalnum, name)):
            raise CommandRefused("Type your name first, so that your teacher knows whose work this is.")
        key, most = _stored_key(homework, request.key), (limits.students_max, limits.records_max)
        self._spend(visitor)
        self._ask(lambda: self._store.join(stored.code, key, name, wall, *most))
        if self._ask(lambda: self._store.student(stored.code, key)) is None:
            raise CommandRefused("This homework is full. Tell your teacher. You can still do the lessons.")

    def student(self, homework: LoadedHomework, typed: str) -> StoredStudent:
        """Return the record that a personal code opens."""
        key = _stored_key(homework, typed)
        student = self._ask(lambda: self._store.student(homework.code, key))
        if student is None:
            raise HomeworkGone(
                "This homework has no record with that personal code. Check it for typing mistakes. If it's "
                "right, the record has been removed."
            )
        return student

    def record(self, homework: LoadedHomework, student: StoredStudent) -> HomeworkRecord:
        """Return what a student sees of their record."""
        phase = checks.due_phase(self._library, homework, student)
        form = None if phase is None else form_for(self._library, phase, student.number, homework.revisions)
        return {
            "number": student.number,
            "name": student.name,
            "worked_at": student.worked_at,
            "work": homework.work_of(student),
            "checks": checks_of(student),
            "due": {"phase": phase, "revision": form.revision, "form": describe_form(form)}
            if phase and form
            else None,
        }

    def report(self, report: WorkReport) -> None:
        """Add a student's steps and first answers to their record."""
        homework, library = self.find(report.code), self._library
        student = self.student(homework, report.key)
        if homework.stored.is_closed:
            raise HomeworkClosed(f"{CLOSED} This browser keeps your newest work, in case they reopen it.")
        if report.item in homework.stored.items:
            self._keep_current(homework, report.item, items.current(library, report.item))
            steps = homework.steps_of(report)
            rows = list(homework.rows_of(report, items.lesson_of(library, report.item)))
        elif report.item == checks.due_phase(library, homework, student):
            form = form_for(library, report.item, student.number, homework.revisions)
            self._keep_current(homework, form.id, checks.current_form(library, form))
            steps, rows = [], checks.handed_in(homework, form.id, report)
        else:
            return
        final = {row.question for row in student.rows if row.item == report.item and row.is_final}
        rows = [row for row in rows if row.question not in final]
        steps = [step for step in steps if step not in student.done.get(report.item, ())]
        if steps or rows:
            key, wall = _stored_key(homework, report.key), self._rooms.wall()
            self._ask(lambda: self._store.add_work(homework.code, key, report.item, steps, rows, wall))

    def _keep_current(self, homework: LoadedHomework, name: str, item: items.CurrentItem | None) -> None:
        """Store an item's version if its file has been edited."""
        if item is not None and homework.revisions.get(name, [])[-1:] != [item.revision]:
            version = self._version(item)
            self._ask(lambda: self._store.add_version(homework.code, version))
            homework.add(version)


def personal_code(typed: str) -> str:
    """Return a personal code without its spaces and hyphens. Raises `HomeworkGone` if it can't be one."""
    return _read(typed, KEY_LENGTH, "a personal code")


def _read(typed: str, length: int, called: str) -> str:
    code = re.sub(r"[\s-]", "", typed).upper()
    if len(code) != length or set(code) - set(LETTERS):
        raise HomeworkGone(
            f"That isn't {called}, which has {length} letters and digits, and never 0, O, 1, I or L."
        )
    return code


def _stored_key(homework: LoadedHomework, typed: str) -> str:
    return _digest(homework.code, personal_code(typed))


def _digest(code: str, secret: str) -> str:
    return hashlib.sha256(f"{code} {secret}".encode()).hexdigest()


def _one_line(text: str, called: str, most: int) -> str:
    """Return a name or title without control characters, or those that would reverse the text around it."""
    kept = (" " if unicodedata.category(sign) == "Cc" else sign for sign in text)
    line = " ".join(re.sub("[\u202a-\u202e\u2066-\u2069]", "", "".join(kept)).split())
    if len(line) > most:
        raise CommandRefused(f"{called} is too long. Shorten it to {most} characters.")
    return line
