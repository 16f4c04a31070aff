"""The store's database in PostgreSQL, which several workers can share. Implements `database.py`.

Each transaction is sent as one message, which PostgreSQL runs to its end by itself. So it takes one round
trip, a frozen worker holds no lock, and PgBouncer's transaction mode works: nothing is kept in a session.
"""

from __future__ import annotations

import _thread
import errno
import logging
import os
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Any, Self

import psycopg
from psycopg import errors
from psycopg.conninfo import conninfo_to_dict
from psycopg_pool import ConnectionPool, PoolTimeout

from server.hosts.web.stores import migrations
from server.hosts.web.stores.database import ROWS_PER_INSERT, Owner, Row, damaged
from server.teaching.rooms.storage import (
    FULL,
    NEWER,
    ROW_BYTES,
    UNREACHABLE,
    UNUSABLE,
    Displaced,
    Statement,
    StoreUnusable,
)

CONNECTIONS_MAX = 10
"""Connections of one worker."""
CONNECT_SECONDS = 2
"""How long a transaction waits for a connection, and a connection for each host."""
FIRST_CONNECTION_SECONDS = 60
"""How long a worker that starts waits for its pool, which may have to get past silent hosts."""
STATEMENT_SECONDS = 3.0
"""How long PostgreSQL lets a statement run, or wait for a lock."""
SILENCE_SECONDS = 5.0
"""How long a worker waits for PostgreSQL to say anything. A page waits for 8 s."""
MIGRATION_SECONDS = 600.0
"""Both limits, while the schema is upgraded or a data folder is copied."""
BAD_URL = (
    "That isn't a PostgreSQL URL. It takes the form postgresql://USER:PASSWORD@HOST:PORT/DATABASE, and "
    "characters such as @, / and % in a password must be percent-encoded."
)
_DISPLACED, _NEWER = "FL001", "FL002"
"""The SQLSTATEs of `begin_as`."""
_STOPPING = ("57P01", "57P02", "57P03")
"""The SQLSTATEs of a shutdown, of a crash, and of a server that takes no connections yet."""
_DAMAGED = ("XX001", "XX002")
"""The SQLSTATEs of a damaged table or index."""
_FOUNDATION = f"""
    CREATE TABLE schema_version (version INTEGER NOT NULL);
    INSERT INTO schema_version VALUES (0);
    CREATE FUNCTION begin_as(own_version INTEGER, own_name TEXT, own_epoch BIGINT) RETURNS void AS $$
    BEGIN
        IF own_version <> (SELECT version FROM schema_version) THEN
            RAISE 'a newer version of Follow the Leader has upgraded it. Upgrade this server too'
                USING ERRCODE = '{_NEWER}';
        END IF;
        IF own_name IS NOT NULL THEN
            PERFORM 1 FROM owner WHERE name = own_name AND epoch = own_epoch FOR UPDATE;
            IF NOT FOUND THEN
                RAISE 'another worker has taken over' USING ERRCODE = '{_DISPLACED}';
            END IF;
        END IF;
    END $$ LANGUAGE plpgsql;
"""
"""The function that every transaction begins with. Older workers call it too, so it never changes."""


class _Connection(psycopg.Connection[Row]):
    """A connection that gives up on a server that has frozen, which TCP would never notice."""

    silence_seconds = SILENCE_SECONDS

    def is_alive(self) -> bool:
        """Return False if PostgreSQL has closed this idle connection or is about to. Takes no round trip."""
        last_words: list[object] = []
        self.add_notice_handler(last_words.append)
        try:
            self.pgconn.consume_input()
            self.pgconn.is_busy()  # This parses what was read.
            return not last_words
        except psycopg.OperationalError:
            return False
        finally:
            self.remove_notice_handler(last_words.append)

    def wait(self, gen: Any, interval: float = 0.1, *more: Any, **options: Any) -> Any:
        def impatient() -> Any:
            # Counts the polls and not the clock: if this process was frozen, the answer may be waiting.
            polls, ready = 0, None
            while polls * interval < self.silence_seconds:
                try:
                    wanted = gen.send(ready)
                except StopIteration as end:
                    return end.value
                ready = yield wanted
                polls = 0 if ready else polls + 1
            raise psycopg.OperationalError("it doesn't answer")

        return super().wait(impatient(), interval, *more, **options)


