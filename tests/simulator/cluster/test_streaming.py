"""Test streaming replication and agents where the cases in lessons/systems/postgresql can't look."""

import pytest
import yaml

from server.observers.language import parse, print_command
from server.simulator.cluster import CommandRefused
from server.simulator.cluster.events import LeaderKeyChanged, LeaderStepped, WriteAcknowledged
from server.simulator.cluster.messages import AppendEntries, LogEntry
from server.simulator.cluster.protocols.primary.agents.signals import KeyRequest
from server.simulator.cluster.settings import LIMITS, MILLISECOND, SECOND
from tests.support.streaming import played, senders, times_us


@pytest.mark.parametrize(
    ("level", "waited_ms"),
    [("off", 0), ("local", 10), ("remote_write", 12), ("on", 22), ("remote_apply", 122)],
)
def test_each_level_waits_for_one_more_step(level, waited_ms):
    line = f"write x 1 as {level}"
    run = played(f"latency clients 0ms; {line}; wait 1s", "b", latency="1ms", flush="10ms", apply="100ms")
    assert times_us(run, WriteAcknowledged) == [waited_ms * MILLISECOND]
    assert print_command(parse(line)) == line


@pytest.mark.parametrize(
    ("standbys", "fault", "states"),
    [
        ("", "heal", {"B": "async", "C": "async"}),
        ("c", "heal", {"B": "async", "C": "sync"}),
        ("c, b", "heal", {"B": "potential", "C": "sync"}),
        ("ANY 1 (*)", "heal", {"B": "quorum", "C": "quorum"}),
        ("b, c", "kill B", {"C": "sync"}),
        ("b, c", "pause B; wait 58s", {"B": "sync", "C": "potential"}),
        ("b, c", "cut A -> B; wait 62s", {"C": "sync"}),
        ("b, c", "cut A B; kill A; restart A; heal; wait 3s", {"B": "sync", "C": "potential"}),
        ("b, c", "kill A", {}),
    ],
)
def test_the_primary_lists_its_connected_standbys(standbys, fault, states):
    rows = senders(played(f"{fault}; wait 10ms", standbys))
    assert {name: row["sync_state"] for name, row in rows.items()} == states


def test_a_standby_that_is_catching_up_isnt_synchronous():
    script = "kill B; write x 1; write y 1; write z 1; wait 1s; latency A B 1s; restart B; wait 3500ms"
    rows = senders(played(script, "b, c", window=1, batch=1))
    assert (rows["B"]["state"], rows["B"]["sync_state"], rows["C"]["sync_state"]) == (
        "catchup",
        "potential",
        "sync",
    )


def test_the_four_positions_can_all_differ():
    faults = ("set recovery_min_apply_delay 1min", "set flush 9s on B", "cut A B")
    row = senders(played("; ".join(f"{fault}; write x 1; wait 10ms" for fault in faults)))["B"]
    assert [row[name] for name in ("sent", "write", "flush", "replay")] == [3, 2, 1, 0]


def test_writes_that_overtook_a_commit_take_effect_once():
    run = played(
        "kill B; write x 1; write y 1 as off; cas y 1 2 as local; write z 1; write y 3 as off; wait 1s; "
        "cancel operation 1; wait 10ms; read y; wait 10ms; expect last_read.value == 3; "
        "restart B; wait 1s; expect store(A) == store(B) and acknowledged == 5 and linearizable",
        "b",
    )
    assert run.judges.violations == 0


def test_hanging_commits_use_up_the_connections():
    writes = "write x 1; " * (LIMITS.writes_waiting_max + 1)
    played(f"kill B; {writes}wait 1ms; expect op(100).outcome == pending and op(101).outcome == failed", "b")


def test_a_primary_that_is_rewound_while_down_starts_as_a_standby():
    played(
        "cut A followers; write x 1; wait 1s; kill A; promote B; heal; rewind A; restart A; rejoin A; "
        "wait 1s; expect always(leaders < 2) and log(A) == log(B)"
    )


@pytest.mark.parametrize("fault", ["cut A -> B", "cut B -> A"])
def test_a_rewind_has_to_reach_the_primary(fault):
    run = played(f"kill A; promote B; wait 1s; {fault}")
    with pytest.raises(CommandRefused, match="a rewind has to read"):
        run.command("rewind A")


