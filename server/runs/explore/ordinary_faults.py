"""Five ordinary faults, each tried in many variants: did acknowledged writes survive, and did writes go on?

A variant is a `FaultPlan`. It says which follower is hit, whether others lag, and when the fault strikes.
Each one has its own seed. `losses.py` asks another question: how few faults of any kind lose a write?
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from enum import IntEnum
from statistics import median_low
from typing import NamedTuple

from server.observers.guarantees.ledger import Life
from server.observers.narration.words import listed
from server.runs.explore.losses import LEADER, REACTION_US, FaultPlan, LossAttempt, LossStep, PlannedFault
from server.simulator.cluster import Settings, commands
from server.simulator.cluster.phrases import duration
from server.simulator.cluster.settings import SECOND
from server.work import Work

LATER_US = 3 * SECOND
"""How long after the OK a fault strikes, if it isn't at once."""
PROBES_MAX = 16
"""The most writes that a client tries after a fault."""
TIMED_WRITES = 5
"""How many writes are timed on a healthy cluster."""

Faults = tuple[PlannedFault, ...]

_SETTLE = PlannedFault("settle")
"""A wait in which every timer runs out, so that the cluster has noticed what came before."""
_LATER = PlannedFault("later")
_CRASH = PlannedFault("crash")


class Flow(IntEnum):
    """The fate of new writes in a try or a whole row, from best to worst."""

    WENT_ON = 0
    NEEDED_OPERATOR = 1
    SOMETIMES_STOPPED = 2
    STOPPED = 3
    UNKNOWN = 4


# --- variants --------------------------------------------------------------------------------------


def _ends(followers: str) -> str:
    """Return the first and the last follower. Those between them fare like one of these."""
    return followers[:1] + followers[1:][-1:]


def _stalls(names: str) -> list[Faults]:
    """Return the ways in which some followers lag: for a moment, or for long."""
    return [(PlannedFault("stall", names),), (PlannedFault("stall", names), _SETTLE)] if names else []


def _leading_to(fault: PlannedFault, followers: str, can_lag_long: bool = True) -> Iterator[FaultPlan]:
    """Yield plans that end in a fault. At most one follower is far behind: more would be another fault."""
    lags = [lag for name in _ends(followers) for lag in _stalls(name)[: 1 + can_lag_long]]
    for before in dict.fromkeys([(), *_stalls(followers)[:1], *lags]):
        yield FaultPlan(before, (fault,))
    yield FaultPlan((), (_LATER, fault))


def _crash(followers: str, has_actors: bool) -> Iterator[FaultPlan]:
    for kind in ("crash", "restart"):
        yield from _leading_to(PlannedFault(kind), followers)


def _cut_off(followers: str, has_actors: bool) -> Iterator[FaultPlan]:
    if not followers:
        return
    yield FaultPlan((PlannedFault("isolate"),), ())
    yield from _leading_to(PlannedFault("isolate"), followers, can_lag_long=False)
    # Cut off the leader with a follower only if failover is automatic: no operator promotes the minority.
    for name in _ends(followers) if has_actors and len(followers) > 1 else "":
        yield FaultPlan((PlannedFault("split", name),), ())


def _two_down(followers: str, has_actors: bool) -> Iterator[FaultPlan]:
    for name in _ends(followers):
        down = PlannedFault("crash", name)
        for lag in [(), *_stalls(followers.replace(name, ""))]:
            yield FaultPlan((down, _SETTLE, *lag), (_CRASH,))
            yield FaultPlan((*lag, down), (_CRASH,))
            yield FaultPlan(lag, (PlannedFault("shut down", name), _CRASH))
        # A leader that has gone on alone has the only copy. That's no loss for as long as its disk is there.
        yield FaultPlan((down, _SETTLE, *lag), (PlannedFault("wipe"),))


def _disk(followers: str, has_actors: bool) -> Iterator[FaultPlan]:
    yield from _leading_to(PlannedFault("wipe"), followers)
    for name in _ends(followers):
        yield FaultPlan((), (PlannedFault("wipe", name),))


