"""Test the agents' modes where the cases in lessons/systems/postgresql can't look."""

from contextlib import suppress
from random import Random

import pytest

from server.simulator.cluster import CommandRefused
from server.simulator.cluster.events import LeaderStepped, NodeKilled
from server.simulator.cluster.settings import MILLISECOND, SECOND
from tests.support.streaming import played, senders, times_us

SYNC = {"patroni": "on", "synchronous_mode": True}
QUICK = {"ttl": 20, "loop_wait": 2, "retry_timeout": 3}


@pytest.mark.parametrize(
    ("line", "says"),
    [("switchover C", "use promote C"), ("set synchronous_standby_names c", "Turn that mode off first")],
)
def test_synchronous_mode_refuses_what_would_undo_it(line, says):
    with pytest.raises(CommandRefused, match=says):
        played("wait 1ms", **SYNC).command(line)


def test_the_cluster_gets_its_own_list_back_after_synchronous_mode():
    run = played("wait 1s", "c", **SYNC)
    assert senders(run)["B"]["sync_state"] == "sync"
    run = played("set synchronous_mode false; wait 11s", "c", **SYNC)
    assert [row["sync_state"] for row in senders(run).values()] == ["async", "sync"]


def test_a_standby_is_noted_only_once_it_has_the_writes_that_did_not_wait():
    script = (
        "kill C; cut A B; write x 1; wait 1s; set synchronous_mode true; wait 8s; expect sync_standby == none"
    )
    played(f"{script}; heal; wait until sync_standby == B within 9s", patroni="on", **QUICK)


def test_a_synchronous_standby_does_not_yield_to_one_that_is_ahead():
    played("cut A B; write x 1; wait 1s; kill A; wait until leader == B within 22s", **SYNC, **QUICK)


def test_a_failover_loses_nothing_on_a_slow_link():
    script = "latency A B 300ms; wait 1s; promote B; wait 550ms; write x 1; wait 5s"
    played(f"{script}; expect leader == B and last_write.ok and lost == 0", patroni="on")


def test_a_failover_to_a_standby_that_lags_is_called_off():
    script = (
        "latency A B 900ms; write x 1; wait 1s; cut A B; write x 2; wait 100ms; heal; promote B; wait 15s"
    )
    played(f"{script}; expect leader == A", patroni="on", maximum_lag_on_failover=0)


def test_asking_for_a_failover_does_not_put_off_a_demotion():
    run = played("cut A store; wait 19s; promote C; wait 12s; expect leader == C", patroni="on")
    assert times_us(run, LeaderStepped) == [20 * SECOND]


def test_failsafe_mode_comes_too_late_once_the_store_is_gone():
    played("cut A store; set failsafe_mode true; wait 21s; expect leaders == 0", patroni="on")


@pytest.mark.parametrize(
    ("script", "killed_s"),
    [("wait 11s; pause A", [35]), ("cut A store", []), ("cut A store; cut A B", []), ("switchover B", [])],
)
def test_the_watchdog_stops_only_a_primary_whose_agent_does_nothing(script, killed_s):
    run = played(f"{script}; wait 40s", patroni="on", watchdog="on", failsafe_mode=True)
    assert times_us(run, NodeKilled) == [
        pytest.approx(each * SECOND, abs=5 * MILLISECOND) for each in killed_s
    ]


def test_the_diagram_says_that_it_was_the_watchdog():
    run = played("pause A; wait 25s", patroni="on", watchdog="on")
    assert "watchdog stops A" in run.state["moment"]["text"]


def test_failsafe_mode_asks_a_member_again_once_it_is_back():
    script = "kill C; wait 25s; restart C; wait 5s; cut A store; cut A C; wait 9s; expect leaders == 0"
    played(script, patroni="on", failsafe_mode=True, **QUICK)


def test_failsafe_mode_needs_nobody_once_everybody_is_forgotten():
    script = "kill B,C; wait 25s; cut A store; wait 60s; expect leader == A"
    played(script, patroni="on", failsafe_mode=True, **QUICK)


def test_a_failover_is_called_off_if_its_candidate_is_tagged_meanwhile():
    script = "pause A; promote B; set nofailover true on B; resume A; wait 30s; expect always(leader == A)"
    played(script, patroni="on")


def test_the_old_primary_s_priority_holds_nobody_back():
    script = "set failover_priority 9 on A; wait 3s; cut A store; wait 25s"
    played(f"{script}; expect leader == B or leader == C", patroni="on", **QUICK)


def test_a_pause_turns_the_watchdog_off():
    played(
        "set pause true; pause A; wait 60s; resume A; wait 1s; expect leader == A",
        patroni="on",
        watchdog="on",
    )


def test_a_pause_comes_too_late_once_the_store_is_gone():
    played("cut A store; set pause true; wait 40s; expect leaders == 0", patroni="on")


def test_a_primary_that_restarts_during_a_pause_still_waits_for_its_standby():
    script = "kill A; cut A B; cut A store; restart A; write x 1; wait 5s; expect last_write.pending"
    played(script, **SYNC, pause=True)


def test_an_old_primary_takes_a_free_key_during_a_pause():
    script = "kill A; promote B; wait until leader == B within 25s; kill B; restart A; wait 25s"
    played(
        f"{script}; write x 1; wait 1s; expect leader == A and last_write.ok",
        patroni="on",
        pause=True,
        **QUICK,
    )


@pytest.mark.parametrize("seed", [0, *(pytest.param(each, marks=pytest.mark.night) for each in range(1, 25))])
def test_with_every_mode_on_no_fault_loses_a_write_or_makes_two_primaries(seed):
    random = Random(seed)
    modes = {"synchronous_mode_strict": seed % 2 == 0, "failsafe_mode": seed % 3 == 0, "watchdog": "on"}
    run = played("wait 1ms", **SYNC, **QUICK, **modes, use_pg_rewind=True)
    faults = (
        "kill {}",
        "restart {}",
        "restart {}",
        "pause {}",
        "resume {}",
        "cut {} {}",
        "cut {} store",
        "heal",
    )
    for number in range(30):
        for line in (random.choice((*faults, "switchover {}")), f"write k{number} 1"):
            with suppress(CommandRefused):
                run.command(line.format(*random.sample("ABC", 2)))
        run.advance(run.now_us + random.choice((1, 500, 3_000, 22_000)) * MILLISECOND)
        assert not run.judges.lost
        assert sum(node.replicas[0].role.name == "leader" for node in run.simulation.nodes.values()) < 2
