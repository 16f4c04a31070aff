"""Looks for the shortest way to lose an acknowledged write under settings that are given, not drawn.

A plan has at most one fault before a write, and some more just after its OK. Then the cluster fails over: by
itself, or through an operator who promotes the freshest running follower. Plans are listed by their number of
faults, so the first one that loses the write is a shortest one.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import cache
from itertools import combinations, product
from typing import NamedTuple

from server.observers.guarantees.observed import Record
from server.observers.narration.words import listed
from server.runs.explore.cluster_under_test import ClusterUnderTest, Move
from server.simulator.cluster import Settings, commands
from server.simulator.cluster.replica import Replica
from server.simulator.cluster.settings import NODE_LETTERS, SECOND
from server.work import Work

FAULTS_MAX = 3
EVENTS_MAX = 15_000
"""The most events in one try. Timers of a millisecond would otherwise make it last for minutes."""
STEPS_AT_ONCE = 40
"""Steps of the cluster between two pauses."""
REACTION_US = SECOND
"""The time before the first fault, before a restart, and before an operator acts."""
LEADER = NODE_LETTERS[0]
SEED = 1

_SAYS = {
    "cut": "The link between {leader} and {node} fails.",
    "cut all": "{leader} loses its links to {others}. Clients still reach it.",
    "isolate": "{node} is cut off from the rest of the cluster. Clients still reach it.",
    "split": "{leader} and {node} are cut off from the rest of the cluster. Clients still reach them.",
    "crash": "{node} crashes, and stays down.",
    "restart": "{node} crashes.",
    "wipe": "{node} loses its disk.",
}
TRIED = (
    "Before the write: the leader loses its link to one follower, to all of them, or to the whole cluster.",
    "Just after the OK: the leader is cut off, or nodes crash, restart or lose their disks.",
    f"Each try has one write and up to {FAULTS_MAX} faults. It waits {{wait}} for an OK or a new leader.",
    "It doesn't try losing every disk, frozen nodes, operators' mistakes, or faults during a failover.",
)
"""A description of the plans, in the textbook's words."""


class PlannedFault(NamedTuple):
    """One thing that goes wrong. Its kind is a key of `_SAYS`."""

    kind: str
    node: str = LEADER


class FaultPlan(NamedTuple):
    """The faults of one try: before the write, and just after its OK."""

    before: tuple[PlannedFault, ...]
    after: tuple[PlannedFault, ...]

    @property
    def fault_count(self) -> int:
        """The plan's length."""
        return len(self.before) + len(self.after)


class LossStep(NamedTuple):
    """One sentence of a loss's explanation, in the textbook's words."""

    at_us: int
    says: str
    is_fault: bool = False


@cache
def plans(node_count: int, has_actors: bool) -> tuple[FaultPlan, ...]:
    """Return all plans, the shortest first. `has_actors` says whether there's a store or a controller."""
    followers = NODE_LETTERS[1:node_count]
    isolation = [PlannedFault("isolate")] if followers else []
    # Cut off the leader with a follower only if failover is automatic: no operator promotes the minority.
    splits = [PlannedFault("split", name) for name in followers if has_actors and len(followers) > 1]
    cuts = [PlannedFault("cut all")] if has_actors and followers else []
    cuts += [PlannedFault("cut", name) for name in followers if len(followers) > 1]
    fates = {
        name: [PlannedFault("crash", name), PlannedFault("restart", name)] for name in (LEADER, *followers)
    }
    # While the leader has the write and stays the leader, nothing is lost: so one fault always hits it.
    endings = [
        ending
        for count in range(FAULTS_MAX)
        for others in combinations(followers, count)
        for ending in product(fates[LEADER] + isolation, *(fates[name] for name in others))
    ]
    # Skip plans that mix a crash and a wipe, which equal two crashes, and those that wipe every node.
    endings += [
        tuple(PlannedFault("wipe", name) for name in (LEADER, *others))
        for count in range(min(FAULTS_MAX, len(followers)))
        for others in combinations(followers, count)
    ]
    found = [FaultPlan((fault,), ()) for fault in isolation + splits]
    found += [
        FaultPlan(before, after)
        for before in [(), *((fault,) for fault in isolation + cuts + splits)]
        for after in endings
        if after[0] not in before
    ]
    short = (plan for plan in found if plan.fault_count <= FAULTS_MAX)
    return tuple(sorted(short, key=lambda plan: plan.fault_count))


