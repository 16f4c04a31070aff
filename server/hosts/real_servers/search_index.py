"""Real PostgreSQL with a search index that reads its log through logical decoding.

The index sends the commands of `pg_recvlogical --startpos`, which can't be used itself: it doesn't print the
positions that a consumer has to remember. It reads whenever somebody looks at it, so it needs no thread.
"""

from __future__ import annotations

import re
import struct
from contextlib import suppress

import psycopg
from psycopg import pq, sql

from server.hosts.real_servers.postgresql import PostgresqlCluster, Row
from server.hosts.real_servers.problems import NotInstalled, Rejected
from server.simulator.cluster import commands
from server.simulator.cluster.actor_profiles import INDEX
from server.simulator.cluster.commands import OPERATIONS, Command, refuse
from server.simulator.cluster.messages import NodeId

SLOT = "search"
CHANGE = re.compile(r"table public\.store: \w+: key\[text\]:'((?:[^']|'')*)'(?: value\[text\]:'(.*)')?")
"""A row as the plugin `test_decoding` prints it. A delete has no value."""
HEADER = struct.Struct("!cQQq")
"""The start of a message with data: its kind, its position, the end of the log, and the time."""
STATUS = struct.Struct("!cQQQq?")
"""A report of the positions that are written, flushed and applied, the time, and a request for an answer."""


class IndexedCluster(PostgresqlCluster):
    """The driver for a case with `search-index: log`."""

    others = (INDEX,)

    def find(self) -> str:
        """Find the plugin, too."""
        version, root = super().find(), self.programs.parent
        if not [*root.glob("lib*/test_decoding.*"), *root.glob("lib*/*/test_decoding.*")]:
            raise NotInstalled("A search index needs the plugin test_decoding, from PostgreSQL's contrib.")
        return version

    def start(self) -> None:
        """Start the servers, and give the index a slot on the primary."""
        super().start()
        self._rows: dict[str, str] = {}
        self._position = 0
        self._stream: tuple[NodeId, psycopg.Connection[Row]] | None = None
        self.cleanup.callback(self._disconnect)
        self._create_index_slot()

    @classmethod
    def check(cls, command: Command) -> None:
        """Accept the setting that chose this driver."""
        if command != commands.SetSetting("search-index", "log"):
            super().check(command)

    def execute(self, command: Command) -> None:
        """Carry out the commands about the index, too."""
        self.search_index()
        if not (self._is_cut_off or isinstance(command, (*OPERATIONS, commands.Cut, commands.Partition))):
            self._disconnect()  # A server that shuts down would wait for its report.
        match command:
            case commands.CreateSlot(node="index"):
                self._create_index_slot()
            case commands.DropSlot(node="index"):
                self._drop_index_slot()
            case commands.Rebuild(node="index"):
                self._rebuild_index()
            case _:
                super().execute(command)

    @property
    def _is_cut_off(self) -> bool:
        """True while its connection is open, but silent."""
        return self._stream is not None and not self.are_linked(self._stream[0], INDEX)

    def _shut_down(self, node: NodeId) -> None:
        self._disconnect()
        super()._shut_down(node)

    def search_index(self) -> tuple[dict[str, str], NodeId | None]:
        """Read what has arrived from the newest primary."""
        self._receive()
        leader = self.leader()
        if self._stream is not None and self._stream[0] != leader:
            self._disconnect()
        if self._stream is None and leader in self.running() and self.are_linked(leader, INDEX):
            with suppress(psycopg.OperationalError):
                self._connect(leader)
        return dict(self._rows), self._stream[0] if self._stream else None

    def _replication(self, node: NodeId) -> psycopg.Connection[Row]:
        return psycopg.connect(self._address(node), replication="database", autocommit=True)

    def _connect(self, node: NodeId) -> None:
        connection = self._replication(node)
        high, low = divmod(self._position, 2**32)
        answer = connection.pgconn.exec_(f"START_REPLICATION SLOT {SLOT} LOGICAL {high:X}/{low:X}".encode())
        if answer.status == pq.ExecStatus.COPY_BOTH:
            self._stream = node, connection
        else:
            connection.close()

    def _disconnect(self) -> None:
        if self._stream is not None:
            self._stream[1].close()
            self._stream = None

    def _receive(self) -> None:
        if self._stream is None or self._is_cut_off:
            return
        stream = self._stream[1].pgconn
        try:
            stream.consume_input()
            while (message := stream.get_copy_data(1))[0] > 0:
                self._take(bytes(message[1]))
            stream.put_copy_data(STATUS.pack(b"r", *[self._position] * 3, 0, False))
            stream.flush()
        except psycopg.OperationalError:
            self._disconnect()

    def _take(self, message: bytes) -> None:
        text = message[HEADER.size :].decode() if message.startswith(b"w") else ""
        if text.startswith("COMMIT"):
            self._position = HEADER.unpack_from(message)[1]
        elif change := CHANGE.fullmatch(text):
            key = change[1].replace("''", "'")
            if change[2] is None:
                self._rows.pop(key, None)
            else:
                self._rows[key] = change[2].replace("''", "'")

    def _create_index_slot(self) -> None:
        statement = "select pg_create_logical_replication_slot(%s, 'test_decoding')"
        try:
            self.query(self.one("leader", must_run=True), statement, SLOT)
        except Rejected as problem:
            refuse(f"PostgreSQL says: {problem}.")

    def _drop_index_slot(self) -> None:
        leader, slot = self.one("leader", must_run=True), "from pg_replication_slots where slot_name = %s"
        self.query(leader, f"select pg_terminate_backend(active_pid, 5000) {slot}", SLOT)
        self.query(leader, f"select pg_drop_replication_slot(slot_name) {slot}", SLOT)

    def _rebuild_index(self) -> None:
        """Make a new slot, and copy the rows from the snapshot at which it begins."""
        self._drop_index_slot()
        leader = self.one("leader")
        with self._replication(leader) as creator, self.connect(leader) as reader, reader.transaction():
            created = creator.execute(f"CREATE_REPLICATION_SLOT {SLOT} LOGICAL test_decoding").fetchall()
            reader.execute("set transaction isolation level repeatable read")
            reader.execute(sql.SQL("set transaction snapshot {}").format(created[0][2]))
            self._rows, self._position = dict(reader.execute("select key, value from store").fetchall()), 0
