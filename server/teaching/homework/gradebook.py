"""Decides which record gives each mark, when a student has several."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import chain

from server.teaching.homework.names import folded
from server.teaching.homework.requests import MarkChoice
from server.teaching.homework.schema import HomeworkStudent


class Gradebook:
    """The named records of a class.

    One student can have several, such as one with week 1 and another with week 2. Each mark therefore
    comes from the record that's best for it, unless the teacher has chosen one."""

    def __init__(self, due_times: Sequence[float]) -> None:
        self._due_times = due_times
        self.marks: list[MarkChoice] = ["all", "so_far", *due_times]
        self._records: dict[str | int, list[HomeworkStudent]] = {}
        """By student."""
        self._choices: dict[int, int] = {}

    def add(self, record: HomeworkStudent, person: str | int, choice: int) -> None:
        """Add a record. `choice` is higher if the teacher chose it later, and 0 if they never did."""
        self._choices[record["number"]] = choice
        self._records.setdefault(person, []).append(record)

    def namesakes(self) -> list[list[int]]:
        """Return the numbers of each student's records, if they have several."""
        return [[each["number"] for each in own] for own in self._records.values() if len(own) > 1]

    def name_clashes(self) -> list[list[int]]:
        """Return the numbers of the records with each name that different students have."""
        by_name: dict[str, list[list[int]]] = {}
        for own in self._records.values():
            by_name.setdefault(folded(own[0]["name"]), []).append([each["number"] for each in own])
        return [sorted(chain(*students)) for students in by_name.values() if len(students) > 1]

    def mark_of(self, record: HomeworkStudent, mark: MarkChoice) -> int | None:
        """Return one of a record's marks."""
        if mark == "all":
            return record["percent_done"]
        if mark == "so_far":
            return record["percent_so_far"]
        return record["percent_by_due"][self._due_times.index(mark)]

    def records_for(self, mark: MarkChoice) -> list[HomeworkStudent]:
        """Return the record that gives this mark, for each student."""

        def rank(record: HomeworkStudent) -> tuple[int, ...]:
            work = record["percent_so_far"] or 0, sum(record["done"])
            return self._choices[record["number"]], self.mark_of(record, mark) or 0, *work

        best = (max(records, key=rank) for records in self._records.values())
        return sorted(best, key=lambda record: record["number"])

    def label_records(self) -> None:
        """Note in each record whether it counts. Call this once they've all been added."""
        for record in self.records_for("so_far"):
            record["is_in_gradebook"] = True
            record["is_chosen"] = self._choices[record["number"]] > 0
        for mark in self.marks:
            for record in self.records_for(mark):
                record["gives_a_mark"] = True
