"""The promises of a store, on SQLite and PostgreSQL alike: one owner, and no OK for what wasn't stored."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest

from server.hosts.real_servers.problems import wait_for
from server.runs.run.branches import Branch, TimedCommand
from server.runs.run.start import Start
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms import storage
from server.teaching.rooms.leases import MOVED, Interrupted
from server.teaching.rooms.requests import PlaybackRequest, RestartRequest
from server.teaching.rooms.storage import Displaced, StoredRoom
from server.teaching.rooms.transfer import DAY_SECONDS
from tests.support.halls import RIGHT, WRONG, Lecture, Screen
from tests.support.rooms import Harness, MakeHarness
from tests.support.stores import Shared, put_command, put_room

CAUSES = {"full": storage.FULL, "newer": storage.NEWER, "read-only": storage.UNUSABLE}
AWKWARD = "it's 100% ? %s \\ $$ ; -- é 😀"
PROGRESS = {"version": 1, "steps": {}, "quizzes": {}, "drills": {}}
Worker = Callable[[], Harness]


@pytest.fixture
def worker(shared: Shared, make_harness: MakeHarness) -> Worker:
    return lambda **limits: make_harness(shared.open(), **limits)


def given(harness: Harness) -> list[str]:
    return [text for *_, text in harness.run().state["commands"]]


def tick_until(harness: Harness, is_done: Callable[[], object]) -> None:
    wait_for(lambda: harness.tick(0.5) or is_done(), "the worker to notice")


def last_event(harness: Harness, tab: str = "tab") -> str:
    return harness.sent[tab][-1].event


# --- what's stored ---


def test_a_room_comes_back_as_it_was_stored(shared: Shared) -> None:
    store, long_us = shared.open(), 86_400_000_000
    branches = [Branch(1, "main", None, 0, 9, long_us), Branch(2, AWKWARD, 1, 5, 3, 7)]
    commands = {1: [TimedCommand(long_us + at, f"write x {at}") for at in range(250)]}
    room = StoredRoom(
        AWKWARD, Start(seed=2**53, file=AWKWARD), 0.1, True, 1.8e9 + 0.123, branches, 2, commands
    )
    epoch = store.claim(room.key, 5.0)
    store.commit(room.key, epoch, store.whole_change(room))
    commands[2], branches[1].now_us, room.playing = [TimedCommand(6, AWKWARD)], 8, False
    change = store.position_change(room) + store.command_change(room.key, 2, 1, commands[2][0])
    store.commit(room.key, epoch, change)
    assert shared.open().load(room.key) == room
    assert store.load("another") is None


def test_a_change_is_stored_whole_or_not_at_all(shared: Shared) -> None:
    store, room = shared.open(), StoredRoom("key", Start(), 1.0, True, 5.0, [Branch(1, "main", None)], 1)
    twice = store.command_change("key", 1, 1, TimedCommand(0, "a private row")) * 2
    with pytest.raises(storage.StoreUnusable) as failure:
        store.commit("key", store.claim("key", 5.0), store.whole_change(room) + twice)
    assert (store.load("key"), failure.value.is_uncertain) == (None, False)
    assert "private" not in str(failure.value)


def test_workers_share_the_secret_and_the_progress_codes(shared: Shared) -> None:
    one, other = shared.open(), shared.open()
    assert one.secret() == other.secret()
    for code in "DACB":
        one.keep_progress(code, AWKWARD + code, 100.0, 0.0, 3)
    assert [other.kept_progress(code, 0.0) for code in "DAB"] == [None, AWKWARD + "A", AWKWARD + "B"]
    assert other.kept_progress("B", 101.0) is None
    one.check()
    assert shared.sql("SELECT count(*) FROM progress") == [(3,)]


def test_a_forgotten_room_takes_no_write_from_its_last_owner(shared: Shared) -> None:
    store, room = shared.open(), StoredRoom("key", Start(), 1.0, True, 5.0, [Branch(1, "main", None)], 1)
    put_room(store, room)
    epoch = store.claim("key", 10.0)
    assert store.forget_unseen_since(9.0, 0.0) == 0, "it has just been opened"
    assert store.forget_unseen_since(11.0, 0.0) == 1
    assert shared.sql("SELECT * FROM owner") == shared.sql("SELECT * FROM branch") == []
    assert store.claim("key", 12.0) != epoch
    with pytest.raises(Displaced):
        store.commit("key", epoch, store.whole_change(room))


def test_a_paused_room_with_an_open_tab_isnt_forgotten(shared: Shared, worker: Worker) -> None:
    harness = worker()
    harness.open()
    harness.take(harness.rooms.actions.playback("tab", PlaybackRequest("pause")))
    harness.tick(20 * 3600)
    harness.command("write x 1")  # It's stored after the tick's note.
    assert harness.rooms.store.forget_unseen_since(harness.clock.now - 3600, 0.0) == 0


# --- one owner ---


@pytest.mark.parametrize(
    "request_",
    [
        lambda rooms: rooms.presses.give("tab", ["write late 1"]),
        lambda rooms: rooms.actions.playback("tab", PlaybackRequest("speed", 4.0)),
        lambda rooms: rooms.actions.restart("tab", RestartRequest(seed=9)),
    ],
    ids=["command", "playback", "restart"],
)
def test_a_displaced_owner_changes_nothing(worker: Worker, request_: Callable[..., object]) -> None:
    first, second = worker(), worker()
    first.open()
    first.command("write x 1")
    second.open()
    second.command("write y 2")
    with pytest.raises(Interrupted, match=MOVED):
        request_(first.rooms)
    first.tick()
    assert (last_event(first), first.rooms.count()) == ("room.interrupted", 0)
    first.open()
    assert (given(first), first.last()["speed"]) == (["write x 1", "write y 2"], 1.0)


def test_an_idle_owner_notices_that_it_was_displaced(worker: Worker) -> None:
    first, second = worker(), worker()
    first.open()
    first.take(first.rooms.actions.playback("tab", PlaybackRequest("pause")))
    second.open()
    tick_until(first, lambda: last_event(first) == "room.interrupted")
    assert first.rooms.health()["ok"]


def test_an_old_copy_serves_no_new_tab_and_no_download(worker: Worker) -> None:
    """The first worker hasn't ticked since, as if it had been frozen."""
    first, second = worker(), worker()
    first.open()
    assert first.rooms.table.is_open_here("key")
    second.open()
    second.command("write y 2")
    first.open(connection="new tab")
    assert (given(first), last_event(first)) == (["write y 2"], "room.interrupted")
    assert not second.rooms.table.is_open_here("key")
    first.command("write z 3", "new tab")


