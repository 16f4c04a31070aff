"""Tests of the read consistency levels: the guarantees each one gives, and their cost."""

from __future__ import annotations

from functools import partial

import pytest

from server.runs.run.run import Run
from server.simulator.cluster.events import LeaderStepped, SessionBroken
from server.simulator.cluster.replica import Replica
from tests.support import tiers
from tests.support.mutations import mutation_test, returns
from tests.support.runs import play

SEEDS = range(1, 9)


def deposed(seed: int, *before: str, **settings: str | int | bool) -> Run:
    """Return a run in which A is cut off with client 1 and a new leader has acknowledged x=2."""
    given = {key.replace("_", "-"): value for key, value in settings.items()}
    run = Run(seed, {"replication": "quorum", "quorum-check": False, **given})
    return play(
        run,
        *before,
        "write x 1",
        "until op(1).outcome == ok",
        "wait 2s",
        "partition A client 1 | B C client 2",
        "until leaders == 2 or ever(leader == B) or ever(leader == C)",
        "write x 2 by 2 to leader",
        "until op(2).outcome == ok",
    )


@pytest.mark.parametrize("seed", SEEDS)
def test_plain_read_at_a_deposed_leader_is_stale(seed: int) -> None:
    """A plain read from a deposed leader returns a stale value (Raft §8)."""
    run = play(deposed(seed), "read x by 1", "until last_read.outcome == ok")
    assert run.evaluate("last_read.value") == "1"
    assert run.evaluate("last_read.stale and not linearizable")


@pytest.mark.parametrize("seed", SEEDS)
def test_read_index_gets_no_answer_without_a_majority(seed: int) -> None:
    """With read-index, a leader that can't reach a majority doesn't answer reads (Raft thesis §6.4)."""
    run = play(deposed(seed, leader_reads="read-index"), "read x by 1", "wait 30s")
    assert run.evaluate("op(3).outcome") == "unknown"
    play(run, "heal", "wait 20s", "read x by 2", "until op(4).outcome == ok")
    assert run.evaluate("op(4).value") == "2"
    assert run.evaluate("linearizable")


def test_read_index_costs_a_round_trip_and_plain_does_not() -> None:
    """A read-index read takes one round trip longer than a plain read or a lease read."""
    took_us = {}
    for level in ("plain", "read-index", "lease"):
        run = Run(3, {"replication": "quorum", "leader-reads": level, "jitter": 0})
        play(run, "write x 1", "until op(1).outcome == ok", "wait 2s", "read x", "until op(2).outcome == ok")
        operation = run.state["operations"]["2"]
        took_us[level] = operation["returned_us"] - operation["called_us"]
    assert took_us["plain"] == took_us["lease"] == 600_000
    assert took_us["read-index"] == 1_200_000


@pytest.mark.parametrize("seed", SEEDS)
def test_lease_is_never_stale_with_good_clocks(seed: int) -> None:
    """With accurate clocks, lease reads are never stale: a deposed leader's lease expires before another
    leader can be elected (Raft thesis §6.4.1)."""
    run = play(deposed(seed, leader_reads="lease"), "read x by 1", "wait 30s")
    assert run.evaluate("op(3).outcome") != "ok"
    assert run.evaluate("linearizable")
    stepped = [event for event in run.simulation.trace if isinstance(event, LeaderStepped)]
    assert [(event.node, event.reason) for event in stepped if event.was == "leader"] == [
        ("A", "lease expired")
    ]


