"""Reads logs and terms as people give them: a mapping, a list, or the rows of an exercise sheet."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from server.cluster.commands import refuse
from server.cluster.given_logs import HIGHEST, NO_LOGS, NOTHING, check_count, check_logs, check_terms
from server.cluster.settings import NODE_LETTERS
from server.language.words import shown

CHARACTERS_MAX = 8_000
NAME_CHARACTERS_MAX = 40

_BETWEEN = re.compile(r"""[\s,|\[\](){}<>⟨⟩"'`&]+""")
_BLANK = re.compile(r"[-–—−_.·∅]+|empty|none", re.IGNORECASE)
_TERM = re.compile(r"[tT]?([0-9]{1,9})\.?")
_NAME = re.compile(
    r"""(?:[-*•]\s+)? (?:
        ([^:=]+) [:=]
        | (\((?!empty)\w+\) | \w+\) | \w+\.(?=\s))
        | ((?:server|node|peer|replica|follower|leader\ (?:for|of|in)\ term)\ (?:[0-9]+|[a-z]))\b
        | (?!empty$|t[0-9]+\b) ([^\W\d][\w'-]*(?:\ [^\W\d]{2,}\b(?<!empty))*)
    )""",
    re.IGNORECASE | re.VERBOSE,
)
"""The name that a row begins with: `S1:`, `(a)`, `Server 1` or `S1`."""
_HEADING = re.compile(
    r"(?:log )?(?:index|indexes|indices|idx|slot|position|entry|figure|exercise|question)(?!\w)",
    re.IGNORECASE,
)
_COLUMN_TITLES = ("", "server", "node", "peer", "replica", "log")
_SKIPPED = re.compile(r"[-=+:|\s]{3,}|[,\s]+|sep=.?|```\w*")


class Sheet(NamedTuple):
    """Checked logs, in the order in which they were given."""

    logs: dict[str, tuple[int, ...]]
    """By the name that each was given under."""
    nodes: dict[str, str]
    """The node that gets each of them."""

    @property
    def stored(self) -> str:
        """The value of the setting `logs`."""
        names = sorted(self.logs, key=self.nodes.__getitem__)
        return "/".join(",".join(map(str, self.logs[name])) or NOTHING for name in names) or NO_LOGS


def read_logs(written: Any) -> Sheet:
    """Read and check some logs. Raises `CommandRefused`, which calls each log what its author does."""
    if written is None or written == NO_LOGS:
        return Sheet({}, {})
    rows = _rows(written)
    if not rows:
        refuse("Give one row for each node, with the term of each entry, such as S1: 1 1 2.")
    check_count(len(rows))
    sheet = Sheet({}, {})
    for (label, entries), node in zip(rows, _nodes_for([label for label, _ in rows]), strict=True):
        name = label or node
        if len(name) > NAME_CHARACTERS_MAX:
            refuse(f"{shown(name)} is too long for a name. Write a row such as S1: 1 1 2.")
        if _key(name) in map(_key, sheet.logs):
            refuse(f"Two rows are called {name}. Give each node one row.")
        sheet.logs[name], sheet.nodes[name] = _entries(name, entries), node
    check_logs(sheet.logs)
    return sheet


def read_terms(written: Any, sheet: Sheet) -> str:
    """Return the value of the setting `terms`, for terms by name, in the order of the rows, or one for all.

    Without logs in `sheet`, the names are the nodes' letters. Raises `CommandRefused`."""
    nodes = sheet.nodes or {node: node for node in NODE_LETTERS}
    names = {_key(node): name for name, node in nodes.items()} | {_key(name): name for name in nodes}
    stated = {}
    for label, term in _stated(written, sheet):
        if (name := names.get(_key(label))) is None:
            refuse(f"{shown(label)} has a term, but no log has that name.")
        if name in stated:
            refuse(f"{name} has two terms. Give it one.")
        if term != NOTHING:
            stated[name] = _term(name, term)
    if sheet.logs:
        check_terms(sheet.logs, stated)
    terms = (str(stated.get(name, NOTHING)) for name in sorted(nodes, key=nodes.__getitem__))
    return ",".join(terms) if stated else HIGHEST


