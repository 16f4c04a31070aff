"""Turns a record's annotations into a pydantic model, as a reference for our own validator."""

from __future__ import annotations

import re
from dataclasses import MISSING, fields, is_dataclass
from functools import cache
from typing import Annotated, Any, Union, get_args, get_origin, get_type_hints

from pydantic import BaseModel, ConfigDict, Field, StringConstraints, create_model

from server.teaching.rooms.progress import ProgressDocument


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


ProgressFile = checker(ProgressDocument)
