"""The store's schema, as the migrations that lead to it.

A change is a new migration at the end; the existing ones never change. None may drop what people stored.
Each is written for SQLite, and must also run on PostgreSQL once `for_postgresql` has renamed its types.
"""

from __future__ import annotations

import re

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
    # 5: the epoch of each room and hall, by its key or code. Workers that start at once share one secret.
    """
    CREATE TABLE owner (name TEXT PRIMARY KEY, epoch INTEGER NOT NULL, opened_at REAL NOT NULL) WITHOUT ROWID;
    CREATE UNIQUE INDEX one_secret ON secret ((value IS NULL));
    """,
    # 6: homework, the versions of its items, and its students' steps and first answers.
    """
    CREATE TABLE homework (
        code TEXT PRIMARY KEY,
        secret TEXT NOT NULL,
        title TEXT NOT NULL,
        items TEXT NOT NULL,
        asks_names INTEGER NOT NULL,
        has_check INTEGER NOT NULL,
        is_closed INTEGER NOT NULL,
        expires_at REAL NOT NULL,
        joined INTEGER NOT NULL
    );
    CREATE TABLE item_version (
        homework TEXT NOT NULL REFERENCES homework (code) ON DELETE CASCADE,
        revision TEXT NOT NULL,
        document TEXT NOT NULL,
        position INTEGER NOT NULL,
        PRIMARY KEY (homework, revision)
    );
    CREATE TABLE student (
        homework TEXT NOT NULL REFERENCES homework (code) ON DELETE CASCADE,
        number INTEGER NOT NULL,
        key TEXT NOT NULL UNIQUE,
        name TEXT NOT NULL,
        worked_at REAL NOT NULL,
        PRIMARY KEY (homework, number)
    );
    CREATE TABLE student_steps (
        homework TEXT NOT NULL,
        student INTEGER NOT NULL,
        item TEXT NOT NULL,
        steps TEXT NOT NULL,
        PRIMARY KEY (homework, student, item),
        FOREIGN KEY (homework, student) REFERENCES student (homework, number) ON DELETE CASCADE
    ) WITHOUT ROWID;
    CREATE TABLE student_answer (
        homework TEXT NOT NULL,
        student INTEGER NOT NULL,
        item TEXT NOT NULL,
        question TEXT NOT NULL,
        revision TEXT NOT NULL,
        answer TEXT NOT NULL,
        is_final INTEGER NOT NULL,
        PRIMARY KEY (homework, student, item, question),
        FOREIGN KEY (homework, student) REFERENCES student (homework, number) ON DELETE CASCADE
    ) WITHOUT ROWID;
    """,
    # 7: a homework can change and has due times, and a personal code can be replaced.
    """
    ALTER TABLE homework ADD COLUMN due TEXT NOT NULL DEFAULT '{}';
    ALTER TABLE homework ADD COLUMN edition INTEGER NOT NULL DEFAULT 0;
    ALTER TABLE student ADD COLUMN replaced_keys TEXT NOT NULL DEFAULT '';
    ALTER TABLE student_steps ADD COLUMN done_at REAL NOT NULL DEFAULT 0;
    """,
    # 8: a teacher labels the field for a student's name, and chooses among records that share one.
    """
    ALTER TABLE homework ADD COLUMN name_label TEXT NOT NULL DEFAULT '';
    ALTER TABLE student ADD COLUMN choice INTEGER NOT NULL DEFAULT 0;
    """,
    # 9: a copy of each browser's drafts, lab code and progress. A student's record has its own expiry, and
    # can stand apart from others of its name. Runs and halls that people used are kept for longer. In a
    # hall's state, a vote without hands or a second round has `"rounds": [[]]`.
    """
    CREATE TABLE mirror (
        visitor TEXT PRIMARY KEY,
        used_at REAL NOT NULL,
        size INTEGER NOT NULL,
        versions TEXT NOT NULL,
        records TEXT NOT NULL
    );
    CREATE INDEX mirror_by_use ON mirror (used_at, size);
    ALTER TABLE student ADD COLUMN expires_at REAL NOT NULL DEFAULT 0;
    UPDATE student SET expires_at = (SELECT expires_at FROM homework WHERE code = student.homework);
    ALTER TABLE student ADD COLUMN is_apart INTEGER NOT NULL DEFAULT 0;
    ALTER TABLE room ADD COLUMN kept_bytes INTEGER NOT NULL DEFAULT 0;
    CREATE INDEX room_by_use ON room (kept_bytes, seen_at);
    ALTER TABLE hall ADD COLUMN has_counts INTEGER NOT NULL DEFAULT 0;
    UPDATE hall SET has_counts = 1 WHERE code IN (SELECT hall FROM answer)
        OR replace(state, '"rounds": [[]]', '') LIKE '%"rounds": [%';
    DROP INDEX hall_by_use;
    CREATE INDEX hall_by_use ON hall (has_counts, used_at, code);
    """,
)
_IN_POSTGRESQL = {
    "INTEGER": "BIGINT",
    "REAL": "DOUBLE PRECISION",
    "BLOB": "BYTEA",
    "WITHOUT ROWID": "",
    "UPDATE room SET start = json_set.*": "",  # No PostgreSQL database had rooms at that schema.
}
_DROPPED_COLUMNS = """ALTER TABLE room DROP COLUMN events;
    ALTER TABLE room DROP COLUMN now_us;"""
_REBUILT_ROOM = """
    CREATE TABLE narrower (
        key TEXT PRIMARY KEY,
        start TEXT NOT NULL,
        speed REAL NOT NULL,
        playing INTEGER NOT NULL,
        seen_at REAL NOT NULL
    ) WITHOUT ROWID;
    INSERT INTO narrower SELECT key, start, speed, playing, seen_at FROM room;
    DROP TABLE room;
    ALTER TABLE narrower RENAME TO room;
"""


def for_sqlite(schema: int) -> str:
    """Return the migrations that follow a schema. SQLite 3.34 can't drop a column, so a table is rebuilt."""
    return "".join(MIGRATIONS[schema:]).replace(_DROPPED_COLUMNS, _REBUILT_ROOM)


def for_postgresql(schema: int) -> str:
    """Return the migrations that follow a schema, in PostgreSQL's words."""
    text = "".join(MIGRATIONS[schema:])
    for pattern, words in _IN_POSTGRESQL.items():
        text = re.sub(rf"\b{pattern}", words, text)
    return text
