"""Shared fixtures and fakes: a predictable run, and clocks that the tests control."""

from __future__ import annotations

import gc
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

import flask
import hypothesis
import jinja2
import pytest

from server import paths
from server.hosts.real_servers.problems import NotInstalled
from server.hosts.web import static_files
from server.hosts.web.stores.store import Store
from server.teaching.lessons.library import Library
from server.teaching.rooms.limits import RoomLimits
from server.teaching.rooms.registry import Rooms
from tests.support.rooms import FakeCatalogue, FakeClock, FakeTimer, Harness, MakeHarness

pytest.register_assert_rewrite("tests.support.browser.journeys")

# No deadline: a slow machine mustn't fail a property test. Failures print a blob to reproduce them.
hypothesis.settings.register_profile("night", deadline=None, print_blob=True, max_examples=100)
hypothesis.settings.register_profile("day", hypothesis.settings.get_profile("night"), max_examples=25)
hypothesis.settings.load_profile("day")

# Runs make millions of small objects, which Python's default thresholds would scan again and again.
gc.set_threshold(200_000, 5, 5)


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add this project's own pytest options."""
    parser.addoption("--rewrite", action="store_true", help="put what scenes tell today on record")
    parser.addoption("--slow-browser", type=float, metavar="TIMES", help="slow down the browser's pages")
    parser.addoption("--late", type=float, metavar="MS", help="wait after each action in the browser")


def pytest_configure(config: pytest.Config) -> None:
    """Let all libraries share the files that we ship: no test changes them, and reading them takes 2 s."""
    read_once, shipped = Library._once, paths.folder("lessons")
    shared: dict[Path, Any] = {}

    def read_shared(library: Library, path: Path, read: Any) -> Any:
        if not path.is_relative_to(shipped):
            return read_once(library, path, read)
        if path not in shared:
            shared[path] = read_once(library, path, read)
        return shared[path]

    patch = pytest.MonkeyPatch()
    patch.setattr(Library, "_once", read_shared)
    config.add_cleanup(patch.undo)


def pytest_collection_finish() -> None:
    """Hide the modules, lessons and tests from the garbage collector: they stay until the end."""
    gc.freeze()


@pytest.fixture(scope="session", autouse=True)
def compile_templates_once(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """Let all apps share their compiled templates. Jinja notices if a template has changed."""
    templates = jinja2.FileSystemBytecodeCache(str(tmp_path_factory.mktemp("templates")))
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(flask.Flask, "jinja_options", {"bytecode_cache": templates})
        yield


@pytest.fixture(scope="session", autouse=True)
def read_static_files_once() -> Iterator[None]:
    """Let all apps share the bundle and the version of a static folder. It notices if a file has changed."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(static_files, "StaticFiles", cache(static_files.StaticFiles))
        yield


@pytest.fixture(scope="session")
def postgresql() -> Iterator[Any]:
    """Return a running `Postgresql`, or skip the test. Each test takes a `new_database` of its own."""
    from tests.bench.postgres import Postgresql  # Importing psycopg is slow, and few tests need it.

    try:
        server = Postgresql()
    except NotInstalled as problem:
        pytest.skip(f"Not tested on PostgreSQL. {problem}")
    with server:
        yield server


@pytest.fixture(scope="session")
def database_url(postgresql: Any) -> str:
    """Return the URL of a database that tests share. `SharedPostgresql` empties it."""
    return str(postgresql.new_database())


@pytest.fixture
def make_harness() -> MakeHarness:
    """Return a function that builds rooms over fake runs, with a new store unless one is given.

    Work takes no time in these rooms unless a timer is given."""

    def make(
        store: Store | None = None,
        clock: FakeClock | None = None,
        timer: FakeTimer | None = None,
        **limits: Any,
    ) -> Harness:
        clock = clock or FakeClock()
        rooms = Rooms(FakeCatalogue(), store or Store(None), clock, RoomLimits(**limits), timer=timer)
        return Harness(rooms, clock)

    return make


@pytest.fixture
def harness(make_harness: MakeHarness) -> Harness:
    """Return rooms with the default limits."""
    return make_harness()
