"""Generates TypeScript types for the server's messages from the server's own types.

`python3 -m tests tests/page/test_wire_types.py --rewrite` writes `static/js/core/wire.d.ts`.
"""

from __future__ import annotations

import ast
import inspect
import json
import types
from collections.abc import Iterator, Mapping
from dataclasses import MISSING, fields, is_dataclass
from functools import partial
from textwrap import dedent, indent
from typing import (
    Annotated,
    Any,
    Literal,
    NotRequired,
    Union,
    get_args,
    get_origin,
    get_type_hints,
    is_typeddict,
)

PLAIN = {
    str: "string",
    int: "number",
    float: "number",
    bool: "boolean",
    types.NoneType: "null",
    Any: "unknown",
}


def declarations(kinds: dict[str, type]) -> str:
    """Return an interface for each typed dictionary or record, in the given order and under the given
    names."""
    named = {kind: name for name, kind in kinds.items()}
    return "\n\n".join(_interface(name, kind, named) for name, kind in kinds.items())


def lookup(name: str, about: str, table: dict[str, Any], kinds: dict[str, type]) -> str:
    """Return a type that finds a text in a table of patterns. Any other text gives `unknown`."""
    named = {kind: name for name, kind in kinds.items()}
    rows = (
        f"  T extends `{text.replace('*', '${string}')}` ? {_type(hint, named)} :\n"
        for text, hint in table.items()
    )
    return f"/** {about} */\ntype {name}<T extends string> =\n{''.join(rows)}  unknown;"


def _interface(name: str, kind: type, named: dict[type, str]) -> str:
    hints = get_type_hints(kind, include_extras=True)
    documented = dict(_field_notes(kind))
    lines = []
    defaults = (
        {
            each.name
            for each in fields(kind)
            if each.default is not MISSING or each.default_factory is not MISSING
        }
        if is_dataclass(kind)
        else set()
    )
    for field, hint in hints.items():
        is_optional = get_origin(hint) is NotRequired or field in defaults
        if field in documented:
            lines.append(f"/** {documented[field]} */")
        said = _type(get_args(hint)[0] if get_origin(hint) is NotRequired else hint, named)
        lines.append(f"{field}{'?' if is_optional else ''}: {said};")
    about = " ".join((inspect.getdoc(kind) or "").split())
    return f"/** {about} */\ninterface {name} {{\n{indent(chr(10).join(lines), '  ')}\n}}"


def _field_notes(kind: type) -> Iterator[tuple[str, str]]:
    """Yield each field that is followed by a docstring, with that docstring."""
    (definition,) = ast.parse(dedent(inspect.getsource(kind))).body
    assert isinstance(definition, ast.ClassDef)
    for field, note in zip(definition.body, definition.body[1:], strict=False):
        if (
            isinstance(field, ast.AnnAssign)
            and isinstance(note, ast.Expr)
            and isinstance(note.value, ast.Constant)
        ):
            assert isinstance(field.target, ast.Name)
            yield field.target.id, " ".join(str(note.value.value).split())


def _type(hint: Any, named: dict[type, str]) -> str:
    if hint in PLAIN:
        return PLAIN[hint]
    if hint in named:
        return named[hint]
    origin, arguments = get_origin(hint), get_args(hint)
    if origin is Annotated:
        return arguments[1] if isinstance(arguments[1], str) else _type(arguments[0], named)
    if origin is Literal:
        return " | ".join(json.dumps(value) for value in arguments)
    if origin in (Union, types.UnionType):
        return " | ".join(dict.fromkeys(_type(each, named) for each in arguments))
    if origin is list:
        inner = _type(arguments[0], named)
        return f"({inner})[]" if " " in inner else f"{inner}[]"
    if origin is dict:
        return f"Record<string, {_type(arguments[1], named)}>"
    raise TypeError(f"No TypeScript type for {hint}")


def misfits(value: Any, hint: Any, path: str = "", *, allows_more: bool = False) -> list[str]:
    """Return the places where a document doesn't match its type."""
    origin, arguments = get_origin(hint), get_args(hint)
    inner = partial(misfits, allows_more=allows_more)
    if origin is Annotated:
        return inner(value, arguments[0], path)
    if is_typeddict(hint):
        if not isinstance(value, dict):
            return [path]
        hints = get_type_hints(hint)
        optional = {
            name
            for name, each in get_type_hints(hint, include_extras=True).items()
            if get_origin(each) is NotRequired
        }
        optional |= value.keys() - hints.keys() if allows_more else set()
        found = [f"{path}.{name}" for name in hints.keys() ^ value.keys() if name not in optional]
        return found + [
            each
            for name in hints.keys() & value.keys()
            for each in inner(value[name], hints[name], f"{path}.{name}")
        ]
    if origin in (Union, types.UnionType):
        return min((inner(value, each, path) for each in arguments), key=bool)
    if origin is Literal:
        return [] if value in arguments else [path]
    if origin in (list, dict) and type(value) is not origin:
        return [path]
    if origin is list:
        return [each for item in value for each in inner(item, arguments[0], f"{path}[]")]
    if origin is dict:
        return [each for name, item in value.items() for each in inner(item, arguments[1], f"{path}.{name}")]
    if origin is Mapping:
        return [] if isinstance(value, dict) else [path]
    return [] if hint in (Any, type(value)) or (hint, type(value)) == (float, int) else [path]
