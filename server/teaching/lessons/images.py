"""The picture files that lessons and slides show. Code calls them images, because a run has a picture too.

A path starts at the lessons folder. That folder may hold anything, so an image is public only if it's in
`pictures/`, or a lesson or a lecture names it.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from functools import cached_property
from html import escape, unescape
from pathlib import Path, PurePosixPath
from urllib.parse import quote, unquote

from server.simulator.cluster.commands import CommandRefused
from server.simulator.files.image_files import TYPES, check_image
from server.teaching.lessons.fields import Fields, load
from server.teaching.lessons.loader import read_text
from server.teaching.lessons.markdown import render

FOLDER = "pictures"
ADDRESS = "images/"
"""The start of an image's address, below the site's root."""
_TAG = re.compile(r'<img src="([^"]*)" alt="([^"]*)"[^>]*>')
_INLINE = "data:image/"
_OUR_FILE = re.compile(r"/(static|manual/pictures)(/\w[\w.-]*)+")
"""Earlier releases showed these on a lesson's page, so they stay. The check warns about them."""


class Images:
    """The images of some lessons folders. If two have the same path, the later folder wins."""

    def __init__(self, folders: list[Path], html: Callable[[], Iterable[str]]) -> None:
        """`html` returns the rendered texts of the folders' lessons and lectures."""
        self._folders, self._html = folders, html

    @cached_property
    def _named(self) -> set[str]:
        return {name for html in self._html() for name, _ in images_in(html)}

    def names(self) -> list[str]:
        """Return the paths of all public images."""
        listed = {
            path.relative_to(folder).as_posix()
            for folder in self._folders
            for path in (folder / FOLDER).rglob("*")
        }
        return sorted(name for name in listed | self._named if self.problem(name) is None)

    def problem(self, name: str, *, is_named: bool = False) -> str | None:
        """Return why an image can't be shown, or None if it can."""
        try:
            self.find(name, is_named=is_named)
        except CommandRefused as problem:
            return str(problem)
        return None

    def find(self, name: str, *, is_named: bool = False) -> Path:
        """Return an image's file. `is_named` says that a file of the folders names it.

        Raises `CommandRefused`, whose sentence may be shown to anybody."""
        check_path(name)
        is_public = is_named or name.startswith(f"{FOLDER}/") or name in self._named
        for folder in reversed(self._folders) if is_public else ():
            with suppress(OSError, RuntimeError):  # Links that form a loop raise either.
                path = (folder / name).resolve(strict=True)
                if not path.is_relative_to(folder.resolve()):
                    raise _outside(name)
                if path.is_file():
                    check_image(path, name)
                    return path
        raise missing(name, is_public=is_public)

    def placed(self, html: str, root: str = "", *, is_named: bool = False) -> str:
        """Return rendered Markdown with each image's address, or with a sentence in its place."""

        def place(tag: re.Match[str]) -> str:
            if tag[1].startswith(_INLINE) or _OUR_FILE.fullmatch(tag[1]):
                return tag[0]
            name = name_in(tag[1])
            if (problem := self.problem(name, is_named=is_named)) is not None:
                shows = f" It shows: {tag[2]}" if tag[2].strip() else ""
                return f"<em>{escape(problem, quote=False)}{shows}</em>"
            return f'<img src="{root}{address_of(name)}" alt="{tag[2]}" />'

        return _TAG.sub(place, html)


def check_path(name: str) -> None:
    """Raise `CommandRefused` unless a path stays inside its folder, and ends like an image's."""
    if re.match(r"\w\w+://|//", name):
        raise CommandRefused(f"The picture {_short(name)} is on another site. Save it in {FOLDER}/ instead.")
    if re.match(r"[/\\~]|\w+:", name) or ".." in re.split(r"[/\\]", name):
        raise _outside(name)
    if "\\" in name:
        raise CommandRefused(f"Write the path of the picture {_short(name)} with / instead of \\.")
    if PurePosixPath(name).suffix.lower() not in TYPES:
        kinds = "a PNG, JPEG, GIF, WebP or SVG file"
        raise CommandRefused(f"The picture {_short(name) or 'here'} must be {kinds}.")
    if not name.isprintable() or any(part.startswith(".") for part in name.split("/")):
        raise missing(name)


def missing(name: str, *, is_public: bool = True) -> CommandRefused:
    """Return the refusal of an image that isn't there."""
    advice = "" if is_public else f" Put it into {FOLDER}/ there, and begin its path with {FOLDER}/."
    return CommandRefused(f"Couldn't find the picture {_short(name)} in the lessons folder.{advice}")


def _outside(name: str) -> CommandRefused:
    return CommandRefused(
        f"The picture {_short(name)} is outside the lessons folder. Copy it into {FOLDER}/."
    )


def _short(name: str) -> str:
    return "".join(sign if sign.isprintable() else "?" for sign in name[:80])


def address_of(name: str) -> str:
    """Return an image's address, below the site's root."""
    return ADDRESS + quote(name)


def name_in(source: str) -> str:
    """Return the path that an `src` spells, without escapes, `./` and doubled slashes."""
    return re.sub(r"(?<![^/])\./|(?<=[^:/]/)/+", "", unquote(unescape(source)))


def images_in(html: str) -> list[tuple[str, str]]:
    """Return the path and the alternative text of each image file in rendered Markdown."""
    found = _TAG.findall(html)
    return [(name_in(source), unescape(alt)) for source, alt in found if not source.startswith(_INLINE)]


def html_in(path: Path) -> Iterator[str]:
    """Render each text of a YAML file that has an image in it. A file that can't be read has none."""

    def walk(value: object) -> Iterator[str]:
        if isinstance(value, str) and "![" in value:
            yield render(value)[0]
        elif isinstance(value, Fields | list):
            for each in value.values.values() if isinstance(value, Fields) else value:
                yield from walk(each)

    with suppress(CommandRefused):
        if "![" in (text := read_text(path)):
            yield from walk(load(text, path.name, 1, ""))
