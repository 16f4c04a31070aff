"""Compare what a release did with what today's code does. Adding something is never a break."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

AT_LEAST = "at least"
NAMED_BY_USERS = ("nodes", "store", "settings", "facts", "values")
"""Objects whose keys are data, not fields."""


def at_least(names: Iterable[str]) -> dict[str, list[str]]:
    """Mark a list to which later releases may add. Other lists must stay exactly as they are."""
    return {AT_LEAST: sorted(set(names))}


def fields(document: object, depth: int) -> dict[str, list[str]]:
    """Return the paths of a JSON document's fields, down to a depth."""
    return at_least(_paths(document, "", depth))


def _paths(value: object, path: str, depth: int) -> Iterator[str]:
    if isinstance(value, list):
        for each in value:
            yield from _paths(each, f"{path}[]", depth)
    elif isinstance(value, dict) and depth:
        for key, each in value.items():
            inner = f"{path}.*" if path.endswith(NAMED_BY_USERS) else f"{path}.{key}"
            yield inner
            yield from _paths(each, inner, depth - 1)


def breaks(expected: Any, seen: Any, corrected: Mapping[str, Any], path: str = "") -> Iterator[str]:
    """Yield a sentence for each thing that's missing or different. `corrected` replaces frozen values."""
    expected = corrected.get(path, expected)
    if not isinstance(expected, dict) or not isinstance(seen, dict):
        if expected != seen:
            yield f"{path} was {json.dumps(expected)}, is {json.dumps(seen)}".strip()
    elif AT_LEAST in expected:
        if gone := [each for each in expected[AT_LEAST] if each not in seen[AT_LEAST]]:
            yield f"{path} lacks {', '.join(gone)}".strip()
    else:
        for key, each in expected.items():
            inner = f"{path}.{key}".removeprefix(".")
            if key not in seen:
                yield f"{inner} is gone"
            else:
                yield from breaks(each, seen[key], corrected, inner)
