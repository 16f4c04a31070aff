"""The state that the parts of one lab run share, and the settings that bring it to the replicas."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import NamedTuple

from server.simulator.cluster import Settings, Simulation, commands
from server.simulator.cluster.limits import SECOND
from server.simulator.cluster.messages import Address, LogEntry, NodeId, Signal
from server.simulator.cluster.phrases import duration
from server.teaching.lab import limits
from server.teaching.lab.messages import LabRemark, LearnerMessage
from server.teaching.lab.node import Entry
from server.teaching.lab.program import CodeMistake, LearnerProgram
from server.teaching.lab.schema import LabChange


@dataclass(frozen=True, slots=True)
class MessageFault(commands.DropNext):
    """`delay A -> B by 300ms for 1s`: like `drop next`, but it can also delay or repeat, and last a while."""

    verb: str = "lose"
    """`lose`, `delay` or `repeat`."""
    delay_us: int = 0
    span_us: int = 0
    """How long it lasts; 0 for the next message only."""


@dataclass(slots=True, eq=False)
class HandlerCall:
    """One call of a learner's handler. Lines, changes and state are only known in a traced run."""

    node: NodeId
    handler: str
    at_us: int
    epoch: int
    """The node's epoch before it."""
    operation: int | None = None
    """The client's request that led to it."""
    sender: NodeId | None = None
    message: LearnerMessage | None = None
    is_repeat: bool = False
    is_idle: bool = False
    """True if a tick or a routine message caused it, and it has changed and answered nothing."""
    sequence: int = 0
    """The last event that belongs to it."""
    arguments: str = ""
    returned: str | None = None
    """The result of `on_ask` or `choose`."""
    line: int | None = None
    """The handler's first line."""
    last_line: int | None = None
    cut_line: int | None = None
    """The line that removed or replaced entries."""
    set_lines: dict[str, int] = field(default_factory=dict)
    """The line that last assigned to `log`, `epoch` or `is_leader`."""
    entry_lines: dict[int, int] = field(default_factory=dict)
    """The line that put each entry into the log, by its index from 1."""
    message_lines: dict[int, int | None] = field(default_factory=dict)
    """The line that sent each message, by its id."""
    changes: list[LabChange] = field(default_factory=list)
    state: dict[str, str] = field(default_factory=dict)
    """The node's variables after it."""
    prints: list[str] = field(default_factory=list)
    mistake: CodeMistake | None = None

    @property
    def is_late(self) -> bool:
        """True if its message took longer than usual."""
        return self.message is not None and self.at_us - self.message.sent_us > limits.LATENCY_US


@dataclass(slots=True, eq=False)
class SentMessage:
    """One of the learner's messages in a traced run."""

    message: LearnerMessage
    call: HandlerCall
    target: NodeId
    line: int | None
    handled: HandlerCall | None = None
    """The call for its first arrival."""


class GivenAnswer(NamedTuple):
    """A call of `self.ok`."""

    call: HandlerCall
    line: int | None
    holders: tuple[NodeId, ...]
    """The nodes that had the value that was written or read."""


class RiskyCut(NamedTuple):
    """A node has removed an acknowledged write from its log, which leaves fewer than two copies."""

    call: HandlerCall
    entry: LogEntry
    holders: tuple[NodeId, ...]


