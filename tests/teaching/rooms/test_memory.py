"""The budget of memory: rooms that are left stand still and make space, and traffic waits if there's none."""

from __future__ import annotations

import tracemalloc
from contextlib import AbstractContextManager
from pathlib import Path
from typing import Any

import pytest

from server.hosts.api.messages import read_request
from server.hosts.in_browser.store import PageStore
from server.hosts.web.stores.store import Store
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms import memory
from server.teaching.rooms.broadcast import NO_MEMORY
from server.teaching.rooms.budget import GROWTH_BYTES, GROWTH_SHARE, LIGHT_SHARE, TOO_HEAVY
from server.teaching.rooms.dispatcher import Dispatcher
from server.teaching.rooms.limits import RoomLimits
from server.teaching.rooms.room import Room
from server.work import finish
from tests.support.real_rooms import real_harness
from tests.support.rooms import FakeTimer, Harness

STORY = "try-sync-or-async-textbook"
LOAD = "load writes 10/s"
ONE_RUN_BYTES = 6.8e6
"""Space for two visitors, of whom only one can play traffic."""
GRACE_SECONDS = RoomLimits().idle_pause_seconds


def server_with(rooms_bytes: float, store: Any = None, **limits: Any) -> Harness:
    """Return a server whose light rooms can grow to this size together."""
    budget_bytes = int((memory.PROGRAM_BYTES + rooms_bytes) / LIGHT_SHARE)
    return real_harness(store, memory_bytes_max=budget_bytes, **limits)


def visit(harness: Harness, key: str, event: str = "", **fields: Any) -> Room:
    """Open a visitor's tab unless it's open, send any request, and return their room a moment later."""
    if key not in harness.rooms.table.by_connection:
        harness.open(key, key)
    if event:
        harness.take(finish(Dispatcher(harness.rooms).carry_out(key, read_request(event, fields))).deliveries)
    harness.pass_time(0.5, tick_seconds=0.25)
    return harness.rooms.table.by_key[key]


def fill(harness: Harness, share: float) -> None:
    """Let the heap take a share of the budget, which no collection frees."""
    budget = harness.rooms.table.budget
    budget.heap_bytes = lambda: int(share * harness.rooms.limits.memory_bytes_max)
    harness.pass_time(2, tick_seconds=0.5)
    budget.claim_collection()


def grow(room: Room, more_bytes: float) -> Room:
    """Make a room this much larger, by giving it keys."""
    keys = range(int(more_bytes / memory.KEY_BYTES))
    room.run.state["nodes"]["A"]["replicas"][0]["store"].update(dict.fromkeys(keys))
    return room


def test_a_reload_is_not_noticed_and_a_longer_absence_stops_the_clock(harness: Harness) -> None:
    room = visit(harness, "ann")
    harness.rooms.table.disconnect("ann")
    harness.pass_time(3)
    assert room.run.now_us == pytest.approx(3_500_000, abs=2)
    harness.pass_time(60, tick_seconds=0.5)
    stopped_us = room.run.now_us
    assert visit(harness, "ann").run.now_us == pytest.approx(stopped_us + 500_000, abs=2)
    assert stopped_us <= (GRACE_SECONDS + 0.5) * 1e6
    assert (room.commands(), harness.last("ann").get("notice")) == ([], None)


