"""The commands for authors: `lessons check`, `lessons new` and `lessons translate`.

`lessons check` tests every claim of a lesson on every seed it lists, and prints the number of checks and
failures. Finding nothing to check is a failure, too. Warnings fail only the lessons that we ship.
"""

from __future__ import annotations

import sys
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import TextIO

from server import paths
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import capital
from server.simulator.files.saving import save_text
from server.simulator.systems.versions import VERSION
from server.teaching.lessons.cases.loader import load_case
from server.teaching.lessons.check.advice import check_advice, check_settings, check_shown
from server.teaching.lessons.check.cases import check_case
from server.teaching.lessons.check.guessing import LEAD_MAX, shares_of
from server.teaching.lessons.check.matching import check_matching
from server.teaching.lessons.check.player import Player, play_lesson
from server.teaching.lessons.check.rules import BrokenRule, check_course, check_text, rules_of
from server.teaching.lessons.check.templates import LESSON, STARTERS
from server.teaching.lessons.check.translating import (
    check_overlay,
    check_overlay_file,
    counted,
    kind_of,
    language_of,
    mark_of,
    translate,
)
from server.teaching.lessons.fields import IDENTIFIER
from server.teaching.lessons.folders import (
    folder_of,
    has_running_order,
    has_script,
    is_assessment,
    is_case,
    is_lecture,
    is_shipped,
)
from server.teaching.lessons.legacy import LEGACY_WRITTEN
from server.teaching.lessons.library import Library, scenes_of
from server.teaching.lessons.loader import load_lesson
from server.teaching.lessons.records import Lesson

GREEN, RED, BAD_USE = 0, 1, 2
"""Exit codes."""

CheckLecture = Callable[[Library, Path, TextIO, bool], tuple[int, int]]
"""`lectures.check.check_lecture`. It's passed in, because lectures are built on this package."""


def main(
    action: str,
    names: list[Path],
    folder: Path | None = None,
    out: TextIO | None = None,
    language: str | None = None,
    check_lecture: CheckLecture | None = None,
) -> int:
    """Run a subcommand and return its exit code."""
    out = out or sys.stdout
    if action == "translate":
        return translate(language or "", names, out)
    if action == "new":
        return new(names, folder, out)
    return check(names, folder, out, check_lecture)


def folders(extra: Path | None) -> list[Path]:
    """Return the folder of the built-in lessons, and the teacher's own if there is one."""
    return [paths.folder("lessons"), *([extra] if extra is not None else [])]


def _folders_for(files: list[Path], extra: Path | None) -> list[Path]:
    """Return the lessons folders, including those of `files`, for the scenes and tables next to them."""
    wanted = folders(extra)
    for path in files:
        if folder_of(path) not in [each.resolve() for each in wanted]:
            wanted.append(folder_of(path))
    return wanted


def check(
    files: list[Path], folder: Path | None, out: TextIO, check_lecture: CheckLecture | None = None
) -> int:
    """Check the given files, or everything."""
    if misplaced := next((path for path in files if path.is_dir()), None):
        print(f"✗ {misplaced} is a folder. To check its files, put --lessons before it.", file=out)
        return RED
    library = Library(_folders_for(files, folder))
    # Broken scenes and tables are reported with the files next to them, which may depend on them.
    beside = {place for path in files for place in (folder_of(path), folder_of(path) / "scenes")}
    tallies = []
    for broken in library.broken:
        if not files or (broken.path.suffix == ".yaml" and broken.path.resolve().parent in beside):
            tallies.append((0, 1))
            print(f"✗ {broken.says}", file=out)
    if not files:
        for lesson in (*library.everything(), *library.assessments.values()):
            count, failed = _check_lesson(library, lesson, out)
            tallies.append((count, failed if lesson.status == "ready" else 0))
        for case in library.design_cases.values():
            tallies.append(check_case(library, case, out, is_strict=is_shipped(case.path)))
    for path in files or (library.lecture_files.values() if check_lecture else ()):
        if check_lecture is not None and (not files or is_lecture(path) or has_running_order(path)):
            tallies.append(check_lecture(library, path, out, is_shipped(path)))
        else:
            tallies.append(_check_file(library, path, out))
    total, failures = sum(count for count, _ in tallies), sum(failed for _, failed in tallies)
    failures += (
        0 if files else _check_course(library, out, is_strict=folder is None) + _check_habits(library, out)
    )
    if total == 0 and failures == 0:
        failures += 1
        print("✗ nothing was checked.", file=out)
    print(f"In all: {counted(total, failures)}.", file=out)
    return GREEN if failures == 0 else RED


def _check_course(library: Library, out: TextIO, *, is_strict: bool) -> int:
    """Check all files together; return the number of failures."""
    found, warnings = _sorted_out(list(check_course(library)), is_strict=is_strict)
    for finding in found:
        print(f"✗ {finding}", file=out)
    _explain(found, out)
    for finding in warnings:
        print(f"{finding.file}, line {finding.line}, warning: {finding.says}", file=out)
    return len(found)


def _check_habits(library: Library, out: TextIO) -> int:
    """Print how far guessing gets a learner in each folder; return the number of failures."""
    failures = 0
    for folder in library.folders:
        own = [
            each for each in library.everything() if each.path and folder_of(each.path) == folder.resolve()
        ]
        shares = shares_of(own)
        if shares:
            print(f"Among the questions in {folder},", file=out)
        for share in shares:
            fails = share.pays and is_shipped(own[0].path)
            failures += fails
            verdict = "✗" if fails else "Warning:"
            cure = (
                f" {verdict} that's more than {LEAD_MAX * 100:.0f} points above chance." if share.pays else ""
            )
            print(f"    {share}{cure}", file=out)
    return failures


