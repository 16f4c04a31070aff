"""The scripts and styles of `static/`, joined and minified by `.build/bundle.js`.

A wheel contains its bundle. A checkout builds one whenever a source has changed, and keeps it in one file
that's replaced in one step, so several servers can share it. If the build fails, it has no files: pages
then load the sources themselves, and the browser names the faulty line.
"""

from __future__ import annotations

import hashlib
import json
import logging
import os
import subprocess
from contextlib import suppress
from dataclasses import dataclass, field
from functools import lru_cache
from pathlib import Path

STORED = ".bundle.json"
"""The bundle's file in the static folder."""
NODE = ".build/node_modules/.bin/node" + ".exe" * (os.name == "nt")
"""The copy of Node.js that installing a checkout leaves there."""
PDF_READER = "vendor/pdf/"
"""Its 200 files would slow down every page, so they have no stamps: `vendor/.lock` changes with them."""
LAB_PARTS = "vendor/lab/"
"""The lab's editor and Python. They have no stamps either, and nor has any other folder in `vendor/`."""
SLIDE_WRITERS = "vendor/slides/"
"""The libraries and typefaces for PowerPoint files and PDFs."""
_BUILDER = ".build/bundle.js"
_BUILD_SECONDS_MAX = 120

Stamps = dict[Path, tuple[int, int]]


@dataclass(frozen=True)
class Bundle:
    """Everything that one build made. Names are paths in the static folder."""

    files: dict[str, str] = field(default_factory=dict)
    """Style sheets under their own names, scripts in `built/`, and the source maps of both."""
    modules: dict[str, list[str]] = field(default_factory=dict)
    """For each module that a page starts with: its file, then the files that it needs."""
    sheets: dict[str, list[str]] = field(default_factory=dict)
    """For the same modules: the style sheets of their parts, which come after the page's own."""
    replay_script: str = ""
    replay_styles: str = ""
    sources: str = ""
    """A digest of the `stamps` that it was built from."""


def stamp(path: Path) -> tuple[int, int]:
    """Return when a file last changed, and its size."""
    found = path.stat()
    return found.st_mtime_ns, found.st_size


def stamps(static: Path) -> Stamps:
    """Return the `stamp` of every file that a bundle is made from."""
    paths = []
    for folder, inside, names in os.walk(static):
        if _path(folder) == _path(static, PDF_READER).parent:
            inside.clear()
        paths += [_path(folder, name) for name in names if not name.startswith(STORED)]
    found = {}
    for path in (*paths, static.parent / _BUILDER):
        with suppress(OSError):  # A wheel has no builder, and an editor's files come and go.
            found[path] = stamp(path)
    return found


_path = lru_cache(4_096)(Path)
"""Every page looks at all files, and making their paths takes longer than looking."""


def load(static: Path) -> Bundle:
    """Return the bundle of a static folder. In a checkout, it's first built if it's out of date."""
    try:
        stored = Bundle(**json.loads((static / STORED).read_bytes()))
    except (OSError, ValueError, TypeError):
        stored = Bundle()
    if not (static.parent / _BUILDER).is_file() or stored.sources == _digest(static):
        return stored
    try:
        return build(static)
    except RuntimeError as problem:
        logging.getLogger(__name__).warning("%s", problem)
        return Bundle(sheets=stored.sheets)


def build(static: Path) -> Bundle:
    """Build and store a checkout's bundle. Raises `RuntimeError` with the bundler's own words."""
    sources = _digest(static)  # Taken first, so that an edit during the build leads to another one.
    command = [static.parent / NODE, static.parent / _BUILDER, static]
    try:
        done = subprocess.run(command, capture_output=True, encoding="utf-8", timeout=_BUILD_SECONDS_MAX)
    except (OSError, subprocess.TimeoutExpired) as problem:
        raise RuntimeError(f"Couldn't run the bundler; try `pip install -e .` again. {problem}") from problem
    if done.returncode:
        raise RuntimeError(f"Couldn't bundle the scripts and styles:\n{done.stderr}")
    bundle = Bundle(**json.loads(done.stdout), sources=sources)
    with suppress(OSError):  # A read-only checkout builds at every start.
        draft = static / f"{STORED}.{os.getpid()}"
        draft.write_text(json.dumps(vars(bundle)), "ascii")
        draft.replace(static / STORED)
    return bundle


def _digest(static: Path) -> str:
    return hashlib.sha256(repr(sorted(stamps(static).items())).encode()).hexdigest()
