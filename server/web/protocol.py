"""Validates messages from browsers. Each becomes a checked record or is refused, naming the invalid field."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import MISSING, fields, is_dataclass
from functools import cache
from typing import Annotated, Any, TypeVar, Union, get_args, get_origin, get_type_hints

from pydantic import BaseModel, ConfigDict, Field, StringConstraints, ValidationError, create_model

from server.cluster.commands import CommandRefused
from server.rooms.requests import REQUESTS, Request
from server.run.frames import SPEED_MAX, SPEED_MIN

Record = TypeVar("Record")


class Checked(BaseModel):
    """Base of every validated model: no extra fields, no type coercion."""

    model_config = ConfigDict(strict=True, extra="forbid", frozen=True, allow_inf_nan=False)


@cache
def checker(kind: type[Any]) -> type[Checked]:
    """Return a model that validates a record's payloads, built from the record's own annotations."""
    hints = get_type_hints(kind, include_extras=True)
    columns: dict[str, Any] = {}
    for each in fields(kind):
        default = ... if each.default is MISSING else each.default
        if each.default_factory is not MISSING:
            default = Field(default_factory=each.default_factory)
        columns[each.name] = _translated(hints[each.name]), default
    return create_model(kind.__name__, __base__=Checked, **columns)


def _translated(hint: Any) -> Any:
    """Return an annotation with its records and patterns in the form that pydantic checks."""
    if isinstance(hint, re.Pattern):
        return StringConstraints(pattern=hint.pattern)
    if isinstance(hint, type) and is_dataclass(hint):
        return checker(hint)
    origin: Any = get_origin(hint)
    return origin[tuple(map(_translated, get_args(hint)))] if origin in (Annotated, dict, Union) else hint


def read_request(name: object, payload: object) -> Request:
    """Return a message to a room as a checked record. Raises `CommandRefused`."""
    return read_message(REQUESTS, name, payload)


def read_message(kinds: Mapping[str, type[Record]], name: object, payload: object) -> Record:
    """Return a message as a checked record. Raises `CommandRefused` with a sentence that names the field."""
    kind: Any = kinds.get(name) if isinstance(name, str) else None
    if kind is None:
        raise CommandRefused(f"Unknown message. Known messages: {', '.join(kinds)}.")
    if not isinstance(payload, dict):
        raise CommandRefused(f"The message {name} takes a single JSON object.")
    try:
        checked = checker(kind).model_validate(payload)
    except ValidationError as problem:
        raise CommandRefused(_sentence(str(name), kind, problem)) from None
    record: Record = kind(**{each.name: getattr(checked, each.name) for each in fields(kind)})
    return record


def _sentence(name: str, kind: type[Any], problem: ValidationError) -> str:
    """Return a plain sentence about the first error in a payload."""
    error = problem.errors(include_url=False, include_input=False)[0]
    field = ".".join(str(part)[:40] for part in error["loc"][:2]) or name
    limits = error.get("ctx", {})
    match error["type"]:
        case "missing":
            return f"The field {field} is missing from the message {name}."
        case "extra_forbidden":
            known = ", ".join(each.name for each in fields(kind)) or "none"
            return f"The message {name} has no field {field}. Its fields: {known}."
        case "string_too_long":
            return f"The field {field} can have at most {limits['max_length']} characters."
        case "literal_error":
            return f"The field {field} must be {limits['expected']}."
        case "greater_than_equal" | "less_than_equal" if field == "speed":
            return f"The speed must be between {SPEED_MIN} and {SPEED_MAX:g}."
        case "predicate_failed":
            return f"The field {field} takes an id: lowercase letters, digits and hyphens."
        case "too_short":
            return f"The field {field} needs at least {limits['min_length']} entries."
        case "too_long":
            return f"The field {field} can have at most {limits['max_length']} entries."
        case _:
            return f"The field {field} isn't valid: {error['msg'].lower()}."
