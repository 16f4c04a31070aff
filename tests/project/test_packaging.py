"""The package as users install it: a wheel that includes its pages and runs from any folder."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
import tomllib
import zipfile
from pathlib import Path

import pytest
import requests

import server as package
from server import paths
from server.__main__ import main
from server.hosts.web import serve
from server.hosts.web.serve import INSTALL
from tests.support.serving import ROOT, Server, build_wheel
from tests.support.tabs import Tab, visit

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def wheel(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return build_wheel(tmp_path_factory.mktemp("wheel"))


def test_a_wheel_carries_everything_and_nothing_else(wheel: Path) -> None:
    """The wheel contains the pages, their libraries, lessons and manual, but no tests or build tools."""
    assert wheel.name.startswith(f"follow_the_leader-{package.__version__}-")
    names = zipfile.ZipFile(wheel).namelist()
    assert not [name for name in names if "/test_" in name]
    for wanted in (
        "server/__main__.py",
        "server/py.typed",
        "server/static/vendor/socket.io.esm.min.js",
        "server/static/vendor/socket.io.LICENSE.txt",
        "server/static/vendor/minisearch.js",
        "server/static/vendor/minisearch.LICENSE.txt",
        "server/static/vendor/pdf/worker.js",
        "server/static/vendor/pdf/fonts/FoxitSymbol.pfb",
        "server/static/vendor/pdf/LICENSES.txt",
        "server/static/vendor/lab/codemirror.js",
        "server/static/vendor/lab/python/pyodide.wasm.bin",
        "server/static/vendor/slides/pptxgenjs.js",
        "server/static/vendor/slides/pptxgenjs.LICENSES.txt",
        "server/static/vendor/slides/inter-400.ttf",
        "server/static/vendor/inter.woff2",
        "server/static/vendor/inter.LICENSE.txt",
        "server/static/vendor/jetbrains-mono.LICENSE.txt",
        "server/templates/play.html",
        "server/docs/authoring.md",
        "server/docs/redirects.txt",
        "server/docs/pictures/write-lost.png",
    ):
        assert wanted in names
    tops = {name.split("/")[0] for name in names if ".dist-info/" not in name}
    assert tops == {"server"}
    assert not [name for name in names if "node_modules" in name or "__pycache__" in name]
    here = {path.relative_to(ROOT).as_posix() for path in (ROOT / "lessons").rglob("*.*")}
    assert {f"server/{name}" for name in here} <= set(names)


def test_no_extra_of_a_wheel_asks_for_the_package_itself(wheel: Path) -> None:
    """The build resolves the extras that name others, so no installer looks our name up in an index."""
    with zipfile.ZipFile(wheel) as archive:
        about = archive.read(f"follow_the_leader-{package.__version__}.dist-info/METADATA").decode()
    needs = [line for line in about.splitlines() if line.startswith("Requires-Dist: ")]
    assert [line for line in needs if "follow" in line] == []
    assert any("psutil" in line and line.endswith("; extra == 'postgresql'") for line in needs)


@pytest.fixture(scope="module")
def site(wheel: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Install the wheel into a folder of its own, with its command in `bin/`."""
    folder = tmp_path_factory.mktemp("site")
    command = [sys.executable, "-m", "pip", "install", "--quiet", "--no-deps", "--no-compile"]
    subprocess.run([*command, "--target", str(folder), str(wheel)], check=True, timeout=120)
    return folder


@pytest.fixture
def elsewhere(tmp_path: Path) -> Path:
    """Return somebody's project folder, whose modules have the same names as our packages."""
    for name in ("server.py", "tests.py"):
        (tmp_path / name).write_text("raise SystemExit('This belongs to another project.')", "utf-8")
    return tmp_path


def installed(site: Path, folder: Path, *words: str) -> subprocess.CompletedProcess[str]:
    """Run the installed command in a folder."""
    return subprocess.run(
        [sys.executable, site / "bin/follow-the-leader", *words],
        env={**os.environ, "PYTHONPATH": str(site)},
        cwd=folder,
        capture_output=True,
        encoding="utf-8",
        timeout=120,
    )


