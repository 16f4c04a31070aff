"""Tests of rooms: pacing, playback, frames, limits and storage."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from server.hosts.api.messages import read_request
from server.hosts.web.stores.store import Store
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.settings import LIMITS
from server.teaching.rooms import room
from server.teaching.rooms.requests import PlaybackRequest, RestartRequest
from server.teaching.rooms.storage import StoreUnusable
from server.teaching.rooms.ticker import REST_SECONDS, TICK_SECONDS, rest_seconds
from tests.support.rooms import BEAT_US, FakeClock, FakeTimer, Harness, MakeHarness


def say(harness: Harness, action: str, speed: float | None = None, connection: str = "tab") -> None:
    request = read_request("playback", {"action": action, "speed": speed})
    assert isinstance(request, PlaybackRequest)
    harness.take(harness.rooms.actions.playback(connection, request))


# --- pacing --------------------------------------------------------------------------------------


@pytest.mark.parametrize("speed", [0.05, 0.1, 0.5, 1.0, 3.0, 20.0])
def test_virtual_time_is_wall_time_times_speed(harness: Harness, speed: float) -> None:
    """Virtual time passes at wall time multiplied by the playback speed."""
    harness.open()
    say(harness, "speed", speed)
    harness.pass_time(10.0)
    assert harness.run().now_us == pytest.approx(10 * speed * 1_000_000, abs=2)
    assert harness.run().state["beats"] == harness.run().now_us // BEAT_US


def test_uneven_ticks_add_up(harness: Harness) -> None:
    """No microsecond is lost to rounding when ticks are irregular."""
    harness.open()
    say(harness, "speed", 0.3)
    for tick in range(1_000):
        harness.tick(0.001 + (tick % 7) / 300)
    wall_seconds = sum(0.001 + (tick % 7) / 300 for tick in range(1_000))
    assert harness.run().now_us == pytest.approx(wall_seconds * 0.3 * 1_000_000, abs=2)


def test_a_stalled_server_does_not_jump(harness: Harness) -> None:
    """After a minute without a tick, virtual time catches up by half a second at most."""
    harness.open()
    harness.tick(60.0)
    assert harness.run().now_us == 500_000


def test_a_clock_set_back_does_not_hurt(harness: Harness) -> None:
    """Setting the wall clock back doesn't move virtual time, which continues with the next tick."""
    harness.open()
    harness.tick(-3600.0)
    assert harness.run().now_us == 0
    harness.tick(0.1)
    assert harness.run().now_us == pytest.approx(100_000, abs=2)
    assert len(harness.sent["tab"]) > 1


def test_work_of_one_tick_is_bounded_and_its_debt_forgotten(make_harness: MakeHarness) -> None:
    """A tick handles a limited number of events, in slices, and virtual time waits for the rest."""
    harness = make_harness(timer=FakeTimer(), work_seconds_per_tick=0.1, slice_seconds=0.03)
    harness.open()
    harness.command("burst 1000")
    harness.tick(0.11)
    assert 90 <= harness.run().state["beats"] <= 100
    slices = sum(1 for _ in harness.rooms.tick())
    assert slices >= 3, "others get a turn in between"
    assert harness.run().now_us == BEAT_US
    while harness.run().state["beats"] < 1_000:
        harness.tick(0.1)
    harness.tick(0.1)
    assert harness.run().now_us <= BEAT_US + 200_000, "the time spent on the burst isn't made up for"


def test_a_busy_room_does_not_starve_a_quiet_one(make_harness: MakeHarness) -> None:
    """A busy room that exceeds its share of a tick doesn't slow down a quiet one."""
    harness = make_harness(timer=FakeTimer(), work_seconds_per_tick=0.1)
    harness.open("busy", "tab-1")
    harness.open("quiet", "tab-2")
    harness.command("burst 100000", "tab-1")
    harness.pass_time(2.0)
    assert harness.run("quiet").now_us == pytest.approx(2_000_000, abs=2)
    assert harness.run("busy").now_us == BEAT_US


def test_a_failing_run_stops_alone(harness: Harness, caplog: pytest.LogCaptureFixture) -> None:
    """An error in one run is logged and reported to its tab, and other rooms keep playing."""
    harness.open("broken", "tab-1")
    harness.open("sound", "tab-2")
    harness.command("explode", "tab-1")
    harness.pass_time(1.0)
    assert harness.run("sound").now_us == pytest.approx(1_000_000, abs=2)
    assert "Something went wrong" in harness.last("tab-1")["notice"]
    assert "A run failed" in caplog.text
    with pytest.raises(CommandRefused, match="Something went wrong"):
        harness.command("write x 1", "tab-1")


