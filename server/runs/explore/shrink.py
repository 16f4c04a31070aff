"""Shrinks a run that breaks a promise from sixty commands to the few that matter.

Every step tries a simpler case and keeps it if the same promise still breaks: first fewer commands (delta
debugging, Zeller & Hildebrandt 2002), then plainer settings, shorter waits, plainer commands and rounder
times. It repeats these until nothing helps or it runs out of tries.
"""

from __future__ import annotations

from dataclasses import replace

from server.runs.explore.case import Case, replay
from server.runs.explore.cluster_under_test import Move
from server.simulator.cluster import Settings, commands
from server.simulator.cluster.commands import Command
from server.simulator.cluster.settings import MILLISECOND, SECOND

TRIES_MAX = 900
"""Maximum number of replays."""
ROUND_US = (SECOND, 500 * MILLISECOND, 100 * MILLISECOND, 10 * MILLISECOND, MILLISECOND)
"""Units for rounding times, most readable first."""


class Shrinker:
    """Makes one case smaller; `case` is the smallest so far."""

    def __init__(self, case: Case, promise: str, tries_max: int = TRIES_MAX) -> None:
        self.promise = promise
        self.tries_left = tries_max
        self.case = case.to_break(promise)

    def shrink(self) -> Case | None:
        """Return the smallest case found, or `None` if the promise doesn't break when replayed."""
        first = self._replay(self.case)
        if first is None:
            return None
        self.case = first
        while self.tries_left > 0:
            before = self.case
            self._drop_entries()
            self._plain_settings()
            self._close_gaps()
            self._plain_commands()
            if self.case == before:
                break
        self._round_times()
        return self.case

    def _replay(self, case: Case) -> Case | None:
        return replay(case, self.promise)

    def _keeps(self, entries: list[Move], settings: dict[str, str | int | bool] | None = None) -> bool:
        """Return whether the promise still breaks with these commands. If so, they become the current
        case."""
        if self.tries_left <= 0:
            return False
        self.tries_left -= 1
        values = self.case.settings if settings is None else settings
        end_us = max(self.case.end_us, entries[-1].at_us if entries else 0)
        found = self._replay(replace(self.case, entries=tuple(entries), settings=values, end_us=end_us))
        if found is None:
            return False
        self.case = found
        return True

    # --- simplifications ----------------------------------------------------------------------------

    def _drop_entries(self) -> None:
        size = max(1, len(self.case.entries) // 2)
        while True:
            place = 0
            while place < len(self.case.entries):
                entries = list(self.case.entries)
                del entries[place : place + size]
                if not self._keeps(entries):
                    place += size
            if size == 1:
                return
            size //= 2

    def _plain_settings(self) -> None:
        plain = Settings()
        for name, value in list(self.case.settings.items()):
            rest = {each: kept for each, kept in self.case.settings.items() if each != name}
            if name == "nodes":
                # With fewer followers than the policy waits for, writes would fail for another reason.
                fewest = max(3, int(rest.get("semi-sync-followers", 0)) + 1)
                smaller = [{**rest, name: count} for count in range(fewest, int(value))]
                any(self._keeps(list(self.case.entries), values) for values in smaller)
            elif value != plain.value(name) and name in self.case.settings:
                self._keeps(list(self.case.entries), rest)

    def _close_gaps(self) -> None:
        place = 0
        while place < len(self.case.entries):
            previous_us = self.case.entries[place - 1].at_us if place else 0
            gap_us = self.case.entries[place].at_us - previous_us
            for less_us in (gap_us, gap_us * 3 // 4, gap_us // 2, gap_us // 4):
                if less_us >= 10 * MILLISECOND and self._keeps(self._earlier(place, less_us)):
                    break
            place += 1

    def _earlier(self, place: int, less_us: int) -> list[Move]:
        entries = self.case.entries
        later = [entry._replace(at_us=entry.at_us - less_us) for entry in entries[place:]]
        return [*entries[:place], *later]

    def _plain_commands(self) -> None:
        for place, entry in enumerate(self.case.entries):
            if place >= len(self.case.entries):
                return
            for command in self._plainer(entry.command):
                entries = list(self.case.entries)
                entries[place] = entries[place]._replace(command=command)
                self._keeps(entries)

    def _plainer(self, command: Command) -> list[Command]:
        return _plainer(command)

    def _round_times(self) -> None:
        for unit_us in (100 * MILLISECOND, 10 * MILLISECOND):
            rounded = [entry._replace(at_us=_rounded(entry.at_us, unit_us)) for entry in self.case.entries]
            if self._keeps(rounded):
                break
        for unit_us in ROUND_US:
            for place in range(len(self.case.entries)):
                if place >= len(self.case.entries):
                    return
                entries = list(self.case.entries)
                at_us = entries[place].at_us
                if any(at_us % better == 0 for better in ROUND_US[: ROUND_US.index(unit_us) + 1]):
                    continue
                entries[place] = entries[place]._replace(at_us=_rounded(at_us, unit_us))
                if entries == sorted(entries, key=lambda entry: entry.at_us):
                    self._keeps(entries)


def _rounded(time_us: int, unit_us: int) -> int:
    return (time_us + unit_us // 2) // unit_us * unit_us


def _plainer(command: Command) -> list[Command]:
    """Return variants of the command, each with one option removed."""
    options = [name for name in ("to", "replication") if getattr(command, name, None) is not None]
    plainer = [replace(command, **{name: None}) for name in options]
    if isinstance(command, commands.Cut) and command.one_way:
        plainer.append(replace(command, one_way=False))
    if isinstance(command, commands.Partition):
        nodes_only = tuple(tuple(end for end in group if not end.isdigit()) for group in command.groups)
        if nodes_only != command.groups and all(nodes_only):
            plainer.append(commands.Partition(nodes_only))
    if isinstance(command, commands.CompareAndSet):
        plainer.append(commands.Write(command.key, command.value, command.client, command.to))
    return plainer


def shrink(case: Case, promise: str, tries_max: int = TRIES_MAX) -> Case | None:
    """Return the smallest case found that breaks the same promise, or `None` if it doesn't break again."""
    return Shrinker(case, promise, tries_max).shrink()
