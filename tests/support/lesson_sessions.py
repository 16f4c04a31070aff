"""Lesson sessions without a room, at the places that tests start from."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from server.runs.run.start import Start
from server.teaching.lessons.check.player import Player
from server.teaching.lessons.library import Library
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.requests import start_of
from tests.support.small_lesson import SMALL, library


def says(tmp_path: Path, text: str) -> list[str]:
    """Play a lesson and return the problems that the lesson check finds."""
    found = library(tmp_path, text)
    player = Player(found, found.lessons["small"])
    player.play()
    return [finding.says for finding in player.findings]


def opened(found: Library, step: str = "look", start: Start | None = None) -> LessonPlay:
    """Open a step of the only lesson and return its run."""
    lesson = found.lessons["small"]
    record = lesson.step(step)
    assert record is not None
    return LessonPlay(start or start_of(lesson, record, {}), lesson, record, found)


def document(play: LessonPlay) -> dict[str, Any]:
    found = play.lesson
    assert found is not None
    return found


def play_on(play: LessonPlay, seconds: float) -> None:
    play.advance(play.now_us + round(seconds * 1e6))


def at_the_bet(tmp_path: Path, text: str = SMALL) -> LessonPlay:
    play = opened(library(tmp_path, text))
    play.command("write x 1")
    play_on(play, 3)
    play.command("lesson step bet")
    return play


def question(play: LessonPlay, name: str = "bet") -> dict[str, Any]:
    found: dict[str, Any] = document(play)["questions"][name]
    return found
