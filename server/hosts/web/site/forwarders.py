"""Leads a server's addresses to a site's files, on hosts that don't add `.html` themselves.

Such a host answers `/lessons/lag` with `lessons/lag/index.html`, so that's a small page that forwards."""

from __future__ import annotations

import hashlib
import re
from base64 import b64encode

from server.hosts.web.shortcuts import SHORTCUTS
from server.hosts.web.site.addresses import Address, relative
from server.hosts.web.site.folder import Files
from server.hosts.web.site.pages import HALL_PAGES
from server.teaching.lessons.library import Library

SCRIPT = r"""
const here = location.origin + location.pathname.replace(/\/(index\.html)?$/, "");
const to = new URL(document.documentElement.dataset.href, here);
to.search += location.search.replace("?", to.search ? "&" : "?");
to.hash = location.hash;
if (document.referrer === location.href.split("#")[0]) document.querySelector("p").hidden = false;
else location.replace(to);
"""
"""It's inline, because only some hosts add the slash that a script's relative address would depend on.
A page that's its own referrer was sent back by the host, and would forward for ever."""
DIGEST = b64encode(hashlib.sha256(SCRIPT.encode()).digest()).decode()
POLICY = f"default-src 'none'; script-src 'sha256-{DIGEST}'; base-uri 'none'; form-action 'none'"
PAGE = """<!doctype html>
<html lang="en" data-{link}>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="{policy}">
<meta name="referrer" content="same-origin">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Follow the Leader</title>
<p hidden>This page can't open, because its host removes .html from addresses.
If the site is yours, turn off the host's “clean URLs”.</p>
<noscript>This address needs JavaScript. Turn it on for this site.</noscript>
<script>{script}</script>
"""
SERVE_SETTINGS = {"serve.json": b'{"cleanUrls": ["!**/*.html"]}\n'}
"""Without this, `npx serve` redirects each page to its forwarder."""


def forwarders(files: Files, library: Library) -> Files:
    """Return a forwarder for each page that a server has too, each embed's step and each shortcut."""
    pages = {name.removesuffix(".html") for name in files if re.fullmatch(r"[^.]+\.html", name)}
    steps = [f"{lesson.id}/{step.id}" for lesson in library.everything() for step in lesson.steps]
    embeds = {
        f"embed/{each}" for each in [*steps, *library.moved] if f"embed/{each.rpartition('/')[0]}" in pages
    }
    made = {f"{path}/index.html": _page(path) for path in sorted((pages | embeds) - {"index", *HALL_PAGES})}
    made |= {f"{path}/index.html": _page(path, to) for path, to in SHORTCUTS.items() if to in pages}
    return made | SERVE_SETTINGS


def _page(path: str, to: str | None = None) -> bytes:
    link = relative(f'href="/{to or path}"', Address(path).root)
    return PAGE.format(policy=POLICY, link=link, script=SCRIPT).encode()
