"""Tests that keys and values stay text in every file that a run or a sweep is exported to."""

from __future__ import annotations

import csv
import json
import re
from html.parser import HTMLParser

import pytest

from server.runs.explore.sweeps import results
from server.runs.explore.sweeps.command import play_one
from server.runs.explore.sweeps.sweep import read_sweep
from server.runs.run.run import Run
from server.runs.sharing import replay
from server.simulator.cluster.commands import Kill, Read, Write
from server.simulator.cluster.phrases import assignment
from server.simulator.files.spreadsheets import CsvFile
from tests.support.exports import stamps, written
from tests.support.serving import ROOT

WRITES = (
    ("writer", "a;b #35; c"),
    ("</script>", "<!--<script><br/> &amp;"),
    ("style:#1", "%%{init: {}}%% $$x$$"),
    ("__proto__", 'A {"A": 99}'),
    ("a=b", 'say "hi" \\ `now`'),
    ("שם", "🙂 ﬂ°¶ß"),
)


@pytest.fixture(scope="module")
def run() -> Run:
    """Write and read each key, and let a last write go unanswered."""
    run = Run(7)
    for key, value in WRITES:
        for command in (Write(key, value, "1", None), Read(key, "1", None)):
            run.execute(command)
            run.advance(run.now_us + 2_000_000)
    run.execute(Kill("A"))
    run.execute(Write(*WRITES[0], "1", None))
    run.advance(run.now_us + 10_000_000)
    return run


def test_mermaid_gets_entity_codes_for_what_it_would_interpret(run: Run) -> None:
    """Nothing is dropped or replaced: decoding the entities gives each write back."""
    body = written(run, "sequence.mmd").partition("sequenceDiagram\n")[2]
    texts = [line.partition(": ")[2] for line in body.splitlines()]
    assert not re.search(r"[#;<>&%$`]|style", re.sub(r"#\d+;", "", " ".join(texts)))
    decoded = [re.sub(r"#(\d+);", lambda code: chr(int(code[1])), text) for text in texts]
    assert {f"write {assignment(*each)}" for each in WRITES} <= set(decoded)
    assert any(text.endswith('write writer="a;b #35; c": no answer, outcome unknown') for text in decoded)


def test_shiviz_reads_one_event_for_each_line(run: Run) -> None:
    """A value that looks like a host with its clock stays part of its event."""
    found = stamps(written(run, "shiviz.log"))
    assert {host for host, _, _ in found} == {"A", "B", "C", "client-1"}
    said = "\n".join(event for _, _, event in found)
    assert [each for each in WRITES if f"sends write {assignment(*each)} to A" not in said] == []
    assert r'key=__proto__ value="A {\"A\": 99}"' in said


def test_the_trace_has_keys_and_values_without_any_quoting(run: Run) -> None:
    """Programs get the texts themselves."""
    events = json.loads(written(run, "trace.json"))["events"]
    entries = [each["facts"]["entry"] for each in events if each["name"] == "entry.appended"]
    assert [(each["key"], each["value"]) for each in entries if each["key"]] == list(WRITES)


@pytest.mark.slow
def test_no_value_ends_the_script_element_of_a_recording(run: Run) -> None:
    """The page's data is one element, which holds the whole state."""
    texts: list[str] = []

    class Reader(HTMLParser):
        def handle_data(self, data: str) -> None:
            texts.append(data)

    state = json.dumps(run.state, ensure_ascii=False)
    page = "".join(replay.assemble(replay.PLACE, ROOT / "static", [state]))
    Reader().feed(page)
    [data] = [text for text in texts if '"verdicts":' in text]
    assert "<" not in data
    assert json.loads(data) == json.loads(state)


def test_a_spreadsheet_runs_no_cell_as_a_formula() -> None:
    """Texts that start like a formula get an apostrophe; numbers don't."""
    values = ["=1+1", "+A1", "-2+3", "@SUM(1)", -5, "-1.5", "a=b"]
    text = json.dumps({"vary": {"v": values}, "seeds": 1, "script": ["wait 1ms # ${v}"]})
    sweep = read_sweep(text, "file")
    samples = [play_one(sweep.scenario(number)) for number in range(sweep.run_count)]
    cells = [row["v"] for row in csv.DictReader(results.write_csv(sweep, samples).splitlines())]
    assert cells == ["'=1+1", "'+A1", "'-2+3", "'@SUM(1)", "-5", "-1.5", "a=b"]


def test_every_csv_file_has_distinct_headings_and_keeps_ordinary_text() -> None:
    file = CsvFile(["a", "a", "a (2)", "=a", "'=a"])
    file.add(["3 or more", "(none)", " =1", "\t1", "\uff0bA1"])
    assert list(csv.reader(file.text.splitlines())) == [
        ["a", "a (2)", "a (2) (2)", "'=a", "'=a (2)"],
        ["3 or more", "(none)", "' =1", "'\t1", "'\uff0bA1"],
    ]
