"""The plan of a lesson, the screens of a question, and what a block must declare to be in both."""

from __future__ import annotations

import json
import re
from dataclasses import dataclass, replace
from itertools import groupby, product
from pathlib import Path
from typing import Self

import pytest
from jinja2 import ChoiceLoader, DictLoader

from server import paths
from server.hosts.web.site.preludes import openings
from server.runs.run.start import Start
from server.teaching.lectures.slides import Decks, Item
from server.teaching.lessons.blocks import BLOCKS
from server.teaching.lessons.blocks.block import Block
from server.teaching.lessons.blocks.declarations import ScreenPart, Wall
from server.teaching.lessons.blocks.texts import Prose
from server.teaching.lessons.documents import page_plan
from server.teaching.lessons.fields import Fields
from server.teaching.lessons.library import Library
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.records import Lesson, Step
from server.teaching.lessons.screens import screens_of
from server.teaching.rooms.catalogue import Catalogue, ours
from server.work import finish
from tests.support import small_lesson
from tests.support.slides import pressed_through
from tests.support.small_lesson import INTERVIEW, SMALL
from tests.support.web_client import browser_of

KINDS = {"prose": Prose} | {name: kind for kinds in BLOCKS.values() for name, kind in kinds.items()}


@pytest.mark.parametrize("use", ["", "use: plain\n"])
def test_the_first_scene_plays_its_commands_once(use: str, tmp_path: Path) -> None:
    scene = f'Write something.\n\n```scene\n{use}do: ["write z 1", "wait 2s"]\n```'
    library = small_lesson.library(tmp_path, SMALL.replace("Write something.", scene))
    lesson = library.find("small")
    play = LessonPlay(Start(lesson="small", step="look"), lesson, lesson.steps[0], library)
    assert play.simulation.operation_count == 1


def test_a_step_knows_its_run_and_its_acts() -> None:
    """The solution comes first, and an experiment with settings of its own is off the path."""
    look, bet, again = small_lesson.lesson().plan.values()
    assert (look.earlier, bet.earlier, again.earlier) == ((), (look,), ())
    assert [(act.kind, act.stage) for act in (*look.path, *bet.path)] == [
        ("setup", "do:look"),
        ("run", "run:bet"),
    ]
    assert (again.path, [(act.place, act.command) for act in again.apart]) == (
        [],
        [("run:apart", "run apart")],
    )
    assert [(each.needs_new_run, each.lingers, each.speed) for each in (bet, again)] == [
        (False, True, 1.0), (True, False, 0.5),
    ]  # fmt: skip


@pytest.mark.parametrize(
    ("block", "is_paused", "leads_on"),
    [
        ("", False, True),
        ("```poster\ntext: Look.\n```", True, True),
        ("```scene\nstill: true\n```", True, False),
    ],
)
def test_a_poster_pauses_a_step_and_a_still_scene_also_fixes_its_moment(
    block: str, is_paused: bool, leads_on: bool
) -> None:
    """In a still step, a second experiment starts where the first one did."""
    runs = "".join(f"```run\nid: {name}\ndo: [wait 1s]\n```\n" for name in ("first", "second"))
    lesson = small_lesson.lesson(f"{SMALL}\n## last: Last\n{block}\n{runs}")
    plan = lesson.plan["last"]
    assert page_plan(lesson)["steps"][-1]["open"].get("still", False) == is_paused
    assert plan.leading_to(plan.acts[1]) == ([plan.acts[0]] if leads_on else [])


def test_a_prelude_answers_the_requests_that_the_page_is_given(tmp_path: Path) -> None:
    """A later step that begins with a sentence plays it on arrival."""
    text = INTERVIEW.replace("## short:", "## say: Say it\nAloud.\n\n## short:")
    library = Library([small_lesson.folder(tmp_path, interview__01_ask=text)])
    (given,) = re.findall(r"data-plan='(.*?)'", browser_of(library).get("/interview/ask").text)
    plan = json.loads(given)
    assert plan["open"] == {"action": "open", "lesson": "ask", "step": "say", "still": True}
    assert openings(library, library.find("ask"), None) == {
        "": [("lesson", plan["open"])],
        "short": [("lesson", plan["steps"][1]["open"]), ("lesson", {"action": "sentence", "item": "one"})],
    }


