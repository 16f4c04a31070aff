"""A small program that cleans up after a driver, however the driver ends.

Its standard input is a pipe from the driver, which closes even on `kill -9`. Every server works inside the
scratch folder, so the folder finds them all, orphans included, and no process id can be mistaken.
"""

from __future__ import annotations

import ctypes
import shutil
import signal
import sys
import time
from contextlib import suppress
from pathlib import Path

import psutil

ROUNDS_MAX = 500
IPC_RMID = 0
"""The request that removes a System V segment, from `sys/ipc.h`."""


def working_in(root: Path) -> list[psutil.Process]:
    """Return the servers that work in a folder. A person's shell has a terminal, so it doesn't count."""
    found = []
    for process in psutil.process_iter():
        with suppress(psutil.Error):
            if Path(process.cwd()).is_relative_to(root) and process.terminal() is None:
                found.append(process)
    return found


def clean_up(root: Path) -> None:
    """Kill every server in a folder, even a paused one, and remove the folder."""
    for _ in range(ROUNDS_MAX):
        if not (left := working_in(root)):
            break
        for process in left:
            with suppress(psutil.Error):
                process.kill()
        time.sleep(0.02)
    # A killed PostgreSQL leaves a segment of shared memory behind. Line 7 of its lock file names it.
    for lock_file in root.glob("*/postmaster.pid"):
        with suppress(OSError, IndexError, ValueError):
            segment = int(lock_file.read_text("utf-8").splitlines()[6].split()[1])
            ctypes.CDLL(None).shmctl(segment, IPC_RMID, None)
    shutil.rmtree(root, ignore_errors=True)


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
    sys.stdin.buffer.read()
    for folder in map(Path, sys.argv[1:]):
        clean_up(folder)
