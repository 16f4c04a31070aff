"""Plays a run's requests and faults under each of its system's modes, beside the run itself."""

from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import replace
from typing import Any, TypedDict

from server.observers.language import parse
from server.observers.schema.costs import CostBin, CostFigures, CostsState
from server.runs.playground.cuts import Cuts
from server.runs.playground.mode_verdict import summary
from server.runs.run.rerun import Rerun
from server.runs.run.run import Run
from server.runs.run.trial import Budget, OverBudget, Trial
from server.simulator.cluster.commands import (
    CHANGES,
    Command,
    CommandRefused,
    Partition,
    SetSetting,
    StartLoad,
)
from server.simulator.cluster.phrases import listed, timestamp
from server.simulator.cluster.settings import NODE_LETTERS, SECOND
from server.simulator.systems import TEXTBOOK, System
from server.simulator.systems.modes import Mode, mode_name, modes_of, settings_behind
from server.work import Work

SPAN_US_MAX = 300 * SECOND
EVENTS_MAX = 120_000
"""A run that's longer, or has more events, is played only around its commands."""
STRIDE_US = SECOND // 10
TOO_BUSY = "This run is too busy to play in every mode. Try it with less traffic."


class ModeRow(TypedDict):
    """The outcome for clients in one mode."""

    name: str
    about: str
    costs: CostsState
    is_own: bool
    """True for the run itself, with the figures that it showed."""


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
        values = {} if mode == modes.own else mode.values
        others = {name: value for name, value in modes.scenario.settings.items() if name not in values}
        super().__init__(replace(modes.scenario, settings={**others, **values}))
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
        commands = [(each.at_us, parse(each.text, run.system)) for each in run.commands]
        self._is_mixed = self._has_several_modes(run.system, commands)
        self._resets = _resets(run, self.modes)
        name = "Your run" if self._is_mixed else mode_name(run.system, run.state["settings"])
        self.own = next((each for each in self.modes if each.name == name), Mode(name, "", {}))
        if self.own not in self.modes:
            self.modes.insert(0, self.own)
        self._shown = shown = run.state.get("costs")
        if shown:  # The run may play on.
            self._shown = {**shown, "bins": dict(shown["bins"]), "periods": dict(shown["periods"])}
        # A playground can stand idle for long after its opening write.
        starts = (at_us for at_us, command in commands if at_us or isinstance(command, StartLoad))
        from_us, self.end_us = next(starts, 0) if run.state["traffic"] else 0, run.now_us
        span_us = min(from_us + SPAN_US_MAX, run.now_us * EVENTS_MAX // max(1, run.event_count))
        self._cuts = Cuts([*(at_us for at_us, _ in commands), self.end_us], span_us)
        self.from_us, self.until_us = self._cuts.played_us(from_us), self._cuts.played_us(self.end_us)
        self.until_us = min(self.until_us, self.from_us + SPAN_US_MAX)
        self.totals: dict[str, CostFigures] = {}
        self._skipped: dict[str, str] = {}

    def _is_switch(self, system: System, command: object) -> bool:
        return isinstance(command, SetSetting) and bool(
            settings_behind(system, command.setting) & self._switches
        )

    def _has_several_modes(self, system: System, commands: list[tuple[int, Any]]) -> bool:
        """Return whether the mode changed after the first request, or one node or write had its own."""
        asked_us = (
            at_us
            for at_us, each in commands
            if isinstance(each, (StartLoad, *CHANGES) if at_us else StartLoad)
        )
        first_us = next(asked_us, 0)
        return any(
            (each.node or at_us > first_us)
            if self._is_switch(system, each)
            else getattr(each, "replication", None)
            for at_us, each in commands
        )

    def play(self, mode: Mode) -> Work[tuple[ModeRow, Run]]:
        """Return a mode's row and its run, pausing regularly. Raises `CommandRefused`."""
        run, bins, is_own = _RoleRerun(self, mode), dict[str, CostBin](), mode == self.own
        yield from self._play_own(run, bins) if is_own else self._play_other(run, bins, mode.name)
        if not (costs := (is_own and self._shown) or run.state.get("costs")) or self.until_us <= self.from_us:
            raise CommandRefused("There are no requests to play yet. Start a new run with some traffic.")
        costs, about = {**costs, "bins": bins | costs["bins"]}, mode.about
        costs.pop("merged", None)  # A row has kept those bins as they were.
        late_us = _extend_stop(costs, run)
        if is_own:
            periods = list(costs["periods"].values())
            costs["total"] = costs["total"] if self._is_mixed else periods[-1]
            costs = self._cuts.applied(costs) if self._cuts.spans else costs
            about = about or (", then ".join(each["mode"] for each in periods[-3:]) if self._is_mixed else "")
        costs["total"] = {**costs["total"], "stopped_us": costs["total"]["stopped_us"] + late_us}
        if self._cuts.spans:
            costs["cuts"] = self._cuts.marks()
        self.totals[mode.name] = costs["total"]
        return {"name": mode.name, "about": about, "costs": costs, "is_own": is_own}, run

    def _play_own(self, run: Rerun, bins: dict[str, CostBin]) -> Work[None]:
        """Play the run itself again, as far as the limits allow, for the marks that it has let go of."""
        trial = Trial.from_start(run, Budget(EVENTS_MAX, is_soft=True))
        with suppress(OverBudget):
            for given, _ in self._given:
                yield from _reach(trial, given.at_us - 1, bins)
                yield from trial.replay(given, is_exact=True)
            yield from _reach(trial, self.end_us, bins)

    def _play_other(self, run: _RoleRerun, bins: dict[str, CostBin], name: str) -> Work[None]:
        """Play another mode. The first stops when its budget runs out, and the rest have to get as far."""
        is_first = self.totals.keys() <= {self.own.name}
        events_max = 3 * EVENTS_MAX // 2 if is_first else 3 * EVENTS_MAX
        trial = Trial[Rerun].from_start(run, Budget(events_max, TOO_BUSY, is_soft=True))
        try:
            for given, leader in self._given:
                if (at_us := self._cuts.played_us(given.at_us)) > self.until_us:
                    break
                yield from _reach(trial, at_us, bins)
                run.follow(leader)
                self._give_renamed(run, given.text, name)
            yield from _reach(trial, self.until_us, bins)
        except OverBudget:
            if not is_first:
                raise
            self.until_us = run.now_us

    def _give_renamed(self, run: _RoleRerun, text: str, name: str) -> None:
        """Give a command in the mode `name`, without any choice of mode that the command makes."""
        command = run.renamed(parse(text, run.system))
        if self._is_switch(run.system, command):
            return
        try:
            run.execute(replace(command, replication=None) if isinstance(command, CHANGES) else command)
        except CommandRefused:
            self._skipped.setdefault(name, text)

    @property
    def says(self) -> str:
        """The verdict. It includes the run itself, if that had one mode."""
        totals, own = dict(self.totals), "" if self._is_mixed else self.own.name
        if self._is_mixed:
            del totals[self.own.name]
        return summary(totals) if self.until_us == self.end_us else summary(totals, "the part played", own)

    @property
    def note(self) -> str:
        """The limits of what the rows show."""
        notes = [f"“{text}” wasn't possible in {name}." for name, text in self._skipped.items()]
        for change, names in self._resets.items():
            if names := [each for each in names if each != self.own.name]:
                notes.append(f"{listed(names)} also {'set' if names[1:] else 'sets'} {change}.")
        if self.until_us < self.end_us:
            played, whole = timestamp(self.until_us, 1), timestamp(self.end_us, 1)
            is_to_the_end = self.until_us == self._cuts.played_us(self.end_us)
            part = "around its commands and faults" if is_to_the_end else "and not its end"
            notes.append(f"This run is long, so the other rows play {played} of its {whole}, {part}.")
            notes.append(f"The figures of {self.own.name} cover all of it.")
        if not any(each["failovers"] or each["lost"] for each in self.totals.values()):
            notes.append("No leader was replaced, so this doesn't show what a failover would lose.")
        if self.scenario.system == TEXTBOOK.name:
            notes.append("The textbook's times are slowed down.")
        return " ".join(notes)


def _reach(trial: Trial[Rerun], at_us: int, bins: dict[str, CostBin]) -> Work[None]:
    """Play up to a moment, and keep the bins that the run would drop. Raises `OverBudget`."""
    run = trial.run
    yield
    if run.now_us <= at_us:
        yield from trial.play_to(run.now_us)
    try:
        while run.now_us < at_us:
            trial.check_budget()
            yield from trial.play_to(min(at_us, (run.now_us // STRIDE_US + 1) * STRIDE_US))
            yield
            if run.now_us % (10 * SECOND) == 0 and (costs := run.state.get("costs")):
                bins |= costs["bins"]
    finally:
        bins |= run.state["costs"]["bins"] if "costs" in run.state else {}


def _extend_stop(costs: CostsState, run: Run) -> int:
    """Extend an ongoing stop to now, and return the time added. A quiet run rarely updates it."""
    if not costs["stops"]:
        return 0
    *earlier, last = costs["stops"]
    if not any(each.is_mutation and each.called_us <= last["until_us"] for each in run.account.pending()):
        return 0
    has_ended = any(each.get("ok") and each["at_us"] > last["from_us"] for each in costs["bins"].values())
    if has_ended or (late_us := run.now_us - last["until_us"]) <= SECOND:
        return 0
    costs["stops"] = [*earlier, {**last, "until_us": run.now_us}]
    return late_us


def _resets(run: Run, modes: list[Mode]) -> dict[str, list[str]]:
    """Return the parameters that modes put back to their defaults, although their names don't say so."""
    names: dict[str, list[str]] = {}
    for mode in modes:
        for name, value in list(mode.values.items())[1:]:
            parameter = run.system.parameters[name]
            if value == parameter.default != parameter.from_settings(run.state["settings"]):
                names.setdefault(f"{name} to {value or 'nobody'}", []).append(mode.name)
    return names
