"""An unfinished step opens as it was left."""

from __future__ import annotations

from pathlib import Path

import pytest

from server.hosts.web.stores.store import Store
from tests.support.lesson_rooms import say, shown
from tests.support.real_rooms import real_harness
from tests.support.rooms import Harness


def at_work(store: Store) -> Harness:
    """Return a room whose learner has taken a hint and done the first part of a task."""
    harness = real_harness(store)
    harness.open()
    say(harness, "open", lesson="split-brain", step="task")
    harness.pass_time(1)
    harness.command("kill A")
    say(harness, "hint")
    harness.pass_time(1)
    return harness


def run_of(harness: Harness):
    return harness.rooms.table.by_key["key"].run


def place(harness: Harness) -> object:
    run = run_of(harness)
    return (
        run.now_us,
        run.event_count,
        run.state["nodes"]["A"]["state"],
        run.lesson["goal"],
        run.lesson["hints"],
    )


@pytest.mark.parametrize("away", ["step", "lesson"])
def test_a_task_is_as_it_was_after_another_step_or_lesson_and_a_restart(tmp_path: Path, away) -> None:
    harness = at_work(store := Store(tmp_path))
    left, steps = place(harness), [each.id for each in run_of(harness).session.lesson.steps]
    if away == "lesson":
        say(harness, "open", lesson="lag")
        say(harness, "open", lesson="split-brain", step="task")
    else:
        say(harness, "open", lesson="split-brain", step=steps[steps.index("task") - 1])
        say(harness, "next")
    assert place(harness) == left
    harness.command("write ticket 2 by 2")
    harness.pass_time(3)
    assert shown(harness)["goal"]["reached"]
    store.close()
    again = real_harness(store := Store(tmp_path))
    again.open()
    again.pass_time(5)
    assert shown(again)["goal"]["reached"]
    assert run_of(again).state["nodes"]["A"]["state"] == "dead"
    store.close()


@pytest.mark.parametrize("action", ["restore", "again"])
def test_restoring_the_scene_or_starting_over_forgets_it(action: str) -> None:
    harness = at_work(Store(None))
    say(harness, action)
    say(harness, "open", lesson="lag")
    say(harness, "open", lesson="split-brain", step="task")
    assert run_of(harness).state["nodes"]["A"]["state"] != "dead"


@pytest.mark.parametrize("way", [{"action": "open", "lesson": "lag"}, {"action": "next"}])
def test_a_step_that_was_finished_since_opens_at_its_end(way) -> None:
    harness = at_work(Store(None))
    say(harness, "open", lesson="lag")
    say(harness, "open", lesson="split-brain", step="task")
    harness.command("write ticket 2 by 2")
    harness.pass_time(3)
    left = place(harness)
    say(harness, **way)
    assert say(harness, "open", lesson="split-brain", step="task")["goal"]["reached"]
    assert place(harness) == left or way["action"] == "next"
