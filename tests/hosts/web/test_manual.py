"""The app serves the manual: every page, with links that lead on."""

from __future__ import annotations

import html
import re
import shutil
from functools import cache
from pathlib import Path
from urllib.parse import urljoin, urlsplit

import pytest
from flask.testing import FlaskClient

from server import paths
from server.hosts.web import manual_pages
from server.hosts.web.app import create_app, open_rooms
from server.hosts.web.site.pages import Pages
from server.hosts.web.stores.store import Store
from server.teaching.rooms.catalogue import ours
from tests.support.serving import ROOT

pytestmark = pytest.mark.slow
PATHS = ["/manual", *(f"/manual/{each.stem}" for each in ROOT.glob("docs/*.md") if each.stem != "README")]


@pytest.fixture(scope="module")
def browser() -> FlaskClient:
    return create_app(open_rooms(Store(None), ours()), ours()).test_client()


@pytest.fixture
def docs(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A copy of the manual, which the app reads in place of ours."""
    copy, folder = shutil.copytree(ROOT / "docs", tmp_path / "docs"), paths.folder
    monkeypatch.setattr(paths, "folder", lambda name: copy if name == "docs" else folder(name))
    return copy


def targets(page: str) -> list[str]:
    """Return the links and pictures below a page's header that stay within the app."""
    found = re.findall(r' (?:href|src)="([^"]+)"', page.partition("</header>")[2])
    return [html.unescape(each) for each in found if not each.startswith("https://")]


def test_every_link_leads_to_a_page_and_its_anchor(browser: FlaskClient) -> None:
    """That holds below a proxy's prefix too."""

    @cache
    def get(path: str) -> str:
        assert path.startswith("/school/"), path
        with browser.get(path.removeprefix("/school"), headers={"X-Forwarded-Prefix": "/school"}) as response:
            assert response.status_code == 200, path
            return response.data.decode(errors="replace")

    for path in (f"/school{each}" for each in PATHS):
        ids = re.findall(r' id="([^"]+)"', get(path))
        assert len(ids) == len(set(ids)), path
        for link in (urlsplit(urljoin(path, each)) for each in targets(get(path))):
            page = get(link.path)
            # In the playground, a fragment can also start a story.
            is_there = any(f' {name}="{link.fragment}"' in page for name in ("id", "data-recipe"))
            assert not link.fragment or is_there, (path, link.geturl())


def test_pages_have_only_the_html_that_the_policy_allows() -> None:
    """A `<name>` outside backticks would vanish, and a table's alignment would be an inline style."""
    allowed = re.compile(r"<!-- [\w :-]+ -->\s*|</?sup>|<br>")
    for page in map(manual_pages.read, manual_pages.names()):
        tokens = [each for block in page.tokens for each in (block, *(block.children or ()))]
        assert [t.content for t in tokens if "html" in t.type and not allowed.fullmatch(t.content)] == []
        assert [token for token in tokens if "style" in token.attrs] == []


def test_a_link_to_a_lesson_has_its_title() -> None:
    links = re.findall(
        r'<a href="lessons/([\w-]+)">(.*?)</a>', manual_pages.html(manual_pages.read("teaching"), str)
    )
    lessons = ours().library.of_kind("lesson")
    assert {(name, html.unescape(title)) for name, title in links} == {
        (name, lesson.title) for name, lesson in lessons.items()
    }


def test_pages_and_headings_are_data(docs: Path) -> None:
    (docs / "sample.md").write_text("# Title\n\n### `run FILE`\n\nOne *two*.\n\n- `--flag`: three\n", "utf-8")
    page = manual_pages.read("sample")
    assert page.title == "Title"
    assert page.sections[1] == (3, "run FILE", "run-file", "One two. --flag: three")


def test_a_former_page_shows_its_successor(browser: FlaskClient) -> None:
    assert "Give a lecture</h1>" in browser.get("/manual/phones").text
    built = Pages(ours(), {}, "manual/phones".__eq__).files()["manual/phones.html"]
    assert b'data-former="a-vote" href="../manual/presenting.html#votes-by-phone"' in built


def test_a_saved_link_to_a_source_file_leads_into_its_tier(browser: FlaskClient) -> None:
    moved = browser.get("/manual/source/server/cluster/log")
    assert moved.location == "/manual/source/server/simulator/cluster/log"


def test_a_link_to_a_source_file_shows_that_file(browser: FlaskClient) -> None:
    files = re.findall(r"\]\(\.\./(.+?)\)", (ROOT / "docs/architecture.md").read_text("utf-8"))
    links = [each for each in targets(browser.get("/manual/architecture").text) if "/source/" in each]
    assert {Path(file).suffix for file in files} == {".py", ".js"}
    for file, link in set(zip(files, links, strict=True)):
        (shown,) = re.findall(r"<pre[^>]*><code>([^<]*)</code>", browser.get(link).text)
        assert html.unescape(shown) == (ROOT / file).read_text("utf-8"), file


@pytest.mark.parametrize(
    "name",
    ["server/paths", "server/simulator/cluster", "server/simulator/cluster/../paths", "pyproject.toml"],
)
def test_only_linked_source_files_are_served(browser: FlaskClient, name: str) -> None:
    assert browser.get(f"/manual/source/{name}").status_code == 404


@pytest.mark.parametrize("name", ["nowhere", "README", "install.md", "..%2FREADME", "pictures/nowhere.png"])
def test_an_unknown_page_is_not_found(browser: FlaskClient, name: str) -> None:
    assert browser.get(f"/manual/{name}").status_code == 404


def test_a_site_has_every_page_picture_and_source_file() -> None:
    files = Pages(ours(), {}, lambda path: path.startswith("manual")).files()
    for name in (f"{path[1:]}.html" for path in PATHS):
        linked = {urlsplit(urljoin(name, each)).path for each in targets(files[name].decode())}
        assert {each for each in linked if each.startswith("manual")} <= set(files), name
