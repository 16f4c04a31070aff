"""A tied vote is called a tie, and no other vote is."""

from __future__ import annotations

import pytest

from tests.support.statements import falsehoods
from tests.support.walks import BASIC_RAFT, played, said, watch

TIE = "kill A; timeout B; timeout C"


def test_every_voice_calls_it_a_tie() -> None:
    run = played("textbook", TIE, **BASIC_RAFT)
    statements = {each.text: each.source for each in watch(run, 12_000_000) if "tie" in each.text}
    assert statements.pop("It's a tie: B and C have 1 vote each, and a winner needs 2.") == "standing caption"
    summary = "C has timed out. There's no leader yet: it's a tie between B and C."
    assert statements.pop(summary) == "summary"
    assert {(text.split(": ")[1], source) for text, source in statements.items()} == {
        ("the vote was a tie between B and C.", "narration")
    }


def test_a_tie_on_one_side_of_a_split() -> None:
    told = said("textbook", "partition A; 0.5; timeout B; timeout C; 1.5", **BASIC_RAFT)
    assert "It's a tie: B and C have 1 vote each, and a winner needs 2." in told
    assert told[-1].endswith("A still leads. The vote to replace it is a tie between B and C.")


def test_a_tie_with_other_voters() -> None:
    script = "kill A; latency B E 900ms; latency C D 900ms; 1; timeout B; timeout C"
    run = played("textbook", script, nodes=5, **BASIC_RAFT)
    told = [each for each in watch(run, 1_500_000) if "tie" in each.text and not falsehoods(run, each)]
    assert "It's a tie: B and C have 2 votes each, and a winner needs 3." in [each.text for each in told]


@pytest.mark.parametrize(
    ("script", "nodes"),
    [
        ("timeout B; timeout C", 3),  # A has yet to vote, and decides.
        ("kill A; kill D; kill E; timeout B; timeout C", 5),  # Nobody could have won.
        ("partition A,B; timeout B; timeout C", 4),  # Each asks only its own side.
    ],
)
def test_level_counts_alone_are_no_tie(script: str, nodes: int) -> None:
    run = played("textbook", script, nodes=nodes, **BASIC_RAFT)
    assert not [each for each in watch(run, 2_000_000) if "a tie" in each.text]
