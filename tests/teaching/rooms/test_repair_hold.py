"""Playback stands still while a repair can get a person's hanging write its OK."""

from __future__ import annotations

import pytest

from server.runs.run.replay import play_again
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.requests import PlaybackRequest, PressRequest
from server.work import finish
from tests.support.film import Film, filmed


def held() -> Film:
    film = filmed("sync", "kill follower, write", "quick")
    assert film.stills[-1].repair
    return film


def outcome(film: Film) -> str:
    film.wait(20_000)
    return film.run.state["operations"]["2"]["outcome"]


def test_the_run_replays_without_it() -> None:
    film = held()
    film.press("repair")
    assert outcome(film) == "ok"
    room = film.rooms.table.look("visitor")
    again = ours().start_run(room.start)
    finish(play_again(again, room.commands(), room.run.now_us))
    assert again.state == room.run.state


def test_a_program_that_doesnt_ask_for_it_gets_none() -> None:
    film = Film("sync", "quick")
    finish(film.rooms.presses.press("tab", PressRequest(["kill C", "write x 2"], "1")))
    assert outcome(film) == "unknown"


@pytest.mark.parametrize("first", ["load reads 1/s by 2", "load writes 1/s by 2"])
def test_traffic_goes_on(first: str) -> None:
    film = Film("sync", "quick")
    finish(
        film.rooms.presses.press(
            "tab", PressRequest(["write x 2", "kill C", first], "1", awaits_repairs=True)
        )
    )
    assert outcome(film) == "unknown"


@pytest.mark.parametrize("second", ["write x 2", "write x 3"])
@pytest.mark.parametrize("gap_ms", [0, 100, 400])
def test_a_double_click_is_held_too(second: str, gap_ms: int) -> None:
    film = Film("sync", "quick")
    finish(film.rooms.presses.press("tab", PressRequest(["kill C", "write x 2"], "1", awaits_repairs=True)))
    film.wait(gap_ms)
    film.rooms.presses.give("tab", [second])
    assert outcome(film) == "pending"
    film.press("repair")
    assert outcome(film) == "ok"


def test_steady_playback_has_none() -> None:
    film = Film("sync", "quick")
    film.rooms.actions.playback("tab", PlaybackRequest("steady"))
    finish(film.rooms.presses.press("tab", PressRequest(["kill C", "write x 2"], "1", awaits_repairs=True)))
    assert outcome(film) == "unknown"


def test_the_repair_plays_even_after_a_pause() -> None:
    film = held()
    film.rooms.actions.playback("tab", PlaybackRequest("pause"))
    film.rooms.presses.give("tab", ["restart C"])
    assert outcome(film) == "ok"


def test_another_fault_gets_another_repair() -> None:
    film = held()
    film.press("kill follower")
    film.wait(1000)
    assert film.stills[-1].repair["commands"] == ["restart B", "restart C"]
    assert outcome(film) == "pending"


def test_a_write_that_was_let_go_isnt_held_again() -> None:
    film = held()
    film.rooms.actions.playback("tab", PlaybackRequest("play"))
    film.rooms.presses.give("tab", ["set reads any"])
    assert outcome(film) == "unknown"


def test_undo_returns_to_it() -> None:
    film = held()
    film.press("repair")
    assert outcome(film) == "ok"
    finish(film.rooms.timelines.undo("tab"))
    assert outcome(film) == "pending"
    assert film.stills[-1].repair["label"] == "Restart C"


def test_the_write_still_waits_after_the_server_has_restarted() -> None:
    film = held()
    film.rooms.save()
    film.rooms = Rooms(ours(), film.rooms.store, lambda: film.at_ms / 1000)
    film.rooms.open("visitor", "tab")
    assert outcome(film) == "pending"
    finish(film.rooms.presses.press("tab", PressRequest(["restart C"], "again", plays=True)))
    assert outcome(film) == "ok"


def test_the_next_write_is_held_after_one_was_let_go() -> None:
    film = filmed("sync", "kill follower, write, time out, write")
    assert film.stills[-1].repair