def test_a_cached_run_isnt_used_after_another_worker_has_had_the_room(worker: Worker) -> None:
    first, second = worker(replayed_events_max=0, checkpoint_events=5, events_kept=5, rooms_max=1), worker()
    first.open()
    first.command("write x 1")
    first.pass_time(2, 0.5)
    first.rooms.table.disconnect("tab")
    first.open("other", "other tab")  # This unloads the first room, and caches its run.
    assert "key" in first.rooms.loader._cached
    first.rooms.table.disconnect("other tab")
    second.open()
    second.rooms.actions.restart("tab", RestartRequest(seed=9))
    second.command("write y 2")
    second.pass_time(3, 0.5)
    second.rooms.save()
    first.open()
    assert given(first) == ["write y 2"]


def test_a_hall_moves_with_all_of_its_votes(shared: Shared, tmp_path: Path) -> None:
    first = Lecture(tmp_path, shared.open)
    stays, _ = first.voters(RIGHT, WRONG)
    second = first.on_another_worker()
    assert second.phone(2).vote(RIGHT) == {"ok": True}
    first.pause_seconds = 0
    assert stays.vote(WRONG)["error"]["kind"] == "lost", "the phone will send it again"
    for screen in (stays, first.wall):
        assert MOVED in screen.last("interrupted")["says"]
        assert not screen.socket.is_connected("/hall")
    console = Screen(first, first.browser, role="console")
    assert console.last()["vote"]["counts"] == [2, 1]
    assert second.browser.get(f"/hall/{first.code}/votes.csv").status_code == 200
    assert not console.act("next")["ok"]


def test_a_displaced_worker_doesnt_confirm_a_repeated_answer(shared: Shared, tmp_path: Path) -> None:
    first = Lecture(tmp_path, shared.open)
    (phone,) = first.voters(RIGHT)
    assert first.on_another_worker().phone(0).vote(WRONG) == {"ok": True}
    assert not phone.vote(RIGHT)["ok"]


