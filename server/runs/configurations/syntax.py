"""The grammars of configuration files. Each reader pauses after every line, and raises `UnreadableFile`."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from itertools import islice
from typing import Any, NamedTuple

from server.simulator.files.text import UnreadableFile
from server.simulator.files.yaml_reader import Entries, as_written, reading_yaml
from server.work import Work

CALLED = "This file"
INCLUDE = "include"
"""The name of a line that pulls in other files, in any format."""
SENTINEL = "sentinel"
"""The section of the lines that begin with this word in Redis's grammar."""

MYSQL_SCOPE = r"(?:(?:GLOBAL|PERSIST|PERSIST_ONLY)\s++|@@(?:GLOBAL|PERSIST|PERSIST_ONLY)\.)"
PROGRAM_PATH = r"(?:sudo )?(?:[\w./-]{0,100}/)?"
SETTING_COMMAND = re.compile(
    r"(?P<postgresql>ALTER\s++SYSTEM\s++(?:RE)?SET\b)"
    rf"|(?P<mysql>SET\s++{MYSQL_SCOPE})"
    rf"|(?P<redis>(?:{PROGRAM_PATH}redis-cli .{{0,200}}?)?CONFIG SET\b)"
    rf"|(?P<patroni>{PROGRAM_PATH}patronictl .{{0,200}}?"
    r"(?:edit-config(?=.{0,200} [-\\])|\bpause\b|\bresume\b))"
    rf"|(?P<kafka>(?:cat \S++ \| xargs -I \S++ )?{PROGRAM_PATH}kafka-configs(?:.|\\\n){{0,400}}?--alter\b)",
    re.IGNORECASE,
)
"""The start of a command that changes settings. Each group is named after a key of `FORMATS`."""

_LETTER = "A-Za-z_\x80-\U0010ffff"
_IDENTIFIER = f"[{_LETTER}][{_LETTER}0-9]*+"
_POSTGRESQL_NAME = re.compile(rf"({_IDENTIFIER}(?>\.{_IDENTIFIER})?+)(?![-.:/])\s*+=?\s*+")
_POSTGRESQL_VALUE = re.compile(
    rf"(?:'((?>[^'\\]|\\.|'')*+)'|(?!{_IDENTIFIER}\.{_IDENTIFIER}(?![-.:/]))"
    rf"([{_LETTER}][-.:/{_LETTER}0-9]*+|[-+]?(?:0x[0-9a-fA-F]++|[0-9]++)[a-zA-Z]*+"
    r"|[-+]?[0-9]*+\.[0-9]*+(?:[Ee][-+]?[0-9]++)?))\s*+(?:#.*)?"
)
_POSTGRESQL_ESCAPE = re.compile(r"\\([0-7]{1,3})|\\(.)|'(')")
_CONTROLS = {"b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t"}
_BEFORE_COMMENT = re.compile(r"""(?>[^#'"]|"(?>[^"\\]|\\.?)*+"?|'(?>[^'\\]|\\.?)*+'?)*+""")
_PROPERTY = re.compile(r"((?>[^\s=:\\]|\\.)*+)\s*+[=:]?\s*+(.*)", re.DOTALL)
_PROPERTY_ESCAPE = re.compile(r"\\(?:u([\da-fA-F]{4})|(.))")
_REDIS_WORD = re.compile(
    r"""\s*+(?=\S)([^\s"']*+)(?>"((?>[^"\\]|\\.)*+)"|'((?>\\'|[^'])*+)')?+(?!\S)""", re.ASCII | re.DOTALL
)
_REDIS_ESCAPE = re.compile(r"\\(?:x([\da-fA-F]{2})|(.))")
_NEXT_DOCUMENT = re.compile(r"^---[ \t]*+(?:#.*)?$", re.MULTILINE)


class SettingLine(NamedTuple):
    """One setting as a file has it."""

    number: int
    name: str
    value: str | None
    """Its value, or None if the name stands alone."""
    section: str = ""
    """Its `[group]`, or the keys above it in YAML, joined by dots."""
    is_text: bool = True
    """False for a number or a switch in YAML."""
    note: str = ""
    """The value's origin, if the line doesn't spell it out."""
    is_temporary: bool = False
    """True for a command that a restart would undo in favour of the lines before it."""


