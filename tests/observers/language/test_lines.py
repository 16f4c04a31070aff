"""The command language: parsing, printing, completion and error messages."""

from __future__ import annotations

from typing import Any

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from server.observers.language import (
    Expect,
    ExpectRefusal,
    LanguageError,
    Wait,
    WaitUntil,
    compile_condition,
    complete,
    parse,
    print_command,
    print_time,
    print_value,
    read_setting,
    read_time,
)
from server.observers.language.grammar import ROWS
from server.observers.language.slots import print_rate
from server.observers.language.words import TEXT_CHARACTERS_MAX
from server.simulator.cluster import commands
from server.simulator.cluster.commands import Command
from server.simulator.cluster.messages import MESSAGE_KINDS
from server.simulator.cluster.settings import LIMITS, NODE_LETTERS, SETTINGS
from tests.support import tiers

SECOND = 1_000_000

# --- commands and their meaning ------------------------------------------------------------------

MEANINGS = [
    ("write x 1", commands.Write("x", "1")),
    ("write x 1 by 2", commands.Write("x", "1", client="2")),
    ("write x 1 to B", commands.Write("x", "1", to="B")),
    ("write x 1 by 2 to leader", commands.Write("x", "1", "2", "leader")),
    ("read x", commands.Read("x")),
    ("read x by 2 from C", commands.Read("x", "2", "C")),
    ("read x from any", commands.Read("x", source="any")),
    ("cas x 1 2", commands.CompareAndSet("x", "1", "2")),
    ("cas x none 1", commands.CompareAndSet("x", None, "1")),
    ("delete x", commands.Delete("x")),
    ("compute id uuid()", commands.Compute("id", "uuid()")),
    ("kill leader", commands.Kill("leader")),
    ("kill followers", commands.Kill("followers")),
    ("restart B", commands.Restart("B")),
    ("pause B", commands.Pause("B")),
    ("resume B", commands.Resume("B")),
    ("add D", commands.AddNode("D")),
    ("place A,B in West", commands.PlaceInRegion(("A", "B"), "West")),
    ('place C, client 2 in "South Asia"', commands.PlaceInRegion(("C", "2"), "South Asia")),
    ("add region Central", commands.AddRegion("Central")),
    ("remove region Central", commands.RemoveRegion("Central")),
    ('kill region "a,b"', commands.Kill("region a,b")),
    ("partition region West", commands.Partition((("region West",),))),
    (
        "latency region West region East 32ms",
        commands.SetLatency("region West", "region East", False, 32_000),
    ),
    ("remove D", commands.RemoveNode("D")),
    ("cut A B", commands.Cut("A", "B", one_way=False)),
    ("cut A -> B", commands.Cut("A", "B", one_way=True)),
    ("cut client 1 A", commands.Cut("1", "A", one_way=False)),
    ("cut leader client 2", commands.Cut("leader", "2", one_way=False)),
    ("partition A | B C", commands.Partition((("A",), ("B", "C")))),
    ("partition A client 1 | B C", commands.Partition((("A", "1"), ("B", "C")))),
    ("partition leader", commands.Partition((("leader",),))),
    ("heal", commands.Heal()),
    ("heal A B", commands.Heal("A", "B", one_way=False)),
    ("heal A -> B", commands.Heal("A", "B", one_way=True)),
    ("latency A -> B 400ms", commands.SetLatency("A", "B", True, 400_000)),
    ("latency A B 400ms", commands.SetLatency("A", "B", False, 400_000)),
    ("latency all 50ms", commands.SetLatency("all", None, False, 50_000)),
    ("latency clients 50ms", commands.SetLatency("clients", None, False, 50_000)),
    ("loss A B 20%", commands.SetLoss("A", "B", False, 20)),
    ("loss all 5%", commands.SetLoss("all", None, False, 5)),
    ("drop next append A -> B", commands.DropNext("append", "A", "B")),
    ("drop next message A -> client 1", commands.DropNext("message", "A", "1")),
    ("drop message 17", commands.DropMessage(17)),
    ("delay message 17 2s", commands.DelayMessage(17, 2 * SECOND)),
    ("duplicate message 17", commands.DuplicateMessage(17)),
    ("deliver message 17", commands.DeliverMessage(17)),
    ("promote freshest", commands.Promote("freshest")),
    ("timeout B for 2", commands.TimeOut("B", 2)),
    ("switchover B", commands.Switchover("B")),
    ("promote C for 2", commands.Promote("C", 2)),
    ("move shard 2 to C", commands.MoveShard(2, "C")),
    ("add shard", commands.AddShard()),
    ("rebalance", commands.Rebalance()),
    ("rejoin A", commands.Rejoin("A")),
    ("fence A", commands.Fence("A")),
    ("cancel operation 3", commands.CancelOperation(3)),
    ("rewind A", commands.Rewind("A")),
    ("wipe B", commands.Wipe("B")),
    ("shutdown leader", commands.ShutDown("leader")),
    ("rolling restart", commands.RestartAll()),
    ("rebuild B", commands.Rebuild("B")),
    ("set primary_conninfo B on C", commands.SetUpstream("B", "C")),
    ('expect refusal "dead" of restart B', ExpectRefusal("dead", "restart B")),
    ("reset replica B", commands.ResetReplica("B")),
    ("sentinel failover on S2", commands.ForceFailover("S2")),
    ("kill A,S1", commands.Kill("A,S1")),
    ("write x 1 as WAIT 1 1000", commands.Write("x", "1", replication="WAIT 1 1000")),
    ("create slot B", commands.CreateSlot("B")),
    ("drop slot B", commands.DropSlot("B")),
    ("write x 1 by 2 as sync", commands.Write("x", "1", "2", replication="sync")),
    ("set semi-sync-nodes B,C", commands.SetSetting("semi-sync-nodes", "B,C")),
    ("set replication semi-sync", commands.SetSetting("replication", "semi-sync")),
    ("set reads B", commands.SetSetting("reads", "B")),
    ("set jitter 10", commands.SetSetting("jitter", 10)),
    ("set idempotent-retries off", commands.SetSetting("idempotent-retries", False)),
    ("set heartbeat 1.5s", commands.SetSetting("heartbeat", 1_500_000)),
    ("set flush 200ms on B", commands.SetSetting("flush", 200_000, "B")),
    ("load writes 20/s", commands.StartLoad("write", 50_000)),
    ("load reads 200/s by 3", commands.StartLoad("read", 5_000, "3")),
    ("load writes 0.5/s", commands.StartLoad("write", 2 * SECOND)),
    ("load stop", commands.StopLoad()),
    ("load stop by 2", commands.StopLoad("2")),
    ("wait 2s", Wait(2 * SECOND)),
    ("expect lost == 0", Expect(compile_condition("lost == 0"))),
    ("wait until leader == B", WaitUntil(compile_condition("leader == B"))),
    ("wait until lag(C) > 5 within 10s", WaitUntil(compile_condition("lag(C) > 5"), 10 * SECOND)),
]


