"""One write, step by step: where each replication policy says OK, in real runs."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from itertools import pairwise

import hypothesis
import pytest
from hypothesis import given
from hypothesis import strategies as st

from server.observers.language import print_command
from server.runs.run.branches import TimedCommand
from server.runs.run.replay import play_again
from server.runs.run.run import Run
from server.runs.run.start import Start
from server.runs.run.stops import StopFrame
from server.runs.run.track import TrackFrame, find_write, track
from server.simulator.cluster import Settings
from server.simulator.cluster.commands import Command, CommandRefused, Write
from server.simulator.cluster.settings import SETTINGS
from server.teaching.rooms.catalogue import ours
from server.work import finish
from tests.support import random_runs
from tests.support.real_rooms import fold, play, real_harness

POLICIES = ("async", "semi-sync", "quorum", "sync")
SECOND = 1_000_000
WRITE = Write("x", "1", "1", None)


def played(start: Start, commands: Sequence[TimedCommand], until_us: int) -> Run:
    """Return a run after these commands."""
    run = ours().start_run(start)
    assert isinstance(run, Run)
    finish(play_again(run, commands, until_us))
    return run


def tracked(
    *lines: tuple[float, str], operation: int = 1, until: float = 15, start: Start | None = None
) -> TrackFrame:
    """Return the track of a write in a run with commands at these seconds."""
    start = start or Start()
    commands = [TimedCommand(round(at * SECOND), text) for at, text in lines]
    write = find_write(played(start, commands, round(until * SECOND)), operation)
    return finish(track(write, lambda: ours().open_run(start), commands))


def stops_of(found: TrackFrame, policy: str) -> list[StopFrame]:
    return next(each["stops"] for each in found["policies"] if each["replication"] == policy)


def marks_of(found: TrackFrame, policy: str) -> dict[str, str | None]:
    """Return the name of the stop at which each policy's OK is marked on one policy's track."""
    own = next(each for each in found["policies"] if each["replication"] == policy)
    return {
        name: None if place is None else own["stops"][place]["name"] for name, place in own["marks"].items()
    }


# --- OK ------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("slow", "nearest", "majority", "farthest"),
    [
        ("latency A E 2s", "B", "C", "E"),
        ("latency A B 3s", "C", "D", "B"),
        ("latency A C 1.8s", "B", "D", "E"),
    ],
)
def test_each_ok_waits_for_the_follower_that_decides_it(
    slow: str, nearest: str, majority: str, farthest: str
) -> None:
    """OK comes in the same order on every track, and whose answer decides depends on the latencies."""
    found = tracked((0.5, slow), (1, "write x 1"), start=Start(scenario="five-distances"))
    expected = {
        "async": "A's disk",
        "semi-sync": f"A hears from {nearest}",
        "quorum": f"A hears from {majority}",
        "sync": f"A hears from {farthest}",
    }
    for policy in POLICIES:
        assert marks_of(found, policy) == expected
        own = next(each for each in found["policies"] if each["replication"] == policy)
        assert [own["marks"][name] for name in POLICIES] == sorted(own["marks"].values())  # type: ignore[type-var]


@pytest.mark.parametrize("policy", POLICIES)
def test_each_ok_is_that_of_a_real_run_with_this_policy(policy: str) -> None:
    """OK comes exactly when it comes in a run of its own that differs only in its replication policy."""
    found = tracked((1, "write x 1"), start=Start(seed=5))
    run = played(
        Start(seed=5, settings={"replication": policy}), [TimedCommand(SECOND, "write x 1")], 15 * SECOND
    )
    (ok,) = (stop for stop in stops_of(found, policy) if stop["is_ok"])
    assert ok["at_us"] == run.judges.ledger.lives[1].confirmed_us


def test_a_dead_follower_keeps_only_sync_from_saying_ok() -> None:
    """With a dead follower, sync never says OK. Its track says why, and ends with a client that gives up."""
    found = tracked((1, "kill C"), (2, "write x 1"))
    assert marks_of(found, "async")["quorum"] == "A hears from B"
    assert [marks_of(found, policy)["sync"] for policy in POLICIES] == [None] * 4
    sync = found["policies"][POLICIES.index("sync")]
    assert sync["says"] == "With sync, there's no OK: it has to wait for C (dead)."
    assert sync["stops"][-1]["name"] == "Client gives up"


# --- the stops -----------------------------------------------------------------------------------


def test_a_write_passes_every_stop_in_order() -> None:
    """The stops lead from the client's request to a write that every follower has applied."""
    found = tracked((1, "set replication quorum"), (2, "write x 1"))
    assert found["replication"] == "quorum"
    assert [stop["name"] for stop in stops_of(found, "quorum")] == [
        "Client asks", "A's log", "A's disk", "C's log", "C's disk", "A hears from C", "A hears from B",
        "Client gets its OK", "Followers apply it",
    ]  # fmt: skip


