"""Part `engine`: whether the heaviest lesson and case keep up in the browser, compared with this Python.

The packed engine runs under Pyodide in Chromium, without a page. A tick that takes more than its 50 ms slows
the playback. The longest wait is for a step that first replays earlier ones.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from time import perf_counter
from typing import TYPE_CHECKING, Any

from server.hosts.web import packing
from server.hosts.web.site import engine_files
from server.teaching.rooms.catalogue import ours

from . import walk
from .browser import in_chromium
from .report import Row

if TYPE_CHECKING:
    from playwright.sync_api import Browser, Route

HEAVIEST = ("sharding", "bank-transfers")
ADDRESS = "http://localhost/"
"""No server listens there: Playwright answers from files."""
START = """async () => {
  const { loadPyodide } = await import("/pyodide.mjs");
  window.python = await loadPyodide({ stdLibURL: "/stdlib.zip" });
  for (const name of ["/program.zip", "/exports.zip"])
    python.FS.writeFile(name, new Uint8Array(await (await fetch(name)).arrayBuffer()));
}"""
IMPORTS = """
import marshal, sitecustomize, sys, time, zipimport
packed = marshal.loads(zipimport.zipimporter("/program.zip").get_data("generated"))
sys.path.insert(0, "/program.zip")
from start import handle
made_at_start = [key for key in sitecustomize.generated if key not in packed]
catalogue = handle.__self__.rooms.catalogue
"""


@contextmanager
def packed_python(browser: Browser) -> Iterator[Callable[[str], Any]]:
    """Yield a function that runs code under Pyodide, with the engine as `build` packs it and `walk.py`."""
    pyodide = engine_files.fetch() / "pyodide"
    with TemporaryDirectory() as packed, closing(browser.new_page()) as page:
        packing.pack(pyodide, [], Path(packed))
        files = {path.name: path for folder in (pyodide, Path(packed)) for path in folder.iterdir()}

        def answer(route: Route) -> None:
            name = route.request.url.removeprefix(ADDRESS)
            kind = {"mjs": "text/javascript", "wasm": "application/wasm"}.get(name.rpartition(".")[2])
            body = files[name].read_bytes() if name in files else b""
            route.fulfill(body=body, content_type=kind or "text/html")

        def run(code: str) -> Any:
            return page.evaluate("(code) => python.runPython(code)", code)

        page.route("**/*", answer)
        page.goto(ADDRESS)
        page.evaluate(START)
        run(IMPORTS)
        run(Path(walk.__file__).read_text("utf-8"))
        yield run


def engine() -> list[Row]:
    """Measure the slowest playback, the busiest one and the longest wait of each."""

    def measure(browser: Browser) -> list[Row]:
        rows = []
        with packed_python(browser) as run:
            for name in HEAVIEST:
                there = json.loads(run(f"Walk(catalogue, time.perf_counter).through({name!r})"))
                here = json.loads(walk.Walk(ours(), perf_counter).through(name))
                for what, field, form in (
                    (f"{name}, slowest playback", "speed", "{:.0%} of its speed"),
                    ("… busiest playback", "share", "{:.0%} of a core"),
                    ("… longest wait for a step", "wait", "{:.2f} s"),
                ):
                    value, peer = there[field][0], here[field][0]
                    ratio = peer / value if field == "speed" else value / peer
                    cells = form.format(value), f"{form.format(peer)}, CPython", ratio
                    rows.append(Row(f"engine: {what}", *cells))
        return rows

    return in_chromium("engine", measure)
