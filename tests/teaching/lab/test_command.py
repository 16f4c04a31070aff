"""`lab new` and `lab check`."""

from __future__ import annotations

import json
import sys
from pathlib import Path

import pytest

from server.__main__ import main
from server.teaching.lab import limits
from server.teaching.lab.command import BROWSER_PYTHON
from server.teaching.lab.stages import STAGES
from tests.support.lab_solutions import CASES
from tests.support.serving import ROOT

pytestmark = pytest.mark.slow

Capture = pytest.CaptureFixture[str]


@pytest.fixture
def file(tmp_path: Path) -> Path:
    return tmp_path / "replica.py"


def test_a_new_file_fails_the_first_stage_as_a_page(file: Path, capsys: Capture) -> None:
    page = file.with_name("failure.html")
    assert main(["lab", "new", str(file)]) == 0
    file.write_text(file.read_text().replace("self.ok(request)", "self.ok(request); print('</script>')"))
    assert main(["lab", "new", str(file)]) == 2
    assert "exists already" in capsys.readouterr().err
    assert main(["lab", "check", str(file), "--out", str(page)]) == 1
    printed = capsys.readouterr().out
    assert "✗ Stage 1: Copy" in printed
    assert "A prints: </script>" in printed
    assert f"{file}, line 7: self.log.append(" in printed
    assert "B never gets x=1" in page.read_text("utf-8")


def test_a_pass_as_json_whatever_the_code_writes(file: Path, capfd: Capture) -> None:
    noise = "import os, sys\nsys.stdout.write('{')\nos.write(1, b'{')\nsys.stderr.write('Traceback')\n"
    file.write_text(noise + STAGES[0].solution, "utf-16")
    assert main(["lab", "check", str(file), "--stage", "1", "--json"]) == 0
    verdict = json.loads(capfd.readouterr().out)
    assert (verdict["outcome"], verdict["stage"], verdict["runs"]) == ("passed", 1, 24)


def test_a_missing_file(file: Path, capsys: Capture) -> None:
    assert main(["lab", "check", str(file)]) == 2
    assert "No such file" in capsys.readouterr().err
    assert main(["lab", "check", str(file), "--json"]) == 2
    assert json.loads(capsys.readouterr().out)["outcome"] == "unloadable"
    assert main(["lab", "check", str(file), "--out", str(file)]) == 2
    assert "would replace" in capsys.readouterr().err


def test_it_stops_at_the_first_stage_that_fails(file: Path, capsys: Capture) -> None:
    file.write_text(STAGES[1].solution)
    assert main(["lab", "check", str(file)]) == 1
    assert capsys.readouterr().out.startswith("✓ Stage 1: Copy\n✓ Stage 2: Wait\n✗ Stage 3: Catch up\n")
    file.write_text("class Replica(Node)\n")
    assert main(["lab", "check", str(file)]) == 2
    said = capsys.readouterr().err
    assert said.startswith(f"{file}, line 1: Python can't read this: expected ':'.\n")
    assert ("If the file works in the browser" in said) == (sys.version_info < BROWSER_PYTHON)


@pytest.mark.parametrize(
    ("source", "status", "says", "line"),
    [
        ("class Replica(Node):\n def on_tick(self):\n  sum(iter(int, 1))", 1, "loop forever", 3),
        ("x = 1\nsum(iter(int, 1))", 2, "loop forever", 2),
        ("import os\nclass Replica(Node):\n def on_tick(self): os._exit(0)", 1, "ended the process", None),
    ],
)
def test_code_that_takes_its_process_down(
    source: str, status: int, says: str, line: int | None, file: Path, capsys: Capture,
    monkeypatch: pytest.MonkeyPatch,
) -> None:  # fmt: skip
    monkeypatch.setattr(limits, "STUCK_S", 3)
    file.write_text(source)
    assert main(["lab", "check", str(file), "--json"]) == status
    verdict = json.loads(capsys.readouterr().out)
    assert says in verdict["says"]
    assert verdict["line"] == line


def test_sets_have_the_same_order_in_every_check(
    file: Path, capsys: Capture, monkeypatch: pytest.MonkeyPatch
) -> None:
    file.write_text("class Replica(Node):\n def on_start(self): raise ValueError(set('ABCDEFGH'))")
    printed = set()
    for seed in "12":
        monkeypatch.setenv("PYTHONHASHSEED", seed)
        main(["lab", "check", str(file)])
        printed.add(capsys.readouterr().out)
    assert len(printed) == 1


def test_the_command_knows_the_browsers_python() -> None:
    assert '"pyodide": "{}{}.'.format(*BROWSER_PYTHON) in (ROOT / ".build/package.json").read_text("utf-8")


def test_time_without_the_processor_is_no_endless_loop(
    file: Path, capsys: Capture, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A process that waits looks just like one that a busy machine doesn't run."""
    wait = "import select, sys\nif not hasattr(sys, 'waited'): sys.waited = select.select([], [], [], {})\n"
    monkeypatch.setattr(limits, "STUCK_S", 2)
    file.write_text(wait.format(3) + STAGES[0].solution)
    assert main(["lab", "check", str(file), "--stage", "1"]) == 0
    monkeypatch.setattr(limits, "SILENT_S", 1)
    file.write_text(wait.format(600) + STAGES[0].solution)
    assert main(["lab", "check", str(file)]) == 3
    assert "We couldn't judge this code" in capsys.readouterr().err


def test_another_seed_plays_other_runs(file: Path, capsys: Capture) -> None:
    file.write_text(STAGES[0].solution + "        assert len(self.log) < 11")
    runs = []
    for seed in (0, 1, 1):
        assert main(["lab", "check", str(file), "--json", "--seed", str(seed)]) == 1
        verdict = json.loads(capsys.readouterr().out)
        assert verdict["seed"] == seed
        runs.append((verdict["runs"], verdict["moves"]))
    assert runs[0] != runs[1] == runs[2]


@pytest.mark.parametrize(
    ("name", "shown"),
    [
        ("5e-noback", "A to C: reply(term=3, good=False, n=1), line 54"),
        ("5c-acklen", "p = Peer(next=1, match=1)"),
    ],
)
def test_a_failure_prints_its_evidence(name: str, shown: str, file: Path, capsys: Capture) -> None:
    file.write_text(CASES[name])
    assert main(["lab", "check", str(file)]) == 1
    printed = capsys.readouterr().out
    assert shown in printed
    assert "self.role = Role." in printed
