"""A real PostgreSQL on loopback, for the store. Tests get one from the fixture `postgresql`."""

from __future__ import annotations

import itertools
import signal
import socket
from pathlib import Path
from typing import Any

import psycopg

from server.hosts.real_servers.postgresql import find_postgres
from server.hosts.real_servers.problems import wait_for
from server.hosts.real_servers.programs import program_version
from server.hosts.real_servers.scratch import Scratch

PASSWORD = "correct-horse"
INITDB = ("-U", "postgres", "-A", "trust", "-E", "UTF8", "--no-sync", "--wal-segsize=1")
ACCESS = "local all postgres trust\nhost all all 127.0.0.1/32 scram-sha-256\n"


class Postgresql:
    """A running server with a user `school`, who has no special rights. Raises `NotInstalled`.

    Its files and processes are removed when it's closed, or when this process dies. `is_durable` makes
    commits wait for the disk, as they do in production."""

    def __init__(self, *, is_durable: bool = False) -> None:
        self._program = find_postgres()
        self._numbers = itertools.count(1)
        self._is_durable = is_durable
        self.scratch = scratch = Scratch()
        with socket.create_server(("127.0.0.1", 0)) as free:
            self.port = free.getsockname()[1]
        name = f"store-{program_version(self._program)}"
        scratch.copy(scratch.template(name, repr(INITDB), self._create), "data")
        scratch.write("data/pg_hba.conf", ACCESS)
        self.start()
        self.administer(f"CREATE USER school PASSWORD '{PASSWORD}'")

    def _create(self, folder: Path) -> None:
        self.scratch.run([self._program.with_name("initdb"), "-D", folder, *INITDB])

    def __enter__(self) -> Postgresql:
        return self

    def __exit__(self, *_: object) -> None:
        self.scratch.close()

    def start(self) -> None:
        """Start the server, again on the same port, and wait until it answers."""
        settings = {
            "listen_addresses": "127.0.0.1", "port": self.port, "unix_socket_directories": self.scratch.root,
            "fsync": self._is_durable, "shared_buffers": "16MB", "dynamic_shared_memory_type": "mmap",
        }  # fmt: skip
        flags = [f"--{name}={value}" for name, value in settings.items()]
        self.process = self.scratch.spawn("postgres", [self._program, "-D", "data", *flags])
        """It can be paused, resumed and killed."""
        wait_for(self._answers, "PostgreSQL to start")

    def _answers(self) -> bool:
        assert self.process.is_running, self.process.last_words()
        try:
            return bool(self.administer("SELECT true"))
        except psycopg.OperationalError:
            return False

    def stop(self) -> None:
        """Shut the server down without waiting for its clients."""
        self.process.stop(signal.SIGINT)

    def administer(self, statement: str) -> list[tuple[Any, ...]]:
        """Run a statement as the superuser, and return its rows."""
        place = {"host": str(self.scratch.root), "port": self.port}
        with psycopg.connect(user="postgres", autocommit=True, **place) as connection:
            cursor = connection.execute(statement)
            return cursor.fetchall() if cursor.description else []

    def new_database(self) -> str:
        """Create an empty database that `school` owns, and return its URL."""
        name = f"rooms{next(self._numbers)}"
        self.administer(f"CREATE DATABASE {name} OWNER school")
        return f"postgresql://school:{PASSWORD}@127.0.0.1:{self.port}/{name}"
