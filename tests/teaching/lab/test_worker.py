"""The data that the lab's page gets: a check's progress and story, and a cluster to play with."""

from __future__ import annotations

import json
from itertools import pairwise
from typing import Any

import pytest

from server.teaching.lab import worker
from server.teaching.lab.stages import STAGES
from tests.support.lab_solutions import WRONG
from tests.support.tiers import cases


def lines_of(source: str, stage: int) -> list[dict[str, Any]]:
    return list(map(json.loads, worker.checking(source, stage)))


def test_a_pass_counts_its_runs_and_compares_its_cost() -> None:
    *progress, verdict = lines_of(STAGES[1].solution, 2)
    assert [each["stage"] for each in progress if each["done"] == each["total"]] == [2, 1]
    assert verdict["says"] == f"We tried {len(progress)} runs, and none of them broke it."
    # Two messages out and two back; 10 ms to the leader, 30 to a follower, and back again.
    assert verdict["cost"]["yours"] == verdict["cost"]["ours"] == {"messages_per_write": 4, "ok_ms": 80}


def test_a_story_ties_the_picture_to_the_code() -> None:
    source = WRONG["appending whatever comes"].source.replace(
        "self.ok(request)", "self.ok(request); print('hi', 2)"
    )
    verdict, code = lines_of(source, 1)[-1], ["", *source.splitlines()]
    story = verdict["story"]
    assert [step["text"] for step in story["steps"] if step["text"]][:5] == [
        "Ann asks A to write x=1.",
        "A appends x=1 as entry 1.",
        "A says OK for x=1, which only A has.",
        "The message “append” with x=1 from A to B will take 150 ms longer.",
        "Ann gets the OK for x=1 after 20 ms.",
    ]
    assert (story["steps"][-1]["text"], story["steps"][-1]["tone"]) == (verdict["says"], "bad")
    write = next(call for call in story["calls"] if call["handler"] == "on_write")
    assert write["changes"] == [{"name": "self.log", "before": "[]", "after": "[x=1@1]"}]
    assert (write["prints"], write["arguments"]) == (["hi 2"], "<write x=1>")
    assert "def on_write" in code[write["line"]]
    for sent in story["messages"].values():
        assert ("self.ok(" if sent["kind"] == "ok" else "self.send(") in code[sent["line"]]
    assert len(story["entries"]) == 6
    for entry in story["entries"]:
        assert ("append(Entry(" if entry["node"] == "A" else "append(entry)") in code[entry["line"]]


@pytest.mark.parametrize("stage", STAGES, ids=[stage.id for stage in STAGES])
def test_the_story_that_opens_a_stage_is_a_short_clip(stage: Any) -> None:
    story = lines_of(stage.starter, stage.number)[-1]["story"]
    for early, late in pairwise(story["beats"]):
        assert early["at_us"] <= late["at_us"]
        assert early["position_ms"] < late["position_ms"]
    assert story["beats"][-1]["at_us"] == story["now_us"] == story["steps"][-1]["at_us"]
    assert story["beats"][-1]["position_ms"] < 45_000
    assert [step["sequence"] for step in story["steps"]] == list(range(len(story["steps"])))
    assert not any(
        "term " in (step["text"] or "") or "lient" in (step["text"] or "") for step in story["steps"]
    )


def told(*frames: str) -> list[str]:
    return [step["text"] for frame in frames for step in json.loads(frame)["steps"] if step["text"]]


def test_a_person_plays_with_their_cluster() -> None:
    assert json.loads(worker.play(STAGES[5].solution))["story"]
    frames = [worker.command("write x 1"), worker.advance(500_000), worker.command("kill leader")]
    frames += [worker.advance(2_000_000), worker.command("read x by 2"), worker.advance(3_000_000)]
    assert "B becomes the leader of epoch 2." in told(*frames)
    assert [call["returned"] for call in json.loads(frames[3])["calls"] if call["returned"]][-1] == "'B'"
    assert told(*frames)[-1].startswith("Ben reads x = 1 from B")
    assert "doesn't work in the lab" in json.loads(worker.command("promote C"))["refusal"]


COMMANDS = (
    "load writes 20/s", "load reads 20/s by 2", "pause A", "resume A", "latency all 50ms", "loss all 20%",
    "drop next append B -> C", "partition B | A C", "heal", "kill followers", "restart A", "wipe B",
    "restart B", "restart C", "write x 1 as sync", "set protocol votes", "add D", "cas x 1 2", "load stop",
)  # fmt: skip


def test_every_command_is_carried_out_or_refused() -> None:
    worker.play(STAGES[5].solution)
    for number, line in enumerate(COMMANDS, 1):
        answer = json.loads(worker.command(line))
        assert answer["steps"] or answer["refusal"]
        assert json.loads(worker.advance(number * 400_000))["problem"] is None


def test_an_exception_crashes_its_node_and_the_run_goes_on() -> None:
    worker.play(STAGES[5].solution + "    def on_read(self, request): 1 / 0")
    worker.command("read x")
    frame, line = worker.advance(2_000_000), len(STAGES[5].solution.splitlines()) + 1
    assert json.loads(frame)["problem"] == {
        "says": "on_read raised ZeroDivisionError: division by zero.",
        "line": line,
        "node": "A",
        "locals": [{"function": "on_read", "line": line, "values": {"request": "<read x>"}}],
    }
    assert "B becomes the leader of epoch 2." in told(frame)
    opening = json.loads(worker.play("class"))
    assert (opening["story"], opening["problem"]["line"]) == (None, 1)


@pytest.mark.parametrize("mistake", cases(WRONG, by_day=["OK at once", "never sending again"]))
def test_a_live_run_starts_where_the_failure_ends(mistake: str) -> None:
    wrong = WRONG[mistake]
    story = lines_of(wrong.source, wrong.stage)[-1]["story"]
    opening = json.loads(worker.play(wrong.source, from_failure=True))
    assert opening["story"]["steps"] == story["steps"][:-1], "It lacks only the verdict."
    assert opening["story"]["now_us"] == story["now_us"]
    value = opening["unused_value"]
    assert not any(f"x={value}" in text for text in told(json.dumps(story)))
    frames = map(worker.command, ("kill A", "kill B", "kill C", f"write x {value}"))
    later = told(*frames, worker.advance(story["now_us"] + 1_100_000))
    assert any("gives up" in text for text in later), later


def test_mended_code_goes_through_the_moves_of_the_failure() -> None:
    lines_of(WRONG["never sending again"].source, 3)
    story = json.loads(worker.play(STAGES[2].solution, from_failure=True))["story"]
    assert "B appends x=1 as entry 1." in told(json.dumps(story))
