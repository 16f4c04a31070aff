"""Builds a single HTML file that plays a recorded run without a server: the page's own script, styles and
typefaces, plus the run's data.

In its script, `connection.js` is replaced by `recording.js`, which answers requests from the recording. The
file's content security policy allows only this script and these styles, and no network requests.
"""

from __future__ import annotations

import base64
import hashlib
from collections.abc import Iterable, Iterator
from pathlib import Path

from server import bundle
from server.cluster.commands import CommandRefused

PLACE = "<!-- offline -->"
"""The marker in the page's head where the script, styles and data are inserted."""


def assemble(page: str, static: Path, recording: Iterable[str]) -> Iterator[str]:
    """Write the file in pieces. Raises `CommandRefused` if the bundle couldn't be built.

    `page` is the page's HTML, with `PLACE` instead of scripts and styles; `recording` is the run as JSON."""
    before, after = page.split(PLACE)
    built = bundle.load(static)
    script, styles = built.recording_script, built.recording_styles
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
        '<script type="application/json" id="recording">'
    )
    yield from map(_safe, recording)
    yield f'</script>\n<script type="module">{script}</script>{after}'


def _safe(text: str) -> str:
    """Escape JSON, or a piece of it, so that no value can close the script element."""
    return text.replace("<", "\\u003c").replace("\u2028", "\\u2028").replace("\u2029", "\\u2029")


def _digest(text: str) -> str:
    """Return the hash that allows an inline script or style in a content security policy."""
    return f"'sha256-{base64.b64encode(hashlib.sha256(text.encode()).digest()).decode()}'"