# --- screens ---


@dataclass(frozen=True, slots=True)
class StandIn(Block):
    """A block that's nothing but its part of a screen."""

    part: ScreenPart

    def screen(self) -> list[ScreenPart]:
        """Return that part."""
        return [self.part]


def question(**steps: str) -> Lesson:
    """Return a question whose steps have blocks such as `sentence:a,b text`. A kind names its own stage."""

    def block(text: str) -> Block:
        kind, _, ids = text.partition(":")
        return StandIn(ScreenPart(kind, kind, ids.split(",")))  # type: ignore[arg-type]

    made = tuple(Step(name, name, tuple(map(block, text.split())), 1) for name, text in steps.items())
    return replace(small_lesson.lesson(INTERVIEW, "01-ask.md", "interview"), steps=made)


def test_a_senior_comes_after_the_follow_ups_and_quizzes() -> None:
    """A first step with only text is the bare question, and an experiment shares its prediction's screen."""
    lesson = question(
        say="text",
        answer="sentence:a,b",
        bet="text activity:bet activity:run text",
        more="senior:senior follow-up:f1 text follow-up:f2 quiz:q",
    )
    assert [(each["kind"], each["id"], each["parts"]) for each in screens_of(lesson)] == [
        ("start", "start", []),
        ("ask", "question", [0]), ("compare", "compare", []), ("sentence", "a", [0]), ("sentence", "b", [0]),
        ("cluster", "bet", [0, 1, 2, 3]), ("follow-up", "f1", [1, 2]), ("follow-up", "f2", [3]),
        ("quiz", "q", [4]), ("senior", "senior", [0]),
    ]  # fmt: skip


def test_our_questions_are_watched_and_said_before_anything_else() -> None:
    """The closing picture stays for *Say it*. A step's own address never leads to the check."""
    for lesson in ours().library.interview.values():
        plan = page_plan(lesson)
        stages = [stage for stage, _ in groupby(each["stage"] for each in plan["screens"])]
        assert stages == ["Watch", "Say it", "Go deeper"], lesson.id
        closing = [
            each["id"] for each in plan["screens"] if (each["request"] or {}).get("action") == "result"
        ]
        assert closing == ["answer.sketch", "answer.say", "compare"]
        assert "compare" not in [plan["screens"][step["screen"]]["kind"] for step in plan["steps"]]


def test_the_basic_questions_take_at_most_80_presses() -> None:
    """Each screen of *Watch* takes one, and *Say it* two."""
    first = [each for each in ours().library.interview.values() if each.is_first]
    watched = [each for lesson in first for each in screens_of(lesson) if each["stage"] == "Watch"]
    assert len(watched) + 2 * len(first) <= 80


def test_a_first_step_with_something_to_do_comes_after_the_bare_question() -> None:
    """Its address leads to its first screen."""
    plan = page_plan(question(all="text activity:bet quiz:q sentence:a text"))
    assert [each["parts"] for each in plan["screens"]] == [[], [], [], [0, 1, 2], [3, 4]]
    assert plan["screens"][plan["steps"][0]["screen"]]["id"] == "bet"


def test_every_block_is_on_some_screen_in_any_order() -> None:
    """This holds within a step and across steps."""
    lesson = question(one="text")
    for kinds in product(["text", "sentence", "follow-up", "senior", "quiz", "activity"], repeat=3):
        blocks = tuple(StandIn(ScreenPart(kind, kind, [str(place)])) for place, kind in enumerate(kinds))  # type: ignore[arg-type]
        for groups in ([blocks], [blocks[:1], blocks[1:]]):
            steps = tuple(Step(str(place), "", group, 1) for place, group in enumerate(groups))
            screens = screens_of(replace(lesson, steps=steps))
            shown = {(each["step"], part) for each in screens for part in each["parts"]}
            assert shown == {(step.id, part) for step in steps for part in range(len(step.blocks))}, kinds


