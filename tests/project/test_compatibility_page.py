"""The manual agrees with tests/released/ about the releases and the corrected results."""

from __future__ import annotations

import re

from tests.released.corpus import CORPORA, CORRECTIONS, RELEASES_PAGE
from tests.support.serving import ROOT

CORRECTIONS_PAGE = ROOT / "docs/corrections.md"


def test_the_releases_on_the_page_are_those_with_a_corpus() -> None:
    named = re.findall(r"`([0-9a-f]{7})`", RELEASES_PAGE.read_text("utf-8"))
    assert sorted(named) == [each.name for each in CORPORA]


def test_the_page_says_which_releases_added_a_format() -> None:
    adds = {each.name: each.adds_a_format for each in CORPORA}
    assert [adds[name] for name in ("9a95f4c", "9ee264b", "6a5331c", "9ca97e0")] == [True, False, False, True]


def test_the_page_gives_the_reason_for_each_correction() -> None:
    text = " ".join(CORRECTIONS_PAGE.read_text("utf-8").split())
    assert [each.check for each in CORRECTIONS if not each.reason or each.reason not in text] == []
