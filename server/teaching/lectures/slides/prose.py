"""Splits Markdown into pages that fit on the wall in large type."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from html import escape
from itertools import groupby
from math import ceil
from typing import NamedTuple

from markdown_it.tree import SyntaxTreeNode

from server.teaching.lessons.markdown import parsed, rendered


class Space(NamedTuple):
    """The space for words on a slide."""

    lines: int
    characters: int
    """How many fit on a line."""


WITH_PICTURE = Space(4, 85)
WITHOUT_PICTURE = Space(11, 70)
BESIDE_IMAGE = Space(14, 44)
OWN_SLIDE = Space(16, 95)
"""A lecturer's own slide is split only when smaller type wouldn't help."""
BESIDE_OPTIONS_MAX = 200
"""The characters of an explanation on a slide that also shows a question's options."""

_BREAKS = (re.compile(r"[.?!][”’)]?(</\w+>)*\s+(?=[^a-z])"), re.compile(r"\s+"))
"""A long paragraph is split after a sentence or, failing that, after a word."""
_IMAGES = re.compile(r"<p>(<img [^>]*>\s*)+</p>")
_TAG = re.compile(r"<(/?)(\w+)[^>]*?(/?)>")


class _Piece(NamedTuple):
    """A paragraph, an item or a row, with the markup around it that its neighbours on a page share."""

    html: str
    lines: int
    opening: str = ""
    closing: str = ""


def space_beside(picture: object) -> Space:
    """Return the space on a slide with this picture, which may be `None`."""
    return WITHOUT_PICTURE if picture is None else WITH_PICTURE


def pages(markdown: str, space: Space) -> list[str]:
    """Return a text as pages of HTML, as few as possible and about equally full."""
    return _pages(parsed(markdown).children, space)


def own_pages(nodes: Sequence[SyntaxTreeNode]) -> list[str]:
    """Return the text of a lecturer's own slide as pages of HTML."""
    return _pages(nodes, OWN_SLIDE)


def fills_slide(markdown: str) -> bool:
    """Return whether a text has an image or a table, which takes the place of the cluster on its slides."""
    if "![" not in markdown and "|" not in markdown:
        return False
    return any(each.type in ("image", "table") for each in parsed(markdown).walk())


def _has_image(nodes: Sequence[SyntaxTreeNode]) -> bool:
    return any(each.type == "image" for node in nodes for each in node.walk())


def _pages(nodes: Sequence[SyntaxTreeNode], space: Space) -> list[str]:
    space = BESIDE_IMAGE if _has_image(nodes) else space
    pieces = [piece for node in nodes for piece in _pieces(node, space)]
    count = len(_filled(pieces, space.lines))
    tries = (_filled(pieces, lines) for lines in range(1, space.lines + 1))
    evenest = next(found for found in tries if len(found) <= count)
    return [_joined(page) for page in evenest]


def paragraph(text: str | None) -> str:
    """Return a plain text as HTML, with its `backticks` and *stars* set as a lesson's page sets them."""
    return f"<p>{_inline(text)}</p>" if text else ""


def with_lead(lead: str, text: str) -> str:
    """Return a paragraph that begins with some words in bold, as HTML."""
    return f"<p><strong>{_inline(lead)}</strong> {_inline(text)}</p>"


def listing(texts: Iterable[str], space: Space) -> list[str]:
    """Return plain texts as pages of a list."""
    pieces = [piece for text in texts for piece in _split(_inline(text), "li", space, "<ul>", "</ul>")]
    return [_joined(page) for page in _filled(pieces, space.lines)]


def table(rows: Iterable[Iterable[str]], header: Iterable[str] = ()) -> str:
    """Return plain texts as a table."""
    cells = ("".join(f"<td>{_inline(text)}</td>" for text in row) for row in rows)
    names = "".join(f"<th>{_inline(text)}</th>" for text in header)
    head = names and f"<thead><tr>{names}</tr></thead>"
    return f"<table>{head}<tbody>{''.join(f'<tr>{row}</tr>' for row in cells)}</tbody></table>"


def paragraphs(text: str, space: Space) -> list[str]:
    """Return a plain text as pages."""
    return [_joined(page) for page in _filled(list(_split(_inline(text), "p", space)), space.lines)]


