"""Reads YAML into mappings and lists that remember each value's line and spelling.

A value without quotes can be a number or a switch (`true`, `no`, `on`), and `as_written` gives its spelling
back wherever text is meant. `1:30` and dates are text, and `010` is ten, as in YAML 1.2. PyYAML only parses:
its `load` can't pause, keeps just the last of two equal keys, and expands references without limit.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import yaml

from server.simulator.cluster.commands import CommandRefused
from server.simulator.files.text import UnreadableFile
from server.simulator.files.yaml_faults import (
    CURLY_QUOTES,
    EXPLAINED_CHARACTERS_MAX,
    ODD_SPACE,
    finding_fault,
)
from server.simulator.files.yaml_repairs import ODD_SPACES, masking, unmask, with_plain_spaces, without_fence
from server.work import Work

NESTING_MAX = 20
"""How deeply values can be nested."""
VALUES_MAX = 20_000
"""The most values that the references (`*name`) in one text can stand for."""
DIGITS_MAX = 100
"""The most characters in a number or in the value of a setting."""
_WORDS = {
    spelled: value
    for words, value in (("true yes on", True), ("false no off", False), ("null ~ ", None))
    for word in words.split(" ")
    for spelled in (word, word.title(), word.upper())
}
_NUMBER = re.compile(
    r"[-+]?(?:(?P<whole>\d+(?:_\d+)*)|(?P<prefixed>0x[\da-fA-F]+|0b[01]+)"
    r"|(?:\d+(?:_\d+)*\.\d*|\.\d+)(?:[eE][-+]\d+)?)",
    re.ASCII,
)
_THOUSANDS = re.compile(r"0\d\d(?!\d)")
PLAIN_TAGS = {f"tag:yaml.org,2002:{kind}" for kind in ("str", "merge", "value")}
"""Tags that make a value text."""
_TAGS = {None, "!", *PLAIN_TAGS} | {
    f"tag:yaml.org,2002:{kind}" for kind in ("int", "float", "bool", "null", "seq", "map")
}


class Lines(list[Any]):
    """A list that remembers the line of each item."""

    def __init__(self, line: int = 1) -> None:
        super().__init__()
        self.line = line
        self.lines: list[int] = []
        self.written: dict[int, str] = {}
        """The spelling of each number and switch, by its index."""


class Entries(dict[str, Any]):
    """A mapping that remembers the line of each key."""

    def __init__(self, line: int = 1) -> None:
        super().__init__()
        self.line = line
        self.lines: dict[str, int] = {}
        self.written: dict[str, str] = {}
        """The spelling of each number and switch, by its key."""


class RefusedValue(CommandRefused):
    """A refusal of something that a file says, with its line if that's known."""

    line: int | None = None


@contextmanager
def at_line_of(container: Any, key: Any, prefix: str = "") -> Iterator[None]:
    """Give a refusal that has no line yet the line of a key or an index, and put `prefix` before it."""
    try:
        yield
    except CommandRefused as problem:
        refusal = RefusedValue(f"{prefix}{problem}")
        lines: Any = getattr(container, "lines", {})
        line = lines[key] if isinstance(lines, list) else lines.get(key)
        refusal.line = getattr(problem, "line", None) or line
        raise refusal from None


@contextmanager
def in_file(name: str) -> Iterator[None]:
    """Turn a refusal into an `UnreadableFile`, which names the file and the line."""
    try:
        yield
    except CommandRefused as problem:
        raise UnreadableFile(name, str(problem), getattr(problem, "line", None)) from None


def as_written(container: Any, key: Any) -> Any:
    """Return a value for use as text: a number or a switch as the file spells it, such as `1.10`."""
    written: dict[Any, str] = getattr(container, "written", {})
    return written.get(key, container[key])


def as_plain(container: Any, key: Any) -> Any:
    """Return a value as plain data that means the same when it's written again: `No` and `1.10` are text."""
    value, written = container[key], as_written(container, key)
    if isinstance(value, dict):
        return {each: as_plain(value, each) for each in value}
    if isinstance(value, list):
        return [as_plain(value, each) for each in range(len(value))]
    return value if written == str(value).lower() else written


