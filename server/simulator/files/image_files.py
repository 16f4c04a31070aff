"""Checks that a file is an image that browsers can show."""

from __future__ import annotations

import re
from functools import lru_cache
from pathlib import Path, PurePosixPath

from server.simulator.cluster.commands import CommandRefused

IMAGE_BYTES_MAX = 5 * 1024 * 1024
SVG = "image/svg+xml"
TYPES = {
    ".png": "image/png", ".jpg": "image/jpeg", ".jpeg": "image/jpeg", ".gif": "image/gif",
    ".webp": "image/webp", ".svg": SVG,
}  # fmt: skip
"""Media types by the end of a file's name."""
_RASTER = re.compile(rb"\x89PNG\r\n\x1a\n|\xff\xd8\xff|GIF8[79]a|RIFF.{4}WEBP", re.DOTALL)
"""A browser shows any of these under any of their names."""


def type_of(name: str) -> str:
    """Return the media type for a name that ends in one of `TYPES`."""
    return TYPES[PurePosixPath(name).suffix.lower()]


def check_image(path: Path, name: str) -> None:
    """Raise `CommandRefused` unless a file is what its name says. Raises `OSError` if it can't be read."""
    found = path.stat()
    if found.st_size > IMAGE_BYTES_MAX:
        limit = f"{IMAGE_BYTES_MAX // 1024**2} MiB"
        raise CommandRefused(f"The picture {name} is larger than {limit}. Save a smaller copy.")
    if not _is_image(path, type_of(name) == SVG, (found.st_mtime_ns, found.st_size)):
        raise CommandRefused(f"The picture {name} is damaged, or is another kind of file. Export it again.")


@lru_cache(1024)
def _is_image(path: Path, is_svg: bool, stamp: tuple[int, int]) -> bool:
    if is_svg:
        from server.simulator.files.svg import root_of  # Few lessons have one.

        return root_of(path.read_bytes()) is not None
    with path.open("rb") as file:
        return _RASTER.match(file.read(12)) is not None
