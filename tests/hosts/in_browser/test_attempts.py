"""A lesson that a course platform has launched: what's reported, and how it resumes."""

from __future__ import annotations

import hashlib
from pathlib import Path
from typing import Any

import pytest

from server.hosts.in_browser.attempts import SAVED_CHARACTERS_MAX, Attempt, points_of, saved_text
from server.teaching.lessons.library import Library
from server.teaching.rooms.catalogue import Catalogue, ours
from tests.support import small_lesson
from tests.support.engine_pages import EnginePage

FIRST_FORMAT = "1.eNqLrlZKzCsuTy0qVrKqVspJLEktUrJSSkwD0bW1OtVKhaWZVVZQ8bTEnOLU2lgA7WES3g=="
"""A wrong first answer and a right second one, as platforms have kept them. Never change this."""


@pytest.fixture(scope="module")
def catalogue(tmp_path_factory: pytest.TempPathFactory) -> Catalogue:
    return Catalogue(small_lesson.library(tmp_path_factory.mktemp("attempts")))


def launch(catalogue: Catalogue, saved: str = "", step: str = "look") -> EnginePage:
    page = EnginePage(catalogue).connect(
        page="lesson", room="frame", course={"lesson": "small", "saved": saved}
    )
    do(page, "open", lesson="small", step=step)
    return page


def do(page: EnginePage, action: str, seconds: float = 0.05, **fields: Any) -> Any:
    """Act, let time pass, and return the latest report."""
    assert page.send("lesson", action=action, **fields)["ok"]
    assert page.send("playback", action="speed", speed=20)["ok"]
    page.pass_time(seconds)
    return page.last("attempt")


def test_a_lesson_is_completed_over_three_launches(catalogue: Catalogue) -> None:
    page = launch(catalogue)
    assert page.last("attempt")["score"] is None
    assert page.send("press", commands=["write x 1"])["ok"]
    page.pass_time(0.5)
    report = do(page, "next")
    assert (report["step"], report["score"], report["is_complete"]) == ("bet", 25, False)

    page = launch(catalogue, report["saved"], "bet")
    do(page, "answer", question="bet", answer="both")  # A wrong prediction costs nothing.
    do(page, "run", 0.5, run="bet")
    report = do(page, "answer", question="later", answer="after")

    page = launch(catalogue, report["saved"], "again")
    assert not do(page, "run", 1, run="apart")["is_complete"]
    report = do(page, "answer", question="seen", answer=1)
    assert (report["score"], report["is_complete"]) == (100, True)
    assert page.kept == {}


def test_only_the_first_try_counts_even_after_starting_over(catalogue: Catalogue) -> None:
    page = launch(catalogue)
    do(page, "show", 0.5)
    do(page, "next")
    do(page, "answer", question="later", answer="at-once")
    page = launch(catalogue, do(page, "again")["saved"])
    assert page.send("press", commands=["write x 1"])["ok"]
    page.pass_time(0.5)
    do(page, "next")
    assert do(page, "answer", question="later", answer="after")["score"] == 0


@pytest.mark.parametrize("answer", ["none", "both"])
def test_a_wrong_prediction_earns_as_much_as_a_right_one(catalogue: Catalogue, answer: str) -> None:
    page = launch(catalogue, step="bet")
    do(page, "answer", question="bet", answer=answer)
    assert do(page, "run", 0.5, run="bet")["score"] == 25


def test_the_first_format_opens(catalogue: Catalogue) -> None:
    assert Attempt(catalogue.library, "small", FIRST_FORMAT).record["answers"] == {"later": "after"}
    assert launch(catalogue, FIRST_FORMAT).last("attempt")["score"] == 0


@pytest.mark.parametrize("saved", ["é", FIRST_FORMAT[:40], saved_text({"hints": {"look": "x"}}, {})])
def test_a_damaged_text_starts_the_lesson_anew(catalogue: Catalogue, saved: str) -> None:
    assert launch(catalogue, saved).last("attempt")["score"] is None


def test_a_record_that_is_too_long_keeps_its_answers_and_points(catalogue: Catalogue) -> None:
    measured = {str(each): {"run:a": hashlib.sha256(bytes(each)).hexdigest()} for each in range(200)}
    saved = saved_text({"answers": {"later": "at-once"}, "measured": measured}, {"task:look": True})
    assert len(saved) <= SAVED_CHARACTERS_MAX
    assert Attempt(catalogue.library, "small", saved).record == {"answers": {"later": "at-once"}}
    assert launch(catalogue, saved).last("attempt")["score"] == 25


def test_a_lesson_that_shares_a_record_stays_within_its_room(catalogue: Catalogue) -> None:
    whole = launch(catalogue, FIRST_FORMAT).last("attempt")["saved"]
    course = {"lesson": "small", "saved": FIRST_FORMAT, "characters_max": len(whole) - 1}
    page = EnginePage(catalogue).connect(page="lesson", room="frame", course=course)
    shorter = do(page, "open", lesson="small", step="look")["saved"]
    assert len(shorter) < len(whole)
    assert Attempt(catalogue.library, "small", shorter).record["answers"] == {"later": "after"}


def test_each_thing_that_a_lesson_asks_is_a_point() -> None:
    assert points_of(small_lesson.lesson()) == {"task": 1, "prediction": 1, "quiz": 1, "observation": 1}
    assert points_of(ours().library.find("github-2018")) == {"prediction": 1, "decision": 1, "choice": 1}


def test_a_lesson_that_asks_nothing_is_scored_at_its_end(tmp_path: Path) -> None:
    small_lesson.library(tmp_path)
    (own,) = tmp_path.glob("*-small.md")
    own.write_text(f"{small_lesson.FRONT}\n## look: Look\nRead this.\n\n## end: End\nAnd this.\n", "utf-8")
    page = launch(Catalogue(Library([tmp_path])))
    assert page.last("attempt")["score"] is None
    assert do(page, "next")["score"] == 100


def test_a_slider_counts_once_it_has_moved_and_in_later_launches(tmp_path: Path) -> None:
    slider = """
## look: Drag it

```scene
use: plain
```

```drag
ask: How long does a write take?
label: After {x} ms
why: It has to travel.
do: [write x 1, "wait {x}ms"]
outcomes:
  - { at: [1], text: Waiting, measured: It's on its way., expect: not op(1).ok }
  - { at: [900], text: Done, measured: It has arrived., expect: op(1).ok }
```
"""
    catalogue = Catalogue(small_lesson.library(tmp_path, small_lesson.FRONT + slider))
    page = launch(catalogue)
    assert "with a slider" in page.send("lesson", action="drag", step="other")["error"]["says"]
    assert not page.last("attempt")["is_complete"]
    report = do(page, "drag", step="look")
    assert (report["score"], report["is_complete"]) == (100, True)
    assert launch(catalogue, report["saved"]).last("attempt")["is_complete"]
