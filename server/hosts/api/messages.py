"""Validates messages and files from browsers. Each becomes a checked record, or a refusal names the field.

A record's annotations are its rules. No type is coerced, except that a whole number will do for a float.
A field can be a record too. pydantic would do this, but it's a binary library, which the static site would
have to ship.
"""

from __future__ import annotations

import math
import re
from collections.abc import Mapping
from dataclasses import MISSING, fields, is_dataclass
from functools import cache
from types import NoneType, UnionType
from typing import Annotated, Any, Literal, TypeVar, Union, get_args, get_origin, get_type_hints

from annotated_types import Ge, GroupedMetadata, Le, MaxLen, MinLen, Predicate

from server.runs.run.frames import SPEED_MAX, SPEED_MIN
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import counted
from server.teaching.rooms.requests import REQUESTS, Request

Record = TypeVar("Record")
Place = tuple[object, ...]
"""A field's name, and the keys or indexes within it."""

_NOUNS = {str: "string", int: "integer", float: "number", bool: "boolean", list: "list", dict: "dictionary"}
_SURROGATE = re.compile("[\ud800-\udfff]")


class _WrongType(CommandRefused):
    """The refusal of a value that another member of a union may take."""


def read_request(name: object, payload: object) -> Request:
    """Return a message to a room as a checked record. Raises `CommandRefused`."""
    return read_message(REQUESTS, name, payload)


def read_message(kinds: Mapping[str, type[Record]], name: object, payload: object) -> Record:
    """Return a message as a checked record. Raises `CommandRefused` with a sentence that names the field."""
    kind = kinds.get(name) if isinstance(name, str) else None
    if kind is None:
        raise CommandRefused(f"Unknown message. Known messages: {', '.join(kinds)}.")
    if not isinstance(payload, dict):
        raise CommandRefused(f"The message {name} takes a single JSON object.")
    return read_record(kind, payload, f"message {name}")


def read_record(kind: type[Record], payload: Mapping[str, Any], called: str, place: Place = ()) -> Record:
    """Return a JSON object as a checked record. A refusal refers to the whole object as `called`."""
    known, values = _fields(kind), {}  # type: ignore[arg-type]
    for field, (hint, is_needed) in known.items():
        if field in payload:
            values[field] = _checked(payload[field], hint, (*place, field))
        elif is_needed:
            raise CommandRefused(f"The field {field} is missing from the {called}.")
    for field in payload:
        if field not in known:
            listed = ", ".join(known) or "none"
            raise CommandRefused(f"The {called} has no field {_named((field,))}. Its fields: {listed}.")
    return kind(**values)


@cache
def _fields(kind: type[Any]) -> dict[str, tuple[Any, bool]]:
    """Return the annotation of each of a record's fields, and whether a message must have it."""
    hints = get_type_hints(kind, include_extras=True)
    return {
        each.name: (hints[each.name], each.default is MISSING and each.default_factory is MISSING)
        for each in fields(kind)
    }


@cache
def _parts(hint: Any) -> tuple[Any, tuple[Any, ...], list[Any]]:
    """Return an annotation's type, that type's arguments, and its limits."""
    rules: list[Any] = []
    if get_origin(hint) is Annotated:
        hint, *notes = get_args(hint)
        rules = [rule for each in notes for rule in (each if isinstance(each, GroupedMetadata) else [each])]
    return get_origin(hint) or hint, get_args(hint), rules


def _checked(value: Any, hint: Any, place: Place) -> Any:
    kind, inner, rules = _parts(hint)
    if kind is Union or kind is UnionType:
        return None if value is None and NoneType in inner else _any_of(value, inner, place)
    if kind is Literal:
        if type(value) is not type(inner[0]) or value not in inner:
            *others, last = map(repr, inner)
            choices = f"{', '.join(others)} or {last}" if others else last
            raise CommandRefused(f"The field {_named(place)} must be {choices}.")
        return value
    if isinstance(kind, type) and is_dataclass(kind):
        if type(value) is not dict:
            raise _WrongType(_invalid(place, "input should be a valid dictionary"))
        return read_record(kind, value, f"entry {_named(place)}", place)
    if kind is float and type(value) is int and value.bit_length() < 1_000:
        value = float(value)
    if type(value) is not kind or (kind is str and rules and _SURROGATE.search(value)):
        raise _WrongType(_invalid(place, f"input should be a valid {_NOUNS[kind]}"))
    if kind is float and not math.isfinite(value):
        raise CommandRefused(_invalid(place, "input should be a finite number"))
    for rule in rules:
        if (says := _broken(rule, value, place)) is not None:
            raise CommandRefused(says)
    if kind is list:
        return [_checked(each, inner[0], (*place, index)) for index, each in enumerate(value)]
    if kind is dict:
        return {
            _checked(key, inner[0], (*place, key)): _checked(each, inner[1], (*place, key))
            for key, each in value.items()
        }
    return value


def _any_of(value: object, members: tuple[Any, ...], place: Place) -> Any:
    """Check a value against the first member of a union that has its type."""
    refusals = []
    for member in members:
        try:
            if member is not NoneType:
                return _checked(value, member, place)
        except _WrongType as problem:
            refusals.append(str(problem))
    raise _WrongType(refusals[0])


def _broken(rule: Any, value: Any, place: Place) -> str | None:
    """Return a sentence if a value breaks a limit."""
    field, is_text = _named(place), isinstance(value, str)
    match rule:
        case MaxLen(max_length=most) if len(value) > most:
            return f"The field {field} can have at most {most} {'characters' if is_text else 'entries'}."
        case MinLen(min_length=least) if len(value) < least:
            if is_text:
                return _invalid(place, f"string should have at least {counted(least, 'character')}")
            return f"The field {field} needs at least {least} entries."
        case Ge() | Le() if field == "speed" and not SPEED_MIN <= value <= SPEED_MAX:
            return f"The speed must be between {SPEED_MIN} and {SPEED_MAX:g}."
        case Ge(ge=least_value) if value < least_value:
            return _invalid(place, f"input should be greater than or equal to {least_value}")
        case Le(le=most_value) if value > most_value:
            return _invalid(place, f"input should be less than or equal to {most_value}")
        case Predicate(func=holds) if not holds(value):
            return f"The field {field} takes an id: lowercase letters, digits and hyphens."
        case re.Pattern() if not rule.fullmatch(value):
            return _invalid(place, f"string should match pattern '{rule.pattern}'")
    return None


def _invalid(place: Place, why: str) -> str:
    return f"The field {_named(place)} isn't valid: {why}."


def _named(place: Place) -> str:
    return ".".join(str(part)[:40] for part in place)
