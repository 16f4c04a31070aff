"""Makes practice questions for a site of plain files, which has only one page for each kind."""

from __future__ import annotations

from server.hosts.api.calls import Call, Reply, data_reply
from server.hosts.api.service import Service
from server.teaching.lessons import documents
from server.teaching.lessons.lookup import find_practice
from server.teaching.lessons.practice.generation import practice_lesson
from server.work import Work


def steps(service: Service, call: Call, name: str) -> Work[Reply]:
    """Return the questions `?n=` as HTML, with what a lesson's panel needs to know."""
    lesson = practice_lesson(find_practice(name, call.query.get("n")))
    render = yield from service.host.renderer()
    shown = [documents.step_document(each) for each in lesson.steps]
    html = render("lesson_steps.html", lesson={"steps": shown})
    about = {"lesson": lesson.id, "revision": lesson.revision, "plan": documents.page_plan(lesson)}
    return data_reply({"ok": True, "html": html, **about})
