"""The narrator's summary: what the person last did, and what has come of it."""

from __future__ import annotations

import pickle

import pytest

from server.observers.captions.cues import cue_at
from server.runs.run.run import Run
from tests.support.calm_start import EACH_SYSTEM, Settings, calm

SECOND = 1_000_000


def says(run: Run) -> str:
    summary = run.state["summary"]
    return str(summary.get("named", summary["text"]))


def do(run: Run, *lines: str | float) -> str:
    """Give commands, let a number of seconds pass in between, and return the summary."""
    for line in lines:
        if isinstance(line, str):
            run.command(line)
        else:
            run.advance(run.now_us + round(line * SECOND))
    return says(run)


@pytest.mark.parametrize("settings", EACH_SYSTEM, ids=str)
def test_a_calm_start_says_where_x_is(settings: Settings) -> None:
    assert says(calm(settings)).startswith("x=1 is on all three ")


@pytest.mark.parametrize(
    ("settings", "lines", "summary"),
    [
        ({"nodes": 2}, [], "x=1 is on both nodes."),
        ({}, ["write x 2"], "You ask A to write x=2."),
        ({}, ["kill C", "write x 2", 3], "You have your OK. x=2 is on A and B, but not on C."),
        ({}, ["delete x", 3], "The delete of x is on all three nodes."),
        (
            {"replication": "sync"},
            ["kill C", "write x 2", 1],
            "A has x=2, but C can't answer, so the OK has to wait.",
        ),
        ({}, ["kill A", "write x 2"], "You ask A to write x=2, but A is dead."),
        ({}, ["read x from B", 3], "You get x=1 from B."),
        ({}, ["cut A C", "write x 2", 1, "read x from C", 1], "You get x=1 from C. That's out of date."),
        ({}, ["kill followers"], "B and C are dead. A is the leader."),
        ({"nodes": 5}, ["pause B", 1, "pause C"], "C is frozen. A is the leader."),
        ({}, ["kill A"], "A is dead. There's no leader until one is elected."),
        (
            {"failover": "manual"},
            ["kill A", 30],
            "A is dead. There's no leader until you promote a follower.",
        ),
        (
            {"system": "postgresql", "patroni": "on", "pause": "true"},
            ["kill A", 60],
            "A is dead. The agents (Patroni) are paused, so there's no primary until you promote a standby.",
        ),
        ({"failover": "manual"}, ["kill A", "promote C", 3], "C is the new leader, and it has x=1."),
        ({"failover": "manual"}, ["promote C", 0.01], "C is the new leader, but A still thinks it leads."),
        (
            {},
            ["partition C", "kill A", 30],
            "A is dead. There's no leader, and no node can reach the 2 votes it takes to elect one.",
        ),
        ({}, ["partition C"], "The network is split. A still leads, but it's cut off from C."),
        ({}, ["partition C", "heal"], "The network is repaired. A is the leader."),
        ({}, ["cut A B", "cut A C"], "2 links are cut. A still leads, but it's cut off from B and C."),
        ({}, ["cut client 1 A"], "The link between you and A is cut. A is the leader."),
        ({"system": "postgresql"}, ["kill A", "restart A", 5], "A is back. A is the primary."),
        ({"shards": 3}, ["kill B"], "B is dead. Shard 1 has no leader."),
    ],
)
def test_the_summary_follows_the_last_command(
    settings: Settings, lines: list[str | float], summary: str
) -> None:
    assert do(calm(settings), *lines) == summary


@pytest.mark.parametrize("settings", [{}, {"system": "kafka", "acks": "1"}], ids=str)
def test_it_never_denies_a_leader_that_the_caption_has_named(settings: Settings) -> None:
    run = calm(settings)
    do(run, "partition A", "write x 2", 1.5, "kill A")
    while run.state["leaders"] == [None]:
        assert "no leader" in says(run) or "got an OK" in says(run)
        run.step()
    [leader] = run.state["leaders"]
    caption = cue_at(run.moment, run.now_us)
    assert caption is not None
    assert leader in caption["text"]
    assert do(run, 30) == f"{leader} is the new leader. x=2 got an OK, but {leader} doesn't have it."
    assert any("x=2" in link["plain"] for link in run.why(run.state["summary"]["sequence"]))
    assert "x=2" in do(run, "heal", "restart A", 30)


@pytest.mark.parametrize("settings", EACH_SYSTEM, ids=str)
def test_a_switchover_isnt_told_as_an_outage(settings: Settings) -> None:
    run = calm(settings)
    run.command("sentinel failover" if "switchover" in run.system.impossible else "switchover B")
    while run.now_us < 10 * SECOND and run.step():
        assert "There's no" not in says(run)
    assert says(run).startswith("B ")


def test_a_later_loss_also_gives_the_total() -> None:
    run = calm({"failover": "manual"})
    do(
        run,
        "partition A",
        "write x 2",
        2,
        "kill A",
        "promote B",
        "partition B",
        "write x 3 to B",
        2,
        "kill B",
    )
    assert do(run, "promote C", 2).endswith("x=3 got an OK, but C doesn't have it. That makes 2 writes lost.")


def test_a_checkpoint_keeps_it() -> None:
    run = calm()
    do(run, "cut client 1 A")
    assert do(pickle.loads(pickle.dumps(run)), 5) == says(run)


def test_background_traffic_leaves_it_alone() -> None:
    run = calm()
    do(run, "load writes 20/s on y by 2", "load reads 20/s on y by 2", 2)
    assert run.state["summary"]["is_aside"]
    do(run, "write x 2", 3)
    before = run.state["summary"]
    assert do(run, 30) == "x=2 is on all three nodes."
    assert run.state["summary"] is before


def test_any_other_command_is_told_as_the_narration_tells_it() -> None:
    run = calm()
    run.take_steps()
    summary = do(run, "set replication sync")
    assert [step["text"] for step in run.take_steps() if step["text"]] == [summary]
