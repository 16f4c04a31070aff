"""Rooms without a tab get only the time that nobody else wants, and rooms that are gone are freed."""

from __future__ import annotations

import gc
import weakref

from server.hosts.web.process.pausing import paused
from server.hosts.web.stores.store import Store
from server.teaching.rooms.limits import RoomLimits
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.requests import PlaybackRequest, RestartRequest
from tests.support.real_rooms import real_harness
from tests.support.rooms import FakeCatalogue, FakeClock, FakeTimer, Harness


def crowd(left: int, watched: int) -> Harness:
    """Return rooms that each want more than a slice in every tick. The first have no tab any more."""
    clock = FakeClock()
    harness = Harness(Rooms(FakeCatalogue(), Store(None), clock, RoomLimits(), timer=FakeTimer()), clock)
    for key in [f"left{number}" for number in range(left)] + [
        f"watched{number}" for number in range(watched)
    ]:
        harness.open(key, key)
        harness.take(harness.rooms.actions.playback(key, PlaybackRequest(action="speed", speed=20)))
        if key.startswith("left"):
            harness.rooms.table.disconnect(key)
    return harness


def events(harness: Harness, prefix: str) -> list[int]:
    return [
        room.run.event_count for key, room in harness.rooms.table.by_key.items() if key.startswith(prefix)
    ]


def test_rooms_without_a_tab_take_nothing_from_the_others() -> None:
    """Rooms that want the whole server play as far beside a hundred of them as they do alone."""
    alone, crowded = crowd(0, 6), crowd(100, 6)
    for harness in (alone, crowded):
        harness.pass_time(3)
    assert sum(events(crowded, "watched")) >= 0.95 * sum(events(alone, "watched")) > 0
    assert sum(events(crowded, "left")) == 0


def test_they_never_make_a_tick_late_and_all_get_their_turn() -> None:
    """So the health check doesn't ask for a worker because of them, and nobody counts as slowed."""
    harness = crowd(100, 0)
    for _ in range(60):
        began_at = harness.rooms.slices.timer()
        harness.tick()
        assert harness.rooms.slices.timer() - began_at < 0.05
    assert min(events(harness, "left")) > 0
    assert harness.rooms.ticker.slowed_count() == 0


def test_a_visitor_does_not_pay_for_a_room_that_they_have_left() -> None:
    """Their share is whole for the page that they've gone to."""
    harness = crowd(1, 0)
    harness.pass_time(1)  # They've earned what the opening cost.
    harness.rooms.shares.rate = 0.0
    before = harness.rooms.shares.left_seconds("left0")
    harness.pass_time(1)
    assert harness.rooms.shares.left_seconds("left0") == before


def test_a_room_that_ends_while_it_is_copied_is_freed() -> None:
    """A paused copy refers to its room from a stack that Python's collector can't see."""
    harness = real_harness(timer=FakeTimer(), events_kept=100, checkpoint_events=100)
    harness.rooms.slices.paused = lambda work: paused(
        lambda pause: [pause() for _ in range(99)] and work(pause)
    )
    harness.open()
    harness.command("load writes 20/s")
    while harness.rooms.table.by_key["key"].checkpoints.taking is None:
        harness.tick()
    run = weakref.ref(harness.rooms.table.by_key["key"].run)
    harness.rooms.actions.restart("tab", RestartRequest())
    harness.sent.clear()
    gc.collect()
    assert run() is None
