"""Reads logs and terms as people give them: a mapping, a list, or the rows of an exercise sheet."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from server.observers.language.log_cells import (
    Cell,
    Order,
    check_lone_pairs,
    check_separators,
    has_pairs,
    possible_orders,
    read_cells,
    read_term,
    terms_in,
    words_of,
)
from server.observers.language.log_lines import NODE_WORDS, Line, plain, split_lines, split_text
from server.observers.language.log_rows import Kind, kind_of_key, kinds_of
from server.observers.language.words import shown
from server.simulator.cluster.commands import refuse
from server.simulator.cluster.given_logs import (
    HIGHEST,
    NO_LOGS,
    NOTHING,
    check_count,
    check_logs,
    check_terms,
    is_stored,
)
from server.simulator.cluster.settings import NODE_LETTERS

NAME_CHARACTERS_MAX = 40
_TERM = re.compile(
    r"(?:(?<!for )(?<!of )(?<!^leader in )\b(?:current[ _]?)?term *[:=]? *|(?<=\()t)([0-9]+)\b", re.IGNORECASE
)


class Sheet(NamedTuple):
    """Logs, in the order in which they were given."""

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
    lines = read_lines(written)
    for line, kind in lines:
        if kind == "unclear":
            refuse(
                f"Is {shown(' '.join(line.text.split()))} a node's log? If it isn't, remove that line. "
                "If it is, name all rows alike, as in S1: 1 1 2, with a dash for an empty log."
            )
    rows = [line for line, kind in lines if kind == "node"]
    cells = cells_of(rows)
    order, *others = possible_orders(cells)
    if others:
        refuse("Are these pairs (index, term) or (term, index)? Put a t before each term, as in (1, t2).")
    sheet = sheet_of(rows, cells, order)
    check_logs(sheet.logs)
    return sheet


def read_lines(written: Any) -> list[tuple[Line, Kind]]:
    """Return each line of a text, or each item of a list or mapping, with its kind."""
    if isinstance(written, Mapping):
        lines = [Line(str(name), str(name), _plain_entries(each)) for name, each in written.items()]
        return [(line, kind_of_key(line)) for line in lines]
    if not isinstance(written, list | tuple):
        lines = split_text(str(written))
        if is_stored(str(written).strip()):
            return [(line, "node") for line in lines]
    elif any(isinstance(each, int) for each in written):
        refuse("Give a list of terms for each node, such as {A: [1, 1, 2], B: [1], C: []}.")
    elif all(isinstance(each, str) for each in written):
        lines = split_lines([plain(each).strip() or NOTHING for each in written])
    else:
        check_count(len(written))
        return [(_item(each), "node") for each in written]
    return list(zip(lines, kinds_of(lines), strict=True))


def _item(written: Any) -> Line:
    return split_lines([plain(written)])[0] if isinstance(written, str) else Line("", "", written)


def _plain_entries(written: Any) -> Any:
    return plain(written) if isinstance(written, str) else written


def cells_of(rows: Sequence[Line]) -> list[list[Cell]]:
    """Return the entries of each node's row. Raises `CommandRefused`."""
    if not rows:
        refuse("Give one row for each node, with the term of each entry, such as S1: 1 1 2.")
    check_count(len(rows))
    check_lone_pairs(row.entries for row in rows)
    is_paired = has_pairs(row.entries for row in rows)
    named = [(row.name or node, row.entries) for row, node in zip(rows, nodes_for(rows), strict=True)]
    cells = [read_cells(name, entries, is_paired=is_paired) for name, entries in named]
    if not is_paired and all(
        len(cell.numbers) == 1 and not cell.has_command for row in cells for cell in row
    ):
        check_separators(named)
    return cells


def sheet_of(rows: Sequence[Line], cells: Sequence[Sequence[Cell]], order: Order) -> Sheet:
    """Return the logs in some rows, before they're checked. Raises `CommandRefused` for a bad name."""
    sheet = Sheet({}, {})
    for row, entries, node in zip(rows, cells, nodes_for(rows), strict=True):
        name = row.name or node
        if len(name) > NAME_CHARACTERS_MAX:
            refuse(f"{shown(name)} is too long for a name. Write a row such as S1: 1 1 2.")
        if _key(name) in map(_key, sheet.logs):
            refuse(f"Two rows are called {name}. Give each node one row.")
        sheet.logs[name], sheet.nodes[name] = terms_in(entries, order), node
    return sheet


def read_terms(written: Any, sheet: Sheet) -> str:
    """Return the value of the setting `terms`, for terms by name, in the order of the rows, or one for all.

    Without logs in `sheet`, the names are the nodes' letters. Raises `CommandRefused`."""
    nodes = sheet.nodes or {node: node for node in NODE_LETTERS}
    names = {_key(node): name for name, node in nodes.items()} | {_key(name): name for name in nodes}
    names = {_key(name.partition("(")[0]): name for name in nodes} | names
    stated = {}
    for label, term in _stated(written, sheet):
        if (name := names.get(_key(label))) is None:
            refuse(f"{shown(label)} has a term, but no log has that name.")
        if name in stated:
            refuse(f"{name} has two terms. Give it one.")
        if term != NOTHING:
            stated[name] = read_term(name, term)
    if written != HIGHEST:
        stated = {name: read_term(name, term) for name in nodes if (term := term_in(name))} | stated
    if sheet.logs:
        check_terms(sheet.logs, stated)
    terms = (str(stated.get(name, NOTHING)) for name in sorted(nodes, key=nodes.__getitem__))
    return ",".join(terms) if stated else HIGHEST


def term_in(name: str) -> str:
    """Return the current term that a row's name gives, as `S1 (term 3)` does, or nothing.

    The Raft paper's `leader for term 8` has yet to win that term, so such a name gives none."""
    found = _TERM.search(name)
    return found[1] if found else ""


def _stated(written: Any, sheet: Sheet) -> list[tuple[str, Any]]:
    if written in (None, HIGHEST, NO_LOGS):
        return []
    if isinstance(written, Mapping):
        return [(str(name), term) for name, term in written.items()]
    if isinstance(written, str):
        text = plain(written).strip("{} \n")
        pair = r"([^:=,;\s][^:=,;\n]{0,39})[:=]\s*([^\s,;]+)"
        if (pairs := re.findall(pair, text)) and not re.sub(pair, "", text).strip(",; \t\n"):
            return pairs
        written = words_of(text)
    terms = list(written) if isinstance(written, list | tuple) else [written]
    names = list(sheet.logs or NODE_LETTERS)
    if len(terms) == 1:
        terms *= len(sheet.logs) or 1
    if any(term != NOTHING for term in terms[len(names) :]) or 0 < len(terms) < len(sheet.logs):
        refuse(f"Give one term for all nodes, one for each log, or some by name, such as {names[0]}: 3.")
    return list(zip(names, terms, strict=False))


def _key(name: str) -> str:
    return re.sub(rf"^(?:{NODE_WORDS}) |[\s().]", "", name.lower()).upper()


def nodes_for(rows: Sequence[Line]) -> list[str]:
    """Return a node for each row. One that's named by a node's letter keeps it, so (a) becomes A."""
    letters, keys = list(NODE_LETTERS[: len(rows)]), [_key(row.name) for row in rows]
    free = (letter for letter in letters if letter not in keys)
    return [key if key in letters else next(free) for key in keys]
