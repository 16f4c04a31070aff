"""The errors of real servers, and the one way to wait for them."""

from __future__ import annotations

import time
from collections.abc import Callable

PATIENCE_SECONDS = 120.0
"""How long a server may take for anything. It's generous, because a busy machine isn't a fault."""


class ServerProblem(Exception):
    """A real server didn't start or didn't do what it was told. The message is a sentence for a person."""


class NotInstalled(ServerProblem):
    """A program or a client library is missing. The message names it and says how to install it."""


class NotHere(ServerProblem):
    """A node certainly didn't carry out a request, but another one might."""


class Rejected(ServerProblem):
    """A node refused a request for good."""


class Unanswered(ServerProblem):
    """A request got no clear answer: it may or may not have happened."""


def comes_true(condition: Callable[[], object], within_seconds: float) -> bool:
    """Ask until a condition holds, and return False if it doesn't in time. A silent node counts as no."""
    end = time.monotonic() + within_seconds
    pause_seconds = 0.005
    while True:
        try:
            if condition():
                return True
        except (NotHere, Unanswered):
            pass
        if time.monotonic() >= end:
            return False
        time.sleep(pause_seconds)
        pause_seconds = min(0.1, pause_seconds * 1.2)


def wait_for(condition: Callable[[], object], what: str) -> None:
    """Wait until a condition holds. Raises `ServerProblem`, in which `what` follows "waiting for"."""
    if not comes_true(condition, PATIENCE_SECONDS):
        raise ServerProblem(f"Gave up waiting for {what} after {PATIENCE_SECONDS:g} s.")
