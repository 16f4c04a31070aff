"""Tests of the numbers that the page shows about load."""

from __future__ import annotations

from typing import Any

import pytest

from server.observers.view.traffic import SAMPLE_US, SAMPLES_SHOWN
from server.runs.run.run import Run
from tests.support.load_scripts import played


def samples(run: Run) -> list[dict[str, Any]]:
    """Return the samples, oldest first."""
    return sorted(run.state["traffic"]["samples"].values(), key=lambda each: each["at_us"])


def test_gentle_traffic_is_not_measured() -> None:
    """Its operations are all in the state."""
    assert played("load reads 2/s", "wait 2s").state["traffic"] is None


def test_rates_are_averages_over_two_and_a_half_seconds() -> None:
    """A burst of 300 reads counts as 120 a second, though the state lists only 200 operations."""
    run = played("load reads 5/s", "wait 3s", "load stop", "load reads 1000/s for 300ms", "wait 5s")
    rates = {each["at_us"]: each["read"]["answered"] for each in samples(run)}
    assert rates[5_500_000] == pytest.approx(120, rel=0.05)
    assert rates[6_000_000] == 0
    assert run.state["traffic"]["flows"] == []


def test_reads_are_shared_and_writes_reach_every_node() -> None:
    """Both the flows and each node's work say so."""
    run = played("load writes 20/s", "load reads 90/s by 2", "wait 3s", capacity=100, reads="round-robin")
    flows = {each["source"] + each["target"]: each["rate"] for each in run.state["traffic"]["flows"]}
    assert flows == pytest.approx({"1A": 20, "AB": 20, "AC": 20, "2A": 30, "2B": 30, "2C": 30}, abs=2)
    for node in run.state["nodes"].values():
        assert (node["write_percent"], node["busy_percent"]) == pytest.approx((20, 50), abs=3)


def test_an_overloaded_node_refuses_the_rest() -> None:
    """Those that it accepts wait for a full queue."""
    run = played("load reads 60/s", "wait 4s", capacity=40, queue=10)
    read = samples(run)[-1]["read"]
    assert [read[name] for name in ("started", "answered", "refused")] == pytest.approx([60, 40, 20], abs=3)
    assert 250_000 <= read["p50_us"] <= 275_000
    assert run.state["traffic"]["refusals"] == {"A": {"reason": "queue full", "rate": read["refused"]}}
    assert run.state["nodes"]["A"]["requests_waiting"] in (9, 10)


def test_the_warning_comes_before_any_refusal_and_does_not_flicker() -> None:
    """Between 80 and 85 %, it stays as it was."""
    run, warnings = played(capacity=100, queue=50), []
    for rate in (81, 92, 83, 70):
        run.command(f"load reads {rate}/s")
        run.advance(run.now_us + 3_000_000)
        warnings.append(run.state["nodes"]["A"]["strained"])
    assert warnings == [False, True, True, False]
    assert run.evaluate("refused") == 0
    told = [each["text"] for each in run.take_steps() if each["name"] == "node.measured" and each["text"]]
    assert told == ["A is running out of capacity.", "A has time to spare again."]


def test_endless_trouble_gets_a_caption_now_and_then() -> None:
    """Dozens of reads are stale or refused, and each kind is told once in 2.5 s."""
    lines = ("cut A B", "write x 1", "wait 1s", "load reads 60/s on x from B by 2", "wait 4s")
    told = [
        each["text"] or "" for each in played(*lines, capacity=30, queue=5, failover="manual").take_steps()
    ]
    assert [sum(words in each for each in told) for words in ("and missed", "too much to do")] == [2, 2]


def test_a_distant_node_shows_as_a_second_band_and_as_stale_reads() -> None:
    """A third of the reads go to C, which is 300 ms from the client and 1 s behind."""
    run = played(
        "latency client 2 -> C 300ms", "wait 1s", "latency A -> C 1s", "load writes 10/s on x",
        "load reads 30/s on x by 2", "wait 5s", reads="round-robin", jitter=0,
    )  # fmt: skip
    newest = samples(run)[-1]
    assert newest["read"]["bands"] == pytest.approx({"100": 10, "251000": 5}, abs=2)
    assert (newest["read"]["p50_us"], newest["read"]["p99_us"]) == (0, 300_000)
    assert newest["stale"] == pytest.approx(10, abs=1.5)
    assert newest["staleness_us"] == pytest.approx(1_000_000, rel=0.05)


def test_a_long_silence_leaves_only_empty_samples() -> None:
    """They're the newest ones, without a gap."""
    lines = ("load reads 9/s", "wait 1s", "load stop", "kill followers", "kill A", "wait 9000s", "restart A")
    run = played(*lines)
    assert [(run.now_us - each["at_us"], each["read"]["answered"]) for each in reversed(samples(run))] == [
        (place * SAMPLE_US, 0) for place in range(SAMPLES_SHOWN)
    ]


