"""Holds the work that everyday things take against recorded counts of calls, so no slowdown lands unseen.

After an intended change, run this file with `--rewrite`, and review the diff of `work.json`.
"""

import json
import os
import subprocess
import sys
from itertools import pairwise
from pathlib import Path

import pytest

from server.runs.run.start import Start
from server.teaching.rooms.catalogue import ours
from tests.support.serving import ROOT
from tests.support.workloads import School

RECORD = Path(__file__).with_name("work.json")
SLACK = 1.2
"""A count may grow by this factor. It must be recorded again once it has fallen by as much, too."""
OPENING_EVENTS_MAX = 4_000
"""A learner waits while a step plays up to its opening. This many events take about 300 ms."""
LINKED_EVENTS_MAX = 10_000
"""A link into *The whole pattern* plays all the earlier steps too. *Next* goes on from where they ended."""
UNPAUSED_EVENTS_MAX = 150
"""Everybody else waits until an opening pauses. This many events take about one slice."""


@pytest.mark.smoke
def test_no_workload_takes_much_more_or_less_than_its_record(pytestconfig):
    command, env = [sys.executable, "-m", "tests.support.workloads"], {**os.environ, "PYTHONHASHSEED": "0"}
    printed = subprocess.run(command, cwd=ROOT, env=env, stdout=subprocess.PIPE, text=True, check=True).stdout
    if pytestconfig.getoption("--rewrite"):
        RECORD.write_text(printed, "utf-8")
    counts, recorded = json.loads(printed), json.loads(RECORD.read_text("utf-8"))
    assert counts.keys() == recorded.keys()
    changes = {name: round(count / recorded[name], 2) for name, count in counts.items()}
    assert {name: factor for name, factor in changes.items() if not 1 / SLACK < factor < SLACK} == {}
    # These two hold whatever is on record.
    assert counts["a run of ten times the length"] < 13 * counts["a run"]
    assert counts["that step for twenty learners"] < 2 * counts["a lesson's step"]


@pytest.mark.smoke
@pytest.mark.parametrize("lesson", ours().library.lessons)
def test_no_step_plays_long_before_it_opens(lesson):
    school, events = School(1), {}
    (name,) = school.learners
    for step in ours().library.find(lesson).steps:
        school.do(name, "lesson", action="open", lesson=lesson, step=step.id, still=True)
        events[step.id] = school.run(name).event_count
    most = LINKED_EVENTS_MAX if lesson == "whole-pattern" else OPENING_EVENTS_MAX
    assert {step: count for step, count in events.items() if count > most} == {}


@pytest.mark.smoke
@pytest.mark.parametrize("lesson", ours().library.lessons)
def test_an_opening_pauses_for_other_visitors(lesson):
    for step in ours().library.find(lesson).steps:
        run, opening = ours().open_run(Start(lesson=lesson, step=step.id))
        counts = [run.event_count, *(run.event_count for _ in opening), run.event_count]
        assert max(after - before for before, after in pairwise(counts)) <= UNPAUSED_EVENTS_MAX, step.id
