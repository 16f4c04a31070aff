"""Tests of where reads go, and of what load does to a cluster, in the language that scenario files use.

The expected numbers are those of queueing theory: Little's law, M/M/1, and the power of two choices."""

from __future__ import annotations

from collections import Counter
from statistics import fmean
from typing import Any

import pytest

from server.observers.language import compile_expression
from server.runs.run.run import Run
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.events import MessageSent, OperationStarted
from tests.support.load_scripts import played


def started(run: Run) -> list[OperationStarted]:
    """Return the start of every operation."""
    return [event for event in run.simulation.trace if isinstance(event, OperationStarted)]


def read_from(run: Run) -> Counter[str]:
    """Return how many reads began at each node."""
    return Counter(each.target for each in started(run) if each.operation_kind == "read")


def test_keys_in_turn_come_one_after_the_other() -> None:
    run = played("set keys 4", "set key-order in-turn", "load writes 20/s", "wait 1s")
    assert [each.key for each in started(run)][:6] == ["x", "y", "z", "k4", "x", "y"]


# --- routes --------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize("route", ["any", "round-robin", "least-busy", "best-of-two", "nearest"])
def test_equal_nodes_get_equal_shares(route: str) -> None:
    """Every route that spreads reads gives three idle nodes about a third each."""
    counts = read_from(played("load reads 200/s", "wait 6s", reads=route))
    assert counts.total() > 1_100
    assert all(counts[node] == pytest.approx(counts.total() / 3, rel=0.15) for node in "ABC")


@pytest.mark.slow
def test_a_slow_node_gets_less_from_clients_that_count() -> None:
    """A node with a tenth of the capacity gets almost a third of the reads in turn, and few under
    least-busy."""
    slow = ("set capacity 20/s on C", "load reads 150/s", "wait 10s")
    fair = played(*slow, capacity=200, reads="round-robin", arrivals="poisson")
    aware = played(*slow, capacity=200, reads="least-busy", arrivals="poisson")
    assert read_from(fair)["C"] > read_from(fair).total() / 4
    assert read_from(aware)["C"] < read_from(aware).total() / 5
    assert fair.evaluate("latency(reads, 95%) > 1s")
    assert aware.evaluate("latency(reads, 95%) < 200ms")


@pytest.mark.slow
def test_the_nearest_node_is_the_one_with_the_shortest_way_that_answers() -> None:
    """Reads go to B, and to C once B has died and a read has timed out there. Now and then, the client tries
    B again."""
    near = ("latency client 1 -> A 50ms", "latency client 1 -> B 5ms", "latency client 1 -> C 20ms")
    run = played(*near, "load reads 10/s", "wait 10s", reads="nearest", operation_timeout=1_000_000)
    assert set(read_from(run)) == {"B"}
    run.command("kill B")
    run.advance(run.now_us + 20_000_000)
    assert set(read_from(run)) == {"B", "C"}
    assert run.evaluate("count(reads.where(node == C)) > 80")


def test_a_sticky_client_stays_until_its_node_is_silent() -> None:
    """Each client reads from one node, and from another one once that has died."""
    run = played("load reads 10/s", "load reads 10/s by 2", "wait 10s", reads="sticky")
    trace = run.simulation.trace
    homes = {(event.client, event.target) for event in trace if isinstance(event, OperationStarted)}
    assert len(homes) == 2
    home = next(target for client, target in homes if client == "1")
    run.command(f"kill {home}")
    run.advance(run.now_us + 6_000_000)
    since = len(run.simulation.trace)
    run.advance(run.now_us + 10_000_000)
    after = {
        event.target
        for event in run.simulation.trace[since:]
        if isinstance(event, OperationStarted) and event.client == "1"
    }
    assert len(after) == 1
    assert home not in after


@pytest.mark.slow
def test_a_dead_node_costs_least_busy_a_few_reads_at_a_time() -> None:
    """Its unanswered requests count against it, so it gets more only as fast as they time out."""
    run = played("load reads 100/s", "kill C", "wait 20s", reads="least-busy", operation_timeout=1_000_000)
    counts = read_from(run)
    assert counts["C"] < counts.total() / 20


# --- numbers that must come out ------------------------------------------------------------------


