"""Test how a write's history is explained: its copies, its OK, and how it was committed or lost."""

from __future__ import annotations

from typing import Any

import pytest

from server.runs.run.run import Run
from server.runs.run.run_files import load_scenario
from server.simulator.cluster.commands import CommandRefused
from tests.support.serving import ROOT


def told(chain: list[dict[str, Any]]) -> str:
    """Return the chain as text, one event per line."""
    return "\n".join(f"{link['name']}: {link['plain']}" for link in chain)


def in_order(text: str, *pieces: str) -> bool:
    """Return whether the text contains all the pieces in the given order."""
    at = 0
    for piece in pieces:
        at = text.find(piece, at)
        if at < 0:
            return False
        at += len(piece)
    return True


@pytest.fixture(scope="module")
def lossy() -> Run:
    """Return a run in which A acknowledges x=3 and dies before any copy arrives, and C becomes the leader."""
    run = Run(scenario=load_scenario(ROOT / "lessons/scenes/03-async-loss.yaml"))
    run.play_script()
    return run


def test_a_loss_begins_with_the_write_and_not_with_the_election(lossy: Run) -> None:
    """The explanation of a lost write starts with the write itself and leads up to the election."""
    loss = next(step for step in lossy.take_steps() if step["text"] and "write is lost" in step["text"])
    chain = lossy.why(loss["sequence"])
    assert in_order(
        told(chain),
        "Client 1 asks A to write x=3",
        "A adds x=3 to its log",
        "write.acknowledged: A answers OK to x=3",
        "A said OK to x=3 without waiting for any other node.",
        "Client 1 gets its OK for x=3",
        "link.cut: The link between A and B",
        "The append x=3 from A to B doesn't arrive: the link is cut.",
        "The append x=3 from A to C doesn't arrive: the link is cut.",
        "node.killed: A is dead.",
        "No other node has x=3.",
        "election.started: C",
        "leader.started: C receives votes",
        "x=3 was acknowledged at 3.00 s by A, which died at 3.29 s",
    ), told(chain)
    assert "heartbeat" not in told(chain)
    assert [link["name"] for link in chain if link["asked"]] == ["leader.started"]
    assert [link["sequence"] for link in chain] == sorted(link["sequence"] for link in chain)
    assert lossy.why(None, 3) == chain


def test_copies_on_their_way_are_told_when_the_leader_dies() -> None:
    """The explanation of a lost write mentions the copies that were still in flight when the leader died."""
    run = Run(7)
    run.command("latency A B 5s")
    run.command("latency A C 5s")
    run.command("write x 1")
    run.advance(1_000_000)
    run.command("kill leader")
    run.advance(4_900_000)
    run.command("kill B")
    run.command("kill C")
    run.advance(6_000_000)
    run.command("restart B")
    run.command("restart C")
    run.advance(30_000_000)
    assert list(run.judges.lost) == [1]
    assert told(run.why(None, 1)).count("x=1 is still on the way to B and C.") == 1


def test_a_write_of_a_cut_off_leader_ends_with_its_discarding() -> None:
    """If an isolated leader loses a write, the explanation runs from the partition to the discarded entry."""
    run = Run(7)
    for line in ("partition A | B C", "write x 1"):
        run.command(line)
    run.advance(15_000_000)
    run.command("heal")
    run.advance(25_000_000)
    chain = run.why(None, 1)
    assert chain[0]["name"] == "network.partitioned"
    assert chain[-1]["plain"] == "A discards x=1: it isn't in the leader's log."
    assert [link["name"] for link in chain if link["asked"]] == ["leader.started"]


def test_a_write_that_survived_has_a_course_too(lossy: Run) -> None:
    """The explanation of a write that survived ends with its commit; an unknown operation is refused."""
    chain = lossy.why(None, 1)
    assert chain[0]["name"] == "operation.started"
    assert [link["name"] for link in chain].count("entry.received") == 2
    assert chain[-1]["name"] == "commit.advanced"
    assert chain[-1]["asked"]
    with pytest.raises(CommandRefused, match="no operation 99"):
        lossy.why(None, 99)


def answer_after(script: str, **settings: Any) -> tuple[Run, str | None]:
    """Play commands, where a number waits that many milliseconds. Return the answer about the first write."""
    run = Run(1, {"failover": "manual", **settings})
    for line in script.split(", "):
        run.advance(run.now_us + int(line) * 1000) if line.isdigit() else run.command(line)
    return run, next((link["answer"] for link in run.why(None, 1) if "answer" in link), None)


@pytest.mark.parametrize(
    ("replication", "script", "cause"),
    [
        ("async", "kill A, write x 1 to A", "the request went to A, which was dead"),
        ("async", "write x 1, 100, kill A", "the request went to A, which was dead"),
        ("async", "pause A, write x 1 to A", "the request went to A, which was frozen"),
        ("async", "write x 1, 100, pause A", "the request went to A, which was frozen"),
        ("async", "drop next message client 1 -> A, write x 1", "the request was lost on its way to A"),
        ("async", "drop next message A -> client 1, write x 1", "the reply from A was lost on its way back"),
        ("sync", "write x 1, 600, kill A", "A died before it could answer"),
        ("sync", "cut A C, write x 1", "A was waiting for C (cut off)"),
        ("sync", "pause C, write x 1", "A was waiting for C (paused)"),
    ],
)
def test_a_timeout_is_answered_with_its_cause(replication: str, script: str, cause: str) -> None:
    run, answer = answer_after(f"{script}, 60000", replication=replication)
    assert answer == f"x=1 got no answer, because {cause}."
    ended = next(step for step in run.take_steps() if step["name"] == "operation.ended")
    assert run.why(ended["sequence"]) == run.why(None, 1)


def test_an_ok_and_a_loss_have_an_answer() -> None:
    assert answer_after("write x 1, 5000", replication="sync")[1] == (
        "A said OK to x=1 once B and C had confirmed it."
    )
    assert answer_after("write x 1, 5000", replication="async")[1] == (
        "A said OK to x=1 without waiting for any other node."
    )
    lost = "cut A B, write x 1, 2000, kill A, promote B, 5000"
    assert answer_after(lost, replication="async")[1] == (
        "A said OK to x=1 before any follower had it. Then A died, and B took over without it."
    )
    assert answer_after("cas x 5 1, 5000")[1] is None
