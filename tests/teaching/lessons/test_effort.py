"""`lessons check` refuses a file that would run for hours, after little work."""

from __future__ import annotations

import io
from pathlib import Path

import pytest

from server.runs.run.run import Run
from server.teaching.lectures.check import check_lecture
from server.teaching.lectures.slides import recorder
from server.teaching.lessons.cases.loader import load_case
from server.teaching.lessons.check import command, effort
from server.teaching.lessons.check.cases import check_case
from server.teaching.lessons.check.player import Player
from tests.support.cases import write_case
from tests.support.small_lesson import SMALL, library

HOURS = '"load writes 5000/s", "wait 20h", '
STALLED = '"set outstanding 1", "set operation-timeout 600s", "kill A, B, C", "load writes 5000/s", '
"""The client skips nearly all of this load, so there are many steps and hardly any events."""
NEVER = '"wait until lost == 9 within 20h", '


@pytest.fixture
def steps(monkeypatch: pytest.MonkeyPatch) -> None:
    """Fail a test whose runs take many steps, instead of letting it hang."""
    step, left = Run.step_cluster, iter(range(30_000))

    def counted(run: Run) -> None:
        assert next(left, None) is not None, "The check runs on."
        step(run)

    monkeypatch.setattr(Run, "step_cluster", counted)


def checked(folder: Path, text: str) -> str:
    """Return what the check prints about a lesson that it has to refuse."""
    found, out = library(folder, text), io.StringIO()
    assert command._check_lesson(found, found.lessons["small"], out)[1] > 0
    return out.getvalue()


@pytest.mark.parametrize(
    ("before", "step"),
    [("solution: [ ", "look"), ("misfire: [ ", "look"), ("show: [ ", "bet"), ("```run\ndo: [ ", "bet")],
)
def test_a_long_wait_under_load_is_refused_when_it_begins(
    steps: None, tmp_path: Path, before: str, step: str
) -> None:
    told = checked(tmp_path, SMALL.replace(before, before + HOURS, 1))
    assert f"{step}: a run would have more than 500,000 events. Lower the load" in told


def test_so_is_one_in_a_scene(steps: None, tmp_path: Path) -> None:
    library(tmp_path)
    (tmp_path / "scenes/long.yaml").write_text(f"script: [{HOURS}]")
    assert "look: a run would have more" in checked(tmp_path, SMALL.replace("scene: plain", "scene: long"))


@pytest.mark.parametrize("lines", ['"wait 20h", ', '"load writes 50/s", ' + NEVER, STALLED + NEVER])
def test_a_run_whose_length_is_not_known_ends_at_the_limit(
    steps: None, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, lines: str
) -> None:
    monkeypatch.setattr(effort, "RUN_EVENTS_MAX", 3_000)
    told = checked(tmp_path, SMALL.replace("show: [ ", f"show: [ {lines}", 1))
    assert "bet: a run would have more than 3,000 events." in told


def test_many_runs_have_a_limit_together(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(effort, "SEED_EVENTS_MAX", 1_000)
    assert "more than 1,000 events on one seed." in checked(tmp_path, SMALL)


def test_a_short_burst_before_a_wait_is_not_too_long(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(effort, "RUN_EVENTS_MAX", 5_000)
    burst = '"load reads 5000/s for 30ms", "wait 3s", '
    found = library(tmp_path, SMALL.replace("show: [ ", f"show: [ {burst}", 1))
    player = Player(found, found.lessons["small"])
    player.play()
    assert player.findings == []


@pytest.mark.parametrize("lines", [HOURS, STALLED + NEVER])
def test_a_lecture_with_an_endless_scenario_is_refused(
    steps: None, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, lines: str
) -> None:
    monkeypatch.setattr(recorder, "EVENTS_MAX", 2_000)
    monkeypatch.setattr(recorder, "RUN_STEPS_MAX", 5_000)
    path, out = tmp_path / "long.yaml", io.StringIO()
    path.write_text(f"order:\n  - scenario_file: |\n      script: [{lines}]\n")
    assert check_lecture(library(tmp_path), path, out, False)[1] == 1
    assert "too many for slides" in out.getvalue()


@pytest.mark.parametrize("before", ["do: [", "- do: ["])
def test_a_case_is_refused_at_its_first_design(steps: None, tmp_path: Path, before: str) -> None:
    case, out = load_case(write_case(tmp_path, before, before + HOURS)), io.StringIO()
    assert check_case(library(tmp_path), case, out, is_strict=False)[1] == 1
    assert "in 2 runs" in out.getvalue()
    assert "the run has more than 200,000 events." in out.getvalue()
