"""Checks whether the history of a register, from any source, is linearizable.

Linearizable (Herlihy & Wing, 1990) means that every operation can be assigned a moment between its call and
its return, such that a single register that executes them in that order gives the same answers. Keys are
independent registers, and a history is linearizable if the part of each key is (locality, *ibid.*), so each
key is searched separately.

If every value is written at most once, sorting is enough (Gibbons & Korach, *Testing Shared Memories*, 1997):
see `_by_intervals`. Otherwise the history is searched.

The search is just-in-time linearization (Lowe, *Testing for Linearizability*, 2017). It goes through the
calls and returns in order, and keeps every *configuration* that can still explain the answers: the register's
value and the open operations that have taken effect. An operation must have taken effect by the time it
returns, so only at that point does the search try out which others came before it. Equal configurations are
visited once, as in Wing & Gong's search. Open operations are bits of an integer; bits are reused after the
operation returns, so integers stay small in long histories.

Outcomes mean:

- `ok`: it happened between call and return. A `delete` writes `None`.
- `unknown`, `pending`: a write, cas or delete may take effect at any time after its call, or never; a read
  tells nothing.
- `failed`: it didn't happen. A failed cas with a `found` value counts as a read of that value. Without one
  (`None`) it's ignored, because an empty register and a missing value look the same.

Five shortcuts keep the search small. Each drops only configurations that another one covers:

- A read takes effect as soon as its value is there.
- A write whose value no operation will see can be placed right before any other write.
- A value that an operation must still see isn't overwritten unless it can be written again.
- Using up an unanswered operation is never better than keeping it.
- Unanswered operations that ask for the same thing are interchangeable.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable, Iterator, Sequence
from itertools import pairwise
from math import inf
from typing import NamedTuple

from server.observers.guarantees.process_order import OrderedSearch, has_value_order
from server.observers.guarantees.search import RegisterAccess, Search
from server.simulator.cluster.phrases import mention

EXPLORED_MAX = 20_000_000
"""Possibilities tried for one key before it counts as undecided: about ten seconds."""
EXPLORED_TOTAL_MAX = 40_000_000
"""Possibilities tried for all keys of a history together: about twenty seconds."""
EXPLORED_LEAST = 1_000_000
"""Possibilities that each key may try even if earlier keys have used up the total."""

_WIDTHS = (8, 128, None)
"""Number of configurations kept at a time, for successive searches."""


class HistoryOperation(NamedTuple):
    """One operation as its caller saw it. `called` and `returned` are positions in a single order of all
    calls and returns (any integers); the two `…_at` fields are for display only."""

    identity: int
    process: str
    kind: str
    """`write`, `read`, `cas` or `delete`."""
    key: str
    value: str | None
    """The value written or read, or set by a cas; `None` is an empty register."""
    expected: str | None
    """For `cas`: the value that had to be there."""
    outcome: str
    """`ok`, `failed`, `unknown` or `pending`."""
    called: int
    returned: int | None
    """`None` while pending; ignored if the outcome is unknown."""
    found: str | None = None
    """For a failed cas: the value it found instead, if known."""
    called_at: float = 0
    returned_at: float | None = None
    follows_own: bool = False
    """True if it comes after its process's earlier operations, even where their positions overlap."""

    @property
    def label(self) -> str:
        """`write 1`, `read 2`, `read nothing`, `cas 1→2`, `delete`."""
        value = "nothing" if self.value is None else self.value
        if self.kind == "read" and self.outcome != "ok":
            return "read"
        if self.kind == "cas":
            label = f"cas {'nothing' if self.expected is None else self.expected}→{value}"
            return label if self.found is None else f"{label}, found {self.found}"
        return "delete" if self.kind == "delete" else f"{self.kind} {value}"


class KeyVerdict(NamedTuple):
    """The result of the search for one key."""

    key: str
    held: bool | None
    """`None` if it couldn't be decided within the limit."""
    operations: int
    explored: int
    """Number of possibilities tried."""
    counterexample: tuple[HistoryOperation, ...]
    """If not linearizable: a small subset of operations that already isn't, in order of call."""
    says: str


def check_history(
    operations: Sequence[HistoryOperation], explored_max: int = EXPLORED_MAX, initial: str | None = None
) -> list[KeyVerdict]:
    """Return a verdict for each key, in order of first use. `initial` is each register's first value."""
    by_key: dict[str, list[HistoryOperation]] = {}
    for operation in operations:
        by_key.setdefault(operation.key, []).append(operation)
    verdicts, left = [], EXPLORED_TOTAL_MAX
    for key, part in by_key.items():
        verdict = check_key(key, part, initial, min(explored_max, max(left, EXPLORED_LEAST)), spell=str)
        left -= verdict.explored
        verdicts.append(verdict)
    return verdicts


