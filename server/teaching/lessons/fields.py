"""Reads the fields of lesson files, so that errors can point to the line and the field.

`load` turns YAML into `Fields` (a mapping that remembers the line of each key), lists and plain values.
Only `true` and `false` are booleans, as in the expression language; `off`, `no` and the like stay text.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from difflib import get_close_matches
from functools import lru_cache
from itertools import chain
from typing import Any, TypeVar

from server.observers.language import parse_saved, read_time, script_text
from server.observers.language.cursor import without_comment
from server.observers.language.expressions import compile_condition, compile_expression
from server.observers.language.words import TwoReadings
from server.runs.run.scenario import ScriptLine, caption_in
from server.runs.run.scenario_reader import GIVEN, read_given, read_settings
from server.simulator.cluster.commands import CommandRefused
from server.simulator.files.text import UnreadableFile
from server.simulator.files.yaml_reader import Entries, Lines, as_number, as_written, reading_yaml
from server.simulator.files.yaml_repairs import without_curly_quotes
from server.work import finish

T = TypeVar("T")
Commands = tuple[ScriptLine, ...]
"""Parsed lines of the command language."""

IDENTIFIER = re.compile(r"[a-z0-9]+(-[a-z0-9]+)*")
MISCONCEPTION = re.compile(r"M(-[A-Z0-9]+)+")
TEXT_CHARACTERS_MAX = 6_000
"""The longest text that a field can hold."""
ITEMS_MAX = 200
"""The longest list that a field can hold."""

# Half of the lessons' expressions repeat another. Take only their text and kind: evaluating one changes it.
check_condition, check_expression = lru_cache(256)(compile_condition), lru_cache(256)(compile_expression)


class LessonError(CommandRefused):
    """A mistake in a lesson's file; the message names the file, line and field."""

    reason = ""
    """The message without the place."""


class Place:
    """A line of a file, for error messages."""

    def __init__(self, file: str, line: int) -> None:
        self.file = file
        self.line = line

    def error(self, says: str, field: str | None = None) -> LessonError:
        """Return an error about this line."""
        where = f"{self.file}, line {self.line}"
        error = LessonError(f"{where}: {says}" if field is None else f"{where}, {field}: {says}")
        error.reason = says
        return error


