"""The command line keeps the conventions of a shell: standard input, Ctrl-C, closed pipes and help."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from server.__main__ import main, parser, with_subcommand
from server.observers import language
from server.runs.explore import report
from server.runs.explore.sweeps import command as sweeping
from server.runs.run.run_files import load_scenario
from tests.support.serving import ROOT

Output = pytest.CaptureFixture[str]
Feed = Callable[[bytes], Path]
RECORDING = min((ROOT / "lessons").rglob("*.jsonl"), key=lambda path: path.stat().st_size)


@pytest.fixture
def feed(tmp_path: Path) -> Iterator[Feed]:
    """Give a function that puts bytes on standard input, and returns a file with the same bytes."""

    def feed(content: bytes) -> Path:
        (path := tmp_path / "input").write_bytes(content)
        with path.open("rb") as file:
            os.dup2(file.fileno(), 0)
        return path

    before = os.dup(0)
    yield feed
    os.dup2(before, 0)
    os.close(before)


@pytest.mark.parametrize(
    ("subcommand", "content"),
    [
        ("run", "title: Zoë\r\nscript: [write x 1, wait 2s, expect lost == 1]".encode("utf-16")),
        ("check", b"0 :invoke :read nil\n0 :ok :read 2\n"),
    ],
    ids=["run", "check"],
)
def test_a_dash_reads_standard_input(feed: Feed, capsys: Output, subcommand: str, content: bytes) -> None:
    assert main([subcommand, str(feed(content))]) == 1
    from_file = capsys.readouterr()
    assert main([subcommand, "-"]) == 1
    assert capsys.readouterr() == from_file


def test_standard_input_takes_a_recording_and_has_a_file_s_limit(feed: Feed, capsys: Output) -> None:
    feed(RECORDING.read_bytes())
    assert load_scenario(parser().parse_args(["run", "-"]).file).tape is not None
    feed(b"#" * 300_000)
    assert main(["run", "-"]) == 2
    assert capsys.readouterr().err == "<stdin>: the file is too large. The limit is 256 KiB.\n"


def test_flags_without_a_subcommand_mean_serve() -> None:
    flags = parser().parse_args(with_subcommand(["--host=0.0.0.0", "--port", "8000"]))
    assert (flags.subcommand, flags.host, flags.port) == ("serve", "0.0.0.0", 8000)
    for word in ("-h", "--help", "--vers", "run"):
        assert with_subcommand([word]) == [word]


def test_help_explains_a_subcommand_and_hides_no_other_topic(capsys: Output) -> None:
    for name in parser().parse_args(["help"]).subcommands:
        assert main(["help", name]) == 0
        assert f" {name} [-h]" in " ".join(capsys.readouterr().out.split())
        assert language.main(name) == 2


def interrupt(*arguments: object, **keywords: object) -> None:
    raise KeyboardInterrupt


def test_ctrl_c_gives_no_traceback(monkeypatch: pytest.MonkeyPatch, capsys: Output) -> None:
    monkeypatch.setattr(report, "play_seed", interrupt)
    assert main(["explore"]) == 130
    assert capsys.readouterr().err == "\nStopped.\n"


def test_an_interrupted_sweep_prints_its_finished_seeds(
    feed: Feed, monkeypatch: pytest.MonkeyPatch, capsys: Output
) -> None:
    def play_five(sweep: Any) -> Iterator[Any]:
        yield from (sweeping.play_one(sweep.scenario(number), sweep.metrics) for number in range(5))
        interrupt()

    monkeypatch.setattr(sweeping, "play_all", play_five)
    feed(b"vary: {nodes: [2, 3]}\nseeds: 9\nscript: [wait 1s]\nmeasure: [count(nodes), time]")
    assert main(["sweep", "-"]) == 130
    assert capsys.readouterr().out.splitlines()[1:] == [
        "Mean of 2 seeds (lowest–highest).",
        "",
        "nodes  count(nodes)  time (ms)",
        "2      2             1,000",
        "3      3             1,000",
    ]


@pytest.mark.slow
@pytest.mark.parametrize("word", ["--help", "help"])
def test_a_closed_pipe_gives_no_traceback(word: str) -> None:
    reader, writer = os.pipe()
    os.close(reader)
    environment = {**os.environ, "PYTHONUNBUFFERED": ""}
    with open(writer, "wb") as out:
        command = [sys.executable, "-m", "server", word]
        done = subprocess.run(command, cwd=ROOT, env=environment, stdout=out, stderr=subprocess.PIPE)
    assert (done.returncode, done.stderr) == (141, b"")


def test_explore_prints_the_same_counts_as_json(capsys: Output) -> None:
    words = ["explore", "--seeds", "1", "--policy", "quorum"]
    assert main([*words, "--json"]) == 0
    document = json.loads(capsys.readouterr().out)
    (result,) = document["results"]
    assert (document["held"], result["broken"]) == (True, [])
    main(words)
    assert f"quorum: 1 seed, {result['events']:,} events" in capsys.readouterr().out


@pytest.mark.slow
def test_explore_s_json_names_a_file_for_each_broken_promise(tmp_path: Path, capsys: Output) -> None:
    flags = ["--seeds", "40", "--policy", "quorum", "--off", "vote-check", "--out", str(tmp_path)]
    assert main(["explore", *flags, "--json"]) == 1
    (result,) = json.loads(capsys.readouterr().out)["results"]
    assert {Path(each["file"]) for each in result["broken"]} == set(tmp_path.iterdir()) != set()
