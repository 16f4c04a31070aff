"""A link carries a digest of its outcome, and the page is told when the run no longer matches it."""

from __future__ import annotations

import re
from random import Random

import pytest

from server.hosts.web.stores.store import Store
from server.runs.run.run import Run
from server.runs.sharing import digest, exchange, links
from server.simulator.cluster import CommandRefused
from server.simulator.systems import SYSTEMS
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.dispatcher import Dispatcher
from server.teaching.rooms.limits import RoomLimits
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.requests import OpenRequest, PlaybackRequest
from server.work import finish
from tests.support.random_lines import random_line
from tests.support.rooms import FakeClock, FakeTimer, Harness
from tests.support.tiers import seeds

CUT_OFF = "v=1&do=1000:write+x+1;3000:partition+A!B+C;12000:write+x+2+to+A;16000:heal&end=22000"


def shared(link: str) -> str:
    """Play a link to its end, and share that run."""
    run = Run(scenario=links.scenario_of(links.read_link(link), ""))
    run.play_script()
    return exchange.share(run)[0]


def opened(link: str, timer: FakeTimer | None = None) -> Harness:
    clock = FakeClock()
    harness = Harness(Rooms(ours(), Store(None), clock, RoomLimits(), timer=timer), clock)
    harness.open()
    harness.take(finish(Dispatcher(harness.rooms).carry_out("tab", OpenRequest(link=link))).deliveries)
    return harness


def test_the_digest_of_a_run_never_changes() -> None:
    assert shared(CUT_OFF) == f"{CUT_OFF}&digest=40a658"


@pytest.mark.parametrize(
    "change",
    ["&set=quorum-check:off", "&set=nodes:5", "&set=replication:sync,operation-timeout:100ms"],
    ids=["loss", "stores", "acknowledged"],
)
def test_another_outcome_is_said_on_the_page(change: str) -> None:
    """The notice is there from the first picture, long before the runs differ, and it stays."""
    link = shared(CUT_OFF.replace("A!B+C", "A!B")) if "nodes" in change else shared(CUT_OFF)
    assert "notice" not in opened(link).last()
    harness = opened(f"{link}{change}&look=500")
    assert harness.last()["notice"] == exchange.DIFFERS
    harness.take(harness.rooms.actions.playback("tab", PlaybackRequest(action="play")))
    assert harness.last()["notice"] == exchange.DIFFERS


def test_a_long_link_is_checked_while_it_plays() -> None:
    harness = opened(f"{CUT_OFF}&digest=000000", FakeTimer())
    assert "notice" not in harness.last()
    harness.pass_time(3)
    assert harness.last()["notice"] == exchange.DIFFERS


@pytest.mark.parametrize("link", [CUT_OFF, f"{CUT_OFF}&digest=00"], ids=["none", "cut short"])
def test_a_link_without_a_digest_says_nothing(link: str) -> None:
    assert "notice" not in opened(link).last()


def test_a_link_too_long_to_check_says_nothing() -> None:
    assert finish(exchange.check_link(f"{CUT_OFF}&digest=000000", 100)) is None


def test_the_same_outcome_by_other_events_keeps_its_digest() -> None:
    link = shared(CUT_OFF)
    assert "notice" not in opened(f"{link}&set=empty-entry:when-needed,flush:49ms").last()


@pytest.mark.slow
@seeds(by_day=28, at_night=200)  # Seed 27 once found a wrong count of losses.
@pytest.mark.parametrize("events_kept", [50, digest.EVENTS_KEPT])
def test_a_run_shared_at_any_moment_matches_its_digest(
    seeds: range, events_kept: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    """That includes the middle of an instant, and a check that has forgotten most events."""
    monkeypatch.setattr(digest, "EVENTS_KEPT", events_kept)
    own = [{"system": name} for name in SYSTEMS] + [{"shards": 2}, {"latency": 0, "flush": 0, "apply": 0}]
    for seed in seeds:
        random = Random(seed)
        run = Run(seed, own[seed % len(own)])
        for _ in range(12):
            run.advance(run.now_us + random.randrange(1_500_000))
            try:
                run.command(random.choice([random_line(random, "ABC")] * 9 + ["set shards 3"]))
            except CommandRefused:
                continue
        for _ in range(random.randrange(30)):
            run.step()
        link = exchange.share(run)[0]
        assert re.search("digest=[0-9a-f]{6}$", link)
        assert finish(exchange.check_link(link, 10**6)) is None, link


def test_real_servers_have_no_digest() -> None:
    recorded = next(each for each in ours().scenarios.values() if each.tape is not None)
    run = Run(scenario=recorded)
    run.advance(recorded.tape.now_us)
    assert "digest" not in exchange.share(run)[0]
