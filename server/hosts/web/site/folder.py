"""Replaces the site in a folder. It touches only files that an earlier build has listed there."""

from __future__ import annotations

import json
import os
import shutil
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path, PurePosixPath
from tempfile import TemporaryDirectory

LIST = ".follow-the-leader.json"
"""Names the files that `build` has made, which also marks the folder as its own."""
DRAFT = ".follow-the-leader-draft"

Files = dict[str, bytes]
"""Contents by their path in the site."""


class BuildFailed(Exception):
    """The message tells a person what went wrong."""


def check(target: Path) -> set[str]:
    """Return the files that an earlier build made in a folder. Raises `BuildFailed` if it isn't ours."""
    earlier = _listed(target)
    check_writable(target)
    return earlier


def check_writable(target: Path) -> None:
    """Raise `BuildFailed` unless files can be written into this folder, once it has been made."""
    nearest = next(each for each in (target, *target.absolute().parents) if os.path.lexists(each))
    try:
        with TemporaryDirectory(dir=nearest):
            pass
    except OSError as problem:
        raise BuildFailed(f"Couldn't write to {nearest}: {problem.strerror}.") from None


def _listed(target: Path) -> set[str]:
    try:
        if not target.exists() or not any(target.iterdir()):
            return set()
        names = json.loads((target / LIST).read_bytes())["files"]
        if isinstance(names, list) and all(map(_is_inside, names)):
            return set(names)
    except NotADirectoryError:
        raise BuildFailed(f"{target} is a file. Name a folder that's new or empty.") from None
    except (FileNotFoundError, ValueError, KeyError, TypeError):
        pass
    except OSError as problem:
        raise BuildFailed(f"Couldn't read {target}: {problem.strerror}.") from None
    raise BuildFailed(f"{target} has files that build didn't make. Name a folder that's new or empty.")


def replace(target: Path, files: Files) -> None:
    """Put a site in place of the folder's earlier one. Raises `BuildFailed`.

    Everything is written before anything is replaced. Pages are moved in after the files that they name, and
    old files go last, so a site that's being served works throughout."""
    earlier, draft = check(target), target / DRAFT
    for name in files.keys() - earlier:
        path = target / name
        if path.exists() or any(each.is_file() for each in path.parents):
            raise BuildFailed(f"The site needs {path}, but a file that build didn't make is in the way.")
    try:
        shutil.rmtree(draft, ignore_errors=True)
        draft.mkdir(parents=True)
        _note(target, earlier)
        for name, content in files.items():
            (draft / name).parent.mkdir(parents=True, exist_ok=True)
            (draft / name).write_bytes(content)
        _note(target, earlier | files.keys())
        for name in files:
            (target / name).parent.mkdir(parents=True, exist_ok=True)
        for name in sorted(files, key=lambda name: name.endswith(".html")):
            (draft / name).replace(target / name)
        _remove(target, earlier - files.keys())
        _note(target, files)
    except OSError as problem:
        raise BuildFailed(f"Couldn't write to {target}: {problem.strerror}.") from None
    finally:
        shutil.rmtree(draft, ignore_errors=True)


def _note(target: Path, names: Iterable[str]) -> None:
    draft = target / DRAFT / LIST
    draft.write_text(json.dumps({"files": sorted(names)}, indent=0), "ascii")
    draft.replace(target / LIST)


def _remove(target: Path, names: set[str]) -> None:
    """Remove files, and the folders that this leaves empty."""
    for name in names:
        (target / name).unlink(missing_ok=True)
        with suppress(OSError):
            for parent in PurePosixPath(name).parents[:-1]:
                (target / parent).rmdir()


def _is_inside(name: object) -> bool:
    return isinstance(name, str) and not Path(name).anchor and ".." not in Path(name).parts
