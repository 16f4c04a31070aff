"""Page and error responses, and the headers that every response carries."""

from __future__ import annotations

import base64
import hashlib
import re
from collections.abc import Callable
from contextlib import suppress
from typing import Any

import flask
from werkzeug.exceptions import BadHost, HTTPException, NotFound, ServiceUnavailable, TooManyRequests

from server import paths
from server.hosts.api.routes import HANDLERS
from server.hosts.web import static_files
from server.hosts.web.middleware import is_from_here
from server.hosts.web.process.scheduler import RETRY_SECONDS, Busy
from server.hosts.web.visitors import Visitors
from server.runs.sharing.pieces import gathered
from server.teaching.lessons.lookup import BrokenFile, NoSuchPage
from server.teaching.rooms.leases import Interrupted

THEMES = ("light", "dark")
PLAIN_HOST = re.compile(r"([\w.-]+|\[[\da-fA-F:]+\])(:\d+)?")
DRILL = "interview"
DRILL_PATH = re.compile(rf"(/homework/\w+)?/{DRILL}(/|$)")
"""Only the pages under these paths can ask for the microphone and play back the recording."""
OWN_FRAMES = "; frame-src 'self'"
"""The lab's page adds this to its policy, for its sandbox."""
RELOAD = (
    "const { href, search } = location;"
    'if (href.includes("#")) history.replaceState(null, "", `?${search}`);'
    "location.replace(href);"
)
"""Loads its page again. A browser only scrolls to a fragment of the same address, so that changes first."""
PREPARE_AFTER_SECONDS = 2.0
PREPARE_REST_SECONDS = 0.02
READ_REST_SECONDS = 0.002


class LeftOut(HTTPException):
    """The response to a `BrokenFile`."""

    code = 503

    def __init__(self, says: str, fault: str) -> None:
        super().__init__(says)
        self.fault = fault


def page(visitors: Visitors, template: str, *, is_long: bool = False, **values: Any) -> flask.Response:
    """Return a page, and give the visitor a room cookie if they don't have one.

    A long page is made in slices, which raises `Busy`."""
    if is_cookie_held_back(visitors):
        return reload_with_cookie()
    command = paths.command(is_public=True)
    values["is_outside_link"] = is_outside_link()
    values["mirror"] = "known" if visitors.cookie() else "new"  # A new visitor has no copy to fetch.
    if is_long:
        flask.current_app.update_template_context(values)
        pieces = flask.current_app.jinja_env.get_template(template).generate(command=command, **values)
        html = "".join(visitors.run_in_slices(gathered(pieces)))
    else:
        html = flask.render_template(template, command=command, **values)
    response = flask.make_response(html)
    response.cache_control.private = True
    response.cache_control.no_cache = True
    visitors.set_cookie(response)
    return response


def prepare(app: flask.Flask, sleep: Callable[[float], object]) -> None:
    """Soon after the start, do what the first visit of each page would do while others wait."""
    sleep(PREPARE_AFTER_SECONDS)
    app.extensions["static_files"].version()
    for name in app.jinja_env.list_templates(["html"]):
        sleep(PREPARE_REST_SECONDS)
        app.jinja_env.get_template(name)
    for route in HANDLERS.values():
        sleep(READ_REST_SECONDS)
        route.load()
    for _ in app.extensions["sockets"].library.reading():
        sleep(READ_REST_SECONDS)
    with suppress(FileNotFoundError):  # A copy without the manual can serve everything else.
        for _ in app.extensions["search"].current():
            sleep(READ_REST_SECONDS)


def data(value: object) -> flask.Response:
    """Return JSON that a browser can cache until it changes."""
    response = flask.jsonify(value)
    response.cache_control.no_cache = True
    return static_files.tagged(response)


def is_outside_link() -> bool:
    """Return whether a browser may have come to this page by a link on another site.

    On plain http, browsers send only the referrer, which a link can hide. So a typed address counts too."""
    headers = flask.request.headers
    if "Sec-Fetch-Site" in headers:
        return headers["Sec-Fetch-Site"] not in ("same-origin", "none")
    origin = "/".join(headers.get("Referer", "").split("/")[:3])
    is_browser = "text/html" in headers.get("Accept", "")
    return is_browser and not is_from_here({**flask.request.environ, "HTTP_ORIGIN": origin})


def is_cookie_held_back(visitors: Visitors) -> bool:
    """Return whether the visitor may have a cookie that didn't come with this request."""
    return visitors.cookie() is None and flask.request.headers.get("Sec-Fetch-Site") == "cross-site"


