"""Shards: where they're placed, how they fail apart, and how keys move between them."""

from __future__ import annotations

from collections import Counter

import pytest

from server.observers.guarantees.linearizability import check_history
from server.observers.guarantees.live import as_history
from server.observers.language.facts import replicas_of
from server.runs.run.outcome import outcome_of
from server.runs.run.run import Run
from server.runs.sharing.links import read_link
from server.runs.sharing.mermaid import write_mermaid
from server.simulator.cluster import CommandRefused, events
from server.simulator.cluster.shards import resharding
from server.simulator.cluster.shards.routing import Routing
from server.simulator.cluster.shards.spreading import even_leaders, first_replicas
from tests.support import tiers
from tests.support.shards import QUICK, played, through_faults

SIX = "nodes: 6, shards: 6, replication-factor: 3"


def captions(run: Run) -> list[str]:
    return [step["text"] for step in run.take_steps() if step["text"]]


# --- placement and routing -------------------------------------------------------------------------


def test_each_shard_begins_one_machine_further() -> None:
    shards = outcome_of(played("nodes: 4, shards: 3, replication-factor: 3"))["shards"]
    assert [(each["leader"], "".join(each["nodes"])) for each in shards] == [
        ("A", "ABC"),
        ("B", "BCD"),
        ("C", "ACD"),
    ]


@pytest.mark.parametrize("nodes", range(3, 10))
def test_leaders_and_replicas_are_spread_evenly(nodes: int) -> None:
    for shards in range(nodes, 13):
        placed = first_replicas(shards, "ABCDEFGHI"[:nodes], 3)
        assert {len(set(each)) for each in placed} == {3}
        for counts in (Counter(each[0] for each in placed), Counter("".join(map("".join, placed)))):
            assert max(counts.values()) - min(counts.values()) <= 1


@pytest.mark.parametrize(
    ("sharding", "shards", "share"),
    [
        pytest.param("hash", 10, 0.909, marks=pytest.mark.night),
        pytest.param("consistent", 10, 0.091, marks=pytest.mark.night),
        ("hash", 3, 0.75),
        ("consistent", 3, 0.25),
    ],
)
@pytest.mark.slow
def test_one_more_shard_moves_the_share_of_keys_that_theory_says(
    sharding: str, shards: int, share: float
) -> None:
    played(
        f"shards: {shards}, sharding: {sharding}, replication-factor: 1, keys: 1000, {QUICK}",
        "load writes 1000/s", "wait 2s", "load stop", f"set shards {shards + 1}", "wait until not resharding",
        f"expect keys > 800 and moved / keys > {share} - 0.03 and moved / keys < {share} + 0.03",
    )  # fmt: skip


def test_a_ring_moves_keys_only_to_the_new_shard() -> None:
    before, after = Routing(4, "consistent"), Routing(5, "consistent")
    keys = [f"k{number}" for number in range(500)]
    assert {after.shard_of(key) for key in keys if after.shard_of(key) != before.shard_of(key)} == {4}


def test_ranges_keep_neighbours_together_and_can_be_split() -> None:
    played(
        "shards: 2, sharding: range", "expect shard(ann) == 0 and shard(mia) == 0 and shard(Nick) == 1",
        "write ann 1", "write mia 2", "wait 2s", "set splits g,n", "wait until not resharding",
        "expect setting(shards) == 3 and moved == 1 and store(leader(1)).mia == 2 and keys(0) == 1",
    )  # fmt: skip


def test_a_write_reaches_only_the_replicas_of_its_shard() -> None:
    played(
        SIX, "write z 1", "wait 100ms", "expect last_write.shard == 2", "wait 400ms", "expect lag(D, 2) == 1",
        "wait 2s", "expect last_write.node == C and last_write.attempts == 1 and log(C, 2) == log(E, 2)",
        "expect log(C, 2).last == 1 and log(C).last == 0 and store(E).z == 1 and store(A).z == none",
        "expect store(D, shard(z)).z == 1 and store(D, 2).z == 1 and store(D, z) == 1",
    )  # fmt: skip


@pytest.mark.parametrize("route", ["any", "round-robin", "least-busy", "best-of-two", "A"])
def test_reads_are_balanced_over_the_replicas_of_their_shard(route: str) -> None:
    run = played(f"{SIX}, reads: {route}", "load reads 10/s on z", "wait 4s")
    assert {each["target"] for each in run.state["operations"].values()} == set("CDE")


