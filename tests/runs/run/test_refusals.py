"""A script can expect a command to be refused."""

import io

import pytest

from server.observers.language import Expect, parse, print_command
from server.runs.run.outcome import run_file
from server.runs.run.scenario_reader import read_scenario
from server.runs.run.scenario_writer import write_scenario
from server.simulator.cluster.commands import CommandRefused


@pytest.mark.parametrize(
    ("system", "line", "code", "says"),
    [
        ("textbook", "expect refusal of promote A", 0, "A is already the leader."),
        ("textbook", 'expect refusal "ALREADY the" of promote A', 0, "✓ refusal"),
        ("textbook", 'expect refusal "dead" of promote A', 1, "A is already the leader."),
        (
            "textbook",
            "expect refusal of kill B\n  - expect not node(B).up",
            1,
            "carried out. ✓ not node(B).up",
        ),
        ("etcd", 'expect refusal "election" of promote B', 0, "only an election"),
        ("kafka", "expect refusal of set replica.lag.time.max.ms 5s", 0, "lag-timeout"),
    ],
)
def test_run_says_whether_it_was_refused_and_goes_on(tmp_path, system, line, code, says):
    path, out = tmp_path / "case.yaml", io.StringIO()
    path.write_text(f"system: {system}\nscript:\n  - {line}\n  - expect leader == A\n", "utf-8")
    assert run_file(path, False, out) == code
    assert says in " ".join(out.getvalue().split())
    assert out.getvalue().endswith("✓ leader == A\n")
    scenario = read_scenario(path.read_text("utf-8"), "case")
    assert read_scenario(write_scenario(scenario), "again").script == scenario.script


@pytest.mark.parametrize(
    ("line", "says", "word"),
    [
        ("expect refusal of promot B", "Did you mean promote?", "promot"),
        ("expect refusal promote B", "Expected 'of'", "promote"),
        ("expect refusal of wait 1s", "Only a command", "wait"),
        ("expect refusal of expect refusal of kill A", "Only a command", "expect refusal of kill"),
    ],
)
def test_a_typo_is_an_error_and_not_a_refusal(line, says, word):
    with pytest.raises(CommandRefused, match=says) as caught:
        parse(line)
    assert line[caught.value.at :].startswith(word)


def test_other_spellings_work_and_the_fact_refused_is_still_a_fact():
    assert print_command(parse("assert refusal 'dead' of crash b")) == 'expect refusal "dead" of kill B'
    assert isinstance(parse("expect refused == 0"), Expect)
