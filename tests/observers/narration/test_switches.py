"""The narration of runs with a safety switch off, which must still be true."""

from __future__ import annotations

import pytest

from server.observers.captions.cues import cue_at
from server.runs.run.run import Run
from server.runs.run.run_files import load_scenario
from tests.support.mechanism_examples import scripted
from tests.support.serving import ROOT

SCENES = ROOT / "lessons" / "scenes"


def told(name: str) -> str:
    """Return a scenario's whole narration as one text."""
    run = Run(scenario=load_scenario(SCENES / f"{name}.yaml"))
    run.play_script()
    return "\n".join(step["text"] for step in run.take_steps() if step["text"])


@pytest.mark.parametrize(
    ("name", "says"),
    [
        ("21-vote-check-off", "logs aren't compared, and C's is missing entries"),
        ("22-majority-off", "only 1 of 3, but it still becomes leader of term 2"),
        ("24-older-term-committed", "without 1 committed entry"),
    ],
)
def test_story_says_what_the_missing_rule_let_happen(name: str, says: str) -> None:
    """The narration says what went wrong because a safety rule was off."""
    assert says in told(name)


def test_no_story_claims_a_majority_that_was_not_there() -> None:
    assert "so it becomes leader" not in told("22-majority-off")


def test_switching_off_and_on_names_the_promise() -> None:
    """Turning a safety switch off or on names the guarantee it protects."""
    run = Run()
    run.take_steps()
    run.command("set fencing off")
    run.command("set fencing on")
    texts = [step["text"] for step in run.take_steps() if step["text"]]
    promise = "an old leader can't overwrite what a newer one has committed"
    assert texts == [
        f"The safety switch fencing is off. It's no longer guaranteed that {promise}.",
        f"The safety switch fencing is on: {promise}.",
    ]


def test_a_follower_without_fencing_is_said_to_obey_the_old_leader() -> None:
    """The new leader has the write that C drops, so neither sentence may say that it lacks it."""
    script = (
        "write x old; wait 3s; write x apple to A; wait until log(A).last == 2; pause A; "
        "wait until leaders == 2 within 60s; write x banana by 2 to leader; wait 3s; resume A; "
        "wait until log(B).last == 2 or log(C).last == 2 within 5s"
    )
    run = scripted("textbook", script, {"fencing": "off"})
    assert run.state["summary"]["text"].endswith("x=banana, because it obeys A, the old leader.")
    assert cue_at(run.moment, run.now_us)["text"].endswith("drops x=banana: it obeys A, the old leader.")


def test_pre_vote_and_lost_lease_are_told() -> None:
    """The narration explains a pre-vote, and a leader that steps down because its lease ran out."""
    run = Run(1, {"replication": "quorum", "pre-vote": True, "leader-reads": "lease"})
    run.command("partition A | B C")
    run.advance(20_000_000)
    texts = "\n".join(step["text"] for step in run.take_steps() if step["text"])
    assert "Before it stands for election, it asks who would vote for it in term 2" in texts
    assert "A steps down: its lease ran out before it heard from a majority." in texts
