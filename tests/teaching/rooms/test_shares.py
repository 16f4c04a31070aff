"""Visitors share the server's time fairly, and a long run is copied without holding anybody up."""

from __future__ import annotations

from collections.abc import Generator
from typing import Any

import pytest

from server.hosts.web.process.pausing import paused
from server.hosts.web.process.scheduler import REQUEST_DEBT_SECONDS, Scheduler
from server.runs.run.run import Run
from server.teaching.rooms import checkpoints
from server.teaching.rooms.copies import RunCopy, RunMoved
from server.teaching.rooms.requests import PlaybackRequest
from server.teaching.rooms.shares import SLOWED, Shares, fair_rate
from server.work import finish
from tests.support.real_rooms import branch, play, real_harness
from tests.support.rooms import FakeClock, FakeRun, FakeTimer, Harness, MakeHarness


@pytest.mark.parametrize(
    ("demands", "rate"),
    [([], 1), ([0.9], 1), ([0.1, 0.7], 0.9), ([0.2, 0.5, 0.6], 0.4), ([0.3] * 10, 0.1)],
)
def test_what_some_leave_is_shared_by_the_others(demands: list[float], rate: float) -> None:
    """Those who need little get it all, and the rest is split evenly."""
    assert fair_rate(demands) == pytest.approx(rate)


# --- rooms -----------------------------------------------------------------------------------------


@pytest.fixture
def server(make_harness: MakeHarness, monkeypatch: pytest.MonkeyPatch) -> Harness:
    """Return rooms in which every event takes 2 ms, on the same clock that makes runs play."""
    harness, step = make_harness(), FakeRun.step

    def slow_step(run: FakeRun) -> bool:
        harness.clock.now += 0.002
        return step(run)

    monkeypatch.setattr(FakeRun, "step", slow_step)
    return harness


def open_room(server: Harness, key: str, speed: float) -> None:
    """Open a room that needs a fiftieth of the server at normal speed."""
    server.open(key, key)
    server.rooms.table.by_key[key].playback.speed = speed


def speeds(server: Harness, seconds: float) -> dict[str, float]:
    """Run the server's loop for a while, and return how fast each room has played."""
    rooms, began_at = server.rooms.table.by_key, server.clock.now
    before = {key: room.run.now_us for key, room in rooms.items()}
    while server.clock.now < began_at + seconds:
        server.tick(0.005)
    return {key: (rooms[key].run.now_us - us) / 1e6 / seconds for key, us in before.items()}


def test_more_rooms_get_a_visitor_no_more_time(server: Harness) -> None:
    """Two visitors who want too much get the same, however many rooms each has. A third loses nothing."""
    greedy = ["a", "a-home", "a-compare", "a-lesson"]
    for key in (*greedy, "b"):
        open_room(server, key, 100)
    open_room(server, "c", 1)
    speeds(server, 3)
    got = speeds(server, 10)
    assert 0.8 < sum(got[key] for key in greedy) / got["b"] < 1.25
    assert max(got[key] for key in greedy) < 2 * min(got[key] for key in greedy)
    assert got["c"] == pytest.approx(1, abs=0.02)
    assert [server.last(key).get("notice") for key in ("a", "a-home", "b", "c")] == [SLOWED] * 3 + [None]
    assert server.rooms.ticker.slowed_count() == 2


def test_an_idle_server_gives_a_visitor_all_its_time(server: Harness) -> None:
    """A run that needs most of the server gets it, even among many rooms that need next to nothing."""
    for number in range(50):
        open_room(server, f"quiet{number}", 0.05)
    open_room(server, "a", 35)
    assert speeds(server, 5)["a"] == pytest.approx(35, rel=0.05)
    assert "notice" not in server.last("a")


def test_the_notice_comes_after_a_while_and_goes_when_the_run_keeps_up(server: Harness) -> None:
    """A short burst isn't worth a notice. A paused run has none, nor has one whose speed is lowered."""
    open_room(server, "a", 500)
    speeds(server, 1)
    assert "notice" not in server.last("a")
    speeds(server, 2)
    assert server.last("a")["notice"] == SLOWED
    assert server.last("a")["slowed"] == pytest.approx(0.09, abs=0.02)
    server.take(server.rooms.actions.playback("a", PlaybackRequest(action="pause")))
    assert "notice" not in server.last("a")
    server.take(server.rooms.actions.playback("a", PlaybackRequest(action="play", speed=1)))
    speeds(server, 3)
    assert "notice" not in server.last("a")


def test_a_paused_room_is_left_alone(harness: Harness, monkeypatch: pytest.MonkeyPatch) -> None:
    """A paused room gets a turn once a second, or at once if a tab needs a keyframe."""
    harness.open()
    harness.take(harness.rooms.actions.playback("tab", PlaybackRequest(action="pause")))
    looks: list[None] = []
    monkeypatch.setattr(harness.run(), "take_steps", lambda: looks.append(None) or [])  # type: ignore[func-returns-value]
    harness.pass_time(2.5)
    assert len(looks) == 2
    harness.rooms.table.by_key["key"].resync_tabs()
    harness.tick()
    assert harness.sent["tab"][-1].event == "keyframe"


def test_a_quiet_room_rests_until_its_next_event() -> None:
    """A run with only heartbeats gets fewer frames than one each tenth of a second, and no event is late."""
    harness = real_harness()
    harness.open()
    harness.pass_time(20)
    harness.sent.clear()
    harness.pass_time(10)
    frames: list[Any] = [each.payload for each in harness.sent["tab"]]
    late_us = [frame["now_us"] - step["at_us"] for frame in frames for step in frame["steps"]]
    assert (len(late_us) > 50, max(late_us) <= 50_001) == (True, True)
    assert 30 < len(frames) < 80


