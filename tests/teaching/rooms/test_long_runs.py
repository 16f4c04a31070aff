"""Runs that last for hours: they let go of what's old, and what they keep is still judged correctly."""

from __future__ import annotations

import copy
import pickle
from pathlib import Path
from random import Random
from typing import Any

import pytest

from server.hosts.web.stores.store import Store
from server.observers.guarantees import Judges
from server.observers.language import parse
from server.runs.run.comparison import Lanes
from server.runs.run.run import Run
from server.runs.run.start import Start
from server.simulator.cluster import CommandRefused, Settings, Simulation
from server.simulator.cluster.events import Event
from server.teaching.lessons.blocks.declarations import Act
from server.teaching.lessons.play import LessonPlay
from server.teaching.rooms import checkpoints
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.checkpoints import RunCopy
from server.teaching.rooms.dispatcher import Dispatcher
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.requests import PlaybackRequest, PressRequest, Request, RestartRequest
from server.teaching.rooms.room import Room
from server.work import finish
from tests.support import tiers
from tests.support.real_rooms import branch, enter, fold, play, real_harness
from tests.support.rooms import FakeTimer, Harness

BUSY = ("load writes 20/s", "load reads 20/s")
FAULTS = (
    "kill leader", "restart A", "restart B", "restart C", "pause B", "resume B", "partition A | B C", "heal",
    "cut A -> B", "write y 3", "read z from B", "read z from C", "cas x 1 2", "delete y",
)  # fmt: skip


def busy_run(events: int, kept: int) -> Run:
    """Return a run under load that keeps only its newest events."""
    run = Run()
    for line in BUSY:
        run.command(line)
    while run.event_count < events:
        run.step()
        run.take_steps()
        run.keep_newest(kept)
    return run


def stormy_trace(seed: int) -> list[Event]:
    """Return the trace of a busy run in which nodes and links fail all the time."""
    chance = Random(seed)
    values = {
        "replication": ("async", "quorum", "sync", "semi-sync")[seed % 4],
        "reads": chance.choice(["any", "leader", "round-robin"]),
        "quorum-check": False,
    }
    simulation = Simulation(Settings().with_values(values), seed)
    for line in ("load writes 8/s", "load reads 10/s", "write z 1"):
        simulation.execute(parse(line))
    for _ in range(40):
        simulation.run_until(simulation.now_us + chance.choice([500_000, 3_000_000, 9_000_000]))
        try:
            simulation.execute(parse(chance.choice(FAULTS)))
        except CommandRefused:
            continue
    return simulation.trace


@pytest.mark.parametrize("seed", [2, 10, 28])
def test_judges_that_forget_come_to_the_same_verdicts(seed: int) -> None:
    """Judges that remember only the newest 3,000 events find the same breaches as ones that remember all.

    In these runs, a node is often further behind than that when it returns and answers reads."""
    full, short = Judges(), Judges()
    trace = stormy_trace(seed)
    for event in trace:
        full.observe(event)
        short.observe(event)
        if event.sequence % 500 == 0:
            short.forget_before(event.sequence - 3_000)
    assert full.violations
    assert (short.acknowledged, short.lost) == (full.acknowledged, full.lost)
    assert (short.stale_reads, short.violations) == (full.stale_reads, full.violations)
    assert {name: each.held for name, each in short.verdicts().items()} == {
        name: each.held for name, each in full.verdicts().items()
    }
    answered = [sum(life.outcome == "ok" for life in each.ledger.lives.values()) for each in (short, full)]
    assert answered[0] < answered[1] / 2


def test_forgotten_writes_still_count_as_lost() -> None:
    """If a node that was cut off for long is promoted, every write that it lacks counts as lost."""
    simulation = Simulation(Settings().with_values({"failover": "manual"}), 1)
    full, short = Judges(), Judges()
    steps = ("load writes 8/s", "partition A B | C", "load stop", "kill A", "promote C", "write x 1")
    for line, seconds in zip(steps, (5, 90, 5, 1, 1, 5), strict=True):
        simulation.execute(parse(line))
        simulation.run_until(simulation.now_us + seconds * 1_000_000)
    for event in simulation.trace:
        full.observe(event)
        short.observe(event)
        if event.sequence % 500 == 0:
            short.forget_before(event.sequence - 3_000)
    assert short.lost_count == full.lost_count > 300
    assert len(short.lost) < 200
    assert short.verdicts()["durable"].brief == full.verdicts()["durable"].brief