def _power(followers: str, has_actors: bool) -> Iterator[FaultPlan]:
    yield from _leading_to(PlannedFault("power cut", ""), followers)
    for name in _ends(followers):
        for lag in [(), *_stalls(name)]:
            yield FaultPlan(lag, (PlannedFault("power cut", name),))


class OrdinaryFault(NamedTuple):
    """One row of the table. Its sentences are in the textbook's words."""

    name: str
    title: str
    noun: str
    """Its name in the middle of a sentence."""
    tried: str
    """A description of its variants."""
    variants: Callable[[str, bool], Iterator[FaultPlan]]
    """Given the followers' names and whether there's a store or a controller, lists its plans."""


FAULTS = (
    OrdinaryFault(
        "crash",
        "The leader crashes",
        "a leader's crash",
        "It stays down, or starts again a second later.",
        _crash,
    ),
    OrdinaryFault(
        "cut-off",
        "The leader is cut off",
        "a cut-off leader",
        "Clients still reach it, before or after the write. Where failover is automatic, one follower may be "
        "on its side.",
        _cut_off,
    ),
    OrdinaryFault(
        "two-down",
        "A follower is down and then the leader crashes",
        "two nodes going down",
        "The follower crashes before the write, or is shut down after it. The other followers may be behind. "
        "Both nodes stay down, and the leader may lose its disk too.",
        _two_down,
    ),
    OrdinaryFault(
        "disk",
        "A disk is lost",
        "a lost disk",
        "It's the leader's or a follower's, and that node stays down.",
        _disk,
    ),
    OrdinaryFault(
        "power",
        "Every node loses power",
        "a power cut",
        "They start again together, or one follower starts long before the rest.",
        _power,
    ),
)

TRIED = (
    "Each try has a new cluster, its own random timing, and one write before the failover.",
    "The fault strikes as that write's OK is sent, or {later} later.",
    "The followers keep up, or their replication stalls just before the write, or one is far behind.",
    "We try the first and the last follower. A try waits {wait} for an OK or a new leader.",
    "We don't try frozen nodes, wrong clocks, operators' mistakes, faults during a failover, or a failure of "
    "a store or a controller.",
)
"""A description of the variants that all rows share, in the textbook's words."""


# --- one try ---------------------------------------------------------------------------------------