# --- playback ------------------------------------------------------------------------------------


def test_pause_step_play(harness: Harness) -> None:
    """Time stops while paused, a step handles one event, and play continues from there."""
    harness.open()
    say(harness, "pause")
    harness.pass_time(1.0)
    assert harness.run().now_us == 0
    say(harness, "step")
    assert harness.run().state["beats"] == 1
    assert (harness.last()["now_us"], harness.last()["playing"]) == (BEAT_US, False)
    say(harness, "play")
    harness.pass_time(1.0)
    assert harness.run().now_us == pytest.approx(BEAT_US + 1_000_000, abs=2)


def test_step_pauses_first(harness: Harness) -> None:
    """Stepping a playing room pauses it."""
    harness.open()
    say(harness, "step")
    harness.pass_time(1.0)
    assert harness.run().state["beats"] == 1


def test_speed_needs_a_number(harness: Harness) -> None:
    """Changing the speed without giving a number is refused."""
    harness.open()
    with pytest.raises(CommandRefused, match="speed"):
        say(harness, "speed")


# --- frames --------------------------------------------------------------------------------------


def test_a_tab_begins_with_a_keyframe_and_misses_no_number_and_no_event(harness: Harness) -> None:
    """A tab gets a keyframe first, then frames with consecutive numbers and no missing events."""
    harness.open()
    for round_number in range(40):
        harness.tick(0.013 * (round_number % 9))
        if round_number % 5 == 0:
            harness.command(f"write x {round_number}")
        if round_number % 11 == 0:
            say(harness, "speed", 1 + round_number / 4)
    sent = harness.sent["tab"]
    assert sent[0].event == "keyframe"
    assert all(delivery.event == "frame" for delivery in sent[1:])
    assert [delivery.payload["number"] for delivery in sent] == list(range(1, len(sent) + 1))
    seen = [step["sequence"] for delivery in sent[1:] for step in delivery.payload["steps"]]  # type: ignore[typeddict-item]
    assert seen == list(range(len(harness.run().steps)))


def test_a_second_tab_joins_the_same_room(harness: Harness) -> None:
    """A second tab starts with a keyframe and then gets the same events as the first."""
    harness.open()
    harness.pass_time(1.0)
    harness.open("key", "second")
    keyframe = harness.last("second")
    assert keyframe["sequence"] == len(harness.run().steps) - 1
    harness.command("write x 1")
    assert harness.last("tab")["steps"] == harness.last("second")["steps"] != []
    assert harness.last("second")["number"] == keyframe["number"] + 1


def test_a_command_is_shown_at_once_and_lands_when_it_was_given(harness: Harness) -> None:
    """A command takes effect at the wall time of the click, and its frame is sent immediately."""
    harness.open()
    harness.clock.now += 0.033
    harness.command("write x 1")
    assert harness.run().state["commands"] == [(33_000, 0, "write x 1")]
    assert harness.last()["steps"][-1]["text"] == "You said write x 1."


def test_quiet_rooms_say_the_time_and_paused_ones_nothing(harness: Harness) -> None:
    """When nothing happens, a playing room sends about ten frames a second and a paused one sends none."""
    harness.open()
    harness.clock.now += 0.001
    say(harness, "speed", 0.05)
    before = len(harness.sent["tab"])
    harness.pass_time(1.0)
    assert 8 <= len(harness.sent["tab"]) - before <= 11
    say(harness, "pause")
    before = len(harness.sent["tab"])
    harness.pass_time(1.0)
    assert len(harness.sent["tab"]) == before


def test_a_keyframe_tells_what_happened_last(make_harness: MakeHarness) -> None:
    """A keyframe includes the latest narrated events, up to the limit, and how the run was started."""
    harness = make_harness(recent_max=3)
    harness.open()
    for number in range(5):
        harness.command(f"write x {number}")
    harness.take(harness.rooms.actions.resync("tab"))
    assert [line["text"] for line in harness.last()["recent"]] == [
        "You said write x 2.",
        "You said write x 3.",
        "You said write x 4.",
    ]
    assert harness.last()["start"] == {"seed": 1, "settings": {}, "scenario": None}


