"""Simulation runs as rooms play them: in small steps, with a script, and restored from the store."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest

from server.hosts.web.stores.store import Store
from server.runs.playground.play import PlaygroundRun
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.runs.run.start import Start
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.catalogue import complete, describe_language, ours
from server.teaching.rooms.requests import RestartRequest
from tests.support import tiers
from tests.support.real_rooms import real_harness
from tests.support.rooms import FakeTimer

END_US = 60_000_000


def play_in_pieces(play: Run, until_us: int, seed: int) -> None:
    """Advance a run in uneven ticks, mixed with single steps."""
    chance = Random(seed)
    while play.now_us < until_us:
        if chance.random() < 0.2 and (play.next_at_us() or until_us) <= until_us:
            play.step()
        else:
            play.advance(min(until_us, play.now_us + chance.randrange(1, 400_000)))
    play.advance(until_us)  # A single step may leave events at the last instant.


@pytest.mark.parametrize("name", tiers.scenes(share=0))
def test_a_scenario_goes_the_same_way_however_time_is_cut(name: str) -> None:
    """A scenario produces the same trace in one go as in uneven ticks and single steps."""
    whole = PlaygroundRun(ours().scenarios[name])
    whole.play_script()
    whole.advance(max(END_US, whole.now_us))
    for seed in (1,) if tiers.is_busy(whole.scenario) else (1, 2):
        play = ours().start_run(Start(scenario=name))
        play_in_pieces(play, whole.now_us, seed)
        assert play.notice is None
        assert play.script_done == len(whole.script.script)
        assert play.simulation.trace_sha256() == whole.simulation.trace_sha256()
        assert play.state == whole.state


def test_the_script_is_shown_with_its_progress() -> None:
    """The script lists its lines and marks those that are done."""
    name, scenario = next((name, one) for name, one in ours().scenarios.items() if len(one.script) > 3)
    play = ours().start_run(Start(scenario=name))
    assert play.start == {"seed": scenario.seed, "settings": scenario.settings, "scenario": name}
    script = play.script_frame
    assert script is not None
    assert [line["text"] for line in script["lines"]] == [line.text for line in scenario.script]
    while play.script_done == 0:
        assert play.step()
    script = play.script_frame
    assert script is not None
    assert script["lines"][0]["done"] is True
    assert script["about"] == scenario.about


def test_the_script_shows_which_expectations_held() -> None:
    """The script marks the lines whose expectation failed or whose wait timed out."""
    lines = "write x 1, expect lost == 1, wait 1s, expect lost == 0, wait until lost == 2 within 1s"
    play = Run(scenario=read_scenario(f"script: [{lines}]", "a test"))
    play.advance(500_000)
    assert play.script_broken == [1]
    play.advance(5_000_000)
    script = play.script_frame
    assert script is not None
    assert script["broken"] == [1, 4]
    assert all(line["done"] for line in script["lines"])


def test_a_script_that_the_cluster_refuses_stops_there_and_says_so() -> None:
    """A script stops with a notice if one of its commands is refused, but the run continues."""
    scenario = read_scenario("script: [wait 1s, kill B, write x 1]", "a test")
    play = Run(scenario=scenario)
    play.command("kill B")
    play.advance(END_US)
    assert play.notice is not None
    assert play.notice.startswith("The scenario stopped: ")
    assert play.script_done == 1
    play.command("restart B")
    play.advance(2 * END_US)
    assert play.now_us == 2 * END_US


def test_waiting_for_a_time_does_not_depend_on_the_pieces() -> None:
    """A script that waits for a time continues at the same moment however the run is advanced."""
    scenario = read_scenario("script: ['wait until time > 3333ms', write x 1]", "a test")
    times = set()
    for seed in range(5):
        play = Run(scenario=scenario)
        play_in_pieces(play, 20_000_000, seed)
        times.add(play.commands[0].at_us)
    assert len(times) == 1


def test_a_scenario_may_be_started_with_other_settings_and_seed() -> None:
    """A scenario can be started with a different seed and settings; all others keep the scenario's values."""
    name, scenario = next(iter(ours().scenarios.items()))
    play = ours().start_run(Start(seed=99, settings={"replication": "sync"}, scenario=name))
    assert play.start["seed"] == 99
    assert play.start["settings"] == {**scenario.settings, "replication": "sync"}


@pytest.mark.parametrize(
    "start",
    [
        Start(scenario="missing"),
        Start(scenario="../../pyproject"),
        Start(settings={"replication": "perhaps"}),
        Start(settings={"colour": "red"}),
        Start(settings={"nodes": 99}),
        Start(settings={"heartbeat": True}),
    ],
)
def test_a_start_that_does_not_fit_is_refused_in_words(start: Start) -> None:
    """Starting a run with an unknown scenario or an invalid setting is refused with a full sentence."""
    with pytest.raises(CommandRefused, match=r"\.$"):
        ours().start_run(start)


@pytest.mark.parametrize("scenario", [None, *tiers.scenes(share=1)])
def test_a_real_room_comes_back_exactly(tmp_path: Path, scenario: str | None) -> None:
    """A restored room replays its scenario and the visitor's commands to the same trace and state."""
    store = Store(tmp_path)
    first = real_harness(store)
    first.open()
    first.take(first.rooms.actions.restart("tab", RestartRequest(seed=3, scenario=scenario)))
    chance = Random(1)
    for command in (
        "write x 1",
        "pause C",
        "write y 2 by 2",
        "kill leader",
        "resume C",
        "read x by 2",
        "heal",
    ):
        first.pass_time(chance.random() * 4, tick_seconds=0.047)
        try:
            first.command(command)
        except CommandRefused:
            continue
    first.pass_time(2.0)
    first.rooms.save()
    store.close()
    before = first.rooms.table.by_key["key"].run
    second = real_harness(Store(tmp_path), timer=FakeTimer())
    second.open()
    while second.rooms.table.by_key["key"].is_loading:
        second.tick()
    after = second.rooms.table.by_key["key"].run
    assert isinstance(before, Run)
    assert isinstance(after, Run)
    after.advance(max(before.now_us, after.now_us))
    before.advance(after.now_us)
    assert after.simulation.trace_sha256() == before.simulation.trace_sha256()
    assert after.state == before.state
    assert after.commands == before.commands


def test_the_catalogue_describes_every_scenario_setting_and_command() -> None:
    """The catalogue describes every scenario and command, and lists the settings."""
    assert [row["id"] for row in ours().list_scenarios()] == [
        name for name, each in ours().scenarios.items() if each.tape is None
    ]
    assert all(row["title"] and row["about"] for row in ours().list_scenarios())
    tables = describe_language()
    assert {row["name"] for row in tables["settings"]} >= {"replication", "failover", "heartbeat"}
    assert all(row["form"] and row["says"] and row["examples"] for row in tables["commands"])
    assert "replication" in complete("set repl", "ABC", "12")[0]


def test_completion_offers_the_nodes_and_clients_of_the_run() -> None:
    """Completion offers only the run's own nodes and clients, and an unused letter for a new node."""
    offered, _ = complete("latency A -> ", ["A", "B"], ["1"])
    assert [word for word in offered if len(word) == 1] == ["A", "B"]
    assert complete("write x 1 by ", ["A", "B"], ["1", "3"]).words == ("1", "3")
    assert "D" in complete("add ", ["A", "B", "C"], ["1"])[0]
