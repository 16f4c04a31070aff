"""Answers what a page would ask a server over HTTP, with the handlers of `api/routes.py`."""

from __future__ import annotations

import zlib
from base64 import b64decode
from collections.abc import Mapping
from typing import Any
from urllib.parse import parse_qsl, unquote, urlsplit

from server.hosts.api.calls import Call, Reply, refusal
from server.hosts.api.routes import HANDLERS, MESSAGE_BYTES_MAX, NEEDS_SERVER, match_rule, needs_server
from server.hosts.api.service import Service
from server.simulator.cluster.commands import CommandRefused
from server.work import Work


def respond(service: Service, visitor: str, request: Mapping[str, Any]) -> Work[Reply]:
    """Return the reply to a `request` message."""
    path, _, query = request["path"].partition("?")
    path, method = f"/{unquote(path)}", request.get("method") or "GET"
    for route in HANDLERS.values():
        if route.method == method and (parts := match_rule(route.rule, path)) is not None:
            body = b64decode(request.get("body64") or "") or (request.get("body") or "").encode(
                errors="replace"
            )
            if len(body) > route.bytes_max and route.bytes_max == MESSAGE_BYTES_MAX:
                return refusal(f"This request is too large. The limit is {route.bytes_max:,} bytes.", 413)
            fields = dict(reversed(parse_qsl(query, keep_blank_values=True)))  # The first of a name counts.
            root = request.get("root") or "/"
            base = urlsplit(root).path
            call = Call(visitor, fields, body[: route.bytes_max], root, base, ".html", route.needs_room)
            return (yield from _handled(route.load(), service, call, parts))
    for rule, what in NEEDS_SERVER.values():
        if match_rule(rule, path) is not None:
            return refusal(needs_server(what))
    return refusal("Page not found.", 404)


def _handled(handler: Any, service: Service, call: Call, parts: dict[str, str]) -> Work[Reply]:
    from server.teaching.lessons.lookup import BrokenFile, NoSuchPage

    try:
        reply: Reply = yield from handler(service, call, **parts)
    except NoSuchPage as problem:
        return refusal(str(problem), 404)
    except BrokenFile as problem:
        return refusal(problem.fault, 503)
    except CommandRefused as problem:
        return refusal(str(problem), 409)
    return reply


def text_of(reply: Reply) -> str:
    """Return a reply's body as one text."""
    if isinstance(reply.body, bytes):
        return zlib.decompress(reply.body, zlib.MAX_WBITS | 16).decode()
    return reply.body if isinstance(reply.body, str) else "".join(reply.body)
