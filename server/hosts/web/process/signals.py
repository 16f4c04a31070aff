"""Stops the server on Ctrl-C or SIGTERM, even if it's stuck.

Import this before the standard library is monkey-patched: it needs a real thread and a real `sleep`.
"""

from __future__ import annotations

import os
import signal
from _thread import start_new_thread
from contextlib import suppress
from time import monotonic, sleep

END_SECONDS = 2.0
"""How long the server has to notice a signal before the process exits anyway."""
FINISH_SECONDS = 5.0
"""How long it then waits for the requests that it has begun."""
STOP_SECONDS = 12.0
"""How long it has from the signal until it has saved the positions of its rooms. The systemd unit allows 20,
which leaves time for a large process to end."""
LOOK_SECONDS = 0.05
SAVED = " Its rooms are saved."

_exit_at = [0.0]


def catch_signals(is_stored: bool = True) -> list[int]:
    """Return a list that collects signals to stop the server. `is_stored` is False for a store in memory.

    If the server hasn't called `extend` within `END_SECONDS` of the first one, for example because a run
    never yields, the process exits anyway. So it does at a second Ctrl-C."""
    signals: list[int] = []

    def exit_anyway() -> None:
        while monotonic() < _exit_at[0] and signals.count(signal.SIGINT) < 2:
            sleep(LOOK_SECONDS)
        with suppress(OSError):  # The terminal or the journal may be gone.
            os.write(1, f"\nServer stopped while it was still busy.{SAVED if is_stored else ''}\n".encode())
        os._exit(0)

    def note(number: int, frame: object) -> None:
        # Only record it. An exception raised here would end whichever green thread is running.
        if not signals:
            _exit_at[0] = monotonic() + END_SECONDS
            start_new_thread(exit_anyway, ())  # A real thread runs even if the green threads are stuck.
        signals.append(number)

    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, note)
    return signals


def extend() -> None:
    """Give a server that has noticed the signal the time to finish its requests and save its rooms."""
    _exit_at[0] += STOP_SECONDS - END_SECONDS
