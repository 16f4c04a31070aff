"""Helpers to drive the core by hand: a replica on a fake machine, or a run up to a chosen moment."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any, TypeVar

from server.simulator.cluster import Settings, Simulation, commands
from server.simulator.cluster.disk import Disk
from server.simulator.cluster.events import Event
from server.simulator.cluster.messages import (
    Address,
    AppendEntries,
    AppendEntriesReply,
    ClientReply,
    ClientRequest,
    LogEntry,
    Members,
    Message,
    NodeId,
    Seen,
)
from server.simulator.cluster.protocols.votes.replica import RaftReplica

THREE = Members(("A", "B", "C"))
MS = 1_000
SECOND = 1_000_000

SomeEvent = TypeVar("SomeEvent", bound=Event)


# --- one replica ---------------------------------------------------------------------------------


@dataclass(eq=False)
class HandTimer:
    """A timer that fires when the test advances time."""

    due_us: int
    action: Callable[[], None]
    is_active: bool = True

    def cancel(self) -> None:
        self.is_active = False


@dataclass
class HandMachine:
    """A stand-in for a `Node` and a `Placement`. It records what the replica does; the test advances time."""

    name: NodeId = "B"
    settings: Settings = field(default_factory=Settings)
    first_members: Members = THREE
    now_us: int = 0
    sent: list[tuple[Address, Message]] = field(default_factory=list)
    recorded: list[Event] = field(default_factory=list)
    timers: list[HandTimer] = field(default_factory=list)
    wanted: tuple[NodeId, ...] | None = ("A", "B", "C")
    """The nodes that the operator wants in the cluster."""
    released: list[Members] = field(default_factory=list)
    disk: Disk = field(init=False)

    def __post_init__(self) -> None:
        self.disk = Disk(self)

    def send(self, target: Address, shard: int, message: Message) -> None:
        self.sent.append((target, message))

    def set_timer(self, delay_us: int, action: Callable[[], None]) -> Any:
        self.timers.append(HandTimer(self.now_us + delay_us, action))
        return self.timers[-1]

    def set_alarm(self, at_us: int, action: Callable[[], None]) -> Any:
        return self.set_timer(at_us - self.now_us, action)

    def elapsed_us(self, since_us: int) -> int:
        return self.now_us - since_us

    def record(self, event: Event) -> int:
        self.recorded.append(event)
        return len(self.recorded) - 1

    def blame(self, sequence: int | None) -> None:
        pass

    def draw_election_timeout_us(self) -> int:
        return self.settings.election_timeout_min_us

    def next_term(self, term: int) -> int:
        return term + 1

    def leader(self) -> None:
        return None

    def replicas(self) -> list[Any]:
        return []

    def placement(self, shard: int) -> HandMachine:
        return self

    def takes_reads(self, key: str) -> bool:
        return True

    takes_writes = takes_reads
    arrival = Seen()

    def wanted_nodes(self, leader: NodeId) -> tuple[NodeId, ...] | None:
        return self.wanted

    def show_members(self, leader: NodeId, members: Members) -> None:
        pass

    def release(self, members: Members) -> None:
        self.released.append(members)

    # --- for the test -----------------------------------------------------------------------------

    def pass_time(self, time_us: int) -> None:
        """Advance time and fire every timer that's due by then, in order."""
        end_us = self.now_us + time_us
        while due := [timer for timer in self.timers if timer.is_active and timer.due_us <= end_us]:
            timer = min(due, key=lambda each: each.due_us)
            self.timers.remove(timer)
            self.now_us = timer.due_us
            timer.action()
        self.now_us = end_us

    def take_sent(self, to: Address | None = None) -> list[Message]:
        """Return the messages sent since the last call, optionally to one target. Round numbers are left out,
        because only reads with proof of leadership use them."""
        taken = [without_round(message) for target, message in self.sent if to in (None, target)]
        self.sent = [pair for pair in self.sent if to not in (None, pair[0])]
        return taken

    def happened(self, kind: type[SomeEvent]) -> list[SomeEvent]:
        return [event for event in self.recorded if isinstance(event, kind)]


def without_round(message: Message) -> Message:
    """Return the message with its round set to 0 and without the leader's last index and proof."""
    if isinstance(message, AppendEntries):
        return message._replace(round=0, last_index=None, proved_us=None, proved_index=0)
    return message._replace(round=0) if isinstance(message, AppendEntriesReply) else message


