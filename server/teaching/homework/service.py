"""Carries out the requests of teachers and students. Every method may raise `CommandRefused`.

A homework's code lets anybody join. A student's personal code opens their own record, and the teacher's
secret opens the results. The store has only digests of those two.
"""

from __future__ import annotations

import hmac
import json
from collections.abc import Callable, Hashable
from contextlib import suppress
from functools import partial
from typing import Protocol

from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import counted
from server.teaching.homework import checks, codes, items, names, topics
from server.teaching.homework.loaded import LoadedHomework, checks_of
from server.teaching.homework.opening import opening_order, this_weeks
from server.teaching.homework.requests import (
    CheckPreviewRequest,
    HomeworkChange,
    HomeworkRefused,
    NewHomework,
    StudentRequest,
    TeacherRequest,
    WorkReport,
)
from server.teaching.homework.results import ClassTally
from server.teaching.homework.schema import HomeworkPreview, HomeworkRecord, HomeworkResults
from server.teaching.homework.storage import HomeworkStorage, StoredHomework, StoredStudent, StoredVersion
from server.teaching.lectures.order import fields_of
from server.teaching.lessons.assessments import FORMS, PHASES, form_for
from server.teaching.lessons.library import Library
from server.teaching.lessons.practice.kinds import check_numbers
from server.teaching.rooms.leases import Interrupted
from server.teaching.rooms.limits import HomeworkLimits
from server.teaching.rooms.rate_limit import Bucket, Pace
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.transfer import DAY_SECONDS, VISITORS_MAX
from server.work import BoundedCache, Result, SharedWork, Work

