"""Stored rooms have limits. Reaching one is a refusal, and never costs anybody what's stored."""

from __future__ import annotations

from typing import Any

import pytest

from server.hosts.web.stores.store import Store
from server.runs.run.start import Start
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms import space
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.requests import BranchRequest, RestartRequest
from server.work import finish
from tests.support.rooms import Harness, MakeHarness

LARGE = Start(file="x" * 200_000)
MEGABYTE = 2**20
SMALL_STORE: dict[str, Any] = {
    "large_rooms_until_bytes": MEGABYTE,
    "new_rooms_until_bytes": 2 * MEGABYTE,
    "stored_bytes_max": 3 * MEGABYTE,
}


def flood(rooms: Rooms, start: Start, name: str) -> tuple[list[str], str]:
    """Store a run as one new visitor after another. Return the rooms that have it, and the refusal."""
    keys: list[str] = []
    for key in (f"{name}{number}" for number in range(200)):
        try:
            rooms.open(key, key)
            rooms.actions.begin(key, start)
        except CommandRefused as problem:
            return keys, str(problem)
        finally:
            rooms.table.disconnect(key)
        keys.append(key)
    raise AssertionError("nothing was refused")


def test_large_runs_are_refused_first_and_ordinary_visitors_go_on(make_harness: MakeHarness) -> None:
    harness = make_harness(Store(None), **SMALL_STORE)
    keys, says = flood(harness.rooms, LARGE, "large")
    assert (len(keys), says) == (6, space.NO_LARGE)
    harness.open()
    harness.command("write x 1")
    assert [harness.rooms.store.load(key).start.file for key in keys] == [LARGE.file] * 6


def test_new_visitors_are_refused_before_those_who_have_a_room(make_harness: MakeHarness) -> None:
    store = Store(None)
    first = make_harness(store, **SMALL_STORE)
    first.open()
    keys, says = flood(first.rooms, Start(file="x" * 60_000), "small")
    assert says == space.NO_NEW
    second = make_harness(store, **SMALL_STORE)  # It learns from the store what others have put there.
    second.tick()
    with pytest.raises(CommandRefused, match="another visitor"):
        second.open("new", "new")
    assert store.epochs(["new"]) == {}
    second.open()
    second.command("write x 1")
    assert all(store.load(key) is not None for key in keys)
    second.rooms.table.disconnect("tab")
    second.tick(25 * 3600)
    second.open("new", "new")


def given(harness: Harness) -> list[str]:
    return [each.text for each in harness.rooms.store.load("key").commands[1]]


def test_a_full_store_refuses_only_what_would_add_to_it(make_harness: MakeHarness) -> None:
    harness = make_harness(Store(None), **SMALL_STORE)
    harness.open()
    harness.command("write x 1")
    harness.rooms.saver.space.used_bytes = 3 * MEGABYTE
    for attempt in (
        lambda: harness.command("write x 2"),
        lambda: harness.rooms.actions.begin("tab", LARGE),
        lambda: finish(harness.rooms.presses.branch("tab", BranchRequest(at_us=0, text="write x 3"))),
    ):
        with pytest.raises(CommandRefused, match="no space to save more"):
            attempt()
    assert given(harness) == [text for *_, text in harness.run().state["commands"]] == ["write x 1"]
    harness.rooms.actions.restart("tab", RestartRequest())


def test_one_room_has_a_limit_over_all_its_branches(make_harness: MakeHarness) -> None:
    harness = make_harness(Store(None), room_bytes_max=1_850)
    harness.open()
    harness.pass_time(1)
    for number in range(5):
        harness.command(f"write x {number}")
    finish(harness.rooms.presses.branch("tab", BranchRequest(at_us=0)))
    for number in range(4):
        harness.command(f"write x {number}")
    with pytest.raises(CommandRefused, match="Start a new run"):
        harness.command("write x " + "9" * 32)
    harness.rooms.actions.restart("tab", RestartRequest())
    harness.command("write x 1")


def test_what_is_refused_or_replaced_takes_no_space(make_harness: MakeHarness) -> None:
    harness = make_harness(Store(None))
    harness.open()
    before = harness.rooms.saver.space.used_bytes
    with pytest.raises(CommandRefused, match="nonsense"):
        harness.command("nonsense")
    harness.rooms.actions.begin("tab", LARGE)
    harness.rooms.actions.begin("tab", Start())
    assert harness.rooms.saver.space.used_bytes == before
