"""Python names, flags and JSON fields of earlier releases still work, wherever their code is today."""

from __future__ import annotations

import inspect
import io
import json
import pickle
import re
import subprocess
import sys
from collections.abc import Iterator
from importlib import import_module
from pathlib import Path
from typing import Any

import pytest

import server
from server import explore
from server.__main__ import main
from server.cluster import Simulation, Snapshot, commands
from server.cluster.settings import SECOND
from server.guarantees import Judges
from server.narration import Narrator, course
from server.rooms.catalogue import ours
from server.rooms.registry import Rooms
from server.run.run import Run
from server.run.scenario import read_scenario
from server.sharing.trace import write_trace
from server.web.stores.store import Store
from tests.released.corpus import CORPORA
from tests.support.real_rooms import opened_harness, play
from tests.support.serving import ROOT

DEFINED = [
    (module, name)
    for module, *names in map(str.split, (ROOT / "tests/released/4f31250/names.txt").read_text().splitlines())
    for name in names
]
"""Every function, class, method and constant without an underscore in 0.2.0, which had no list of its API."""


def test_every_row_of_the_table_leads_to_the_moved_thing() -> None:
    """Each old name gives the same object as its new one, and doesn't hide a name that's in use today."""
    for old, names in server.moved().items():
        for was, (new, now) in names.items():
            target = import_module(new)
            if was == "*":
                assert not hasattr(import_module(old), "__file__"), f"{old} still exists"
            elif "." in was and new.startswith("server.compat."):
                assert inspect.isfunction(getattr(target, now)), f"{old}.{was}"
            elif "." in was:
                kind, attribute = was.split(".")
                bases = getattr(import_module(old), kind).__mro__
                source = "".join(inspect.getsource(each) for each in bases if "server." in each.__module__)
                member = r"(?m)(def |self\.|^    ){}\b(\(|:|,| =)"
                assert re.search(member.format(now.partition(".")[0]), source), f"{old}.{was}"
                assert not re.search(member.format(attribute), source), f"{old}.{was} is in use"
            else:
                assert getattr(import_module(old), was) is getattr(target, now), f"{old}.{was}"


@pytest.mark.slow
def test_every_name_that_a_release_defined_is_still_there() -> None:
    def is_there(module: str, name: str) -> bool:
        kind, _, method = name.partition(".")
        found = getattr(import_module(f"server.{module}"), kind, ...)
        return found is not ... and (not method or hasattr(found, method))

    assert [each for each in DEFINED if not is_there(*each)] == []


def test_the_table_grows_only_for_released_names() -> None:
    """A new row is about a name that a corpus has, or that an earlier row leads to. Others are private."""
    earlier, new = (ROOT / "server/moved.txt").read_text("utf-8").split("\n# From here on")
    offered = {
        (check.removeprefix("names in server."), name)
        for corpus in CORPORA
        for check, found in corpus.expected.items()
        if check.startswith("names in ")
        for name in found["signatures"]
    }
    offered |= {*DEFINED, *((target, now) for _, _, target, now in rows(earlier))}
    for old, was, target, now in rows(new.partition("\n")[2]):
        member = "." in was and any(was == name or was.endswith(f".{name}") for _, name in offered)
        is_whole = was == "*" and any(module == old for module, _ in offered)
        assert member or is_whole or {(old, was), (old, "*")} & offered, f"{old}.{was} is private"
        offered.add((target, now))


def rows(text: str) -> Iterator[tuple[str, str, str, str]]:
    """Yield the old module and name, and the new ones, of each name in a part of moved.txt."""
    for old, target, *names in filter(None, (line.partition("#")[0].split() for line in text.splitlines())):
        for was, _, now in (name.partition("=") for name in names):
            yield old, was, target, now or was


def test_a_program_for_the_first_release_runs() -> None:
    """Old imports work in every spelling, and load only what they ask for."""
    program = """
import sys
import server.run, server.web, server.exports.mermaid
assert not {"flask", "server.run.run", "server.sharing.mermaid"} & set(sys.modules)
from server.scenario import *
from server.language import *
assert spoken_time(1_500) == "1.5ms"
from server.run import Run
from server.exports import Kind, mermaid
run = Run(scenario=read_scenario("script: [write x 1, wait 3s]", "mine"))
run.play_script()
print("".join(mermaid.write_mermaid(run)))
"""
    done = subprocess.run([sys.executable, "-c", program], cwd=ROOT, capture_output=True, encoding="utf-8")
    assert done.stderr == ""
    assert "sequenceDiagram" in done.stdout


@pytest.mark.slow
def test_only_old_names_load_old_code() -> None:
    """The server starts without `server.compat` and pydantic, and an old program still gets its model."""
    program = """
import sys
import server.__main__, server.web.app
assert not {"pydantic", "server.compat"} & set(sys.modules)
from server.progress import Progress, read_document
found = read_document(b'{"version": 1, "steps": {}, "quizzes": {}, "drills": {}}')
assert isinstance(found, Progress) and found.model_dump()["plans"] == {}
"""
    done = subprocess.run([sys.executable, "-c", program], cwd=ROOT, capture_output=True, encoding="utf-8")
    assert done.stderr == ""


