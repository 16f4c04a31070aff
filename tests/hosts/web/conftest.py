"""A database for the tests that run on both SQLite and PostgreSQL."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from tests.support.stores import Shared, SharedPostgresql, SharedSqlite


@pytest.fixture(params=["SQLite", pytest.param("PostgreSQL", marks=pytest.mark.smoke)])
def shared(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Shared]:
    with ExitStack() as cleanup:
        if request.param == "SQLite":
            yield SharedSqlite(tmp_path / "data", cleanup)
        else:
            yield SharedPostgresql(request.getfixturevalue("database_url"), cleanup)
