"""Builds long responses in small pieces, so that other work can run in between."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from server.runs.run.encoded import ENCODED
from server.work import Work

ITEMS_PER_PIECE = 100
"""How many items of a list are encoded as JSON at a time."""


def json_pieces(document: Mapping[str, Any], items_per_piece: int = ITEMS_PER_PIECE) -> Iterator[str]:
    """Encode a document as JSON in pieces, splitting its lists, which may be long."""
    opening = "{"
    for name, value in document.items():
        yield f"{opening}{_json(name)}:"
        opening = ","
        if isinstance(value, ENCODED):
            yield value.text
        elif isinstance(value, list) and value:
            for start in range(0, len(value), items_per_piece):
                yield ("," if start else "[") + _json(value[start : start + items_per_piece])[1:-1]
            yield "]"
        else:
            yield _json(value)
    yield "{}" if opening == "{" else "}"


def _json(value: object) -> str:
    return json.dumps(value, separators=(",", ":"))


def gathered(pieces: Iterable[str]) -> Work[list[str]]:
    """Collect all pieces of a response, pausing after each."""
    made = []
    for piece in pieces:
        made.append(piece)
        yield
    return made


def written(
    work: Work[Mapping[str, Any] | None],
) -> Work[list[str] | None]:
    """Do work that returns a document or None, and encode the document as JSON."""
    document = yield from work
    return None if document is None else (yield from gathered(json_pieces(document)))