class Fields:
    """One mapping in a file. It tracks which keys are read, so that `end` can refuse unknown ones."""

    def __init__(self, file: str, line: int, called: str) -> None:
        self.place = Place(file, line)
        self.called = called
        """The mapping's name in errors: `predict`, `predict.options[2]`."""
        self.values: dict[str, Any] = {}
        self.lines: dict[str, int] = {}
        self.written: dict[str, str] = {}
        """The spelling of each number and boolean."""
        self._read: dict[str, None] = {}

    def __contains__(self, name: str) -> bool:
        return name in self.values

    def at(self, name: str) -> Place:
        """Return the place of a key, or of the mapping if the key is missing."""
        return Place(self.place.file, self.lines.get(name, self.place.line))

    def error(self, name: str | None, says: str) -> LessonError:
        """Return an error about a field, or about the whole mapping."""
        field = f"{self.called}.{name}" if name and self.called else (name or self.called or None)
        return (self.at(name) if name else self.place).error(says, field)

    def _missing(self, name: str, what: str) -> LessonError:
        """Return the error for a required field that has no value. It points at a key that may be a typo."""
        unread = [each for each in self.values if isinstance(each, str) and each not in self._read]
        if name not in self and (near := get_close_matches(name, unread, 1, 0.8)):
            return self.error(near[0], f"the {what} {name} is missing. Did you mean {name} here?")
        return self.error(name, f"this {what} is missing.")

    def take(self, name: str, default: Any = None) -> Any:
        """Return a field's raw value."""
        self._read[name] = None
        value = self.values.get(name)
        return default if value is None else value

    def end(self) -> None:
        """Refuse keys that haven't been read."""
        before = None
        for name, value in self.values.items():
            if name in self._read:
                before = name
            elif value is None and before is not None and self.at(name).line == self.at(before).line:
                # Between braces, YAML takes the words after a comma for another field.
                says = (
                    f"the comma before “{str(name)[:60]}” ends this text. Put quotes around the whole text."
                )
                raise self.error(before, says)
            else:
                near = get_close_matches(str(name), self._read.keys() - self.values.keys(), 1, 0.8)
                cure = f"Did you mean {near[0]}?" if near else f"Fields: {', '.join(self._read)}."
                raise self.error(name, f"there is no such field here. {cure}")

    # --- kinds of values ---

    def text(self, name: str, default: str | None = None) -> str:
        """Return a text; required unless there's a default."""
        value = self.written.get(name, self.take(name, default))
        if value is None:
            raise self._missing(name, "text")
        if not isinstance(value, str) or len(value) > TEXT_CHARACTERS_MAX:
            raise self.error(name, f"this must be a text of at most {TEXT_CHARACTERS_MAX:,} characters.")
        if default is None and not value.strip():
            raise self.error(name, "this text is empty.")
        return value.strip()

    def optional_text(self, name: str) -> str | None:
        """Return a text, or `None` if it's missing."""
        return self.text(name) if self.take(name) is not None else None

    def identifier(self, name: str = "id", default: str | None = None) -> str:
        """Return an id: lowercase letters, digits and hyphens."""
        value = self.text(name, default)
        if not IDENTIFIER.fullmatch(value) or len(value) > 60:
            raise self.error(name, f"{value!r} isn't an id: use lowercase letters, digits and hyphens.")
        return value

    def misconception(self, name: str = "mis") -> str | None:
        """Return a misconception's id, or `None` if it's missing."""
        value = self.optional_text(name)
        if value is not None and not MISCONCEPTION.fullmatch(value):
            raise self.error(name, f"{value!r} isn't a misconception's id, such as M-OK-IS-FOREVER.")
        return value

    def choice(self, name: str, choices: tuple[str, ...], default: str) -> str:
        """Return one of the given words."""
        value = self.text(name, default)
        if value not in choices:
            raise self.error(name, f"{value!r} isn't one of {', '.join(choices)}.")
        return value

    def whole(self, name: str, minimum: int, maximum: int, default: int | None = None) -> int:
        """Return a whole number within the bounds."""
        value = as_number(self.take(name, default))
        if isinstance(value, bool) or not isinstance(value, int) or not minimum <= value <= maximum:
            raise self.error(name, f"this must be a whole number from {minimum} to {maximum}.")
        return value

    def number(self, name: str, minimum: float, maximum: float) -> float | None:
        """Return a number within the bounds, or `None` if it's missing."""
        value = as_number(self.take(name))
        if value is None:
            return None
        if isinstance(value, bool) or not isinstance(value, int | float) or not minimum <= value <= maximum:
            raise self.error(name, f"this must be a number from {minimum:g} to {maximum:g}.")
        return float(value)

    def flag(self, name: str, default: bool) -> bool:
        """Return a boolean."""
        value = self.take(name, default)
        if not isinstance(value, bool):
            raise self.error(name, "this must be true or false.")
        return value

    def items(self, name: str) -> list[Any]:
        """Return a list; empty if it's missing."""
        value = self.take(name, [])
        if not isinstance(value, list) or len(value) > ITEMS_MAX:
            raise self.error(name, f"this must be a list of at most {ITEMS_MAX} items.")
        return value

    def texts(self, name: str) -> list[tuple[str, Place]]:
        """Return a list of texts, each with its place."""
        found = []
        items = self.items(name)
        for number in range(len(items)):
            item = as_written(items, number)
            line = items.lines[number] if isinstance(items, Lines) else self.at(name).line
            place = Place(self.place.file, line)
            if isinstance(item, Fields):
                says = "this must be a text: put quotes around it if it contains a colon and a space."
                raise place.error(says, f"{self.called}.{name}[{number + 1}]")
            if not isinstance(item, str) or not item.strip() or len(item) > TEXT_CHARACTERS_MAX:
                raise place.error("this must be a text.", f"{self.called}.{name}[{number + 1}]")
            found.append((item.strip(), place))
        return found

    def words(self, name: str) -> tuple[str, ...]:
        """Return a list of texts without their places."""
        return tuple(text for text, _ in self.texts(name))

    def mapping(self, name: str) -> Fields | None:
        """Return a mapping, or `None` if it's missing."""
        value = self.take(name)
        if value is None:
            return None
        if not isinstance(value, Fields):
            raise self.error(name, "this must be a mapping of fields.")
        value.called = f"{self.called}.{name}" if self.called else name
        return value

    def mappings(self, name: str) -> Iterator[Fields]:
        """Yield each mapping of a list."""
        for number, item in enumerate(self.items(name), 1):
            if not isinstance(item, Fields):
                raise self.error(name, f"item {number} must be a mapping of fields, such as {{ id: … }}.")
            item.called = f"{self.called}.{name}[{number}]"
            yield item

    def records(self, name: str, read: Callable[[Fields], T], at_least: int = 0) -> tuple[T, ...]:
        """Return what `read` makes of each mapping of a list."""
        found = []
        for each in self.mappings(name):
            found.append(read(each))
            each.end()
        if len(found) < at_least:
            raise self.error(name, "this list is empty.") if name in self else self._missing(name, "list")
        return tuple(found)

    def unique(self, name: str, ids: list[str]) -> None:
        """Refuse duplicate ids in a list."""
        for place, each in enumerate(ids):
            if each in ids[:place]:
                raise self.error(name, f"the id {each} is used twice.")

    # --- commands and conditions ---

    def compiled(self, name: str, text: str, compiler: Callable[[str], T]) -> T:
        """Return the compiled text of a field. The error for one that doesn't compile quotes it."""
        return _compiled(text, compiler, self.at(name), f"{self.called}.{name}")

    def condition(self, name: str) -> str:
        """Return a condition about the run: text that is known to compile."""
        return self.compiled(name, self.text(name), check_condition).text

    def conditions(self, name: str) -> tuple[str, ...]:
        """Return a list of conditions."""
        return tuple(each.text for _, each in self._each_compiled(name, check_condition))

    def commands(self, name: str) -> Commands:
        """Return a list of command lines; empty if it's missing."""
        lines = self._each_compiled(name, script_line)
        return tuple(replace(line, entry=number) for number, (_, line) in enumerate(lines, 1))

    def _each_compiled(self, name: str, compiler: Callable[[str], T]) -> list[tuple[str, T]]:
        return [
            (text, _compiled(text, compiler, place, f"{self.called}.{name}[{number}]"))
            for number, (text, place) in enumerate(self.texts(name), 1)
        ]

    def duration(self, name: str) -> int | None:
        """Return a time such as 2s in microseconds, or `None` if it's missing."""
        text = self.optional_text(name)
        time_us = None if text is None else read_time(text)
        if text is not None and time_us is None:
            raise self.error(name, f"{text!r} isn't a time such as 2s or 400ms.")
        return time_us

    def settings(self, name: str = "set", beside: tuple[str, ...] = ()) -> dict[str, str | int | bool]:
        """Return settings, converted to the values that a run stores; empty if they're missing.

        Those named in `beside` may also be fields of their own."""
        mapping = self.mapping(name)
        try:
            given = read_given({each: _unwrapped(self.take(each)) for each in beside if each in self})
            if mapping is None:
                return {**given}
            return read_settings(mapping.plain(), system=None, is_saved=True, given=given)
        except CommandRefused as problem:
            place = Place(self.place.file, getattr(problem, "line", None) or self.at(name).line)
            raise place.error(str(problem), f"{self.called}.{name}" if self.called else name) from None

    def plain(self) -> dict[str, Any]:
        """Return all fields as a dictionary, marked as read."""
        for name in self.values:
            self._read[name] = None
        entries = Entries(self.place.line)
        entries.update(
            {name: _unwrapped(each) if name in GIVEN else each for name, each in self.values.items()}
        )
        entries.lines, entries.written = self.lines, self.written
        return entries