def check_key(
    key: str,
    operations: Sequence[HistoryOperation],
    initial: str | None = None,
    explored_max: int = EXPLORED_MAX,
    spell: Callable[[str], str] = mention,
) -> KeyVerdict:
    """Return the verdict for one key's history, given the register's first value. `spell` writes keys and
    values into its sentence; those from a history file already have their quotes."""

    def is_refuted(part: Sequence[HistoryOperation]) -> bool:
        return search_history(part, initial, explored_max).held is False

    count, explored = len(operations), 0
    held = _by_intervals(operations, initial)
    if held is False:
        small = _smallest(operations, lambda part: _by_intervals(part, initial) is False)
        small = shrink(small, is_refuted)
    elif held is None:
        search = search_history(operations, initial, explored_max)
        held, explored = search.held, search.explored
        small = _smallest(operations, is_refuted) if held is False else []
    if held is None:
        says = f"Undecided after {explored_max:,} possibilities."
        return KeyVerdict(key, None, count, explored, (), says)
    if held:
        return KeyVerdict(key, True, count, explored, (), "Linearizable.")

    def spelled(value: str | None) -> str | None:
        return None if value is None else spell(value)

    told = [each._replace(value=spelled(each.value), expected=spelled(each.expected)) for each in small]
    return KeyVerdict(key, False, count, explored, tuple(small), explain(spell(key), told, spelled(initial)))


