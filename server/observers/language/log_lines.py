"""Splits the text of an exercise into lines, and each line into a name and the rest."""

from __future__ import annotations

import re
import unicodedata
from collections import Counter
from typing import Any, NamedTuple

from server.simulator.cluster.commands import refuse

CHARACTERS_MAX = 8_000
LINES_MAX = 100

NODE_WORDS = "server|node|peer|replica|follower"
_BULLET = re.compile(r"(?:>+(?:\s+|$)|[-*•] +(?=[^\W\d]|\(\w\)))*")
_LABEL = re.compile(r"((?:[^:=(\[<⟨{]|\([^():=]*(?:[tT]erm ?[:=] ?[0-9]+)?\)|\[\w*\]|<[^\s,:]*>)+)([:=])")
_NAME = re.compile(
    rf"""(\((?!empty)\w+\)(?!\s*\() | \w+\) | \w+\.(?=\s) | \([^\W\d]\))
        | ((?:(?:{NODE_WORDS})\ [a-z] | leader\ (?:for|of|in)\ term\ (?:[0-9]+|[a-z])))\b
        | (?!empty$ | t[0-9]+\b(?![\s,|]+[0-9]+(?:[\s,|]|$)))
          ([^\W\d][\w'-]*(?:\ [^\W\d]{{2,}}\b(?<!empty))*)""",
    re.IGNORECASE | re.VERBOSE,
)
"""A name without a colon: `(a)`, `Server A` or `S1`. `T1` is a term, unless a bare number follows."""
_NUMBER = re.compile(r" #?[0-9]+\b(?!:)")
_COLON_CELL = re.compile(r"(?<![\w:])[tT]?[0-9]+:(?=\w)")
_COMMAND_CELL = re.compile(rf"{_COLON_CELL.pattern}(?![tT]?[0-9])")
_RULE = re.compile(r"[-=+:|\s─-╿]{3,}|[,\s]*|sep=.?|```\w*|[\[\]]")
"""A line that only lays out a table."""


class Line(NamedTuple):
    """One line of an exercise, or one item of a list or mapping."""

    text: str
    name: str
    """Empty if it has none."""
    entries: Any
    """The text after the name, as it's written."""
    mark: str = ""
    """The character after the name: a colon, an equals sign, a tab, a bar or a comma. Empty for a space."""
    is_layout: bool = False
    """True for a comment, or a rule between rows."""


def plain(text: str) -> str:
    """Return a text without the subscripts, wide signs and invisible marks that come with a paste."""
    if len(text) > CHARACTERS_MAX:
        refuse(f"This text is too long. The limit is {CHARACTERS_MAX:,} characters: paste only the logs.")
    text = re.sub("(?<=[0-9])(?=[₀-₉⁰¹²³⁴-⁹])", "_", text)  # 1₂ mustn't become 12.
    return "".join(
        each for each in unicodedata.normalize("NFKC", text) if unicodedata.category(each) not in ("Cf", "Cs")
    )


def split_text(text: str) -> list[Line]:
    """Return the lines that aren't blank. A single line can hold several rows. Raises `CommandRefused`."""
    text = plain(text).strip().removeprefix("logs:").strip()
    if len(lines := text.splitlines()) == 1:
        lines = re.split(r"[/;]|(?<=\]),|(?<=[\d,]) +(?=[^\W\d]\w* ?:)", text.strip("{}"))
    return split_lines([line for line in lines if line.strip()])


def split_lines(texts: list[str]) -> list[Line]:
    """Return each text with the name that it begins with. Raises `CommandRefused`."""
    if len(texts) > LINES_MAX:
        refuse(f"That's {len(texts):,} lines. The limit is {LINES_MAX}: paste only the logs.")
    has_colon_cells = any(len(_COLON_CELL.findall(text)) > 1 or _COMMAND_CELL.search(text) for text in texts)
    lines = [_split(text, has_colon_cells) for text in texts]
    numbered = Counter(line.name.lower() for line in lines if _number_after(line))
    repeated = {name for name, count in numbered.items() if count > 1}
    marks = {"\t", "|"} | {line.mark for line in lines if line.mark}
    return _without_indent(_with_ids([_with_number(line, repeated, marks) for line in lines]))


def _split(text: str, has_colon_cells: bool) -> Line:
    bare = re.sub(r'(?:^|\s)#+(?:\s.*|$)|\*\*|"', "", text).replace(";", ",").replace("│", "|")
    bare = re.sub(r"^(?:[|{}\s]|,(?=,*[^\W\d]))+", "", bare).rstrip("|{} \t")
    bare = _BULLET.sub("", bare, count=1)
    text = text.strip()
    if _RULE.fullmatch(bare):
        return Line(text, "", "", is_layout=True)
    label = _LABEL.match(bare)
    first_cell = _COLON_CELL.search(bare) if has_colon_cells else None
    if label and not (first_cell and first_cell.end() == label.end()):
        return Line(text, label[1].strip("\"'* \t"), bare[label.end() :], label[2])
    if not (name := _NAME.match(bare)):
        return Line(text, "", bare)
    return _named(text, name[0], bare[name.end() :])


def _named(text: str, name: str, rest: str) -> Line:
    mark = rest.lstrip(" ")[:1]
    return Line(text, name, rest, mark if mark in ("\t", "|", ",") else "")


def _number_after(line: Line) -> re.Match[str] | None:
    """Return the number that may belong to a line's name, as in `Machine 1`."""
    is_word = not line.mark and re.fullmatch(r"[^\W\d]{2,}(?: [^\W\d]+)*", line.name)
    return _NUMBER.match(line.entries) if is_word else None


def _with_number(line: Line, repeated: set[str], marks: set[str]) -> Line:
    """Move a number into the name, if several names have that word, or the number ends a table's cell."""
    if not (number := _number_after(line)):
        return line
    longer = _named(line.text, line.name + number[0], line.entries[number.end() :])
    is_node_word = re.fullmatch(NODE_WORDS, line.name, re.IGNORECASE)
    is_cell = longer.mark in marks and (repeated or is_node_word)
    return longer if line.name.lower() in repeated or is_cell else line


def _with_ids(lines: list[Line]) -> list[Line]:
    """Take a first column of 1, 2, 3 for names, if it's below a title such as `Server`."""
    if not lines or not re.fullmatch(f"(?:{NODE_WORDS}|id)(?: id)?", lines[0].name, re.IGNORECASE):
        return lines
    rows = [line for line in lines[1:] if not line.is_layout]
    found = [None if row.name else re.match(r"[0-9]+\b", row.entries) for row in rows]
    ids = [each[0] if each else "" for each in found]
    if len(ids) < 2 or not any(ids == [str(first + step) for step in range(len(ids))] for first in (0, 1)):
        return lines
    named = {
        row: _named(row.text, name, row.entries[len(name) :]) for row, name in zip(rows, ids, strict=True)
    }
    return [named.get(line, line) for line in lines]


def _without_indent(lines: list[Line]) -> list[Line]:
    """Remove the tabs that all rows have before their entries: they aren't empty cells."""
    rows = [line.entries for line in lines if line.name and re.match(r"\t.*[0-9]", line.entries)]
    indent = "\t" * min((len(row) - len(row.lstrip("\t")) for row in rows), default=1)
    return [line._replace(entries=re.sub(f"^{indent}", "\t", line.entries)) for line in lines]
