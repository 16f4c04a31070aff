"""Finds the premise of a question: the facts that stay in view while a hall votes on it."""

from __future__ import annotations

import re
from itertools import takewhile

from server.teaching.lessons.blocks.block import Block
from server.teaching.lessons.blocks.questions import Question
from server.teaching.lessons.blocks.texts import Prose
from server.teaching.lessons.blocks.tries import Tries
from server.teaching.lessons.records import Step

CHARACTERS_MAX = 300
"""The longest premise that fits on the wall with a question, its options and its picture."""
_IMAGE = re.compile(r"!\[[^\]]*\](\([^)]*\)|\[[^\]]*\])")
_LINK = re.compile(r"\[([^\]]*)\]\([^)]*\)")


def text_above(step: Step, block: Block) -> str:
    """Return a step's prose above one of its blocks, as one line without links and images."""
    above = takewhile(lambda each: each is not block, step.blocks)
    text = " ".join(each.text for each in above if isinstance(each, Prose))
    return " ".join(_LINK.sub(r"\1", _IMAGE.sub("", text)).replace("**", "*").split())


def whole_premise(step: Step, block: Block) -> str:
    """Return a question's own `premise` or, without one, the text above it."""
    own = block.premise if isinstance(block, Question | Tries) else None
    return own or text_above(step, block)


def shown_premise(step: Step, block: Block) -> str:
    """Return the last sentences of a question's premise, as many as fit on a slide."""
    sentences = re.split(r"(?<=[.!?]) ", whole_premise(step, block))
    endings = (" ".join(sentences[first:]) for first in range(len(sentences)))
    return next((text for text in endings if len(text) <= CHARACTERS_MAX), "")
