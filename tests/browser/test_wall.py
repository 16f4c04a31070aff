"""Tests of every lesson in presentation mode: one question at a time, and nothing cut off."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from copy import deepcopy
from typing import Any

import pytest
from playwright.sync_api import Page, WebSocketRoute, expect

from server.lessons.blocks.questions import Option, Question
from server.lessons.records import Lesson
from server.lessons.results import document
from server.lessons.session import LearnerRecord, Session
from server.rooms.catalogue import ours
from tests.browser.conftest import MakeContext

PRESSES_MAX = 120
"""More key presses than any lesson needs."""
PRESS = """key => new Promise((turned, lost) => {
  setTimeout(() => lost(new Error(`The wall did not answer ${key}.`)), 10000);
  document.addEventListener("wall:turned", () => requestAnimationFrame(turned), { once: true });
  document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true }));
})"""
"""Presses a key and returns once the page has responded."""
LOOK = """() => {
  const faults = [];
  const box = element => element.getBoundingClientRect();
  const column = document.getElementById("lesson-body");
  const floor = box(document.querySelector(".wall-ways")).top;
  const parts = [...document.querySelectorAll(".step:not([hidden]) > .due, .wall-vote")].filter(part => part.checkVisibility());
  const isOver = !document.querySelector(".wall-end").hidden;
  const isFilm = !document.getElementById("lesson").checkVisibility();
  if (parts.length === 0 && !isOver && !isFilm) faults.push("nothing is shown");
  for (const part of parts) {
    const { top, bottom, right } = box(part);
    if (top < box(column).top) faults.push(`above the edge: ${part.className}`);
    if (bottom > floor) faults.push(`below the edge by ${Math.round(bottom - floor)} px: ${part.className}`);
    if (right > innerWidth || part.scrollWidth > part.clientWidth + 1) faults.push(`too wide: ${part.className}`);
    const inner = [...part.querySelectorAll("*")].filter(each => getComputedStyle(each).overflowY !== "visible" && each.scrollHeight > each.clientHeight + 1 && each.clientHeight > 0);
    if (inner.length > 0) faults.push(`cut off: ${inner[0].className}`);
    if (parseFloat(getComputedStyle(part).fontSize) < innerHeight / 68) faults.push(`too small to read: ${part.className}`);
  }
  const head = document.querySelector(".wall-head"), end = document.querySelector(".wall-end");
  if (head.scrollHeight > head.clientHeight) faults.push("the title is cut off");
  if (isOver && end.scrollHeight > end.clientHeight) faults.push("the end is cut off");
  const [caption, result] = [...document.querySelectorAll(".sentence-caption, .sentence-result")].filter(part => part.checkVisibility());
  if (caption && (box(result).bottom > innerHeight || box(document.getElementById("diagram")).height < innerHeight / 3)) faults.push("a sentence leaves no room for its picture");
  const asked = parts.filter(part => part.matches(".question") && !part.dataset.result);
  if (asked.length > 1) faults.push("two questions are open at once");
  return { faults, isOver, title: document.querySelector(".wall-title").textContent,
    asked: asked.map(part => part.dataset.question)[0] ?? null };
}"""


class Rehearsal:
    """A proxy between the page and the server, for a lesson whose experiments finish immediately.

    The cluster comes from the server. The learner's results are made up from the lesson's longest texts,
    because those need the most room."""

    def __init__(self, page: Page, lesson: Lesson) -> None:
        self.lesson = lesson
        self.step = lesson.steps[0]
        self.memory = LearnerRecord()
        self.playing: dict[str, Any] | None = None
        self.place: str | None = None
        self.solved: set[str] = set()
        self.keyframe: dict[str, Any] = {}
        self.socket: WebSocketRoute | None = None
        page.route_web_socket(re.compile("socket.io"), self._open)

    def _open(self, socket: WebSocketRoute) -> None:
        server = socket.connect_to_server()
        self.socket = socket

        def from_page(text: str | bytes) -> None:
            found = re.match(r'42(\d+)\["(lesson|playback)",(.*)\]$', str(text), re.DOTALL)
            if found is None:
                server.send(text)
                return
            if found[2] == "lesson":
                self._act(json.loads(found[3]))
                self.show()
            socket.send(f'43{found[1]}[{{"ok":true}}]')

        def from_server(text: str | bytes) -> None:
            if str(text).startswith('42["keyframe"'):
                self.keyframe = json.loads(str(text)[2:])[1]
                self.show()
            elif not str(text).startswith('42["frame"'):
                socket.send(text)

        socket.on_message(from_page)
        server.on_message(from_server)

    def _act(self, request: Mapping[str, Any]) -> None:
        steps = self.lesson.steps
        if request["action"] != "answer":
            self.place = f"item:{request['item']}" if request["action"] == "sentence" else None
        match request["action"]:
            case "next":
                self.step = steps[steps.index(self.step) + 1]
            case "answer":
                self.memory.answers[request["question"]] = request.get("answer")
            case "run":
                run = self.lesson.experiment(request["run"])
                assert run is not None
                self.memory.runs.append(run.id)
                self.playing = {"kind": "run", "id": run.id, "lines": _lines(run.script)}
            case "sentence":
                item = self.lesson.sentence(request["item"])
                assert item is not None
                self.memory.items[item.id] = True
                self.memory.values[item.id] = ["12.4 s" for _ in item.values]
                self.playing = {"kind": "sentence", "id": item.id, "lines": _lines(item.script)}
            case "show":
                assert self.step.task is not None
                self.solved.add(self.step.id)
                self.playing = {"kind": "show", "id": self.step.id, "lines": _lines(self.step.task.solution)}

    def show(self) -> None:
        """Send the page the current state of the lesson."""
        if self.socket is None or not self.keyframe:
            return
        session = Session(self.lesson, self.step, self.memory, is_home=True)
        told = deepcopy(document(session))
        told |= {"playing": self.playing, "place": self.place}
        if self.playing is not None and self.playing["kind"] == "run":
            told["runs"][self.playing["id"]] = "playing"
        if self.step.id in self.solved:
            told["goal"] = {
                "clauses": [],
                "held": 0,
                "of": 0,
                "reached": True,
                "reached_us": 0,
                "late": False,
                "shown": True,
            }
        for question in self.lesson.questions():
            told["questions"][question.id] |= self._became(question)
        told["explains"] = [
            all(told["questions"][name]["result"] is not None for name in explain.after)
            for explain in self.step.explains
        ]
        self.keyframe |= {"lesson": told, "playing": False}
        self.keyframe["number"] += 1
        self.socket.send(f"42{json.dumps(['keyframe', self.keyframe])}")

    def _became(self, question: Question) -> dict[str, Any]:
        """Return the result of a question as the server would report it."""
        answers, measure = self.memory.answers, question.measure
        is_quiz = measure is None
        stages = [] if measure is None else [measure.stage, measure.versus]
        due = [stage.removeprefix("run:") for stage in stages if stage and stage.startswith("run:")]
        is_over = all(run in self.memory.runs for run in due) and self.playing is None
        if question.id not in answers or not is_over:
            return {"result": None, "open": question.block != "observe" or is_over}
        answer, right = answers[question.id], right_option(question)
        texts = {option.id: option.text for option in question.options}
        is_right = None if answer is None else right is not None and answer == right.id
        result = {
            "measured": None if is_quiz else "2, none, unknown",
            "means": getattr(measure, "means", None),
            "happened": None if is_quiz or right is None else texts[right.id],
            "detail": None if is_quiz else "It took 12.4 s and 138 entries.",
            "right": is_right,
            "correct": [] if right is None else [right.id],
            "says": next(
                (each.why for each in question.options if each.id == answer and each.why), "So it was."
            ),
            "options": {
                each.id: {"matched": each is right, "why": each.why, "misconception": None, "show": False}
                for each in question.options
            },
        }
        return {"result": result, "open": is_quiz and not is_right}


def _lines(script: Any) -> list[dict[str, Any]]:
    return [{"text": line.text, "done": False} for line in script]


def right_option(question: Question) -> Option | None:
    """Return the correct option, or the first one without a misconception if none is marked."""
    known = [each for each in question.options if each.id == question.answer]
    return next(iter(known or [each for each in question.options if each.misconception is None]), None)


def longest_way_wrong(question: Question) -> str:
    """Return the number of the wrong answer with the longest explanation."""
    right = right_option(question)
    lengths = [0 if each is right else len(each.why or "") for each in question.options]
    return str(lengths.index(max(lengths)) + 1)


def walk(page: Page, lesson: Lesson) -> tuple[list[str], list[str]]:
    """Go through a lesson with a clicker and wrong votes. Return the faults and the questions asked."""
    rehearsal = Rehearsal(page, lesson)
    folder = {"lesson": "lessons", "interview": "interview"}[lesson.kind]
    page.goto(f"/{folder}/{lesson.id}?present&step={lesson.steps[0].id}")
    expect(page.locator(".wall-title")).not_to_be_empty()
    faults: list[str] = []
    asked: list[str] = []

    def look() -> Any:
        seen = page.evaluate(LOOK)
        faults.extend(
            f"{lesson.id}, {rehearsal.step.id}, {seen['title']}: {fault}" for fault in seen["faults"]
        )
        return seen

    for _ in range(PRESSES_MAX):
        seen = look()
        if seen["isOver"]:
            return faults, asked
        question = lesson.question_named(seen["asked"] or "")
        if question is not None and question.id not in asked:
            asked.append(question.id)
            if question.choice == "one":
                page.evaluate(PRESS, longest_way_wrong(question))
                look()
        page.evaluate(PRESS, "PageDown")
        if rehearsal.playing is not None:
            look()
            rehearsal.playing = None
            rehearsal.show()
            expect(page.locator("body[data-film]")).to_have_count(0)
    raise AssertionError(f"{lesson.id} has no end.")


LIBRARY = ours().library
SHOWN = [*LIBRARY.lessons.values(), *list(LIBRARY.interview.values())[::9]]
"""Interview questions all have the same layout, so only every ninth is tested."""
BY_DAY = ("lost-after-ok", "explain-leader-follower")


@pytest.mark.parametrize(
    "size",
    [pytest.param((1920, 1080), marks=pytest.mark.night, id="1080p"), pytest.param((1280, 720), id="720p")],
)
@pytest.mark.parametrize(
    "lesson",
    [pytest.param(each, id=each.id, marks=() if each.id in BY_DAY else pytest.mark.night) for each in SHOWN],
)
def test_everything_fits_on_the_wall(
    make_context: MakeContext, lesson: Lesson, size: tuple[int, int]
) -> None:
    """Every question, run, result and explanation fits on the screen, and no question is skipped."""
    faults, asked = walk(make_context(viewport={"width": size[0], "height": size[1]}).new_page(), lesson)
    assert faults == []
    assert {question.id for question in lesson.questions()} <= set(asked)
