"""The files from which a server's lab starts Python. A site of plain files uses its engine's instead.

A server has no Pyodide to compile with, so it sends our sources, and the browser compiles what it imports.
"""

from __future__ import annotations

import gzip
import hashlib
import io
from importlib import metadata
from zipfile import ZipFile, ZipInfo

from server import paths
from server.hosts.web import packing
from server.hosts.web.site.interpreter import VENDORED, ZIPPED
from server.work import Work

NAME = "program.zip"


def interpreter() -> dict[str, tuple[str, int]]:
    """Return the path in the static folder and the size of each of Pyodide's files, by its name."""
    found = sorted((paths.folder("static") / VENDORED).glob("[a-z]*"))
    return {
        path.name.removesuffix(ZIPPED): (f"{VENDORED}/{path.name}", path.stat().st_size)
        for path in found
        if path.suffix != ".txt"
    }


def packed() -> Work[tuple[str, bytes]]:
    """Return a digest and the content of our sources and their libraries, as a gzipped zip file."""
    plain = io.BytesIO()
    with ZipFile(plain, "w") as archive:
        for name, content in packing.sources():
            archive.writestr(ZipInfo(name), content)
            yield
        for library in map(metadata.distribution, packing.SOURCE_LIBRARIES):
            for each in library.files or ():
                if each.name.upper().startswith("LICEN"):
                    archive.writestr(ZipInfo(f"licenses/{library.name}/{each.name}"), each.read_binary())
            yield
    plain.seek(0)
    zipped = io.BytesIO()
    with gzip.GzipFile(fileobj=zipped, mode="wb", compresslevel=6, mtime=0) as file:
        while piece := plain.read(32_768):
            file.write(piece)
            yield
    return hashlib.sha256(zipped.getvalue()).hexdigest()[:12], zipped.getvalue()
