"""Workers that start in a moment, because they're forked from a process that has loaded everything.

That process reads one worker's arguments from each line of its input, and answers with its process id."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
from collections.abc import Sequence
from functools import cache
from pathlib import Path
from typing import Any

import psutil

from server import paths

UNFENCED = "--unfenced"


class Forked(psutil.Process):
    """A worker, with as much of `Popen` as a school needs."""

    def poll(self) -> int | None:
        """Return None while it runs."""
        return None if self.is_running() else 0


class Forker:
    """Starts workers for a `School`, in its folder. Without `is_fenced`, any of them can write any room."""

    def __init__(self, *, is_fenced: bool = True) -> None:
        self._command, self._environment = paths.child(
            "tests.support.forked_workers", *([] if is_fenced else [UNFENCED])
        )
        self._parent: subprocess.Popen[str] | None = None

    def __call__(self, command: Sequence[str], log: Path) -> Any:
        if self._parent is None:
            pipes: dict[str, Any] = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True}
            self._parent = subprocess.Popen(self._command, cwd=log.parent, env=self._environment, **pipes)
        assert self._parent.stdout is not None
        log.with_suffix(".out").write_text("")
        log.touch()
        print(json.dumps([str(log), *command[command.index("serve") :]]), file=self._parent.stdin, flush=True)
        return Forked(int(self._parent.stdout.readline()))

    def close(self) -> None:
        """End the process that forks."""
        if self._parent is not None:
            self._parent.communicate()


def _keep_forking() -> None:
    from server.hosts.web.serve import silence_eventlet

    silence_eventlet()
    import eventlet

    eventlet.monkey_patch()
    os.environ["PSYCOPG_WAIT_FUNC"] = "wait_selector"  # As `serve` does before it imports psycopg.
    import eventlet.wsgi

    from server.__main__ import main
    from server.hosts.web import app  # noqa: F401
    from server.hosts.web.stores import (
        postgresql,  # noqa: F401
        store,
    )
    from server.teaching.rooms import catalogue

    catalogue.ours = cache(catalogue.ours)
    catalogue.ours()
    if UNFENCED in sys.argv:
        store.Store.claim = lambda *_: 1  # type: ignore[method-assign]
        store.Store.epochs = lambda _, names: dict.fromkeys(names, 1)  # type: ignore[method-assign, assignment]
        store.Store.commit = lambda own, _, __, change: own.database.write(*change)  # type: ignore[method-assign, assignment, return-value]
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)  # Dead workers leave no zombies.
    for line in sys.stdin:
        log, *sys.argv[1:] = json.loads(line)
        if (pid := os.fork()) == 0:
            os.setsid()
            signal.signal(signal.SIGCHLD, signal.SIG_DFL)
            for number, path in enumerate((Path(log).with_suffix(".out"), log), 1):
                os.dup2(os.open(path, os.O_WRONLY | os.O_APPEND), number)
            os._exit(main())
        print(pid, flush=True)


if __name__ == "__main__":
    _keep_forking()