def test_a_renamed_attribute_answers_to_its_old_name() -> None:
    """It can be read, called and set, even if it now belongs to a part of the object."""
    rooms: Any = Rooms(ours(), Store(None), lambda: 7.0)
    assert rooms.keeper is rooms.saver
    with rooms.turn() as wall:
        assert wall == 7.0
    rooms.backlog = len
    assert rooms.backlog is rooms.ticker.backlog is len
    rooms.store.close()


def test_pickles_with_an_old_path_load() -> None:
    """A pickle that names a class by its old module finds it."""
    assert pickle.loads(b"cserver.run\nRun\n.") is Run


@pytest.mark.parametrize(
    "line", ["from server.run import Ran", "from server.scenario import Ran", "import server.ran"]
)
def test_a_name_that_never_existed_is_an_import_error(line: str) -> None:
    """The table doesn't hide typos."""
    with pytest.raises(ImportError, match=r"[Rr]an"):
        exec(line)


def test_a_snapshot_continues_to_the_same_trace() -> None:
    """A restored simulation ends with the same events as the original, and doesn't disturb it."""
    original = Simulation(seed=7)
    original.execute(commands.Write("x", "1"))
    original.run_until(SECOND // 2)
    snapshot = original.snapshot()
    assert isinstance(snapshot, Snapshot)
    for run in (original, copy := Simulation.restored(snapshot)):
        run.execute(commands.Kill("leader"))
        run.run_until(20 * SECOND)
    assert copy.trace_sha256() == original.trace_sha256()
    assert copy.first_sequence == 0
    assert len(snapshot.trace) < len(copy.trace)
    assert copy.leader(partition=copy.partition_of("x")) is copy.nodes[original.leader().name]


def test_the_state_and_the_trace_keep_their_first_fields() -> None:
    """`led_terms` outlasts a leader, a new node becomes a `voter`, and events name their `partition`."""
    run = Run(
        scenario=read_scenario("script: [kill leader, wait 15s, add D, wait 15s, add E, kill leader]", "mine")
    )
    run.play_script()
    state = run.picture.state
    started = [
        each for each in json.loads("".join(write_trace(run)))["events"] if each["name"] == "leader.started"
    ]
    assert state["leaders"] == [None]
    assert state["led_terms"] == [started[-1]["facts"]["term"]] != [1]
    assert started[-1]["facts"]["partition"] == 0
    assert [name for name, node in state["nodes"].items() if node["voter"]] == ["A", "B", "C", "D"]


def test_explore_takes_the_textbook_system(tmp_path: Path) -> None:
    """`--system textbook` is accepted, and any other system is refused."""
    words = ["explore", "--seeds", "1", "--policy", "quorum", "--out", str(tmp_path), "--system"]
    assert main([*words, "textbook"]) == 0
    with pytest.raises(SystemExit, match="2"):
        main([*words, "kafka"])


def test_the_explore_function_takes_a_system(tmp_path: Path) -> None:
    """By position or by name, `textbook` explores the protocol `votes`. Another system is refused."""
    rest: dict[str, Any] = {"policy": "quorum", "off": [], "out": str(tmp_path), "to": io.StringIO()}
    assert explore.main("1", "0", "textbook", **rest) == 0
    assert explore.main("1", "0", system="textbook", **rest) == 0
    assert explore.main("1", "0", system="kafka", **rest) == 2


def test_a_trace_can_be_told_without_judges_or_a_shard() -> None:
    """`Narrator()`, `course` without a shard and `Life.partition` agree with today's forms."""
    simulation = Simulation(seed=7)
    for command in (commands.Write("x", "1"), commands.Kill("leader")):
        simulation.execute(command)
        simulation.run_until(simulation.now_us + 10 * SECOND)
    trace, judges = simulation.trace, Judges()
    alone, narrator = Narrator(), Narrator(judges)
    for event in trace:
        assert alone.tell(event) == narrator.tell(event)
        judges.observe(event)
    (life,) = judges.ledger.lives.values()
    assert life.partition == life.shard == 0
    end = trace[-1].sequence
    links = course(trace, life.operation, 0, end, False)
    assert links
    assert course(trace, life.operation, end, False) == links
    assert course(trace, life.operation, end, is_lost=False) == links
    assert course(trace, life.operation, end=end, is_lost=False) == links


def test_actions_still_carry_out_a_command() -> None:
    harness = opened_harness(Store(None))
    actions = harness.rooms.restart.__self__
    harness.take(actions.command("tab", "write y 7"))
    assert play(harness).commands[-1].text == "write y 7"