def _check_file(library: Library, path: Path, out: TextIO) -> tuple[int, int]:
    """Check one file, in any folder."""
    language = language_of(path)
    if language is not None:
        return check_overlay_file(library, path, language, out)
    try:
        if is_case(path):
            return check_case(library, load_case(path), out, is_strict=is_shipped(path))
        lesson = load_lesson(path, "assessment" if is_assessment(path) else kind_of(path))
    except CommandRefused as problem:
        says = str(problem)
        if path.suffix.lower() != ".md" and has_script(path):
            says = f"{path.name} is a scenario, not a lesson. Check it with `follow-the-leader run`."
        print(f"✗ {says}", file=out)
        return 0, 1
    return _check_lesson(library, lesson, out)


def _check_lesson(library: Library, lesson: Lesson, out: TextIO) -> tuple[int, int]:
    findings = [*check_text(library, lesson), *check_advice(lesson), *check_settings(library, lesson)]
    findings += check_matching(library, lesson)
    findings += check_shown(library, lesson)
    player = Player(library, lesson)
    can_begin = all(name in library.scenarios for name in scenes_of(lesson))
    if can_begin:
        player.play()
    count = player.assertions
    found, warnings = _sorted_out([*findings, *player.findings], is_strict=is_shipped(lesson.path))
    failed = len(found) or (0 if count else 1)
    mark, wip = mark_of(failed, len(warnings)), (" (wip)" if lesson.status == "wip" else "")
    print(f"{mark} {lesson.file}{wip}: {counted(count, len(found), len(warnings))}", file=out)
    for finding in found:
        print(f"    line {finding.line}: {finding.says}", file=out)
    _explain(found, out)
    if _has_errors(player.findings) and not player.is_too_long and _passes_as_legacy(library, lesson):
        says = f"Its claims hold with the first release's behaviour: add {LEGACY_WRITTEN} to `settings`."
        print(f"    Hint: {says}", file=out)
    for finding in warnings:
        print(f"    line {finding.line}, warning: {finding.says}", file=out)
    for overlay in (
        library.overlays.get(lesson.id, {}).values() if can_begin and not player.is_too_long else ()
    ):
        more, faults = check_overlay(library, lesson, overlay, player, out)
        count, failed = count + more, failed + faults
    return count, failed


def _sorted_out(findings: list[BrokenRule], *, is_strict: bool) -> tuple[list[BrokenRule], list[BrokenRule]]:
    """Return the failures and the warnings. With `is_strict`, everything is a failure."""
    found = sorted(dict.fromkeys(findings), key=lambda each: (each.file, each.line, each.rule))
    warnings = [each for each in found if each.is_warning and not is_strict]
    return [each for each in found if each not in warnings], warnings


def _passes_as_legacy(library: Library, lesson: Lesson) -> bool:
    """Return whether a lesson could be the first release's, and its claims hold under that behaviour."""
    if lesson.has_version or lesson.is_legacy or is_shipped(lesson.path):
        return False
    return not _has_errors(play_lesson(library, replace(lesson, is_legacy=True))[1])


def _has_errors(findings: list[BrokenRule]) -> bool:
    return not all(each.is_warning for each in findings)


def _explain(findings: list[BrokenRule], out: TextIO) -> None:
    """Print the rules that were broken."""
    for says in rules_of(findings):
        print(f"    The rule: {says}", file=out)


def new_path(name: Path, folder: Path | None) -> Path:
    """Return the path for a new file.

    `17-mine`, `interview/23-mine` and `challenges/11-mine` go into `folder` or, without one, into `lessons`
    in the current folder if it exists, or else into the current folder. Any other name is a path."""
    if name.parent != Path() and str(name.parent) not in STARTERS:
        return name.absolute()
    here = Path("lessons") if Path("lessons").is_dir() else Path()
    return (folder or here).absolute() / name


def new(names: list[Path], folder: Path | None, out: TextIO) -> int:
    """Create files from a template that passes its check: a lesson, question, challenge, case or lecture."""
    for name in names:
        suffix = ".yaml" if new_path(name, folder).parent.name in ("cases", "lectures") else ".md"
        stem = name.name.removesuffix(".md").removesuffix(suffix)
        number, _, rest = stem.partition("-")
        identifier = rest if number.isdecimal() and rest else stem
        if not IDENTIFIER.fullmatch(identifier):
            print(f"{stem!r} isn't a valid name for a lesson. Use one like 17-my-lesson.", file=sys.stderr)
            return BAD_USE
        path = new_path(name.with_name(f"{stem}{suffix}"), folder)
        if folder is not None and not path.is_relative_to(folder.absolute()):
            says = "Use a name like 17-mine, interview/23-mine, challenges/11-mine or cases/04-mine."
            print(f"{name} is outside the lessons folder {folder}. {says}", file=sys.stderr)
            return BAD_USE
        if path.exists():
            print(f"{path} already exists.", file=sys.stderr)
            return BAD_USE
        title = capital(identifier.replace("-", " "))
        starter = STARTERS.get(path.resolve().parent.name, LESSON).replace("@VERSION@", str(VERSION))
        save_text(path, starter.replace("@ID@", identifier).replace("@TITLE@", title))
        print(f"Created {path}. Check it with: {paths.command()} lessons check {path}", file=out)
    return GREEN
