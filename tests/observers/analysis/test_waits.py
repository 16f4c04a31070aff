"""On runs that nobody wrote, a wait's parts add up to it, and it's shorter without the named causes."""

from random import Random

import pytest

from server.observers.mechanisms.waits import held_by, wait_of
from server.runs.why.outcomes import context
from tests.support import tiers
from tests.support.mechanism_examples import scripted

SYNC, SEMI_SYNC = {"replication": "sync"}, {"rpl_semi_sync_source_enabled": "ON"}
WAITING = {
    "textbook": [{"replication": "quorum"}, SYNC, {**SYNC, "level": "applied"}],
    "postgresql": [
        {"synchronous_standby_names": names, "synchronous_commit": level}
        for names in ("ANY 1 (*)", "ANY 2 (*)", "FIRST 1 (b, c)")
        for level in ("remote_write", "on", "remote_apply")
    ],
    "mysql": [SEMI_SYNC, {**SEMI_SYNC, "rpl_semi_sync_source_wait_for_replica_count": 2}],
    "mariadb": [{"rpl_semi_sync_master_enabled": "ON"}],
    "kafka": [{"acks": "all"}, {"acks": 1}],
    "raft": [{}],
    "redis": [{"numreplicas": 1}, {"numreplicas": 2}],
}


def random_faults(random, system):
    """Return some commands, by the cause that each would be named as."""
    slow_ms = random.choice((700, 800) if system == "textbook" else (60, 200))
    faults = {("client", "A"): f"latency client 1 A {slow_ms}ms"}
    for node in "ABC":
        faults["disk", node] = f"set flush {slow_ms}ms on {node}"
        faults["replay", node] = f"set apply {slow_ms}ms on {node}"
        faults["queue", node] = f"set capacity {1 if system == 'textbook' else 5}/s on {node}"
    for node in "BC":
        faults["network", node] = f"latency A {node} {slow_ms}ms"
        faults["outage", node] = f"kill {node}"
    return dict(random.sample(sorted(faults.items()), random.randint(1, 4)))


def written(system, settings, faults):
    """Return a run's one write with its wait, which is None unless it was slow."""
    settings = {"service": "constant", **settings}
    run = scripted(system, "; ".join(["wait 2s", *faults, "write x 1", "wait 12s"]), settings)
    write = run.account.operations[1]
    return write, (write.returned_us or run.now_us) - write.called_us, wait_of(context(run), write)


@pytest.mark.one_in(5)
@pytest.mark.parametrize("seed", tiers.cases(list(range(100)), by_day=list(range(12))))
@pytest.mark.parametrize("system", WAITING)
def test_the_parts_add_up_and_the_named_causes_are_real(system, seed):
    random = Random(f"{system} {seed}")
    settings, faults = random.choice(WAITING[system]), random_faults(random, system)
    write, took_us, wait = written(system, settings, faults.values())
    if wait is None:
        _, usual_us, _ = written(system, settings, [])
        has_failover = len({*faults} & {("outage", "B"), ("outage", "C")}) == 2 and not write.is_acknowledged
        assert has_failover or took_us < 1.5 * usual_us + 30_000
        return
    assert sum(each.time_us for each in wait.parts) == wait.total_us == took_us
    assert all(each.time_us > 0 for each in wait.parts)
    # A leader gives up on a follower whatever holds that up. A busy follower is slow to apply, too.
    named = set()
    for stage, node in wait.causes:
        stages = {"timeout": [each for each, _ in faults], "replay": ["replay", "queue"]}.get(stage, [stage])
        own = {(each, node) for each in stages} & faults.keys()
        assert own, (stage, node, faults)
        named |= own
    rest = [line for cause, line in faults.items() if cause not in named]
    _, shorter_us, hidden = written(system, settings, rest)
    assert shorter_us < 0.9 * took_us, (wait.causes, faults, hidden and hidden.causes)


@pytest.mark.parametrize(
    ("names", "needs_all"), [("ANY 2 (*)", True), ("ANY 1 (*)", False)], ids=["both", "either"]
)
def test_causes_that_tie_are_named_together(names, needs_all):
    faults = ["set flush 400ms on B", "latency A C 200ms"]
    *_, wait = written("postgresql", {"synchronous_standby_names": names}, faults)
    assert ({*wait.causes}, wait.needs_all) == ({("disk", "B"), ("network", "C")}, needs_all)


def test_one_follower_would_not_do_for_a_quorum_of_two_with_a_spare():
    faults = [f"set flush 400ms on {node}" for node in "BCD"]
    *_, wait = written("postgresql", {"nodes": 4, "synchronous_standby_names": "ANY 2 (*)"}, faults)
    assert ({*wait.causes}, wait.needs_all) == ({("disk", node) for node in "BCD"}, True)


@pytest.mark.parametrize(
    ("fault", "repair", "trouble"), [("pause C", "resume C", "frozen"), ("cut A C", "heal", "cut off")]
)
def test_a_past_wait_keeps_its_reason_after_another_fault(fault, repair, trouble):
    script = f"wait 2s; {fault}; write x 1; wait 2s; {repair}; wait 3s; kill C; wait 1s"
    run = scripted("textbook", script, SYNC)
    wait = wait_of(context(run), run.account.operations[1])
    assert held_by(context(run), wait) == f"C, which was {trouble}"


def test_hanging_traffic_takes_bounded_memory():
    settings = {"synchronous_standby_names": "ANY 2 (*)", "keys": 300, "outstanding": "none"}
    run = scripted("postgresql", "kill C; load writes 5/s; wait 15s", settings)
    assert len(run.account.waits._trails) <= 24
