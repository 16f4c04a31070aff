"""Logs and terms as people write them, and as files and links carry them."""

from contextlib import suppress
from random import Random

import pytest

from server.cluster.commands import CommandRefused
from server.language.given_logs import read_logs, read_terms
from server.run.run import Run
from server.run.scenario_reader import read_scenario
from server.run.scenario_writer import write_scenario
from server.sharing.links import read_link, shared_run, write_link
from tests.support.given_logs import FIGURE_7


@pytest.mark.parametrize(
    "written",
    [
        {"A": [1, 1, 2], "B": [1], "C": []},
        {"c": None, "b": 1, "a": "1 1 2"},
        [[1, 1, 2], [1], []],
        ["S1: 1 1 2", "S2: 1", "S3:"],
        "1,1,2/1/-",
        "1 1 2\n1\n-",
        "1\t1\t2\n1\nempty",
        "S1: 1 1 2\r\n\r\nS2: 1\r\nS3:\r\n",
        "S1: 1, 1, 2; S2: 1; S3: (empty)",
        "S1: 1 1 2, S2: 1, S3:",
        "S1,1,1,2\nS2,1,,\nS3,,,",
        'sep=,\n"S1","1","1","2"\n"S2","1",""\n"S3"\n,,,',
        "Figure 7\nS1: 1 1 2\nS2: 1\nS3:",
        "S1;1;1;2\nS2;1;;\nS3;;;",
        "\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t\t\nS3\t\t\t",
        "S1 1\t1\t2\nS2 1\nS3",
        "Server 1\t1\t1\t2\nServer 2\t1\nServer 3",
        "Old leader  1 1 2\nNode B 1\nNew node",
        "index: 1 2 3\n1: 1 1 2\n2: 1 - -\n3: –",
        "(a) 1 1 2\n(b) 1\n(c)",
        "(1) 1 1 2\n(2) 1\n(3)",
        "a) 1 1 2\nb. 1\nc)",
        "- S1 = [t1, t1, t2]\n- S2 = [t1]\n- S3 = []",
        "| Server | 1 | 2 | 3 |\n|---|---|---|---|\n| **S1** | 1 | 1 | 2 |\n| S2 | 1 | | |\n| S3 | | | |",
        "\ufeffS₁：\u00a01 1 2\nS₂: 1 # behind\nS₃: ∅",
        "logs: {A: [1, 1, 2], B: [1], C: []}",
        '{"A": [1, 1, 2], "B": [1], "C": []}',
        "[[1, 1, 2], [1], []]",
    ],
)
def test_ways_to_write_the_same_logs(written):
    assert read_logs(written).stored == "1,1,2/1/-"


def test_a_row_with_a_letter_keeps_it():
    assert "".join(read_logs(FIGURE_7).nodes.values()) == "GABCDEF"


@pytest.mark.parametrize(
    ("written", "stored"),
    [("", "highest"), (4, "4,4,4"), ("3 2 1", "3,2,1"), ("s1: 3, S3 = 4", "3,-,4"), ({"B": 5}, "-,5,-")],
)
def test_ways_to_write_terms(written, stored):
    assert read_terms(written, read_logs("S1: 1 2\nS2: 1\nS3:")) == stored


@pytest.mark.parametrize(
    ("logs", "terms", "says"),
    [
        ("S1: 1 3 2", "", "In S1, entry 3 has term 2, after an entry of term 3. Terms never fall"),
        (
            "S1: 1 1 3\nS2: 1 2 3",
            "",
            "S1 and S2 both have term 3 at index 3, but differ at index 2.*log matching",
        ),
        ("1\n" * 10, "", "10 logs. The limit is 9"),
        ("S1:" + " 1" * 31, "", "31 entries. The limit is 30"),
        ("S1: 1 x", "", "In S1, .x. isn't a term"),
        ("S1: 1 -1", "", "isn't a term"),
        ("S1: 1.1 1.2", "", "isn't a term"),
        ("S1: 1 - 2", "", "gap"),
        ("S1,1,,2", "", "gap"),
        ("S1,#REF!,2", "", "isn't a term"),
        ("Consider these logs:\nS1: 1", "", "a title"),
        ("S1: 0 1", "", "add 1 to each"),
        ("S1: 11122", "", "Put a space"),
        ("a: 1\nA: 1", "", "Two rows are called A"),
        (" ", "", "one row for each node"),
        ({"A": [[1]]}, "", "other than a term"),
        ([1, 2], "", "a list of terms for each node"),
        ("S1: 1 2\nS2: 1\nS3: 1", "S1: 1", "never below that of its last entry"),
        ("S1: 1 2\nS2: 1\nS3: 1", "2 1 1", "a majority has voted"),
        ("S1: 1 2\nS2: 1\nS3: 1", "2 2", "one for each log"),
        ("S1: 1", "S2: 3", "no log has that name"),
    ],
)
def test_a_refusal_names_the_rule(logs, terms, says):
    with pytest.raises(CommandRefused, match=says):
        read_terms(terms, read_logs(logs))


def test_any_text_is_read_or_refused():
    draw, pieces = Random(1), [*"112 \t\n\n:,;/|-[](){}=#aB²٣", "S1", "none", "index", "Server "]
    for _ in range(3_000):
        logs, terms = ("".join(draw.choices(pieces, k=draw.randrange(most))) for most in (14, 4))
        with suppress(CommandRefused):
            sheet = read_logs(logs)
            assert read_logs(sheet.stored).stored == sheet.stored
            stored = read_terms(terms, sheet)
            assert read_terms(stored, read_logs(sheet.stored)) == stored


@pytest.mark.parametrize("logs", ["{A: [1, 2], B: [1], C: []}", "{A: [1]}", "{A: []}", str([[998] * 30] * 9)])
def test_files_and_links_carry_logs_and_terms(logs):
    scenario = read_scenario(f"logs: {logs}\nterms: {{A: 999}}\nsettings: {{clients: 1}}", "mine.yaml")
    assert read_scenario(write_scenario(scenario), "again.yaml") == scenario
    assert read_link(write_link(shared_run(Run(scenario=scenario)))).settings == scenario.settings


def test_a_file_is_refused_with_its_line():
    with pytest.raises(CommandRefused, match=r"line 2.*Terms never fall"):
        read_scenario("title: Mine\nlogs: {A: [2, 1]}", "mine.yaml")
