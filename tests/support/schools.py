"""Two workers behind nginx, for tests."""

from __future__ import annotations

from typing import Any

import pytest

from server.hosts.real_servers.problems import NotInstalled, wait_for
from tests.bench.school import School


def open_school(postgresql: Any, **options: Any) -> School:
    """Return a school on a new database, to be entered. Skips the test if nginx isn't installed."""
    try:
        return School(postgresql.new_database(), **options)
    except NotInstalled as problem:
        pytest.skip(f"Not tested behind nginx. {problem}")


def bring_back(school: School, port: int, route: str) -> None:
    """Start a worker again, and wait until nginx sends it a routing key that's its own."""
    school.start(port)
    school.wait()
    wait_for(lambda: school.worker_of(route) == port, "nginx to use a worker again")
