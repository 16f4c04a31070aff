"""A room's past: replaying its history, branching without overwriting, and the causes of events."""

from __future__ import annotations

import copy
import itertools
from pathlib import Path
from random import Random

import pytest

from server.hosts.web.stores.store import Store
from server.runs.run.branches import BRANCHES_MAX
from server.runs.run.run import Run
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.requests import PlaybackRequest
from server.work import finish
from tests.support.real_rooms import branch, enter, fold, play, real_harness


@pytest.mark.parametrize("seed", range(5))
def test_history_folds_to_what_the_server_had_at_any_moment(seed: int) -> None:
    """Replaying the history up to an event gives the state that the server had at that event."""
    chance = Random(seed)
    harness = real_harness()
    harness.open()
    run = play(harness)
    states = {}
    for _ in range(12):
        harness.pass_time(chance.uniform(0.1, 2))
        text = chance.choice(["write x 1", "read x", "kill leader", "restart A", "cut A B", "heal"])
        try:
            harness.command(text)
        except CommandRefused:
            continue
        states[run.event_count - 1] = copy.deepcopy(run.state)
    history = finish(harness.rooms.past.history("key"))
    assert history is not None
    assert [step["sequence"] for step in history["steps"]] == list(range(run.event_count))
    assert states
    for sequence, state in states.items():
        assert fold(history["state"], history["steps"], sequence) == state


def test_a_long_history_begins_later_and_folds_the_same() -> None:
    """A long history omits its oldest steps, and replaying the rest still gives the current state."""
    harness = real_harness(history_steps=100)
    harness.open()
    harness.command("load writes 2/s")
    harness.pass_time(20)
    history = finish(harness.rooms.past.history("key"))
    assert history is not None
    assert 100 <= len(history["steps"]) < 300
    assert history["steps"][0]["sequence"] > 0
    folded = fold(history["state"], history["steps"], 10**9)
    assert folded == play(harness).state


def test_a_branch_leaves_what_came_after_as_it_was() -> None:
    """Branching from before a crash leaves the original run unchanged, and you can switch between the two."""
    harness = real_harness()
    harness.open()
    harness.pass_time(1)
    harness.command("write x 1")
    harness.pass_time(2)
    before_us = play(harness).now_us
    harness.pass_time(0.1)
    harness.command("kill leader")
    harness.pass_time(10)
    harness.take(harness.rooms.actions.playback("tab", PlaybackRequest(action="pause")))
    main = play(harness)
    digest, main_us = main.simulation.trace_sha256(), main.now_us
    branch(harness, before_us, "write x 2")
    assert play(harness).state["nodes"]["A"]["state"] == "up"
    assert play(harness).now_us == before_us
    keyframe = harness.last()
    assert [each["name"] for each in keyframe["branches"]] == ["main", "write x 2"]
    assert (keyframe["branch"], keyframe["branches"][1]["parent"]) == (2, 1)
    harness.take(harness.rooms.actions.playback("tab", PlaybackRequest(action="play")))
    harness.pass_time(5)
    second = play(harness).simulation.trace_sha256()
    enter(harness, 1)
    assert play(harness).simulation.trace_sha256() == digest
    assert play(harness).now_us == main_us
    enter(harness, 2)
    assert play(harness).simulation.trace_sha256() == second


def test_a_branch_of_a_branch_inherits_from_both() -> None:
    """A branch of a branch inherits the commands of both, but only those before each fork."""
    harness = real_harness()
    harness.open()
    harness.command("write x 1")
    harness.pass_time(2)
    harness.command("write x 2")
    harness.pass_time(2)
    branch(harness, 1_500_000, "write y 1")
    harness.take(harness.rooms.actions.playback("tab", PlaybackRequest(action="play")))
    harness.pass_time(1)
    branch(harness, 2_000_000, "write z 1")
    texts = [command.text for command in play(harness).commands]
    said = [text for text in texts if text.startswith("write") and "by 2" not in text]
    assert said == ["write x 1", "write y 1", "write z 1"]


@pytest.mark.parametrize(
    ("at_us", "text", "says"),
    [
        (10**9, None, "already happened"),
        (0, "wirte x 1", "wirte"),
        (0, "kill Z", "Z"),
    ],
)
def test_a_branch_that_cannot_be_begun_changes_nothing(at_us: int, text: str | None, says: str) -> None:
    harness = real_harness()
    harness.open()
    harness.pass_time(1)
    run, count = play(harness), len(harness.sent["tab"])
    with pytest.raises(CommandRefused, match=says):
        branch(harness, at_us, text)
    assert play(harness) is run
    assert len(harness.rooms.table.by_key["key"].branches.records) == 1
    assert len(harness.sent["tab"]) == count


