"""The small table of an interview answer: it states what no run can show, or sums the answer up."""

from __future__ import annotations

from server.simulator.files.yaml_reader import as_written
from server.teaching.lessons.blocks.block import Translate
from server.teaching.lessons.fields import Fields

Table = tuple[tuple[str, ...], ...]
"""Rows of plain texts. The first row is the header."""

COLUMNS_MAX = 4
ROWS_MAX = 7
CELL_CHARACTERS_MAX = 120


def read_table(fields: Fields) -> Table:
    """Read the field `table`, which is empty if it's missing. Raises `LessonError`."""
    rows = fields.items("table")
    if "table" in fields and not 2 <= len(rows) <= ROWS_MAX:
        raise fields.error("table", f"give a header, and 1 to {ROWS_MAX - 1} rows below it.")
    table = []
    for number, row in enumerate(rows, 1):
        if not isinstance(row, list) or not 2 <= len(row) <= COLUMNS_MAX:
            raise fields.error("table", f"row {number} must be a list of 2 to {COLUMNS_MAX} cells.")
        if len(row) != len(rows[0]):
            raise fields.error(
                "table", f"row {number} has {len(row)} cells, but the header has {len(rows[0])}."
            )
        cells = tuple(as_written(row, column) for column in range(len(row)))
        if not all(isinstance(cell, str) and len(cell) <= CELL_CHARACTERS_MAX for cell in cells):
            says = f"write each cell as a text in quotes, of at most {CELL_CHARACTERS_MAX} characters."
            raise fields.error("table", f"row {number}: {says}")
        table.append(cells)
    return tuple(table)


def translated_table(table: Table, translate: Translate, key: str) -> Table:
    """Return the table with its words replaced."""
    return tuple(
        tuple(cell and translate(f"{key}.table.{row}.{column}", cell) for column, cell in enumerate(cells, 1))
        for row, cells in enumerate(table, 1)
    )
