"""Finds what an author has written that no page can show: images that can't be had, and TeX."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import suppress

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.images import Images, images_in
from server.teaching.lessons.library import Library
from server.teaching.lessons.loader import read_text
from server.teaching.lessons.markdown import parsed, render
from server.teaching.lessons.records import Lesson
from server.teaching.lessons.translation import texts_of

_CODE = re.compile(r"(`+).+?\1|\\\$", re.DOTALL)
_MATHS = re.compile(r"\$\$[^$]+\$\$|\$(?![\s{])[^$]*[^\s$]\$(?!\d)")
"""Pandoc's rule, which leaves prices alone. `${x}` is a measured price."""
_IMAGE = re.compile(r"!\[[^\]]*\]\([^)]*\)|<img\b[^>]*>")
_NO_IMAGE = (
    "isn't shown as a picture. Write ![what it shows](pictures/name.png), with <…> around a path that has "
    "spaces. It can't be in a title, a question or an option."
)

Fault = tuple[str, str]
"""The words at fault, and a sentence about them."""


def plain_faults(text: str) -> Iterator[Fault]:
    """Check a text that isn't Markdown."""
    yield from _maths(text)
    yield from _unread_images(text)


def markdown_faults(text: str, images: Images, *, is_named: bool = False) -> Iterator[Fault]:
    """Check Markdown. `is_named` is true for the text of a file in a lessons folder."""
    for node in parsed(text).walk():
        if node.type == "inline":
            yield from _maths(node.content)
        elif node.type == "text":
            yield from _unread_images(node.content)
    for name, alt in images_in(render(text)[0]):
        if (problem := images.problem(name, is_named=is_named)) is not None:
            yield name, problem
        if not alt.strip():
            example = f"![A sends x=1 to B]({name[:80]})"
            yield name, f"The picture {name[:80]} has no alternative text. Say what it shows: {example}."


def _maths(text: str) -> Iterator[Fault]:
    for found in _MATHS.findall(_CODE.sub(" ", text)):
        short = " ".join(found.split())[:40]
        yield (
            found,
            f"{short} is shown as it's written: TeX isn't drawn. Use plain signs, `code` or a picture.",
        )


def _unread_images(text: str) -> Iterator[Fault]:
    for found in _IMAGE.findall(_CODE.sub(" ", text)):
        yield found, f"{found[:60]} {_NO_IMAGE}"


def unshown_parts(library: Library, lesson: Lesson) -> Iterator[tuple[int, str]]:
    """Check every text of a lesson."""
    markdown = {block.markdown for block in lesson.blocks()}
    for text in texts_of(lesson).values():
        is_markdown = text in markdown
        faults = markdown_faults(text, library.images, is_named=True) if is_markdown else plain_faults(text)
        for words, says in faults:
            yield _line_of(lesson, words), says


def _line_of(lesson: Lesson, words: str) -> int:
    with suppress(CommandRefused):
        before, found, _ = (read_text(lesson.path) if lesson.path else "").partition(
            words.split("\n")[0] or "!["
        )
        return before.count("\n") + 1 if found else 1
    return 1
