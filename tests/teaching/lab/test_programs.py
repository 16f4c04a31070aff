"""Our programs for several leaders and for none: what they do, and how it's judged and told."""

from __future__ import annotations

import re
from contextlib import suppress
from itertools import combinations
from random import Random

import pytest

from server.observers.schema.cluster import ClusterState
from server.runs.run.outcome import outcome_of
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.simulator.cluster import SETTINGS, CommandRefused
from server.teaching.lab.peers.programs import PROGRAMS, program_text
from server.teaching.rooms.copies import RunCopy
from tests.support.wire_types import misfits

LEADERS, QUORUMS = "program: last-write-wins", "program: quorums"
CONFLICT = "write x old; wait 1s; write x ann by 1 to A; wait 10ms; write x bob by 2 to B; wait 2s"
MISSED = "write x old; wait 1s; kill C; write x new to A; wait 1s; restart C"


def played(settings: str, script: str) -> Run:
    """Play a script whose lines are separated by semicolons, and fail unless its expectations hold."""
    common = "protocol: primary, failover: manual, latency: 40ms, client-latency: 1ms, flush: 1ms, apply: 0ms"
    lines = "".join(f"\n  - {line}" for line in script.split("; "))
    run = Run(scenario=read_scenario(f"settings: {{ {common}, {settings} }}\nscript:{lines}", "a test"))
    run.play_script()
    assert [each.text for each in run.script.expectations if not each.held] == []
    return run


def everywhere(value: str) -> str:
    return "expect " + " and ".join(f"store({node}).x == {value}" for node in "ABC")


def test_the_later_of_two_conflicting_writes_wins_and_the_other_is_lost() -> None:
    run = played(
        LEADERS, f"{CONFLICT}; {everywhere('bob')}; expect op(1).survived and op(2).lost and lost == 1"
    )
    assert "last-write-wins has kept B's write" in run.judges.lost[2]


def test_a_write_is_lost_only_once_its_last_copy_is_gone() -> None:
    script = "partition A | B C; write x ann by 1 to A; wait 1s; write x bob by 2 to B; wait 5s"
    played(LEADERS, f"{script}; expect lost == 0 and store(A).x == ann; heal; wait 1s; expect op(1).lost")


def test_a_clock_that_is_ahead_lets_an_older_write_win() -> None:
    played(LEADERS, f"set clock 110 on A; {CONFLICT}; {everywhere('ann')}; expect op(3).lost and lost == 1")


def test_a_leader_refuses_a_compare_and_set_once_it_has_heard_of_the_other() -> None:
    script = "cas x none ann by 1 to A; wait 1s; cas x none bob by 2 to B; wait 1s"
    played(LEADERS, f"{script}; {everywhere('ann')}; expect op(2).failed and lost == 0 and linearizable")


def test_a_leader_that_restarts_still_passes_on_its_writes() -> None:
    played(LEADERS, f"write x 1; wait until op(1).ok; kill A; wait 1s; restart A; wait 1s; {everywhere('1')}")


@pytest.mark.parametrize("asked", "AC")
def test_only_a_read_repairs_a_replica(asked: str) -> None:
    script = f"{MISSED}; wait 60s; expect store(C).x == old; read x by 2 from {asked}; wait 1s"
    run = played(QUORUMS, f"{script}; {everywhere('new')}; expect op(3).value == new and lost == 0")
    stamps = {name: node["replicas"][0]["store"]["x"]["stamp"] for name, node in run.state["nodes"].items()}
    assert [name for name, stamp in stamps.items() if stamp["is_repair"]] == ["C"]
    assert len({stamp["time_ms"] for stamp in stamps.values()}) == 1


@pytest.mark.parametrize(
    ("nodes", "writes", "reads"), [(3, 1, 1), (3, 1, 2), (3, 2, 2), (3, 3, 1), (5, 2, 3), (5, 2, 4)]
)
def test_a_read_can_miss_a_write_exactly_if_the_quorums_need_not_overlap(
    nodes: int, writes: int, reads: int
) -> None:
    """The write reaches only the first W nodes, and every group of R nodes gets to answer a read."""
    names, stale = "ABCDE"[:nodes], []
    for readers in combinations(names, reads):
        before = [f"kill {name}" for name in names[writes:]]
        after = [f"restart {name}" for name in names[writes:]] + [
            f"kill {n}" for n in names if n not in readers
        ]
        script = [
            *before,
            "write x 1 to A",
            "wait until op(1).ok",
            *after,
            f"read x from {readers[-1]}",
            "wait 1s",
        ]
        settings = f"{QUORUMS}, nodes: {nodes}, write-quorum: {writes}, read-quorum: {reads}"
        run = played(settings, "; ".join([*script, "expect op(2).ok"]))
        stale.append(run.evaluate("op(2).stale"))
        assert stale[-1] == run.holds(run.condition("op(2).value == none"))
    assert any(stale) == (writes + reads <= nodes)