def entry(index: int, term: int, value: str | None = None) -> LogEntry:
    """Return a write to x. Its operation number depends on its index and term, so rivals differ."""
    return LogEntry(index, term, "write", "x", value or f"{index}.{term}", None, 100 * term + index)


def entries(*terms: int, after: int = 0) -> tuple[LogEntry, ...]:
    """Return entries with these terms, starting at index `after` + 1."""
    return tuple(entry(after + number, term) for number, term in enumerate(terms, 1))


def append(
    term: int, new: tuple[LogEntry, ...] = (), previous: tuple[int, int] = (0, 0), commit: int = 0
) -> AppendEntries:
    """Return a leader's message; `previous` is (index, term)."""
    return AppendEntries(term, *previous, new, commit)


def agrees(term: int, received: int, flushed: int | None = None, applied: int = 0) -> AppendEntriesReply:
    """Return a follower's acceptance. Received entries count as flushed unless `flushed` is given."""
    return AppendEntriesReply(term, True, received, received if flushed is None else flushed, applied, 0)


def rejects(term: int, previous_index: int, hint: int) -> AppendEntriesReply:
    """Return a follower's rejection; `hint` is the last index at which the logs may agree."""
    return AppendEntriesReply(term, False, hint, 0, 0, previous_index)


def ask(operation: int, kind: str = "write", value: str | None = "1", **others: Any) -> ClientRequest:
    """Return a client's request for key x."""
    fields = {"attempt": 1, "key": "x", "expected": None, "leader_only": True, **others}
    return ClientRequest(operation=operation, operation_kind=kind, value=value, **fields)


def replica_with(*terms: int, machine: HandMachine | None = None, **settings: Any) -> RaftReplica:
    """Return a follower with entries of these terms on its disk; its own term is the highest of them."""
    machine = machine or HandMachine(settings=changed(**settings))
    replica = RaftReplica(machine, 0)
    replica.term = max(terms, default=1)
    replica.follow(None, "")  # Called while the log is empty, so that no entry is applied yet.
    for each in entries(*terms):
        replica.log.append(each)
    replica.log.flushed_index = len(terms)
    machine.recorded.clear()
    return replica


def machine_of(replica: RaftReplica) -> HandMachine:
    """Return the replica's fake machine."""
    assert isinstance(replica.machine, HandMachine)
    return replica.machine


def terms(replica: RaftReplica) -> list[int]:
    """Return the term of each entry in the replica's log."""
    return [each.term for each in replica.log.entries]


def answers(replica: RaftReplica, client: str = "1") -> list[ClientReply]:
    """Return the replies sent to a client since the last call."""
    sent = machine_of(replica).take_sent(client)
    return [message for message in sent if isinstance(message, ClientReply)]


# --- one run -------------------------------------------------------------------------------------


def changed(**values: Any) -> Settings:
    """Return the default settings with these changes; names have `_` instead of `-`."""
    return Settings().with_values({name.replace("_", "-"): value for name, value in values.items()})


def start(seed: int = 1, **values: Any) -> Simulation:
    """Return a run whose messages take exactly their latency unless `jitter` is given."""
    return Simulation(changed(**{"jitter": 0, **values}), seed)


def after(run: Simulation, time_us: int) -> Simulation:
    """Advance the run by `time_us` and return it."""
    run.run_until(run.now_us + time_us)
    return run


def copy_of(run: Simulation, node: NodeId) -> RaftReplica:
    """Return the replica on one node."""
    return run.nodes[node].replicas[0]


def happened(run: Simulation, kind: type[SomeEvent], since: int = 0, **facts: Any) -> list[SomeEvent]:
    """Return the events of one kind with these facts, starting at trace position `since`."""
    return [
        event
        for event in run.trace[since:]
        if isinstance(event, kind) and all(getattr(event, name) == fact for name, fact in facts.items())
    ]


def run_to(run: Simulation, kind: type[SomeEvent], within_us: int = 60 * SECOND, **facts: Any) -> SomeEvent:
    """Advance the run until this event happens (again) and return it; fail if it doesn't happen in time."""
    since, end_us = len(run.trace), run.now_us + within_us
    while (next_us := run.next_at_us()) is not None and next_us <= end_us:
        run.step()
        found = happened(run, kind, since, **facts)
        if found:
            return found[0]
        since = len(run.trace)
    raise AssertionError(f"{kind.__name__} {facts} did not happen within {within_us / SECOND:g} s")


def write(run: Simulation, value: str = "1", **others: Any) -> int:
    """Command a write to x and return its operation's number."""
    run.execute(commands.Write("x", value, **others))
    return run.operation_count
