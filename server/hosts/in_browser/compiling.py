"""Compiles the engine's archives. It runs as a script under Pyodide, whose bytecode is its Python's own.

Pyodide's own standard library is needed to pack ours. The rest is done by a second Pyodide that has started
with ours, because that one fills the table `generated` of `archives.py`.
"""

from __future__ import annotations

import _imp
import json
import marshal
import re
import shutil
import sys
from collections.abc import Iterable
from contextlib import suppress
from importlib import import_module
from importlib.util import MAGIC_NUMBER
from typing import Any
from zipfile import ZipFile, ZipInfo

START = "server/hosts/in_browser/start.py"
HOOK = "server/hosts/in_browser/archives.py"
BEFORE_HOOK = ("encodings/__init__.py", "encodings/aliases.py", "encodings/utf_8.py")
"""Python imports these before `sitecustomize`."""
NEVER_USED = re.compile(
    r"(email|multiprocessing|pdb|bdb|doctest|pydoc|tarfile|optparse|mailbox|(imap|smtp|ftp|pop|plist)lib|wave"
    r"|pickletools|pstats|profile|trace|modulefinder|socketserver|configparser|compileall|_pyio|_pydatetime"
    r"|ssl|(compression/)?(bz2|lzma|zstd)|importlib/(_bootstrap\w*|metadata)|logging/(config|handlers)"
    r"|urllib/r\w+|asyncio/(proactor_events|windows_\w+|tools)|pyodide/(console|http))\b"
    r"|encodings/(?!__init__|aliases|ascii|utf_|cp125|cp437|latin_1|idna|punycode|\w*unicode_escape)"
)
"""Large parts of the standard library that the engine doesn't need, or that Pyodide can do without."""

Files = dict[str, bytes]


def read(path: str) -> Files:
    """Return the files of an archive."""
    with ZipFile(path) as archive:
        return {name: archive.read(name) for name in sorted(archive.namelist()) if not name.endswith("/")}


def write(name: str, files: Files) -> None:
    """Write an archive whose bytes depend only on its files. The site compresses it as a whole."""
    with ZipFile(f"/built/{name}", "w") as archive:
        for path, content in files.items():
            archive.writestr(ZipInfo(path), content)


def compiled(path: str, source: bytes, optimize: int) -> bytes:
    """Return a module's code."""
    return marshal.dumps(compile(source, path, "exec", dont_inherit=True, optimize=optimize))


def as_file(path: str, source: bytes) -> bytes:
    """Return the `.pyc` file of a module. Its header says not to look for a source (PEP 552)."""
    return MAGIC_NUMBER + (1).to_bytes(4, "little") + bytes(8) + compiled(path, source, 2)


def module_name(path: str) -> str:
    """Return the name of the module in a file."""
    return path.removesuffix(".py").removesuffix("/__init__").replace("/", ".")


def members(files: Files) -> Files:
    """Return the members that `archives.py` reads. Our code keeps its docstrings, from which help is made."""
    modules = {
        module_name(path): (path, compiled(path, source, 0 if path.startswith("server/") else 2))
        for path, source in files.items()
        if path.endswith(".py")
    }
    others = {path: content for path, content in files.items() if not path.endswith(".py")}
    return {"contents": marshal.dumps((modules, others)), "generated": marshal.dumps({})}


def pack_standard_library() -> None:
    """Write the standard library, without the packages that none of the wanted modules imports."""
    given = read("/sources/stdlib.zip")
    for name in given["wanted.txt"].decode().split():
        with suppress(ImportError):  # It's optional, or for another platform.
            import_module(name)
    shipped = read(next(path for path in sys.path if path.endswith(".zip")))
    top = {f"{path}c": as_file(path, shipped.pop(path)) for path in BEFORE_HOOK}
    files = {
        path: source
        for path, source in shipped.items()
        if path.endswith(".py")
        and ("/" not in path or path.partition("/")[0] in sys.modules)
        and not (NEVER_USED.match(path) or _imp.is_frozen(module_name(path)))
    }
    write("stdlib.zip", top | {"sitecustomize.pyc": as_file(HOOK, given[HOOK])} | members(files))


def pack_rest(names: Iterable[str]) -> None:
    """Write these archives, each with what's generated when it's started."""
    generated = import_module("sitecustomize").generated
    for name in names:
        if name == "stdlib.zip":
            write(name, read(f"/built/{name}") | {"generated": marshal.dumps(generated)})
            continue
        files = read(f"/sources/{name}")
        top = {"start.pyc": as_file(START, files.pop(START))} if START in files else {}
        write(name, packed := top | members(files))
        if top:
            sys.path.insert(0, shutil.copyfile(f"/built/{name}", f"/{name}"))
            _play(import_module("start").handle)
            write(name, packed | {"generated": marshal.dumps(generated)})


def _play(handle: Any) -> None:
    """Open a lesson, which shows that the archive works, and imports the modules that are loaded late."""
    lesson = next(iter(handle.__self__.service.library.lessons))
    handle(json.dumps({"type": "connect", "socket": 1, "auth": {"page": "lesson"}}))
    opening = {"name": "lesson", "payload": {"action": "open", "lesson": lesson}}
    answer = handle(json.dumps({"type": "event", "socket": 1, **opening}))
    while json.loads(answer)["wake_ms"] == 0:
        answer = handle('{"type": "tick"}')
