"""A learner's code never runs on the server: nothing there can load it, and no text can choose its family."""

from __future__ import annotations

import ast
import re

import pytest

from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.runs.sharing import links
from server.simulator.cluster import SETTINGS, CommandRefused, Settings, Simulation
from server.simulator.cluster.families import FAMILIES, LAB, PROTOCOLS
from server.simulator.systems import SYSTEMS
from tests.support.serving import ROOT

DATA_ONLY = {"server.teaching.lab.stages", "server.teaching.lab.limits"}
OUR_PROGRAMS = "server.teaching.lab.peers.programs"


def lab_imports(text: str) -> set[str]:
    """Return the modules of the lab that a source imports."""
    found = set()
    for item in ast.walk(ast.parse(text)) if re.search(r"\blab\b", text) else ():
        if isinstance(item, ast.Import):
            found |= {each.name for each in item.names}
        elif isinstance(item, ast.ImportFrom):
            is_package = item.module in ("server", "server.lab", "server.teaching", "server.teaching.lab")
            found |= {f"{item.module}.{each.name}" if is_package else str(item.module) for each in item.names}
    return {name for name in found if re.match(r"server\.(teaching\.)?lab\b", name)}


def test_only_the_command_line_imports_more_than_the_labs_data() -> None:
    """So no route, socket event, link or file has a way to the code that compiles a learner's."""
    sources = {
        path.relative_to(ROOT).as_posix(): path.read_text("utf-8") for path in ROOT.glob("server/**/*.py")
    }
    outside = {
        name: lab_imports(text) - DATA_ONLY
        for name, text in sources.items()
        if "server/teaching/lab/" not in name
    }
    assert {name: found for name, found in outside.items() if found} == {
        "server/lab.py": {"server.teaching.lab.node"},
        "server/__main__.py": {"server.teaching.lab.command"},
        "server/hosts/web/app.py": {OUR_PROGRAMS},
    }
    loaded = ("__init__.py", "node.py", "limits.py", "stages/__init__.py")
    assert (
        not set().union(*(lab_imports(sources[f"server/teaching/lab/{name}"]) for name in loaded)) - DATA_ONLY
    )
    running = [name for name, text in sources.items() if re.search(r"(?<![\w.`])(exec|eval)\(", text)]
    assert set(running) <= {"server/teaching/lab/program.py", "server/hosts/in_browser/archives.py"}


def test_our_own_programs_run_without_the_code_that_compiles_a_learners() -> None:
    imported = (
        lab_imports(path.read_text("utf-8")) for path in ROOT.glob("server/teaching/lab/peers/**/*.py")
    )
    outside = {
        name for names in imported for name in names if not name.startswith("server.teaching.lab.peers")
    }
    assert outside == {"server.lab.Request", "server.teaching.lab.node", "server.teaching.lab.limits"}


@pytest.mark.parametrize(
    "program", ["lab", "mine.py", "server.teaching.lab.program", "class Replica(Node): pass"]
)
def test_a_program_is_only_ever_one_of_our_names(program: str) -> None:
    with pytest.raises(CommandRefused, match="must be one of"):
        Run(settings={"protocol": "primary", "failover": "manual", "program": program})


def test_no_table_has_the_family() -> None:
    assert LAB not in (*FAMILIES.values(), *PROTOCOLS.values())
    assert LAB.protocol not in SETTINGS["protocol"].choices
    assert LAB not in [system.defaults.family for system in SYSTEMS.values()]


@pytest.mark.parametrize("name", ["protocol", "system", "harness", "family"])
def test_no_setting_command_file_or_link_can_name_it(name: str) -> None:
    with pytest.raises(CommandRefused):
        Run(settings={name: "lab"})
    with pytest.raises(CommandRefused):
        Run().command(f"set {name} lab")
    with pytest.raises(CommandRefused):
        Run(scenario=read_scenario(f"settings: {{ {name}: lab }}\nscript: [write x 1]", "a file"))
    assert links.read_link("v=1&set=protocol:fetch").settings == {"protocol": "fetch"}
    with pytest.raises(CommandRefused):
        links.read_link(f"v=1&set={name}:lab")


def test_its_name_alone_brings_no_code() -> None:
    """The program comes only as a Python object, which no stored or sent text can hold."""
    with pytest.raises(AssertionError):
        Simulation(Settings(protocol="lab"))
