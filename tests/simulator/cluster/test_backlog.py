"""Test the protocol `backlog` against what Redis 8.8 did, and in races that real servers can't be put in."""

from __future__ import annotations

import pickle

import pytest

from server.observers.language.lines import parse
from server.observers.narration import describe
from server.observers.schema.cluster import ClusterState
from server.runs.explore import POLICIES, play_seed
from server.runs.run.run import Run
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.limits import LIMITS
from server.simulator.systems import SYSTEMS
from tests.support import tiers
from tests.support.backlog import play
from tests.support.wire_types import misfits

WRITTEN = "write x 1; wait 1s"
SIXTY_WRITES = "load writes 30/s; wait 2s; load stop"
OBSERVED = {
    "a replica is read-only": "write x 1 to B; wait 10ms; expect last_write.failed and log(B).last == 0",
    "WAIT returns a count": """partition A | B C; write x 1 as WAIT 1 1000; wait 500ms; read x by 2;
        wait 10ms; expect last_read.value == 1 and last_write.pending; wait 600ms;
        expect last_write.ok and last_write.result == 0 and store(A).x == 1""",
    "WAIT returns at once with enough replicas": """write x 1 as WAIT 2 1000; wait 5ms;
        expect last_write.ok and last_write.result == 2""",
    "min-replicas-to-write bounds the loss": """set min-replicas-to-write 1; set min-replicas-max-lag 2;
        wait 1s; partition A | B C; wait 2s; write x 1 to A; wait 1500ms; write x 2 to A; wait 1s;
        expect op(1).ok and op(2).failed and leader == B and lost == 1""",
    "killed replicas are gone at once": """set min-replicas-to-write 1; kill B,C; wait 5ms; write x 1;
        wait 5ms; expect last_write.failed""",
    "a short cut causes no resync": """cut A B; write x 1; wait 5s; heal; wait 300ms;
        expect store(B).x == 1 and node(A).sync_partial_ok == 0 and node(A).sync_full == 0""",
    "the backlog reaches": f"""kill B; {SIXTY_WRITES}; restart B; wait 1s;
        expect node(A).sync_partial_ok == 1 and node(A).sync_full == 0 and lag(B) == 0""",
    "the backlog is too short": f"""set repl-backlog-size 16kb; kill B; {SIXTY_WRITES}; restart B; wait 1s;
        expect node(A).sync_partial_ok == 0 and node(A).sync_full == 1 and lag(B) == 0""",
    "a replica resumes from a promoted sibling": f"""{WRITTEN}; kill A; wait 5s;
        expect node(C).upstream == B and node(B).sync_partial_ok == 1 and node(B).sync_full == 0""",
    "the old master says OK for 10 s after the heal": """wait 1s; partition A | B C; wait 2s;
        expect leader == A; wait 2s; expect leader == B; wait 5s; heal; wait 9500ms; write x 1 to A;
        wait 1500ms;
        expect last_write.ok and last_write.lost and node(A).upstream == B and store(A).x == none""",
    "a quorum is no majority": """set quorum 1; wait 1s; kill S2,S3; kill A; wait 20s;
        expect odown == 1 and leader == none; sentinel failover; wait 1s; expect leader == B""",
    "priority beats the offset": """set replica-priority 10 on C; cut A C; write x 1 as WAIT 1 1000;
        wait 1s; expect last_write.result == 1; kill A; wait 5s;
        expect leader == C and lost == 1 and store(B).x == none""",
    "the master restarts empty": f"""{WRITTEN}; kill A; wait 300ms; restart A; wait 1s;
        expect store(B).x == none and store(C).x == none and lost == 1; wait 30s; expect leader == A""",
    "the append-only file prevents that": f"""set appendonly yes; {WRITTEN}; kill A; wait 300ms; restart A;
        wait 2s; expect store(B).x == 1 and lost == 0 and node(A).sync_full == 2""",
    "stale data until repl-timeout": f"""set replica-serve-stale-data no; set repl-timeout 3;
        set repl-ping-replica-period 1; {WRITTEN}; cut A B; write x 2; wait 1s; read x from B; wait 4s;
        expect last_read.value == 1; read x from B; wait 10ms; expect last_read.failed""",
    "WAITAOF needs the append-only file": """write x 1 as WAITAOF 1 0 1000; wait 5ms;
        expect last_write.result == "ERR"; set appendonly yes on A,B; write x 2 as WAITAOF 1 2 2000;
        wait 3s; expect last_write.result == "1 1" and last_write.ok""",
}  # fmt: skip
RACES = {
    "a forced failover needs a recent INFO": """kill S2,S3; kill A; wait 6s;
        expect refusal "NOGOODSLAVE" of sentinel failover; wait 6s; sentinel failover""",
    "priority 0 never leads": """set replica-priority 0 on B,C; wait 1s; kill A; wait 20s;
        expect leader == none; expect refusal "NOGOODSLAVE" of sentinel failover""",
    "Sentinels on the master's side keep it": """partition A S1 S2 | B C; wait 20s;
        expect leader == A and sdown == 1""",
    "a Sentinel learns of a failover that it missed": """kill S3; kill A; wait 5s; restart S3; wait 1s;
        expect announced(S3) == B""",
    "a clean shutdown saves": f"""{WRITTEN}; shutdown A; wait 300ms; restart A; wait 2s;
        expect lost == 0 and store(B).x == 1 and node(A).sync_partial_ok == 2""",
    "a crash goes back to the last dump": f"""set save "1 1"; {WRITTEN}; wait 1s; write x 2; wait 10ms;
        kill A; restart A; wait 2s; expect store(B).x == 1 and lost == 1""",
    "a replaced master restarts empty, and takes a write": f"""{WRITTEN}; kill A; wait 5s; restart A;
        write y 1 to A; wait 12s; expect leader == B and store(A).x == 1 and lost == 1 and log_matching""",
    "the Sentinels undo a promotion by hand": """promote B; wait until leaders == 1; expect leader == A;
        write x 1; wait 1s; expect lost == 0 and store(B).x == 1""",
    "a replica that missed the failover copies the old master": """kill C; wait 4s; sentinel failover;
        wait 12s; restart C; write x 1; wait 2s; expect node(C).upstream == A and store(C).x == 1""",
    "nodes come and go": f"""{WRITTEN}; add D; wait 2s; expect store(D).x == 1; remove B; wait 2s; kill A;
        wait 5s; expect leader == C and node(D).upstream == C""",
    "a rolling restart keeps the data": f"""{WRITTEN}; rolling restart; wait until not rolling;
        expect lost == 0""",
}  # fmt: skip


