"""Logs and terms as people write them, and as files and links carry them."""

import re
from contextlib import suppress
from random import Random

import pytest

from server import Cluster
from server.observers.language.given_logs import read_logs, read_terms
from server.observers.language.typed_logs import preview_typed
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_given, read_scenario
from server.runs.run.scenario_writer import write_scenario
from server.runs.sharing.links import read_link, shared_run, write_link
from server.simulator.cluster.commands import CommandRefused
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
        "Machine 1\t1\t1\t2\nMachine 2\t1\nMachine 3",
        "Site 1 1 1 2\nSite 2 1\nSite 3",
        "Leader 1\t1\t1\t2\nFollower 1\t1\nFollower 2\t-",
        "T1 1 1 2\nT2 1\nT3: -",
        "t1 t1 t2\nt1\n-",
        "Ann: 1 1 2\nBen: 1\nCy:",
        "S1\t\t1\t1\t2\nS2\t\t1\nS3",
        "> S1: 1 1 2\n>\n> S2: 1\n> S3:",
        "S1: 1 1 2 (leader)\nS2 (follower) 1\nS3 (new): -",
        "S1: 1 1 2 <- leader\nS2: 1\nS3:",
        "S1: (1,1) (1,2) (2,3)\nS2: (1,1)\nS3:",
        "S1 <1, 1>, <2, 1>, <3, 2>\nS2 <1, 1>\nS3",
        "(1,1) (2,1) (3,2)\n(1,1)\n-",
        "S1 = [[0, 1], [1, 1], [2, 2]]\nS2 = [[0, 1]]\nS3 = []",
        "S1 [7:t1] [8:t1] [9:t2]\nS2 [7:t1]\nS3",
        "S1: (t1, 2) (t1, 3) (t2, 4)\nS2: (t1, 2)\nS3:",
        "S1 1:add 1:cmp 2:ret\nS2 1:add\nS3",
        "1:x=3 1:y<-1 2:set(x,9)\n1:x=3\n-",
        "S1: (1, x=3) (1, put y 4) (2, noop)\nS2: (1, x=3)\nS3:",
        "S1: [1:1, 2:1, 3:2]\nS2: [1:1]\nS3: []",
        "Server\tLog\n1\t1 1 2\n2\t1\n3\t-",
        {"index": "1 2 3", "S1": "1 1 2", "S2": "1", "S3": None},
        ["Problem 3", "S1: 1 1 2", "S2: 1", "S3:"],
        ["1 1 2", "1", ""],
        "S1: 1, 1  2\nS2: 1\nS3:",
        "S1: 1, 1,2\nS2: 1\nS3:",
        "S1: [1][1] [2]\nS2: [1]\nS3:",
        "L: 1 1 2\nX: 1\nY:",
        "Leader: 1 1 2\nCandidate: 1\nFollower: -",
        "Quarterly report,,,\n,,,\nServer,1,2,3\nS1,1,1,2\nS2,1,,\nS3,,,",
    ],
)
def test_ways_to_write_the_same_logs(written):
    assert read_logs(written).stored == "1,1,2/1/-"


TABLES = [
    "S1: 1 1 2\nS2: 1 1\nS3: 1 1 1 1",
    "S1\t1\t1\t2\nS2\t1\t1\nS3\t1\t1\t1\t1",
    "Server 1 1 1 2\nServer 2 1 1\nServer 3 1 1 1 1",
    "(a) 1 1 2\n(b) 1 1\n(c) 1 1 1 1",
    "Leader,1,1,2\nFollower 1,1,1\nFollower 2,1,1,1,1",
    "Ann 1 1 2\nBen 1 1\nCy 1 1 1 1",
    "1 1 2\n1 1\n1 1 1 1",
]
HEADINGS = [
    *(
        "Problem 3",
        "Logs:",
        "Task 1",
        "Table 1",
        "Figure 7: Logs of 3 servers",
        "## Raft",
        ">",
        "Server\tLog",
    ),
    *("1 2 3 4", "Name\t1\t2\t3\t4", "Servers 1 2 3 4 5", "Server ID,1,2,3,4", "Server\t0\t1\t2\t3"),
    *("  7  8  9  10", "Knoten\t1\t2\t3\t4", "| Node | Entry 1 | Entry 2 |", "Log index: 5 6 7 8"),
]
STRAY_LINES = [
    *("commitIndex = 2", "Term: 1", "nextIndex: 1 1 3", "Aufgabe 3", "Woche 1", "Protokolle:", "17", "..."),
    *("Server\tLog\tTerm", "Index\tS1\tS2\tS3", "Servers 4 and 5 are empty", "Figure 7 1 1 2"),
    *("N = 3", "f = 1", "Leader", "Server Log Term"),
]


