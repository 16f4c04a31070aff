"""Recognizes the format of a history file by its content, and reads its records."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

from server.observers.guarantees.histories.edn import EdnError, EdnReader
from server.observers.guarantees.histories.entries import HistoryEntry, HistoryError, validate
from server.simulator.files.text import UnreadableFile, load_text

LINES_MAX = 1_000_000
"""The most starts and ends of operations in one file, however many lines each of them takes."""
BYTES_MAX = 512 * 1024**2
"""The size limit for a history file."""

RawEntry = tuple[str, int, Any]
"""The unit (`Line` or `Item`), the record's number in that unit, and its fields."""

_EDN_START = re.compile(r"(?>[\s,\[(]|;.*|\#[\w.]+)*+\{(?>\s|;.*)*+:")
_JSON_START = re.compile(r'\s*(?:\{|\[\s*+(?:[\[\]{"]|\Z))')
_NOTHING = re.compile(r"(?>[\s\[\]()]|;.*)*+\Z")
_BETWEEN_OBJECTS = re.compile(r"[\s,]*")
_COLUMNS = r"(:?[\w.-]+)[ \t]+(:\w+|invoke|ok|fail|info)[ \t]+(\S+)[ \t]*(.*)"
_TEXT_LINE = re.compile(rf"^[ \t]*{_COLUMNS}", re.MULTILINE)
_LOG_LINE = re.compile(rf"jepsen\.(?:util|print)[ \t:-]+(?=\d|:){_COLUMNS}")
_TEST_START = "Relative time begins now"
"""Jepsen logs this once for each test."""


def read_entries(path: str | Path) -> list[HistoryEntry]:
    """Return a file's entries in its own order, without those of the nemesis. Raises `HistoryError`."""
    try:
        text = load_text(Path(path), BYTES_MAX)
    except UnreadableFile as problem:
        raise HistoryError(str(problem)) from None
    entries = []
    try:
        for count, (unit, number, record) in enumerate(_records(text), 1):
            if count > LINES_MAX:
                raise HistoryError(
                    f"{path} is too long: the limit is {LINES_MAX:,} starts and ends of operations. "
                    "Split it by key."
                )
            if (entry := validate(f"{unit} {number}", number, record)) is not None:
                entries.append(entry)
    except RecursionError:
        raise HistoryError(f"{path} has too many nested levels.") from None
    if not entries:
        raise HistoryError(f"{path} has no operations.")
    return entries


def read_initial(text: str) -> Any:
    """Return the value of `--initial`, which is JSON or EDN. Raises `HistoryError`."""
    try:
        return json.loads(text)
    except (ValueError, RecursionError):
        pass
    if re.match(r"nil$|[:#\[({]", text):  # A bare word is more likely a string that has lost its quotes.
        try:
            reader = EdnReader(text)
            value = reader.value()
            if reader.is_at_end():
                return value
        except (EdnError, RecursionError):
            pass
    raise HistoryError("""The initial value isn't JSON or EDN. Write it like 0, null or '"text"'.""")


def _records(text: str) -> Iterable[RawEntry]:
    if _EDN_START.match(text):
        return _edn(text)
    if _JSON_START.match(text):
        return _json_list(text) if text.lstrip()[0] == "[" else _json_objects(text)
    if _LOG_LINE.search(text):
        return _log(text)
    if _TEXT_LINE.search(text):
        return _text(text)
    if _NOTHING.match(text):
        return ()
    raise _no_operation(text.count("\n", 0, len(text) - len(text.lstrip())) + 1)


def _no_operation(number: int) -> HistoryError:
    return HistoryError(
        f"Line {number} isn't an operation in JSON, EDN or Jepsen's text format. "
        "Run check with --help to see an example of each."
    )


def _place(text: str, position: int) -> tuple[int, int]:
    """Return the line and the character within it, both counted from 1."""
    return text.count("\n", 0, position) + 1, position - text.rfind("\n", 0, position)


# --- JSON ------------------------------------------------------------------------------------------


class _RepeatedField(Exception):
    """An object has two different values for one field."""


