"""MySQL and MariaDB: what their cases can't ask a real server, such as GTIDs, captions and verdicts."""

from contextlib import suppress
from random import Random

import pytest

from server.observers.schema.cluster import ClusterState
from server.runs.run.run import Run
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.catalogue import ours
from tests.support import tiers
from tests.support.binlog import play, shown
from tests.support.runs import told
from tests.support.wire_types import misfits

SEMI_SYNC = {"mysql": "rpl_semi_sync_source_enabled", "mariadb": "rpl_semi_sync_master_enabled"}


def after_case(name):
    run = Run(scenario=ours().library.cases[name])
    run.play_script()
    return run


@pytest.mark.parametrize(
    ("case", "node", "retrieved", "executed", "errant", "stopped", "says"),
    [
        ("mysql-old-source-returns", "A", "A:1,B:1", "A:1-2,B:1", ["y=2"], None, "A keeps y=2"),
        ("mariadb-old-primary-returns", "A", "0-1-2", "0-1-2", [], "diverged", "error 1236"),
        ("mysql-write-on-replica", "B", "A:1-2", "B:1", ["x=1"], "duplicate key", "error 1062"),
        ("mysql-changed-rows", "C", "A:1-3", "A:1,C:1", ["del x"], "missing row", "error 1032"),
        ("mariadb-strict-mode", "B", "0-1-1", "0-2-1", ["x=1"], "out of order", "error 1950"),
        ("mysql-errant-promoted", "B", "A:1,B:1-2", "A:1,B:1-2", [], None, "offers its replicas x=1"),
        ("mariadb-errant-promoted", "B", "0-2-2", "0-2-2", ["x=1"], None, "an errant transaction"),
        ("mariadb-rolls-back", "A", "0-2-2", "0-2-2", [], None, "rolls back y=2"),
    ],
)
def test_a_node_shows_its_gtids_and_its_trouble(case, node, retrieved, executed, errant, stopped, says):
    run = after_case(case)
    replica = shown(run, node)
    assert replica["gtids"] == {"retrieved": retrieved, "executed": executed}
    assert ([each["label"] for each in replica["errant"]], replica["stopped"]) == (errant, stopped)
    captions = told(run)
    assert says in captions
    assert "term" not in captions
    assert misfits(run.state, ClusterState) == []


@pytest.mark.parametrize("system", SEMI_SYNC)
def test_an_errant_write_is_lost_until_its_node_leads(system):
    run = Run(settings={"system": system})
    play(run, "write x 1 to B", "write y 2 by 2", "read x from B", "read y from B")
    assert run.evaluate("lost == 1 and op(3).value == 1 and violations == 0")
    assert play(run, "promote B").evaluate("lost == 0")
    assert play(run, "promote C").evaluate("lost == 1")


def test_a_client_that_looks_for_the_source_never_writes_on_a_replica():
    run = play(Run(settings={"system": "mysql"}), "kill A", "promote C", "write x 1")
    assert run.evaluate("op(1).ok and op(1).node == C")


def test_a_write_is_committed_without_a_majority_so_a_commit_can_be_lost():
    assert not after_case("mysql-async-loss").evaluate("committed_never_lost")


@pytest.mark.parametrize(("system", "is_off"), [("mysql", True), ("mariadb", False)])
def test_a_killed_session_runs_into_the_timeout_only_if_it_keeps_waiting(system, is_off):
    run = Run(settings={"system": system})
    play(run, "kill followers", "write x 1", f"set {SEMI_SYNC[system]} ON", 11)
    assert shown(run, "A")["semi_sync"] is None, "an earlier commit doesn't wait"
    play(run, "write y 2", "cancel operation 2", 11)
    assert ("falls back" in told(run)) == is_off


def test_the_diagram_says_why_the_ok_comes_without_a_copy():
    run = Run(settings={"system": "mysql", SEMI_SYNC["mysql"]: "ON", "jitter": 0})
    play(run, "partition A | B C", "write x 1", 9.9906)  # The OK is on its way.
    assert "stopped waiting" in run.state["moment"]["text"]


def test_a_successor_that_restarts_during_a_switchover_loses_nothing():
    run = play(Run(settings={"system": "mariadb"}), "set master_delay 3 on B", "write x 1", "switchover B")
    play(run, "kill B", "restart B", 10)
    assert run.evaluate("leader == B and store(B).x == 1 and lost == 0")


def test_a_switchover_waits_for_a_relay_log_that_was_discarded():
    run = play(Run(settings={"system": "mariadb"}), "set master_delay 3 on B", "write x 1", "cut A B")
    play(run, "kill B", "restart B", "switchover B", "heal", 10)
    assert run.evaluate("leader == B and store(B).x == 1 and lost == 0")


@pytest.mark.parametrize("system", SEMI_SYNC)
def test_a_switchover_to_a_replica_that_has_stopped_is_called_off(system):
    run = play(
        Run(settings={"system": system}), "write x 1 to B", "write x 2", "switchover B", 10, "write y 3"
    )
    assert run.evaluate("leader == A and store(A).x == 2 and last_write.ok")


