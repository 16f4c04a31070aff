"""Schools on each kind of store."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from tests.support.homework import School
from tests.support.stores import SharedPostgresql, SharedSqlite


@pytest.fixture(params=["SQLite", pytest.param("PostgreSQL", marks=pytest.mark.slow)])
def stored(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[School]:
    with ExitStack() as cleanup:
        if request.param == "SQLite":
            yield School(SharedSqlite(tmp_path / "data", cleanup), tmp_path / "lessons")
        else:
            yield School(
                SharedPostgresql(request.getfixturevalue("database_url"), cleanup), tmp_path / "lessons"
            )


@pytest.fixture
def school(tmp_path: Path) -> Iterator[School]:
    with ExitStack() as cleanup:
        yield School(SharedSqlite(tmp_path / "data", cleanup), tmp_path / "lessons")
