"""Undo: a room returns to the moment before the visitor last did something."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest

from server.hosts.web.stores.store import Store
from server.observers.language.given_logs import read_logs
from server.runs.run.branches import BRANCHES_MAX, Branches, TimedCommand
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.undo import IN_LESSON, NOTHING, POINTS_MAX
from server.work import finish
from tests.support.given_logs import FIGURE_7
from tests.support.requests import opened, room, send
from tests.support.rooms import Harness
from tests.support.small_lesson import library


def commands(harness: Harness) -> list[str]:
    return [each.text for each in room(harness).commands()]


def moment(harness: Harness) -> tuple[int, int, str]:
    """Return all that a page would show."""
    run = room(harness).run
    return run.now_us, run.event_count, repr(dict(run.state))


def offered(harness: Harness) -> dict[str, str]:
    """Return what the tab was last told about its button."""
    payloads: list[Any] = [each.payload for each in harness.sent["tab"]]
    return dict([each["undo"] for each in payloads if "undo" in each][-1])


def test_each_undo_goes_back_to_just_before_a_command_and_plays_on() -> None:
    harness = opened()
    assert offered(harness) == {"what": "", "why_not": NOTHING, "is_touched": False}
    moments = []
    for text in ("write x 2", "kill A", "write x 3"):
        moments.append(moment(harness))
        send(harness, "press", commands=[text])
        harness.pass_time(2)
    assert offered(harness) == {"what": "“write x 3”", "why_not": "", "is_touched": True}
    for before in reversed(moments):
        send(harness, "undo")
        assert moment(harness) == before
        assert harness.last()["playing"]
        harness.pass_time(1)
    assert offered(harness)["why_not"] == NOTHING
    with pytest.raises(CommandRefused, match="nothing to undo"):
        send(harness, "undo")


def test_a_paused_run_stays_paused_and_a_refused_command_leaves_nothing_to_undo() -> None:
    harness = opened()
    send(harness, "playback", action="pause")
    for text in ("kill B", "kill C", "kill Q"):
        with suppress(CommandRefused):
            send(harness, "press", commands=[text])
    send(harness, "undo")
    assert commands(harness) == ["kill B"], "commands of the same instant are taken back one by one"
    assert not harness.last()["playing"]


def test_one_press_is_one_undo_even_if_it_starts_another_run() -> None:
    harness = opened()
    send(harness, "press", commands=["kill C"], press=1)
    harness.pass_time(1)
    before = moment(harness)
    send(harness, "press", commands=["kill B"], press=2)
    send(harness, "restart", settings={"nodes": 5}, press=2)
    send(harness, "press", commands=["kill E"], press=2)
    send(harness, "undo")
    assert moment(harness) == before
    assert offered(harness)["what"] == "“kill C”"


def test_a_restart_is_undone_with_all_its_branches() -> None:
    store = Store(None)
    harness = opened(store)
    send(harness, "press", commands=["kill A"])
    harness.pass_time(1)
    send(harness, "branch", at_us=500_000, text="kill B", resumes=True)
    assert harness.last()["playing"]
    harness.pass_time(1)
    before = moment(harness)
    send(harness, "restart", settings={"system": "postgresql"})
    send(harness, "undo")
    assert moment(harness) == before
    assert len(harness.last()["branches"]) == 2
    send(harness, "undo")
    assert (commands(harness), len(harness.last()["branches"])) == (["kill A"], 1)
    assert commands(opened(store)) == ["kill A"], "the store has gone back too"


def test_given_logs_survive_a_restore_the_past_and_undo() -> None:
    def winners(at_us: int | None = None) -> str:
        return finish(harness.rooms.past.winners("key", at_us))["says"].partition(" can")[0]

    store = Store(None)
    harness = opened(store)
    settings = {"logs": read_logs(FIGURE_7).stored, "elections": "by-hand"}
    send(harness, "restart", scenario="calm-start", settings=settings)
    harness.pass_time(1)
    send(harness, "press", commands=["timeout G"])
    harness.pass_time(40)
    harness.rooms.save()
    harness = opened(store)
    assert (winners(0), winners()) == ("A, C, D and G", "A, B, C, D, E, F and G")
    assert finish(harness.rooms.past.why("key", None, None, None))["says"].startswith("You timed out G.")
    send(harness, "branch", at_us=500_000, text="kill B,E", resumes=True)
    assert winners() == "C and D"
    send(harness, "undo")
    send(harness, "undo")
    assert (winners(), room(harness).run.commands) == ("A, C, D and G", [])
    with pytest.raises(CommandRefused, match="need nodes that vote"):
        send(harness, "restart", settings={**settings, "system": "kafka"})
    assert winners() == "A, C, D and G"


def test_a_restored_room_can_undo_its_commands() -> None:
    store = Store(None)
    harness = opened(store)
    for text in ("write x 2", "kill A"):
        send(harness, "press", commands=[text])
        harness.pass_time(1)
    harness.rooms.save()
    harness = opened(store)
    send(harness, "undo")
    assert commands(harness) == ["write x 2"]
    assert room(harness).run.state["nodes"]["A"]["state"] == "up"


def test_undo_needs_no_branches_and_its_memory_is_bounded() -> None:
    harness = opened()
    for _ in range(BRANCHES_MAX + 1):
        send(harness, "press", commands=["kill A"])
        send(harness, "undo")
    assert len(harness.last()["branches"]) == 1
    for value in range(POINTS_MAX + 5):
        harness.tick()
        send(harness, "press", commands=[f"write x {value}"])
    assert len(room(harness).undo.points) == POINTS_MAX


def test_a_long_run_goes_back_without_its_later_checkpoints() -> None:
    """A checkpoint from after the undone command would bring that command back."""
    harness = opened(events_kept=200, checkpoint_events=100)
    harness.pass_time(30, 0.5)
    before = moment(harness)
    send(harness, "press", commands=["kill C"])
    harness.pass_time(30, 0.5)
    send(harness, "undo")
    assert moment(harness)[:2] == before[:2]
    harness.pass_time(30, 0.5)
    send(harness, "branch", at_us=room(harness).run.now_us)
    assert room(harness).run.state["nodes"]["C"]["state"] == "up"


@pytest.mark.slow
def test_acting_in_the_past_never_runs_out_of_branches() -> None:
    store = Store(None)
    harness = opened(store)
    writes = [f"write x {value}" for value in range(BRANCHES_MAX + 3)]
    for text in writes:
        harness.pass_time(0.2)
        send(harness, "branch", at_us=room(harness).run.now_us - 1, text=text, resumes=True)
    assert len(harness.last()["branches"]) == BRANCHES_MAX
    assert commands(harness) == commands(opened(store)) == writes


def test_branches_keep_their_commands_when_the_oldest_goes() -> None:
    branches = Branches()
    branches.own[1] += [TimedCommand(1, "a"), TimedCommand(4, "b")]
    for parent, at_us, text in ((1, 5, "c"), (2, 2, "d"), (2, 9, "e")):
        branches.shown = parent
        branches.own[branches.add(text, at_us).number].append(TimedCommand(at_us, text))
    kept = branches.without_oldest()
    assert list(kept.records) == [1, 3, 4]
    assert all(kept.commands(number) == branches.commands(number) for number in kept.records)


@pytest.fixture
def learner(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Harness:
    """Return a harness whose tab has left a run with a command for a lesson."""
    monkeypatch.setattr(ours(), "library", library(tmp_path / "lessons"))
    harness = opened()
    send(harness, "press", commands=["kill C"])
    send(harness, "lesson", action="open", lesson="small")
    return harness


def test_a_learner_can_undo_a_command_but_not_leave_the_step(learner: Harness) -> None:
    send(learner, "press", commands=["write z 1"])
    send(learner, "undo")
    assert (commands(learner), learner.last()["lesson"]["id"]) == ([], "small")
    assert offered(learner)["why_not"] == IN_LESSON


def test_undo_reaches_past_a_hint_and_keeps_it(learner: Harness) -> None:
    for text in ("pause B", "pause C"):
        learner.pass_time(1)
        send(learner, "press", commands=[text])
        send(learner, "lesson", action="hint")
    for left in (["pause B"], []):
        send(learner, "undo")
        assert commands(learner) == [*left, "lesson hint", "lesson hint"]
        assert learner.last()["lesson"]["hints"] == ["Write.", "Write to A."]


def test_a_reached_goal_is_not_undone(learner: Harness) -> None:
    send(learner, "press", commands=["write y 1"])
    learner.pass_time(3)
    assert offered(learner)["why_not"] == IN_LESSON
    with pytest.raises(CommandRefused, match="reached goals stay"):
        send(learner, "undo")


def test_undo_stops_at_what_the_lesson_has_played(learner: Harness) -> None:
    send(learner, "press", commands=["write z 1"])
    send(learner, "lesson", action="show")
    assert offered(learner)["why_not"] == IN_LESSON
