"""Checks that every request goes through first: its size and its origin. Also applies a proxy's headers."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Any

from werkzeug.wrappers import Response

if TYPE_CHECKING:
    from _typeshed.wsgi import StartResponse, WSGIApplication, WSGIEnvironment

PREFIX = re.compile(r"(/[\w.~-]+)+")
"""The path under which a proxy serves this application, such as `/replication`."""
SAFE_METHODS = ("GET", "HEAD", "OPTIONS")
"""Methods that change nothing (RFC 9110 §9.2.1)."""
LOCAL_HOST = re.compile(r"(?:localhost|127\.\d+\.\d+\.\d+|\[::1\])(?::(\d+))?")
ROUTE = "route"
"""The field of a query that holds the routing key, and its name in the environment: see `routing`."""
TOO_LARGE = "413 Content Too Large"
PROXY_HEADERS = ("HTTP_FORWARDED", "HTTP_VIA", "HTTP_X_FORWARDED_", "HTTP_X_REAL_IP")


class RequestFilter:
    """Refuses requests that are too large, and requests from other sites that would change something."""

    def __init__(
        self, application: WSGIApplication, bytes_max: int, larger: Mapping[str, int] | None = None
    ) -> None:
        self.application = application
        self.bytes_max = bytes_max
        self.larger = larger or {}
        """How much is read of a file, by path. That's one byte more than the route takes."""

    def __call__(self, environ: WSGIEnvironment, start_response: StartResponse) -> Iterable[bytes]:
        # The socket library would wait forever on a client whose body is too large.
        length = environ.get("CONTENT_LENGTH") or "0"
        file_bytes_max = self.larger.get(environ.get("PATH_INFO", ""))
        if not length.isdecimal() or (file_bytes_max is None and int(length) > self.bytes_max):
            says = f"This request is too large. The limit is {self.bytes_max:,} bytes.\n"
            return _refused(start_response, TOO_LARGE, says)
        if file_bytes_max is not None and int(length) > file_bytes_max:
            # The route knows its limit, and what to do about it.
            environ["CONTENT_LENGTH"], start_response = str(file_bytes_max), _as_too_large(start_response)
        if environ["REQUEST_METHOD"] not in SAFE_METHODS and not is_from_here(environ):
            says = "Only this site's own pages can do that. Open the page on this site and try again.\n"
            return _refused(start_response, "403 Forbidden", says)
        if _forwarded(environ, "PROTO") == "https":  # Makes cookies secure: they're sent over HTTPS only.
            environ["wsgi.url_scheme"] = "https"
        prefix = _forwarded(environ, "PREFIX").rstrip("/")
        if PREFIX.fullmatch(prefix):  # The proxy strips this prefix from the paths it forwards.
            environ["SCRIPT_NAME"] = prefix
        query = environ.get("QUERY_STRING", "")
        if not query.isascii():  # Raw bytes might not decode. Escape them, as browsers do.
            escaped = (sign if sign.isascii() else f"%{ord(sign):02X}" for sign in query)
            environ["QUERY_STRING"] = "".join(escaped)
        _take_routing_key(environ)
        return self.application(environ, start_response)


def _take_routing_key(environ: WSGIEnvironment) -> None:
    """Move the routing key out of the query, where a view would read it as part of a link."""
    fields, start = environ.get("QUERY_STRING", "").split("&"), f"{ROUTE}="
    keys = [field.removeprefix(start) for field in fields if field.startswith(start)]
    if keys:
        environ[ROUTE] = keys[0]
        environ["QUERY_STRING"] = "&".join(field for field in fields if not field.startswith(start))


def is_from_here(environ: Mapping[str, Any]) -> bool:
    """Return whether a request comes from one of this server's pages, or from no page at all.

    Cookies aren't proof: a page on a sibling host, such as `other.school.test`, sends them too. Only the
    hosts are compared, because a proxy that terminates TLS might not say that it did."""
    origin = environ.get("HTTP_ORIGIN")
    if origin is None:
        return environ.get("HTTP_SEC_FETCH_SITE", "none") in ("same-origin", "none")
    hosts = (environ.get("HTTP_HOST"), _forwarded(environ, "HOST"))
    return origin.partition("://")[2] in [host for host in hosts if host]


def is_loopback(address: str) -> bool:
    """Return whether only this machine can use an IP address."""
    try:
        return ipaddress.ip_address(address).is_loopback
    except ValueError:
        return False


def is_local(environ: Mapping[str, Any]) -> bool:
    """Return whether a request comes straight from this machine.

    A site that points its own name at us (DNS rebinding) shows in `Host`. A proxy shows there too, or in its
    own headers, or by speaking HTTP/1.0 as nginx does by default."""
    host = LOCAL_HOST.fullmatch(environ.get("HTTP_HOST", ""))
    return (
        is_loopback(environ.get("REMOTE_ADDR", ""))
        and host is not None
        and (host[1] or "80") == environ["SERVER_PORT"]
        and environ["SERVER_PROTOCOL"] != "HTTP/1.0"
        and not any(name.startswith(PROXY_HEADERS) for name in environ)
    )


def only_local(application: WSGIApplication) -> WSGIApplication:
    """Return an application that refuses everybody else, also on its sockets."""
    says = "This server was started with --real, so it only answers a browser on its own machine.\n"

    def guarded(environ: WSGIEnvironment, start_response: StartResponse) -> Iterable[bytes]:
        answer = application if is_local(environ) else Response(says, 403, mimetype="text/plain")
        return answer(environ, start_response)

    return guarded


def _forwarded(environ: Mapping[str, Any], name: str) -> str:
    """Return an `X-Forwarded-…` header's first value, which describes the browser's own request."""
    return str(environ.get(f"HTTP_X_FORWARDED_{name}", "")).partition(",")[0].strip()


def _as_too_large(start_response: StartResponse) -> StartResponse:
    """Return a `start_response` that sends status 413 and hangs up, so that the body's rest is never read."""

    def start(status: str, headers: list[tuple[str, str]], exc_info: Any = None) -> Any:
        return start_response(TOO_LARGE, [*headers, ("Connection", "close")], exc_info)

    return start


def _refused(start_response: StartResponse, status: str, says: str) -> list[bytes]:
    start_response(status, [("Content-Type", "text/plain; charset=utf-8"), ("Connection", "close")])
    return [says.encode()]
