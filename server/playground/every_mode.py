"""Plays a run's requests and faults under each of its system's modes, and says how the modes did."""

from __future__ import annotations

import re
from dataclasses import replace
from typing import Any, TypedDict

from server.cluster.commands import CHANGES, Command, CommandRefused, Partition, SetSetting, StartLoad
from server.cluster.phrases import counted, listed, number, timestamp
from server.cluster.settings import NODE_LETTERS, SECOND
from server.language import parse
from server.run.rerun import Rerun
from server.run.run import Run
from server.schema import CostBin, CostFigures, CostsState
from server.systems import TEXTBOOK
from server.systems.modes import Mode, modes_of, settings_behind
from server.work import Work

SPAN_US_MAX = 300 * SECOND
EVENTS_MAX = 120_000
"""The first mode stops after this many events, and the others at the same moment."""
STRIDE_US = SECOND // 10
SLOWER_FROM = 1.25
"""A usual wait counts as longer from this multiple of the shortest."""
LONGER_STOP_US = 2 * SECOND
"""A smaller difference between stops can be the luck of an election."""


class ModeRow(TypedDict):
    """The outcome for clients in one mode."""

    name: str
    about: str
    costs: CostsState


class ModeFrame(TypedDict):
    """One row of a run in every mode. A link is empty if its run doesn't fit into one."""

    row: ModeRow
    link: str
    own_link: str
    count: int
    from_us: int
    until_us: int
    says: str
    """Empty until the last row."""
    note: str


class _RoleRerun(Rerun):
    """Takes another run's commands. If another node leads here, the two swap names in them."""

    def __init__(self, modes: EveryMode, mode: Mode) -> None:
        others = {name: value for name, value in modes.scenario.settings.items() if name not in mode.values}
        super().__init__(replace(modes.scenario, settings={**others, **mode.values}))
        self.keeps_costs = True
        self._names = {name: name for name in NODE_LETTERS}
        self._link_names: dict[frozenset[str], dict[str, str]] = {}
        """The names under which each link was broken, so that its repair finds it."""

    def follow(self, leader: str | None) -> None:
        """Let the name of the other run's leader stand for this run's. Nodes that are down keep theirs."""
        own, *other_shards = self.state["leaders"]
        running = {name for name, node in self.state["nodes"].items() if node["state"] == "up"}
        if leader and own and not other_shards and {own, self._names[leader]} <= running:
            swap = {own: self._names[leader], self._names[leader]: own}
            self._names = {theirs: swap.get(ours, ours) for theirs, ours in self._names.items()}

    def renamed(self, command: Any) -> Command:
        """Return a command with this run's names for its nodes."""
        names, usual_us = self._names, (None, self.state["settings"]["latency"])
        links = self.state["links"].values()
        if not any(
            each["cut"] or each["loss_percent"] or each["latency_us"] not in usual_us for each in links
        ):
            self._link_names.clear()
        if hasattr(command, "target"):
            names = self._link_names.setdefault(frozenset((command.source, command.target)), names)

        def rename(selector: str) -> str:
            return re.sub(r"[^,]+", lambda name: names.get(name[0], name[0]), selector)

        if isinstance(command, Partition):
            return Partition(tuple(tuple(map(rename, group)) for group in command.groups))
        fields = {
            name: getattr(command, name, None) for name in ("node", "to", "source", "target", "upstream")
        }
        renamed: Command = replace(command, **{name: rename(old) for name, old in fields.items() if old})
        return renamed


