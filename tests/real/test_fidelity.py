"""The simulator beside real servers: a few cases that can't depend on timing by day, and all at night."""

from __future__ import annotations

import shutil
import tomllib
from pathlib import Path

import pytest

from server.cluster.replica import Replica
from server.real.drivers import DRIVERS, driver
from server.real.fidelity import cases, command
from server.real.fidelity.cases import DrivenCase
from server.systems import loader
from tests.support.real_servers import installed

BY_DAY = {"mariadb-30-write-on-replica", "postgresql-02-sync-keeps", "etcd-02-acknowledged-survives"}
"""Cases that end the same however slow the machine is. Kafka takes too long to start."""
LOST_WRITE = (
    "partition A | B C",
    "write x 1",
    "wait until op(1).ok",
    "kill A",
    "promote B",
    "expect lost == 1",
)


def every_case() -> list[object]:
    found = [(name, path) for name in DRIVERS for path in command.case_files(driver(name).preset())]
    by_id = {f"{name}-{path.stem}": (name, path) for name, path in found}
    assert by_id.keys() >= BY_DAY, "one of the cases for the day no longer exists"
    marks = {True: pytest.mark.slow, False: pytest.mark.night}
    return [pytest.param(*case, id=name, marks=marks[name in BY_DAY]) for name, case in by_id.items()]


@pytest.mark.parametrize(("system", "path"), every_case())
def test_real_servers_agree(system: str, path: Path) -> None:
    if obstacle := DrivenCase(path, type(installed(system))).obstacle:
        pytest.skip(f"Not driven. {obstacle}")
    assert command.main(system, [str(path)]) == 0


def case_file(folder: Path, *lines: str, head: str = "") -> Path:
    path = folder / "case.yaml"
    path.write_text(f"{head}\nsystem: postgresql\nscript: {list(lines)}\n", "utf-8")
    return path


@pytest.mark.slow
def test_a_broken_simulator_is_caught_and_only_agreement_is_recorded(tmp_path, monkeypatch, capsys) -> None:
    """No `expect` mentions the wrong value: every read is compared anyway."""
    version = installed("postgresql").version
    path = case_file(tmp_path, *LOST_WRITE, "read x from B", "wait until op(2).ok")
    preset = Path(shutil.copy(loader.FOLDER / "postgresql.toml", tmp_path))
    before = tomllib.loads(preset.read_text("utf-8"))
    monkeypatch.setattr(loader, "FOLDER", tmp_path)
    monkeypatch.setattr(command, "case_files", lambda preset, names: [path])
    monkeypatch.setattr(cases, "SETTLING_US", 0)
    answer_read = Replica.answer_read

    def answer_from_the_old_primary(replica, *request):
        replica.store["x"] = ("1", 0, None)
        answer_read(replica, *request)

    with monkeypatch.context() as broken:
        broken.setattr(Replica, "answer_read", answer_from_the_old_primary)
        assert command.main("postgresql", record=True) == 1
    assert "ok, none ≠ ok, 1 op(2): read x" in " ".join(capsys.readouterr().out.split())
    assert tomllib.loads(preset.read_text("utf-8")) == before

    assert command.main("postgresql", record=True) == 0
    after = tomllib.loads(preset.read_text("utf-8"))
    assert after == before | {"compared": {**after["compared"], "version": version, "cases": 1}}


@pytest.mark.parametrize(
    ("head", "line", "says"),
    [
        ("settings: {nodes: 5}", "wait 1ms", "exactly the nodes A, B, C"),
        ("settings: {flush: 1s}", "wait 1ms", "no setting called flush"),
        ("", "loss A B 5%", "loss in the simulator, but not on real PostgreSQL"),
        ("", "wait until lag(B) == 0", "don't show"),
        ("", "wait until ever(leader == A)", "don't show"),
        ("# Not driven: It needs a power failure.", "kill A", "It needs a power failure."),
    ],
)
def test_a_case_that_cannot_be_driven_says_why(tmp_path: Path, head: str, line: str, says: str) -> None:
    assert says in DrivenCase(case_file(tmp_path, line, head=head), driver("postgresql")).obstacle


@pytest.mark.parametrize(
    ("system", "names", "says"),
    [
        ("oracle", [], "There's no driver for oracle. Choose one of postgresql"),
        ("postgresql", ["99"], "There's no case 99."),
        ("etcd", [], "Couldn't find the program etcd. Install etcd"),
    ],
)
def test_bad_input_gets_a_sentence(system, names, says, tmp_path, monkeypatch, capsys) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    assert command.main(system, names) == 2
    assert capsys.readouterr().err.startswith(says)
