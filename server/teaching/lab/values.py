"""Checks and copies the values that a learner's code hands over.

A copy has only exact built-in types and packed objects, so none of the learner's methods can run on the way.
"""

from __future__ import annotations

from collections import defaultdict
from typing import Any

from server.teaching.lab import limits
from server.teaching.lab.describing import shown
from server.teaching.lab.node import Entry, Request
from server.teaching.lab.objects import PackedObject, parts_of

_COLLECTIONS = (list, tuple, set, frozenset)
_NESTED = frozenset({dict, PackedObject, *_COLLECTIONS})
_NUMBER_MAX = 2**64


class RuleBroken(BaseException):
    """The learner's code broke a rule of the lab. Its own `except Exception` doesn't catch this."""


def is_scalar(value: object) -> bool:
    """Return whether a value is None, or a number or text of a reasonable size."""
    if type(value) is str:
        return len(value) <= limits.TEXT_CHARACTERS_MAX
    if type(value) is int:
        return -_NUMBER_MAX < value < _NUMBER_MAX
    return value is None or type(value) is bool or type(value) is float


def is_epoch(value: object) -> bool:
    """Return whether a value can be an epoch."""
    return type(value) is int and 0 <= value <= limits.EPOCH_MAX


def check_entry(entry: object) -> None:
    """Raise `RuleBroken` unless this is an entry that a log can hold."""
    if type(entry) is not Entry:
        raise RuleBroken(
            f"The log can only hold entries, but it has {shown(entry)}. Use Entry(epoch, key, value)."
        )
    if not is_epoch(entry.epoch):
        raise RuleBroken(
            f"An entry's epoch must be a whole number such as self.epoch, not {shown(entry.epoch)}. "
            "The order is Entry(epoch, key, value)."
        )
    if not (entry.key is None or (type(entry.key) is str and entry.key and is_scalar(entry.key))):
        raise RuleBroken(f"An entry's key must be a text such as request.key, not {shown(entry.key)}.")
    if not is_scalar(entry.value):
        raise RuleBroken(f"An entry's value must be a text such as request.value, not {shown(entry.value)}.")


class PlainCopy:
    """A deep copy of plain values and entries. Raises `RuleBroken` for anything else."""

    __slots__ = ("_left", "_where", "entries", "value")

    def __init__(self, value: object, where: str = "A message") -> None:
        self._where, self._left = where, limits.MESSAGE_VALUES_MAX
        self.entries: list[Entry] = []
        """The entries in it."""
        self.value = self._copy(value, 0)

    def _copy(self, value: Any, depth: int) -> Any:
        self._left -= 1
        if self._left < 0 or depth > limits.NESTING_MAX:
            raise RuleBroken(
                f"{self._where} can hold {limits.MESSAGE_VALUES_MAX:,} values, nested {limits.NESTING_MAX} "
                "deep. This one has more."
            )
        if is_scalar(value):
            return value
        kind, depth = type(value), depth + 1
        if kind is Entry:
            check_entry(value)
            self.entries.append(value)
            return value
        if kind is dict or kind is defaultdict:
            return {self._copy(key, depth): self._copy(each, depth) for key, each in value.items()}
        if kind in _COLLECTIONS:
            return kind([self._copy(each, depth) for each in value])
        if kind is bytes and len(value) <= limits.TEXT_CHARACTERS_MAX:
            return value
        if kind in (str, bytes, int):
            raise RuleBroken(f"{self._where} can't hold a text or number as long as {shown(value)}.")
        if (parts := parts_of(value)) is not None:
            return PackedObject(kind, self._copy(parts, depth))
        advice = "its key and value" if kind is Request else "its data as a list or a dict"
        raise RuleBroken(
            f"{self._where} can't hold {shown(value)}, whose type is {kind.__name__}. Send {advice} instead."
        )


def copy_of(value: Any) -> Any:
    """Return a deep copy of a `PlainCopy`'s value, with its objects unpacked. This may run their code."""
    kind = type(value)
    if kind is dict:
        return {
            copy_of(key) if type(key) in _NESTED else key: copy_of(each) if type(each) in _NESTED else each
            for key, each in value.items()
        }
    if kind is PackedObject:
        return value.build(copy_of(value.parts))
    return kind([copy_of(each) if type(each) in _NESTED else each for each in value])
