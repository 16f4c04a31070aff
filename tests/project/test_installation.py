"""Hints fit the way the program was installed and started, and its output is sound on any console."""

from __future__ import annotations

import csv
import io
import json
import os
import re
import subprocess
import sys
from pathlib import Path

import platformdirs
import pytest
from platformdirs.macos import MacOS
from platformdirs.unix import Unix
from platformdirs.windows import Windows

import server
from server import paths
from server.__main__ import main
from server.simulator.files import console
from tests.support.serving import ROOT

MODULE = str(ROOT / "server" / "__main__.py")
GIT = "git+https://example.org/private.git@v2"
WITH_REAL = f"'follow-the-leader[real] @ {GIT}'"
LIBRARIES = "'psutil<8,>=6' 'psycopg[binary]<4'"
METADATA = """Name: follow-the-leader
Requires-Dist: flask<4
Requires-Dist: psutil<8,>=6; extra == 'real'
Requires-Dist: psycopg[binary]<4; extra == 'real'
Requires-Dist: simpy<5; extra == 'bench'
"""
TEXT = "Zoë → 東京 🙂"


def start(monkeypatch: pytest.MonkeyPatch, program: str, *typed: str) -> None:
    """Pretend that the subcommand `real` was started with these words."""
    monkeypatch.setattr(sys, "argv", [program, "real"])
    monkeypatch.setattr(sys, "orig_argv", [*typed, "real"])


@pytest.mark.parametrize(
    ("typed", "public"),
    [
        ("python3 -m server", "python3 -m server"),
        (".venv/bin/python -m server", ".venv/bin/python -m server"),
        ("/srv/private/.venv/bin/python -P -m server", "python -P -m server"),
        (".venv/bin/follow-the-leader", ".venv/bin/follow-the-leader"),
        ("/srv/private/bin/follow-the-leader", "follow-the-leader"),
    ],
)
def test_hints_repeat_what_was_typed(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, typed: str, public: str
) -> None:
    """The terminal gets the command as it was typed, and visitors get it without private folders."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PATH", "")
    start(monkeypatch, MODULE if typed.endswith("server") else typed, *typed.split())
    assert (paths.command(), paths.command(is_public=True)) == (typed, public)


def test_hints_prefer_the_command_that_no_file_can_hide(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    (tmp_path / "follow-the-leader").touch(0o755)
    start(monkeypatch, MODULE, str(tmp_path / "python"), "-m", "server")
    assert paths.command() == str(tmp_path / "follow-the-leader")


def test_a_command_on_the_path_needs_no_folder(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    """The shell passes the full path of a command that it has looked up; hints use only the name."""
    (script := tmp_path / "my tools" / "follow-the-leader").parent.mkdir()
    script.touch(0o755)
    start(monkeypatch, str(script))
    assert paths.command() == f"'{script}'"
    monkeypatch.setenv("PATH", str(script.parent))
    assert paths.command() == "follow-the-leader"


@pytest.mark.parametrize(
    ("mark", "installer", "public", "line"),
    [
        (
            "archive-v0/1f/pyvenv.cfg",
            "uv",
            "uvx --from git+URL ",
            f"uvx --from {WITH_REAL} follow-the-leader real",
        ),
        (
            "pipx/1f/pipx_metadata.json",
            "pip",
            "pipx run --spec git+URL ",
            f"pipx run --spec {WITH_REAL} follow-the-leader real",
        ),
        ("venvs/app/pipx_metadata.json", "uv", "", f"pipx install --force {WITH_REAL}"),
        ("tools/app/uv-receipt.toml", "uv", "", f"uv tool install --force {WITH_REAL}"),
        ("app/env/pyvenv.cfg", "uv", "", f"uv pip install --python /srv/python {LIBRARIES}"),
        ("app/env/pyvenv.cfg", "pip", "", f"/srv/python -m pip install {LIBRARIES}"),
    ],
)
def test_each_installer_gets_its_own_line(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, mark: str, installer: str, public: str, line: str
) -> None:
    """An extra is installed with the tool and from the source that the package came with."""
    prefix = (tmp_path / mark).parent
    (record := prefix / "follow_the_leader-1.dist-info").mkdir(parents=True)
    (tmp_path / mark).touch()
    (record / "INSTALLER").write_text(f"{installer}\n", "utf-8")
    (record / "METADATA").write_text(METADATA, "utf-8")
    origin = {
        "url": "https://example.org/private.git",
        "vcs_info": {"vcs": "git", "requested_revision": "v2"},
    }
    (record / "direct_url.json").write_text(json.dumps(origin), "utf-8")
    monkeypatch.syspath_prepend(prefix)
    monkeypatch.setattr(paths, "_PACKAGE", prefix / "server")
    monkeypatch.setattr(sys, "prefix", str(prefix))
    monkeypatch.setattr(sys, "executable", "/srv/python")
    start(monkeypatch, str(prefix / "bin/follow-the-leader"))
    assert paths.install_line("real") == line
    assert paths.command(is_public=True) == f"{public}follow-the-leader"

    (record / "direct_url.json").unlink()  # Without a source, the bare name would be looked up in an index.
    assert paths.install_line("real") == line.replace(GIT, "git+URL")
    assert "--from follow" not in paths.command()
    assert "--spec follow" not in paths.command()


def test_no_page_of_the_manual_asks_an_index_for_this_package() -> None:
    """Anybody could register its name there."""
    by_name = re.compile(
        r"(install( -\S+)*|uvx( --from)?|pipx run( --spec)?) '?follow-the-leader(?!(\[\w+\])? @)"
    )
    pages = [ROOT / "README.md", *(ROOT / "docs").glob("*.md")]
    assert [page.name for page in pages if by_name.search(page.read_text("utf-8"))] == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("subcommand", "library", "extra"),
    [("real", "psutil", "[real]"), ("fidelity", "psutil", "[real]"), ("run", "yaml", "")],
)
def test_a_missing_library_gets_an_install_line(subcommand: str, library: str, extra: str) -> None:
    """A missing library gives one line that installs the checkout with the right extra."""
    program = (
        f"import sys; sys.modules[{library!r}] = None; from server.__main__ import main; sys.exit(main())"
    )
    done = python("-c", program, subcommand, "postgresql")
    (line,) = done.stderr.decode().splitlines()
    assert done.returncode == 2
    assert line.startswith(f"Couldn't find the Python library {library}. To get it, run: ")
    assert f"run: {sys.executable} -m pip install -e " in line or f"--python {sys.executable} -e " in line
    assert line.rstrip("'").endswith(f"{ROOT}{extra}")


@pytest.mark.parametrize("subcommand", ["real", "fidelity"])
def test_windows_is_told_to_use_wsl(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], subcommand: str
) -> None:
    """On Windows, real servers are refused before any process starts."""
    assert main([subcommand, "nothing"]) == 2  # Its modules are imported on the true platform.
    monkeypatch.setattr(sys, "platform", "win32")
    monkeypatch.setattr(subprocess, "Popen", None)
    assert main([subcommand, "postgresql"]) == 2
    assert capsys.readouterr().err.endswith("On Windows, use WSL.\n")


def python(*words: str | Path, encoding: str = "utf-8") -> subprocess.CompletedProcess[bytes]:
    """Run Python in the checkout, on a console with this encoding."""
    environment = {**os.environ, "PYTHONIOENCODING": encoding}
    return subprocess.run(
        [sys.executable, *words], cwd=ROOT, env=environment, capture_output=True, timeout=60
    )


def test_the_version_is_printed() -> None:
    """`--version` prints the package's version."""
    assert python("-m", "server", "--version").stdout.decode() == f"follow-the-leader {server.__version__}\n"