ONE_QUEUE: dict[str, Any] = {"nodes": 2, "capacity": 100, "arrivals": "poisson", "failover": "manual"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("reads", "rate", "expected_us", "tolerance"),
    [
        (5_000, 50, 20_000, 0.12),
        pytest.param(20_000, 50, 20_000, 0.06, marks=pytest.mark.night),
        pytest.param(20_000, 80, 50_000, 0.19, marks=pytest.mark.night),
    ],
)
def test_latency_rises_with_load_as_theory_says(
    reads: int, rate: int, expected_us: int, tolerance: float
) -> None:
    """The mean time is 1 / (capacity - rate), and the error halves with four times the reads. The number
    of reads at the node is their rate times that time (Little's law)."""
    run = played(f"load reads {rate}/s", service="exponential", **ONE_QUEUE)
    at_node, counts = compile_expression("node(A).queue + node(A).busy"), []
    for at_us in range(0, reads * 1_000_000 // rate, 47_000):
        run.advance(at_us)
        run.take_steps()
        counts.append(at_node.evaluate(run.facts()))
    mean_us = run.evaluate("latency(reads, mean)")
    assert mean_us == pytest.approx(expected_us, rel=tolerance)
    assert fmean(counts) == pytest.approx(run.evaluate("throughput(reads)") * mean_us / 1e6, rel=0.05)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("nodes", "total"), [(2, 182), (5, 357), pytest.param(9, 500, marks=pytest.mark.night)]
)
def test_each_follower_adds_less_than_the_one_before(nodes: int, total: int) -> None:
    """With 10 % writes, nodes that can do 100 a second are full at 100 / (0.1 + 0.9 / nodes) in all."""
    lines = (f"load writes {total / 10}/s", f"load reads {total * 9 / 10}/s by 2", "wait 3s")
    run = played(*lines, nodes=nodes, capacity=100, reads="round-robin")
    assert run.evaluate("throughput(reads) + throughput(writes)") == pytest.approx(total, rel=0.05)
    assert run.evaluate("all n in nodes: n.busy >= 0.95")


@pytest.mark.slow
def test_three_retries_ask_for_four_times_as_much() -> None:
    """Long after a burst of one second, 80 writes a second still arrive as 320, and few are answered."""
    lines = ("load writes 80/s", "load writes 400/s for 1s", "wait 9s")
    run = played(*lines, retries=3, operation_timeout=1_000_000, **ONE_QUEUE)
    recent = (each for each in run.simulation.trace if each.at_us > run.now_us - 3_000_000)
    requests = sum(
        isinstance(each, MessageSent) and (each.source, each.target) == ("1", "A") for each in recent
    )
    assert requests / 3 == pytest.approx(320, rel=0.15)
    assert run.evaluate("throughput(writes) < 20 and node(A).busy > 0.95")


def _busy(nodes: int) -> float:
    run = played(
        "load writes 50/s", "load reads 200/s by 2", "load reads 200/s by 1", "wait 6s",
        nodes=nodes, capacity=150, reads="round-robin", election_timeout_max=600_000_000,
        election_timeout_min=600_000_000,
    )  # fmt: skip
    return float(run.evaluate("node(B).busy"))


@pytest.mark.night
@pytest.mark.parametrize(("nodes", "expected"), [(4, 1.0), (5, 0.87), (6, 0.78)])
def test_replicas_share_the_reads_but_all_do_the_writes(nodes: int, expected: float) -> None:
    """Each node is busy with all writes and its share of the reads: (50 + 400 / nodes) / 150."""
    assert _busy(nodes) == pytest.approx(expected, abs=0.04)


@pytest.mark.slow
def test_more_followers_do_not_help_writes() -> None:
    """A leader that can take 100 writes a second takes 100, whether it has one follower or eight."""
    for nodes in (2, 9):
        run = played("load writes 200/s", "wait 5s", nodes=nodes, capacity=100, operation_timeout=60_000_000)
        assert run.evaluate("throughput(writes)") == pytest.approx(100, rel=0.02)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("route", "seconds", "expected", "tolerance"),
    [
        ("best-of-two", 5, 3, 0.25),
        pytest.param("best-of-two", 20, 3, 0.25, marks=pytest.mark.night),
        pytest.param("any", 20, 10, 0.35, marks=pytest.mark.night),
    ],
)
def test_two_choices_are_far_better_than_one(
    route: str, seconds: int, expected: float, tolerance: float
) -> None:
    """On nine nodes at 90 % load, a read takes 10 service times at random, and about 3 with two choices."""
    run = played(
        "load reads 810/s", f"wait {seconds}s",
        nodes=9, capacity=100, service="exponential", arrivals="poisson", reads=route,
        operation_timeout=600_000_000, failover="manual",
    )  # fmt: skip
    mean_us = run.evaluate("latency(reads, mean)")
    assert mean_us / 10_000 == pytest.approx(expected, rel=tolerance)


@pytest.mark.slow
def test_retries_keep_an_overload_alive() -> None:
    """After five slow seconds, 80 reads a second are too much for a node that can answer 100: each is sent
    three times. Without its load for a while, the node recovers."""
    run = played(
        "load reads 80/s", "wait 10s",
        capacity=100, arrivals="poisson", operation_timeout=1_000_000, failover="manual",
    )  # fmt: skip
    assert run.evaluate("throughput(reads) > 75 and node(A).busy < 0.95")
    for line in ("set capacity 10/s on A", "set capacity 100/s on A"):
        run.command(line)
        run.advance(run.now_us + 5_000_000)
    run.command("load reads 80/s")  # Begins to measure anew.
    run.advance(run.now_us + 20_000_000)
    assert run.evaluate("throughput(reads) < 40 and node(A).busy > 0.95")
    run.command("load stop")
    run.advance(run.now_us + 60_000_000)
    run.command("load reads 80/s")
    run.advance(run.now_us + 10_000_000)
    assert run.evaluate("throughput(reads)") == pytest.approx(80, rel=0.15)