@pytest.mark.parametrize("line", ["write x 1", "write x 1 to B", "cas x 1 2", "delete x"])
def test_the_track_is_the_run_itself(line: str) -> None:
    """Under the run's own policy, every event is the one that really happened, and stops at exact events."""
    commands = [TimedCommand(SECOND, line)]
    run = played(Start(), commands, 15 * SECOND)
    found = finish(track(find_write(run, 1), lambda: ours().open_run(Start()), commands))
    own = next(each for each in found["policies"] if each["replication"] == "async")
    real = {step["sequence"]: step for step in run.take_steps()}
    assert own["steps"]
    assert all(real[step["sequence"]] == step for step in own["steps"])
    trace = run.simulation.trace
    for stop in own["stops"]:
        assert trace[stop["sequence"]].at_us <= stop["at_us"] < trace[stop["sequence"] + 1].at_us
    assert [one["at_us"] <= other["at_us"] for one, other in pairwise(own["stops"])].count(False) == 0
    state = fold(found["state"], own["steps"], own["stops"][-1]["sequence"])
    assert state["operations"]["1"]["outcome"] == run.judges.ledger.lives[1].outcome


def test_a_lost_write_is_followed_to_its_loss() -> None:
    """The track of a lost write includes the crash and the loss, however late; sync would have kept it."""
    lines = [
        (0, "set failover manual"),
        (1, "partition A | B C"),
        (2, "write x 1"),
        (9, "kill A"),
        (9.5, "promote B"),
    ]
    found = tracked(*lines, until=20)
    names = [stop["name"] for stop in stops_of(found, "async")]
    assert names.index("A's disk") < names.index("A dies") < names.index("Lost")
    assert "promoted by the operator at 9.50 s, never received it" in stops_of(found, "async")[-1]["text"]
    assert found["policies"][0]["says"].endswith("takes 357 ms to say OK. Later, x=1 is lost.")
    assert not any(stop["is_ok"] for stop in stops_of(found, "sync"))


def test_a_crash_before_the_ok_is_on_the_track() -> None:
    """If the leader dies before it can say OK, the track shows that, and who takes over."""
    found = tracked((1, "set replication quorum"), (2, "write x 1"), (2.4, "kill A"))
    names = [stop["name"] for stop in stops_of(found, "quorum")]
    assert names.index("A dies") < names.index("Client gives up") < names.index("B leads")
    assert names[-1] == "Followers apply it"
    assert found["policies"][2]["says"] == "With quorum, there's no OK: A died before it could send one."


def test_a_write_under_way_has_stops_ahead() -> None:
    """The track of a write that's still under way also shows what's to come if nobody interferes."""
    found = tracked((1, "write x 1"), until=1.5)
    stops = stops_of(found, "async")
    assert found["now_us"] == 1_500_000
    assert [stop["name"] for stop in stops if stop["at_us"] <= found["now_us"]] == [
        "Client asks", "A's log", "A's disk",
    ]  # fmt: skip
    assert stops[-1]["name"] == "A hears from B"


