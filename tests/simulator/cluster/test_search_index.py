"""The search index: written by clients, or fed from the log. `lessons/systems/postgresql/` has failovers."""

from __future__ import annotations

from random import Random

import pytest

from server.observers.language import parse
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.simulator.cluster import Simulation
from server.simulator.cluster.client import Client
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.protocols.primary.streaming.primary import StreamingPrimary
from server.simulator.cluster.settings import Settings

SLOW = "latency: 100ms, client-latency: 100ms, flush: 30ms, operation-timeout: 3s"


def played(mode: str, *script: str, settings: str = "", seed: int = 1) -> Run:
    """Play a script on PostgreSQL, and assert its expectations."""
    lines = "".join(f"  - {line}\n" for line in script)
    text = f"system: postgresql\nseed: {seed}\nsettings: {{search-index: {mode}, {SLOW}, {settings}}}\n"
    run = Run(scenario=read_scenario(f"{text}script:\n{lines}", "index.yaml"))
    run.play_script()
    assert [run.script.script[each.line].text for each in run.script.expectations if not each.held] == []
    return run


def test_a_run_without_an_index_has_none_of_its_classes() -> None:
    simulation = Simulation(Settings(protocol="primary", failover="manual", streaming=True))
    assert not simulation.actors
    assert type(simulation.clients["1"]) is Client
    assert type(simulation.replicas()[0].role) is StreamingPrimary


def test_a_client_repeats_only_changes_that_got_an_ok() -> None:
    played(
        "dual-writes", "write x 1", "write y 1", "wait 1s", "cas x 1 2", "cas y 7 8", "read x", "wait 1s",
        "expect indexed(x) == 2 and indexed(y) == 1", "delete x", "wait 1s", "expect indexed(x) == none",
        "drop next ok A -> client 1", "write z 1", "wait 5s", "expect store(A).z == 1 and indexed(z) == none",
        "rebuild index", "wait 1s", "expect index_differences == 0 and index_source == none",
    )  # fmt: skip


def test_a_partition_can_part_a_client_from_the_index() -> None:
    played(
        "dual-writes", "partition A B client 1 | C index", "write x 1", "wait 1s", "heal", "wait 9s",
        "expect last_write.ok and indexed(x) == none",
    )  # fmt: skip


def test_a_cas_that_waits_for_a_standby_reaches_the_index_only_if_it_succeeds() -> None:
    played(
        "log", "write x 1", "write y 1", "wait 1s", "cut A followers", "cas x 1 2", "cas y 7 8", "wait 1s",
        "expect store(A).x == 1 and indexed(x) == 2 and indexed(y) == 1",
        settings="synchronous_standby_names: b",
    )  # fmt: skip


def test_the_slot_keeps_the_log_until_its_limit_and_stays_lost() -> None:
    away = "cut A index", "load writes 10/s", "wait 2s", "load stop", "wait 1s", "heal", "wait 5s"
    played("log", *away, "expect index_differences == 0 and node(A).disk_used <= 2", settings="keep-log: 2")
    run = played(
        "log", *away, "expect index_differences > 0 and index_source == none",
        settings="keep-log: 2, slot-limit: 5",
    )  # fmt: skip
    assert run.state["search_index"]["problem"] == "slot lost"


def test_patroni_promotes_a_standby_that_has_no_slot() -> None:
    played(
        "log", "write x 1", "wait 1s", "kill A", "wait until leader != none within 60s", "wait 5s",
        "expect index_source == none", "rebuild index", "wait 1s", "expect index_source == leader",
        settings="patroni: on",
    )  # fmt: skip


