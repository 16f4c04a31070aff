"""The ordinary ways to spell a command, and lines that can be read two ways."""

from __future__ import annotations

import re

import pytest

from server.observers.language import (
    LanguageError,
    complete,
    parse,
    parse_saved,
    print_command,
    read_setting,
    read_time,
    script_text,
)
from server.observers.language.settings import general_name
from server.runs.explore.sweeps.sweep import read_sweep
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.simulator.cluster.commands import CommandRefused
from server.simulator.systems import SYSTEMS
from tests.support.serving import ROOT

SPELLINGS = {
    "write x 1": ["write x=1", "write x = 1", "PUT x=1;", "put\u00a0x\u202f1", "\ufeffwrite x 1 ;"],
    "write x -5": ["write x=\u22125"],
    'write x "a=b"': ["write x a=b", 'write x="a=b"'],
    "read x": ["get x"],
    "read x from freshest": [
        "read x from a follower", "read x from replica", "get x from the standby", "read x from follower",
    ],
    "read x from B": ["read x from replica B", "read x from broker b"],
    "delete x": ["del x"],
    "cas x 1 2": ["swap x 1 2", "compare and set x 1 2"],
    "kill leader": ["kill primary", "crash the source", "kill master", "Kill the leader"],
    "kill followers": ["kill standbys", "kill the replicas"],
    "kill B": ["crash B", "kill node B", "kill follower B", "kill B, b"],
    "kill A,B,C": ["kill A, B, C", "kill A B C", "kill A, B and C", "kill a ,b , c"],
    "pause leader,B": ["freeze the primary and B"],
    "promote freshest": ["promote standby", "promote the freshest replica"],
    "switchover B": ["Switch over B", "switch over to B", "switchover to member B"],
    "add D": ["add node D", "Add a node D"],
    "cut A B": ["cut A from B", "cut A, B", "cut A\u2013B", "cut A <-> B", "cut the link between A and B"],
    "cut A -> B": ["cut A \u2192 B", "cut A\u2014>B", "cut A --> B", "Cut only A \u2192 B"],
    "cut leader client 1": ["disconnect primary from client 1"],
    "partition A B | C": ["partition A, B | C", "partition A and B from C", "split A,B|C"],
    "partition A": ["Isolate A"],
    "partition A client 2": ["isolate client 2 with A"],
    "heal": ["Heal all", "Heal links", "Reconnect", "Reconnect B"],
    'set synchronous_standby_names "ANY 1 (B, C)"': ["""synchronous_standby_names = 'ANY 1 ("B", "C")'"""],
    "heal A B": ["reconnect A B"],
    "latency A B 1.5s": ["latency A B 1,5s", "slow A B 1.5 seconds", "latency A B 1.500s"],
    "latency A B 1.2s": ["Slow A B"],
    "latency A others 1.2s": ["Slow network A", "Make A slow"],
    "latency all 1.5s": ["Slow the links"],
    "loss A B 20%": ["Lose one in five A B", "loss A B 20 %"],
    "drop next append A -> B": ["drop next append from A to B"],
    "drop message 17": ["Drop 17"],
    "delay message 17 1s": ["Delay 17 1 s"],
    "duplicate message 17": ["Duplicate 17"],
    "deliver message 17": ["Deliver now 17", "deliver 17 now", "deliver message 17 now"],
    "cancel operation 3": ["Cancel 3"],
    "rebalance": ["Even out the leaders"],
    "load writes 10/s": ["load writes 10/sec", "load writes 10 per second", "load writes 600 / min"],
    "load writes 2/s by 2": ["Write steadily by 2", "Keep writing by 2", "start load writes 2/s by 2"],
    "load stop only writes": ["Stop writing"],
    "load stop": ["Stop the load"],
    "wait 500ms": ["wait 500 ms", "sleep 0.5s", "wait for 0,5 s", "wait 500000\u00b5s"],
    "wait 5400s": ["wait 90min", "wait 1.5h", "sleep for 90 minutes"],
    "set replication sync": ["set replication to sync", "replication: sync", "set replication='synchronous'"],
    "set replication semi-sync": ["set replication semi\u2013sync", "set replication semisync"],
    "set semi-sync-nodes B,C": ["set semi-sync-nodes b, c"],
    "set flush 1s on B": ["Slow disk B", "set flush = 1 s on node B"],
    "set apply 1s on B": ["Slow to apply B"],
    "set capacity 100/s": ["set capacity 100 per second"],
    "set synchronous_commit on": [
        "SET synchronous_commit = on;", "ALTER SYSTEM SET synchronous_commit TO 'on';",
        "synchronous_commit = on",
    ],
    'set synchronous_standby_names "FIRST 1 (b, c)"': [
        "synchronous_standby_names = 'FIRST 1 (b, c)'  # two", "set synchronous_standby_names FIRST 1 (b, c)",
        "set synchronous_standby_names \u201cFIRST 1 (b, c)\u201d",
    ],
    "set read_only ON": ["SET GLOBAL read_only = ON;", "SET @@GLOBAL.read_only=ON", "read-only=ON"],
    "set source_delay 5": ["CHANGE REPLICATION SOURCE TO SOURCE_DELAY = 5;"],
    "set acks all": ["set acks=all", "acks=all"],
    "set heartbeat-interval 50": ["--heartbeat-interval=50", "heartbeat-interval: 50"],
    "expect leader == A and term == 1": [
        "expect Leader == a AND Term == 1;", "assert primary == A and term == 1",
    ],
    "expect all n in followers: n.role == follower": ["expect ALL n IN Replicas: n.Role == Standby"],
    "expect not lag(C) >= 5 or A not in in_sync": ["expect NOT Lag(c) \u2265 5 OR A NOT IN In_Sync"],
    "expect leader != none": ["expect leader \u2260 null", "expect leader != None"],
    "expect store(A).x == none": ["expect STORE(A).x == NONE"],
    'expect store(A).X == "a b"': ["expect Store(A).X == \u201ca b\u201d", "expect store(A).X == 'a b'"],
    "wait until time > 500ms within 60.5s": ["wait for time > 500 ms within 60,5 s"],
}  # fmt: skip