class EveryMode:
    """A run's commands so far, and the figures of the modes that have been played. Play those in order."""

    def __init__(self, run: Run) -> None:
        """Take the run as it is now. Raises `CommandRefused` if it has no modes to choose from."""
        self.scenario, self.modes = run.scenario, modes_of(run.system, run.state["settings"])
        if run.feed is not None or len(self.modes) < 2:
            raise CommandRefused("This cluster has only one replication mode, so there's nothing to compare.")
        self._given = list(zip(run.commands, run.leaders_at_commands, strict=True))
        self._switches = settings_behind(run.system, *(name for each in self.modes for name in each.values))
        # A playground can stand idle for long after its opening write.
        starts = (
            each for each in run.commands if each.at_us or isinstance(parse(each.text, run.system), StartLoad)
        )
        self.from_us = next((each.at_us for each in starts), 0) if run.state["traffic"] else 0
        self.end_us, self.until_us = run.now_us, min(run.now_us, self.from_us + SPAN_US_MAX)
        self.totals: dict[str, CostFigures] = {}
        self._skipped: dict[str, str] = {}

    def play(self, mode: Mode) -> Work[tuple[ModeRow, Run]]:
        """Return a mode's row and its run, pausing regularly. Raises `CommandRefused`."""
        run, bins = _RoleRerun(self, mode), dict[str, CostBin]()
        for given, leader in self._given:
            yield from self._reach(run, given.at_us, bins)
            if given.at_us > self.until_us:
                break
            run.follow(leader)
            command = run.renamed(parse(given.text, run.system))
            if (
                isinstance(command, SetSetting)
                and settings_behind(run.system, command.setting) & self._switches
            ):
                continue
            try:
                run.execute(replace(command, replication=None) if isinstance(command, CHANGES) else command)
            except CommandRefused:
                self._skipped.setdefault(mode.name, given.text)
        yield from self._reach(run, self.until_us, bins)
        run.costs.refresh(run.now_us)
        if not (costs := run.state.get("costs")) or self.until_us <= self.from_us:
            raise CommandRefused("There are no requests to play yet. Start a new run with some traffic.")
        self.totals[mode.name] = costs["total"]
        return {"name": mode.name, "about": mode.about, "costs": {**costs, "bins": bins | costs["bins"]}}, run

    def _reach(self, run: Rerun, at_us: int, bins: dict[str, CostBin]) -> Work[None]:
        """Play up to a moment, or as far as the limits allow. Keep the bins that the run would let go of."""
        yield
        yield from run.play_until(run.now_us)
        while run.now_us < min(at_us, self.until_us):
            yield from run.play_until(min(at_us, self.until_us, (run.now_us // STRIDE_US + 1) * STRIDE_US))
            yield
            if run.now_us % (10 * SECOND) == 0 and (costs := run.state.get("costs")):
                bins |= costs["bins"]
            if run.event_count > EVENTS_MAX and not self.totals:
                self.until_us = run.now_us
            elif run.event_count > 3 * EVENTS_MAX:
                raise CommandRefused("This run is too busy to play in every mode. Try it with less traffic.")

    @property
    def note(self) -> str:
        """The limits of what the rows show."""
        notes = [f"“{text}” wasn't possible in {name}." for name, text in self._skipped.items()]
        if self.until_us < self.end_us:
            played, whole = timestamp(self.until_us, 1), timestamp(self.end_us, 1)
            notes.append(f"This run is too long to play in full: this is the first {played} of {whole}.")
        if not any(each["failovers"] or each["lost"] for each in self.totals.values()):
            notes.append("No leader was replaced, so this doesn't show what a failover would lose.")
        if self.scenario.system == TEXTBOOK.name:
            notes.append("The textbook's times are slowed down.")
        return " ".join(notes)


def summary(totals: dict[str, CostFigures]) -> str:
    """Return one sentence on how some modes did. Those that did alike share a clause."""
    names: dict[str, list[str]] = {}
    for name, own in totals.items():
        names.setdefault(_clause(own, list(totals.values())), []).append(name)
    *first, last = (f"{listed(alike)} {clause}" for clause, alike in names.items())
    if not first:
        return f"In this run, the modes did about the same: each {next(iter(names))}."
    return f"In this run, {'; '.join(first)}; {last}."


def _clause(own: CostFigures, everyone: list[CostFigures]) -> str:
    if own["wait_us"] is None:
        return "confirmed no writes"
    waits_us = [each["wait_us"] for each in everyone if each["wait_us"] is not None]
    good, bad = [], []
    is_slower = own["wait_us"] > SLOWER_FROM * min(waits_us)
    if not is_slower and max(waits_us) > SLOWER_FROM * min(waits_us):
        good.append("answered sooner")
    if own["lost"]:
        bad.append(f"lost {counted(own['lost'], 'write')}")
    elif any(each["lost"] for each in everyone) or not (good or is_slower):
        good.append("lost nothing")
    if own["stopped_us"] > min(each["stopped_us"] for each in everyone) + LONGER_STOP_US:
        bad.append(f"stopped writes for {number((own['stopped_us'] + 50_000) // 100_000 / 10, 3)} s")
    elif is_slower:
        bad.append("waited longer")
    return " but ".join(listed(each) for each in (good, bad) if each)
