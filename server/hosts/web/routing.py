"""Routing keys, by which a proxy sends everything about one room or hall to the same worker.

A key is the field `route` of a request's query. It's no secret, and grants nothing: it's a digest of the
visitor's token, or a hall's code. A wrong key only makes the room move, because the store decides who owns
it. A server whose store isn't shared gives out no keys and ignores those that it gets.

A route that loads a hall, or whose page names clips, calls `come_by` first to reach the hall's worker.
"""

from __future__ import annotations

import hashlib

import flask

from server.hosts.api.routes import HANDLERS
from server.hosts.web.middleware import ROUTE
from server.hosts.web.pages import refusal
from server.hosts.web.visitors import Visitors
from server.teaching.lectures.documents import LIVE_PAGE
from server.teaching.rooms.registry import Rooms

KEY_LENGTH = 8
RECONNECT_HEADER = "X-Reconnect"
"""Tells a page that its socket is on another worker than the one that its key leads to now."""
MOVED = "Your run is moving to another server. Try again in a moment."


def is_routed() -> bool:
    """Return whether other workers may serve the same rooms and halls."""
    return bool(flask.current_app.config.get("ROUTED"))


def key_of(text: str) -> str:
    """Return the routing key for a visitor's token or a page's path."""
    return hashlib.sha256(f"{ROUTE} {text}".encode(errors="replace")).hexdigest()[:KEY_LENGTH]


def come_by(key: str) -> None:
    """Redirect the current request unless it came by this key. Its page then uses the key too.

    Call this before loading a hall, which would take it away from the worker that has its screens."""
    request = flask.request
    if is_routed() and request.environ.get(ROUTE) != key:
        query = request.query_string.decode()
        # Only a query, so that the browser keeps the scheme, host and path that it asked for.
        response = flask.Response(status=307, headers={"Location": f"?{query}{query and '&'}{ROUTE}={key}"})
        response.cache_control.no_store = True
        flask.abort(response)
    flask.g.route = key


def corrected_key(token: str, page: object) -> str | None:
    """Return the key that a room's socket should have come by, if it came by another.

    That happens when a tab outlives its cookie. Two tabs with different keys would take the room from each
    other for ever."""
    key = key_of(token)
    is_wrong = is_routed() and page != LIVE_PAGE and flask.request.environ.get(ROUTE, key) != key
    return key if is_wrong else None


def ask_to_reconnect(response: flask.Response) -> flask.Response:
    """Mark a refusal that the page can overcome by opening its sockets again and repeating the request."""
    if is_routed():
        response.headers[RECONNECT_HEADER] = "1"
    return response


def add_to(app: flask.Flask, rooms: Rooms, visitors: Visitors) -> None:
    """Give pages their keys, and turn away requests for a room whose tabs are on another worker.

    When a worker returns, sockets stay on the one that stood in for it, but new requests don't."""

    def route_key(token: str | None = None) -> str | None:
        """Return the key for the page being rendered. A frame passes its own token."""
        if not is_routed():
            return None
        return str(flask.g.get("route") or key_of(token or visitors.page_token()))

    def check_room_is_here() -> flask.Response | None:
        route = HANDLERS.get(flask.request.endpoint or "")
        if not is_routed() or route is None or not route.needs_room:
            return None
        key = visitors.present_key()
        return None if key is None or rooms.table.is_open_here(key) else ask_to_reconnect(refusal(MOVED, 409))

    app.add_template_global(route_key)
    app.before_request(check_room_is_here)
