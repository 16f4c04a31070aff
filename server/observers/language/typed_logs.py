"""The dialog *Start from given logs*: shows how each line was read, and takes the person's corrections."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Literal, NotRequired, TypedDict

from server.observers.language.given_logs import (
    Sheet,
    cells_of,
    read_lines,
    read_logs,
    read_terms,
    sheet_of,
    term_in,
)
from server.observers.language.log_cells import Order, possible_orders, words_of
from server.observers.language.log_lines import Line
from server.observers.language.log_rows import Kind
from server.observers.language.words import shown
from server.simulator.cluster.commands import CommandRefused, refuse
from server.simulator.cluster.given_logs import check_logs, logs_of, stated_terms
from server.simulator.cluster.log_history import history_of, verdict_on, why_impossible

ORDER = "order"
"""The key of the choice between the two orders of a pair."""
_NOTES: dict[Kind, str] = {
    "heading": "A heading",
    "indexes": "A row of indexes",
    "layout": "Not a row",
    "unclear": "Is this a node's log?",
}


class TypedLogs(TypedDict):
    """The settings for some rows that a person has typed."""

    logs: str
    terms: str
    names: dict[str, str]
    """The name of each node's row, unless that's its letter."""


class TypedLine(TypedDict):
    """How one line was read."""

    key: str
    """Names the line in a choice. It stays the same while other lines are edited."""
    text: str
    choice: Literal["node", "skip"] | None
    """The person's choice for this row, or None until they decide."""
    note: str
    """Why it isn't a node, unless the person chose that; or what we made of its name."""
    node: str
    """Its node's letter. Empty if it's skipped, or the rows can't be read."""
    name: str
    terms: list[int]


class LogsPreview(TypedDict):
    """Some typed logs as we read them."""

    lines: list[TypedLine]
    asks_order: bool
    """True if the entries are pairs that could be either way round."""
    read: TypedLogs | None
    """The logs to start a run from, or None if it can't start yet."""
    says: str
    """Why it can't start, or else whether Raft can produce the logs."""
    is_impossible: bool
    verdict: NotRequired[list[str]]
    """If the run can start: `says` in two parts, the verdict and the reasons for it."""


def read_typed(logs: str, terms: str) -> TypedLogs:
    """Read the two fields of the dialog as a file is read. Raises `CommandRefused`."""
    return _settings(read_logs(f"{logs}\n"), terms)  # Here, "none" isn't the setting's word for no logs.


def preview_typed(logs: str, terms: str, choices: Mapping[str, object]) -> LogsPreview:
    """Read the two fields of the dialog. `choices` has `node` or `skip` by a line's key, and an `ORDER`."""
    preview: LogsPreview = {
        "lines": [],
        "asks_order": False,
        "read": None,
        "says": "",
        "is_impossible": False,
    }
    try:
        lines = read_lines(logs)
        preview["lines"] = _marked(lines, choices)
        unclear = [each["text"] for each in preview["lines"] if each["choice"] is None]
        rows = [line for line, _ in lines]
        if unclear:
            with suppress(CommandRefused):  # The answer may settle that too.
                _fill(preview, rows, choices.get(ORDER))
            refuse(f"Is {shown(' '.join(unclear[0].split()))} a node's log? Choose Node or Skip.")
        sheet = _fill(preview, rows, choices.get(ORDER))
        check_logs(sheet.logs)
        read = preview["read"] = _settings(sheet, terms)
    except CommandRefused as problem:
        preview["says"] = str(problem)
        return preview
    # The letters, because the run's picture has those.
    given, stated = logs_of(read["logs"]), stated_terms(read["terms"])
    for each in preview["lines"]:
        if term_in(each["name"]) and each["node"] in stated:
            each["note"] = f"Starts as a follower in term {stated[each['node']]}"
    preview["says"], preview["is_impossible"] = history_of(given, stated), bool(why_impossible(given, stated))
    preview["verdict"] = [*verdict_on(given, stated)]
    return preview


def _marked(lines: Sequence[tuple[Line, Kind]], choices: Mapping[str, object]) -> list[TypedLine]:
    seen: Counter[str] = Counter()
    marked: list[TypedLine] = []
    for line, kind in lines:
        seen[line.text] += 1
        key = f"{seen[line.text]} {line.text}"
        choice: Literal["node", "skip"] | None = None
        note = ""
        if choices.get(key) in ("node", "skip"):
            choice = "node" if choices[key] == "node" else "skip"
        elif kind == "node":
            choice = "node"
        else:
            choice, note = None if kind == "unclear" else "skip", _note(line, kind)
        marked.append(
            {
                "key": key,
                "text": line.text,
                "choice": choice,
                "note": note,
                "node": "",
                "name": "",
                "terms": [],
            }
        )
    return marked


def _note(line: Line, kind: Kind) -> str:
    first = next(iter(words_of(line.entries)), "")
    if kind == "indexes" and first.isdecimal() and first != "1" and not line.name[-1:].isdecimal():
        return f"A row of indexes. Your entry {first} is entry 1 here."
    return _NOTES[kind]


def _fill(preview: LogsPreview, lines: Sequence[Line], chosen_order: object) -> Sheet:
    """Read the lines that are nodes, and note their terms in the preview. Raises `CommandRefused`."""
    nodes = [
        (line, each) for line, each in zip(lines, preview["lines"], strict=True) if each["choice"] == "node"
    ]
    rows = [line for line, _ in nodes]
    cells = cells_of(rows)
    orders: list[Order] = possible_orders(cells)
    if len(orders) > 1:
        preview["asks_order"] = True
        orders = [order for order in orders if order == chosen_order]
    if not orders:
        refuse("These pairs could be either way round. Choose (index, term) or (term, index).")
    sheet = sheet_of(rows, cells, orders[0])
    for (line, each), (name, log) in zip(nodes, sheet.logs.items(), strict=True):
        each["node"], each["name"], each["terms"] = sheet.nodes[name], line.name, list(log)
    return sheet


def _settings(sheet: Sheet, terms: str) -> TypedLogs:
    names = {node: name for name, node in sheet.nodes.items() if name.strip("(). ").upper() != node}
    return {"logs": sheet.stored, "terms": read_terms(terms, sheet), "names": names}
