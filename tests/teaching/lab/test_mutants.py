"""The judge fails every mutant of a right solution, except those that have a reason to be right."""

from __future__ import annotations

import tomllib

import pytest

from tests.support.lab_mutants import SOLUTIONS, killers, right_mutants, runs_of
from tests.support.mutation import mutants
from tests.support.serving import ROOT
from tests.support.tiers import cases


def test_a_mutant_has_one_change() -> None:
    assert mutants("def f(a, b):\n    return a < b") == {
        "f: return a < b → pass": "def f(a, b):\n    pass",
        "f: a < b → a <= b": "def f(a, b):\n    return a <= b",
        "f: a < b → a != b": "def f(a, b):\n    return a != b",
    }


@pytest.mark.slow
@pytest.mark.parametrize("solution", cases(SOLUTIONS, by_day=["stage 2"]))
def test_a_mutant_without_a_reason_fails(solution: str) -> None:
    (source, last_stage), right = SOLUTIONS[solution], right_mutants(solution)
    every = mutants(source)
    wrong = {name: text for name, text in every.items() if name not in right}
    assert [name for name, killer in killers(wrong, runs_of(last_stage)) if killer is None] == []
    counts = {"mutants": len(every), "failed": len(wrong), "passed": len(every) - len(wrong)}
    assert (
        tomllib.loads((ROOT / "tests/teaching/lab/survivors.toml").read_text("utf-8"))["counts"][solution]
        == counts
    )