@pytest.mark.parametrize("proof", ["plain", "read-index", "lease"])
def test_a_single_replica_is_its_own_majority(proof: str) -> None:
    played(
        f"shards: 3, replication-factor: 1, replication: quorum, quorum-check: on, leader-reads: {proof}",
        "write y 1", "wait 10s", "expect term(1) == 1", "kill B", "wait 10s", "expect leader(1) == none",
        "restart B", "wait until leader(1) == B", "read y", "wait until last_read.value == 1",
    )  # fmt: skip


def test_a_shard_may_have_none_of_the_followers_that_semi_sync_names() -> None:
    run = played(f"{SIX}, replication: semi-sync, semi-sync-nodes: B", "set semi-sync-order first")
    assert any(each.startswith("Shard 2: C has no follower that counts") for each in captions(run))


# --- leaders ---------------------------------------------------------------------------------------


def test_a_dead_machine_stops_only_the_shards_it_led() -> None:
    run = played(
        "nodes: 6, shards: 12, replication-factor: 3, replication: quorum",
        "kill B", "write x 1", "write y 1",
        "wait 2s", "expect op(1).ok and op(2).pending and leaderless == 2", "wait until leaderless == 0",
        "expect term == 1 and term(1) > 1 and leader(7).term > 1", "restart B", "wait 3s",
        "expect node(B).leads == 0", "rebalance", "wait 4s", "expect all n in nodes: n.leads == 2",
    )  # fmt: skip
    told = captions(run)
    assert "B is dead. It led shards 1 and 7, which can't take writes for now." in told
    assert any(each.startswith("Shard 7: ") and "2 of 3" in each for each in told)


def test_rebalancing_passes_leaderships_along_a_chain() -> None:
    assert even_leaders({0: "A", 1: "A", 2: "B"}, {0: "AB", 1: "A", 2: "BC"}) == {0: "B", 1: "A", 2: "C"}


@pytest.mark.parametrize("command", ["move shard 2 to D", "promote D for 2"])
@pytest.mark.parametrize("protocol", ["protocol: votes", "protocol: primary, failover: manual"])
def test_one_leadership_is_moved_by_hand(command: str, protocol: str) -> None:
    played(
        f"{SIX}, {protocol}",
        command,
        "wait 3s",
        "expect leader(2) == D and node(D).leads == 2 and term(1) == 1",
    )


def test_a_node_that_leaves_is_replaced_in_each_of_its_shards() -> None:
    run = played(SIX, "write z 1", "wait 2s", "add G", "remove D", "wait 30s", "expect store(G).z == 1")
    assert "D" not in run.state["nodes"]
    assert [sum(each["voter"] for each in replicas_of(run.state, shard).values()) for shard in range(6)] == [
        3
    ] * 6


def test_the_story_of_a_lost_write_stays_in_its_shard() -> None:
    run = played(
        SIX, "cut C D", "cut C E", "write z 1", "write x 1", "wait 1s", "kill C", "wait until lost == 1"
    )
    story = " ".join(link["plain"] for link in run.why(None, 1))
    assert "Shard 2: " in story
    assert "x=1" not in story
    assert "write z=1 [shard 2]" in "".join(write_mermaid(run))


@pytest.mark.slow
@pytest.mark.parametrize(("nodes", "ceiling"), [(3, 20), (6, 40)])
def test_only_more_machines_raise_the_ceiling_of_writes(nodes: int, ceiling: int) -> None:
    """Capacity × nodes ÷ replicas: an overloaded machine can't leave out the shards that it follows."""
    played(
        f"nodes: {nodes}, shards: {nodes}, replication-factor: 3, capacity: 20/s, queue: 3, keys: "
        f"1000, {QUICK}",
        f"load writes {3 * ceiling}/s", "wait 20s",
        f"expect throughput(writes) > {ceiling} * 0.95 and throughput(writes) < {ceiling} * 1.05",
    )  # fmt: skip


