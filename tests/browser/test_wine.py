"""The wheel on a Windows Python under Wine. That Python comes from conda-forge, so this needs micromamba."""

from __future__ import annotations

import platform
import shutil
import signal
import subprocess
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Browser

from tests.support import crowd
from tests.support.browser import journeys
from tests.support.browser.hall import PHONE, Console, Phone
from tests.support.browser.pacing import new_context
from tests.support.browser.visitor import PATIENCE_MS, Visitor
from tests.support.serving import Server, build_wheel

pytestmark = [
    pytest.mark.job("wine"),
    pytest.mark.skipif(
        not (shutil.which("wine") and shutil.which("micromamba") and platform.machine() == "x86_64"),
        reason="It needs Wine and micromamba, on x86-64.",
    ),
]


def run(*command: str | Path, given: str = "", status: int = 0) -> str:
    done = subprocess.run(command, input=given, capture_output=True, errors="replace", timeout=900)
    assert done.returncode == status, done.stdout + done.stderr
    return done.stdout + done.stderr


@pytest.fixture
def windows(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """Return the folder of a Windows Python whose own pip has installed our wheel."""
    folder = tmp_path / "python"
    monkeypatch.setenv("WINEPREFIX", str(tmp_path / "wine"))
    monkeypatch.setenv("WINEDEBUG", "-all")
    monkeypatch.delenv("PYTHONDONTWRITEBYTECODE", raising=False)
    monkeypatch.chdir(tmp_path)
    run("micromamba", "create", "-yq", "-p", folder, "--platform=win-64", "-c", "conda-forge", "python=3.12")
    shutil.rmtree(folder / "lib")  # Windows can't tell it from Lib.
    (folder / "DLLs/_wmi.pyd").unlink()  # It calls a function that Wine 8 lacks. Python does without it.
    try:
        run("wine", "winecfg", "-v", "win10")
        run("wine", folder / "python.exe", "-m", "ensurepip")
        run("wine", folder / "python.exe", "-m", "pip", "install", "--no-compile", build_wheel(tmp_path).name)
        yield folder
    finally:
        subprocess.run(["wineserver", "-k"], check=False)  # This ends only the programs of our WINEPREFIX.


def test_a_class_on_windows(windows: Path, chromium: Browser, tmp_path: Path) -> None:
    """It's one test, so that only one worker has to install everything."""
    command = "wine", windows / "Scripts/follow-the-leader.exe"
    assert "lost is 0." in run(*command, "run", "-", given="script: [wait 1s, expect lost == 1]", status=1)
    with Server(None, cwd=tmp_path, python=["wine", str(windows / "python.exe")]) as server:
        assert "To use a free port" in run(*command, "--port", str(urlsplit(server.url).port), status=2)
        url = server.url.replace("127.0.0.1", "campus.test")
        with (
            new_context(chromium, base_url=url) as laptop,
            new_context(chromium, base_url=url, **PHONE) as phone,
        ):
            for device in (laptop, phone):
                device.set_default_timeout(PATIENCE_MS)
            with laptop.new_page() as page:
                journeys.test_the_presses_tell_the_story(Visitor(page).open("/"))
            Phone(phone, Console(laptop, "lessons/lost-after-ok?notes&step=bet").code).vote(1)
        # This Python's select() takes 2,048 sockets, where python.org's takes 512.
        assert crowd.vote_together(server, 300, 2_200) == [150, 150]
        server.end(signal.SIGINT)
