"""Today's pages count what each release's pages stored, and frames speak to their hosts as they did."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser

from tests.released import own_work, site_checks
from tests.released.browser_checks import BROWSER_CHECKS
from tests.released.comparing import breaks
from tests.released.corpus import CORPORA, NEWEST, Corpus, corrected
from tests.released.program import Programs, programs_of_today


def case(corpus: Corpus, check: str) -> object:
    """`full` opens what every release's pages stored. Frames and builds are repeated only at night."""
    is_in_full = corpus is NEWEST or not check.startswith(("embedded", "built"))
    return pytest.param(
        corpus, check, id=f"{corpus.name}: {check}", marks=() if is_in_full else pytest.mark.night
    )


@pytest.fixture(scope="module")
def programs() -> Iterator[Programs]:
    with programs_of_today() as programs:
        yield programs


@pytest.mark.parametrize(
    ("corpus", "check"),
    [case(each, check) for each in CORPORA for check in each.expected_in_browser],
)
def test_it_still_holds(programs: Programs, chromium: Browser, corpus: Corpus, check: str) -> None:
    """A failure is a break of a promise, unless the release's result was wrong: see corrected.json."""
    seen = (BROWSER_CHECKS | own_work.CHECKS | site_checks.CHECKS)[check](programs[corpus.name], chromium)
    assert list(breaks(corpus.expected_in_browser[check], seen, corrected(corpus, check))) == []