@pytest.mark.slow
def test_a_run_is_readable_on_a_windows_console(tmp_path: Path) -> None:
    """`--json` is ASCII and keeps every character. In cp1252, the text escapes what it can't show."""
    file = tmp_path / "scenario.yaml"
    file.write_text(f"title: {TEXT}\nscript: [expect leader == A]", "utf-8")
    for encoding in ("cp1252", "utf-8"):
        printed = python("-m", "server", "run", file, "--json", encoding=encoding).stdout
        assert json.loads(printed.decode("ascii"))["title"] == TEXT
    lines = python("-m", "server", "run", file, encoding="cp1252").stdout.decode("cp1252").splitlines()
    assert lines[0] == r"Zoë \u2192 \u6771\u4eac \U0001f642"
    assert r"  \u2713 leader == A" in lines


@pytest.mark.parametrize("encoding", ["utf-8", "ascii", "cp1252", "cp437", "shift_jis", "utf-16"])
def test_programs_always_get_utf8(monkeypatch: pytest.MonkeyPatch, encoding: str) -> None:
    """CSV comes back unchanged, whatever the console's encoding."""
    monkeypatch.setattr(sys, "stdout", stream := io.TextIOWrapper(io.BytesIO(), encoding))
    console.prepare(is_for_programs=True)
    print(f"1,{TEXT},\udc80", flush=True)  # The last is as in a file name that isn't valid UTF-8.
    assert list(csv.reader([stream.buffer.getvalue().decode()])) == [["1", TEXT, r"\udc80"]]


XDG = {"XDG_DATA_HOME": "/data", "XDG_CACHE_HOME": "/cache"}
ON_MACOS = ["/me/Library/Application Support/{}", "/me/Library/Caches/{}"]


@pytest.mark.parametrize(
    ("platform", "variables", "folders"),
    [
        (Unix, {}, ["/me/.local/share/{}", "/me/.cache/{}"]),
        (Unix, dict.fromkeys(XDG, ""), ["/me/.local/share/{}", "/me/.cache/{}"]),
        (Unix, XDG, ["/data/{}", "/cache/{}"]),
        (MacOS, {}, ON_MACOS),
        (MacOS, XDG, ON_MACOS),
        (Windows, XDG, ["/me/AppData/Local/{}", "/me/AppData/Local/{}/Cache"]),  # Windows ignores case.
    ],
)
def test_the_data_and_the_cache_stay_where_they_are(
    monkeypatch: pytest.MonkeyPatch, platform: type, variables: dict[str, str], folders: list[str]
) -> None:
    """If a new version of the library moved them, a server would start without its rooms."""
    monkeypatch.setattr(platformdirs, "PlatformDirs", platform)
    monkeypatch.setattr(os, "environ", {"HOME": "/me", "LOCALAPPDATA": "/me/AppData/Local", **variables})
    assert [paths.data_folder(), paths.cache_folder()] == [Path(each.format(paths.NAME)) for each in folders]


def test_the_data_folder_follows_a_changed_variable_on_windows(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "platform", "win32")
    monkeypatch.setenv("LOCALAPPDATA", "/portable")
    assert paths.data_folder() == Path("/portable", paths.NAME)