@pytest.mark.one_in(3)
@pytest.mark.parametrize("is_paused", [False, True])
@pytest.mark.parametrize("kind", ["folder", "memory", "page"])
def test_a_room_that_is_left_makes_space_and_comes_back_whole(
    kind: str, is_paused: bool, tmp_path: Path
) -> None:
    store = PageStore() if kind == "page" else Store(tmp_path if kind == "folder" else None)
    harness = server_with(4.75e6, store)
    left = visit(harness, "own", "press", commands=[LOAD])
    harness.pass_time(10, tick_seconds=0.5)
    visit(harness, "own", "playback", action="pause" if is_paused else "play")
    harness.rooms.table.disconnect("own")
    harness.pass_time(GRACE_SECONDS + 1, tick_seconds=0.5)
    assert not visit(harness, "bob", "press", commands=[LOAD]).playback.awaits_memory
    assert list(harness.rooms.table.by_key) == ["bob"]
    harness.rooms.table.disconnect("bob")
    harness.pass_time(GRACE_SECONDS + 1, tick_seconds=0.5)
    harness.open("own", "own")
    back = harness.rooms.table.by_key["own"]
    assert (back.commands(), back.run.now_us) == (left.commands(), left.run.now_us)
    # A verdict says whether operations were forgotten, and the replay has forgotten none.
    assert {**back.run.state, "verdicts": {}} == {**left.run.state, "verdicts": {}}
    assert (visit(harness, "own").run.now_us == left.run.now_us) is is_paused


@pytest.mark.parametrize(
    "requests",
    [
        [("press", {"commands": [LOAD]})],
        [("press", {"id": "1", "commands": ["try share-the-reads", LOAD]})],
        [("restart", {"scenario": STORY})],
        [("restart", {"scenario": STORY, "lanes": [{"replication": "async"}, {"replication": "sync"}]})],
        [("open", {"link": "v=1&do=0:load+writes+10/s&end=1000"}), ("playback", {"action": "play"})],
        [
            ("lesson", {"action": "open", "lesson": "whole-pattern", "step": "shards"}),
            ("playback", {"action": "play"}),
        ],
    ],
    ids=["command", "button", "story", "comparison", "link", "lesson"],
)
def test_traffic_waits_for_space_and_then_goes_on_by_itself(requests: list[tuple[str, Any]]) -> None:
    harness = server_with(ONE_RUN_BYTES)
    first = visit(harness, "ann", "press", commands=[LOAD])
    for event, fields in requests:
        room = visit(harness, "bob", event, **fields)
    at_us, commands = room.run.now_us, room.commands()
    harness.pass_time(2, tick_seconds=0.5)
    assert (harness.last("bob")["notice"], harness.last("bob")["playing"]) == (NO_MEMORY, False)
    assert (room.run.now_us, first.playback.awaits_memory) == (at_us, False)
    harness.command("load stop", "ann")
    harness.pass_time(2, tick_seconds=0.5)
    assert room.run.now_us > at_us
    assert (room.commands(), harness.last("bob").get("notice")) == (commands, None)


def test_a_reload_keeps_its_space_but_a_late_return_waits_until_it_stops_its_traffic() -> None:
    harness = server_with(ONE_RUN_BYTES)
    visit(harness, "ann", "press", commands=[LOAD])
    harness.rooms.table.disconnect("ann")
    assert visit(harness, "bob", "press", commands=[LOAD]).playback.awaits_memory
    harness.pass_time(3, tick_seconds=0.5)
    assert not visit(harness, "ann").playback.awaits_memory
    harness.rooms.table.disconnect("ann")
    harness.pass_time(GRACE_SECONDS + 2, tick_seconds=0.5)
    assert (visit(harness, "ann").playback.awaits_memory, visit(harness, "bob").playback.awaits_memory) == (
        True,
        False,
    )
    assert not visit(harness, "ann", "press", commands=["load stop"]).playback.awaits_memory


def test_a_paused_room_gives_its_space_to_one_that_waits() -> None:
    harness = server_with(ONE_RUN_BYTES)
    paused = visit(harness, "ann", "press", commands=[LOAD])
    assert visit(harness, "bob", "press", commands=[LOAD]).playback.awaits_memory
    visit(harness, "ann", "playback", action="pause")
    harness.pass_time(2, tick_seconds=0.5)
    assert (paused.reserved_bytes, visit(harness, "bob").playback.awaits_memory) == (0, False)
    assert paused.size_bytes < 1e6