def _stated(written: Any, sheet: Sheet) -> list[tuple[str, Any]]:
    if written in (None, HIGHEST, NO_LOGS):
        return []
    if isinstance(written, Mapping):
        return [(str(name), term) for name, term in written.items()]
    if isinstance(written, str):
        text = _plain(written).strip("{} \n")
        pair = r"([^:=,;\s][^:=,;\n]{0,39})[:=]\s*([^\s,;]+)"
        if (pairs := re.findall(pair, text)) and not re.sub(pair, "", text).strip(",; \t\n"):
            return pairs
        written = _words(text)
    terms = list(written) if isinstance(written, list | tuple) else [written]
    names = list(sheet.logs or NODE_LETTERS)
    if len(terms) == 1:
        terms *= len(sheet.logs) or 1
    if any(term != NOTHING for term in terms[len(names) :]) or 0 < len(terms) < len(sheet.logs):
        refuse(f"Give one term for all nodes, one for each log, or some by name, such as {names[0]}: 3.")
    return list(zip(names, terms, strict=False))


def _plain(text: str) -> str:
    """Return a text without the subscripts, wide signs and invisible marks that come with a paste."""
    if len(text) > CHARACTERS_MAX:
        refuse(f"This text is too long. The limit is {CHARACTERS_MAX:,} characters: paste only the logs.")
    return "".join(
        each for each in unicodedata.normalize("NFKC", text) if unicodedata.category(each) not in ("Cf", "Cs")
    )


def _rows(written: Any) -> list[tuple[str, Any]]:
    """Return each row's name, which may be empty, and its entries as they were written."""
    if isinstance(written, Mapping):
        return [(str(name), entries) for name, entries in written.items()]
    if isinstance(written, list | tuple):
        if any(isinstance(each, int) for each in written):
            refuse("Give a list of terms for each node, such as {A: [1, 1, 2], B: [1], C: []}.")
        return [_split(_plain(each)) if isinstance(each, str) else ("", each) for each in written]
    text = _plain(str(written)).strip().removeprefix("logs:").strip()
    if len(lines := text.splitlines()) == 1:
        lines = re.split(r"[/;]|(?<=\]),|(?<=[\d,]) +(?=[^\W\d]\w* ?:)", text.strip("{}"))
    lines = [
        re.sub(r'(?:^|\s)#(?:\s.*|$)|\*\*|"', "", line).replace(";", ",").strip("|{} \t") for line in lines
    ]
    rows = [_split(line) for line in lines if line and not (_SKIPPED.fullmatch(line) or _HEADING.match(line))]
    if len(rows) > 1 and rows[0][0].lower() in _COLUMN_TITLES and all(name for name, _ in rows[1:]):
        words = _words(rows[0][1])
        if words == [str(index + 1) for index in range(len(words))]:
            del rows[0]  # It numbers the columns.
    if rows and not _words(rows[0][1]) and " " in rows[0][0] and len(_key(rows[0][0])) > 2:
        refuse(f"Is {shown(rows[0][0])} a title? Then remove it. For an empty log, put a dash after it.")
    return list(rows)


def _split(line: str) -> tuple[str, str]:
    match = _NAME.match(line)
    return (match[match.lastindex or 0].strip("\"'* \t"), line[match.end() :]) if match else ("", line)


def _words(text: str) -> list[str]:
    return [word for word in _BETWEEN.split(text) if word]


def _entries(name: str, written: Any) -> tuple[int, ...]:
    if isinstance(written, str):
        written = _words(re.sub(r"[,|] *(?=[,|])", f" {NOTHING} ", _plain(written)))  # An empty cell.
        while written and _BLANK.fullmatch(written[-1]):
            written.pop()
    entries = written if isinstance(written, list | tuple) else [] if written is None else [written]
    return tuple(_term(name, each) for each in entries)


def _term(name: str, written: Any) -> int:
    if not isinstance(written, str | int | float):
        refuse(f"{name} has something other than a term. Write whole numbers, such as 1 1 2.")
    if _BLANK.fullmatch(text := str(written)):
        refuse(f"{name} has a gap. A log has an entry at every index up to its last.")
    if not (match := _TERM.fullmatch(text)):
        refuse(f"In {name}, {shown(text)} isn't a term. Write only whole numbers, such as 1 1 2.")
    return int(match[1])


def _key(name: str) -> str:
    return re.sub(r"^(?:server|node|peer|replica|follower) |[\s().]", "", name.lower()).upper()


def _nodes_for(names: Sequence[str]) -> list[str]:
    """Return a node for each row. One that's named by a node's letter keeps it, so (a) becomes A."""
    letters, keys = list(NODE_LETTERS[: len(names)]), [_key(name) for name in names]
    free = (letter for letter in letters if letter not in keys)
    return [key if key in letters else next(free) for key in keys]