def reload_with_cookie() -> flask.Response:
    """Return a page that reloads itself, so that the browser sends its cookie.

    Up to 0.3.0, the cookie was `SameSite=Strict`, so a link from another site comes without such a cookie.
    Setting a new one would lose the visitor's room. A reload comes from our own site and sends the cookie."""
    response = flask.make_response(
        '<!doctype html><meta charset="utf-8"><title>Follow the Leader</title>'
        f'<script>{RELOAD}</script><noscript><meta http-equiv="refresh" content="0"></noscript>'
        "<p>One moment… If nothing happens, reload this page."
    )
    digest = base64.b64encode(hashlib.sha256(RELOAD.encode()).digest()).decode()
    policy = _content_policy(flask.request.host, flask.request.endpoint == "embed", plays_own_sound=False)
    response.headers["Content-Security-Policy"] = policy.replace(
        "script-src 'self'", f"script-src 'sha256-{digest}'"
    )
    response.cache_control.no_store = True
    return response


def error_page(problem: HTTPException) -> flask.Response:
    """Return a page that explains an error and links to other pages, or JSON if JSON was requested."""
    code = problem.code or 500
    if isinstance(problem, BadHost):  # The error page has links, and they need a valid host.
        return flask.Response("This host name isn't valid. Check the address.\n", code, mimetype="text/plain")
    is_plain = problem.description is None or problem.description == NotFound.description
    says = "Page not found." if code == 404 and is_plain else problem.description or problem.name
    if flask.request.path.endswith(".json"):
        return refusal(problem.fault if isinstance(problem, LeftOut) else says, code)
    fault = problem.fault if isinstance(problem, LeftOut) else None
    html = flask.render_template("missing.html", says=says, fault=fault, fixed_theme=fixed_theme())
    return flask.Response(html, code)


def lookup_error_page(problem: NoSuchPage | BrokenFile) -> flask.Response:
    """Return the error page for a lesson, story or experiment that doesn't exist or can't be read."""
    says = str(problem)
    return error_page(LeftOut(says, problem.fault) if isinstance(problem, BrokenFile) else NotFound(says))


def fixed_theme() -> str | None:
    """Return the theme that an embedded frame's address asks for, if any."""
    theme = flask.request.args.get("theme")
    return theme if theme in THEMES and flask.request.endpoint == "embed" else None


def busy_page(problem: Busy) -> flask.Response:
    """Return an error page that says the server is busy, and when to try again."""
    response = error_page(TooManyRequests(str(problem)))
    response.headers["Retry-After"] = RETRY_SECONDS
    return response


def interrupted_page(problem: Interrupted) -> flask.Response:
    """Return an error page that says why the store can't be used, and when to try again."""
    response = error_page(ServiceUnavailable(f"{problem.cause} Try again in a moment."))
    response.headers["Retry-After"] = RETRY_SECONDS
    return response


def refusal(says: str, code: int = 200) -> flask.Response:
    """Return a refusal as JSON, in the same form as on the socket."""
    response = flask.jsonify({"ok": False, "error": {"says": says}})
    response.status_code = code
    return response


def add_headers(response: flask.Response) -> flask.Response:
    """Add the headers that keep other sites out and inline code from running."""
    headers = response.headers
    is_for_frames = flask.request.endpoint == "embed"
    is_drill = DRILL_PATH.match(flask.request.path) is not None
    headers["X-Content-Type-Options"] = "nosniff"
    headers["Cross-Origin-Resource-Policy"] = "cross-origin" if is_for_frames else "same-origin"
    if response.mimetype in ("text/javascript", "text/css", "font/woff2"):
        return response  # The other headers only matter for documents, and a page loads many of these files.
    frames = OWN_FRAMES if flask.request.endpoint in ("lab", "student_lab") else ""
    headers.setdefault(
        "Content-Security-Policy", _content_policy(flask.request.host, is_for_frames, is_drill) + frames
    )
    headers["Referrer-Policy"] = "same-origin"
    headers["Cross-Origin-Opener-Policy"] = "same-origin"
    heard_by = "(self)" if is_drill else "()"
    headers["Permissions-Policy"] = f"camera=(), geolocation=(), microphone={heard_by}"
    return response


def _content_policy(host: str, is_for_frames: bool, plays_own_sound: bool) -> str:
    """Return `content_policy` with what only a server can add."""
    # In older browsers, 'self' doesn't include WebSockets to the same host.
    sockets = f" ws://{host} wss://{host}" if PLAIN_HOST.fullmatch(host) else ""
    # Pages made for frames leave out frame-ancestors: even `*` would block a slide deck opened from disk.
    return content_policy(plays_own_sound, sockets) + ("" if is_for_frames else "; frame-ancestors 'none'")


def content_policy(plays_own_sound: bool, sockets: str = "") -> str:
    """Return a policy that allows only files from this host, and no inline code."""
    return (
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; font-src 'self'; "
        f"manifest-src 'self'; connect-src 'self'{sockets}; {'media-src blob:; ' * plays_own_sound}"
        "base-uri 'none'; form-action 'self'"
    )
