"""A run ends as soon as nothing uses it, and a server then frees it in small steps."""

from __future__ import annotations

import gc
import sys
from collections import deque
from collections.abc import Iterator
from copy import deepcopy
from typing import Any
from weakref import ref

import pytest

from server.hosts.web.process import collector
from server.runs.run.run import Run
from server.runs.run.start import Start
from server.simulator.systems import SYSTEMS
from server.teaching.lessons.cases.play import stored_request
from server.teaching.lessons.cases.requests import CaseRequest
from server.teaching.rooms.catalogue import VARIANTS, ours
from server.teaching.rooms.copies import RunCopy
from server.teaching.rooms.slices import Slices
from server.work import finish
from tests.support import tiers

CASE = CaseRequest(case="comments", part="design")
STARTS = {
    **{name: Start(settings={"system": name}) for name in SYSTEMS},
    "shards": Start(settings={"nodes": 5, "shards": 4, "replication-factor": 3}),
    "recipe": Start(scenario=next(iter(VARIANTS))),
    "lesson": Start(lesson="lost-after-ok", step="bet"),
    "case": Start(case=stored_request(ours().library.find_case(CASE.case), CASE, None)),
    "comparison": Start(lanes=[{"replication": "async"}, {"replication": "sync"}]),
}


@pytest.fixture(autouse=True)
def ended(monkeypatch: pytest.MonkeyPatch) -> Iterator[deque[Any]]:
    """Yield the runs that have ended, and keep Python's collector out of it."""
    gc.disable()
    monkeypatch.setattr(Run, "ended", deque())
    yield Run.ended  # type: ignore[misc]
    gc.enable()


def played(start: Start) -> Any:
    run = ours().start_run(start)
    if start.case is None:
        run.command("load writes 30/s")
    run.advance(run.now_us + 2_000_000)
    return run


@pytest.mark.parametrize(
    "name", tiers.cases(STARTS, by_day=["recipe", "lesson", "case", "comparison"], in_full=STARTS)
)
def test_a_run_ends_at_once_and_its_copy_plays_on(name: str, ended: deque[Any]) -> None:
    """Neither has a cycle through itself, and freeing one takes nothing from the other."""
    run = played(STARTS[name])
    copy, count = RunCopy(run).restore(), len(getattr(run, "lanes", [run]))
    ended.clear()
    run.advance(run.now_us + 1_000_000)
    future = deepcopy(run.state)
    del run
    assert len(ended) == count
    for parts in ended:
        finish(collector.drop(parts))
    copy.advance(copy.now_us + 1_000_000)
    assert copy.state == future
    del copy
    assert len(ended) == 2 * count


def test_a_run_is_freed_with_pauses(ended: deque[Any], monkeypatch: pytest.MonkeyPatch) -> None:
    """Its events and its large parts go without a collection."""
    monkeypatch.setattr(collector, "FREED_PER_PAUSE", 1)
    run = played(STARTS["textbook"])
    cluster, events = ref(run.simulation), run.event_count
    parts = [ref(each) for each in (run.judges, run.projection, run.narrator)]
    del run
    assert len(list(collector.drop(ended.pop()))) > events
    assert [each() for each in parts] == [None] * 3
    assert getattr(cluster(), "trace", []) == []


def test_parts_that_somebody_holds_stay_whole(ended: deque[Any]) -> None:
    run, twin = played(STARTS["textbook"]), played(STARTS["textbook"])
    cluster, trace, judges, state = run.simulation, run.simulation.trace, run.judges, run.state
    del run
    finish(collector.drop(ended.pop()))
    assert (len(trace), judges.verdicts(), state) == (twin.event_count, twin.judges.verdicts(), twin.state)
    for each in (cluster, twin.simulation):
        each.run_until(3_000_000)
    future = twin.simulation.trace[len(trace) :]
    assert [each.line() for each in cluster.trace] == [each.line() for each in future] != []


def test_a_full_collection_waits_until_nobody_is_connected() -> None:
    """While people are connected, only a heap that has grown enormously is worth the pause."""
    is_idle = [False]
    own = collector.Collector(Slices(lambda: 0.0, 1.0), lambda seconds: None, lambda: is_idle[0])
    blocks = own._blocks = 1_000_000  # The real heap depends on the tests before this one.
    assert (own.is_full_due(3 * blocks), own.is_full_due(2 * blocks + collector.BUSY_GROWTH_BLOCKS)) == (
        False,
        True,
    )
    is_idle[0] = True
    assert (own.is_full_due(blocks), own.is_full_due(2 * blocks)) == (False, True)


def test_there_is_a_full_collection_when_rooms_need_one(monkeypatch: pytest.MonkeyPatch) -> None:
    """The clusters of unloaded rooms wait for it."""
    generations = []
    for name in ("freeze", "set_threshold"):
        monkeypatch.setattr(gc, name, lambda *_: None)
    monkeypatch.setattr(gc, "collect", lambda generation=2: generations.append(generation))
    own = collector.Collector(Slices(lambda: 0.0, 1.0), lambda _: None, bool, iter([False, True]).__next__)
    with pytest.raises(StopIteration):
        own.collect()
    assert generations == [1, 1, 2, 1]


def test_many_finished_runs_cause_only_one_full_collection(monkeypatch: pytest.MonkeyPatch) -> None:
    """The count starts again afterwards, or the server would stall at every later check."""
    generations, turns = [], iter(range(3))
    for name in ("freeze", "set_threshold"):
        monkeypatch.setattr(gc, name, lambda *_: None)
    monkeypatch.setattr(gc, "collect", lambda generation=2: generations.append(generation))
    monkeypatch.setattr(collector, "FULL_EVERY", 1)
    own = collector.Collector(Slices(lambda: 0.0, 1.0), lambda _: next(turns), lambda: False)
    own._freed_count = collector.FREED_RUNS_MAX
    with pytest.raises(StopIteration):
        own.collect()
    assert generations == [1, 2, 1, 1]


def test_the_collector_ends_the_pause_of_the_start(monkeypatch: pytest.MonkeyPatch) -> None:
    """`serve` turns Python's collector off for its imports, as the fixture has here."""
    for name in ("freeze", "set_threshold"):
        monkeypatch.setattr(gc, name, lambda *_: None)
    with pytest.raises(SystemExit):
        collector.Collector(Slices(lambda: 0.0, 1.0), sys.exit, bool).collect()
    assert gc.isenabled()


def test_the_growing_packages_are_those_of_a_runs_observers() -> None:
    """A name that no longer matches would free a long run all at once, and nothing else would fail."""
    run = played(STARTS["textbook"])
    modules = [type(each).__module__ for each in (run.judges, run.narrator, run.projection)]
    assert [next(filter(each.startswith, collector.GROWING), None) for each in modules] == [
        *collector.GROWING
    ]
