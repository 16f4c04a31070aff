"""The records of a homework, and the interface that `web/stores/homework_store.py` implements."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple, Protocol


class StoredHomework(NamedTuple):
    """A homework."""

    code: str
    secret: str
    """The digest of the teacher's secret."""
    title: str
    items: list[str]
    asks_names: bool
    has_check: bool
    is_closed: bool
    expires_at: float
    due: dict[str, float]
    """The due times by item, also of items that were taken out."""
    edition: int
    """The number of changes so far."""
    name_label: str = ""
    """The teacher's words for the field in which a student types their name."""


class StoredVersion(NamedTuple):
    """An item as it was at one revision of its file."""

    revision: str
    document: str
    """An `ItemVersion` as JSON."""


class AnswerRow(NamedTuple):
    """A student's first answer to a question."""

    item: str
    question: str
    revision: str
    answer: str
    is_final: bool = True


class StoredStudent(NamedTuple):
    """A student's record."""

    number: int
    name: str
    worked_at: float
    expires_at: float
    done: dict[str, list[str]]
    """The steps that they've done, by item."""
    rows: list[AnswerRow]
    done_at: dict[str, float]
    """When each item's newest step arrived, up to the one that finished it. 0 if 0.3.0 stored it."""
    choice: int = 0
    """Higher for a record that the teacher chose later, among those of one name. 0 if they haven't."""
    is_apart: bool = False
    """True if they said that they're not the other student of that name."""


class HomeworkStorage(Protocol):
    """Each method is one transaction, safe beside other workers'. All raise `StoreUnusable`.

    A change is on disk once its method returns, and a name that it removes is erased.

    A `key` is the digest of a student's personal code."""

    def add(self, homework: StoredHomework, versions: Sequence[StoredVersion], most: int) -> bool:
        """Store a new homework. Return False if its code is taken, or `most` are stored."""

    def change(self, homework: StoredHomework, versions: Sequence[StoredVersion]) -> bool:
        """Store a teacher's choices as the next edition. Return False if `edition` isn't the stored one."""

    def load(self, code: str) -> tuple[StoredHomework, list[StoredVersion]] | None:
        """Return a homework, and its items' versions with the newest last."""

    def add_version(self, code: str, version: StoredVersion) -> None:
        """Store a version of an item as the newest."""

    def set_closed(self, code: str, is_closed: bool) -> None:
        """Close or reopen a homework."""

    def extend(self, code: str, expires_at: float) -> None:
        """Keep a homework at least until a time. This alone isn't flushed."""

    def delete(self, code: str) -> None:
        """Delete a homework with all records."""

    def join(self, code: str, key: str, student: StoredStudent, most: int, most_of_all: int) -> None:
        """Add a student with the next number, unless they're there, or the homework or the store is full."""

    def names(self, code: str, but_key: str) -> list[str]:
        """Return the names of all students but one."""

    def set_name(self, code: str, key: str, name: str, is_apart: bool) -> None:
        """Name a student who has no name."""

    def rename(self, code: str, number: int, name: str) -> bool:
        """Replace a student's name, and forget that they were chosen. Return False if there's none."""

    def choose(self, code: str, number: int, is_chosen: bool = True) -> bool:
        """Make a record the one that counts for its name, or undo that. Return False if there's none."""

    def merge(self, code: str, numbers: Sequence[int]) -> None:
        """Let some records count as one student with all others of their name."""

    def replace_key(self, code: str, number: int, key: str) -> bool:
        """Give a student another key. Return False if there's no such student."""

    def is_replaced(self, code: str, key: str) -> bool:
        """Return whether a student had this key earlier."""

    def student(self, code: str, key: str) -> StoredStudent | None:
        """Return one student's record."""

    def students(self, code: str, after: int, most: int) -> list[StoredStudent]:
        """Return the records that follow a student's number, in order."""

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
        """Add an item's steps and answers to a record, if it exists. A final answer stays."""

    def remove_student(self, code: str, number: int) -> None:
        """Delete a student's record."""
