"""Pyodide's files as a worker loads them: on a site of plain files, and in a server's lab.

The installation runs this before any library is there, so it needs only Python's own.
"""

from __future__ import annotations

import gzip
import json
from pathlib import Path

from server.hosts.web.site import licences

ZIPPED = ".bin"
"""Ends the files that the browser unzips, because not every host compresses. Some would unzip a `.gz`."""
VENDORED = "vendor/lab/python"
"""The copy in the static folder. A site leaves it out, because its engine has the same interpreter."""


def compressed(content: bytes) -> bytes:
    """Return the content of a file whose name ends in `ZIPPED`."""
    return gzip.compress(content, 6, mtime=0)


def files(pyodide: Path, archives: dict[str, bytes]) -> dict[str, bytes]:
    """Return the interpreter's files and these archives, by name. `pyodide` is the unpacked npm package."""
    info = json.loads((pyodide / "pyodide-lock.json").read_bytes())["info"]
    contents = {
        "pyodide.wasm": (pyodide / "pyodide.asm.wasm").read_bytes(),
        "pyodide.asm.js": (pyodide / "pyodide.asm.mjs").read_bytes(),
        "lock.json": json.dumps({"info": info, "packages": {}}).encode(),
    }
    # Renamed, because some hosts send `.mjs` as plain text, which no browser runs.
    plain = {"pyodide.js": (pyodide / "pyodide.mjs").read_bytes().partition(b"//# sourceMappingURL")[0]}
    return plain | {name + ZIPPED: compressed(data) for name, data in (contents | archives).items()}


def vendor(modules: Path, static: Path) -> None:
    """Put the interpreter into a static folder, with its own standard library and its licences."""
    pyodide, folder = modules / "pyodide", static / VENDORED
    folder.mkdir(parents=True, exist_ok=True)
    for name, content in files(pyodide, {"stdlib.zip": (pyodide / "python_stdlib.zip").read_bytes()}).items():
        (folder / name).write_bytes(content)
    (folder / "LICENSES.txt").write_text(licences.interpreter_notices(modules, ""), "utf-8")
