"""A test client for the app, with lessons of a test's own."""

from __future__ import annotations

from flask.testing import FlaskClient

from server.hosts.web import app as web
from server.hosts.web.app import open_rooms
from server.hosts.web.stores.store import Store
from server.teaching.lessons.library import Library
from server.teaching.rooms.catalogue import Catalogue, ours


def browser_of(found: Library) -> FlaskClient:
    """Return a client for pages that contain only these lessons."""
    catalogue = Catalogue(found)
    app = web.create_app(open_rooms(Store(None), ours()), catalogue)
    app.testing = True
    return app.test_client()
