"""Read the frozen corpus of each release, and the results that were corrected since."""

from __future__ import annotations

import json
import re
import shutil
import sqlite3
import time
from collections.abc import Iterable
from contextlib import closing
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
RELEASES_PAGE = HERE.parents[1] / "docs/releasing.md"
DUMP_FILE = "postgresql.sql"
WORK_FILE = "work.json"
"""The calls that the release took for its workloads. Corpora up to 0.11.0 have none."""
PYTHON_PAGE = "python.txt"
"""The release's `docs/python.md`."""
DATED = {
    "room": "seen_at",
    "progress": "kept_at",
    "hall": "used_at",
    "owner": "opened_at",
    "mirror": "used_at",
}
"""The column with the last use of each table's rows, some time after which they expire."""
FOR_PROGRAMS = re.compile(r"flags of |advice|route /(export/|metrics|healthz)|command (?!.*CORPUS)")
"""The names of the checks that read nothing that a person has stored."""


def read_json(path: Path) -> Any:
    return json.loads(path.read_text("utf-8"))


def renewals(columns: Iterable[tuple[str, str]]) -> list[str]:
    """Return the statements that keep a store's rows from expiring. `columns` has each with its table."""
    return [
        f"UPDATE {table} SET {column} = {1e10 if column == 'expires_at' else time.time()}"
        for table, column in columns
        if column in ("expires_at", DATED.get(table))
    ]


@dataclass(frozen=True)
class Corpus:
    """The things that one release stored, and what that release made of them."""

    folder: Path

    @property
    def name(self) -> str:
        """The release's commit."""
        return self.folder.name

    @cached_property
    def adds_a_format(self) -> bool:
        """False if the release's row in the table of releases has `none` as its new formats."""
        row = rf"^\|.*`{self.name}`.*\| none \|$"
        return not re.search(row, RELEASES_PAGE.read_text("utf-8"), re.MULTILINE)

    @cached_property
    def given(self) -> dict[str, Any]:
        """The cookies, links, calls and addresses to try."""
        return read_json(self.folder / "given.json")

    @cached_property
    def expected(self) -> dict[str, Any]:
        """The result of each check that needs no browser, by the check's name.

        Only the last release's promises to programs hold, so an older corpus just has to open."""
        paths = sorted(self.folder.glob("expected*.json"))
        results = {name: result for path in paths for name, result in read_json(path).items()}
        if self.folder.parent != HERE or self is NEWEST:
            return results
        return {
            name: {
                key: value
                for key, value in result.items()
                if key not in ("fields", "columns", "read", "search")
            }
            if name.startswith(("command ", "configuration "))
            else result
            for name, result in results.items()
            if not FOR_PROGRAMS.match(name)
        }

    @property
    def own_lessons(self) -> str:
        """The folder of lessons that somebody wrote with the release, or an empty text."""
        name = self.given.get("own lessons", "lessons")
        return str(self.folder / name) if name else ""

    @cached_property
    def expected_in_browser(self) -> dict[str, Any]:
        return read_json(self.folder / "browser" / "expected.json")

    @cached_property
    def lesson_files(self) -> list[Path]:
        return sorted(self.folder.glob("lessons/**/*.*"))

    def text(self, name: str) -> str:
        return (self.folder / name).read_text("utf-8")

    def copy_data(self, to: Path) -> Path:
        """Copy the data folder, and date its contents to now."""
        shutil.copytree(self.folder / "data", to)
        with closing(sqlite3.connect(to / "rooms.sqlite")) as database, database:
            columns = "SELECT each.name, part.name FROM sqlite_master each, pragma_table_info(each.name) part"
            for statement in renewals(database.execute(columns)):
                database.execute(statement)
        return to

    def load_dump(self, url: str) -> None:
        """Load the PostgreSQL store into an empty database, and date its contents to now."""
        import psycopg  # It's slow to import, and few checks need it.

        with psycopg.connect(url) as database:
            database.execute(self.text(DUMP_FILE))
            database.execute("SET search_path = public")
            columns = "SELECT table_name, column_name FROM information_schema.columns WHERE table_schema = %s"
            for statement in renewals(database.execute(columns, ["public"])):
                database.execute(statement)


@dataclass(frozen=True)
class Correction:
    """A result that a release got wrong."""

    release: str
    check: str
    now: dict[str, Any]
    """The right values, by the paths that the failing check reports."""
    reason: str
    """One sentence, which docs/corrections.md repeats."""


CORPORA = [Corpus(path.parent) for path in sorted(HERE.glob("*/given.json"))]
NEWEST = max(CORPORA, key=lambda each: read_json(each.folder / "browser/storage.json")["at_seconds"])
CORRECTIONS = [Correction(**each) for each in read_json(HERE / "corrected.json")]


def corrected(corpus: Corpus, check: str) -> dict[str, Any]:
    """Return the values that replace a check's frozen ones, by their paths."""
    own = [each for each in CORRECTIONS if (each.release, each.check) == (corpus.name, check)]
    return {path: value for each in own for path, value in each.now.items()}