@pytest.mark.parametrize(("text", "meaning"), MEANINGS, ids=[text for text, _ in MEANINGS])
def test_canonical_line_means_one_command_and_back(text: str, meaning: Any) -> None:
    """A canonical line parses to its command, and the command prints as that line."""
    assert parse(text) == meaning
    assert print_command(meaning) == text


def test_every_command_of_the_core_can_be_spoken() -> None:
    """Every command can be typed."""
    spoken = {row.make for row in ROWS}
    defined = {
        kind for kind in vars(commands).values() if isinstance(kind, type) and issubclass(kind, Command)
    }
    assert defined - {Command, commands.SetParameter} <= spoken  # A preset makes that one of a `set`.


def test_examples_of_the_table_are_canonical() -> None:
    """The examples shown in the help are in canonical form."""
    for row in ROWS:
        assert row.examples
        for text in row.examples:
            assert print_command(parse(text)) == text


@pytest.mark.parametrize(
    ("text", "canonical"),
    [
        ("  KILL   Leader ", "kill leader"),
        ("kill b", "kill B"),
        ("cut a->b", "cut A -> B"),
        ("partition a|b c", "partition A | B C"),
        ("write X One to b by 2", "write X One by 2 to B"),
        ("write x 1 by client 2", "write x 1 by 2"),
        ("write x 1 by 1", "write x 1"),
        ("set election_timeout_min 2000ms", "set election-timeout-min 2s"),
        ("set idempotent-retries FALSE", "set idempotent-retries off"),
        ("set reads b", "set reads B"),
        ("set jitter 10%", "set jitter 10"),
        ("loss all 5", "loss all 5%"),
        ("latency all 0.4S", "latency all 400ms"),
        ("load writes 0.50/S", "load writes 0.5/s"),
        ("kill A # and see", "kill A"),
        ("expect   lost  ==  0 # none", "expect lost == 0"),
        ("wait until lost == 1 within 60s", "wait until lost == 1"),
        ('expect last_read.value == "a  # b"', 'expect last_read.value == "a  # b"'),
        ("cas x NONE 1", "cas x none 1"),
    ],
)
def test_loose_spelling_becomes_canonical(text: str, canonical: str) -> None:
    """Lines that differ only in case, spacing, order, units or comments print the same way."""
    assert print_command(parse(text)) == canonical
    assert parse(canonical) == parse(text)


