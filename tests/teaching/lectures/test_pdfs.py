"""Pages of a PDF in a running order. The server knows only the file's name and digest."""

from __future__ import annotations

import io
import json
import re
from pathlib import Path

import pytest

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.check import check_lecture
from server.teaching.lectures.order import parse_order, write_order
from server.teaching.lectures.slides import pdfs
from tests.support import small_lesson
from tests.support.halls import Lecture
from tests.support.serving import ROOT
from tests.support.web_client import browser_of

DIGEST = "0123456789abcdef"
ORDER = f"""\
order:
  - pdf: talk.pdf
    digest: {DIGEST}
    pages: 1-2
  - lesson: small/bet
  - {{ pdf: talk.pdf, digest: {DIGEST}, pages: 3 }}
"""


@pytest.mark.parametrize("digest", [DIGEST, "0000000000000017", "1234567e12345678", "AB" * 32])
@pytest.mark.parametrize(("pages", "read"), [("7", (7, 7)), ("2 – 10", (2, 10)), ("1-999", (1, 999))])
def test_an_item_is_read_and_written(digest: str, pages: str, read: tuple[int, int]) -> None:
    """That includes digests which YAML takes for numbers."""
    order = parse_order(ORDER.replace(DIGEST, digest).replace("1-2", pages))
    assert pdfs.PdfPages.of(order.entries[0].item) == ("talk.pdf", digest[:16].lower(), *read)
    assert [each.item for each in parse_order(write_order(order)).entries] == [
        each.item for each in order.entries
    ]


@pytest.mark.parametrize(
    ("old", "new", "says"),
    [
        ("1-2", "0-2", "line 4, pages: name one page or a range"),
        ("1-2", "2-1", "line 4, pages: name one page or a range"),
        ("1-2", "1, 2", "line 4, pages: name one page or a range"),
        ("    pages: 1-2\n", "", "line 2, pages: name one page or a range"),
        ("1-2", "1-1001", "line 4, pages: a PDF can have at most 1,000 pages."),
        ("1-2", "1-1000", "order: this has 1,001 pages of PDFs, and the limit is 1,000."),
        (DIGEST, "0123", "line 3, digest: give the file's SHA-256"),
        ("talk", "a" * 200, "line 2, pdf: this name is too long."),
    ],
)
def test_a_mistake_is_named(old: str, new: str, says: str) -> None:
    with pytest.raises(CommandRefused, match=re.escape(says)):
        parse_order(ORDER.replace(old, new, 1))


def test_the_browser_has_the_same_limits() -> None:
    script = (ROOT / "static/js/pdf/reader.js").read_text("utf-8")
    for name in ("PAGES_MAX", "NAME_CHARACTERS_MAX", "DIGEST_DIGITS"):
        assert f"const {name} = {getattr(pdfs, name):_};" in script


def test_each_page_is_a_press_and_survives_a_restart(tmp_path: Path) -> None:
    lecture = Lecture(tmp_path)
    lecture.code = lecture.start(order=ORDER)["code"]
    lecture.crash()
    file = {"name": "talk.pdf", "digest": DIGEST}
    assert lecture.wall.last()["pdfs"] == lecture.console.last()["pdfs"] == [file]
    lecture.wall.act("next")
    lecture.crash()
    assert lecture.wall.last()["slide"]["pdf"] == {**file, "page": 2, "first": 1, "last": 2}
    phone = lecture.phone().last()
    assert (phone["phase"], "talk.pdf" in str(phone)) == ("waiting", False)
    lecture.wall.act("next")
    assert "pdf" not in lecture.wall.last()["slide"]
    for _ in range(1_000):  # The lesson's slides are made ahead first, a slice at a time.
        lecture.pass_time(1)
        if (listed := lecture.console.last()["order"][2])["steps"]:
            break
    assert (listed["title"], listed["minutes"]) == ("talk.pdf, page 3", 1)
    lecture.console.act("go", item=2, slide=listed["steps"][0]["slide"])
    assert lecture.wall.last()["slide"]["pdf"]["page"] == 3
    lecture.store.close()


def test_a_lectures_file_passes_the_check_and_its_handout_names_each_range_once(tmp_path: Path) -> None:
    lessons, file, out = small_lesson.library(tmp_path), tmp_path / "lectures/01-mine.yaml", io.StringIO()
    file.parent.mkdir()
    file.write_text(ORDER.replace("  - lesson: small/bet\n", ""), "utf-8")
    assert check_lecture(lessons, file, out, is_strict=True) == (4, 0), out.getvalue()
    browser = browser_of(lessons)
    assert "talk.pdf, pages 1–2" in browser.get("/teach/mine").text
    figures = re.findall(r"data-pdf='(.*?)'", browser.get("/teach/mine/print").text)
    assert [(each["first"], each["last"]) for each in map(json.loads, figures)] == [(1, 2), (3, 3)]
    (fonts,) = re.findall(r'"(/static/[^"]*/)inter.woff2"', browser.get("/teach/new").text)
    assert browser.get(f"{fonts}pdf/cmaps/90ms-RKSJ-H.bcmap").cache_control.immutable
