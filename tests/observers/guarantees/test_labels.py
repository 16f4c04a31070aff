"""The plain words that sum up a run's promises."""

from __future__ import annotations

import pytest

from server.observers.guarantees import labels
from server.runs.run.run import Run
from server.runs.run.scenario import Scenario

SECOND_US = 1_000_000


def headlines(replication: str, *lines: str | int) -> list[str]:
    """Play commands, and numbers as seconds to wait. Return the headlines of the broken promises."""
    run = Run(scenario=Scenario(settings={"replication": replication}))
    for line in (3, "write x 1", 3, *lines):
        if isinstance(line, int):
            run.advance(run.now_us + line * SECOND_US)
        else:
            run.command(line)
    verdicts = run.state["verdicts"].values()
    assert all(verdict["label"] for verdict in verdicts)
    return [verdict["headline"] for verdict in verdicts if verdict["held"] is False]


@pytest.mark.parametrize(
    ("replication", "lines", "broken"),
    [
        ("async", (), []),
        ("async", ("kill A",), ["No leader"]),
        ("async", ("partition A | B C", "write x 2", 1, "kill A", 20), ["1 write lost"]),
        (
            "async",
            ("partition C | A B", "write x 2", 1, "read x from C", 1),
            ["Stale read", "Own write missing"],
        ),
        ("sync", ("kill C", "write x 2", 30), ["Writes are waiting"]),
        (
            "quorum",
            ("set operation-timeout 20s", "cut B -> A", "cut C -> A", "write x 2", 1, "kill A", 30),
            ["A write timed out"],
        ),
        ("sync", ("kill C", "write x 2", 30, "restart C", 10), ["A write timed out"]),
        ("sync", ("kill C", "write x 2", 30, "restart C", 10, "write x 3", 5), []),
    ],
)
def test_a_broken_promise_has_a_headline(
    replication: str, lines: tuple[str | int, ...], broken: list[str]
) -> None:
    """The headline names what a client would notice."""
    assert headlines(replication, *lines) == broken


def test_no_two_promises_have_the_same_words() -> None:
    words = [each for pair in labels._WORDS.values() for each in pair]
    assert len(words) == len(set(words))
