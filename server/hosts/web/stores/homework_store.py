"""Stores homework in the same database as the rooms. Implements `homework/storage.py`.

No worker owns a homework, so nothing here has an epoch. A transaction first updates the row that its new rows
refer to: on PostgreSQL that takes a lock, so a deletion comes wholly before or after it.
"""

from __future__ import annotations

import json
from collections.abc import Sequence

from server.hosts.web.stores.database import Database, marks
from server.teaching.homework.storage import AnswerRow, StoredHomework, StoredStudent, StoredVersion
from server.teaching.rooms.storage import Statement

REPLACED_CHARACTERS = 10 * 65
"""A record remembers its last ten keys, to tell their browsers why they no longer work."""


class HomeworkStore:
    """The tables `homework`, `item_version`, `student`, `student_steps` and `student_answer`."""

    def __init__(self, database: Database) -> None:
        self._database = database

    def add(self, homework: StoredHomework, versions: Sequence[StoredVersion], most: int) -> bool:
        code, secret, title, items, *flags, expires_at, due, edition, name_label = homework
        row = [code, secret, title, json.dumps(items), *map(int, flags), expires_at]
        row += [0, json.dumps(due), edition, name_label]
        insert = (
            f"INSERT INTO homework SELECT {marks(row)[1:-1]} WHERE (SELECT count(*) FROM homework) < ? "
            "ON CONFLICT DO NOTHING"
        )
        is_own = "code = ? AND secret = ?"
        *_, added = self._database.write_flushed(
            (insert, [*row, most]),
            *(_version(each, is_own, code, secret) for each in versions),
            (f"SELECT 1 FROM homework WHERE {is_own}", [code, secret]),
        )
        return bool(added)

    def change(self, homework: StoredHomework, versions: Sequence[StoredVersion]) -> bool:
        unchanged, own = "code = ? AND edition = ?", (homework.code, homework.edition)
        update = (
            "UPDATE homework SET title = ?, items = ?, due = ?, name_label = ?, asks_names = ?, "
            f"has_check = ?, edition = edition + 1 WHERE {unchanged}"
        )
        texts = homework.title, json.dumps(homework.items), json.dumps(homework.due), homework.name_label
        _, found, *_ = self._database.write_flushed(
            _lock(homework.code),
            (f"SELECT 1 FROM homework WHERE {unchanged}", own),
            *(_version(each, unchanged, *own) for each in versions),
            (update, [*texts, int(homework.asks_names), int(homework.has_check), *own]),
        )
        return bool(found)

    def set_secret(self, code: str, secret: str, wall: float) -> str | None:
        """Replace the digest of the teacher's secret. Return the homework's title, if it exists."""
        _, found = self._database.write_flushed(
            ("UPDATE homework SET secret = ? WHERE code = ? AND expires_at > ?", [secret, code, wall]),
            ("SELECT title FROM homework WHERE code = ? AND secret = ?", [code, secret]),
        )
        return found[0][0] if found else None

    def load(self, code: str) -> tuple[StoredHomework, list[StoredVersion]] | None:
        found, versions = self._database.read(
            ("SELECT * FROM homework WHERE code = ?", [code]),
            ("SELECT revision, document FROM item_version WHERE homework = ? ORDER BY position", [code]),
        )
        if not found:
            return None
        _, secret, title, items, asks_names, has_check, is_closed, expires_at, _, due, *rest = found[0]
        flags = bool(asks_names), bool(has_check), bool(is_closed)
        homework = StoredHomework(
            code, secret, title, json.loads(items), *flags, expires_at, json.loads(due), *rest
        )
        return homework, [StoredVersion(*each) for each in versions]

    def add_version(self, code: str, version: StoredVersion) -> None:
        self._database.write_flushed(_lock(code), _version(version, "code = ?", code))

    def set_closed(self, code: str, is_closed: bool) -> None:
        update = "UPDATE homework SET is_closed = ? WHERE code = ?"
        self._database.write_flushed((update, [int(is_closed), code]))

    def extend(self, code: str, expires_at: float) -> None:
        update = "UPDATE homework SET expires_at = ? WHERE code = ? AND expires_at < ?"
        self._database.write((update, [expires_at, code, expires_at]))

    def delete(self, code: str) -> None:
        self._database.erase(("DELETE FROM homework WHERE code = ?", [code]))

    def forget_expired(self, wall: float) -> None:
        """Delete every homework and every record whose time is up."""
        expired = "SELECT code FROM homework WHERE expires_at <= ? UNION SELECT homework FROM student WHERE"
        (codes,) = self._database.read((f"{expired} expires_at <= ?", [wall, wall]))
        for (code,) in codes:  # All at once could take longer than a statement may.
            self._database.erase(
                ("DELETE FROM homework WHERE code = ? AND expires_at <= ?", [code, wall]),
                ("DELETE FROM student WHERE homework = ? AND expires_at <= ?", [code, wall]),
            )

    def join(self, code: str, key: str, student: StoredStudent, most: int, most_of_all: int) -> None:
        row = [key, student.name, student.worked_at, student.expires_at, int(student.is_apart)]
        is_new = "NOT EXISTS (SELECT 1 FROM student WHERE homework = ? AND key = ?)"
        self._database.write_flushed(
            (f"UPDATE homework SET joined = joined + 1 WHERE code = ? AND {is_new}", [code, code, key]),
            (
                "INSERT INTO student SELECT code, joined, ?, ?, ?, '', 0, ?, ? FROM homework WHERE code = ? "
                "AND (SELECT count(*) FROM student WHERE homework = ?) < ? "
                "AND (SELECT count(*) FROM student) < ? ON CONFLICT DO NOTHING",
                [*row, code, code, most, most_of_all],
            ),
        )

    def names(self, code: str, but_key: str) -> list[str]:
        select = "SELECT name FROM student WHERE homework = ? AND key <> ?"
        return [name for (name,) in self._database.read((select, [code, but_key]))[0]]

    def set_name(self, code: str, key: str, name: str, is_apart: bool) -> None:
        update = "UPDATE student SET name = ?, is_apart = ? WHERE homework = ? AND key = ? AND name = ''"
        self._database.write_flushed((update, [name, int(is_apart), code, key]))

    def rename(self, code: str, number: int, name: str) -> bool:
        return self._update_student(code, number, "name = ?, choice = 0", name)

    def choose(self, code: str, number: int, is_chosen: bool = True) -> bool:
        if not is_chosen:
            return self._update_student(code, number, "choice = 0")
        newest = "(SELECT max(choice) FROM student WHERE homework = ?)"
        return self._update_student(code, number, f"choice = {newest} + 1", code)

    def merge(self, code: str, numbers: Sequence[int]) -> None:
        update = f"UPDATE student SET is_apart = 0 WHERE homework = ? AND number IN {marks(numbers)}"
        self._database.write_flushed((update, [code, *numbers]))

    def replace_key(self, code: str, number: int, key: str) -> bool:
        replaced = f"substr(key || ' ' || replaced_keys, 1, {REPLACED_CHARACTERS})"
        return self._update_student(code, number, f"key = ?, replaced_keys = {replaced}", key)

    def _update_student(self, code: str, number: int, changes: str, *values: object) -> bool:
        """Change a student's row, erase its old values, and return whether it exists."""
        own = "WHERE homework = ? AND number = ?"
        _, found = self._database.erase(
            (f"UPDATE student SET {changes} {own}", [*values, code, number]),
            (f"SELECT 1 FROM student {own}", [code, number]),
        )
        return bool(found)

    def is_replaced(self, code: str, key: str) -> bool:
        select = "SELECT 1 FROM student WHERE homework = ? AND replaced_keys LIKE ?"
        return bool(self._database.read((select, [code, f"%{key}%"]))[0])

    def student(self, code: str, key: str) -> StoredStudent | None:
        return next(iter(self._students(code, "key = ?", key)), None)

    def students(self, code: str, after: int, most: int) -> list[StoredStudent]:
        return self._students(code, "number > ? ORDER BY number LIMIT ?", after, most)

    def _students(self, code: str, condition: str, *values: object) -> list[StoredStudent]:
        chosen = f"FROM student WHERE homework = ? AND {condition}"
        own, both = f"WHERE homework = ? AND student IN (SELECT number {chosen})", [code, code, *values]
        found, steps, answers = self._database.read(
            (f"SELECT number, name, worked_at, expires_at, choice, is_apart {chosen}", [code, *values]),
            (f"SELECT student, item, steps, done_at FROM student_steps {own}", both),
            (f"SELECT student, item, question, revision, answer, is_final FROM student_answer {own}", both),
        )
        students = {
            number: StoredStudent(number, name, worked_at, expires_at, {}, [], {}, choice, bool(is_apart))
            for number, name, worked_at, expires_at, choice, is_apart in found
        }
        for number, item, done, done_at in steps:
            students[number].done[item] = done.split()
            students[number].done_at[item] = done_at
        for number, item, question, revision, answer, is_final in answers:
            students[number].rows.append(AnswerRow(item, question, revision, answer, bool(is_final)))
        return list(students.values())

    def add_work(
        self,
        code: str,
        key: str,
        item: str,
        steps: Sequence[str],
        rows: Sequence[AnswerRow],
        wall: float,
        expires_at: float,
        was_finished: bool = False,
    ) -> None:
        own = "FROM student WHERE homework = ? AND key = ?"
        # An item's steps share a row, so that the results have far fewer to read.
        add_steps = (
            f"INSERT INTO student_steps SELECT homework, number, ?, ?, ? {own} "
            "ON CONFLICT (homework, student, item) DO UPDATE "
            "SET steps = student_steps.steps || ' ' || excluded.steps"
        ) + ("" if was_finished else ", done_at = excluded.done_at")
        add_answer = (
            f"INSERT INTO student_answer SELECT homework, number, ?, ?, ?, ?, ? {own} "
            "ON CONFLICT (homework, student, item, question) DO UPDATE "
            "SET revision = excluded.revision, answer = excluded.answer, is_final = excluded.is_final "
            "WHERE student_answer.is_final = 0"
        )
        self._database.write_flushed(
            (
                "UPDATE student SET worked_at = ?, expires_at = ? WHERE homework = ? AND key = ?",
                [wall, expires_at, code, key],
            ),
            *([(add_steps, [item, " ".join(steps), wall, code, key])] if steps else []),
            *((add_answer, [*row[:-1], int(row.is_final), code, key]) for row in rows),
        )

    def remove_student(self, code: str, number: int) -> None:
        self._database.erase(("DELETE FROM student WHERE homework = ? AND number = ?", [code, number]))


def _lock(code: str) -> Statement:
    return "UPDATE homework SET joined = joined WHERE code = ?", [code]


def _version(version: StoredVersion, condition: str, *values: object) -> Statement:
    """Return the statement that makes a version the newest of the homework that meets a condition."""
    position = "(SELECT coalesce(max(position), 0) + 1 FROM item_version WHERE homework = code)"
    insert = (
        f"INSERT INTO item_version SELECT code, ?, ?, {position} FROM homework WHERE {condition} "
        "ON CONFLICT (homework, revision) DO UPDATE SET position = excluded.position"
    )
    return insert, [*version, *values]