def test_a_shard_without_followers_shows_its_keys_at_once() -> None:
    settings = f"nodes: 2, shards: 2, replication-factor: 1, sharding: range, {QUICK}"
    run = played(settings, "write ann 1", "write bob 1", "write tom 1", "wait 0.1s", "delete tom", "wait 5s")
    assert [each["keys"] for each in run.state["shards"]] == [2, 0]


def test_a_hot_key_makes_a_hot_shard() -> None:
    run = played(f"{SIX}, keys: 1000, {QUICK}", "load reads 120/s", "wait 3s")
    assert not any(each["is_hot"] for each in run.state["shards"])
    run.command("load reads 50/s on z by 2")
    run.advance(run.now_us + 3_000_000)
    (hot,) = [each for each in run.state["shards"] if each["is_hot"]]
    assert (hot["top_key"], hot["top_rate"]) == ("z", pytest.approx(50, rel=0.1))
    assert hot["hot_key"] == "z"


def test_a_shard_that_is_hot_from_several_keys_names_none() -> None:
    loads = ("load reads 50/s on ann", "load reads 50/s on bob by 2")
    run = played(f"nodes: 2, shards: 2, replication-factor: 1, sharding: range, {QUICK}", *loads, "wait 3s")
    assert [(each["is_hot"], each.get("hot_key")) for each in run.state["shards"]] == [
        (True, None),
        (False, None),
    ]


# --- resharding ------------------------------------------------------------------------------------


def test_a_write_waits_for_its_key_to_arrive() -> None:
    played(
        "replication: quorum", "write y 1", "wait 2s", "set shards 2", "cas y 1 2", "write x 1",
        "wait until op(2).ok", "expect op(2).shard == 1 and op(2).attempts == 2 and op(3).attempts == 1",
        "wait until not resharding", "expect store(A, 0).y == none and store(B, 1).y == 2", "set shards 1",
        "wait until not resharding", "read y", "wait until last_read.value == 2",
        "expect linearizable and node(B).leads == 0",
    )  # fmt: skip


def test_a_write_in_doubt_is_not_repeated_in_the_new_shard() -> None:
    """A has the write but its OK is lost. The retry must find it there, although the key has moved on."""
    played(
        "retries: 2", "drop next ok A -> client 1", "write y 1", "wait 1s", "set shards 2",
        "wait until moved == 1", "write y 2 by 2", "wait 15s", "expect op(1).ok and store(B).y == 2",
    )  # fmt: skip


def test_an_old_leader_cannot_send_a_write_in_doubt_to_the_new_shard() -> None:
    """B has the write, but the retry reaches A, which only knows that the key has moved."""
    played(
        "retries: 1, failover: manual", "partition A", "promote B", "drop next ok B -> client 1",
        "write y 1 to B", "wait 1s", "set shards 2", "wait until moved == 1", "write y 2 by 2", "wait 15s",
        "expect op(1).unknown and store(C).y == 2",
    )  # fmt: skip


def test_a_late_copy_of_moved_keys_is_ignored() -> None:
    played(
        "failover: manual", "write y 1", "wait 2s", "latency A -> B 4s", "latency A -> C 4s", "set shards 2",
        "wait until moved == 1", "wait 8s", "expect log(B, 1).last == 1 and not resharding",
    )  # fmt: skip


def test_a_follower_answers_no_read_before_it_has_the_moved_keys() -> None:
    played(
        "shards: 1", "write y 1", "wait 2s", "latency B -> C 2s", "set shards 2", "wait until moved == 1",
        "read y from C", "wait until last_read.ok", "expect last_read.value == 1",
    )  # fmt: skip


@pytest.mark.slow
@tiers.seeds(by_day=3, at_night=100)
def test_resharding_keeps_every_promise_through_random_faults(seeds: range) -> None:
    """The clients' history is searched here, so that the verdict doesn't rely on what judges know of
    shards."""
    move_count = 0
    for seed in seeds:
        run = through_faults(seed)
        assert run.evaluate("lost == 0 and violations == 0 and not resharding and last_read.ok"), seed
        history = [as_history(life) for life in run.judges.ledger.lives.values()]
        assert all(verdict.held for verdict in check_history(history, 500_000)), seed
        for placement in run.simulation.placements:
            assert all(placement.takes_reads(key) for each in placement.replicas() for key in each.store), (
                seed
            )
        move_count += sum(isinstance(event, events.KeysMoved) for event in run.simulation.trace)
    assert move_count > len(seeds)


