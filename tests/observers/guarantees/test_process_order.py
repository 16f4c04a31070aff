"""A coarse clock: operations of one process stay in order, and those of different processes may overlap."""

from __future__ import annotations

import json
from pathlib import Path
from random import Random
from typing import NamedTuple

import pytest

from tests.support.histories import check_file


class Timed(NamedTuple):
    """One operation with the times that its caller recorded."""

    process: int
    function: str
    value: int | list[int | None] | None
    start: int
    end: int
    outcome: str = "ok"


def held(folder: Path, operations: list[Timed]) -> bool | None:
    """Write the operations of one register to a file and return its verdict."""
    path = folder / "history.jsonl"
    records = [
        {"process": each.process, "type": kind, "f": each.function, "value": each.value, "time": time}
        for each in operations
        for kind, time in (("invoke", each.start), (each.outcome, each.end))
    ]
    path.write_text(json.dumps(records), encoding="utf-8")
    return check_file(path)[0].held


def has_an_order(left: list[Timed], state: object = None) -> bool:
    """Try every order that respects the clock and each process's own order."""
    if all(each.outcome != "ok" for each in left):
        return True
    for place, each in enumerate(left):
        is_early = any(
            other.outcome == "ok"
            and (other.end < each.start or (other.process == each.process and at < place))
            for at, other in enumerate(left)
        )
        before = each.value if each.function == "read" else state
        before, after = each.value if isinstance(each.value, list) else (before, each.value)
        is_possible = not is_early and each.outcome != "fail" and before == state
        if is_possible and has_an_order(left[:place] + left[place + 1 :], after):
            return True
    return False


def random_history(random: Random) -> list[Timed]:
    """Return a few operations for each of two or three processes, most of them at equal times."""
    operations: list[Timed] = []
    is_distinct = random.random() < 0.3
    for process in range(random.randint(2, 3)):
        now = 0
        for _ in range(random.randint(1, 4)):
            start = now + random.choice((0, 0, 0, 0, 1))
            now = start + random.choice((0, 0, 0, 1))
            function = random.choice(("write", "read") if is_distinct else ("write", "write", "read", "cas"))
            seen = random.choice([None, *(each.value for each in operations if each.function == "write")])
            assert not isinstance(seen, list)
            new = len(operations) if is_distinct else random.randrange(3)
            value = [seen, new] if function == "cas" else new if function == "write" else seen
            outcome = random.choice(["ok"] * 8 + ["info", "info", "fail"])
            operations.append(Timed(process, function, value, start, now, outcome))
    return operations


def test_verdict_agrees_with_trying_every_order(tmp_path: Path) -> None:
    """The verdict is exact on small histories, including many that only the processes' own order refutes."""
    refuted_by_own_order = 0
    for seed in range(500):
        operations = random_history(Random(seed))
        expected = has_an_order(operations)
        assert held(tmp_path, operations) is expected, seed
        apart = [each._replace(process=place) for place, each in enumerate(operations)]
        refuted_by_own_order += not expected and has_an_order(apart)
    assert refuted_by_own_order > 30


@pytest.mark.parametrize("first", [0, 1])
def test_two_processes_at_one_time_may_come_in_either_order(tmp_path: Path, first: int) -> None:
    """The order of lines doesn't order different processes that have equal times."""
    processes = [
        [Timed(0, "write", 1, 4, 5), Timed(0, "read", 1, 5, 6)],
        [Timed(1, "read", None, 4, 5), Timed(1, "read", None, 5, 6)],
    ]
    assert held(tmp_path, processes[first] + processes[1 - first]) is True