@pytest.mark.parametrize(("canonical", "lines"), SPELLINGS.items(), ids=list(SPELLINGS))
def test_ordinary_spellings_mean_the_canonical_line(canonical: str, lines: list[str]) -> None:
    """Each spelling is the same command, and only the canonical one is printed."""
    for line in (canonical, *lines):
        assert parse(line) == parse(canonical), line
        assert print_command(parse(line)) == canonical, line


@pytest.mark.parametrize(
    "line",
    [
        "wait 2.654s", "latency all 1.234ms", "load writes 1.234/s", "read steadily", "write steadily 1",
        "write x as", "set splits to", "set session none", "expect store(A).x == Leader",
        "expect store(A).x == primary", "expect store(A).x == 2.000", "expect lost in (1,500)",
        "expect all N in nodes: N.up", "expect count(writes.where(Time == value)) == 0",
    ],
)  # fmt: skip
def test_lines_that_releases_accepted_keep_their_meaning(line: str) -> None:
    """No other spelling takes over a line that already meant something."""
    assert print_command(parse(line)) == line


@pytest.mark.parametrize(
    ("line", "readings", "saved"),
    [
        ("load writes 2.000/s", ("2/s", "2000/s"), "load writes 2/s"),
        ("load writes 2,000/s", ("2/s", "2000/s"), None),
        ("wait 2.000s", ("2s", "2000s"), "wait 2s"),
        ("wait 1,234 s", ("1.234 s", "1234 s"), None),
        ("latency all 1.500ms", ("1.5ms", "1500ms"), "latency all 1.5ms"),
        ("set keys 2,000", ("2", "2000"), None),
        ("set request.timeout.ms '30.000'", ("30", "30000"), "set request.timeout.ms 30"),
        ("expect lost < 2.000 and keys < 1.500", ("2", "2000"), "expect lost < 2 and keys < 1.5"),
        ("expect lost < 2,000", ("2", "2000"), None),
        ("expect store(B).y != null", ("none", '"null"'), 'expect store(B).y != "null"'),
        ("expect NIL == last_read.value", ("none", '"NIL"'), 'expect "NIL" == last_read.value'),
        ("cut A to B", ("A -> B", "A B"), None),
        ("split A and B", ("cut A B", "partition A B"), None),
        ("write x: 1", ("x", '"x:"'), None),
        ("write x:=1", ("x", '"x:"'), None),
        ("cas x 1, 2", ("1", '"1,"'), None),
        ("stop A", ("kill A", "pause A"), None),
        ("fail over to B", ("promote B", "switchover B"), None),
        ("slow B", ("slow network B", "slow disk B"), None),
    ],
)
def test_two_readings_are_both_shown(line: str, readings: tuple[str, str], saved: str | None) -> None:
    """The refusal spells out each reading. A line that a release saved has the one it had there."""
    with pytest.raises(LanguageError, match=rf" {readings[0]}[ ,].*{readings[1]}[ ,]"):
        parse(line)
    if saved is None:
        with pytest.raises(LanguageError):
            parse_saved(line)
    else:
        assert parse_saved(line) == parse(saved)


