"""Acts on what a page says in its socket's query: the version of its scripts, and its previous connection."""

from __future__ import annotations

import flask
from flask_socketio import SocketIO, emit

REPLACED = "This page has reconnected since it sent that, so nothing was changed."
_IS_REPLACED = "follow_the_leader.is_replaced"


def greet(socketio: SocketIO, namespace: str) -> None:
    """Mark the connection that the current one replaces, and tell its page if it's from another version."""
    query, files = flask.request.args, flask.current_app.extensions["static_files"]
    if "replaces" in query and (environ := socketio.server.get_environ(query["replaces"], namespace)):
        environ[_IS_REPLACED] = True  # Closing it would abandon a request that's merely slow.
    if query.get("version") and not files.is_current(query["version"]):
        emit("outdated", {"version": files.version()})


def is_replaced() -> bool:
    """Return whether the page has given up on the current connection.

    A request that the network held back may have been repeated since, or followed by a newer vote."""
    return _IS_REPLACED in flask.request.environ