def test_a_write_that_waits_for_all_replicas_stops_when_one_dies() -> None:
    played(
        f"{QUORUMS}, write-quorum: 3", "kill C; write x 1; wait 6s; expect op(1).unknown and not available"
    )


def test_a_read_that_waits_for_all_replicas_stops_when_one_dies() -> None:
    played(f"{QUORUMS}, read-quorum: 3", "kill C; read x; wait 20s; expect op(1).unknown")


def test_overlapping_quorums_are_not_linearizable() -> None:
    """While a write is under way, one reader sees it and a later one misses it."""
    begun = "write x old; wait 1s; cut A B; cut A C; write x new to A; wait 100ms; heal"
    first = "read x by 2 from A; wait until op(3).ok; expect op(3).value == new; cut A B; cut A C"
    second = "read x by 2 from C; wait until op(4).ok; expect op(4).value == old"
    played(QUORUMS, f"{begun}; {first}; {second}; expect not linearizable")


def test_a_write_that_follows_another_loses_nothing_even_if_its_node_had_missed_it() -> None:
    played(QUORUMS, f"{MISSED}; write x newest to C; wait 1s; {everywhere('newest')}; expect lost == 0")


@pytest.mark.parametrize("program", [LEADERS, QUORUMS])
@pytest.mark.parametrize("seed", range(5))
def test_under_random_faults_the_nodes_end_equal_and_no_word_is_about_a_log(program: str, seed: int) -> None:
    chance, run = Random(seed), played(program, "wait 1s")
    moves = (
        "write x {n} to {a};read x by 2 from {a};write x {n} by 2;kill {a};restart {a};pause {a};resume {a}"
    )
    moves += ";cut {a} {b};heal;partition {a} | {b}"
    lines = [
        chance.choice(moves.split(";")).format(
            n=number, **dict(zip("ab", chance.sample("ABC", 2), strict=True))
        )
        for number in range(60)
    ]
    ending = ["heal", *(f"{verb} {name}" for verb in ("resume", "restart") for name in "ABC")]
    for line in [*lines, *ending, *["heal"] * 100, "read x from A", *["heal"] * 10]:
        with suppress(CommandRefused):
            run.command(line)
        run.advance(run.now_us + chance.randrange(200_000))
    assert len({node["store"]["x"] for node in outcome_of(run)["nodes"].values()}) == 1
    steps = run.take_steps()
    said = [step["text"] or "" for step in steps]
    said += [
        p[2]["text"] for step in steps for p in step["patches"] if p[1] in (["moment"], ["summary"]) and p[2]
    ]
    said += [
        f"{link['plain']} {link.get('answer')}"
        for each in run.state["operations"]
        for link in run.why(None, int(each))
    ]
    untrue = re.compile(
        r"\b(log|entry|entries|followers?|term|async|took over|(the|no|new|old) leader)\b", re.IGNORECASE
    )
    assert {each for each in said if untrue.search(each)} == set()
    assert misfits(run.state, ClusterState) == []


@pytest.mark.parametrize("program", [LEADERS, QUORUMS])
def test_a_copy_of_a_run_goes_on_like_the_run(program: str) -> None:
    run, copies = played(program, "write x ann by 1 to A; write x bob by 2 to B"), []
    while run.now_us < 300_000:
        copies.append(RunCopy(run).restore())
        run.step()
    run.advance(400_000)
    for copy in copies:
        assert isinstance(copy, Run)
        copy.advance(400_000)
        assert copy.state == run.state
    assert run.holds(run.condition("lost == 1"))


@pytest.mark.parametrize(
    ("line", "says"),
    [
        ("promote B", "doesn't work with the program"),
        ("cas x 1 2", "doesn't work with the program"),
        ("add node D", "doesn't work with the program"),
        ("set replication sync", "doesn't apply here"),
        ("set program last-write-wins", "when a run starts"),
    ],
)
def test_what_needs_a_log_or_a_leader_is_refused(line: str, says: str) -> None:
    with pytest.raises(CommandRefused, match=says):
        played(QUORUMS, "wait 1s").command(line)


def test_a_promise_about_logs_gets_no_verdict() -> None:
    run = played(LEADERS, CONFLICT)
    assert outcome_of(run)["guarantees"]["log_matching"] is None
    with pytest.raises(CommandRefused, match="isn't judged"):
        run.evaluate("log_matching")


def test_a_quorum_is_no_larger_than_the_cluster() -> None:
    with pytest.raises(CommandRefused, match="A quorum of 4"):
        played(f"{QUORUMS}, read-quorum: 4", "wait 1s")


def test_the_setting_names_exactly_our_programs_and_each_is_short() -> None:
    assert SETTINGS["program"].choices == ("none", *PROGRAMS)
    assert all(len(program_text(name).splitlines()) < 70 for name in PROGRAMS)
