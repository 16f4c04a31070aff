"""Identifies visitors by their browser's cookie, and finds the room that each page shows."""

from __future__ import annotations

import base64
import hashlib
import hmac
import secrets
from collections.abc import Hashable

import flask

from server.rooms.first_runs import room_key
from server.web.process.scheduler import Scheduler
from server.work import Result, Work

COOKIE = "room"
COOKIE_SECONDS = 30 * 24 * 3600
TOKEN_HEADER = "X-Room"
"""The header in which a page without a cookie sends its room's token. Other sites can't send it."""


class Visitors:
    """Issues cookies and finds the room that a request is about."""

    def __init__(self, secret: bytes, scheduler: Scheduler) -> None:
        self.scheduler = scheduler
        self._secret = secret

    def new_token(self) -> str:
        """Return a new cookie value: 256 random bits and a signature.

        The signature lets the server recognize its own cookies without storing them. A room is created only
        when a tab connects with one."""
        token = secrets.token_urlsafe(32)
        return f"{token}.{self._signature(token)}"

    def token_for(self, secret: str) -> str:
        """Return the token of a room that belongs to a secret instead of a browser."""
        token = self._signature(f"room of {secret}")
        return f"{token}.{self._signature(token)}"

    def key(self, cookie: str | None, page: object = None) -> str | None:
        """Return the key of the room that a visitor's page shows, or None if the cookie isn't ours.

        The key is a digest, so that someone who reads the stored rooms can't enter them."""
        token, _, signature = (cookie or "").partition(".")
        # Compared as bytes, because `compare_digest` raises an exception for non-ASCII strings.
        if not hmac.compare_digest(signature.encode(), self._signature(token).encode()):
            return None
        return room_key(hashlib.sha256(token.encode()).hexdigest(), page)

    def page_token(self) -> str:
        """Return the cookie that the current request's page gets: the visitor's own, or a new one."""
        cookie = flask.request.cookies.get(COOKIE)
        if cookie is not None and self.key(cookie) is not None:
            return cookie
        token: str = flask.g.setdefault("new_token", self.new_token())
        return token

    def present_key(self) -> str | None:
        """Return the key of the room that the current request is about. `?page=` names the page."""
        return self.key(self.present_token(), flask.request.args.get("page"))

    def present_token(self) -> str | None:
        """Return the current request's token. It's in a header if the page is in another site's frame, and in
        the cookie otherwise."""
        return flask.request.headers.get(TOKEN_HEADER) or flask.request.cookies.get(COOKIE)

    def run_in_slices(self, work: Work[Result], *, is_prefetch: bool = False) -> Result:
        """Do long work for the current visitor while yielding to others. Raises `Busy`."""
        return self.scheduler.run_in_slices(self.present_visitor(), work, is_prefetch=is_prefetch)

    def present_visitor(self) -> Hashable:
        """Return who pays for the current request. Without a token, each request is a visitor of its own."""
        # Don't tell visitors apart by IP address: a whole school may share one.
        visitor: Hashable = flask.g.setdefault("visitor", self.key(self.present_token()) or object())
        return visitor

    def meter(self, app: flask.Flask) -> None:
        """Make every HTTP request wait for its turn and its visitor's share, and pay for its time."""

        @app.before_request
        def wait() -> None:
            self.scheduler.wait_for_turn()
            self.scheduler.wait_for_share(self.present_visitor())

        @app.teardown_request
        def pay(_: object) -> None:
            if "visitor" in flask.g:
                self.scheduler.end_request(flask.g.visitor)

    def _signature(self, token: str) -> str:
        digest = hmac.digest(self._secret, token.encode(), "sha256")
        return base64.urlsafe_b64encode(digest).decode().rstrip("=")