STUDENTS_PER_READ = 50
VERSIONS_KEPT = 500
SLACK_SECONDS = 3600.0
"""A homework is extended by this much more than it needs, so that few requests have to write its row."""
CLOSED = "Your teacher has closed this homework."
CHANGED = "This homework was changed in another tab or browser, so nothing was saved."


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
        self._parts = BoundedCache[Hashable, list[items.ItemVersion]](VERSIONS_KEPT)
        self._buckets = BoundedCache[Hashable, Bucket](VISITORS_MAX)

    def _ask(self, use: Callable[[], Result]) -> Result:
        """Use the store without the rooms' lock, so that only this request waits for the disk."""
        return self._rooms.leases.attempt(use)

    def find(self, typed: str) -> LoadedHomework:
        """Return the homework with a code, however it was typed."""
        code = codes.homework_code(typed)
        found = self._ask(lambda: self._store.load(code))
        if found is None or found[0].expires_at <= self._rooms.wall():
            raise HomeworkRefused(
                "gone",
                f"There's no homework with the code {code}. Check it for typing mistakes. If it's right, the "
                "homework has been deleted.",
            )
        return LoadedHomework(*found)

    def _extend(self, homework: LoadedHomework) -> float:
        """Note that a homework is in use. Return the time until which today's work is kept."""
        expires_at = self._rooms.wall() + self.limits.forgotten_seconds
        if homework.stored.expires_at < expires_at:
            self._ask(lambda: self._store.extend(homework.code, expires_at + SLACK_SECONDS))
            homework.stored = homework.stored._replace(expires_at=expires_at + SLACK_SECONDS)
        return expires_at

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
        limits, secret = self.limits, codes.new_code(self._choose, codes.SECRET_LENGTH)
        expires_at = self._rooms.wall() + limits.forgotten_seconds
        empty = LoadedHomework(StoredHomework("", "", "", [], False, False, False, expires_at, {}, 0), [])
        chosen, versions = self._apply(visitor, empty, request)

        def add() -> StoredHomework | None:
            code = codes.new_code(self._choose, codes.CODE_LENGTH)
            new = chosen._replace(code=code, secret=codes.digest(code, secret))
            return new if self._store.add(new, versions, limits.stored_max) else None

        stored = self._ask(lambda: add() or add())  # The first code may be taken.
        if stored is None:
            raise CommandRefused(
                f"This server already has {limits.stored_max:,} homeworks, which is its limit. Delete an old "
                "one, or ask its administrator."
            )
        return LoadedHomework(stored, versions), secret

    def change(self, visitor: Hashable, request: HomeworkChange) -> None:
        """Replace a teacher's choices. No record is touched."""
        homework = self.own(request)
        if homework.stored.edition != request.edition:
            raise HomeworkRefused("changed", CHANGED)
        chosen, versions = self._apply(visitor, homework, request.choices)
        if not self._ask(lambda: self._store.change(chosen, versions)):
            raise HomeworkRefused("changed", CHANGED)

    def _apply(
        self, visitor: Hashable, old: LoadedHomework, choices: NewHomework
    ) -> tuple[StoredHomework, list[StoredVersion]]:
        """Return a homework with these choices, and the versions that it doesn't have yet."""
        limits, library, chosen = self.limits, self._library, list(dict.fromkeys(choices.items))
        title = names.one_line(choices.title, "The title", limits.title_characters_max) or "Homework"
        label = names.one_line(choices.name_label, "The field's label", limits.name_characters_max)
        if not chosen or len({*chosen, *old.stored.items, *old.removed}) > limits.items_max:
            also = ", counting those that you took out" if old.code and chosen else ""
            raise CommandRefused(f"Choose between 1 and {limits.items_max} items{also}.")
        due = _due_times(old.stored, choices, self._rooms.wall())
        library.refresh()
        gets_whole_forms = choices.has_check and choices.check_seed is None and not old.code
        new = [checks.current_form(library, form_for(library, each, 0)) for each in PHASES * gets_whole_forms]
        for name in (each for each in chosen if each not in old.revisions):
            if (item := items.current(library, name)) is None:
                check_numbers(name.removeprefix("practice/"))
                raise CommandRefused(f"{name[:80]} isn't available. Reload the page, and choose again.")
            new.append(item)
        self._spend(visitor)
        versions = list(map(self._version, new))
        if choices.has_check and not gets_whole_forms and not old.has_whole_forms:
            for topic in topics.topics_of(library, chosen):
                parts = self._parts_of(old, topic, choices.check_seed or 0)
                # A part never changes, so its name serves as its revision.
                versions += (StoredVersion(each["item"], json.dumps(each)) for each in parts)
        if choices.has_check and old.code and not checks.minutes_of(library, old):
            versions.append(checks.note_earlier_items(old))
        stored = old.stored._replace(
            title=title,
            items=chosen,
            due=due,
            asks_names=choices.asks_names,
            has_check=choices.has_check,
            name_label=label,
        )
        return stored, versions

    def _parts_of(
        self, old: LoadedHomework | None, topic: topics.Topic, seed: int
    ) -> list[items.ItemVersion]:
        """Return each form's questions about a topic: those that a homework has, or else new ones."""
        if old and topics.part_name(FORMS[0], topic.id) in old.revisions:
            return [old.newest(topics.part_name(form, topic.id)) for form in FORMS]
        key = topic.id, seed, *topic.items, *(each.revision for each in self._library.assessments.values())
        parts = self._parts.get(key) or self._in_slices(topics.write_parts(self._library, topic, seed))
        return self._parts.put(key, parts)

    def preview(self, request: CheckPreviewRequest) -> HomeworkPreview:
        """Return the questions that the check would have, with their answers."""
        old = self.own(request) if request.code else None
        if old and old.has_whole_forms:
            return {"is_fitted": False, "topics": []}
        taught = topics.topics_of(self._library, list(dict.fromkeys(request.items)))
        found = ((each, self._parts_of(old, each, request.check_seed)) for each in taught)
        return {
            "is_fitted": True,
            "topics": [checks.previewed(each, parts) for each, parts in found if parts],
        }

    def own(self, request: TeacherRequest | HomeworkChange | CheckPreviewRequest) -> LoadedHomework:
        """Return the homework that a teacher's secret opens."""
        homework = self.find(request.code)
        if not hmac.compare_digest(homework.stored.secret, codes.digest(homework.code, request.secret)):
            raise CommandRefused(
                "This link doesn't open the results. Use the whole secret link that you got when you set the "
                "homework. If it's lost or was replaced, ask this server's administrator for a new one."
            )
        with suppress(Interrupted):  # A full store still shows the results.
            self._extend(homework)
        return homework

    def tally(self, homework: LoadedHomework, is_partial: bool = False) -> ClassTally:
        """Return the sum of all records. They're read a few at a time, so that nobody else waits long."""

        def adding() -> Work[ClassTally]:
            tally = ClassTally(self._library, homework, self._rooms.wall())

            def read() -> list[StoredStudent]:
                last = tally.students[-1]["number"] if tally.students else 0
                return self._store.students(homework.code, last, STUDENTS_PER_READ)

            while students := self._ask(read):
                for student in students:
                    tally.add(student)
                    yield
                if is_partial:
                    break
            yield from tally.finish()
            return tally

        return self._in_slices(adding())

    def results(self, homework: LoadedHomework, is_partial: bool = False) -> HomeworkResults:
        """Return the class's picture, or only that of the first students to join."""
        tally = self.tally(homework, is_partial)
        questions = [each.document() for each in tally.questions]
        recent = this_weeks(questions, homework.stored.due, self._rooms.wall())
        order = opening_order(self._library, homework.stored.title, recent)
        return {
            "students": tally.students,
            "is_partial": is_partial and len(tally.students) == STUDENTS_PER_READ,
            "questions": questions,
            "namesakes": tally.gradebook.namesakes(),
            "name_clashes": tally.gradebook.name_clashes(),
            "due_times": tally.marking.due_times,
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

    def reissue(self, homework: LoadedHomework, number: int) -> str:
        """Return a new personal code for a student's record. The old one stops working."""
        key = codes.new_code(self._choose, codes.KEY_LENGTH)
        self._update(
            number, lambda: self._store.replace_key(homework.code, number, _stored_key(homework, key))
        )
        return key

    def rename(self, homework: LoadedHomework, number: int, typed: str) -> None:
        """Replace the name or id of a student's record."""
        name = names.one_line(typed, "That name", self.limits.name_characters_max)
        if not any(map(str.isalnum, name)):
            raise CommandRefused("Type their new name or id first.")
        self._update(number, lambda: self._store.rename(homework.code, number, name))

    def choose(self, homework: LoadedHomework, number: int, is_chosen: bool = True) -> None:
        """Make a record the one that a gradebook gets for its name, or take that back."""
        self._update(number, lambda: self._store.choose(homework.code, number, is_chosen))

    def merge(self, homework: LoadedHomework, number: int) -> None:
        """Count all records that have this one's name as one student, whatever they said."""
        for numbers in self.tally(homework).gradebook.name_clashes():
            if number in numbers:
                self._ask(partial(self._store.merge, homework.code, numbers))

    def _update(self, number: int, update: Callable[[], bool]) -> None:
        if not self._ask(update):
            raise CommandRefused(f"There's no student with the number {number}.")

    # --- students ---

    def join(self, visitor: Hashable, homework: LoadedHomework, request: StudentRequest) -> None:
        """Begin a student's record, unless their personal code has one."""
        limits, stored, wall = self.limits, homework.stored, self._rooms.wall()
        if stored.is_closed:
            raise HomeworkRefused("closed", f"{CLOSED} Ask them to reopen it.")
        key, most = _stored_key(homework, request.key), (limits.students_max, limits.records_max)
        self._spend(visitor)
        self._refuse_if_replaced(homework, key)
        name, is_apart = self._name(homework, request)
        new = StoredStudent(0, name, wall, self._extend(homework), {}, [], {}, is_apart=is_apart)
        self._ask(lambda: self._store.join(stored.code, key, new, *most))
        if self._ask(lambda: self._store.student(stored.code, key)) is None:
            raise CommandRefused("This homework is full. Tell your teacher. You can still do the lessons.")

    def give_name(self, visitor: Hashable, homework: LoadedHomework, request: StudentRequest) -> None:
        """Name a record that began before the teacher asked for names."""
        if not self.student(homework, request.key).name:
            self._spend(visitor)
            naming, key = self._name(homework, request), _stored_key(homework, request.key)
            self._ask(lambda: self._store.set_name(homework.code, key, *naming))

    def _name(self, homework: LoadedHomework, request: StudentRequest) -> tuple[str, bool]:
        """Return a student's name, and whether they've said that another student with it is somebody else."""
        if not homework.stored.asks_names:
            return "", False
        name = names.one_line(request.name, "Your name", self.limits.name_characters_max)
        if not any(map(str.isalnum, name)):
            label = homework.stored.name_label
            wanted = f'Fill in "{label}"' if label else "Type your name"
            raise HomeworkRefused(
                "unnamed", f"{wanted} first, so that your teacher knows whose work this is."
            )
        others = self._ask(lambda: self._store.names(homework.code, _stored_key(homework, request.key)))
        is_taken = names.folded(name) in map(names.folded, others)
        if is_taken and not request.may_share_name:
            raise HomeworkRefused(
                "taken",
                "Somebody has already joined with that name or id. Was that you? Then go on with your "
                "personal code, or ask your teacher for a new one.",
            )
        return name, is_taken

    def _refuse_if_replaced(self, homework: LoadedHomework, key: str) -> None:
        if self._ask(lambda: self._store.is_replaced(homework.code, key)):
            says = "Your teacher has replaced that personal code. Type the new one to go on with your work."
            raise HomeworkRefused("replaced", says)

    def student(self, homework: LoadedHomework, typed: str) -> StoredStudent:
        """Return the record that a personal code opens."""
        key = _stored_key(homework, typed)
        student = self._ask(lambda: self._store.student(homework.code, key))
        if student is None:
            self._refuse_if_replaced(homework, key)
            raise HomeworkRefused(
                "gone",
                "This homework has no record with that personal code. Check it for typing mistakes. If it's "
                "right, it belongs to another homework, or the record has been removed.",
            )
        with suppress(Interrupted):  # A full store still shows the record.
            self._extend(homework)
        return student

    def record(self, homework: LoadedHomework, student: StoredStudent) -> HomeworkRecord:
        """Return what a student sees of their record."""
        check = checks.StudentCheck(self._library, homework, student)
        return {
            "number": student.number,
            "name": student.name,
            "worked_at": student.worked_at,
            "expires_at": student.expires_at,
            "work": homework.work_of(student),
            "checks": checks_of(student),
            "check_answers": check.answers(),
            "has_check_to_come": check.is_to_come,
            "due": check.due(),
            "locked": check.locked_items(),
        }

    def report(self, report: WorkReport) -> None:
        """Add a student's steps and first answers to their record."""
        homework, library = self.find(report.code), self._library
        student = self.student(homework, report.key)
        if homework.stored.is_closed:
            raise HomeworkRefused(
                "closed", f"{CLOSED} This browser keeps your newest work, in case they reopen it."
            )
        was_finished = False
        if report.item in homework.stored.items or report.item in homework.removed:
            was_finished = not homework.steps_left(student, report.item)
            self._keep_current(homework, report.item, items.current(library, report.item))
            steps = homework.steps_of(report)
            rows = list(homework.rows_of(report, items.lesson_of(library, report.item)))
        elif report.item in PHASES:
            if homework.has_whole_forms:
                form = form_for(library, report.item, student.number, homework.revisions)
                self._keep_current(homework, form.id, checks.current_form(library, form))
            steps, rows = [], checks.StudentCheck(library, homework, student).rows_of(report)
        else:
            return
        final = {row.question for row in student.rows if row.item == report.item and row.is_final}
        rows = [row for row in rows if row.question not in final]
        steps = [step for step in steps if step not in student.done.get(report.item, ())]
        if steps or rows:
            key, times = _stored_key(homework, report.key), (self._rooms.wall(), self._extend(homework))
            self._ask(
                lambda: self._store.add_work(
                    homework.code, key, report.item, steps, rows, *times, was_finished
                )
            )

    def _keep_current(self, homework: LoadedHomework, name: str, item: items.CurrentItem | None) -> None:
        """Store an item's version if its file has been edited."""
        if item is not None and homework.revisions.get(name, [])[-1:] != [item.revision]:
            version = self._version(item)
            self._ask(lambda: self._store.add_version(homework.code, version))
            homework.add(version)


def _stored_key(homework: LoadedHomework, typed: str) -> str:
    return codes.digest(homework.code, codes.personal_code(typed))


def _due_times(old: StoredHomework, choices: NewHomework, wall: float) -> dict[str, float]:
    """Return the chosen due times, and those of items that are taken out. Only a new time must lie ahead."""
    due = {item: at for item, at in choices.due.items() if item in choices.items}
    for at in (at for item, at in due.items() if at != old.due.get(item)):
        if at <= wall:
            raise CommandRefused("That due time has already passed. Choose a later one, or leave it empty.")
        if not at < old.expires_at:
            days = counted(int((old.expires_at - wall) // DAY_SECONDS), "day")
            raise CommandRefused(f"Choose a due time within {days}. An unused homework is deleted then.")
    return {item: at for item, at in old.due.items() if item not in choices.items} | due
