"""The files in `cases/` are written as a learner might. Each gets the right verdict and a true account."""

from __future__ import annotations

import json
import re
from dataclasses import replace

import pytest

from server.teaching.lab import worker
from server.teaching.lab.checking import play, play_random
from server.teaching.lab.program import LearnerProgram
from server.teaching.lab.schema import LabCall, LabVerdict
from server.teaching.lab.stages import STAGES
from server.teaching.lab.verdicts import LabCheck
from tests.support.lab_solutions import CASES
from tests.support.tiers import cases
from tests.support.wire_types import misfits

FAILURES = {
    "1e-logging": (1, "B has x=2 and the leader, A, has x=1. B put it there in on_copy.", "append(entry)"),
    "5c-acklen": (5, "on_tick raised IndexError", "self.log[p.next - 1]"),
    "5e-noback": (5, "A has x=1 from epoch 1 and the leader, C, has x=2 from epoch 2.", "good=False"),
    "wrong-cut-after-batch": (1, "B had it, but cut it from its log in on_entries", "del self.log"),
    "wrong-dedupe-by-content": (1, "B never gets entry 2 (x=1) into its log", "good=False"),
    "wrong-epoch-in-memory": (5, "C cut it from its log in on_entries", "self.log = self.log[:i]"),
    "wrong-never-adopts": (5, "C cut it from its log in on_entries", "self.log = self.log[:i]"),
    "wrong-read-ignores-key": (6, "nobody has written that value to x", "reversed(self.log[:i])"),
    "wrong-readindex-shared-round": (6, "but B was leading epoch 2 by then", "self.lookup(request.key))"),
}
"""The first stage that each fails, a part of its verdict, and a part of the line that's marked."""
PASSES = {"right-request-hint": 1, "right-namedtuple": 6}


def verdict_of(name: str) -> LabVerdict:
    *_, last = worker.checking(CASES[name], FAILURES[name][0])
    return json.loads(last)


def test_every_file_is_judged() -> None:
    assert sorted(FAILURES | PASSES) == sorted(CASES)


@pytest.mark.slow
@pytest.mark.parametrize(
    "name", cases(FAILURES, by_day=[name for name in FAILURES if "wrong" in name], in_full=FAILURES)
)
def test_a_wrong_file_fails_whatever_the_seed(name: str) -> None:
    verdict, (_, told, marked) = verdict_of(name), FAILURES[name]
    assert told in f"{verdict['says']} {verdict['cause']}"
    assert marked in CASES[name].splitlines()[verdict["line"] - 1]
    assert verdict["scenario"] is not None
    assert misfits(verdict | {"story": None}, LabVerdict) == []
    assert misfits(verdict["story"]["calls"], list[LabCall]) == []


@pytest.mark.parametrize("runs", cases((0, None), by_day=[0]))
@pytest.mark.parametrize("name", PASSES)
def test_a_right_file_passes(name: str, runs: int | None) -> None:
    stages = [each if runs is None else replace(each, runs=runs) for each in STAGES[: PASSES[name]]]
    *_, verdict = LabCheck(CASES[name], stages)
    assert verdict["outcome"] == "passed"


@pytest.mark.parametrize("name", [name for name, source in CASES.items() if "# run:" in source])
def test_the_run_in_a_file_breaks_it_but_not_our_solution(name: str) -> None:
    [(number, run)] = re.findall(r"(?s)# stage (\d).*# run: ([^\n]*)", CASES[name])
    stage = STAGES[int(number) - 1]
    assert play(LearnerProgram(CASES[name]), stage, run.split("; ")).failure is not None
    assert play(LearnerProgram(stage.solution), stage, run.split("; ")).failure is None


@pytest.mark.parametrize("name", ["wrong-dedupe-by-content", "wrong-read-ignores-key"])
def test_the_random_runs_have_several_keys_and_repeated_values(name: str) -> None:
    program, stage = LearnerProgram(CASES[name]), STAGES[FAILURES[name][0] - 1]
    assert any(play_random(program, stage, run).failure for run in range(10))


def test_a_stall_shows_the_refusal_and_guesses_nothing() -> None:
    verdict = verdict_of("5e-noback")
    assert verdict["cause"] == ""
    assert [(each["sender"], each["kind"], each["fields"]) for each in verdict["exchange"]] == [
        ("C", "entries", "term=3, at=1, prev=2, batch=[]"),
        ("A", "reply", "term=3, good=False, n=1"),
    ]
    steps = [each for each in verdict["story"]["calls"] if not each["routine"]]
    assert any("good=False" in each["arguments"] for each in steps)
    assert verdict["state"]["self.log"] == "[x=1@1]"


def test_a_step_shows_a_change_inside_a_helper_and_a_crash_its_locals() -> None:
    verdict = verdict_of("5c-acklen")
    [frame], calls = verdict["locals"], verdict["story"]["calls"]
    assert (frame["function"], frame["values"]) == ("push", {"o": "'A'", "p": "Peer(next=1, match=1)"})
    assert calls[-1]["state"]["self.log"] == "[]"
    [corrupting] = [each for each in calls if each["handler"] == "on_reply" and each["changes"]]
    assert not corrupting["routine"]
    assert "'A': Peer(next=1, match=1)" in corrupting["changes"][0]["after"]


def test_a_step_shows_what_was_logged() -> None:
    calls = [each for each in verdict_of("1e-logging")["story"]["calls"] if each["handler"] == "on_copy"]
    assert calls[0]["prints"] == ["WARNING:lab_replica:got Entry(epoch=1, key='x', value='1')"]
