"""The slides that a lecturer writes: Markdown, and polls."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple

from markdown_it.tree import SyntaxTreeNode

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.slides import prose
from server.teaching.lectures.slides.deck import Draft
from server.teaching.lectures.slides.items import Item
from server.teaching.lectures.slides.schema import SlideQuestion
from server.teaching.lessons.images import Images
from server.teaching.lessons.markdown import parsed

KINDS = ("slide", "poll")
SLIDES_MAX = 30
"""The most slides that `---` makes of one item."""
OPTIONS_MAX = 9
"""The keys 1 to 9 enter the room's answer."""
QUESTION_CHARACTERS_MAX = 400
OPTION_CHARACTERS_MAX = 200
_NAME_CHARACTERS = 80
_HEADING_CHARACTERS = 170
_MARKS = {"em": "*", "strong": "*", "code_inline": "`"}


class _Part(NamedTuple):
    """The Markdown between two rules."""

    title: str
    body: list[SyntaxTreeNode]


def summary_of(item: Item) -> tuple[str, int]:
    """Check an item, and return its name and its number of written slides. Raises `CommandRefused`."""
    if item.kind == "poll":
        _check_poll(item)
        return _shortened(item.text), 1
    first, *rest = _parts(item.text)
    words = (_plain(each) for node in first.body for each in node.walk() if each.type == "inline")
    return first.title or _shortened(next(filter(None, words), "Slide")), 1 + len(rest)


def drafts_of(item: Item, images: Images) -> list[Draft]:
    """Return the slides of an item that `summary_of` has accepted."""
    return _poll(item) if item.kind == "poll" else list(_slides(item.text, images))


def faults_of(item: Item, images: Images, *, is_named: bool = False) -> list[str]:
    """Return a sentence about each part of an item that the wall can't show. It can be presented even so."""
    from server.teaching.lessons.check.shown import markdown_faults, plain_faults  # Not needed at the start.

    if item.kind == "slide":
        faults = list(markdown_faults(item.text, images, is_named=is_named))
    else:
        texts = (item.text, *item.options, item.why) if item.kind == "poll" else ()
        faults = [fault for text in texts for fault in plain_faults(text)]
    return list(dict.fromkeys(says for _, says in faults))


def _shortened(text: str) -> str:
    return text if len(text) <= _NAME_CHARACTERS else f"{text[:_NAME_CHARACTERS].rsplit(' ', 1)[0]}…"


# --- Markdown ---


def _parts(markdown: str) -> list[_Part]:
    """Split Markdown at its rules. A heading at the top of a part is its title."""
    groups: list[list[SyntaxTreeNode]] = [[]]
    for node in parsed(markdown).children:
        if node.type == "hr":
            groups.append([])
        else:
            groups[-1].append(node)
    parts = [_titled(nodes) for nodes in groups if nodes]
    if not any(title or body for title, body in parts):
        raise CommandRefused("This slide is empty. Write something on it.")
    if len(parts) > SLIDES_MAX:
        raise CommandRefused(f"This item has {len(parts)} slides, and the limit is {SLIDES_MAX}. Split it.")
    return parts


def _titled(nodes: list[SyntaxTreeNode]) -> _Part:
    is_heading = nodes[0].type == "heading" and all(each.type != "image" for each in nodes[0].walk())
    title = _plain(nodes[0]) if is_heading else ""
    return _Part(title, nodes[1:]) if is_heading and len(title) <= _HEADING_CHARACTERS else _Part("", nodes)


def _plain(node: SyntaxTreeNode) -> str:
    """Return a line as the plain text of a title, with its `backticks` and *stars*."""
    if node.type in ("softbreak", "hardbreak"):
        return " "
    mark = _MARKS.get(node.type, "")
    return mark + ("".join(map(_plain, node.children)) if node.children else node.content) + mark


def _slides(markdown: str, images: Images) -> Iterator[Draft]:
    for number, (title, body) in enumerate(_parts(markdown), 1):
        for page, html in enumerate(prose.own_pages(body) or [""], 1):
            fields = {"title": title, "html": images.placed(html), "crumb": ""}
            if page == 1:
                press = f"Show “{title}”" if title else "Show the next slide"
                yield Draft(f"slide/{number}", "words", press, fields)
            else:
                yield Draft(f"slide/{number}.{page}", "words", "Show more", fields)


# --- polls ---


def _check_poll(item: Item) -> None:
    options = item.options
    if not item.text:
        raise CommandRefused("This poll has no question. Write one.")
    if max(len(item.text), len(item.why)) > QUESTION_CHARACTERS_MAX:
        what = "question" if len(item.text) > QUESTION_CHARACTERS_MAX else "explanation"
        raise CommandRefused(f"The {what} is too long. Shorten it to {QUESTION_CHARACTERS_MAX} characters.")
    if not 2 <= len(options) <= OPTIONS_MAX:
        raise CommandRefused(f"A poll needs 2 to {OPTIONS_MAX} options, and this one has {len(options)}.")
    for number, text in enumerate(options, 1):
        if len(text) > OPTION_CHARACTERS_MAX:
            says = f"Option {number} is too long. Shorten it to {OPTION_CHARACTERS_MAX} characters."
            raise CommandRefused(says)
        if text in options[: number - 1]:
            raise CommandRefused(f"This poll has the option “{text}” twice. Remove one.")
    if item.answer and item.answer not in options:
        says = f"The answer “{item.answer[:60]}” isn't one of the options. Write it exactly as it is there."
        raise CommandRefused(says)
    if item.why and not item.answer:
        raise CommandRefused("This poll explains its answer, but has none. Say which option is right.")


def _poll(item: Item) -> list[Draft]:
    question = SlideQuestion(id="poll", ask=item.text, premise="", options=list(item.options), is_vote=True)
    right = [item.options.index(item.answer) + 1] if item.answer else []
    fields: dict[str, Any] = {"title": item.text, "question": question, "right": right, "crumb": ""}
    drafts = [Draft("poll/ask", "ask", "Ask the question", fields)]
    if right:
        why = [item.why if each == item.answer else "" for each in item.options]
        told = {**fields, "answer": {"right": right, "why": why}, "html": prose.paragraph(item.why)}
        drafts.append(Draft("poll/answer", "result", "Show the answer", told))
    return drafts
