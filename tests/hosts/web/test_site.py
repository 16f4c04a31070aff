"""The subcommand `build`: where it writes, and how it names files. `tests/browser/` uses the site itself."""

from __future__ import annotations

import errno
import json
from pathlib import Path

import pytest

from server.__main__ import main
from server.hosts.web.site import engine_files, folder, licences
from server.hosts.web.site.addresses import PREFIX, Address, relative
from server.hosts.web.site.folder import BuildFailed

FIRST = {"index.html": b"first", "static/v-1/page.js": b"1", "lessons/lag.html": b"lag"}
SECOND = {"index.html": b"second", "static/v-2/page.js": b"2"}


def contents(target: Path) -> dict[str, bytes]:
    files = [path for path in target.rglob("*") if path.is_file() and path.name != folder.LIST]
    return {path.relative_to(target).as_posix(): path.read_bytes() for path in files}


def test_a_second_build_replaces_its_own_files_and_keeps_all_others(tmp_path: Path) -> None:
    folder.replace(tmp_path / "new/site", FIRST)
    own = {"CNAME": b"example.org", "lessons/notes.txt": b"mine"}
    for name, content in own.items():
        (tmp_path / "new/site" / name).write_bytes(content)
    folder.replace(tmp_path / "new/site", SECOND)
    assert contents(tmp_path / "new/site") == SECOND | own
    assert not (tmp_path / "new/site/static/v-1").exists()


@pytest.mark.parametrize("listed", [None, "", "[]", '{"files": 3}', '{"files": ["../outside"]}'])
def test_a_folder_that_build_did_not_make_is_left_alone(
    tmp_path: Path, listed: str | None, capsys: pytest.CaptureFixture[str]
) -> None:
    (tmp_path / "index.html").write_text("mine")
    if listed is not None:
        (tmp_path / folder.LIST).write_text(listed)
    assert main(["build", str(tmp_path)]) == 2
    assert "has files that build didn't make" in capsys.readouterr().err
    assert main(["build", str(tmp_path / "index.html")]) == 2
    assert "is a file" in capsys.readouterr().err
    assert contents(tmp_path) == {"index.html": b"mine"}


@pytest.mark.parametrize("name", ["play.html", "play.html/inside"])
def test_somebody_elses_file_is_not_overwritten(tmp_path: Path, name: str) -> None:
    folder.replace(tmp_path, FIRST)
    (tmp_path / "play.html").write_text("mine")
    with pytest.raises(BuildFailed, match="in the way"):
        folder.replace(tmp_path, {**SECOND, name: b"ours"})
    assert contents(tmp_path) == FIRST | {"play.html": b"mine"}


def test_a_full_disk_leaves_the_old_site_whole(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    folder.replace(tmp_path, FIRST)
    write = Path.write_bytes

    def fill(path: Path, content: bytes) -> int:
        if content == b"2":
            raise OSError(errno.ENOSPC, "No space left on device")
        return write(path, content)

    with monkeypatch.context() as patch:
        patch.setattr(Path, "write_bytes", fill)
        with pytest.raises(BuildFailed, match="No space left"):
            folder.replace(tmp_path, SECOND)
    assert contents(tmp_path) == FIRST
    folder.replace(tmp_path, SECOND)
    assert contents(tmp_path) == SECOND


def test_links_lead_to_files_from_any_depth() -> None:
    page = Address("lessons/lag/print").having("language", "de").having("answers")
    assert page.file == "lessons/lag/print.answers.de.html"
    links = {
        f"{PREFIX}/": "../../index.html",
        f"{PREFIX}/play#switches": "../../play.html#switches",
        f"{PREFIX}/static/v-1/css/core/page.css": "../../static/v-1/css/core/page.css",
        "/systems?present": "../../systems.html?present",
        "/embed/lag/bet?theme=dark": "../../embed/lag.html?step=bet&amp;theme=dark",
        "//example.org/play": "//example.org/play",
        "?step=bet": "?step=bet",
    }
    assert {link: relative(f'href="{link}"', page.root)[6:-1] for link in links} == links


def test_every_fetched_package_is_pinned_and_names_no_host() -> None:
    packages = json.loads((engine_files.PINNED / "package-lock.json").read_bytes())["packages"]
    del packages[""]
    assert all("integrity" in each and "resolved" not in each for each in packages.values())


def test_the_licences_describe_the_pinned_pyodide() -> None:
    pinned = json.loads((engine_files.PINNED / "package.json").read_bytes())["dependencies"]
    assert pinned["pyodide"] == licences.CHECKED_PYODIDE
