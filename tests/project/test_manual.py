"""The README and docs/ are true: their references are current, their examples run, and their links lead on.

After a change to the code, `--rewrite` updates the references."""

from __future__ import annotations

import doctest
import os
import pkgutil
import re
import shlex
import subprocess
import sys
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import NamedTuple

import pytest
from markdown_it import MarkdownIt
from markdown_it.token import Token
from PIL import Image, ImageSequence

from server.__main__ import main, parser
from server.hosts.web import manual_pages
from server.observers.language import parse
from tests import bench
from tests.picture import PICTURE, PICTURE_BYTES_MAX, STILL_BYTES_MAX, STILLS
from tests.support import reference
from tests.support.serving import ROOT

README = ROOT / "README.md"
PAGES = [README, *sorted((ROOT / "docs").glob("*.md"))]
START = "follow-the-leader"
each_page = pytest.mark.parametrize("page", PAGES, ids=lambda page: page.relative_to(ROOT).as_posix())


@cache
def tokens(page: Path) -> list[Token]:
    """Return a page's blocks, each followed by its inline parts."""
    blocks = MarkdownIt().enable("table").parse(page.read_text("utf-8"))
    return [token for block in blocks for token in (block, *(block.children or ()))]


def spans(page: Path) -> list[str]:
    """Return what a page has between backticks."""
    return [token.content for token in tokens(page) if token.type == "code_inline"]


# --- references ----------------------------------------------------------------------------------


@each_page
def test_generated_parts_are_current(page: Path, request: pytest.FixtureRequest) -> None:
    text = page.read_text("utf-8")
    current = reference.regenerated(text)
    if current != text and request.config.getoption("--rewrite"):
        page.write_text(text := current, "utf-8")
    assert text == current, "Update it with: python3 -m tests tests/project/test_manual.py --rewrite"


def test_every_generated_part_is_on_one_page() -> None:
    used = [found[2] for page in PAGES for found in reference.GENERATED.finditer(page.read_text("utf-8"))]
    assert sorted(used) == sorted(reference.PARTS)


SECONDS = {"s": 1, "seconds": 1, "minutes": 60, "hours": 3600, "days": 86_400}
UNITS = {"": 1, "KiB": 1024, "MiB": 1024**2, **SECONDS}


def test_limits_are_those_of_the_code() -> None:
    """Each row of a table of limits has the value of the name beside it, which is where the row says."""
    page = "".join((ROOT / "docs" / name).read_text("utf-8") for name in ("limits.md", "database.md"))
    tables = re.findall(r"\| in the code \|\n.*\n((?:\|.*\n)+)", page)
    rows = [line.split(" | ") for table in tables for line in table.splitlines()]
    assert len(rows) > 20
    for *_, stated, name in rows:
        name = name.strip("` |")
        amount, _, unit = stated.replace(",", "").partition(" ")
        if name.startswith("static/"):
            script, _, constant = name.partition("#")
            (digits,) = re.findall(rf"const {constant} = ([\d_]+);", (ROOT / script).read_text("utf-8"))
            assert int(amount) == int(digits), name
            continue
        owner, _, attribute = f"server.{name}".rpartition(".")
        module = ROOT.joinpath(*filter(str.islower, owner.split(".")))
        assert module.is_dir() or module.with_suffix(".py").is_file(), f"{name} has moved."
        found = pkgutil.resolve_name(owner)
        value = getattr(found() if isinstance(found, type) else found, attribute)
        scale = 1e-6 if "_us" in attribute.lower() else SECONDS["days"] if "DAYS" in attribute else 1
        assert int(amount) * UNITS[unit] == pytest.approx(value * scale, rel=1e-12), name


def test_every_figure_has_a_part_of_the_benchmark_and_a_method() -> None:
    methods = (ROOT / "docs/performance.md").read_text("utf-8").partition("## Method and peers")[2]
    for row in reference.benchmark_rows():
        assert row["part"].strip("`") in bench.PARTS
        assert row["part"] in methods


@each_page
def test_every_column_has_a_heading(page: Path) -> None:
    headings = re.findall(r"^(\|.*)\n\|-", page.read_text("utf-8"), re.MULTILINE)
    assert [row for row in headings if re.search(r"\| *\|", row)] == []


