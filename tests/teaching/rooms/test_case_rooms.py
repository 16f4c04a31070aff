"""A room plays a design case step by step, and shows the same however it got there."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from server import paths
from server.hosts.web.stores.store import Store
from server.runs.sharing import exchange
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.cases.schema import CaseReport
from server.teaching.lessons.library import Library
from server.teaching.rooms.catalogue import Catalogue
from server.teaching.rooms.checkpoints import RunCopy
from server.teaching.rooms.registry import Rooms
from server.work import finish
from tests.support.cases import PROBE_WITH_RUN, ask, played, report, settled, write_case
from tests.support.rooms import FakeClock, FakeTimer, Harness
from tests.support.wire_types import misfits

ALONE = {"mode": "alone"}
Serve = Callable[[], Harness]


@pytest.fixture
def serve(tmp_path: Path) -> Serve:
    """Return what starts a server's rooms with one tab. Each finds the first one's data as it is then."""
    write_case(tmp_path / "mine", "probes:\n", PROBE_WITH_RUN)
    stores: list[Store] = []

    def start() -> Harness:
        clock, catalogue, store = FakeClock(), Catalogue(Library([tmp_path / "mine"])), Store(None)
        if stores:
            stores[0].database.connection.backup(store.database.connection)
        stores.append(store)
        harness = Harness(Rooms(catalogue, store, clock, timer=lambda: 0.0), clock)
        harness.take(harness.rooms.open("key", "tab"))
        return harness

    return start


def test_each_step_is_played_and_then_time_stands_still(serve: Serve) -> None:
    harness = serve()
    ask(harness, "estimate", design=ALONE)
    assert report(harness)["is_playing"]
    assert report(harness)["estimate"] is None
    assert report(harness)["scale"] == "50 writes a second, shown 2 times slower"
    harness.pass_time(1)
    assert harness.last()["now_us"] == pytest.approx(500_000, abs=50_000)
    estimate = settled(harness)["estimate"]
    assert sum(count for _, count in estimate["histogram"]) == int(estimate["caption"].split()[0])
    room = harness.rooms.table.by_key["key"]
    number, now_us = room.number, room.run.now_us
    room.play()
    harness.pass_time(1)
    assert (room.run.now_us, room.playback.playing) == (now_us, False)

    first = played(harness, "break", design=ALONE)
    assert (len(first["steps"]), first["steps_count"], first["outcome"]) == (1, 2, None)
    last = played(harness, "break", design=ALONE, step=1)
    assert harness.rooms.table.by_key["key"].number == number
    assert last["outcome"]["results"][1]["value"] == room.run.judges.lost_count > 0  # type: ignore[union-attr]
    assert (last["outcome"]["holds"], last["steps"][1]["tone"]) == (False, "bad")
    assert misfits(last, CaseReport) == []


def test_every_way_to_a_step_gives_the_same_report(serve: Serve) -> None:
    harness = serve()
    played(harness, "estimate", design=ALONE)
    first = played(harness, "break", design=ALONE, step=0)
    last = played(harness, "break", design=ALONE, step=1)
    assert played(harness, "break", design=ALONE, step=0) == first
    assert played(harness, "break", design=ALONE, finish=True) == last
    ask(harness, "estimate", design=ALONE)
    harness.tick()
    assert played(harness, "break", design=ALONE, step=1) == last
    assert played(harness, "break", design={"mode": "majority"}, finish=True)["outcome"]["holds"]


def test_the_holders_appear_once_their_choice_is_made(serve: Serve) -> None:
    harness = serve()
    assert played(harness, "design")["holders"] == []
    assert played(harness, "design", design=ALONE)["holders"] == ["A"]
    assert len(played(harness, "design", design={"mode": "majority"})["holders"]) == 2


def test_a_probe_has_its_own_run_and_keeps_the_outcome(serve: Serve) -> None:
    harness = serve()
    outcome = played(harness, "break", design=ALONE, finish=True)["outcome"]
    assert played(harness, "design", design=ALONE)["outcome"] == outcome
    probed = played(harness, "probe", design=ALONE, probe="slow")
    assert (probed["outcome"], probed["experiment"]["answer"]) == (outcome, "Nobody notices.")
    assert settled(serve()) == probed
    other = played(harness, "probe", design={"mode": "majority"}, probe="slow")
    assert (other["outcome"], other["experiment"]["answer"]) == (None, "Orders wait for them.")


def test_a_restart_in_the_middle_of_a_step_loses_nothing(serve: Serve, tmp_path: Path) -> None:
    harness = serve()
    played(harness, "break", design=ALONE)
    ask(harness, "break", design=ALONE, step=1)
    harness.tick()
    assert settled(serve()) == settled(harness)

    write_case(tmp_path / "mine", "wait 200ms", "wait 900ms")
    edited = settled(serve())
    assert edited["outcome"]["results"][1]["value"] > report(harness)["outcome"]["results"][1]["value"]
    write_case(tmp_path / "mine", "id: alone", "id: renamed")
    assert report(serve()) is None


@pytest.mark.parametrize(
    ("fields", "says"),
    [
        ({"case": "other"}, "no case called other. Cases: small"),
        ({"design": {"mode": "all"}}, "no option called all. Options: majority, alone"),
        ({"design": {"size": "big"}}, "no choice called size. Choices: mode"),
        ({"part": "break", "step": 2}, "no step 2"),
        ({"part": "probe", "probe": "price"}, "a probe with a run: slow"),
    ],
)
def test_a_refused_request_changes_nothing(serve: Serve, fields: dict[str, str], says: str) -> None:
    harness = serve()
    before = played(harness, "estimate")
    with pytest.raises(CommandRefused, match=says):
        ask(harness, **{"part": "estimate", **fields})
    with pytest.raises(CommandRefused, match="plays by itself"):
        harness.command("kill A")
    assert settled(harness) == before


def test_a_run_can_be_copied_and_shared(serve: Serve) -> None:
    harness = serve()
    ask(harness, "break", design=ALONE, step=1)
    harness.tick()
    run = harness.rooms.table.by_key["key"].run
    copy = RunCopy(run).restore()
    while copy.step():
        pass
    assert copy.report == settled(harness)  # type: ignore[union-attr]
    check = exchange.check_link(exchange.share(run)[0], 100_000)
    assert finish(check) is None


@pytest.mark.slow
def test_three_hours_are_skipped_in_slices(tmp_path: Path) -> None:
    clock, timer = FakeClock(), FakeTimer()
    catalogue = Catalogue(Library([paths.folder("lessons")]))
    harness = Harness(Rooms(catalogue, Store(tmp_path), clock, timer=timer), clock)
    harness.take(harness.rooms.open("key", "tab"))
    ask(harness, "break", case="ticket-shop", design={"place": "one"}, step=1)
    assert timer.now < 0.1, "the request itself leaves the work to the ticks"
    room = harness.rooms.table.by_key["key"]
    while room.is_loading:
        harness.tick()
    began_at = clock.now
    assert settled(harness)["steps"][1]["since_us"] == 3 * 3600 * 1_000_000
    assert clock.now - began_at < 6
