"""Puts a site's files together, and writes them to a folder or a zip."""

from __future__ import annotations

import sys
import time
from collections.abc import Callable, Sequence
from pathlib import Path

from server import paths
from server.hosts.web.site import engine_files, folder, scorm
from server.hosts.web.site.folder import BuildFailed, Files
from server.hosts.web.site.forwarders import forwarders
from server.hosts.web.site.pages import Pages
from server.simulator.files import console
from server.teaching.rooms.catalogue import Catalogue, ours

LOG_EVERY_SECONDS = 10
POINTS = (
    "A score is the share of an item's points, from 0 to 100. A quiz earns its point if the first answer is\n"
    "right, and a task if it's solved without Show me. The rest only have to be done: a wrong guess is free."
)
ONE_GRADE = "It has one grade, the mean of its lessons' scores, and is complete once they all are."
MOODLE_SETTINGS = (
    'In Moodle, set "Display package" to "New window". If you track completion, tick "Completed" under\n'
    '"Require status": otherwise the activity shows as done at its first score.'
)
SEVERAL_GRADES = (
    'Each lesson is an item with a score of its own. In Moodle, set "Grading method" to "Average grade":\n'
    "otherwise the grade is the best lesson's score. Open edX takes the mean."
)
CHOOSE_GRADES = """\
Nothing was built. Choose how these {count} lessons are graded:
  --one-grade        Recommended. The grade is the mean of the lessons' scores.{split}
  --separate-grades  Each lesson has its own score. By default, Moodle's grade is the best of them,
                     so one lesson can earn 100.
To replace a zip that students have begun, use --separate-grades unless you built it with --one-grade.
With the other flag, the platform wouldn't find their records."""


def main(
    target: Path,
    lessons: Path | None = None,
    packed: Sequence[str] | None = None,
    language: str | None = None,
    has_one_grade: bool | None = None,
) -> int:
    """Build the site, or a SCORM package of the `packed` lessons, and return the exit code.

    `has_one_grade` is None if neither flag for grades was given."""
    folders = [] if lessons is None else [lessons]
    try:
        if lessons is not None and not lessons.is_dir():
            raise BuildFailed(f"There's no folder {lessons}. --lessons takes a folder of lessons.")
        if packed:
            _write_package(target, folders, packed, language, has_one_grade)
        elif has_one_grade is not None:
            flag = "--one-grade" if has_one_grade else "--separate-grades"
            raise BuildFailed(f"{flag} only goes with --scorm. A site has no grades.")
        elif language is not None:
            raise BuildFailed("--language only goes with --scorm. A site has all translations.")
        else:
            _write_site(target, folders)
    except BuildFailed as problem:
        print(problem, file=sys.stderr)
        return console.BAD_USE
    except KeyboardInterrupt:
        print("\nThe build was interrupted.", file=sys.stderr)
        return console.INTERRUPTED
    return 0


def _report(says: str) -> None:
    print(says, flush=True)


class _Progress:
    """Shows each count in place of the last on a terminal. A log gets one of them now and then."""

    def __init__(self) -> None:
        self._logged_at = time.monotonic()

    def __call__(self, says: str) -> None:
        console.show_progress(says)
        if not sys.stderr.isatty() and time.monotonic() - self._logged_at >= LOG_EVERY_SECONDS:
            self._logged_at = time.monotonic()
            print(says, file=sys.stderr, flush=True)


def _write_site(target: Path, folders: list[Path]) -> None:
    folder.check(target)
    files = site_files(folders, report=_report, progress=_Progress())
    console.show_progress("")
    folder.replace(target, files)
    megabytes = sum(map(len, files.values())) / 1e6
    print(f"Wrote {len(files):,} files ({megabytes:.0f} MB) to {target}. Put that folder on any web host.")
    print(f"To try it here, run: {paths.file_server_line(target)}")


def _write_package(
    target: Path, folders: list[Path], names: Sequence[str], language: str | None, has_one_grade: bool | None
) -> None:
    scorm.check(target)
    catalogue = _catalogue(folders)
    lessons = scorm.choose(catalogue.library, names, language)
    is_too_long = len(lessons) > scorm.ONE_GRADE_LESSONS_MAX
    if has_one_grade is None and len(lessons) > 1:
        split = f"\n{'':21}It takes up to {scorm.ONE_GRADE_LESSONS_MAX}, so split them into several zips."
        raise BuildFailed(CHOOSE_GRADES.format(count=len(lessons), split=split * is_too_long))
    if has_one_grade and is_too_long:
        raise BuildFailed(
            f"--one-grade takes up to {scorm.ONE_GRADE_LESSONS_MAX} lessons, because a platform keeps only "
            f"so much for one grade. Split these {len(lessons)} into several zips."
        )
    engine = _engine(folders, _report)
    _report("Packing the lessons…")
    scorm.write(target, scorm.package(catalogue, lessons, *engine, has_one_grade=bool(has_one_grade)))
    megabytes = target.stat().st_size / 1e6
    print(f"Wrote {target} ({megabytes:.0f} MB). Upload it to your course platform as a SCORM 1.2 package.")
    print(*(f"  {scorm.describe_points(each)}" for each in lessons), POINTS, sep="\n")
    if len(lessons) > 1:
        print(ONE_GRADE if has_one_grade else SEVERAL_GRADES)
    print(MOODLE_SETTINGS)


def site_files(
    folders: list[Path],
    wanted: Callable[[str], bool] = lambda path: True,
    report: Callable[[str], None] = lambda says: None,
    progress: Callable[[str], None] = lambda says: None,
) -> Files:
    """Return the site for our lessons and those in `folders`. Raises `BuildFailed`.

    `wanted` chooses pages by their path on a server, such as `lessons/lag`. Data is always written."""
    catalogue = _catalogue(folders)
    files, engine = _engine(folders, report)
    report("Writing the pages. Their handouts and first seconds take a few minutes…")
    files |= Pages(catalogue, engine, wanted).files(progress)
    return forwarders(files, catalogue.library) | files


def _engine(folders: list[Path], report: Callable[[str], None]) -> tuple[Files, engine_files.Listing]:
    engine_files.fetch(report)  # It refuses without the extra, so nothing is announced before it.
    report("Packing the simulator…")
    return engine_files.make(folders)


def _catalogue(folders: list[Path]) -> Catalogue:
    if (missing := paths.missing()) is not None:
        raise BuildFailed(f"{missing} is missing. To get it, run: {paths.install_line('site')}")
    catalogue = ours(*folders)
    if broken := [each.says for each in catalogue.library.broken]:
        raise BuildFailed("\n".join([*broken, "Nothing was built. Fix or remove these files first."]))
    return catalogue
