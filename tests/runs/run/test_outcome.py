"""Tests for the headless runner: it plays a scenario file, prints a document and sets an exit status."""

from __future__ import annotations

import io
import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from server.runs.run.branches import TimedCommand
from server.runs.run.outcome import outcome_of, run_file
from server.runs.run.run import Run
from server.runs.run.run_files import load_scenario
from server.runs.run.scenario_reader import LINES_MAX, read_scenario
from server.simulator.cluster.commands import AddNode, CommandRefused, Kill
from server.simulator.cluster.events import LeaderLearned
from server.simulator.files.text import FILE_BYTES_MAX
from tests.support.serving import ROOT

SCENES = ROOT / "lessons" / "scenes"

WriteFile = Callable[[str], Path]


@pytest.fixture
def scenario_file(tmp_path: Path) -> WriteFile:
    """Return a function that writes `story.yaml` and returns its path."""

    def write(text: str) -> Path:
        path = tmp_path / "story.yaml"
        path.write_text(text, encoding="utf-8")
        return path

    return write


def outcome(path: Path, capsys: pytest.CaptureFixture[str]) -> tuple[int, str, str]:
    """Play a scenario file and return its exit status, output and error output."""
    out = io.StringIO()
    status = run_file(path, as_json=True, out=out)
    return status, out.getvalue(), capsys.readouterr().err


# --- exit statuses -------------------------------------------------------------------------------


def test_status_is_zero_when_every_expectation_held(
    scenario_file: WriteFile, capsys: pytest.CaptureFixture[str]
) -> None:
    """The exit status is 0 when every expectation holds."""
    path = scenario_file("script: [write x 1, wait until acknowledged == 1, expect lost == 0]")
    status, out, err = outcome(path, capsys)
    assert (status, err) == (0, "")
    assert [each["held"] for each in json.loads(out)["expectations"]] == [True]


@pytest.mark.parametrize(
    ("script", "text"),
    [
        ("[write x 1, wait 5s, expect lost == 1]", "lost == 1"),
        ("[wait until lost == 1 within 3s, write x 1]", "wait until lost == 1 within 3s"),
    ],
)
def test_status_is_one_when_an_expectation_did_not_hold(
    script: str, text: str, scenario_file: WriteFile, capsys: pytest.CaptureFixture[str]
) -> None:
    """A failed expectation or timed-out wait gives exit status 1 and still prints the whole document."""
    status, out, err = outcome(scenario_file(f"script: {script}"), capsys)
    assert (status, err) == (1, "")
    document = json.loads(out)
    assert document["expectations"] == [{"text": text, "held": False}]
    assert len(document["operations"]) == 1


def test_later_expectations_are_judged_after_one_has_failed(scenario_file: WriteFile) -> None:
    """A failed expectation doesn't stop later ones from being checked."""
    run = Run(scenario=load_scenario(scenario_file("script: [expect lost == 1, expect lost == 0]")))
    run.play_script()
    assert [each.held for each in run.script.expectations] == [False, True]