@pytest.mark.parametrize("table", TABLES)
def test_a_heading_or_index_row_is_skipped(table):
    assert {each: read_logs(f"{each}\n{table}").stored for each in HEADINGS} == dict.fromkeys(
        HEADINGS, "1,1,2/1,1/1,1,1,1"
    )


@pytest.mark.parametrize("table", TABLES)
@pytest.mark.parametrize("line", STRAY_LINES)
def test_any_other_line_is_refused_by_name(table, line):
    for text in (f"{line}\n{table}", f"{table}\n{line}"):
        with pytest.raises(CommandRefused, match=re.escape(f"Is '{' '.join(line.split())}' a node's log?")):
            read_logs(text)


@pytest.mark.parametrize(
    "written",
    [
        {"S1": 1, "commitIndex": 1},
        "1 2 3\n1 1 2\n1",
        "Follower 1 1 2\nLeader 1",
        "i: 1 2 3\nA: 1 2 2\nB: 1 2\nC: 1",
        "L: 1 2 3\nA: 1 1 2\nB: 1",
        "d)\nA: 1 2\nB: 1\nC: 1",
        "Q1\nS1: 1 2\nS2: 1\nS3: 1\nQ2",
        "n = 3\nf = 1\nS1: 1 2\nS2: 1\nS3: 1",
        "S1: 1 2\nS2: 1\nS3: 1\nLeader: 1",
        "S1: 1 2\nS2: 1\nS3: 1\nAnswer: 1 2",
    ],
)
def test_a_row_with_two_readings_is_refused(written):
    with pytest.raises(CommandRefused, match="a node's log"):
        read_logs(written)


@pytest.mark.parametrize("between", ["/", "\n"])
def test_a_log_may_count_up_like_an_index_row(between):
    assert read_logs(between.join(["1,2,3,4", "1,2", "1"])).stored == "1,2,3,4/1,2/1"


@pytest.mark.parametrize("role", ["Master", "Follower"])
def test_a_log_with_a_role_is_no_index_row(role):
    assert read_logs(f"{role}: 1 2 3\nS1: 1 1 2\nS2: 1").stored == "1,2,3/1,1,2/1"


