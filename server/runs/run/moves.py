"""Plays a run with one of its commands at another time, for a person who drags that command.

The other commands keep their times, so it can be dragged past them. But a repair of the dragged fault is
pushed along, and a split at the very moment of a crash moves with it. A command that no longer works is left
out."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Literal, TypedDict

from server.observers.language import parse
from server.runs.run.branches import TimedCommand
from server.runs.run.frames import StepFrame
from server.runs.run.run import Run
from server.runs.run.trial import Trial
from server.simulator.cluster import commands as c
from server.simulator.cluster import events
from server.simulator.cluster.commands import CommandRefused
from server.work import Work

Handle = Literal["crash", "split", "read"]

_FAULTS = (c.Kill, c.Partition, c.Cut)
_NODE_REPAIRS = (c.Restart, c.Wipe, c.RemoveNode, c.Rejoin, c.Rewind, c.Rebuild, c.Fence)
_FAILOVER_STEPS = (c.Promote, c.TimeOut, c.ForceFailover, c.Rejoin, c.Rewind, c.SetUpstream, c.ResetReplica)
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


@dataclass(frozen=True, slots=True)
class Selection:
    """A run's commands as they were before a drag, and the positions of those that it moves."""

    commands: Sequence[TimedCommand]
    dragged: Sequence[int]
    repairs: Sequence[int]
    """The commands that answer a dragged fault, such as a promotion. They never come before it."""

    def moved(self, to_us: int | None) -> tuple[list[TimedCommand], list[str]]:
        """Return the commands with the dragged ones at `to_us`, and the repairs that were pushed along.

        For None, both are left out. Every other command keeps its time."""
        result, pushed = [], []
        for position, command in enumerate(self.commands):
            if position in self.dragged:
                at_us = to_us
            elif position in self.repairs and (to_us is None or command.at_us < to_us):
                at_us = to_us
                pushed.append(command.text)
            else:
                at_us = command.at_us
            if at_us is not None:
                result.append(replace(command, at_us=at_us))
        return sorted(result, key=lambda each: each.at_us), [] if to_us is None else pushed


@dataclass(frozen=True, slots=True)
class KeptDrag:
    """A drag that was let go. Moving the same command again starts from its `selection`."""

    selection: Selection
    ring: tuple[Handle, str | None, int | None]
    """The command's handle, lane and new time."""
    branch: int
    commands: Sequence[TimedCommand]
    """The visitor's commands on that branch."""
    run_number: int


def select(run: Run, handle: Handle, lane: str | None, at_us: int) -> Selection:
    """Find the command behind a handle, and its repairs. Raises `CommandRefused` if there's none."""
    later = {at: parse(each.text, run.system) for at, each in enumerate(run.commands) if each.at_us >= at_us}
    now = [at for at in later if run.commands[at].at_us == at_us]
    found = [at for at in now if isinstance(later[at], c.Read if handle == "read" else _FAULTS)]
    if not found:
        raise CommandRefused(f"This run has no {handle} of yours at that moment.")
    # A paused run takes several commands at one moment, and the lane tells them apart. A split has no lane:
    # the figure draws it and a crash of that moment as one fault, with one ring.
    lanes = {at: getattr(later[at], "client" if handle == "read" else "node", "") for at in found}
    dragged = [at for at in found if lanes[at] in (lane, "")] if lane in lanes.values() else found
    has_split = any(isinstance(later[at], c.Partition | c.Cut) for at in dragged)
    if handle == "read":
        return Selection([*run.commands], dragged, ())
    timeline = run.account.timeline
    victims = {each.node for each in timeline.all(events.NodeKilled, at_us=at_us)}
    victims -= {lanes[at] for at in found if at not in dragged}
    bystanders = {*run.state["nodes"], *run.account.actors} - victims
    leaders = {each.shard: each.node for each in timeline.all(events.LeaderStarted) if each.at_us < at_us}

    def is_repair(action: object) -> bool:
        if isinstance(action, _NODE_REPAIRS) and victims and action.node not in bystanders:
            return True
        if isinstance(action, _FAILOVER_STEPS):
            return has_split or not victims.isdisjoint(leaders.values())
        return has_split and isinstance(action, c.Heal)

    return Selection(
        [*run.commands], dragged, [at for at in later if at > dragged[0] and is_repair(later[at])]
    )


def last_fault(run: Run, until_us: int) -> Handle | None:
    """Return the handle of the last crash or split that one of the newest commands made by a moment.

    A crash and a split of one instant share the crash's handle."""
    newest = (each for each in run.commands[-FAULT_COMMANDS_MAX:] if 0 < each.at_us <= until_us)
    actions = ((each.at_us, parse(each.text, run.system)) for each in newest)
    faults = [(at_us, isinstance(each, c.Kill)) for at_us, each in actions if isinstance(each, _FAULTS)]
    return None if not faults else "crash" if max(faults)[1] else "split"


def side_effects(
    planned: Sequence[TimedCommand], pushed: Sequence[str], given: Sequence[TimedCommand]
) -> str:
    """Name the first command that was refused, or else the first that was pushed along."""
    refused = Counter(each.text for each in planned) - Counter(each.text for each in given)
    if refused:
        return f"“{next(iter(refused))}” no longer works in this run, so it's left out."
    return f"“{pushed[0]}” has moved along, so that it still comes afterwards." if pushed else ""


def play_out(
    trial: Trial[Run], commands: Sequence[TimedCommand], until_us: int, *, settles: bool
) -> Work[None]:
    """Give commands, leaving out those that are refused. Play until a moment, and on if the run `settles`."""
    run = trial.run
    for command in commands:
        yield from trial.replay(command)
        yield
    yield from trial.play_to(max(until_us, run.now_us))
    end_us, is_calm = run.now_us + SETTLING_US_MAX, False
    while settles and not is_calm and run.now_us < end_us:
        was_waiting = _is_waiting(run)
        yield from trial.play_to(run.now_us + CALM_US)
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
