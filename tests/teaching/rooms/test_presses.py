"""A button's commands happen together or not at all, and only once."""

from __future__ import annotations

import pytest

from server.hosts.api.messages import read_request
from server.hosts.web.stores.store import Store
from server.runs.sharing.digest import digest_of
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.dispatcher import Dispatcher
from tests.support.requests import opened, room, send

CUTS = ["cut A B", "cut A C"]
PLACES = [{}, {"at_us": 500_000}, {"settings": {"nodes": 5}}]
"""The present, the past and a new run."""


def given(harness):
    return [each.text for each in room(harness).commands()]


@pytest.mark.parametrize("place", PLACES, ids=str)
def test_a_press_is_one_instant_one_transaction_and_one_undo(place, monkeypatch):
    harness, commits = opened(store := Store(None)), []
    commit = store.commit
    monkeypatch.setattr(store, "commit", lambda *arguments: commits.append(commit(*arguments)))
    send(harness, "press", id="a", commands=CUTS, **place)
    assert (len({each.at_us for each in room(harness).commands()}), len(commits)) == (1, 1)
    harness.pass_time(2)
    harness.rooms.save()
    restarted = opened(store)
    assert (given(restarted), len(room(restarted).run.account.cuts)) == (CUTS, 4)
    send(restarted, "undo")
    assert given(restarted) == []


@pytest.mark.parametrize("place", PLACES, ids=str)
def test_one_undo_returns_to_the_run_before(place):
    harness = opened()
    send(harness, "press", commands=["write x 1"])
    send(harness, "press", id="a", commands=CUTS, **place)
    send(harness, "undo")
    assert (given(harness), len(room(harness).branches.records)) == (["write x 1"], 1)


@pytest.mark.parametrize("place", PLACES, ids=str)
@pytest.mark.parametrize("limits", [{}, {"checkpoint_events": 20}], ids=["from the start", "from a copy"])
def test_a_refused_command_takes_the_earlier_ones_with_it(place, limits):
    harness, untouched = opened(store := Store(None), **limits), opened(**limits)
    for each in (harness, untouched):
        send(each, "press", commands=["write x 1"])
        each.pass_time(1)
    with pytest.raises(CommandRefused, match="Q"):
        send(harness, "press", id="a", commands=["kill A", "kill Q"], **place)
    for each in (harness, untouched):
        each.pass_time(5)
    one, other = room(harness), room(untouched)
    assert (digest_of(one.run), one.run.event_count) == (digest_of(other.run), other.run.event_count)
    assert (one.undo_frame(), one.playback.playing) == (other.undo_frame(), True)
    assert given(opened(store)) == ["write x 1"]


def test_a_paused_run_stays_paused_unless_the_press_plays_on():
    harness = opened()
    send(harness, "playback", action="pause")
    with pytest.raises(CommandRefused):
        send(harness, "press", id="a", commands=["kill A", "kill Q"], plays=True)
    send(harness, "press", id="b", commands=CUTS)
    assert not room(harness).playback.playing
    send(harness, "press", id="c", commands=["heal"], plays=True)
    assert room(harness).playback.playing


@pytest.mark.parametrize("place", PLACES, ids=str)
def test_a_repeated_id_has_no_effect_even_after_undo(place):
    harness = opened()
    for _ in range(2):
        send(harness, "press", id="a", commands=["write x 1", "write y 1"], **place)
    assert (len(given(harness)), len(room(harness).undo.points)) == (2, 1)
    send(harness, "undo")
    send(harness, "press", id="a", commands=["write x 1", "write y 1"], **place)
    assert given(harness) == []


def test_a_repeated_id_gets_the_same_refusal():
    harness = opened()
    for fault in ("write x 1", "kill B"):
        send(harness, "press", commands=[fault])
        with pytest.raises(CommandRefused, match="B"):
            send(harness, "press", id="a", commands=["restart B"])


def test_a_press_that_comes_again_before_its_answer_happens_once(monkeypatch):
    harness = opened()
    monkeypatch.setattr(harness.rooms.ticker, "prepare_undo", lambda room: iter([None]))
    slow = Dispatcher(harness.rooms).carry_out("tab", read_request("press", {"id": "a", "commands": CUTS}))
    next(slow)
    with pytest.raises(CommandRefused, match="Still working"):
        send(harness, "press", id="a", commands=CUTS)
    list(slow)
    assert given(harness) == CUTS


def test_a_comparison_takes_all_lines_or_none():
    harness = opened()
    send(harness, "restart", lanes=[{"replication": "async"}, {"replication": "sync"}])
    harness.pass_time(1)
    with pytest.raises(CommandRefused):
        send(harness, "press", id="a", commands=["1: kill C", "2: kill Q"])
    send(harness, "press", id="b", commands=["2: kill B", "write x 1"])
    down = [lane.run.account.running(0) for lane in room(harness).run.lanes]
    assert (down, given(harness)) == ([["A", "B", "C"], ["A", "C"]], ["2: kill B", "write x 1"])


def test_a_lesson_stays_on_its_step_after_a_refusal():
    harness = opened()
    send(harness, "lesson", action="open", lesson="the-log")
    send(harness, "lesson", action="explore")
    before = room(harness).run.lesson, room(harness).run.event_count, given(harness)
    with pytest.raises(CommandRefused, match="Q"):
        send(harness, "press", id="a", commands=["kill A", "kill Q"])
    assert (room(harness).run.lesson, room(harness).run.event_count, given(harness)) == before