STEADY = {
    "arrivals": "regular",
    "outstanding": 0,
    "latency": 10_000,
    "client-latency": 10_000,
    "apply": 0,
}


def stalled(seconds: int, replication: str = "sync", dead: str = "C") -> Run:
    lines = "load writes 6/s", "wait 3s", f"kill {dead}", f"wait {seconds}s"
    return played(*lines, replication=replication, **STEADY)


@pytest.mark.parametrize(("replication", "dead"), [("sync", "C"), ("quorum", "B, C")])
def test_overdue_oks_pile_up_at_the_leader_and_name_whom_they_wait_for(replication, dead) -> None:
    (node, pile), *others = stalled(2, replication, dead).state["traffic"]["unconfirmed"].items()
    assert (node, others) == ("A", [])
    assert pile["count"] == pytest.approx(12, abs=3)
    assert (pile["waits_for"]["nodes"], pile["waits_for"]["more"]) == (dead.split(", "), 1)


def test_a_stuck_pile_doesnt_name_a_follower_that_is_only_late() -> None:
    lines = "latency A B 3s", "load writes 6/s", "kill C", "wait 4s"
    pile = played(*lines, replication="sync", failover="manual", **STEADY).state["traffic"]["unconfirmed"][
        "A"
    ]
    assert pile["waits_for"] == {"more": 1, "nodes": ["C"], "troubles": {"C": "dead"}}


def test_oks_that_come_in_time_make_no_pile_and_a_pile_goes_with_its_cause() -> None:
    assert stalled(3, "quorum").state["traffic"]["unconfirmed"] == {}
    run = stalled(2)
    run.command("restart C")
    run.advance(run.now_us + 3_000_000)
    assert run.state["traffic"]["unconfirmed"] == {}


def test_a_redirected_write_flows_to_the_node_that_takes_it() -> None:
    """After each timeout, the client tries a follower first."""
    flows = stalled(12).state["traffic"]["flows"]
    assert [(each["target"], each["rate"]) for each in flows if each["source"] == "1"] == [("A", 6)]


def test_the_meter_is_empty_as_soon_as_writes_stop() -> None:
    """The window still has the OKs from before."""
    meters = [stalled(seconds).state["traffic"]["demand"]["meters"]["write"] for seconds in (1, 4)]
    assert [(each["says"][0], each["share"], each["is_short"]) for each in meters] == [
        ("Writes are waiting", 0, True),
        ("0 of 6 writes a second get an OK", 0, True),
    ]


def test_the_meter_does_not_blame_the_cluster_for_writes_that_were_never_sent() -> None:
    run = played("load writes 30/s", "wait 8s", **{**STEADY, "outstanding": 1, "client-latency": 250_000})
    assert run.state["traffic"]["demand"]["meters"]["write"]["says"][0] == "2 of 30 writes a second are sent"


def test_traffic_begins_again_after_a_stop_but_not_with_a_new_rate() -> None:
    """Only a request since then earns its client a box beside the traffic."""
    lines = (
        "load reads 6/s",
        "wait 1s",
        "load stop",
        "wait 1s",
        "load writes 6/s",
        "wait 1s",
        "load writes 9/s",
    )
    assert played(*lines, **STEADY).state["traffic"]["since_us"] == 2_000_000


def test_the_meter_names_a_new_rate_until_it_fills_the_window() -> None:
    run, said = played("load reads 6/s", "wait 4s", "load reads 18/s", **STEADY), []
    for _ in range(2):
        run.advance(run.now_us + 1_600_000)
        said.append(run.state["traffic"]["demand"]["meters"]["read"]["says"][0])
    assert said == ["Sending 18 reads a second…", "18 of 18 reads a second are answered"]


def test_the_meter_is_filled_as_far_as_requests_get_through() -> None:
    run = played("load writes 20/s", "wait 7s", capacity=10, queue=2, **STEADY)
    meter = run.state["traffic"]["demand"]["meters"]["write"]
    assert (meter["says"][-1], meter["share"], meter["is_short"]) == ("10 of 20 writes/s", 0.5, True)


def test_the_stale_share_counts_against_the_reads_that_were_answered() -> None:
    """C is cut off, and answers a third of the reads."""
    lines = "cut A C", "write x 1", "wait 1s", "load reads 30/s on x by 2", "wait 4s"
    settings = {**STEADY, "latency": 1000, "flush": 0, "failover": "manual", "reads": "round-robin"}
    run = played(*lines, replication="quorum", **settings)
    assert samples(run)[-1]["stale_percent"] == 34
    assert run.state["traffic"]["demand"]["meters"]["read"]["says"][0].endswith(", 34% stale")