def test_there_are_only_so_many_branches_and_no_other() -> None:
    harness = real_harness()
    harness.open()
    for _ in range(BRANCHES_MAX - 1):
        branch(harness, 0)
    with pytest.raises(CommandRefused, match=f"{BRANCHES_MAX} branches"):
        branch(harness, 0)
    with pytest.raises(CommandRefused, match="no branch 99"):
        enter(harness, 99)


def test_branches_survive_a_restart_of_the_server(tmp_path: Path) -> None:
    """Branches are restored after a server restart, and the one that was shown is shown again."""
    harness = real_harness(Store(tmp_path))
    harness.open()
    harness.command("write x 1")
    harness.pass_time(3)
    main = play(harness).simulation.trace_sha256()
    branch(harness, 1_000_000, "kill leader")
    harness.take(harness.rooms.actions.playback("tab", PlaybackRequest(action="play")))
    harness.pass_time(8)
    harness.rooms.save()
    harness.rooms.store.close()
    digest, now_us = play(harness).simulation.trace_sha256(), play(harness).now_us
    second = real_harness(Store(tmp_path))
    second.open()
    second.pass_time(0.5)
    room = second.rooms.table.by_key["key"]
    assert (room.branches.shown, room.branches.records[2].name) == (2, "kill leader")
    second.take(second.rooms.actions.playback("tab", PlaybackRequest(action="pause")))
    assert play(second).now_us >= now_us
    fresh = ours().start_run(room.start)
    for command in room.commands():
        fresh.advance(command.at_us)
        fresh.command(command.text)
    fresh.advance(now_us)
    assert fresh.simulation.trace_sha256() == digest
    enter(second, 1)
    assert play(second).simulation.trace_sha256() == main


def test_step_goes_to_the_next_thing_told() -> None:
    """Each step advances to the next narrated event, past heartbeats and timers."""
    harness = real_harness()
    harness.open()
    harness.command("load writes 1/s")
    told = []
    for _ in range(6):
        count = play(harness).told_count
        harness.take(harness.rooms.actions.playback("tab", PlaybackRequest(action="step")))
        assert play(harness).told_count == count + 1
        told.append(play(harness).now_us)
    assert told == sorted(told)


def test_idle_stretches_are_passed_over_when_asked_for() -> None:
    """Skipping idle time gets a quiet run more than twice as far in the same time."""
    told = {}
    for action in ("dwell", "skip"):
        harness = real_harness()
        harness.open()
        harness.command("load stop")
        harness.take(harness.rooms.actions.playback("tab", PlaybackRequest(action=action)))
        harness.pass_time(6)
        harness.command("kill leader")
        harness.pass_time(6)
        told[action] = play(harness).now_us
    assert told["skip"] > 2 * told["dwell"]


def test_a_cluster_at_rest_is_not_skipped_through_for_ever() -> None:
    """Skipping stops after a minute without narrated events, and time then passes at its normal speed."""
    harness = real_harness()
    harness.open()
    harness.command("load stop")
    harness.pass_time(5)
    harness.take(harness.rooms.actions.playback("tab", PlaybackRequest(action="skip")))
    harness.pass_time(40)
    assert 60_000_000 < play(harness).now_us < 125_000_000
    before_us = play(harness).now_us
    harness.pass_time(5)
    assert play(harness).now_us == pytest.approx(before_us + 5_000_000, abs=300_000)


def test_why_goes_back_to_the_command_that_began_it() -> None:
    """The causes of an acknowledgement lead back, one event at a time, to the write command."""
    run = Run(3)
    run.command("write x 1")
    run.advance(5_000_000)
    steps = run.take_steps()
    acknowledged = next(step for step in steps if step["name"] == "write.acknowledged")
    chain = run.why(acknowledged["sequence"])
    assert next(link["name"] for link in chain) == "command.accepted"
    assert chain[0]["plain"] == "Command: write x 1."
    assert chain[-1]["sequence"] == acknowledged["sequence"]
    causes = {step["sequence"]: step["cause"] for step in steps}
    for earlier, later in itertools.pairwise(chain):
        assert causes[later["sequence"]] == earlier["sequence"]
    assert "entry 1 (term 1)" in chain[-1]["precise"]
    with pytest.raises(CommandRefused, match="no event 99999"):
        run.why(99_999)
