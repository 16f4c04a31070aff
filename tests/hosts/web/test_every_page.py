"""Every page is within two presses of the menu, or one search: on a server, and on the static site."""

from __future__ import annotations

import gzip
import json
import re
from html import unescape
from typing import NamedTuple
from urllib.parse import urljoin, urlsplit

import pytest

from server.hosts.api.routes import WRITTEN
from server.hosts.web import manual_pages
from server.hosts.web.site.interpreter import ZIPPED
from server.hosts.web.site.pages import SEARCH_INDEX, Pages
from server.teaching.rooms.catalogue import ours
from tests.support.web_client import browser_of

pytestmark = pytest.mark.slow

NO_DESTINATION = re.compile(
    r"|wall|console|join|lab/sandbox|embed.*|.*/print|lessons/.*/read|manual/source/.*|.*\.\w+"
)
"""The home page is behind the logo. The rest are a lecture's screens, frames, other forms and files."""


class Site(NamedTuple):
    """The HTML of each page by its path, and the search's index as JSON."""

    pages: dict[str, str]
    search: bytes


def path_of(address: str) -> str:
    """Return the path that a page has on a server, without its slash in front."""
    return re.sub(r"^/|(\.\w+)*\.html$", "", urlsplit(address).path)


def links(path: str, html: str) -> set[str]:
    """Return the paths that a page's links lead to, except for hidden and outside links."""
    found = re.findall(r'<a (?![^>]*\bhidden\b)[^>]*href="(?!\w+:)([^"]+)"', html)
    return {path_of(urljoin(f"/{path}", unescape(each))) for each in found}


def out_of_reach(site: Site) -> set[str]:
    [menu] = re.findall(r'(?s)<nav class="all-pages".*?</nav>', site.pages["play"])
    first = links("play", menu)
    second = {each for path in first for each in links(path, site.pages[path])}
    found = {path_of(each["address"]) for each in json.loads(site.search)["entries"]}
    return set(site.pages) - first - second - found


@pytest.fixture(scope="module")
def served() -> Site:
    """Return the pages that need no name, and all that their links lead to."""
    browser = browser_of(ours().library)
    rules = (each for each in browser.application.url_map.iter_rules() if each.endpoint in WRITTEN)
    waiting, pages = [each.rule[1:] for each in rules if not each.arguments], {}
    for path in waiting:
        if not NO_DESTINATION.fullmatch(path) and (response := browser.get(f"/{path}")).status_code != 302:
            assert response.status_code == 200, path
            pages[path] = response.text
            waiting += sorted(links(path, response.text).difference(waiting))
    return Site(pages, browser.get("/search.json").data)


def test_every_page_of_a_server_is_within_reach(served: Site) -> None:
    assert {"real", "compare/own", "systems/vocabulary", "challenges/two-leaders"} <= set(served.pages)
    assert out_of_reach(served) == set()


def test_a_site_has_the_same_pages_within_reach(served: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    """The build follows links, so it would leave out a page that only the search knows."""
    monkeypatch.setattr(Pages, "_recordings", lambda *_: {})  # They would take minutes.
    former = {f"manual/{name}" for name in manual_pages.redirects().keys() - manual_pages.names()}
    files = Pages(ours(), {}, lambda path: not NO_DESTINATION.fullmatch(path) and path not in former).files()
    names = (each for each in files if re.fullmatch(r"[^.]+\.html", each) and each != "lab/sandbox.html")
    pages = {path_of(name): files[name].decode() for name in names}
    assert set(pages) == set(served.pages)
    assert out_of_reach(Site(pages, gzip.decompress(files[SEARCH_INDEX + ZIPPED]))) == set()