def _unwrapped(value: Any) -> Any:
    return value.plain() if isinstance(value, Fields) else value


def script_line(text: str) -> ScriptLine:
    """Read a line. A wait may end with a caption: `wait 2s # Nobody answers.`"""
    command = without_comment(text)
    action = parse_saved(command)
    caption = caption_in(text, action)
    return ScriptLine(script_text(command if caption else text, action), action, 0, caption=caption)


def _compiled(text: str, compiler: Callable[[str], T], place: Place, called: str) -> T:
    try:
        try:
            return compiler(without_curly_quotes(text))
        except TwoReadings:
            return compiler(as_saved(text, compiler))
    except CommandRefused as problem:
        raise place.error(f"{text[:80]!r}: {problem}", called) from None


def as_saved(text: str, compiler: Callable[[str], object]) -> str:
    """Return a text in which each word with two readings has the one it had in earlier releases."""
    text = without_curly_quotes(text)
    try:
        compiler(text)
    except TwoReadings as problem:
        word, at = problem.word or "", problem.at or 0
        if problem.saved is not None and text.startswith(word, at):
            return as_saved(text[:at] + problem.saved + text[at + len(word) :], compiler)
    except CommandRefused:
        pass  # The caller compiles it again, and names the line.
    return text


def load(text: str, file: str, first_line: int, called: str) -> Fields:
    """Read a YAML mapping that begins at a line of a file. Raises `LessonError`."""
    try:
        value = finish(reading_yaml(text, file, first_line, allows_references=True))
    except UnreadableFile as problem:
        raise Place(file, problem.line or first_line).error(problem.reason, called or None) from None
    if not isinstance(value, Entries | None):
        raise Place(file, first_line).error("this must be a mapping of fields.", called or None)
    fields: Fields = _with_fields(value or Entries(first_line), file)
    fields.called = called
    return fields


def _with_fields(value: Any, file: str) -> Any:
    """Return a value with `Fields` for each mapping in it, and with text for `no`, `on` and the like."""
    if not isinstance(value, Entries | Lines):
        return value
    container: Any = value
    for key in value if isinstance(value, Entries) else range(len(value)):
        written = as_written(container, key)
        is_word = isinstance(container[key], bool) and written not in ("true", "false")
        container[key] = written if is_word else _with_fields(container[key], file)
    if isinstance(value, Lines):
        return value
    fields = Fields(file, value.line, "")
    fields.values, fields.lines, fields.written = dict(value), value.lines, value.written
    return fields


def joined(*scripts: Iterable[ScriptLine]) -> Commands:
    """Return several lists of commands as one, numbered from 1."""
    return tuple(replace(line, entry=number) for number, line in enumerate(chain(*scripts), 1))
