"""Makes what's on a handout. `web/teach.py` puts it into a page; on a site, the page's script does."""

from __future__ import annotations

from functools import partial
from typing import Any

from server.hosts.api.calls import Call, Reply, data_reply
from server.hosts.api.halls import described, order_refusal
from server.hosts.api.service import Service
from server.simulator.files.text import UnreadableFile, decode
from server.teaching.lectures.handout import answer_picture, handout, pictured_sentence, summary_of, terms_of
from server.teaching.lectures.order import CALLED, Entry, RunningOrder, read_order
from server.teaching.lectures.slides import Item
from server.teaching.lectures.slides.schema import AnswerPicture
from server.teaching.lessons import documents, lookup
from server.teaching.lessons.answers import details_of
from server.teaching.lessons.fields import LessonError
from server.teaching.lessons.library import Library
from server.teaching.lessons.records import Lesson
from server.work import Work


def order_of(lesson: Lesson, language: str | None) -> RunningOrder:
    """Return the running order of one whole lesson."""
    item = Item("question" if lesson.kind == "interview" else "lesson", lesson.id, language=language)
    return RunningOrder(lesson.question or lesson.title, lesson.minutes, (Entry(item),), lesson.goal)


def sheet(service: Service, lecture: RunningOrder, has_answers: bool) -> Work[dict[str, Any]]:
    """Return the values for `teach/sheet.html`. Raises `CommandRefused`."""
    work = handout(service.decks, lecture.entries, has_answers=has_answers)
    chapters = yield from service.host.in_slices(work)
    terms = terms_of(lecture, service.library.glossary) if lecture.terms else {}
    summary = summary_of(chapters) | {"terms": terms} if terms else None
    return {"lecture": lecture, "chapters": chapters, "summary": summary, "has_answers": has_answers}


def answer_sheet(library: Library, language: str | None) -> dict[str, Any]:
    """Return the values for `interview_sheet.html`. The page then fetches `answer_pictures`."""
    questions = [library.translated(each, language) for each in library.interview.values()]
    return {
        "questions": [documents.summary(each) for each in questions],
        "details": {each.id: details_of(each) for each in questions},
        "pictured": {each.id: pictured_sentence(each).id for each in questions if _has_picture(each)},
    }


def answer_pictures(service: Service, language: str | None) -> Work[dict[str, AnswerPicture]]:
    """Return the sheet's pictures by question."""
    library, pictures = service.library, {}
    for question in list(filter(_has_picture, library.interview.values())):
        work = answer_picture(service.decks, library.translated(question, language))
        part = yield from service.host.in_slices(work)
        pictures[question.id] = AnswerPicture(
            picture=part.picture, run=part.film, number=part.slide["number"], html=part.slide["html"]
        )
    return pictures


def _has_picture(question: Lesson) -> bool:
    """Return True for the essentials, and for other answers with a sketch to redraw."""
    sketch = question.sketch
    if sketch is None or sketch.is_table or sketch.table:
        return False
    return question.is_first or bool(sketch.callouts)


def practice_sheet(
    service: Service, kind: str, numbers: str | None, has_answers: bool
) -> Work[dict[str, Any]]:
    """Return `sheet` for some practice questions. Raises `NoSuchPage`."""
    questions = lookup.find_practice(kind, numbers)
    values = yield from sheet(service, order_of(service.library.find(questions.id), None), has_answers)
    return values | {"noun": "Practice", "numbers": questions.numbers}


def practice_part(service: Service, call: Call, name: str) -> Work[Reply]:
    """Return `practice_sheet` as HTML, without a page around it."""
    render = yield from service.host.renderer()
    values = yield from practice_sheet(service, name, call.query.get("n"), "answers" in call.query)
    return data_reply({"ok": True, "html": render("teach/sheet.html", **values)})


def own_sheet(service: Service, text: str, has_answers: bool) -> Work[dict[str, Any]]:
    """Return `sheet` for the text of a visitor's own running order."""
    lecture = yield from described(service, partial(read_order, text))
    return (yield from sheet(service, lecture, has_answers))


def own_part(service: Service, call: Call) -> Work[Reply]:
    """Return `own_sheet` as HTML, without a page around it."""
    render = yield from service.host.renderer()
    try:
        values = yield from own_sheet(service, decode(call.body, CALLED), "answers" in call.query)
    except (LessonError, UnreadableFile) as problem:
        return order_refusal(problem)
    return data_reply({"ok": True, "html": render("teach/sheet.html", **values)})
