"""Values that a node works out when it carries out a write: `compute id uuid()`.

A log carries either the leader's result or the statement. With a statement it also carries the leader's time
and random seed, as a binary log does, so `now()` and `rand()` give the same result everywhere. `sysdate()`
and `uuid()` don't (MariaDB documentation, Unsafe Statements for Statement-based Replication).

Both kinds of value are texts, so requests and entries need no field that would change the trace of old runs.
"""

from __future__ import annotations

from random import Random
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from server.simulator.cluster.machine import Node

INPUTS = {"now()": "time", "rand()": "seed", "sysdate()": "time", "uuid()": "seed"}
"""Every function, and what its result depends on."""
REPEATABLE = ("now()", "rand()")
"""The functions whose input travels with a statement."""

_NOON_SECONDS = 12 * 3600
"""The time of day at which every run begins."""


class FunctionCall(str):
    """A function that a client asks for, such as `uuid()`. A plain text with the same letters isn't one."""


class Computed(str):
    """The value of an entry for a `FunctionCall`. Its text is what travels: the call, or the result."""

    call: FunctionCall
    origin: str
    """The node that carried the write out first."""
    input: int
    """That node's time in seconds, or its seed."""

    @classmethod
    def of(cls, call: FunctionCall, origin: str, given: int, is_statement: bool) -> Computed:
        """Return the value for a call that a node has carried out with this input."""
        computed = cls(call if is_statement else evaluate(call, given))
        computed.call, computed.origin, computed.input = call, origin, given
        return computed

    @property
    def is_statement(self) -> bool:
        """True if every node has to work the value out again."""
        return str(self) == self.call

    @property
    def result(self) -> str:
        """The value that the first node got."""
        return evaluate(self.call, self.input)

    @property
    def carried(self) -> str:
        """The input that travels with the statement, such as `time 12:00:03`; empty if none does."""
        if not self.is_statement or self.call not in REPEATABLE:
            return ""
        return f"time {self.result}" if INPUTS[self.call] == "time" else f"seed {self.input}"


class Evaluator:
    """Works out functions for one replica, with its machine's clock and random stream."""

    __slots__ = ("_machine", "_results")

    def __init__(self, machine: Node) -> None:
        self._machine = machine
        self._results: dict[tuple[int | None, str, int], str] = {}
        """The value that each computed write got here. A restart replays the log, but mustn't change it."""

    def compute(self, operation: int, call: FunctionCall, is_safe: bool) -> Computed:
        """Return the value for a call's entry. A mixed log carries the statement only if `is_safe`."""
        log_format = self._machine.settings.log_format
        is_statement = log_format == "statements" or (log_format == "mixed" and is_safe)
        value = Computed.of(call, self._machine.name, self._own_input(call), is_statement)
        self._results[operation, value.origin, value.input] = value.result
        return value

    def result_of(self, operation: int | None, value: Computed) -> str:
        """Return what a computed value comes to on this node."""
        if not value.is_statement or value.call in REPEATABLE:
            return value.result
        write = operation, value.origin, value.input
        if write not in self._results:
            self._results[write] = evaluate(value.call, self._own_input(value.call))
        return self._results[write]

    def forget(self) -> None:
        """Drop every result, because the replica has lost its data."""
        self._results.clear()

    def _own_input(self, call: str) -> int:
        """Return this node's time in whole seconds, or a new seed of its own."""
        machine = self._machine
        if INPUTS[call] == "time":
            return machine.clock.counted_us(0, machine.now_us) // 1_000_000
        return int(machine.simulation.stream(f"functions/{machine.name}").random() * 1_000_000)


def is_call(text: str | None) -> bool:
    """Return whether a value stands for a function, and not for its letters."""
    return isinstance(text, FunctionCall) or (isinstance(text, Computed) and text.is_statement)


def first_result(value: str | None) -> str | None:
    """Return what an entry's value came to on the node that accepted its write."""
    return value.result if isinstance(value, Computed) else value


def evaluate(call: str, given: int) -> str:
    """Return a function's result for an input. An ID is shortened to five characters, to fit a log cell."""
    if INPUTS[call] == "time":
        seconds = _NOON_SECONDS + given
        return f"{seconds // 3600 % 24:02}:{seconds // 60 % 60:02}:{seconds % 60:02}"
    drawn = Random(given).random()
    return f"0.{int(drawn * 10_000):04}" if call == "rand()" else f"{0xA0000 + int(drawn * 0x60000):x}"
