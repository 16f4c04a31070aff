"""Validates one record of a history file: the start or the end of an operation."""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Any

from server.observers.guarantees.histories.edn import EdnValue, canonical

_TYPES = {word: word for word in ("invoke", "ok", "fail", "info")}
_FUNCTIONS = {
    **dict.fromkeys(("read", "get", "r"), "read"),
    **dict.fromkeys(("write", "put", "set", "w"), "write"),
    **dict.fromkeys(("cas", "compare-and-set", "compare-and-swap"), "cas"),
    **dict.fromkeys(("delete", "del", "remove"), "delete"),
}
_FIELDS = ("process", "type", "f", "key", "value", "time")


class HistoryError(Exception):
    """The file isn't a valid history. The message names the line and the problem."""


@dataclass(slots=True)
class HistoryEntry:
    """One validated record of the file."""

    where: str
    """`Line 7`, or `Item 7` of a list."""
    number: int
    process: str
    type: str
    function: str
    key: Any
    has_key: bool
    value: Any
    has_value: bool
    time: float | None


def validate(where: str, number: int, record: Any) -> HistoryEntry | None:
    """Return a record as an entry, or `None` if it's about the nemesis. Raises `HistoryError`."""
    if not isinstance(record, dict):
        raise HistoryError(
            f"{where}: an operation must be a JSON object or an EDN map with process, type, f and value."
        )
    if "process" not in record:
        record = _with_usual_names(where, record)
    process = record["process"]
    if isinstance(process, EdnValue):
        process = process.text
    if process in ("nemesis", ":nemesis"):
        return None
    if type(process) not in (int, str):
        raise HistoryError(f'{where}: "process" must be a whole number or a name, not {shown(process)}.')
    kind = _word(where, record, "type", _TYPES)
    function = _word(where, record, "f", _FUNCTIONS)
    time = record.get("time")
    if time is not None and type(time) is not int and not (type(time) is float and math.isfinite(time)):
        raise HistoryError(f'{where}: "time" must be a number, not {shown(time)}.')
    if kind == "ok" and function == "read" and "value" not in record:
        raise HistoryError(f'{where}: an ok read needs "value" (null if the register was empty).')
    key = record.get("key")
    return HistoryEntry(
        where, number, str(process), kind, function, key, key is not None,
        record.get("value"), "value" in record, time,
    )  # fmt: skip


def _with_usual_names(where: str, record: dict[str, Any]) -> dict[str, Any]:
    """Return a record whose fields are spelled `Process`, as in Go, or `:process` with the usual names."""
    renamed = {name.lower().removeprefix(":"): value for name, value in record.items()}
    if "process" not in renamed:
        others = [name for name in record if name not in _FIELDS]
        found = f", but this one has {shown(others)}" if others else ""
        raise HistoryError(
            f'{where}: "process" is missing. Each operation needs process, type, f and value{found}.'
        )
    return renamed


def _word(where: str, record: dict[str, Any], field: str, meanings: dict[str, str]) -> str:
    value = record.get(field)
    word = value.text if isinstance(value, EdnValue) else value
    if isinstance(word, str):
        meaning = meanings.get(word) or meanings.get(word.removeprefix(":").lower().replace("_", "-"))
        if meaning is not None:
            return meaning
    *first, last = dict.fromkeys(meanings.values())
    choices = f"{', '.join(first)} or {last}"
    if field not in record:
        raise HistoryError(f'{where}: "{field}" is missing; it must be {choices}.')
    limit = " Only histories of registers can be checked." if field == "f" else ""
    raise HistoryError(f'{where}: "{field}" must be {choices}, not {shown(value)}.{limit}')


def value_text(value: Any) -> str | None:
    """Return a value as canonical text, so that 1, "1" and true differ and 1 equals 1.0; `None` for null."""
    if isinstance(value, float) and value.is_integer():
        value = int(value)
    return None if value is None else canonical(value)


def shown(value: Any) -> str:
    """Return a value for an error message, shortened to a readable length."""
    text = canonical(value)
    return text if len(text) <= 60 else text[:57] + "…"
