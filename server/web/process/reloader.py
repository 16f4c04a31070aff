"""`serve --dev`: restarts the server when its code changes."""

from __future__ import annotations

import argparse
import signal
import subprocess
from pathlib import Path
from time import sleep

import server
from server import paths

WATCH_SECONDS = 0.3
"""How often `--dev` looks for changed files."""
WATCHED = (".py", ".html", ".toml")


def serve_while_editing(flags: argparse.Namespace) -> int:
    """Run the server in a child process that's restarted when a Python file, a template or a preset changes.

    Rooms are saved and restored, so open pages continue where they were. Styles, scripts and lessons need no
    restart. If the new code can't start, its error is printed and the next change starts it again."""
    command, environment = paths.child("server", "serve", "--host", flags.host, "--port", str(flags.port))
    for name in ("data", "lessons", "memory"):
        if (value := getattr(flags, name)) is not None:
            command += [f"--{name}", str(value)]
    command += ["--real"] * flags.real
    if flags.database is not None:
        environment[paths.DATABASE] = flags.database
    folders = (Path(server.__file__).parent, paths.folder("templates"))
    signals: list[int] = []
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda number, frame: signals.append(number))
    child: subprocess.Popen[bytes] | None = None
    seen: dict[Path, int] = {}
    while not signals:
        files = [path for folder in folders for path in folder.rglob("*") if path.suffix in WATCHED]
        try:
            found = {path: path.stat().st_mtime_ns for path in files}
        except FileNotFoundError:  # An editor is replacing a file right now.
            found = seen
        if found != seen:
            stop(child)
            child, seen = subprocess.Popen(command, env=environment), found
        sleep(WATCH_SECONDS)
    return stop(child)


def stop(child: subprocess.Popen[bytes] | None) -> int:
    """Ask a server's process to stop, wait for it and return its exit code."""
    if child is None:
        return 0
    child.terminate()
    return child.wait()
