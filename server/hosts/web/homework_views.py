"""The pages and requests of homework. `homework.py` has their addresses."""

from __future__ import annotations

import secrets
import time
from collections.abc import Mapping
from typing import Any, cast

import flask
from werkzeug.exceptions import NotFound

from server.hosts.api.calls import Call
from server.hosts.api.messages import read_message
from server.hosts.web import pages, reach, routing
from server.hosts.web.lessons import asked_language
from server.hosts.web.stores.homework_store import HomeworkStore
from server.hosts.web.stores.store import Store
from server.hosts.web.visitors import Visitors
from server.simulator.cluster.commands import CommandRefused
from server.teaching.homework import checks, items
from server.teaching.homework.codes import personal_code
from server.teaching.homework.export import marks_csv, students_csv
from server.teaching.homework.loaded import LoadedHomework
from server.teaching.homework.requests import (
    CheckPreviewRequest,
    HomeworkChange,
    HomeworkRefused,
    NewHomework,
    StudentRequest,
    TeacherRequest,
    WorkReport,
)
from server.teaching.homework.schema import (
    CreatedHomework,
    HomeworkChoices,
    HomeworkCsv,
    HomeworkLink,
    ReissuedCode,
    StudentAnswer,
    TeacherAnswer,
)
from server.teaching.homework.service import HomeworkService
from server.teaching.lessons import documents, lookup
from server.teaching.lessons.library import Library
from server.teaching.rooms.registry import Rooms

NOT_SET = "This isn't part of that homework."
ACTIONS: dict[str, type[Any]] = {
    "create": NewHomework,
    "change": HomeworkChange,
    "preview": CheckPreviewRequest,
    **dict.fromkeys(("outline", "results", "csv", "marks", "merge"), TeacherRequest),
    **dict.fromkeys(("reissue", "rename", "choose", "close", "reopen", "delete", "remove"), TeacherRequest),
    **dict.fromkeys(("join", "name", "record", "withdraw"), StudentRequest),
    "report": WorkReport,
}


