"""One write, step by step, and the stop at which each replication policy says OK.

No policy's rule is repeated here. The write is replayed once under each policy, which comes into force as
soon as the client has asked, and each OK is read from its own run.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from copy import deepcopy
from itertools import chain
from typing import NamedTuple, TypedDict

from server.observers.guarantees import Life
from server.observers.narration.waiting import awaited_for
from server.runs.run.branches import TimedCommand
from server.runs.run.comparison import AnyRun
from server.runs.run.frames import State, StepFrame
from server.runs.run.recorded_source import UNCHANGEABLE
from server.runs.run.replay import give
from server.runs.run.run import Run
from server.runs.run.stops import StopFrame, applied_us, deciding, running_holders, stops
from server.runs.run.trial import Budget, OverBudget, Trial
from server.simulator.cluster.acknowledge import ACKNOWLEDGE_POLICIES
from server.simulator.cluster.commands import CommandRefused, SetSetting
from server.simulator.cluster.phrases import duration
from server.work import Work

EVENTS_BEFORE_MAX = 30_000
"""The most events that may come before a write: they're replayed for each policy."""
EVENTS_AFTER_MAX = 5_000
"""The most events that a write is followed through."""
SETTLED_US = 10_000_000
"""How long to wait, once the client has its outcome, for nodes that may still apply the write."""


class PolicyFrame(TypedDict):
    """One write under one replication policy."""

    replication: str
    says: str
    """When OK comes, or why it doesn't."""
    stops: list[StopFrame]
    marks: dict[str, int | None]
    """The stop on this track at which each policy says OK in its own run; `None` if it never does."""
    steps: list[StepFrame]
    """The events since the client asked."""


class TrackFrame(TypedDict):
    """One write, step by step."""

    write: str
    """Its name, such as `x=1`."""
    replication: str
    """The policy that was in force when the client asked."""
    now_us: int
    """How far the run itself has come. Anything later is what will happen if nobody interferes."""
    state: State
    """The visible state when the client asked. Until then, the runs are the same."""
    policies: list[PolicyFrame]


Begun = tuple[AnyRun, Iterator[None]]
"""A run that has started again, and what has to be played before its first command."""
Begin = Callable[[], Begun | Work[Begun]]
"""Starts the run again, at once or with pauses."""


class TrackedWrite(NamedTuple):
    """A write of a run that may go on."""

    operation: int
    called_us: int
    """When the client asked."""
    called_sequence: int
    """The event at which it did."""
    now_us: int
    """How far the run has come."""
    lost_us: int
    """When it lost the write, or 0."""


def find_write(run: AnyRun, operation: int) -> TrackedWrite:
    """Return a write of this run. Raises `CommandRefused` if there's none, or if it can't be replayed."""
    if not isinstance(run, Run):
        raise CommandRefused(
            "Each run of a comparison has its own writes. Open one of them in the playground."
        )
    if run.feed is not None:
        raise CommandRefused(UNCHANGEABLE)
    family = run.simulation.settings.family
    if run.system.parameters or family.clients_choose_policy or not family.has_log:
        raise CommandRefused("Step by step compares the textbook's kinds of replication. Try it there.")
    life = run.judges.ledger.lives.get(operation)
    if life is None or not life.is_mutation:
        raise CommandRefused(f"Operation {operation} isn't a write of this run. Choose one from the ledger.")
    lost_us = 0
    if operation in run.judges.lost:
        lost_us = next(link["at_us"] for link in run.why(None, operation) if link["asked"])
    return TrackedWrite(operation, life.called_us, life.called_sequence, run.now_us, lost_us)


def _begun(begin: Begin) -> Work[Begun]:
    found = begin()
    return found if isinstance(found, tuple) else (yield from found)


def track(write: TrackedWrite, begin: Begin, commands: Sequence[TimedCommand]) -> Work[TrackFrame]:
    """Replay a write under each policy, pausing after every event. `commands` are those of its run.

    Raises `CommandRefused` if too much happened before it."""
    operation = write.operation
    own = _WriteReplay(*(yield from _begun(begin)), commands, operation)
    if write.called_sequence - own.run.event_count > EVENTS_BEFORE_MAX:
        raise CommandRefused(
            f"More than {EVENTS_BEFORE_MAX:,} events came before this write, too many to replay. Start a new "
            "run and write again."
        )
    yield from own.play_until_asked()
    state = deepcopy(own.run.state)
    replication = own.life.replication or str(state["settings"]["replication"])
    replays = {}
    for policy in ACKNOWLEDGE_POLICIES:
        replay = own
        if policy != replication:
            replay = _WriteReplay(*(yield from _begun(begin)), commands, operation)
            replay.run.plain_operation = operation
            yield from replay.play_until_asked()
            replay.run.execute(SetSetting("replication", policy))
            replay.run.fixed = ("replication",)
        with suppress(OverBudget):
            yield from replay.follow(write.lost_us)
        replays[policy] = replay
    decided = [deciding(replay.run, replay.life) for replay in replays.values()]
    heeded = {each.source for each in decided if each is not None}
    frames = [replay.frame(policy, heeded) for policy, replay in replays.items()]
    for frame in frames:
        for other in frames:
            frame["marks"][other["replication"]] = _mark(frame["stops"], other["stops"])
    return {
        "write": own.life.noun,
        "replication": replication,
        "now_us": write.now_us,
        "state": state,
        "policies": frames,
    }


