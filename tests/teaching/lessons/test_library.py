"""A lazy library reads only the files that are used, and ends up like one that reads everything at once."""

from __future__ import annotations

import subprocess
import sys
from importlib.util import find_spec
from operator import attrgetter, itemgetter
from pathlib import Path

import pytest

from server.teaching.lessons import documents
from server.teaching.lessons.carry_over import cached_digests, digests_of
from server.teaching.lessons.library import Library, watch
from server.teaching.lessons.outline import Outline
from server.teaching.rooms.catalogue import ours
from server.work import finish
from tests.support.serving import ROOT
from tests.support.small_lesson import INTERVIEW, SMALL, folder
from tests.support.web_client import browser_of


@pytest.fixture
def lazy(tmp_path: Path) -> Library:
    """Return a lazy library with a good lesson, a broken one, and a broken interview question."""
    folder(tmp_path, **{"02_other": SMALL})
    (tmp_path / "interview").mkdir()
    (tmp_path / "interview/01-why.md").write_text("Why?")
    (tmp_path / "moved.yaml").write_text("small/old: why/ask")
    return Library([tmp_path], is_lazy=True)


def test_the_list_of_lessons_reads_no_question(lazy: Library) -> None:
    """It still names a broken lesson, and the list of questions names a broken question."""
    browser = browser_of(lazy)
    page = browser.get("/lessons").text
    assert "02-other.md" in page
    assert "01-why.md" not in page
    assert "01-why.md" in browser.get("/interview").text


def test_the_list_of_lessons_reads_only_their_scenes(tmp_path: Path) -> None:
    """A scene of no lesson is reported once any page needs the scenes."""
    (folder(tmp_path) / "scenes/spare.yaml").write_text("[")
    browser = browser_of(Library([tmp_path], is_lazy=True))
    assert "spare.yaml" not in browser.get("/lessons").text
    assert browser.get("/lessons/small").status_code == 200
    assert browser.get("/embed/spare").status_code == 404
    assert "spare.yaml" in browser.get("/lessons").text


def test_the_first_list_names_the_broken_scene_of_a_lesson(tmp_path: Path) -> None:
    (folder(tmp_path) / "scenes/plain.yaml").write_text("[")
    page = browser_of(Library([tmp_path], is_lazy=True)).get("/lessons").text
    assert "be read. plain.yaml, line 1" in page
    assert 'data-entry="small"' not in page


def test_one_lesson_is_found_without_reading_the_others(lazy: Library) -> None:
    lesson = lazy.find("small")
    assert not lazy.known_broken
    assert lesson is lazy.lessons["small"]
    assert [each.file for each in lazy.known_broken] == ["02-other.md"]


@pytest.mark.parametrize("path", ["/lessons/sharding", "/lessons/the-log", "/interview/acks-all"])
def test_one_page_reads_few_files_and_says_the_same(path: str) -> None:
    """Its neighbours, its place and its paths come from the front matter of the others."""
    whole = ours().library
    whole.read_all()
    lazy = Library(whole.folders, is_lazy=True)
    assert browser_of(lazy).get(path).text == browser_of(whole).get(path).text
    assert not [each.name for each in lazy.records if each.suffix == ".md"]


def test_reviews_read_no_spare_scene(tmp_path: Path) -> None:
    (folder(tmp_path) / "scenes/spare.yaml").write_text("[")
    library = Library([tmp_path], is_lazy=True)
    assert "small#later" in browser_of(library).get("/quizzes.json").text
    assert not library.known_broken


def test_a_single_lesson_needs_its_scene_too(tmp_path: Path) -> None:
    (folder(tmp_path) / "scenes/plain.yaml").write_text("[")
    assert Library([tmp_path], is_lazy=True).named("lesson", "small") is None


def test_an_outline_goes_once_its_steps_are_known_to_be_broken(tmp_path: Path) -> None:
    library = Library(
        [folder(tmp_path, **{"02_other": SMALL.replace("id: small", "id: other") + "\n# No"})], is_lazy=True
    )
    assert [each.id for each in library.outlines("lesson")] == ["small", "other"]
    library.read_all()
    assert [each.id for each in library.outlines("lesson")] == ["small"]


@pytest.mark.parametrize("language", [None, "de"])
@pytest.mark.parametrize("kind", ["lesson", "interview", "challenge", "outage"])
def test_outlines_say_what_the_whole_files_say(kind: str, language: str | None) -> None:
    library, names = ours().library, ("id", "title", "question", "minutes")
    lazy = Library(library.folders, is_lazy=True)
    assert list(map(attrgetter(*names), documents.outline_index(lazy, kind, language))) == list(
        map(itemgetter(*names), documents.index(library, kind, language))
    )


def test_a_new_server_lists_the_questions_without_compiling_them() -> None:
    whole = ours().library
    whole.read_all()
    lazy = Library(whole.folders, is_lazy=True)
    pages = [browser_of(each).get("/interview").text.partition("<main")[2] for each in (lazy, whole)]
    assert "handle-failover" in pages[0]
    assert pages[0] == pages[1]
    assert isinstance(lazy.outlines("interview")[0], Outline)


def test_a_new_server_follows_a_step_that_moved_twice(tmp_path: Path) -> None:
    """Progress under either of its former names counts on the list of questions."""
    folder(tmp_path, interview__ask=INTERVIEW)
    (tmp_path / "moved.yaml").write_text("ask/oldest: ask/older\nask/older: ask/short")
    library = Library([tmp_path], is_lazy=True)
    [entry] = documents.index_page(library, "interview", None)[documents.NAMES["interview"]]
    assert entry["formerly"] == {"ask/oldest": "short", "ask/older": "short"}
    assert isinstance(library.outlines("interview")[0], Outline)


def test_digests_are_made_once_until_a_scene_changes(lazy: Library, tmp_path: Path) -> None:
    before, known = cached_digests(lazy, lazy.find("small")), lazy.known_digests["small", None]
    cached_digests(lazy, lazy.find("small"))
    assert lazy.known_digests["small", None] is known
    (tmp_path / "scenes/plain.yaml").write_text("settings: { nodes: 5 }")
    lazy.refresh()
    assert cached_digests(lazy, lazy.find("small")) == digests_of(lazy.scenes, lazy.find("small")) != before


@pytest.mark.slow
def test_the_list_of_lessons_imports_no_rare_feature() -> None:
    program = (
        "import sys, server.__main__; from tests.support.web_client import browser_of, ours;"
        "assert browser_of(ours().library).get('/lessons').status_code == 200; print(*sys.modules)"
    )
    loaded = subprocess.check_output([sys.executable, "-c", program], cwd=ROOT, text=True).split()
    rare = (
        "runs.configurations", "runs.explore", "teaching.lessons.check", "hosts.in_browser",
        "hosts.real_servers.cluster", "hosts.web.site",
    )  # fmt: skip
    assert not {find_spec(f"server.{name}").name for name in rare}.intersection(loaded)


def test_the_rest_is_read_later_and_logged(lazy: Library, caplog: pytest.LogCaptureFixture) -> None:
    """Nobody has to ask for a broken file before the server reports it."""
    watch(lazy)
    assert not caplog.text
    finish(lazy.reading())
    watch(lazy)
    assert "01-why.md" in caplog.text
    assert lazy.known_broken == Library(lazy.folders).known_broken


def test_a_change_is_read_at_once(lazy: Library, tmp_path: Path) -> None:
    """An author who saves a file sees its error on any list."""
    (tmp_path / "interview/01-why.md").write_text("Why not?")
    assert "01-why.md" in browser_of(lazy).get("/lessons").text
