"""Builds replay.html, one file that plays a run without a server: the page's own script, styles and
typefaces, plus the run's data.

In its script, `connection.js` is replaced by `replay-connection.js`, which answers from that data. The
file's content security policy allows only this script and these styles, and no network requests.
"""

from __future__ import annotations

import base64
import hashlib
from collections.abc import Callable, Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

from server import bundle, paths
from server.runs.run.comparison import AnyRun
from server.runs.sharing import exchange
from server.runs.sharing.pieces import json_pieces
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import timestamp
from server.work import Work

PLACE = "<!-- offline -->"
"""The marker in the page's head where the script, styles and data are inserted."""


def renderer() -> Callable[..., str]:
    """Return a function that fills in a template by its name, for callers without Flask."""
    from jinja2 import Environment, FileSystemLoader  # A site's engine fetches it only when it's needed.

    templates = Environment(loader=FileSystemLoader(paths.folder("templates")), autoescape=True)
    templates.filters["with_images"] = str  # The only lessons here are generated ones, without images.
    return lambda name, **values: templates.get_template(name).render(values)


def write_page(
    run: AnyRun, history: Mapping[str, Any], render: Callable[..., str], *, opens_at_end: bool = False
) -> Work[Iterator[str]]:
    """Return the file in pieces. `history` has the run's `steps`, and its `state` before the first."""
    about = exchange.about(run)
    yield
    document = {**history, **about, "now_us": run.now_us, "start": run.start}
    first = history["steps"][0] if history["steps"] else None
    begins = timestamp(first["at_us"], 1) if first is not None and first["sequence"] > 0 else None
    page = render("replay.html", place=PLACE, begins=begins, opens_at_end=opens_at_end, **about)
    yield
    return assemble(page, paths.folder("static"), json_pieces(document))


def assemble(page: str, static: Path, recording: Iterable[str]) -> Iterator[str]:
    """Write the file in pieces. Raises `CommandRefused` if the bundle couldn't be built.

    `page` is the page's HTML, with `PLACE` instead of scripts and styles; `recording` is the run as JSON."""
    before, after = page.split(PLACE)
    built = bundle.load(static)
    script, styles = built.replay_script, built.replay_styles
    if not script:
        raise CommandRefused("Couldn't build the recording's player. The server's log says why.")
    assert "</script" not in script
    assert "</style" not in styles
    policy = (
        f"default-src 'none'; script-src {_digest(script)}; style-src {_digest(styles)} data:; "
        "img-src data:; font-src data:; base-uri 'none'; form-action 'none'"
    )
    yield (
        f'{before}<meta http-equiv="Content-Security-Policy" content="{policy}">\n'
        f"<style>{styles}</style>\n"
        '<script type="application/json" id="replay">'
    )
    yield from map(_safe, recording)
    yield f'</script>\n<script type="module">{script}</script>{after}'


def _safe(text: str) -> str:
    """Escape JSON, or a piece of it, so that no value can close the script element."""
    return text.replace("<", "\\u003c").replace("\u2028", "\\u2028").replace("\u2029", "\\u2029")


def _digest(text: str) -> str:
    """Return the hash that allows an inline script or style in a content security policy."""
    return f"'sha256-{base64.b64encode(hashlib.sha256(text.encode()).digest()).decode()}'"
