"""One database for several workers, in SQLite or PostgreSQL, and the ways in which it can fail."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

from server.hosts.web.stores import migrations
from server.hosts.web.stores.store import Store
from server.runs.run.branches import TimedCommand
from server.teaching.rooms.storage import StoredRoom

TABLES = ("secret", "room", "branch", "command", "progress", "hall", "answer", "owner", "homework", "student")


class SharedSqlite:
    """A data folder. It's locked for one process, so all of its workers get the same `Store`."""

    def __init__(self, folder: Path, cleanup: ExitStack) -> None:
        self._store = Store(folder)
        self._connection: Any = self._store.database.connection
        cleanup.callback(self._store.close)

    def open(self) -> Store:
        return self._store

    def sql(self, statement: str) -> list[tuple[Any, ...]]:
        return self._connection.execute(statement).fetchall()

    @contextmanager
    def failing(self, how: str) -> Iterator[None]:
        """Make the database `full`, `newer` or `read-only` for a while."""
        name, value = {
            "full": ("max_page_count", self.sql("PRAGMA page_count")[0][0]),
            "newer": ("user_version", len(migrations.MIGRATIONS) + 1),
            "read-only": ("query_only", 1),
        }[how]
        ((before,),) = self.sql(f"PRAGMA {name}")
        self.sql(f"PRAGMA {name} = {value}")
        yield
        self.sql(f"PRAGMA {name} = {before}")


class SharedPostgresql:
    """A database in a real PostgreSQL, which starts empty. Each worker has its own connections."""

    def __init__(self, url: str, cleanup: ExitStack) -> None:
        import psycopg

        self.url, self._cleanup = url, cleanup
        self._connection = cleanup.enter_context(psycopg.connect(url, autocommit=True))
        self.sql("DROP SCHEMA IF EXISTS school CASCADE; CREATE SCHEMA school")

    def open(self) -> Store:
        from server.hosts.web.stores.postgresql import Postgresql

        store = Store(None, Postgresql(self.url))
        self._cleanup.callback(store.close)
        return store

    def sql(self, statement: str) -> list[tuple[Any, ...]]:
        cursor = self._connection.execute(statement)
        return cursor.fetchall() if cursor.description else []

    @contextmanager
    def failing(self, how: str) -> Iterator[None]:
        """Make the database `full`, `newer` or `read-only` for a while. A trigger raises the real errors."""
        if how == "newer":
            self.sql("UPDATE schema_version SET version = version + 1")
            yield
            self.sql("UPDATE schema_version SET version = version - 1")
            return
        error = {"full": "disk_full", "read-only": "read_only_sql_transaction"}[how]
        # The triggers stay and only their function changes. Dropping them locks every table at once, which
        # can deadlock with a worker that reads two.
        function = "CREATE OR REPLACE FUNCTION fail() RETURNS trigger AS $$ BEGIN {}; END $$ LANGUAGE plpgsql"
        self.sql(function.format("RETURN NEW"))
        for table in TABLES:
            trigger = f"CREATE OR REPLACE TRIGGER fail BEFORE INSERT OR UPDATE ON {table}"
            self.sql(f"{trigger} EXECUTE FUNCTION fail()")
        self.sql(function.format(f"RAISE 'it is {how}' USING ERRCODE = '{error}', DETAIL = 'a private row'"))
        yield
        self.sql(function.format("RETURN NEW"))

    @contextmanager
    def blocking(self, name: str) -> Iterator[None]:
        """Make every write to one room or hall wait."""
        with self._connection.transaction():
            self._connection.execute("SELECT 1 FROM owner WHERE name LIKE %s FOR UPDATE", [name])
            yield

    def is_anybody_blocked(self) -> bool:
        return bool(self.sql("SELECT 1 FROM pg_locks WHERE NOT granted"))


Shared = SharedSqlite | SharedPostgresql


def put_room(store: Store, room: StoredRoom) -> None:
    """Store a whole room without holding its lease."""
    store.database.write(*store.whole_change(room))


def put_command(store: Store, key: str, branch: int, position: int, command: TimedCommand) -> None:
    """Store the `position`-th command of a branch without holding the room's lease."""
    store.database.write(*store.command_change(key, branch, position, command))
