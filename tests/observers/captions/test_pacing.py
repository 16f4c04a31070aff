"""Playback of runs in real time: messages can be followed, and waits pass quickly."""

from __future__ import annotations

from collections import Counter

import pytest

from server.runs.run.comparison import AnyRun, Lanes
from server.runs.run.run import Run
from server.runs.run.start import Start
from server.teaching.rooms import advancing
from server.teaching.rooms.limits import RoomLimits
from server.teaching.rooms.playback import Playback
from server.teaching.rooms.room import Room
from server.teaching.rooms.slices import Slice

TICKS_PER_SECOND = 20


def one_run(start: Start | None = None) -> Run:
    return Run(settings={"system": "raft", **(start.settings if start else {})})


def two_runs() -> Lanes:
    return Lanes(Start(1, {}, None, lanes=({}, {"latency": 900})), one_run)


def watch(run: AnyRun, seconds: int, *commands: str, speed: float = 1) -> Counter[str]:
    """Play a run in a room. Return for how many ticks each kind of message was in its first diagram."""
    room = Room("key", Start(1, {}, None), run, RoomLimits(), wall=0, seen_at=0, playback=Playback(speed))
    endless = Slice(lambda: 0.0, 0.0, 1.0)
    for text in commands:
        room.command(text, endless)
    state = run.state["lanes"]["1"] if isinstance(run, Lanes) else run.state
    seen: Counter[str] = Counter()
    for tick in range(seconds * TICKS_PER_SECOND):
        advancing.set_target(room, (tick + 1) / TICKS_PER_SECOND)
        advancing.work(room, endless)
        seen.update({message["kind"] for message in state["messages"].values()})
    return seen


@pytest.mark.parametrize("is_compared", [False, True])
@pytest.mark.parametrize("speed", [1, 2])
def test_every_hop_of_a_write_can_be_seen(is_compared: bool, speed: float) -> None:
    """Each message is on the screen for about half a second or more, and then time runs on."""
    run = two_runs() if is_compared else one_run()
    seen = watch(run, int(18 / speed), "write x 1", speed=speed)
    assert min(seen[kind] for kind in ("write", "append", "reply", "ok")) >= 0.4 * TICKS_PER_SECOND / speed
    assert run.now_us > 1_000_000


def test_heartbeats_and_background_traffic_pass_in_real_time() -> None:
    """Only what a person asks for slows the clock."""
    run = one_run()
    watch(run, 2, "load writes 5/s by 2", "load reads 5/s by 2")
    assert run.now_us == pytest.approx(2_000_000, rel=0.01)


def test_a_wait_passes_quickly_although_messages_are_repeated() -> None:
    """A lone member that keeps asking for votes doesn't stall the clock."""
    run = two_runs()
    watch(run, 5, "kill A", "kill B")
    assert run.now_us > 10_000_000