class Postgresql:
    """The database at a URL, upgraded to the newest schema. Raises `StoreUnusable`."""

    def __init__(self, url: str) -> None:
        given = _read_url(url)
        self.place = f"the PostgreSQL database {given.get('dbname', '')}".strip()
        self.damage: str | None = None
        self._options: dict[str, Any] = {
            "connect_timeout": CONNECT_SECONDS, "fallback_application_name": "follow-the-leader", **given,
            "client_encoding": "UTF8", "autocommit": True, "prepare_threshold": None,
            "cursor_factory": psycopg.ClientCursor,
        }  # fmt: skip
        self._refusal: psycopg.Error | None = None
        """The reason why the newest attempt to connect failed, if it did."""
        # These would repeat what `StoreUnusable` says, for every attempt.
        logging.getLogger("psycopg.pool").setLevel(logging.CRITICAL)
        with self._guarded(), self._patient_connection() as connection:
            self._migrate(connection)
        self._pool = ConnectionPool(
            connection_class=self._pooled_class(), kwargs=self._options, min_size=1, max_size=CONNECTIONS_MAX,
            timeout=CONNECT_SECONDS, reconnect_timeout=1, open=True,
        )  # fmt: skip
        with self._guarded():
            self._pool.wait(FIRST_CONNECTION_SECONDS)

    # --- connections ---

    def _pooled_class(self) -> type[_Connection]:
        """Return a class of connections that note why they couldn't connect. The pool doesn't tell."""
        database = self

        class Pooled(_Connection):
            @classmethod
            def connect(cls, *arguments: Any, **options: Any) -> Self:
                try:
                    connection = super().connect(*arguments, **options)
                except psycopg.Error as problem:
                    database._refusal = problem
                    raise
                database._refusal = None
                return connection

        return Pooled

    def _patient_connection(self) -> _Connection:
        connection = _Connection.connect(**self._options)
        connection.silence_seconds = MIGRATION_SECONDS
        return connection

    def _take_connection(self) -> _Connection:
        """Take a connection from the pool, skipping those that a restart of PostgreSQL has closed."""
        while True:
            try:
                connection = self._pool.getconn()
            except PoolTimeout:
                raise self._refusal or psycopg.OperationalError("it doesn't answer") from None
            if connection.is_alive():
                return connection
            connection.close()
            self._pool.putconn(connection)

    @contextmanager
    def _guarded(self) -> Iterator[None]:
        """Turn PostgreSQL's errors into ours. Only their first line is used: the rest may quote a row."""
        try:
            yield
        except psycopg.Error as problem:
            state = problem.sqlstate
            if state == _DISPLACED:
                raise Displaced from None
            reason = _reason(problem)
            if state in _DAMAGED:
                self.damage = self.damage or reason
                raise damaged(self.place, reason) from None
            is_down = isinstance(problem, psycopg.OperationalError)
            cause = {_NEWER: NEWER, "53100": FULL}.get(state or "", UNREACHABLE if is_down else UNUSABLE)
            raise StoreUnusable(f"Can't save rooms in {self.place}: {reason}.", reason, cause) from None

    # --- the schema ---

    def _migrate(self, connection: _Connection) -> None:
        """Upgrade the schema, all at once or not at all. If workers try at once, all but one try again."""
        if (encoding := connection.info.parameter_status("server_encoding")) not in ("UTF8", "SQL_ASCII"):
            raise psycopg.DataError(f"its encoding is {encoding}. Create it with the encoding UTF8")
        newest = len(migrations.MIGRATIONS)
        while (schema := _schema(connection)) < newest:
            steps = (
                f"{_time_limit(MIGRATION_SECONDS)}; {'' if schema else _FOUNDATION}"
                f"LOCK TABLE schema_version; SELECT begin_as({schema}, NULL, NULL);"
                f"{migrations.for_postgresql(schema)} UPDATE schema_version SET version = {newest}"
            )
            try:
                connection.execute(steps)
            except psycopg.Error:
                if connection.broken or _schema(connection) == schema:
                    raise
        if schema > newest:
            raise psycopg.DataError(
                f"a newer version of Follow the Leader wrote it (schema {schema}), and nothing in it was "
                "changed. Upgrade this server"
            )

    # --- transactions ---

    def read(self, *statements: Statement) -> list[list[Row]]:
        return self._run("REPEATABLE READ, READ ONLY", statements, None)

    def write(self, *statements: Statement, fence: Owner | None = None) -> list[list[Row]]:
        return self._run("READ COMMITTED", statements, fence)

    def write_flushed(self, *statements: Statement) -> list[list[Row]]:
        """Write: PostgreSQL flushes every commit."""
        return self.write(*statements)

    def erase(self, *statements: Statement) -> list[list[Row]]:
        """Write: only PostgreSQL decides when a deleted row's bytes are overwritten."""
        return self.write(*statements)

    def scrub(self, table: str) -> None:
        """Do nothing, for the same reason."""

    def _run(self, mode: str, statements: Sequence[Statement], fence: Owner | None) -> list[list[Row]]:
        opening: list[Statement] = [
            (f"SET TRANSACTION ISOLATION LEVEL {mode}", ()),
            (_time_limit(STATEMENT_SECONDS), ()),
            ("SELECT begin_as(?, ?, ?)", [len(migrations.MIGRATIONS), *(fence or (None, None))]),
        ]
        with self._guarded():
            connection = self._take_connection()
        try:
            with self._guarded():
                cursor = psycopg.ClientCursor(connection)
                cursor.execute(";".join(_filled_in(cursor, [*opening, *statements])))
                results = [cursor.fetchall() if cursor.description else []]
                while cursor.nextset():
                    results.append(cursor.fetchall() if cursor.description else [])
                return results[len(opening) :]
        except StoreUnusable as problem:
            if connection.info.transaction_status != psycopg.pq.TransactionStatus.IDLE:
                problem.is_uncertain = True  # PostgreSQL may have committed, or may yet.
                connection.close()
                self._pool.drain()  # The others may be dead too, and each would take as long to show it.
            raise
        finally:
            self._pool.putconn(connection)

    def fill(self, tables: Mapping[str, Iterable[Row]]) -> None:
        """Insert the rows of whole tables, all or none. Raises `StoreUnusable` if a server has run here."""
        with self._guarded(), self._patient_connection() as connection, connection.transaction():
            connection.execute(_time_limit(MIGRATION_SECONDS))
            connection.execute("LOCK TABLE secret IN EXCLUSIVE MODE")  # A worker that starts has to wait.
            for table in tables:
                if connection.execute(f"SELECT 1 FROM {table} LIMIT 1").fetchall():
                    raise StoreUnusable(
                        f"Nothing was copied, because {self.place} is already in use. Create a new database, "
                        "and copy into it before you start a server on it."
                    )
            for table, rows in tables.items():
                with connection.cursor().copy(f"COPY {table} FROM STDIN") as copy:
                    for row in rows:
                        copy.write_row(row)

    def used_bytes(self) -> int:
        """Return the size of the rooms' rows. Their files don't shrink when rows are deleted."""
        sums = (
            (f"SELECT coalesce(sum({ROW_BYTES} + octet_length({column})), 0) FROM {table}", ())
            for table, column in (("room", "start"), ("command", "text"))
        )
        return sum(int(rows[0][0]) for rows in self.read(*sums))

    def maintain(self) -> None:
        """Do nothing: only a write can tell."""

    def in_background(self, work: Callable[[], None]) -> None:
        """Run work in a thread of its own."""
        _thread.start_new_thread(work, ())  # `Thread.start` would wait for it, with the rooms locked.

    def close(self) -> None:
        """Close the connections. The database can't be used afterwards."""
        self._pool.close(timeout=0)


