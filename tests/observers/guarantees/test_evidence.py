"""Evidence that a page shows beside a claim: counts of writes, availability and times."""

from __future__ import annotations

import pytest

from server.observers.language.vocabulary import TIME
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_settings
from server.teaching.lessons.measures import format_value
from tests.support.runs import play

ELECTED = "until leader != none"
STANDBY = {"system": "postgresql", "nodes": 2, "synchronous_standby_names": "b"}


def played(settings: dict[str, str | int | bool], *lines: str) -> Run:
    """Return a run after these lines."""
    return play(Run(3, read_settings(settings, system=None)), *lines)


def test_a_new_leaders_empty_entry_is_no_write() -> None:
    """`lag` and `last` count it, as they always have. `behind` and `writes` don't."""
    run = played({}, "write x 1", "wait 4s", "kill A", ELECTED, "wait 3s")
    assert [run.evaluate(each) for each in ("log(leader).last", "lag(A)")] == [2, 1]
    assert [run.evaluate(each) for each in ("log(leader).writes", "behind(A)")] == [1, 0]
    play(run, "write y 2 to leader", "wait 4s")
    assert [run.evaluate(each) for each in ("log(leader).writes", "behind(A)", "log(A).writes")] == [2, 1, 1]


def test_writes_are_counted_after_a_log_is_repaired() -> None:
    """An old leader's write gives way to the new leader's empty entry."""
    lines = ("cut A B", "cut A C", "write x 1", "wait 2s", "kill A", ELECTED)
    run = played({"replication": "async"}, *lines)
    assert run.evaluate("log(A).writes") == 1
    play(run, "heal", "restart A", "wait 8s")
    assert [run.evaluate(each) for each in ("log(A).last", "log(A).writes", "behind(A)")] == [1, 0, 0]


def test_behind_keeps_its_older_meanings() -> None:
    """It's still a field of a read, and a value that can be written without quotes."""
    run = played({}, "write x behind", "wait 4s", "read x", "wait 2s")
    assert run.evaluate("store(A).x == behind and count(reads.where(behind == 0)) == 1")


@pytest.mark.parametrize(
    ("settings", "lines", "cure"),
    [
        (STANDBY, ("kill B", "write x 1", "wait 15s"), "restart B"),
        (STANDBY, ("latency all 50ms", "write x 1", "wait 0.07s", "cut A B", "wait 1s"), "heal"),
        (STANDBY, ("pause B", "write x 1", "wait 1s"), "resume B"),
        ({"replication": "sync"}, ("cut C -> A", "write x 1", "wait 2s"), "heal"),
        ({"replication": "sync"}, ("kill C", "write x 1", "wait 1s"), "restart C"),
    ],
)
def test_a_cluster_whose_commits_hang_is_not_available(
    settings: dict[str, str | int | bool], lines: tuple[str, ...], cure: str
) -> None:
    """That shows before any client gives up, and ends when the follower is back."""
    run = played(settings, *lines)
    verdict = run.state["verdicts"]["available"]
    assert run.evaluate("last_write.pending and not available")
    assert (verdict["held"], verdict["headline"]) == (False, "Writes are waiting")
    play(run, cure, "until last_write.ok")
    assert run.evaluate("last_write.ok and available")


@pytest.mark.parametrize(
    ("replication", "lines"),
    [
        ("quorum", ("kill C", "write x 1")),
        ("sync", ("latency all 800ms", "write x 1")),
        ("sync", ("latency A -> B 2s", "write x 1", "until log(C).flushed == 1", "wait 0.01s", "kill C")),
        ("sync", ("latency A -> B 2s", "write x 1", "until log(B).last == 1", "kill C")),
    ],
)
def test_a_write_that_will_be_confirmed_leaves_it_available(replication: str, lines: tuple[str, ...]) -> None:
    """A majority is left, the followers are only slow, or the dead one's answer is on its way or there."""
    run = Run(3, {"replication": replication})
    always = run.condition("always(available)")
    play(run, *lines, "until last_write.ok")
    assert run.holds(always)


def test_measured_times_all_have_a_space_before_their_unit() -> None:
    """Also below a millisecond."""
    times = [format_value(time_us, TIME) for time_us in (0, 563, 1_200, 2_500_000)]
    assert times == ["0 ms", "0.56 ms", "1.2 ms", "2.5 s"]
