"""A learner's code can't reach the network, cookies or storage, from a server or from plain files."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from server.hosts.web.site.command import site_files
from tests.support.browser.lab import PROBE, LabPage, probe_results
from tests.support.browser.pacing import new_context
from tests.support.browser.site import FileHost, hosted
from tests.support.lab_solutions import ORDINARY_PYTHON
from tests.support.serving import Server

POST_CODE = """(url) => new Promise((done) => {
  const frame = Object.assign(document.createElement('iframe'), { src: url });
  frame.onload = () => {
    frame.contentWindow.Worker = function () { done('started'); };
    frame.contentWindow.addEventListener('message', () => done('refused'));
    frame.contentWindow.postMessage('', '*');
  };
  document.body.append(frame);
})"""


@pytest.fixture
def unwatched(chromium: Browser) -> Iterator[Page]:
    """Return a page whose console may complain: the browser reports each thing that it blocks."""
    with new_context(chromium, viewport={"width": 1280, "height": 800}) as context:
        yield context.new_page()


def check_sandbox(lab: LabPage, host: FileHost) -> None:
    lab.page.evaluate("document.cookie = 'secret=1'; localStorage.secret = 1")
    results = probe_results(lambda source: lab.break_it(source).inner_text(), PROBE.format(url=host.url))
    assert results == "all refused"
    assert [path for path in host.sent + host.missed if "probe" in path] == []


def test_on_a_server(unwatched: Page, server: Server, tmp_path: Path) -> None:
    sent: list[str] = []
    unwatched.on("request", lambda request: sent.append(f"{request.url} {request.post_data}"))
    with hosted({"index.html": b""}, tmp_path) as host:
        check_sandbox(LabPage(unwatched).open(f"{server.url}lab"), host)
    assert [each for each in [*sent, unwatched.url] if each.startswith("http") and "Replica" in each] == []


def test_from_plain_files(unwatched: Page, tmp_path: Path) -> None:
    """The lab uses the engine's Python, and its links still lead somewhere after the address has changed."""
    files = site_files([], wanted=lambda path: path.startswith("lab") or path in ("manual", "glossary"))
    assert len([name for name in files if "pyodide.wasm" in name]) == 1
    with hosted(files, tmp_path) as host:
        lab = LabPage(unwatched).open(host.address("/lab"))
        check_sandbox(lab, host)
        lab.break_it(ORDINARY_PYTHON).get_by_role("button", name="Next: Wait").click()
        unwatched.reload()
        expect(unwatched).to_have_url(host.address("/lab/wait"))
        expect(lab.wait()).to_contain_text("OK")
        assert unwatched.evaluate(POST_CODE, f"{host.url}lab/sandbox.html") == "refused"
        unwatched.get_by_role("navigation", name="Learn").get_by_role("link", name="Glossary").click()
        expect(unwatched).to_have_url(host.address("/glossary"))
        assert [path for path in host.missed if "favicon" not in path] == []