def _read_url(url: str) -> dict[str, Any]:
    """Return the options in a URL. Raises `StoreUnusable`, and never quotes it: it may have a password."""
    try:
        given = conninfo_to_dict(url) if url.startswith(("postgresql://", "postgres://")) else None
    except (psycopg.Error, UnicodeError):
        given = None
    # With a bare @ or / in the password, its parts end up in the other options, which errors quote.
    if given is None or "@" in f"{given.get('host')} {given.get('dbname')}":
        raise StoreUnusable(BAD_URL)
    if str(given.get("port", "")).strip("0123456789,"):
        raise StoreUnusable(BAD_URL)
    return given


def _reason(problem: psycopg.Error) -> str:
    """Return the cause of an error. For a stopped server, libpq only quotes the operating system."""
    line = problem.diag.message_primary or str(problem).partition("\n")[0]
    attempt, _, reason = line.rpartition("failed: ")
    reason = reason.removeprefix("FATAL:").strip().rstrip(".")
    if reason in (os.strerror(errno.ENOENT), os.strerror(errno.ECONNREFUSED)):
        place = attempt.rpartition("connection to server ")[2].strip() or "at that address"
        return f"PostgreSQL isn't running, or isn't listening {place}"
    if problem.sqlstate in _STOPPING:
        return f"PostgreSQL is stopping or restarting ({reason})"
    return reason


def _time_limit(seconds: float) -> str:
    """Return the statement that limits each later one of its transaction."""
    return f"SET LOCAL statement_timeout = {seconds * 1000:.0f}"


def _schema(connection: _Connection) -> int:
    """Return the number of migrations that a database has had."""
    try:
        return int(connection.execute("SELECT version FROM schema_version").fetchall()[0][0])
    except errors.UndefinedTable:
        return 0


def _filled_in(cursor: psycopg.ClientCursor[Row], statements: Sequence[Statement]) -> Iterator[str]:
    """Yield each statement with its values, quoted by psycopg."""
    for text, values in statements:
        yield cursor.mogrify(text.replace("?", "%s"), values) if values else text
        if len(values) >= ROWS_PER_INSERT:
            time.sleep(0)  # The longest room takes 0.2 s to quote, so let others have a turn.
