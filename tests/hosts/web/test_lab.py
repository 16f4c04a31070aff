"""The lab's routes: what they serve, and under which policies."""

from __future__ import annotations

import gzip
import io
import json
import re
from zipfile import ZipFile

import pytest
from flask.testing import FlaskClient

from server.hosts.web.app import create_app, open_rooms
from server.hosts.web.site.engine_files import PINNED
from server.hosts.web.stores.store import Store
from server.teaching.lessons.library import Library
from server.teaching.rooms.catalogue import Catalogue
from server.teaching.rooms.progress import CODE_CHARACTERS_MAX
from tests.support.serving import ROOT


@pytest.fixture(scope="module")
def browser() -> FlaskClient:
    catalogue = Catalogue(Library([]))
    return create_app(open_rooms(Store(None), catalogue), catalogue).test_client()


def given(browser: FlaskClient, path: str) -> dict:
    (found,) = re.findall("data-lab='(.*?)'", browser.get(path).text)
    return json.loads(found)


def test_a_stage_has_its_name_and_its_number(browser: FlaskClient) -> None:
    assert [given(browser, path)["stage"] for path in ("/lab", "/lab/fence", "/lab/5")] == [None, 5, 5]
    assert [browser.get(f"/lab/{name}").status_code for name in ("7", "program-0.zip.bin")] == [404, 404]


def test_the_page_lists_all_of_python_and_browsers_may_keep_it(browser: FlaskClient) -> None:
    files = {name: browser.get(f"/{path}") for name, (path, _) in given(browser, "/lab")["files"].items()}
    assert sorted(name for name, response in files.items() if response.cache_control.immutable) == [
        "lock.json", "program.zip", "pyodide.asm.js", "pyodide.js", "pyodide.wasm", "stdlib.zip", "worker.js",
    ]  # fmt: skip
    names = ZipFile(io.BytesIO(gzip.decompress(files["program.zip"].data))).namelist()
    assert {
        "server/teaching/lab/worker.py",
        "server/teaching/lab/stages/1-copy.toml",
        "licenses/PyYAML/LICENSE",
    } <= set(names)
    for name in ("python/LICENSES.txt", "codemirror.LICENSES.txt"):
        assert "Copyright" in browser.get(f"/static/vendor/lab/{name}").text


def test_the_sandbox_may_load_from_no_host(browser: FlaskClient) -> None:
    response = browser.get("/lab/sandbox.html")
    own, _, rest = response.headers["Content-Security-Policy"].partition("; sandbox ")
    assert rest == "allow-scripts; frame-ancestors 'self'"
    assert f'content="{own}"' in response.text  # A host of plain files sends no header.
    sources = {source for part in own.split(";") for source in part.split()[1:] if "sha256" not in source}
    assert own.startswith("default-src 'none'")
    assert sources == {"'none'", "data:", "'wasm-unsafe-eval'"}


def test_no_other_page_loads_the_lab_or_may_have_a_frame(browser: FlaskClient) -> None:
    lab, play = browser.get("/lab"), browser.get("/play")
    for response in (lab, play):
        assert ("codemirror" in response.text) == (response is lab)
        assert ("frame-src" in response.headers["Content-Security-Policy"]) == (response is lab)


def test_figures_that_stand_twice_agree() -> None:
    ours, sites = (json.loads((folder / "package.json").read_bytes()) for folder in (ROOT / ".build", PINNED))
    assert sites["dependencies"].items() <= ours["dependencies"].items()
    script = (ROOT / "static/js/learner/progress-format.js").read_text("utf-8")
    assert f"CODE_CHARACTERS_MAX = {CODE_CHARACTERS_MAX:_};" in script
