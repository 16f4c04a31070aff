"""Reads the manual in `docs/`: its list of contents, and each page with its headings, text and HTML.

Nothing here needs an app or a request. `docs/README.md` lists the pages, under one heading for each part.
`docs/redirects.txt` says where former pages and headings are now.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterator
from functools import lru_cache
from pathlib import Path
from typing import NamedTuple

from markdown_it import MarkdownIt
from markdown_it.token import Token

from server import paths

CONTENTS = "README"
"""The name of the page that lists the others."""
APP = "http://127.0.0.1:5000/"
"""The address by which the files link to the app. In the app, such a link leads to its own page."""
PAGES_CACHED_MAX = 100
_SOURCE = re.compile(r"\.\./(?P<file>(?P<name>(?:server|static)/[\w/-]+)\.(?:py|js))\b")
"""A link to a source file. Its address in the app has no suffix, so a site can keep it as a page."""
_READER = MarkdownIt("commonmark").enable("table")  # HTML is allowed, because the files are ours.


class ManualSection(NamedTuple):
    """A heading, and the plain text up to the next one."""

    level: int
    title: str
    anchor: str
    text: str


class ManualRow(NamedTuple):
    """A row of a table or an item of a list that begins with code, such as a setting's name."""

    name: str
    section: str
    """The heading above it."""
    anchor: str
    text: str
    """Its last cell or line, which says what the name means."""


class ManualPage(NamedTuple):
    """One file. Its first section has the page's title."""

    name: str
    sections: tuple[ManualSection, ...]
    tokens: tuple[Token, ...]
    rows: tuple[ManualRow, ...]

    @property
    def title(self) -> str:
        """The text of its first heading."""
        return self.sections[0].title


class Listed(NamedTuple):
    """A page as the list of contents has it."""

    name: str
    title: str
    about: str


def contents() -> dict[str, list[Listed]]:
    """Return the pages of each part, in reading order. This reads only the list itself."""
    parts: dict[str, list[Listed]] = {}
    for part in re.split(r"(?m)^## ", _file(CONTENTS).read_text("utf-8"))[1:]:
        rows = re.findall(r"(?m)^- \[(.+?)\]\(([\w-]+)\.md\): (.+)$", part)
        parts[part.partition("\n")[0]] = [Listed(name, title, about) for title, name, about in rows]
    return parts


def pages() -> list[ManualPage]:
    """Return every listed page, in reading order. The first call parses them all, which is slow."""
    return [read(each.name) for part in contents().values() for each in part]


def names() -> list[str]:
    """Return the name of every page but the list of contents, whether it's listed or not."""
    return sorted(path.stem for path in paths.folder("docs").glob("*.md") if path.stem != CONTENTS)


def redirects() -> dict[str, dict[str, str]]:
    """Return the present addresses, by former page and anchor. A page that's gone has the empty anchor."""
    found: dict[str, dict[str, str]] = {}
    table = (paths.folder("docs") / "redirects.txt").read_text("utf-8")
    for name, anchor, target in re.findall(r"(?m)^([\w-]+)#?(\S*) (\S+)$", table):
        found.setdefault(name, {})[anchor] = target
    return found


def sources() -> dict[str, str]:
    """Return the repository's path of each source file that a page links to, by its name in the app."""
    texts = (_file(name).read_text("utf-8") for name in names())
    return {link["name"]: link["file"] for text in texts for link in _SOURCE.finditer(text)}


def source_text(file: str) -> str:
    """Return the text of a file from `sources`, in a checkout or an installed package."""
    top, _, rest = file.partition("/")
    folder = Path(paths.__file__).parent if top == "server" else paths.folder(top)
    return (folder / rest).read_text("utf-8")


def read(name: str) -> ManualPage:
    """Return a page, parsed again only if its file has changed. Raises `FileNotFoundError`."""
    path = _file(name)
    return _parsed(path, path.stat().st_mtime_ns)


def html(page: ManualPage, address: Callable[[str], str]) -> str:
    """Return a page as HTML. `address` turns a path within the app, such as `manual/install`, into a link."""

    def linked(token: Token) -> Token:
        attrs = {
            name: _target(str(value), address) if name in ("href", "src") else value
            for name, value in token.attrs.items()
        }
        return token.copy(attrs=attrs, children=token.children and [linked(each) for each in token.children])

    text = _READER.renderer.render([linked(each) for each in page.tokens], _READER.options, {})
    # Wide code and tables scroll sideways, so the keyboard has to reach them.
    text = text.replace("<pre>", '<pre tabindex="0">')
    return str(text.replace("<table>", '<div class="manual-table" tabindex="0"><table>')).replace(
        "</table>", "</table></div>"
    )


def _file(name: str) -> Path:
    return paths.folder("docs") / f"{name}.md"


def _target(written: str, address: Callable[[str], str]) -> str:
    if written.startswith(APP):
        return address(written.removeprefix(APP))
    if "://" in written or written.startswith("#"):
        return written
    if source := _SOURCE.fullmatch(written):
        return address(f"manual/source/{source['name']}")
    file, sign, anchor = written.partition("#")
    name = file.removesuffix(".md")
    return address("manual" if name == CONTENTS else f"manual/{name}") + sign + anchor


@lru_cache(PAGES_CACHED_MAX)
def _parsed(path: Path, changed_ns: int) -> ManualPage:
    tokens = _READER.parse(path.read_text("utf-8"))
    starts = [at for at, token in enumerate(tokens) if token.type == "heading_open"]
    seen = Counter[str]()
    sections = []
    rows: list[ManualRow] = []
    for start, end in zip(starts, [*starts[1:], len(tokens)], strict=True):
        title = _plain(tokens[start + 1])
        # GitHub's rule, so that a link works both there and here.
        slug = re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-")
        anchor = f"{slug}-{seen[slug]}" if seen[slug] else slug
        seen[slug] += 1
        tokens[start].attrSet("id", anchor)
        text = " ".join(" ".join(map(_plain, tokens[start + 2 : end])).split())
        sections.append(ManualSection(int(tokens[start].tag[1]), title, anchor, text))
        rows += _rows(tokens[start:end], sections[-1])
    return ManualPage(path.stem, tuple(sections), tuple(tokens), tuple(rows))


def _rows(tokens: list[Token], section: ManualSection) -> Iterator[ManualRow]:
    """Yield a section's rows, and give each an id. Only the first row of a name counts."""
    anchors = set()
    for at, token in enumerate(tokens):
        if token.type not in ("tr_open", "list_item_open"):
            continue
        end = next(place for place in range(at + 1, len(tokens)) if tokens[place].level == token.level)
        cells = [each.children for each in tokens[at:end] if each.children]
        first = next((each for each in cells[0] if each.content), None) if cells else None
        if first is None or first.type != "code_inline":
            continue
        name = re.split(r" [<\[]", first.content)[0]  # A command's words come before its arguments.
        anchor = f"{section.anchor}--{re.sub(r'[^a-z0-9_]+', '-', name.lower()).strip('-')}"
        if anchor not in anchors:
            anchors.add(anchor)
            token.attrSet("id", anchor)
            breaks = [place for place, each in enumerate(cells[-1]) if each.content == "<br>"]
            text = "".join(map(_plain, cells[-1][breaks[0] if breaks else 0 :]))
            yield ManualRow(name, section.title, anchor, text)


def _plain(token: Token) -> str:
    if token.children:
        return "".join(map(_plain, token.children))
    return {"softbreak": " ", "html_block": "", "html_inline": ""}.get(token.type, token.content)
