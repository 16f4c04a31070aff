"""Even placement: no machine is idle, at the start of a run or after it has grown."""

from __future__ import annotations

from collections import Counter
from contextlib import suppress
from itertools import product
from random import Random

import pytest

from server.observers.guarantees.linearizability import check_history
from server.observers.guarantees.live import as_history
from server.observers.language.facts import replicas_of
from server.runs.run.run import Run
from server.simulator.cluster import CommandRefused, events
from server.simulator.cluster.settings import LIMITS, NODE_LETTERS
from server.simulator.cluster.shards.spreading import even_replicas
from server.teaching.lessons.limits import _outside
from tests.support import tiers
from tests.support.shards import QUICK, played, through_faults

SECOND = 1_000_000


def holders(run: Run) -> list[str]:
    """Return the nodes of each shard, as the page shows them."""
    return ["".join(replicas_of(run.state, shard)) for shard in range(run.state["settings"]["shards"])]


def gap(nodes: str, names: str) -> int:
    """Return how much more often one node is named than another."""
    counts = [Counter(names)[node] for node in nodes]
    return max(counts) - min(counts)


def test_every_first_placement_is_even() -> None:
    for count, shards in product(range(2, LIMITS.nodes_max + 1), range(1, LIMITS.shards_max + 1)):
        nodes = NODE_LETTERS[:count]
        for factor in range(1, count + 1):
            placed = ["".join(each) for each in even_replicas(shards, nodes, factor)]
            assert [len(set(each)) for each in placed] == [factor] * shards
            assert gap(nodes, "".join(placed)) <= 1, placed
            assert gap(nodes, "".join(each[0] for each in placed)) <= 1, placed
            assert placed[0][0] == "A"


def test_a_run_without_the_setting_is_placed_as_before() -> None:
    assert holders(played("nodes: 4, shards: 2, replication-factor: 2")) == ["AB", "BC"]


@pytest.mark.slow
def test_two_shards_of_two_replicas_on_four_nodes_double_the_writes() -> None:
    def writes(settings: str) -> float:
        small = f"capacity: 20/s, queue: 3, keys: 300, {QUICK}"
        return float(
            played(f"{settings}, {small}", "load writes 100/s", "wait 10s").evaluate("throughput(writes)")
        )

    alone = writes("nodes: 2")
    assert alone == pytest.approx(20, rel=0.05)
    assert writes("nodes: 4, shards: 2, replication-factor: 2, placement: even") == pytest.approx(
        2 * alone, rel=0.05
    )


@pytest.mark.slow
@tiers.seeds(by_day=5, at_night=120)
def test_a_cluster_that_grows_is_even_after_rebalancing(seeds: range) -> None:
    for seed in seeds:
        stream = Random(seed)
        count = stream.randint(2, 6)
        factor = stream.randint(1, min(count, 4))
        kind = stream.choice(
            ["failover: automatic", "failover: manual", "protocol: primary, failover: manual"]
        )
        run = played(
            f"nodes: {count}, shards: {stream.randint(1, 6)}, replication-factor: {factor}, placement: even, "
            f"{kind}, {QUICK}", *(f"write k{key} 1" for key in range(12)), "wait 1s", seed=seed,
        )  # fmt: skip
        for _ in range(4):
            add, shards = f"add {run.state['next_node']}", run.state["settings"]["shards"]
            remove = f"remove {stream.choice(list(run.state['nodes']))}"
            with suppress(CommandRefused):
                run.command(stream.choice([add, add, "add shard", f"set shards {shards + 2}", remove]))
            run.advance(run.now_us + 10 * SECOND)
            run.command("rebalance")
            run.advance(run.now_us + 10 * SECOND)
            nodes, placed = "".join(run.state["nodes"]), holders(run)
            assert {len(each) for each in placed} == {factor}, seed
            assert gap(nodes, "".join(placed)) <= 1, seed
            assert gap(nodes, "".join(run.state["leaders"])) <= 1, seed
        assert run.evaluate("lost == 0 and violations == 0"), seed
        assert (
            sum(len(each.store) for shard in run.simulation.placements for each in shard.replicas())
            == 12 * factor
        )


def test_standbys_follow_the_leaders_that_a_rebalancing_chooses() -> None:
    """Otherwise a shard's writes would reach only its old and its new leader."""
    cluster = "nodes: 4, shards: 6, replication-factor: 4, placement: even, protocol: primary"
    run = played(f"{cluster}, failover: manual, {QUICK}", "write x 1", "add E", "wait 5s")
    before = list(run.state["leaders"])
    run.command("rebalance")
    run.advance(run.now_us + 10 * SECOND)
    assert run.state["leaders"] != before
    for placement, leader in zip(run.simulation.placements, run.state["leaders"], strict=True):
        assert {each.leader for each in placement.replicas()} == {leader}