def test_a_keyframe_keeps_what_was_told_once(make_harness: MakeHarness) -> None:
    """A keyframe keeps a rare event in its recent list, however many common ones follow."""
    harness = make_harness(recent_max=5)
    harness.open()
    harness.command("kill A")
    for number in range(20):
        harness.command(f"write x {number}")
    harness.take(harness.rooms.actions.resync("tab"))
    texts = [line["text"] for line in harness.last()["recent"]]
    assert (texts[0], texts[-1], len(texts)) == ("You said kill A.", "You said write x 19.", 5)


def test_a_slow_connection_is_skipped_and_then_started_anew(harness: Harness) -> None:
    """A slow tab is skipped and later catches up with one keyframe, while other tabs keep getting frames."""
    harness.open("key", "slow")
    harness.open("key", "quick")
    waiting = {"slow": 1_000, "quick": 0}
    harness.rooms.ticker.backlog = lambda connection: waiting[connection]
    harness.pass_time(2.0)
    assert len(harness.sent["slow"]) == 1
    assert len(harness.sent["quick"]) > 15
    waiting["slow"] = 0
    harness.pass_time(0.2)
    assert harness.sent["slow"][1].event == "keyframe"
    assert harness.sent["slow"][1].payload["number"] == 2
    assert all(delivery.event == "frame" for delivery in harness.sent["slow"][2:])


def test_too_much_for_a_frame_becomes_a_keyframe(make_harness: MakeHarness) -> None:
    """A flood of events is sent as a few keyframes a second instead of oversized frames."""
    harness = make_harness(steps_per_frame_max=10)
    harness.open()
    harness.command("burst 5000")
    before = len(harness.sent["tab"])
    harness.pass_time(1.0)
    flood = harness.sent["tab"][before:]
    keyframes = [delivery for delivery in flood if delivery.event == "keyframe"]
    assert 1 <= len(keyframes) <= 5
    assert all(len(delivery.payload.get("steps", [])) <= 10 for delivery in flood)  # type: ignore[attr-defined]
    follow = flood[flood.index(keyframes[-1]) :]
    seen = [step["sequence"] for delivery in follow[1:] for step in delivery.payload["steps"]]  # type: ignore[typeddict-item]
    first = keyframes[-1].payload["sequence"] + 1  # type: ignore[typeddict-item]
    assert seen == list(range(first, len(harness.run().steps)))


# --- requests ------------------------------------------------------------------------------------


def test_a_refused_command_changes_nothing(harness: Harness) -> None:
    """A refused command returns the run's own message and adds no events."""
    harness.open()
    with pytest.raises(CommandRefused, match="no command nonsense"):
        harness.command("nonsense")
    assert harness.run().steps == []


def test_ten_thousand_clicks_are_mostly_refused(harness: Harness) -> None:
    """Each tab has its own rate limit: a burst of 100 commands, then 50 a second."""
    harness.open()
    harness.open("other", "other tab")
    for _ in range(100):
        harness.command("write x 1")
    for _ in range(9_900):
        with pytest.raises(CommandRefused, match="too fast"):
            harness.command("write x 1")
    assert harness.run().event_count == 100
    harness.command("write x 1", "other tab")
    harness.clock.now += 1.0
    for _ in range(50):
        harness.command("write x 1")
    with pytest.raises(CommandRefused, match="50 requests a second"):
        harness.command("write x 1")


def test_commands_of_several_tabs_are_applied_in_the_order_they_came(harness: Harness) -> None:
    """Commands from several tabs are applied to the same run in the order they arrived."""
    harness.open("key", "one")
    harness.open("key", "two")
    for number in range(20):
        harness.command(f"write x {number}", "one" if number % 3 else "two")
    assert [text for _, _, text in harness.run().state["commands"]] == [f"write x {n}" for n in range(20)]


def test_an_unknown_connection_is_told_to_reload(harness: Harness) -> None:
    """A command from an unknown connection is refused with advice to reload the page."""
    with pytest.raises(CommandRefused, match="Reload"):
        harness.command("write x 1", "nobody")


def test_restart_begins_anew_for_all_tabs(harness: Harness) -> None:
    """A restart sends every tab a keyframe of the new run and keeps the speed, unless it's refused."""
    harness.open("key", "one")
    harness.open("key", "two")
    say(harness, "speed", 2.0, "one")
    harness.pass_time(1.0)
    request = RestartRequest(seed=7, settings={"replication": "sync"})
    harness.take(harness.rooms.actions.restart("one", request))
    for connection in ("one", "two"):
        keyframe = harness.last(connection)
        assert (keyframe["now_us"], keyframe["sequence"], keyframe["speed"]) == (0, -1, 2.0)
        assert keyframe["start"]["seed"] == 7
    with pytest.raises(CommandRefused, match="no scenario called missing"):
        harness.rooms.actions.restart("one", RestartRequest(scenario="missing"))
    harness.pass_time(1.0)
    assert harness.run().now_us == pytest.approx(2_000_000, abs=2)


