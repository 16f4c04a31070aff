"""The store's schema, as the migrations that lead to it.

A change is a new migration at the end; the existing ones never change. None may drop what people stored.
"""

from __future__ import annotations

import sqlite3

MIGRATIONS = (
    # 1: rooms and their commands.
    """
    CREATE TABLE secret (value BLOB NOT NULL);
    CREATE TABLE room (
        key TEXT PRIMARY KEY,
        start TEXT NOT NULL,
        speed REAL NOT NULL,
        playing INTEGER NOT NULL,
        events INTEGER NOT NULL,
        now_us INTEGER NOT NULL,
        seen_at REAL NOT NULL
    ) WITHOUT ROWID;
    CREATE TABLE command (
        room TEXT NOT NULL REFERENCES room (key) ON DELETE CASCADE,
        position INTEGER NOT NULL,
        at_us INTEGER NOT NULL,
        text TEXT NOT NULL,
        PRIMARY KEY (room, position)
    ) WITHOUT ROWID;
    """,
    # 2: branches. A room's run becomes its first branch.
    """
    CREATE TABLE branch (
        room TEXT NOT NULL REFERENCES room (key) ON DELETE CASCADE,
        number INTEGER NOT NULL,
        name TEXT NOT NULL,
        parent INTEGER,
        at_us INTEGER NOT NULL,
        events INTEGER NOT NULL,
        now_us INTEGER NOT NULL,
        PRIMARY KEY (room, number)
    ) WITHOUT ROWID;
    INSERT INTO branch SELECT key, 1, 'main', NULL, 0, events, now_us FROM room;
    ALTER TABLE room DROP COLUMN events;
    ALTER TABLE room DROP COLUMN now_us;
    ALTER TABLE room ADD COLUMN branch INTEGER NOT NULL DEFAULT 1;
    ALTER TABLE command RENAME TO unbranched;
    CREATE TABLE command (
        room TEXT NOT NULL REFERENCES room (key) ON DELETE CASCADE,
        branch INTEGER NOT NULL,
        position INTEGER NOT NULL,
        at_us INTEGER NOT NULL,
        text TEXT NOT NULL,
        PRIMARY KEY (room, branch, position)
    ) WITHOUT ROWID;
    INSERT INTO command SELECT room, 1, position, at_us, text FROM unbranched;
    DROP TABLE unbranched;
    """,
    # 3: each room names the version of its defaults. Some files of schema 2 have no table of progress yet.
    """
    UPDATE room SET start = json_set(start, '$.version', 1) WHERE json_valid(start);
    CREATE TABLE IF NOT EXISTS progress (
        code TEXT PRIMARY KEY, kept_at REAL NOT NULL, document TEXT NOT NULL
    );
    """,
    # 4: lectures being given, and the answers of their phones.
    """
    CREATE TABLE hall (
        code TEXT PRIMARY KEY,
        speaker TEXT NOT NULL,
        source TEXT NOT NULL,
        running_order TEXT NOT NULL,
        state TEXT NOT NULL,
        is_ended INTEGER NOT NULL,
        used_at REAL NOT NULL
    );
    CREATE INDEX hall_of_speaker ON hall (speaker, source);
    CREATE INDEX hall_by_use ON hall (used_at);
    CREATE TABLE answer (
        hall TEXT NOT NULL REFERENCES hall (code) ON DELETE CASCADE,
        vote INTEGER NOT NULL,
        round INTEGER NOT NULL,
        phone TEXT NOT NULL,
        option INTEGER NOT NULL,
        PRIMARY KEY (hall, vote, round, phone)
    ) WITHOUT ROWID;
    """,
)


def migrate(database: sqlite3.Connection) -> None:
    """Bring a database to the newest schema, all at once or not at all. Raises `sqlite3.Error`.

    Foreign keys must be off, or rebuilding a table would delete the rows that refer to it."""
    (schema,) = database.execute("PRAGMA user_version").fetchone()
    if schema > len(MIGRATIONS):
        raise sqlite3.DatabaseError(
            f"a newer version of Follow the Leader wrote this folder (schema {schema}), and nothing in it "
            "was changed. Upgrade, or use --data DIR to give this server its own folder"
        )
    if schema < len(MIGRATIONS):
        steps = "".join(MIGRATIONS[schema:])
        with database:  # Rolls back if a step fails.
            database.executescript(f"BEGIN; {steps} PRAGMA user_version = {len(MIGRATIONS)}; COMMIT;")
