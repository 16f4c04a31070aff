"""Turns the entries of a history file into operations, by matching each start with its end."""

from __future__ import annotations

import json
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from typing import Any, Literal

from server.observers.guarantees.histories.edn import canonical
from server.observers.guarantees.histories.entries import HistoryEntry, HistoryError, shown, value_text
from server.observers.guarantees.histories.formats import read_entries
from server.observers.guarantees.linearizability import HistoryOperation

Pairs = Literal["keys", "values"]
"""The meaning of `[a, b]` in an operation without a key: key `a` has value `b`, or the pair is the value."""

_OUTCOMES = {"ok": "ok", "fail": "failed", "info": "unknown"}
_ONE_REGISTER = "register"


@dataclass(slots=True)
class _Call:
    """An operation that has started."""

    entry: HistoryEntry
    order: int
    key: str | None
    """`None` if the key is only known from the answer."""
    is_pair: bool
    """True if its value is `[key, value]`."""
    follows_own: bool = False


def read_history(path: str | Path, pairs: Pairs | None) -> tuple[list[HistoryOperation], list[str]]:
    """Return the operations of a history file, in order of their calls, and a sentence about each guess.

    Without `pairs`, the file's content decides what a pair means. Raises `HistoryError`."""
    entries = _in_order(read_entries(path))
    notes: list[str] = []
    try:
        if pairs is None:
            pairs, notes = _guess_pairs(entries)
        return _match(entries, pairs), notes
    except RecursionError:
        raise HistoryError(f"{path} has too many nested levels.") from None


def _guess_pairs(entries: list[HistoryEntry]) -> tuple[Pairs, list[str]]:
    """Take pairs for keys and values, as in Jepsen's independent workloads, unless a write has no key."""
    example = next((each for each in entries if each.type in ("invoke", "ok") and _is_with_key(each)), None)
    if example is None or any(entry.has_key for entry in entries):
        return "values", []
    calls = [entry for entry in entries if entry.type == "invoke"]
    reads_by_key = any(
        call.function == "read" and _is_pair(call.value) and call.value[1] is None for call in calls
    )
    plain = next(
        (call for call in calls if call.function in ("write", "cas") and not _is_with_key(call)), None
    )
    pair = f"pairs such as {shown(example.value)} ({example.where.lower()}) were read as"
    if plain is not None and not reads_by_key:
        return "values", [
            f"{pair} values of one register, because the {plain.function} at {plain.where.lower()} has no "
            "key. If they're [key, value], add --pairs keys"
        ]
    return "keys", [f"{pair} [key, value]. If they're values of one register, add --pairs values"]


def _in_order(entries: list[HistoryEntry]) -> list[HistoryEntry]:
    timed = [entry for entry in entries if entry.time is not None]
    if not timed:
        return entries
    if len(timed) < len(entries):
        without = next(entry for entry in entries if entry.time is None)
        raise HistoryError(f'{without.where}: "time" is missing although other operations have one.')
    return sorted(entries, key=lambda entry: entry.time or 0)  # Stable: equal times keep their order.


def _match(entries: list[HistoryEntry], pairs: Pairs) -> list[HistoryOperation]:
    """Match the end of each operation with its start."""
    is_independent = pairs == "keys"
    _refuse_mixture(entries)
    open_calls: dict[str, _Call] = {}
    operations: list[HistoryOperation] = []
    positions = _positions(entries)
    ended_at: dict[str, float | None] = {}
    for order, entry in enumerate(entries):
        call = open_calls.get(entry.process)
        if entry.type == "invoke":
            if call is not None:
                raise HistoryError(
                    f"{entry.where}: process {entry.process} starts a {entry.function} before its "
                    f"{call.entry.function} at {call.entry.where.lower()} has ended."
                )
            call = open_calls[entry.process] = _begin(entry, positions[order], is_independent)
            call.follows_own = entry.time is not None and entry.time == ended_at.get(entry.process)
            continue
        if call is None:
            raise HistoryError(_ends_nothing(entry, entries, order))
        if call.entry.function != entry.function:
            raise HistoryError(
                f"{entry.where}: process {entry.process} ends a {entry.function}, but it started a "
                f"{call.entry.function} at {call.entry.where.lower()}."
            )
        del open_calls[entry.process]
        ended_at[entry.process] = entry.time
        if call.key is not None or entry.type == "ok" or entry.function != "read":
            operations.append(_operation(call, entry, positions[order]))
    # An unanswered read of an unknown register constrains nothing.
    operations += [_operation(call, None, 0) for call in open_calls.values() if call.key is not None]
    return sorted(operations, key=lambda operation: operation.called)


def _positions(entries: list[HistoryEntry]) -> list[int]:
    """Return each entry's position in the order of all calls and returns. At equal times, calls come first:
    the clock can't tell which was earlier."""

    def moment(number: int) -> tuple[float, bool]:
        time = entries[number].time
        return (number, False) if time is None else (time, entries[number].type != "invoke")

    positions = [0] * len(entries)
    for position, number in enumerate(sorted(range(len(entries)), key=moment)):
        positions[number] = position
    return positions