def search_history(operations: Sequence[HistoryOperation], initial: str | None, explored_max: int) -> Search:
    """Search for an order that explains the history; `held` is the answer. Narrow searches that keep few
    configurations come first: any explanation they find is valid."""
    numbers: dict[str | None, int] = {}
    by_place = {place: step for place, each in enumerate(operations) if (step := _step(each, numbers))}
    steps = list(by_place.values())
    predecessors = {
        by_place[later]: by_place[earlier]
        for earlier, later in _own_overlaps(operations)
        if later in by_place
    }
    first = numbers.setdefault(initial, len(numbers))
    explored = 0
    if predecessors:  # If the file's order is the true one, this much smaller search finds an explanation.
        search = search_history(_without_own_overlaps(operations), initial, explored_max // 2)
        if search.held:
            return search
        explored = search.explored
    for width in _WIDTHS:
        problem = (steps, first, len(numbers), explored_max - explored, width)
        search = OrderedSearch(*problem, predecessors) if predecessors else Search(*problem)
        search.run()
        explored += search.explored
        if search.held is not None or not search.is_cut:
            break
    search.explored = explored
    return search


def _own_overlaps(operations: Sequence[HistoryOperation]) -> Iterator[tuple[int, int]]:
    """Yield the indexes of each pair of operations that overlap although one process ran them in turn."""
    if not any(each.follows_own for each in operations):
        return
    latest: dict[str, int] = {}
    for place, each in sorted(enumerate(operations), key=lambda pair: pair[1].called):
        earlier = latest.get(each.process)
        if each.follows_own and earlier is not None and _certain_end(operations[earlier]) > each.called:
            yield earlier, place
        if each.outcome == "ok":
            latest[each.process] = place


def _without_own_overlaps(operations: Sequence[HistoryOperation]) -> list[HistoryOperation]:
    """End each operation before its process calls the next. This also orders it before later calls of other
    processes, so the result can only prove that the history is linearizable, never that it isn't."""
    stricter = [
        each._replace(called=2 * each.called, returned=each.returned and 2 * each.returned)
        for each in operations
    ]
    for earlier, later in reversed(list(_own_overlaps(operations))):
        stricter[earlier] = stricter[earlier]._replace(returned=stricter[later].called - 1)
    return stricter


def _by_intervals(operations: Sequence[HistoryOperation], initial: str | None) -> bool | None:
    """Return whether a history is linearizable, or `None` if only a search can tell.

    Take the operations that wrote or saw one value. If one of them ended before another began, the register
    held that value all the time between (a *forward zone*). Otherwise it need only have held it for a moment
    between the last call and the first return (a *backward zone*). As a register holds one value at a time,
    no two forward zones may overlap, and no backward zone may lie within one (Gibbons & Korach 1997, §4).

    Values written more than once are left out. If the others contradict each other, so does the whole.
    """
    writers: dict[str | None, list[HistoryOperation]] = {}
    readers: dict[str | None, list[HistoryOperation]] = {}
    for each in operations:
        if each.kind != "read" and each.outcome != "failed":
            writers.setdefault(_produced(each), []).append(each)
        if _certain_end(each) < inf:
            for value in _observed(each):
                readers.setdefault(value, []).append(each)
    is_complete = all(each.kind != "cas" or each.outcome == "failed" for each in operations)
    held, moments = list[tuple[float, float]](), list[tuple[float, float]]()
    zones: dict[str | None, tuple[float, float]] = {}
    for value in {**writers, **readers}:
        spans = [(float(each.called), _certain_end(each)) for each in writers.get(value, [])]
        if value == initial:
            spans.append((-inf, -inf))
        if len(spans) > 1:
            is_complete = False
            continue
        if not spans:
            return False  # Nobody ever wrote it.
        (written, _) = spans[0]
        spans += [(each.called, _certain_end(each)) for each in readers.get(value, [])]
        last_call, first_end = max(called for called, _ in spans), min(end for _, end in spans)
        zones[value] = (last_call, first_end)
        if first_end < written:
            return False
        if first_end < last_call:
            held.append((first_end, last_call))
        elif first_end < inf:  # Otherwise it may never have been written.
            moments.append((last_call, first_end))
    held.sort()
    if any(following[0] < zone[1] for zone, following in pairwise(held)):
        return False
    for last_call, first_end in moments:
        place = bisect_left(held, (last_call,)) - 1
        if place >= 0 and first_end < held[place][1]:
            return False
    return _keeps_own_order(operations, zones) if is_complete else None


def _keeps_own_order(
    operations: Sequence[HistoryOperation], zones: dict[str | None, tuple[float, float]]
) -> bool:
    """Return whether values that are written once can come in the order in which each process met them."""
    constraints = []
    for earlier, later in _own_overlaps(operations):
        first, second = operations[earlier], operations[later]
        if second.outcome == "failed" or (second.kind == "read" and second.outcome != "ok"):
            continue
        if _produced(first) != _produced(second):
            constraints.append((_produced(first), _produced(second)))
        elif second.kind != "read":
            return False  # The process read the value before it wrote it.
    return not constraints or has_value_order(zones, constraints)


def _step(operation: HistoryOperation, numbers: dict[str | None, int]) -> RegisterAccess | None:
    """Return the step that the search must place for an operation, or `None` if it constrains nothing."""

    def number(value: str | None) -> int:
        return numbers.setdefault(value, len(numbers))

    outcome, kind = operation.outcome, operation.kind
    returned = operation.returned if outcome in ("ok", "failed") else None
    if outcome == "failed":
        if kind != "cas" or operation.found is None or returned is None:
            return None
        return RegisterAccess("read", number(operation.found), -1, operation.called, returned)
    if kind == "read":
        if returned is None:
            return None
        return RegisterAccess("read", number(operation.value), -1, operation.called, returned)
    if kind == "cas":
        value, expected = number(operation.value), number(operation.expected)
        return RegisterAccess("cas", value, expected, operation.called, returned)
    value = number(operation.value if kind == "write" else None)
    return RegisterAccess("write", value, -1, operation.called, returned)


# --- counterexamples ------------------------------------------------------------------------------

_SHRINK_CHECKS_MAX = 2_000
_EXHAUSTIVE_BELOW = 64


Refutation = Callable[[Sequence[HistoryOperation]], bool]
"""Returns true if a history is certainly not linearizable."""


def _smallest(operations: Sequence[HistoryOperation], is_refuted: Refutation) -> list[HistoryOperation]:
    """Return a small part of a refuted history that is refuted, too."""
    return shrink(_shortest_prefix(operations, is_refuted), is_refuted)


def _shortest_prefix(
    operations: Sequence[HistoryOperation], is_refuted: Refutation
) -> list[HistoryOperation]:
    """Return the history up to the first return that can't be explained. Every prefix of a linearizable
    history is linearizable, so bisection finds it."""
    returns = sorted(
        operation.returned
        for operation in operations
        if operation.outcome in ("ok", "failed") and operation.returned is not None
    )
    first = bisect_left(returns[:-1], True, key=lambda moment: is_refuted(_until(operations, moment)))
    return _until(operations, returns[first])


def _until(operations: Sequence[HistoryOperation], moment: int) -> list[HistoryOperation]:
    """Return the history as it was known at a moment: operations that hadn't returned are pending."""
    part = []
    for operation in operations:
        if operation.called > moment:
            continue
        returned = operation.returned
        if operation.outcome in ("ok", "failed") and (returned is None or returned > moment):
            if operation.kind == "read" or operation.outcome == "failed":
                continue
            operation = operation._replace(outcome="pending", returned=None, returned_at=None)
        part.append(operation)
    return sorted(part, key=lambda operation: operation.called)


def shrink(operations: list[HistoryOperation], is_refuted: Refutation) -> list[HistoryOperation]:
    """Remove operations, in ever smaller chunks, as long as the rest is still refuted.

    A write stays if a remaining operation could have seen its value. So the rest explains the problem of the
    whole history, and no value comes from nowhere."""
    kept, chunk, checks = operations, max(1, len(operations) // 2), 0
    while checks < _SHRINK_CHECKS_MAX:
        dropped_any = False
        start = 0
        while start < len(kept) and checks < _SHRINK_CHECKS_MAX:
            rest = _without(kept, start, start + chunk)
            checks += 1
            if len(rest) < len(kept) and is_refuted(rest):
                kept, dropped_any = rest, True
            else:
                start += chunk
        if chunk == 1 and not (dropped_any and len(kept) < _EXHAUSTIVE_BELOW):
            break
        chunk = max(1, chunk // 2)
    return kept


def _without(kept: list[HistoryOperation], start: int, end: int) -> list[HistoryOperation]:
    """Return the history without a chunk, but keep its writes that the rest may have seen."""
    dropped = set(range(start, min(end, len(kept))))
    while True:
        seen: dict[str | None, float] = {}
        for place, operation in enumerate(kept):
            if place not in dropped:
                for value in _observed(operation):
                    moment = _certain_end(operation)
                    seen[value] = max(seen.get(value, moment), moment)
        needed = [
            place
            for place in range(start, min(end, len(kept)))
            if place in dropped
            and kept[place].kind != "read"
            and kept[place].outcome != "failed"
            and seen.get(_produced(kept[place]), -1) > kept[place].called
        ]
        if not needed:
            return [operation for place, operation in enumerate(kept) if place not in dropped]
        dropped.difference_update(needed)


def _certain_end(operation: HistoryOperation) -> float:
    """Return when an operation was certainly over; infinity if nobody was told."""
    is_certain = operation.outcome in ("ok", "failed") and operation.returned is not None
    return float(operation.returned or 0) if is_certain else inf


def _precedes(earlier: HistoryOperation, later: HistoryOperation) -> bool:
    """Return whether one operation was certainly over before another began."""
    if later.follows_own and earlier.process == later.process and earlier.outcome == "ok":
        return earlier.called < later.called
    return _certain_end(earlier) < later.called


def _produced(operation: HistoryOperation) -> str | None:
    """Return the value that a write, cas or delete leaves in the register."""
    return None if operation.kind == "delete" else operation.value


def _observed(operation: HistoryOperation) -> tuple[str | None, ...]:
    """Return the values that this operation proves were in the register."""
    if operation.outcome == "failed":
        return () if operation.found is None else (operation.found,)
    if operation.kind == "read":
        return (operation.value,) if operation.outcome == "ok" else ()
    return (operation.expected,) if operation.kind == "cas" else ()


def explain(key: str, operations: Sequence[HistoryOperation], initial: str | None = None) -> str:
    """Explain in one sentence why these operations can't be put in order."""
    count = len(operations)
    certain = [operation for operation in operations if operation.outcome in ("ok", "failed")]
    last = max(certain, key=_certain_end, default=None)
    if last is not None and last.kind == "read" and last.outcome == "ok":
        written = [
            operation
            for operation in operations
            if operation.kind != "read" and _produced(operation) == last.value
        ]
        value = _shown(last)
        if not written and last.value not in (None, initial):
            return f"Not linearizable: {key} was read as {value}, which was never written."
        if not written and last.value is None and initial is not None:
            return (
                f"Not linearizable: {key} was read as nothing, but it began as {initial} and wasn't deleted."
            )
        newer = _overwriting(operations, written, last)
        if newer is not None:
            return (
                f"Not linearizable: {key} was read as {value}, although {newer.label} had finished before "
                "that read began."
            )
        if (earlier := _returned_to(operations, written, last)) is not None:
            reads = f"Not linearizable: {key} was read as {_shown(earlier)} and then as {value}"
            if last.value is None:
                return f"{reads}, although nobody deleted it in between."
            return f"{reads}, although {value} had been written before both reads began."
    these = "this operation" if count == 1 else f"these {count} operations"
    return f"Not linearizable: no order of {these} explains the values of {key}."


def _shown(read: HistoryOperation) -> str:
    return "nothing" if read.value is None else read.value


def _returned_to(
    operations: Sequence[HistoryOperation], written: list[HistoryOperation], read: HistoryOperation
) -> HistoryOperation | None:
    """Return an earlier read of another value that began after every write of the value read last."""
    for operation in operations:
        if (
            operation.kind == "read"
            and operation.value != read.value
            and _precedes(operation, read)
            and all(_precedes(each, operation) for each in written)
        ):
            return operation
    return None


def _overwriting(
    operations: Sequence[HistoryOperation], written: list[HistoryOperation], read: HistoryOperation
) -> HistoryOperation | None:
    """Return a write that, in real time, came after every write of the value and before the read."""
    for operation in operations:
        if (
            operation.kind in ("write", "delete", "cas")
            and operation.outcome == "ok"
            and operation not in written
            and _precedes(operation, read)
            and all(earlier.outcome == "ok" and _precedes(earlier, operation) for earlier in written)
        ):
            return operation
    return None