# --- mistakes ------------------------------------------------------------------------------------

SLIPS = [
    # text, faulty word, its position, one suggestion, part of the error message
    ("", None, 0, "write", "Start with a command"),
    ("# only a comment", None, 0, "write", "Start with a command"),
    ("kil A", "kil", 0, "kill", "Did you mean kill?"),
    ("frobnicate", "frobnicate", 0, "write", "Commands: write, read"),
    ("kill", None, 4, "leader", "After 'kill', add a node"),
    ("kill leeder", "leeder", 5, "leader", "Did you mean leader?"),
    ("kill K", "K", 5, "A", "isn't a node"),
    ("kill A now", "now", 7, None, "ends before it"),
    ("  write x", None, 9, "1", "a value"),
    ("write by 2", "by", 6, "x", "before 'by'"),
    ("write x none", "none", 8, "1", "stands for no value"),
    ('write x "a b', '"a', 8, "1", "isn't closed"),
    ("write x 1 by 9", "9", 13, "1", "a client's number, 1 to 5"),
    ("write x 1 at B", "at", 10, "by", "You can add by or to"),
    ("write x 1 by 1 by 2", "by", 15, "to", "You can add to"),
    ("write x 1 to followers", "followers", 13, "leader", "Name a single node"),
    (f"write {'k' * 17} 1", "k" * 17, 6, "x", "The limit is 16"),
    (f"write x {'1' * 33}", "1" * 33, 8, "1", "The limit is 32"),
    ("add leader", "leader", 4, "A", "a node's letter"),
    ("cut A", None, 5, "B", "a node"),
    ("cut A A", "A", 6, "B", "link to itself"),
    ("cut 1 A", "1", 4, "client", "write client 1"),
    ("cut client 1 client 2", "client", 13, "A", "One end must be a node"),
    ("partition A | A", "A", 14, None, "named twice"),
    ("partition A |", None, 13, "B", "a node"),
    ("latency A B 5", "5", 12, "5ms", "needs a unit: 5ms or 5s"),
    ("latency A B 61s", "61s", 12, "2s", "The limit is 60s"),
    ("latency A B 0.0001ms", "0.0001ms", 12, "300ms", "isn't a time"),
    ("wait 2weeks", "2weeks", 5, "2s", "isn't a time"),
    ("wait 90000s", "90000s", 5, "2s", "The limit is 24 hours"),
    ("loss A B 120%", "120%", 9, "20%", "from 0% to 100%"),
    ("load writes 5", "5", 12, "20/s", "isn't a rate"),
    ("load writes 0/s", "0/s", 12, "20/s", "is out of range"),
    ("load writes 6000/s", "6000/s", 12, "20/s", "up to 5,000/s"),
    ("load write 5/s", "write", 5, "writes", "Did you mean writes?"),
    ("drop next appnd A -> B", "appnd", 10, "append", "Did you mean append?"),
    ("drop next append A B", "B", 19, "->", "Expected '->'"),
    ("drop message x", "x", 13, None, "a message's number"),
    ("set replikation sync", "replikation", 4, "replication", "Did you mean replication?"),
    ("set replication asink", "asink", 16, "async", "Did you mean async?"),
    ("set heartbeat 5", "5", 14, "5s", "needs a unit"),
    ("set heartbeat 61s", "61s", 14, "60s", "goes from 1ms to 60s"),
    ("set batch 0", "0", 10, "256", "goes from 1 to 256"),
    ("set batch two", "two", 10, "1", "takes 1 to 256"),
    ("set idempotent-retries maybe", "maybe", 23, "off", "on or off"),
    ("set failover manual on B", "on", 20, None, "applies to the whole cluster"),
    ("set nodes 5", "nodes", 4, None, "when a run starts"),
    ("wait", None, 4, "until", "a time"),
    ("expect", None, 6, "lost", "an expression"),
    ("wait until", None, 10, "lost", "an expression"),
    ("wait until within 5s", None, 11, "lost", "an expression"),
    ("wait until lost == 1 within soon", "soon", 28, "2s", "isn't a time"),
    ("expect leeder == B", "leeder", 7, "leader", "Did you mean leader?"),
    ("kill A\nkill B", None, 6, None, "Only one command fits on a line"),
]


