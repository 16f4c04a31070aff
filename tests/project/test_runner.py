"""The test command itself."""

from __future__ import annotations

import os
import sys
from pathlib import Path

import pytest

from tests import __main__ as runner


def test_a_failing_phase_does_not_hide_the_next(
    monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]
) -> None:
    """Every phase runs and is reported, and the first failure decides the exit code."""
    monkeypatch.setattr(runner, "PYTHON", Path(sys.executable))
    assert runner.run_phases({"first": ["no_such_module"], "second": ["platform"]}, os.environ) == 1
    report = capfd.readouterr().out.splitlines()[-2:]
    assert [line.partition(" in ")[0] for line in report] == ["first: FAILED", "second: passed"]