def test_an_old_primary_returns_with_a_warning_and_advice():
    run = played(
        "cut A followers; write x 1; wait 1s; kill A; promote B; heal; wait 1s; restart A; rejoin A; wait 1s"
    )
    warnings = " ".join(step["text"] for step in run.take_steps() if step["tone"] == "bad")
    assert "there are two primaries now" in warnings
    assert warnings.index("x=1 got an OK, and a rewind erases") < warnings.index("pg_rewind")


def test_a_primary_is_demoted_in_time_even_if_both_requests_of_a_loop_stall():
    """The read gets through on its last attempt, and the renewal never does."""
    run = played("cut A store; wait 18500ms; heal; wait 500.7ms; cut A store; wait 12s", patroni="on")
    assert times_us(run, LeaderStepped) == [pytest.approx(29 * SECOND, abs=MILLISECOND)]
    assert times_us(run, LeaderKeyChanged, reason="expired") == [30 * SECOND]
    assert run.state["leader_key"]["holder"] == run.state["leaders"][0] != "A"


@pytest.mark.parametrize(
    ("patroni", "line", "says"),
    [
        ("on", "set ttl 29", "Violated the rule"),
        ("on", "set retry_timeout 2", "must be from 3 to"),
        ("on", "rejoin B", "agent"),
        ("off", "set ttl 40", "only applies with patroni on"),
        ("off", "set shards 2", "can't have shards"),
    ],
)
def test_what_cant_work_is_refused(patroni, line, says):
    with pytest.raises(CommandRefused, match=says):
        played("wait 1ms", patroni=patroni).command(line)


def test_patronis_file_is_only_written_if_it_runs():
    without, text = (
        played("wait 1ms", patroni=each).state["run"]["configuration"]["all"]["text"]
        for each in ("off", "on")
    )
    assert yaml.safe_load(text.removeprefix(without))["bootstrap"]["dcs"] == {
        "ttl": 30, "loop_wait": 10, "retry_timeout": 10, "maximum_lag_on_failover": 1048576,
        "postgresql": {"use_pg_rewind": False},
        "synchronous_mode": False, "synchronous_mode_strict": False, "failsafe_mode": False, "pause": False,
    }  # fmt: skip


@pytest.mark.parametrize(
    ("script", "says"),
    [
        ("write x 1 as off; wait 0.4ms", "before the write is even on its own disk"),
        ("cut A B; write x 1; wait 3s", "B can't answer"),
        ("kill B; wait 1s; write x 1; wait 1s; write x 2; wait 1s", "has locked x"),
        ("kill B; write x 1; wait 1s; read x; wait 1s; cancel operation 1; wait 0.4ms", "with a warning"),
        ("cut A store; wait 20s", "A's agent demotes it"),
    ],
)
def test_the_diagram_says_why(script, says):
    assert says in played(script, "b", patroni="on").state["moment"]["text"]


def test_a_standby_that_could_win_the_race_yields_to_one_that_is_ahead():
    script = "cut A B; write x 1; wait 1s; kill A; heal; latency C store 100ms; wait 31s; expect leader == C"
    played(script, patroni="on")


def test_a_primary_that_was_replaced_cannot_take_the_key_late():
    """Its request was under way while B came and went. With the key, it would lead on B's timeline."""
    run = played("pause A; pause C; wait until leader == B; kill B; wait 31s", patroni="on")
    store = run.simulation.actors["store"]
    assert store.holder is None
    store.receive("A", 0, KeyRequest(1, "take", 1, 0, True))
    assert store.holder is None


def test_a_switchover_ends_if_its_successor_is_removed():
    script = "pause C; write x 1; wait 1s; resume C; switchover C; remove C; write y 1; wait 2s"
    played(f"{script}; expect leader == A and last_write.ok")


def test_a_node_that_rejoins_ignores_what_its_primary_sent_on_an_earlier_timeline():
    run = played("promote B; wait 1s; promote C; wait 1s; rewind B; rejoin B; wait 1s; promote B; rejoin A")
    standby = run.simulation.nodes["A"].replicas[0]
    standby.receive("B", AppendEntries(2, 0, 0, (LogEntry(1, 2, "write", "x", "old", None, None),), 0))
    assert standby.log.last_index == 0
