"""Routes that keep a copy of a browser's work, and move its progress to another with a transfer code.

All require this server's cookie, so other sites can't use them.
"""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import cast

import flask

from server.hosts.web.stores.mirror_store import COPY_BYTES_MAX, MirrorStore, read_request
from server.hosts.web.stores.store import Store
from server.hosts.web.transfer import TransferStore
from server.hosts.web.visitors import Visitors
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.answers import refused
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.transfer import DOCUMENT_BYTES_MAX, KEPT_DAYS

PATH = "/progress"
MIRROR_PATH = "/mirror"
BODY_BYTES_MAX = DOCUMENT_BYTES_MAX + 1
"""One byte more than the largest document, so that a larger one can be refused with a reason."""
BYTES_MAX = {PATH: BODY_BYTES_MAX, MIRROR_PATH: COPY_BYTES_MAX + 1}
CODE_BYTES_MAX = 200
"""The most that's read of a request that carries a code."""


def add_routes(app: flask.Flask, rooms: Rooms, visitors: Visitors) -> None:
    """Add the routes. A transfer code uses the visitor's key only for rate limiting, and never stores it."""
    codes = TransferStore(rooms.store)
    mirrors = MirrorStore(cast(Store, rooms.store).database)

    def known() -> str:
        key = visitors.key(visitors.cookie())
        if key is None:
            raise CommandRefused("The server doesn't know this browser. Reload the page and try again.")
        return key

    def keep() -> flask.Response:
        flask.request.max_content_length = BODY_BYTES_MAX
        body = flask.request.get_data(cache=False)
        visitor = known()
        with rooms.locked() as wall:
            code = rooms.leases.call(lambda: codes.keep(visitor, body, wall))
        return flask.jsonify({"ok": True, "code": code, "days": KEPT_DAYS})

    def fetch() -> flask.Response:
        code, visitor = _asked(), known()
        with rooms.locked() as wall:
            document = rooms.leases.call(lambda: codes.fetch(visitor, code, wall))
        return flask.Response(f'{{"ok":true,"progress":{document}}}', mimetype="application/json")

    def mirror() -> flask.Response:
        flask.request.max_content_length = BYTES_MAX[MIRROR_PATH]
        request, visitor = read_request(flask.request.get_data(cache=False)), known()
        answer = rooms.leases.attempt(lambda: mirrors.sync(visitor, request, rooms.wall()))
        return flask.jsonify({"ok": True, **answer})

    def answered(work: Callable[[], flask.Response]) -> flask.Response:
        try:
            response = work()
        except CommandRefused as problem:
            response = flask.jsonify(refused(problem))
        response.cache_control.no_store = True
        return response

    app.add_url_rule(PATH, "progress_keep", lambda: answered(keep), methods=["POST"])
    app.add_url_rule(MIRROR_PATH, "mirror", lambda: answered(mirror), methods=["POST"])
    # The code is sent in the body because proxies log addresses.
    app.add_url_rule(f"{PATH}/fetch", "progress_fetch", lambda: answered(fetch), methods=["POST"])


def _asked() -> str:
    """Return the code in the request's body. Raises `CommandRefused` if there isn't one."""
    try:
        body = json.loads(flask.request.get_data(cache=False)[:CODE_BYTES_MAX])
    except (ValueError, RecursionError):
        body = None
    code = body.get("code") if isinstance(body, dict) else None
    if not isinstance(code, str):
        raise CommandRefused("The field code is missing. It takes the transfer code as a string.")
    return code