def test_an_old_copy_of_a_hall_isnt_resumed(shared: Shared, tmp_path: Path) -> None:
    first = Lecture(tmp_path, shared.open)
    second = first.on_another_worker()
    wall = Screen(second, second.browser, role="wall")
    wall.act("next")
    assert Screen(first, first.browser, role="wall").last()["number"] == wall.last()["number"]
    assert shared.sql("SELECT count(*) FROM owner") == [(1,)]
    assert "There's no lecture" in first.phone(code="ZZZZZ").last("closed")["says"]
    assert shared.sql("SELECT count(*) FROM owner") == [(1,)]


def test_halls_without_answers_are_forgotten_first(shared: Shared, tmp_path: Path) -> None:
    lecture = Lecture(tmp_path, shared.open)
    lecture.voters(RIGHT)
    rehearsal, halls = lecture.start(address="/play")["code"], lecture.store.halls
    recent = halls.recent(halls.load(rehearsal)[0].speaker, 5)
    assert [(hall.code, hall.has_counts) for hall in recent] == [
        (rehearsal, False),
        (lecture.code, True),
    ]
    assert halls.recent(recent[0].speaker, 1) == recent, "counts are listed however old they are"
    halls.forget(0.0, 0.0, 1)
    assert (halls.has(rehearsal), halls.has(lecture.code)) == (False, True)
    halls.forget(0.0, lecture.clock.now + 1, 1)
    assert shared.sql("SELECT * FROM answer") == []
    assert not lecture.wall.act("next")["ok"]


# --- a store that fails ---


@pytest.mark.parametrize("how", CAUSES)
def test_a_command_that_isnt_stored_is_refused_and_leaves_no_trace(
    shared: Shared, worker: Worker, how: str, caplog: pytest.LogCaptureFixture
) -> None:
    harness = worker()
    harness.open()
    harness.command("write x 1")
    harness.sent.clear()
    with shared.failing(how):
        with pytest.raises(Interrupted, match=f"{CAUSES[how]} Nothing was changed"):
            harness.command(f"write {'y' * 9000} 2")  # It's too large for the space left in a page.
        with pytest.raises(Interrupted):
            harness.rooms.table.room_for("tab")
        harness.tick()
        assert [each.event for each in harness.sent["tab"]] == ["room.interrupted"]
        assert CAUSES[how] in harness.last()["says"]
        assert not harness.rooms.health()["ok"]
        assert caplog.text.count("Can't save rooms in") == 1
    assert "private" not in caplog.text
    tick_until(harness, lambda: harness.rooms.health()["ok"])
    harness.open()
    harness.command("write z 3")
    assert given(harness) == ["write x 1", "write z 3"]


@pytest.mark.parametrize("how", CAUSES)
def test_a_failure_shows_without_any_visitor(shared: Shared, worker: Worker, how: str) -> None:
    harness = worker()
    with shared.failing(how):
        tick_until(harness, lambda: not harness.rooms.health()["ok"])
    tick_until(harness, lambda: harness.rooms.health()["ok"])


def test_a_room_plays_on_while_only_its_position_cant_be_stored(shared: Shared, worker: Worker) -> None:
    harness = worker()
    harness.open()
    with shared.failing("read-only"):
        harness.pass_time(12, 0.5)
        with pytest.raises(Interrupted):
            harness.open("new", "new tab")
    harness.command("write x 1")
    assert harness.run().now_us == 12_000_000


def test_a_press_or_vote_that_isnt_stored_is_refused(shared: Shared, tmp_path: Path) -> None:
    lecture = Lecture(tmp_path, shared.open)
    (phone,) = lecture.voters(RIGHT)
    number = lecture.wall.last()["number"]
    with shared.failing("read-only"):
        assert phone.vote(WRONG)["error"]["kind"] == "lost"
        assert storage.UNUSABLE in lecture.phone(1).last("interrupted")["says"]
        page = lecture.browser.get(f"/join/{lecture.code}")
        assert (page.status_code, "use its database" in page.text) == (503, True)
        assert "use its database" in lecture.browser.post("/progress", json=PROGRESS).json["error"]["says"]
    console = Screen(lecture, lecture.browser, role="console")
    with shared.failing("read-only"):
        assert storage.UNUSABLE in console.act("next")["error"]["says"]
    assert console.last()["number"] == number
    console = Screen(lecture, lecture.browser, role="console")
    assert (console.last()["number"], console.last()["vote"]["counts"]) == (number, [1, 0])
    code = lecture.browser.post("/progress", json=PROGRESS).json["code"]
    assert lecture.browser.post("/progress/fetch", json={"code": code}).json["ok"]


