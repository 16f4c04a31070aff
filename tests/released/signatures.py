"""Print the Python names of the code in the current folder, with their parameters, as JSON.

Without an argument, it lists the public names. With a corpus's file, it looks up the names in that file,
wherever they live now. It runs inside other checkouts, so it imports nothing from the tests."""

from __future__ import annotations

import importlib
import inspect
import json
import sys
from collections.abc import Iterator
from contextlib import suppress
from functools import reduce
from pathlib import Path
from types import ModuleType

PREFIX = "names in "


def public_names(package: ModuleType) -> Iterator[str]:
    """Yield the names of the Python API, and those of its classes' members. docs/python.md lists them too."""
    for name in package.__all__:
        yield name
        if inspect.isclass(value := getattr(package, name)):
            yield from (f"{name}.{each}" for each in vars(value) if not each.startswith("_"))


def parameters(value: object) -> str | None:
    """Return the parameters of a call, with `...` for each default, or None if it can't be called."""
    if not callable(value):
        return None
    try:
        found = inspect.signature(value).parameters.values()
    except (TypeError, ValueError):  # Built-in types, such as exceptions, have no signature.
        return None
    bare = [
        each.replace(annotation=each.empty, default=each.empty if each.default is each.empty else ...)
        for each in found
    ]
    return str(inspect.Signature(bare))[1:-1].replace("Ellipsis", "...")


def describe(module: str, names: list[str]) -> dict[str, str | None]:
    """Return the parameters of each name that exists."""
    found = {}
    for name in names:
        with suppress(ImportError, AttributeError):
            found[name] = parameters(reduce(getattr, name.split("."), importlib.import_module(module)))
    return found


def main() -> None:
    sys.path[0] = ""
    if sys.argv[1:]:
        frozen = json.loads(Path(sys.argv[1]).read_text("utf-8"))
        names = {check.removeprefix(PREFIX): list(each["signatures"]) for check, each in frozen.items()}
    else:
        names = {"server": list(public_names(importlib.import_module("server")))}
    print(
        json.dumps({PREFIX + each: {"signatures": describe(each, names[each])} for each in names}, indent=1)
    )


if __name__ == "__main__":
    main()