Reading = Work[list[SettingLine]]


def fault(reason: str, number: int | None) -> UnreadableFile:
    """Return the refusal of a line. The reason must not quote the file."""
    return UnreadableFile(CALLED, reason, number)


def _numbered(text: str) -> Iterator[tuple[int, str]]:
    return enumerate((line.strip() for line in text.split("\n")), 1)


def read_postgresql(text: str) -> Reading:
    """Read `postgresql.conf`, by the rules of PostgreSQL's guc-file.l."""
    lines = []
    for number, line in _numbered(text):
        yield
        if not line or line.startswith("#"):
            continue
        if (start := _POSTGRESQL_NAME.match(line)) is None:
            raise fault("this isn't a setting. Write name = value, or begin a comment with #.", number)
        if (rest := _POSTGRESQL_VALUE.fullmatch(line, start.end())) is None:
            says = (
                "PostgreSQL wouldn't start, because it can't read this value. Put anything but one word or "
                "one whole number in single quotes."
            )
            raise fault(says, number)
        name = INCLUDE if start[1].lower() in (INCLUDE, "include_dir", "include_if_exists") else start[1]
        lines.append(SettingLine(number, name, rest[2] or _POSTGRESQL_ESCAPE.sub(_unescaped, rest[1])))
    return lines


def _unescaped(found: re.Match[str]) -> str:
    return chr(int(found[1], 8) % 256) if found[1] else found[3] or _CONTROLS.get(found[2], found[2])


def read_options(text: str) -> Reading:
    """Read an option file of MySQL or MariaDB, by the rules of my_default.c. Only the server checks names."""
    lines: list[SettingLine] = []
    group = ""
    for number, line in _numbered(text):
        yield
        if not line or line.startswith(("#", ";")):
            continue
        if line.startswith("!"):
            lines.append(SettingLine(number, INCLUDE, ""))
        elif line.startswith("["):
            if "]" not in line:
                raise fault("the server wouldn't start, because this [group] has no closing bracket.", number)
            # A few lines without any group are a part of a file.
            if not group and (stray := next((each for each in lines if each.name != INCLUDE), None)):
                says = (
                    "the server wouldn't start, because this comes before any group. Put [mysqld] above it."
                )
                raise fault(says, stray.number)
            group = line[1 : line.index("]")].rstrip().lower()[:80] or " "
        else:
            option = _BEFORE_COMMENT.match(line)
            name, sign, value = (part.strip() for part in (option[0] if option else line).partition("="))
            if len(value) > 1 and value[0] == value[-1] and value[0] in "'\"":
                value = value[1:-1]
            lines.append(SettingLine(number, name, value if sign else None, group))
    return lines


def read_properties(text: str) -> Reading:
    """Read a Java properties file. A backslash continues a line, and a comment needs a line of its own."""
    lines, first = [], 0
    parts: list[str] = []
    for number, raw in enumerate(f"{text}\n".split("\n"), 1):
        yield
        line = raw.lstrip()
        if not parts:
            if not line or line.startswith(("#", "!")):
                continue
            first = number
        if (len(line) - len(line.rstrip("\\"))) % 2:
            parts.append(line[:-1])
            continue
        if found := _PROPERTY.fullmatch("".join([*parts, line])):
            lines.append(
                SettingLine(first, _property_text(found[1]), _property_text(found[2]).strip() or None)
            )
        parts = []
    return lines


def _property_text(text: str) -> str:
    return _PROPERTY_ESCAPE.sub(
        lambda found: _CONTROLS.get(found[2], found[2]) if found[2] else chr(int(found[1], 16)), text
    )


def read_redis(text: str) -> Reading:
    """Read `redis.conf` or `sentinel.conf`. A value keeps its quotes: `redis_words` splits it."""
    lines = []
    for number, line in _numbered(text):
        yield
        if not line or line.startswith("#"):
            continue
        if not (words := redis_words(line)):
            says = "Redis wouldn't start: a quote on this line isn't closed, or no space follows it."
            raise fault(says, number)
        section = SENTINEL * (words[0].lower() == SENTINEL)
        names = list(islice(_REDIS_WORD.finditer(line), 1 + bool(section)))
        if words[1:] or not section:  # Alone, that word only starts the server as a Sentinel.
            name = words[len(names) - 1].lower()
            lines.append(SettingLine(number, name, line[names[-1].end() :].strip() or None, section))
    return lines