def _mark(here: Sequence[StopFrame], there: Sequence[StopFrame]) -> int | None:
    """Return the stop `here` at which the OK of another run belongs, or None if that run has no OK.

    It's the same step or, if this run doesn't have it, the last one by then."""
    ok = next((stop for stop in there if stop["is_ok"]), None)
    if ok is None:
        return None
    same = [number for number, stop in enumerate(here) if stop["name"] == ok["name"]]
    return same[0] if same else bisect_right(here, ok["at_us"], key=lambda stop: stop["at_us"]) - 1


class _WriteReplay:
    """One replay of the write."""

    def __init__(
        self, run: AnyRun, opening: Iterator[None], commands: Sequence[TimedCommand], operation: int
    ) -> None:
        assert isinstance(run, Run)
        self.run = run
        self.operation = operation
        self.moves = chain(opening, give(run, commands, may_differ=True), _rest(run))
        self.why_not = "too much else happened to follow it any further"
        """Why there's no OK."""
        self.policy = ""
        """The policy when OK came, or the latest one."""

    @property
    def life(self) -> Life:
        """The write, as the ledger knows it."""
        return self.run.judges.ledger.lives[self.operation]

    def play_until_asked(self) -> Work[None]:
        """Play until the client asks for the write."""
        while self.operation not in self.run.judges.ledger.lives:
            next(self.moves)
            self.run.take_steps()  # Nobody sees these.
            yield

    def follow(self, until_us: int) -> Work[None]:
        """Play on until `until_us`, until the client has its outcome, and until the write has settled.

        Raises `OverBudget`."""
        run, life = self.run, self.life
        trial = Trial(run, Budget(EVENTS_AFTER_MAX))
        ended_us: int | None = None
        for _ in self.moves:
            if life.confirmed_us in (None, run.now_us):
                self.policy = life.replication or str(run.state["settings"]["replication"])
            if ended_us is None and life.outcome != "pending":
                ended_us, self.why_not = run.now_us, self._missing()
            is_over = ended_us is not None and run.now_us >= until_us
            if is_over and (self._is_settled() or run.now_us > (ended_us or 0) + SETTLED_US):
                break
            trial.check_budget()
            yield

    def _missing(self) -> str:
        """Say why the client got no OK."""
        life, memory = self.life, self.run.narrator.memory
        waiting = awaited_for(memory, life)
        if life.outcome == "failed":
            return f"{life.noun} didn't happen"
        if waiting:
            return f"it has to wait for {waiting}"
        if not life.records:
            return "no leader ever got the request"
        leader = life.records[-1].created_by
        state = memory.state(leader)
        if state != "up":
            return f"{leader} {'died' if state == 'dead' else 'froze'} before it could send one"
        return f"none came within {duration(self.run.now_us - life.called_us)}"

    def _is_settled(self) -> bool:
        """Return whether every running node has applied the write and its leader knows, or none has it any
        more."""
        life, nodes = self.life, self.run.state["nodes"]
        running = running_holders(self.run, life)
        copies = [record.copies[name] for record in life.records for name in running if name in record.copies]
        if copies and all(copy.gone_us is not None for copy in copies):
            return True
        if not copies or not applied_us(life).keys() >= set(running):
            return False
        record = life.records[-1]
        leader = nodes.get(record.created_by)
        if leader is None or leader["state"] != "up" or (replica := leader["replicas"][life.shard]) is None:
            return True
        known = [name for name, each in replica["progress"].items() if each["held"] >= record.index]
        return replica["role"] != "leader" or set(running) <= {record.created_by, *known}

    def frame(self, policy: str, heeded: set[str]) -> PolicyFrame:
        """Return what pages show. The caller adds the marks."""
        steps = self.run.take_steps()
        return {
            "replication": policy,
            "says": self._summary(policy),
            "stops": stops(self.run, self.life, steps, heeded),
            "marks": {},
            "steps": steps,
        }

    def _summary(self, policy: str) -> str:
        life = self.life
        rule = f"With {policy}{f', then {self.policy}' if self.policy != policy else ''}"
        if life.confirmed_us is None:
            return f"{rule}, there's no OK: {self.why_not}."
        after = duration(life.confirmed_us - life.called_us)
        later = f" Later, {life.noun} is lost." if self.operation in self.run.judges.lost else ""
        return f"{rule}, {life.confirmed_by} takes {after} to say OK.{later}"


def _rest(run: Run) -> Iterator[None]:
    """Go on without any commands, pausing after every event."""
    while run.step():
        yield
