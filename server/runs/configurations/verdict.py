"""The table of ordinary faults for one file: each row's tries, its two cells, and the headline above it.

One run can show a loss, but never safety. So a cell says what its tries did, and nothing here says "safe".
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import IntEnum
from typing import NamedTuple

from server.runs.configurations.setup import WAIT_US_MAX
from server.runs.explore.ordinary_faults import FAULTS, FaultAttempt, Flow, OrdinaryFault, attempts
from server.simulator.cluster import Settings
from server.simulator.cluster.phrases import EXACT, counted, duration
from server.simulator.cluster.settings import SECOND
from server.simulator.systems import System
from server.simulator.systems.parameters import UNITS_US
from server.work import Work

ROW_EVENTS_MAX = 100_000
"""A row gives up after this many events. With usual timers, it takes a tenth of that. Sentinels ping every
node all the time, so each of them brings that many."""
PATIENCE_US_MIN = 30 * SECOND
_RETRY_TIMERS = ("failover-timeout",)
"""These only run out if a failover itself goes wrong, which isn't tried."""


class Kept(IntEnum):
    """A row's result for acknowledged writes."""

    NO_LOSS = 0
    LOST = 1
    UNKNOWN = 2
    """It found no loss, but couldn't finish or isn't modelled."""
    NOT_APPLICABLE = 3


class RowOutcome(NamedTuple):
    """A row in short."""

    kept: Kept
    flow: Flow
    loss_count: int = 0
    """The number of tries that lost a write, if that's known."""
    try_count: int = 0
    """The number of all its tries, if that's known."""


Table = Mapping[str, RowOutcome]
"""Outcomes by the name of their fault."""
NOT_MODELLED = RowOutcome(Kept.UNKNOWN, Flow.UNKNOWN)


class Cell(NamedTuple):
    """A cell's words, and the try that it plays."""

    mood: str
    """`good`, `doubt`, `bad` or `none`."""
    says: str
    detail: str
    shown: FaultAttempt | None = None
    shown_as: str = ""
    """Which try that is, for the end of a title."""


def timers_us(system: System, settings: Settings) -> list[int]:
    """Return the length of each of a system's timers."""
    return [
        int(value or 0) * UNITS_US[unit]
        for name, value in system.values(settings).items()
        if (unit := getattr(system.parameters[name], "unit", "")) in UNITS_US and name not in _RETRY_TIMERS
    ]


