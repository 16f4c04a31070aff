"""Run one version of the code on a corpus, in processes of its own."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager
from functools import cached_property
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Literal

from tests.released import library
from tests.released.client import PATIENCE_SECONDS, Client, Refused
from tests.released.corpus import CORPORA, NEWEST, Corpus, read_json
from tests.released.engine import RECORDS_FILE, Engine, EngineClient
from tests.support.serving import ROOT, Server

Store = Literal["folder", "postgresql", "site"]
LAZY_SERVER = """\
from server.__main__ import main
from server.teaching.lessons.library import Library
create = Library.__init__
Library.__init__ = lambda self, folders, is_lazy=True: create(self, folders, is_lazy=True)
main()
"""
"""With `--lessons`, a server first reads every lesson. That takes longer than an older corpus's checks."""
IN_TURN = """\
import json, sys
from server.__main__ import main
for words in json.loads(sys.argv[1]):
    main(words)
    print(end="\\0")
"""


class Program(ExitStack):
    """The code in a checkout, with a corpus to work on. Leaving the context stops its server."""

    def __init__(self, corpus: Corpus, checkout: Path = ROOT) -> None:
        super().__init__()
        self.corpus, self.checkout = corpus, checkout
        self.scratch = Path(self.enter_context(TemporaryDirectory()))
        self._finished: dict[tuple[str, ...], tuple[int, str]] = {}

    @cached_property
    def url(self) -> str:
        """The address of a server with a copy of the corpus's data. It starts when it's first needed."""
        return self.enter_context(self.serve(self.corpus.copy_data(self.scratch / "data"))).url.rstrip("/")

    @cached_property
    def url_on_postgresql(self) -> str:
        """The address of a server with the corpus's PostgreSQL store. Raises `NotInstalled`."""
        from tests.bench.postgres import Postgresql  # Importing psycopg is slow, and few checks need it.

        database = self.enter_context(Postgresql()).new_database()
        self.corpus.load_dump(database)
        return self.enter_context(self.serve(database=database)).url

    @cached_property
    def engine(self) -> Engine:
        """The engine of a site of plain files, with the corpus's records, a minute after their last use."""
        stored = read_json(self.corpus.folder / RECORDS_FILE)
        at_seconds = stored.pop("at_seconds") + 60
        return self.enter_context(Engine(self.checkout, self.corpus.folder / "lessons", stored, at_seconds))

    @cached_property
    def library(self) -> library.Documents:
        """The checkout's lessons and design cases, with the corpus's own."""
        own = self.corpus.own_lessons
        # The tests share our own lessons once they're read, and a new process would take seconds for that.
        text = library.read(own) if self.checkout == ROOT else self.python(library.__file__, own)[1]
        return library.Documents(*json.loads(text))

    def serve(self, data: Path | None = None, database: str | None = None) -> Server:
        """Start a server with the corpus's own lessons."""
        flags = ["--lessons", self.corpus.own_lessons] if self.corpus.own_lessons else []
        is_older = self.corpus in CORPORA and self.corpus is not NEWEST
        program = ("-c", LAZY_SERVER) if is_older else ("-m", "server")
        return Server(data, cwd=self.checkout, program=program, flags=flags, database=database)

    def visitor(self, store: Store, cookie: str | None) -> Client:
        """Return somebody who comes back to one of the corpus's stores."""
        if store == "site":
            return EngineClient(self.engine)
        return Client(self.url_on_postgresql if store == "postgresql" else self.url, cookie)

    @cached_property
    def reader(self) -> Client:
        """A visitor for pages that are the same for everyone."""
        return Client(self.url)

    def python(self, *arguments: str) -> tuple[int, str]:
        """Run Python once with these arguments, and return its exit code and output.

        Raises `Refused` if it prints nothing."""
        if arguments not in self._finished:
            done = subprocess.run(
                [sys.executable, *arguments],
                cwd=self.checkout,
                env={**os.environ, "PYTHONUTF8": "1", "NO_COLOR": "1"},
                capture_output=True,
                encoding="utf-8",
                timeout=PATIENCE_SECONDS,
                check=False,
            )
            if not done.stdout.strip():
                raise Refused(f"It exited with {done.returncode}: {done.stderr.strip()[-300:]}")
            self._finished[arguments] = done.returncode, done.stdout
        return self._finished[arguments]

    def call(self, line: str) -> tuple[int, str]:
        """Run a subcommand. In its line, CORPUS and SCRATCH stand for those folders."""
        return self.python("-m", "server", *self._words(line))

    def outputs(self, lines: Iterable[str]) -> list[str]:
        """Return what each of these subcommands prints. One process runs them all, to import only once."""
        _, text = self.python("-c", IN_TURN, json.dumps([*map(self._words, lines)]))
        return text.split("\0")[:-1]

    def _words(self, line: str) -> list[str]:
        folder, scratch = str(self.corpus.folder), str(self.scratch)
        return [word.replace("CORPUS", folder).replace("SCRATCH", scratch) for word in line.split()]


Programs = dict[str, Program]


@contextmanager
def programs_of_today() -> Iterator[Programs]:
    """Return this checkout's code with each corpus, by the release's name. Only used ones start a server."""
    with ExitStack() as stack:
        yield {each.name: stack.enter_context(Program(each)) for each in CORPORA}
