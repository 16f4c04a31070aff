"""Running orders for tests, and the text of their pages."""

from __future__ import annotations

import re
from html import unescape
from pathlib import Path

from hypothesis import strategies as st

from server.teaching.lessons.library import Library
from tests.support.small_lesson import library

AWKWARD = st.lists(
    st.sampled_from([*"a:#-'\"\\\n\t |>&*é“\u00a0\u2028\x85😀", "no", "1.0", "null", "010", "1e3"]),
    max_size=8,
).map(lambda parts: "".join(parts).strip())


MINE = """\
version: 1
title: My <b>lecture</b>
minutes: 10
order:
  - show: join
  - lesson: small/bet
    minutes: 6.5
    notes: Only for me.
  - end: Goodbye.
"""


def with_lecture(folder: Path, text: str = MINE) -> Library:
    """Return a library with the small lesson and a lecture called `mine`."""
    found = library(folder)
    (folder / "lectures").mkdir()
    (folder / "lectures/01-mine.yaml").write_text(text, encoding="utf-8")
    return found


def words(html: str) -> str:
    """Return the text of a page's main part."""
    return " ".join(unescape(re.sub(r"<[^>]*>", " ", html.partition("<main")[2])).split())
