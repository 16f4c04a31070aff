"""The runs that show why the interview questions' general sentences need their conditions."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml

from server import Cluster
from tests.support.serving import ROOT

RUNS = yaml.safe_load(Path(__file__).with_name("interview_counterexamples.yaml").read_bytes())


@pytest.mark.parametrize("name", RUNS)
def test_a_sentence_keeps_the_condition_that_a_run_shows_it_needs(name: str) -> None:
    run = RUNS[name]
    assert Cluster(**run["set"]).do(*run["do"].split("; ")).ask(run["shows"]), run["refutes"]
    (path,) = ROOT.glob(f"lessons/interview/??-{name.partition('/')[0]}.md")
    assert run["condition"] in path.read_text(encoding="utf-8")
