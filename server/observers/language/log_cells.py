"""Reads the entries in an exercise's rows: terms, pairs of an index and a term, or terms with commands."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import Any, Literal, NamedTuple

from server.observers.language.words import shown
from server.simulator.cluster.commands import refuse
from server.simulator.cluster.given_logs import NOTHING

Order = Literal["index-first", "term-first"]
"""Which way round the numbers of a pair are."""

_BETWEEN = re.compile(r"""[\s,|\[\](){}<>⟨⟩"'`&]+""")
_BLANK = re.compile(r"[-–—−_.·∅]+|empty|none", re.IGNORECASE)
_TERM = re.compile(r"[tT]?([0-9]{1,9})\.?")
_COMMAND = re.compile(r"(?!(?:t|term|i|idx|index)(?:\b|[0-9]))[^\W\d].*", re.IGNORECASE)
_CALL = re.compile(r"\b(?![tT][0-9])([^\W\d]\w*)\([^()]*\)")
_GROUP = re.compile(r"[(\[{<⟨]([^(\[{<⟨)\]}>⟩]*)[)\]}>⟩]")
_REMARK = re.compile(r"(?:\([^\W\d][^\d()]*\)|(?<=\s)←[^\d←]{0,40})[\s,|]*$|^\s*\([^\W\d][^\d()]*\)")
"""Words such as `(leader)` before or after the entries."""
_EMPTY_CELL = re.compile(r"[,|] *(?=[,|])|\t *(?=\t)")


class Cell(NamedTuple):
    """One entry, as it's written."""

    numbers: tuple[int, ...]
    """Its term, or a pair whose order isn't known yet."""
    has_command: bool = False


def words_of(text: str) -> list[str]:
    """Split a text at spaces, commas, bars and brackets."""
    return [word for word in _BETWEEN.split(text) if word]


def counts_up(numbers: Sequence[int]) -> bool:
    """Return whether each number is one more than the one before."""
    return all(number == numbers[0] + place for place, number in enumerate(numbers))


def has_pairs(rows: Iterable[Any]) -> bool:
    """Return whether brackets hold one entry each. One bracket in a row, as in `[1, 2]`, holds its log."""
    found = (_GROUP.findall(row) for row in rows if isinstance(row, str))
    return any(sum(len(words_of(group)) > 1 for group in groups) > 1 for groups in found)


def check_lone_pairs(rows: Iterable[Any]) -> None:
    """Refuse rows that are all like `(1, 2)`, which can be one entry or two."""
    filled = [row.strip() for row in rows if isinstance(row, str) and re.search("[0-9]", row)]
    if filled and all(re.fullmatch(r"[(<⟨] *[0-9]+, *[0-9]+ *[)>⟩]", row) for row in filled):
        refuse(f"Is {shown(filled[0])} one entry or two? Write only the terms, without brackets.")


def check_separators(rows: Iterable[tuple[str, Any]]) -> None:
    """Refuse named rows such as `1,1 2,2` or `1 1 | 3`, where some numbers may be indexes or current terms.

    One row with a forgotten comma or a stray tab is taken for a slip."""
    mixed: dict[str, list[str]] = {}
    for name, row in rows:
        gaps = re.findall(r"(?<=[0-9])\W+(?=[0-9])", row) if isinstance(row, str) else []
        if len({re.sub(r"\s", "", gap) or "\t" in gap for gap in gaps}) > 1:
            mixed[name] = gaps
    for name, gaps in mixed.items():
        if len(mixed) > 1 or not all(re.fullmatch(r",?\s+", gap) for gap in gaps):
            refuse(
                f"In {name}, the numbers aren't all separated alike, so some may not be entries. "
                "Write only the entries' terms, such as 1 1 2."
            )


def read_cells(name: str, written: Any, *, is_paired: bool) -> list[Cell]:
    """Return the entries of one row. Raises `CommandRefused`."""
    if isinstance(written, str):
        written = _cell_words(name, written, is_paired)
    words = written if isinstance(written, list | tuple) else [] if written is None else [written]
    cells = [_cell(name, word) for word in words]
    if len({(len(cell.numbers), cell.has_command) for cell in cells}) > 1:
        refuse(f"The entries of {name} aren't all written alike. Write only their terms, such as 1 1 2.")
    return cells


