"""The search's entries that are answers. Each shows how it starts, and leads to where it can be read."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING, Any

from server.teaching.lessons.answers import (
    anchor_of,
    answer_of,
    as_sentences,
    details_of,
    from_html,
    from_plain,
)
from server.teaching.lessons.blocks.texts import Prose
from server.teaching.lessons.blocks.your_system import YourSystem
from server.teaching.lessons.library import Library
from server.teaching.lessons.records import Lesson, Step

if TYPE_CHECKING:
    from server.hosts.web.search_index import SearchEntry

REPEATS_MAX = 3
"""How often `words` repeats a word. More would hardly change its rank."""
BARE_WORDS_MAX = 6
"""A point this short, such as "Practise it.", needs its topic in its title."""
INDEXED = {"answer", "ask", "html", "say", "text", "title"}
"""The fields of a block whose words can be found."""


def address_of(library: Library, question: Lesson, anchor: str) -> str:
    """Return where a question's answer can be read. The question's own page would start a clock."""
    language = f"language={question.language}" if question.language else ""
    if "sheet" in library.of_kind("interview") or not question.paragraph:  # It isn't on the sheet.
        return f"interview/{question.id}/print?answers{'&' if language else ''}{language}"
    return f"interview/sheet{'?' if language else ''}{language}#{anchor}"


def short_answer(library: Library, question: Lesson) -> SearchEntry:
    """Return an interview question with its paragraph."""
    return {
        "kind": "interview",
        "address": address_of(library, question, question.id),
        "title": from_plain(question.question or question.title),
        "names": " ".join([question.id, *question.concepts, question.title]),
        "text": from_plain(question.paragraph),
    }


def details(library: Library, question: Lesson) -> Iterator[SearchEntry]:
    """Yield each follow-up under its own question, and each further point under its first sentence."""
    found, within = details_of(question), from_plain(question.question or question.title)
    rows = [("follow-up", each, from_plain(each.ask), from_plain(each.text)) for each in found.follow_ups]
    rows += [("point", each, *_first_sentence(from_plain(each.text))) for each in found.hidden]
    rows += [("point", each, *_first_sentence(from_html(each.text))) for each in found.senior]
    for kind, detail, title, text in rows:
        address = address_of(library, question, detail.anchor)
        if kind == "point" and len(title.split()) <= BARE_WORDS_MAX:
            title = f"{question.topic or question.title}: {title}"
        yield {"kind": kind, "address": address, "title": title, "within": within, "text": text}


def sections(lesson: Lesson) -> Iterator[SearchEntry]:
    """Yield the sections of a lesson's article, each under its question. The last one sums the lesson up."""
    article = f"lessons/{lesson.id}/read"
    for step in lesson.steps:
        ask, text = answer_of(step)
        address = f"{article}#{'answer' if text else 'step'}-{step.id}"
        text = text or as_sentences(from_html(each.html) for each in step.blocks if isinstance(each, Prose))
        if step is lesson.steps[-1] and lesson.keep and not ask:
            yield {
                "kind": "summary", "address": address, "title": from_plain(lesson.keep),
                "within": lesson.title, "names": " ".join(lesson.concepts), "text": text,
            }  # fmt: skip
        else:
            yield {
                "kind": "section", "address": address, "title": ask or step.title, "text": text,
                "within": f"{lesson.title} · {step.title}" if ask else lesson.title, "words": words([step]),
            }  # fmt: skip
        for block in (each for each in step.blocks if isinstance(each, YourSystem)):
            yield {
                "kind": "systems", "address": f"{article}#your-system", "title": from_plain(block.ask),
                "within": lesson.title, "text": as_sentences(from_plain(item.say) for item in block.items),
            }  # fmt: skip


def corrections(library: Library) -> Iterator[SearchEntry]:
    """Yield each common mistake with what's true instead."""
    for heading, group in library.corrections.items():
        for each in group:
            yield {
                "kind": "mistake", "address": f"systems/mistakes#{anchor_of(each.claim)}",
                "title": f"“{from_plain(each.claim)}”", "within": heading,
                "text": f"Not quite. {from_plain(each.truth)}",
            }  # fmt: skip


def words(steps: Iterable[Step]) -> str:
    """Return the words of some steps, sorted so that they can be found but not read."""
    blocks = [block.page() for step in steps for block in step.blocks if not block.is_for_presenter]
    text = re.sub(r"<[^>]*>|&\w+;", " ", " ".join(_texts(blocks)))
    counts = Counter(re.findall(r"[^\W_]{2,}", text.lower()))
    return " ".join(word for word in sorted(counts) for _ in range(min(counts[word], REPEATS_MAX)))


def _texts(value: Any) -> Iterator[str]:
    """Yield the `INDEXED` texts at any depth of a block's JSON."""
    if isinstance(value, dict):
        for name, inner in value.items():
            yield from [inner] if name in INDEXED and isinstance(inner, str) else _texts(inner)
    elif isinstance(value, list | tuple):
        for inner in value:
            yield from _texts(inner)


def _first_sentence(text: str) -> tuple[str, str]:
    first, *rest = re.split(r"(?<=[.?!]) ", text, maxsplit=1)
    return first, "".join(rest)
