"""Starts the engine. The worker imports it from the top of `program.zip`, which `web/packing.py` writes."""

from __future__ import annotations

import gc
import json
import os
import sys
from collections.abc import Callable
from importlib import import_module
from pathlib import Path


def start() -> Callable[[str], str]:
    """Return `Engine.handle` of a new engine."""
    archives = import_module("sitecustomize").archives

    def unpack(name: str) -> None:
        archives.read(f"/{name}")
        os.remove(f"/{name}")

    def locate(name: str) -> Path:
        return Path(archives.locate(f"lessons/{name}"))

    unpack("program.zip")
    sys.path.remove("/program.zip")
    from server.hosts.in_browser import Engine
    from server.hosts.in_browser.library import indexed_library
    from server.teaching.rooms.catalogue import Catalogue

    library = indexed_library(json.loads(locate("index.json").read_bytes()), locate)
    engine = Engine(Catalogue(library), unpack=unpack)
    gc.freeze()
    gc.enable()
    return engine.handle


if __name__ == "start":
    handle = start()