def as_number(value: Any) -> Any:
    """Return a value for use as a number: `"7"` in quotes becomes 7, and anything else stays as it is."""
    number = _typed(value) if isinstance(value, str) else value
    return number if type(number) in (int, float) else value


def appears_twice(key: str, first_line: int, second_line: int) -> str:
    """Return the sentence about a key that a mapping has twice."""
    where = f"line {first_line}" if first_line == second_line else f"lines {first_line} and {second_line}"
    return f"{key[:60]} appears twice ({where}). Combine the two, or remove one."


def reading_yaml(
    text: str,
    name: str,
    first_line: int = 1,
    *,
    allows_references: bool = False,
    allows_repeats: bool = False,
) -> Work[Any]:
    """Return the value of a YAML text, pausing after each part. Raises `UnreadableFile` with a line.

    `first_line` is where the text begins in the file `name`. With `allows_repeats`, the last of two equal
    keys counts."""
    plain = with_plain_spaces(without_fence(text))
    masked = yield from masking(plain)
    problems: list[Exception] = []
    # libyaml is ten times as fast, but PyYAML's own parser says more about a mistake.
    parsers = [getattr(yaml, "CSafeLoader", yaml.SafeLoader), yaml.SafeLoader]
    for parser in parsers if len(text) <= EXPLAINED_CHARACTERS_MAX else parsers[:1]:
        builder = _Builder(name, first_line, masked != plain, allows_repeats)
        try:
            events = yaml.parse(masked, parser)
            if "&" in text or "*" in text:
                events = builder.expanded(events, allows_references)
            for event in events:
                if isinstance(event, yaml.NodeEvent):
                    builder.add(event)
                    yield
                elif isinstance(event, yaml.CollectionEndEvent):
                    builder.open.pop()
            return builder.document()
        except (yaml.YAMLError, ValueError, OverflowError) as problem:  # The last two: a bad character code.
            problems.append(problem)
    fault = yield from finding_fault(problems[-1], masked, problems[0])
    raise UnreadableFile(name, f"this isn't valid YAML: {unmask(fault.says)}.", first_line + fault.line)


