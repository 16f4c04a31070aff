"""The scripts that a check plays: the command language with three more verbs.

`lose A -> B`, `delay A -> B by 300ms` and `repeat A -> B by 300ms` hit the next message on a link or, with
`for 1s`, all of them for that long. They name no kind of message, because the learner invents those.

A script can't know which node the learner's code will choose. So `{leader}` is the one that was chosen last,
`{second}` the first leader after A, and `{third}` the other of B and C.
"""

from __future__ import annotations

import re
from functools import lru_cache

from server.observers.language import Wait, parse, print_command
from server.simulator.cluster.commands import Command
from server.simulator.cluster.limits import MILLISECOND
from server.teaching.lab.harness import MessageFault

_FAULT = re.compile(r"(lose|delay|repeat) (\w+) -> (\w+)(?: by (\d+)ms)?(?: for (\d+)ms)?")


@lru_cache(maxsize=4096)
def read_line(line: str) -> Command | Wait:
    """Parse a line whose nodes have been filled in."""
    if match := _FAULT.fullmatch(line):
        verb, source, target, delay_ms, span_ms = match.groups("0")
        return MessageFault(
            "message", source, target, verb, int(delay_ms) * MILLISECOND, int(span_ms) * MILLISECOND
        )
    action = parse(line)
    assert isinstance(action, Command | Wait)
    return action


def write_line(command: Command) -> str:
    """Return the line for a command."""
    if not isinstance(command, MessageFault):
        return print_command(command)
    times = (("by", command.delay_us), ("for", command.span_us))
    ending = "".join(f" {word} {time_us // MILLISECOND}ms" for word, time_us in times if time_us)
    return f"{command.verb} {command.source} -> {command.target}{ending}"
