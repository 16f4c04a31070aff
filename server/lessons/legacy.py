"""Recognises lesson files written for c73e251, whose simulator differed in two ways.

They have no `version`, but neither have those of 2c5d221. They can be told apart only if they have something
that 2c5d221 refused, or began as a copy of one of our lessons.
"""

from __future__ import annotations

from server.lessons.records import Lesson

LEGACY_SETTINGS: dict[str, str | int | bool] = {"quorum-check": False, "empty-entry": "when-needed"}
"""The settings under which the simulator behaves as it did in c73e251."""
LEGACY_WRITTEN = "`quorum-check: off` and `empty-entry: when-needed`"
LEGACY_NAMES = frozenset(
    {
        "availability", "check-quorum", "consistency", "epoch", "fencing-token", "minority", "pre-vote",
        "M-TERM-COUNTS-LEADERS",
    }
)  # fmt: skip
"""The concepts and misconceptions that our course had then. Other people's files may still name them."""
_OUTLINES = {
    "elections": "vote four limit older unchecked tie again",
    "lost-after-ok": "gap bet crash timeout fix",
    "split-brain": "cut promote heal quorum fence yours",
    "old-leader-returns": "tail others bet shorter incident yours",
    "partitions": "split heal async oneway yours",
    "fresh-reads": "setup bet index lease clock",
}
"""The steps of those of our lessons that have no other sign of their age."""


def looks_legacy(lesson: Lesson) -> bool:
    """Return whether a lesson has an old outline, or texts about measurements that never show a value."""
    if _OUTLINES.get(lesson.id) == " ".join(step.id for step in lesson.steps):
        return True
    measures = [each.measure for each in lesson.questions() if each.measure is not None]
    has_value = ["{x}" in each.means for each in measures if each.means is not None]
    has_value += [bool(item.measured) for step in lesson.steps for item in step.sentences]
    return bool(has_value) and not any(has_value)