class HomeworkViews:
    """The views, each named after its endpoint."""

    def __init__(self, rooms: Rooms, library: Library, visitors: Visitors) -> None:
        self._library, self._visitors = library, visitors
        store = HomeworkStore(cast(Store, rooms.store).database)
        self.service = HomeworkService(rooms, store, library, secrets.choice, visitors.run_in_slices)

    # --- pages ---

    def homework(self) -> Any:
        self._library.refresh()
        if "homework" in self._library.lecture_files and "new" not in flask.request.args:
            return flask.current_app.view_functions["lecture_page"]("homework")
        offered = items.offered(self._library)
        return pages.page(self._visitors, "homework/set.html", offered=offered, limits=self.service.limits)

    def homework_results(self) -> flask.Response:
        return pages.page(self._visitors, "homework/results.html")

    def student_page(self, code: str | None = None) -> Any:
        """Return a homework's page, or the form that asks for its code."""
        typed = flask.request.args.get("code") if code is None else code
        try:
            found = None if typed is None else self.service.find(typed)
        except HomeworkRefused as problem:
            response = pages.page(self._visitors, "homework/code.html", says=str(problem), typed=typed)
            return response, 404
        if found is None:
            return pages.page(self._visitors, "homework/code.html")
        if code != found.code:
            return self.student_in_capitals(found.code)
        values: dict[str, Any] = {"homework": found.outline(), "limits": self.service.limits}
        values["check_minutes"] = checks.minutes_of(self._library, found)
        return pages.page(self._visitors, "homework/student.html", **values)

    def student_in_capitals(self, code: str) -> Any:
        return flask.redirect(flask.url_for("student_page", code=code))

    def student_item(self, code: str, folder: str, name: str) -> flask.Response:
        """Return a lesson's page, with the script that reports a student's work."""
        library, found, item = self._library, self._found(code), f"{folder}/{name}"
        if item not in found.stored.items:
            raise NotFound(NOT_SET)
        lesson = lookup.find_lesson(library, items.KINDS[folder], name)
        step = flask.request.args.get("step", "")
        values = documents.lesson_page(library, lesson, step, asked_language(library))
        values |= {"lesson": {**values["lesson"], "next": None}, "paths": {}}
        return pages.page(self._visitors, "homework/item.html", homework=found.stored, item=item, **values)

    def student_lab(self, code: str, name: str) -> Any:
        """Return the lab's page. Each stage builds on the one before, so a homework with one opens all."""
        found = self._found(code)
        if items.LAB_STAGES.keys().isdisjoint(found.stored.items):
            raise NotFound(NOT_SET)
        return flask.current_app.view_functions["lab"](name, "homework/lab.html", homework=found.stored)

    def homework_qr(self, code: str) -> flask.Response:
        response = flask.Response(reach.qr_svg(_link(self._found(code))["url"]), mimetype="image/svg+xml")
        response.cache_control.no_cache = True
        return response

    def _found(self, code: str) -> LoadedHomework:
        try:
            return self.service.find(code)
        except HomeworkRefused as problem:
            if flask.request.endpoint == "homework_qr":
                raise NotFound(str(problem)) from None
            flask.abort(self.student_in_capitals(code))  # That page offers what the browser still has.

    # --- requests ---

    def homework_action(self, action: str) -> flask.Response:
        """Answer a request. A refusal's `reason` tells an outbox whether to try again."""
        reason = "invalid"
        try:
            request = read_message(
                ACTIONS, action, Call(None, body=flask.request.get_data(cache=False)).json()
            )
            reason = "other"
            response = flask.jsonify({"ok": True, **self._carry_out(action, request)})
        except CommandRefused as problem:
            reason = problem.reason if isinstance(problem, HomeworkRefused) else reason
            response = flask.jsonify({"ok": False, "error": {"says": str(problem), "reason": reason}})
        response.cache_control.no_store = True
        return response

    def _carry_out(self, action: str, request: object) -> Mapping[str, object]:
        match request:
            case NewHomework():
                found, secret = self.service.create(self._visitor(), request)
                return CreatedHomework(homework=found.outline(), secret=secret)
            case HomeworkChange():
                self.service.change(self._visitor(), request)
            case CheckPreviewRequest():
                return self.service.preview(request)
            case TeacherRequest():
                return self._for_teacher(action, self.service.own(request), request)
            case StudentRequest():
                return self._for_student(action, self.service.find(request.code), request)
            case WorkReport():
                self.service.report(request)
        return {}

    def _for_teacher(
        self, action: str, found: LoadedHomework, request: TeacherRequest
    ) -> Mapping[str, object]:
        service = self.service
        match action:
            case "results":
                return TeacherAnswer(
                    homework=found.outline(),
                    link=_link(found),
                    results=service.results(found, request.is_partial),
                )
            case "csv":
                return HomeworkCsv(csv=self._visitors.run_in_slices(students_csv(service.tally(found), _utc)))
            case "marks":
                return HomeworkCsv(csv=marks_csv(service.tally(found), request.mark, _utc))
            case "outline":
                return HomeworkChoices(homework=found.outline())
            case "reissue":
                return ReissuedCode(key=service.reissue(found, request.student))
            case "rename":
                service.rename(found, request.student, request.name)
            case "choose":
                service.choose(found, request.student, request.is_chosen)
            case "merge":
                service.merge(found, request.student)
            case "close" | "reopen":
                service.set_closed(found, action == "close")
            case "delete":
                service.delete(found)
            case "remove":
                service.remove_student(found, request.student)
        return {}

    def _for_student(
        self, action: str, found: LoadedHomework, request: StudentRequest
    ) -> Mapping[str, object]:
        service = self.service
        if action == "join":
            service.join(self._visitor(), found, request)
        elif action == "name":
            service.give_name(self._visitor(), found, request)
        student = service.student(found, request.key)
        if action == "withdraw":
            service.remove_student(found, student.number)
            return {}
        # A record has a room of its own: no earlier answers are in it, and it's the same on every device.
        room = self._visitors.token_for(f"homework {found.code} {personal_code(request.key)}")
        record = service.record(found, student)
        return StudentAnswer(homework=found.outline(), record=record, room=room, route=routing.key_of(room))

    def _visitor(self) -> str:
        key = self._visitors.key(self._visitors.present_token())
        if key is None:
            raise CommandRefused("The server doesn't know this browser. Allow cookies, and reload the page.")
        return key


def _link(found: LoadedHomework) -> HomeworkLink:
    """Return the students' link, and whether only this computer can open it."""
    roots, _ = reach.addresses()
    return {"url": f"{(roots or [reach.root_url()])[0]}homework/{found.code}", "is_local": not roots}


def _utc(wall: float) -> str:
    return time.strftime("%Y-%m-%d %H:%M", time.gmtime(wall))
