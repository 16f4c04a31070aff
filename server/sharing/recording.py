"""Builds a single HTML file that plays a recorded run without a server: the page's own modules and styles,
plus the run's data.

Browsers don't load modules from disk, so each module becomes a `data:` URL with a name in an import map, and
relative imports are rewritten to those names. The code isn't transpiled or minified. `connection.js` is
replaced by `recording.js`, which answers requests from the recording.

The file's content security policy allows only these scripts and styles, and no network requests.
"""

from __future__ import annotations

import base64
import hashlib
import json
import posixpath
import re
from collections.abc import Iterable, Iterator
from pathlib import Path

ENTRY = "pages/page.js"
REPLACED = {"core/connection.js": "core/recording.js"}
"""Modules that are replaced, and their replacements."""
LEFT_OUT = re.compile(
    r"lessons/.*|pages/(real/.*|(preload|home|embed|opening)\.js)|panels/(controls|sharding|share|track)\.js"
)
"""Modules that only other pages load."""
STYLES = ("page.css", "embed.css")
"""The page's own style sheets. Those that its modules load come after them."""
PLACE = "<!-- offline -->"
"""The marker in the page's head where the scripts, styles and data are inserted."""

_SPECIFIER = re.compile(r"""(\bfrom\s*|\bimport\s*\(?\s*)"(\.{1,2}/[^"]+\.js)\"""")
_OWN_ADDRESS = re.compile(r"""new URL\("([^"]*)", import\.meta\.url\)""")
_NAME = "app/"


def assemble(page: str, static: Path, recording: Iterable[str]) -> Iterator[str]:
    """Write the file in pieces.

    `page` is the page's HTML, with `PLACE` instead of scripts and styles; `recording` is the run as JSON."""
    before, after = page.split(PLACE)
    sources = modules(static / "js")
    yield before
    names = [*STYLES, *sorted(set(re.findall(r"css/([\w-]+\.css)", "".join(sources.values()))) - set(STYLES))]
    styles = "".join((static / "css" / name).read_text("utf-8") for name in names)
    imports = {_NAME + name: _address(source) for name, source in sources.items()}
    import_map = _safe(json.dumps({"imports": imports}, separators=(",", ":")))
    start = f'import "{_NAME}{ENTRY}";'
    assert "</style" not in styles
    policy = (
        f"default-src 'none'; script-src {_digest(import_map)} {_digest(start)} data:; "
        f"style-src {_digest(styles)} data:; img-src data:; base-uri 'none'; form-action 'none'"
    )
    yield (
        f'<meta http-equiv="Content-Security-Policy" content="{policy}">\n'
        f"<style>{styles}</style>\n"
        '<script type="application/json" id="recording">'
    )
    yield from map(_safe, recording)
    yield (
        "</script>\n"
        f'<script type="importmap">{import_map}</script>\n'
        f'<script type="module">{start}</script>{after}'
    )


def modules(folder: Path) -> dict[str, str]:
    """Return the source of every module that a recording can load, by its path. Imports are rewritten."""
    found: dict[str, str] = {}
    waiting = [ENTRY]
    while waiting:
        name = waiting.pop()
        if name in found or LEFT_OUT.fullmatch(name):
            continue
        source = (folder / REPLACED.get(name, name)).read_text("utf-8")
        # Style sheets that a module would load by a relative address are already in the file.
        source = _OWN_ADDRESS.sub(lambda match: f'new URL("data:text/css,/*{match[1]}*/")', source)
        found[name] = _SPECIFIER.sub(lambda match, name=name: _named(match, name), source)  # type: ignore[misc]
        waiting += sorted(set(re.findall(rf'"{_NAME}([^"]+)"', found[name])))
    return found


def _named(match: re.Match[str], importer: str) -> str:
    path = posixpath.normpath(posixpath.join(posixpath.dirname(importer), match[2]))
    return f'{match[1]}"{_NAME}{path}"'


def _address(source: str) -> str:
    return f"data:text/javascript;base64,{base64.b64encode(source.encode()).decode()}"


def _safe(text: str) -> str:
    """Escape JSON, or a piece of it, so that no value can close the script element."""
    return text.replace("<", "\\u003c").replace("\u2028", "\\u2028").replace("\u2029", "\\u2029")


def _digest(text: str) -> str:
    """Return the hash that allows an inline script or style in a content security policy."""
    return f"'sha256-{base64.b64encode(hashlib.sha256(text.encode()).digest()).decode()}'"