def _cell_words(name: str, text: str, is_paired: bool) -> list[str]:
    """Return one word for each entry. Colons join the parts of one, as in `2:t3`."""

    def joined(group: re.Match[str]) -> str:
        parts = [part.strip("' ") for part in re.split(r"[,:]|(?<=[0-9]) +(?=\w)", group[1])]
        has_command = len(parts) > 1 and any(map(_COMMAND.fullmatch, parts))
        if group[1].count(":") > 1 or not (is_paired or has_command or ":" in group[1]):
            return group[0]
        if sum(bool(_TERM.fullmatch(part)) for part in parts) > 2:
            refuse(f"In {name}, {shown(group[0])} isn't one entry. Write only the terms, such as 1 1 2.")
        return f" {':'.join(part.replace(' ', '·') for part in parts)} " if group[1].strip() else " "

    text = _CALL.sub(r"\1", text.replace("<-", "←"))
    if re.search(r"[0-9]", text):
        if re.search(r"(?i)\((?:[a-z]+,? )?term:? ?[0-9]+\)", text) and text.count("(") == 1:
            refuse(f"Put a node's current term before the colon, as in {name} (term 3): 1 1 2.")
        text = _REMARK.sub("", text)
    text = _GROUP.sub(joined, _EMPTY_CELL.sub(f" {NOTHING} ", text))
    words = words_of(text)
    while words and _BLANK.fullmatch(words[-1]):
        words.pop()
    return words


def _cell(name: str, written: Any) -> Cell:
    if not isinstance(written, str) or ":" not in written:
        return Cell((read_term(name, written),))
    parts = [part for part in written.split(":") if not _COMMAND.fullmatch(part)]
    if not 0 < len(parts) <= 2 or not all(map(_TERM.fullmatch, parts)):
        refuse(f"In {name}, {shown(written)} isn't a term. Write only whole numbers, such as 1 1 2.")
    has_command = len(parts) <= written.count(":")
    if len(marked := [part for part in parts if part[0] in "tT"]) == 1:
        return Cell((read_term(name, marked[0]),))
    return Cell(tuple(read_term(name, part) for part in parts), has_command)


def read_term(name: str, written: Any) -> int:
    """Return the term in a number, or in a word such as `t3`. Raises `CommandRefused`."""
    if not isinstance(written, str | int | float):
        refuse(f"{name} has something other than a term. Write whole numbers, such as 1 1 2.")
    if _BLANK.fullmatch(text := str(written)):
        refuse(f"{name} has a gap. A log has an entry at every index up to its last.")
    if not (match := _TERM.fullmatch(text)):
        refuse(f"In {name}, {shown(text)} isn't a term. Write only whole numbers, such as 1 1 2.")
    return int(match[1])


def possible_orders(rows: Iterable[Sequence[Cell]]) -> list[Order]:
    """Return the orders that fit the pairs in some rows: an index counts up, from the same start in each.

    If it makes no difference, only one is returned. Raises `CommandRefused` if none fits."""
    rows = [row for row in rows if row]
    paired = [row for row in rows if len(row[0].numbers) == 2]
    if not paired:
        _check_numbered_commands(rows)
        return ["term-first"]
    if len(paired) < len(rows):
        refuse("Some rows have pairs, and others don't. Write them all alike.")

    def is_index(side: int) -> bool:
        return len({cell.numbers[side] - place for row in rows for place, cell in enumerate(row)}) == 1

    sides: dict[Order, int] = {"index-first": 0, "term-first": 1}
    orders = [order for order, side in sides.items() if is_index(side)]
    if not orders:
        refuse("Neither number of these pairs counts up like an index. Write only the terms, such as 1 1 2.")
    first, second = rows[0][0].numbers
    return orders[:1] if first == second else orders


def _check_numbered_commands(rows: Sequence[Sequence[Cell]]) -> None:
    """Refuse `1:add 2:cmp` if the numbers of all rows could be indexes."""
    starts = {cell.numbers[0] - place for row in rows for place, cell in enumerate(row)}
    if starts in ({0}, {1}) and any(len(row) > 1 and row[0].has_command for row in rows):
        refuse("Are the numbers before these commands terms or indexes? Write only the terms, such as 1 1 2.")


def terms_in(cells: Sequence[Cell], order: Order) -> tuple[int, ...]:
    """Return the term of each entry."""
    return tuple(cell.numbers[0 if order == "term-first" else -1] for cell in cells)
