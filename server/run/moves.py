"""Plays a run with one of its commands at another time, for a person who drags that command."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Literal, TypedDict

from server.cluster import commands as c
from server.cluster import events
from server.cluster.commands import CommandRefused
from server.language import parse
from server.run.branches import TimedCommand
from server.run.frames import StepFrame
from server.run.replay import give, play_again
from server.run.run import Run

Handle = Literal["crash", "split", "read"]

_FAULTS = (c.Kill, c.Partition, c.Cut)
FAULT_COMMANDS_MAX = 20
CALM_US = 3_000_000
"""How long a run goes on after nothing is waiting any more, for the last copies and answers."""
SETTLING_US_MAX = 60_000_000
"""Outlasts the 30 s that Sentinel and Patroni take to notice a crash."""


class MovedRun(TypedDict):
    """How a run goes on from a moment, with one command at another time."""

    steps: list[StepFrame]
    until_us: int
    says: str
    """A sentence about a command that was pushed along or left out. It's empty if there was none."""


def moved(
    run: Run, commands: Sequence[TimedCommand], handle: Handle, at_us: int, to_us: int | None
) -> tuple[list[TimedCommand], list[str]]:
    """Return the commands with a handle's at `to_us`, or without those for None, and the ones it has pushed.

    Reads and writes keep their times. Any other command that followed a fault may be an answer to it, such as
    a promotion, so the fault pushes it along. Raises `CommandRefused` if there's no such command."""
    kinds = c.Read if handle == "read" else _FAULTS
    result, pushed, is_found = [], [], False
    for command in commands:
        action = parse(command.text, run.system)
        is_dragged = command.at_us == at_us and isinstance(action, kinds)
        may_be_pushed = is_found and handle != "read" and not isinstance(action, c.OPERATIONS)
        is_found = is_found or is_dragged
        if not (is_dragged or may_be_pushed):
            result.append(command)
        elif to_us is not None:
            result.append(replace(command, at_us=to_us if is_dragged else max(to_us, command.at_us)))
            pushed += [] if is_dragged or command.at_us >= to_us else [command.text]
    if not is_found:
        raise CommandRefused(f"This run has no {handle} of yours at that moment.")
    return sorted(result, key=lambda each: each.at_us), pushed


def last_fault(run: Run, until_us: int) -> Handle | None:
    """Return the handle of the last crash or split that one of the newest commands made by a moment."""
    for command in reversed(run.commands[-FAULT_COMMANDS_MAX:]):
        action = parse(command.text, run.system) if 0 < command.at_us <= until_us else None
        if isinstance(action, _FAULTS):
            return "crash" if isinstance(action, c.Kill) else "split"
    return None


def side_effects(
    planned: Sequence[TimedCommand], pushed: Sequence[str], given: Sequence[TimedCommand]
) -> str:
    """Name the first command that was refused, or else the first that was pushed along."""
    refused = Counter(each.text for each in planned) - Counter(each.text for each in given)
    if refused:
        return f"“{next(iter(refused))}” no longer works in this run, so it's left out."
    return f"“{pushed[0]}” has moved along, so that it still comes afterwards." if pushed else ""


def play_out(run: Run, commands: Sequence[TimedCommand], until_us: int, *, settles: bool) -> Iterator[None]:
    """Give commands, leaving out those that are refused. Play until a moment, and on if the run `settles`."""
    yield from give(run, commands, may_differ=True)
    yield from play_again(run, (), max(until_us, run.now_us))
    end_us, is_calm = run.now_us + SETTLING_US_MAX, False
    while settles and not is_calm and run.now_us < end_us:
        was_waiting = _is_waiting(run)
        yield from play_again(run, (), run.now_us + CALM_US)
        is_calm = not (was_waiting or _is_waiting(run))


def _is_waiting(run: Run) -> bool:
    """Return whether a person's read or write is pending, or a failover is still to come."""
    account = run.account
    vacancies = map(account.vacancy, range(account.cluster.shard_count) if account.family.has_log else ())
    operations = run.state["operations"].values()
    return any(each is not None and not each.is_stuck for each in vacancies) or any(
        each["outcome"] == "pending" and not each["background"] for each in operations
    )


def takeover_us(run: Run) -> int:
    """Return when the newest leader started."""
    start = run.account.newest(events.LeaderStarted)
    return 0 if start is None else start.at_us
