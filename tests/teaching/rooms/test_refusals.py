"""The fields of a refused command, from which the palette builds its buttons."""

from __future__ import annotations

import pytest

from server.observers.language import LanguageError, parse
from server.teaching.rooms.answers import refused


@pytest.mark.parametrize(
    ("line", "meant"),
    [("kill leeder", "leader"), ("rstart A", "restart"), ("set replication quorom", "quorum")],
)
def test_the_likeliest_word_comes_first(line: str, meant: str) -> None:
    with pytest.raises(LanguageError) as caught:
        parse(line)
    fits = refused(caught.value)["error"]["fits"]
    assert fits[0] == meant
    assert sorted(fits) == sorted(caught.value.fits)
