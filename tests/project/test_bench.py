"""The benchmark compares equal workloads and reports its results; no test here checks speed."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from collections import Counter
from pathlib import Path
from typing import Any

import pytest

from server.observers.guarantees import check_history
from server.runs.run.run import Run
from server.runs.run.run_files import load_scenario
from server.simulator.cluster import Settings
from server.simulator.cluster.events import MessageSent
from server.simulator.cluster.settings import SECOND
from server.teaching.rooms.catalogue import ours as our_catalogue
from tests import bench
from tests.bench import browser, checking, classroom, core, homework, lecture, pipeline, replaying, starting
from tests.bench.measure import percentile, take_turns
from tests.bench.peer import Cluster
from tests.bench.report import Row, format_table
from tests.support import tiers

pytestmark = pytest.mark.slow

BEGINNING = {"setting.changed", "node.added", "command.accepted", "load.changed"}
"""Setup events that the peer doesn't record: it has no commands or settings table."""
UNTIL_US = 20 * SECOND


@pytest.fixture
def peer() -> Cluster:
    """Return the SimPy cluster after 20 seconds under the benchmark's load."""
    cluster = Cluster(Settings(replication="quorum"), core.SEED, core.WRITE_INTERVAL_US)
    cluster.run_until(UNTIL_US)
    return cluster


def test_the_peer_commits_as_many_writes_with_as_many_messages_of_each_kind(peer: Cluster) -> None:
    """The peer commits as many writes as our simulator and sends as many messages of each kind."""
    ours = core.loaded()
    ours.run_until(UNTIL_US)
    assert core.committed_count(ours) == peer.leader.commit_index > 160
    assert Counter(event.message.kind for event in ours.trace if isinstance(event, MessageSent)) == Counter(
        fields[-1].kind for _, name, fields in peer.trace if name == "message.sent"
    )


@pytest.mark.parametrize("nodes", tiers.cases([3, 4, 9], by_day=[3, 4]))
def test_the_peer_records_the_same_events_at_the_same_times(nodes: int) -> None:
    """The peer records the same events at the same times as our simulator.

    Events at the same instant may come in a different order, so message numbers aren't compared."""
    ours = core.loaded(nodes)
    ours.run_until(UNTIL_US)
    peer = Cluster(Settings(nodes=nodes, replication="quorum"), core.SEED, core.WRITE_INTERVAL_US)
    peer.run_until(UNTIL_US)

    def line(at_us: int, name: str, fields: tuple[Any, ...]) -> tuple[int, str, str]:
        if name == "message.sent":
            fields = (*fields[1:-1], fields[-1].kind)
        elif name == "message.delivered":
            fields = fields[1:]
        return at_us, name, repr(fields)

    recorded = Counter(
        line(event.at_us, event.name, tuple(event.facts().values()))
        for event in ours.trace
        if event.name not in BEGINNING
    )
    expected = Counter(line(*each) for each in peer.trace)
    assert list((recorded - expected).elements())[:3] == []
    assert list((expected - recorded).elements())[:3] == []


def test_the_peer_stores_what_it_commits(peer: Cluster) -> None:
    """The peer's followers copy the leader's log and apply it to their stores."""
    for follower in peer.followers:
        assert follower.log == peer.leader.log[: len(follower.log)]
        assert follower.applied_index > 160
        assert {
            entry.key: (entry.value, entry.index, entry.term)
            for entry in follower.log[: follower.applied_index]
        } == follower.store


def test_the_pipeline_gives_both_sides_the_same_work(monkeypatch: pytest.MonkeyPatch) -> None:
    """The whole run and the bare core record the same events."""
    monkeypatch.setattr(pipeline, "RUN_US", SECOND)
    bare = pipeline.bare()
    assert bare.operation_count > 400
    assert pipeline.whole().simulation.trace == bare.trace


@pytest.mark.parametrize("work", replaying.WORKS.values(), ids=list(replaying.WORKS))
def test_the_replay_gives_both_sides_the_same_work(work: str, tmp_path: Path) -> None:
    """The stored room has the same events as the scenario that `run` plays."""
    path = replaying.scenario_file(re.sub(r"wait \d+s", "wait 1s", work), tmp_path)
    run = Run(scenario=load_scenario(path))
    run.play_script()
    room = replaying.restored(our_catalogue(), replaying.stored_room(path))
    assert room.run.simulation.trace_sha256() == run.simulation.trace_sha256()


def test_the_made_history_holds_until_a_stale_read_is_put_into_it() -> None:
    """Both checkers accept the generated history, and reject it once it contains a stale read."""
    good = checking.made_history(count=200)
    assert len(good) == 200
    assert all(verdict.held for verdict in check_history(good))
    assert checking.wing_gong(good)
    bad = checking.with_stale_read(good)
    assert not checking.wing_gong(bad)
    (broken,) = (verdict for verdict in check_history(bad) if not verdict.held)
    assert any(each.kind == "read" and each.value == "old" for each in broken.counterexample)


def test_sides_take_turns_and_the_median_counts() -> None:
    """The two sides are measured in turn, and the median of each is returned."""
    order: list[str] = []
    figures = {"ours": iter([1.0, 90.0, 2.0]), "peer": iter([5.0, 4.0, 80.0])}

    def side(name: str) -> float:
        order.append(name)
        return next(figures[name])

    assert take_turns(lambda: side("ours"), lambda: side("peer"), rounds=3) == [2.0, 5.0]
    assert order == ["ours", "peer"] * 3


