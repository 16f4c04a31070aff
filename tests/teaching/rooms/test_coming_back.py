"""Stored rooms come back as they were, the shortest first, and their visitors see the progress."""

from __future__ import annotations

import copy
from dataclasses import replace
from random import Random
from typing import Any

import pytest

from server.hosts.web.stores.store import Store
from server.runs.run.branches import Branch
from server.runs.run.replay import fast_forward, play_again
from server.runs.run.run import Run
from server.runs.run.start import Start
from server.simulator.cluster import CommandRefused
from server.teaching.rooms.broadcast import LOADING
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.limits import RoomLimits
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.storage import StoredRoom
from server.work import finish
from tests.support import tiers
from tests.support.real_rooms import play, real_harness
from tests.support.rooms import BEAT_US, FakeCatalogue, FakeClock, FakeTimer, Harness
from tests.support.stores import put_room

FAULTS = (
    "kill leader", "restart A", "restart B", "pause B", "resume B", "partition A | B C", "heal", "write y 3",
    "read y from C", "promote B",
)  # fmt: skip
SYSTEMS = ["textbook", "postgresql", "kafka", "mysql", "etcd"]


@pytest.mark.slow
@pytest.mark.parametrize("system", tiers.cases(SYSTEMS, by_day=SYSTEMS[:3]))
@pytest.mark.parametrize("seed", tiers.cases([1, 2, 3, 4], by_day=[1]))
def test_a_run_that_was_fast_forwarded_goes_on_like_the_original(system: str, seed: int) -> None:
    """It has the same state and captions, and the same steps from then on, but has made no patch."""
    start, chance = Start(seed, {"system": system}), Random(seed)
    original, replayed = ours().start_run(start), ours().start_run(start)
    assert isinstance(original, Run)
    for line in ("load writes 6/s", "load reads 6/s by 2", *chance.choices(FAULTS, k=8)):
        try:
            original.command(line)
        except CommandRefused:
            continue
        original.advance(original.now_us + chance.choice([100_000, 2_500_000]))
    opening = replayed.take_steps()
    with fast_forward(replayed):
        finish(play_again(replayed, original.commands, original.now_us, original.event_count))
    assert replayed.state == original.state
    told = [step | {"patches": []} for step in original.take_steps()[len(opening) :] if step["text"]]
    assert replayed.take_steps() == told != []
    for run in (original, replayed):
        run.advance(run.now_us + 2_000_000)
    assert replayed.take_steps() == original.take_steps()


def test_a_replay_makes_only_the_copies_that_it_keeps(monkeypatch: pytest.MonkeyPatch) -> None:
    """A restored room can go back to any moment, although most of its early checkpoints were never made."""
    store = Store(None)
    first = real_harness(store, events_kept=300, checkpoint_events=200)
    first.open()
    first.command("load writes 10/s")
    first.pass_time(20)
    first.rooms.save()
    state = copy.deepcopy(play(first).state)
    limits = replace(first.rooms.limits, slice_seconds=0.001, work_seconds_per_tick=0)
    second = Harness(Rooms(ours(), store, first.clock, limits, timer=FakeTimer()), first.clock)
    copies: list[object] = []
    monkeypatch.setattr(second.rooms.slices, "paused", counting(second.rooms.slices.paused, copies))
    second.open()
    room = second.rooms.table.by_key["key"]
    while room.is_loading:
        second.tick(0)
    assert room.run.state == state
    taken = room.checkpoints.taken[1]
    assert len(copies) < len(taken) - 2
    for each in taken:
        assert room.checkpoints.find(room.branches, 1, each.now_us) is not None


def counting(function: Any, calls: list[object]) -> Any:
    return lambda work: calls.append(work) or function(work)


def waiting(beats: dict[str, int]) -> Harness:
    """Return a new server whose visitors have all come back to stored rooms of so many events."""
    store, clock = Store(None), FakeClock()
    for key, count in beats.items():
        branch = Branch(1, "main", None, events=count, now_us=count * BEAT_US)
        put_room(store, StoredRoom(key, Start(), 1.0, False, clock(), [branch], 1))
    harness = Harness(Rooms(FakeCatalogue(), store, clock, RoomLimits(), timer=FakeTimer()), clock)
    for key in beats:
        harness.open(key, key)
    return harness


def events_of(harness: Harness, connection: str) -> list[str]:
    return [each.event for each in harness.sent.get(connection, ())]


def test_short_rooms_are_back_first_and_long_ones_still_advance() -> None:
    """Forty long rooms don't keep a short one waiting, and don't make a tick long."""
    harness = waiting({**{f"long{number}": 5_000 + number for number in range(40)}, "short": 60})
    counts = {key: room.run.event_count for key, room in harness.rooms.table.by_key.items()}
    for _ in range(45):
        began_at = harness.rooms.slices.timer()
        harness.tick()
        assert harness.rooms.slices.timer() - began_at < 0.1
    assert "keyframe" in events_of(harness, "short")
    assert all(room.run.event_count > counts[key] for key, room in harness.rooms.table.by_key.items())


def test_the_progress_is_shown_after_a_second_and_then_once_a_second() -> None:
    """Every waiting visitor hears of it, also one whose room isn't being replayed yet."""
    harness = waiting({f"room{number}": 900 for number in range(12)})
    harness.pass_time(0.95)
    assert harness.sent == {}
    harness.pass_time(1.2)
    assert [events_of(harness, key) for key in harness.rooms.table.by_key] == [[LOADING] * 2] * 12
    says = {harness.last(key)["says"] for key in harness.sent}
    assert len(says) > 1
    assert all(each.startswith("Restoring your run: ") and "%" in each for each in says)
    harness.pass_time(30)
    assert {tuple(events_of(harness, key)[-2:]) for key in harness.sent} == {(LOADING, "keyframe")}
    assert "notice" not in harness.last("room0")