REFUSED = {
    "unknown field": ("sead: 7", "there is no field 'sead'"),
    "not YAML": ("title: [", "line 1: this isn't valid YAML"),
    "tab": ("script:\n\t- write x 1", "line 2: this isn't valid YAML: this line begins with a tab"),
    "not a mapping": ("- write x 1", "a scenario is a mapping"),
    "empty": ("", "a scenario is a mapping"),
    "bad system": ("system: oracle", "system: there's no system 'oracle'. Systems: textbook,"),
    "seed a word": ("seed: seven", "seed: a whole number from 0 to "),
    "seed negative": ("seed: -1", "seed: a whole number"),
    "seed a fraction": ("seed: 1.5", "seed: a whole number"),
    "seed a switch": ("seed: yes", "seed: a whole number"),
    "seed too large": (f"seed: {10**30}", "seed: a whole number"),
    "title a list": ("title: [7]", "title: this must be a text"),
    "title too long": ("title: " + "long " * 500, "title: this must be a text of at most 2,000 characters."),
    "settings a list": ("settings: [flush]", "settings: this must be a mapping"),
    "unknown setting": ("settings: {flsh: 5ms}", "flsh"),
    "bad value of a setting": ("settings: {replication: maybe}", "maybe"),
    "setting out of range": ("settings: {nodes: 99}", "nodes"),
    "settings that do not fit together": (
        "settings: {election-timeout-min: 9s}",
        "shortest election timeout",
    ),
    "script a text": ("script: write x 1", "script: this must be a list"),
    "script too long": ("script: [" + "heal," * (LINES_MAX + 1) + "]", "2000 commands"),
    "unknown command": ("script: [write x 1, wriet x 2]", "script, entry 2 ('wriet x 2'): "),
    "bad condition": ("script: [expect leeder == A]", "script, entry 1 ('expect leeder == A'): "),
    "command a number": ("script: [heal, 7]", "script, entry 2: a command must be text, not '7'."),
    "timed entry without do": ("script: [{at: 1s}]", "script, entry 1: a timed entry needs `at` and `do`."),
    "bad time": ("script: [{at: soon, do: heal}]", "script, entry 1: at takes a time such as 1500ms"),
    "time beyond a day": ("script: [{at: 100000s, do: heal}]", "script, entry 1: at takes a time"),
    "at in the past": (
        "script: [wait 3s, {at: 2s, do: kill A}]",
        "script, entry 2 ('kill A'): this is due at 2 s, but it's already 3 s",
    ),
    "refused by the cluster": ("script: [kill A, kill A]", "script, entry 2 ('kill A'): A is already dead."),
    "huge": ("about: " + "x" * FILE_BYTES_MAX, "The limit is 256 KiB"),
    "billion laughs": (
        "a: &a [x]\nb: &b [*a,*a,*a,*a,*a,*a,*a,*a,*a]\nc: &c [*b,*b,*b,*b,*b,*b,*b,*b,*b]\nscript: *c",
        "line 1: a scenario can't use YAML references (& and *). Write the value out instead.",
    ),
    "deeply nested": ("script: " + "[" * 1_000, "nested too deeply"),
    "python object": ("title: !!python/object/apply:os.getcwd []", "a text that begins with ! needs quotes"),
}


@pytest.mark.parametrize("case", REFUSED)
def test_bad_file_is_refused_with_one_sentence_and_status_two(
    case: str, scenario_file: WriteFile, capsys: pytest.CaptureFixture[str]
) -> None:
    """An invalid scenario gives exit status 2 and a one-line error that names the file and the problem."""
    text, says = REFUSED[case]
    status, out, err = outcome(scenario_file(text), capsys)
    assert (status, out) == (2, "")
    assert says in err
    assert err.startswith("story.yaml"), "the file is named"
    assert err.rstrip().endswith((".", "?"))
    assert len(err.rstrip().splitlines()) == 1
    assert len(err) < 600
    assert "Traceback" not in err


