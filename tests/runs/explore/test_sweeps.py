"""Sweeps: their files, what they measure, and the command that prints it."""

from __future__ import annotations

import csv
import json
from pathlib import Path

import pytest

from server.__main__ import delegate, parser
from server.runs.explore.sweeps import results
from server.runs.explore.sweeps.command import play_one
from server.runs.explore.sweeps.metrics import MeasuredRun, Sample
from server.runs.explore.sweeps.sweep import read_sweep
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.simulator.cluster.commands import CommandRefused
from server.work import finish

SMALL = "vary: {nodes: [2, 3]}\nseeds: 2\nscript: [load writes 5/s, wait 2s, %s]"
CRASH = """
settings: {reads: B, failover: manual}
script: [load writes 5/s, load reads 5/s by 2, wait 3s, partition A | B C, wait 1s, kill A, promote B, %s]
"""


def test_every_combination_gets_every_seed() -> None:
    """Varied settings replace the file's own, and variables fill in settings and script."""
    text = """
    vary: {nodes: [2, 5], share: [10, 25]}
    seed: 7
    seeds: 2
    settings: {nodes: 9, queue: "${share / 5}"}
    script: [{at: 1s, do: "load reads ${100 - share}/s"}]
    """
    sweep = read_sweep(text, "file")
    runs = map(sweep.scenario, range(sweep.run_count))
    assert [(each.seed, each.settings, each.script[0].text) for each in runs] == [
        (seed, {"nodes": nodes, "queue": queue}, f"load reads {rate}/s")
        for seed in (7, 8)
        for nodes in (2, 5)
        for queue, rate in ((2, 90), (5, 75))
    ]


@pytest.mark.parametrize(
    ("text", "says"),
    [
        ("vary: []", "say what to vary"),
        ("vary: {nodez: [2]}", "nodez isn't a setting"),
        ("vary: {nodes: 3}", "needs a list"),
        ("vary: {nodes: [3, 3]}", "twice"),
        ("vary: {nodes: [[3]]}", "one short value"),
        ("vary: {nodes: [3, 10]}", "with nodes 10: "),
        ("vary: {seed: [3]}\nscript: ['write x ${seed}']", "seed is already"),
        (f"vary: {{keys: {list(range(1, 102))}, nodes: [2, 3]}}", "too many"),
        ("seeds: 0", "from 1 to 1,000"),
        ("seeds: true", "from 1 to 1,000"),
        ("sedes: 2", "no field 'sedes'"),
        ("top: .inf", "above 0"),
        ("measure: [speed]", "no metric called speed"),
        ("measure: [leader]", "leader is a node"),
        ("measure: [lagg(C)]", "Did you mean lag"),
        ("theory: {outage_ms: 1}", "map metrics to formulas"),
        ("theory: {lost_writes: 1 / (nodes - 3)}", "undefined"),
        ("theory: {lost_writes: 9 ** 9}", "isn't a formula"),
        ("theory: {lost_writes: exit()}", "can't use exit"),
        ("script: ['wait ${time}s']", "can't use time"),
    ],
)
def test_a_bad_file_is_refused_before_anything_runs(text: str, says: str) -> None:
    """The refusal names the file and what's wrong."""
    with pytest.raises(CommandRefused, match=rf"^mine, line \d: .*{says}"):
        read_sweep(text if text.startswith("vary") else f"vary: {{nodes: [3]}}\n{text}", "mine")


def test_a_sweep_measures_what_an_ordinary_run_shows() -> None:
    """Skipping the picture and pausing don't change any number."""
    scenario = read_scenario(CRASH % "wait 1s", "crash")
    run, sample = Run(scenario=scenario), play_one(scenario)
    run.play_script()
    assert sample.metrics["lost_writes"] == run.evaluate("lost") > 0
    assert sample.metrics["writes_per_second"] == run.evaluate("throughput(writes)")
    assert sample.metrics["read_p99_ms"] == run.evaluate("latency(reads, 99%)") / 1000
    stale_percent = run.evaluate("100 * count(reads.where(ok and stale)) / count(reads.where(ok))")
    assert sample.metrics["stale_reads_percent"] == stale_percent > 0
    assert finish(MeasuredRun(scenario).measure(steps=3)) == sample
    assert play_one(read_scenario(CRASH % "wait 1s, expect leader == B", "crash")) == sample


@pytest.mark.parametrize(("last_wait", "outage_ms"), [("1s", 3000), ("5s", 5000)])
def test_the_outage_is_the_longest_gap_even_if_it_never_ends(last_wait: str, outage_ms: int) -> None:
    """The time after the last acknowledged write counts too."""
    settings = "settings: {client-latency: 0ms, flush: 0ms, apply: 0ms}"
    text = f"{settings}\nscript: [write x 1, wait 3s, write x 2, wait {last_wait}]"
    assert play_one(read_scenario(text, "gap")).metrics["outage_ms"] == outage_ms


def test_the_table_shows_mean_range_and_theory() -> None:
    """A run with nothing to measure doesn't count as zero."""
    text = "vary: {nodes: [2, 3]}\nseeds: 3\nmeasure: [outage_ms]\ntheory: {outage_ms: 'min(5, 2 * nodes)'}"
    samples = [Sample({"outage_ms": value}, ()) for value in (1, None, 4, None, None, None)]
    assert results.write_table(read_sweep(text, "file"), samples).splitlines()[3:] == [
        "nodes  outage (ms)  theory",
        "2      2.5 (1–4)    4",
        "3      –            5",
    ]


def sweep_file(folder: Path, text: str, *flags: str) -> int:
    """Run the command on a file with this text, and return its exit status."""
    (folder / "mine.yaml").write_text(text)
    return delegate(parser().parse_args(["sweep", str(folder / "mine.yaml"), *flags]))


@pytest.mark.slow
def test_the_command_prints_every_run(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """Workers find what this process finds, JSON and CSV agree, and a failed expectation names its run."""
    text = SMALL % "expect leader == A"
    sweep = read_sweep(text, "mine")
    assert sweep_file(tmp_path, text, "--json") == 0
    runs = json.loads(capsys.readouterr().out)["runs"]
    assert runs == results.list_runs(sweep, [play_one(sweep.scenario(number)) for number in range(4)])
    assert [(run["nodes"], run["seed"]) for run in runs] == [(2, 1), (2, 2), (3, 1), (3, 2)]
    assert sweep_file(tmp_path, SMALL % "expect count(nodes) == 2", "--csv") == 1
    out, errors = capsys.readouterr()
    latencies = [float(row["write_latency_ms"]) for row in csv.DictReader(out.splitlines())]
    assert latencies == [run["write_latency_ms"] for run in runs]
    assert errors.splitlines() == [
        f"✗ count(nodes) == 2 (with nodes 3, seed {seed}): count(nodes) is 3." for seed in (1, 2)
    ]


@pytest.mark.slow
def test_a_refused_command_ends_the_sweep(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """The refusal names the run and the line, and no results are printed."""
    assert sweep_file(tmp_path, SMALL % "add C") == 2
    out, errors = capsys.readouterr()
    assert out == ""
    assert errors.startswith("mine.yaml: with nodes 3, seed 1: script, entry 3 ('add C'): ")