def test_the_stale_share_ignores_writes_and_unanswered_reads() -> None:
    """B is dead and C is cut off, so C gives half of the answers."""
    lines = "cut A C", "write x 1", "wait 1s", "load writes 10/s on y", "load reads 24/s on x by 2", "kill B"
    settings = {**STEADY, "latency": 1000, "flush": 0, "failover": "manual", "reads": "round-robin"}
    sample = samples(played(*lines, "wait 4s", **settings))[-1]
    assert sample["read"]["answered"] < 20
    assert sample["stale_percent"] == 50


def test_the_shards_rates_cover_the_samples_window() -> None:
    run = played("wait 0.17s", "load writes 40/s", shards=3, keys=300, arrivals="poisson", outstanding=0)
    for _ in range(8):
        run.advance(run.now_us + 620_000)
        rates = [each["rate"] for each in run.state["shards"]]
        assert round(sum(rates), 1) == samples(run)[-1]["write"]["started"]


@pytest.mark.parametrize(
    ("lines", "flows"),
    [
        (["load writes 4/s", "load reads 5/s"], ["read"]),
        (["load writes 4/s", "set capacity 10/s"], ["write"]),
        (["load writes 9/s", "load stop"], []),
    ],
)
def test_traffic_is_a_flow_if_it_is_fast_or_the_nodes_have_a_capacity(lines, flows) -> None:
    assert played(*lines).state["clients"]["1"]["flows"] == flows


@pytest.mark.parametrize(("hot", "rates"), [("", [10, 10]), (" hot x 60%", [16, 4])])
def test_by_shard_gives_each_shard_its_exact_share(hot, rates) -> None:
    run = played(f"load writes 20/s{hot}", "wait 4s", shards=2, keys=7, **STEADY, **{"key-order": "by-shard"})
    assert [each["rate"] for each in run.state["shards"]] == rates


@pytest.mark.parametrize("capacity", [20, 50])
def test_the_total_is_the_meters_figure_although_requests_arrive_at_random(capacity) -> None:
    settings = STEADY | {"arrivals": "poisson", "capacity": capacity, "queue": 8}
    run = played("load writes 30/s", "wait 7s", **settings)
    for _ in range(20):
        run.advance(run.now_us + 500_000)
        demand = run.state["traffic"]["demand"]
        figure = demand["meters"]["write"]["says"][-1].removeprefix("All ").split()[0]
        assert figure == "Writes" or float(figure) == pytest.approx(demand["served"], abs=0.5)


def test_each_leader_has_its_own_pile() -> None:
    layout = {"nodes": 4, "shards": 2, "replication-factor": 2, "placement": "even", "key-order": "by-shard"}
    lines = "load writes 8/s", "wait 3s", "kill B", "wait 1s", "kill D", "wait 2s"
    traffic = played(*lines, replication="sync", failover="manual", **layout, **STEADY).state["traffic"]
    assert traffic["demand"]["guide"]["says"].startswith("No write to shard 0 can")
    piles = traffic["unconfirmed"]
    assert {node: pile["waits_for"]["nodes"] for node, pile in piles.items()} == {"A": ["B"], "C": ["D"]}
    assert [pile["count"] for pile in piles.values()] == pytest.approx([12, 8], abs=2)


def test_the_meter_is_red_before_the_rates_settle_if_most_requests_hang() -> None:
    demand = played("load reads 40/s", "wait 3s", capacity=10, **STEADY).state["traffic"]["demand"]
    assert (demand["served"], demand["short"], demand["meters"]["read"]["is_short"]) == (None, [], True)


def test_the_meter_counts_against_the_rate_that_clients_hold_back() -> None:
    settings = {**STEADY, "outstanding": 1, "client-latency": 90_000}
    meter = played("load reads 20/s", "wait 7s", **settings).state["traffic"]["demand"]["meters"]["read"]
    assert (meter["says"][-1], meter["is_short"]) == ("5 of 20 reads/s", True)


def test_a_meter_agrees_that_all_get_through() -> None:
    """With random arrivals, a window hardly ever has as many answers as requests."""
    run, seen = played("set client-latency 200ms", "load writes 30/s", "wait 8s", outstanding=0), set()
    for _ in range(20):
        run.advance(run.now_us + SAMPLE_US)
        demand, rates = run.state["traffic"]["demand"], samples(run)[-1]["write"]
        sent, meter = int(rates["started"] + 0.5), demand["meters"]["write"]
        assert (demand["says"], meter["share"]) == ("All the writes get through.", 1)
        seen.add(meter["says"][0].replace(str(sent), "N"))
    assert seen - {"N of N writes a second get an OK"} == {"All N writes a second get an OK"}
