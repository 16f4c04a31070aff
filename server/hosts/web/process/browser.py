"""`serve --open`: shows the app in the person's browser."""

from __future__ import annotations

import os
import subprocess
import sys


def has_display() -> bool:
    """Return whether a window would appear in front of whoever started the server."""
    if sys.platform in ("win32", "darwin"):
        return "SSH_CONNECTION" not in os.environ
    return bool(os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY"))


def open_browser(address: str) -> None:
    """Open an address, unless there's no display: a text browser would take over the server's terminal.

    `webbrowser` waits until some browsers are closed, so it runs in a process of its own. That process has
    its own session too, or Ctrl-C for the server would close the browser."""
    if has_display():
        command, quiet = [sys.executable, "-m", "webbrowser", "-t", address], subprocess.DEVNULL
        subprocess.Popen(command, stdin=quiet, stdout=quiet, stderr=quiet, start_new_session=True)