_TAGS = ("agent-no-failover", "agent-no-sync")
"""Settings that a file gives to one member. Only the last node gets them, by a command."""


class LossAttempt:
    """One plan, played on a new cluster. No wait lasts longer than `patience_us`."""

    def __init__(self, settings: Settings, patience_us: int, seed: int = SEED) -> None:
        tags = [name for name in _TAGS if settings.value(name)]
        self.cluster = ClusterUnderTest(settings.with_values(dict.fromkeys(tags, False)), seed)
        self.simulation = self.cluster.simulation
        for name in tags:
            self.cluster.execute(commands.SetSetting(name, True, NODE_LETTERS[settings.nodes - 1]))
        self.patience_us = patience_us
        self.steps: list[LossStep] = []
        self.is_acknowledged = False

    @property
    def entries(self) -> list[Move]:
        """The commands that replay it."""
        return self.cluster.entries

    @property
    def event_count(self) -> int:
        """How much work it has been."""
        return len(self.simulation.trace)

    @property
    def is_cut_short(self) -> bool:
        """True if it needed too many events to reach its end."""
        return self.event_count > EVENTS_MAX

    @property
    def is_lost(self) -> bool:
        """True once the acknowledged write is lost."""
        return "durable" in self.cluster.breaches

    def play(self, plan: FaultPlan) -> Work[None]:
        """Play until the write is lost or has survived, pausing regularly."""
        yield from self._wait(REACTION_US)
        for fault in plan.before:
            self._cause(fault)
        yield from self._write()
        if not self.is_acknowledged:
            return
        for fault in plan.after:
            self._cause(fault)
        yield from self._wait(REACTION_US)
        for fault in plan.after:
            if fault.kind == "restart" and not self.is_lost:
                self._do(f"{fault.node} starts again.", commands.Restart(fault.node))
        if not self.is_lost:
            yield from self._fail_over(plan)
        if self.is_lost:
            breach = self.cluster.breaches["durable"]
            self.steps.append(LossStep(breach.at_us, f"The write is lost: {breach.says}"))

    def _cause(self, fault: PlannedFault) -> None:
        others = tuple(name for name in self.simulation.nodes if name != LEADER)
        says = _SAYS[fault.kind].format(leader=LEADER, node=fault.node, others=listed(others))
        self.steps.append(LossStep(self.cluster.now_us, says, True))
        if fault.kind in ("isolate", "split"):
            side = tuple(dict.fromkeys((LEADER, fault.node)))
            rest = tuple(end for end in (*others, *self.simulation.actors) if end not in side)
            self.cluster.execute(commands.Partition((side, rest)))
        elif fault.kind in ("cut", "cut all"):
            for name in others if fault.kind == "cut all" else (fault.node,):
                self.cluster.execute(commands.Cut(LEADER, name, False))
        else:
            self.cluster.execute((commands.Wipe if fault.kind == "wipe" else commands.Kill)(fault.node))

    def _write(self) -> Work[None]:
        """Write to the first leader. After an error, try once more when things have settled."""
        client, lives = self.simulation.clients["1"], self.cluster.judges.ledger.lives
        settled_us = self.cluster.now_us + self.patience_us

        def confirmed() -> Record | None:
            return lives[max(lives)].confirmed if lives else None

        for value, says in (("1", "A client writes"), ("2", "The client got no OK. Later, it writes")):
            self._do(f"{says} x={value} to {LEADER}.", commands.Write("x", value, to=LEADER))
            # The faults strike while the OK is still on its way.
            yield from self._wait(self.patience_us, lambda: not client.pending or confirmed() is not None)
            if record := confirmed():
                self.is_acknowledged, holders = True, sorted(record.copies)
                only = "only " * (len(holders) < len(self.simulation.nodes))
                says = f"The client is told OK. So far, the write has reached {only}{listed(holders)}."
                self.steps.append(LossStep(self.cluster.now_us, says))
            if self.is_acknowledged or client.pending:
                return
            yield from self._wait(settled_us - self.cluster.now_us)

    def _fail_over(self, plan: FaultPlan) -> Work[None]:
        """Wait for a leader, if the first one is gone. Without a store or a controller, promote one."""
        simulation, faults = self.simulation, (*plan.before, *plan.after)
        if not simulation.is_managed:
            if not any(PlannedFault(kind) in faults for kind in ("crash", "wipe", "isolate")):
                return
            if not self._promote():
                return
        leaders = self.cluster.judges.invariants.leaders
        count = len(leaders)
        if simulation.is_managed or simulation.leader(0) in (None, simulation.nodes[LEADER]):
            yield from self._wait(self.patience_us, lambda: len(leaders) > count or self.is_lost)

    def _running_followers(self) -> list[Replica]:
        replicas = self.simulation.replicas(0)
        return [each for each in replicas if each.machine.name != LEADER and each.machine.state == "up"]

    def _promote(self) -> str | None:
        """Promote the freshest running follower, and return its name if there is one."""
        if not (running := self._running_followers()):
            return None
        name = max(running, key=lambda each: each.log.last_id).machine.name
        says = f"An operator promotes {name}. No running follower has more of the log."
        self._do(says, commands.Promote(name))
        return name

    def _do(self, says: str, command: commands.Command) -> None:
        if self.cluster.execute(command):
            self.steps.append(LossStep(self.cluster.now_us, says))

    def _wait(self, time_us: int, is_over: Callable[[], bool] = bool) -> Work[None]:
        """Let time pass, but only until `is_over`."""
        end_us, count = self.cluster.now_us + max(0, time_us), 0
        while self.cluster.now_us < end_us and not is_over() and not self.is_cut_short:
            next_us = self.simulation.next_at_us()
            self.cluster.advance(end_us if next_us is None else min(next_us, end_us))
            if (count := count + 1) % STEPS_AT_ONCE == 0:
                yield
        yield