@pytest.mark.slow
def test_a_busy_run_does_not_fill_the_memory() -> None:
    """The memory of a run doesn't grow with its length."""
    sizes = []
    for events in (8_000, 24_000):
        run = busy_run(events, kept=3_000)
        assert run.event_count >= events
        assert len(run.simulation.trace) < 3_100
        sizes.append(len(pickle.dumps((run.judges, run.narrator, run._tellings, run.projection))))
    assert sizes[1] < 1.2 * sizes[0]


def test_an_old_event_is_refused_and_a_new_one_still_explained() -> None:
    """*Why?* refuses an event or write that the run has let go of. A chain still ends at an old command."""
    run = busy_run(8_000, kept=2_000)
    with pytest.raises(CommandRefused, match=r"too long ago: a long run keeps only its newest events"):
        run.why(100)
    with pytest.raises(CommandRefused, match="too long ago"):
        run.why(None, 3)
    with pytest.raises(CommandRefused, match="no operation 99999 yet"):
        run.why(None, 99_999)
    newest = next(life for life in reversed(run.judges.ledger.lives.values()) if life.confirmed is not None)
    story = run.why(None, newest.operation)
    assert [link["name"] for link in story][:2] == ["operation.started", "entry.appended"]
    started = run.why(newest.called_sequence)
    assert started[-1]["sequence"] == newest.called_sequence
    command = next(event for event in run._lasting.values() if event.name == "command.accepted")
    assert run.why(command.sequence)[0]["plain"] == "Command: load writes 20/s."


def test_a_comparison_lets_go_of_old_events_too() -> None:
    """Each run of a comparison keeps its newest events, and new ones can still be explained."""
    start = Start(lanes=[{"replication": "async"}, {"replication": "sync"}])
    lanes = Lanes(start, lambda own: Run(own.seed or 1, own.settings))
    for line in BUSY:
        lanes.command(line)
    while lanes.event_count < 8_000:
        lanes.step()
        steps = lanes.take_steps()
        lanes.keep_newest(2_000)
    assert all(len(lane.sequences) == len(lane.run.simulation.trace) < 1_100 for lane in lanes.lanes)
    assert lanes.why(steps[-1]["sequence"])[-1]["sequence"] == steps[-1]["sequence"]
    with pytest.raises(CommandRefused, match="too long ago"):
        lanes.why(500)


@pytest.mark.slow
def test_no_run_ends_because_it_was_busy() -> None:
    """A room's run goes on, however many events it has had."""
    harness = real_harness(events_kept=500)
    harness.open()
    for line in BUSY:
        harness.command(line)
    harness.pass_time(60)
    assert play(harness).event_count > 5_000
    assert len(play(harness).simulation.trace) <= 540
    assert harness.last()["playing"] is True
    harness.command("write x 1")


def test_a_long_run_comes_back_whole_after_a_restart(tmp_path: Path) -> None:
    """The visitor watches a long run being restored, and a second restart in the middle loses nothing."""
    limits = {"events_kept": 300, "replayed_events_max": 500}
    harness = real_harness(Store(tmp_path), **limits)
    harness.open()
    for line in (*BUSY, "kill B"):
        harness.command(line)
        harness.pass_time(2)
    harness.take(harness.rooms.actions.playback("tab", PlaybackRequest(action="pause")))
    before = play(harness)
    assert before.event_count > 1_000
    for ticks in (2, 100):
        harness.rooms.save()
        harness.rooms.store.close()
        rooms = Rooms(ours(), Store(tmp_path), harness.clock, harness.rooms.limits, timer=FakeTimer())
        harness = Harness(rooms, harness.clock)
        harness.open()
        first = harness.last()
        assert first["notice"].startswith("Restoring your run: ")
        harness.pass_time(ticks * 0.05)
    last = [each.payload for each in harness.sent["tab"] if each.event == "keyframe"][-1]
    assert ("notice" in last, last["playing"], last["run"] > first["run"]) == (False, False, True)
    assert (last["state"], play(harness).commands) == (before.state, before.commands)
    harness.command("write x 2")
    harness.rooms.store.close()


