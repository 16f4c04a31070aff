"""Names the file for each address of the server. `static/js/site/addresses.js` finds them alike."""

from __future__ import annotations

import html
import re
from typing import NamedTuple
from urllib.parse import parse_qsl, urlencode

PREFIX = "/site-root"
"""Pages are rendered as if the app stood at this path, which shows where their links are."""
ORIGIN = "http://site.invalid"
RENDERED_BY = ("answers", "from", "language", "size")
"""The fields of a query that change a page's HTML. Each value gets a file of its own."""
LINK = re.compile(rf'(?:(?:{ORIGIN})?{PREFIX}|(?<=href=")(?=/(?!/)))/([^"?#]*)(\?[^"#]*)?')
"""One of the app's own links, or an author's link that starts at the root."""


class Address(NamedTuple):
    """A path without a slash in front, and the fields of its query that are in `RENDERED_BY`."""

    path: str
    fields: tuple[tuple[str, str], ...] = ()

    @classmethod
    def linked(cls, link: re.Match[str]) -> Address:
        """Return where a match of `LINK` leads."""
        fields = parse_qsl(html.unescape(link[2] or "?")[1:], keep_blank_values=True)
        return cls(link[1], tuple(sorted(each for each in fields if each[0] in RENDERED_BY)))

    def having(self, name: str, value: str = "") -> Address:
        """Return this address with one more field."""
        return Address(self.path, tuple(sorted({**dict(self.fields), name: value}.items())))

    @property
    def url(self) -> str:
        """The address on a server."""
        return f"/{self.path}?{urlencode(self.fields)}"

    @property
    def is_page(self) -> bool:
        """False for data and static files."""
        return re.search(r"\.\w+$", self.path) is None

    @property
    def file(self) -> str:
        """Its path in the site, such as `lessons/lag/print.answers.de.html`."""
        stem, _, suffix = (f"{self.path or 'index'}.html" if self.is_page else self.path).rpartition(".")
        return ".".join([stem, *(value or name for name, value in self.fields), suffix])

    @property
    def root(self) -> str:
        """The way from its file to the site's root."""
        return "../" * self.path.count("/") or "./"


def relative(page: str, root: str) -> str:
    """Return a page with its links leading to files. Their queries stay, and choose a variant there."""

    def to_file(link: re.Match[str]) -> str:
        path, query = link[1], link[2] or ""
        if step := re.fullmatch(r"(embed/[^/]+)/([^/]+)", path):
            path, query = step[1], f"?step={step[2]}{query.replace('?', '&amp;')}"
        return root + Address(path).file + query

    return LINK.sub(to_file, page)
