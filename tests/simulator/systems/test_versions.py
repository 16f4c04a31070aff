"""A link, a file or a stored room keeps its run when a setting is added or a default changes."""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.runs.run.scenario_writer import write_scenario
from server.simulator.cluster import SETTINGS, CommandRefused, versions
from server.simulator.systems import SYSTEMS
from server.simulator.systems.versions import VERSION, settings_in
from tests.support.serving import ROOT

CUT_OFF = "do=1000:write+x+1;3000:partition+A!B+C;12000:write+x+2+to+A;16000:heal&end=22000"
"""A leader that's cut off gets a write. It's lost only without the quorum check."""
LINKS = [
    f"v=1&{CUT_OFF}",
    "v=1&set=latency:0ms,client-latency:0ms,flush:0ms&do=0:write+x+1;0@68:kill+A&end=9000",
    "v=1&seed=7&set=replication:quorum&do=0:write+x+1;1313.441:kill+leader;5011.12:write+x+2;"
    "10011.12@181:write+x+3;11920.145:restart+A&end=12335.473",
    "v=1&set=protocol:primary,failover:manual&do=1s:write+x+1;2s:kill+A;3s:promote+B&end=5s",
    *(f"v=1&system={name}&do=1s:write+x+1;2s:kill+A&end=3s" for name in SYSTEMS),
]
PLAY = """
import json, sys
from server.teaching.rooms.catalogue import ours
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.runs.run.start import Start
from server.runs.sharing import links

def seen(run):
    run.play_script()
    return {
        "trace": run.simulation.trace_sha256(), "lost": run.judges.lost_count,
        "link": links.write_link(links.shared_run(run)), "dummy": run.state["settings"].get("dummy-9"),
    }

def played(text):
    if text.startswith("v="):
        return Run(scenario=links.scenario_of(links.read_link(text), ""))
    if text.startswith("{"):
        return ours().start_run(Start(**json.loads(text)))
    return Run(scenario=read_scenario(text, "file"))

print(json.dumps([seen(played(text)) for text in sys.argv[1:]]))
"""
"""A program that plays links, stored starts and scenario files with the code in the current folder."""


def play(folder: Path, *texts: str) -> list[dict]:
    done = subprocess.run([sys.executable, "-c", PLAY, *texts], cwd=folder, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout)


def changed_copy(folder: Path, *changes: tuple[str, str, str]) -> Path:
    """Copy the server, and replace some texts in its core's files, as a later release might."""
    shutil.copytree(ROOT / "server", folder / "server")
    shutil.copy(ROOT / "pyproject.toml", folder)
    (folder / "lessons").mkdir()
    for name, old, new in changes:
        path = folder / "server/simulator/cluster" / name
        text = path.read_text("utf-8")
        assert text.count(old) == 1, old
        path.write_text(text.replace(old, new), "utf-8")
    return folder


@pytest.mark.slow
def test_added_settings_move_nothing(tmp_path: Path) -> None:
    """Nine new settings leave every event of every link where it was, and pages still get their values."""
    fields = "".join(f"    dummy_{each}: bool = True\n" for each in range(1, 10))
    rows = "".join(
        f'    Setting("dummy-{each}", "dummy_{each}", "switch", "None."),\n' for each in range(1, 10)
    )
    later = changed_copy(
        tmp_path,
        ("settings.py", "    nodes: int = 3\n", f"{fields}    nodes: int = 3\n"),
        ("settings.py", "_TABLE = (\n", f"_TABLE = (\n{rows}"),
    )
    *old, new = play(later, *LINKS, f"v=1&set=dummy-9:off&{CUT_OFF}")
    assert old == [each | {"dummy": True} for each in play(ROOT, *LINKS)]
    assert new["dummy"] is False


@pytest.mark.slow
def test_a_changed_default_reaches_only_newer_versions(tmp_path: Path) -> None:
    """Once the quorum check is off by default, old links, files and rooms still have it."""
    row = f'EARLIER_DEFAULTS[{VERSION}] = {{"textbook": {{"quorum-check": True}}}}\n'
    later = changed_copy(
        tmp_path,
        ("settings.py", "quorum_check: bool = True", "quorum_check: bool = False"),
        ("versions.py", f"\nVERSION = {VERSION}\n", f"\nVERSION = {VERSION + 1}\n"),
        ("versions.py", "\n_FIRST_SETTINGS = ", f"\n{row}_FIRST_SETTINGS = "),
    )
    script = "script: [wait 3s, partition A | B C, wait 9s, write x 2 to A, wait 4s, heal, wait 6s]"
    old = [*LINKS[:4], script, f"version: 1\n{script}", '{"version": 1}']
    assert play(later, *old) == play(ROOT, *old)
    kept, link, file = play(
        later, LINKS[0], f"v={VERSION + 1}&{CUT_OFF}", f"version: {VERSION + 1}\n{script}"
    )
    assert (kept["lost"], link["lost"], file["lost"]) == (0, 1, 1)
    assert link["link"].startswith(f"v={VERSION + 1}&do=")


@pytest.mark.parametrize("version", range(1, VERSION + 1))
def test_each_version_keeps_its_defaults(version: int) -> None:
    """`defaults/<version>.json` has the textbook's defaults, and each system's where they differ.

    For a new setting or system, add its values to every file. Nothing else in them ever changes: to change a
    default, raise the version as `server/simulator/cluster/versions.py` describes, and add a file."""
    frozen = json.loads((ROOT / "tests" / "defaults" / f"{version}.json").read_text("utf-8"))
    for system in SYSTEMS:
        settings = settings_in(version, {"system": system})
        assert {name: settings.value(name) for name in SETTINGS} == frozen["textbook"] | frozen[system]


def test_earlier_defaults_respect_systems_and_protocols(monkeypatch: pytest.MonkeyPatch) -> None:
    earlier = {
        1: {"textbook": {"latency": 7, "pre-vote": True, "cancel": "warning"}, "kafka": {"acks": "1"}},
        2: {"textbook": {"latency": 8, "retries": 4}},
    }
    monkeypatch.setattr(versions, "EARLIER_DEFAULTS", earlier)
    assert [settings_in(version, {}).latency_us for version in (1, 2, 3)] == [7, 8, 300_000]
    assert settings_in(1, {"latency": 9}).latency_us == 9
    assert settings_in(1, {}).retries == 4
    kafka, today = settings_in(1, {"system": "kafka"}), SYSTEMS["kafka"].defaults
    assert (kafka.wait_for, kafka.latency_us, kafka.pre_vote) == ("leader", today.latency_us, False)


@pytest.mark.parametrize(
    ("system", "count"), [("textbook", 51), ("raft", 51), ("postgresql", 72), ("kafka", 60)]
)
def test_a_run_opens_with_as_many_settings_as_ever(system: str, count: int) -> None:
    trace = Run(settings={"system": system}).simulation.trace
    assert [event.name for event in trace].index("node.added") == count


def test_a_file_keeps_its_version() -> None:
    assert read_scenario("title: Old", "old.yaml").version == 1
    assert f"version: {VERSION}" in write_scenario(Run().scenario)


@pytest.mark.parametrize(
    ("version", "says"),
    [
        (VERSION + 1, "made for a newer version of Follow the Leader"),
        (0, "version: this is the version of the file format"),
        ("0.2.0", "version: this is the version of the file format"),
    ],
)
def test_a_newer_file_says_so_before_anything_else(version: object, says: str) -> None:
    with pytest.raises(CommandRefused, match=says):
        read_scenario(f"regions: [east]\nversion: {version}\nscript: [teleport A]", "new.yaml")
