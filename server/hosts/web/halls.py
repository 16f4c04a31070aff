"""The pages of lectures being given: their walls and consoles, and joining by phone."""

from __future__ import annotations

from contextlib import suppress

import flask
from werkzeug.exceptions import BadRequest, NotFound

from server.hosts.api.halls import begin, find_disturbed, find_hall, load_hall, own_hall
from server.hosts.api.service import Service
from server.hosts.web import pages, reach
from server.hosts.web.hall_sockets import HallSockets
from server.hosts.web.process.scheduler import Busy
from server.hosts.web.sockets import Sockets
from server.hosts.web.visitors import Visitors
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.addresses import presented
from server.teaching.lectures.documents import join_url
from server.teaching.lectures.hall import ENDED, Hall
from server.teaching.lectures.table import HallSummary
from server.teaching.rooms.leases import Interrupted
from server.work import finish


def add_routes(app: flask.Flask, sockets: Sockets, service: Service) -> None:
    """Add these routes, and the sockets of halls, to the application."""
    app.extensions["hall_sockets"] = HallSockets(sockets, service)
    app.extensions["halls"] = service.halls
    HallRoutes(app, service, sockets.visitors)


class HallRoutes:
    """The views behind these routes."""

    def __init__(self, app: flask.Flask, service: Service, visitors: Visitors) -> None:
        self._service, self._visitors = service, visitors
        app.before_request(self.present)
        app.add_template_global(self.own_halls)
        app.add_url_rule("/hall/<code>", "hall_wall", lambda code: self._screen(self._own(code), "wall"))
        app.add_url_rule(
            "/hall/<code>/console", "hall_console", lambda code: self._screen(self._own(code), "console")
        )
        app.add_url_rule("/hall/<code>/qr.svg", "hall_qr", self.qr)
        join = self.join
        for rule in ("/join", "/join/<code>"):
            app.add_url_rule(rule, "join", join)
            app.add_url_rule(rule.replace("join", "JOIN"), "join_in_capitals", join)  # As in the QR code.

    def present(self) -> flask.Response | None:
        """Show the slide or the console instead of a page whose address asks for `present` or `notes`."""
        request = flask.request
        if request.method != "GET" or not ("present" in request.args or "notes" in request.args):
            return None
        role = "console" if "notes" in request.args else "wall"
        try:
            asked = presented(request.full_path, self._service.library, self._service.decks.describe)
            if asked is None:
                return None
            if pages.is_cookie_held_back(self._visitors):
                return pages.reload_with_cookie()
            speaker = self._visitors.key(self._visitors.page_token())
            assert speaker is not None
            if pages.is_outside_link() and (found := find_disturbed(self._service, speaker, asked)):
                hall, change = found
                query = request.query_string.decode()
                return pages.page(
                    self._visitors, "confirm_link.html", hall=hall, change=change, role=role, query=query
                )
            hall = finish(begin(self._service, speaker, asked))
        except (Busy, Interrupted):
            raise
        except CommandRefused as problem:
            raise BadRequest(str(problem)) from None
        return self._screen(hall, role)

    def join(self, code: str | None = None) -> flask.Response:
        """Return the phone's page, or the form that asks for a code. Neither sets a cookie."""
        typed = flask.request.args.get("code") if code is None else code
        hall, says = None, None
        try:
            hall = None if typed is None else load_hall(self._service, typed)
        except Interrupted:
            raise
        except CommandRefused as problem:
            says = str(problem)
        if hall is not None and code is None:
            if not hall.position.is_ended:
                return flask.make_response(flask.redirect(flask.url_for("join", code=hall.code)))
            hall, says = None, ENDED
        values = {"hall": None} if hall is None else {"hall": hall.code, "title": hall.order.title}
        html = flask.render_template("join.html", says=says, typed=(typed or "")[:20], **values)
        response = flask.make_response(html, 200 if says is None else 404)
        response.cache_control.no_cache = True
        return response

    def own_halls(self) -> list[HallSummary]:
        """Return the halls that the current visitor can go back to."""
        speaker = self._visitors.key(self._visitors.present_token())
        with suppress(CommandRefused), self._service.rooms.locked():
            return [] if speaker is None else self._service.halls.table.given_by(speaker)
        return []

    def qr(self, code: str) -> flask.Response:
        """Return the QR code that phones join by."""
        hall = find_hall(self._service, code)
        url = join_url(hall, is_test="test" in flask.request.args)
        if url is None:
            raise NotFound(
                hall.address_problem or "This lecture has no QR code until its projector view is open."
            )
        response = flask.Response(reach.qr_svg(url), mimetype="image/svg+xml")
        response.cache_control.no_cache = True
        return response

    def _own(self, code: str) -> Hall:
        return own_hall(self._service, self._visitors.key(self._visitors.present_token()), code)

    def _screen(self, hall: Hall, role: str) -> flask.Response:
        return pages.page(self._visitors, f"{role}.html", hall=hall.code, title=hall.order.title)