# --- going back ------------------------------------------------------------------------------------


def long_harness(seconds: int = 60, **limits: Any) -> Harness:
    """Return a harness whose room has a run with several checkpoints."""
    harness = real_harness(**{"events_kept": 1_000, "checkpoint_events": 500, "history_steps": 300, **limits})
    harness.open()
    for line in BUSY:
        harness.command(line)
    harness.pass_time(seconds)
    harness.take(harness.rooms.actions.playback("tab", PlaybackRequest(action="pause")))
    return harness


def room_of(harness: Harness) -> Room:
    return harness.rooms.table.by_key["key"]


@pytest.mark.slow
def test_a_copied_run_goes_on_like_the_original() -> None:
    """A copy of a run has the same future: the same events, captions and verdicts."""
    run = Run()
    for line in (*BUSY, "kill leader"):
        run.command(line)
    run.advance(12_000_000)
    watched = run.condition("ever(leaders == 0) and held(lost == 0, 1s)")
    run.take_steps()
    copied = RunCopy(run).restore()
    assert isinstance(copied, Run)
    assert watched in copied._watched
    for each in (run, copied):
        each.command("restart A")
        each.advance(30_000_000)
    assert copied.take_steps() == run.take_steps()
    assert copied.state == run.state
    assert copied.judges.summary() == run.judges.summary()


@pytest.mark.slow
def test_a_long_run_can_be_gone_back_in() -> None:
    """A branch of a long run begins exactly as the run was then, and the run itself can be returned to."""
    harness = long_harness()
    main = play(harness)
    assert main.event_count > 5_000
    state, now_us, events = copy.deepcopy(main.state), main.now_us, main.event_count
    branch(harness, now_us)
    assert play(harness) is not main
    assert (play(harness).state, play(harness).event_count) == (state, events)
    assert play(harness).simulation.first_sequence > 3_000
    branch(harness, now_us - 7_000_000, "kill leader")
    assert play(harness).now_us == now_us - 7_000_000
    enter(harness, 1)
    assert (play(harness).state, play(harness).event_count) == (state, events)


@pytest.mark.slow
def test_a_long_run_has_a_history() -> None:
    """The steps of a long run's history lead from the state before them to the state that pages show."""
    harness = long_harness()
    history = finish(harness.rooms.past.history("key"))
    assert history is not None
    first, last = history["steps"][0]["sequence"], history["steps"][-1]["sequence"]
    assert (last, last - first >= 300) == (play(harness).event_count - 1, True)
    assert last - first < 1_500
    assert fold(history["state"], history["steps"], last) == play(harness).state