@pytest.mark.slow
@tiers.each_seed(range(20), by_day=6)
def test_a_crash_forgets_no_lease(seed: int) -> None:
    """Lease reads stay linearizable when a follower crashes and forgets the leader's last heartbeat. It
    mustn't help elect B while A still has a lease."""
    run = Run(
        seed,
        {
            "replication": "quorum", "leader-reads": "lease", "latency": 20_000, "client-latency": 20_000,
            "election-timeout-min": 2_000_000, "election-timeout-max": 2_200_000,
        },
    )  # fmt: skip
    play(run, "write x 1", "until op(1).outcome == ok", "cut A B", "wait 1.5s")
    play(run, "kill C", "restart C", "partition A client 1 | B C client 2")
    for _ in range(30):
        play(run, "write x 2 by 2 to B", "read x by 1", "wait 0.1s")
    play(run, "wait 20s")
    assert run.evaluate("linearizable")


@pytest.mark.parametrize(("clock", "is_stale"), [(50, True), (100, False)])
def test_lease_is_stale_when_the_leaders_clock_is_too_slow(clock: int, is_stale: bool) -> None:
    """Lease reads can be stale if the leader's clock is slower than the lease's 10% margin allows."""
    found = []
    for seed in SEEDS:
        run = deposed(
            seed,
            f"set clock {clock} on A",
            leader_reads="lease",
            election_timeout_max=3_500_000,
            latency=50_000,
            client_latency=50_000,
        )
        play(run, "read x by 1", "wait 10s")
        found.append(run.evaluate("op(3).outcome == ok and op(3).value == 1 and not linearizable"))
    assert any(found) is is_stale


@pytest.mark.parametrize("seed", SEEDS)
def test_read_your_writes_token_waits_for_the_own_write(seed: int) -> None:
    """A read-your-writes session waits for a lagging follower to catch up with the session's own write."""
    without, with_token = (
        play(
            Run(seed, {"session": session}),
            "latency A -> C 3s",
            "write x 1",
            "until op(1).outcome == ok",
            "read x from C",
            "until op(2).outcome == ok",
        )
        for session in ("none", "read-your-writes")
    )
    assert without.evaluate("op(2).value == none and not read_your_writes")
    assert with_token.evaluate("op(2).value == 1 and read_your_writes")
    assert with_token.now_us > without.now_us, "waiting is the price"


@pytest.mark.parametrize("others_wrote", [False, True])
def test_a_session_learns_that_its_write_is_gone(others_wrote: bool) -> None:
    """A new leader without the session's write says so at once, and the read is asked again. Entries that
    others have written in its place don't count as the session's own."""
    run = play(
        Run(3, {"session": "read-your-writes"}),
        "write x 1 by 1",
        "wait 2s",
        "partition A client 1 | B C client 2",
        "write x 2 by 1",
        "until op(2).outcome == ok",
        "kill A",
        "heal",
        "until leader != none",
        *(["write x 3 by 2 to leader", "until op(3).outcome == ok"] if others_wrote else []),
        "read x by 1 from leader",
        "until last_read.outcome == ok",
    )
    broken = [event for event in run.simulation.trace if isinstance(event, SessionBroken)]
    assert [(event.client, event.term, event.index) for event in broken] == [("1", 1, 2)]
    assert run.evaluate("last_read.value") == ("3" if others_wrote else "1")


@pytest.mark.parametrize("seed", SEEDS)
def test_monotonic_token_never_goes_back(seed: int) -> None:
    """A monotonic-reads session never sees an older value on another node; a read-your-writes session can."""
    for session, goes_back in (("none", True), ("read-your-writes", True), ("monotonic-reads", False)):
        run = play(
            Run(seed, {"session": session}),
            "latency A -> C 4s",
            "write x 1 by 1",
            "until node(B).applied_index == 1",
            "read x by 2 from B",
            "until op(2).outcome == ok",
            "read x by 2 from C",
            "until op(3).outcome == ok",
        )
        assert run.evaluate("op(2).value") == "1"
        assert run.evaluate("monotonic_reads") is not goes_back


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize(
    ("session", "kept"),
    [
        ("none", set()),
        ("read-your-writes", {"read_your_writes"}),
        ("monotonic-reads", {"monotonic_reads"}),
        ("both", {"read_your_writes", "monotonic_reads"}),
    ],
)
def test_a_session_gets_the_guarantee_it_asked_for_and_no_other(
    session: str, kept: set[str], seed: int
) -> None:
    """Read-your-writes and monotonic reads are independent: neither guarantee includes the other."""
    run = play(
        Run(seed, {"session": session}),
        "latency A -> C 4s",
        "write x 1 by 1",
        "until op(1).outcome == ok",
        "read x by 1 from C",
        "until node(B).applied_index == 1",
        "read x by 2 from B",
        "until op(3).outcome == ok",
        "read x by 2 from C",
        "wait 6s",
    )
    assert run.evaluate("op(2).ok and op(4).ok")
    assert {each for each in ("read_your_writes", "monotonic_reads") if run.evaluate(each)} == kept