def test_stored_logs_are_never_skipped():
    assert len(read_logs("1,2,3,4/1,1,2/1,1/1,1,1,1").logs) == 4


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
        ("S1: 1₁ 1₂", "", "isn't a term"),
        ("S1: 1,1 2,2\nS2: 1,1", "", "In S1.*separated"),
        ("S1: 1 1 2 (3)\nS2: 1", "", "In S1.*separated"),
        ("S1\t1 1 2\t3\nS2\t1 1\t2", "", "In S1.*separated"),
        ("S1: [1, 1], 2\nS2: [1], 2", "", "In S1.*separated"),
        ("S1: 1 - 2", "", "gap"),
        ("S1,1,,2", "", "gap"),
        ("S1,#REF!,2", "", "isn't a term"),
        ("S1\t1\t\t2\nS2\t1\t1", "", "S1 has a gap"),
        ("S1\t\t1\nS2\t1\t1", "", "S1 has a gap"),
        ("S1: (1,2) (2,3)\nS2: (1,2)", "", r"\(index, term\) or \(term, index\)"),
        ("S1: (1,1) (1,1)", "", "Neither number"),
        ("S1: (1,1) (2,1)\nS2: 1", "", "Some rows have pairs"),
        ("S1: (1,2)\nS2: (1,1)", "", "one entry or two"),
        ("S1: (1,1,1) (2,2)", "", "isn't one entry"),
        ("S1: (1, term 2) (2, term 2)", "", "isn't a term"),
        ("S1: 1:add 2:cmp 3:ret\nS2: 1:add", "", "terms or indexes"),
        ("S1: 1:add 5 1:sub 7", "", "aren't all written alike"),
        ("S1: 1 1 (term 3)", "", "before the colon"),
        ("S1: 1\nS2: 1\nS3 has an empty log", "", "S3"),
        ("-\n" * 101, "", "101 lines"),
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
    draw, pieces = (
        Random(1),
        [*"112 \t\n\n:,;/|-[](){}=#aB²٣", "S1", "none", "index", "Server ", "(1,2)", "1:x"],
    )
    for _ in range(3_000):
        logs, terms = ("".join(draw.choices(pieces, k=draw.randrange(most))) for most in (14, 4))
        preview = preview_typed(logs, terms, {})
        assert preview["read"] or preview["says"]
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


def test_the_preview_marks_each_line_and_takes_corrections():
    text = "Problem 3\n 7 8 9\nS1: 1 1 2\nS2: 1\nSpare: 1"
    preview = preview_typed(text, "", {})
    assert [(each["choice"], each["node"], each["terms"]) for each in preview["lines"]] == [
        ("skip", "", []), ("skip", "", []), ("node", "A", [1, 1, 2]), ("node", "B", [1]), (None, "", []),
    ]  # fmt: skip
    assert "Your entry 7 is entry 1 here" in preview["lines"][1]["note"]
    assert (preview["read"], preview["says"]) == (None, "Is 'Spare: 1' a node's log? Choose Node or Skip.")
    keys = [each["key"] for each in preview["lines"]]
    read = preview_typed(text, "", {keys[0]: "node", keys[3]: "skip", keys[4]: "node"})["read"]
    assert (read["logs"], read["names"]) == ("3/1,1,2/1", {"A": "Problem", "B": "S1", "C": "Spare"})


@pytest.mark.parametrize(("order", "stored"), [("index-first", "2,3/2"), ("term-first", "1,2/1"), ([], None)])
def test_the_preview_asks_which_way_round_pairs_are(order, stored):
    preview = preview_typed("S1: (1,2) (2,3)\nS2: (1,2)", "", {"order": order})
    assert (preview["asks_order"], preview["read"] and preview["read"]["logs"]) == (True, stored)


@pytest.mark.parametrize(
    "name", ["S1 (term 3)", "S1 (leader, term 3)", "S1 (currentTerm 3)", "S1 (term=3)", "S1 (t3)"]
)
def test_a_term_in_a_rows_name_is_that_nodes_term(name):
    rows = f"{name}: 1 1 2\nS2: 1 1\nS3: 1"
    preview = preview_typed(rows, "", {})
    assert (preview["read"]["terms"], preview["lines"][0]["note"]) == (
        "3,-,-",
        "Starts as a follower in term 3",
    )
    assert read_terms("S1: 4", read_logs(rows)) == "4,-,-"
    assert read_given({"logs": rows})["terms"] == "3,-,-"
    assert Cluster(logs={name: [1, 1, 2], "S2": [1, 1], "S3": [1]}).ask("node(A).term") == 3


@pytest.mark.parametrize("names", ["abcde", "ABCDE", "abc", ["S1", "S2", "S3"], ["Ann", "Ben"]])
@pytest.mark.parametrize("mark", [":", " ="])
def test_a_stray_variable_is_asked_about(names, mark):
    rows = [f"{name}{mark} 1 1" for name in names]
    for place in (0, 1, len(rows)):
        with pytest.raises(CommandRefused, match="f = 1"):
            read_logs("\n".join([*rows[:place], "f = 1", *rows[place:]]))
