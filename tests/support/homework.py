"""Teachers and students who use a homework's requests, as their pages do."""

from __future__ import annotations

import csv
import io
from dataclasses import replace
from pathlib import Path
from random import Random
from typing import Any

import flask

from server.hosts.web.app import create_app, open_rooms
from server.teaching.lectures.hall import LETTERS
from server.teaching.lessons.library import Library
from server.teaching.rooms.catalogue import Catalogue
from tests.support import small_lesson
from tests.support.rooms import FakeClock
from tests.support.serving import ROOT
from tests.support.stores import Shared

TABLES = ("homework", "item_version", "student", "student_steps", "student_answer")
_random = Random(1)


class School:
    """Workers that share a store, a clock and a folder with the small lesson."""

    def __init__(self, shared: Shared, folder: Path) -> None:
        self.shared, self.folder, self.clock = shared, small_lesson.folder(folder), FakeClock()
        self.library = Library([folder])
        self.app = self.worker()

    def worker(self) -> flask.Flask:
        catalogue = Catalogue(self.library)
        app = create_app(open_rooms(self.shared.open(), catalogue, self.clock), catalogue)
        app.testing = True
        return app

    def add_our_lessons(self) -> None:
        self.library = Library([ROOT / "lessons", self.folder], is_lazy=True)
        self.app = self.worker()

    def limit(self, **limits: Any) -> None:
        service = self.app.extensions["homework"]().service
        service.limits = replace(service.limits, **limits)

    def student(self, teacher: Teacher, name: str = "") -> Student:
        return Student(self.app, teacher.code).join(name)

    def edit(self, *changes: tuple[str, str]) -> None:
        text = small_lesson.SMALL
        for old, new in changes:
            assert old in text
            text = text.replace(old, new)
        (self.folder / "01-small.md").write_text(text, encoding="utf-8")
        self.library.refresh()

    def rows(self) -> list[tuple[Any, ...]]:
        return [row for table in TABLES for row in self.shared.sql(f"SELECT * FROM {table}")]


class Person:
    """A browser with a cookie of its own."""

    def __init__(self, app: flask.Flask, **own: str) -> None:
        self.browser, self.own = app.test_client(), own
        self.browser.set_cookie("room", app.extensions["sockets"].visitors.new_token())

    def ask(self, action: str, **fields: Any) -> dict[str, Any]:
        """Return the answer to a request, which may be a refusal."""
        return dict(self.browser.post(f"/homework/{action}.json", json=self.own | fields).json or {})

    def do(self, action: str, **fields: Any) -> dict[str, Any]:
        answer = self.ask(action, **fields)
        assert answer["ok"], answer
        return answer

    def refusal(self, action: str, **fields: Any) -> str:
        """Return the reason and the sentence."""
        error = self.ask(action, **fields)["error"]
        return f"{error['reason']}: {error['says']}"


class Teacher(Person):
    """Somebody who has set a homework."""

    def __init__(self, app: flask.Flask, *items: str, **choices: Any) -> None:
        super().__init__(app)
        made = self.do("create", items=items or ["lessons/small"], **choices)
        self.code = made["homework"]["code"]
        self.own = {"code": self.code, "secret": made["secret"]}

    def form(self, *added: str, due: dict[str, float] | None = None, **changes: Any) -> dict[str, Any]:
        """Return the request that the form would send after these changes."""
        now = self.do("outline")["homework"]
        choices = {name: now[name] for name in ("title", "asks_names", "name_label", "has_check")}
        choices["items"] = [*(each["id"] for each in now["items"]), *added]
        times = {each["id"]: each["due_at"] for each in now["items"] + now["removed"] if each["due_at"]}
        return {"edition": now["edition"], "choices": choices | changes | {"due": times | (due or {})}}

    def change(self, *added: str, **changes: Any) -> None:
        self.do("change", **self.form(*added, **changes))

    def table(self, action: str = "csv") -> list[dict[str, str]]:
        return list(csv.DictReader(io.StringIO(self.do(action)["csv"].removeprefix("\ufeff"))))

    def results(self) -> dict[str, Any]:
        return dict(self.do("results")["results"])

    def counts(self) -> dict[str, list[int]]:
        """Return the first answers to each question that has any."""
        return {
            each["ask"] + "*" * each["is_earlier"]: [option["count"] for option in each["options"]]
            for each in self.results()["questions"]
            if each["answered"]
        }


class Student(Person):
    """Somebody with a personal code, who hasn't joined yet."""

    def __init__(self, app: flask.Flask, code: str) -> None:
        super().__init__(app, code=code, key="".join(_random.choices(LETTERS, k=12)))

    def join(self, name: str = "") -> Student:
        self.do("join", name=name)
        return self

    def report(self, item: str = "lessons/small", **fields: Any) -> Student:
        self.do("report", item=item, **fields)
        return self

    def record(self) -> dict[str, Any]:
        return dict(self.do("record")["record"])
