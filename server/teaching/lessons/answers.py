"""Splits questions and lessons into single answers, each with an anchor on the sheet or in the article."""

from __future__ import annotations

import html
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import NamedTuple

from server.teaching.lessons.blocks.sentences import Sentences
from server.teaching.lessons.blocks.texts import Senior
from server.teaching.lessons.blocks.tries import Tries
from server.teaching.lessons.markdown import parsed, rendered
from server.teaching.lessons.records import Lesson, Step, Term

ANCHOR_WORDS = 8


@dataclass(frozen=True, slots=True)
class Detail:
    """Something that an interview question says beyond its short answer."""

    anchor: str
    text: str
    """An author's plain text, or HTML for a senior's point."""
    ask: str = ""
    """The question, if it's a follow-up."""
    screen: str = ""
    """The screen of the question's page that asks or plays it."""
    step: str = ""


@dataclass(frozen=True, slots=True)
class Details:
    """All details of one question."""

    follow_ups: list[Detail]
    hidden: list[Detail]
    senior: list[Detail]


def anchor_of(text: str) -> str:
    """Return a text's first words as an anchor. Unlike a number, it survives additions above it."""
    return "-".join(re.findall(r"\w+", re.sub("['’]", "", text.lower()))[:ANCHOR_WORDS])


def details_of(question: Lesson) -> Details:
    """Return a question's follow-ups, what its short answer hides, and what a senior adds."""
    details, used = Details([], [], []), set()

    def anchor(text: str) -> str:
        name = f"{question.id}--{anchor_of(text)}"
        while name in used:
            name += "-2"
        used.add(name)
        return name

    for step in question.steps:
        for block in step.blocks:
            if block is question.follow_ups:
                for number, pair in enumerate(question.follow_ups.questions, 1):
                    ask, screen = pair["ask"], f"follow-up-{number}"
                    details.follow_ups.append(Detail(anchor(ask), pair["answer"], ask, screen, step.id))
            elif isinstance(block, Sentences) and block.block == "hides":
                for item in block.items:
                    details.hidden.append(Detail(anchor(item.id), item.say, screen=item.id, step=step.id))
            elif isinstance(block, Senior):
                details.senior.extend(Detail(anchor(from_html(each)), each) for each in _points(block.text))
    return details


def terms_of(question: Lesson, glossary: Iterable[Term]) -> list[list[str]]:
    """Return the glossary's terms that a short answer has in *stars*, each followed by its other names."""
    known: dict[str, list[str]] = {}
    for term in glossary:
        names = [term.term, *term.also]
        for name in names:
            known.setdefault(name.lower(), [name]).extend(each for each in names if each != name)
    starred = re.findall(r"\*([^*]+)\*", question.paragraph.lower())
    singulars = (name if name in known else name.removesuffix("s") for name in starred)
    return [known[name] for name in dict.fromkeys(singulars) if name in known]


def _points(markdown: str) -> Iterator[str]:
    """Yield the HTML of each item of a list, and of each other part."""
    for node in parsed(markdown).children:
        if node.type.endswith("_list"):
            yield from ("".join(map(rendered, item.children)) for item in node.children)
        else:
            yield rendered(node)


class StepAnswer(NamedTuple):
    """The first question of a lesson's step, and its answer, as plain texts. Either may be empty."""

    ask: str
    text: str


def answer_of(step: Step) -> StepAnswer:
    """Return a step's question with its right option, the reason for that, and the step's explanations."""
    tries = [each for each in step.blocks if isinstance(each, Tries)]
    ask, texts = "", []
    if step.questions:
        ask = step.questions[0].ask
        # `lessons check` makes sure that every wrong option names a misconception, and no right one does.
        right = [each for each in step.questions[0].options if not each.misconception]
        texts = [right[0].text, right[0].why] if len(right) == 1 else []
    elif tries:
        ask = tries[0].ask
        texts = [text for item in tries[0].items if item.solves for text in (item.say, item.why)]
    if step.reflection is not None:
        texts.append(step.reflection.answer)
    found = [from_plain(text) for text in texts if text]
    found += [from_html(each.html) for each in step.explains if not each.reveal_if]
    return StepAnswer(from_plain(ask), as_sentences(found))


def as_sentences(texts: Iterable[str]) -> str:
    """Join texts, and give each a full stop if it has none."""
    return " ".join(text if re.search(r"[.?!][”\")]?$", text) else f"{text}." for text in texts if text)


def from_html(text: str) -> str:
    """Return rendered Markdown as one line of words."""
    return " ".join(html.unescape(re.sub(r"<[^>]*>", "", text)).split())


def from_plain(text: str) -> str:
    """Return an author's plain text without the signs around its `code` and its *new terms*."""
    return " ".join(re.sub(r"`|\B\*\b|\b\*\B", "", text).split())