@pytest.mark.parametrize("text", ["load writes 1/s", LOAD])
def test_on_a_full_server_a_steady_run_plays_on_with_fewer_events(
    text: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(memory, "EVENTS_MIN", 100)
    harness = server_with(4e6)
    room = visit(harness, "ann", "press", commands=[text])
    harness.pass_time(20, tick_seconds=0.5)
    assert room.run.event_count > 3 * memory.kept_events(room)
    assert room.run.now_us >= 20_000_000


def test_new_visitors_get_the_last_tenth_and_are_then_refused() -> None:
    harness = real_harness(memory_bytes_max=int(memory.PROGRAM_BYTES / GROWTH_SHARE))
    with pytest.raises(CommandRefused, match="This server is full"):  # noqa: PT012
        for number in range(20):
            visit(harness, f"visitor {number}", "press", commands=["write x 1"])
    assert harness.rooms.count() >= 8


def test_a_run_that_outgrows_its_reservation_asks_again() -> None:
    harness = server_with(6e6)
    room = visit(harness, "ann", "press", commands=[LOAD])
    assert room.reserved_bytes
    room.run.state["nodes"]["A"]["replicas"][0]["store"].update(dict.fromkeys(range(1_000)))
    harness.pass_time(3, tick_seconds=0.5)
    assert room.playback.awaits_memory


@pytest.mark.one_in(2)
@pytest.mark.parametrize(
    "commands",
    [[LOAD], ["set outstanding none", "set keys 1000", "load writes 1000/s", "load reads 1000/s by 2"]],
)
def test_the_estimate_is_close_to_what_a_run_allocates(commands: list[str]) -> None:
    """The operations of an overloaded cluster take more than its events."""
    room = visit(real_harness(), "ann", "press", id="1", commands=commands)
    room.playback.pause(room.run)
    estimated_bytes = memory.size_bytes(room)
    tracemalloc.start()
    try:
        while room.run.event_count < 15_000:
            room.run.step()
            room.run.take_steps()
        allocated_bytes = tracemalloc.get_traced_memory()[0]
    finally:
        tracemalloc.stop()
    assert 0.9 < (memory.size_bytes(room) - estimated_bytes) / allocated_bytes < 1.5


def test_what_the_estimate_misses_stops_traffic_and_is_collected_once() -> None:
    harness = server_with(20e6)
    budget, room = harness.rooms.table.budget, visit(harness, "ann", "press", commands=[LOAD])
    assert not budget.claim_collection()
    budget.heap_bytes = lambda: room.limits.memory_bytes_max
    harness.pass_time(2, tick_seconds=0.5)
    assert (room.playback.awaits_memory, budget.claim_collection()) == (False, True)  # It may be garbage.
    harness.pass_time(2, tick_seconds=0.5)
    assert (room.playback.awaits_memory, budget.claim_collection()) == (True, False)
    budget.heap_bytes = lambda: memory.PROGRAM_BYTES
    harness.pass_time(2, tick_seconds=0.5)
    assert not room.playback.awaits_memory


def test_a_stored_run_waits_for_space_and_comes_back_whole(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(memory, "EVENTS_MIN", 100)
    harness = server_with(20e6, timer=FakeTimer())
    budget, left = harness.rooms.table.budget, visit(harness, "ann", "press", commands=[LOAD])
    harness.rooms.table.disconnect("ann")
    harness.pass_time(GRACE_SECONDS + 1, tick_seconds=0.5)
    fill(harness, 0.97)
    assert not harness.rooms.count()
    back = visit(harness, "ann")
    harness.pass_time(2, tick_seconds=0.5)
    assert (back.is_loading, harness.last("ann")) == (True, {"says": NO_MEMORY})
    budget.heap_bytes = lambda: 0
    harness.pass_time(5, tick_seconds=0.25)
    assert (back.playback.replay, back.commands()) == (None, left.commands())
    assert back.run.now_us > left.run.now_us


def test_a_link_that_does_not_fit_says_so_and_can_be_left(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(memory, "EVENTS_MIN", 100)
    harness = server_with(20e6, timer=FakeTimer())
    fill(harness, 0.97)
    visit(harness, "ann", "open", link="v=1&do=0:load+writes+10/s&end=60000&look=59000")
    harness.pass_time(2, tick_seconds=0.5)
    keyframes = [each.payload for each in harness.sent["ann"] if each.event == "keyframe"]
    assert (keyframes[-1].get("notice"), harness.last("ann")) == (NO_MEMORY, {"says": NO_MEMORY})
    room = visit(harness, "ann", "restart", seed=2)
    assert (room.playback.replay, room.playback.awaits_memory) == (None, False)


def test_replays_that_wait_for_space_take_no_turns_from_another(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(memory, "EVENTS_MIN", 100)
    harness = server_with(20e6, timer=FakeTimer(), restored_at_once=1)
    fill(harness, 0.97)
    link = "v=1&do=0:load+writes+10/s&end=60000&look=59000"
    waiting = [visit(harness, key, "open", link=link) for key in ("ann", "bob", "cat")]
    quiet = visit(harness, "dan", "open", link="v=1&do=0:write+x+1&end=3000000&look=2999000")
    assert quiet.is_loading
    while quiet.is_loading:
        before = quiet.run.event_count
        harness.tick(0.25)
        assert quiet.run.event_count > before
    assert all(room.playback.awaits_memory for room in waiting)


def test_a_checkpoint_is_left_out_if_copying_would_pass_the_budget(monkeypatch: pytest.MonkeyPatch) -> None:
    harness = server_with(20e6, events_kept=200, checkpoint_events=200)
    room = visit(harness, "ann", "press", commands=[LOAD])
    before = room.checkpoints.packed_bytes
    with monkeypatch.context() as patch:
        patch.setattr(harness.rooms.table.budget, "used_bytes", room.limits.memory_bytes_max)
        assert not harness.rooms.table.budget.admit_copy(room)
        patch.setattr(harness.rooms.table.budget, "admit_copy", lambda _: False)
        harness.pass_time(5, tick_seconds=0.5)
    assert (room.checkpoints.packed_bytes, room.run.now_us >= 5_000_000) == (before, True)
    harness.pass_time(5, tick_seconds=0.5)
    assert room.checkpoints.packed_bytes > before


# --- light and heavy visitors --------------------------------------------------------------------


def crowded(*sizes_bytes: float) -> tuple[Harness, list[Room]]:
    """Return a server of 400 MB, with a paused room of heavy traffic for each size."""
    harness, rooms = real_harness(memory_bytes_max=400_000_000), []
    for number, size_bytes in enumerate(sizes_bytes):
        visit(harness, f"heavy {number}", "playback", action="speed", speed=0.1)
        visit(harness, f"heavy {number}", "press", commands=["load writes 500/s"])
        rooms.append(grow(visit(harness, f"heavy {number}", "playback", action="pause"), size_bytes))
    harness.pass_time(2, tick_seconds=0.5)
    return harness, rooms


@pytest.mark.parametrize("action", ["play", "pause"])
def test_light_newcomers_play_at_once_and_the_largest_heavy_room_gives_way(action: str) -> None:
    harness, heavy = crowded(36e6, 40e6, 36e6, 36e6, 36e6)
    for room in heavy:
        assert visit(harness, room.key, "playback", action=action).playback.awaits_memory is (
            action == "play"
        )
    commands, now_us = heavy[1].commands(), heavy[1].run.now_us
    for number in range(8):
        assert not visit(harness, f"light {number}", "press", commands=[LOAD]).playback.awaits_memory
        if number == 1:
            assert all(room.tabs for room in heavy)  # The first ones have a share of their own.
    assert [bool(room.tabs) for room in heavy] == [True, False, True, True, True]
    assert harness.last("heavy 1") == {"says": TOO_HEAVY}
    back = visit(harness, "heavy 1")
    assert (back.commands(), back.run.now_us >= now_us) == (commands, True)


def test_light_traffic_that_has_played_long_is_not_unloaded_for_a_newcomer() -> None:
    harness = server_with(20e6)
    visit(harness, "ann", "press", commands=[LOAD])
    long = grow(visit(harness, "ann", "playback", action="pause"), 11e6)
    harness.pass_time(2, tick_seconds=0.5)
    assert [
        visit(harness, key, "press", commands=[LOAD]).playback.awaits_memory for key in ("bob", "cat")
    ] == [
        False,
        True,
    ]
    assert long.tabs


def test_traffic_waits_while_a_second_run_of_the_largest_room_still_fits() -> None:
    harness, (room,) = crowded(120e6)
    assert visit(harness, room.key, "playback", action="play").playback.awaits_memory


def second_run(harness: Harness, visitor: str) -> AbstractContextManager[bool]:
    """Ask for a second run without waiting for a turn. Sleeping lets the server's time pass."""
    return harness.rooms.table.budget.second_run(visitor, 0, harness.tick)


def test_large_second_runs_take_turns_on_a_full_server_and_small_ones_never_wait() -> None:
    harness, _ = crowded(*[36e6] * 5)
    visit(harness, "light", "press", commands=[LOAD])
    with (
        second_run(harness, "heavy 0") as first,
        second_run(harness, "heavy 1") as second,
        second_run(harness, "light") as light,
    ):
        assert (first, second, light) == (True, False, True)
    with second_run(harness, "heavy 1") as second:
        assert second


def test_second_runs_that_fit_begin_together() -> None:
    harness, _ = crowded(20e6, 20e6)
    with second_run(harness, "heavy 0") as first, second_run(harness, "heavy 1") as second:
        assert (first, second) == (True, True)


def test_a_second_run_and_its_garbage_cost_nobody_their_place_and_are_collected_before_the_next() -> None:
    harness, heavy = crowded(*[36e6] * 5)
    budget, claims = harness.rooms.table.budget, []
    with second_run(harness, "heavy 0"):
        budget.heap_bytes = lambda: 380_000_000
        harness.pass_time(2, tick_seconds=0.5)
        assert not budget.claim_collection()
    harness.pass_time(1.5, tick_seconds=0.5)
    assert not visit(harness, "light", "press", commands=[LOAD]).playback.awaits_memory
    assert all(room.tabs for room in heavy)
    with budget.second_run("heavy 1", 0, lambda _: claims.append(budget.claim_collection())):
        assert claims == [True]


def test_undo_on_a_full_server_keeps_no_more_events_than_its_room(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(memory, "EVENTS_MIN", 100)
    harness = server_with(4e6)
    visit(harness, "ann", "press", commands=[LOAD])
    harness.pass_time(5, tick_seconds=0.5)
    before = memory.kept_events(visit(harness, "ann", "press", commands=["kill B"]))
    assert memory.kept_events(visit(harness, "ann", "undo")) < 1.1 * before


def test_the_default_holds_the_classes_that_the_manual_promises() -> None:
    """Each has reserved space to grow. Only a run that has played for minutes has all its events."""
    harness, limits = real_harness(), RoomLimits()
    space_bytes = GROWTH_SHARE * limits.memory_bytes_max - memory.PROGRAM_BYTES - limits.shared_bytes_max
    assert 300 * visit(harness, "own", "press", commands=["load writes 6/s"]).reserved_bytes < space_bytes
    story_bytes = visit(harness, "ann", "restart", scenario=STORY).reserved_bytes
    assert 30 * (story_bytes + limits.events_kept * memory.EVENT_BYTES) < space_bytes
    for key in ("bob", "cat"):
        room = visit(harness, key, "lesson", action="open", lesson="whole-pattern", step="shards", still=True)
    assert room.shared is not None
    assert memory.size_bytes(room) == memory.ROOM_BYTES + memory.TAB_BYTES
    finish(room.own_run())
    assert 100 * (memory.size_bytes(room) + GROWTH_BYTES) < space_bytes
