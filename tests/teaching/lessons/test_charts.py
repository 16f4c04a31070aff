"""The check finds a chart that stays empty."""

from __future__ import annotations

from pathlib import Path

import pytest

from server.teaching.lessons.check.player import play_lesson
from tests.support import small_lesson

STEP = """
## curve: A curve

```focus
targets: [chart:{chart}]
```
```scene
use: plain
do: [{scene}]
still: true
```
"""
RUN = "```run\nid: curve\ndo: [write x 1, wait 1s]\n```\n"


@pytest.mark.parametrize(
    ("chart", "scene", "more", "remedy"),
    [
        ("behind", "wait 1s", "", "Write something"),
        ("lag", "load writes 4/s", "", "let time pass"),
        ("behind", "write x 1, wait 1s", "", None),
        ("behind", "wait 1s", RUN, None),
        ("behnid", "write x 1, wait 1s", "", "Choose one of chart:behind"),
        ("load-writes", "write x 1, wait 1s", "", "load writes"),
        ("load-writes", "load reads 50/s, wait 2s", "", "load writes"),
        ("load-reads", "load reads 50/s, wait 2s", "", None),
    ],
)
def test_a_chart_needs_a_curve(tmp_path: Path, chart: str, scene: str, more: str, remedy: str | None) -> None:
    library = small_lesson.library(
        tmp_path, small_lesson.SMALL + STEP.format(chart=chart, scene=scene) + more
    )
    _, found = play_lesson(library, library.find("small"))
    assert [remedy is not None and remedy in each.says for each in found] == [True] * bool(remedy)
