"""A request and its response, as plain records."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import asdict, dataclass, field
from typing import Literal

from server.teaching.rooms.first_runs import room_key

UNKNOWN_ROOM = "The server doesn't know this room. Reload the page to get a new one."


@dataclass(frozen=True, slots=True)
class Call:
    """A page's request, apart from its path."""

    visitor: str | None
    """The key of the visitor's main room, or None if they're unknown."""
    query: Mapping[str, str] = field(default_factory=dict)
    body: bytes = b""
    root: str = "/"
    """The site's URL, ending in a slash."""
    base: str = "/"
    """The path of that URL."""
    suffix: str = ""
    """The ending of a page's path: `.html` on a site of plain files."""
    needs_room: bool = False
    """A copy of `Route.needs_room`."""

    @property
    def room(self) -> str | None:
        """The key of the room that the request is about. `?page=` names the page."""
        assert self.needs_room, "Set needs_room in this Route, or it fails on a server with several workers."
        return None if self.visitor is None else room_key(self.visitor, self.query.get("page"))

    def number(self, name: str, default: int) -> int:
        """Return a whole number from the query, or `default` if there's none."""
        try:
            return int(self.query[name])
        except (KeyError, ValueError):
            return default

    def json(self) -> object:
        """Return the body as JSON, or None if it isn't."""
        try:
            return json.loads(self.body)
        except (ValueError, RecursionError):
            return None


@dataclass(frozen=True, slots=True)
class Reply:
    """A response."""

    body: str | list[str] | bytes
    """A text, a long one in pieces, or a text compressed with gzip."""
    status: int = 200
    mimetype: str = "application/json"
    headers: Mapping[str, str] = field(default_factory=dict)
    kept: Literal["never", "until changed", "for good"] | None = None
    """How long a browser may use its copy."""
    is_elsewhere: bool = False
    """True for a refusal of something that another of the server's processes may have."""


def data_reply(value: object, kept: Literal["until changed"] | None = None) -> Reply:
    """Return a value as JSON."""
    return Reply(json.dumps(value, separators=(",", ":"), default=asdict) + "\n", kept=kept)


def refusal(says: str, status: int = 200, retry_seconds: int | None = None) -> Reply:
    """Return a refusal as JSON, in the same form as on the socket."""
    headers = {} if retry_seconds is None else {"Retry-After": str(retry_seconds)}
    return Reply(data_reply({"ok": False, "error": {"says": says}}).body, status, headers=headers)


def download(body: str | list[str], name: str, mimetype: str) -> Reply:
    """Return a file that the browser saves under a name."""
    return Reply(body, 200, mimetype, {"Content-Disposition": f'attachment; filename="{name}"'}, "never")