@pytest.mark.parametrize(
    ("line", "says"),
    [
        ("kill A; kill B", "Only one command fits on a line"),
        ("kill leader B", "'B' isn't allowed here"),
        ("kill A,", "add a node"),
        ("promote standbys", "Name a single node"),
        ("write x hello world", "Put text with spaces in quotes"),
        ("set max_standby_streaming_delay 30s", "is a real setting, but it isn't modelled"),
        ("delete x,y", "A command takes one key"),
        ("write color #fff", "A # begins a comment"),
        ("SET LOCAL synchronous_commit = off;", "There are no sessions here"),
        ("set x=1", "use write x 1"),
        ("expect time > 1,5s", "Write 1.5s"),
        ("rewind and restart A", "rewind A, then restart A"),
    ],
)
def test_refusal_names_the_cause(line: str, says: str) -> None:
    """A line that's nearly right is refused with what to type instead."""
    with pytest.raises(LanguageError, match=says):
        parse(line)


def test_files_take_the_same_spellings() -> None:
    """Times and settings in a file are read like those in a command."""
    assert [read_time(text) for text in ("2 min", "1,5s", "2.000s", "1,500s")] == [120e6, 1.5e6, 2e6, None]
    assert read_setting("flush", "0,5 ms") == ("flush", 500)
    with pytest.raises(LanguageError, match="Write 2/s or 2000/s"):
        read_setting("capacity", "2.000/s")
    with pytest.raises(LanguageError, match="Write 60 or 60000"):
        read_setting("wal_sender_timeout", "60.000")
    with pytest.raises(CommandRefused, match="Write 2 or 2000"):
        read_sweep("vary: {rate: [2.000]}\nscript: ['load writes ${rate}/s']", "sweep.yaml")
    with pytest.raises(CommandRefused, match="a comma begins the next field"):
        read_scenario("script: [{at: 1,5s, do: kill A}]", "scenario.yaml")


def test_a_script_shows_its_lines_as_written_unless_the_verb_differs() -> None:
    """Spaces are evened, except in quotes."""
    lines = {"wait  1500ms": "wait 1500ms", "sleep 1s": "wait 1s", 'write  x "a  b"': 'write x "a  b"'}
    assert {text: script_text(text, parse(text)) for text in lines} == lines


def test_completion_continues_other_spellings() -> None:
    """After another verb, completion offers what follows the canonical one."""
    assert complete("crash ") == complete("kill ")
    assert complete("put x=1 ") == complete("write x 1 ")
    assert complete("SET GLOBAL read_only = ").words == ("OFF", "ON")


def test_lists_and_slow_links_act_on_every_node() -> None:
    """A list is one command: it's carried out on all of its nodes, or refused for all."""
    run = Run(settings={"system": "postgresql"})
    with pytest.raises(CommandRefused, match="There is no node D"):
        run.command("crash B, D")
    run.command("slow network C")
    assert run.evaluate("B.up and link(C, A).delay == 100ms and link(B, C).delay == 100ms") is True
    assert run.evaluate("link(A, B).delay < 1ms") is True
    run.command("crash the primary and B")
    assert run.evaluate("not A.up and not B.up and C.up") is True
    assert [each.text for each in run.commands] == ["latency C others 100ms", "kill leader,B"]


@pytest.mark.parametrize("system", SYSTEMS.values(), ids=list(SYSTEMS))
def test_every_line_of_a_shown_configuration_can_be_typed(system) -> None:
    """The page shows a system's configuration files, and each setting in them works as a command."""
    for name, value in system.values(system.defaults).items():
        line = system.files[system.parameters[name].file].write(name, value).splitlines()[-1]
        assert system.translate(parse_saved(line), system.defaults).setting == general_name(name)


def test_spellings_in_the_manual_mean_what_their_row_says() -> None:
    page = (ROOT / "docs" / "commands.md").read_text("utf-8")
    table = page.partition("| You can type")[2].partition("\n\n")[0]
    rows = [re.findall(r"`(.*?)`", row.replace("\\|", "|")) for row in table.splitlines()[2:]]
    assert len(rows) > 10
    for *typed, canonical in rows:
        assert {print_command(parse(line)) for line in typed} == {canonical}
