"""`run` prints as it goes and keeps little, and comes to the same outcome as a run that keeps everything."""

from __future__ import annotations

import io
import json
import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from server.__main__ import main
from server.observers.guarantees import ledger
from server.runs.run import outcome, streamed_run
from server.runs.run.outcome import outcome_of, run_file
from server.runs.run.run import Run
from server.runs.run.run_files import load_scenario
from server.runs.run.scenario_reader import read_scenario
from server.runs.run.streamed_run import StreamedRun
from tests.bench.measure import megabytes_kept
from tests.support.serving import ROOT

LATE_LOSS = """
title: Late loss
settings: {replication: async, failover: manual, reads: any, keep-log: 20}
script:
  - load writes 10/s
  - load reads 10/s by 2
  - wait 3s
  - partition A B | C
  - wait 12s
  - promote C
  - heal
  - wait 3s
  - expect lost > 100
  - expect not linearizable
  - expect violations == 0
"""
ENDLESS = "title: Endless\nscript: [load writes 1/s, wait 80000s]"


def saved(text: str, folder: Path) -> Path:
    path = folder / "story.yaml"
    path.write_text(text, encoding="utf-8")
    return path


def printed(path: Path, as_json: bool) -> str:
    out = io.StringIO()
    run_file(path, as_json, out)
    return out.getvalue()


@pytest.fixture
def short_stretches(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(streamed_run, "STRETCH_STEPS", 7)


@pytest.mark.usefixtures("short_stretches")
def test_it_prints_what_a_run_that_keeps_everything_has(tmp_path: Path) -> None:
    """The story and the document, with the hash of the whole trace, are the same to the byte."""
    path = saved(LATE_LOSS, tmp_path)
    run = Run(scenario=load_scenario(path), operations_shown=100_000)
    run.play_script()
    story = [f"{step['at_us'] / 1e6:8.2f} s  {step['text']}" for step in run.take_steps() if step["text"]]
    assert printed(path, as_json=False).splitlines()[:-4] == ["Late loss", *story]
    assert printed(path, as_json=True) == json.dumps(outcome_of(run), indent=1) + "\n"


@pytest.mark.usefixtures("short_stretches")
def test_forgetting_changes_no_verdict(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A run that's much longer than what it keeps only lists fewer operations."""
    path = saved(LATE_LOSS, tmp_path)
    whole = json.loads(printed(path, as_json=True))
    monkeypatch.setattr(outcome, "OPERATIONS_KEPT", 100)
    assert json.loads(printed(path, as_json=True)) == whole | {"operations": whole["operations"][-100:]}
    assert len(whole["guarantees"]["lost"]) > 100


@pytest.mark.usefixtures("short_stretches")
def test_a_story_that_has_begun_goes_on_up_to_a_refusal(tmp_path: Path) -> None:
    """Nothing that happened before a refused command is held back."""
    story = printed(saved("script: [wait 9s, kill B]", tmp_path), as_json=False)
    assert printed(saved("script: [wait 9s, kill B, kill H]", tmp_path), as_json=False) == story


@pytest.mark.usefixtures("short_stretches")
@pytest.mark.parametrize("is_terminal", [True, False])
def test_only_a_terminal_shows_progress(
    is_terminal: bool, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """Progress goes to standard error, and is wiped at the end."""
    monkeypatch.setattr(sys.stderr, "isatty", lambda: is_terminal)
    assert "Played" not in printed(saved("script: [wait 4s, wait 5s]", tmp_path), as_json=False)
    shown = capsys.readouterr().err
    assert " of 9 s" in shown and shown.endswith(" " * 30 + "\r") if is_terminal else shown == ""


@pytest.mark.slow
@pytest.mark.skipif(os.name != "posix", reason="Signals and broken pipes differ on other systems.")
@pytest.mark.parametrize(("how", "status"), [("Ctrl-C", 130), ("closed pipe", 141)])
def test_an_endless_run_prints_at_once_and_stops_plainly(how: str, status: int, tmp_path: Path) -> None:
    """The first line comes long before the end, and neither way to stop it gives a traceback."""
    command = [sys.executable, "-m", "server", "run", str(saved(ENDLESS, tmp_path))]
    with subprocess.Popen(
        command, cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
    ) as process:  # fmt: skip
        assert process.stdout is not None
        assert process.stderr is not None
        assert process.stdout.readline() == b"Endless\n"
        if how == "Ctrl-C":
            process.send_signal(signal.SIGINT)
        else:
            process.stdout.close()
        said = process.stderr.read().decode()
    assert process.returncode == status
    assert said.startswith("Stopped at ") and said.count("\n") == 1 if how == "Ctrl-C" else said == ""


def test_running_out_of_memory_is_no_failed_expectation(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """It has a sentence and an exit code of its own."""

    def fail(run: StreamedRun) -> None:
        raise MemoryError

    monkeypatch.setattr(StreamedRun, "stretches", fail)
    monkeypatch.setattr("gc.set_threshold", lambda *thresholds: None)
    assert main(["run", str(saved(ENDLESS, tmp_path))]) == 3
    assert "out of memory" in capsys.readouterr().err


@pytest.mark.night
@pytest.mark.parametrize("fault", ["kill C", "set shards 3", "loss clients 10%"])
def test_ten_times_the_length_takes_few_more_bytes(fault: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """Once its window is full, a run keeps almost nothing more, even if a node never catches up."""
    monkeypatch.setattr(ledger, "UNANSWERED_KEPT", 5)
    counts: list[int] = []

    def play(seconds: int) -> StreamedRun:
        script = f"[load writes 10/s, load reads 80/s by 2, {fault}, wait {seconds}s]"
        scenario = read_scenario(f"settings: {{keep-log: 20, outstanding: none}}\nscript: {script}", "load")
        run = StreamedRun(scenario, has_fingerprint=False, operations_kept=500)
        for _ in run.stretches():
            pass
        counts.append(run.simulation.operation_count)
        return run

    short, long = megabytes_kept(lambda: play(20)), megabytes_kept(lambda: play(200))
    # Most of it is what each node remembers for retries, up to a limit that this run doesn't reach.
    assert (long - short) * 1e6 / (counts[1] - counts[0]) < 100
