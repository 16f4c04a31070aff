"""Plays the cases of MySQL and MariaDB in the simulator."""

from __future__ import annotations


def play(run, *lines):
    """Give each command, and 10 ms for its effects. A number waits that many seconds."""
    for line in lines:
        if isinstance(line, str):
            run.command(line)
        run.advance(run.now_us + (10_000 if isinstance(line, str) else int(line * 1e6)))
    return run


def shown(run, node):
    return run.state["nodes"][node]["replicas"][0]