def test_a_change_of_policy_happens_only_in_the_run_itself() -> None:
    """If the policy changes before OK, the run's own track shows that; the others keep to their policy."""
    found = tracked(
        (0.5, "set replication sync"),
        (1, "kill B"),
        (1, "kill C"),
        (2, "write x 1"),
        (4, "set replication async"),
    )
    says = {policy["replication"]: policy["says"] for policy in found["policies"]}
    assert says["sync"] == "With sync, then async, A takes 2 s to say OK."
    assert says["quorum"] == "With quorum, there's no OK: it has to wait for B (dead) or C (dead)."


def test_a_write_from_a_lessons_earlier_steps_has_a_track() -> None:
    """A write that was made before the learner saw the step can be replayed, too."""
    found = tracked(start=Start(lesson="one-writer", step="bet"))
    assert marks_of(found, "sync")["async"] == "A's disk"


@hypothesis.settings(max_examples=10)
@given(random_runs.settings(), st.integers(0, 1_000), random_runs.scripts(random_runs.ANYTHING))
def test_any_write_has_a_truthful_track(
    settings: Settings, seed: int, script: list[tuple[int, Command]]
) -> None:
    """Whatever else happens, the track has its stops in order and says OK exactly when the run did."""
    names = [name for name, row in SETTINGS.items() if row.applies_to(settings.protocol)]
    start = Start(seed=seed, settings={name: settings.value(name) for name in names})
    run = ours().start_run(start)
    assert isinstance(run, Run)
    commands = []
    for pause_us, command in [*script, (0, WRITE)]:
        run.advance(run.now_us + pause_us)
        with suppress(CommandRefused):
            run.command(print_command(command))
            commands.append(TimedCommand(run.now_us, print_command(command)))
    run.advance(run.now_us + 8 * SECOND)
    life = next(each for each in run.judges.ledger.lives.values() if each.is_mutation)
    found = finish(track(find_write(run, life.operation), lambda: ours().open_run(start), commands))
    for each in found["policies"]:
        times = [stop["at_us"] for stop in each["stops"]]
        assert times
        assert times == sorted(times)
    ok_us = [stop["at_us"] for stop in stops_of(found, found["replication"]) if stop["is_ok"]]
    if life.confirmed_us is None:
        assert all(at_us > run.now_us for at_us in ok_us)
    else:
        assert ok_us[0] == life.confirmed_us


# --- the room ------------------------------------------------------------------------------------


def test_a_room_tracks_its_writes_and_says_why_it_cant() -> None:
    """A room returns the track of any of its writes, and changes nothing in its own run."""
    harness = real_harness()
    harness.open()
    harness.command("write x 1")
    harness.command("read x")
    harness.pass_time(3)
    digest = play(harness).simulation.trace_sha256()
    found = finish(harness.rooms.past.track("key", 1))
    assert found is not None
    assert found["write"] == "x=1"
    assert play(harness).simulation.trace_sha256() == digest
    for operation in (2, 3):
        with pytest.raises(CommandRefused, match=f"Operation {operation} isn't a write of this run"):
            finish(harness.rooms.past.track("key", operation))
    assert finish(harness.rooms.past.track("stranger", 1)) is None


def test_a_write_too_late_to_replay_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    """A write with too many events before it is refused before anything is replayed."""
    monkeypatch.setattr("server.runs.run.track.EVENTS_BEFORE_MAX", 100)
    with pytest.raises(CommandRefused, match="More than 100 events came before this write"):
        tracked((30, "write x 1"), until=31)


def test_a_busy_run_is_followed_only_so_far(monkeypatch: pytest.MonkeyPatch) -> None:
    """If too much happens before the client has an answer, the track ends there and says so."""
    monkeypatch.setattr("server.runs.run.track.EVENTS_AFTER_MAX", 3)
    found = tracked((1, "write x 1"))
    assert found["policies"][0]["says"] == (
        "With async, there's no OK: too much else happened to follow it any further."
    )
