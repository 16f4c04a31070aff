"""The test command itself."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests import __main__ as runner


def test_a_failing_phase_does_not_hide_the_next(
    monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]
) -> None:
    """Every phase runs and is reported, and the first failure decides the exit code."""
    monkeypatch.setattr(runner, "PYTHON", Path(sys.executable))
    assert runner.run_phases({"first": ["no_such_module"], "second": ["platform"]}, os.environ) == 1
    report = capfd.readouterr().out.splitlines()[-2:]
    assert [line.partition(" in ")[0] for line in report] == ["first: FAILED", "second: passed"]


def test_only_the_night_installs_other_browsers_and_the_screen_reader() -> None:
    for arguments in ([], ["bench"], ["-x"]):
        assert runner.wanted_packages(arguments) == runner.SERVERS
    assert {"orca", "firefox-esr", "webkit2gtk-driver", *runner.SERVERS} <= set(
        runner.wanted_packages(["night"])
    )


@pytest.mark.parametrize("words", [["tests/cluster/test_roles.py"], ["-x", "tests/cluster/test_roles.py::a"]])
def test_one_file_installs_no_server_and_keeps_the_environment(words, monkeypatch, tmp_path):
    """The machine is a bare Debian, and `.venv` is the one that the README's first command made."""
    calls = []

    def run(command, **options):
        calls.append(" ".join(command[1:]))
        return subprocess.CompletedProcess(command, int("-c" in command))

    for name in ("python", "my-package"):
        (tmp_path / name).touch()
    monkeypatch.setattr(runner, "VENV", tmp_path)
    monkeypatch.setattr(runner, "PYTHON", tmp_path / "python")
    monkeypatch.setattr(runner, "NO_SERVICES", tmp_path / "policy")
    monkeypatch.setattr(runner, "can_use_apt", lambda: True)
    monkeypatch.setattr(runner, "missing_packages", list)
    monkeypatch.setattr(runner, "installed_browser", lambda: None)
    monkeypatch.delenv(runner.CHROMIUM, raising=False)
    monkeypatch.setattr(subprocess, "run", run)
    monkeypatch.setattr(sys, "argv", ["tests", *words])
    assert runner.main() == 0
    assert calls == [
        "-m ensurepip",
        "-m pip install --quiet --editable .[test]",
        ".build/hook.py",
        f"-m pytest {' '.join(words)}",
    ]
    assert (tmp_path / "my-package").exists()


NAMED_PYTHONS = re.findall(
    r"needs Python (\S+) to (3\.\d+)", (runner.ROOT / "docs/install.md").read_text("utf-8")
)


@pytest.mark.night
@pytest.mark.parametrize("version", NAMED_PYTHONS[0])
def test_the_fast_tests_pass_on_the_oldest_and_newest_python(version, tmp_path):
    """They run on a clone of the last commit, with that Python from the path or from conda-forge."""
    if sys.version.startswith(f"{version}."):
        pytest.skip(f"The night itself runs on Python {version}.")
    python = shutil.which(f"python{version}")
    if python is None:
        if shutil.which("micromamba") is None:
            pytest.skip(f"It needs Python {version}, or micromamba to fetch it.")
        python = tmp_path / "python/bin/python"
        fetch = ["micromamba", "create", "-yq", "-p", tmp_path / "python", "-c", "conda-forge"]
        subprocess.run([*fetch, f"python={version}"], check=True)
    subprocess.run(["git", "clone", "--quiet", runner.ROOT, tmp_path / "clone"], check=True)
    assert (
        subprocess.run([python, "-m", "tests", "fast"], cwd=tmp_path / "clone", check=False).returncode == 0
    )
