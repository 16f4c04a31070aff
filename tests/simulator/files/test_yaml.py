"""YAML as people type and paste it: it means what it says, or the message names the cause and the line."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st

from server.runs.explore.sweeps.sweep import read_sweep
from server.runs.run.run_files import load_scenario, write_recording
from server.runs.run.scenario import Scenario
from server.runs.run.scenario_reader import read_scenario, reading_scenario
from server.runs.run.scenario_writer import write_scenario
from server.runs.sharing.exchange import open_file, own_scenario
from server.simulator.cluster.commands import CommandRefused, Write
from server.simulator.files.yaml_reader import reading_yaml
from server.simulator.systems.versions import VERSION
from server.teaching.lessons.fields import load
from server.teaching.lessons.loader import read_lesson
from server.work import finish
from tests.support.serving import ROOT
from tests.support.small_lesson import SMALL

PLAIN = "title: One\nsettings:\n  nodes: 5\nscript:\n  - write x 1\n  - wait 1s\n"
QUANTIFIED = "expect all n in followers: lag(n) == 0"
COMMANDS = [
    QUANTIFIED,
    "wait until all n in nodes: all m in nodes: n.term == m.term",
    'write x "a: b"',
    'write x "a #1"',
    "write x 'a #1'",
    'write x "a:  [b], {c}: "',
    'write x "say \\"a: b\\" #2"',
    'expect store(A).x == "a #1"',
    "write user:1 a#b",
]
PLACES = {
    "an item": "script:\n  - {}\n",
    "an item with a comment": 'script:\n  - {} # why: it\'s "fine"\n',
    "a timed entry": "script:\n  - at: 1s\n    do: {}\n",
    "a timed entry that begins with do": "script:\n  - do: {}\n    at: 1s\n",
    "a timed entry in braces": "script:\n  - {{ do: {}, at: 1s }}\n",
    "a timed entry in braces on two lines": "script:\n  - {{ at: 1s,\n      do: {}, after: 3 }}\n",
    "a list in brackets": "script: [{}]\n",
    "a list in brackets on several lines": "script: [\n  {},\n]\n",
}


@pytest.mark.parametrize("place", PLACES)
def test_a_command_is_the_line_as_written(place: str) -> None:
    """A colon or a # in a command needs no YAML quotes, in a scenario or a sweep."""
    for command in COMMANDS:
        text = PLACES[place].format(command)
        swept = read_sweep(f"vary: {{nodes: [3]}}\n{text}", "a.yaml").points[0].scenario
        for scenario in (read_scenario(text, "a.yaml"), swept):
            assert [line.text for line in scenario.script] == [command]


@pytest.mark.parametrize("command", COMMANDS)
def test_a_command_in_a_lesson_is_the_line_as_written(command: str) -> None:
    """Lessons share the reader."""
    for text in (f"do:\n  - {command}\n", f"do: [ heal, {command} ]\n"):
        assert load(text, "a.md", 1, "run").commands("do")[-1].text == command


def test_a_quoted_value_reaches_the_run_whole() -> None:
    """It also survives being written to a file again, and a caption is only what follows the quotes."""
    scenario = read_scenario('script:\n  - write x "a:  b #1"\n', "a.yaml")
    assert scenario.script[0].action == Write("x", "a:  b #1")
    assert read_scenario(write_scenario(scenario), "a.yaml").script == scenario.script
    (line,) = load("""do: ['wait until store(A).x == "a # b" # Now.']""", "a.md", 1, "run").commands("do")
    assert (line.text, line.caption) == ('wait until store(A).x == "a # b"', "Now.")


@pytest.mark.parametrize(
    "title", ["2024", "1.10", "010", "1_000", "1:30", "no", "on", "2024-01-31", "Part 1: failover", "Lab #2"]
)
def test_a_title_is_the_text_as_written(title: str) -> None:
    """YAML 1.1 would make a number, a switch, a date, an error or a comment of these."""
    text = f"title: {title}  # A comment.\n"
    assert read_scenario(text, "a.yaml").title == title
    assert read_sweep(f"{text}vary: {{nodes: [3]}}", "a.yaml").title == title
    assert load(text, "a.md", 1, "").text("title") == title


@pytest.mark.parametrize(("written", "seed"), [("010", 10), ("09", 9), ("1_000", 1000), ("0x10", 16)])
def test_a_number_is_decimal_unless_it_says_otherwise(written: str, seed: int) -> None:
    """A leading zero doesn't make a number octal."""
    assert read_scenario(f"seed: {written}", "a.yaml").seed == seed