@pytest.mark.parametrize(
    ("mode", "names", "fault", "outcome"),
    [
        ("log", "ANY 1 (*)", "cut A followers", "ok"),
        ("log", "ANY 1 (b, c)", "cut A followers", "pending"),
        ("dual-writes", "ANY 1 (*)", "cut A followers", "pending"),
        ("log", "ANY 2 (*)", "cut A followers", "pending"),
        ("log", "ANY 2 (*)", "kill B", "ok"),
        ("log", "ANY 3 (*)", "wait 1s", "ok"),
        ("log", "ANY 3 (*)", "cut index -> A", "pending"),
        ("log", "ANY 3 (*)", "drop slot index", "pending"),
        ("log", "FIRST 1 (*)", "cut A followers", "pending"),
        ("log", "FIRST 1 (*)", "kill followers", "ok"),
        ("log", "FIRST 1 (*)", "cut A index", "ok"),
    ],
)
def test_a_star_matches_an_index_that_reads_the_log(mode: str, names: str, fault: str, outcome: str) -> None:
    run = played(
        mode, fault, "write x 1", "wait 2s", f"expect last_write.{outcome}",
        settings=f'synchronous_standby_names: "{names}"',
    )  # fmt: skip
    awaited = run.state["operations"]["1"]["waits_for"]
    assert (awaited and awaited["more"]) == (1 if outcome == "pending" else None)


@pytest.mark.parametrize(
    ("before", "is_held"),
    [
        (["write x 1"], False),
        (["write x 1", "wait 1s", "cut A index"], False),
        (["cut A index", "write x 1"], True),
        (["cut A -> index", "write x 1"], True),
        (["cut A index", "write x 1", "wait 60s"], False),
        (["drop slot index", "write x 1"], False),
        (["promote B", "wait 25s", "write x 1 to A"], False),
    ],
)
def test_a_shutdown_waits_for_a_connected_index_that_is_behind(before: list[str], is_held: bool) -> None:
    held = ["wait 55s", "expect not node(A).stopped"] * is_held
    played("log", *before, "wait 1s", "shutdown A", *held, "wait 7s", "expect node(A).stopped")


@pytest.mark.one_in(4)
@pytest.mark.parametrize("seed", range(12))
def test_the_index_ends_up_like_its_leader_whatever_gets_lost(seed: int) -> None:
    names = ("b", "ANY 3 (*)", "FIRST 3 (*)")[seed % 3]
    random, script = Random(seed), ["loss A index 30%", f'set synchronous_standby_names "{names}"']
    for number in range(60):
        key = random.choice("xyz")
        script += random.choice([
            [f"write {key} {number % 3}"], [f"cas {key} {number % 3} {number % 2} by 2"], [f"delete {key}"],
            [f"write {key} 1 as off"], ["cut A index"], ["heal A index", "loss A index 30%"], ["cut A B"],
            ["heal A B"], ["rebuild index"], ["kill A", "wait 200ms", "restart A"], ["latency A index 3s"],
        ])  # fmt: skip
        script.append(f"wait {random.choice([10, 150, 900])}ms")
    ending = "heal", "rebuild B", "wait 30s", "expect index_differences == 0 and index_source == A"
    played("log", *script, *ending, settings="keep-log: 2", seed=seed)


@pytest.mark.parametrize(
    ("mode", "before", "line", "says"),
    [
        ("off", "wait 1s", "rebuild index", "This cluster has no index"),
        ("off", "wait 1s", "cut A index", "This cluster has no index"),
        ("off", "wait 1s", "drop slot index", "This cluster has no index"),
        ("log", "wait 1s", "create slot index", "A already has a slot for the index"),
        ("log", "drop slot index", "drop slot index", "There's no slot for the index"),
        ("log", "kill A", "rebuild index", "needs a running leader"),
        ("log", "wait 1s", "cut client 1 index", "There's no such link"),
        ("dual-writes", "wait 1s", "create slot index", "it needs no slot"),
        ("dual-writes", "wait 1s", "compute x uuid()", "wouldn't know which value"),
    ],
)
def test_a_command_that_cannot_work_says_why(mode: str, before: str, line: str, says: str) -> None:
    run = played(mode, before)
    with pytest.raises(CommandRefused, match=says):
        run.simulation.execute(parse(line))  # type: ignore[arg-type]


def test_only_streaming_can_have_an_index() -> None:
    with pytest.raises(CommandRefused, match="needs streaming"):
        Settings(protocol="primary", failover="manual").changed("search-index", "log")
