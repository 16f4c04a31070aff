"""Opens the store that the command line asks for."""

from __future__ import annotations

import os
from pathlib import Path
from typing import TYPE_CHECKING

from server import paths
from server.hosts.web.stores.store import Store
from server.teaching.rooms.storage import StoreUnusable

if TYPE_CHECKING:
    from server.hosts.web.stores.postgresql import Postgresql


def database_url(data: str | None, url: str | None) -> str | None:
    """Return the URL of the PostgreSQL to use, or None for a data folder. A flag overrides the variable."""
    return url if url is not None or data is not None else os.environ.get(paths.DATABASE) or None


def open_store(data: str | None, url: str | None) -> Store:
    """Return the store at a URL, or else in a data folder. Raises `StoreUnusable`."""
    if url is not None:
        store = Store(None, connect(url))
    else:
        check_folder(data or "")
        store = Store(None if data == paths.MEMORY else Path(data or paths.data_folder()).absolute())
    store.secret()  # The first write, so that a store that takes none is refused here.
    return store


def check_folder(data: str) -> None:
    """Raise `StoreUnusable` if a folder's name is a URL. Later messages would show its password."""
    if data.startswith(("postgresql:", "postgres:")):
        raise StoreUnusable("That's a database's URL, not a data folder. Put --database in front of it.")


def connect(url: str) -> Postgresql:
    """Return the database at a URL. Raises `StoreUnusable`."""
    # psycopg reads this when it's imported. Its default would stop all of eventlet's threads while it waits.
    os.environ["PSYCOPG_WAIT_FUNC"] = "wait_selector"
    try:
        from server.hosts.web.stores.postgresql import Postgresql
    except ImportError as problem:
        raise StoreUnusable(paths.missing_library(problem.name or "psycopg", "database")) from None
    return Postgresql(url)
