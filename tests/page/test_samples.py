"""`legend/samples.json` has the states from which Help draws each mark. `--rewrite` plays the runs again."""

from __future__ import annotations

import json
from typing import Any

import pytest

from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from tests.support.serving import ROOT

WRITTEN = "write x 1, wait 3s"
FOUR_WRITES = "write x 1, wait 1s, write x 2, wait 1s, write x 3, wait 1s, write x 4, wait 1s"
PLAIN = {"unneeded": ["term", "timer", "commit", "replay"]}
RUNS: list[tuple[str, dict[str, Any]]] = [
    (f"script: [{WRITTEN}, kill B, pause C, cut A C, write x 2, wait 310ms]", PLAIN),
    ("script: [kill C, write x 1, wait 700ms]", PLAIN),
    (f"script: [{WRITTEN}]\nsettings: {{replication: sync}}", {"values": ["x"]}),
    ("script: [write x 1, wait 700ms]", {"logs": "rows"}),
    (
        f"script: [{WRITTEN}, cut A followers, write x 2, wait 1s, wait until leader != A within 20s, "
        "wait 100ms]\nsettings: {quorum-check: off}",
        {"shows": ["firewall"], **PLAIN},
    ),
    ("script: [kill A, wait until node(B).role == candidate or node(C).role == candidate, wait 50ms]", {}),
    ("settings: {retries: 1}\nscript: [write x 1, wait 3s]", {"logs": "rows", "isCloseUp": True}),
    (f"script: [wait 1s, {WRITTEN}, kill A, wait 15s]", PLAIN),
    (f"settings: {{keep-log: 1}}\nscript: [kill C, {FOUR_WRITES}, restart C, wait 5s]", {}),
    (f"settings: {{keep-log: 1}}\nscript: [{FOUR_WRITES}]", {"logs": "rows", "entries": 3}),
    (f"script: [cut A C, {FOUR_WRITES}, heal, wait 1150ms]\nsettings: {{election-timeout-max: 60s, "
     "election-timeout-min: 60s}", {}),
    (
        "system: postgresql\nsettings: {keep-log: 4, disk-size: 8}\n"
        f"script: [kill C, {FOUR_WRITES}, set apply 60s on B, write x 5, restart C, wait 10s]",
        {},
    ),
    ("system: postgresql\nsettings: {patroni: on, agent-watchdog: on}\nscript: [wait 8s]", {}),
    ("settings: {send-delay: 3s}\nscript: [write x 1, wait 1500ms]", PLAIN),
    ("settings: {log-format: statements}\nscript: [compute id uuid(), wait 3s]", {}),
    ("system: postgresql\nsettings: {search-index: log}\nscript: [write x 1, wait 1s]", {}),
    ("system: mysql\nscript: [write x 1 to B, wait 1s]", {}),
    ("script: [write x 1, wait 2s, read x, wait 1s]", {}),
    ("system: kafka\nscript: [write x 1, wait 2s, pause C, write x 2, wait 1s]", {}),
    (
        "settings: {capacity: 40/s, queue: 8, outstanding: none, client-latency: 10ms, latency: 10ms}\n"
        "script: [load writes 20/s, load reads 60/s, wait 2s]",
        {"logs": "rows"},
    ),
]  # fmt: skip
"""Each run's scenario, and the look in which its end is drawn."""


class RunWithAnn(Run):
    """A run whose first client has a name, as in a lesson."""

    def _first_names(self) -> dict[str, str]:
        return {"1": "Ann"}


def sample(scenario: str, look: dict[str, Any]) -> str:
    run = RunWithAnn(scenario=read_scenario(scenario, "sample.yaml"))
    run.play_script()
    played = {"look": look, "now_us": run.now_us, "state": run.state}
    return json.dumps(played, separators=(",", ":"), ensure_ascii=False)


def test_the_samples_are_what_their_runs_give(pytestconfig: pytest.Config) -> None:
    path = ROOT / "static/js/diagram/legend/samples.json"
    text = "[\n" + ",\n".join(sample(*each) for each in RUNS) + "\n]\n"
    if pytestconfig.getoption("--rewrite"):
        path.write_text(text, "utf-8")
    is_current = path.read_text("utf-8") == text
    assert is_current, "samples.json is out of date. Run this test with --rewrite."