# --- links and names -----------------------------------------------------------------------------


def anchors(page: Path) -> set[str]:
    """Return the anchors that GitHub gives a page's headings."""
    found = tokens(page)
    titles = [found[at + 1].content for at, token in enumerate(found) if token.type == "heading_open"]
    return {re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-") for title in titles}


def links(page: Path) -> list[tuple[Path, str]]:
    """Return the file and the anchor of each link and image that stays within the repository."""
    targets = [str(token.attrs.get("href") or token.attrs.get("src") or "") for token in tokens(page)]
    parts = [target.partition("#") for target in targets if target and "://" not in target]
    return [((page.parent / (name or page.name)).resolve(), anchor) for name, _, anchor in parts]


@each_page
def test_links_lead_to_files_and_headings(page: Path) -> None:
    assert [
        f"{target.name}#{anchor}"
        for target, anchor in links(page)
        if not target.exists() or (anchor and anchor not in anchors(target))
    ] == []


def test_the_contents_list_every_page() -> None:
    contents = ROOT / "docs/README.md"
    assert {README, contents, *(target for target, _ in links(contents))} == set(PAGES)


def test_redirects_lead_from_what_is_gone_to_what_exists() -> None:
    present = {f"{page.stem}#{each}" for page in PAGES for each in {"", *anchors(page)}}
    for name, moved in manual_pages.redirects().items():
        assert f"{name}#" in present or "" in moved, name
        for anchor, target in moved.items():
            assert f"{name}#{anchor}" not in present
            assert target in present or f"{target}#" in present


def test_earlier_addresses_still_work() -> None:
    lines = Path(__file__).with_name("manual_anchors.txt").read_text("utf-8").splitlines()[1:]
    rows = [line.split() for line in lines]
    assert len(rows) > 30
    for name, *old in rows:
        moved = manual_pages.redirects().get(Path(name).stem, {})
        if "" not in moved:
            assert set(old) <= {*anchors(ROOT / name), *moved}, name


def test_the_contents_give_each_page_its_own_title() -> None:
    listed = [each.title for part in manual_pages.contents().values() for each in part]
    assert listed == [page.title for page in manual_pages.pages()]


@cache
def tracked() -> list[str]:
    """Return the repository's files, each with a slash in front."""
    command = ["git", "ls-files", "--cached", "--others", "--exclude-standard"]
    listed = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True).stdout
    return [f"/{name}" for name in listed.splitlines() if (ROOT / name).exists()]


OUR_PATH = re.compile(
    r"(?<![\w./<>-])"
    r"(?:(?:server|static|templates|lessons|tests|docs)/[\w./-]*|[\w./-]+\.(?:py|js|css|toml))"
    r"(?![\w./<>-])"
)
"""Matches a path below one of our folders, or the end of a source file's path."""
NOT_TRACKED = {"static/vendor", "server/docs", "server.py", "./name.js"}
"""Made by the build, or the reader's own."""


@each_page
def test_named_files_exist(page: Path) -> None:
    text = "\n".join(span for span in spans(page) if not span.startswith("/"))
    names = {name.rstrip("/") for name in OUR_PATH.findall(text)} - NOT_TRACKED
    assert [name for name in sorted(names) if not any(f"/{name}/" in f"{path}/" for path in tracked())] == []


def test_pages_that_the_code_names_exist() -> None:
    sources = [ROOT / path[1:] for path in tracked() if path.endswith((".py", ".html", ".js", ".toml"))]
    named = {name for path in sources for name in re.findall(r"docs/[\w-]+\.md", path.read_text("utf-8"))}
    assert named
    assert [name for name in named if not (ROOT / name).is_file()] == []


# --- examples ------------------------------------------------------------------------------------


@each_page
def test_command_lines_have_real_subcommands_and_flags(page: Path) -> None:
    """This covers those that can't run in a test, such as `serve` and `fidelity`."""
    blocks = [token.content for token in tokens(page) if token.type == "fence"]
    for line in re.findall(rf"(?m)(?:^|\$ |bin/){START} ([a-z-].*)", "\n".join([*spans(page), *blocks])):
        parser().parse_args(shlex.split(line, comments=True))


