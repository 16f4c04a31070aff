"""The verdict of a comparison says what its runs measured."""

from __future__ import annotations

from dataclasses import replace
from itertools import pairwise
from typing import Any

import pytest

from server.runs.playground.mode_table import table_of
from server.runs.run.comparison import Lanes
from server.runs.run.start import CALM, Start
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.first_runs import FIRST_COMPARISON, new_playground
from tests.support import tiers
from tests.support.comparison import THREE, lanes
from tests.support.real_rooms import fold

SLOWER = "Quorum and Sync took 700 ms longer per write than Async."
NONE_LOST = "No acknowledged write was lost."
SYSTEMS = [{"system": "postgresql"}, {"system": "raft"}]


def test_the_power_failure_ends_in_a_verdict() -> None:
    """The verdict names the loss and its price, and a page that goes back in time sees the earlier ones."""
    run = ours().start_run(Start(scenario="power-failure", lanes=THREE))
    run.advance(30_000_000)
    steps = run.take_steps()

    def verdict_at(at_us: float) -> Any:
        return fold(run.blank_state(), [step for step in steps if step["at_us"] <= at_us], len(steps))[
            "verdict"
        ]

    assert verdict_at(30e6) == {
        "headline": "Async lost 3 writes that were told OK.",
        "detail": "Quorum and Sync lost none, "
        "but gave no OK for 3 writes and took 600 ms longer per write than Async.",
        "is_bad": True,
    }
    assert [verdict_at(at_us)["headline"] for at_us in (0, 3e6, 5e6)] == [
        "No write has been acknowledged yet.",
        "No run has lost a write.",
        "All three runs are without a leader.",
    ]


@pytest.mark.slow
@tiers.seeds(by_day=3, at_night=31)
def test_one_crash_ends_differently_for_each_setting(seeds: range) -> None:
    """Each of the story's captions stands long enough to be read, and then the verdict has its place."""
    for seed in seeds:
        run = ours().start_run(replace(FIRST_COMPARISON, seed=seed, scenario="ok-before-copies"))
        run.advance(90_000_000)
        assert "{headline} {detail}".format(**run.state["verdict"]) == (
            "Async lost 1 write that was told OK. Quorum lost none, and x=3 got its OK. "
            "Sync lost none, but x=3 got no OK, because it waited for A."
        ), f"seed {seed}"
        steps = run.take_steps()
        told = [
            (each["at_us"], text) for each in steps for _, path, *text in each["patches"] if path == ["story"]
        ]
        rates = {run.state["timing"]["from_us"]: run.state["timing"]["rate"]}
        shown_us = [
            (end_us - at_us) / rates.get(at_us, 1) for (at_us, [text]), (end_us, _) in pairwise(told) if text
        ]
        assert (len(shown_us), run.state["story"]) == (4, "")
        assert min(shown_us) > 2_500_000, f"seed {seed}"


def test_a_verdict_on_latency_says_what_we_added() -> None:
    real = new_playground(Start(scenario=CALM, lanes=[{"system": "postgresql"}, {"system": "raft"}]))
    stored = Start(scenario=CALM, settings={"send-delay": 3_000_000}, lanes=THREE)
    for start, ending in (
        (real, "we added 1 ms."),
        (stored, "we added 3 s."),
        (FIRST_COMPARISON, "than Async."),
    ):
        run = ours().start_run(start)
        run.advance(6_000_000)
        assert run.state["verdict"]["detail"].endswith(ending)


def test_the_story_falls_silent_once_a_person_acts() -> None:
    """Its captions are about the script's run. A refused command leaves that as it is."""
    run = ours().start_run(replace(FIRST_COMPARISON, scenario="ok-before-copies"))
    run.advance(2_000_000)
    with pytest.raises(CommandRefused):
        run.command("kill Q")
    run.advance(3_000_000)
    assert run.state["story"].startswith("The client writes x=1.")
    run.command("kill B")
    for until_us in (3_000_000, 14_000_000):
        run.advance(until_us)
        assert run.state["story"] == ""


@pytest.mark.parametrize(("wait_us", "lost"), [(700_000, [1, 0, 0]), (6_000_000, [0, 0, 0])])
def test_a_write_and_a_kill_by_hand_show_the_difference(wait_us: int, lost: list[int]) -> None:
    run = ours().start_run(FIRST_COMPARISON)
    run.advance(6_000_000)  # The calm start's own write reaches every node.
    for line, then_us in (("write x 2", wait_us), ("kill leader", 20_000_000)):
        run.command(line)
        run.advance(run.now_us + then_us)
    assert [each["lost"] for each in run.state["figures"].values()] == lost


@pytest.mark.parametrize(
    ("own", "commands", "says"),
    [
        (THREE, [], f"No run has lost a write. {SLOWER}"),
        (THREE, ["cas x 9 3"], f"No run has lost a write. {SLOWER}"),
        (
            THREE,
            ["kill A"],
            "No run has lost a write. Sync can't give an OK right now (A is dead). "
            "All three runs went 6.3 s without a leader.",
        ),
        (THREE, ["kill B", "write x 2"], f"Sync gave no OK for 1 write. {NONE_LOST} {SLOWER}"),
        (
            THREE,
            ["set client-latency 9s", "read x", "heal", "heal"],
            f"All three runs didn't answer 1 read. {NONE_LOST} {SLOWER}",
        ),
        (
            THREE[:2],
            ["isolate C", "write x 2", "read x from C"],
            f"Both runs served 1 stale read. {NONE_LOST} Quorum took 600 ms longer per write than Async.",
        ),
        (
            THREE[1:],
            ["2: set replication quorum", "2: set failover manual", "2: pause A"],
            f"Quorum (run 2) is without a leader. {NONE_LOST}",
        ),
        (
            SYSTEMS,
            ["kill A"],
            f"PostgreSQL is without a leader. {NONE_LOST} "
            "etcd went 1.2 s without a leader and took 1.3 ms longer per write than PostgreSQL.",
        ),
    ],
)
def test_whatever_a_person_does_gets_a_verdict(
    own: list[dict[str, Any]], commands: list[str], says: str
) -> None:
    run = lanes(own=own)
    for line in ("write x 1", *commands):
        run.command(line)
        run.advance(run.now_us + 8_000_000)
    assert "{headline} {detail}".format(**run.state["verdict"]) == says


@pytest.mark.parametrize(("system", "stopped"), [("textbook", "Sync"), ("kafka", "Kafka acks=all (min 3)")])
def test_a_run_that_can_give_no_ok_is_named_before_a_write_shows_it(system: str, stopped: str) -> None:
    def after(*lines: str) -> Lanes:
        run = lanes(own=table_of(system).lanes)
        for line in ("write x 1", "kill leader", *lines):
            run.command(line)
            run.advance(run.now_us + 40_000_000)
        return run

    said = after().state["verdict"]["detail"]
    assert said.startswith(f"{stopped} can't give an OK right now (A is dead)")
    assert [each["last_write"]["is_ok"] for each in after("write x 2").state["figures"].values()] == [
        True, True, False,
    ]  # fmt: skip
    assert "can't give" not in after("restart A").state["verdict"]["detail"]
