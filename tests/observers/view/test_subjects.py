"""The state has what the diagram's figures need, and agrees with the nodes where no event tells it."""

from __future__ import annotations

from collections.abc import Iterator
from random import Random
from typing import Any

import pytest
import yaml

from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.protocols.primary.agents.watchdog import Watchdog
from tests.support.streaming import played

FAULTS = ("kill {}", "restart {}", "pause {}", "resume {}", "cut {} A", "heal", "write x 1", "write y 2")
PATRONI = {"patroni": "on", "ttl": 20, "loop_wait": 1, "retry_timeout": 3}


def moments(system: str, settings: dict[str, Any], seed: int, *lines: str, step_ms: int) -> Iterator[Run]:
    """Yield a run after each of some random faults."""
    file = {"title": "Test", "system": system, "seed": seed, "settings": settings, "script": list(lines)}
    run, chance = Run(scenario=read_scenario(yaml.safe_dump(file), "test")), Random(seed)
    run.play_script()
    for _ in range(30):
        try:
            run.command(chance.choice(FAULTS).format(chance.choice("ABC")))
        except CommandRefused:
            continue
        run.advance(run.now_us + chance.randrange(1, step_ms) * 1000)
        yield run


@pytest.mark.parametrize("kept", [4, 25])
@pytest.mark.parametrize("system", ["textbook", "postgresql", "mysql", "kafka"])
def test_the_recycled_part_of_each_log_is_the_real_one(system: str, kept: int) -> None:
    most = 0
    for run in moments(system, {"keep-log": kept}, kept, "load writes 10/s on x", "wait 4s", step_ms=900):
        for name, node in run.simulation.nodes.items():
            shown = run.state["nodes"][name]["replicas"][0].get("recycled_index", 0)
            assert shown == node.replicas[0].log.snapshot_index, f"{name} at {run.now_us}"
            most = max(most, shown)
    assert most > 0


def test_a_snapshot_says_how_far_it_reaches_on_its_way_and_afterwards() -> None:
    script = "load writes 40/s on x; wait until count(writes) == 20; load stop; wait 9s"
    run = played(script, wal_keep_size=4, latency="100ms")
    run.command("add D")
    carried = set()
    for _ in range(40):
        run.advance(run.now_us + 50_000)
        carried |= {each.get("snapshot_index") for each in run.state["messages"].values()}
    assert carried == {None, 16}
    shown = {name: node["replicas"][0].get("snapshot_index") for name, node in run.state["nodes"].items()}
    assert shown == {"A": None, "B": None, "C": None, "D": 16}


@pytest.mark.parametrize("seed", [1, 2, 3])
def test_a_watchdog_counts_down_to_the_real_reset(monkeypatch: pytest.MonkeyPatch, seed: int) -> None:
    resets_us, keep_alive, seen = {}, Watchdog.keep_alive, 0

    def note(watchdog: Watchdog) -> None:
        resets_us[watchdog] = watchdog._machine.now_us + 15_000_000
        keep_alive(watchdog)

    monkeypatch.setattr(Watchdog, "keep_alive", note)
    for run in moments("postgresql", PATRONI | {"watchdog": "required"}, seed, "wait 2s", step_ms=9000):
        for name, node in run.simulation.nodes.items():
            shown = run.state["nodes"][name].get("watchdog")
            if node.state == "dead" or node.replicas[0].role.name != "leader":
                assert shown is None or shown["has_fired"]
            else:
                assert shown == {"until_us": resets_us[node.replicas[0].watchdog], "has_fired": False}
                seen += 1
    assert seen > 0


def test_the_watchdog_fires_while_the_key_still_has_time_left() -> None:
    run = played(
        "wait 5s; pause A; wait until node(A).state == dead within 20s", watchdog="required", **PATRONI
    )
    key = run.state["leader_key"]
    assert run.state["nodes"]["A"]["watchdog"] == {"until_us": run.now_us, "has_fired": True}
    assert (key["holder"], key["until_us"] - key["changed_us"]) == ("A", 20_000_000)
    assert key["until_us"] > run.now_us


def test_there_is_no_watchdog_unless_it_is_on() -> None:
    assert "watchdog" not in played("wait 5s", **PATRONI).state["nodes"]["A"]