def outlasting_us(timer_us: int) -> int:
    """Return a time in which a timer runs out, even if it's seldom checked."""
    return min(WAIT_US_MAX, timer_us * 3 // 2 + 5 * SECOND)


def patience_us(system: System, settings: Settings) -> int:
    """Return how long the table's tries wait. A timer that's too long to wait for doesn't count."""
    longest_us = max((each for each in timers_us(system, settings) if each < WAIT_US_MAX), default=0)
    return max(PATIENCE_US_MIN, outlasting_us(longest_us))


@dataclass
class PlayedRow:
    """The tries of one fault."""

    tries: list[FaultAttempt] = field(default_factory=list)
    """Those that lost a write or reached their end."""
    is_complete: bool = True

    @property
    def outcome(self) -> RowOutcome:
        """The worst of its tries."""
        if self.is_complete and not self.tries:
            return RowOutcome(Kept.NOT_APPLICABLE, Flow.UNKNOWN)
        kept = Kept.LOST if self._losses else Kept.NO_LOSS if self.is_complete else Kept.UNKNOWN
        if not self.is_complete:
            return RowOutcome(kept, Flow.UNKNOWN)
        flow = Flow.NEEDED_OPERATOR if self._with(Flow.NEEDED_OPERATOR) else Flow.WENT_ON
        if stops := self._with(Flow.STOPPED):
            flow = Flow.STOPPED if stops == self.tries else Flow.SOMETIMES_STOPPED
        return RowOutcome(kept, flow, len(self._losses), len(self.tries))

    @property
    def _losses(self) -> list[FaultAttempt]:
        return [each for each in self.tries if each.is_lost]

    def _with(self, flow: Flow) -> list[FaultAttempt]:
        return [each for each in self.tries if each.flow is flow]

    def _share(self, some: list[FaultAttempt]) -> str:
        total = counted(len(self.tries), "try")
        return f"in all {total}" if len(some) == len(self.tries) > 1 else f"in {len(some)} of {total}"

    @property
    def kept_cell(self) -> Cell:
        """The cell for acknowledged writes. It plays the first loss, or else a write that got its OK."""
        match self.outcome.kept:
            case Kept.LOST:
                return Cell(
                    "bad", "Lost", self._share(self._losses), self._losses[0], "a try that lost a write"
                )
            case Kept.NO_LOSS:
                shown = max(self.tries, key=lambda each: each.is_acknowledged)
                detail = f"in {counted(len(self.tries), 'try')}"
                return Cell("good", "No loss found", detail, shown, "a try without a loss")
        return self._no_verdict

    @property
    def flow_cell(self) -> Cell:
        """The cell for new writes. It plays the worst try."""
        match self.outcome.flow:
            case Flow.WENT_ON:
                slowest = max(self.tries, key=lambda each: each.pause_us)
                seconds = -(-slowest.pause_us // SECOND) or 1
                detail = f"by themselves, within {duration(seconds * SECOND, EXACT)}"
                return Cell("good", "Went on", detail, slowest, "the try with the longest pause")
            case Flow.NEEDED_OPERATOR:
                helped = self._with(Flow.NEEDED_OPERATOR)
                return Cell(
                    "doubt", "Needed an operator", self._share(helped), helped[0], "a try with an operator"
                )
            case Flow.STOPPED | Flow.SOMETIMES_STOPPED:
                stops = self._with(Flow.STOPPED)
                shown_as = "a try in which writes stopped"
                if stops == self.tries:
                    return Cell("bad", "Stopped", self._share(stops), stops[0], shown_as)
                helped = self._with(Flow.NEEDED_OPERATOR)
                more = f", and needed an operator in {len(helped)}" if helped else ""
                return Cell("doubt", "Sometimes stopped", self._share(stops) + more, stops[0], shown_as)
        return self._no_verdict

    @property
    def _no_verdict(self) -> Cell:
        if self.is_complete:
            return Cell("none", "Doesn't apply", "There's no follower.")
        return Cell("none", "No verdict", "These timers make too many messages to play every try.")


def play_row(fault: OrdinaryFault, system: System, settings: Settings) -> Work[PlayedRow]:
    """Play a fault's variants."""
    row, event_count = PlayedRow(), 0
    for attempt, plan in attempts(fault, settings, patience_us(system, settings)):
        events_max = ROW_EVENTS_MAX * max(1, len(attempt.simulation.actors))
        if event_count > events_max:
            row.is_complete = False
            break
        yield from attempt.play(plan)
        event_count += attempt.event_count
        row.is_complete &= not attempt.is_cut_short
        if attempt.is_lost or not attempt.is_cut_short:
            row.tries.append(attempt)
    return row


def write_time_us(system: System, settings: Settings) -> Work[int | None]:
    """Return how long a write takes without any fault, or None if it gets no OK."""
    return FaultAttempt(settings, patience_us(system, settings), 1).time_writes()


# --- the headline ----------------------------------------------------------------------------------


class Headline(NamedTuple):
    """The verdict on a file, in the textbook's words."""

    mood: str
    says: str
    note: str


UNFINISHED = Headline(
    "none", "No verdict: the search couldn't finish", "These timers make too many messages. Try longer ones."
)
NEVER_OK = Headline(
    "bad",
    "No write ever got an OK",
    "We tried it on a healthy cluster, without any fault. Clients can't count on a single write.",
)
_SINGLE_FAULTS = ("crash", "cut-off", "disk")
_AFTER_CRASH = {
    Flow.WENT_ON: "When the leader crashed, writes went on by themselves. ",
    Flow.NEEDED_OPERATOR: "When the leader stayed down, writes waited for an operator. ",
    Flow.SOMETIMES_STOPPED: "When the leader crashed, writes sometimes stopped. ",
    Flow.STOPPED: "When the leader crashed, writes stopped. ",
}
_NO_PROOF = "Other faults, or more of them, may still lose a write."


def headline_without_faults(system: System, settings: Settings) -> Work[Headline | None]:
    """Return the verdict if a healthy cluster already decides it, so that a table would say nothing."""
    attempt = FaultAttempt(settings, patience_us(system, settings), 1)
    if (yield from attempt.time_writes()) is not None:
        return None
    return UNFINISHED if attempt.is_cut_short else NEVER_OK


def headline(table: Table) -> Headline:
    """Return the verdict that follows from a whole table."""
    lost = [name for name, each in table.items() if each.kept is Kept.LOST]
    unknown = [name for name, each in table.items() if each.kept is Kept.UNKNOWN]
    note = _AFTER_CRASH.get(table["crash"].flow, "")
    if single := [each for each in FAULTS if each.name in _SINGLE_FAULTS and each.name in lost]:
        says = f"You can lose acknowledged writes when {single[0].title.lower()}"
        return Headline("bad", says, f"One fault is enough. {note}".strip())
    if set(unknown) - {"power"}:
        return UNFINISHED
    if "two-down" in lost:
        says = "No single fault lost a write, but two nodes going down did"
        return Headline("doubt", says, note + _NO_PROOF)
    if lost:
        return Headline("good", "Only a power cut of every node lost a write", note + _NO_PROOF)
    if unknown:
        return Headline("doubt", "No loss found, but we can't judge a power cut", note + _NO_PROOF)
    if any(table[name].flow in (Flow.SOMETIMES_STOPPED, Flow.STOPPED) for name in ("crash", "disk")):
        return Headline("doubt", "No loss found, but one fault can stop writes", note + _NO_PROOF)
    return Headline("good", "None of these faults lost a write in our tries", note + _NO_PROOF)
