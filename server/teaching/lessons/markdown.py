"""Splits a lesson's file into front matter and steps, and each step into prose and named blocks.

Prose is Markdown without HTML. `server.teaching.lessons.blocks` reads the blocks.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from difflib import get_close_matches
from typing import NamedTuple

from markdown_it import MarkdownIt
from markdown_it.token import Token
from markdown_it.tree import SyntaxTreeNode

from server.simulator.files.text import FILE_BYTES_MAX as FILE_BYTES_MAX
from server.simulator.files.yaml_repairs import ODD_SPACES
from server.teaching.lessons.fields import Fields, Place, load

STEPS_MAX = 60
"""The most steps in one file."""
PLAIN_FENCES = ("", "text", "console")
"""Fences that are shown as code, whatever is in them."""
_DATA_FENCES = ("yaml", "yml")
_FIELD = re.compile(r"^([a-z_]+):(?:\s|$)", re.MULTILINE)
_BLOCK_FIELDS = {"ask", "answer", "do", "goal", "measure", "say", "solution", "still", "text"}
"""Fields that give away a block under a wrong name."""
HEADING = re.compile(r"(?P<id>[a-z0-9]+(-[a-z0-9]+)*)\s*:\s*(?P<title>\S.*)")
_NEAR_STEP = re.compile(rf"(#{{3,6}} *|##){HEADING.pattern}")
_ODD_SPACE_AFTER_MARK = re.compile(rf"^(#+)[{ODD_SPACES}]", re.MULTILINE)
_ALIGNED = re.compile(r'(<t[dh]) style="text-align:')
_READER = MarkdownIt("commonmark", {"html": False}).enable("table")


class Rendered(NamedTuple):
    """Prose between two blocks."""

    text: str
    html: str
    words: int
    line: int


@dataclass(slots=True)
class RawStep:
    """A step whose blocks haven't been read yet."""

    id: str
    title: str
    line: int
    parts: list[Rendered | Fields] = field(default_factory=list)


def render(text: str) -> tuple[str, int]:
    """Render Markdown; return the HTML and the number of words."""
    tokens = _READER.parse(text)
    return _html(tokens), _words(tokens)


def parsed(text: str) -> SyntaxTreeNode:
    """Return Markdown as a tree."""
    return SyntaxTreeNode(_READER.parse(text))


def rendered(node: SyntaxTreeNode) -> str:
    """Return a part of such a tree as HTML."""
    return _html(node.to_tokens())


def _html(tokens: Sequence[Token]) -> str:
    html = str(_READER.renderer.render(tokens, _READER.options, {}))
    return _ALIGNED.sub(r'\1 data-align="', html)  # The Content-Security-Policy allows no `style`.


def split(
    text: str, file: str, blocks: Collection[str], reserved: Collection[str] = ()
) -> tuple[Fields, list[RawStep]]:
    """Split a file into front matter and steps. Raises `LessonError`.

    `reserved` names the blocks of all kinds of file, which are never shown as code."""
    front, body_line = front_matter(text, file)
    # A Mac types a no-break space if Option is still held down after #, and Markdown then sees no heading.
    lines = _ODD_SPACE_AFTER_MARK.sub(r"\1 ", text).split("\n")
    # Replace the front matter with empty lines, so that line numbers match the file.
    body = "\n" * (body_line - 1) + "\n".join(lines[body_line - 1 :])
    steps: list[RawStep] = []
    pending: list[Token] = []

    def flush() -> None:
        if pending:
            line = (pending[0].map or [0])[0] + 1
            steps[-1].parts.append(Rendered(_source(pending, lines), _html(pending), _words(pending), line))
            pending.clear()

    for group in _top_level(_READER.parse(body)):
        opener = group[0]
        place = Place(file, (opener.map or [0])[0] + 1)
        if opener.type == "heading_open" and opener.tag == "h2":
            flush()
            steps.append(_step(group[1].content, place, steps))
            continue
        if opener.type == "fence":
            _check_closed(opener, lines, place)
        if not steps:
            for _, says in mistyped_steps(lines[place.line - 1], place.line):
                raise place.error(says)
            raise place.error("there's something before the first step: a step begins with `## id: Title`.")
        name = _name(opener) if opener.type == "fence" else ""
        if name not in (*blocks, *PLAIN_FENCES, *_DATA_FENCES):
            _check_is_code(opener, place, blocks, reserved)
        if name in blocks:
            flush()
            fields = load(opener.content, file, place.line + 1, name)
            fields.place.line = place.line
            steps[-1].parts.append(fields)
        elif opener.type == "heading_open" and opener.tag == "h1":
            raise place.error("the title belongs in the front matter; a step begins with `## id: Title`.")
        else:
            pending += group
    if not steps:
        raise Place(file, body_line).error("there are no steps: a step begins with `## id: Title`.")
    flush()
    return front, steps


