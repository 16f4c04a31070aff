"""Holds the work that everyday things take against recorded counts of calls, so no slowdown lands unseen.

After an intended change, run this file with `--rewrite`, and review the diff of `work.json`.
"""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.serving import ROOT

RECORD = Path(__file__).with_name("work.json")
SLACK = 1.2
"""A count may grow by this factor. It must be recorded again once it has fallen by as much, too."""


@pytest.mark.smoke
def test_no_workload_takes_much_more_or_less_than_its_record(pytestconfig):
    command, env = [sys.executable, "-m", "tests.support.workloads"], {**os.environ, "PYTHONHASHSEED": "0"}
    printed = subprocess.run(command, cwd=ROOT, env=env, stdout=subprocess.PIPE, text=True, check=True).stdout
    if pytestconfig.getoption("--rewrite"):
        RECORD.write_text(printed, "utf-8")
    counts, recorded = json.loads(printed), json.loads(RECORD.read_text("utf-8"))
    assert counts.keys() == recorded.keys()
    changes = {name: round(count / recorded[name], 2) for name, count in counts.items()}
    assert {name: factor for name, factor in changes.items() if not 1 / SLACK < factor < SLACK} == {}
    # These two hold whatever is on record.
    assert counts["a run of ten times the length"] < 13 * counts["a run"]
    assert counts["that step for twenty learners"] < 2 * counts["a lesson's step"]
