"""An npm registry that can't be reached is reported at once. Each one here is a loopback port."""

import shutil
import socket
from collections.abc import Iterator
from pathlib import Path

import pytest

from server.hosts.web.site import engine_files, npm_packages


@pytest.fixture
def registry(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[socket.socket]:
    """Return the socket of a port that refuses connections until it listens."""
    shutil.copytree(engine_files.PINNED, tmp_path, dirs_exist_ok=True)
    with socket.socket() as port:
        port.bind(("127.0.0.1", 0))
        settings = {
            "registry": f"http://127.0.0.1:{port.getsockname()[1]}/",
            "cache": str(tmp_path / "cache"),
            "noproxy": "127.0.0.1",
        }
        for name, value in settings.items():
            monkeypatch.delenv(f"NPM_CONFIG_{name.upper()}", raising=False)
            monkeypatch.setenv(f"npm_config_{name}", value)
        yield port


@pytest.mark.slow
def test_a_closed_port_is_named(
    registry: socket.socket, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv(npm_packages.WAIT_SETTING, "300000")  # A busy machine mustn't change the answer.
    errors = npm_packages.install(tmp_path)
    assert "ECONNREFUSED" in errors
    assert "/-/ping" in errors


@pytest.mark.slow
def test_a_silent_port_is_given_up_on(
    registry: socket.socket, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv(npm_packages.WAIT_SETTING, raising=False)
    monkeypatch.setattr(npm_packages, "PING_SECONDS", 2)
    registry.listen()
    assert "didn't answer in 2 s" in npm_packages.install(tmp_path)
