"""Creates translations (`lessons translate`) and checks them (`lessons check`).

A translated lesson is played like any other, and must measure the same as the English one. Missing and stale
texts are shown in English, so they're listed but fail the check only if the overlay itself is being checked.
"""

from __future__ import annotations

import sys
from pathlib import Path
from typing import TextIO

from server import paths
from server.simulator.cluster import phrases
from server.simulator.cluster.commands import CommandRefused
from server.simulator.files.saving import save_text
from server.teaching.lessons.check.player import Player
from server.teaching.lessons.check.rules import check_text
from server.teaching.lessons.check.shown import unshown_parts
from server.teaching.lessons.folders import OWN_FOLDERS
from server.teaching.lessons.library import Library
from server.teaching.lessons.loader import load_lesson
from server.teaching.lessons.records import Lesson
from server.teaching.lessons.translation import (
    BASE,
    LOCALE,
    Gaps,
    Overlay,
    gaps,
    lay,
    load_overlay,
    skeleton,
    texts_of,
)

GREEN, BAD_USE = 0, 2
"""Exit codes."""
GAPS_MAX = 10
"""The most gaps of each kind to list, unless the overlay itself is being checked."""


def kind_of(path: Path) -> str:
    """Return the kind of a file, which its folder determines."""
    return OWN_FOLDERS.get(path.resolve().parent.name, "lesson")


def overlay_path(path: Path, language: str) -> Path:
    """Return the path of a lesson's overlay, in the folder of its language."""
    folder = path.resolve().parent
    if folder.name in OWN_FOLDERS:
        return folder.parent / language / folder.name / f"{path.stem}.yaml"
    return folder / language / f"{path.stem}.yaml"


def language_of(path: Path) -> str | None:
    """Return an overlay's language, or `None` if the file isn't an overlay."""
    folder = path.resolve().parent
    name = folder.parent.name if folder.name in OWN_FOLDERS else folder.name
    return name if path.suffix == ".yaml" and LOCALE.fullmatch(name) else None


def translate(language: str, names: list[Path], out: TextIO) -> int:
    """Create or update the overlay of each file, keeping existing translations."""
    if not LOCALE.fullmatch(language) or language == BASE:
        print(f"Can't translate into {language!r}: use a language code such as de or pt-BR.", file=sys.stderr)
        return BAD_USE
    if not names:
        print("Name the lesson's file, such as lessons/01-one-writer.md.", file=sys.stderr)
        return BAD_USE
    for name in names:
        path = name if name.exists() else paths.folder("lessons") / name
        place = overlay_path(path, language)
        try:
            lesson = load_lesson(path, kind_of(path))
            before = load_overlay(place, language) if place.exists() else None
        except CommandRefused as problem:
            print(problem, file=sys.stderr)
            return BAD_USE
        save_text(place, skeleton(lesson, language, before))
        rest = gaps(lesson, load_overlay(place, language))
        print(f"Wrote {place}: {_texts_counted(lesson, rest)}.", file=out)
    return GREEN


def counted(checks: int, failures: int, warnings: int = 0) -> str:
    """Return a tally such as `412 checks, 1 failure`, with the warnings if there are any."""
    tally = f"{phrases.counted(checks, 'check')}, {phrases.counted(failures, 'failure')}"
    return f"{tally}, {phrases.counted(warnings, 'warning')}" if warnings else tally


def mark_of(failures: int, warnings: int) -> str:
    """Return the sign before a file's tally. Only a file with nothing to fix gets a ✓."""
    return "✗" if failures else "!" if warnings else "✓"


def _texts_counted(lesson: Lesson, rest: Gaps) -> str:
    parts = [phrases.counted(len(texts_of(lesson)), "text")]
    for name, keys in (("missing", rest.missing), ("unknown", rest.unknown), ("stale", rest.stale)):
        if keys:
            parts.append(f"{len(keys)} {name}")
    return ", ".join(parts)


def check_overlay(
    library: Library, lesson: Lesson, overlay: Overlay, measured: Player, out: TextIO, most: int = GAPS_MAX
) -> tuple[int, int]:
    """Check a translated lesson against `measured`, which has played the English one.

    Returns the numbers of checks and failures."""
    told = lay(lesson, overlay)
    player = Player(library, told)
    player.play()
    faults = [each.says for each in [*check_text(library, told), *player.findings] if not each.is_warning]
    if texts_of(told).keys() != texts_of(lesson).keys():
        faults.append("its ids differ from those in the English file.")
    if player.truths != measured.truths:
        faults.append("its runs measure something different from the English file's.")
    faults = list(dict.fromkeys(faults))
    rest = gaps(lesson, overlay)
    unshown = [says for _, says in unshown_parts(library, told)]
    mark = mark_of(len(faults), len(unshown))
    tally = counted(player.assertions, len(faults), len(unshown))
    print(f"{mark} {overlay.file}: {_texts_counted(lesson, rest)}; {tally}", file=out)
    for says in faults:
        print(f"    {says}", file=out)
    for says in unshown:
        print(f"    warning: {says}", file=out)
    for name, keys in (("missing", rest.missing), ("unknown", rest.unknown), ("stale", rest.stale)):
        for key in keys[:most]:
            print(f"    {name}: {key}", file=out)
        if len(keys) > most:
            print(f"    {name}: {len(keys) - most} more", file=out)
    return player.assertions, len(faults)


def check_overlay_file(library: Library, path: Path, language: str, out: TextIO) -> tuple[int, int]:
    """Check a single overlay file, in any folder. Here, every missing or stale text is a failure."""
    try:
        overlay = load_overlay(path, language)
        lesson = library.find(overlay.lesson)
    except CommandRefused as problem:
        print(f"✗ {problem}", file=out)
        return 0, 1
    measured = Player(library, lesson)
    measured.play()
    count, failed = check_overlay(library, lesson, overlay, measured, out, len(overlay.texts) + 1_000)
    rest = gaps(lesson, overlay)
    return count, failed + len(rest.missing) + len(rest.unknown) + len(rest.stale)
