"""Replays a run: the same start and commands give the same events."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import AbstractContextManager, nullcontext

from server.runs.run.branches import TimedCommand
from server.runs.run.comparison import canonical_line
from server.runs.run.playable import Playable
from server.runs.run.run import Run
from server.simulator.cluster.commands import CommandRefused
from server.work import Work


def fast_forward(run: Playable) -> AbstractContextManager[None]:
    """Do `Run.fast_forward`, except for a comparison: it works out its figures from its runs' patches."""
    return run.fast_forward() if isinstance(run, Run) else nullcontext()


def play_again(
    run: Playable,
    commands: Sequence[TimedCommand],
    until_us: int,
    events: int | None = None,
) -> Work[None]:
    """Replay another run's commands in a new run, pausing after every stride.

    The replay ends when everything due by `until_us` has happened. With `events`, it ends at that time after
    that many events, because the original run may have stopped in the middle of an instant. Raises
    `CommandRefused` if the run refuses a command."""

    def is_early() -> bool:
        if events is None:
            return not _has_reached(run, until_us)
        # The last thing to happen may have moved the clock without an event, so the count isn't enough.
        return run.event_count < events or (run.now_us < until_us and not _has_reached(run, until_us))

    yield from give(run, commands)
    while not _has_reached(run, until_us - 1):
        run.stride(until_us - 1)
        yield
    while is_early():
        if not run.step():
            break
        yield
    if _has_reached(run, until_us):
        run.advance(max(until_us, run.now_us))


def give(run: Playable, commands: Sequence[TimedCommand], *, may_differ: bool = False) -> Iterator[None]:
    """Give another run's commands, each at its time, pausing after every stride and command.

    With `may_differ`, a command that makes no sense in this run is left out. Otherwise, this raises
    `CommandRefused`."""
    for command in commands:
        while not _has_reached(run, command.at_us):
            run.stride(command.at_us)
            yield
        run.advance(command.at_us)
        try:
            run.command(canonical_line(command.text))  # Earlier releases stored lines as they were typed.
        except CommandRefused:
            if not may_differ:
                raise
        yield


def _has_reached(run: Playable, moment_us: int) -> bool:
    """Return whether everything due by a moment has happened."""
    next_us = run.next_at_us()
    return next_us is None or next_us > moment_us