@pytest.mark.parametrize(("text", "word", "at", "fits", "says"), SLIPS, ids=[slip[0][:30] for slip in SLIPS])
def test_slip_names_word_place_and_what_fits(
    text: str, word: str | None, at: int, fits: str | None, says: str
) -> None:
    """An error points to the faulty word, explains the problem and lists what would fit there."""
    with pytest.raises(LanguageError) as caught:
        parse(text)
    error = caught.value
    assert (error.word, error.at) == (word, at)
    assert says in error.says
    assert str(error) == error.says
    assert fits in error.fits if fits is not None else not error.fits
    if word is not None:
        assert text[at : at + len(word)] == word


def test_line_that_nobody_typed_is_refused() -> None:
    """A line over the length limit is refused with a short error that doesn't repeat it."""
    assert parse("kill A" + " " * (TEXT_CHARACTERS_MAX - 6)) == commands.Kill("A")
    for text in ("kill A" + " " * TEXT_CHARACTERS_MAX, "x" * 1_000_000):
        with pytest.raises(LanguageError) as caught:
            parse(text)
        assert len(caught.value.says) < 100
    with pytest.raises(LanguageError) as caught:
        parse("x" * TEXT_CHARACTERS_MAX)
    assert len(caught.value.says) < 400


# --- properties ----------------------------------------------------------------------------------