def test_a_retry_finds_a_write_that_only_crash_recovery_committed():
    """Semi-sync doesn't wait again for what's in the binary log after a restart (MySQL bug 99370)."""
    settings = {"system": "mysql", SEMI_SYNC["mysql"]: "ON", "retries": 3, "operation-timeout": 1_000_000}
    run = play(Run(settings=settings), "partition A | B C", "write x 1", "kill A", "restart A", 4)
    assert play(run, "kill A", "promote freshest").evaluate("last_write.ok and lost == 1")


def test_a_replica_that_needs_purged_transactions_must_be_replaced():
    run = Run(settings={"system": "mysql", "keep-log": 1})
    play(run, "kill B", *(f"write x {value}" for value in range(5)), "restart B")
    assert shown(run, "B")["stopped"] == "purged"
    with pytest.raises(CommandRefused, match="no tool to rewind"):
        run.command("rewind B")
    play(run, "remove B", "add D", 2)
    assert run.evaluate("store(D) == store(A)")
    assert shown(run, "D")["gtids"] == shown(run, "A")["gtids"]


LINES = (
    "write {key} {value}", "write {key} {value} to {node}", "write {key} {value} to leader", "kill {node}",
    "delete {key} to {node}", "cas {key} 1 {value} to {node}", "read {key} from {node}", "restart {node}",
    "restart {node}", "promote {node}", "rejoin {node}", "rejoin {node}", "switchover {node}", "heal",
    "cut leader {node}", "pause {node}", "resume {node}", "resume {node}", "cancel operation {last}",
    "set {parameter}", "set {parameter} on {node}", "set apply-delay {value}s on {node}",
)  # fmt: skip


def check_random_run(system, seed):
    """Check after each random command that the picture and the ledger agree with the servers."""
    draw = Random(seed)
    run = Run(settings={"system": system, "operation-timeout": 2_000_000})
    parameters = [f"{name} {text}" for name, each in run.system.parameters.items() for text in each.examples]
    for _ in range(80):
        words = {"key": draw.choice("xyz"), "value": draw.randrange(3), "node": draw.choice("ABC")}
        words |= {"last": run.simulation.operation_count, "parameter": draw.choice(parameters)}
        with suppress(CommandRefused):
            run.command(draw.choice(LINES).format(**words))
        play(run, draw.choice((0.0004, 0.001, 0.01, 1)))
        for name, node in run.simulation.nodes.items():
            replica, picture = node.replicas[0], shown(run, name)
            assert {key: tuple(row.values()) for key, row in picture["store"].items()} == replica.store
            assert [each["operation"] for each in picture["errant"]] == list(replica.errant)
        if leader := run.simulation.leader():
            held = {*leader.replicas[0].errant, *leader.replicas[0].log.index_of_operation}
            lives = run.judges.ledger.lives
            assert set(run.judges.lost) == {each for each in lives if lives[each].is_acknowledged} - held
    assert run.evaluate("log_matching and one_leader_per_term")


@pytest.mark.parametrize("system", SEMI_SYNC)
@tiers.seeds(by_day=2, at_night=80)
def test_the_picture_and_the_ledger_stay_right_whatever_people_do(system, seeds):
    for seed in seeds:
        check_random_run(system, seed)


def test_the_caption_names_the_timeout_that_the_commit_began_with():
    assert "After 3 s, A falls back" in told(after_case("mysql-timeout-raised-while-waiting"))


def test_a_lower_timeout_counts_although_an_earlier_commit_had_a_longer_one():
    run = play(Run(settings={"system": "mysql", SEMI_SYNC["mysql"]: "ON"}), "write x 1")
    play(run, "set rpl_semi_sync_source_timeout 500", "cut A followers", "write x 2")
    run.advance(run.now_us + 1_000_000)
    assert run.evaluate("last_write.ok and last_write.latency < 600ms")


def with_waiting_applier(timeout_ms):
    run = Run(
        settings={"system": "mysql", SEMI_SYNC["mysql"]: "ON", "rpl_semi_sync_source_timeout": timeout_ms}
    )
    return play(run, "write k 1", 2, "set rpl_semi_sync_source_enabled ON on C", "write k 2", 2, "write k 3")


def test_the_sources_side_of_semi_sync_holds_up_a_replica():
    run = play(with_waiting_applier(3_600_000), 10)
    assert run.evaluate("store(C).k == 1 and store(B).k == 3 and last_write.ok")
    assert "C stops applying for 60 min: with semi-sync on, it waits for replicas of its own." in told(run)


def test_a_promotion_waits_for_the_appliers_timeout():
    run = play(with_waiting_applier(5000), "kill A", "promote C", 1)
    assert run.evaluate("leader == none")
    assert play(run, 3).evaluate("leader == C and store(C).k == 3 and lost == 0")
    assert "After 5 s, C falls back to async and goes on applying." in told(run)


def test_the_clusters_semi_sync_replaces_a_replicas_own():
    run = play(with_waiting_applier(3_600_000), "set rpl_semi_sync_source_enabled ON")
    assert run.evaluate("store(C).k == 3")


def test_a_replica_with_a_replica_of_its_own_keeps_applying():
    run = play(
        Run(settings={"system": "mysql"}), "set rpl_semi_sync_source_enabled ON on A", "switchover B", 1
    )
    assert play(run, "write k 1", 1).evaluate("store(A).k == 1 and store(C).k == 1")
    assert play(run, "rejoin C", 2, "write k 2", 1).evaluate("store(A).k == 1 and store(C).k == 2")