# --- bad input -------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("settings", "lines", "says"),
    [
        (SIX, ["set shards 13"], "shards goes from 1 to 12"),
        (SIX, ["set replication-factor 2"], "only be set when a run starts"),
        (SIX, ["move shard 6 to A"], "There is no shard 6. Shards go from 0 to 5."),
        (SIX, ["move shard 2 to A"], "A has no replica of shard 2, which is on C, D and E."),
        (SIX, ["promote C for 2"], "C is already the leader in shard 2."),
        (SIX, ["write z 1 to A"], "A has no replica of shard 2"),
        (SIX, ["set ring-points 0"], "256"),
        (SIX, ["set splits g,p"], "Splits only apply to ranges"),
        (SIX, ["write z 1", "wait 1s", "set shards 2", "set shards 3"], "Keys are still moving"),
        ("sharding: range", ["set splits p,g"], "These ranges would overlap"),
        ("sharding: range", ["set splits g,,p"], "some keys with commas between them"),
        ("sharding: range, splits: g", ["set shards 3"], "change the splits instead"),
        ("shards: 3, replication-factor: 1", ["remove B"], "B has the last copy of shard 1"),
        ("shards: 3, replication-factor: 3", ["remove B"], "add one first"),
        ("shards: 1", ["kill C", "set shards 2"], "A new shard needs 3 of the nodes to be running"),
    ],
)
def test_a_refusal_changes_nothing(settings: str, lines: list[str], says: str) -> None:
    run = played(settings, *lines[:-1])
    before = run.event_count, run.simulation.settings
    with pytest.raises(CommandRefused, match=says):
        run.command(lines[-1])
    assert (run.event_count, run.simulation.settings) == before


def test_more_replicas_than_nodes_are_refused() -> None:
    with pytest.raises(CommandRefused, match="A replication factor of 4 needs as many nodes"):
        played("replication-factor: 4")


@pytest.mark.parametrize(
    ("text", "says"),
    [
        ("leader(6)", "no shard 6"),
        ("leader(-1)", "no shard -1"),
        ("term(0.5)", "no shard 1/2"),
        ("lag(A, 2)", "A has no replica of shard 2"),
        ("leader(B)", "takes a shard's number"),
    ],
)
def test_a_question_about_a_missing_shard_is_refused(text: str, says: str) -> None:
    with pytest.raises(CommandRefused, match=says):
        played(SIX).evaluate(text)


def test_a_link_carries_a_setting_with_commas() -> None:
    assert read_link("v=1&set=splits:g,p,sharding:range").settings == {"splits": "g,p", "sharding": "range"}


def test_many_keys_move_in_short_steps_with_the_same_trace() -> None:
    """A room must get to pause between steps. `run_until` takes each check of the router whole."""
    stepped, whole = (Run(settings={"shards": 5, "keys": 1_000, "flush": 0, "apply": 0}) for _ in range(2))
    for run in (stepped, whole):
        for line in (
            "set latency 1ms",
            "set client-latency 1ms",
            "set outstanding none",
            "load writes 2000/s",
        ):
            run.command(line)
        run.advance(150_000)
        run.command("load stop")
        run.command("set shards 6")
    counts = []
    while stepped.simulation.router.moves:
        before = stepped.event_count
        stepped.step()
        counts.append(stepped.event_count - before)
    stepped.advance(stepped.now_us)
    whole.simulation.run_until(stepped.now_us)
    assert stepped.simulation.trace_sha256() == whole.simulation.trace_sha256()
    assert resharding.EVENTS_AT_ONCE <= max(counts) < 2 * resharding.EVENTS_AT_ONCE


def test_the_rest_of_a_step_goes_before_whatever_else_is_due() -> None:
    simulation, order = Run().simulation, list[str]()
    simulation.set_timer(0, lambda: order.append("timer"), None)
    simulation.continue_with(lambda: order.append("rest"))
    simulation.run_until(0)
    assert order == ["rest", "timer"]


def test_without_traffic_a_shard_counts_a_key_once_its_leader_has_it() -> None:
    run = played("shards: 2, sharding: range", "write ann 1", "wait 3100ms", "write bob 1", "wait 400ms")
    assert [each["keys"] for each in run.state["shards"]] == [2, 0]
