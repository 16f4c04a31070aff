"""Today's pages count what each release's pages stored, and frames speak to their hosts as they did."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser

from tests.released.browser_checks import BROWSER_CHECKS
from tests.released.comparing import breaks
from tests.released.corpus import CORPORA, Corpus, corrected
from tests.released.program import Programs, programs_of_today

BY_DAY = [each for each in CORPORA if each.name != "c73e251"]
"""A browser of c73e251 stored the same formats as one of 2c5d221, so its checks wait for the night."""


@pytest.fixture(scope="module")
def programs() -> Iterator[Programs]:
    with programs_of_today() as programs:
        yield programs


@pytest.mark.parametrize(
    ("corpus", "check"),
    [
        pytest.param(
            each, check, id=f"{each.name}: {check}", marks=[pytest.mark.night] * (each not in BY_DAY)
        )
        for each in CORPORA
        for check in each.expected_in_browser
    ],
)
def test_it_still_holds(programs: Programs, chromium: Browser, corpus: Corpus, check: str) -> None:
    """A failure is a break of a promise, unless the release's result was wrong: see corrected.json."""
    seen = BROWSER_CHECKS[check](programs[corpus.name], chromium)
    assert list(breaks(corpus.expected_in_browser[check], seen, corrected(corpus, check))) == []