def test_a_number_may_be_in_quotes_and_a_title_may_be_empty() -> None:
    """Programs and spreadsheets write both."""
    sweep = read_sweep('title:\nvary: {nodes: [3]}\nseeds: "4"\ntop: "1.5"', "a.yaml")
    assert (sweep.title, sweep.seeds, sweep.top) == ("Untitled", 4, 1.5)
    fields = load('a: "4"\nb: "1.5"', "a.md", 1, "")
    assert (fields.whole("a", 1, 9), fields.number("b", 1, 9)) == (4, 1.5)


def test_a_sweep_takes_words_as_written_and_switches_as_switches() -> None:
    """`no` is off for a setting, and the word itself for a variable."""
    sweep = read_sweep("vary: {v: [no, on, 1:30, 2024-01-31]}\nscript:\n  - write x ${v}", "a.yaml")
    assert [point.scenario.script[0].action for point in sweep.points] == [
        Write("x", value) for value in ("no", "on", "1:30", "2024-01-31")
    ]
    sweep = read_sweep("vary: {pre-vote: [no, yes]}\nsettings: {pre_vote: on}", "a.yaml")
    assert [point.values["pre-vote"] for point in sweep.points] == ["off", "on"]
    assert [point.scenario.settings["pre-vote"] for point in sweep.points] == [False, True]


SAME = {
    "in a fence": f"```yaml\n{PLAIN}```\n",
    "in a chat's answer": f"Here is the file:\n\n```\n{PLAIN}```\n\nNote: run it with `run`.\n",
    "indented with no-break spaces": PLAIN.replace("  ", "\xa0 "),
    "no-break spaces after signs": PLAIN.replace(": ", ":\xa0").replace("- ", "-\xa0"),
    "curly quotes": PLAIN.replace("write x 1", "“write x 1”").replace("5", "‘5’"),
    "between dashes": f"---\n{PLAIN}---\n",
    "with numbers in quotes": PLAIN.replace("5", '"5"') + 'seed: "1"\n',
    "with an empty field": f"{PLAIN}about:\n",
}


@pytest.mark.parametrize("how", SAME)
def test_a_pasted_scenario_is_the_same_scenario(how: str) -> None:
    """Chats, web pages and word processors change a text in these ways."""
    assert read_scenario(SAME[how], "a.yaml") == read_scenario(PLAIN, "a.yaml")


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_scenario_saved_on_windows_is_the_same_scenario(encoding: str, tmp_path: Path) -> None:
    """These are Notepad's choices."""
    text = PLAIN.replace("One", "José’s")
    (tmp_path / "a.yaml").write_text(text, encoding, newline="\r\n")
    assert load_scenario(tmp_path / "a.yaml") == read_scenario(text, "a.yaml")


def test_a_recording_is_known_by_its_extension_in_any_case(tmp_path: Path) -> None:
    """It's also read after PowerShell has saved it again."""
    original = next((ROOT / "lessons/recordings").glob("*.jsonl"))
    (tmp_path / "A.JSONL").write_text(original.read_text("utf-8"), "utf-16", newline="\r\n")
    assert list(write_recording(load_scenario(tmp_path / "A.JSONL"))) == list(
        write_recording(load_scenario(original))
    )


def test_no_break_spaces_inside_texts_are_kept() -> None:
    """French puts them before a colon, and a text block may have them anywhere."""
    fields = load("a:\xa0Oui\xa0! Non\nb: |\n  Note:\xa0x\n  -\xa0y\n", "a.md", 1, "")
    assert (fields.text("a"), fields.text("b")) == ("Oui\xa0! Non", "Note:\xa0x\n-\xa0y")
    scenario = Scenario(title="\xa0[a", about="b\n\xa0c")
    assert read_scenario(write_scenario(scenario), "a.yaml") == scenario


@pytest.mark.parametrize(
    "text", [SMALL.replace("## ", "##\xa0"), SMALL.replace("look: ", "look\xa0:\xa0"), f"\n{SMALL}"]
)
def test_a_lesson_keeps_its_steps_despite_invisible_differences(text: str) -> None:
    """No-break spaces in a heading, and an empty line before the front matter."""
    steps = [read_lesson(each, "01-small.md", "lesson").steps for each in (text, SMALL)]
    assert [(step.id, step.title) for step in steps[0]] == [(step.id, step.title) for step in steps[1]]


