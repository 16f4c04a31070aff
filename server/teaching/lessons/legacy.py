"""Reads lesson files of earlier releases as they were meant.

The first release's simulator differed in two ways. Its files have no `version`, but neither have those of
the second. They can be told apart only if they have something that the second refused, or began as one of
our lessons.
"""

from __future__ import annotations

import re

from server.simulator.cluster.phrases import conjugated, plural
from server.teaching.lessons.records import Lesson

LEGACY_SETTINGS: dict[str, str | int | bool] = {"quorum-check": False, "empty-entry": "when-needed"}
"""The settings under which the simulator behaves as it did in the first release."""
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
_UNITS = {
    plural(2, noun): noun
    for noun in (
        "write", "read", "entry", "record", "transaction", "key", "request", "operation", "message", "vote",
        "node", "follower", "replica", "standby", "broker", "shard", "time", "leader", "primary", "client",
        "copy", "election", "attempt", "retry", "failover", "commit", "order", "payment", "ticket", "post",
        "comment", "row", "region", "round trip", "answer", "error", "timeout", "value",
    )
}  # fmt: skip
_COUNT = re.compile(rf"(\{{[^{{}}|]+\}}) ({'|'.join(_UNITS)})")
_VERB = re.compile(r"^(are|were|have)(?=(n't)?\b)")


def with_both_forms(number: str, measured: str) -> tuple[str, str]:
    """Return a sentence's texts, with choices if they count as the manual of 4f31250b said to.

    That release had no `{write|writes}`, and promised "1 write was" for `{lost} writes` and `were`."""
    count = _COUNT.fullmatch(number)
    if count is None:
        return number, measured
    measured = _VERB.sub(lambda verb: f"{{{conjugated(1, verb[0])}|{verb[0]}}}", measured)
    return f"{count[1]} {{{_UNITS[count[2]]}|{count[2]}}}", measured


def looks_legacy(lesson: Lesson) -> bool:
    """Return whether a lesson has an old outline, or texts about measurements that never show a value."""
    if _OUTLINES.get(lesson.id) == " ".join(step.id for step in lesson.steps):
        return True
    measures = [each.measure for each in lesson.questions() if each.measure is not None]
    has_value = ["{x}" in each.means for each in measures if each.means is not None]
    has_value += [bool(item.measured) for step in lesson.steps for item in step.sentences]
    return bool(has_value) and not any(has_value)
