"""The README's figures don't hide a missed target."""

from __future__ import annotations

import pytest

from tests.support import reference


@pytest.mark.parametrize("mark", ["met", "**missed**"])
def test_only_a_figure_that_misses_its_target_is_marked(mark: str, monkeypatch: pytest.MonkeyPatch) -> None:
    rows = [{**row, "target": f"1.5×, {mark}"} for row in reference.benchmark_rows()]
    monkeypatch.setattr(reference, "benchmark_rows", lambda: rows)
    assert reference.headlines().count("✗") == (0 if mark == "met" else len(reference.HEADLINES))