@pytest.mark.slow
def test_a_moment_that_was_let_go_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    """A long run lets go of old checkpoints. Only its beginning can still be replayed."""
    monkeypatch.setattr(checkpoints, "OLDER_KEPT", 1)
    harness = long_harness()
    taken = room_of(harness).checkpoints.taken[1]
    copies = [each.copy is not None for each in taken]
    assert copies[-4:] == [True] * 4
    assert sum(copies) <= 5
    with pytest.raises(CommandRefused, match="too long ago"):
        branch(harness, taken[len(taken) // 2].now_us)
    assert len(room_of(harness).branches.records) == 1
    branch(harness, 1_000_000)
    assert play(harness).now_us == 1_000_000


@pytest.mark.slow
@pytest.mark.parametrize(
    "name", tiers.cases(ours().library.lessons, by_day=["one-writer", "lost-after-ok", "real-systems"])
)
def test_a_lesson_can_be_copied_at_any_time(name: str) -> None:
    """Every lesson's run can be copied, also while an experiment or a solution is playing."""
    lesson = ours().library.find(name, None)
    for step in lesson.steps[:2]:
        run = ours().start_run(Start(lesson=name, step=step.id))
        assert isinstance(run, LessonPlay)
        for experiment in step.experiments[:1]:
            if experiment.setup is None:
                run.begin(Act("run", experiment.id, experiment.script))
        run.advance(run.now_us + 500_000)
        copied = RunCopy(run).restore()
        assert isinstance(copied, LessonPlay)
        assert copied.session.lesson is run.session.lesson
        for each in (run, copied):
            each.advance(each.now_us + 3_000_000)
        assert copied.lesson == run.lesson
        assert copied.state == run.state


@pytest.mark.slow
def test_a_write_in_a_long_run_can_be_followed_step_by_step() -> None:
    """A write of a long run is replayed under each policy from the last checkpoint before it."""
    harness = long_harness(events_kept=2_000)
    harness.take(harness.rooms.actions.playback("tab", PlaybackRequest(action="play")))
    harness.command("write x new")
    harness.pass_time(5)
    operation = next(
        life.operation for life in play(harness).judges.ledger.lives.values() if life.value == "new"
    )
    found = finish(harness.rooms.past.track("key", operation))
    assert found is not None
    assert found["write"] == "x=new"
    assert [policy["replication"] for policy in found["policies"]] == ["async", "semi-sync", "quorum", "sync"]
    for policy in found["policies"]:
        assert " to say OK" in policy["says"]
        names = [stop["name"] for stop in policy["stops"]]
        assert [stop["is_ok"] for stop in policy["stops"]].count(True) == 1
        assert len(names) > 4
        sequences = [stop["sequence"] for stop in policy["stops"]]
        assert sequences == sorted(sequences)
        assert sequences[0] > 3_000


@pytest.mark.slow
def test_a_long_run_outlives_its_unloaded_room() -> None:
    """A run that's slow to replay is still there when its visitor returns to an unloaded room."""
    harness = long_harness(replayed_events_max=2_000, idle_unload_seconds=60.0)
    state, now_us = copy.deepcopy(play(harness).state), play(harness).now_us
    harness.rooms.table.disconnect("tab")
    harness.pass_time(200, tick_seconds=10)
    assert harness.rooms.count() == 0
    harness.open()
    assert "notice" not in harness.last()
    assert (play(harness).state, play(harness).now_us) == (state, now_us)
    branch(harness, now_us - 3_000_000)
    assert play(harness).now_us == now_us - 3_000_000
    harness.command("write x 1")


@pytest.mark.slow
def test_a_long_branch_can_be_entered_without_checkpoints() -> None:
    """After a server restart, there are no checkpoints, and a long branch is replayed from its start."""
    harness = long_harness(20, replayed_events_max=2_000)
    before = play(harness)
    branch(harness, 1_000_000)
    room_of(harness).checkpoints.taken.clear()
    enter(harness, 1)
    harness.tick()
    assert play(harness).now_us == before.now_us
    for run in (play(harness), before):
        run.advance(run.now_us + 100_000)  # Verdicts say that operations are forgotten at the next event.
    assert play(harness).state == before.state
    assert before.event_count > 2_000


@pytest.mark.slow
@pytest.mark.parametrize("press", [PressRequest(["kill leader"]), RestartRequest()])
def test_undo_in_a_busy_run_starts_from_the_press(press: Request) -> None:
    """A run that has no regular checkpoint yet gets one before a press, so *Undo* needn't replay it all."""
    harness = long_harness(20, events_kept=100_000)
    main = play(harness)
    main.advance(main.now_us)
    state, events = copy.deepcopy(main.state), main.event_count
    assert (events > 1_000, room_of(harness).checkpoints.taken) == (True, {})
    finish(Dispatcher(harness.rooms).carry_out("tab", press))
    finish(harness.rooms.timelines.undo("tab"))
    assert (play(harness).state, play(harness).event_count) == (state, events)
    assert play(harness).simulation.first_sequence == events


def test_a_step_in_a_busy_run_fits_into_a_frame() -> None:
    """After a keyframe, the page would ask for the run's past again."""
    harness = real_harness()
    harness.open()
    for line in ("set outstanding none", "load writes 5000/s"):
        harness.command(line)
    for _ in range(12):
        [delivery] = harness.rooms.actions.playback("tab", PlaybackRequest(action="step"))
        assert delivery.event == "frame"
    assert play(harness).event_count > 1_000