def _inline(text: str) -> str:
    parts = re.split("`([^`]*)`", escape(text, quote=False))
    parts[::2] = [re.sub(r"\B\*+\b([^*]+)\*+", r"<em>\1</em>", part) for part in parts[::2]]
    parts[1::2] = [f"<code>{part}</code>" for part in parts[1::2]]
    return "".join(parts)


def _pieces(node: SyntaxTreeNode, space: Space) -> Iterator[_Piece]:
    match node.type:
        case "paragraph":
            yield from _split(_inner(node), "p", space)
        case "heading":
            yield from _split(_inner(node), "h3", space)
        case "bullet_list" | "ordered_list":
            for number, item in enumerate(node.children, int(node.attrs.get("start", 1))):
                tag = "li" if node.tag == "ul" else f'li value="{number}"'
                yield from _split(_inner(item), tag, space, f"<{node.tag}>", f"</{node.tag}>")
        case "table" if len(node.children) == 2:
            head, body = node.children
            opening = f"<table>{rendered(head)}<tbody>"
            for row in map(rendered, body.children):
                yield _Piece(row, _lines(row.replace("\n", "  "), space), opening, "</tbody></table>")
        case "fence" | "code_block":
            for line in node.content.splitlines():
                text = escape(line, quote=False)
                yield _Piece(f"{text}\n", _lines(text, space), "<pre><code>", "</code></pre>")
        case "blockquote":
            for piece in (piece for child in node.children for piece in _pieces(child, space)):
                yield piece._replace(
                    opening=f"<blockquote>{piece.opening}", closing=f"{piece.closing}</blockquote>"
                )
        case _:
            yield _Piece(rendered(node), _lines(rendered(node), space))


def _inner(node: SyntaxTreeNode) -> str:
    return "".join(map(rendered, node.children)).strip()


def _split(html: str, tag: str, space: Space, opening: str = "", closing: str = "") -> Iterator[_Piece]:
    """Yield a paragraph or an item, in several pieces if it's longer than a page."""
    while html:
        end = len(html) if _lines(html, space) <= space.lines else _break(html, space)
        text, html = html[:end].rstrip(), html[end:]
        yield _Piece(f"<{tag}>{text}</{tag.split()[0]}>", _lines(text, space), opening, closing)


def _break(html: str, space: Space) -> int:
    """Return the last place that's outside all markup and leaves at most a page before it."""
    for pattern in _BREAKS:
        found = 0
        for end in (each.end() for each in pattern.finditer(html)):
            if _lines(html[:end], space) > space.lines:
                break
            found = end if _is_closed(html[:end]) else found
        if found:
            return found
    return len(html)


def _is_closed(html: str) -> bool:
    depth = sum(0 if is_void else -1 if is_end else 1 for is_end, _, is_void in _TAG.findall(html))
    return depth == 0 and html.count("<") == html.count(">")


def _lines(html: str, space: Space) -> int:
    parts = (re.sub(r"&\w+;", "&", _TAG.sub("", part)).strip() for part in re.split(r"<li>|<p>|<br />", html))
    return max(1, sum(ceil(len(part) / space.characters) for part in parts))


def _lines_of(page: list[_Piece]) -> int:
    has_head = any(piece.opening.startswith("<table>") for piece in page)
    return sum(piece.lines for piece in page if not _is_image(piece)) + has_head


def _filled(pieces: list[_Piece], lines: int) -> list[list[_Piece]]:
    found: list[list[_Piece]] = []
    for piece in pieces:
        page = found[-1] if found else []
        if _is_image(piece):  # It takes no lines, but a page has room for only one.
            fits = not any(map(_is_image, page))
        else:
            fits = _lines_of([*page, piece]) <= lines or all(map(_is_image, page))
        if page and fits:
            page.append(piece)
        elif len(page) > 1 and page[-1].html.startswith("<h3>") and _lines_of([page[-1], piece]) <= lines:
            found.append([page.pop(), piece])
        else:
            found.append([piece])
    return found


def _is_image(piece: _Piece) -> bool:
    return _IMAGES.fullmatch(piece.html) is not None


def _joined(page: list[_Piece]) -> str:
    groups = groupby(page, lambda piece: (piece.opening, piece.closing))
    return "".join(f"{start}{''.join(each.html for each in same)}{end}" for (start, end), same in groups)
