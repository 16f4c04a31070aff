"""A write and a kill, with only the row's switch and the main buttons, in a new playground of each system."""

from __future__ import annotations

import pytest

from server.runs.run.start import CALM, Start
from server.simulator.cluster.events import SnapshotInstalled
from server.simulator.systems import SYSTEMS
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.first_runs import new_playground
from tests.support import tiers
from tests.support.playground import Player

HAND_SECONDS = 2
"""The real time that a person may take between seeing the OK and pressing a button."""
LOSING = [
    ("textbook", ""), ("postgresql", ""), ("mysql", ""), ("mariadb", ""),
    ("kafka", "set acks 1"), ("redis", ""),
]  # fmt: skip
KEEPING = [
    ("textbook", "set replication semi-sync"),
    ("textbook", "set replication quorum"),
    ("textbook", "set replication sync"),
    ("postgresql", 'set synchronous_standby_names "ANY 1 (*)"'),
    ("mysql", "set rpl_semi_sync_source_enabled ON"),
    ("mariadb", "set rpl_semi_sync_master_enabled ON"),
    ("kafka", ""),
    ("redis", "set numreplicas 1"),
    ("raft", ""),
]
"""Each system, with what its row has to be switched to."""


def playground(system: str, switch: str) -> Player:
    player = Player(system=system)
    player.give(*filter(None, [switch]))
    return player


def write(player: Player, value: int) -> float:
    """Press Write, wait for the OK, and return how many seconds of the run it took."""
    player.give(f"write x {value}", "until not last_write.pending")
    assert player.run.evaluate("last_write.ok")
    done = max(player.state["operations"].values(), key=lambda each: each["id"])
    return (done["returned_us"] - done["called_us"]) / 1e6


def fail_over(player: Player) -> None:
    player.give("kill leader")
    if player.state["settings"]["failover"] == "manual" and not player.state["settings"].get("watchers"):
        player.give("promote B", "rejoin C")
    player.give("until leader != none", "wait 3")


def test_the_tables_have_every_system() -> None:
    assert {system for system, _ in KEEPING} == set(SYSTEMS)
    assert {system for system, _ in LOSING} == set(SYSTEMS) - {"raft"}  # etcd always waits for a majority.


@pytest.mark.one_in(3)
@pytest.mark.parametrize(("system", "switch"), LOSING)
@pytest.mark.parametrize("earlier_count", [0, 2], ids=["in slow motion", "once that's over"])
def test_async_loses_the_write(system: str, switch: str, earlier_count: int) -> None:
    player = playground(system, switch)
    for value in range(earlier_count):
        write(player, 10 + value)
        player.give("until lag(B) == 0", "wait 2")
    assert write(player, 2) < 1
    player.wait(HAND_SECONDS)
    fail_over(player)
    assert player.run.evaluate("lost == 1 and store(leader).x != 2")
    assert player.state["result"]["kind"] == "lost"
    assert player.cure()["label"] is not None


@pytest.mark.parametrize(("system", "switch"), LOSING)
def test_async_keeps_a_write_whose_copies_have_arrived(system: str, switch: str) -> None:
    player = playground(system, switch)
    write(player, 2)
    player.give("until lag(B) == 0 and lag(C) == 0", "wait 1")
    fail_over(player)
    assert player.run.evaluate("lost == 0 and store(leader).x == 2")
    assert player.state["result"]["says"].endswith("still waiting at A would have died with it.")


@pytest.mark.parametrize(("system", "switch"), LOSING)
def test_a_follower_is_stale_right_after_the_ok(system: str, switch: str) -> None:
    player = playground(system, switch)
    write(player, 2)
    player.wait(HAND_SECONDS)
    player.give("read x from B", "until not last_read.pending")
    assert player.run.evaluate("last_read.stale and last_read.value == 1")


@pytest.mark.parametrize(("system", "switch"), KEEPING)
@pytest.mark.parametrize("hand_seconds", tiers.cases([0, 1, 2], by_day=[0]))
def test_an_ok_that_waits_takes_longer_and_holds(system: str, switch: str, hand_seconds: int) -> None:
    player = playground(system, switch)
    assert write(player, 2) > SYSTEMS[system].send_delay_us / 1e6
    player.wait(hand_seconds)
    fail_over(player)
    assert player.run.evaluate("lost == 0 and store(leader).x == 2")


@pytest.mark.parametrize(("system", "switch"), LOSING)
def test_a_read_in_the_hold_returns_the_value_on_its_node(system: str, switch: str) -> None:
    player = playground(system, switch)
    write(player, 2)
    shown = [player.state["nodes"][node]["replicas"][0]["store"]["x"]["value"] for node in "ABC"]
    player.give(*(f"read x from {node}" for node in "ABC"), "wait 2")
    assert [player.state["operations"][number]["result"] for number in "345"] == shown


def write_latency_us(run, switch: str) -> int:
    run.advance(1_000_000)
    for line in filter(None, [switch, "write x 2"]):
        run.command(line)
        run.advance(run.now_us + 1_000_000)
    done = run.state["operations"]["2"]
    assert done["outcome"] == "ok"
    return done["returned_us"] - done["called_us"]


@pytest.mark.parametrize(("system", "switch"), [each for each in LOSING + KEEPING if each[0] != "textbook"])
def test_a_real_system_keeps_its_own_times(system: str, switch: str) -> None:
    """In a playground and beside any other run, a write takes at most 2 ms longer, and timeouts stay."""
    own = {"system": system, "jitter": 0}
    alone = Start(settings=own, scenario=CALM)
    compared = Start(scenario=CALM, lanes=[own, {"replication": "sync"}, {"system": "mysql"}])
    preset = ours().start_run(alone)
    preset_us = write_latency_us(preset, switch)
    for run in (
        ours().start_run(new_playground(alone)),
        ours().start_run(new_playground(compared)).lanes[0].run,
    ):
        assert 0 <= write_latency_us(run, switch) - preset_us <= 2_000
        plain = {"send-delay": 0, "leader-wait": 0, "healthy-reads": False}
        assert run.state["settings"] | plain == preset.state["settings"]


def test_a_healthy_wait_gets_its_replica() -> None:
    player = Player(system="redis")
    player.give("write x 2 as WAIT 1 1000", "until not last_write.pending")
    assert player.run.evaluate("last_write.ok and last_write.latency < 4ms")


@pytest.mark.parametrize("system", ["textbook", "raft"])
def test_with_the_shortest_log_15_seconds_away_need_a_snapshot(system: str) -> None:
    run = ours().start_run(new_playground(Start(scenario=CALM, settings={"system": system})))
    for line in ("set keep-log 10", "keep writing on y by 2", "kill C", "restart C"):
        run.command(line)
        run.advance(run.now_us + (15_000_000 if line == "kill C" else 3_000_000))
    assert any(isinstance(run.event(each), SnapshotInstalled) for each in range(run.event_count))


def test_stored_rooms_get_no_wait() -> None:
    for start in (Start(scenario=CALM), Start(scenario="try-lose-a-write-textbook")):
        assert ours().start_run(start).state["settings"]["send-delay"] == 0


def test_a_recipe_that_was_stored_without_the_wait_keeps_its_cut() -> None:
    run = ours().start_run(Start(scenario="try-lose-a-write-textbook"))
    run.set_up()
    assert run.evaluate("not link(A, B).up")
    assert Player("try-lose-a-write-textbook").run.evaluate("link(A, B).up")