def mistyped_steps(prose: str, first_line: int) -> list[tuple[int, str]]:
    """Return the lines that look like a step's heading but begin no step, each with what to write."""
    if "##" not in prose:
        return []
    lines, found = prose.split("\n"), []
    for number in (each.map[0] for each in _READER.parse(prose) if each.type == "inline" and each.map):
        if near := _NEAR_STEP.match(lines[number]):
            says = f"a step's heading begins with exactly two # and a space: write `## {near['id']}: …`."
            found.append((first_line + number, says))
    return found


def _check_is_code(fence: Token, place: Place, blocks: Collection[str], reserved: Collection[str]) -> None:
    """Refuse a fence that was meant to be a block. Shown as code, it would give its answers away."""
    name, fields = _name(fence), set(_FIELD.findall(fence.content))
    near = get_close_matches(name.lower(), blocks, 1, 0.7)
    says, known = f"there is no block called {name!r}", f"Blocks: {', '.join(blocks)}."
    if name in reserved:
        raise place.error(f"{says} in this kind of file. {known}")
    if (near and fields) or fields & _BLOCK_FIELDS:
        cure = f"Did you mean {near[0]}?" if near else known
        raise place.error(f"{says}. {cure} To show it as code, begin it with {fence.markup}text.")


def _name(fence: Token) -> str:
    """Return the word right after a fence's opening marks, if any."""
    return re.split(r"\s", fence.info)[0]


def _check_closed(fence: Token, lines: list[str], place: Place) -> None:
    """Refuse a fence that was never closed, which Markdown would extend into the next one or to the end."""
    _, end = fence.map or [0, 0]
    inside = fence.content.splitlines()
    nested = [number for number, line in enumerate(inside) if line.startswith(fence.markup)]
    if nested:
        until = f"before line {place.line + 1 + nested[0]}"
    elif lines[end - 1].strip().startswith(fence.markup) and end > place.line:
        return
    else:
        until = "before the end of the file"
    name = _name(fence)
    called = f"the block {name}" if name else "the block"
    raise place.error(f"{called} that begins here isn't closed {until}: add a line {fence.markup}.")


def front_matter(text: str, file: str) -> tuple[Fields, int]:
    """Return a file's front matter, and the number of the line after it. Raises `LessonError`."""
    lines = text.split("\n")
    start = next((number for number, line in enumerate(lines) if line.strip()), 0)
    place = Place(file, start + 1)
    if lines[start].strip() != "---":
        raise place.error("a lesson begins with front matter between two `---` lines.")
    ends = [number for number, line in enumerate(lines) if number > start and line.strip() == "---"]
    if not ends:
        raise place.error("the front matter has no end: add a `---` line.")
    return load("\n".join(lines[start + 1 : ends[0]]), file, start + 2, ""), ends[0] + 2


def _step(heading: str, place: Place, steps: list[RawStep]) -> RawStep:
    found = HEADING.fullmatch(heading.strip())
    if found is None:
        raise place.error(f"{heading[:60]!r} isn't a step: write `## id: Title`, with the id in lowercase.")
    if len(steps) >= STEPS_MAX:
        raise place.error(f"a lesson can have at most {STEPS_MAX} steps.")
    if any(step.id == found["id"] for step in steps):
        raise place.error(f"the id {found['id']} is used by two steps.")
    return RawStep(found["id"], found["title"].strip(), place.line)


def _top_level(tokens: list[Token]) -> list[list[Token]]:
    """Group the tokens by top-level block."""
    groups: list[list[Token]] = []
    depth = 0
    for token in tokens:
        if depth == 0:
            groups.append([])
        groups[-1].append(token)
        depth += token.nesting
    return groups


def _words(tokens: Sequence[Token]) -> int:
    words = 0
    for token in tokens:
        content = token.content if token.type in ("inline", "fence", "code_block") else ""
        words += len(re.findall(r"[\w][\w’'/.-]*", content))
    return words


def _source(tokens: Sequence[Token], lines: list[str]) -> str:
    spans = [token.map for token in tokens if token.map is not None]
    return "\n".join(lines[min(span[0] for span in spans) : max(span[1] for span in spans)]) if spans else ""