NODES = st.sampled_from(NODE_LETTERS)
ONE = st.sampled_from([*NODE_LETTERS, "leader", "freshest", "stalest"])
SEVERAL = st.one_of(ONE, st.just("followers"))
CLIENTS = st.sampled_from([str(number) for number in range(1, LIMITS.clients_max + 1)])
KEYS = st.from_regex(r"[A-Za-z][A-Za-z0-9_.-]{0,15}", fullmatch=True).filter(
    lambda word: word.lower() not in ("by", "to", "from")
)
VALUES = st.from_regex(r"[A-Za-z0-9_.-]{1,32}", fullmatch=True).filter(
    lambda word: word.lower() not in ("by", "to", "from", "none")
)
TIMES = st.integers(0, LIMITS.time_us_max)
LATENCIES = st.integers(0, SETTINGS["latency"].maximum)
PAIRS = st.tuples(NODES, st.one_of(NODES, CLIENTS)).filter(lambda pair: pair[0] != pair[1])
REGIONS = st.sampled_from(("East", "West"))
MESSAGES = st.integers(0, 999_999_999)
INTERVALS = st.integers(SECOND // LIMITS.load_per_second_max, LIMITS.time_us_max)
CONDITIONS = st.sampled_from(["lost == 1", "ever(leaders == 2)", 'store(A).x == "#  x"']).map(
    compile_condition
)


@st.composite
def groups(draw: st.DrawFn) -> tuple[tuple[str, ...], ...]:
    """Draw some of the nodes and clients, split into groups."""
    ends = draw(st.permutations([*NODE_LETTERS, "1", "2"]))
    ends = ends[: draw(st.integers(1, len(ends)))]
    cuts = sorted(draw(st.sets(st.integers(1, len(ends) - 1), max_size=3))) if len(ends) > 1 else []
    return tuple(tuple(ends[start:end]) for start, end in zip([0, *cuts], [*cuts, len(ends)], strict=True))


@st.composite
def settings_commands(draw: st.DrawFn) -> commands.SetSetting:
    """Draw a command that gives a valid value to a setting that can change during a run."""
    row = draw(st.sampled_from([row for row in SETTINGS.values() if not row.is_fixed]))
    value: Any
    if row.kind == "switch":
        value = draw(st.booleans())
    elif row.kind == "choice":
        value = draw(st.sampled_from(row.choices))
    elif row.kind == "nodes":
        value = draw(st.sampled_from(("all", "B", "C,A,I")))
    elif row.kind == "keys":
        value = draw(st.sampled_from(("even", "g", "k2,k5,x")))
    else:
        value = draw(st.integers(row.minimum, row.maximum))
    return commands.SetSetting(row.name, value, draw(st.none() | SEVERAL) if row.per_node else None)


def links(make: Any, *more: st.SearchStrategy[Any]) -> st.SearchStrategy[Any]:
    """Return a strategy for a command on one link, on all links or on all client links."""
    ends = st.one_of(
        st.tuples(PAIRS, st.booleans()).map(lambda drawn: (*drawn[0], drawn[1])),
        st.sampled_from([("all", None, False), ("clients", None, False)]),
    )
    return st.tuples(ends, *more).map(lambda drawn: make(*drawn[0], *drawn[1:]))


def pairs(make: Any) -> st.SearchStrategy[Any]:
    """Return a strategy for a command on one link."""
    return st.tuples(PAIRS, st.booleans()).map(lambda drawn: make(*drawn[0], drawn[1]))


FUNCTIONS = st.sampled_from(["now()", "rand()", "sysdate()", "uuid()"])
OWN_POLICIES = st.sampled_from((None, *SETTINGS["replication"].choices))
COMMANDS: st.SearchStrategy[Any] = st.one_of(
    st.builds(commands.Write, KEYS, VALUES, CLIENTS, st.none() | ONE, OWN_POLICIES),
    st.builds(commands.Read, KEYS, CLIENTS, st.none() | ONE | st.just("any")),
    st.builds(
        commands.CompareAndSet, KEYS, st.none() | VALUES, VALUES, CLIENTS, st.none() | ONE, OWN_POLICIES
    ),
    st.builds(commands.Delete, KEYS, CLIENTS, st.none() | ONE, OWN_POLICIES),
    st.builds(commands.Compute, KEYS, FUNCTIONS, CLIENTS, st.none() | ONE, OWN_POLICIES),
    st.builds(commands.ForceFailover, st.sampled_from(["S1", "S2", "S3"])),
    *(
        st.builds(make, SEVERAL)
        for make in (
            commands.Kill,
            commands.Restart,
            commands.Pause,
            commands.Resume,
            commands.Wipe,
            commands.ShutDown,
        )
    ),
    *(
        st.builds(make, ONE)
        for make in (
            commands.Switchover,
            commands.TimeOut,
            commands.Rejoin,
            commands.Rewind,
            commands.Fence,
            commands.Rebuild,
            commands.ResetReplica,
            commands.CreateSlot,
            commands.DropSlot,
        )
    ),
    st.builds(commands.SetUpstream, ONE, ONE),
    *(st.builds(make, REGIONS) for make in (commands.AddRegion, commands.RemoveRegion)),
    st.builds(commands.PlaceInRegion, PAIRS, REGIONS),
    st.builds(commands.Promote, ONE, st.integers(0, 11)),
    st.builds(commands.MoveShard, st.integers(0, 11), ONE),
    st.just(commands.AddShard()),
    st.just(commands.RestartAll()),
    st.just(commands.Rebalance()),
    st.builds(commands.AddNode, NODES),
    st.builds(commands.RemoveNode, ONE),
    pairs(commands.Cut),
    pairs(commands.Heal),
    st.just(commands.Heal()),
    st.builds(commands.Partition, groups()),
    links(commands.SetLatency, LATENCIES),
    links(commands.SetLoss, st.integers(0, 100)),
    st.tuples(st.sampled_from([*MESSAGE_KINDS, "message"]), PAIRS).map(
        lambda drawn: commands.DropNext(drawn[0], *drawn[1])
    ),
    *(
        st.builds(make, MESSAGES)
        for make in (commands.DropMessage, commands.DuplicateMessage, commands.DeliverMessage)
    ),
    st.builds(commands.CancelOperation, MESSAGES),
    st.builds(commands.DelayMessage, MESSAGES, TIMES),
    settings_commands(),
    st.builds(commands.StartLoad, st.sampled_from(["write", "read"]), INTERVALS, CLIENTS),
    st.builds(commands.StopLoad, st.none() | CLIENTS),
    st.builds(Wait, TIMES),
    st.builds(WaitUntil, CONDITIONS, TIMES),
    st.builds(Expect, CONDITIONS),
    st.builds(ExpectRefusal, st.sampled_from(["", "dead", "not a leader"]), st.just("restart B")),
    st.sampled_from([parse(line) for row in ROWS for line in row.examples]),  # This covers a new command.
)


@tiers.examples(at_night=400)
@given(COMMANDS)
def test_printing_and_reading_are_opposites(command: Any) -> None:
    """Parsing a printed command returns the same command, which prints as the same text."""
    text = print_command(command)
    assert parse(text) == command
    assert print_command(parse(text)) == text


WORDS = sorted(
    {word for row in ROWS for word in row.rule.replace("<", " ").replace(">", " ").split()}
    | {word for text, _ in MEANINGS for word in text.split()}
    | {"->", "|", "#", "(", ")", "==", ".", '"', "'", "within", "not", "all", "in", "nodes", ":", "ever("}
)
WORD_SALAD = st.lists(st.sampled_from(WORDS), max_size=12).map(" ".join)


@tiers.examples(at_night=400)
@example("write \x00 \ud800")
@example("expect " + "(" * 490)
@example("expect " + "not " * 120 + "lost")
@example("expect " + "-" * 400 + "1 == 1")
@example("expect " + "all n in nodes: " * 30 + "n.up")
@example("expect 1" + "+1" * 240 + " == 1")
@example("load writes 0.000000000001/s")
@example("wait " + "9" * 400 + "s")
@example("drop message ٣")
@example("expect " + "9" * 400 + " == 1")
@given(st.one_of(st.text(max_size=80), WORD_SALAD, st.builds("expect {}".format, st.text(max_size=60))))
def test_no_text_breaks_the_parser_or_completion(text: str) -> None:
    """Any text either parses or raises a `LanguageError`, and completing it never fails."""
    problem: LanguageError | None = None
    try:
        command = parse(text)
    except LanguageError as error:
        problem = error
    else:
        assert parse(print_command(command)) == command
    if problem is not None:
        assert 0 < len(problem.says) < 1_000
        assert problem.at is None or 0 <= problem.at <= len(text)
    offered = complete(text)
    assert all(isinstance(word, str) for word in offered.words)


@given(st.integers(0, LIMITS.time_us_max))
def test_times_are_printed_exactly(time_us: int) -> None:
    """A printed time reads back as the same number of microseconds."""
    assert read_time(print_time(time_us)) == time_us


@example(1_000)
@example(333_333)
@example(LIMITS.time_us_max)
@given(INTERVALS)
def test_rates_are_printed_exactly(interval_us: int) -> None:
    """A printed rate reads back as the same interval."""
    line = f"load writes {print_rate(interval_us)}"
    assert parse(line) == commands.StartLoad("write", interval_us)


@pytest.mark.parametrize(
    ("time_us", "text"),
    [
        (0, "0ms"),
        (1, "0.001ms"),
        (300_000, "300ms"),
        (SECOND, "1s"),
        (1_500_000, "1.5s"),
        (1_234_567, "1234.567ms"),
        (90 * SECOND, "90s"),
    ],
)
def test_times_are_spoken_simply(time_us: int, text: str) -> None:
    """Times from one second up are printed in seconds if they're whole milliseconds."""
    assert print_time(time_us) == text


# --- settings ------------------------------------------------------------------------------------


def test_settings_are_read_and_printed_by_one_table() -> None:
    """Every setting's default value can be printed and read back unchanged."""
    from server.simulator.cluster.settings import Settings

    for name in SETTINGS:
        value = Settings().value(name)
        assert read_setting(name, print_value(name, value)) == (name, value)
    assert read_setting("Semi_Sync_Followers", "2") == ("semi-sync-followers", 2)


@pytest.mark.parametrize(
    ("name", "text", "says"),
    [
        ("nodes", "99", "goes from 1 to 9"),
        ("sped", "1", "no setting called 'sped'"),
        ("flush", "1s 2s", "only one value"),
        ("flush", "", "a value for flush"),
    ],
)
def test_settings_that_do_not_fit_are_refused(name: str, text: str, says: str) -> None:
    """An unknown setting or an invalid value is refused with the reason."""
    with pytest.raises(LanguageError, match=says):
        read_setting(name, text)
