"""Holds the work that everyday things take against the last release's counts of calls.

A corpus never changes, so small rises add up until the test fails.
"""

from itertools import pairwise

import pytest

from server.runs.run.start import Start
from server.teaching.rooms.catalogue import ours
from tests.released.corpus import NEWEST, WORK_FILE, read_json
from tests.support.serving import ROOT
from tests.support.workloads import counted_in

SLACK = 1.1
"""A count may be this many times the last release's."""
INTENDED: dict[tuple[str, str], float] = {}
"""Larger factors, by that release and the workload. Give the reason for each in a comment."""
OPENING_EVENTS_MAX = 4_000
"""A learner waits while a step plays up to its opening. This many events take about 300 ms."""
LINKED_EVENTS_MAX = 10_000
"""A link into *The whole pattern* plays all the earlier steps too. *Next* goes on from where they ended."""
UNPAUSED_EVENTS_MAX = 150
"""Everybody else waits until an opening pauses. This many events take about one slice."""


@pytest.mark.smoke
def test_no_workload_takes_much_more_than_in_the_last_release():
    counts, released = counted_in(ROOT), read_json(NEWEST.folder / WORK_FILE)
    assert {release for release, _ in INTENDED} <= {NEWEST.name}, "the newest release has these rises already"
    factors = {name: round(counts[name] / count, 2) for name, count in released.items()}
    allowed = {name: INTENDED.get((NEWEST.name, name), SLACK) for name in released}
    assert {name: factor for name, factor in factors.items() if factor > allowed[name]} == {}
    # These two hold whatever a release took.
    assert counts["a run of ten times the length"] < 13 * counts["a run"]
    assert counts["that step for twenty learners"] < 2 * counts["a lesson's step"]


@pytest.mark.smoke
@pytest.mark.parametrize("lesson", ours().library.lessons)
def test_a_step_opens_soon_and_pauses_for_other_visitors(lesson):
    most = LINKED_EVENTS_MAX if lesson == "whole-pattern" else OPENING_EVENTS_MAX
    for step in ours().library.find(lesson).steps:
        run, opening = ours().open_run(Start(lesson=lesson, step=step.id))
        counts = [run.event_count, *(run.event_count for _ in opening), run.event_count]
        assert run.event_count <= most, step.id
        assert max(after - before for before, after in pairwise(counts)) <= UNPAUSED_EVENTS_MAX, step.id
