"""Estimates time in a hall: an allowance for steps that haven't been played, and the length of a deck."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import NamedTuple

from server.teaching.lectures.slides.deck import Deck
from server.teaching.lectures.slides.schema import Slide
from server.teaching.lectures.slides.stepping import stepped_slide
from server.teaching.lessons.blocks.block import Block
from server.teaching.lessons.blocks.drag import Drag
from server.teaching.lessons.blocks.questions import Question
from server.teaching.lessons.blocks.sentences import Sentences
from server.teaching.lessons.blocks.tries import Tries
from server.teaching.lessons.records import Step
from server.work import Work

STEP_MINUTES = 1
RUN_VOTE_MINUTES = 4
"""Reading the question, voting, talking to a neighbour, voting again, the run and its explanation."""
VOTE_MINUTES = 2
DRAG_MINUTES = 3
SCREEN_SECONDS = 15
"""To look at a new picture, and say a sentence about it."""
WORD_SECONDS = 0.4
VOTE_SECONDS = 90
"""To think, vote and see the split. A second vote is the speaker's choice."""


class Length(NamedTuple):
    """How long a deck takes if *Next* leads straight through it."""

    screens: int
    """The slides at which it rests. Each takes a press."""
    votes: int
    minutes: float


def length_of(deck: Deck) -> Work[Length]:
    """Play a deck's runs, and add up its screens, their new words, its runs and its votes."""
    screens, votes, seconds, read = 0, 0, 0.0, set[str]()
    name: str | None = deck.first
    while name is not None:
        slide = yield from stepped_slide(deck, name)
        if slide["kind"] == "run" and (picture := slide["picture"]):
            until_ms = picture.get("until_ms") or (yield from deck.playing_ms(name))
            seconds += (until_ms - picture.get("from_ms", 0)) / 1000
        else:
            screens, votes = screens + 1, votes + (slide["kind"] == "ask")
            texts = _texts(slide)
            seconds += WORD_SECONDS * sum(len(text.split()) for text in texts - read)
            read |= texts
        press = slide["speaker"]["next"]
        name = press and deck.find(press["to"])
        yield
    return Length(screens, votes, (seconds + screens * SCREEN_SECONDS + votes * VOTE_SECONDS) / 60)


def _texts(slide: Slide) -> set[str]:
    question = slide["question"]
    asked = [question["premise"], *question["options"]] if question else []
    return {slide["title"], re.sub(r"<[^>]*>", " ", slide["html"]), *asked}


def minutes_of(steps: Iterable[Step]) -> int:
    """Return the minutes for some steps, at the rates that our own lectures are planned with."""
    return sum(STEP_MINUTES + sum(map(_minutes, step.blocks)) for step in steps)


def _minutes(block: Block) -> int:
    match block:
        case Question():
            return RUN_VOTE_MINUTES if block.is_prediction else VOTE_MINUTES
        case Tries():
            return RUN_VOTE_MINUTES
        case Drag():
            return DRAG_MINUTES
        case Sentences():
            return (len(block.items) + 1) // 2
    return 0