@pytest.mark.slow
def test_the_page_of_a_question_marks_each_part() -> None:
    """Otherwise a screen would show its neighbour's block."""
    library = ours().library
    browser = browser_of(library)
    for lesson in library.interview.values():
        steps = browser.get(f"/interview/{lesson.id}").text.split('<section class="step"')[1:]
        assert [html.count("<!--part-->") for html in steps] == [
            sum(len(block.screen()) for block in step.blocks if not block.is_for_presenter)
            for step in lesson.steps
        ], lesson.id


# --- a new block ---


@pytest.mark.parametrize("name", KINDS)
def test_a_block_declares_its_slides_screen_and_print(name: str) -> None:
    """It also has a template, unless learners never get it."""
    kind = KINDS[name]
    lacking = [
        each for each in ("slides", "screen", "paper") if getattr(kind, each, None) is vars(Block).get(each)
    ]
    assert lacking == []
    assert kind.is_for_presenter or (paths.folder("templates") / f"blocks/{name}.html").is_file()


@dataclass(frozen=True, slots=True)
class Riddle(Block):
    """A block that the product knows nothing of."""

    ask: str
    answer: str

    paper = "question"
    once_per = "step"

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read both texts."""
        return cls(fields.text("ask"), fields.text("answer"))

    def slides(self, wall: Wall) -> None:
        """Ask, then tell."""
        wall.poster("riddle", "Ask the riddle", title=self.ask)
        wall.words(plain=self.answer, paper="answer")

    def screen(self) -> list[ScreenPart]:
        """Take a screen of its own."""
        return [ScreenPart("activity", "Riddle", ["riddle"])]


def test_a_new_block_needs_only_its_class_its_template_and_its_name(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """It's then on the page, on a screen, on the wall and on paper, where only the key has its answer."""
    monkeypatch.setitem(BLOCKS["interview"], "riddle", Riddle)
    text = INTERVIEW + "```riddle\nask: Who follows nobody?\nanswer: The one in front.\n```\n"
    library = Library([small_lesson.folder(tmp_path, interview__01_ask=text)])
    browser = browser_of(library)
    jinja = browser.application.jinja_env
    assert jinja.loader is not None
    jinja.loader = ChoiceLoader([DictLoader({"blocks/riddle.html": "<q>{{ block.ask }}</q>"}), jinja.loader])

    parts = browser.get("/interview/ask").text.split("<!--part-->")[1:]
    screen = page_plan(library.find("ask"))["screens"][-1]
    assert (screen["stage"], screen["topic"]) == ("Go deeper", "Riddle")
    assert parts[screen["parts"][0]].startswith("<q>Who follows nobody?</q>")
    slides = pressed_through(finish(Decks(Catalogue(library)).deck(Item("question", "ask"))))
    assert [(each["title"], each["html"]) for each in slides if "/riddle" in each["id"]] == [
        ("Who follows nobody?", ""), ("What is a leader?", "<p>The one in front.</p>"),
    ]  # fmt: skip
    sheet, key = (browser.get(f"/interview/ask/print{query}").text for query in ("", "?answers"))
    assert ("Who follows nobody?" in sheet, "in front" in sheet, "in front" in key) == (True, False, True)


def test_a_long_reason_is_only_in_the_answer_key(tmp_path: Path) -> None:
    """It gets slides of its own, which must not give the answer away on the students' sheet."""
    browser = browser_of(
        small_lesson.library(tmp_path, SMALL.replace("You saw it.", "You saw it travel. " * 12))
    )
    assert "saw it travel" in browser.get("/lessons/small/print?answers").text
    assert "saw it travel" not in browser.get("/lessons/small/print").text
