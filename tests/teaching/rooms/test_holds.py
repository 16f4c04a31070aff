"""A new hold needs only its own class and an entry in `HOLDS`."""

from __future__ import annotations

import pytest

from server.runs.run.playable import Playable
from server.teaching.rooms import playback
from server.teaching.rooms.hold import Hold
from tests.support.requests import opened, room, send


class Breakpoint(Hold):
    """Stops every run after two seconds, until the visitor presses *Play*."""

    is_released = False

    def stops(self, run: Playable) -> bool:
        return run.now_us >= 2_000_000 and not self.is_released

    def release(self, run: Playable) -> None:
        self.is_released = True

    def awaits_visitor(self, run: Playable) -> bool:
        return True

    def frame(self, run: Playable) -> dict[str, object]:
        return {"breakpoint_us": run.now_us}


def test_a_listed_hold_stops_and_releases_each_run(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(playback, "HOLDS", [*playback.HOLDS, Breakpoint])
    harness = opened()
    send(harness, "playback", action="follow")
    for _ in range(2):
        harness.pass_time(30)
        stopped_us = room(harness).run.now_us
        assert 2_000_000 <= stopped_us < 3_000_000
        assert (harness.last()["playing"], harness.last()["breakpoint_us"]) == (False, stopped_us)

        send(harness, "playback", action="play")
        harness.pass_time(1)
        assert room(harness).run.now_us > stopped_us
        assert harness.last()["playing"]
        assert "breakpoint_us" not in harness.last()
        send(harness, "restart")