def test_a_new_shard_gets_nodes_of_its_own() -> None:
    run = played("nodes: 3", "add shard", "wait 1s", "add shard", "wait 1s")
    assert (holders(run), run.state["leaders"]) == (["ABC", "DEF", "GHI"], ["A", "D", "G"])
    before = run.event_count
    with pytest.raises(CommandRefused, match="no room for the new shard's nodes"):
        run.command("add shard")
    assert run.event_count == before


def test_a_replica_that_comes_back_has_its_log() -> None:
    run = played(
        "shards: 2, replication-factor: 3, placement: even", "write x 1", "write y 1", "add D", "wait 2s"
    )
    run.command("rebalance")
    with pytest.raises(CommandRefused, match="Replicas are still moving"):
        run.command("add E")
    run.advance(run.now_us + 15 * SECOND)
    assert holders(run) == ["ABC", "BCD"]
    run.command("remove D")
    assert replicas_of(run.state, 1)["A"]["store"]
    run.advance(run.now_us + 15 * SECOND)
    assert holders(run) == ["ABC", "ABC"]


@pytest.mark.parametrize("placement", ["staggered", "even"])
@pytest.mark.parametrize("lines", [["remove A"], ["remove B", "kill B"]])
def test_a_node_that_leaves_a_pair_is_replaced(placement: str, lines: list[str]) -> None:
    """The other one goes on alone, although no follower's answer prompts it."""
    run = played(f"replication-factor: 2, placement: {placement}", "write x 1", "wait 2s", *lines, "wait 30s")
    assert holders(run) == ["BC" if lines == ["remove A"] else "AC"]
    assert run.evaluate("store(C).x == 1 and count(nodes) == 2")


@pytest.mark.parametrize("pre_vote", ["on", "off"])
def test_a_leader_that_crashes_while_it_leaves_a_pair_is_elected_once_more(pre_vote: str) -> None:
    """Only its log has its removal, so the other node can't get its vote (Raft thesis, figure 4.6)."""
    crash = ["cut A B", "remove A", "wait 1s", "kill A", "restart A", "heal"]
    run = played(f"replication-factor: 2, pre-vote: {pre_vote}", "write x 1", "wait 2s", *crash, "wait 40s")
    leaders = [each.node for each in run.simulation.trace if isinstance(each, events.LeaderStarted)]
    assert (leaders, holders(run)) == (["A", "A", "B"], ["BC"])
    assert run.evaluate("store(C).x == 1 and violations == 0")


def test_a_standby_joins_an_empty_shard_that_was_given_up() -> None:
    """No write will ever show that it has caught up, and until it has, no other node can join."""
    settings = "protocol: primary, failover: manual, nodes: 4, shards: 2, replication-factor: 3"
    run = played(settings, "write x 1", "set shards 1", "wait 5s", "remove C", "wait 5s", "add E")
    assert run.simulation.placements[1].nodes == {"B": True, "D": True, "A": True}


def test_a_move_is_called_off_if_its_target_dies() -> None:
    run = played(
        "shards: 2, replication-factor: 3, placement: even", "add D", "rebalance", "kill D", "wait 10s"
    )
    assert (holders(run), run.simulation.rebalancer.moves) == (["ABC", "ABC"], [])


@pytest.mark.slow
@tiers.seeds(by_day=3, at_night=60)
def test_moving_replicas_keeps_every_promise_through_random_faults(seeds: range) -> None:
    more = ["set placement even", "rebalance"] * 4 + ["add shard", "add E", "add F", "set capacity 20/s"]
    more += ["write x 1", "write y 2", "read y from any"] * 2
    # The faults begin while replicas are on their way to E.
    first = ["set placement even", "set shards 4", "wait 8s", "add E", "wait 5s", "rebalance"]
    move_count = 0
    for seed in seeds:
        run = through_faults(seed, more=more, first=first)
        assert run.evaluate("lost == 0 and violations == 0"), seed
        assert None not in run.state["leaders"], seed
        assert not run.simulation.rebalancer.moves, seed
        history = [as_history(life) for life in run.judges.ledger.lives.values()]
        assert all(verdict.held for verdict in check_history(history, 500_000)), seed
        move_count += sum(isinstance(event, events.ReplicaRemoved) for event in run.simulation.trace)
    assert move_count > len(seeds) / 2


@pytest.mark.parametrize(
    ("allowed", "is_allowed"), [(["add"], False), (["add", "set"], True), (["add shard"], True)]
)
def test_a_step_that_allows_more_nodes_does_not_allow_more_shards(
    allowed: list[str], is_allowed: bool
) -> None:
    assert (_outside("add shard", (), allowed) is None) == is_allowed
