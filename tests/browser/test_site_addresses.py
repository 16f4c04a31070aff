"""A built site answers a server's addresses, on hosts that treat a folder in different ways."""

from __future__ import annotations

from collections.abc import Iterator
from http.server import SimpleHTTPRequestHandler
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Page, expect

from server.hosts.web.site.command import site_files
from tests.support.browser.site import FileHost, Handler, hosted
from tests.support.serving import ROOT

WANTED = {"play", "lessons", "lessons/sample", "embed/sample", "embed/controls"}
QUERY = "?v=1&do=1000:write+x+%22a%26b%22;2500:kill+A&end=4000#switches"
FILES = {
    f"play{QUERY}": f"play.html{QUERY}",
    "lessons": "lessons.html",
    "lessons/": "lessons.html",
    "learn": "lessons.html",
    f"playground{QUERY}": f"play.html{QUERY}",
    "lessons/index.html#top": "lessons.html#top",
    "lessons/sample?step=bet": "lessons/sample.html?step=bet",
    "embed/sample/bet": "embed/sample.html?step=bet",
    "embed/sample/bet?theme=dark": "embed/sample.html?step=bet&theme=dark",
    "embed/controls/former": "embed/controls.html?step=former",
}


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[FileHost]:
    files = site_files([ROOT / "tests/support/lessons"], WANTED.__contains__)
    # Without their scripts, the pages start no engine and leave their address as it is.
    files |= {f"{path}.html": b'<link rel="icon" href="data:,"><h1>Here</h1>' for path in WANTED}
    with hosted(files, tmp_path_factory.mktemp("site")) as host:
        yield host


def add_no_slash(handler: Handler) -> None:
    """Answer a folder with its index at once."""
    if not (path := urlsplit(handler.path).path).endswith(".html"):
        handler.path = f"{path}/index.html"
    SimpleHTTPRequestHandler.do_GET(handler)


def remove_html(handler: Handler) -> None:
    """Redirect a page to its folder."""
    if ".html" not in handler.path:
        return add_no_slash(handler)
    handler.send_response(301)
    handler.send_header("Location", handler.path.replace(".html", ""))
    handler.end_headers()


@pytest.mark.parametrize("host", [SimpleHTTPRequestHandler.do_GET, add_no_slash])
def test_a_servers_address_leads_to_its_file(
    page: Page, server: FileHost, host: object, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(Handler, "do_GET", host)
    for address, file in FILES.items():
        page.goto(address, wait_until="commit")
        expect(page.get_by_role("heading")).to_have_text("Here")
        assert page.url == server.url + file
    page.go_back()  # No forwarder is in the way.
    expect(page).to_have_url(server.url + list(FILES.values())[-2])


def test_a_host_that_hides_a_page_causes_no_loop(page: Page, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Handler, "do_GET", remove_html)
    for address in (f"play.html{QUERY}", "embed/sample/bet"):
        page.goto(address, wait_until="commit")
        expect(page.get_by_text("clean URLs")).to_be_visible()
    policy = page.locator("meta[http-equiv=Content-Security-Policy]").get_attribute("content")
    assert (policy or "").startswith("default-src 'none'; script-src 'sha256-")