REFUSED = {
    "script:\n  - heal\nscript:\n  - heal\n": "line 3: script appears twice (lines 1 and 3)",
    "settings: {nodes: 3, nodes: 5}": "line 1: nodes appears twice (line 1)",
    "script:\n  - at: 1s\n    do: heal\n    do: heal": "line 4: do appears twice (lines 3 and 4)",
    "settings:\n  pre-vote: on\n  PRE_VOTE: off": "pre-vote appears twice (lines 2 and 3)",
    "script:\n\t- heal": "line 2: this isn't valid YAML: this line begins with a tab",
    "title:\ta\nscript:\n  - heal\n - heal": "line 4: this isn't valid YAML",
    "settings:\n  a: *\nseed: 1": "line 2: this isn't valid YAML: a text that begins with * needs quotes",
    'title: "a\nseed: 1\nabout: "b"': "line 1: this isn't valid YAML: a quote opens in this line",
    "seed: 1\nsettings: { a: “b, c” }": "line 2: this isn't valid YAML: this line has curly quotes",
    "seed: 1\nsettings: { nodes:\xa05 }": "line 2: this isn't valid YAML: this line has a no-break space",
    "seed: 1\n```\ntitle: a\n```": "line 2: this isn't valid YAML: this line is a Markdown fence",
    "seed: 1\nsettings: { capacity: 2,000/s }": "line 2: a comma splits a number here",
    'title: "\\ud83d"': "line 1: this isn't valid YAML: a \\u escape here is only half",
    "settings:\n  nodes: 3\n  flush: soon": "line 3",
}


@pytest.mark.parametrize("text", REFUSED)
def test_every_kind_of_file_names_the_cause_and_the_line(text: str) -> None:
    """Scenarios, sweeps and lessons say the same."""
    says = re.escape(REFUSED[text])
    with pytest.raises(CommandRefused, match=says):
        read_scenario(text, "a.yaml")
    with pytest.raises(CommandRefused, match=says):
        read_sweep(text + "\nvary: {clients: [3]}", "a.yaml")
    with pytest.raises(CommandRefused, match=says):
        load(text, "a.md", 1, "").settings("settings")


@pytest.mark.parametrize(
    ("text", "says"),
    [
        ("title: a\n\nseed: 1:30", "line 3: seed: a whole number"),
        ("script:\n  - heal\n\n  - wriet x 1", "line 4: script, entry 2 ('wriet x 1')"),
        ("script:\n  - write: x 1", "line 2: script, entry 1: a colon after the first word"),
        ("Try this:\n```yaml\nseed: 1\nscript: heal\n```", "line 4: script: this must be a list"),
        ("seed: 1\nsead: 2", "line 2: there is no field 'sead'"),
    ],
)
def test_a_mistake_in_a_scenario_has_its_line(text: str, says: str) -> None:
    """The line is the file's, whatever the entry's number is."""
    with pytest.raises(CommandRefused, match=f"^a.yaml, {re.escape(says)}"):
        read_scenario(text, "a.yaml")


@pytest.mark.parametrize("rest", ["seeds: many", "seed: 1\nseed: 2", "title: &a x", "script: [", "new: 1"])
def test_a_newer_file_says_so_before_anything_else(rest: str) -> None:
    """Whatever else seems wrong may be right in that version."""
    for read in (read_scenario, read_sweep):
        with pytest.raises(CommandRefused, match="made for a newer version"):
            read(f"{rest}\nversion: {VERSION + 1}\n", "a.yaml")


def test_a_stored_file_with_repeats_is_read_as_it_was() -> None:
    """Earlier releases took the last value, and rooms still hold such files."""
    text = "seed: 1\nseed: 2\nsettings: {pre-vote: off, pre_vote: on}"
    scenario = own_scenario(text)
    assert (scenario.seed, scenario.settings) == (2, {"pre-vote": True})
    with pytest.raises(CommandRefused, match="seed appears twice"):
        finish(open_file(text))


def test_reading_pauses_on_the_way_to_a_mistake() -> None:
    """Explaining a mistake takes several passes, and none of them holds up other visitors."""
    pauses: list[None] = []
    with pytest.raises(CommandRefused, match="line 502"):
        pauses.extend(reading_scenario("script:\n" + "  - heal\n" * 500 + "\t- heal", "a.yaml"))
    assert len(pauses) >= 3 * 500


def test_a_mistake_in_a_long_file_is_found_in_one_pass() -> None:
    """It still has its line, but nobody waits for PyYAML's slow parser."""
    pauses: list[None] = []
    with pytest.raises(CommandRefused, match=r"line 8002: .* begins with a tab"):
        pauses.extend(reading_scenario("script:\n" + "  - heal\n" * 8000 + "\t- heal", "a.yaml"))
    assert len(pauses) < 2 * 8000


WORDS = st.lists(st.sampled_from([*" :#,[]{}'\"-\n", "write x ", "expect ", "do: ", "title: ", "a"])).map(
    "".join
)


@given(st.lists(WORDS, max_size=3), WORDS, st.sampled_from([None, False]), st.sampled_from('"|'))
def test_quoted_and_block_texts_are_read_as_yaml_reads_them(
    items: list[str], text: str, flow: Any, style: Any
) -> None:
    """Protecting commands changes no text that was properly quoted."""
    document = {"title": text, "script": [*items, {"at": text, "do": items[:]}]}
    written = yaml.safe_dump(document, default_flow_style=flow, default_style=style)
    assert finish(reading_yaml(written, "a.yaml")) == document
