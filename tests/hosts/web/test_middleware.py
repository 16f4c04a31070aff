"""Checks on every request: cross-site protection, malformed addresses and path prefixes."""

from __future__ import annotations

import re

import pytest
from werkzeug.test import EnvironBuilder, run_wsgi_app

from server.hosts.web import app as web
from server.hosts.web.app import open_rooms
from server.hosts.web.middleware import is_from_here
from server.hosts.web.stores.store import Store
from server.teaching.rooms.catalogue import ours

OWN = [
    {"HTTP_ORIGIN": "http://school.test:5000", "HTTP_SEC_FETCH_SITE": "same-origin"},
    {"HTTP_ORIGIN": "https://school.test:5000"},
    {"HTTP_ORIGIN": "https://class.test", "HTTP_X_FORWARDED_HOST": "class.test, school.test:5000"},
    {"HTTP_SEC_FETCH_SITE": "same-origin"},
    {"HTTP_SEC_FETCH_SITE": "none"},
    {},
]
FOREIGN = [
    {"HTTP_ORIGIN": "http://blog.school.test:5000", "HTTP_SEC_FETCH_SITE": "same-site"},
    {"HTTP_ORIGIN": "http://school.test:8000"},
    {"HTTP_ORIGIN": "http://school.test:5000.elsewhere.test"},
    {"HTTP_ORIGIN": "http://elsewhere.test/school.test:5000"},
    {"HTTP_ORIGIN": "null"},
    {"HTTP_ORIGIN": ""},
    {"HTTP_SEC_FETCH_SITE": "same-site"},
    {"HTTP_SEC_FETCH_SITE": "cross-site"},
]


@pytest.mark.parametrize("headers", OWN + FOREIGN, ids=str)
def test_only_this_hosts_pages_are_from_here(headers: dict[str, str]) -> None:
    """Requests from another host's pages are recognised, even behind a proxy that terminates TLS."""
    assert is_from_here({"HTTP_HOST": "school.test:5000", **headers}) is (headers in OWN)


@pytest.mark.parametrize("path", ["/scenario", "/progress", "/progress/fetch"])
def test_a_page_of_a_sibling_host_changes_nothing(path: str) -> None:
    """A page on a sibling host can't change anything, even though the browser sends the room cookie."""
    site = web.create_app(open_rooms(Store(None), ours()), ours())
    browser = site.test_client()
    browser.get("/play")
    refused = browser.post(path, data="seed: 7", headers={"Origin": "http://sibling.localhost"})
    assert refused.status_code == 403
    assert "Only this site's own pages" in refused.text
    assert browser.post(path, data="seed: 7", headers={"Origin": "http://localhost"}).status_code == 200


@pytest.mark.parametrize(
    ("path", "host", "status"),
    [
        ("/static/" + "a" * 3_000, "localhost", 404),
        ("/", "a" * 200, 400),
        ("/nowhere", "a" * 200, 400),
        ("/play?v=\xe9", "localhost", 200),
        ("/nowhere?\xe9", "localhost", 404),
    ],
    ids=["long name", "long host", "long host, no page", "byte of no text", "byte of no text, no page"],
)
def test_strange_addresses_are_no_fault_of_ours(path: str, host: str, status: int) -> None:
    """Overlong and malformed addresses get an ordinary response instead of a server error."""
    path, _, query = path.partition("?")
    environ = EnvironBuilder(path, headers={"Host": host}).get_environ()
    environ["QUERY_STRING"] = query  # Set directly, because the test client would escape it.
    site = web.create_app(open_rooms(Store(None), ours()), ours())
    assert run_wsgi_app(site, environ)[1].startswith(str(status))


def test_pages_work_below_a_path() -> None:
    """Every link on a page begins with the proxy's path prefix; a prefix that names a host is ignored."""
    browser = web.create_app(open_rooms(Store(None), ours()), ours()).test_client()
    page = browser.get("/play", headers={"X-Forwarded-Prefix": "/replication"}).text
    addresses = re.findall(r'(?:href|src)="(/[^"]*)"', page)
    assert addresses
    assert all(address.startswith("/replication/") for address in addresses)
    assert "evil" not in browser.get("/play", headers={"X-Forwarded-Prefix": "//evil.test"}).text