# --- limits --------------------------------------------------------------------------------------


def test_a_run_that_has_lasted_a_day_pauses_and_says_so(
    make_harness: MakeHarness, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A run that reaches its time limit pauses, says why, and refuses commands until a new run starts."""
    monkeypatch.setattr(room, "RUN_LIMITS", replace(LIMITS, time_us_max=2_000_000))
    harness = make_harness()
    harness.open()
    harness.pass_time(5.0)
    assert len(harness.run().steps) == 20
    assert harness.last()["playing"] is False
    assert harness.last()["notice"] == (
        "This run has reached the limit of 0 hours. Start a new run to continue."
    )
    for refused in (
        lambda: harness.command("write x 1"),
        lambda: say(harness, "play"),
        lambda: say(harness, "step"),
    ):
        with pytest.raises(CommandRefused, match="0 hours"):
            refused()
    harness.take(harness.rooms.actions.restart("tab", RestartRequest()))
    harness.command("write x 1")
    assert "notice" not in harness.last()


def test_tabs_and_commands_and_rooms_have_a_maximum(make_harness: MakeHarness) -> None:
    """Tabs, commands and rooms are limited, and each refusal names the limit."""
    harness = make_harness(connections_max=2, commands_max=3, rooms_max=2)
    harness.open("one", "1a")
    harness.open("one", "1b")
    with pytest.raises(CommandRefused, match="2 tabs"):
        harness.open("one", "1c")
    for _ in range(3):
        harness.command("write x 1", "1a")
    with pytest.raises(CommandRefused, match="3 commands"):
        harness.command("write x 1", "1a")
    harness.open("two", "2a")
    harness.command("write x 1", "2a")
    with pytest.raises(CommandRefused, match="all 2 rooms"):
        harness.open("three", "3a")
    harness.rooms.table.disconnect("2a")
    harness.open("three", "3a")  # Evicts the unwatched room, which is reloaded on demand below.
    harness.rooms.table.disconnect("3a")
    harness.open("two", "2a")
    assert harness.rooms.count() == 2


def test_an_unwatched_room_stands_still_then_leaves_memory_then_is_forgotten(harness: Harness) -> None:
    """An unwatched room stops after 10 s, leaves memory after 30 minutes, and is deleted after 30 days."""
    harness.open()
    harness.command("write x 1")
    harness.rooms.table.disconnect("tab")
    harness.pass_time(200.0, tick_seconds=0.5)
    stopped_us = harness.run().now_us
    assert 9_000_000 <= stopped_us <= 10_000_000
    harness.pass_time(1_700.0, tick_seconds=10.0)
    assert harness.rooms.count() == 0
    harness.open("key", "again")
    assert (harness.last("again")["now_us"], harness.last("again")["playing"]) == (stopped_us, True)
    harness.rooms.table.disconnect("again")
    harness.pass_time(31 * 24 * 3600.0, tick_seconds=3600.0)
    harness.open("key", "later")
    assert harness.last("later")["sequence"] == -1


def test_a_room_that_nobody_touches_pauses_and_says_so(harness: Harness) -> None:
    """A room pauses 15 minutes after its last command, even if a tab asks for keyframes. Play resumes it."""
    harness.open()
    harness.pass_time(600.0, tick_seconds=0.5)
    harness.command("write x 1")
    harness.pass_time(800.0, tick_seconds=0.5)
    harness.rooms.actions.resync("tab")
    assert harness.last()["playing"] is True
    harness.pass_time(200.0, tick_seconds=0.5)
    assert harness.last()["playing"] is False
    assert "nobody has used this page" in harness.last()["notice"]
    paused_at = harness.run().now_us
    assert 1_500_000_000 <= paused_at <= 1_561_000_000
    say(harness, "play")
    harness.pass_time(1.0)
    assert harness.run().now_us == pytest.approx(paused_at + 1_000_000, abs=2)
    assert "notice" not in harness.last()


# --- the store -----------------------------------------------------------------------------------


def play_something(harness: Harness) -> None:
    harness.open()
    harness.command("burst 7")
    for number in range(9):
        harness.tick(0.037 * number)
        harness.command(f"write x {number}")
    say(harness, "step")
    harness.command("write y 1")
    say(harness, "speed", 4.0)
    say(harness, "play")
    harness.pass_time(3.0)
    say(harness, "step")


@pytest.mark.parametrize("ends_cleanly", [True, False])
def test_a_restarted_server_brings_rooms_back_exactly(
    make_harness: MakeHarness, tmp_path: Path, ends_cleanly: bool
) -> None:
    """After a restart or a crash, the server replays a room to the same state, speed and pause."""
    store = Store(tmp_path)
    first = make_harness(store)
    play_something(first)
    before = first.run()
    if ends_cleanly:
        first.rooms.save()
    store.close()
    second = make_harness(Store(tmp_path), timer=FakeTimer(), slice_seconds=0.005)
    second.open()
    assert "tab" not in second.sent, "nothing is shown of a room that is only half back"
    with pytest.raises(CommandRefused, match="still loading"):
        second.command("write x 1")
    second.pass_time(5.0)
    after = second.run()
    assert after.state == before.state
    assert after.steps == before.steps
    assert after.now_us == before.now_us
    keyframe = second.sent["tab"][0]
    assert keyframe.event == "keyframe"
    assert (keyframe.payload["playing"], keyframe.payload["speed"]) == (False, 4.0)
    second.command("write z 1")


def test_a_room_comes_back_to_a_moment_without_an_event(make_harness: MakeHarness, tmp_path: Path) -> None:
    """After a crash, the clock is right even if the last thing to happen caused no event."""
    store = Store(tmp_path)
    first = make_harness(store, timer=FakeTimer(), command_seconds=0.001)
    first.open()
    say(first, "pause")
    first.command("hush")
    say(first, "step")
    assert (first.run().now_us, first.run().event_count) == (BEAT_US, 1)
    store.close()
    second = make_harness(Store(tmp_path))
    second.open()
    assert (second.run().now_us, second.run().event_count) == (BEAT_US, 1)


def test_a_playing_room_comes_back_playing_and_without_a_jump(
    make_harness: MakeHarness, tmp_path: Path
) -> None:
    """A playing room resumes after a restart without counting the time the server was down."""
    store, clock = Store(tmp_path), FakeClock()
    first = make_harness(store, clock)
    first.open()
    first.pass_time(7.0)
    first.rooms.save()
    store.close()
    clock.now += 3600.0
    second = make_harness(Store(tmp_path), clock)
    second.open()
    second.pass_time(1.0)
    assert second.run().now_us == pytest.approx(8_000_000, abs=100_000)


def test_a_new_run_replaces_the_stored_one(make_harness: MakeHarness, tmp_path: Path) -> None:
    """After a server restart, only the newest run's commands are replayed."""
    store = Store(tmp_path)
    first = make_harness(store)
    play_something(first)
    first.take(first.rooms.actions.restart("tab", RestartRequest(seed=9, scenario="known")))
    first.command("write only 1")
    store.close()
    second = make_harness(Store(tmp_path))
    second.open()
    second.pass_time(1.0)
    assert [text for _, _, text in second.run().state["commands"]] == ["write only 1"]
    assert second.run().start["scenario"] == "known"


def test_a_data_folder_that_cannot_be_used_is_refused_in_words(tmp_path: Path) -> None:
    """A data folder or room file that can't be used is refused with an explanation."""
    (tmp_path / "taken").write_text("x")
    with pytest.raises(StoreUnusable, match="Can't save rooms in"):
        Store(tmp_path / "taken")
    (tmp_path / "rooms.sqlite").write_text("this is no database " * 100)
    with pytest.raises(StoreUnusable, match="not a database"):
        Store(tmp_path)


def test_the_signing_secret_is_kept_with_the_rooms(tmp_path: Path) -> None:
    """The signing secret survives a restart, so existing cookies stay valid."""
    first = Store(tmp_path)
    secret = first.secret()
    first.close()
    assert Store(tmp_path).secret() == secret != Store(None).secret()


def test_ticks_keep_their_pace() -> None:
    """Ticks start at even intervals, with a minimum rest between them so that requests get answered."""
    assert rest_seconds(10.0, 10.02) == pytest.approx(TICK_SECONDS - 0.02)
    assert rest_seconds(10.0, 10.0 + TICK_SECONDS) == REST_SECONDS
    assert rest_seconds(10.0, 70.0) == REST_SECONDS
    assert rest_seconds(10.0, -3600.0) == TICK_SECONDS
