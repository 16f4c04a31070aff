"""Takes a learner's objects apart, and builds them again on another node, which has classes of its own."""

from __future__ import annotations

import sys
from collections import Counter, OrderedDict, deque
from contextlib import suppress
from dataclasses import dataclass, is_dataclass
from enum import Enum
from operator import attrgetter
from types import MemberDescriptorType, SimpleNamespace
from typing import Any

from server.teaching.lab.node import Node, Request

MODULE = "lab_replica"
"""The name of the learner's file as a module. `sys.modules` has that of the node that's running."""


def attributes_of(value: Any) -> dict[str, Any] | None:
    """Return the fields of a named tuple, a dataclass or an object of the learner's, or else None."""
    kind = type(value)
    if issubclass(kind, tuple) and hasattr(kind, "_fields"):
        return dict(zip(value._fields, value, strict=False))
    is_own = kind.__module__ == MODULE or kind is SimpleNamespace or is_dataclass(kind)
    has_builtin_base = any(each.__module__ in ("builtins", "collections") for each in kind.__mro__[:-1])
    if not is_own or has_builtin_base or issubclass(kind, Enum | Request):
        return None
    found = {}
    for name, slot in (item for each in reversed(kind.__mro__) for item in vars(each).items()):
        if isinstance(slot, MemberDescriptorType) and name != "__dict__":
            with suppress(AttributeError):
                found[name] = slot.__get__(value)
    return found | getattr(value, "__dict__", {})


def parts_of(value: Any) -> dict[Any, Any] | list[Any] | None:
    """Return what `PackedObject.build` needs to copy an object, or None if it can't travel."""
    if isinstance(value, Enum):
        return [value.value]
    if type(value) is deque:
        return [list(value), value.maxlen]
    if type(value) in (Counter, OrderedDict):
        return [dict(value)]
    return None if isinstance(value, Node) else attributes_of(value)


@dataclass(frozen=True, slots=True)
class PackedObject:
    """An object in a message. Comparing or showing it runs none of the learner's code."""

    kind: Any
    parts: Any
    """Its attributes as a dict, or the arguments of its class as a list."""

    def __hash__(self) -> int:
        """Return a constant, because the parts may be lists."""
        return 0

    def build(self, parts: Any) -> Any:
        """Make the object from its unpacked parts, with the running node's class of that name."""
        kind = self.kind
        if kind.__module__ == MODULE:
            with suppress(AttributeError):  # A class inside a function has no name to find it by.
                kind = attrgetter(kind.__qualname__)(sys.modules[MODULE])
        if isinstance(parts, list):
            return kind(*parts)
        if issubclass(kind, tuple):
            return tuple.__new__(kind, parts.values())
        built = kind() if kind is SimpleNamespace else object.__new__(kind)
        for name, part in parts.items():
            object.__setattr__(built, name, part)
        return built
