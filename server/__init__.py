"""Follow the Leader: watch leader-follower replication happen.

The Python API is `Cluster`, `sweep` and their exceptions: see docs/python.md. Other new names are private.

Modules and names that have moved since a release can still be imported from their old places, and renamed
attributes answer to their old names. `moved.txt` lists them all, and nothing in it is imported until a
program asks for it.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Sequence
from functools import cache, partial
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder
from importlib.util import spec_from_file_location
from operator import attrgetter
from pathlib import Path
from types import ModuleType
from typing import TYPE_CHECKING

from server import paths

if TYPE_CHECKING:
    from server.scripting import Cluster, CommandRefused, ExpectationFailed, SweepInterrupted, sweep

__all__ = ["Cluster", "CommandRefused", "ExpectationFailed", "SweepInterrupted", "sweep"]

__version__ = "0.12.0"
"""The only place that names the version; the package's metadata is built from it."""


def __getattr__(name: str) -> object:
    """Import the Python API only when it's used, because every other module imports this one."""
    if name not in __all__:
        raise AttributeError(f"module 'server' has no attribute {name!r}")
    return getattr(import_module("server.scripting"), name)


def __dir__() -> list[str]:
    return [*__all__, "__version__"]


@cache
def moved() -> dict[str, dict[str, tuple[str, str]]]:
    """Return `moved.txt`: by old module and old name, the new module and the new name."""
    table: dict[str, dict[str, tuple[str, str]]] = {}
    for line in Path(__file__).with_name("moved.txt").read_text("utf-8").splitlines():
        if words := line.partition("#")[0].split():
            old, new, *names = words
            for name in names:
                was, _, now = name.partition("=")
                kind, dot, several = was.rpartition(".")
                for each in several.split(","):
                    table.setdefault(f"server.{old}", {})[kind + dot + each] = f"server.{new}", now or each
    return table


def _find_name(module: str, name: str) -> object:
    """Return what an old name stands for today. Raises `AttributeError`, as a module's `__getattr__` must."""
    names = moved()[module]
    if name in names:
        return getattr(import_module(names[name][0]), names[name][1])
    if name == "__all__":  # For `import *`.
        heir = names["*"][0] if "*" in names else module
        rest = {**vars(import_module(heir)), **moved().get(heir, {})}
        return [each for each in {**rest, **names} if each.isidentifier() and each[0] != "_"]
    if "*" in names and not name.startswith("__"):
        return getattr(import_module(names["*"][0]), name)
    raise AttributeError(f"module {module!r} has no attribute {name!r}")


def _alias(path: str) -> property:
    """Return a property that stands for another attribute, such as `saver` or `ticker.backlog`."""
    owner, _, name = path.rpartition(".")
    return property(
        attrgetter(path), lambda self, value: setattr(attrgetter(owner)(self) if owner else self, name, value)
    )


def _method(module: str, name: str) -> Callable[..., object]:
    """Return a method that calls a function of another module, which is only imported then."""
    return lambda *arguments, **keywords: getattr(import_module(module), name)(*arguments, **keywords)


def _run_and_add_aliases(run: Callable[[ModuleType], None], module: ModuleType) -> None:
    """Run a module's code, then give its classes their old attributes, and `import *` the old names."""
    run(module)
    for was, (new, now) in moved().get(module.__name__, {}).items():
        kind, _, attribute = was.partition(".")
        if attribute:
            member = _method(new, now) if new.startswith("server.compat.") else _alias(now)
            setattr(getattr(module, kind), attribute, member)
        elif "__all__" in vars(module):
            module.__all__.append(was)


class _OldPaths:
    """An import hook that adds the moved names to a module, or to an empty one if the module is gone."""

    def find_spec(self, name: str, path: Sequence[str] | None, target: object = None) -> ModuleSpec | None:
        if name == "server.bench":  # It's kept with the tests, and installed with the package.
            return spec_from_file_location(name, paths.folder("tests/bench") / "__init__.py")
        if not name.startswith("server.") or name not in moved():
            return None
        spec = PathFinder.find_spec(name, path)
        if spec is None or spec.loader is None:  # Git may leave an empty folder behind.
            return ModuleSpec(name, self, is_package=True)  # type: ignore[arg-type]
        spec.loader.create_module = self.create_module  # type: ignore[method-assign]
        spec.loader.exec_module = partial(_run_and_add_aliases, spec.loader.exec_module)  # type: ignore[method-assign]
        return spec

    def create_module(self, spec: ModuleSpec) -> ModuleType:
        module = ModuleType(spec.name)
        if spec.name in moved():
            vars(module)["__getattr__"] = partial(_find_name, spec.name)
        return module

    def exec_module(self, module: ModuleType) -> None:
        """Do nothing: a module that's gone has no code."""


sys.meta_path.insert(0, _OldPaths())
