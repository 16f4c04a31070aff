"""The test command itself."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
from argparse import ArgumentTypeError
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import Mock
from xml.etree import ElementTree

import pytest

from tests import __main__ as runner
from tests.support import durations, installing, selection

MARKED = """
import pytest
from pytest import mark
def test_plain(): pass
@mark.smoke
@mark.parametrize("n", [1, pytest.param(2, marks=mark.slow)])
def test_smoke(n): pass
@mark.night
@mark.parametrize("n", [1, 2])
def test_night(n): assert n == 1
@mark.one_in(2)
@mark.parametrize("n", [1, 2, 3])
def test_some(n): pass
@mark.job("wine")
def test_job(): pytest.skip("It needs Wine.")
"""


@pytest.mark.slow
def test_tiers_and_reruns_select_their_tests_and_every_phase_is_reported(tmp_path, monkeypatch, capfd):
    (tmp_path / "test_a.py").write_text(MARKED)
    monkeypatch.setattr(runner, "PYTHON", sys.executable)
    monkeypatch.setattr(runner, "ROOT", tmp_path)
    monkeypatch.setenv("PYTHONPATH", str(installing.ROOT))
    monkeypatch.setenv("PYTEST_ADDOPTS", "-v -p tests.support.selection")
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    selected = {
        "": "plain smoke[1] some[1] some[3]",
        "--tier=fast": "plain some[1] some[3]",
        "--tier=default": "plain smoke[1] some[1] some[3]",
        "--tier=full test_a.py": "plain smoke[1] smoke[2] night[1] some[1] some[2] some[3]",
        "--tier=full --shard 1/2": "night[1]",
        "--tier=full --shard 2/2": "smoke[2] some[2]",
        "test_a.py": "plain smoke[1] smoke[2] night[1] night[2] some[1] some[2] some[3] job",
        "--tier=fast test_a.py::test_night[2]": "night[2]",
        "--tier=full --lf": "night[2]",
        "--tier=full -k night[2]": "",
        "--tier=wine": "job",
    }
    assert runner.run_phases({words: words.split() for words in selected}) == 1
    runs = capfd.readouterr().out.split("test session starts")[1:]
    assert [" ".join(re.findall(r"(?m)^test_a.py::test_(\S+)", run)) for run in runs] == [*selected.values()]
    assert re.search(r"lf: FAILED.*\n.*no test.*\n.*wine: skipped.*\n2 skipped: It needs Wine.\n$", runs[-1])
    kept = json.loads((tmp_path / durations.KEPT).read_text("utf-8"))
    assert kept.keys() == {f"test_a.py::test_{name}" for name in selected["test_a.py"].split()}


def test_durations_add_up_by_file_and_a_later_run_keeps_the_others(tmp_path):
    report = """<testsuite>
        <testcase classname="tests.page.test_a" name="test_one[1.5 s]" time="1.5"/>
        <testcase classname="tests.test_b" name="test_one" time="2"/>
        <testcase classname="tests.page.test_a" name="test_two" time="1"/>
    </testsuite>"""
    seconds, path = durations.seconds_by_test(ElementTree.fromstring(report)), tmp_path / "kept.json"
    assert durations.slowest_files(seconds) == ["   2.5 s  tests/page/test_a.py", "   2.0 s  tests/test_b.py"]
    durations.keep(seconds, path)
    durations.keep({"tests/test_b.py::test_one": 3}, path)
    assert json.loads(path.read_text("utf-8")) == {
        "tests/page/test_a.py::test_one[1.5 s]": 1.5,
        "tests/page/test_a.py::test_two": 1,
        "tests/test_b.py::test_one": 3,
    }


def test_shards_are_even_and_keep_the_cases_of_a_slow_fixture_together():
    def cases(path, count, **fixtures):
        return [Mock(nodeid=f"{path}::test[{n}]", module=SimpleNamespace(**fixtures)) for n in range(count)]

    plain, served = cases("test_a.py", 24), cases("test_b.py", 160, server=None)
    shards = [selection.in_shard(plain + served, number, 8) for number in range(1, 9)]
    assert set().union(*shards) == {*plain, *served}
    assert [len(each) for each in shards] == [3 + 20] * 8
    assert any(each >= set(served[:20]) for each in shards)
    assert {len(selection.in_shard(served[:10], number, 8)) for number in range(1, 9)} == {0, 10}
    assert selection.in_shard(plain[1:] + served, 3, 8) - set(plain) == shards[2] - set(plain)


def test_every_process_deals_a_file_to_the_same_shard():
    """Each shard runs on its own machine. If they disagreed, some tests would run twice and others never."""
    cases = [Mock(nodeid=f"test_{name}.py::test", module=SimpleNamespace()) for name in "abcdefgh"]
    shards = {case: number for number in range(1, 9) for case in selection.in_shard(cases, number, 8)}
    assert [shards[case] for case in cases] == [2, 8, 3, 4, 7, 1, 6, 4]


@pytest.mark.parametrize("text", ["0/8", "9/8", "3", "3 of 8"])
def test_a_shard_that_does_not_exist_is_refused(text):
    with pytest.raises(ArgumentTypeError, match=f"no shard {text}"):
        selection.read_shard(text)


def test_the_weekly_workflow_runs_ci_and_every_shard_and_job():
    workflow = (runner.ROOT / ".github/workflows/tests.yml").read_text("utf-8")
    weekly = json.loads(re.findall(r"'(\[.*?\])'", workflow, re.DOTALL)[-1])
    assert weekly == ["ci", *(f"full --shard {number}/8" for number in range(1, 9)), *runner.JOBS]


@pytest.mark.slow
def test_quick_and_rest_divide_the_tests_of_ci_between_them():
    def selected(tier):
        paths = (
            "tests/observers/view/test_offers.py",
            "tests/simulator/files",
            "tests/browser/test_main_job.py",
        )
        command = [sys.executable, "-m", "pytest", "--collect-only", "-q", f"--tier={tier}", *paths]
        printed = subprocess.run(command, cwd=runner.ROOT, capture_output=True, text=True, check=True).stdout
        return [line for line in printed.splitlines() if "::" in line]

    quick, rest, whole = map(selected, ("quick", "rest", "ci"))
    assert sorted(quick + rest) == sorted(whole)
    assert {each.split("/")[1] for each in quick} == {"observers", "browser"}
    assert {each.split("/")[1] for each in rest} == {"observers", "simulator"}


@pytest.mark.parametrize(
    ("words", "code", "installed"),
    [
        ("--help", 0, ""),
        ("fsat", 2, ""),
        ("--hlep", 2, ""),
        ("--full", 2, ""),
        ("full -v tests/nowhere.py", 2, ""),
        ("--mistyped", 2, ".[quick-test]"),
        ("fast", 0, ".[test]"),
        ("-x tests/simulator/cluster/test_roles.py::a", 0, ".[test]"),
        ("-k roles", 0, ".[test] chromium"),
        ("", 0, ".[quick-test] chromium"),
        ("rest", 0, ".[test] postgresql chromium"),
        ("default", 0, ".[test] postgresql chromium"),
        ("full -v --durations 0", 0, ".[test] postgresql chromium"),
        ("wine", 0, ".[test] wine wine64 chromium"),
    ],
)
def test_a_bare_machine_gets_only_what_a_command_needs(words, code, installed, monkeypatch, tmp_path):
    packages = []

    def run(command, **options):
        assert "venv" not in command, "a person's own environment must be kept"
        if "install" in command:
            packages.append(command[-1])
        fails = "--mistyped" in command or ("-c" in command and "chromium" not in packages)
        return subprocess.CompletedProcess(command, int(fails))

    monkeypatch.setattr(installing, "VENV", tmp_path)
    monkeypatch.setattr(installing, "PYTHON", Path(sys.executable))
    monkeypatch.setattr(installing, "install_with_apt", lambda *names, **_: packages.extend(names) or True)
    with monkeypatch.context() as patch:
        patch.setattr(os, "environ", {"PATH": ""})
        patch.setattr(shutil, "which", lambda name: None)
        patch.setattr(subprocess, "run", run)
        assert (runner.main(words.split()), packages) == (code, installed.split())


def test_an_installation_is_announced_and_shows_why_it_failed(capsys):
    assert not installing.install("a tool", [sys.executable, "-c", "1 / 0"])
    said = capsys.readouterr()
    assert said.out == "Installing a tool …\n"
    assert "ZeroDivisionError" in said.err


@pytest.mark.parametrize("has_apt", [True, False])
def test_a_failed_download_takes_one_line_if_there_is_another_way(has_apt, monkeypatch, capsys):
    monkeypatch.delenv(installing.CHROMIUM, raising=False)
    monkeypatch.setattr(installing, "installed_browser", lambda: None)
    monkeypatch.setattr(installing, "can_use_apt", lambda: has_apt)
    monkeypatch.setattr(installing, "install_with_apt", lambda *names: has_apt)
    monkeypatch.setattr(
        subprocess, "run", lambda call, **_: subprocess.CompletedProcess(call, 1, "", "no route")
    )
    assert installing.provide_chromium() == has_apt
    said = capsys.readouterr()
    assert len(said.out.splitlines()) == 1 + has_apt
    assert ("no route" in said.err) != has_apt


NAMED_PYTHONS = re.findall(
    r"needs Python (\S+) to (3\.\d+)", (runner.ROOT / "docs/install.md").read_text("utf-8")
)


@pytest.mark.job("pythons")
@pytest.mark.parametrize("version", NAMED_PYTHONS[0])
def test_the_fast_tests_pass_on_the_oldest_and_newest_python(version, tmp_path):
    """They run on a clone of the last commit, with that Python from the path or from conda-forge."""
    if sys.version.startswith(f"{version}."):
        pytest.skip(f"The other tests already run on Python {version}.")
    python = shutil.which(f"python{version}")
    if python is None:
        if shutil.which("micromamba") is None:
            pytest.skip(f"It needs Python {version}, or micromamba to fetch it.")
        python = tmp_path / "python/bin/python"
        fetch = ["micromamba", "create", "-yq", "-p", tmp_path / "python", "-c", "conda-forge"]
        subprocess.run([*fetch, f"python={version}"], check=True)
    subprocess.run(["git", "clone", "--quiet", runner.ROOT, tmp_path / "clone"], check=True)
    assert (
        subprocess.run([python, "-m", "tests", "fast"], cwd=tmp_path / "clone", check=False).returncode == 0
    )