@pytest.mark.parametrize("script", (OBSERVED | RACES).values(), ids=list(OBSERVED | RACES))
def test_a_script_comes_true(script: str) -> None:
    """Every event has a sentence, the state fits its schema, and the run can be copied."""
    for seed in (1, 2, 3):
        run = play(script, seed)
    assert all(describe(event).plain for event in run.simulation.trace)
    assert misfits(run.state, ClusterState) == []
    pickle.loads(run.simulation.snapshot().state)


def test_a_sentinel_shows_silence_before_it_calls_the_master_down() -> None:
    for rest, opinion in (("0s", "silent"), ("900ms", "sdown"), ("0s; restart A; wait 1s", "ok")):
        assert (
            play(f"wait 1s; kill A; wait 1300ms; wait {rest}").state["sentinels"]["S1"]["opinion"] == opinion
        )


@pytest.mark.parametrize(
    ("line", "cause"),
    [
        ("set repl-timeout 0", "between 1 and"),
        ("set replica-priority -1", "between 0 and"),
        ("set quorum 0", "between 1 and"),
        ("set appendonly maybe", "no or yes"),
        ("write x 1 as WAIT 1 -5", "negative"),
        ("write x 1 as sync", "WAIT 1 1000"),
        ("switchover B", "sentinel failover"),
        ("pause S1", "only kill it"),
        ("restart S1", "not dead"),
        ("add shard", "Redis Cluster"),
    ],
)
def test_a_refusal_gives_its_cause(line: str, cause: str) -> None:
    with pytest.raises(CommandRefused, match=cause):
        play("wait 1s").command(line)


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("CONFIG SET appendonly yes", "set appendonly yes"),
        ("min-slaves-to-write 1", "set min-replicas-to-write 1"),
        ("save 60 1", 'set save "60 1"'),
        ("SENTINEL SET mymaster quorum 1", "set quorum 1"),
        ("SENTINEL FAILOVER mymaster", "sentinel failover"),
        ("kill sentinel 2", "kill S2"),
    ],
)
def test_lines_can_be_typed_as_in_redis(typed: str, meant: str) -> None:
    assert parse(typed, SYSTEMS["redis"]) == parse(meant)


@pytest.mark.parametrize(("text", "size"), [("1mb", 2**20), ("1m", 10**6), ("64KB", 2**16)])
def test_a_backlog_has_the_units_of_redis(text: str, size: int) -> None:
    assert SYSTEMS["redis"].configure({"repl-backlog-size": text}).backlog_bytes == size


@pytest.mark.slow
@pytest.mark.parametrize("appendonly", ["no", "yes"])
def test_a_dump_outlasts_the_entries_in_the_log(appendonly: str) -> None:
    """The log forgets its oldest entries, although they were never saved."""
    seconds = LIMITS.log_entries_kept_max * 12 // 10 // 2000
    play(
        f"""set save "1 1"; write old 1; wait 2s; set save ""; cut A C; load writes 2000/s; wait {seconds}s;
        load stop; wait 1s; kill C; heal; restart C; wait 2s; expect store(C) == store(A); kill A;
        set appendonly no; restart A;
        wait 2s; expect log(A).last == 1 and store(C).old == 1 and store(C) == store(A)""",
        appendonly=appendonly,
    )


@pytest.mark.slow
@tiers.seeds(by_day=2, at_night=60)
def test_random_faults_break_no_promise_and_are_shown_as_they_are(seeds):
    for seed in seeds:
        result = play_seed(POLICIES[seed % 4], seed, protocol="backlog")
        assert result.broken == []
        run = Run(settings=result.case.settings, seed=seed)
        for at_us, command in result.case.entries:
            run.advance(at_us)
            run.execute(command)
            for replica in run.simulation.replicas():
                shown = run.state["nodes"][replica.machine.name]["replicas"][0]
                assert {key: cell["value"] for key, cell in shown["store"].items()} == {
                    key: value for key, (value, _, _) in replica.store.items()
                }
        assert misfits(run.state, ClusterState) == []
        assert all(describe(event).plain.endswith(".") for event in run.simulation.trace)
        assert not [step for step in run.take_steps() if "None" in (step["text"] or "")]
