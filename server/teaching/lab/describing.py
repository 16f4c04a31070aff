"""Writes a learner's values as text. An entry is `x=1@2`, with its epoch after the `@`.

An object is written with its attributes and never with its `__repr__`, which could hide or change something.
"""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Collection, Mapping
from enum import Enum
from itertools import islice
from types import ModuleType, NoneType
from typing import Any

from server.simulator.cluster.phrases import entry_label
from server.teaching.lab import limits
from server.teaching.lab.node import Entry, Node, Request
from server.teaching.lab.objects import PackedObject, attributes_of

SHOWN_CHARACTERS_MAX = 200
_SCALARS = frozenset({NoneType, bool, int, float, str})
_BRACKETS = {list: "[]", tuple: "()", set: "{}", frozenset: "{}", deque: "[]"}


class _Describer:
    """Writes one value, with so many items of each collection."""

    def __init__(self, items_max: int) -> None:
        self._items_max = items_max
        self._left = 10 * items_max
        self._path: list[object] = []

    def text(self, value: Any) -> str:
        self._left -= 1
        if self._left < 0 or len(self._path) > limits.NESTING_MAX:
            return "…"
        try:
            if type(value) in _SCALARS:
                return clipped(repr(value), limits.VALUE_CHARACTERS_SHOWN)
            if type(value) is Entry and _SCALARS.issuperset(map(type, value)):
                return f"{label_of(value)}@{value.epoch}"
            if any(value is each for each in self._path):
                return "…"
            self._path.append(value)
            try:
                return self._compound(value)
            finally:
                self._path.pop()
        except KeyboardInterrupt:
            raise
        except BaseException:  # A library's object may call the learner's code.
            return f"<{type(value).__name__}>"

    def _compound(self, value: Any) -> str:
        if type(value) is Request:
            return f"<read {value.key}>" if value.value is None else f"<write {value.key}={value.value}>"
        if isinstance(value, Node):
            return "self"
        if isinstance(value, Enum):
            return f"{type(value).__name__}.{value.name}"
        kind, parts = (
            (value.kind, value.parts) if type(value) is PackedObject else (type(value), attributes_of(value))
        )
        if isinstance(parts, dict):
            return (
                f"{kind.__name__}({', '.join(f'{name}={self.text(each)}' for name, each in parts.items())})"
            )
        if parts is not None:
            members = (each for each in kind if each.value == parts[0]) if issubclass(kind, Enum) else ()
            return self.text(next(iter(members), parts[0]))
        if isinstance(value, Mapping):
            more, items = self._newest(value.items())
            return "{" + more + ", ".join(f"{self.text(key)}: {self.text(each)}" for key, each in items) + "}"
        for base, ends in _BRACKETS.items():
            if isinstance(value, base):
                more, items = self._newest(value)
                texts = sorted(map(self.text, items)) if ends == "{}" else list(map(self.text, items))
                return ends[0] + more + ", ".join(texts) + ends[1] if texts or ends != "{}" else "set()"
        return f"<{value.__name__}>" if callable(value) else without_addresses(repr(value))

    def _newest(self, items: Collection[Any]) -> tuple[str, list[Any]]:
        more = max(0, len(items) - self._items_max)
        return f"…{more} more, " * (more > 0), list(islice(items, more, None))


def shown(value: object) -> str:
    """Return any value in a few characters, for a sentence."""
    return clipped(_Describer(limits.MESSAGE_ENTRIES_MAX).text(value))


def in_full(value: object) -> str:
    """Return any value at such length that a change to it changes the text."""
    return _Describer(limits.LOG_ENTRIES_MAX).text(value)


def abridged(text: str) -> str:
    """Return the start and the end of a text that's too long to show."""
    half = limits.VALUE_CHARACTERS_SHOWN // 2
    return clipped(text if len(text) <= 2 * half else f"{text[: half - 1]}…{text[-half:]}", 2 * half)


def variables_in(scope: Mapping[str, object], prefix: str = "") -> dict[str, str]:
    """Return the data of a module, class or frame in full, without its code and Python's own names."""
    return {
        f"{prefix}{name}": in_full(value)
        for name, value in list(scope.items())
        if not str(name).startswith(("__", ".", "_abc_"))
        and not (callable(value) or isinstance(value, ModuleType | Node) or hasattr(type(value), "__get__"))
        and type(value).__module__ not in ("__future__", "typing", "logging")
    }


def shown_fields(fields: dict[str, Any]) -> str:
    """Return fields as they'd be written in a call."""
    return abridged(", ".join(f"{name}={in_full(value)}" for name, value in fields.items()))


def without_addresses(text: str) -> str:
    """Remove the addresses that Python gives to objects, because they differ from run to run."""
    return re.sub(r" at 0x[0-9a-fA-F]+>", ">", text)


def clipped(text: str, length_max: int = SHOWN_CHARACTERS_MAX) -> str:
    """Return a text that's cut to a length, and that any encoding can hold."""
    text = text if len(text) <= length_max else f"{text[: length_max - 1]}…"
    return text if text.isascii() else text.encode(errors="replace").decode()


def as_text(value: object) -> str | None:
    """Return a key or value as clients and the diagram have it."""
    return None if value is None else clipped(str(value), 32)


def label_of(entry: Entry) -> str:
    """Return `x=1`, or `–` for an entry without a key."""
    key = as_text(entry.key)
    return "–" if key is None else entry_label("write", key, as_text(entry.value), None)