@pytest.mark.parametrize("kind", ["missing", "folder", "binary"])
def test_file_that_cannot_be_read_is_refused(
    kind: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """A missing or unreadable file gives exit status 2 and an error that names it."""
    path = tmp_path / "story.yaml"
    if kind == "folder":
        path.mkdir()
    elif kind == "binary":
        path.write_bytes(b"\xff\xfe\x00\x01")
    status, out, err = outcome(path, capsys)
    assert (status, out) == (2, "")
    assert "story.yaml" in err
    assert err.rstrip().endswith(".")


# --- scenario files ------------------------------------------------------------------------------


def test_settings_are_written_as_they_are_spoken() -> None:
    """Settings accept unquoted YAML values such as `off` and `5`."""
    text = "settings: {idempotent-retries: off, nodes: 5, flush: 20ms, replication: semi-sync}"
    assert read_scenario(text, "x").settings == {
        "idempotent-retries": False, "nodes": 5, "flush": 20_000, "replication": "semi-sync",
    }  # fmt: skip


def test_timed_entries_happen_at_their_time() -> None:
    """`at` counts from the start of the run; several commands may share one moment."""
    text = """
script:
  - at: 1500ms
    do: write x 1
  - at: 2s
    do: [kill C, expect time == 2s]
  - wait 1s
  - expect time == 3s
"""
    run = Run(scenario=read_scenario(text, "x"))
    run.play_script()
    assert run.commands == [TimedCommand(1_500_000, "write x 1"), TimedCommand(2_000_000, "kill C")]
    assert [each.held for each in run.script.expectations] == [True, True]


def test_wait_until_ends_at_the_very_event_that_makes_it_true() -> None:
    """The command after a `wait until` runs at the moment the condition becomes true."""
    text = "script: [write x 1, wait until last_write.outcome == ok, kill leader]"
    run = Run(scenario=read_scenario(text, "x"))
    run.play_script()
    (ended,) = [event for event in run.simulation.trace if event.name == "operation.ended"]
    assert (run.commands[-1].at_us, run.commands[-1].text) == (ended.at_us, "kill leader")


@pytest.mark.parametrize("stretch_us", [1, 100_000, 777_777, 10**12])
def test_script_played_in_stretches_gives_the_same_run(stretch_us: int) -> None:
    """Playing a script in stretches gives the same trace as playing it all at once."""
    scenes = ROOT / "lessons" / "scenes"
    scenario = load_scenario(scenes / "06-election.yaml")
    whole, pieces = Run(scenario=scenario), Run(scenario=scenario)
    whole.play_script()
    until_us = 0
    while not pieces.script.is_done:
        # If nothing is due in this stretch, extend it to the next event.
        due = [at_us for at_us in (pieces.next_at_us(), pieces.script.next_at_us()) if at_us is not None]
        until_us = max(until_us + stretch_us, min(due))
        pieces.play_script(until_us)
    assert [each.held for each in pieces.script.expectations] == [True] * len(pieces.script.expectations)
    end_us = max(whole.now_us, pieces.now_us)
    for run in (whole, pieces):
        run.advance(end_us)
    assert pieces.simulation.trace_sha256() == whole.simulation.trace_sha256()


def test_script_leaves_a_room_to_its_visitors() -> None:
    """`wait` and `expect` are refused outside a scenario."""
    run = Run()
    for text in ("wait 2s", "expect lost == 0"):
        with pytest.raises(CommandRefused, match="only work in a scenario"):
            run.command(text)
    assert run.commands == []


# --- the document --------------------------------------------------------------------------------

STORY = """
title: A story
seed: 7
settings: {replication: async, flush: 20ms}
script:
  - write x 1
  - wait until last_write.outcome == ok
  - wait 2s
  - partition A client 1 | B C client 2
  - write x 2
  - cas y none 1 by 2
  - wait until leaders == 2 within 20s
  - write x 3 by 2 to leader
  - wait 3s
  - heal
  - wait 5s
  - kill C
  - read x by 2 from A
  - delete x by 2
  - wait 2s
  - write z 1
  - expect lost == 1
"""

TEXT_OR_NONE = (str, type(None))
NUMBER_OR_NONE = (int, type(None))
ENTRY = {"index": int, "term": int, "kind": str, "key": TEXT_OR_NONE, "value": TEXT_OR_NONE}
OPERATION = {
    "id": int, "client": int, "kind": str, "key": str, "value": TEXT_OR_NONE, "node": str,
    "called_ms": int, "returned_ms": NUMBER_OR_NONE, "outcome": str, "result": TEXT_OR_NONE,
}  # fmt: skip
NODE = {
    "state": str, "role": str, "term": int, "log": list, "commit_index": int, "applied_index": int,
    "store": dict, "discarded": list,
}  # fmt: skip
GUARANTEES = {
    "acknowledged": int, "lost": list, "linearizable": bool, "read_your_writes": bool,
    "monotonic_reads": bool, "monotonic_writes": bool,
    "writes_follow_reads": bool, "consistent_prefix": bool, "bounded_staleness": bool,
    "one_leader_per_term": bool, "log_matching": bool, "committed_never_lost": bool,
}  # fmt: skip
DOCUMENT = {
    "title": str, "system": str, "seed": int, "settings": dict, "modified": list,
    "end_ms": int, "trace_sha256": str,
    "leader": TEXT_OR_NONE, "term": int, "nodes": dict, "operations": list, "guarantees": dict,
    "expectations": list,
}  # fmt: skip


def check_shape(part: dict[str, Any], shape: dict[str, Any]) -> None:
    """Check that `part` has exactly these fields, in this order and of these types (a bool isn't an int)."""
    assert list(part) == list(shape)
    for name, kind in shape.items():
        assert isinstance(part[name], kind), name
        assert kind is bool or not isinstance(part[name], bool), name


@pytest.fixture(scope="module")
def document() -> dict[str, Any]:
    """Return the story's final document after a round trip through JSON."""
    run = Run(scenario=read_scenario(STORY, "story.yaml"))
    run.play_script()
    read: dict[str, Any] = json.loads(json.dumps(outcome_of(run)))
    return read


def test_document_has_exactly_the_published_fields(document: dict[str, Any]) -> None:
    """The document has exactly the published fields, in order and with the right types."""
    check_shape(document, DOCUMENT)
    check_shape(document["guarantees"], GUARANTEES)
    assert list(document["nodes"]) == ["A", "B", "C"]
    for node in document["nodes"].values():
        check_shape(node, NODE)
        for entry in [*node["log"], *node["discarded"]]:
            check_shape(entry, ENTRY)
    for operation in document["operations"]:
        check_shape(operation, OPERATION)
    for expectation in document["expectations"]:
        check_shape(expectation, {"text": str, "held": bool})


def test_document_says_what_happened(document: dict[str, Any]) -> None:
    """The document reports the run's settings, nodes, operations, guarantees and expectations."""
    assert (document["title"], document["system"], document["seed"]) == ("A story", "textbook", 7)
    assert document["settings"] == {"replication": "async", "flush": "20ms"}
    assert len(document["trace_sha256"]) == 64
    nodes = document["nodes"]
    assert [nodes[name]["state"] for name in "ABC"] == ["up", "up", "dead"]
    assert nodes["C"]["role"] == "follower", "a dead node is shown as what it would come back as"
    assert [entry["value"] for entry in nodes["A"]["discarded"]] == ["2"]
    assert document["guarantees"]["lost"] == [2]
    assert {each["outcome"] for each in document["operations"]} <= {"ok", "failed", "unknown", "pending"}
    assert document["operations"][0] == {
        "id": 1, "client": 1, "kind": "write", "key": "x", "value": "1", "node": "A",
        "called_ms": 0, "returned_ms": document["operations"][0]["returned_ms"], "outcome": "ok",
        "result": None,
    }  # fmt: skip
    assert document["operations"][-1]["outcome"] == "pending"
    assert document["operations"][-1]["returned_ms"] is None
    assert document["expectations"] == [{"text": "lost == 1", "held": True}]


def test_document_of_a_run_without_a_leader() -> None:
    """Without a leader, the document's `leader` is null and its `term` is the highest of any node."""
    run = Run(scenario=read_scenario("script: [kill A, kill B, wait 20s]", "x"))
    run.play_script()
    document = outcome_of(run)
    assert document["leader"] is None
    assert document["term"] == max(node["term"] for node in document["nodes"].values()) > 1


def test_document_holds_every_operation_of_a_long_run(
    scenario_file: WriteFile, capsys: pytest.CaptureFixture[str]
) -> None:
    """The document lists every operation of a long run, not only the last 200."""
    _, out, _ = outcome(scenario_file("script: [load writes 20/s, wait 20s, load stop, wait 3s]"), capsys)
    operations = json.loads(out)["operations"]
    assert [each["id"] for each in operations] == list(range(1, len(operations) + 1))
    assert len(operations) > 200


def test_seed_settings_and_commands_are_the_whole_run(document: dict[str, Any]) -> None:
    """Replaying the recorded commands with the same seed and settings gives the same trace."""
    scenario = read_scenario(STORY, "story.yaml")
    first = Run(scenario=scenario)
    first.play_script()
    again = Run(scenario.seed, scenario.settings)
    for command in first.commands:
        again.advance(command.at_us)
        again.command(command.text)
    again.advance(first.now_us)
    assert again.simulation.trace_sha256() == first.simulation.trace_sha256() == document["trace_sha256"]


def test_plain_output_tells_the_story(scenario_file: WriteFile, capsys: pytest.CaptureFixture[str]) -> None:
    """Plain output shows the title, the events with their times and a mark for each expectation."""
    out = io.StringIO()
    text = "title: Two\nscript: [write x 1, wait 3s, expect lost == 0, expect lost == 1]"
    assert run_file(scenario_file(text), as_json=False, out=out) == 1
    first, *told, held, not_held, actual = out.getvalue().splitlines()
    assert first == "Two"
    assert (held, not_held, actual) == ("  ✓ lost == 0", "  ✗ lost == 1", "    lost is 0.")
    assert len(told) >= 3
    assert all(line[8:12] == " s  " and float(line[:8]) >= 0 for line in told)
    assert capsys.readouterr().err == ""


def test_ledger_tells_each_write_from_call_to_fate() -> None:
    """The ledger lists writes newest first, with the nodes that have each one and why it was lost."""
    run = Run(scenario=load_scenario(SCENES / "03-async-loss.yaml"))
    run.play_script()
    lost, *kept = run.ledger()
    assert (lost["operation"], lost["label"], lost["is_present"]) == (3, "x=3", False)
    assert "never received it" in lost["lost_because"]
    assert list(lost["entries"][0]["copies"]) == ["A"]
    assert [line["operation"] for line in kept] == [2, 1]
    for line in kept:
        assert line["is_present"]
        assert line["lost_because"] is None
        assert sorted(line["entries"][0]["copies"]) == ["A", "B", "C"]


def test_ledger_keeps_a_lost_write_that_the_state_has_forgotten() -> None:
    run = Run(scenario=load_scenario(SCENES / "03-async-loss.yaml"), operations_shown=10)
    run.play_script()
    lost = run.ledger()[0]
    assert lost["returned_us"] < lost["lost_us"] <= run.now_us
    for value in range(20):
        run.command(f"write y {value}")
        run.advance(run.now_us + 1_000_000)
    assert str(lost["operation"]) not in run.state["operations"]
    assert run.ledger()[-1] == lost


def test_evidence_names_the_operations_of_a_breach() -> None:
    """The evidence for a broken promise names its operations; a kept promise has no evidence."""
    run = Run(scenario=load_scenario(SCENES / "03-async-loss.yaml"))
    run.play_script()
    assert [finding["operations"] for finding in run.evidence("durable")] == [[3]]
    assert [finding["operations"] for finding in run.evidence("linearizable")] == [[2, 3, 4]]
    assert run.evidence("log_matching") == []
    with pytest.raises(CommandRefused, match=r"There is no promise called honesty\. Promises: durable, "):
        run.evidence("honesty")


def test_whom_clients_take_for_the_leader_is_what_they_believe() -> None:
    """The picture shows which node a client believes is the leader, or none after getting no answer."""
    run = Run(seed=3)
    believed = []
    for line, seconds in (("write x 1", 2), ("kill A", 1), ("write x 2", 6), ("write x 3", 20)):
        run.command(line)
        run.advance(run.now_us + seconds * 1_000_000)
        believed.append(run.state["clients"]["1"]["knows"][0])
        assert believed[-1] == run.simulation.clients["1"].discovery.leaders[0]
    leader = run.simulation.leader()
    assert leader is not None
    assert believed == ["A", "A", None, leader.name]


def test_a_read_of_the_leader_teaches_a_client_who_leads() -> None:
    """A client learns about a new leader from a read, and the trace records it."""
    run = Run(seed=3, settings={"failover": "manual"})
    assert run.state["clients"]["1"]["knows"][0] == "A"
    run.command("promote B")
    run.advance(run.now_us + 1_000_000)
    assert run.state["clients"]["1"]["knows"][0] == "A"
    run.command("read x")
    run.advance(run.now_us + 2_000_000)
    assert run.state["operations"]["1"]["outcome"] == "ok"
    assert run.state["clients"]["1"]["knows"][0] == "B"
    learned = [event for event in run.simulation.trace if isinstance(event, LeaderLearned)]
    assert [(event.client, event.leader) for event in learned] == [("1", "B")]


def test_a_follower_keeps_its_number() -> None:
    """Followers keep their numbers when another node dies; an old leader returns under its successor's."""
    script = "script: [kill B, wait 1s, restart B, kill A, wait 20s, restart A]"
    run = Run(scenario=read_scenario(script, "x"))

    def numbers() -> dict[str, int | None]:
        return {name: node["replicas"][0]["follower_number"] for name, node in run.state["nodes"].items()}

    run.advance(500_000)
    assert numbers() == {"A": None, "B": 1, "C": 2}
    run.play_script()
    assert run.state["leaders"] == ["C"]
    assert numbers() == {"A": 2, "B": 1, "C": None}
    run.execute(AddNode("D"))
    assert numbers()["D"] == 3


def test_each_speaker_keeps_a_lane_of_its_own() -> None:
    """Candidates never share or change lanes, and the one that wins moves to the first when it's alone."""
    timeouts = {"election-timeout-min": 3_000_000, "election-timeout-max": 3_300_000}
    run = Run(seed=3, settings={"nodes": 5, **timeouts})
    run.command("kill A")
    lanes: dict[str, int] = {}
    most = 0
    while run.state["leaders"] == [None] or len(lanes) > 1:
        run.step()
        replicas = {name: node["replicas"][0] for name, node in run.state["nodes"].items()}
        before, lanes = (
            lanes,
            {name: each["lane"] for name, each in replicas.items() if each["lane"] is not None},
        )
        assert len(set(lanes.values())) == len(lanes)
        assert len(lanes) == 1 or all(lanes[name] == before[name] for name in lanes.keys() & before.keys())
        for name in lanes:
            granted = {voter for voter, is_granted in replicas[name]["ballots"].items() if is_granted}
            assert set(replicas[name]["votes"]) <= granted | {name}, "a vote is cast before it's counted"
        most = max(most, len(lanes))
    assert most > 2
    assert list(lanes.values()) == [0]


def test_killing_the_new_leader_names_the_old_one() -> None:
    """When the new leader dies, the narration says that the old one still thinks it's the leader."""
    script = "settings: {failover: manual}\nscript: [partition A | B C, promote B]"
    run = Run(scenario=read_scenario(script, "x"))
    run.play_script()
    run.take_steps()
    run.execute(Kill("leader"))
    told = [step["text"] for step in run.take_steps() if step["name"] == "node.killed"]
    assert told == ["B is dead. It was the leader. A still thinks it's the leader, but B had taken over."]


def test_what_a_leader_knows_of_its_followers_is_shown() -> None:
    """The picture shows how far each follower's log matches, as the leader has recorded it."""
    run = Run(5, {"replication": "quorum", "failover": "manual"})
    run.command("write x 1")
    run.advance(2_000_000)
    run.command("cut A C")
    run.command("write x 2")
    run.advance(4_000_000)
    run.command("kill B")
    run.command("restart B")
    run.advance(9_500_000)
    leader = run.simulation.leader()
    assert leader is not None
    role: Any = leader.replicas[0].role
    shown = run.state["nodes"][leader.name]["replicas"][0]["progress"]
    assert {name: each["match"] for name, each in shown.items()} == {
        name: each.received_index for name, each in role.progress.items()
    }
    assert {each["match"] for each in shown.values()} == {1, 2}
    assert {name: each["held"] for name, each in shown.items()} == {
        name: each.flushed_index for name, each in role.progress.items()
    }
    followers = [name for name in "ABC" if name != leader.name]
    assert all(run.state["nodes"][name]["replicas"][0]["progress"] == {} for name in followers)


def test_only_messages_with_news_are_counted() -> None:
    """A repeated entry or answer says nothing new, unless the first one was lost."""
    run = Run(seed=5)
    run.command("write x 1")
    run.command("drop next append A -> C")
    told: dict[str, list[tuple[str, int]]] = {"B": [], "C": []}
    seen: set[int] = set()
    while run.now_us < 6_000_000:
        run.step()
        for message in run.state["messages"].values():
            if message["id"] in seen or message["kind"] not in ("append", "reply"):
                continue
            seen.add(message["id"])
            node = message["source"] if message["kind"] == "reply" else message["target"]
            told[node].append((message["kind"], message["count"]))
    for node, appends in (("B", 1), ("C", 2)):
        assert [kind for kind, count in told[node] if count == 1] == ["append"] * appends + ["reply"]
        assert {count for _, count in told[node]} == {0, 1}


def test_many_breaches_of_one_promise_at_one_event_are_told_once() -> None:
    """If one event breaks a promise several times, it's narrated once with a count of the others."""
    run = Run(7, {"jitter": 0})
    run.command("partition A client 1 | B C client 2")
    for value in range(1, 6):
        run.command(f"write x {value}")
        run.advance(run.now_us + 1_000_000)
    run.advance(run.now_us + 8_000_000)
    run.command("heal")
    run.advance(run.now_us + 3_000_000)
    run.command("write x 9")
    run.advance(run.now_us + 10_000_000)
    texts = [step["text"] for step in run.take_steps() if step["text"] and "log has only" in step["text"]]
    assert len(texts) == 1
    assert texts[0].count("log has only") == 1
    assert "(and 4 more)" in texts[0]


def test_a_follower_may_answer_a_leader_that_has_left() -> None:
    """A run goes on when a follower confirms entries to a leader whose machine is gone by now."""
    run = Run(settings={"nodes": 5, "flush": 400_000})
    run.command("write x 1")
    run.command("remove A")
    run.advance(10_000_000)
    assert "A" not in run.state["nodes"]
    assert run.evaluate("leader != A")


def test_a_file_that_changes_a_static_setting_plays_without_that_line(tmp_path, capsys) -> None:
    """Running brokers refuse the change, so C stays in the ISR, also once the file is a stored room's."""
    script = "cut A C, write x 1 as 1, set replica.lag.time.max.ms 2000, wait 6s, expect count(in_sync) == 3"
    text = f"system: kafka\nscript: [{script}]"
    (path := tmp_path / "old.yaml").write_text(text)
    assert run_file(path, as_json=False) == 0
    assert "Entry 3 of the script is skipped. Kafka can't change replica.lag" in capsys.readouterr().err
    assert read_scenario(text, "", is_saved=True).script[2] == read_scenario(text, "").script[2]
