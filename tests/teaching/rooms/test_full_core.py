"""A full core slows the runs, never the answers."""

from copy import deepcopy

import pytest

from server.hosts.web.stores.store import Store
from server.teaching.rooms.dispatcher import Dispatcher
from server.teaching.rooms.requests import PlaybackRequest, PressRequest
from server.teaching.rooms.shares import Shares
from server.work import finish
from tests.support.real_rooms import play, real_harness
from tests.support.rooms import BEAT_US, FakeClock, FakeTimer


def press(harness, line):
    harness.take(finish(Dispatcher(harness.rooms).carry_out("tab", PressRequest([line]))).deliveries)


@pytest.mark.parametrize(
    ("rate", "left_seconds", "at_us"),
    [(1, 0.25, 437_500), (0.1, 0.01, 437_500), (1, -0.01, 99_999), (1 / 30, 0.25, 99_999)],
    ids=["idle core", "busy core", "in debt", "full core, with savings"],
)
def test_a_command_catches_its_run_up_only_within_the_share(harness, monkeypatch, rate, left_seconds, at_us):
    """Four beats are due. A run that stays behind plays them in the next tick that has time for it."""
    harness.open()
    harness.clock.now += 0.4375
    with monkeypatch.context() as patch:
        patch.setattr(harness.rooms.shares, "left_seconds", lambda visitor: left_seconds)
        harness.rooms.shares.rate = rate
        harness.command("write")
    assert harness.run().state["commands"] == [(at_us, at_us // BEAT_US, "write")]
    harness.tick(0)
    assert harness.run().now_us == 437_500


def test_a_command_in_an_idle_run_comes_at_the_time_that_the_page_shows(harness, monkeypatch):
    """The page's clock runs on between frames, so the run's has to, whatever the share."""
    harness.open()
    monkeypatch.setattr(harness.rooms.shares, "left_seconds", lambda visitor: -1.0)
    harness.clock.now += 0.0625
    harness.command("write")
    harness.take(harness.rooms.actions.playback("tab", PlaybackRequest("pause")))
    harness.clock.now += 0.0625
    harness.command("read")
    assert [at_us for at_us, *_ in harness.run().state["commands"]] == [62_500, 62_500]


def test_commands_in_a_run_that_is_behind_follow_its_frames_and_replay_alike(monkeypatch):
    store = Store(None)
    harness = real_harness(store, timer=FakeTimer())
    harness.open()
    press(harness, "load writes 50/s")
    harness.pass_time(1)
    monkeypatch.setattr(harness.rooms.shares, "left_seconds", lambda visitor: -0.01)
    began_us = play(harness).now_us
    for line in ("load reads 20/s by 2", "kill A", "load reads 30/s by 2", "restart A", "write x 1") * 2:
        shown_us = harness.last()["now_us"]
        harness.clock.now += 0.5
        press(harness, line)
        assert shown_us <= play(harness).commands[-1].at_us == harness.last()["now_us"]
    assert began_us < play(harness).now_us < began_us + 1_000_000
    state, commands = deepcopy(play(harness).state), play(harness).commands
    assert harness.rooms.save()
    restored = real_harness(store)
    restored.open()
    assert (play(restored).commands, play(restored).state) == (commands, state)


@pytest.mark.parametrize(("rate", "count"), [(1, 1), (1 / 30, 0)])
def test_a_press_waits_for_no_checkpoint_on_a_full_core_and_can_still_be_undone(rate, count):
    harness = real_harness(checkpoint_events=2_000)
    harness.open()
    press(harness, "load writes 50/s")
    harness.pass_time(2)
    play(harness).advance(play(harness).now_us)
    state = deepcopy(play(harness).state)
    harness.rooms.shares.rate = rate
    press(harness, "kill leader")
    assert len(harness.rooms.table.by_key["key"].checkpoints.taken) == count
    finish(harness.rooms.timelines.undo("tab"))
    assert play(harness).state == state


def test_nobody_earns_during_work_that_nobody_pays_for():
    wall, processor = FakeClock(), FakeClock()
    shares = Shares(wall, processor)

    def pass_time(seconds, work_seconds):
        wall.now, processor.now = wall.now + seconds, processor.now + work_seconds
        shares.end()
        return shares.left_seconds("ann")

    shares.rate = 0.1
    shares.begin("ann")
    assert pass_time(0.2, 0.2) == pytest.approx(0.25 - 0.2 + 0.02)
    assert pass_time(0.1, 0.1) == pytest.approx(0.07)
    assert pass_time(0.1, 0.04) == pytest.approx(0.076)
