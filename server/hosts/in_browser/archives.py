"""Reads the archives that `compiling.py` writes, and imports from them.

It's packed as `sitecustomize`, so Python runs it before Pyodide's own imports, and those are quicker too.
Until the hook is in place, it can import only the modules that are built into Python.

An archive's member `contents` has its compiled modules and data files in one piece, which is quicker to read
than a member for each. `generated` has its part of the table of that name.
"""

import gc
import marshal
import os
import sys
import zipimport

TYPE_CHECKING = False
if TYPE_CHECKING:
    from importlib.machinery import ModuleSpec
    from types import CodeType, ModuleType
    from typing import Any
else:
    ModuleSpec = type(sys.__spec__)

ROOT = "/app"
generated: "dict[str, CodeType]" = {}
"""The methods that `dataclasses` writes, compiled, by their source. Compiling them would be a third of the
start, so the build starts an engine once and packs this table."""


class Archives:
    """An import hook for the modules of all archives that have been read, and their other files."""

    def __init__(self) -> None:
        self._modules: dict[str, tuple[str, bytes]] = {}
        self._files: dict[str, bytes] = {}

    def read(self, path: str) -> None:
        """Take an archive's modules and files. Lessons are many, so each is written when it's located."""
        archive = zipimport.zipimporter(path)
        modules, files = marshal.loads(archive.get_data("contents"))
        generated.update(marshal.loads(archive.get_data("generated")))
        self._modules |= modules
        self._files |= files
        for name in files:
            if not name.startswith("lessons/"):
                self.locate(name)

    def locate(self, name: str) -> str:
        """Return the path of a packed file or folder. The file is there afterwards."""
        path = f"{ROOT}/{name}"
        if name in self._files:
            os.makedirs(os.path.dirname(path), exist_ok=True)
            with open(path, "wb", buffering=0) as file:
                file.write(self._files.pop(name))
        return path

    def find_spec(self, name: str, path: object = None, target: object = None) -> "ModuleSpec | None":
        """Return how to load a module, if it's one of these."""
        if name not in self._modules:
            return None
        origin = f"{ROOT}/{self._modules[name][0]}"
        spec = ModuleSpec(name, self, origin=origin, is_package=origin.endswith("/__init__.py"))  # type: ignore[arg-type]
        spec.has_location = True
        return spec

    def create_module(self, spec: "ModuleSpec") -> None:
        """Leave that to Python."""

    def exec_module(self, module: "ModuleType") -> None:
        """Run a module's code."""
        if module.__name__ == "dataclasses":
            vars(module)["exec"] = _exec_generated
        exec(marshal.loads(self._modules[module.__name__][1]), vars(module))


def _exec_generated(source: str, *namespaces: "dict[str, Any]") -> None:
    """Do what `exec` does, but compile a source only if it isn't in `generated`."""
    if source not in generated:
        generated[source] = compile(source, "<string>", "exec", dont_inherit=True)
    exec(generated[source], *namespaces)


archives = Archives()

if __name__ == "sitecustomize":
    gc.disable()  # Nearly all that the imports make stays. `start.py` enables it.
    archives.read(os.path.dirname(__file__))
    sys.meta_path.insert(0, archives)