def test_a_room_that_cant_be_replayed_takes_no_command_and_stays_stored(worker: Worker) -> None:
    first, second = worker(), worker()
    first.open()
    put_command(first.rooms.store, "key", 1, 1, TimedCommand(0, "nonsense"))
    second.open()
    assert "could only be restored" in second.last()["notice"]
    with pytest.raises(CommandRefused, match="Start a new run"):
        second.command("write x 1")
    assert second.rooms.store.load("key").commands == {1: [TimedCommand(0, "nonsense")]}
    second.rooms.actions.restart("tab", RestartRequest())
    second.command("write x 1")


# --- space ---


def test_the_used_bytes_follow_what_is_stored(shared: Shared) -> None:
    store = shared.open()
    empty = store.used_bytes()
    commands = {1: [TimedCommand(at, "x" * 500) for at in range(1_000)]}
    put_room(
        store,
        StoredRoom("key", Start(file="x" * 500_000), 1, True, 5, [Branch(1, "main", None)], 1, commands),
    )
    assert 1_000_000 < store.used_bytes() - empty < 1_400_000
    store.forget_unseen_since(10, 10)
    assert store.used_bytes() - empty < 50_000


def test_the_copies_of_browsers_dont_count_towards_the_rooms(shared: Shared) -> None:
    store = shared.open()
    empty = store.used_bytes()
    store.database.write(("INSERT INTO mirror VALUES ('key', 0, ?, '{}', ?)", [500_000, "x" * 500_000]))
    assert abs(store.used_bytes() - empty) < 10_000


def played(key: str, seen_at: float, size_bytes: int = 0) -> StoredRoom:
    commands = {1: [TimedCommand(0, "write x 1")]}
    return StoredRoom(
        key, Start(file="x" * size_bytes), 1, True, seen_at, [Branch(1, "main", None)], 1, commands
    )


def test_a_run_that_somebody_played_stays_30_days_from_its_last_use(shared: Shared, worker: Worker) -> None:
    harness = worker()
    store, now = harness.rooms.store, harness.clock.now

    def left_after(days: float, *keys: str) -> None:
        harness.tick(days * DAY_SECONDS)
        found = sorted((key,) for key in keys)
        tick_until(harness, lambda: sorted(shared.sql("SELECT key FROM room")) == found)

    for key in ("back", "gone", "gone-compare", "gone-lesson"):
        put_room(store, played(key, now))
    put_room(store, replace(played("untouched", now), commands={}))
    left_after(29, "back", "gone", "gone-compare")
    store.claim("back", harness.clock.now)
    store.database.write(*store.position_change(played("back", harness.clock.now)))
    left_after(29, "back")
    left_after(2)


def test_old_runs_are_deleted_before_anything_is_refused(shared: Shared, worker: Worker) -> None:
    limits = ("large_rooms_until_bytes", "new_rooms_until_bytes", "stored_bytes_max")
    harness = worker(**dict.fromkeys(limits, 2_500_000))
    store, space = harness.rooms.store, harness.rooms.saver.space
    for days in (3, 4, 2, 0):
        put_room(store, played(f"days{days}", harness.clock.now - days * DAY_SECONDS, 1_000_000))
    tick_until(harness, lambda: 0 < space.used_bytes < 2_500_000)
    assert sorted(shared.sql("SELECT key FROM room")) == [("days0",), ("days2",)]
    harness.open()
    # This passes every limit until the next sweep.
    harness.rooms.actions.begin("tab", Start(file="x" * 1_000_000))
    harness.command("write x 1")
    harness.tick(60)
    tick_until(harness, lambda: store.load("days2") is None)
    assert store.load("days0") is not None
