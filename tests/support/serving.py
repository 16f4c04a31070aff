"""Start the real server in its own process, for tests that need one."""

from __future__ import annotations

import os
import re
import signal
import subprocess
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from resource import RLIMIT_NOFILE, setrlimit
from threading import Thread
from types import TracebackType

ROOT = Path(__file__).resolve().parents[2]
PATIENCE_SECONDS = 30.0
"""Time limit for the server to stop, generous enough for a busy machine."""
PATCHED = """
from dataclasses import replace
from server import __main__ as program
from server.hosts.web import serve

def patch_and_answer(listener, app, is_stored, answer=serve._answer_until_stopped):
    exec({code!r}, dict(app=app, rooms=app.extensions["sockets"].rooms, replace=replace))
    return answer(listener, app, is_stored)

serve._answer_until_stopped = patch_and_answer
program.main()
"""


def patched(code: str) -> tuple[str, str]:
    """Return a `program` for a server that runs this code first. It can use `app`, `rooms` and `replace`."""
    return "-c", PATCHED.format(code=code)


def build_wheel(folder: Path) -> Path:
    """Build a wheel the way `pip install .` does, with the build tools already installed."""
    command = [sys.executable, "-m", "pip", "wheel", "--quiet", "--no-deps", "--no-build-isolation"]
    subprocess.run([*command, "--wheel-dir", str(folder), str(ROOT)], check=True, timeout=300)
    (wheel,) = folder.glob("*.whl")
    return wheel


class Server:
    """A running `python -m server serve`, on a free port by default.

    `files` limits how many files it can have open. Leaving the context stops the server and checks that it
    exited with 0 and reported no errors."""

    def __init__(
        self,
        data: str | Path | None = ":memory:",
        env: Mapping[str, str] | None = None,
        cwd: Path = ROOT,
        port: int = 0,
        *,
        python: Sequence[str] = (sys.executable,),
        program: Sequence[str] = ("-m", "server"),
        flags: Sequence[str] = (),
        files: int | None = None,
        database: str | None = None,
    ) -> None:
        store = ["--database", database] if database else [] if data is None else ["--data", str(data)]
        self.url = self.greeting = ""
        self.errors: list[str] = []
        """Lines that the server wrote to stderr; empty if all went well."""
        self._process = subprocess.Popen(
            [*python, *program, "serve", "--port", str(port), *store, *flags],
            cwd=cwd,
            env={**os.environ, **(env or {})},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
            preexec_fn=None if files is None else lambda: setrlimit(RLIMIT_NOFILE, (files, files)),
        )
        assert self._process.stderr is not None
        self._reader = Thread(target=lambda: self.errors.extend(self._process.stderr or ()), daemon=True)
        self._reader.start()

    def __enter__(self) -> Server:
        assert self._process.stdout is not None
        line = self._process.stdout.readline()
        found = re.search(r"http://\S+", line)
        if found is None:
            self.end()
            raise RuntimeError(f"The server did not start: {line}{''.join(self.errors)}")
        self.url, self.greeting = found[0], line + self.says()
        return self

    def __exit__(
        self, kind: type[BaseException] | None, problem: BaseException | None, trace: TracebackType | None
    ) -> None:
        code = self.end()
        if kind is None:
            assert self.errors == [], "".join(self.errors)
            assert code == 0

    def says(self) -> str:
        """Return the next line that the server prints."""
        assert self._process.stdout is not None
        return self._process.stdout.readline()

    def send(self, how: signal.Signals) -> None:
        """Send the server a signal, and don't wait."""
        self._process.send_signal(how)

    def end(self, how: signal.Signals = signal.SIGTERM) -> int:
        """Stop the server, wait for it to exit and return its exit code."""
        if self._process.poll() is None:
            self._process.send_signal(how)
        try:
            code = self._process.wait(PATIENCE_SECONDS)
        except subprocess.TimeoutExpired:
            self._process.kill()
            code = self._process.wait()
        self._reader.join(PATIENCE_SECONDS)
        for stream in (self._process.stdout, self._process.stderr):
            if stream is not None:
                stream.close()
        return code
