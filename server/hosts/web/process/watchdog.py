"""Tells systemd that the server is ready (`Type=notify`) and alive (`WatchdogSec=`).

The protocol is that of sd_notify(3): a datagram to the socket that the environment names. Import this before
the standard library is monkey-patched: it needs a real thread, with a real socket and a real `sleep`.
"""

from __future__ import annotations

import os
import socket
from _thread import start_new_thread
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from socket import socket as plain_socket
from time import sleep as plain_sleep

REPORTS = 10
"""How many times the server reports within systemd's limit."""


def notify(state: str) -> None:
    """Send systemd a state, such as `READY=1`, if it's listening."""
    if path := os.environ.get("NOTIFY_SOCKET"):
        # An error means that systemd is restarting itself. Without a timeout, a full queue would stop us.
        with suppress(OSError), plain_socket(socket.AF_UNIX, socket.SOCK_DGRAM) as notices:
            notices.settimeout(1)
            notices.sendto(state.encode(), f"\0{path[1:]}" if path.startswith("@") else path)


def keep_reporting(sleep: Callable[[float], object], is_over: Callable[[], bool] = lambda: False) -> None:
    """Report that the server is alive, if anybody watches. Call this from the loop that serves requests."""
    limit_us = os.environ.get("WATCHDOG_USEC", "")
    while limit_us.isdecimal() and not is_over():
        notify("WATCHDOG=1")
        sleep(int(limit_us) / 1e6 / REPORTS)


@contextmanager
def starting() -> Iterator[None]:
    """Report from a thread while the server starts. A unit without `Type=notify` is already watching."""
    is_over = False
    start_new_thread(keep_reporting, (plain_sleep, lambda: is_over))
    try:
        yield
    finally:
        is_over = True
