"""The budget of memory: rooms that are left stand still and make space, and traffic waits if there's none."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from server.api.messages import read_request
from server.cluster.commands import CommandRefused
from server.engine.store import PageStore
from server.rooms import memory
from server.rooms.broadcast import NO_MEMORY
from server.rooms.budget import GROWTH_SHARE
from server.rooms.dispatcher import Dispatcher
from server.rooms.limits import RoomLimits
from server.rooms.room import Room
from server.web.stores.store import Store
from server.work import finish
from tests.support.real_rooms import real_harness
from tests.support.rooms import Harness

STORY = "try-sync-or-async-textbook"
LOAD = "load writes 10/s"
GRACE_SECONDS = RoomLimits().idle_pause_seconds


def server_with(rooms_bytes: float, store: Any = None, **limits: Any) -> Harness:
    """Return a server whose rooms can grow to this size together."""
    budget_bytes = int((memory.PROGRAM_BYTES + rooms_bytes) / GROWTH_SHARE)
    return real_harness(store, memory_bytes_max=budget_bytes, **limits)


def visit(harness: Harness, key: str, event: str = "", **fields: Any) -> Room:
    """Open a visitor's tab unless it's open, send any request, and return their room a moment later."""
    if key not in harness.rooms.table.by_connection:
        harness.open(key, key)
    if event:
        harness.take(finish(Dispatcher(harness.rooms).carry_out(key, read_request(event, fields))).deliveries)
    harness.pass_time(0.5, tick_seconds=0.25)
    return harness.rooms.table.by_key[key]


def test_a_reload_is_not_noticed_and_a_longer_absence_stops_the_clock(harness: Harness) -> None:
    room = visit(harness, "ann")
    harness.rooms.close("ann")
    harness.pass_time(3)
    assert room.run.now_us == pytest.approx(3_500_000, abs=2)
    harness.pass_time(60, tick_seconds=0.5)
    stopped_us = room.run.now_us
    assert visit(harness, "ann").run.now_us == pytest.approx(stopped_us + 500_000, abs=2)
    assert stopped_us <= (GRACE_SECONDS + 0.5) * 1e6
    assert (room.commands(), harness.last("ann").get("notice")) == ([], None)


@pytest.mark.parametrize("is_paused", [False, True])
@pytest.mark.parametrize("kind", ["folder", "memory", "page"])
def test_a_room_that_is_left_makes_space_and_comes_back_whole(
    kind: str, is_paused: bool, tmp_path: Path
) -> None:
    store = PageStore() if kind == "page" else Store(tmp_path if kind == "folder" else None)
    harness = server_with(37e6, store)
    left = visit(harness, "own", "command", text=LOAD)
    visit(harness, "own", "playback", action="pause" if is_paused else "play")
    harness.rooms.close("own")
    harness.pass_time(GRACE_SECONDS + 1, tick_seconds=0.5)
    assert not visit(harness, "bob", "command", text=LOAD).is_waiting
    assert list(harness.rooms.table.by_key) == ["bob"]
    harness.rooms.close("bob")
    harness.pass_time(GRACE_SECONDS + 1, tick_seconds=0.5)
    harness.open("own", "own")
    back = harness.rooms.table.by_key["own"]
    assert (back.commands(), back.run.now_us, back.run.state) == (
        left.commands(),
        left.run.now_us,
        left.run.state,
    )
    assert (visit(harness, "own").run.now_us == left.run.now_us) is is_paused


@pytest.mark.parametrize(
    "requests",
    [
        [("command", {"text": LOAD})],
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
    harness = server_with(39e6)
    first = visit(harness, "ann", "command", text=LOAD)
    for event, fields in requests:
        room = visit(harness, "bob", event, **fields)
    at_us, commands = room.run.now_us, room.commands()
    harness.pass_time(2, tick_seconds=0.5)
    assert (harness.last("bob")["notice"], harness.last("bob")["playing"]) == (NO_MEMORY, False)
    assert (room.run.now_us, first.is_waiting) == (at_us, False)
    harness.command("load stop", "ann")
    harness.pass_time(2, tick_seconds=0.5)
    assert room.run.now_us > at_us
    assert (room.commands(), harness.last("bob").get("notice")) == (commands, None)


def test_a_reload_keeps_its_space_but_a_late_return_waits_until_it_stops_its_traffic() -> None:
    harness = server_with(39e6)
    visit(harness, "ann", "command", text=LOAD)
    harness.rooms.close("ann")
    assert visit(harness, "bob", "command", text=LOAD).is_waiting
    harness.pass_time(3, tick_seconds=0.5)
    assert not visit(harness, "ann").is_waiting
    harness.rooms.close("ann")
    harness.pass_time(GRACE_SECONDS + 2, tick_seconds=0.5)
    assert (visit(harness, "ann").is_waiting, visit(harness, "bob").is_waiting) == (True, False)
    assert not visit(harness, "ann", "command", text="load stop").is_waiting


def test_on_a_full_server_a_quiet_run_plays_on_with_fewer_events(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(memory, "EVENTS_MIN", 100)
    harness = server_with(0)
    room = visit(harness, "ann", "command", text="load writes 1/s")
    harness.pass_time(20, tick_seconds=0.5)
    assert room.run.event_count > 3 * memory.kept_events(room)
    assert room.run.now_us >= 20_000_000


def test_new_visitors_get_the_last_tenth_and_are_then_refused() -> None:
    harness = server_with(0)
    with pytest.raises(CommandRefused, match="This server is full"):  # noqa: PT012
        for number in range(20):
            visit(harness, f"visitor {number}", "command", text="write x 1")
    assert harness.rooms.count() >= 8


def test_a_run_that_outgrows_its_reservation_asks_again() -> None:
    harness = server_with(6e6, events_kept=memory.EVENTS_MIN)
    room = visit(harness, "ann", "command", text=LOAD)
    assert room.reserved_bytes
    room.run.state["nodes"]["A"]["replicas"][0]["store"].update(dict.fromkeys(range(1_000)))
    harness.pass_time(3, tick_seconds=0.5)
    assert room.is_waiting


def test_the_default_holds_the_classes_that_the_manual_promises() -> None:
    """The learners share their run until each explores, which takes the most."""
    harness, limits = real_harness(), RoomLimits()
    space_bytes = GROWTH_SHARE * limits.memory_bytes_max - memory.PROGRAM_BYTES - limits.shared_bytes_max
    assert 30 * visit(harness, "ann", "restart", scenario=STORY).reserved_bytes < space_bytes
    for key in ("bob", "cat"):
        room = visit(harness, key, "lesson", action="open", lesson="whole-pattern", step="shards", still=True)
    assert room.shared is not None
    assert memory.size_bytes(room) == memory.ROOM_BYTES + memory.EVENTS_MIN * memory.EVENT_BYTES
    assert 150 * memory.size_bytes(room) < space_bytes
    finish(room.own_run())
    assert 100 * memory.traffic_bytes(room) < space_bytes