@pytest.mark.slow
def test_popular_keys_get_their_share() -> None:
    """With 100,000 keys and Zipf's law, the first gets 8.3 % of all operations, and the first ten 24 %."""
    run = played("load reads 5000/s zipf", "wait 1s", keys=100_000)
    assert run.evaluate("throughput(reads)") == pytest.approx(5_000, rel=0.02)
    keys = Counter(each.key for each in started(run))
    for share, expected in ((1, 0.083), (10, 0.242)):
        found = sum(count for _, count in keys.most_common(share)) / keys.total()
        assert found == pytest.approx(expected, rel=0.15)


# --- what expressions measure --------------------------------------------------------------------


def test_latency_and_throughput_count_from_the_last_change_of_load() -> None:
    """Slow operations from before the change no longer count, even if they end after it."""
    run = played("load reads 10/s", "wait 10s", client_latency=500_000)
    assert run.evaluate("latency(reads, mean)") == pytest.approx(1_000_000, rel=0.02)
    run.command("set client-latency 10ms")
    run.advance(run.now_us + 2_000_000)
    run.command("load reads 20/s")
    run.advance(run.now_us + 10_000_000)
    assert run.evaluate("latency(reads, 100%) < 30ms")
    assert run.evaluate("throughput(reads)") == pytest.approx(20, rel=0.1)
    assert run.evaluate("latency(writes, 50%) == none and throughput(writes) == 0")


@pytest.mark.parametrize(
    ("text", "says"),
    [
        ("latency(reads) > 1s", "Expected ','"),
        ("latency(reads, 101%) > 1s", "percentage from 1% to 100%"),
        ("latency(reads, worst) > 1s", "takes mean or a percentage"),
        ("throughput(x) > 1", "Expected 'reads' or 'writes'"),
        ("throughput(", "ends too early"),
    ],
)
def test_what_cannot_be_measured_is_refused(text: str, says: str) -> None:
    """A mistake in `latency(…)` or `throughput(…)` is named, with what would fit."""
    with pytest.raises(CommandRefused, match=says):
        Run(1, {}).evaluate(text)


# --- shapes of traffic ---------------------------------------------------------------------------


@pytest.mark.parametrize("percent", [10, 90])
def test_a_hot_key_gets_its_share_and_no_more(percent: int) -> None:
    """The other two keys share the rest."""
    keys = Counter(each.key for each in started(played(f"load reads 1000/s hot x {percent}%", "wait 1s")))
    assert set(keys) == {"x", "y", "z"}
    assert keys["x"] / keys.total() == pytest.approx(percent / 100, abs=0.025)


@pytest.mark.parametrize(
    ("lines", "rates"),
    [
        (["load reads 100/s for 2s"], [100, 100, 0]),
        (["load reads 20/s", "load reads 100/s for 1s"], [100, 20, 20]),
        (["load reads 20/s", "load reads 100/s for 1s", "load reads 50/s for 2s"], [50, 50, 20]),
        (["load reads 20/s", "load reads 100/s for 1s", "load stop"], [0, 0, 0]),
        (["load reads 20/s", "load writes 100/s", "load stop only writes"], [20, 20, 20]),
    ],
)
def test_a_burst_ends_at_the_rate_before_it(lines: list[str], rates: list[int]) -> None:
    """A later command replaces a burst, and its end too."""
    seconds = Counter(each.at_us // 1_000_000 for each in started(played(*lines, "wait 3s")))
    assert [seconds[each] for each in range(3)] == pytest.approx(rates, rel=0.2)


def test_each_client_can_have_its_own_route() -> None:
    """A client without one follows the setting."""
    run = played("load reads 9/s", "load reads 9/s from round-robin by 2", "wait 1s", reads="B")
    assert {each.client + each.target for each in started(run)} == {"1B", "2A", "2B", "2C"}


@pytest.mark.parametrize(
    ("line", "says"),
    [
        ("load reads 5/s on x zipf", "Either name a key or use zipf"),
        ("load reads 5/s on x hot y 50%", "Either name a key or use hot"),
        ("load reads 5/s hot x 101%", "from 0% to 100%"),
        ("load reads 5/s for 0s", "must last longer"),
        ("load reads 5/s from F", "There is no node F"),
        ("load writes 20/s", "at most 5,000 operations"),
    ],
)
def test_impossible_traffic_is_refused(line: str, says: str) -> None:
    """It changes nothing. The limit counts the rate that a client will return to."""
    run = played("load reads 3000/s", "load reads 2000/s by 2", "load reads 1/s for 1s by 2")
    count = run.event_count
    with pytest.raises(CommandRefused, match=says):
        run.command(line)
    assert run.event_count == count