def redis_words(text: str) -> list[str] | None:
    """Split a line by the rules of Redis's `sdssplitargs`. Return None if its quotes don't match."""
    words, position = [], 0
    while found := _REDIS_WORD.match(text, position):
        quoted = _REDIS_ESCAPE.sub(_redis_character, found[2] or "") + (found[3] or "").replace("\\'", "'")
        words.append(found[1] + quoted)
        position = found.end()
    return None if text[position:].strip() else words


def _redis_character(found: re.Match[str]) -> str:
    return chr(int(found[1], 16)) if found[1] else (_CONTROLS | {"a": "\a", "f": "f"}).get(found[2], found[2])


def read_documents(text: str) -> Work[list[Any]]:
    """Read YAML or JSON, and return the value of each document."""
    documents, first_line = [], 1
    for part in _NEXT_DOCUMENT.split(text):
        yield
        is_json = part.lstrip().startswith("{")  # It may be indented with tabs, unlike YAML.
        try:
            document = yield from reading_yaml(
                part.replace("\t", " ") if is_json else part,
                CALLED,
                first_line,
                allows_references=True,
                allows_repeats=True,
            )
        except UnreadableFile as problem:  # Its reason may quote a password, such as one that begins with *.
            says = (
                "this isn't valid YAML. Indent with spaces, and put quotes around a value that begins "
                "with a symbol."
            )
            is_limit = problem.reason.startswith(("this is nested too deeply", "references (*) expand"))
            raise fault(problem.reason if is_limit else says, problem.line) from None
        documents.append(document)
        first_line += part.count("\n")
    return documents


def read_yaml(text: str) -> Reading:
    """Read nested YAML mappings. A list counts as one line without a value."""
    documents = [each for each in (yield from read_documents(text)) if each is not None]
    if len(documents) != 1 or not isinstance(documents[0], Entries):
        line = getattr(documents[-1], "line", 1) if documents else 1
        raise fault("patroni.yml needs lines of the form name: value.", line)
    return (yield from flattened(documents[0]))


def merged(entries: Entries) -> Entries:
    """Return a mapping together with what its `<<` brings in."""
    if "<<" not in entries:
        return entries
    whole, others = Entries(entries.line), entries["<<"]
    for each in [*(reversed(others) if isinstance(others, list) else [others]), entries]:
        if isinstance(each, Entries):
            part = each if each is entries else merged(each)
            whole.written = {
                key: text for key, text in whole.written.items() if key not in part
            } | part.written
            whole.lines |= part.lines
            whole.update(part)
    del whole["<<"]
    return whole


def line_of(entries: Entries, key: str, section: str = "") -> SettingLine:
    """Return one entry of a mapping. A list or a mapping has no value."""
    value = entries[key]
    text = None if value is None or isinstance(value, list | dict) else str(as_written(entries, key))
    return SettingLine(entries.lines[key], key, text, section, isinstance(value, str))


def flattened(entries: Entries, section: str = "") -> Reading:
    """Return the entries of nested mappings, each with the keys above it."""
    lines, entries = [], merged(entries)
    for key, value in entries.items():
        yield
        if isinstance(value, Entries):
            lines += yield from flattened(value, f"{section}.{key[:80]}".lstrip("."))
        else:
            lines.append(line_of(entries, key, section))
    return lines


def embedded(read: Callable[[str], Reading], text: str, number: int, is_block: bool) -> Reading:
    """Read a file inside another. A block keeps its lines; any other text counts as the line it begins on."""

    def outer(inner: int) -> int:
        return number + (inner - 1) * is_block

    try:
        lines = yield from read(text)
    except UnreadableFile as problem:
        raise fault(problem.reason, outer(problem.line or 1)) from None
    return [line._replace(number=outer(line.number)) for line in lines]