def _is_with_key(entry: HistoryEntry) -> bool:
    """Return whether the value is a pair of key and value, as independent workloads write it."""
    if entry.has_key or not _is_pair(entry.value):
        return False
    return entry.function != "cas" or (_is_pair(entry.value[1]) and not _is_pair(entry.value[0]))


def _refuse_mixture(entries: list[HistoryEntry]) -> None:
    """Refuse a history in which only some operations have a key: the others might belong to any register."""
    named = next((entry for entry in entries if entry.has_key), None)
    for entry in entries:
        if named is not None and entry.type == "invoke" and not entry.has_key:
            raise HistoryError(f'{entry.where}: "key" is missing although {named.where.lower()} has one.')


def _ends_nothing(entry: HistoryEntry, entries: list[HistoryEntry], order: int) -> str:
    begin = (
        f"{entry.where}: process {entry.process} ends a {entry.function} ({entry.type}) that it never started"
    )
    for later in entries[order + 1 :]:
        if later.process == entry.process and later.type == "invoke" and later.function == entry.function:
            return f"{begin}: its invoke comes later, at {later.where.lower()}."
    return f"{begin}."


def _begin(entry: HistoryEntry, order: int, is_independent: bool) -> _Call:
    if entry.has_key:
        call = _Call(entry, order, _name(entry.key), False)
    elif is_independent and _is_pair(entry.value) and (entry.function != "cas" or _is_pair(entry.value[1])):
        call = _Call(entry, order, _name(entry.value[0]), True)
    elif is_independent and entry.value is None:
        call = _Call(entry, order, None, True)
    else:
        call = _Call(entry, order, _ONE_REGISTER, False)
    if entry.function == "cas":
        _expected_and_new(entry, call.is_pair)
    elif entry.function == "write" and not entry.has_value:
        raise HistoryError(f'{entry.where}: a write needs "value".')
    return call


def _operation(call: _Call, end: HistoryEntry | None, order: int) -> HistoryOperation:
    begin = call.entry
    key = call.key
    value, expected = None, None
    if begin.function == "write":
        value = value_text(begin.value[1] if call.is_pair else begin.value)
    elif begin.function == "cas":
        before, after = _expected_and_new(begin, call.is_pair)
        value, expected = value_text(after), value_text(before)
    if end is not None:
        key = _answered_key(call, end)
        if end.type == "ok":
            _check_answer(call, end, value, expected)
            if begin.function == "read":
                value = value_text(end.value[1] if call.is_pair else end.value)
    return HistoryOperation(
        begin.number, begin.process, begin.function, key or _ONE_REGISTER, value, expected,
        _OUTCOMES[end.type] if end is not None else "pending",
        call.order, order if end is not None else None, None,
        _moment(begin), _moment(end) if end is not None else None, call.follows_own,
    )  # fmt: skip


def _answered_key(call: _Call, end: HistoryEntry) -> str | None:
    """Return the operation's key; refuse an end that names another one."""
    key = call.key
    if end.has_key:
        said = _name(end.key)
    elif call.is_pair and _is_pair(end.value):
        said = _name(end.value[0])
    elif call.is_pair and end.type == "ok" and end.function == "read":
        raise HistoryError(f'{end.where}: "value" must be [key, value], as in the other operations.')
    else:
        return key
    if key is not None and said != key:
        raise HistoryError(
            f"{end.where}: the key is {said}, but it was {key} when the operation started at "
            f"{call.entry.where.lower()}."
        )
    return said


def _check_answer(call: _Call, end: HistoryEntry, value: str | None, expected: str | None) -> None:
    """Refuse an `ok` that repeats the request incorrectly."""
    if end.function in ("read", "delete") or end.value is None:
        return
    if end.function == "cas":
        before, after = _expected_and_new(end, call.is_pair)
        same = (value_text(before), value_text(after)) == (expected, value)
    else:
        same = value_text(end.value[1] if call.is_pair and _is_pair(end.value) else end.value) == value
    if not same:
        raise HistoryError(
            f'{end.where}: "value" is {shown(end.value)}, but the {end.function} started at '
            f"{call.entry.where.lower()} with {shown(call.entry.value)}."
        )


def _expected_and_new(entry: HistoryEntry, is_pair: bool) -> tuple[Any, Any]:
    value = entry.value
    if is_pair and _is_pair(value):
        value = value[1]
    if not _is_pair(value):
        raise HistoryError(
            f'{entry.where}: "value" of a cas must be [expected, new], not {shown(entry.value)}.'
        )
    return value[0], value[1]


def _is_pair(value: Any) -> bool:
    return isinstance(value, list) and len(value) == 2


def _moment(entry: HistoryEntry) -> float:
    if entry.time is None:
        return entry.number
    return int(entry.time) if entry.time == int(entry.time) else entry.time


def _name(key: Any) -> str:
    """Return a key as people write it, quoted if it could be mistaken for another type of value."""
    return _string_name(key) if isinstance(key, str) else canonical(key)


@lru_cache(maxsize=1024)
def _string_name(key: str) -> str:
    try:
        json.loads(key)
    except (ValueError, RecursionError):
        return key
    return canonical(key)
