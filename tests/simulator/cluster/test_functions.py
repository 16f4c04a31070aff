"""Writes whose value the nodes work out, under each `log-format`."""

from __future__ import annotations

from typing import Any

import pytest

from server.observers.language import parse, print_command
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.simulator.cluster.commands import CommandRefused, Compute

STATEMENTS = "log-format: statements, failover: manual"


def played(script: str, settings: str = STATEMENTS, system: str = "textbook") -> Run:
    text = f"system: {system}\nsettings: {{{settings}}}\nscript: [{script}]"
    run = Run(scenario=read_scenario(text, "functions.yaml"))
    run.play_script()
    return run


def values(run: Run, key: str = "x") -> list[Any]:
    return [run.facts().values(node).get(key) for node in run.facts().nodes()]


def agrees(run: Run) -> bool | None:
    return run.judges.verdicts()["state_machine_agreement"].held


@pytest.mark.parametrize("system", ["textbook", "mysql", "mariadb"])
@pytest.mark.parametrize("log_format", ["rows", "statements", "mixed"])
@pytest.mark.parametrize("call", ["now()", "rand()", "sysdate()", "uuid()"])
def test_only_a_statement_without_its_input_differs(system: str, log_format: str, call: str) -> None:
    script = f"latency A -> B 2s, compute x {call}, wait 5s"
    run = played(script, f"log-format: {log_format}, failover: manual", system)
    first, late, _ = values(run)
    is_safe = log_format != "statements" or call in ("now()", "rand()")
    assert late not in (None, call)
    assert (late == first, agrees(run)) == (is_safe, is_safe)
    assert run.judges.verdicts()["log_matching"].held
    assert run.state["summary"]["tone"] == ("good" if is_safe else "bad")


def test_a_text_that_looks_like_a_function_stays_text() -> None:
    run = played("write x uuid(), compute y uuid(), wait 3s")
    assert values(run) == ["uuid()"] * 3
    labels = [entry["label"] for entry in run.state["nodes"]["A"]["replicas"][0]["log"]]
    assert sorted(labels) == ['x="uuid()"', "y=uuid()"]


@pytest.mark.parametrize("system", ["textbook", "mariadb"])
def test_a_restart_keeps_a_result_and_a_rebuild_makes_a_new_one(system: str) -> None:
    script = "compute x uuid(), wait 3s"
    before = values(played(script, system=system))
    assert values(played(f"{script}, kill A, kill B, restart A, restart B, wait 5s", system=system)) == before
    rebuilt = values(played(f"{script}, rebuild B, wait 20s", system=system))
    assert rebuilt[1] not in (None, *before)


def test_a_snapshot_has_the_leaders_result() -> None:
    script = "kill C, compute x uuid(), wait 2s, write y 1, wait 2s, write y 2, wait 2s, restart C, wait 5s"
    first, replayed, copied = values(played(script, f"{STATEMENTS}, keep-log: 1"))
    assert first == copied != replayed


def test_an_errant_statement_runs_again_on_the_other_replica() -> None:
    script = "compute x uuid() to B, wait 1s, kill A, promote B, rejoin C, wait 5s"
    _, own, other = values(played(script, system="mysql"))
    assert own == values(played("compute x uuid() to B, wait 1s", system="mysql"))[1]
    assert other not in (None, own)


@pytest.mark.parametrize(
    ("settings", "nodes", "is_linearizable"),
    [("", "ABC", True), (STATEMENTS, "AA", True), (STATEMENTS, "BB", True), (STATEMENTS, "AB", False)],
)
def test_clients_can_only_tell_once_they_see_two_results(
    settings: str, nodes: str, is_linearizable: bool
) -> None:
    reads = ", ".join(f"read x from {node}, wait 1s" for node in nodes)
    run = played(f"compute x uuid(), wait 3s, {reads}", settings)
    assert run.judges.summary()["linearizable"] is is_linearizable
    assert ("one write to x was read as" in run.judges.verdicts()["linearizable"].says) is not is_linearizable


def test_no_sentence_calls_a_different_result_fine() -> None:
    run = played("compute x uuid(), wait 3s, read x from B, wait 1s")
    first, own, _ = values(run)
    assert run.state["summary"]["text"].endswith(f"But A has x={first}, from the same write.")
    judgement = run.judges.read(2)
    assert judgement is not None
    assert judgement.says == f"B answered x={own}, its own result of a write that first gave x={first}."
    promoted = played("compute x uuid(), wait 3s, kill A, promote B, wait 3s").state["summary"]
    assert (promoted["tone"], f"x={own}: its own result" in promoted["text"]) == ("bad", True)


@pytest.mark.parametrize(
    ("system", "settings", "call", "form", "carried"),
    [
        ("textbook", STATEMENTS, "now()", "statement", "time 12:00:00"),
        ("textbook", STATEMENTS, "uuid()", "statement", ""),
        ("mysql", "binlog_format: MIXED", "rand()", "row", ""),
        ("mariadb", "binlog_format: MIXED", "sysdate()", "row", ""),
        ("postgresql", "", "uuid()", "bytes", ""),
    ],
)
def test_the_state_has_the_inside_of_the_entry(
    system: str, settings: str, call: str, form: str, carried: str
) -> None:
    run = played(f"compute x {call}, wait 3s", settings, system)
    text = call if form == "statement" else values(run)[1]
    assert run.state["computed"] == {
        "operation": 1,
        "key": "x",
        "text": text,
        "form": form,
        "carried": carried,
    }


@pytest.mark.parametrize(
    ("system", "line", "says"),
    [
        ("kafka", "compute x uuid()", "only store the value that a client sends"),
        ("raft", "compute x uuid()", "etcd has no functions"),
        ("raft", "set log-format statements", "no way to change"),
        ("postgresql", "set log-format statements", "can't carry statements"),
        ("textbook", "compute x md5()", "There is no function"),
    ],
)
def test_refusals_say_why(system: str, line: str, says: str) -> None:
    with pytest.raises(CommandRefused, match=says):
        played("wait 1s", "", system).execute(parse(line))


def test_a_function_may_be_written_as_in_sql() -> None:
    assert parse("compute id UUID() by 2") == parse("compute id uuid by 2") == Compute("id", "uuid()", "2")
    assert print_command(Compute("id", "uuid()")) == "compute id uuid()"


def test_setting_the_format_that_a_run_has_adds_no_event() -> None:
    run = played("wait 1s", "", "mysql")
    before = run.simulation.event_count
    run.execute(parse("set binlog_format ROW"))
    assert run.simulation.event_count == before + 1