class FaultAttempt(LossAttempt):
    """One variant, played on past a loss until writes work again or `patience_us` is over."""

    def __init__(self, settings: Settings, patience_us: int, seed: int) -> None:
        super().__init__(settings, patience_us, seed)
        self.seed = seed
        self.flow = Flow.STOPPED
        self.pause_us = 0
        """The time from the last fault or restart to the next OK, if one came."""
        self._had_operator = False
        self._lost_us = 0
        self._stalled = ""
        self._is_stall_new = False
        self._write_x: Life | None = None
        self._holders: list[str] = []
        """The nodes that had that write when its OK was sent."""
        self._cut_off = ""
        """The nodes on the first leader's side of a partition."""

    @property
    def is_lost(self) -> bool:
        """True while an acknowledged write is lost. One that was on its way to a follower comes back."""
        return bool(self.cluster.judges.ledger.lost)

    @property
    def followers(self) -> str:
        """The names of the other nodes that have a replica."""
        return "".join(sorted(self.simulation.placements[0].nodes)).replace(LEADER, "")

    def play(self, plan: FaultPlan) -> Work[None]:
        """Play the faults around one write, then the failover, then another client's write."""
        yield from self._wait(REACTION_US)
        for fault in plan.before:
            yield from self._strike(fault)
        struck_us = self.cluster.now_us
        self._say(f"Client 1 writes x=1 to {LEADER}.")
        write = self._write_x = self._send(commands.Write("x", "1", to=LEADER))
        told = len(self.steps)
        # A short stall mustn't outlast a timer, and a failover doesn't wait for a cut-off leader's client.
        is_hurried = self._cut_off or self._is_stall_new
        yield from self._wait(REACTION_US if is_hurried else self.patience_us, lambda: _is_answered(write))
        for fault in plan.after:
            yield from self._strike(fault)
            struck_us = self.cluster.now_us
        if self._stalled and not self._cut_off:
            self.cluster.execute(commands.Heal())
        yield from self._repair(plan)
        yield from self._resume(struck_us)
        if self._cut_off:  # The old leader may still say OK.
            yield from self._wait(self.patience_us, lambda: write.outcome != "pending" or self.is_lost)
        yield from self._wait(REACTION_US)
        self._explain(write, told)

    def time_writes(self) -> Work[int | None]:
        """Return the median time to a write's OK without any fault, or None if one gets no OK."""
        times_us = []
        for number in range(1, TIMED_WRITES + 1):
            yield from self._wait(REACTION_US)
            write = yield from self._ask(commands.Write("x", str(number), to=LEADER), self.patience_us)
            if not _is_ok(write):
                return None
            times_us.append((write.returned_us or 0) - write.called_us)
        return median_low(times_us)

    def _strike(self, fault: PlannedFault) -> Work[None]:
        match fault:
            case ("settle", _):
                self._is_stall_new = False
                yield from self._wait(self.patience_us)
            case ("later", _):
                yield from self._wait(LATER_US)
            case ("stall", names):
                self._stalled, self._is_stall_new = names, True
                self._say(f"Replication from {LEADER} to {listed(names)} stalls.")
                for name in names:
                    self.cluster.execute(commands.Cut(LEADER, name, False))
            case ("shut down", name):
                self._say(f"{name} is shut down, and stays down.", is_fault=True)
                self.cluster.execute(commands.ShutDown(name))
                yield from self._wait(self.patience_us, lambda: self.simulation.nodes[name].state != "up")
            case ("power cut", first):
                yield from self._cut_power(first)
            case (kind, name):
                self._cause(fault)
                if kind in ("isolate", "split"):
                    self._cut_off = LEADER + name
                elif kind == "restart":
                    yield from self._wait(REACTION_US)
                    self._do(f"{name} starts again.", commands.Restart(name))

    def _cut_power(self, first: str) -> Work[None]:
        """Kill all nodes, and start them again: `first` long before the rest, if it's given."""
        names = "".join(self.simulation.nodes)
        self._say("Every node loses power.", is_fault=True)
        self.cluster.execute(commands.Kill(",".join(names)))
        if self._stalled:
            self._stalled = ""
            self.cluster.execute(commands.Heal())
        yield from self._wait(REACTION_US)
        if first:
            self._do(f"{first} is the first to start again.", commands.Restart(first))
            yield from self._wait(self.patience_us, lambda: self._successor() is not None)
            yield from self._wait(REACTION_US)
        says = "The other nodes start again." if first else "The power is back, and they all start again."
        self._do(says, commands.Restart(",".join(names.replace(first, ""))))

    def _repair(self, plan: FaultPlan) -> Work[None]:
        """Do an operator's part, unless a store or a controller does it."""
        simulation = self.simulation
        if simulation.is_managed:
            return
        if simulation.nodes[LEADER].state == "up" and not self._cut_off:
            has_restarted = plan.after[-1].kind in ("restart", "power cut")
            settings = simulation.settings
            starts_read_only = settings.family.followers_judge_writes and settings.standby_writes == "error"
            if has_restarted and starts_read_only:
                yield from self._wait(REACTION_US)
                says = f"{LEADER} has started read-only. An operator lets it take writes."
                self._do(says, commands.SetSetting("standby-writes", "accept", LEADER))
                self._had_operator = True
            return
        yield from self._wait(REACTION_US)
        if (name := self._promote()) is None:
            return
        self._had_operator = True
        yield from self._wait(self.patience_us, lambda: self._successor() == name)
        others = [each.machine.name for each in self._running_followers() if each.machine.name != name]
        if rejoined := [each for each in others if self.cluster.execute(commands.Rejoin(each))]:
            self._say(f"The operator points {listed(rejoined)} at {name}.")

    def _successor(self) -> str | None:
        """Return the running leader, unless it's cut off."""
        leader = self.simulation.placements[0].leader()
        return None if leader is None or leader.machine.name in self._cut_off else leader.machine.name

    def _resume(self, struck_us: int) -> Work[None]:
        """Write until there's an OK, with a longer rest after each error."""
        end_us, rest_us = self.cluster.now_us + self.patience_us, REACTION_US
        yield from self._wait(self.patience_us, lambda: self._successor() is not None)
        if self._successor() not in (None, LEADER) and self.simulation.is_managed:
            self._say(f"{self._successor()} becomes the leader.")
        if self._successor() is not None:
            end_us = self.cluster.now_us + self.patience_us
        probe = None
        for _ in range(PROBES_MAX):
            if (leader := self.simulation.placements[0].leader()) is None:
                break
            name, left_us = leader.machine.name, end_us - self.cluster.now_us
            probe = yield from self._ask(commands.Write("y", "1", "2", name), max(left_us, REACTION_US))
            if _is_ok(probe):
                self.flow = Flow.NEEDED_OPERATOR if self._had_operator else Flow.WENT_ON
                # A cut-off leader that nobody replaced has taken writes all along.
                self.pause_us = 0 if name in self._cut_off else self.cluster.now_us - struck_us
                self._say(f"Writes go on: client 2 writes y=1 to {name}, and is told OK.")
                return
            if self.cluster.now_us >= end_us:
                break
            yield from self._wait(min(rest_us, end_us - self.cluster.now_us))
            rest_us = min(2 * rest_us, self.patience_us // 8)
        why = (
            "there's no leader"
            if probe is None or self.simulation.placements[0].leader() is None
            else f"{name} refuses client 2's write"
            if probe.outcome == "failed"
            else f"{name} hasn't answered client 2's write"
        )
        self._say(f"Writes have stopped: {duration(self.cluster.now_us - struck_us)} later, {why}.")

    def _explain(self, write: Life, position: int) -> None:
        """Add what became of the first write to the steps. It was sent just before that position."""
        self.is_acknowledged = _is_ok(write)
        only = "only " * (len(self._holders) <= len(self.followers))
        if self.is_acknowledged:
            says = f"Client 1 is told OK. So far, x=1 has reached {only}{listed(self._holders)}."
            self.steps.insert(position, LossStep(write.confirmed_us or 0, says))
        else:
            sent = self.steps[position - 1]
            self.steps[position - 1] = sent._replace(says=f"{sent.says} It gets no OK in this run.")
        if self.is_lost:
            why = next(iter(self.cluster.judges.ledger.lost.values()))
            self.steps.append(LossStep(self._lost_us, f"The write is lost: {why}"))
        self.steps.sort(key=lambda each: each.at_us)

    def _say(self, says: str, is_fault: bool = False) -> None:
        self.steps.append(LossStep(self.cluster.now_us, says, is_fault))

    def _wait(self, time_us: int, is_over: Callable[[], bool] = bool) -> Work[None]:
        def watch() -> bool:
            if not self._holders and self._write_x is not None and self._write_x.confirmed is not None:
                self._holders = sorted(self._write_x.confirmed.copies)
            self._lost_us = (self._lost_us or self.cluster.now_us) if self.is_lost else 0
            return is_over()

        yield from super()._wait(time_us, watch)
        watch()

    def _send(self, command: commands.Write) -> Life:
        self.cluster.execute(command)
        lives = self.cluster.judges.ledger.lives
        return lives[max(lives)]

    def _ask(self, command: commands.Write, time_us: int) -> Work[Life]:
        write = self._send(command)
        yield from self._wait(time_us, lambda: write.outcome != "pending")
        return write


def _is_answered(write: Life) -> bool:
    """Return whether a write has ended, or its OK is on its way."""
    return write.outcome != "pending" or write.confirmed is not None


def _is_ok(write: Life) -> bool:
    return write.outcome == "ok"


def attempts(
    fault: OrdinaryFault, settings: Settings, patience_us: int
) -> Iterator[tuple[FaultAttempt, FaultPlan]]:
    """Yield a new cluster for each variant of a fault, the simplest first."""
    first = FaultAttempt(settings, patience_us, 1)
    for seed, plan in enumerate(fault.variants(first.followers, first.simulation.is_managed), 1):
        yield FaultAttempt(settings, patience_us, seed), plan
