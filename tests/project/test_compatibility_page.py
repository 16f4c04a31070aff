"""The manual agrees with tests/released/ about the releases and the corrected results."""

from __future__ import annotations

import re

from tests.released.corpus import CORPORA, CORRECTIONS
from tests.support.serving import ROOT

PAGE = ROOT / "docs/releasing.md"
CORRECTIONS_PAGE = ROOT / "docs/corrections.md"


def test_the_releases_on_the_page_are_those_with_a_corpus() -> None:
    named = re.findall(r"`([0-9a-f]{7})`", PAGE.read_text("utf-8"))
    assert sorted(named) == [each.name for each in CORPORA]


def test_the_page_gives_the_reason_for_each_correction() -> None:
    text = " ".join(CORRECTIONS_PAGE.read_text("utf-8").split())
    assert [each.check for each in CORRECTIONS if not each.reason or each.reason not in text] == []