def test_nobody_pays_for_time_in_which_the_process_did_not_run() -> None:
    wall, processor = FakeClock(), FakeClock()
    shares = Shares(wall, processor)
    shares.rate = 0.01
    shares.begin("ann")
    wall.now += 0.4
    processor.now += 0.01
    shares.end()
    assert shares.left_seconds("ann") == pytest.approx(0.25 - 0.01 + 0.004)


# --- requests and long work ------------------------------------------------------------------------


def crowded() -> tuple[Scheduler, FakeClock]:
    """Return a scheduler whose visitors earn a tenth of its time, because nine others use all they can."""
    clock = FakeClock()
    shares = Shares(clock)

    def sleep(seconds: float) -> None:
        for other in range(9):
            shares.begin(other)
            shares.note_demand(other, 1.0)
            clock.now += max(seconds, 0.001) / 9
        shares.end()

    for _ in range(100):
        sleep(0.01)
    return Scheduler(sleep, clock, shares), clock


def test_long_work_stays_within_its_visitors_share() -> None:
    """On a crowded server, two seconds of work take about ten times as long."""
    scheduler, clock = crowded()

    def work() -> Generator[None, None, None]:
        for _ in range(2_000):
            clock.now += 0.001
            yield

    began_at = clock.now
    scheduler.run_in_slices("a", work())
    assert 14 < clock.now - began_at < 22


def test_a_request_waits_only_for_a_visitor_in_debt() -> None:
    """Costly requests wait until their visitor can pay. Another visitor's doesn't wait."""
    scheduler, clock = crowded()
    for _ in range(20):
        with scheduler.paid_by("a"):
            assert scheduler.shares.left_seconds("a") >= -REQUEST_DEBT_SECONDS - 1e-6
            clock.now += 0.04
    began_at = clock.now
    with scheduler.paid_by("b"):
        assert clock.now == began_at


def test_a_visitor_makes_way_after_a_slice_of_requests() -> None:
    """Even alone on the server, a visitor's requests leave gaps for others, but not after each cheap one."""
    clock, rests = FakeClock(), list[float]()
    scheduler = Scheduler(rests.append, clock)
    for milliseconds in (2, 2, 2, 1, 1, 50, 1):
        with scheduler.paid_by("a"):
            clock.now += milliseconds / 1000
    assert [each for each in rests if each] == pytest.approx([0.006, 0.02], abs=1e-6)


# --- checkpoints -----------------------------------------------------------------------------------


def loaded_run() -> Run:
    run = Run()
    run.command("load writes 200/s")
    run.advance(4_000_000)
    run.take_steps()
    return run


def test_a_run_is_copied_and_restored_with_pauses() -> None:
    """Both directions pause on the way, and the copy has the same future. A run that moves isn't copied."""
    run = loaded_run()
    pauses: list[None] = []
    copy = finish(paused(lambda pause: RunCopy(run, pause)))
    copied: Any = copy.restore(lambda: pauses.append(None))
    assert len(pauses) > 2
    work = paused(lambda pause: RunCopy(run, pause))
    next(work)
    for each in (run, copied):
        each.advance(5_000_000)
    assert (copied.take_steps(), copied.state) == (run.take_steps(), run.state)
    with pytest.raises(RunMoved):
        finish(work)


def copying_room() -> tuple[Harness, Any]:
    """Return a room that's in the middle of its first checkpoint."""
    harness = real_harness(timer=FakeTimer(), events_kept=1_000, checkpoint_events=500, slice_seconds=0.001)
    harness.rooms.slices.paused = paused
    harness.open()
    harness.command("load writes 200/s")
    room = harness.rooms.table.by_key["key"]
    while room.checkpoints.taking is None:
        harness.tick()
    return harness, room


def test_a_checkpoint_is_taken_in_turns_while_its_run_is_paused() -> None:
    """Others get turns during a checkpoint, and a branch that starts from it is the same run."""
    harness, room = copying_room()
    now_us, events, turns = room.run.now_us, room.run.event_count, 0
    harness.clock.now += 0.05
    for _ in harness.rooms.tick():
        turns += room.checkpoints.taking is not None
        assert room.checkpoints.taking is None or room.run.now_us == now_us
    while room.checkpoints.taking is not None:
        harness.tick()
    assert turns > 0
    assert [(each.now_us, each.events) for each in room.checkpoints.taken[1]] == [(now_us, events)]
    harness.tick()
    main = play(harness)
    main.advance(main.now_us + 1_000)
    branch(harness, main.now_us)
    assert (play(harness).simulation.first_sequence >= events, play(harness).state) == (True, main.state)


def test_a_run_that_is_too_large_is_not_copied_again(monkeypatch: pytest.MonkeyPatch) -> None:
    """Going back in it still works, from its last checkpoint."""
    monkeypatch.setattr(checkpoints, "COPY_BYTES_MAX", 1)
    harness, room = copying_room()
    while room.run.event_count < 3_000:
        harness.tick()
    assert len(room.checkpoints.taken[1]) == 1
    main = play(harness)
    main.advance(main.now_us + 1_000)
    branch(harness, main.now_us)
    assert play(harness).state == main.state


def test_a_command_during_a_checkpoint_is_carried_out_at_once() -> None:
    """The checkpoint is dropped instead, and the run plays for a while before the next attempt."""
    harness, room = copying_room()
    events = room.run.event_count
    harness.command("write y 1")
    while not room.checkpoints.taken:
        harness.tick()
    (checkpoint,) = room.checkpoints.taken[1]
    assert (checkpoint.events >= events + 500, checkpoint.commands) == (True, 2)
