"""Tests of runs that play the events of real servers, and of their twins. None of them needs a server."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from server import paths
from server.runs.run.run import END_US, Run
from server.runs.run.run_files import read_recording
from server.runs.run.scenario_reader import read_scenario
from server.runs.run.start import Start
from server.runs.run.twin import Twin
from server.runs.sharing.exports import KINDS, export
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.catalogue import Catalogue, ours
from server.teaching.rooms.checkpoints import RunCopy
from server.teaching.rooms.first_runs import RECORDING
from tests.support import small_lesson

TEXT = (paths.folder("lessons") / "recordings" / f"{RECORDING}.jsonl").read_text("utf-8")


def both(text: str = TEXT) -> tuple[Run, Twin]:
    """Return a recording and its twin, played to the end."""
    scenario = read_recording(text, "real.jsonl")
    run, twin = Run(scenario=scenario), Twin(scenario, scenario.tape)
    run.advance(scenario.tape.now_us)
    twin.advance(END_US)
    return run, twin


def exported(run: Run, name: str) -> str:
    return "".join(export(run, name)[1])


def test_judges_expressions_and_why_work_on_a_recording() -> None:
    run, _ = both()
    assert run.evaluate("lost == 1 and leader == B and log(A) == log(B) and store(C).x == 3")
    story = {link["name"]: link["plain"] for link in run.why(None, 2)}
    assert "the link is cut" in story["message.dropped"]
    assert "(Inferred.)" in story["write.acknowledged"]
    assert "(Inferred.)" not in story["entry.appended"]


def test_beliefs_stand_beside_the_truth() -> None:
    run, seen = ours().start_run(Start(scenario=RECORDING)), set()
    while run.step():
        seen |= {(each["says"], each["truth"]) for each in run.state["real"]["beliefs"].values()}
    assert ("B: “I'm a standby. I'm streaming from A.”", "A is dead.") in seen
    assert ("A: “I'm the primary. I'm streaming to nobody.”", "B is the newest primary.") in seen
    assert [each["truth"] for each in run.state["real"]["beliefs"].values()] == ["", "", ""]


def test_a_recording_is_exported_like_any_run_and_as_itself() -> None:
    run, _ = both()
    files = {name: exported(run, name) for name in KINDS}
    assert json.loads(files["trace.json"])["run"]["nodes"]["A"]["discarded"][0]["value"] == "2"
    assert "rewind A" in files["scenario.yaml"]
    again, _ = both(exported(run, "recording.jsonl"))
    assert again.take_steps() == run.take_steps()


def test_neither_a_recording_nor_its_twin_takes_commands() -> None:
    for run in both():
        with pytest.raises(CommandRefused, match="real servers"):
            run.command("write x 9")


@pytest.mark.parametrize("name", [RECORDING, f"{RECORDING}-twin"])
def test_a_checkpoint_goes_on_with_the_same_tape(name: str) -> None:
    run = ours().start_run(Start(scenario=name))
    run.advance(2_000_000)
    copy = RunCopy(run).restore()
    for each in (run, copy):
        each.advance(END_US)
    assert copy.state == run.state
    assert copy.awaits_delivery


def test_a_lesson_can_have_a_recording_as_its_scene(tmp_path: Path) -> None:
    (tmp_path / "recordings").mkdir()
    (tmp_path / "recordings/plain.jsonl").write_text(TEXT, "utf-8")
    play = Catalogue(small_lesson.library(tmp_path)).start_run(Start(lesson="small"))
    play.advance(60_000_000)
    assert play.evaluate("lost == 1")


@pytest.mark.parametrize(
    ("old", "new", "says"),
    [
        ('"version":1', '"version":2', "line 1: this isn't a recording"),
        ("node.added", "node.hatched", "line 2: this isn't an event"),
        ('{"at_us"', "{at_us", "line 2: this isn't a line"),
        ('"node":"A"', '"node":"D"', "don't fit together"),
    ],
)
def test_a_broken_recording_is_refused(old: str, new: str, says: str) -> None:
    with pytest.raises(CommandRefused, match=says):
        read_recording(TEXT.replace(old, new, 1), "real.jsonl")


def failures(twin: Twin) -> list[str]:
    """Return the expectations of a twin's case that the simulator doesn't meet."""
    run = Run(scenario=read_scenario(exported(twin, "case.yaml"), "case.yaml"))
    run.play_script()
    return [each.text for each in run.script.expectations if not each.held]


def test_the_simulator_agrees_with_the_recording_at_every_moment() -> None:
    run, twin = both()
    assert twin.now_us == run.now_us
    assert twin.evaluate("lost == 1 and leader == B")
    assert "differences" not in twin.state
    assert failures(twin) == []


def test_a_difference_is_listed_and_becomes_a_case_that_fails() -> None:
    """This twin doesn't hear of the cut, so it keeps the write that the real servers lost."""
    _, twin = both(TEXT.replace("cut A followers", "heal"))
    assert [each[:4] for each in twin.differences] == [("read x from leader", "1", "2", "1")]
    assert twin.state["differences"][0]["simulated"] == "2"
    assert failures(twin) == ['op(3).value == "1"']
