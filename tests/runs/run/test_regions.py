"""Tests of regions in a whole run: latencies, faults, narration, state, and what's stored."""

from __future__ import annotations

import pytest

from server.observers.language import complete, parse, print_command
from server.observers.schema.cluster import ClusterState
from server.runs.run.run import Run
from server.runs.sharing.links import read_link, scenario_of, shared_run, write_link
from server.simulator.cluster import CommandRefused, Simulation, events
from server.simulator.systems import SYSTEMS
from tests.support.driving import happened
from tests.support.runs import play, played_out, sentences
from tests.support.wire_types import misfits

COASTS = ("place A, B, client 1 in West", "place C, client 2 in East", "latency region West region East 1s")


def coasts(**settings: str | int) -> Run:
    """Return A, B and client 1 in West, and C and client 2 a second away in East."""
    run = play(Run(seed=1, settings={"jitter": 0, "latency": 100_000, **settings}), *COASTS)
    run.take_steps()
    return run


def latencies_ms(run: Run, *links: str) -> list[int]:
    """Return the latencies of links such as `AC`, in the network and in the visible state."""
    network = run.simulation.network
    found = [network.latency_us(network.link(source, target)) for source, target in map(tuple, links)]
    assert found == [run.evaluate(f"link({source}, {target}).delay") for source, target in map(tuple, links)]
    return [each // 1000 for each in found]


def conditions(run: Run) -> list[tuple[str, bool]]:
    return [(region["state"], region["is_cut_off"]) for region in run.state["regions"]]


def test_a_link_has_its_own_latency_or_that_of_its_regions_or_the_settings() -> None:
    run = coasts()
    assert latencies_ms(run, "AB", "AC", "CB", "1A", "1C") == [100, 1000, 1000, 300, 1000]
    play(run, "latency A C 2s", "latency region east -> region west 500ms")
    assert latencies_ms(run, "AC", "BC", "CB") == [2000, 1000, 500]
    play(run, "heal", "latency all 50ms", "place B in East")
    assert latencies_ms(run, "AC", "AB", "BC") == [1000, 1000, 50]
    play(run, "remove region East", "place C in East")
    assert latencies_ms(run, "AC") == [50]
    play(run, "remove region East", "remove region West")
    assert "regions" not in run.state


def test_a_new_node_stands_with_the_leader_until_it_is_removed() -> None:
    run = play(coasts(failover="manual"), "switchover C", "until leader == C", "wait 5s", "add D")
    assert run.evaluate("region(D) == East and region(1) == West and running(east) == 2")
    assert latencies_ms(run, "AD", "CD") == [1000, 100]
    play(run, "until node(D).voter", "wait 5s", "remove D", "until count(nodes) == 3")
    assert run.state["regions"][1]["members"] == ["C", "2"]


def test_the_nearest_node_is_one_in_the_clients_region() -> None:
    run = coasts(reads="nearest")
    answered = {
        client: {play(run, f"read x by {client}", "wait 1s").evaluate("last_read.node") for _ in range(8)}
        for client in "12"
    }
    assert answered == {"1": {"A", "B"}, "2": {"C"}}


@pytest.mark.parametrize(("target", "lost"), [("region West", 1), ("A,B", 0)])
def test_only_a_dark_region_loses_what_was_on_its_way_out(target: str, lost: int) -> None:
    run = play(coasts(replication="quorum", failover="manual"), "write x 1", "until last_write.ok")
    play(run, f"kill {target}", "wait 2s", "promote C", "wait 1s")
    assert run.evaluate("lost") == lost


def test_why_blames_the_dark_region_and_not_a_link() -> None:
    run = play(coasts(replication="async", failover="manual"), "place B in East", "write x 1")
    play(run, "until last_write.ok", "kill region West", "wait 2s", "promote C", "wait 1s")
    told = " ".join(f"{link['plain']} {link['precise']}" for link in run.why(None, 1))
    assert "region went dark" in told
    assert " cut" not in told


@pytest.mark.parametrize(
    "settings",
    [*({"system": name} for name in SYSTEMS), {"protocol": "primary", "failover": "manual"}, {"shards": 3}],
    ids=lambda settings: str(next(iter(settings.values()))),
)
def test_a_region_goes_dark_in_one_instant_and_one_sentence(settings: dict[str, str | int]) -> None:
    if settings.get("system") == "redis":
        settings = {**settings, "appendonly": "yes"}  # Or x=1 is lost, and that gets a sentence of its own.
    run = play(Run(seed=1, settings=settings), *COASTS, "write x 1", "wait 0.5s")
    run.take_steps()
    (said,) = sentences(play(run, "kill region west"))
    for text in (said, run.state["moment"]["text"], run.state["summary"]["text"]):
        assert text.startswith("West goes dark: A and B are dead.")
    assert {each.at_us for each in happened(run.simulation, events.NodeKilled)} == {run.now_us}
    assert conditions(run) == [("dark", False), ("up", False)]
    assert misfits(run.state, ClusterState) == []
    assert sentences(play(run, "restart region West"))[0] == "West has power again: A and B are back."
    assert conditions(play(run, "pause region East")) == [("up", False), ("paused", False)]
    assert run.evaluate("running(West) == 2 and running(East) == 0")


def test_a_region_is_cut_off_with_its_clients_from_everybody_else() -> None:
    run = play(Run(seed=1, settings={"system": "kafka", "clients": 3}), *COASTS, "place controller in East")
    run.take_steps()
    assert sentences(play(run, "partition region West"))[0].startswith("West is cut off")
    assert run.state["groups"] == [["A", "B", "1"], ["C", "2", "3", "controller"]]
    assert conditions(run) == [("up", True), ("up", False)]
    assert conditions(play(run, "partition region East")) == [("up", False), ("up", True)]
    assert conditions(play(run, "heal")) == [("up", False), ("up", False)]


def test_the_links_between_two_regions_are_cut_together() -> None:
    run = play(coasts(), "cut region West region East")
    assert [each for each in sentences(run) if "is cut:" in each] == [
        "The link between West and East is cut: nothing gets through."
    ]
    assert run.evaluate("link(A, C).cut and link(C, 1).cut and link(A, B).up")
    assert conditions(run) == [("up", True), ("up", True)]


@pytest.mark.parametrize(
    ("line", "says"),
    [
        ("kill region North", "There is no region North here. Regions: West, East, Central."),
        ("latency region West region North 1s", "There is no region North here."),
        ("latency region West region west 1s", "Name two different regions."),
        ("kill region Central", "There's no node in Central."),
        ("partition region Central", "Central is empty."),
        ("add region west", "There's already a region West."),
        ("place A, D in North", "There is no node D here."),
        ("place A in Seventeen-letters", "The limit is 16."),
        ('place A in " "', "not only spaces"),
        ("place A West", "Expected 'in' here"),
        ("kill region West,East", "Name one region at a time."),
    ],
)
def test_a_refusal_says_why_and_changes_nothing(line: str, says: str) -> None:
    run = play(coasts(), "add region Central")
    count = run.event_count
    with pytest.raises(CommandRefused) as refusal:
        run.command(line)
    assert says in str(refusal.value)
    assert (run.event_count, run.simulation.network.regions.names) == (count, ["West", "East", "Central"])


def test_there_are_at_most_five_regions() -> None:
    run = play(coasts(), "add region 3", "add region 4", "place A in 5", "place B in 5")
    with pytest.raises(CommandRefused, match="at most 5 regions"):
        run.command("place A in 6")


@pytest.mark.parametrize(
    "name", ['"São Paulo"', "leader", '"a,b|c;d"', "region", "in", "A", "us_east-1", '"<b>&\\""']
)
def test_a_name_survives_links_checkpoints_and_a_systems_words(name: str) -> None:
    lines = (f"place A in {name}", "add region East", f"latency region {name} region East 9ms")
    lines += ("place C in East", "write x 1", f"partition region {name}", f"kill region {name}")
    assert all(parse(print_command(parse(line))) == parse(line) for line in lines)
    run = play(Run(seed=1, settings={"system": "postgresql"}), *lines, "wait 0.1s")
    assert any(name in each and "goes dark" in each for each in sentences(run))
    again = played_out(scenario_of(read_link(write_link(shared_run(run))), "Shared"))
    assert again.state["regions"] == run.state["regions"]
    network = Simulation.restored(run.simulation.snapshot()).network
    assert network.latency_us(network.link("A", "C")) == 9000


def test_completion_offers_the_runs_own_regions() -> None:
    assert "region" not in complete("kill ").words
    assert "region" in complete("kill ", regions=["West"]).words
    assert complete("kill region ", regions=["West", "Far East"]).words == ("West", '"Far East"')