class _Builder:
    """Builds values from a parser's events."""

    def __init__(self, name: str, first_line: int, is_masked: bool, allows_repeats: bool) -> None:
        self.name, self.first_line = name, first_line
        self.is_masked, self.allows_repeats = is_masked, allows_repeats
        self.documents = Lines()
        self.open: list[Lines | Entries] = [self.documents]
        """Every list and mapping that has begun and not ended, the innermost last."""
        self.key: str | None = None
        """The key whose value comes next."""
        self.number_end = -2
        """The position after the latest value that ends in a digit."""

    def expanded(self, events: Iterator[Any], allows_references: bool) -> Iterator[Any]:
        """Yield the events, with each reference replaced by the events of the value that it names."""
        seen: list[Any] = []
        named: dict[str, slice] = {}
        begun: list[tuple[str | None, int]] = []
        repeated = 0
        for event in events:
            anchor = getattr(event, "anchor", None)
            if not allows_references:
                if anchor is not None:
                    says = "a scenario can't use YAML references (& and *). Write the value out instead."
                    raise self._error(f"{says} A text that begins with & or * needs quotes.", event)
                yield event
            elif isinstance(event, yaml.AliasEvent):
                if anchor not in named:
                    raise self._invalid(
                        f"a text that begins with * needs quotes (no &{anchor:.40} above)", event
                    )
                copied = seen[named[anchor]]
                repeated += sum(isinstance(each, yaml.NodeEvent) for each in copied)
                if repeated > VALUES_MAX:
                    raise self._error(
                        f"references (*) expand this to more than {VALUES_MAX:,} values.", event
                    )
                seen += copied
                yield from copied
            else:
                if isinstance(event, yaml.NodeEvent):
                    begun.append((anchor, len(seen)))
                seen.append(event)
                if isinstance(event, yaml.ScalarEvent | yaml.CollectionEndEvent):
                    anchor, start = begun.pop()
                    if anchor is not None:
                        named[anchor] = slice(start, len(seen))
                yield event

    def add(self, event: Any) -> None:
        """Take a key, a value, or the beginning of a list or a mapping."""
        tag, line = event.tag, self.first_line + event.start_mark.line
        if tag not in _TAGS:
            raise self._invalid(f"a text that begins with ! needs quotes (unknown tag {tag:.60})", event)
        container = self.open[-1]
        if isinstance(container, Entries) and self.key is None:
            self.key = self._new_key(container, event)
            container.lines[self.key] = line
            return
        text = self._text(event) if isinstance(event, yaml.ScalarEvent) else None
        if text is not None:
            value = _typed(text) if _may_be_typed(event) else text
        elif len(self.open) > NESTING_MAX:
            raise self._error("this is nested too deeply.", event)
        else:
            value = Lines(line) if isinstance(event, yaml.SequenceStartEvent) else Entries(line)
            self.open.append(value)
        place: Any = len(container) if self.key is None else self.key
        if isinstance(container, Lines):
            container.append(value)
            container.lines.append(line)
        else:
            if value is None:
                self._check_pasted(place, event)
            container[place], self.key = value, None
            container.written.pop(place, None)
        if text is not None and isinstance(value, int | float):
            container.written[place] = text

    def document(self) -> Any:
        """Return the finished value, which is None for an empty text."""
        filled = [index for index, value in enumerate(self.documents) if value is not None]
        if len(filled) > 1:
            says = "this isn't valid YAML: it contains a --- line. Remove it, or split the file in two."
            raise UnreadableFile(self.name, says, self.documents.lines[filled[1]] - 1 or 1)
        return self.documents[filled[0]] if filled else None

    def _new_key(self, entries: Entries, event: Any) -> str:
        if not isinstance(event, yaml.ScalarEvent):
            raise self._invalid("a text that begins with a bracket or a brace needs quotes", event)
        key = self._text(event)
        if key in entries and not self.allows_repeats:
            raise self._error(appears_twice(key, entries.lines[key], self._line(event)), event)
        return key

    def _check_pasted(self, key: str, event: Any) -> None:
        """Refuse `{ text: “a, b” }` and the like, which YAML would read as having a key without a value."""
        if re.search("[“”]", key):
            raise self._invalid(CURLY_QUOTES, event)
        if re.search(f"[{ODD_SPACES}]", key):
            raise self._invalid(ODD_SPACE, event)

    def _text(self, event: Any) -> str:
        text: str = unmask(event.value) if self.is_masked else event.value
        if text[:1] == "0" and event.start_mark.index == self.number_end + 1 and _THOUSANDS.match(text):
            raise self._error("a comma splits a number here. Write it without one, such as 1000.", event)
        if text[-1:].isdigit() and not event.style:
            self.number_end = event.end_mark.index
        if event.style != '"' or text.isascii():
            return text
        try:  # JSON writes an emoji as two escapes.
            return text.encode("utf-16", "surrogatepass").decode("utf-16")
        except UnicodeDecodeError:
            raise self._invalid("a \\u escape here is only half of a character", event) from None

    def _line(self, event: Any) -> int:
        return self.first_line + int(event.start_mark.line)

    def _error(self, says: str, event: Any) -> UnreadableFile:
        return UnreadableFile(self.name, says, self._line(event))

    def _invalid(self, says: str, event: Any) -> UnreadableFile:
        return self._error(f"this isn't valid YAML: {says}.", event)


def _may_be_typed(event: Any) -> bool:
    """Return whether a value can be something other than text: it has no quotes, or a tag such as `!!int`."""
    return not event.style if event.tag in (None, "!") else event.tag not in PLAIN_TAGS


def _typed(text: str) -> Any:
    """Return the switch, number or None that a value without quotes spells, or else its text."""
    if text in _WORDS:
        return _WORDS[text]
    number = _NUMBER.fullmatch(text.strip()) if len(text) <= DIGITS_MAX else None
    if number is None:
        return text
    return int(text) if number["whole"] else int(text, 0) if number["prefixed"] else float(text)
