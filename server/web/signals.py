"""Stops the server on Ctrl-C or SIGTERM, even if it's stuck.

Import this before the standard library is monkey-patched: it needs a real thread and a real `sleep`.
"""

from __future__ import annotations

import os
import signal
from _thread import start_new_thread
from time import sleep

END_SECONDS = 2.0
"""How long a clean shutdown can take before the process exits anyway."""


def catch_signals() -> list[int]:
    """Return a list that collects signals to stop the server.

    If the server is still busy `END_SECONDS` after the first one, for example because a run never yields, the
    process exits anyway."""
    signals: list[int] = []

    def exit_anyway() -> None:
        sleep(END_SECONDS)
        os.write(1, b"\nServer stopped while it was still busy. Its rooms are saved.\n")
        os._exit(0)

    def note(number: int, frame: object) -> None:
        # Only record it. An exception raised here would end whichever green thread is running.
        if not signals:
            start_new_thread(exit_anyway, ())  # A real thread runs even if the green threads are stuck.
        signals.append(number)

    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, note)
    return signals
