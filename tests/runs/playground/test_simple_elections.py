"""A new textbook playground shows the simple election: one candidate, one count, and no disruption."""

from __future__ import annotations

import re
from itertools import groupby

import pytest

from server.runs.playground.play import PlaygroundRun, RecipeRun
from server.runs.run.start import CALM, Start
from server.runs.why.explanation import WhyQuestion, explain
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.first_runs import new_playground
from server.work import finish
from tests.support import tiers
from tests.support.walks import BASIC_RAFT, new_run, played, said

SEEDS = tiers.cases(range(1, 41), by_day=range(1, 7))


def fail_over(run: PlaygroundRun) -> tuple[float, list[tuple[str, str, int]]]:
    """Kill the leader. Return the seconds until the next leads, and each speaker's roles and counts."""
    began_us, shown = run.now_us, []
    run.command("kill leader")
    while run.state["leaders"][0] is None:
        run.advance(run.next_at_us())
        replicas = {name: node["replicas"][0] for name, node in run.state["nodes"].items()}
        shown += [
            (name, each["role"], len(each["votes"]))
            for name, each in replicas.items()
            if each["lane"] is not None
        ]
    return (run.now_us - began_us) / 1e6, [each for each, _ in groupby(shown)]


@pytest.mark.parametrize("nodes", [3, 5, 9])
@pytest.mark.parametrize("seed", SEEDS)
def test_two_failovers_are_quick_and_have_one_candidate_each(seed: int, nodes: int) -> None:
    run = played("textbook", str(seed / 40), seed, nodes=nodes)
    for term, winner in ((2, "B"), (3, "C")):
        seconds, shown = fail_over(run)
        counts = [(winner, "candidate", count) for count in range(1, nodes // 2 + 1)]
        assert shown == [*counts, (winner, "leader", nodes // 2 + 1)]
        assert seconds < 4.7
        assert run.state["led_terms"] == [term]
        if nodes == 3 and term == 2:
            run.command("restart A")
        run.advance(run.now_us + 6_000_000)


@pytest.mark.parametrize(("nodes", "side"), [(3, "A"), (3, "C"), (5, "A,B")])
@pytest.mark.parametrize("seed", SEEDS)
def test_healing_keeps_the_leader(seed: int, nodes: int, side: str) -> None:
    run = played("textbook", f"partition {side}; {25 + seed / 10}", seed, nodes=nodes)
    before = list(run.state["leaders"]), list(run.state["led_terms"])
    run.command("heal")
    run.advance(run.now_us + 10_000_000)
    assert (run.state["leaders"], run.state["led_terms"]) == before
    roles = sorted(node["replicas"][0]["role"] for node in run.state["nodes"].values())
    assert roles == ["follower"] * (nodes - 1) + ["leader"]


@pytest.mark.parametrize("seed", range(1, 5))
def test_the_head_start_grows_with_the_latency(seed: int) -> None:
    run = new_run("textbook", seed, latency="800ms")
    assert {name for name, *_ in fail_over(run)[1]} == {"B"}


def test_the_captions_tell_one_election() -> None:
    assert said("textbook", "kill A; 6")[2:] == [
        "B hears no leader, so it asks the others for their votes.",
        "C votes for B.",
        "B has 2 of 3 votes, a majority. It's the new leader.",
        "B is the new leader, and it has x=1.",
    ]


def test_a_pre_vote_is_told_as_such_where_timeouts_are_random() -> None:
    told = said("textbook", "kill A; 8", **BASIC_RAFT | {"pre-vote": "on"})
    assert any(each.endswith("It asks if it could win an election.") for each in told)


def test_a_cut_off_node_gets_one_caption_for_each_split() -> None:
    told = said("textbook", "partition C; 30; heal; 5; partition C; 30")
    assert sum("asks the others" in each for each in told) == 2
    assert not re.search(r"\b(term|entry|pre-vote)\b", " ".join(told))


def test_the_first_in_line_loses_with_a_shorter_log() -> None:
    told = said("textbook", "cut A B; write x 2; 0.5; kill A; 8", **{"send-delay": "0s"})
    assert told[-1] == "C is the new leader, and it has x=2."
    assert "C says no, because the leader hasn't been silent for long enough." in told
    told = said("textbook", "kill B; write x 2; 2; kill A; 10; restart B; timeout B; 1")
    assert "C says no, because B's log is behind." in told


def test_why_knows_the_candidate_that_the_picture_shows() -> None:
    run = played("textbook", "kill A")
    while run.state["nodes"]["B"]["replicas"][0]["role"] != "candidate":
        run.advance(run.next_at_us())
    assert "B has asked for votes" in str(finish(explain(run, WhyQuestion())))


@pytest.mark.parametrize(
    "start",
    [
        Start(scenario=CALM),
        new_playground(Start(scenario=CALM, settings={"system": "raft"})),
        new_playground(Start(scenario="home-tour")),
        new_playground(Start(scenario="try-split-vote-textbook")),
    ],
)
def test_other_runs_keep_random_timeouts(start: Start) -> None:
    assert ours().start_run(start).state["settings"]["staggered-timeouts"] is False


@pytest.mark.parametrize(
    ("recipe", "presses", "kind"),
    [("split-vote", ["kill A", "restart A"], "split_vote"), ("returning-node", ["heal"], "disrupted")],
)
@pytest.mark.parametrize("seed", SEEDS)
def test_the_hard_cases_need_no_luck(seed: int, recipe: str, presses: list[str], kind: str) -> None:
    run = ours().start_run(new_playground(Start(seed, scenario=f"try-{recipe}-textbook")))
    assert isinstance(run, RecipeRun)
    run.set_up()
    for line in presses:
        run.advance(run.now_us + seed * 370_000)
        assert run.state["recipe"]["press"] == line.split()[0]
        run.command(line)
        run.advance(run.now_us + 8_000_000)
    assert run.state["result"]["kind"] == kind
