"""An author's pictures and own lessons: on the page, on the wall, on paper and in the check."""

from __future__ import annotations

import base64
import re
from pathlib import Path

import pytest

from server import paths
from server.__main__ import main
from server.simulator.files.image_files import IMAGE_BYTES_MAX
from server.teaching.lectures.slides import Decks, Item
from server.teaching.lessons.check.shown import markdown_faults, plain_faults, unshown_parts
from server.teaching.lessons.images import Images
from server.teaching.lessons.library import Library
from server.teaching.rooms.catalogue import Catalogue
from server.work import finish
from tests.support.images import SVG, png, showing, with_images
from tests.support.small_lesson import library
from tests.support.web_client import browser_of


def test_a_picture_is_on_the_page_the_wall_and_paper(tmp_path: Path) -> None:
    found = library(tmp_path, showing("Look: ![A box](./fig.png)"))
    for name in ("fig.png", "private.png"):
        (tmp_path / name).write_bytes(png())
    browser = browser_of(found)
    for page in ("/lessons/small", "/embed/small", "/lessons/small/print"):
        html = browser.get(page, base_url="http://localhost/at").text
        assert '<img src="/at/images/fig.png" alt="A box" />' in html, page
    assert browser.get("/images/fig.png", buffered=True).data == png()
    assert browser.get("/images/private.png").status_code == 404
    deck = finish(Decks(Catalogue(found)).deck(Item("lesson", "small", ("bet",))))
    words, ask = (finish(deck.slide(name)) for name in deck.path[:2])
    assert ('<img src="images/fig.png" alt="A box" />' in words["html"], words["picture"]) == (True, None)
    assert ask["question"] is not None
    assert "box" not in ask["question"]["premise"]


@pytest.mark.parametrize(
    ("name", "says"),
    [
        ("pictures/gone.png", "Couldn't find the picture pictures/gone.png"),
        ("../secret.png", "is outside the lessons folder"),
        ("pictures/%2E%2E/%2E%2E/secret.png", "is outside the lessons folder"),
        ("/secret.png", "is outside the lessons folder"),
        ("C:/secret.png", "is outside the lessons folder"),
        ("pictures/link.png", "is outside the lessons folder"),
        ("pictures/up/secret.png", "is outside the lessons folder"),
        ("pictures/loop.png", "Couldn't find"),
        ("pictures/.hidden.png", "Couldn't find"),
        ("pictures/%00.png", "Couldn't find"),
        (f"pictures/{'a' * 300}.png", "Couldn't find"),
        ("https://example.org/a.png", "is on another site"),
        ("01-small.md", "must be a PNG"),
        ("pictures/text.png", "is damaged"),
        ("pictures/cut.svg", "is damaged"),
        ("pictures/page.svg", "is damaged"),
        ("pictures/large.png", "is larger than 5 MiB"),
    ],
    ids=lambda value: value[:24],
)
def test_a_bad_picture_gets_a_sentence_and_is_never_sent(tmp_path: Path, name: str, says: str) -> None:
    folder = with_images(tmp_path / "lessons")
    pictures = folder / "pictures"
    for path in (tmp_path / "secret.png", pictures / ".hidden.png"):
        path.write_bytes(png())
    for link, target in {"link.png": tmp_path / "secret.png", "up": tmp_path, "loop.png": "loop.png"}.items():
        (pictures / link).symlink_to(target)
    for file, text in {"text.png": "Hi", "cut.svg": SVG[:-9], "page.svg": "<html/>"}.items():
        (pictures / file).write_text(text)
    with (pictures / "large.png").open("wb") as large:
        large.truncate(IMAGE_BYTES_MAX + 1)
    found = library(folder, showing(f"![A <b>]({name})"))
    ((_, fault),) = unshown_parts(found, found.lessons["small"])
    placed = found.images.placed(next(each.page()["html"] for each in found.lessons["small"].steps[1].blocks))
    assert says in fault
    assert placed.startswith(f"<p><em>{fault} It shows: A &lt;b&gt;</em></p>")
    assert str(tmp_path) not in fault
    assert found.images.names() == ["pictures/a b.png", "pictures/red.svg"]


def test_the_route_refuses_a_link_that_leaves_the_folder_and_wraps_an_svg(tmp_path: Path) -> None:
    folder = with_images(tmp_path / "lessons")
    (tmp_path / "secret.png").write_bytes(png())
    (folder / "pictures/link.png").symlink_to(tmp_path / "secret.png")
    browser = browser_of(library(folder))
    for name in ("pictures/link.png", "pictures/%2E%2E/%2E%2E/secret.png", "01-small.md"):
        assert browser.get(f"/images/{name}").status_code == 404
    sent = browser.get("/images/pictures/red.svg")
    assert "sandbox" in sent.headers["Content-Security-Policy"]
    assert sent.text.replace(base64.b64encode(SVG.encode()).decode(), "…") == (
        '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 300 100">'
        '<image width="100%" height="100%" href="data:image/svg+xml;base64,…"/></svg>'
    )


@pytest.mark.parametrize(
    ("text", "says"),
    [
        ("It takes $n/2 + 1$ nodes.", "TeX isn't drawn"),
        ("$$\nx^2\n$$", "TeX isn't drawn"),
        ("![](pictures/red.svg)", "has no alternative text"),
        ("![A box](pictures/a b.png)", "isn't shown as a picture"),
        ('<img src="pictures/red.svg">', "isn't shown as a picture"),
        ("Ann has $70 and Bob $130, or $5-$10, or ${x}/${y}.", None),
        ("`$a$` and \\$b\\$ and `![a](b)`\n\n```\necho $a$b\n```", None),
        ("![A box][box]\n\n[box]: pictures/red.svg", None),
    ],
)
def test_the_check_finds_what_cannot_be_shown(tmp_path: Path, text: str, says: str | None) -> None:
    faults = [each for _, each in markdown_faults(text, Images([with_images(tmp_path)], list))]
    assert [says is not None and says in each for each in faults] == [True] * (says is not None)


def test_an_option_has_no_picture() -> None:
    assert "isn't shown as a picture" in next(plain_faults("![A box](a.png)"))[1]


@pytest.mark.slow
def test_they_are_only_warnings_for_an_author(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    text = showing("Some text.\n\n![A box](fig.png)")
    library(tmp_path, text)
    assert main(["lessons", "check", str(tmp_path / "01-small.md")]) == 0
    line = text.split("\n").index("![A box](fig.png)") + 1
    assert f"line {line}, warning: Couldn't find the picture fig.png" in capsys.readouterr().out


def test_a_new_lesson_is_plain_and_listed_after_ours_as_the_authors_own(tmp_path: Path) -> None:
    assert main(["lessons", "new", "02-mine", "--lessons", str(tmp_path)]) == 0
    text = (tmp_path / "02-mine.md").read_text()
    (tmp_path / "03-old.md").write_text(re.sub("course: .*\n", "", text).replace("id: mine", "id: old"))
    (tmp_path / "04-lag.md").write_text((paths.folder("lessons") / "04-lag.md").read_text("utf-8"), "utf-8")
    found = Library([paths.folder("lessons"), tmp_path], is_lazy=True)
    browser = browser_of(found)
    assert found.lessons["mine"].is_plain
    assert ">Your own lessons: 2 of 2<" in browser.get("/lessons/old").text
    assert ">Lesson 4<" in browser.get("/lessons/lag").text
    _, heading, own = browser.get("/lessons").text.partition("<h2>Your own lessons</h2>")
    assert heading
    assert re.findall(r'data-entry="([\w-]+)".*data-number="(\d+)"', own) == [("mine", "1"), ("old", "2")]