def _object(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    fields = dict(pairs)
    if len(fields) < len(pairs):
        for name, value in pairs:
            if fields[name] != value:
                raise _RepeatedField(name)
    return fields


_DECODER = json.JSONDecoder(object_pairs_hook=_object)


def _decode(text: str, position: int, unit: str, number: int) -> tuple[Any, int]:
    """Return the JSON value at a position, and the position of whatever follows it."""
    try:
        value, end = _DECODER.raw_decode(text, position)
    except json.JSONDecodeError as problem:
        is_same_line = unit == "Line" and problem.lineno == number
        place = ("" if is_same_line else f"line {problem.lineno}, ") + f"character {problem.colno}"
        reason = f"isn't JSON: {problem.msg.removesuffix(' at')} at {place}."
    except _RepeatedField as problem:
        reason = f'has "{problem}" twice, with different values. Remove one of them.'
    except (RecursionError, ValueError):
        reason = "has too many nested levels or too long a number."
    else:
        return value, _skip(text, end)
    raise HistoryError(f"{unit} {number} {reason}")


def _skip(text: str, position: int) -> int:
    gap = _BETWEEN_OBJECTS.match(text, position)
    return gap.end() if gap else position


def _json_objects(text: str) -> Iterator[RawEntry]:
    """Read objects that follow one another, each on one line or on several."""
    number, previous, position = 1, 0, _skip(text, 0)
    while position < len(text):
        number += text.count("\n", previous, position)
        previous = position
        record, position = _decode(text, position, "Line", number)
        yield "Line", number, record


def _json_list(text: str) -> Iterator[RawEntry]:
    number, position = 0, _skip(text, text.index("[") + 1)
    while not text.startswith("]", position):
        if position == len(text):
            raise HistoryError("The list has no closing ]. The file may have been cut off.")
        number += 1
        record, position = _decode(text, position, "Item", number)
        yield "Item", number, record
    if (position := _skip(text, position + 1)) < len(text):
        raise HistoryError(f"Line {_place(text, position)[0]}: the file continues after the end of the list.")


# --- what Jepsen writes ----------------------------------------------------------------------------


def _edn(text: str) -> Iterator[RawEntry]:
    is_one_line = "\n" not in text.strip()  # Clojure prints a whole vector on one line.
    number, previous = 1, 0
    try:
        for count, (position, record) in enumerate(EdnReader(text).records(), 1):
            number += text.count("\n", previous, position)
            previous = position
            yield ("Item", count, record) if is_one_line else ("Line", number, record)
    except EdnError as problem:
        number, character = _place(text, problem.position)
        raise HistoryError(f"Line {number} isn't EDN: {problem} (character {character}).") from None


def _text(text: str) -> Iterator[RawEntry]:
    """Read `history.txt`, whose columns are process, type, f, value and perhaps an error."""
    may_continue = False
    for number, line in enumerate(text.split("\n"), 1):
        if match := _TEXT_LINE.match(line):
            record = _columns(number, match)
            may_continue = "error" in record  # An error is printed as it is, with its line breaks.
            yield "Line", number, record
        elif line.strip()[:1] not in ("", ";", "#") and not may_continue:
            raise _no_operation(number)


def _log(text: str) -> Iterator[RawEntry]:
    """Read the same columns from `jepsen.log` or a console's output, and skip all other messages."""
    has_operations = False
    for number, line in enumerate(text.split("\n"), 1):
        if match := _LOG_LINE.search(line):
            has_operations = True
            yield "Line", number, _columns(number, match)
        elif has_operations and _TEST_START in line:
            raise HistoryError(f"Line {number}: a second test starts here. Check one test's log at a time.")


def _columns(number: int, match: re.Match[str]) -> dict[str, Any]:
    process, kind, function, rest = match.groups()
    record = {"process": process, "type": kind, "f": function}
    if process.removeprefix(":") == "nemesis":
        return record | {"error": rest}
    if not rest:
        return record
    column, _, error = rest.partition("\t")
    try:
        reader = EdnReader(column)
        record["value"] = reader.value()
        has_more = not reader.is_at_end()
    except EdnError as problem:
        raise HistoryError(f"Line {number}: the value isn't EDN: {problem}.") from None
    if has_more and kind.removeprefix(":") in ("invoke", "ok"):
        raise HistoryError(f"Line {number} has more than one value. Put a pair in [ ] and text in quotes.")
    return record | {"error": error} if has_more or error.strip() else record
