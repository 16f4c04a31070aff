"""Identifies visitors by their browser's cookie, and finds the room that each page shows."""

from __future__ import annotations

import base64
import hashlib
import hmac
import secrets
from collections.abc import Hashable

import flask

from server.hosts.web.process.scheduler import Scheduler
from server.teaching.rooms.first_runs import room_key
from server.work import Result, Work

COOKIE = "room"
"""The cookie's name. Cookies ignore ports, so a server adds a suffix if another one on its host has this."""
COOKIE_SECONDS = 200 * 24 * 3600
"""It's renewed with each page, and lasts as long as the lectures and the copy that it opens."""
TOKEN_HEADER = "X-Room"
"""The header in which a page without a cookie sends its room's token. Other sites can't send it."""


class Visitors:
    """Issues cookies and finds the room that a request is about."""

    def __init__(self, secret: bytes, scheduler: Scheduler, is_temporary: bool) -> None:
        self.scheduler = scheduler
        self._secret, self._is_temporary = secret, is_temporary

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

    def cookie(self) -> str | None:
        """Return the value of the current request's cookie, if it has one that this server signed."""
        return self._own_cookie()[1]

    def _own_cookie(self) -> tuple[str, str | None]:
        cookies = flask.request.cookies
        for name, value in cookies.items(multi=True):
            if name.startswith(COOKIE) and self.key(value) is not None:
                return name, value
        if COOKIE not in cookies:
            return COOKIE, None
        # A server without a data folder has a new secret at each start, and its cookies would pile up.
        suffix = flask.request.host if self._is_temporary else self._signature("cookie")
        return f"{COOKIE}-{hashlib.sha256(suffix.encode()).hexdigest()[:8]}", None

    def page_token(self) -> str:
        """Return the cookie that the current request's page gets: the visitor's own, or a new one."""
        return self.cookie() or str(flask.g.setdefault("new_token", self.new_token()))

    def set_cookie(self, response: flask.Response) -> None:
        """Give the visitor a cookie, or renew theirs."""
        response.set_cookie(
            self._own_cookie()[0],
            self.page_token(),
            max_age=COOKIE_SECONDS,
            path=flask.request.script_root or "/",  # The host's other applications don't get it.
            httponly=True,
            samesite="Lax",  # Links from other sites bring it along, so a GET must harm nothing.
            secure=flask.request.is_secure,
        )

    def present_key(self) -> str | None:
        """Return the key of the room that the current request is about. `?page=` names the page."""
        return self.key(self.present_token(), flask.request.args.get("page"))

    def present_token(self) -> str | None:
        """Return the current request's token. It's in a header if the page is in another site's frame, and in
        the cookie otherwise."""
        return flask.request.headers.get(TOKEN_HEADER) or self.cookie()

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
