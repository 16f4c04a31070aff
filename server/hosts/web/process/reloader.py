"""`serve --dev`: restarts the server when its code changes."""

from __future__ import annotations

import argparse
import signal
import subprocess
from contextlib import suppress
from pathlib import Path

import watchfiles

import server
from server import paths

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
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, signal.default_int_handler)
    child = subprocess.Popen(command, env=environment)
    try:
        with suppress(KeyboardInterrupt):
            for _ in watchfiles.watch(*folders, watch_filter=lambda _, path: path.endswith(WATCHED)):
                child.terminate()
                child.wait()
                child = subprocess.Popen(command, env=environment)
    finally:
        child.terminate()
    return child.wait()