def test_waiting_reads_are_forgotten_in_a_crash() -> None:
    """A read that's waiting on a node is lost if the node crashes, and the client tries another node."""
    run = play(
        Run(1, {"session": "read-your-writes"}),
        "latency A -> C 30s",
        "write x 1",
        "until op(1).outcome == ok",
        "read x from C",
        "wait 1s",
        "kill C",
        "restart C",
        "until op(2).outcome == ok",
    )
    assert run.evaluate("op(2).value == 1 and op(2).node != C")


@pytest.mark.parametrize("seed", SEEDS)
def test_a_node_that_was_cut_off_cannot_vouch_for_a_recent_state(seed: int) -> None:
    """With bounded staleness, a follower that's been cut off for longer than the bound makes reads wait."""
    for session, node in (("none", "C"), ("bounded-staleness", "B")):
        run = play(
            Run(seed, {"replication": "quorum", "session": session, "staleness-bound": 5_000_000}),
            "write x 1",
            "until op(1).outcome == ok",
            "wait 2s",
            "partition A B client 1 | C client 2",
            "write x 2",
            "until op(2).outcome == ok",
            "wait 8s",
            "read x by 2 from C",
            "wait 4s",
        )
        is_bounded = session == "bounded-staleness"
        assert run.evaluate("op(3).pending") is is_bounded
        assert run.evaluate("bounded_staleness") is is_bounded
        play(run, "heal", "until op(3).outcome == ok")
        assert run.evaluate("op(3).value") == ("2" if is_bounded else "1"), node


@pytest.mark.parametrize("seed", SEEDS)
def test_a_leader_that_was_deposed_cannot_vouch_either(seed: int) -> None:
    """With bounded staleness, a leader cut off from its majority for too long makes reads wait."""
    levels = {"session": "bounded-staleness", "staleness_bound": 2_000_000}
    run = play(deposed(seed, **levels), "wait 4s", "read x by 1", "wait 3s")
    assert run.evaluate("op(3).pending and node(A).role == leader")
    play(run, "heal", "wait 20s")
    assert run.evaluate("bounded_staleness")


@pytest.mark.parametrize("seed", SEEDS)
def test_a_recent_enough_state_is_given_at_once(seed: int) -> None:
    """With bounded staleness, a lagging follower answers at once if its data is recent enough."""
    run = play(
        Run(seed, {"replication": "quorum", "session": "bounded-staleness", "jitter": 0}),
        "write x 1",
        "until op(1).outcome == ok",
        "wait 3s",
        "latency A -> C 4s",
        "write x 2",
        "until op(2).outcome == ok",
        "read x by 2 from C",
        "until op(3).outcome == ok",
    )
    assert run.evaluate("op(3).value == 1 and op(3).stale and bounded_staleness")
    assert run.evaluate("op(3).latency") == 600_000


# --- without the rules -----------------------------------------------------------------------------


test_without_the_rule_its_test_fails = mutation_test({
    "a session's token has a term": (
        Replica, "_has_replaced", returns(False),
        partial(test_a_session_learns_that_its_write_is_gone, True)),
})  # fmt: skip