def test_percentile_is_a_figure_that_was_measured() -> None:
    """A percentile is one of the measured values, not an interpolation."""
    figures = [float(number) for number in range(100, 0, -1)]
    assert (percentile(figures, 95), percentile(figures, 99), percentile([7.0], 99)) == (95.0, 99.0, 7.0)


def test_the_table_is_aligned_and_marks_what_is_met() -> None:
    """The table aligns its columns, marks met and missed targets, and shows a dash for missing values."""
    rows = [
        Row("fast", "1,000/s", "900/s, peer", 1.111, "≥ 1×", True),
        Row("a longer name", "5 ms", target="< 1 ms", is_met=False),
        Row("no target", "7"),
    ]
    assert format_table(rows).splitlines() == [
        "what           measured  peer         ratio  target",
        "fast           1,000/s   900/s, peer  1.11×  ≥ 1×    ✓",
        "a longer name  5 ms      –                –  < 1 ms  ✗",
        "no target      7         –                –  –",
    ]


@pytest.mark.parametrize(
    ("peer", "ratio"),
    [
        ("0 ms, idle", "–"),
        ("0.00 s", "–"),
        ("0%, idle", "–"),
        ("0, idle", "–"),
        ("about 0 s", "–"),
        ("0.05 s", "34.00×"),
        ("10 ms", "34.00×"),
    ],
)
def test_no_ratio_is_printed_against_zero(peer: str, ratio: str) -> None:
    assert Row("what", "10 ms", peer, 34).cells()[3] == ratio


def test_the_bare_app_loads_none_of_the_tests_libraries() -> None:
    program = starting.BARE.partition("listener =")[0] + "import sys; print(*sys.modules)"
    with starting.without_extras(dict(os.environ)) as environment:
        loaded = subprocess.check_output([sys.executable, "-c", program], env=environment, text=True).split()
    assert "socketio" in loaded
    assert {"aiohttp", "psycopg", "redis", "requests", "urllib3", "websocket"}.isdisjoint(loaded)


def test_an_unknown_part_is_refused_in_a_sentence(capsys: pytest.CaptureFixture[str]) -> None:
    """An unknown benchmark part is refused with a list of the valid ones."""
    assert bench.main(["check", "cofee"]) == bench.BAD_USE
    printed = capsys.readouterr()
    assert printed.out == ""
    assert printed.err == f"There is no part cofee of the benchmark. Parts: {', '.join(bench.PARTS)}.\n"


@pytest.mark.parametrize(
    ("words", "measured", "status"),
    [((), ["good", "bad", "open"], 1), (("open", "good"), ["good", "open"], 0), (("bad",), ["bad"], 1)],
)
def test_parts_are_measured_in_their_order_and_a_missed_target_is_told(
    words: tuple[str, ...],
    measured: list[str],
    status: int,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    """Parts run in a fixed order, all of them by default, and a missed target sets the exit status."""
    marks = {"good": True, "bad": False, "open": None}
    parts = {name: lambda name=name: [Row(name, "1", is_met=marks[name])] for name in marks}
    monkeypatch.setattr(bench, "PARTS", parts)
    assert bench.main(words) == status
    assert [line.split()[0] for line in capsys.readouterr().out.splitlines()[1:]] == measured


def test_every_phone_of_a_real_hall_is_counted_once(monkeypatch: pytest.MonkeyPatch) -> None:
    """The lecture's part runs on real sockets, and finds each of its phones counted once."""
    monkeypatch.setattr(lecture, "PHONES", 300)
    monkeypatch.setattr(lecture, "ROUNDS", 1)
    votes, *_ = lecture.lecture()
    assert votes.measured.endswith("each counted once")


def test_a_real_class_gets_to_the_end(monkeypatch: pytest.MonkeyPatch) -> None:
    """The part `class` runs on real sockets, and every learner's every press is accepted."""
    for name, value in {"LESSONS": ["scaling-reads"], "LEARNERS": 3, "PAUSE_SECONDS": 0.0}.items():
        monkeypatch.setattr(classroom, name, value)
    assert len(classroom.whole_class()) == 5


def test_a_real_homework_has_the_answers_that_the_benchmark_expects(monkeypatch: pytest.MonkeyPatch) -> None:
    """Lesson 1 has optional steps, which homework doesn't count."""
    monkeypatch.setattr(homework, "ITEMS", 2)
    with browser.served("server", "serve", "--port", "0", "--data", ":memory:") as address:
        measured = homework.MeasuredHomework(address, students=3)
        assert not measured.is_exact()
        measured.hand_in(address)
        assert measured.is_exact()


def test_without_simpy_the_core_is_measured_alone(monkeypatch: pytest.MonkeyPatch) -> None:
    """Without SimPy, the core is measured alone and the row says why there's no comparison."""
    monkeypatch.setitem(sys.modules, "tests.bench.peer", None)
    monkeypatch.setattr("gc.collect", lambda: 0)  # After other tests, each round's takes seconds.
    monkeypatch.setattr(core, "RUN_US", SECOND // 2)
    (row,) = core.core()
    assert "SimPy is not installed" in row.peer
    assert (row.ratio, row.is_met) == (None, None)


def test_without_playwright_or_chromium_the_page_says_why(monkeypatch: pytest.MonkeyPatch) -> None:
    """Without Playwright, the page benchmark says why it can't run and doesn't count as a missed target."""
    monkeypatch.setitem(sys.modules, "playwright.sync_api", None)
    (row,) = browser.page()
    assert "Playwright is not installed" in row.measured
    assert row.is_met is None
    monkeypatch.setenv("CHROMIUM", "/no/such/browser")
    monkeypatch.setattr(browser, "BROWSERS", ())
    assert browser.chromium_path("/nor/this/one") is None