class Harness:
    """The learner's program, the faults that wait for its messages, and a record of what it has done."""

    def __init__(self, program: LearnerProgram, is_traced: bool = False) -> None:
        self.program = program
        self.is_traced = is_traced
        self.calls: list[HandlerCall] = []
        self.requests: dict[int, HandlerCall] = {}
        """The call of `on_write` or `on_read` for each operation."""
        self.writes: dict[tuple[str | None, str | None], list[int]] = {}
        """The operations that wrote each key and value, oldest first."""
        self.placed: dict[tuple[int, Entry], int] = {}
        """The write that an entry stands for at an index."""
        self.answers: dict[int, GivenAnswer] = {}
        self.early_ok: int | None = None
        """The first write that got its OK with fewer than two copies."""
        self.cuts: dict[tuple[NodeId | None, int | None], HandlerCall] = {}
        """The last call in which each node removed each write from its log."""
        self.risky_cut: RiskyCut | None = None
        self.failed: HandlerCall | None = None
        """The first call with a mistake."""
        self.faults: list[tuple[MessageFault, int]] = []
        """Each with the time at which it ends."""
        self.message_count = 0
        self.delivered: set[int] = set()
        self.sent: dict[int, SentMessage] = {}
        """By their numbers."""
        self.stepped_down: dict[NodeId, HandlerCall] = {}
        """The last call in which each node cleared its crown."""
        self._second = self._steps = self._messages = 0

    def only_write(self, key: str | None, value: str | None) -> int | None:
        """Return the operation that wrote a value, unless none or several did."""
        writes = self.writes.get((key, value), ())
        return writes[0] if len(writes) == 1 else None

    def overuse(self, now_us: int, steps: int, messages: int) -> str:
        """Count a handler's work. Return a sentence if that's too much for one second."""
        if now_us // SECOND != self._second:
            self._second, self._steps, self._messages = now_us // SECOND, 0, 0
        self._steps += steps
        self._messages += messages
        if messages and self._messages > limits.SECOND_MESSAGES_MAX:
            return (
                f"Your nodes flood the network with more than {limits.SECOND_MESSAGES_MAX:,} messages in a "
                "second. Does each message cause several more?"
            )
        if self._steps > limits.SECOND_STEPS_MAX:
            return (
                f"Your nodes can't keep up: their loops take {limits.SECOND_STEPS_MAX:,} steps in a second."
            )
        return ""

    def send(self, simulation: Simulation, source: Address, target: Address, message: Signal) -> list[int]:
        """Send a message through the faults that wait on its link. Return its id, and its duplicate's."""
        network, now_us = simulation.network, simulation.now_us
        network.send(source, target, 0, message)
        envelope = next(reversed(network.in_flight.values()))
        ids = [envelope.message_id]
        fault = self._take_fault(source, target, now_us) if self.faults and envelope.fate is None else None
        if fault is None:
            return ids
        if fault.verb == "lose":
            envelope.fate, fate = "loss", "will get lost"
            envelope.arrives_at_us = (now_us + envelope.arrives_at_us) // 2
            simulation.schedule(envelope.arrives_at_us, envelope)
        else:
            fate = f"will take {duration(fault.delay_us)} longer"
            if fault.verb == "repeat":
                network.duplicate(envelope)
                envelope = next(reversed(network.in_flight.values()))
                ids.append(envelope.message_id)
                fate = f"will arrive again {duration(fault.delay_us)} later"
            network.move(envelope, envelope.arrives_at_us + fault.delay_us)
        if not message.is_routine:
            says = f"The message {message.says}" if isinstance(message, LearnerMessage) else "The message"
            ends = [f"the {end}" if len(end) > 1 else end for end in (source, target)]
            simulation.record(
                LabRemark(f"{says} from {ends[0]} to {ends[1]} {fate}.", "bad", (source, target))
            )
        return ids

    def _take_fault(self, source: Address, target: Address, now_us: int) -> MessageFault | None:
        self.faults = [
            (fault, end_us) for fault, end_us in self.faults if not fault.span_us or now_us < end_us
        ]
        for place, (fault, _) in enumerate(self.faults):
            if (fault.source, fault.target) == (source, target):
                if not fault.span_us:
                    del self.faults[place]
                return fault
        return None


@dataclass(frozen=True, slots=True)
class LabSettings(Settings):
    """The settings of a run in the lab. Only Python code can make these: no text names them."""

    harness: Harness = field(kw_only=True, compare=False)


def settings_for(harness: Harness) -> LabSettings:
    """Return the settings of a lab run. Disks take no time, so a handler's log is safe when it ends.

    Its clients outwait a check's patience, and avoid the nodes that are dead."""
    return LabSettings(
        protocol="lab", harness=harness, latency_us=limits.LATENCY_US, jitter_percent=0, flush_us=0,
        apply_us=0, client_latency_us=limits.CLIENT_LATENCY_US, heartbeat_us=limits.TICK_US, keys=1,
        operation_timeout_us=60 * SECOND, discovery="connections",
    )  # fmt: skip


def harness_of(simulation: Simulation) -> Harness:
    """Return the harness of a lab run."""
    assert isinstance(simulation.settings, LabSettings)
    return simulation.settings.harness