def test_an_installed_wheel_serves_from_any_folder(site: Path, elsewhere: Path) -> None:
    """An installed wheel serves its own pages, also with `--dev`, and they name its command but no folder."""
    (site / "server/static/mark.txt").write_text("installed", "utf-8")
    program = str(site / "bin/follow-the-leader")
    with Server(env={"PYTHONPATH": str(site)}, cwd=elsewhere, program=[program], flags=["--dev"]) as server:
        assert requests.get(f"{server.url}static/mark.txt", timeout=10).text == "installed"
        assert requests.get(f"{server.url}static/vendor/socket.io.esm.min.js", timeout=10).status_code == 200
        script = re.search(r'src="/(static/[^"]+/built/home.js)"', requests.get(server.url, timeout=10).text)
        assert script is not None
        assert requests.get(server.url + script[1], timeout=10).status_code == 200
        assert "<pre>follow-the-leader serve --real" in requests.get(f"{server.url}real", timeout=10).text
        assert 'id="ways-to-install"' in requests.get(f"{server.url}manual/install", timeout=10).text
        for source in ("server/simulator/cluster/replica", "static/js/core/store"):
            assert requests.get(f"{server.url}manual/source/{source}", timeout=10).status_code == 200
        cookie = visit(server)
        with Tab(server, cookie) as tab:
            tab.event("keyframe")
            exported = requests.get(
                f"{server.url}export/scenario.yaml", headers={"Cookie": cookie}, timeout=10
            )
        assert "# follow-the-leader run THIS_FILE" in exported.text


def test_an_installed_wheel_sweeps_and_measures(site: Path, elsewhere: Path) -> None:
    """A sweep's workers and the benchmark import the installed package, not the folder's modules."""
    sweep = "vary: {nodes: [3, 5]}\nseeds: 1\nscript: [write x 1, wait 3s]"
    (elsewhere / "sweep.yaml").write_text(sweep, "utf-8")
    done = installed(site, elsewhere, "sweep", "sweep.yaml", "--csv")
    assert (done.stderr, len(done.stdout.splitlines())) == ("", 3)
    done = installed(site, elsewhere, "bench", "memory")
    assert "memory: 10,000 events" in done.stdout, done.stderr


@pytest.mark.job("pythons")
def test_the_lowest_versions_work(wheel: Path, elsewhere: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """With every library at its lowest allowed version, a tab connects and the server prints no warning."""
    wanted = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]["dependencies"]
    lowest = [re.sub(r">=([\d.]+).*", r"==\1", each) for each in wanted]
    assert all("==" in each for each in lowest)
    folder = str(elsewhere / "lowest")
    command = [sys.executable, "-m", "pip", "install", "--quiet", "--target", folder]
    subprocess.run([*command, wheel, *lowest], check=True, timeout=600)
    environment = {"PYTHONPATH": folder}  # With -S, Python finds libraries only there.
    monkeypatch.delenv("PYTEST_CURRENT_TEST")  # While it's set, eventlet doesn't warn about locks.
    with Server(env=environment, cwd=elsewhere, program=["-S", "-P", "-m", "server"]) as server:
        with Tab(server, visit(server), origin=server.url.rstrip("/")) as tab:
            assert tab.ask("press", {"commands": ["write x 1"]}) == {"ok": True}
            tab.until(lambda text: '"write.acknowledged"' in text)
        assert requests.get(f"{server.url}lessons/lost-after-ok", timeout=10).status_code == 200


def test_a_clone_that_is_not_installed_says_how(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """A clone that isn't installed refuses to serve and prints the install command from the README."""
    monkeypatch.setattr(paths, "folder", lambda name: tmp_path / name)
    monkeypatch.setattr(serve, "silence_eventlet", lambda: pytest.fail("it began to serve"))
    assert main(["serve", "--port", "0", "--data", ":memory:"]) == 2
    printed = capsys.readouterr()
    assert printed.out == ""
    assert printed.err.startswith(f"{tmp_path / 'static/vendor/socket.io.esm.min.js'} is missing. ")
    assert printed.err.endswith(f"{INSTALL}\n")
    assert INSTALL in (ROOT / "README.md").read_text(encoding="utf-8")


def test_an_installation_without_npm_s_registry_names_the_ways_out(tmp_path: Path) -> None:
    for name in ("server", ".build"):
        shutil.copytree(ROOT / name, tmp_path / name, ignore=shutil.ignore_patterns("node_modules", "*.pyc"))
    for name in ("pyproject.toml", "README.md"):
        shutil.copy(ROOT / name, tmp_path)
    offline = {**os.environ, "npm_config_offline": "true", "npm_config_cache": str(tmp_path / "cache")}
    command = [sys.executable, "-m", "pip", "wheel", "--no-deps", "--no-build-isolation", "."]
    done = subprocess.run(command, cwd=tmp_path, env=offline, capture_output=True, text=True, timeout=120)
    assert [each in done.stderr for each in ("ENOTCACHED", "npm_config_registry", "Traceback")] == [
        True,
        True,
        False,
    ]
