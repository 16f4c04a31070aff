"""Says where each kind of file is in a lessons folder."""

from __future__ import annotations

import re
from functools import lru_cache
from glob import glob
from pathlib import Path

from server import paths
from server.simulator.files.text import UnreadableFile, load_text
from server.teaching.lessons.translation import LOCALE

KINDS = {
    "lesson": "*.md",
    "interview": "interview/*.md",
    "challenge": "challenges/*.md",
    "outage": "outages/*.md",
}
"""File patterns for each kind, within a lessons folder."""
OWN_FOLDERS = {"interview": "interview", "challenges": "challenge", "outages": "outage"}
"""Subfolders of a lessons folder, with the kind of file in each."""
SCENES = "scenes/*.yaml"
ASSESSMENTS = "assessments/form-[ab].md"
"""Only these two names, because a teacher's folder may have other files there."""
CASES = "systems/*/*.yaml"
DESIGN_CASES = "cases/*.yaml"
LECTURES = "lectures/*.yaml"
RECORDINGS = "recordings/*.jsonl"
STORIES = "stories/*.yaml"
CORRECTIONS = "corrections.yaml"
DISPROOFS = "corrections/*.yaml"
MISCONCEPTIONS = "misconceptions.yaml"
GLOSSARY = "glossary.yaml"


def overlay_files(folder: Path) -> list[tuple[str, Path]]:
    """Return the overlays in a lessons folder, each with its language."""
    return [
        (place.name, path)
        for place in sorted(folder.glob("[a-z]*"))
        if LOCALE.fullmatch(place.name) and place.is_dir()
        for pattern in ("*.yaml", *(f"{own}/*.yaml" for own in OWN_FOLDERS))
        for path in files_in(place, pattern)
    ]


def folder_of(path: Path) -> Path:
    """Return the lessons folder that a file belongs to, above any folder for its kind or language."""
    folder = path.resolve().parent
    if is_case(path) or folder.name == "lectures" or is_assessment(path):
        return folder.parent
    if folder.name in OWN_FOLDERS:
        folder = folder.parent
    is_overlay = path.suffix == ".yaml" and LOCALE.fullmatch(folder.name)
    return folder.parent if is_overlay else folder


def is_shipped(path: Path | None) -> bool:
    """Return whether a file is in our own lessons folder. An author's copy of it isn't."""
    return path is not None and folder_of(path) == paths.folder("lessons").resolve()


def is_case(path: Path) -> bool:
    """Return whether a file is a design case, which its folder determines."""
    return path.resolve().match(DESIGN_CASES)


def is_assessment(path: Path) -> bool:
    """Return whether a file is a form of the ten-question check."""
    return path.resolve().match(ASSESSMENTS)


def is_lecture(path: Path) -> bool:
    """Return whether a file is the running order of a lecture, which its folder determines."""
    return path.resolve().match(LECTURES)


def has_running_order(path: Path) -> bool:
    """Return whether a file's text is a running order, whatever its name and folder."""
    return _has_field(path, "order")


def has_script(path: Path) -> bool:
    """Return whether a file's text is a scenario, whatever its name and folder."""
    return _has_field(path, "script")


def _has_field(path: Path, name: str) -> bool:
    try:
        text = load_text(path)
    except UnreadableFile:
        return False
    # A lesson has prose after its front matter, in which a line may begin with this word.
    is_lesson = re.search(r"^lesson *:|^## [\w-]+:", text, re.MULTILINE) and text.lstrip().startswith("---")
    return not is_lesson and bool(re.search(rf"""(?:^|[{{,]\s*)["']?{name}["']? *:""", text, re.MULTILINE))


def scene_id(path: Path) -> str:
    """Return a scene's id: its file's name without the leading number."""
    return re.sub(r"^\d+-", "", path.stem)


def files_in(folder: Path, pattern: str) -> list[Path]:
    """Return the files of a lessons folder that match a pattern, in order."""
    return list(_paths(folder, tuple(glob(pattern, root_dir=folder))))


@lru_cache(256)  # Most pages look for changes, and making the paths takes longer than looking.
def _paths(folder: Path, names: tuple[str, ...]) -> list[Path]:
    found = (folder / name for name in names)
    # Files with names in capitals are documentation, such as README.md.
    return sorted(path for path in found if not path.name.startswith((".", "_")) and not path.stem.isupper())