def test_commands_in_examples_parse() -> None:
    """A block marked `text commands` has one command a line."""
    blocks = [token.content for page in PAGES for token in tokens(page) if token.info == "text commands"]
    assert [parse(line) for block in blocks for line in block.splitlines()]


class Example(NamedTuple):
    """A command, the output that the page shows, and the files that the page has shown before it."""

    line: str
    output: str
    files: dict[str, str]


def examples(page: Path) -> Iterator[Example]:
    """Yield the commands of a page's `console` blocks.

    A block is a file if the sentence before it ends with the file's name in backticks and a colon."""
    files: dict[str, str] = {}
    before = ""
    for token in tokens(page):
        if token.type == "fence" and token.info == "console":
            for line, output in re.findall(r"^\$ (.*)\n((?:(?!\$ ).*\n)*)", token.content, re.MULTILINE):
                yield Example(line, output, dict(files))
        elif token.type == "fence" and (named := re.search(r"`([\w./-]+)`:$", before)):
            files[named[1]] = token.content
        if token.type in ("inline", "fence"):
            before = token.content


@pytest.mark.slow
@pytest.mark.parametrize("page", [page for page in PAGES if any(examples(page))], ids=lambda page: page.stem)
def test_examples_print_what_the_page_shows(page: Path, tmp_path: Path) -> None:
    """`…` stands for any text. A command exits with 0, unless its comment says `exits with N`."""
    for line, output, files in examples(page):
        for name, text in files.items():
            (tmp_path / name).parent.mkdir(exist_ok=True)
            (tmp_path / name).write_text(text, "utf-8")
        assert line.startswith(START)
        done = subprocess.run(
            [sys.executable, "-m", "server", *shlex.split(line, comments=True)[1:]],
            cwd=tmp_path,
            env={**os.environ, "PYTHONPATH": str(ROOT), "PYTHONUTF8": "1"},
            capture_output=True,
            encoding="utf-8",
            timeout=120,
        )
        status = re.search(r"# exits with (\d)$", line)
        assert done.returncode == (int(status[1]) if status else 0), done.stdout + done.stderr
        wanted = output.replace("…", doctest.ELLIPSIS_MARKER)
        flags = doctest.ELLIPSIS | doctest.NORMALIZE_WHITESPACE
        assert doctest.OutputChecker().check_output(wanted, done.stdout, flags), f"{line}\n{done.stdout}"
    assert [
        name for name in files if not any(Path(name).parts[0] in each.line for each in examples(page))
    ] == []


@pytest.mark.slow
def test_the_tutorials_mistake_is_caught_as_shown(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    page = ROOT / "docs/first-lesson.md"
    blocks = {token.info: token.content for token in tokens(page) if token.type == "fence"}
    lesson = tmp_path / "30-cut-off.md"
    lesson.write_text(blocks["markdown"].replace("replication: async", "replication: sync"), "utf-8")
    assert main(["lessons", "check", str(lesson)]) == 1
    assert doctest.OutputChecker().check_output(
        blocks["text"].replace("…", doctest.ELLIPSIS_MARKER), capsys.readouterr().out, doctest.ELLIPSIS
    )


# --- the pictures --------------------------------------------------------------------------------


def test_the_tutorials_pictures_are_small_and_described() -> None:
    images = [token for page in PAGES if page != README for token in tokens(page) if token.type == "image"]
    assert {ROOT / "docs" / str(image.attrs["src"]) for image in images} == set(STILLS.iterdir())
    assert [image.attrs["src"] for image in images if not image.content] == []
    assert [path.name for path in STILLS.iterdir() if path.stat().st_size > STILL_BYTES_MAX] == []


def test_the_readme_has_a_small_moving_picture() -> None:
    image = next(token for token in tokens(README) if token.type == "image")
    assert ROOT / str(image.attrs["src"]) == PICTURE
    assert image.content, "The picture needs an alt text."
    assert PICTURE.stat().st_size < PICTURE_BYTES_MAX
    with Image.open(PICTURE) as picture:
        assert picture.info["loop"] == 0
        assert 12_000 < sum(frame.info["duration"] for frame in ImageSequence.Iterator(picture)) < 25_000