class SearchPart(NamedTuple):
    """The result of one part of a search."""

    position: int
    """The next plan to try."""
    plan_count: int
    tries: int
    acknowledged: int
    """How many of these tries got an OK for their write."""
    cut_short: int
    """How many didn't reach their end."""
    fault_count: int
    """The length of the last plan that was tried."""
    loss: LossAttempt | None = None


def search(
    settings: Settings, patience_us: int, position: int = 0, events_max: float = float("inf")
) -> Work[SearchPart]:
    """Try the plans from a position on, until one loses the write or `events_max` events have been played."""
    listing = plans(settings.nodes, ClusterUnderTest(settings, SEED).simulation.is_managed)
    tries = acknowledged = cut_short = event_count = fault_count = 0
    unanswered: set[tuple[PlannedFault, ...]] = set()
    while position < len(listing):
        plan = listing[position]
        if plan.before not in unanswered:  # Without an OK, it doesn't matter what would follow.
            if event_count >= events_max:
                break
            attempt = LossAttempt(settings, patience_us)
            yield from attempt.play(plan)
            tries, fault_count = tries + 1, plan.fault_count
            acknowledged += attempt.is_acknowledged
            if attempt.is_lost:
                return SearchPart(
                    position + 1, len(listing), tries, acknowledged, cut_short, fault_count, attempt
                )
            cut_short += attempt.is_cut_short
            event_count += attempt.event_count
            if not attempt.is_acknowledged:
                unanswered.add(plan.before)
        position += 1
    return SearchPart(position, len(listing), tries, acknowledged, cut_short, fault_count)
